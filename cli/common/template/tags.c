#include "private.h"

#include "base/ascii.h"

#define SIGNS "#^/>!{&="

static bool is_pair(struct tl_bytes s, size_t at, uint8_t c)
{
    return at + 1u < s.len && s.ptr[at] == c && s.ptr[at + 1u] == c;
}

/* Reads the tag at `at`, and gives where it ends. */
static size_t read_tag(struct tl_bytes s, size_t at, struct tl_tag *tag)
{
    size_t end = at + 2u;

    while (end < s.len && !is_pair(s, end, '}'))
        end++;
    if (end >= s.len) {
        tag->kind = TL_TAG_UNCLOSED;
        return s.len;
    }
    tag->kind = TL_TAG_VALUE;
    tag->text = tl_trimmed(tl_bytes(s.ptr + at + 2, end - at - 2u), TL_WHITESPACE, TL_WHITESPACE);
    if (tag->text.len > 0 && tl_is_one_of(tag->text.ptr[0], SIGNS)) {
        tag->kind = TL_TAG_SIGNED;
        tag->sign = tag->text.ptr[0];
        tag->text = tl_trimmed(tl_bytes(tag->text.ptr + 1, tag->text.len - 1u), TL_WHITESPACE, "");
    }
    return end + 2u;
}

/* The end of the line that begins at `at`, if it has signed tags and else only blanks; or 0. */
static size_t silent_end(struct tl_bytes s, size_t at)
{
    struct tl_tag tag = {0};

    while (at < s.len && s.ptr[at] != '\n') {
        if (tl_is_one_of(s.ptr[at], " \t\r")) {
            at++;
            continue;
        }
        if (!is_pair(s, at, '{'))
            return 0;
        at = read_tag(s, at, &tag);
        if (tag.kind != TL_TAG_SIGNED)
            return 0;
    }
    return tag.kind == TL_TAG_SIGNED ? at + (at < s.len) : 0;
}

/* Words end with their line, so that every line's beginning is looked at. */
static size_t read_words(struct tl_bytes s, size_t at, struct tl_tag *tag)
{
    size_t end = at;

    while (end < s.len && !is_pair(s, end, '{'))
        if (s.ptr[end++] == '\n')
            break;
    tag->kind = TL_TAG_WORDS;
    tag->text = tl_bytes(s.ptr + at, end - at);
    return end;
}

struct tl_tag tl_tags_next(struct tl_tags *tags)
{
    const struct tl_bytes s = tags->source;

    while (tags->at < s.len) {
        const size_t at = tags->at;
        struct tl_tag tag = {.line = tags->lines + 1u};

        if (at == 0 || s.ptr[at - 1u] == '\n')
            tags->silent_until = silent_end(s, at);
        tags->at = is_pair(s, at, '{') ? read_tag(s, at, &tag) : read_words(s, at, &tag);
        for (size_t i = at; i < tags->at; i++)
            tags->lines += s.ptr[i] == '\n';
        tag.in_line = at >= tags->silent_until;
        if (tag.kind != TL_TAG_WORDS || tag.in_line)
            return tag;
    }
    return (struct tl_tag){.kind = TL_TAG_END, .line = tags->lines + 1u};
}
