/* Lists the cases, and shows one with its timeline and its rules. */
#include "ledger.h"

#include "pages/case/case.h"
#include "timeline/told.h"

#include "tl/case_timeline.h"

/* ---- the list ---- */

#define FILTERS "stage owner agency type rule opened_since opened_until placed_since placed_until"

static struct tl_json *stages_of(struct tl_page *page)
{
    const struct tl_param *stage = tl_param_named(tl_op_cases.params, "stage")->element;
    struct tl_json *choices = tl_json_array();

    for (size_t i = 0; i < tl_param_words(stage); i++) {
        const char *word = tl_param_word(stage, i);

        if (word != NULL)
            tl_json_add(choices, TL_OBJECT(TL_STR("value", word),
                                           TL_TREE("label", tl_say_label(tl_stage_title(word))),
                                           TL_FLAG("chosen", strcmp(tl_page_exact(page, "stage"),
                                                                    word) == 0)));
    }
    return choices;
}

void tl_explore_cases(struct tl_page *page)
{
    const int64_t offset = tl_page_number(page, "cursor", 0);
    const struct tl_json *found;
    struct tl_json *args;
    struct tl_json *rows;
    char next[24];

    if (tl_page_defer(page))
        return;
    args = tl_page_args(page, &tl_op_cases, FILTERS);
    TL_SET(page->data, TL_BOOL("filtered", tl_json_pair_first(args).key != NULL));
    TL_SET(args, TL_INT("offset", offset), TL_INT("at_most", TL_PAGE_ROWS + 1));
    found = tl_explorer_filter(page, &tl_op_cases, args);
    if (found == NULL || !tl_explorer_choices(page))
        return;
    rows = tl_json_array();
    for (size_t i = 0; i < tl_json_count(found) && i < TL_PAGE_ROWS; i++) {
        const struct tl_json *row = tl_json_at(found, i);

        tl_json_add(
            rows,
            TL_OBJECT(TL_TREE("case", tl_explorer_case(row)),
                      TL_TREE("stage", tl_say_label(tl_stage_title(tl_json_get_str(row, "stage")))),
                      TL_TREE("holder", tl_explorer_members(page, row, "holder")),
                      TL_TREE("opened", tl_explorer_date(row, "opened_on")),
                      TL_TREE("placed", tl_explorer_date(row, "placement_on")),
                      TL_TREE("paid", tl_say_row_amount(row, "paid_minor")),
                      TL_TREE("owed", tl_say_row_amount(row, "owed_minor"))));
    }
    TL_FORMAT(next, "%" PRIu64, (uint64_t)offset + TL_PAGE_ROWS);
    tl_explorer_pager(page, tl_page_link_keeping(page, "/ledger/cases", FILTERS, NULL, NULL),
                      tl_json_count(found) > TL_PAGE_ROWS ? next : NULL);
    TL_SET(page->data, TL_TREE("rows", rows), TL_TREE("stages", stages_of(page)),
           TL_TREE("csv", tl_page_link_keeping(page, "/ledger/cases.csv?amounts=decimal", FILTERS,
                                               NULL, NULL)));
    tl_explorer_show(page, "ledger/cases", "Cases");
}

/* A member's own file has its customers' numbers. */
void tl_explore_cases_csv(struct tl_page *page)
{
    if (tl_explorer_download(page, &tl_op_cases, tl_page_args(page, &tl_op_cases, FILTERS),
                             "cases.csv"))
        tl_page_saw(page, NULL);
}

/* ---- one case ---- */

static bool set_timeline(struct tl_page *page, const struct tl_json *records)
{
    struct tl_json *told = tl_json_array();
    struct tl_json *events = tl_json_array();
    struct tl_why why = {0};
    const bool ok = tl_page_is_ok(page, tl_records_tell(page->ws, records, true, told, &why), &why);

    /* An auditor reads every citation, also of a business's debt. */
    tl_json_set(page->data, "head", TL_OBJECT(TL_BOOL("cites", true)));
    TL_EACH_ITEM (row, told) {
        struct tl_json *event = tl_case_event(page, row);

        TL_SET(event, TL_TREE("when", tl_explorer_date(row, "date")),
               TL_TREE("proof", tl_say("/ledger/records/%" PRId64, tl_json_get_int(row, "leaf"))));
        if (tl_json_get(event, "title") == NULL)
            tl_json_set(event, "title", tl_explorer_type(tl_json_get_str(row, "type")));
        tl_json_add(events, event);
    }
    tl_json_free(told);
    TL_SET(page->data, TL_TREE("events", events), TL_BOOL("proofs", true));
    return ok;
}

