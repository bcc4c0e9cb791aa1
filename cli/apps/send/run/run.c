/* The loop of `tally run`: one at a time for a member, with fresh settings in each round. */
#define _DEFAULT_SOURCE /* initgroups */

#include "run.h"

#include "changes.h"
#include "private.h"
#include "probes.h"

#include "actions/erasure_files.h"
#include "base/mem.h"
#include "base/path.h"
#include "base/sibling.h"
#include "base/tree.h"
#include "call/owner.h"
#include "drop_folder/drop_folder.h"
#include "gate/sources.h"
#include "import/entries_follow.h"
#include "intake/encoding.h"
#include "members/rotation.h"
#include "members/routine_status.h"
#include "messages/allowance.h"
#include "office_settings/alerts.h"
#include "pipeline/step_holds.h"
#include "post/waiting.h"
#include "records/items.h"
#include "records/outside_clock.h"
#include "result/emit.h"
#include "setup/settings_text.h"
#include "uploads/dropped_relay.h"
#include "workspace/bureau_work.h"
#include "workspace/machines.h"
#include "workspace/outgoing_guard.h"
#include "workspace/turns.h"

#include "tl/clock.h"
#include "tl/staff.h"
#include "tl/write_off.h"

#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define LOCK_TRIES     15
#define BROKEN_WAIT_S  30
#define BEGUN_WITHIN_S 600
#define ONCE_WITHIN_S  (25 * 3600) /* a timer may start it only once a day */
#define NEW_FILES_RUNS 3
#define BELL_EVERY_MS  200u
#define UNMATCHED_HOLD "people are not matched yet"

struct loaded {
    struct tl_send_settings settings;
    struct tl_run_plan plan;
};

struct routine {
    uint32_t room_s; /* until email that waits for the server's limit may go, or 0 */
    bool held;       /* by a file of this machine, when the last round ended */
    bool shared;     /* the records are on a server */
    pid_t follower;  /* private.h */
    struct tl_shipper shipper;
    struct tl_learner learner;
    struct tl_probe_timer probes;
    struct tl_call *call;
    struct tl_round round;
    struct loaded *loaded; /* the last settings that were sound; or NULL */
    const char *own_zone;  /* TZ at the start, or NULL */
    char config[TL_PATH_MAX];
    char dir[TL_PATH_MAX];
    char tally[TL_PATH_MAX];
    char pages[TL_STAFF_URL_TEXT];
    char first_admin[TL_ALERT_ADDRESS];
    char bell[TL_PATH_MAX + sizeof TL_CHANGES_BELL]; /* empty: the records are elsewhere */
    struct tl_workspace *ws;                         /* of round.records */
};

/* ---- before the first round ---- */

static void cut_last(char *path)
{
    char *slash = strrchr(path, '/');

    slash[slash == path] = '\0';
}

/* Staff can make the first settings on the pages, if the routine is there to write them. */
static bool may_lack_settings(const struct routine *r)
{
    const struct tl_args *args = &r->call->args;

    return r->bell[0] != '\0' && !tl_opt_given(args, "config") && !tl_opt_given(args, "summary") &&
           (!r->round.once || tl_file_exists(r->bell));
}

/* The member's directory holds its records.  A client on another machine has only its settings. */
static enum tl_status places_find(struct routine *r, struct tl_why *why)
{
    struct tl_workspace *ws = r->call->ws;
    char named[TL_PATH_MAX];
    enum tl_status status = tl_send_settings_path(named, r->call, why);

    if (status == TL_OK)
        status = tl_path_whole(r->config, named, why);
    if (status == TL_OK)
        status = tl_workspace_place(ws, why);
    if (status == TL_OK)
        status = tl_path_whole(r->dir, ws->place.folder[0] != '\0' ? ws->place.folder : named, why);
    if (status != TL_OK)
        return status;
    cut_last(r->dir);
    if (ws->place.folder[0] != '\0')
        TL_FORMAT(r->bell, "%s/" TL_CHANGES_BELL, ws->place.folder);
    if (!tl_file_exists(r->config) && !may_lack_settings(r))
        return tl_why_field(why, TL_ERR_USAGE, "config", "there are no settings in '%s'",
                            r->config);
    if (!tl_sibling_path(r->tally, "tally"))
        return tl_why_errno(why, TL_ERR_IO, "cannot find the program 'tally'");
    return TL_OK;
}

