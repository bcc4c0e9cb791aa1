/* suggest.h -- looks at a list that an office or a bank sent, and finds what a mapping says.
 *
 * The list reader loads the file and gives the columns their roles (reader.h).  The order of day
 * and month and the decimal point are found from all rows, as an import reads them.  What the file
 * does not tell is left unknown and never guessed; the mapping that is written (suggest_write.h)
 * has a line to fill in for it.
 *
 * Ownership: tl_suggest_free. */
#ifndef TL_SUGGEST_H
#define TL_SUGGEST_H

#include "cells.h"

#include "base/currency.h"
#include "mapping/identity_columns.h"
#include "mapping/intake_facts.h"

enum tl_day_order { TL_ORDER_UNKNOWN, TL_ORDER_DMY, TL_ORDER_MDY, TL_ORDER_YMD };

#define TL_SUGGEST_EVENTS_MAX 256u

struct tl_suggest {
    struct tl_cells cells; /* its roles are where `of` began */
    struct tl_texts *texts;
    const char *encoding;  /* that the request gave, or NULL; borrowed */
    bool bank;             /* movements of an account; else debts */
    int of[TL_LIST_ROLES]; /* the column of a role, or -1 */
    enum tl_day_order order;
    char point;                         /* of decimals; 0: not known */
    const struct tl_currency *currency; /* of all amounts, or NULL */
    int event_column; /* what happened to a debt that has several rows; -1: each has one */
    const char *event[TL_SUGGEST_EVENTS_MAX];
    size_t events;
    bool of_businesses;   /* set by the caller: nobody's identity is kept */
    bool of_consumers;    /* likewise: a status that nobody knows holds only its row */
    bool amount_in_doubt; /* set by the caller: the mapping asks for its column */
    char repeats[160];    /* the question, if that is because two rows are equal */
    bool holds_statuses;  /* likewise: so does one that ends a debt, such as "Settled" */
    bool unattended;      /* nobody can fill in a line: tl_suggest_prefer_debts */
    char balances[160];   /* the columns that the doubt is about, in quotes; or empty */
};

/* tl_suggest_read: errors are those of the file itself.  The suggestion must not move. */
TL_MUST_USE enum tl_status tl_suggest_read(struct tl_suggest *suggest, const char *path,
                                           const char *sheet, const char *encoding,
                                           const struct tl_listener *listener, struct tl_why *why);
/* tl_suggest_prefer_payments takes a list that could be either kind for one of payments. */
void tl_suggest_prefer_payments(struct tl_suggest *suggest);
/* tl_suggest_prefer_debts is for a list that is known to have one debt in each row, and whose
 * mapping nobody edits. */
void tl_suggest_prefer_debts(struct tl_suggest *suggest);
/* tl_suggest_settle is the last word on which column numbers a debt, and which ones date it. */
void tl_suggest_settle(struct tl_suggest *suggest);
void tl_suggest_free(struct tl_suggest *suggest);

/* The column of a role, or NULL. */
const struct tl_cells_column *tl_suggest_column(const struct tl_suggest *suggest,
                                                enum tl_list_role role);
/* What people call a role in this kind of list. */
const char *tl_suggest_role_words(const struct tl_suggest *suggest, enum tl_list_role role);
/* Those that a credit report needs; a list of payments has none. */
struct tl_identity_columns tl_suggest_identity(const struct tl_suggest *suggest);
/* The facts of consumer debts; a column can have a role too. */
struct tl_intake_columns tl_suggest_facts(const struct tl_suggest *suggest);
/* The column of the email address that was billed, beside the customer's; or TL_NAME_NO_COLUMN. */
size_t tl_suggest_billed(const struct tl_suggest *suggest);
/* Its postal codes are American, and so tell a person's time zones (client/person_zones.h). */
bool tl_suggest_has_zip(const struct tl_suggest *suggest);
/* tl_suggest_unused: a column with values that the mapping leaves out. */
bool tl_suggest_unused(const struct tl_suggest *suggest, size_t column);
/* tl_suggest_format writes a date column's format.  False: nothing tells whether the day or the
 * month is first, and it has put the day first. */
bool tl_suggest_format(const struct tl_suggest *suggest, const struct tl_cells_column *column,
                       char out[TL_DATE_FORMAT]);

#endif
