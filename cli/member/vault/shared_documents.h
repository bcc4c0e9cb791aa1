/* shared_documents.h -- documents that name their readers: a Metro 2 file on its way, and what a
 * bureau and a furnisher send each other about a dispute (tl/documents.h). */
#ifndef TL_VAULT_SHARED_DOCUMENTS_H
#define TL_VAULT_SHARED_DOCUMENTS_H

#include "client/client.h"

#include "tl/api_documents.h"

/* Stores 1 byte to 20 MiB in the member's own vault, under the id of a case or of a file.  The
 * caller then records *out in an entry, or the node destroys the document after a day. */
TL_MUST_USE enum tl_status tl_shared_document_put(struct tl_client *client, const struct tl_id *id,
                                                  const char *name, struct tl_bytes content,
                                                  struct tl_body_document *out, struct tl_why *why);
/* *out borrows from the client until its next request.  The node logs the read.
 * TL_ERR_NOT_FOUND: the document has not arrived yet.  TL_ERR_DENIED: it is erased, or not for this
 * member. */
TL_MUST_USE enum tl_status tl_shared_document_get(struct tl_client *client, const struct tl_id *id,
                                                  const struct tl_hash *commitment,
                                                  const char *purpose, struct tl_document_file *out,
                                                  struct tl_why *why);

/* Sends all pieces of a file to the member's node, whoever is to read it.  `put` has its case, its
 * name and the number of the upload. */
TL_MUST_USE enum tl_status tl_document_upload(struct tl_client *client, struct tl_document_put put,
                                              struct tl_bytes content, struct tl_document_id *out,
                                              struct tl_why *why);

#endif