/* For good, so that no child is root either. */
static enum tl_status become_owner(struct routine *r, struct tl_why *why)
{
    const struct passwd *user;
    struct tl_owner owner;

    tl_owner_of(&owner, r->dir);
    if (!owner.other)
        return TL_OK;
    user = getpwuid(owner.user);
    if ((user != NULL ? initgroups(user->pw_name, owner.group) : setgroups(1, &owner.group)) != 0 ||
        setgid(owner.group) != 0 || setuid(owner.user) != 0 ||
        setenv("HOME", user != NULL ? user->pw_dir : r->dir, 1) != 0 ||
        unsetenv("XDG_DATA_HOME") != 0 || unsetenv("XDG_CONFIG_HOME") != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot work as user %ld", (long)owner.user);
    return TL_OK;
}

/* Children keep to this member, whatever context is chosen later.  A database's address may hold a
 * password, so none of this goes into their arguments. */
static enum tl_status context_hand_on(const struct tl_workspace_config *config, struct tl_why *why)
{
    const char *const values[][2] = {{"TALLY_CONTEXT", ""},
                                     {"TALLY_NODE", config->node},
                                     {"TALLY_GENESIS", config->genesis},
                                     {"TALLY_KEY", config->key},
                                     {"TALLY_EPOCHS", config->epochs},
                                     {"TALLY_BOOK", config->book},
                                     {"TALLY_RECORDS", config->records},
                                     {"TALLY_ENCODING", tl_encoding_named(NULL)}};
    char seconds[16];

    for (size_t i = 0; i < TL_COUNT(values); i++)
        if ((values[i][1] != NULL ? setenv(values[i][0], values[i][1], 1)
                                  : unsetenv(values[i][0])) != 0)
            return tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot set %s", values[i][0]);
    TL_FORMAT(seconds, "%u", config->timeout_ms / 1000u);
    if (setenv("TALLY_TIMEOUT", seconds, 1) != 0)
        return tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot set TALLY_TIMEOUT");
    return TL_OK;
}

/* The child of a routine that was killed holds the lock for a moment longer. */
static enum tl_status lock_take(const struct routine *r, struct tl_dirlock *lock,
                                struct tl_why *why)
{
    enum tl_status status;
    TL_PATH(path, r->dir, "run");

    status = tl_dir_make(path, TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = tl_dir_lock(lock, path, why);
    for (int i = 0; i < LOCK_TRIES && status == TL_ERR_CONFLICT; i++) {
        tl_stop_wait(100);
        status = tl_dir_lock(lock, path, why);
    }
    if (status == TL_ERR_CONFLICT)
        return tl_why_wrap(why, status, "the routine of this member is running already");
    if (status == TL_OK)
        *why = (struct tl_why){0};
    return status;
}

/* ---- a round ---- */

static void loaded_free(struct loaded *loaded)
{
    if (loaded != NULL)
        tl_send_settings_close(&loaded->settings);
    tl_mem_free(loaded);
}

static enum tl_status load(struct routine *r, struct tl_why *why)
{
    struct loaded *fresh = tl_mem_new(1, sizeof *fresh);
    struct tl_fields *fields = &fresh->settings.fields;
    enum tl_status status = tl_send_settings_open(&fresh->settings, r->config, why);

