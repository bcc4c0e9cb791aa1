/* Makes rows of Today from the doctor's findings, so that both name the same failures. */
#include "doctor.h"

#include "operations/input.h"

#include "tl/roles.h"
#include "tl/today.h"

/* Where the findings of a check are mended.  One that is not listed gets the last row. */
static const struct place {
    const char *check;
    const char *title; /* it stands before the finding */
    const char *page;
    unsigned can;
    bool warns; /* the row is for its warning, and shows only while sending is live */
    bool early; /* but this one shows before that too */
} places[] = {
    {"time zone", "time zone", "/settings/limits", .can = TL_CAN_MANAGE},
    {"mailbox", "mailbox", "/settings/sending", .can = TL_CAN_MANAGE, .warns = true},
    {"demands", "demands", "/settings/channels", .can = TL_CAN_MANAGE, .warns = true},
    {"backup", "backups", "/settings/backups", .can = TL_CAN_ADMIN},
    {"backup", "backups", "/settings/backups", TL_CAN_ADMIN, .warns = true, .early = true},
    {"connections", "connections", "/settings/connections", .can = TL_CAN_ADMIN},
    {"mail", "mail server", "/settings/doctor", .can = TL_CAN_ADMIN},
    {"dns", "DNS", "/settings/doctor", .can = TL_CAN_ADMIN},
    {"https", "HTTPS", "/settings/doctor", .can = TL_CAN_ADMIN},
    {NULL, NULL, "/settings/doctor", .can = TL_CAN_ADMIN}};

static const struct place *place_of(const char *check, bool warning)
{
    const struct place *place = places;

    while (place->check != NULL && (strcmp(place->check, check) != 0 || place->warns != warning))
        place++;
    return place;
}

struct tl_json *tl_doctor_tasks(struct tl_workspace *ws)
{
    struct tl_json *rows = tl_json_array();
    struct tl_doctor doctor;

    if (tl_doctor_init(&doctor, ws, &(struct tl_why){0}) == TL_OK)
        (void)tl_doctor_gather(&doctor, ws);
    TL_EACH_ITEM (finding, doctor.rows) {
        const char *check = tl_json_get_str(finding, "check");
        const enum tl_doctor_state state = tl_doctor_state_of(finding);
        const struct place *place = place_of(check, state == TL_DOCTOR_WARNING);

        if (tl_json_get_bool(finding, "on_today") ||
            (state != TL_DOCTOR_FAILED && !(place->warns && (doctor.live || place->early))))
            continue;
        TL_TEXT(text, "%s: %s", place->title != NULL ? place->title : check,
                tl_json_get_str(finding, "text"));
        tl_json_add(rows, TL_OBJECT(TL_STR("what", check), TL_STR("text", text),
                                    TL_STR("detail", tl_json_get_str(finding, "remedy")),
                                    TL_STR("page", place->page), TL_STR("button", "Resolve"),
                                    TL_INT("can", place->can), TL_INT("mark", 0),
                                    TL_BOOL("urgent", false), TL_BOOL("failed", false),
                                    TL_BOOL("summed", false), TL_BOOL("news", false)));
    }
    tl_doctor_fini(&doctor);
    return rows;
}

static enum tl_status show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *found = tl_doctor_tasks(ws);
    const enum tl_status status = tl_tasks_show(ws, found, sink, why);

    tl_json_free(found);
    return status;
}

const struct tl_operation tl_op_tasks = {
    TL_LOOKUP("list_tasks", show, tl_no_params, &tl_tasks_shape),
    .summary = "List what needs a person, as Today and the summary do"};
