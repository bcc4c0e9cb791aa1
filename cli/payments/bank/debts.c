/* Groups debts by customer, and indexes them by number, name and amount. */
#include "debts.h"

#include "private.h"

#include "base/filed_number.h"
#include "base/mem.h"
#include "base/pay_reference.h"
#include "base/short_number.h"

/* The most debts of one customer that are searched for a decrease's source. */
#define SOURCES_MOST 1000u

struct tl_bank_debt *tl_bank_debt_add(struct tl_bank_debts *d, const struct tl_id *id)
{
    d->debt = tl_mem_grow(d->debt, &d->cap, d->count + 1u, sizeof *d->debt);
    d->debt[d->count] = (struct tl_bank_debt){.id = *id,
                                              .number = "",
                                              .customer = "",
                                              .name = "",
                                              .place = "",
                                              .called = "",
                                              .known_on = TL_DATE_NONE,
                                              .listed_on = TL_DATE_NONE,
                                              .fell_on = TL_DATE_NONE};
    return &d->debt[d->count++];
}

void tl_bank_debts_sort(struct tl_bank_debts *d)
{
    TL_SORT(d->debt, d->count, tl_id_order);
}

uint32_t tl_bank_debt_find(const struct tl_bank_debts *d, const struct tl_id *id)
{
    const size_t at = TL_FIRST_FROM(d->debt, d->count, tl_id_order, id);

    return at < d->count && tl_id_order(&d->debt[at], id) == 0 ? (uint32_t)at : TL_NO_DEBT;
}

void tl_bank_debts_free(struct tl_bank_debts *d)
{
    tl_mem_free(d->credit);
    tl_mem_free(d->debt);
    tl_mem_free(d->index.key);
    tl_texts_free(d->pool);
    d->pool = NULL;
}

/* ---- amounts ---- */

bool tl_bank_debt_is_unapplied(const struct tl_bank_debt *debt)
{
    return debt->is_credit && strncmp(debt->number, "payment-", strlen("payment-")) == 0;
}

bool tl_bank_debt_may_be_recovery(const struct tl_bank_debts *d, uint32_t place, int64_t minor)
{
    const struct tl_bank_debt *row = &d->debt[place];

    for (size_t i = 0; tl_bank_debt_is_unapplied(row) && i < d->party[row->party].count; i++)
        if (tl_bank_party_debt(d, row->party, i)->lost_minor == minor)
            return true;
    return false;
}

bool tl_bank_debt_is_live(const struct tl_bank_debt *debt)
{
    return debt->open_minor > 0 || debt->fall[0].minor > 0;
}

bool tl_bank_debt_replaces(const struct tl_bank_debt *debt, const struct tl_bank_debt *old)
{
    return debt != old && debt->party == old->party && debt->opened_on == old->opened_on &&
           debt->currency == old->currency && debt->billed_minor == old->billed_minor &&
           debt->billed_minor > 0 &&
           (old->is_void || (old->fall[0].gone && old->fall[0].on == debt->known_on &&
                             old->known_on != debt->known_on));
}

int64_t tl_bank_debt_fall_at(const struct tl_bank_debt *debt, size_t place, int32_t on)
{
    const int32_t list_on = debt->fall[place].on;

    return list_on >= on && tl_list_may_show(list_on, on, false) ? debt->fall[place].minor : 0;
}

int64_t tl_bank_debt_fall(const struct tl_bank_debt *debt, int32_t on)
{
    int64_t sum = 0;

    for (size_t i = 0; i < TL_FALLS; i++)
        sum += tl_bank_debt_fall_at(debt, i, on);
    return sum;
}

const struct tl_bank_debt *tl_bank_fall_source(const struct tl_bank_debts *d,
                                               const struct tl_bank_debt *debt, size_t place)
{
    const size_t count = debt->fall[place].minor > 0 ? d->party[debt->party].count : 0;

    for (size_t i = 0; i < count && i < SOURCES_MOST; i++) {
        const struct tl_bank_debt *other = tl_bank_party_debt(d, debt->party, i);

        if (other->used.on == debt->fall[place].on && other->used.minor == debt->fall[place].minor)
            return other;
    }
    return NULL;
}

static int64_t take(int64_t *from, int64_t most)
{
    const int64_t part = *from < most ? *from : most;

    *from -= part;
    return part;
}

