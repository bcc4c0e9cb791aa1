/* The explorer's routes, its search, and the downloads that have no filter. */
#include "ledger.h"
#include "trial.h"

/* The page of something that the search has found. */
static struct tl_json *link_of(const struct tl_json *found)
{
    const char *kind = tl_json_get_str(found, "kind");
    const char *id = tl_json_get_str(found, "id");

    if (strcmp(kind, "member") == 0)
        return TL_LINK("/ledger/records", "member", id);
    return strcmp(kind, "policy") == 0 ? tl_say("/ledger/policies/%s", id)
                                       : tl_say("/ledger/%ss/%s", kind, id);
}

static void search(struct tl_page *page)
{
    const char *text = tl_page_value(page, "q");
    const struct tl_json *found =
        text != NULL ? tl_explorer_filter(page, &tl_op_ledger_search, TL_OBJECT(TL_STR("q", text)))
                     : NULL;
    struct tl_json *rows;

    if (text != NULL && found == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, found)
        tl_json_add(rows, TL_OBJECT(TL_TREE("kind", tl_say_label(tl_json_get_str(row, "kind"))),
                                    TL_SHARED("title", row), TL_TREE("link", link_of(row))));
    TL_SET(page->data, TL_TREE("rows", rows));
    if (tl_json_count(found) == 1)
        tl_page_go(page, "%s", tl_json_get_str(tl_json_at(rows, 0), "link"));
    else
        tl_explorer_show(page, "ledger/search", "Search");
}

static void give_blocks(struct tl_page *page)
{
    (void)tl_explorer_download(page, &tl_op_blocks, NULL, "blocks.csv");
}

static void give_members(struct tl_page *page)
{
    (void)tl_explorer_download(page, &tl_op_members, NULL, "members.csv");
}

static void give_epochs(struct tl_page *page)
{
    (void)tl_explorer_download(page, &tl_op_epochs, NULL, "epochs.csv");
}

static void give_policies(struct tl_page *page)
{
    (void)tl_explorer_download(page, &tl_op_policies, NULL, "policies.csv");
}

const struct tl_page_route tl_ledger_routes[] = {
    {"GET", "/ledger", tl_explore_overview, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/search", search, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/cases", tl_explore_cases, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/cases.csv", tl_explore_cases_csv, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/cases/{id}", tl_explore_case, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/records", tl_explore_records, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/violations", tl_explore_records, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/denied", tl_explore_records, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/backdated", tl_explore_records, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/membership", tl_explore_records, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/records.csv", tl_explore_records_csv, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/records/{record}", tl_explore_record, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/records/{record}/receipt", tl_page_receipt, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/blocks", tl_explore_blocks, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/blocks.csv", give_blocks, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/blocks/{block}", tl_explore_block, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/members", tl_explore_members, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/members.csv", give_members, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/epochs.csv", give_epochs, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/policies", tl_explore_policies, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/scores", tl_explore_scores, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/policies.csv", give_policies, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/policies/{policy}", tl_explore_policy, TL_CAN_OVERSEE, 0},
    {"GET", "/ledger/policies/{policy}/trial", tl_explore_trial, TL_CAN_OVERSEE, 0},
    {.method = NULL}};
