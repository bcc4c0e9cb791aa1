/* Fills a confirmation's places from an operation's result. */
#include "confirm.h"

#include "words.h"

#include "base/among.h"
#include "base/draft.h"
#include "base/mem.h"

#include "tl/member_names.h"

#include <stdckdint.h>

static bool counts(const struct tl_json *row)
{
    return !tl_json_has_str(row, "outcome", "denied") &&
           !tl_json_has_str(row, "outcome", "unchanged");
}

/* The caller gets an array of the rows that count.  A record is one row. */
static struct tl_json *rows_of(const struct tl_json *part)
{
    struct tl_json *rows = tl_json_array();

    if (tl_json_pair_first(part).key != NULL)
        tl_json_add(rows, tl_json_keep(part));
    else
        TL_EACH_ITEM (row, part)
            if (counts(row))
                tl_json_add(rows, tl_json_keep(row));
    return rows;
}

/* Rows of another kind than the first, such as a credit that a payment let move, are left out.
 * NULL: no row has the amount, or the rows are in several currencies. */
static struct tl_json *say_sum(const struct tl_json *rows, const char *key)
{
    const struct tl_json *first = NULL;
    struct tl_json *total;
    struct tl_json *said;
    int64_t sum = 0;

    TL_EACH_ITEM (row, rows) {
        int64_t minor;

        if (tl_json_get(row, key) == NULL)
            continue;
        first = first != NULL ? first : row;
        if (!tl_json_has_str(row, "what", tl_json_get_str(first, "what")))
            continue;
        if (!tl_json_number(tl_json_get(row, key), &minor) || ckd_add(&sum, sum, minor) ||
            !tl_json_equal(tl_json_get(row, "currency"), tl_json_get(first, "currency")))
            return NULL;
    }
    if (first == NULL)
        return NULL;
    total = tl_json_int(sum);
    said = tl_say_amount(total, tl_json_get(first, "currency"));
    tl_json_free(total);
    return said;
}

static struct tl_json *say_party(struct tl_page *page, const char *id)
{
    struct tl_json *names = tl_member_names(page->ws);
    struct tl_json *name = tl_json_str(tl_member_called(page->ws, names, id));

    tl_json_free(names);
    return name;
}

static bool ends_in(const char *key, const char *end)
{
    return strlen(key) >= strlen(end) && strcmp(key + strlen(key) - strlen(end), end) == 0;
}

static struct tl_json *say_value(struct tl_page *page, char mark, const struct tl_json *rows,
                                 const char *key)
{
    const struct tl_json *value = NULL;
    int64_t number;

    if (ends_in(key, "_minor"))
        return say_sum(rows, key);
    for (size_t i = 0; value == NULL && i < tl_json_count(rows); i++)
        value = tl_json_get(tl_json_at(rows, i), key);
    if (tl_json_number(value, &number))
        return tl_say("%" PRId64, number);
    if (tl_json_chars(value) == NULL || tl_json_chars(value)[0] == '\0')
        return NULL;
    if (mark == '@')
        return say_party(page, tl_json_chars(value));
    return ends_in(key, "_on") || ends_in(key, "date") || ends_in(key, "until") ||
                   ends_in(key, "through")
               ? tl_say_date(value)
               : tl_json_keep(value);
}

/* `place` is what stands between the braces. */
static struct tl_json *say_place(struct tl_page *page, char *place, const struct tl_json *result)
{
    char *name = place + (place[0] == '@' || place[0] == '#');
    char *dot = strchr(name, '.');
    struct tl_json *rows;
    struct tl_json *said;

    if (dot != NULL)
        *dot = '\0';
    rows = rows_of(dot != NULL || (place[0] == '#' && name[0] != '\0') ? tl_json_get(result, name)
                                                                       : result);
    if (place[0] == '#')
        said = tl_json_count(rows) > 0 ? tl_say_number((int64_t)tl_json_count(rows)) : NULL;
    else
        said = say_value(page, place[0], rows, dot != NULL ? dot + 1 : name);
    tl_json_free(rows);
    return said;
}

/* Adds the pattern up to its next bracket, and moves past that.  False: a value is missing. */
static bool fill(struct tl_page *page, struct tl_draft *to, const char **at,
                 const struct tl_json *result)
{
    bool whole = true;

    for (;;) {
        const size_t plain = strcspn(*at, "{[]");
        char place[64];
        struct tl_json *said;

        tl_draft_put(to, *at, plain);
        *at += plain;
        if (**at != '{')
            return whole;
        TL_FORMAT(place, "%.*s", (int)strcspn(*at + 1, "}"), *at + 1);
        *at += strlen(place) + 1u;
        *at += **at == '}';
        said = say_place(page, place, result);
        whole = whole && said != NULL;
        tl_draft_add(to, said != NULL ? tl_json_chars(said) : "");
        tl_json_free(said);
    }
}

struct tl_json *tl_say_result(struct tl_page *page, const char *pattern,
                              const struct tl_json *result)
{
    struct tl_draft all = {0};
    bool optional = false;

    for (const char *at = pattern; *at != '\0'; at += *at != '\0') {
        struct tl_draft part = {0};
        const bool whole = fill(page, &part, &at, result);
        TL_SCOPED char *text = tl_draft_take(&part);

        if (whole || !optional)
            tl_draft_add(&all, text);
        optional = *at == '[';
    }
    TL_SCOPED char *sentence = tl_draft_take(&all);

    return tl_json_str(sentence);
}

static bool has_outcome(const struct tl_json *result, const char *outcome)
{
    const struct tl_json *entries = tl_json_get(result, "entries");

    return tl_json_find(entries != NULL ? entries : result, "outcome", outcome) != NULL;
}

bool tl_page_confirm(struct tl_page *page, const char *pattern, const struct tl_json *result)
{
    struct tl_json *said = tl_say_result(page, pattern, result);
    bool plain = false;

    /* The library has warned of each entry that was refused or flagged. */
    if (has_outcome(result, "denied")) {
        tl_page_warn(page, "only a part of this was recorded; see the history");
    } else if (has_outcome(result, "violation")) {
        tl_page_warn(page, "%s  It broke a compliance rule, which is on record too",
                     tl_json_chars(said));
    } else if (has_outcome(result, "unchanged") && !has_outcome(result, "recorded")) {
        tl_page_notice(page, "this was already recorded, so nothing changed");
    } else {
        tl_page_notice(page, "%s", tl_json_chars(said));
        plain = true;
    }
    tl_json_free(said);
    return plain;
}
