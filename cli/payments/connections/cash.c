/* Makes the ledger's payments equal those of the books.
 *
 * A payment has a part on each invoice that it pays, and one on a case of its own for what is not
 * applied.  The parts are named after the vendor's id and day, so the ledger itself says what is
 * left to do after a crash or a restore.  A payment that another route has recorded is linked, and
 * never changed from here. */
#include "private.h"

#include "actions/move_payment.h"
#include "base/mem.h"
#include "base/tell.h"
#include "import/import.h"
#include "workspace/known_payments.h"

#include <strings.h>

#define BATCH     1024u
#define NAME_TEXT (TL_EXT_REF_MAX + 1u)
#define CHECK_MAX 15u

struct part {
    struct tl_id case_id;
    size_t place;  /* of its row; TL_POLL_NONE: the books have none of it there now */
    int64_t minor; /* as the books have it */
    bool open;     /* the ledger has its case */
    bool stands;   /* and the payment, or it was returned */
    size_t names;  /* that the payment has had on this case */
};

struct cash_receipts {
    struct tl_poll *p;
    struct tl_db *db;
    struct tl_batch batch;
    struct tl_json *recorded; /* after a restore: under each stem, an array of cases */
    bool deferred;
    bool fits;
};

struct payment {
    struct cash_receipts *k;
    struct tl_mirror_row *row;
    char stem[TL_POLL_STEM_TEXT];
    char dated[TL_POLL_STEM_TEXT + 12u]; /* how the names of the right parts begin */
    int32_t on;
    enum tl_pay_method method;
    int64_t minor;
    struct part *part;
    size_t parts;
    size_t cap;
    struct part *current;
    bool linked;
    bool twin;                   /* it may be one of ours, until staff answer */
    bool recorded;               /* some part is or was on the ledger */
    int64_t stood_minor;         /* on the ledger, before this poll */
    const struct part *reversed; /* the last part that this poll reverses; or NULL */
};

static enum tl_pay_method method_of(const char *text)
{
    static const struct {
        const char *word;
        enum tl_pay_method method;
    } words[] = {{"card", TL_PAY_CARD}, {"check", TL_PAY_CHECK},       {"cheque", TL_PAY_CHECK},
                 {"cash", TL_PAY_CASH}, {"transfer", TL_PAY_TRANSFER}, {"wire", TL_PAY_TRANSFER}};

    /* At the start of a word only: "ECheck" is none of these. */
    for (size_t i = 0; i < TL_COUNT(words); i++)
        for (const char *at = text; *at != '\0'; at++)
            if ((at == text || at[-1] == ' ' || at[-1] == '_') &&
                strncasecmp(at, words[i].word, strlen(words[i].word)) == 0)
                return words[i].method;
    return TL_PAY_OTHER;
}

/* Any other reference is the bookkeeper's own text. */
static const char *check_of(const struct payment *y)
{
    const char *number = y->row->record.number;

    return strlen(number) <= CHECK_MAX && tl_check_number_of(number, y->method) != 0 ? number : "";
}

static void sight(const struct payment *y, struct tl_sighting sighting)
{
    sighting.route = TL_ROUTE_BOOKS;
    sighting.id = y->stem;
    sighting.day = sighting.kind == TL_SIGHTED_REVERSAL && sighting.linked ? y->k->p->today : y->on;
    sighting.currency = y->row->record.currency;
    sighting.reference = check_of(y);
    sighting.named = true;
    if (sighting.kind == TL_SIGHTED_PAYMENT && sighting.linked) /* it was entered again */
        tl_db_put(y->k->db,
                  "DELETE FROM sighting WHERE case_id = ? AND payment = ? AND route || '' = 'books'"
                  " AND kind = 'reversal' AND linked = 1",
                  TL_VALUES(TL_ID_TEXT(&sighting.case_id), sighting.payment));
    tl_sighting_put(y->k->db, &sighting);
}

/* ---- the parts ---- */

static struct part *part_on(struct payment *y, const struct tl_id *case_id)
{
    for (size_t i = 0; i < y->parts; i++)
        if (memcmp(y->part[i].case_id.b, case_id->b, TL_ID_BYTES) == 0)
            return &y->part[i];
    y->part = tl_mem_grow(y->part, &y->cap, y->parts + 1u, sizeof *y->part);
    y->part[y->parts] = (struct part){.case_id = *case_id, .place = TL_POLL_NONE};
    return &y->part[y->parts++];
}

