/* The forms of a case. */
#include "case.h"

#define END                                                                                        \
    {                                                                                              \
        .name = NULL                                                                               \
    }
#define SCOPE                                                                                      \
    {                                                                                              \
        "scope", "This applies to", .look = TL_INPUT_RADIO                                         \
    }
#define DATE                                                                                       \
    {                                                                                              \
        "date", "Received on", .look = TL_INPUT_DAY, .note = "Leave it empty for today."           \
    }
#define RARE_DATE(label)                                                                           \
    {                                                                                              \
        "date", label, .look = TL_INPUT_DAY, .rare = true, .note = "Leave it empty for today."     \
    }
#define DEBTOR                                                                                     \
    {                                                                                              \
        "debtor", "Who", .look = TL_INPUT_RADIO, .preset = "0"                                     \
    }
#define WHICH_DISPUTE                                                                              \
    {                                                                                              \
        "dispute", "Which dispute", .look = TL_INPUT_RADIO                                         \
    }
#define IN_LIST                                                                                    \
    {                                                                                              \
        "in_list", "Did an uploaded list of open items already show it?",                          \
            .look = TL_INPUT_RADIO, .asked_by = " in_list ",                                       \
            TL_CHOICES("true", "Yes, the balance already went down", "false", "No, this is new")   \
    }

static const struct tl_form_field call_fields[] = {
    {"result", "What happened?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("no_answer", "No answer", "voicemail", "Left a voicemail", "busy", "Busy",
                "not_in_service", "Number not in service", "wrong_person", "Somebody else answered",
                "wrong_number", "Wrong number", "talked", "Spoke with the customer", "promise",
                "Spoke: promised to pay", "says_paid", "Spoke: says it is paid", "dispute",
                "Spoke: disputes the debt", "stop_calling", "Spoke: asked for no more calls")},
    {"amount_minor", "Amount promised", .look = TL_INPUT_AMOUNT, .note = "Only for a promise."},
    {"pay_by", "Promised by", .look = TL_INPUT_DAY, .note = "Only for a promise."},
    {"others", "The call was about", .look = TL_INPUT_RADIO, .preset = "true"},
    DEBTOR,
    {"inbound", "The customer called us", .look = TL_INPUT_TICK},
    {"date", "Date of the call", .look = TL_INPUT_DAY, .rare = true,
     .note = "Leave both empty if the call was just now."},
    {"time", "Time of the call", .look = TL_INPUT_TIME, .rare = true,
     .note = "In the customer's time zone."},
    END};

static const struct tl_form_field promise_fields[] = {
    {"amount_minor", "Amount", .look = TL_INPUT_AMOUNT, .required = true},
    {"pay_by", "To be paid by", .look = TL_INPUT_DAY, .required = true},
    SCOPE,
    RARE_DATE("Promised on"),
    END};

