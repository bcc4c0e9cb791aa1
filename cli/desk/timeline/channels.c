/* Asks, for each channel, whether the member may contact the debtor at this minute. */
#include "private.h"

#include "show/next_words.h"

#include "base/today.h"
#include "client/requests.h"
#include "pipeline/address_limits.h"
#include "pipeline/consent.h"
#include "pipeline/doubts.h"
#include "pipeline/permission.h"
#include "pipeline/ways.h"
#include "show/case_law.h"
#include "workspace/customer_holds.h"

#include "tl/reg_f.h"

#define WEEK   7
#define CLOCKS "where the person may be it is " /* show/finding_words.c */

struct channel_query {
    struct tl_timeline *t;
    const struct tl_due *due;
    const struct tl_work_person *person;
    struct tl_case_law *law; /* NULL: the node does not tell */
    struct tl_moment now;
    bool unprotected; /* the debt lacks a hold or protection of its customer */
};

static struct tl_json *add_reason(struct tl_json *reasons, struct tl_line *text)
{
    struct tl_json *row = tl_json_object();

    tl_line_add(text, ".");
    tl_line_set(text, row, "text");
    tl_json_add(reasons, row);
    return row;
}

static void add_cause(const struct channel_query *a, struct tl_line *line, uint8_t law)
{
    const char *before = ": ";

    if (law != TL_LAW_HO_01) {
        tl_line_add(line, tl_permission_cause(law) != NULL ? "" : "The rule is: ");
        tl_line_add(line, tl_permission_cause(law) != NULL ? tl_permission_cause(law)
                                                           : tl_law_rule((enum tl_law)law)->says);
        return;
    }
    tl_line_add(line, "The case is on hold");
    for (uint8_t hold = 0; hold <= TL_HOLDS; hold++) {
        if ((a->due->holds >> hold & 1u) == 0)
            continue;
        tl_line_add(line, before);
        tl_line_add(line, tl_hold_title(tl_hold_word(hold)));
        before = ", ";
    }
}

static void add_rule(const struct channel_query *a, struct tl_json *reasons,
                     const struct tl_broken_rule *rule, const struct tl_entry *entry,
                     const union tl_body *body)
{
    struct tl_line line = {.currency = 0};
    char found[TL_FINDING_WORDS] = "";
    struct tl_json *row;
    uint8_t law;

    if (a->law != NULL && rule->why == TL_BROKEN)
        tl_case_law_words(found, a->law, rule->rule, TL_BROKEN, entry, body);
    if (found[0] != '\0' && strncmp(found, CLOCKS, strlen(CLOCKS)) == 0) {
        TL_SHORTEN(line.text,
                   "This is outside the hours for contact. The customer's clock shows %s",
                   found + strlen(CLOCKS));
        found[0] = '\0';
    } else if (rule->why != TL_BROKEN)
        tl_line_add(&line, "The legal limit for the customer's state is missing or not reviewed");
    else if (tl_law_find(rule->rule, &law))
        add_cause(a, &line, law);
    else
        TL_SHORTEN(line.text, "%.*s", (int)rule->says.len, (const char *)rule->says.ptr);
    if (found[0] != '\0' && strchr(found, '=') == NULL) { /* else it is a hint for a command */
        tl_line_add(&line, ": ");
        tl_line_add(&line, found);
    }
    row = add_reason(reasons, &line);
    tl_json_set(row, "rule", tl_json_text(rule->rule));
    tl_json_set(row, "citation", tl_json_text(rule->citation));
}

/* What the debt's state or that of the address forbids, although the node allows it. */
static enum tl_status ask_state(const struct channel_query *a, const struct tl_body_act *plan,
                                struct tl_json *reasons, struct tl_why *why)
{
    const struct tl_timeline *t = a->t;
    const struct tl_limit_question question = {.names = t->book->names,
                                               .outlook = t->outlook,
                                               .book = t->book,
                                               .records = t->records->db,
                                               .c = &t->c,
                                               .plan = *plan,
                                               .member = t->self,
                                               .on = a->now.date,
                                               .time_s = a->now.time_s,
                                               .by_person = true};
    struct tl_limit_answer limit = tl_state_limit_broken(&question);
    struct tl_line line = {.currency = 0};
    enum tl_status status = TL_OK;
    struct tl_json *row;

