/* Views, fixed-width integers, hex, arenas and writers. */
#include "tl/bytes.h"

#include "arena_room.h"
#include "tl/check.h"

#include <string.h>

struct tl_bytes tl_bytes_str(const char *text)
{
    return tl_bytes(text, strlen(text));
}

bool tl_bytes_eq(struct tl_bytes a, struct tl_bytes b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.ptr, b.ptr, a.len) == 0);
}

int tl_bytes_cmp(struct tl_bytes a, struct tl_bytes b)
{
    size_t common = a.len < b.len ? a.len : b.len;
    int order = common == 0 ? 0 : memcmp(a.ptr, b.ptr, common);

    if (order != 0)
        return order;
    return (a.len > b.len) - (a.len < b.len);
}

bool tl_hash_eq(const struct tl_hash *a, const struct tl_hash *b)
{
    return memcmp(a->b, b->b, sizeof a->b) == 0;
}

static bool all_zero(const uint8_t *ptr, size_t len)
{
    uint8_t any = 0;

    for (size_t i = 0; i < len; i++)
        any |= ptr[i];
    return any == 0;
}

bool tl_hash_is_zero(const struct tl_hash *hash)
{
    static const struct tl_hash zero;

    return tl_hash_eq(hash, &zero);
}

bool tl_id_is_zero(const struct tl_id *id)
{
    return all_zero(id->b, sizeof id->b);
}

void tl_hex(char *out, struct tl_bytes bytes)
{
    static const char digits[] = "0123456789abcdef";

    for (size_t i = 0; i < bytes.len; i++) {
        out[2 * i] = digits[bytes.ptr[i] >> 4];
        out[2 * i + 1] = digits[bytes.ptr[i] & 15];
    }
    out[2 * bytes.len] = '\0';
}

static int digit_value(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    if (c >= 'A' && c <= 'F')
        return c - 'A' + 10;
    return -1;
}

bool tl_unhex(uint8_t *out, size_t len, const char *text)
{
    for (size_t i = 0; i < len; i++) {
        int high = digit_value(text[2 * i]);
        int low = high < 0 ? -1 : digit_value(text[2 * i + 1]);

        if (low < 0) {
            memset(out, 0, len);
            return false;
        }
        out[i] = (uint8_t)(high * 16 + low);
    }
    return text[2 * len] == '\0';
}

void tl_arena_init(struct tl_arena *arena, void *memory, size_t size)
{
    *arena = (struct tl_arena){memory, size, 0};
}

void *tl_arena_room(struct tl_arena *arena, size_t len)
{
    size_t align = alignof(max_align_t);
    size_t at = (size_t)((uintptr_t)arena->base + arena->used);
    size_t pad = (align - at % align) % align;
    void *out;

    TL_CHECK(arena->used <= arena->size);
    if (pad > arena->size - arena->used || len > arena->size - arena->used - pad)
        return NULL;
    out = arena->base + arena->used + pad;
    arena->used += pad + len;
    return out;
}

void *tl_arena_take(struct tl_arena *arena, size_t len)
{
    void *out = tl_arena_room(arena, len);

    return out == NULL ? NULL : memset(out, 0, len);
}

bool tl_arena_copy(struct tl_arena *arena, struct tl_bytes in, struct tl_bytes *out)
{
    void *room = tl_arena_room(arena, in.len);

    *out = TL_BYTES_NONE;
    if (room == NULL)
        return false;
    if (in.len != 0)
        memcpy(room, in.ptr, in.len);
    *out = tl_bytes(room, in.len);
    return true;
}

void tl_arena_reset(struct tl_arena *arena)
{
    arena->used = 0;
}

void tl_buf_put(struct tl_buf *buf, const void *bytes, size_t len)
{
    TL_CHECK(buf->len <= buf->cap);
    if (buf->full || len > buf->cap - buf->len) {
        buf->full = true;
        return;
    }
    if (len != 0)
        memcpy(buf->ptr + buf->len, bytes, len);
    buf->len += len;
}

void tl_buf_byte(struct tl_buf *buf, uint8_t byte)
{
    TL_CHECK(buf->len <= buf->cap);
    if (buf->full || buf->len == buf->cap)
        buf->full = true;
    else
        buf->ptr[buf->len++] = byte;
}
