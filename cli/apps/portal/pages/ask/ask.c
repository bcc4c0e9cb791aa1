/* The conversation with the assistant, and with staff. */
#include "pages/portal_areas.h"

#include "base/money_text.h"
#include "site/portal_page.h"
#include "workspace/inside.h"

#include "tl/assistant.h"

#define REQUESTS_SHOWN 20u

/* ---- what to do next ---- */

static const struct next {
    const char *to;
    const char *before; /* the case's id, if there is an `after` */
    const char *after;
    bool prompts;
    const char *words[TL_PORTAL_LANGUAGES];
} nexts[] = {
    {"pay", "/pay?debt=", "", true, {"Make a payment", "Hacer un pago"}},
    {"plan", "/debts/", "/plan", true, {"Choose an offer", "Elegir una opción"}},
    {"one_plan", "/plan", NULL, true, {"Choose one plan for all", "Elegir un solo plan"}},
    {"statement", "/statement", NULL, false, {"See your statement", "Ver su estado de cuenta"}},
    {"arranged", "/debts/", "/plan", true, {"See your payments", "Ver sus pagos"}},
    {"promise", "/debts/", "/promise", true, {"Confirm your promise", "Confirmar su promesa"}},
    {"own_plan", "/debts/", "/plan/own", true, {"Review your plan", "Revisar su plan"}},
    {"settlement",
     "/debts/",
     "/plan/review",
     true,
     {"Review your settlement", "Revisar su acuerdo"}},
    {"autopay",
     "/debts/",
     "/autopay",
     true,
     {"Set up automatic payments", "Configurar pagos automáticos"}},
    {"budget", "/debts/", "/budget", true, {"See what you can afford", "Ver cuánto puede pagar"}},
    {"balance", "/debts/", "/history", false, {"See how it adds up", "Ver el desglose"}},
    {"dispute", "/debts/", "/dispute", false, {"Add details or files", "Agregar datos o archivos"}},
    {"pause", "/pause", NULL, false, {"Ask for a pause", "Pedir una pausa"}},
    {"contact",
     "/contact",
     NULL,
     false,
     {"Change or stop contact", "Cambiar o detener el contacto"}},
    {"lawyer", "/tell/lawyer", NULL, false, {"Tell us about your lawyer", "Indicar su abogado"}},
    {"bankruptcy",
     "/tell/bankruptcy",
     NULL,
     false,
     {"Report a bankruptcy", "Informar una bancarrota"}},
    {"death", "/tell/death", NULL, false, {"Report a death", "Informar un fallecimiento"}},
    {"identity_theft",
     "/tell/identity-theft",
     NULL,
     false,
     {"Report identity theft", "Informar un robo de identidad"}},
    {"military",
     "/tell/military",
     NULL,
     false,
     {"Report military service", "Informar su servicio militar"}},
    {"complain", "/complain", NULL, false, {"Make a complaint", "Presentar una queja"}}};

/* The debt may have changed since the answer. */
static bool may_prompt(const struct tl_json *debts, const char *case_id)
{
    TL_EACH_ITEM (debt, debts)
        if ((case_id[0] == '\0' || strcmp(tl_json_get_str(debt, "case"), case_id) == 0) &&
            tl_json_get_bool(debt, "may_prompt") && !tl_json_get_bool(debt, "paused"))
            return true;
    return false;
}

static struct tl_json *path_of(const struct next *next, const struct tl_json *link)
{
    const char *case_id = tl_json_get_str(link, "case");
    const char *day = tl_json_get_chars(link, "day");
    char amount[TL_MONEY_TEXT];
    int64_t currency = 0;
    int64_t minor = 0;
    char turn[12];

    if (next->after == NULL || case_id[0] == '\0')
        return tl_json_str(next->after == NULL ? next->before : "/account");
    TL_TEXT(path, "%s%.32s%s", next->before, case_id, next->after);
    if (strcmp(next->to, "settlement") == 0)
        return TL_LINK(path, "plan", "settle", "date", day);
    if (strcmp(next->to, "promise") != 0 && strcmp(next->to, "own_plan") != 0)
        return tl_json_str(path);
    (void)tl_json_number(tl_json_get(link, "currency"), &currency);
    (void)tl_json_number(tl_json_get(link, "amount_minor"), &minor);
    (void)tl_money_text(amount, minor, currency, TL_MONEY_PLAIN);
    TL_FORMAT(turn, "%d", (int)tl_json_get_int(link, "turn"));
    if (strcmp(next->to, "own_plan") == 0)
        return TL_LINK(path, "turn", turn, "amount", amount, "every",
                       tl_json_get_str(link, "every"), "date", day, "down",
                       tl_json_get_chars(link, "down"), "then", tl_json_get_chars(link, "then"),
                       "second", tl_json_get_chars(link, "second"));
    return TL_LINK(path, "amount", minor > 0 ? amount : NULL, "date", day, "review",
                   minor > 0 && day != NULL ? "yes" : NULL);
}

