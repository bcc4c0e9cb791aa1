/* tl/proofs.h -- receipts and dossiers, as of the node's last block (docs/internals/format.md).
 *
 * Each operation asks the node for the evidence and verifies it against the genesis file, so what
 * it gives is what `tally-verify` accepts.  TL_ERR_PROOF and the like: the node's evidence is not
 * valid.  Nothing here has a name or address: those are in the vault.
 *
 * Free a result also after a failure.  tl/workspace.h has the rules for errors and threads. */
#ifndef TL_PROOFS_H
#define TL_PROOFS_H

#include "tl/bytes.h"
#include "tl/json.h"
#include "tl/workspace.h"

struct tl_proven_receipt {
    struct tl_bytes bytes; /* the file */
    struct tl_json *facts; /* what it proves */
};
void tl_proven_receipt_free(struct tl_proven_receipt *receipt);

/* It proves that the record is on the ledger, and who wrote it. */
TL_MUST_USE enum tl_status tl_prove_record(struct tl_workspace *ws, uint64_t record,
                                           struct tl_proven_receipt *out, struct tl_why *why);

/* By default it proves the case's state.  Set at most one of the other two. */
struct tl_prove_case_request {
    struct tl_case_name name;
    bool custody;        /* who had it */
    const char *absence; /* the case has no entry of this type, such as PAYMENT */
};
/* TL_ERR_CONFLICT: the case has such an entry. */
TL_MUST_USE enum tl_status tl_prove_case(struct tl_workspace *ws,
                                         const struct tl_prove_case_request *request,
                                         struct tl_proven_receipt *out, struct tl_why *why);

/* The four files of a dossier.  The page carries the evidence, and can be verified alone. */
struct tl_proven_dossier {
    struct tl_bytes page; /* HTML */
    struct tl_bytes json;
    struct tl_bytes evidence;
    struct tl_bytes genesis;
    struct tl_json *model; /* `json`, parsed */
};
void tl_proven_dossier_free(struct tl_proven_dossier *dossier);

TL_MUST_USE enum tl_status tl_prove_dossier(struct tl_workspace *ws,
                                            const struct tl_case_name *name,
                                            struct tl_proven_dossier *out, struct tl_why *why);

#endif
