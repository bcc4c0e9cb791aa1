/* receivables.h -- a creditor's lists of open items and its bank's downloads, as rows of rows.h.
 *
 * Amounts are dollars, written as 250 or 75.25, and days count back from today. */
#ifndef TL_TEST_RECEIVABLES_H
#define TL_TEST_RECEIVABLES_H

#include "member.h"

#define LIST_HEAD "Type,Number,Customer,Date,Due Date,Open Balance\n"

/* A member whose ledger takes any date of this century. */
void creditor_start(const char *policy);

/* ---- lists ---- */

/* Lines under LIST_HEAD for rows of "NUMBER AMOUNT".  A negative amount is a credit memo. */
const char *invoices_due(const char *rows, const char *customer, const char *due);
const char *invoices(const char *rows, const char *customer);
/* Reconciles a whole file as of some days ago, and checks that its bridge adds up. */
const struct tl_json *reconcile_file(int code, const char *csv, int days_ago, const char *options);
/* The same for lines under LIST_HEAD. */
const struct tl_json *reconcile(int code, const char *lines, int days_ago, const char *options);
/* "NUMBER CHANGE" of a result, sorted. */
const char *changes(const struct tl_json *result);
/* Reconciles rows of "NUMBER CUSTOMER AMOUNT", with addresses.  C1 to C4 have names of their own,
 * and C11 is "Shop C11". */
const struct tl_json *listed(const char *rows, int days_ago, const char *options);

/* ---- the bank ---- */

/* Loads a bank file, and checks that its totals account for every credit. */
const struct tl_json *bank_file(const char *content);
/* The same for a download with rows of "DAYS_AGO AMOUNT TEXT". */
const struct tl_json *bank(const char *rows);
const struct tl_json *inbox(void);
/* The id of the entry with that text, which must wait in the inbox. */
const char *waiting_entry(const char *bank_text);
/* A day as YYMMDD. */
const char *short_day(const char *day);
/* A BAI2 file with one credit of 100.00 for INV-1010.  Modifier 2 is final, and 3 intraday. */
const char *bai2(int modifier, const char *reference);

/* ---- the ledger ---- */

const struct tl_json *case_of(const char *name);
/* What a case owes, less its credit, in cents. */
int64_t net_of(const struct tl_json *found);
int64_t net(const char *name);
const char *dollars(int64_t minor);
/* Rows with the number and the amount of each case whose net balance is not zero. */
const struct tl_json *balance_rows(void);
/* The same as sorted "NUMBER AMOUNT". */
const char *balances(void);
int64_t collected(void);
int64_t leaves(void);

#endif
