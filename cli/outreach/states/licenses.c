/* Shows and changes the member's licenses, and warns of those that need attention. */
#include "private.h"

#include "base/today.h"
#include "post/checked.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define MORE(KEY) TL_COLUMN(KEY, KEY, TEXT, .sparse = true)
static const struct tl_column columns[] = {TL_COLUMN("state", "state", TEXT, .rank = 1),
                                           TL_COLUMN("number", "number", TEXT, .rank = 1),
                                           TL_COLUMN("from_on", "from", DATE, .rank = 3),
                                           TL_COLUMN("until_on", "through", DATE, .rank = 2),
                                           MORE("office"),
                                           MORE("phone"),
                                           MORE("hours"),
                                           MORE("contact"),
                                           MORE("email"),
                                           MORE("address"),
                                           TL_COLUMN_END};
const struct tl_shape tl_licenses_shape = {
    "licenses", "Licenses", {{.list = true, .empty = "You have no licenses.", .columns = columns}}};

static const char *const details[] = {"number",  "office", "phone",   "hours",
                                      "contact", "email",  "address", NULL};

struct tl_json *tl_license_row(const char *area, const struct tl_json *license)
{
    struct tl_json *row = TL_OBJECT(TL_STR("state", area));

    for (const struct tl_column *column = columns + 1; column->key != NULL; column++)
        if (tl_json_get_str(license, column->key)[0] != '\0')
            tl_json_set_str(row, column->key, tl_json_get_str(license, column->key));
    return row;
}

enum tl_status tl_licenses_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_states states;
    enum tl_status status = tl_states_open(&states, ws, why);

    if (status == TL_OK) {
        struct tl_json *rows = tl_json_array();

        TL_EACH_MEMBER (member, tl_json_get(states.tree, "licenses"))
            tl_json_add(rows, tl_license_row(member.key, member.value));
        status = tl_emit(sink, &tl_licenses_shape, &rows, why);
    }
    tl_json_free(states.tree);
    return status;
}

static enum tl_status post_term(struct tl_workspace *ws, const struct tl_body_licence *body,
                                struct tl_why *why)
{
    return tl_post_typed(
        ws,
        &(struct tl_typed_entry){.entry = {.type = TL_ENTRY_LICENCE, .value_date = tl_today()},
                                 .body = body},
        TL_UNSEEN, why);
}

/* The ledger has one term for a place, which a new one replaces. */
static enum tl_status set_term(struct tl_workspace *ws, const struct tl_license_change *change,
                               const char *area, const struct tl_json *old, struct tl_why *why)
{
    const int32_t from_on = tl_json_get_day(old, "from_on");
    const int32_t until_on = tl_json_get_day(old, "until_on");
    struct tl_body_licence body = {tl_bytes_str(ws->key.member), tl_bytes_str(area),
                                   change->from.given ? change->from.days : from_on,
                                   change->until.given ? change->until.days : until_on};

    if (change->no_expiry && change->until.given)
        return tl_why_field(why, TL_ERR_USAGE, "until",
                            "a license that does not expire has no last day");
    if (change->no_expiry)
        body.until_on = TL_DATE_NONE;
    if (body.from_on == TL_DATE_NONE &&
        (change->until.given || tl_json_get_str(change->details, "number")[0] != '\0'))
        body.from_on = tl_today();
    if (body.from_on == from_on && body.until_on == until_on)
        return TL_OK;
    if (body.until_on != TL_DATE_NONE && body.until_on < body.from_on)
        return tl_why_field(why, TL_ERR_USAGE, "until", "the last day is before the first");
    if (body.from_on > tl_today() && tl_license_in_force(old, tl_today()))
        return tl_why_field(why, TL_ERR_USAGE, "from",
                            "this would end your present license; to renew it, change only the "
                            "last day");
    return post_term(ws, &body, why);
}

enum tl_status tl_license_set(struct tl_workspace *ws, const struct tl_license_change *change,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_states states = {.tree = NULL};
    struct tl_json *kept = tl_json_object();
    const struct tl_json *old;
    char area[TL_AREA_TEXT];
    enum tl_status status = tl_area_typed(area, change->state, why);

    if (status == TL_OK)
        status = tl_states_open(&states, ws, why);
    old = tl_json_get(tl_json_get(states.tree, "licenses"), area);
    if (status == TL_OK)
        status = tl_states_take(kept, old, details, why);
    if (status == TL_OK)
        status = tl_states_take(kept, change->details, details, why);
    if (status == TL_OK)
        status = set_term(ws, change, area, old, why);
    if (status == TL_OK)
        status =
            tl_states_keep(&states, &(struct tl_state_item){TL_STATE_LICENSES, area, kept}, why);
    tl_json_free(kept);
    tl_json_free(states.tree);
    return status == TL_OK ? tl_licenses_show(ws, sink, why) : status;
}

/* ---- warnings ---- */

static bool goes_unnumbered(const struct tl_json *rows, const struct tl_json *license)
{
    if (tl_json_get_str(license, "number")[0] != '\0' || !tl_license_in_force(license, tl_today()))
        return false;
    TL_EACH_ITEM (row, rows)
        if (!tl_json_has_str(row, "off", "yes") &&
            strstr(tl_json_get_str(row, "text"), "{license}") != NULL)
            return true;
    return false;
}

static void warn_of(const struct tl_states *states, struct tl_json *rows, const char *area,
                    const struct tl_json *license)
{
    const int32_t until_on = tl_json_get_day(license, "until_on");
    /* One that ended long ago was given up.  Today still lists the messages that wait for it. */
    const bool ends = until_on != TL_DATE_NONE && until_on <= tl_today() + TL_LICENSE_NOTICE_DAYS &&
                      until_on >= tl_today() - TL_LICENSE_NOTICE_DAYS;
    char name[TL_AREA_NAME_TEXT];
    struct tl_json *row;

    if (!ends && !(states->collector &&
                   goes_unnumbered(tl_json_get(tl_json_get(states->tree, "rows"), area), license)))
        return;
    row = TL_OBJECT(TL_STR("area", area), TL_STR("name", tl_area_name(name, area)));
    if (ends)
        tl_json_set_str(row, "until_on", tl_json_get_str(license, "until_on"));
    tl_json_set_bool(row, "expired", ends && until_on < tl_today());
    tl_json_set_bool(row, "unnumbered", !ends);
    tl_json_add(rows, row);
}

enum tl_status tl_license_warnings(struct tl_workspace *ws, struct tl_json **out,
                                   struct tl_why *why)
{
    struct tl_states states;
    const enum tl_status status = tl_states_open(&states, ws, why);

    *out = status == TL_OK ? tl_json_array() : NULL;
    if (status == TL_OK)
        TL_EACH_MEMBER (member, tl_json_get(states.tree, "licenses"))
            warn_of(&states, *out, member.key, member.value);
    tl_json_free(states.tree);
    return status;
}