static const struct tl_form_field plan_fields[] = {
    {"installments", "Number of installments", .look = TL_INPUT_SHORT, .required = true},
    {"first_on", "First one is due on", .look = TL_INPUT_DAY, .required = true},
    {"every", "How often", .look = TL_INPUT_RADIO, .preset = "month",
     TL_CHOICES("month", "Every month", "two-weeks", "Every two weeks", "week", "Every week")},
    SCOPE,
    {"grace_days", "Days of grace", .look = TL_INPUT_SHORT, .rare = true,
     .note = "How late an installment may be."},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field settlement_fields[] = {
    {"amount_minor", "Amount to be paid", .look = TL_INPUT_AMOUNT},
    {"pay_by", "To be paid by", .look = TL_INPUT_DAY},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field payment_fields[] = {
    {"amount_minor", "Amount", .look = TL_INPUT_AMOUNT, .required = true},
    {"method", "Paid by", .look = TL_INPUT_SELECT,
     TL_CHOICES("check", "Check", "transfer", "Bank transfer", "card", "Card", "direct_debit",
                "Direct debit", "cash", "Cash", "other", "Other")},
    {"date", "Paid on", .look = TL_INPUT_DAY, .note = "Leave it empty for today."},
    {"ref", "Check or reference number", .look = TL_INPUT_SHORT,
     .note = "Optional. Other members can see it, so enter no name or bank account number."},
    {"not_personal", "This reference holds no personal data", .look = TL_INPUT_TICK,
     .asked_by = " not_personal "},
    {"sure", "I have checked it: record this payment", .look = TL_INPUT_TICK, .asked_by = " sure "},
    IN_LIST,
    SCOPE,
    END};

static const struct tl_form_field reversal_fields[] = {
    {"payment", "Which payment", .look = TL_INPUT_RADIO, .required = true},
    {"reason", "Reason", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("bounced", "It bounced", "chargeback", "It was charged back", "unauthorized",
                "The customer did not authorize it", "error", "It was entered in error")},
    RARE_DATE("Reversed on"),
    END};

static const struct tl_form_field credit_fields[] = {
    {"amount_minor", "Amount", .look = TL_INPUT_AMOUNT, .required = true},
    {"reason", "Reason", .look = TL_INPUT_RADIO, .preset = "goodwill",
     TL_CHOICES("goodwill", "Goodwill", "returned_goods", "Returned goods", "insurance",
                "Insurance paid")},
    IN_LIST,
    RARE_DATE("Given on"),
    END};

static const struct tl_form_field dispute_fields[] = {
    {"reason", "What does the customer say?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("not_mine", "It is not their debt", "paid", "It is already paid", "amount",
                "The amount is wrong", "goods", "The goods were faulty or missing", "service",
                "The service was faulty or missing", "idtheft", "Identity theft", "timebarred",
                "It is too old", "other", "Something else")},
    {"amount_minor", "Disputed amount", .look = TL_INPUT_AMOUNT,
     .note = "Leave it empty if all of it is disputed."},
    {"written", "The dispute came in writing", .look = TL_INPUT_TICK},
    SCOPE,
    DATE,
    END};

static const struct tl_form_field dispute_end_fields[] = {
    WHICH_DISPUTE,
    {"outcome", "How did it end?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("rejected", "Rejected: the debt is valid", "upheld",
                "Upheld: the customer is right", "withdrawn", "The customer withdrew it")},
    {"amount_minor", "Amount to take off", .look = TL_INPUT_AMOUNT,
     .note = "Only if it is upheld. Leave it empty for all that was disputed."},
    RARE_DATE("Ended on"),
    END};

static const struct tl_form_field verification_fields[] = {
    WHICH_DISPUTE,
    {"date", "Mailed on", .look = TL_INPUT_DAY, .note = "Leave it empty for today."},
    END};

static const struct tl_form_field hold_fields[] = {
    {"kind", "Reason", .look = TL_INPUT_RADIO, .preset = "manual",
     TL_CHOICES("manual", "We need to look into something", "hardship", "Hardship", "litigation",
                "Litigation", "fraud_investigation", "Fraud investigation", "disaster", "Disaster",
                "regulator", "A regulator asked for it")},
    SCOPE,
    RARE_DATE("Set on"),
    END};

static const struct tl_form_field release_fields[] = {
    {"kind", "Which hold", .look = TL_INPUT_RADIO, .required = true},
    SCOPE,
    RARE_DATE("Released on"),
    END};

static const struct tl_form_field report_fields[] = {
    {"fact", "What have you learned?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("stop-calling", "Stop calling", "stop-texts", "Stop texts", "stop-email",
                "Stop email", "stop-letters", "Stop letters", "wrong-number",
                "The phone number is wrong", "cease", "Stop all contact (asked in writing)",
                "attorney", "Has an attorney", "bankrupt", "Filed for bankruptcy", "deceased",
                "Has died", "military", "Is on active military duty", "identity-theft",
                "Identity theft")},
    DEBTOR,
    SCOPE,
    {"chapter", "Bankruptcy chapter", .look = TL_INPUT_SHORT, .rare = true,
     .note = "Leave it empty for chapter 7."},
    {"since", "Day of death, or first day of duty", .look = TL_INPUT_DAY, .rare = true},
    {"until", "Last day of duty", .look = TL_INPUT_DAY, .rare = true},
    RARE_DATE("Learned on, or bankruptcy filed on"),
    END};

