/* A signature header, then a line end, then a card processor's event.  No header is right without
 * the secret, and a fact has only ids that are safe in a URL. */
#include "fuzz.h"

#include "cards/private.h"

#include "base/mem.h"

#include "tl/check.h"

#include <string.h>

static void check_id(const char *id)
{
    TL_CHECK(strlen(id) < TL_CARD_NAME && strpbrk(id, "/?#%. \r\n") == NULL);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    struct tl_card_fact fact;
    struct tl_json *event;
    struct tl_bytes body;
    char why[160];
    char *header;

    if (end == NULL)
        return 0;
    header = tl_mem_copy((const char *)data, (size_t)(end - data));
    body = tl_bytes(end + 1, size - (size_t)(end - data) - 1u);
    TL_CHECK(!tl_stripe_is_signed(tl_bytes_str("whsec_fuzz"), header, body, 1800000000));
    event = tl_json_parse(body, why, sizeof why);
    if (tl_stripe_read(event, &fact) && fact.kind != TL_FACT_NONE) {
        TL_CHECK(fact.object[0] != '\0' && fact.amount_minor >= 0 && fact.at_s > 0);
        check_id(fact.object);
        check_id(fact.payment);
        check_id(fact.ours);
    }
    tl_json_free(event);
    tl_mem_free(header);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const states[] = {"succeeded", "failed", "requires_action"};
    size_t types = 0;
    int len;

    while (tl_stripe_event_type(types) != NULL)
        types++;
    len = snprintf(
        (char *)out, cap,
        "t=1800000000,v1=%064d,v0=1\n{\"object\":\"event\",\"livemode\":false,\"created\":9,"
        "\"type\":\"%s\",\"data\":{\"object\":{\"id\":\"x_1\",\"mode\":\"payment\","
        "\"client_reference_id\":\"0123456789abcdef0123\",\"payment_status\":\"paid\","
        "\"metadata\":{\"tallystick\":\"0123456789abcdef0123\"},\"payment_intent\":\"pi_1\","
        "\"customer\":\"cus_1\",\"payment_method\":\"pm_1\",\"status\":\"%s\",\"amount\":%d,"
        "\"amount_total\":50,\"amount_received\":50,\"currency\":\"usd\",\"arrival_date\":9,"
        "\"statement_descriptor\":\"A\",\"balance_transactions\":[{\"amount\":5,"
        "\"currency\":\"usd\"}]}}}",
        0, tl_stripe_event_type((size_t)gen_below(gen, types)), states[gen_below(gen, 3)],
        (int)gen_below(gen, 1000));
    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}
