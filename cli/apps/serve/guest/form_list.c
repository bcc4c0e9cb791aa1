/* A guest's forms: their wording and order. */
#include "guest.h"

#include "intake/encoding.h"
#include "pages/forms/fact_fields.h"

#include "tl/guest_work.h"
#include "tl/hosting.h"

#define END                                                                                        \
    {                                                                                              \
        .name = NULL                                                                               \
    }
#define RARE_DATE(LABEL)                                                                           \
    {                                                                                              \
        "date", LABEL, .rare = true, .note = "Leave it empty for today."                           \
    }

static const struct tl_form_field payment_fields[] = {
    {"amount_minor", .label = "Amount"},
    {"method", "Paid by", .look = TL_INPUT_SELECT, .preset = "check",
     TL_CHOICES("check", "Check", "transfer", "Bank transfer", "card", "Card", "direct_debit",
                "Direct debit", "cash", "Cash", "other", "Other")},
    {"date", "Paid on", .note = "Leave it empty for today."},
    {"ref", "Reference", .look = TL_INPUT_SHORT, .note = "Such as the check number."},
    {"again", "It is another payment", .asked_by = " again "},
    END};
static const struct tl_form_field reversal_fields[] = {
    {"reason", "Why?",
     TL_CHOICES("bounced", "It bounced", "chargeback", "It was charged back", "unauthorized",
                "The debtor did not authorize it", "error", "It was entered in error")},
    {"amount_minor", .label = "The payment’s amount"},
    {"payment", "Its reference", .look = TL_INPUT_SHORT},
    {"paid_on", "Its date", .rare = true},
    RARE_DATE("Reversed on"),
    END};
static const struct tl_form_field contact_fields[] = {
    {"channel", "What was it?", .preset = "call",
     TL_CHOICES("call", "A call", "validation_notice", "The validation notice", "letter",
                "Another letter", "email", "An email", "text", "A text")},
    {"result", "What came of a call?", .look = TL_INPUT_SELECT,
     TL_CHOICES("", "It was no call", "no_answer", "No answer", "voicemail", "Left a voicemail",
                "busy", "Busy", "not_in_service", "Number not in service", "wrong_person",
                "Somebody else answered", "wrong_number", "Wrong number", "talked",
                "Spoke with the debtor", "says_paid", "Spoke: says it is paid", "dispute",
                "Spoke: disputes the debt", "stop_calling", "Spoke: asked for no more calls")},
    {"inbound", .label = "The debtor called or wrote"},
    RARE_DATE("Date"),
    END};
static const struct tl_form_field promise_fields[] = {{"amount_minor", .label = "Amount"},
                                                      {"pay_by", .label = "To be paid by"},
                                                      RARE_DATE("Agreed on"),
                                                      END};
static const struct tl_form_field dispute_fields[] = {
    {"reason", .label = "What does the debtor say?"},
    {"written", .label = "The dispute came in writing"},
    {"amount_minor", "Amount", .rare = true, .note = "Leave it empty for all of it."},
    RARE_DATE("Received on"),
    END};
static const struct tl_form_field fact_fields[] = {
    {"fact", .label = "What did you learn?"}, RARE_DATE("Learned on"), END};
static const struct tl_form_field ask_fields[] = {
    {"kind", "What do you need?",
     TL_CHOICES("verification", "Verification of the debt", "suit", "Approval of a suit")},
    {"until", "Last day to sue", .note = "Only for a suit."},
    END};
static const struct tl_form_field suit_fields[] = {
    {"step", "What happened?", .look = TL_INPUT_SELECT,
     TL_CHOICES("filed", "Suit filed", "served", "Suit served", "answered", "Suit answered",
                "hearing", "Hearing set", "costs", "Court costs", "judgment", "Judgment",
                "garnishment", "Garnished money", "renewed", "Judgment renewed", "satisfied",
                "Judgment satisfied", "dismissed", "Suit dismissed")},
    {"date", "It happened on", .note = "Leave it empty for today."},
    {"amount_minor", "Amount",
     .note = "The claim, the costs, a judgment’s principal, or the garnished money."},
    {"day", "Hearing or expiry", .note = "The day of the hearing, or when the judgment expires."},
    {"interest_minor", .label = "Interest awarded"},
    {"fees_minor", .label = "Fees awarded"},
    {"costs_minor", .label = "Costs awarded"},
    {"rate", "Interest after the judgment", "Percent a year.", .look = TL_INPUT_SHORT},
    {"with_prejudice", .label = "Dismissed with prejudice"},
    {"again", "It is another payment", .asked_by = " again "},
    END};
