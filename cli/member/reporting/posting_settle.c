/* Works out the amounts of a case's loose postings.
 *
 * The table `day` has the balance after the last leaf of each day, and the record has the net
 * balance now.  What the postings up to such a point leave over goes to the last loose one before
 * it, or else to a row of the kind `other`. */
#include "posting.h"

struct book_settler {
    struct tl_casebook *book;
    const struct tl_cell *case_id;
    bool accrues; /* a day's balance includes interest that is not posted yet */
    int64_t sum;
    int64_t loose; /* the last loose row's leaf; -1: none */
    bool blank;    /* it states no amount */
    bool pending;  /* no day has settled it */
};

static void give(struct book_settler *s, int64_t rest, bool to_loose, int64_t leaf, int32_t on)
{
    const struct tl_cell cells[] = {tl_cell_int(rest), tl_cell_int(s->loose)};
    char text[11];
    const struct tl_cell other[] = {tl_cell_int(leaf), *s->case_id, tl_book_date_cell(text, on),
                                    tl_cell_int(on), tl_cell_int(rest)};

    s->sum += rest;
    if (rest != 0 && to_loose)
        TL_BOOK_RUN(s->book,
                    "UPDATE posting SET amount_minor = amount_minor + ? WHERE leaf = ? AND"
                    " stated_minor IS NOT NULL",
                    cells);
    else if (rest != 0)
        TL_BOOK_RUN(s->book,
                    "INSERT INTO posting (leaf, case_id, kind, date, day, amount_minor) VALUES (?,"
                    " ?, 'other', ?, ?, ?) ON CONFLICT (leaf, kind) DO UPDATE SET amount_minor ="
                    " posting.amount_minor + excluded.amount_minor",
                    other);
}

/* Within a day, a row that states no amount needs the rest more than a later one that does. */
static void note_loose(struct book_settler *s, int64_t leaf, int64_t stated)
{
    if (s->pending && s->blank && stated != 0)
        return;
    s->loose = leaf;
    s->blank = stated == 0;
    s->pending = true;
}

void tl_book_postings_settle(struct tl_casebook *book, const struct tl_cell *case_id,
                             const struct tl_case *c)
{
    struct book_settler s = {
        .book = book, .case_id = case_id, .accrues = c->segments.count != 0, .loose = -1};

    if (tl_db_number(book->db,
                     "SELECT CASE WHEN coalesce(sum(amount_minor), 0) = ? AND count(CASE WHEN kind"
                     " = 'other' THEN 0 ELSE stated_minor END) = 0 THEN 1 ELSE 0 END FROM posting"
                     " WHERE case_id = ?",
                     TL_VALUES(tl_case_net(c), *case_id), 1) == 1)
        return;
    tl_db_put(book->db, "DELETE FROM posting WHERE case_id = ? AND kind = 'other'", case_id, 1);
    tl_db_put(book->db,
              "UPDATE posting SET amount_minor = stated_minor WHERE case_id = ? AND stated_minor <>"
              " amount_minor",
              case_id, 1);
    /* Both databases sort the whole answer before the first row, so `step` may write. */
    /* A day without a balance says nothing about credit. */
    TL_EACH_ROW (
        row, book->db,
        "SELECT * FROM (SELECT leaf, 0 AS is_day, amount_minor, stated_minor, day FROM"
        " posting WHERE case_id = ? UNION ALL SELECT leaf, 1, owed_minor, NULL, day FROM day"
        " WHERE case_id = ? AND leaf >= ?) t ORDER BY 2 * leaf + is_day",
        TL_VALUES(*case_id, *case_id, (int64_t)c->opened_leaf)) {
        int64_t amount = row->cell[2].number;

        if (row->cell[1].number == 0) {
            s.sum += amount;
            if (row->cell[3].kind != TL_CELL_NONE)
                note_loose(&s, row->cell[0].number, row->cell[3].number);
            continue;
        }
        if ((s.pending || !s.accrues) && (amount > 0 || s.sum > 0))
            give(&s, amount - s.sum, s.pending, row->cell[0].number, (int32_t)row->cell[4].number);
        s.pending = false;
    }
    give(&s, tl_case_net(c) - s.sum, s.loose >= 0, (int64_t)c->last_leaf,
         c->floor_on != TL_DATE_NONE ? c->floor_on : c->opened_on);
}
