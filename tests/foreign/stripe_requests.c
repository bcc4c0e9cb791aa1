/* Sends each of the Stripe adapter's requests to the processor in a settings file (stripe_mock.py),
 * and prints a line for each. */
#include "cards/processor.h"
#include "fields/fields.h"

#include <stdlib.h>

static struct tl_why why;

static void report(const char *name, enum tl_status status)
{
    (void)printf("%s: %s\n", name, status == TL_OK ? "accepted" : why.text);
}

static enum tl_status take(void *host, const struct tl_card_fact *fact, struct tl_why *ignored)
{
    (void)host;
    (void)fact;
    (void)ignored;
    return TL_OK;
}

static void send_all(const struct tl_processor *p)
{
    struct tl_card_visit visit = {.language = "en",
                                  .back_url = "https://pay.example.com/pay/back/",
                                  .quit_url = "https://pay.example.com/pay?debt=1&x=%20"};
    struct tl_card_order order = {.id = "0123456789abcdef0123",
                                  .amount_minor = 1250,
                                  .currency = 840,
                                  .until_s = 1800000000,
                                  .visit = &visit,
                                  .customer = "cus_1",
                                  .card = "pm_1",
                                  .payment = "pi_1"};
    struct tl_card_fact fact = {.kind = TL_FACT_NONE};
    char session[TL_CARD_NAME];
    char url[TL_CARD_URL];

    report("page", p->kind->page(p, &order, url, session, &why));
    report("charge", p->kind->charge(p, &order, &fact.failure, &why));
    report("refund", p->kind->refund(p, &order, &fact, &why));
    (void)printf("refunded: %d\n", fact.kind == TL_FACT_REFUNDED ? (int)fact.amount_minor : 0);
    report("forget", p->kind->forget(p, order.card, &why));
    report("poll", p->kind->poll(p, 1700000000, &(struct tl_fact_taker){take, NULL}, &why));
    order.amount_minor = 0;
    visit.language = "es";
    report("save", p->kind->page(p, &order, url, session, &why));
    report("wrong path", p->kind->forget(p, "a/b", &why));
}

int main(int argc, char **argv)
{
    static struct tl_fields fields;
    struct tl_processor *p;

    if (argc != 2 || tl_fields_open(&fields, argv[1], &why) != TL_OK)
        return EXIT_FAILURE;
    p = tl_processor_parse(&fields);
    if (p != NULL)
        send_all(p);
    else
        (void)printf("settings: %s\n", fields.why.text);
    tl_processor_free(p);
    tl_fields_close(&fields);
    return EXIT_SUCCESS;
}
