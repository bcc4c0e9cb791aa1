/* Restores into a scratch folder, and opens each part of the result. */
#include "backup_trial.h"

#include "backup_vault.h"
#include "private.h"

#include "base/tree.h"
#include "call/say.h"
#include "records/copy.h"

#include "tl/records_place.h"

#include <libgen.h>
#include <stdlib.h>

/* The highest number among the backup's changes in the folder, or 0. */
static enum tl_status last_change_find(const char *file, const char *folder, int64_t *last,
                                       struct tl_why *why)
{
    struct tl_backup_label label = {.sequence = 0};
    bool labeled = false;
    enum tl_status status = tl_backup_label_read(file, &label, &labeled, why);
    TL_TEXT(mark, "-%" PRIu64 "-", label.sequence);

    TL_EACH_FILE (other, folder, &status, why) {
        const char *at = strstr(other.name, mark);

        if (labeled && at != nullptr && tl_ends_with(at, TL_SERIES_ENDING))
            *last = tl_greater(*last, (int64_t)strtoll(at + strlen(mark), nullptr, 10));
    }
    return status;
}

/* A backup that calls itself incomplete is known to lack personal data. */
static enum tl_status ledger_check(struct tl_backup_trial *trial,
                                   const struct tl_backup_restored *done, struct tl_why *why)
{
    struct tl_backup_vault vault = {.log_size = UINT64_MAX};
    struct tl_stopped ledger;
    struct tl_config config;
    enum tl_status status = tl_config_load(&config, trial->dir, nullptr, why);

    if (status == TL_OK)
        status = tl_backup_is_pruned(config.data.text, &trial->pruned, why);
    if (status == TL_OK)
        status = tl_stopped_open(&ledger, trial->dir, TL_STORE_READ_ONLY, why);
    if (status != TL_OK)
        return status;
    status = tl_full_backup_check(&ledger, why);
    if (status == TL_OK && !done->incomplete) {
        tl_backup_vault_open(&vault, &config, config.vault.text);
        tl_backup_vault_check(&vault, &ledger, done->member);
        tl_backup_vault_close(&vault);
    }
    tl_stopped_close(&ledger);
    if (vault.lost.unchecked.text[0] != '\0')
        return tl_why_set(why, TL_ERR_CORRUPT, "its vault does not open: %s",
                          vault.lost.unchecked.text);
    if (vault.lost.cases > 0 || vault.lost.documents > 0)
        return tl_why_set(why, TL_ERR_CORRUPT,
                          "its vault lacks personal data (cases: %" PRIu64 ", documents: %" PRIu64
                          ")",
                          vault.lost.cases, vault.lost.documents);
    return status;
}

static enum tl_status records_check(const char *dir, struct tl_why *why)
{
    static const char *const names[] = {TL_RECORDS_FOLDER "/" TL_RECORDS_FILE,
                                        TL_RECORDS_FOLDER "/" TL_RECORDS_RESTORED};
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < TL_COUNT(names); i++)
        if (tl_path_join(path, sizeof path, dir, names[i]) && tl_file_exists(path))
            status = tl_records_check(path, why);
    return tl_why_wrap(why, status, "cannot check the member's records in it");
}

enum tl_status tl_backup_trial_run(struct tl_backup_trial *trial, struct tl_json *row,
                                   struct tl_why *why)
{
    struct tl_backup_restore plan = {
        .file = trial->file, .dir = trial->dir, .key = trial->key, .trial = true};
    struct tl_backup_restored done = {0};
    int64_t last = 0;
    enum tl_status status;
    TL_SCOPED char *beside = tl_text_copy(trial->file);

    plan.changes = trial->changes != nullptr ? trial->changes : dirname(beside);
    status = last_change_find(trial->file, plan.changes, &last, why);
    if (status != TL_OK)
        return status;
    if (!tl_path_join(trial->dir, sizeof trial->dir, tl_temp_dir(), "tally-XXXXXX") ||
        mkdtemp(trial->dir) == nullptr) {
        trial->dir[0] = '\0';
        return tl_why_errno(why, TL_ERR_IO, "cannot write in \"%s\"", tl_temp_dir());
    }
    plan.changes = last > 0 ? plan.changes : nullptr;
    status = tl_backup_restore(&plan, &done, why);
    tl_json_free(done.missing);
    if (status == TL_OK && done.changes.files < last)
        status = tl_why_set(why, TL_ERR_CORRUPT,
                            "only %" PRId64 " of its %" PRId64 " changes can be restored: %s",
                            done.changes.files, last, done.changes.stopped.text);
    if (status == TL_OK)
        status = ledger_check(trial, &done, why);
    if (status == TL_OK)
        status = records_check(trial->dir, why);
    if (status != TL_OK)
        return status;
    TL_SET(row, TL_STR("member", done.member), TL_STR("made", done.made),
           TL_INT("files", (int64_t)done.files), TL_INT("changes", done.changes.files),
           TL_STR("reached", done.changes.reached), TL_INT("height", (int64_t)done.height));
    tl_backup_tell_incomplete(&done, row);
    return TL_OK;
}

void tl_backup_trial_end(struct tl_backup_trial *trial)
{
    if (trial->dir[0] != '\0')
        tl_tree_remove(trial->dir);
    trial->dir[0] = '\0';
}
