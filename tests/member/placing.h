/* placing.h -- a creditor and the member "agency", under a shipped policy. */
#ifndef TL_TEST_PLACING_H
#define TL_TEST_PLACING_H

#include "member.h"

/* As tally(), at the agency.  Its node has caught up before, and the member's after. */
const struct tl_json *agency_exits(int code, const char *pattern, ...) PRINTF(2);
#define agency(...) agency_exits(0, __VA_ARGS__)

/* The agency is the policy's only one, and accepts whatever it is offered. */
void placing_start(const char *policy_file);
/* The same, with the text of the policy. */
void placing_start_under(const char *policy);
/* Opens debt `n` for 2,000.00, and gives its id. */
const char *open_debt(int n, const char *policy, const char *place, const char *due_on);
/* Moves to the morning after that day, and closes the days. */
void close_through(const char *day);
/* The shipped tables, with both approvals. */
void adopt_tables(const char *state);

#endif