static const struct tl_form_field report_end_fields[] = {
    {"fact", "What no longer applies?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("stop-calling", "Stop calling", "stop-texts", "Stop texts", "stop-email",
                "Stop email", "stop-letters", "Stop letters", "wrong-number",
                "The phone number is wrong", "cease", "Stop all contact (asked in writing)",
                "attorney", "Has an attorney", "bankrupt", "Filed for bankruptcy", "deceased",
                "Has died", "military", "Is on active military duty", "identity-theft",
                "Identity theft")},
    {"reason", "Reason", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("ended", "It has ended, or the customer withdrew it", "disproved",
                "We checked, and it is not true", "error", "It was entered in error")},
    DEBTOR,
    SCOPE,
    RARE_DATE("Withdrawn on"),
    END};

static const struct tl_form_field complaint_fields[] = {
    {"source", "Who complained?", .param = "from", .look = TL_INPUT_RADIO, .preset = "consumer",
     TL_CHOICES("consumer", "The customer", "cfpb", "The CFPB", "state", "A state agency",
                "creditor", "The creditor", "other", "Somebody else")},
    {"date", "Received on", .look = TL_INPUT_DAY, .note = "Leave it empty for today."},
    {"answer_by", "Answer by", .look = TL_INPUT_DAY, .note = "Leave it empty for 15 days later."},
    END};

static const struct tl_form_field complaint_answer_fields[] = {
    {"complaint", "Which complaint", .look = TL_INPUT_RADIO, .required = true},
    {"date", "Answered on", .look = TL_INPUT_DAY, .note = "Leave it empty for today."},
    END};

static const struct tl_form_field note_fields[] = {
    {"text", "Note", .look = TL_INPUT_LINES, .required = true}, END};

static const struct tl_form_field document_fields[] = {
    {"file", "File", .look = TL_INPUT_FILE, .required = true, .note = "Up to 20 MB."},
    {"kind", "What is it?", .look = TL_INPUT_SELECT,
     TL_CHOICES("other", "Other", "contract", "Contract", "statement", "Statement or invoice",
                "letter", "Letter", "judgment", "Judgment", "bill_of_sale", "Bill of sale")},
    END};

static const struct tl_form_field code_fields[] = {
    DEBTOR,
    {"revoke", "End all earlier links and codes of this customer", .look = TL_INPUT_TICK,
     .note = "If somebody else may have one."},
    {.name = NULL}};

static const struct tl_form_field address_fields[] = {
    {"name", "Name", .look = TL_INPUT_TEXT},
    {"phone", "Phone", .look = TL_INPUT_SHORT},
    {"email", "Email", .look = TL_INPUT_SHORT},
    {"street", "Street", .look = TL_INPUT_TEXT},
    {"street2", "Apartment or suite", .look = TL_INPUT_SHORT},
    {"city", "City", .look = TL_INPUT_SHORT},
    {"state", "State", .look = TL_INPUT_SHORT},
    {"zip", "ZIP code", .look = TL_INPUT_SHORT},
    {"moved", "Has the customer moved to another state?", .look = TL_INPUT_RADIO,
     .preset = "false"},
    SCOPE,
    END};

static const struct tl_form_field place_fields[] = {
    {"agency", "Agency", .look = TL_INPUT_RADIO, .required = true}, END};

static const struct tl_form_field recall_fields[] = {
    {"step", "When", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("recall", "Now", "announce_recall", "After notice, so that the agency can object")},
    END};

static const struct tl_form_field no_fields[] = {END};

