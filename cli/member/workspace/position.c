/* Sets a payer's credit against its debts, the oldest first. */

#include "payer_books.h"
#include "private.h"
#include "same_payment.h"

#include "records/labels.h"
#include "records/on_way.h"
#include "records/source_days.h"

/* ---- credit ---- */

/* An agency does not know of the credit, and asks for its debt in full.  So that comes last. */
TL_ORDER(by_age, struct tl_payer_debt, TL_ASC(elsewhere), TL_ASC(on), TL_ASC(opened_leaf));

/* Gives what is left of the credit. */
static int64_t cover(struct tl_payer_debts *payer, const struct tl_payer_debt *credit, int64_t left,
                     bool netted)
{
    for (enum tl_owed_part part = 0; part < TL_OWED_PARTS; part++)
        for (size_t i = 0; i < payer->count && left > 0; i++) {
            struct tl_payer_debt *debt = &payer->item[i];
            const int64_t most = netted ? debt->netted_minor - debt->position.covered_minor : left;
            const int64_t share =
                most > 0 && tl_payer_debts_share(credit, debt)
                    ? tl_lesser(tl_lesser(left, most), debt->uncovered_minor[part])
                    : 0;

            debt->uncovered_minor[part] -= share;
            debt->position.covered_minor += share;
            left -= share;
        }
    return left;
}

/* The books have no invoice for a debt that is written off, so they list its payment as credit. */
static void withhold_recoveries(struct tl_payer_debts *payer, struct tl_payer_debt *credit)
{
    for (size_t i = 0; i < payer->count; i++) {
        struct tl_payer_debt *debt = &payer->item[i];
        const int64_t share =
            tl_payer_debts_share(credit, debt) && debt->on <= credit->on
                ? tl_lesser(credit->position.refundable_minor, debt->written_off_minor)
                : 0;

        debt->written_off_minor -= share;
        credit->position.refundable_minor -= share;
    }
}

/* A debt that has gone back to its creditor is in none of the member's totals, so it takes no
 * credit from the accounts that are. */
static void leave_out_foreign(struct tl_payer_debts *payer)
{
    bool any_own = false;

    for (size_t i = 0; i < payer->count; i++)
        any_own = any_own || !payer->item[i].foreign;
    for (size_t i = 0; any_own && i < payer->count; i++)
        if (payer->item[i].foreign)
            (void)memset(payer->item[i].uncovered_minor, 0, sizeof payer->item[i].uncovered_minor);
}

/* It leaves the debts in the order of their ids. */
static void work_out(struct tl_payer_debts *payer)
{
    if (payer->count == 0)
        return;
    leave_out_foreign(payer);
    TL_SORT(payer->item, payer->count, by_age);
    for (size_t i = 0; i < payer->count; i++) {
        struct tl_payer_debt *credit = &payer->item[i];
        int64_t left = credit->position.credit_minor;

        /* A memo goes first to the invoice that the payer has taken it off. */
        if (credit->netted_minor < 0)
            left = cover(payer, credit, left, true);
        left = cover(payer, credit, left, false);
        credit->position.applied_minor = credit->position.credit_minor - left;
        if (!credit->position.only_listed)
            continue;
        /* What the books have yet to apply may be meant for the invoices that it covers. */
        credit->position.refundable_minor = left;
        withhold_recoveries(payer, credit);
    }
    for (size_t i = 0; i < payer->count; i++) {
        struct tl_position *position = &payer->item[i].position;
        const int64_t left = position->owed_minor - position->covered_minor;

        position->only_fees = left > 0 && left <= payer->item[i].fees_minor;
    }
    TL_SORT(payer->item, payer->count, tl_id_order);
}

/* ---- answers ---- */

static const struct tl_payer_debt *find(const struct tl_payer_debts *payer, const struct tl_id *id)
{
    return payer != NULL ? TL_FIND(payer->item, payer->count, tl_id_order, id) : NULL;
}

static void payer_forget(struct tl_positions *all)
{
    if (all->payer != NULL)
        tl_payer_books_free(all->payer->books);
    tl_payer_debts_free(all->payer);
}

const struct tl_payer_debt *tl_position_debt(struct tl_positions *all, const struct tl_id *id)
{
    const struct tl_payer_debt *debt = find(all->payer, id);

    if (debt != NULL || (all->payer != NULL && tl_payer_debts_span(all->payer, all->book, id)))
        return debt;
    payer_forget(all);
    all->payer = tl_payer_debts_read(all, id, TL_DATE_NONE);
    work_out(all->payer);
    return find(all->payer, id);
}

struct tl_position tl_position_of(struct tl_positions *all, const struct tl_id *case_id)
{
    const struct tl_payer_debt *debt = tl_position_debt(all, case_id);

