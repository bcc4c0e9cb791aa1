/* Hands one message to the provider, and judges whether it left. */
#include "private.h"

#include <glib.h>

/* The verdict on a failed response.  A 4xx says that the server did nothing, but 409
 * may mean that it has the message already.  302 and 303 can follow a request that was performed.
 */
static enum tl_handoff_kind refusal_kind(const struct tl_provider_api *api,
                                         const struct tl_provider_exchange *exchange)
{
    const struct tl_answer_word code = tl_answer_word(exchange->answer, api->error_code);
    const uint16_t http = exchange->code / 100 == 2 ? 400 : exchange->code;

    if (http == 301 || http == 307 || http == 308 || http == 401)
        return TL_HANDOFF_DOWN;
    if (http / 100 != 4 || http == 409)
        return TL_HANDOFF_UNCLEAR;
    if (http == 429)
        return TL_HANDOFF_LATER;
    if (tl_api_means(api->errors, code.text, "opted_out"))
        return TL_HANDOFF_OPTED_OUT;
    if (tl_api_means(api->errors, code.text, "bad_number"))
        return TL_HANDOFF_REFUSED;
    if (tl_api_fault_of(api, code.text).words != NULL || (http >= 402 && http <= 407) ||
        http == 415)
        return TL_HANDOFF_DOWN;
    return TL_HANDOFF_LATER;
}

/* A wrong login needs no hold, and 429 only asks us to slow down. */
static void blame(const struct tl_provider_api *api, const struct tl_provider_exchange *exchange,
                  struct tl_handoff *out, struct tl_why *why)
{
    const struct tl_api_fault fault =
        tl_api_fault_of(api, tl_answer_word(exchange->answer, api->error_code).text);

    if (exchange->code == 401 || (out->kind != TL_HANDOFF_LATER && out->kind != TL_HANDOFF_DOWN))
        return;
    if (fault.words != NULL) {
        out->blame = fault.blame;
        (void)tl_why_wrap(why, TL_ERR_DENIED, "%s", fault.words);
    } else if (out->kind == TL_HANDOFF_LATER && exchange->code != 429) {
        out->blame = fault.blame;
    }
}

static void judge(const struct tl_provider *provider, const struct tl_api_channel *channel,
                  const struct tl_provider_exchange *exchange, struct tl_handoff *out,
                  struct tl_why *why)
{
    const struct tl_answer_word id = tl_answer_word(exchange->answer, channel->id);
    /* Push services report a refusal for one device within a successful answer. */
    const bool refused = channel == &provider->api.push && id.text[0] == '\0' &&
                         tl_answer_word(exchange->answer, provider->api.error_code).text[0] != '\0';

    if (exchange->code / 100 != 2 || refused) {
        out->kind = refusal_kind(&provider->api, exchange);
        (void)tl_exchange_refusal(provider, exchange, why);
        blame(&provider->api, exchange, out, why);
    } else if (id.text[0] == '\0') {
        out->kind = TL_HANDOFF_UNCLEAR;
        (void)tl_why_set(why, TL_ERR_ENCODING, "%s answered HTTP %u without a readable id",
                         provider->host, exchange->code);
    } else {
        out->kind = TL_HANDOFF_TAKEN;
        memcpy(out->tracking, id.text, sizeof out->tracking);
    }
}

static void hand_over(struct tl_provider *provider, const struct tl_provider_message *message,
                      struct tl_handoff *out, struct tl_why *why)
{
    const struct tl_provider_api *api = &provider->api;
    const struct tl_api_channel *channel = tl_api_channel_of(api, message->way);
    const bool spanish = message->language != NULL && strcmp(message->language, "es") == 0;
    struct tl_json *more = TL_OBJECT(TL_STR("to", message->to), TL_STR("text", message->text));
    struct tl_provider_exchange exchange;

    if (channel == &api->push)
        tl_json_set_str(more, "link", message->link);
    tl_json_set_str(more, "id", message->id);
    tl_json_set_str(more, "language", spanish ? api->spanish : api->english);
    if (tl_exchange(provider, &channel->send, more, &exchange, why) == TL_OK)
        judge(provider, channel, &exchange, out, why);
    else
        out->kind = exchange.sent ? TL_HANDOFF_UNCLEAR : TL_HANDOFF_DOWN;
    tl_json_free(exchange.answer);
    tl_json_free(more);
}

void tl_provider_send(struct tl_provider *provider, const struct tl_provider_message *message,
                      struct tl_handoff *out)
{
    struct tl_why why = {0};

    *out = (struct tl_handoff){.kind = TL_HANDOFF_DOWN};
    if (!tl_provider_has(provider, message->way)) {
        (void)tl_why_set(&why, TL_ERR_USAGE, "the settings have no provider for this channel");
    } else if (message->text[0] == '\0' || !g_utf8_validate(message->text, -1, NULL)) {
        out->kind = TL_HANDOFF_LATER;
        (void)tl_why_set(&why, TL_ERR_ENCODING, "the message is empty or not UTF-8");
    } else {
        hand_over(provider, message, out, &why);
    }
    TL_SHORTEN(out->detail, "%.*s", (int)sizeof out->detail - 1, why.text);
}