static void want(struct payment *y, size_t place, int64_t minor)
{
    const struct tl_poll *p = y->k->p;
    const struct tl_mirror_row *row = place != TL_POLL_NONE ? &p->items.rows.at[place] : NULL;
    struct part *part;

    y->minor += minor;
    if (row == NULL || !row->bound || minor == 0 ||
        row->record.currency != y->row->record.currency ||
        (row->record.state != TL_BOOKS_POSTED && row->record.state != TL_BOOKS_WRITTEN_OFF))
        return;
    part = part_on(y, &row->case_id);
    part->place = place;
    part->minor += minor;
    part->open = tl_poll_has_case(p, row);
    y->k->deferred = y->k->deferred || !part->open;
}

static void parts_find(struct payment *y, size_t place)
{
    const struct tl_books_record *record = &y->row->record;
    const struct tl_json *cases = tl_json_get(y->k->recorded, y->stem);

    for (size_t i = 0; record->state == TL_BOOKS_POSTED && i < tl_json_count(record->shares); i++) {
        const struct tl_books_share share = tl_books_share_at(record->shares, i);

        want(y, tl_poll_invoice(y->k->p, share.invoice_id), share.amount_minor);
    }
    /* What was unapplied and has been refunded since has come in all the same. */
    if (y->row->bound && record->state == TL_BOOKS_POSTED)
        want(y, place, tl_greater(record->total_minor - y->minor, record->open_minor));
    else
        want(y, place, -tl_mirror_open(record));
    TL_SIGHTINGS_WHERE (sighting, y->k->db, "route = 'books' AND id = ?", TL_VALUES(y->stem)) {
        if (sighting->linked)
            y->linked = y->linked || sighting->kind == TL_SIGHTED_PAYMENT;
        else
            (void)part_on(y, &sighting->case_id);
    }
    TL_EACH_ITEM (item, cases) {
        struct tl_id id;

        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(item)))
            (void)part_on(y, &id);
    }
}

/* ---- entries ---- */

static void entry_add(const struct payment *y, struct tl_entry entry, const void *body)
{
    y->k->fits = y->k->fits && tl_batch_add_entry(&y->k->batch, &entry, body, 1);
}

/* The books do not say that a check bounced, so no fee or letter may follow.  A twin may be
 * recorded again for its own day, and must then never have counted twice. */
static void reverse(const struct payment *y, const char *name, int64_t minor)
{
    const struct tl_id id = y->current->case_id;

    sight(y,
          (struct tl_sighting){
              .kind = TL_SIGHTED_REVERSAL, .case_id = id, .payment = name, .gross_minor = minor});
    entry_add(
        y,
        (struct tl_entry){.type = TL_ENTRY_PAYMENT_REVERSAL,
                          .case_id = id,
                          .value_date = y->twin ? y->on : y->k->p->today,
                          .ext_ref = tl_bytes_str(name)},
        &(struct tl_body_reversal){.payment = tl_bytes_str(name), .reason = TL_REVERSAL_ERROR});
    y->k->p->count.reversals++;
}

/* A row has a part's name, its amount, and what stands of it. */
static void recorded_take(struct payment *y, const struct tl_db_row *row)
{
    struct part *part = y->current;
    char name[NAME_TEXT];
    bool right;

    TL_ROW_COPY(name, row, "payment");
    right = !part->stands && row->cell[1].number == part->minor &&
            strncmp(name, y->dated, strlen(y->dated)) == 0;
    /* It has moved to a debt that was written off, and a restore has lost that link. */
    if (row->cell[2].number > 0 && tl_ends_with(name, TL_MOVED_SUFFIX)) {
        sight(y, (struct tl_sighting){.case_id = part->case_id,
                                      .payment = name,
                                      .gross_minor = row->cell[1].number,
                                      .linked = true});
        y->linked = true;
        return;
    }
    y->recorded = true;
    part->names++;
    y->stood_minor += row->cell[2].number;
    if (row->cell[2].number > 0 && !right) {
        reverse(y, name, row->cell[1].number);
        y->reversed = part;
    }
    if (row->cell[2].number > 0 && right)
        sight(y, (struct tl_sighting){
                     .case_id = part->case_id, .payment = name, .gross_minor = part->minor});
    if (row->cell[2].number <= 0) /* the bank may have returned it, and the books not yet */
        right = part->minor > 0 &&
                tl_db_number(y->k->p->book->db,
                             "SELECT 1 FROM posting WHERE case_id = ? AND ref = ? AND kind ="
                             " 'returned_payment'",
                             TL_VALUES(TL_ID_TEXT(&part->case_id), name), 0) != 0;
    part->stands = part->stands || right;
}

