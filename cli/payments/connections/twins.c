/* Sets aside the records of the books that may repeat a row of the outbox, until a person answers:
 * a bookkeeper's copy of its payment, or a charge that books its return.  The reading side treats
 * the books as if they lacked these, so the money counts once, whichever came first. */
#include "private.h"

#include "base/mem.h"
#include "gate/own_holds.h"
#include "records/connection_holds.h"
#include "tables/stored_numbers.h"

/* Ids are unique only within a kind, so books_marked has a charge under this prefix. */
#define CHARGE   "charge "
#define KEY_TEXT 200u
#define ASIDE    "turn IN (-2, -3)"
static_assert(TL_TURN_ASKED == -2 && TL_TURN_COPY == -3, "ASIDE has these numbers");

static const char *key_of(const struct tl_books_record *record, char out[KEY_TEXT])
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%s%s", record->kind == TL_BOOKS_INVOICE ? CHARGE : "",
                   record->id);
    return out;
}

int64_t tl_twin_turn(const struct tl_mirror *mirror, const struct tl_books_record *record)
{
    char key[KEY_TEXT];

    return tl_db_number(mirror->records->db,
                        "SELECT turn FROM books_marked WHERE name = ? AND id = ? AND stem <> ''",
                        TL_VALUES(mirror->name, key_of(record, key)), TL_TURN_NONE);
}

bool tl_outbox_twin(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                    struct tl_mirror_row *out)
{
    char key[KEY_TEXT] = "";

    TL_FIRST_ROW (found, mirror->records->db,
                  "SELECT id FROM books_marked WHERE name = ? AND stem = ? AND " ASIDE,
                  TL_VALUES(mirror->name, row->stem))
        tl_cell_copy(key, KEY_TEXT, tl_row_cell(found, "id"));
    *out = (struct tl_mirror_row){.bound = false};
    if (strncmp(key, CHARGE, strlen(CHARGE)) == 0)
        return tl_mirror_get(mirror, TL_BOOKS_INVOICE, key + strlen(CHARGE), out);
    return key[0] != '\0' && tl_mirror_get(mirror, TL_BOOKS_PAYMENT, key, out);
}

void tl_twin_put(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                 const struct tl_books_record *twin, int64_t turn)
{
    struct tl_db *db = mirror->records->db;
    const struct tl_cell name = tl_cell_text(mirror->name);
    char key[KEY_TEXT];

    if (turn == TL_TURN_NONE)
        tl_db_put(db, "DELETE FROM books_marked WHERE name = ? AND id = ?",
                  TL_VALUES(name, key_of(twin, key)));
    else
        tl_marked_put(mirror, key_of(twin, key), row->stem, turn);
    for (size_t i = 0; i <= tl_json_count(twin->shares); i++) {
        const char *id = i == 0 ? twin->id : tl_books_share_at(twin->shares, i - 1u).invoice_id;

        tl_db_put(db, "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND kind = ? AND id = ?",
                  TL_VALUES(name, i == 0 ? twin->kind : TL_BOOKS_INVOICE, id));
    }
    tl_marked_touch(mirror, row);
}

int64_t tl_written_aside(struct tl_connection *connection, const struct tl_books_record *record)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);
    const int64_t open = tl_mirror_open(record);
    int64_t turn = TL_TURN_NONE;

    if (record->state != TL_BOOKS_POSTED || record->kind == TL_BOOKS_CREDIT)
        return 0;
    if (open != 0)
        turn = tl_twin_turn(&mirror, record);
    if (turn == TL_TURN_ASKED || turn == TL_TURN_COPY)
        return open;
    if (record->kind != TL_BOOKS_INVOICE || open == record->total_minor)
        return 0;
    return -tl_db_number(
        connection->records->db,
        "SELECT CAST(coalesce(sum(minor), 0) AS BIGINT) FROM books_share s WHERE name = ? AND"
        " invoice = ? AND kind + 0 = " SQL_BOOKS_PAYMENT
        " AND EXISTS (SELECT 1 FROM books_marked k WHERE k.name ="
        " s.name AND k.id = s.id AND " ASIDE ")",
        TL_VALUES(mirror.name, record->id), 0);
}

