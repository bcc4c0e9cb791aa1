/* Reads promises, disputes and "says paid", and makes their entries. */
#include "private.h"

#include "people/consumer_facts.h"
#include "result_when.h"

#include "base/ascii.h"
#include "base/currency.h"
#include "base/decimal.h"
#include "mapping/notation.h"
#include "reporting/says_paid.h"

#define SHOWN(text) (int)((text).len < 40 ? (text).len : 40), (const char *)(text).ptr

/* Of two that begin alike, the longer comes first. */
static const struct {
    const char *words;
    enum tl_work_reply_kind kind;
} phrases[] = {{"promise to pay", TL_WORK_REPLY_PROMISE},
               {"promised to pay", TL_WORK_REPLY_PROMISE},
               {"promises to pay", TL_WORK_REPLY_PROMISE},
               {"promise", TL_WORK_REPLY_PROMISE},
               {"promised", TL_WORK_REPLY_PROMISE},
               {"will pay", TL_WORK_REPLY_PROMISE},
               {"ptp", TL_WORK_REPLY_PROMISE},
               {"disputed", TL_WORK_REPLY_DISPUTE},
               {"dispute", TL_WORK_REPLY_DISPUTE},
               {"disputes", TL_WORK_REPLY_DISPUTE},
               {"in dispute", TL_WORK_REPLY_DISPUTE},
               {"says paid", TL_WORK_REPLY_SAYS_PAID},
               {"said paid", TL_WORK_REPLY_SAYS_PAID},
               {"claims paid", TL_WORK_REPLY_SAYS_PAID},
               {"says it is paid", TL_WORK_REPLY_SAYS_PAID},
               {"says already paid", TL_WORK_REPLY_SAYS_PAID},
               {"already paid", TL_WORK_REPLY_SAYS_PAID}};

/* A cease counts as written: that errs on the side of the consumer. */
static const struct {
    const char *words;
    enum tl_consumer_fact fact;
} facts[] = {{"deceased", TL_FACT_DECEASED},
             {"died", TL_FACT_DECEASED},
             {"bankrupt", TL_FACT_BANKRUPT},
             {"bankruptcy", TL_FACT_BANKRUPT},
             {"filed bankruptcy", TL_FACT_BANKRUPT},
             {"military", TL_FACT_MILITARY},
             {"active duty", TL_FACT_MILITARY},
             {"identity theft", TL_FACT_IDENTITY_THEFT},
             {"id theft", TL_FACT_IDENTITY_THEFT},
             {"stop calling", TL_FACT_STOP_CALLING},
             {"do not call", TL_FACT_STOP_CALLING},
             {"dnc", TL_FACT_STOP_CALLING},
             {"stop email", TL_FACT_STOP_EMAIL},
             {"stop emailing", TL_FACT_STOP_EMAIL},
             {"unsubscribe", TL_FACT_STOP_EMAIL},
             {"unsubscribed", TL_FACT_STOP_EMAIL},
             {"stop texts", TL_FACT_STOP_TEXTS},
             {"stop texting", TL_FACT_STOP_TEXTS},
             {"stop letters", TL_FACT_STOP_LETTERS},
             {"wrong number", TL_FACT_WRONG_NUMBER},
             {"wrong person", TL_FACT_WRONG_NUMBER},
             {"cease and desist", TL_FACT_CEASE},
             {"cease", TL_FACT_CEASE},
             {"attorney", TL_FACT_ATTORNEY},
             {"has attorney", TL_FACT_ATTORNEY}};

/* Whether the text begins with these whole words, in any letter case; *rest is what follows. */
static bool begins(struct tl_bytes text, const char *words, struct tl_bytes *rest)
{
    size_t at = 0;

    for (; *words != '\0'; words++) {
        size_t from = at;

        while (*words == ' ' && at < text.len && tl_is_one_of(text.ptr[at], " _-"))
            at++;
        if (*words != ' ' && at < text.len && (text.ptr[at] | 0x20) == *words)
            at++;
        if (at == from)
            return false;
    }
    if (at < text.len && !tl_is_one_of(text.ptr[at], " :,.!"))
        return false;
    *rest = tl_trimmed(tl_bytes(text.ptr + at, text.len - at), " :,", " :,.!");
    return true;
}

