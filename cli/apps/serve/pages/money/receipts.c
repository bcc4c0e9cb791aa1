/* The pages Receipts and Remittance advice: what has left the inbox, with its totals and its file,
 * and what payers have said that their payments are for. */
#include "money.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/today.h"
#include "result/emit.h"
#include "web/confirm.h"

#include "tl/bank.h"
#include "tl/entry.h"

#define USUAL_DAYS 90
#define KEEPS      "since until find"

/* ---- receipts ---- */

/* The caller gets the rows of the chosen days and words.  NULL: it has answered. */
static struct tl_json *receipts_of(struct tl_page *page, struct tl_bank_page_request *request)
{
    struct tl_json *found = NULL;
    struct tl_why why = {0};

    request->decided = true;
    request->find = tl_page_value(page, "find");
    request->until = tl_today_anywhere();
    if (tl_money_day_read(page, "until", &request->until)) {
        request->since = request->until - USUAL_DAYS;
        if (tl_money_day_read(page, "since", &request->since) && request->since <= request->until)
            return tl_page_is_ok(page, tl_bank_page(page->ws, request, &found, &why), &why) ? found
                                                                                            : NULL;
    }
    (void)tl_page_refuse(page, 422, "Give two dates like 2026-03-31, the earlier one first.");
    return NULL;
}

static void totals_add(struct tl_page *page, const struct tl_json *totals)
{
    static const char *const labels[][2] = {{"posted_minor", "Posted"},
                                            {"back_minor", "Returned or refunded"},
                                            {"recorded_minor", "Known already"},
                                            {"aside_minor", "Set aside"}};

    TL_EACH_ITEM (total, totals)
        for (size_t i = 0; i < TL_COUNT(labels); i++)
            if (i == 0 || tl_json_get_int(total, labels[i][0]) != 0)
                TL_SET(tl_money_add(page->data, "totals"), TL_STR("label", labels[i][1]),
                       TL_TREE("amount", tl_say_row_amount(total, labels[i][0])));
}

void tl_money_receipts(struct tl_page *page)
{
    struct tl_bank_page_request request = {.offset = tl_page_offset(page), .limit = TL_PAGE_ROWS};
    struct tl_json *found = receipts_of(page, &request);

    if (found == NULL)
        return;
    tl_money_entries_set(page, found);
    totals_add(page, tl_json_get(found, "totals"));
    tl_json_set_given(page->data, "find", request.find);
    TL_SET(page->data, TL_STR("since", TL_DATE(request.since)),
           TL_STR("until", TL_DATE(request.until)), TL_BOOL("at_entries", true),
           TL_TREE("count", tl_say_count(tl_json_get_int(found, "count"), "entry", "entries")),
           TL_TREE("file",
                   TL_LINK("/money/entries.csv", "since", TL_DATE(request.since), "until",
                           TL_DATE(request.until), "find", request.find, "amounts", "decimal")));
    tl_page_pager(page, &(struct tl_page_list){.path = "/money/entries",
                                               .keeps = KEEPS,
                                               .total = tl_json_get_int(found, "count")});
    tl_json_free(found);
    tl_page_show(page, "money/entries", "Receipts and returns");
}

static const struct tl_column file_columns[] = {TL_COLUMN("date", "date", DATE),
                                                TL_COLUMN("from", "from", TEXT),
                                                TL_COLUMN("text", "text", TEXT),
                                                TL_COLUMN("reference", "reference", TEXT),
                                                TL_COLUMN("amount_minor", "amount", MONEY),
                                                TL_COLUMN("fee_minor", "fee", MONEY),
                                                TL_COLUMN("currency", "currency", CURRENCY),
                                                TL_COLUMN("result", "result", TEXT),
                                                TL_COLUMN("customer", "customer", TEXT),
                                                TL_COLUMN("invoices", "invoices", TEXT),
                                                TL_COLUMN("note", "note", TEXT),
                                                TL_COLUMN_END};
static const struct tl_shape file_shape = {
    "receipts", "Receipts and returns", {{.list = true, .columns = file_columns}}};

