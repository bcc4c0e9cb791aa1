/* Writes each month's credit reporting file once.
 *
 * The command writes into a hidden folder.  Only when it has recorded every tradeline do the
 * records note the month, and only then does the file appear where people take it from.
 *
 * A run that was cut off may have recorded an account's last report, which no later run can write
 * again.  So its file is kept until a whole run shows whether the bureaus need it. */
#include "private.h"

#include "actions/erasure_parts.h"
#include "base/tree.h"
#include "gate/shipping.h"

#include "tl/bureaus.h"
#include "tl/entry.h"

/* Its period is the month of the last file that the routine wrote. */
#define LAST_FILE TL_ROUTINE_METRO2_FILE
/* Its period is the day of the last review of the tradelines with an unknown fact. */
#define REVIEW    "metro2 facts"
#define ROWS_KEPT 2000u /* of the skipped accounts, for the page */
#define WORK      "/.writing"
#define CUT_OFF   "/.cut-off"
#define WHAT      "cannot write the Metro 2 file"

/* Months since the year 0: that of the last reporting day. */
static int64_t month_due(const struct tl_round *round)
{
    const struct tl_civil today = tl_date_to_civil(round->today);

    return (int64_t)today.year * 12 + today.month - 1 -
           (today.day < (int32_t)round->plan->metro2.day);
}

static enum tl_status publish(const struct tl_round *round, int64_t month, struct tl_why *why)
{
    static const char *const endings[] = {TL_METRO2_EARLIER, TL_METRO2_EMPTY, ".profile.yaml",
                                          ".notes.txt",      ".sources.csv",  ""};
    char from[TL_PATH_MAX];
    char to[TL_PATH_MAX];
    enum tl_departure departure = TL_DEPARTURE_GOES;
    enum tl_status status = TL_OK;

    TL_FORMAT(to, "report %" PRId64, month);
    if (tl_file_exists(tl_metro2_path(from, round, WORK, month, "")))
        departure = tl_departure_await(round->ws, to);
    if (departure == TL_DEPARTURE_WAITS)
        return tl_why_set(why, TL_ERR_PARTIAL, "it waits until its record is shipped");
    if (departure == TL_DEPARTURE_IN_DOUBT)
        tl_metro2_tell_doubt(round, month, "the bureaus");
    for (size_t i = 0; i < TL_COUNT(endings) && status == TL_OK; i++)
        if (tl_file_exists(tl_metro2_path(from, round, WORK, month, endings[i])))
            status = tl_file_rename(from, tl_metro2_path(to, round, "", month, endings[i]), why);
    return status;
}

struct counts {
    int64_t written;
    int64_t left_out;
    int64_t finished; /* of those left out, by a run that was cut off */
    int64_t for_counsel;
    FILE *notes;
    struct tl_json *rows;
};

static void see(void *host, const char *list, const struct tl_json *row)
{
    struct counts *counts = host;

    (void)list;
    if (tl_json_get(row, "check_history") != NULL)
        (void)fprintf(
            counts->notes,
            "case %s: a backdated entry took the late months from %s on out of its history\n",
            tl_json_get_str(row, "case"), tl_json_get_str(row, "check_history"));
    if (tl_json_get(row, "deleted") != NULL)
        (void)fprintf(counts->notes, "case %s is deleted%s: %s\n", tl_json_get_str(row, "case"),
                      tl_json_get_bool(row, "for_counsel") ? ", and is for counsel" : "",
                      tl_json_get_str(row, "deleted"));
    counts->for_counsel += tl_json_get_bool(row, "for_counsel");
    if (tl_json_get(row, "left_out") == NULL) {
        counts->written++;
        return;
    }
    if (counts->left_out++ < ROWS_KEPT)
        tl_json_add(counts->rows, TL_OBJECT(TL_STR("case", tl_json_get_str(row, "case")),
                                            TL_STR("why", tl_json_get_str(row, "left_out"))));
    counts->finished += tl_json_get_bool(row, "finished");
    (void)fprintf(counts->notes, "case %s is left out: %s\n", tl_json_get_str(row, "case"),
                  tl_json_get_str(row, "left_out"));
}