    if (limit.rule == TL_LAW_COUNT && a->person != NULL && a->due->consumer)
        status = tl_address_limit_find(t->ws, &question, a->person, &limit, why);
    if (limit.rule == TL_LAW_COUNT)
        return status;
    if (limit.found[0] != '\0')
        tl_line_add(&line, limit.found);
    else
        add_cause(a, &line, (uint8_t)limit.rule);
    row = add_reason(reasons, &line);
    TL_SET(row, TL_STR("rule", tl_law_rule(limit.rule)->id),
           TL_STR("citation", tl_law_rule(limit.rule)->citation));
    return status;
}

static enum tl_status ask_node(const struct channel_query *a, enum tl_way way,
                               struct tl_json *reasons, struct tl_why *why)
{
    const union tl_body body = {.act = {.act = TL_ACT_CONTACT,
                                        .channel = tl_ways[way].channel,
                                        .marks = tl_ways[way].marks}};
    const struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                                   .case_id = a->t->c.id,
                                   .value_date = a->now.date,
                                   .event_time_s = a->now.time_s,
                                   .tz_offset_min = a->now.offset_min};
    uint8_t bytes[1024];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_permit_reply reply;
    struct tl_broken_rule rule;
    enum tl_status status;

    if (!tl_entry_encode(&buf, &entry, &body))
        return tl_why_set(why, TL_ERR_RANGE, "this machine's date is out of range");
    status = tl_ask_permit(a->t->ws->client, &(struct tl_permit_query){.entry = tl_buf_bytes(&buf)},
                           &reply, why);
    if (status == TL_OK && reply.allowed)
        return ask_state(a, &body.act, reasons, why);
    if (status != TL_OK)
        return status;
    while (tl_list_next(&reply.rules, &tl_broken_rule_record, &rule))
        add_rule(a, reasons, &rule, &entry, &body);
    if (tl_json_count(reasons) == 0)
        (void)add_reason(reasons, &(struct tl_line){.text = "The ledger does not permit it"});
    return TL_OK;
}

/* What the ledger cannot know, or does not judge.  NULL: nothing stands in the way. */
static const char *own_reason(const struct channel_query *a, enum tl_way way)
{
    const char *address = tl_way_address(way, a->person);
    struct tl_alias alias;
    enum tl_stop stop = TL_STOP_NONE;
    const char *bar;

    if (tl_way_has_filler(way, a->person))
        return tl_reasons[TL_DELAY_FILLER].sentence;
    if (address[0] == '\0')
        return tl_address_lacks[tl_ways[way].address].for_staff;
    alias = tl_address_alias(a->t->records, address);
    if (way != TL_WAY_LETTERS)
        stop = tl_address_stopped(a->t->records, &alias, way);
    if (stop != TL_STOP_NONE)
        return stop == TL_STOP_DEAD ? "An earlier message to this address came back"
                                    : "The customer asked to stop these messages";
    if (way == TL_WAY_TEXTS && !a->due->takes_texts)
        return "The customer has not agreed to texts";
    bar =
        tl_address_bar(&(struct tl_consent_asker){a->t->book, a->t->records, a->t->ws->key.member},
                       a->due, a->person, way);
    if (bar != NULL || way != TL_WAY_EMAIL)
        return bar;
    return tl_reasons[tl_email_doubt(
                          &(struct tl_doubter){a->t->ws, a->t->book, a->t->records, NULL}, a->due,
                          address)]
        .sentence;
}

