/* run.h -- what the parts of the engine share while a block runs (private).
 *
 * struct run is one block's execution; struct work is the case under its hands.
 * Machine failures (store, memory) are sticky in run->status: the parts go on in
 * a straight line and the executor asks once per entry. */
#ifndef TL_RUN_H
#define TL_RUN_H

#include "money/lesser.h"
#include "policy/rules.h"
#include "tl/allocation.h"
#include "tl/contract.h"
#include "tl/epoch.h"
#include "tl/law_table.h"
#include "tl/listing.h"
#include "tl/notes.h"
#include "tl/scorecard.h"
#include "tl/timeline.h"

#define RUN_ACCOUNTS_MAX 512u
#define NEWS_MAX         64u /* keys of one person that an entry reaches at once */
#define RELISTED_MAX     (4u * (TL_LIST_ROWS_MAX + 1u)) /* an entry changes a listing in steps */
#define POLICY_SLOTS     16u
#define TABLE_SLOTS      64u   /* of law: more than one case needs at once */
#define AUTHOR_SLOTS     8192u /* twice the keys a genesis file can hold */

struct member {
    struct tl_bytes id;
    uint16_t roles;
};

struct author_slot {
    struct tl_pubkey key;
    struct tl_author author;
    bool used;
};

struct policy_slot {
    struct tl_hash hash;
    uint64_t used; /* larger: more recently; 0: empty */
    struct tl_policy policy;
};

struct table_slot {
    struct tl_hash hash;
    uint64_t used; /* as a policy's */
    struct tl_law_table table;
};

/* A table in force: tl_law_adopted without views. */
struct law_in_book {
    char area[9];
    struct tl_hash table;
    uint32_t version;
    int32_t since_on;
    bool unreviewed;
};
struct law_book {
    uint32_t count;
    struct law_in_book at[TL_LAW_TABLES_MAX]; /* in order of area */
};

/* Whether a case's timeline begins anew once the case is stored (engine/timeline.h): for entries
 * dated from today on, or for those of any date. */
enum restart { RESTART_NONE, RESTART_TODAY, RESTART_WHOLE };

/* One case while it is worked on.  The views in `c` borrow `bytes`. */
struct work {
    struct tl_case c;
    struct tl_open_dispute dispute[TL_CASE_DISPUTES_MAX];
    struct tl_rule_use use[TL_RULES_MAX];
    struct tl_facets facets;
    const struct tl_policy *policy;
    uint32_t rules;      /* as the run's: what its lists are written by */
    int32_t indexed_due; /* what the timer index says */
    int32_t on;          /* the day money moves on now: of the fact, of the timer */
    int32_t from_on;     /* no step of the policy that is taken now is dated before */
    bool fresh;          /* not in state yet */
    bool provisional;    /* a rerun will judge arrangements and promises after this entry */
    bool paced;          /* its stages keep the pace of the last rerun: tl_pace_take */
    enum restart restart;
    uint32_t parties; /* who sees its leaves from `parties_from` on: notes.c */
    uint64_t parties_from;
    struct tl_case_stood stood; /* as it was noted last; `on`: the day of what is done now */
    uint8_t bytes[TL_CASE_BYTES_MAX];
    uint8_t refs[TL_CASE_ENTRIES_MAX * TL_CASE_REF_BYTES];
    uint8_t lists[8192]; /* disputes and uses, encoded */
    uint8_t segments[TL_SEGMENTS_MAX * 32u];
    uint8_t facet[2 * TL_FACETS_BYTES_MAX];       /* their lists, and facets encoded */
    uint8_t disputed[TL_CASE_DISPUTES_MAX * 64u]; /* open disputes, encoded */
    uint8_t credits[TL_CREDITS_MAX * 16u];
    uint8_t listing[TL_MOVEMENTS_MAX * 16u + TL_LIST_ROWS_MAX * 56u];
    uint8_t place[8];                        /* the jurisdiction, after a move */
    uint8_t policy_name[TL_POLICY_NAME_MAX]; /* after a move to another policy */
    uint8_t voided[TL_BUCKETS * 16u];
    uint8_t shifts[TL_DEAL_SHIFTS_MAX * 8u];
    uint8_t started[TL_STARTED_MAX * 32u];
    uint8_t guest_holders[TL_CASE_GUESTS_MAX * 4u];
    uint8_t enrollment[32];
    uint8_t earlier[TL_EARLIER_MAX * 96u];
    uint8_t declined[TL_DECLINED_MAX * 4u];
    /* what the entry at hand changed in the debt from the day of each list on */
    struct tl_movement relisted[RELISTED_MAX];
    uint32_t relisted_count;
    uint8_t out[TL_CASE_BYTES_MAX];
};

