/* daybook.h -- every change in the member's receivables, on the day that the books count it.
 *
 * While a month is open, its lines are the ledger's postings, on their own dates.  Closing it
 * stores them in the member's records.  From then on, whatever the ledger says differently about
 * that month is a further line, on a later day.  So a closed month never changes, and the
 * lines of a case always add up to its net balance.
 *
 * Failures stay in the two databases: ask tl_daybook_status.  One thread. */
#ifndef TL_DAYBOOK_H
#define TL_DAYBOOK_H

#include "records/records.h"
#include "reporting/casebook.h"

#include "tl/workspace.h"

/* The numbers of both are stored. */
enum tl_daybook_kind {
    TL_DAYBOOK_OTHER = 0,
    TL_DAYBOOK_INVOICE = 1, /* less what was paid before the debt came to the member */
    TL_DAYBOOK_CHARGE = 2,
    TL_DAYBOOK_PAYMENT = 3,
    TL_DAYBOOK_RETURN = 4,
    TL_DAYBOOK_REFUND = 5,
    TL_DAYBOOK_CREDIT = 6,
    TL_DAYBOOK_WRITE_OFF = 7,
    TL_DAYBOOK_FORGIVEN = 8,
    TL_DAYBOOK_RECOVERY = 9, /* a loss that is taken back, so that a payment can cover it */
    TL_DAYBOOK_UNEXPLAINED = 10,
    TL_DAYBOOK_TRANSFER = 11 /* the debt was sold, or has left the agency */
};
#define TL_DAYBOOK_KINDS 12u

/* What a line changes in an earlier one. */
enum tl_daybook_change {
    TL_DAYBOOK_NEW = 0,
    TL_DAYBOOK_AMOUNT = 1,
    TL_DAYBOOK_FEE = 2,
    TL_DAYBOOK_MATCH = 3 /* only its deposit or routes */
};

/* Texts are never NULL, and live until the visitor returns. */
struct tl_daybook_line {
    int32_t day;
    int32_t dated; /* the day that it belongs to; before `day` if that month was closed */
    int64_t leaf;
    const char *case_id;
    const char *posting; /* its kind in that table */
    /* The aging counts a debt that has left on no day, so each of its lines has an opposite. */
    bool offset;
    enum tl_daybook_kind kind;
    enum tl_daybook_change change;
    uint16_t currency;
    int64_t amount_minor; /* the change in the net balance, so a payment is below zero */
    int64_t fee_minor;    /* what the member's bank or processor took */
    const char *method;
    const char *member; /* who received or paid the money */
    const char *reference;
    const char *deposit;
    const char *routes;
};
typedef void tl_daybook_visit(void *host, const struct tl_daybook_line *line);

struct tl_daybook {
    struct tl_casebook *book;
    struct tl_records *records;
    int32_t closed_through; /* the last day of the last closed month; or TL_DATE_MIN - 1 */
};

/* tl_daybook_open updates the reporting database.  The workspace keeps both databases. */
TL_MUST_USE enum tl_status tl_daybook_open(struct tl_daybook *daybook, struct tl_workspace *ws,
                                           struct tl_why *why);
/* The same with a reporting database that this operation has updated already. */
TL_MUST_USE enum tl_status tl_daybook_open_on(struct tl_daybook *daybook, struct tl_workspace *ws,
                                              struct tl_casebook *book, struct tl_why *why);
TL_MUST_USE enum tl_status tl_daybook_status(const struct tl_daybook *daybook, struct tl_why *why);
bool tl_daybook_has_closed(const struct tl_daybook *daybook);

struct tl_daybook_query {
    int32_t since;
    int32_t until;
    bool money; /* only the postings of money and of losses */
};
/* tl_daybook_each shows the lines of those days, in no particular order. */
void tl_daybook_each(const struct tl_daybook *daybook, const struct tl_daybook_query *query,
                     tl_daybook_visit *visit, void *host);

/* interest.c: the interest that a case has earned by the end of days[index], and that no line has
 * yet.  The days rise.  Amounts of zero are left out. */
struct tl_daybook_interest {
    size_t index;
    const char *case_id;
    uint16_t currency;
    int64_t amount_minor;
};
typedef void tl_daybook_interest_visit(void *host, const struct tl_daybook_interest *interest);
void tl_daybook_interest_each(const struct tl_daybook *daybook, const int32_t *days, size_t count,
                              tl_daybook_interest_visit *visit, void *host);

/* calendar.c */
int32_t tl_month_first(int32_t day);
int32_t tl_month_last(int32_t day);
/* Gives the caller the day before `since`, the last day of each month up to `until`, and `until`.
 */
int32_t *tl_month_ends(int32_t since, int32_t until, size_t *count);

#endif
