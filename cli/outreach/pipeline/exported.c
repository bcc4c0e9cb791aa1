/* Tracks exported steps in the member's records. */
#include "exported.h"

#include "exported_step.h"

#include "supposed.h"

#include "base/today.h"

#include "tl/hash.h"

static int64_t last_tick(struct tl_db *db)
{
    return tl_db_number(db, "SELECT coalesce(max(changed), 0) FROM given_claim", NULL, 0, 0);
}

enum tl_status tl_given_open(struct tl_given *given, struct tl_records *records, struct tl_why *why)
{
    given->db = records->db;
    given->since = last_tick(given->db);
    return tl_db_status(given->db, why);
}

void tl_given_begin(struct tl_given *given)
{
    tl_db_begin(given->db);
    given->tick = last_tick(given->db) + 1;
}

enum tl_status tl_given_end(struct tl_given *given, struct tl_why *why)
{
    return tl_records_commit(given->db, why);
}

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

static struct tl_cell case_of(const struct tl_due *due)
{
    return tl_cell_blob(tl_bytes(due->case_id.b, TL_ID_BYTES));
}

static struct tl_cell step_of(const struct tl_due *due)
{
    return mark_of(due, &due->step, SAID_BYTES);
}

static void copy_text(char out[TL_GIVEN_REFERENCE], struct tl_bytes text)
{
    TL_FORMAT_INTO(out, TL_GIVEN_REFERENCE, "%.*s", (int)text.len, (const char *)text.ptr);
}

/* ---- references ---- */

static const char *suffix_of(const char *reference)
{
    const char *day = strchr(reference, '-');
    const char *more = day != NULL ? strchr(day + 1, '-') : NULL;

    return more != NULL ? more : "";
}

uint64_t tl_given_leaf(const char *reference)
{
    return strtoull(reference, NULL, 10);
}

void tl_given_entry_ref(char out[TL_GIVEN_ENTRY_REF], uint64_t leaf, const char *reference,
                        int32_t day)
{
    const struct tl_civil date = tl_date_to_civil(day);

    TL_FORMAT_INTO(out, TL_GIVEN_ENTRY_REF, "work-%llu-%04d%02d%02d%.12s", (unsigned long long)leaf,
                   (int)date.year, (int)date.month, (int)date.day, suffix_of(reference));
}

/* By leaf alone: after a restore, another case's reference may begin with the same leaf. */
uint32_t tl_given_times(struct tl_given *given, const struct tl_due *due, enum tl_way way)
{
    const char *tag = tl_ways[way].tag;
    uint32_t most = 0;

    TL_FEW_ROWS (row, given->db, "SELECT reference FROM given WHERE leaf = ? AND given_on = ?",
                 TL_VALUES((int64_t)due->leaf, given->today)) {
        char reference[TL_GIVEN_REFERENCE];
        const char *more;
        uint32_t times;

        copy_text(reference, tl_row_bytes(row, "reference"));
        more = suffix_of(reference);
        times = (uint32_t)strtoul(more + strspn(more, "-mt"), NULL, 10);
        if (strncmp(more, tag, strlen(tag)) == 0 &&
            (tag[0] != '\0' || strpbrk(more, "mt") == NULL) && times >= most)
            most = times > 0 ? times : 1;
    }
    return most;
}

bool tl_given_same(struct tl_given *given, const struct tl_due *due, const struct tl_hash *said,
                   char reference[TL_GIVEN_REFERENCE])
{
    reference[0] = '\0';
    TL_FIRST_ROW (row, given->db,
                  "SELECT reference FROM given_mark JOIN given USING (reference, leaf)"
                  " WHERE case_id = ? AND given_on = ? AND said = ? AND result IS NULL",
                  TL_VALUES(case_of(due), given->today, mark_of(due, said, SAID_BYTES)))
        copy_text(reference, tl_row_bytes(row, "reference"));
    return reference[0] != '\0';
}

/* ---- what earlier exports did ---- */

bool tl_given_is_for(struct tl_records *records, const char *reference, const struct tl_due *due)
{
    return tl_db_number(records->db,
                        "SELECT count(*) FROM given_claim WHERE reference = ? AND step = ?",
                        TL_VALUES(reference, step_of(due)), 0) > 0;
}

