/* Gives a debt's bounds, and keeps the questions about the books. */
#include "bounds.h"

#include "certain.h"
#include "payer_books.h"
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"
#include "reporting/table.h"

/* In place of a question's kind: the debt's bounds differ, so each list has to read it again. */
#define DOUBT TL_ASKS

static int32_t day_or_none(int32_t on)
{
    return on != TL_READING_NEVER ? on : TL_DATE_NONE;
}

static int64_t asked_minor(const struct tl_payer_books *books, size_t place, enum tl_books_ask kind)
{
    const struct tl_reading_account *a = &books->reading.account[place];

    if (kind == TL_ASK_ENDED && a->ask[kind].minor != 0 &&
        tl_db_number(books->records->db,
                     "SELECT 1 FROM list_answer WHERE case_id = ? AND day = ? AND amount_minor = ?"
                     " AND answer = ?",
                     TL_VALUES(TL_ID_TEXT(&books->item[place].case_id), a->ask[kind].on,
                               a->ask[kind].minor, TL_BOOKS_DISMISSED),
                     0) != 0)
        return 0;
    return a->ask[kind].minor;
}

static bool is_asked(const struct tl_payer_books *books, size_t place)
{
    for (enum tl_books_ask kind = 0; kind < TL_ASKS; kind++)
        if (asked_minor(books, place, kind) != 0)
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
        bounds->payer_asked = bounds->payer_asked || is_asked(books, i);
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
    bounds.asked = is_asked(books, place);
    if (bounds.debt.least_minor < bounds.debt.likely_minor)
        bounds.doubt_on = day_or_none(books->reading.account[place].doubt_on);
    return bounds;
}

/* ---- questions ---- */

static void question_keep(const struct tl_payer_books *books, size_t place, int kind, int64_t minor,
                          int32_t on)
{
    const struct tl_id *id = &books->item[place].case_id;

    if (minor == 0)
        tl_db_put(books->records->db, "DELETE FROM list_question WHERE case_id = ? AND kind = ?",
                  TL_VALUES(TL_ID_TEXT(id), kind));
    else
        tl_db_put(books->records->db,
                  "INSERT INTO list_question VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id,"
                  " kind) DO UPDATE SET amount_minor = excluded.amount_minor, day = excluded.day,"
                  " books_minor = excluded.books_minor, list_on = excluded.list_on",
                  TL_VALUES(TL_ID_TEXT(id), kind, books->source, minor, on,
                            books->reading.account[place].books_minor, books->list.list_on,
                            tl_today()));
}

void tl_books_questions_keep(const struct tl_payer_books *books, struct tl_json *doubted)
{
    for (size_t i = 0; i < books->reading.accounts; i++) {
        const struct tl_reading_account *a = &books->reading.account[i];
        const struct tl_bounds bounds = tl_payer_books_bounds(books, i, books->item[i].net_minor);
        const char *id = TL_ID_TEXT(&books->item[i].case_id);
        const int64_t doubt = bounds.most_minor - bounds.least_minor +
                              (a->doubt_on != TL_READING_NEVER && a->figure_minor <= 0);

        if (doubt == 0 && !is_asked(books, i) && tl_json_get(doubted, id) == NULL)
            continue;
        tl_json_set_int(doubted, id, 1);
        for (enum tl_books_ask kind = 0; kind < TL_ASKS; kind++)
            question_keep(books, i, kind, asked_minor(books, i, kind), a->ask[kind].on);
        question_keep(books, i, DOUBT, doubt, a->doubt_on);
        TL_CASE_OF (c, books->book, id)
            tl_certain_holds_keep(books->records, c,
                                  &(struct tl_debt_bounds){.debt = bounds,
                                                           .doubt_on = day_or_none(a->doubt_on),
                                                           .asked = is_asked(books, i)});
    }
}

struct tl_json *tl_books_doubted_cases(struct tl_records *records)
{
    struct tl_json *cases = tl_json_object();

    TL_EACH_ROW (row, records->db, "SELECT case_id FROM list_question", NULL, 0)
        tl_json_set_int(cases, tl_cell_chars(&row->cell[0]), 1);
    return cases;
}

struct tl_books_questions tl_books_questions_of(struct tl_records *records,
                                                const struct tl_id *case_id)
{
    struct tl_books_questions all = {.count = 0};
    struct tl_json *habits = tl_json_object();
    const char *id = case_id != NULL ? TL_ID_TEXT(case_id) : "";

    TL_EACH_ROW (row, records->db,
                 case_id != NULL
                     ? "SELECT * FROM list_question WHERE case_id = ? AND kind < ? ORDER BY kind"
                     : "SELECT * FROM list_question WHERE case_id <> ? AND kind < ? ORDER BY"
                       " since_on, day, amount_minor, kind, case_id",
                 TL_VALUES(id, DOUBT)) {
        struct tl_books_question one = {.kind = (enum tl_books_ask)tl_row_int(row, "kind"),
                                        .minor = tl_row_int(row, "amount_minor"),
                                        .on = (int32_t)tl_row_int(row, "day"),
                                        .books_minor = tl_row_int(row, "books_minor"),
                                        .list_on = (int32_t)tl_row_int(row, "list_on"),
                                        .since_on = (int32_t)tl_row_int(row, "since_on")};
        TL_TEXT(habit, "%d %s", (int)one.kind, tl_cell_chars(tl_row_cell(row, "source")));

        if (tl_json_get(habits, habit) != NULL ||
            !tl_cell_to_case(&one.case_id, tl_row_cell(row, "case_id")))
            continue;
        if (one.kind >= TL_ASK_COMMISSION)
            tl_json_set_int(habits, habit, 1);
        TL_APPEND(all.item, all.count, all.cap, one);
    }
    tl_json_free(habits);
    return all;
}
