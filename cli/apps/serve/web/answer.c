/* The ways to answer a request for a page. */
#include "private.h"
#include "visit.h"
#include "words.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/url.h"
#include "call/say.h"
#include "post/waiting.h"

#include "tl/check.h"

#include <stdarg.h>

#define HTML      "text/html; charset=utf-8"
#define HTML_MARK "<!--html-->"
#define PAGE_POLICY                                                                                \
    "default-src 'none'; style-src 'self'; img-src data:; frame-src 'self'; base-uri 'none'; "     \
    "frame-ancestors 'none'; form-action 'self'"
#define DOCUMENT_POLICY                                                                            \
    "sandbox allow-modals; default-src 'none'; style-src 'unsafe-inline'; img-src data:; "         \
    "form-action 'none'; frame-ancestors 'self'"

static void add_header(struct tl_http_answer *answer, const char *name, const char *value)
{
    size_t at = 0;

    while (answer->header[at].name != NULL)
        at++;
    TL_CHECK(at < TL_HTTP_ANSWER_HEADERS);
    answer->header[at].name = name;
    TL_COPY(answer->header[at].value, value);
}

static void close_stream(struct tl_visit *visit)
{
    tl_sink_free(visit->sink);
    visit->sink = NULL;
    if (visit->stream == NULL)
        return;
    if (fclose(visit->stream) != 0)
        tl_mem_out();
    visit->stream = NULL;
    visit->answer->body = visit->stream_bytes;
    visit->answer->len = visit->stream_len;
}

static void begin_answer(struct tl_visit *visit, unsigned code, const char *type,
                         const char *policy)
{
    close_stream(visit);
    tl_mem_free(visit->answer->body);
    tl_mem_free(visit->location);
    visit->location = NULL;
    *visit->answer = (struct tl_http_answer){.code = code, .type = type};
    add_header(visit->answer, "Content-Security-Policy", policy);
}

void tl_visit_refuse_attempt(struct tl_page *page, uint32_t wait_s)
{
    char seconds[16];

    (void)tl_visit_refuse(page, 429,
                          "too many sign-ins from your network have failed.  Wait a minute, and "
                          "try again");
    TL_FORMAT(seconds, "%u", wait_s);
    add_header(page->visit->answer, "Retry-After", seconds);
}

void tl_visit_finish(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    if (visit->adopted)
        return;
    close_stream(visit);
    visit->answer->known = visit->signed_in;
    add_header(visit->answer, "Referrer-Policy", "same-origin");
    for (size_t i = 0; i < TL_COUNT(visit->set_cookie); i++)
        if (visit->set_cookie[i][0] != '\0')
            add_header(visit->answer, "Set-Cookie", visit->set_cookie[i]);
}

void tl_visit_adopt(struct tl_page *page, struct tl_http_answer *take)
{
    close_stream(page->visit);
    tl_mem_free(page->visit->answer->body);
    *page->visit->answer = *take;
    take->body = NULL;
    page->visit->adopted = true;
}

/* ---- sentences ---- */

static struct tl_json *sentence_of(const char *format, va_list values) TL_PRINTF(1, 0);

static struct tl_json *sentence_of(const char *format, va_list values)
{
    char text[2u * TL_WHY_MAX];

    tl_shorten_list(text, sizeof text, format, values);
    return tl_say_sentence(text);
}

void tl_page_error(struct tl_page *page, const char *field, const char *format, ...)
{
    struct tl_json *invalid = tl_json_object();
    va_list values;

    va_start(values, format);
    tl_json_set(page->visit->says, "error", sentence_of(format, values));
    va_end(values);
    tl_json_set_flag(invalid, field, field != NULL);
    tl_json_set(page->visit->says, "invalid", invalid);
    page->visit->code = 422;
}

static const char *root_of(const struct tl_page *page)
{
    const char *root = page->visit->web->config.pages->gate->root;

    return root != NULL ? root : "";
}

static const char *cause_of(const struct tl_page *page, enum tl_status status,
                            const struct tl_why *why)
{
    if (root_of(page)[0] != '\0' && status != TL_ERR_FULL && status != TL_ERR_NOT_FOUND &&
        (tl_status_fault(status) == TL_FAULT_ENV || status == TL_ERR_CORRUPT))
        return "the server cannot do this now.  Try again later, or tell whoever invited you";
    return why->text[0] != '\0' ? why->text : tl_status_text(status);
}

