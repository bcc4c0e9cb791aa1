/* genesis_file.h -- the genesis file a command was told to use, read and held. */
#ifndef TL_GENESIS_FILE_H
#define TL_GENESIS_FILE_H

#include "tl/file.h"
#include "tl/genesis.h"
#include "tl/json.h"

struct tl_genesis_file {
    struct tl_file_bytes bytes;
    struct tl_genesis genesis; /* borrows from bytes */
    struct tl_hash chain_id;
};

/* tl_genesis_file_read reads and checks the file; statuses of tl_file_read and
 * tl_genesis_decode. */
TL_MUST_USE enum tl_status tl_genesis_file_read(struct tl_genesis_file *file, const char *path,
                                                struct tl_why *why);
/* The same with a copy of a file's bytes. */
TL_MUST_USE enum tl_status tl_genesis_file_of(struct tl_genesis_file *file, struct tl_bytes bytes,
                                              struct tl_why *why);
/* The caller gets the id that people compare, which for a successor is not `chain_id`. */
struct tl_json *tl_genesis_file_hex(const struct tl_genesis_file *file);
/* TL_ERR_WRONG_CHAIN: evidence with the file `given` is of neither the trusted ledger nor its
 * predecessor. */
TL_MUST_USE enum tl_status tl_genesis_file_trust(const struct tl_genesis_file *given,
                                                 const struct tl_genesis_file *trusted,
                                                 struct tl_why *why);
/* tl_genesis_file_in reads that of a member's directory. */
TL_MUST_USE enum tl_status tl_genesis_file_in(struct tl_genesis_file *file, const char *dir,
                                              struct tl_why *why);
void tl_genesis_file_free(struct tl_genesis_file *file);
/* tl_genesis_find gives the index of a member by its id, or -1. */
int tl_genesis_find(const struct tl_genesis *genesis, struct tl_bytes id, struct tl_member *out);

#endif