/* A tl_case_stood, encoded. */
struct stood_note {
    uint8_t len;
    uint8_t bytes[TL_STOOD_BYTES_MAX];
};

#define TRIAL_BYTES ((size_t)512 << 10)

/* What a timeline and its rerun need (engine/timeline.h). */
#define RERUN_STATE_BYTES ((size_t)10 << 20)
#define RERUN_FEES_MAX    TL_POLICY_FIRES_MAX
struct rerun_fee {
    uint8_t rule;
    int32_t on;
    int64_t amount_minor;
};
struct rerun_room {
    struct work work;
    struct rerun_fee fee[RERUN_FEES_MAX]; /* that rules assessed in it */
    uint32_t fees;
    struct tl_arena arena;
    uint8_t base[TL_TIMELINE_BASE_BYTES];
    uint8_t rows[TL_TIMELINE_BYTES];
    uint8_t entry[TL_TIMELINE_BYTES / 4u];
    uint8_t gathered[TL_TIMELINE_BASE_BYTES];
    uint8_t out[TL_TIMELINE_BASE_BYTES];
    uint8_t state[RERUN_STATE_BYTES];
};

struct tl_contract {
    const struct tl_genesis *genesis;
    const struct tl_contract_watch *watch; /* or NULL */
    uint32_t slice_steps;
    uint32_t case_rounds;
    /* the epoch of the block at hand: governance.c; kept until another is met */
    struct tl_hash epoch_hash; /* zero: epoch 0 */
    struct tl_epoch epoch;
    uint32_t member_count;
    struct member member[TL_MEMBERS_MAX];
    struct author_slot author[AUTHOR_SLOTS];
    struct author_slot admitted[AUTHOR_SLOTS]; /* of tl_contract_admit alone */
    uint32_t admitted_rules;                   /* version of the rules in that epoch */
    uint8_t epoch_plan[TL_EPOCH_PLAN_MAX];     /* what `epoch` borrows */
    uint64_t policy_clock;
    struct law_book book;          /* as the run that loaded it found it */
    struct tl_law_here here;       /* for the case at hand */
    const struct tl_law_here *law; /* it, or NULL where rules know no tables */
    uint8_t book_bytes[TL_LAW_TABLES_MAX * 64u];
    struct tl_law_table table_read;
    /* scratch, valid within one run */
    struct tl_account account[RUN_ACCOUNTS_MAX];
    struct work work;
    struct tl_policy published;
    struct tl_scorecard card; /* the one at hand, and its hash */
    struct tl_hash card_hash;
    struct tl_id due[TL_DAY_SLICE_STEPS];
    int32_t due_on[TL_DAY_SLICE_STEPS];
    uint8_t decision[2048];
    uint8_t leaf[TL_LEAF_BYTES_MAX];
    uint8_t value[2048];
    struct tl_epoch proposed;
    uint8_t motion[TL_EPOCH_PLAN_MAX + 128u]; /* a tl_motion, encoded */
    uint8_t plan[TL_EPOCH_PLAN_MAX];
    struct tl_schedule_row row[TL_SCHEDULE_ROWS_MAX];
    uint8_t schedule[TL_SCHEDULE_ROWS_MAX * 40u];
    struct tl_instalment instalment[TL_SCHEDULE_ROWS_MAX + 1u];
    uint32_t notes; /* on leaves of the run that was last */
    /* Megabytes of which most ledgers use little: written before they are read, never cleared. */
    struct policy_slot policy[POLICY_SLOTS];
    struct table_slot table[TABLE_SLOTS];
    uint8_t trial[TRIAL_BYTES]; /* what an answer to a question would write */
    uint8_t note[TL_BLOCK_LEAVES_MAX * TL_LEAF_NOTE_BYTES];
    struct stood_note stood[TL_BLOCK_LEAVES_MAX];
    struct rerun_room rerun;
};

