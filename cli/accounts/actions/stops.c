/* Stops collection and lets it go on: disputes and holds. */
#include "booked.h"
#include "dispute_answers.h"

#include "base/tell.h"
#include "people/consumer_facts.h"
#include "records/billed_with.h"
#include "records/links.h"
#include "records/payers.h"
#include "reporting/substantiation.h"
#include "reporting/table.h"
#include "workspace/customer_holds.h"
#include "workspace/customer_pause.h"

/* ---- disputes ---- */

uint8_t tl_act_regime(const struct tl_action_session *a, const struct tl_case *c)
{
    return tl_dispute_regime(a->book->names, c, a->self);
}

/* A written dispute may stop more than the oral one before it. */
bool tl_act_is_disputed_so(const struct tl_case *c, const struct tl_body_dispute *body)
{
    struct tl_list open = c->disputes;
    struct tl_open_dispute one;

    while (tl_list_next(&open, &tl_open_dispute_record, &one))
        if (one.reason == body->reason && one.disputed_minor == body->disputed_minor &&
            one.regime == body->regime &&
            (!body->written || one.regime != TL_REGIME_FDCPA || one.hold != TL_HOLD_DISPUTE))
            return true;
    return false;
}

static int64_t invoice_amount(struct tl_action_session *a, const struct tl_amount *amount)
{
    char money[TL_MONEY_TEXT];
    int64_t minor;

    if (amount->text == NULL && amount->minor == 0 && a->target->currency == NULL)
        return 0;
    minor = tl_act_amount(a, amount, false);
    if (minor != 0 && a->whole)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "an amount needs one invoice, not a customer");
    if (a->status == TL_OK &&
        minor > tl_case_owed(&a->debt[0].c, a->book->closed_on) + a->debt[0].c.paid_minor)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "%s is more than the invoice",
                    tl_act_money(money, a, minor));
    return minor;
}

static void add_dispute(struct tl_action_session *a, struct tl_act_step step,
                        const struct tl_body_dispute *body)
{
    const bool open = tl_act_is_disputed_so(&a->debt[step.debt].c, body);

    if (open && a->target->automatic_ref && a->doubts[0] == '\0' &&
        !tl_act_has_ref(a, step.debt, step.type, a->ref))
        tl_act_doubt(a, "such a dispute is already recorded, and this one adds to it");
    tl_act_add(a, step, open && a->target->ref == NULL ? NULL : body);
}

enum tl_status tl_dispute(struct tl_workspace *ws, const struct tl_dispute_request *request,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_DISPUTE_OPENED, .what = "dispute"};
    struct tl_action_session a;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_EITHER, why);
    step.amount_minor = invoice_amount(&a, &request->amount);
    tl_act_name(&a, "dispute", step.amount_minor);
    for (; step.debt < a.debts; step.debt++) {
        const struct tl_case *c = &a.debt[step.debt].c;
        const struct tl_body_dispute body = {
            tl_bytes_str(a.ref),
            request->has_regime ? (uint8_t)request->regime : tl_act_regime(&a, c),
            (uint8_t)request->reason, step.amount_minor, request->written};

        if (!a.whole || tl_act_owes(&a.debt[step.debt]))
            add_dispute(&a, step, &body);
    }
    tl_act_doubt_closed(&a);
    if (a.steps == 0)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "the customer has no open invoice");
    return tl_act_end(&a, sink);
}

static bool dispute_meant(struct tl_action_session *a, size_t debt, const char *name,
                          struct tl_open_dispute *out)
{
    struct tl_list open = a->debt[debt].c.disputes;
    struct tl_hash hash;

    if (name == NULL && open.count > 1)
        tl_act_fail(a, TL_ERR_USAGE, "dispute", "'%s' has several open disputes",
                    a->debt[debt].number);
    tl_hash_domain(&hash, "tallystick/dispute/v1", tl_bytes_str(name != NULL ? name : ""));
    while (tl_list_next(&open, &tl_open_dispute_record, out))
        if (name == NULL || out->name == tl_get_u64be(hash.b))
            return true;
    return false;
}

