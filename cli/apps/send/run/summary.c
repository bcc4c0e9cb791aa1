/* Writes the summary: what failed, what needs a person, what came in and what went out. */
#include "private.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/today.h"
#include "dry_run/stops_ahead.h"
#include "office_settings/alerts.h"
#include "workspace/bureau_work.h"

#include "tl/entry.h"
#include "tl/experiments.h"

#include <ctype.h>
#include <time.h>

#define LINES_MAX     40u
#define WIDTH         76u
#define OPEN_DAYS_MAX 4

enum section {
    SAFETY,
    FAILED,
    PERSON,
    CAME_IN,
    WENT_OUT,
    BLOCKED,
    NEWS,
    PASSED,
    AHEAD,
    TRIED,
    SECTIONS
};

struct summary_writer {
    const struct tl_round *round;
    struct tl_summary *summary;
    struct tl_routine_job last;      /* its text has the marks of the last summary */
    struct tl_json *lines[SECTIONS]; /* arrays of {text, page} */
    bool collects;                   /* the member is not only a credit bureau */
    bool node_up;
    int64_t steps_waiting; /* for their day or hour, which needs nobody */
};

static void add(struct summary_writer *w, enum section section, const char *text, const char *page)
{
    struct tl_json *line = tl_json_object();
    char *plain = tl_mem_copy(text, strlen(text));

    tl_run_command_drop(plain);
    tl_json_set_str(line, "text", plain);
    tl_mem_free(plain);
    tl_json_set_str(line, "page", w->collects || tl_bureau_has(TL_WORK_PAGE, page) ? page : "/");
    tl_json_add(w->lines[section], line);
}

/* ---- from the records ---- */

static bool fails_now(const struct summary_writer *w, const char *name)
{
    struct tl_routine_job job;

    tl_routine_job_read(w->round->records, name, &job);
    return job.state == TL_ROUTINE_FAILED;
}

static void events_add(struct summary_writer *w, enum tl_routine_topic topic, enum section section)
{
    struct tl_json *rows = tl_routine_events(w->round->records, topic);

    TL_EACH_ITEM (row, rows) {
        const time_t at_s = (time_t)tl_json_get_int(row, "at_s");
        char text[TL_ROUTINE_TEXT] = "";
        struct tm here;

        if (section == PASSED && fails_now(w, tl_json_get_str(row, "job")))
            continue;
        if (section == PASSED && localtime_r(&at_s, &here) != NULL)
            (void)strftime(text, sizeof text, "%b %d, %H:%M: ", &here);
        tl_run_append(text, "%s", tl_json_get_str(row, "text"));
        add(w, section, text, tl_alerts_page_of(tl_json_get_str(row, "job")));
    }
    tl_json_free(rows);
}

static void sent_add(struct summary_writer *w)
{
    char text[TL_ROUTINE_TEXT] = "since the last summary:";
    bool any = false;

    for (size_t i = 0; i < TL_SENT_KINDS; i++) {
        struct tl_routine_job sum;

        tl_routine_job_read(w->round->records, tl_sent_kinds[i].row, &sum);
        if (sum.period == 0)
            continue;
        tl_run_append(text, "%s %" PRId64 " %s%s", any ? "," : "", sum.period,
                      tl_sent_kinds[i].noun, tl_run_plural(sum.period));
        any = true;
    }
    if (any)
        add(w, WENT_OUT, text, "/sending");
}

/* ---- from the commands ---- */

/* Gives the rest of the result, or NULL after a failure, which it reports. */
static struct tl_json *ask(struct summary_writer *w, struct tl_run_words words,
                           struct tl_rows_visitor visitor)
{
    struct tl_run_result *result = tl_round_call(w->round, &words, visitor);
    struct tl_json *rest = NULL;
    char text[TL_ROUTINE_TEXT] = "";
    char cause[200];

