/* Reads from the member's records whether the routine runs, and what fails. */
#include "routine_status.h"

#include "base/among.h"
#include "base/moment.h"
#include "base/today.h"
#include "base/tree.h"
#include "gate/shipping.h"
#include "records/backup_state.h"
#include "records/channel_holds.h"
#include "records/messages.h"
#include "records/routine.h"
#include "workspace/place.h"

static bool has_settings(const struct tl_workspace *ws)
{
    char path[TL_PATH_MAX];

    return tl_workspace_routine_path(ws, path);
}

/* A routine keeps its lock in the folder `run`, beside the records. */
static bool may_have_routine(const struct tl_workspace *ws)
{
    const struct tl_workspace_place *place = &ws->place;

    if (place->folder[0] == '\0')
        return place->server[0] != '\0' && place->has_key;
    TL_TEXT(path, "%.*srun", tl_folder_len(place->folder), place->folder);
    return tl_file_exists(path) || has_settings(ws);
}

static void say(struct tl_json *row, const char *state, const char *words, const char *more)
{
    TL_TEXT(text, "%s%s", words, more);

    tl_json_set_str(row, "routine", text);
    tl_json_set_str(row, "routine_state", state);
}

static void pulse_say(struct tl_json *row, const struct tl_routine_job *pulse)
{
    char when[TL_MOMENT_TEXT];

    tl_moment_text(when, pulse->at_s, 0);
    if (pulse->at_s == 0)
        say(row, "never", "has never run: tally run", "");
    else if (pulse->period == 0)
        say(row, "stopped", "NOT RUNNING: it was stopped at ", when);
    else if (pulse->period < tl_now_s())
        say(row, "stopped", "NOT RUNNING: nothing since ", when);
    else
        say(row, "running", "last ran at ", when);
}

static void shipping_say(struct tl_json *row, struct tl_records *records)
{
    struct tl_routine_job checked;
    char when[TL_MOMENT_TEXT];

    tl_routine_job_read(records, TL_SHIPPING_CHECKED, &checked);
    tl_moment_text(when, checked.period, 0);
    if (checked.at_s != 0)
        tl_json_set_str(row, "shipped_checked", checked.period != 0 ? when : "never");
}

/* A pass that somebody typed leaves no problem of the routine. */
static void holds_add(struct tl_json *problems, struct tl_records *records)
{
    struct tl_json *holds = tl_channel_holds(records);

    TL_EACH_ITEM (hold, holds) {
        const char *text = tl_json_get_str(hold, "text");
        bool told = false;

        TL_EACH_ITEM (item, problems)
            told = told || strstr(tl_json_get_str(item, "text"), text) != NULL;
        if (told)
            continue;
        tl_json_add(problems, TL_OBJECT(TL_STR("job", "send"),
                                        TL_INT("at_s", tl_json_get_int(hold, "since_s")),
                                        TL_BOOL("failed", false), TL_STR("text", text),
                                        TL_STR("command", "tally send status")));
    }
    tl_json_free(holds);
}

/* The number of "held" says that email was closed, as it is without the sign-in.  The sender can
 * then tell nobody, so this is shown also if no routine ran the pass. */
static void closed_email_add(struct tl_records *records, struct tl_json *problems)
{
    char held[TL_WHY_MAX];

    if (tl_json_find(problems, "job", "send") != NULL)
        return;
    if (tl_sender_number(records, "held") == 0)
        return;
    tl_sender_text(records, "held", held, sizeof held);
    tl_json_add(problems,
                TL_OBJECT(TL_STR("job", "send"), TL_INT("at_s", tl_sender_number(records, "pass")),
                          TL_BOOL("failed", false), TL_STR("text", held)));
}

static void backups_say(struct tl_json *row, struct tl_records *records)
{
    static const char *const proofs[][3] = {
        {"backup_checked", TL_ROUTINE_BACKUP_CHECKED, "never"},
        {"backup_restored", TL_ROUTINE_BACKUP_RESTORED, "never: tally backup verify --help"}};
    const struct tl_backup_state state = tl_backup_state_read(records);

    for (size_t i = 0; i < TL_COUNT(proofs); i++) {
        struct tl_routine_job job;
        char when[TL_MOMENT_TEXT];

        tl_routine_job_read(records, proofs[i][1], &job);
        tl_moment_text(when, job.at_s, 0);
        if (job.at_s != 0 || state.keep > 0)
            tl_json_set_str(row, proofs[i][0], job.at_s != 0 ? when : proofs[i][2]);
    }
    tl_json_set_given(row, "backup_risk", tl_backup_risk_of(state).loss);
}

void tl_routine_status(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_routine_job pulse;
    struct tl_json *problems;
    struct tl_why why = {0};

    if (tl_workspace_place(ws, &why) != TL_OK || !may_have_routine(ws))
        return;
    if (tl_workspace_records(ws, &records, &why) != TL_OK) {
        if (has_settings(ws))
            say(row, "unknown", "unknown: ", why.text);
        return;
    }
    tl_routine_job_read(records, TL_ROUTINE_PULSE, &pulse);
    shipping_say(row, records);
    problems = tl_routine_problems(records);
    closed_email_add(records, problems);
    holds_add(problems, records);
    backups_say(row, records);
    if (tl_db_status(records->db, &why) != TL_OK) {
        say(row, "unknown", "unknown: ", why.text);
    } else if (pulse.at_s != 0 || has_settings(ws)) {
        pulse_say(row, &pulse);
        tl_json_set(row, "routine_problems", tl_json_keep(problems));
    }
    tl_json_free(problems);
}

const char *tl_routine_problem_text(char out[TL_PROBLEM_TEXT], const struct tl_json *problem)
{
    const char *command = tl_json_get_chars(problem, "command");
    bool failed = false;

    (void)tl_json_truth(tl_json_get(problem, "failed"), &failed);
    tl_shorten(out, TL_PROBLEM_TEXT, "%s: %s%s%s", failed ? "failed" : "to do",
               tl_json_get_chars(problem, "text"), command != NULL ? "\n  " : "",
               command != NULL ? command : "");
    return out;
}
