/* One payment on several debts: which of them it pays, and the entries that say so.
 *
 * An entry is about one case, so each debt gets its share as an entry of its own
 * (PAYMENT_SHARE), all of them in one envelope: the whole payment is on record, or
 * none of it. */
#include "base/mem.h"
#include "base/personal_lint.h"
#include "call/connect.h"
#include "call/old.h"
#include "client/faults.h"
#include "client/repeats.h"
#include "commands.h"

#include "tl/allocation.h"
#include "tl/case.h"

#include <string.h>

static const struct tl_opt options[] = {
    {"amount", "CENTS", "what was paid, in minor units"},
    {"date", "DATE", "the day it was received"},
    {"ref", "TEXT", "your name for the payment: repeats of it are recognised"},
    {"method", "WORD", "transfer, card, cash, ... (default: unknown)"},
    {"direct", "CASE[=CENTS]", "the consumer's word: this debt first (may be given several times)"},
    {"map", "FILE", "a mapping that says how a case's id is made of its number"},
    {"dry-run", NULL, "print the split, record nothing"},
    TL_OPT_TO,
    TL_OPT_END};

#define DEBTS_MAX TL_ARGS_MAX

struct split {
    const struct tl_args *args;
    int64_t amount_minor;
    int32_t date;
    uint8_t method;
    uint32_t debts;
    uint16_t currency;
    uint8_t ref[TL_CASE_REF_BYTES]; /* of the payment's name, when it has one */
    struct tl_id id[DEBTS_MAX];
    struct tl_debt_share share[DEBTS_MAX];
    uint32_t directions;
    struct tl_direction direction[DEBTS_MAX];
    struct tl_debt_outcome outcome;
};

/* ---- what was asked for ------------------------------------------------ */

