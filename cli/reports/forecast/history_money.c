/* Works out from a debt's postings what it began with, what was paid, and how it ended. */
#include "history.h"

#include "base/mem.h"
#include "learn/numbers.h"
#include "records/mirror.h"

/* A debt counts as paid if no more than this share of what cleared it was not money. */
#define REST_ONE_IN 20

enum kind { OTHER, PAYMENT, LISTED };

struct change {
    int64_t amount_minor; /* of the balance, less what was reversed */
    int64_t posted_minor;
    int64_t leaf;
    int64_t known_leaf; /* an earlier one, if a list showed this money first */
    int32_t day;
    int32_t recorded;
    uint32_t ref; /* a hash of the payment's name */
    enum kind kind;
};

struct list_day {
    uint32_t source;
    int32_t day;
};

struct history_money_reader {
    struct tl_member_history *history;
    uint32_t debt;
    struct change *change;
    size_t count;
    size_t cap;
    struct list_day *list; /* by day */
    size_t lists;
    size_t list_cap;
    bool connected;
};

/* ---- payments that only lists show ---- */

TL_ORDER(by_day, struct list_day, TL_ASC(day));

/* Without an earlier list, it is the day of the list that shows the payment. */
static int32_t middle_day(const struct history_money_reader *r, int32_t day)
{
    const uint32_t source = r->history->origin[r->debt].source;
    size_t low = TL_FIRST_FROM(r->list, r->lists, by_day, &(struct list_day){.day = day});

    while (low > 0 && r->list[low - 1u].source != source)
        low--;
    if (low == 0)
        return day;
    return tl_earlier(
        day, (tl_later(r->list[low - 1u].day, r->history->debt[r->debt].issued) + day + 1) / 2);
}

/* Connected books state their payments, so any other decrease is a credit or an edit. */
static void date_listed(struct history_money_reader *r)
{
    const struct tl_id *id = &r->history->origin[r->debt].case_id;

    for (size_t i = 0; i < r->count; i++) {
        struct change *change = &r->change[i];

        if (change->kind != LISTED || change->amount_minor == 0)
            continue;
        if (change->amount_minor > 0 ||
            (r->connected && tl_mirror_states_all_money(r->history->records, id)))
            change->kind = OTHER;
        else
            change->day = middle_day(r, change->day);
    }
}

/* ---- what was reversed ---- */

/* Returns the newest change that it canceled any of, or NULL. */
static const struct change *cancel(struct history_money_reader *r, size_t at, bool exact)
{
    struct change *back = &r->change[at];
    const struct change *newest = NULL;

    for (size_t i = at; i-- > 0 && back->amount_minor > 0;) {
        struct change *first = &r->change[i];
        const bool same = back->kind == PAYMENT ? first->ref == back->ref : first->day == back->day;
        const int64_t part =
            -first->amount_minor < back->amount_minor ? -first->amount_minor : back->amount_minor;

        if (first->kind != back->kind || first->amount_minor >= 0 || (exact && !same))
            continue;
        first->amount_minor += part;
        back->amount_minor -= part;
        newest = newest != NULL ? newest : first;
    }
    return newest;
}

/* A payment takes the place of the list's decrease that it explains, and was known since that list.
 */
static void explain_decrease(struct history_money_reader *r, size_t at)
{
    struct change *back = &r->change[at];
    struct change *payment = at + 1u < r->count ? back + 1 : NULL;
    const int64_t amount = back->amount_minor;
    const struct change *listed = cancel(r, at, true);

    if (payment == NULL || listed == NULL || back->amount_minor != 0 || payment->kind != PAYMENT ||
        payment->recorded != back->recorded || payment->amount_minor > -amount)
        return;
    back->kind = PAYMENT;
    back->ref = payment->ref;
    back->day = payment->day;
    back->amount_minor = -amount;
    back->recorded = listed->recorded;
    back->known_leaf = listed->known_leaf;
    payment->amount_minor += amount;
}

/* A return that explains a list's increase brings a decrease of that day, which is no money. */
static void explain_increase(struct history_money_reader *r, size_t at)
{
    struct change *back = &r->change[at];

    for (size_t i = at; i-- > 0 && back->amount_minor < 0;) {
        struct change *first = &r->change[i];
        const int64_t part =
            first->amount_minor < -back->amount_minor ? first->amount_minor : -back->amount_minor;

        if (first->kind != LISTED || first->day != back->day || part <= 0)
            continue;
        first->amount_minor -= part;
        back->amount_minor += part;
    }
}

/* A returned payment never was one.  Nor was a list's decrease that a payment has explained, or
 * that a later list took back. */
