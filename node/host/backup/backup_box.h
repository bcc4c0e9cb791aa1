/* The cryptography of backup files: a stream of sealed pieces.  See tl/backup_file.h. */
#ifndef TL_HOST_BACKUP_BOX_H
#define TL_HOST_BACKUP_BOX_H

#include "tl/backup_file.h"

#define BACKUP_LABEL_AT     168u /* and the length of a head without a label */
#define BACKUP_HEAD_BYTES   240u
#define BACKUP_PIECE_BYTES  65536u
#define BACKUP_SEALED_BYTES (BACKUP_PIECE_BYTES + 17u)
#define BACKUP_END_BYTES    40u
#define BACKUP_TO_AT        32u

/* Holds a secret: wipe it. */
struct tl_backup_box {
    uint8_t head[BACKUP_HEAD_BYTES];
    uint64_t state[8];
};

/* The length of the head that begins with these bytes; 0: it is no backup's. */
size_t tl_backup_box_head_len(const uint8_t head[BACKUP_LABEL_AT]);
/* False: the head has no label. */
bool tl_backup_box_label(const uint8_t head[BACKUP_HEAD_BYTES], struct tl_backup_label *label);
/* tl_backup_box_make begins a stream and fills the head.  TL_ERR_RANGE: nobody has that key. */
enum tl_status tl_backup_box_make(struct tl_backup_box *box, const struct tl_pubkey *to,
                                  const struct tl_backup_label *label);
/* tl_backup_box_take begins to read the stream of `box->head`.  TL_ERR_SIGNATURE. */
enum tl_status tl_backup_box_take(struct tl_backup_box *box, const struct tl_keyfile *key);
/* `out` has room for 17 bytes more than `plain`. */
void tl_backup_box_seal(struct tl_backup_box *box, uint8_t *out, struct tl_bytes plain, bool last);
/* `out` gets 17 bytes less.  False: not the next piece of this stream, or not the last. */
bool tl_backup_box_open(struct tl_backup_box *box, uint8_t *out, struct tl_bytes sealed, bool last);

#endif
