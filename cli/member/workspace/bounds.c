/* Gives a debt's bounds. */
#include "bounds.h"

#include "payer_books.h"
#include "private.h"

#include "tl/basics.h"

static int32_t day_or_none(int32_t on)
{
    return on != TL_READING_NEVER ? on : TL_DATE_NONE;
}

int64_t tl_books_asked_minor(const struct tl_payer_books *books, size_t place,
                             enum tl_books_ask kind)
{
    const struct tl_reading_account *a = &books->reading.account[place];

    if ((kind == TL_ASK_ENDED || kind == TL_ASK_RECOVERY) && a->ask[kind].minor != 0 &&
        tl_db_number(books->records->db,
                     "SELECT 1 FROM list_answer WHERE case_id = ? AND day = ? AND amount_minor = ?"
                     " AND answer = ?",
                     TL_VALUES(TL_ID_TEXT(&books->item[place].case_id), a->ask[kind].on,
                               a->ask[kind].minor, TL_BOOKS_DISMISSED),
                     0) != 0)
        return 0;
    return a->ask[kind].minor;
}

bool tl_books_is_asked(const struct tl_payer_books *books, size_t place)
{
    for (enum tl_books_ask kind = 0; kind < TL_ASKS; kind++)
        if (tl_books_asked_minor(books, place, kind) != 0)
            return true;
    return false;
}

/* Until the ledger has the estimate, either of the two may be right. */
static struct tl_bounds widened(struct tl_bounds bounds, int64_t gap, int64_t down, int64_t up)
{
    bounds.least_minor += tl_lesser(gap, 0) - down;
    bounds.most_minor += tl_greater(gap, 0) + up;
    return bounds;
}

static struct tl_bounds exactly(int64_t minor)
{
    return (struct tl_bounds){minor, minor, minor};
}

struct tl_bounds tl_payer_books_bounds(const struct tl_payer_books *books, size_t place,
                                       int64_t net_minor)
{
    const struct tl_reading_account *a = &books->reading.account[place];
    struct tl_bounds bounds =
        widened(exactly(net_minor), tl_payer_books_gap(books, place), a->down_minor, a->up_minor);

    bounds.least_minor = tl_greater(bounds.least_minor, tl_lesser(net_minor, 0));
    return bounds;
}

static void payer_add(struct tl_debt_bounds *bounds, const struct tl_payer_books *books)
{
    const struct tl_reading *r = &books->reading;
    int64_t gap = 0;

    for (size_t i = 0; i < r->accounts; i++) {
        gap += tl_payer_books_gap(books, i);
        bounds->payer_asked = bounds->payer_asked || tl_books_is_asked(books, i);
    }
    bounds->payer = widened(bounds->payer, gap, r->down_minor, r->up_minor);
    bounds->payer_doubt_on = r->accounts > 0 ? day_or_none(r->doubt_on) : TL_DATE_NONE;
}

static bool covers(const struct tl_payer_books *books, const struct tl_id *case_id)
{
    return books != NULL && (tl_payer_books_find(books, case_id) != TL_READING_NOWHERE ||
                             (books->reading.accounts == 0 && books->count > 0 &&
                              TL_FIND(books->item, books->count, tl_id_order, case_id) != NULL));
}

struct tl_debt_bounds tl_bounds_of(struct tl_positions *all, const struct tl_id *case_id)
{
    const struct tl_position own = tl_position_of(all, case_id);
    const struct tl_payer_position payer = tl_position_of_payer(all, case_id);
    struct tl_debt_bounds bounds = {exactly(own.owed_minor - own.credit_minor),
                                    exactly(payer.owed_minor - payer.credit_minor), TL_DATE_NONE,
                                    .payer_doubt_on = TL_DATE_NONE};
    const struct tl_payer_books *books;
    size_t place;

    if (all->records == NULL || all->records->db == NULL)
        return bounds;
    if (!covers(all->payer->books, case_id)) {
        tl_payer_books_free(all->payer->books);
        all->payer->books = tl_payer_books_read(all->records, all->book, case_id, NULL);
    }
    books = all->payer->books;
    payer_add(&bounds, books);
    place = tl_payer_books_find(books, case_id);
    if (place == TL_READING_NOWHERE)
        return bounds;
    bounds.debt = tl_payer_books_bounds(books, place, bounds.debt.likely_minor);
    bounds.asked = tl_books_is_asked(books, place);
    if (bounds.debt.least_minor < bounds.debt.likely_minor)
        bounds.doubt_on = day_or_none(books->reading.account[place].doubt_on);
    return bounds;
}
