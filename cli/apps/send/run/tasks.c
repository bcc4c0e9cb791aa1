/* What staff ask the routine to do once: try a server, make a backup, adopt tables. */
#include "private.h"

#include "probes.h"

#include "archive/destination.h"
#include "base/today.h"
#include "base/tree.h"
#include "base/write_all.h"
#include "office_settings/backups.h"
#include "office_settings/forms.h"
#include "records/items.h"
#include "setup/portal.h"
#include "uploads/dropped_relay.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/debits.h"
#include "tl/originator.h"
#include "tl/state_tables.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define HANDOUT_S    86400
#define DEBIT_FIELDS 16u

/* ---- servers ---- */

static enum tl_status provider_try(const struct tl_routine_task *t, struct tl_why *why)
{
    struct tl_provider *provider = t->host->round->settings->provider;

    if (!tl_provider_has(provider, TL_WAY_TEXTS))
        return tl_why_set(why, TL_ERR_USAGE, "the test needs a provider of texts; save one first");
    tl_run_append(t->outcome, "%s No text was sent.",
                  tl_provider_can_try(provider) ? "The provider accepts your login."
                                                : "This provider's login cannot be tried.");
    return tl_provider_try(provider, why);
}

static enum tl_status portal_open(const struct tl_routine_task *t, struct tl_fields *fields,
                                  struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (!tl_round_beside(path, t->host->round, TL_PORTAL_SETTINGS) || !tl_file_exists(path))
        return tl_why_set(why, TL_ERR_USAGE, "first save the portal's address");
    return tl_fields_open(fields, path, why);
}

static enum tl_status portal_try(const struct tl_routine_task *t, struct tl_why *why)
{
    struct tl_site_answer answer;
    struct tl_site site;
    char dir[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_round_beside(dir, t->host->round, "."))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the settings is too long");
    status = tl_site_read(&site, dir, TL_SITE_PORTAL, why);
    if (status != TL_OK)
        return status;
    if (site.url[0] == '\0')
        return tl_why_set(why, TL_ERR_USAGE, "first save the portal's address");
    tl_run_append(t->outcome, "The portal answers at its address.");
    if (tl_probe_site(&answer, dir, TL_SITE_PORTAL, site.url))
        return TL_OK;
    return tl_why_set(
        why, TL_ERR_REFUSED, "the portal does not answer, so ask your operator to install it: %s",
        answer.end == TL_PROBE_ANSWERED ? "something else is at that address" : answer.cause);
}

static enum tl_status doctor_probe(const struct tl_routine_task *t, struct tl_why *why)
{
    return tl_probes_keep(t->host->round, why);
}

static enum tl_status cards_try(const struct tl_routine_task *t, struct tl_why *why)
{
    struct tl_fields fields = {.status = TL_OK};
    struct tl_processor *processor;
    bool live = false;
    enum tl_status status = portal_open(t, &fields, why);

    if (status != TL_OK)
        return status;
    processor = tl_processor_parse(&fields);
    if (processor == NULL)
        status = tl_why_set(why, TL_ERR_USAGE, "%s",
                            fields.status != TL_OK ? fields.why.text : "first save the key");
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_processor_is_live(processor, &live, why),
                             "cannot use the key, so enter it here");
    if (status == TL_OK)
        status = tl_processor_try(processor, why);
    tl_run_append(t->outcome, "The card processor accepts the key. Nothing was charged.%s",
                  live ? "" : " It is a test key, whose made-up payments would reach your ledger.");
    tl_processor_free(processor);
    tl_fields_close(&fields);
    return status;
}

static enum tl_status bureaus_try(const struct tl_routine_task *t, struct tl_why *why)
{
    tl_run_append(t->outcome, "Each server has its host key, and accepts your login.");
    return tl_metro2_servers_try(&t->host->round->plan->metro2, why);
}

/* ---- backups ---- */

static enum tl_status shipping_try(const struct tl_routine_task *t, struct tl_why *why)
{
    const struct tl_run_plan *plan = t->host->round->plan;
    const struct tl_run_server *server = &plan->backup.ship_server;
    struct tl_destination_folder to = {.path = NULL};
    struct tl_file_bytes password = {NULL, 0};
    enum tl_status status;

