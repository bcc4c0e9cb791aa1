/* Describes a debtor's phone numbers and email addresses, and the consent for each. */
#include "input.h"

#include "messages/journal.h"
#include "workspace/inside.h"

#include "tl/addresses.h"

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    return tl_addresses(ws, &name, tl_in_text(in, TL_PURPOSE), sink, why);
}

const struct tl_operation tl_op_addresses = {
    TL_LOOKUP("list_addresses", list, TL_PARAMS(TL_CASE_PARAM, TL_PURPOSE_PARAM(true)),
              &tl_addresses_shape),
    .summary = "List a case's phone numbers and emails, with their consent"};

static const struct tl_param address_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("address", "a phone number or an email address", TEXT, .required = true, .max = 199),
    TL_PARAM("main", "messages go there from now on", FLAG),
    TL_PARAM("source", "who gave it to you", WORD, .words = &tl_address_source_names),
    TL_PARAM("status", "what you know of it", WORD, .words = &tl_address_status_names),
    TL_DEBTOR_PARAM,
    TL_PARAM_END};

static enum tl_status record_address(struct tl_workspace *ws, const struct tl_arguments *in,
                                     struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_address_request request = {.who = tl_in_consumer(in),
                                               .address = tl_in_text(in, "address"),
                                               .source = tl_in_text(in, "source"),
                                               .has_status = tl_in(in, "status") != NULL,
                                               .status = tl_in_word(in, "status"),
                                               .main = tl_in_flag(in, "main")};
    const enum tl_status status = tl_address_record(ws, &request, sink, why);

    /* Steps may wait for this word, which the ledger does not hear of. */
    if (status == TL_OK && request.has_status)
        tl_journal_wake(&ws->records, true);
    return status;
}

const struct tl_operation tl_op_address_record = {
    TL_CHANGE("record_address", record_address, address_params, &tl_address_record_shape,
              TL_MAY_VAULT),
    .summary = "Add a phone number or email address, or change its status",
    .about = "A new one has no consent."};

static const struct tl_param consent_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("address", "a phone number, an email address, or push: and a device's token", TEXT,
             .required = true, .max = 199),
    TL_PARAM("use", "what the consent is for", WORD, .required = true,
             .words = &tl_consent_use_names),
    TL_PARAM("how", "how it was given", WORD, .words = &tl_consent_how_names),
    TL_PARAM("by", "who took it", TEXT, .max = 200),
    TL_PARAM("until", "the last day of the consent", DAY),
    TL_PARAM("withdrawn", "the consent ends", FLAG),
    TL_DEBTOR_PARAM,
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status record_consent(struct tl_workspace *ws, const struct tl_arguments *in,
                                     struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consent_request request = {.who = tl_in_consumer(in),
                                               .address = tl_in_text(in, "address"),
                                               .use = tl_in_word(in, "use"),
                                               .ends = tl_in_flag(in, "withdrawn"),
                                               .how = tl_in_text(in, "how"),
                                               .by = tl_in_text(in, "by"),
                                               .until = tl_in_day(in, "until")};

    return tl_consent_record(ws, &request, sink, why);
}

const struct tl_operation tl_op_consent_record = {
    TL_CHANGE("record_consent", record_consent, consent_params, &tl_action_shape, TL_MAY_VAULT),
    .summary = "Record or end consent for one number or email address"};