/* Only a date that was given: the debtor's calendar may be a day ahead of this machine's. */
/* A rejection would let collection go on without the documents. */
static void check_substantiated(struct tl_action_session *a, const struct tl_act_debt *debt,
                                const struct tl_open_dispute *dispute,
                                const struct tl_dispute_end_request *request)
{
    if (request->outcome == TL_ENDS_REJECTED &&
        tl_substantiation_due(&debt->c, dispute) != TL_DATE_NONE)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "New York requires substantiation of '%s' (" TL_SUBSTANTIATION_RULE "): send a "
                    "verification with the contract or judgment, the charge-off statement, the "
                    "chain of title and any earlier settlement",
                    debt->number);
}

static void check_end_date(struct tl_action_session *a, const struct tl_open_dispute *dispute)
{
    if (a->target->on.given && a->on < dispute->opened_on)
        tl_act_fail(a, TL_ERR_USAGE, "on", "a dispute cannot end before the day it began");
}

struct ending {
    struct tl_action_session *a;
    const char *outcome; /* or the beginning of the ledger's words for it */
    int64_t amount;      /* 0 equals any */
};

/* The dispute is gone, so the entry cannot be made again and compared. */
static void repeat_end(struct ending e, struct tl_act_step step)
{
    TL_FIRST_ROW (
        row, e.a->book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND ref = ? AND author = ? AND"
        " type = 'DISPUTE_RESOLVED' AND void = 0 ORDER BY leaf DESC",
        TL_VALUES(TL_ID_TEXT(&e.a->debt[step.debt].c.id), e.a->ref, tl_workspace_self(e.a->ws))) {
        struct tl_json *body =
            tl_book_body(e.a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const char *outcome = tl_json_get_chars(body, "outcome");
        const int64_t corrected = tl_json_get_int(body, "corrected_minor");
        const bool in_books = corrected == 0 && tl_json_has_str(body, "outcome", "upheld_part");

        if (outcome == NULL || strncmp(outcome, e.outcome, strlen(e.outcome)) != 0 ||
            (e.amount != 0 && e.amount != corrected && !in_books))
            tl_act_fail(e.a, TL_ERR_CONFLICT, "ref",
                        "reference '%s' is already recorded, with another outcome or amount",
                        e.a->ref);
        tl_json_free(body);
    }
    if (e.a->status == TL_OK)
        e.a->status = tl_casebook_status(e.a->book, e.a->why);
    tl_act_add(e.a, step, NULL);
}

/* "In full" cancels the whole debt, also where only a part was disputed.  Gives the amount. */
static int64_t uphold(struct tl_body_resolution *body, const struct tl_open_dispute *dispute,
                      int64_t amount)
{
    body->corrected_minor = amount != 0 ? amount : dispute->disputed_minor;
    body->outcome = body->corrected_minor != 0 ? TL_OUTCOME_UPHELD_PART : TL_OUTCOME_UPHELD_FULL;
    return body->corrected_minor;
}

enum tl_status tl_dispute_answer(struct tl_workspace *ws,
                                 const struct tl_dispute_end_request *request,
                                 const struct tl_dispute_reply *reply, struct tl_sink *sink,
                                 struct tl_why *why)
{
    static const char *const words[] = {"dispute rejected", "dispute withdrawn", "dispute upheld"};
    const bool upheld = request->outcome == TL_ENDS_UPHELD;
    struct tl_act_step step = {.type = TL_ENTRY_DISPUTE_RESOLVED};
    struct tl_body_resolution body = {
        .dispute = tl_bytes_str(request->dispute != NULL ? request->dispute : ""),
        .outcome =
            request->outcome == TL_ENDS_REJECTED ? TL_OUTCOME_REJECTED : TL_OUTCOME_WITHDRAWN};
    struct tl_open_dispute dispute;
    struct tl_action_session a;
    int64_t amount;

    if ((unsigned)request->outcome > TL_ENDS_UPHELD)
        return tl_why_field(why, TL_ERR_USAGE, "outcome", "the outcome is not known");
    tl_act_begin(&a, ws, &request->target, TL_TARGET_EITHER, why);
    amount = invoice_amount(&a, &request->amount);
    if (amount != 0 && !upheld)
        tl_act_fail(&a, TL_ERR_USAGE, "amount", "only an upheld dispute takes an amount off");
    tl_act_name(&a, "resolve", amount);
    for (step.what = words[request->outcome]; step.debt < a.debts; step.debt++) {
        step.amount_minor = 0;
        if (tl_act_has_ref(&a, step.debt, step.type, a.ref) &&
            a.debt[step.debt].c.disputes.count == 0)
            repeat_end(
                (struct ending){&a, upheld ? "upheld" : tl_name_of(&tl_outcome_names, body.outcome),
                                amount},
                step);
        if (!dispute_meant(&a, step.debt, request->dispute, &dispute))
            continue;
        check_end_date(&a, &dispute);
        check_substantiated(&a, &a.debt[step.debt], &dispute, request);
        if (upheld)
            step.amount_minor = uphold(&body, &dispute, amount);
        if (upheld &&
            tl_act_is_upheld_in_books(&a, step.debt, step.amount_minor, dispute.opened_on)) {
            body.outcome = TL_OUTCOME_UPHELD_PART;
            body.corrected_minor = step.amount_minor = 0;
        }
        tl_act_add(&a, step, &body);
    }
    tl_act_check_once(&a, step.type);
    if (a.steps == 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, NULL, "'%s' has no such open dispute",
                    tl_act_target_name(&a));
    tl_act_keep_reply(&a, reply, request->outcome == TL_ENDS_WITHDRAWN);
    return tl_act_end(&a, sink);
}

enum tl_status tl_dispute_end(struct tl_workspace *ws, const struct tl_dispute_end_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    return tl_dispute_answer(ws, request, &(struct tl_dispute_reply){.told = true}, sink, why);
}

/* ---- holds ---- */

static void note_own_hold(struct tl_action_session *a, const struct tl_act_debt *debt, uint32_t bit,
                          bool own)
{
    if (a->status == TL_OK)
        a->status = tl_hold_note_put(a->records, (struct tl_hold_note){.own_of = &debt->c.id}, bit,
                                     own ? bit : 0, a->why);
}

/* Where the debt is that of a job of the named customer. */
static void note_inherited(struct tl_action_session *a, const struct tl_act_debt *debt,
                           uint32_t bit)
{
    TL_FIRST_ROW (row, a->book->db, "SELECT customer FROM name WHERE case_id = ? AND customer <> ?",
                  TL_VALUES(TL_ID_TEXT(&debt->c.id), a->customer))
        if (a->status == TL_OK)
            a->status = tl_hold_note_put(
                a->records,
                (struct tl_hold_note){.inherited_by = tl_cell_chars(tl_row_cell(row, "customer"))},
                bit, bit, a->why);
}

/* The debt is that of a job of the named customer, and the job is on hold itself. */
static bool is_of_held_job(const struct tl_action_session *a, const struct tl_act_debt *debt,
                           uint32_t bit)
{
    TL_FIRST_ROW (row, a->book->db, "SELECT customer FROM name WHERE case_id = ? AND customer <> ?",
                  TL_VALUES(TL_ID_TEXT(&debt->c.id), a->customer))
        return (tl_customer_holds(a->records, tl_cell_chars(tl_row_cell(row, "customer"))) & bit) !=
               0;
    return false;
}

static bool has_own_hold(const struct tl_action_session *a, const struct tl_act_debt *debt,
                         uint32_t bit)
{
    return (tl_hold_note_get(a->records, (struct tl_hold_note){.own_of = &debt->c.id}) & bit) != 0;
}

static void warn_of_other_holds(const struct tl_action_session *a, const struct tl_act_debt *debt,
                                enum tl_hold kind)
{
    const struct tl_case *c = &debt->c;

    for (uint32_t i = 0; !tl_case_ended(c) && i < TL_HOLDS; i++)
        if ((c->holds >> i & 1u) != 0 && (i != kind || (c->fact_holds >> i & 1u) != 0))
            tl_warn(tl_workspace_listener(a->ws), NULL, "'%s' still has the hold %s", debt->number,
                    tl_name_of(&tl_hold_names, i));
}

/* `resumes`: a customer's own hold ends, which leaves the invoices' own holds. */
static void hold_debts(struct tl_action_session *a, bool release, enum tl_hold kind, bool resumes)
{
    struct tl_act_step step = {.type = release ? TL_ENTRY_HOLD_RELEASE : TL_ENTRY_HOLD_SET,
                               .what = release ? "release" : "hold"};

    for (; step.debt < a->debts && a->status == TL_OK; step.debt++) {
        const struct tl_case *c = &a->debt[step.debt].c;
        const bool changes = ((c->manual_holds >> kind & 1u) != 0) == release;

        if (release && changes && a->whole && !tl_case_ended(c) &&
            (is_of_held_job(a, &a->debt[step.debt], 1u << kind) ||
             (resumes && has_own_hold(a, &a->debt[step.debt], 1u << kind)))) {
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "'%s' stays on hold, because its hold was set separately",
                    a->debt[step.debt].number);
            continue;
        }
        if (!a->whole || !tl_case_ended(c) || (release && changes))
            tl_act_add(a, step, changes ? &(struct tl_body_hold){.hold = (uint8_t)kind} : NULL);
        if (release)
            warn_of_other_holds(a, &a->debt[step.debt], kind);
    }
}

