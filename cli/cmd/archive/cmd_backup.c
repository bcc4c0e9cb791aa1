/* A member's directory put away, and put back.
 *
 * A signer's journal that is put back is an old one, and an old journal has forgotten
 * votes: a backup never has one.  Nor has it the mark of a member that never voted, so
 * what is restored cannot vote before a fenced rejoin (PROTOCOL A.8).  Keys go in only
 * where asked, and those of the vault never: what was erased must stay erased.
 *
 * A member has its things where its tallyd.conf says, a backup by the names of
 * memberdir.h; the configuration goes along, so each comes back to its place. */
#include "afresh.h"
#include "call/owner.h"
#include "commands.h"
#include "copy.h"
#include "whole_restore.h"

#include "tl/config.h"
#include "tl/memberdir.h"
#include "tl/tlscert.h"

#include <string.h>
#include <sys/stat.h>

static const struct tl_opt backup_options[] = {
    {"keys", NULL, "put the member's keys into the backup too; keep it as safe as the keys"},
    TL_OPT_END};
static const struct tl_opt restore_options[] = {
    {"keys", "DIR", "take the keys from this directory instead of the backup"},
    {"secret", "FILE", "the key that opens an encrypted backup (tally backup keygen)"},
    {"alone", NULL, "no other member has a vote, or has had one since the backup"},
    TL_OPT_END};
static const struct tl_opt rejoin_options[] = {
    {"alone", NULL, "no other member has a vote, or has had one since this one's journal"},
    TL_OPT_END};

static bool is_lock(const char *name)
{
    return strcmp(name, "LOCK") == 0 || strcmp(name, "LOCK.tally") == 0;
}

static bool path(char out[TL_PATH_MAX], const char *dir, enum tl_memberdir_item item)
{
    return tl_memberdir_path(out, TL_PATH_MAX, dir, item);
}

static enum tl_status too_long(const char *dir, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
}

/* Between a member's directory, that is there or to be made, and a backup. */
struct trip {
    struct tl_config config;
    const char *backup;
    bool back;
};

static enum tl_status make_above(const char *file, struct tl_why *why)
{
    const char *end = strrchr(file, '/');
    char dir[TL_PATH_MAX];

    if (end == NULL || end == file)
        return TL_OK;
    memcpy(dir, file, (size_t)(end - file));
    dir[end - file] = '\0';
    return tl_dir_make(dir, TL_FILE_SECRET, why);
}

/* What a configuration has elsewhere may have survived; that stays. */
static enum tl_status put_back(const char *from, const char *to, struct tl_why *why)
{
    enum tl_status status;

    if (tl_file_exists(to))
        return TL_OK;
    status = make_above(to, why);
    return status == TL_OK ? tl_copy_file(from, to, why) : status;
}

static enum tl_status copy_file(const struct trip *t, const char *place,
                                enum tl_memberdir_item item, struct tl_why *why)
{
    char kept[TL_PATH_MAX];

    if (!path(kept, t->backup, item))
        return too_long(t->backup, why);
    return t->back ? put_back(kept, place, why) : tl_copy_file(place, kept, why);
}

static enum tl_status copy_folder(const struct trip *t, const char *place,
                                  enum tl_memberdir_item item, struct tl_why *why)
{
    char kept[TL_PATH_MAX];

    if (!path(kept, t->backup, item))
        return too_long(t->backup, why);
    return tl_copy_dir(t->back ? kept : place, t->back ? place : kept, is_lock, why);
}

/* In a backup the configuration has a name of its own, or whoever reads the backup would look
 * for its ledger where the member has one.  Early backups have it by the member's name. */
static bool kept_config(const struct trip *t, char out[TL_PATH_MAX])
{
    return path(out, t->backup, TL_MEMBERDIR_KEPT_CONFIG) &&
           (!t->back || tl_file_exists(out) || path(out, t->backup, TL_MEMBERDIR_CONFIG));
}

static enum tl_status copy_config(const struct trip *t, struct tl_why *why)
{
    char place[TL_PATH_MAX];
    char kept[TL_PATH_MAX];

    if (!path(place, t->config.dir, TL_MEMBERDIR_CONFIG) || !kept_config(t, kept))
        return too_long(t->config.dir, why);
    if (!tl_file_exists(t->back ? kept : place))
        return TL_OK;
    return t->back ? put_back(kept, place, why) : tl_copy_file(place, kept, why);
}

static enum tl_status copy_public(const struct trip *t, struct tl_why *why)
{
    char place[TL_PATH_MAX];

    return path(place, t->config.dir, TL_MEMBERDIR_PUBLIC)
               ? copy_file(t, place, TL_MEMBERDIR_PUBLIC, why)
               : too_long(t->config.dir, why);
}

