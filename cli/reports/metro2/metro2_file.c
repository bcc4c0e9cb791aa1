/* Reads the records of a Metro 2 file through a window, and finds accounts in an index. */
#include "metro2_file.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/tell.h"

#include <glib.h>

enum tl_status tl_metro2_file_open(struct tl_metro2_file *file, const char *path,
                                   const struct tl_listener *listener, struct tl_why *why)
{
    enum tl_status status;

    *file = (struct tl_metro2_file){.path = path, .listener = listener};
    status = tl_gz_open(&file->gz, path);
    if (status != TL_OK)
        return tl_why_errno(why, status, "cannot read '%s'", path);
    file->window = tl_mem_new(TL_METRO2_WINDOW, 1);
    return TL_OK;
}

void tl_metro2_file_close(struct tl_metro2_file *file)
{
    if (file->gz != NULL)
        tl_gz_close(file->gz);
    tl_mem_free(file->window);
    *file = (struct tl_metro2_file){0};
}

/* What programs do to a text's bytes is undone here and not in intake/text.h, because a packed
 * file is none: a byte order mark goes, carriage returns alone end lines. */
static void window_settle(struct tl_metro2_file *file, size_t from)
{
    const uint8_t *text = file->window;
    bool packed = file->len > 3 && text[2] == 0 && text[3] == 0;

    if (!file->begun && file->len >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0)
        file->at = 3;
    if (!file->begun)
        file->returns = !packed && file->len > 0 && memchr(text, '\n', file->len) == NULL;
    file->may_be_utf8 = file->begun ? file->may_be_utf8 : !packed;
    file->begun = true;
    for (size_t i = from; file->returns && i < file->len; i++)
        if (file->window[i] == '\r')
            file->window[i] = '\n';
}

/* Moves what is left to the front and reads behind it. */
static enum tl_status refill(struct tl_metro2_file *file, struct tl_why *why)
{
    size_t from = file->len - file->at;
    size_t len;
    enum tl_status status;

    memmove(file->window, file->window + file->at, from);
    file->len = from;
    file->at = 0;
    while (file->len < TL_METRO2_WINDOW && !file->ended) {
        len = TL_METRO2_WINDOW - file->len;
        status = tl_gz_read(file->gz, file->window + file->len, &len, why);
        if (status != TL_OK)
            return tl_why_wrap(why, status, "cannot read '%s' to its end", file->path);
        file->ended = len == 0;
        file->len += len;
    }
    window_settle(file, from);
    return TL_OK;
}

/* Fields are counted in bytes, so the findings would blame the fields behind such a letter. */
static void utf8_warn(struct tl_metro2_file *file, size_t len)
{
    const uint8_t *text = file->window + file->at;

    for (size_t i = 0; i + 1u < len && file->may_be_utf8; i++)
        if (text[i] >= 0xc2 && text[i] <= 0xf4 && (text[i + 1u] & 0xc0) == 0x80) {
            file->may_be_utf8 = false;
            tl_warn(file->listener, NULL,
                    "record %" PRIu64
                    " of '%s' has a letter in UTF-8, such as one with an accent; it takes "
                    "several bytes and shifts the fields behind it; save the file as ASCII",
                    file->reader.number, file->path);
        }
}

enum tl_status tl_metro2_file_next(struct tl_metro2_file *file, struct tl_metro2_record *record,
                                   struct tl_why *why)
{
    enum tl_status status = TL_ERR_EARLY;

    while (status == TL_ERR_EARLY) {
        size_t used = 0;

        if (file->len - file->at < TL_METRO2_RECORD_MAX + 16u && !file->ended &&
            (status = refill(file, why)) != TL_OK)
            return status;
        status =
            tl_metro2_read(&file->reader, tl_bytes(file->window + file->at, file->len - file->at),
                           file->ended, &used, record);
        utf8_warn(file, used);
        file->at += used;
    }
    if (status == TL_ERR_ENCODING)
        (void)tl_why_set(why, status, "cannot read '%s' from record %" PRIu64 " on: %s", file->path,
                         file->reader.number, file->reader.why);
    return status;
}

/* ---- accounts ---------------------------------------------------------- */

/* FNV-1a: keys come from a file its owner made, nobody gains by collisions. */
static guint key_hash(gconstpointer key)
{
    return (guint)(tl_fnv(TL_FNV_START, tl_bytes(key, TL_METRO2_KEY_BYTES)) >> 16);
}

static gboolean keys_equal(gconstpointer a, gconstpointer b)
{
    return memcmp(a, b, TL_METRO2_KEY_BYTES) == 0;
}

bool tl_metro2_index_add(struct tl_metro2_index *index, const struct tl_metro2_summary *summary)
{
    struct tl_metro2_summary *copy;

    if (index->table == NULL)
        index->table = g_hash_table_new_full(key_hash, keys_equal, NULL, g_free);
    if (g_hash_table_contains(index->table, index->by_next ? summary->next : summary->key))
        return false;
    copy = g_memdup2(summary, sizeof *summary);
    return g_hash_table_insert(index->table, index->by_next ? copy->next : copy->key, copy);
}

const struct tl_metro2_summary *tl_metro2_index_find(const struct tl_metro2_index *index,
                                                     const uint8_t key[TL_METRO2_KEY_BYTES])
{
    return index->table != NULL ? g_hash_table_lookup(index->table, key) : NULL;
}

void tl_metro2_index_free(struct tl_metro2_index *index)
{
    if (index->table != NULL)
        g_hash_table_unref(index->table);
    *index = (struct tl_metro2_index){0};
}
