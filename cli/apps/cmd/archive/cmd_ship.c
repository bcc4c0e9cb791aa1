/* Asks the destination what it has, then ships the newest backup and what has changed since. */
#define _DEFAULT_SOURCE /* realpath */
#include "backup_make.h"
#include "commands.h"
#include "private.h"
#include "shipped.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/today.h"
#include "base/tree.h"
#include "call/owner.h"
#include "fields/fields.h"
#include "gate/shipping.h"
#include "records/restores.h"
#include "records/routine.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/memberdir.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#define NODE_MS       600000u
#define NAMES_MAX     100u
#define ORDER_MAX     ((size_t)64 << 10)
#define CHECK_EVERY_S (7 * TL_DAY_S)
#define CHECK_MS      30000u /* of reading back after one shipment, while the next ones wait */
#define WATCH_MS      1000u
#define RETRY_MS      60000u

struct shipper {
    struct tl_call *call;
    struct tl_json *order; /* the command's words, as TL_SHIPPING_LAST keeps them */
    struct tl_file_bytes password;
    struct tl_backup_request plan;
    struct tl_destination_folder to;
    struct tl_series series;
    struct tl_shipped shipped;
    struct tl_backup_made made;
    struct tl_config config;
    struct tl_hash ledger;
    struct tl_workspace *ws; /* of the member in plan.dir, whatever the context is */
    bool has_records;
    bool repeats; /* the last order, for an act that waits */
    bool only_looks;
    bool anew;
    uint64_t every_ms;
    char folder[TL_PATH_MAX];
    char member[TL_MEMBER_ID_MAX + 1];
    uint32_t keep;
    int64_t files;
};

/* ---- the member's records ---- */

/* They are opened anew for each shipment, because they can be restored or moved meanwhile. */
static void records_open(struct shipper *s)
{
    TL_TEXT(node, "ipc://%s", s->config.api_socket.text);
    TL_TEXT(key, "%s/author-main.key", s->config.keys.text);
    tl_workspace_free(s->ws);
    s->ws = tl_workspace_new(
        &(struct tl_workspace_config){.node = node,
                                      .genesis = s->config.genesis.text,
                                      .key = s->plan.key != NULL ? s->plan.key : key,
                                      .records = s->call->ws->config.records});
    s->has_records = tl_workspace_own_records(s->ws) != NULL;
}

/* Until when the records know of the member's backups: its last shipment, or its last restore. */
static int64_t known_until(const struct shipper *s)
{
    struct tl_routine_job job;

    if (!s->has_records)
        return tl_now_s();
    tl_routine_job_read(&s->ws->records, TL_ROUTINE_SHIPPED, &job);
    return tl_greater(job.period, tl_restores_point(&s->ws->records).time_s);
}

/* People also put backups there by hand, or from a timer of their own. */
static int64_t last_own_backup(const struct shipper *s)
{
    struct tl_file_bytes mark = {NULL, 0};
    struct tl_backup_label label = {.sequence = 0};
    char path[TL_PATH_MAX];
    bool labeled = false;

    if (tl_memberdir_path(path, sizeof path, s->plan.dir, TL_MEMBERDIR_BACKED_UP) &&
        tl_file_read(path, ORDER_MAX, &mark, NULL) == TL_OK) {
        mark.text[strcspn(mark.text, "\n")] = '\0';
        labeled = tl_backup_label_read(mark.text, &label, &labeled, NULL) == TL_OK && labeled;
    }
    tl_file_bytes_free(&mark);
    return tl_greater(s->series.sequence, labeled ? (int64_t)(label.sequence & INT64_MAX) : 0);
}

/* The routine must never touch the folder itself, because a mount can hang. */
static struct tl_routine_job place_of(const struct shipper *s)
{
    struct tl_routine_job place = {.at_s = tl_now_s(), .period = 1};
    const char *folder = s->to.path;
    struct stat here;
    struct stat there;
    struct statfs system;

    TL_COPY(place.text, folder != NULL ? folder : s->to.sftp.address);
    if (folder != NULL)
        place.period = stat(s->plan.dir, &here) == 0 && stat(folder, &there) == 0 &&
                       here.st_dev != there.st_dev && statfs(folder, &system) == 0 &&
                       system.f_type != TMPFS_MAGIC && system.f_type != RAMFS_MAGIC;
    return place;
}

/* Another copy of this member went on from here, so this one came from a machine's image.  It lacks
 * what a restored one would. */
