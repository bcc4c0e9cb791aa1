/* script.h -- random histories of many cases, that can be played in more than one
 * order.
 *
 * A script is its seed.  Its entries lie in rounds; a day is closed after each.
 * Within a round the entries of one case keep their order, and cases know nothing
 * of each other, so any interleaving of cases must lead to the same. */
#ifndef TL_TEST_SCRIPT_H
#define TL_TEST_SCRIPT_H

#include "rig.h"

enum { SCRIPT_START = 10000, SCRIPT_ROUNDS = 8, SCRIPT_DAYS = 400, SCRIPT_PARTS_MAX = 4 };

/* In place of a member: the owner's processor, which script_play adds to the rig. */
enum { SCRIPT_PROCESSOR = RIG_PLACES };

enum script_kind {
    SCRIPT_LAW,      /* everything a case can meet */
    SCRIPT_TIERS,    /* the same, under a policy with two tiers whose weights follow recovery */
    SCRIPT_LISTS,    /* as the first, with lists of open items, new due dates and undone entries */
    SCRIPT_BOOKS,    /* those too, and deadlines that wait for confirmations */
    SCRIPT_MONEY,    /* charges, payments, interest and what changes it */
    SCRIPT_UNDOABLE, /* payments, and what does not look at them */
    SCRIPT_STEPS     /* what makes a case late on its way: the policy of naive_steps.h */
};

struct script_op {
    uint32_t case_no;
    uint32_t member;
    uint32_t round;
    enum tl_type type;
    int32_t date;
    union tl_body body;
    char name[16];                      /* of a payment */
    uint8_t days[SCRIPT_PARTS_MAX * 4]; /* of a settlement in parts */
};

struct script {
    enum script_kind kind;
    uint64_t seed;
    uint32_t cases;
    uint32_t ops;
    int32_t day[SCRIPT_ROUNDS + 1]; /* the last closed day of each round */
    struct script_op *op;           /* by round */
};

/* xorshift64: below `sides`. */
uint64_t script_roll(uint64_t *seed, uint64_t sides);
void script_init(struct script *script, enum script_kind kind, uint64_t seed, uint32_t cases,
                 uint32_t ops);
void script_fini(struct script *script);
/* Leaves out entries of that type; 0: none. */
void script_play(const struct script *script, struct rig *rig, bool shuffled, uint16_t without);
/* Prints what befell one case, for whoever has to find out why a test failed. */
void script_tell(const struct script *script, uint32_t case_no);
/* What that case owes when it begins, and when. */
enum { SCRIPT_DUE = SCRIPT_START + 60 };
int64_t script_principal(uint32_t case_no);
/* At how many basis points a year, from 1 % to 100 %; 0: it bears no interest by terms. */
uint32_t script_rate(uint32_t case_no);
/* The policy under which scripts are played. */
void script_policy(struct tl_policy *policy, enum script_kind kind);

#endif