    if (server->url == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "first save the server");
    status = tl_secret_read(server->password_file, &password, why);
    if (status != TL_OK)
        return status;
    to.sftp = (struct tl_sftp){.address = server->url,
                               .fingerprints = server->host_key,
                               .user = server->user,
                               .password = password.text};
    status = tl_destination_probe(&to, why);
    tl_sftp_close(&to.sftp);
    tl_file_bytes_free(&password);
    tl_run_append(t->outcome,
                  "The server accepts your login, and gave a test file back unchanged.");
    return status;
}

static bool handout_path(char out[TL_PATH_MAX], const struct tl_workspace *ws)
{
    return ws->place.folder[0] != '\0' &&
           tl_path_join(out, TL_PATH_MAX, ws->place.folder, TL_BACKUP_HANDOUT);
}

/* For the servers on other machines; -1 takes it back.  Other writers do not wait for it. */
static enum tl_status handout_share(struct tl_records *records, int from, struct tl_why *why)
{
    if (!tl_db_is_far(records->db))
        return TL_OK;
    tl_db_script(records->db, "BEGIN");
    if (from >= 0)
        tl_item_put_file(records, TL_BACKUP_HANDOUT_ITEM, from, HANDOUT_S);
    else
        tl_item_drop(records, TL_BACKUP_HANDOUT_ITEM);
    return tl_records_commit(records->db, why);
}

static void handout_drop(const struct tl_changes_host *host)
{
    char path[TL_PATH_MAX];

    tl_routine_job_write(host->round->records, TL_ROUTINE_HANDOUT, &(struct tl_routine_job){0});
    (void)handout_share(host->round->records, -1, NULL); /* a failure stays in the records */
    if (handout_path(path, host->ws))
        (void)unlink(path);
}

void tl_handout_expire(const struct tl_changes_host *host)
{
    struct tl_routine_job job;

    tl_routine_job_read(host->round->records, TL_ROUTINE_HANDOUT, &job);
    if (job.at_s != 0 && tl_now_s() - job.at_s > HANDOUT_S)
        handout_drop(host);
}

/* The portal can write to that folder, so the file must be a new one. */
static bool handout_copy(int from, const char *path)
{
    const int to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    char piece[16384];
    ssize_t got;

    if (to < 0)
        return false;
    do
        got = read(from, piece, sizeof piece);
    while (got > 0 && tl_write_all(to, tl_bytes(piece, (size_t)got)));
    got = fsync(to) == 0 ? got : -1;
    return close(to) == 0 && got == 0;
}

static enum tl_status hand_out(const struct tl_routine_task *t, const char *backup,
                               struct tl_why *why)
{
    const int from = open(backup, O_RDONLY | O_CLOEXEC);
    struct tl_routine_job job = {.at_s = tl_now_s()};
    char path[TL_PATH_MAX];
    struct stat info;
    enum tl_status status = TL_OK;

    handout_drop(t->host);
    if (tl_backup_key_is_unconfirmed(t->host->round))
        tl_run_append(t->outcome,
                      "You can download backups once your operator has confirmed the key. "
                      "Tell them the first 16 characters after \"public\" in your key file.");
    else if (from >= 0 && fstat(from, &info) == 0 &&
             (uint64_t)info.st_size > TL_BACKUP_HANDOUT_BYTES)
        tl_run_append(t->outcome, "It is too large to download, so your operator copies it.");
    else if (from >= 0 && handout_path(path, t->host->ws) && handout_copy(from, path))
        tl_run_append(job.text, "%s", tl_file_name(backup));
    else
        status = tl_why_errno(why, TL_ERR_IO, "the backup is made, but cannot be downloaded");
    if (job.text[0] != '\0')
        status = handout_share(t->host->round->records, from, why);
    tl_routine_job_write(t->host->round->records, TL_ROUTINE_HANDOUT, &job);
    if (from >= 0)
        (void)close(from);
    return status;
}

static enum tl_status back_up(const struct tl_routine_task *t, struct tl_why *why)
{
    struct tl_round round = *t->host->round;
    struct tl_routine_job job;
    char file[TL_PATH_MAX];

    if (round.plan->backup.key == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "your operator has turned these backups off");
    tl_round_begin(&round);
    tl_backup_make(&round, false, file);
    tl_routine_job_read(round.records, TL_JOB_BACKUP, &job);
    if (job.state != TL_ROUTINE_OK || file[0] == '\0')
        return tl_why_set(why, TL_ERR_IO, "%s",
                          job.state != TL_ROUTINE_OK ? job.text : "the backup was interrupted");
    return hand_out(t, file, why);
}

/* ---- state rule tables ---- */

