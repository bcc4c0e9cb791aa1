/* Stripe's requests.  All go to the configured address, so the key reaches no other host. */
#include "private.h"

#include "base/currency.h"
#include "base/mem.h"
#include "http/http_client.h"
#include "oauth/query.h"

#define VERSION      ("Stripe-Version: " TL_STRIPE_VERSION)
#define TIMEOUT_MS   20000u
#define FORM_BYTES   8192u
#define ANSWER_BYTES ((size_t)8 << 20)
#define KEY_BYTES    512u
#define PAGES_MAX    10000u

struct call {
    const char *path;
    const char *once; /* the idempotency key; NULL: a GET */
    char form[FORM_BYTES];
    size_t len;
    bool too_long;
    uint16_t code; /* of the answer; 0: none came */
    struct tl_json *answer;
};

/* ---- one request ---- */

static void field(struct call *c, const char *name, const char *value)
{
    char *pair = tl_query_write("", &(struct tl_query_pair){name, value}, 1);
    const bool fits =
        tl_fits(c->form + c->len, sizeof c->form - c->len, "%s%s", c->len > 0 ? "&" : "", pair);

    c->too_long = c->too_long || !fits;
    c->len = strlen(c->form);
    tl_mem_free_secret(pair);
}

static void number(struct call *c, const char *name, int64_t value)
{
    char text[24];

    TL_FORMAT(text, "%" PRId64, value);
    field(c, name, text);
}

static void currency(struct call *c, const char *name, uint16_t iso)
{
    char code[4] = "";

    for (size_t i = 0; i < 3; i++)
        code[i] = (char)(tl_currency_numbered(iso)->code[i] | 0x20);
    field(c, name, code);
}

/* Stripe's own sentence can quote a key or a card, so only its codes are passed on. */
static enum tl_status judge(const struct call *c, uint16_t code, struct tl_why *why)
{
    const struct tl_json *error = tl_json_get(c->answer, "error");
    const char *word = tl_json_get_chars(error, "decline_code");
    const char *type = tl_json_get_chars(error, "type");
    const bool refused = (code == 400 || code == 402 || code == 404) && type != NULL &&
                         strcmp(type, "idempotency_error") != 0;

    if (code == 200 && tl_json_is_object(c->answer))
        return TL_OK;
    if (word == NULL)
        word = tl_json_get_chars(error, "code");
    if (word == NULL)
        word = type != NULL ? type : "";
    return tl_why_set(why, refused ? TL_ERR_REFUSED : TL_ERR_UNREACHABLE,
                      "the card processor answered %u %.*s%s", (unsigned)code,
                      (int)strspn(word, "abcdefghijklmnopqrstuvwxyz_"), word,
                      code == 401 || code == 403 ? "; check its key" : "");
}

static enum tl_status exchange(const struct tl_processor *p, struct call *c, const char *login,
                               struct tl_why *why)
{
    const bool get = c->once == NULL;
    char url[TL_CARD_URL + FORM_BYTES];
    char once[96];
    const char *const headers[] = {login, VERSION, get ? NULL : once,
                                   "Content-Type: application/x-www-form-urlencoded", NULL};
    const struct tl_http_request request = {.url = url,
                                            .get = get,
                                            .body = tl_bytes(c->form, get ? 0 : c->len),
                                            .headers = headers,
                                            .ca_file = p->ca_file,
                                            .tells_date = true,
                                            .timeout_ms = TIMEOUT_MS};
    struct tl_http_response response = {.body = tl_buf(tl_mem_reserve(ANSWER_BYTES), ANSWER_BYTES)};
    enum tl_status status;

    TL_FORMAT(once, "Idempotency-Key: %s", get ? "" : c->once);
    TL_FORMAT(url, "%s%s%s%.*s", p->url, c->path, get ? "?" : "", get ? (int)c->len : 0, c->form);
    status = tl_http_send(&request, &response, why);
    if (status == TL_OK) {
        c->answer = tl_json_try(tl_buf_bytes(&response.body));
        c->code = response.code;
        status = judge(c, response.code, why);
    }
    tl_mem_release(response.body.ptr, ANSWER_BYTES);
    return status;
}