void tl_ask_go_on(struct tl_page *page, const struct tl_debtor_link *link)
{
    struct tl_json *step = tl_assistant_step_of(page->ws, link);
    struct tl_json *path = NULL;

    for (size_t i = 0; i < TL_COUNT(nexts); i++)
        if (tl_json_has_str(step, "to", nexts[i].to))
            path = path_of(&nexts[i], step);
    tl_page_go(page, "%s", path != NULL ? tl_json_chars(path) : "/account");
    tl_json_free(path);
    tl_json_free(step);
}

static struct tl_json *buttons_of(bool spanish, const struct tl_json *links,
                                  const struct tl_json *debts)
{
    struct tl_json *buttons = tl_json_array();

    TL_EACH_ITEM (link, links) {
        for (const struct next *next = nexts; next < nexts + TL_COUNT(nexts); next++) {
            if (strcmp(next->to, tl_json_get_str(link, "to")) != 0 ||
                (next->prompts && !may_prompt(debts, tl_json_get_str(link, "case"))))
                continue;
            tl_json_add(buttons, TL_OBJECT(TL_TREE("path", path_of(next, link)),
                                           TL_STR("words", next->words[spanish])));
        }
    }
    return buttons;
}

/* ---- what the assistant only guessed ---- */

static const struct {
    const char *intent;
    const char *words[TL_PORTAL_LANGUAGES];
} questions[] = {
    {"death",
     {"Are you telling us that the person on this account has died?",
      "¿Nos informa que la persona de esta cuenta falleció?"}},
    {"bankruptcy",
     {"Have you filed for bankruptcy, or are you filing?",
      "¿Se declaró en bancarrota o está en ese trámite?"}},
    {"attorney",
     {"Does a lawyer represent you for this debt?", "¿Tiene un abogado para esta deuda?"}},
    {"identity_theft",
     {"Did someone else open or use this account in your name?",
      "¿Otra persona abrió o usó esta cuenta a su nombre?"}},
    {"military",
     {"Are you or your spouse on active military duty?",
      "¿Usted o su cónyuge está en servicio militar activo?"}},
    {"cease",
     {"Do you want us to stop all contact?", "¿Quiere que dejemos de comunicarnos con usted?"}},
    {"refuse",
     {"Are you telling us that you refuse to pay?", "¿Nos informa que se niega a pagar?"}},
    {"dispute", {"Did you want to dispute this?", "¿Quería disputar esta deuda?"}},
    {"proof",
     {"Did you want to dispute this and ask for proof?",
      "¿Quería disputar esta deuda y pedir pruebas?"}},
    {"wrong_person",
     {"Did our message reach the wrong person?",
      "¿Nuestro mensaje llegó a la persona equivocada?"}},
    {"stop_autopay",
     {"Do you want us to stop your automatic payments?",
      "¿Quiere que detengamos sus pagos automáticos?"}},
    {"stop",
     {"Do you want us to stop messages to the address or number where you got this link?",
      "¿Quiere que dejemos de escribir a la dirección o al número donde recibió este enlace?"}}};

static struct tl_json *question_of(bool spanish, const struct tl_json *turn)
{
    for (size_t i = 0; i < TL_COUNT(questions); i++) {
        if (!tl_json_has_str(turn, "asks", questions[i].intent))
            continue;
        return TL_OBJECT(TL_STR("id", tl_json_get_str(turn, "id")),
                         TL_STR("intent", questions[i].intent),
                         TL_STR("words", questions[i].words[spanish]));
    }
    return NULL;
}

/* ---- the conversation ---- */

/* An answer's question and buttons are in its language, which is the writer's. */
static bool is_spanish(const struct tl_page *page, const struct tl_json *turn)
{
    return tl_json_get(turn, "language") != NULL ? tl_json_has_str(turn, "language", "es")
                                                 : tl_portal_is_spanish(page);
}

static struct tl_json *turn_of(struct tl_page *page, const struct tl_json *from)
{
    struct tl_json *turn = tl_json_object();
    const char *text = tl_json_get_str(from, "text");
    size_t len = strlen(text);

    while (len > 0 && text[len - 1u] == '\n')
        len--;
    tl_json_set_bool(turn, tl_json_get_str(from, "by"), true);
    TL_SET(turn, TL_BYTES("text", tl_bytes(text, len)), TL_SHARED("language", from),
           TL_BOOL("safety", tl_json_get_bool(from, "safety")),
           TL_TREE("answer_by", tl_portal_date(page, tl_json_get(from, "answer_by"))));
    TL_SET(turn, TL_TREE("question", question_of(is_spanish(page, from), from)),
           TL_STR("yes", is_spanish(page, from) ? "Sí" : "Yes"),
           TL_BOOL("declined", tl_json_get_bool(from, "declined")));
    return turn;
}

