#include "phrases.h"

#include "base/ascii.h"
#include "base/draft.h"

#include "base/mem.h"
#include "tl/entry.h"

#include <strings.h>

/* Any message may be the first that a consumer gets, so each has the statement of 12 CFR
 * 1006.18(e)(1), which includes that of (e)(2).  The rights are those of 1006.34(c)(3), the prompts
 * those of (c)(4), and the ways to stop those of 1006.6(e) and 47 CFR 64.1200(b)(3).
 * Spanish for text messages avoids letters outside GSM 03.38, which would double their price. */
const struct tl_phrases tl_phrases[] = {
    [TL_ENGLISH] =
        {
            .collector = "{1} is a debt collector. We are trying to collect a debt that you owe to"
                         " {2}. We will use any information you give us to help collect the debt.",
            .collector_paid = "{1} is a debt collector.",
            .collector_short = "{1} is a debt collector trying to collect a debt. Any information"
                               " obtained will be used for that purpose.",
            .rights = {"Call or write to us by {1}, to dispute all or part of the debt. If you do"
                       " not, we will assume that the debt is valid.",
                       "If you write to us by {1}, to dispute all or part of the debt, we must stop"
                       " collecting what you dispute until we send you verification of the debt or"
                       " a copy of a judgment.",
                       "If you write to us by {1}, to ask for the name and address of the original"
                       " creditor, we must stop collecting until we send you that name and address,"
                       " if different from the current creditor.",
                       "Learn more about your rights in debt collection at"
                       " www.cfpb.gov/debt-collection."},
            .respond = "How do you want to respond?",
            .check = "Check all that apply:",
            .prompts = {"I want to dispute the debt because I think:", "This is not my debt.",
                        "The amount is wrong.",
                        "Other (please describe on reverse or attach additional information).",
                        "I want you to send me the name and address of the original creditor."},
            .enclosed = "I enclosed this amount:",
            .payable = "Make your check payable to {1}. Include the reference {2}.",
            .mail_to = "Mail this form to:",
            .stop_email = "To stop our emails to this address, reply with the word STOP.",
            .stop_email_address =
                "To stop our emails to this address, reply with the word STOP, or send it to {1}.",
            .stop_email_url =
                "To stop our emails to this address, reply with the word STOP, or go to {1}",
            .stop_text = "Reply STOP to opt out.",
            .stop_call = "To stop these calls, press 9.",
            .stop_push = "Tap to read it, or to stop these notifications.",
            .caller = "Hello, this is {1}.",
            .call_back = " Please call {1} at {2}.",
            .again = " Again, that number is {1}.",
            .and_word = " and ",
            .months = {"January", "February", "March", "April", "May", "June", "July", "August",
                       "September", "October", "November", "December"},
        },
    [TL_SPANISH] =
        {
            .collector = "{1} es un cobrador de deudas. Estamos tratando de cobrar una deuda que"
                         " usted le debe a {2}. Usaremos cualquier información que nos dé para"
                         " ayudar a cobrar la deuda.",
            .collector_paid = "{1} es un cobrador de deudas.",
            .collector_short = "{1} es un cobrador de deudas que intenta cobrar una deuda. Todo"
                               " dato obtenido se va a usar para ese fin.",
            .rights = {"Llámenos o escríbanos a más tardar el {1} para disputar toda la deuda o una"
                       " parte. Si no lo hace, supondremos que la deuda es válida.",
                       "Si nos escribe a más tardar el {1} para disputar toda la deuda o una parte,"
                       " debemos dejar de cobrar lo que usted dispute hasta que le enviemos la"
                       " verificación de la deuda o la copia de una sentencia.",
                       "Si nos escribe a más tardar el {1} para pedir el nombre y la dirección del"
                       " acreedor original, debemos dejar de cobrar hasta que le enviemos ese"
                       " nombre y esa dirección, si es distinto del acreedor actual.",
                       "Conozca más sobre sus derechos en el cobro de deudas en"
                       " www.cfpb.gov/debt-collection."},
            .respond = "¿Cómo desea responder?",
            .check = "Marque todo lo que corresponda:",
            .prompts = {"Quiero disputar la deuda porque creo que:", "Esta deuda no es mía.",
                        "El monto es incorrecto.",
                        "Otro motivo (descríbalo al reverso o adjunte más información).",
                        "Quiero que me envíen el nombre y la dirección del acreedor original."},
            .enclosed = "Adjunto este monto:",
            .payable = "Haga su pago a nombre de {1}. Incluya la referencia {2}.",
            .mail_to = "Envíe este formulario a:",
            .stop_email = "Para no recibir más correos nuestros en esta dirección, responda con la"
                          " palabra STOP.",
            .stop_email_address = "Para no recibir más correos nuestros en esta dirección, responda"
                                  " con la palabra STOP o envíela a {1}.",
            .stop_email_url = "Para no recibir más correos nuestros en esta dirección, responda con"
                              " la palabra STOP o visite {1}",
            .stop_text = "Responda STOP para no recibir mensajes.",
            .stop_call = "Para no recibir más llamadas, oprima el 9.",
            .stop_push = "Toque para leerlo, o para no recibir estas notificaciones.",
            .caller = "Hola, le llamamos de {1}.",
            .call_back = " Por favor, llame a {1} al {2}.",
            .again = " De nuevo, el número es {1}.",
            .and_word = " y ",
            .months = {"enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto",
                       "septiembre", "octubre", "noviembre", "diciembre"},
        },
};

