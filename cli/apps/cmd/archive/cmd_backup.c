/* Restores a member's directory from a backup, or from a copy that a release up to 0.5.0 made.
 *
 * A signer's journal that is put back is an old one, and an old journal has forgotten votes, so
 * neither has one.  Nor has it the mark of a member that never voted, so what is restored cannot
 * vote before a fenced rejoin (PROTOCOL A.8).
 *
 * A member has its things where its tallyd.conf says, and a copy has them by the names of
 * memberdir.h.  The configuration is in the copy, so each comes back to its place. */
#include "call/owner.h"
#include "commands.h"
#include "private.h"
#include "restore.h"

#include "tl/memberdir.h"
#include "tl/tlscert.h"

static const struct tl_opt rejoin_options[] = {
    {"alone", NULL, "this is the only voting member, and has been since its last vote"},
    TL_OPT_END};

static bool is_lock(const char *name)
{
    return strcmp(name, "LOCK") == 0 || strcmp(name, "LOCK.tally") == 0;
}

static bool path(char out[TL_PATH_MAX], const char *dir, enum tl_memberdir_item item)
{
    return tl_memberdir_path(out, TL_PATH_MAX, dir, item);
}

/* From a copy to the directory that is to be made. */
struct trip {
    struct tl_config config;
    const char *backup;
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
        return tl_path_too_long(t->backup, why);
    return put_back(kept, place, why);
}

static enum tl_status copy_keys(const char *from, const char *to, struct tl_why *why)
{
    const enum tl_status status = tl_copy_dir(from, to, is_lock, why);
    char seats[2][TL_PATH_MAX];

    if (!tl_path_join(seats[0], TL_PATH_MAX, from, TL_MEMBERDIR_SEATS) ||
        !tl_path_join(seats[1], TL_PATH_MAX, to, TL_MEMBERDIR_SEATS))
        return tl_path_too_long(from, why);
    return status == TL_OK && tl_file_exists(seats[0]) ? tl_copy_dir(seats[0], seats[1], NULL, why)
                                                       : status;
}

/* In a backup the configuration has a name of its own, or whoever reads the backup would look
 * for its ledger where the member has one.  Early backups have it by the member's name. */
static bool kept_config(const struct trip *t, char out[TL_PATH_MAX])
{
    return path(out, t->backup, TL_MEMBERDIR_KEPT_CONFIG) &&
           (tl_file_exists(out) || path(out, t->backup, TL_MEMBERDIR_CONFIG));
}

/* Everything that a copy has, but for keys and their certificate. */
static enum tl_status copy_all(const struct trip *t, struct tl_why *why)
{
    const struct tl_config *config = &t->config;
    char conf[2][TL_PATH_MAX];
    char member[TL_PATH_MAX];
    char data[TL_PATH_MAX];
    enum tl_status status;

    if (!kept_config(t, conf[0]) || !path(conf[1], config->dir, TL_MEMBERDIR_CONFIG) ||
        !path(member, config->dir, TL_MEMBERDIR_PUBLIC) ||
        !path(data, t->backup, TL_MEMBERDIR_DATA))
        return tl_path_too_long(config->dir, why);
    status = tl_file_exists(conf[0]) ? put_back(conf[0], conf[1], why) : TL_OK;
    if (status == TL_OK)
        status = copy_file(t, member, TL_MEMBERDIR_PUBLIC, why);
    if (status == TL_OK)
        status = copy_file(t, config->genesis.text, TL_MEMBERDIR_GENESIS, why);
    if (status == TL_OK && config->peers.text[0] != '\0')
        status = copy_file(t, config->peers.text, TL_MEMBERDIR_PEERS, why);
    return status == TL_OK ? tl_copy_dir(data, config->data.text, is_lock, why) : status;
}

static enum tl_status refuse_taken(const char *dir, struct tl_why *why)
{
    if (!tl_file_exists(dir))
        return TL_OK;
    return tl_why_set(why, TL_ERR_CONFLICT, "\"%s\" already exists; choose another name", dir);
}

static enum tl_status lock_data(struct tl_dirlock *lock, const struct tl_config *config,
                                struct tl_why *why)
{
    lock->fd = -1;
    if (!tl_file_exists(config->data.text))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no ledger in \"%s\"", config->data.text);
    return tl_dir_lock(lock, config->data.text, why);
}

