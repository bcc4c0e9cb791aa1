/* Receivables and bank exports as offices send them, in lists/: each is read as its .expect
 * file says, by the columns that this names. */
#include "intake/table.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define COLUMNS_MAX 16u

struct expected {
    char text[16][160]; /* the lines */
    char delimiter[16];
    char encoding[16];
    size_t header_line;
    size_t rows;
    const char *names[COLUMNS_MAX + 1u]; /* of columns */
    size_t columns;
};

static void line_take(struct expected *e, char *line)
{
    char *value = strstr(line, ": ");

    assert_non_null(value);
    *value = '\0';
    value += 2;
    value[strcspn(value, "\r\n")] = '\0';
    if (strcmp(line, "delimiter") == 0)
        (void)snprintf(e->delimiter, sizeof e->delimiter, "%s", value);
    else if (strcmp(line, "encoding") == 0)
        (void)snprintf(e->encoding, sizeof e->encoding, "%s", value);
    else if (strcmp(line, "header_line") == 0)
        e->header_line = strtoul(value, NULL, 10);
    else if (strcmp(line, "rows") == 0)
        e->rows = strtoul(value, NULL, 10);
    else if (strncmp(line, "column.", 7) == 0)
        e->names[e->columns++] = value;
}

static void expected_read(struct expected *e, const char *path)
{
    FILE *file = fopen(path, "r");

    assert_non_null(file);
    *e = (struct expected){.columns = 0};
    for (size_t i = 0; i < 16 && fgets(e->text[i], sizeof e->text[i], file) != NULL; i++)
        line_take(e, e->text[i]);
    (void)fclose(file);
}

static const char *delimiter_word(char delimiter)
{
    return delimiter == ',' ? "comma" : delimiter == ';' ? "semicolon" : "tab";
}

static const char *encoding_word(const struct tl_table_found *found)
{
    if (strcmp(found->encoding, "UTF-16LE") == 0)
        return "utf-16";
    return strcmp(found->encoding, "UTF-8") == 0 ? "utf-8" : found->encoding;
}

static enum tl_status count_row(void *context, const struct tl_csv_row *row)
{
    (void)row;
    ++*(size_t *)context;
    return TL_OK;
}

static enum tl_status no_bad_row(void *context, const struct tl_csv_row *row, const char *why)
{
    (void)context;
    print_error("line %zu: %s\n", row->line, why);
    return TL_ERR_ENCODING;
}

/* Gives how many things are not as expected. */
static int compare(const char *name)
{
    char path[512];
    struct expected e;
    struct tl_table_found found;
    struct tl_why why = {0};
    size_t rows = 0;
    const struct tl_csv_sink sink = {count_row, no_bad_row, &rows};
    struct tl_table_wants wants = {.names = tl_table_names_any, .quiet = true};
    enum tl_status status;

    (void)snprintf(path, sizeof path, TL_TEST_LISTS "/%s.expect", name);
    expected_read(&e, path);
    wants.context = e.names;
    wants.usual_encoding = "windows-1252"; /* it counts only where the file is not UTF-8 */
    (void)snprintf(path, sizeof path, TL_TEST_LISTS "/%s.csv", name);
    status = tl_table_read(path, &wants, &sink, &found, &why);
    if (status == TL_OK && rows == e.rows + 1u && found.header_line == e.header_line &&
        strcmp(delimiter_word(found.delimiter), e.delimiter) == 0 &&
        strcmp(encoding_word(&found), e.encoding) == 0)
        return 0;
    print_error("%s: %s %s, %s, line %zu, %zu rows; not %s, %s, line %zu, %zu rows\n", name,
                why.text, delimiter_word(found.delimiter), encoding_word(&found), found.header_line,
                rows - 1u, e.delimiter, e.encoding, e.header_line, e.rows);
    return 1;
}

static void lists_are_read_as_they_were_meant(void **state)
{
    DIR *dir = opendir(TL_TEST_LISTS);
    struct dirent *entry;
    int lists = 0;
    int wrong = 0;

    (void)state;
    assert_non_null(dir);
    while ((entry = readdir(dir)) != NULL) {
        char *end = strstr(entry->d_name, ".expect");

        if (end == NULL)
            continue;
        *end = '\0';
        wrong += compare(entry->d_name);
        lists++;
    }
    (void)closedir(dir);
    assert_int_equal(lists, 18);
    assert_int_equal(wrong, 0);
}

/* How many rows behind the header a reader of invoice and amount is given. */
static size_t rows_given(const char *text)
{
    const char *names[] = {"customer", "invoice", "amount", NULL};
    const struct tl_table_wants wants = {
        .quiet = true, .names = tl_table_names_any, .context = names};
    size_t rows = 0;
    const struct tl_csv_sink sink = {count_row, no_bad_row, &rows};
    char path[] = "/tmp/test_lists_XXXXXX";
    int fd = mkstemp(path);
    struct tl_why why = {0};

    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    (void)close(fd);
    assert_int_equal(tl_table_read(path, &wants, &sink, NULL, &why), TL_OK);
    (void)unlink(path);
    return rows - 1u;
}

static void totals_are_no_rows_and_debtors_called_total_are(void **state)
{
#define HEAD "customer,invoice,date,amount,email\n"
    (void)state;
    assert_int_equal(rows_given(HEAD "Bar,7,2024-01-02,5.00,\nTotal,,,5.00,\n"), 1);
    assert_int_equal(rows_given(HEAD "Bar,7,2024-01-02,5.00,\n,,Summe:,\"1.005,00 €\",\n"), 1);
    assert_int_equal(rows_given(HEAD "Total Energies,7,2024-01-02,5.00,\n"), 1);
    assert_int_equal(rows_given(HEAD "Total Energies,7,,5.00,\n"), 1);
    assert_int_equal(rows_given(HEAD "Saldo Ltd,,2024-01-02,5.00,a@b.example\n"), 1);
    /* The reader says what such a row lacks. */
    assert_int_equal(rows_given(HEAD ",7,2024-01-02,5.00,\n"), 1);
    assert_int_equal(rows_given(HEAD "Bar,7,2024-01-02,5.00,\n" HEAD "Pub,8,2024-01-02,5.00,\n"),
                     2);
    assert_int_equal(rows_given(HEAD "-,-,-,-,-\nBar,7,2024-01-02,5.00,\npage 1 of 1,,,,\n"), 1);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(lists_are_read_as_they_were_meant),
        cmocka_unit_test(totals_are_no_rows_and_debtors_called_total_are),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
