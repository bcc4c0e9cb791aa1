/* Runs a command of tally or tally-send as a function call, and keeps what it prints. */
#include "member.h"

#include "base/mem.h"
#include "call/say.h"
#include "deliver/office.h"
#include "dispatch.h"
#include "referral/referral.h"
#include "replace.h"
#include "run/child.h"
#include "run/run.h"

#include "tl/clock.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define WORDS_MAX           64
#define LINES_KEPT          8u
#define LINE_BYTES          200
#define SHOWN_BYTES         3000
#define AWAIT_SECONDS       30u
#define OWN_WORKSPACE_EVERY 8u

struct capture {
    char *text;
    size_t len;
};

static struct {
    char line[LINES_KEPT][LINE_BYTES];
    size_t lines;
    struct capture out;
    struct capture err;
    const char *input;
    int code;
} last;

void print_last_commands(void)
{
    for (size_t i = last.lines > LINES_KEPT ? last.lines - LINES_KEPT : 0; i < last.lines; i++)
        (void)fprintf(stderr, "$ tally %s\n", last.line[i % LINES_KEPT]);
    if (last.lines > 0)
        (void)fprintf(stderr, "%.*s%.*s\n", SHOWN_BYTES, last.err.text, SHOWN_BYTES, last.out.text);
}

void forget_commands(void)
{
    free(last.out.text);
    free(last.err.text);
    memset(&last, 0, sizeof last);
}

int last_exit_code(void)
{
    return last.code;
}

void type_in(const char *input)
{
    last.input = input;
}

const char *said(void)
{
    return format("%s", last.err.text);
}

const char *output(void)
{
    return format("%s%s", last.err.text, last.out.text);
}

bool always_borrow;

/* Opening a workspace takes longer than most commands, so they borrow the member's, as the server's
 * requests do.  Some keep their own, which shows that results are stored and not only remembered.
 */
static bool borrows(const struct tl_call *call)
{
    static const char *const connection[] = {"node", "genesis", "key",     "epochs", "to",
                                             "book", "records", "context", "timeout"};

    for (size_t i = 0; i < call->args.count; i++)
        for (size_t k = 0; k < sizeof connection / sizeof connection[0]; k++)
            if (strcmp(call->args.opt[i]->name, connection[k]) == 0)
                return false;
    return always_borrow || last.lines % OWN_WORKSPACE_EVERY != 0 ||
           tl_workspace_guest(member_workspace()) != 0;
}

REPLACE(enum tl_status, tl_call_open, (struct tl_call * call))
{
    const enum tl_status status = __real_tl_call_open(call);

    if (status == TL_OK && borrows(call)) {
        tl_workspace_free(call->ws);
        call->ws = member_workspace();
    }
    return status;
}

REPLACE(void, tl_call_close, (struct tl_call * call))
{
    if (call->ws == member_workspace())
        call->ws = NULL;
    __real_tl_call_close(call);
}

/* Divides the line in place. */
static int split(char *line, char **words)
{
    int found = 0;

    for (line += strspn(line, " "); *line != '\0'; line += strspn(line, " ")) {
        const bool quoted = *line == '\'';

        assert_true(found < WORDS_MAX - 1);
        words[found++] = line += quoted;
        line += strcspn(line, quoted ? "'" : " ");
        assert_true(*line != '\0' || !quoted);
        if (*line != '\0')
            *line++ = '\0';
    }
    words[found] = NULL;
    return found;
}

static FILE *capture(struct capture *into)
{
    FILE *stream;

    free(into->text);
    stream = open_memstream(&into->text, &into->len);
    assert_non_null(stream);
    return stream;
}

/* A failed TL_CHECK has written its words to the captured stream. */
static void on_abort(int number)
{
    (void)number;
    (void)fflush(stderr);
    (void)!write(STDERR_FILENO, last.err.text, last.err.len);
}

