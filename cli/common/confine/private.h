/* private.h -- what only the files of common/confine share.
 *
 * The caller sends tally-parse one datagram for each job, with the job's name and a new socket.  On
 * that socket go records of a kind (one byte), a length (u32be) and the bytes: first
 * TL_RECORD_READY from the job, then its input, ended by TL_RECORD_END, and then its answer.  The
 * last record has the status and its sentence. */
#ifndef TL_CONFINE_PRIVATE_H
#define TL_CONFINE_PRIVATE_H

#include "confined.h"

enum { TL_RECORD_END = 0, TL_RECORD_PART = 1, TL_RECORD_READY = 255 };
#define TL_JOB_NAME_TEXT 32u

/* records.c.  A writer and a reader on one socket.  False: the other side is gone. */
struct tl_channel {
    int fd;
    size_t at;    /* of the next byte that was read ahead */
    size_t len;   /* of what was read ahead, or waits to be sent */
    uint8_t *big; /* a record that does not fit the room; tl_mem_free it */
    uint8_t room[1u << 16];
};
TL_MUST_USE bool tl_channel_put(struct tl_channel *to, uint8_t kind, struct tl_bytes bytes);
TL_MUST_USE bool tl_channel_flush(struct tl_channel *to);
/* The bytes last until the next call. */
TL_MUST_USE bool tl_channel_get(struct tl_channel *from, uint8_t *kind, struct tl_bytes *bytes);

/* walls.c.  Each does what the kernel lets it, and tl_confinement_try shows the result. */
void tl_walls_hide_files(void);
void tl_walls_forbid_calls(void);
void tl_walls_limit(const struct tl_confined_job *job, size_t bytes);

#endif
