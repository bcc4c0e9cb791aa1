/* dossier.h -- a case for a court or a debtor: what happened, what is owed, and
 * why that is so.
 *
 * A dossier is three things made of one: the evidence, a case receipt with every
 * leaf of the case (case_receipt.h); a model of it as JSON; a page of that model,
 * which carries the evidence inside.  Model and page are functions of evidence
 * and genesis alone, to the byte: who verifies a page makes it again and compares,
 * so nothing on it can say what the evidence does not.
 *
 * The page's last line has the SHA-256 of all before it, for readers that cannot
 * make it again (tally-verify).  Pure but for memory. */
#ifndef TL_DOSSIER_H
#define TL_DOSSIER_H

#include "tl/case_receipt.h"
#include "tl/why.h"

#include "client/genesis_file.h"
#include "tl/json.h"
#include "tl/proofs.h"

/* How a dossier was written; what was handed over goes on verifying. */
enum tl_edition {
    TL_EDITION_NOW,
    TL_EDITION_THIRD,  /* of release 0.2.0 */
    TL_EDITION_SECOND, /* the first, with characters that are not seen written out (shown.h) */
    TL_EDITION_FIRST,  /* of release 0.1.0 */
    TL_EDITIONS
};

/* The first two editions share their layout and their statement. */
static inline bool tl_edition_is_early(enum tl_edition edition)
{
    return edition == TL_EDITION_FIRST || edition == TL_EDITION_SECOND;
}

/* A page, to be freed with free(). */
struct tl_dossier_text {
    char *text;
    size_t len;
};
/* Where a page has its evidence, and its last line.  No text of the ledger looks like
 * the mark: a quotation mark in it is written as &quot;. */
#define TL_DOSSIER_EVIDENCE_MARK "href=\"data:application/octet-stream;base64,"
#define TL_DOSSIER_SEAL_BYTES    (sizeof "<!-- sha256  -->\n" - 1u + 2u * TL_HASH_BYTES)
void tl_dossier_seal(char out[TL_DOSSIER_SEAL_BYTES + 1u], const struct tl_hash *hash);
/* tl_dossier_page renders a model with the evidence it was made of. */
struct tl_dossier_text tl_dossier_page(const struct tl_json *model, struct tl_bytes evidence,
                                       enum tl_edition edition);
/* tl_dossier_json writes a model as JSON, with the fields that the edition knows. */
struct tl_dossier_text tl_dossier_json(const struct tl_json *model, enum tl_edition edition);

/* All that is made of one piece of evidence. */
struct tl_dossier {
    struct tl_json *model;
    struct tl_dossier_text page;
    struct tl_dossier_text json;
};
/* tl_dossier_make verifies evidence and makes a dossier of it; on failure *why
 * says what does not hold (static text) and there is nothing to free. */
TL_MUST_USE enum tl_status tl_dossier_make(struct tl_dossier *dossier, struct tl_bytes evidence,
                                           const struct tl_genesis_file *genesis,
                                           enum tl_edition edition, const char **why);
/* tl_dossier_check makes a dossier of the evidence that a page carries and holds
 * the page to it, in any edition. */
TL_MUST_USE enum tl_status tl_dossier_check(struct tl_dossier *dossier, struct tl_bytes page,
                                            const struct tl_genesis_file *genesis,
                                            const char **why);
void tl_dossier_free(struct tl_dossier *dossier);
/* tl_dossier_files copies what a dossier's directory holds. */
struct tl_proven_dossier tl_dossier_files(const struct tl_dossier *dossier,
                                          struct tl_bytes evidence,
                                          const struct tl_genesis_file *genesis);

/* tl_dossier_postings adds the "statement" of the case to a model: its totals as
 * proven, and of "leaves" (tl_show_leaf, oldest first) what moved the balance. */
void tl_dossier_postings(struct tl_json *model, const struct tl_case *c,
                         const struct tl_json *leaves, enum tl_edition edition);

/* Words for people: of a type of leaf, of a field; an amount with its currency. */
const char *tl_dossier_title(const char *type);
void tl_dossier_label(char *out, size_t room, const char *field);
const char *tl_dossier_currency(int64_t number, enum tl_edition edition, uint32_t *decimals);
void tl_dossier_amount(char *out, size_t room, int64_t minor, uint32_t decimals);

#endif
