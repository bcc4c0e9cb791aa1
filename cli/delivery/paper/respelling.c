/* Copies the facts of a message, and replaces what no font can print. */
#include "respelling.h"

#include "base/mem.h"
#include "base/words.h"

#define WIDE_FIRST 0xff01u /* the wide forms of ASCII */
#define WIDE_LAST  0xff5eu
/* A name that has lost characters still tells who is meant if so many of its words are whole. */
#define WHOLE_WORDS_LEAST 2u

struct paper_respeller {
    struct tl_pdf_maker *maker;
    const struct tl_json *facts;
    bool changed;
    bool illegible; /* a name that a consumer must be told */
};

static bool is_one_of(const char *key, const char *const *keys)
{
    while (*keys != NULL && strcmp(key, *keys) != 0)
        keys++;
    return *keys != NULL;
}

static bool is_party(const char *key)
{
    return is_one_of(
        key, (const char *const[]){"name", "joint_debtors", "creditor", "original_creditor", NULL});
}

static char stand_in(uint32_t c)
{
    const uint32_t base =
        c >= WIDE_FIRST && c <= WIDE_LAST ? c - WIDE_FIRST + '!' : tl_word_base(c);

    if (c < ' ' || c == 0x7f || tl_word_letter(c) == TL_LETTER_BLANK)
        return ' ';
    return (char)(base > ' ' && base <= '~' ? base : '?');
}

/* The result is never longer.  A mark that cannot be printed goes with its letter. */
static char *respelled(struct tl_pdf_maker *maker, const char *text)
{
    char *out = tl_mem_new(strlen(text) + 1u, 1);
    size_t len = 0;

    for (struct tl_bytes rest = tl_bytes_str(text); rest.len > 0;) {
        const uint8_t *from = rest.ptr;
        const uint32_t c = tl_word_next(&rest);
        const size_t size = (size_t)(rest.ptr - from);

        memcpy(out + len, from, size);
        out[len + size] = '\0';
        if (c == '\n' || (c >= ' ' && c <= '~') ||
            (c >= 0xa0 && tl_pdf_can_print(maker, out + len)))
            len += size;
        else if (tl_word_letter(c) != TL_LETTER_MARK)
            out[len++] = stand_in(c);
    }
    out[len] = '\0';
    return out;
}

static size_t whole_words(const char *text)
{
    size_t words = 0;

    for (size_t len; *text != '\0'; text += len + strspn(text + len, " \n")) {
        len = strcspn(text, " \n");
        words += len > 1 && memchr(text, '?', len) == NULL;
    }
    return words;
}

/* A business whose whole name is lost is addressed by its number. */
static struct tl_json *by_number(const struct tl_json *facts)
{
    const char *number = tl_json_get_str(facts, "customer");
    TL_TEXT(name, "%s %s", tl_json_has_str(facts, "language", "es") ? "Cliente" : "Customer",
            strlen(number) <= 40 ? number : "");

    return tl_json_str(name);
}

static struct tl_json *copy_text(struct paper_respeller *r, const char *key, const char *text)
{
    char *spelled = respelled(r->maker, text);
    const bool changed = strcmp(spelled, text) != 0;
    const bool lost = changed && strchr(spelled, '?') != NULL;
    const size_t words = whole_words(spelled);
    struct tl_json *copy;

    r->changed = r->changed || changed;
    r->illegible = r->illegible || (lost && is_party(key) && words < WHOLE_WORDS_LEAST);
    if (lost && strcmp(key, "contact") == 0)
        copy = tl_json_null();
    else if (lost && words == 0 && strcmp(key, "name") == 0)
        copy = by_number(r->facts);
    else
        copy = tl_json_str(spelled);
    tl_mem_free(spelled);
    return copy;
}

/* NOLINTNEXTLINE(misc-no-recursion): facts are a few levels deep */
static struct tl_json *copy_value(struct paper_respeller *r, const char *key,
                                  const struct tl_json *value)
{
    static const char *const others[] = {"contact", "description", "po_number", NULL};
    struct tl_json *copy;

    if (tl_json_chars(value) != NULL && (is_party(key) || is_one_of(key, others)))
        return copy_text(r, key, tl_json_chars(value));
    if (tl_json_is_array(value)) {
        copy = tl_json_array();
        TL_EACH_ITEM (item, value)
            tl_json_add(copy, copy_value(r, key, item));
        return copy;
    }
    if (!tl_json_is_object(value) || strcmp(key, "state_words") == 0)
        return tl_json_keep(value);
    copy = tl_json_object();
    TL_EACH_MEMBER (member, value)
        tl_json_set(copy, member.key, copy_value(r, member.key, member.value));
    return copy;
}

struct tl_json *tl_facts_respell(struct tl_pdf_maker *maker, const struct tl_json *facts)
{
    struct paper_respeller r = {.maker = maker, .facts = facts};
    struct tl_json *copy = copy_value(&r, "", facts);

    if (r.changed && !(r.illegible && tl_json_get_bool(facts, "consumer")))
        return copy;
    tl_json_free(copy);
    return NULL;
}
