/* people.h -- consumers with several debts, under the shipped third-party policy. */
#ifndef TL_TEST_PEOPLE_H
#define TL_TEST_PEOPLE_H

#include "shipped.h"

#include "tl/law.h"

struct people {
    struct rig rig;
    struct tl_policy policy;
    int32_t today;
    uint32_t rules; /* that people_open begins by; 0: the newest */
};

/* `policy` is loaded; both agencies accept every offer. */
void people_open(struct people *p, uint32_t per_block);
/* Closes the days before that one. */
void people_morning(struct people *p, int32_t day);
struct tl_hash people_key(uint32_t person);
/* A debt that is 5 days late.  `person` gives its subject; 0: it has none. */
void people_debt(struct people *p, uint32_t owner, uint32_t case_no, uint32_t person,
                 int32_t opened_on);
void people_send(struct people *p, uint32_t member, enum tl_type type, uint32_t case_no,
                 const void *body);
/* Today at that minute, UTC. */
void people_send_at(struct people *p, uint32_t member, struct tl_entry head, int32_t minute,
                    const void *body);
struct tl_judgment people_ask(struct people *p, uint32_t member, uint32_t case_no, int32_t minute,
                              struct tl_body_act plan);
bool people_broke(const struct tl_judgment *judgment, enum tl_law rule);

#endif
