/* following.h -- what the parts of one run of follow.h share.
 *
 * The first failure stays in `status` or in a database, and later steps then write nothing. */
#ifndef TL_PEOPLE_FOLLOWING_H
#define TL_PEOPLE_FOLLOWING_H

#include "follow.h"
#include "protections.h"

#include "workspace/inside.h"

struct tl_planned_entry {
    uint8_t bytes[200];
    size_t len;
};

struct tl_person_follower {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_protected_reader reader;
    struct tl_people_review *review; /* optional */
    enum tl_status status;
    struct tl_why *why;
    struct tl_planned_entry *entry;
    size_t entries;
    size_t entry_cap;
    struct tl_json *planned; /* their debts and references */
    uint64_t sent;
};

/* ---- follow_read.c ---- */

/* Queues the debts that the records from that leaf on are about.  In a transaction. */
void tl_following_queue(struct tl_person_follower *f, uint64_t from);
void tl_following_queue_open(struct tl_person_follower *f);
void tl_following_unsettle(struct tl_records *records, const struct tl_id *debt);
/* Takes the queued debtors from the vault or the closed files into the index. */
void tl_following_read(struct tl_person_follower *f);

/* ---- follow_entries.c ---- */

/* Takes over a failure of either database. */
bool tl_following_is_ok(struct tl_person_follower *f);
/* `what` and `salt` name the entry.  One that the debt has had is not written again: it was denied,
 * or undone on purpose.  False: that is so. */
struct tl_entry_name {
    const char *what;
    struct tl_bytes salt;
};
bool tl_following_plan(struct tl_person_follower *f, struct tl_entry entry, const void *body,
                       struct tl_entry_name name);
/* Sends what is planned, and brings the reporting database up to date. */
void tl_following_send(struct tl_person_follower *f);

/* ---- follow_ties.c ---- */

struct tl_protected_list {
    struct tl_protected *item; /* tl_mem_free */
    size_t count;
};
/* A debt's `has` lacks what may be another person's, or came from a debt that tells it better. */
struct tl_protected_list tl_following_debts(struct tl_person_follower *f, const char *person);
/* Separates the conflicting debts that share a key with this one, and may join the persons of
 * others.  `seen` has the keys that are done.
 */
void tl_following_separate(struct tl_person_follower *f, const struct tl_indexed *debtor,
                           struct tl_json *seen);
void tl_following_tie(struct tl_person_follower *f, const char *person);

/* ---- follow_questions.c ---- */

/* Brings to the person's debts the protections that no key brings, or asks about them. */
void tl_following_ask(struct tl_person_follower *f, const char *person);

#endif