static enum tl_status tables_decide(const struct tl_routine_task *t, struct tl_why *why)
{
    const char *value = tl_json_get_str(t->change->values, "value");
    const struct tl_state_adoption adoption = {strcmp(value, "all") != 0 ? value : NULL, true};
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = strcmp(t->change->subject, "state-approval") == 0
                                      ? tl_state_tables_approve(t->host->ws, value, sink, why)
                                      : tl_state_tables_adopt(t->host->ws, &adoption, sink, why);
    const int64_t count = tl_json_get_int(tl_sink_tree_value(sink), "tables");

    tl_run_append(t->outcome, "%d table%s %s.", (int)count, count == 1 ? " is" : "s are",
                  tl_json_get_bool(tl_sink_tree_value(sink), "in_force")
                      ? "in force"
                      : "waiting for the other members' approval");
    tl_sink_free(sink);
    return status;
}

/* ---- debits ---- */

static enum tl_status debit_file_delete(const struct tl_routine_task *t, struct tl_why *why)
{
    const char *name = tl_json_get_str(t->change->values, "value");
    TL_TEXT(path, "%s/debits/%s", t->host->round->plan->out, name);
    enum tl_status status;

    if (!tl_debit_file_is_named(name))
        return tl_why_set(why, TL_ERR_USAGE, "there is no such debit file");
    status = tl_file_remove(path, why);
    tl_files_copy_keep(t->host->round);
    return status;
}

/* The library's sentence begins with the setting's name in quotes. */
enum tl_status tl_originator_change(const struct tl_routine_task *t, struct tl_why *why)
{
    const struct tl_setting_form *form = tl_change_form(t->change);
    struct tl_named_value values[DEBIT_FIELDS];
    struct tl_debit_setup_request request = {.scheme = form->name, .settings = values};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why fault = {0};
    enum tl_status status;

    for (const struct tl_setting_field *f = form->fields; f->key != NULL; f++) {
        const char *text = tl_json_get_chars(t->change->values, tl_setting_field_name(f));

        if (text != NULL && request.setting_count < DEBIT_FIELDS)
            values[request.setting_count++] =
                (struct tl_named_value){tl_setting_field_name(f), text};
    }
    status = tl_debit_setup(t->host->ws, &request, sink, &fault);
    tl_sink_free(sink);
    for (const struct tl_setting_field *f = form->fields; f->key != NULL && status != TL_OK; f++)
        if (fault.field != NULL && strcmp(fault.field, tl_setting_field_name(f)) == 0 &&
            fault.text[0] == '\'' && strchr(fault.text, ' ') != NULL)
            return tl_setting_field_refuse(f, strchr(fault.text, ' ') + 1, why);
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "%s", fault.text);
}

/* ---- all tasks ---- */

static enum tl_status dropped_file_resolve(const struct tl_routine_task *t, struct tl_why *why)
{
    return tl_dropped_relay_task(t->host->ws, t->host->round->plan->in, t->change, why);
}

static enum tl_status report_file_hand_over(const struct tl_routine_task *t, struct tl_why *why)
{
    return tl_report_file_hand_over(t->host->round->records, t->host->round->plan->out,
                                    tl_json_get_str(t->change->values, "value"), why);
}

enum tl_status tl_task_do(const struct tl_routine_task *t, struct tl_why *why)
{
    static const struct {
        const char *name;
        enum tl_status (*act)(const struct tl_routine_task *t, struct tl_why *why);
    } tasks[] = {{"provider-test", provider_try},
                 {"portal-test", portal_try},
                 {"cards-test", cards_try},
                 {"bureaus-test", bureaus_try},
                 {TL_DOCTOR_TASK, doctor_probe},
                 {"ship-test", shipping_try},
                 {"backup", back_up},
                 {"backup-key", tl_backup_key_task},
                 {"state-tables", tables_decide},
                 {"state-approval", tables_decide},
                 {"placing", tl_placing_task},
                 {"debit-sent", debit_file_delete},
                 {TL_REPORT_COPY_TASK, report_file_hand_over},
                 {TL_DROPPED_COPY_TASK, dropped_file_resolve},
                 {TL_DROPPED_CLOSE_TASK, dropped_file_resolve},
                 {TL_DROPPED_REPLACE_TASK, dropped_file_resolve}};

    for (size_t i = 0; i < TL_COUNT(tasks); i++)
        if (strcmp(tasks[i].name, t->change->subject) == 0)
            return tasks[i].act(t, why);
    return tl_why_set(why, TL_ERR_USAGE, "there is no such task");
}
