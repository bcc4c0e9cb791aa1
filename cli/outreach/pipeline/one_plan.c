/* Decides whether one message may tell of a plan that covers several debts. */
#include "private.h"

#include "base/mem.h"
#include "people/recipient.h"
#include "show/outlook.h"

#include "tl/facets.h"
#include "tl/file.h"

static bool is_plain_case(const struct tl_case *c)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    bool plain;

    tl_facets_read(facets, c->facets);
    plain = c->holds == 0 && !c->unconfirmed && c->disputes.count == 0 &&
            tl_facets_debtors(facets) == 1 && !(facets->used && facets->debtor[0].d.holds != 0);
    tl_mem_free(facets);
    return plain;
}

/* What is known of the debts so far. */
struct person_join {
    struct tl_outgoing *o;
    struct tl_due_list debts;
    struct tl_hash payer; /* of the first */
    struct tl_identity_evidence person;
};

/* One customer number can stand for several people, and for debts of several clients. */
static bool is_same_consumer(struct person_join *j, const struct tl_due *due)
{
    struct tl_work_person person;
    struct tl_identity_evidence evidence;
    struct tl_hash payer;

    if (tl_work_person_read(&person, j->o->book->client, &due->case_id, "letter",
                            &(struct tl_why){0}) != TL_OK)
        return false;
    payer = tl_debt_payer(due->owner, false, &person);
    evidence = tl_evidence_of(&person, &(struct tl_debt_of){due->customer, due->owner, true},
                              TL_BYTES_NONE);
    tl_wipe(&person, sizeof person);
    if (j->debts.count == 1) {
        j->payer = payer;
        j->person = evidence;
        return true;
    }
    return tl_hash_eq(&payer, &j->payer) &&
           tl_person_grade(&evidence, &j->person) == TL_PERSON_SAME;
}

static bool joins(struct person_join *j, const struct tl_id *case_id)
{
    struct tl_debit_session d = {.book = j->o->book};
    struct tl_debit_case debt;
    const bool plain = tl_debit_case_load(&debt, &d, case_id) && is_plain_case(&debt.c);
    const struct tl_due *due = plain ? tl_due_add_case(&j->debts, j->o->book, case_id) : NULL;

    tl_debit_case_free(&debt);
    return due != NULL && due->consumer == j->debts.item[0].consumer &&
           (!due->consumer || (!due->barred && is_same_consumer(j, due)));
}

enum tl_plan_telling tl_one_plan_telling(struct tl_outgoing *o,
                                         const struct tl_shared_agreement *all)
{
    struct person_join j = {.o = o, .debts = {.outlook = tl_outlook_with_facts(o->ws)}};
    enum tl_plan_telling telling = TL_TELL_AS_ONE;
    struct tl_gate_verdict verdict;

    for (size_t i = 0; i < all->count && telling != TL_TELL_APART; i++) {
        const struct tl_id *id = &all->share[i].case_id;

        if (!all->share[i].open)
            continue;
        if (!joins(&j, id))
            telling = TL_TELL_APART;
        else if (j.debts.count > 1 && o->gate != NULL &&
                 tl_gate_check_debt(o->gate, TL_GATE_ASK, id, &verdict))
            telling = TL_TELL_LATER; /* the first debt's message meets the gate itself */
    }
    tl_outlook_free(j.debts.outlook);
    tl_due_free(&j.debts);
    tl_wipe(&j.person, sizeof j.person);
    return telling;
}

bool tl_one_plan_was_sent(struct tl_outgoing *o, const struct tl_shared_agreement *all,
                          const struct tl_hash *step)
{
    for (size_t i = 0; i < all->count; i++)
        if (tl_given_was_sent(&o->given,
                              &(struct tl_due){.case_id = all->share[i].case_id, .step = *step}))
            return true;
    return false;
}
