/* late_fixes.h -- bits of tl_facets.fixes beside enum tl_law_fix, which only the judges read. */
#ifndef TL_LAW_LATE_FIXES_H
#define TL_LAW_LATE_FIXES_H

/* A policy's charge-off does not contradict the creditor's earlier one. */
#define TL_LAW_FIX_CHARGE_OFF (1u << 4)
/* Contacts on a joint debt are always counted: a debtor's own state may have a cap. */
#define TL_LAW_FIX_JOINT (1u << 5)
/* A block for identity theft stops debits and demands, whatever the policy says. */
#define TL_LAW_FIX_THEFT (1u << 12)
/* Nobody collects on the case of a debt that was sold. */
#define TL_LAW_FIX_SOLD (1u << 13)

#endif