    if (status == TL_OK)
        tl_run_plan_read(&fresh->plan, fields);
    if (status == TL_OK && fields->status != TL_OK) {
        *why = fields->why;
        status = fields->status;
    }
    if (status != TL_OK) {
        loaded_free(fresh);
        return status;
    }
    tl_backup_defaults_fill(&fresh->plan, r->dir);
    loaded_free(r->loaded);
    r->loaded = fresh;
    r->round.settings = &fresh->settings;
    r->round.plan = &fresh->plan;
    /* An edit may have removed the zone. */
    (void)(r->own_zone != NULL ? setenv("TZ", r->own_zone, 1) : unsetenv("TZ"));
    tzset();
    tl_own_zone_use(tl_send_settings_zone(&fresh->settings, r->round.records));
    return TL_OK;
}

static void list_dropped(const struct tl_round *round)
{
    struct tl_why why = {0};

    if (tl_dropped_relay_publish(round->ws, round->plan->in, &why) != TL_OK)
        tl_warning("cannot list the dropped files for the pages: %s", why.text);
}

/* Closing days and matching people take time, in which a file with payments may have come.  The
 * gate sees one that is left.  False: people are not matched. */
static bool catch_up(const struct tl_round *round, bool *closed)
{
    for (int i = 0; i < NEW_FILES_RUNS; i++) {
        const bool taken = tl_job_files(round);

        *closed = tl_job_close(round);
        if (!tl_job_match(round))
            return false;
        if (!taken || !tl_job_files_are_new(round))
            break;
    }
    return true;
}

/* The gates of other programs learn the limits and the state of the folder here, and staff see
 * since when each hold applies. */
static void holds_note(const struct tl_round *round)
{
    struct tl_gate gate;
    struct tl_gate_verdict verdict;
    struct tl_why ignored = {0}; /* the round reports a failure of the records */

    if (tl_db_status(round->records->db, NULL) != TL_OK)
        return;
    (void)tl_job_files_are_new(round);
    tl_source_limits_keep(round->records, round->settings->rules.max_age);
    if (tl_gate_open(&gate, round->ws, NULL, &ignored) != TL_OK)
        return;
    tl_gate_note(&gate, false);
    if (round->ws->client == NULL)
        return;
    (void)!tl_step_holds_review(round->ws, &ignored);
    if (!tl_gate_check(&gate, TL_GATE_WRITE, NULL, &verdict) ||
        verdict.first != TL_CAUSE_LEDGER_NOT_CURRENT)
        tl_deadlines_follow(round->ws);
}

static void helper_jobs_do(const struct tl_round *round)
{
    bool closed = false;

    tl_job_alarm(round);
    tl_outside_clock_renew(round->records);
    tl_job_send(round, catch_up(round, &closed) ? NULL : UNMATCHED_HOLD);
    tl_job_alarm(round);
    tl_job_fault_alarm(round);
    tl_erasure_files_follow(round->ws, round->config);
}

static void jobs_do(const struct tl_round *round, struct tl_learner *learner)
{
    bool closed = false;
    bool matched;

    tl_job_alarm(round); /* one from the portal must not wait for the other jobs */
    (void)tl_waiting_entries_resend(round->ws, &(struct tl_why){0}); /* or their holds stand */
    tl_job_report_notices(round);
    /* The portal's key cannot correct a list's figure, and the day must not close before that. */
    if (tl_db_status(round->records->db, NULL) == TL_OK)
        tl_books_follow(round->ws);
    tl_job_books(round);
    matched = catch_up(round, &closed);
    list_dropped(round);
    holds_note(round);
    tl_job_removed_members(round);
    tl_job_send(round, matched ? NULL : UNMATCHED_HOLD);
    tl_job_alarm(round);
    if (matched && closed) {
        tl_job_debits(round);
        tl_files_copy_keep(round);
        tl_job_metro2(round);
        tl_job_referrals(round);
    }
    tl_job_tradelines(round);
    tl_job_payment_notes(round);
    if (matched)
        tl_job_experiments(round, closed && !tl_round_is_held(round, TL_GATE_TAKE));
    tl_job_fault_alarm(round);
    tl_job_disputes(round);
    tl_job_retention(round);
    tl_erasure_files_follow(round->ws, round->config);
    tl_job_witnesses(round);
    tl_job_reporting(round);
    tl_job_backup(round);
    tl_job_learn(round, learner);
    tl_job_bands(round);
    if (closed)
        tl_job_collectors(round);
    if (matched)
        tl_job_crm(round);
}

/* `tally key rotate` may have been ended while it waited for the other members. */
static void rotation_follow(const struct tl_round *round)
{
    static const char job[] = "new keys";
    struct tl_why why = {0};
    bool waits;

    if (tl_rotation_follow(&round->ws->config, round->dir, &waits, &why) == TL_OK)
        tl_round_drop(round, job);
    else
        tl_round_fail(round, job, "tally key rotate", "cannot finish replacing the keys: %s",
                      why.text);
}

/* A member that is only a credit bureau has no debts, and writes to nobody but its staff. */
static void bureau_jobs_do(const struct tl_round *round)
{
    (void)tl_waiting_entries_resend(round->ws, &(struct tl_why){0});
    (void)tl_job_files(round);
    (void)tl_job_close(round);
    tl_job_removed_members(round);
    tl_job_tradelines(round);
    tl_job_disputes(round);
    tl_job_retention(round);
    tl_erasure_files_follow(round->ws, round->config);
    tl_job_witnesses(round);
    tl_job_reporting(round);
    tl_job_backup(round);
}

static enum tl_status problems_show(const struct routine *r, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("line", "problem", PROSE, .in = TL_IN_TABLE),
        TL_COLUMN("job", "job", WORD, .in = TL_IN_DATA),
        TL_COLUMN("at_s", "time", NUMBER, .in = TL_IN_DATA),
        TL_COLUMN("failed", "failed", FLAG, .in = TL_IN_DATA),
        TL_COLUMN("text", "problem", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("command", "command", TEXT, .in = TL_IN_DATA),
        TL_COLUMN_END};
    struct tl_shape shape = {
        "run",
        "What needs a person",
        {{.key = "problems", .list = true, .empty = "every job is done", .columns = columns},
         {.key = "holds", .list = true, .columns = tl_holds_shape.section[0].columns}}};
    struct tl_json *rows = tl_routine_problems(r->round.records);
    struct tl_json *holds;
    const size_t count = tl_json_count(rows);
    enum tl_status status;

    for (size_t i = 0; i < count; i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(rows, i));
        char text[TL_PROBLEM_TEXT];

        tl_json_set_str(row, "line", tl_routine_problem_text(text, row));
        tl_json_free(row);
    }
    if (tl_holds_read(r->ws, &holds, &(struct tl_why){0}) != TL_OK || tl_json_count(holds) > 0)
        shape.section[0].empty = "no job has failed";
    status = tl_emit(r->call->sink, &shape, (struct tl_json *const[]){rows, holds}, why);
    return status == TL_OK && count > 0 ? TL_ERR_PARTIAL : status;
}

static uint32_t pause_s(const struct routine *r)
{
    const uint32_t usual_s = r->loaded != NULL ? r->loaded->plan.every_s : BROKEN_WAIT_S;

    return r->room_s != 0 && r->room_s < usual_s ? r->room_s : usual_s;
}

static bool bell_has_rung(const struct routine *r)
{
    return r->bell[0] != '\0' && unlink(r->bell) == 0;
}

static enum tl_status reload(void *routine, struct tl_why *why)
{
    return load(routine, why);
}

/* Where emails to the staff go, and what they link to. */
static void staff_find(struct routine *r)
{
    struct tl_run_plan *plan = r->loaded != NULL ? &r->loaded->plan : NULL;
    struct tl_why ignored = {0};

    if (tl_staff_url(r->ws, r->pages, &ignored) != TL_OK)
        TL_FORMAT(r->pages, "http://" TL_STAFF_LISTEN);
    if (plan == NULL || plan->staff_named || r->loaded->settings.email.from == NULL)
        return;
    plan->staff[0] = r->first_admin;
    plan->staff_count = tl_alerts_default(r->ws, r->first_admin);
}

/* The other routine reports on the settings, and writes the summary. */
static enum tl_status help(struct routine *r, struct tl_why *broken)
{
    const enum tl_status loaded = load(r, broken);

