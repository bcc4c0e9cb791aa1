/* Fetches what became of a message. */
#include "private.h"

#include <time.h>

struct result_query {
    struct tl_provider *provider;
    const struct tl_provider_sent *sent;
    const struct tl_inbound_taker *taker;
    struct tl_json *more;
    struct tl_answer_word status;
    struct tl_answer_word code;
    struct tl_api_fault fault;
    int64_t time_s; /* of the result; 0: the provider gives none */
    char detail[TL_MESSAGE_DETAIL];
    size_t events;
};

/* `what` tells the events of one message apart. */
static enum tl_status show(const struct result_query *asking, const char *what,
                           struct tl_inbound event, struct tl_why *why)
{
    TL_TEXT(key, "%s:%s", what, asking->sent->tracking);

    event.key = key;
    event.way = asking->sent->way;
    event.tracking = asking->sent->tracking;
    event.time_s = asking->time_s;
    return asking->taker->take(asking->taker->host, &event, why);
}

static enum tl_status unknown_status(const struct result_query *asking, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_ENCODING,
                      "%s reports the status '%s', which the description's 'statuses' lacks",
                      asking->provider->host, tl_answer_shown(&asking->status));
}

/* A failure, which is a refusal if its code stands for a fault of ours. */
static struct tl_inbound failure_of(const struct result_query *asking)
{
    return (struct tl_inbound){.kind = asking->fault.words != NULL ? TL_INBOUND_REFUSED
                                                                   : TL_INBOUND_FAILED,
                               .detail = asking->detail,
                               .blame = asking->fault.blame};
}

static enum tl_status show_text(const struct result_query *asking, struct tl_why *why)
{
    const struct tl_provider_api *api = &asking->provider->api;
    const struct tl_yaml_node *statuses = tl_api_channel_of(api, asking->sent->way)->statuses;
    struct tl_inbound event = failure_of(asking);

    if (tl_api_means(statuses, asking->status.text, "delivered"))
        event = (struct tl_inbound){.kind = TL_INBOUND_DELIVERED};
    else if (!tl_api_means(statuses, asking->status.text, "failed"))
        return unknown_status(asking, why);
    else if (tl_api_means(api->errors, asking->code.text, "opted_out"))
        event.kind = TL_INBOUND_OPT_OUT;
    else if (tl_api_means(api->errors, asking->code.text, "bad_number"))
        event.kind = TL_INBOUND_BOUNCE;
    return show(asking, "result", event, why);
}

static enum tl_status take_key(void *host, const struct tl_json *item, struct tl_why *why)
{
    struct result_query *asking = host;
    const struct tl_answer_word keys = tl_answer_word(item, asking->provider->api.keys.key);
    const struct tl_inbound stop = {.kind = TL_INBOUND_OPT_OUT,
                                    .text = "Pressed 9 during an automated call, to opt out."};
    const struct tl_inbound person = {
        .kind = TL_INBOUND_REPLY,
        .text = "Pressed 1 during an automated call, to ask for a person."};
    enum tl_status status = TL_OK;

    asking->events++;
    if (strchr(keys.text, '9') != NULL)
        status = show(asking, "key9", stop, why);
    if (status == TL_OK && strchr(keys.text, '1') != NULL)
        status = show(asking, "key1", person, why);
    return status;
}

/* Keys are read at every asking, so that an opt-out counts as early as it can be seen. */
static enum tl_status show_keys(struct result_query *asking, bool *final, struct tl_why *why)
{
    const struct tl_api_keys *keys = &asking->provider->api.keys;
    const struct tl_item_taker taker = {take_key, asking};
    const int64_t now_s = asking->sent->now_s != 0 ? asking->sent->now_s : (int64_t)time(NULL);
    const int64_t ended_s = asking->time_s != 0 ? asking->time_s : asking->sent->sent_s;
    const bool due = keys->wait_minutes == 0 || now_s >= ended_s + (int64_t)keys->wait_minutes * 60;
    const enum tl_status status =
        tl_exchange_list(asking->provider, &keys->list, asking->more, &taker, why);

    *final = due && (asking->events > 0 || !keys->never_empty);
    return status == TL_ERR_NOT_FOUND && !due && asking->events == 0 ? TL_OK : status;
}

static enum tl_status show_call(struct result_query *asking, bool *final, struct tl_why *why)
{
    /* A recording is not a conversation, even if a person picked up. */
    static const struct {
        const char *meaning;
        enum tl_contact_outcome outcome;
    } ends[] = {{"played", TL_CONTACT_VOICEMAIL},
                {"no_answer", TL_CONTACT_NO_ANSWER},
                {"busy", TL_CONTACT_BUSY},
                {"not_in_service", TL_CONTACT_NOT_IN_SERVICE}};

    for (size_t i = 0; i < TL_COUNT(ends); i++) {
        const bool played = ends[i].outcome == TL_CONTACT_VOICEMAIL;
        const struct tl_inbound event = {.kind = TL_INBOUND_CALL_ENDED,
                                         .outcome = ends[i].outcome,
                                         .detail = played ? NULL : asking->detail};
        enum tl_status status;

        if (!tl_api_means(asking->provider->api.calls.statuses, asking->status.text,
                          ends[i].meaning))
            continue;
        status = show(asking, "ended",
                      !played && asking->fault.words != NULL ? failure_of(asking) : event, why);
        return status == TL_OK && played ? show_keys(asking, final, why) : status;
    }
    return unknown_status(asking, why);
}

static enum tl_status fetch(struct result_query *asking, const struct tl_api_channel *channel,
                            struct tl_why *why)
{
    struct tl_json *answer = NULL;
    const enum tl_status status =
        tl_exchange_get(asking->provider, &channel->result, asking->more, &answer, why);

    asking->status = tl_answer_word(answer, channel->status);
    asking->code = tl_answer_word(answer, channel->code);
    asking->time_s = tl_answer_time(answer, channel->time);
    asking->fault = tl_api_fault_of(&asking->provider->api, asking->code.text);
    TL_SHORTEN(asking->detail, "%s%sstatus %.30s, error code %.30s",
               asking->fault.words != NULL ? asking->fault.words : "",
               asking->fault.words != NULL ? ": " : "", tl_answer_shown(&asking->status),
               tl_answer_shown(&asking->code));
    tl_json_free(answer);
    return status;
}

enum tl_status tl_provider_ask(struct tl_provider *provider, const struct tl_provider_sent *sent,
                               const struct tl_inbound_taker *taker, bool *final,
                               struct tl_why *why)
{
    const bool push = sent->way == TL_WAY_PUSH;
    const struct tl_api_channel *channel = tl_api_channel_of(&provider->api, sent->way);
    struct result_query asking = {.provider = provider, .sent = sent, .taker = taker};
    enum tl_status status;
    bool ended;

    *final = push && channel->result.node == NULL;
    if (*final)
        return TL_OK;
    if (channel->result.node == NULL || sent->tracking == NULL || sent->tracking[0] == '\0')
        return tl_why_set(why, TL_ERR_NOT_FOUND, "%s did not take this message", provider->host);
    asking.more = TL_OBJECT(TL_STR("tracking", sent->tracking));
    status = fetch(&asking, channel, why);
    /* A push service may leave out a receipt that it does not have yet. */
    ended = status == TL_OK && !(push && asking.status.text[0] == '\0') &&
            !tl_api_means(channel->statuses, asking.status.text, "pending");
    if (ended)
        status =
            sent->way == TL_WAY_VOICE ? show_call(&asking, &ended, why) : show_text(&asking, why);
    tl_json_free(asking.more);
    *final = status == TL_OK && ended;
    return status;
}
