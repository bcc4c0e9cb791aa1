/* The template engine: what it prints, and what it refuses. */
#include "tl/template.h"

#include "base/draft.h"
#include "base/mem.h"
#include "gen.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static const char shape[] =
    "{\"a\": \"\", \"n\": 1, \"yes\": true, \"no\": true, \"gone\": \"\", \"url\": \"\","
    " \"o\": {\"a\": \"\"}, \"list\": [{\"a\": \"\", \"tags\": [\"\"]}], \"none\": [\"\"]}";
static const char data[] =
    "{\"a\": \"<x&'\\\">\", \"n\": -12, \"yes\": true, \"no\": false, \"url\": \"/p?a=1&b\","
    " \"o\": {\"a\": \"inner\"}, \"list\": [{\"a\": \"1\", \"tags\": [\"p\", \"q\"]}, {}],"
    " \"none\": []}";

static struct tl_json *parse(const char *text)
{
    char why[100];
    struct tl_json *value = tl_json_parse(tl_bytes_str(text), why, sizeof why);

    assert_non_null(value);
    return value;
}

static bool partial(void *host, const char *name, struct tl_template_source *out)
{
    static const char *const parts[][2] = {{"n", "[{{n}}]\n"},
                                           {"self", "{{> self}}"},
                                           {"bad", "\n\n{{what}}"},
                                           {"open", "{{#yes}}"},
                                           {"close", "{{/yes}}"}};

    (void)host;
    for (size_t i = 0; i < COUNT(parts); i++)
        if (strcmp(name, parts[i][0]) == 0) {
            *out = (struct tl_template_source){parts[i][0], tl_bytes_str(parts[i][1])};
            return true;
        }
    return false;
}

/* Gives the result, or the failure's text. */
static char *run(enum tl_template_kind kind, const char *text, const struct tl_json *values,
                 enum tl_status expected)
{
    struct tl_json *names = parse(shape);
    struct tl_template *template = NULL;
    struct tl_why why = {0};
    char *out = NULL;
    enum tl_status status =
        tl_template_open(&template, &(struct tl_template_source){"t", tl_bytes_str(text)},
                         &(struct tl_template_config){kind, names, partial, NULL}, &why);

    tl_json_free(names);
    if (status == TL_OK)
        status = tl_template_render(template, values, &out, &why);
    tl_template_close(template);
    if (status != expected)
        fail_msg("%.80s: %s: %s", text, tl_status_name(status), why.text);
    return status == TL_OK ? out : tl_mem_copy(why.text, strlen(why.text));
}

static void expect(enum tl_template_kind kind, const char *text, enum tl_status status,
                   const char *wanted)
{
    struct tl_json *values = parse(data);
    char *out = run(kind, text, values, status);

    if (status == TL_OK ? strcmp(out, wanted) != 0 : strstr(out, wanted) == NULL)
        fail_msg("%.80s gives %s", text, out);
    tl_mem_free(out);
    tl_json_free(values);
}

static void prints(void **state)
{
    static const char *const cases[][2] = {
        {"", ""},
        {"{{a}} {{ n }} {{o.a}} } }} {", "<x&'\"> -12 inner } }} {"},
        {"{{#yes}}1{{/yes}}{{#no}}2{{/no}}{{^no}}3{{/no}}{{^none}}4{{/none}}{{#gone}}5{{/gone}}",
         "134"},
        {"{{#o}}{{a}}{{n}}{{/o}}", "inner-12"},
        {"{{#list}}({{#tags}}{{.}}{{a}}{{/tags}}){{/list}}", "(p1q1)()"},
        /* The second item has no "a", and does not get the outer one. */
        {"{{#list}}{{#a}}{{.}}{{/a}}{{^a}}-{{/a}}{{/list}}", "1-"},
        {"{{#n}}{{^no}}{{.}}{{/no}}{{/n}}", "-12"},
        {"a\n  {{#yes}} {{^no}}\r\nb\n{{! one\ntwo }}\n{{/no}}{{/yes}}", "a\nb\n"},
        {" {{#yes}}x{{/yes}}\n\n", " x\n\n"},
        {"a{{> n}}b\n{{> n}}\nc", "a[-12]b\n[-12]\nc"},
    };

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++)
        expect(TL_TEMPLATE_TEXT, cases[i][0], TL_OK, cases[i][1]);
}

static void errors_name_file_and_line(void **state)
{
    static const char *const cases[][2] = {
        {"\n{{#no}}{{nope}}{{/no}}", "\"t\", line 2: unknown name \"nope\""},
        {"{{#b}}{{/b}}", "unknown name \"b\""},
        {"{{tags}}", "unknown name"},
        {"{{^list}}{{tags}}{{/list}}", "unknown name"},
        {"{{o.n}}", "unknown name"},
        {"{{list}}", "is not text"},
        {"{{{a}}}", "not supported"},
        {"{{&a}}", "not supported"},
        {"{{=< >=}}", "not supported"},
        {"{{! \n }}\n{{a", "line 3: {{ has no }}"},
        {"{{a} and {{n}}", "needs one name"},
        {"\n{{#yes}}\n\n", "line 2: section \"yes\" is never closed"},
        {"{{#yes}}\n{{/no}}", "line 2: {{/no}} stands where {{/yes}} must close line 1"},
        {"{{> bad}}", "\"bad\", line 3: unknown name"},
        {"{{> n}}\n{{> lost}}", "\"t\", line 2: there is no partial"},
        {"{{> open}}{{/yes}}", "\"open\", line 1: section"},
        {"{{#yes}}{{> close}}", "closes no section"},
        {"\ncaf\xe9 ", "line 2: this is not text"},
    };

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++)
        expect(TL_TEMPLATE_TEXT, cases[i][0], TL_ERR_ENCODING, cases[i][1]);
    expect(TL_TEMPLATE_TEXT, "\n{{gone}}", TL_ERR_USAGE, "line 2: \"gone\" has no value");
}