bool tl_given_was_sent(struct tl_given *given, const struct tl_due *due)
{
    return tl_supposed_has_step(given->supposed, due) ||
           tl_db_number(given->db,
                        "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf) JOIN"
                        " given_claim USING (reference, leaf) WHERE case_id = ? AND step = ?"
                        " AND result = 'sent'",
                        TL_VALUES(case_of(due), step_of(due)), 0) > 0;
}

int32_t tl_given_sent_on(struct tl_given *given, const struct tl_due *due)
{
    return (int32_t)tl_db_number(
        given->db,
        "SELECT s.day FROM given_mark JOIN given USING (reference, leaf) JOIN given_claim USING"
        " (reference, leaf) JOIN given_sent s USING (reference) WHERE case_id = ? AND step = ? AND"
        " result = 'sent' ORDER BY s.day DESC",
        TL_VALUES(case_of(due), step_of(due)), TL_DATE_NONE);
}

bool tl_given_came_back(struct tl_given *given, const struct tl_due *due,
                        const struct tl_hash *address)
{
    return tl_db_number(given->db,
                        "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf)"
                        " WHERE case_id = ? AND address = ? AND result = 'returned'",
                        TL_VALUES(case_of(due), mark_of(due, address, ADDRESS_BYTES)), 0) > 0;
}

struct export_matcher {
    struct tl_given *given;
    const struct tl_due *due;
    struct tl_bytes ref; /* of a return on the ledger */
    bool known;
};

/* Rows of 0.2.0 have no claim, and their checksums may cover less of the address. */
static bool match_return(struct export_matcher *m, const struct tl_db_row *row)
{
    const struct tl_cell id = case_of(m->due);

    m->ref = row->cell[0].bytes;
    m->known = false;
    TL_FEW_ROWS (
        found, m->given->db,
        "SELECT reference, leaf, given_on FROM given_mark JOIN given USING (reference, leaf)"
        " JOIN given_claim USING (reference, leaf) WHERE case_id = ? AND address <> 0"
        " AND result IN ('returned', 'excused')",
        &id, 1) {
        char reference[TL_GIVEN_REFERENCE];
        char sent[TL_GIVEN_ENTRY_REF];
        char back[sizeof sent + sizeof TL_GIVEN_BACK];
        int32_t day;

        if (!tl_date_parse(tl_row_bytes(found, "given_on"), &day))
            continue;
        copy_text(reference, tl_row_bytes(found, "reference"));
        tl_given_entry_ref(sent, (uint64_t)tl_row_int(found, "leaf"), reference, day);
        TL_FORMAT(back, "%s" TL_GIVEN_BACK, sent);
        m->known = tl_bytes_eq(m->ref, tl_bytes_str(back));
        if (m->known)
            break;
    }
    return m->known;
}

bool tl_given_knows_returns(struct tl_given *given, const struct tl_due *due, enum tl_way way)
{
    struct export_matcher m = {.given = given, .due = due};

    TL_FEW_ROWS (
        row, given->book,
        "SELECT coalesce(l.ref, '') FROM returned r JOIN leaf l ON l.leaf = r.leaf WHERE"
        " r.case_id = ? AND r.way = ? AND NOT EXISTS (SELECT 1 FROM leaf v WHERE v.case_id ="
        " r.case_id AND v.type = 'VAULT_PUT' AND v.void = 0 AND v.leaf > r.leaf)",
        TL_VALUES(TL_ID_TEXT(&due->case_id), tl_ways[way].in_book))
        if (!match_return(&m, row))
            break;
    return m.known;
}

bool tl_given_overtaken(struct tl_given *given, const struct tl_id *id, const char *reference)
{
    return tl_db_number(
               given->db,
               "SELECT count(*) FROM given_mark m JOIN given g USING (reference, leaf)"
               " WHERE m.case_id = ? AND m.written <> 0 AND EXISTS (SELECT 1 FROM given t"
               " WHERE t.reference = ? AND t.reference <> g.reference AND t.way = g.way"
               " AND (t.given_on < g.given_on OR (t.given_on = g.given_on AND g.result = 'sent')))",
               TL_VALUES(tl_cell_blob(tl_bytes(id->b, TL_ID_BYTES)), reference), 0) > 0;
}

bool tl_given_is_returned(struct tl_given *given, const char *reference)
{
    return tl_db_number(given->db,
                        "SELECT count(*) FROM given WHERE reference = ? AND result IN ('returned', "
                        "'excused')",
                        TL_VALUES(reference), 0) > 0;
}