    if (tl_result_is_whole(result)) {
        rest = tl_json_keep(result->child.result);
    } else {
        tl_result_cause(cause, sizeof cause, result);
        tl_run_append(text, "this summary is incomplete: %s", cause);
        add(w, FAILED, text, "/node");
    }
    tl_result_free(result);
    return rest;
}

static void report_ask(struct summary_writer *w, const char *command,
                       struct tl_rows_visitor visitor)
{
    struct tl_run_words words = tl_run_words_of(command);

    tl_run_option(&words, "since", TL_DATE(w->round->today - TL_MONEY_WEEK_DAYS));
    tl_json_free(ask(w, words, visitor));
}

static void money_add(struct summary_writer *w)
{
    struct tl_json *sums = tl_json_array();
    struct tl_json *lines;

    report_ask(w, "report collected", (struct tl_rows_visitor){tl_money_week_collected, sums});
    report_ask(w, "report payments", (struct tl_rows_visitor){tl_money_week_payment, sums});
    lines = tl_money_week_lines(sums, w->round->records);
    TL_EACH_ITEM (line, lines)
        add(w, CAME_IN, tl_json_chars(line), "/money/month-end");
    tl_json_free(lines);
    tl_json_free(sums);
}

/* Of each task that the last summary had, a hash of its kind and page, and its mark. */
static void mark_note(struct summary_writer *w, const struct tl_json *task)
{
    const uint64_t hash = tl_fnv(tl_fnv(TL_FNV_START, tl_bytes_str(tl_json_get_str(task, "what"))),
                                 tl_bytes_str(tl_json_get_str(task, "page")));
    const int64_t mark = tl_json_get_int(task, "mark");
    const char *told;
    char key[16];

    TL_FORMAT(key, " %08" PRIx32 "=", (uint32_t)hash);
    told = strstr(w->last.text, key);
    if (told == NULL || strtoll(told + strlen(key), NULL, 10) < mark ||
        tl_json_get_bool(task, "urgent"))
        w->summary->has_news = true;
    tl_run_append(w->summary->marks, "%s%" PRId64, key, mark);
}

static void see_task(void *host, const char *list, const struct tl_json *row)
{
    const char *detail = tl_json_get_chars(row, "detail");
    const size_t len = strlen(tl_json_get_str(row, "text"));
    char text[TL_ROUTINE_TEXT] = "";
    enum section section = PERSON;

    (void)list;
    tl_run_append(text, "%s", tl_json_get_str(row, "text"));
    if (detail != NULL)
        tl_run_append(text, "%s %c%s",
                      len > 0 && tl_json_get_str(row, "text")[len - 1u] == '.' ? "" : ".",
                      toupper(detail[0]), detail + 1);
    if (tl_json_has_str(row, "what", "safety"))
        section = SAFETY;
    else if (tl_json_get_bool(row, "failed"))
        section = FAILED;
    else if (tl_json_get_bool(row, "news"))
        section = tl_json_has_str(row, "what", "hold") ? BLOCKED : NEWS;
    if (section <= PERSON)
        mark_note(host, row);
    add(host, section, text, tl_json_get_str(row, "page"));
}

/* Without the list, the routine's own failures must still be told. */
static void tasks_add(struct summary_writer *w)
{
    struct tl_json *rest =
        ask(w, tl_run_words_of("work tasks"), (struct tl_rows_visitor){see_task, w});
    struct tl_json *problems = tl_json_count(w->lines[FAILED]) > 0 && rest == NULL
                                   ? tl_routine_problems(w->round->records)
                                   : NULL;

    TL_EACH_ITEM (row, problems)
        add(w, tl_json_get_bool(row, "failed") ? FAILED : PERSON, tl_json_get_str(row, "text"),
            tl_alerts_page_of(tl_json_get_str(row, "job")));
    tl_json_free(problems);
    tl_json_free(rest);
}

