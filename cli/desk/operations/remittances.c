/* Describes the month's statement between an agency and a creditor. */
#include "input.h"

#include "tl/limits.h"
#include "tl/member_names.h"
#include "tl/remittance.h"
#include "tl/trust.h"

#define STATEMENT_PARAMS(REQUIRED)                                                                 \
    TL_PARAM("month", "such as 2026-03; default: the last that is over", TEXT, .max = 7,           \
             .required = (REQUIRED)),                                                              \
        TL_PARAM("with", "the other member's id, a guest's name, or all", TEXT,                    \
                 .max = TL_PARTY_TEXT_MAX, .required = (REQUIRED)),                                \
        TL_PARAM("currency", "such as USD; default: all", TEXT, .max = 3)

static const struct tl_param record_params[] = {
    STATEMENT_PARAMS(true),
    TL_PARAM("invoice_paid",
             "instead, the total that the agency has received on its invoice, such as 1,500.00",
             TEXT, .max = 24),
    TL_PARAM("bank_ref", "the transfer's reference; it goes on the ledger", TEXT,
             .max = TL_EXT_REF_MAX),
    TL_PARAM("not_personal", "the reference only looks like personal data", FLAG), TL_PARAM_END};

static enum tl_status remit(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_remittance_request request = {.month = tl_in_text(in, "month"),
                                                  .with = tl_in_text(in, "with"),
                                                  .currency = tl_in_text(in, "currency"),
                                                  .record = in->operation->writes &&
                                                            tl_in(in, "invoice_paid") == NULL,
                                                  .invoice_paid = tl_in_text(in, "invoice_paid"),
                                                  .bank_ref = tl_in_text(in, "bank_ref"),
                                                  .not_personal = tl_in_flag(in, "not_personal")};

    return tl_remittance(ws, &request, sink, why);
}

const struct tl_operation tl_op_remittances = {
    TL_LOOKUP("get_remittances", remit, TL_PARAMS(STATEMENT_PARAMS(false)), &tl_remittance_shape),
    .summary = "Get a month's statements between agency and creditor"};
const struct tl_operation tl_op_remittance_record = {
    TL_CHANGE("record_remittance", remit, record_params, &tl_remittance_shape, 0),
    .summary = "Record that a month's remittance was sent or received",
    .about = "The first of the two members to record it settles the month."};

static const struct tl_param trust_params[] = {
    TL_PARAM("month", "such as 2026-03; default: the last that is over", TEXT, .max = 7),
    TL_PARAM("currency", "such as USD; needed if you collect in several", TEXT, .max = 3),
    TL_PARAM("account", "the last digits of the trust account's number", TEXT, .max = 40),
    TL_PARAM("balance", "on the bank's statement; default: from its files", TEXT, .max = 24),
    TL_PARAM("deposits", "without bank files: the deposits in transit", TEXT, .max = 24),
    TL_PARAM("checks", "without bank files: the outstanding checks", TEXT, .max = 24),
    TL_PARAM_END};

static enum tl_status trust(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_trust_request request = {.month = tl_in_text(in, "month"),
                                             .currency = tl_in_text(in, "currency"),
                                             .account = tl_in_text(in, "account"),
                                             .balance = tl_in_text(in, "balance"),
                                             .deposits = tl_in_text(in, "deposits"),
                                             .checks = tl_in_text(in, "checks")};

    return tl_trust(ws, &request, sink, why);
}

const struct tl_operation tl_op_trust = {
    TL_LOOKUP("tie_trust", trust, trust_params, &tl_trust_shape),
    .summary = "Tie an agency's trust money to the bank"};
