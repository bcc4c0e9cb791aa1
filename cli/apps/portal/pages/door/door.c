/* The way in: a link or a typed code, and then a second fact. */
#include "base/today.h"
#include "pages/portal_areas.h"

#include "messages/stop_link.h"
#include "web/words.h"

#define MINUTE_S 60
#define HOUR_S   3600

/* ---- a typed code ---- */

static void show_start(struct tl_page *page)
{
    tl_json_set_bool(page->data, "signed_out", tl_page_value(page, "signed-out") != NULL);
    tl_page_show(page, "door/start", TL_IN(page, "Enter your code", "Escriba su código"));
}

static void take_code(struct tl_page *page)
{
    char secret[TL_DEBTOR_SECRET_TEXT];

    if (tl_debtor_secret(secret, tl_page_exact(page, "code"))) {
        tl_page_go(page, "/l/%s", secret);
        return;
    }
    tl_page_error(page, "code", "%s",
                  TL_IN(page, "A code has 16 letters and digits, without vowels, 0 or 1.",
                        "El código tiene 16 letras y números, sin vocales, 0 ni 1."));
    show_start(page);
}

/* ---- the second fact ---- */

static struct tl_json *time_left(struct tl_page *page, int64_t until_s)
{
    const int64_t left_s = until_s - tl_now_s();

    return left_s > HOUR_S
               ? tl_say_count((left_s + HOUR_S - 1) / HOUR_S, TL_IN(page, "hour", "hora"),
                              TL_IN(page, "hours", "horas"))
               : tl_say_count(left_s / MINUTE_S + (left_s < HOUR_S),
                              TL_IN(page, "minute", "minuto"), TL_IN(page, "minutes", "minutos"));
}

/* False: it has answered. */
static bool find_link(struct tl_page *page, struct tl_debtor_link *link)
{
    char secret[TL_DEBTOR_SECRET_TEXT];
    struct tl_why why = {0};
    const enum tl_status status = tl_debtor_secret(secret, tl_page_exact(page, "link"))
                                      ? tl_debtor_link_find(page->ws, secret, link, &why)
                                      : TL_ERR_NOT_FOUND;

    if (status == TL_OK) {
        tl_json_set_str(page->data, "link", secret);
        return true;
    }
    if (status != TL_ERR_NOT_FOUND)
        return tl_page_fail(page, status, &why);
    /* A text has only this link, and a restore may have lost its message. */
    if (tl_debtor_secret(secret, tl_page_exact(page, "link")) &&
        tl_stop_link_read(page->ws, secret, &(struct tl_recipient){0})) {
        tl_page_go(page, "/stop/%s", secret);
        return false;
    }
    tl_portal_slow(page);
    tl_page_error(page, "code", "%s",
                  TL_IN(page, "We do not know this link or code. Check it, and try again.",
                        "No reconocemos este enlace o código. Revíselo e inténtelo de nuevo."));
    show_start(page);
    return false;
}

static void show_question(struct tl_page *page, const struct tl_debtor_link *link)
{
    static const char *const questions[] = {"", "birth_date", "postcode", "number"};

    tl_json_set_bool(page->data, "by_letter", link->way == TL_WAY_LETTERS);
    tl_json_set_bool(page->data, "by_message", link->message[0] != '\0');
    if (link->expired || link->paused_until_s != 0) {
        tl_json_set_bool(page->data, "readdressed", link->readdressed);
        if (!link->expired)
            tl_json_set(page->data, "wait", time_left(page, link->paused_until_s));
        tl_page_show(page, "door/closed",
                     TL_IN(page, "This link does not work now", "Este enlace no funciona ahora"));
        return;
    }
    tl_json_set_bool(page->data, questions[link->question % (TL_COUNT(questions))], true);
    tl_page_show(page, "door/question", TL_IN(page, "Confirm it’s you", "Confirme que es usted"));
}

static void show_link(struct tl_page *page)
{
    struct tl_debtor_link link;

    if (find_link(page, &link))
        show_question(page, &link);
}

