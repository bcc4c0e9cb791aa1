/* The end of RocksDB's log, read without RocksDB.  See store_tail.h. */
#include "store_tail.h"

#include "tl/bytes.h"
#include "tl/file.h"
#include "tl/logline.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The log's format: blocks, in them records of a masked CRC-32C (4 bytes), a length (2), both
 * low byte first, a type, and so many bytes; the checksum is of type and bytes.  What is
 * left of a block and too short for a head is zeros. */
#define BLOCK_BYTES 32768u
#define HEAD_BYTES  7u

struct log {
    int fd;
    uint8_t block[BLOCK_BYTES];
    size_t len; /* of the block read last */
};

/* ---- which log --------------------------------------------------------- */

/* The newest is the one with the highest number; 0: there is none. */
static uint64_t newest(const char *store)
{
    DIR *dir = opendir(store);
    struct dirent *entry;
    uint64_t found = 0;

    if (dir == NULL)
        return 0;
    while ((entry = readdir(dir)) != NULL) { /* NOLINT(concurrency-mt-unsafe): dir is ours */
        char *end;
        uint64_t number = strtoull(entry->d_name, &end, 10);

        if (end != entry->d_name && strcmp(end, ".log") == 0 && number > found)
            found = number;
    }
    (void)closedir(dir);
    return found;
}

static bool path_of_log(char path[TL_PATH_MAX], const char *store)
{
    uint64_t number = newest(store);
    int len = snprintf(path, TL_PATH_MAX, "%s/%06" PRIu64 ".log", store, number);

    return number != 0 && len > 0 && (size_t)len < TL_PATH_MAX;
}

/* CURRENT is one line, the name of the manifest in use. */
static bool path_of_manifest(char path[TL_PATH_MAX], const char *store)
{
    static const char word[] = "MANIFEST-";
    struct tl_file_bytes current;
    uint64_t number = 0;
    int len;

    if (!tl_path_join(path, TL_PATH_MAX, store, "CURRENT") ||
        tl_file_read(path, 64, &current, NULL) != TL_OK)
        return false;
    if (strncmp(current.text, word, strlen(word)) == 0)
        number = strtoull(current.text + strlen(word), NULL, 10);
    tl_file_bytes_free(&current);
    len = snprintf(path, TL_PATH_MAX, "%s/%s%06" PRIu64, store, word, number);
    return number != 0 && len > 0 && (size_t)len < TL_PATH_MAX;
}

/* ---- what it ends in --------------------------------------------------- */

static bool read_block(struct log *log, uint64_t at)
{
    log->len = 0;
    while (log->len < BLOCK_BYTES) {
        ssize_t got =
            pread(log->fd, log->block + log->len, BLOCK_BYTES - log->len, (off_t)(at + log->len));

        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return false;
        if (got == 0)
            break;
        log->len += (size_t)got;
    }
    return true;
}

static uint32_t crc32c(const uint8_t *bytes, size_t len)
{
    uint32_t crc = ~0u;

    for (size_t i = 0; i < len; i++) {
        crc ^= bytes[i];
        for (int bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ (0x82f63b78u & -(crc & 1u));
    }
    return ~crc;
}

static bool is_whole(const uint8_t *record, size_t len)
{
    uint32_t crc = crc32c(record + 6, len - 6);
    uint32_t said = (uint32_t)record[0] | (uint32_t)record[1] << 8 | (uint32_t)record[2] << 16 |
                    (uint32_t)record[3] << 24;

    return said == (crc >> 15 | crc << 17) + 0xa282ead8u;
}

/* Where in the block its last content ends; 0: nothing but zeros. */
static size_t content_end(const struct log *log)
{
    size_t end = log->len;

    while (end > 0 && log->block[end - 1] == 0)
        end--;
    return end;
}

/* The record in which the content ends, when it is broken and zeros follow; SIZE_MAX: none. */
static size_t broken_record(const struct log *log, size_t content)
{
    size_t at = 0;

    while (at + HEAD_BYTES <= log->len) {
        const uint8_t *record = log->block + at;
        size_t len = HEAD_BYTES + ((size_t)record[4] | (size_t)record[5] << 8);

        if (at + len >= content) {
            bool whole = at + len <= log->len && is_whole(record, len);

            return whole || content == log->len ? SIZE_MAX : at;
        }
        at += len;
    }
    return SIZE_MAX;
}

/* Finds the last block with content, and in it what is to go. */
static enum tl_status find_cut(struct log *log, uint64_t size, uint64_t *cut, struct tl_why *why)
{
    uint64_t at = size == 0 ? 0 : (size - 1) / BLOCK_BYTES * BLOCK_BYTES;

    *cut = size;
    for (;; at -= BLOCK_BYTES) {
        size_t content;
        size_t record;

        if (!read_block(log, at))
            return tl_why_errno(why, TL_ERR_IO, "cannot read the store's log");
        content = content_end(log);
        if (content == 0 && at > 0)
            continue;
        record = content > 0 ? broken_record(log, content) : SIZE_MAX;
        if (record != SIZE_MAX)
            *cut = at + record;
        return TL_OK;
    }
}

/* ---- mending ----------------------------------------------------------- */

static enum tl_status mend(const char *path, bool *cut, struct tl_why *why)
{
    struct log *log = calloc(1, sizeof *log);
    uint64_t keep = 0;
    off_t size;
    enum tl_status status = TL_OK;

    if (log == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to read \"%s\"", path);
    log->fd = open(path, O_RDWR | O_CLOEXEC);
    size = log->fd >= 0 ? lseek(log->fd, 0, SEEK_END) : -1;
    if (size < 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot open \"%s\"", path);
    if (status == TL_OK)
        status = find_cut(log, (uint64_t)size, &keep, why);
    if (status == TL_OK && keep < (uint64_t)size) {
        if (ftruncate(log->fd, (off_t)keep) != 0 || fsync(log->fd) != 0)
            status = tl_why_errno(why, TL_ERR_IO, "cannot truncate \"%s\"", path);
        *cut = status == TL_OK;
    }
    if (*cut)
        tl_log(TL_LOG_ODD, "store-log-cut", tl_log_str("log", path),
               tl_log_uint("bytes", (uint64_t)size - keep));
    if (log->fd >= 0)
        (void)close(log->fd);
    free(log);
    return status;
}

enum tl_status tl_store_tail_mend(const char *store, bool *cut, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    bool manifest_cut = false;
    enum tl_status status = TL_OK;

    *cut = false;
    if (path_of_log(path, store))
        status = mend(path, cut, why);
    if (status == TL_OK && path_of_manifest(path, store))
        status = mend(path, &manifest_cut, why);
    *cut = *cut || manifest_cut;
    return status;
}
