/* tl/law.h -- the rules of law, and leave to act.
 *
 * Each rule of the table tl/law_rules.def is an object: id, citation, what it
 * says, what acts it is about, whom it binds, which kind of debt, in which
 * country, which facts it reads and how it works (deny, flag, term, hold ...).
 * Of a rule the program knows how to judge it, never its figures: those stand in
 * the policy, in rows with a place, the days they are in force and who reviewed
 * them.
 *
 *   policy row {rule, area, from, until, reviewed, numbers[4]}
 *
 * A rule is judged by every row of the case's place or of the country it lies
 * in that is in force on the day of the act; if one of them is broken the rule
 * is: so the most restrictive wins.  A rule that has no row at all for the
 * place, or one nobody reviewed, denies: what nobody looked up is not allowed.
 * A rule whose rows are not in force on that day says nothing: a rule that was
 * vacated is switched off by its date.
 *
 * Leave is asked for before an act, of a node (PERMIT of tl/api.h, a read) or on
 * the record (PERMIT_REQUEST).  When the act is recorded it is judged again, by
 * the same function and the facts as they then are: what is forbidden is DENIED
 * if it is an act of this ledger, and recorded with a VIOLATION for each rule if
 * it has happened elsewhere.
 *
 * Pure. */
#ifndef TL_LAW_H
#define TL_LAW_H

#include "tl/policy.h"
#include "tl/zones.h"

enum tl_law {
#define X(code, id, cite, says, modes, acts, who, classes, area, n0, n1, n2, n3, facts, judge)     \
    TL_LAW_##code,
#include "tl/law_rules.def"
#undef X
    TL_LAW_COUNT
};

/* How a rule works: bits. */
enum tl_law_mode {
    TL_LAW_DENY = 1u << 0,   /* no leave, and a violation when done all the same */
    TL_LAW_FLAG = 1u << 1,   /* as DENY; before rules 15 it was only a violation */
    TL_LAW_TERM = 1u << 2,   /* something is due by a day */
    TL_LAW_HOLD = 1u << 3,   /* set by a fact, until another lifts it */
    TL_LAW_SETS = 1u << 4,   /* says how the others are counted or worded */
    TL_LAW_REVIEW = 1u << 5, /* kept by people; its row says who looked, and when */
    TL_LAW_STATE = 1u << 6,  /* needs a row of the case's own place */
    TL_LAW_CHOICE = 1u << 7, /* binds only where a policy has a row of it */
    TL_LAW_OWN = 1u << 8,    /* the engine's own: no row is needed */
    TL_LAW_ASKED = 1u << 9   /* denies permission, but is not judged when the act is recorded */
};

/* What later rules of the contract judge otherwise: bits of tl_facets.fixes. */
enum tl_law_fix {
    TL_LAW_FIX_DEBITS = 1u << 8,
    TL_LAW_FIX_VERDICT = 1u << 15,
    TL_LAW_FIX_CONTACT = 1u << 0,
    TL_LAW_FIX_DISPUTE = 1u << 1,
    TL_LAW_FIX_PERSON = 1u << 2,
    TL_LAW_FIX_TIME = 1u << 3
};
/* tl_law_fixes: those that a version of the rules has. */
uint32_t tl_law_fixes(uint32_t rules);

struct tl_law_rule {
    const char *id;
    const char *citation;
    const char *says;
    uint16_t modes;
    uint16_t acts;    /* bits by tl_act_kind */
    uint16_t who;     /* roles of the actor, any of */
    uint8_t classes;  /* bits by tl_debt_class */
    const char *area; /* country, or empty: any */
    const char *number[TL_LAW_NUMBERS_MAX];
    const char *facts; /* what it reads, for people */
};
/* Static lifetime. */
const struct tl_law_rule *tl_law_rule(enum tl_law rule);
TL_MUST_USE bool tl_law_find(struct tl_bytes id, uint8_t *rule);

/* A year and more after a default without a payment: from the default or a payment to the next. */
#define TL_LULLS_MAX 32u
struct tl_lull {
    int32_t from_on;
    int32_t until_on;
};