bool tl_status_is_outage(enum tl_status status)
{
    return status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT || status == TL_ERR_NO_QUORUM;
}

static unsigned code_of(enum tl_status status)
{
    if (status == TL_ERR_NOT_FOUND)
        return 404;
    if (status == TL_ERR_DENIED || status == TL_ERR_REVOKED || status == TL_ERR_EXPIRED)
        return 403;
    return tl_status_is_outage(status) || tl_status_fault(status) == TL_FAULT_ENV ? 503 : 422;
}

/* An entry that timed out can still become final. */
static const char *outage_words(const struct tl_page *page)
{
    return strcmp(page->ask->method, "POST") == 0
               ? "the ledger does not answer, so this may not be recorded yet.  Wait a moment and "
                 "reload this page; that never records it twice"
           : root_of(page)[0] != '\0'
               ? "the ledger does not answer now.  Try again later"
               : "the ledger does not answer now.  The node's page in the menu says why";
}

void tl_page_error_of(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    const struct tl_web_gate *gate = page->visit->web->config.pages->gate;

    if (gate->excuse != NULL)
        tl_page_error(page, why->field, "%s", gate->excuse(page, code_of(status)).cause);
    else if (why->field != NULL && strcmp(why->field, TL_FIELD_STORED) == 0)
        tl_page_error(page, NULL,
                      "the ledger does not answer, so this is stored, and will be sent again until "
                      "it is recorded.  Do not enter it twice");
    else
        tl_page_error(page, why->field, "%s",
                      tl_status_is_outage(status) ? outage_words(page)
                                                  : cause_of(page, status, why));
    if (tl_status_is_outage(status))
        page->visit->code = 503;
}

void tl_page_warn(struct tl_page *page, const char *format, ...)
{
    va_list values;

    va_start(values, format);
    tl_json_add(page->visit->warnings, sentence_of(format, values));
    va_end(values);
}

void tl_page_notice(struct tl_page *page, const char *format, ...)
{
    va_list values;

    va_start(values, format);
    tl_json_set(page->visit->says, "notice", sentence_of(format, values));
    va_end(values);
}

void tl_page_secret(struct tl_page *page, const char *text)
{
    tl_json_set_str(page->visit->says, "secret", text);
}

/* ---- pages ---- */

/* Takes `html`.  Data cannot look like a tag, because templates escape it. */
static char *with_root(char *html, const char *root)
{
    struct tl_draft whole = {0};
    const char *done = html;

    for (const char *tag = strchr(html, '<'); tag != NULL; tag = strchr(tag + 1, '<')) {
        const char *end = tag + strcspn(tag, ">");

        for (const char *at = tag; at < end; at++) {
            if (strncmp(at, " href=\"/", 8) != 0 && strncmp(at, " action=\"/", 10) != 0)
                continue;
            at = strchr(at, '/');
            tl_draft_put(&whole, done, (size_t)(at - done));
            tl_draft_add(&whole, root);
            done = at;
        }
    }
    tl_draft_add(&whole, done);
    tl_mem_free(html);
    return tl_draft_take(&whole);
}

static enum tl_page_reader reader_of(const struct tl_json *layout)
{
    if (tl_json_get_bool(layout, "alone"))
        return TL_FOR_BUSINESS;
    if (tl_json_get(layout, "explorer") != NULL || tl_json_get_bool(layout, "bureau"))
        return TL_AS_WRITTEN;
    return tl_json_get(layout, "me") != NULL || tl_json_get_bool(layout, "guest") ? TL_FOR_PARTNER
                                                                                  : TL_AS_WRITTEN;
}

static enum tl_status render(struct tl_page *page, const char *name, const char *title,
                             struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    char policy[sizeof PAGE_POLICY + sizeof visit->form_origin];
    char *html = NULL;
    enum tl_status status;

    tl_page_mark_lists(page->data);
    tl_json_set(page->data, "page", tl_visit_layout(page, title));
    status = tl_page_render(tl_page_template(visit->web->templates, name, visit->language),
                            page->data, reader_of(tl_json_get(page->data, "page")), &html, why);
    if (status != TL_OK)
        return status;
    if (root_of(page)[0] != '\0')
        html = with_root(html, root_of(page));
    TL_FORMAT(policy, PAGE_POLICY "%s", visit->form_origin);
    begin_answer(visit, visit->code != 0 ? visit->code : 200, HTML, policy);
    visit->answer->body = html;
    visit->answer->len = strlen(html);
    return TL_OK;
}

