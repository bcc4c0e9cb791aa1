/* The forms that belong to no case: their wording and order. */
#include "fact_fields.h"
#include "forms.h"

#include "tl/guest_work.h"

static const struct tl_form_field invoice_fields[] = {
    {"number", "Invoice number", .look = TL_INPUT_SHORT},
    {"amount_minor", "Amount", .note = "As invoiced, before any payment."},
    {"date", "Invoice date",
     .note = "Leave it empty for today, or for the due date if that is past."},
    {"due_on", .label = "Due date"},
    {"po_number", "PO number", .look = TL_INPUT_SHORT},
    {"description", "What it was for", .note = "The customer sees this."},
    {"pdf", "The invoice as a PDF", .look = TL_INPUT_FILE},
    {"customer", "Customer", .look = TL_INPUT_CUSTOMER,
     .note = "Choose a known customer, and leave the rest empty. For a new one, enter its number, "
             "if it has one."},
    {"name", .label = "Customer's name"},
    {"email", "Email", .look = TL_INPUT_SHORT},
    {"phone", "Phone", .look = TL_INPUT_SHORT},
    {"street", .label = "Street"},
    {"city", "City", .look = TL_INPUT_SHORT},
    {"state", "State", .look = TL_INPUT_SHORT},
    {"zip", "ZIP code", .look = TL_INPUT_SHORT},
    {.name = NULL}};

static const struct tl_form_field payment_fields[] = {
    {"case", "Account number", .look = TL_INPUT_SHORT, .required = true},
    {"amount_minor", .label = "Amount"},
    {"method", .label = "Paid by"},
    {"date", "Date", .note = "Leave it empty for today."},
    {"ref", "Reference", .look = TL_INPUT_SHORT, .note = "Such as the check number."},
    TL_FORM_SAME_AS,
    {.name = NULL}};

static const struct tl_form_field reversal_fields[] = {
    {"case", "Account", .look = TL_INPUT_HIDDEN, .required = true},
    {"payment", "Payment", .look = TL_INPUT_HIDDEN},
    {"paid_on", "Paid on", .look = TL_INPUT_HIDDEN},
    {"reason", "Reason",
     TL_CHOICES("bounced", "It bounced", "chargeback", "It was charged back", "unauthorized",
                "The customer did not authorize it", "error", "It was entered in error")},
    {"date", "Reversed on", .note = "Leave it empty for today."},
    {"again", "A second payment came back", .asked_by = " again "},
    {.name = NULL}};

static const struct tl_form_field link_fields[] = {
    {"customer", "Customer to keep", .look = TL_INPUT_CUSTOMER, .note = "Its name or number."},
    {"other", "Its duplicate", .look = TL_INPUT_CUSTOMER},
    {.name = NULL}};

static const struct tl_form_field unlink_fields[] = {
    {"other", "The duplicate", .look = TL_INPUT_OFFERED}, {.name = NULL}};

static const struct tl_form_field collector_rule_fields[] = {
    {"team", "Team", .note = "One login, or several with commas between them."},
    {"least_owed_minor", "Owes at least", .note = "Leave empty what does not matter."},
    {"least_days", .label = "Days past due, at least"},
    {"client", "Client", .look = TL_INPUT_PARTY,
     .note = "A client's name, or the accounting system of your own debts."},
    {"language", "Language", TL_CHOICES("en", "English", "es", "Spanish")},
    {"least_risk", .label = "Risk in percent, at least"},
    {"currency", "Currency", .look = TL_INPUT_SHORT, .rare = true},
    {"place", "Place among the rules", .rare = true},
    {.name = NULL}};

static const struct tl_form_field collector_away_fields[] = {
    {"staff", "Login", .look = TL_INPUT_SHORT},
    {"from", "First day away", .note = "Leave it empty for today."},
    {"until", "Last day away", .note = "Leave both days empty if the collector is back."},
    {.name = NULL}};

#define COLLECTORS .back = "/collectors", .can = TL_CAN_MANAGE

static const struct tl_form_field stop_fields[] = {
    {"address", .label = "Email address or phone number"}, {.name = NULL}};

