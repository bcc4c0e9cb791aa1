/* The commands `send`, `send check` and `send templates`. */
#include "office.h"

#include "mail/domain_check.h"

#include "gate/gate.h"
#include "messages/envelope.h"
#include "workspace/machines.h"
#include "workspace/turns.h"

#include "tl/connections.h"
#include "tl/dry_run.h"
#include "tl/requests.h"

#include "tl/assistant.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

/* The lock is on the folder itself, so it leaves no file and needs no right to write. */
static enum tl_status take_turn(const char *folder, int *fd, struct tl_why *why)
{
    *fd = open(folder[0] != '\0' ? folder : "/", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*fd < 0)
        return tl_why_set(why, TL_ERR_IO, "cannot open '%s': %s", folder, strerror(errno));
    if (flock(*fd, LOCK_EX | LOCK_NB) == 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_FULL, "another pass is sending, and uses '%s'", folder);
}

/* Settings in two folders can name one folder of letters, where each pass would take the other's
 * batch for the remains of a crash.  A folder that cannot be made gets no batch. */
static enum tl_status take_letters_turn(const struct tl_send_settings *settings, int turn, int *fd,
                                        struct tl_why *why)
{
    const char *folder = settings->letters.folder;
    struct stat locked;
    struct stat about;

    if (folder == NULL || (settings->live && tl_dir_make(folder, TL_FILE_SECRET, NULL) != TL_OK) ||
        stat(folder, &about) != 0 || !S_ISDIR(about.st_mode) ||
        (fstat(turn, &locked) == 0 && locked.st_dev == about.st_dev &&
         locked.st_ino == about.st_ino))
        return TL_OK;
    return take_turn(folder, fd, why);
}

/* A pass takes what another has under way for the remains of a crash, also on another machine. */
static enum tl_status take_machines_turn(struct tl_workspace *ws, struct tl_customer_turns *turns,
                                         struct tl_why *why)
{
    struct tl_customer_turn turn;
    const enum tl_status status =
        tl_workspace_has_server(ws)
            ? tl_turn_take(&turn, turns, ws, (struct tl_turn_name){"send", NULL},
                           ws->config.timeout_ms, why)
            : TL_OK;

    return status == TL_ERR_CONFLICT ? tl_why_set(why, TL_ERR_FULL, "another pass is sending")
                                     : status;
}

static bool is_stopped(struct tl_office *office)
{
    const uint32_t switches = 1u << TL_CAUSE_STOPPED | 1u << TL_CAUSE_ALL_STOPPED;
    struct tl_gate_verdict verdict;
    struct tl_gate gate;

    return tl_gate_open(&gate, office->ws, NULL, &(struct tl_why){0}) == TL_OK &&
           tl_gate_check(&gate, TL_GATE_SEND | TL_GATE_NOTIFY, NULL, &verdict) &&
           (verdict.causes & switches) != 0;
}

/* The batch is ended whatever the pass did, because its letters are claimed.  They have not left
 * yet, so the switch holds them too.  After a failure, the journal may have a letter that the batch
 * lacks. */
static enum tl_status send_all(struct tl_office *office, struct tl_send_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_why after = {0};
    const enum tl_status status = tl_messages_send(office->ws, request, sink, why);
    const bool lettered = office->batched > 0;
    const bool failed = status != TL_OK && status != TL_ERR_PARTIAL;
    const bool stopped = lettered && office->batch != NULL && is_stopped(office);
    enum tl_status ended = stopped || (failed && office->letter_pending)
                               ? tl_office_batch_cancel(office, &after)
                               : tl_office_batch_end(office, &after);

    if (stopped)
        tl_warning("sending was stopped, so the %u letters of the batch %s were not written",
                   (unsigned)office->batched, office->batch_name);
    if (failed)
        return status;
    if (ended == TL_OK && lettered)
        ended = tl_messages_record(office->ws, &after);
    if (ended == TL_OK)
        return status;
    *why = after;
    return ended;
}

