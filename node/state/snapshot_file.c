/* Sorting the state into chunks in one walk.  What comes of a chunk is gathered and
 * put at the end of the file piece by piece; where a chunk's pieces lie is kept in
 * memory, some 16 bytes for each 4 KiB.  A chunk's keys stay in their order, since the
 * walk is.  The file has no name, so a crash leaves none behind. */
#include "snapshot_file.h"

#include "node.h"

#include "tl/check.h"
#include "tl/file_stream.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* What is gathered of a chunk before it is a piece: 16 MiB for all. */
#define PART_BYTES 4096u
/* And of all chunks' pieces: one write for each of them took as long as reading the state. */
#define RUN_BYTES  (1u << 20)
#define PAIR_BYTES (TL_STATE_KEY_MAX + TL_STATE_VALUE_MAX + 16u)

struct tl_snapshot_piece {
    uint64_t at;
    uint32_t len;
    uint32_t next; /* from 1; 0: it is the chunk's last */
};

struct part {
    uint32_t used;
    uint8_t bytes[PART_BYTES];
};

struct making {
    struct tl_snapshot_file *file;
    struct part *part;
    uint8_t *pair; /* PAIR_BYTES */
    uint8_t *run;  /* RUN_BYTES: the file's end, not yet written */
    uint32_t run_used;
    enum tl_status status;
};

static struct tl_bytes encode_pair(struct making *m, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_state_pair pair = {key, value};
    struct tl_buf buf = tl_buf(m->pair, PAIR_BYTES);

    tl_record_write(&tl_state_pair_record, &pair, &buf);
    if (buf.full)
        m->status = TL_ERR_CORRUPT;
    return tl_buf_bytes(&buf);
}

static enum tl_status grow_pieces(struct tl_snapshot_file *file)
{
    uint32_t more = file->piece_cap < 4096u ? 4096u : file->piece_cap * 2u;
    struct tl_snapshot_piece *piece;

    if (file->pieces < file->piece_cap)
        return TL_OK;
    if (more <= file->piece_cap)
        return TL_ERR_LIMIT;
    piece = realloc(file->piece, (size_t)more * sizeof *piece);
    if (piece == NULL)
        return TL_ERR_NO_MEMORY;
    file->piece = piece;
    file->piece_cap = more;
    return TL_OK;
}

static void write_run(struct making *m)
{
    if (m->status == TL_OK)
        m->status = tl_fd_write_at(m->file->fd, m->file->bytes - m->run_used,
                                   tl_bytes(m->run, m->run_used), NULL);
    m->run_used = 0;
}

static void append(struct making *m, const uint8_t *bytes, uint32_t len)
{
    if (m->run_used + len > RUN_BYTES)
        write_run(m);
    memcpy(m->run + m->run_used, bytes, len);
    m->run_used += len;
    m->file->bytes += len;
}

/* Puts bytes of a chunk at the file's end. */
static void put_piece(struct making *m, uint32_t chunk, const uint8_t *bytes, uint32_t len)
{
    struct tl_snapshot_file *file = m->file;

    if (m->status == TL_OK)
        m->status = grow_pieces(file);
    if (m->status == TL_OK &&
        file->chunk[chunk].bytes + (uint64_t)len > TL_SNAPSHOT_CHUNK_BYTES_MAX)
        m->status = TL_ERR_LIMIT;
    if (m->status != TL_OK)
        return;
    file->piece[file->pieces++] = (struct tl_snapshot_piece){.at = file->bytes, .len = len};
    if (file->chunk[chunk].last != 0)
        file->piece[file->chunk[chunk].last - 1].next = file->pieces;
    else
        file->chunk[chunk].first = file->pieces;
    file->chunk[chunk].last = file->pieces;
    file->chunk[chunk].bytes += len;
    append(m, bytes, len);
}

static void flush(struct making *m, uint32_t chunk)
{
    struct part *part = &m->part[chunk];

    if (part->used != 0)
        put_piece(m, chunk, part->bytes, part->used);
    part->used = 0;
}

