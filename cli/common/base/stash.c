/* Appends records to blocks of memory, and then, encrypted, to a file. */
#include "stash.h"

#include "mem.h"
#include "spool.h"
#include "write_all.h"

#include "tl/check.h"
#include "tl/file.h"
#include "tl/read_around.h"

#include <errno.h>
#include <sodium.h>
#include <unistd.h>

#define BLOCK_BYTES ((size_t)256 << 10)
#define HEAD_BYTES  sizeof(uint32_t) /* a record's length */
#define TAG_BYTES   crypto_aead_chacha20poly1305_IETF_ABYTES
/* Most records come with their length in one read. */
#define READ_BYTES 1024u

struct block {
    uint8_t *bytes; /* NULL: it is in the file */
    size_t used;
    size_t cap;
    off_t file_at;
    bool sealed;
};

/* A place has the number of the block, from 1, above the offset in it. */
struct tl_stash_store {
    struct block *block;
    size_t count;
    size_t cap;
    size_t clear_bytes;
    uint8_t key[crypto_aead_chacha20poly1305_IETF_KEYBYTES];
    FILE *file;
    off_t file_bytes;
    int error;
    struct tl_buf sealed; /* the record that was read last */
    struct tl_buf plain;
};

static void room_for(struct tl_buf *buf, size_t need)
{
    buf->len = 0;
    if (need <= buf->cap)
        return;
    tl_mem_free_wiped(buf->ptr, buf->cap);
    *buf = tl_buf(tl_mem_new(2u * need, 1), 2u * need);
}

static bool fail(struct tl_stash_store *s, int error)
{
    if (s->error == 0)
        s->error = error != 0 ? error : EIO;
    return false;
}

struct nonce {
    uint8_t b[crypto_aead_chacha20poly1305_IETF_NPUBBYTES];
};

/* A store has its own key and writes each place once, so no nonce repeats.  A random one would cost
 * a system call for each record. */
static struct nonce nonce_of(uint64_t place)
{
    struct nonce nonce = {{0}};

    (void)memcpy(nonce.b, &place, sizeof place);
    return nonce;
}

/* ---- writing ---- */

static void seal(struct tl_buf *to, const struct tl_stash_store *s, uint64_t place,
                 struct tl_bytes record)
{
    const struct nonce nonce = nonce_of(place);

    TL_CHECK(crypto_aead_chacha20poly1305_ietf_encrypt(to->ptr + to->len, NULL, record.ptr,
                                                       record.len, NULL, 0, NULL, nonce.b,
                                                       s->key) == 0);
    to->len += record.len + TAG_BYTES;
}

static void write_out(struct tl_stash *stash, struct block *block)
{
    struct tl_stash_store *s = stash->store;

    if (!block->sealed || s->error != 0)
        return;
    if (s->file == NULL)
        s->file = tl_spool_file(stash->temp_dir);
    if (s->file == NULL || !tl_write_all(fileno(s->file), tl_bytes(block->bytes, block->used))) {
        (void)fail(s, errno);
        return;
    }
    tl_mem_free(block->bytes);
    block->bytes = NULL;
    block->file_at = s->file_bytes;
    s->file_bytes += (off_t)block->used;
}

static struct block *block_for(struct tl_stash *stash, size_t need)
{
    struct tl_stash_store *s = stash->store;
    const size_t most = stash->memory_bytes != 0 ? stash->memory_bytes : TL_STASH_MEMORY_BYTES;
    const size_t cap = need > BLOCK_BYTES ? need : BLOCK_BYTES;
    struct block *last = s->count > 0 ? &s->block[s->count - 1u] : NULL;

    if (last != NULL && last->cap - last->used >= need)
        return last;
    if (last != NULL)
        write_out(stash, last);
    last = TL_APPENDED(s->block, s->count, s->cap);
    *last = (struct block){
        .bytes = tl_mem_new(cap, 1), .cap = cap, .sealed = s->clear_bytes + cap > most};
    s->clear_bytes += last->sealed ? 0 : cap;
    return last;
}

