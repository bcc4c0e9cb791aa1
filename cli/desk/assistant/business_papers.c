/* Gathers the documents that a business asks for, and tells or records PO numbers. */
#include "private.h"

#include "base/mem.h"
#include "vault/invoice_fields.h"
#include "workspace/inside.h"

#include "tl/invoice_details.h"

#define DOCUMENTS (TL_ABOUT(COPY) | TL_ABOUT(STATEMENT) | TL_ABOUT(W9) | TL_ABOUT(PO))

static void attach(struct tl_business_email *b, const char *name, struct tl_bytes take)
{
    size_t bytes = take.len;

    for (size_t i = 0; i < tl_json_count(b->file_names); i++)
        bytes += b->file[i].len;
    if (tl_json_count(b->file_names) == TL_OUTBOX_FILES_MAX || bytes > TL_OUTBOX_BYTES_MAX) {
        TL_BUSINESS_STUCK(b, "The documents are too many or too large for one email.");
        tl_mem_free((void *)take.ptr);
        return;
    }
    TL_SCOPED char *file =
        tl_text_print("%s.pdf", name[0] != '\0' && strlen(name) < 80 ? name : "invoice");
    for (char *at = file; (at = strpbrk(at, "/\\:*?\"<>|")) != NULL;)
        *at = '-';
    b->file[tl_json_count(b->file_names)] = take;
    tl_json_add(b->file_names, tl_json_str(file));
}

static bool from_settings(const struct tl_business_email *b, const char *invoice,
                          struct tl_bytes *out)
{
    const struct tl_carrier *carrier = &b->pass->request->carrier;

    return carrier->document != NULL && carrier->document(carrier->host, invoice, out);
}

static enum tl_status attach_invoice(struct tl_business_email *b, size_t i, struct tl_why *why)
{
    const struct tl_id id = tl_heard_case(tl_json_at(b->debts, i));
    struct tl_invoice_pdf pdf = {.number = 0};
    struct tl_bytes found = TL_BYTES_NONE;
    enum tl_status status = tl_invoice_pdf_find(b->h->ws, &id, &pdf, why);

    if (status == TL_OK && pdf.number != 0) {
        char *bytes = NULL;
        size_t len = 0;
        FILE *to = tl_mem_stream(&bytes, &len);

        status = tl_invoice_pdf_write(b->h->ws, &id, pdf.number, "email", to, why);
        if (fclose(to) != 0)
            tl_mem_out();
        if (status == TL_OK)
            found = tl_bytes(tl_mem_copy(bytes, len), len);
        free(bytes);
    }
    if (status != TL_OK && !tl_business_is_refused(status))
        return status;
    *why = (struct tl_why){0};
    if (found.ptr != NULL || from_settings(b, b->debt[i].number, &found))
        attach(b, b->debt[i].number, found);
    else
        TL_BUSINESS_STUCK(b, "The assistant has no PDF of %s to send.", b->debt[i].number);
    return TL_OK;
}

static enum tl_status record_po(struct tl_business_email *b, size_t i, struct tl_why *why)
{
    const enum tl_status status =
        tl_invoice_change(b->h->ws,
                          &(struct tl_invoice_change_request){
                              .case_name.name = tl_json_get_str(tl_json_at(b->debts, i), "case"),
                              .po_number = b->said.po_number},
                          TL_UNSEEN, why);

    if (status == TL_OK)
        tl_business_tell(b->h, "The assistant recorded the PO number %s for %s.", b->said.po_number,
                         b->debt[i].number);
    return status;
}

/* The number that we have is told, and one that we lack is taken from the customer. */
static enum tl_status settle_po(struct tl_business_email *b, size_t i, struct tl_why *why)
{
    const char *given = b->said.po_number;
    struct tl_json *rows = tl_json_array();
    struct tl_json *item =
        TL_OBJECT(TL_STR("case", tl_json_get_str(tl_json_at(b->debts, i), "case")));
    const char *ours;
    enum tl_status status;

    tl_json_add(rows, item);
    status = tl_invoice_fields_read(b->h->ws->client, rows, "email", why);
    ours = tl_json_get_str(item, "po_number");
    if (status == TL_OK && ours[0] == '\0' && given[0] != '\0')
        status = record_po(b, i, why);
    else if (status == TL_OK && ours[0] == '\0')
        TL_BUSINESS_STUCK(b, "You have no PO number for %s.", b->debt[i].number);
    else if (status == TL_OK && given[0] != '\0' && strstr(ours, given) == NULL)
        TL_BUSINESS_STUCK(b, "You have another PO number for %s.", b->debt[i].number);
    tl_json_set_str(item, "invoices", b->debt[i].number);
    tl_json_set_str(item, "po", ours[0] != '\0' ? ours : given);
    tl_business_list(b, "orders", tl_json_keep(item));
    tl_json_free(rows);
    if (!tl_business_is_refused(status))
        return status;
    *why = (struct tl_why){0};
    TL_BUSINESS_STUCK(b, "The PO number of %s was not recorded.", b->debt[i].number);
    return TL_OK;
}

enum tl_status tl_business_papers(struct tl_business_email *b, struct tl_why *why)
{
    const uint32_t topics = b->said.topics;
    enum tl_status status = TL_OK;
    struct tl_bytes w9;

    if ((topics & DOCUMENTS) == 0)
        return TL_OK;
    if (b->said.address[0] != '\0')
        b->to = b->said.address;
    if (!tl_business_is_contact(b, b->to)) {
        TL_BUSINESS_STUCK(b, "Documents go only to the customer's contacts, and %s is not one.",
                          TL_BRIEF(200, b->to));
        return TL_OK;
    }
    for (size_t i = 0; i < tl_json_count(b->debts) && status == TL_OK; i++) {
        if (b->said.lacking_po.has[i])
            status = settle_po(b, i, why);
        if (b->said.copies.has[i] && status == TL_OK && !b->stuck)
            status = attach_invoice(b, i, why);
    }
    if (b->said.wants_reissue)
        TL_BUSINESS_STUCK(b, "The customer wants the invoice issued again, with the PO number.");
    if ((topics & TL_ABOUT(W9)) != 0 && from_settings(b, NULL, &w9))
        attach(b, "W-9", w9);
    else if ((topics & TL_ABOUT(W9)) != 0)
        TL_BUSINESS_STUCK(b, "Your sending settings have no W-9 that the assistant can read.");
    TL_SET(b->view, TL_TREE("copies", tl_business_numbers(b, &b->said.copies)),
           TL_BOOL("w9", (topics & TL_ABOUT(W9)) != 0),
           TL_BOOL("statement", (topics & TL_ABOUT(STATEMENT)) != 0));
    return status;
}
