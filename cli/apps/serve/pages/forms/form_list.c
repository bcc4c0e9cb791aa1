/* The forms that belong to no case: their wording and order. */
#include "forms.h"

static const struct tl_form_field invoice_fields[] = {
    {"number", "Invoice number", .look = TL_INPUT_SHORT},
    {"amount_minor", "Amount", .note = "As invoiced, before any payment."},
    {"date", "Invoice date",
     .note = "Leave it empty for today, or for the due date if that is past."},
    {"due_on", .label = "Due date"},
    {"po_number", "PO number", .look = TL_INPUT_SHORT},
    {"description", "What it was for", .note = "The customer sees this."},
    {"pdf", "The invoice as a PDF", .look = TL_INPUT_FILE},
    {"customer", "Customer number", .look = TL_INPUT_SHORT,
     .note = "For a known customer, leave the rest empty."},
    {"name", .label = "Customer's name"},
    {"email", "Email", .look = TL_INPUT_SHORT},
    {"phone", "Phone", .look = TL_INPUT_SHORT},
    {"street", .label = "Street"},
    {"city", "City", .look = TL_INPUT_SHORT},
    {"state", "State", .look = TL_INPUT_SHORT},
    {"zip", "ZIP code", .look = TL_INPUT_SHORT},
    {.name = NULL}};

static const struct tl_form_field payment_fields[] = {
    {"case", "Account number", .look = TL_INPUT_SHORT},
    {"amount_minor", .label = "Amount"},
    {"method", .label = "Paid by"},
    {"date", "Date", .note = "Leave it empty for today."},
    {"ref", "Reference", .look = TL_INPUT_SHORT, .note = "Such as the check number."},
    TL_FORM_SAME_AS,
    {.name = NULL}};

const struct tl_plain_form tl_plain_forms[] = {
    {"payment", "Record a payment",
     .about = "This also works for an account that was recalled or returned.",
     .button = "Save payment", .done = "The payment is recorded.", .back = "/money",
     .operation = &tl_op_pay, .fields = payment_fields, .without = "customer currency",
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {"invoice", "Record an invoice",
     .about = "The customer's details apply to all of the customer's open cases.",
     .button = "Save invoice", .done = "The invoice is recorded.", .back = "/cases",
     .operation = &tl_op_invoice, .fields = invoice_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {.path = NULL}};
