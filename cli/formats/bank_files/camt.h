/* camt.h -- what the two halves of the camt reader share.  Private to this folder. */
#ifndef TL_BANK_FILES_CAMT_H
#define TL_BANK_FILES_CAMT_H

#include "element.h"

/* The Amt of an entry or balance, with the sign of its CdtDbtInd. */
int64_t tl_camt_amount(struct tl_bank_reading *r, const struct tl_element *parent,
                       uint32_t *currency);
/* Adds a booked entry, as one line or a line for each detail.  `line` has its amount. */
void tl_camt_entry(struct tl_bank_reading *r, const struct tl_element *entry,
                   struct tl_bank_line line);

#endif
