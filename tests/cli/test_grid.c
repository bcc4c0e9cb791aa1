/* Tables on a terminal: nothing is wider than it, nothing is left out in silence. */
#include "call/grid.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define COLUMNS 5u
static const char *const titles[COLUMNS] = {"day", "currency", "what it was", "days to answer",
                                            "owed"};
static const char *const rows[2][COLUMNS] = {
    {"2025-05-31", "840", "a reminder to Łucja, by letter", "7", "1500.00"},
    {"2025-06-01", "840", "0123456789abcdef0123456789abcdef", "12", "80.50"}};

static bool amounts; /* the last two columns, of one rank */

static void draw(size_t count)
{
    struct tl_grid grid = {.columns = 0};

    for (size_t c = 0; c < COLUMNS; c++)
        tl_grid_column(&grid, titles[c], c > 2);
    for (size_t c = 3; c < COLUMNS && amounts; c++) {
        grid.column[c].money = true;
        grid.column[c].rank = count - 1u;
    }
    for (size_t r = 0; r < count; r++)
        for (size_t c = 0; c < COLUMNS; c++)
            tl_grid_measure(&grid, c, rows[r][c]);
    tl_grid_heading(&grid);
    for (size_t r = 0; r < count; r++)
        tl_grid_row(&grid, rows[r]);
}

/* What `fd` was given while a table of `count` rows was drawn. */
static void drawn(const char *columns, size_t count, int fd, char *text, size_t cap)
{
    FILE *to = tmpfile();
    FILE *other = tmpfile();
    int kept[2] = {dup(STDOUT_FILENO), dup(STDERR_FILENO)};
    ssize_t len;

    assert_non_null(to);
    assert_non_null(other);
    assert_int_equal(setenv("COLUMNS", columns, 1), 0);
    (void)fflush(stdout);
    assert_true(dup2(fileno(fd == STDOUT_FILENO ? to : other), STDOUT_FILENO) >= 0);
    assert_true(dup2(fileno(fd == STDERR_FILENO ? to : other), STDERR_FILENO) >= 0);
    draw(count);
    (void)fflush(stdout);
    assert_true(dup2(kept[0], STDOUT_FILENO) >= 0 && dup2(kept[1], STDERR_FILENO) >= 0);
    (void)close(kept[0]);
    (void)close(kept[1]);
    len = pread(fileno(to), text, cap - 1u, 0);
    assert_true(len >= 0);
    text[len] = '\0';
    (void)fclose(to);
    (void)fclose(other);
}

static void says(const char *columns, size_t count, const char *table, const char *talk)
{
    char text[4096];

    drawn(columns, count, STDOUT_FILENO, text, sizeof text);
    assert_string_equal(text, table);
    drawn(columns, count, STDERR_FILENO, text, sizeof text);
    assert_string_equal(text, talk);
}

static void files_have_it_whole(void **state)
{
    (void)state;
    says("", 2,
         "day         currency  what it was                       days to answer     owed\n"
         "2025-05-31  840       a reminder to Łucja, by letter                 7  1500.00\n"
         "2025-06-01  840       0123456789abcdef0123456789abcdef              12    80.50\n",
         "");
}

static void headings_and_texts_go_on_below(void **state)
{
    (void)state;
    says("60", 2,
         "day         currency  what it was              days     owed\n"
         "                                                 to\n"
         "                                             answer\n"
         "2025-05-31  840       a reminder to Łucja,        7  1500.00\n"
         "                      by letter\n"
         "2025-06-01  840       0123456789abcdef01234      12    80.50\n"
         "                      56789abcdef\n",
         "");
}

static void what_has_no_room_is_said(void **state)
{
    (void)state;
    says("46", 2,
         "day         what it was          days     owed\n"
         "                                   to\n"
         "                               answer\n"
         "2025-05-31  a reminder to           7  1500.00\n"
         "            Łucja, by letter\n"
         "2025-06-01  0123456789abcdef0      12    80.50\n"
         "            123456789abcdef\n",
         "in every row: currency 840\n");
    says("30", 2,
         "day         what it was\n"
         "2025-05-31  a reminder to\n"
         "            Łucja, by letter\n"
         "2025-06-01  0123456789abcdef01\n"
         "            23456789abcdef\n",
         "in every row: currency 840\n"
         "not shown here (see --csv or --json):\ndays to answer, owed\n");
}

/* One column stays however narrow it is. */
static void one_column_stays(void **state)
{
    (void)state;
    says("3", 1, "what it was\na reminder to\nŁucja, by letter\n",
         "in every row: day 2025-05-31, currency\n840, days to answer 7, owed 1500.00\n");
}