struct tl_json *tl_phrase(const char *form, const char *one, const char *two)
{
    struct tl_draft draft = {0};
    struct tl_json *phrase;

    for (const char *blank = strchr(form, '{'); blank != NULL; blank = strchr(form, '{')) {
        tl_draft_put(&draft, form, (size_t)(blank - form));
        tl_draft_add(&draft, blank[1] == '1' ? one : two);
        form = blank + 3;
        /* "Acme Inc." ends its sentence. */
        form += *form == '.' && draft.len > 0 && draft.text[draft.len - 1u] == '.';
    }
    tl_draft_add(&draft, form);
    phrase = tl_json_str(draft.text);
    tl_mem_free(draft.text);
    return phrase;
}

char *tl_voicemail(enum tl_language language, const char *business, const char *person,
                   const char *phone)
{
    const struct tl_phrases *p = &tl_phrases[language];
    struct tl_json *parts[] = {tl_phrase(p->caller, business, ""),
                               tl_phrase(p->call_back, person, phone),
                               tl_phrase(p->again, phone, "")};
    struct tl_draft words = {0};

    for (size_t i = 0; i < TL_COUNT(parts); i++) {
        tl_draft_add(&words, tl_json_chars(parts[i]));
        tl_json_free(parts[i]);
    }
    return tl_draft_take(&words);
}

bool tl_date_words(char out[TL_DATE_WORDS], const char *date, enum tl_language language, bool brief)
{
    const int letters = brief ? 3 : 12;
    const char *of = brief ? " " : " de ";
    const char *month;
    struct tl_civil civil;
    int32_t day;

    if (!tl_date_parse(tl_bytes_str(date), &day))
        return false;
    civil = tl_date_to_civil(day);
    month = tl_phrases[language].months[civil.month - 1];
    if (language == TL_SPANISH)
        TL_FORMAT_INTO(out, TL_DATE_WORDS, "%d%s%.*s%s%d", (int)civil.day, of, letters, month, of,
                       (int)civil.year);
    else
        TL_FORMAT_INTO(out, TL_DATE_WORDS, "%.*s %d, %d", letters, month, (int)civil.day,
                       (int)civil.year);
    return true;
}

static const char *find_stem(const char *text, const char *const *stems)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (at > text && tl_is_letter((uint8_t)at[-1]))
            continue;
        for (const char *const *stem = stems; *stem != NULL; stem++)
            if (strncasecmp(at, *stem, strlen(*stem)) == 0)
                return *stem;
    }
    return NULL;
}

bool tl_name_reveals_collector(const char *name)
{
    static const char *const stems[] = {
        "collect",   "debt",     "recovery", "recoveries", "receivable", "arrears", "delinquen",
        "repossess", "cobranza", "cobro",    "cobrador",   "deuda",      NULL};

    return find_stem(name, stems) != NULL;
}

const char *tl_word_of_debt(const char *text)
{
    static const char *const stems[] = {
        "collect",  "debt",     "owe",      "owing",    "pay",     "unpaid",   "overdue",
        "past due", "delinq",   "balance",  "creditor", "invoice", "cobranza", "cobro",
        "cobrar",   "cobrador", "deuda",    "adeud",    "pago",    "pagar",    "pague",
        "vencid",   "saldo",    "acreedor", "factura",  NULL};

    return find_stem(text, stems);
}

const char *tl_word_of_suit(const char *text)
{
    static const char *const stems[] = {
        "lawsuit",    "legal action", "legal proceeding", "litigation",
        "file suit",  "file a suit",  "will sue",         "may sue",
        "to sue you", "may be sued",  "will be sued",     "to court",
        "garnish",    "acción legal", "acciones legales", "demandarl",
        NULL};

    return find_stem(text, stems);
}
