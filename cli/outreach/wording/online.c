/* Makes a message's links, and finds them a place. */
#include "online.h"

#include "private.h"

#include "base/mem.h"
#include "debtor/secrets.h"

#include "tl/check.h"

void tl_debtor_code(char out[TL_DEBTOR_CODE_TEXT], const char *secret)
{
    TL_CHECK(strlen(secret) == TL_DEBTOR_SECRET_TEXT - 1u);
    TL_FORMAT_INTO(out, TL_DEBTOR_CODE_TEXT, "%.4s-%.4s-%.4s-%.4s", secret, secret + 4, secret + 8,
                   secret + 12);
}

void tl_portal_ways_make(struct tl_portal_ways *out, const char *portal, const char *secret)
{
    static const char scheme[] = "https://";

    *out = (struct tl_portal_ways){.link = ""};
    if (portal == NULL)
        return;
    secret = secret != NULL ? secret : TL_SECRET_NONE;
    TL_FORMAT(out->link, "%s/l/%s", portal, secret);
    TL_FORMAT(out->stop, "%s/stop/%s", portal, secret);
    TL_COPY(out->address,
            portal + (strncmp(portal, scheme, strlen(scheme)) == 0 ? strlen(scheme) : 0));
    tl_debtor_code(out->code, secret);
}

static bool has_block(const struct tl_json *blocks, const char *type)
{
    TL_EACH_ITEM (block, blocks)
        if (tl_block_is(block, type))
            return true;
    return false;
}

static bool has_qr(const struct tl_json *blocks)
{
    bool found = has_block(blocks, "qr");

    for (size_t i = 0; i < tl_json_count(blocks) && !found; i++)
        found = has_block(tl_json_get(tl_json_at(blocks, i), "left"), "qr") ||
                has_block(tl_json_get(tl_json_at(blocks, i), "right"), "qr");
    return found;
}

bool tl_online_is_in(const struct tl_json *blocks, const struct tl_portal_ways *ways, bool letter)
{
    char *words = tl_blocks_plain(blocks);
    const bool found = letter ? has_qr(blocks) && strstr(words, ways->code) != NULL &&
                                    strstr(words, ways->address) != NULL
                              : strstr(words, ways->link) != NULL;

    tl_mem_free(words);
    return found;
}

static size_t place_in(const struct tl_json *blocks)
{
    size_t at = tl_json_count(blocks);

    for (size_t i = 0; i < at; i++)
        if (tl_block_is(tl_json_at(blocks, i), "tear_off"))
            return i;
    while (at > 0 && tl_block_is(tl_json_at(blocks, at - 1u), "small"))
        at--;
    return at;
}

void tl_online_insert(struct tl_markup *markup, const struct tl_json *more)
{
    const size_t at = place_in(markup->blocks);
    struct tl_json *all = tl_json_array();

    tl_json_add_range(all, markup->blocks, 0, at);
    tl_json_add_range(all, more, 0, tl_json_count(more));
    tl_json_add_range(all, markup->blocks, at, tl_json_count(markup->blocks));
    tl_json_free(markup->blocks);
    markup->blocks = all;
}
