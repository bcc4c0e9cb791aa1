/* payers.h -- a parent and its jobs are one payer (ADR 102).
 *
 * Jobs keep their own balances, but one payment may cover any of them.  Customers go by the numbers
 * that reporting databases have.  Failures stay in records->db. */
#ifndef TL_RECORDS_PAYERS_H
#define TL_RECORDS_PAYERS_H

#include "customers.h"
#include "records.h"

#include "tl/entry.h"
#include "tl/json.h"

/* The caller gets an object with the parent's number under each job's, and under its own.  With a
 * case, it has only that debt's payer, and is empty if its customer is neither parent nor job. */
struct tl_json *tl_payers_load(struct tl_records *records, const struct tl_id *case_id);
/* The parent's number, or else `customer` itself.  Accepts NULL for `payers`. */
const char *tl_payer_of(const struct tl_json *payers, const char *customer);
/* The caller gets an array of the numbers of the payer's other customers. */
struct tl_json *tl_payer_others(const struct tl_json *payers, const char *customer);

bool tl_jobs_exist(struct tl_records *records);
/* Where jobs exist: the parent of the debt's customer, or that customer if it is a parent.  False:
 * it is neither a job nor a parent. */
bool tl_jobs_head(struct tl_records *records, const struct tl_id *case_id,
                  struct tl_customer_id *head);
/* The debts of a parent and its jobs.  It takes the head twice. */
#define TL_DEBTS_OF_HEAD                                                                           \
    " FROM customer_debt WHERE customer IN (SELECT CAST(? AS TEXT) UNION SELECT id FROM"           \
    " customer_record WHERE parent <> '' AND parent = ?)"

/* The caller gets an array of the customer numbers of the debt's parent and of all its jobs, for
 * any creditor, or NULL if its customer is neither.  `book` is the reporting database. */
struct tl_json *tl_jobs_numbers(struct tl_records *records, struct tl_db *book,
                                const struct tl_id *case_id);

#endif
