/* Keys and values on their way into and out of RocksDB, for the owner and the store's thread. */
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
    return r->seen != NULL && key.len != 0 &&
           (key.ptr[0] < TL_KEY_INDEX || key.ptr[0] == TL_KEY_BUCKET);
}

void tl_rocks_note_seen(const struct rocks *r, const struct tl_gathered *written)
{
    for (size_t i = 0; i < written->count; i++) {
        if (tl_rocks_is_filtered(r, written->write[i].key) && !written->write[i].deletes)
            tl_seen_add(r->seen, written->write[i].key);
    }
}