bool tl_given_named_since(struct tl_given *given, const struct tl_due *due, int32_t day)
{
    return tl_supposed_named_since(given->supposed, due, day) ||
           tl_db_number(given->db,
                        "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf) JOIN"
                        " given_claim USING (reference, leaf) WHERE case_id = ? AND given_on >= ?"
                        " AND step = 0 AND way NOT IN ('calls', 'voice') AND written <> 0"
                        " AND coalesce(result, 'sent') = 'sent'",
                        TL_VALUES(case_of(due), TL_DATE(day)), 0) > 0;
}

enum { WAY, GIVEN_ON, RESULT, WRITTEN, CLAIMED, CHANGED, HELD, TAKER, REFERENCE, LEAF };

struct export_lookup {
    const struct tl_given *given;
    const struct tl_due *due;
    enum tl_way way;
    struct tl_given_status status;
    bool settled; /* a newer row has a result */
};

/* A restore can take the ledger back to before a result, and leave the records as they are. */
static bool is_lost(const struct export_lookup *l, const struct tl_cell *cell)
{
    char reference[TL_GIVEN_REFERENCE];
    char ref[TL_GIVEN_ENTRY_REF];
    int32_t day;

    if (!tl_cell_is(&cell[RESULT], "sent") || !tl_date_parse(cell[GIVEN_ON].bytes, &day))
        return false;
    copy_text(reference, cell[REFERENCE].bytes);
    tl_given_entry_ref(ref, (uint64_t)cell[LEAF].number, reference, day);
    return tl_db_number(l->given->book, "SELECT count(*) FROM leaf WHERE case_id = ? AND ref = ?",
                        TL_VALUES(TL_ID_TEXT(&l->due->case_id), ref), 0) == 0;
}

static enum tl_given_state state_of(const struct export_lookup *l, const struct tl_cell *cell)
{
    bool same_way = tl_cell_is(&cell[WAY], tl_ways[l->way].stored);
    bool today = tl_cell_is(&cell[GIVEN_ON], l->given->today);
    bool answered = cell[RESULT].kind != TL_CELL_NONE;
    bool taken = answered || cell[HELD].number != 0 || cell[WRITTEN].number != 0;

    if (taken && cell[CHANGED].number > l->given->since)
        return TL_GIVEN_RACED;
    if (l->settled)
        return TL_GIVEN_FREE;
    if (answered)
        return is_lost(l, cell) ? TL_GIVEN_LOST : TL_GIVEN_FREE;
    if (same_way && !today && l->way == TL_WAY_CALLS) /* a consumer not reached is called again */
        return TL_GIVEN_FREE;
    if (!taken)
        return TL_GIVEN_FAILED;
    if (cell[HELD].number != 0)
        return TL_GIVEN_CLAIMED;
    return same_way && today && l->given->taker != 0 && cell[TAKER].number == l->given->taker
               ? TL_GIVEN_MINE
               : TL_GIVEN_EXPORTED;
}

static void look(struct export_lookup *l, const struct tl_db_row *row)
{
    enum tl_given_state state = state_of(l, row->cell);

    l->settled = l->settled || row->cell[RESULT].kind != TL_CELL_NONE;
    if (state <= l->status.state)
        return;
    l->status.state = state;
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        if (tl_cell_is(&row->cell[WAY], tl_ways[way].stored))
            l->status.way = (enum tl_way)way;
}

/* Newest first.  Rows of 0.2.0 name their step only by its leaf, and have no order within a day:
 * there a row without a result counts as the newer one. */
struct tl_given_status tl_given_status(struct tl_given *given, const struct tl_due *due,
                                       enum tl_way way)
{
    struct export_lookup looking = {.given = given, .due = due, .way = way};

    if (tl_supposed_has_step(given->supposed, due))
        return (struct tl_given_status){TL_GIVEN_EXPORTED, way};
    TL_FEW_ROWS (
        row, given->db,
        "SELECT * FROM (SELECT way, given_on, result, written, claimed, changed, held, taker,"
        " reference, leaf FROM given_mark JOIN given_claim USING (reference, leaf)"
        " JOIN given USING (reference, leaf) WHERE case_id = ? AND step = ?"
        " UNION ALL SELECT way, given_on, result, coalesce(written, 1), 0, 0, 0, 0,"
        " reference, leaf FROM given LEFT JOIN given_mark USING (reference, leaf)"
        " LEFT JOIN given_claim USING (reference, leaf)"
        " WHERE leaf = ? AND step IS NULL AND (case_id IS NULL OR case_id = ?)) AS export"
        " ORDER BY claimed DESC, given_on DESC, result IS NOT NULL",
        TL_VALUES(case_of(due), step_of(due), (int64_t)due->leaf, case_of(due)))
        look(&looking, row);
    return looking.status;
}

