/* One payment: choose the debts and amounts, review them, and go to the processor.
 *
 * Every page on the way has an address of its own, so Back never sends a form again.  That of the
 * review has a random `visit`, which ties it to one hosted page, however often it is loaded. */
#include "paying.h"

#include "base/decimal.h"
#include "base/mem.h"
#include "base/pay_reference.h"
#include "pages/plans/whole.h"
#include "site/guest.h"
#include "web/words.h"
#include "wording/online.h"

#include "tl/offers.h"

#define HEX ((size_t)2 * TL_ID_BYTES)
/* Of a debt's id in the review's address, which must hold 32 shares. */
#define SHORT_HEX   12u
#define VISIT_BYTES 12u
#define KEY_TEXT    64u
/* The fields of more debts would not fit into an address. */
#define QUERY_DEBTS_MAX 100u

/* The debts that one payment can cover, and what the debtor has chosen. */
struct choice {
    struct tl_page *page;
    const struct tl_json *debt[TL_DEBTOR_DEBTS_MAX];
    int64_t settles[TL_DEBTOR_DEBTS_MAX]; /* a debt's offer, or the rest of its settlement; or 0 */
    size_t debts;
    int64_t currency;
    bool others; /* in another currency */
    struct tl_card_shares shares;
    const struct tl_json *chosen[TL_CARD_DEBTS_MAX];
    int64_t sum;
    const struct tl_json *wrong; /* the debt whose amount is */
    bool failed;
    struct tl_whole_plan plan; /* the named debt's; it has no debts if it is its own */
    bool for_plan;             /* the payment is for those debts */
};

static const char *hex_of(const struct tl_json *debt)
{
    return tl_json_get_chars(debt, "case");
}

static struct tl_id id_of(const struct tl_json *debt)
{
    struct tl_id id;

    return tl_unhex(id.b, TL_ID_BYTES, hex_of(debt)) ? id : (struct tl_id){{0}};
}

/* False: the page shows the failure.  Going on would ask for the full balance. */
static bool find_settlements(struct choice *c)
{
    struct tl_arranged *plan = tl_mem_new(1, sizeof *plan);
    enum tl_status status = TL_OK;
    struct tl_why why = {0};

    for (size_t i = 0; i < c->debts && status == TL_OK; i++) {
        const char *deal = tl_json_get_chars(c->debt[i], "deal");
        const struct tl_id id = id_of(c->debt[i]);
        int64_t left = 0;

        c->settles[i] = tl_json_get_int(c->debt[i], "offer_minor");
        if (deal == NULL || strcmp(deal, "settlement") != 0)
            continue;
        status = tl_arranged_of(c->page->ws, &id, plan, &why);
        for (uint32_t part = 0; status == TL_OK && part < plan->count; part++)
            left += plan->payment[part].open_minor;
        c->settles[i] = left < tl_json_get_int(c->debt[i], "payable_minor") ? left : 0;
    }
    tl_mem_free(plan);
    return tl_page_is_ok(c->page, status, &why);
}

/* What it takes to be done with a debt, once the debtor's credit counts. */
static int64_t all_of(const struct choice *c, size_t debt)
{
    return c->settles[debt] > 0 ? c->settles[debt] : tl_portal_to_pay(c->debt[debt]);
}

static int64_t late_of(const struct choice *c, size_t debt)
{
    return tl_lesser(tl_portal_past_due(c->debt[debt]), all_of(c, debt));
}

/* False: the page shows the failure. */
static bool find_plan(struct choice *c, const struct tl_json *named)
{
    struct tl_page *page = c->page;
    const bool next =
        strcmp(tl_page_exact(page, "pick"), "next") == 0 && tl_page_value(page, "amount") == NULL;
    enum tl_status status = TL_OK;
    struct tl_why why = {0};

    if (tl_json_get(named, "deal") != NULL)
        status = tl_whole_plan_read(&c->plan, page, named, &why);
    c->for_plan = c->plan.debts > 1 && (next || tl_page_value(page, "plan") != NULL);
    return tl_page_is_ok(page, status, &why);
}

static bool is_meant(const struct choice *c, const struct tl_json *named,
                     const struct tl_json *debt)
{
    for (size_t i = 0; c->for_plan && i < c->plan.debts; i++)
        if (c->plan.debt[i] == debt)
            return true;
    return named == NULL || debt == named;
}

