/* Shows guests to their host. */
#include "private.h"

#include "base/today.h"
#include "result/emit.h"
#include "tokens/tables.h"

#include "tl/basics.h"
#include "tl/staff.h"

#include <strings.h>

#define GUEST_COLUMNS                                                                              \
    TL_COLUMN("name", "name", TEXT, .rank = 1), TL_COLUMN("guest", "id", TEXT, .rank = 5),         \
        TL_COLUMN("kind", "kind", WORD, .rank = 2), TL_COLUMN("state", "state", WORD, .rank = 1),  \
        TL_HOSTED_TERMS_COLUMNS, TL_COLUMN("contact", "contact", TEXT, .sparse = true),            \
        TL_COLUMN("policy", "policy", TEXT, .sparse = true),                                       \
        TL_COLUMN("offer_waits", "new terms wait", FLAG, .sparse = true),                          \
        TL_COLUMN("offered", "offered", TREE),                                                     \
        TL_COLUMN("invited_at", "invited", TIME, .in = TL_IN_DATA),                                \
        TL_COLUMN("joined_at", "joined", TIME, .in = TL_IN_DATA),                                  \
        TL_COLUMN("ends_at", "access ends", TIME, .sparse = true)
static const struct tl_column list_columns[] = {GUEST_COLUMNS, TL_COLUMN_END};
static const struct tl_column one_columns[] = {
    GUEST_COLUMNS, TL_COLUMN("link", "link", TEXT, .sparse = true),
    TL_COLUMN("link_expires_at", "link expires", TIME, .sparse = true),
    TL_COLUMN("recalled", "placements ended", NUMBER, .sparse = true), TL_COLUMN_END};
const struct tl_shape tl_hosted_shape = {"guests.one", "A guest", {{.columns = one_columns}}};
static const struct tl_shape list_shape = {
    "guests.list", "Guests", {{.list = true, .empty = "No guests.", .columns = list_columns}}};

static const char *state_of(const struct tl_guest_row *row)
{
    static const char *const words[] = {"invited", "active", "leaving", "ended"};

    return row->state == TL_GUEST_INVITED &&
                   row->invited_s + (int64_t)TL_STAFF_LINK_DAYS * TL_DAY_S <= tl_now_s()
               ? "expired"
               : words[row->state];
}

struct tl_json *tl_hosted_json(const struct tl_guest_row *row)
{
    struct tl_json *json = tl_json_object();
    struct tl_party_name name;

    tl_guest_name(row->number, &name);
    TL_SET(json, TL_STR("name", row->name), TL_STR("guest", name.id),
           TL_STR("kind", tl_guest_kind_names.at[tl_guest_kind_of(row->number)]),
           TL_STR("state", state_of(row)));
    tl_hosted_terms_json(json, row->number, &row->terms);
    tl_json_set_filled(json, "contact", row->contact);
    tl_json_set_filled(json, "policy", row->policy);
    if (row->state == TL_GUEST_ACTIVE && row->offer != 0) {
        struct tl_json *offered = tl_json_object();

        tl_hosted_terms_json(offered, row->number, &row->offered);
        tl_json_set(json, "offered", offered);
        tl_json_set_bool(json, "offer_waits", true);
    }
    tl_token_set_time(json, "invited_at", row->invited_s);
    tl_token_set_time(json, "joined_at", row->accepted_s);
    tl_token_set_time(json, "ends_at", row->ends_s);
    return json;
}

enum tl_status tl_hosted_emit(const struct tl_guest_row *row, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_json *json = tl_hosted_json(row);

    return tl_emit(sink, &tl_hosted_shape, &json, why);
}

/* ---- the list ---- */

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const char *search = tl_in_text(in, "search");
    const size_t limit = (size_t)tl_in_number(in, "limit");
    int64_t skip = tl_in_number(in, "offset");
    struct tl_json *rows;
    struct tl_records *records;
    enum tl_status status = tl_hosted_recover(ws, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    TL_GUESTS (row, records) {
        if ((search == NULL || tl_text_holds(row->name, search)) && skip-- <= 0)
            tl_json_add(rows, tl_hosted_json(row));
        if (limit != 0 && tl_json_count(rows) >= limit)
            break;
    }
    status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &list_shape, &rows, why);
}

static const struct tl_param list_params[] = {
    TL_PARAM("search", "a part of the name", TEXT),
    TL_PARAM("offset", "how many to skip", NUMBER, .max = INT32_MAX),
    TL_PARAM("limit", "how many to list; default: all", NUMBER, .min = 1, .max = INT32_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_host_list = {
    TL_LOOKUP("list_guests", list, list_params, &list_shape), .summary = "List your guests"};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_row row;
    enum tl_status status = tl_hosted_recover(ws, why);

    if (status == TL_OK)
        status = tl_hosted_find(ws, in, &row, why);
    return status == TL_OK ? tl_hosted_emit(&row, sink, why) : status;
}

const struct tl_operation tl_op_host_show = {
    TL_LOOKUP("get_guest", show, TL_PARAMS(TL_HOSTED_PARAM), &tl_hosted_shape),
    .summary = "Get a guest and its terms"};