static void cancel_reversed(struct history_money_reader *r)
{
    for (size_t i = 0; i < r->count; i++) {
        if (r->change[i].kind == LISTED && r->change[i].amount_minor > 0)
            explain_decrease(r, i);
        else if (r->change[i].kind == LISTED)
            explain_increase(r, i);
    }
    for (size_t i = 0; i < r->count; i++) {
        if (r->change[i].kind == OTHER)
            continue;
        cancel(r, i, true);
        cancel(r, i, false);
        if (r->change[i].amount_minor > 0)
            r->change[i].kind = OTHER;
    }
}

/* ---- earlier forecasts ---- */

/* A forecast covered the balance as it knew it, so not a payment that was returned afterward. */
static void add_received(const struct history_money_reader *r, struct tl_forecast *forecast)
{
    const struct tl_learn_debt *debt = &r->history->debt[r->debt];
    int64_t covered = 0;

    if (debt->currency != forecast->currency ||
        tl_later(debt->issued, debt->recorded) > forecast->made_on)
        return;
    for (size_t i = 0; i < r->count && r->change[i].leaf <= forecast->leaf; i++)
        covered += r->change[i].posted_minor;
    for (size_t i = 0; i < r->count && covered > 0; i++) {
        const struct change *change = &r->change[i];
        const int32_t week = tl_later(change->day - forecast->made_on, 0) / 7;
        const int64_t part = -change->amount_minor < covered ? -change->amount_minor : covered;

        if (change->kind == OTHER || change->known_leaf <= forecast->leaf || week >= TL_LEARN_WEEKS)
            continue;
        forecast->received_minor[week] = tl_capped_sum(forecast->received_minor[week], part);
        covered -= part;
    }
}

/* ---- the end ---- */

/* The number of changes up to the one that cleared the balance for good; 0: it is not cleared. */
static size_t clearing_of(const struct history_money_reader *r)
{
    int64_t balance = 0;
    size_t end = 0;

    for (size_t i = 0; i < r->count; i++) {
        const bool owed = balance > 0;

        balance += r->change[i].amount_minor;
        if (balance > 0)
            end = 0;
        else if (owed)
            end = i + 1u;
    }
    return end;
}

/* Returns the change that is the closing payment, or NULL. */
static const struct change *clear(struct history_money_reader *r, size_t end)
{
    struct tl_learn_debt *debt = &r->history->debt[r->debt];
    const struct change *last = NULL;
    int64_t sum[2] = {0, 0}; /* of other decreases, and of money */
    int32_t last_other = 0;
    int32_t recorded = 0;

    for (size_t i = 0; i < end; i++) {
        const struct change *change = &r->change[i];

        if (change->amount_minor >= 0)
            continue;
        recorded = tl_later(recorded, change->recorded);
        sum[change->kind != OTHER] -= change->amount_minor;
        if (change->kind == OTHER)
            last_other = tl_later(last_other, change->day);
        else if (last == NULL || change->day >= last->day)
            last = change;
    }
    debt->paid = last != NULL && (last->day >= last_other || sum[0] <= sum[1] / (REST_ONE_IN - 1));
    debt->closed = debt->paid ? last->day : last_other;
    debt->closed_recorded = recorded;
    r->history->origin[r->debt].estimated = debt->paid && last->kind == LISTED;
    return debt->paid ? last : NULL;
}

/* It ended with a balance, as when it is uncollectible, or it left the member. */
static void end_unpaid(struct history_money_reader *r)
{
    struct tl_learn_debt *debt = &r->history->debt[r->debt];
    struct tl_debt_origin *origin = &r->history->origin[r->debt];
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&origin->case_id));

    if (origin->ended && origin->left_on == TL_LEARN_NEVER) {
        origin->left_on = debt->recorded;
        TL_FIRST_ROW (
            row, r->history->book->db,
            "SELECT recorded FROM leaf WHERE case_id = ? AND type = 'STAGE_CHANGED' ORDER BY"
            " leaf DESC LIMIT 1",
            &id, 1)
            r->history->origin[r->debt].left_on =
                tl_member_history_day(r->history, tl_row_cell(row, "recorded"));
    }
    if (origin->left_on != TL_LEARN_NEVER)
        debt->closed = debt->closed_recorded = tl_later(origin->left_on, debt->recorded);
}

/* What came with the debt is part of its first amount. */
static void note_changes(struct history_money_reader *r, size_t end, const struct change *closing)
{
    struct tl_learn_debt *debt = &r->history->debt[r->debt];

    debt->amount_minor = 0;
    for (size_t i = 0; i < end; i++) {
        const struct change *change = &r->change[i];
        const bool money = change->kind != OTHER;
        const bool clears = i + 1u == end && debt->closed != TL_LEARN_NEVER && !debt->paid;

        if (change == closing || change->amount_minor == 0 || (clears && change->amount_minor < 0))
            continue;
        if (change->recorded <= debt->recorded && !(money && change->day >= debt->recorded))
            debt->amount_minor += change->amount_minor;
        else
            tl_member_history_note(
                r->history,
                (struct tl_learn_fact){.amount_minor =
                                           money ? -change->amount_minor : change->amount_minor,
                                       .debt = r->debt,
                                       .kind = money ? TL_LEARN_PART_PAYMENT : TL_LEARN_ADJUSTMENT,
                                       .recorded = tl_later(change->recorded, debt->recorded),
                                       .day = change->day});
    }
}

