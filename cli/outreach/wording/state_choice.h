/* state_choice.h -- chooses and fills the rows (pipeline/state_table.h) that one message to a
 * consumer must have. */
#ifndef TL_STATES_CHOICE_H
#define TL_STATES_CHOICE_H

#include "state_areas.h"
#include "state_blanks.h"

struct tl_state_occasion {
    char area[TL_AREA_TEXT]; /* of the recipient */
    const char *channel;     /* letter, email, text, portal or call; any other gets no words */
    int32_t day;
    bool collector;
    bool bought;
    bool first;        /* it may be the first written message about the debt */
    bool confirmation; /* of a plan or settlement */
    bool moved;        /* the recipient may have lived elsewhere at the first message */
    bool overdue;      /* by more than 30 days */
    bool charged_off;
    bool barred;
    bool obsolete;
    bool medical;
    bool hospital;
    bool any_kind;      /* it may be either, so a row for those makes the message wait */
    bool resold;        /* it may be bought, so the buyers' words for a time-barred debt are due */
    bool keeps_senders; /* see tl_filling */
    bool exported;      /* it is a row of a list, for a vendor to lay out */
    bool never_waits;   /* rows that lack something are left out */
    const char *name;   /* of the sender; optional, as is `creditor` */
    const char *creditor;
    const struct tl_json *debt; /* its facts (pipeline/state_debt.h); optional */
};

/* tl_state_words gives the caller an array of {id, area, text, text_es, points, and the flags bold,
 * front, bilingual, barred and of_debt}, or NULL for none.  `lacks` gets the reason if the message
 * must wait, and is otherwise empty.  The words then have the missing facts in brackets.  A row
 * that does not wait is left out instead. */
struct tl_json *tl_state_words(const struct tl_json *states, const struct tl_state_occasion *o,
                               struct tl_state_lack *lacks);
/* The state's own words for a time-barred debt, with their blanks; `states` lends them.  "": it
 * requires none.  NULL: it requires some, and nobody entered them. */
const char *tl_state_time_bar(const struct tl_json *states, const struct tl_state_occasion *o);
/* Whether the area or its state has a row for that occasion, a word of the key `when`. */
bool tl_state_has_rows(const struct tl_json *states, const char *area, const char *when);
/* The words as plain text, the caller's to free; NULL for none. */
struct tl_json *tl_state_words_plain(const struct tl_json *words, bool spanish);

bool tl_license_in_force(const struct tl_json *license, int32_t day);

#endif