static enum tl_status count_as_restored(struct shipper *s, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(s->ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    (void)!tl_restores_add(records, NULL);
    tl_db_put(records->db,
              "INSERT INTO restore_point SELECT max(time_s), CAST(? AS BIGINT), 0 FROM"
              " given_restore WHERE 1 = 1 ON CONFLICT DO NOTHING",
              TL_VALUES(s->series.made_s));
    return tl_records_commit(records->db, why);
}

static void tell_damage(const struct shipper *s)
{
    if (s->shipped.damage[0] == '\0')
        return;
    TL_TEXT(text, "%s, so %s; check the disk or server that you ship to", s->shipped.damage,
            s->shipped.broken ? "shipping begins again with a new backup"
                              : "an older backup cannot be restored in full");
    tl_warning("%s", text);
    if (s->has_records)
        tl_routine_event_add(&s->ws->records,
                             &(struct tl_routine_event){.key = s->shipped.damage,
                                                        .job = "shipping",
                                                        .at_s = tl_now_s(),
                                                        .topic = TL_ROUTINE_TO_REVIEW,
                                                        .text = text});
}

/* For the gate, and for the routine, which raises the alarm. */
static void note(const struct shipper *s, enum tl_status status, const struct tl_why *why)
{
    struct tl_routine_job job;

    if (!s->has_records)
        return;
    tl_shipping_ended(s->ws, status == TL_OK && !s->only_looks, status == TL_OK ? NULL : why->text);
    if (status == TL_OK && s->only_looks)
        return;
    tl_routine_job_read(&s->ws->records, TL_ROUTINE_SHIPPED, &job);
    job.at_s = tl_now_s();
    job.period = status == TL_OK ? s->series.made_s : job.period;
    TL_SHORTEN(job.text, "%s", status == TL_OK ? "" : why->text);
    tl_routine_job_write(&s->ws->records, TL_ROUTINE_SHIPPED, &job);
}

/* ---- one shipment ---- */

static enum tl_status look(struct shipper *s, struct tl_why *why)
{
    const struct tl_routine_job place = place_of(s);
    struct tl_routine_job before = {.at_s = 0};
    enum tl_status status;
    bool later;

    if (s->has_records)
        tl_routine_job_read(&s->ws->records, TL_SHIPPING_PLACE, &before);
    s->shipped = (struct tl_shipped){.series = &s->series,
                                     .to = &s->to,
                                     .member = s->member,
                                     .ledger = s->ledger,
                                     .known_s = known_until(s),
                                     .own_sequence = last_own_backup(s),
                                     .was_used = strcmp(before.text, place.text) == 0,
                                     .anew = s->anew};
    status = tl_shipped_look(&s->shipped, why);
    later = s->shipped.later[0] != '\0';
    if (status != TL_OK && !later)
        return status;
    status = later && !s->shipped.was_behind ? count_as_restored(s, why) : TL_OK;
    if (status == TL_OK)
        status = tl_shipped_mark(&s->shipped, why);
    if (s->has_records)
        tl_shipping_answered(s->ws, later && !s->anew);
    if (s->has_records && !s->only_looks)
        tl_routine_job_write(&s->ws->records, TL_SHIPPING_PLACE, &place);
    if (status != TL_OK || !later || s->anew)
        return status;
    return tl_why_set(why, TL_ERR_CONFLICT,
                      "\"%s\" is later work of this member, so this machine is behind; restore "
                      "what was shipped: docs/reference/backups.md",
                      s->shipped.later);
}

/* Changes that the index never took in were cut off by a crash. */
static enum tl_status deliver_changes(struct shipper *s, struct tl_why *why)
{
    const struct tl_backup_label ours = tl_series_label(&s->series);
    const int64_t before = tl_shipped_count(&s->shipped);
    struct tl_backup_label label;
    char name[TL_SERIES_NAME_TEXT];
    enum tl_status status = TL_OK;
    bool labeled;

    tl_series_name(name, s->member, s->series.sequence, s->series.number);
    if (tl_backup_label_read(s->series.waiting, &label, &labeled, NULL) == TL_OK && labeled &&
        tl_hash_eq(&label.member, &ours.member))
        status = tl_shipped_deliver(&s->shipped, (struct tl_shipment){s->series.waiting, name},
                                    s->series.number, why);
    s->files += tl_shipped_count(&s->shipped) - before;
    return status == TL_OK ? tl_file_remove(s->series.waiting, why) : status;
}

/* A lost machine may have used its name there, within the same minute.  People take the highest
 * number for the newest. */
static enum tl_status deliver_backup(struct shipper *s, struct tl_why *why)
{
    const char *own = strrchr(s->series.backup, '/') + 1;
    const char *date = strrchr(own, 'Z');
    char name[TL_PATH_MAX];
    const struct tl_shipment backup = {s->series.backup, name};
    enum tl_status status;

    TL_COPY(name, own);
    for (unsigned nth = 2; tl_json_get(s->shipped.files, name) != NULL && nth < NAMES_MAX; nth++)
        TL_FORMAT(name, "%.*s_%u.backup", (int)(date + strcspn(date, "_.") - own), own, nth);
    status = tl_shipped_deliver(&s->shipped, backup, 0, why);
    s->files += status == TL_OK;
    return status == TL_OK ? tl_destination_expire(&s->to, backup, s->member, s->keep, why)
                           : status;
}

static enum tl_status begin_series(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = tl_series_reset(&s->series, s->folder, &s->plan.to, why);

    if (status == TL_OK)
        status = tl_full_backup_make(&s->plan, &s->made, why);
    return status == TL_OK ? deliver_backup(s, why) : status;
}

/* A series goes on only while all of it is there.  Either way the last file is a new one, which has
 * all that was noted before. */
static enum tl_status ship_next(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = tl_shipped_review(&s->shipped, why);

    tell_damage(s);
    if (status != TL_OK)
        return status;
    if (s->anew || s->shipped.broken || !tl_series_is_for(&s->series, s->folder, &s->plan.to) ||
        !tl_file_exists(s->series.backup) || tl_shipped_count(&s->shipped) < s->series.number)
        return begin_series(s, why);
    status = tl_shipped_count(&s->shipped) == 0 ? deliver_backup(s, why) : deliver_changes(s, why);
    if (status == TL_ERR_CONFLICT ||
        (status == TL_OK && tl_shipped_count(&s->shipped) != s->series.number + 1)) {
        *why = (struct tl_why){0};
        return begin_series(s, why);
    }
    if (status == TL_OK)
        status = tl_backup_changes_make(&s->plan, &s->made, why);
    return status == TL_OK ? deliver_changes(s, why) : status;
}

/* Its failure is a job of its own, because the shipment has succeeded.  True: a file of the present
 * series is damaged. */
static bool check_sums(struct shipper *s)
{
    const int64_t age_s = tl_now_s() - s->shipped.checked_s;
    struct tl_routine_job job = {.at_s = tl_now_s()};
    struct tl_why why = {0};
    enum tl_status status;

    if (age_s >= 0 && age_s < CHECK_EVERY_S)
        return false;
    status = tl_shipped_check(&s->shipped, s->keep,
                              s->every_ms != 0 ? tl_clock_mono_ms() + CHECK_MS : UINT64_MAX, &why);
    tell_damage(s);
    if (status != TL_OK) {
        job.state = TL_ROUTINE_FAILED;
        TL_SHORTEN(job.text, "cannot check the sums of the shipped files: %s", why.text);
        tl_warning("%s", job.text);
    }
    job.period = s->shipped.checked_s;
    if (s->has_records)
        tl_routine_job_write(&s->ws->records, TL_SHIPPING_CHECKED, &job);
    return s->shipped.broken;
}

static enum tl_status order_keep(const struct shipper *s, struct tl_why *why)
{
    char *text = tl_json_dump(s->order);
    TL_PATH(path, s->plan.dir, TL_SHIPPING_LAST);
    const enum tl_status status = tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, why);

    tl_mem_free(text);
    return status;
}