/* Everything a backup has but for keys and their certificate, in this direction or the other. */
static enum tl_status copy_all(const struct trip *t, struct tl_why *why)
{
    const struct tl_config *config = &t->config;
    enum tl_status status = copy_config(t, why);

    if (status == TL_OK)
        status = copy_public(t, why);
    if (status == TL_OK)
        status = copy_file(t, config->genesis.text, TL_MEMBERDIR_GENESIS, why);
    if (status == TL_OK && config->peers.text[0] != '\0')
        status = copy_file(t, config->peers.text, TL_MEMBERDIR_PEERS, why);
    return status == TL_OK ? copy_folder(t, config->data.text, TL_MEMBERDIR_DATA, why) : status;
}

static enum tl_status refuse_taken(const char *dir, struct tl_why *why)
{
    if (!tl_file_exists(dir))
        return TL_OK;
    return tl_why_set(why, TL_ERR_CONFLICT, "\"%s\" is there already; give another name", dir);
}

/* The ledger of a running node moves while it is copied. */
static enum tl_status lock_data(struct tl_dirlock *lock, const struct tl_config *config,
                                struct tl_why *why)
{
    lock->fd = -1;
    if (!tl_file_exists(config->data.text))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no ledger in \"%s\"", config->data.text);
    return tl_dir_lock(lock, config->data.text, why);
}

static int failed(enum tl_status status, const char *what, const char *dir,
                  const struct tl_why *why)
{
    return tl_fail(status, NULL, "cannot %s '%s': %s", what, dir, why->text);
}

/* That of the TLS key in use, and of one that an epoch is still to name. */
static enum tl_status copy_certificates(const struct trip *t, struct tl_why *why)
{
    const char *cert = t->config.tls_cert.text;
    char next[TL_PATH_MAX];
    enum tl_status status = copy_file(t, cert, TL_MEMBERDIR_TLS_CERT, why);

    if (status == TL_OK && !tl_memberdir_successor(next, cert))
        return too_long(cert, why);
    return status == TL_OK && tl_file_exists(next) ? copy_file(t, next, TL_MEMBERDIR_TLS_NEXT, why)
                                                   : status;
}

static int backup(struct tl_call *call)
{
    struct tl_dirlock lock = {-1};
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 2, 2, "the member's directory and the backup's");
    const char *from = call->args.word[0];
    const char *to = call->args.word[1];
    struct trip t = {.backup = to};

    if (status != TL_OK)
        return tl_status_exit(status);
    status = refuse_taken(to, &why);
    if (status == TL_OK)
        status = tl_config_load(&t.config, from, NULL, &why);
    if (status == TL_OK)
        status = lock_data(&lock, &t.config, &why);
    if (status == TL_OK)
        status = tl_dir_make(to, TL_FILE_SECRET, &why);
    if (status == TL_OK)
        status = copy_all(&t, &why);
    if (status == TL_OK)
        status = copy_certificates(&t, &why);
    if (status == TL_OK && tl_opt_given(&call->args, "keys"))
        status = copy_folder(&t, t.config.keys.text, TL_MEMBERDIR_KEYS, &why);
    if (status == TL_OK)
        status = tl_dir_sync(to, &why);
    tl_dir_unlock(&lock);
    return status == TL_OK ? 0 : failed(status, "back up", from, &why);
}

static enum tl_status restore_keys(const struct trip *t, const char *keys, struct tl_why *why)
{
    char source[TL_PATH_MAX];

    if (!path(source, t->backup, TL_MEMBERDIR_KEYS))
        return too_long(t->backup, why);
    if (keys == NULL && tl_file_exists(t->config.keys.text))
        return TL_OK;
    if (keys == NULL && !tl_file_exists(source))
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "the backup has no keys; say where they are with --keys DIR");
    return tl_copy_dir(keys != NULL ? keys : source, t->config.keys.text, NULL, why);
}

static enum tl_status check_pair(const char *key, const char *cert, struct tl_why *why)
{
    struct tl_tls_identity identity;
    enum tl_status status = tl_tls_identity_load(&identity, key, cert, why);

    tl_tls_identity_wipe(&identity);
    return status;
}

static bool is_pair(const char *key, const char *cert)
{
    struct tl_why why = {0};

    return check_pair(key, cert, &why) == TL_OK;
}

/* Certificates that a restore may take: of the backup, and of today, beside the keys. */
struct certificates {
    char key[TL_PATH_MAX];
    char kept[TL_PATH_MAX];
    char kept_next[TL_PATH_MAX];
    char newer[TL_PATH_MAX];
    char newer_next[TL_PATH_MAX];
};

