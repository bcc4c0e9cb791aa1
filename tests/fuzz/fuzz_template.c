/* Any text is read as a template of both kinds, and as a message's markup.  In HTML, no value
 * brings a character that could end its place. */
#include "fuzz.h"

#include "base/mem.h"
#include "tl/check.h"
#include "wording/markup.h"
#include "wording/private.h"

#include <string.h>

/* Lists have one item, so that nested sections take no time. */
static const char values[] =
    "{\"a\": \"<'\\\"&**|\\\\\\n.\", \"n\": 7, \"no\": false, \"url\":"
    " \"https://example.com/\", \"list\": [{\"a\": \"\", \"b\": [\"x\"]}]}";

static bool partial(void *host, const char *name, struct tl_template_source *out)
{
    *out = (struct tl_template_source){"part", name[0] == 's' ? *(struct tl_bytes *)host
                                                              : tl_bytes_str("{{a}}\n")};
    return name[0] == 's' || name[0] == 'p';
}

static void check_piece(void *host, struct tl_bytes piece, bool is_data)
{
    (void)host;
    for (size_t i = 0; i < piece.len && is_data; i++)
        TL_CHECK(strchr("<>\"'", piece.ptr[i]) == NULL);
}

static void write_html(const struct tl_json *blocks)
{
    const struct tl_template_source source = {"email", tl_bytes_str("{{subject}}")};
    const struct tl_html_email email = {"en", "", "", "https://example.com/", blocks, NULL};
    struct tl_json *names = tl_html_shape();
    const struct tl_template_config config = {.kind = TL_TEMPLATE_HTML, .shape = names};
    struct tl_template *layout;
    char *html;

    TL_CHECK(tl_template_open(&layout, &source, &config, NULL) == TL_OK);
    TL_CHECK(tl_html_render(layout, &email, &html, NULL) == TL_OK);
    tl_mem_free(html);
    tl_template_close(layout);
    tl_json_free(names);
}

static void read_markup(const struct tl_template *template, const struct tl_json *view, bool email)
{
    struct tl_markup markup;

    if (tl_markup_render(&markup,
                         &(struct tl_markup_request){
                             .template = template, .file = "t", .view = view, .buttons = email},
                         NULL) == TL_OK) {
        char *text = tl_blocks_plain(markup.blocks);

        for (const char *c = text; *c != '\0'; c++)
            TL_CHECK((uint8_t)*c >= ' ' || *c == '\n');
        if (email)
            write_html(markup.blocks);
        tl_mem_free(tl_html_words(text));
        tl_mem_free(text);
    }
    tl_markup_free(&markup);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_template_source source = {"t", tl_bytes(data, size)};
    struct tl_why why;
    struct tl_json *view = tl_json_parse(tl_bytes_str(values), why.text, sizeof why.text);
    struct tl_template_config config = {TL_TEMPLATE_HTML, view, partial, &source.text};
    struct tl_template *template;

    TL_CHECK(view != NULL);
    if (tl_template_open(&template, &source, &config, &why) == TL_OK) {
        const enum tl_status status = tl_template_stream(
            template, view, &(struct tl_template_writer){check_piece, NULL}, &why);

        TL_CHECK(status == TL_OK || strstr(why.text, ", line ") != NULL);
        tl_template_close(template);
    }
    config.kind = TL_TEMPLATE_TEXT;
    if (tl_template_open(&template, &source, &config, &why) == TL_OK) {
        read_markup(template, view, size % 2 == 0);
        tl_template_close(template);
    }
    tl_json_free(view);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {"{{a}}",
                                        "{{ n }}",
                                        "{{url}}",
                                        "{{> part}}",
                                        "{{! x }}",
                                        "{{#list}}{{a}}{{#b}}{{.}}{{/b}}{{/list}}",
                                        "\n{{^no}}\né\n{{/no}}\n",
                                        "\n",
                                        "\n\n",
                                        " ",
                                        ".",
                                        "<a href=\"{{url}}{{a}}\">",
                                        "<style>p{}</style>",
                                        "<!-- -->",
                                        "&amp;",
                                        "**b**",
                                        "\\",
                                        "\n# ",
                                        "\n- ",
                                        "\n> ",
                                        "\n~ ",
                                        "\n\n|| a | b\n| {{a}} | |\n= c | d\n\n",
                                        "\n@contact x",
                                        "\n@reference a | ",
                                        "\n@button a | {{url}}\n",
                                        "\n@left\na\n@right\nb\n@end\n"};
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t left = 1 + gen_below(gen, 20); left > 0; left--) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
    }
    return buf.len;
}
