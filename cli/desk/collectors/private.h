/* private.h -- what the files of tl/collectors.h share.  Failures stay in the databases. */
#ifndef TL_COLLECTORS_PRIVATE_H
#define TL_COLLECTORS_PRIVATE_H

#include "records/customers.h"
#include "workspace/inside.h"

#include "tl/collectors.h"

/* ---- crew.c: the staff and the rules ---- */

struct tl_collector {
    int64_t id;
    char login[128];
    bool in_team;
    int32_t away_from; /* TL_DATE_NONE: no absence now or ahead */
    int32_t away_until;
    int64_t load; /* open debts */
};

struct tl_collector_rule {
    uint16_t currency;
    int64_t least_minor;
    int64_t least_days;
    int64_t least_risk;
    char client[128];
    char language[8];
    struct tl_collector *team[TL_COLLECTOR_TEAM_MAX]; /* without those who have left */
    size_t size;
};

struct tl_crew {
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_collector *staff;
    size_t staff_count;
    struct tl_collector_rule *rule;
    size_t rule_count;
};
/* Free it in any case. */
TL_MUST_USE enum tl_status tl_crew_open(struct tl_crew *crew, struct tl_workspace *ws,
                                        struct tl_why *why);
void tl_crew_free(struct tl_crew *crew);
/* NULL: nobody on the staff has that id. */
struct tl_collector *tl_crew_find(const struct tl_crew *crew, int64_t id);
bool tl_collector_is_away(const struct tl_collector *collector);

/* ---- accounts.c: the open debts that the member holds, by person ---- */

struct tl_crew_debt {
    struct tl_id id;
    struct tl_customer_id customer;
    int64_t in_charge; /* of its customer */
    uint16_t currency;
    int64_t owed_minor;
    int64_t days;
    uint64_t clients; /* bit n: it is of the client that rule n names */
    bool needs_person;
    bool is_link;  /* no debt: it stands for the customer that one is linked to */
    size_t person; /* the same for all of a person's debts */
};
struct tl_crew_debts {
    struct tl_crew_debt *item; /* by person, then customer; tl_mem_free */
    size_t count;
    size_t cap;
};
struct tl_crew_debts tl_crew_debts_read(const struct tl_crew *crew);
/* The place after the last debt of that debt's person. */
size_t tl_crew_person_end(const struct tl_crew_debts *debts, size_t first);

#endif
