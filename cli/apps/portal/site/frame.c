/* Chooses the language, and gathers what surrounds each of the debtor's pages. */
#include "guest.h"

#include "base/draft.h"
#include "records/messages.h"
#include "web/words.h"

#include "base/mem.h"

#include <strings.h>

#define LANGUAGE_COOKIE "portal_language"

/* ---- the language ---- */

static bool language_named(const char *text, unsigned *out)
{
    for (unsigned i = 0; text != NULL && i < TL_PORTAL_LANGUAGES; i++) {
        if (strncasecmp(text, tl_portal_languages[i], 2) == 0 && strchr("-,;", text[2]) != NULL) {
            *out = i;
            return true;
        }
    }
    return false;
}

void tl_portal_keep_language(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    TL_FORMAT(visit->set_cookie[1], LANGUAGE_COOKIE "=%s; Path=/; HttpOnly; SameSite=Lax",
              tl_portal_languages[visit->language]);
}

void tl_portal_choose_language(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    const struct tl_guest *guest = visit->guest;
    const char *asked = tl_json_chars(tl_json_at(tl_json_get(visit->target.query, "lang"), 0));
    char cookie[3] = "";

    tl_visit_cookie(page, LANGUAGE_COOKIE, cookie, sizeof cookie);
    if (language_named(asked, &visit->language))
        tl_portal_keep_language(page);
    else if (!language_named(cookie, &visit->language) &&
             !language_named(guest != NULL ? guest->language : NULL, &visit->language) &&
             !language_named(page->ask->header(page->ask, "Accept-Language"), &visit->language))
        visit->language = tl_portal_settings(page)->language;
}

/* The same page, or else the first.  A review of a form has no address of its own. */
static struct tl_json *link_to_other_language(struct tl_page *page)
{
    const char *other = TL_IN(page, "es", "en");
    const char *target = page->ask->target;
    const char *last = strstr(target, "lang=");
    const int len =
        (int)(last != NULL && last > target ? (size_t)(last - target) - 1u : strlen(target));

    if (tl_visit_route(page->visit, "GET") == NULL || target[0] != '/' || target[1] == '/' ||
        target[1] == '\\')
        return tl_say("/%s?lang=%s", page->visit->signed_in ? "account" : "", other);
    return tl_say("%.*s%clang=%s", len, target,
                  memchr(target, '?', (size_t)len) != NULL ? '&' : '?', other);
}

/* ---- the layout ---- */

static const char *setting_or(const char *setting, const struct tl_guest *guest, const char *key)
{
    return setting != NULL || guest == NULL ? setting : tl_json_get_chars(guest->letterhead, key);
}

static struct tl_json *on_one_line(const char *lines)
{
    struct tl_draft draft = {0};
    struct tl_json *text;

    for (const char *at = lines; *at != '\0'; at++)
        tl_draft_put(&draft, *at == '\n' && at[1] != '\0' ? ", " : at,
                     *at != '\n'     ? 1u
                     : at[1] != '\0' ? 2u
                                     : 0u);
    text = tl_json_str(draft.text != NULL ? draft.text : "");
    tl_mem_free(draft.text);
    return text;
}

const char *tl_portal_firm_name(const struct tl_page *page)
{
    const char *name = setting_or(tl_portal_settings(page)->name, page->visit->guest, "name");

    return name != NULL ? name : page->visit->web->member;
}

static struct tl_json *firm_of(struct tl_page *page)
{
    const struct tl_portal_settings *settings = tl_portal_settings(page);
    const char *address = setting_or(settings->address, page->visit->guest, "address");
    const char *phone = setting_or(settings->phone, page->visit->guest, "phone");
    struct tl_json *firm = TL_OBJECT(TL_STR("name", tl_portal_firm_name(page)));
    char dialable[TL_PHONE_TEXT];

    if (address != NULL)
        tl_json_set(firm, "address", on_one_line(address));
    tl_json_set_given(firm, "phone", phone);
    if (phone != NULL && tl_phone_dialable(dialable, phone))
        tl_json_set(firm, "dial", tl_say("tel:%s", dialable));
    if (settings->hours[page->visit->language] != NULL)
        tl_json_set_str(firm, "hours", settings->hours[page->visit->language]);
    return firm;
}

