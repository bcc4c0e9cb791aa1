/* Adds the terms that a confirmation or the notice of a charge states. */
#include "pass.h"

#include "actions/dispute_answers.h"
#include "autopay/account.h"
#include "autopay/installments.h"
#include "autopay/store.h"
#include "base/mem.h"
#include "tables/stored_numbers.h"

#include "tl/facets.h"

#define SHOWN_DIGITS 4u

const char *tl_writing_step(enum tl_writing writing)
{
    static const char *const steps[] = {
        [TL_WRITING_PLAN] = "agreement",       [TL_WRITING_CHANGE] = "agreement",
        [TL_WRITING_SETTLEMENT] = "agreement", [TL_WRITING_DEBITS] = "authorization",
        [TL_WRITING_CARD] = "authorization",   [TL_WRITING_PAID] = "paid_in_full",
        [TL_WRITING_SETTLED] = "paid_in_full", [TL_WRITING_CHARGE] = "charge_notice",
        [TL_WRITING_ANSWER] = "dispute_answer"};

    return steps[writing];
}

static struct tl_json *payment_of(const struct tl_installment *part)
{
    return TL_OBJECT(TL_DAY("due_on", part->due_on), TL_INT("amount_minor", part->amount_minor),
                     TL_BOOL("paid", part->missing_minor <= 0));
}

static struct tl_installments installments_of(struct tl_casebook *book, const struct tl_case *c,
                                              bool whole)
{
    const struct tl_shared_agreement all =
        whole ? tl_shared_agreement_of(book, c) : (struct tl_shared_agreement){.share = NULL};
    const struct tl_installments parts = tl_installments_shared(book, c, &all);

    tl_mem_free(all.share);
    return parts;
}

/* A missed payment that moved to the end has no amount on its own day. */
static void set_payments(struct tl_json *facts, struct tl_casebook *book, const struct tl_case *c,
                         bool whole)
{
    const struct tl_installments parts = installments_of(book, c, whole);
    struct tl_json *payments = tl_json_array();

    for (size_t i = 0; i < parts.count; i++)
        if (parts.item[i].amount_minor != 0)
            tl_json_add(payments, payment_of(&parts.item[i]));
    tl_mem_free(parts.item);
    tl_json_set(facts, "payments", payments);
    if (c->deal == TL_DEAL_PLAN || c->deal_step == TL_STEP_LISTED)
        tl_json_set_int(facts, "grace_days", c->deal_grace_days);
}

/* The debits that were read out on the phone. */
static void set_spoken(struct tl_json *facts, struct tl_casebook *book, const struct tl_case *c,
                       int32_t first_on, bool whole)
{
    const struct tl_installments parts = installments_of(book, c, whole);
    struct tl_json *payments = tl_json_array();

    for (size_t i = 0; i < parts.count; i++)
        if (parts.item[i].due_on >= first_on && parts.item[i].amount_minor != 0)
            tl_json_add(payments, payment_of(&parts.item[i]));
    tl_mem_free(parts.item);
    tl_json_set(facts, "payments", payments);
}

static void set_debits(struct tl_json *facts, struct tl_outgoing *o, const struct tl_case *c,
                       bool whole)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_debit_account account;

    tl_facets_read(facets, c->facets);
    tl_json_set_bool(facts, "varies", facets->f.autopay_varies);
    tl_json_set_day(facts, "first_on", facets->f.autopay_from_on);
    if (tl_debit_account_read(&account, o->client, c, &(struct tl_why){0}) == TL_OK) {
        if (strlen(account.number) > SHOWN_DIGITS)
            tl_json_set_str(facts, "bank_account",
                            account.number + strlen(account.number) - SHOWN_DIGITS);
        if (strcmp(account.type, "TEL") == 0)
            set_spoken(facts, o->book, c, facets->f.autopay_from_on, whole);
    }
    tl_mem_free(facets);
    tl_wipe(&account, sizeof account);
}

static void set_card(struct tl_json *facts, struct tl_outgoing *o, const struct tl_id *case_id)
{
    TL_FIRST_ROW (row, o->records->db,
                  "SELECT words FROM card_mandate WHERE case_id = ? AND state = " SQL_MANDATE_ACTIVE
                  " ORDER BY made_s DESC",
                  TL_VALUES(TL_ID_TEXT(case_id)))
        tl_json_set(facts, "authorization", tl_json_text(tl_row_bytes(row, "words")));
}

static void set_terms(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_debit_session d = {.book = o->book};
    struct tl_debit_case debt;

    if (tl_debit_case_load(&debt, &d, &due->case_id)) {
        if (due->writing == TL_WRITING_DEBITS)
            set_debits(facts, o, &debt.c, due->other_debts > 0);
        else
            set_payments(facts, o->book, &debt.c, due->other_debts > 0);
    }
    tl_debit_case_free(&debt);
}

static void set_grace(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_debit_session d = {.book = o->book};
    struct tl_debit_case debt;

    if (tl_debit_case_load(&debt, &d, &due->case_id) && debt.c.deal == TL_DEAL_PLAN &&
        debt.c.deal_grace_days > 1)
        tl_json_set_int(facts, "grace_days", debt.c.deal_grace_days);
    tl_debit_case_free(&debt);
}

static void set_answer(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_json *answers = tl_dispute_answers(o->book, o->records, &due->case_id, due->due_on);

    TL_EACH_ITEM (answer, answers)
        if (tl_json_get_int(answer, "leaf") == (int64_t)due->leaf)
            tl_json_set(facts, "answer", tl_json_keep(answer));
    tl_json_free(answers);
}

void tl_agreed_facts(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due)
{
    const enum tl_writing writing = due->writing;

    if (due->news == TL_PLAN_MISSED || due->news == TL_PLAN_DECLINED)
        set_grace(facts, o, due);
    if (writing == TL_WRITING_NONE)
        return;
    tl_json_set_bool(facts, "settles",
                     writing == TL_WRITING_SETTLEMENT || writing == TL_WRITING_SETTLED);
    tl_json_set_bool(facts, "changed", writing == TL_WRITING_CHANGE);
    if (writing == TL_WRITING_ANSWER) {
        set_answer(facts, o, due);
    } else if (writing == TL_WRITING_CHARGE) {
        tl_json_set_day(facts, "pay_by", due->debit_on);
    } else if (writing == TL_WRITING_PAID || writing == TL_WRITING_SETTLED) {
        tl_json_set_day(facts, "paid_on", due->due_on);
    } else {
        tl_json_set_day(facts, "agreed_on", due->due_on);
        if (writing == TL_WRITING_CARD)
            set_card(facts, o, &due->case_id);
        else
            set_terms(facts, o, due);
    }
}
