/* Lets a list work page by page: its steps, people and rows stay packed while they are not in use.
 */
#include "outgoing.h"

#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/check.h"

/* Every stage reads the steps, so more of them stay in memory. */
#define STEPS_MEMORY_BYTES ((size_t)80 << 20)

/* ---- steps and people ---- */

void tl_outgoing_pack(struct tl_outgoing *o)
{
    o->packs = true;
    o->due.shelf = tl_shelf_new(sizeof(struct tl_due), o->ws->config.temp_dir, STEPS_MEMORY_BYTES);
    o->packed.temp_dir = o->ws->config.temp_dir;
    o->references = tl_json_array();
}

const struct tl_due *tl_outgoing_due(const struct tl_outgoing *o, size_t step)
{
    return tl_due_at(&o->due, step);
}

const struct tl_addressee *tl_outgoing_to(const struct tl_outgoing *o, size_t step)
{
    return tl_shelf_get(o->recipients, step);
}

struct tl_addressee *tl_outgoing_edit_to(struct tl_outgoing *o, size_t step)
{
    return tl_shelf_edit(o->recipients, step);
}

void tl_outgoing_tidy(const struct tl_outgoing *o)
{
    if (!o->packs)
        return;
    tl_shelf_tidy(o->due.shelf);
    tl_shelf_tidy(o->recipients);
}

enum tl_status tl_outgoing_packing_status(const struct tl_outgoing *o, struct tl_why *why)
{
    enum tl_status status = tl_stash_status(&o->packed, why);

    if (status == TL_OK && o->packs)
        status = tl_stash_status(&o->due.shelf->stash, why);
    return status == TL_OK ? tl_stash_status(&o->recipients->stash, why) : status;
}

/* ---- pages ---- */

void tl_outgoing_hold(struct tl_outgoing *o)
{
    if (!o->packs)
        return;
    tl_db_snapshot(o->book->db);
    tl_db_snapshot(o->records->db);
}

void tl_outgoing_release(struct tl_outgoing *o)
{
    if (!o->packs)
        return;
    tl_db_rollback(o->book->db);
    tl_db_rollback(o->records->db);
}

/* ---- rows ---- */

/* A packed row has each key with its terminator, then a kind, then a text or an integer. */
enum { TEXT = 't', INTEGER = 'i' };

struct work_packer {
    uint8_t *to; /* NULL: it only counts */
    size_t len;
};

static void put(struct work_packer *p, const void *bytes, size_t len)
{
    if (p->to != NULL)
        (void)memcpy(p->to + p->len, bytes, len);
    p->len += len;
}

static void put_member(void *context, const char *key, const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    const uint8_t kind = text != NULL ? TEXT : INTEGER;
    int64_t number = 0;

    TL_CHECK(text != NULL || tl_json_number(value, &number));
    put(context, key, strlen(key) + 1u);
    put(context, &kind, 1);
    if (text != NULL)
        put(context, text, strlen(text) + 1u);
    else
        put(context, &number, sizeof number);
}

void tl_outgoing_row_pack(struct tl_outgoing *o, struct tl_outgoing_row *row)
{
    struct work_packer p = {NULL, 0};

    if (!o->packs || row->json == NULL)
        return;
    TL_EACH_MEMBER (member, row->json)
        put_member(&p, member.key, member.value);
    p = (struct work_packer){tl_mem_new(p.len, 1), 0};
    TL_EACH_MEMBER (member, row->json)
        put_member(&p, member.key, member.value);
    row->packed = tl_stash_put(&o->packed, tl_bytes(p.to, p.len));
    row->leaf = tl_outgoing_due(o, row->place[0].step)->leaf;
    tl_mem_free_wiped(p.to, p.len);
    tl_json_free(row->json);
    row->json = NULL;
}

enum tl_status tl_outgoing_row_unpack(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                                      struct tl_json **out, struct tl_why *why)
{
    struct tl_bytes packed;

    *out = NULL;
    if (!tl_stash_get(&o->packed, row->packed, &packed))
        return tl_stash_status(&o->packed, why);
    *out = tl_json_object();
    for (size_t at = 0; at < packed.len;) {
        const char *key = (const char *)packed.ptr + at;
        const char *value = key + strlen(key) + 2u;
        int64_t number;

        at += (size_t)(value - key);
        if (value[-1] == TEXT) {
            tl_json_set_str(*out, key, value);
            at += strlen(value) + 1u;
        } else {
            (void)memcpy(&number, value, sizeof number);
            tl_json_set_int(*out, key, number);
            at += sizeof number;
        }
    }
    return TL_OK;
}
