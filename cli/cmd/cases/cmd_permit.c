/* May this be done?  Asked before an act. */
#include "base/mem.h"
#include "base/moment.h"
#include "call/connect.h"
#include "client/business_date.h"
#include "commands.h"
#include "show/case_law.h"
#include "show/entry_text.h"

#include "tl/law.h"

#include <stdio.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"act", "ACT", "contact, placement, suit, sale, furnish, charge, debit, notice, reage, erase"},
    {"date", "DATE", "the day of the act (default: that of --at, or the first not closed)"},
    {"at", "MOMENT", "of a contact, on the clock there: 2026-09-01T10:00-05:00"},
    {"time", "SECONDS", "the same as seconds since 1970 UTC"},
    {"set", "FIELD=VALUE",
     "more of the plan: channel, person, purpose, place, debtor, marks, "
     "amount_minor, bucket, clause, venue"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("answer", "answer", TEXT),         TL_COLUMN("rules", "rules", TEXT),
    TL_COLUMN("height", "as of height", NUMBER), TL_COLUMN("state_root", "state root", TEXT),
    TL_COLUMN("proof", "proof", TEXT),           TL_COLUMN_END};

/* FIELD=VALUE, as often as it was given. */
static enum tl_status set_fields(struct tl_entry_text *text, const struct tl_args *args,
                                 struct tl_why *why)
{
    enum tl_status status = TL_OK;
    const char *pair;

    for (size_t n = 0; status == TL_OK && (pair = tl_opt_nth(args, "set", n)) != NULL; n++) {
        const char *eq = strchr(pair, '=');

        if (eq == NULL)
            return tl_why_set(why, TL_ERR_USAGE, "\"%s\" is not FIELD=VALUE", pair);
        status =
            tl_entry_text_set(text, tl_bytes(pair, (size_t)(eq - pair)), tl_bytes_str(eq + 1), why);
    }
    return status;
}

/* What the entry is to say of the act; its day and moment are there already. */
static enum tl_status plan(struct tl_entry_text *text, const struct tl_call *call,
                           const struct tl_entry *head, struct tl_why *why)
{
    const char *act = tl_opt_value(&call->args, "act");
    enum tl_status status = tl_entry_text_init(text, "PERMIT_REQUEST", why);

    if (status == TL_OK && act == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "say which act with --act");
    if (status == TL_OK)
        status = tl_entry_text_set(text, tl_bytes_str("act"), tl_bytes_str(act), why);
    if (status == TL_OK)
        status = set_fields(text, &call->args, why);
    text->entry.case_id = head->case_id;
    text->entry.value_date = head->value_date;
    text->entry.event_time_s = head->event_time_s;
    text->entry.tz_offset_min = head->tz_offset_min;
    return status;
}

static enum tl_status when(struct tl_call *call, struct tl_client *client, struct tl_entry *head,
                           struct tl_why *why)
{
    bool given;
    struct tl_moment moment;
    enum tl_status status = tl_opt_date(&call->args, "date", &given, &head->value_date);

    if (status == TL_OK)
        status = tl_opt_moment(&call->args, &moment);
    if (status != TL_OK)
        return status;
    if (!given && moment.date == TL_DATE_NONE) {
        status = tl_business_date(client, &head->value_date, why);
        head->value_date++;
    } else if (!given) {
        head->value_date = moment.date;
    }
    if (status == TL_OK && moment.date != TL_DATE_NONE)
        return tl_moment_set(head, &moment, why);
    head->event_time_s = moment.time_s; /* a question may be about any day */
    return status;
}

static struct tl_json *finding_row(const struct tl_broken_rule *rule, const char *words)
{
    struct tl_json *row = tl_json_object();

    tl_json_set(row, "rule", tl_json_text(rule->rule));
    tl_json_set(row, "citation", tl_json_text(rule->citation));
    tl_json_set(row, "says", tl_json_text(rule->says));
    tl_json_set_str(row, "found", words);
    return row;
}

/* What was asked, and what the rules saw of the case; NULL: nobody tells. */
struct asked {
    const struct tl_entry_text *text;
    const struct tl_case_law *law;
};

/* Leave that rests on rows of law nobody reviewed says so: it may be wrong. */
static void say_unreviewed(const struct tl_broken_rule *rule)
{
    tl_note("%.*s (%.*s), allowed by a row of law that nobody reviewed: %.*s", (int)rule->rule.len,
            (const char *)rule->rule.ptr, (int)rule->citation.len, (const char *)rule->citation.ptr,
            (int)rule->says.len, (const char *)rule->says.ptr);
}

