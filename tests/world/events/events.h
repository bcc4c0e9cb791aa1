/* events.h -- what can happen, the tape that lists it, and the seed's choices.
 *
 * An event comes from how people and businesses behave, never from a known fault.  It must be safe
 * to play an event whose person or debt is missing, because shrinking removes those. */
#ifndef WORLD_EVENTS_H
#define WORLD_EVENTS_H

#include "actors.h"

#define KINDS_MAX  88
#define EVENTS_MAX 8000

enum way { BY_PHONE, BY_EMAIL, ON_PORTAL, ON_LINE };
enum email {
    OWN_EMAIL,
    NO_EMAIL,
    FILLER_EMAIL,
    CLIENTS_EMAIL,
    HOMES_EMAIL,
    PARENTS_EMAIL,
    BUYERS_EMAIL
};

/* Each kind uses a few of the fields.  The tape leaves out those that are 0. */
struct event {
    int moment;
    int kind;
    int person; /* 0 for a fault */
    int debt, minor, days, parts, memo, way, other;
    int name, age, state, home, email, parent; /* of a person */
    int client, product, older, thin;          /* of a debt */
};

struct event_kind {
    const char *word;
    uint64_t needs;  /* all of these conditions */
    uint64_t unless; /* and none of these */
    /* For the table of pairs: conditions that it leaves true, and false. */
    uint64_t starts, ends;
    uint64_t in_vain;  /* and those under which people try it, but it always comes to nothing */
    uint64_t leads_to; /* conditions that it often brings about, so it can prepare a pair */
    int weight; /* among the events; for a fault, its chance on a day, in tenths of a percent */
    /* Besides, each person of whom this holds does it with this chance on a day. */
    struct {
        uint64_t when;
        int percent;
    } habit;
    bool fault;
    /* It is about a debt that a bureau has had, and its weight is that debt's chance on a day, in
     * tenths of a percent.  It takes no part in the pairs. */
    bool of_bureau;
    bool always; /* no seed turns it off */
    bool rare;   /* few people get the chance, so its pairs are worth more */
    void (*draw)(struct event *event);
    /* Optional: what the drawn event needs besides the conditions. */
    bool (*can_happen)(const struct event *event);
    /* False: nothing happened. */
    bool (*happen)(const struct event *event);
};

/* Each list ends with a row of zeros. */
extern const struct event_kind billing_events[], paying_events[], life_events[], fault_events[],
    bureau_events[];
/* Kind 0 is a person's arrival, and 1 is an invoice.  The faults and then the bureau's events come
 * last.  NULL: there are no more. */
const struct event_kind *event_kind(int number);
bool event_applies(const struct event_kind *kind, uint64_t conditions);

/* ---- tape.c ---- */

struct tape {
    struct setup setup;
    bool expects[FINDINGS]; /* the known breaches that a kept tape must have, and may have */
    int events;
    struct event event[EVENTS_MAX];
};
void tape_print(const struct tape *tape, FILE *to);
const char *event_text(const struct event *event);
/* The word's place in a list that ends with NULL, or -1. */
int word_index(const char *const *words, const char *word);
/* False, after a message on standard error: the file is no tape. */
bool tape_read(struct tape *tape, const char *path);

/* ---- generator.c ---- */

/* What a batch of worlds still lacks: pairs, and for each act the conditions of its thin cells. */
struct wanted {
    struct pair {
        int first, second;
    } pair[KINDS_MAX * KINDS_MAX];
    int count;
    uint64_t thin[ACTS];
};

/* Plain data. */
struct generator {
    uint64_t state;
    struct wanted wanted;
    int weight[KINDS_MAX]; /* in quarters; 0: this seed draws none of them by weight */
    int happened[KINDS_MAX];
    int tries[KINDS_MAX]; /* that were aimed */
    int last_moment[PEOPLE_MAX + 1][KINDS_MAX];
    int last_try[PEOPLE_MAX + 1][KINDS_MAX];
    int pairs[KINDS_MAX][KINDS_MAX]; /* the second came within ten days, for one person */
};
extern struct generator *generator;
/* Every seed has much of it.  0: none. */
extern int frequent_kind;

struct setup draw_setup(int seed);
void generator_start(void);
/* Draws this hour's events, and gives each to `play` before it draws the next. */
void generate_events(void (*play)(const struct event *event));

/* ---- pairs.c ---- */

void count_pairs(const struct event *event);
/* Draws the event that promises the most pairs that this world has yet to see.  False: none. */
bool aim_event(struct event *event);

/* ---- for an event's `draw`: generator.c ---- */
int draw_below(int bound);
int draw_between(int least, int most);
bool draw_percent(int percent);
int draw_person(void);
void draw_open_debt(struct event *event);
/* The event's debt is its person's, and open. */
bool has_open_debt(const struct event *event);

/* ---- paying.c ---- */

/* Opens the first or the latest link, and gives the judge the pages.  NULL: it does not open. */
struct portal_visit *visit_portal(int person, bool latest);

#endif