/* While a day's work is left each entry carries that many due cases along: facts
 * keep flowing, and what a block costs stays in proportion to what is in it. */
#define SLICE_STEPS_PER_ENTRY 4u
/* How much one envelope can cause.  A slice of the day ends at SLICE_; past
 * ENVELOPE_ what is left of the envelope is recorded and deferred; one entry,
 * with what time does to its case, stays below ENTRY_.  So every envelope fits
 * into a block of its own. */
#define FIRE_LEAVES_MAX      8u   /* of one rule firing once */
#define EFFECT_LEAVES_MAX    128u /* of an entry itself */
#define SLICE_LEAVES_MAX     (TL_BLOCK_LEAVES_MAX / 4u)
#define SLICE_REVIEWS_MAX    (4u * TL_DAY_SLICE_STEPS)
#define ERASURES_MAX         64u /* that a block goes through after a member was removed */
#define ENVELOPE_LEAVES_MAX  (TL_BLOCK_LEAVES_MAX / 2u)
#define ENVELOPE_REVIEWS_MAX (1u << 18)
#define ENVELOPE_BYTES_MAX   (TL_BLOCK_ROOM_BYTES / 8u * 3u) /* of cases and their timelines */
#define SLICE_BYTES_MAX      (ENVELOPE_BYTES_MAX / 4u * 3u)
/* Timers, and what facts called for that waited; a plan kept to its end, each part billed,
 * debited and judged; a promise. */
#define DEAL_LEAVES_MAX (3u * TL_DEAL_PARTS_MAX + 8u)
#define PART_LEAVES_MAX 8u /* of one instalment that falls due */
/* terms of law that pass, two for each dispute; holds of the case and of those who owe it */
#define TERM_LEAVES_MAX (TL_MISSED_MAX + 2u * TL_CASE_DISPUTES_MAX + TL_TIMED_MAX + TL_DEBTORS_MAX)
/* what reports about its debtors change in it */
#define PERSON_LEAVES_MAX (TL_DEBTORS_MAX * 128u * FIRE_LEAVES_MAX)
/* A case whose timers write more than either is set aside. */
#define POLICY_LEAVES_MAX ((TL_POLICY_FIRES_MAX + TL_RULES_MAX) * FIRE_LEAVES_MAX)
#define CALENDAR_LEAVES_MAX                                                                        \
    (DEAL_LEAVES_MAX + TERM_LEAVES_MAX + TL_SCHEDULE_ROWS_MAX * PART_LEAVES_MAX + PERSON_LEAVES_MAX)
#define CASE_LEAVES_MAX  (POLICY_LEAVES_MAX + CALENDAR_LEAVES_MAX)
#define ENTRY_LEAVES_MAX (CASE_LEAVES_MAX + TL_RULES_MAX * FIRE_LEAVES_MAX + EFFECT_LEAVES_MAX)
static_assert(AUTHOR_SLOTS >= 2u * TL_MEMBERS_MAX * TL_MEMBER_KEYS_MAX,
              "a search for an author always meets an empty slot");
static_assert(SLICE_LEAVES_MAX + CASE_LEAVES_MAX < ENVELOPE_LEAVES_MAX,
              "a slice alone never makes its envelope's entries wait");
static_assert(SLICE_REVIEWS_MAX + TL_CASE_ROUNDS_MAX < ENVELOPE_REVIEWS_MAX,
              "nor does a slice that ends with a case whose policy passes the bound");
/* The bound is checked between rounds, and the largest round is one of reports about a person. */
static_assert(ENVELOPE_LEAVES_MAX + ENTRY_LEAVES_MAX + 2u * PERSON_LEAVES_MAX +
                      2u * TL_ENVELOPE_ENTRIES_MAX + ERASURES_MAX <=
                  TL_BLOCK_LEAVES_MAX,
              "an envelope, its last full entry and the deferred rest fit into a block");

/* A member's last experiment: tl_experiment_state without views.  It has none while `arms` is 0. */
struct experiment {
    uint64_t leaf;
    int32_t from_on;
    int32_t until_on;
    uint16_t share_bp[TL_ARMS_MAX];
    uint8_t arms;
    uint8_t varies;
    bool drawn;
    struct tl_hash block;
};