/* One line a rule: talk, for people; the ids are data. */
static void say_rules(const struct tl_permit_reply *reply, const struct asked *asked, char *ids,
                      size_t cap, struct tl_json *findings)
{
    struct tl_list rules = reply->rules;
    struct tl_broken_rule rule;
    size_t len = 0;

    ids[0] = '\0';
    while (tl_list_next(&rules, &tl_broken_rule_record, &rule)) {
        const char *why = tl_name_of(&tl_broken_names, rule.why);
        char words[TL_FINDING_WORDS] = "";
        int wrote = snprintf(ids + len, cap - len, "%s%.*s", len == 0 ? "" : " ",
                             (int)rule.rule.len, (const char *)rule.rule.ptr);

        len += wrote < 0 || (size_t)wrote >= cap - len ? 0 : (size_t)wrote;
        if (reply->allowed) {
            say_unreviewed(&rule);
            continue;
        }
        if (asked->law != NULL)
            tl_case_law_words(words, asked->law, rule.rule, (enum tl_broken)rule.why,
                              &asked->text->entry, &asked->text->body);
        tl_note("%.*s (%.*s), %s: %.*s%s%s", (int)rule.rule.len, (const char *)rule.rule.ptr,
                (int)rule.citation.len, (const char *)rule.citation.ptr, why, (int)rule.says.len,
                (const char *)rule.says.ptr, words[0] != '\0' ? "; " : "", words);
        tl_json_add(findings, finding_row(&rule, words));
    }
}

static void show(const struct tl_call *call, const struct tl_permit_reply *reply,
                 const struct asked *asked)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *findings = tl_json_array();
    char hex[2 * TL_HASH_BYTES + 1];
    char ids[256];

    say_rules(reply, asked, ids, sizeof ids, findings);
    tl_json_set_str(row, "answer", reply->allowed ? "ALLOW" : "DENY");
    tl_json_set_str(row, "rules", reply->allowed ? "" : ids);
    tl_json_set_str(row, "unreviewed", reply->allowed ? ids : "");
    tl_json_set(row, "findings", findings);
    tl_json_set_int(row, "height", (int64_t)reply->height);
    tl_hex(hex, tl_bytes(reply->state_root.b, TL_HASH_BYTES));
    tl_json_set_str(row, "state_root", hex);
    tl_hex(hex, tl_bytes(reply->proof.b, TL_HASH_BYTES));
    tl_json_set_str(row, "proof", hex);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
}

/* The reply lives until the client is asked again. */
static void show_with_facts(const struct tl_call *call, struct tl_client *client,
                            const struct tl_entry_text *text, struct tl_permit_reply *reply)
{
    char *rules = reply->allowed
                      ? NULL
                      : tl_mem_copy((const char *)reply->rules.raw.ptr, reply->rules.raw.len);
    struct tl_case_law *law = NULL;

    if (rules != NULL) {
        reply->rules.raw.ptr = (const uint8_t *)rules;
        law = tl_case_law_ask(client, &text->entry.case_id);
    }
    show(call, reply, &(struct asked){text, law});
    tl_case_law_free(law);
    tl_mem_free(rules);
}

static enum tl_status ask(struct tl_call *call, struct tl_client *client, const struct tl_id *id,
                          bool *allowed)
{
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);
    uint8_t bytes[1024];
    struct tl_buf entry = tl_buf(bytes, sizeof bytes);
    struct tl_why why = {0};
    struct tl_permit_query query;
    struct tl_permit_reply reply;
    struct tl_exchange exchange = {TL_METHOD_PERMIT, &tl_permit_query_record, &query,
                                   &tl_permit_reply_record, &reply};
    struct tl_entry head = {.case_id = *id};
    enum tl_status status = when(call, client, &head, &why);

    if (status == TL_OK)
        status = plan(text, call, &head, &why);
    if (status == TL_OK)
        status = tl_entry_text_write(text, &entry, &why);
    if (status != TL_OK) {
        (void)tl_fail(status == TL_ERR_RANGE ? TL_ERR_USAGE : status,
                      "fields and words are in docs/RECORDS.md, tl_body_act",
                      "cannot ask for leave: %s", why.text);
    } else {
        query.entry = tl_buf_bytes(&entry);
        status = tl_ask(client, "ask for leave", &exchange);
    }
    if (status == TL_OK) {
        show_with_facts(call, client, text, &reply);
        *allowed = reply.allowed;
    }
    tl_mem_free(text);
    return status;
}

static int run(struct tl_call *call)
{
    struct tl_connection connection;
    struct tl_id id;
    bool allowed = false;
    enum tl_status status = tl_cmd_case(call, &id);

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = ask(call, connection.client, &id, &allowed);
    tl_disconnect(&connection);
    if (status == TL_OK && !allowed)
        status = TL_ERR_REFUSED;
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_permit = {
    .name = "permit",
    .usage = "CASE --act ACT [--at MOMENT] [--set FIELD=VALUE]...",
    .summary = "ask whether the rules of law allow an act on a case",
    .more = "Answers ALLOW or DENY with the ids of the rules that forbid it (docs/RULES.md) and a\n"
            "hash that proves the answer as of a block.  Nothing is recorded: submit a\n"
            "PERMIT_REQUEST to have the question and the answer on the ledger.  The act itself is\n"
            "judged again when it is recorded.  Ends with the exit code of a denial on DENY.",
    .example = "tally permit 4711 --map portfolio.yaml --act contact \\\n"
               "  --set channel=call --at 2026-09-01T10:00-05:00",
    .options = options,
    .run = run};
