/* debiting.h -- a member that collects by debits.  Days are MM-DD of 2070, and amounts are cents.
 */
#ifndef TL_TEST_DEBITING_H
#define TL_TEST_DEBITING_H

#include "debit_files.h"
#include "receivables.h"

#define ACH "--name 'Acme Supply' --company-id 1234567890 --routing " ROUTING " --bank 'First Bank'"
#define SEPA                                                                                       \
    "--name 'Acme & Söhne' --creditor-id DE98ZZZ09999999999 --iban 'DE89 3704 0044 0532 0130 00'"
#define IBAN "NL91ABNA0417164300"

/* The policy "plain", with the shipped consumer law. */
const char *debit_policy(void);
/* With that policy, and ACH set up.  `roles` may be NULL. */
void debiting_start(const char *roles);

/* Moves to noon of that day.  The ledger's days are closed on the way, at least every two weeks. */
void on(const char *day);
/* The same, and closes the days before it. */
void on_closed(const char *day);

struct debt_kind {
    const char *debt_class; /* default: consumer */
    bool in_euros;
    const char *customer; /* default: one for each debt */
};
/* Opens debts for rows of "NUMBER CENTS" or "NUMBER CENTS NAME".  The default name is
 * "Payer NUMBER Müller". */
void debts(const char *rows, struct debt_kind kind);
void plan(const char *name, int installments, const char *first, const char *options);
/* A plan of its own for each debt in rows of "NUMBER ...". */
void plan_each(const char *rows, int installments, const char *first);
/* For an account whose number comes from the name. */
void authorize(const char *name, const char *options);

/* Moves to the day and runs `bank debit`.  Its new files must hold exactly the rows of
 * "NUMBER CENTS".  Gives their debits, as an object by number.  One for several debts has a
 * number like A+B. */
const struct tl_json *collect(const char *day, const char *expected);
/* Why the last collect() left a debt waiting. */
const char *why_waiting(const char *name);
/* Sends the day's letters, and gives the debit notices as sorted "NUMBER AMOUNT DATE". */
const char *notices(const char *day);
/* Checks the net balances in rows of "NUMBER CENTS". */
void owed(const char *rows);
/* "STATE CODE" of a debt's debits. */
const char *states(const char *name);

#endif