/* What timers have cost since the case at hand was loaded: engine/work_bound.c. */
struct effort {
    uint32_t rounds;
    uint32_t decisions;
};

struct run {
    /* Which rules are in force for this block.  What older ones did stays, for as long as
     * it can be replayed: tl_run_has asks, and only versions.c compares. */
    uint32_t rules;
    struct tl_contract *k;
    const struct tl_exec_block *block;
    struct tl_overlay *state;
    const struct tl_leaf_sink *sink;
    enum tl_status status; /* the first failure of the machine */
    bool rerun;            /* on the side: it writes no leaf and posts nothing */
    struct tl_clock clock;
    bool clock_dirty;
    struct tl_epoch_mark mark;
    bool mark_dirty;
    struct tl_kpi kpi; /* once loaded */
    bool kpi_loaded;
    bool kpi_dirty;
    bool book_loaded;
    struct experiment experiment[TL_MEMBERS_MAX]; /* only in a run of a block */
    uint32_t accounts;
    uint32_t bureaus;    /* one bit each */
    uint64_t first_leaf; /* of the block */
    uint64_t next_leaf;
    /* the envelope and entry at hand */
    struct tl_author signer;  /* the member whose key signed */
    struct tl_author author;  /* the same, or the guest that the entry names */
    const char *author_fault; /* why nothing of the envelope takes effect; NULL: it does */
    struct tl_hash envelope;
    uint32_t budget;           /* due cases this envelope may still run in slices */
    bool day_paid;             /* this envelope has closed a day */
    uint64_t envelope_leaf;    /* the next leaf when the envelope began */
    uint32_t reviews;          /* of timers, caused by this envelope */
    uint64_t touched_bytes;    /* of the cases that this envelope has loaded, each counted once */
    bool first_touch;          /* it had not loaded the case at hand before */
    struct effort of_policy;   /* its rules */
    struct effort of_calendar; /* installments, deals, legal deadlines, reports about a person */
    struct tl_trace traced[TL_TRACES_MAX]; /* the newest of the case at hand, not stored yet */
    uint32_t traced_count;
    uint64_t entry_leaf;
    struct tl_hash entry_hash; /* of that leaf, as in the log's tree */
    bool third_party;          /* its author neither owns nor holds the case, since rules 16 */
    uint32_t witnesses;        /* members that see it and its money, and no more: notes.c */
    uint32_t decisions;        /* of the present cause */
    uint64_t unreviewed[2];    /* rules of law it rests on whose rows nobody reviewed: bits */
    /* The keys under which the entry at hand reported something, and whether a report is being
     * applied to a case in place of an entry: relay.c. */
    struct tl_hash news[NEWS_MAX];
    uint32_t news_count;
    bool relaying;
    bool own_reports_only; /* a trial hides what other members have reported of a person */
    /* The last leave a rule asked for and was refused: by which law, and why. */
    bool refused;
    uint8_t refused_by;
    uint8_t refused_why;
};

/* Why something is decided: day, rule, clause and the leaves it follows from. */
struct why {
    int32_t date;
    const char *rule;
    const char *citation;
    uint64_t input[4];
    uint32_t inputs;
};

