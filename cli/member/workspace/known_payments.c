/* Reads the ledger's payments, and adds what the records know of who has seen them. */
#include "known_payments.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"
#include "records/payers.h"
#include "reporting/commissions.h"
#include "tables/stored_numbers.h"

#include "tl/check.h"
#include "tl/stored_values.h"

#define COLLECTED "c.owner = g.member AND p.received_by <> g.member"
/* What was paid on an invoice that is void now belongs to no invoice in particular.  It takes the
 * first day of an agency's collections, and that of other payments. */
#define PAYMENTS(where)                                                                            \
    "SELECT p.case_id, coalesce(p.payment, ''), p.paid_day, CAST(sum(p.amount_minor) AS BIGINT),"  \
    " max(p.amount_minor), max(p.method), min(p.leaf), max(p.received_by), max(c.currency),"       \
    " coalesce(max(n.customer), p.case_id), max(CASE WHEN c.stage = 'cancelled' THEN 1 ELSE 0"     \
    " END), max(CASE WHEN " COLLECTED " THEN 1 ELSE 0 END) FROM payment p JOIN case_now c ON"      \
    " c.case_id = p.case_id LEFT JOIN name n ON n.case_id = p.case_id CROSS JOIN progress g WHERE" \
    " p.paid_day >= CASE WHEN " COLLECTED                                                          \
    " THEN CAST(? AS BIGINT) ELSE CAST(? AS BIGINT) END" where                                     \
    " GROUP BY p.case_id, p.payment, p.paid_day,"                                                  \
    " CASE WHEN coalesce(p.payment, '') = '' THEN p.entry END"

/* Of a case, a customer, and the case again.  At an agency, two creditors may use one number. */
#define CUSTOMERS_CASES                                                                            \
    "(SELECT CAST(? AS TEXT) UNION SELECT m.case_id FROM name m CROSS JOIN case_now o WHERE"       \
    " m.customer = ? AND o.case_id = m.case_id AND o.owner = (SELECT owner FROM case_now WHERE"    \
    " case_id = ?))"

struct payment_loader {
    struct tl_paid_parts *out;
    struct tl_workspace *ws;
    const struct tl_paid_query *query;
    struct tl_json *payers;
    int64_t remitted_leaf; /* of the last remittance; 0: none; below: not looked up yet */
    struct tl_json *cases; /* whose payments under way count */
    size_t on_ledger;      /* the first parts, which are in order */
};

static int64_t collections_from(const struct tl_paid_query *query)
{
    return (int64_t)query->from_on - (TL_REMIT_DAYS - TL_FAR_DAYS);
}

static void as_collection(struct payment_loader *l, struct tl_known_payment *known)
{
    struct tl_casebook *book = &l->ws->book;

    if (l->remitted_leaf < 0)
        l->remitted_leaf = tl_db_number(book->db,
                                        "SELECT leaf FROM leaf WHERE case_id IS NULL AND type ="
                                        " 'REMITTANCE_SETTLED' ORDER BY leaf DESC LIMIT 1",
                                        NULL, 0, 0);
    known->routes = 1u << TL_ROUTE_AGENCY;
    known->commission_minor = tl_commission_of_payment(book, known->order);
    known->remitted = l->remitted_leaf > known->order;
}

static void take_payment(struct payment_loader *l, const struct tl_db_row *row)
{
    const struct tl_cell *cell = row->cell;
    const bool mine = tl_bytes_eq(cell[7].bytes, tl_bytes_str(tl_workspace_self(l->ws)));
    struct tl_paid_part part = {.currency = (uint32_t)cell[8].number,
                                .known = {.kind = mine ? TL_KNOWN_RECORDED : TL_KNOWN_MEMBER,
                                          .minor = cell[4].number,
                                          .order = cell[6].number,
                                          .on = (int32_t)cell[2].number,
                                          .own_on = (int32_t)cell[2].number,
                                          .named = cell[10].number == 0}};
    uint8_t method = TL_PAY_OTHER;
    enum tl_route route;
    const char *payer;

    if (cell[3].number <= 0)
        part.known.returned_on = (int32_t)tl_db_number(
            l->ws->book.db,
            "SELECT day FROM posting WHERE case_id = ? AND ref = ? AND kind = 'returned_payment'"
            " ORDER BY leaf DESC LIMIT 1",
            cell, 2, 0);
    if (!tl_cell_to_case(&part.case_id, &cell[0]) || part.known.minor <= 0 ||
        (cell[3].number <= 0 && part.known.returned_on == 0))
        return;
    if (!tl_name_find(&tl_pay_method_names, cell[5].bytes, &method))
        method = TL_PAY_OTHER;
    part.name = tl_cell_dup(&cell[1]);
    payer = tl_payer_of(l->payers, (const char *)cell[9].bytes.ptr);
    part.customer = tl_mem_copy(payer, strlen(payer));
    part.known.method = (enum tl_pay_method)method;
    part.known.check = tl_check_number_of(part.name, part.known.method);
    route = mine ? tl_route_of_name(part.name) : TL_ROUTES;
    part.known.routes = route != TL_ROUTES ? 1u << route : 0;
    if (cell[11].number != 0)
        as_collection(l, &part.known);
    TL_APPEND(l->out->part, l->out->count, l->out->cap, part);
}

