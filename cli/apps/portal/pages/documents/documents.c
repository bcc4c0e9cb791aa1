/* The letters and emails that a debtor was sent, and the documents of their debts. */
#include "pages/portal_areas.h"

#include "vault/invoice_fields.h"
#include "web/words.h"

#include "tl/papers.h"

/* The node logs a read for each debt whose documents are listed. */
#define LISTED_DEBTS_MAX 5u

/* Of a message's step, or a document's kind. */
static const char *title_of(const struct tl_page *page, const char *word)
{
    static const char *const titles[][3] = {
        {"predue_reminder", "Reminder", "Recordatorio"},
        {"reminder", "Reminder", "Recordatorio"},
        {"demand", "Demand for payment", "Requerimiento de pago"},
        {"settlement_offer", "Settlement offer", "Oferta de liquidación"},
        {"validation", "Validation notice", "Aviso de validación"},
        {"legal_notice", "Notice of legal action", "Aviso de acción legal"},
        {"negative_notice", "Notice about your credit report", "Aviso sobre su informe de crédito"},
        {"correction", "Correction of an amount", "Corrección de un monto"},
        {"notice", "Notice", "Aviso"},
        {"balance", "Your balance", "Su saldo"},
        {"validation_copy", "Copy of the validation notice", "Copia del aviso de validación"},
        {"verification", "Verification of the debt", "Verificación de la deuda"},
        {"debit_notice", "Notice of a debit", "Aviso de débito"},
        {"payment_failed", "A payment did not go through", "Un pago no se realizó"},
        {"agreement", "Your payment agreement", "Su acuerdo de pago"},
        {"authorization", "Your automatic payments", "Sus pagos automáticos"},
        {"paid_in_full", "Confirmation of payment in full", "Confirmación del pago total"},
        {"charge_notice", "Notice of a charge", "Aviso de cobro"},
        {"dispute_answer", "Our answer to your dispute", "Nuestra respuesta a su disputa"},
        {"thanks", "Thanks for your payment", "Agradecimiento por su pago"},
        {"own_statement", "Statement", "Estado de cuenta"},
        {"plan_notice", "About your payment agreement", "Sobre su acuerdo de pago"},
        {"invoice", "Invoice", "Factura"},
        {"contract", "Contract", "Contrato"},
        {"statement", "Statement", "Estado de cuenta"},
        {"judgment", "Judgment", "Sentencia"}};

    for (size_t i = 0; i < TL_COUNT(titles); i++)
        if (strcmp(titles[i][0], word) == 0)
            return TL_IN(page, titles[i][1], titles[i][2]);
    return TL_IN(page, "Message", "Mensaje");
}

/* ---- messages ---- */

static struct tl_json *message_words(const struct tl_page *page, const struct tl_json *message)
{
    return TL_OBJECT(
        TL_STR("id", tl_json_get_str(message, "id")),
        TL_STR("title", title_of(page, tl_json_get_str(message, "step"))),
        TL_TREE("date", tl_portal_date(page, tl_json_get(message, "date"))),
        TL_BOOL("by_email", strcmp(tl_json_get_str(message, "channel"), "email") == 0));
}

/* The caller frees *all.  False: it has answered. */
static bool find_messages(struct tl_page *page, const char *id, struct tl_json **all)
{
    struct tl_why why = {0};
    enum tl_status status = tl_papers_messages(page->ws, tl_portal_visitor(page), id, all, &why);

    if (status == TL_OK && id != NULL && tl_json_count(*all) == 0)
        status = TL_ERR_NOT_FOUND;
    return tl_page_is_ok(page, status, &why);
}

static void show_message(struct tl_page *page)
{
    struct tl_json *all = NULL;

    if (find_messages(page, tl_page_exact(page, "id"), &all)) {
        const struct tl_json *message = tl_json_at(all, 0);

        tl_json_set(page->data, "message", message_words(page, message));
        tl_json_set_str(page->data, "text", tl_json_get_str(message, "text"));
        tl_page_show(page, "documents/message", title_of(page, tl_json_get_str(message, "step")));
    }
    tl_json_free(all);
}

static void give_message(struct tl_page *page)
{
    struct tl_json *all = NULL;

    if (find_messages(page, tl_page_exact(page, "id"), &all)) {
        const struct tl_json *message = tl_json_at(all, 0);
        const char *subject = tl_json_get_str(message, "subject");
        TL_TEXT(name, "%s-%s.txt", tl_json_get_str(message, "channel"),
                tl_json_get_str(message, "date"));

        (void)fprintf(tl_page_file(page, "text/plain; charset=utf-8", name), "%s%s%s\n", subject,
                      subject[0] != '\0' ? "\n\n" : "", tl_json_get_str(message, "text"));
    }
    tl_json_free(all);
}

