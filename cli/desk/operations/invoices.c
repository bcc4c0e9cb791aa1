/* Describes the recording of an invoice, and its details. */
#include "input.h"

#include "base/mem.h"
#include "lists/open_list.h"

#include "tl/invoice.h"
#include "tl/invoice_details.h"

/* Empty, like a list's cell, it says nothing. */
#define DETAIL(NAME, ABOUT)                                                                        \
    TL_PARAM(NAME, ABOUT, TEXT, .max = TL_INVOICE_TEXT_MAX, .may_be_empty = true)

#define PDF_TEXT_MAX (28 << 20) /* 20 MiB in base64 */
#define OWN_FIELDS                                                                                 \
    TL_PARAM("po_number", "the customer's purchase order", TEXT, .max = TL_PO_NUMBER_MAX,          \
             .may_be_empty = true),                                                                \
        TL_PARAM("description", "what it was for; the customer sees it", TEXT,                     \
                 .max = TL_DESCRIPTION_MAX, .may_be_empty = true),                                 \
        TL_PARAM("pdf", "the invoice as a PDF; base64 in the API", TEXT, .max = PDF_TEXT_MAX,      \
                 .is_file = true)

static const struct tl_param params[] = {
    TL_PARAM("number", "the invoice's; it becomes the client account number", TEXT,
             .max = TL_NAME_MAX, .required = true),
    TL_AMOUNT_PARAM("as invoiced, before any payment", true),
    TL_PARAM("currency", "default: as for your lists, or USD under a us- policy", TEXT, .max = 3),
    TL_PARAM("due_on", "the due date", DAY, .required = true),
    TL_PARAM("date", "the invoice's date; default: today, or the due date if that is past", DAY,
             .field = "issued_on"),
    OWN_FIELDS,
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
    struct tl_invoice_request request = {.number = tl_in_text(in, "number"),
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
                                         .po_number = tl_in_text(in, "po_number"),
                                         .description = tl_in_text(in, "description"),
                                         .source = tl_in_text(in, "source"),
                                         .currency = tl_in_text(in, "currency"),
                                         .policy = tl_in_text(in, "policy"),
                                         .debt_class = tl_in_text(in, "debt_class"),
                                         .jurisdiction = tl_in_text(in, "jurisdiction")};
    enum tl_status status = tl_in_file(in, "pdf", &request.pdf, why);

    if (status == TL_OK)
        status = tl_invoice(ws, &request, sink, why);
    tl_mem_free((void *)request.pdf.ptr);
    return status;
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

/* ---- its details ---- */

static const struct tl_param change_params[] = {
    TL_CASE_PARAM, OWN_FIELDS, TL_PARAM("remove_pdf", "withdraw its PDF", FLAG), TL_PARAM_END};

static enum tl_status change(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_invoice_change_request request = {.case_name = tl_in_case(in),
                                                .po_number = tl_in_text(in, "po_number"),
                                                .description = tl_in_text(in, "description"),
                                                .remove_pdf = tl_in_flag(in, "remove_pdf")};
    enum tl_status status = tl_in_file(in, "pdf", &request.pdf, why);

    if (status == TL_OK)
        status = tl_invoice_change(ws, &request, sink, why);
    tl_mem_free((void *)request.pdf.ptr);
    return status;
}

const struct tl_operation tl_op_invoice_change = {
    .name = "change_invoice",
    .summary = "Change an invoice's PO number, description or PDF",
    .about = "What is left out stays, and an empty text is removed.",
    .params = change_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT | TL_MAY_VAULT,
    .writes = true,
    .shape = &tl_invoice_change_shape,
    .run = change};

static const struct tl_param read_params[] = {TL_CASE_PARAM, TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    return tl_invoice_details(ws, &name, tl_in_text(in, TL_PURPOSE), sink, why);
}

static enum tl_status download(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    return tl_invoice_pdf(ws, &name, tl_in_text(in, TL_PURPOSE), to, why);
}

const struct tl_operation tl_op_invoice_details = {.name = "get_invoice",
                                                   .summary =
                                                       "Get an invoice's PO number and description",
                                                   .params = read_params,
                                                   .needs = TL_MAY_READ | TL_MAY_VAULT,
                                                   .shape = &tl_invoice_details_shape,
                                                   .run = show};
const struct tl_operation tl_op_invoice_pdf = {.name = "get_invoice_pdf",
                                               .summary = "Get an invoice's PDF",
                                               .params = read_params,
                                               .needs = TL_MAY_READ | TL_MAY_VAULT,
                                               .media = "application/octet-stream",
                                               .run_file = download};
