/* Averages what came into a debtor's accounts, and what left them. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/url.h"
#include "connectors/exact_json.h"

#include "tl/basics.h"

#include <stdlib.h>
#include <strings.h>

#define MONTH_S     (INT64_C(30) * TL_DAY_S)
#define MONTHS      3
#define TRANSFER_S  (INT64_C(6) * TL_DAY_S)
#define STALE_S     (INT64_C(7) * TL_DAY_S)
#define YEAR_S      (INT64_C(365) * TL_DAY_S)
#define SLIP_S      (INT64_C(4) * TL_DAY_S) /* by which a weekend and a holiday move a payday */
#define CLAIM_MS    20000u
#define ENTRIES_MAX 20000u

struct flow_entry {
    int64_t minor; /* 0: it is half of a transfer */
    int64_t time_s;
    size_t account;
    const char *description; /* borrowed from the answer */
    bool refund;             /* it lowers the spending, and is not income */
};
struct flow_entries {
    struct flow_entry *item;
    size_t count;
    size_t cap;
};

/* The token is the debtor's input, and so is the access URL that it leads to. */
static enum tl_status check_host(const char *url, const char *hosts, struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(url);

    for (size_t each; *hosts != '\0'; hosts += each + (hosts[each] != '\0')) {
        each = strcspn(hosts, " ,");
        if (each == server.len && each > 0 &&
            strncasecmp(hosts, (const char *)server.ptr, each) == 0)
            return TL_OK;
    }
    return tl_why_set(why, TL_ERR_USAGE, "the token is for a server that is not listed");
}

static bool is_refund(const char *description)
{
    return tl_text_holds(description, "refund") || tl_text_holds(description, "return");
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
        entry.description = tl_json_get_str(one, "description");
        entry.refund = is_refund(entry.description);
        TL_APPEND(all->item, all->count, all->cap, entry);
    }
    return true;
}

TL_ORDER(by_size, struct flow_entry, TL_COMPARE(llabs(a->minor), llabs(b->minor)), TL_ASC(time_s));

/* Paying off a card, or saving, is neither income nor spending. */
static void drop_transfers(struct flow_entries *all)
{
    struct flow_entry *const end = all->item + all->count;

    TL_SORT(all->item, all->count, by_size);
    for (struct flow_entry *a = all->item; a < end; a++)
        for (struct flow_entry *b = a + 1;
             b < end && a->minor != 0 && llabs(b->minor) <= llabs(a->minor) &&
             b->time_s - a->time_s <= TRANSFER_S;
             b++)
            if (b->minor == -a->minor && b->account != a->account)
                a->minor = b->minor = 0;
}

static int sign_of(int64_t number)
{
    return (number > 0) - (number < 0);
}

/* A payer's description differs only in its dates and references. */
static int by_series(const struct flow_entry *a, const struct flow_entry *b)
{
    const char *x = a->description;
    const char *y = b->description;

    if (a->account != b->account)
        return a->account < b->account ? -1 : 1;
    if (sign_of(a->minor) != sign_of(b->minor))
        return a->minor < b->minor ? -1 : 1;
    for (;; x++, y++) {
        x += strspn(x, "0123456789");
        y += strspn(y, "0123456789");
        if (*x != *y || *x == '\0')
            return (uint8_t)*x - (uint8_t)*y;
    }
}

TL_ORDER(by_series_and_time, struct flow_entry, by_series(a, b), TL_ASC(time_s));

/* The entries keep that rhythm from `since_s` until now. */
static bool comes_every(const struct flow_entry *series, int64_t count, int64_t period_s,
                        int64_t since_s)
{
    for (int64_t i = 1; i < count; i++)
        if (llabs(series[i].time_s - series[0].time_s - i * period_s) > SLIP_S)
            return false;
    return count > 1 && series[0].time_s - since_s <= period_s + SLIP_S &&
           tl_now_s() - series[count - 1].time_s <= period_s + SLIP_S;
}