bool tl_written_is_return(struct tl_connection *connection, const struct tl_books_record *charge)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);

    return tl_twin_turn(&mirror, charge) == TL_TURN_RETURN;
}

/* ---- finding them ---- */

struct search {
    struct tl_poll *p;
    struct tl_outbox_row *row;
    struct tl_mirror_row invoice;
    int64_t have;
};

/* The books still have this much of a payment that has come back. */
static int64_t unreturned(const struct search *s)
{
    const struct tl_outbox_row *row = s->row;

    return row->account[0] != '\0' && row->agreed != row->want && row->sending == 0 &&
                   s->have > row->want
               ? s->have - row->want
               : 0;
}

/* A refund does not end the question whether the payment was copied. */
static bool fits(const struct search *s, const struct tl_books_record *one)
{
    const struct tl_outbox_row *row = s->row;

    if (one->state != TL_BOOKS_POSTED || one->currency != row->currency || one->total_minor == 0 ||
        strcmp(one->customer_id, s->invoice.record.customer_id) != 0)
        return false;
    if (one->kind == TL_BOOKS_INVOICE)
        return one->total_minor == unreturned(s) && one->dated_on >= row->day;
    return row->sure == 0 && (row->account[0] != '\0' || row->written > 0) &&
           (one->total_minor == row->want || one->total_minor == row->most) &&
           llabs(one->dated_on - row->day) <= TL_OUTBOX_TWIN_DAYS;
}

/* A payment with our mark, or one that another route has too, is accounted for.  So is an invoice
 * that was billed before the return. */
static bool is_free(const struct search *s, const struct tl_mirror_row *one)
{
    struct tl_records *records = s->p->mirror.records;
    char stem[TL_OUTBOX_STEM_TEXT];
    char name[TL_POLL_STEM_TEXT];

    if (tl_twin_turn(&s->p->mirror, &one->record) != TL_TURN_NONE)
        return false;
    if (one->record.kind == TL_BOOKS_INVOICE)
        return strcmp(one->record.id, s->invoice.record.id) != 0 &&
               (!one->bound || one->record.number[0] == '\0');
    tl_poll_payment_stem(s->p, &one->record, name);
    return tl_mark_read(records, one->record.mark, stem) < 0 &&
           tl_db_number(records->db,
                        "SELECT 1 FROM sighting WHERE route = 'books' AND id = ? AND linked = 1 "
                        "AND kind = 'payment'",
                        TL_VALUES(name), 0) == 0;
}

/* The bookkeeper's entry of the row is known already. */
static bool is_entered(const struct search *s)
{
    const struct tl_mirror *mirror = &s->p->mirror;

    if (s->row->agreed >= 0 || (s->row->written == 0 && tl_outbox_is_linked(mirror, s->row)))
        return true;
    return tl_db_number(
               mirror->records->db,
               "SELECT 1 FROM books_marked k JOIN books_mirror m ON m.name = k.name AND m.kind "
               "= " SQL_BOOKS_PAYMENT
               " AND m.id = k.id WHERE k.name = ? AND stem = ? AND turn = -1 AND listed_on <> 0",
               TL_VALUES(mirror->name, s->row->stem), 0) != 0;
}

static int64_t distance_of(const struct search *s, const struct tl_books_record *one)
{
    const bool here =
        tl_json_count(one->shares) > 0 &&
        strcmp(tl_books_share_at(one->shares, 0).invoice_id, s->invoice.record.id) == 0;

    return llabs(one->dated_on - s->row->day) + (here ? 0 : TL_OUTBOX_TWIN_DAYS + 1);
}