/* The results are noted under the series' lock, so that those of two shippers cannot mix. */
static enum tl_status ship_once(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = tl_series_open(&s->series, s->plan.dir, true, why);

    s->files = 0;
    records_open(s);
    if (status == TL_OK && !s->repeats)
        status = order_keep(s, why);
    if (status == TL_OK)
        status = look(s, why);
    if (status == TL_OK && !s->only_looks) {
        if (s->has_records)
            tl_shipping_begun(s->ws);
        status = ship_next(s, why);
        /* An image that has made a later backup of its own would not heed a lone backup. */
        if (status == TL_OK && s->series.number == 0 && s->has_records &&
            tl_shipping_is_awaited(s->ws)) {
            status = tl_backup_changes_make(&s->plan, &s->made, why);
            if (status == TL_OK)
                status = deliver_changes(s, why);
        }
    }
    note(s, status, why);
    if (status == TL_OK && !s->only_looks && !s->repeats && check_sums(s)) {
        status = begin_series(s, why);
        note(s, status, why);
    }
    s->anew = s->anew && status != TL_OK;
    tl_shipped_close(&s->shipped);
    tl_series_close(&s->series);
    tl_sftp_close(&s->to.sftp);
    return tl_why_wrap(why, status, "cannot ship the backup or its changes");
}