/* One that is near is a task. */
static void stops_add(struct summary_writer *w)
{
    struct tl_json *stops = tl_stops_ahead(w->round->records, w->round->today);

    TL_EACH_ITEM (stop, stops)
        if (!tl_json_get_bool(stop, "begun") && !tl_json_get_bool(stop, "near"))
            add(w, AHEAD, tl_json_get_str(stop, "text"), tl_json_get_str(stop, "page"));
    tl_json_free(stops);
}

/* The summary counts messages since the last one, and not since midnight. */
static void see_sending(void *host, const char *list, const struct tl_json *row)
{
    (void)list;
    TL_TEXT(topic, " %s ", tl_json_get_str(row, "topic"));
    if (strcmp(topic, " waiting ") == 0)
        ((struct summary_writer *)host)->steps_waiting += tl_json_get_int(row, "count");
    else if (!tl_json_get_bool(row, "needs_person") &&
             strstr(" emails texts calls push letters_written mode ", topic) == NULL)
        add(host, WENT_OUT, tl_json_get_str(row, "text"), "/sending");
}

static void sending_add(struct summary_writer *w)
{
    char text[TL_ROUTINE_TEXT] = "";

    if (!tl_job_send_is_set_up(w->round)) {
        add(w, WENT_OUT, "no messages: your business's name is not entered yet",
            "/settings/sending");
        return;
    }
    tl_json_free(ask(w, tl_run_words_of("send status"), (struct tl_rows_visitor){see_sending, w}));
    tl_run_append(text, "steps that go out later: %" PRId64, w->steps_waiting);
    if (w->steps_waiting > 0)
        add(w, WENT_OUT, text, "/outbox");
}

static void node_add(struct summary_writer *w)
{
    struct tl_json *status = ask(w, tl_run_words_of("status"), TL_RUN_NO_ROWS);
    const char *closed = tl_json_get_str(status, "business_date");
    char text[TL_ROUTINE_TEXT] = "";
    int32_t day;

    w->node_up = status != NULL;
    if (tl_json_get_str(status, "waiting_for")[0] != '\0') {
        tl_run_append(text, "this member's node waits for %s",
                      tl_json_get_str(status, "waiting_for"));
        add(w, FAILED, text, "/node");
    }
    if (!w->round->plan->close_days && tl_date_parse(tl_bytes_str(closed), &day) &&
        day < w->round->today - OPEN_DAYS_MAX) {
        text[0] = '\0';
        tl_run_append(
            text, "days are closed only through %s, because the routine is set not to close them",
            closed);
        add(w, PERSON, text, "/settings/alerts");
    }
    tl_json_free(status);
}

static void customers_add(struct summary_writer *w)
{
    struct tl_inbox_files files = {0};
    struct tl_why ignored = {0}; /* the job that takes files reports it */
    const bool listed = tl_inbox_list(&files, w->round->plan->in, "", &ignored) == TL_OK;

    for (size_t i = 0; listed && i < files.count; i++) {
        char path[TL_PATH_MAX];
        char text[TL_ROUTINE_TEXT] = "";

        tl_inbox_path(path, "", "", &files.file[i]);
        tl_run_append(text, "%s: it waits for the next list", path);
        if (files.file[i].kind == TL_INBOX_CUSTOMERS)
            add(w, CAME_IN, text, "/money");
    }
    tl_mem_free(files.file);
}

static void experiments_add(struct summary_writer *w)
{
    struct tl_json *news = NULL;
    struct tl_why why = {0};
    char text[TL_ROUTINE_TEXT] = "";

    if (tl_experiments_news(w->round->ws, &news, &why) != TL_OK) {
        tl_run_append(text, "this summary lacks the experiments: %s", why.text);
        add(w, FAILED, text, "/node");
    }
    TL_EACH_ITEM (item, news)
        add(w, TRIED, tl_json_chars(item), tl_alerts_page_of(TL_JOB_TRIALS));
    tl_json_free(news);
}

/* ---- the text ---- */