static bool nearest_take(const struct search *s)
{
    const struct tl_mirror *mirror = &s->p->mirror;
    const struct tl_cell customer = tl_cell_text(s->invoice.record.customer_id);
    const struct tl_books_record *best = NULL;
    struct tl_mirror_rows near = {0};

    if (unreturned(s) > 0)
        tl_mirror_load(mirror,
                       "customer = ? AND kind + 0 = " SQL_BOOKS_INVOICE " AND open_minor + 0 = ?",
                       TL_VALUES(customer, unreturned(s)), &near);
    if (s->row->want > 0 && !is_entered(s))
        tl_mirror_load(mirror,
                       "customer = ? AND kind + 0 = " SQL_BOOKS_PAYMENT
                       " AND listed_on BETWEEN ? AND ?",
                       TL_VALUES(customer, s->row->day - TL_OUTBOX_TWIN_DAYS,
                                 s->row->day + TL_OUTBOX_TWIN_DAYS),
                       &near);
    for (size_t i = 0; i < near.count; i++) {
        const struct tl_books_record *one = &near.at[i].record;

        if (fits(s, one) && (best == NULL || distance_of(s, one) < distance_of(s, best)) &&
            is_free(s, &near.at[i]))
            best = one;
    }
    if (best != NULL)
        tl_twin_put(mirror, s->row, best, TL_TURN_ASKED);
    tl_mirror_rows_free(&near);
    return best != NULL;
}

static void row_search(struct tl_poll *p, struct tl_outbox_row *row)
{
    struct search s = {.p = p, .row = row, .have = tl_marked_sum(&p->mirror, row)};
    struct tl_mirror_row twin;
    bool has = tl_outbox_twin(&p->mirror, row, &twin);
    const bool known = tl_mirror_of_case(&p->mirror, &row->case_id, &s.invoice);

    if (has && !fits(&s, &twin.record)) {
        tl_twin_put(&p->mirror, row, &twin.record, TL_TURN_NONE);
        has = false;
    }
    if (!has && known && row->most > 0)
        has = nearest_take(&s);
    if (has && row->pending == 0) {
        row->pending = 1;
        tl_books_outbox_put(&p->mirror, row);
    }
    tl_mirror_row_free(&twin);
    tl_mirror_row_free(&s.invoice);
}

static enum tl_status rows_search(struct tl_poll *p, struct tl_why *why)
{
    const struct tl_cell name = tl_cell_text(p->mirror.name);
    const enum tl_status status = tl_written_gather(p->connection, false, why);
    struct tl_outbox_rows rows = {0};

    if (status != TL_OK)
        return status;
    tl_books_outbox_load(
        &p->mirror,
        "(pending = 1 OR stem IN (SELECT stem FROM books_marked WHERE name = ? AND " ASIDE ") OR"
        " case_id IN (SELECT case_id FROM books_mirror WHERE name = ? AND customer IN (SELECT"
        " customer FROM books_mirror WHERE name = ? AND dirty = 1 AND kind + 0 = " SQL_BOOKS_PAYMENT
        "))) ORDER BY"
        " written, day, stem",
        TL_VALUES(name, name, name), &rows);
    if (rows.count == 0)
        return tl_db_status(p->mirror.records->db, why);
    tl_db_begin(p->mirror.records->db);
    for (size_t i = 0; i < rows.count; i++)
        row_search(p, &rows.at[i]);
    tl_mem_free(rows.at);
    return tl_records_commit(p->mirror.records->db, why);
}

/* A payment that is set aside may be the customer's next one, so nothing more is asked or taken. */
static enum tl_status doubts_hold(const struct tl_mirror *mirror, struct tl_why *why)
{
    struct tl_json *texts = tl_json_object();
    struct tl_outbox_rows rows = {0};
    char subject[TL_CONNECTION_SUBJECT];
    enum tl_status status;

    tl_books_outbox_load(mirror,
                         "stem IN (SELECT stem FROM books_marked WHERE name = ? AND turn = -2 AND"
                         " id NOT LIKE '" CHARGE "%')",
                         TL_VALUES(mirror->name), &rows);
    for (size_t i = 0; i < rows.count; i++)
        tl_json_set_str(texts, TL_ID_TEXT(&rows.at[i].case_id),
                        "a payment in the books equals a card payment or debit of ours, and counts "
                        "only once somebody says that it is another");
    status = tl_own_holds_set_of(mirror->records, TL_CAUSE_POSITION_DOUBT,
                                 tl_connection_subject(subject, mirror->name, NULL), texts, why);
    tl_mem_free(rows.at);
    tl_json_free(texts);
    return status;
}

enum tl_status tl_poll_twins_find(struct tl_poll *p, struct tl_why *why)
{
    const enum tl_status status = rows_search(p, why);

    return status == TL_OK ? doubts_hold(&p->mirror, why) : status;
}
