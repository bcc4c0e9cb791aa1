#include "private.h"

#include "base/ascii.h"

#include "tl/template.h"

static void read_tag(struct tl_piece *piece, struct tl_bytes inner)
{
    static const char signs[] = "#^/>!";
    static const enum tl_piece_kind kinds[] = {TL_PIECE_OPEN, TL_PIECE_OPEN, TL_PIECE_CLOSE,
                                               TL_PIECE_PART, TL_PIECE_COMMENT};

    piece->kind = TL_PIECE_VALUE;
    piece->name = inner;
    if (inner.len == 3 && inner.ptr[0] == '"' && inner.ptr[2] == '"') {
        piece->kind = TL_PIECE_SIGN;
        piece->name = tl_bytes(inner.ptr + 1, 1);
    } else if (inner.len > 0 && tl_is_one_of(inner.ptr[0], signs)) {
        piece->kind = kinds[strchr(signs, inner.ptr[0]) - signs];
        piece->inverted = inner.ptr[0] == '^';
        piece->name = tl_trimmed(tl_bytes(inner.ptr + 1, inner.len - 1u), TL_WHITESPACE, "");
    }
}

bool tl_tag_take(struct tl_bytes *rest, struct tl_piece *out)
{
    const uint8_t *text = rest->ptr;
    size_t len = 1;

    if (rest->len == 0)
        return false;
    *out = (struct tl_piece){.kind = TL_PIECE_BYTE, .name = tl_bytes(text, 1)};
    if (rest->len >= 4 && text[0] == '{' && text[1] == '{') {
        for (len = 4; len < rest->len && (text[len - 2u] != '}' || text[len - 1u] != '}');)
            len++;
        read_tag(out, tl_trimmed(tl_bytes(text + 2, len - 4u), TL_WHITESPACE, TL_WHITESPACE));
    }
    out->whole = tl_bytes(text, len);
    *rest = tl_bytes(text + len, rest->len - len);
    return true;
}

bool tl_piece_take(struct tl_bytes *rest, struct tl_piece *out)
{
    struct tl_bytes ahead;
    struct tl_piece next;
    size_t depth = 1;

    if (!tl_tag_take(rest, out))
        return false;
    ahead = *rest;
    while (out->kind == TL_PIECE_OPEN && depth <= TL_TEMPLATE_DEPTH_MAX &&
           tl_tag_take(&ahead, &next)) {
        depth += next.kind == TL_PIECE_OPEN;
        if (next.kind != TL_PIECE_CLOSE || --depth > 0)
            continue;
        out->kind = TL_PIECE_SECTION;
        out->body = tl_bytes(rest->ptr, (size_t)(next.whole.ptr - rest->ptr));
        out->whole.len = (size_t)(ahead.ptr - out->whole.ptr);
        *rest = ahead;
    }
    return true;
}

bool tl_piece_is(const struct tl_piece *piece, const char *name)
{
    return tl_bytes_eq(piece->name, tl_bytes_str(name));
}
