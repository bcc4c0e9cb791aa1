/* Keeps an imported row from posting a payment that the ledger has from another route. */
#include "private.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/payers.h"

#include "tl/basics.h"

#define IMPORT_BIT (1u << TL_ROUTE_IMPORT)

static bool makes_payments(const struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++)
            if (map->events[i].entry[k].type->code == TL_ENTRY_PAYMENT)
                return true;
    return false;
}

static bool has_other_routes(struct tl_db *db)
{
    return tl_db_any(db, "debit") || tl_db_any(db, "card_share") || tl_db_any(db, "bank_entry") ||
           tl_db_any(db, "sighting");
}

TL_POINTER_ORDER(by_customer, struct tl_paid_part, TL_ASC(customer), tl_paid_part_order(&a, &b));
TL_POINTER_ORDER(by_customer_and_day, struct tl_paid_part, TL_ASC(customer), TL_ASC(known.on));

enum tl_status tl_row_sighted_open(struct tl_row_sighted *s, struct tl_workspace *ws,
                                   const struct tl_map *map, bool sends, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};
    enum tl_status status = sends && makes_payments(map)
                                ? tl_payments_lock_all(&s->lock, ws, TL_LOCK_PATIENTLY, why)
                                : TL_OK;

    if (status != TL_OK)
        return status;
    s->paid_before = tl_db_any(ws->records.db, "paid_before");
    if (!makes_payments(map) || !(s->paid_before || has_other_routes(ws->records.db)))
        return TL_OK;
    status = tl_workspace_book_if_any(ws, &book, &absent, why);
    if (status != TL_OK || book == NULL)
        return status != TL_OK
                   ? status
                   : tl_why_set(why, TL_ERR_IO,
                                "cannot compare its payments with recorded ones: %s", absent.text);
    s->ws = ws;
    tl_paid_parts_load(&s->parts, ws,
                       &(struct tl_paid_query){.route = TL_ROUTE_IMPORT, .from_on = TL_DATE_MIN});
    s->order =
        (struct tl_paid_part **)tl_mem_new(s->parts.count + 1u, sizeof(struct tl_paid_part *));
    s->taken = tl_mem_new(s->parts.count + 1u, sizeof *s->taken);
    s->known = tl_mem_new(TL_KNOWN_MAX, sizeof *s->known);
    for (size_t i = 0; i < s->parts.count; i++)
        if (s->parts.part[i].known.routes != 0)
            s->order[s->count++] = &s->parts.part[i];
    TL_SORT(s->order, s->count, by_customer);
    return tl_databases_status(book, ws->records.db, why);
}

/* ---- one row ---- */

struct row {
    struct tl_payment_report report;
    struct tl_id case_id;
    char id[TL_ID_TEXT_BYTES];
    char customer[TL_VAULT_VALUE_MAX + 1u];
    size_t from; /* in `order`: the customer's, from the oldest that is near enough */
    size_t count;
};

static void take_payer(const struct tl_row_sighted *s, struct row *r, const struct tl_id *case_id)
{
    struct tl_json *payers = tl_payers_load(&s->ws->records, case_id);
    const char *payer = tl_payer_of(payers, r->customer);

    if (payer != r->customer)
        TL_COPY(r->customer, payer);
    tl_json_free(payers);
}

static size_t first_of(const struct tl_row_sighted *s, const struct row *r)
{
    const struct tl_paid_part *key = &(struct tl_paid_part){
        .customer = (char *)r->customer, .known.on = r->report.on - TL_REMIT_DAYS};

    return TL_FIRST_FROM(s->order, s->count, by_customer_and_day, &key);
}

/* False: the row is no payment, or the ledger has it under its own name. */
static bool read_row(const struct tl_row_sighted *s, const struct tl_map_made *made, struct row *r)
{
    struct tl_entry entry;
    union tl_body body;
    struct tl_bytes own;
    struct tl_hash hash;
    char name[TL_EXT_REF_MAX + TL_ID_TEXT_BYTES + 1u];
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cell;
    size_t at;

    if (made->type->code != TL_ENTRY_PAYMENT ||
        tl_entry_decode(&entry, &body, NULL, made->bytes) != TL_OK)
        return false;
    own = body.payment.payment.len > 0 ? body.payment.payment : entry.ext_ref;
    TL_FORMAT(name, "%.*s", (int)own.len, own.len > 0 ? (const char *)own.ptr : "");
    at = tl_paid_parts_find(&s->parts, &made->case_id, name);
    if (at < s->parts.count && strcmp(s->parts.part[at].name, name) == 0 &&
        memcmp(s->parts.part[at].case_id.b, made->case_id.b, TL_ID_BYTES) == 0)
        return false;
    r->case_id = made->case_id;
    r->report = (struct tl_payment_report){.route = TL_ROUTE_IMPORT,
                                           .method = (enum tl_pay_method)body.payment.method,
                                           .minor = body.payment.amount_minor,
                                           .on = made->date,
                                           .has_id = true,
                                           .owed = true,
                                           .settles = true};
    r->report.check = tl_check_number_of(name, r->report.method);
    cell = tl_cell_case(hex, &made->case_id);
    TL_FORMAT_INTO(name + strlen(name), sizeof name - strlen(name), "@%s", hex);
    tl_records_derive(&hash, tl_bytes(s->ws->records.key.b, sizeof s->ws->records.key.b),
                      "sighting", tl_bytes_str(name));
    tl_hex(r->id, tl_bytes(hash.b, TL_ID_BYTES));
    TL_COPY(r->customer, hex);
    TL_FIRST_ROW (found, s->ws->book.db,
                  "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL", &cell, 1)
        TL_ROW_COPY(r->customer, found, "customer");
    take_payer(s, r, &made->case_id);
    return true;
}

