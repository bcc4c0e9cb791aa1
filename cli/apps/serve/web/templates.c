/* Loads each page's template against its example, and joins the style sheets. */
#include "templates.h"

#include "base/draft.h"
#include "base/mem.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/hash.h"

#define NAME_TEXT 128u

struct page_template {
    char name[NAME_TEXT];
    struct tl_template *template[TL_PAGE_LANGUAGES_MAX];
};

struct tl_page_templates {
    struct page_template *page;
    size_t count;
    size_t cap;
    struct tl_page_style style;
};

static const struct tl_page_file *file_among(const struct tl_page_file *files, const char *name,
                                             const char *ending)
{
    const size_t len = strlen(name);

    for (const struct tl_page_file *file = files; file != NULL && file->name != NULL; file++)
        if (strncmp(file->name, name, len) == 0 && strcmp(file->name + len, ending) == 0)
            return file;
    return NULL;
}

static const struct tl_page_file *file_named(const struct tl_page_looks *looks, const char *name,
                                             const char *ending)
{
    const struct tl_page_file *file = file_among(looks->files, name, ending);

    return file != NULL ? file : file_among(looks->spare, name, ending);
}

/* ---- examples ---- */

struct template_reader {
    const struct tl_page_looks *looks;
    unsigned language;
    struct tl_json *texts; /* an array of the sources in that language */
    struct tl_why *why;
    enum tl_status status;
    struct tl_json *to;
};

static struct tl_json *expanded(struct template_reader *r, const struct tl_json *value);

/* NOLINTNEXTLINE(misc-no-recursion): as deep as our own examples */
static struct tl_json *example_named(struct template_reader *r, const char *name)
{
    const struct tl_page_file *file = file_named(r->looks, name, ".json");
    char cause[200] = "the file is missing";
    struct tl_json *plain =
        file != NULL ? tl_json_parse(tl_bytes_str(file->text), cause, sizeof cause) : NULL;
    struct tl_json *example = plain != NULL ? expanded(r, plain) : tl_json_object();

    if (plain == NULL)
        r->status = tl_why_set(r->why, TL_ERR_ENCODING, "\"%s.json\": %s", name, cause);
    tl_json_free(plain);
    return example;
}

/* The text "@NAME" stands for the example NAME.json.
 * NOLINTNEXTLINE(misc-no-recursion): likewise */
static struct tl_json *expanded(struct template_reader *r, const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    struct tl_json *copy;

    if (text != NULL && text[0] == '@')
        return example_named(r, text + 1);
    if (!tl_json_is_object(value) && !tl_json_is_array(value))
        return tl_json_keep(value);
    copy = r->to = tl_json_is_object(value) ? tl_json_object() : tl_json_array();
    /* NOLINTNEXTLINE(misc-no-recursion): likewise */
    TL_EACH_MEMBER (member, value) {
        struct tl_json *to = r->to;

        tl_json_set(to, member.key, expanded(r, member.value));
        r->to = to;
    }
    TL_EACH_ITEM (item, value)
        tl_json_add(copy, expanded(r, item));
    return copy;
}

void tl_page_mark_lists(struct tl_json *data)
{
    struct tl_json *marks = tl_json_object();

    TL_EACH_MEMBER (member, data) {
        TL_TEXT(name, "has_%s", member.key);

        if (tl_json_is_array(member.value) && tl_json_count(member.value) > 0)
            tl_json_set_bool(marks, name, true);
    }
    tl_json_merge(marks, data);
    tl_json_merge(data, marks);
    tl_json_free(marks);
}

/* "fields" lists the names of the page's form, for page.typed and page.invalid. */
static void add_layout(struct template_reader *r, struct tl_json *example)
{
    const struct tl_json *fields = tl_json_get(example, "fields");
    struct tl_json *layout = example_named(r, "layout/page");
    struct tl_json *names = TL_OBJECT(TL_STR("q", "text"));

    for (size_t i = 0; tl_json_chars(tl_json_at(fields, i)) != NULL; i++)
        tl_json_set_str(names, tl_json_chars(tl_json_at(fields, i)), "text");
    tl_json_set(layout, "typed", tl_json_keep(names));
    tl_json_set(layout, "invalid", names);
    tl_json_set(example, "page", layout);
}

/* ---- templates ---- */

/* The line ends of the other language stay, so that errors name the right line. */
static void put_part(struct tl_draft *text, const char *from, const char *end, bool wanted)
{
    for (const char *at = from; at < end; at++)
        if (wanted || *at == '\n')
            tl_draft_put(text, at, 1);
}

