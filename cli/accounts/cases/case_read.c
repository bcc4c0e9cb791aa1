/* Reads one case from the node: its state, its history, and what its rules wait for. */
#include "private.h"
#include "scores.h"

#include "base/mem.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"
#include "result/emit.h"
#include "show/case_law.h"
#include "show/next_words.h"
#include "show/outlook.h"
#include "show/policy_rows.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/cases.h"
#include "tl/policy.h"

#define HISTORY_PAGE      512u
#define EXPLANATION_BYTES 8192u

static const struct tl_column case_columns[] = {
    TL_COLUMN("case", "case", TEXT),
    TL_COLUMN("number", "account number", TEXT),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("stage", "stage", WORD),
    TL_COLUMN("stage_on", "  since", DATE),
    TL_COLUMN("owner", "owner", MEMBER),
    TL_COLUMN("holder", "holder", MEMBER),
    TL_COLUMN("placement", "placement", WORD),
    TL_COLUMN("placed_on", "  since", DATE),
    TL_COLUMN("reporting", "credit reporting", WORD),
    TL_COLUMN("debt_class", "debt class", WORD),
    TL_COLUMN("product", "product", TEXT),
    TL_COLUMN("policy_name", "policy", TEXT),
    TL_COLUMN("opened_on", "opened on", DATE),
    TL_COLUMN("due_on", "due on", DATE),
    TL_COLUMN("notified_on", "notified on", DATE),
    TL_COLUMN("penalty_on", "penalty on", DATE),
    TL_COLUMN("paid_on", "last payment on", DATE),
    TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("principal_minor", "  principal", MONEY),
    TL_COLUMN("interest_minor", "  interest", MONEY),
    TL_COLUMN("fee_minor", "  fees", MONEY),
    TL_COLUMN("cost_minor", "  costs", MONEY),
    TL_COLUMN("tax_minor", "  tax", MONEY),
    TL_COLUMN("paid_minor", "paid", MONEY),
    TL_COLUMN("unapplied_minor", "unapplied", MONEY),
    TL_COLUMN("credit_minor", "other credit", MONEY, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("unexplained_minor", "unexplained by lists", MONEY, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("disputes_opened", "disputes opened", NUMBER),
    TL_COLUMN("violations", "violations", NUMBER),
    TL_COLUMN("entries", "entries", NUMBER),
    TL_COLUMN("next_step", "next step", WORD),
    TL_COLUMN("next_step_on", "  on", DATE),
    TL_COLUMN("next_step_owner", "  taken by", WORD),
    TL_COLUMN("waits_for", "waits for", WORD),
    TL_COLUMN("waits_detail", "  which is", TEXT),
    TL_COLUMN("waits_until", "  until", DATE),
    TL_COLUMN("next_due", "next review on", DATE),
    TL_COLUMN("height", "as of height", NUMBER),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_TIME_BARRED_COLUMN,
    TL_EXTINGUISHED_COLUMN,
    TL_COLUMN("chain_of_title", "chain of title", TEXT, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_case_show_shape = {
    "case.show", "A case", {{.columns = case_columns, .record = &tl_case_record}}};

static const struct tl_column history_columns[] = {TL_COLUMN("leaf", "record", LEAF),
                                                   TL_COLUMN("date", "date", DATE, .rank = 3),
                                                   TL_COLUMN("kind", "kind", WORD),
                                                   TL_COLUMN("type", "type", WORD, .rank = 1),
                                                   TL_WHAT_COLUMNS(2),
                                                   TL_LEAF_COLUMNS,
                                                   TL_COLUMN_END};
const struct tl_shape tl_case_history_shape = {
    "case.history", "The history of a case", {{.list = true, .columns = history_columns}}};

static const struct tl_column decided_columns[] = {TL_COLUMN("leaf", "record", LEAF, .rank = 4),
                                                   TL_COLUMN("date", "date", DATE, .rank = 3),
                                                   TL_COLUMN("type", "type", WORD, .rank = 1),
                                                   TL_WHAT_COLUMNS(2),
                                                   TL_COLUMN("citation", "source", TEXT, .rank = 5),
                                                   TL_LEAF_COLUMNS,
                                                   TL_COLUMN_END};
static const struct tl_column waiting_columns[] = {
    TL_COLUMN("explanation", "explanation", PROSE), TL_COLUMN("rule", "rule", TEXT),
    TL_COLUMN("citation", "source", TEXT), TL_COLUMN_END};
const struct tl_shape tl_case_why_shape = {
    "case.why",
    "What the rules did to a case",
    {{.key = "decisions",
      .list = true,
      .empty = "No rule has acted yet.",
      .columns = decided_columns},
     {.key = "rules", .list = true, .columns = waiting_columns},
     {.key = "scores", .list = true, .columns = tl_score_columns}}};

/* A case as the node has it now. */
struct current {
    struct tl_client *client;
    struct tl_id id;
    int32_t today;
    uint64_t height;
    struct tl_bytes value; /* owned */
    struct tl_case c;      /* borrows from it */
};

static void current_free(struct current *now)
{
    tl_mem_free((void *)(uintptr_t)now->value.ptr);
}

static enum tl_status current_ask(struct current *now, struct tl_why *why)
{
    const struct tl_case_query query = {.case_id = now->id};
    struct tl_case_reply reply;
    enum tl_status status = tl_business_date(now->client, &now->today, why);

    if (status == TL_OK)
        status = tl_ask_case(now->client, &query, &reply, why);
    if (status != TL_OK)
        return status;
    now->height = reply.height;
    now->value =
        tl_bytes(tl_mem_copy((const char *)reply.value.ptr, reply.value.len), reply.value.len);
    if (tl_case_decode(&now->c, now->value) != TL_OK)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "cannot decode the node's reply; check that client and node versions match");
    /* What a bureau gets only names the case (tl/bureau_view.h), and its zeros would mislead. */
    if (now->c.last_leaf == TL_LEAF_NONE)
        return tl_why_set(
            why, TL_ERR_DENIED,
            "a credit bureau does not read how a debt is collected; look up its tradeline instead");
    return TL_OK;
}

/* Free it with current_free, also after a failure. */
static enum tl_status current_read(struct current *now, struct tl_workspace *ws,
                                   const struct tl_case_name *name, struct tl_why *why)
{
    enum tl_status status;

    *now = (struct current){0};
    status = tl_workspace_case(ws, name, &now->id, why);
    if (status == TL_OK)
        status = tl_workspace_client(ws, &now->client, why);
    if (status != TL_OK)
        return status;
    return tl_why_wrap(why, current_ask(now, why), "cannot read case '%s'",
                       TL_BRIEF(100, name->name));
}

static void set_day(struct tl_json *row, const char *key, int32_t day)
{
    tl_json_set_filled(row, key, day != TL_DATE_NONE ? TL_DATE(day) : NULL);
}

static enum tl_status add_next_step(struct tl_json *row, struct tl_workspace *ws,
                                    const struct current *now, struct tl_why *why)
{
    struct tl_outlook *outlook;
    const struct tl_policy *policy;
    enum tl_status status;

    if (tl_case_ended(&now->c) || tl_hash_eq(&now->c.policy, &(struct tl_hash){{0}}))
        return TL_OK;
    outlook = tl_outlook_with_facts(ws);
    tl_outlook_mark(outlook, row, &now->c, now->today + 1);
    policy = tl_outlook_of(outlook, &now->c).policy;
    if (policy != NULL) {
        const struct tl_next_step next = tl_next_step(policy, &now->c, now->today + 1);
        struct tl_next_words words;

        tl_next_words(&words, &next, policy, &now->c);
        tl_json_set_filled(row, "next_step", words.step);
        set_day(row, "next_step_on", next.on);
        TL_SET(row, TL_FILLED("next_step_owner", words.step != NULL ? words.owner : NULL),
               TL_FILLED("waits_for", words.wait), TL_FILLED("waits_detail", words.detail));
        set_day(row, "waits_until", next.until_on);
    }
    status = tl_outlook_status(outlook, why);
    tl_outlook_free(outlook);
    return status;
}

/* ---- history ---- */

static enum tl_status history_page(struct tl_client *client, struct tl_history_query *query,
                                   bool *more, struct tl_json *rows, struct tl_why *why)
{
    const struct tl_genesis *names = tl_names(client);
    struct tl_leaf_page page;
    struct tl_leaf_item item;
    enum tl_status status = tl_ask_history(client, query, &page, why);

    if (status != TL_OK)
        return status;
    while (tl_list_next(&page.leaves, &tl_leaf_item_record, &item)) {
        struct tl_json *row = tl_show_leaf(names, item.index, item.leaf);

        if (row == NULL)
            return tl_why_set(why, TL_ERR_ENCODING,
                              "cannot decode record %" PRIu64
                              "; check that client and node versions match",
                              item.index);
        tl_json_add(rows, row);
    }
    *more = page.more;
    query->from = page.next;
    return TL_OK;
}

/* The entry that opened the case names it; 0: the node has pruned that entry. */
static int64_t currency_in(const struct tl_json *newest_first)
{
    int64_t currency = 0;

    for (size_t i = tl_json_count(newest_first); currency == 0 && i-- > 0;)
        (void)tl_json_number(
            tl_json_get(tl_json_get(tl_json_at(newest_first, i), "body"), "currency"), &currency);
    return currency;
}

/* The node gives the newest first; people read from the beginning. */
static struct tl_json *oldest_first(const struct tl_json *rows, bool only_decisions)
{
    struct tl_json *turned = tl_json_array();
    int64_t currency = currency_in(rows);

    for (size_t i = tl_json_count(rows); i-- > 0;) {
        struct tl_json *row;

        if (only_decisions && tl_json_get(tl_json_at(rows, i), "rule") == NULL)
            continue;
        row = tl_json_keep(tl_json_at(rows, i));
        tl_show_summary(row);
        tl_show_words(row, currency);
        tl_json_add(turned, row);
    }
    return turned;
}

static enum tl_status history_read(struct tl_client *client, const struct tl_id *id,
                                   bool only_decisions, struct tl_json **out, struct tl_why *why)
{
    struct tl_history_query query = {.case_id = *id, .from = UINT64_MAX, .limit = HISTORY_PAGE};
    struct tl_json *rows = tl_json_array();
    enum tl_status status = TL_OK;

    for (bool more = true; more && status == TL_OK;)
        status = history_page(client, &query, &more, rows, why);
    if (status == TL_OK && tl_json_count(rows) == 0)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such case on this ledger");
    *out = status == TL_OK ? oldest_first(rows, only_decisions) : NULL;
    tl_json_free(rows);
    return status;
}

enum tl_status tl_cases_history(struct tl_workspace *ws, const struct tl_case_name *name,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_client *client;
    struct tl_json *rows;
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, name, &id, why);

    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    if (status != TL_OK)
        return status;
    status = history_read(client, &id, false, &rows, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read the history of case '%s'",
                           TL_BRIEF(100, name->name));
    return tl_emit(sink, &tl_case_history_shape, &rows, why);
}

/* ---- show ---- */

/* The sales that brought the debt to this case are in its history, unless the node has pruned that.
 * Its own sale is in its record. */
static void add_title(struct tl_json *row, const struct current *now)
{
    const struct tl_case *c = &now->c;
    struct tl_json *history = NULL;
    struct tl_party_name buyer;
    TL_EMPTY_TEXT(chain);

    if (memcmp(c->debt_id.b, c->id.b, TL_ID_BYTES) != 0 &&
        history_read(now->client, &now->id, true, &history, &(struct tl_why){0}) != TL_OK)
        tl_text_add(&chain, "earlier sales are not in this node's history");
    TL_EACH_ITEM (leaf, history) {
        const struct tl_json *body = tl_json_get(leaf, "body");

        if (tl_json_has_str(leaf, "type", "TITLE_PASSED"))
            tl_text_add(&chain, "%s%s to %s on %s", chain[0] != '\0' ? "; " : "",
                        tl_json_get_str(body, "seller"), tl_json_get_str(body, "buyer"),
                        tl_json_get_str(body, "sold_on"));
    }
    if (c->stage == TL_STAGE_SOLD && tl_party_name(tl_names(now->client), c->sale_to, &buyer))
        tl_text_add(&chain, "%s%s to %s on %s", chain[0] != '\0' ? "; " : "",
                    tl_json_get_str(row, "owner"), buyer.id, TL_DATE(c->sold_on));
    tl_json_set_filled(row, "chain_of_title", chain);
    tl_json_free(history);
}

enum tl_status tl_cases_show(struct tl_workspace *ws, const struct tl_case_name *name,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct current now;
    enum tl_status status = current_read(&now, ws, name, why);

    if (status == TL_OK) {
        struct tl_json *row = tl_show_case(tl_names(now.client), now.value, now.today);

        tl_workspace_add_numbers(ws, &now.id, row);
        tl_json_set_int(row, "height", (int64_t)now.height);
        status = add_next_step(row, ws, &now, why);
        add_title(row, &now);
        if (status == TL_OK)
            status = tl_emit(sink, &tl_case_show_shape, &row, why);
        else
            tl_json_free(row);
    }
    current_free(&now);
    return status;
}

/* ---- why ---- */

static struct tl_json *waiting_rows(const struct tl_policy *policy, const struct current *now)
{
    struct tl_json *rows = tl_json_array();
    char *memory = tl_mem_new(EXPLANATION_BYTES, 1);

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        struct tl_buf text = tl_buf(memory, EXPLANATION_BYTES);
        struct tl_json *row = tl_json_object();

        tl_explain(&text, policy, i, &now->c, now->today);
        TL_SET(row, TL_STR("rule", policy->rule[i].id),
               TL_STR("citation", policy->rule[i].citation),
               TL_TREE("explanation",
                       tl_policy_explanation(tl_buf_bytes(&text), policy, &policy->rule[i])));
        tl_json_add(rows, row);
    }
    tl_mem_free(memory);
    return rows;
}

enum tl_status tl_cases_why(struct tl_workspace *ws, const struct tl_case_name *name,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *sections[3] = {};
    struct current now;
    enum tl_status status = current_read(&now, ws, name, why);

    if (status == TL_OK)
        status = tl_case_policy(now.client, &now.c.policy, policy, why);
    if (status == TL_OK)
        status = tl_why_wrap(why, history_read(now.client, &now.id, true, &sections[0], why),
                             "cannot read the history of case '%s'", TL_BRIEF(100, name->name));
    if (status == TL_OK) {
        sections[1] = waiting_rows(policy, &now);
        status = tl_scores_of_case(ws, &now.c, policy,
                                   now.today == TL_DATE_NONE ? now.c.opened_on : now.today + 1,
                                   &sections[2], why);
    }
    status = tl_emit_if_ok(status, sink, &tl_case_why_shape, sections, why);
    current_free(&now);
    tl_mem_free(policy);
    return status;
}
