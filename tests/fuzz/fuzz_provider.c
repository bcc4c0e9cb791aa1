/* A provider's settings, then a form feed, then the answer that it gives to every request.  No
 * connection is made.  Requests stay below the base URL, and only a good answer takes a message. */
#include "fuzz.h"

#include "provider/private.h"

#include "tl/check.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct {
    const char *base_url;
    struct tl_bytes answer;
    uint16_t code;
} server;

static enum tl_status answer(const struct tl_http_request *request,
                             struct tl_http_response *response, struct tl_why *why)
{
    const size_t len = strlen(server.base_url);

    (void)why;
    TL_CHECK(strncmp(request->url, server.base_url, len) == 0 && request->url[len] == '/');
    response->sent = true;
    response->code = server.code;
    tl_buf_put(&response->body, server.answer.ptr, server.answer.len);
    return TL_OK;
}

static enum tl_status take(void *host, const struct tl_inbound *event, struct tl_why *why)
{
    (void)host;
    (void)why;
    TL_CHECK(event->key[0] != '\0' && event->time_s >= 0);
    TL_CHECK(event->tracking != NULL || event->address[0] != '\0');
    TL_CHECK(event->outcome <= TL_CONTACT_VOICEMAIL);
    return TL_OK;
}

static void use(struct tl_provider *provider, enum tl_way way)
{
    const struct tl_provider_message message = {way,       "m1", "+15125550101",
                                                "<a&\"b>", "es", "https://pay.example.com/l/X"};
    const struct tl_provider_sent sent = {way, "t1", 1, 1800000000};
    const struct tl_inbound_taker taker = {take, NULL};
    struct tl_handoff handoff;
    struct tl_why why = {0};
    bool final;

    tl_provider_send(provider, &message, &handoff);
    if (handoff.kind == TL_HANDOFF_TAKEN)
        TL_CHECK(server.code == 200 && handoff.tracking[0] != '\0');
    else
        TL_CHECK(handoff.detail[0] != '\0');
    if (tl_provider_ask(provider, &sent, &taker, &final, &why) != TL_OK)
        TL_CHECK(!final && why.text[0] != '\0');
    if (way == TL_WAY_TEXTS && tl_provider_replies(provider, 1800000000, &taker, &why) != TL_OK)
        TL_CHECK(why.text[0] != '\0');
}

static char secret_file[] = "provider-secret-XXXXXX";

static void remove_secret(void)
{
    (void)unlink(secret_file);
}

static void try_provider(struct tl_provider *provider)
{
    static bool made;

    if (!made) {
        const int fd = mkstemp(secret_file);

        TL_CHECK(fd >= 0 && write(fd, "x", 1) == 1 && close(fd) == 0 && atexit(remove_secret) == 0);
        made = true;
    }
    provider->http = answer;
    provider->secret_file = secret_file;
    server.base_url = provider->base_url;
    for (server.code = 200; server.code <= 400; server.code += 200) {
        use(provider, TL_WAY_TEXTS);
        use(provider, TL_WAY_VOICE);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct tl_fields fields;
    const uint8_t *feed = size > 0 ? memchr(data, '\f', size) : NULL;
    const size_t len = feed != NULL ? (size_t)(feed - data) : size;
    const struct tl_yaml_node *node;
    struct tl_provider *provider = NULL;

    server.answer = feed != NULL ? tl_bytes(feed + 1, size - len - 1u) : TL_BYTES_NONE;
    if (tl_fields_parse(&fields, tl_bytes(data, len), ".", NULL) != TL_OK)
        return 0;
    /* An input must not name a file to read. */
    node = tl_yaml_get(fields.doc.root, "provider");
    node = node != NULL && node->kind == TL_YAML_MAP ? tl_yaml_get(node, "description") : NULL;
    if (node == NULL || node->kind != TL_YAML_SCALAR)
        provider = tl_provider_read(&fields);
    if (provider != NULL)
        try_provider(provider);
    TL_CHECK(fields.status == TL_OK || (provider == NULL && fields.why.text[0] != '\0'));
    tl_provider_free(provider);
    tl_fields_close(&fields);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const paging[] = {"", ", next_url: '/l?p={next}'"};
    static const char *const texts[] = {"STOP", "Liked \\\"a\\\"", "\\ud83d\\ude00\\ud83d\\u0000"};
    static const char *const times[] = {"1.5", "Fri, 15 Jan 2027 12:00:00 +0000",
                                        "2027-01-15T12:00:00.1Z"};
    const int len = snprintf(
        (char *)out, cap,
        "provider: {base_url: 'https://example.com', account: a, secret_file: s, from: 55501,\n"
        " description: {login: basic, errors: {code: c, opted_out: [1], bad_number: [2]},\n"
        " texts: {send: {url: /t, json: {a: ['{to}', '{text}', 1]}, id: l.0.i},\n"
        "  result: {url: '/{tracking}', status: s, code: c,\n"
        "   statuses: {delivered: [0], failed: [1]}},\n"
        "  replies: {url: '/{since_date}', list: l, next: n%s, id: i, from: f, text: t, time: "
        "w}},\n"
        " calls: {send: {url: '/{to}', form: {a: '<a>{text}{{</a>'}, id: s},\n"
        "  result: {url: '/{tracking}', status: s, statuses: {played: [0], busy: [1]}},\n"
        "  keys: {url: '/{tracking}', list: l, key: i}}}}\n"
        "\f{\"s\": %d, \"c\": %d, \"n\": \"/p\", \"l\": [{\"i\": 19, \"f\": \"512-555-0101\", "
        "\"t\": \"%s\", \"w\": \"%s\"}]}",
        paging[gen_below(gen, 2)], (int)gen_below(gen, 3), (int)gen_below(gen, 3),
        texts[gen_below(gen, 3)], times[gen_below(gen, 3)]);

    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}
