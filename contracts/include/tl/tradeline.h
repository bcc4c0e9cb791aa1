/* tl/tradeline.h -- what a member that furnished a debt may still see and do after custody.
 *
 * A furnisher must correct what it told the bureaus (15 USC 1681s-2(a)(2)) and investigate their
 * disputes (1681s-2(b)), also when the debt has left it.  From rules 15 on a case records whose
 * tradelines stand at the bureaus (`tradelines`), and which of them report the debt as paid and are
 * still right (`tradelines_closed`).  Every other tradeline needs one more report.
 *
 * Results are sets with one bit for each member.  Pure. */
#ifndef TL_TRADELINE_H
#define TL_TRADELINE_H

#include "tl/case.h"

/* tl_tradeline_paid: the debt is paid or settled. */
bool tl_tradeline_paid(const struct tl_case *c);
/* tl_tradeline_disputed: a dispute about a credit report is open, direct or from a bureau. */
bool tl_tradeline_disputed(const struct tl_case *c);
/* tl_tradeline_status_paid: this Metro 2 account status reports a paid account. */
bool tl_tradeline_status_paid(uint8_t account_status);

/* tl_tradeline_former: the members without custody that owe the bureaus a report.  They keep the
 * consumer's personal data, for credit reporting only. */
uint32_t tl_tradeline_former(const struct tl_case *c);
/* tl_tradeline_parties: those of them that must read the case to make that report.  A deletion
 * after a recall, a return or a sale needs nothing of it, so the next holder's work stays hidden.
 */
uint32_t tl_tradeline_parties(const struct tl_case *c);
/* tl_tradeline_admits: that member may record an entry of this type without custody. */
bool tl_tradeline_admits(const struct tl_case *c, uint32_t member, uint16_t type);

/* A furnisher's finding of fraud holds the debt like a bureau's block, but no bureau can lift it.
 * So it is in the case's `holds`, and not in its `fact_holds`. */
static inline uint32_t tl_tradeline_fraud_hold(const struct tl_case *c)
{
    return c->fraud_by != 0 ? UINT32_C(1) << TL_HOLD_IDTHEFT_BLOCK : 0;
}

/* tl_tradeline_barred: a bureau's dispute deleted the item, and that party has not certified it. */
static inline bool tl_tradeline_barred(const struct tl_case *c, uint32_t party)
{
    return (c->barred & tl_host_bit(party)) != 0;
}

#endif