/* A returned payment opens a paid debt, and the same file may pay it again. */
static void revive(struct tl_bank_debts *d, uint32_t place)
{
    struct tl_bank_party *party = &d->party[d->debt[place].party];
    uint32_t *span = &d->by_party[party->first];
    uint32_t at = party->live;

    while (at < party->count && span[at] != place)
        at++;
    if (at == party->count)
        return;
    for (; at > party->live || (at > 0 && d->debt[span[at - 1u]].due_on > d->debt[place].due_on);
         at--)
        span[at] = span[at - 1u];
    span[at] = place;
    party->live++;
}

static void note_credit(struct tl_bank_debts *d, uint32_t place)
{
    struct tl_bank_debt *debt = &d->debt[place];

    if (debt->has_had_credit || (debt->credit_minor <= 0 && debt->taken.minor == 0))
        return;
    debt->has_had_credit = true;
    TL_APPEND(d->credit, d->credits, d->credit_cap, place);
}

void tl_bank_debt_pay(struct tl_bank_debts *d, uint32_t place, int64_t minor, int32_t on)
{
    struct tl_bank_debt *debt = &d->debt[place];
    /* A payment of just what is open leaves the decreases to other causes. */
    const bool explains =
        minor > 0 && (minor != debt->open_minor || minor == tl_bank_debt_fall(debt, on));

    /* Of equal decreases, the contract explains the oldest. */
    for (size_t i = TL_FALLS; explains && i-- > 0;)
        if (tl_bank_debt_fall_at(debt, i, on) == minor)
            minor -= take(&debt->fall[i].minor, minor);
    for (size_t i = 0; i < TL_FALLS && explains; i++)
        if (tl_bank_debt_fall_at(debt, i, on) > 0)
            minor -= take(&debt->fall[i].minor, minor);
    if (minor > 0 || on <= d->last_list_on)
        (void)take(&debt->back_minor, minor);
    if (minor > debt->open_minor)
        debt->credit_minor -= take(&debt->lost_minor, minor - debt->open_minor);
    if (minor < 0) {
        (void)take(&debt->credit_minor, -minor);
        revive(d, place);
    }
    debt->credit_minor += minor - take(&debt->open_minor, minor);
    (void)take(&debt->past_due_minor, minor);
    note_credit(d, place);
}

TL_ORDER(by_amount, struct tl_bank_amount, TL_ASC(currency), TL_ASC(minor), TL_ASC(debt));

static void index_amounts(struct tl_bank_debts *d)
{
    size_t room = d->count;

    for (size_t i = 0; i < d->count * TL_FALLS; i++)
        room += d->debt[i / TL_FALLS].fall[i % TL_FALLS].minor > 0;
    d->amount = tl_texts_room(&d->pool, room * sizeof *d->amount);
    for (uint32_t i = 0; i < d->count; i++) {
        const struct tl_bank_debt *debt = &d->debt[i];

        for (size_t k = 0; k <= TL_FALLS; k++) {
            const int64_t minor = k < TL_FALLS ? debt->fall[k].minor : debt->open_minor;

            if (minor > 0 && (k == TL_FALLS || !debt->is_credit || tl_bank_debt_is_unapplied(debt)))
                d->amount[d->amounts++] = (struct tl_bank_amount){minor, debt->currency, i};
        }
    }
    TL_SORT(d->amount, d->amounts, by_amount);
}

struct tl_places tl_bank_debts_of_amount(const struct tl_bank_debts *d, uint32_t currency,
                                         int64_t minor)
{
    const struct tl_bank_amount ends[] = {{minor, currency, 0}, {minor, currency, TL_NO_DEBT}};

    return (struct tl_places){TL_FIRST_FROM(d->amount, d->amounts, by_amount, &ends[0]),
                              TL_FIRST_FROM(d->amount, d->amounts, by_amount, &ends[1])};
}

/* ---- parties ---- */

static bool is_anonymous(const struct tl_bank_debt *debt)
{
    return debt->customer[0] == '\0' && debt->called[0] == '\0';
}

static const char *payer_of(const struct tl_bank_debt *debt)
{
    return debt->parent != NULL ? debt->parent : debt->customer;
}

