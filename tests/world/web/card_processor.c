/* Answers the portal's requests as Stripe does, and sends its webhooks.
 *
 * An id holds an index: cs_ and pm_ of a session, pi_ of a charge, and all others of an event. */
#include "card_processor.h"

#include "site.h"

#include <sodium.h>
#include <stdlib.h>
#include <time.h>

#define KEY_LIFE_S      86400
#define EVENTS_PER_PAGE 100
#define DECLINE         "{'type':'card_error','code':'card_declined','decline_code':'insufficient_funds'}"

enum event_kind { PAGE_PAID, PAGE_EXPIRED, CARD_SAVED, CHARGED, DECLINED, REFUNDED, DISPUTED };

static const char *const event_types[] = {
    [PAGE_PAID] = "checkout.session.completed",   [PAGE_EXPIRED] = "checkout.session.expired",
    [CARD_SAVED] = "setup_intent.succeeded",      [CHARGED] = "payment_intent.succeeded",
    [DECLINED] = "payment_intent.payment_failed", [REFUNDED] = "refund.created",
    [DISPUTED] = "charge.dispute.funds_withdrawn"};

static struct card_processor *processor;
static void (*after_charge)(const struct card_charge *charge);

void card_processor_use(struct card_processor *state)
{
    processor = state;
}

void card_processor_after_charge(void (*hook)(const struct card_charge *charge))
{
    after_charge = hook;
}

/* The JSON in this file has ' in place of ", and no value contains either. */
static const char *json(const char *written)
{
    char *copy = (char *)format("%s", written);

    for (char *quote = copy; (quote = strchr(quote, '\'')) != NULL;)
        *quote = '"';
    return copy;
}

/* ---- events ---- */

/* `session` and `charge` are -1 where the event has none. */
static int add_event(enum event_kind kind, int session, int charge, int64_t amount_minor)
{
    expect(processor->events < CARD_EVENTS_MAX, "the card processor has too many events");
    processor->event[processor->events] =
        (struct card_event){true_time_s(), amount_minor, (int)kind, session, charge};
    return processor->events++;
}

static const char *event_fields(int index)
{
    const struct card_event *event = &processor->event[index];
    const char *reference = event->session >= 0  ? processor->session[event->session].reference
                            : event->charge >= 0 ? processor->charge[event->charge].reference
                                                 : "";

    switch ((enum event_kind)event->kind) {
    case PAGE_PAID:
    case PAGE_EXPIRED:
        return format("'id':'cs_%d','client_reference_id':'%s','mode':'%s','amount_total':%" PRId64
                      ",'metadata':{'tallystick_0':'%s'},'payment_status':%s",
                      event->session, reference, event->amount_minor > 0 ? "payment" : "setup",
                      event->amount_minor, processor->session[event->session].copy,
                      event->kind == PAGE_PAID
                          ? format("'paid','payment_intent':'pi_%d'", event->charge)
                          : "'unpaid'");
    case CARD_SAVED:
        return format("'id':'seti_%d','customer':'cus_%s','payment_method':'pm_%d',"
                      "'metadata':{'tallystick':'%s'}",
                      index, reference, event->session, reference);
    case CHARGED:
    case DECLINED:
        return format("'id':'pi_%d','metadata':{'tallystick':'%s','tallystick_0':'%s'},%s",
                      event->charge, reference, processor->charge[event->charge].copy,
                      event->kind == CHARGED
                          ? format("'amount_received':%" PRId64, event->amount_minor)
                          : "'last_payment_error':" DECLINE);
    case REFUNDED:
        return format("'id':'re_%d','payment_intent':'pi_%d','status':'succeeded'", index,
                      event->charge);
    case DISPUTED:
        break;
    }
    return format("'id':'du_%d','payment_intent':'pi_%d','reason':'general'", index, event->charge);
}

static const char *event_object(int index)
{
    return format("{%s,'amount':%" PRId64 ",'currency':'usd'}", event_fields(index),
                  processor->event[index].amount_minor);
}

