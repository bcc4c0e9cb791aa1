/* newcomers.h -- who is on the way to joining, in words for the command and the page. */
#ifndef TL_JOIN_NEWCOMERS_H
#define TL_JOIN_NEWCOMERS_H

#include "roster.h"

#define TL_NEWCOMER_READS                                                                          \
    "It can read the amounts, dates, rates and stages of all debts on the ledger, past ones too, " \
    "and those of every member's clients. It gets personal data only for debts that it works on. " \
    "A copy that it has cannot be revoked."

/* The caller's array with a row for each admission (admissions.h, or its copy) and each candidate:
 * member, roles, state and text, and as far as they are known address and fingerprint.  The state
 * is invited, to_approve, approved, joined or ended.  One to approve also has the sentences `reads`
 * and `quorum`, and perhaps `terms`. */
struct tl_json *tl_newcomer_rows(const struct tl_roster *roster, const struct tl_json *admissions);

#endif
