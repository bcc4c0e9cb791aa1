/* atoms.h -- a text as words, with its amounts, days and periods read as people write them, in
 * English and Spanish: "a hundred and fifty", "$75/mo", "Friday the 12th", "a fin de mes".
 *
 * It reads values, and leaves to the caller what they are for: a bare number may be an invoice's.
 * Pure but for the heap, and linear in the text. */
#ifndef TL_INTENTS_ATOMS_H
#define TL_INTENTS_ATOMS_H

#include "tl/bytes.h"

enum tl_atom_kind {
    TL_ATOM_WORD,   /* in lowercase, without accents and apostrophes */
    TL_ATOM_BREAK,  /* `word` is "," within a sentence, and "." or "?" at its end */
    TL_ATOM_CODE,   /* digits that are no value: INV-17, 3pm, a phone number, an email address */
    TL_ATOM_AMOUNT, /* `cents`, and `is_money` if a sign or word says so */
    TL_ATOM_SHARE,  /* `count` parts in `of`: half, a third, 80% */
    TL_ATOM_DAY,    /* `on`, `past_on` and `form` */
    TL_ATOM_WINDOW, /* no one day, but one from `on` to `until_on`: next week, in April */
    TL_ATOM_PERIOD, /* `unit`: a month, biweekly, cada semana */
    TL_ATOM_SPAN,   /* `count` of `unit`: six months */
    TL_ATOM_COUNT   /* `count` payments */
};

enum tl_time_unit {
    TL_UNIT_OTHER, /* of a period: twice a week, every payday */
    TL_UNIT_DAY,
    TL_UNIT_WEEK,
    TL_UNIT_FORTNIGHT,
    TL_UNIT_MONTH,
    TL_UNIT_HALF_MONTH /* only of a period */
};

enum tl_day_form {
    TL_DAY_EXACT,    /* March 15, tomorrow, the end of the month */
    TL_DAY_OF_MONTH, /* the 15th */
    TL_DAY_OF_WEEK,  /* Friday */
    TL_DAY_AHEAD     /* in two weeks; with `count` and `unit` */
};

#define TL_ATOM_WORD_MAX 23u
struct tl_atom {
    enum tl_atom_kind kind;
    struct tl_bytes text;             /* as typed; borrowed */
    char word[TL_ATOM_WORD_MAX + 1u]; /* of a value, its kind: "<amount>", "<day>" */
    /* It has two readings or none, such as "next Friday", "February 30" or "50 euros".  The value
     * is the likelier one, or 0 or TL_DATE_NONE.  Ask before acting on it. */
    bool unsure;
    bool is_money;
    int64_t cents;
    int32_t count, of;
    enum tl_time_unit unit;
    enum tl_day_form form;
    int32_t on;      /* if the writer looks ahead */
    int32_t past_on; /* and if back, as in "we paid on Friday" */
    int32_t until_on;
};

struct tl_atoms {
    struct tl_atom *item; /* free it with tl_mem_free */
    size_t count;
};

/* `today` is the day on which the text was written, in days since 1970. */
struct tl_atoms tl_atoms_read(struct tl_bytes text, int32_t today);

/* Whether that atom's `word` is among the choices of "one|two|thr*".  False beyond either end. */
bool tl_atom_is(const struct tl_atoms *atoms, size_t at, const char *choices);
/* Matches such choices in a row, as in "end of the? month", and moves *at past them.  A '?' makes
 * one optional; it is taken wherever it fits. */
bool tl_atoms_take(const struct tl_atoms *atoms, size_t *at, const char *pattern);

/* The same day so many months later, or that month's last. */
int32_t tl_months_later(int32_t day, int32_t months);

#endif