static const char *event_json(int index)
{
    const struct card_event *event = &processor->event[index];

    return format("{'id':'evt_%d','object':'event','type':'%s','livemode':false,'created':%" PRId64
                  ",'data':{'object':%s}}",
                  index, event_types[event->kind], event->time_s, event_object(index));
}

static void note_told(int charge)
{
    if (charge >= 0 && processor->charge[charge].told_s == 0)
        processor->charge[charge].told_s = true_time_s();
}

static void expire_session(int index)
{
    processor->session[index].closed = true;
    (void)add_event(PAGE_EXPIRED, index, -1, processor->session[index].amount_minor);
}

static void expire_old_sessions(void)
{
    for (int i = 0; i < processor->sessions; i++)
        if (!processor->session[i].closed && processor->session[i].expires_s <= true_time_s())
            expire_session(i);
}

static const char *signature_of(const char *body)
{
    const long long now_s = true_time_s();
    const char *payload = format("%lld.%s", now_s, body);
    crypto_auth_hmacsha256_state state;
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    char hex[2u * sizeof mac + 1u];

    (void)crypto_auth_hmacsha256_init(&state, (const uint8_t *)CARD_WEBHOOK_SECRET,
                                      strlen(CARD_WEBHOOK_SECRET));
    (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)payload, strlen(payload));
    (void)crypto_auth_hmacsha256_final(&state, mac);
    return format("t=%lld,v1=%s", now_s, sodium_bin2hex(hex, sizeof hex, mac, sizeof mac));
}

static bool send_webhook(int index)
{
    const char *body = json(event_json(index));
    const struct site_answer answer =
        site_ask((struct site_request){.url = PORTAL_URL "/events/stripe",
                                       .headers = TYPED("Content-Type", "application/json",
                                                        "Stripe-Signature", signature_of(body)),
                                       .body = body});

    /* A portal whose clock is wrong refuses the signature, and gets the event again later. */
    expect(answer.code != 400 || llabs((long long)(true_time_s() - time(NULL))) > 300,
           "the portal cannot read the event %s", body);
    if (answer.code == 200)
        note_told(processor->event[index].charge);
    return answer.code == 200;
}

void card_processor_deliver(void)
{
    expire_old_sessions();
    while (processor->events_delivered < processor->events &&
           send_webhook(processor->events_delivered))
        processor->events_delivered++;
}

/* Newest first. */
static const char *list_events(const struct internet_request *request)
{
    const int64_t since_s = strtoll(request_field(request, "created[gte]"), NULL, 10);
    const char *after = request_field(request, "starting_after");
    const int end =
        after[0] != '\0' ? index_after("evt_", after, processor->events) : processor->events;
    const char *rows = "";
    int i = end - 1;

    for (; i >= 0 && processor->event[i].time_s >= since_s && end - i <= EVENTS_PER_PAGE; i--) {
        append(rows, "%s%s", i < end - 1 ? "," : "", event_json(i));
        note_told(processor->event[i].charge);
    }
    return format("{'data':[%s],'has_more':%s}", rows,
                  i >= 0 && processor->event[i].time_s >= since_s ? "true" : "false");
}

/* ---- money ---- */

static int add_charge(const struct card_session *card, int64_t amount_minor, const char *reference)
{
    struct card_charge *charge = &processor->charge[processor->charges];

    expect(processor->charges < CARD_OBJECTS_MAX, "the card processor has too many charges");
    *charge = (struct card_charge){.time_s = true_time_s(),
                                   .amount_minor = amount_minor,
                                   .cardholder = card->cardholder,
                                   .off_session = card->amount_minor == 0,
                                   .declined = processor->declines[card->cardholder]};
    (void)snprintf(charge->reference, sizeof charge->reference, "%s", reference);
    return processor->charges++;
}

static int64_t left_minor(int index)
{
    const struct card_charge *charge = &processor->charge[index];

    assert_in_range(index, 0, processor->charges - 1);
    return charge->declined
               ? 0
               : charge->amount_minor - charge->refunded_minor - charge->charged_back_minor;
}

