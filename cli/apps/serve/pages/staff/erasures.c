/* The erasures that are not attested yet, and the admin's attestation. */
#include "pages/areas.h"
#include "web/fields.h"
#include "web/words.h"

#include "tl/erasure.h"

static const struct tl_form_field wording[] = {
    {"confirm", "Our own copies of backups, files and emails with this data are deleted",
     .required = true},
    {.name = NULL}};

static struct tl_json *item_of(struct tl_page *page, const struct tl_json *row)
{
    const struct tl_json *missing = tl_json_get(row, "missing");
    struct tl_json *item = tl_json_object();
    struct tl_json *names = tl_json_array();

    TL_EACH_ITEM (each, missing)
        tl_json_add(names, tl_json_str(tl_page_member(page, tl_json_chars(each))));
    TL_SET(item, TL_STR("case", tl_json_get_str(row, "case")),
           TL_TREE("shown", tl_say("%.12s…", tl_json_get_str(row, "case"))),
           TL_TREE("day", tl_say_date(tl_json_get(row, "ordered_on"))),
           TL_TREE("until", tl_say_date(tl_json_get(row, "kept_until"))),
           TL_TREE("missing", names));
    return item;
}

static void show(struct tl_page *page, const char *invalid)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *items = tl_json_array();
    struct tl_form_fields room;
    struct tl_why why = {0};
    const enum tl_status status = tl_erasures(page->ws, NULL, rows, &why);
    const struct tl_form form = {
        .fields = tl_form_fields(&room, &tl_op_erasures_attest, wording, NULL), .invalid = invalid};

    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++)
        tl_json_add(items, item_of(page, tl_json_at(rows, i)));
    TL_SET(page->data, TL_TREE("rows", items),
           TL_TREE("count", tl_say_count((int64_t)tl_json_count(rows), "erasure", "erasures")));
    tl_json_set(page->data, "form", tl_form_tree(page, &form));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "staff/erasures", "Erasures");
    tl_json_free(rows);
}

static void list(struct tl_page *page)
{
    show(page, NULL);
}

static void attest(struct tl_page *page)
{
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_form_fields room;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_form_run(page, tl_form_fields(&room, &tl_op_erasures_attest, wording, NULL),
                    &tl_op_erasures_attest, args, sink, &why);

    if (status == TL_OK) {
        const struct tl_json *first = tl_json_at(tl_sink_tree_value(sink), 0);
        struct tl_json *until = tl_say_date(tl_json_get(first, "backups_until"));

        if (tl_json_get(first, "backups_until") != NULL)
            tl_page_notice(page,
                           "your confirmation is on record, and the last nightly backup with this "
                           "data expires on %s",
                           tl_json_chars(until));
        else
            tl_page_notice(page, "%s",
                           first != NULL ? "your confirmation is on record"
                                         : "no erasure could be confirmed today");
        tl_json_free(until);
        tl_page_go(page, "/compliance/erasures");
    } else {
        tl_page_error_of(page, status, &why);
        show(page, why.field);
    }
    tl_json_free(args);
}

const struct tl_page_route tl_erasure_routes[] = {
    {"GET", "/compliance/erasures", list, TL_CAN_OVERSEE, 0},
    {"POST", "/compliance/erasures", attest, TL_CAN_ADMIN, 0},
    {.method = NULL}};
