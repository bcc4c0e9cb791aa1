/* Ties the register's items to the payments that the ledger has.
 *
 * Either may have been restored from an older backup, and people record payments by hand. */

#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/labels.h"

#include "tl/cards.h"

struct paid {
    struct tl_share share;
    int32_t on;
    uint32_t party;
    uint8_t method;
    bool reversed;
    bool returned; /* reversed, and not as a mistake */
    bool claimed;
};

struct join {
    struct tl_bank_session *b;
    struct paid *paid;
    size_t count;
    size_t cap;
    size_t lost;
};

TL_POINTER_ORDER(by_id, struct tl_bank_item, TL_ASC(id));

void tl_bank_session_order_ids(struct tl_bank_session *b)
{
    const size_t size = sizeof(struct tl_bank_item *);

    b->ids = b->all.count;
    b->by_id = (struct tl_bank_item **)tl_texts_room(&b->all.debts.pool, b->ids * size);
    for (size_t i = 0; i < b->ids; i++)
        b->by_id[i] = b->all.item[i];
    TL_SORT(b->by_id, b->ids, by_id);
}

static int before_id(const void *element, const void *id)
{
    return strncmp((*(struct tl_bank_item *const *)element)->id, id, TL_ITEM_ID);
}

struct tl_bank_item *tl_bank_session_item(const struct tl_bank_session *b, const char *id)
{
    const size_t at = TL_FIRST_FROM(b->by_id, b->ids, before_id, id);

    return at < b->ids && before_id((const void *)&b->by_id[at], id) == 0 ? b->by_id[at] : NULL;
}

/* ---- the ledger's payments ---- */

static void take_paid(struct join *j, const struct tl_db_row *row)
{
    struct tl_bank_debts *d = &j->b->all.debts;
    struct paid paid = {.share = {.minor = tl_row_int(row, "paid")},
                        .on = (int32_t)tl_row_int(row, "paid_day"),
                        .reversed = tl_row_int(row, "stands") <= 0};

    if (!tl_cell_to_case(&paid.share.id, tl_row_cell(row, "case_id")) || paid.share.minor <= 0)
        return;
    paid.share.debt = tl_bank_debt_find(d, &paid.share.id);
    paid.share.payment = tl_texts_keep(&d->pool, tl_row_bytes(row, "payment"));
    paid.party = paid.share.debt != TL_NO_DEBT ? d->debt[paid.share.debt].party : TL_NO_DEBT;
    if (!tl_name_find(&tl_pay_method_names, tl_row_bytes(row, "how"), &paid.method))
        paid.method = TL_PAY_OTHER;
    paid.returned = paid.reversed &&
                    tl_db_number(j->b->book->db,
                                 "SELECT 1 FROM posting WHERE case_id = ? AND ref = ? AND kind ="
                                 " 'returned_payment' LIMIT 1",
                                 row->cell, 2, 0) != 0;
    TL_APPEND(j->paid, j->count, j->cap, paid);
}

TL_ORDER(by_name, struct paid, TL_ASC(share.payment), TL_ASC(share.id));

/* The parts of one payment come together. */
TL_ORDER(by_payment, struct paid, TL_ASC(share.payment), TL_ASC(party), TL_ASC(on));

static void payments_load(struct join *j)
{
    const struct tl_bank_items *all = &j->b->all;
    int32_t from_on = j->b->from_on;
    struct tl_cell cells[2] = {tl_cell_text(j->b->ws->key.member)};

    for (size_t i = 0; i < all->count; i++)
        from_on = all->item[i]->line.booked_on < from_on ? all->item[i]->line.booked_on : from_on;
    cells[1] = tl_cell_int((int64_t)from_on - TL_RETURN_DAYS);
    TL_EACH_ROW (
        row, j->b->book->db,
        "SELECT case_id, payment, paid_day, CAST(sum(amount_minor) AS INTEGER) AS stands,"
        " max(amount_minor) AS paid, max(method) AS how FROM payment WHERE received_by = ?"
        " AND paid_day >= ? GROUP BY paid_day, case_id, payment, CASE WHEN coalesce(payment,"
        " '') = '' THEN entry END",
        cells, 2)
        take_paid(j, row);
    TL_SORT(j->paid, j->count, by_name);
}

static struct paid *paid_of(const struct join *j, const struct tl_share *share)
{
    const struct paid key = {.share = *share};

    for (size_t at = TL_FIRST_FROM(j->paid, j->count, by_name, &key);
         at < j->count && by_name(&j->paid[at], &key) == 0; at++)
        if (share->payment[0] != '\0' ||
            (!j->paid[at].claimed && j->paid[at].share.minor == share->minor))
            return &j->paid[at];
    return NULL;
}

/* ---- items that have shares ---- */

/* Counts on the debts what is intended and not on the ledger.  False: there is some. */
static bool is_recorded(struct join *j, struct tl_bank_item *item)
{
    struct tl_bank_debts *d = &j->b->all.debts;
    const bool credit = item->line.amount_minor > 0;
    const bool intended =
        item->state == TL_ITEM_POSTING || (item->state == TL_ITEM_POSTED && item->seen);
    bool whole = true;

    for (size_t i = 0; i < item->chosen.count; i++) {
        const struct tl_share *share = &item->chosen.share[i];
        struct paid *paid = paid_of(j, share);
        const uint32_t debt = tl_bank_debt_find(d, &share->id);

        if (paid != NULL && credit) {
            paid->claimed = true;
            item->reversed = item->reversed || paid->reversed;
        }
        /* An agency does not see every entry that it made after custody. */
        if (!intended || debt == TL_NO_DEBT || d->debt[debt].former ||
            (paid != NULL && (credit || paid->reversed)))
            continue;
        whole = false;
        tl_bank_debt_pay(d, debt, credit ? share->minor : -share->minor, tl_item_paid_on(item));
    }
    return whole;
}

