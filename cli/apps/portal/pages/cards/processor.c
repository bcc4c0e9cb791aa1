/* The way to the processor's page and back, its events, and the chore that follows up. */
#include "paying.h"

#include "base/among.h"
#include "base/moment.h"
#include "base/today.h"
#include "call/say.h"
#include "site/guest.h"
#include "web/words.h"

/* For so long the address to which a payer returns shows the receipt without a session. */
#define RECEIPT_S (INT64_C(7) * 86400)

/* ---- there ---- */

void tl_paying_leave_for(struct tl_checkout_start *out, struct tl_page *page, const char *path)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    const char *url = tl_portal_settings(page)->url;
    /* The server has checked the host. */
    const char *site = url != NULL ? url : page->ask->header(page->ask, "Host");
    const char *scheme = url != NULL ? "" : "http://";

    TL_FORMAT(out->back_url, "%s%s/pay/back/", scheme, site);
    TL_FORMAT(out->quit_url, "%s%s%s", scheme, site, path);
    out->visit = (struct tl_card_visit){.key = tl_page_ref(page),
                                        .message = who->message,
                                        .debtor = who->debtor,
                                        .language = TL_IN(page, "en", "es"),
                                        .back_url = out->back_url,
                                        .quit_url = out->quit_url};
}

void tl_paying_go(struct tl_page *page, const struct tl_card_page *hosted)
{
    tl_portal_keep_language(page);
    if (hosted->url[0] != '\0')
        tl_page_leave(page, hosted->url);
    else
        tl_page_go(page, "/pay/back/%s", hosted->id);
}

void tl_paying_fail(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    ((struct tl_guest *)page->visit->guest)->uncharged = true;
    (void)tl_page_fail(page, status, why);
}

/* ---- and back ---- */

bool tl_paying_is_own(const struct tl_page *page, const char *hex, struct tl_id *id)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);

    if (hex == NULL || strlen(hex) != (size_t)2 * TL_ID_BYTES || !tl_unhex(id->b, TL_ID_BYTES, hex))
        return false;
    return tl_id_is_among(id, who->debt, who->debts);
}

static void show_outcome(struct tl_page *page, const struct tl_json *outcome)
{
    const char *state = tl_json_get_chars(outcome, "state");
    struct tl_json *is = tl_json_object();
    const char *title = TL_IN(page, "We are waiting for confirmation", "Esperamos la confirmación");

    if (strcmp(state, "failed") == 0 || strcmp(state, "expired") == 0)
        title = TL_IN(page, "The payment did not go through", "El pago no se realizó");
    if (strcmp(state, "stopped") == 0)
        title =
            TL_IN(page, "Automatic payments are off", "Los pagos automáticos están desactivados");
    tl_json_set_bool(is, state, true);
    TL_SET(page->data, TL_TREE("is", is), TL_STR("id", tl_page_exact(page, "id")),
           TL_TREE("amount", tl_say_amount(tl_json_get(outcome, "amount_minor"),
                                           tl_json_get(outcome, "currency"))));
    tl_page_show(page, "cards/back", title);
}

/* The address is no sign-in, so the page names no person, debt, creditor or balance. */
static void show_signed_out(struct tl_page *page, const struct tl_json *outcome)
{
    const char *deed = tl_json_get_chars(outcome, "deed");
    const bool paid = tl_json_has_str(outcome, "state", "paid");
    const int64_t paid_s = tl_json_get_int(outcome, "paid_s");

    if (outcome == NULL || tl_json_get_bool(outcome, "automatic") ||
        tl_json_get_int(outcome, "made_s") + RECEIPT_S < tl_now_s()) {
        tl_page_go(page, "/?signed-out=1");
        return;
    }
    if (deed == NULL || tl_json_has_str(outcome, "state", "stopped")) {
        show_outcome(page, outcome);
        return;
    }
    tl_json_set(page->data, "number", tl_say("%.8s", deed));
    if (paid) {
        tl_json_set(
            page->data, "amount",
            tl_say_amount(tl_json_get(outcome, "amount_minor"), tl_json_get(outcome, "currency")));
        tl_json_set(page->data, "date",
                    tl_portal_day(page, tl_moment_of(paid_s, tl_local_offset_min(paid_s)).date));
    }
    tl_page_show(
        page, "cards/late",
        paid ? TL_IN(page, "We received your payment", "Recibimos su pago")
             : TL_IN(page, "You set up automatic payments", "Usted activó los pagos automáticos"));
}

/* Coming back proves nothing.  It only shows what the events have said. */
static void come_back(struct tl_page *page)
{
    struct tl_json *outcome = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_card_outcome(page->ws, tl_page_exact(page, "id"), &outcome, &why);
    const char *deed = tl_json_get_chars(outcome, "deed");
    int64_t debtor = -1;
    struct tl_id id;

    if (tl_portal_visitor(page) == NULL && (status == TL_OK || status == TL_ERR_NOT_FOUND)) {
        show_signed_out(page, outcome);
        tl_json_free(outcome);
        return;
    }
    (void)tl_json_number(tl_json_get(outcome, "debtor"), &debtor);
    if (status == TL_OK && (debtor != tl_portal_visitor(page)->debtor ||
                            !tl_paying_is_own(page, tl_json_get_chars(outcome, "case"), &id)))
        status = TL_ERR_NOT_FOUND;
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (deed != NULL)
        tl_page_go(page, "/receipts/%s", deed);
    else
        show_outcome(page, outcome);
    tl_json_free(outcome);
}

/* ---- events ---- */

/* The processor sends it again after any answer but 200. */
static void take_event(struct tl_page *page)
{
    const struct tl_processor *processor = tl_portal_settings(page)->processor;
    struct tl_why why = {0};
    const enum tl_status status =
        processor == NULL
            ? TL_ERR_NOT_FOUND
            : tl_card_event(page->ws, processor, page->ask->header(page->ask, "Stripe-Signature"),
                            page->ask->body, &why);

    if (status == TL_OK) {
        (void)fputs("ok\n", tl_page_file(page, "text/plain; charset=utf-8", "ok.txt"));
        return;
    }
    if (processor != NULL)
        tl_warning("a card event is not taken: %s", why.text);
    (void)tl_page_refuse(page,
                         processor == NULL                                      ? 404
                         : status == TL_ERR_DENIED || status == TL_ERR_ENCODING ? 400
                                                                                : 503,
                         "the event is not taken");
}

/* An outage is logged once, not every few seconds.  Only the chores' thread comes here. */
bool tl_paying_chore(struct tl_workspace *ws)
{
    static struct tl_why last;
    struct tl_why why = {0};

    if (tl_cards_follow(ws, tl_portal_running()->processor, &why) != TL_OK &&
        strcmp(why.text, last.text) != 0)
        tl_warning("card payments wait: %s", why.text);
    last = why;
    return false;
}

const struct tl_page_route tl_processor_routes[] = {
    {"GET", TL_PORTAL_BACK_PATH, come_back, 0, TL_PAGE_NO_BOOK},
    {"POST", "/events/stripe", take_event, 0,
     TL_PAGE_OPEN | TL_PAGE_ANY_ORIGIN | TL_PAGE_RAW | TL_PAGE_NO_BOOK},
    {.method = NULL}};
