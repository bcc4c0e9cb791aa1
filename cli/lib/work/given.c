/* Notes what was given away, each step with the entry that will say it was done. */
#include "given.h"

#include "base/today.h"

#include "tl/check.h"
#include "tl/hash.h"

#include <stdio.h>
#include <string.h>

/* Days count from 1970; `made_day` is by the machine's clock. */
static const char schema[] =
    "CREATE TABLE IF NOT EXISTS given_mark (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
    " case_id BLOB NOT NULL, said INTEGER NOT NULL, address INTEGER NOT NULL,"
    " made_day INTEGER NOT NULL, written INTEGER NOT NULL, PRIMARY KEY (reference, leaf));"
    "CREATE INDEX IF NOT EXISTS given_mark_case ON given_mark (case_id);"
    "CREATE TABLE IF NOT EXISTS given_sent (reference TEXT PRIMARY KEY, day INTEGER NOT NULL);";

enum tl_status tl_given_open(struct tl_given *given, const struct tl_hash *ledger,
                             struct tl_why *why)
{
    enum tl_status status = tl_own_file_open(&given->db, ledger, true, why);

    if (status == TL_OK)
        tl_db_script(given->db, schema);
    return status;
}

void tl_given_close(struct tl_given *given)
{
    tl_db_close(given->db);
    given->db = NULL;
}

void tl_given_begin(struct tl_given *given)
{
    tl_db_begin(given->db);
}

enum tl_status tl_given_end(struct tl_given *given, struct tl_why *why)
{
    tl_db_script(given->db, "COMMIT");
    return tl_db_status(given->db, why);
}

struct asking {
    const struct tl_given *given;
    enum tl_way way;
    char *reason;
};

static bool look(void *host, const struct tl_db_row *row)
{
    struct asking *asking = host;
    bool same = tl_bytes_eq(row->cell[0].bytes, tl_bytes_str(tl_way_names[asking->way]));
    bool today = tl_bytes_eq(row->cell[1].bytes, tl_bytes_str(asking->given->today));

    /* Who was not reached is called again; a list that is made twice on a day is the same list. */
    if (!same || (!today && asking->way != TL_WAY_CALLS))
        (void)snprintf(asking->reason, 80, "given out for %.*s, no result yet (--again)",
                       (int)row->cell[0].bytes.len, (const char *)row->cell[0].bytes.ptr);
    return false;
}

bool tl_given_before(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                     char reason[80])
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)due->leaf),
                                    tl_cell_blob(tl_bytes(due->case_id.b, TL_ID_BYTES))};
    struct asking asking = {given, way, reason};

    reason[0] = '\0';
    /* After a restore of an older backup the leaf may be another case's. */
    tl_db_each(
        given->db,
        "WITH step AS (SELECT given.rowid AS place, way, given_on, result, written FROM given"
        " LEFT JOIN given_mark USING (reference, leaf) WHERE leaf = ? AND (case_id IS NULL"
        " OR case_id = ?))"
        " SELECT way, given_on FROM step g WHERE result IS NULL AND written IS NOT 0 AND NOT"
        " EXISTS (SELECT 1 FROM step n WHERE n.place > g.place AND n.result IS NOT NULL)"
        " ORDER BY given_on DESC",
        cells, 2, &(struct tl_db_visitor){look, &asking});
    return reason[0] != '\0';
}

uint32_t tl_given_times(struct tl_given *given, const struct tl_due *due, enum tl_way way)
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)due->leaf), tl_cell_text(given->today),
                                    tl_cell_text(tl_way_names[way])};

    /* Behind the first dash stand the eight digits of the day. */
    return (uint32_t)tl_db_number(
        given->db,
        "SELECT max(1, CAST(ltrim(substr(reference, instr(reference, '-') + 9), '-m') AS INTEGER))"
        " AS times FROM given WHERE leaf = ? AND given_on = ? AND way = ? ORDER BY times DESC",
        cells, 3, 0);
}

const char *tl_given_more(const char *reference)
{
    const char *day = strchr(reference, '-');
    const char *more = day != NULL ? strchr(day + 1, '-') : NULL;

    return more != NULL ? more : "";
}

/* ---- knowing it again ---- */

/* Of an address so little is kept that many have the same; one that is mistaken for the old one is
 * only left out. */
#define ADDRESS_BYTES 3u
#define SAID_BYTES    7u

/* Salted with the case, so that it does not tell who lives with whom. */
static struct tl_cell mark_of(const struct tl_due *due, const struct tl_hash *hash, size_t bytes)
{
    struct tl_hasher hasher;
    struct tl_hash salted;
    int64_t mark = 0;

    tl_hasher_domain(&hasher, "given");
    tl_hasher_put(&hasher, tl_bytes(due->case_id.b, TL_ID_BYTES));
    tl_hasher_put(&hasher, tl_bytes(hash->b, TL_HASH_BYTES));
    tl_hasher_done(&hasher, &salted);
    for (size_t i = 0; i < bytes; i++)
        mark = mark * 256 + salted.b[i];
    return tl_cell_int(mark);
}

void tl_given_mark(struct tl_given *given, const struct tl_due *due, const char *reference,
                   const struct tl_hash *said, const struct tl_hash *address)
{
    const struct tl_cell cells[] = {tl_cell_text(reference),
                                    tl_cell_int((int64_t)due->leaf),
                                    tl_cell_blob(tl_bytes(due->case_id.b, TL_ID_BYTES)),
                                    mark_of(due, said, SAID_BYTES),
                                    mark_of(due, address, ADDRESS_BYTES),
                                    tl_cell_int(tl_today())};

    tl_db_put(given->db, "INSERT INTO given_mark VALUES (?, ?, ?, ?, ?, ?, 0)", cells, 6);
}

