/* Stores the sightings of payments. */
#include "sightings.h"

#include "labels.h"

#include "tl/stored_values.h"

#define COLUMNS                                                                                    \
    "route, id, kind, case_id, payment, day, currency, gross_minor, fee_minor, reference,"         \
    " deposit, named, linked, received_minor, received_currency"
#define KINDS    3u
#define DEBIT_ID 13u /* letters (autopay/store.h) */

const char *const tl_route_names[TL_ROUTES] = {"bank", "staff",  "api",   "debit",
                                               "card", "import", "books", "agency"};
static const char *const kind_names[KINDS] = {"payment", "reversal", "refund"};

static const char *const steps[] = {
    "CREATE TABLE sighting (route TEXT NOT NULL, id TEXT NOT NULL, kind TEXT NOT NULL,"
    " case_id TEXT NOT NULL, payment TEXT NOT NULL, day INTEGER NOT NULL,"
    " currency INTEGER NOT NULL, gross_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL,"
    " reference TEXT NOT NULL, deposit TEXT NOT NULL, named INTEGER NOT NULL,"
    " linked INTEGER NOT NULL, received_minor INTEGER NOT NULL, received_currency INTEGER NOT NULL,"
    " PRIMARY KEY (route, id, kind, case_id, payment));"
    "CREATE INDEX sighting_case ON sighting (case_id, payment);"
    "CREATE INDEX sighting_day ON sighting (day);"};
static const struct tl_records_part part = {"sightings", steps, TL_COUNT(steps)};

/* A copy runs the parts in the order of their names, so this one follows both that it reads. */
static const char *const bank_steps[] = {
    "INSERT INTO sighting SELECT 'bank', e.id, CASE WHEN e.amount_minor < 0 THEN 'reversal' ELSE"
    " 'payment' END, s.case_id, s.payment, e.booked_on, e.currency, s.amount_minor, 0, '', '', 1,"
    " CASE WHEN e.state = 'recorded' THEN 1 ELSE 0 END, 0, 0 FROM bank_entry e JOIN bank_share s"
    " ON s.entry = e.id WHERE s.choice = 0 AND e.state IN ('posting', 'posted', 'recorded')"
    " ON CONFLICT DO NOTHING;"};
static const struct tl_records_part from_bank = {"sightings_bank", bank_steps, 1};

enum tl_status tl_sightings_need(struct tl_records *records, struct tl_why *why)
{
    enum tl_status status = tl_records_need(records, &part, why);

    if (status == TL_OK && tl_db_has(records->db, "bank_entry"))
        status = tl_records_need(records, &from_bank, why);
    return status;
}

bool tl_sightings_exist(struct tl_db *db)
{
    return tl_db_has(db, "sighting");
}

static struct tl_cell text_cell(const char *text)
{
    return tl_cell_text(text != NULL ? text : "");
}

void tl_sighting_put(struct tl_db *db, const struct tl_sighting *s)
{
    tl_db_put(db,
              "INSERT INTO sighting (" COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
              " ?) ON CONFLICT (route, id, kind, case_id, payment) DO UPDATE SET day ="
              " excluded.day, currency = excluded.currency, gross_minor = excluded.gross_minor,"
              " fee_minor = excluded.fee_minor, reference = excluded.reference, deposit ="
              " excluded.deposit, named = sighting.named | excluded.named, linked = "
              "excluded.linked, received_minor"
              " = excluded.received_minor, received_currency = excluded.received_currency",
              TL_VALUES(tl_route_names[s->route], text_cell(s->id), kind_names[s->kind],
                        TL_ID_TEXT(&s->case_id), text_cell(s->payment), s->day, s->currency,
                        s->gross_minor, s->fee_minor, text_cell(s->reference),
                        text_cell(s->deposit), s->named, s->linked, s->received_minor,
                        s->received_currency));
}

void tl_sighting_drop(struct tl_db *db, enum tl_route route, const char *id)
{
    tl_db_put(db, "DELETE FROM sighting WHERE route = ? AND id = ?",
              TL_VALUES(tl_route_names[route], text_cell(id)));
}