static const struct tl_form_field document_fields[] = {
    {"file", "File", .look = TL_INPUT_FILE}, {"kind", .label = "What is it?"}, END};
static const struct tl_form_field correction_fields[] = {
    {"amount_minor", .label = "The balance is too high by"},
    {"reason", "Why?", .preset = "error",
     TL_CHOICES("error", "It was wrong", "insurance", "An insurer adjusted it", "returned_goods",
                "Goods were returned")},
    RARE_DATE("Corrected on"),
    END};
static const struct tl_form_field recall_fields[] = {RARE_DATE("Recalled on"), END};
static const struct tl_form_field return_fields[] = {
    {"reason", .label = "Why?"}, RARE_DATE("Returned on"), END};

const struct tl_guest_form tl_guest_account_forms[] = {
    {"payment", "Record a payment", "Record only money that reached you.", "Save payment",
     "The payment[ of {entries.amount_minor}] is recorded.[ The balance is now "
     "{entries.balance_minor}.]",
     &tl_op_guest_pay, payment_fields, TL_CAN_COLLECT, .when = TL_GUEST_ALWAYS},
    {"suit", "Record a step of the suit", "Fill in only what belongs to the step.", "Save step",
     "The step is recorded.", &tl_op_guest_suit_record, suit_fields, TL_CAN_COLLECT,
     .when = TL_GUEST_IF_HELD},
    {"contact", "Record a contact", NULL, "Save contact", "The contact is recorded.",
     &tl_op_guest_contact, contact_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"document", "Add a document", NULL, "Add document", "The document is added.",
     &tl_op_guest_document_add, document_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"promise", "Record a promise", NULL, "Save promise",
     "The promise[ of {entries.amount_minor}] is recorded[, to be paid by {entries.due_on}].",
     &tl_op_guest_promise, promise_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"settlement", "Record a settlement", "Below your authority, this asks the creditor instead.",
     "Save settlement",
     "The settlement[ of {entries.amount_minor}] is recorded[, to be paid by {entries.due_on}].",
     &tl_op_guest_settle, promise_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"dispute", "Record a dispute", "Collection stops until the debt is verified.", "Save dispute",
     "The dispute is recorded.", &tl_op_guest_dispute, dispute_fields, TL_CAN_COLLECT,
     .when = TL_GUEST_IF_HELD},
    {"report", "Report an opt-out, bankruptcy or death", NULL, "Save report",
     "The report is recorded.", &tl_op_guest_protection, fact_fields, TL_CAN_COLLECT,
     .when = TL_GUEST_IF_HELD},
    {"request", "Ask the creditor", NULL, "Send request", "The creditor is asked.",
     &tl_op_guest_ask, ask_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"reversal", "Reverse a payment", "Only a payment that you recorded.", "Reverse payment",
     "The payment[ of {entries.amount_minor}] is reversed.[ The balance is now "
     "{entries.balance_minor}.]",
     &tl_op_guest_pay_reverse, reversal_fields, TL_CAN_COLLECT, .when = TL_GUEST_ALWAYS},
    {"correction", "Correct the balance", NULL, "Save correction",
     "The balance is corrected.[ It is now {entries.balance_minor}.]", &tl_op_guest_correct,
     correction_fields, TL_CAN_COLLECT, .when = TL_GUEST_IF_HELD},
    {"recall", "Recall the account", "Collection stops at once.", "Recall account",
     "The account is recalled.", &tl_op_guest_recall, recall_fields, TL_CAN_MANAGE,
     .when = TL_GUEST_IF_HELD},
    {"return", "Return the account", "You then no longer see the debtor’s details.",
     "Return account", "The account is returned.", &tl_op_guest_return, return_fields,
     TL_CAN_MANAGE, .when = TL_GUEST_IF_HELD},
    {"place", "Place the account again", "The agency collects it on your present terms.",
     "Place account", "The account is placed.", &tl_op_guest_place_again, NULL, TL_CAN_COLLECT,
     .when = TL_GUEST_IF_BACK},
    {.path = NULL}};

