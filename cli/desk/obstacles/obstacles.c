/* Says which states of a debt each operation is for (ADR 154). */
#include "tl/guest_work.h"

#include "base/among.h"
#include "tl/operations.h"

enum need {
    NOTHING,
    /* These say nothing about the customer's other debts. */
    OPEN_OR_LATER, /* for a customer it also covers debts that are yet to come */
    COLLECTIBLE,
    FIRST_OF_CUSTOMER,
    OPEN = FIRST_OF_CUSTOMER,
    WITHOUT_DEAL,
    OWNED,
    DOCUMENTED,
    RECALL_ANNOUNCED,
    UNCONTESTED,
    DEBITS_SET_UP,
    REPORTED,
    STOPPED,
    ERASABLE,
    LINK_CAN_GO,
    LETTER_CAN_GO,
    IN_CREDIT,
    CONSUMERS,
    PAID_ON,
    CREDITED,
    REFUNDED,
    DEDUCTED,
    CREDIT_APPLIES,
    FEE_OWED,
    OWED_OR_UNEXPLAINED,
    WRITTEN_OFF,
    VOIDABLE,
    ON_PLAN,
    ARRANGED,
    AUTOMATIC,
    NAMED,
    CALLED_BACK,
    DISPUTED,
    ON_HOLD,
    COMPLAINED_OF,
    SUABLE,
    SUIT_APPROVED,
    BEFORE_JUDGMENT,
    SUED,
    JUDGED,
    IN_COURT,
    UNPLACED,
    AGENCY_KNOWN,
    PLACED_OUT,
    OFFERED_IN,
    PLACED_IN,
    CORRECTABLE,
    HELD,
    UNPAUSED,
    LENDABLE,
    STEP_COMING,
    NEEDS
};