static bool debt_find(const struct split *s, const struct tl_id *id, uint32_t *at)
{
    for (*at = 0; *at < s->debts; (*at)++)
        if (memcmp(s->id[*at].b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

static enum tl_status debts_read(struct split *s, struct tl_why *why)
{
    for (size_t i = 0; i < s->args->words; i++) {
        struct tl_id id;
        uint32_t at;
        enum tl_status status = tl_own_case(&id, s->args->word[i], s->args, why);

        if (status != TL_OK)
            return status;
        if (debt_find(s, &id, &at))
            return tl_why_set(why, TL_ERR_USAGE, "case \"%s\" is named twice", s->args->word[i]);
        s->id[s->debts++] = id;
    }
    return TL_OK;
}

/* CASE, or CASE=CENTS. */
static enum tl_status direction_read(struct split *s, const char *text, struct tl_why *why)
{
    const char *equals = strchr(text, '=');
    char word[256];
    struct tl_direction *to = &s->direction[s->directions];
    struct tl_id id;
    enum tl_status status;

    (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(text, "="), text);
    status = tl_own_case(&id, word, s->args, why);
    if (status != TL_OK)
        return status;
    if (!debt_find(s, &id, &to->debt))
        return tl_why_set(why, TL_ERR_USAGE,
                          "--direct names one of the cases the payment is for, not \"%s\"", word);
    to->amount_minor = 0;
    for (const char *at = equals == NULL ? "" : equals + 1; *at != '\0'; at++) {
        if (*at < '0' || *at > '9' || to->amount_minor > TL_AMOUNT_MAX)
            return tl_why_set(why, TL_ERR_USAGE,
                              "an amount is in minor units, 1250 for 12.50, not \"%s\"",
                              equals + 1);
        to->amount_minor = to->amount_minor * 10 + (*at - '0');
    }
    s->directions++;
    return TL_OK;
}

/* What an entry says stays for ever, in clear. */
static enum tl_status name_lint(const char *ref, struct tl_why *why)
{
    const char *what = ref == NULL ? NULL : tl_lint_typed(NULL, tl_bytes_str(ref), false);

    return what == NULL ? TL_OK
                        : tl_why_set(why, TL_ERR_REFUSED,
                                     "ref is %s, and the ledger keeps it for ever in clear", what);
}

static enum tl_status split_read(struct split *s, struct tl_why *why)
{
    const char *method = tl_opt_value(s->args, "method");
    const char *ref = tl_opt_value(s->args, "ref");
    const char *text;
    enum tl_status status = debts_read(s, why);

    if (status == TL_OK && method != NULL &&
        !tl_name_find(&tl_pay_method_names, tl_bytes_str(method), &s->method))
        status = tl_why_set(
            why, TL_ERR_USAGE,
            "--method takes transfer, direct_debit, card, cash, check or other, not \"%s\"",
            method);
    if (status == TL_OK && ref == NULL && !tl_opt_given(s->args, "dry-run"))
        status = tl_why_set(why, TL_ERR_USAGE, "a payment needs a name: give --ref TEXT");
    if (status == TL_OK)
        status = name_lint(ref, why);
    for (size_t i = 0; status == TL_OK && (text = tl_opt_nth(s->args, "direct", i)) != NULL; i++)
        status = direction_read(s, text, why);
    return status;
}

/* ---- what the debts are ------------------------------------------------ */

/* What a case remembers of a payment of this name by the key's member. */
static enum tl_status name_ask(struct split *s, struct tl_client *client)
{
    const char *name = tl_opt_value(s->args, "ref");
    struct tl_why why = {0};
    uint32_t place = 0;
    enum tl_status status = name == NULL ? TL_OK : tl_client_place(client, &place, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot split the payment: %s", why.text);
    else if (name != NULL)
        tl_case_ref(s->ref, place, TL_ENTRY_PAYMENT_SHARE, tl_bytes_str(name));
    return status;
}

static bool directed_to(const struct split *s, uint32_t debt)
{
    for (uint32_t i = 0; i < s->directions; i++)
        if (s->direction[i].debt == debt)
            return true;
    return false;
}

#define SHARE_BYTES 1024u

static enum tl_status share_encode(const struct split *s, uint32_t at, int64_t share_minor,
                                   struct tl_buf *out, struct tl_why *why)
{
    const struct tl_entry entry = {.type = TL_ENTRY_PAYMENT_SHARE,
                                   .case_id = s->id[at],
                                   .value_date = s->date,
                                   .ext_ref = tl_bytes_str(tl_opt_value(s->args, "ref"))};
    const struct tl_body_share body = {.amount_minor = share_minor,
                                       .method = s->method,
                                       .total_minor = s->amount_minor,
                                       .directed = directed_to(s, at)};

    if (!tl_entry_encode(out, &entry, &body) ||
        tl_entry_decode(&(struct tl_entry){0}, NULL, NULL, tl_buf_bytes(out)) != TL_OK)
        return tl_why_set(why, TL_ERR_USAGE, "the reference or the date is out of range");
    return TL_OK;
}

/* Asked before the split, because the contract would drop only the shares of debts that know the
 * name.  What a payment paid is no longer owed, so a second split would go to other debts. */
static enum tl_status name_is_new(const struct split *s, struct tl_client *client, uint32_t at,
                                  bool has_ref)
{
    uint8_t bytes[SHARE_BYTES];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_repeat repeat = {.verdict = TL_REPEAT_NOT_FOUND};
    struct tl_why why = {0};
    enum tl_status status = share_encode(s, at, s->amount_minor, &out, &why);

    repeat.entry = tl_buf_bytes(&out);
    if (status == TL_OK)
        status = tl_repeats_judge(client, &repeat, 1, TL_REPEAT_OF_SPLIT, &why);
    if (status == TL_OK && repeat.verdict == TL_REPEAT_SAME)
        status = tl_why_set(&why, TL_ERR_DUPLICATE, "a payment of this name is on record already");
    else if (status == TL_OK && (repeat.verdict == TL_REPEAT_DIFFERS || has_ref))
        status = tl_why_set(
            &why, repeat.verdict == TL_REPEAT_PRUNED ? TL_ERR_PRUNED : TL_ERR_CONFLICT,
            "a payment of this name is on record already%s: %s",
            repeat.verdict == TL_REPEAT_DIFFERS ? " with other content" : "", repeat.what);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "%s", why.text);
    return status;
}

static enum tl_status debt_ask(struct split *s, struct tl_client *client, uint32_t at)
{
    char what[160];
    const struct tl_case_query query = {.case_id = s->id[at]};
    struct tl_case_reply reply;
    const struct tl_exchange exchange = {TL_METHOD_CASE, &tl_case_query_record, &query,
                                         &tl_case_reply_record, &reply};
    struct tl_case c;
    enum tl_status status;

    (void)snprintf(what, sizeof what, "read case '%.100s'", s->args->word[at]);
    status = tl_ask(client, what, &exchange);
    if (status == TL_OK)
        status = tl_case_decode(&c, reply.value);
    if (status != TL_OK)
        return status;
    if (at > 0 && c.currency != s->currency) {
        (void)tl_fail(TL_ERR_USAGE, NULL, "cannot split the payment: the debts are in %u and %u",
                      s->currency, c.currency);
        return TL_ERR_USAGE;
    }
    s->currency = c.currency;
    s->share[at] = (struct tl_debt_share){
        .balance_minor = tl_case_ended(&c) ? 0 : tl_case_balance(&c) + tl_case_pending(&c, s->date),
        .since_on = c.due_on == TL_DATE_NONE ? c.opened_on : c.due_on,
        .disputed = c.disputes.count != 0};
    if (tl_opt_value(s->args, "ref") == NULL)
        return TL_OK;
    return name_is_new(s, client, at, tl_case_has_ref(&c, s->ref));
}

/* What is over all that is owed is the debtor's: it is on record with the first debt that is
 * not disputed, to be refunded there. */
static void over_add(struct split *s)
{
    int64_t over = s->outcome.unapplied_minor;
    uint32_t at = 0;

    while (at < s->debts && s->share[at].disputed)
        at++;
    if (at < s->debts)
        s->share[at].applied_minor += over;
    else
        s->outcome.held_minor += over;
}

static enum tl_status allocate(struct split *s)
{
    enum tl_status status = tl_allocate_debts(s->amount_minor, s->share, s->debts, s->direction,
                                              s->directions, &s->outcome);

    if (status != TL_OK) {
        (void)tl_fail(TL_ERR_USAGE, NULL, "cannot split the payment: a debt is directed to twice");
        return TL_ERR_USAGE;
    }
    over_add(s);
    return TL_OK;
}

/* ---- what comes of it -------------------------------------------------- */

static void print(struct tl_call *call, const struct split *s)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("case", "case", TEXT),          TL_COLUMN("owed_minor", "owed", MONEY),
        TL_COLUMN("disputed", "disputed", TEXT),  TL_COLUMN("directed", "directed", TEXT),
        TL_COLUMN("share_minor", "share", MONEY), TL_COLUMN_END};
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < s->debts; i++) {
        struct tl_json *row = tl_json_object();

        tl_json_set(row, "case", tl_json_hex(tl_bytes(s->id[i].b, TL_ID_BYTES)));
        tl_json_set_int(row, "owed_minor", s->share[i].balance_minor);
        tl_json_set_str(row, "disputed", s->share[i].disputed ? "yes" : "no");
        tl_json_set_str(row, "directed", directed_to(s, i) ? "yes" : "no");
        tl_json_set_int(row, "share_minor", s->share[i].applied_minor);
        tl_json_add(rows, row);
    }
    tl_out_rows(&call->out, columns, rows);
    tl_json_free(rows);
    if (s->outcome.held_minor > 0)
        tl_note("%lld minor units are held: no payment goes to a disputed debt (12 CFR 1006.30(c))",
                (long long)s->outcome.held_minor);
}