static void amounts_move_below(void **state)
{
    char text[4096];

    (void)state;
    amounts = true;
    for (size_t count = 1; count <= 2; count++) {
        drawn("10", count, STDOUT_FILENO, text, sizeof text);
        assert_non_null(strstr(text, "   7\n  1500.00\n"));
        drawn("10", count, STDERR_FILENO, text, sizeof text);
        assert_null(strstr(text, "owed"));
    }
    amounts = false;
}

/* As of an answer without rows, whose columns nobody knows. */
static void no_columns(void **state)
{
    struct tl_grid grid = {.columns = 0};

    (void)state;
    tl_grid_heading(&grid);
    tl_grid_row(&grid, NULL);
}

/* What is empty goes first, then zeros, then what is the same, from the right in each. */
static void what_says_least_goes_first(void **state)
{
    static const char *const cells[2][4] = {{"0.00", "USD", "", "12.50"},
                                            {"0.00", "USD", "", "99.00"}};
    static const struct {
        const char *columns;
        bool out[4];
    } cases[] = {{"30", {false, false, false, false}},
                 {"22", {false, false, true, false}},
                 {"14", {true, false, true, false}},
                 {"8", {true, true, true, false}}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct tl_grid grid = {.columns = 0};

        assert_int_equal(setenv("COLUMNS", cases[i].columns, 1), 0);
        for (size_t c = 0; c < 4; c++) {
            tl_grid_column(&grid, "amount", true);
            tl_grid_measure(&grid, c, cells[0][c]);
            tl_grid_measure(&grid, c, cells[1][c]);
        }
        tl_grid_heading(&grid);
        for (size_t c = 0; c < 4; c++)
            assert_int_equal(grid.column[c].out, cases[i].out[c]);
    }
}

/* What `print` writes on a terminal that is so wide. */
static void writes(const char *columns, void (*print)(void), const char *wanted)
{
    FILE *to = tmpfile();
    int kept = dup(STDOUT_FILENO);
    char text[1024];
    ssize_t len;

    assert_non_null(to);
    assert_int_equal(setenv("COLUMNS", columns, 1), 0);
    (void)fflush(stdout);
    assert_true(dup2(fileno(to), STDOUT_FILENO) >= 0);
    print();
    (void)fflush(stdout);
    assert_true(dup2(kept, STDOUT_FILENO) >= 0);
    (void)close(kept);
    len = pread(fileno(to), text, sizeof text - 1u, 0);
    assert_true(len >= 0);
    text[len] = '\0';
    (void)fclose(to);
    assert_string_equal(text, wanted);
}

static void pairs(void)
{
    tl_grid_pair("height", 10, "12");
    tl_grid_pair("log root", 10, "0123456789abcdef0123456789abcdef0123456789abcdef");
}

/* A hash can be copied, also where it has no room beside its name. */
static void a_hash_stays_whole(void **state)
{
    (void)state;
    writes("", pairs,
           "height      12\nlog root    0123456789abcdef0123456789abcdef0123456789abcdef\n");
    writes("60", pairs,
           "height      12\nlog root    0123456789abcdef0123456789abcdef0123456789abcdef\n");
    writes("59", pairs,
           "height      12\nlog root\n    0123456789abcdef0123456789abcdef0123456789abcdef\n");
    writes("50", pairs,
           "height      12\nlog root\n0123456789abcdef0123456789abcdef0123456789abcdef\n");
}

static void lines(void)
{
    tl_grid_lines("It follows from\n\n  - leaf 7, 2025-05-31: a reminder to Łucja, by letter\n"
                  "rule: some.rule\n");
}

static void paragraph(void)
{
    tl_grid_flow("What is owed is the sum\nof the postings.  Each of them is a leaf.");
}

static void texts_go_on_below(void **state)
{
    (void)state;
    writes("", lines,
           "It follows from\n\n  - leaf 7, 2025-05-31: a reminder to Łucja, by letter\n"
           "rule: some.rule\n");
    writes("41", lines,
           "It follows from\n\n  - leaf 7, 2025-05-31: a reminder to\n    Łucja, by letter\n"
           "rule: some.rule\n");
    writes("", paragraph, "What is owed is the sum\nof the postings.  Each of them is a leaf.\n");
    writes("41", paragraph, "What is owed is the sum of the postings.\nEach of them is a leaf.\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_have_it_whole),
        cmocka_unit_test(headings_and_texts_go_on_below),
        cmocka_unit_test(what_has_no_room_is_said),
        cmocka_unit_test(one_column_stays),
        cmocka_unit_test(amounts_move_below),
        cmocka_unit_test(no_columns),
        cmocka_unit_test(what_says_least_goes_first),
        cmocka_unit_test(a_hash_stays_whole),
        cmocka_unit_test(texts_go_on_below),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
