/* answers.h -- recognizes the bank's answers to the member's own debits.
 *
 * It runs inside the caller's transaction on the records, and posts nothing: call
 * tl_debits_settle after the commit.  Only a notice of change acts at once, on the vault. */
#ifndef TL_DEBITS_ANSWERS_H
#define TL_DEBITS_ANSWERS_H

#include "autopay/originator.h"
#include "autopay/store.h"
#include "bank_files/statement.h"

enum tl_debit_answer_kind {
    TL_ANSWER_NONE,  /* the line has nothing to do with a debit */
    TL_ANSWER_TAKEN, /* the debits account for it, so nothing else may post it */
    TL_ANSWER_DOUBT  /* it may be about a debit, and a person must decide */
};

struct tl_debit_answer {
    enum tl_debit_answer_kind kind;
    const char *reason; /* static text, or the line's own doubt */
};

/* What a line's words say about a case. */
enum tl_answer_tie {
    TL_TIE_NONE,           /* they name no customer and no invoice */
    TL_TIE_ITS,            /* they name its invoice, or its customer and no other invoice */
    TL_TIE_OTHER_CUSTOMER, /* who may still be its account's holder */
    TL_TIE_OTHER_INVOICE
};

struct tl_debit_answers {
    struct tl_debit_session d;
    bool dry_run;
    const char *item; /* the register's entry for the line at hand; or NULL */
    bool nameless;    /* that line names no customer and no invoice */
    /* Of that line; NULL for a report's. */
    enum tl_answer_tie (*tie)(const void *host, const struct tl_id *case_id);
    const void *host;
    struct tl_originator originator[TL_SCHEMES];
    struct tl_lump *lump; /* answers.c */
    size_t lumps;
    size_t lump_cap;
    struct tl_json *holders; /* by case: each is read from the vault once */
};

/* Set `d`, with its reporting database, and `dry_run` first.  No line is older than `from_on`. */
void tl_answering_begin(struct tl_debit_answers *a, int32_t from_on);
/* `entry` is the line's identity on a statement.  It is NULL for a line of a return file or a
 * status report, which moves no money itself; such a return or rejection may come twice. */
struct tl_debit_answer tl_debits_answer(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                        const char *entry);
void tl_answering_end(struct tl_debit_answers *a);
/* tl_debit_returned_by notes that the register has taken the line as the debit's return.  It needs
 * only `d`. */
void tl_debit_returned_by(struct tl_debit_answers *a, const struct tl_debit *debit,
                          const struct tl_bank_line *line, const char *entry);

/* Only this line's entry says that the debit came back: no report has added a code. */
bool tl_debit_returned_only_by(const struct tl_debit *debit, const struct tl_bank_line *line,
                               const char *reason);

/* ---- for answer_*.c ---- */

/* Finds an id with the prefix in the line's references or text.  A file's may be a batch's. */
bool tl_answer_id(char out[TL_DEBIT_ID], const struct tl_bank_line *line, const char *prefix);
/* The line's payer or text has one of the words, which are capitals between bars. */
bool tl_answer_says(const struct tl_bank_line *line, const char *words);
/* The same, where a word of the line begins with it: RTN is in "Courtney" too. */
bool tl_answer_begins_word(const struct tl_bank_line *line, const char *words);
enum tl_answer_tie tl_answer_tie(const struct tl_debit_answers *a, const struct tl_debit *debit);
/* It names the debit's account holder.  This reads the vault. */
bool tl_answer_names(struct tl_debit_answers *a, const struct tl_bank_line *line,
                     const struct tl_debit *debit);
/* The debit that the line's id, or else its trace number, names. */
bool tl_answer_debit(struct tl_debit *out, struct tl_debit_answers *a,
                     const struct tl_bank_line *line);
/* Notes that the bank got the debit's file. */
void tl_answer_proves(struct tl_debit_answers *a, const struct tl_debit *debit);

struct tl_debit_answer tl_answer_return(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                        const char *entry);
struct tl_debit_answer tl_answer_prenote(struct tl_debit_answers *a,
                                         const struct tl_bank_line *line);
struct tl_debit_answer tl_answer_rejection(struct tl_debit_answers *a,
                                           const struct tl_bank_line *line);
struct tl_debit_answer tl_answer_change(struct tl_debit_answers *a,
                                        const struct tl_bank_line *line);

#define TL_NO_ANSWER     ((struct tl_debit_answer){TL_ANSWER_NONE, ""})
#define TL_TAKEN(reason) ((struct tl_debit_answer){TL_ANSWER_TAKEN, reason})
#define TL_DOUBT(reason) ((struct tl_debit_answer){TL_ANSWER_DOUBT, reason})

#endif
