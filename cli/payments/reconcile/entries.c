/* Makes the entries of a plan, and asks the contract about them before any is sent. */
#include "plan.h"

#include "base/mem.h"
#include "import/rows_trial.h"
#include "records/debt_facts.h"
#include "reporting/known_balance.h"

#include "tl/loss.h"
#include "tl/write_off.h"

struct entry_builder {
    const struct tl_reconcile *r;
    struct tl_batch *batch;
    size_t debt;
    uint32_t entries; /* that its case has had */
    bool fits;
    bool moved; /* its facts have opened it before its invoice */
    enum tl_debt_kind usual_kind;
};

/* The row has the invoice's date and its own amount, or nothing can have been paid yet. */
static bool is_as_billed(const struct tl_reconcile *r, const struct tl_open_item *item)
{
    if (item->kind != TL_OPEN_INVOICE || item->issued_on == TL_DATE_NONE)
        return false;
    return item->issued_on >= r->run.list_on || item->original_minor > item->open_minor ||
           (item->original_minor == item->open_minor && !item->one_amount);
}

/* The reference follows from the case's state, so two programs that saw the same send the same. */
static void add_on(struct entry_builder *m, int32_t on, uint16_t type, const void *body)
{
    char ref[TL_EXT_REF_MAX];
    const struct tl_list_debt *debt = &m->r->debt[m->debt];
    struct tl_entry entry = {.type = type, .case_id = debt->id, .value_date = on};

    /* Bank matching knows by "list/" that earlier payments may be in the amount already. */
    if (m->r->single)
        TL_FORMAT(ref, "invoice/%" PRIu32, m->entries++);
    else
        TL_FORMAT(ref, "list/%s/%" PRIu32 "%s", TL_DATE(entry.value_date), m->entries++,
                  type == TL_ENTRY_AGREEMENT && !m->moved && is_as_billed(m->r, debt->item)
                      ? TL_REF_AS_BILLED
                      : "");
    entry.ext_ref = tl_bytes_str(ref);
    m->fits = m->fits && tl_batch_add_entry(m->batch, &entry, body, m->debt + 1u);
}

static void add(struct entry_builder *m, uint16_t type, const void *body)
{
    add_on(m, m->r->run.list_on, type, body);
}

static int32_t first_of(int32_t a, int32_t b)
{
    return a != TL_DATE_NONE ? a : b;
}

/* It explains a part of what a new invoice lacks of its original amount. */
static void add_earlier_write_off(struct entry_builder *m, const struct tl_open_item *item,
                                  int64_t lacks)
{
    const int64_t amount = item->written_off_minor < lacks ? item->written_off_minor : lacks;
    const struct tl_body_adjustment body = tl_write_off_body(amount);

    if (amount > 0 && item->open_minor > 0)
        add(m, TL_ENTRY_ADJUSTMENT, &body);
}

static void add_opening(struct entry_builder *m, const struct tl_list_debt *debt,
                        struct tl_body_agreement *body)
{
    const struct tl_stated_facts row = tl_list_stated_facts(m->r, debt->item);
    const struct tl_opening opening = tl_intake_open(body, &row, m->usual_kind, m->r->run.list_on);

    m->moved = opening.moved;
    add(m, TL_ENTRY_AGREEMENT, body);
    if (opening.commenced_on != TL_DATE_NONE)
        add(m, TL_ENTRY_TAKEN_OVER,
            &(struct tl_body_taken_over){.owed_minor = body->principal_minor,
                                         .paid_on = TL_DATE_NONE,
                                         .commenced_on = opening.commenced_on,
                                         .step_on = TL_DATE_NONE,
                                         .demand_until_on = TL_DATE_NONE,
                                         .charged_off_on = TL_DATE_NONE});
}