/* Each paragraph once, however many debts have it. */
static struct tl_json *state_words_of(const struct tl_page *page, const struct tl_json *debts)
{
    struct tl_json *paragraphs = tl_json_array();
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (debt, debts) {
        const char *text =
            tl_json_get_str(tl_json_get(debt, "state_words"), TL_IN(page, "en", "es"));

        while (*text != '\0') {
            const size_t len = strcspn(text, "\n");
            struct tl_json *paragraph = tl_json_text(tl_bytes(text, len));

            if (tl_json_get(seen, tl_json_chars(paragraph)) == NULL)
                tl_json_add(paragraphs, tl_json_keep(paragraph));
            tl_json_set(seen, tl_json_chars(paragraph), paragraph);
            text += len + strspn(text + len, "\n");
        }
    }
    tl_json_free(seen);
    return paragraphs;
}

void tl_portal_layout(struct tl_page *page, struct tl_json *layout)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const struct tl_guest *guest = page->visit->guest;

    if (guest != NULL && guest->brand_mark != 0)
        tl_json_set_int(layout, "brand", guest->brand_mark);
    tl_json_set(layout, "firm", firm_of(page));
    tl_json_set(layout, "other_language", link_to_other_language(page));
    tl_json_set_bool(layout, "signed_in", page->visit->signed_in);
    tl_json_set(layout, "state_words", state_words_of(page, debts));
    /* Before the second fact, the page must not tell a stranger that there is a debt. */
    TL_EACH_ITEM (debt, debts)
        tl_json_set(layout, "collector", tl_json_keep(tl_json_get(debt, "collector")));
}

/* ---- refusals ---- */

struct tl_excuse tl_portal_excuse(struct tl_page *page, unsigned code)
{
    static const struct {
        unsigned code;
        struct tl_excuse in[TL_PORTAL_LANGUAGES];
    } excuses[] = {
        {401,
         {{"You were signed out",
           "Nothing was saved. Open the link in our message again, and then repeat this step."},
          {"Su sesión terminó", "No se guardó nada. Abra de nuevo el enlace de nuestro mensaje y "
                                "repita este paso."}}},
        {404,
         {{"Page not found", "This page does not exist. Check the address."},
          {"Página no encontrada", "Esta página no existe. Revise la dirección."}}},
        {413,
         {{"Too large", "Nothing was saved. Your files can have 20 MB together. If they are "
                        "smaller, sign in again."},
          {"Demasiado grande", "No se guardó nada. Sus archivos pueden sumar 20 MB. Si son más "
                               "pequeños, vuelva a entrar."}}},
        {429,
         {{"Too many attempts", "Too many links or answers from your network were wrong. Wait a "
                                "minute, and try again."},
          {"Demasiados intentos", "Hubo demasiados enlaces o respuestas incorrectos desde su red. "
                                  "Espere un minuto e inténtelo de nuevo."}}},
        {503,
         {{"Please try again soon",
           "We cannot reach our records right now, so we cannot confirm anything. Reload this page "
           "in a few minutes. Nothing is recorded twice."},
          {"Inténtelo de nuevo pronto",
           "No podemos consultar nuestros registros ahora, así que no podemos confirmar nada. "
           "Vuelva a cargar esta página en unos minutos. Nada se registra dos veces."}}},
        {0,
         {{"That did not work", "We could not do this here. Go back and try again, or contact us."},
          {"No se pudo completar",
           "No pudimos hacerlo aquí. Regrese e inténtelo de nuevo, o comuníquese con nosotros."}}}};
    static const struct tl_excuse uncharged[TL_PORTAL_LANGUAGES] = {
        {"Your card was not charged",
         "We could not open our payment processor's page. Go back and try again in a few minutes, "
         "or contact us to pay in another way."},
        {"No se hizo ningún cobro a su tarjeta",
         "No pudimos abrir la página de nuestro procesador de pagos. Regrese e inténtelo de nuevo "
         "en unos minutos, o comuníquese con nosotros para pagar de otra manera."}};
    const struct tl_guest *guest = page->visit->guest;
    size_t at = 0;

    if (guest != NULL && guest->uncharged)
        return uncharged[page->visit->language];
    /* The request may have failed before the gate saw it. */
    if (guest == NULL)
        tl_portal_choose_language(page);
    while (excuses[at].code != 0 && excuses[at].code != code)
        at++;
    return excuses[at].in[page->visit->language];
}
