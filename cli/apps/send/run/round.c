/* Runs the commands of a round, and keeps their results. */
#include "round.h"

#include "base/currency.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/shown.h"
#include "base/today.h"
#include "base/words.h"
#include "exit_codes.h"

#include "tl/check.h"
#include "tl/entry.h"

#include <stdarg.h>
#include <time.h>

#define PULSE_SLACK_S 600

void tl_round_begin(struct tl_round *round)
{
    const time_t now = (time_t)tl_now_s();
    struct tm here = {0};

    (void)localtime_r(&now, &here);
    round->today =
        tl_date_from_civil((struct tl_civil){here.tm_year + 1900, here.tm_mon + 1, here.tm_mday});
    round->hour = here.tm_hour;
}

void tl_round_pulse(const struct tl_round *round, int64_t within_s)
{
    const int64_t now_s = tl_now_s();

    if (round->helps) /* it must not hide that the other routine's jobs are not done */
        return;
    tl_routine_job_write(
        round->records, TL_ROUTINE_PULSE,
        &(struct tl_routine_job){.at_s = now_s,
                                 .period = within_s > 0 ? now_s + within_s + PULSE_SLACK_S : 0});
}

/* Opening a gate would forget a failure of the records, which the round has yet to report. */
bool tl_round_is_held(const struct tl_round *round, uint32_t acts)
{
    struct tl_gate_verdict verdict;
    struct tl_gate gate;

    return tl_db_status(round->records->db, NULL) != TL_OK ||
           tl_gate_open(&gate, round->ws, NULL, &(struct tl_why){0}) != TL_OK ||
           tl_gate_check(&gate, acts, NULL, &verdict);
}

/* ---- texts ---- */

/* A file's name may hold any bytes, and the records take only UTF-8. */
static void append_list(char out[TL_ROUTINE_TEXT], bool lines, const char *format, va_list args)
    TL_PRINTF(3, 0);
static void append_list(char out[TL_ROUTINE_TEXT], bool lines, const char *format, va_list args)
{
    char raw[TL_ROUTINE_TEXT + 4u];
    size_t len = strlen(out);
    char *shown;

    tl_shorten_list(raw, sizeof raw, format, args);
    shown = tl_shown(raw, lines);
    for (struct tl_bytes rest = tl_bytes_str(shown); rest.len > 0;) {
        const uint8_t *at = rest.ptr;
        const bool valid = tl_word_next(&rest) != 0xfffd;
        const size_t wide = valid ? (size_t)(rest.ptr - at) : 1u;

        if (len + wide >= TL_ROUTINE_TEXT)
            break;
        memcpy(out + len, valid ? (const char *)at : "?", wide);
        len += wide;
    }
    out[len] = '\0';
    tl_mem_free(shown);
}

void tl_run_append(char out[TL_ROUTINE_TEXT], const char *format, ...)
{
    va_list args;

    va_start(args, format);
    append_list(out, false, format, args);
    va_end(args);
}

void tl_run_append_lines(char out[TL_ROUTINE_TEXT], const char *format, ...)
{
    va_list args;

    va_start(args, format);
    append_list(out, true, format, args);
    va_end(args);
}

void tl_run_append_word(char out[TL_ROUTINE_TEXT], const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                "0123456789-_=/.,:@+";

    if (word[strspn(word, plain)] == '\0') {
        tl_run_append(out, " %s", word);
        return;
    }
    tl_run_append(out, " '");
    for (const char *quote; (quote = strchr(word, '\'')) != NULL; word = quote + 1)
        tl_run_append(out, "%.*s'\\''", (int)(quote - word), word);
    tl_run_append(out, "%s'", word);
}

int64_t tl_run_currency(const struct tl_json *row)
{
    const struct tl_currency *coded =
        tl_currency_find(tl_bytes_str(tl_json_get_str(row, "currency")));

    return coded != NULL ? coded->number : tl_json_get_int(row, "currency");
}

