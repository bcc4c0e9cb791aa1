/* Saves every card, and pays every charge. */
#include "carding.h"

#include "cards/processor.h"

#include <time.h>

#define FACTS_MAX 64u

static struct {
    struct tl_card_fact fact[FACTS_MAX];
    size_t facts;
    size_t saved;
    bool declining;
    struct tl_json *charges; /* each has card, day and minor */
} cards;

static void report(enum tl_fact_kind kind, const struct tl_card_order *order, const char *object)
{
    struct tl_card_fact *fact = &cards.fact[cards.facts++];

    assert_true(cards.facts <= FACTS_MAX);
    *fact = (struct tl_card_fact){
        .kind = kind, .currency = 840, .amount_minor = order->amount_minor, .at_s = time(NULL)};
    (void)snprintf(fact->ours, sizeof fact->ours, "%s", order->id);
    (void)snprintf(fact->payment, sizeof fact->payment, "p%s", order->id);
    (void)snprintf(fact->object, sizeof fact->object, "%s", object);
}

static enum tl_status is_live(const struct tl_processor *p, bool *live, struct tl_why *why)
{
    (void)p, (void)why;
    *live = false;
    return TL_OK;
}

static enum tl_status save_card(const struct tl_processor *p, const struct tl_card_order *order,
                                char url[TL_CARD_URL], char session[TL_CARD_NAME],
                                struct tl_why *why)
{
    (void)p, (void)why;
    (void)snprintf(url, TL_CARD_URL, "https://pay.example.com/card");
    session[0] = '\0';
    report(TL_FACT_CARD_SAVED, order, order->visit->key);
    return TL_OK;
}

static enum tl_status charge_card(const struct tl_processor *p, const struct tl_card_order *order,
                                  enum tl_failure *failure, struct tl_why *why)
{
    (void)p, (void)why;
    *failure = cards.declining ? TL_FAILURE_DECLINED : TL_FAILURE_NONE;
    if (cards.declining)
        return TL_OK;
    tl_json_add(
        cards.charges,
        tl_json_keep(parse(format("{\"number\": \"%s\", \"day\": \"%s\", \"minor\": %" PRId64 "}",
                                  format("%.*s", order->card[1] == ' ' ? 1 : 2, order->card),
                                  today(), order->amount_minor))));
    report(TL_FACT_PAID, order, format("p%s", order->id));
    return TL_OK;
}

static enum tl_status forget_card(const struct tl_processor *p, const char *card,
                                  struct tl_why *why)
{
    (void)p, (void)card, (void)why;
    return TL_OK;
}

static enum tl_status poll_facts(const struct tl_processor *p, int64_t since_s,
                                 const struct tl_fact_taker *taker, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    (void)p, (void)since_s;
    for (size_t i = 0; i < cards.facts && status == TL_OK; i++)
        status = taker->take(taker->host, &cards.fact[i], why);
    cards.facts = 0;
    return status;
}

static const struct tl_processor_kind kind = {.name = "test",
                                              .is_live = is_live,
                                              .page = save_card,
                                              .charge = charge_card,
                                              .forget = forget_card,
                                              .poll = poll_facts};
static char pages[] = "https://pay.example.com";
static const struct tl_processor processor = {.kind = &kind, .pages = pages};

void follow_cards(void)
{
    struct tl_why why = {0};

    expect(tl_cards_follow(member_workspace(), &processor, &why) == TL_OK, "%s", why.text);
}

/* The card's name begins with the debt's number. */
static void save(const char *name, uint8_t debtor, bool alone)
{
    struct tl_autopay_request request = {
        .payee = "Acme", .language = "en", .anew = true, .alone = alone};
    const struct tl_card_visit visit = {
        format("%-2s%zu", name, ++cards.saved), NULL, debtor, "en", "/back", "/quit"};
    struct tl_card_page page;
    struct tl_autopay terms;
    struct tl_why why = {0};
    char digest[TL_CARD_ID];

    assert_true(
        tl_unhex(request.case_id.b, TL_ID_BYTES, text(find(tally("query"), "number", name), "id")));
    assert_int_equal(tl_autopay_show(member_workspace(), &request, &terms, &why), TL_OK);
    tl_autopay_digest(digest, terms.text);
    request.agreed = digest;
    expect(tl_autopay_start(member_workspace(), &processor, &visit, &request, &page, &why) == TL_OK,
           "%s", why.text);
}

void authorize_card(const char *name, uint8_t debtor)
{
    save(name, debtor, false);
}

void authorize_card_alone(const char *name)
{
    save(name, 0, true);
}

void stop_on_portal(const char *name)
{
    struct tl_autopay_stopped stopped;
    struct tl_why why = {0};
    struct tl_id id;

    assert_true(tl_unhex(id.b, TL_ID_BYTES, text(find(tally("query"), "number", name), "id")));
    expect(tl_autopay_stop(member_workspace(), &id, today(), &stopped, &why) == TL_OK, "%s",
           why.text);
    assert_true(stopped.was_on && stopped.recorded);
}

void carding_start(void)
{
    memset(&cards, 0, sizeof cards);
    cards.charges = kept(tl_json_array());
}

void decline_cards(void)
{
    cards.declining = true;
}

const struct tl_json *card_charges(void)
{
    return cards.charges;
}
