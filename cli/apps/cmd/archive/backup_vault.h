/* backup_vault.h -- finds the personal data and documents that a backup lacks (backup_make.h).
 *
 * The backup's ledger says what the member is entitled to.  Of that, it must have what it had a key
 * for before the vault was put aside, and what it stored itself and nobody else can deliver.  The
 * rest may be on its way.  One thread; time and memory are linear in the vault. */
#ifndef TL_ARCHIVE_BACKUP_VAULT_H
#define TL_ARCHIVE_BACKUP_VAULT_H

#include "replay/stopped.h"

#include "tl/config.h"

struct tl_backup_losses {
    uint64_t cases; /* whose personal data is lost */
    uint64_t documents;
    struct tl_id example;    /* a case of either kind */
    struct tl_why unchecked; /* why the check failed, or empty; the backup is still worth having */
};

/* Begins as zeros. */
struct tl_backup_vault {
    struct tl_vault_store *store;
    uint64_t log_size; /* set by the caller: these records were final before tl_backup_vault_open */
    struct tl_backup_losses lost;
};

/* tl_backup_vault_open reads the keys now.  The blobs will be in `dir`. */
void tl_backup_vault_open(struct tl_backup_vault *vault, const struct tl_config *config,
                          const char *dir);
void tl_backup_vault_check(struct tl_backup_vault *vault, const struct tl_stopped *ledger,
                           const char *member);
void tl_backup_vault_close(struct tl_backup_vault *vault);

#endif