static bool refund(int index, int64_t amount_minor)
{
    if (amount_minor <= 0 || amount_minor > left_minor(index))
        return false;
    processor->charge[index].refunded_minor += amount_minor;
    (void)add_event(REFUNDED, -1, index, amount_minor);
    return true;
}

bool card_processor_charge_back(int index)
{
    const int64_t amount_minor = left_minor(index);

    if (amount_minor == 0)
        return false;
    processor->charge[index].charged_back_minor += amount_minor;
    (void)add_event(DISPUTED, -1, index, amount_minor);
    return true;
}

const char *card_processor_enter_card(const char *url, int cardholder)
{
    struct card_session *session;
    int charge = -1;
    int index;

    assert_in_range(cardholder, 0, CARDHOLDERS_MAX - 1);
    if (!starts_with(url, CARD_PROCESSOR_URL))
        return NULL;
    expire_old_sessions();
    index = index_after(CARD_PROCESSOR_URL "/pay/cs_", url, processor->sessions);
    session = &processor->session[index];
    if (session->closed)
        return NULL;
    session->cardholder = cardholder;
    if (session->amount_minor > 0)
        charge = add_charge(session, session->amount_minor, session->reference);
    if (processor->declines[cardholder])
        return NULL;
    session->closed = true;
    (void)add_event(charge >= 0 ? PAGE_PAID : CARD_SAVED, index, charge, session->amount_minor);
    return format("%s", session->success_url);
}

/* ---- requests that change something ---- */

static struct card_answer answer_of(uint16_t code, int charge, const char *body)
{
    struct card_answer answer = {.time_s = true_time_s(), .code = code, .charge = charge};

    assert_true(strlen(body) < sizeof answer.body);
    (void)snprintf(answer.body, sizeof answer.body, "%s", body);
    return answer;
}

static struct card_answer refusal(const char *code)
{
    return answer_of(400, -1,
                     format("{'error':{'type':'invalid_request_error','code':'%s'}}", code));
}

static int64_t number_field(const struct internet_request *request, const char *name)
{
    return strtoll(request_field(request, name), NULL, 10);
}

static struct card_answer open_page(const struct internet_request *request)
{
    const int index = processor->sessions;
    struct card_session *session = &processor->session[index];

    expect(index < CARD_OBJECTS_MAX, "the card processor has too many pages");
    *session = (struct card_session){
        .amount_minor = number_field(request, "line_items[0][price_data][unit_amount]"),
        .expires_s = number_field(request, "expires_at")};
    (void)snprintf(session->reference, sizeof session->reference, "%s",
                   request_field(request, "client_reference_id"));
    (void)snprintf(session->success_url, sizeof session->success_url, "%s",
                   request_field(request, "success_url"));
    (void)snprintf(session->copy, sizeof session->copy, "%s",
                   request_field(request, "metadata[tallystick_0]"));
    processor->sessions++;
    return answer_of(
        200, -1, format("{'id':'cs_%d','url':'" CARD_PROCESSOR_URL "/pay/cs_%d'}", index, index));
}

static struct card_answer close_page(const char *path)
{
    const int index = index_after("/v1/checkout/sessions/cs_", path, processor->sessions);

    if (processor->session[index].closed)
        return refusal("checkout_session_not_open");
    expire_session(index);
    return answer_of(200, -1, format("{'id':'cs_%d'}", index));
}

static struct card_answer charge_saved_card(const struct internet_request *request)
{
    const struct card_session *card = &processor->session[index_after(
        "pm_", request_field(request, "payment_method"), processor->sessions)];
    const int64_t amount_minor = number_field(request, "amount");
    int index;

