/* One case: what it is, what happened, why. */
#include "call/connect.h"
#include "call/old.h"
#include "cases/case_why.h"
#include "client/names.h"
#include "commands.h"
#include "show/case_law.h"
#include "show/show.h"

#include "tl/policy.h"

#include "base/mem.h"
#include "base/shown.h"
#include "client/business_date.h"
#include "replay/past.h"
#include "workspace/find_case.h"

#include <string.h>

static const struct tl_opt options[] = {TL_OPT_MAP, TL_OPT_TO, TL_OPT_END};

static const struct tl_opt why_options[] = {TL_OPT_MAP, TL_PAST_OPTIONS, TL_OPT_END};

static enum tl_status case_open(struct tl_call *call, struct tl_id *id,
                                struct tl_connection *connection)
{
    enum tl_status status = tl_cmd_case(call, id);

    return status == TL_OK ? tl_connect(connection, &call->args) : status;
}

static enum tl_status today_of(struct tl_client *client, int32_t *today)
{
    struct tl_why why = {0};
    enum tl_status status = tl_business_date(client, today, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot ask for the business date: %s", why.text);
    return status;
}

/* `word`: what the person called it. */
static enum tl_status case_ask(struct tl_client *client, const struct tl_id *id, const char *word,
                               struct tl_case_reply *reply)
{
    char what[160];
    struct tl_case_query query = {.case_id = *id};
    struct tl_exchange exchange = {TL_METHOD_CASE, &tl_case_query_record, &query,
                                   &tl_case_reply_record, reply};