static const struct tl_form_field return_fields[] = {
    {"reason", "Reason", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("uncollectible", "It cannot be collected", "paid", "It is paid", "skip",
                "The customer cannot be found", "bankruptcy", "Bankruptcy", "deceased",
                "The customer has died", "cease", "The customer asked to stop all contact",
                "dispute", "Dispute", "fraud", "Fraud", "request", "The creditor asked for it")},
    END};

const struct tl_case_form tl_case_forms[] = {
    {"call", "Record a call", .button = "Save call", .done = "The call is recorded.",
     .fields = call_fields, .operation = &tl_op_call, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"promise", "Record a promise", .about = "Reminders and calls pause until the promised day.",
     .button = "Save promise", .done = "The promise is recorded.", .fields = promise_fields,
     .operation = &tl_op_promise, .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT,
     .is = TL_IS_OPEN},
    {"plan", "Agree on a payment plan",
     .about = "The installments add up to the balance, without interest.", .button = "Save plan",
     .done = "The payment plan is recorded.", .fields = plan_fields, .operation = &tl_op_plan,
     .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT, .is = TL_IS_OPEN},
    {"settlement", "Settle for less",
     .about = "If the customer pays this in time, the rest is forgiven. The policy limits how "
              "much. If the customer accepts an offer that you sent, leave both fields empty.",
     .button = "Save settlement", .done = "The settlement is recorded.",
     .fields = settlement_fields, .operation = &tl_op_settle, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT, .is = TL_IS_OPEN},
    {"payment", "Record a payment", .button = "Save payment", .done = "The payment is recorded.",
     .fields = payment_fields, .operation = &tl_op_pay, .group = TL_FORMS_MONEY,
     .can = TL_CAN_COLLECT},
    {"reversal", "Reverse a payment",
     .about = "A payment that covered several of the customer's cases is reversed on all of them.",
     .button = "Reverse payment", .done = "The payment is reversed.", .fields = reversal_fields,
     .operation = &tl_op_pay_reverse, .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP,
     .is = TL_IS_PAID_ON, .whole = true},
    {"credit", "Give a credit", .about = "It lowers the balance without a payment.",
     .button = "Save credit", .done = "The credit is recorded.", .fields = credit_fields,
     .operation = &tl_op_credit, .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP,
     .is = TL_IS_OPEN | TL_IS_OWNED},
    {"dispute", "Record a dispute",
     .about = "Collection of the disputed amount stops until the dispute is answered.",
     .button = "Save dispute", .done = "The dispute is recorded.", .fields = dispute_fields,
     .operation = &tl_op_dispute, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT,
     .is = TL_IS_OPEN},
    {"dispute-end", "End a dispute", .button = "End dispute", .done = "The dispute is ended.",
     .fields = dispute_end_fields, .operation = &tl_op_dispute_resolve, .group = TL_FORMS_PROTECT,
     .can = TL_CAN_DECIDE, .is = TL_IS_DISPUTED},
    {"verification", "Record a verification",
     .about = "You have mailed the customer verification of the debt, so collection may go on. "
              "The rule is 12 CFR 1006.38.",
     .button = "Save verification", .done = "The verification is recorded.",
     .fields = verification_fields, .operation = &tl_op_dispute_verify, .group = TL_FORMS_PROTECT,
     .can = TL_CAN_DECIDE, .is = TL_IS_DISPUTED | TL_IS_CONSUMERS},
    {"hold", "Set a hold", .about = "Collection stops until somebody releases the hold.",
     .button = "Set hold", .done = "The hold is set.", .fields = hold_fields,
     .operation = &tl_op_hold, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT, .is = TL_IS_OPEN},
    {"release", "Release a hold",
     .about = "Collection resumes, unless a dispute or another hold still stops it.",
     .button = "Release hold", .done = "The hold is released.", .fields = release_fields,
     .operation = &tl_op_hold_release, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE,
     .is = TL_IS_ON_HOLD},
    {"report", "Opt-out, bankruptcy, attorney…",
     .about = "Record what you have learned about the customer. It also protects the person's "
              "other debts, as far as the law reaches.",
     .button = "Save", .done = "It is recorded.", .fields = report_fields,
     .operation = &tl_op_consumer_report, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT,
     .whole = true},
    {"report-end", "Withdraw an opt-out or report",
     .about = "Contact that it has stopped may begin again. The history keeps both records.",
     .button = "Withdraw", .done = "It is withdrawn.", .fields = report_end_fields,
     .operation = &tl_op_consumer_undo, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE,
     .whole = true},
    {"complaint", "Record a complaint",
     .about = "It stays on the work list until it is answered. Put what was said into a note.",
     .button = "Save complaint", .done = "The complaint is recorded.", .fields = complaint_fields,
     .operation = &tl_op_complaint, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT},
    {"complaint-answer", "Record the answer to a complaint", .button = "Save answer",
     .done = "The answer is recorded.", .fields = complaint_answer_fields,
     .operation = &tl_op_complaint_answer, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE,
     .is = TL_IS_COMPLAINED_OF},
    {"note", "Add a note",
     .about = "Notes are kept with the personal data, and go with the case to an agency.",
     .button = "Save note", .done = "The note is saved.", .fields = note_fields,
     .operation = &tl_op_note, .group = TL_FORMS_CASE, .can = TL_CAN_PERSONAL},
    {"document", "Add a document",
     .about = "It is stored encrypted, and goes with the case to an agency.",
     .button = "Add document", .done = "The document is on file.", .fields = document_fields,
     .run = tl_case_save_document, .group = TL_FORMS_CASE, .can = TL_CAN_PERSONAL},
    {"address", "Change contact details", .button = "Save details",
     .done = "The contact details are saved.", .fields = address_fields, .run = tl_case_save_person,
     .group = TL_FORMS_CASE, .can = TL_CAN_COLLECT, .whole = true},
    {"code", "New portal code",
     .about = "For a customer who lost their link or is locked out. Check who you are speaking to "
              "first. The log of reads shows that you made it.",
     .button = "Make a code", .fields = code_fields, .run = tl_case_give_code,
     .group = TL_FORMS_CASE, .can = TL_CAN_COLLECT},
    {"place", "Place with an agency",
     .about = "The agency gets an offer. Once it accepts, it collects the debt and sees the "
              "customer's data.",
     .button = "Offer case", .done = "The case is offered to the agency.", .fields = place_fields,
     .operation = &tl_op_placement, .step = "offer", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE,
     .is = TL_IS_OPEN | TL_IS_OWNED | TL_IS_PLACEABLE},
    {"recall", "Recall from the agency",
     .about = "This also withdraws an offer that has no answer yet.", .button = "Recall",
     .done = "The recall is recorded.", .fields = recall_fields, .operation = &tl_op_placement,
     .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE, .is = TL_IS_OWNED | TL_IS_PLACED_OUT},
    {"accept", "Accept the case",
     .about = "Your agency then collects this debt, and gets the customer's name, contact details "
              "and documents.",
     .button = "Accept case", .done = "The case is yours.", .fields = no_fields,
     .operation = &tl_op_placement, .step = "accept", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE,
     .is = TL_IS_OFFERED_IN},
    {"decline", "Decline the case",
     .about = "The case stays with the creditor, and you will no longer see it.",
     .button = "Decline case", .done = "The case is declined.", .fields = no_fields,
     .operation = &tl_op_placement, .step = "reject", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE,
     .is = TL_IS_OFFERED_IN},
    {"keep", "Object to a recall",
     .about = "If the creditor has announced a recall, you can ask to keep the case.",
     .button = "Ask to keep it", .done = "Your objection is recorded.", .fields = no_fields,
     .operation = &tl_op_placement, .step = "keep", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE,
     .is = TL_IS_OPEN | TL_IS_PLACED_IN},
    {"return", "Return to the creditor", .about = "You will no longer see this case.",
     .button = "Return case", .done = "The case is returned.", .fields = return_fields,
     .operation = &tl_op_placement, .step = "return", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE,
     .is = TL_IS_PLACED_IN},
    {.path = NULL}};
