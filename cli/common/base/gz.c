/* Reads files by zlib, which tells gzip from plain text. */
#include "gz.h"

#include "expansion.h"
#include "mem.h"

#include <errno.h>
#include <sys/stat.h>
#include <zlib.h>

struct tl_gz {
    gzFile file;
    uint64_t file_bytes; /* 0: a pipe or device */
    uint64_t read_bytes;
};

enum tl_status tl_gz_open(struct tl_gz **out, const char *path)
{
    gzFile file = gzopen(path, "rb");
    struct stat about;

    *out = NULL;
    if (file == NULL)
        return TL_ERR_IO;
    (void)gzbuffer(file, 1u << 17);
    *out = tl_mem_new(1, sizeof **out);
    (*out)->file = file;
    if (stat(path, &about) == 0 && S_ISREG(about.st_mode))
        (*out)->file_bytes = (uint64_t)about.st_size;
    return TL_OK;
}

/* The ratio is taken of what was consumed so far, so a large file is refused as early as a small
 * one. */
static enum tl_status size_check(const struct tl_gz *gz, struct tl_why *why)
{
    z_off_t consumed = gzoffset(gz->file);

    return tl_expansion_check(consumed > 0 ? (uint64_t)consumed : 0, gz->read_bytes,
                              "check that it is the right file, and unpack it with gunzip first",
                              why);
}

enum tl_status tl_gz_read(struct tl_gz *gz, void *into, size_t *len, struct tl_why *why)
{
    size_t room = *len;
    int error = Z_OK;
    int got;
    enum tl_status status = tl_expansion_check(0, gz->file_bytes, "", why);

    *len = 0;
    if (status != TL_OK)
        return status;
    errno = 0;
    got = gzread(gz->file, into, (unsigned)room);
    if (got > 0) {
        *len = (size_t)got;
        gz->read_bytes += *len;
        return size_check(gz, why);
    }
    (void)gzerror(gz->file, &error);
    if (error == Z_ERRNO)
        return tl_why_set(why, TL_ERR_IO, "it cannot be read: %s",
                          errno != 0 ? strerror(errno) : "is it a directory?");
    if (got < 0 || (error != Z_OK && error != Z_STREAM_END))
        return tl_why_set(why, TL_ERR_CORRUPT, "the compressed file is damaged or cut short");
    return TL_OK;
}

void tl_gz_close(struct tl_gz *gz)
{
    if (gz == NULL)
        return;
    (void)gzclose(gz->file);
    tl_mem_free(gz);
}

/* zlib clears its tables for each stream, so a short text gets small ones. */
struct tl_bytes tl_gz_deflate(struct tl_bytes plain)
{
    const bool small = plain.len <= 16384u;
    z_stream z = {.next_in = (Bytef *)plain.ptr, .avail_in = (uInt)plain.len};
    uint8_t *bytes;

    if (z.avail_in != plain.len || deflateInit2(&z, small ? 3 : 6, Z_DEFLATED, small ? 12 : 15,
                                                small ? 5 : 8, Z_DEFAULT_STRATEGY) != Z_OK)
        tl_mem_out();
    z.avail_out = (uInt)deflateBound(&z, plain.len);
    z.next_out = bytes = tl_mem_new(z.avail_out, 1);
    if (deflate(&z, Z_FINISH) != Z_STREAM_END)
        tl_mem_out();
    (void)deflateEnd(&z);
    return tl_bytes(bytes, z.total_out);
}
