/* The calls to RocksDB that several files of the adapter make. */
#include "store_inside.h"

#include "tl/keys.h"

bool tl_rocks_at(const rocksdb_iterator_t *it, struct tl_cached *out)
{
    if (!tl_rocksdb.iter_valid(it))
        return false;
    out->key.ptr = (const uint8_t *)tl_rocksdb.iter_key(it, &out->key.len);
    out->value.ptr = (const uint8_t *)tl_rocksdb.iter_value(it, &out->value.len);
    return true;
}

bool tl_rocks_has_failed(const rocksdb_iterator_t *it)
{
    char *error = NULL;

    tl_rocksdb.iter_get_error(it, &error);
    tl_rocksdb.free(error);
    return error != NULL;
}

void tl_rocks_fill(rocksdb_writebatch_t *batch, const struct tl_gathered_write *w)
{
    if (w->deletes)
        tl_rocksdb.writebatch_delete(batch, (const char *)w->key.ptr, w->key.len);
    else
        tl_rocksdb.writebatch_put(batch, (const char *)w->key.ptr, w->key.len,
                                  (const char *)w->value.ptr, w->value.len);
}

bool tl_rocks_is_filtered(const struct rocks *r, struct tl_bytes key)
{
    return r->seen != NULL && key.len != 0 && key.ptr[0] < TL_KEY_INDEX;
}

void tl_rocks_note_seen(const struct rocks *r, const struct tl_gathered *written)
{
    for (size_t i = 0, soon = 8; i < written->count; i++, soon++) {
        if (soon < written->count && tl_rocks_is_filtered(r, written->write[soon].key))
            tl_seen_fetch(r->seen, written->write[soon].key);
        if (tl_rocks_is_filtered(r, written->write[i].key) && !written->write[i].deletes)
            tl_seen_add(r->seen, written->write[i].key);
    }
}

/* RocksDB 7 gives a handle of the default family only to a caller that opens it by name. */
char *tl_rocks_open(struct rocks *r)
{
    const char *const name = "default";
    const rocksdb_options_t *const options = r->options;
    char *error = NULL;

    r->db = r->read_only ? tl_rocksdb.open_for_read_only(options, r->path, 0, &error)
                         : tl_rocksdb.open_column_families(options, r->path, 1, &name, &options,
                                                           &r->family, &error);
    return error;
}
