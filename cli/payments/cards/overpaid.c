/* Finds the debts that were paid too much, and the way by which each refund would go. */
#include "private.h"

#include "base/today.h"
#include "records/labels.h"
#include "reporting/former.h"
#include "result/emit.h"
#include "workspace/certain.h"

static const struct tl_column columns[] = {
    TL_COLUMN("case", "debt", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 3),
    TL_COLUMN("paid_on", "last paid", DATE, .rank = 2),
    TL_COLUMN("overpaid_minor", "overpaid", MONEY, .rank = 1),
    TL_COLUMN("amount_minor", "to refund", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("other_debts_minor", "owes on others", MONEY, .rank = 3, .sparse = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("refund", "refund", WORD, .rank = 1),
    TL_COLUMN("payment", "card payment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};

const struct tl_shape tl_overpayments_shape = {
    .name = "overpayments",
    .title = "debts that were paid twice or too much",
    .section = {{.empty = "no overpayments", .list = true, .columns = columns}}};
const struct tl_shape tl_overpayment_shape = {
    .name = "overpayment", .title = "an overpayment", .section = {{.columns = columns}}};

/* ---- on the ledger ---- */

/* `credit_minor > 0` has an index.  A payment and its reversal have the same `entry`.  Money on a
 * sold debt is its buyer's. */
#define OVERPAID(WHICH)                                                                            \
    "SELECT c.case_id, n.number, n.customer, c.currency, c.credit_minor - c.owed_minor, (SELECT"   \
    " max(paid_day) FROM payment y WHERE y.case_id = c.case_id) AS last_day, CASE WHEN"            \
    " c.owner = p.member OR c.holder = p.member THEN NULL ELSE c.record END FROM"                  \
    " case_now c LEFT JOIN name n ON n.case_id = c.case_id CROSS JOIN progress p WHERE"            \
    " c.credit_minor > 0 AND c.credit_minor > c.owed_minor AND c.party <> 0 AND c.undone = 0 AND"  \
    " c.stage <> 'sold' AND"                                                                       \
    " (c.owner = p.member OR c.holder = p.member OR " TL_BOOK_WAS_PLACED                           \
    ") AND (SELECT sum(amount_minor) FROM payment y"                                               \
    " WHERE y.case_id = c.case_id) > 0 AND " WHICH " ORDER BY last_day DESC, c.case_id"
#define SINCE                                                                                      \
    OVERPAID("EXISTS (SELECT 1 FROM payment y WHERE y.case_id = c.case_id AND paid_day >= ?)")

struct overpaid_search {
    const struct tl_overpayments_request *request;
    struct tl_positions *positions;
    struct tl_json *rows;
    uint64_t total;
};

/* Of its credit, what may be money for another debt. */
static int64_t withheld_of(struct tl_positions *positions, const struct tl_cell *debt)
{
    struct tl_id id;

    return tl_cell_to_case(&id, debt)
               ? tl_position_of(positions, &id).credit_minor - tl_credit_refundable(positions, &id)
               : 0;
}

/* An agency that no longer holds the debt can give back only what it has in trust. */
static int64_t within_trust(const struct tl_cell *record, int64_t minor)
{
    struct tl_case c;

    if (record->bytes.len == 0)
        return minor;
    if (tl_case_decode(&c, record->bytes) != TL_OK)
        return 0;
    return c.in_trust_minor < minor ? c.in_trust_minor : minor;
}

static void take_debt(struct overpaid_search *f, const struct tl_db_row *row)
{
    static const char *const texts[] = {"case", "number", "customer"};
    const int64_t minor =
        within_trust(&row->cell[6], row->cell[4].number - withheld_of(f->positions, &row->cell[0]));
    const uint64_t at = f->total;
    struct tl_json *one;

    f->total += minor > 0;
    if (minor <= 0 || at < f->request->from ||
        (f->request->count != 0 && at - f->request->from >= f->request->count))
        return;
    one = tl_json_object();
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        if (row->cell[i].bytes.len > 0)
            tl_json_set(one, texts[i], tl_json_text(row->cell[i].bytes));
    TL_SET(one, TL_STR("paid_on", TL_DATE((int32_t)row->cell[5].number)),
           TL_INT("currency", row->cell[3].number), TL_INT("overpaid_minor", minor));
    tl_json_add(f->rows, one);
}

/* ---- the way back ---- */

/* What the debt still has of a card payment; -1: the name is not one of the member's. */
static int64_t left_on(struct tl_card_session *k, const char *name, const char *debt,
                       char id[TL_CARD_ID])
{
    struct tl_checkout checkout;
    int64_t left = -1;

    if (strncmp(name, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) != 0)
        return left;
    TL_FORMAT_INTO(id, TL_CARD_ID, "%.20s", name + strlen(TL_CARD_PREFIX));
    if (tl_checkout_load(k, id, &checkout)) {
        for (size_t i = 0; i < checkout.course.shares; i++) {
            left = strcmp(TL_ID_TEXT(&checkout.course.share[i].case_id), debt) == 0
                       ? tl_course_posted(&checkout.course, i)
                       : left;
        }
    }
    tl_checkout_free(&checkout);
    return left;
}

/* The last payment decides, unless all of it has gone back. */
static void set_route(struct tl_card_session *k, struct tl_casebook *book, struct tl_json *row)
{
    const char *debt = tl_json_get_str(row, "case");
    const int64_t overpaid = tl_json_get_int(row, "overpaid_minor");
    struct tl_json *names = tl_json_array();
    char id[TL_CARD_ID] = "";
    int64_t left = 0;

    TL_EACH_ROW (found, book->db,
                 "SELECT max(payment) FROM payment WHERE case_id = ? GROUP BY entry HAVING"
                 " sum(amount_minor) > 0 ORDER BY max(paid_day) DESC, entry DESC",
                 TL_VALUES(debt))
        tl_json_add(names, found->cell[0].bytes.len > 0 ? tl_json_text(found->cell[0].bytes)
                                                        : tl_json_str(""));
    for (size_t i = 0; i < tl_json_count(names) && left == 0; i++)
        left = left_on(k, tl_json_chars(tl_json_at(names, i)), debt, id);
    tl_json_free(names);
    tl_json_set_str(row, "refund", left > 0 ? "card" : "other");
    tl_json_set_int(row, "amount_minor", left > 0 && left < overpaid ? left : overpaid);
    if (left > 0)
        tl_json_set_str(row, "payment", id);
}

static void complete(struct tl_card_session *k, struct tl_positions *positions, struct tl_json *row)
{
    const struct tl_cell debt = tl_cell_text(tl_json_get_str(row, "case"));
    struct tl_id id;
    const int64_t others =
        tl_cell_to_case(&id, &debt) ? tl_position_of_payer(positions, &id).owed_minor : 0;

    if (others > 0)
        tl_json_set_int(row, "other_debts_minor", others);
    set_route(k, positions->book, row);
    if (tl_db_number(
            k->db,
            TL_CARDS_OF_DEBT("EXISTS (SELECT 1 FROM card_refund r WHERE r.checkout = c.id AND"
                             " r.done = 0)"),
            &debt, 1, 0) > 0)
        tl_json_set_str(row, "refund", "refunding");
}

struct tl_json *tl_overpayments_find(struct tl_card_session *k, const char *debt,
                                     const struct tl_overpayments_request *request)
{
    struct overpaid_search f = {.request = request, .rows = tl_json_array()};
    struct tl_positions positions = {.records = &k->ws->records};
    struct tl_casebook *book;

    if (!tl_card_session_ok(k))
        return f.rows;
    k->status = tl_workspace_book(k->ws, &book, k->why);
    if (k->status != TL_OK)
        return f.rows;
    positions.book = book;
    f.positions = &positions;
    TL_EACH_ROW (found, book->db, debt != NULL ? OVERPAID("c.case_id = ?") : SINCE,
                 TL_VALUES(debt != NULL   ? tl_cell_text(debt)
                           : request->all ? tl_cell_int(INT32_MIN)
                                          : tl_cell_int(tl_today() - TL_OVERPAYMENT_DAYS)))
        take_debt(&f, found);
    TL_EACH_ITEM (item, f.rows) {
        struct tl_json *row = tl_json_keep(item);

        complete(k, &positions, row);
        tl_json_free(row);
    }
    tl_positions_free(&positions);
    if (request->total != NULL)
        *request->total = (int64_t)f.total;
    if (tl_card_session_ok(k))
        k->status = tl_casebook_status(book, k->why);
    return f.rows;
}

static void open_to_read(struct tl_card_session *k, struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;

    *k = (struct tl_card_session){.ws = ws, .why = why};
    k->status = tl_workspace_records(ws, &records, why);
    k->db = records->db;
    if (k->status == TL_OK && tl_db_any(k->db, "card_share"))
        tl_card_session_open(k, ws, NULL, why);
}

enum tl_status tl_overpayments(struct tl_workspace *ws,
                               const struct tl_overpayments_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_card_session k;
    struct tl_json *rows;

    open_to_read(&k, ws, why);
    rows = tl_overpayments_find(&k, NULL, request);
    return tl_emit_if_ok(k.status, sink, &tl_overpayments_shape, &rows, why);
}

struct tl_json *tl_card_overpayments(struct tl_card_session *k)
{
    struct tl_json *rows =
        tl_overpayments_find(k, NULL, &(struct tl_overpayments_request){.all = true});
    struct tl_json *amounts = tl_json_object();

    TL_EACH_ITEM (row, rows) {
        const char *id = tl_json_get_str(row, "payment");

        if (tl_json_has_str(row, "refund", "card"))
            tl_json_raise(amounts, id, tl_json_get_int(row, "amount_minor"));
    }
    tl_json_free(rows);
    return amounts;
}
