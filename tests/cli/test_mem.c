/* Memory that runs out: a message and its exit code, in the shape that was asked for. */
#include "base/mem.h"
#include "call/say.h"
#include "tl/json.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

/* Takes all there is, down to the smallest piece, under a limit that others do not feel. */
static void use_up(void)
{
    const struct rlimit limit = {256u << 20, 256u << 20};

    if (setrlimit(RLIMIT_AS, &limit) != 0)
        _exit(99);
    for (size_t size = 1u << 20; size >= 16u; size /= 2u) {
        /* volatile: a compiler may leave out memory that nobody reads. */
        void *volatile taken = malloc(size);

        while (taken != NULL)
            taken = malloc(size);
    }
}

static void ask(void)
{
    (void)tl_mem_new(1, 4096);
}

static void report(void)
{
    exit(tl_fail(TL_ERR_NOT_FOUND, NULL, "cannot find '%s'", "x"));
}

static void build(void)
{
    tl_json_print(tl_json_object(), stdout);
}

/* What a child without memory says on `fd`, and that it ends with 10. */
static void child(void (*act)(void), bool json, int fd, char *said, size_t cap)
{
    int ends[2];
    int status;
    pid_t pid;
    ssize_t got;

    assert_int_equal(pipe(ends), 0);
    (void)fflush(NULL);
    pid = fork();
    if (pid == 0) {
        (void)dup2(ends[1], fd);
        tl_say_json(json);
        use_up();
        act();
        _exit(98);
    }
    (void)close(ends[1]);
    got = read(ends[0], said, cap - 1u);
    (void)close(ends[0]);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 10);
    said[got < 0 ? 0 : got] = '\0';
}

static void no_memory_is_told_without_any(void **state)
{
    static void (*const acts[])(void) = {ask, report, build};
    char said[512];
    char why[128];

    (void)state;
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    skip(); /* sanitizers need more address space than any limit leaves */
#endif
    for (size_t i = 0; i < sizeof acts / sizeof acts[0]; i++) {
        struct tl_json *answer;
        const struct tl_json *error;

        child(acts[i], false, STDERR_FILENO, said, sizeof said);
        assert_string_equal(said, "tally: cannot go on: out of memory\n");
        child(acts[i], true, STDOUT_FILENO, said, sizeof said);
        answer = tl_json_parse(tl_bytes_str(said), why, sizeof why);
        assert_non_null(answer);
        error = tl_json_get(answer, "error");
        assert_string_equal(tl_json_chars(tl_json_get(error, "code")), "ERR_NO_MEMORY");
        assert_string_equal(tl_json_chars(tl_json_get(error, "text")),
                            "cannot go on: out of memory");
        tl_json_free(answer);
    }
}

int main(void)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(no_memory_is_told_without_any)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