/* The member's own ways to pay, as its reminders state them.  A payment with the reference of the
 * oldest debt goes on to the others. */
static void add_own_ways(struct tl_page *page, const struct tl_json *oldest, bool is_only)
{
    const struct tl_guest *guest = page->visit->guest;
    const struct tl_json *letterhead = guest->letterhead;
    const char *url = tl_json_get_str(letterhead, "pay_url");
    const struct tl_id id = id_of(oldest);
    char reference[TL_PAY_REFERENCE_TEXT];

    (void)tl_pay_reference(reference, &id);
    TL_SET(page->data, TL_FILLED("pay", tl_json_get_str(letterhead, "pay")),
           TL_FILLED("reference", is_only ? reference : ""));
    if (tl_begins_with(url, "https://"))
        tl_json_set(page->data, "pay_url", tl_pay_url(url, reference));
}

static const struct tl_json *older_of(const struct tl_json *a, const struct tl_json *b)
{
    return a != NULL && strcmp(tl_json_get_str(a, "due_on"), tl_json_get_str(b, "due_on")) <= 0 ? a
                                                                                                : b;
}

/* False: nothing can be paid here, and the page says so. */
static bool begin(struct choice *c, struct tl_page *page)
{
    const struct tl_json *all = tl_portal_debts(page);
    const struct tl_json *named = tl_portal_debt(page);
    const struct tl_json *oldest = NULL;
    struct tl_json *apart;
    size_t asked = 0;

    *c = (struct choice){.page = page};
    if (!find_plan(c, named))
        return false;
    apart = tl_json_array();
    for (size_t i = 0; i < tl_json_count(all) && i < TL_DEBTOR_DEBTS_MAX; i++) {
        const struct tl_json *debt = tl_json_at(all, i);
        const int64_t currency = tl_json_get_int(debt, "currency");

        if (!is_meant(c, named, debt) || tl_json_get(debt, "payable_minor") == NULL)
            continue;
        /* A payment on several debts may not go to a disputed one (12 CFR 1006.30(c)). */
        if (named == NULL && tl_json_count(all) > 1 && tl_json_get(debt, "may_prompt") == NULL) {
            tl_json_add(apart, tl_portal_debt_words(page, debt));
            continue;
        }
        asked++;
        oldest = older_of(oldest, debt);
        if (!tl_card_takes((uint16_t)currency) || (c->debts > 0 && currency != c->currency)) {
            c->others = true;
            continue;
        }
        c->currency = currency;
        c->debt[c->debts++] = debt;
    }
    tl_json_set(page->data, "apart", apart);
    if (c->debts > 0 && tl_portal_settings(page)->processor != NULL)
        return find_settlements(c);
    tl_json_set_bool(page->data, "asked", asked > 0);
    if (asked > 0)
        add_own_ways(page, oldest, asked == 1);
    tl_page_show(page, "cards/elsewhere",
                 asked > 0 ? TL_IN(page, "How to pay", "Cómo pagar")
                           : TL_IN(page, "Nothing to pay here", "No hay nada que pagar aquí"));
    return false;
}

/* ---- choosing ---- */

/* Gives the next payment of the debt's plan, if that is not simply its balance; or else its offer
 * or a loan's missed installments, which have no day. */
static int64_t next_of(struct choice *c, int32_t *due_on)
{
    const struct tl_arranged *plan = &c->plan.arranged;
    const struct tl_json *debt = c->debt[0];

    *due_on = TL_DATE_NONE;
    if (tl_json_get(debt, "deal") == NULL ||
        (tl_portal_debt(c->page) == NULL &&
         tl_whole_plan_read(&c->plan, c->page, debt, &(struct tl_why){0}) != TL_OK) ||
        (c->plan.debts < 2 && plan->next_minor >= tl_json_get_int(debt, "payable_minor")))
        return tl_json_get_int_or(debt, "offer_minor", tl_json_get_int(debt, "past_due_minor"));
    *due_on = plan->next_on;
    return plan->next_minor;
}