/* "500.00 by 2025-10-15"; either part may be missing. */
static void split_terms(struct tl_bytes terms, struct tl_bytes *amount, struct tl_bytes *day)
{
    *amount = terms;
    *day = TL_BYTES_NONE;
    for (size_t at = 0; at < terms.len; at++) {
        const struct tl_bytes from = tl_bytes(terms.ptr + at, terms.len - at);

        if ((at == 0 || terms.ptr[at - 1u] == ' ') &&
            (begins(from, "by", day) || begins(from, "on", day))) {
            *amount = tl_trimmed(tl_bytes(terms.ptr, at), " :,", " :,.!");
            return;
        }
    }
}

static enum tl_status read_terms(struct tl_work_reply *out, struct tl_bytes terms,
                                 const struct tl_work_reply_cells *cells,
                                 enum tl_results_order order, struct tl_why *why)
{
    struct tl_result_when when = {.date = TL_DATE_NONE};
    struct tl_bytes amount;
    struct tl_bytes day;
    enum tl_status status;

    split_terms(terms, &amount, &day);
    if (amount.len > 0 && (cells->amount_minor != 0 ||
                           (cells->amount.len > 0 && !tl_bytes_eq(amount, cells->amount))))
        return tl_why_set(why, TL_ERR_ENCODING, "the promise has two amounts");
    if (amount.len == 0)
        amount = cells->amount;
    status = tl_result_when_add(&when, day, order, why);
    if (status == TL_OK)
        status = tl_result_when_add(&when, cells->pay_on, order, why);
    if (status != TL_OK)
        return status;
    if ((amount.len == 0 && cells->amount_minor == 0) || amount.len >= sizeof out->amount ||
        when.date == TL_DATE_NONE)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "a promise needs an amount and a date: write \"promise to pay 500.00 by"
            " 2025-10-15\", or add the columns \"promise amount\" and \"promise date\"");
    if (amount.len > 0)
        (void)memcpy(out->amount, amount.ptr, amount.len);
    out->left_minor = cells->amount_minor;
    out->pay_on = when.date;
    return TL_OK;
}

enum tl_status tl_work_reply_read(struct tl_work_reply *out,
                                  const struct tl_work_reply_cells *cells,
                                  enum tl_results_order order, struct tl_why *why)
{
    struct tl_bytes rest = TL_BYTES_NONE;

    *out = (struct tl_work_reply){.kind = TL_WORK_REPLY_NONE};
    for (size_t i = 0; i < TL_COUNT(phrases) && out->kind == TL_WORK_REPLY_NONE; i++)
        if (begins(tl_trimmed(cells->result, " :,", " :,.!"), phrases[i].words, &rest))
            out->kind = phrases[i].kind;
    for (size_t i = 0; i < TL_COUNT(facts) && out->kind == TL_WORK_REPLY_NONE; i++)
        if (begins(tl_trimmed(cells->result, " :,", " :,.!"), facts[i].words, &rest))
            *out = (struct tl_work_reply){.kind = TL_WORK_REPLY_FACT, .fact = facts[i].fact};
    if (out->kind == TL_WORK_REPLY_PROMISE)
        return read_terms(out, rest, cells, order, why);
    if (out->kind != TL_WORK_REPLY_NONE && rest.len > 0)
        return tl_why_set(why, TL_ERR_ENCODING, "cannot record \"%.*s\": write the result alone",
                          SHOWN(rest));
    return TL_OK;
}

enum tl_contact_outcome tl_work_reply_outcome(const struct tl_work_reply *reply)
{
    const bool another = reply->kind == TL_WORK_REPLY_FACT &&
                         (reply->fact == TL_FACT_DECEASED || reply->fact == TL_FACT_WRONG_NUMBER);

    return another ? TL_CONTACT_WRONG_PERSON : TL_CONTACT_CONVERSATION;
}

const char *tl_work_reply_name(const struct tl_work_reply *reply)
{
    static const char *const names[] = {"", "promise", "dispute", "paid"};

    return reply->kind == TL_WORK_REPLY_FACT ? tl_name_of(&tl_consumer_fact_names, reply->fact)
                                             : names[reply->kind];
}

/* A sign or code beside the digits has to be that of the debt. */
static bool is_in_currency(const char *amount, const struct tl_currency *currency)
{
    char sign[sizeof((struct tl_work_reply *)NULL)->amount];
    size_t len = 0;

    for (; *amount != '\0'; amount++)
        if (!tl_is_one_of((uint8_t)*amount, "0123456789., "))
            sign[len++] = *amount;
    return len == 0 || (len == 1 && sign[0] == '$' && currency->code[2] == 'D') ||
           tl_currency_find(tl_bytes(sign, len)) == currency;
}

