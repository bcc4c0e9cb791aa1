/* Reads the member's postings, and says what each is to an accountant. */
#include "postings.h"

#include "private.h"

#include "reporting/former.h"
#include "reporting/posting.h"

#include "tl/stored_values.h"

#define OURS "c.party <> 0 AND g.member IN (c.owner, c.holder)"
/* A key with the audit right sees all cases, so it needs a sign that one was the member's.  A host
 * keeps its part in a client's account that was paid off, and money can still come for that. */
#define STILL_HOSTED "(c.party <> 0 AND " TL_BOOK_IS_GUEST("c.owner") ")"
#define WAS_OURS                                                                                   \
    "c.party + c.unplaced = 0 OR y.received_by = g.member OR (c.unplaced <> 0 AND y.agency ="      \
    " g.member) OR EXISTS (SELECT 1 FROM placement p"                                              \
    " WHERE p.case_id = c.case_id AND p.agency = g.member AND (p.ended_leaf IS NULL OR"            \
    " p.ended_leaf >= t.leaf OR " STILL_HOSTED "))"
#define KIND_OF                                                                                    \
    "CASE WHEN t.ref = '" TL_POSTING_FORGIVEN "' AND t.kind NOT IN " TL_POSTINGS_OF_MONEY          \
    " THEN 'forgiven' ELSE t.kind END"
#define OF_MONEY KIND_OF " IN " TL_POSTINGS_OF_MONEY
/* When a part of a card payment goes back, one block reverses the whole and posts the rest, under
 * the payment's name of 25 characters and a suffix.  Of such a rest, this is the reversal's kind.
 */
#define REST_OF                                                                                    \
    "CASE WHEN t.kind = 'payment' AND t.ref LIKE '" TL_CARD_PREFIX "%.%' THEN (SELECT r.kind FROM" \
    " posting r JOIN leaf h ON h.leaf = r.leaf WHERE r.case_id = t.case_id AND r.day = t.day AND"  \
    " r.kind IN ('refunded_payment', 'returned_payment') AND r.leaf < t.leaf AND h.height ="       \
    " l.height AND substr(r.ref, 1, 25) = substr(t.ref, 1, 25) ORDER BY r.leaf DESC LIMIT 1) END"
/* A list that brings a credit memo has explained it.  The sum keeps a correction of that day with
 * what it corrects. */
#define IS_MEMO                                                                                    \
    "CASE WHEN t.kind = 'unexplained' AND c.charged_minor = 0 AND EXISTS (SELECT 1 FROM name n"    \
    " WHERE n.case_id = t.case_id AND substr(n.number, 1, 8) <> 'payment-') AND (SELECT"           \
    " sum(u.amount_minor) FROM posting u WHERE u.case_id = t.case_id AND u.day = t.day AND u.kind" \
    " = t.kind) <= 0 THEN 1 ELSE 0 END"
#define POSTINGS(WHICH)                                                                            \
    "SELECT t.leaf, " KIND_OF ", t.day, t.case_id, c.currency, t.amount_minor, CASE WHEN " OURS    \
    " THEN 1 ELSE 0 END, CASE WHEN y.earlier_minor <> 0 OR l.height IS NULL THEN 1 ELSE 0 END,"    \
    " coalesce(nullif(t.ref, '" TL_POSTING_FORGIVEN                                                \
    "'), l.ref), y.method, coalesce(y.received_by, l.author), " REST_OF ", " IS_MEMO               \
    " FROM posting t CROSS JOIN progress g JOIN case_now c ON c.case_id = t.case_id"               \
    " LEFT JOIN payment y ON y.leaf = t.leaf"                                                      \
    " LEFT JOIN leaf l ON l.leaf = CASE WHEN " OF_MONEY " THEN t.leaf END"                         \
    " WHERE (t.day <= ? OR t.day BETWEEN ? AND ?) AND t.amount_minor <> 0" WHICH                   \
    " AND coalesce(c.undone, 0) = 0 AND ((" OURS ") OR " WAS_OURS ")"

enum {
    LEAF,
    KIND,
    DAY,
    CASE_ID,
    CURRENCY,
    AMOUNT,
    IS_OURS,
    BEFORE,
    REF,
    METHOD,
    MEMBER,
    REST,
    MEMO
};

/* A posting that is not here is of the kind OTHER. */
static const struct meaning {
    const char *posting;
    enum tl_daybook_kind rise;
    enum tl_daybook_kind fall;
    int usual; /* the sign of an entry that corrects none; 0: either */
} meanings[] = {{"payment", TL_DAYBOOK_PAYMENT, TL_DAYBOOK_PAYMENT, -1},
                {"invoice", TL_DAYBOOK_INVOICE, TL_DAYBOOK_INVOICE, 0},
                {"unexplained", TL_DAYBOOK_UNEXPLAINED, TL_DAYBOOK_UNEXPLAINED, 0},
                {"returned_payment", TL_DAYBOOK_RETURN, TL_DAYBOOK_RETURN, 1},
                {"refunded_payment", TL_DAYBOOK_REFUND, TL_DAYBOOK_REFUND, 1},
                {"refund", TL_DAYBOOK_REFUND, TL_DAYBOOK_REFUND, 1},
                {"tax", TL_DAYBOOK_INVOICE, TL_DAYBOOK_CREDIT, 0},
                {"correction", TL_DAYBOOK_CREDIT, TL_DAYBOOK_INVOICE, 0},
                {"fee", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"interest", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"accrual", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"cost", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"recalculation", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"installment", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CHARGE, 0},
                {"judgment", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CREDIT, 0},
                {"adjustment", TL_DAYBOOK_CHARGE, TL_DAYBOOK_CREDIT, 0},
                {"credit_note", TL_DAYBOOK_CREDIT, TL_DAYBOOK_CREDIT, 0},
                {"credit_applied", TL_DAYBOOK_CREDIT, TL_DAYBOOK_CREDIT, 0},
                {"void", TL_DAYBOOK_CREDIT, TL_DAYBOOK_CREDIT, 0},
                {"dispute", TL_DAYBOOK_CREDIT, TL_DAYBOOK_CREDIT, 0},
                {"write_off", TL_DAYBOOK_WRITE_OFF, TL_DAYBOOK_WRITE_OFF, -1},
                {"cancellation", TL_DAYBOOK_WRITE_OFF, TL_DAYBOOK_WRITE_OFF, -1},
                {"discharge", TL_DAYBOOK_WRITE_OFF, TL_DAYBOOK_WRITE_OFF, -1},
                {"forgiven", TL_DAYBOOK_FORGIVEN, TL_DAYBOOK_FORGIVEN, -1},
                {"settlement", TL_DAYBOOK_FORGIVEN, TL_DAYBOOK_FORGIVEN, -1},
                {"recovery", TL_DAYBOOK_RECOVERY, TL_DAYBOOK_RECOVERY, 0},
                {"sale", TL_DAYBOOK_TRANSFER, TL_DAYBOOK_TRANSFER, 0}};

