/* Reads the description of an API, and refuses one that could not work. */
#include "private.h"

#define WORDS(...)   ((const char *const[]){__VA_ARGS__, NULL})
#define REQUEST_KEYS "method", "url", "form", "json"
#define LIST_KEYS    REQUEST_KEYS, "list", "next", "next_url"
#define ERROR_MEANINGS                                                                             \
    "opted_out", "bad_number", "down", "unregistered", "account", "limit", "region"

struct description_reader {
    struct tl_fields *fields;
    const struct tl_api_use *use;
};

/* The fields that the program fills in one kind of request.  The first `needed` must appear. */
struct offer {
    const char *names[7];
    size_t needed;
    bool posts;
    bool unused; /* the request is never made, so the user need not give its values */
};

static const struct tl_yaml_node *child(const struct tl_yaml_node *map, const char *key)
{
    return map != NULL ? tl_yaml_get(map, key) : NULL;
}

const struct tl_api_channel *tl_api_channel_of(const struct tl_provider_api *api, enum tl_way way)
{
    return way == TL_WAY_VOICE ? &api->calls : way == TL_WAY_PUSH ? &api->push : &api->texts;
}

bool tl_api_lists(const struct tl_yaml_node *list, const char *word)
{
    for (const struct tl_yaml_node *at = list != NULL ? list->first : NULL; at != NULL;
         at = at->next)
        if (tl_bytes_eq(at->text, tl_bytes_str(word)))
            return true;
    return false;
}

bool tl_api_means(const struct tl_yaml_node *map, const char *word, const char *meaning)
{
    return tl_api_lists(child(map, meaning), word);
}

struct tl_api_fault tl_api_fault_of(const struct tl_provider_api *api, const char *code)
{
    static const struct {
        const char *meaning;
        struct tl_api_fault fault;
    } faults[] = {
        {"unregistered",
         {"our number is not registered or verified for texting",
          {TL_BLAME_CERTAIN, "complete its registration with your provider"}}},
        {"account",
         {"our account is suspended or restricted",
          {TL_BLAME_CERTAIN,
           "check its balance and status with your provider, and upgrade a trial account"}}},
        {"limit",
         {"our sending limit is reached",
          {TL_BLAME_CERTAIN, "wait, or have your provider raise the limit"}}},
        {"region",
         {"our account may not reach that country",
          {TL_BLAME_LIKELY, "allow the country at your provider, or correct the number"}}},
        {"down",
         {"the provider refuses our number or account",
          {TL_BLAME_CERTAIN, "look the error code up at your provider, and check your number and "
                             "account in the settings"}}}};

    for (size_t i = 0; i < TL_COUNT(faults); i++)
        if (tl_api_means(api->errors, code, faults[i].meaning))
            return faults[i].fault;
    return (struct tl_api_fault){.blame.level = TL_BLAME_UNKNOWN};
}

static void need_text(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                      const char **out)
{
    tl_fields_need(fields, map, key);
    tl_fields_text(fields, map, key, out);
}

static const struct tl_yaml_node *need_map(struct tl_fields *fields, const struct tl_yaml_node *map,
                                           const char *key, const char *const keys[])
{
    tl_fields_need(fields, map, key);
    return tl_fields_map(fields, map, key, keys);
}

static void check_words(struct tl_fields *fields, const struct tl_yaml_node *list)
{
    if (list == NULL)
        return;
    if (list->kind != TL_YAML_LIST)
        tl_fields_fail(fields, list, "expected a list, such as [a, b]");
    for (const struct tl_yaml_node *at = list->first; at != NULL; at = at->next)
        if (at->kind != TL_YAML_SCALAR || at->text.len == 0)
            tl_fields_fail(fields, at, "expected a word or a number");
}

static void check_apart(struct tl_fields *fields, const struct tl_yaml_node *list,
                        const struct tl_yaml_node *other)
{
    for (const struct tl_yaml_node *at = list != NULL ? list->first : NULL;
         at != NULL && fields->status == TL_OK; at = at->next)
        if (tl_api_lists(other, (const char *)at->text.ptr))
            tl_fields_fail(fields, at, "'%s' has two meanings; keep one",
                           (const char *)at->text.ptr);
}

