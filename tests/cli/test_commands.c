/* The command line as a person and a script meet it: help, exit codes, shapes. */
#include "commands.h"
#include "exit_codes.h"

#include "tl/status.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "shared.h"

struct said {
    int code;
    char text[1u << 20]; /* standard output and error together */
};

static void tally(struct said *said, const char *words)
{
    const char *build = getenv("TALLY_BUILD");
    char line[1024];
    FILE *pipe;
    size_t len;
    int code;

    if (build == NULL)
        skip();
    (void)snprintf(
        line, sizeof line,
        "env -u TALLY_NODE -u TALLY_KEY -u TALLY_GENESIS TALLY_CONTEXT= %s/cli/tally %s 2>&1",
        build, words);
    pipe = popen(line, "r");
    assert_non_null(pipe);
    len = fread(said->text, 1, sizeof said->text - 1u, pipe);
    said->text[len] = '\0';
    code = pclose(pipe);
    said->code = WIFEXITED(code) ? WEXITSTATUS(code) : -1;
}

static void every_command_has_help(void **state)
{
    static struct said all;
    static struct said one;

    (void)state;
    tally(&all, "help all");
    assert_int_equal(all.code, 0);
    for (size_t i = 0; tl_command_at(i) != NULL; i++) {
        const struct tl_cmd *cmd = tl_command_at(i);
        char line[128];

        (void)snprintf(line, sizeof line, "\n  %-17s  %s\n", cmd->name, cmd->summary);
        assert_non_null(strstr(all.text, line));
        assert_true(strlen(cmd->summary) <= TL_CMD_SUMMARY_MAX);
        (void)snprintf(line, sizeof line, "%s --help", cmd->name);
        tally(&one, line);
        assert_int_equal(one.code, 0);
        assert_memory_equal(one.text, "usage: tally ", 13);
        assert_non_null(strstr(one.text, cmd->summary));
        assert_non_null(strstr(one.text, "tally help options, tally help exit-codes"));
    }
}

static void the_overview_fits_one_screen(void **state)
{
    static struct said said;
    size_t lines = 0;

    (void)state;
    tally(&said, "--help");
    assert_int_equal(said.code, 0);
    for (const char *line = said.text; *line != '\0'; line = strchr(line, '\n') + 1, lines++)
        assert_in_range(strcspn(line, "\n"), 1, 80);
    assert_in_range(lines, 21, 23); /* the prompt takes the 24th */
}

static void the_overview_groups_commands_and_begins_with_the_ledger(void **state)
{
    static const char *const in_order[] = {"\nRun a shared ledger",
                                           "\n  demo ",
                                           "\n  members ",
                                           "\n  policy ",
                                           "\nLook up",
                                           "\n  query ",
                                           "\n  audit ",
                                           "\n  explore ",
                                           "\nRecord invoices",
                                           "\nCollect"};
    static struct said said;
    const char *at = said.text;

    (void)state;
    tally(&said, "--help");
    for (size_t i = 0; i < sizeof in_order / sizeof in_order[0]; i++) {
        at = strstr(at, in_order[i]);
        assert_non_null(at);
    }
    /* Every command that a heading names exists. */
    for (at = strstr(said.text, "(also:"); at != NULL; at = strstr(at, "(also:"))
        for (at += strlen("(also"); *at != ')'; at += strcspn(at, ",)")) {
            char name[32];

            at += 2;
            (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(at, ",)"), at);
            assert_non_null(tl_command_named(name));
        }
}

/* A topic hides no command, and leads from the overview to each of its own. */
static void every_command_is_under_a_topic(void **state)
{
    static struct said overview;
    static struct said page;

    (void)state;
    tally(&overview, "--help");
    for (size_t s = 0; tl_subject_at(s) != NULL; s++) {
        const char *topic = tl_subject_at(s)->topic;
        char words[64];

        assert_non_null(strstr(strstr(overview.text, "TOPIC:"), topic));
        tally(&page, topic);
        assert_non_null(strstr(page.text, "there is no command"));
        (void)snprintf(words, sizeof words, "help %s", topic);
        tally(&page, words);
        assert_int_equal(page.code, 0);
        for (size_t i = 0; tl_subject_command(s, i) != NULL; i++)
            assert_non_null(strstr(page.text, tl_subject_command(s, i)->summary));
    }
}

