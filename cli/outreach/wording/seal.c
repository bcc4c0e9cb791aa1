/* Hashes a message as it reads with stand-ins for all that moves from day to day. */
#include "seal.h"

#include "base/mem.h"
#include "cases/growth.h"

#include "tl/file.h"

#include <stdio.h>

/* No debt is due before this day, so a debt is late only by its count of days. */
#define ANY_DAY   "1970-01-02"
#define ANY_MINOR 10000

static bool earns_interest(const struct tl_json *debt)
{
    return (tl_json_get_int(debt, "growth") & TL_GROWS_BY_INTEREST) != 0;
}

static void replace_int(struct tl_json *object, const char *key, int64_t number)
{
    if (tl_json_get(object, key) != NULL)
        tl_json_set_int(object, key, number);
}

/* The stand-ins keep every comparison that chooses a sentence. */
static struct tl_json *steady_debt(const struct tl_json *debt)
{
    const int64_t days = tl_json_get_int(debt, "days_past_due");
    const int64_t asked = tl_json_get_int(debt, "asked_minor");
    const int64_t covered = tl_json_get_int(debt, "covered_minor");
    const int64_t steady = asked > covered ? covered + ANY_MINOR : asked;
    struct tl_json *copy = tl_json_object();

    tl_json_merge(copy, debt);
    replace_int(copy, "days_past_due", days > TL_LONG_DAYS ? TL_LONG_DAYS + 1 : days > 0 ? 2 : 0);
    if (!earns_interest(debt))
        return copy;
    replace_int(copy, "asked_minor", steady);
    replace_int(copy, "owed_minor",
                steady + (tl_json_get_int(debt, "owed_minor") > asked ? ANY_MINOR : 0));
    return copy;
}

/* The wording checks that an itemization gives the balance, so the interest takes up the rest. */
static void steady_first(struct tl_json *facts, const struct tl_json *was,
                         const struct tl_json *steady)
{
    if (!earns_interest(was))
        return;
    replace_int(facts, "offer_minor", ANY_MINOR);
    replace_int(facts, "interest_minor",
                tl_json_get_int(facts, "interest_minor") + tl_json_get_int(steady, "owed_minor") -
                    tl_json_get_int(was, "owed_minor"));
}

static struct tl_json *steady_facts(const struct tl_json *facts)
{
    static const char *const days[] = {"date", "pay_by", "dispute_by"};
    const struct tl_json *debts = tl_json_get(facts, "debts");
    const bool all_coming = tl_json_get_bool(tl_json_at(debts, 0), "coming");
    struct tl_json *copy = tl_json_object();
    struct tl_json *steady = tl_json_array();
    int64_t total = tl_json_get_int(facts, "total_minor");

    tl_json_merge(copy, facts);
    for (size_t i = 0; i < TL_COUNT(days); i++)
        if (tl_json_get(copy, days[i]) != NULL)
            tl_json_set_str(copy, days[i], ANY_DAY);
    TL_EACH_ITEM (debt, debts) {
        struct tl_json *one = steady_debt(debt);

        if ((all_coming || !tl_json_get_bool(debt, "coming")) &&
            tl_json_get_int(debt, "currency") == tl_json_get_int(facts, "currency"))
            total += tl_json_get_int(one, "asked_minor") - tl_json_get_int(debt, "asked_minor");
        tl_json_add(steady, one);
    }
    steady_first(copy, tl_json_at(debts, 0), tl_json_at(steady, 0));
    replace_int(copy, "total_minor", total);
    tl_json_set(copy, "debts", steady);
    return copy;
}

static void hash_json(struct tl_hash *out, const struct tl_json *value)
{
    struct tl_hasher hasher;
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);

    tl_json_print_line(value, to);
    if (fclose(to) != 0)
        tl_mem_out();
    tl_hasher_domain(&hasher, "seal");
    tl_hasher_put(&hasher, tl_bytes(text, len));
    tl_hasher_done(&hasher, out);
    tl_wipe(text, len);
    free(text);
}

bool tl_wording_seal(struct tl_hash *out, const struct tl_wording *wording,
                     const struct tl_json *facts)
{
    static const struct tl_opt_out_ways ways = {.address = "replies@example.com"};
    struct tl_json *steady = steady_facts(facts);
    struct tl_composed composed = {.language = NULL};
    bool written;

    if (tl_json_get(facts, "statement") != NULL)
        tl_json_set(steady, "statement", steady_facts(tl_json_get(facts, "statement")));
    /* If the wording refuses a stand-in, the seal holds for one day, which is better than never. */
    written = tl_compose(wording, steady, &ways, &composed, &(struct tl_why){0}) == TL_OK ||
              tl_compose(wording, facts, &ways, &composed, &(struct tl_why){0}) == TL_OK;
    if (written) {
        struct tl_json *all =
            TL_OBJECT(TL_SHARED("channel", facts), TL_SHARED("files", facts),
                      TL_SHARED("envelope", facts), TL_TREE("page", tl_json_keep(composed.page)));

        tl_json_set_given(all, "subject", composed.subject);
        tl_json_set_given(all, "text", composed.text);
        tl_json_set_given(all, "html", composed.html);
        hash_json(out, all);
        tl_json_free(all);
        tl_composed_free(&composed);
    }
    tl_json_free(steady);
    return written;
}