/* `covered`: the customer or its parent had this hold before. */
static void note_own_holds(struct tl_action_session *a, uint32_t bit, bool covered)
{
    for (const struct tl_act_step *step = a->step; step < a->step + a->steps; step++) {
        const struct tl_act_debt *debt = &a->debt[step->debt];

        if (step->type == TL_ENTRY_HOLD_RELEASE)
            note_own_hold(a, debt, bit, false);
        else if (!a->whole)
            note_own_hold(a, debt, bit, covered);
        else if (!covered)
            note_own_hold(a, debt, bit,
                          (debt->c.manual_holds & bit) != 0 && !is_of_held_job(a, debt, bit));
    }
}

/* A repeated request must leave the same holds as the first did. */
static bool was_released(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts && a->target->ref != NULL; i++)
        if (tl_act_has_ref(a, i, TL_ENTRY_HOLD_RELEASE, a->ref))
            return true;
    return false;
}

/* A debt has this reference, and its hold has changed since.  Then it is a repeat for all debts, or
 * it fails. */
static bool is_overtaken(struct tl_action_session *a, bool release, enum tl_hold kind)
{
    const uint16_t type = release ? TL_ENTRY_HOLD_RELEASE : TL_ENTRY_HOLD_SET;
    const char *number = NULL;

    for (size_t i = 0; i < a->debts; i++)
        if (((a->debt[i].c.manual_holds >> kind & 1u) != 0) == release &&
            tl_act_has_ref(a, i, type, a->ref))
            number = a->debt[i].number;
    for (size_t i = 0; number != NULL && i < a->steps; i++)
        if (a->step[i].outcome != TL_STEP_REPEAT)
            tl_act_fail(a, TL_ERR_CONFLICT, "ref", "reference '%s' is already used on '%s'", a->ref,
                        number);
    return number != NULL;
}

