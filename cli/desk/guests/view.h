/* view.h -- one guest's part of its host's reporting database.
 *
 * Every guest operation finds its accounts here, and nowhere else.  A view borrows the workspace,
 * and holds nothing that needs to be freed. */
#ifndef TL_GUESTS_VIEW_H
#define TL_GUESTS_VIEW_H

#include "operations/input.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/guest_work.h"

#define TL_GUEST_PURPOSE "guest" /* in the vault's log */

struct tl_guest_view {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_why *why;
    uint32_t guest;
    bool client;
    struct tl_party_name name;
    const char *host; /* its id */
};

/* tl_guest_view_open takes the workspace's guest, and brings the database up to date. */
TL_MUST_USE enum tl_status tl_guest_view_open(struct tl_guest_view *v, struct tl_workspace *ws,
                                              struct tl_why *why);
/* The same for the host, which looks at what one of its guests has.  It updates nothing. */
struct tl_guest_view tl_guest_view_of(struct tl_workspace *ws, uint32_t guest, struct tl_why *why);

/* The columns of an account's row.  `held`: it is placed between the guest and its host now. */
#define TL_GUEST_ACCOUNT_COLUMNS                                                                   \
    TL_COLUMN("case", "account", CASE, .rank = 1),                                                 \
        TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),           \
        TL_COLUMN("name", "debtor", TEXT, .personal = true, .rank = 3),                            \
        TL_COLUMN("state", "status", WORD, .rank = 4),                                             \
        TL_COLUMN("held", "in collection", FLAG, .in = TL_IN_JSON),                                \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("placed_on", "placed", DATE), TL_COLUMN("placed_minor", "placed for", MONEY),    \
        TL_COLUMN("collected_minor", "collected", MONEY, .rank = 5),                               \
        TL_COLUMN("balance_minor", "balance", MONEY, .rank = 2),                                   \
        TL_COLUMN("ended_on", "ended", DATE, .sparse = true)

/* Shows each account as a row with those columns but `name`, the last placed first.  The visitor
 * may keep the row, and may run statements.  False ends the walk. */
struct tl_guest_visitor {
    bool (*visit)(void *host, struct tl_json *row);
    void *host;
};
TL_MUST_USE enum tl_status tl_guest_accounts_each(const struct tl_guest_view *v,
                                                  const struct tl_guest_visitor *visitor);
/* The caller's array with currency, accounts, open_accounts, placed_minor, collected_minor and
 * balance_minor. */
struct tl_json *tl_guest_totals(const struct tl_guest_view *v);

struct tl_guest_account {
    struct tl_json *row;
    const char *id; /* in hex; it borrows the row */
    bool held;
    uint16_t currency;
    int64_t placement; /* the record that began the last one; 0: none */
    /* A client has the case always, and an agency only while it holds it. */
    bool has_case;
    struct tl_case c;
    char *record;
};
/* By account number or id.  TL_ERR_NOT_FOUND has one sentence, whoever has such an account.  Free
 * the account also after a failure. */
TL_MUST_USE enum tl_status tl_guest_account_find(const struct tl_guest_view *v, const char *name,
                                                 struct tl_guest_account *out);
/* From a row with case, held and currency. */
TL_MUST_USE enum tl_status tl_guest_account_load(const struct tl_guest_view *v,
                                                 const struct tl_json *row,
                                                 struct tl_guest_account *out);
/* tl_guest_view_open, and the account that "case" names. */
TL_MUST_USE enum tl_status tl_guest_account_open(struct tl_guest_view *v,
                                                 struct tl_guest_account *out,
                                                 struct tl_workspace *ws,
                                                 const struct tl_arguments *in, struct tl_why *why);
/* TL_ERR_REFUSED unless it is held. */
TL_MUST_USE enum tl_status tl_guest_account_held(const struct tl_guest_view *v,
                                                 const struct tl_guest_account *account);
void tl_guest_account_free(struct tl_guest_account *account);

/* Shares the members of `from` that `keys` names, with blanks between them. */
void tl_guest_copy(struct tl_json *to, const struct tl_json *from, const char *keys);
bool tl_guest_is_among(const char *word, const char *words);

#endif