/* ---- their order ---- */

static int compare(const struct tl_paid_part *part, const struct tl_id *case_id, const char *name)
{
    return TL_BY_KEYS(tl_id_order(&part->case_id, case_id), strcmp(part->name, name));
}

TL_ORDER(by_name, struct tl_paid_part, compare(a, &b->case_id, b->name));
TL_ORDER(by_case, struct tl_paid_part, by_name(a, b), TL_ASC(known.order));

size_t tl_paid_parts_find(const struct tl_paid_parts *parts, const struct tl_id *case_id,
                          const char *name)
{
    const struct tl_paid_part key = {.case_id = *case_id, .name = (char *)name};

    return TL_FIRST_FROM(parts->part, parts->count, by_name, &key);
}

/* ---- payments that are under way ---- */

/* A debit whose day has come counts as if it were posted, whenever the next run is. */
#define DEBIT_IS_DUE                                                                               \
    "state = " SQL_DEBIT_SENT " AND (posted = 0 OR synced <> version) AND settle_on <= ?"
/* A program that was killed leaves these behind, and the next one sends them without asking. */
#define BANK_INTENDS                                                                               \
    " FROM sighting s JOIN bank_entry e ON e.id = s.id WHERE s.route || '' = 'bank' AND s.kind ="  \
    " 'payment' AND s.linked = 0 AND e.state = 'posting'"
#define CARD_INTENDS                                                                               \
    " FROM card_share s JOIN card_entry e ON e.checkout = s.checkout AND e.place = s.place WHERE"  \
    " e.outcome = 0 AND e.cause = 0"

/* Their routes post them, because returns and refunds need those entries. */
static void load_started(struct payment_loader *l, const char *hex)
{
    const enum tl_pay_method said = l->query->method;
    struct tl_paid_part part = {.name = NULL};

    TL_CHECK(tl_unhex(part.case_id.b, TL_ID_BYTES, hex));
    TL_FEW_ROWS (
        row, l->ws->records.db,
        "SELECT 'debit' AS route, id AS name, amount_minor, settle_on AS day FROM debit WHERE"
        " case_id = ? AND " DEBIT_IS_DUE
        " UNION ALL SELECT 'bank', s.payment, s.gross_minor, s.day" BANK_INTENDS
        " AND s.case_id = ?"
        " UNION ALL SELECT 'card', '" TL_CARD_PREFIX "' || e.checkout, e.amount_minor,"
        " e.at_s / 86400" CARD_INTENDS " AND s.case_id = ?"
        " UNION ALL SELECT 'card', '" TL_CARD_PREFIX "' || c.id, s.amount_minor, c.made_s / 86400"
        " FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE s.case_id = ? AND"
        " c.state = " SQL_COURSE_PENDING " AND ? = 1 AND NOT EXISTS (SELECT 1 FROM card_entry e"
        " WHERE e.checkout = c.id)",
        TL_VALUES(hex, said == TL_PAY_DIRECT_DEBIT ? TL_DATE_MAX : tl_today(), hex, hex, hex,
                  said == TL_PAY_CARD)) {
        const struct tl_paid_parts posted = {.part = l->out->part, .count = l->on_ledger};
        const char *name = tl_cell_chars(tl_row_cell(row, "name"));
        const size_t at = tl_paid_parts_find(&posted, &part.case_id, name);
        const bool debit = tl_cell_is(tl_row_cell(row, "route"), "debit");
        const bool card = tl_cell_is(tl_row_cell(row, "route"), "card");

        if (at < posted.count && compare(&posted.part[at], &part.case_id, name) == 0)
            continue;
        TL_FIRST_ROW (debt, l->ws->book.db,
                      "SELECT c.currency, coalesce(n.customer, c.case_id) AS customer FROM case_now"
                      " c LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id = ?",
                      TL_VALUES(hex)) {
            const char *customer = tl_cell_chars(tl_row_cell(debt, "customer"));

            part.name = tl_text_copy(name);
            part.customer = tl_text_copy(tl_payer_of(l->payers, customer));
            part.currency = (uint32_t)tl_row_int(debt, "currency");
            part.started = debit || card;
            part.known = (struct tl_known_payment){.method = debit  ? TL_PAY_DIRECT_DEBIT
                                                             : card ? TL_PAY_CARD
                                                                    : TL_PAY_OTHER,
                                                   .routes = 1u << (debit  ? TL_ROUTE_DEBIT
                                                                    : card ? TL_ROUTE_CARD
                                                                           : TL_ROUTE_BANK),
                                                   .minor = tl_row_int(row, "amount_minor"),
                                                   .order = INT64_MAX,
                                                   .on = (int32_t)tl_row_int(row, "day"),
                                                   .named = true};
            TL_APPEND(l->out->part, l->out->count, l->out->cap, part);
        }
    }
}

