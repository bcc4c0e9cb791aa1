/* Keeps checkouts, facts and intended entries in the member's records. */
#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "records/labels.h"

/* ---- an operation ---- */

void tl_card_session_open(struct tl_card_session *k, struct tl_workspace *ws,
                          const struct tl_processor *processor, struct tl_why *why)
{
    struct tl_records *records;

    *k =
        (struct tl_card_session){.ws = ws, .processor = processor, .why = why, .now_s = tl_now_s()};
    k->status = tl_workspace_records(ws, &records, why);
    k->db = records->db;
}

bool tl_card_session_ok(struct tl_card_session *k)
{
    if (k->status == TL_OK)
        k->status = tl_db_status(k->db, k->why);
    return k->status == TL_OK;
}

enum tl_status tl_card_session_end(struct tl_card_session *k)
{
    (void)tl_card_session_ok(k);
    return k->status;
}

void tl_card_session_fail(struct tl_card_session *k, enum tl_status status, const char *field,
                          const char *text)
{
    if (tl_card_session_ok(k))
        k->status = tl_why_field(k->why, status, field, "%s", text);
}

void tl_card_session_commit(struct tl_card_session *k)
{
    if (k->status == TL_OK)
        k->status = tl_records_commit(k->db, k->why);
    else
        tl_db_rollback(k->db);
}

int64_t tl_card_session_write(struct tl_card_session *k, const char *sql,
                              const struct tl_cell *cells, size_t count)
{
    int64_t changed;

    if (!tl_card_session_ok(k))
        return 0;
    tl_db_begin(k->db);
    changed = tl_db_run(k->db, sql, cells, count);
    tl_card_session_commit(k);
    return k->status == TL_OK ? changed : 0;
}

struct tl_json *tl_card_session_texts(struct tl_card_session *k, const char *sql,
                                      const struct tl_cell *cells, size_t count)
{
    struct tl_json *texts = tl_json_array();

    if (tl_card_session_ok(k))
        TL_EACH_ROW (row, k->db, sql, cells, count)
            tl_json_add(texts, tl_json_text(row->cell[0].bytes));
    return texts;
}

void tl_card_session_id(const struct tl_card_session *k, char out[TL_CARD_ID], const char *key,
                        struct tl_bytes more)
{
    const struct tl_records *records = &k->ws->records;
    struct tl_hash hash;

    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), key, more);
    tl_hex(out, tl_bytes(hash.b, (TL_CARD_ID - 1u) / 2u));
}

int32_t tl_card_day(int64_t time_s)
{
    const int32_t day = tl_moment_of(time_s, tl_local_offset_min(time_s)).date;

    return day < tl_today() ? day : tl_today();
}

/* ---- writing ---- */

void tl_checkout_insert(struct tl_card_session *k, const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    const struct tl_cell id = tl_cell_text(checkout->id);

    if (tl_db_run(k->db,
                  "INSERT INTO card_checkout (id, message, debtor, automatic, live, currency,"
                  " made_s) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(id, checkout->message, checkout->debtor, checkout->automatic,
                            checkout->live, c->currency, k->now_s)) != 1)
        return;
    for (size_t i = 0; i < c->shares; i++)
        tl_db_put(
            k->db, "INSERT INTO card_share VALUES (?, ?, ?, ?)",
            TL_VALUES(id, (int64_t)i, TL_ID_TEXT(&c->share[i].case_id), c->share[i].amount_minor));
}

