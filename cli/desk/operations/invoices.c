/* Describes the recording of an invoice. */
#include "input.h"

#include "tl/invoice.h"

/* Empty, like a list's cell, it says nothing. */
#define DETAIL(NAME, ABOUT)                                                                        \
    TL_PARAM(NAME, ABOUT, TEXT, .max = TL_INVOICE_TEXT_MAX, .may_be_empty = true)

static const struct tl_param params[] = {
    TL_PARAM("number", "the invoice's; it becomes the client account number", TEXT,
             .max = TL_NAME_MAX, .required = true),
    TL_AMOUNT_PARAM("as invoiced, before any payment", true),
    TL_PARAM("currency", "default: as for your lists, or USD under a us- policy", TEXT, .max = 3),
    TL_PARAM("due_on", "the due date", DAY, .required = true),
    TL_PARAM("date", "the invoice's date; default: today, or the due date if that is past", DAY,
             .field = "issued_on"),
    DETAIL("customer", "the customer number; give this, the name, or both"),
    DETAIL("name", "the customer's name; without a number, it identifies the customer"),
    DETAIL("email", "the customer's email address"),
    DETAIL("phone", "the customer's phone number"),
    DETAIL("street", "the street address"),
    DETAIL("city", "the city"),
    DETAIL("state", "the state; in the US, it gives the jurisdiction"),
    DETAIL("zip", "the ZIP or postal code"),
    DETAIL("country", "for an address abroad"),
    DETAIL("language", "of messages, such as es"),
    TL_PARAM("source", "the accounting system or entity, if you have several", TEXT, .max = 64,
             .may_be_empty = true),
    DETAIL("policy", "default: as for your lists, or the ledger's only policy"),
    TL_PARAM("debt_class", "default: by the policy", WORD, .words = &tl_debt_class_names),
    TL_PARAM("jurisdiction", "for a customer without a state, such as US-NY", TEXT, .max = 8,
             .may_be_empty = true),
    TL_PARAM_END};

static enum tl_status record(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_invoice_request request = {.number = tl_in_text(in, "number"),
                                               .amount = tl_in_amount(in),
                                               .due_on = tl_in_day(in, "due_on"),
                                               .issued_on = tl_in_day(in, "date"),
                                               .customer = {.number = tl_in_text(in, "customer"),
                                                            .name = tl_in_text(in, "name"),
                                                            .street = tl_in_text(in, "street"),
                                                            .city = tl_in_text(in, "city"),
                                                            .state = tl_in_text(in, "state"),
                                                            .zip = tl_in_text(in, "zip"),
                                                            .country = tl_in_text(in, "country"),
                                                            .email = tl_in_text(in, "email"),
                                                            .phone = tl_in_text(in, "phone"),
                                                            .language = tl_in_text(in, "language")},
                                               .source = tl_in_text(in, "source"),
                                               .currency = tl_in_text(in, "currency"),
                                               .policy = tl_in_text(in, "policy"),
                                               .debt_class = tl_in_text(in, "debt_class"),
                                               .jurisdiction = tl_in_text(in, "jurisdiction")};

    return tl_invoice(ws, &request, sink, why);
}

const struct tl_operation tl_op_invoice = {
    .name = "record_invoice",
    .summary = "Record an invoice",
    .about =
        "A repeat has no effect; the same number with other content is refused. The customer's "
        "details go to the vault, for all of the customer's open debts. Give the postal address, "
        "email and phone together, or leave them all out for a known customer.",
    .params = params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT | TL_MAY_VAULT,
    .writes = true,
    .shape = &tl_action_shape,
    .run = record};