void tl_run_append_money(char out[TL_ROUTINE_TEXT], const struct tl_json *row, const char *key)
{
    tl_run_append(out, "%s",
                  TL_MONEY(tl_json_get_int(row, key), tl_run_currency(row), TL_MONEY_FULL));
}

void tl_run_command_drop(char *text)
{
    static const char start[] = ", or: tally ";

    for (char *at; (at = strstr(text, start)) != NULL;) {
        const char *end = at + strlen(start);

        end += strspn(end, "abcdefghijklmnopqrstuvwxyz ");
        memmove(at, end, strlen(end) + 1u);
    }
}

const char *tl_run_plural(int64_t count)
{
    return count == 1 ? "" : "s";
}

/* ---- commands ---- */

void tl_run_word(struct tl_run_words *words, const char *format, ...)
{
    va_list args;

    TL_CHECK(words->count < TL_WORDS_MAX);
    va_start(args, format);
    words->word[words->count++] = tl_text_print_list(format, args);
    va_end(args);
}

void tl_run_option(struct tl_run_words *words, const char *name, const char *value)
{
    if (value != NULL && value[0] != '\0')
        tl_run_word(words, "--%s=%s", name, value);
}

struct tl_run_words tl_run_words_of(const char *command)
{
    struct tl_run_words words = {.count = 0};

    while (*command != '\0') {
        const size_t len = strcspn(command, " ");

        tl_run_word(&words, "%.*s", (int)len, command);
        command += len + (command[len] == ' ');
    }
    return words;
}

struct tl_run_result *tl_round_call(const struct tl_round *round, struct tl_run_words *words,
                                    struct tl_rows_visitor visitor)
{
    struct tl_run_result *result = tl_mem_new(1, sizeof *result);
    const int64_t limit_s = (int64_t)round->plan->limit_minutes * 60;
    const char *argv[TL_WORDS_MAX + 3u] = {round->tally};

    tl_run_append(result->typed, "tally");
    for (size_t i = 0; i < words->count; i++) {
        argv[i + 1u] = words->word[i];
        tl_run_append_word(result->typed, words->word[i]);
    }
    argv[words->count + 1u] = "--json";
    if (round->lock_fd >= 0)
        tl_round_pulse(round, limit_s);
    result->child.end = TL_CHILD_INTERRUPTED;
    if (!tl_stop_asked())
        tl_child_run(&result->child, &(struct tl_child_plan){argv, (uint64_t)limit_s * 1000u,
                                                             round->lock_fd, visitor});
    while (words->count > 0)
        tl_mem_free(words->word[--words->count]);
    return result;
}

void tl_result_free(struct tl_run_result *result)
{
    tl_json_free(result->child.result);
    tl_mem_free(result);
}

const char *tl_result_error(const struct tl_run_result *result, const char *part)
{
    return tl_json_get_chars(tl_json_get(result->child.result, "error"), part);
}

bool tl_result_is_whole(const struct tl_run_result *result)
{
    const struct tl_child *child = &result->child;

    return child->end == TL_CHILD_EXITED &&
           (child->code == 0 || child->code == tl_status_exit(TL_ERR_PARTIAL)) &&
           child->result != NULL && tl_result_error(result, "text") == NULL;
}

/* After a stall, a partner can still deliver what the key signed before. */
static bool lost_its_sequence(const struct tl_run_result *result)
{
    return tl_json_has_str(tl_json_get(result->child.result, "error"), "code", "ERR_SEQUENCE");
}

bool tl_result_may_pass(const struct tl_run_result *result)
{
    const struct tl_child *child = &result->child;

    if (child->end != TL_CHILD_EXITED)
        return child->end == TL_CHILD_INTERRUPTED || child->end == TL_CHILD_NOT_STARTED;
    return lost_its_sequence(result) || child->code == tl_status_exit(TL_ERR_DENIED) ||
           child->code == tl_status_exit(TL_ERR_FULL) ||
           child->code >= tl_status_exit(TL_ERR_NO_MEMORY);
}

