/* The page of payments that debtors made on the portal. */
#include "money.h"

#include "pages/case/case.h"
#include "web/words.h"

#include "tl/cards.h"

static void add_row(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(page->data, "rows");
    const bool noted = tl_json_get_str(row, "note")[0] != '\0';

    tl_json_share(item, row, "id case");
    TL_SET(item, TL_TREE("number", tl_case_number(row)),
           TL_TREE("day", tl_say_date(tl_json_get(row, "date"))),
           TL_TREE("state", tl_say_label(tl_json_get_str(row, "state"))),
           TL_TREE("amount", tl_say_row_amount(row, "amount_minor")));
    if (noted)
        tl_json_set(item, "note", tl_say_sentence(tl_json_get_str(row, "note")));
    if (tl_json_get_int(row, "refunding_minor") > 0)
        tl_json_set(item, "refunding", tl_say_row_amount(row, "refunding_minor"));
    if (tl_json_get_int(row, "refunded_minor") > 0)
        tl_json_set(item, "refunded", tl_say_row_amount(row, "refunded_minor"));
    tl_json_set_bool(item, "refundable", noted || tl_json_get_int(row, "credit_minor") > 0);
}

/* All that need a person, and then the newest. */
static void add_rows(struct tl_page *page, const struct tl_json *rows)
{
    size_t shown = 0;

    for (int noted = 1; noted >= 0; noted--) {
        for (size_t i = tl_json_count(rows); i > 0 && (noted || shown < TL_PAGE_ROWS); i--) {
            if ((tl_json_get_str(tl_json_at(rows, i - 1u), "note")[0] != '\0') != noted)
                continue;
            add_row(page, tl_json_at(rows, i - 1u));
            shown++;
        }
    }
    tl_json_set_bool(page->data, "cut", shown < tl_json_count(rows));
}

void tl_money_cards(struct tl_page *page)
{
    const struct tl_card_list_request request = {.waiting = false};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_card_list(page->ws, &request, sink, &why);

    if (status == TL_ERR_PARTIAL)
        tl_page_warn(page, "the ledger differs from what the portal posted; somebody may have "
                           "reversed a card payment by hand");
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        add_rows(page, tl_json_get(tl_sink_tree_value(sink), "payments"));
        tl_page_show(page, "money/cards", "Card payments");
    } else {
        (void)tl_page_fail(page, status, &why);
    }
}
