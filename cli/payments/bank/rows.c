/* Describes items for people and programs, and lists the register and its inbox. */

#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/today.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include <stdarg.h>

/* The invoices of one entry that people see by number. */
#define SHOWN_MOST 6u

#define DATA(key, title, kind) TL_COLUMN(key, title, kind, .in = TL_IN_DATA)
#define PERSONAL(key, title)   TL_COLUMN(key, title, TEXT, .in = TL_IN_DATA, .personal = true)
#define ENTRY_COLUMNS(in_table)                                                                    \
    TL_COLUMN("entry", "entry", TEXT, .rank = 1, .in = (in_table)),                                \
        TL_COLUMN("date", "booked", DATE, .rank = 5, .in = (in_table)),                            \
        DATA("currency", "currency", CURRENCY),                                                    \
        TL_COLUMN("amount_minor", "amount", MONEY, .rank = 2, .in = (in_table)),                   \
        TL_COLUMN("state", "state", WORD, .rank = 3, .in = (in_table)),                            \
        TL_COLUMN("result", "invoices, or why not", TEXT, .rank = 4, .in = TL_IN_TABLE,            \
                  .personal = true),                                                               \
        PERSONAL("invoices", "invoices"), PERSONAL("customer", "customer"),                        \
        DATA("reason", "reason", TEXT), PERSONAL("payer", "payer"), PERSONAL("text", "text"),      \
        PERSONAL("reference", "reference"), DATA("code", "return code", TEXT),                     \
        DATA("account", "account", TEXT), DATA("format", "format", WORD),                          \
        DATA("other_entry", "its return or payment", TEXT),                                        \
        DATA("decided_by", "decided by", TEXT), DATA("new", "new to the register", FLAG),          \
        TL_COLUMN("shares", "shares", TREE, .in = TL_IN_JSON, .personal = true),                   \
        DATA("fee_minor", "fee", MONEY)

const struct tl_column tl_bank_entry_columns[] = {ENTRY_COLUMNS(0), TL_COLUMN_END};
const struct tl_shape tl_bank_list_shape = {
    "bank.list",
    "Bank entries",
    {{.list = true, .empty = "No entries.", .columns = tl_bank_entry_columns}}};

static const struct tl_column inbox_columns[] = {
    TL_COLUMN("about", "entry", PROSE, .in = TL_IN_TABLE, .personal = true),
    ENTRY_COLUMNS(TL_IN_DATA), DATA("age_days", "days", NUMBER),
    TL_COLUMN("candidates", "candidates", TREE, .in = TL_IN_JSON, .personal = true), TL_COLUMN_END};
const struct tl_shape tl_bank_inbox_shape = {
    "bank.inbox",
    "Bank inbox",
    {{.list = true, .empty = "Nothing is waiting.", .columns = inbox_columns}}};

/* ---- text ---- */

static void text_set(struct tl_json *row, const char *key, struct tl_draft *take)
{
    tl_json_set_str(row, key, take->text != NULL ? take->text : "");
    tl_mem_free(take->text);
    *take = (struct tl_draft){.len = 0};
}

/* ---- rows ---- */

static const struct tl_bank_debt *debt_of(const struct tl_bank_session *b,
                                          const struct tl_share *share)
{
    const uint32_t place = tl_bank_debt_find(&b->all.debts, &share->id);

    return place != TL_NO_DEBT ? &b->all.debts.debt[place] : NULL;
}

static const char *number_of(char hex[TL_ID_TEXT_BYTES], const struct tl_bank_session *b,
                             const struct tl_share *share)
{
    const struct tl_bank_debt *debt = debt_of(b, share);

    tl_hex(hex, tl_bytes(share->id.b, TL_ID_BYTES));
    return debt != NULL && debt->number[0] != '\0' ? debt->number : hex;
}

static const char *customer_of(const struct tl_bank_session *b, const struct tl_choice *choice)
{
    const struct tl_bank_debt *debt = choice->count > 0 ? debt_of(b, &choice->share[0]) : NULL;

    return debt != NULL ? debt->customer : "";
}