    (void)snprintf(what, sizeof what, "show case '%.100s'", word);
    return tl_ask(client, what, &exchange);
}

static const struct tl_column case_columns[] = {
    TL_COLUMN("case", "case", TEXT),
    TL_COLUMN("number", "number", TEXT),
    TL_COLUMN("customer", "customer", TEXT),
    TL_COLUMN("stage", "stage", TEXT),
    TL_COLUMN("stage_on", "  since", TEXT),
    TL_COLUMN("owner", "owner", TEXT),
    TL_COLUMN("holder", "holder", TEXT),
    TL_COLUMN("placement", "placement", TEXT),
    TL_COLUMN("placed_on", "  since", TEXT),
    TL_COLUMN("reporting", "reporting", TEXT),
    TL_COLUMN("debt_class", "debt class", TEXT),
    TL_COLUMN("product", "product", TEXT),
    TL_COLUMN("policy_name", "policy", TEXT),
    TL_COLUMN("opened_on", "opened on", TEXT),
    TL_COLUMN("due_on", "due on", TEXT),
    TL_COLUMN("notified_on", "notified on", TEXT),
    TL_COLUMN("penalty_on", "penalty on", TEXT),
    TL_COLUMN("paid_on", "last payment on", TEXT),
    TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("principal_minor", "  principal", MONEY),
    TL_COLUMN("interest_minor", "  interest", MONEY),
    TL_COLUMN("fee_minor", "  fees", MONEY),
    TL_COLUMN("cost_minor", "  costs", MONEY),
    TL_COLUMN("tax_minor", "  tax", MONEY),
    TL_COLUMN("paid_minor", "paid", MONEY),
    TL_COLUMN("unapplied_minor", "unapplied", MONEY),
    TL_COLUMN("disputes_opened", "disputes opened", NUMBER),
    TL_COLUMN("violations", "violations", NUMBER),
    TL_COLUMN("entries", "entries", NUMBER),
    TL_COLUMN("next_due", "next timer", TEXT),
    TL_COLUMN("height", "as of height", NUMBER),
    TL_COLUMN_END};

static int run_show(struct tl_call *call)
{
    struct tl_connection connection;
    struct tl_case_reply reply;
    struct tl_id id;
    const struct tl_genesis *names;
    int32_t today;
    struct tl_json *row = NULL;
    enum tl_status status = case_open(call, &id, &connection);

    if (status != TL_OK)
        return tl_status_exit(status);
    names = tl_names(connection.client);
    status = today_of(connection.client, &today);
    if (status == TL_OK)
        status = case_ask(connection.client, &id, call->args.word[0], &reply);
    if (status == TL_OK) {
        row = tl_show_case(names, reply.value, today);
        if (row == NULL) {
            status = TL_ERR_ENCODING;
            (void)tl_fail(status, NULL, "the node's answer makes no sense");
        } else {
            tl_workspace_add_numbers(call->ws, &id, row);
            tl_json_set_int(row, "height", (int64_t)reply.height);
            tl_out_one(&call->out, case_columns, row);
            tl_json_free(row);
        }
    }
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

/* ---- history ---- */

static enum tl_status history_page(struct tl_client *client, const struct tl_id *id, uint64_t *from,
                                   bool *more, struct tl_json *rows)
{
    const struct tl_genesis *names = tl_names(client);
    struct tl_history_query query = {.case_id = *id, .from = *from, .limit = 512};
    struct tl_leaf_page page;
    struct tl_leaf_item item;
    struct tl_exchange exchange = {TL_METHOD_HISTORY, &tl_history_query_record, &query,
                                   &tl_leaf_page_record, &page};
    enum tl_status status = tl_ask(client, "ask for the history of the case", &exchange);

    *more = false;
    if (status != TL_OK)
        return status;
    while (tl_list_next(&page.leaves, &tl_leaf_item_record, &item)) {
        struct tl_json *row = tl_show_leaf(names, item.index, item.leaf);

        if (row == NULL)
            continue;
        tl_show_summary(row);
        tl_json_add(rows, row);
    }
    *more = page.more;
    *from = page.next;
    return TL_OK;
}

/* The node gives newest first; people read from the beginning. */
static struct tl_json *oldest_first(const struct tl_json *rows)
{
    struct tl_json *turned = tl_json_array();

    for (size_t i = tl_json_count(rows); i-- > 0;)
        tl_json_add(turned, tl_json_keep(tl_json_at(rows, i)));
    return turned;
}

static enum tl_status history_all(struct tl_client *client, const struct tl_id *id,
                                  struct tl_json **out)
{
    struct tl_json *rows = tl_json_array();
    uint64_t from = UINT64_MAX;
    bool more = true;
    enum tl_status status = TL_OK;

    while (more && status == TL_OK)
        status = history_page(client, id, &from, &more, rows);
    *out = status == TL_OK ? oldest_first(rows) : NULL;
    tl_json_free(rows);
    return status;
}

static int run_history(struct tl_call *call)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("leaf", "leaf", NUMBER), TL_COLUMN("date", "date", TEXT),
        TL_COLUMN("kind", "kind", TEXT),   TL_COLUMN("type", "type", TEXT),
        TL_COLUMN("what", "what", TEXT),   TL_COLUMN_END};
    struct tl_connection connection;
    struct tl_id id;
    struct tl_json *rows = NULL;
    enum tl_status status = case_open(call, &id, &connection);

    if (status != TL_OK)
        return tl_status_exit(status);
    status = history_all(connection.client, &id, &rows);
    if (status == TL_OK && tl_json_count(rows) == 0) {
        status = TL_ERR_NOT_FOUND;
        (void)tl_fail(status, NULL, "there is no case '%s' on this ledger", call->args.word[0]);
    } else if (status == TL_OK) {
        tl_out_rows(&call->out, columns, rows);
    }
    tl_json_free(rows);
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

/* ---- why ---- */

/* What has been done, with its rule; then what each rule waits for. */
static struct tl_json *done_rows(const struct tl_json *history)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < tl_json_count(history); i++) {
        const struct tl_json *row = tl_json_at(history, i);

        if (tl_json_get(row, "rule") != NULL)
            tl_json_add(rows, tl_json_keep(row));
    }
    return rows;
}

static struct tl_json *waiting_rows(const struct tl_policy *policy, const struct tl_case *c,
                                    int32_t today)
{
    struct tl_json *rows = tl_json_array();
    char *memory = tl_mem_new(8192, 1);

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        struct tl_buf text = tl_buf(memory, 8192);
        struct tl_json *row = tl_json_object();

        tl_explain(&text, policy, i, c, today);
        tl_json_set_str(row, "rule", policy->rule[i].id);
        tl_json_set_str(row, "citation", policy->rule[i].citation);
        tl_json_set(row, "explanation", tl_json_text(tl_buf_bytes(&text)));
        tl_json_add(rows, row);
    }
    tl_mem_free(memory);
    return rows;
}

