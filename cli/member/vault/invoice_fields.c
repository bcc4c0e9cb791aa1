/* Reads an invoice's texts, and keeps its PDF among the case's documents. */
#include "invoice_fields.h"

#include "base/mem.h"
#include "client/vault_read.h"
#include "workspace/inside.h"

#include "tl/attachments.h"

#define KIND            "statement"
#define PDF_MARK        "%PDF-"
#define PDF_MARK_WITHIN 1024u /* bytes; readers allow others before it */

/* ---- texts ---- */

static void take_answer(void *rows, size_t index, const struct tl_answer *answer)
{
    struct tl_json *row;
    struct tl_personal data;
    struct tl_personal_field field;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK)
        return;
    row = tl_json_keep(tl_json_at(*(const struct tl_json **)rows, index));
    while (tl_list_next(&data.fields, &tl_personal_field_record, &field)) {
        if (field.value.len == 0)
            continue;
        if (tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_PO_NUMBER)))
            tl_json_set(row, "po_number", tl_json_text(field.value));
        if (tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_DESCRIPTION)))
            tl_json_set(row, "description", tl_json_text(field.value));
    }
    tl_json_free(row);
}

enum tl_status tl_invoice_fields_read(struct tl_client *client, const struct tl_json *rows,
                                      const char *purpose, struct tl_why *why)
{
    const size_t count = tl_json_count(rows);
    struct tl_id *id = tl_mem_new(count + 1u, sizeof *id);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++)
        if (!tl_unhex(id[i].b, TL_ID_BYTES, tl_json_get_str(tl_json_at(rows, i), "case")))
            status = tl_why_set(why, TL_ERR_USAGE, "an invoice lacks its case id");
    if (status == TL_OK)
        status = tl_vault_read_each(
            client, &(struct tl_vault_reading){id, count, purpose, take_answer, (void *)&rows},
            why);
    tl_mem_free(id);
    return status;
}

static bool is_line(const char *text, size_t bytes_max)
{
    for (const char *at = text; at != NULL && *at != '\0'; at++)
        if ((uint8_t)*at < ' ')
            return false;
    return text == NULL || (strlen(text) <= bytes_max && tl_utf8_ok(tl_bytes_str(text)));
}

