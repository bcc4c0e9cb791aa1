/* Saves the daily summary and emails it to the staff. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "messages/allowance.h"
#include "records/asks.h"
#include "records/channel_holds.h"

#include "tl/entry.h"

#define UNREAD_S      (7 * 86400)
#define ALARM_RETRY_S 3600
#define ROOM_WAIT_S   63u
#define ROOM_PULSE_S  600

static enum tl_status save(const struct tl_round *round, const struct tl_summary *summary,
                           struct tl_why *why)
{
    const enum tl_status status = tl_dir_make(round->plan->out, TL_FILE_SECRET, why);
    TL_TEXT(path, "%s/summary.txt", round->plan->out);

    return status == TL_OK ? tl_file_write(path, tl_bytes_str(summary->text), TL_FILE_SECRET, why)
                           : status;
}

static bool has_limits(const struct tl_round *round)
{
    return round->settings->email.limits.per_minute > 0 ||
           round->settings->email.limits.per_day > 0;
}

/* Steps leave room for staff, so this seldom waits, and then for no more than a minute. */
static enum tl_status room_wait(const struct tl_round *round, struct tl_why *why)
{
    const struct tl_email_limits *limits = &round->settings->email.limits;
    enum tl_email_room room = TL_ROOM_MINUTE_FULL;

    if (!has_limits(round))
        return TL_OK;
    for (unsigned i = 0; i < ROOM_WAIT_S && room == TL_ROOM_MINUTE_FULL && !tl_stop_asked(); i++) {
        if (i > 0) {
            tl_round_pulse(round, ROOM_PULSE_S);
            tl_stop_wait(1000);
        }
        room = tl_allowance_ask(&(struct tl_allowance){0}, round->records, limits, TL_EMAIL_URGENT);
    }
    if (room != TL_ROOM_NOW)
        return tl_why_set(why, TL_ERR_FULL, "%s", tl_allowance_delay(room).reason);
    return TL_OK;
}

void tl_staff_email(const struct tl_round *round, struct tl_smtp *smtp,
                    const struct tl_email *words, struct tl_handoff *handoff)
{
    char id[40];
    uint64_t chance;
    char *message = NULL;
    size_t len = 0;
    struct tl_why why = {0};
    struct tl_email email = *words;

    tl_random(&chance, sizeof chance);
    TL_FORMAT(id, "summary%016" PRIx64, chance);
    email.id = id;
    email.to_staff = true;
    *handoff = (struct tl_handoff){.kind = TL_HANDOFF_DOWN};
    if (tl_email_write(&round->settings->email, &email, &message, &len, &why) == TL_OK &&
        room_wait(round, &why) == TL_OK)
        tl_smtp_send(smtp, email.to, tl_bytes(message, len), handoff);
    else
        TL_SHORTEN(handoff->detail, "%.*s", (int)sizeof handoff->detail - 1, why.text);
    if (has_limits(round) &&
        (handoff->kind == TL_HANDOFF_TAKEN || handoff->kind == TL_HANDOFF_UNCLEAR))
        tl_allowance_note(round->records);
    tl_mem_free(message);
}

/* *left: the summary may have reached somebody, so it is not sent again today. */
static enum tl_status email_all(const struct tl_round *round, const struct tl_summary *summary,
                                bool *left, struct tl_why *why)
{
    const struct tl_run_plan *plan = round->plan;
    struct tl_smtp *smtp = NULL;
    enum tl_status status;

    if (round->settings->email.from == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' has no section 'email'", round->config);
    status = tl_smtp_new(&smtp, &round->settings->email, why);
    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < plan->staff_count; i++) {
        struct tl_handoff handoff;

        tl_staff_email(round, smtp,
                       &(struct tl_email){.to = plan->staff[i],
                                          .subject = summary->subject,
                                          .text = summary->text},
                       &handoff);
        *left |= handoff.kind == TL_HANDOFF_TAKEN || handoff.kind == TL_HANDOFF_UNCLEAR;
        if (handoff.kind != TL_HANDOFF_TAKEN)
            status = tl_why_set(why, TL_ERR_IO, "staff address %zu: %s", i + 1u, handoff.detail);
    }
    tl_smtp_free(smtp);
    return status;
}

bool tl_staff_alert(const struct tl_round *round, const char *subject, const char *text)
{
    struct tl_summary alert = {.text = tl_mem_copy(text, strlen(text))};
    struct tl_why why = {0};
    bool left = false;

    TL_SHORTEN(alert.subject, "%s", subject);
    tl_run_command_drop(alert.text);
    if (email_all(round, &alert, &left, &why) != TL_OK)
        tl_warning("cannot send all staff the alert \"%s\": %s", subject, why.text);
    tl_mem_free(alert.text);
    return left;
}

