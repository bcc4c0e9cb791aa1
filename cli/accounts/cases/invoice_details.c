/* Shows and changes the details of one invoice. */
#include "tl/invoice_details.h"

#include "result/emit.h"
#include "vault/invoice_fields.h"
#include "vault/personal.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

static const struct tl_column change_columns[] = {
    TL_COLUMN("case", "case", CASE), TL_COLUMN("outcome", "outcome", WORD), TL_COLUMN_END};
const struct tl_shape tl_invoice_change_shape = {
    "invoice.change", "An invoice's details", {{.columns = change_columns}}};

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("number", "invoice", TEXT, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("po_number", "PO number", TEXT, .personal = true),
    TL_COLUMN("description", "description", TEXT, .personal = true),
    TL_COLUMN("pdf_bytes", "size of its PDF", NUMBER),
    TL_COLUMN_END};
const struct tl_shape tl_invoice_details_shape = {
    "invoice.details", "An invoice's details", {{.columns = columns}}};

/* Listing its documents also proves that the case exists, and that the key may read it. */
static enum tl_status find(struct tl_workspace *ws, const struct tl_case_name *name,
                           struct tl_id *id, struct tl_invoice_pdf *pdf, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_case(ws, name, id, why);

    return status == TL_OK ? tl_invoice_pdf_find(ws, id, pdf, why) : status;
}

static enum tl_status texts_read(struct tl_workspace *ws, const struct tl_id *id,
                                 const char *purpose, struct tl_json *row, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    enum tl_status status;

    tl_json_set(row, "case", tl_json_hex(tl_bytes(id->b, TL_ID_BYTES)));
    tl_json_add(rows, tl_json_keep(row));
    status = tl_invoice_fields_read(ws->client, rows, purpose, why);
    tl_json_free(rows);
    return status;
}

enum tl_status tl_invoice_details(struct tl_workspace *ws, const struct tl_case_name *name,
                                  const char *purpose, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_invoice_pdf pdf = {0};
    struct tl_json *row;
    struct tl_id id;
    enum tl_status status =
        purpose != NULL && tl_access_purpose_ok(tl_bytes_str(purpose))
            ? find(ws, name, &id, &pdf, why)
            : tl_why_field(why, TL_ERR_USAGE, "purpose", "a purpose is one word of a-z 0-9 - _");

    if (status != TL_OK)
        return status;
    row = tl_json_object();
    status = texts_read(ws, &id, purpose, row, why);
    tl_workspace_add_numbers(ws, &id, row);
    if (pdf.number != 0)
        tl_json_set_int(row, "pdf_bytes", (int64_t)pdf.bytes);
    return tl_emit_if_ok(status, sink, &tl_invoice_details_shape, &row, why);
}

enum tl_status tl_invoice_pdf(struct tl_workspace *ws, const struct tl_case_name *name,
                              const char *purpose, FILE *to, struct tl_why *why)
{
    struct tl_invoice_pdf pdf = {0};
    struct tl_id id;
    const enum tl_status status = find(ws, name, &id, &pdf, why);

    if (status != TL_OK)
        return status;
    return pdf.number != 0 ? tl_invoice_pdf_write(ws, &id, pdf.number, purpose, to, why)
                           : tl_why_set(why, TL_ERR_NOT_FOUND, "the invoice has no PDF");
}

static enum tl_status check(const struct tl_invoice_change_request *request, struct tl_why *why)
{
    if (request->po_number == NULL && request->description == NULL && request->pdf.len == 0 &&
        !request->remove_pdf)
        return tl_why_set(why, TL_ERR_USAGE, "give a PO number, a description or a PDF");
    if (request->pdf.len > 0 && request->remove_pdf)
        return tl_why_field(why, TL_ERR_USAGE, "remove_pdf",
                            "a new PDF replaces the old one, so give only one of the two");
    if (request->pdf.len > 0 && tl_invoice_pdf_check(request->pdf, why) != TL_OK)
        return TL_ERR_USAGE;
    return tl_invoice_fields_check(request->po_number, request->description, why);
}

static enum tl_status texts_put(struct tl_workspace *ws, const struct tl_id *id,
                                const struct tl_invoice_change_request *request, bool *changed,
                                struct tl_why *why)
{
    struct tl_json *now = tl_json_object();
    struct tl_named_value fields[2];
    size_t count = 0;
    const enum tl_status status = texts_read(ws, id, "update", now, why);

    if (request->po_number != NULL &&
        strcmp(request->po_number, tl_json_get_str(now, "po_number")) != 0)
        fields[count++] = (struct tl_named_value){TL_FIELD_PO_NUMBER, request->po_number};
    if (request->description != NULL &&
        strcmp(request->description, tl_json_get_str(now, "description")) != 0)
        fields[count++] = (struct tl_named_value){TL_FIELD_DESCRIPTION, request->description};
    tl_json_free(now);
    *changed = count > 0;
    return status == TL_OK && count > 0 ? tl_personal_add(ws->client, id, fields, count, why)
                                        : status;
}

enum tl_status tl_invoice_change(struct tl_workspace *ws,
                                 const struct tl_invoice_change_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_invoice_pdf before;
    struct tl_json *row;
    struct tl_id id;
    bool texts = false;
    bool pdf = false;
    enum tl_status status = check(request, why);

    if (status == TL_OK)
        status = find(ws, &request->case_name, &id, &before, why);
    if (status == TL_OK)
        status = texts_put(ws, &id, request, &texts, why);
    if (status == TL_OK && (request->pdf.len > 0 || request->remove_pdf))
        status = tl_invoice_pdf_put(ws, &id, request->pdf, &pdf, why);
    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(id.b, TL_ID_BYTES))),
                    TL_STR("outcome", texts || pdf ? "recorded" : "unchanged"));
    return tl_emit(sink, &tl_invoice_change_shape, &row, why);
}
