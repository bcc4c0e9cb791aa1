/* REPORT_ANSWERED: the owner or holder confirms or rejects a report that waits on the debt. */
#include "entries.h"
#include "person/person.h"

#include <string.h>

static bool take(struct tl_debtor_facts *facts, uint32_t number, struct tl_waiting *out)
{
    for (uint32_t i = 0; i < facts->d.waiting.count; i++) {
        if (facts->waiting[i].number != number)
            continue;
        *out = facts->waiting[i];
        facts->d.waiting.count--;
        memmove(&facts->waiting[i], &facts->waiting[i + 1],
                (facts->d.waiting.count - i) * sizeof *out);
        facts->d.retracted = 0;
        return true;
    }
    return false;
}

/* The answer is for all of the owner's debts of that person.  A confirmation becomes the owner's
 * own report, which each of them takes over, this one too. */
void tl_apply_report_answer(struct run *r, struct work *w, const struct tl_entry *e,
                            const struct tl_body_report_answer *b)
{
    struct tl_person_report report;
    struct tl_waiting waiting;

    if (r->rerun) { /* a timeline has no answers, only the rows of engine/unconfirmed.c */
        w->c.unconfirmed = b->confirmed;
        return;
    }
    if (b->debtor >= tl_facets_debtors(&w->facets) ||
        !take(&w->facets.debtor[b->debtor], b->report, &waiting)) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "no report waits under that number: it was answered, changed or withdrawn");
        return;
    }
    report = tl_report_of_waiting(r, &waiting);
    tl_reports_answer(r, w, b->debtor, &report, false);
    if (!b->confirmed)
        return;
    report.second_hand = true;
    if (report.kind == TL_REPORT_SERVICE)
        report.value = 0; /* it confirms those days, and ends no other service */
    tl_report_put(r, w, b->debtor, &report);
}