/* Staff who were told twice lose less than staff who were not told. */
void tl_job_alarm(const struct tl_round *round)
{
    char text[TL_ROUTINE_TEXT] = "";
    const int64_t alarms = tl_sender_number(round->records, TL_SAFETY_ALARMS);

    if (alarms == 0 || alarms == tl_sender_number(round->records, TL_SAFETY_TOLD) ||
        round->plan->staff_count == 0)
        return;
    tl_run_append_lines(
        text,
        "A customer's message may speak of self-harm. Read it now.\n\n"
        "It is the first of the replies:\n%s/replies\n\n"
        "Do not discuss the debt. In the US, the crisis line is 988; in an emergency, call 911.\n",
        round->pages);
    if (tl_staff_alert(round, "Safety concern: read it now", text))
        tl_sender_set(round->records, TL_SAFETY_TOLD, alarms, "");
}

/* A relay that refuses customers' email may still take the staff's, so it is tried all the same.
 * `told` has the beginning of the last hold that staff know of. */
static void fault_tell(const struct tl_round *round, const struct tl_json *hold)
{
    const int64_t since_s = tl_json_get_int(hold, "since_s");
    char text[TL_ROUTINE_TEXT] = "";
    bool left;
    char told[32];
    char tried[32];

    TL_FORMAT(told, "fault_told_%d", (int)tl_json_get_int(hold, "way"));
    TL_FORMAT(tried, "fault_tried_%d", (int)tl_json_get_int(hold, "way"));
    if (tl_sender_number(round->records, told) == since_s ||
        tl_now_s() - tl_sender_number(round->records, tried) < ALARM_RETRY_S)
        return;
    tl_run_append_lines(
        text,
        "At %s, %s.\n\nThe messages stay due, and go out once a trial message succeeds. "
        "When the fault is fixed, you can also choose \"It is fixed\" here:\n%s/sending\n",
        round->member, tl_json_get_str(hold, "text"), round->pages);
    left = tl_staff_alert(round, "Messages to customers are held", text);
    tl_sender_set(round->records, left ? told : tried, left ? since_s : tl_now_s(), "");
}

void tl_job_fault_alarm(const struct tl_round *round)
{
    struct tl_json *holds = tl_channel_holds(round->records);

    for (size_t i = 0; i < tl_json_count(holds) && round->plan->staff_count > 0; i++)
        fault_tell(round, tl_json_at(holds, i));
    tl_json_free(holds);
}

/* Where nobody gets the email, `tally status` goes on showing what a person must review. */
static void told_note(const struct tl_round *round, const struct tl_summary *summary, bool sent)
{
    struct tl_routine_job marks = {.at_s = tl_now_s()};

    TL_COPY(marks.text, summary->marks);
    tl_routine_job_write(round->records, TL_SUMMARY_MARKS, &marks);
    if (!sent)
        return;
    tl_routine_events_clear(round->records,
                            round->plan->staff_count > 0 ? INT64_MAX : tl_now_s() - UNREAD_S);
    for (size_t i = 0; i < TL_SENT_KINDS; i++)
        tl_routine_job_write(round->records, tl_sent_kinds[i].row, &(struct tl_routine_job){0});
}

/* The events stay until everybody has them, so a summary that was lost is made up for. */
void tl_job_summary(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_summary summary;
    struct tl_why why = {0};
    bool left = false;
    bool wanted;
    enum tl_status status = TL_OK;

    tl_routine_job_read(round->records, TL_JOB_SUMMARY, &job);
    if (job.period == round->today || round->hour < (int32_t)round->plan->summary_hour ||
        tl_job_rests(round, &job) || tl_db_status(round->records->db, NULL) != TL_OK)
        return;
    tl_summary_write(&summary, round);
    wanted = round->plan->summary_daily || summary.has_news || tl_weekday(round->today) == 0;
    if (!tl_stop_asked() && round->plan->staff_count > 0 && wanted)
        status = email_all(round, &summary, &left, &why);
    if (left)
        tl_round_done(round, TL_JOB_SUMMARY, round->today);
    if (left || !tl_stop_asked()) {
        const enum tl_status saved = save(round, &summary, status == TL_OK ? &why : NULL);

        if (status == TL_OK && (left || saved == TL_OK))
            told_note(round, &summary, wanted);
        if (status != TL_OK || saved != TL_OK)
            tl_round_fail(round, TL_JOB_SUMMARY, "tally run --summary",
                          "cannot deliver the summary: %s", why.text);
        else
            tl_round_done(round, TL_JOB_SUMMARY, round->today);
    }
    tl_mem_free(summary.text);
}