static struct tl_run_words words_for(const struct tl_run_plan *plan, const char *file,
                                     const char *profile, const char *previous)
{
    struct tl_run_words words = tl_run_words_of("metro2 export");

    tl_run_word(&words, "%s", file);
    tl_run_option(&words, "profile", profile);
    tl_run_option(&words, "side", plan->metro2.side);
    tl_run_option(&words, "map", plan->metro2.map);
    tl_run_option(&words, "previous", previous);
    for (const char *at = plan->metro2.bureaus; at != NULL && *(at += strspn(at, ", ")) != '\0';) {
        const size_t len = strcspn(at, ", ");

        tl_run_word(&words, "--bureau=%.*s", (int)len, at);
        at += len;
    }
    if (plan->metro2.vault)
        tl_run_word(&words, "--vault");
    if (plan->metro2.format != TL_RUN_LINES)
        tl_run_word(&words, "--%s", plan->metro2.format == TL_RUN_PACKED ? "packed" : "blocks");
    tl_run_word(&words, "--record");
    return words;
}

static void tell_of_page(const struct tl_round *round, int64_t month, const struct counts *counts)
{
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text,
                  "the credit reporting file of %04d-%02d is made: %" PRId64
                  " tradeline%s; accounts skipped: %" PRId64,
                  (int)(month / 12), (int)(month % 12) + 1, counts->written,
                  tl_run_plural(counts->written), counts->left_out);
    tl_round_tell(
        round, (struct tl_routine_event){
                   .key = text, .job = TL_JOB_METRO2, .topic = TL_ROUTINE_WENT_OUT, .text = text});
}

static void tell_counsel(const struct tl_round *round, int64_t month, int64_t debts)
{
    char path[TL_PATH_MAX];
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text,
                  "medical debts that were reported, and whose state now bans that: %" PRId64
                  "; ask counsel whether they are void. '%s' lists them",
                  debts, tl_metro2_path(path, round, "", month, ".notes.txt"));
    tl_round_tell(
        round, (struct tl_routine_event){
                   .key = text, .job = TL_JOB_METRO2, .topic = TL_ROUTINE_TO_REVIEW, .text = text});
}

static void summary_keep(const struct tl_round *round, int64_t month, const struct counts *counts,
                         const struct tl_child *child)
{
    struct tl_json *summary =
        TL_OBJECT(TL_INT("skipped", counts->left_out), TL_TREE("rows", tl_json_keep(counts->rows)),
                  TL_STR("warnings", child->warnings));
    char path[TL_PATH_MAX];
    unsigned parts = 1;
    TL_TEXT(folder, "%s/metro2" WORK, round->plan->out);

    while (tl_report_file_path(path, folder, month, parts))
        parts++;
    tl_json_set_int(summary, "parts", parts);
    tl_metro2_summary_keep(round, month, summary);
    tl_json_free(summary);
}

static void tell(const struct tl_round *round, int64_t month, const struct counts *counts,
                 const struct tl_child *child)
{
    char path[TL_PATH_MAX];
    char text[TL_ROUTINE_TEXT] = "";
    char command[TL_ROUTINE_TEXT] = "tally metro2 check";

    tl_run_append(text,
                  "send the credit reporting file of %04d-%02d to the bureaus.  Download it under "
                  "Compliance, Credit reporting: %" PRId64 " tradeline%s",
                  (int)(month / 12), (int)(month % 12) + 1, counts->written,
                  tl_run_plural(counts->written));
    if (tl_file_exists(tl_metro2_path(path, round, WORK, month, TL_METRO2_EARLIER)))
        tl_run_append(text, "; it has several parts, so send all of them in their order");
    if (counts->left_out > 0)
        tl_run_append(text, "; accounts left out: %" PRId64, counts->left_out);
    if (counts->left_out > 0 || child->warnings[0] != '\0')
        tl_run_append(text, "; read the notes on its page");
    tl_run_append_word(command, tl_metro2_path(path, round, "", month, ""));
    tl_round_tell(round, (struct tl_routine_event){.key = command,
                                                   .job = TL_JOB_METRO2,
                                                   .topic = TL_ROUTINE_TO_REVIEW,
                                                   .text = text,
                                                   .command = command});
}