void tl_fact_insert(struct tl_card_session *k, const struct tl_card_fact *fact)
{
    const struct tl_cell kind = tl_cell_int(fact->kind);
    const struct tl_cell object = tl_cell_text(fact->object);
    const struct tl_cell at = tl_cell_int(fact->at_s);
    const struct tl_cell amount = tl_cell_int(fact->amount_minor);
    const struct tl_cell ours = tl_cell_text(fact->ours);
    const struct tl_cell payment = tl_cell_text(fact->payment);
    const struct tl_cell failure = tl_cell_int(fact->failure);
    int64_t changed = tl_db_run(
        k->db, "INSERT INTO card_fact VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        TL_VALUES(kind, object, ours, payment, amount, fact->currency, at, fact->live, failure));

    /* Several events tell of one thing.  Which of them came first must not matter. */
    tl_db_put(k->db, "UPDATE card_fact SET at_s = ? WHERE kind = ? AND object = ? AND at_s > ?",
              TL_VALUES(at, kind, object, at));
    changed += tl_db_run(
        k->db,
        "UPDATE card_fact SET amount_minor = ? WHERE kind = ? AND object = ? AND amount_minor < ?",
        TL_VALUES(amount, kind, object, amount));
    changed += tl_db_run(
        k->db, "UPDATE card_fact SET failure = ? WHERE kind = ? AND object = ? AND failure < ?",
        TL_VALUES(failure, kind, object, failure));
    if (changed > 0)
        tl_db_put(k->db,
                  "UPDATE card_checkout SET due = due + 1 WHERE id = ? OR id IN (SELECT ours FROM"
                  " card_fact WHERE payment = ? AND payment <> '')",
                  TL_VALUES(ours, payment));
}

void tl_checkout_alarm(struct tl_card_session *k, const char *id, const char *text)
{
    (void)tl_card_session_write(k, "UPDATE card_checkout SET alarm = ?, due = due + 1 WHERE id = ?",
                                TL_VALUES(text, id));
}

/* ---- reading ---- */

static void take_checkout(struct tl_checkout *out, const struct tl_db_row *row)
{
    TL_ROW_COPY(out->id, row, "id");
    TL_ROW_COPY(out->message, row, "message");
    out->debtor = (uint8_t)tl_row_int(row, "debtor");
    out->automatic = tl_row_int(row, "automatic") != 0;
    out->live = tl_row_int(row, "live") != 0;
    out->course.currency = (uint16_t)tl_row_int(row, "currency");
    out->made_s = tl_row_int(row, "made_s");
    out->due = tl_row_int(row, "due");
    out->done = tl_row_int(row, "done");
    out->course.aside_minor = tl_row_int(row, "aside_minor");
    TL_ROW_COPY(out->note, row, "note");
    TL_ROW_COPY(out->alarm, row, "alarm");
    TL_ROW_COPY(out->deed, row, "deed");
    out->course.aside_after_minor = tl_row_int(row, "aside_after_minor");
    out->course.seen_refunded_minor = tl_row_int(row, "refunded_minor");
    out->course.seen_posted_minor = tl_row_int(row, "posted_minor");
}

struct facts {
    struct tl_card_fact *item;
    size_t count;
    size_t cap;
};

static void take_fact(struct facts *all, const struct tl_db_row *row)
{
    struct tl_card_fact fact = {.kind = (enum tl_fact_kind)tl_row_int(row, "kind"),
                                .amount_minor = tl_row_int(row, "amount_minor"),
                                .currency = (uint16_t)tl_row_int(row, "currency"),
                                .at_s = tl_row_int(row, "at_s"),
                                .failure = (enum tl_failure)tl_row_int(row, "failure")};

    TL_ROW_COPY(fact.object, row, "object");
    TL_ROW_COPY(fact.payment, row, "payment");
    TL_APPEND(all->item, all->count, all->cap, fact);
}

/* `due` is read first, so a fact that comes meanwhile leaves the checkout due. */
bool tl_checkout_load(struct tl_card_session *k, const char *id, struct tl_checkout *out)
{
    const struct tl_cell cell = tl_cell_text(id);
    struct facts facts = {.item = NULL};

    *out = (struct tl_checkout){.made_s = 0};
    if (!tl_card_session_ok(k))
        return false;
    TL_FIRST_ROW (row, k->db,
                  "SELECT id, message, debtor, automatic, live, currency, made_s, due, done,"
                  " aside_minor, note, alarm, deed, aside_after_minor, refunded_minor, posted_minor"
                  " FROM card_checkout WHERE id = ?",
                  &cell, 1)
        take_checkout(out, row);
    TL_FEW_ROWS (row, k->db,
                 "SELECT case_id, amount_minor FROM card_share WHERE checkout = ? ORDER BY place",
                 &cell, 1) {
        out->course.share[out->course.shares].amount_minor = tl_row_int(row, "amount_minor");
        out->course.shares += tl_cell_to_case(&out->course.share[out->course.shares].case_id,
                                              tl_row_cell(row, "case_id"));
        if (out->course.shares >= TL_CARD_DEBTS_MAX)
            break;
    }
    TL_FEW_ROWS (
        row, k->db,
        "SELECT place, type, undoes, amount_minor, at_s, cause, outcome, leaf FROM card_entry"
        " WHERE checkout = ? ORDER BY number",
        &cell, 1)
        tl_course_append(
            &out->course,
            (struct tl_course_entry){.share = (size_t)tl_row_int(row, "place") % TL_CARD_DEBTS_MAX,
                                     .type = (uint16_t)tl_row_int(row, "type"),
                                     .undoes = (size_t)tl_row_int(row, "undoes"),
                                     .amount_minor = tl_row_int(row, "amount_minor"),
                                     .at_s = tl_row_int(row, "at_s"),
                                     .cause = (enum tl_course_cause)tl_row_int(row, "cause"),
                                     .outcome = (enum tl_course_outcome)tl_row_int(row, "outcome"),
                                     .leaf = (uint64_t)tl_row_int(row, "leaf")});
    TL_FEW_ROWS (
        row, k->db,
        "SELECT kind, object, payment, amount_minor, currency, at_s, failure FROM card_fact"
        " WHERE live"
        " = ? AND (ours = ? OR payment IN (SELECT payment FROM card_fact WHERE ours = ? AND"
        " payment <> ''))",
        TL_VALUES(out->live, cell, cell))
        take_fact(&facts, row);
    tl_course_add_up(&out->course, facts.item, facts.count);
    tl_mem_free(facts.item);
    return tl_card_session_ok(k) && out->id[0] != '\0';
}

void tl_checkout_free(struct tl_checkout *checkout)
{
    tl_mem_free(checkout->course.entry);
    checkout->course.entry = NULL;
}
