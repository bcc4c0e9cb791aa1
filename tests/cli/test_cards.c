/* Card payments: signatures, events, and the entries that follow from facts in any order. */
#include "cards/private.h"

#include "base/mem.h"

#include "tl/entry.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define USD       840
#define OURS      "0123456789abcdef0123"
#define AT_S      1800000000
#define FACTS_MAX 64u

/* ---- signatures ---- */

/* By Python's hmac, of "1800000000.{}" with the secret whsec_test. */
#define MAC "482e6337ac5272392d375c6fdc4d52a7e615dc2facedab0ffe155ddfd6a56e66"

static bool is_signed(const char *header, const char *body, int64_t now_s)
{
    return tl_stripe_is_signed(tl_bytes_str("whsec_test"), header, tl_bytes_str(body), now_s);
}

static void takes_only_a_fresh_signature_of_the_same_bytes(void **state)
{
    (void)state;
    assert_true(is_signed("t=1800000000,v1=" MAC, "{}", AT_S + 300));
    assert_true(is_signed("t=1800000000,v1=00,v0=11,v1=" MAC ",v1=", "{}", AT_S));
    assert_false(is_signed("t=1800000000,v1=" MAC, "{}", AT_S + 301));
    assert_false(is_signed("t=1800000000,v1=" MAC, "{}", AT_S - 301));
    assert_false(is_signed("t=1800000000,v1=" MAC, "{} ", AT_S));
    assert_false(is_signed("t=1800000001,v1=" MAC, "{}", AT_S));
    assert_false(is_signed("t=1800009999,t=1800000000,v1=" MAC, "{}", AT_S + 9999));
    assert_false(is_signed("t=1800000000,v0=" MAC, "{}", AT_S));
    assert_false(is_signed("t=1800000000,v1=" MAC "0", "{}", AT_S));
    assert_false(is_signed("v1=" MAC, "{}", AT_S));
    assert_false(is_signed("", "{}", AT_S));
}

/* ---- events ---- */

static bool read_event(struct tl_card_fact *fact, const char *type, const char *object)
{
    char text[1000];
    char why[160];
    struct tl_json *event;
    bool read;

    (void)snprintf(
        text, sizeof text,
        "{'object':'event','livemode':true,'created':5,'type':'%s','data':{'object':{%s}}}", type,
        object);
    for (char *quote = strchr(text, '\''); quote != NULL; quote = strchr(quote, '\''))
        *quote = '"';
    event = tl_json_parse(tl_bytes_str(text), why, sizeof why);
    assert_non_null(event);
    read = tl_stripe_read(event, fact);
    tl_json_free(event);
    return read;
}

#define SESSION "'id':'cs_1','mode':'payment','payment_intent':'pi_1','currency':'usd',"
#define PAID    SESSION "'client_reference_id':'" OURS "','payment_status':'paid',"

static void reads_what_an_event_says_and_guesses_nothing(void **state)
{
    static const char done[] = "checkout.session.completed";
    struct tl_card_fact f;

    (void)state;
    assert_true(read_event(&f, done, PAID "'amount_total':1250"));
    assert_true(f.kind == TL_FACT_PAID && f.amount_minor == 1250 && f.currency == USD && f.live);
    assert_string_equal(f.ours, OURS);
    assert_true(read_event(&f, done, SESSION "'client_reference_id':'" OURS "'"));
    assert_int_equal(f.kind, TL_FACT_PENDING);
    assert_true(read_event(&f, done, SESSION "'client_reference_id':'order-7'"));
    assert_int_equal(f.kind, TL_FACT_NONE);
    assert_true(read_event(&f, "payment_intent.payment_failed", "'id':'pi_1','metadata':{}"));
    assert_int_equal(f.kind, TL_FACT_NONE);
    assert_false(read_event(&f, done, PAID "'amount_total':12.5"));
    assert_false(read_event(&f, done, PAID "'amount_total':-1"));
    assert_false(read_event(&f, "setup_intent.succeeded",
                            "'metadata':{'tallystick':'" OURS "'},'customer':'cus_1',"
                            "'payment_method':'pm/1'"));
    assert_true(read_event(&f, "charge.dispute.funds_reinstated",
                           "'id':'du_1','payment_intent':'pi_1','amount':900,'currency':'usd',"
                           "'balance_transactions':[{'amount':-900,'currency':'usd'},"
                           "{'amount':300,'currency':'usd'}]"));
    assert_true(f.kind == TL_FACT_REINSTATED && f.amount_minor == 300);
}

/* ---- any order ---- */

static uint64_t dice;

static int64_t below(int64_t bound)
{
    dice = dice * 6364136223846793005u + 1442695040888963407u;
    return (int64_t)((dice >> 33) % (uint64_t)bound);
}