static void warn_of_coming(struct choice *c)
{
    int64_t sum = 0;
    int64_t held = 0;

    for (size_t i = 0; i < c->debts; i++) {
        const struct tl_id id = id_of(c->debt[i]);
        struct tl_money_on_way money;

        if (tl_money_on_way(c->page->ws, &id, &money, &(struct tl_why){0}) != TL_OK)
            continue;
        sum += money.coming_minor;
        held += money.held_minor;
        tl_json_set_flag(c->page->data, "in_inbox", money.in_inbox);
    }
    tl_portal_credit_show(c->page);
    if (held > 0)
        tl_json_set(c->page->data, "held", tl_say_money(held, c->currency));
    if (sum > 0)
        tl_json_set(c->page->data, "coming", tl_say_money(sum, c->currency));
}

static void show_one(struct choice *c)
{
    struct tl_page *page = c->page;
    const char *pick = tl_page_value(page, "pick");
    int32_t due_on = 0;
    const int64_t next = next_of(c, &due_on);
    struct tl_json *picked = tl_json_object();

    tl_json_set_flag(picked, pick,
                     pick != NULL && (strcmp(pick, "all") == 0 || strcmp(pick, "next") == 0 ||
                                      strcmp(pick, "other") == 0));
    tl_json_set(page->data, "picked", picked);
    tl_json_set_str(page->data, "typed", tl_page_exact(page, "amount"));
    tl_json_set(page->data, "debt", tl_portal_debt_words(page, c->debt[0]));
    if (next > 0) {
        tl_json_set(page->data, "next", tl_say_money(next, c->currency));
        if (due_on != TL_DATE_NONE)
            tl_json_set(page->data, "next_on", tl_portal_day(page, due_on));
    }
    tl_json_set_bool(page->data, "taken", tl_whole_plan_is_taken(page, c->debt[0], &c->plan));
    if (tl_portal_to_pay(c->debt[0]) > 0)
        tl_json_set(page->data, "all", tl_say_money(tl_portal_to_pay(c->debt[0]), c->currency));
    if (c->plan.debts > 1)
        tl_json_set(page->data, "whole", tl_whole_plan_words(page, &c->plan));
    tl_page_show(page, "cards/one", TL_IN(page, "Make a payment", "Hacer un pago"));
}

static const char *typed_for(const struct choice *c, const struct tl_json *debt)
{
    TL_TEXT(name, "amount-%s", hex_of(debt));

    return tl_page_value(c->page, name);
}

static void show_several(struct choice *c)
{
    struct tl_page *page = c->page;
    struct tl_json *rows = tl_json_array();
    int64_t total = 0;
    int64_t late = 0;
    size_t late_count = 0;

    for (size_t i = 0; i < c->debts; i++) {
        const char *typed = typed_for(c, c->debt[i]);
        struct tl_json *row = TL_OBJECT(TL_TREE("debt", tl_portal_debt_words(page, c->debt[i])),
                                        TL_STR("typed", typed != NULL ? typed : ""));

        tl_json_set_bool(row, "wrong", c->debt[i] == c->wrong);
        if (c->settles[i] > 0) {
            tl_json_set(row, "settles", tl_say_money(c->settles[i], c->currency));
            tl_json_set_bool(page->data, "settling", true);
        }
        tl_json_add(rows, row);
        total += all_of(c, i);
        late += late_of(c, i);
        late_count += late_of(c, i) > 0;
    }
    tl_json_set(page->data, "rows", rows);
    tl_whole_plans_show(page);
    tl_json_set_bool(page->data, "long", c->debts > QUERY_DEBTS_MAX);
    tl_json_set_bool(page->data, "others", c->others);
    if (c->debts <= TL_CARD_DEBTS_MAX && total > 0)
        tl_json_set(page->data, "total", tl_say_money(total, c->currency));
    if (late > 0 && late < total && late_count <= TL_CARD_DEBTS_MAX)
        tl_json_set(page->data, "late", tl_say_money(late, c->currency));
    tl_page_show(page, "cards/several", TL_IN(page, "Make a payment", "Hacer un pago"));
}

static void show_form(struct choice *c)
{
    warn_of_coming(c);
    (c->debts == 1 ? show_one : show_several)(c);
}

static void choose(struct tl_page *page)
{
    struct choice c;

    if (begin(&c, page))
        show_form(&c);
}

/* ---- reading the choice ---- */

static void fail(struct choice *c, const char *field, const char *sentence)
{
    if (!c->failed)
        tl_page_error(c->page, field, "%s", sentence);
    c->failed = true;
}

