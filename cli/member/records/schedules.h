/* schedules.h -- which schedule each group and customer follows (ADR 105).
 *
 * The schedule "Gentle" of the policy "us-commercial" is the policy "us-commercial:Gentle".  The
 * part before the colon is its family, and a debt never leaves its family.  Failures stay in
 * records->db.  One thread. */
#ifndef TL_RECORDS_SCHEDULES_H
#define TL_RECORDS_SCHEDULES_H

#include "customers.h"

#define TL_SCHEDULES_USED    "schedules_used" /* a sender number: something was once assigned */
#define TL_SCHEDULE_STANDARD "Standard"       /* the family's own policy */
#define TL_SCHEDULE_NAME_MAX 30u              /* bytes */

/* The first borrows from the policy's name, and the second gives TL_SCHEDULE_STANDARD or the same.
 */
struct tl_bytes tl_policy_family(struct tl_bytes policy);
const char *tl_policy_schedule(const char *policy);
/* Writes the name of a family's schedule.  False: it is too long. */
bool tl_schedule_policy(char *out, size_t cap, struct tl_bytes family, const char *schedule);

/* The first two numbers are stored. */
enum tl_follower { TL_FOLLOWER_GROUP, TL_FOLLOWER_CUSTOMER, TL_FOLLOWER_JOB, TL_FOLLOWER_ANY };
struct tl_assigned {
    char schedule[TL_SCHEDULE_NAME_MAX + 1u];
    enum tl_follower as; /* ANY: nothing is assigned, so it is the standard one */
};
struct tl_assigned tl_schedule_of_group(struct tl_records *records, const char *group);
/* The customer's own, else its parent's, else its group's, else its parent's group's. */
struct tl_assigned tl_schedule_of_customer(struct tl_records *records,
                                           const struct tl_customer_id *id);
/* The caller gets an array of {who, schedule}, by schedule: groups' names, or customers' ids. */
struct tl_json *tl_schedule_followers(struct tl_records *records, enum tl_follower kind);
/* In a transaction.  An empty schedule removes the assignment. */
void tl_schedule_follower_put(struct tl_records *records, enum tl_follower kind, const char *who,
                              const char *schedule);

#endif