/* A row is one invoice's, so it meets each part by itself; a sum finds a whole payment.  True: an
 * earlier import has linked this row. */
static bool gather(struct tl_row_sighted *s, struct row *r)
{
    r->from = first_of(s, r);
    for (r->count = 0; r->from + r->count < s->count && r->count < TL_KNOWN_MAX; r->count++) {
        const struct tl_paid_part *part = s->order[r->from + r->count];

        if (strcmp(part->customer, r->customer) != 0 || part->known.on > r->report.on + TL_FAR_DAYS)
            break;
        if (part->own_id != NULL && strcmp(part->own_id, r->id) == 0)
            return true;
        s->known[r->count] = part->known;
        s->known[r->count].tie = memcmp(part->case_id.b, r->case_id.b, TL_ID_BYTES) == 0
                                     ? TL_TIED_BY_INVOICE
                                     : TL_TIED_ELSEWHERE;
    }
    return false;
}

static void take(struct tl_row_sighted *s, const struct row *r, const struct tl_payment_fit *fit)
{
    for (size_t i = 0; i < r->count; i++) {
        struct tl_paid_part *part = s->order[r->from + i];

        if (!tl_payment_fit_has(fit, i))
            continue;
        part->known.routes |= IMPORT_BIT;
        part->known.own_on = r->report.on;
        part->own_id = tl_mem_copy(r->id, strlen(r->id));
        s->taken[r->from + i] = true;
    }
    s->links++;
}

static enum tl_status refuse(const struct tl_row_sighted *s, const struct row *r,
                             const struct tl_payment_fit *fit, struct tl_why *why)
{
    size_t at = 0;

    while (!tl_payment_fit_has(fit, at))
        at++;
    return tl_why_set(why, TL_ERR_REFUSED,
                      "it may be the payment '%s' of %s, which is recorded already; if it is "
                      "another one, record it by hand",
                      s->order[r->from + at]->name, TL_DATE(s->known[at].on));
}

static enum tl_status judge(struct tl_row_sighted *s, const struct row *r,
                            struct tl_map_result *result)
{
    struct tl_payment_verdict verdict;

    tl_same_payment(&verdict, &r->report, s->known, r->count);
    if (verdict.kind == TL_PAYMENT_NEW && s->paid_before &&
        tl_paid_before_holds(s->ws->records.db, &r->case_id, r->report.on, r->report.minor))
        return tl_why_set(&result->why, TL_ERR_REFUSED,
                          "the debt was imported later and partly paid, so its open amount should "
                          "already allow for this payment; if it does not, record it by hand");
    if (verdict.kind == TL_PAYMENT_NEW)
        return TL_OK;
    if (verdict.kind != TL_PAYMENT_SAME || verdict.fit[0].minor != r->report.minor ||
        result->count > 1)
        return refuse(s, r, &verdict.fit[0], &result->why);
    take(s, r, &verdict.fit[0]);
    s->skipped = true;
    return TL_OK;
}

enum tl_status tl_row_sighted_check(struct tl_row_sighted *s, struct tl_map_result *result)
{
    const bool needed = s->ws != NULL && (s->count > 0 || s->paid_before);
    enum tl_status status = TL_OK;

    s->skipped = false;
    for (uint32_t i = 0; i < result->count && status == TL_OK && needed; i++) {
        struct row r;

        if (!read_row(s, &result->made[i], &r))
            continue;
        s->skipped = gather(s, &r);
        if (!s->skipped)
            status = judge(s, &r, result);
        if (s->skipped) {
            result->count = result->texts = 0;
            result->skipped = true;
        }
    }
    return status;
}

enum tl_status tl_row_sighted_keep(const struct tl_row_sighted *s, struct tl_why *why)
{
    if (s->links == 0)
        return TL_OK;
    tl_db_begin(s->ws->records.db);
    for (size_t i = 0; i < s->count; i++)
        if (s->taken[i])
            tl_sighting_put(s->ws->records.db,
                            &(struct tl_sighting){.route = TL_ROUTE_IMPORT,
                                                  .id = s->order[i]->own_id,
                                                  .case_id = s->order[i]->case_id,
                                                  .payment = s->order[i]->name,
                                                  .day = s->order[i]->known.own_on,
                                                  .currency = s->order[i]->currency,
                                                  .gross_minor = s->order[i]->known.minor,
                                                  .named = true,
                                                  .linked = true});
    return tl_records_commit(s->ws->records.db, why);
}

void tl_row_sighted_free(struct tl_row_sighted *s)
{
    tl_payments_unlock(&s->lock);
    tl_paid_parts_free(&s->parts);
    tl_mem_free((void *)s->order);
    tl_mem_free(s->known);
    tl_mem_free(s->taken);
}
