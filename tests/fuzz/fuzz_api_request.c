/* A request's target, a line end, and its body; or a host or event id, a line end, and serve.yaml.
 * Arguments that pass the check can be read, and a refusal has a sentence. */
#include "fuzz.h"

#include "api/private.h"

#include "base/mem.h"
#include "operations/input.h"

#include "tl/check.h"
#include "tl/events.h"

#include <string.h>

static const char *header(const struct tl_http_ask *ask, const char *name)
{
    (void)ask;
    return strcmp(name, "Content-Type") == 0 ? "application/json" : NULL;
}

static void read_back(const struct tl_arguments *in)
{
    for (const struct tl_param *p = in->operation->params; p->name != NULL; p++) {
        const bool given = tl_in(in, p->name) != NULL;

        TL_CHECK(given || !p->required);
        if (given && (p->kind == TL_PARAM_NUMBER || p->kind == TL_PARAM_AMOUNT))
            TL_CHECK(tl_in_number(in, p->name) >= p->min && tl_in_number(in, p->name) <= p->max);
        if (p->kind == TL_PARAM_DAY)
            TL_CHECK(tl_in_day(in, p->name).given == given);
        if (given && p->kind == TL_PARAM_WORD)
            TL_CHECK(strcmp(tl_param_word(p, tl_in_word(in, p->name)), tl_in_text(in, p->name)) ==
                     0);
    }
}

static void try_request(const char *target, struct tl_bytes body)
{
    const struct tl_http_ask ask = {
        .method = body.len > 0 ? "POST" : "GET", .target = target, .body = body, .header = header};
    struct tl_http_answer answer = {.code = 0};
    struct tl_api_request r = {
        .ask = &ask, .answer = &answer, .args = tl_json_object(), .page = tl_json_object()};
    struct tl_why why = {0};

    if (tl_http_target_read(&r.target, target, &why) != TL_OK)
        TL_CHECK(why.text[0] != '\0');
    else if (tl_api_route(&r) && tl_api_arguments(&r))
        read_back(&r.in);
    else
        TL_CHECK(answer.code >= 400 && answer.code < 500 && answer.len > 0);
    tl_http_target_free(&r.target);
    tl_json_free(r.body);
    tl_json_free(r.args);
    tl_json_free(r.page);
    tl_mem_free(answer.body);
}

static void try_settings(struct tl_bytes text, const char *host)
{
    struct tl_serve_settings settings = {.hosts = 0};
    struct tl_why why = {0};

    if (tl_fields_parse(&settings.fields, text, "/nonexistent", &why) == TL_OK &&
        tl_serve_settings_read(&settings, &why) == TL_OK)
        TL_CHECK(!tl_serve_host_is_known(&settings, host) || strpbrk(host, "/@ ") == NULL);
    else
        TL_CHECK(why.text[0] != '\0');
    tl_serve_settings_close(&settings);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    struct tl_event_cursor cursor;
    struct tl_why why = {0};
    struct tl_bytes rest;
    char *line;

    if (end == NULL)
        return 0;
    line = tl_mem_copy((const char *)data, (size_t)(end - data));
    rest = tl_bytes(end + 1, size - (size_t)(end - data) - 1u);
    if (tl_event_cursor_read(&cursor, line, &why) == TL_OK)
        TL_CHECK(cursor.text[0] == '\0' || strcmp(cursor.text, line) == 0);
    if (line[0] == '/')
        try_request(line, rest);
    else
        try_settings(rest, line);
    tl_mem_free(line);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const seeds[] = {
        "/v1/cases?stage=placed,internal&min_owed_minor=5&reverse=true&opened_since=2026-01-31\n",
        "/v1/cases/A%2F1%C3%BC/history?limit=10&cursor=ab\n",
        "/v1/reports/aging?by=invoice&bands=10,20\n",
        "/v1/payments\n{\"case\": \"A\", \"amount_minor\": 5, \"method\": \"check\", \"ref\": "
        "null}",
        "/v1/permits\n{\"case\": \"A\", \"act\": \"contact\", \"at\": \"2026-03-31T10:00-05:00\"}",
        "/v1/bank/entries/abcdef/assign\n{\"purpose\": \"x\", \"targets\": [{\"number\": \"A\"}]}",
        "412-9f2c41d07be3a658\nwebhooks: [{name: a, url: \"http://127.0.0.1:1/a\", secret_file: "
        "s}]\n",
        "[::1]:80\nlisten: \"[::1]:7480\"\nhosts: [a.example]\nlimits: {workers: 2}\n"};
    const char *seed = seeds[gen_below(gen, sizeof seeds / sizeof seeds[0])];
    struct tl_buf text = tl_buf(out, cap);

    tl_buf_put(&text, seed, strlen(seed));
    return text.len;
}
