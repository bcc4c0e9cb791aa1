/* Checks and reads Stripe's events.  It keeps only ids and amounts, never the payer's details. */
#include "private.h"

#include "base/currency.h"

#include "tl/entry.h"

#include <sodium.h>

#define TOLERANCE_S 300
#define TIME_DIGITS 12u
#define TIME_MAX_S  INT64_C(99999999999)
#define MAC_BYTES   ((size_t)crypto_auth_hmacsha256_BYTES)

/* ---- the signature ---- */

/* The value of the next item with this name, from *at on; false at the end. */
static bool next_item(const char **at, const char *name, struct tl_bytes *value)
{
    while (**at != '\0') {
        const char *item = *at + strspn(*at, " ");
        const size_t len = strcspn(item, ",");

        *at = item + len + (item[len] == ',');
        if (strncmp(item, name, strlen(name)) == 0) {
            *value = tl_bytes(item + strlen(name), len - strlen(name));
            return true;
        }
    }
    return false;
}

static bool is_fresh(struct tl_bytes time, int64_t now_s)
{
    int64_t at_s = 0;

    if (time.len > TIME_DIGITS)
        return false;
    for (size_t i = 0; i < time.len; i++) {
        if (time.ptr[i] < '0' || time.ptr[i] > '9')
            return false;
        at_s = at_s * 10 + (time.ptr[i] - '0');
    }
    return at_s >= now_s - TOLERANCE_S && at_s <= now_s + TOLERANCE_S;
}

bool tl_stripe_is_signed(struct tl_bytes secret, const char *header, struct tl_bytes body,
                         int64_t now_s)
{
    crypto_auth_hmacsha256_state state;
    uint8_t mac[MAC_BYTES];
    char hex[2u * MAC_BYTES + 1u];
    struct tl_bytes value;
    const char *at = header;
    bool found = false;

    if (secret.len == 0 || !next_item(&at, "t=", &value) || !is_fresh(value, now_s))
        return false;
    (void)crypto_auth_hmacsha256_init(&state, secret.ptr, secret.len);
    (void)crypto_auth_hmacsha256_update(&state, value.ptr, value.len);
    (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)".", 1);
    (void)crypto_auth_hmacsha256_update(&state, body.ptr, body.len);
    (void)crypto_auth_hmacsha256_final(&state, mac);
    sodium_memzero(&state, sizeof state);
    tl_hex(hex, tl_bytes(mac, sizeof mac));
    /* While Stripe replaces a secret, it signs with both. */
    for (at = header; next_item(&at, "v1=", &value);)
        found =
            found || (value.len == 2u * MAC_BYTES && sodium_memcmp(value.ptr, hex, value.len) == 0);
    return found;
}

/* ---- values ---- */

/* Ids go into URLs, so they may have nothing that would change one. */
static bool id_read(char *out, size_t cap, const char *text)
{
    const size_t len =
        strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");

    if (len == 0 || len >= cap || text[len] != '\0')
        return false;
    (void)memcpy(out, text, len + 1u);
    return true;
}

static bool name_read(char out[TL_CARD_NAME], const struct tl_json *object, const char *key)
{
    return id_read(out, TL_CARD_NAME, tl_json_get_str(object, key));
}

static bool is_ours(struct tl_card_fact *fact, const char *id)
{
    if (strlen(id) == TL_CARD_ID - 1u && id_read(fact->ours, sizeof fact->ours, id))
        return true;
    fact->kind = TL_FACT_NONE;
    return false;
}

static const char *mark_of(const struct tl_json *object)
{
    return tl_json_get_str(tl_json_get(object, "metadata"), TL_STRIPE_MARK);
}

static void copy_read(struct tl_card_fact *fact, const struct tl_json *object)
{
    for (size_t at = 0; at < sizeof fact->copy && strlen(fact->copy) == at;
         at += TL_STRIPE_VALUE_MAX) {
        char name[48];

        TL_FORMAT(name, TL_STRIPE_MARK "_%zu", at / TL_STRIPE_VALUE_MAX);
        (void)tl_fits(fact->copy + at, sizeof fact->copy - at, "%s",
                      tl_json_get_str(tl_json_get(object, "metadata"), name));
    }
}

