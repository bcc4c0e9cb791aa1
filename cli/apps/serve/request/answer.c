/* Turns results and failures into HTTP answers. */
#include "request.h"

#include "base/mem.h"
#include "result/currency_codes.h"

#include "tl/check.h"

#include <stdarg.h>

static const struct {
    unsigned code;
    const char *name;
    const char *title;
} problems[] = {
    [TL_PROBLEM_MALFORMED] = {400, "malformed", "The request cannot be read"},
    [TL_PROBLEM_UNAUTHORIZED] = {401, "unauthorized", "A valid token is needed"},
    [TL_PROBLEM_FORBIDDEN] = {403, "forbidden", "The token or its key may not do this"},
    [TL_PROBLEM_NOT_FOUND] = {404, "not-found", "Not found"},
    [TL_PROBLEM_METHOD] = {405, "method", "The path does not take this method"},
    [TL_PROBLEM_UNDER_WAY] = {409, "under-way", "The same request is still under way"},
    [TL_PROBLEM_GONE] = {410, "gone", "The server no longer has this"},
    [TL_PROBLEM_OTHER_HISTORY] = {410, "other-history", "The ledger does not have this event"},
    [TL_PROBLEM_TOO_LARGE] = {413, "too-large", "The body is too large"},
    [TL_PROBLEM_MEDIA_TYPE] = {415, "media-type", "The body must be JSON"},
    [TL_PROBLEM_MISDIRECTED] = {421, "misdirected", "The server does not have this name"},
    [TL_PROBLEM_INVALID] = {422, "invalid", "A value is missing or not valid"},
    [TL_PROBLEM_DENIED] = {422, "denied", "The action is denied"},
    [TL_PROBLEM_CONFLICT] = {422, "conflict", "The request conflicts with what is recorded"},
    [TL_PROBLEM_KEY_REUSED] = {422, "key-reused", "The Idempotency-Key belongs to another request"},
    [TL_PROBLEM_RATE] = {429, "rate", "Too many requests"},
    [TL_PROBLEM_HEADERS] = {431, "headers", "The URL and headers are too large"},
    [TL_PROBLEM_FAULT] = {500, "fault", "The server's storage or node has a fault"},
    [TL_PROBLEM_UNAVAILABLE] = {503, "unavailable", "The server cannot answer now"}};

/* ---- answers ---- */

void tl_api_send(struct tl_api_request *r, unsigned code, const char *type, char *take, size_t len)
{
    tl_mem_free(r->answer->body);
    *r->answer = (struct tl_http_answer){.code = code, .type = type, .known = r->answer->known};
    r->answer->body = take;
    r->answer->len = len;
}

static void send_value(struct tl_api_request *r, unsigned code, const char *type,
                       struct tl_json *take)
{
    struct tl_json *shown = tl_json_with_codes(take);
    char *text = tl_json_dump(shown);
    const size_t len = strlen(text);

    text[len] = '\n'; /* for a terminal */
    tl_api_send(r, code, type, text, len + 1u);
    tl_json_free(shown);
    tl_json_free(take);
}

void tl_api_send_json(struct tl_api_request *r, unsigned code, struct tl_json *take)
{
    send_value(r, code, "application/json", take);
}

void tl_api_header(struct tl_api_request *r, const char *name, const char *format, ...)
{
    size_t at = 0;
    va_list args;

    while (r->answer->header[at].name != NULL)
        at++;
    TL_CHECK(at < TL_HTTP_ANSWER_HEADERS);
    r->answer->header[at].name = name;
    va_start(args, format);
    TL_SCOPED char *value = tl_text_print_list(format, args);
    va_end(args);
    TL_COPY(r->answer->header[at].value, value);
}

/* ---- problems ---- */

/* A message that quotes a client's text may have cut it within a character. */
static struct tl_json *readable(const char *text)
{
    struct tl_json *value = tl_json_str(text);
    char *ascii;

    if (strcmp(tl_json_chars(value), text) == 0)
        return value;
    tl_json_free(value);
    ascii = tl_mem_copy(text, strlen(text));
    for (char *at = ascii; *at != '\0'; at++)
        if ((unsigned char)*at >= 0x80u)
            *at = '?';
    value = tl_json_str(ascii);
    tl_mem_free(ascii);
    return value;
}

struct tl_json *tl_problem_new(enum tl_problem problem, const char *detail)
{
    struct tl_json *body = tl_json_object();
    TL_TEXT(type, "urn:tallystick:problem:%s", problems[problem].name);

    TL_SET(body, TL_STR("type", type), TL_STR("title", problems[problem].title),
           TL_INT("status", problems[problem].code), TL_TREE("detail", readable(detail)));
    return body;
}

static enum tl_problem problem_for(enum tl_status status, const char *field)
{
    static const struct {
        enum tl_status status;
        enum tl_problem problem;
    } table[] = {
        {TL_ERR_USAGE, TL_PROBLEM_INVALID},        {TL_ERR_RANGE, TL_PROBLEM_INVALID},
        {TL_ERR_LIMIT, TL_PROBLEM_INVALID},        {TL_ERR_NOT_FOUND, TL_PROBLEM_NOT_FOUND},
        {TL_ERR_DENIED, TL_PROBLEM_FORBIDDEN},     {TL_ERR_REVOKED, TL_PROBLEM_UNAUTHORIZED},
        {TL_ERR_EXPIRED, TL_PROBLEM_UNAUTHORIZED}, {TL_ERR_REFUSED, TL_PROBLEM_DENIED},
        {TL_ERR_PARTIAL, TL_PROBLEM_DENIED},       {TL_ERR_CONFLICT, TL_PROBLEM_CONFLICT},
        {TL_ERR_DUPLICATE, TL_PROBLEM_CONFLICT},   {TL_ERR_PRUNED, TL_PROBLEM_GONE},
        {TL_ERR_ROLLBACK, TL_PROBLEM_GONE},        {TL_ERR_FORK, TL_PROBLEM_GONE},
        {TL_ERR_FULL, TL_PROBLEM_UNAVAILABLE},     {TL_ERR_SEQUENCE, TL_PROBLEM_UNAVAILABLE},
        {TL_ERR_STALE, TL_PROBLEM_UNAVAILABLE},    {TL_ERR_EARLY, TL_PROBLEM_UNAVAILABLE},
        {TL_ERR_TIMEOUT, TL_PROBLEM_UNAVAILABLE},  {TL_ERR_UNREACHABLE, TL_PROBLEM_UNAVAILABLE},
        {TL_ERR_NO_QUORUM, TL_PROBLEM_UNAVAILABLE}};