/* The first row that fits counts.  One without a variant fits all. */
static const struct {
    const struct tl_operation *operation;
    enum need needs[4];
    const char *variant;
} rows[] = {{&tl_op_credit, {OPEN, PLACED_IN, CORRECTABLE}, "correct"},
            {&tl_op_placement, {OPEN, OWNED, UNPLACED, AGENCY_KNOWN}, "offer"},
            {&tl_op_placement, {OFFERED_IN}, "accept"},
            {&tl_op_placement, {OFFERED_IN}, "reject"},
            {&tl_op_placement, {OPEN, PLACED_IN, RECALL_ANNOUNCED}, "keep"},
            {&tl_op_placement, {PLACED_IN}, "return"},
            {&tl_op_suit_record, {OPEN, BEFORE_JUDGMENT, CONSUMERS}, "military"},
            {&tl_op_suit_record, {OPEN, BEFORE_JUDGMENT, CONSUMERS}, "residence"},
            {&tl_op_suit_record, {OPEN, SUABLE, OWNED}, "approve"},
            {&tl_op_suit_record, {SUIT_APPROVED}, "filed"},
            {&tl_op_suit_record, {SUED}, "served"},
            {&tl_op_suit_record, {SUED}, "answered"},
            {&tl_op_suit_record, {SUED}, "hearing"},
            {&tl_op_suit_record, {OPEN, IN_COURT}, "costs"},
            {&tl_op_suit_record, {SUED}, "judgment"},
            {&tl_op_suit_record, {OPEN, JUDGED}, "garnishment"},
            {&tl_op_suit_record, {OPEN, JUDGED}, "renewed"},
            {&tl_op_suit_record, {JUDGED}, "satisfied"},
            {&tl_op_suit_record, {IN_COURT}, "dismissed"},
            {&tl_op_promise, {OPEN, COLLECTIBLE}, NULL},
            {&tl_op_callback, {OPEN, UNPAUSED}, NULL},
            {&tl_op_callback_cancel, {CALLED_BACK}, NULL},
            {&tl_op_pay_link, {OPEN, LINK_CAN_GO}, NULL},
            {&tl_op_letter, {LETTER_CAN_GO}, NULL},
            {&tl_op_document_withdraw, {DOCUMENTED, UNCONTESTED}, NULL},
            {&tl_op_consumer_undo, {REPORTED}, NULL},
            {&tl_op_address_lift, {STOPPED}, NULL},
            {&tl_op_plan, {OPEN, WITHOUT_DEAL, COLLECTIBLE}, NULL},
            {&tl_op_plan_move, {ON_PLAN}, NULL},
            {&tl_op_plan_change, {ON_PLAN}, NULL},
            {&tl_op_plan_end, {ON_PLAN}, NULL},
            {&tl_op_debit_authorize, {ARRANGED, DEBITS_SET_UP, COLLECTIBLE}, NULL},
            {&tl_op_debit_phone, {ARRANGED, CONSUMERS, DEBITS_SET_UP, COLLECTIBLE}, NULL},
            {&tl_op_autopay_stop, {AUTOMATIC}, NULL},
            {&tl_op_settle, {OPEN, WITHOUT_DEAL, COLLECTIBLE}, NULL},
            {&tl_op_pay_reverse, {PAID_ON}, NULL},
            {&tl_op_credit, {OPEN, OWNED}, NULL},
            {&tl_op_credit_apply, {CREDIT_APPLIES}, NULL},
            {&tl_op_refund, {IN_CREDIT}, NULL},
            {&tl_op_credit_undo, {CREDITED}, NULL},
            {&tl_op_refund_undo, {REFUNDED}, NULL},
            {&tl_op_deduction_answer, {DEDUCTED}, NULL},
            {&tl_op_due_date, {OPEN, OWNED}, NULL},
            {&tl_op_loan, {OPEN, OWNED, LENDABLE, UNPLACED}, NULL},
            {&tl_op_fee_waive, {OWNED, FEE_OWED}, NULL},
            {&tl_op_write_off, {OWNED, OWED_OR_UNEXPLAINED}, NULL},
            {&tl_op_write_off_undo, {OWNED, WRITTEN_OFF}, NULL},
            {&tl_op_void, {OWNED, VOIDABLE}, NULL},
            {&tl_op_dispute, {OPEN}, NULL},
            {&tl_op_dispute_resolve, {DISPUTED}, NULL},
            {&tl_op_creditor_request, {OPEN, CONSUMERS}, NULL},
            {&tl_op_dispute_verify, {DISPUTED, CONSUMERS}, NULL},
            {&tl_op_itemization, {OPEN, CONSUMERS}, NULL},
            {&tl_op_time_limit, {OPEN, CONSUMERS}, NULL},
            {&tl_op_hold, {OPEN_OR_LATER}, NULL},
            {&tl_op_hold_release, {ON_HOLD}, NULL},
            {&tl_op_consent_record, {OPEN_OR_LATER}, NULL},
            {&tl_op_address_record, {OPEN_OR_LATER}, NULL},
            {&tl_op_consumer_hours, {OPEN, CONSUMERS}, NULL},
            {&tl_op_complaint_answer, {COMPLAINED_OF}, NULL},
            {&tl_op_step_skip, {OPEN, HELD, STEP_COMING}, NULL},
            {&tl_op_placement, {OWNED, PLACED_OUT}, NULL},
            {&tl_op_client_ask, {OPEN, PLACED_IN}, NULL},
            {&tl_op_erase, {OWNED, NAMED, ERASABLE, UNCONTESTED}, NULL}};

static const char *const skippable[] = {"reminder", "predue_reminder", "demand", "settlement_offer",
                                        "call",     "campaign"};

static bool has_flag(const struct tl_json *s, const char *kind)
{
    const struct tl_json *flags = tl_json_get(s, "flags");

    return tl_json_find(flags, "kind", kind) != NULL;
}

static bool is_suable(const struct tl_json *s)
{
    return (tl_json_has_str(s, "suit", "none") || tl_json_has_str(s, "suit", "dismissed")) &&
           (tl_json_has_str(s, "stage", "internal") || tl_json_has_str(s, "stage", "placed") ||
            tl_json_has_str(s, "stage", "charged_off"));
}

static bool is_held_by_staff(const struct tl_json *s, bool for_customer)
{
    return has_flag(s, "hold") ||
           (for_customer && tl_json_count(tl_json_get(s, "customer_holds")) > 0);
}

struct state {
    bool holds;
    const char *otherwise; /* NULL: another table has this need */
};

