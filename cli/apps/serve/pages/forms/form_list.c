/* The forms that belong to no case: their wording and order. */
#include "forms.h"

static const struct tl_form_field invoice_fields[] = {
    {"number", "Invoice number", .look = TL_INPUT_SHORT},
    {"amount_minor", "Amount", .note = "As invoiced, before any payment."},
    {"date", "Invoice date",
     .note = "Leave it empty for today, or for the due date if that is past."},
    {"due_on", .label = "Due date"},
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

const struct tl_plain_form tl_plain_forms[] = {
    {"invoice", "Record an invoice",
     .about = "The customer's details apply to all of the customer's open cases.",
     .button = "Save invoice", .done = "The invoice is recorded.", .back = "/cases",
     .operation = &tl_op_invoice, .fields = invoice_fields,
     .can = TL_CAN_BOOKKEEP | TL_CAN_PERSONAL},
    {.path = NULL}};
