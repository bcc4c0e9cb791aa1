/* Asks for a quiet copy, then reads it file by file.  See backup_make.h. */
#include "backup_make.h"

#include "members/backup_keys.h"

#include "private.h"

#include "base/moment.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/cmd.h"
#include "call/owner.h"
#include "call/say.h"
#include "client/client.h"
#include "client/requests.h"
#include "db/page_copy.h"
#include "records/copy.h"
#include "records/items.h"
#include "workspace/inside.h"

#include "tl/address.h"
#include "tl/backup_stage.h"
#include "tl/memberdir.h"
#include "tl/records_place.h"
#include "tl/vault_parts.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

/* For the node to note a finished backup; it would within a minute anyway. */
#define NOTICE_MS 5000u

struct backup_builder {
    const struct tl_backup_request *plan;
    struct tl_backup_made *made;
    struct tl_config config;
    struct tl_backup_places places;
    struct tl_backup_writer *writer;
    struct tl_series *series; /* NULL: the file belongs to none */
    bool changes;             /* it has only what has changed */
    char plain_keys[TL_PATH_MAX];
    struct tl_backup_target target;
    struct tl_genesis_file genesis;
    struct tl_owner owner;
    struct tl_backup_query request;
    struct tl_backup_vault vault;
    struct tl_backup_records records;
    char member[TL_MEMBER_ID_MAX + 1];
    char when[TL_MOMENT_TEXT];
    char keys[TL_BACKUP_KEYS_LINE]; /* from before they are copied */
};

/* ---- a quiet copy ---- */

static enum tl_status load_key(const struct backup_builder *m, struct tl_keyfile *key,
                               struct tl_why *why)
{
    if (m->plan->key != NULL)
        return tl_keyfile_load(key, m->plan->key, TL_KEY_AUTHOR, why);
    TL_PATH(path, m->config.keys.text, "author-main.key");
    return tl_keyfile_load(key, path, TL_KEY_AUTHOR, why);
}

static enum tl_status ask_node(struct backup_builder *m,
                               enum tl_status (*ask)(struct backup_builder *, struct tl_client *,
                                                     struct tl_why *),
                               uint32_t timeout_ms, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    struct tl_client *client;
    char address[TL_PATH_MAX + 8];
    const struct tl_client_config config = {
        .address = address, .genesis = &m->genesis, .key = &key, .timeout_ms = timeout_ms};
    enum tl_status status = load_key(m, &key, why);

    TL_FORMAT(address, "ipc://%s", m->config.api_socket.text);
    if (status == TL_OK)
        status = tl_client_open(&client, &config, why);
    if (status == TL_OK) {
        status = ask(m, client, why);
        tl_client_close(client);
    }
    tl_keyfile_wipe(&key);
    return status;
}

static enum tl_status ask_backup(struct backup_builder *m, struct tl_client *client,
                                 struct tl_why *why)
{
    return tl_ask_backup(client, &m->request, why);
}

static enum tl_status ask_log_size(struct backup_builder *m, struct tl_client *client,
                                   struct tl_why *why)
{
    struct tl_node_status node;
    const enum tl_status status = tl_ask_status(client, &node, why);

    if (status == TL_OK)
        m->vault.log_size = node.log_size;
    return status;
}

/* The keys are read before the vault is put aside, so that none is newer than its blobs. */
static enum tl_status open_running_vault(struct backup_builder *m, struct tl_why *why)
{
    enum tl_status status;
    TL_PATH(stage, m->places.vault, TL_BACKUP_STAGE);

    status = ask_node(m, ask_log_size, m->plan->timeout_ms, why);
    if (status == TL_OK)
        tl_backup_vault_open(&m->vault, &m->config, stage);
    return status;
}

static enum tl_status stage_running(struct backup_builder *m, struct tl_why *why)
{
    memcpy(m->request.to.b, m->plan->to.b, sizeof m->request.to.b);
    tl_random(&m->request.id, sizeof m->request.id);
    return ask_node(m, ask_backup, m->plan->timeout_ms, why);
}