    /* Data that cannot be read is the server's fault, unless it came in a parameter. */
    if (field != NULL && (status == TL_ERR_ENCODING || status == TL_ERR_CORRUPT))
        return TL_PROBLEM_INVALID;
    for (size_t i = 0; i < TL_COUNT(table); i++)
        if (table[i].status == status)
            return table[i].problem;
    return TL_PROBLEM_FAULT;
}

static const char *first_text(const struct tl_json *rows, const char *inside, const char *key)
{
    TL_EACH_ITEM (row, rows) {
        const char *text = tl_json_get_chars(inside != NULL ? tl_json_get(row, inside) : row, key);

        if (text != NULL)
            return text;
    }
    return NULL;
}

/* A rule says what must hold, so alone it would read like the opposite of a denial. */
static const char *reason_in(char room[TL_WHY_MAX], const struct tl_json *result,
                             const struct tl_json *rules)
{
    const char *reason = first_text(tl_json_get(result, "entries"), NULL, "reason");
    const char *says = first_text(rules, NULL, "says");

    if (says != NULL) {
        tl_shorten(room, TL_WHY_MAX, "this breaks a rule, which says: %s", says);
        return room;
    }
    if (reason == NULL)
        reason = first_text(tl_json_get(result, "decisions"), "body", "why");
    return reason != NULL ? reason : tl_status_text(TL_ERR_REFUSED);
}

struct tl_json *tl_problem_of(enum tl_status status, const struct tl_why *why,
                              const struct tl_json *result)
{
    char room[TL_WHY_MAX];
    struct tl_json *rules = tl_result_rules(result);
    struct tl_json *body = tl_problem_new(problem_for(status, why->field),
                                          why->text[0] != '\0' ? why->text
                                          : result != NULL     ? reason_in(room, result, rules)
                                                               : tl_status_text(status));

    tl_json_set_given(body, "field", why->field);
    if (result != NULL) {
        tl_json_set(body, "rules", tl_json_keep(rules));
        tl_json_set(body, "result", tl_json_keep(result));
    }
    tl_json_free(rules);
    return body;
}

void tl_api_send_problem(struct tl_api_request *r, struct tl_json *take)
{
    int64_t code = 0;

    TL_CHECK(tl_json_number(tl_json_get(take, "status"), &code));
    if (tl_json_count(r->warnings) > 0)
        tl_json_set(take, "warnings", tl_json_keep(r->warnings));
    send_value(r, (unsigned)code, "application/problem+json", take);
    if (code == 401)
        tl_api_header(r, "WWW-Authenticate", "Bearer");
    if (code == 409 || code == 429 || code == 503)
        tl_api_header(r, "Retry-After", "1");
}

bool tl_api_refuse(struct tl_api_request *r, enum tl_problem problem, const char *format, ...)
{
    char detail[TL_WHY_MAX];
    va_list args;

    va_start(args, format);
    tl_shorten_list(detail, sizeof detail, format, args);
    va_end(args);
    tl_api_send_problem(r, tl_problem_new(problem, detail));
    return false;
}

bool tl_api_fail(struct tl_api_request *r, enum tl_status status, const struct tl_why *why)
{
    tl_api_send_problem(r, tl_problem_of(status, why, NULL));
    return false;
}

/* ---- results ---- */

void tl_api_conclude(struct tl_api_request *r, enum tl_status status, const struct tl_why *why,
                     const struct tl_json *result)
{
    const bool verdict = why->text[0] == '\0' && result != NULL;
    const struct tl_json *own = tl_json_get(result, "warnings");
    struct tl_json *body;

    /* A guest's operation has its warnings in its result. */
    for (size_t i = 0; (r->route->flags & TL_ROUTE_GUEST) != 0 && i < tl_json_count(own); i++)
        tl_json_add(r->warnings, tl_json_keep(tl_json_get(tl_json_at(own, i), "text")));
    r->settled = status == TL_OK || verdict;
    if (status != TL_OK && !(status == TL_ERR_PARTIAL && verdict)) {
        body = tl_problem_of(status, why, verdict ? result : NULL);
        if (tl_json_count(r->in.candidates) > 0)
            tl_json_set(body, "candidates", tl_json_keep(r->in.candidates));
        tl_api_send_problem(r, body);
        return;
    }
    body = tl_json_is_object(result) ? tl_json_keep(result) : tl_json_object();
    if (tl_json_is_array(result))
        tl_json_set(body, "data", tl_json_keep(result));
    if (status == TL_ERR_PARTIAL)
        tl_json_set(body, "rules", tl_result_rules(result));
    tl_json_set(body, "warnings", tl_json_keep(r->warnings));
    tl_api_send_json(r,
                     status == TL_ERR_PARTIAL                                               ? 207
                     : r->route->operation->writes && strcmp(r->route->method, "POST") == 0 ? 201
                                                                                            : 200,
                     body);
}