/* Empties the work folder.  If a run got as far as its file, the folder joins those cut off. */
static enum tl_status work_clear(const struct tl_round *round, int64_t month, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;
    bool written = false;
    unsigned number = 0;

    TL_TEXT(work, "%s/metro2" WORK, round->plan->out);
    for (int64_t at = month; at >= month - TL_METRO2_MONTHS_BACK && !written; at--)
        written = tl_file_exists(tl_metro2_path(path, round, WORK, at, ""));
    if (written) {
        TL_FORMAT(path, "%s/metro2" CUT_OFF, round->plan->out);
        status = tl_dir_make(path, TL_FILE_SECRET, why);
        while (tl_file_exists(path))
            TL_FORMAT(path, "%s/metro2" CUT_OFF "/%u", round->plan->out, ++number);
        if (status == TL_OK)
            status = tl_file_rename(work, path, why);
    }
    if (status != TL_OK)
        return status;
    tl_tree_remove(work);
    return tl_dir_make(work, TL_FILE_SECRET, why);
}

static enum tl_status month_finish(const struct tl_round *round, int64_t month,
                                   const struct counts *counts, const struct tl_child *child,
                                   struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;
    bool empty;
    TL_TEXT(cut_off, "%s/metro2" CUT_OFF, round->plan->out);

    if (counts->finished > 0 && tl_file_exists(cut_off))
        status = tl_file_rename(cut_off,
                                tl_metro2_path(path, round, WORK, month, TL_METRO2_EARLIER), why);
    empty = counts->written == 0 &&
            !tl_file_exists(tl_metro2_path(path, round, WORK, month, TL_METRO2_EARLIER));
    if (status == TL_OK && empty)
        status = tl_file_write(tl_metro2_path(path, round, WORK, month, TL_METRO2_EMPTY),
                               tl_bytes_str("This month's file has no tradeline to send.\n"),
                               TL_FILE_SECRET, why);
    if (status != TL_OK)
        return status;
    tl_tree_remove(cut_off);
    summary_keep(round, month, counts, child);
    if (empty || tl_metro2_is_delivered(round))
        tell_of_page(round, month, counts);
    else
        tell(round, month, counts, child);
    if (counts->for_counsel > 0)
        tell_counsel(round, month, counts->for_counsel);
    tl_round_done(round, LAST_FILE, month);
    return tl_db_status(round->records->db, why);
}

static enum tl_status write_month(const struct tl_round *round, int64_t month, const char *previous,
                                  struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char own[TL_PATH_MAX];
    const char *profile = round->plan->metro2.profile;
    struct counts counts = {.notes = NULL};
    struct tl_run_words words;
    struct tl_run_result *result;
    enum tl_status status = work_clear(round, month, why);

    if (status == TL_OK && profile == NULL) {
        profile = tl_metro2_path(own, round, WORK, month, ".profile.yaml");
        status = tl_run_metro2_profile(&round->plan->metro2, round->member, profile, why);
    }
    if (status != TL_OK)
        return status;
    counts.notes =
        tl_file_open(tl_metro2_path(path, round, WORK, month, ".notes.txt"), TL_FILE_SECRET, true);
    if (counts.notes == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", path);
    words = words_for(round->plan, tl_metro2_path(path, round, WORK, month, ""), profile, previous);
    counts.rows = tl_json_array();
    result = tl_round_call(round, &words, (struct tl_rows_visitor){see, &counts});
    (void)fputs(result->child.warnings, counts.notes);
    if (fclose(counts.notes) != 0) {
        status = tl_why_errno(why, TL_ERR_IO, "cannot write the notes of '%s'", path);
    } else if (tl_result_is_whole(result)) {
        status = month_finish(round, month, &counts, &result->child, why);
    } else {
        tl_round_failed(round, TL_JOB_METRO2, WHAT, result);
    }
    tl_json_free(counts.rows);
    tl_result_free(result);
    return status;
}

static enum tl_status catch_up(const struct tl_round *round, int64_t month, int64_t last,
                               struct tl_why *why)
{
    char path[TL_PATH_MAX];

    /* The records were restored from a backup that is older than these files. */
    if (tl_file_exists(tl_metro2_path(path, round, "", month, ""))) {
        tl_round_done(round, LAST_FILE, month);
        return TL_OK;
    }
    for (int64_t at = month - 1; at > last && at >= month - TL_METRO2_MONTHS_BACK; at--)
        if (tl_file_exists(tl_metro2_path(path, round, "", at, "")))
            return write_month(round, month, path, why);
    if (last == 0)
        return write_month(round, month, round->plan->metro2.previous, why);
    if (!tl_file_exists(tl_metro2_path(path, round, "", last, "")))
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "it continues from '%s', which is gone; put the last file that you sent "
                          "there",
                          path);
    return write_month(round, month, path, why);
}

