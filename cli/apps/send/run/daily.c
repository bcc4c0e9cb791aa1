/* The jobs that are one command each: closing days, matching people, sending and debits. */
#include "private.h"

#include "referral/referral.h"

#include "base/today.h"
#include "debits/notes.h"
#include "records/kept_files.h"

#include "tl/entry.h"

#define REST_S 3600

bool tl_job_rests(const struct tl_round *round, const struct tl_routine_job *job)
{
    const int64_t age_s = tl_now_s() - job->at_s;

    return !round->once && job->state == TL_ROUTINE_FAILED && age_s >= 0 && age_s < REST_S;
}

/* Not "after the last day": a clock that was once far ahead must not silence a job. */
bool tl_job_is_due(const struct tl_round *round, const char *name, uint32_t hour,
                   struct tl_routine_job *job)
{
    tl_routine_job_read(round->records, name, job);
    if (job->period == round->today)
        return false;
    return round->hour >= (int32_t)hour || (job->period > 0 && job->period < round->today - 1);
}

/* Keeps the result of a job that is done once a day, and frees it. */
static bool day_ends(const struct tl_round *round, const char *name, const char *what,
                     struct tl_run_result *result)
{
    const bool whole = tl_result_is_whole(result);
    struct tl_routine_job job = {.period = round->today};

    if (whole && result->child.code != 0) {
        job.state = TL_ROUTINE_PERSON;
        tl_run_append(job.text, "the contract denied or flagged entries of this command");
        tl_run_append(job.command, "%s", result->typed);
    }
    if (whole)
        tl_round_keep(round, name, &job);
    else
        tl_round_failed(round, name, what, result);
    tl_result_free(result);
    return whole;
}

/* East of the ledger's offset, yesterday ends for the ledger during our own day. */
static bool closes_later_today(const struct tl_round *round, const struct tl_run_result *result)
{
    int64_t at_s;

    return tl_result_is_whole(result) &&
           tl_json_number(tl_json_get(result->child.result, "next_close_s"), &at_s) &&
           (at_s + (int64_t)tl_local_offset_min(at_s) * 60) / 86400 <= round->today;
}

bool tl_job_close(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_run_result *result;
    struct tl_run_words words;

    if (!round->plan->close_days)
        tl_round_drop(round, TL_JOB_CLOSE);
    if (!round->plan->close_days || !tl_job_is_due(round, TL_JOB_CLOSE, 0, &job))
        return true;
    if (tl_round_is_held(round, TL_GATE_CLOSE))
        return false;
    if (round->plan->debits)
        tl_settled_debits_post(round->ws);
    words = tl_run_words_of("day close --catch-up");
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    if (!closes_later_today(round, result))
        return day_ends(round, TL_JOB_CLOSE, "cannot close the business day", result);
    tl_result_free(result);
    tl_round_done(round, TL_JOB_CLOSE, job.period);
    /* Debits wait for that close, unless no round came late enough for it yesterday. */
    return job.period != round->today - 1;
}

void tl_job_referrals(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_run_words words;

    if (!tl_job_is_due(round, TL_JOB_REFER, 0, &job) || tl_job_rests(round, &job))
        return;
    if (!tl_referrals_wait(round->ws)) {
        if (job.at_s != 0)
            tl_round_done(round, TL_JOB_REFER, round->today);
        return;
    }
    if (tl_round_is_held(round, TL_GATE_ESCALATE))
        return;
    words = tl_run_words_of("suit refer");
    (void)day_ends(round, TL_JOB_REFER, "cannot refer debts to an attorney",
                   tl_round_call(round, &words, TL_RUN_NO_ROWS));
}

void tl_job_retention(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_run_words words;

    if (!tl_kept_review_is_due(round->records, round->today) ||
        !tl_job_is_due(round, TL_JOB_RETAIN, 0, &job) || tl_job_rests(round, &job))
        return;
    words = tl_run_words_of("erasure attest --due");
    (void)day_ends(round, TL_JOB_RETAIN, "cannot end the retention of closed files",
                   tl_round_call(round, &words, TL_RUN_NO_ROWS));
}