/* The needs that depend on what is on file, on the policy, or on the office's settings. */
static const char *unmet_means(enum need need, const struct tl_json *s)
{
    const struct state states[NEEDS] = {
        [DOCUMENTED] = {tl_json_get_bool(s, "documents"), "This case has no document."},
        [UNCONTESTED] = {!tl_json_get_bool(s, "legal_hold"),
                         "A hold or a dispute keeps the records. End that first."},
        [DEBITS_SET_UP] = {tl_json_get_bool(s, "debits"),
                           "Bank debits are not set up. An admin does that under Settings."},
        [REPORTED] = {tl_json_count(tl_json_get(s, "reported")) > 0,
                      "This customer has no opt-out or report."},
        [STOPPED] = {tl_json_get_bool(s, "stopped"),
                     "This customer's address is not on the stop list."},
        [ERASABLE] = {tl_json_get_bool(s, "erasable"),
                      "Your policy keeps the data until the debt is closed and its retention "
                      "period is over."},
        [LINK_CAN_GO] = {tl_json_count(tl_json_get(s, "link_ways")) > 0,
                         "A pay link needs a portal or a payment link in your settings, and a debt "
                         "that you may ask for."},
        [LETTER_CAN_GO] =
            {tl_json_count(tl_json_get(s, "letters")) > 0,
             "No letter can go out. Letters must be set up, the customer needs a mailing address, "
             "and a disputed debt needs a document that verifies it."},
        [RECALL_ANNOUNCED] = {tl_json_get_bool(s, "recall_announced"), "No recall is announced."},
        [COLLECTIBLE] = {!tl_json_get_bool(s, "uncollectible_now"),
                         "No money may be asked for now. Answer the dispute first, or for an old "
                         "debt, set the time limit to sue."}};

    return states[need].holds ? NULL : states[need].otherwise;
}

static bool can_undo(const struct tl_json *s, const char *kind, bool for_customer)
{
    TL_EACH_ITEM (one, tl_json_get(s, "undoable"))
        if (tl_json_has_str(one, "kind", kind) &&
            (for_customer || tl_json_has_str(one, "case", tl_json_get_str(s, "case"))))
            return true;
    return false;
}

/* The needs that depend on who has the debt, and on its suit. */
static const char *unmet_custody(enum need need, const struct tl_json *s)
{
    const bool owned = tl_json_get_bool(s, "owned");
    const bool placed = tl_json_has_str(s, "placement", "placed");
    const bool offered = tl_json_has_str(s, "placement", "offered");
    const bool approved = tl_json_has_str(s, "suit", "released");
    const bool sued = tl_json_has_str(s, "suit", "filed");
    const bool judged = tl_json_has_str(s, "suit", "judged");
    const struct state states[NEEDS] = {
        [SUABLE] = {is_suable(s), "A suit comes after the demand, and only once."},
        [SUIT_APPROVED] = {approved, "No suit waits to be filed."},
        [BEFORE_JUDGMENT] = {is_suable(s) || sued || approved, "No suit is near."},
        [SUED] = {sued, "No suit waits for its judgment."},
        [JUDGED] = {judged, "This case has no judgment."},
        [IN_COURT] = {sued || judged || (placed && approved), "No suit is filed."},
        [UNPLACED] = {!placed && !offered, "An agency has this case, or an offer of it."},
        [AGENCY_KNOWN] = {tl_json_count(tl_json_get(s, "agencies")) > 0 ||
                              tl_json_get_bool(s, "guest_agencies"),
                          "No agency is a member of this ledger."},
        [PLACED_OUT] = {placed || offered, "No agency has this case."},
        [OFFERED_IN] = {offered && !owned, "This case is not on offer to you."},
        [PLACED_IN] = {placed && !owned, "This case is not placed with you."}};

    if (states[need].otherwise == NULL)
        return unmet_means(need, s);
    return states[need].holds ? NULL : states[need].otherwise;
}

