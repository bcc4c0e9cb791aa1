/* Starts and stops automatic payments, and words the receipts of this area. */
#include "paying.h"

#include "base/mem.h"
#include "debits/online.h"
#include "pages/plans/whole.h"
#include "web/words.h"

#include "autopay/scheme.h"

#define ACCOUNT_TEXT 40u
#define SHOWN_DIGITS 4u /* of an account number, which has at least as many */

static struct tl_json *paragraphs_of(const char *text)
{
    struct tl_json *all = tl_json_array();

    while (text != NULL && *text != '\0') {
        const size_t len = strcspn(text, "\n");

        tl_json_add(all, tl_json_text(tl_bytes(text, len)));
        text += len + (text[len] == '\n');
    }
    return all;
}

/* ---- starting ---- */

static bool may_start(struct tl_page *page)
{
    return tl_portal_settings(page)->processor != NULL &&
           tl_json_get(tl_portal_debt(page), "may_prompt") != NULL;
}

static struct tl_autopay_request request_of(struct tl_page *page)
{
    struct tl_autopay_request request = {.payee = tl_portal_firm_name(page),
                                         .phone = tl_portal_settings(page)->phone,
                                         .language = TL_IN(page, "en", "es"),
                                         .agreed = tl_page_value(page, "terms")};
    struct tl_whole_plan *plan = tl_mem_new(1, sizeof *plan);

    (void)tl_paying_is_own(page, tl_page_value(page, "debt"), &request.case_id);
    request.alone =
        tl_whole_plan_read(plan, page, tl_portal_debt(page), &(struct tl_why){0}) != TL_OK ||
        plan->debts == 0 || plan->partial;
    tl_mem_free(plan);
    return request;
}

/* Tells the template whether a bank account can be debited.  False: it has answered. */
static bool read_bank_terms(struct tl_page *page, struct tl_online_terms *terms)
{
    static const char *const states[] = {[TL_ONLINE_NONE] = "none",
                                         [TL_ONLINE_BY_STAFF] = "by_staff",
                                         [TL_ONLINE_UNDER_WAY] = "under_way",
                                         [TL_ONLINE_TOO_SOON] = "too_soon",
                                         [TL_ONLINE_OPEN] = "open"};
    const struct tl_autopay_request request = request_of(page);
    enum tl_status status = TL_OK;
    struct tl_why why = {0};

    terms->state = TL_ONLINE_NONE;
    if (tl_json_get_bool(tl_portal_debt(page), "may_prompt") &&
        !tl_json_get_bool(tl_portal_debt(page), "paused"))
        status = tl_online_terms(page->ws, &request, tl_portal_visitor(page)->name, terms, &why);
    tl_json_set(page->data, "bank", TL_OBJECT(TL_BOOL(states[terms->state], true)));
    return tl_page_is_ok(page, status, &why);
}

/* While a debt of the plan rests, the payments of all the others go on as one. */
static void show_rest_of_plan(struct tl_page *page)
{
    const struct tl_json *debt = tl_portal_debt(page);
    struct tl_whole_plan *plan = tl_mem_new(1, sizeof *plan);

    if (tl_whole_plan_read(plan, page, debt, &(struct tl_why){0}) == TL_OK && plan->partial &&
        tl_whole_plan_is_taken(page, debt, plan))
        TL_SET(page->data, TL_BOOL("whole", plan->debts > 1),
               TL_BOOL("has_resting", plan->has_resting),
               TL_TREE("next", tl_say_money(plan->arranged.next_minor, plan->arranged.currency)),
               TL_TREE("next_on", tl_portal_day(page, plan->arranged.next_on)));
    tl_mem_free(plan);
}