/* With a currency, each has its amount. */
static void put_invoices(struct tl_draft *t, const struct tl_bank_session *b,
                         const struct tl_choice *choice, size_t most, uint32_t currency)
{
    for (size_t i = 0; i < choice->count && i < most; i++) {
        char hex[TL_ID_TEXT_BYTES];

        tl_draft_print(t, "%s%s", i > 0 ? ", " : "", number_of(hex, b, &choice->share[i]));
        if (currency != 0 && choice->count > 1)
            tl_draft_print(t, " (%s)",
                           TL_MONEY(choice->share[i].minor, currency, TL_MONEY_GROUPED));
    }
    if (choice->count > most)
        tl_draft_print(t, " and %zu more", choice->count - most);
}

static struct tl_json *shares_of(const struct tl_bank_session *b, const struct tl_choice *choice)
{
    struct tl_json *shares = tl_json_array();

    for (size_t i = 0; i < choice->count; i++) {
        const struct tl_share *share = &choice->share[i];
        const struct tl_bank_debt *debt = debt_of(b, share);
        char hex[TL_ID_TEXT_BYTES];
        struct tl_json *one =
            TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(share->id.b, TL_ID_BYTES))),
                      TL_STR("number", number_of(hex, b, share)),
                      TL_STR("customer", debt != NULL ? debt->customer : ""),
                      TL_INT("amount_minor", share->minor));

        tl_json_set_nonzero(one, "currency", choice->currency);
        tl_json_set_str(one, "payment", share->payment);
        tl_json_add(shares, one);
    }
    return shares;
}

static void set_id(struct tl_json *row, const char *key, const char *id)
{
    tl_json_set(row, key, tl_json_text(tl_bytes(id, id[0] != '\0' ? TL_ITEM_SHOWN : 0)));
}

static void set_result(struct tl_json *row, const struct tl_bank_session *b,
                       const struct tl_bank_item *item)
{
    struct tl_draft t = {.len = 0};

    put_invoices(&t, b, &item->chosen, SIZE_MAX, 0);
    text_set(row, "invoices", &t);
    if (item->state == TL_ITEM_POSTED || item->state == TL_ITEM_POSTING) {
        if (item->line.amount_minor < 0)
            tl_draft_print(&t, "%s: ", tl_item_is_refund(item) ? "refunded" : "returned");
        put_invoices(&t, b, &item->chosen, SHOWN_MOST, 0);
    } else {
        tl_draft_print(&t, "%s", tl_item_reason_words(item->chosen.reason));
    }
    text_set(row, "result", &t);
}

/* In the entry's currency. */
static int64_t fee_of(const struct tl_bank_item *item)
{
    const struct tl_choice *chosen = &item->chosen;
    const struct tl_bank_line *line = &item->line;
    const int64_t arrived = tl_choice_sum(chosen) - chosen->fee_minor;

    if (chosen->count == 0 || (line->amount_minor < 0 && chosen->currency != 0))
        return line->fee_minor;
    if (chosen->currency == 0 || chosen->currency == line->currency || chosen->fee_minor == 0)
        return chosen->fee_minor;
    return line->fee_minor != 0 || arrived <= 0
               ? line->fee_minor
               : tl_fee_part(line->amount_minor, chosen->fee_minor, arrived);
}

struct tl_json *tl_bank_session_row(const struct tl_bank_session *b,
                                    const struct tl_bank_item *item)
{
    const struct tl_bank_line *line = &item->line;
    struct tl_json *row = tl_json_object();

    set_id(row, "entry", item->id);
    TL_SET(row, TL_STR("date", TL_DATE(line->booked_on)), TL_INT("currency", line->currency),
           TL_INT("amount_minor", line->amount_minor),
           TL_STR("state", tl_item_state_names[item->state]));
    set_result(row, b, item);
    TL_SET(row, TL_STR("customer", customer_of(b, &item->chosen)),
           TL_STR("reason", tl_item_reason_words(item->chosen.reason)),
           TL_STR("payer", line->payer), TL_STR("text", line->text),
           TL_STR("reference", line->reference), TL_STR("code", line->code),
           TL_STR("account", item->account), TL_STR("format", item->format));
    set_id(row, "other_entry", item->chosen.other);
    TL_SET(row, TL_STR("decided_by", item->decided_by), TL_BOOL("new", !item->stored),
           TL_TREE("shares", shares_of(b, &item->chosen)), TL_INT("fee_minor", fee_of(item)));
    return row;
}

