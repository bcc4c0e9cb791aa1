/* Emails the staff once before sending stops, and once when it has. */
#include "private.h"

#include "base/today.h"
#include "dry_run/stops_ahead.h"
#include "office_settings/alerts.h"
#include "records/messages.h"

#define RETRY_S   3600
#define LASTING_S (2 * 3600)  /* most holds end by themselves within a round or two */
#define QUIET_S   (7 * 86400) /* a limit that is reached every day is one stop */
#define TOLD      "stop told "
#define HOLD      "stop hold"

static bool email(const struct tl_round *round, const char *subject, const char *text)
{
    const bool once_more =
        round->once || tl_now_s() - tl_sender_number(round->records, "stop tried") >= RETRY_S;
    const bool left = once_more && tl_staff_alert(round, subject, text);

    if (once_more && !left)
        tl_sender_set(round->records, "stop tried", tl_now_s(), "");
    return left;
}

/* The row of a stop that staff know of has the last time that it was seen. */
static void foreseen_tell(const struct tl_round *round, const struct tl_json *stop)
{
    const bool begun = tl_json_get_bool(stop, "begun");
    char text[TL_ROUTINE_TEXT] = "";
    TL_TEXT(name, TOLD "%s %s", begun ? "begun" : "near", tl_json_get_str(stop, "key"));

    tl_run_append_lines(text, "%s\n\n%s:\n%s%s\n", tl_json_get_str(stop, "text"),
                        tl_json_get_str(stop, "action"), round->pages,
                        tl_json_get_str(stop, "page"));
    if (tl_json_has_str(stop, "page", "/money"))
        tl_run_append_lines(
            text,
            "\nIf nobody can, as during a vacation, you can allow more days. Customers "
            "who have paid meanwhile may then get a reminder.\n%s/settings/limits\n",
            round->pages);
    if (tl_sender_number(round->records, name) != 0 ||
        email(round, begun ? "Sending to customers has stopped" : "Sending to customers stops soon",
              text))
        tl_sender_set(round->records, name, tl_now_s(), "");
}

/* Any other reason why a live sender sends nothing.  NULL: there is none, or staff chose it. */
static const char *hold_of(const struct tl_round *round, char cause[TL_ROUTINE_TEXT])
{
    static const char *const jobs[] = {TL_JOB_SETTINGS, TL_JOB_SEND};
    struct tl_routine_job job;

    if (!round->settings->live || round->settings->test_address != NULL ||
        tl_sender_number(round->records, "stopped") != 0)
        return NULL;
    for (size_t i = 0; i < TL_COUNT(jobs); i++) {
        tl_routine_job_read(round->records, jobs[i], &job);
        tl_shorten(cause, TL_ROUTINE_TEXT, "%s", job.text);
        if (job.state == TL_ROUTINE_FAILED)
            return tl_alerts_page_of(jobs[i]);
    }
    tl_sender_text(round->records, "held", cause, TL_ROUTINE_TEXT);
    return job.state != TL_ROUTINE_OK && cause[0] != '\0' ? "/" : NULL;
}

/* HOLD has the time at which it began, and a text once staff know of it. */
static void hold_tell(const struct tl_round *round, bool foreseen)
{
    const int64_t since_s = tl_sender_number(round->records, HOLD);
    char cause[TL_ROUTINE_TEXT];
    char text[TL_ROUTINE_TEXT] = "";
    const char *page = foreseen ? NULL : hold_of(round, cause);
    char told[8];

    if ((page == NULL) != (since_s == 0))
        tl_sender_set(round->records, HOLD, page != NULL ? tl_now_s() : 0, "");
    tl_sender_text(round->records, HOLD, told, sizeof told);
    if (page == NULL || since_s == 0 || tl_now_s() - since_s < LASTING_S || told[0] != '\0')
        return;
    tl_run_append_lines(text, "No messages go out to customers: %s.\n\nSee what to do:\n%s%s\n",
                        TL_BRIEF(1000, cause), round->pages, page);
    if (email(round, "Sending to customers has stopped", text))
        tl_sender_set(round->records, HOLD, since_s, "told");
}

void tl_job_stops(const struct tl_round *round)
{
    const struct tl_cell old = tl_cell_int(tl_now_s() - QUIET_S);
    struct tl_json *stops;
    bool begun = false;

    if (round->plan->staff_count == 0)
        return;
    stops = tl_stops_ahead(round->records, round->today);
    TL_EACH_ITEM (stop, stops) {
        begun = begun || tl_json_get_bool(stop, "begun");
        /* The summary tells of a file that grows old. */
        if (tl_json_get_bool(stop, "begun") ||
            (tl_json_get_bool(stop, "near") && !tl_json_has_str(stop, "page", "/money")))
            foreseen_tell(round, stop);
    }
    tl_json_free(stops);
    hold_tell(round, begun);
    (void)tl_db_run(round->records->db,
                    "DELETE FROM sender WHERE name LIKE '" TOLD "%' AND number < ?", &old, 1);
}
