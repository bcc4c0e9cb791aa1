/* Stores a document in the member's vault, and reads one that names its readers. */
#include "shared_documents.h"

#include "tl/api_shared_documents.h"

enum tl_status tl_document_upload(struct tl_client *client, struct tl_document_put put,
                                  struct tl_bytes content, struct tl_document_id *out,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    put.bytes = (uint32_t)content.len;
    while (status == TL_OK && put.offset < put.bytes) {
        const uint32_t left = put.bytes - put.offset;
        const bool last = left <= TL_DOCUMENT_UPLOAD_BYTES;

        put.piece = tl_bytes(content.ptr + put.offset, last ? left : TL_DOCUMENT_UPLOAD_BYTES);
        status =
            tl_client_call(client,
                           &(struct tl_exchange){TL_METHOD_DOCUMENT_PUT, &tl_document_put_record,
                                                 &put, last ? &tl_document_id_record : NULL, out},
                           why);
        put.offset += (uint32_t)put.piece.len;
    }
    return status;
}

enum tl_status tl_shared_document_put(struct tl_client *client, const struct tl_id *id,
                                      const char *name, struct tl_bytes content,
                                      struct tl_body_document *out, struct tl_why *why)
{
    const struct tl_bytes its_name = tl_bytes_str(name);
    struct tl_document_id stored = {};
    uint32_t number;
    enum tl_status status;

    if (content.len == 0 || content.len > TL_DOCUMENT_BYTES_MAX)
        return tl_why_set(why, content.len == 0 ? TL_ERR_USAGE : TL_ERR_LIMIT,
                          "a document must have between 1 byte and 20 MiB");
    if (its_name.len > TL_DOCUMENT_NAME_MAX || !tl_utf8_ok(its_name))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "a file's name must be printable UTF-8 of at most %u bytes; rename the file",
            TL_DOCUMENT_NAME_MAX);
    tl_random(&number, sizeof number);
    status = tl_document_upload(client,
                                (struct tl_document_put){.case_id = *id,
                                                         .upload = TL_UPLOAD_SHARED | number,
                                                         .name = its_name},
                                content, &stored, why);
    if (status == TL_OK)
        *out = (struct tl_body_document){.bytes = (uint32_t)content.len,
                                         .document = stored.commitment};
    return status;
}

enum tl_status tl_shared_document_get(struct tl_client *client, const struct tl_id *id,
                                      const struct tl_hash *commitment, const char *purpose,
                                      struct tl_document_file *out, struct tl_why *why)
{
    const struct tl_shared_document_query query = {*id, tl_bytes_str(purpose), *commitment};

    return tl_client_call(client,
                          &(struct tl_exchange){TL_METHOD_DOCUMENT_GET,
                                                &tl_shared_document_query_record, &query,
                                                &tl_document_file_record, out},
                          why);
}
