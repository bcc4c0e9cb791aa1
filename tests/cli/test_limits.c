/* docs/reference/limits.md states the limits that the code has, and all of tl/input_limits.h. */
#include "bank/clues.h"
#include "bank/private.h"
#include "mapping/map.h"

#include "tl/case_receipt.h"
#include "tl/documents.h"
#include "tl/file.h"
#include "tl/input_limits.h"
#include "tl/law_table.h"
#include "tl/memberdir.h"
#include "tl/metro2.h"
#include "tl/scorecard.h"
#include "tl/trail.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define LIMIT(name, words)                                                                         \
    {                                                                                              \
#name, words, name                                                                         \
    }

static const struct limit {
    const char *name;
    const char *words;
    uint64_t value;
} limits[] = {
    LIMIT(TL_DOCUMENT_BYTES_MAX, "[document](../operate/personal-data.md) (`vault attach`)"),
    LIMIT(TL_DOCUMENTS_MAX, "documents of a case, including withdrawn ones"),
    LIMIT(TL_STREAM_BYTES_MAX, "content of one file, unpacked"),
    LIMIT(TL_EXPANSION_MAX, "unpacked size to file size"),
    LIMIT(TL_EXPANSION_FROM, "that ratio applies to content over"),
    LIMIT(TL_METRO2_RECORD_MAX, "bytes in a Metro 2 record"),
    LIMIT(TL_METRO2_SEGMENTS_MAX, "segments in a Metro 2 record"),
    LIMIT(TL_TABLE_LINES_MAX, "rows of a table"),
    LIMIT(TL_OPEN_LIST_ROWS_MAX, "rows of a [list of open items](../guides/invoices.md)"),
    LIMIT(TL_OPEN_LIST_BYTES_MAX, "cells of a list of open items"),
    LIMIT(TL_RESULTS_LINES_MAX, "rows of a results file (`work done`)"),
    LIMIT(TL_CSV_FIELDS_MAX, "columns"),
    LIMIT(TL_CSV_ROW_MAX, "bytes in a row, and so in a cell"),
    LIMIT(TL_BANK_BYTES_MAX, "bank file, unpacked"),
    LIMIT(TL_BANK_LINES_MAX, "entries, details or rows of a bank file"),
    LIMIT(TL_BANK_ELEMENTS_MAX, "XML elements in one entry"),
    LIMIT(TL_BANK_TEXT_MAX, "one field, or all text of one entry"),
    LIMIT(TL_TOKENS_MAX, "words and numbers that are read"),
    LIMIT(TL_TOKENS_BYTES, "their bytes"),
    LIMIT(TL_CLUE_MENTIONS, "invoice numbers among them"),
    LIMIT(TL_BOOK_BYTES_MAX, "workbook file"),
    LIMIT(TL_BOOK_SHEETS_MAX, "sheets"),
    LIMIT(TL_BOOK_STYLES_MAX, "cell styles, and date formats"),
    LIMIT(TL_BOOK_TEXTS_MAX, "text of shared strings"),
    LIMIT(TL_BOOK_STRINGS_MAX, "number of shared strings"),
    LIMIT(TL_ZIP_PARTS_MAX, "parts"),
    LIMIT(TL_ZIP_PART_MAX, "one part, unpacked"),
    LIMIT(TL_ZIP_TOTAL_MAX, "all parts that are read, unpacked"),
    LIMIT(TL_ZIP_RATIO_MAX, "unpacked part to compressed part"),
    LIMIT(TL_ZIP_RATIO_FROM, "that ratio applies to parts over"),
    LIMIT(TL_XML_TAG_MAX, "one XML tag"),
    LIMIT(TL_XML_DEPTH_MAX, "levels of XML"),
    LIMIT(TL_YAML_BYTES_MAX, "YAML file"),
    LIMIT(TL_YAML_NODES_MAX, "values in a YAML file"),
    LIMIT(TL_YAML_KEYS_MAX, "keys in one map"),
    LIMIT(TL_YAML_DEPTH_MAX, "levels of YAML"),
    LIMIT(TL_MAP_WHEN_MAX, "conditions of a mapping's entry"),
    LIMIT(TL_MAP_FIELDS_MAX, "fields of a mapping's entry"),
    LIMIT(TL_MAP_VAULT_MAX, "personal data fields of a mapping"),
    LIMIT(TL_POLICY_BYTES_MAX, "bytes in a compiled policy or state table"),
    LIMIT(TL_RULES_MAX, "rules in a policy"),
    LIMIT(TL_TABLE_ROWS_MAX, "rows in a state table"),
    LIMIT(TL_SCORE_BYTES_MAX, "bytes in a compiled scorecard"),
    LIMIT(TL_SCORE_FEATURES_MAX, "features in a scorecard"),
    LIMIT(TL_JSON_BYTES_MAX, "JSON file (`submit`, `vault put`)"),
    LIMIT(TL_JSON_DEPTH_MAX, "levels of JSON"),
    LIMIT(TL_INTERCHANGE_BYTES_MAX, "interchange file, unpacked"),
    LIMIT(TL_MEMBERFILE_BYTES_MAX, "bytes in a member file"),
    LIMIT(TL_GENESIS_BYTES_MAX, "genesis file"),
    LIMIT(TL_CASE_RECEIPT_BYTES_MAX, "receipt"),
    LIMIT(TL_DOSSIER_BYTES_MAX, "each file of a dossier"),
    LIMIT(TL_CASE_RECEIPT_LEAVES_MAX, "records of the case in a dossier"),
    LIMIT(TL_TRAIL_STEPS_MAX, "records in a tradeline's proof"),
};
#define LIMITS (sizeof limits / sizeof limits[0])