/* A node can run on for months with a damaged value that it never reads.  A backup of that would
 * verify, replace the good ones, and fail at the restore. */
static enum tl_status open_staged(struct tl_stopped *ledger, const char *dir, const char *stage,
                                  struct tl_why *why)
{
    const enum tl_status status =
        tl_stopped_open_at(ledger, dir, stage, TL_STORE_READ_ONLY, TL_REPLICA_SLOTS, why);

    if (status != TL_ERR_CORRUPT)
        return tl_why_wrap(why, status, "cannot check the copy of its ledger");
    return tl_why_set(why, status,
                      "its ledger is damaged, so this backup could not be restored; keep the "
                      "earlier backups, and see docs/operate/repair.md");
}

static enum tl_status check(struct backup_builder *m, const struct tl_stopped *ledger,
                            struct tl_why *why)
{
    const enum tl_status status = tl_full_backup_check(ledger, why);

    if (status == TL_OK)
        tl_backup_vault_check(&m->vault, ledger, m->member);
    return status;
}

static enum tl_status check_staged(struct backup_builder *m, const char *stage, struct tl_why *why)
{
    struct tl_stopped ledger;
    enum tl_status status = tl_owner_begin(&m->owner, why);

    if (status == TL_OK)
        status = open_staged(&ledger, m->config.dir, stage, why);
    if (status == TL_OK) {
        status = check(m, &ledger, why);
        tl_stopped_close(&ledger);
    }
    tl_owner_end(&m->owner);
    return status;
}

/* A node that starts without its data folder creates an empty ledger. */
static bool was_emptied(const struct tl_stopped *ledger, const char *vault_dir)
{
    struct tl_vault_followed past;

    return tl_chain_tip(ledger->replica.chain)->height == 0 && vault_dir[0] != '\0' &&
           tl_vault_followed_read(vault_dir, &past, NULL) == TL_OK && past.height > 0 &&
           tl_hash_eq(&past.chain_id, &ledger->genesis.chain_id);
}

/* A disk that is not mounted looks like an empty directory.  A backup of that would verify, and
 * retention would remove good ones for it. */
static enum tl_status check_stopped(struct backup_builder *m, struct tl_why *why)
{
    const struct tl_config *c = &m->config;
    const struct tl_vault_places vault = {c->dir, c->vault.text, c->vault_keys_a.text,
                                          c->vault_keys_b.text};
    struct tl_stopped ledger;
    enum tl_status status = tl_stopped_open(&ledger, c->dir, TL_STORE_READ_ONLY, why);
    bool emptied;

    if (status != TL_OK)
        return status;
    emptied = was_emptied(&ledger, vault.dir);
    m->vault.log_size = UINT64_MAX;
    tl_backup_vault_open(&m->vault, c, vault.dir);
    status = check(m, &ledger, why);
    tl_stopped_close(&ledger);
    if (emptied)
        return tl_why_set(
            why, TL_ERR_STORE,
            "its ledger is empty, although it had blocks before; see docs/operate/repair.md");
    return status == TL_OK && vault.dir[0] != '\0' ? tl_vault_parts_present(&vault, why) : status;
}

static enum tl_status stage_stopped(struct backup_builder *m, struct tl_why *why)
{
    enum tl_status status = tl_owner_begin(&m->owner, why);

    if (status == TL_OK)
        status = check_stopped(m, why);
    if (status == TL_OK)
        status = tl_backup_prepare(&m->places, why);
    if (status == TL_OK)
        status = tl_backup_stage(&m->places, NULL, &m->plan->to, why);
    tl_owner_end(&m->owner);
    return status;
}

/* ---- entries ---- */

static enum tl_status add(struct backup_builder *m, const char *name, const char *path,
                          struct tl_why *why)
{
    m->made->files++;
    return tl_series_add(m->series, m->writer, name, path, why);
}