    tl_round_begin(&r->round);
    staff_find(r);
    if (loaded != TL_OK) {
        tl_warning("the routine waits for sound settings: %s", broken->text);
    } else if (tl_machines_settings_differ(r->ws, r->config, broken)) {
        tl_warning("this machine sends nothing: %s", broken->text);
        (void)tl_job_files(&r->round); /* a file that waits would hold every machine */
        return TL_ERR_PARTIAL;
    } else if (tl_member_is_bureau(r->ws)) {
        tl_erasure_files_follow(r->ws, r->config);
    } else {
        helper_jobs_do(&r->round);
    }
    return loaded;
}

/* A broken edit may have meant to stop something, so only the summary goes on, by the last sound
 * settings. */
static enum tl_status lead(struct routine *r, struct tl_why *broken)
{
    struct tl_round *round = &r->round;
    enum tl_status loaded;

    (void)bell_has_rung(r);
    tl_clock_jump_note(round->records);
    /* A page that has this round's settings must not call the routine stopped. */
    tl_round_pulse(round, BEGUN_WITHIN_S);
    loaded = tl_job_changes(&(struct tl_changes_host){round, r->ws, reload, r}, broken);
    tl_machines_home_note(r->ws, r->config);
    tl_items_expire(round->records);
    tl_follower_keep(&r->follower, round, r->ws);
    tl_round_begin(round);
    rotation_follow(round);
    staff_find(r);
    if (loaded == TL_OK) {
        tl_round_drop(round, TL_JOB_SETTINGS);
        tl_backup_state_note(round);
        tl_job_destination(round, &r->shipper);
        if (tl_member_is_bureau(round->ws))
            bureau_jobs_do(round);
        else
            jobs_do(round, &r->learner);
        if (round->once) /* after the jobs, so that their work leaves too */
            tl_job_shipping(round, &r->shipper);
        tl_backup_state_note(round);
    } else {
        tl_round_fail(round, TL_JOB_SETTINGS, NULL, "the routine waits for sound settings: %s",
                      broken->text);
    }
    if (r->loaded != NULL) {
        tl_job_stops(round);
        tl_job_summary(round);
    }
    if (!round->once)
        tl_job_probes(round, &r->probes);
    return loaded;
}

/* While it waits, the other machine must know of the files that this one has yet to take. */
static enum tl_status turn_take(struct routine *r, struct tl_customer_turns *turns,
                                struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + r->ws->config.timeout_ms;
    struct tl_customer_turn turn;
    enum tl_status status;

    if (r->loaded != NULL || load(r, &(struct tl_why){0}) == TL_OK)
        (void)tl_job_files_are_new(&r->round);
    do
        status = tl_turn_take(&turn, turns, r->ws, (struct tl_turn_name){"routine", NULL},
                              BELL_EVERY_MS, why);
    while (status == TL_ERR_CONFLICT && !tl_stop_asked() && tl_clock_mono_ms() < until_ms);
    return status == TL_ERR_CONFLICT
               ? tl_why_set(why, TL_ERR_FULL, "the routine on another machine is doing its round")
               : status;
}

/* Other machines learn of such a file only in this one's next round. */
static bool has_shared_hold(const struct routine *r)
{
    return r->shared && r->loaded != NULL &&
           tl_inbox_holds(r->loaded->plan.in, &(struct tl_why){0});
}

static enum tl_status round_do(struct routine *r, struct tl_why *why)
{
    struct tl_round *round = &r->round;
    struct tl_customer_turns *turns = tl_turns_new();
    struct tl_why broken = {0};
    enum tl_status status = r->shared ? turn_take(r, turns, why) : TL_OK;
    enum tl_status loaded = TL_OK;