/* What later rules do otherwise, by name. */
enum fix {
    FIX_PART_ON_ITS_DAY,      /* who pays a part on the day it is due pays its interest, too */
    FIX_DEBIT_IN_GRACE,       /* a part is debited on its day while one before it has grace */
    FIX_PAID_ON_BUSINESS_DAY, /* what is due on a holiday is paid in time the day after */
    FIX_REFUND_DUE,           /* what is over is on record as the debtor's */
    FIX_STATEMENT_LINES,      /* a statement between members lists its payments */
    FIX_REMOVED_HOLDERS,      /* an erasure does not wait for who was removed from the consortium */
    FIX_MEMBER_DAY,           /* a member adds only so many bytes a day */
    FIX_CONTACT_LAW,          /* calls, messages and leave are judged as Regulation F has them */
    FIX_DISPUTE_LAW,          /* disputes, notices and furnishing, as their paragraphs have them */
    FIX_PERSON_LAW,    /* who else may be written to, asked, sued: as the paragraphs have it */
    FIX_LOCAL_TIME,    /* zones have names and daylight saving; one preference keeps the others */
    FIX_CAME_BACK,     /* a letter that came back was no first communication */
    FIX_STEP_DISTANCE, /* a step counts from the one before it as it was taken */
    FIX_TAKEN_OVER,    /* nothing is derived for days before a debt came to the ledger */
    FIX_LATE_FACTS,    /* what only the absence of a fact caused is taken back when it comes */
    FIX_MONEY,         /* late charges, losses and commission are of what is really owed */
    FIX_LAW_TABLES,    /* rows of law stand apart from policies and bind open cases */
    FIX_DEBITS,        /* return codes stop debits; one notice serves one debit */
    FIX_OPEN_ITEMS,    /* lists of open items, the customer's credit, entries undone */
    FIX_TRADELINES,    /* a furnisher keeps what it needs to correct or delete its tradeline */
    FIX_PRODUCTS,      /* a row for a kind of debt applies in any spelling, and only on its days */
    FIX_VERDICT,       /* permission and verdict agree; a violation names who had the duty */
    FIX_ONE_PERSON,    /* what is reported of a person counts for the person's other debts */
    FIX_SAME_FACTS,    /* a late entry has a case worked out again; a sold case never owes */
    FIX_UNSCHEDULED,   /* a charge besides the installments makes none of them late */
    FIX_LOSSES,        /* write-offs and forgiven amounts are losses; later money is a recovery */
    FIX_AUTHORITY,     /* only the parties to a debt change it, each as the table allows */
    FIX_KNOWN_SINCE,  /* another party's backdated fact makes no violation before it was recorded */
    FIX_OWNER_UNDOES, /* the owner can take back what another party recorded, also a discharge */
    FIX_REPORT_SOURCE,   /* a rival's report about a person stops contact, and lifts nothing */
    FIX_PUBLISHER,       /* policies and scorecards belong to their publisher */
    FIX_DAY_IS_OVER,     /* among several members, a day closes only when it is over */
    FIX_WORK_BOUND,      /* a case whose timers do not end is set aside */
    FIX_STARTED,         /* a deadline waits for a payment that was started in time */
    FIX_OTHER_POLICY,    /* a case can move to another of its owner's policies */
    FIX_OWN_FEE,         /* no list has to show the waiver of a fee that none has had */
    FIX_AFTER_JUDGMENT,  /* a loss can be sued and goes on afterward; lists keep its interest */
    FIX_GUESTS,          /* members host guests, and sign for them */
    FIX_SAME_CHARGES,    /* a rerun that charged more does not agree, even if all was canceled */
    FIX_DEADLINES,       /* deadlines wait for the books, and a decrease there keeps an agreement */
    FIX_HOST_KEEPS,      /* a host keeps its guest's personal data after its last credit report */
    FIX_DEBT_FACTS,      /* the law sees the stated kind and dates of a debt */
    FIX_MANDATES,        /* a collector acts within a mandate, and keeps overpayments in trust */
    FIX_WAITING_PLANS,   /* a quorum can replace a plan that waits for its height */
    FIX_SALES,           /* a buyer's case begins as the debt was sold, with its chain of title */
    FIX_TRAILS,          /* the state lists each tradeline's records, and how they were judged */
    FIX_BUREAU_DISPUTES, /* only the furnisher answers a bureau, and what is deleted stays so */
    FIX_NODES_CLOSE,     /* a node's own key can close the days that are over */
    FIX_OWN_NEWS, /* a member's own record of a protection makes no earlier act a violation */
    FIX_TIERS, /* rules name agencies and terms; money follows the placement that it came under */
    FIX_SAME_COMMISSION, /* payments earn what they would have, had all facts come on their days */
    FIX_RETURNED_FEE,    /* a payment that comes back has kept no late fee away */
    FIX_CLIENTS_BOOKS,   /* a host's policy keeps no books for its client */
    FIX_ENVELOPE_BYTES,  /* what an envelope writes fits into a block */
    FIXES
};

struct side {
    enum tl_account_no account;
    uint32_t member; /* a party */
};

/* decide.c */
void tl_leaf_emit(struct run *r, struct work *w, uint32_t position, struct tl_bytes bytes);
/* The index the decision got. */
uint64_t tl_decide(struct run *r, struct work *w, enum tl_type type, const struct why *why,
                   const void *body);