static enum tl_status add_if_there(struct backup_builder *m, const char *name, const char *path,
                                   struct tl_why *why)
{
    return path[0] != '\0' && tl_file_exists(path) ? add(m, name, path, why) : TL_OK;
}

static enum tl_status add_one_of(struct backup_builder *m, const char *prefix, const char *dir,
                                 const char *name, struct tl_why *why)
{
    char entry[TL_BACKUP_NAME_MAX + 1];
    struct stat info;
    TL_PATH(path, dir, name);

    if (!tl_path_join(entry, sizeof entry, prefix, name))
        return tl_path_too_long(dir, why);
    if (stat(path, &info) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot examine \"%s\"", path);
    return S_ISREG(info.st_mode) ? add(m, entry, path, why) : TL_OK;
}

/* The plain files of a directory; locks say who works there now. */
static enum tl_status add_all(struct backup_builder *m, const char *prefix, const char *dir_path,
                              struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE_IF_ANY (file, dir_path, &status, why)
        if (!tl_begins_with(file.name, "LOCK"))
            status = add_one_of(m, prefix, dir_path, file.name, why);
    return status;
}

static enum tl_status add_keys(struct backup_builder *m, struct tl_why *why)
{
    const char *keys = m->config.keys.text;
    const enum tl_status status = add_all(m, "keys", keys, why);
    TL_PATH(seats, keys, TL_MEMBERDIR_SEATS);

    return status == TL_OK ? add_all(m, "keys/" TL_MEMBERDIR_SEATS, seats, why) : status;
}

static enum tl_status add_about(struct backup_builder *m, struct tl_why *why)
{
    char series[TL_SERIES_ABOUT_TEXT] = "";
    char text[256u + sizeof series];

    if (m->series != NULL)
        tl_series_about(m->series, series);
    if (m->changes)
        return tl_backup_put(m->writer, "about", tl_bytes_str(series), why);
    TL_FORMAT(text, "tallystick backup v1\nmember %s\nmade %s\n%s", m->member, m->when, series);
    tl_backup_keys_line(m->keys, m->config.dir);
    m->made->files++;
    return tl_backup_put(m->writer, "about", tl_bytes_str(text), why);
}

/* What lies in the directory itself, and where the configuration has it. */
static enum tl_status add_small(struct backup_builder *m, struct tl_why *why)
{
    const struct tl_config *c = &m->config;
    char conf[TL_PATH_MAX];
    char public_file[TL_PATH_MAX];
    char next[TL_PATH_MAX];
    TL_PATH(addresses, c->dir, TL_ADDRESSES_FILE);
    enum tl_status status = add_about(m, why);

    if (!tl_memberdir_path(conf, sizeof conf, c->dir, TL_MEMBERDIR_CONFIG) ||
        !tl_memberdir_path(public_file, sizeof public_file, c->dir, TL_MEMBERDIR_PUBLIC) ||
        !tl_memberdir_successor(next, c->tls_cert.text))
        return tl_path_too_long(c->dir, why);
    if (status == TL_OK)
        status = add_if_there(m, "tallyd.conf", conf, why);
    if (status == TL_OK)
        status = add_if_there(m, "member.txt", public_file, why);
    if (status == TL_OK)
        status = add(m, "tls.crt", c->tls_cert.text, why);
    if (status == TL_OK)
        status = add_if_there(m, "tls.next.crt", next, why);
    if (status == TL_OK)
        status = add_if_there(m, "peers.tally", c->peers.text, why);
    if (status == TL_OK)
        status = add_if_there(m, TL_ADDRESSES_FILE, addresses, why);
    return status == TL_OK ? add_keys(m, why) : status;
}

/* A reporting database must not be ahead of the ledger beside it, so a running node puts the ledger
 * aside again after one was copied. */
static enum tl_status add_ledger(struct backup_builder *m, struct tl_why *why)
{
    const uint64_t files = m->made->files;
    char stage[TL_PATH_MAX];
    const char *data = m->made->running ? stage : m->places.data;
    enum tl_status status;

