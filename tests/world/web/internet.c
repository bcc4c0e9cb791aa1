/* Replaces the HTTP client, so that no request leaves the process. */
#include "internet.h"

#include "card_processor.h"
#include "crm.h"
#include "replace.h"
#include "text_provider.h"

#include "http/http_client.h"
#include "http/outside_dates.h"
#include "http/target.h"

#include <stdlib.h>

#define KEY_HEADER "Idempotency-Key: "

bool starts_with(const char *whole, const char *start)
{
    return strncmp(whole, start, strlen(start)) == 0;
}

const char *request_field(const struct internet_request *request, const char *name)
{
    const char *value = tl_json_chars(tl_json_at(tl_json_get(request->field, name), 0));

    return value != NULL ? value : "";
}

int index_after(const char *prefix, const char *id, int count)
{
    const long index = starts_with(id, prefix) ? strtol(id + strlen(prefix), NULL, 10) : -1;

    expect(index >= 0 && index < count, "the provider has never given out '%s'", id);
    return (int)index;
}

static struct internet_request decode(const struct tl_http_request *sent, const char *origin)
{
    const char *target = sent->url + strlen(origin);
    const size_t path_len = strcspn(target, "?");
    struct tl_json *field = kept(tl_json_object());
    struct internet_request request = {
        .get = sent->get,
        .path = format("%.*s", (int)path_len, target),
        .form = sent->get ? target + path_len + (target[path_len] == '?')
                          : format("%.*s", (int)sent->body.len, (const char *)sent->body.ptr),
        .field = field,
        .idempotency_key = ""};

    expect(tl_http_query_read(field, request.form, NULL) == TL_OK, "not a form: %s", request.form);
    for (const char *const *header = sent->headers; header != NULL && *header != NULL; header++)
        if (starts_with(*header, KEY_HEADER))
            request.idempotency_key = *header + strlen(KEY_HEADER);
    return request;
}

/* Every answer has the true date, also one to a request for nothing else. */
static struct internet_answer route(const struct tl_http_request *sent)
{
    static const char *const origins[] = {CARD_PROCESSOR_URL, TEXT_PROVIDER_URL, BOOKS_URL, CRM_URL,
                                          NULL};
    const char *const *origin = origins;
    struct internet_request request;

    while (!starts_with(format("%s/", sent->url), format("%s/", *origin)))
        expect(*++origin != NULL, "the office asks an unknown address: %s", sent->url);
    if (sent->tells_date)
        tl_outside_date_heard(*origin, true_time_s());
    if (strcmp(sent->url, *origin) == 0)
        return (struct internet_answer){.code = 404, .json = "{}"};
    request = decode(sent, *origin);
    if (strcmp(*origin, CRM_URL) == 0)
        return crm_serve(&request);
    return origin == origins ? card_processor_serve(&request) : text_provider_serve(&request);
}

REPLACE(enum tl_status, tl_http_send,
        (const struct tl_http_request *request, struct tl_http_response *response,
         struct tl_why *why))
{
    const struct internet_answer answer = route(request);

    response->code = answer.code;
    response->sent = true;
    response->retry_after_s = 0;
    if (answer.lost)
        return tl_why_set(why, TL_ERR_TIMEOUT, "the provider did not answer in time");
    tl_buf_put(&response->body, answer.json, strlen(answer.json));
    expect(!response->body.full, "the answer to %s is too long", request->url);
    return TL_OK;
}