static void add(struct choice *c, const struct tl_json *debt, int64_t minor)
{
    if (c->failed)
        return;
    if (minor > tl_json_get_int(debt, "payable_minor")) {
        c->wrong = debt;
        fail(c, "amount",
             tl_json_get(debt, "undisputed_minor") != NULL
                 ? TL_IN(c->page, "Enter no more than the undisputed part.",
                         "No escriba más que la parte no disputada.")
                 : TL_IN(c->page, "Enter no more than the balance.",
                         "No escriba más que el saldo."));
    } else if (minor > 0 && c->shares.count == TL_CARD_DEBTS_MAX) {
        fail(c, NULL,
             TL_IN(c->page, "One payment can cover up to 32 accounts.",
                   "Un pago puede cubrir hasta 32 cuentas."));
    } else if (minor > 0) {
        c->chosen[c->shares.count] = debt;
        c->shares.item[c->shares.count++] = (struct tl_card_share){id_of(debt), minor};
        c->sum += minor;
    }
}

static void add_typed(struct choice *c, const struct tl_json *debt, const char *text)
{
    int64_t minor = 0;

    if (tl_amount_typed(text, (uint16_t)tl_json_get_int(debt, "currency"), &minor, NULL) == TL_OK) {
        add(c, debt, minor);
    } else if (!c->failed) {
        c->wrong = debt;
        fail(c, "amount",
             TL_IN(c->page, "Enter an amount like 25 or 25.50.",
                   "Escriba un monto como 25 o 25.50, con punto decimal."));
    }
}

static void read_one(struct choice *c, const char *pick)
{
    const char *typed = tl_page_value(c->page, "amount");
    int32_t due_on;

    if (typed != NULL && pick[0] != '\0' && strcmp(pick, "other") != 0)
        fail(c, "amount",
             TL_IN(c->page, "Choose \"Another amount\", or clear the amount that you typed.",
                   "Elija \"Otro monto\" o borre el monto que escribió."));
    else if (typed != NULL)
        add_typed(c, c->debt[0], typed);
    else if (strcmp(pick, "all") == 0)
        add(c, c->debt[0], tl_portal_to_pay(c->debt[0]));
    else if (strcmp(pick, "next") == 0)
        add(c, c->debt[0], next_of(c, &due_on));
}

static void check_sum(struct choice *c)
{
    if (c->sum == 0)
        fail(c, "amount", TL_IN(c->page, "Choose how much to pay.", "Elija cuánto desea pagar."));
    if (c->sum < TL_CARD_LEAST_MINOR || c->sum > TL_CARD_MOST_MINOR)
        fail(c, "amount",
             TL_IN(c->page,
                   "A payment here is between 0.50 and 999,999.99. For another amount, contact us.",
                   "Aquí un pago es de entre 0.50 y 999,999.99. Para otro monto, comuníquese con "
                   "nosotros."));
}

static void show_review(struct choice *c)
{
    struct tl_page *page = c->page;
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < c->shares.count; i++) {
        const int64_t minor = c->shares.item[i].amount_minor;
        struct tl_json *row = TL_OBJECT(TL_TREE("debt", tl_portal_debt_words(page, c->chosen[i])));

        tl_json_set(row, "amount", tl_say_money(minor, c->currency));
        for (size_t at = 0; at < c->debts; at++)
            if (c->debt[at] == c->chosen[i] && c->settles[at] > 0 && minor > c->settles[at])
                tl_json_set(row, "settles", tl_say_money(c->settles[at], c->currency));
        tl_json_set(row, "share", tl_say("%s:%" PRId64, hex_of(c->chosen[i]), minor));
        tl_json_add(rows, row);
    }
    tl_json_set(page->data, "rows", rows);
    tl_json_set(page->data, "total", tl_say_money(c->sum, c->currency));
    tl_json_set(page->data, "named", tl_json_keep(tl_json_get(tl_portal_debt(page), "case")));
    tl_json_set_bool(page->data, "plan", c->for_plan);
    warn_of_coming(c);
    tl_page_allow_form(page, tl_processor_pages(tl_portal_settings(page)->processor));
    tl_page_show(page, "cards/review", TL_IN(page, "Check your payment", "Revise su pago"));
}