    if (!tl_path_join(stage, sizeof stage, m->places.data, TL_BACKUP_STAGE))
        return tl_path_too_long(m->places.data, why);
    if (m->changes)
        return add_all(m, "data", data, why);
    status = tl_backup_books_add(m->writer, m->config.dir, data, &m->made->files, why);
    if (status == TL_OK && m->made->running && m->made->files != files)
        status = stage_running(m, why);
    if (status == TL_OK && m->made->running)
        status = check_staged(m, stage, why);
    return status == TL_OK ? add_all(m, "data", data, why) : status;
}

static enum tl_status add_people(struct backup_builder *m, const char *stage, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (unsigned i = 0; i < 256 && status == TL_OK; i++) {
        char path[TL_PATH_MAX];
        char prefix[32];

        TL_FORMAT(prefix, "vault/blobs/%02x", i);
        status = tl_path_join(path, sizeof path, stage, prefix + strlen("vault/"))
                     ? add_all(m, prefix, path, why)
                     : tl_path_too_long(stage, why);
    }
    return status;
}

static enum tl_status add_vault(struct backup_builder *m, struct tl_why *why)
{
    enum tl_status status;

    if (m->places.vault[0] == '\0')
        return TL_OK;
    TL_PATH(stage, m->places.vault, TL_BACKUP_STAGE);
    TL_PATH(keys, stage, TL_BACKUP_KEYS);
    m->made->files++;
    status =
        tl_series_add_keys(m->series, m->writer, (struct tl_series_keys){keys, m->plain_keys}, why);
    if (status == TL_OK)
        status = add_people(m, stage, why);
    if (status == TL_OK) /* its keys lie there as well, and are in already */
        status = tl_file_remove(keys, why);
    return status == TL_OK ? add_all(m, "vault", stage, why) : status;
}

