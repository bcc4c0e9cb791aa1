/* Puts the entries of a bank's table oldest first and follows their running balance. */
#include "private.h"

#include "base/tell.h"

static void reverse(struct tl_bank_entry *entry, size_t count)
{
    for (size_t i = 0; i < count / 2u; i++) {
        const struct tl_bank_entry other = entry[i];

        entry[i] = entry[count - 1u - i];
        entry[count - 1u - i] = other;
    }
}

/* Above zero: the days mostly rise. */
static int64_t direction(const struct tl_bank_entry *entry, size_t count)
{
    int64_t votes = 0;

    for (size_t i = 1; i < count; i++)
        votes += (entry[i].booked_on > entry[i - 1u].booked_on) -
                 (entry[i].booked_on < entry[i - 1u].booked_on);
    return votes;
}

struct walk {
    bool known;
    int64_t balance_minor;
    size_t faults;
    size_t turned; /* amounts without a sign that had to be money out */
};

/* With `t`, the walk counts: it reports differences and keeps the signs that it finds. */
static void step(struct walk *w, struct tl_bank_entry *entry, struct tl_bank_table *t)
{
    int64_t amount = entry->amount_minor;

    if (entry->sign_open && entry->has_balance && w->known &&
        w->balance_minor - amount == entry->balance_minor)
        amount = -amount;
    w->turned += amount != entry->amount_minor;
    w->balance_minor += tl_bank_abs(w->balance_minor) < TL_BANK_SUM_MAX ? amount : 0;
    if (t != NULL && amount != entry->amount_minor) {
        entry->amount_minor = amount;
        t->signs_lost = true;
    }
    if (!entry->has_balance)
        return;
    if (t != NULL && w->known) {
        t->r->at = entry->row->line;
        entry->sign_open = false;
        tl_bank_balance_check(t->r, entry->balance_minor, w->balance_minor);
    }

    w->faults += w->known && w->balance_minor != entry->balance_minor;
    w->known = true;
    w->balance_minor = entry->balance_minor;
}

static struct walk walked(struct walk w, struct tl_bank_entry *entry, size_t count, bool backwards)
{
    for (size_t i = 0; i < count; i++)
        step(&w, &entry[backwards ? count - 1u - i : i], NULL);
    return w;
}

static size_t day_length(const struct tl_bank_entry *entry, size_t count)
{
    size_t len = 1;

    while (len < count && entry[len].booked_on == entry->booked_on)
        len++;
    return len;
}

/* Some banks print the day's closing balance on each of its rows. */
static void keep_last_balance(struct tl_bank_entry *entry, size_t count)
{
    for (size_t i = 1; i < count; i++)
        if (!entry[i].has_balance || entry[i].balance_minor != entry->balance_minor)
            return;
    for (size_t i = 0; i + 1u < count; i++)
        entry[i].has_balance = false;
}

/* Others list the days one way and each day's rows the other. */
static void days_settle(struct walk w, struct tl_bank_entry *entry, size_t count)
{
    for (size_t at = 0, len; at < count; at += len) {
        len = day_length(entry + at, count - at);
        if (walked(w, entry + at, len, false).faults > w.faults && len < count)
            keep_last_balance(entry + at, len);
        if (walked(w, entry + at, len, true).faults < walked(w, entry + at, len, false).faults)
            reverse(entry + at, len);
        w = walked(w, entry + at, len, false);
    }
}

/* Banks list what they have not yet posted on top, without a balance. */
static size_t without_unposted(struct tl_bank_table *t, struct tl_bank_entry *entry, size_t count)
{
    size_t posted = 0;

    while (posted < count && entry[posted].has_balance)
        posted++;
    for (size_t i = posted; i < count; i++)
        if (posted == 0 || entry[i].has_balance ||
            entry[i].booked_on <= entry[posted - 1u].booked_on)
            return count;
    for (size_t i = posted; i < count; i++)
        entry[i].pending = true;
    if (posted < count)
        tl_warn(t->r->request->listener, NULL,
                "'%s': the newest %zu row%s no balance yet, and so count%s as pending",
                t->r->request->path, count - posted, count - posted > 1 ? "s have" : " has",
                count - posted > 1 ? "" : "s");
    return posted;
}

static void balances_derive(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                            size_t count, struct walk end)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(t->r);
    int64_t moved = 0;

    for (size_t i = 0; i < count && end.known && !statement->has_opening; i++) {
        tl_bank_sum(t->r, &moved, entry[i].amount_minor);
        statement->has_opening = entry[i].has_balance;
        statement->opening_minor = entry[i].has_balance ? entry[i].balance_minor - moved : 0;
    }
    if (statement->has_closing && end.known) {
        t->r->at = t->stated[TL_BANK_CLOSING].line;
        tl_bank_balance_check(t->r, statement->closing_minor, end.balance_minor);
    } else if (end.known && t->of[TL_BANK_BALANCE] != TL_NO_COLUMN) {
        statement->has_closing = true;
        statement->closing_minor = end.balance_minor;
    }
}

/* Equal receipts of one day, newest first, would also fit as payments, oldest first. */
static bool is_backward(struct walk w, struct tl_bank_entry *entry, size_t count)
{
    const struct walk forward = walked(w, entry, count, false);
    const struct walk backward = walked(w, entry, count, true);

    return backward.faults == 0 && (forward.faults > 0 || (backward.turned < forward.turned &&
                                                           direction(entry, count) == 0));
}

void tl_bank_order_settle(struct tl_bank_table *t, struct tl_bank_entry *entry, size_t count)
{
    const struct tl_bank_statement *statement = tl_bank_statement_last(t->r);
    struct walk w = {.known = statement->has_opening, .balance_minor = statement->opening_minor};

    if (direction(entry, count) < 0)
        reverse(entry, count);
    if (is_backward(w, entry, count))
        reverse(entry, count);
    if (walked(w, entry, count, false).faults > 0)
        days_settle(w, entry, count);
    count = without_unposted(t, entry, count);
    for (size_t i = 0; i < count; i++)
        step(&w, &entry[i], t);
    balances_derive(t, entry, count, w);
}
