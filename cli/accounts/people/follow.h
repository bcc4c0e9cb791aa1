/* follow.h -- looks up the debtors that are new or changed, and makes the ledger agree.
 *
 * It follows the ledger, so it meets every route by which a debt or its data arrive, and its first
 * run indexes the debts that are there.  It ties one person's debts, separates those that
 * conflict, and stores the questions for staff (questions.h).  Operations run it through
 * facts/follow.h.
 *
 * Call these outside a transaction, between operations: they start one on the records and the
 * reporting database.  They do nothing for a guest, for a key that may not read the vault and
 * write, under rules without PERSON_MATCH, or while the node is not current.  One thread. */
#ifndef TL_PEOPLE_FOLLOW_H
#define TL_PEOPLE_FOLLOW_H

#include "person.h"

#include "tl/workspace.h"

/* The references of the entries that it writes begin so. */
#define TL_MATCH_REF "match-"

/* Unless it is `patient`, it leaves the work of a very large load to the next call. */
TL_MUST_USE enum tl_status tl_people_follow(struct tl_workspace *ws, bool patient,
                                            struct tl_why *why);

/* tl_people_follow that reads every open debt again, and shows each one's first debtor. */
struct tl_people_review {
    void (*see)(void *host, const struct tl_id *debt, const struct tl_work_person *person);
    void *host;
    int64_t tied; /* is set: the keys that it added */
};
TL_MUST_USE enum tl_status tl_people_review(struct tl_workspace *ws,
                                            struct tl_people_review *review, struct tl_why *why);

/* The caller gets the last fields that an agency's closed file has of a debt.  False: none. */
struct tl_records;
bool tl_people_closed_file(struct tl_records *records, const struct tl_id *debt,
                           struct tl_personal *out);
void tl_people_closed_file_free(struct tl_personal *data);

#endif