static const char *unmet(enum need need, const struct tl_json *s, bool for_customer)
{
    const bool open = !tl_json_get_bool(s, "ended");
    const bool owned = tl_json_get_bool(s, "owned");
    const bool arranged = has_flag(s, "plan") || has_flag(s, "settlement");
    const int64_t net_minor = tl_json_get_int(s, "net_minor");
    const struct state states[NEEDS] = {
        [NOTHING] = {true, NULL},
        [OPEN_OR_LATER] = {open, "This case is closed."},
        [OPEN] = {for_customer ? tl_json_get_bool(s, "customer_open") : open,
                  "This case is closed."},
        [IN_CREDIT] = {for_customer ? tl_json_get_bool(s, "customer_credit") : net_minor < 0,
                       "This case has no credit."},
        [WITHOUT_DEAL] = {for_customer ? tl_json_get_bool(s, "customer_free")
                                       : !tl_json_has_str(s, "deal", "plan") &&
                                             !tl_json_has_str(s, "deal", "settlement"),
                          "A payment plan or settlement is running."},
        [OWNED] = {owned, "Only the creditor can do this."},
        [CONSUMERS] = {tl_json_get_bool(s, "consumer"), "This is only for a consumer's debt."},
        [PAID_ON] = {tl_json_count(
                         tl_json_get(s, for_customer ? "customer_payments" : "payments")) > 0,
                     "This case has no payment."},
        [CREDITED] = {can_undo(s, "credit", for_customer), "No credit can be undone here."},
        [REFUNDED] = {can_undo(s, "refund", for_customer), "No refund can be undone here."},
        [DEDUCTED] = {has_flag(s, "deduction"), "No deduction waits."},
        [CREDIT_APPLIES] = {tl_json_get_bool(s, "customer_credit") &&
                                tl_json_get_bool(s, "customer_owes"),
                            "The customer has no credit, or owes nothing."},
        [FEE_OWED] = {tl_json_get_int(s, "fee_minor") > 0, "No fee is owed."},
        [OWED_OR_UNEXPLAINED] = {(open && net_minor > 0) ||
                                     tl_json_get_int(s, "unexplained_minor") < 0,
                                 "Nothing is owed."},
        [WRITTEN_OFF] = {tl_json_get_int(s, "written_off_minor") > 0, "Nothing is written off."},
        [VOIDABLE] = {open || tl_json_has_str(s, "stage", "paid"), "This case is closed."},
        [ON_PLAN] = {has_flag(s, "plan"), "No payment plan is running."},
        [ARRANGED] = {arranged, "No payment plan or settlement is running."},
        [AUTOMATIC] = {tl_json_get_bool(s, "customer_autopay") || has_flag(s, "autopay"),
                       "Automatic payments are off."},
        [NAMED] = {!has_flag(s, "erased"), "The personal data is erased."},
        [CALLED_BACK] = {has_flag(s, "callback"), "No callback is set."},
        [DISPUTED] = {has_flag(s, "dispute"), "No dispute is open."},
        [ON_HOLD] = {is_held_by_staff(s, for_customer), "This case is not on hold by staff."},
        [COMPLAINED_OF] = {has_flag(s, "complaint"), "No complaint waits for an answer."},
        [CORRECTABLE] = {tl_json_get_bool(s, "may_correct"),
                         "Your terms with the client do not let you lower a balance."},
        [LENDABLE] = {tl_json_get_bool(s, "consumer") && !arranged && !tl_json_get_bool(s, "loan"),
                      "This is only for a consumer's debt without installments."},
        [UNPAUSED] = {!has_flag(s, "hold") && !tl_json_get_bool(s, "calls_held"),
                      "This case is on hold."},
        [STEP_COMING] = {TL_IS_AMONG(tl_json_get_str(s, "next_step"), skippable) && !arranged &&
                             !has_flag(s, "hold"),
                         "No reminder, demand, offer or call is next."},
        [HELD] = {tl_json_get_bool(s, "held"), "An agency has this case."}};

    if (states[need].otherwise == NULL)
        return unmet_custody(need, s);
    return states[need].holds ? NULL : states[need].otherwise;
}

const char *tl_operation_obstacle(const struct tl_operation *operation, const char *variant,
                                  const struct tl_json *standing, bool for_customer)
{
    const char *obstacle = NULL;
    size_t i = 0;

    while (i < TL_COUNT(rows) &&
           (rows[i].operation != operation ||
            (rows[i].variant != NULL && strcmp(rows[i].variant, variant) != 0)))
        i++;
    for (size_t n = 0; i < TL_COUNT(rows) && n < TL_COUNT(rows[i].needs) && obstacle == NULL; n++)
        if (!for_customer || rows[i].needs[n] >= FIRST_OF_CUSTOMER)
            obstacle = unmet(rows[i].needs[n], standing, for_customer);
    return obstacle;
}