static bool place(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct making *m = context;
    uint32_t chunk = tl_snapshot_chunk_of(key, m->file->chunk_bits);
    struct part *part = &m->part[chunk];
    struct tl_bytes pair = encode_pair(m, key, value);

    m->file->chunk[chunk].pairs++;
    if (part->used + pair.len > PART_BYTES)
        flush(m, chunk);
    if (pair.len > PART_BYTES) {
        put_piece(m, chunk, pair.ptr, (uint32_t)pair.len);
    } else {
        memcpy(part->bytes + part->used, pair.ptr, pair.len);
        part->used += (uint32_t)pair.len;
    }
    return m->status == TL_OK;
}

static enum tl_status make(struct making *m, struct tl_store *view)
{
    static const uint8_t end = TL_STATE_KEY_PLAIN;
    enum tl_status st = tl_store_scan(view, TL_BYTES_NONE, tl_bytes(&end, 1), place, m);

    if (st != TL_OK)
        return st;
    for (uint32_t i = 0; i < 1u << m->file->chunk_bits; i++)
        flush(m, i);
    write_run(m);
    return m->status;
}

static int open_unnamed(const char *beside)
{
    char path[TL_PATH_MAX];
    int fd = -1;

    if (snprintf(path, sizeof path, "%s.snapshot", beside) >= (int)sizeof path)
        return -1;
    (void)unlink(path);
    fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd >= 0 && unlink(path) != 0) {
        (void)close(fd);
        fd = -1;
    }
    return fd;
}

enum tl_status tl_snapshot_file_make(struct tl_snapshot_file **out, struct tl_store *view,
                                     uint32_t chunk_bits, const char *beside)
{
    struct making m = {.file = calloc(1, sizeof *m.file)};
    enum tl_status st = TL_ERR_NO_MEMORY;

    *out = NULL;
    TL_CHECK(chunk_bits <= TL_SNAPSHOT_BITS);
    if (m.file == NULL)
        return st;
    m.file->chunk_bits = chunk_bits;
    m.file->fd = open_unnamed(beside);
    m.part = calloc((size_t)1 << chunk_bits, sizeof *m.part);
    m.pair = malloc(PAIR_BYTES);
    m.run = malloc(RUN_BYTES);
    if (m.file->fd < 0)
        st = tl_why_errno(NULL, TL_ERR_IO, "cannot create \"%s.snapshot\"", beside);
    else if (m.part != NULL && m.pair != NULL && m.run != NULL)
        st = make(&m, view);
    free(m.run);
    free(m.pair);
    free(m.part);
    if (st == TL_OK)
        *out = m.file;
    else
        tl_snapshot_file_free(m.file);
    return st;
}

static enum tl_status read_piece(int fd, const struct tl_snapshot_piece *piece, uint8_t *to)
{
    for (size_t done = 0; done < piece->len;) {
        ssize_t got = pread(fd, to + done, piece->len - done, (off_t)(piece->at + done));

        if (got <= 0)
            return got < 0 ? tl_fd_failed(fd, "read", NULL) : TL_ERR_IO;
        done += (size_t)got;
    }
    return TL_OK;
}

enum tl_status tl_snapshot_file_read(const struct tl_snapshot_file *file, uint32_t chunk,
                                     struct tl_list *pairs, struct tl_buf *out)
{
    size_t len = file->chunk[chunk].bytes;
    uint8_t *to = out->ptr + out->len;
    size_t done = 0;

    if (out->cap - out->len < len)
        return TL_ERR_LIMIT;
    for (uint32_t i = file->chunk[chunk].first; i != 0; i = file->piece[i - 1].next) {
        const struct tl_snapshot_piece *piece = &file->piece[i - 1];
        enum tl_status st = read_piece(file->fd, piece, to + done);

        if (st != TL_OK)
            return st;
        done += piece->len;
    }
    TL_CHECK(done == len);
    out->len += len;
    *pairs = (struct tl_list){tl_bytes(to, len), file->chunk[chunk].pairs};
    return TL_OK;
}

void tl_snapshot_file_free(struct tl_snapshot_file *file)
{
    if (file == NULL)
        return;
    if (file->fd >= 0)
        (void)close(file->fd);
    free(file->piece);
    free(file);
}