static void escapes_by_place(void **state)
{
    static const char *const good[][2] = {
        {"<p title='{{a}}'>{{n}}", "<p title='&lt;x&amp;&#39;&quot;&gt;'>-12"},
        {"<a href=\"{{url}}#{{a}}\">", "<a href=\"/p?a=1&amp;b#%3Cx%26%27%22%3E\">"},
        {"<option{{#yes}} selected{{/yes}}>{{n}}", "<option selected>-12"},
        {"<style>a>b{}</STYLE><!-- <a --> 1 < {{n}}", "<style>a>b{}</STYLE><!-- <a --> 1 < -12"},
    };
    static const char *const bad[] = {"<{{a}}>",
                                      "<p {{a}}>",
                                      "<p a={{a}}>",
                                      "<p a=b{{a}}>",
                                      "<script>'<p>{{a}}",
                                      "<style a=b>{{a}}",
                                      "<!-- > {{a}}",
                                      "<p onClick = \"{{a}}\">",
                                      "<p style='{{a}}'>",
                                      "<script src='{{url}}'>",
                                      "{{#no}}<p a=\"{{/no}}{{a}}",
                                      "<a href='{{#no}}/{{/no}}{{a}}'>",
                                      "<p a='{{#no}}' onload='{{/no}}'>"};

    (void)state;
    for (size_t i = 0; i < COUNT(good); i++)
        expect(TL_TEMPLATE_HTML, good[i][0], TL_OK, good[i][1]);
    for (size_t i = 0; i < COUNT(bad); i++)
        expect(TL_TEMPLATE_HTML, bad[i], TL_ERR_ENCODING, "\"t\", line 1");
}

static void refuses_unsafe_links(void **state)
{
    static const char *const urls[] = {
        "javascript:x",   " javascript:x",   "data:,x", "//example.com",
        "/\\example.com", "/\t/example.com", ""};

    (void)state;
    for (size_t i = 0; i < COUNT(urls); i++) {
        struct tl_json *values = tl_json_object();

        tl_json_set_str(values, "url", urls[i]);
        tl_mem_free(run(TL_TEMPLATE_HTML, "<A HREF=' {{url}}'>", values, TL_ERR_USAGE));
        tl_json_free(values);
    }
}

static void repeat(struct tl_draft *to, const char *text, size_t times)
{
    while (times-- > 0)
        tl_draft_add(to, text);
}

static void expect_nested(const char *name, size_t depth, size_t bytes, enum tl_status status,
                          const char *wanted)
{
    struct tl_draft text = {0};
    char tag[20];

    (void)snprintf(tag, sizeof tag, "{{#%s}}", name);
    repeat(&text, tag, depth);
    repeat(&text, "x", bytes);
    tag[2] = '/';
    repeat(&text, tag, depth);
    expect(TL_TEMPLATE_TEXT, text.text, status, wanted);
    tl_mem_free(text.text);
}

static void has_limits(void **state)
{
    (void)state;
    expect_nested("yes", TL_TEMPLATE_DEPTH_MAX, 1, TL_OK, "x");
    expect_nested("yes", TL_TEMPLATE_DEPTH_MAX + 1u, 1, TL_ERR_LIMIT, "nested");
    expect_nested("yes", 1, TL_TEMPLATE_BYTES_MAX, TL_ERR_LIMIT, "bytes");
    expect_nested("list", 30, 10000, TL_ERR_LIMIT, "the result takes more");
    expect(TL_TEMPLATE_TEXT, "{{> self}}", TL_ERR_LIMIT, "includes itself");
}

/* No value adds a tag, a quotation mark or a template tag of its own. */
static void values_stay_text(void **state)
{
    struct gen gen = gen_seed(28);

    (void)state;
    for (int round = 0; round < 300; round++) {
        struct tl_json *values = tl_json_object();
        char value[24] = {0};
        size_t signs = 0;
        char *out;

        for (uint64_t i = gen_below(&gen, sizeof value); i > 0; i--)
            value[i - 1u] = "<>\"'&{}n/ ="[gen_below(&gen, 11)];
        tl_json_set_str(values, "a", value);
        out = run(TL_TEMPLATE_HTML, "<a href='/{{a}}' title=\"{{a}}\">{{a}}", values, TL_OK);
        for (const char *c = out; *c != '\0'; c++)
            signs += strchr("<>\"'", *c) != NULL;
        assert_int_equal(signs, 6);
        tl_mem_free(out);
        out = run(TL_TEMPLATE_TEXT, "{{a}}", values, TL_OK);
        assert_string_equal(out, value);
        tl_mem_free(out);
        tl_json_free(values);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(prints),           cmocka_unit_test(errors_name_file_and_line),
        cmocka_unit_test(escapes_by_place), cmocka_unit_test(refuses_unsafe_links),
        cmocka_unit_test(has_limits),       cmocka_unit_test(values_stay_text)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
