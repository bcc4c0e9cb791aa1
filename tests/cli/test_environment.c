/* Only the documented options have an environment variable. */
#include "call/opt.h"

#include "tl/file.h"

#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static const char *const documented[] = {"node",    "genesis", "epochs",  "key",      "context",
                                         "timeout", "book",    "records", "examples", "encoding"};
#define DOCUMENTED (sizeof documented / sizeof documented[0])

static const char *variable_of(const char *option)
{
    static char name[64];

    (void)snprintf(name, sizeof name, "TALLY_%s", option);
    for (char *at = name; *at != '\0'; at++)
        *at = *at == '-' ? '_' : (char)toupper((unsigned char)*at);
    return name;
}

static void check_option(const char *option)
{
    const struct tl_opt options[] = {{option, "VALUE", ""}, TL_OPT_END};
    struct tl_args args;
    bool expected = false;

    for (size_t i = 0; i < DOCUMENTED; i++)
        expected = expected || strcmp(documented[i], option) == 0;
    assert_int_equal(setenv(variable_of(option), "1", 1), 0);
    assert_int_equal(tl_opt_parse(&args, options, 0, NULL), TL_OK);
    if ((tl_opt_value(&args, option) != NULL) != expected)
        fail_msg("%s is %s", variable_of(option), expected ? "ignored" : "read");
}

static void the_manual_lists_each_variable(void **state)
{
    static const char *const pages[] = {"docs/reference/command-line.md", "docs/man/tally.1.scd"};
    const char *source = getenv("TALLY_SOURCE");

    (void)state;
    if (source == NULL)
        skip();
    for (size_t p = 0; p < sizeof pages / sizeof pages[0]; p++) {
        char path[TL_PATH_MAX];
        struct tl_file_bytes page;

        assert_true(tl_path_join(path, sizeof path, source, pages[p]));
        assert_int_equal(tl_file_read(path, (size_t)1 << 20, &page, NULL), TL_OK);
        for (size_t i = 0; i < DOCUMENTED; i++)
            assert_non_null(strstr(page.text, variable_of(documented[i])));
        tl_file_bytes_free(&page);
    }
}

/* The program's help has every option as a "name". */
static void no_other_option_has_a_variable(void **state)
{
    static char help[1 << 20];
    const char *build = getenv("TALLY_BUILD");
    char word[64];
    size_t count = 0;
    FILE *pipe;

    (void)state;
    if (build == NULL)
        skip();
    pipe = popen("\"$TALLY_BUILD\"/cli/tally help --json", "r");
    assert_non_null(pipe);
    assert_in_range(fread(help, 1, sizeof help, pipe), 1, sizeof help - 1u);
    assert_int_equal(pclose(pipe), 0);
    for (const char *at = help; (at = strstr(at, "\"name\":")) != NULL; count++) {
        at = strchr(at + strlen("\"name\":"), '"') + 1;
        (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(at, "\""), at);
        check_option(word);
    }
    assert_true(count > 100);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_manual_lists_each_variable),
        cmocka_unit_test(no_other_option_has_a_variable),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
