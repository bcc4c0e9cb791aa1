/* Lists, reads and withdraws the documents of a case. */
#include "tl/attachments.h"

#include "client/business_date.h"
#include "client/names.h"
#include "post/checked.h"
#include "records/kept_files.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/retention.h"

#include "tl/document_box.h"
#include "tl/documents.h"

#define DOCUMENT_COLUMNS                                                                           \
    TL_COLUMN("document", "document", NUMBER, .rank = 1),                                          \
        TL_COLUMN("kind", "kind", WORD, .rank = 4),                                                \
        TL_COLUMN("name", "name", TEXT, .rank = 2, .personal = true),                              \
        TL_COLUMN("bytes", "bytes", NUMBER),                                                       \
        TL_COLUMN("attached_on", "attached", DATE, .rank = 5),                                     \
        TL_COLUMN("attached_by", "by", MEMBER), TL_COLUMN("leaf", "record", LEAF)

static const struct tl_column list_columns[] = {
    DOCUMENT_COLUMNS, TL_COLUMN("state", "status", WORD, .rank = 3),
    TL_COLUMN("commitment", "commitment", TEXT, .in = TL_IN_DATA), TL_COLUMN_END};
const struct tl_shape tl_attachments_shape = {
    "document.list",
    "Documents",
    {{.list = true, .empty = "the case has no documents", .columns = list_columns}}};

static const struct tl_column get_columns[] = {
    DOCUMENT_COLUMNS, TL_COLUMN("commitment", "commitment", TEXT),
    TL_COLUMN("salt", "salt", TEXT, .personal = true), TL_COLUMN_END};
static const struct tl_shape tl_attachment_get_shape = {
    "document.get", "Document", {{.columns = get_columns}}};

static struct tl_json *row_of(struct tl_client *client, uint32_t number,
                              const struct tl_document *document, struct tl_bytes name)
{
    return TL_OBJECT(
        TL_INT("document", number),
        TL_STR("kind", tl_name_of(&tl_document_kind_names, document->kind)), TL_BYTES("name", name),
        TL_INT("bytes", document->bytes), TL_STR("attached_on", TL_DATE(document->attached_on)),
        TL_TREE("attached_by", tl_show_member(tl_names(client), document->attached_by)),
        TL_INT("leaf", (int64_t)document->leaf),
        TL_TREE("commitment", tl_json_hex(tl_bytes(document->commitment.b, TL_HASH_BYTES))));
}

static enum tl_status open_case(struct tl_workspace *ws,
                                const struct tl_attachment_request *request,
                                struct tl_client **client, struct tl_id *id, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_case(ws, &request->case_name, id, why);

    return status == TL_OK ? tl_workspace_client(ws, client, why) : status;
}

/* ---- list and withdraw ---- */

struct attachment_lister {
    struct tl_client *client;
    struct tl_id id;
    struct tl_document_page page;
};

static enum tl_status list_ask(struct tl_workspace *ws, const struct tl_attachment_request *request,
                               const char *purpose, struct attachment_lister *l, struct tl_why *why)
{
    struct tl_vault_query query = {.purpose = tl_bytes_str(purpose)};
    enum tl_status status;

    if (request->purpose != NULL || request->out != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "a purpose or an output file has no effect here");
    status = open_case(ws, request, &l->client, &l->id, why);
    if (status != TL_OK)
        return status;
    query.case_id = l->id;
    status = tl_client_call(l->client,
                            &(struct tl_exchange){TL_METHOD_DOCUMENTS, &tl_vault_query_record,
                                                  &query, &tl_document_page_record, &l->page},
                            why);
    return tl_why_wrap(why, status, "cannot list the documents of case '%s'",
                       request->case_name.name);
}

enum tl_status tl_attachments(struct tl_workspace *ws, const struct tl_attachment_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct attachment_lister l = {.client = NULL};
    struct tl_document_held held;
    struct tl_document document;
    struct tl_json *rows;
    const enum tl_status status =
        request->number == 0 ? list_ask(ws, request, "list", &l, why)
                             : tl_why_set(why, TL_ERR_USAGE, "a list takes no document number");

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    for (uint32_t n = 1; tl_list_next(&l.page.documents, &tl_document_held_record, &held); n++) {
        struct tl_json *row;

        if (tl_record_decode(&tl_document_record, &document, held.record) != TL_OK) {
            tl_json_free(rows);
            return tl_undecodable("DOCUMENTS", why);
        }
        row = row_of(l.client, n, &document, held.name);
        tl_json_set_str(row, "state",
                        document.withdrawn ? "withdrawn"
                        : held.here        ? "here"
                                           : "awaited");
        tl_json_add(rows, row);
    }
    return tl_emit(sink, &tl_attachments_shape, &rows, why);
}