static enum tl_status restore_keys(const struct trip *t, const char *keys, struct tl_why *why)
{
    char source[TL_PATH_MAX];

    if (!path(source, t->backup, TL_MEMBERDIR_KEYS))
        return tl_path_too_long(t->backup, why);
    if (keys == NULL && tl_file_exists(t->config.keys.text))
        return TL_OK;
    if (keys == NULL && !tl_file_exists(source))
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "the backup has no keys; give their directory with --keys DIR");
    return copy_keys(keys != NULL ? keys : source, t->config.keys.text, why);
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
        return tl_path_too_long(t->config.keys.text, why);
    if (!tl_file_exists(key) || is_pair(key, place))
        return TL_OK;
    if (is_pair(key, c->newer_next))
        return put_back(c->newer_next, place, why);
    if (is_pair(key, c->kept_next))
        return put_back(c->kept_next, place, why);
    tl_warning("'%s' has no certificate: copy its tls.next.crt to '%s' before a membership change "
               "activates it",
               key, place);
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
        return tl_path_too_long(t->config.keys.text, why);
    status = put_back(tl_file_exists(c.newer)       ? c.newer
                      : is_pair(c.key, c.kept_next) ? c.kept_next
                                                    : c.kept,
                      place, why);
    if (status != TL_OK)
        return status;
    status = check_pair(c.key, place, &odd);
    if (status != TL_OK)
        return tl_why_set(why, status,
                          "%s; if the TLS key changed after the backup, put the current tls.crt in "
                          "the keys directory",
                          odd.text);
    return restore_next(t, &c, why);
}

/* By the configuration that is in the backup, as it will be in the new directory. */
static enum tl_status plan_restore(struct trip *t, const char *to, struct tl_why *why)
{
    char conf[TL_PATH_MAX];
    enum tl_status status = refuse_taken(to, why);

    if (status == TL_OK && !kept_config(t, conf))
        status = tl_path_too_long(t->backup, why);
    if (status == TL_OK)
        status = tl_config_load(&t->config, to, tl_file_exists(conf) ? conf : NULL, why);
    return status == TL_OK ? refuse_taken(t->config.data.text, why) : status;
}

static void print_restored(const struct tl_call *call, const struct tl_backup_restore *plan,
                           const struct tl_backup_restored *done)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", MEMBER),
        TL_COLUMN("made", "backup made", TIME),
        TL_COLUMN("changes", "changes applied", NUMBER, .in = TL_IN_TABLE | TL_IN_JSON),
        TL_COLUMN("reached", "restored up to", TIME, .in = TL_IN_TABLE | TL_IN_JSON),
        TL_COLUMN("height", "continues after block", NUMBER),
        TL_COLUMN("files", "files", NUMBER),
        TL_COLUMN_END};
    struct tl_json *row =
        TL_OBJECT(TL_STR("member", done->member), TL_STR("made", done->made),
                  TL_INT("height", (int64_t)done->height), TL_INT("files", (int64_t)done->files));

    TL_SET(row, TL_INT("changes", done->changes.files), TL_STR("reached", done->changes.reached),
           TL_FILLED("stopped", done->changes.stopped.text));
    if (done->changes.stopped.text[0] != '\0')
        tl_warning("%s", done->changes.stopped.text);
    if (done->series[0] != '\0' && plan->changes == NULL)
        tl_warning("changes may have been shipped after this backup; to get them, restore from the "
                   "folder that they were shipped to");
    tl_backup_tell_incomplete(done, row);
    TL_EACH_ITEM (item, done->missing)
        tl_warning("not restored: %s", tl_json_chars(item));
    tl_json_set(row, "not_restored", done->missing);
    tl_out_one(&call->out, columns, row);
}