static void show_as(struct tl_page *page, bool anew)
{
    struct tl_autopay_request request = request_of(page);
    struct tl_why why = {0};
    struct tl_autopay now;
    char digest[TL_CARD_ID];
    struct tl_online_terms bank;
    enum tl_status status;
    bool starts;

    request.anew = anew && may_start(page);
    status = tl_autopay_show(page->ws, &request, &now, &why);
    if (!tl_page_is_ok(page, status, &why) || !read_bank_terms(page, &bank))
        return;
    if (tl_json_has_str(tl_portal_debt(page), "autopay", "lapsed"))
        now.state = now.state == TL_AUTOPAY_BY_BANK ? TL_AUTOPAY_OFF : now.state;
    starts = now.possible && may_start(page) && (request.anew || now.state == TL_AUTOPAY_OFF);
    tl_autopay_digest(digest, now.text);
    if (!request.anew) /* else the debtor is mending it */
        tl_json_set(page->data, "failed", tl_portal_failure_words(page, tl_portal_debt(page)));
    tl_json_set_str(page->data, "terms", digest);
    tl_json_set_bool(page->data, "whole", now.whole);
    tl_json_set(page->data, "authorization", paragraphs_of(now.text));
    tl_json_set_bool(page->data, "by_card", now.state == TL_AUTOPAY_BY_CARD);
    tl_json_set_bool(page->data, "by_bank", now.state == TL_AUTOPAY_BY_BANK);
    tl_json_set_bool(page->data, "on", now.state != TL_AUTOPAY_OFF);
    tl_json_set_bool(page->data, "by_another",
                     now.state == TL_AUTOPAY_BY_CARD &&
                         now.cardholder != tl_portal_visitor(page)->debtor);
    tl_json_set_bool(page->data, "too_low", now.too_low);
    tl_json_set_bool(page->data, "possible", now.possible && may_start(page));
    tl_json_set_bool(page->data, "needs_plan",
                     may_start(page) && tl_json_get(tl_portal_debt(page), "deal") == NULL);
    if (now.possible) {
        tl_json_set(page->data, "next", tl_say_money(now.next_minor, now.currency));
        tl_json_set(page->data, "next_on", tl_portal_day(page, now.next_on));
    }
    if (starts)
        tl_page_allow_form(page, tl_processor_pages(tl_portal_settings(page)->processor));
    else
        show_rest_of_plan(page);
    tl_page_show(page, starts ? "cards/authorize" : "cards/autopay",
                 TL_IN(page, "Automatic payments", "Pagos automáticos"));
}

static void show(struct tl_page *page)
{
    show_as(page, tl_page_value(page, "card") != NULL);
}

static void start(struct tl_page *page)
{
    const struct tl_autopay_request request = request_of(page);
    struct tl_card_page hosted;
    struct tl_checkout_start leaving;
    struct tl_why why = {0};
    enum tl_status status = TL_ERR_REFUSED;

    if (tl_page_value(page, "agree") == NULL) {
        tl_page_error(page, "agree", "%s",
                      TL_IN(page, "To go on, check the box to give your authorization.",
                            "Para continuar, marque la casilla para dar su autorización."));
        show_as(page, true);
        return;
    }
    tl_paying_leave_for(&leaving, page, "/account");
    if (may_start(page))
        status = tl_autopay_start(page->ws, tl_portal_settings(page)->processor, &leaving.visit,
                                  &request, &hosted, &why);
    if (status == TL_OK) {
        tl_paying_go(page, &hosted);
    } else if (status == TL_ERR_REFUSED || status == TL_ERR_STALE) {
        tl_page_error(page, NULL, "%s",
                      TL_IN(page, "Your account has changed. Please read this page again.",
                            "Su cuenta cambió. Lea esta página de nuevo."));
        show_as(page, true);
    } else {
        tl_paying_fail(page, status, &why);
    }
}

/* ---- starting, from a bank account ---- */

static void show_bank(struct tl_page *page)
{
    const struct tl_json *debt = tl_portal_debt(page);
    struct tl_online_terms terms;

    if (!read_bank_terms(page, &terms))
        return;
    if (terms.state != TL_ONLINE_OPEN) {
        tl_page_go(page, "/debts/%s/autopay", tl_page_value(page, "debt"));
        return;
    }
    TL_SET(page->data, TL_STR("terms", terms.digest),
           TL_TREE("authorization", paragraphs_of(terms.text)),
           TL_BOOL("whole", !request_of(page).alone),
           TL_BOOL("savings", strcmp(tl_page_exact(page, "kind"), "savings") == 0),
           TL_TREE("next", tl_say_money(terms.first_minor, tl_json_get_int(debt, "currency"))),
           TL_TREE("next_on", tl_portal_day(page, terms.first_on)));
    if (terms.earlier_minor > 0)
        tl_json_set(page->data, "earlier",
                    tl_say_money(terms.earlier_minor, tl_json_get_int(debt, "currency")));
    tl_page_show(page, "cards/bank",
                 TL_IN(page, "Pay from your bank account", "Pagar desde su cuenta bancaria"));
}