/* After a failure, the earlier ones stay. */
static enum tl_status secrets_load(struct shipper *s, struct tl_why *why)
{
    const char *file = tl_json_get_chars(s->order, "password-file");
    struct tl_file_bytes password = {NULL, 0};
    struct tl_pubkey key;
    enum tl_status status = tl_backup_key_load(tl_json_get_chars(s->order, "for"), &key, why);

    if (status == TL_OK && file != NULL)
        status = tl_secret_read(file, &password, why);
    if (status != TL_OK)
        return status;
    tl_file_bytes_free(&s->password);
    s->password = password;
    s->plan.to = key;
    s->to.sftp.password = password.text != NULL ? password.text : "";
    return TL_OK;
}

/* Only a signal ends it.  Every step can be cut off.  A start of the node, or an act that waits,
 * cuts the pause short. */
[[noreturn]] static void ship_always(struct shipper *s)
{
    for (;;) {
        const uint64_t begun_ms = tl_clock_mono_ms();
        struct tl_why why = {0};
        const bool failed = ship_once(s, &why) != TL_OK;
        const uint64_t ended_ms = tl_clock_mono_ms();
        const uint64_t next_ms = ended_ms < begun_ms + s->every_ms ? begun_ms + s->every_ms
                                                                   : ended_ms + s->every_ms / 10u;

        if (failed)
            tl_warning("%s", why.text);
        for (uint64_t now_ms = ended_ms; now_ms < next_ms; now_ms = tl_clock_mono_ms()) {
            tl_clock_sleep_ms(
                (uint32_t)(next_ms - now_ms < WATCH_MS ? next_ms - now_ms : WATCH_MS));
            if (s->has_records && tl_workspace_own_records(s->ws) != NULL &&
                (tl_shipping_is_untried(s->ws) ||
                 (failed ? now_ms - ended_ms > RETRY_MS : tl_shipping_is_awaited(s->ws))))
                break;
        }
        if (secrets_load(s, &why) != TL_OK) /* the owner can replace either at any time */
            tl_warning("%s", why.text);
    }
}

/* ---- the command ---- */

/* The paths are made whole, because the order is repeated from other directories. */
static enum tl_status order_read(struct shipper *s, struct tl_why *why)
{
    struct tl_args *args = &s->call->args;
    const bool server = tl_begins_with(args->word[2], "sftp://");
    const char *const paths[][2] = {{"backups", args->word[1]},
                                    {"folder", server ? NULL : args->word[2]},
                                    {"for", tl_opt_value(args, "for")},
                                    {"password-file", tl_opt_value(args, "password-file")}};
    int64_t keep = 0;
    enum tl_status status = tl_opt_between(args, "keep", (struct tl_bounds){0, 100000}, 0, &keep);

    s->order = TL_OBJECT(TL_INT("keep", keep));
    tl_json_set_given(s->order, "server", server ? args->word[2] : NULL);
    tl_json_set_given(s->order, "host-key", tl_opt_value(args, "host-key"));
    tl_json_set_given(s->order, "user", tl_opt_value(args, "user"));
    for (size_t i = 0; i < TL_COUNT(paths) && status == TL_OK; i++) {
        char whole[TL_PATH_MAX];

        if (paths[i][1] != NULL && (status = tl_path_whole(whole, paths[i][1], why)) == TL_OK)
            tl_json_set_str(s->order, paths[i][0], whole);
    }
    if (status == TL_OK && tl_opt_given(args, "host-key") + tl_opt_given(args, "user") +
                                   tl_opt_given(args, "password-file") !=
                               (server ? 3 : 0))
        return tl_why_set(why, TL_ERR_USAGE,
                          "give --host-key, --user and --password-file for a server, and none of "
                          "them for a folder");
    return status;
}

