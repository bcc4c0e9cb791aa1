/* Describes receipts and dossiers.  They hold only what the ledger has, so no personal data, unless
 * a tradeline's proof is asked for with its records. */
#include "input.h"

#include "cases/tradeline_proof.h"
#include "receipt/prove.h"

#define RECEIPT_MEDIA "application/octet-stream"
#define VERIFIED      "The server has verified it; `tally-verify` does so with the genesis file alone."
#define DOWNLOAD(NAME, RUN, PARAMS, MEDIA)                                                         \
    .name = (NAME), .run_file = (RUN), .params = (PARAMS), .needs = TL_MAY_READ, .media = (MEDIA)

static enum tl_status put(enum tl_status status, struct tl_bytes bytes, FILE *to,
                          struct tl_why *why)
{
    if (status == TL_OK && fwrite(bytes.ptr, 1, bytes.len, to) != bytes.len)
        return tl_why_errno(why, TL_ERR_IO, "cannot write the result");
    return status;
}

static const struct tl_param record_params[] = {TL_PARAM("record", "its number on the ledger",
                                                         NUMBER, .max = TL_AMOUNT_MINOR_MAX,
                                                         .required = true),
                                                TL_PARAM_END};
static const struct tl_param case_params[] = {
    TL_CASE_PARAM, TL_PARAM("custody", "prove who had custody, instead of the state", FLAG),
    TL_PARAM("absence", "prove that it has no entry of this type, such as PAYMENT", TEXT,
             .max = 64),
    TL_PARAM_END};

static enum tl_status receipt(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                              struct tl_why *why)
{
    const struct tl_prove_case_request request = {.name = tl_in_case(in),
                                                  .custody = tl_in_flag(in, "custody"),
                                                  .absence = tl_in_text(in, "absence")};
    struct tl_proven_receipt proven;
    enum tl_status status =
        in->operation == &tl_op_case_receipt
            ? tl_prove_case(ws, &request, &proven, why)
            : tl_prove_record(ws, (uint64_t)tl_in_number(in, "record"), &proven, why);

    status = put(status, proven.bytes, to, why);
    tl_proven_receipt_free(&proven);
    return status;
}

const struct tl_operation tl_op_record_receipt = {
    DOWNLOAD("get_record_receipt", receipt, record_params, RECEIPT_MEDIA),
    .summary = "Get proof that a record is on the ledger, and who wrote it", .about = VERIFIED};
const struct tl_operation tl_op_case_receipt = {
    DOWNLOAD("get_case_receipt", receipt, case_params, RECEIPT_MEDIA),
    .summary = "Get proof of a case's state, its custody, or an absence", .about = VERIFIED};

static const struct tl_param dossier_params[] = {TL_CASE_PARAM, TL_PARAM_END};

static enum tl_status dossier(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                              struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    struct tl_proven_dossier proven;
    enum tl_status status = tl_prove_dossier(ws, &name, &proven, why);

    status = put(status,
                 in->operation == &tl_op_dossier        ? proven.page
                 : in->operation == &tl_op_dossier_json ? proven.json
                                                        : proven.evidence,
                 to, why);
    tl_proven_dossier_free(&proven);
    return status;
}

const struct tl_operation tl_op_dossier = {
    DOWNLOAD("get_dossier", dossier, dossier_params, "text/html"),
    .summary = "Get a case's printable dossier, with its evidence inside", .about = VERIFIED};
const struct tl_operation tl_op_dossier_json = {
    DOWNLOAD("get_dossier_data", dossier, dossier_params, "application/json"),
    .summary = "Get what a dossier says, as JSON"};
const struct tl_operation tl_op_dossier_evidence = {
    DOWNLOAD("get_dossier_evidence", dossier, dossier_params, RECEIPT_MEDIA),
    .summary = "Get a dossier's evidence: a receipt with every record of the case",
    .about = VERIFIED};

static const struct tl_param tradeline_params[] = {
    TL_PARAM("tradeline", "its id, its reported account number, or the client account number", TEXT,
             .required = true, .max = TL_NAME_MAX),
    TL_PARAM("bureau",
             "for a furnisher that reports to several: the member, or `outside` for those that are "
             "not on the ledger",
             TEXT, .max = TL_MEMBER_ID_MAX),
    TL_PARAM("without_records", "leave out the Metro 2 records, and so all personal data", FLAG),
    TL_PURPOSE_PARAM(false), TL_PARAM_END};

static enum tl_status tradeline_proof(struct tl_workspace *ws, const struct tl_arguments *in,
                                      FILE *to, struct tl_why *why)
{
    const struct tl_tradeline_question question = {
        .tradeline = tl_in_text(in, "tradeline"),
        .bureau = tl_in_text(in, "bureau"),
        .with_records = tl_in(in, TL_PURPOSE) != NULL && !tl_in_flag(in, "without_records")};
    struct tl_bytes page = TL_BYTES_NONE;
    enum tl_status status = tl_prove_tradeline(ws, &question, &page, why);

    status = put(status, page, to, why);
    tl_proven_release(page);
    return status;
}

const struct tl_operation tl_op_tradeline_proof = {
    DOWNLOAD("get_tradeline_proof", tradeline_proof, tradeline_params, "text/html"),
    .summary = "Get proof of a tradeline's reports and disputes, for the consumer",
    .about =
        "With a purpose it also holds the Metro 2 records, which are personal data. " VERIFIED};