static bool money_read(struct tl_card_fact *fact, const struct tl_json *object, const char *key)
{
    const char *lower = tl_json_get_str(object, "currency");
    const struct tl_currency *currency;
    char code[3];

    if (strlen(lower) != sizeof code)
        return false;
    for (size_t i = 0; i < sizeof code; i++)
        code[i] = (char)(lower[i] & ~0x20);
    currency = tl_currency_coded(tl_bytes(code, sizeof code));
    fact->currency = currency != NULL ? (uint16_t)currency->number : 0;
    return tl_json_number(tl_json_get(object, key), &fact->amount_minor) &&
           fact->amount_minor >= 0 && fact->amount_minor <= TL_AMOUNT_MAX;
}

/* ---- objects ---- */

static bool read_session(const struct tl_json *session, struct tl_card_fact *fact)
{
    if (!is_ours(fact, tl_json_get_str(session, "client_reference_id")))
        return true;
    if (!tl_json_has_str(session, "mode", "payment")) {
        fact->kind = TL_FACT_NONE;
        return true;
    }
    if (fact->kind == TL_FACT_PAID && !tl_json_has_str(session, "payment_status", "paid"))
        fact->kind = TL_FACT_PENDING;
    if (fact->kind != TL_FACT_PAID && fact->kind != TL_FACT_PAID_BY_BANK)
        return name_read(fact->object, session, "id");
    return name_read(fact->payment, session, "payment_intent") &&
           name_read(fact->object, session, "payment_intent") &&
           money_read(fact, session, "amount_total");
}

bool tl_stripe_read_page(const struct tl_json *page, char url[TL_CARD_URL],
                         char session[TL_CARD_NAME])
{
    const char *text = tl_json_get_str(page, "url");

    if (text[0] == '\0' || strlen(text) >= TL_CARD_URL)
        return false;
    (void)memcpy(url, text, strlen(text) + 1u);
    return name_read(session, page, "id");
}

/* Only automatic charges have the mark: on the hosted page a declined card is not the end. */
static bool read_intent(const struct tl_json *intent, struct tl_card_fact *fact)
{
    if (fact->kind == TL_FACT_FAILED)
        fact->failure = tl_stripe_error_failure(tl_json_get(intent, "last_payment_error"));
    return !is_ours(fact, mark_of(intent)) ||
           (name_read(fact->payment, intent, "id") && name_read(fact->object, intent, "id") &&
            (fact->kind != TL_FACT_PAID || money_read(fact, intent, "amount_received")));
}

static bool read_setup(const struct tl_json *setup, struct tl_card_fact *fact)
{
    return !is_ours(fact, mark_of(setup)) || (name_read(fact->payment, setup, "customer") &&
                                              name_read(fact->object, setup, "payment_method"));
}

/* Whether the payment is ours may show only later. */
static bool read_part(const struct tl_json *part, struct tl_card_fact *fact)
{
    if (tl_json_is_null(tl_json_get(part, "payment_intent"))) {
        fact->kind = TL_FACT_NONE;
        return true;
    }
    return name_read(fact->payment, part, "payment_intent") &&
           name_read(fact->object, part, "id") && money_read(fact, part, "amount");
}

bool tl_stripe_read_refund(const struct tl_json *refund, struct tl_card_fact *fact)
{
    if (tl_json_has_str(refund, "status", "failed") ||
        tl_json_has_str(refund, "status", "canceled"))
        fact->kind = TL_FACT_REFUND_FAILED;
    else if (tl_json_has_str(refund, "status", "succeeded") ||
             tl_json_has_str(refund, "status", "pending"))
        fact->kind = TL_FACT_REFUNDED;
    else
        fact->kind = TL_FACT_NONE;
    return read_part(refund, fact);
}

static bool read_dispute(const struct tl_json *dispute, struct tl_card_fact *fact)
{
    fact->failure = tl_stripe_dispute_failure(dispute);
    return read_part(dispute, fact);
}

/* `amount` stays what was disputed.  Only the balance shows that a part came back. */
static bool read_reinstated(const struct tl_json *dispute, struct tl_card_fact *fact)
{
    const struct tl_json *moves = tl_json_get(dispute, "balance_transactions");

    if (!read_part(dispute, fact))
        return false;
    TL_EACH_ITEM (item, moves) {
        struct tl_card_fact move = {.kind = TL_FACT_NONE};

        if (money_read(&move, item, "amount") && move.amount_minor > 0 &&
            move.currency == fact->currency)
            fact->amount_minor = move.amount_minor;
    }
    return true;
}

