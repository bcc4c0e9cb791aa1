/* Finds the money that went back to a debtor after the sale, and that the buyer's office does not
 * follow by itself: a refund, and the return of a payment from before the sale.
 *
 * A person must decide, because a refund in a bank file may really be the transfer to the buyer. */
#include "private.h"

#include "base/today.h"
#include "reporting/table.h"

/* A member that does not own the debt cannot see its balance, so it is told for this long. */
#define TOLD_DAYS 30

struct returns {
    int64_t minor;
    int64_t first_leaf;
};

static void returns_add(struct returns *all, int64_t leaf, int64_t minor)
{
    all->minor += minor;
    if (minor > 0 && leaf < all->first_leaf)
        all->first_leaf = leaf;
}

/* The entry states what left the bank, even if the case had no money left to count. */
static void refunds_add(const struct tl_sale_session *s, const char *id, int64_t from,
                        struct returns *all)
{
    TL_FEW_ROWS (row, s->book->db,
                 "SELECT leaf, type, body FROM leaf WHERE case_id = ? AND leaf > ? AND void = 0 AND"
                 " type IN ('REFUND_PAID', 'OVERRULE') AND coalesce(ref, '') NOT LIKE"
                 " '" TL_SALE_FORWARD_REF "%'",
                 TL_VALUES(id, from)) {
        const int64_t leaf = tl_row_int(row, "leaf");
        struct tl_json *body = tl_book_body(s->book, tl_row_cell(row, "body"), leaf);

        if (tl_cell_is(tl_row_cell(row, "type"), "REFUND_PAID"))
            returns_add(all, leaf, tl_json_get_int(body, "amount_minor"));
        else if (tl_json_get_int(body, "about") == TL_ENTRY_REFUND_PAID)
            returns_add(all, leaf, -tl_json_get_int(body, "amount_minor"));
        tl_json_free(body);
    }
}

struct adjustments {
    int64_t raised_minor;
    int64_t checked_leaf; /* of the last one of zero, which says that the balance is right */
};

/* What the buyer has recorded on its own case since that leaf. */
static struct adjustments adjustments_since(const struct tl_sale_session *s,
                                            const struct tl_sale_debt *debt, int64_t leaf)
{
    struct adjustments all = {.checked_leaf = leaf};

    if (debt->state <= TL_SALE_UNOPENED)
        return all;
    TL_FEW_ROWS (row, s->book->db,
                 "SELECT leaf, body FROM leaf WHERE case_id = ? AND leaf > ? AND void = 0 AND type"
                 " = 'ADJUSTMENT' ORDER BY leaf",
                 TL_VALUES(TL_ID_TEXT(&debt->bought), leaf)) {
        struct tl_json *body =
            tl_book_body(s->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const int64_t minor = tl_json_get_int(body, "amount_minor");

        all.raised_minor += minor > 0 ? minor : 0;
        if (minor == 0)
            all.checked_leaf = tl_row_int(row, "leaf");
        tl_json_free(body);
    }
    return all;
}

static bool owns_it(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->buyer == s->self &&
           tl_db_number(s->book->db, "SELECT 1 FROM case_now WHERE case_id = ? AND stage = 'sold'",
                        TL_VALUES(TL_ID_TEXT(&debt->bought)), 0) == 0;
}

static bool is_recent(const struct tl_sale_session *s, const char *id, int64_t leaf)
{
    return tl_db_number(s->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? AND void = 0 AND type"
                        " IN ('REFUND_PAID', 'ALLOCATION') AND recorded >= ? LIMIT 1",
                        TL_VALUES(id, leaf, TL_DATE(tl_today() - TOLD_DAYS)), 0) != 0;
}

int64_t tl_sale_returned(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    TL_TEXT(id, "%s", TL_ID_TEXT(&debt->id));
    const int64_t sold_leaf =
        tl_db_number(s->book->db,
                     "SELECT leaf FROM leaf WHERE case_id = ? AND void = 0 AND type IN"
                     " ('DEBT_SALE_ACCEPT', 'DEBT_BUYBACK_ACCEPT') ORDER BY leaf DESC LIMIT 1",
                     TL_VALUES(id), INT64_MAX);
    const int64_t from = adjustments_since(s, debt, sold_leaf).checked_leaf;
    struct returns all = {.first_leaf = INT64_MAX};

    TL_FEW_ROWS (row, s->book->db,
                 "SELECT leaf, amount_minor + earlier_minor AS minor FROM payment WHERE case_id = ?"
                 " AND leaf > ? AND entry < ?",
                 TL_VALUES(id, from, sold_leaf))
        returns_add(&all, tl_row_int(row, "leaf"), -tl_row_int(row, "minor"));
    refunds_add(s, id, from, &all);
    if (all.minor > 0)
        all.minor -= adjustments_since(s, debt, all.first_leaf).raised_minor;
    return all.minor > 0 && (owns_it(s, debt) || is_recent(s, id, all.first_leaf)) ? all.minor : 0;
}