enum tl_status tl_invoice_fields_check(const char *po_number, const char *description,
                                       struct tl_why *why)
{
    if (!is_line(po_number, TL_PO_NUMBER_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "po_number",
                            "the PO number must be one line of at most %u bytes", TL_PO_NUMBER_MAX);
    if (!is_line(description, TL_DESCRIPTION_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "description",
                            "the description must be one line of at most %u bytes",
                            TL_DESCRIPTION_MAX);
    return TL_OK;
}

/* ---- the PDF ---- */

bool tl_invoice_may_have_pdf(struct tl_casebook *book, const struct tl_id *id)
{
    return tl_db_number(
               book->db,
               "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'DOCUMENT_ATTACHED' LIMIT 1",
               TL_VALUES(TL_ID_TEXT(id)), 0) != 0;
}

bool tl_invoice_is_pdf(const struct tl_json *document)
{
    return tl_json_has_str(document, "kind", KIND) &&
           tl_json_has_str(document, "name", TL_INVOICE_PDF) &&
           tl_json_has_str(document, "state", "here");
}

struct case_name {
    char hex[TL_ID_TEXT_BYTES];
};

static struct case_name name_of(const struct tl_id *id)
{
    struct case_name name;

    tl_hex(name.hex, tl_bytes(id->b, TL_ID_BYTES));
    return name;
}

/* The caller frees *out, which is NULL after a failure. */
static enum tl_status documents_of(struct tl_workspace *ws, const struct case_name *name,
                                   struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        tl_attachments(ws, &(struct tl_attachment_request){.case_name.name = name->hex}, sink, why);

    *out = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;
    tl_sink_free(sink);
    return status;
}

enum tl_status tl_invoice_pdf_find(struct tl_workspace *ws, const struct tl_id *id,
                                   struct tl_invoice_pdf *out, struct tl_why *why)
{
    const struct case_name name = name_of(id);
    struct tl_json *rows;
    const enum tl_status status = documents_of(ws, &name, &rows, why);

    *out = (struct tl_invoice_pdf){0};
    for (size_t i = 0; i < tl_json_count(rows); i++)
        if (tl_invoice_is_pdf(tl_json_at(rows, i)))
            *out = (struct tl_invoice_pdf){(uint32_t)i + 1u,
                                           (size_t)tl_json_get_int(tl_json_at(rows, i), "bytes")};
    tl_json_free(rows);
    return status;
}

enum tl_status tl_invoice_pdf_write(struct tl_workspace *ws, const struct tl_id *id,
                                    uint32_t number, const char *purpose, FILE *to,
                                    struct tl_why *why)
{
    const struct case_name name = name_of(id);
    return tl_attachment_get(
        ws,
        &(struct tl_attachment_request){
            .case_name.name = name.hex, .number = number, .purpose = purpose, .to = to},
        TL_UNSEEN, why);
}

enum tl_status tl_invoice_pdf_check(struct tl_bytes pdf, struct tl_why *why)
{
    if (pdf.len > TL_DOCUMENT_BYTES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "pdf",
                            "the PDF is larger than 20 MiB; save it at a lower resolution");
    for (size_t at = 0; at < PDF_MARK_WITHIN && at + strlen(PDF_MARK) <= pdf.len; at++)
        if (memcmp(pdf.ptr + at, PDF_MARK, strlen(PDF_MARK)) == 0)
            return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "pdf", "the file is not a PDF");
}

/* The caller frees *row, which is that of tl_attach. */
static enum tl_status attach(struct tl_workspace *ws, const struct case_name *name,
                             struct tl_bytes pdf, struct tl_json **row, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        tl_attach(ws,
                  &(struct tl_attach_request){.case_name.name = name->hex,
                                              .kind = KIND,
                                              .files = (const char *const[]){TL_INVOICE_PDF},
                                              .file_count = 1,
                                              .contents = &pdf},
                  sink, why);

    if (status == TL_OK)
        *row = tl_json_keep(tl_json_at(tl_sink_tree_value(sink), 0));
    tl_sink_free(sink);
    return status;
}

static enum tl_status withdraw(struct tl_workspace *ws, const struct case_name *name, size_t index,
                               struct tl_why *why)
{
    const enum tl_status status =
        tl_attachment_withdraw(ws,
                               &(struct tl_attachment_request){.case_name.name = name->hex,
                                                               .number = (uint32_t)index + 1u},
                               TL_UNSEEN, why);

    return tl_why_wrap(why, status, "cannot withdraw the invoice's earlier PDF");
}

/* A case keeps the same content once, so it may have this file already, as another document. */
static bool is_filed_otherwise(const struct tl_json *rows, const char *commitment)
{
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "commitment", commitment))
            return !tl_invoice_is_pdf(row);
    return false;
}

enum tl_status tl_invoice_pdf_put(struct tl_workspace *ws, const struct tl_id *id,
                                  struct tl_bytes pdf, bool *changed, struct tl_why *why)
{
    const struct case_name name = name_of(id);
    struct tl_json *before;
    struct tl_json *stored = NULL;
    enum tl_status status = documents_of(ws, &name, &before, why);
    const char *commitment;

    if (status == TL_OK && pdf.len > 0)
        status = attach(ws, &name, pdf, &stored, why);
    commitment = tl_json_get_str(stored, "commitment");
    *changed = tl_json_has_str(stored, "outcome", "attached");
    if (status == TL_OK && is_filed_otherwise(before, commitment))
        status = tl_why_field(why, TL_ERR_CONFLICT, "pdf",
                              "the invoice has this file as another document; withdraw that first");
    for (size_t i = 0; i < tl_json_count(before) && status == TL_OK; i++) {
        if (!tl_invoice_is_pdf(tl_json_at(before, i)) ||
            tl_json_has_str(tl_json_at(before, i), "commitment", commitment))
            continue;
        status = withdraw(ws, &name, i, why);
        *changed = true;
    }
    tl_json_free(stored);
    tl_json_free(before);
    return status;
}
