/* Ships the newest backup, and then what has changed since. */
#define _DEFAULT_SOURCE /* realpath */
#include "backup_make.h"
#include "commands.h"
#include "destination.h"
#include "private.h"

#include "base/today.h"
#include "call/owner.h"
#include "fields/fields.h"
#include "records/restores.h"
#include "records/routine.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#define NODE_MS   600000u
#define NAMES_MAX 100u

struct shipper {
    struct tl_call *call;
    struct tl_backup_request plan;
    struct tl_destination_folder to;
    struct tl_series series;
    struct tl_backup_made made;
    char folder[TL_PATH_MAX];
    char member[TL_MEMBER_ID_MAX + 1];
    uint32_t keep;
    int64_t files;
};

/* ---- one shipment ---- */

/* Another copy of this member went on from here, so this one came from a machine's image. */
static enum tl_status meet_twin(struct shipper *s, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(s->call->ws, &records, why);

    if (status == TL_OK) {
        tl_db_begin(records->db);
        (void)!tl_restores_add(records, NULL);
        status = tl_records_commit(records->db, why);
    }
    return status == TL_OK ? tl_why_set(why, TL_ERR_CONFLICT,
                                        "later changes of this member are there, so this machine "
                                        "is behind, and everything automatic waits; restore them: "
                                        "docs/operate/restore.md")
                           : status;
}

/* Changes that the index never took in were cut off by a crash. */
static enum tl_status deliver_changes(struct shipper *s, struct tl_why *why)
{
    const struct tl_backup_label ours = tl_series_label(&s->series);
    struct tl_backup_label label;
    char name[TL_SERIES_NAME_TEXT];
    enum tl_delivery how = TL_DELIVERED_BEFORE;
    enum tl_status status = TL_OK;
    bool labeled;

    tl_series_name(name, s->member, s->series.sequence, s->series.number);
    if (tl_backup_label_read(s->series.waiting, &label, &labeled, NULL) == TL_OK && labeled &&
        tl_hash_eq(&label.member, &ours.member))
        status = tl_destination_deliver(&s->to, (struct tl_shipment){s->series.waiting, name}, &how,
                                        why);
    if (status == TL_OK && how == TL_DELIVERED_BY_TWIN)
        return meet_twin(s, why);
    s->files += status == TL_OK && how == TL_DELIVERED;
    return status == TL_OK ? tl_file_remove(s->series.waiting, why) : status;
}

/* It is looked for each time, so that a new or emptied destination gets it again.  A lost machine
 * may have used its name there, within the same minute. */
static enum tl_status deliver_backup(struct shipper *s, struct tl_why *why)
{
    const char *own = strrchr(s->series.backup, '/') + 1;
    const char *date = strrchr(own, 'Z');
    char name[TL_PATH_MAX];
    const struct tl_shipment backup = {s->series.backup, name};
    enum tl_delivery how = TL_DELIVERED;
    enum tl_status status = TL_ERR_CONFLICT;

    TL_COPY(name, own);
    for (unsigned nth = 2; status == TL_ERR_CONFLICT && nth < NAMES_MAX; nth++) {
        *why = (struct tl_why){0};
        status = tl_destination_deliver(&s->to, backup, &how, why);
        if (status == TL_ERR_CONFLICT)
            TL_FORMAT(name, "%.*s_%u.backup", (int)(date + strcspn(date, "_.") - own), own, nth);
    }
    if (status != TL_OK || how != TL_DELIVERED)
        return status;
    s->files++;
    if (s->series.number > 0) /* the changes since went elsewhere */
        return TL_ERR_STALE;
    return tl_destination_expire(&s->to, backup, s->member, s->keep, why);
}

static enum tl_status begin_series(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = tl_series_reset(&s->series, s->folder, &s->plan.to, why);

    if (status == TL_OK)
        status = tl_full_backup_make(&s->plan, &s->made, why);
    return status == TL_OK ? deliver_backup(s, why) : status;
}

static enum tl_status ship_next(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = TL_ERR_STALE;

    if (tl_series_is_for(&s->series, s->folder, &s->plan.to) && tl_file_exists(s->series.backup))
        status = deliver_backup(s, why);
    if (status == TL_ERR_STALE)
        return begin_series(s, why);
    if (status == TL_OK)
        status = deliver_changes(s, why);
    if (status == TL_OK)
        status = tl_backup_changes_make(&s->plan, &s->made, why);
    if (status == TL_OK)
        status = deliver_changes(s, why);
    if (status == TL_ERR_CONFLICT && why->text[0] != '\0' && tl_file_exists(s->series.waiting))
        (void)!tl_series_reset(&s->series, s->folder, &s->plan.to, NULL); /* that name is lost */
    return status;
}

/* For the routine, which raises the alarm. */
static void note(const struct shipper *s, enum tl_status status, const struct tl_why *why)
{
    struct tl_records *records = tl_workspace_own_records(s->call->ws);
    struct tl_routine_job job;

    if (records == NULL)
        return;
    tl_routine_job_read(records, TL_ROUTINE_SHIPPED, &job);
    job.at_s = tl_now_s();
    job.period = status == TL_OK ? s->series.made_s : job.period;
    TL_COPY(job.text, status == TL_OK ? "" : why->text);
    tl_routine_job_write(records, TL_ROUTINE_SHIPPED, &job);
}

static enum tl_status ship_once(struct shipper *s, struct tl_why *why)
{
    enum tl_status status = tl_series_open(&s->series, s->plan.dir, true, why);

