/* prove.h -- the parts of tl/proofs.h that receipts of an earlier block need too. */
#ifndef TL_RECEIPT_PROVE_H
#define TL_RECEIPT_PROVE_H

#include "client/genesis_file.h"

#include "tl/case_receipt.h"
#include "tl/proofs.h"

/* tl_prove_question checks the request and finds its case. */
TL_MUST_USE enum tl_status tl_prove_question(struct tl_workspace *ws,
                                             const struct tl_prove_case_request *request,
                                             struct tl_case_question *question, struct tl_why *why);
/* tl_prove_failed words a failure to make the receipt, and returns its status. */
enum tl_status tl_prove_failed(enum tl_status status, struct tl_why *why);
/* tl_prove_bytes verifies a receipt, and copies it. */
TL_MUST_USE enum tl_status tl_prove_bytes(struct tl_proven_receipt *out, struct tl_bytes bytes,
                                          const struct tl_genesis_file *genesis,
                                          struct tl_why *why);

/* For results that own their bytes. */
struct tl_bytes tl_proven_copy(struct tl_bytes bytes);
void tl_proven_release(struct tl_bytes bytes);

#endif