static char *in_language(struct template_reader *r, const struct tl_page_file *file)
{
    struct tl_draft text = {0};
    const char *at = file->text;

    for (const char *open = strstr(at, "[["); open != NULL; open = strstr(at, "[[")) {
        const char *close = strstr(open, "]]");
        const char *bar = strchr(open, '|');
        const char *next = strstr(open + 2, "[[");

        if (close == NULL || bar == NULL || bar > close || (next != NULL && next < close) ||
            memchr(bar + 1, '|', (size_t)(close - bar - 1)) != NULL) {
            r->status =
                tl_why_set(r->why, TL_ERR_ENCODING, "%s: write [[English|Spanish]] at \"%s\"",
                           file->name, TL_BRIEF(40, open));
            break;
        }
        put_part(&text, at, open, true);
        put_part(&text, open + 2, bar, r->language == 0);
        put_part(&text, bar + 1, close, r->language == 1);
        at = close + 2;
    }
    tl_draft_add(&text, at);
    return tl_draft_take(&text);
}

static bool find_partial(void *host, const char *name, struct tl_template_source *out)
{
    struct template_reader *r = host;
    const struct tl_page_file *file = file_named(r->looks, name, ".html");
    char *text;

    if (file == NULL)
        return false;
    *out = (struct tl_template_source){file->name, tl_bytes_str(file->text)};
    if (r->looks->languages == 1 || strstr(file->text, "[[") == NULL)
        return true;
    text = in_language(r, file);
    tl_json_add(r->texts, tl_json_str(text));
    out->text = tl_bytes_str(tl_json_chars(tl_json_at(r->texts, tl_json_count(r->texts) - 1u)));
    tl_mem_free(text);
    return true;
}

static enum tl_status open_page(struct page_template *page, const struct tl_page_looks *looks,
                                struct tl_why *why)
{
    struct template_reader r = {.looks = looks, .texts = tl_json_array(), .why = why};
    struct tl_json *example = example_named(&r, page->name);
    const struct tl_template_config config = {
        .kind = TL_TEMPLATE_HTML, .shape = example, .partial = find_partial, .host = &r};
    char text[NAME_TEXT + 64u];

    tl_page_mark_lists(example);
    add_layout(&r, example);
    TL_FORMAT(text, "{{> layout/top}}\n{{> %s}}\n{{> layout/bottom}}\n", page->name);
    for (; r.status == TL_OK && r.language < looks->languages; r.language++) {
        struct tl_why cause = {0};
        const enum tl_status status = tl_template_open(
            &page->template [r.language],
            &(struct tl_template_source) { page->name, tl_bytes_str(text) }, &config, &cause);

        if (r.status == TL_OK && status != TL_OK)
            r.status = tl_why_set(why, status, "%s", cause.text);
    }
    tl_json_free(r.texts);
    tl_json_free(example);
    return r.status;
}

static bool is_page(const char *name)
{
    return tl_ends_with(name, ".json") && strstr(name, "parts/") == NULL &&
           strstr(name, "layout/") == NULL;
}

/* ---- the style sheet ---- */

/* The base comes first, so that the others can amend it. */
static void join_styles(struct tl_page_style *style, const struct tl_page_looks *looks)
{
    const struct tl_page_file *base = file_named(looks, "style/base", ".css");
    struct tl_hash hash;
    char mark[17];

    TL_CHECK(base != NULL);
    style->text = tl_text_copy(base->text);
    for (const struct tl_page_file *file = looks->files; file->name != NULL; file++)
        if (file != base && tl_ends_with(file->name, ".css"))
            tl_text_add(&style->text, "%s", file->text);
    tl_hash_plain(&hash, tl_bytes_str(style->text));
    tl_hex(mark, tl_bytes(hash.b, 8));
    TL_FORMAT(style->link, "/style.css?%s", mark);
}

enum tl_status tl_page_templates_open(struct tl_page_templates **out,
                                      const struct tl_page_looks *looks, struct tl_why *why)
{
    struct tl_page_templates *all = *out = tl_mem_new(1, sizeof *all);
    enum tl_status status = TL_OK;

    join_styles(&all->style, looks);
    for (const struct tl_page_file *file = looks->files; file->name != NULL && status == TL_OK;
         file++) {
        struct page_template *page;

        if (!is_page(file->name))
            continue;
        page = TL_APPENDED(all->page, all->count, all->cap);
        *page = (struct page_template){.name = ""};
        TL_FORMAT(page->name, "%.*s", (int)(strlen(file->name) - strlen(".json")), file->name);
        status = open_page(page, looks, why);
    }
    return tl_why_wrap(why, status, "cannot load the pages");
}

void tl_page_templates_close(struct tl_page_templates *all)
{
    if (all == NULL)
        return;
    for (size_t i = 0; i < all->count; i++)
        for (unsigned language = 0; language < TL_PAGE_LANGUAGES_MAX; language++)
            tl_template_close(all->page[i].template[language]);
    tl_mem_free(all->page);
    tl_text_end(&all->style.text);
    tl_mem_free(all);
}

const struct tl_template *tl_page_template(const struct tl_page_templates *all, const char *name,
                                           unsigned language)
{
    size_t at = 0;

    while (at < all->count && strcmp(all->page[at].name, name) != 0)
        at++;
    TL_CHECK(at < all->count);
    return all->page[at].template[language];
}

const struct tl_page_style *tl_page_style(const struct tl_page_templates *all)
{
    return &all->style;
}
