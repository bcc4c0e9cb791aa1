/* Stores files in the member's vault, and records their commitments. */
#include "tl/attachments.h"

#include "base/tree.h"
#include "client/business_date.h"
#include "client/outcome.h"
#include "records/kept_files.h"
#include "result/emit.h"
#include "shared_documents.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/retention.h"

#include "tl/api_documents.h"

#include <sys/stat.h>

static const struct tl_column columns[] = {
    TL_COLUMN("file", "file", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("bytes", "bytes", NUMBER),
    TL_COLUMN("leaf", "record", LEAF, .rank = 3),
    TL_COLUMN("outcome", "outcome", WORD, .rank = 2),
    TL_COLUMN("commitment", "commitment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_attach_shape = {
    "document.attach", "Attached documents", {{.list = true, .columns = columns}}};

struct attacher {
    struct tl_client *client;
    struct tl_records *records; /* of an agency that keeps a copy for its file; or NULL */
    struct tl_id id;
    uint8_t kind;
    int32_t closed_on;
    struct tl_why *why;
};

static struct tl_bytes name_of(const char *path)
{
    return tl_bytes_str(tl_file_name(path));
}

static enum tl_status file_check(const char *path, const struct tl_bytes *content,
                                 struct tl_why *why)
{
    struct stat info = {.st_size = content != NULL ? (off_t)content->len : 0};

    if (name_of(path).len > TL_DOCUMENT_NAME_MAX || !tl_utf8_ok(name_of(path)))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "a file's name must be printable UTF-8 of at most %u bytes; rename the file",
            TL_DOCUMENT_NAME_MAX);
    if (content == NULL && stat(path, &info) != 0)
        return tl_why_errno(why, tl_file_exists(path) ? TL_ERR_IO : TL_ERR_NOT_FOUND,
                            "cannot read '%s'", path);
    if (S_ISDIR(info.st_mode))
        return tl_why_set(why, TL_ERR_USAGE, "'%s' is a folder; name the files in it", path);
    if ((content != NULL || S_ISREG(info.st_mode)) && info.st_size == 0)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' is empty", path);
    if (info.st_size > (off_t)TL_DOCUMENT_BYTES_MAX)
        return tl_why_set(why, TL_ERR_LIMIT,
                          "'%s' is larger than 20 MiB, the limit for a document; split it or scan "
                          "it at a lower resolution",
                          path);
    return TL_OK;
}

static enum tl_status record(const struct attacher *a, uint32_t bytes, struct tl_document_id *id)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_DOCUMENT_ATTACHED, .case_id = a->id, .value_date = a->closed_on + 1};
    const struct tl_body_document body = {a->kind, bytes, id->commitment};
    struct tl_submitted_counts done;
    uint8_t room[256];
    struct tl_buf out = tl_buf(room, sizeof room);
    enum tl_status status;

    if (!tl_entry_encode(&out, &entry, &body))
        return tl_why_set(a->why, TL_ERR_LIMIT, "the entry is too long");
    status = tl_submit_one(a->client, tl_buf_bytes(&out), &done, a->why);
    if (status == TL_OK)
        status = tl_outcome_denied(a->client, &done, a->why);
    /* Timers of the case may come before the entry's own record. */
    for (uint64_t i = 0; status == TL_OK && i < done.leaves; i++) {
        struct tl_leaf leaf;

        id->leaf = done.first_leaf + i;
        status = done.leaves == 1 ? TL_OK : tl_outcome_leaf(a->client, id->leaf, &leaf, a->why);
        if (status == TL_ERR_DENIED) {
            *a->why = (struct tl_why){0};
            status = TL_OK;
        } else if (status == TL_OK && (done.leaves == 1 || leaf.kind == TL_LEAF_ENTRY)) {
            break;
        }
    }
    return status;
}

static enum tl_status keep_copy(const struct attacher *a, struct tl_bytes name,
                                struct tl_bytes content, const struct tl_hash *commitment)
{
    struct tl_json *about = TL_OBJECT(TL_BYTES("name", name));

    tl_db_begin(a->records->db);
    tl_kept_document_put(a->records, &a->id, commitment, about, content);
    tl_json_free(about);
    return tl_records_commit(a->records->db, a->why);
}

static enum tl_status attach_one(const struct attacher *a, const char *path,
                                 const struct tl_bytes *given, struct tl_json *rows)
{
    struct tl_file_bytes file = {NULL, 0};
    struct tl_document_id id = {.leaf = 0};
    struct tl_document_put put = {.case_id = a->id, .name = name_of(path)};
    uint32_t bytes;
    bool known;
    enum tl_status status =
        given != NULL ? TL_OK : tl_file_read(path, TL_DOCUMENT_BYTES_MAX, &file, a->why);
    const struct tl_bytes content = given != NULL ? *given : tl_bytes(file.text, file.len);

    bytes = (uint32_t)content.len;
    tl_random(&put.upload, sizeof put.upload);
    if (status == TL_OK)
        status = bytes != 0 ? tl_document_upload(a->client, put, content, &id, a->why)
                            : tl_why_set(a->why, TL_ERR_USAGE, "it is empty");
    known = id.leaf != UINT64_MAX;
    if (status == TL_OK && !known)
        status = record(a, bytes, &id);
    if (status == TL_OK && a->records != NULL)
        status = keep_copy(a, name_of(path), content, &id.commitment);
    tl_file_bytes_free(&file);
    if (status != TL_OK)
        return tl_why_wrap(a->why, status,
                           tl_json_count(rows) == 0
                               ? "cannot attach '%s'"
                               : "the files before '%s' are attached, but not that one",
                           path);
    tl_json_add(rows, TL_OBJECT(TL_BYTES("file", name_of(path)), TL_INT("bytes", bytes),
                                TL_INT("leaf", (int64_t)id.leaf),
                                TL_STR("outcome", known ? "already attached" : "attached"),
                                TL_TREE("commitment",
                                        tl_json_hex(tl_bytes(id.commitment.b, TL_HASH_BYTES)))));
    return TL_OK;
}

static const struct tl_bytes *content_of(const struct tl_attach_request *request, size_t file)
{
    return request->contents != NULL ? &request->contents[file] : NULL;
}

enum tl_status tl_attach(struct tl_workspace *ws, const struct tl_attach_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    struct attacher a = {.why = why};
    struct tl_json *rows;
    enum tl_status status = TL_OK;

    if (request->kind == NULL ||
        !tl_name_find(&tl_document_kind_names, tl_bytes_str(request->kind), &a.kind))
        return tl_why_field(why, TL_ERR_USAGE, "kind",
                            "a document needs a kind: contract, statement, judgment, bill_of_sale, "
                            "letter or other");
    if (request->file_count == 0)
        return tl_why_field(why, TL_ERR_USAGE, "files", "no file is given");
    for (size_t i = 0; status == TL_OK && i < request->file_count; i++)
        status = file_check(request->files[i], content_of(request, i), why);
    if (status == TL_OK)
        status = tl_workspace_case(ws, &request->case_name, &a.id, why);
    if (status == TL_OK)
        status = tl_workspace_client(ws, &a.client, why);
    if (status == TL_OK)
        status = tl_business_date(a.client, &a.closed_on, why);
    if (status == TL_OK && tl_workspace_keeps_file_of(ws, &a.id))
        status = tl_workspace_records(ws, &a.records, why);
    rows = tl_json_array();
    for (size_t i = 0; status == TL_OK && i < request->file_count; i++)
        status = attach_one(&a, request->files[i], content_of(request, i), rows);
    return tl_emit_if_ok(status, sink, &tl_attach_shape, &rows, why);
}