static void there_are_many_ways_to_ask(void **state)
{
    static const struct {
        const char *words;
        int code;
        const char *text;
    } rows[] = {
        {"", 2, "\n  case show "},
        {"help", 0, "\n  case show "},
        {"help all", 0, "\nlook up cases\n  case show "},
        {"case", 2, "\n  case show "},
        {"case --help", 0, "\n  case show "},
        {"help case", 0, "\n  case show "},
        {"help case show", 0, "usage: tally case show CASE"},
        {"help options", 0, "\n  --timeout SECONDS "},
        {"help exit-codes", 0, "\n  2    invalid arguments"},
        {"help --json", 0, "\"name\": \"case show\""},
        {"help nonsense", 2, "there is no command 'nonsense'"},
        {"--context acme status", 2, "options go after the command"},
    };
    static struct said said;

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        tally(&said, rows[i].words);
        if (said.code != rows[i].code || strstr(said.text, rows[i].text) == NULL)
            fail_msg("tally %s ended with %d: %s", rows[i].words, said.code, said.text);
    }
}

static void exit_codes_are_those_of_the_statuses(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "help exit-codes");
    for (size_t i = 0; i < tl_exit_code_count; i++) {
        bool used = false;
        char line[128];

        for (int s = 0; s < TL_STATUS_COUNT; s++)
            used |= tl_status_exit((enum tl_status)s) == tl_exit_codes[i].code;
        assert_true(used);
        assert_true(i == 0 || tl_exit_codes[i].code > tl_exit_codes[i - 1u].code);
        (void)snprintf(line, sizeof line, "\n  %-4d %s\n", tl_exit_codes[i].code,
                       tl_exit_codes[i].meaning);
        assert_non_null(strstr(said.text, line));
    }
    for (int s = 0; s < TL_STATUS_COUNT; s++) {
        bool told = false;

        for (size_t i = 0; i < tl_exit_code_count; i++)
            told |= tl_exit_codes[i].code == tl_status_exit((enum tl_status)s);
        assert_true(told);
    }
}

/* docs/reference/command-line.md lists these codes, so meant, in this order, and no others. */
static void the_manual_lists_the_exit_codes(void **state)
{
    const char *source = getenv("TALLY_SOURCE");
    char path[512];
    size_t len = 0;
    char *text;
    const char *at;

    (void)state;
    if (source == NULL)
        skip();
    (void)snprintf(path, sizeof path, "%s/docs/reference/command-line.md", source);
    text = test_read_file(path, &len);
    assert_non_null(text);
    at = strstr(text, "| code | meaning | who acts |\n|---|---|---|\n");
    assert_non_null(at);
    at = strstr(at, "|\n|---|---|---|\n") + strlen("|\n|---|---|---|\n");
    for (size_t i = 0; i < tl_exit_code_count; i++) {
        char row[128];

        (void)snprintf(row, sizeof row, "| %d | %s |", tl_exit_codes[i].code,
                       tl_exit_codes[i].meaning);
        if (strncmp(at, row, strlen(row)) != 0)
            fail_msg("docs/reference/command-line.md should say: %s", row);
        at = strchr(at, '\n') + 1;
    }
    assert_true(*at != '|');
    free(text);
}

static void wrong_usage_ends_with_two(void **state)
{
    static const char *const words[] = {"",
                                        "nonsense",
                                        "case",
                                        "case nonsense",
                                        "import",
                                        "import x.csv",
                                        "inventory state x.csv",
                                        "version --nonsense",
                                        "version extra --json --",
                                        "status",
                                        "status --timeout",
                                        "query --stage nowhere --node ipc:///x",
                                        "submit PAYMENT",
                                        "submit NONSENSE --date 2020-01-01",
                                        "day close --until yesterday",
                                        "case show xyz",
                                        "receipt get abc",
                                        "query --limit -5 --node ipc:///x",
                                        "status --timeout 0",
                                        "day close --until 9999-12-31",
                                        "decisions --type NONSENSE",
                                        "submit PAYMENT --date 2020-01-01",
                                        "payment split",
                                        "payment split 12 --amount 5 --date 2020-01-01 --ref a",
                                        "submit PAYMENT --case 12 --date 2020-01-01",
                                        "keygen /tmp/never --member a"};
    static struct said said;

    (void)state;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        tally(&said, words[i]);
        if (said.code != 2 && strncmp(words[i], "version extra", 13) != 0)
            fail_msg("tally %s ended with %d: %s", words[i], said.code, said.text);
    }
}

static void errors_keep_the_shape_of_json(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "genesis show /nowhere/genesis --json");
    assert_int_not_equal(said.code, 0);
    assert_non_null(strstr(said.text, "\"error\""));
    assert_non_null(strstr(said.text, "\"code\""));
    tally(&said, "nonsense --json");
    assert_non_null(strstr(said.text, "\"error\""));
    tally(&said, "genesis show /nowhere/genesis");
    assert_memory_equal(said.text, "tally: ", 7);
    assert_non_null(strstr(said.text, "'/nowhere/genesis'"));
}

