/* deliveries.h -- what reaches the bureaus through the vaults (tl/delivery.h, tl/documents.h). */
#ifndef TL_CONTRACTS_DELIVERIES_H
#define TL_CONTRACTS_DELIVERIES_H

#include "lifecycle.h"

/* deliveries.c */
/* The bureaus that get a report whose field `bureaus` is `named`. */
uint32_t tl_report_bureaus(const struct run *r, uint32_t named);
/* Gives the denial for a report to a member that is no bureau, or a case with a file's id. */
const char *tl_delivery_fault(const struct run *r, const struct tl_entry *e,
                              const union tl_body *b);
void tl_apply_metro2_sent(struct run *r, const struct tl_body_metro2_sent *b);
void tl_apply_metro2_received(struct run *r, const struct tl_body_metro2_received *b);

/* documents.c */
/* Adds a document of the entry's author that only `readers` get, one bit for each member.  Gives
 * the denial if it cannot. */
const char *tl_documents_share(struct run *r, struct work *w, const struct tl_body_document *b,
                               uint32_t readers);

/* personal_data.c */
/* These members have got some of the case's personal data, so they must attest its erasure.  The
 * case must have a vault's record. */
void tl_vault_reach(struct run *r, const struct work *w, uint32_t members);

#endif