static struct tl_json *facts_of(struct tl_page *page, const struct tl_json *c)
{
    static const char *const amounts[][2] = {{"principal_minor", "Principal owed"},
                                             {"interest_minor", "Interest owed"},
                                             {"fee_minor", "Fees owed"},
                                             {"cost_minor", "Costs owed"},
                                             {"tax_minor", "Tax owed"},
                                             {"unapplied_minor", "Paid but not applied"}};
    struct tl_json *facts = tl_json_array();

    tl_fact_id(facts, "Id", tl_json_get_chars(c, "case"));
    tl_fact(facts, "Owner", tl_explorer_members(page, c, "owner"), NULL);
    tl_fact(facts, "Held by", tl_explorer_members(page, c, "holder"), NULL);
    tl_fact(facts, "Kind of debt", tl_say_label(tl_json_get_chars(c, "debt_class")), NULL);
    tl_fact(facts, "Opened", tl_explorer_date(c, "opened_on"), NULL);
    tl_fact(facts, "Due", tl_explorer_date(c, "due_on"), NULL);
    tl_fact(facts, "Last placed", tl_explorer_date(c, "placed_on"), NULL);
    tl_fact(facts, "Last payment", tl_explorer_date(c, "paid_on"), NULL);
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        if (tl_json_get_int(c, amounts[i][0]) != 0)
            tl_fact(facts, amounts[i][1], tl_say_row_amount(c, amounts[i][0]), NULL);
    return facts;
}

/* How the case stands now, and what its rules wait for.  False: it has answered. */
static bool set_standing(struct tl_page *page, const struct tl_json *c)
{
    const char *policy = tl_json_get_str(c, "policy");
    const struct tl_json *why;

    tl_json_set(
        page->data, "now",
        TL_OBJECT(TL_TREE("facts", facts_of(page, c)),
                  TL_TREE("stage", tl_say_label(tl_stage_title(tl_json_get_str(c, "stage")))),
                  TL_TREE("since", tl_explorer_date(c, "stage_on")),
                  TL_TREE("owed", tl_say_row_amount(c, "owed_minor")),
                  TL_TREE("paid", tl_say_row_amount(c, "paid_minor")),
                  TL_TREE("violations", tl_say_number(tl_json_get_int(c, "violations"))),
                  TL_BOOL("has_violations", tl_json_get_int(c, "violations") > 0)));
    /* A case without a policy has zeros in its place. */
    if (policy[strspn(policy, "0")] == '\0')
        return true;
    why = tl_explorer_ask(page, &tl_op_case_why, TL_OBJECT(TL_SHARED("case", c)));
    if (why != NULL)
        tl_json_set(page->data, "policy",
                    TL_OBJECT(TL_STR("hash", policy), TL_SHARED("rules", why)));
    return why != NULL;
}

/* An agency keeps the records of a case that has left it, but no longer sees how it stands. */
void tl_explore_case(struct tl_page *page)
{
    const struct tl_json *found =
        tl_explorer_ask(page, &tl_op_records,
                        TL_OBJECT(TL_STR("case", tl_page_exact(page, "id")),
                                  TL_BOOL("oldest_first", true), TL_INT("limit", TL_PAGE_ROWS),
                                  TL_FILLED("cursor", tl_page_value(page, "cursor"))));
    const struct tl_json *first = tl_json_at(tl_json_get(found, "data"), 0);
    const char *id = tl_json_get_str(first, "case");
    const struct tl_json *c;

    if (found != NULL && first == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    if (first == NULL || !set_timeline(page, tl_json_get(found, "data")) ||
        !tl_explorer_try(page, &tl_op_case, TL_OBJECT(TL_STR("case", id)), &c) ||
        (c != NULL && !set_standing(page, c)))
        return;
    tl_explorer_pager(page, tl_say("/ledger/cases/%s", id),
                      tl_json_get_chars(found, "next_cursor"));
    TL_SET(page->data, TL_STR("id", id), TL_TREE("case", tl_explorer_case(first)),
           TL_TREE("csv", TL_LINK("/ledger/records.csv", "case", id, "amounts", "decimal")));
    tl_explorer_show(page, "ledger/case", "Case");
}
