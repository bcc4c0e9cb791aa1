/* Reads a payer's cases, and who each belongs to. */
#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "records/customers.h"
#include "records/gate_holds.h"
#include "records/payers.h"
#include "records/sightings.h"
#include "reporting/posting.h"
#include "reporting/receivables.h"
#include "reporting/table.h"

#include "tl/basics.h"
#include "tl/listing.h"

#include <ctype.h>

#define NEXT_LIST_DAYS 14 /* a week, and the time that a payment takes into the books */

struct payer_debt_reader {
    struct tl_casebook *book;
    struct tl_payer_debts *payer;
    int32_t day; /* TL_DATE_NONE: now */
    bool has_credit;
};

/* ---- one case ---- */

/* What the list of a day took off all of the customer's invoices together, less what it added. */
#define NET_DECREASE                                                                               \
    "SELECT CAST(-sum(p.amount_minor) AS BIGINT) FROM name n CROSS JOIN case_now c CROSS JOIN "    \
    "name m"                                                                                       \
    " CROSS JOIN case_now o CROSS JOIN posting p WHERE n.case_id = ? AND n.customer <> '' AND"     \
    " c.case_id = n.case_id AND m.customer = n.customer AND o.case_id = m.case_id AND o.owner ="   \
    " c.owner AND o.currency = c.currency AND p.case_id = m.case_id AND p.kind = 'unexplained' "   \
    "AND"                                                                                          \
    " p.day = ? AND EXISTS (SELECT 1 FROM posting b WHERE b.case_id = m.case_id AND b.kind ="      \
    " 'invoice') GROUP BY p.day"

/* A decrease that rises on the customer's other invoices offset is a payment divided otherwise.
 * While an agreement runs, each debt is debited by itself, so its own decrease counts. */
static int64_t decrease_of(struct tl_casebook *book, const struct tl_case *c,
                           const struct tl_list_row *row)
{
    const int64_t own = -row->unexplained_minor;
    int64_t net;

    if (own <= 0 || c->deal >= TL_DEAL_SETTLEMENT)
        return own;
    net = tl_db_number(book->db, NET_DECREASE, TL_VALUES(TL_ID_TEXT(&c->id), row->on), own);
    return net < 0 ? 0 : net < own ? net : own;
}

static int64_t decrease_since_deal(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_listing listing;
    int32_t agreed_on = TL_DATE_NONE;
    int64_t fall = 0;

    if (c->list_rows.count == 0 || (c->deal < TL_DEAL_SETTLEMENT && c->broken_deal == TL_DEAL_NONE))
        return 0;
    tl_listing_read(&listing, c);
    TL_FIRST_ROW (row, book->db, "SELECT date FROM leaf WHERE leaf = ?",
                  TL_VALUES((int64_t)c->deal_leaf))
        agreed_on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE);
    for (uint32_t i = 0; i < listing.rows; i++)
        if (listing.row[i].on > agreed_on &&
            (c->broken_deal == TL_DEAL_NONE ||
             listing.row[i].on <= c->broken_deal_on + NEXT_LIST_DAYS))
            fall += decrease_of(book, c, &listing.row[i]);
    if (c->deal == TL_DEAL_PLAN &&
        c->deal_listed_minor > 0) /* its installments count that already */
        fall -= c->deal_listed_minor;
    return fall > 0 ? fall : 0;
}

static void set_owed(struct tl_payer_debt *debt, struct tl_casebook *book, const struct tl_case *c)
{
    const int64_t owed = tl_case_owed(c, book->closed_on);
    const int64_t undisputed = tl_undisputed(c, owed);
    const bool late = c->due_on != TL_DATE_NONE && c->due_on <= book->closed_on;

    debt->position.owed_minor = owed;
    debt->position.listed_minor = decrease_since_deal(book, c);
    debt->due_minor = late ? tl_undisputed(c, owed - c->advance_minor) : 0;
    debt->uncovered_minor[TL_OWED_DUE] = debt->due_minor;
    debt->uncovered_minor[TL_OWED_LATER] = undisputed - debt->due_minor;
    debt->uncovered_minor[TL_OWED_DOUBTED] = owed - undisputed;
    debt->fees_minor = tl_late_fees_of(c);
    if (c->due_on != TL_DATE_NONE)
        debt->on = c->due_on;
}

static bool is_paid_by_books(struct tl_casebook *book, const struct tl_case *c)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM payment WHERE case_id = ? AND payment LIKE '" TL_BOOKS_PREFIX
                        "%' LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&c->id)), 0) != 0;
}

static struct tl_payer_debt debt_of(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_payer_debt debt = {.case_id = c->id,
                                 .opened_leaf = c->opened_leaf,
                                 .owner = c->owner,
                                 .currency = c->currency,
                                 .on = c->opened_on};

    if (tl_case_net(c) < 0 && c->stage != TL_STAGE_SOLD) { /* that money is the buyer's */
        debt.position.credit_minor = debt.position.refundable_minor = -tl_case_net(c);
        debt.position.only_listed =
            c->principal_charged_minor == 0 &&
            (c->paid_minor == 0 ? c->unexplained_minor < 0 : is_paid_by_books(book, c));
    } else if (!tl_case_ended(c)) {
        set_owed(&debt, book, c);
    } else if (tl_debt_end_of(c) == TL_DEBT_WRITTEN_OFF) {
        debt.written_off_minor = c->written_off_minor;
        debt.on = c->written_off_on;
    }
    return debt;
}

