/* request.h -- one request of a debtor on its way to the ledger (tl/requests.h). */
#ifndef TL_REQUESTS_REQUEST_H
#define TL_REQUESTS_REQUEST_H

#include "actions/act.h"

#include "tl/facets.h"
#include "tl/requests.h"

#define TL_REQUEST_NAME 20u /* "asked-" or "heard-", 13 letters and a terminator */

struct tl_request_run {
    const struct tl_debtor_request *request;
    struct tl_request_outcome *out;
    char name[TL_REQUEST_NAME]; /* its reference on the ledger and in the records */
    char hex[TL_ACT_HEX];
    struct tl_target target;
    struct tl_action_session a; /* the person's debts; a.status is the run's */
    size_t own;                 /* the debt that the request names */
    struct tl_facets *facets;
    uint32_t documents; /* that it added to the case */
    bool referred;
    bool for_person;  /* although its kind needs none */
    const char *note; /* for that person */
};

/* ---- check.c ---- */

/* "pdf", "jpg" or "png"; NULL: none of these. */
const char *tl_request_file_type(struct tl_bytes content);

/* ---- standing.c ---- */

/* tl_request_begin finds the debts; tl_request_end frees them and returns the status. */
void tl_request_begin(struct tl_request_run *r, struct tl_workspace *ws,
                      const struct tl_debtor_visitor *who, struct tl_why *why);
enum tl_status tl_request_end(struct tl_request_run *r);
/* Borrowed until the next call. */
const struct tl_debtor_facts *tl_request_debtor(struct tl_request_run *r, size_t debt);
/* The debt is the one named, or is open. */
bool tl_request_reaches(const struct tl_request_run *r, size_t debt);
struct tl_request_standing tl_request_stands(struct tl_request_run *r);

/* ---- add.c ---- */

/* Adds an entry to every debt that the request reaches.  `part` tells entries of one type apart. */
void tl_request_add_all(struct tl_request_run *r, uint16_t type, const char *part,
                        const void *body);
void tl_request_add(struct tl_request_run *r, size_t debt, uint16_t type, const char *part,
                    const void *body);
/* A RECORD, for a request that no other entry shows. */
void tl_request_add_record(struct tl_request_run *r);

/* ---- entries.c, contact.c ---- */

void tl_request_plan(struct tl_request_run *r);
/* Plans the kinds from TL_REQUEST_HOURS to TL_REQUEST_ESIGN, and stores their personal data. */
void tl_request_plan_contact(struct tl_request_run *r);
/* After their entries are final: takes the debtor's addresses off the stop list, as allowed. */
void tl_request_lift_stops(struct tl_request_run *r);

/* ---- papers.c ---- */

/* What staff read beside the debtor's words; tl_mem_free. */
char *tl_request_staff_note(const struct tl_request_run *r, const char *task);
/* Attaches the statement and the files to the case. */
void tl_request_attach(struct tl_request_run *r);

/* ---- store.c ---- */

void tl_request_add_leaf(struct tl_request_outcome *out, uint64_t leaf);
/* Stores a new request, or finds a known one.  Sets *time_s and *out in both cases. */
TL_MUST_USE enum tl_status tl_request_store(struct tl_records *records,
                                            const struct tl_request_run *r, int64_t *time_s,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_request_store_outcome(struct tl_records *records,
                                                    const struct tl_request_run *r,
                                                    struct tl_why *why);
/* One program at a time carries a request out.  False: another does, or it is done. */
bool tl_request_claim(struct tl_records *records, const char *name, int64_t now_s);
void tl_request_unclaim(struct tl_records *records, const char *name);
/* The oldest that waits, as the caller's tree, from which *request borrows.  NULL: none. */
struct tl_json *tl_request_waiting(struct tl_records *records, struct tl_debtor_request *request);
/* How many files, and how many documents in all, requests have added to a case. */
uint32_t tl_request_files(struct tl_records *records, const char *case_hex);
uint32_t tl_request_documents(struct tl_records *records, const char *case_hex);

#endif
