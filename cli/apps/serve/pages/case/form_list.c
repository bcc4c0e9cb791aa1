/* The forms of a case: their wording and order.  The operations give the rest (web/fields.h). */
#include "case.h"

#include "tl/guest_work.h"

#define END                                                                                        \
    {                                                                                              \
        .name = NULL                                                                               \
    }
#define SCOPE                                                                                      \
    {                                                                                              \
        "scope", "This applies to", .look = TL_INPUT_OFFERED                                       \
    }
#define DATE                                                                                       \
    {                                                                                              \
        "date", "Received on", .note = "Leave it empty for today."                                 \
    }
#define RARE_DATE(label)                                                                           \
    {                                                                                              \
        "date", label, .rare = true, .note = "Leave it empty for today."                           \
    }
#define DEBTOR                                                                                     \
    {                                                                                              \
        "debtor", "Who", .look = TL_INPUT_OFFERED, .preset = "0"                                   \
    }
#define WHICH_DISPUTE                                                                              \
    {                                                                                              \
        "dispute", "Which dispute", .look = TL_INPUT_OFFERED                                       \
    }
#define REFERENCE                                                                                  \
    {"ref", "Check or reference number", .look = TL_INPUT_SHORT,                                   \
     .note = "Optional. It can never be erased, so enter no name or bank account number."},        \
    {                                                                                              \
        "not_personal", "This reference holds no personal data", .asked_by = " not_personal "      \
    }
#define IN_LIST                                                                                    \
    {                                                                                              \
        "in_list", "Did an uploaded list of open items already show it?",                          \
            .asked_by = " in_list ",                                                               \
            TL_CHOICES("true", "Yes, the balance already went down", "false", "No, this is new")   \
    }

static const struct tl_form_field call_fields[] = {
    {"result", "What happened?",
     TL_CHOICES("no_answer", "No answer", "voicemail", "Left a voicemail", "busy", "Busy",
                "not_in_service", "Number not in service", "wrong_person", "Somebody else answered",
                "wrong_number", "Wrong number", "talked", "Spoke with the customer", "promise",
                "Spoke: promised to pay", "says_paid", "Spoke: says it is paid", "dispute",
                "Spoke: disputes the debt", "stop_calling", "Spoke: asked for no more calls")},
    {"amount_minor", "Amount promised", .note = "Only for a promise."},
    {"pay_by", "Promised by", .note = "Only for a promise."},
    {"others", "The call was about", .look = TL_INPUT_OFFERED, .preset = "true"},
    DEBTOR,
    {"inbound", .label = "The customer called us"},
    {"date", "Date of the call", .rare = true,
     .note = "Leave both empty if the call was just now."},
    {"time", "Time of the call", .look = TL_INPUT_TIME, .rare = true,
     .note = "In the customer's time zone."},
    END};

static const struct tl_form_field promise_fields[] = {{"amount_minor", .label = "Amount"},
                                                      {"pay_by", .label = "To be paid by"},
                                                      SCOPE,
                                                      RARE_DATE("Promised on"),
                                                      END};