/* Ninety days hold six or seven paychecks of two weeks, and two or three rents.  So what comes
 * regularly counts by its rhythm. */
static int64_t monthly_of(const struct flow_entry *series, int64_t count, int64_t months)
{
    static const int64_t times_a_year[] = {52, 26, 24, 12};
    const int64_t span_s = series[count - 1].time_s - series[0].time_s;
    int64_t least_miss_s = INT64_MAX;
    int64_t times = 0;
    int64_t sum = 0;

    for (int64_t i = 0; i < count; i++)
        sum += series[i].minor;
    for (size_t i = 0; i < TL_COUNT(times_a_year); i++) {
        const int64_t period_s = YEAR_S / times_a_year[i];
        const int64_t miss_s = llabs(span_s - (count - 1) * period_s);

        if (miss_s < least_miss_s &&
            comes_every(series, count, period_s, tl_now_s() - months * MONTH_S)) {
            least_miss_s = miss_s;
            times = times_a_year[i];
        }
    }
    return times != 0 ? sum / count * times / 12 : sum / months;
}

/* A bank may give less than three months. */
static int64_t months_of(const struct flow_entries *all)
{
    int64_t months = 1;

    for (const struct flow_entry *e = all->item; e < all->item + all->count; e++)
        while (months < MONTHS && e->time_s < tl_now_s() - months * MONTH_S)
            months++;
    return months;
}

static struct tl_monthly_flow average(struct flow_entries *all)
{
    const struct flow_entry *const end = all->item + all->count;
    const int64_t months = months_of(all);
    struct tl_monthly_flow flow = {0};

    TL_SORT(all->item, all->count, by_series_and_time);
    for (const struct flow_entry *from = all->item, *to = from; from < end; from = to) {
        while (to < end && by_series(from, to) == 0)
            to++;
        if (from->minor > 0 && !from->refund)
            flow.income_minor += monthly_of(from, to - from, months);
        else
            flow.spending_minor -= monthly_of(from, to - from, months);
    }
    return flow.spending_minor < 0
               ? (struct tl_monthly_flow){flow.income_minor - flow.spending_minor, 0}
               : flow;
}

static enum tl_status read_set(const struct tl_json *set, uint16_t currency,
                               struct tl_monthly_flow *out, struct tl_why *why)
{
    struct flow_entries all = {.item = NULL};
    size_t place = 0;
    bool whole = true;

    /* An error may be about a bank whose accounts are missing altogether. */
    TL_EACH_ITEM (error, tl_json_get(set, "errlist"))
        whole = whole && tl_json_has_str(error, "code", "gen.api");
    TL_EACH_ITEM (account, tl_json_get(set, "accounts"))
        if (tl_exact_currency(tl_json_get_str(account, "currency")) == currency)
            whole = whole && tl_simplefin_is_sound(set, account) &&
                    read_account(&all, account, place++, currency);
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
    const int64_t now_s = tl_now_s();
    char url[TL_SIMPLEFIN_URL];
    char access[TL_SIMPLEFIN_URL];
    char query[80];
    struct tl_json *set = NULL;
    enum tl_status status = tl_simplefin_token_read(url, token, why);

    TL_FORMAT(query, "version=2&start-date=%" PRId64 "&end-date=%" PRId64, now_s - MONTHS * MONTH_S,
              now_s);
    if (status == TL_OK)
        status = check_host(url, hosts, why);
    if (status == TL_OK)
        status = tl_simplefin_access(access, url, CLAIM_MS, why);
    if (status == TL_OK)
        status = check_host(access, hosts, why);
    if (status == TL_OK)
        status = tl_simplefin_get(access, query, TL_SIMPLEFIN_TIMEOUT_MS, &set, why);
    if (status == TL_OK)
        status = read_set(set, currency, out, why);
    tl_json_free(set);
    tl_wipe(url, sizeof url);
    tl_wipe(access, sizeof access);
    return status;
}