/* The sentences that the request points to. */
struct findings {
    struct tl_why unread;
    struct tl_why unrecorded;
    struct tl_why other_settings;
};

/* An unread mailbox, or a request that waits for the ledger, may hold an opt-out or a dispute. */
static void read_first(struct tl_office *office, struct tl_send_request *request,
                       struct findings *found)
{
    if (tl_office_collect(office, &found->unread) != TL_OK ||
        tl_requests_catch_up(office->ws, &found->unread) != TL_OK)
        request->unread = found->unread.text;
    else if (request->hold == NULL &&
             tl_connect_recheck(office->ws, NULL, &found->unrecorded) != TL_OK)
        request->unrecorded = found->unrecorded.text;
    /* Its deadline runs whatever holds the messages, and staff may soon close the reply. */
    if (!request->dry_run)
        tl_privacy_replies_record(office->ws);
}

/* The pass may have other settings than the member's routine, with a folder of their own. */
static void check_settings(struct tl_office *office, struct tl_send_request *request,
                           struct findings *found)
{
    struct tl_records *records;

    /* The pass itself reports a failure. */
    (void)(tl_workspace_records(office->ws, &records, NULL) == TL_OK);
    if (request->unrecorded == NULL &&
        tl_machines_settings_hold(office->ws, &office->settings.fields, &found->unrecorded))
        request->unrecorded = found->unrecorded.text;
    if (tl_machines_copy_differs(office->ws, &found->other_settings))
        request->other_settings = found->other_settings.text;
}

static enum tl_status pass(struct tl_office *office, struct tl_send_request *request,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_send_settings *settings = &office->settings;
    struct findings found = {0};
    enum tl_status status = TL_OK;
    struct tl_customer_turns *turns = tl_turns_new();
    int turn = -1;
    int letters_turn = -1;

    settings->live = settings->live && !request->dry_run;
    request->mode = !settings->live                  ? TL_SEND_LIST
                    : settings->test_address != NULL ? TL_SEND_TEST
                                                     : TL_SEND_LIVE;
    request->rules = settings->rules;
    request->rules.name = settings->sender.name;
    request->carrier = tl_office_carrier(office);
    request->helper = &tl_assistant;
    request->stamp = settings->stamp;
    if (!request->dry_run)
        status = take_turn(settings->fields.folder, &turn, why);
    if (status == TL_OK && !request->dry_run)
        status = take_letters_turn(settings, turn, &letters_turn, why);
    if (status == TL_OK && !request->dry_run)
        status = take_machines_turn(office->ws, turns, why);
    if (status == TL_OK && !request->dry_run) {
        read_first(office, request, &found);
        status = tl_office_batches_recover(office, why);
    }
    if (status == TL_OK && !request->dry_run)
        status = tl_envelope_note_folder(
            office->ws, settings->email.attach == TL_ATTACH_INVOICES ? settings->invoices : NULL,
            why);
    if (status == TL_OK)
        check_settings(office, request, &found);
    if (status == TL_OK)
        status = send_all(office, request, sink, why);
    request->unread = request->unrecorded = request->other_settings = NULL;
    tl_turns_free(turns);
    if (letters_turn >= 0)
        (void)close(letters_turn);
    if (turn >= 0)
        (void)close(turn);
    return status;
}

/* A table is printed only once it is whole, which takes minutes for a long list. */
static enum tl_status show_sample(struct tl_call *call, struct tl_office *office,
                                  const struct tl_send_request *whole, struct tl_why *why)
{
    struct tl_send_request request = {.dry_run = true, .sample = TL_SAMPLE_CUSTOMERS};
    struct tl_sink *sink;
    enum tl_status status;

    if (call->out.format != TL_OUT_TABLE || whole->sample > 0 || whole->unattended ||
        (office->settings.live && !whole->dry_run) || !tl_dry_run_is_long(office->ws))
        return TL_OK;
    tl_note("Many messages are due. Here are some; the whole list follows.");
    sink = tl_out_sink(&call->out);
    status = pass(office, &request, sink, why);
    tl_sink_free(sink);
    return status;
}