/* Credit counts from its own date, although the first list that has it may be later. */
static struct tl_payer_debt debt_on(struct tl_casebook *book, const struct tl_case *c,
                                    const struct tl_cell *id, int32_t day)
{
    const struct tl_cell cells[] = {*id, tl_cell_int(day)};
    const int64_t net = tl_db_number(book->db, TL_POSTING_PRINCIPAL_ON, cells, 2, 0);
    struct tl_payer_debt debt = {.case_id = c->id,
                                 .opened_leaf = c->opened_leaf,
                                 .owner = c->owner,
                                 .currency = c->currency,
                                 .on = c->due_on != TL_DATE_NONE ? c->due_on : c->opened_on};

    debt.uncovered_minor[TL_OWED_DUE] = net > 0 ? net : 0;
    debt.position.credit_minor = net < 0 && c->stage != TL_STAGE_SOLD ? -net : 0;
    if (net == 0 && c->principal_charged_minor == 0 && c->opened_on <= day)
        debt.position.credit_minor = tl_db_number(
            book->db,
            "SELECT CASE WHEN day > ? AND amount_minor < 0 THEN -amount_minor ELSE 0 END FROM"
            " posting WHERE case_id = ? ORDER BY day, leaf LIMIT 1",
            TL_VALUES(cells[1], cells[0]), 0);
    return debt;
}

/* record, case_id, whether another member holds it, and whether the member lacks it too */
static void take_case(struct payer_debt_reader *r, const struct tl_db_row *row)
{
    struct tl_payer_debts *payer = r->payer;
    struct tl_payer_debt *debt;
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[0].bytes) != TL_OK) {
        tl_book_damaged(r->book, "case", row->cell[1].bytes);
        return;
    }
    debt = TL_APPENDED(payer->item, payer->count, payer->cap);
    *debt =
        r->day == TL_DATE_NONE ? debt_of(r->book, &c) : debt_on(r->book, &c, &row->cell[1], r->day);
    debt->elsewhere = r->day == TL_DATE_NONE && row->cell[2].number != 0;
    debt->foreign = r->day == TL_DATE_NONE && row->cell[3].number != 0;
    r->has_credit = r->has_credit || debt->position.credit_minor > 0;
}

static void take_hold(struct tl_payer_debt *debt, const struct tl_stored_hold *hold)
{
    if (hold->cause != TL_CAUSE_CHANGE_WAITS && hold->cause != TL_CAUSE_RECORD_UNREADABLE &&
        hold->cause != TL_CAUSE_DEDUCTION_OPEN)
        return;
    debt->uncovered_minor[TL_OWED_DUE] = debt->uncovered_minor[TL_OWED_LATER] = 0;
    debt->uncovered_minor[TL_OWED_DOUBTED] = debt->position.owed_minor;
    debt->position.refundable_minor = 0; /* the books may have taken a payment back */
}

/* A debt that is about to move to another customer, or to fall, must not use up the credit. */
static void mark_changing(struct tl_payer_debts *payer, struct tl_records *records)
{
    for (size_t i = 0; i < payer->count; i++)
        TL_HOLDS_OF_DEBT (hold, records, &payer->item[i].case_id)
            take_hold(&payer->item[i], hold);
}

static void mark_netted(struct tl_payer_debts *payer, struct tl_records *records)
{
    for (size_t i = 0; i < payer->count; i++)
        payer->item[i].netted_minor =
            tl_db_number(records->db,
                         "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM bank_netted "
                         "WHERE case_id = ?",
                         TL_VALUES(TL_ID_TEXT(&payer->item[i].case_id)), 0);
}

/* ---- whose they are ---- */

/* Letter case and punctuation do not count.  0: the text is empty. */
static uint64_t hash_of(const char *text)
{
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint64_t number;

    if (text[0] == '\0')
        return 0;
    tl_hasher_domain(&hasher, "payer");
    for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++)
        if (*at > 127 || isalnum(*at))
            tl_hasher_u64(&hasher, (uint64_t)tolower(*at));
    tl_hasher_done(&hasher, &hash);
    (void)memcpy(&number, hash.b, sizeof number);
    return number | 1u;
}

static void name_debt(struct tl_payer_debt *debt, struct tl_records *records)
{
    struct tl_customer_record record;

    tl_customer_record_of_case(records, &debt->case_id, &record);
    debt->number = hash_of(tl_json_get_str(record.about, "number"));
    debt->name = hash_of(tl_json_get_str(record.details, "name"));
    tl_customer_record_free(&record);
}