/* An encrypted backup is one file, and has its keys inside. */
static enum tl_status restore_whole(struct tl_call *call, const struct tl_restore_source *source,
                                    const char *to, struct tl_why *why)
{
    const char *secret = tl_opt_value(&call->args, "secret");
    struct tl_backup_restored done;
    struct tl_keyfile key = {0};
    const struct tl_backup_restore plan = {.file = source->path,
                                           .dir = to,
                                           .key = &key,
                                           .alone = tl_opt_given(&call->args, "alone"),
                                           .changes =
                                               source->changes[0] != '\0' ? source->changes : NULL};
    enum tl_status status;

    if (secret == NULL || tl_opt_given(&call->args, "keys"))
        return tl_why_field(why, TL_ERR_USAGE, "secret", "it is an encrypted backup");
    status = tl_keyfile_load(&key, secret, TL_KEY_BACKUP, why);
    if (status == TL_OK)
        status = tl_backup_restore(&plan, &done, why);
    tl_keyfile_wipe(&key);
    if (status != TL_OK)
        return status;
    print_restored(call, &plan, &done);
    return done.changes.stopped.text[0] != '\0' || source->is_older ? TL_ERR_PARTIAL : TL_OK;
}

static enum tl_status restore_copy(struct tl_call *call, const char *from, const char *to,
                                   struct tl_why *why)
{
    enum tl_status status;
    const char *keys = tl_opt_value(&call->args, "keys");
    struct trip t = {.backup = from};

    if (tl_opt_given(&call->args, "secret") || tl_opt_given(&call->args, "changes"))
        return tl_why_set(why, TL_ERR_USAGE,
                          "it is not an encrypted backup file, so --%s has no effect",
                          tl_opt_given(&call->args, "secret") ? "secret" : "changes");
    status = plan_restore(&t, to, why);
    /* The mark first: a restore that was cut off cannot vote either. */
    if (status == TL_OK)
        status = tl_dir_make(to, TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = tl_afresh_mark(to, tl_opt_given(&call->args, "alone"), why);
    if (status == TL_OK)
        status = copy_all(&t, why);
    if (status == TL_OK)
        status = restore_keys(&t, keys, why);
    if (status == TL_OK)
        status = restore_certificates(&t, keys, why);
    if (status == TL_OK)
        status = tl_afresh_folders(&t.config, why);
    if (status == TL_OK)
        status = tl_dir_sync(to, why);
    return status;
}

enum tl_status tl_restore_files(struct tl_call *call, const struct tl_restore_source *source,
                                const char *dir, struct tl_why *why)
{
    struct tl_owner owner;
    enum tl_status status;

    tl_owner_of_new(&owner, dir);
    status = tl_owner_begin_making(&owner, why);
    if (status == TL_OK)
        status = source->is_copy ? restore_copy(call, source->path, dir, why)
                                 : restore_whole(call, source, dir, why);
    tl_owner_end(&owner);
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        const enum tl_status given = tl_owner_give(dir, why);

        if (given == TL_OK) {
            *why = (struct tl_why){0}; /* the result says it all */
            return status;
        }
        status = given;
    }
    return tl_why_wrap(why, status, "cannot restore '%s'", source->path);
}

static enum tl_status rejoin(struct tl_call *call, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    char fresh[TL_PATH_MAX];
    struct tl_config config;
    enum tl_status status;
    const char *dir = call->args.word[0];

    if (!path(fresh, dir, TL_MEMBERDIR_NEVER_VOTED))
        return tl_path_too_long(dir, why);
    status = tl_owner_follow(dir, why);
    if (status == TL_OK)
        status = tl_config_load(&config, dir, NULL, why);
    if (status == TL_OK)
        status = lock_data(&lock, &config, why);
    if (status == TL_OK)
        status = tl_afresh_mark(dir, tl_opt_given(&call->args, "alone"), why);
    if (status == TL_OK)
        status = tl_file_remove(fresh, why);
    tl_dir_unlock(&lock);
    return tl_why_wrap(why, status, "cannot prepare '%s'", dir);
}

const struct tl_cmd tl_rejoin_commands[] = {
    {.name = "rejoin",
     .usage = "DIR [--alone]",
     .summary = "let a member vote again after losing its signer's journal",
     .more =
         "Sets aside what is left of the journal. At its next start the node asks a quorum of "
         "the other members for their position, and starts a new journal above it. If it is the "
         "only voting member, give --alone. Use this command only if no other copy of this "
         "member is running.",
     .options = rejoin_options,
     TL_TAKES(1, 1, "the member's directory"),
     .act = rejoin},
    TL_CMD_END};