static void go_to_review(struct choice *c)
{
    const char *named = tl_json_get_chars(tl_portal_debt(c->page), "case");
    char shares[TL_CARD_DEBTS_MAX * (SHORT_HEX + 10u) + 1u] = "";
    char visit[2u * VISIT_BYTES + 1u];

    for (size_t i = 0, len = 0; i < c->shares.count; i++, len = strlen(shares))
        TL_FORMAT_INTO(shares + len, sizeof shares - len, "%s%.*s-%" PRId64, i > 0 ? "." : "",
                       (int)SHORT_HEX, hex_of(c->chosen[i]), c->shares.item[i].amount_minor);
    tl_random_hex(visit, VISIT_BYTES);
    tl_page_go(c->page, "/pay/review?%s%s%s%sshares=%s&visit=%s", named != NULL ? "debt=" : "",
               named != NULL ? named : "", named != NULL ? "&" : "", c->for_plan ? "plan=yes&" : "",
               shares, visit);
}

static void check(struct tl_page *page)
{
    const char *pick = tl_page_exact(page, "pick");
    struct choice c;

    if (!begin(&c, page))
        return;
    for (size_t i = 0; c.for_plan && i < c.plan.debts; i++)
        if (c.plan.next_minor[i] > 0)
            add(&c, c.plan.debt[i], c.plan.next_minor[i]);
    if (c.debts == 1 && !c.for_plan)
        read_one(&c, pick);
    for (size_t i = 0; c.debts > 1 && !c.for_plan && i < c.debts; i++) {
        if (strcmp(pick, "all") == 0)
            add(&c, c.debt[i], all_of(&c, i));
        else if (strcmp(pick, "late") == 0)
            add(&c, c.debt[i], late_of(&c, i));
        else if (typed_for(&c, c.debt[i]) != NULL)
            add_typed(&c, c.debt[i], typed_for(&c, c.debt[i]));
    }
    check_sum(&c);
    (c.failed ? show_form : go_to_review)(&c);
}

/* ---- reviewing ---- */

/* Reads what go_to_review wrote.  A debt may have been paid since, so any of the debtor's fits. */
static bool read_shares(struct tl_page *page, struct tl_card_shares *shares)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    const char *at = tl_page_exact(page, "shares");

    for (shares->count = 0; *at != '\0' && shares->count < TL_CARD_DEBTS_MAX; shares->count++) {
        char hex[HEX + 1u] = "";
        uint32_t debt = 0;
        char *end;

        for (; debt < who->debts; debt++) {
            tl_hex(hex, tl_bytes(who->debt[debt].b, TL_ID_BYTES));
            if (strncmp(at, hex, SHORT_HEX) == 0 && at[SHORT_HEX] == '-')
                break;
        }
        if (debt == who->debts)
            return false;
        shares->item[shares->count] =
            (struct tl_card_share){who->debt[debt], strtoll(at + SHORT_HEX + 1u, &end, 10)};
        at = end + (*end == '.');
    }
    return *at == '\0' && shares->count > 0;
}

/* The key of the visit's checkout; NULL without a visit.  The processor would refuse a repeat in
 * another language. */
static const char *key_of(char key[KEY_TEXT], struct tl_page *page, const char *language)
{
    const char *visit = tl_page_value(page, "visit");

    if (visit == NULL)
        return NULL;
    TL_FORMAT_INTO(key, KEY_TEXT, "visit %.32s %u %s", visit,
                   (unsigned)tl_portal_visitor(page)->debtor, language);
    return key;
}

/* False: it has answered, as when the debtor has paid and then gone back. */
static bool take_up_visit(struct tl_page *page, const struct tl_card_shares *shares)
{
    enum tl_status status = TL_OK;
    bool usable = true;
    struct tl_why why = {0};
    char key[KEY_TEXT];
    char id[TL_CARD_ID];

    for (size_t i = 0; i < TL_PORTAL_LANGUAGES && key_of(key, page, tl_portal_languages[i]); i++) {
        struct tl_json *outcome = NULL;
        bool sent;

        status = tl_card_checkout_id(page->ws, key, shares, id, &why);
        if (status == TL_OK)
            status = tl_card_outcome(page->ws, id, &outcome, &why);
        if (status != TL_OK && status != TL_ERR_NOT_FOUND)
            return tl_page_fail(page, status, &why);
        sent = tl_json_has_str(outcome, "state", "paid") ||
               tl_json_has_str(outcome, "state", "pending");
        usable = usable && (outcome == NULL || tl_json_get_bool(outcome, "usable"));
        if (sent) {
            tl_json_set_str(page->data, "id", id);
            tl_json_set(page->data, "amount",
                        tl_say_amount(tl_json_get(outcome, "amount_minor"),
                                      tl_json_get(outcome, "currency")));
            tl_page_show(page, "cards/made", TL_IN(page, "Your payment", "Su pago"));
        }
        tl_json_free(outcome);
        if (sent)
            return false;
    }
    if (usable && tl_page_value(page, "visit") != NULL)
        tl_json_set_str(page->data, "visit", tl_page_value(page, "visit"));
    return true;
}

