/* Averages what came into a debtor's accounts, and what left them. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "connectors/exact_json.h"

#include "tl/basics.h"

#include <stdlib.h>
#include <strings.h>

#define MONTH_S     (INT64_C(30) * TL_DAY_S)
#define MONTHS      3
#define TRANSFER_S  (INT64_C(6) * TL_DAY_S)
#define STALE_S     (INT64_C(7) * TL_DAY_S)
#define TIMEOUT_MS  20000u
#define ENTRIES_MAX 20000u

struct flow_entry {
    int64_t minor; /* 0: it is half of a transfer */
    int64_t time_s;
    size_t account;
    bool refund; /* it lowers the spending, and is no income */
};
struct flow_entries {
    struct flow_entry *item;
    size_t count;
    size_t cap;
};

/* The token is the debtor's input, and so is the access URL that it leads to. */
static enum tl_status check_host(const char *url, const char *hosts, struct tl_why *why)
{
    const char *host = strstr(url, "://") + 3;
    size_t len = strcspn(host, "@/");

    if (host[len] == '@')
        host += len + 1u;
    len = strcspn(host, "/");
    for (size_t each; *hosts != '\0'; hosts += each + (hosts[each] != '\0')) {
        each = strcspn(hosts, " ,");
        if (each == len && len > 0 && strncasecmp(hosts, host, len) == 0)
            return TL_OK;
    }
    return tl_why_set(why, TL_ERR_USAGE, "the token is for a server that is not listed");
}

static bool is_refund(const char *description)
{
    for (const char *at = description; *at != '\0'; at++)
        if (strncasecmp(at, "refund", 6) == 0 || strncasecmp(at, "return", 6) == 0)
            return true;
    return false;
}

static bool read_account(struct flow_entries *all, const struct tl_json *account, size_t place,
                         uint16_t currency)
{
    /* A link to the bank that has stalled leaves the latest weeks out, and reports no error. */
    if (tl_json_get_int_or(account, "balance-date", tl_now_s()) < tl_now_s() - STALE_S)
        return false;
    TL_EACH_ITEM (one, tl_json_get(account, "transactions")) {
        struct flow_entry entry = {.time_s = tl_json_get_int(one, "posted"), .account = place};

        if (tl_json_get_bool(one, "pending") || entry.time_s < tl_now_s() - MONTHS * MONTH_S)
            continue;
        if (all->count == ENTRIES_MAX ||
            !tl_exact_amount(tl_json_get(one, "amount"), currency, &entry.minor) ||
            entry.minor > TL_AMOUNT_MAX || entry.minor < -TL_AMOUNT_MAX)
            return false;
        entry.refund = is_refund(tl_json_get_str(one, "description"));
        TL_APPEND(all->item, all->count, all->cap, entry);
    }
    return true;
}

static int by_size(const void *one, const void *other)
{
    const struct flow_entry *a = one;
    const struct flow_entry *b = other;

    if (llabs(a->minor) != llabs(b->minor))
        return llabs(a->minor) < llabs(b->minor) ? -1 : 1;
    return a->time_s < b->time_s ? -1 : a->time_s > b->time_s;
}

/* Paying off a card, or saving, is neither income nor spending. */
static void drop_transfers(struct flow_entries *all)
{
    struct flow_entry *const end = all->item + all->count;

    qsort(all->item, all->count, sizeof *all->item, by_size);
    for (struct flow_entry *a = all->item; a < end; a++)
        for (struct flow_entry *b = a + 1;
             b < end && a->minor != 0 && llabs(b->minor) <= llabs(a->minor) &&
             b->time_s - a->time_s <= TRANSFER_S;
             b++)
            if (b->minor == -a->minor && b->account != a->account)
                a->minor = b->minor = 0;
}

/* A bank may give less than three months. */
static struct tl_monthly_flow average(const struct flow_entries *all)
{
    struct tl_monthly_flow flow = {0};
    int64_t months = 1;

    for (const struct flow_entry *e = all->item; e < all->item + all->count; e++) {
        while (months < MONTHS && e->time_s < tl_now_s() - months * MONTH_S)
            months++;
        if (e->minor > 0 && !e->refund)
            flow.income_minor += e->minor;
        else
            flow.spending_minor -= e->minor;
    }
    if (flow.spending_minor < 0)
        flow = (struct tl_monthly_flow){flow.income_minor - flow.spending_minor, 0};
    return (struct tl_monthly_flow){flow.income_minor / months, flow.spending_minor / months};
}

static enum tl_status read_set(const struct tl_json *set, uint16_t currency,
                               struct tl_monthly_flow *out, struct tl_why *why)
{
    struct flow_entries all = {.item = NULL};
    char errors[TL_SIMPLEFIN_ERRORS_TEXT];
    size_t place = 0;
    bool whole;

    tl_simplefin_errors(errors, set);
    whole = errors[0] == '\0';
    TL_EACH_ITEM (account, tl_json_get(set, "accounts"))
        if (tl_exact_currency(tl_json_get_str(account, "currency")) == currency)
            whole = whole && read_account(&all, account, place++, currency);
    whole = whole && all.count > 0;
    if (whole) {
        drop_transfers(&all);
        *out = average(&all);
    }
    tl_mem_free_wiped(all.item, all.count * sizeof *all.item);
    return whole ? TL_OK : tl_why_set(why, TL_ERR_NOT_FOUND, "the accounts cannot all be read");
}

enum tl_status tl_simplefin_monthly_flow(const char *token, const char *hosts, uint16_t currency,
                                         struct tl_monthly_flow *out, struct tl_why *why)
{
    char url[TL_SIMPLEFIN_URL];
    char access[TL_SIMPLEFIN_URL];
    char query[80];
    struct tl_json *set = NULL;
    enum tl_status status = tl_simplefin_token_read(url, token, why);

    TL_FORMAT(query, "start-date=%" PRId64 "&end-date=%" PRId64, tl_now_s() - MONTHS * MONTH_S,
              tl_now_s());
    if (status == TL_OK)
        status = check_host(url, hosts, why);
    if (status == TL_OK)
        status = tl_simplefin_access(access, url, TIMEOUT_MS, why);
    if (status == TL_OK)
        status = check_host(access, hosts, why);
    if (status == TL_OK)
        status = tl_simplefin_get(access, query, TIMEOUT_MS, &set, why);
    if (status == TL_OK)
        status = read_set(set, currency, out, why);
    tl_json_free(set);
    tl_wipe(url, sizeof url);
    tl_wipe(access, sizeof access);
    return status;
}