static const char *meaning_of(int code)
{
    if (code == tl_status_exit(TL_ERR_UNREACHABLE))
        return "the node or the database did not answer";
    for (size_t i = 0; i < tl_exit_code_count; i++)
        if (tl_exit_codes[i].code == code && code != 0)
            return tl_exit_codes[i].meaning;
    return "the command gave no result";
}

void tl_result_cause(char *out, size_t cap, const struct tl_run_result *result)
{
    const struct tl_child *child = &result->child;

    switch (child->end) {
    case TL_CHILD_EXITED:
        TL_FORMAT_INTO(out, cap, "%s (exit status %d)", meaning_of(child->code), child->code);
        break;
    case TL_CHILD_CRASHED:
        TL_FORMAT_INTO(out, cap, "the command crashed with signal %d", child->code);
        break;
    case TL_CHILD_TOO_SLOW:
        TL_FORMAT_INTO(out, cap, "the command took longer than 'limit_minutes' allows");
        break;
    case TL_CHILD_INTERRUPTED:
        TL_FORMAT_INTO(out, cap, "the command was interrupted");
        break;
    case TL_CHILD_NOT_STARTED:
        TL_FORMAT_INTO(out, cap, "cannot start the program 'tally': %s", strerror(child->code));
        break;
    }
}

/* ---- results ---- */

void tl_round_tell(const struct tl_round *round, struct tl_routine_event event)
{
    event.at_s = tl_now_s();
    tl_routine_event_add(round->records, &event);
    if (event.topic != TL_ROUTINE_FAILURE)
        tl_note("%s: %s", event.job, event.text);
}

void tl_round_keep(const struct tl_round *round, const char *name, struct tl_routine_job *job)
{
    struct tl_routine_job before;

    tl_routine_job_read(round->records, name, &before);
    job->at_s = tl_now_s();
    tl_routine_job_write(round->records, name, job);
    if (job->state != TL_ROUTINE_OK && strcmp(job->text, before.text) != 0)
        tl_warning("%s: %s", name, job->text);
    if (job->state == TL_ROUTINE_OK && before.state != TL_ROUTINE_OK)
        tl_note("%s: in order again", name);
    TL_TEXT(key, "failure %s %d", name, round->today);
    if (job->state == TL_ROUTINE_FAILED && before.state != TL_ROUTINE_FAILED)
        tl_round_tell(round,
                      (struct tl_routine_event){
                          .key = key, .job = name, .topic = TL_ROUTINE_FAILURE, .text = job->text});
}

void tl_round_done(const struct tl_round *round, const char *name, int64_t period)
{
    tl_round_keep(round, name, &(struct tl_routine_job){.period = period});
}

void tl_round_drop(const struct tl_round *round, const char *name)
{
    struct tl_routine_job job;

    tl_routine_job_read(round->records, name, &job);
    if (job.state != TL_ROUTINE_OK)
        tl_round_done(round, name, job.period);
}

void tl_round_fail(const struct tl_round *round, const char *name, const char *command,
                   const char *format, ...)
{
    struct tl_routine_job job;
    va_list args;

    tl_routine_job_read(round->records, name, &job);
    job = (struct tl_routine_job){.period = job.period, .state = TL_ROUTINE_FAILED};
    va_start(args, format);
    append_list(job.text, false, format, args);
    va_end(args);
    tl_run_append(job.command, "%s", command != NULL ? command : "");
    tl_round_keep(round, name, &job);
}

void tl_round_failed(const struct tl_round *round, const char *name, const char *what,
                     const struct tl_run_result *result)
{
    const char *error = tl_result_error(result, "text");
    char cause[200];

    if (tl_stop_asked()) /* no failure: the next start does it */
        return;
    tl_result_cause(cause, sizeof cause, result);
    tl_round_fail(round, name, result->typed, "%s: %s", what, error != NULL ? error : cause);
}