/* False: the page has an error.  `number` gets the account's number without blanks and dashes. */
static bool read_account(struct tl_page *page, const struct tl_online_account *account,
                         char number[ACCOUNT_TEXT])
{
    /* The field, and the sentence in both languages. */
    static const char *const errors[][3] = {
        {"routing", "Check the routing number. It has nine digits.",
         "Revise el número de ruta. Tiene nueve dígitos."},
        {"number", "Check the account number. It is not the number on your card.",
         "Revise el número de cuenta. No es el número de su tarjeta."},
        {"again", "The two account numbers differ.", "Los dos números de cuenta son distintos."},
        {"agree", "To go on, check the box to give your authorization.",
         "Para continuar, marque la casilla para dar su autorización."}};
    const char *fault = tl_online_account_fault(account);
    char again[ACCOUNT_TEXT];

    if (fault == NULL &&
        (!tl_scheme_number(number, ACCOUNT_TEXT, tl_bytes_str(account->number)) ||
         !tl_scheme_number(again, sizeof again, tl_bytes_str(tl_page_exact(page, "again"))) ||
         strcmp(number, again) != 0))
        fault = "again";
    if (fault == NULL && tl_page_value(page, "agree") == NULL)
        fault = "agree";
    for (size_t i = 0; fault != NULL && i < TL_COUNT(errors); i++)
        if (strcmp(errors[i][0], fault) == 0)
            tl_page_error(page, fault, "%s", TL_IN(page, errors[i][1], errors[i][2]));
    tl_wipe(again, sizeof again);
    return fault == NULL;
}

static void start_bank(struct tl_page *page)
{
    const struct tl_autopay_request request = request_of(page);
    const struct tl_online_account account = {
        tl_portal_visitor(page)->name, tl_page_exact(page, "routing"),
        tl_page_exact(page, "number"), strcmp(tl_page_exact(page, "kind"), "savings") == 0,
        tl_page_ref(page)};
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status = TL_ERR_REFUSED;
    struct tl_online_terms terms;
    char number[ACCOUNT_TEXT];
    struct tl_why why = {0};
    const bool valid = read_account(page, &account, number);

    if (valid && tl_json_get_bool(tl_portal_debt(page), "may_prompt"))
        status = tl_online_authorize(page->ws, &request, &account, &terms, sink, &why);
    if (status == TL_OK) {
        struct tl_json *facts =
            TL_OBJECT(TL_STR("authorization", terms.text), TL_BOOL("savings", account.savings),
                      TL_STR("routing", account.routing), TL_BOOL("whole", !request.alone),
                      TL_STR("account_end", number + strlen(number) - SHOWN_DIGITS));

        tl_portal_done(page, (struct tl_deed){.kind = "autopay",
                                              .result = tl_sink_tree_value(sink),
                                              .facts = facts});
        tl_json_free(facts);
    } else if (tl_status_fault(status) == TL_FAULT_ENV && !tl_agreement_is_held(status, &why)) {
        (void)tl_page_fail(page, status, &why);
    } else {
        if (valid)
            tl_page_error(page, NULL, "%s",
                          status == TL_ERR_STALE
                              ? TL_IN(page,
                                      "Your account has changed. Please read this page again.",
                                      "Su cuenta cambió. Lea esta página de nuevo.")
                              : TL_IN(page,
                                      "We cannot set this up here right now, so nothing will be "
                                      "debited under it. Please talk to a person.",
                                      "Ahora no podemos configurarlo aquí, así que no se hará "
                                      "ningún débito con esto. Hable con una persona."));
        show_bank(page);
    }
    tl_wipe(number, sizeof number);
    tl_sink_free(sink);
}

/* ---- stopping, which needs no node ---- */

static bool find_own(struct tl_page *page, struct tl_id *id)
{
    return tl_paying_is_own(page, tl_page_value(page, "debt"), id) ||
           tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
}

static void review_stop(struct tl_page *page)
{
    struct tl_id id;

    if (!find_own(page, &id))
        return;
    tl_json_set_str(page->data, "id", tl_page_value(page, "debt"));
    tl_page_show(page, "cards/stop",
                 TL_IN(page, "Stop automatic payments?", "¿Suspender los pagos automáticos?"));
}