    if (status == TL_OK)
        loaded = round->helps ? help(r, &broken) : lead(r, &broken);
    tl_turns_free(turns);
    if (status != TL_OK)
        return status;
    r->held = has_shared_hold(r);
    if (r->held) /* it may have come after this round's last look */
        (void)tl_machines_files_hold(r->ws, r->loaded->plan.in, &(struct tl_why){0});
    r->room_s = tl_allowance_pause_s(round->records);
    tl_round_pulse(round, round->once ? ONCE_WITHIN_S : pause_s(r));
    status = tl_db_status(round->records->db, why);
    if (status != TL_OK || !round->once)
        return status;
    if (tl_stop_asked())
        return tl_why_set(why, TL_ERR_TIMEOUT, "the round was stopped before its end");
    *why = broken;
    return loaded == TL_OK ? problems_show(r, why) : loaded;
}

static enum tl_status stop_note(struct routine *r, struct tl_why *why)
{
    tl_round_pulse(&r->round, 0);
    return tl_db_status(r->round.records->db, why);
}

static enum tl_status summary_print(struct routine *r, struct tl_why *why)
{
    struct tl_summary summary;
    const enum tl_status status = load(r, why);

    if (status != TL_OK)
        return status;
    tl_round_begin(&r->round);
    staff_find(r);
    tl_summary_write(&summary, &r->round);
    (void)fputs(summary.text, stdout);
    tl_mem_free(summary.text);
    return tl_db_status(r->round.records->db, why);
}

/* The records are opened anew each time, because they can be restored or moved meanwhile. */
static enum tl_status with_records(struct routine *r,
                                   enum tl_status (*act)(struct routine *r, struct tl_why *why),
                                   struct tl_why *why)
{
    struct tl_workspace_config config = r->call->ws->config;
    const char *data_dir = config.data_dir;
    struct tl_workspace *ws;
    enum tl_status status;