/* The caller frees c->answer, also after a failure. */
static enum tl_status send_call(const struct tl_processor *p, struct call *c, struct tl_why *why)
{
    struct tl_file_bytes key;
    char login[KEY_BYTES];
    enum tl_status status;

    if (c->too_long)
        return tl_why_set(why, TL_ERR_LIMIT, "the request to the card processor is too long");
    status = tl_processor_secret(p, p->key_file, &key, why);
    if (status != TL_OK)
        return status;
    if (!TL_FITS(login, "Authorization: Bearer %s", key.text))
        status = tl_why_set(why, TL_ERR_ENCODING, "'%s' is too long for a key", p->key_file);
    tl_file_bytes_free(&key);
    if (status == TL_OK)
        status = exchange(p, c, login, why);
    tl_wipe(login, sizeof login);
    return status;
}

/* Sends the call, and copies one text of the answer. */
static enum tl_status ask(const struct tl_processor *p, struct call *c, const char *key,
                          char out[TL_CARD_URL], struct tl_why *why)
{
    enum tl_status status = send_call(p, c, why);
    const char *text = tl_json_get_chars(c->answer, key);

    if (status == TL_OK && (text == NULL || strlen(text) >= TL_CARD_URL))
        status = tl_why_set(why, TL_ERR_ENCODING, "the card processor's answer has no '%s'", key);
    else if (status == TL_OK)
        (void)memcpy(out, text, strlen(text) + 1u);
    tl_json_free(c->answer);
    return status;
}

/* ---- the requests ---- */

static enum tl_status is_live(const struct tl_processor *p, bool *live, struct tl_why *why)
{
    struct tl_file_bytes key;
    enum tl_status status = tl_processor_secret(p, p->key_file, &key, why);

    if (status != TL_OK)
        return status;
    *live = key.len > 8 && strncmp(key.text + 1, "k_live_", 7) == 0;
    if (key.len <= 8 || key.len > KEY_BYTES - 32u || (key.text[0] != 's' && key.text[0] != 'r') ||
        (!*live && strncmp(key.text + 1, "k_test_", 7) != 0))
        status = tl_why_set(why, TL_ERR_ENCODING,
                            "'%s' must hold a secret or restricted key, such as rk_live_...",
                            p->key_file);
    else if (!*live && !p->trial)
        status =
            tl_why_set(why, TL_ERR_REFUSED,
                       "a test key would put made-up payments on your ledger, so cards are "
                       "off; enter the live key, or say that this installation is only a trial");
    tl_file_bytes_free(&key);
    return status;
}

/* A card can be charged again only if it belongs to a customer.  Ours has no details. */
static enum tl_status ask_to_save(const struct tl_processor *p, const struct tl_card_order *order,
                                  struct call *session, struct tl_why *why)
{
    char once[TL_CARD_ID + 16u];
    char customer[TL_CARD_URL] = "";
    struct call c = {.path = "/v1/customers", .once = once};
    enum tl_status status;

    TL_FORMAT(once, "%s-customer", order->id);
    field(&c, "metadata[" TL_STRIPE_MARK "]", order->id);
    status = ask(p, &c, "id", customer, why);
    field(session, "mode", "setup");
    field(session, "customer", customer);
    field(session, "allowed_payment_method_types[0]", "card");
    field(session, "setup_intent_data[metadata][" TL_STRIPE_MARK "]", order->id);
    return status;
}

static void put_copy(struct call *c, const char *copy)
{
    for (size_t at = 0; copy != NULL && at < strlen(copy); at += TL_STRIPE_VALUE_MAX) {
        char name[48];
        char part[TL_STRIPE_VALUE_MAX + 1u];

        TL_FORMAT(name, "metadata[" TL_STRIPE_MARK "_%zu]", at / TL_STRIPE_VALUE_MAX);
        TL_FORMAT(part, "%.*s", (int)TL_STRIPE_VALUE_MAX, copy + at);
        field(c, name, part);
    }
}

/* Stripe offers those of these that the Dashboard has turned on and that fit the currency.  Nobody
 * may borrow to pay a debt, so a method that Stripe adds stays out until somebody has looked at it.
 * Apple Pay and Google Pay are cards. */