/* ---- documents ---- */

static bool is_shown(const struct tl_json *debt)
{
    return strcmp(tl_json_get_str(debt, "state"), "moved") != 0;
}

static const char *kind_of(const struct tl_json *row)
{
    return tl_invoice_is_pdf(row) ? "invoice" : tl_json_get_str(row, "kind");
}

static int64_t number_of(const struct tl_json *row)
{
    int64_t number = 0;

    return tl_json_number(tl_json_get(row, "document"), &number) ? number : 0;
}

static enum tl_status add_documents(struct tl_page *page, const struct tl_json *debt,
                                    struct tl_json *list, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    const enum tl_status status =
        tl_papers_documents(page->ws, tl_json_get_str(debt, "case"), &rows, why);

    TL_EACH_ITEM (row, rows) {
        struct tl_json *words = TL_OBJECT(TL_STR("title", title_of(page, kind_of(row))));

        tl_json_set(words, "date", tl_portal_date(page, tl_json_get(row, "attached_on")));
        tl_json_set(words, "of", tl_portal_debt_words(page, debt));
        tl_json_set(
            words, "path",
            tl_say("/debts/%s/documents/%" PRId64, tl_json_get_str(debt, "case"), number_of(row)));
        tl_json_add(list, words);
    }
    tl_json_free(rows);
    return status;
}

/* The first few debts, or the one that was asked for, are listed.  The others get a link. */
static bool list_documents(struct tl_page *page)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const struct tl_json *named = tl_portal_debt(page);
    struct tl_json *documents = tl_json_array();
    struct tl_json *others = tl_json_array();
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < tl_json_count(debts) && status == TL_OK; i++) {
        const struct tl_json *debt = tl_json_at(debts, i);

        if (!is_shown(debt))
            continue;
        if (named != NULL ? debt == named : i < LISTED_DEBTS_MAX)
            status = add_documents(page, debt, documents, &why);
        else
            tl_json_add(others, tl_portal_debt_words(page, debt));
    }
    TL_SET(page->data, TL_TREE("documents", documents), TL_TREE("others", others));
    return tl_page_is_ok(page, status, &why);
}

static void show_list(struct tl_page *page)
{
    struct tl_json *all = NULL;

    if (find_messages(page, NULL, &all) && list_documents(page)) {
        struct tl_json *messages = tl_json_array();

        TL_EACH_ITEM (item, all)
            tl_json_add(messages, message_words(page, item));
        tl_json_set(page->data, "messages", messages);
        tl_page_show(page, "documents/list",
                     TL_IN(page, "Notices and documents", "Avisos y documentos"));
    }
    tl_json_free(all);
}

/* The name that staff gave a file can be a note of theirs, so only its ending is used. */
static void name_file(char out[64], const struct tl_json *row)
{
    const char *ending = strrchr(tl_json_get_str(row, "name"), '.');

    TL_FORMAT_INTO(out, 64, "%.20s-%" PRId64 "%s", kind_of(row), number_of(row),
                   ending != NULL && strlen(ending) <= 5 ? ending : "");
}

static void give_document(struct tl_page *page)
{
    const struct tl_json *debt = tl_portal_debt(page);
    const struct tl_json *row = NULL;
    struct tl_json *rows = NULL;
    struct tl_why why = {0};
    char name[64];
    enum tl_status status =
        is_shown(debt) ? tl_papers_documents(page->ws, tl_json_get_str(debt, "case"), &rows, &why)
                       : TL_OK;

    TL_EACH_ITEM (item, rows)
        if (number_of(item) == tl_page_number(page, "number", 0))
            row = item;
    if (row != NULL) {
        name_file(name, row);
        status = tl_papers_document(page->ws, tl_json_get_str(debt, "case"), row,
                                    tl_page_file(page, "application/octet-stream", name), &why);
    }
    if (row == NULL || status != TL_OK)
        (void)tl_page_fail(page, status != TL_OK ? status : TL_ERR_NOT_FOUND, &why);
    tl_json_free(rows);
}

const struct tl_page_route tl_document_routes[] = {
    {"GET", "/documents", show_list, 0, 0},
    {"GET", "/documents/{id}", show_message, 0, 0},
    {"GET", "/documents/{id}/file", give_message, 0, 0},
    {"GET", "/debts/{debt}/documents/{number}", give_document, 0, 0},
    {.method = NULL}};