    return debt != NULL ? debt->position : (struct tl_position){.owed_minor = 0};
}

int64_t tl_position_covered_on(const struct tl_positions *all, const struct tl_id *case_id,
                               int32_t day)
{
    struct tl_payer_debts *payer = tl_payer_debts_read(all, case_id, day);
    const struct tl_payer_debt *debt;
    int64_t covered;

    work_out(payer);
    debt = find(payer, case_id);
    covered = debt != NULL ? debt->position.covered_minor : 0;
    tl_payer_debts_free(payer);
    return covered;
}

struct tl_payer_position tl_position_of_payer(struct tl_positions *all, const struct tl_id *case_id)
{
    const struct tl_payer_debt *asked = tl_position_debt(all, case_id);
    struct tl_payer_position sum = {.open = 0};

    for (size_t i = 0; asked != NULL && i < all->payer->count; i++) {
        const struct tl_payer_debt *debt = &all->payer->item[i];

        if (!tl_payer_debts_share(asked, debt))
            continue;
        sum.open += debt->position.owed_minor > 0;
        sum.owed_minor += debt->position.owed_minor;
        sum.due_minor += debt->due_minor;
        sum.credit_minor += debt->position.credit_minor;
    }
    return sum;
}

int32_t tl_position_known_through(struct tl_positions *all, const struct tl_id *case_id)
{
    struct tl_json *source = NULL;
    const char *name;
    int64_t day;

    if (all->known == NULL)
        all->known = tl_json_object();
    TL_LABEL_OF (label, all->records, case_id)
        source = label->source.len > 0 ? tl_json_text(label->source) : NULL;
    name = source != NULL ? tl_json_chars(source) : "";
    if (tl_json_get(all->known, name) == NULL)
        tl_json_set_int(all->known, name, tl_source_known_through(all->records, name));
    day = tl_json_get_int(all->known, name);
    tl_json_free(source);
    return (int32_t)day;
}

static void take_on_way(void *sums, const struct tl_on_way_item *item)
{
    tl_json_raise(sums, TL_ID_TEXT(&item->case_id), item->minor);
}

/* A payer can have thousands of debts, while little money is on its way at any time. */
struct tl_position_lag tl_position_lag_of(struct tl_positions *all, const struct tl_id *case_id)
{
    (void)tl_position_debt(all, case_id);
    if (all->payer->on_way == NULL) {
        all->payer->on_way = tl_json_object();
        tl_on_way_each(all->records, NULL, TL_ON_WAY_SURE,
                       &(struct tl_on_way_visitor){take_on_way, all->payer->on_way});
    }
    return (struct tl_position_lag){
        tl_json_get_int(all->payer->on_way, TL_ID_TEXT(case_id)),
        (int32_t)tl_lesser(tl_position_known_through(all, case_id), all->book->closed_on)};
}

/* Few cases have credit, and `credit_minor > 0` has an index. */
static struct tl_json *offsets_of(struct tl_positions *all, bool with_credit)
{
    struct tl_json *covered = tl_json_object();

    TL_EACH_ROW (row, all->book->db,
                 "SELECT min(c.case_id) FROM case_now c CROSS JOIN name n WHERE c.credit_minor > 0"
                 " AND n.case_id = c.case_id AND c.party <> 0 AND c.undone = 0 AND n.customer <> ''"
                 " GROUP BY n.customer || ''",
                 NULL, 0) {
        struct tl_id id;

        if (!tl_cell_to_case(&id, &row->cell[0]) || tl_position_debt(all, &id) == NULL)
            continue;
        for (size_t i = 0; i < all->payer->count; i++) {
            const struct tl_payer_debt *debt = &all->payer->item[i];

            if (debt->position.covered_minor > 0)
                tl_json_set_int(covered, TL_ID_TEXT(&debt->case_id), debt->position.covered_minor);
            else if (with_credit && debt->position.applied_minor > 0)
                tl_json_set_int(covered, TL_ID_TEXT(&debt->case_id), -debt->position.applied_minor);
        }
    }
    return covered;
}

struct tl_json *tl_positions_covered(struct tl_positions *all)
{
    return offsets_of(all, false);
}

struct tl_json *tl_positions_offsets(struct tl_positions *all)
{
    return offsets_of(all, true);
}

void tl_positions_free(struct tl_positions *all)
{
    payer_forget(all);
    tl_json_free(all->known);
    all->payer = NULL;
    all->known = NULL;
}

bool tl_debt_was_written_off(struct tl_casebook *book, const struct tl_id *case_id)
{
    return tl_db_number(book->db,
                        "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM posting WHERE"
                        " case_id = ? AND kind IN ('write_off', 'recovery')",
                        TL_VALUES(TL_ID_TEXT(case_id)), 0) < 0;
}