/* Two sources can use one number for different customers, who then have two records. */
static void identify(struct tl_payer_debts *payer, struct tl_records *records)
{
    struct tl_customer_id first = {""};
    bool several = false;

    for (size_t i = 0; i < payer->count; i++) {
        const struct tl_customer_copy copy = tl_customer_copy_of(records, &payer->item[i].case_id);

        payer->item[i].apart = copy.state == TL_COPY_APART && copy.seen != 0;
        if (first.text[0] == '\0')
            first = copy.customer;
        else if (copy.customer.text[0] != '\0' && strcmp(copy.customer.text, first.text) != 0)
            several = true;
    }
    for (size_t i = 0; several && i < payer->count; i++)
        name_debt(&payer->item[i], records);
}

/* ---- the payer ---- */

struct customer {
    struct tl_json *number; /* NULL: it has none */
    bool business;
};

static struct customer customer_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct customer found = {NULL, false};

    TL_FIRST_ROW (
        row, book->db,
        "SELECT n.customer, CASE WHEN c.debt_class = 'consumer' THEN 0 ELSE 1 END FROM name n"
        " JOIN case_now c ON c.case_id = n.case_id WHERE n.case_id = ? AND n.customer <> ''",
        TL_VALUES(TL_ID_TEXT(case_id)))
        found = (struct customer){tl_json_text(tl_row_bytes(row, "customer")),
                                  row->cell[1].number != 0};
    return found;
}

struct tl_json *tl_payer_customers(struct tl_records *records, struct tl_casebook *book,
                                   const struct tl_id *case_id)
{
    const struct customer own = customer_of(book, case_id);
    struct tl_json *numbers =
        records != NULL && own.business ? tl_jobs_numbers(records, book->db, case_id) : NULL;

    if (numbers == NULL)
        numbers = tl_json_array();
    if (own.number != NULL && !tl_json_holds(numbers, tl_json_chars(own.number)))
        tl_json_add(numbers, tl_json_keep(own.number));
    tl_json_free(own.number);
    return numbers;
}

#define CASES(FROM)                                                                                \
    "SELECT c.record, c.case_id, CASE WHEN c.holder = (SELECT member FROM progress) THEN 0 ELSE 1" \
    " END, CASE WHEN " TL_RECEIVABLE_OURS " THEN 0 ELSE 1 END FROM " FROM                          \
    " AND c.party <> 0 AND c.undone = 0"
#define WITH_AMOUNTS                                                                               \
    " AND (c.owed_minor > 0 OR c.credit_minor > 0 OR EXISTS (SELECT 1 FROM posting p WHERE"        \
    " p.case_id = c.case_id AND p.kind = 'write_off'))"
#define OF_CUSTOMER                                                                                \
    CASES("name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND n.customer = ?")
#define ALONE CASES("case_now c WHERE c.case_id = ?")

struct tl_payer_debts *tl_payer_debts_read(const struct tl_positions *from,
                                           const struct tl_id *case_id, int32_t day)
{
    struct tl_records *records =
        from->records != NULL && from->records->db != NULL ? from->records : NULL;
    struct tl_payer_debts *payer = tl_mem_new(1, sizeof *payer);
    struct payer_debt_reader r = {.book = from->book, .payer = payer, .day = day};

    payer->customers = tl_payer_customers(records, r.book, case_id);
    if (tl_json_count(payer->customers) == 0)
        TL_FEW_ROWS (row, r.book->db, ALONE WITH_AMOUNTS, TL_VALUES(TL_ID_TEXT(case_id)))
            take_case(&r, row);
    TL_EACH_ITEM (customer, payer->customers)
        TL_FEW_ROWS (row, r.book->db, day == TL_DATE_NONE ? OF_CUSTOMER WITH_AMOUNTS : OF_CUSTOMER,
                     TL_VALUES(tl_json_chars(customer)))
            take_case(&r, row);
    if (r.has_credit && records != NULL) {
        identify(payer, records);
        mark_netted(payer, records);
    }
    if (r.has_credit && day == TL_DATE_NONE && records != NULL)
        mark_changing(payer, records);
    return payer;
}

bool tl_payer_debts_share(const struct tl_payer_debt *a, const struct tl_payer_debt *b)
{
    const bool namesakes =
        a->number == b->number && a->name != 0 && b->name != 0 && a->name != b->name;

    return a == b || (a->owner == b->owner && a->currency == b->currency && !a->apart &&
                      !b->apart && !namesakes);
}

bool tl_payer_debts_span(const struct tl_payer_debts *payer, struct tl_casebook *book,
                         const struct tl_id *case_id)
{
    const struct customer own = customer_of(book, case_id);
    const bool spans =
        own.number != NULL && tl_json_holds(payer->customers, tl_json_chars(own.number));

    tl_json_free(own.number);
    return spans;
}

void tl_payer_debts_free(struct tl_payer_debts *payer)
{
    if (payer == NULL)
        return;
    tl_json_free(payer->customers);
    tl_json_free(payer->on_way);
    tl_mem_free(payer->item);
    tl_mem_free(payer);
}
