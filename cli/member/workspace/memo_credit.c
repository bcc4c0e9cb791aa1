/* Finds the credit memos that are meant for one invoice. */
#include "memo_credit.h"

#include "private.h"

#include "records/labels.h"

#include "tl/basics.h"

#define SUM "SELECT CAST(coalesce(sum(p.amount_minor), 0) AS BIGINT) FROM posting p"

struct search {
    struct tl_db *db;
    const struct tl_payer_debts *payer;
    const struct tl_payer_debt *invoice;
};

static int64_t of_debt(const struct search *s, const struct tl_payer_debt *debt, const char *sql)
{
    return tl_db_number(s->db, sql, TL_VALUES(TL_ID_TEXT(&debt->case_id)), 0);
}

static int64_t invoiced(const struct search *s, const struct tl_payer_debt *debt)
{
    return of_debt(s, debt, SUM " WHERE p.case_id = ? AND p.kind IN ('invoice', 'tax')");
}

static int64_t open_of(const struct tl_payer_debt *debt)
{
    return debt->uncovered_minor[TL_OWED_DUE];
}

static bool is_other(const struct search *s, const struct tl_payer_debt *debt)
{
    return debt != s->invoice && tl_payer_debts_share(s->invoice, debt);
}

/* Lists and connections begin a memo's number with its kind.  Staff enter one as a credit note. */
static bool is_memo(const struct search *s, const struct tl_payer_debt *debt)
{
    return is_other(s, debt) && open_of(debt) == 0 &&
           of_debt(s, debt,
                   "SELECT 1 FROM name n WHERE n.case_id = ? AND (n.number LIKE 'credit-%' OR"
                   " EXISTS (SELECT 1 FROM posting p WHERE p.case_id = n.case_id AND p.kind ="
                   " 'credit_note'))") != 0 &&
           invoiced(s, debt) == 0;
}

/* What the memo lost on the days on which the debt fell by as much, in the same way. */
static int64_t moved(const struct search *s, const struct tl_payer_debt *memo,
                     const struct tl_payer_debt *debt, int32_t day)
{
    char hex[2][TL_ID_TEXT_BYTES];

    return tl_db_number(
        s->db,
        SUM " WHERE p.case_id = ? AND p.day > ? AND p.amount_minor > 0 AND p.kind IN"
            " ('credit_applied', 'unexplained') AND EXISTS (SELECT 1 FROM posting q WHERE q.case_id"
            " = ? AND q.day = p.day AND q.kind = p.kind AND q.amount_minor = -p.amount_minor)",
        TL_VALUES(tl_cell_case(hex[0], &memo->case_id), day, tl_cell_case(hex[1], &debt->case_id)),
        0);
}

/* If equal falls come to more than the memo lost, one was a payment, and nothing says which. */
static int64_t applied(const struct search *s, const struct tl_payer_debt *memo, int32_t day)
{
    const int64_t own = moved(s, memo, s->invoice, day);
    int64_t all = own;

    for (size_t i = 0; own > 0 && i < s->payer->count; i++)
        all += is_other(s, &s->payer->item[i]) ? moved(s, memo, &s->payer->item[i], day) : 0;
    return all <= of_debt(s, memo, SUM " WHERE p.case_id = ? AND p.amount_minor > 0") ? own : 0;
}

/* It equals the invoice or its rest, and no other.  A paid invoice gives way to an open one. */
static bool fits_only_this(const struct search *s, int64_t minor)
{
    if (minor != open_of(s->invoice) && minor != invoiced(s, s->invoice))
        return false;
    for (size_t i = 0; i < s->payer->count; i++) {
        const struct tl_payer_debt *debt = &s->payer->item[i];

        if (is_other(s, debt) && (open_of(debt) > 0 || open_of(s->invoice) == 0) &&
            (minor == open_of(debt) || minor == invoiced(s, debt)))
            return false;
    }
    return true;
}

static int64_t credit_of(const struct search *s, int32_t day)
{
    int64_t used = 0, fitting = 0, unused = 0, open = open_of(s->invoice);

    for (size_t i = 0; i < s->payer->count; i++) {
        const struct tl_payer_debt *debt = &s->payer->item[i];
        const int64_t credit = debt->position.credit_minor;

        open += is_other(s, debt) ? open_of(debt) : 0;
        if (!is_memo(s, debt))
            continue;
        used += applied(s, debt, day);
        unused += credit;
        fitting += credit > 0 && debt->on > day && fits_only_this(s, credit) ? credit : 0;
    }
    return used + (fitting > 0 ? fitting : unused >= open ? open_of(s->invoice) : 0);
}

int64_t tl_memo_credit_after(const struct tl_positions *all, const struct tl_case *c, int32_t day)
{
    struct tl_payer_debts *payer = tl_payer_debts_read(all, &c->id, TL_DATE_MAX);
    struct search s = {.db = all->book->db, .payer = payer};
    int64_t minor;

    for (size_t i = 0; i < payer->count; i++)
        if (memcmp(payer->item[i].case_id.b, c->id.b, TL_ID_BYTES) == 0)
            s.invoice = &payer->item[i];
    minor = s.invoice != NULL ? credit_of(&s, day) : 0;
    tl_payer_debts_free(payer);
    return minor;
}