static void check_meanings(struct tl_fields *fields, const struct tl_yaml_node *map,
                           const char *const meanings[])
{
    for (size_t i = 0; meanings[i] != NULL; i++) {
        check_words(fields, child(map, meanings[i]));
        for (size_t k = 0; k < i; k++)
            check_apart(fields, child(map, meanings[i]), child(map, meanings[k]));
    }
}

/* Fills the request once with samples, so that a wrong field fails now and not at sending. */
static void try_request(const struct description_reader *reading,
                        const struct tl_provider_request *request, const struct offer *offer)
{
    struct tl_json *samples = tl_json_object();
    struct tl_request_values filling = {
        .values = reading->use->values, .more = samples, .used = tl_json_object()};
    struct tl_filled filled;

    for (size_t i = 0; offer->names[i] != NULL; i++)
        tl_json_set_str(samples, offer->names[i], "x");
    if (!tl_template_fill(&filling, request, &filled))
        tl_fields_fail(reading->fields, request->node, "%s", filling.why.text);
    for (size_t i = 0; i < offer->needed; i++)
        if (tl_json_get(filling.used, offer->names[i]) == NULL)
            tl_fields_fail(reading->fields, request->node, "this request must use {%s}",
                           offer->names[i]);
    tl_template_free(&filled);
    tl_json_free(filling.used);
    tl_json_free(samples);
}

static void check_url(struct tl_fields *fields, const struct tl_yaml_node *node, const char *url)
{
    if (url != NULL && (url[0] != '/' || strpbrk(url, " #") != NULL))
        tl_fields_fail(fields, node,
                       "a URL here continues 'base_url': begin it with /, and use no space or #");
}

static void check_body(struct tl_fields *fields, const struct tl_provider_request *request)
{
    const struct tl_yaml_node *body = request->form != NULL ? request->form : request->json;

    if (body == NULL)
        return;
    if (request->form != NULL && request->json != NULL)
        tl_fields_fail(fields, body, "give 'form' or 'json', not both");
    if (request->get)
        tl_fields_fail(fields, body, "a GET request has no body; add 'method: POST'");
    if (body->kind != TL_YAML_MAP)
        tl_fields_fail(fields, body, "a body must be a map of names and values");
    for (const struct tl_yaml_node *at = body->first; at != NULL; at = at->next)
        if (body == request->form && at->kind != TL_YAML_SCALAR)
            tl_fields_fail(fields, at, "a form's value must be text; put a {field} in quotes");
}

static void read_request(const struct description_reader *reading, const struct tl_yaml_node *map,
                         const struct offer *offer, struct tl_provider_request *out)
{
    struct tl_fields *fields = reading->fields;
    uint32_t method = offer->posts ? 1 : 0;

    if (map == NULL)
        return;
    tl_fields_word(fields, map, "method", WORDS("GET", "POST", "PATCH"), &method);
    *out = (struct tl_provider_request){.node = map,
                                        .get = method == 0,
                                        .patch = method == 2,
                                        .form = child(map, "form"),
                                        .json = child(map, "json")};
    need_text(fields, map, "url", &out->url);
    check_url(fields, child(map, "url"), out->url);
    check_body(fields, out);
    if (fields->status == TL_OK && !offer->unused)
        try_request(reading, out, offer);
}

static void read_list(const struct description_reader *reading, const struct tl_yaml_node *map,
                      const struct offer *offer, struct tl_api_list *out)
{
    struct tl_fields *fields = reading->fields;
    struct offer paging = {.names = {"next", offer->names[0], offer->names[1]}, .needed = 1};
    struct tl_provider_request next = {.node = child(map, "next_url"), .get = true};

    read_request(reading, map, offer, &out->request);
    tl_fields_text(fields, map, "list", &out->items);
    tl_fields_text(fields, map, "next", &out->next);
    tl_fields_text(fields, map, "next_url", &out->next_url);
    if (out->next_url == NULL)
        return;
    next.url = out->next_url;
    out->counts = out->next == NULL && reading->use->crm;
    if (!out->counts)
        tl_fields_need(fields, map, "next");
    check_url(fields, next.node, next.url);
    try_request(reading, &next, &paging);
}