/* The books no longer have the payment, so their balances include its return, whichever route
 * records that.  A link ends, so that the payment can be entered there again. */
static void gone_note(const struct payment *y)
{
    struct tl_json *parts = tl_json_array();

    /* The outbox follows what becomes of card payments and debits. */
    TL_SIGHTINGS_WHERE (sighting, y->k->db, "route = 'books' AND id = ? AND kind = 'payment'",
                        TL_VALUES(y->stem)) {
        const enum tl_route route = tl_route_of_name(sighting->payment);

        if (route == TL_ROUTE_CARD || route == TL_ROUTE_DEBIT)
            continue;
        tl_json_add(
            parts,
            TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(sighting->case_id.b, TL_ID_BYTES))),
                      TL_STR("payment", sighting->payment),
                      TL_INT("minor", sighting->gross_minor)));
    }
    if (y->linked)
        tl_sighting_drop(y->k->db, TL_ROUTE_BOOKS, y->stem);
    TL_EACH_ITEM (one, parts) {
        struct tl_sighting row = {.kind = TL_SIGHTED_REVERSAL,
                                  .payment = tl_json_get_str(one, "payment"),
                                  .gross_minor = tl_json_get_int(one, "minor"),
                                  .linked = y->linked};

        if (tl_unhex(row.case_id.b, TL_ID_BYTES, tl_json_get_str(one, "case")))
            sight(y, row);
    }
    tl_json_free(parts);
}

static void wrong_parts_reverse(struct payment *y)
{
    TL_TEXT(pattern, "%s%%", y->stem);

    for (size_t i = 0; i < y->parts; i++) {
        y->current = &y->part[i];
        TL_FEW_ROWS (
            row, y->k->p->book->db,
            "SELECT payment, max(amount_minor), CAST(sum(amount_minor) AS BIGINT) FROM payment"
            " WHERE case_id = ? AND payment LIKE ? GROUP BY payment ORDER BY payment",
            TL_VALUES(TL_ID_TEXT(&y->part[i].case_id), pattern))
            recorded_take(y, row);
    }
}

static int64_t unexplained_of(const struct tl_listing *listing)
{
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];

    return tl_listing_solve(listing, unexplained);
}

/* A payment from before the connection may be in the case's first amount, or in a list that the
 * case keeps no longer.  So it is recorded only where it explains a decrease. */
static bool explains(const struct payment *y, const struct part *part)
{
    struct tl_poll *p = y->k->p;
    struct tl_poll_extra *extra = &p->items.extra[part->place];
    const struct tl_body_listed row = {.open_minor =
                                           tl_mirror_open(&p->items.rows.at[part->place].record),
                                       .due_on = TL_DATE_NONE,
                                       .complete_on = TL_DATE_NONE,
                                       .with_credits = true};
    struct tl_listing with;

    if (extra->listing == NULL) {
        struct tl_poll_case found = tl_poll_case_of(p->book, &part->case_id);

        extra->listing = tl_mem_new(1, sizeof *extra->listing);
        tl_listing_read(extra->listing, &found.c);
        (void)tl_listing_add_row(extra->listing, &found.c, p->today, &row);
        tl_mem_free(found.record);
    }
    with = *extra->listing;
    tl_listing_add_movement(&with, (struct tl_movement){.on = y->on, .amount_minor = -part->minor});
    if (unexplained_of(&with) - unexplained_of(extra->listing) != part->minor)
        return false;
    if (with.movements > TL_MOVEMENTS_MAX)
        tl_listing_trim(&with);
    *extra->listing = with;
    return true;
}

static void missing_parts_record(struct payment *y)
{
    const bool early = tl_json_get_bool(y->row->notes, "early");

    for (size_t i = 0; i < y->parts; i++) {
        const struct part *part = &y->part[i];

        if (part->minor == 0 || !part->open || part->stands ||
            (early && part->names == 0 && !explains(y, part)))
            continue;
        TL_TEXT(name, part->names > 0 ? "%s-%zu" : "%s", y->dated, part->names);
        sight(y, (struct tl_sighting){
                     .case_id = part->case_id, .payment = name, .gross_minor = part->minor});
        entry_add(
            y,
            (struct tl_entry){.type = TL_ENTRY_PAYMENT,
                              .case_id = part->case_id,
                              .value_date = y->on,
                              .ext_ref = tl_bytes_str(name)},
            &(struct tl_body_payment){.amount_minor = part->minor, .method = (uint8_t)y->method});
        y->k->p->count.payments++;
    }
}

