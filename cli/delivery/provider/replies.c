/* Fetches incoming texts, and tells opt-outs and reactions from replies. */
#include "private.h"

#include "base/ascii.h"
#include "base/date_read.h"
#include "base/today.h"

#include "tl/basics.h"
#include "tl/intents.h"

#define OPEN_QUOTE  "\u201c"
#define CLOSE_QUOTE "\u201d"

struct reply_fetcher {
    const struct tl_api_replies *replies;
    enum tl_way way;
    const struct tl_inbound_taker *taker;
    size_t unreadable;
};

/* The text is one quotation and nothing more. */
static bool is_quoted(const char *text, const char *open, const char *close)
{
    const char *inside = tl_after_prefix(text, open);
    const char *end = inside != NULL ? strstr(inside, close) : NULL;

    return end != NULL && end[strlen(close)] == '\0';
}

/* What a phone sends when a person taps a symbol on our text.  A form that is not here counts as a
 * reply, which a person reads. */
static bool is_reaction(const char *text)
{
    static const char *const verbs[] = {
        "Liked ",      "Loved ",    "Disliked ",      "Laughed at ", "Emphasized ",
        "Questioned ", "Le gusta ", "Le gust\u00f3 ", "Le encanta ", "Le encant\u00f3 "};

    for (size_t i = 0; i < TL_COUNT(verbs); i++) {
        const char *rest = tl_after_prefix(text, verbs[i]);

        if (rest != NULL)
            return is_quoted(rest, OPEN_QUOTE, CLOSE_QUOTE) || is_quoted(rest, "\"", "\"");
    }
    return false;
}

static enum tl_inbound_kind kind_of(const char *text)
{
    if (tl_reply_is_stop(text))
        return TL_INBOUND_OPT_OUT;
    return is_reaction(text) ? TL_INBOUND_AUTOMATIC : TL_INBOUND_REPLY;
}

/* Ten digits without a plus are North American.  A short code or a name stays as it is. */
static struct tl_answer_word address_of(struct tl_answer_word from)
{
    struct tl_answer_word out;
    char digits[16] = "";
    size_t count = 0;

    for (const char *at = from.text; *at != '\0'; at++) {
        if (tl_is_digit((uint8_t)*at) && count < sizeof digits - 1u)
            digits[count++] = *at;
        else if (!tl_is_one_of((uint8_t)*at, "+-(). "))
            return from;
    }
    if (count < 10)
        return from;
    TL_FORMAT(out.text, "+%s%s", count == 10 && from.text[0] != '+' ? "1" : "", digits);
    return out;
}

/* A text that cannot be read must not hide the ones after it, so it is counted for the end.  A
 * picture without words has an empty or null text, and is a reply. */
static enum tl_status take_text(void *host, const struct tl_json *item, struct tl_why *why)
{
    struct reply_fetcher *fetching = host;
    const struct tl_api_replies *replies = fetching->replies;
    const struct tl_answer_word direction = tl_answer_word(item, replies->direction);
    const struct tl_answer_word id = tl_answer_word(item, replies->id);
    const struct tl_answer_word address = address_of(tl_answer_word(item, replies->from));
    const struct tl_json *body = tl_answer_at(item, replies->text);
    const struct tl_answer_word number = tl_answer_word(item, replies->text);
    const char *text = tl_json_chars(body) != NULL ? tl_json_chars(body) : number.text;
    char key[TL_MESSAGE_TRACKING + 16u];
    const struct tl_inbound event = {.kind = kind_of(text),
                                     .way = fetching->way,
                                     .key = key,
                                     .address = address.text,
                                     .time_s = tl_answer_time(item, replies->time),
                                     .text = text};

    if (tl_api_lists(replies->outgoing, direction.text))
        return TL_OK;
    if (id.text[0] == '\0' || address.text[0] == '\0' || body == NULL || tl_json_is_object(body) ||
        tl_json_is_array(body)) {
        fetching->unreadable++;
        return TL_OK;
    }
    if (event.time_s == 0) /* it still counts, as of now */
        fetching->unreadable++;
    TL_FORMAT(key, "text:%s", id.text);
    return fetching->taker->take(fetching->taker->host, &event, why);
}

/* From the day before, because a provider may take the day as its own zone's, or as excluded. */
static struct tl_json *since_fields(int64_t since_s)
{
    const int64_t day = since_s / TL_DAY_S - 1;
    struct tl_json *more = tl_json_object();
    char date[TL_DATE_TEXT];
    char time[TL_DATE_TEXT + 10u];

    tl_date_text(date, day > 0 && day <= TL_DATE_MAX ? (int32_t)day : 0);
    TL_FORMAT(time, "%sT00:00:00Z", date);
    tl_json_set_str(more, "since_date", date);
    tl_json_set_str(more, "since_time", time);
    return more;
}

enum tl_status tl_provider_replies(struct tl_provider *provider, int64_t since_s,
                                   const struct tl_inbound_taker *taker, struct tl_why *why)
{
    struct reply_fetcher fetching = {
        .replies = &provider->api.replies, .taker = taker, .way = provider->use.texts_way};
    const struct tl_item_taker items = {take_text, &fetching};
    struct tl_json *more;
    enum tl_status status;

    if (fetching.replies->list.request.node == NULL)
        return TL_OK;
    more = since_fields(since_s);
    status = tl_exchange_list(provider, &fetching.replies->list, more, &items, why);
    tl_json_free(more);
    if (status != TL_OK || fetching.unreadable == 0)
        return status;
    return tl_why_set(why, TL_ERR_ENCODING,
                      "incoming texts at %s without a readable id, sender, text or time: %zu; "
                      "read them there, and check 'replies' in the description",
                      provider->host, fetching.unreadable);
}

bool tl_provider_can_try(const struct tl_provider *provider)
{
    return provider->api.replies.list.request.node != NULL;
}

/* The sender fetches them again. */
static enum tl_status reply_ignore(void *host, const struct tl_inbound *inbound, struct tl_why *why)
{
    (void)host;
    (void)inbound;
    (void)why;
    return TL_OK;
}

enum tl_status tl_provider_try(struct tl_provider *provider, struct tl_why *why)
{
    return tl_provider_replies(provider, tl_now_s(), &(struct tl_inbound_taker){reply_ignore, NULL},
                               why);
}