/* Breaks at spaces; a longer word, such as a path, stays whole. */
static void wrapped(FILE *to, const char *text)
{
    size_t column = 1;

    (void)fputc('-', to);
    while (*text != '\0') {
        const size_t len = strcspn(text, " ");

        if (column > 1 && column + 1u + len > WIDTH) {
            (void)fputs("\n ", to);
            column = 1;
        }
        (void)fprintf(to, " %.*s", (int)len, text);
        column += 1u + len;
        text += len + (text[len] == ' ');
    }
    (void)fputc('\n', to);
}

static void section_print(FILE *to, const char *pages, const char *title,
                          const struct tl_json *lines)
{
    const size_t count = tl_json_count(lines);

    (void)fprintf(to, "\n%s\n%s", title, count == 0 ? "- nothing\n" : "");
    for (size_t i = 0; i < count && i < LINES_MAX; i++) {
        const struct tl_json *line = tl_json_at(lines, i);

        wrapped(to, tl_json_get_str(line, "text"));
        (void)fprintf(to, "  %s%s\n", pages, tl_json_get_str(line, "page"));
    }
    if (count > LINES_MAX)
        (void)fprintf(to, "- and %zu more\n", count - LINES_MAX);
}

static void print(struct tl_summary *summary, const struct summary_writer *w)
{
    static const char *const titles[] = {
        "READ NOW",           "FAILED",    "NEEDS A PERSON", "CAME IN",
        "WENT OUT",           "BLOCKED",   "WORTH KNOWING",  "FAILED EARLIER, AND WORKS AGAIN",
        "BEFORE YOU GO AWAY", "WHAT WORKS"};
    const size_t failed = tl_json_count(w->lines[FAILED]);
    const size_t person = tl_json_count(w->lines[PERSON]);
    char verdict[80] = "nothing needs you";
    size_t len;
    FILE *to = tl_mem_stream(&summary->text, &len);

    if (tl_json_count(w->lines[SAFETY]) > 0)
        TL_FORMAT(verdict, "a safety concern, read it now");
    else if (failed > 0)
        TL_FORMAT(verdict, "%zu failed, %zu to do", failed, person);
    else if (person > 0)
        TL_FORMAT(verdict, "%zu to do", person);
    TL_SHORTEN(summary->subject, "%s at %s, %s: %s",
               w->collects ? "Collections" : "Credit reporting", w->round->member,
               TL_DATE(w->round->today), verdict);
    (void)fprintf(to, "%s\n", summary->subject);
    for (size_t i = 0; i < SECTIONS; i++)
        if (tl_json_count(w->lines[i]) > 0 ||
            (i > FAILED && i < (w->collects ? BLOCKED : WENT_OUT)))
            section_print(to, w->round->pages, titles[i], w->lines[i]);
    if (fclose(to) != 0)
        tl_mem_out();
}

void tl_summary_write(struct tl_summary *summary, const struct tl_round *round)
{
    struct summary_writer w = {
        .round = round, .summary = summary, .collects = !tl_member_is_bureau(round->ws)};

    *summary = (struct tl_summary){.has_news = false};
    tl_routine_job_read(round->records, TL_SUMMARY_MARKS, &w.last);
    for (size_t i = 0; i < SECTIONS; i++)
        w.lines[i] = tl_json_array();
    tasks_add(&w);
    events_add(&w, TL_ROUTINE_CAME_IN, CAME_IN);
    customers_add(&w);
    sent_add(&w);
    events_add(&w, TL_ROUTINE_WENT_OUT, WENT_OUT);
    events_add(&w, TL_ROUTINE_FAILURE, PASSED);
    if (w.collects && !fails_now(&w, TL_JOB_SETTINGS))
        sending_add(&w);
    if (w.collects)
        stops_add(&w);
    node_add(&w);
    if (w.collects && w.node_up) {
        money_add(&w);
        experiments_add(&w);
    }
    summary->has_news = summary->has_news || tl_json_count(w.lines[FAILED]) > 0;
    print(summary, &w);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(w.lines[i]);
}