/* A payment that was divided is still the item's, though it has only the parts. */
static void claim_divided(struct join *j, const struct tl_bank_item *item)
{
    for (size_t i = 0; i < item->chosen.count; i++)
        for (struct tl_share share = item->chosen.share[i];
             tl_bundle_step_back(&j->b->all, &share);) {
            struct paid *paid = paid_of(j, &share);

            if (paid != NULL)
                paid->claimed = true;
        }
}

static void item_check(struct join *j, struct tl_bank_item *item)
{
    claim_divided(j, item);
    if (item->line.amount_minor > 0 && item->chosen.other[0] != '\0')
        item->returned_by = tl_bank_session_item(j->b, item->chosen.other);
    if (!tl_item_is_refund(item) && !is_recorded(j, item) && item->state == TL_ITEM_POSTED) {
        tl_item_end(item, TL_ITEM_POSTING, item->chosen.reason);
        item->reposted = true;
        j->lost++;
    }
}

/* ---- payments that no item has ---- */

static struct tl_choice choice_of(struct join *j, size_t from, size_t to)
{
    struct tl_choice choice = tl_choice_new(&j->b->all, to - from, "", true);

    for (size_t i = from; i < to; i++)
        choice.share[choice.count++] = j->paid[i].share;
    return choice;
}

/* A part that the register does not know of stands by itself, like a typed payment. */
static struct tl_bank_item *owner_of(const struct join *j, const char *name)
{
    const size_t prefix = strlen(TL_ITEM_PREFIX);

    return strncmp(name, TL_ITEM_PREFIX, prefix) == 0 && strlen(name) >= prefix + TL_ITEM_ID &&
                   !tl_bundle_is_part(name)
               ? tl_bank_session_item(j->b, name + prefix)
               : NULL;
}

/* The register is older than the ledger. */
static void adopt(struct join *j, struct tl_bank_item *item, size_t from, size_t to)
{
    const struct paid *paid = &j->paid[from];
    const char *suffix = paid->share.payment + strlen(TL_ITEM_PREFIX) + TL_ITEM_ID;
    const uint32_t attempt = suffix[0] == '.' ? (uint32_t)strtoul(suffix + 1, NULL, 10) : 0;

    if (attempt < item->attempt || (item->state == TL_ITEM_RECORDED && item->chosen.count > 0))
        return;
    item->attempt = attempt;
    item->candidates = 0;
    if (paid->reversed && !paid->returned) {
        item->attempt++;
        item->manual = true;
        item->chosen.count = 0;
        tl_item_end(item, TL_ITEM_WAITING, "its payment was reversed as a mistake");
        return;
    }
    item->chosen = choice_of(j, from, to);
    item->reversed = paid->reversed;
    item->was = TL_ITEM_POSTED;
    tl_item_end(item, TL_ITEM_POSTED, "the ledger has it already");
}

static void add_foreign(struct join *j, size_t from, size_t to)
{
    const struct paid *paid = &j->paid[from];
    struct tl_bank_item *item;

    if (paid->party == TL_NO_DEBT)
        return;
    /* It reaches the bank only inside a payout, so a like credit is another payment. */
    if (strncmp(paid->share.payment, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0)
        return;
    item = tl_item_add(&j->b->all);
    item->state = item->was = TL_ITEM_FOREIGN;
    item->chosen = choice_of(j, from, to);
    item->reversed = paid->reversed;
    item->line.currency = j->b->all.debts.debt[paid->share.debt].currency;
    item->line.booked_on = paid->on;
    item->line.amount_minor = tl_choice_sum(&item->chosen);
    item->line.method = (enum tl_pay_method)paid->method;
}

/* A payment that was moved keeps its name, so the part that it left must not join the others. */
static bool is_mistake(const struct join *j, const struct paid *paid)
{
    return paid->reversed && !paid->returned && owner_of(j, paid->share.payment) == NULL;
}

static void take_unclaimed(struct join *j)
{
    size_t kept = 0;

    for (size_t i = 0; i < j->count; i++)
        if (!j->paid[i].claimed && !is_mistake(j, &j->paid[i]))
            j->paid[kept++] = j->paid[i];
    TL_SORT(j->paid, kept, by_payment);
    for (size_t from = 0, to = 1; from < kept; from = to++) {
        const char *name = j->paid[from].share.payment;
        struct tl_bank_item *owner = owner_of(j, name);

        while (to < kept && name[0] != '\0' &&
               (owner != NULL ? strcmp(name, j->paid[to].share.payment)
                              : by_payment(&j->paid[from], &j->paid[to])) == 0)
            to++;
        if (owner != NULL)
            adopt(j, owner, from, to);
        else
            add_foreign(j, from, to);
    }
}

void tl_bank_session_join(struct tl_bank_session *b)
{
    struct join j = {.b = b};

    tl_bank_session_order_ids(b);
    payments_load(&j);
    for (int sign = 1; sign >= -1; sign -= 2)
        for (size_t i = 0; i < b->all.count; i++)
            if (b->all.item[i]->line.amount_minor * sign > 0)
                item_check(&j, b->all.item[i]);
    take_unclaimed(&j);
    tl_items_index(&b->all);
    tl_mem_free(j.paid);
    if (j.lost > 0)
        tl_inform(tl_workspace_listener(b->ws), NULL,
                  "entries that the register has as posted and the ledger lacks, as after a "
                  "restore: %zu; they are sent again",
                  j.lost);
}
