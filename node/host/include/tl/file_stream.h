/* tl/file_stream.h -- files that are read or written piece by piece, and say why they failed.
 *
 * The pure code that produces and consumes the pieces passes only a status back.  A reader or a
 * writer therefore remembers the first error of the system, and the call that ends it turns that
 * into a sentence with the path and the cause.
 *
 * A writer fills a temporary file and gives it its name only when all of it is on the disk, so a
 * failed write leaves nothing under that name.  A device or a pipe is written in place.
 *
 * Ownership: paths are borrowed until the end call.  Threads: one per reader or writer.
 * Failure: TL_ERR_IO, TL_ERR_CONFLICT, TL_ERR_LIMIT, each with its sentence in *why. */
#ifndef TL_FILE_STREAM_H
#define TL_FILE_STREAM_H

#include "tl/file.h"

struct tl_file_writer {
    FILE *file; /* may also be written with stdio; NULL: not open */
    const char *path;
    char temp[TL_PATH_MAX]; /* empty: written in place */
    bool replace;
    int error;
};

/* tl_file_writer_begin opens a writer.  Without `replace`, its end fails if the name is taken. */
TL_MUST_USE enum tl_status tl_file_writer_begin(struct tl_file_writer *writer, const char *path,
                                                enum tl_file_privacy privacy, bool replace,
                                                struct tl_why *why);
/* tl_file_writer_put appends bytes; its signature is that of the sinks in the pure code. */
enum tl_status tl_file_writer_put(void *writer, struct tl_bytes bytes);
/* tl_file_writer_end closes the writer.  `status` says how the caller's work went: TL_OK makes the
 * file durable under its name, anything else discards it.  Returns the writer's own failure if it
 * had one, else `status`. */
TL_MUST_USE enum tl_status tl_file_writer_end(struct tl_file_writer *writer, enum tl_status status,
                                              struct tl_why *why);

/* tl_files_write replaces files that belong together.  None gets its name before all of them are
 * on the disk. */
struct tl_file_part {
    const char *path;
    struct tl_bytes bytes;
};
#define TL_FILE_PARTS_MAX 4u
TL_MUST_USE enum tl_status tl_files_write(const struct tl_file_part *parts, size_t count,
                                          enum tl_file_privacy privacy, struct tl_why *why);

struct tl_file_reader {
    FILE *file; /* NULL: not open */
    const char *path;
    int error;
};

/* tl_file_reader_begin opens a reader.  When it fails, reader->error holds the errno. */
TL_MUST_USE enum tl_status tl_file_reader_begin(struct tl_file_reader *reader, const char *path,
                                                struct tl_why *why);
/* tl_file_reader_get reads `cap` bytes, fewer only at the end of the file; its signature is that of
 * the sources in the pure code. */
enum tl_status tl_file_reader_get(void *reader, void *out, size_t cap, size_t *len);
/* tl_file_reader_rewind goes back to the start.  TL_ERR_IO: the file is a pipe. */
TL_MUST_USE enum tl_status tl_file_reader_rewind(struct tl_file_reader *reader, struct tl_why *why);
/* tl_file_reader_end closes the reader.  Returns its own failure if it had one, else `status`. */
TL_MUST_USE enum tl_status tl_file_reader_end(struct tl_file_reader *reader, enum tl_status status,
                                              struct tl_why *why);

/* tl_stream_flush flushes a stdio stream.  Returns 0 if it took all that was ever written to it,
 * else an errno. */
int tl_stream_flush(FILE *stream);

/* tl_fd_nameless opens an empty file in `folder` that ends when the caller closes it.  Child
 * programs do not get it.  -1 with errno set. */
int tl_fd_nameless(const char *folder);
/* tl_fd_failed reports errno for a descriptor whose path the caller did not keep:
 * `cannot VERB "PATH": CAUSE`.  Returns TL_ERR_IO. */
enum tl_status tl_fd_failed(int fd, const char *verb, struct tl_why *why);
/* tl_fd_write_at writes all the bytes at an offset. */
TL_MUST_USE enum tl_status tl_fd_write_at(int fd, uint64_t offset, struct tl_bytes bytes,
                                          struct tl_why *why);
/* tl_fd_read_at appends to `out` from an offset, until it is full or the file ends. */
TL_MUST_USE enum tl_status tl_fd_read_at(int fd, uint64_t offset, struct tl_buf *out,
                                         struct tl_why *why);

#endif