static const struct tl_form_field plan_fields[] = {
    {"installments", .label = "Number of installments"},
    {"first_on", .label = "First one is due on"},
    {"every", "How often", .preset = "month",
     TL_CHOICES("month", "Every month", "two-weeks", "Every two weeks", "week", "Every week")},
    SCOPE,
    {"grace_days", "Days of grace", .rare = true, .note = "How late an installment may be."},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field loan_fields[] = {
    {"rate", .label = "Interest, in percent a year"},
    {"installments", .label = "Number of installments"},
    {"first_on", .label = "First one is due on"},
    {"every", "How often", .preset = "month",
     TL_CHOICES("month", "Every month", "two-weeks", "Every two weeks", "week", "Every week")},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field plan_change_fields[] = {
    {"amount_minor", .label = "Each installment"},
    {"first_on", .label = "First one is due on"},
    {"every", "How often", .preset = "month",
     TL_CHOICES("month", "Every month", "two-weeks", "Every two weeks", "week", "Every week")},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field plan_move_fields[] = {
    {"due_on", .label = "New date"}, RARE_DATE("Agreed on"), END};

static const struct tl_form_field plan_end_fields[] = {RARE_DATE("Ended on"), END};

static const struct tl_form_field debit_fields[] = {
    {"account", "Routing number and account number, or IBAN",
     .note = "Leave it empty to keep the account on file."},
    {"savings", .label = "It is a savings account"},
    {"date", "Signed on", .note = "Leave it empty for today."},
    {"amount_minor", "Amount of one debit", .note = "Leave it empty for the next installment."},
    {"first_on", "First debit on or after", .rare = true},
    {"varies", "A debit may be larger, after a notice", .rare = true},
    END};

static const struct tl_form_field callback_fields[] = {
    {"on", "Day", .note = "Leave it empty for today."},
    {"time", "Time", .look = TL_INPUT_TIME, .note = "In the customer's time zone."},
    {"asked", .label = "The customer asked for this call"},
    {"staff", "Login of who calls", .rare = true, .note = "Leave it empty if you do."},
    END};

static const struct tl_form_field callback_cancel_fields[] = {END};

static const struct tl_form_field pay_link_fields[] = {
    {"by", "Send it by", .preset = "email", TL_CHOICES("email", "Email", "text", "Text")},
    DEBTOR,
    END};

static const struct tl_form_field letter_fields[] = {
    {"letter", "Which letter",
     TL_CHOICES("balance", "The balance", "validation_copy", "A copy of the validation notice",
                "verification", "Verification of the debt")},
    DEBTOR,
    END};

static const struct tl_form_field phone_debit_fields[] = {
    {"account", "Routing number and account number",
     .note = "Read them back. Never take a card number."},
    {"savings", .label = "It is a savings account"},
    {"recording", "Recording of this call", .look = TL_INPUT_SHORT,
     .note = "Its id in your phone system. Keep it until two years after the last debit."},
    {"agreed", "I checked who is speaking, read the script, and heard “I agree”",
     .look = TL_INPUT_TICK, .required = true},
    END};

static const struct tl_form_field autopay_stop_fields[] = {SCOPE, RARE_DATE("Stopped on"), END};

static const struct tl_form_field hours_fields[] = {
    {"hours", "Hours", .look = TL_INPUT_SHORT,
     .note = "On the customer's clock, such as 06:00-07:30. Enter none to end the consent."},
    {"until", "Last day", .note = "Leave it empty if there is none."},
    DEBTOR,
    SCOPE,
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field number_fields[] = {
    {"address", .label = "Phone number or email address"},
    {"main", .label = "Send messages there from now on"},
    {"source", "Who gave it to you?", .look = TL_INPUT_SELECT,
     TL_CHOICES("", "No change, or not known", "customer", "The customer", "creditor",
                "The creditor", "vendor", "A data vendor", "other", "Someone else")},
    {"status", "What do you know of it?", .look = TL_INPUT_SELECT,
     TL_CHOICES("", "Nothing new", "good", "It is the customer's", "at_work", "It is at work",
                "wrong_person", "It is another person's", "reassigned", "The number was reassigned",
                "bounced", "It does not exist")},
    DEBTOR,
    SCOPE,
    END};

#define CONSENT_FIELDS                                                                             \
    {"address", "Number or email address", .look = TL_INPUT_OFFERED},                              \
    {                                                                                              \
        "use", "For", .look = TL_INPUT_RADIO,                                                      \
                      TL_CHOICES("texts", "Texts", "recorded_calls", "Recorded calls", "email",    \
                                 "Email", "push", "Push notifications", "whatsapp", "WhatsApp")    \
    }
static const struct tl_form_field consent_fields[] = {
    CONSENT_FIELDS,
    {"how", "How did the customer agree?", .look = TL_INPUT_RADIO, .required = true,
     TL_CHOICES("by_phone", "By phone", "in_writing", "In writing", "online", "Online", "in_person",
                "In person")},
    DEBTOR,
    SCOPE,
    RARE_DATE("Agreed on"),
    {"until", "Last day", .rare = true, .note = "Optional."},
    END};
static const struct tl_form_field consent_end_fields[] = {CONSENT_FIELDS, DEBTOR, SCOPE,
                                                          RARE_DATE("Withdrawn on"), END};

static const struct tl_form_field itemization_fields[] = {
    {"type", "Which date do you have a balance for?",
     TL_CHOICES("charge_off", "Charge-off", "statement", "Last statement", "payment",
                "Last payment", "transaction", "Purchase or service", "judgment", "Judgment")},
    {"itemized_on", .label = "That date"},
    {"balance_minor", .label = "Balance on that date"},
    {"interest_minor", .label = "Interest since then"},
    {"fees_minor", .label = "Fees since then"},
    {"payments_minor", .label = "Payments since then"},
    {"credits_minor", .label = "Credits since then"},
    END};

static const struct tl_form_field limit_fields[] = {
    {"until", "Last day to sue", .note = "A day that is past marks the debt as time-barred."}, END};

static const struct tl_form_field lift_fields[] = {
    {"email", "Email address or phone number", .param = "address"}, DEBTOR, END};

static const struct tl_form_field withdraw_fields[] = {
    {"document", "Which document", .look = TL_INPUT_OFFERED, .required = true}, END};

static const struct tl_form_field erase_fields[] = {
    {"ground", "Why?",
     TL_CHOICES("not_needed", "We no longer need the data", "consent",
                "The customer withdrew consent", "objection", "The customer objected", "unlawful",
                "We had no right to keep it", "obligation", "A law requires it", "expired",
                "Our retention period is over")},
    SCOPE,
    {"confirm", "I understand that this cannot be undone", .required = true},
    END};

static const struct tl_form_field settlement_fields[] = {
    {"amount_minor", .label = "Amount to be paid"},
    {"pay_by", .label = "To be paid by"},
    RARE_DATE("Agreed on"),
    END};

static const struct tl_form_field payment_fields[] = {
    {"amount_minor", .label = "Amount"},
    {"method", "Paid by", .look = TL_INPUT_SELECT,
     TL_CHOICES("check", "Check", "transfer", "Bank transfer", "card", "Card", "direct_debit",
                "Direct debit", "cash", "Cash", "other", "Other")},
    {"date", "Paid on", .note = "Leave it empty for today."},
    REFERENCE,
    TL_FORM_SAME_AS,
    IN_LIST,
    SCOPE,
    END};

static const struct tl_form_field reversal_fields[] = {
    {"payment", "Which payment", .look = TL_INPUT_OFFERED, .required = true},
    {"reason", "Reason",
     TL_CHOICES("bounced", "It bounced", "chargeback", "It was charged back", "unauthorized",
                "The customer did not authorize it", "error", "It was entered in error")},
    {"paid_on", "Day of that payment", .asked_by = " payment paid_on "},
    RARE_DATE("Reversed on"),
    {"again", "A second payment came back", .asked_by = " again "},
    END};

static const struct tl_form_field credit_fields[] = {
    {"amount_minor", .label = "Amount"},
    {"reason", "Reason", .preset = "returned_goods", .look = TL_INPUT_RADIO,
     TL_CHOICES("returned_goods", "A return, an allowance or a lower price: it lowers sales",
                "goodwill", "Goodwill: it counts as a loss", "insurance", "Insurance paid")},
    {"ref", "Credit memo number", .look = TL_INPUT_SHORT,
     .note = "Optional. With it, the memo counts once when a list brings it too. Enter no name."},
    {"not_personal", "This number holds no personal data", .asked_by = " not_personal "},
    SCOPE,
    IN_LIST,
    RARE_DATE("Given on"),
    END};

static const struct tl_form_field credit_undo_fields[] = {
    {"credit", "Which credit", .look = TL_INPUT_OFFERED, .required = true}, END};

static const struct tl_form_field refund_undo_fields[] = {
    {"refund", "Which refund", .look = TL_INPUT_OFFERED, .required = true}, END};

static const struct tl_form_field correction_fields[] = {
    {"amount_minor", .label = "The balance is too high by"},
    {"reason", "Reason", .preset = "error",
     TL_CHOICES("error", "It was wrong", "insurance", "An insurer adjusted it", "returned_goods",
                "Goods were returned")},
    RARE_DATE("Corrected on"),
    END};

static const struct tl_form_field write_off_fields[] = {
    {"amount_minor", "Amount", .note = "Leave it empty for all that is left."},
    {"ref", "Reference", .look = TL_INPUT_SHORT,
     .note = "Optional. It can never be erased, so enter no name."},
    IN_LIST,
    RARE_DATE("Written off on"),
    END};

static const struct tl_form_field waiver_fields[] = {
    {"amount_minor", "Amount", .note = "Leave it empty for all fees that are owed."}, END};

static const struct tl_form_field write_off_undo_fields[] = {END};

static const struct tl_form_field apply_fields[] = {
    {"amount_minor", "Amount", .note = "Leave it empty for as much as possible."},
    {"invoices", "Invoices",
     .note = "With commas between them. Leave it empty for the oldest undisputed ones."},
    RARE_DATE("Applied on"),
    END};

static const struct tl_form_field refund_fields[] = {
    {"amount_minor", "Amount", .note = "Leave it empty for all of the credit."},
    {"date", "Refunded on", .note = "Leave it empty for today."},
    REFERENCE,
    SCOPE,
    END};

static const struct tl_form_field skip_fields[] = {END};

static const struct tl_form_field due_date_fields[] = {
    {"due_on", .label = "New due date"}, RARE_DATE("Agreed on"), END};

static const struct tl_form_field void_fields[] = {
    {"keep_payments", "Leave its payments on it",
     .note = "Otherwise they become the customer's credit."},
    RARE_DATE("Voided on"),
    END};

static const struct tl_form_field creditor_fields[] = {DATE, END};

static const struct tl_form_field dispute_fields[] = {
    {"reason", "What does the customer say?", .required = true,
     TL_CHOICES("not_mine", "It is not their debt", "paid", "It is already paid", "amount",
                "The amount is wrong", "goods", "The goods were faulty or missing", "service",
                "The service was faulty or missing", "idtheft", "Identity theft", "timebarred",
                "It is too old", "other", "Something else")},
    {"amount_minor", "Disputed amount", .note = "Leave it empty if all of it is disputed."},
    {"written", .label = "The dispute came in writing"},
    SCOPE,
    DATE,
    {"regime", "Which law applies", .look = TL_INPUT_SELECT, .rare = true, .consumer_law = true,
     TL_CHOICES("", "As usual for this debt", "contract", "The contract", "commercial",
                "Commercial law", "fdcpa", "FDCPA", "fcba", "FCBA billing error", "fcra_direct",
                "FCRA, from the consumer", "fcra_acdv", "FCRA, through a bureau", "appeal",
                "Appeal to an authority or a court")},
    END};

static const struct tl_form_field dispute_end_fields[] = {
    WHICH_DISPUTE,
    {"outcome", "How did it end?",
     TL_CHOICES("rejected", "Rejected: the debt is valid", "upheld",
                "Upheld: the customer is right", "withdrawn", "The customer withdrew it")},
    {"amount_minor", "Amount to take off",
     .note = "Only if it is upheld. Leave it empty for all that was disputed."},
    {"explanation", "Why?", .look = TL_INPUT_LINES,
     .note = "The customer reads this in our answer, which goes out by email or letter."},
    {"told", "I have answered the customer myself, so send nothing", .look = TL_INPUT_TICK},
    RARE_DATE("Ended on"),
    END};

static const struct tl_form_field verification_fields[] = {
    WHICH_DISPUTE, {"date", "Mailed on", .note = "Leave it empty for today."}, END};

static const struct tl_form_field hold_fields[] = {
    {"kind", "Reason", .preset = "manual",
     TL_CHOICES("manual", "We need to look into something", "hardship", "Hardship", "litigation",
                "Litigation", "fraud_investigation", "Fraud investigation", "disaster", "Disaster",
                "regulator", "A regulator asked for it")},
    SCOPE,
    RARE_DATE("Set on"),
    END};

static const struct tl_form_field release_fields[] = {
    {"kind", "Which hold", .look = TL_INPUT_OFFERED, .required = true},
    SCOPE,
    RARE_DATE("Released on"),
    END};

static const struct tl_form_field report_fields[] = {
    {"fact", "What have you learned?",
     TL_CHOICES("stop-calling", "Stop calling", "stop-texts", "Stop texts", "stop-email",
                "Stop email", "stop-letters", "Stop letters", "wrong-number",
                "The phone number is wrong", "cease", "Stop all contact (asked in writing)",
                "attorney", "Has an attorney", "bankrupt", "Filed for bankruptcy", "deceased",
                "Has died", "military", "Is on active military duty", "identity-theft",
                "Identity theft")},
    DEBTOR,
    SCOPE,
    {"chapter", "Bankruptcy chapter", .rare = true, .note = "Leave it empty for chapter 7."},
    {"since", "Day of death, or first day of duty", .rare = true},
    {"until", "Last day of duty", .rare = true},
    RARE_DATE("Learned on, or bankruptcy filed on"),
    END};

static const struct tl_form_field report_end_fields[] = {
    {"fact", "What no longer applies?",
     TL_CHOICES("stop-calling", "Stop calling", "stop-texts", "Stop texts", "stop-email",
                "Stop email", "stop-letters", "Stop letters", "wrong-number",
                "The phone number is wrong", "cease", "Stop all contact (asked in writing)",
                "attorney", "Has an attorney", "bankrupt", "Filed for bankruptcy", "deceased",
                "Has died", "military", "Is on active military duty", "identity-theft",
                "Identity theft")},
    {"reason", "Reason",
     TL_CHOICES("ended", "It has ended, or the customer withdrew it", "disproved",
                "We checked, and it is not true", "error", "It was entered in error")},
    DEBTOR,
    SCOPE,
    RARE_DATE("Withdrawn on"),
    END};

static const struct tl_form_field complaint_fields[] = {
    {"source", "Who complained?", .param = "from", .preset = "consumer",
     TL_CHOICES("consumer", "The customer", "cfpb", "The CFPB", "state", "A state regulator",
                "creditor", "The creditor", "other", "Someone else", "privacy",
                "Nobody: it is a privacy request")},
    {"date", "Received on", .note = "Leave it empty for today."},
    {"answer_by", "Answer by",
     .note = "Leave it empty for 15 days later, or for a privacy request's legal deadline."},
    END};

static const struct tl_form_field complaint_answer_fields[] = {
    {"complaint", "Which complaint", .look = TL_INPUT_OFFERED, .required = true},
    {"date", "Answered on", .note = "Leave it empty for today."},
    END};

static const struct tl_form_field note_fields[] = {{"text", "Note", .look = TL_INPUT_LINES}, END};

static const struct tl_form_field invoice_fields[] = {
    {"po_number", "PO number", .look = TL_INPUT_SHORT},
    {"description", "What it was for", .note = "The customer sees this."},
    {"pdf", "The invoice as a PDF", .look = TL_INPUT_FILE, .note = "It replaces the earlier one."},
    {"remove_pdf", .label = "Remove the earlier PDF"},
    {.name = NULL}};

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
    {"moved", "Has the customer moved to another state?", .look = TL_INPUT_OFFERED,
     .preset = "false"},
    {"moves", "If so, for which cases?", .look = TL_INPUT_OFFERED, .preset = "customer"},
    END};

static const struct tl_form_field place_fields[] = {
    {"agency", "Agency", .look = TL_INPUT_OFFERED, .required = true},
    {"terms", "Commission terms", .look = TL_INPUT_SHORT, .rare = true,
     .note = "Their name in the policy. Leave it empty for the agency's usual ones."},
    END};

static const struct tl_form_field recall_fields[] = {
    {"step", "When",
     TL_CHOICES("recall", "Now", "announce_recall", "After notice, so that the agency can object")},
    END};

static const struct tl_form_field ask_client_fields[] = {
    {"kind", "Ask for",
     TL_CHOICES("settlement", "Approval of a settlement", "suit", "Approval of a suit",
                "verification", "Documents that verify the debt")},
    {"amount_minor", "Amount", .note = "Of a settlement."},
    {"until", "Until", .note = "The day to pay a settlement by, or the last day to sue."},
    {"firm", "The attorney", .look = TL_INPUT_PARTY, .note = "Of a suit: the firm's name."},
    {"venue", "Venue of the suit", .look = TL_INPUT_SHORT, .rare = true},
    END};

static const struct tl_form_field return_fields[] = {
    {"reason", "Reason", .required = true,
     TL_CHOICES("uncollectible", "It cannot be collected", "paid", "It is paid", "skip",
                "The customer cannot be found", "bankruptcy", "Bankruptcy", "deceased",
                "The customer has died", "cease", "The customer asked to stop all contact",
                "dispute", "Dispute", "fraud", "Fraud", "request", "The creditor asked for it")},
    END};

/* Each step words the parameters that it takes. */
#define PLACEMENT .operation = &tl_op_placement, .without = "step agency terms reason all"

const struct tl_case_form tl_case_forms[] = {
    {"call", "Record a call", .button = "Save call", .done = "The call is recorded.",
     .fields = call_fields, .operation = &tl_op_call, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"promise", "Record a promise",
     .about = "Reminders and calls pause until the promised day, but only for the cases that the "
              "amount covers. For others, set a hold.",
     .button = "Save promise",
     .done = "The promise is recorded.[  It is for {entries.amount_minor}, by {entries.due_on}.]",
     .fields = promise_fields, .operation = &tl_op_promise, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"callback", "Set a callback",
     .about = "It comes first in your queue at that time, and replaces an earlier callback.",
     .button = "Set callback", .done = "The callback is set.", .fields = callback_fields,
     .operation = &tl_op_callback, .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"callback-cancel", "Cancel the callback", .about = "Calls go on as the schedule has them.",
     .button = "Cancel callback", .done = "The callback is canceled.",
     .fields = callback_cancel_fields, .operation = &tl_op_callback_cancel,
     .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"pay-link", "Send a pay link",
     .about = "It goes to the address or number on file, if you may use that. The customer enters "
              "a card online; never take its number.",
     .button = "Send link", .done = "The link goes out in a moment.", .fields = pay_link_fields,
     .operation = &tl_op_pay_link, .without = "approve purpose", .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"letter", "Send a letter",
     .about =
         "It joins the next batch. A verification ends the dispute once it is marked as mailed.",
     .button = "Send letter", .done = "The letter joins the next batch.", .fields = letter_fields,
     .operation = &tl_op_letter, .without = "approve purpose documents", .group = TL_FORMS_COLLECT,
     .can = TL_CAN_PROTECT},
    {"plan", "Agree on a payment plan",
     .about = "The installments add up to the balance. While interest runs, record a promise for "
              "each payment instead, or settle for a fixed amount.",
     .button = "Save plan",
     .done = "The payment plan is recorded.[  Installments: {#installments}, for "
             "{installments.amount_minor} in all.  The first is due on {installments.due_on}.]",
     .fields = plan_fields, .operation = &tl_op_plan, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"plan-move", "Move the next installment",
     .about = "The other installments keep their dates. Your plan menu says how often and how far.",
     .button = "Move installment",
     .done = "The installment is moved.[  It is now due on {entries.due_on}.]",
     .fields = plan_move_fields, .operation = &tl_op_plan_move, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"plan-change", "Change the payment plan",
     .about = "The new plan covers what is still owed. A plan for one case must fit your plan "
              "menu; for other terms, end it and agree on a new one.",
     .button = "Save plan",
     .done = "The payment plan is changed.[  Installments: {#installments}, for "
             "{installments.amount_minor} in all.  The first is due on {installments.due_on}.]",
     .fields = plan_change_fields, .operation = &tl_op_plan_change, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"plan-end", "End the payment plan",
     .about = "Reminders go on. The plan does not count as broken.", .button = "End plan",
     .done = "The payment plan is ended.", .fields = plan_end_fields, .operation = &tl_op_plan_end,
     .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"debits", "Record a debit authorization",
     .about = "The customer has signed that you may debit the installments. Keep that paper.",
     .button = "Save authorization", .done = "The authorization is recorded.",
     .fields = debit_fields, .operation = &tl_op_debit_authorize, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"phone-debits", "Take a debit authorization by phone",
     .about = "Record the call, and read these words aloud.", .button = "Save authorization",
     .done = "The authorization is recorded.", .fields = phone_debit_fields,
     .operation = &tl_op_debit_phone, .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"autopay-stop", "Stop automatic payments",
     .about =
         "No more debits or card charges are made. One that has left already may still arrive.",
     .button = "Stop them", .done = "Automatic payments are stopped.",
     .fields = autopay_stop_fields, .operation = &tl_op_autopay_stop, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_PROTECT},
    {"settlement", "Settle for less",
     .about = "If the customer pays this in time, the rest is forgiven. The policy limits how "
              "much. If the customer accepts an offer that you sent, leave both fields empty.",
     .button = "Save settlement",
     .done =
         "The settlement is recorded.[  It is for {entries.amount_minor}, by {entries.due_on}.]",
     .fields = settlement_fields, .operation = &tl_op_settle, .group = TL_FORMS_COLLECT,
     .can = TL_CAN_COLLECT},
    {"payment", "Record a payment", .button = "Save payment",
     .done = "The payment is recorded.[  The amount is {entries.amount_minor}.]",
     .fields = payment_fields, .operation = &tl_op_pay, .group = TL_FORMS_MONEY,
     .can = TL_CAN_COLLECT},
    {"reversal", "Reverse a payment",
     .about = "A payment that covered several of the customer's cases is reversed on all of them.",
     .button = "Reverse payment",
     .done = "The payment is reversed.[  The amount is {entries.amount_minor}.]",
     .fields = reversal_fields, .operation = &tl_op_pay_reverse, .without = "amount_minor",
     .chooses = true, .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"credit", "Give a credit", .about = "It lowers the balance without a payment.",
     .button = "Save credit",
     .done = "The credit is recorded.[  The amount is {entries.amount_minor}.]",
     .fields = credit_fields, .operation = &tl_op_credit, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"credit-undo", "Undo a credit",
     .about = "For a credit or a credited deduction that was a mistake. The amount is owed again, "
              "unless an uploaded list has shown the credit.",
     .button = "Undo credit", .done = "The credit[ of {entries.amount_minor}] is undone.",
     .fields = credit_undo_fields, .operation = &tl_op_credit_undo, .chooses = true,
     .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"correct", "Correct the balance",
     .about = "Your mandate must allow it. The creditor reviews it, and can undo it.",
     .button = "Save correction",
     .done = "The balance is corrected.[  The amount is {entries.amount_minor}.]",
     .fields = correction_fields, .operation = &tl_op_credit, .without = "listed",
     .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"apply", "Apply credit",
     .about = "It moves the customer's credit to open invoices, and leaves the customer's total as "
              "it is. You cannot move the credit back.",
     .button = "Apply credit", .done = "The credit[ of {entries.amount_minor}] is applied.",
     .fields = apply_fields, .operation = &tl_op_credit_apply, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP, .whole = true},
    {"refund", "Record a refund",
     .about = "You have paid credit back to the customer. This moves no money.",
     .button = "Save refund",
     .done = "The refund is recorded.[  The amount is {entries.amount_minor}.]",
     .fields = refund_fields, .operation = &tl_op_refund, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"refund-undo", "Undo a refund",
     .about = "For a refund that was recorded by mistake. The customer has the credit again. This "
              "moves no money.",
     .button = "Undo refund", .done = "The refund[ of {entries.amount_minor}] is undone.",
     .fields = refund_undo_fields, .operation = &tl_op_refund_undo, .chooses = true,
     .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"due-date", "Change the due date",
     .about =
         "If the new date is not past, reminders start over from it. Fees that were charged stay.",
     .button = "Save due date", .done = "The due date is changed.[  It is now {entries.due_on}.]",
     .fields = due_date_fields, .operation = &tl_op_due_date, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"loan", "Make it a loan",
     .about = "The principal is repaid in level installments. Reminders ask only for missed ones.",
     .button = "Save loan", .done = "The installments are recorded.", .fields = loan_fields,
     .operation = &tl_op_loan, .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"waive-fee", "Waive the fee",
     .about =
         "The customer will no longer owe it. A monthly fee is charged again on its next date.",
     .button = "Waive fee", .done = "The fee is waived.[  The amount is {entries.amount_minor}.]",
     .fields = waiver_fields, .operation = &tl_op_fee_waive, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"write-off", "Write off",
     .about = "The amount becomes a loss, and nobody is asked for it again.", .button = "Write off",
     .done = "The write-off is recorded.[  The amount is {entries.amount_minor}.]",
     .fields = write_off_fields, .operation = &tl_op_write_off, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"write-off-undo", "Undo the write-off", .about = "The last write-off is owed again.",
     .button = "Undo write-off",
     .done = "The write-off is undone.[  The amount is {entries.amount_minor}.]",
     .fields = write_off_undo_fields, .operation = &tl_op_write_off_undo, .group = TL_FORMS_MONEY,
     .can = TL_CAN_BOOKKEEP},
    {"void", "Void the invoice",
     .about = "For an invoice that was issued in error. Nothing is owed on it afterward.",
     .button = "Void invoice", .done = "The invoice is void.", .fields = void_fields,
     .operation = &tl_op_void, .group = TL_FORMS_MONEY, .can = TL_CAN_BOOKKEEP},
    {"dispute", "Record a dispute",
     .about = "Collection of the disputed amount stops until the dispute is answered.",
     .button = "Save dispute", .done = "The dispute is recorded.", .fields = dispute_fields,
     .operation = &tl_op_dispute, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT},
    {"dispute-end", "End a dispute", .button = "End dispute", .done = "The dispute is ended.",
     .fields = dispute_end_fields, .operation = &tl_op_dispute_resolve, .group = TL_FORMS_PROTECT,
     .can = TL_CAN_DECIDE},
    {"creditor-request", "Request for the original creditor",
     .about = "The customer has asked in writing. Within the validation period, collection stops "
              "until you record a verification.",
     .button = "Save request", .done = "The request is recorded.", .fields = creditor_fields,
     .operation = &tl_op_creditor_request, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT},
    {"verification", "Record a verification",
     .about = "You have mailed the customer verification of the debt, so collection may go on. "
              "The rule is 12 CFR 1006.38.",
     .button = "Save verification", .done = "The verification is recorded.",
     .fields = verification_fields, .operation = &tl_op_dispute_verify, .group = TL_FORMS_PROTECT,
     .can = TL_CAN_DECIDE},
    {"itemization", "Enter the itemization",
     .about = "The validation notice starts from a date whose balance you know. Take the figures "
              "from the creditor. What the history already shows is added for you.",
     .button = "Save itemization", .done = "The itemization is saved.",
     .fields = itemization_fields, .operation = &tl_op_itemization, .group = TL_FORMS_CASE,
     .can = TL_CAN_COLLECT | TL_CAN_PERSONAL},
    {"time-limit", "Set the time limit to sue",
     .about = "For an old debt in a state whose rule table has no statute of limitations. Ask your "
              "counsel. After that day, messages say that the debt is too old for a lawsuit.",
     .button = "Save time limit", .done = "The time limit is recorded.", .fields = limit_fields,
     .operation = &tl_op_time_limit, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE},
    {"hold", "Set a hold", .about = "Collection stops until somebody releases the hold.",
     .button = "Set hold", .done = "The hold is set.", .fields = hold_fields,
     .operation = &tl_op_hold, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT},
    {"release", "Release a hold",
     .about = "Collection resumes, unless a dispute or another hold still stops it.",
     .button = "Release hold", .done = "The hold is released.", .fields = release_fields,
     .operation = &tl_op_hold_release, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE},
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
    {"unstop", "Allow messages again",
     .about = "Only if the customer asks for it. The address leaves the stop list, and the opt-out "
              "is withdrawn.",
     .button = "Allow messages", .done = "This address can get messages again.",
     .fields = lift_fields, .operation = &tl_op_address_lift, .group = TL_FORMS_PROTECT,
     .can = TL_CAN_DECIDE},
    {"consent", "Record consent", .about = "It counts only for this number or email address.",
     .button = "Save consent", .done = "The consent is recorded.", .fields = consent_fields,
     .operation = &tl_op_consent_record, .without = "by withdrawn", .group = TL_FORMS_PROTECT,
     .can = TL_CAN_COLLECT, .whole = true},
    {"consent-end", "End a consent",
     .about = "For the main number or address, this ends it for the customer's others too. Ending "
              "recorded calls also stops texts.",
     .button = "End consent", .done = "The consent has ended.", .fields = consent_end_fields,
     .operation = &tl_op_consent_record, .without = "by withdrawn how until",
     .group = TL_FORMS_PROTECT, .can = TL_CAN_COLLECT, .whole = true},
    {"number", "Add or mark a number or email",
     .about = "A new one starts without consent. To mark one that is on file, enter it again.",
     .button = "Save", .done = "The number or email address is saved.", .fields = number_fields,
     .operation = &tl_op_address_record, .group = TL_FORMS_CASE, .can = TL_CAN_COLLECT,
     .whole = true},
    {"hours", "Record other hours for contact",
     .about = "The customer has agreed to be contacted outside the usual hours.",
     .button = "Save hours", .done = "The hours are recorded.", .fields = hours_fields,
     .operation = &tl_op_consumer_hours, .group = TL_FORMS_PROTECT, .can = TL_CAN_COLLECT},
    {"complaint", "Record a complaint",
     .about = "It stays on the work list until it is answered. Put what was said into a note.",
     .button = "Save complaint", .done = "The complaint is recorded.", .fields = complaint_fields,
     .operation = &tl_op_complaint, .group = TL_FORMS_PROTECT, .can = TL_CAN_PROTECT},
    {"complaint-answer", "Record the answer to a complaint", .button = "Save answer",
     .done = "The answer is recorded.", .fields = complaint_answer_fields,
     .operation = &tl_op_complaint_answer, .group = TL_FORMS_PROTECT, .can = TL_CAN_DECIDE},
    {"skip", "Skip the next step",
     .about = "The reminder, demand, offer or call that is due, or else the next one, is left out. "
              "Later steps come in their time, also after a skipped demand.",
     .button = "Skip it", .done = "The step is skipped.", .fields = skip_fields,
     .operation = &tl_op_step_skip, .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"note", "Add a note",
     .about = "Notes are kept with the personal data. A collection agency that gets this debt, now "
              "or later, sees them.",
     .button = "Save note", .done = "The note is saved.", .fields = note_fields,
     .operation = &tl_op_note, .group = TL_FORMS_CASE, .can = TL_CAN_PERSONAL},
    {"invoice", "Change PO number, description or PDF",
     .about =
         "They appear in reminders and on the portal, and go with the debt to a collection agency.",
     .button = "Save invoice details", .done = "The invoice's details are saved.",
     .fields = invoice_fields, .operation = &tl_op_invoice_change, .group = TL_FORMS_CASE,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"document", "Add a document",
     .about = "It is stored encrypted, and goes with the debt to a collection agency.",
     .button = "Add document", .done = "The document is on file.", .fields = document_fields,
     .run = tl_case_save_document, .group = TL_FORMS_CASE, .can = TL_CAN_PERSONAL},
    {"document-withdrawal", "Remove a document",
     .about = "For a file that was added in error. It is destroyed, which cannot be undone.",
     .shared = "An agency's copy goes too.", .button = "Destroy document",
     .done = "The document is removed.", .fields = withdraw_fields,
     .operation = &tl_op_document_withdraw, .group = TL_FORMS_CASE, .can = TL_CAN_ADMIN},
    {"address", "Change contact details",
     .about = "The change applies to all of this customer's open and future invoices.",
     .button = "Save details", .done = "The contact details are saved.", .fields = address_fields,
     .run = tl_case_save_person, .group = TL_FORMS_CASE, .can = TL_CAN_COLLECT},
    {"code", "New portal code",
     .about = "For a customer who lost their link or is locked out. Check who you are speaking to "
              "first. The log of reads shows that you made it.",
     .button = "Make a code", .fields = code_fields, .run = tl_case_give_code,
     .group = TL_FORMS_CASE, .can = TL_CAN_COLLECT},
    {"place", "Place with an agency",
     .about = "The agency gets an offer. Once it accepts, it collects the debt and sees the "
              "customer's data.",
     .button = "Offer case", .done = "The case is offered to the agency.", .fields = place_fields,
     PLACEMENT, .step = "offer", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE},
    {"recall", "Recall from the agency",
     .about = "This also withdraws an offer that has no answer yet.", .button = "Recall",
     .done = "The recall is recorded.", .fields = recall_fields, PLACEMENT, .group = TL_FORMS_CASE,
     .can = TL_CAN_MANAGE},
    {"accept", "Accept the case",
     .about = "Your agency then collects this debt, and gets the customer's name, contact details "
              "and documents.",
     .button = "Accept case", .done = "The case is yours.", PLACEMENT, .step = "accept",
     .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE},
    {"decline", "Decline the case",
     .about = "The case stays with the creditor, and you will no longer see it.",
     .button = "Decline case", .done = "The case is declined.", PLACEMENT, .step = "reject",
     .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE},
    {"keep", "Object to a recall",
     .about = "If the creditor has announced a recall, you can ask to keep the case.",
     .button = "Ask to keep it", .done = "Your objection is recorded.", PLACEMENT, .step = "keep",
     .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE},
    {"ask-client", "Ask the client",
     .about = "Use it for a settlement below your authority, a suit, or verification. Today shows "
              "the answer.",
     .button = "Send request", .done = "The client has your request.", .fields = ask_client_fields,
     .operation = &tl_op_client_ask, .group = TL_FORMS_COLLECT, .can = TL_CAN_COLLECT},
    {"return", "Return to the creditor", .about = "You will no longer see this case.",
     .button = "Return case", .done = "The case is returned.", .fields = return_fields, PLACEMENT,
     .step = "return", .group = TL_FORMS_CASE, .can = TL_CAN_MANAGE},
    {"erase", "Erase personal data",
     .about = "This destroys the name, addresses, account and customer numbers, notes, documents "
              "and messages. The customer's record goes with the last case. Amounts, dates and "
              "opt-outs stay. A hold, or your policy's retention period, prevents it.",
     .shared = "Every member that had the data destroys it too.", .button = "Erase for good",
     .done = "The personal data is erased.", .fields = erase_fields, .operation = &tl_op_erase,
     .next = "/compliance/erasures", .group = TL_FORMS_CASE, .can = TL_CAN_ADMIN},
    {.path = NULL}};