static const struct tl_form_field card_refund_fields[] = {
    {"payment", "Card payment", .look = TL_INPUT_SHORT},
    {"amount_minor", "Amount", .note = "Leave it empty for all that no invoice took."},
    {.name = NULL}};

static const struct tl_form_field card_close_fields[] = {
    {"payment", "Card payment", .look = TL_INPUT_SHORT},
    {"handled", "I have recorded the money that waits by hand, or passed it on",
     .note = "It is then never posted."},
    {.name = NULL}};

static const struct tl_form_field debit_cancel_fields[] = {{"id", .label = "Debit, batch or file"},
                                                           {.name = NULL}};

static const struct tl_form_field remittance_fields[] = {
    {"with", "With", .look = TL_INPUT_PARTY, .note = "The name of a client or an agency, or all."},
    {"month", "Month", .look = TL_INPUT_SHORT},
    {"bank_ref", "Bank reference", .look = TL_INPUT_SHORT,
     .note = "Optional. It can never be erased, so enter no name or bank account number."},
    {"not_personal", "This reference holds no personal data", .asked_by = " not_personal "},
    {"currency", "Currency", .look = TL_INPUT_SHORT, .rare = true},
    {"invoice_paid", "Total received on your invoice", .look = TL_INPUT_SHORT, .rare = true,
     .note = "Only for an agency. This is then recorded in place of the remittance."},
    {.name = NULL}};

static const struct tl_form_field restore_fields[] = {
    {"step", "What I have entered again and checked", .look = TL_INPUT_RADIO,
     TL_CHOICES("messages", "Messages: the opt-outs", "money",
                "Money: the revocations, the bank's debit files and the card payments", "reports",
                "Reports: the plans, recalls, placements and the bureaus' files")},
    {.name = NULL}};

static const struct tl_form_field override_fields[] = {
    {"cause", "Hold", .look = TL_INPUT_SELECT,
     TL_CHOICES("source_old", "A list or bank file is too old", "payments_missing",
                "A file or connection may have payments", "replies_unread",
                "Replies cannot be read", "surge", "Far more messages are due than usual",
                "clock_doubted", "The clock is in doubt", "not_shipped",
                "Backups do not leave this machine", "records_restored",
                "The records were restored", "change_waits", "A change waits for consent",
                "invoice_unsent", "The books have not sent the invoice", "record_unreadable",
                "A record of the books cannot be read", "offer_not_honored",
                "The ledger denied an offer that went out", "wrong_fee", "A late fee looks wrong",
                "fee_unannounced", "No reminder has announced a late fee", "position_question",
                "An agreement may have been kept", "deadline_unconfirmed",
                "A fee is newer than the lists", "position_doubt", "A late fee may be owed twice",
                "advice_differs", "Advice differs from its receipt")},
    {"until", .label = "Through"},
    {"case", "Account number or case id", .note = "Optional, for a hold of one debt."},
    {.name = NULL}};

static const struct tl_form_field deduction_fields[] = {
    {"case", "Invoice number", .look = TL_INPUT_SHORT},
    {"answer", "Your answer",
     TL_CHOICES("credit", "Credit it: the customer need not pay it", "dispute",
                "Dispute it: it waits until you resolve the dispute", "collect",
                "Collect it: reminders and fees go on")},
    {"in_list", "Did an uploaded list of open items already show this credit?",
     .asked_by = " in_list ",
     TL_CHOICES("true", "Yes, the balance already went down", "false", "No, this is new")},
    {.name = NULL}};

static const struct tl_form_field dismiss_fields[] = {
    {"case", .label = "Account number or case id"}, {.name = NULL}};

static const struct tl_form_field complaint_fields[] = {
    {"case", .label = "Account number or case id"},
    {"source", "Who complained?", .param = "from", .preset = "consumer",
     TL_CHOICES("consumer", "The customer", "cfpb", "The CFPB", "state", "A state regulator",
                "creditor", "The creditor", "other", "Somebody else", "privacy",
                "Nobody: it is a privacy request")},
    {"date", "Received on", .note = "Optional. The default is today."},
    {"answer_by", "Answer by",
     .note = "Optional. The default is 15 days later, or a privacy request's legal deadline."},
    {.name = NULL}};

