/* programs.h -- what the members' programs are and know, as one node hears it.
 *
 * Members upgrade one by one, so rules are raised only when all who vote know them. */
#ifndef TL_PROGRAMS_H
#define TL_PROGRAMS_H

#include "client/client.h"
#include "tl/json.h"

#include "tl/epoch.h"

struct tl_programs {
    uint32_t count;
    struct tl_program_of {
        char id[TL_MEMBER_ID_MAX + 1u];
        char program[65];
        bool up;
        bool known; /* it has said what it is; until then, its rules are 0 to 0 */
        uint32_t wire;
        uint32_t rules_oldest;
        uint32_t rules_newest;
        int64_t heard_age_ms; /* -1: never */
    } at[TL_MEMBERS_MAX];
};

TL_MUST_USE enum tl_status tl_programs_ask(struct tl_client *client, struct tl_programs *programs,
                                           struct tl_why *why);

/* tl_programs_show adds what is known of the row's member ("id") to the row. */
void tl_programs_show(const struct tl_programs *programs, struct tl_json *row);

/* tl_programs_lack names in `text` those who vote in the epoch, are members already, and do not
 * know its rules or do not answer; false: there are none. */
bool tl_programs_lack(const struct tl_programs *programs, const struct tl_epoch *epoch, char *text,
                      size_t cap);

#endif
