/* Uploads each month's credit reporting file to each bureau's server. */
#include "private.h"

#include "actions/erasure_parts.h"
#include "base/mem.h"
#include "client/names.h"
#include "gate/shipping.h"
#include "http/sftp_client.h"
#include "office_settings/changes.h"
#include "workspace/inside.h"

#define NAME_TEXT 120u

const char *tl_metro2_path(char out[TL_PATH_MAX], const struct tl_round *round, const char *below,
                           int64_t month, const char *ending)
{
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%s/metro2%s/%04d-%02d.txt%s", round->plan->out, below,
                   (int)(month / 12), (int)(month % 12) + 1, ending);
    return out;
}

/* ---- what the pages show ---- */

static const char *summary_name(char out[NAME_TEXT], int64_t month)
{
    TL_FORMAT_INTO(out, NAME_TEXT, TL_COPY_METRO2 " %04d%02d", (int)(month / 12),
                   (int)(month % 12) + 1);
    return out;
}

/* The ledger's cycle is the month of the last closed day. */
void tl_metro2_summary_keep(const struct tl_round *round, int64_t month, struct tl_json *summary)
{
    const struct tl_civil closed = tl_date_to_civil(round->today - 1);
    char name[NAME_TEXT];

    tl_json_set_int(summary, "file", month);
    tl_settings_copy_keep(
        round->records, summary_name(name, (int64_t)closed.year * 12 + closed.month - 1), summary);
}

static void note_delivered(const struct tl_round *round, int64_t month, const char *url)
{
    char name[NAME_TEXT];

    for (int64_t cycle = month - 1; cycle <= month + 1; cycle++) {
        struct tl_json *summary = tl_settings_copy(round->records, summary_name(name, cycle));
        struct tl_json *all = tl_json_keep(tl_json_get(summary, "delivered"));

        if (tl_json_get_int(summary, "file") == month) {
            all = all != NULL ? all : tl_json_array();
            tl_json_add(all, tl_json_str(url));
            tl_json_set(summary, "delivered", tl_json_keep(all));
            tl_settings_copy_keep(round->records, name, summary);
        }
        tl_json_free(all);
        tl_json_free(summary);
    }
}

/* ---- one server ---- */

struct session {
    struct tl_sftp sftp;
    struct tl_file_bytes password;
};

static enum tl_status session_open(struct session *s, const struct tl_run_server *server,
                                   struct tl_why *why)
{
    const enum tl_status status = tl_secret_read(server->password_file, &s->password, why);

    if (status == TL_OK)
        s->sftp = (struct tl_sftp){.address = server->url,
                                   .fingerprints = server->host_key,
                                   .user = server->user,
                                   .password = s->password.text};
    return status;
}

static void session_close(struct session *s)
{
    tl_sftp_close(&s->sftp);
    tl_file_bytes_free(&s->password);
}

static enum tl_status upload(struct session *s, const char *path, const char *name,
                             struct tl_why *why)
{
    FILE *from = fopen(path, "rbe");
    enum tl_status status;

    if (from == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot read '%s'", path);
    status = tl_sftp_put(&s->sftp, name, from, why);
    (void)fclose(from);
    return status;
}

/* The names sort in the order in which a bureau must read the files. */
static enum tl_status month_upload(struct session *s, const struct tl_round *round, int64_t month,
                                   struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char name[NAME_TEXT];
    enum tl_status status = TL_OK;
    bool earlier = true;
    TL_TEXT(folder, "%s/metro2", round->plan->out);

    for (unsigned number = 1; earlier && status == TL_OK; number++) {
        earlier = tl_report_file_path(path, folder, month, number);
        TL_FORMAT(name, "%.64s-%04d-%02d-%u.txt", round->member, (int)(month / 12),
                  (int)(month % 12) + 1, number);
        status = upload(s, path, name, why);
    }
    return status;
}

static void tell_delivered(const struct tl_round *round, const char *job, int64_t month,
                           const char *url)
{
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text, "the credit reporting file of %04d-%02d went to %s", (int)(month / 12),
                  (int)(month % 12) + 1, url);
    tl_round_tell(round, (struct tl_routine_event){
                             .key = text, .job = job, .topic = TL_ROUTINE_WENT_OUT, .text = text});
    note_delivered(round, month, url);
}

void tl_metro2_tell_doubt(const struct tl_round *round, int64_t month, const char *whom)
{
    char path[TL_PATH_MAX];
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text,
                  "this machine stopped as '%s' was about to leave; send it only if it has not "
                  "reached %s",
                  tl_metro2_path(path, round, "", month, ""), whom);
    tl_round_tell(
        round, (struct tl_routine_event){
                   .key = text, .job = TL_JOB_METRO2, .topic = TL_ROUTINE_TO_REVIEW, .text = text});
}