struct story {
    struct tl_card_fact fact[FACTS_MAX];
    size_t count;
    int64_t left_minor; /* what the member has in the end, counted as the story is made */
};

static void happen(struct story *s, enum tl_fact_kind kind, int object, int64_t amount)
{
    struct tl_card_fact fact = {
        .kind = kind, .currency = USD, .amount_minor = amount, .at_s = AT_S + (int64_t)s->count};

    (void)snprintf(fact.object, sizeof fact.object, "o%d", object);
    for (int64_t times = 1 + below(3); times > 0; times--)
        s->fact[s->count++] = fact;
}

static void story_make(struct story *s, int64_t paid)
{
    s->count = 0;
    s->left_minor = paid;
    happen(s, TL_FACT_PENDING, 0, 0);
    happen(s, TL_FACT_PAID, 0, paid);
    for (int i = (int)below(6); i > 0; i--) {
        const int64_t amount = below(4) == 0 ? paid : 1 + below(paid / 2);
        const bool refund = below(2) == 0;
        const int64_t back = below(2) == 0 ? 0 : refund || below(2) ? amount : 1 + below(amount);

        happen(s, refund ? TL_FACT_REFUNDED : TL_FACT_CHARGED_BACK, i, amount);
        if (back > 0)
            happen(s, refund ? TL_FACT_REFUND_FAILED : TL_FACT_REINSTATED, i, back);
        s->left_minor -= amount - back;
    }
    if (s->left_minor < 0)
        s->left_minor = 0;
    for (size_t i = s->count; i > 1; i--) {
        const size_t other = (size_t)below((int64_t)i);
        const struct tl_card_fact fact = s->fact[i - 1u];

        s->fact[i - 1u] = s->fact[other];
        s->fact[other] = fact;
    }
}

/* What the contract would accept. */
static void post(struct tl_course *c, size_t at, int64_t balance[])
{
    struct tl_course_entry *e = &c->entry[at];

    assert_true(e->amount_minor > 0 && e->at_s >= c->entry[0].at_s);
    if (e->type == TL_ENTRY_PAYMENT_REVERSAL) {
        const struct tl_course_entry *paid = &c->entry[e->undoes];

        assert_true(e->undoes < at && paid->type == TL_ENTRY_PAYMENT && paid->share == e->share);
        assert_true(paid->amount_minor == e->amount_minor && paid->at_s <= e->at_s);
        for (size_t i = 0; i < at; i++)
            assert_false(c->entry[i].type == e->type && c->entry[i].undoes == e->undoes);
    }
    if (e->type == TL_ENTRY_REFUND_PAID)
        assert_true(e->amount_minor <= -balance[e->share]);
    balance[e->share] += e->type == TL_ENTRY_PAYMENT ? -e->amount_minor : e->amount_minor;
    e->outcome = TL_OUTCOME_RECORDED;
}

static void settle(struct tl_course *c, int64_t balance[])
{
    for (size_t turns = 0, from = c->entries;; turns++, from = c->entries) {
        for (size_t i = 0; i < c->shares; i++)
            c->share[i].credit_minor = balance[i] < 0 ? -balance[i] : 0;
        if (!tl_course_plan(c))
            break;
        assert_true(turns < 2u * c->shares + 2u); /* each share is filled, then gives its credit */
        for (size_t i = from; i < c->entries; i++)
            post(c, i, balance);
    }
    for (size_t i = 0; i < c->shares; i++) {
        assert_in_range(tl_course_posted(c, i), 0, c->share[i].amount_minor);
        assert_true(c->share[i].held == NULL || tl_course_posted(c, i) == 0);
    }
}

static void play(void)
{
    static struct story s;
    struct tl_course c = {.currency = USD, .shares = 1u + (size_t)below(3)};
    int64_t balance[TL_CARD_DEBTS_MAX] = {0};
    int64_t paid = 0;
    int64_t owed = 0;

    for (size_t i = 0; i < c.shares; i++) {
        paid += c.share[i].amount_minor = 50 + below(10000);
        owed += balance[i] = below(20000);
        c.share[i].held = below(5) == 0 ? "disputed" : NULL;
        c.share[i].listed = below(2) == 0;
    }
    story_make(&s, paid);
    for (size_t known = 0; known < s.count; known += 1u + (size_t)below(4)) {
        tl_course_add_up(&c, s.fact, known);
        settle(&c, balance);
        if (below(8) == 0)
            c.share[below(3)].held = NULL;
    }
    c.share[0].held = c.share[1].held = c.share[2].held = NULL;
    tl_course_add_up(&c, s.fact, s.count);
    settle(&c, balance);
    for (size_t i = 0; i < c.shares; i++)
        owed -= balance[i];
    assert_int_equal(owed, s.left_minor);
    tl_mem_free(c.entry);
}

