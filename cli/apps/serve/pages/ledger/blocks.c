/* Lists the blocks, and shows one with its records. */
#include "ledger.h"

void tl_explore_blocks(struct tl_page *page)
{
    const struct tl_json *result =
        tl_explorer_ask(page, &tl_op_blocks,
                        TL_OBJECT(TL_INT("limit", TL_PAGE_ROWS),
                                  TL_FILLED("cursor", tl_page_value(page, "cursor"))));
    struct tl_json *rows;

    if (result == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, tl_json_get(result, "blocks"))
        tl_json_add(rows, TL_OBJECT(TL_TREE("height", tl_explorer_number(row, "height")),
                                    TL_TREE("time", tl_explorer_date(row, "time")),
                                    TL_SHARED("hash", row),
                                    TL_TREE("proposer", tl_explorer_members(page, row, "proposer")),
                                    TL_TREE("records", tl_say_count(tl_json_get_int(row, "records"),
                                                                    "record", "records"))));
    TL_SET(page->data, TL_STR("csv", "/ledger/blocks.csv"));
    tl_json_set(page->data, "rows", rows);
    tl_explorer_pager(page, tl_json_str("/ledger/blocks"),
                      tl_json_get_chars(result, "next_cursor"));
    tl_explorer_show(page, "ledger/blocks", "Blocks");
}

static struct tl_json *agreement_of(struct tl_page *page, const struct tl_json *block)
{
    struct tl_json *facts = tl_json_array();

    tl_fact(facts, "Time", tl_explorer_date(block, "time"), NULL);
    tl_fact(facts, "Proposed by", tl_explorer_members(page, block, "proposer"), NULL);
    tl_fact(facts, "Signed by", tl_explorer_members(page, block, "signed_by"), NULL);
    tl_fact(facts, "Made final with block", tl_explorer_number(block, "final_by"),
            "/ledger/blocks/");
    tl_fact(facts, "Epoch", tl_explorer_number(block, "epoch"), "/ledger/membership#epoch-");
    return TL_OBJECT(TL_TREE("facts", facts));
}

static struct tl_json *hashes_of(const struct tl_json *block)
{
    struct tl_json *facts = tl_json_array();

    tl_fact_id(facts, "This block", tl_json_get_chars(block, "hash"));
    tl_fact_id(facts, "The block before", tl_json_get_chars(block, "parent"));
    tl_fact_id(facts, "Log root", tl_json_get_chars(block, "log_root"));
    tl_fact_id(facts, "State root", tl_json_get_chars(block, "state_root"));
    return TL_OBJECT(TL_TREE("facts", facts));
}

void tl_explore_block(struct tl_page *page)
{
    const struct tl_json *block = tl_explorer_ask(
        page, &tl_op_block,
        TL_OBJECT(TL_STR("block", tl_page_exact(page, "block")), TL_INT("limit", TL_PAGE_ROWS),
                  TL_FILLED("cursor", tl_page_value(page, "cursor"))));
    const struct tl_json *ledger =
        block != NULL ? tl_explorer_ask(page, &tl_op_ledger, NULL) : NULL;
    struct tl_json *records =
        ledger != NULL ? tl_explorer_records(page, tl_json_get(block, "data")) : NULL;
    const int64_t height = tl_json_get_int(block, "height");
    char title[40];

    if (records == NULL)
        return;
    TL_SET(page->data, TL_TREE("records", records), TL_TREE("agreement", agreement_of(page, block)),
           TL_TREE("hashes", hashes_of(block)),
           TL_TREE("count", tl_say_count(tl_json_get_int(block, "records"), "record", "records")),
           TL_BOOL("is_empty", tl_json_get_int(block, "records") == 0),
           TL_TREE("before", height > 1 ? tl_say("%" PRId64, height - 1) : NULL),
           TL_TREE("after", height < tl_json_get_int(ledger, "height")
                                ? tl_say("%" PRId64, height + 1)
                                : NULL));
    tl_explorer_pager(page, tl_say("/ledger/blocks/%" PRId64, height),
                      tl_json_get_chars(block, "next_cursor"));
    TL_FORMAT(title, "Block %" PRId64, height);
    tl_explorer_show(page, "ledger/block", title);
}