/* A file that is left over beside a server's records has not been taken over yet. */
static enum tl_status add_records_at(struct backup_builder *m, const char *folder,
                                     const char *location, const char *name, struct tl_why *why)
{
    enum tl_status status;
    TL_PATH(copy, folder, "backup.db");

    status = tl_records_remove(copy, why);
    if (status == TL_OK)
        status = tl_records_file_make(folder, "backup.db", why);
    /* Changes refer to pages, which a copy by rows would move. */
    if (status == TL_OK)
        status = m->series != NULL && !tl_db_is_server(location)
                     ? tl_db_copy_pages((struct tl_page_copy){location, copy, TL_ITEMS_TABLE}, why)
                     : tl_records_copy(location, copy, why);
    if (status == TL_OK)
        status = tl_backup_records_name(&m->records, copy, tl_db_is_server(location), why);
    if (status == TL_OK && m->records.line[0] != '\0' && !m->changes)
        status = tl_records_check(copy, why);
    if (status == TL_OK && m->records.line[0] != '\0')
        status = add(m, name, copy, why);
    else if (status == TL_ERR_NOT_FOUND) { /* unused or lost: judge() tells which */
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    if (status == TL_OK)
        return tl_records_remove(copy, why);
    (void)(tl_records_remove(copy, NULL) == TL_OK);
    return tl_why_wrap(why, status, "cannot copy the member's records");
}

/* They are copied after the ledger, so they know of every letter that it has. */
static enum tl_status add_records(struct backup_builder *m, struct tl_why *why)
{
    const char *server = m->config.records.text;
    struct tl_records_witness witness;
    enum tl_status status;
    TL_PATH(folder, m->config.dir, TL_RECORDS_FOLDER);
    TL_PATH(file, folder, TL_RECORDS_FILE);

    tl_records_witness_init(&witness, folder);
    status = tl_records_witness_read(&witness, &m->records.known, why);
    if (status == TL_OK && tl_file_exists(file))
        status = add_records_at(m, folder, file, TL_RECORDS_FOLDER "/" TL_RECORDS_FILE, why);
    if (status == TL_OK && server[0] != '\0' && tl_file_exists(folder) && !m->changes)
        status = add_records_at(m, folder, server, TL_RECORDS_FOLDER "/" TL_RECORDS_RESTORED, why);
    return status;
}

/* Where the member's owner can write, root creates the file as that user, whose own backups must
 * read its label later.  Elsewhere it stays root's. */
static enum tl_status create(struct backup_builder *m, struct tl_why *why)
{
    const struct tl_backup_target *t = &m->target;
    enum tl_status status = tl_owner_begin(&m->owner, why);

    if (status == TL_OK)
        status = tl_backup_create(&m->writer, t->path, &m->plan->to, &t->label, why);
    tl_owner_end(&m->owner);
    if (status != TL_OK && m->owner.other)
        status = tl_backup_create(&m->writer, t->path, &m->plan->to, &t->label, why);
    return status;
}

/* An earlier backup may have the last copy of what this one lacks.  The mark is a second "about",
 * because a restore refuses a backup with a name that it does not know. */
static enum tl_status judge(struct backup_builder *m, struct tl_why *why)
{
    struct tl_backup_made *made = m->made;

    made->lost = m->vault.lost;
    made->lost_records = tl_backup_records_lost(&m->records, m->config.dir);
    made->incomplete = made->lost_records || made->lost.cases > 0 || made->lost.documents > 0 ||
                       made->lost.unchecked.text[0] != '\0';
    m->target.incomplete = made->incomplete;
    if (!made->incomplete)
        return TL_OK;
    made->files++;
    return tl_backup_put(m->writer, "about",
                         tl_bytes_str(made->lost_records
                                          ? "tallystick backup v1\nincomplete\nlost records\n"
                                          : "tallystick backup v1\nincomplete\n"),
                         why);
}

static enum tl_status add_member(struct backup_builder *m, struct tl_why *why)
{
    enum tl_status status = add_small(m, why);

    if (status == TL_OK)
        status = add_ledger(m, why);
    if (status == TL_OK)
        status = add_vault(m, why);
    if (status == TL_OK)
        status = add_records(m, why);
    return status == TL_OK ? tl_backup_settings_add(m->writer, m->series, m->config.genesis.text,
                                                    &m->made->files, why)
                           : status;
}

static enum tl_status write_all(struct backup_builder *m, struct tl_why *why)
{
    enum tl_status status = create(m, why);

    if (status == TL_OK)
        status = add_member(m, why);
    if (status == TL_OK)
        status = judge(m, why);
    if (status == TL_OK)
        status = add(m, "genesis.tally", m->config.genesis.text, why);
    if (status == TL_OK)
        status = tl_backup_complete(m->writer, &m->made->bytes, why);
    if (status == TL_OK)
        status = tl_full_backup_publish(&m->target, m->writer, why);
    tl_backup_drop(m->writer);
    m->made->written = status == TL_OK;
    m->made->in_dir = m->target.is_dir;
    memcpy(m->made->path, m->target.path, sizeof m->made->path);
    memcpy(m->made->aside, m->target.aside, sizeof m->made->aside);
    return status;
}

/* ---- all of it ---- */

enum tl_status tl_backup_member(const char *dir, char id[TL_MEMBER_ID_MAX + 1], struct tl_why *why)
{
    struct tl_config config;
    struct tl_keyfile key;
    enum tl_status status = tl_config_load(&config, dir, NULL, why);

    if (status != TL_OK)
        return status;
    TL_PATH(path, config.keys.text, "consensus.key");
    status = tl_keyfile_load(&key, path, TL_KEY_CONSENSUS, why);
    if (status == TL_OK)
        (void)memcpy(id, key.member, sizeof key.member);
    tl_keyfile_wipe(&key);
    return status;
}

/* A node that runs has the ledger locked; one that is stopped must stay so until the end. */
static enum tl_status quiet_copy(struct backup_builder *m, struct tl_dirlock *ledger,
                                 struct tl_why *why)
{
    enum tl_status status;

    if (!tl_file_exists(m->places.data))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no ledger in \"%s\"", m->places.data);
    status = tl_dir_lock(ledger, m->places.data, why);
    m->made->running = status == TL_ERR_CONFLICT;
    if (!m->made->running)
        return status == TL_OK ? stage_stopped(m, why) : status;
    status = open_running_vault(m, why);
    return status == TL_OK ? stage_running(m, why) : status;
}

