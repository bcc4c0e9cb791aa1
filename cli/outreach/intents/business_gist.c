/* Gives a topic to clauses that have no phrase for one, from their words, tense and day. */
#include "business_clauses.h"

#define M(name)     TL_MARKED(name)
#define PAYING      (M(PROMISE) | M(PAID) | M(DATED) | M(ARRIVAL))
#define ASKING      (M(COPY) | M(LACKS) | M(STATEMENT) | M(W9) | M(PO))
#define CONTACTS    (M(MOVED) | M(ADDRESS) | M(ALSO))
#define TOPICS      (PAYING | ASKING | CONTACTS | M(AWAY) | M(CHECKING))
#define RECENT_DAYS 120

uint64_t tl_clauses_marks(const struct tl_clauses *clauses, size_t sentence)
{
    uint64_t marks = 0;

    for (size_t i = 0; i < clauses->count; i++)
        if (sentence == TL_EVERY_SENTENCE || clauses->item[i].sentence == sentence)
            marks |= clauses->item[i].marks;
    return marks;
}

static bool is_ahead(const struct tl_reply_clause *c, int32_t today)
{
    return c->days == 1 && c->on >= today && c->on <= today + RECENT_DAYS;
}

static bool is_behind(const struct tl_reply_clause *c, int32_t today)
{
    return c->days == 1 && c->past_on <= today && c->past_on >= today - RECENT_DAYS;
}

/* "5001 is paid.  The others follow on Friday." */
static bool promises_rest(const struct tl_reply_clause *c, uint64_t message, int32_t today)
{
    return (message & PAYING) == M(PAID) && is_ahead(c, today) &&
           (c->marks & (M(OTHERS) | M(FUTURE) | M(PAST) | M(BUSY))) == (M(OTHERS) | M(FUTURE));
}

static bool is_only_absence(uint64_t message)
{
    return (message & M(ABSENT)) != 0 && (message & (M(MONEY) | PAYING)) == 0;
}

/* A day is no promise by itself, unless it answers our question for one. */
static uint64_t gist_of_day(const struct tl_clauses *all, const struct tl_reply_clause *c,
                            int32_t today, bool day_asked)
{
    const uint64_t message = tl_clauses_marks(all, TL_EVERY_SENTENCE);

    if (is_only_absence(message))
        return M(AWAY);
    return promises_rest(c, message, today) ||
                   (day_asked && (message & TOPICS) == 0 && is_ahead(c, today) &&
                    (c->marks & (M(PAST) | M(CONDITION))) == 0 && c->loose == 0)
               ? M(PROMISE)
               : 0;
}

static void read_days(struct tl_clauses *all, int32_t today, bool day_asked)
{
    for (size_t i = 0; i < all->count; i++) {
        struct tl_reply_clause *c = &all->item[i];

        if ((c->marks & (M(PAID) | M(PROMISE))) == M(PAID) && is_ahead(c, today) &&
            !is_behind(c, today))
            c->marks ^= M(PAID) | M(PROMISE);
        /* "Our check run was yesterday" says that nothing was paid. */
        if ((c->marks & (PAYING | M(PAST) | M(FUTURE))) == (M(DATED) | M(PAST)))
            c->marks |= M(UNREAD);
        if (c->days == 1 && (c->marks & (TOPICS | M(HABIT) | M(MEANWHILE) | M(EMPTY))) == 0)
            c->marks |= gist_of_day(all, c, today, day_asked);
    }
}

static bool is_request(const struct tl_reply_clause *c)
{
    return (c->marks & M(FETCH)) != 0 && (c->marks & (M(ASKS) | M(QUESTION))) != 0 &&
           (c->marks & (PAYING | M(CHECKING) | M(MONEY) | M(PO) | M(AWAY))) == 0;
}

/* "The link has expired.  Can you attach it?" */
static void read_requests(struct tl_clauses *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct tl_reply_clause *c = &all->item[i];
        const uint64_t message = tl_clauses_marks(all, TL_EVERY_SENTENCE);
        const bool listed = (c->marks & M(PAPER)) != 0 && i + 1u < all->count && is_request(c) &&
                            (c[1].marks & (M(STATEMENT) | M(W9))) != 0;

        c->marks |= (c->marks & (M(LISTED) | PAYING)) == M(LISTED) ? M(COPY) : 0;
        if (!is_request(c) || ((c->marks & (ASKING | CONTACTS)) != 0 && !listed))
            continue;
        if ((c->marks & M(PAPER)) != 0 ||
            ((message & M(PAPER)) != 0 && (message & (ASKING | CONTACTS)) == 0))
            c->marks |= M(COPY);
        else
            c->marks |= M(PLEASE_SEND);
    }
    /* "Please send the W-9 and invoice 5003." */
    for (size_t i = 0; i < all->count; i++) {
        struct tl_reply_clause *c = &all->item[i];

        if ((c->marks & (M(PAPER) | TOPICS | M(WARY) | M(ABOUT))) == M(PAPER) &&
            (tl_clauses_marks(all, c->sentence) & (M(STATEMENT) | M(W9))) != 0 &&
            (tl_clauses_marks(all, c->sentence) & PAYING) == 0)
            c->marks |= M(COPY);
    }
}

/* An address inside a sentence is there to be used: "Write to Jo Park, jo@elm.example." */
static void read_addresses(struct tl_clauses *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct tl_reply_clause *c = &all->item[i];
        const uint64_t near =
            tl_clauses_marks(all, c->sentence) |
            ((c->marks & M(BARE)) == 0 ? tl_clauses_marks(all, c->sentence + 1u) : 0);

        if (c->addresses > 0 && (c->marks & CONTACTS) == 0 && (near & M(DIRECTS)) != 0)
            c->marks |= M(ADDRESS);
    }
}

/* Whether a payment is told of, or promised for all invoices.  "It will show on your bank" and "the
 * rest on Friday" leave room for a payment that another clause tells of. */
static bool tells_of_all(const struct tl_clauses *all)
{
    for (size_t i = 0; i < all->count; i++) {
        const uint64_t marks = all->item[i].marks;

        if ((marks & M(PAID)) != 0 ||
            ((marks & (M(PROMISE) | M(DATED))) != 0 && (marks & M(OTHERS)) == 0) ||
            ((marks & (M(ARRIVAL) | M(OTHERS))) == M(ARRIVAL) && all->item[i].days > 0))
            return true;
    }
    return false;
}

/* Such a clause may say that they have paid, and nothing else does. */
static void read_rest(struct tl_clauses *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct tl_reply_clause *c = &all->item[i];

        if ((c->marks & (M(MONEY) | TOPICS | M(HABIT))) == M(MONEY) && !tells_of_all(all) &&
            (c->marks & (M(PAST) | M(FUTURE))) == M(PAST))
            c->marks |= M(UNREAD);
    }
}

void tl_clauses_infer(struct tl_clauses *clauses, int32_t today, bool day_asked)
{
    read_addresses(clauses);
    read_days(clauses, today, day_asked);
    read_requests(clauses);
    read_rest(clauses);
}