/* An act, planned or done. */
struct tl_act {
    uint8_t kind;    /* enum tl_act_kind */
    uint32_t member; /* a party */
    uint16_t roles;  /* of the member */
    int32_t on;
    int64_t time_s; /* UTC; 0: not known */
    struct tl_body_act plan;
    bool done;             /* recorded, so FLAG rules are judged too */
    bool planned;          /* permission is asked for it, under rules 15 or later */
    bool on_record;        /* by PERMIT_REQUEST */
    int16_t offset_min;    /* from UTC, as the time was stated */
    uint8_t outcome;       /* of a contact that is done */
    bool flagged_disputed; /* furnished so */
    bool flagged_closed;
    uint8_t account_status; /* furnished */
    bool statement;         /* of account: what is owed, and no word to pay it */
    bool licensed;          /* the actor is, in the case's place */
    int64_t payments;       /* to re-age: least payments in a row since the debtor is late */
    const struct tl_body_validation *validation; /* or NULL */
    const struct tl_lull *lull; /* to sue: what may have ended the time for it, the latest first */
    uint32_t lulls;
    /* From the person's other debts (rules 15): */
    bool happened; /* a fact, judged without what came from them since: tl_person_unaware */
    bool talked;   /* the member spoke with the consumer, last on talked_on; only for a plan */
    int32_t talked_on;
    uint32_t party;      /* the third party that plan.clause names; 0: none */
    uint8_t party_asked; /* how often the member has reached it */
};
/* tl_law_default_on: the day the time to sue begins with, as far as payments to the present owner
 * do not count; TL_DATE_NONE: nobody knows. */
int32_t tl_law_default_on(const struct tl_case *c, const struct tl_facets *facets);
/* tl_law_began_on: the day it last began, by the figures of that day. */
int32_t tl_law_began_on(const struct tl_policy *policy, const struct tl_case *c,
                        const struct tl_facets *facets, const struct tl_lull *lull, uint32_t lulls,
                        int32_t on);

enum tl_broken { TL_BROKEN = 0, TL_BROKEN_MISSING = 1, TL_BROKEN_UNREVIEWED = 2 };
/* Why else a rule of the policy that was due did nothing; no rule of law is behind it. */
enum { TL_HELD_NO_AGENCY = 3, TL_HELD_BY_HOLD = 4, TL_HELD_NO_NEW_AGENCY = 5 };
extern const struct tl_names tl_broken_names;

/* tl_law_refusal writes why a rule forbids, where the debt is: which row is missing, or was
 * reviewed by nobody, or what the rule says.  tl_held_reason has also what is no law's; `by` is
 * then nothing, or the hold. */
void tl_held_reason(struct tl_buf *out, uint8_t by, uint8_t why, struct tl_bytes place);
void tl_law_refusal(struct tl_buf *out, enum tl_law rule, enum tl_broken why,
                    struct tl_bytes place);

#define TL_JUDGMENT_MAX 24u
/* Denied, and found when it was done all the same, in these words. */
#define TL_STRANGER_RULE "custody"
#define TL_STRANGER_SAYS "the case is not this member's to act on"
#define TL_NO_CASE_SAYS  "there is no such case"
struct tl_judgment {
    bool allowed;
    bool stranger;          /* the case is not the member's to act on, whatever the rules say */
    uint8_t count;          /* the first TL_JUDGMENT_MAX are kept */
    uint64_t unreviewed[2]; /* bits: rules judged by rows nobody reviewed, which count */
    struct {
        uint8_t rule; /* enum tl_law */
        uint8_t why;  /* enum tl_broken */
    } broken[TL_JUDGMENT_MAX];
};

/* tl_law_judge judges one act on one case by all rules. */
void tl_law_judge(struct tl_judgment *out, const struct tl_policy *policy, const struct tl_case *c,
                  const struct tl_facets *facets, const struct tl_act *act);
/* tl_law_condition: a permitted act breaks this rule unless it carries something that a plan
 * cannot promise or state: the disclosure in a call that is answered, the flag of a closed account.
 * TL_LAW_COUNT: there is no such rule. */
enum tl_law tl_law_condition(const struct tl_case *c, const struct tl_facets *facets,
                             const struct tl_act *act);
/* What a rule about calls and hours saw when it judged: RF-01, RF-02, RF-05 to RF-07. */
struct tl_law_figures {
    uint32_t calls;  /* that count, in the rule's days up to the act */
    int32_t from_on; /* the first and the last of them, or of the conversation */
    int32_t until_on;
    int32_t free_on;         /* from then on one more is allowed */
    struct tl_clocks clocks; /* where the debtor may be */
};
void tl_law_figures(struct tl_law_figures *out, enum tl_law rule, const struct tl_policy *policy,
                    const struct tl_case *c, const struct tl_facets *facets,
                    const struct tl_act *act);
