/* Says what is wrong with a field, and what a debtor agrees to. */
#include "private.h"

void tl_rights_error(struct tl_page *page, const char *field)
{
    /* The fault, the field to mark, and the sentence in both languages. */
    static const char *const errors[][4] = {
        {"amount", "amount", "Enter an amount up to your balance, like 25.50, or leave it empty.",
         "Escriba una cantidad no mayor que su saldo, como 25.50, o déjelo vacío."},
        {"words", "words", "Write a few words.", "Escriba unas palabras."},
        {"evidence", NULL, "Add a file, or go back and write a few words.",
         "Agregue un archivo, o regrese y escriba unas palabras."},
        {"long", "words", "That is too long.  Please shorten it.",
         "Es demasiado largo.  Acórtelo, por favor."},
        {"lawyer", "lawyer", "Enter your lawyer’s name.", "Escriba el nombre de su abogado."},
        {"reporter", "reporter", "Enter your name.", "Escriba su nombre."},
        {"died", "died", "Enter a date that is not in the future, like 2026-03-27.",
         "Escriba una fecha que no sea futura, como 2026-03-27."},
        {"since", "since", "Check the first day.  Write it like 2026-03-27.",
         "Revise el primer día.  Escríbalo así: 2026-03-27."},
        {"until", "until", "Enter a last day after the first, like 2027-03-27.",
         "Escriba un último día posterior al primero, como 2027-03-27."},
        {"hours", "to", "Leave at least one hour between the two times.",
         "Deje al menos una hora entre las dos horas."},
        {"quiet_days", NULL, "Leave at least one day, or choose “Stop all contact” instead.",
         "Deje al menos un día, o elija “Detener todo contacto”."},
        {"street", "street", "Enter your street address.", "Escriba su calle y número."},
        {"street2", "street2", "Shorten the apartment or unit.",
         "Acorte el apartamento o la unidad."},
        {"city", "city", "Enter your city.", "Escriba su ciudad."},
        {"state", "state", "Enter a US state, like TX.", "Escriba un estado de EE. UU., como TX."},
        {"postcode", "postcode", "Enter a ZIP code of 5 digits.",
         "Escriba un código postal de 5 dígitos."},
        {"email", "email", "Enter one email address, like name@example.com.",
         "Escriba un solo correo electrónico, como nombre@example.com."},
        {"phone", "phone", "Enter a phone number with its area code.",
         "Escriba un número de teléfono con su código de área."},
        {"file_type", NULL,
         "A file is not a PDF, JPEG or PNG.  Nothing was sent: choose your files again.",
         "Un archivo no es PDF, JPEG ni PNG.  No se envió nada: vuelva a elegir sus archivos."},
        {"file_size", NULL, "A file is too large.  Nothing was sent: choose your files again.",
         "Un archivo es demasiado grande.  No se envió nada: vuelva a elegir sus archivos."},
        {"file_count", NULL,
         "That is more files than we can take here.  Nothing was sent: choose fewer.",
         "Son más archivos de los que podemos recibir aquí.  No se envió nada: elija menos."},
        {"many", NULL,
         "You have sent many requests today.  This one was not sent: call us, or try tomorrow.",
         "Hoy ha enviado muchas solicitudes.  Esta no se envió: llámenos o inténtelo mañana."},
        {"", NULL, "Make a choice to go on.", "Elija una opción para continuar."}};
    size_t i = 0;

    while (errors[i][0][0] != '\0' && strcmp(errors[i][0], field) != 0)
        i++;
    tl_page_error(page, errors[i][1], "%s", TL_IN(page, errors[i][2], errors[i][3]));
}

/* Comment 6(d)(4)(i)(B)-2 of 12 CFR 1006, 47 CFR 64.1200(a), and 15 USC 7001(c)(1)(B) and (C). */
static const struct {
    enum tl_request_kind kind;
    const char *text[2];
} sentences[] = {
    {TL_REQUEST_EMAIL,
     {"We may email you about your debts at this address. Anyone who can read your email may see "
      "these messages.",
      "Podemos escribirle sobre sus deudas a este correo. Cualquiera que pueda leer su correo "
      "podría ver estos mensajes."}},
    {TL_REQUEST_EMAIL,
     {"You can stop emails at any time, on this site or by the link in each email.",
      "Puede detener los correos en cualquier momento, en este sitio o con el enlace de cada "
      "correo."}},
    {TL_REQUEST_TEXTS,
     {"We may send you automated texts about your debts at the phone number that we have for you. "
      "If you are not sure that it is yours, give us your number first.",
      "Podemos enviarle mensajes de texto automáticos sobre sus deudas al número que tenemos "
      "registrado. Si no está seguro de que sea el suyo, denos primero su número."}},
    {TL_REQUEST_TEXTS,
     {"Your carrier’s message and data rates may apply. You do not have to agree in order to pay "
      "or to use this site.",
      "Pueden aplicarse las tarifas de mensajes y datos de su operador. No tiene que aceptar para "
      "pagar ni para usar este sitio."}},
    {TL_REQUEST_TEXTS,
     {"You can stop texts at any time, on this site or by replying STOP.",
      "Puede detener los mensajes en cualquier momento, en este sitio o respondiendo ALTO."}},
    {TL_REQUEST_ESIGN,
     {"We may give you electronically, instead of on paper, all notices that the law requires "
      "about your debts with us, including proof of a debt that you dispute.",
      "Podemos darle por medios electrónicos, en lugar de en papel, todos los avisos que exige la "
      "ley sobre sus deudas con nosotros, incluida la prueba de una deuda que usted dispute."}},
    {TL_REQUEST_ESIGN,
     {"You have the right to get them on paper. Even after you agree, you can ask for a free paper "
      "copy under “Talk to a person”.",
      "Tiene derecho a recibirlos en papel. Aun después de aceptar, puede pedir una copia gratuita "
      "en papel en “Hablar con una persona”."}},
    {TL_REQUEST_ESIGN,
     {"You can withdraw your consent at any time under “Change or stop contact”, at no cost and "
      "with no penalty. You can change your email address there too.",
      "Puede retirar su consentimiento en cualquier momento en “Cambiar o detener el contacto”, "
      "sin costo ni penalidad. Allí también puede cambiar su correo electrónico."}},
    {TL_REQUEST_ESIGN,
     {"The notices are emails, and web pages like this one. You need an email account, a current "
      "web browser, and a way to save or print a page.",
      "Los avisos son correos electrónicos y páginas web como esta. Necesita una cuenta de correo, "
      "un navegador actual y una forma de guardar o imprimir una página."}},
    {TL_REQUEST_ESIGN,
     {"By agreeing here, you confirm that you can read this page and keep a copy of it.",
      "Al aceptar aquí, confirma que puede leer esta página y guardar una copia."}}};

struct tl_json *tl_rights_wording(struct tl_page *page, enum tl_request_kind kind)
{
    struct tl_json *list = NULL;

    for (size_t i = 0; i < TL_COUNT(sentences); i++) {
        if (sentences[i].kind != kind)
            continue;
        if (list == NULL)
            list = tl_json_array();
        tl_json_add(list, tl_json_str(TL_IN(page, sentences[i].text[0], sentences[i].text[1])));
    }
    return list;
}