/* ---- payments that another route has ---- */

struct cash_query {
    struct tl_payment_report report;
    struct tl_paid_parts parts;
    struct tl_paid_part **order;
    size_t ordered;
    struct tl_known_payment known[TL_KNOWN_MAX];
    struct {
        size_t from;
        size_t to;
    } span[TL_KNOWN_MAX];
    size_t count;
    struct tl_payment_verdict verdict;
};

static void report_make(const struct payment *y, struct cash_query *q)
{
    int64_t asked = 0;

    q->report = (struct tl_payment_report){.route = TL_ROUTE_BOOKS,
                                           .method = y->method,
                                           .minor = y->minor,
                                           .check = tl_check_number_of(check_of(y), y->method),
                                           .on = y->on,
                                           .has_id = true};
    for (size_t i = 0; i < y->parts; i++) {
        const struct tl_poll_case found = tl_poll_case_of(y->k->p->book, &y->part[i].case_id);
        const struct tl_case *c = &found.c;

        /* What a list took off the invoice is still its own, until a payment explains it. */
        if (found.record != NULL)
            asked += tl_case_net(c) - (c->unexplained_minor < 0 ? c->unexplained_minor : 0);
        if (found.record != NULL && c->opened_on > q->report.billed_on)
            q->report.billed_on = c->opened_on;
        tl_mem_free(found.record);
    }
    q->report.owed = asked >= y->minor;
    q->report.settles = asked == y->minor;
}

/* A link would keep a debit from being written.  If the bookkeeper did enter it, twins.c asks once
 * it has posted. */
static bool may_be(const struct payment *y, const struct tl_paid_part *paid)
{
    struct tl_connection *connection = y->k->p->connection;

    return paid->own_id == NULL && tl_route_of_name(paid->name) != TL_ROUTE_BOOKS &&
           !(paid->started && tl_books_outbox_collects(connection->records, connection->name)) &&
           !tl_written_is_apart(connection, &paid->case_id, paid->name);
}