static void read_send(const struct description_reader *reading, const struct tl_yaml_node *map,
                      const struct offer *offer, struct tl_api_channel *out)
{
    const struct tl_yaml_node *send =
        need_map(reading->fields, map, "send", WORDS(REQUEST_KEYS, "id"));

    read_request(reading, send, offer, &out->send);
    need_text(reading->fields, send, "id", &out->id);
}

static void read_result(const struct description_reader *reading, const struct tl_yaml_node *map,
                        const char *const meanings[], struct tl_api_channel *out)
{
    const struct offer asking = {.names = {"tracking"}, .needed = 1};
    struct tl_fields *fields = reading->fields;
    const struct tl_yaml_node *result =
        need_map(fields, map, "result", WORDS(REQUEST_KEYS, "status", "code", "time", "statuses"));

    read_request(reading, result, &asking, &out->result);
    need_text(fields, result, "status", &out->status);
    tl_fields_text(fields, result, "code", &out->code);
    tl_fields_text(fields, result, "time", &out->time);
    out->statuses = need_map(fields, result, "statuses", meanings);
    check_meanings(fields, out->statuses, meanings);
}

static void read_channel(const struct description_reader *reading, const struct tl_yaml_node *map,
                         bool used, const char *const meanings[], struct tl_api_channel *out)
{
    read_send(reading, map, &(struct offer){{"to", "text", "id", "language"}, 2, true, !used}, out);
    read_result(reading, map, meanings, out);
}

/* {link} is required, because it leads to the message and to the opt-out. */
static void read_push(const struct description_reader *reading, const struct tl_yaml_node *root,
                      struct tl_provider_api *out)
{
    const struct offer offer = {
        {"to", "text", "link", "id", "language"}, 3, true, !reading->use->push};
    const struct tl_yaml_node *map =
        tl_fields_map(reading->fields, root, "push", WORDS("send", "result"));

    read_send(reading, map, &offer, &out->push);
    if (child(map, "result") != NULL)
        read_result(reading, map, WORDS("pending", "delivered", "failed"), &out->push);
}

/* `replies` is required: without it, nobody would see a STOP. */
static void read_texts(const struct description_reader *reading, const struct tl_yaml_node *root,
                       struct tl_provider_api *out)
{
    const struct offer offer = {.names = {"since_date", "since_time"}};
    struct tl_fields *fields = reading->fields;
    const struct tl_yaml_node *texts =
        tl_fields_map(fields, root, "texts", WORDS("send", "result", "replies"));
    const struct tl_yaml_node *map =
        need_map(fields, texts, "replies",
                 WORDS(LIST_KEYS, "id", "from", "text", "time", "direction", "outgoing"));

    read_channel(reading, texts, reading->use->texts, WORDS("pending", "delivered", "failed"),
                 &out->texts);
    read_list(reading, map, &offer, &out->replies.list);
    need_text(fields, map, "id", &out->replies.id);
    need_text(fields, map, "from", &out->replies.from);
    need_text(fields, map, "text", &out->replies.text);
    need_text(fields, map, "time", &out->replies.time);
    tl_fields_text(fields, map, "direction", &out->replies.direction);
    out->replies.outgoing = child(map, "outgoing");
    check_words(fields, out->replies.outgoing);
    if (out->replies.direction != NULL || out->replies.outgoing != NULL) {
        tl_fields_need(fields, map, "direction");
        tl_fields_need(fields, map, "outgoing");
    }
}