void tl_leaf_note(struct run *r, struct work *w, uint64_t leaf, const struct tl_hash *hash);
void tl_why_add(struct why *why, uint64_t leaf);
struct why tl_why_entry(const struct run *r, int32_t date, const char *rule, const char *citation);
void tl_finding(struct run *r, struct work *w, enum tl_type type, uint16_t about, const char *text);
/* Denies an entry that is in no case's history.  The decision names the case as the entry did. */
void tl_entry_turn_away(struct run *r, const struct tl_entry *e, const char *text);
/* Records a violation of a duty of `member`.  `about`: the type of entry; 0: a deadline passed. */
void tl_violation(struct run *r, struct work *w, const struct why *why, uint16_t about,
                  struct tl_bytes text, uint32_t member);
/* What a rule of law says, in the words of the rules in force. */
const char *tl_law_says(const struct run *r, enum tl_law rule);
/* What was recorded breaks a rule that has no act to ask leave for. */
void tl_law_broken(struct run *r, struct work *w, const struct tl_entry *e, enum tl_law rule);

/* notes.c: who wrote a leaf and who may see it (tl/notes.h) */
void tl_notes_start(struct run *r);
/* `author`: a member, or TL_NOTE_NOBODY.  The leaf is of no case until it is said to be. */
void tl_notes_leaf(struct run *r, uint64_t leaf, uint8_t author);
/* Who has a case in hand begins to look on. */
void tl_notes_case(const struct run *r, struct work *w);
/* The leaf is of that case, as it is now. */
void tl_notes_case_leaf(struct run *r, struct work *w, uint64_t leaf);
/* An entry, or a day's work on the case, is done: whoever is a party now sees what made it one. */
void tl_notes_case_done(struct run *r, struct work *w);
/* How the case stands before time or anybody does something to it. */
void tl_notes_stood(const struct run *r, struct work *w);
/* The entry at hand and what it leads to are its author's to see, party or not. */
void tl_notes_author(const struct run *r, struct work *w);
/* That member sees the entry at hand, its findings and what it does to the member's own money,
 * even if it may not read the case.  tl_notes_decision shows it such a decision. */
void tl_notes_witness(struct run *r, uint32_t member);
void tl_notes_decision(const struct run *r, uint64_t leaf, enum tl_type type, const void *body);
/* Those members see that leaf of this block, even if they may not read its case. */
void tl_notes_leaf_for(const struct run *r, uint64_t leaf, uint32_t members);
/* What is done to it from here on belongs to that day: what was done is noted.  tl_notes_timer: the
 * same where time does it, and not an entry of today that makes time go over a day again. */
void tl_notes_day(struct run *r, struct work *w, int32_t on);
void tl_notes_timer(struct run *r, struct work *w, int32_t on);
struct tl_bytes tl_notes_of(void *contract);
struct tl_bytes tl_notes_stood_of(void *contract, uint32_t nth);

/* double_entry.c */
void tl_books_post(struct run *r, uint16_t currency, struct side debit, struct side credit,
                   int64_t amount);
void tl_books_flush(struct run *r);

/* enrollment.c */
/* Notes the case's arm in its holder's experiment. */
void tl_work_enroll(const struct run *r, struct work *w);
/* A band and an arm are the holder's, and do not go with the debt. */
void tl_work_changes_hands(struct work *w, uint32_t holder);

/* kpi.c */
void tl_kpi_count(struct run *r, enum tl_type type);
void tl_kpi_flush(struct run *r);
void tl_counts_load(struct run *r);

/* What was judged by rows that nobody reviewed is on record with what follows. */
static inline void tl_run_rests_on(struct run *r, const struct tl_judgment *judgment)
{
    r->unreviewed[0] |= judgment->unreviewed[0];
    r->unreviewed[1] |= judgment->unreviewed[1];
}

/* The entry at hand is by the key of the debtor's page.  A rerun repeats entries of other keys. */
static inline bool tl_run_by_portal(const struct run *r)
{
    return (r->author.rights & TL_RIGHT_PORTAL) != 0 && !r->rerun;
}