uint64_t tl_stash_put(struct tl_stash *stash, struct tl_bytes record)
{
    const uint32_t len = (uint32_t)record.len;
    struct block *block;
    struct tl_buf to;
    uint64_t place;

    TL_CHECK(record.len < INT32_MAX);
    if (stash->store == NULL) {
        TL_CHECK(sodium_init() >= 0);
        stash->store = tl_mem_new(1, sizeof *stash->store);
        tl_random(stash->store->key, sizeof stash->store->key);
    }
    block = block_for(stash, HEAD_BYTES + record.len + TAG_BYTES);
    place = (uint64_t)stash->store->count << 32 | block->used;
    to = tl_buf(block->bytes + block->used, block->cap - block->used);
    tl_buf_put(&to, &len, HEAD_BYTES);
    if (block->sealed)
        seal(&to, stash->store, place, record);
    else if (record.len > 0)
        tl_buf_put(&to, record.ptr, record.len);
    block->used += to.len;
    return place;
}

/* ---- reading ---- */

static uint32_t len_at(const uint8_t *head)
{
    uint32_t len;

    (void)memcpy(&len, head, HEAD_BYTES);
    return len;
}

static bool read_at(struct tl_stash_store *s, off_t at, size_t len)
{
    room_for(&s->sealed, len);
    while (s->sealed.len < len) {
        const ssize_t got = tl_read_around(fileno(s->file), s->sealed.ptr + s->sealed.len,
                                           len - s->sealed.len, at + (off_t)s->sealed.len);

        if (got > 0)
            s->sealed.len += (size_t)got;
        else if (got == 0 || errno != EINTR)
            return fail(s, got == 0 ? EIO : errno);
    }
    return true;
}

/* Reads a record with its head into s->sealed. */
static bool read_in(struct tl_stash_store *s, const struct block *block, size_t offset)
{
    const off_t at = block->file_at + (off_t)offset;
    const size_t left = block->used - offset;
    uint64_t whole;

    if (!read_at(s, at, left < READ_BYTES ? left : READ_BYTES))
        return false;
    whole = (uint64_t)len_at(s->sealed.ptr) + HEAD_BYTES + TAG_BYTES;
    if (whole > left)
        return fail(s, EBADMSG);
    return whole <= s->sealed.len || read_at(s, at, (size_t)whole);
}

bool tl_stash_get(struct tl_stash *stash, uint64_t place, struct tl_bytes *record)
{
    struct tl_stash_store *s = stash->store;
    const size_t offset = (uint32_t)place;
    const struct nonce nonce = nonce_of(place);
    const struct block *block;
    const uint8_t *head;

    TL_CHECK(s != NULL && (place >> 32) - 1u < s->count);
    block = &s->block[(place >> 32) - 1u];
    if (block->bytes == NULL && !read_in(s, block, offset))
        return false;
    head = block->bytes != NULL ? block->bytes + offset : s->sealed.ptr;
    if (!block->sealed) {
        *record = tl_bytes(head + HEAD_BYTES, len_at(head));
        return true;
    }
    room_for(&s->plain, (size_t)len_at(head) + 1u);
    if (crypto_aead_chacha20poly1305_ietf_decrypt(s->plain.ptr, NULL, NULL, head + HEAD_BYTES,
                                                  (size_t)len_at(head) + TAG_BYTES, NULL, 0,
                                                  nonce.b, s->key) != 0)
        return fail(s, EBADMSG);
    *record = tl_bytes(s->plain.ptr, len_at(head));
    return true;
}

enum tl_status tl_stash_status(const struct tl_stash *stash, struct tl_why *why)
{
    if (stash->store == NULL || stash->store->error == 0)
        return TL_OK;
    return tl_why_field(why, TL_ERR_IO, "temp_dir", "cannot use a temporary file in \"%s\": %s",
                        stash->temp_dir != NULL ? stash->temp_dir : "/tmp",
                        strerror(stash->store->error));
}

void tl_stash_free(struct tl_stash *stash)
{
    struct tl_stash_store *s = stash->store;

    if (s == NULL)
        return;
    for (size_t i = 0; i < s->count; i++) {
        if (!s->block[i].sealed)
            tl_wipe(s->block[i].bytes, s->block[i].used);
        tl_mem_free(s->block[i].bytes);
    }
    if (s->plain.ptr != NULL)
        tl_wipe(s->plain.ptr, s->plain.cap);
    if (s->file != NULL)
        (void)fclose(s->file);
    tl_mem_free(s->plain.ptr);
    tl_mem_free(s->sealed.ptr);
    tl_mem_free(s->block);
    tl_mem_free_wiped(s, sizeof *s);
    stash->store = NULL;
}