static bool read_payout(const struct tl_json *payout, struct tl_card_fact *fact)
{
    const char *words = tl_json_get_str(payout, "statement_descriptor");

    if (!money_read(fact, payout, "amount")) { /* Stripe also draws on the account */
        fact->kind = TL_FACT_NONE;
        return true;
    }
    if (strlen(words) < sizeof fact->words)
        (void)memcpy(fact->words, words, strlen(words) + 1u);
    return name_read(fact->object, payout, "id") &&
           tl_json_number(tl_json_get(payout, "arrival_date"), &fact->at_s);
}

static const struct {
    const char *type;
    enum tl_fact_kind kind;
    bool (*read)(const struct tl_json *object, struct tl_card_fact *fact);
} types[] = {{"checkout.session.completed", TL_FACT_PAID, read_session},
             {"checkout.session.async_payment_succeeded", TL_FACT_PAID_BY_BANK, read_session},
             {"checkout.session.async_payment_failed", TL_FACT_FAILED, read_session},
             {"checkout.session.expired", TL_FACT_EXPIRED, read_session},
             {"payment_intent.succeeded", TL_FACT_PAID, read_intent},
             {"payment_intent.payment_failed", TL_FACT_FAILED, read_intent},
             {"setup_intent.succeeded", TL_FACT_CARD_SAVED, read_setup},
             {"refund.created", TL_FACT_REFUNDED, tl_stripe_read_refund},
             {"refund.updated", TL_FACT_REFUNDED, tl_stripe_read_refund},
             {"refund.failed", TL_FACT_REFUNDED, tl_stripe_read_refund},
             {"charge.dispute.funds_withdrawn", TL_FACT_CHARGED_BACK, read_dispute},
             {"charge.dispute.funds_reinstated", TL_FACT_REINSTATED, read_reinstated},
             {"payout.created", TL_FACT_PAYOUT, read_payout},
             {"payout.paid", TL_FACT_PAYOUT, read_payout}};

const char *tl_stripe_event_type(size_t index)
{
    return index < TL_COUNT(types) ? types[index].type : NULL;
}

/* In our version, an object without one of these is another seller's.  In another version the field
 * may have moved, and a payment would then be passed over in silence. */
static bool has_our_fields(const struct tl_json *event, const struct tl_json *object)
{
    static const char *const needed[][2] = {{"checkout.", "client_reference_id"},
                                            {"checkout.", "mode"},
                                            {"checkout.", "payment_status"},
                                            {"payment_intent.", "metadata"},
                                            {"setup_intent.", "metadata"},
                                            {"refund.", "payment_intent"},
                                            {"refund.", "status"},
                                            {"charge.", "payment_intent"},
                                            {"charge.", "reason"},
                                            {"payout.", "amount"},
                                            {"payout.", "currency"}};
    const char *version = tl_json_get_chars(event, "api_version");

    if (version == NULL || strcmp(version, TL_STRIPE_VERSION) == 0)
        return true;
    for (size_t i = 0; i < TL_COUNT(needed); i++)
        if (strncmp(tl_json_get_str(event, "type"), needed[i][0], strlen(needed[i][0])) == 0 &&
            tl_json_get(object, needed[i][1]) == NULL)
            return false;
    return true;
}

bool tl_stripe_read(const struct tl_json *event, struct tl_card_fact *fact)
{
    const struct tl_json *object = tl_json_get(tl_json_get(event, "data"), "object");

    *fact = (struct tl_card_fact){.kind = TL_FACT_NONE};
    if (!tl_json_has_str(event, "object", "event") || !tl_json_is_object(object) ||
        !tl_json_truth(tl_json_get(event, "livemode"), &fact->live) ||
        !tl_json_number(tl_json_get(event, "created"), &fact->at_s))
        return false;
    /* An event with `account` is of a connected account, whose money is not ours. */
    for (size_t i = 0; tl_stripe_event_type(i) != NULL && tl_json_has_str(event, "account", "");
         i++) {
        if (!tl_json_has_str(event, "type", types[i].type))
            continue;
        fact->kind = types[i].kind;
        copy_read(fact, object);
        if (!has_our_fields(event, object) || !types[i].read(object, fact))
            return false;
    }
    return fact->at_s > 0 && fact->at_s <= TIME_MAX_S;
}
