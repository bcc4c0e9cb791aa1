/* copies.h -- keeps records and the vaults of debts in step (ADR 102).
 *
 * read_back.c makes records from what vaults have; that never writes to a vault.  copies.c is the
 * one way from a record to the vaults.  Each notes its work after it is done, so both can be
 * interrupted and repeated.  Call them outside a transaction.  One thread. */
#ifndef TL_CUSTOMER_COPIES_H
#define TL_CUSTOMER_COPIES_H

#include "details.h"
#include "records/case_ids.h"

#include "import/batch_people.h"
#include "workspace/inside.h"

struct tl_customer_work {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book; /* up to date */
};
TL_MUST_USE enum tl_status tl_customer_work_open(struct tl_customer_work *w,
                                                 struct tl_workspace *ws, struct tl_why *why);

struct tl_debt_standing {
    bool exists; /* and the member owns or holds it */
    bool open;   /* it has a balance or credit */
    bool credit;
    bool business;
    bool owned;
};
struct tl_debt_standing tl_debt_standing_of(const struct tl_customer_work *w,
                                            const struct tl_id *id);
/* Adds all cases of the record, also those that are not filed yet. */
void tl_customer_cases(const struct tl_customer_work *w, const struct tl_customer_record *record,
                       struct tl_case_ids *out);

/* ---- read_back.c ---- */

/* Reads those of the debts whose vault may have something new.  Give all debts of a customer in one
 * call.  It does nothing for a key that may not read the vault. */
TL_MUST_USE enum tl_status tl_customer_read_back(const struct tl_customer_work *w,
                                                 const struct tl_case_ids *debts,
                                                 struct tl_why *why);

/* ---- copies.c ---- */

/* Begin with `work`. */
struct tl_customer_copier {
    const struct tl_customer_work *work;
    struct tl_people people;
    struct tl_customer_copy *copy; /* as they will be */
    size_t count;
    size_t cap;
    uint64_t put; /* vaults that changed */
};
/* Adds what the debt lacks of the record, and the parts `also`.  Further texts may go to `people`
 * before it. */
void tl_customer_copying_add(struct tl_customer_copier *c, const struct tl_customer_draft *d,
                             const struct tl_customer_copy *copy, uint32_t also);
/* Stores what was added, and frees it in any case.  More may be added afterward. */
TL_MUST_USE enum tl_status tl_customer_copying_send(struct tl_customer_copier *c,
                                                    struct tl_why *why);
/* Brings the open debts of a customer and its jobs up to date, and `also`, which may be NULL.  Read
 * them back before the record changes.  *put counts those that changed. */
TL_MUST_USE enum tl_status tl_customer_spread(const struct tl_customer_work *w,
                                              const struct tl_customer_id *id,
                                              const struct tl_id *also, uint64_t *put,
                                              struct tl_why *why);

/* ---- catch_up.c.  They warn of a failure, and do nothing for a key without the rights. ---- */

/* Brings debts up to date that were reopened since the last call. */
void tl_customers_follow_reopened(struct tl_workspace *ws);
/* Before addresses are used: also debts that an import or a failure left behind. */
void tl_customers_refresh(struct tl_workspace *ws);

#endif
