/* The ledger's rules, and the request to adopt the newest. */
#include "private.h"

#include "adopt/offers.h"
#include "office_settings/rules.h"

#include "client/rules_needed.h"

#include "tl/contract.h"
#include "tl/entry.h"

#define HERE "/settings/rules"

static enum tl_status offers_set(struct tl_page *page, struct tl_why *why)
{
    struct tl_policy_offers offers;
    struct tl_json *rows = tl_json_array();
    const enum tl_status status = tl_policy_offers_find(page->ws, &offers, why);
    bool edited = false;

    for (size_t i = 0; i < offers.count; i++) {
        const struct tl_policy_offer *offer = &offers.at[i];
        struct tl_json *row;

        if (offer->state == TL_OFFER_TAKEN)
            continue;
        row = tl_json_object();
        edited = edited || offer->state == TL_OFFER_EDITED;
        TL_SET(row, TL_STR("name", offer->name), TL_INT("version", offer->version),
               TL_BOOL("own_edits", offer->state == TL_OFFER_EDITED));
        tl_json_add(rows, row);
    }
    TL_SET(page->data, TL_BOOL("offered", tl_json_count(rows) > 0), TL_BOOL("edited", edited),
           TL_TREE("offers", rows));
    tl_policy_offers_free(&offers);
    return status;
}

void tl_rules_page(struct tl_page *page)
{
    struct tl_rules_standing standing;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_settings_frame(page) == NULL)
        return;
    status = tl_rules_standing(page->ws, &standing, &why);
    if (status == TL_OK && standing.alone)
        status = offers_set(page, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
    TL_SET(page->data, TL_INT("rules", standing.rules), TL_INT("newest", TL_RULES_RELEASED),
           TL_BOOL("older", standing.older), TL_BOOL("alone", standing.alone));
    tl_json_set_bool(page->data, "asks",
                     standing.alone && (standing.older || tl_json_get_bool(page->data, "offered")));
    tl_json_set_bool(page->data, "too_old", tl_rules_raised(standing.rules, TL_RULES_OFFICE));
    if (tl_last_change_set(page, "last", TL_SETTING_RULES, NULL))
        tl_page_show(page, "settings/rules", "Rules of the ledger");
}

void tl_rules_post(struct tl_page *page)
{
    if (tl_change_tell(page, TL_SETTING_RULES, tl_form_values(page, TL_SETTING_RULES), "Done."))
        tl_page_go(page, HERE);
    else
        tl_rules_page(page);
}
