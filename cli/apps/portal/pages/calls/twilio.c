/* Takes Twilio's signed requests about a call that comes in, and answers them with TwiML. */
#include "pages/portal_areas.h"

#include "base/draft.h"
#include "base/hmac_sha1.h"
#include "base/mem.h"
#include "call/say.h"
#include "http/target.h"
#include "phone/phone.h"

#include "tl/base64.h"
#include "tl/basics.h"

#define PATH       "/calls"
#define BODY_MAX   16384u
#define FIELDS_MAX 200u

/* ---- the signature ---- */

static const char *field(const struct tl_json *form, const char *name)
{
    const char *text = tl_json_chars(tl_json_at(tl_json_get(form, name), 0));

    return text != NULL ? text : "";
}

/* It covers the whole URL, and then each name and value of the form in the order of the names. */
static bool is_signed_for(const struct tl_page *page, struct tl_bytes site,
                          const struct tl_json *form)
{
    const char *header = page->ask->header(page->ask, "X-Twilio-Signature");
    uint8_t given[TL_SHA1_BYTES];
    const char *name[FIELDS_MAX] = {0};
    size_t count = 0;
    bool odd = false; /* there are too many, or one is there twice */
    struct tl_draft text = {0};
    size_t len = 0;
    bool good;

    TL_EACH_MEMBER (member, form) {
        odd = odd || count == FIELDS_MAX || tl_json_count(member.value) != 1;
        if (!odd)
            name[count++] = member.key;
    }
    if (header == NULL || odd || !tl_base64_read(given, sizeof given, tl_bytes_str(header), &len) ||
        len != sizeof given)
        return false;
    TL_SORT(name, count, tl_text_order);
    tl_draft_put(&text, (const char *)site.ptr, site.len);
    tl_draft_add(&text, page->ask->target);
    for (size_t i = 0; i < count; i++) {
        tl_draft_add(&text, name[i]);
        tl_draft_add(&text, field(form, name[i]));
    }
    good = tl_hmac_sha1_is(given, tl_bytes_str(tl_portal_settings(page)->calls.secret.text),
                           tl_bytes(text.text, text.len));
    tl_mem_free_wiped(text.text, text.len);
    return good;
}

/* Twilio may leave the port out of what it signs. */
static bool is_signed(const struct tl_page *page, const struct tl_json *form)
{
    const char *url = tl_portal_settings(page)->url;
    const char *port = strrchr(url, ':');

    return is_signed_for(page, tl_bytes_str(url), form) ||
           (port[1] != '/' && is_signed_for(page, tl_bytes(url, (size_t)(port - url)), form));
}

static bool read_form(const struct tl_page *page, struct tl_json *form)
{
    const struct tl_bytes body = page->ask->body;
    char *text;
    bool good;

    if (body.len == 0 || body.len > BODY_MAX)
        return false;
    text = tl_mem_copy((const char *)body.ptr, body.len);
    good = strlen(text) == body.len && tl_http_query_read(form, text, &(struct tl_why){0}) == TL_OK;
    tl_mem_free_wiped(text, body.len);
    return good;
}

/* ---- where the call is: in the query, which the signature covers ---- */

static struct tl_phone_place place_of(struct tl_page *page)
{
    const int64_t step = tl_page_number(page, "step", TL_PHONE_START);

    return (struct tl_phone_place){
        .step = step < TL_PHONE_STEPS ? (enum tl_phone_step)step : TL_PHONE_START,
        .spanish = tl_page_number(page, "es", tl_portal_settings(page)->language) != 0,
        .silent = tl_page_number(page, "silent", 0) != 0,
        .turn = (uint32_t)(tl_page_number(page, "turn", 0) % 1000),
        .day = (int32_t)(tl_page_number(page, "day", 0) % TL_DATE_MAX),
        .amount_minor = tl_page_number(page, "amount", 0)};
}

static void put_action(FILE *to, const struct tl_phone_place *next)
{
    (void)fprintf(to, " method=\"POST\" action=\"" PATH "?step=%u&amp;turn=%u&amp;es=%d",
                  (unsigned)next->step, (unsigned)next->turn, next->spanish);
    if (next->silent)
        (void)fputs("&amp;silent=1", to);
    if (next->amount_minor != 0)
        (void)fprintf(to, "&amp;day=%" PRId32 "&amp;amount=%" PRId64, next->day,
                      next->amount_minor);
    (void)fputs("\">", to);
}

