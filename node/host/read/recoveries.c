/* What agencies have recovered in each tier, for the owner and for each agency itself. */
#include "inside.h"

#include "tl/api_recoveries.h"
#include "tl/tiers.h"

TL_DEFINE_RECORD(tl_recoveries_query, TL_RECOVERIES_QUERY_FIELDS)
TL_DEFINE_RECORD(tl_recovery_row, TL_RECOVERY_ROW_FIELDS)
TL_DEFINE_RECORD(tl_recovery_page, TL_RECOVERY_PAGE_FIELDS)

struct found {
    bool any;
    struct tl_recovery_name name;
};

static bool take_first(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct found *found = context;

    (void)value;
    found->any = tl_recovery_name_read(&found->name, key);
    return false;
}

/* The sums of all agencies together are nobody's row. */
static bool may_see(const struct tl_author *author, const struct tl_recovery_name *name)
{
    return name->agency != name->owner &&
           ((author->rights & TL_RIGHT_AUDIT) != 0 || name->owner == author->member ||
            tl_host_of(name->agency) == author->member);
}

static enum tl_status row_add(struct tl_overlay *state, const struct tl_recoveries_query *q,
                              const struct tl_recovery_name *name, struct tl_buf *buf,
                              struct tl_list *rows)
{
    const struct tl_recovery_name together = {name->owner, name->currency, name->tier, name->owner};
    struct tl_recovery own;
    struct tl_recovery all;
    enum tl_status st = tl_recovery_read(&own, state, name, q->month, q->months);

    if (st == TL_OK)
        st = tl_recovery_read(&all, state, &together, q->month, q->months);
    if (st == TL_OK)
        tl_list_add(rows, buf, &tl_recovery_row_record,
                    &(struct tl_recovery_row){name->owner, name->currency, name->tier, name->agency,
                                              own.debts, own.placed_minor, own.recovered_minor,
                                              tl_recovery_bp(&all)});
    return st;
}

enum tl_status tl_query_recoveries(const struct tl_readable *ledger, const struct tl_asking *asking,
                                   struct tl_buf *out)
{
    const struct tl_state_key to = {{TL_STATE_RECOVERY + 1}, 1};
    struct tl_state_key from = {{TL_STATE_RECOVERY}, 1};
    struct tl_overlay *state = tl_chain_state(ledger->chain);
    struct tl_buf buf = query_list(ledger);
    struct tl_recovery_page page = {0};
    struct tl_recoveries_query q;
    enum tl_status st = tl_record_decode(&tl_recoveries_query_record, &q, asking->request->body);

    if (st == TL_OK && (q.months == 0 || q.months > TL_TIER_MONTHS_MAX))
        st = TL_ERR_USAGE;
    while (st == TL_OK && page.rows.count < TL_API_PAGE_MAX) {
        struct found found = {0};

        st = tl_overlay_scan(state, tl_state_key_bytes(&from), tl_state_key_bytes(&to), take_first,
                             &found);
        if (st != TL_OK || !found.any)
            break;
        from = tl_key_recovery(&found.name, UINT32_MAX); /* past this agency's months */
        if (!may_see(asking->author, &found.name))
            continue;
        if (q.skip != 0)
            q.skip--;
        else
            st = row_add(state, &q, &found.name, &buf, &page.rows);
    }
    if (st == TL_OK)
        tl_record_write(&tl_recovery_page_record, &page, out);
    return st;
}
