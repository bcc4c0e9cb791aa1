/* Marks, and the payments of the books that stand for a row of the outbox.
 *
 * A mark is "T", twelve digits for the payment, two for the turn, and five that only the member's
 * key gives.  So we know our marks even when a restore has lost their payments. */
#include "private.h"

#include "tables/stored_numbers.h"

#define STEM  (TL_OUTBOX_STEM_TEXT - 1u)
#define BODY  (STEM + 2u)
#define WHOLE (TL_BOOKS_MARK_TEXT - 1u)
#define BASE  32

static const char digits[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

static void digits_derive(const struct tl_records *records, const char *purpose,
                          struct tl_bytes text, char *out, size_t count)
{
    struct tl_hash hash;

    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), purpose, text);
    for (size_t i = 0; i < count; i++)
        out[i] = digits[hash.b[i] % BASE];
    out[count] = '\0';
}

void tl_mark_stem(const struct tl_records *records, const char *identity,
                  char out[TL_OUTBOX_STEM_TEXT])
{
    out[0] = 'T';
    digits_derive(records, "books mark", tl_bytes_str(identity), out + 1, STEM - 1u);
}

void tl_mark_make(const struct tl_records *records, const char *stem, int64_t turn,
                  char out[TL_BOOKS_MARK_TEXT])
{
    memcpy(out, stem, STEM);
    out[STEM] = digits[turn / BASE % BASE];
    out[STEM + 1u] = digits[turn % BASE];
    digits_derive(records, "books mark check", tl_bytes(out, BODY), out + BODY, WHOLE - BODY);
}

int64_t tl_mark_read(const struct tl_records *records, const char *text,
                     char stem[TL_OUTBOX_STEM_TEXT])
{
    for (const char *at = strchr(text, 'T'); at != NULL; at = strchr(at + 1, 'T')) {
        char mark[TL_BOOKS_MARK_TEXT];
        int64_t turn;

        if (strspn(at, digits) < WHOLE)
            continue;
        turn = (int64_t)(strcspn(digits, (char[]){at[STEM], '\0'}) * BASE +
                         strcspn(digits, (char[]){at[STEM + 1u], '\0'}));
        tl_mark_make(records, at, turn, mark);
        if (strncmp(mark, at, WHOLE) == 0) {
            memcpy(stem, at, STEM);
            stem[STEM] = '\0';
            return turn;
        }
    }
    return -1;
}

/* ---- in the mirror ---- */

void tl_marked_put(const struct tl_mirror *mirror, const char *id, const char *stem, int64_t turn)
{
    tl_db_put(mirror->records->db,
              "INSERT INTO books_marked VALUES (?, ?, ?, ?) ON CONFLICT (name, id) DO UPDATE SET"
              " stem = excluded.stem, turn = excluded.turn",
              TL_VALUES(mirror->name, id, stem, turn));
}

#define OF_STEM                                                                                    \
    "kind = " SQL_BOOKS_PAYMENT                                                                    \
    " AND id IN (SELECT id FROM books_marked WHERE name = ? AND stem = ? AND turn >= -1)"

void tl_marked_touch(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    const struct tl_cell name = tl_cell_text(mirror->name);

    tl_db_put(mirror->records->db, "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND " OF_STEM,
              TL_VALUES(name, name, row->stem));
    tl_db_put(mirror->records->db,
              "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND case_id = ?",
              TL_VALUES(name, TL_ID_TEXT(&row->case_id)));
}

int64_t tl_marked_load(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                       struct tl_mirror_rows *out)
{
    int64_t sum = 0;
    size_t kept = 0;

    tl_mirror_load(mirror, OF_STEM, TL_VALUES(mirror->name, row->stem), out);
    for (size_t i = 0; i < out->count; i++) {
        if (out->at[i].record.state != TL_BOOKS_POSTED || out->at[i].record.total_minor == 0) {
            tl_mirror_row_free(&out->at[i]);
            continue;
        }
        sum += out->at[i].record.total_minor;
        out->at[kept++] = out->at[i];
    }
    out->count = kept;
    return sum;
}

int64_t tl_marked_sum(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    struct tl_mirror_rows rows = {0};
    const int64_t sum = tl_marked_load(mirror, row, &rows);

    tl_mirror_rows_free(&rows);
    return sum;
}

bool tl_outbox_is_linked(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    const bool card = tl_route_of_name(row->payment) == TL_ROUTE_CARD;
    TL_TEXT(later, "%s%s", card ? row->payment : "", card ? ".%" : "");

    return row->sure == 0 &&
           tl_db_number(
               mirror->records->db,
               "SELECT 1 FROM sighting WHERE case_id = ? AND route || '' = 'books' AND"
               " linked = 1 AND kind = 'payment' AND (payment = ? OR payment LIKE ?) LIMIT 1",
               TL_VALUES(TL_ID_TEXT(&row->case_id), row->payment, later), 0) != 0;
}