/* ---- sightings ---- */

/* Payments without a name are told apart by their amounts, and each takes one row of a route. */
static struct tl_paid_part *part_of(const struct tl_paid_parts *parts, const struct tl_sighting *s)
{
    for (size_t at = tl_paid_parts_find(parts, &s->case_id, s->payment);
         at < parts->count && compare(&parts->part[at], &s->case_id, s->payment) == 0; at++) {
        const struct tl_known_payment *k = &parts->part[at].known;

        if (s->payment[0] != '\0' ||
            (k->minor == s->gross_minor && (k->routes >> s->route & 1u) == 0))
            return &parts->part[at];
    }
    return NULL;
}

static void take_sighting(const struct payment_loader *l, const struct tl_sighting *s)
{
    struct tl_paid_part *part = part_of(l->out, s);

    /* A guest records its payments through this office too, but no route of ours has seen them. */
    if (part == NULL || (part->known.kind == TL_KNOWN_MEMBER && !s->linked))
        return;
    part->known.routes |= 1u << s->route;
    if (!s->linked)
        part->known.named = part->known.named && s->named;
    if (part->known.check == 0)
        part->known.check = tl_check_number_of(
            s->reference, s->route == TL_ROUTE_BANK ? TL_PAY_CHECK : part->known.method);
    if (s->route != l->query->route || part->own_id != NULL)
        return;
    part->own_id = tl_mem_copy(s->id, strlen(s->id));
    part->own_minor = s->gross_minor;
    part->linked = s->linked;
    part->known.own_on = s->day;
}

static void load_sightings(struct payment_loader *l, const struct tl_paid_query *query)
{
    const struct tl_paid_part *part = l->out->part;
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cell = tl_cell_int(collections_from(query));

    if (query->case_id == NULL && l->out->count > 0)
        TL_SIGHTINGS_WHERE (s, l->ws->records.db, "kind = 'payment' AND day >= ?", &cell, 1)
            take_sighting(l, s);
    for (size_t i = 0; query->case_id != NULL && i < l->out->count; i++) {
        if (i > 0 && memcmp(part[i].case_id.b, part[i - 1u].case_id.b, TL_ID_BYTES) == 0)
            continue;
        cell = tl_cell_case(hex, &part[i].case_id);
        TL_SIGHTINGS_WHERE (s, l->ws->records.db, "kind = 'payment' AND case_id = ?", &cell, 1)
            take_sighting(l, s);
    }
}