/* Root becomes the directory's owner first, because that user could have written any order. */
static enum tl_status order_recall(struct shipper *s, struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    const enum tl_status status = tl_owner_follow(s->plan.dir, why);

    if (status != TL_OK)
        return status;
    TL_PATH(path, s->plan.dir, TL_SHIPPING_LAST);
    if (tl_file_read(path, ORDER_MAX, &file, NULL) == TL_OK)
        s->order = tl_json_try(tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    if (tl_json_get_chars(s->order, "for") == NULL)
        return tl_why_set(
            why, TL_ERR_USAGE,
            "no earlier shipment of '%s' can be read; give the folder of its backups, "
            "and where to ship",
            s->plan.dir);
    return TL_OK;
}

static enum tl_status order_follow(struct shipper *s, struct tl_why *why)
{
    const char *backups = tl_json_get_str(s->order, "backups");
    struct tl_genesis_file genesis;
    char *real;
    enum tl_status status;

    s->keep = (uint32_t)tl_json_get_int(s->order, "keep");
    s->to = (struct tl_destination_folder){
        .path = tl_json_get_chars(s->order, "folder"),
        .sftp = {.address = tl_json_get_str(s->order, "server"),
                 .fingerprints = tl_json_get_str(s->order, "host-key"),
                 .user = tl_json_get_str(s->order, "user")}};
    status = secrets_load(s, why);
    if (status == TL_OK && !s->repeats)
        status = tl_owner_follow(s->plan.dir, why);
    if (status == TL_OK)
        status = tl_backup_member(s->plan.dir, s->member, why);
    if (status == TL_OK)
        status = tl_config_load(&s->config, s->plan.dir, NULL, why);
    if (status == TL_OK)
        status = tl_genesis_file_read(&genesis, s->config.genesis.text, why);
    if (status != TL_OK)
        return status;
    s->ledger = genesis.chain_id;
    tl_genesis_file_free(&genesis);
    status = tl_dir_make(backups, TL_FILE_SECRET, why);
    real = status == TL_OK ? realpath(backups, NULL) : NULL;
    if (real == NULL)
        return status != TL_OK ? status : tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", backups);
    TL_COPY(s->folder, real);
    free(real);
    return TL_OK;
}

static enum tl_status ship(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("files", "files shipped", NUMBER),
        TL_COLUMN("bytes", "bytes of the last", NUMBER),
        TL_COLUMN("number", "changes since the backup", NUMBER), TL_COLUMN_END};
    struct tl_args *args = &call->args;
    struct shipper s = {.call = call,
                        .plan = {.dir = args->word[0],
                                 .target = s.folder,
                                 .key = tl_opt_value(args, "key"),
                                 .timeout_ms = NODE_MS,
                                 .series = &s.series},
                        .repeats = args->words == 1,
                        .only_looks = tl_opt_given(args, "look"),
                        .anew = tl_opt_given(args, "anew")};
    int64_t every_s = 0;
    enum tl_status status =
        tl_opt_between(args, "every", (struct tl_bounds){0, 86400}, 0, &every_s);

    s.every_ms = (uint64_t)every_s * 1000u;
    if (status == TL_OK && !s.repeats)
        status = tl_cmd_words(
            call, 3, 3, "the member's directory, the folder of its backups, and where to ship");
    if (status == TL_OK && s.only_looks && s.anew)
        status = tl_why_set(why, TL_ERR_USAGE, "give --look or --anew, not both");
    if (status == TL_OK)
        status = s.repeats ? order_recall(&s, why) : order_read(&s, why);
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    if (status == TL_OK)
        status = order_follow(&s, why);
    if (status == TL_OK && every_s > 0)
        ship_always(&s);
    if (status == TL_OK)
        status = ship_once(&s, why);
    if (status == TL_OK)
        tl_out_one(&call->out, columns,
                   TL_OBJECT(TL_INT("files", s.files), TL_INT("bytes", (int64_t)s.made.bytes),
                             TL_INT("number", s.series.number)));
    tl_workspace_free(s.ws);
    tl_file_bytes_free(&s.password);
    tl_json_free(s.order);
    return status;
}

static const struct tl_opt options[] = {
    {"for", "FILE", "the public key to encrypt with, from tally backup keygen"},
    {"keep", "NUMBER", "in a folder: keep this many backups, with their changes; 0: all"},
    {"every", "SECONDS", "keep running, and ship that often; 0: once"},
    {"look", NULL, "only ask whether the destination has later work of this member"},
    {"anew", NULL, "begin a new series, although the destination is empty or has later work"},
    {"host-key", "SHA256:...", "the fingerprint of the SFTP server's key"},
    {"user", "NAME", "the login on that server"},
    {"password-file", "FILE", "the file with its password"},
    TL_OPT_END};

const struct tl_cmd tl_backup_ship_commands[] = {
    {.name = "backup ship",
     .usage = "DIR [BACKUPS FOLDER|sftp://HOST/FOLDER --for FILE.pub]",
     .summary = "send the newest backup away, and then what has changed",
     .more = "BACKUPS is where `tally backup make` puts this member's backups; each new one there "
             "begins a new series of changes.  With DIR alone, it ships to the same place as last "
             "time.  The routine runs this command if its settings have "
             "run.backup.ship.  See docs/reference/backups.md.",
     .example = "tally backup ship bank /var/backups/bank /mnt/offsite --for backup.key.pub",
     .options = options,
     TL_TAKES(0, 3, ""),
     .act = ship},
    TL_CMD_END};
