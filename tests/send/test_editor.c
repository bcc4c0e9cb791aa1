/* Wording that is edited as plain text. */
#include "editor/editor.h"

#include "base/mem.h"
#include "wording/files.h"
#include "wording/markup.h"
#include "wording/private.h"
#include "wording/required.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct tl_why why;

static const char *text_at(const struct tl_json *rows, size_t index)
{
    return tl_json_get_str(tl_json_at(rows, index), "text");
}

static void type(const struct tl_json *rows, size_t index, const char *text)
{
    struct tl_json *row = tl_json_keep(tl_json_at(rows, index));

    tl_json_set_str(row, "text", text);
    tl_json_free(row);
}

/* NULL: it is refused. */
static char *edited(const char *source, size_t index, const char *text)
{
    const struct tl_edit_session editing = {source, tl_wording_shipped("en/reminder_1.txt"), false};
    struct tl_json *rows = tl_editor_rows(&editing);
    char *out = NULL;
    size_t wrong = 0;

    type(rows, index, text);
    if (tl_editor_apply(&editing, rows, &out, &wrong, &why) != TL_OK)
        assert_int_equal(wrong, index);
    tl_json_free(rows);
    return out;
}

static void expect_box(const char *source, size_t index, const char *text)
{
    struct tl_json *rows = tl_editor_rows(&(struct tl_edit_session){source, source, false});

    assert_string_equal(text_at(rows, index), text);
    tl_json_free(rows);
}

/* Untouched, it keeps its bytes.  With a word more in each box, it shows the same boxes again. */
static void retype(struct tl_json *texts, const struct tl_shipped_file *file)
{
    const struct tl_edit_session editing = {file->text, file->text, false};
    struct tl_json *rows = tl_editor_rows(&editing);
    char *out;
    size_t wrong;

    assert_int_equal(tl_editor_apply(&editing, rows, &out, &wrong, &why), TL_OK);
    assert_string_equal(out, file->text);
    tl_mem_free(out);
    for (size_t i = 0; i < tl_json_count(rows); i++) {
        char longer[2000];

        assert_null(strpbrk(text_at(rows, i), "{}\\"));
        (void)snprintf(longer, sizeof longer, "%s ok", text_at(rows, i));
        if (tl_json_get(tl_json_at(rows, i), "field") != NULL)
            type(rows, i, longer);
    }
    if (tl_editor_apply(&editing, rows, &out, &wrong, &why) != TL_OK)
        fail_msg("%s: %s", file->name, why.text);
    for (size_t i = 0; i < tl_json_count(rows); i++)
        expect_box(out, i, text_at(rows, i));
    tl_json_set_str(texts, file->name, out);
    tl_mem_free(out);
    tl_json_free(rows);
}

static void every_shipped_box_can_be_changed(void **state)
{
    struct tl_json *texts = tl_json_object();
    struct tl_wording *wording;

    (void)state;
    for (const struct tl_shipped_file *file = tl_shipped_templates; file->name != NULL; file++)
        if (strstr(file->name, ".txt") != NULL && strstr(file->name, "/answer") == NULL)
            retype(texts, file);
    if (tl_wording_open_texts(&wording, texts, &tl_sample_sender, &why) != TL_OK)
        fail_msg("%s", why.text);
    tl_wording_close(wording);
    tl_json_free(texts);
}

static void typed_text_stays_text(void **state)
{
    static const char *const texts[] = {
        "{{total}} {{#x}} {{> closing}} }} {",
        "# one\n\n@subject two\n\n| a | b |\n\n- c\n> d\n\n~ e\n\n= f\n\n* g",
        "C:\\files\\ <b>&amp; 5 * 3 \"caf\xc3\xa9\"\\"};
    struct tl_json *shape = tl_json_object();

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        char *source = edited("Words\n", 0, texts[i]);
        struct tl_markup_request request = {.file = "own", .view = shape};
        struct tl_template *template;
        struct tl_markup markup;
        char *words;

        expect_box(source, 0, texts[i]);
        assert_int_equal(
            tl_template_open(&template, &(struct tl_template_source){"own", tl_bytes_str(source)},
                             &(struct tl_template_config){.kind = TL_TEMPLATE_TEXT, .shape = shape},
                             &why),
            TL_OK);
        request.template = template;
        assert_int_equal(tl_markup_render(&markup, &request, &why), TL_OK);
        words = tl_blocks_plain(markup.blocks);
        assert_non_null(strstr(words, texts[i]));
        tl_mem_free(words);
        tl_markup_free(&markup);
        tl_template_close(template);
        tl_mem_free(source);
    }
    tl_json_free(shape);
}

static void expect_source(const char *source, size_t index, const char *text, const char *expected)
{
    char *out = edited(source, index, text);

    assert_non_null(out);
    assert_string_equal(out, expected);
    tl_mem_free(out);
}

static void conditions_stay_whole(void **state)
{
    static const char greeting[] = "{{#name}}Dear {{name}},{{/name}}{{^name}}Hello,{{/name}}\n";

    (void)state;
    expect_box(greeting, 0, "Dear [Customer name],");
    expect_source(greeting, 1, "Hi!", "{{#name}}Dear {{name}},{{/name}}{{^name}}Hi!{{/name}}\n");
    expect_source("Old\n", 0, "It is [ Past due or unpaid ] [[sic] since [due date]",
                  ("It is {{#past_due}}past due{{/past_due}}{{^past_due}}unpaid{{/past_due}} [sic] "
                   "since {{#oldest_due_on}}{{.}}{{/oldest_due_on}}\n"));
    expect_source("{{#email}}\nOld\n~ {{opt_out}}\n{{/email}}\n", 0, " \r\n",
                  "{{#email}}\n{{! empty }}\n~ {{opt_out}}\n{{/email}}\n");
    expect_source("{{! empty }}\n", 0, "Back", "Back\n");
    expect_source("Old\n{{collector_statement}}\n", 1, "Gone", "Old\n{{collector_statement}}\n");
}

static void mistakes_are_named(void **state)
{
    static const char *const cases[][2] = {{"Pay [Totl]", "no merge field [Totl]"},
                                           {"Pay [Total", "does not end"},
                                           {"**Pay", "two stars"},
                                           {"", "needs a subject"},
                                           {"[Due date]", "needs a subject"}};
    char *fault = tl_editor_fault(TL_FAULT_OMITS, "\"a.txt\" in any words: {{total}}");

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_null(edited("Old\n@subject Old\n", 1, cases[i][0]));
        assert_non_null(strstr(why.text, cases[i][1]));
    }
    assert_null(edited("Old\n", 0, "**one\n\ntwo**"));
    assert_string_equal(fault, "the message must state the amount. Put [Total] back in");
    tl_mem_free(fault);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_shipped_box_can_be_changed), cmocka_unit_test(typed_text_stays_text),
        cmocka_unit_test(conditions_stay_whole), cmocka_unit_test(mistakes_are_named)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
