/* tl/api_recoveries.h -- RECOVERIES: how much agencies have recovered in each tier (tl/tiers.h).
 *
 * The answer has the figures that are in force in `month`, over so many months.  A key gets the
 * rows in which its member is the owner or the agency, and with AUDIT all rows.  So an agency
 * learns its own figures and the rate of all agencies together, but no amount of a competitor.
 *
 * Pure. */
#ifndef TL_API_RECOVERIES_H
#define TL_API_RECOVERIES_H

#include "tl/api.h"

/* A page of TL_API_PAGE_MAX rows may have a next one: `skip` is the number of rows before it. */
#define TL_RECOVERIES_QUERY_FIELDS(FIELD, T)                                                       \
    FIELD(T, U32, month, 9999u * 12u + 11u, NULL)                                                  \
    FIELD(T, U8, months, UINT8_MAX, NULL)                                                          \
    FIELD(T, U32, skip, UINT32_MAX, NULL)
#define TL_RECOVERY_ROW_FIELDS(FIELD, T)                                                           \
    FIELD(T, U32, owner, TL_PARTY_LAST, NULL)                                                      \
    FIELD(T, U16, currency, 999, NULL)                                                             \
    FIELD(T, U64, tier, UINT64_MAX, NULL)                                                          \
    FIELD(T, U32, agency, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, U64, debts, UINT64_MAX, NULL)                                                         \
    FIELD(T, I64, placed_minor, 0, NULL)                                                           \
    FIELD(T, I64, recovered_minor, 0, NULL)                                                        \
    FIELD(T, U32, average_bp, UINT32_MAX, NULL)
#define TL_RECOVERY_PAGE_FIELDS(FIELD, T)                                                          \
    FIELD(T, LIST, rows, TL_API_PAGE_MAX, &tl_recovery_row_record)

TL_DECLARE_RECORD(tl_recoveries_query, TL_RECOVERIES_QUERY_FIELDS)
TL_DECLARE_RECORD(tl_recovery_row, TL_RECOVERY_ROW_FIELDS)
TL_DECLARE_RECORD(tl_recovery_page, TL_RECOVERY_PAGE_FIELDS)

#endif
