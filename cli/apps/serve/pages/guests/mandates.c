/* A member's page of terms, with guests and with other members. */
#include "terms.h"

#include "pages/areas.h"
#include "pages/staff/rows.h"
#include "web/operations.h"
#include "web/picker.h"

#include "tl/hosting.h"

static const struct tl_json *agreed_with(const struct tl_json *rows, const struct tl_json *proposal)
{
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "state", "agreed") &&
            tl_json_has_str(row, "party", tl_json_get_str(proposal, "party")) &&
            tl_json_get_bool(row, "collects") == tl_json_get_bool(proposal, "collects"))
            return row;
    return NULL;
}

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
        tl_json_set(item, "terms", tl_say_terms(row, agreed_with(rows, row)));
        tl_json_add(items, item);
    }
    return items;
}

static void show(struct tl_page *page)
{
    const struct tl_json *result =
        tl_page_ask(page, &tl_op_mandates, tl_page_args(page, &tl_op_mandates, "party"));
    const char *party = tl_page_member(page, tl_page_value(page, "party"));

    struct tl_json *partners;

    if (result == NULL)
        return;
    partners = tl_picker_names(page, TL_PICK_PARTY);
    TL_SET(page->data, TL_BOOL("has_partners", tl_json_count(partners) > 0),
           TL_TREE("mandates", tl_say_mandates(result, "/forms/mandate-accept")),
           TL_TREE("propose", TL_LINK("/forms/mandate", "party", party)),
           TL_TREE("end", TL_LINK("/forms/mandate-end", "party", party)));
    tl_json_free(partners);
    tl_page_show(page, "guests/mandates", "Terms");
}

const struct tl_page_route tl_mandate_routes[] = {
    {"GET", "/settings/mandates", show, TL_CAN_MANAGE, 0}, {.method = NULL}};