void tl_page_show(struct tl_page *page, const char *name, const char *title)
{
    struct tl_why why = {0};

    if (render(page, name, title, &why) == TL_OK)
        return;
    tl_warning("cannot show a page: %s", why.text);
    (void)tl_why_wrap(&why, TL_ERR_USAGE, "this page cannot be shown");
    (void)tl_visit_refuse(page, 500, why.text);
}

/* Data cannot forge the mark, because templates escape it. */
void tl_page_show_html(struct tl_page *page, const char *name, const char *title, const char *html)
{
    struct tl_http_answer *answer = page->visit->answer;
    struct tl_draft whole = {0};
    const char *frame;
    const char *mark;

    tl_page_show(page, name, title);
    if (answer->code == 500)
        return;
    frame = answer->body;
    mark = strstr(frame, HTML_MARK);
    TL_CHECK(mark != NULL);
    tl_draft_put(&whole, frame, (size_t)(mark - frame));
    tl_draft_add(&whole, html);
    tl_draft_add(&whole, mark + strlen(HTML_MARK));
    tl_mem_free(answer->body);
    answer->len = whole.len;
    answer->body = tl_draft_take(&whole);
}

static const char *title_of(unsigned code)
{
    static const struct {
        unsigned code;
        const char *title;
    } titles[] = {{401, "Signed out"},        {403, "Not allowed"},
                  {404, "Not found"},         {413, "Too large"},
                  {429, "Too many attempts"}, {500, "Something went wrong"},
                  {503, "Not available now"}};

    for (size_t i = 0; i < TL_COUNT(titles); i++)
        if (titles[i].code == code)
            return titles[i].title;
    return "That did not work";
}

bool tl_page_refuse(struct tl_page *page, unsigned code, const char *format, ...)
{
    const struct tl_web_gate *gate = page->visit->web->config.pages->gate;
    struct tl_why why = {0};
    va_list values;

    tl_json_free(page->data);
    page->data = tl_json_object();
    va_start(values, format);
    tl_json_set(page->data, "cause", sentence_of(format, values));
    va_end(values);
    tl_json_set_bool(page->data, "unavailable", code == 503);
    tl_json_free(page->visit->says);
    page->visit->says = tl_json_object();
    page->visit->code = code;
    TL_CHECK(render(page, "refusal",
                    gate->excuse != NULL ? gate->excuse(page, code).title : title_of(code),
                    &why) == TL_OK);
    return false;
}

bool tl_visit_refuse(struct tl_page *page, unsigned code, const char *cause)
{
    const struct tl_web_gate *gate = page->visit->web->config.pages->gate;

    return tl_page_refuse(page, code, "%s",
                          gate->excuse != NULL ? gate->excuse(page, code).cause : cause);
}

bool tl_page_fail(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    return tl_visit_refuse(page, code_of(status),
                           status == TL_ERR_NOT_FOUND
                               ? "this page does not exist, or is not yours to see"
                           : tl_status_is_outage(status) ? outage_words(page)
                                                         : cause_of(page, status, why));
}

/* ---- redirects ---- */

void tl_page_tell_later(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    if (tl_json_count(visit->warnings) > 0)
        tl_json_set(visit->says, "warnings", tl_json_keep(visit->warnings));
    if (tl_json_get(visit->says, "notice") != NULL || tl_json_get(visit->says, "error") != NULL ||
        tl_json_get(visit->says, "warnings") != NULL)
        tl_outcomes_leave(visit->web->outcomes, visit->session, visit->says);
}

void tl_visit_redirect(struct tl_page *page, const char *location)
{
    struct tl_visit *visit = page->visit;

    begin_answer(visit, 303, NULL, PAGE_POLICY);
    add_header(visit->answer, "Location", location);
    visit->location = tl_mem_copy(location, strlen(location));
    tl_page_tell_later(page);
}

void tl_visit_refresh(struct tl_page *page, const char *path)
{
    struct tl_json *value = tl_say("0; url=%s%s", root_of(page), path);

    add_header(page->visit->answer, "Refresh", tl_json_chars(value));
    tl_json_free(value);
}

