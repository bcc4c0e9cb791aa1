/* Answers the requests that docs/examples/providers/twilio.yaml describes for texts. */
#include "text_provider.h"

#include <time.h>

#define MESSAGES "/2010-04-01/Accounts/" TEXT_ACCOUNT "/Messages"

static struct text_provider *provider;

void text_provider_use(struct text_provider *state)
{
    provider = state;
}

static int log_message(const char *phone, const char *body)
{
    struct text_message *message = &provider->message[provider->messages];

    expect(provider->messages < TEXTS_MAX, "the log of texts is full");
    expect(strlen(body) < sizeof message->body, "a text is too long for the log: %s", body);
    *message = (struct text_message){.time_s = true_time_s()};
    (void)snprintf(message->phone, sizeof message->phone, "%s", phone);
    (void)snprintf(message->body, sizeof message->body, "%s", body);
    return provider->messages++;
}

static const char *utc(int64_t time_s)
{
    char words[32];

    (void)strftime(words, sizeof words, "%Y-%m-%dT%H:%M:%SZ",
                   gmtime_r(&(time_t){time_s}, &(struct tm){0}));
    return format("%s", words);
}

static const char *message_json(int index)
{
    const struct text_message *message = &provider->message[index];
    struct tl_json *json = kept(tl_json_object());

    tl_json_set_str(json, "sid", format("SM%d", index));
    tl_json_set_str(json, "direction", "outbound-api");
    tl_json_set_str(json, "status", "delivered");
    tl_json_set_str(json, "to", message->phone);
    tl_json_set_str(json, "body", message->body);
    tl_json_set_str(json, "date_created", utc(message->time_s));
    tl_json_set_str(json, "date_updated", utc(message->time_s));
    return text(json, "");
}

static struct internet_answer send_text(const struct internet_request *request)
{
    const char *variables = request_field(request, "ContentVariables");
    const int index = log_message(request_field(request, "To"),
                                  variables[0] != '\0' ? tl_json_get_str(parse(variables), "1")
                                                       : request_field(request, "Body"));

    return (struct internet_answer){.code = 201, .json = message_json(index)};
}

struct internet_answer text_provider_serve(const struct internet_request *request)
{
    const bool is_list = strcmp(request->path, MESSAGES ".json") == 0;

    expect(provider != NULL, "call text_provider_use first");
    if (is_list && !request->get)
        return send_text(request);
    return (struct internet_answer){
        .code = 200,
        .json = is_list
                    ? "{\"messages\":[],\"next_page_uri\":null}"
                    : message_json(index_after(MESSAGES "/SM", request->path, provider->messages))};
}
