/* Gets a case's evidence from the node, and makes its dossier. */
#include "dossier.h"

#include "client/requests.h"
#include "receipt/prove.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

void tl_proven_dossier_free(struct tl_proven_dossier *dossier)
{
    tl_proven_release(dossier->page);
    tl_proven_release(dossier->json);
    tl_proven_release(dossier->evidence);
    tl_proven_release(dossier->genesis);
    tl_json_free(dossier->model);
    *dossier = (struct tl_proven_dossier){.model = NULL};
}

struct tl_proven_dossier tl_dossier_files(const struct tl_dossier *dossier,
                                          struct tl_bytes evidence,
                                          const struct tl_genesis_file *genesis)
{
    return (struct tl_proven_dossier){
        .page = tl_proven_copy(tl_bytes(dossier->page.text, dossier->page.len)),
        .json = tl_proven_copy(tl_bytes(dossier->json.text, dossier->json.len)),
        .evidence = tl_proven_copy(evidence),
        .genesis = tl_proven_copy(tl_bytes(genesis->bytes.text, genesis->bytes.len)),
        .model = tl_json_keep(dossier->model)};
}

enum tl_status tl_prove_dossier(struct tl_workspace *ws, const struct tl_case_name *name,
                                struct tl_proven_dossier *out, struct tl_why *why)
{
    struct tl_case_claim_query query = {.claim = TL_CLAIM_DOSSIER};
    struct tl_blob blob;
    struct tl_dossier made;
    const char *fault = "";
    enum tl_status status = tl_workspace_case(ws, name, &query.case_id, why);

    *out = (struct tl_proven_dossier){.model = NULL};
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK)
        return status;
    status = tl_ask_case_receipt(ws->client, &query, &blob, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the dossier");
    status = tl_dossier_make(&made, blob.bytes, &ws->genesis, TL_EDITION_NOW, &fault);
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's evidence is not valid: %s", fault);
    *out = tl_dossier_files(&made, blob.bytes, &ws->genesis);
    tl_dossier_free(&made);
    return TL_OK;
}
