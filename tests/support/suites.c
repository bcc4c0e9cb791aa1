/* The main of a folder's test program.  It runs the suite that the program's own name or its first
 * argument names, or only its tests that match TALLY_TEST.  The build writes suites.def. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define TL_SUITE(name) int name##_main(int argc, char **argv);
#include "suites.def"
#undef TL_SUITE

static const struct suite {
    const char *name;
    int (*run)(int argc, char **argv);
} suites[] = {
#define TL_SUITE(name) {#name, name##_main},
#include "suites.def"
};
#define SUITE_COUNT (sizeof suites / sizeof suites[0])

static const struct suite *suite_named(const char *path)
{
    const char *slash = strrchr(path, '/');

    for (size_t i = 0; i < SUITE_COUNT; i++)
        if (strcmp(suites[i].name, slash != NULL ? slash + 1 : path) == 0)
            return &suites[i];
    return NULL;
}

int main(int argc, char **argv)
{
    cmocka_set_test_filter(getenv("TALLY_TEST"));
    for (int at = 0; at < argc && at < 2; at++) {
        const struct suite *suite = suite_named(argv[at]);

        if (suite != NULL)
            return suite->run(argc - at, argv + at);
    }
    (void)fprintf(stderr, "usage: %s SUITE [ARGUMENT...]\n\nsuites:\n", argv[0]);
    for (size_t i = 0; i < SUITE_COUNT; i++)
        (void)fprintf(stderr, "  %s\n", suites[i].name);
    return 2;
}
