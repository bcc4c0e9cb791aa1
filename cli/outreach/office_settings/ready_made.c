/* The ready-made schedules, and the request to add one. */
#include "tl/schedules.h"

#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/settings.h"

#define ANSWER_WAIT_MS 10000u

static const char *const words[] = {"standard", "gentle", "no-reminders", "pledge"};
const struct tl_names tl_ready_made_names = {words, TL_COUNT(words)};

/* A consumer's charge-off stays: the regulator dates it, and the consumer is told nothing. */
void tl_schedule_ready_made(struct tl_json *values, enum tl_ready_made like)
{
    static const char *const dropped[] = {
        "remind_before_due", "call",           "demand",        "demand_deadline",
        "handoff",           "fee_kind",       "fee",           "fee_grace",
        "risky_before_due",  "risky_reminder", "spare_reliable"};
    static const char *const kinds[][4] = {[TL_READY_GENTLE] = {"Gentle", "7, 21", "21", ""},
                                           [TL_READY_SILENT] = {"No reminders", "", "", ""},
                                           [TL_READY_PLEDGE] = {"Pledges", "14, 45", "", "yes"}};

    if (like == TL_READY_STANDARD)
        return;
    for (size_t i = 0; i < TL_COUNT(dropped); i++)
        tl_json_set_str(values, dropped[i], "");
    if (!tl_json_get_bool(values, "consumer"))
        tl_json_set_str(values, "charge_off", "");
    TL_SET(values, TL_STR("new_name", kinds[like][0]), TL_STR("reminders", kinds[like][1]),
           TL_STR("follow_up_every", kinds[like][2]), TL_STR("pledges", kinds[like][3]));
}

static const struct tl_column columns[] = {TL_COLUMN("schedule", "schedule", TEXT),
                                           TL_COLUMN("state", "state", WORD), TL_COLUMN_END};
const struct tl_shape tl_schedule_added_shape = {
    "schedule.added", "Added schedule", {{.columns = columns}}};

/* The caller gets what tl_schedule_show does. */
static enum tl_status standard_read(struct tl_workspace *ws, const char *policy,
                                    struct tl_json **out, struct tl_why *why)
{
    struct tl_json *all = NULL;
    enum tl_status status = tl_schedules_list(ws, &all, why);
    const char *first = tl_json_get_str(tl_json_at(all, 0), "family");

    for (size_t i = 0; i < tl_json_count(all) && policy == NULL; i++)
        if (!tl_json_has_str(tl_json_at(all, i), "family", first))
            status = tl_why_field(why, TL_ERR_USAGE, "policy",
                                  "you have several policies; name the one to start from");
    if (status == TL_OK)
        status = tl_schedule_show(ws, policy != NULL ? policy : first, out, why);
    tl_json_free(all);
    if (status == TL_OK && tl_json_get(*out, "fixed") != NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "%s", tl_json_get_str(*out, "fixed"));
    return status;
}

static enum tl_status ask(struct tl_workspace *ws, const struct tl_json *values,
                          struct tl_sink *sink, struct tl_why *why)
{
    const char *name = tl_json_get_str(values, "new_name");
    char reference[2u * 16 + 1u];
    struct tl_json *change = NULL;
    struct tl_json *row;
    enum tl_status status;

    if (strspn(name, " \t\r\n") == strlen(name))
        return tl_why_field(why, TL_ERR_USAGE, "new_name", "the new schedule needs a name");
    tl_random_hex(reference, 16);
    status = tl_setting_ask(ws,
                            &(struct tl_setting_request){.setting = TL_SETTING_SCHEDULE,
                                                         .values = values,
                                                         .reference = reference,
                                                         .name = "A command or program",
                                                         .wait_ms = ANSWER_WAIT_MS},
                            &change, why);
    if (status != TL_OK)
        return status;
    row =
        TL_OBJECT(TL_STR("schedule", name),
                  TL_STR("state", change == NULL                           ? "unchanged"
                                  : tl_json_get(change, "waiting") != NULL ? "waits_for_the_routine"
                                                                           : "added"));
    tl_json_free(change);
    return tl_emit(sink, &tl_schedule_added_shape, &row, why);
}

enum tl_status tl_schedule_add(struct tl_workspace *ws, const struct tl_schedule_addition *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *standard = NULL;
    enum tl_status status = standard_read(ws, request->policy, &standard, why);

    if (status == TL_OK) {
        struct tl_json *values = tl_json_keep(tl_json_get(standard, "values"));

        tl_schedule_ready_made(values, request->like);
        tl_json_set_given(values, "new_name", request->name);
        status = ask(ws, values, sink, why);
        tl_json_free(values);
    }
    tl_json_free(standard);
    return status;
}