static struct tl_file_bytes source_file(const char *name)
{
    const char *root = getenv("TALLY_SOURCE");
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;

    assert_true(tl_path_join(path, sizeof path, root != NULL ? root : ".", name));
    assert_int_equal(tl_file_read(path, 1u << 20, &file, NULL), TL_OK);
    return file;
}

/* "20,000", "200 times" or "8 GiB". */
static uint64_t value_of(const char *text)
{
    uint64_t value = 0;

    for (; *text != ' '; text++)
        if (*text != ',')
            value = value * 10u + (uint64_t)(*text - '0');
    return value << (strncmp(text, " GiB", 4) == 0 ? 30 : strncmp(text, " MiB", 4) == 0 ? 20 : 0);
}

static size_t occurrences(const char *text, const char *part)
{
    size_t count = 0;

    for (; (text = strstr(text, part)) != NULL; text++)
        count++;
    return count;
}

static void the_page_states_each_value_and_no_other(void **state)
{
    struct tl_file_bytes page = source_file("docs/reference/limits.md");

    (void)state;
    for (size_t i = 0; i < LIMITS; i++) {
        char row[96];
        int len = snprintf(row, sizeof row, "\n| %s | ", limits[i].words);
        const char *found = strstr(page.text, row);

        if (found == NULL || value_of(found + len) != limits[i].value)
            fail_msg("docs/reference/limits.md does not state the value of %s", limits[i].name);
    }
    assert_int_equal(occurrences(page.text, "\n| ") - occurrences(page.text, "\n| limit |"),
                     LIMITS);
    tl_file_bytes_free(&page);
}

static void no_limit_of_the_header_is_left_out(void **state)
{
    struct tl_file_bytes header = source_file("node/host/include/tl/input_limits.h");
    size_t listed = 0;

    (void)state;
    for (size_t i = 0; i < LIMITS; i++) {
        char line[64];

        (void)snprintf(line, sizeof line, "#define %s ", limits[i].name);
        listed += occurrences(header.text, line);
    }
    assert_int_equal(listed + 1u, occurrences(header.text, "#define ")); /* and the include guard */
    tl_file_bytes_free(&header);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_page_states_each_value_and_no_other),
        cmocka_unit_test(no_limit_of_the_header_is_left_out),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
