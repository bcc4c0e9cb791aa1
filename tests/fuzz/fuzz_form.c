/* A Cookie header, a line end, and the body of a form.  A body that begins with "-" has a piece of
 * a multipart body on each line.  A refusal is a page, and "next" never leads to another site. */
#include "fuzz.h"

#include "web/visit.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/debtor.h"

#include <string.h>

static const char *header(const struct tl_http_ask *ask, const char *name)
{
    if (strcmp(name, "Content-Type") == 0)
        return ask->body.len > 0 && ask->body.ptr[0] == '-' ? "multipart/form-data" : NULL;
    return strcmp(name, "Cookie") == 0 ? ask->connection : NULL;
}

/* A line begins with "+" to go on with its field, or with "f" for a file. */
static bool pieces(const struct tl_http_ask *ask, struct tl_http_piece_taker taker)
{
    bool going = true;

    for (size_t at = 0, len; going && at < ask->body.len; at += len + 1u) {
        const uint8_t *line = ask->body.ptr + at;
        const uint8_t *end = memchr(line, '\n', ask->body.len - at);
        char *text;

        len = end != NULL ? (size_t)(end - line) : ask->body.len - at;
        text = tl_mem_copy((const char *)line, len);
        going = taker.take(taker.host, &(struct tl_http_piece){
                                           .name = text[0] == 'n'   ? "next"
                                                   : text[0] == 'f' ? "file"
                                                                    : text,
                                           .file = text[0] == 'f' ? text + 1 : NULL,
                                           .first = text[0] != '+',
                                           .bytes = tl_bytes(line + (len > 0), len - (len > 0))});
        tl_mem_free(text);
    }
    return going;
}

static void use_values(struct tl_page *page)
{
    const char *next = tl_page_next(page);
    char secret[TL_DEBTOR_SECRET_TEXT];
    char again[TL_DEBTOR_SECRET_TEXT];
    char code[TL_DEBTOR_CODE_TEXT];
    struct tl_upload upload;

    TL_CHECK(next[0] == '/' && next[1] != '/' && strpbrk(next, "\\ \t\r\n") == NULL);
    TL_CHECK(tl_page_number(page, "n", 0) >= 0 && strlen(tl_page_ref(page)) > 20u);
    TL_CHECK(!tl_page_upload(page, "file", &upload) || strpbrk(upload.name, "/\\") == NULL);
    if (tl_debtor_secret(secret, tl_page_exact(page, "next"))) {
        tl_debtor_code(code, secret);
        TL_CHECK(tl_debtor_secret(again, code) && strcmp(again, secret) == 0);
    }
    tl_page_go(page, "/%s", tl_page_exact(page, "next"));
    if (page->visit->location == NULL)
        TL_CHECK(page->visit->answer->code == 414 && strlen(tl_page_exact(page, "next")) > 1000u);
    else
        TL_CHECK(page->visit->location[1] != '/' &&
                 strpbrk(page->visit->location, "\r\n\\") == NULL);
}

static void try_form(struct tl_web *web, const struct tl_http_ask *ask)
{
    static const struct tl_page_route route = {"POST", "/", NULL, 0, TL_PAGE_UPLOAD};
    struct tl_http_answer answer = {.code = 0};
    struct tl_visit visit;
    struct tl_page page;

    tl_visit_begin(&page, &visit, web, ask);
    visit.answer = &answer;
    visit.route = &route;
    TL_CHECK(strchr(visit.session, ';') == NULL);
    if (tl_visit_read_form(&page))
        use_values(&page);
    else
        TL_CHECK(answer.code == 400 && strstr(answer.body, "<script") == NULL);
    tl_visit_end(&page);
    tl_mem_free(answer.body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct tl_web_pages pages = {.gate = &tl_staff_gate};
    static struct tl_web web = {.config.pages = &pages, .cookie = "tally"};
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    struct tl_http_ask ask = {.method = "POST", .target = "/", .header = header, .pieces = pieces};

    if (web.templates == NULL) {
        TL_CHECK(tl_page_templates_open(&web.templates, tl_staff_gate.looks, &(struct tl_why){0}) ==
                 TL_OK);
        web.outcomes = tl_outcomes_new(NULL);
    }
    if (end == NULL)
        return 0;
    ask.connection = tl_mem_copy((const char *)data, (size_t)(end - data));
    ask.body = tl_bytes(end + 1, size - (size_t)(end - data) - 1u);
    try_form(&web, &ask);
    tl_mem_free(ask.connection);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const seeds[] = {
        "a=b; tally=0123abcd; c\nonce=1&n=25&next=%2Fcases%3Fa%3D1", "\nnext=7k2m-9x4q+bcdf-GHJK",
        "tally=\nnext=//example.com&q=%3Cscript%3E%ff", "\n-a\nn/money\nfC:\\a/list.csv\n+more\n"};
    const char *seed = seeds[gen_below(gen, sizeof seeds / sizeof seeds[0])];
    struct tl_buf text = tl_buf(out, cap);

    tl_buf_put(&text, seed, strlen(seed));
    return text.len;
}
