/* known.h -- the facts by which the portal knows a debtor, as aliases.
 *
 * An agency loses a debt's personal data when the debt is paid, which is when the debtor comes for
 * the receipt.  So each sign-in leaves these aliases in the member's records, until an erasure.
 * Failures stay in records->db, where no status is returned. */
#ifndef TL_DEBTOR_KNOWN_H
#define TL_DEBTOR_KNOWN_H

#include "links.h"

struct tl_known_identity {
    struct tl_alias name;
    struct tl_alias born;
    struct tl_alias postcode;
};

struct tl_known_identity tl_known_of(const struct tl_records *records,
                                     const struct tl_work_person *person);
/* False: that debtor has not signed in with that debt. */
bool tl_known_kept(struct tl_records *records, const struct tl_id *id, uint8_t debtor,
                   struct tl_known_identity *out);
/* For each of the visitor's debts, in the caller's transaction. */
void tl_known_keep(struct tl_records *records, const struct tl_debtor_visitor *who,
                   const struct tl_known_identity *known);

/* Adds to an object the numbers that answer TL_QUESTION_NUMBER: those of the debts that the link's
 * message named.  Each further one would help a guesser, so only a business can also give that of
 * another open invoice, or its customer number. */
TL_MUST_USE enum tl_status tl_known_numbers(struct tl_workspace *ws,
                                            const struct tl_debtor_link *link,
                                            struct tl_json *numbers, struct tl_why *why);
void tl_known_add_number(struct tl_json *numbers, struct tl_records *records,
                         const struct tl_id *id);
/* `fact` is the answer to the link's question. */
bool tl_known_answers(struct tl_records *records, const struct tl_debtor_link *link,
                      const struct tl_known_identity *known, const struct tl_json *numbers,
                      const char *fact);

#endif
