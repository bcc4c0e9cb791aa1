/* state_blanks.h -- the blanks in a state's wording, such as {license}, and what fills them. */
#ifndef TL_STATES_BLANKS_H
#define TL_STATES_BLANKS_H

#include "state_areas.h"

#include "tl/json.h"

struct tl_blank {
    const char *name; /* NULL ends tl_blanks */
    const char *key;  /* of its value among a license's details */
    const char *what; /* for people */
    bool of_sender;   /* the sender's own settings have it too */
    /* Of a fact of the debt: how to supply it.  NULL: it is the member's. */
    const char *remedy;
};
extern const struct tl_blank tl_blanks[];

/* The blank with which `text` begins, or NULL. */
const struct tl_blank *tl_blank_at(const char *text);

#define TL_SENDERS_VALUES 3u /* their place in `values` */
struct tl_blank_values {
    const struct tl_json *values[4]; /* by the blanks' keys; the first that has one counts */
    bool keeps_senders;              /* those without a value stay, for a later filling */
    const struct tl_blank *missing;  /* the first without a value; it prints as [what] */
};
/* The caller gets the text, or NULL for an empty one. */
struct tl_json *tl_blanks_fill(const char *text, struct tl_blank_values *filling);

/* Whether the text has a blank for a fact of the debt. */
bool tl_blanks_name_debt(const char *text);

/* Why a message waits; zero if it does not. */
struct tl_state_lack {
    char text[200];
    char area[TL_AREA_TEXT];      /* whose settings can supply it; "": none can */
    const struct tl_blank *blank; /* that is empty; or NULL */
    bool of_kind;                 /* the debt's kind is what is missing */
};
/* The `field` of a failure whose lack has an area. */
#define TL_STATE_LACKS_FIELD "state_settings"
/* Writes why a message waits, unless `out` has a reason already. */
void tl_state_lacks(struct tl_state_lack *out, const char *area, const char *what);
/* The same for an empty blank. */
void tl_state_lacks_blank(struct tl_state_lack *out, const char *area,
                          const struct tl_blank *blank);

#endif
