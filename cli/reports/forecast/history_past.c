/* Adds past invoices to the ledger's debts, so that an invoice in both counts once. */
#include "history.h"

#include "base/mem.h"
#include "records/past_invoices.h"

/* A list can be this much older than the day on which it is loaded. */
#define LIST_AGE_DAYS 14

TL_ORDER(by_from, struct tl_customer_link, TL_ASC(from.text));

/* One that was open is observed until its file's last day: only the ledger's debts are open now. */
static void take_invoice(struct tl_member_history *history, const struct tl_past_invoice *invoice)
{
    const struct tl_customer_link key = {.from = invoice->customer};
    const struct tl_customer_link *link = TL_FIND(history->link, history->links, by_from, &key);
    const int32_t closed =
        invoice->closed_on < history->today ? invoice->closed_on : history->today - 1;

    tl_member_history_add(
        history,
        &(struct tl_learn_debt){.amount_minor = invoice->amount_minor,
                                .currency = invoice->currency,
                                .issued = invoice->issued_on,
                                .due = invoice->due_on,
                                .recorded = invoice->issued_on,
                                .closed = closed,
                                .closed_recorded = closed,
                                .paid = invoice->end == TL_PAST_PAID},
        &(struct tl_debt_origin){.customer = link != NULL ? link->to : invoice->customer,
                                 .ended = invoice->end != TL_PAST_OPEN});
}

/* ---- the same invoice ---- */

/* A list may lack the day of issue, or have only the amount that was still open.  Each way is tried
 * on what the ones before it have left. */
enum way { ALL_THREE, ISSUED_AND_AMOUNT, BOTH_DAYS, DUE_AND_AMOUNT, WAYS };

struct candidate {
    const char *customer;
    int64_t key[3];
    int32_t closed;
    uint32_t debt;
    bool past;
};

TL_ORDER(by_key, struct candidate, TL_ASC(key[0]), TL_ASC(key[1]), TL_ASC(key[2]),
         TL_ASC(customer));

/* Within a key the ledger's come first, and on each side those that stayed open longest. */
TL_ORDER(by_key_and_side, struct candidate, by_key(a, b), TL_ASC(past), TL_DESC(closed),
         TL_ASC(debt));

struct past_invoice_matcher {
    struct tl_member_history *history;
    bool *matched;
    struct candidate *at;
    size_t count;
};

static void list_candidates(struct past_invoice_matcher *m, enum way way)
{
    const struct tl_member_history *history = m->history;

    m->count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct tl_learn_debt *debt = &history->debt[i];
        const bool past = i >= history->ledger_count;

        if (!m->matched[i])
            m->at[m->count++] = (struct candidate){
                history->origin[i].customer.text,
                {way != DUE_AND_AMOUNT ? debt->issued : 0, way != ISSUED_AND_AMOUNT ? debt->due : 0,
                 way != BOTH_DAYS ? debt->amount_minor : 0},
                past && !history->origin[i].ended ? TL_LEARN_NEVER : debt->closed,
                i,
                past};
    }
    TL_SORT(m->at, m->count, by_key_and_side);
}

/* The ledger's debt stays.  The past invoice adds the days before it came, and an exact pay date.
 */
static void merge(struct past_invoice_matcher *m, uint32_t ours, uint32_t theirs)
{
    struct tl_learn_debt *debt = &m->history->debt[ours];
    const struct tl_learn_debt *past = &m->history->debt[theirs];
    struct tl_debt_origin *origin = &m->history->origin[ours];

    m->matched[ours] = m->matched[theirs] = true;
    if (origin->estimated && past->paid && past->closed <= debt->closed_recorded) {
        debt->closed = past->closed;
        origin->estimated = false;
    }
    if (debt->closed < debt->recorded)
        debt->closed_recorded = debt->closed;
    debt->issued = past->issued;
    debt->recorded = past->issued < debt->recorded ? past->issued : debt->recorded;
}

/* Where the match is loose, an invoice that was paid long before the debt came is another one. */
static bool may_be(const struct past_invoice_matcher *m, const struct candidate *ours,
                   const struct candidate *theirs, enum way way)
{
    const struct tl_learn_debt *debt = &m->history->debt[ours->debt];

    return way <= ISSUED_AND_AMOUNT || debt->closed < debt->recorded ||
           theirs->closed >= debt->recorded - LIST_AGE_DAYS;
}

static void match_run(struct past_invoice_matcher *m, size_t first, size_t end, enum way way)
{
    size_t theirs = first;

    while (theirs < end && !m->at[theirs].past)
        theirs++;
    for (size_t ours = first; theirs < end && !m->at[ours].past; ours++)
        if (may_be(m, &m->at[ours], &m->at[theirs], way))
            merge(m, m->at[ours].debt, m->at[theirs++].debt);
}

static void match(struct past_invoice_matcher *m, enum way way)
{
    list_candidates(m, way);
    for (size_t first = 0, end = 0; first < m->count; first = end) {
        while (end < m->count && by_key(&m->at[first], &m->at[end]) == 0)
            end++;
        match_run(m, first, end, way);
    }
}

static void drop_matched(struct tl_member_history *history)
{
    struct past_invoice_matcher m = {history, tl_mem_new(history->count, sizeof *m.matched),
                                     tl_mem_new(history->count, sizeof *m.at), 0};
    size_t kept = history->ledger_count;

    for (unsigned way = 0; way < WAYS; way++)
        match(&m, (enum way)way);
    for (size_t i = kept; i < history->count; i++) {
        if (m.matched[i])
            continue;
        history->debt[kept] = history->debt[i];
        history->origin[kept++] = history->origin[i];
    }
    history->count = kept;
    tl_mem_free(m.matched);
    tl_mem_free(m.at);
}

void tl_member_history_add_past(struct tl_member_history *history)
{
    TL_SORT(history->link, history->links, by_from);
    TL_PAST_INVOICES (invoice, history->records)
        take_invoice(history, invoice);
    if (history->ledger_count > 0 && history->count > history->ledger_count)
        drop_matched(history);
}