/* ---- TwiML ---- */

static void put_say(FILE *to, const char *text, bool spanish)
{
    (void)fprintf(to, "<Say language=\"%s\">", spanish ? "es-US" : "en-US");
    for (const uint8_t *at = (const uint8_t *)text; *at != '\0'; at++)
        if (*at == '<' || *at == '>' || *at == '&')
            (void)fprintf(to, "&#%d;", *at);
        else
            (void)fputc(*at < ' ' ? ' ' : *at, to);
    (void)fputs("</Say>", to);
}

static void put_answer(FILE *to, const struct tl_phone_answer *answer, const char *staff_phone)
{
    (void)fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Response>", to);
    TL_EACH_ITEM (item, answer->said)
        put_say(to, tl_json_chars(item), answer->next.spanish);
    if (answer->then == TL_PHONE_LISTENS) {
        (void)fprintf(
            to, "<Gather input=\"%s\" numDigits=\"%u\" timeout=\"8\" actionOnEmptyResult=\"true\"",
            answer->hears ? "dtmf speech" : "dtmf", (unsigned)answer->keys_max);
        if (answer->hears)
            (void)fprintf(to, " language=\"%s\" speechTimeout=\"2\"",
                          answer->next.spanish ? "es-US" : "en-US");
        put_action(to, &answer->next);
        TL_EACH_ITEM (each, answer->prompt)
            put_say(to, tl_json_get_str(each, "text"), tl_json_get_bool(each, "spanish"));
        (void)fputs("</Gather>", to);
    } else if (answer->then == TL_PHONE_TRANSFERS) {
        (void)fputs("<Dial timeout=\"25\"", to);
        put_action(to, &answer->next);
        (void)fprintf(to, "%s</Dial>", staff_phone);
    } else {
        (void)fputs("<Hangup/>", to);
    }
    (void)fputs("</Response>\n", to);
}

static void answer_turn(struct tl_page *page, const struct tl_json *form)
{
    static const char forged[] = "TN-Validation-Failed";
    const struct tl_portal_calls *calls = &tl_portal_settings(page)->calls;
    const char *name = tl_portal_firm_name(page);
    const struct tl_phone_line line = {name != NULL ? name : "", calls->staff_phone[0] != '\0',
                                       calls->texts, calls->speech};
    const struct tl_phone_turn turn = {
        .call = field(form, "CallSid"),
        .from = field(form, "From"),
        .forged = strncmp(field(form, "StirVerstat"), forged, strlen(forged)) == 0,
        .keys = field(form, "Digits"),
        .speech = field(form, "SpeechResult"),
        .answered = strcmp(field(form, "DialCallStatus"), "completed") == 0,
        .place = place_of(page)};
    struct tl_phone_answer answer;
    struct tl_why why = {0};
    const enum tl_status status = tl_phone_answer(page->ws, &line, &turn, &answer, &why);

    /* The cause itself may name an account. */
    if (status != TL_OK)
        tl_warning("a caller could not be served: %s", tl_status_text(status));
    put_answer(tl_page_file(page, "text/xml; charset=utf-8", "call.xml"), &answer,
               calls->staff_phone);
    tl_phone_answer_fini(&answer);
}

static void take_call(struct tl_page *page)
{
    struct tl_json *form = tl_json_object();

    if (tl_portal_settings(page)->calls.secret.text == NULL) {
        (void)tl_page_refuse(page, 404, "the request is not taken");
    } else if (!read_form(page, form) || !is_signed(page, form) ||
               field(form, "CallSid")[0] == '\0') {
        tl_warning(
            "a request about a call lacks the provider's signature; check the token and url");
        (void)tl_page_refuse(page, 403, "the request is not taken");
    } else {
        answer_turn(page, form);
    }
    tl_json_free(form);
}

const struct tl_page_route tl_call_routes[] = {
    {"POST", PATH, take_call, 0, TL_PAGE_OPEN | TL_PAGE_ANY_ORIGIN | TL_PAGE_RAW | TL_PAGE_NO_BOOK},
    {.method = NULL}};