bool tl_item_is_news(const struct tl_bank_item *item)
{
    return item->state < TL_ITEM_OUT && (item->state != item->was || item->reposted ||
                                         (!item->stored && item->state == TL_ITEM_WAITING));
}

/* ---- the inbox ---- */

struct tl_choice_stamp tl_choice_stamp(const struct tl_choice *choice)
{
    struct tl_choice_stamp stamp;
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, tl_item_reason_words(choice->reason));
    tl_hasher_put(&hasher, tl_bytes_str(choice->other));
    for (size_t i = 0; i < choice->count; i++) {
        tl_hasher_put(&hasher, tl_bytes(choice->share[i].id.b, TL_ID_BYTES));
        tl_hasher_u64(&hasher, (uint64_t)choice->share[i].minor);
    }
    tl_hasher_done(&hasher, &hash);
    tl_hex(stamp.text, tl_bytes(hash.b, sizeof stamp.text / 2u));
    return stamp;
}

static void put_line(struct tl_draft *t, const char *label, const char *text)
{
    if (text[0] != '\0')
        tl_draft_print(t, "  %s%s\n", label, text);
}

static bool is_of(const struct tl_bank_session *b, const struct tl_share *share,
                  const char *customer)
{
    const struct tl_bank_debt *debt = debt_of(b, share);

    return strcmp(debt != NULL ? debt->customer : "", customer) == 0;
}

static bool has_one_customer(const struct tl_bank_session *b, const struct tl_choice *choice)
{
    for (size_t i = 1; i < choice->count; i++)
        if (!is_of(b, &choice->share[i], customer_of(b, choice)))
            return false;
    return true;
}

/* A customer's name follows the last of its invoices. */
static void put_deposit(struct tl_draft *t, const struct tl_bank_session *b,
                        const struct tl_choice *choice, uint32_t currency)
{
    const size_t shown = choice->count < SHOWN_MOST ? choice->count : SHOWN_MOST;

    for (size_t i = 0; i < shown; i++) {
        const struct tl_share *share = &choice->share[i];
        const struct tl_bank_debt *debt = debt_of(b, share);
        char hex[TL_ID_TEXT_BYTES];

        tl_draft_print(t, "%s%s (%s)", i > 0 ? ", " : "", number_of(hex, b, share),
                       TL_MONEY(share->minor, currency, TL_MONEY_GROUPED));
        if (debt != NULL && debt->customer[0] != '\0' &&
            (i + 1u == shown || !is_of(b, share + 1, debt->customer)))
            tl_draft_print(t, " of %s", debt->customer);
    }
    if (choice->count > shown)
        tl_draft_print(t, " and %zu more", choice->count - shown);
}

static void put_client(struct tl_draft *t, const struct tl_bank_session *b,
                       const struct tl_choice *choice)
{
    struct tl_guest_row client;

    if (choice->count == 0)
        return;
    for (size_t i = 1; i < choice->count; i++) {
        const struct tl_bank_debt *debt[] = {debt_of(b, choice->share),
                                             debt_of(b, &choice->share[i])};

        if (debt[0] != NULL && debt[1] != NULL && debt[0]->owner != debt[1]->owner) {
            tl_draft_print(t, ", for several clients");
            return;
        }
    }
    if (tl_client_of_case(b->ws, TL_ID_TEXT(&choice->share[0].id), &client))
        tl_draft_print(t, ", for %s", client.name);
}

static void put_candidate(struct tl_draft *t, const struct tl_bank_session *b,
                          const struct tl_bank_item *item, size_t index)
{
    const struct tl_choice *choice = &item->candidate[index];
    const bool one = has_one_customer(b, choice);
    const char *customer = one ? customer_of(b, choice) : "";
    const bool only_customer =
        customer[0] != '\0' && strcmp(choice->reason, tl_item_no_payment) == 0;

    tl_draft_print(t, "  %zu. ", index + 1u);
    if (!one)
        put_deposit(t, b, choice, item->line.currency);
    else if (!only_customer)
        put_invoices(t, b, choice, SHOWN_MOST, item->line.currency);
    if (customer[0] != '\0')
        tl_draft_print(t, "%s%s", only_customer ? "" : " of ", customer);
    put_client(t, b, choice);
    if (choice->other[0] != '\0')
        tl_draft_print(t, "%sentry %.*s", choice->count > 0 ? ", " : "", TL_ITEM_SHOWN,
                       choice->other);
    tl_draft_print(t, ": %s\n", tl_item_reason_words(choice->reason));
}