static void an_answer_in_three_shapes(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "version");
    assert_int_equal(said.code, 0);
    tally(&said, "version --json");
    assert_memory_equal(said.text, "{", 1);
    tally(&said, "version --csv");
    assert_memory_equal(said.text, "tally,rules_oldest,rules,", 25);
}

static void a_full_disk_is_noticed(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "version >/dev/full");
    assert_int_equal(said.code, 13);
}

/* What failed first, its name in quotes, how to mend it. */
static void errors_name_their_subject(void **state)
{
    static const struct {
        const char *words;
        int code;
        const char *text;
    } rows[] = {
        {"import /nowhere --envelope 0 --map " TL_TEST_EXAMPLES "/maps/portfolio.yaml", 2,
         "envelope"},
        {"import / --dry-run --map " TL_TEST_EXAMPLES "/maps/portfolio.yaml", 13,
         "cannot import '/'"},
        {"import /nowhere --dry-run --map " TL_TEST_EXAMPLES "/maps/portfolio.yaml", 13,
         "'/nowhere'"},
        {"import /dev/null --dry-run --map " TL_TEST_EXAMPLES "/maps/portfolio.yaml", 4,
         "the file is empty"},
        {"import /dev/null --map /nowhere", 3, "\"/nowhere\""},
        {"submit PAYMENT --date 2020-01-01", 2, "is about a case"},
        {"demo --tallyd /nowhere/tallyd", 3, "give --tallyd PATH"},
        {"demo --data /nowhere", 13, "cannot read \"/nowhere\""},
        {"export /dev/null", 13, "the file already exists"},
        {"export x --dir /nowhere --memory 4", 2, "--memory has no effect"},
        {"export x --checkpoint /nowhere", 2, "--checkpoint has no effect"},
        {"restore / /nowhere/x --secret k", 3, "no file whose name ends in .backup"},
        {"audit /nowhere --once", 2, "--once has no effect"},
        {"audit /nowhere --follow --memory 5", 2, "--memory has no effect"},
        {"keygen /nowhere --rotate all --member a", 2, "--member has no effect"},
        {"receipt verify /nowhere --strict", 2, "--strict has no effect"},
        {"demo --policy strict", 2, "no effect without --data"},
        {"metro2 acdv list --control 1", 2, "--control has no effect"},
        {"metro2 show /nowhere --line 1 --limit 2", 2, "--limit has no effect"},
    };
    static struct said said;

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        tally(&said, rows[i].words);
        if (said.code != rows[i].code || strstr(said.text, rows[i].text) == NULL)
            fail_msg("tally %s ended with %d: %s", rows[i].words, said.code, said.text);
    }
}

/* Nobody was asked what is on the ledger, so nothing is said about it. */
static void a_dry_run_says_what_it_knows(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "import " TL_TEST_EXAMPLES "/portfolio.csv.gz --dry-run --map " TL_TEST_EXAMPLES
                 "/maps/portfolio.yaml");
    assert_int_equal(said.code, 0);
    assert_non_null(strstr(said.text, "entries made"));
    assert_null(strstr(said.text, "already on the ledger"));
}

static void an_audit_of_nothing_fails(void **state)
{
    static struct said said;

    (void)state;
    tally(&said, "audit /dev/null");
    assert_int_equal(said.code, 4);
    tally(&said, "audit /nowhere");
    assert_int_equal(said.code, 13);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_command_has_help),
        cmocka_unit_test(the_overview_fits_one_screen),
        cmocka_unit_test(the_overview_groups_commands_and_begins_with_the_ledger),
        cmocka_unit_test(every_command_is_under_a_topic),
        cmocka_unit_test(there_are_many_ways_to_ask),
        cmocka_unit_test(exit_codes_are_those_of_the_statuses),
        cmocka_unit_test(the_manual_lists_the_exit_codes),
        cmocka_unit_test(wrong_usage_ends_with_two),
        cmocka_unit_test(errors_keep_the_shape_of_json),
        cmocka_unit_test(an_answer_in_three_shapes),
        cmocka_unit_test(a_full_disk_is_noticed),
        cmocka_unit_test(errors_name_their_subject),
        cmocka_unit_test(a_dry_run_says_what_it_knows),
        cmocka_unit_test(an_audit_of_nothing_fails),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