static void parts_load(const struct payment *y, const struct part *first, struct cash_query *q)
{
    TL_EMPTY_TEXT(customer);
    const uint32_t currency = y->row->record.currency;

    TL_FIRST_ROW (row, y->k->p->book->db, "SELECT customer FROM name WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&first->case_id)))
        tl_text_set(&customer, "%s", tl_cell_chars(tl_row_cell(row, "customer")));
    tl_paid_parts_load(&q->parts, y->k->p->connection->ws,
                       &(struct tl_paid_query){.route = TL_ROUTE_BOOKS,
                                               .from_on = y->on - TL_FAR_DAYS,
                                               .case_id = &first->case_id,
                                               .customer = customer[0] != '\0' ? customer : NULL,
                                               .method = y->method,
                                               .currency = currency});
    q->order =
        (struct tl_paid_part **)tl_mem_new(q->parts.count + 1u, sizeof(struct tl_paid_part *));
    for (size_t i = 0; i < q->parts.count; i++)
        if (q->parts.part[i].currency == currency && may_be(y, &q->parts.part[i]))
            q->order[q->ordered++] = &q->parts.part[i];
    TL_SORT(q->order, q->ordered, tl_paid_part_order);
}

static bool pays(const struct payment *y, const struct tl_paid_part *paid)
{
    for (size_t i = 0; i < y->parts; i++)
        if (memcmp(y->part[i].case_id.b, paid->case_id.b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

static void known_add(const struct payment *y, struct cash_query *q, size_t from, size_t to)
{
    struct tl_known_payment known = tl_paid_parts_whole(q->order + from, to - from);

    if (q->count == TL_KNOWN_MAX || !tl_known_is_near(&known, y->on))
        return;
    known.divided = to - from > 1;
    known.tie = tl_json_count(y->row->record.shares) == 0 ? TL_TIED_NOT : TL_TIED_ELSEWHERE;
    for (size_t i = from; i < to; i++)
        if (pays(y, q->order[i]))
            known.tie = TL_TIED_BY_INVOICE;
    q->span[q->count].from = from;
    q->span[q->count].to = to;
    q->known[q->count++] = known;
}

/* Some books have one check for several invoices as a payment for each. */
static void known_gather(const struct payment *y, struct cash_query *q)
{
    for (size_t to = q->ordered, from; to > 0; to = from) {
        for (from = to - 1u; from > 0 && tl_paid_parts_belong(q->order[from - 1u], q->order[from]);)
            from--;
        known_add(y, q, from, to);
        for (size_t i = from; i < to && to - from > 1; i++)
            if (pays(y, q->order[i]))
                known_add(y, q, i, i + 1u);
    }
}

static void fit_link(struct payment *y, const struct cash_query *q)
{
    for (size_t i = 0; i < q->count; i++)
        for (size_t at = q->span[i].from;
             tl_payment_fit_has(&q->verdict.fit[0], i) && at < q->span[i].to; at++)
            sight(y, (struct tl_sighting){.case_id = q->order[at]->case_id,
                                          .payment = q->order[at]->name,
                                          .gross_minor = q->order[at]->known.minor,
                                          .linked = true});
    y->k->p->count.linked++;
}

/* False: it is a recorded payment, or may be one.  In doubt only the balance follows the books. */
static bool is_new(struct payment *y, const struct part *first, bool *doubt)
{
    struct cash_query *q = tl_mem_new(1, sizeof *q);
    bool fresh;

    parts_load(y, first, q);
    known_gather(y, q);
    if (q->count > 0) {
        report_make(y, q);
        tl_same_payment(&q->verdict, &q->report, q->known, q->count);
    }
    if (q->verdict.kind == TL_PAYMENT_SAME)
        fit_link(y, q);
    *doubt = q->verdict.kind == TL_PAYMENT_ASK;
    fresh = q->verdict.kind == TL_PAYMENT_NEW;
    tl_paid_parts_free(&q->parts);
    tl_mem_free((void *)q->order);
    tl_mem_free(q);
    return fresh;
}

/* It may have been recorded before a person said that it is ours. */
static void ours_link(struct payment *y, const struct tl_written_claim *ours)
{
    for (size_t i = 0; i < y->parts; i++)
        y->part[i].minor = 0;
    wrong_parts_reverse(y);
    sight(y, (struct tl_sighting){.case_id = ours->case_id,
                                  .payment = ours->name,
                                  .gross_minor = y->minor,
                                  .linked = true});
    y->k->p->count.linked += !y->linked;
}

/* ---- the whole ---- */

/* True: it is in doubt. */
static bool settle(struct payment *y)
{
    const struct part *first = NULL;
    const struct tl_written_claim claim = tl_written_claim(y->k->p->connection, &y->row->record);
    bool doubt = false;

    if (claim.kind == TL_CLAIM_OURS && y->minor > 0) {
        ours_link(y, &claim);
        return false;
    }
    /* It may have been recorded before ours came. */
    y->twin = claim.kind == TL_CLAIM_TWIN;
    for (size_t i = 0; y->twin && i < y->parts; i++)
        y->part[i].minor = 0;
    wrong_parts_reverse(y);
    if (y->minor == 0)
        gone_note(y);
    /* It has moved to a debt that was written off, for which the books have no invoice. */
    if (y->linked && y->stood_minor == 0)
        return false;
    if (!y->recorded && (y->linked || claim.kind != TL_CLAIM_NONE))
        return false;
    for (size_t i = 0; i < y->parts && first == NULL; i++)
        first = y->part[i].open ? &y->part[i] : NULL;
    if (first != NULL && (y->recorded || is_new(y, first, &doubt)))
        missing_parts_record(y);
    return doubt;
}

/* It may be a bounced check, of which nothing else would tell staff. */
static void taken_back_note(const struct payment *y)
{
    struct tl_poll_case found;
    struct tl_json *row;

    if (y->reversed == NULL || y->minor >= y->stood_minor)
        return;
    found = tl_poll_case_of(y->k->p->book, &y->reversed->case_id);
    row = TL_OBJECT(TL_STR("payment", y->stem),
                    TL_TREE("case", tl_json_hex(tl_bytes(y->reversed->case_id.b, TL_ID_BYTES))),
                    TL_INT("amount_minor", y->stood_minor - y->minor),
                    TL_INT("currency", found.c.currency), TL_INT("on", y->k->p->today));
    tl_books_taken_back_add(y->k->p->reading, row);
    tl_mem_free(found.record);
}

static void payment_follow(struct cash_receipts *k, size_t place)
{
    struct tl_mirror_row *row = &k->p->items.rows.at[place];
    const int32_t day = row->record.dated_on != TL_DATE_NONE ? row->record.dated_on : k->p->today;
    struct payment y = {.k = k,
                        .row = row,
                        .on = day < k->p->today ? day : k->p->today,
                        .method = method_of(row->record.method)};
    bool doubt;

    tl_poll_payment_stem(k->p, &row->record, y.stem);
    TL_FORMAT(y.dated, "%s-%s", y.stem, TL_DATE(day));
    parts_find(&y, place);
    doubt = settle(&y) && !tl_json_get_bool(row->notes, "early");
    taken_back_note(&y);
    if (doubt != tl_json_get_bool(row->notes, "doubt")) {
        tl_json_set_bool(row->notes, "doubt", doubt);
        tl_json_set_int(k->p->reading, "doubts",
                        tl_json_get_int(k->p->reading, "doubts") + (doubt ? 1 : -1));
        k->p->items.extra[place].noted = true;
    }
    tl_mem_free(y.part);
}

/* Those that are gone come first, so that one that was entered again finds its link free. */
static void payments_follow(struct cash_receipts *k)
{
    struct tl_poll *p = k->p;

    for (int standing = 0; standing <= 1; standing++)
        for (size_t i = 0; i < p->items.rows.count; i++) {
            const struct tl_mirror_row *row = &p->items.rows.at[i];

            if (row->record.kind == TL_BOOKS_PAYMENT &&
                (row->record.state == TL_BOOKS_POSTED) == standing &&
                (row->dirty || (p->whole && tl_json_get_bool(row->notes, "doubt"))))
                payment_follow(k, i);
        }
    for (size_t i = 0; i < p->items.rows.count; i++) {
        tl_mem_free(p->items.extra[i].listing);
        p->items.extra[i].listing = NULL;
    }
}

static enum tl_status batch_send(struct cash_receipts *k, struct tl_why *why)
{
    struct tl_workspace *ws = k->p->connection->ws;
    struct tl_import_result result;
    enum tl_status status = tl_import_run(
        &result, &k->batch, &(struct tl_import_plan){.client = ws->client, .batch = BATCH}, why);

    if (status == TL_OK && result.faults.count > 0) {
        k->p->partly = true;
        tl_warn(tl_workspace_listener(ws), NULL,
                "payments of the books that the contract denied or flagged: %zu, such as: %s",
                result.faults.count, result.faults.item[0].why);
    }
    tl_faults_free(&result.faults);
    return status;
}

enum tl_status tl_poll_cash_record(struct tl_poll *p, bool *deferred, struct tl_why *why)
{
    struct cash_receipts k = {
        .p = p, .db = p->mirror.records->db, .recorded = tl_json_object(), .fits = true};
    enum tl_status status;

    if (p->restored)
        TL_EACH_ROW (row, p->book->db,
                     "SELECT DISTINCT payment, case_id FROM payment WHERE payment LIKE"
                     " '" TL_BOOKS_PREFIX "%'",
                     NULL, 0) {
            char stem[TL_POLL_STEM_TEXT];
            struct tl_json *cases;

            TL_FORMAT(stem, "%.*s", (int)sizeof stem - 1,
                      tl_cell_chars(tl_row_cell(row, "payment")));
            if (tl_json_get(k.recorded, stem) == NULL)
                tl_json_set(k.recorded, stem, tl_json_array());
            cases = tl_json_keep(tl_json_get(k.recorded, stem));
            tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
            tl_json_free(cases);
        }
    tl_db_begin(k.db);
    payments_follow(&k);
    tl_poll_scope_keep(p);
    tl_connection_slot_put(p->mirror.records, p->mirror.name, TL_SLOT_READING, p->reading);
    if (tl_casebook_status(p->book, why) != TL_OK)
        tl_db_fail(k.db, TL_ERR_IO, "cannot read the recorded payments: %s", why->text);
    if (!k.fits)
        tl_db_fail(k.db, TL_ERR_RANGE, "a payment of the books has an amount or date out of range");
    status = tl_records_commit(k.db, why);
    if (status == TL_OK && k.batch.count > 0)
        status = batch_send(&k, why);
    *deferred = k.deferred;
    tl_batch_free(&k.batch);
    tl_json_free(k.recorded);
    return status;
}