static void make(const struct tl_round *round)
{
    const int64_t month = month_due(round);
    struct tl_routine_job job;
    struct tl_routine_job last;
    struct tl_why why = {0};
    enum tl_status status;

    tl_routine_job_read(round->records, TL_JOB_METRO2, &job);
    tl_routine_job_read(round->records, LAST_FILE, &last);
    if (!round->plan->metro2.on) {
        if (job.at_s != 0)
            tl_routine_job_write(round->records, TL_JOB_METRO2, &(struct tl_routine_job){0});
        return;
    }
    /* Whoever switches it on after the day may have sent this month's file by hand. */
    if (job.at_s == 0 && tl_date_to_civil(round->today).day != (int32_t)round->plan->metro2.day) {
        tl_round_done(round, TL_JOB_METRO2, month);
        return;
    }
    if (job.period >= month || tl_job_rests(round, &job) ||
        tl_db_status(round->records->db, NULL) != TL_OK)
        return;
    if (tl_round_is_held(round, TL_GATE_ESCALATE)) {
        if (job.at_s == 0) /* or the first file would be skipped tomorrow */
            tl_round_done(round, TL_JOB_METRO2, month - 1);
        return;
    }
    status = publish(round, last.period, &why);
    if (status == TL_OK && last.period < month)
        status = catch_up(round, month, last.period, &why);
    tl_routine_job_read(round->records, LAST_FILE, &last);
    if (status == TL_OK && last.period >= month)
        status = publish(round, last.period, &why);
    if (status == TL_ERR_PARTIAL) /* it stays due, and the gate tells why it waits */
        tl_round_done(round, TL_JOB_METRO2, month - 1);
    else if (status != TL_OK)
        tl_round_fail(round, TL_JOB_METRO2, NULL, WHAT ": %s", why.text);
    else if (last.period >= month)
        tl_round_done(round, TL_JOB_METRO2, month);
}

void tl_job_report_notices(const struct tl_round *round)
{
    const bool on = round->plan->metro2.on && round->plan->metro2.profile == NULL;
    struct tl_routine_job job;

    tl_routine_job_read(round->records, TL_ROUTINE_REPORT_NOTICES, &job);
    if (job.period != on)
        tl_round_done(round, TL_ROUTINE_REPORT_NOTICES, on);
}

/* Also for a member that makes its files by hand. */
static void review_unknown(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_why why = {0};

    tl_routine_job_read(round->records, REVIEW, &job);
    if (job.period >= round->today || tl_job_rests(round, &job) ||
        (job.period <= 0 && !tl_db_any(round->records->db, "unknown_tradeline")))
        return;
    if (tl_bureau_unknown_review(round->ws, &why) == TL_OK)
        tl_round_done(round, REVIEW, round->today);
    else
        tl_round_fail(round, REVIEW, NULL, "%s", why.text);
}

void tl_job_metro2(const struct tl_round *round)
{
    struct tl_routine_job before;
    struct tl_routine_job last;
    char path[TL_PATH_MAX];
    bool waits;

    tl_routine_job_read(round->records, LAST_FILE, &before);
    waits = tl_file_exists(tl_metro2_path(path, round, WORK, before.period, ""));
    if (!waits)
        tl_metro2_deliver(round, before.period);
    make(round);
    tl_routine_job_read(round->records, LAST_FILE, &last);
    if ((waits || last.period != before.period) &&
        tl_file_exists(tl_metro2_path(path, round, "", last.period, "")))
        tl_metro2_deliver(round, last.period);
    review_unknown(round);
}