/* `keys` is required, because a call offers a key to opt out. */
static void read_calls(const struct description_reader *reading, const struct tl_yaml_node *root,
                       struct tl_provider_api *out)
{
    const struct offer offer = {.names = {"tracking"}, .needed = 1};
    struct tl_fields *fields = reading->fields;
    const struct tl_yaml_node *calls =
        tl_fields_map(fields, root, "calls", WORDS("send", "result", "keys"));
    const struct tl_yaml_node *map =
        need_map(fields, calls, "keys", WORDS(LIST_KEYS, "key", "wait_minutes", "never_empty"));

    read_channel(reading, calls, reading->use->calls,
                 WORDS("pending", "played", "no_answer", "busy", "not_in_service"), &out->calls);
    read_list(reading, map, &offer, &out->keys.list);
    need_text(fields, map, "key", &out->keys.key);
    tl_fields_number(fields, map, "wait_minutes", (struct tl_field_range){0, 1440},
                     &out->keys.wait_minutes);
    tl_fields_flag(fields, map, "never_empty", &out->keys.never_empty);
}

static void read_crm(const struct description_reader *reading, const struct tl_yaml_node *root,
                     struct tl_api_crm *out)
{
    const struct offer writing = {
        {"id", "balance", "past_due", "currency", "promise", "link"}, 1, true, false};
    struct tl_fields *fields = reading->fields;
    const struct tl_yaml_node *crm =
        tl_fields_map(fields, root, "crm", WORDS("accounts", "update"));
    const struct tl_yaml_node *accounts =
        need_map(fields, crm, "accounts", WORDS(LIST_KEYS, "id", "customer", "email", "phone"));

    read_list(reading, accounts, &(struct offer){.names = {NULL}}, &out->accounts);
    need_text(fields, accounts, "id", &out->id);
    need_text(fields, accounts, "customer", &out->customer);
    tl_fields_text(fields, accounts, "email", &out->email);
    tl_fields_text(fields, accounts, "phone", &out->phone);
    read_request(reading, need_map(fields, crm, "update", WORDS(REQUEST_KEYS, "empty_is_null")),
                 &writing, &out->update);
    tl_fields_flag(fields, out->update.node, "empty_is_null", &out->update.nulls);
}

void tl_api_read(struct tl_fields *fields, const struct tl_yaml_node *map,
                 const struct tl_api_use *use, struct tl_provider_api *out)
{
    const struct description_reader reading = {fields, use};
    const struct tl_yaml_node *languages;
    uint32_t login = 0;

    *out = (struct tl_provider_api){.english = "en", .spanish = "es"};
    if (fields->status == TL_OK)
        fields->status = tl_yaml_only(
            &fields->doc, map,
            WORDS("login", "token_url", "languages", "errors", "texts", "calls", "push", "crm"),
            &fields->why);
    tl_fields_need(fields, map, "login");
    tl_fields_word(fields, map, "login", WORDS("basic", "bearer", "client_credentials"), &login);
    out->bearer = login != 0;
    if (login == 2) {
        need_text(fields, map, "token_url", &out->token_url);
        check_url(fields, child(map, "token_url"), out->token_url);
    }
    languages = tl_fields_map(fields, map, "languages", WORDS("en", "es"));
    tl_fields_text(fields, languages, "en", &out->english);
    tl_fields_text(fields, languages, "es", &out->spanish);
    out->errors = tl_fields_map(fields, map, "errors", WORDS("code", ERROR_MEANINGS));
    need_text(fields, out->errors, "code", &out->error_code);
    check_meanings(fields, out->errors, WORDS(ERROR_MEANINGS));
    read_texts(&reading, map, out);
    read_calls(&reading, map, out);
    read_push(&reading, map, out);
    read_crm(&reading, map, &out->crm);
    if (use->crm)
        tl_fields_need(fields, map, "crm");
    else if (out->texts.send.node == NULL && out->calls.send.node == NULL &&
             out->push.send.node == NULL)
        tl_fields_fail(fields, map, "the description needs 'texts', 'calls' or 'push'");
}