static bool find_certificates(const struct trip *t, const char *keys, struct certificates *c)
{
    const char *beside = keys == NULL ? t->config.keys.text : keys;

    return tl_path_join(c->key, sizeof c->key, t->config.keys.text, "tls.key") &&
           path(c->kept, t->backup, TL_MEMBERDIR_TLS_CERT) &&
           path(c->kept_next, t->backup, TL_MEMBERDIR_TLS_NEXT) &&
           tl_path_join(c->newer, sizeof c->newer, beside, "tls.crt") &&
           tl_path_join(c->newer_next, sizeof c->newer_next, beside, "tls.next.crt");
}

/* That of a TLS key which no epoch names yet, if there is one. */
static enum tl_status restore_next(const struct trip *t, const struct certificates *c,
                                   struct tl_why *why)
{
    char key[TL_PATH_MAX];
    char place[TL_PATH_MAX];

    if (!tl_memberdir_successor(key, c->key) ||
        !tl_memberdir_successor(place, t->config.tls_cert.text))
        return too_long(t->config.keys.text, why);
    if (!tl_file_exists(key) || is_pair(key, place))
        return TL_OK;
    if (is_pair(key, c->newer_next))
        return put_back(c->newer_next, place, why);
    if (is_pair(key, c->kept_next))
        return put_back(c->kept_next, place, why);
    tl_note("'%s' has no certificate: put its tls.next.crt to '%s' before an epoch names it", key,
            place);
    return TL_OK;
}

/* The TLS key may have been changed since: its certificate then was the next one, or lies with
 * the keys. */
static enum tl_status restore_certificates(const struct trip *t, const char *keys,
                                           struct tl_why *why)
{
    const char *place = t->config.tls_cert.text;
    struct tl_why odd = {0};
    struct certificates c;
    enum tl_status status;

    if (!find_certificates(t, keys, &c))
        return too_long(t->config.keys.text, why);
    status = put_back(tl_file_exists(c.newer)       ? c.newer
                      : is_pair(c.key, c.kept_next) ? c.kept_next
                                                    : c.kept,
                      place, why);
    if (status != TL_OK)
        return status;
    status = check_pair(c.key, place, &odd);
    if (status != TL_OK)
        return tl_why_set(why, status,
                          "%s; if the TLS key was changed since the backup, put the tls.crt of "
                          "today beside the keys",
                          odd.text);
    return restore_next(t, &c, why);
}

/* By the configuration that is in the backup, as it will be in the new directory. */
static enum tl_status plan_restore(struct trip *t, const char *to, struct tl_why *why)
{
    char conf[TL_PATH_MAX];
    enum tl_status status = refuse_taken(to, why);

    if (status == TL_OK && !kept_config(t, conf))
        status = too_long(t->backup, why);
    if (status == TL_OK)
        status = tl_config_load(&t->config, to, tl_file_exists(conf) ? conf : NULL, why);
    return status == TL_OK ? refuse_taken(t->config.data.text, why) : status;
}

static int restored(const struct tl_call *call, const struct tl_whole_restored *done)
{
    static const struct tl_column columns[] = {TL_COLUMN("member", "member", TEXT),
                                               TL_COLUMN("made", "backup of", TEXT),
                                               TL_COLUMN("height", "goes on after block", NUMBER),
                                               TL_COLUMN("files", "files", NUMBER), TL_COLUMN_END};
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "member", done->member);
    tl_json_set_str(row, "made", done->made);
    tl_json_set_int(row, "height", (int64_t)done->height);
    tl_json_set_int(row, "files", (int64_t)done->files);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return 0;
}

/* An encrypted backup is one file, and has its keys inside. */
static int restore_whole(struct tl_call *call)
{
    const char *secret = tl_opt_value(&call->args, "secret");
    struct tl_whole_restored done;
    struct tl_why why = {0};
    struct tl_keyfile key = {0};
    const struct tl_whole_restore plan = {call->args.word[0], call->args.word[1], &key,
                                          tl_opt_given(&call->args, "alone")};
    enum tl_status status;

    if (secret == NULL || tl_opt_given(&call->args, "keys"))
        return tl_fail(TL_ERR_USAGE,
                       "give --secret FILE, made by tally backup keygen, and no --keys",
                       "cannot restore '%s': it is an encrypted backup", plan.file);
    status = tl_keyfile_load(&key, secret, TL_KEY_BACKUP, &why);
    if (status == TL_OK)
        status = tl_whole_restore(&plan, &done, &why);
    tl_keyfile_wipe(&key);
    return status == TL_OK ? restored(call, &done) : failed(status, "restore", plan.file, &why);
}

static bool is_file(const char *path)
{
    struct stat info;

    return stat(path, &info) == 0 && S_ISREG(info.st_mode);
}

