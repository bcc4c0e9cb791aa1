/* An entry's decisions follow it at once, in the same block. */
#include "private.h"

#include "client/findings.h"

#include "tl/entry.h"

#define AHEAD_RECORDS 32u

static bool follows(const struct tl_json *decision, const struct tl_json *earlier)
{
    return strcmp(tl_json_get_str(decision, "kind"), "decision") == 0 &&
           tl_json_get_int_or(decision, "height", -1) == tl_json_get_int_or(earlier, "height", -1);
}

/* True: they all belong to what came before, so more may follow. */
static bool add_decisions(struct tl_json *all, const struct tl_json *leaves)
{
    const struct tl_json *last = tl_json_at(all, tl_json_count(all) - 1u);
    size_t i = 0;

    for (; i < tl_json_count(leaves) && follows(tl_json_at(leaves, i), last); i++)
        tl_json_add(all, tl_json_keep(tl_json_at(leaves, i)));
    return i > 0 && i == tl_json_count(leaves);
}

/* The close of a day can have many thousands of decisions, and its denial would be the first. */
static bool ends_in_an_entry(const struct tl_json *leaves)
{
    for (size_t i = tl_json_count(leaves); i-- > 0;)
        if (strcmp(tl_json_get_str(tl_json_at(leaves, i), "kind"), "entry") == 0)
            return i + 1u == tl_json_count(leaves) ||
                   tl_json_get(tl_json_at(leaves, i), "case") != NULL;
    return false;
}

enum tl_status tl_effect_leaves(struct tl_workspace *ws, const struct tl_json *leaves,
                                struct tl_feed_position end, struct tl_json **out,
                                struct tl_why *why)
{
    const struct tl_feed_request request = {.limit = AHEAD_RECORDS};
    enum tl_status status = TL_OK;

    *out = tl_json_array();
    TL_EACH_ITEM (leave, leaves)
        tl_json_add(*out, tl_json_keep(leave));
    for (bool more = ends_in_an_entry(leaves); more;) {
        struct tl_sink *page = tl_sink_tree();

        status = tl_feed_read(ws, &request, &end, page, why);
        more = status == TL_OK &&
               add_decisions(*out, tl_json_get(tl_sink_tree_value(page), "leaves")) &&
               ends_in_an_entry(*out);
        tl_sink_free(page);
    }
    return status;
}

static bool is_about(const struct tl_json *decision, const struct tl_json *entry)
{
    const struct tl_type_info *type = tl_type_named(tl_bytes_str(tl_json_get_str(entry, "type")));
    const struct tl_json *inputs = tl_json_get(decision, "inputs");
    bool caused = false;
    int64_t input;

    for (size_t i = 0; tl_json_number(tl_json_at(inputs, i), &input); i++)
        caused = caused || input == tl_json_get_int_or(entry, "leaf", -1);
    return caused && type != NULL &&
           tl_json_get_int_or(tl_json_get(decision, "body"), "about", -1) == type->code;
}

static const char *word_for(const struct tl_json *decision)
{
    static const char *const words[][2] = {
        {"DENIED", "denied"}, {"DUPLICATE", "duplicate"}, {"DEFERRED", "deferred"}};
    const char *type = tl_json_get_str(decision, "type");

    if ((strcmp(type, "VIOLATION") == 0 || strcmp(type, "ALERT") == 0) &&
        tl_finding_voids(tl_bytes_str(tl_json_get_str(tl_json_get(decision, "body"), "why"))))
        type = "DENIED";
    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(type, words[i][0]) == 0)
            return words[i][1];
    return NULL;
}

const char *tl_effect_lacks(const struct tl_json *leaves, size_t index)
{
    const struct tl_json *entry = tl_json_at(leaves, index);

    if (strcmp(tl_json_get_str(entry, "kind"), "entry") != 0)
        return NULL;
    while (follows(tl_json_at(leaves, ++index), entry)) {
        const struct tl_json *decision = tl_json_at(leaves, index);
        const char *word = word_for(decision);

        if (word != NULL && is_about(decision, entry))
            return word;
    }
    return NULL;
}
