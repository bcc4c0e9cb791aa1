/* Reads a scorecard from YAML, with the line of whatever is wrong. */
#include "private.h"

#include "intake/yaml_file.h"
#include "policy/yaml/compile.h"

static int64_t whole(struct compile *c, const struct tl_yaml_node *map, const char *key,
                     int64_t limit)
{
    return tl_compile_int(c, tl_compile_need(c, map, key), -limit, limit, 0);
}

static void name_read(struct compile *c, const struct tl_yaml_node *map, const char *key,
                      char out[TL_SCORE_NAME_MAX + 1])
{
    const struct tl_bytes text =
        tl_compile_bytes(c, tl_compile_need(c, map, key), TL_SCORE_NAME_MAX);

    if (text.len > 0)
        memcpy(out, text.ptr, text.len);
}

static bool has_room(struct compile *c, const struct tl_yaml_node *node, unsigned count,
                     unsigned most, const char *things)
{
    if (count == most)
        tl_compile_fail(c, node, TL_ERR_LIMIT, "at most %u %s", most, things);
    return count < most;
}

static void bin_read(struct compile *c, const struct tl_yaml_node *node,
                     struct tl_score_feature *feature)
{
    static const char *const keys[] = {"up_to", "points", NULL};
    const uint8_t at = feature->bins;

    if (!has_room(c, node, at, TL_SCORE_BINS_MAX, "bins") || !tl_compile_map(c, node, keys))
        return;
    feature->points[at] = (int32_t)whole(c, node, "points", TL_SCORE_POINTS_MAX);
    if (node->next != NULL)
        feature->upper[at] = whole(c, node, "up_to", INT64_MAX);
    else if (tl_yaml_get(node, "up_to") != NULL)
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "the last bin covers all remaining values, so it cannot have up_to");
    feature->bins++;
}

static void feature_read(struct compile *c, const struct tl_yaml_node *node,
                         struct tl_scorecard *card)
{
    static const char *const keys[] = {"name", "bins", NULL};
    struct tl_score_feature *feature = &card->feature[card->features];
    const struct tl_yaml_node *bins;

    if (!has_room(c, node, card->features, TL_SCORE_FEATURES_MAX, "features") ||
        !tl_compile_map(c, node, keys))
        return;
    card->features++;
    name_read(c, node, "name", feature->name);
    bins = tl_compile_need(c, node, "bins");
    TL_EACH_NODE (at, c, bins, TL_YAML_LIST)
        bin_read(c, at, feature);
}

static void band_read(struct compile *c, const struct tl_yaml_node *node, struct tl_scorecard *card)
{
    static const char *const keys[] = {"from", "rate_ppm", NULL};
    int64_t rate;
    int64_t from;

    if (!has_room(c, node, card->bands, TL_SCORE_BANDS_MAX, "bands") ||
        !tl_compile_map(c, node, keys))
        return;
    rate = whole(c, node, "rate_ppm", 1000000);
    from = card->bands > 0 ? whole(c, node, "from", INT32_MAX) : 0;
    if (rate < 0)
        tl_compile_fail(c, node, TL_ERR_RANGE, "a rate cannot be negative");
    card->band[card->bands++] = (struct tl_score_band){(int32_t)from, (uint32_t)rate};
}

static void card_read(struct compile *c, struct tl_scorecard *card)
{
    static const char *const keys[] = {"scorecard", "version", "base", "validation",
                                       "features",  "bands",   NULL};
    const struct tl_yaml_node *root = c->doc->root;
    const struct tl_yaml_node *hash = tl_yaml_get(root, "validation");
    const struct tl_yaml_node *list;

    (void)tl_compile_map(c, root, keys);
    name_read(c, root, "scorecard", card->name);
    card->version = (uint32_t)tl_greater(whole(c, root, "version", INT32_MAX), 0);
    card->base = (int32_t)whole(c, root, "base", TL_SCORE_POINTS_MAX);
    if (hash != NULL &&
        (hash->text.len != 2u * TL_HASH_BYTES ||
         strspn((const char *)hash->text.ptr, "0123456789abcdef") != hash->text.len ||
         !tl_unhex(card->validation.b, TL_HASH_BYTES, (const char *)hash->text.ptr)))
        tl_compile_fail(c, hash, TL_ERR_ENCODING, "expected a hash of 64 lowercase hex digits");
    list = tl_compile_need(c, root, "features");
    TL_EACH_NODE (at, c, list, TL_YAML_LIST)
        feature_read(c, at, card);
    list = tl_compile_need(c, root, "bands");
    TL_EACH_NODE (at, c, list, TL_YAML_LIST)
        band_read(c, at, card);
}

static enum tl_status card_check(const struct tl_scorecard *card, const char *file,
                                 struct tl_why *why)
{
    for (uint32_t i = 0; i < card->features; i++) {
        uint8_t feature;

        if (!tl_name_find(&tl_feature_names, tl_bytes_str(card->feature[i].name), &feature) ||
            tl_feature_kind((enum tl_feature)feature) == TL_FEATURE_IS_DATE)
            return tl_why_set(why, TL_ERR_ENCODING,
                              "%s: \"%s\" is not a numeric feature of a case; "
                              "docs/reference/policy.md lists them",
                              file, card->feature[i].name);
    }
    if (card->version < 1 || !tl_scorecard_check(card))
        return tl_why_set(why, TL_ERR_RANGE,
                          "%s: the version must be at least 1, bounds and bands must ascend, and "
                          "names must be unique single words",
                          file);
    return TL_OK;
}

enum tl_status tl_scorecard_load(struct tl_scorecard *card, const char *path, struct tl_why *why)
{
    struct tl_yaml doc;
    struct compile c = {&doc, NULL, why, tl_yaml_file(&doc, path, why)};

    memset(card, 0, sizeof *card);
    if (c.status != TL_OK)
        return c.status;
    card_read(&c, card);
    if (c.status == TL_OK)
        c.status = card_check(card, doc.name, why);
    tl_yaml_free(&doc);
    return c.status;
}
