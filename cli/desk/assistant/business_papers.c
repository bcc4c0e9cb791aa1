/* Gathers the documents that a business asks for, and tells due dates and PO numbers. */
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
        TL_LEAVE_TO_STAFF(b->h, "The documents are too many or too large for one email.");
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
        TL_LEAVE_TO_STAFF(b->h, "The assistant has no PDF of %s to send.", b->debt[i].number);
    return TL_OK;
}

static enum tl_status tell_po(struct tl_business_email *b, size_t i, struct tl_why *why)
{
    const char *given = b->said.po_number;
    struct tl_json *rows = tl_json_array();
    struct tl_json *item = TL_OBJECT(TL_SHARED("case", tl_json_at(b->debts, i)));
    struct tl_invoice_set one = {{false}};
    const char *ours;
    enum tl_status status;

    tl_json_add(rows, item);
    status = tl_invoice_fields_read(b->h->ws->client, rows, "email", why);
    ours = tl_json_get_str(item, "po_number");
    if (ours[0] == '\0' || strstr(ours, given) == NULL)
        TL_LEAVE_TO_STAFF(b->h, "You have %s PO number for %s.", ours[0] == '\0' ? "no" : "another",
                          b->debt[i].number);
    one.has[i] = true;
    tl_json_set_str(tl_business_list(b, "orders", &one, TL_DATE_NONE), "po", ours);
    tl_json_free(rows);
    if (!tl_business_is_refused(status))
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* A plan or a loan has other days, and a protected debt must not be called due. */
static void tell_due(struct tl_business_email *b, size_t i)
{
    const struct tl_json *debt = tl_json_at(b->debts, i);
    struct tl_invoice_set one = {{false}};
    int32_t day;

    one.has[i] = true;
    if (tl_json_get_bool(debt, "may_prompt") && tl_json_get(debt, "deal") == NULL &&
        tl_json_get(debt, "past_due_minor") == NULL &&
        tl_date_parse(tl_bytes_str(tl_json_get_str(debt, "due_on")), &day))
        tl_json_set_bool(tl_business_list(b, "due", &one, day), "late", day < b->today);
    else
        b->h->for_person = true;
}

enum tl_status tl_business_papers(struct tl_business_email *b, struct tl_why *why)
{
    const uint32_t topics = b->said.topics;
    enum tl_status status = TL_OK;
    struct tl_bytes w9;

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (b->said.due.has[i])
            tell_due(b, i);
    tl_json_set_flag(b->view, "statement", (topics & TL_ABOUT(STATEMENT)) != 0);
    /* The chat has no attachments, but the portal has a page for the statement. */
    b->h->for_person |= b->h->page && (topics & DOCUMENTS & ~TL_ABOUT(STATEMENT)) != 0;
    if ((topics & DOCUMENTS) == 0 || b->h->page)
        return TL_OK;
    if (b->said.address[0] != '\0')
        b->to = b->said.address;
    if (!tl_business_is_contact(b, b->to)) {
        TL_LEAVE_TO_STAFF(b->h, "Documents go only to the customer's contacts, and %s is not one.",
                          TL_BRIEF(200, b->to));
        return TL_OK;
    }
    for (size_t i = 0; i < tl_json_count(b->debts) && status == TL_OK; i++) {
        if (b->said.lacking_po.has[i])
            status = tell_po(b, i, why);
        if (b->said.copies.has[i] && status == TL_OK && !b->h->for_person)
            status = attach_invoice(b, i, why);
    }
    if (b->said.wants_reissue)
        TL_LEAVE_TO_STAFF(b->h, "The customer wants the invoice issued again, with the PO number.");
    if ((topics & TL_ABOUT(W9)) != 0 && from_settings(b, NULL, &w9))
        attach(b, "W-9", w9);
    else if ((topics & TL_ABOUT(W9)) != 0)
        TL_LEAVE_TO_STAFF(b->h, "Your sending settings have no W-9 that the assistant can read.");
    TL_SET(b->view, TL_TREE("copies", tl_business_numbers(b, &b->said.copies)),
           TL_BOOL("w9", (topics & TL_ABOUT(W9)) != 0));
    return status;
}
