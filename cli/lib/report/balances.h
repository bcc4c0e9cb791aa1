/* balances.h -- what the members' accounts come to in an audited ledger.
 *
 * Accounts and monthly statements stand in the state, not in a member's cases, so no book has them.
 * Ownership: tl_balances_free. */
#ifndef TL_BALANCES_H
#define TL_BALANCES_H

#include "call/old.h"
#include "tl/books.h"

#include "replay/past.h"

/* A month between whoever received money and an owner. */
struct tl_month {
    uint16_t currency;
    uint8_t receiver;
    uint8_t owner;
    enum tl_remit_mode mode;
    uint32_t period; /* yyyymm */
    struct tl_statement sums;
};

struct tl_balances {
    struct tl_genesis_file genesis;
    struct tl_genesis names; /* of the epoch at the height: also who came later */
    char *plan;              /* memory of them, after epoch 0 */
    struct tl_past_point point;
    struct tl_account *account; /* by currency, account, member */
    size_t accounts;
    size_t account_cap;
    struct tl_month *statement; /* by currency, receiver, owner, mode, month */
    size_t statements;
    size_t statement_cap;
    bool unreadable; /* a record did not decode, and the read failed */
};

/* tl_balances_read walks the ledger the options name; it has said why on failure. */
TL_MUST_USE enum tl_status tl_balances_read(struct tl_balances *balances,
                                            const struct tl_args *args);
void tl_balances_free(struct tl_balances *balances);
/* A member's id in `out`. */
void tl_balances_member(const struct tl_balances *balances, uint32_t member,
                        char out[TL_MEMBER_ID_MAX + 1]);

#endif
