/* Lists the policies, shows one in words, and shows the scores by which they share out debts. */
#include "ledger.h"

#include "show/plain.h"

void tl_explore_policies(struct tl_page *page)
{
    const struct tl_json *found = tl_explorer_ask(page, &tl_op_policies, NULL);
    struct tl_json *rows;

    if (found == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, found)
        tl_json_add(rows,
                    TL_OBJECT(TL_SHARED("name", row), TL_SHARED("hash", row),
                              TL_FILLED("title", tl_json_get_str(row, "title")),
                              TL_INT("version", tl_json_get_int(row, "version")),
                              TL_TREE("rules",
                                      tl_say_count(tl_json_get_int(row, "rules"), "rule", "rules")),
                              TL_TREE("publisher", tl_explorer_members(page, row, "publisher"))));
    TL_SET(page->data, TL_TREE("rows", rows));
    tl_explorer_show(page, "ledger/policies", "Policies");
}

/* A section of the policy, for ledger/parts/sayings.  `key` has a row's id. */
static struct tl_json *sayings_of(const struct tl_json *rows, const char *key)
{
    struct tl_json *items;

    if (tl_json_count(rows) == 0)
        return NULL;
    items = tl_json_array();
    TL_EACH_ITEM (row, rows) {
        const char *says = tl_json_get_str(row, "says");
        /* A rule's first sentence says what it does, and the others have its fine print. */
        const char *rest = strcmp(key, "id") == 0 ? strstr(says, ". ") : NULL;

        tl_json_add(
            items,
            TL_OBJECT(TL_TREE("says", rest != NULL ? tl_say("%.*s.", (int)(rest - says), says)
                                                   : tl_say_sentence(says)),
                      TL_FILLED("more", rest != NULL ? rest + 2 : tl_json_get_str(row, "figures")),
                      TL_FILLED("id", tl_json_get_str(row, key)),
                      TL_FILLED("area", tl_json_get_str(row, "area")),
                      TL_FLAG("unreviewed", tl_json_get(row, "area") != NULL &&
                                                tl_json_get(row, "reviewed") == NULL),
                      TL_TREE("from", tl_explorer_date(row, "from_on")),
                      TL_TREE("until", tl_explorer_date(row, "until_on")),
                      TL_FILLED("citation", tl_json_get_str(row, "citation"))));
    }
    return TL_OBJECT(TL_TREE("sayings", items));
}

void tl_explore_policy(struct tl_page *page)
{
    const struct tl_json *policy = tl_explorer_ask(
        page, &tl_op_policy, TL_OBJECT(TL_STR("policy", tl_page_exact(page, "policy"))));
    struct tl_json *versions;

    if (policy == NULL)
        return;
    versions = tl_json_array();
    TL_EACH_ITEM (row, tl_json_get(policy, "versions"))
        tl_json_add(
            versions,
            TL_OBJECT(
                TL_INT("version", tl_json_get_int(row, "version")), TL_SHARED("hash", row),
                TL_TREE("publisher", tl_explorer_members(page, row, "publisher")),
                TL_TREE("date", tl_explorer_date(row, "date")),
                TL_TREE("leaf", tl_explorer_number(row, "leaf")),
                TL_BOOL("shown", tl_json_has_str(row, "hash", tl_json_get_str(policy, "hash")))));
    TL_SET(page->data, TL_SHARED("name", policy), TL_SHARED("hash", policy),
           TL_FILLED("title", tl_json_get_str(policy, "title")),
           TL_INT("version", tl_json_get_int(policy, "version")), TL_TREE("versions", versions),
           TL_TREE("terms", sayings_of(tl_json_get(policy, "terms"), "")),
           TL_TREE("rules", sayings_of(tl_json_get(policy, "rule_list"), "id")),
           TL_TREE("law", sayings_of(tl_json_get(policy, "law"), "rule")));
    tl_explorer_show(page, "ledger/policy", "Policy");
}

static struct tl_json *rate_of(const struct tl_json *row, const char *key)
{
    char text[TL_PLAIN_PERCENT];

    return tl_json_str(tl_plain_percent(text, (uint32_t)tl_json_get_int(row, key)));
}

void tl_explore_scores(struct tl_page *page)
{
    const struct tl_json *found = tl_explorer_ask(
        page, &tl_op_placement_scores, TL_OBJECT(TL_FILLED("month", tl_page_value(page, "month"))));
    struct tl_json *rows;

    if (found == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, found)
        tl_json_add(rows, TL_OBJECT(TL_SHARED("agency", row), TL_SHARED("owner", row),
                                    TL_SHARED("policy", row), TL_SHARED("rule", row),
                                    TL_SHARED("from_month", row), TL_SHARED("to_month", row),
                                    TL_TREE("debts", tl_say_number(tl_json_get_int(row, "debts"))),
                                    TL_TREE("placed", tl_say_row_amount(row, "placed_minor")),
                                    TL_TREE("recovered", tl_say_row_amount(row, "recovered_minor")),
                                    TL_TREE("rate", rate_of(row, "recovery_bp")),
                                    TL_TREE("average", rate_of(row, "average_bp")),
                                    TL_TREE("factor", rate_of(row, "factor_bp"))));
    TL_SET(page->data, TL_TREE("rows", rows));
    tl_explorer_show(page, "ledger/scores", "Agency scores");
}
