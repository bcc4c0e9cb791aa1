/* Starts and stops automatic payments, and words the receipts of this area. */
#include "paying.h"

#include "base/mem.h"
#include "pages/plans/whole.h"
#include "web/words.h"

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
        plan->debts == 0;
    tl_mem_free(plan);
    return request;
}

static void show_as(struct tl_page *page, bool anew)
{
    struct tl_autopay_request request = request_of(page);
    struct tl_why why = {0};
    struct tl_autopay now;
    char digest[TL_CARD_ID];
    enum tl_status status;
    bool starts;

    request.anew = anew && may_start(page);
    status = tl_autopay_show(page->ws, &request, &now, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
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
