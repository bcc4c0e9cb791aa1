/* The page of bank debits, and what became of each. */
#include "money.h"

#include "pages/case/case.h"
#include "web/words.h"

#include "tl/debits.h"

static void add_row(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(page->data, "rows");

    tl_json_share(item, row, "case");
    TL_SET(item, TL_TREE("number", tl_case_number(row)),
           TL_TREE("day", tl_say_date(tl_json_get(row, "settle_on"))),
           TL_TREE("state", tl_say_label(tl_json_get_str(row, "state"))),
           TL_TREE("amount", tl_say_row_amount(row, "amount_minor")));
    if (tl_json_get_str(row, "code")[0] != '\0')
        tl_json_share(item, row, "code");
    if (tl_json_has_str(row, "state", "sent") || tl_json_has_str(row, "state", "posted"))
        tl_json_set(item, "cancel",
                    TL_LINK("/forms/debit-cancel", "id", tl_json_get_str(row, "id")));
}

void tl_money_debits(struct tl_page *page)
{
    const struct tl_json *result = tl_page_ask(page, &tl_op_debits, NULL);
    const struct tl_json *rows = tl_json_get(result, "debits");
    const size_t count = tl_json_count(rows);

    if (result == NULL)
        return;
    for (size_t i = 0; i < count && i < TL_PAGE_ROWS; i++)
        add_row(page, tl_json_at(rows, count - 1u - i));
    tl_json_set_bool(page->data, "cut", count > TL_PAGE_ROWS);
    tl_page_show(page, "money/debits", "Debits");
}