/* NULL: no date was typed, or one that does not exist. */
static const char *birth_date(struct tl_page *page, char out[11])
{
    const int64_t year = tl_page_number(page, "year", 0);
    const int64_t month = tl_page_number(page, "month", 0);
    const int64_t day = tl_page_number(page, "day", 0);
    int32_t date;

    if (year < 1900 || year > 2199 || month < 1 || month > 12 || day < 1 || day > 31)
        return NULL;
    TL_FORMAT_INTO(out, 11, "%04d-%02d-%02d", (int)year, (int)month, (int)day);
    return tl_date_parse(tl_bytes_str(out), &date) ? out : NULL;
}

static void explain(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    struct tl_debtor_link link;

    if (status == TL_ERR_DENIED) {
        tl_portal_slow(page);
        tl_page_error(page, "fact", "%s",
                      TL_IN(page, "That does not match our records. Check it, and try again.",
                            "No coincide con nuestros registros. Revíselo e inténtelo de nuevo."));
    } else if (status != TL_ERR_LIMIT && status != TL_ERR_EXPIRED) {
        tl_page_error_of(page, status, why);
    }
    if (!find_link(page, &link))
        return;
    /* A link also ends when the debt has left this member. */
    tl_json_set_bool(page->data, "gone", status == TL_ERR_EXPIRED && !link.expired);
    link.expired = status == TL_ERR_EXPIRED;
    show_question(page, &link);
}

static void take_answer(struct tl_page *page)
{
    struct tl_debtor_answer answer = {.secret = tl_page_exact(page, "link"),
                                      .code = tl_page_value(page, "code")};
    char session[TL_DEBTOR_SESSION];
    char date[11];
    struct tl_debtor_link link;
    struct tl_why why = {0};
    enum tl_status status;

    if (!find_link(page, &link))
        return;
    answer.fact = link.question == TL_QUESTION_BIRTH_DATE ? birth_date(page, date)
                                                          : tl_page_value(page, "fact");
    if (answer.fact == NULL && answer.code == NULL) {
        tl_page_error(page, "fact", "%s",
                      link.question == TL_QUESTION_BIRTH_DATE
                          ? TL_IN(page, "Enter a date in numbers, with four digits for the year.",
                                  "Escriba una fecha con números, y el año con cuatro cifras.")
                          : TL_IN(page, "Enter your answer.", "Escriba su respuesta."));
        show_question(page, &link);
        return;
    }
    status = tl_debtor_sign_in(page->ws, &answer, session, &why);
    if (status != TL_OK) {
        explain(page, status, &why);
        return;
    }
    tl_page_sign_in(page, session);
    tl_wipe(session, sizeof session);
    tl_ask_go_on(page, &link);
}

/* ---- the way out, and pages for everybody ---- */

static void sign_out(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_page_session(page) != NULL
                                      ? tl_debtor_sign_out(page->ws, tl_page_session(page), &why)
                                      : TL_OK;

    tl_page_sign_out(page);
    if (tl_page_is_ok(page, status, &why))
        tl_page_go(page, "/?signed-out=1");
}

static void show_rights(struct tl_page *page)
{
    tl_page_show(page, "door/rights", TL_IN(page, "Your rights", "Sus derechos"));
}

static void show_privacy(struct tl_page *page)
{
    tl_page_show(page, "door/privacy", TL_IN(page, "Privacy", "Privacidad"));
}

const struct tl_page_route tl_door_routes[] = {
    {"GET", "/", show_start, 0, TL_PAGE_OPEN},
    {"POST", "/", take_code, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"GET", "/l/{link}", show_link, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"POST", "/l/{link}", take_answer, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"POST", "/sign-out", sign_out, 0, TL_PAGE_OPEN},
    {"GET", "/rights", show_rights, 0, 0},
    {"GET", "/privacy", show_privacy, 0, 0},
    {.method = NULL}};