static const struct tl_program_act acts[] = {{"run", tl_run_act},
                                             {"send", tl_send_act},
                                             {"send preview", tl_send_preview_act},
                                             {"send check", tl_send_check_act},
                                             {"send templates", tl_send_templates_act},
                                             {"suit refer", tl_suit_refer_act},
                                             {"suit packet", tl_suit_packet_act},
                                             {NULL, NULL}};

/* The routine's jobs are calls too. */
REPLACE(void, tl_child_run, (struct tl_child * child, const struct tl_child_plan *plan))
{
    struct tl_rows rows = {.visitor = plan->visitor};
    struct capture out = {0};
    struct capture err = {0};
    FILE *const routine[] = {stdout, stderr};
    char *words[WORDS_MAX] = {0};
    int argc = 0;

    for (; plan->argv[argc] != NULL; argc++) {
        assert_true(argc < WORDS_MAX - 1);
        words[argc] = (char *)(uintptr_t)format("%s", plan->argv[argc]);
    }
    stdout = capture(&out);
    stderr = capture(&err);
    clock_tick();
    *child = (struct tl_child){.end = TL_CHILD_EXITED, .code = tl_dispatch(argc, words, acts)};
    assert_true(fclose(stdout) == 0 && fclose(stderr) == 0);
    stdout = routine[0];
    stderr = routine[1];
    (void)snprintf(child->warnings, sizeof child->warnings, "%s", err.text);
    tl_rows_feed(&rows, tl_bytes(out.text, out.len));
    child->result = tl_rows_end(&rows);
    free(out.text);
    free(err.text);
}

/* Only the streams are replaced, so the node's log and a sanitizer still reach the descriptor. */
static int dispatch(int argc, char **argv)
{
    const char *input = last.input != NULL ? last.input : "";
    FILE *const real[] = {stdin, stdout, stderr};
    FILE *const ours[] = {fmemopen(NULL, strlen(input) + 1u, "w+"), capture(&last.out),
                          capture(&last.err)};
    int code;

    assert_true(ours[0] != NULL && fputs(input, ours[0]) >= 0);
    rewind(ours[0]);
    last.input = NULL;
    stdin = ours[0];
    stdout = ours[1];
    stderr = ours[2];
    (void)signal(SIGABRT, on_abort);
    tl_say_json(false);
    code = tl_dispatch(argc, argv, acts);
    (void)signal(SIGABRT, SIG_DFL);
    stdin = real[0];
    stdout = real[1];
    stderr = real[2];
    for (size_t i = 0; i < 3; i++)
        assert_int_equal(fclose(ours[i]), 0);
    return code;
}

static const char *run(int code, const char *line)
{
    const char *whole = format("tally %s", line);
    char *copy = tl_mem_copy(whole, strlen(whole));
    char *words[WORDS_MAX];

    (void)snprintf(last.line[last.lines++ % LINES_KEPT], LINE_BYTES, "%s", line);
    clock_tick();
    last.code = dispatch(split(copy, words), words);
    tl_mem_free(copy);
    expect(code == ANY_EXIT || last.code == code, "the command exits with %d, not %d", last.code,
           code);
    return format("%s", last.out.text);
}

const char *tally_prints(int code, const char *pattern, ...)
{
    va_list args;
    const char *line;

    va_start(args, pattern);
    line = format_list(pattern, args);
    va_end(args);
    return run(code, line);
}

const struct tl_json *tally_exits(int code, const char *pattern, ...)
{
    va_list args;
    const char *line;

    va_start(args, pattern);
    line = format_list(pattern, args);
    va_end(args);
    return parse(run(code, format("%s --json", line)));
}

void await(const char *word, const char *line)
{
    const uint64_t end_ms = tl_clock_mono_ms() + AWAIT_SECONDS * 1000u;

    while (strstr(run(ANY_EXIT, line), word) == NULL) {
        expect(tl_clock_mono_ms() < end_ms, "the command never prints '%s'", word);
        tl_clock_sleep_ms(5);
    }
}
