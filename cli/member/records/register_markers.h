/* register_markers.h -- the reasons of the bank register by which later runs know what became of an
 * entry.
 *
 * Each is a code that the register stores in place of a sentence.  An entry whose reason is no
 * longer known could be posted twice, so changing a code takes a migration (tables/migrations.c).
 * Show a reason to people only through tl_item_reason_words. */
#ifndef TL_RECORDS_REGISTER_MARKERS_H
#define TL_RECORDS_REGISTER_MARKERS_H

/* The reason of a reversal that is a refund to the books. */
extern const char tl_item_was_refunded[];
extern const char tl_item_known_refund[];
extern const char tl_item_transfer[];  /* the reason of one that the bank has not shown yet */
extern const char tl_item_by_amount[]; /* a choice's reason */
/* Why a credit waits; and the reason of one that a person has posted as new money. */
extern const char tl_item_maybe_listed[];
extern const char tl_item_not_listed[];
/* Why an item waits although its lists are complete; it still pauses reminders. */
extern const char tl_item_not_shown[];
/* The reason of a candidate that is a payment on the ledger. */
extern const char tl_item_divided[];
extern const char tl_item_is_earlier[];
/* The reason of a candidate that only pauses reminders, and cannot be chosen. */
extern const char tl_item_no_payment[];
/* The reason of a credit that has its payments loosely. */
extern const char tl_item_known_by_amount[];
/* The reason of a credit that is linked to an agency's collections. */
extern const char tl_item_remitted[];
extern const char tl_item_short_wire[];   /* why it waits */
extern const char tl_item_no_customers[]; /* a person has set it aside */
/* Of returns and refunds. */
extern const char tl_item_may_be_known[];
extern const char tl_item_may_be_new[];
extern const char tl_item_may_be_taken[];
extern const char tl_item_was_returned[];
extern const char tl_item_returns_old[];
extern const char tl_item_returns_none[];
extern const char tl_item_debit_return[];

/* Any reason as people read it. */
const char *tl_item_reason_words(const char *reason);

#endif