static void any_order_repeat_and_delay_leaves_the_same_money(void **state)
{
    const char *seed = getenv("SEED");

    (void)state;
    dice = seed != NULL ? strtoull(seed, NULL, 10) : 1u;
    print_message("seed %llu\n", (unsigned long long)dice);
    for (int i = 0; i < 5000; i++)
        play();
}

/* Two debts were held, and one was released after a refund.  Its credit must not be refunded and
 * paid again in turns. */
static void a_share_with_room_keeps_its_credit(void **state)
{
    struct tl_course c = {.currency = USD,
                          .shares = 3,
                          .share = {{.amount_minor = 4900, .held = "disputed"},
                                    {.amount_minor = 1000, .held = "disputed"},
                                    {.amount_minor = 100}}};
    const struct tl_card_fact facts[] = {
        {.kind = TL_FACT_PAID, .currency = USD, .amount_minor = 6000, .at_s = AT_S},
        {.kind = TL_FACT_REFUNDED, .currency = USD, .amount_minor = 4000, .at_s = AT_S + 1}};
    int64_t balance[TL_CARD_DEBTS_MAX] = {1850, 1000, 100};

    (void)state;
    tl_course_add_up(&c, facts, 2);
    settle(&c, balance);
    c.share[0].held = NULL;
    settle(&c, balance);
    assert_int_equal(c.entries, 2);
    assert_int_equal(balance[0], -50);
    tl_mem_free(c.entry);
}

static void posts_nothing_of_another_amount_or_currency(void **state)
{
    struct tl_course c = {.currency = USD, .shares = 1, .share = {{.amount_minor = 1000}}};
    struct tl_card_fact fact = {.kind = TL_FACT_PAID, .currency = USD, .amount_minor = 999};

    (void)state;
    tl_course_add_up(&c, &fact, 1);
    assert_true(c.unexpected && !tl_course_plan(&c) && tl_course_target(&c) == 999);
    fact.amount_minor = 1000;
    fact.currency = 978;
    tl_course_add_up(&c, &fact, 1);
    assert_true(c.foreign && !tl_course_plan(&c));
}

/* ---- failures ---- */

static void tells_a_decline_from_a_fault_of_ours(void **state)
{
    static const struct {
        const char *error;
        enum tl_failure failure;
    } cases[] = {
        {"'type':'card_error','code':'card_declined','decline_code':'insufficient_funds'",
         TL_FAILURE_DECLINED},
        {"'type':'card_error','code':'a_code_of_tomorrow'", TL_FAILURE_DECLINED},
        {"'type':'card_error','code':'expired_card'", TL_FAILURE_EXPIRED},
        {"'type':'card_error','code':'card_declined','decline_code':'authentication_required'",
         TL_FAILURE_AUTHENTICATION},
        {"'type':'card_error','code':'card_declined','decline_code':'stop_payment_order'",
         TL_FAILURE_REVOKED},
        {"'type':'card_error','code':'card_declined','decline_code':'issuer_not_available'",
         TL_FAILURE_NETWORK},
        {"'type':'card_error','code':'processing_error'", TL_FAILURE_NETWORK},
        {"'type':'api_error'", TL_FAILURE_NETWORK},
        {"'type':'invalid_request_error','code':'account_invalid'", TL_FAILURE_ACCOUNT}};
    struct tl_card_fact fact;
    char object[400];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        (void)snprintf(object, sizeof object,
                       "'id':'pi_1','metadata':{'tallystick':'" OURS "'},'last_payment_error':{%s}",
                       cases[i].error);
        assert_true(read_event(&fact, "payment_intent.payment_failed", object));
        assert_int_equal(fact.failure, cases[i].failure);
    }
    assert_true(read_event(&fact, "charge.dispute.funds_withdrawn",
                           "'id':'du_1','payment_intent':'pi_1','amount':5,'currency':'usd',"
                           "'reason':'debit_not_authorized'"));
    assert_int_equal(fact.failure, TL_FAILURE_REVOKED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(takes_only_a_fresh_signature_of_the_same_bytes),
        cmocka_unit_test(reads_what_an_event_says_and_guesses_nothing),
        cmocka_unit_test(any_order_repeat_and_delay_leaves_the_same_money),
        cmocka_unit_test(tells_a_decline_from_a_fault_of_ours),
        cmocka_unit_test(a_share_with_room_keeps_its_credit),
        cmocka_unit_test(posts_nothing_of_another_amount_or_currency)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