struct tl_json *tl_bank_session_inbox_row(const struct tl_bank_session *b,
                                          const struct tl_bank_item *item)
{
    const struct tl_bank_line *line = &item->line;
    const int64_t age = (int64_t)tl_today() - line->booked_on;
    struct tl_json *row = tl_bank_session_row(b, item);
    struct tl_json *candidates = tl_json_array();
    struct tl_draft t = {.len = 0};
    char money[TL_MONEY_TEXT];

    TL_TEXT(ago, "%lld day%s ago", (long long)age, age == 1 ? "" : "s");

    tl_draft_print(&t, "%.*s  %s  %s  (%s)\n", TL_ITEM_SHOWN, item->id,
                   tl_json_get_chars(row, "date"),
                   tl_money_text(money, line->amount_minor, line->currency, TL_MONEY_FULL),
                   age == 0 ? "today" : ago);
    put_line(&t, "", strstr(line->text, line->payer) == NULL ? line->payer : "");
    put_line(&t, "", line->text);
    put_line(&t, "", strstr(line->text, line->reference) == NULL ? line->reference : "");
    put_line(&t, "Code ", line->code);
    if (line->fee_minor > 0)
        put_line(&t, "After a fee of ",
                 tl_money_text(money, line->fee_minor, line->currency, TL_MONEY_FULL));
    put_line(&t, "Waiting: ", tl_item_reason_words(item->chosen.reason));
    for (size_t i = 0; i < item->candidates; i++) {
        struct tl_json *one = tl_json_object();

        put_candidate(&t, b, item, i);
        tl_json_set_str(one, "reason", tl_item_reason_words(item->candidate[i].reason));
        set_id(one, "other_entry", item->candidate[i].other);
        tl_json_set(one, "shares", shares_of(b, &item->candidate[i]));
        tl_json_set_int(one, "fee_minor", item->candidate[i].fee_minor);
        tl_json_add(candidates, one);
    }
    text_set(row, "about", &t);
    tl_json_set_int(row, "age_days", age);
    tl_json_set(row, "candidates", candidates);
    return row;
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_bank_list_request *days,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_session b;
    enum tl_status status = tl_bank_session_connect(&b, ws, why);

    if (status == TL_OK) {
        if (days == NULL)
            tl_bank_session_load_items(&b, TL_DATE_MAX, TL_DATE_MIN, true);
        else
            tl_bank_session_load_items(&b, days->since.given ? days->since.days : TL_DATE_MIN,
                                       days->until.given ? days->until.days : TL_DATE_MAX, false);
        tl_bank_session_load_named(&b);
        tl_items_index(&b.all);
        status = tl_bank_session_status(&b, why);
    }
    if (status == TL_OK)
        status =
            tl_emit_begin(sink, days == NULL ? &tl_bank_inbox_shape : &tl_bank_list_shape, why);
    for (size_t i = 0; i < b.all.count && status == TL_OK; i++)
        if (days != NULL)
            status = tl_emit_row(sink, 0, tl_bank_session_row(&b, b.all.item[i]), why);
        else if (b.all.item[i]->state == TL_ITEM_WAITING)
            status = tl_emit_row(sink, 0, tl_bank_session_inbox_row(&b, b.all.item[i]), why);
    if (status == TL_OK)
        status = tl_emit_end(sink, why);
    tl_bank_session_free(&b);
    return status;
}

enum tl_status tl_bank_list(struct tl_workspace *ws, const struct tl_bank_list_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    if (request->since.given && request->until.given && request->since.days > request->until.days)
        return tl_why_field(why, TL_ERR_USAGE, "since", "the first day is after the last");
    return list(ws, request, sink, why);
}

enum tl_status tl_bank_inbox(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    return list(ws, NULL, sink, why);
}