static int restore_any(struct tl_call *call)
{
    struct tl_why why = {0};
    enum tl_status status;
    const char *from = call->args.word[0];
    const char *to = call->args.word[1];
    const char *keys = tl_opt_value(&call->args, "keys");
    struct trip t = {.backup = from, .back = true};

    if (is_file(from))
        return restore_whole(call);
    status = plan_restore(&t, to, &why);
    /* The mark first: a restore that was cut off cannot vote either. */
    if (status == TL_OK)
        status = tl_dir_make(to, TL_FILE_SECRET, &why);
    if (status == TL_OK)
        status = tl_afresh_mark(to, tl_opt_given(&call->args, "alone"), &why);
    if (status == TL_OK)
        status = copy_all(&t, &why);
    if (status == TL_OK)
        status = restore_keys(&t, keys, &why);
    if (status == TL_OK)
        status = restore_certificates(&t, keys, &why);
    if (status == TL_OK)
        status = tl_afresh_folders(&t.config, &why);
    if (status == TL_OK)
        status = tl_dir_sync(to, &why);
    return status == TL_OK ? 0 : failed(status, "restore", from, &why);
}

static int restore(struct tl_call *call)
{
    struct tl_why why = {0};
    struct tl_owner owner;
    int code = 0;
    enum tl_status status = tl_cmd_words(call, 2, 2, "the backup and the directory to make");

    if (status != TL_OK)
        return tl_status_exit(status);
    tl_owner_of_new(&owner, call->args.word[1]);
    status = tl_owner_begin_making(&owner, &why);
    if (status == TL_OK)
        code = restore_any(call);
    tl_owner_end(&owner);
    if (status == TL_OK && code == 0)
        status = tl_owner_give(call->args.word[1], &why);
    return status == TL_OK ? code : failed(status, "restore", call->args.word[0], &why);
}

static int rejoin(struct tl_call *call)
{
    struct tl_dirlock lock = {-1};
    struct tl_why why = {0};
    char fresh[TL_PATH_MAX];
    struct tl_config config;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the member's directory");
    const char *dir = call->args.word[0];

    if (status != TL_OK)
        return tl_status_exit(status);
    if (!path(fresh, dir, TL_MEMBERDIR_NEVER_VOTED))
        return failed(too_long(dir, &why), "prepare", dir, &why);
    status = tl_owner_follow(dir, &why);
    if (status == TL_OK)
        status = tl_config_load(&config, dir, NULL, &why);
    if (status == TL_OK)
        status = lock_data(&lock, &config, &why);
    if (status == TL_OK)
        status = tl_afresh_mark(dir, tl_opt_given(&call->args, "alone"), &why);
    if (status == TL_OK)
        status = tl_file_remove(fresh, &why);
    tl_dir_unlock(&lock);
    return status == TL_OK ? 0 : failed(status, "prepare", dir, &why);
}

const struct tl_cmd tl_cmd_backup = {
    .name = "backup",
    .usage = "DIR BACKUP [--keys]",
    .summary = "put a stopped member's directory away",
    .more =
        "Copies ledger, genesis file, configuration, certificates and the plan that `peers` names\n"
        "of a stopped member to a new directory, from where its tallyd.conf has them.  The\n"
        "signer's journal is never part of it, nor is the vault; keys only with --keys.",
    .example = "tally backup bank /mnt/backup/bank",
    .options = backup_options,
    .run = backup};
const struct tl_cmd tl_cmd_restore = {
    .name = "restore",
    .usage = "BACKUP DIR [--secret FILE | --keys DIR] [--alone]",
    .summary = "make a member's directory from a backup",
    .more =
        "Puts everything where the member's tallyd.conf has it.  An encrypted backup (tally "
        "backup\n"
        "make) is checked before anything is written, and needs --secret.  For a copy that tally\n"
        "backup made, --keys says where the keys are; a certificate tls.crt beside them is taken\n"
        "before the copy's.\n"
        "\n"
        "The member votes again when a quorum of others has said where they stand; until then it\n"
        "follows.  Where no other has a vote, say so with --alone: it goes on by itself, and what\n"
        "it recorded after the backup is lost.  Run no other copy of this member.",
    .example = "tally restore bank-2026-09-01T0230Z.backup bank --secret backup.key --alone",
    .options = restore_options,
    .run = restore};
const struct tl_cmd tl_cmd_rejoin = {
    .name = "rejoin",
    .usage = "DIR [--alone]",
    .summary = "let a member vote again whose signer journal is lost",
    .more =
        "Sets what there is of the journal aside.  The next start of the node asks a quorum of\n"
        "the others where they stand and begins a new journal above that.  Where no other member\n"
        "has a vote there is nobody to ask: say so with --alone.  Run it only if no other copy of\n"
        "this member runs anywhere.",
    .options = rejoin_options,
    .run = rejoin};
