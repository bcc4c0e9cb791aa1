/* inside.h -- what the files that answer from a ledger share. */
#ifndef TL_HOST_READ_INSIDE_H
#define TL_HOST_READ_INSIDE_H

#include "tl/contract.h"
#include "tl/readable.h"

/* Lists are gathered in scratch2 and copied when their record is written. */
static inline struct tl_buf query_list(const struct tl_readable *ledger)
{
    return tl_buf(ledger->scratch2, TL_API_PAGE_BYTES);
}

static inline uint32_t query_limit(uint16_t asked)
{
    return asked == 0 || asked > TL_API_PAGE_MAX ? TL_API_PAGE_MAX : asked;
}

/* ERASURES: the record of one case's personal data, or of all that are being erased. */
enum tl_status tl_query_erasures(const struct tl_readable *ledger, const struct tl_asking *asking,
                                 struct tl_buf *out);
/* STATEMENTS: months between members, and their payments. */
enum tl_status tl_query_statements(const struct tl_readable *ledger, const struct tl_asking *asking,
                                   struct tl_buf *out);
/* RECOVERIES: what agencies have recovered in each tier. */
enum tl_status tl_query_recoveries(const struct tl_readable *ledger, const struct tl_asking *asking,
                                   struct tl_buf *out);
/* POLICIES: a page of policies, whose they are, and state rule tables. */
enum tl_status tl_query_policies(const struct tl_readable *ledger, struct tl_bytes body,
                                 struct tl_buf *out);

#endif