static const struct tl_form_field complaint_answer_fields[] = {
    {"case", .label = "Account number or case id"},
    {"complaint", "The complaint's reference", .look = TL_INPUT_SHORT},
    {"date", "Answered on", .note = "Optional. The default is today."},
    {.name = NULL}};

static const struct tl_form_field guest_answer_fields[] = {
    {"request", "Request", .look = TL_INPUT_SHORT},
    {"answer", "Answer",
     TL_CHOICES("approve", "Approve", "decline", "Decline", "seen",
                "I have seen the client's answer")},
    {.name = NULL}};

static const struct tl_form_field standing_fields[] = {
    {"end", .label = "No: we answer each offer by hand"}, {.name = NULL}};

static const struct tl_form_field facts_fields[] = {{"client", "Client or source",
                                                     .look = TL_INPUT_PARTY,
                                                     .note = "Leave it empty for your own debts."},
                                                    TL_FACTS_ANSWER_FIELDS,
                                                    {.name = NULL}};

#define PARTY                                                                                      \
    {                                                                                              \
        "party", "With", .required = true, .look = TL_INPUT_PARTY                                  \
    }
#define POWER(NAME, LABEL)                                                                         \
    {                                                                                              \
        NAME, LABEL, .look = TL_INPUT_SELECT,                                                      \
                     TL_CHOICES("", "No change", "yes", "Yes", "no", "No")                         \
    }

static const struct tl_form_field mandate_fields[] = {
    PARTY,
    {"commission", "Commission, in percent", .look = TL_INPUT_SHORT,
     .note = "It applies to later placements. Between members, the policy sets it."},
    {"settle_percent", .label = "Least settlement without approval, in percent"},
    POWER("reports", "May the agency report debtors to credit bureaus?"),
    POWER("corrects", "May it lower a balance that is wrong?"),
    POWER("refunds", "May it refund without a review, and resume after a bounce?"),
    POWER("sues", "May it give an approved suit to an attorney?"),
    {"legal_commission", "Its commission in a suit, in percent", .look = TL_INPUT_SHORT},
    {"attorney_fee", "The attorney's fee, in percent", .look = TL_INPUT_SHORT},
    {"cost_limit", "Costs that it may advance on one account", .look = TL_INPUT_AMOUNT},
    {"remit", "Remittance", .look = TL_INPUT_SELECT, .rare = true,
     TL_CHOICES("", "No change", "net", "Net", "gross", "Gross", "combined", "Combined")},
    {"tail_days", "Days of commission after a placement ends", .rare = true},
    {"share", "An agency’s share of placements", .rare = true},
    {"clearing_days", "Days until a check has cleared", .rare = true},
    {"keep", "Keep what I leave empty", .look = TL_INPUT_HIDDEN, .preset = "true"},
    {.name = NULL}};
static const struct tl_form_field party_fields[] = {PARTY, {.name = NULL}};
static const struct tl_form_field proposal_fields[] = {
    {"proposal", .label = "The proposal's number"}, {.name = NULL}};