    if (card->card_detached)
        return refusal("resource_missing");
    index = add_charge(card, amount_minor, request_field(request, "metadata[tallystick]"));
    (void)snprintf(processor->charge[index].copy, CARD_COPY_BYTES, "%s",
                   request_field(request, "metadata[tallystick_0]"));
    if (processor->charge[index].declined) {
        (void)add_event(DECLINED, -1, index, amount_minor);
        return answer_of(402, index, "{'error':" DECLINE "}");
    }
    return answer_of(200, index, event_object(add_event(CHARGED, -1, index, amount_minor)));
}

static struct card_answer refund_charge(const struct internet_request *request)
{
    const int index =
        index_after("pi_", request_field(request, "payment_intent"), processor->charges);

    return refund(index, number_field(request, "amount"))
               ? answer_of(200, -1, event_object(processor->events - 1))
               : refusal("amount_too_large");
}

static struct card_answer detach_card(const char *path)
{
    const int index = index_after("/v1/payment_methods/pm_", path, processor->sessions);

    processor->session[index].card_detached = true;
    return answer_of(200, -1, format("{'id':'pm_%d'}", index));
}

static struct card_answer carry_out(const struct internet_request *request)
{
    const char *path = request->path;

    if (strcmp(path, "/v1/customers") == 0)
        return answer_of(200, -1,
                         format("{'id':'cus_%s'}", request_field(request, "metadata[tallystick]")));
    if (strcmp(path, "/v1/checkout/sessions") == 0)
        return open_page(request);
    if (strcmp(path, "/v1/payment_intents") == 0)
        return charge_saved_card(request);
    if (strcmp(path, "/v1/refunds") == 0)
        return refund_charge(request);
    if (strstr(path, "/expire") != NULL)
        return close_page(path);
    expect(strstr(path, "/detach") != NULL, "the card processor has no %s", path);
    return detach_card(path);
}

static const struct card_answer *earlier_answer(const char *key)
{
    for (int i = processor->answers - 1;
         i >= 0 && processor->answer[i].time_s + KEY_LIFE_S > true_time_s(); i--)
        if (strcmp(processor->answer[i].key, key) == 0)
            return &processor->answer[i];
    return NULL;
}

static struct internet_answer give(const struct card_answer *answer)
{
    note_told(answer->charge);
    return (struct internet_answer){.code = answer->code, .json = json(answer->body)};
}

/* The answer is stored before the hook runs, so that a retry after a crash finds it. */
static struct internet_answer answer_first(const struct internet_request *request,
                                           const uint8_t *hash)
{
    struct card_answer *answer = &processor->answer[processor->answers];
    bool lost;

    expect(processor->answers < CARD_EVENTS_MAX, "the card processor has too many requests");
    *answer = carry_out(request);
    (void)snprintf(answer->key, sizeof answer->key, "%s", request->idempotency_key);
    memcpy(answer->request_hash, hash, sizeof answer->request_hash);
    processor->answers++;
    if (answer->charge < 0 || answer->code != 200)
        return give(answer);
    lost = processor->lose_next_answer;
    processor->lose_next_answer = false;
    if (after_charge != NULL)
        after_charge(&processor->charge[answer->charge]);
    return lost ? (struct internet_answer){.lost = true} : give(answer);
}

static struct internet_answer answer_once(const struct internet_request *request)
{
    const struct card_answer *earlier = earlier_answer(request->idempotency_key);
    uint8_t hash[sizeof earlier->request_hash];

    (void)crypto_generichash(hash, sizeof hash, (const uint8_t *)request->form,
                             strlen(request->form), NULL, 0);
    if (earlier == NULL)
        return answer_first(request, hash);
    if (memcmp(hash, earlier->request_hash, sizeof hash) == 0)
        return give(earlier);
    return (struct internet_answer){.code = 400,
                                    .json = json("{'error':{'type':'idempotency_error'}}")};
}

struct internet_answer card_processor_serve(const struct internet_request *request)
{
    expect(processor != NULL, "call card_processor_use first");
    expire_old_sessions();
    if (!request->get)
        return answer_once(request);
    expect(strcmp(request->path, "/v1/events") == 0, "the card processor has no %s", request->path);
    return (struct internet_answer){.code = 200, .json = json(list_events(request))};
}