static void allow_methods(struct call *c)
{
    static const char *const methods[] = {"card",
                                          "link",
                                          "paypal",
                                          "cashapp",
                                          "revolut_pay",
                                          "us_bank_account",
                                          "acss_debit",
                                          "sepa_debit",
                                          "bacs_debit",
                                          "au_becs_debit",
                                          "nz_bank_account",
                                          "pay_by_bank",
                                          "payto",
                                          "ideal",
                                          "bancontact",
                                          "eps",
                                          "p24",
                                          "multibanco",
                                          "mb_way",
                                          "bizum",
                                          "mobilepay",
                                          "twint"};

    for (size_t i = 0; i < TL_COUNT(methods); i++) {
        char name[48];

        TL_FORMAT(name, "allowed_payment_method_types[%zu]", i);
        field(c, name, methods[i]);
    }
}

static void ask_to_pay(const struct tl_card_order *order, struct call *c)
{
    allow_methods(c);
    put_copy(c, order->copy);
    field(c, "mode", "payment");
    field(c, "submit_type", "pay");
    /* Its conversion would cost the debtor a fee. */
    field(c, "adaptive_pricing[enabled]", "false");
    field(c, "line_items[0][quantity]", "1");
    currency(c, "line_items[0][price_data][currency]", order->currency);
    number(c, "line_items[0][price_data][unit_amount]", order->amount_minor);
    field(c, "line_items[0][price_data][product_data][name]",
          strcmp(order->visit->language, "es") == 0 ? "Pago" : "Payment");
}

static enum tl_status page(const struct tl_processor *p, const struct tl_card_order *order,
                           char url[TL_CARD_URL], char session[TL_CARD_NAME], struct tl_why *why)
{
    struct call c = {.path = "/v1/checkout/sessions", .once = order->id};
    enum tl_status status = TL_OK;

    if (order->amount_minor == 0)
        status = ask_to_save(p, order, &c, why);
    else
        ask_to_pay(order, &c);
    field(&c, "client_reference_id", order->id);
    field(&c, "locale", strcmp(order->visit->language, "es") == 0 ? "es-419" : "en");
    number(&c, "expires_at", order->until_s);
    field(&c, "cancel_url", order->visit->quit_url);
    TL_TEXT(back_url, "%s%s", order->visit->back_url, order->id);
    field(&c, "success_url", back_url);
    if (status == TL_OK)
        status = send_call(p, &c, why);
    if (status == TL_OK && !tl_stripe_read_page(c.answer, url, session))
        status = tl_why_set(why, TL_ERR_ENCODING, "the card processor's answer is not a page");
    tl_json_free(c.answer);
    return status;
}

/* After an answer was lost, the key brings the same one again, and not a refusal. */
static enum tl_status expire(const struct tl_processor *p, const char *session, struct tl_why *why)
{
    char path[TL_CARD_NAME + 32u];
    char once[80];
    char id[TL_CARD_URL];
    struct call c = {.path = path, .once = once};

    TL_FORMAT(path, "/v1/checkout/sessions/%s/expire", session);
    TL_FORMAT(once, "%.64s-expire", session);
    return ask(p, &c, "id", id, why);
}

static enum tl_status charge(const struct tl_processor *p, const struct tl_card_order *order,
                             enum tl_failure *failure, struct tl_why *why)
{
    struct call c = {.path = "/v1/payment_intents", .once = order->id};
    enum tl_status status;

    number(&c, "amount", order->amount_minor);
    currency(&c, "currency", order->currency);
    field(&c, "customer", order->customer);
    field(&c, "payment_method", order->card);
    field(&c, "allowed_payment_method_types[0]", "card");
    field(&c, "confirm", "true");
    field(&c, "off_session", "true");
    field(&c, "metadata[" TL_STRIPE_MARK "]", order->id);
    put_copy(&c, order->copy);
    status = send_call(p, &c, why);
    if (status == TL_ERR_REFUSED)
        *failure = tl_stripe_error_failure(tl_json_get(c.answer, "error"));
    else if (c.code == 401 || c.code == 403)
        *failure = TL_FAILURE_ACCOUNT;
    else if (status == TL_OK && tl_json_get_chars(c.answer, "id") == NULL)
        status = tl_why_set(why, TL_ERR_ENCODING, "the card processor's answer has no 'id'");
    tl_json_free(c.answer);
    return status;
}

