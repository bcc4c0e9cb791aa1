/* private.h -- what only the files of reports/remittance share. */
#ifndef TL_REPORTS_REMITTANCE_PRIVATE_H
#define TL_REPORTS_REMITTANCE_PRIVATE_H

#include "records/guests.h"
#include "report/balances.h"
#include "workspace/inside.h"

#include "tl/remittance.h"
#include "tl/statement_line.h"
#include "tl/trust.h"

/* remittance: the parts of tl/remittance.h. */

/* One run.  `balances` has only the statements that the request selects. */
struct tl_month_end {
    struct tl_workspace *ws;
    struct tl_client *client;
    const struct tl_remittance_request *request;
    struct tl_balances balances;
    uint32_t self;
    bool with_all;   /* the request says so */
    uint32_t period; /* yyyymm */
    struct tl_why *why;
};

/* record.c: writes the entries that the request asks for, and waits until they are final. */
TL_MUST_USE enum tl_status tl_month_end_record(const struct tl_month_end *m);
/* record.c: reads an amount that a person typed into `field`.  It is not negative. */
TL_MUST_USE enum tl_status tl_month_amount(const char *text, uint16_t currency, const char *field,
                                           int64_t *minor, struct tl_why *why);
/* month_end.c: reads 2026-03 as yyyymm. */
TL_MUST_USE enum tl_status tl_remit_month_read(const char *text, uint32_t *period,
                                               struct tl_why *why);

/* statement.c: shows the lines of a statement.  The visitor must not ask the node. */
struct tl_line_visitor {
    enum tl_status (*visit)(void *host, const struct tl_statement_line *line);
    void *host;
};
TL_MUST_USE enum tl_status tl_month_lines(struct tl_client *client, const struct tl_month *at,
                                          const struct tl_line_visitor *visitor,
                                          struct tl_why *why);
/* statement.c: sends the whole result. */
TL_MUST_USE enum tl_status tl_month_end_send(const struct tl_month_end *m, struct tl_sink *sink);

/* trust.c: the parts of tl/trust.h.  Failures of the databases stay in their handles. */

/* Money of one case: positive as the ledger has it, negative as the bank has it. */
struct tl_trust_item {
    struct tl_id id;
    int64_t minor;
};

/* What settling one statement takes out of the account. */
struct tl_trust_payout {
    char about[TL_GUEST_NAME_TEXT + 16];
    int64_t minor[2]; /* to the client, and to the agency */
    int32_t after;    /* its month's last day */
    int32_t settled_on;
};

struct tl_trust {
    struct tl_workspace *ws;
    const struct tl_trust_request *request;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_balances balances;
    uint32_t self;
    uint32_t period;
    uint16_t currency;
    int32_t first; /* the month's days */
    int32_t last;
    struct tl_json *head;
    struct tl_json *kept; /* rows of the register */
    struct tl_json *owed;
    struct tl_json *differences;
    struct tl_json *clients;
    char account[96];   /* "": all bank entries */
    int32_t files_from; /* the first day of its files; TL_DATE_NONE: none reach the month */
    struct tl_trust_item *item;
    size_t items;
    size_t item_cap;
    struct tl_trust_payout *payout;
    size_t payouts;
    size_t payout_cap;
    struct tl_why *why;
};

/* ---- trust_bank.c ---- */

/* Adds a row unless the amount is 0, and lends it.  `about` may be NULL. */
struct tl_json *tl_trust_row(const struct tl_trust *t, struct tl_json *rows, const char *what,
                             const char *about, int64_t minor);
void tl_trust_item_add(struct tl_trust *t, const struct tl_id *id, int64_t minor);
/* Sets `account` and `files_from`, and "bank_minor" if the files have the balance. */
TL_MUST_USE enum tl_status tl_trust_bank_open(struct tl_trust *t);
/* Adds the differences that the files explain.  Returns the money that waits in the inbox. */
int64_t tl_trust_bank_explain(struct tl_trust *t);

#endif