void tl_given_written(struct tl_given *given, const char *reference)
{
    const struct tl_cell cell = tl_cell_text(reference);

    tl_db_put(given->db, "UPDATE given_mark SET written = 1 WHERE reference = ?", &cell, 1);
}

static bool take_reference(void *host, const struct tl_db_row *row)
{
    (void)snprintf(host, TL_GIVEN_REFERENCE, "%.*s", (int)row->cell[0].bytes.len,
                   (const char *)row->cell[0].bytes.ptr);
    return false;
}

bool tl_given_same(struct tl_given *given, const struct tl_due *due, const struct tl_hash *said,
                   char reference[TL_GIVEN_REFERENCE])
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)due->leaf), tl_cell_text(given->today),
                                    mark_of(due, said, SAID_BYTES)};

    reference[0] = '\0';
    tl_db_each(given->db,
               "SELECT reference FROM given JOIN given_mark USING (reference, leaf)"
               " WHERE leaf = ? AND given_on = ? AND said = ? AND result IS NULL",
               cells, 3, &(struct tl_db_visitor){take_reference, reference});
    return reference[0] != '\0';
}

bool tl_given_came_back(struct tl_given *given, const struct tl_due *due,
                        const struct tl_hash *address)
{
    const struct tl_cell cells[] = {tl_cell_blob(tl_bytes(due->case_id.b, TL_ID_BYTES)),
                                    mark_of(due, address, ADDRESS_BYTES)};

    return tl_db_number(given->db,
                        "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf)"
                        " WHERE case_id = ? AND address = ? AND result = 'returned'",
                        cells, 2, 0) > 0;
}

/* ---- what will be recorded ---- */

static void notice_of(struct tl_entry *entry, union tl_body *body, enum tl_notice_kind kind)
{
    entry->type = TL_ENTRY_NOTICE;
    body->notice = (struct tl_body_notice){(uint8_t)kind, tl_bytes_str("letter"), TL_BYTES_NONE};
}

/* What an agency sends first: 12 CFR 1006.34(c)(2), itemised since the transaction. */
static void validation_of(struct tl_entry *entry, union tl_body *body, const struct tl_due *due)
{
    entry->type = TL_ENTRY_VALIDATION_NOTICE;
    body->validation = (struct tl_body_validation){.itemised_by = TL_ITEMISED_TRANSACTION,
                                                   .itemised_on = due->opened_on,
                                                   .itemised_minor = due->sums.itemised_minor,
                                                   .interest_minor = due->sums.interest_minor,
                                                   .fees_minor = due->sums.fees_minor,
                                                   .paid_minor = due->sums.paid_minor,
                                                   .credits_minor = due->sums.credits_minor,
                                                   .now_minor = due->sums.owed_minor,
                                                   .channel = TL_CHANNEL_LETTER,
                                                   .marks = TL_MARK_DISCLOSED};
}

static void letter_of(struct tl_entry *entry, union tl_body *body, const struct tl_due *due,
                      int32_t pay_by)
{
    if (due->kind == TL_DUE_DEMAND) {
        entry->type = TL_ENTRY_DEMAND_LETTER;
        body->demand = (struct tl_body_demand){due->sums.owed_minor, pay_by};
    } else if (due->kind != TL_DUE_NOTICE) {
        notice_of(entry, body, TL_NOTICE_REMINDER);
    } else if (due->suit) {
        entry->type = TL_ENTRY_LEGAL_NOTICE;
        body->legal_notice =
            (struct tl_body_legal_notice){due->sums.owed_minor, pay_by, TL_BYTES_NONE};
    } else if (due->agency && !due->correction) {
        validation_of(entry, body, due);
    } else {
        notice_of(entry, body, TL_NOTICE_SENT);
    }
}

static void contact_of(struct tl_entry *entry, union tl_body *body, enum tl_way way)
{
    bool mail = way == TL_WAY_MAIL;

    entry->type = TL_ENTRY_CONTACT_ATTEMPT;
    body->contact =
        (struct tl_body_contact){.channel = mail ? TL_CHANNEL_EMAIL : TL_CHANNEL_CALL,
                                 .outcome = mail ? TL_CONTACT_DELIVERED : TL_CONTACT_NO_ANSWER,
                                 .marks = mail ? TL_MARK_OPT_OUT | TL_MARK_DISCLOSED : 0u};
}

void tl_given_put(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                  const char *reference, int32_t pay_by)
{
    uint8_t bytes[1024];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_entry entry = {.case_id = due->case_id, .value_date = due->opened_on};
    union tl_body body;
    struct tl_cell cells[6];

    (void)memset(&body, 0, sizeof body);
    if (way == TL_WAY_LETTERS)
        letter_of(&entry, &body, due, pay_by);
    else
        contact_of(&entry, &body, way);
    TL_CHECK(tl_entry_encode(&buf, &entry, &body));
    cells[0] = tl_cell_text(reference);
    cells[1] = tl_cell_int((int64_t)due->leaf);
    cells[2] = tl_cell_text(tl_way_names[way]);
    cells[3] = tl_cell_text(given->today);
    cells[4] = due->places > 0 ? tl_cell_int(due->place[0]) : tl_cell_text(NULL);
    cells[5] = tl_cell_blob(tl_buf_bytes(&buf));
    (void)tl_db_run(given->db,
                    "INSERT INTO given (reference, leaf, way, given_on, place, entry)"
                    " VALUES (?, ?, ?, ?, ?, ?)",
                    cells, 6);
}