static int by_payer(const struct tl_bank_debt *a, const struct tl_bank_debt *b)
{
    int order =
        a->owner != b->owner ? TL_COMPARE(a->owner, b->owner) : strcmp(payer_of(a), payer_of(b));

    if (order != 0 || a->customer[0] != '\0')
        return order;
    order = strcmp(a->called, b->called);
    if (order != 0)
        return order;
    return is_anonymous(a) ? tl_id_order(a, b) : strcmp(a->place, b->place);
}

TL_POINTER_ORDER(in_party_order, struct tl_bank_debt, by_payer(a, b),
                 TL_COMPARE(tl_bank_debt_is_live(b), tl_bank_debt_is_live(a)), TL_ASC(due_on),
                 TL_ASC(number), tl_id_order(a, b));

static void group(struct tl_bank_debts *d)
{
    struct tl_bank_debt **sorted = tl_mem_new(d->count + 1u, sizeof(struct tl_bank_debt *));
    uint32_t party = 0;

    d->by_party = tl_texts_room(&d->pool, d->count * sizeof *d->by_party);
    d->party = tl_texts_room(&d->pool, d->count * sizeof *d->party);
    for (size_t i = 0; i < d->count; i++)
        sorted[i] = &d->debt[i];
    TL_SORT(sorted, d->count, in_party_order);
    for (uint32_t i = 0; i < d->count; i++) {
        if (i > 0 && by_payer(sorted[i - 1u], sorted[i]) != 0)
            d->party[++party].first = i;
        d->party[party].count++;
        d->party[party].live += tl_bank_debt_is_live(sorted[i]);
        d->party[party].anonymous = is_anonymous(sorted[i]);
        d->by_party[i] = (uint32_t)(sorted[i] - d->debt);
        sorted[i]->party = party;
    }
    tl_mem_free((void *)sorted);
}

/* ---- keys ---- */

static const char *key_add(struct tl_bank_debts *d, const char *key, uint32_t debt)
{
    const char *text = tl_texts_keep(&d->pool, tl_bytes_str(key));

    tl_index_add(&d->index, (struct tl_index_key){.text = text, .debt = debt});
    return text;
}

static void tokens_add(struct tl_bank_debts *d, const char *kind, const struct tl_tokens *t,
                       size_t from, uint32_t debt)
{
    char key[TL_TOKEN_KEY];

    if (from < t->count && tl_tokens_key(key, kind, t, from, t->count))
        (void)key_add(d, key, debt);
}

static void number_keys(struct tl_bank_debts *d, struct tl_tokens *t, uint32_t debt)
{
    char key[TL_TOKEN_KEY] = TL_KEY_REFERENCE;
    char room[TL_SHORT_NUMBER_TEXT];
    const struct tl_memo_token *last;

    tl_pay_reference_digits(key + 1, &d->debt[debt].id);
    (void)key_add(d, key, debt);
    if (tl_short_number(room, d->debt[debt].number) == room) {
        TL_FORMAT(key, TL_KEY_MASKED "%s", room + strlen(TL_SHORT_NUMBER_MASK));
        (void)key_add(d, key, debt);
    }
    if (d->debt[debt].client != NULL) {
        tl_tokens_read(t, d->debt[debt].client);
        tl_tokens_add(t, d->debt[debt].number);
        tokens_add(d, TL_KEY_NUMBER, t, 0, debt);
    }
    tl_tokens_read(t, d->debt[debt].number);
    if (d->debt[debt].poses || t->count == 0 || t->len + 2u > sizeof key)
        return;
    tokens_add(d, TL_KEY_NUMBER, t, 0, debt);
    if (t->count > 1 && !t->token[0].digits && tl_tokens_key(key, TL_KEY_PREFIX, t, 0, 1)) {
        (void)key_add(d, key, debt);
        tokens_add(d, TL_KEY_SHORT, t, 1, debt);
    }
    last = &t->token[t->count - 1u];
    if (!last->digits)
        return;
    if (t->count > 1 && last[-1].digits) { /* people leave out the separator */
        TL_FORMAT(key, TL_KEY_NUMBER "%.*s", (int)t->len, t->folded);
        (void)key_add(d, key, debt);
    }
    t->folded[t->len] = '\0';
    TL_FORMAT(key, TL_KEY_SHORT "%.100s", t->folded + last->at + strspn(t->folded + last->at, "0"));
    (void)key_add(d, key, debt);
}

