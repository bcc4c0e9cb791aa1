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

/* A route or kind that only a later release knows is left out. */
static bool sighting_read(void *record, void *host, const struct tl_db_row *row)
{
    const size_t route = place_of(tl_route_names, TL_ROUTES, tl_row_cell(row, "route"));
    const size_t kind = place_of(kind_names, KINDS, tl_row_cell(row, "kind"));
    struct tl_sighting *s = record;

    (void)host;
    *s = (struct tl_sighting){.route = (enum tl_route)route,
                              .id = tl_cell_chars(tl_row_cell(row, "id")),
                              .kind = (enum tl_sighting_kind)kind,
                              .payment = tl_cell_chars(tl_row_cell(row, "payment")),
                              .day = (int32_t)tl_row_int(row, "day"),
                              .currency = (uint32_t)tl_row_int(row, "currency"),
                              .gross_minor = tl_row_int(row, "gross_minor"),
                              .fee_minor = tl_row_int(row, "fee_minor"),
                              .reference = tl_cell_chars(tl_row_cell(row, "reference")),
                              .deposit = tl_cell_chars(tl_row_cell(row, "deposit")),
                              .named = tl_row_int(row, "named") != 0,
                              .linked = tl_row_int(row, "linked") != 0,
                              .received_minor = tl_row_int(row, "received_minor"),
                              .received_currency = (uint32_t)tl_row_int(row, "received_currency")};
    return route < TL_ROUTES && kind < KINDS &&
           tl_cell_to_case(&s->case_id, tl_row_cell(row, "case_id"));
}

const struct tl_row_reader tl_sighting_reader = {sizeof(struct tl_sighting), sighting_read, NULL};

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