enum tl_status tl_work_reply_begin(struct tl_work_reply *reply, const struct tl_case *c,
                                   int32_t day, struct tl_why *why)
{
    const struct tl_currency *currency = tl_currency_numbered(c->currency);
    struct tl_decimal_style style = {.point = '.', .group = ','};

    if (reply->kind != TL_WORK_REPLY_PROMISE)
        return TL_OK;
    if (currency == NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "the currency of the debt is unknown");
    style.exponent = currency->decimals;
    reply->currency = c->currency;
    if (reply->amount[0] != '\0' &&
        (!is_in_currency(reply->amount, currency) ||
         tl_decimal_parse(tl_bytes_str(reply->amount), &style, &reply->left_minor) != TL_OK ||
         reply->left_minor <= 0))
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" is not an amount in %s, like 1,250.00",
                          reply->amount, currency->code);
    if (currency->decimals < 3 && strchr(reply->amount, '.') != NULL &&
        tl_amount_clue(tl_bytes_str(reply->amount)) == TL_CLUE_AMBIGUOUS)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "\"%s\" may have decimals or thousands: write it like 1,250.00",
                          reply->amount);
    if (reply->pay_on < day)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the promised date is before the day of the promise");
    return TL_OK;
}

/* What was paid toward this promise counts, so that the same file later gives the same shares. */
struct tl_promise_share tl_promise_share_of(const struct tl_work_reply *reply,
                                            const struct tl_case *c, int32_t day)
{
    struct tl_promise_share share = {
        .case_id = c->id, .paid_on = TL_DATE_NONE, .recorded_leaf = INT64_MAX};

    if (c->currency != reply->currency)
        return share;
    share.due = c->due_on <= day;
    share.paid_on = c->paid_on;
    share.scheduled = c->instalments > 0;
    share.late_minor = tl_case_past_due(c);
    share.most_minor = share.late_minor > 0 ? share.late_minor : tl_case_balance(c);
    if (reply->pay_on == c->promise_on || reply->pay_on == c->promise_kept_on ||
        reply->pay_on == c->broken_promise_on) {
        share.paid_minor = c->paid_minor - c->promise_base_minor;
        share.recorded_leaf = (int64_t)c->promise_leaf;
    }
    return share;
}

static void raise_to(struct tl_work_reply *reply, struct tl_promise_share *share, int64_t most)
{
    const int64_t wanted = most - share->amount_minor;
    const int64_t part = wanted < 0 ? 0 : wanted < reply->left_minor ? wanted : reply->left_minor;

    share->amount_minor += part;
    reply->left_minor -= part;
}

void tl_promise_divide(struct tl_work_reply *reply, struct tl_promise_share *share, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (share[i].due || (share[i].scheduled && share[i].paid_minor > 0))
            raise_to(reply, &share[i], share[i].late_minor + share[i].paid_minor);
    for (size_t i = 0; i < count; i++)
        raise_to(reply, &share[i], share[i].most_minor + share[i].paid_minor);
}

bool tl_work_reply_entry(struct tl_work_reply *reply, const struct tl_case *c,
                         const struct tl_genesis *names, uint32_t says_paid_days,
                         struct tl_entry *entry, union tl_body *body)
{
    (void)memset(body, 0, sizeof *body);
    if (reply->kind == TL_WORK_REPLY_PROMISE)
        return false;
    if (reply->kind == TL_WORK_REPLY_FACT) {
        entry->type = tl_consumer_fact_entry(
            &(struct tl_consumer_report_request){.who.debtor = reply->debtor, .fact = reply->fact},
            c, names->rules, body);
    } else if (reply->kind == TL_WORK_REPLY_DISPUTE) {
        entry->type = TL_ENTRY_DISPUTE_OPENED;
        body->dispute = (struct tl_body_dispute){.dispute = entry->ext_ref,
                                                 .regime = tl_dispute_regime(names, c, c->holder)};
    } else {
        TL_FORMAT(reply->note, TL_SAYS_PAID_NOTE "%s",
                  TL_DATE(entry->value_date + (int32_t)says_paid_days));
        entry->type = TL_ENTRY_RECORD;
        body->record = (struct tl_body_record){.act = tl_bytes_str(TL_SAYS_PAID_ACT),
                                               .note = tl_bytes_str(reply->note)};
    }
    return true;
}
