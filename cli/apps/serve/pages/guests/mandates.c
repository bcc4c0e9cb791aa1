/* A member's page of terms, with guests and with other members. */
#include "terms.h"

#include "pages/areas.h"
#include "pages/staff/rows.h"

#include "tl/hosting.h"

struct tl_json *tl_say_mandates(const struct tl_json *result, const char *action)
{
    const struct tl_json *rows = tl_json_get(result, "mandates");
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = tl_staff_row_copy(row);
        const bool waits = tl_json_has_str(item, "state", "to_accept");
        const bool agreed = tl_json_has_str(item, "state", "agreed");

        tl_staff_row_tag(item,
                         tl_json_str(agreed  ? "Agreed"
                                     : waits ? "Waits for you"
                                             : "Proposed"),
                         agreed  ? "good"
                         : waits ? "warn"
                                 : "info");
        tl_json_set_bool(item, "waits", waits);
        tl_json_set_str(item, "action", action);
        if (tl_json_get(item, "commission_bp") != NULL)
            tl_json_set(item, "terms", tl_say_terms(row));
        tl_json_add(items, item);
    }
    return items;
}

static void show(struct tl_page *page)
{
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const char *party = tl_page_value(page, "party");
    enum tl_status status;

    tl_json_set_given(args, "party", party);
    status = tl_op_mandates.run(
        page->ws, &(struct tl_arguments){.operation = &tl_op_mandates, .args = args}, sink, &why);
    if (tl_page_is_ok(page, status, &why)) {
        TL_SET(
            page->data,
            TL_TREE("mandates", tl_say_mandates(tl_sink_tree_value(sink), "/forms/mandate-accept")),
            TL_TREE("propose", TL_LINK("/forms/mandate", "party", party)),
            TL_TREE("end", TL_LINK("/forms/mandate-end", "party", party)));
        tl_page_show(page, "guests/mandates", "Terms");
    }
    tl_json_free(args);
}

const struct tl_page_route tl_mandate_routes[] = {
    {"GET", "/settings/mandates", show, TL_CAN_MANAGE, 0}, {.method = NULL}};