static enum tl_status share_add(const struct split *s, struct tl_submitter *submitter, uint32_t at,
                                struct tl_why *why)
{
    uint8_t bytes[SHARE_BYTES];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    enum tl_status status = share_encode(s, at, s->share[at].applied_minor, &out, why);

    return status == TL_OK ? tl_submitter_add(submitter, tl_buf_bytes(&out), why) : status;
}

static enum tl_status record(const struct split *s, struct tl_client *client)
{
    struct tl_submitter *submitter = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_submitter_open(&submitter, client, DEBTS_MAX, &why);

    for (uint32_t i = 0; i < s->debts && status == TL_OK; i++)
        if (s->share[i].applied_minor > 0)
            status = share_add(s, submitter, i, &why);
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, &why);
    if (status == TL_OK) {
        tl_note("final at height %llu", (unsigned long long)tl_submitter_counts(submitter)->height);
        status = tl_submitter_verdict(submitter, &why);
    }
    if (status != TL_OK && status != TL_ERR_PARTIAL)
        (void)tl_fail(status, NULL, "cannot record the payment: %s", why.text);
    if (submitter != NULL)
        tl_submitter_close(submitter);
    return status;
}

static enum tl_status carry_out(struct tl_call *call, struct split *s)
{
    struct tl_connection connection;
    enum tl_status status = tl_connect(&connection, &call->args);

    if (status != TL_OK)
        return status;
    status = name_ask(s, connection.client);
    for (uint32_t i = 0; i < s->debts && status == TL_OK; i++)
        status = debt_ask(s, connection.client, i);
    if (status == TL_OK)
        status = allocate(s);
    if (status == TL_OK)
        print(call, s);
    if (status == TL_OK && s->outcome.held_minor == s->amount_minor)
        status = TL_ERR_REFUSED;
    if (status == TL_OK && !tl_opt_given(&call->args, "dry-run"))
        status = record(s, connection.client);
    tl_disconnect(&connection);
    return status;
}

static int run(struct tl_call *call)
{
    struct split *s = tl_mem_new(1, sizeof *s);
    struct tl_why why = {0};
    bool dated = false;
    enum tl_status status = tl_cmd_words(call, 1, DEBTS_MAX, "the cases the payment is for");

    s->args = &call->args;
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "amount", (struct tl_bounds){1, TL_AMOUNT_MAX}, 0,
                                &s->amount_minor);
    if (status == TL_OK)
        status = tl_opt_date(&call->args, "date", &dated, &s->date);
    if (status == TL_OK) {
        status = dated && s->amount_minor > 0
                     ? split_read(s, &why)
                     : tl_why_set(&why, TL_ERR_USAGE, "a payment needs --amount and --date");
        if (status != TL_OK)
            (void)tl_fail(status, NULL, "cannot split the payment: %s", why.text);
    }
    if (status == TL_OK)
        status = carry_out(call, s);
    tl_mem_free(s);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_payment_split = {
    .name = "payment split",
    .usage = "CASE... --amount CENTS --date DATE --ref TEXT [--direct CASE[=CENTS]]...",
    .summary = "record one payment on several debts",
    .more =
        "What the consumer directs comes first, then the oldest debt; a disputed one gets nothing\n"
        "(12 CFR 1006.30(c)).  Each debt's share is an entry of its own (PAYMENT_SHARE), all in\n"
        "one envelope.  What is more than is owed stands with the first debt, to be refunded.",
    .example = "tally payment split 4711 4712 --map portfolio.yaml --amount 10000 \\\n"
               "  --date 2026-03-31 --ref bank/18",
    .options = options,
    .run = run};