/* tl_law_number is the number of a rule in force for the case on a day; 0 when
 * there is none.  `at` counts from 0. */
int64_t tl_law_number(const struct tl_policy *policy, const struct tl_case *c, enum tl_law rule,
                      uint32_t at, int32_t on);
/* tl_law_in_force: some reviewed row of the rule holds for the case that day. */
bool tl_law_in_force(const struct tl_policy *policy, const struct tl_case *c, enum tl_law rule,
                     int32_t on);
/* tl_law_binds: the rule is about this kind of debt, place and party. */
bool tl_law_binds(enum tl_law rule, const struct tl_case *c, uint16_t roles);

/* tl_law_answer_days: how many days after a dispute came it is answered at the latest.  That day
 * is the first of so many, 15 USC 1681i(a)(1)(A); older rules did not count it. */
int64_t tl_law_answer_days(uint32_t fixes, int64_t days);

/* tl_law_due is the last day of a term of the rule, TL_DATE_NONE: none runs. */
int32_t tl_law_due(enum tl_law rule, const struct tl_policy *policy, const struct tl_case *c,
                   const struct tl_facets *facets);
/* tl_law_next finds the term that ends first and was not yet said to be missed; of a rule
 * with several, the next after the last that was. */
TL_MUST_USE bool tl_law_next(const struct tl_policy *policy, const struct tl_case *c,
                             const struct tl_facets *facets, enum tl_law *rule, int32_t *due_on);

/* tl_law_duty is the member that has to meet the rule's deadline of that day; 255: not known. */
uint32_t tl_law_duty(enum tl_law rule, int32_t due_on, const struct tl_policy *policy,
                     const struct tl_case *c, const struct tl_facets *facets);

/* tl_suit_fault says why no suit may be filed on that day, as static text; NULL: one may. */
const char *tl_suit_fault(const struct tl_case *c, const struct tl_facet *f, int32_t on);
/* tl_contact_count notes a recorded contact for the caps of ST-01 and ST-02.  False: it does not
 * count, and the facets are as they were. */
bool tl_contact_count(struct tl_facets *facets, const struct tl_policy *policy,
                      const struct tl_case *c, const struct tl_act *act);

/* tl_law_business gives the policy's holidays as a list of business days. */
struct tl_business_days tl_law_business(const struct tl_policy *policy, bool observed);

/* tl_law_debit_varies: the amount differs from the authorized or the previous one, and the debit is
 * no second try of one that was returned. */
bool tl_law_debit_varies(const struct tl_facet *f, int64_t amount_minor);
/* tl_law_announces: the notice is about a debit of that amount on that day.  A debit may come up
 * to a week after the day that its notice names. */
bool tl_law_announces(const struct tl_announced *notice, int64_t amount_minor, int32_t on);
/* tl_law_debit_stands: the last debit of the consumer's account can no longer come back
 * for want of money on that day. */
bool tl_law_debit_stands(const struct tl_facet *f, const struct tl_policy *policy, int32_t on);

/* Holds that count for one debtor: those of the case, and those of his own. */
uint32_t tl_law_holds(const struct tl_case *c, const struct tl_facets *facets, uint32_t debtor);
/* Holds that concern a person, not the debt. */
#define TL_PERSONAL_HOLDS                                                                          \
    (1u << TL_HOLD_CEASE | 1u << TL_HOLD_BANKRUPTCY_STAY | 1u << TL_HOLD_DISCHARGED |              \
     1u << TL_HOLD_DECEASED | 1u << TL_HOLD_SCRA | 1u << TL_HOLD_ATTORNEY)

/* The hash that stands for an answer: SHA-256("tallystick/permit/v1\0" ‖ chain id
 * ‖ height u64be ‖ state root ‖ case id ‖ member ‖ day ‖ time ‖ the plan's record
 * ‖ allowed u8 ‖ for each rule its id with a zero byte, TL_STRANGER_RULE first). */
struct tl_permit_at {
    struct tl_hash chain_id;
    uint64_t height;
    struct tl_hash state_root;
};
void tl_permit_proof(struct tl_hash *out, const struct tl_permit_at *at,
                     const struct tl_id *case_id, const struct tl_act *act,
                     const struct tl_judgment *judgment);

#endif