const struct tl_plain_form tl_plain_forms[] = {
    {"facts", "Answer for missing facts", .about = TL_FACTS_FORM_ABOUT, .button = "Save answers",
     .done = "The answers are recorded.", .back = "/", .operation = &tl_op_facts_answer,
     .fields = facts_fields, .can = TL_CAN_DECIDE | TL_CAN_PERSONAL},
    {"standing", "Accept future placements",
     .about = "Every debt that a creditor offers you becomes yours to collect, if you are licensed "
              "for it.",
     .button = "Save", .done = "It applies to offers from now on.", .back = "/approvals",
     .operation = &tl_op_placement_standing, .fields = standing_fields, .can = TL_CAN_MANAGE},
    {"payment", "Record a payment",
     .about = "This also works for an account that was recalled or returned.",
     .button = "Save payment",
     .done = "The payment is recorded.[  The amount is {entries.amount_minor}.]", .back = "/money",
     .operation = &tl_op_pay, .fields = payment_fields, .without = "customer currency",
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"reversal", "Reverse a payment",
     .about = "The amount is owed again, and leaves your statement. If your terms let you resume "
              "after a bounce, a paid account comes back to you. Otherwise the client is asked to "
              "place it again.",
     .button = "Reverse the payment",
     .done = "The payment[ of {entries.amount_minor}] is reversed.", .back = "/files",
     .operation = &tl_op_pay_reverse, .fields = reversal_fields,
     .without = "customer currency amount_minor", .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"invoice", "Record an invoice",
     .about = "The customer's details apply to all of the customer's open cases.",
     .button = "Save invoice", .done = "The invoice is recorded.", .back = "/cases",
     .operation = &tl_op_invoice, .fields = invoice_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"link", "Join two customers",
     .about = "For one customer that you have twice. The duplicate's invoices, also later ones, "
              "appear under the customer that you keep.",
     .button = "Join customers", .done = "The customers are joined.", .back = "/customers",
     .operation = &tl_op_customer_link, .fields = link_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"unlink", "Separate joined customers",
     .about = "Payments and credit that crossed between the two stay where they are.",
     .button = "Separate customers", .done = "The customers are separate again.",
     .back = "/customers", .operation = &tl_op_customer_unlink, .fields = unlink_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"collector-rule", "Add a rule", .about = "Accounts that have a collector stay there.",
     .button = "Add the rule", .done = "The rule is added.", .operation = &tl_op_collector_rule,
     .fields = collector_rule_fields, COLLECTORS},
    {"collector-remove", "Remove a rule",
     .about = "A collector who is then in no team gives up the accounts that rules assigned.",
     .button = "Remove the rule", .done = "The rule is removed.",
     .operation = &tl_op_collector_rule_remove, COLLECTORS},
    {"collector-away", "Enter an absence",
     .about = "Others get the collector's accounts for these days.", .button = "Save",
     .done = "The absence is saved.", .operation = &tl_op_collector_away,
     .fields = collector_away_fields, COLLECTORS},
    {"collector-assign", "Assign accounts now", .about = "The routine does this once a day.",
     .button = "Assign", .done = "The accounts are assigned.",
     .operation = &tl_op_collectors_assign, COLLECTORS},
    {"restore", "Finish a restore",
     .about = "First enter the lost period's write-offs and payments again. Then load its lists "
              "and bank files, and enter its disputes and bankruptcies. Each step that you sign "
              "releases its own acts.",
     .button = "Sign the step", .done = "The step is signed.", .back = "/automation",
     .operation = &tl_op_restore_step_sign, .fields = restore_fields, .can = TL_CAN_MANAGE},
    {"override", "Override a hold",
     .about = "Automatic acts then go on although their facts are in doubt, so a customer who has "
              "paid may be asked or charged again.",
     .button = "Override", .done = "The override is on record.", .back = "/automation",
     .operation = &tl_op_hold_override, .fields = override_fields, .can = TL_CAN_MANAGE},
    {"wrong-fees", "Waive the wrong late fees",
     .about = "What is owed of a wrong fee is waived "
              "today, and what was paid becomes the customer's credit.",
     .button = "Waive them", .done = "The wrong fees are waived.", .back = "/automation",
     .operation = &tl_op_wrong_fees_waive, .without = "dry_run", .can = TL_CAN_BOOKKEEP},
    {"deduction", "Answer a deduction",
     .about = "A deduction stays owed. Its invoice gets no reminder and no fee until you answer.",
     .button = "Save the answer",
     .done = "The deduction[ of {amount_minor}] is answered.[  It concerns invoice {number}.]",
     .back = "/", .operation = &tl_op_deduction_answer, .fields = deduction_fields,
     .can = TL_CAN_BOOKKEEP},
    {"unknown-tradelines", "Delete the tradelines that lack a fact",
     .about = "The Automation page counts and lists them. The next credit reporting file deletes "
              "each whose fact is still unknown then. The debts are still owed.",
     .button = "Delete them", .done = "The next file deletes them.", .back = "/automation",
     .operation = &tl_op_unknown_tradelines_delete, .without = "dry_run", .can = TL_CAN_DECIDE},
    {"dismiss", "Give up an entry that waits",
     .about = "The entry is not sent to the ledger again, and its customer's hold ends. First "
              "enter the fact again, if it is true.",
     .button = "Give it up", .done = "The entry is given up.", .back = "/automation",
     .operation = &tl_op_fact_dismiss, .fields = dismiss_fields, .can = TL_CAN_DECIDE},
    {"stop", "Stop messages to an address",
     .about = "It counts as an opt-out, for every customer with that address.",
     .button = "Stop messages", .done = "No more automatic messages go to this address.",
     .back = "/sending", .operation = &tl_op_address_stop, .fields = stop_fields,
     .can = TL_CAN_PROTECT | TL_CAN_PERSONAL},
    {"card-refund", "Refund to the card",
     .about = "This sends money back, and cannot be undone. Only credit, or money that waits, can "
              "be refunded here.",
     .button = "Send refund", .done = "The refund goes to the processor within minutes.",
     .back = "/money/cards", .operation = &tl_op_card_refund, .fields = card_refund_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"card-close", "Close a card payment's note",
     .about = "A disputed share still posts when the dispute ends. Refund or record other money "
              "that waits first.",
     .button = "Close note", .done = "The note is closed.", .back = "/money/cards",
     .operation = &tl_op_card_close, .fields = card_close_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"debit-cancel", "Record that a debit was not made",
     .about = "This does not reach your bank. Use it if the bank stopped the debit, or never got "
              "the file. What was posted is reversed, and the next file has it again.",
     .button = "Save", .done = "It is recorded as not made.", .back = "/money/debits",
     .operation = &tl_op_debit_cancel, .fields = debit_cancel_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"complaint", "Record a complaint", .about = "It stays on the work list until it is answered.",
     .button = "Save complaint", .done = "The complaint is recorded.", .back = "/files",
     .operation = &tl_op_complaint, .fields = complaint_fields,
     .can = TL_CAN_PROTECT | TL_CAN_PERSONAL},
    {"complaint-answer", "Record the answer to a complaint", .button = "Save answer",
     .done = "The answer is recorded.", .back = "/files", .operation = &tl_op_complaint_answer,
     .fields = complaint_answer_fields, .can = TL_CAN_DECIDE | TL_CAN_PERSONAL},
    {"remittance", "Record a remittance",
     .about = "The agency has sent the month's money, or the creditor has received it. This "
              "settles the month, and moves no money.",
     .button = "Save remittance",
     .done = "It is recorded.[ The month's remittance is {statements.remitted_minor}.]"
             "[ Unpaid on the agency's invoice: {statements.open_minor}.]",
     .back = "/money/remittances", .operation = &tl_op_remittance_record,
     .fields = remittance_fields, .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"mandate", "Propose terms",
     .about = "What you leave empty stays as it is agreed. A change counts from the day after "
              "the other side accepts it.",
     .button = "Propose these terms", .done = "The other side has your proposal.",
     .back = "/settings/mandates", .operation = &tl_op_mandate_propose, .fields = mandate_fields,
     .can = TL_CAN_MANAGE},
    {"mandate-accept", "Accept terms", .button = "Accept these terms",
     .done = "The terms are accepted. A change to agreed terms counts from tomorrow.",
     .back = "/settings/mandates", .operation = &tl_op_mandate_accept, .fields = proposal_fields,
     .can = TL_CAN_MANAGE},
    {"mandate-end", "End a mandate", .about = "It ends tomorrow. Placements go on.",
     .button = "End the mandate", .done = "The mandate ends tomorrow.",
     .back = "/settings/mandates", .operation = &tl_op_mandate_end, .fields = party_fields,
     .can = TL_CAN_MANAGE},
    {"request-answer", "Answer a request",
     .about = "An approved settlement or suit is recorded at once.", .button = "Save answer",
     .done = "The answer is saved.", .back = "/", .operation = &tl_op_client_request_answer,
     .fields = guest_answer_fields, .can = TL_CAN_MANAGE},
    {.path = NULL}};
