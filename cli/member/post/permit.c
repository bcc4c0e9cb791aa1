/* Asks the node whether an action is permitted, and explains the rules that forbid it. */
#include "tl/permit.h"

#include "request.h"
#include "state_limits.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"
#include "result/emit.h"
#include "show/case_law.h"
#include "workspace/customer_holds.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define SHOWN(text) (int)(text).len, (const char *)(text).ptr

static const struct tl_column columns[] = {
    TL_COLUMN("answer", "answer", WORD),
    TL_COLUMN("rules", "rules", TEXT),
    TL_COLUMN("height", "as of height", NUMBER),
    TL_COLUMN("state_root", "state root", TEXT),
    TL_COLUMN("proof", "proof", TEXT),
    TL_COLUMN("unreviewed", "unreviewed rules", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("condition", "condition", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("findings", "findings", TREE),
    TL_COLUMN_END};
const struct tl_shape tl_permit_shape = {"permit", "Permission", {{.columns = columns}}};

static enum tl_status set_when(struct tl_client *client, struct tl_entry *entry,
                               const struct tl_when *when, struct tl_why *why)
{
    struct tl_moment moment;
    enum tl_status status = tl_when_moment(when, &moment, why);

    entry->value_date = when->date.given ? when->date.days : TL_DATE_NONE;
    if (status != TL_OK)
        return status;
    if (moment.date != TL_DATE_NONE)
        return tl_moment_set(entry, &moment, why);
    entry->event_time_s = moment.time_s;
    if (when->date.given)
        return TL_OK;
    status = tl_business_date(client, &entry->value_date, why);
    entry->value_date++;
    return status;
}

static enum tl_status plan(struct tl_entry_text *text, struct tl_client *client,
                           const struct tl_permit_request *request, struct tl_why *why)
{
    enum tl_status status;

    if (request->act == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "act", "no action is named");
    status = tl_post_set_fields(text, &(struct tl_named_value){"act", request->act}, 1, why);
    if (status != TL_OK) {
        why->field = "act";
        return status;
    }
    status = tl_post_set_fields(text, request->fields, request->field_count, why);
    return status == TL_OK ? set_when(client, &text->entry, &request->when, why) : status;
}

static enum tl_status ask(struct tl_client *client, struct tl_entry_text *text,
                          struct tl_permit_reply *reply, struct tl_why *why)
{
    uint8_t bytes[1024];
    struct tl_buf entry = tl_buf(bytes, sizeof bytes);
    struct tl_permit_query query;
    enum tl_status status = tl_entry_text_write(text, &entry, why);

    if (status != TL_OK)
        return status == TL_ERR_RANGE ? TL_ERR_USAGE : status;
    query.entry = tl_buf_bytes(&entry);
    return tl_ask_permit(client, &query, reply, why);
}

static struct tl_json *finding_of(const struct tl_listener *listener,
                                  const struct tl_broken_rule *rule, const struct tl_case_law *law,
                                  const struct tl_entry_text *text)
{
    struct tl_json *row = tl_json_object();
    char words[TL_FINDING_WORDS] = "";

    if (law != NULL)
        tl_case_law_words(words, law, rule->rule, (enum tl_broken)rule->why, &text->entry,
                          &text->body);
    tl_inform(listener, NULL, "%.*s (%.*s), %s: %.*s%s%s", SHOWN(rule->rule), SHOWN(rule->citation),
              tl_name_of(&tl_broken_names, rule->why), SHOWN(rule->says),
              words[0] != '\0' ? "; " : "", words);
    TL_SET(row, TL_BYTES("rule", rule->rule), TL_BYTES("citation", rule->citation),
           TL_BYTES("says", rule->says), TL_STR("found", words));
    return row;
}

/* On ALLOW, the reply lists the rules whose state table row has not been reviewed. */
static void set_rules(struct tl_json *row, struct tl_client *client,
                      const struct tl_entry_text *text, const struct tl_permit_reply *reply)
{
    const struct tl_listener *listener = tl_client_listener(client);
    struct tl_list rules = reply->rules;
    /* The reply is valid only until the next request. */
    char *copy = tl_mem_copy(rules.raw.len > 0 ? (const char *)rules.raw.ptr : "", rules.raw.len);
    struct tl_case_law *law = reply->allowed ? NULL : tl_case_law_ask(client, &text->entry.case_id);
    struct tl_json *findings = tl_json_array();
    char *ids = tl_mem_new(rules.raw.len + 1u, 1);
    size_t len = 0;
    struct tl_broken_rule rule;

    rules.raw.ptr = (const uint8_t *)copy;
    while (tl_list_next(&rules, &tl_broken_rule_record, &rule)) {
        len += (size_t)snprintf(ids + len, reply->rules.raw.len + 1u - len, "%s%.*s",
                                len == 0 ? "" : " ", SHOWN(rule.rule));
        if (reply->allowed)
            tl_inform(listener, NULL,
                      "%.*s (%.*s), allowed by a state rule that nobody reviewed: %.*s",
                      SHOWN(rule.rule), SHOWN(rule.citation), SHOWN(rule.says));
        else
            tl_json_add(findings, finding_of(listener, &rule, law, text));
    }
    TL_SET(row, TL_STR("rules", reply->allowed ? "" : ids),
           TL_STR("unreviewed", reply->allowed ? ids : ""), TL_TREE("findings", findings));
    tl_mem_free(ids);
    tl_case_law_free(law);
    tl_mem_free(copy);
}

/* Names the rule that an allowed act would break by something that the request cannot state. */
static void set_condition(struct tl_json *row, struct tl_client *client,
                          const struct tl_entry_text *text, bool allowed)
{
    const enum tl_law rule =
        allowed ? tl_case_law_condition(client, &text->entry.case_id, &text->body.act)
                : TL_LAW_COUNT;

    tl_json_set_str(row, "condition", rule == TL_LAW_COUNT ? "" : tl_law_rule(rule)->id);
    if (rule != TL_LAW_COUNT)
        tl_inform(tl_client_listener(client), NULL, "%s (%s): %s", tl_law_rule(rule)->id,
                  tl_law_rule(rule)->citation,
                  rule == TL_LAW_RF_15 ? "if somebody answers, say that you are a debt collector, "
                                         "and record the call with marks=disclosed"
                                       : "the consumer closed the account; report it with "
                                         "flagged_closed=true");
}

/* What the case's state forbids, whether or not the node knows that. */
static enum tl_status ask_state(struct tl_workspace *ws, const struct tl_entry_text *text,
                                struct tl_limit_judge further, struct tl_limit_answer *out,
                                struct tl_why *why)
{
    struct tl_case_law *law = tl_case_law_ask(ws->client, &text->entry.case_id);
    struct tl_limit_question q = {.names = tl_names(ws->client),
                                  .plan = text->body.act,
                                  .on = text->entry.value_date,
                                  .time_s = text->entry.event_time_s,
                                  .by_person = true};
    struct tl_records *records = NULL;
    struct tl_debt_facts facts;
    struct tl_case known;
    enum tl_status status = TL_OK;

    if (law == NULL || law->c.debt_class != TL_DEBT_CONSUMER) {
        tl_case_law_free(law);
        return TL_OK;
    }
    q.outlook = tl_outlook_with_facts(ws);
    if (q.plan.act != TL_ACT_FURNISH && tl_state_limits_contacts(q.outlook, &law->c))
        status = tl_workspace_databases(ws, &records, &q.book, why);
    if (status == TL_OK) {
        facts = tl_outlook_facts(q.outlook, &law->c, q.on);
        known = tl_case_with_facts(&law->c, &facts);
        q.c = &known;
        q.member = law->member;
        q.records = records != NULL ? records->db : NULL;
        *out = tl_state_limit_broken(&q);
        if (out->rule == TL_LAW_COUNT && further.ask != NULL)
            status = further.ask(ws, &q, out, why);
    }
    if (status == TL_OK)
        status = tl_outlook_status(q.outlook, why);
    if (status == TL_OK && q.book != NULL)
        status = tl_casebook_status(q.book, why);
    if (status == TL_OK && records != NULL)
        status = tl_db_status(records->db, why);
    tl_outlook_free(q.outlook);
    tl_case_law_free(law);
    return status;
}

/* Unless the node has named that rule already. */
static void add_state_rule(struct tl_json *row, const struct tl_listener *listener,
                           const struct tl_limit_answer *limit)
{
    const struct tl_law_rule *rule = tl_law_rule(limit->rule);
    const char *before = tl_json_get_str(row, "rules");
    struct tl_json *findings;

    if (strstr(before, rule->id) != NULL)
        return;
    tl_inform(listener, NULL, "%s (%s), broken: %s%s%s", rule->id, rule->citation, rule->says,
              limit->found[0] != '\0' ? "; " : "", limit->found);
    findings = tl_json_keep(tl_json_get(row, "findings"));
    tl_json_add(findings, TL_OBJECT(TL_STR("rule", rule->id), TL_STR("citation", rule->citation),
                                    TL_STR("says", rule->says), TL_STR("found", limit->found)));
    TL_TEXT(ids, "%s%s%s", before, before[0] != '\0' ? " " : "", rule->id);
    TL_SET(row, TL_STR("rules", ids), TL_TREE("findings", findings));
}

static enum tl_status answer(struct tl_workspace *ws, struct tl_entry_text *text,
                             const struct tl_permit_request *request, struct tl_limit_judge further,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_client *client = ws->client;
    struct tl_limit_answer limit = {.rule = TL_LAW_COUNT};
    struct tl_permit_reply reply = {0};
    bool overruled;
    struct tl_json *row;
    enum tl_status status = plan(text, client, request, why);

    if (status == TL_OK) /* first, because the node's reply lasts only until the next request */
        status = ask_state(ws, text, further, &limit, why);
    if (status == TL_OK)
        status = ask(client, text, &reply, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot check permission");
    /* The node's proof and remarks are then those of an allowance, which this answer is not. */
    overruled = reply.allowed && limit.rule != TL_LAW_COUNT;
    if (overruled)
        reply = (struct tl_permit_reply){.height = reply.height, .state_root = reply.state_root};
    row = TL_OBJECT(TL_STR("answer", reply.allowed ? "ALLOW" : "DENY"));
    set_rules(row, client, text, &reply);
    if (limit.rule != TL_LAW_COUNT)
        add_state_rule(row, tl_client_listener(client), &limit);
    set_condition(row, client, text, reply.allowed);
    TL_SET(row, TL_INT("height", (int64_t)reply.height),
           TL_TREE("state_root", tl_json_hex(tl_bytes(reply.state_root.b, TL_HASH_BYTES))),
           TL_TREE("proof", tl_json_hex(tl_bytes(reply.proof.b, overruled ? 0 : TL_HASH_BYTES))));
    status = tl_emit(sink, &tl_permit_shape, &row, why);
    return status == TL_OK && !reply.allowed ? TL_ERR_REFUSED : status;
}

enum tl_status tl_permit_check_with(struct tl_workspace *ws,
                                    const struct tl_permit_request *request,
                                    struct tl_limit_judge further, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);
    struct tl_client *client = NULL;
    enum tl_status status = tl_entry_text_init(text, "PERMIT_REQUEST", why);

    if (status == TL_OK)
        status = tl_workspace_case(ws, &request->case_name, &text->entry.case_id, why);
    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    /* The node knows only the ledger, and would allow what the customer's protection forbids. */
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_hold_gap_refuse(ws, &text->entry.case_id, why),
                             "cannot check permission");
    if (status == TL_OK)
        status = answer(ws, text, request, further, sink, why);
    tl_mem_free(text);
    return status;
}

enum tl_status tl_permit_check(struct tl_workspace *ws, const struct tl_permit_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    return tl_permit_check_with(ws, request, (struct tl_limit_judge){NULL}, sink, why);
}