static enum tl_status months_upload(const struct tl_round *round,
                                    const struct tl_run_server *server, const char *job,
                                    const int64_t span[2], struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct session s;
    enum tl_status status = session_open(&s, server, why);

    if (status != TL_OK)
        return status;
    for (int64_t month = span[0]; month <= span[1] && status == TL_OK; month++) {
        char name[NAME_TEXT];
        enum tl_departure departure;

        if (month < span[1] && !tl_file_exists(tl_metro2_path(path, round, "", month, "")))
            continue;
        if (tl_file_exists(tl_metro2_path(path, round, "", month, TL_METRO2_EMPTY))) {
            tl_round_done(round, job, month);
            continue;
        }
        TL_FORMAT(name, "report %" PRId64 " %.60s", month, job);
        departure = tl_departure_await(round->ws, name);
        if (departure == TL_DEPARTURE_WAITS) /* the gate tells why */
            break;
        if (departure == TL_DEPARTURE_IN_DOUBT) {
            tl_metro2_tell_doubt(round, month, server->url);
            tl_round_done(round, job, month);
            continue;
        }
        status = month_upload(&s, round, month, why);
        if (status != TL_OK) {
            tl_departure_forget(round->records, name);
            break;
        }
        tl_round_done(round, job, month);
        tell_delivered(round, job, month, server->url);
    }
    session_close(&s);
    return status;
}

/* The month after which a new server's files begin.  It gets the newest file, which has every
 * tradeline, unless that is too old to be true. */
static int64_t first_period(const struct tl_round *round, int64_t last)
{
    const struct tl_civil today = tl_date_to_civil(round->today);
    char path[TL_PATH_MAX];

    return last >= (int64_t)today.year * 12 + today.month - 2 &&
                   tl_file_exists(tl_metro2_path(path, round, "", last, ""))
               ? last - 1
               : last;
}

/* The period of a server's job is the last month that it has, or does not need. */
static void deliver(const struct tl_round *round, size_t place, int64_t last)
{
    const struct tl_run_server *server = &round->plan->metro2.server[place];
    const int64_t oldest = last - TL_METRO2_MONTHS_BACK;
    struct tl_routine_job job;
    struct tl_why why = {0};
    char name[NAME_TEXT];

    TL_FORMAT(name, TL_ROUTINE_METRO2_SERVER "%zu", place + 1u);
    tl_routine_job_read(round->records, name, &job);
    if (server->url == NULL && job.at_s != 0)
        tl_routine_job_write(round->records, name, &(struct tl_routine_job){0});
    if (server->url != NULL && job.at_s == 0) {
        job.period = first_period(round, last);
        tl_round_done(round, name, job.period);
    }
    if (server->url == NULL || job.period >= last || tl_job_rests(round, &job))
        return;
    /* Making the file, or sending it to the server before this one, can take long. */
    if (tl_round_is_held(round, TL_GATE_ESCALATE))
        return;
    if (months_upload(round, server, name,
                      (const int64_t[]){job.period < oldest ? oldest : job.period + 1, last},
                      &why) != TL_OK)
        tl_round_fail(round, name, NULL, "cannot send the credit reporting file to %s: %s",
                      server->url, why.text);
}

void tl_metro2_deliver(const struct tl_round *round, int64_t last)
{
    for (size_t i = 0; i < TL_RUN_SERVERS; i++)
        deliver(round, i, last);
}

bool tl_metro2_is_delivered(const struct tl_round *round)
{
    struct tl_client *client = NULL;
    struct tl_member member;

    for (size_t i = 0; i < TL_RUN_SERVERS; i++)
        if (round->plan->metro2.server[i].url != NULL)
            return true;
    /* An operator's own profile may be for bureaus outside the ledger. */
    if (round->plan->metro2.profile != NULL ||
        tl_workspace_client(round->ws, &client, &(struct tl_why){0}) != TL_OK)
        return false;
    for (uint32_t i = 0; tl_genesis_member(tl_names(client), i, &member); i++)
        if ((member.roles & TL_ROLE_BUREAU) != 0)
            return true;
    return false;
}

enum tl_status tl_metro2_servers_try(const struct tl_run_metro2 *plan, struct tl_why *why)
{
    size_t tried = 0;

    for (const struct tl_run_server *at = plan->server; at < plan->server + TL_RUN_SERVERS; at++) {
        struct session s;
        struct tl_buf names;
        enum tl_status status;

        if (at->url == NULL)
            continue;
        status = session_open(&s, at, why);
        if (status != TL_OK)
            return status;
        status = tl_sftp_list(&s.sftp, false, &names, why);
        tl_mem_free(names.ptr);
        session_close(&s);
        if (status != TL_OK && status != TL_ERR_DENIED) /* a folder for uploads may be unreadable */
            return tl_why_wrap(why, status, "%s", at->url);
        tried++;
    }
    return tried > 0 ? TL_OK : tl_why_set(why, TL_ERR_USAGE, "first save a server");
}
