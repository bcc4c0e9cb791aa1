/* Compares a host's file with what the guest has seen before. */
#include "follower.h"

#include "base/mem.h"
#include "base/today.h"

#include "tl/case.h"

static void see(void *host, const struct tl_json *line)
{
    struct tl_follow_news *news = host;
    const struct tl_json *account = tl_json_get(line, "account");
    const struct tl_json *chain = tl_json_get(line, "chain");

    if (tl_json_get(line, "record") != NULL)
        tl_json_add(news->records, tl_json_keep(tl_json_get(line, "record")));
    else if (tl_json_get(line, "checkpoint") != NULL)
        TL_SHORTEN(news->root, "%s", tl_json_get_str(line, "root"));
    else if (tl_json_get(line, "growth") != NULL || tl_json_get(line, "statement") != NULL)
        return;
    else if (chain != NULL)
        tl_json_set(news->chains, tl_json_get_str(chain, "case"), tl_json_keep(chain));
    else if (tl_json_get(line, "witnessed") != NULL)
        tl_json_add(news->witnessed, tl_json_str(tl_json_get_str(line, "witnessed")));
    else if (account != NULL)
        tl_json_set(news->accounts, tl_json_get_str(account, "case"), tl_json_keep(account));
    news->pruned += tl_json_get_int(account, "pruned") > 0;
}

enum tl_status tl_follow_news_read(struct tl_follow_news *news, FILE *from,
                                   struct tl_guest_file_trust trust, struct tl_why *why)
{
    *news = (struct tl_follow_news){.records = tl_json_array(),
                                    .chains = tl_json_object(),
                                    .accounts = tl_json_object(),
                                    .witnessed = tl_json_array()};
    trust.see = see;
    trust.host = news;
    return tl_guest_file_check(from, &trust, &news->facts, why);
}

void tl_follow_news_free(struct tl_follow_news *news)
{
    tl_json_free(news->facts);
    tl_json_free(news->records);
    tl_json_free(news->chains);
    tl_json_free(news->accounts);
    tl_json_free(news->witnessed);
    *news = (struct tl_follow_news){.facts = NULL};
}

/* ---- chains ---- */

/* The links come newest first, and may repeat some that `known` has. */
static bool leads_to(const struct tl_json *known, const struct tl_json *chain)
{
    const struct tl_json *links = tl_json_get(chain, "links");
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_hash history;
    struct tl_hash leaf;

    if (!tl_unhex(history.b, sizeof history.b, tl_json_get_str(known, "history")))
        return false;
    for (size_t i = tl_json_count(links); i-- > 0;) {
        const struct tl_json *link = tl_json_at(links, i);

        if (!tl_unhex(leaf.b, sizeof leaf.b, tl_json_get_str(link, "hash")))
            return false;
        if (tl_json_get_int(link, "leaf") > tl_json_get_int(known, "last"))
            tl_case_history_add(&history, (uint64_t)tl_json_get_int(link, "leaf"), &leaf);
    }
    tl_hex(hex, tl_bytes(history.b, sizeof history.b));
    return tl_json_has_str(chain, "history", hex);
}

/* A case that is new to the guest begins with its proven state. */
int64_t tl_follow_chains(struct tl_json *cases, const struct tl_follow_news *news,
                         struct tl_json *broken)
{
    int64_t unproven = 0;

    TL_EACH_MEMBER (known, cases)
        if (!tl_json_get_bool(known.value, "ended") && tl_json_get(news->chains, known.key) == NULL)
            tl_json_add(broken, tl_json_str(known.key));
    TL_EACH_MEMBER (chain, news->chains) {
        const struct tl_json *known = tl_json_get(cases, chain.key);

        if (tl_json_get_chars(chain.value, "history") == NULL ||
            tl_json_get(chain.value, "links") == NULL)
            unproven++;
        else if (tl_json_get_chars(known, "history") != NULL && !leads_to(known, chain.value))
            tl_json_add(broken, tl_json_str(chain.key));
        tl_json_set(cases, chain.key,
                    TL_OBJECT(TL_SHARED("history", chain.value), TL_SHARED("last", chain.value),
                              TL_SHARED("ended", chain.value)));
    }
    return unproven;
}

bool tl_follow_is_witnessed(const struct tl_follow_news *news, const struct tl_note_key *witness)
{
    struct tl_note note;
    uint64_t time_s;

    TL_EACH_ITEM (text, news->witnessed)
        if (tl_note_parse(&note, tl_bytes_str(tl_json_chars(text))) == TL_OK &&
            tl_note_verify(&note, witness, &time_s) == TL_OK &&
            time_s >= (uint64_t)(tl_now_s() - (int64_t)TL_WITNESS_DAYS * 86400))
            return true;
    return false;
}

/* ---- what is lost ---- */

/* Another history numbers its records otherwise, so the number is left out. */
static char *content_of(const struct tl_json *record)
{
    struct tl_json *content = tl_json_object();
    char *text;

    tl_json_share(content, record, "type case date ref body");
    text = tl_json_dump_sorted(content);
    tl_json_free(content);
    return text;
}

int64_t tl_follow_first_kept(const struct tl_follow_news *now)
{
    int64_t first = now->pruned > 0 ? INT64_MAX : 0;

    TL_EACH_ITEM (record, now->records)
        first = tl_json_get_int(record, "leaf") < first ? tl_json_get_int(record, "leaf") : first;
    return first;
}

void tl_follow_lost_add(struct tl_json *lost, const struct tl_follow_news *earlier,
                        const struct tl_follow_news *now, int64_t first)
{
    struct tl_json *present = tl_json_object();

    TL_EACH_ITEM (record, now->records) {
        char *content = content_of(record);

        tl_json_set_bool(present, content, true);
        tl_mem_free(content);
    }
    TL_EACH_ITEM (record, earlier->records) {
        const struct tl_json *account =
            tl_json_get(earlier->accounts, tl_json_get_str(record, "case"));
        const struct tl_json *body = tl_json_get(record, "body");
        char *content = content_of(record);

        if (tl_json_get(present, content) == NULL && tl_json_get_int(record, "leaf") >= first)
            tl_json_add(lost,
                        TL_OBJECT(TL_SHARED("leaf", record), TL_SHARED("type", record),
                                  TL_SHARED("case", record), TL_SHARED("date", record),
                                  TL_SHARED("ref", record), TL_SHARED("amount_minor", body),
                                  TL_SHARED("number", account), TL_SHARED("currency", account)));
        tl_mem_free(content);
    }
    tl_json_free(present);
}
