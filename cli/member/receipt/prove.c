/* Gets receipts from the node, and verifies them before anybody keeps them. */
#include "prove.h"

#include "base/mem.h"
#include "client/requests.h"
#include "receipt_check.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

struct tl_bytes tl_proven_copy(struct tl_bytes bytes)
{
    return tl_bytes(tl_mem_copy(bytes.len > 0 ? (const char *)bytes.ptr : "", bytes.len),
                    bytes.len);
}

void tl_proven_release(struct tl_bytes bytes)
{
    tl_mem_free((void *)(uintptr_t)bytes.ptr);
}

void tl_proven_receipt_free(struct tl_proven_receipt *receipt)
{
    tl_proven_release(receipt->bytes);
    tl_json_free(receipt->facts);
    *receipt = (struct tl_proven_receipt){.facts = NULL};
}

enum tl_status tl_prove_bytes(struct tl_proven_receipt *out, struct tl_bytes bytes,
                              const struct tl_genesis_file *genesis, struct tl_why *why)
{
    struct tl_json *facts;
    const enum tl_status status = tl_receipt_check_genesis(&facts, bytes, genesis, why);

    if (status == TL_OK)
        *out = (struct tl_proven_receipt){tl_proven_copy(bytes), facts};
    return tl_why_wrap(why, status, "the receipt is not valid");
}

enum tl_status tl_prove_record(struct tl_workspace *ws, uint64_t record,
                               struct tl_proven_receipt *out, struct tl_why *why)
{
    const struct tl_leaf_query query = {record};
    struct tl_blob blob;
    enum tl_status status = tl_workspace_connect(ws, why);

    *out = (struct tl_proven_receipt){.facts = NULL};
    if (status != TL_OK)
        return status;
    status = tl_ask_receipt(ws->client, &query, &blob, why);
    if (status == TL_OK)
        return tl_prove_bytes(out, blob.bytes, &ws->genesis, why);
    return tl_why_wrap(why, status, "cannot get the receipt of record '%" PRIu64 "'", record);
}

enum tl_status tl_prove_question(struct tl_workspace *ws,
                                 const struct tl_prove_case_request *request,
                                 struct tl_case_question *question, struct tl_why *why)
{
    const char *word = request->absence;
    const struct tl_type_info *info = word != NULL ? tl_type_named(tl_bytes_str(word)) : NULL;

    *question =
        (struct tl_case_question){.claim = request->custody ? TL_CLAIM_CUSTODY : TL_CLAIM_STATE};
    if (request->custody && word != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "custody",
                            "a receipt proves one thing: custody or an absence");
    if (word != NULL && (info == NULL || info->derived || !info->about_case))
        return tl_why_field(why, TL_ERR_USAGE, "absence",
                            "an absence needs an entry type that applies to a case, such as "
                            "PAYMENT, not '%s'",
                            TL_BRIEF(64, word));
    if (info != NULL) {
        question->claim = TL_CLAIM_ABSENCE;
        question->absent = info->code;
    }
    return tl_workspace_case(ws, &request->name, &question->case_id, why);
}

enum tl_status tl_prove_failed(enum tl_status status, struct tl_why *why)
{
    if (status == TL_ERR_CONFLICT)
        (void)tl_why_set(why, status, "the case has an entry of that type");
    return tl_why_wrap(why, status, "cannot make the receipt");
}

enum tl_status tl_prove_case(struct tl_workspace *ws, const struct tl_prove_case_request *request,
                             struct tl_proven_receipt *out, struct tl_why *why)
{
    struct tl_case_question question;
    struct tl_case_claim_query query;
    struct tl_blob blob;
    enum tl_status status = tl_prove_question(ws, request, &question, why);

    *out = (struct tl_proven_receipt){.facts = NULL};
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK)
        return status;
    query =
        (struct tl_case_claim_query){question.case_id, (uint8_t)question.claim, question.absent};
    status = tl_ask_case_receipt(ws->client, &query, &blob, why);
    return status == TL_OK ? tl_prove_bytes(out, blob.bytes, &ws->genesis, why)
                           : tl_prove_failed(status, why);
}