static void print_why(const struct tl_call *call, struct tl_json *done, struct tl_json *waiting)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("leaf", "leaf", NUMBER),         TL_COLUMN("date", "date", TEXT),
        TL_COLUMN("type", "type", TEXT),           TL_COLUMN("what", "what", TEXT),
        TL_COLUMN("citation", "because of", TEXT), TL_COLUMN_END};
    struct tl_json *all;

    if (call->out.format == TL_OUT_JSON) {
        all = tl_json_object();
        tl_json_set(all, "decisions", tl_json_keep(done));
        tl_json_set(all, "rules", tl_json_keep(waiting));
        tl_json_print(all, stdout);
        tl_json_free(all);
        return;
    }
    tl_out_rows(&call->out, columns, done);
    if (call->out.format == TL_OUT_CSV)
        return;
    for (size_t i = 0; i < tl_json_count(waiting); i++) {
        char *shown =
            tl_shown(tl_json_chars(tl_json_get(tl_json_at(waiting, i), "explanation")), true);

        (void)putchar('\n');
        tl_grid_lines(shown);
        tl_mem_free(shown);
    }
    (void)putchar('\n');
}

/* One decision, explained from the ledger itself. */
static int run_why_one(struct tl_call *call)
{
    struct tl_id id;
    enum tl_status status = tl_cmd_case_named(call, &id);

    if (status != TL_OK)
        return tl_status_exit(status);
    return tl_status_exit(tl_case_why(call, &id, call->args.word[1]));
}

static int run_why_all(struct tl_call *call)
{
    struct tl_connection connection;
    struct tl_case_reply reply;
    struct tl_case c;
    struct tl_id id;
    uint8_t *value = NULL;
    int32_t today;
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *history = NULL;
    enum tl_status status = case_open(call, &id, &connection);

    if (status != TL_OK) {
        tl_mem_free(policy);
        return tl_status_exit(status);
    }
    status = today_of(connection.client, &today);
    if (status == TL_OK)
        status = history_all(connection.client, &id, &history);
    if (status == TL_OK)
        status = case_ask(connection.client, &id, call->args.word[0], &reply);
    if (status == TL_OK) {
        value = (uint8_t *)tl_mem_copy((const char *)reply.value.ptr, reply.value.len);
        status = tl_case_decode(&c, tl_bytes(value, reply.value.len));
    }
    if (status == TL_OK)
        status = tl_case_policy(connection.client, &c.policy, policy);
    if (status == TL_OK) {
        struct tl_json *done = done_rows(history);
        struct tl_json *waiting = waiting_rows(policy, &c, today);

        print_why(call, done, waiting);
        tl_json_free(done);
        tl_json_free(waiting);
    }
    tl_json_free(history);
    tl_mem_free(value);
    tl_mem_free(policy);
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

static int run_why(struct tl_call *call)
{
    return call->args.words == 2 ? run_why_one(call) : run_why_all(call);
}

const struct tl_cmd tl_cmd_case_show = {
    .name = "case show",
    .usage = "CASE [--map FILE]",
    .summary = "print a case: stage, holder, money, dates",
    .more = "CASE is your own number for it, as imports named it, or the 32 hex digits of its id.",
    .example = "tally case show 4711 --map portfolio.yaml",
    .options = options,
    .run = run_show};

const struct tl_cmd tl_cmd_case_history = {
    .name = "case history",
    .usage = "CASE [--map FILE]",
    .summary = "print every entry and decision of a case, oldest first",
    .options = options,
    .run = run_history};

const struct tl_cmd tl_cmd_case_why = {
    .name = "case why",
    .usage = "CASE [LEAF] [--map FILE]",
    .summary = "explain what the rules did to a case, or one decision",
    .more =
        "With LEAF, the number of a decision in `tally case history`, that decision is explained\n"
        "in words: the facts it follows from, the rule, its citation and the policy's version,\n"
        "what the rule found on that day, and what would have had to be otherwise.  For that\n"
        "the whole ledger is worked out again: of a node, or of an export with --ledger.",
    .example = "tally case why 4711 1302 --map portfolio.yaml",
    .options = why_options,
    .run = run_why};