/* It fits a header, and has none of the characters in `not_these`. */
static bool is_url(const char *text, size_t cap, const char *not_these)
{
    bool sound = (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0) &&
                 strlen(text) < cap;

    for (const char *at = text; sound && *at != '\0'; at++)
        sound = *at > ' ' && *at < 0x7f && strchr(not_these, *at) == NULL;
    return sound;
}

void tl_page_leave(struct tl_page *page, const char *url)
{
    if (is_url(url, sizeof page->visit->answer->header[0].value, "\\"))
        tl_visit_redirect(page, url);
    else
        (void)tl_visit_refuse(page, 500, "the other site's address is not valid");
}

void tl_page_allow_form(struct tl_page *page, const char *origin)
{
    struct tl_visit *visit = page->visit;

    if (is_url(origin, sizeof visit->form_origin - 1u, ";,'"))
        TL_FORMAT(visit->form_origin, " %s", origin);
}

static void go(struct tl_page *page, const char *format, va_list values) TL_PRINTF(2, 0);

static void go(struct tl_page *page, const char *format, va_list values)
{
    char path[sizeof page->visit->answer->header[0].value];
    TL_SCOPED char *below = tl_text_print_list(format, values);

    if (!TL_FITS(path, "%s%s", root_of(page), below)) {
        (void)tl_visit_refuse(page, 414, "the address of the next page is too long");
        return;
    }
    /* A value of the request's own path may have come here decoded. */
    for (char *at = path; *at != '\0'; at++)
        if (*at <= ' ' || *at >= 0x7f || *at == '\\' || (at == path + 1 && *at == '/'))
            *at = '_';
    TL_CHECK(path[0] == '/');
    tl_visit_redirect(page, path);
}

void tl_page_go(struct tl_page *page, const char *format, ...)
{
    va_list values;

    va_start(values, format);
    go(page, format, values);
    va_end(values);
}

bool tl_page_done(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                  const char *notice, const char *format, ...)
{
    va_list values;

    if (status != TL_OK) {
        tl_page_error_of(page, status, why);
        return false;
    }
    tl_page_notice(page, "%s", notice);
    va_start(values, format);
    go(page, format, values);
    va_end(values);
    return true;
}

struct tl_json *tl_page_link(const char *path, const char *const *pairs)
{
    struct tl_draft text = {0};
    const char *joint = strchr(path, '?') != NULL ? "&" : "?";
    struct tl_json *link;

    tl_draft_add(&text, path);
    for (; pairs[0] != NULL; pairs += 2) {
        if (pairs[1] == NULL)
            continue;
        tl_draft_print(&text, "%s%s=", joint, pairs[0]);
        tl_url_add_value(&text, pairs[1]);
        joint = "&";
    }
    link = tl_json_str(text.len > 0 ? text.text : "");
    tl_mem_free(text.text);
    return link;
}

/* ---- files ---- */

static FILE *open_stream(struct tl_visit *visit, const char *type, const char *policy)
{
    begin_answer(visit, 200, type, policy);
    visit->stream = tl_mem_stream(&visit->stream_bytes, &visit->stream_len);
    return visit->stream;
}

FILE *tl_page_file(struct tl_page *page, const char *type, const char *name)
{
    FILE *to = open_stream(page->visit, type, "sandbox; default-src 'none'");
    char safe[120];
    char header[sizeof safe + 32u];

    TL_SHORTEN(safe, "%s", name);
    for (char *at = safe; *at != '\0'; at++)
        if (!tl_is_digit((uint8_t)*at) && !tl_is_upper((uint8_t)*at) &&
            !tl_is_lower((uint8_t)*at) && !tl_is_one_of((uint8_t)*at, "-._~ "))
            *at = '_';
    TL_FORMAT(header, "attachment; filename=\"%s\"", safe);
    add_header(page->visit->answer, "Content-Disposition", header);
    page->visit->downloads = true;
    return to;
}

FILE *tl_page_document(struct tl_page *page)
{
    return open_stream(page->visit, HTML, DOCUMENT_POLICY);
}

FILE *tl_visit_style(struct tl_page *page, bool lasting)
{
    FILE *to = open_stream(page->visit, "text/css; charset=utf-8", PAGE_POLICY);

    page->visit->answer->lasting = lasting;
    return to;
}

struct tl_sink *tl_page_sink(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    visit->result = (struct tl_sink **)tl_mem_grow((void *)visit->result, &visit->result_cap,
                                                   visit->results + 1u, sizeof(struct tl_sink *));
    return visit->result[visit->results++] = tl_sink_tree();
}