static struct tl_held_customer held_customer(const struct tl_action_session *a)
{
    const uint32_t owner = a->debt[0].c.owner;

    return (struct tl_held_customer){a->customer, owner != tl_host_of(a->self)
                                                      ? tl_book_member(a->book, owner).bytes
                                                      : TL_BYTES_NONE};
}

/* The holds of the parent whose address the named invoice's or customer's job shares. */
static uint32_t holds_from_parent(const struct tl_action_session *a)
{
    TL_SCOPED char *parent = tl_billed_with(a->records, &a->debt[0].c.id);

    return parent != NULL && strcmp(parent, a->customer) != 0
               ? tl_billed_with_holds(a->records, &a->debt[0].c.id)
               : 0;
}

/* The records come first: after a crash, the next import completes a hold. */
static void store_hold(struct tl_action_session *a, bool release, uint32_t bit, bool covered)
{
    note_own_holds(a, bit, covered);
    if (a->status != TL_OK || !a->whole)
        return;
    a->status = tl_held_customer_set(a->records, held_customer(a), bit, !release, a->why);
    for (size_t i = 0; i < a->debts && !release; i++)
        note_inherited(a, &a->debt[i], bit);
    if (a->status != TL_OK || release)
        return;
    tl_inform(tl_workspace_listener(a->ws), NULL, "the hold also covers later invoices");
    if (a->apart[0] != '\0')
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "it does not cover the jobs with an address of their own: %s", a->apart);
}