    s->files = 0;
    if (status == TL_OK)
        status = ship_next(s, why);
    tl_series_close(&s->series);
    tl_sftp_close(&s->to.sftp);
    note(s, status, why);
    return tl_why_wrap(why, status, "cannot ship the backup or its changes");
}

/* Only a signal ends it.  Every step can be cut off. */
[[noreturn]] static void ship_always(struct shipper *s, uint64_t every_ms)
{
    for (;;) {
        const uint64_t next_ms = tl_clock_mono_ms() + every_ms;
        struct tl_why why = {0};
        uint64_t now_ms;

        if (ship_once(s, &why) != TL_OK)
            tl_warning("%s", why.text);
        now_ms = tl_clock_mono_ms();
        tl_clock_sleep_ms((uint32_t)(next_ms > now_ms ? next_ms - now_ms : every_ms / 10u));
    }
}

/* ---- the command ---- */

static enum tl_status folder_find(struct shipper *s, const char *given, struct tl_why *why)
{
    const enum tl_status status = tl_dir_make(given, TL_FILE_SECRET, why);
    char *real = status == TL_OK ? realpath(given, NULL) : NULL;

    if (real == NULL)
        return status != TL_OK ? status : tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", given);
    TL_COPY(s->folder, real);
    free(real);
    return TL_OK;
}

static enum tl_status destination_read(struct shipper *s, struct tl_file_bytes *password,
                                       struct tl_why *why)
{
    struct tl_args *args = &s->call->args;
    const char *file = tl_opt_value(args, "password-file");
    struct tl_sftp *sftp = &s->to.sftp;
    enum tl_status status;

    *sftp = (struct tl_sftp){.address = args->word[2],
                             .fingerprints = tl_opt_value(args, "host-key"),
                             .user = tl_opt_value(args, "user")};
    s->to.path = tl_begins_with(args->word[2], "sftp://") ? NULL : args->word[2];
    if ((file != NULL) + (sftp->fingerprints != NULL) + (sftp->user != NULL) !=
        (s->to.path == NULL ? 3 : 0))
        return tl_why_set(why, TL_ERR_USAGE,
                          "give --host-key, --user and --password-file for a server, and none of "
                          "them for a folder");
    status = file != NULL ? tl_secret_read(file, password, why) : TL_OK;
    sftp->password = password->text;
    return status;
}

static enum tl_status prepare(struct shipper *s, struct tl_file_bytes *password, struct tl_why *why)
{
    struct tl_call *call = s->call;
    int64_t keep = 0;
    enum tl_status status = tl_cmd_words(
        call, 3, 3, "the member's directory, the folder of its backups, and where to ship");

    if (status == TL_OK)
        status = tl_opt_between(&call->args, "keep", (struct tl_bounds){0, 100000}, 0, &keep);
    if (status == TL_OK)
        status = tl_backup_key_load(tl_opt_value(&call->args, "for"), &s->plan.to, why);
    if (status == TL_OK)
        status = destination_read(s, password, why);
    if (status == TL_OK)
        status = tl_owner_follow(call->args.word[0], why);
    if (status == TL_OK)
        status = tl_backup_member(call->args.word[0], s->member, why);
    if (status != TL_OK)
        return status;
    s->keep = (uint32_t)keep;
    s->plan.dir = call->args.word[0];
    s->plan.key = tl_opt_value(&call->args, "key");
    return folder_find(s, call->args.word[1], why);
}

static enum tl_status ship(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("files", "files shipped", NUMBER),
        TL_COLUMN("bytes", "bytes of the last", NUMBER),
        TL_COLUMN("number", "changes since the backup", NUMBER), TL_COLUMN_END};
    struct shipper s = {.call = call,
                        .plan = {.target = s.folder, .timeout_ms = NODE_MS, .series = &s.series}};
    struct tl_file_bytes password = {NULL, 0};
    int64_t every_s = 0;
    enum tl_status status =
        tl_opt_between(&call->args, "every", (struct tl_bounds){0, 86400}, 0, &every_s);

    if (status == TL_OK)
        status = prepare(&s, &password, why);
    if (status == TL_OK && every_s > 0)
        ship_always(&s, (uint64_t)every_s * 1000u);
    if (status == TL_OK)
        status = ship_once(&s, why);
    if (status == TL_OK)
        tl_out_one(&call->out, columns,
                   TL_OBJECT(TL_INT("files", s.files), TL_INT("bytes", (int64_t)s.made.bytes),
                             TL_INT("number", s.series.number)));
    tl_file_bytes_free(&password);
    return status;
}

static const struct tl_opt options[] = {
    {"for", "FILE", "the public key to encrypt with, from tally backup keygen"},
    {"keep", "NUMBER", "in a folder: keep this many backups, with their changes; 0: all"},
    {"every", "SECONDS", "keep running, and ship that often; 0: once"},
    {"host-key", "SHA256:...", "the fingerprint of the SFTP server's key"},
    {"user", "NAME", "the login on that server"},
    {"password-file", "FILE", "the file with its password"},
    TL_OPT_END};

const struct tl_cmd tl_backup_ship_commands[] = {
    {.name = "backup ship",
     .usage = "DIR BACKUPS FOLDER|sftp://HOST/FOLDER --for FILE.pub",
     .summary = "send the newest backup away, and then what has changed",
     .more = "BACKUPS is where `tally backup make` puts this member's backups; each new one there "
             "begins a new series of changes.  The routine runs this command if its settings have "
             "run.backup.ship.  See docs/operate/shipping.md.",
     .example = "tally backup ship bank /var/backups/bank /mnt/offsite --for backup.key.pub",
     .options = options,
     .act = ship},
    TL_CMD_END};
