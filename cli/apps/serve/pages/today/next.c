/* Serves a collector the next account, or says why there is none. */
#include "today.h"

#include "tl/entry.h"

#define COLLECTOR_TEXT 32u

static const char *collector_of(char out[COLLECTOR_TEXT], const struct tl_page *page)
{
    TL_FORMAT_INTO(out, COLLECTOR_TEXT, "staff %" PRId64, page->me.id);
    return out;
}

bool tl_desk_add_claim(struct tl_page *page)
{
    struct tl_next_account account = {.found = false};
    char collector[COLLECTOR_TEXT];
    struct tl_why why = {0};

    if ((page->can & TL_CAN_COLLECT) != 0 &&
        !tl_page_is_ok(
            page, tl_next_claimed(page->ws, collector_of(collector, page), &account, &why), &why))
        return false;
    if (!account.found)
        return true;
    tl_json_set(page->data, "claim",
                TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(account.case_id.b, TL_ID_BYTES))),
                          TL_TREE("until", tl_say_clock(account.until_s))));
    return true;
}

void tl_desk_next(struct tl_page *page)
{
    if (tl_desk_add_claim(page))
        tl_desk_show(page, "today", "next", "Next account");
}

static struct tl_json *none_of(const struct tl_next_account *account)
{
    struct tl_json *none = tl_json_object();
    const struct {
        const char *key;
        uint64_t count;
    } counts[] = {{"outside_hours", account->outside_hours}, {"with_others", account->with_others},
                  {"assigned", account->assigned},           {"skipped", account->skipped},
                  {"exported", account->exported},           {"blocked", account->blocked}};
    bool any = false;

    for (size_t i = 0; i < TL_COUNT(counts); i++) {
        tl_json_set(none, counts[i].key, tl_desk_count((int64_t)counts[i].count, "call", "calls"));
        any = any || counts[i].count > 0;
    }
    TL_SET(none, TL_BOOL("any", any), TL_BOOL("unfinished", account->more),
           TL_TREE("reason", tl_desk_cause(account->reason)));
    if (account->opens_s != 0)
        tl_json_set(none, "opens", tl_say_time(account->opens_s));
    return none;
}

void tl_desk_next_take(struct tl_page *page)
{
    char collector[COLLECTOR_TEXT];
    const struct tl_next_request request = {.survey = tl_desk_survey(page),
                                            .collector = collector_of(collector, page),
                                            .ref = tl_page_ref(page)};
    struct tl_next_account account;
    struct tl_why why = {0};

    if (request.survey == NULL) {
        tl_desk_next(page);
        return;
    }
    if (!tl_page_is_ok(page, tl_next_take(page->ws, &request, &account, &why), &why))
        return;
    if (!account.found) {
        tl_json_set(page->data, "none", none_of(&account));
        tl_desk_show(page, "today", "next", "Next account");
        return;
    }
    tl_page_go(page, "/cases/%s?from=next", TL_ID_TEXT(&account.case_id));
}

void tl_desk_next_release(struct tl_page *page)
{
    char collector[COLLECTOR_TEXT];
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_next_release(page->ws, collector_of(collector, page), &why), &why))
        return;
    tl_page_notice(page, "the account is back in the queue");
    tl_page_go(page, "/");
}