/* A payer knows a list's credit memo by its own number, which must not hide an invoice's digits. */
static void memo_key(struct tl_bank_debts *d, struct tl_tokens *t, uint32_t debt)
{
    const struct tl_filed_number filed = tl_filed_number(tl_bytes_str(d->debt[debt].number));

    if (filed.kind == NULL || d->debt[debt].credit_minor == 0 ||
        tl_bank_debt_is_unapplied(&d->debt[debt]))
        return;
    tl_tokens_read(t, tl_texts_keep(&d->pool, filed.number));
    tokens_add(d, t->count > 0 && t->token[0].digits ? TL_KEY_SHORT : TL_KEY_NUMBER, t, 0, debt);
    if (t->count > 0)
        tokens_add(d, TL_KEY_MEMO, t, t->count - 1u, debt);
}

/* Gives the key without its kind, or "".  Banks also write a person's surname first. */
static const char *name_keys(struct tl_bank_debts *d, struct tl_tokens *t, const char *kind,
                             const char *name, uint32_t debt)
{
    char key[TL_TOKEN_KEY];

    tl_tokens_read(t, name);
    tl_tokens_of_name(t);
    if (t->len < TL_NAME_MIN || t->len + 2u > sizeof key || (t->count == 1 && t->token[0].digits))
        return "";
    if (t->count == 2 && !t->token[1].digits && !t->token[1].ends_name) {
        TL_FORMAT(key, "%s%.*s%.*s", kind, (int)t->token[1].len, t->folded + t->token[1].at,
                  (int)t->token[0].len, t->folded);
        (void)key_add(d, key, debt);
    }
    TL_FORMAT(key, "%s%.*s", kind, (int)t->len, t->folded);
    return key_add(d, key, debt) + 1;
}

void tl_bank_debt_alias(struct tl_bank_debts *d, uint32_t debt, const char *kind, const char *text)
{
    struct tl_tokens t;

    if (strcmp(kind, TL_KEY_PAYER) == 0) {
        (void)name_keys(d, &t, kind, text, debt);
        return;
    }
    tl_tokens_read(&t, text);
    if (t.len > 0 && t.len < TL_TOKEN_KEY - 1u) {
        TL_TEXT(key, "%s%.*s", kind, (int)t.len, t.folded);

        (void)key_add(d, key, debt);
    }
}

/* A name leads to a party, not to each of its debts. */
static void keys_finish(struct tl_bank_debts *d)
{
    for (size_t i = 0; i < d->index.count; i++) {
        struct tl_index_key *key = &d->index.key[i];

        key->party = key->text[0] == TL_KEY_PREFIX[0] ? 0 : d->debt[key->debt].party;
        if (strchr(TL_KEY_PREFIX TL_KEYS_OF_PARTY, key->text[0]) != NULL)
            key->debt = 0;
    }
    tl_index_sort(&d->index);
}

/* A parent may have no invoice of its own.  Accounting systems write a job as "Acme:Warehouse". */
static void parent_keys(struct tl_bank_debts *d, struct tl_tokens *t, uint32_t debt)
{
    const char *name = d->debt[debt].name;
    const size_t len = strcspn(name, ":");

    (void)name_keys(d, t, TL_KEY_NAME, d->debt[debt].parent, debt);
    if (name[len] == ':')
        (void)name_keys(d, t, TL_KEY_NAME, tl_texts_keep(&d->pool, tl_bytes(name, len)), debt);
}

void tl_bank_debt_keys(struct tl_bank_debts *d, uint32_t debt)
{
    struct tl_tokens t;

    number_keys(d, &t, debt);
    memo_key(d, &t, debt);
    (void)name_keys(d, &t, TL_KEY_NAME, d->debt[debt].customer, debt);
    if (d->debt[debt].parent != NULL)
        parent_keys(d, &t, debt);
    d->debt[debt].called = name_keys(d, &t, TL_KEY_NAME, d->debt[debt].name, debt);
}

void tl_bank_debts_index(struct tl_bank_debts *d)
{
    for (uint32_t i = 0; i < d->count; i++) {
        tl_bank_debt_keys(d, i);
        note_credit(d, i);
    }
    group(d);
    keys_finish(d);
    index_amounts(d);
}