static void see_member(void *collects, const char *list, const struct tl_json *row)
{
    const char *roles = tl_json_get_str(row, "roles");
    bool self = false;

    if (strcmp(list, "members") == 0 && tl_json_truth(tl_json_get(row, "self"), &self) && self)
        *(bool *)collects = strstr(roles, "agency") != NULL || strstr(roles, "buyer") != NULL;
}

/* New debtors are looked up as they come.  This reads all again, and adds the consortium's key. */
bool tl_job_match(const struct tl_round *round)
{
    static const char what[] = "cannot match people, so no messages go out";
    const struct tl_run_plan *plan = round->plan;
    bool needed = plan->match == TL_MATCH_ALWAYS || plan->person_key != NULL || plan->imports > 0;
    struct tl_routine_job job;
    struct tl_run_words words;
    struct tl_run_result *result;

    if (plan->match == TL_MATCH_NEVER)
        tl_round_drop(round, TL_JOB_MATCH);
    if (plan->match == TL_MATCH_NEVER || !tl_job_is_due(round, TL_JOB_MATCH, 0, &job))
        return true;
    if (!needed) {
        words = tl_run_words_of("status");
        result = tl_round_call(round, &words, (struct tl_rows_visitor){see_member, &needed});
        if (!needed)
            return day_ends(round, TL_JOB_MATCH, what, result);
        tl_result_free(result);
    }
    words = tl_run_words_of("person match");
    tl_run_option(&words, "person-key", plan->person_key);
    return day_ends(round, TL_JOB_MATCH, what, tl_round_call(round, &words, TL_RUN_NO_ROWS));
}

const struct tl_sent_kind tl_sent_kinds[TL_SENT_KINDS] = {
    {"sent emails", "emails", "email"},
    {"sent texts", "texts", "text"},
    {"sent calls", "calls", "call"},
    {"sent letters", "letters", "letter"},
    {"sent push", "push", "push notification"},
    {"sent whatsapp", "whatsapp", "WhatsApp message"}};

static void sent_count(const struct tl_round *round, const struct tl_json *counts)
{
    for (size_t i = 0; i < TL_SENT_KINDS && strcmp(tl_json_get_str(counts, "mode"), "live") == 0;
         i++) {
        struct tl_routine_job sum;

        tl_routine_job_read(round->records, tl_sent_kinds[i].row, &sum);
        sum.period += tl_json_get_int(counts, tl_sent_kinds[i].key);
        tl_routine_job_write(round->records, tl_sent_kinds[i].row, &sum);
    }
}

/* Without a name in the settings or on the letterhead, there is no message to list. */
bool tl_job_send_is_set_up(const struct tl_round *round)
{
    struct tl_sender sender = round->settings->sender;
    struct tl_json *letterhead = tl_sender_complete(&sender, round->records);
    const bool named = sender.name != NULL;

    tl_json_free(letterhead);
    return named || round->settings->live;
}

static void pass(const struct tl_round *round, const char *hold)
{
    struct tl_run_words words = tl_run_words_of("send");
    struct tl_routine_job job = {.state = TL_ROUTINE_OK};
    struct tl_run_result *result;

    tl_run_option(&words, "config", round->config);
    tl_run_option(&words, "hold", hold);
    tl_run_word(&words, "--unattended");
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    sent_count(round, result->child.result);
    if (result->child.end == TL_CHILD_EXITED &&
        result->child.code == tl_status_exit(TL_ERR_PARTIAL)) {
        const char *error = tl_result_error(result, "text");
        const char *cause = error != NULL ? error : tl_json_get_str(result->child.result, "held");

        job.state = TL_ROUTINE_PERSON;
        tl_run_append(job.text, "sending needs a person%s%s", cause[0] != '\0' ? ": " : "", cause);
        tl_run_append(job.command, "tally send status");
    }
    if (job.state == TL_ROUTINE_PERSON || tl_result_is_whole(result))
        tl_round_keep(round, TL_JOB_SEND, &job);
    else
        tl_round_failed(round, TL_JOB_SEND, "cannot send", result);
    tl_result_free(result);
}

