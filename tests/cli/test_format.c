/* A text is whole, refused, or visibly shortened, and one that is cut by mistake stops the build
 * that checks itself. */
#include "tl/basics.h"

#include <setjmp.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

static void a_text_that_must_fit_and_does_not_stops_a_checked_build(void **state)
{
    char number[8];
    int status;
    pid_t pid;

    (void)state;
    TL_COPY(number, "INV-123");
    assert_string_equal(number, "INV-123");
    (void)fflush(NULL);
    pid = fork();
    if (pid == 0) {
        (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
        (void)signal(SIGABRT, SIG_DFL);
        (void)close(STDERR_FILENO);
        TL_COPY(number, "INV-1234");
        _exit(strcmp(number, "INV-...") != 0);
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
#ifdef TL_VERIFY
    assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT);
#else
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
#endif
}

static void a_shortened_text_shows_its_cut_after_a_whole_character(void **state)
{
    char text[8];

    (void)state;
    TL_SHORTEN(text, "%s", "1234567");
    assert_string_equal(text, "1234567");
    tl_shorten_more(text, sizeof text, "%d", 8);
    assert_string_equal(text, "1234...");
    TL_SHORTEN(text, "%s", "Peñón Blanco");
    assert_string_equal(text, "Peñ...");
    assert_string_equal(TL_BRIEF(6, "Peñón Blanco"), "Pe...");
    assert_string_equal(TL_BRIEF(6, "Peña"), "Peña");
}

static void an_outside_text_that_does_not_fit_leaves_nothing(void **state)
{
    char number[8];

    (void)state;
    assert_true(TL_FITS(number, "INV-%d", 123));
    assert_string_equal(number, "INV-123");
    assert_false(TL_FITS(number, "INV-%d", 1234));
    assert_string_equal(number, "");
}

static void a_growing_text_has_any_length(void **state)
{
    TL_TEXT(text, "%0255d", 1);

    (void)state;
    assert_int_equal(strlen(text), 255);
    tl_text_add(&text, "2");
    tl_text_set(&text, "%s%s", text, text);
    assert_int_equal(strlen(text), 512);
    assert_string_equal(text + 509, "012");
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_text_that_must_fit_and_does_not_stops_a_checked_build),
        cmocka_unit_test(a_shortened_text_shows_its_cut_after_a_whole_character),
        cmocka_unit_test(an_outside_text_that_does_not_fit_leaves_nothing),
        cmocka_unit_test(a_growing_text_has_any_length)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