/* For the node to tell, and whoever watches it. */
static enum tl_status note_made(const struct backup_builder *m, struct tl_why *why)
{
    char mark[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_memberdir_path(mark, sizeof mark, m->config.dir, TL_MEMBERDIR_BACKED_UP))
        return tl_path_too_long(m->config.dir, why);
    TL_TEXT(line, "%s\n%s", m->made->path, m->keys);
    status = tl_owner_begin(&m->owner, why);
    if (status == TL_OK)
        status = tl_file_write(mark, tl_bytes_str(line), TL_FILE_SECRET, why);
    if (status == TL_OK && !m->made->lost_records)
        status = tl_backup_records_note(&m->records, m->config.dir, why);
    tl_owner_end(&m->owner);
    return status;
}

/* The shipper may work in another directory. */
static enum tl_status begin_series(const struct backup_builder *m, struct tl_why *why)
{
    if (!tl_path_join(m->series->backup, TL_PATH_MAX, m->series->folder,
                      strrchr(m->made->path, '/') + 1))
        return tl_path_too_long(m->series->folder, why);
    m->series->sequence = (int64_t)m->target.label.sequence;
    return tl_series_commit(m->series, why);
}

static enum tl_status make(struct backup_builder *m, struct tl_why *why)
{
    struct tl_dirlock ledger = {-1};
    struct tl_why ignored = {0};
    const uint64_t now_ms = tl_clock_wall_ms();
    enum tl_status status = tl_backup_target_init(&m->target, m->plan->target, &m->genesis.chain_id,
                                                  m->member, now_ms, why);

    tl_moment_text(m->when, (int64_t)(now_ms / 1000u), 0);
    if (m->series != NULL)
        tl_series_begin(m->series, true, m->places.vault[0] != '\0' ? m->plain_keys : NULL);
    if (status == TL_OK)
        status = quiet_copy(m, &ledger, why);
    if (status == TL_OK)
        status = write_all(m, why);
    if (status == TL_OK && m->series != NULL)
        status = begin_series(m, why);
    if (status == TL_OK)
        status = note_made(m, why);
    /* The same request again makes the node read that note, so that its status is current. */
    if (status == TL_OK && m->made->running)
        (void)ask_node(m, ask_backup, NOTICE_MS, &ignored);
    /* What is left of it takes room, and the next backup replaces it. */
    if (tl_backup_unstage(&m->places, &ignored) != TL_OK)
        tl_note("%s", ignored.text);
    tl_dir_unlock(&ledger);
    return status;
}

/* A second backup would take away what the first is reading.  The lock leaves no file behind,
 * which might be of another user than the next backup's.  It is on the folder of keys, because
 * the sender locks the member's own. */
static enum tl_status lock_out(const char *dir, struct tl_dirlock *lock, struct tl_why *why)
{
    lock->fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock->fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open \"%s\"", dir);
    if (flock(lock->fd, LOCK_EX | LOCK_NB) == 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_CONFLICT, "another backup of it is being made");
}

static enum tl_status prepare(struct backup_builder *m, struct tl_dirlock *alone,
                              struct tl_why *why)
{
    const char *dir = m->plan->dir;
    enum tl_status status = tl_config_load(&m->config, dir, NULL, why);