void tl_job_send(const struct tl_round *round, const char *hold)
{
    if (tl_job_send_is_set_up(round))
        pass(round, hold);
    else
        tl_round_drop(round, TL_JOB_SEND);
}

/* ---- debits ---- */

struct daily_debit {
    const struct tl_round *round;
    int64_t waiting;
    bool held; /* one of them, at the gate */
};

static void see_debit(void *host, const char *list, const struct tl_json *row)
{
    struct daily_debit *d = host;
    const int64_t count = tl_json_get_int(row, "debits");
    char key[TL_ROUTINE_TEXT] = "";
    char text[TL_ROUTINE_TEXT] = "";
    bool is_new = false;

    d->waiting += strcmp(list, "waiting") == 0;
    d->held = d->held || tl_json_get_str(row, "cause")[0] != '\0';
    if (strcmp(list, "files") != 0 || !tl_json_truth(tl_json_get(row, "new"), &is_new) || !is_new)
        return;
    tl_run_append(key, "debits %s", tl_json_get_str(row, "file"));
    tl_run_append(text, "%" PRId64 " debit%s of ", count, tl_run_plural(count));
    tl_run_append_money(text, row, "amount_minor");
    tl_run_append(text, " in '%s'", tl_json_get_str(row, "path"));
    tl_round_tell(d->round, (struct tl_routine_event){.key = key,
                                                      .job = TL_JOB_DEBITS,
                                                      .topic = TL_ROUTINE_WENT_OUT,
                                                      .text = text});
}

/* It is the job's state and no event, so that the next run takes it back. */
static void waiting_tell(const struct daily_debit *d)
{
    struct tl_routine_job job;

    tl_routine_job_read(d->round->records, TL_JOB_DEBITS, &job);
    tl_run_append(job.text, "%sinstallments that are due and were not debited: %" PRId64,
                  job.text[0] != '\0' ? "; " : "", d->waiting);
    if (job.command[0] == '\0')
        tl_run_append(job.command, "tally bank debit --dry-run");
    job.state = TL_ROUTINE_PERSON;
    tl_round_keep(d->round, TL_JOB_DEBITS, &job);
}

static bool debits_are_due(const struct tl_round *round)
{
    const int32_t weekday = (round->today + 3) % 7; /* Monday is 0 */
    struct tl_routine_job job;

    return round->plan->debits && weekday < 5 && round->hour >= (int32_t)round->plan->debit_hour &&
           tl_job_is_due(round, TL_JOB_DEBITS, 0, &job);
}

/* A debit whose hold ends later today can still be on time. */
static void stay_due(const struct tl_round *round)
{
    struct tl_routine_job job;

    tl_routine_job_read(round->records, TL_JOB_DEBITS, &job);
    job.period = round->today - 1;
    tl_round_keep(round, TL_JOB_DEBITS, &job);
}

void tl_job_payment_notes(const struct tl_round *round)
{
    if (tl_db_status(round->records->db, NULL) != TL_OK) /* a new operation would forget it */
        return;
    tl_overtaken_note(round->ws);
    if (debits_are_due(round))
        tl_held_debits_note(round->ws);
}

/* The command itself knows what is due, what a missed day left, and what is in a file already. */
void tl_job_debits(const struct tl_round *round)
{
    struct daily_debit d = {.round = round};
    struct tl_run_words words;
    struct tl_why why = {0};

    if (!round->plan->debits)
        tl_round_drop(round, TL_JOB_DEBITS);
    if (!debits_are_due(round) || tl_round_is_held(round, TL_GATE_TAKE))
        return;
    TL_TEXT(folder, "%s/debits", round->plan->out);
    if (tl_dir_make(folder, TL_FILE_SECRET, &why) != TL_OK) {
        tl_round_fail(round, TL_JOB_DEBITS, NULL, "cannot write the debit file: %s", why.text);
        return;
    }
    words = tl_run_words_of("bank debit");
    tl_run_option(&words, "out", folder);
    if (day_ends(round, TL_JOB_DEBITS, "cannot write the debit file",
                 tl_round_call(round, &words, (struct tl_rows_visitor){see_debit, &d})) &&
        d.waiting > 0)
        waiting_tell(&d);
    if (d.held)
        stay_due(round);
}