static enum tl_status drop_copy(struct tl_workspace *ws, const struct tl_id *id,
                                const struct tl_hash *commitment, struct tl_why *why)
{
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_hex(hex, tl_bytes(commitment->b, TL_HASH_BYTES));
    tl_db_begin(records->db);
    tl_kept_document_drop(records, id, hex);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_attachment_withdraw(struct tl_workspace *ws,
                                      const struct tl_attachment_request *request,
                                      struct tl_sink *sink, struct tl_why *why)
{
    struct attachment_lister l = {.client = NULL};
    struct tl_document_held held = {.here = false};
    struct tl_document document;
    struct tl_body_document_ref body;
    uint32_t n = 0;
    int32_t closed_on;
    enum tl_status status = list_ask(ws, request, "withdraw", &l, why);

    if (status != TL_OK)
        return status;
    while (n < request->number && tl_list_next(&l.page.documents, &tl_document_held_record, &held))
        n++;
    if (n == 0 || n != request->number)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "number", "case '%s' has no document %u",
                            request->case_name.name, (unsigned)request->number);
    if (tl_record_decode(&tl_document_record, &document, held.record) != TL_OK)
        return tl_undecodable("DOCUMENTS", why);
    body.document = document.commitment;
    status = tl_business_date(l.client, &closed_on, why);
    if (status != TL_OK)
        return status;
    status = tl_post_typed(ws,
                           &(struct tl_typed_entry){.entry = {.type = TL_ENTRY_DOCUMENT_WITHDRAWN,
                                                              .case_id = l.id,
                                                              .value_date = closed_on + 1},
                                                    .body = &body},
                           sink, why);
    return status == TL_OK && tl_workspace_keeps_files(ws)
               ? drop_copy(ws, &l.id, &body.document, why)
               : status;
}

/* ---- get ---- */

static enum tl_status fetch(struct tl_client *client, const struct tl_document_query *query,
                            struct tl_document_file *file, struct tl_document *document,
                            struct tl_why *why)
{
    struct tl_hash found;
    const enum tl_status status =
        tl_client_call(client,
                       &(struct tl_exchange){TL_METHOD_DOCUMENT_GET, &tl_document_query_record,
                                             query, &tl_document_file_record, file},
                       why);

    if (status != TL_OK)
        return status;
    if (tl_record_decode(&tl_document_record, document, file->record) != TL_OK)
        return tl_undecodable("DOCUMENT_GET", why);
    tl_document_commit(&found, &file->salt, file->content);
    return tl_hash_eq(&found, &document->commitment)
               ? TL_OK
               : tl_why_set(why, TL_ERR_PROOF, "the node's file does not match its commitment");
}

enum tl_status tl_attachment_get(struct tl_workspace *ws,
                                 const struct tl_attachment_request *request, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct tl_document_query query = {.number = request->number};
    struct tl_document_file file = {.content = TL_BYTES_NONE};
    struct tl_document document = {.bytes = 0};
    struct tl_client *client = NULL;
    struct tl_json *row;
    enum tl_status status;

    if (request->purpose == NULL || !tl_access_purpose_ok(tl_bytes_str(request->purpose)))
        return tl_why_field(why, TL_ERR_USAGE, "purpose",
                            "a read of a document needs a purpose: one word of a-z 0-9 - _");
    if (request->out == NULL && request->to == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "out", "a document needs a file to be written to");
    if (request->to == NULL && tl_file_exists(request->out))
        return tl_why_field(why, TL_ERR_USAGE, "out", "'%s' already exists", request->out);
    query.purpose = tl_bytes_str(request->purpose);
    status = open_case(ws, request, &client, &query.case_id, why);
    if (status != TL_OK)
        return status;
    status = fetch(client, &query, &file, &document, why);
    if (status == TL_OK && request->to != NULL) {
        (void)fwrite(file.content.ptr, 1, file.content.len, request->to);
        status = tl_emit_flush(request->to, why);
    } else if (status == TL_OK) {
        status = tl_file_create(request->out, file.content, TL_FILE_SECRET, why);
    }
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get document %u of case '%s'",
                           (unsigned)request->number, request->case_name.name);
    row = row_of(client, request->number, &document, file.name);
    tl_json_set(row, "salt", tl_json_hex(tl_bytes(file.salt.b, TL_HASH_BYTES)));
    return tl_emit(sink, &tl_attachment_get_shape, &row, why);
}
