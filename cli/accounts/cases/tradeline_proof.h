/* tradeline_proof.h -- the answer to a consumer's question about one tradeline (ADR 181).
 *
 * It is a dossier's page about less: one furnisher's reports to one bureau, and their disputes.
 * The evidence is a receipt of the tradeline's trail (tl/trail.h).  The page may also carry the
 * Metro 2 records, and then it holds personal data. */
#ifndef TL_TRADELINE_PROOF_H
#define TL_TRADELINE_PROOF_H

#include "dossier.h"

struct tl_tradeline_question {
    const char *tradeline; /* as tl_tradeline_find takes it, or the furnisher's account number */
    const char *bureau;    /* a member or "outside"; NULL: this member, or the only one */
    bool with_records;     /* the security log then gets the reading */
};
/* Gives the page as of the node's last block.  It goes back by tl_proven_release.
 * TL_ERR_NOT_FOUND: the ledger lists no such tradeline.  TL_ERR_DENIED: it is another member's. */
TL_MUST_USE enum tl_status tl_prove_tradeline(struct tl_workspace *ws,
                                              const struct tl_tradeline_question *question,
                                              struct tl_bytes *page, struct tl_why *why);

/* Verifies the evidence, and makes a model for tl_dossier_page, which the caller frees.  Each of
 * its "leaves" that stands for a Metro 2 record has that record's "record_hash".  On failure, *why
 * is a static text. */
TL_MUST_USE enum tl_status tl_tradeline_model(struct tl_json **model, struct tl_bytes evidence,
                                              const struct tl_genesis_file *genesis,
                                              const char **why);
/* Gives such a leaf its record.  False: the salt and the record do not have that hash. */
TL_MUST_USE bool tl_tradeline_model_add(struct tl_json *leaf, const uint8_t salt[TL_HASH_BYTES],
                                        struct tl_bytes record);

#endif