static enum tl_status check_arguments(const struct tl_call *call)
{
    (void)tl_opt_value(&call->args, "config");
    return tl_opt_all_read(&call->args);
}

enum tl_status tl_send_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_send_request request = {
        .dry_run = tl_opt_given(&call->args, "dry-run"),
        .unattended = tl_opt_given(&call->args, "unattended"),
        .accept_volume = tl_opt_given(&call->args, "accept-volume"),
        .hold = tl_opt_value(&call->args, "hold"),
        .sample = tl_opt_given(&call->args, "sample") ? TL_SAMPLE_CUSTOMERS : 0};
    struct tl_office office;
    enum tl_status status = check_arguments(call);

    if (status != TL_OK)
        return status;
    status = tl_office_open(&office, call, true, why);
    if (status == TL_OK && request.sample > 0 && !request.dry_run)
        status = tl_why_field(why, TL_ERR_USAGE, "sample", "only a dry run can take a sample");
    if (status == TL_OK)
        status = show_sample(call, &office, &request, why);
    if (status == TL_OK)
        status = pass(&office, &request, call->sink, why);
    tl_office_close(&office);
    return status;
}

static void describe(const struct tl_send_settings *settings)
{
    const struct tl_send_rules *rules = &settings->rules;
    char ways[80] = "";

    for (uint32_t i = 0; i < rules->reminder_count; i++)
        TL_FORMAT_INTO(ways + strlen(ways), sizeof ways - strlen(ways), "%s%s",
                       i > 0 ? ", else by " : "by ", tl_ways[rules->reminders[i]].word);
    tl_note("The settings and templates are valid.");
    tl_note("Reminders go out %s.", ways[0] != '\0' ? ways : "by no channel");
    tl_note("Demands, offers and notices %s.",
            rules->letters ? "go out as letters" : "stay for staff");
    tl_note("Calls %s.", rules->voice ? "are made by recording" : "stay for staff");
    tl_note("%s", !settings->live                  ? "Sending is not live."
                  : settings->test_address != NULL ? "Everything goes to the test address."
                                                   : "Sending is live.");
    if (settings->email.from != NULL && settings->email.mailbox == NULL)
        tl_warning("no mailbox is set, so your staff must enter every opt-out, and bounces and "
                   "replies stop no reminders");
}

static void warn_of(void *host, const char *finding)
{
    (void)host;
    tl_warning("%s", finding);
}

enum tl_status tl_send_check_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_office office;
    enum tl_status status = check_arguments(call);

    if (status != TL_OK)
        return status;
    status = tl_office_open(&office, call, true, why);
    if (status == TL_OK && office.settings.email.from != NULL)
        status = tl_smtp_new(&office.smtp, &office.settings.email, why);
    if (status == TL_OK && office.smtp != NULL)
        status = tl_smtp_check(office.smtp, why);
    if (status == TL_OK && office.smtp != NULL) {
        tl_domain_check(&office.settings.email, &(struct tl_finding_taker){warn_of, NULL});
        status = tl_office_test_email(&office, why);
    }
    if (status == TL_OK)
        status = tl_office_collect(&office, why);
    if (status == TL_OK && office.folders.text[0] != '\0')
        tl_note("Replies are read from these folders: %s.", office.folders.text);
    if (status == TL_OK)
        describe(&office.settings);
    tl_office_close(&office);
    return status;
}

enum tl_status tl_send_templates_act(struct tl_call *call, struct tl_why *why)
{
    size_t written = 0;
    size_t kept = 0;
    const enum tl_status status = tl_wording_export(call->args.word[0], &written, &kept, why);

    if (status == TL_OK)
        tl_note("%zu files written, and %zu left as they were. To use them, name the folder as "
                "'templates' in send.yaml.",
                written, kept);
    return status;
}