/* A hold is released where it was set: on the customer, or on the one that a job belongs to. */
static void check_release(struct tl_action_session *a, bool on_customer, bool on_parent)
{
    if (on_parent && !(a->whole && on_customer))
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "the hold is on the customer that this job belongs to; release that customer");
    if (!a->whole && on_customer)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "the hold is on all of the customer's debts; release the customer");
}

enum tl_status tl_hold(struct tl_workspace *ws, const struct tl_hold_request *request,
                       struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_hold kind = request->has_kind ? request->kind : TL_HOLD_MANUAL;
    struct tl_action_session a;
    enum tl_status status;
    struct tl_id id;
    uint32_t held = 0;
    uint32_t inherited = 0;
    bool whole;

    if ((unsigned)kind >= TL_HOLDS)
        return tl_why_field(why, TL_ERR_USAGE, "kind", "the kind of hold is not known");
    tl_act_begin_unit(&a, ws, &request->target, TL_UNIT_CUSTOMER, why);
    if (request->target.currency != NULL)
        tl_act_fail(&a, TL_ERR_USAGE, "currency", "a hold is for debts in any currency");
    if (a.status == TL_OK && a.customer != NULL) {
        held = tl_held_customer_holds(a.records, held_customer(&a));
        inherited = holds_from_parent(&a);
    }
    if (request->release)
        check_release(&a, (held >> kind & 1u) != 0, (inherited >> kind & 1u) != 0);
    tl_act_name(&a, request->release ? "release" : "hold", kind);
    if (!request->release)
        tl_act_doubt_closed(&a);
    if (request->release && (inherited >> kind & 1u) != 0 && a.status == TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "its invoices stay on hold while the customer that this job belongs to is");
    else
        hold_debts(&a, request->release, kind, (held >> kind & 1u) != 0 || was_released(&a));
    tl_act_check_once(&a, TL_ENTRY_HOLD_RELEASE);
    if (a.status == TL_OK && !(a.whole && is_overtaken(&a, request->release, kind)))
        store_hold(&a, request->release, 1u << kind, ((held | inherited) >> kind & 1u) != 0);
    if (a.status != TL_OK || !request->release ||
        (a.whole ? !tl_jobs_exist(a.records) : (held & TL_CARRIES_REPORTS) == 0))
        return tl_act_end(&a, sink);
    /* Later debts may have the hold only because this one had it.  A customer's jobs may have it
     * from an address that they no longer share. */
    id = a.debt[0].c.id;
    whole = a.whole;
    status = tl_act_end(&a, sink);
    if (status == TL_OK)
        tl_customer_holds_extend_to(ws, whole ? NULL : &id);
    return status;
}