/* ---- claims ---- */

void tl_given_mark(struct tl_given *given, const struct tl_due *due, const char *reference,
                   const struct tl_hash *said, const struct tl_hash *address)
{
    const struct tl_cell claim[] = {tl_cell_text(reference), tl_cell_int((int64_t)due->leaf),
                                    step_of(due), tl_cell_int(given->tick),
                                    tl_cell_int(given->tick)};

    tl_db_put(given->db,
              "INSERT INTO given_mark (reference, leaf, case_id, said, address, made_day, written)"
              " VALUES (?, ?, ?, ?, ?, ?, 0)",
              TL_VALUES(claim[0], claim[1], case_of(due), mark_of(due, said, SAID_BYTES),
                        mark_of(due, address, ADDRESS_BYTES), tl_today()));
    tl_db_put(given->db,
              "INSERT INTO given_claim VALUES (?, ?, ?, ?, ?, 1, 0) ON CONFLICT (reference, leaf)"
              " DO UPDATE SET step = excluded.step, claimed = excluded.claimed,"
              " changed = excluded.changed, held = 1, taker = 0",
              claim, 5);
}

void tl_given_only_named(struct tl_given *given, const struct tl_due *due, const char *reference)
{
    tl_db_put(given->db, "UPDATE given_claim SET step = 0 WHERE reference = ? AND leaf = ?",
              TL_VALUES(reference, (int64_t)due->leaf));
}

void tl_given_claim(struct tl_given *given, const char *reference)
{
    tl_db_put(given->db,
              "UPDATE given_claim SET held = 1, claimed = ?, changed = ? WHERE reference = ?",
              TL_VALUES(given->tick, given->tick, reference));
}

void tl_given_confirm(struct tl_given *given, const char *reference)
{
    const struct tl_cell cells[] = {tl_cell_int(given->taker), tl_cell_int(given->tick),
                                    tl_cell_text(reference)};

    tl_db_put(given->db, "UPDATE given_mark SET written = 1 WHERE reference = ?", cells + 2, 1);
    tl_db_put(given->db,
              "UPDATE given_claim SET held = 0, taker = ?, changed = ? WHERE reference = ?", cells,
              3);
}

void tl_given_release(struct tl_given *given, const char *reference, int64_t claimed)
{
    tl_db_put(given->db, "UPDATE given_claim SET held = 0 WHERE reference = ? AND claimed = ?",
              TL_VALUES(reference, claimed));
}

void tl_given_take_back(struct tl_given *given, const char *reference)
{
    tl_db_put(given->db, "UPDATE given_mark SET written = 0 WHERE reference = ?",
              TL_VALUES(reference));
    tl_db_put(given->db, "UPDATE given_claim SET held = 0 WHERE reference = ?",
              TL_VALUES(reference));
}

void tl_given_excuse(struct tl_given *given, const char *reference)
{
    tl_db_put(given->db, "UPDATE given SET result = 'excused' WHERE reference = ?",
              TL_VALUES(reference));
}

void tl_given_result(struct tl_given *given, const char *reference, const char *result,
                     int32_t sent_on)
{
    struct tl_cell cells[] = {tl_cell_text(result), tl_cell_text(reference)};

    tl_db_put(given->db,
              "UPDATE given SET result = ? WHERE reference = ? AND coalesce(result, '') NOT IN "
              "('returned', 'excused')",
              cells, 2);
    cells[0] = tl_cell_int(given->tick);
    tl_db_put(given->db, "UPDATE given_claim SET held = 0, changed = ? WHERE reference = ?", cells,
              2);
    cells[0] = tl_cell_int(sent_on);
    if (sent_on != TL_DATE_NONE)
        tl_db_put(given->db,
                  "INSERT INTO given_sent (day, reference) VALUES (?, ?) ON CONFLICT (reference)"
                  " DO UPDATE SET day = excluded.day",
                  cells, 2);
}
