/* genesis_make.h -- a genesis file out of a plan and the members' public files. */
#ifndef TL_GENESIS_MAKE_H
#define TL_GENESIS_MAKE_H

#include "tl/genesis.h"
#include "tl/why.h"

#include "tl/result.h"

struct tl_genesis_plan {
    const char *name;
    uint32_t quorum; /* 0: floor(2n/3)+1 */
    bool accept_weak_quorum;
    bool nodes_close_days; /* if the rules can say so */
    uint8_t time_source;   /* enum tl_time_source */
    int32_t
        first_date; /* TL_DATE_NONE: today in UTC, or the last day that is over if days must be */
    int32_t utc_offset_min;
    bool has_utc_offset;
    uint32_t state_bits;
    uint32_t block_bytes;
    uint32_t delta_ms;
    uint32_t heartbeat_ms;
    uint32_t drift_ms;
    uint32_t member_day_mib;
    uint32_t rules; /* version of the contract's rules to begin by */
};

/* tl_genesis_plan_init fills in the defaults of a calendar-driven ledger. */
void tl_genesis_plan_init(struct tl_genesis_plan *plan);
/* tl_genesis_plan_load reads a YAML plan over what is in *plan.  Texts borrow
 * from memory that lives as long as the program. */
TL_MUST_USE enum tl_status tl_genesis_plan_load(struct tl_genesis_plan *plan, const char *path,
                                                struct tl_why *why);
/* tl_genesis_make gathers `count` member directories (or member.txt files) and
 * writes the file. */
TL_MUST_USE enum tl_status tl_genesis_make(const struct tl_genesis_plan *plan,
                                           const char *const *members, size_t count,
                                           const char *path, struct tl_why *why);

/* tl_rules_note says so when that version of the rules is a preview. */
void tl_rules_note(uint32_t rules);

/* tl_genesis_tolerance says what a quorum tolerates: n, q, traitors for safety,
 * silent for progress, and how many traitors would be named. */
struct tl_json *tl_genesis_tolerance(uint32_t n, uint32_t q);
/* The same in words, as a section of a table. */
extern const struct tl_column tl_tolerance_columns[];
struct tl_json *tl_tolerance_row(uint32_t n, uint32_t q);

/* tl_genesis_withstands says it in a few words: what one member, two or three, four, ... stand. */
void tl_genesis_withstands(uint32_t n, uint32_t q, char *out, size_t cap);
/* tl_genesis_failures says in one sentence what a stopped, a lost and a dishonest member mean
 * among n voters with a quorum of q. */
#define TL_GENESIS_FAILURES_TEXT 256u
void tl_genesis_failures(uint32_t n, uint32_t q, char *out, size_t cap);

/* tl_member_file writes the path of member.txt: given itself or its directory. */
TL_MUST_USE bool tl_member_file(char *path, size_t cap, const char *given);

/* tl_member_keys_for leaves out the keys whose rights those rules do not know, and says so.
 * `arena` is the one that the member's file was read into. */
void tl_member_keys_for(struct tl_member *member, uint32_t rules, struct tl_arena *arena);

#endif