static void confirm_stop(struct tl_page *page, const struct tl_id *id,
                         const struct tl_autopay_stopped *stopped)
{
    struct tl_json *result = tl_json_object();
    struct tl_json *facts = tl_json_object();

    if (stopped->leaf != 0)
        tl_json_set_int(result, "leaf", (int64_t)stopped->leaf);
    tl_json_set_bool(facts, "in_flight", stopped->in_flight);
    tl_portal_done(
        page,
        (struct tl_deed){.kind = "autopay_stop", .case_id = *id, .result = result, .facts = facts});
    tl_json_free(result);
    tl_json_free(facts);
}

static void stop(struct tl_page *page)
{
    struct tl_autopay_stopped stopped;
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_id id;

    if (!find_own(page, &id))
        return;
    status = tl_autopay_stop(page->ws, &id, tl_page_ref(page), &stopped, &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (!stopped.recorded)
        tl_page_show(page, "cards/stopping",
                     TL_IN(page, "We have your request", "Recibimos su solicitud"));
    else if (!stopped.was_on)
        tl_page_go(page, "/debts/%s/autopay", tl_page_value(page, "debt"));
    else
        confirm_stop(page, &id, &stopped);
}

const struct tl_page_route tl_autopay_routes[] = {
    {"GET", "/debts/{debt}/autopay", show, 0, 0},
    {"POST", "/debts/{debt}/autopay", start, 0, 0},
    {"GET", "/debts/{debt}/autopay/bank", show_bank, 0, 0},
    {"POST", "/debts/{debt}/autopay/bank", start_bank, 0, 0},
    {"GET", "/debts/{debt}/autopay/stop", review_stop, 0, TL_PAGE_NO_BOOK},
    {"POST", "/debts/{debt}/autopay/stop", stop, 0, TL_PAGE_NO_BOOK},
    {.method = NULL}};

/* ---- receipts ---- */

static void set_fact(struct tl_page *page, const struct tl_json *deed, const char *key)
{
    tl_json_set(page->data, key, tl_json_keep(tl_json_get(tl_json_get(deed, "facts"), key)));
}

static void show_paid(struct tl_page *page, const struct tl_json *deed)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (debt, tl_portal_debts(page)) {
        const struct tl_json *share = tl_json_get(tl_json_get(tl_json_get(deed, "facts"), "shares"),
                                                  tl_json_get_str(debt, "case"));

        if (share != NULL)
            tl_json_add(
                rows,
                TL_OBJECT(TL_TREE("for", tl_portal_debt_words(page, debt)),
                          TL_TREE("amount", tl_say_amount(share, tl_json_get(deed, "currency")))));
    }
    tl_json_set(page->data, "shares", rows);
    set_fact(page, deed, "automatic");
    set_fact(page, deed, "absorbed");
    set_fact(page, deed, "partly");
    set_fact(page, deed, "several");
    tl_page_show(page, "cards/paid", TL_IN(page, "We received your payment", "Recibimos su pago"));
}

static void show_started(struct tl_page *page, const struct tl_json *deed)
{
    const char *text = tl_json_get_chars(tl_json_get(deed, "facts"), "authorization");

    if (text != NULL)
        tl_json_set(page->data, "authorization", paragraphs_of(text));
    tl_json_share(page->data, tl_json_get(deed, "facts"), "routing account_end savings whole");
    tl_json_set_bool(page->data, "kept", text != NULL);
    tl_page_show(
        page, "cards/started",
        TL_IN(page, "You set up automatic payments", "Usted activó los pagos automáticos"));
}

static void show_stopped(struct tl_page *page, const struct tl_json *deed)
{
    set_fact(page, deed, "in_flight");
    tl_page_show(
        page, "cards/stopped",
        TL_IN(page, "You stopped automatic payments", "Usted suspendió los pagos automáticos"));
}

const struct tl_deed_kind tl_paying_kinds[] = {
    {"payment", {"Payment", "Pago"}, show_paid},
    {"autopay", {"Automatic payments set up", "Pagos automáticos activados"}, show_started},
    {"autopay_stop", {"Automatic payments stopped", "Pagos automáticos suspendidos"}, show_stopped},
    {.kind = NULL}};