static bool add_share(struct choice *c, const struct tl_card_share *share)
{
    for (size_t i = 0; i < c->debts; i++) {
        if (memcmp(id_of(c->debt[i]).b, share->case_id.b, TL_ID_BYTES) != 0)
            continue;
        if (share->amount_minor <= 0 ||
            share->amount_minor > tl_json_get_int(c->debt[i], "payable_minor"))
            return false;
        add(c, c->debt[i], share->amount_minor);
        return !c->failed;
    }
    return false;
}

static const char *changed_words(struct tl_page *page)
{
    return TL_IN(page, "Your account has changed since you chose. Please choose again.",
                 "Su cuenta cambió desde que eligió. Elija de nuevo.");
}

static void review(struct tl_page *page)
{
    struct tl_card_shares shares;
    bool fits = read_shares(page, &shares);
    struct choice c;

    if ((fits && !take_up_visit(page, &shares)) || !begin(&c, page))
        return;
    for (size_t i = 0; fits && i < shares.count; i++)
        fits = add_share(&c, &shares.item[i]);
    if (!fits)
        tl_page_warn(page, "%s", changed_words(page));
    (fits ? show_review : show_form)(&c);
}

/* ---- confirming ---- */

/* False: it names no debt that can be paid now, or is more than its balance. */
static bool add_reviewed(struct choice *c, const char *share)
{
    for (size_t i = 0; share != NULL && i < c->debts; i++) {
        char *end;
        int64_t minor;

        if (strncmp(share, hex_of(c->debt[i]), HEX) != 0 || share[HEX] != ':')
            continue;
        minor = strtoll(share + HEX + 1u, &end, 10);
        return *end == '\0' && add_share(c, &(struct tl_card_share){id_of(c->debt[i]), minor});
    }
    return false;
}

static void confirm(struct tl_page *page)
{
    const struct tl_json *shares = tl_page_values(page, "share");
    enum tl_status status = TL_OK;
    struct tl_card_page hosted;
    struct tl_checkout_start leaving;
    char key[KEY_TEXT];
    struct tl_why why = {0};
    struct choice c;

    if (!begin(&c, page))
        return;
    for (size_t i = 0; i < tl_json_count(shares) && status == TL_OK; i++)
        status = add_reviewed(&c, tl_json_chars(tl_json_at(shares, i))) ? TL_OK : TL_ERR_REFUSED;
    tl_paying_leave_for(&leaving, page, "/account");
    if (key_of(key, page, leaving.visit.language) != NULL)
        leaving.visit.key = key;
    if (status == TL_OK)
        status = tl_card_checkout(page->ws, tl_portal_settings(page)->processor, &leaving.visit,
                                  &c.shares, &hosted, &why);
    if (status == TL_OK) {
        tl_paying_go(page, &hosted);
    } else if (status == TL_ERR_REFUSED || status == TL_ERR_RANGE) {
        fail(&c, NULL, changed_words(page));
        show_form(&c);
    } else if (status == TL_ERR_CONFLICT) {
        fail(
            &c, NULL,
            TL_IN(
                page, "Your last payment may have gone through. Check your balance in 15 minutes.",
                "Es posible que su último pago se haya realizado. Revise su saldo en 15 minutos."));
        show_form(&c);
    } else {
        tl_paying_fail(page, status, &why);
    }
}

const struct tl_page_route tl_pay_routes[] = {
    {"GET", "/pay", choose, 0, 0},           {"POST", "/pay", check, 0, 0},
    {"GET", "/pay/check", check, 0, 0},      {"GET", "/pay/review", review, 0, 0},
    {"POST", "/pay/confirm", confirm, 0, 0}, {.method = NULL}};