static enum tl_status refund(const struct tl_processor *p, const struct tl_card_order *order,
                             struct tl_card_fact *fact, struct tl_why *why)
{
    struct call c = {.path = "/v1/refunds", .once = order->id};
    enum tl_status status;

    field(&c, "payment_intent", order->payment);
    number(&c, "amount", order->amount_minor);
    status = send_call(p, &c, why);
    if (status == TL_OK && !tl_stripe_read_refund(c.answer, fact))
        status = tl_why_set(why, TL_ERR_ENCODING, "the card processor's answer is not a refund");
    tl_json_free(c.answer);
    return status;
}

static enum tl_status forget(const struct tl_processor *p, const char *card, struct tl_why *why)
{
    char path[TL_CARD_NAME + 32u];
    char once[80];
    char id[TL_CARD_URL];
    struct call c = {.path = path, .once = once};

    TL_FORMAT(path, "/v1/payment_methods/%s/detach", card);
    TL_FORMAT(once, "%.64s-detach", card);
    return ask(p, &c, "id", id, why);
}

/* ---- missed events ---- */

/* Leaves the id to go on after, or "" at the end.  An unreadable event does not hide the rest. */
static enum tl_status take_page(const struct tl_json *list, const struct tl_fact_taker *taker,
                                char after[TL_CARD_NAME], size_t *unread, struct tl_why *why)
{
    const struct tl_json *events = tl_json_get(list, "data");
    const char *last = NULL;
    enum tl_status status = TL_OK;
    bool more = false;

    if (!tl_json_is_array(events) || !tl_json_truth(tl_json_get(list, "has_more"), &more))
        return tl_why_set(why, TL_ERR_ENCODING, "the card processor's answer is not a list");
    for (size_t i = 0; i < tl_json_count(events) && status == TL_OK; i++) {
        struct tl_card_fact fact;

        last = tl_json_get_chars(tl_json_at(events, i), "id");
        if (tl_stripe_read(tl_json_at(events, i), &fact))
            status = taker->take(taker->host, &fact, why);
        else
            ++*unread;
    }
    if (!tl_fits(after, TL_CARD_NAME, "%s", more && last != NULL ? last : ""))
        return tl_why_set(why, TL_ERR_ENCODING, "the card processor sent an id that is too long");
    return status;
}

static enum tl_status poll_events(const struct tl_processor *p, int64_t since_s,
                                  const struct tl_fact_taker *taker, struct tl_why *why)
{
    char after[TL_CARD_NAME] = "";
    enum tl_status status = TL_OK;
    size_t unread = 0;

    for (uint32_t n = 0; status == TL_OK && (n == 0 || after[0] != '\0'); n++) {
        struct call c = {.path = "/v1/events"};

        if (n == PAGES_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "the card processor's events do not end");
        number(&c, "limit", 100);
        number(&c, "created[gte]", since_s);
        for (size_t i = 0; tl_stripe_event_type(i) != NULL; i++)
            field(&c, "types[]", tl_stripe_event_type(i));
        if (n > 0)
            field(&c, "starting_after", after);
        status = send_call(p, &c, why);
        if (status == TL_OK)
            status = take_page(c.answer, taker, after, &unread, why);
        tl_json_free(c.answer);
    }
    if (status == TL_OK && unread > 0)
        return tl_why_set(why, TL_ERR_PARTIAL,
                          "%zu of the card processor's events cannot be read; compare its list "
                          "of payments with ours",
                          unread);
    return status;
}

const struct tl_processor_kind tl_stripe = {.name = "stripe",
                                            .pages = "https://checkout.stripe.com",
                                            .version = TL_STRIPE_VERSION,
                                            .is_live = is_live,
                                            .page = page,
                                            .expire = expire,
                                            .charge = charge,
                                            .refund = refund,
                                            .forget = forget,
                                            .poll = poll_events,
                                            .is_signed = tl_stripe_is_signed,
                                            .read = tl_stripe_read};