void tl_sightings_drop_payment(struct tl_db *db, const struct tl_id *case_id, const char *payment)
{
    tl_db_put(db, "DELETE FROM sighting WHERE case_id = ? AND payment = ? AND kind = 'payment'",
              TL_VALUES(TL_ID_TEXT(case_id), text_cell(payment)));
}

void tl_sightings_rename(struct tl_db *db, const struct tl_id *case_id, const char *payment,
                         const char *name)
{
    tl_db_put(
        db,
        "UPDATE sighting SET payment = ? WHERE case_id = ? AND payment = ? AND kind = 'payment'",
        TL_VALUES(text_cell(name), TL_ID_TEXT(case_id), text_cell(payment)));
}

static size_t place_of(const char *const *names, size_t count, const struct tl_cell *cell)
{
    size_t at = 0;

    while (at < count && !tl_bytes_eq(cell->bytes, tl_bytes_str(names[at])))
        at++;
    return at;
}

static const char *text_of(const struct tl_cell *cell)
{
    return cell->bytes.len > 0 ? (const char *)cell->bytes.ptr : "";
}

/* A route or kind that only a later release knows is left out. */
static void take(const struct tl_sighting_visitor *visitor, const struct tl_db_row *row)
{
    const size_t route = place_of(tl_route_names, TL_ROUTES, tl_row_cell(row, "route"));
    const size_t kind = place_of(kind_names, KINDS, tl_row_cell(row, "kind"));
    struct tl_sighting s = {.route = (enum tl_route)route,
                            .id = text_of(tl_row_cell(row, "id")),
                            .kind = (enum tl_sighting_kind)kind,
                            .payment = text_of(tl_row_cell(row, "payment")),
                            .day = (int32_t)tl_row_int(row, "day"),
                            .currency = (uint32_t)tl_row_int(row, "currency"),
                            .gross_minor = tl_row_int(row, "gross_minor"),
                            .fee_minor = tl_row_int(row, "fee_minor"),
                            .reference = text_of(tl_row_cell(row, "reference")),
                            .deposit = text_of(tl_row_cell(row, "deposit")),
                            .named = tl_row_int(row, "named") != 0,
                            .linked = tl_row_int(row, "linked") != 0,
                            .received_minor = tl_row_int(row, "received_minor"),
                            .received_currency = (uint32_t)tl_row_int(row, "received_currency")};

    if (route < TL_ROUTES && kind < KINDS &&
        tl_cell_to_case(&s.case_id, tl_row_cell(row, "case_id")))
        visitor->visit(visitor->host, &s);
}

void tl_sightings_where(struct tl_db *db, const char *condition, const struct tl_cell *cells,
                        size_t count, const struct tl_sighting_visitor *visitor)
{
    struct tl_sighting_visitor own = *visitor;
    char sql[768];

    TL_FORMAT(sql, "SELECT " COLUMNS " FROM sighting WHERE %s", condition);
    if (tl_sightings_exist(db))
        TL_EACH_ROW (row, db, sql, cells, count)
            take(&own, row);
}

enum tl_route tl_route_of_name(const char *payment)
{
    if (tl_begins_with(payment, "bank1-"))
        return TL_ROUTE_BANK;
    if (tl_begins_with(payment, TL_BOOKS_PREFIX))
        return TL_ROUTE_BOOKS;
    if (tl_begins_with(payment, TL_CARD_PREFIX))
        return TL_ROUTE_CARD;
    if (tl_begins_with(payment, "TD") && strlen(payment) == DEBIT_ID &&
        strspn(payment, "BCDFGHJKMNPQRSTVWXZ") == DEBIT_ID)
        return TL_ROUTE_DEBIT;
    return TL_ROUTES;
}

void tl_sightings_erase(struct tl_db *db, const struct tl_id *id)
{
    if (tl_sightings_exist(db))
        tl_db_put(db, "UPDATE sighting SET reference = '' WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(id)));
}