static struct tl_json *file_row(struct tl_page *page, const struct tl_json *entry)
{
    struct tl_json *shown = tl_json_object();
    struct tl_draft customers = {.len = 0};
    struct tl_json *row;
    const char *before = "";

    tl_money_entry(page, shown, entry);
    TL_EACH_ITEM (share, tl_json_get(entry, "shares")) {
        const char *name =
            tl_json_get_str(share, tl_json_has_str(share, "name", "") ? "customer" : "name");

        tl_page_saw(page, tl_json_get_str(share, "case"));
        if (strcmp(name, before) != 0)
            tl_draft_print(&customers, "%s%s", customers.len > 0 ? "; " : "", name);
        before = name;
    }
    row = TL_OBJECT(TL_STR("from", tl_json_get_str(entry, "payer")),
                    TL_STR("result", tl_json_get_str(shown, "state")),
                    TL_STR("customer", customers.len > 0 ? customers.text : ""),
                    TL_STR("note", tl_json_get_str(shown, "reason")));
    tl_json_share(row, entry, "date text reference amount_minor fee_minor currency invoices");
    tl_mem_free(customers.text);
    tl_json_free(shown);
    return row;
}

void tl_money_receipts_file(struct tl_page *page)
{
    struct tl_json *found = receipts_of(page, &(struct tl_bank_page_request){.limit = UINT32_MAX});
    struct tl_why why = {0};
    struct tl_json *rows;

    if (found == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (entry, tl_json_get(found, "entries"))
        tl_json_add(rows, file_row(page, entry));
    tl_json_free(found);
    (void)tl_page_is_ok(page, tl_emit(tl_page_csv(page, "receipts.csv"), &file_shape, &rows, &why),
                        &why);
}

/* ---- advice ---- */

static void advice_add(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *item = tl_money_add(page->data, "advice");
    const int64_t currency = tl_json_get_int(row, "currency");

    TL_SET(item, TL_SHARED("id", row), TL_TREE("day", tl_say_date(tl_json_get(row, "date"))),
           TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
           TL_FILLED("payer", tl_json_get_str(row, "payer")),
           TL_FILLED("reference", tl_json_get_str(row, "reference")),
           TL_FILLED("entry", tl_json_get_str(row, "entry")));
    TL_EACH_ITEM (line, tl_json_get(row, "lines")) {
        struct tl_json *shown = tl_money_add(item, "lines");

        tl_json_share(shown, line, "number");
        tl_json_share_given(shown, line, "reason");
        if (tl_json_get(line, "amount_minor") != NULL)
            tl_json_set(shown, "paid",
                        tl_say_money(tl_json_get_int(line, "amount_minor"), currency));
        if (tl_json_get_int(line, "deducted_minor") > 0)
            tl_json_set(shown, "deducted",
                        tl_say_money(tl_json_get_int(line, "deducted_minor"), currency));
    }
}

void tl_money_advice(struct tl_page *page)
{
    const struct tl_json *rows =
        tl_page_ask(page, &tl_op_advice, TL_OBJECT(TL_STR(TL_PURPOSE, "page")));

    if (rows == NULL || !tl_money_inbox_set(page, 0, &(bool){false}))
        return;
    tl_page_saw(page, NULL);
    TL_EACH_ITEM (row, tl_page_slice(page, rows))
        advice_add(page, row);
    tl_page_pager(page, &(struct tl_page_list){.path = "/money/advice",
                                               .total = (int64_t)tl_json_count(rows)});
    tl_json_set_bool(page->data, "at_entries", true);
    tl_page_show(page, "money/advice", "Remittance advice");
}

void tl_money_advice_remove(struct tl_page *page)
{
    const struct tl_json *result = tl_page_change(
        page, &tl_op_advice_remove, tl_page_args(page, &tl_op_advice_remove, "advice"));

    if (result == NULL) {
        tl_money_advice(page);
        return;
    }
    (void)tl_page_confirm(page, "The advice of {amount_minor} is removed.", result);
    tl_page_go(page, "/money/advice");
}