static void add_new(struct entry_builder *m, const struct tl_list_debt *debt)
{
    const struct tl_reconcile *r = m->r;
    const struct tl_open_item *item = debt->item;
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    const int32_t due_by_now = item->due_on < r->as_of ? item->due_on : TL_DATE_NONE;
    char jurisdiction[TL_JURISDICTION_TEXT];
    struct tl_hash subject;
    struct tl_body_agreement body = {.debt_class = r->debt_class,
                                     .currency = (uint16_t)item->currency,
                                     .policy = tl_bytes_str(r->terms.policy),
                                     .opened_on =
                                         first_of(item->issued_on, first_of(due_by_now, r->as_of)),
                                     .due_on = TL_DATE_NONE};

    tl_list_jurisdiction(jurisdiction, r, customer);
    body.jurisdiction = tl_bytes_str(jurisdiction);
    if (customer->key[0] != '\0') {
        subject = tl_list_subject(r, customer);
        body.subject = tl_bytes(subject.b, TL_HASH_BYTES);
    }
    if (item->kind == TL_OPEN_INVOICE) {
        body.due_on = first_of(item->due_on, body.opened_on);
        body.principal_minor =
            item->original_minor > item->open_minor ? item->original_minor : item->open_minor;
    }
    add_opening(m, debt, &body);
    if (body.principal_minor != debt->difference.body.open_minor)
        add(m, TL_ENTRY_LISTED, &debt->difference.body);
    add_earlier_write_off(m, item, body.principal_minor - item->open_minor);
}

static void add_debt(struct entry_builder *m, const struct tl_list_debt *debt)
{
    const struct tl_difference *d = &debt->difference;
    const struct tl_body_adjustment write_off = tl_write_off_body(d->write_off_minor);

    m->entries = d->entries;
    if (d->write_off_minor > 0)
        add_on(m, d->write_off_on, TL_ENTRY_ADJUSTMENT, &write_off);
    if (d->kind == TL_CHANGE_NEW)
        add_new(m, debt);
    else if (d->kind == TL_CHANGE_VOID)
        add(m, TL_ENTRY_CANCEL_DEBT, &(struct tl_body_cancel){TL_CANCEL_ERROR});
    else if (!d->only_write_off)
        add(m, TL_ENTRY_LISTED, &d->body);
}

enum tl_status tl_list_entries_make(const struct tl_reconcile *r, struct tl_batch *batch,
                                    struct tl_why *why)
{
    struct entry_builder m = {.r = r,
                              .batch = batch,
                              .fits = true,
                              .usual_kind = tl_fact_answers_of(r->records, r->run.source).kind};

    for (m.debt = 0; m.debt < r->debts; m.debt++) {
        const struct tl_list_debt *debt = &r->debt[m.debt];

        if (tl_list_debt_differs(debt) && !tl_list_debt_is_blocked(debt) && !debt->denied)
            add_debt(&m, debt);
        if (!m.fits)
            return tl_why_set(why, TL_ERR_RANGE, "line %zu has an amount or date out of range",
                              debt->item != NULL ? debt->item->line : 0);
    }
    return TL_OK;
}

void tl_list_fault_set(struct tl_reconcile *r, uint32_t line, const char *text, bool flagged)
{
    if (line == 0 || r->debt[line - 1u].fault != NULL)
        return;
    r->debt[line - 1u].fault = tl_mem_copy(text, strlen(text));
    r->debt[line - 1u].flagged = flagged;
}

enum tl_status tl_list_rows_try(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_batch batch = {0};
    struct tl_rows_trial trial = {.client = r->ws->client};
    uint8_t *line = tl_mem_new(r->debts + 1u, 1);
    enum tl_status status;

    for (struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++) {
        tl_mem_free(debt->fault);
        debt->fault = NULL;
        debt->denied = false;
    }
    status = tl_list_entries_make(r, &batch, why);
    if (status == TL_OK)
        status = tl_rows_try(&trial, &batch, line, why);
    for (size_t i = 0; i < trial.faults.count; i++) {
        tl_list_fault_set(r, trial.faults.item[i].line, trial.faults.item[i].why, false);
        r->debt[trial.faults.item[i].line - 1u].denied = true;
    }
    tl_faults_free(&trial.faults);
    tl_batch_free(&batch);
    tl_mem_free(line);
    return status;
}
