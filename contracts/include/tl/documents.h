/* tl/documents.h -- what the ledger's state knows of a case's documents (rules 15, ADR 54).
 *
 * The files are in the members' vaults.  The state has each one's kind, size and salted
 * commitment, in the order of attachment.  A case with documents always has a tl_vault record, so
 * an erasure covers them; its version is 0 while the case has no other personal data.
 *
 * From rules 18 a document may name its readers.  Then they and its author have it, whoever has
 * custody, until the case is erased.  It has no number, cannot be withdrawn, and does not pass to a
 * buyer.  Bureaus and furnishers send each other such documents.
 *
 * Records borrow the bytes they came from.  Pure. */
#ifndef TL_DOCUMENTS_H
#define TL_DOCUMENTS_H

#include "tl/vault.h"

/* Of one case, including withdrawn ones. */
#define TL_DOCUMENTS_MAX 128u
/* No list of tl_document is longer. */
#define TL_DOCUMENTS_BYTES (TL_DOCUMENTS_MAX * 72u)

#define TL_DOCUMENT_FIELDS(FIELD, T)                                                               \
    FIELD(T, HASH, commitment, 0, NULL)                                                            \
    FIELD(T, ENUM, kind, TL_DOCUMENT_LETTER, &tl_document_kind_names)                              \
    FIELD(T, U32, bytes, TL_DOCUMENT_BYTES_MAX, NULL)                                              \
    FIELD(T, U64, leaf, UINT64_MAX, NULL) /* the record of this case that has the commitment */    \
    FIELD(T, I32, attached_on, 0, NULL)                                                            \
    FIELD(T, U32, attached_by, TL_PARTY_LAST, NULL)                                                \
    FIELD(T, BOOL, inherited, 0, NULL)                                                             \
    FIELD(T, BOOL, withdrawn, 0, NULL)                                                             \
    FIELD(T, U32, readers, UINT32_MAX, NULL, 18) /* one bit each; 0: tl_documents_holders */
#define TL_DOCUMENTS_FIELDS(FIELD, T)                                                              \
    FIELD(T, ID, sold_case, 0, NULL) /* where inherited documents come from; else zero */          \
    FIELD(T, LIST, documents, TL_DOCUMENTS_MAX, &tl_document_record)
TL_DECLARE_RECORD(tl_document, TL_DOCUMENT_FIELDS)
TL_DECLARE_RECORD(tl_documents, TL_DOCUMENTS_FIELDS)

struct tl_state_key tl_key_documents(const struct tl_id *id);
/* TL_ERR_NOT_FOUND: the case has none, and *out is an empty list. */
TL_MUST_USE enum tl_status tl_documents_load(struct tl_documents *out, struct tl_overlay *state,
                                             const struct tl_id *id);
/* False: the list has no document with this commitment. */
TL_MUST_USE bool tl_documents_find(struct tl_list documents, const struct tl_hash *commitment,
                                   struct tl_document *out);

/* tl_documents_holders gives the members that may have the documents, one bit each: the owner, the
 * agency while it has custody, and the buyer.  Nobody after an order to erase.  A bureau or a
 * furnisher can be entitled to the personal data and still not be among them. */
uint32_t tl_documents_holders(const struct tl_case *c, enum tl_vault_stage stage);

#endif
