/* private.h -- one operation on sales: find the debts, plan entries, send them, and report.
 *
 * The first failure stays in `status`, and later calls do nothing. */
#ifndef TL_SALES_PRIVATE_H
#define TL_SALES_PRIVATE_H

#include "post/write.h"
#include "show/outlook.h"
#include "workspace/inside.h"

#include "tl/sales.h"

/* The reference of the refund by which a seller passes money on to the buyer begins so. */
#define TL_SALE_FORWARD_REF TL_SALE_REF "forward/"

enum tl_sale_state {
    TL_SALE_OFFERED,
    TL_SALE_LAPSED, /* it was paid or closed while it was on offer */
    TL_SALE_WITHDRAWN,
    TL_SALE_DECLINED,
    TL_SALE_SOLD,       /* as the seller sees it; the buyer sees one of the next three */
    TL_SALE_UNOPENED,   /* the buyer has no case of it yet */
    TL_SALE_DATA_WAITS, /* its case lacks the personal data */
    TL_SALE_BOUGHT
};

struct tl_sale_debt {
    struct tl_id id;     /* the seller's case */
    struct tl_id bought; /* the buyer's, or the one that it will open */
    char sale[TL_SALE_NAME_MAX + 1];
    bool named;   /* by its offer; if not, `sale` is the offer's date */
    bool back;    /* it is offered to the member that sold it */
    bool by_hand; /* the buyer opened its case with an entry of its own */
    uint32_t seller;
    uint32_t buyer;
    enum tl_sale_state state;
    uint16_t currency;
    int64_t amount_minor;   /* owed, or sold */
    int64_t held_minor;     /* paid to the seller since the sale, and not passed on */
    int64_t returned_minor; /* went back to the debtor, and the buyer's balance may not show it */
    int32_t offered_on;
    uint64_t offer_leaf;
};

struct tl_sale_session {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_outlook *outlook;
    struct tl_why *why;
    enum tl_status status;
    uint32_t self;
    struct tl_sale_debt *debt;
    size_t debts;
    size_t debt_cap;
    struct tl_write *write; /* planned, and not sent yet */
    struct tl_id *write_of; /* each one's debt */
    size_t writes;
    int64_t done;         /* entries that took effect, and debts that needed none */
    struct tl_json *left; /* rows: the debts that were left out */
    const void *host;     /* for the steps of tl_sale_each */
};

/* ---- session.c ---- */

void tl_sale_open(struct tl_sale_session *s, struct tl_workspace *ws, struct tl_why *why);
/* tl_sale_open for a change.  It fails at once if the ledger could not finish a sale. */
void tl_sale_begin(struct tl_sale_session *s, struct tl_workspace *ws, struct tl_why *why);
/* Returns the status. */
enum tl_status tl_sale_close(struct tl_sale_session *s);
void tl_sale_fail(struct tl_sale_session *s, enum tl_status status, const char *field,
                  const char *format, ...) TL_PRINTF(4, 5);
/* Notes a debt that is left out, by its case or else by the text that named it. */
void tl_sale_leave(struct tl_sale_session *s, const struct tl_id *id, const char *typed,
                   const char *reason);
/* Plans an entry for a debt.  It is dated today unless it has a date. */
void tl_sale_plan(struct tl_sale_session *s, const struct tl_sale_debt *debt, struct tl_entry entry,
                  const void *body);
/* tl_sale_each gives the step each debt with the seller's case, and sends what it plans in large
 * batches.  A debt whose entry is denied is left out.  Afterward the book is current. */
typedef void tl_sale_step(struct tl_sale_session *s, struct tl_sale_debt *debt,
                          const struct tl_case *c);
void tl_sale_each(struct tl_sale_session *s, tl_sale_step *step);

/* ---- debts.c ---- */

/* tl_sale_load replaces the debts by all that the member has offered or was offered. */
void tl_sale_load(struct tl_sale_session *s);
/* tl_sale_refresh brings the debts' states up to date. */
void tl_sale_refresh(struct tl_sale_session *s);
/* tl_sale_choose keeps the debts that are meant and `wanted`, and fails unless they are of one
 * sale. `none` completes the sentence for no such debt, as in "waits for your answer". */
typedef bool tl_sale_filter(const struct tl_sale_session *s, const struct tl_sale_debt *debt);
void tl_sale_choose(struct tl_sale_session *s, const struct tl_sale_choice *choice,
                    tl_sale_filter *wanted, const char *none);
/* Finds a member by its id, or fails. */
uint32_t tl_sale_member(struct tl_sale_session *s, const char *id, const char *field);

/* ---- returns.c ---- */

/* tl_sale_returned is the money that the seller gave back to the debtor after the sale, and that
 * a person must still see to.  The debt has its state already. */
int64_t tl_sale_returned(const struct tl_sale_session *s, const struct tl_sale_debt *debt);

/* ---- rows.c ---- */

/* Sends the result of a change, and sets the verdict. */
void tl_sale_report(struct tl_sale_session *s, bool dry_run, struct tl_sink *sink);

/* ---- offer.c ---- */

/* Whether the contract would deny the sale of this debt; if so, it is left out with the reason. */
bool tl_sale_is_barred(struct tl_sale_session *s, const struct tl_case *c, bool back);

/* ---- handover.c ---- */

/* Copies the data that has arrived, and the payments to the seller.  It may ask again for so long.
 */
void tl_sale_hand_over(struct tl_sale_session *s, uint32_t patience_ms);

#endif
