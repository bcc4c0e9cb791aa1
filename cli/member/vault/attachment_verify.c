/* Checks that a file is the document that the ledger has a commitment to. */
#include "tl/attachments.h"

#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/document_box.h"
#include "tl/receipt.h"

static const struct tl_column columns[] = {TL_COLUMN("verdict", "verdict", WORD),
                                           TL_COLUMN("case", "case", TEXT),
                                           TL_COLUMN("kind", "kind", WORD),
                                           TL_COLUMN("date", "entry dated", DATE),
                                           TL_COLUMN("leaf", "record", LEAF),
                                           TL_COLUMN("bytes", "bytes", NUMBER),
                                           TL_COLUMN("commitment", "commitment", TEXT),
                                           TL_COLUMN_END};
static const struct tl_shape tl_attachment_verify_shape = {
    "document.verify", "Verified document", {{.columns = columns}}};

static enum tl_status hash_read(const char *text, const char *field, struct tl_hash *out,
                                struct tl_why *why)
{
    if (text != NULL && tl_unhex(out->b, sizeof out->b, text))
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, field, "the %s must be 64 hex digits", field);
}

static enum tl_status leaf_read(const struct tl_receipt_facts *facts, struct tl_hash *commitment,
                                struct tl_json *row, struct tl_why *why)
{
    struct tl_entry entry = {.type = 0};
    struct tl_decision decision = {.type = 0};
    union tl_body body;
    const enum tl_status status =
        facts->is_entry ? tl_entry_decode(&entry, &body, NULL, facts->leaf.bytes)
                        : tl_decision_decode(&decision, &body, NULL, facts->leaf.bytes);
    const bool attaches =
        entry.type == TL_ENTRY_DOCUMENT_ATTACHED || decision.type == TL_DECISION_DOCUMENT_INHERITED;

    if (status != TL_OK || (!attaches && entry.doc_hash.len != TL_HASH_BYTES))
        return tl_why_set(why, TL_ERR_PROOF, "its record does not attach a document");
    if (attaches)
        *commitment = body.document.document;
    else /* a message or a reply */
        (void)memcpy(commitment->b, entry.doc_hash.ptr, TL_HASH_BYTES);
    TL_SET(
        row,
        TL_TREE("case", tl_json_hex(tl_bytes(facts->is_entry ? entry.case_id.b : decision.case_id.b,
                                             TL_ID_BYTES))),
        TL_STR("kind",
               attaches ? tl_name_of(&tl_document_kind_names, body.document.kind) : "message"),
        TL_STR("date", TL_DATE(facts->is_entry ? entry.value_date : decision.date)),
        TL_INT("leaf", (int64_t)facts->index));
    return TL_OK;
}

static enum tl_status receipt_read(struct tl_workspace *ws, const char *path,
                                   struct tl_hash *commitment, struct tl_json *row,
                                   struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    struct tl_file_bytes file = {NULL, 0};
    struct tl_receipt_facts facts;
    const char *reason = NULL;
    enum tl_status status = tl_workspace_genesis(ws, &genesis, why);

    if (status == TL_OK)
        status = tl_file_read(path, TL_RECEIPT_BYTES_MAX, &file, why);
    if (status != TL_OK)
        return status;
    status = tl_receipt_verify(&facts, tl_bytes(file.text, file.len), &genesis->genesis,
                               &genesis->chain_id, &reason);
    status = status == TL_OK
                 ? leaf_read(&facts, commitment, row, why)
                 : tl_why_set(why, status, "%s", reason != NULL ? reason : tl_status_text(status));
    tl_file_bytes_free(&file);
    return tl_why_wrap(why, status, "cannot use receipt '%s'", path);
}

static enum tl_status compare(const char *path, const struct tl_hash *salt,
                              const struct tl_hash *commitment, struct tl_json *row,
                              struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    struct tl_hash found;
    const enum tl_status status = tl_file_read(path, TL_DOCUMENT_BYTES_MAX, &file, why);

    if (status != TL_OK)
        return status;
    tl_document_commit(&found, salt, tl_bytes(file.text, file.len));
    tl_json_set_int(row, "bytes", (int64_t)file.len);
    tl_file_bytes_free(&file);
    if (!tl_hash_eq(&found, commitment))
        return tl_why_set(why, TL_ERR_PROOF,
                          "'%s' is not the committed document, or the salt is another document's",
                          path);
    tl_json_set(row, "commitment", tl_json_hex(tl_bytes(found.b, TL_HASH_BYTES)));
    tl_json_set_str(row, "verdict", "matches");
    return TL_OK;
}

enum tl_status tl_attachment_verify(struct tl_workspace *ws,
                                    const struct tl_attachment_verify_request *request,
                                    struct tl_sink *sink, struct tl_why *why)
{
    struct tl_hash salt;
    struct tl_hash commitment;
    struct tl_json *row;
    enum tl_status status = hash_read(request->salt, "salt", &salt, why);

    if (status != TL_OK)
        return status;
    if (request->file == NULL || (request->commitment == NULL) == (request->receipt == NULL))
        return tl_why_field(why, TL_ERR_USAGE, "receipt",
                            "a file is checked against either a receipt or a commitment");
    row = tl_json_object();
    status = request->receipt != NULL
                 ? receipt_read(ws, request->receipt, &commitment, row, why)
                 : hash_read(request->commitment, "commitment", &commitment, why);
    if (status == TL_OK)
        status = compare(request->file, &salt, &commitment, row, why);
    return tl_emit_if_ok(status, sink, &tl_attachment_verify_shape, &row, why);
}