static void finish(struct history_money_reader *r)
{
    struct tl_learn_debt *debt = &r->history->debt[r->debt];
    const struct change *closing = NULL;
    size_t end;

    cancel_reversed(r);
    date_listed(r);
    for (size_t i = 0; i < r->history->earlier.count; i++)
        add_received(r, &r->history->earlier.at[i]);
    end = clearing_of(r);
    if (end > 0)
        closing = clear(r, end);
    note_changes(r, end > 0 ? end : r->count, closing);
    r->count = 0;
    if (end == 0 && debt->amount_minor > 0)
        end_unpaid(r);
}

static enum kind kind_of(struct tl_bytes name)
{
    if (tl_bytes_eq(name, tl_bytes_str("unexplained")))
        return LISTED;
    return tl_bytes_eq(name, tl_bytes_str("payment")) ||
                   tl_bytes_eq(name, tl_bytes_str("returned_payment")) ||
                   tl_bytes_eq(name, tl_bytes_str("refunded_payment"))
               ? PAYMENT
               : OTHER;
}

static void take_posting(struct history_money_reader *r, const struct tl_db_row *row)
{
    const uint32_t debt = tl_member_history_find_cell(r->history, tl_row_cell(row, "case_id"));
    const struct change change = {
        .amount_minor = tl_row_int(row, "amount_minor"),
        .posted_minor = tl_row_int(row, "amount_minor"),
        .leaf = tl_row_int(row, "leaf"),
        .known_leaf = tl_row_int(row, "leaf"),
        .day = (int32_t)tl_row_int(row, "day"),
        .recorded = tl_member_history_day(r->history, tl_row_cell(row, "recorded")),
        .ref = tl_source_hash(tl_row_bytes(row, "ref")),
        .kind = kind_of(tl_row_bytes(row, "kind"))};

    if (r->count > 0 && debt != r->debt)
        finish(r);
    r->debt = debt;
    if (change.leaf > r->history->leaf)
        r->history->leaf = change.leaf;
    if (debt == TL_NO_DEBT || change.recorded > r->history->origin[debt].left_on)
        return;
    TL_APPEND(r->change, r->count, r->cap, change);
}

/* A credit memo's case, or one that was never charged, is never open.  See tl_member_history_note
 * for today. */
static void close_the_rest(struct tl_member_history *history)
{
    for (size_t i = 0; i < history->count; i++) {
        struct tl_learn_debt *debt = &history->debt[i];
        const struct tl_debt_origin *origin = &history->origin[i];

        if (debt->closed == TL_LEARN_NEVER &&
            (origin->owed_minor <= 0 || origin->ended || origin->left_on != TL_LEARN_NEVER))
            debt->closed = debt->closed_recorded = tl_earlier(debt->issued, debt->recorded) - 1;
        if (debt->closed == TL_LEARN_NEVER)
            continue;
        debt->closed = tl_earlier(debt->closed, debt->paid ? history->today : history->today - 1);
        debt->closed_recorded =
            tl_earlier(tl_later(debt->closed_recorded, debt->recorded - 1), history->today - 1);
    }
}

/* Money that recovers a loss does not reopen the debt. */
void tl_member_history_read_money(struct tl_member_history *history)
{
    struct tl_db *records = history->records->db;
    struct history_money_reader r = {.history = history,
                                     .connected = tl_db_any(records, "books_mirror")};

    TL_EACH_ROW (row, records,
                 "SELECT DISTINCT source, list_on FROM run WHERE list_on IS NOT NULL AND state IN"
                 " ('unfinished', 'recorded') ORDER BY list_on",
                 NULL, 0)
        TL_APPEND(r.list, r.lists, r.list_cap,
                  (struct list_day){tl_source_hash(tl_row_bytes(row, "source")),
                                    (int32_t)tl_row_int(row, "list_on")});
    TL_EACH_ROW (
        row, history->book->db,
        "SELECT p.case_id, p.amount_minor, p.day, l.recorded, p.ref, p.kind, p.leaf FROM"
        " posting p LEFT JOIN leaf l ON l.leaf = p.leaf WHERE p.kind <> 'recovery' ORDER BY"
        " p.case_id, p.leaf, p.amount_minor DESC",
        NULL, 0)
        take_posting(&r, row);
    if (r.count > 0)
        finish(&r);
    close_the_rest(history);
    tl_mem_free(r.change);
    tl_mem_free(r.list);
}
