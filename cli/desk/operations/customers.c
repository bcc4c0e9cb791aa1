/* Describes customers, their personal data and the notes about them. */
#include "input.h"

#include "base/tell.h"
#include "people/person.h"
#include "workspace/inside.h"

#include "tl/customer_records.h"
#include "tl/customers.h"
#include "tl/person_export.h"

#define NAMED "With a `purpose` the result has the name and address, which needs the right `vault`."

static struct tl_customer_reader reader(const struct tl_arguments *in)
{
    const char *purpose = tl_in_text(in, TL_PURPOSE);

    return (struct tl_customer_reader){.anonymous = purpose == NULL, .purpose = purpose};
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_customer_list(ws, &(struct tl_customer_list_request){tl_in_flag(in, "all")}, sink,
                            why);
}

const struct tl_operation tl_op_customers = {
    TL_LOOKUP("list_customers", list,
              TL_PARAMS(TL_PARAM("all", "also customers without a balance or credit", FLAG)),
              &tl_customer_list_shape),
    .summary = "List customers with their balances"};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_customer_show_request request = {
        .customer = {.text = tl_in_text(in, "customer")}, .reader = reader(in)};

    return tl_customer_show(ws, &request, sink, why);
}

const struct tl_operation tl_op_customer = {
    TL_LOOKUP("get_customer", show, TL_PARAMS(TL_CUSTOMER_PARAM, TL_PURPOSE_PARAM(false)),
              &tl_customer_show_shape),
    .summary = "Get a customer's balance, invoices and credits", .about = NAMED};

static const struct tl_param statement_params[] = {
    TL_CUSTOMER_PARAM, TL_PARAM("since", "default: the customer's first posting", DAY),
    TL_PARAM("until", "default: today; with interest or open days, the last closed day or posting",
             DAY),
    TL_PURPOSE_PARAM(false), TL_PARAM_END};

static enum tl_status statement(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_customer_statement_request request = {
        .customer = {.text = tl_in_text(in, "customer")},
        .since = tl_in_day(in, "since"),
        .until = tl_in_day(in, "until"),
        .reader = reader(in)};

    return tl_customer_statement(ws, &request, sink, why);
}

const struct tl_operation tl_op_statement = {
    TL_LOOKUP("get_statement", statement, statement_params, &tl_customer_statement_shape),
    .summary = "Get a customer's statement of account", .about = NAMED};

/* ---- the vault ---- */

static enum tl_status person(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_personal_get_request request = {tl_in_case(in), tl_in_text(in, TL_PURPOSE)};

    return tl_personal_get(ws, &request, sink, why);
}

const struct tl_operation tl_op_person = {
    TL_LOOKUP("get_person", person, TL_PARAMS(TL_CASE_PARAM, TL_PURPOSE_PARAM(true)),
              &tl_personal_get_shape),
    .summary = "Read the personal data of a case"};

static enum tl_status person_export(struct tl_workspace *ws, const struct tl_arguments *in,
                                    struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_person_export_request request = {
        tl_in_case(in), (uint32_t)tl_in_number(in, "debtor"), tl_in_text(in, TL_PURPOSE)};

    return tl_person_export(ws, &request, sink, why);
}

const struct tl_operation tl_op_person_export = {
    TL_LOOKUP("export_person", person_export,
              TL_PARAMS(TL_CASE_PARAM, TL_PURPOSE_PARAM(true), TL_DEBTOR_PARAM),
              &tl_person_export_shape),
    .summary = "Get all that is stored about a person, for a privacy request"};

static const struct tl_param value = TL_PARAM("value", "", LINES, .max = 2000);
static const struct tl_param update_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("fields", "such as name, email, phone, street, city, state and zip", MAP,
             .element = &value, .required = true, .field = "object"),
    TL_PARAM_END};

/* The vault takes any name, so a misspelled one would leave the old address in use. */
static void warn_of_field(void *ws, const char *field)
{
    if (!tl_work_person_has(field))
        tl_warn(tl_workspace_listener(ws), NULL,
                "the field '%s' is stored, but it is not one for the person's name or address",
                field);
}

static enum tl_status update(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_personal_put_request request = {
        .case_name = tl_in_case(in), .object = tl_in(in, "fields"), .add = true};
    const enum tl_status status = tl_customer_person_put(ws, &request, sink, why);

    if (status == TL_OK)
        TL_EACH_MEMBER (member, request.object)
            warn_of_field(ws, member.key);
    return status;
}

const struct tl_operation tl_op_person_update = {
    .name = "update_person",
    .summary = "Change personal data of a case, and keep its other fields",
    .about = "A name, address, email, phone or language also changes the customer's record, and so "
             "its open, later and reopened cases.",
    .params = update_params,
    .needs = TL_MAY_SUBMIT | TL_MAY_VAULT,
    .writes = true,
    .shape = &tl_personal_put_shape,
    .run = update};

const struct tl_operation tl_op_notes = {
    TL_LOOKUP("list_notes", tl_case_notes, TL_PARAMS(TL_TARGET_PARAMS, TL_PURPOSE_PARAM(true)),
              &tl_case_notes_shape),
    .summary = "Read the notes on an invoice or a customer"};

static const struct tl_param note_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("text", "it goes to the vault, never to the ledger", TEXT, .max = TL_NOTE_BYTES_MAX,
             .required = true),
    TL_DATE_PARAM, TL_PARAM_END};

static enum tl_status note(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target target = tl_in_target(in);

    return tl_case_note(ws, &target, tl_in_text(in, "text"), sink, why);
}

const struct tl_operation tl_op_note = {.name = "add_note",
                                        .summary = "Keep a note on an invoice or a customer",
                                        .params = note_params,
                                        .needs = TL_MAY_READ | TL_MAY_SUBMIT | TL_MAY_VAULT,
                                        .writes = true,
                                        .shape = &tl_case_notes_shape,
                                        .run = note};