static void classify(struct tl_daybook_line *line)
{
    for (size_t i = 0; i < TL_COUNT(meanings); i++) {
        if (strcmp(meanings[i].posting, line->posting) != 0)
            continue;
        line->kind = line->amount_minor > 0 ? meanings[i].rise : meanings[i].fall;
        if (meanings[i].usual == (line->amount_minor > 0 ? -1 : 1))
            line->change = TL_DAYBOOK_AMOUNT;
        return;
    }
}

static const char *text_of(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_TEXT && cell->bytes.len > 0 ? (const char *)cell->bytes.ptr : "";
}

struct posting_reader {
    struct tl_daybook_routes *seen;
    tl_postings_visit *visit;
    void *host;
};

static void show_offset(const struct posting_reader *r, struct tl_daybook_line line)
{
    line.offset = true;
    line.kind = TL_DAYBOOK_TRANSFER;
    line.change = TL_DAYBOOK_NEW;
    line.amount_minor = -line.amount_minor;
    line.fee_minor = 0;
    line.method = line.member = line.reference = line.deposit = line.routes = "";
    r->visit(r->host, &line, TL_DATE_NONE);
}

static void take(const struct posting_reader *r, const struct tl_db_row *row)
{
    struct tl_daybook_line line = {.day = (int32_t)row->cell[DAY].number,
                                   .dated = (int32_t)row->cell[DAY].number,
                                   .leaf = row->cell[LEAF].number,
                                   .case_id = text_of(&row->cell[CASE_ID]),
                                   .posting = text_of(&row->cell[KIND]),
                                   .currency = (uint16_t)row->cell[CURRENCY].number,
                                   .amount_minor = row->cell[AMOUNT].number,
                                   .method = text_of(&row->cell[METHOD]),
                                   .member = text_of(&row->cell[MEMBER]),
                                   .reference = text_of(&row->cell[REF]),
                                   .deposit = "",
                                   .routes = ""};
    int32_t seen_on = TL_DATE_NONE;

    classify(&line);
    if (row->cell[MEMO].number != 0)
        line.kind = TL_DAYBOOK_CREDIT;
    if (row->cell[REST].kind == TL_CELL_TEXT)
        line.kind = strcmp(text_of(&row->cell[REST]), "refunded_payment") == 0 ? TL_DAYBOOK_REFUND
                                                                               : TL_DAYBOOK_RETURN;
    if (line.kind == TL_DAYBOOK_PAYMENT || line.kind == TL_DAYBOOK_RETURN ||
        line.kind == TL_DAYBOOK_REFUND) {
        if (row->cell[BEFORE].number != 0)
            line.kind = TL_DAYBOOK_INVOICE;
        else
            seen_on = tl_daybook_routes_describe(r->seen, &line);
    }
    r->visit(r->host, &line, seen_on);
    if (row->cell[IS_OURS].number == 0)
        show_offset(r, line);
}

void tl_postings_each(const struct tl_daybook *daybook, const struct tl_daybook_query *query,
                      tl_postings_visit *visit, void *host)
{
    struct posting_reader reading = {tl_daybook_routes_load(daybook->records), visit, host};

    TL_EACH_ROW (row, daybook->book->db, query->money ? POSTINGS(" AND " OF_MONEY) : POSTINGS(""),
                 TL_VALUES(daybook->closed_through, query->since, query->until))
        take(&reading, row);
    tl_daybook_routes_free(reading.seen);
}

int32_t tl_postings_recorded_on(struct tl_casebook *book, const char *case_id, int64_t leaf)
{
    return (int32_t)tl_db_number(
        book->db,
        leaf < 0 ? "SELECT day FROM day WHERE case_id = ? AND leaf >= ? ORDER BY day DESC LIMIT 1"
                 : "SELECT day FROM day WHERE case_id = ? AND leaf >= ? ORDER BY day LIMIT 1",
        TL_VALUES(case_id, leaf), TL_DATE_NONE);
}

bool tl_postings_left(struct tl_casebook *book, const char *case_id)
{
    return tl_db_number(book->db,
                        "SELECT CASE WHEN c.undone <> 0 OR (" OURS ") THEN 0 ELSE 1 END FROM"
                        " case_now c CROSS JOIN progress g WHERE c.case_id = ?",
                        TL_VALUES(case_id), 0) == 1;
}