static void set_turns(struct tl_page *page, const struct tl_json *said, const struct tl_json *debts)
{
    const size_t count = tl_json_count(said);
    struct tl_json *turns = tl_json_array();
    size_t latest = 0;

    for (size_t i = 0; i < count; i++)
        latest = strcmp(tl_json_get_str(tl_json_at(said, i), "by"), "debtor") == 0 ? i : latest;
    for (size_t i = 0; i < count; i++) {
        const struct tl_json *from = tl_json_at(said, i);
        const struct tl_json *next = tl_json_at(said, i + 1u);
        struct tl_json *turn = turn_of(page, from);

        tl_json_set_bool(turn, "latest", i == latest);
        /* The assistant's answer gives the day itself, or must not speak of one. */
        TL_SET(
            turn, TL_BOOL("waits", strcmp(tl_json_get_str(next, "by"), "assistant") != 0),
            TL_TREE("buttons", buttons_of(is_spanish(page, from),
                                          next == NULL ? tl_json_get(from, "links") : NULL, debts)),
            TL_BOOL("confirms", next == NULL && tl_json_get_bool(from, "confirms") &&
                                    tl_json_get(from, "asks") == NULL));
        tl_json_add(turns, turn);
    }
    TL_SET(page->data,
           TL_TREE("after", tl_json_keep(tl_json_get(tl_json_at(said, latest), "turn"))),
           TL_TREE("turns", turns), TL_BOOL("has_turns", count > 0));
}

static void show_talk(struct tl_page *page)
{
    struct tl_json *said = NULL;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_conversation(page->ws, tl_portal_visitor(page), REQUESTS_SHOWN, &said, &why);

    if (!tl_page_is_ok(page, status, &why))
        return;
    set_turns(page, said, tl_portal_debts(page));
    if (tl_json_count(tl_portal_debts(page)) == 1)
        tl_json_set(page->data, "debt",
                    tl_portal_debt_words(page, tl_json_at(tl_portal_debts(page), 0)));
    tl_page_show(page, "ask/talk", TL_IN(page, "Ask a question", "Haga una pregunta"));
    tl_json_free(said);
}

static void explain(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    if (status == TL_ERR_FULL)
        tl_page_error(page, NULL, "%s",
                      TL_IN(page,
                            "We did not take this message, because you have sent many today. "
                            "Please use the menu below, or call us.",
                            "No recibimos este mensaje porque hoy ya envió muchos. Use el menú de "
                            "abajo o llámenos."));
    else if (status == TL_ERR_USAGE)
        tl_page_error(page, "message", "%s",
                      TL_IN(page, "Write your message, in at most 2,000 characters.",
                            "Escriba su mensaje, con un máximo de 2,000 caracteres."));
    else if (status == TL_ERR_NOT_FOUND && tl_page_exact(page, "intent")[0] != '\0')
        tl_page_error(page, NULL, "%s",
                      TL_IN(page, "That question is no longer open. You can write to us below.",
                            "Esa pregunta ya no está abierta. Puede escribirnos abajo."));
    else
        tl_page_error_of(page, status, why);
}

static struct tl_question asked_on(struct tl_page *page)
{
    const struct tl_portal_settings *settings = tl_portal_settings(page);
    const size_t language = tl_portal_is_spanish(page);

    return (struct tl_question){.who = tl_portal_visitor(page),
                                .key = tl_page_ref(page),
                                .text = tl_page_value(page, "message"),
                                .language = tl_portal_languages[language],
                                .after = tl_page_value(page, "after"),
                                .name = settings->name,
                                .phone = settings->phone,
                                .hours = settings->hours[language]};
}

static void show_outcome(struct tl_page *page, enum tl_status status, struct tl_why *why)
{
    if (status != TL_OK)
        explain(page, status, why);
    if (status == TL_OK && tl_workspace_reach(page->ws, why) == TL_OK)
        tl_page_go(page, "/ask#latest");
    else
        show_talk(page);
}

/* A message may be urgent, so it is taken and answered while the node is down too. */
static void ask(struct tl_page *page)
{
    const struct tl_question question = asked_on(page);
    struct tl_why why = {0};

    show_outcome(page, tl_assistant_ask(page->ws, &question, &why), &why);
}

static void confirm(struct tl_page *page)
{
    const struct tl_question question = asked_on(page);
    const struct tl_confirmation verdict = {.id = tl_page_exact(page, "reply"),
                                            .intent = tl_page_exact(page, "intent"),
                                            .yes =
                                                strcmp(tl_page_exact(page, "answer"), "yes") == 0};
    struct tl_why why = {0};

    show_outcome(page, tl_assistant_confirm(page->ws, &question, &verdict, &why), &why);
}

const struct tl_page_route tl_ask_routes[] = {{"GET", "/ask", show_talk, 0, 0},
                                              {"POST", "/ask", ask, 0, TL_PAGE_NO_BOOK},
                                              {"POST", "/ask/confirm", confirm, 0, TL_PAGE_NO_BOOK},
                                              {.method = NULL}};

const struct tl_deed_kind tl_ask_deeds[] = {
    {"dispute_message", {"Your dispute, by message", "Su disputa, por mensaje"}, NULL},
    {"creditor_message",
     {"Your request for the original creditor, by message",
      "Su solicitud del acreedor original, por mensaje"},
     NULL},
    {.kind = NULL}};
