/* A guest agency's licenses.  Their dates are on the ledger, and their numbers in the records. */
#include "private.h"

#include "base/today.h"
#include "records/states.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "wording/state_areas.h"

#define NUMBERS "guest_license"

static const struct tl_column columns[] = {
    TL_COLUMN("state", "state", TEXT, .rank = 1), TL_COLUMN("number", "number", TEXT, .rank = 1),
    TL_COLUMN("from_on", "from", DATE, .rank = 3),
    TL_COLUMN("until_on", "through", DATE, .rank = 2), TL_COLUMN_END};
static const struct tl_shape shape = {
    "guest.licenses",
    "Licenses",
    {{.list = true, .empty = "You have entered no license.", .columns = columns}}};

struct license_lister {
    struct tl_casebook *book;
    struct tl_party_name guest;
    struct tl_json *terms; /* by place, the last entry's body */
    struct tl_json *numbers;
    struct tl_json *rows;
};

static void add_row(const struct license_lister *l, const char *area, const struct tl_json *body)
{
    struct tl_json *row = tl_json_object();
    TL_TEXT(item, "%s/%s", l->guest.id, area);

    tl_json_set_str(row, "state", area);
    if (tl_json_get(tl_json_get(l->numbers, item), "number") != NULL)
        tl_json_set_str(row, "number", tl_json_get_str(tl_json_get(l->numbers, item), "number"));
    if (tl_json_get_chars(body, "from_on") != NULL)
        tl_json_set_str(row, "from_on", tl_json_get_str(body, "from_on"));
    if (tl_json_get_chars(body, "until_on") != NULL)
        tl_json_set_str(row, "until_on", tl_json_get_str(body, "until_on"));
    tl_json_add(l->rows, row);
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct license_lister l = {.book = NULL};
    struct tl_records *records;
    enum tl_status status = tl_workspace_book(ws, &l.book, why);

    (void)in;
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_guest_name(tl_workspace_guest(ws), &l.guest);
    l.terms = tl_json_object();
    l.rows = tl_json_array();
    l.numbers = tl_state_items(records, NUMBERS, l.guest.id);
    TL_EACH_ROW (row, l.book->db,
                 "SELECT l.body, l.leaf FROM leaf l WHERE l.type = 'LICENCE' AND l.author = ? "
                 "AND " TL_HOSTED_COUNTS " ORDER BY l.leaf",
                 TL_VALUES(l.guest.id)) {
        struct tl_json *body =
            tl_book_body(l.book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (body != NULL)
            tl_json_set(l.terms, tl_json_get_str(body, "area"), body);
        if (body == NULL)
            break;
    }
    TL_EACH_MEMBER (member, l.terms)
        add_row(&l, member.key, member.value);
    tl_json_free(l.terms);
    tl_json_free(l.numbers);
    status = tl_databases_status(l.book, records->db, why);
    return tl_emit_if_ok(status, sink, &shape, &l.rows, why);
}

const struct tl_operation tl_op_guest_licenses = {
    TL_LOOKUP("guest_list_licenses", list, tl_no_params, &shape), .summary = "List your licenses"};

static enum tl_status keep_number(struct tl_workspace *ws, const char *item, const char *number,
                                  struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *body = TL_OBJECT(TL_STR("number", number));

    if (status == TL_OK)
        status = tl_state_item_put(records, &(struct tl_state_item){NUMBERS, item, body}, why);
    tl_json_free(body);
    return status;
}

static enum tl_status set(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_day until = tl_in_day(in, "until");
    struct tl_body_licence body = {.from_on = tl_in_day(in, "from").days,
                                   .until_on = until.given ? until.days : TL_DATE_NONE};
    struct tl_party_name guest;
    char area[TL_AREA_TEXT];
    enum tl_status status = tl_area_typed(area, tl_in_text(in, "state"), why);

    if (status != TL_OK)
        return status;
    if (until.given && until.days < body.from_on)
        return tl_why_field(why, TL_ERR_USAGE, "until", "the last day is before the first");
    /* The ledger has one term for a place, so a later one would end the present one. */
    if (body.from_on > tl_today_anywhere())
        return tl_why_field(
            why, TL_ERR_USAGE, "from",
            "enter a license once it is in force; to renew one, keep its first day");
    tl_guest_name(tl_workspace_guest(ws), &guest);
    body.member = tl_bytes_str(guest.id);
    body.area = tl_bytes_str(area);
    TL_TEXT(item, "%s/%s", guest.id, area);
    status = tl_hosted_post(ws, TL_ENTRY_LICENCE, &body, why);
    if (status == TL_OK && tl_in(in, "number") != NULL)
        status = keep_number(ws, item, tl_in_text(in, "number"), why);
    return status == TL_OK ? list(ws, in, sink, why) : status;
}

static const struct tl_param set_params[] = {
    TL_PARAM("state", "such as CA, or NYC", TEXT, .required = true, .max = 40),
    TL_PARAM("number", "the license or permit number", TEXT, .max = 60),
    TL_PARAM("from", "its first day", DAY, .required = true),
    TL_PARAM("until", "its last day; default: it has none", DAY), TL_PARAM_END};

const struct tl_operation tl_op_guest_license_set = {
    TL_CHANGE("guest_set_license", set, set_params, &shape, 0),
    .summary = "Enter or renew a license",
    .about = "It replaces your license for that state. Where one is required, you get no "
             "placements without it."};