/* `alone`: the query's debt counts, whatever its customer. */
static void load_customer(struct payment_loader *l, const char *customer, bool alone)
{
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(l->query->case_id));
    struct tl_cell cells[] = {tl_cell_int(collections_from(l->query)),
                              tl_cell_int(l->query->from_on), alone ? id : tl_cell_text(""),
                              tl_cell_text(customer), id};

    TL_EACH_ROW (row, l->ws->book.db, PAYMENTS(" AND p.case_id IN " CUSTOMERS_CASES), cells, 5)
        take_payment(l, row);
    cells[1] = tl_cell_int(l->query->currency);
    if (l->query->currency != 0)
        TL_EACH_ROW (
            row, l->ws->book.db,
            "SELECT case_id FROM case_now WHERE currency = ? AND case_id IN " CUSTOMERS_CASES,
            cells + 1, 4)
            tl_json_add(l->cases, tl_json_text(tl_row_bytes(row, "case_id")));
}

static void load_payer(struct payment_loader *l)
{
    const char *customer = l->query->customer != NULL ? l->query->customer : "";
    struct tl_json *others = tl_payer_others(l->payers, customer);

    load_customer(l, customer, tl_json_count(others) == 0);
    TL_EACH_ITEM (item, others)
        load_customer(l, tl_json_chars(item), false);
    tl_json_free(others);
}

void tl_paid_parts_load(struct tl_paid_parts *out, struct tl_workspace *ws,
                        const struct tl_paid_query *query)
{
    struct payment_loader l = {.out = out,
                               .ws = ws,
                               .query = query,
                               .payers = tl_payers_load(&ws->records, query->case_id),
                               .remitted_leaf = -1,
                               .cases = tl_json_array()};

    if (query->case_id == NULL) {
        TL_EACH_ROW (row, ws->book.db, PAYMENTS(" AND p.paid_day BETWEEN ? AND ?"),
                     TL_VALUES(collections_from(query), query->from_on, collections_from(query),
                               TL_DATE_MAX))
            take_payment(&l, row);
    } else {
        load_payer(&l);
    }
    if (query->route == TL_ROUTE_IMPORT)
        TL_EACH_ROW (row, ws->records.db,
                     "SELECT case_id FROM debit WHERE " DEBIT_IS_DUE
                     " UNION SELECT s.case_id" BANK_INTENDS " UNION SELECT s.case_id" CARD_INTENDS,
                     TL_VALUES(tl_today()))
            tl_json_add(l.cases, tl_json_text(tl_row_bytes(row, "case_id")));
    TL_SORT(out->part, out->count, by_case);
    l.on_ledger = out->count;
    TL_EACH_ITEM (id, l.cases)
        load_started(&l, tl_json_chars(id));
    if (out->count > l.on_ledger)
        TL_SORT(out->part, out->count, by_case);
    load_sightings(&l, query);
    tl_json_free(l.cases);
    tl_json_free(l.payers);
}

void tl_paid_parts_free(struct tl_paid_parts *parts)
{
    for (size_t i = 0; i < parts->count; i++) {
        tl_mem_free(parts->part[i].name);
        tl_mem_free(parts->part[i].customer);
        tl_mem_free(parts->part[i].own_id);
    }
    tl_mem_free(parts->part);
    *parts = (struct tl_paid_parts){.count = 0};
}

/* ---- whole payments ---- */

TL_ORDER(by_payment, struct tl_paid_part, TL_ASC(known.on), TL_ASC(currency), TL_ASC(known.kind),
         TL_ASC(known.returned_on), TL_ASC(name));

int tl_paid_part_order(const void *left, const void *right)
{
    const struct tl_paid_part *a = *(struct tl_paid_part *const *)left;
    const struct tl_paid_part *b = *(struct tl_paid_part *const *)right;

    return TL_BY_KEYS(by_payment(a, b), TL_ASC(known.order));
}

bool tl_paid_parts_belong(const struct tl_paid_part *a, const struct tl_paid_part *b)
{
    return a->name[0] != '\0' && by_payment(a, b) == 0;
}

struct tl_known_payment tl_paid_parts_whole(struct tl_paid_part *const *part, size_t count)
{
    struct tl_known_payment whole = part[0]->known;

    for (size_t i = 1; i < count && whole.minor <= TL_AMOUNT_MAX; i++) {
        whole.minor += part[i]->known.minor;
        whole.commission_minor += part[i]->known.commission_minor;
        whole.routes |= part[i]->known.routes;
        whole.named = whole.named || part[i]->known.named;
    }
    return whole;
}
