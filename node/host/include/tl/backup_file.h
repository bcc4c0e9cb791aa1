/* tl/backup_file.h -- a member's backup: one encrypted file.
 *
 *   0    "tallystick/backup/v2", filled with zeros to 32
 *   32   the public key it is sealed to (role backup)
 *   64   a key made for this file alone, sealed to that one: 80 bytes (vault_box.h)
 *   144  head of an XChaCha20-Poly1305 stream (libsodium's secretstream): 24 bytes
 *   168  the label, in the clear: the ledger's id (32), SHA-256 of the member's id (32),
 *        sequence u64be
 *   240  pieces of 65,536 bytes, the last one shorter; each with 17 bytes more, bound to
 *        all of the above, in their order, and the last one marked as such
 *   end  length of the whole file u64be, SHA-256 of all before that hash
 *
 * Version 1 ("tallystick/backup/v1") has no label, and its pieces begin at 168.  Release 0.2.0
 * wrote it, and the vault's keys inside a backup still use it.
 *
 * In the pieces, as one row of bytes:
 *
 *   ( length of a name u16be ‖ name ‖ length u64be ‖ bytes )*  0 u16be  count of entries u64be
 *
 * Whoever has only the file can tell that it is whole (tl_backup_check); whoever has the secret
 * key, that it is what was written.  Anybody can seal to a public key, so a backup does not say
 * who made it: what it holds does.
 *
 * Writing goes to a new file PATH.part (PATH.2.part and so on if that name is taken), which gets
 * its final name only after it was synced and read back.  Memory: two pieces.  One thread for each.
 * Failure: as in tl/file.h, each with its sentence. */
#ifndef TL_BACKUP_FILE_H
#define TL_BACKUP_FILE_H

#include "tl/hash.h"
#include "tl/keyfile.h"

#define TL_BACKUP_NAME_MAX 255u

/* Whose backup a file is.  Retention reads it on a machine that lacks the secret key. */
struct tl_backup_label {
    struct tl_hash ledger;
    struct tl_hash member;
    uint64_t sequence; /* a later backup in the same directory has a higher one */
};

struct tl_backup_writer;

/* tl_backup_create begins a file that only the secret half of `to` opens.  `label` may be NULL. */
TL_MUST_USE enum tl_status tl_backup_create(struct tl_backup_writer **out, const char *path,
                                            const struct tl_pubkey *to,
                                            const struct tl_backup_label *label,
                                            struct tl_why *why);
/* tl_backup_put adds an entry from memory, tl_backup_add one from a file: what the file has
 * now, whatever is appended to it meanwhile.  After a failure only tl_backup_drop is left. */
TL_MUST_USE enum tl_status tl_backup_put(struct tl_backup_writer *writer, const char *name,
                                         struct tl_bytes bytes, struct tl_why *why);
TL_MUST_USE enum tl_status tl_backup_add(struct tl_backup_writer *writer, const char *name,
                                         const char *path, struct tl_why *why);
/* tl_backup_complete ends the file, syncs it, and verifies it by reading it back; *bytes is its
 * length. */
TL_MUST_USE enum tl_status tl_backup_complete(struct tl_backup_writer *writer, uint64_t *bytes,
                                              struct tl_why *why);
/* tl_backup_publish gives a completed file the name `path`, in the same directory.  Without
 * `replace`, a name that is taken gives TL_ERR_CONFLICT, and the caller may try another. */
TL_MUST_USE enum tl_status tl_backup_publish(struct tl_backup_writer *writer, const char *path,
                                             bool replace, struct tl_why *why);
/* tl_backup_finish does both, replacing the path given at creation, and always frees the writer. */
TL_MUST_USE enum tl_status tl_backup_finish(struct tl_backup_writer *writer, uint64_t *bytes,
                                            struct tl_why *why);
/* tl_backup_drop frees the writer and removes a file that was not published; NULL is fine. */
void tl_backup_drop(struct tl_backup_writer *writer);

/* tl_backup_check reads the whole file and holds it to its sum; *to is the key it is sealed
 * to.  TL_ERR_ENCODING: no backup, or cut short; TL_ERR_PROOF: changed. */
TL_MUST_USE enum tl_status tl_backup_check(const char *path, struct tl_pubkey *to,
                                           struct tl_why *why);

/* tl_backup_label_read reads only the head, so it says nothing about damage.  *labeled is false
 * for version 1.  TL_ERR_ENCODING: no backup. */
TL_MUST_USE enum tl_status tl_backup_label_read(const char *path, struct tl_backup_label *label,
                                                bool *labeled, struct tl_why *why);

struct tl_backup_reader;

/* TL_ERR_DENIED: sealed to another key.  `key` is borrowed for the call. */
TL_MUST_USE enum tl_status tl_backup_open(struct tl_backup_reader **out, const char *path,
                                          const struct tl_keyfile *key, struct tl_why *why);
/* tl_backup_next goes to the next entry, over what was not read of the last one.
 * TL_ERR_NOT_FOUND: that was all, and it is proven that it was all. */
TL_MUST_USE enum tl_status tl_backup_next(struct tl_backup_reader *reader,
                                          char name[TL_BACKUP_NAME_MAX + 1], uint64_t *len,
                                          struct tl_why *why);
/* tl_backup_read reads the entry at hand, all of it, into memory *out owns. */
TL_MUST_USE enum tl_status tl_backup_read(struct tl_backup_reader *reader, size_t max,
                                          struct tl_file_bytes *out, struct tl_why *why);
/* tl_backup_save writes the entry at hand to a new file.  It is durable after a sync of the
 * disk, which is for the caller: there may be a million of them. */
TL_MUST_USE enum tl_status tl_backup_save(struct tl_backup_reader *reader, const char *path,
                                          struct tl_why *why);
void tl_backup_close(struct tl_backup_reader *reader);

#endif