static enum tl_status add_channel(const struct channel_query *a, enum tl_way way,
                                  struct tl_json *channels, struct tl_why *why)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *reasons = tl_json_array();
    const enum tl_status status = ask_node(a, way, reasons, why);
    struct tl_line line = {.currency = 0};

    if (a->unprotected)
        (void)add_reason(
            reasons, &(struct tl_line){.text = "The customer has a hold or protection that "
                                               "this debt lacks. The next import or list sets it"});
    tl_json_set_bool(row, "forbidden", tl_json_count(reasons) > 0);
    tl_line_add(&line, own_reason(a, way));
    if (line.text[0] != '\0')
        (void)add_reason(reasons, &line);
    tl_json_set_str(row, "channel", tl_ways[way].word);
    tl_json_set_bool(row, "allowed", tl_json_count(reasons) == 0);
    if (tl_json_count(reasons) == 0 && a->due->disputed && a->due->consumer)
        (void)add_reason(reasons,
                         &(struct tl_line){.text = "Do not ask for the amount that is disputed"});
    tl_json_set(row, "reasons", reasons);
    tl_json_add(channels, row);
    return status;
}

/* As 12 CFR 1006.14(b) counts them: a busy line is no call.  Other debts keep no such list. */
static void count_calls(const struct channel_query *a, struct tl_json *row)
{
    const struct tl_case_law *law = a->law;
    const struct tl_debtor_facts *debtor = &law->facets.debtor[0];
    struct tl_party_name member;
    int64_t calls = 0;

    if (!tl_party_name(a->t->book->names, a->t->self, &member) ||
        !tl_law_binds(TL_LAW_RF_01, &law->c, member.roles) ||
        tl_law_number(&law->policy, &law->c, TL_LAW_RF_01, 1, a->now.date) != WEEK)
        return;
    for (uint32_t i = 0; i < debtor->d.calls.count; i++)
        calls += debtor->call[i].by == a->t->self && debtor->call[i].on > a->now.date - WEEK &&
                 debtor->call[i].kind <= TL_PHONE_CONVERSATION;
    tl_json_set_int(row, "calls", calls);
    tl_json_set_int(row, "calls_allowed",
                    tl_law_number(&law->policy, &law->c, TL_LAW_RF_01, 0, a->now.date));
}

static bool is_unprotected(const struct tl_timeline *t)
{
    struct tl_hold_gaps gaps = {0};
    bool lacks;

    tl_hold_gaps_open(&gaps, t->records, t->book, t->ws->key.member);
    lacks = tl_hold_gaps_has(&gaps, t->customer, &t->c.id);
    tl_hold_gaps_close(&gaps);
    return lacks;
}

enum tl_status tl_standing_channels(struct tl_timeline *t, const struct tl_work_person *person,
                                    struct tl_json *row, struct tl_json *channels,
                                    struct tl_why *why)
{
    static const enum tl_way ways[] = {TL_WAY_CALLS, TL_WAY_TEXTS, TL_WAY_EMAIL, TL_WAY_LETTERS};
    struct tl_due_list list = {.outlook = NULL};
    struct channel_query a = {
        .t = t, .person = person, .due = tl_due_add_case(&list, t->book, &t->c.id)};
    enum tl_status status = TL_OK;
    char text[TL_MOMENT_TEXT];

    if (a.due != NULL) {
        a.law = tl_case_law_ask(t->ws->client, &t->c.id);
        a.unprotected = is_unprotected(t);
        a.now = tl_due_moment(a.due, tl_now_s());
        tl_moment_text(text, a.now.time_s, a.now.offset_min);
        if (a.due->places > 0)
            tl_json_set_str(row, "local_time", text);
        if (a.law != NULL)
            count_calls(&a, row);
    }
    for (size_t i = 0; a.due != NULL && status == TL_OK && i < TL_COUNT(ways); i++)
        status = add_channel(&a, ways[i], channels, why);
    tl_case_law_free(a.law);
    tl_due_free(&list);
    return tl_why_wrap(why, status, "cannot check permission");
}
