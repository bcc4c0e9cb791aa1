/* tl/statement_line.h -- the payments behind a monthly statement between two members.
 *
 * From rules 15 the contract stores a line with each change to a tl_statement (tl/case.h).  Both
 * members read the same lines, also those of cases that one of them no longer has.  Lines are
 * numbered from 0 in the order of recording, and never change.  Pure. */
#ifndef TL_STATEMENT_LINE_H
#define TL_STATEMENT_LINE_H

#include "tl/case.h"

enum tl_line_kind {
    TL_LINE_PAYMENT = 0,
    TL_LINE_REVERSAL = 1,
    TL_LINE_REFUND = 2,
    /* These two have only costs: the attorney's share of a payment, and what no payment has repaid.
     */
    TL_LINE_ATTORNEY_FEE = 3,
    TL_LINE_COSTS = 4,
    /* A later entry changed what earlier payments earn.  It moves no money. */
    TL_LINE_CORRECTION = 5
};
extern const struct tl_names tl_line_kind_names;

/* Amounts are negative in a reversal or refund. */
#define TL_STATEMENT_LINE_FIELDS(FIELD, T)                                                         \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, U64, leaf, UINT64_MAX, NULL) /* of the entry */                                       \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, ENUM, kind, TL_LINE_CORRECTION, &tl_line_kind_names)                                  \
    FIELD(T, BOOL, direct, 0, NULL) /* paid to somebody other than the agency */                   \
    FIELD(T, I64, amount_minor, 0, NULL)                                                           \
    FIELD(T, I64, commission_minor, 0, NULL)                                                       \
    FIELD(T, I64, costs_minor, 0, NULL)                                                            \
    FIELD(T, I32, clears_on, 0, NULL, 17, 0)   /* of its payment (tl_paid) */                      \
    FIELD(T, I64, trust_minor, 0, NULL, 17, 0) /* besides the amount: kept for the debtor */       \
    FIELD(T, U32, rate_bp, 10000, NULL, 17, 0) /* of the commission; 0: it has no single rate */
TL_DECLARE_RECORD(tl_statement_line, TL_STATEMENT_LINE_FIELDS)

/* The parts of a key of tl_key_statement. */
struct tl_statement_name {
    uint16_t currency;
    uint32_t receiver;
    uint32_t owner;
    enum tl_remit_mode mode;
    uint32_t period; /* yyyymm */
};
/* False: these bytes are not such a key. */
TL_MUST_USE bool tl_statement_name_read(struct tl_statement_name *out, struct tl_bytes key);
struct tl_state_key tl_key_statement_line(const struct tl_state_key *statement, uint32_t number);

#endif