    m->places = (struct tl_backup_places){m->config.data.text, m->config.vault.text,
                                          m->config.vault_keys_a.text};
    if (status == TL_OK &&
        !tl_path_join(m->plain_keys, sizeof m->plain_keys, m->places.vault_keys, TL_BACKUP_KEYS))
        status = tl_path_too_long(m->places.vault_keys, why);
    if (status == TL_OK)
        status = tl_backup_member(dir, m->member, why);
    if (status == TL_OK)
        status = tl_genesis_file_read(&m->genesis, m->config.genesis.text, why);
    return status == TL_OK ? lock_out(m->config.keys.text, alone, why) : status;
}

/* Its lock makes this backup wait for changes that are being written.  A backup is made even if the
 * index cannot be read. */
static void find_series(struct backup_builder *m, struct tl_series *own)
{
    struct tl_why why = {0};

    m->series = m->plan->series;
    if (m->series != NULL || tl_owner_begin(&m->owner, &why) != TL_OK)
        return;
    if (tl_series_open(own, m->plan->dir, false, &why) != TL_OK)
        tl_warning("no changes can follow this backup: %s", why.text);
    else if (tl_series_is_for(own, m->plan->target, &m->plan->to))
        m->series = own;
    tl_owner_end(&m->owner);
}

enum tl_status tl_full_backup_make(const struct tl_backup_request *plan,
                                   struct tl_backup_made *made, struct tl_why *why)
{
    struct backup_builder m = {.plan = plan, .made = made};
    struct tl_series series = {.lock = {-1}};
    struct tl_dirlock alone = {-1};
    enum tl_status status;

    *made = (struct tl_backup_made){0};
    tl_owner_of(&m.owner, plan->dir);
    find_series(&m, &series);
    status = prepare(&m, &alone, why);
    if (status == TL_OK)
        status = make(&m, why);
    if (status == TL_OK)
        status = tl_backup_retain(&m.target, plan->keep, &made->old, why);
    tl_backup_vault_close(&m.vault);
    tl_dir_unlock(&alone);
    tl_series_close(&series);
    tl_genesis_file_free(&m.genesis);
    return status;
}

/* ---- changes ---- */

static enum tl_status write_changes(struct backup_builder *m, struct tl_why *why)
{
    const struct tl_backup_label label = tl_series_label(m->series);
    enum tl_status status =
        tl_backup_create(&m->writer, m->series->waiting, &m->plan->to, &label, why);

    if (status == TL_OK)
        status = add_member(m, why);
    if (status == TL_OK && m->config.records.text[0] == '\0' &&
        tl_backup_records_lost(&m->records, m->config.dir))
        status = tl_why_set(why, TL_ERR_CORRUPT,
                            "the member's records are missing, in whole or in part; see "
                            "docs/operate/restore.md");
    if (status == TL_OK)
        status = add(m, "genesis.tally", m->config.genesis.text, why);
    if (status == TL_OK)
        status = tl_series_add_removals(m->series, m->writer, why);
    if (status == TL_OK)
        return tl_backup_finish(m->writer, &m->made->bytes, why);
    tl_backup_drop(m->writer);
    return status;
}

enum tl_status tl_backup_changes_make(const struct tl_backup_request *plan,
                                      struct tl_backup_made *made, struct tl_why *why)
{
    struct backup_builder m = {.plan = plan, .made = made, .series = plan->series, .changes = true};
    struct tl_dirlock alone = {-1};
    enum tl_status status;

    *made = (struct tl_backup_made){.running = true};
    tl_owner_of(&m.owner, plan->dir);
    status = prepare(&m, &alone, why);
    if (status == TL_OK) {
        tl_series_begin(m.series, false, m.places.vault[0] != '\0' ? m.plain_keys : NULL);
        status = stage_running(&m, why);
        if (status == TL_OK)
            status = write_changes(&m, why);
        (void)!tl_backup_unstage(&m.places, NULL); /* or the next stage replaces it */
    }
    if (status == TL_OK)
        status = tl_series_commit(m.series, why);
    tl_dir_unlock(&alone);
    tl_genesis_file_free(&m.genesis);
    return status;
}