static const struct tl_form_field license_fields[] = {
    {"state", "State", .look = TL_INPUT_SHORT, .note = "Such as CA, or NYC."},
    {"number", "License number", .look = TL_INPUT_SHORT},
    {"from", .label = "First day"},
    {"until", "Last day", .note = "Leave it empty if it does not expire."},
    END};
const struct tl_guest_form tl_guest_license_form = {"license",
                                                    "Enter or renew a license",
                                                    "It replaces your license for that state.",
                                                    "Save license",
                                                    "The license is saved.",
                                                    &tl_op_guest_license_set,
                                                    license_fields,
                                                    TL_CAN_MANAGE,
                                                    .when = TL_GUEST_ALWAYS};

static const struct tl_form_field agree_fields[] = {
    {"bank_ref", "The transfer’s reference", .look = TL_INPUT_SHORT,
     .note = "Optional. It goes on the ledger, so leave names out."},
    END};
/* Its words name the amount, and depend on the side: see money.c. */
const struct tl_guest_form tl_guest_remittance_form = {
    .path = "remittance",
    .done =
        "The remittance[ of {statements.remitted_minor}] is recorded, and the month is settled.",
    .operation = &tl_op_guest_statement_agree,
    .fields = agree_fields,
    .can = TL_CAN_MANAGE,
    .without = "invoice_paid"};

static const struct tl_form_field invoice_fields[] = {
    {"invoice_paid", "Received so far, in all", .look = TL_INPUT_AMOUNT, .required = true}, END};
const struct tl_guest_form tl_guest_invoice_form = {"invoice",
                                                    "Record payment of your invoice",
                                                    NULL,
                                                    "Save payment",
                                                    "The payment is recorded.",
                                                    &tl_op_guest_statement_agree,
                                                    invoice_fields,
                                                    TL_CAN_MANAGE,
                                                    .when = TL_GUEST_ALWAYS,
                                                    .without = "bank_ref"};

static const struct tl_form_field facts_fields[] = {TL_FACTS_ANSWER_FIELDS, END};
const struct tl_guest_form tl_guest_facts_form = {"facts",
                                                  "Answer for missing facts",
                                                  (TL_FACTS_FORM_ABOUT),
                                                  "Save answers",
                                                  "Your answers are saved.",
                                                  &tl_op_guest_facts_answer,
                                                  facts_fields,
                                                  TL_CAN_COLLECT,
                                                  .when = TL_GUEST_ALWAYS};

#define UPLOAD_FIELDS                                                                              \
    {"file", "CSV file or workbook", .look = TL_INPUT_FILE},                                       \
        {"date_order", "Dates such as 03/04/2026 begin with", .rare = true,                        \
         TL_CHOICES("mdy", "The month", "dmy", "The day")},                                        \
        {"encoding", "If the file is not UTF-8, it comes from", .rare = true,                      \
         TL_CHOICES(TL_ENCODING_CHOICES)},                                                         \
    {                                                                                              \
        "sheet", "The workbook’s sheet", .rare = true, .look = TL_INPUT_SHORT                      \
    }
static const struct tl_form_field place_fields[] = {
    UPLOAD_FIELDS,
    {"debts", "Who owes them?", .preset = "consumer",
     TL_CHOICES("consumer", "Consumers", "commercial", "Businesses")},
    TL_FILE_QUESTION_FIELDS,
    END};
const struct tl_guest_form tl_guest_place_form = {
    "upload",
    "Place accounts",
    ("Each row needs an account number, a name, a balance and a due date. Addresses, phone numbers "
     "and email addresses help. Sending a file again adds nothing twice."),
    "Place the accounts",
    "placed",
    &tl_op_guest_place,
    place_fields,
    TL_CAN_COLLECT,
    .when = TL_GUEST_ALWAYS};
static const struct tl_form_field payments_fields[] = {UPLOAD_FIELDS, END};
const struct tl_guest_form tl_guest_payments_form = {
    "upload",
    "Upload payments",
    ("Each row needs an account number, an amount and a date. An amount below zero reverses a "
     "payment. Sending a file again adds nothing twice."),
    "Record the payments",
    "recorded",
    &tl_op_guest_payments,
    payments_fields,
    TL_CAN_COLLECT,
    .when = TL_GUEST_ALWAYS};