    config.data_dir = NULL; /* only the node says where the records are, not this user's memory */
    ws = tl_workspace_new(&config);
    status = tl_workspace_records_examine(ws, why);
    if (status != TL_OK && !ws->place.exists && config.records == NULL && !r->round.once)
        (void)tl_why_set(why, status,
                         "the routine waits: the node has not said where the member's records are; "
                         "see `tally status`");
    if (status == TL_OK)
        status = tl_workspace_records(ws, &r->round.records, why);
    r->ws = r->round.ws = ws;
    r->shared = status == TL_OK && tl_db_is_far(r->round.records->db);
    if (r->shared && tl_machines_node_is_elsewhere(ws) &&
        data_dir != NULL) /* for its reporting database */
        ws->config.data_dir = tl_mem_copy(data_dir, strlen(data_dir));
    r->round.helps = r->shared && !tl_machines_may_lead(ws, r->config);
    if (status == TL_OK)
        status = act(r, why);
    r->ws = r->round.ws = NULL;
    r->round.records = NULL;
    tl_workspace_free(ws);
    return status;
}

/* A new key is a new file. */
static ino_t key_file(const struct routine *r)
{
    struct stat info;

    return stat(r->call->ws->config.key, &info) == 0 ? info.st_ino : 0;
}

/* `key` is the key's file when the last round began. */
static void rest(struct routine *r, ino_t key)
{
    const uint64_t until_ms = tl_clock_mono_ms() + (uint64_t)pause_s(r) * 1000u;

    while (!tl_stop_asked() && tl_clock_mono_ms() < until_ms && !bell_has_rung(r) &&
           key_file(r) == key && !tl_follower_has_ended(&r->follower) &&
           (r->held || !has_shared_hold(r)))
        tl_stop_wait(BELL_EVERY_MS);
}

static enum tl_status loop(struct routine *r, struct tl_why *why)
{
    tl_note("the routine of '%s' has started, with the settings in '%s'", r->round.member,
            r->config);
    while (!tl_stop_asked()) {
        const ino_t key = key_file(r);
        struct tl_why failure = {0};

        if (with_records(r, round_do, &failure) != TL_OK) {
            tl_warning("%s", failure.text);
            r->held = has_shared_hold(r);
        }
        rest(r, key);
    }
    return with_records(r, stop_note, why);
}

static enum tl_status locked(struct routine *r, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    enum tl_status status;

    tl_stop_listen();
    status = lock_take(r, &lock, why);
    if (status != TL_OK)
        return status;
    r->round.lock_fd = lock.fd;
    status = r->round.once ? with_records(r, round_do, why) : loop(r, why);
    tl_dir_unlock(&lock);
    return status;
}

static enum tl_status check(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("settings", "settings", TEXT),
                                               TL_COLUMN("live", "sends messages", FLAG),
                                               TL_COLUMN_END};
    static const struct tl_shape shape = {"run.check", "Settings", {{.columns = columns}}};
    struct routine r = {.call = call};
    struct tl_json *row;
    enum tl_status status = tl_send_settings_path(r.config, call, why);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = load(&r, why);
    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_STR("settings", r.config), TL_BOOL("live", r.loaded->settings.live));
    loaded_free(r.loaded);
    return tl_emit(call->sink, &shape, &row, why);
}

static enum tl_status work(struct tl_call *call, struct tl_why *why)
{
    struct routine r = {.call = call, .own_zone = getenv("TZ")};
    const bool summary = tl_opt_given(&call->args, "summary");
    enum tl_status status;

    r.round = (struct tl_round){.config = r.config,
                                .dir = r.dir,
                                .tally = r.tally,
                                .pages = r.pages,
                                .member = call->ws->key.member,
                                .lock_fd = -1,
                                .once = !summary && tl_opt_given(&call->args, "once")};
    status = places_find(&r, why);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK && summary && call->out.format != TL_OUT_TABLE)
        status =
            tl_why_set(why, TL_ERR_USAGE, "the summary is plain text, without --json or --csv");
    if (status == TL_OK)
        status = become_owner(&r, why);
    if (status == TL_OK)
        status = context_hand_on(&call->ws->config, why);
    if (status == TL_OK)
        status = summary ? with_records(&r, summary_print, why) : locked(&r, why);
    loaded_free(r.loaded);
    return status;
}

enum tl_status tl_run_act(struct tl_call *call, struct tl_why *why)
{
    return tl_opt_given(&call->args, "check") ? check(call, why) : work(call, why);
}
