/* following.h -- what the steps that follow facts share with the answers that give them. */
#ifndef TL_FACTS_FOLLOWING_H
#define TL_FACTS_FOLLOWING_H

#include "follow.h"
#include "records/case_ids.h"

#include "import/people_texts.h"
#include "people/following.h"
#include "records/debt_facts.h"

#include "tl/fact_answers.h"

#define TL_IS_CONSUMER_DEBT "c.debt_class = 'consumer' AND c.jurisdiction LIKE 'US%'"

/* A consumer's debt that the member owns or holds.  `c` borrows `record`. */
struct tl_facts_debt {
    struct tl_case c;
    char *record; /* tl_mem_free; NULL: it is no such debt, or has ended */
    char client[TL_FACTS_CLIENT];
};
struct tl_facts_debt tl_facts_debt_read(struct tl_workspace *ws, const struct tl_id *id);

/* Data can be on its way from another member.  Each try is a logged read, so later ones are daily.
 */
#define TL_FACTS_UNREAD " FROM debt_fact WHERE unread > 0 AND unread <= 20"

/* read.c: reads the vaults of the debts that are unread, and adds those debts to `changed`. */
void tl_facts_read(struct tl_person_follower *f, struct tl_case_ids *changed);
/* Has that debt's vault read again. */
void tl_facts_unread(struct tl_records *records, const struct tl_id *id);
void tl_facts_add_text(struct tl_people *people, const struct tl_id *id, const char *name,
                       const char *value);
/* The same for a fact that a row could give too.  A second field says that an answer gave it. */
void tl_facts_add_answer(struct tl_people *people, const struct tl_id *id,
                         enum tl_intake_field field, const char *value);

/* gaps.c: follows the facts, also for a guest, and opens the records and the reporting database. */
TL_MUST_USE enum tl_status tl_facts_refresh(struct tl_workspace *ws, struct tl_why *why);
/* The client that a person means (tl/fact_answers.h), as the records name it. */
TL_MUST_USE enum tl_status tl_facts_client(struct tl_workspace *ws, const char *typed,
                                           char out[TL_FACTS_CLIENT], struct tl_why *why);
extern const struct tl_column tl_fact_gap_columns[];

/* judge.c: stores these debts' gaps and holds, and sends their DEBT_FACTS.  The copies know the
 * vaults as they were before leaf `read_until`. */
void tl_facts_judge(struct tl_person_follower *f, const struct tl_case_ids *debts,
                    uint64_t read_until);
/* record.c: plans that entry, if the case lacks a fact or has another. */
struct tl_outlook;
void tl_facts_record(struct tl_person_follower *f, struct tl_outlook *outlook,
                     const struct tl_case *c, const struct tl_copied_facts *copy,
                     uint64_t read_until);

#endif
