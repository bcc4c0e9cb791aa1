/* Answers the requests that docs/examples/providers/twilio.yaml describes for texts. */
#include "text_provider.h"

#include <time.h>

#define MESSAGES "/2010-04-01/Accounts/" TEXT_ACCOUNT "/Messages"

static struct text_provider *provider;
static void (*after_text)(const struct text_message *message);

void text_provider_use(struct text_provider *state)
{
    provider = state;
}

void text_provider_after_text(void (*hook)(const struct text_message *message))
{
    after_text = hook;
}

static int log_message(bool inbound, const char *phone, const char *body)
{
    struct text_message *message = &provider->message[provider->messages];

    expect(provider->messages < TEXTS_MAX, "the log of texts is full");
    expect(strlen(body) < sizeof message->body, "a text is too long for the log: %s", body);
    *message = (struct text_message){.time_s = time(NULL), .inbound = inbound};
    (void)snprintf(message->phone, sizeof message->phone, "%s", phone);
    (void)snprintf(message->body, sizeof message->body, "%s", body);
    return provider->messages++;
}

void text_provider_reply(const char *phone, const char *body)
{
    (void)log_message(true, phone, body);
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
    tl_json_set_str(json, "direction", message->inbound ? "inbound" : "outbound-api");
    tl_json_set_str(json, "status", message->inbound ? "received" : "delivered");
    tl_json_set_str(json, message->inbound ? "from" : "to", message->phone);
    tl_json_set_str(json, "body", message->body);
    tl_json_set_str(json, "date_created", utc(message->time_s));
    tl_json_set_str(json, "date_updated", utc(message->time_s));
    return text(json, "");
}

static struct internet_answer send_text(const struct internet_request *request)
{
    const int index =
        log_message(false, request_field(request, "To"), request_field(request, "Body"));
    const bool lost = provider->lose_next_answer;

    provider->lose_next_answer = false;
    if (after_text != NULL)
        after_text(&provider->message[index]);
    return lost ? (struct internet_answer){.lost = true}
                : (struct internet_answer){.code = 201, .json = message_json(index)};
}

/* Newest first, and all on one page. */
static const char *list_replies(const char *since_day)
{
    const char *rows = "";

    for (int i = provider->messages - 1; i >= 0; i--) {
        struct text_message *message = &provider->message[i];

        if (!message->inbound)
            continue;
        if (strcmp(utc(message->time_s), since_day) < 0)
            break;
        append(rows, "%s%s", rows[0] != '\0' ? "," : "", message_json(i));
        if (message->told_s == 0)
            message->told_s = time(NULL);
    }
    return format("{\"messages\":[%s],\"next_page_uri\":null}", rows);
}

struct internet_answer text_provider_serve(const struct internet_request *request)
{
    const bool is_list = strcmp(request->path, MESSAGES ".json") == 0;

    expect(provider != NULL, "call text_provider_use first");
    if (provider->down)
        return (struct internet_answer){.code = 0};
    if (is_list && !request->get)
        return send_text(request);
    return (struct internet_answer){
        .code = 200,
        .json = is_list
                    ? list_replies(request_field(request, "DateSent>"))
                    : message_json(index_after(MESSAGES "/SM", request->path, provider->messages))};
}
