/* acdv.h -- the entries of a bureau's dispute under rules 18 (ADR 178). */
#ifndef TL_CONTRACTS_ACDV_H
#define TL_CONTRACTS_ACDV_H

#include "run/run.h"

/* acdv.c */
/* Returns whether tl_apply_acdv takes that entry.  Under rules 18 it also takes ACDV_REQUEST and
 * ACDV_RESPONSE, and a DISPUTE_INFORMATION about a bureau's dispute. */
bool tl_acdv_takes(const struct run *r, const struct work *w, const struct tl_entry *e,
                   const union tl_body *b);
void tl_apply_acdv(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
/* Returns the open dispute with that control number which the author asks as a bureau, or has
 * recorded for one outside the ledger.  NULL: there is none. */
struct tl_open_dispute *tl_acdv_own(const struct run *r, struct work *w, struct tl_bytes control);
/* Ends the dispute that the entry means, whether it is a bureau's or an ordinary one. */
void tl_dispute_resolve(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_resolution *b);
/* Finds a violation if the bureau passes the dispute on too late. */
void tl_acdv_judge_delay(struct run *r, struct work *w, const struct tl_entry *e);

/* disputes.c */
uint64_t tl_dispute_name(struct tl_bytes name);
/* Opens a dispute that `answerer` must answer. */
void tl_dispute_open_for(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_dispute *b, uint32_t answerer);
/* Closes that dispute, which may be NULL, and carries out the outcome. */
void tl_dispute_conclude(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_resolution *b, const struct tl_open_dispute *dispute);
/* Ends a dispute that is no bureau's, if the entry may.  NULL: none is open. */
void tl_dispute_resolve_ordinary(struct run *r, struct work *w, const struct tl_entry *e,
                                 const struct tl_body_resolution *b,
                                 const struct tl_open_dispute *dispute);
/* The last of a rule's business days after `from`, by its figures of the entry's day;
 * TL_DATE_NONE: there is no such term. */
int32_t tl_business_term(const struct work *w, const struct tl_entry *e, enum tl_law rule,
                         uint32_t at, int32_t from);
/* Gives the dispute more time, and returns false if the information came too late for that. */
bool tl_dispute_extend(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_open_dispute *dispute);

#endif
