/* tl/acdv_entries.h -- bodies of the records of a credit bureau's dispute (rules 18, ADR 178).
 *
 * The trade calls such a dispute an ACDV.  The consumer's words and files, and the values that an
 * answer corrects, are documents of the vault.  These records have only their commitments.
 *
 * Included by tl/law_entries.h, never by itself.  Pure. */
#ifndef TL_ACDV_ENTRIES_H
#define TL_ACDV_ENTRIES_H

#include "tl/record.h"

/* The first four are the outcomes of an answer (enum tl_acdv_outcome). */
enum tl_acdv_state { TL_ACDV_OPEN = 4, TL_ACDV_UNVERIFIED = 5 };
/* A statement has the dispute code and the consumer's words.  Evidence is any other file. */
enum tl_acdv_part { TL_ACDV_STATEMENT = 0, TL_ACDV_EVIDENCE = 1 };
extern const struct tl_names tl_acdv_state_names;
extern const struct tl_names tl_acdv_part_names;

/* The entry's date is the day on which the bureau heard from the consumer.  A furnisher records
 * this itself for a bureau outside the ledger. */
#define TL_BODY_ACDV_OPENED_FIELDS(FIELD, T)                                                       \
    FIELD(T, STR, control, TL_EXT_REF_MAX, NULL)                                                   \
    FIELD(T, STR, furnisher, TL_MEMBER_ID_MAX, NULL) /* empty: the one that reported last */       \
    FIELD(T, ENUM, reason, TL_DISPUTE_SERVICE, &tl_dispute_reason_names)
#define TL_BODY_ACDV_DOCUMENT_FIELDS(FIELD, T)                                                     \
    FIELD(T, STR, control, TL_EXT_REF_MAX, NULL)                                                   \
    FIELD(T, ENUM, part, TL_ACDV_EVIDENCE, &tl_acdv_part_names)                                    \
    FIELD(T, U32, bytes, TL_DOCUMENT_BYTES_MAX, NULL)                                              \
    FIELD(T, HASH, document, 0, NULL)
#define TL_BODY_ACDV_RESULT_FIELDS(FIELD, T)                                                       \
    FIELD(T, STR, control, TL_EXT_REF_MAX, NULL)                                                   \
    /* Empty: the oldest dispute of that number.  The author's own id: one that it recorded. */    \
    FIELD(T, STR, bureau, TL_MEMBER_ID_MAX, NULL)                                                  \
    FIELD(T, ENUM, outcome, TL_ACDV_DELETE_FRAUD, &tl_acdv_outcome_names)                          \
    FIELD(T, I64, corrected_minor, 0, NULL)           /* taken off the balance */                  \
    FIELD(T, U32, bytes, TL_DOCUMENT_BYTES_MAX, NULL) /* of the corrections; 0: there are none */  \
    FIELD(T, HASH, corrections, 0, NULL)
/* The contract decides this whenever a dispute is opened, extended, overdue or answered. */
#define TL_BODY_ACDV_STATUS_FIELDS(FIELD, T)                                                       \
    FIELD(T, U64, dispute_leaf, UINT64_MAX, NULL)                                                  \
    FIELD(T, STR, bureau, TL_MEMBER_ID_MAX, NULL) /* empty: it is outside the ledger */            \
    FIELD(T, STR, furnisher, TL_MEMBER_ID_MAX, NULL)                                               \
    FIELD(T, ENUM, state, TL_ACDV_UNVERIFIED, &tl_acdv_state_names)                                \
    FIELD(T, I32, due_on, 0, NULL)
/* The bureau has told the consumer the result: 15 USC 1681i(a)(5)(B)(ii) and (a)(6). */
#define TL_BODY_ACDV_TOLD_FIELDS(FIELD, T)                                                         \
    FIELD(T, U64, dispute_leaf, UINT64_MAX, NULL)                                                  \
    FIELD(T, STR, furnisher, TL_MEMBER_ID_MAX, NULL)
/* The author certifies that a deleted item is complete and accurate: 15 USC 1681i(a)(5)(B)(i). */
#define TL_BODY_CERTIFIED_FIELDS(FIELD, T)                                                         \
    FIELD(T, BOOL, not_fraud, 0, NULL) /* it also takes back the answer delete_fraud */

#endif
