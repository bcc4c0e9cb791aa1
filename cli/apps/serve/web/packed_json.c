/* Writes the containers of a tree breadth first, so that neither direction recurses.
 *
 * A member is a letter for its type, its key if it is in an object, and its text if it has one.
 * Keys and texts end with a zero byte, and a container with END. */
#include "private.h"

#include "base/draft.h"
#include "base/json_raw.h"
#include "base/mem.h"

#include "tl/codec.h"

enum { OBJECT = 'o', ARRAY = 'a', TEXT = 's', NUMBER = 'i', YES = 't', NO = 'f', NONE = 'n' };
#define END '.'

/* ---- packing ---- */

struct packed_json_packer {
    struct tl_json *containers; /* an array, in the order of writing */
    struct tl_draft out;
};

static char type_of(const struct tl_json *value)
{
    bool truth;

    if (tl_json_truth(value, &truth))
        return truth ? YES : NO;
    if (tl_json_chars(value) != NULL)
        return TEXT;
    if (tl_json_number(value, &(int64_t){0}))
        return NUMBER;
    if (tl_json_is_object(value))
        return OBJECT;
    return tl_json_is_array(value) ? ARRAY : NONE;
}

static void put_member(void *host, const char *key, const struct tl_json *value)
{
    struct packed_json_packer *p = host;
    const char type = type_of(value);
    char digits[24];
    int64_t number;

    tl_draft_put(&p->out, &type, 1);
    if (key != NULL)
        tl_draft_put(&p->out, key, strlen(key) + 1u);
    if (type == TEXT)
        tl_draft_put(&p->out, tl_json_chars(value), strlen(tl_json_chars(value)) + 1u);
    else if (tl_json_number(value, &number))
        tl_draft_put(&p->out, digits,
                     (size_t)snprintf(digits, sizeof digits, "%" PRId64, number) + 1u);
    else if (type == OBJECT || type == ARRAY)
        tl_json_add(p->containers, tl_json_keep(value));
}

struct tl_bytes tl_json_pack(const struct tl_json *tree)
{
    struct packed_json_packer p = {.containers = tl_json_array()};

    put_member(&p, NULL, tree);
    tl_draft_put(&p.out, &(char){END}, 1);
    TL_EACH_ITEM (container, p.containers) {
        if (tl_json_is_object(container))
            TL_EACH_MEMBER (member, container)
                put_member(&p, member.key, member.value);
        TL_EACH_ITEM (item, container)
            put_member(&p, NULL, item);
        tl_draft_put(&p.out, &(char){END}, 1);
    }
    tl_json_free(p.containers);
    return tl_draft_bytes(&p.out);
}

/* ---- unpacking ---- */

struct packed_json_unpacker {
    struct tl_json *containers;
    struct tl_bytes rest;
};

/* NULL: it has no end. */
static const char *take_text(struct packed_json_unpacker *u)
{
    const char *text = (const char *)u->rest.ptr;
    const size_t len = strnlen(text, u->rest.len);

    if (len == u->rest.len)
        return NULL;
    u->rest = tl_bytes(text + len + 1u, u->rest.len - len - 1u);
    return text;
}

static struct tl_json *take_value(struct packed_json_unpacker *u, uint8_t type)
{
    const char *text = type == TEXT || type == NUMBER ? take_text(u) : NULL;
    struct tl_json *container;

    if (text != NULL)
        return type == TEXT ? tl_json_raw(text) : tl_json_int(strtoll(text, NULL, 10));
    if (type == YES || type == NO)
        return tl_json_bool(type == YES);
    if (type != OBJECT && type != ARRAY)
        return type == NONE ? tl_json_null() : NULL;
    container = type == OBJECT ? tl_json_object() : tl_json_array();
    tl_json_add(u->containers, tl_json_keep(container));
    return container;
}

static bool take_members(struct packed_json_unpacker *u, struct tl_json *container)
{
    while (u->rest.len > 0) {
        const uint8_t type = u->rest.ptr[0];
        const char *key = "";
        struct tl_json *value;

        u->rest = tl_bytes(u->rest.ptr + 1, u->rest.len - 1u);
        if (type == END)
            return true;
        if (tl_json_is_object(container))
            key = take_text(u);
        value = key != NULL && tl_utf8_ok(tl_bytes_str(key)) ? take_value(u, type) : NULL;
        if (value == NULL)
            return false;
        if (tl_json_is_object(container))
            tl_json_set(container, key, value);
        else
            tl_json_add(container, value);
    }
    return false;
}

struct tl_json *tl_json_unpack(struct tl_bytes packed)
{
    struct packed_json_unpacker u = {tl_json_array(), packed};
    struct tl_json *tree;
    bool sound = true;

    tl_json_add(u.containers, tl_json_array()); /* around the root */
    for (size_t i = 0; sound && i < tl_json_count(u.containers); i++) {
        struct tl_json *container = tl_json_keep(tl_json_at(u.containers, i));

        sound = take_members(&u, container);
        tl_json_free(container);
    }
    tree =
        sound && u.rest.len == 0 ? tl_json_keep(tl_json_at(tl_json_at(u.containers, 0), 0)) : NULL;
    tl_json_free(u.containers);
    return tree;
}
