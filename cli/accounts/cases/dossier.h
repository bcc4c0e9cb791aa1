/* dossier.h -- a case for a court or a debtor: what happened, what is owed, and why that is so.
 *
 * The evidence is a receipt with every leaf of the case (tl/case_receipt.h).  A model in JSON is
 * made of it, and a page of that model, which carries the evidence inside.  Model and page depend
 * only on the evidence and the genesis file.  So a verifier makes the page again and
 * compares the bytes, and nothing on it can say what the evidence does not.
 *
 * These functions write today's edition only.  tally-verify checks the pages of every edition
 * (ADR 173).  They are pure but for memory. */
#ifndef TL_DOSSIER_H
#define TL_DOSSIER_H

#include "client/genesis_file.h"

#include "tl/case_receipt.h"
#include "tl/json.h"
#include "tl/proofs.h"

/* It ends the page's style sheet, whose hash tells tally-verify the edition. */
#define TL_DOSSIER_EDITION_MARK "/* edition 5 */</style>"
/* The evidence follows it.  No text of the ledger can look like it, because a page has &quot; for a
 * quotation mark in such a text. */
#define TL_DOSSIER_EVIDENCE_MARK "href=\"data:application/octet-stream;base64,"
/* The seal is the page's last line.  It has the SHA-256 of all before it, which shows damage. */
#define TL_DOSSIER_SEAL_BYTES (sizeof "<!-- sha256  -->\n" - 1u + 2u * TL_HASH_BYTES)
void tl_dossier_seal(char out[TL_DOSSIER_SEAL_BYTES + 1u], struct tl_bytes before);

/* Verifies evidence, and makes its dossier.  On failure, *why is a static text that says what does
 * not hold, and there is nothing to free. */
TL_MUST_USE enum tl_status tl_dossier_make(struct tl_proven_dossier *dossier,
                                           struct tl_bytes evidence,
                                           const struct tl_genesis_file *genesis, const char **why);
/* Does the same with the evidence that a page carries, and compares the two pages.  That is not
 * possible for a page of another edition: then *other_edition is true, only the evidence is
 * verified, and the caller must have tally-verify check the page. */
TL_MUST_USE enum tl_status tl_dossier_check(struct tl_proven_dossier *dossier, struct tl_bytes page,
                                            const struct tl_genesis_file *genesis,
                                            bool *other_edition, const char **why);
/* Checks the JSON of an earlier edition, which cannot be written again, value by value: its
 * postings against `page`, which tally-verify has checked, and all else against the evidence. */
TL_MUST_USE bool tl_dossier_json_agrees(const struct tl_proven_dossier *dossier,
                                        struct tl_bytes page, struct tl_bytes json);

/* The model of verified facts, which the caller frees.  `names` has every member of their time. */
struct tl_json *tl_dossier_frame(const struct tl_case_facts *facts, const struct tl_genesis *names,
                                 const struct tl_genesis_file *genesis);
/* Renders a model, of a case or of a tradeline (tradeline_proof.h).  The result ends with a
 * terminator, and goes back by tl_proven_release. */
struct tl_bytes tl_dossier_page(const struct tl_json *model, struct tl_bytes evidence);
/* The model's "statement": the case's proven totals, and what moved its balance.  `leaves` are rows
 * of tl_show_leaf, oldest first. */
struct tl_json *tl_dossier_statement(const struct tl_case *c, const struct tl_json *leaves);

/* Words for people: of a type of leaf, and of a field. */
const char *tl_dossier_title(const char *type);
void tl_dossier_label(char *out, size_t room, const char *field);

#endif