/* law_here.c */
/* The tables of law in force: k->book, read once in a run; NULL: the store failed. */
struct law_book *tl_law_book_of(struct run *r);
void tl_law_book_put(struct run *r);
/* Puts into k->here what holds for the place of a case. */
void tl_law_here_for(struct run *r, struct tl_bytes jurisdiction);

/* run.c */
/* The run between two entries is sound. */
bool tl_run_ok(const struct run *r);
/* The first failure of the machine stays. */
void tl_run_fail(struct run *r, enum tl_status status);
/* NULL: the store failed. */
const struct tl_policy *tl_policy_cached(struct run *r, const struct tl_hash *hash);
void tl_run_put(struct run *r, const struct tl_state_key *key, const struct tl_record *record,
                const void *value);
bool tl_member_find(const struct tl_contract *k, struct tl_bytes id, uint32_t *index);
/* A member, or a guest of one, whether or not that guest exists. */
bool tl_run_party_find(const struct run *r, struct tl_bytes id, uint32_t *party);
/* A party that is suspended, or whose host is, has none. */
uint16_t tl_party_roles(const struct run *r, uint32_t party);
/* Empty for nobody.  A guest's id is written to `room`. */
struct tl_bytes tl_party_id(const struct run *r, uint32_t party, struct tl_party_name *room);
/* The day before the one a moment lies in, UTC. */
int32_t tl_day_before(uint64_t time_ms);

/* versions.c */
bool tl_run_has(const struct run *r, enum fix fix);
/* What came may give leave to what the law holds back: tried once the day is over. */
static inline void tl_run_wake(struct run *r)
{
    r->clock_dirty = r->clock_dirty || tl_run_has(r, FIX_LAW_TABLES);
    r->clock.woken = tl_run_has(r, FIX_LAW_TABLES);
}
bool tl_rules_include(uint32_t rules, enum fix fix);
/* After tl_run_epoch_start: the version the block's epoch names. */
void tl_rules_start(struct run *r);
/* Whether they know what a policy or a scorecard compares: to a member whose program is
 * older it is malformed, and so it is to all of them. */
bool tl_rules_have_feature(uint32_t version, enum tl_feature feature);
bool tl_rules_have_policy(uint32_t version, const struct tl_policy *policy);
bool tl_rules_have_row(uint32_t version, const struct tl_law_row *row);

/* work.c */
/* The case between two effects is sound: for TL_INVARIANT, as tl_run_ok. */
bool tl_work_ok(const struct work *w);
/* tl_work_read reads a case into the bytes of `w`, which it then borrows; false: there is none. */
bool tl_work_read(struct run *r, struct work *w, const struct tl_id *id, struct tl_case *c);
void tl_work_load(struct run *r, struct work *w, const struct tl_id *id, bool *found);
/* tl_work_open makes `w` the case of those bytes; false: the store failed.  tl_work_pack gives the
 * case's bytes, which last until it is called again. */
bool tl_work_open(struct run *r, struct work *w, struct tl_bytes record);
struct tl_bytes tl_work_pack(struct work *w);
/* Under rules by which it never owes again. */
bool tl_case_sold(const struct run *r, const struct work *w);
/* For a value that every entry on a case writes anew.  No view of the old one may be in use. */
void tl_work_put(struct run *r, struct tl_state_key key, struct tl_bytes value);
/* next_due: the next day something is due on the case (tl_timers_next). */
void tl_work_store(struct run *r, struct work *w, int32_t next_due);
void tl_work_add_ref(struct work *w, const uint8_t ref[TL_CASE_REF_BYTES]);
/* That member's entry of that type and reference is no repeat when it comes again. */
void tl_work_drop_ref(struct work *w, uint32_t member, uint16_t type, struct tl_bytes ext_ref);
/* Shows a rule that is about to act, or a gate that lets an act through, to who looks on. */
void tl_rule_watched(const struct run *r, const struct tl_case *c, uint32_t rule, int32_t on);
/* The facets, about to be changed. */
struct tl_facets *tl_work_facets(struct work *w);
/* The facets of a debtor an entry names; the first if there is no such. */
struct tl_debtor_facts *tl_work_debtor(struct work *w, uint8_t number);
uint64_t tl_item_hash(struct tl_bytes name);
bool tl_author_is_collector(const struct run *r);

#endif
