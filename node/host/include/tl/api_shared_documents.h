/* tl/api_shared_documents.h -- the other question that DOCUMENT_GET takes (tl/api_documents.h).
 *
 * A document that names its readers has no number, so it is asked for by its commitment.  Pure. */
#ifndef TL_API_SHARED_DOCUMENTS_H
#define TL_API_SHARED_DOCUMENTS_H

#include "tl/api_documents.h"

#define TL_SHARED_DOCUMENT_QUERY_FIELDS(FIELD, T)                                                  \
    FIELD(T, ID, case_id, 0, NULL) /* or the id of a Metro 2 file */                               \
    FIELD(T, STR, purpose, TL_ACCESS_PURPOSE_MAX, NULL)                                            \
    FIELD(T, HASH, commitment, 0, NULL)
TL_DECLARE_RECORD(tl_shared_document_query, TL_SHARED_DOCUMENT_QUERY_FIELDS)

/* DOCUMENT_PUT stores such a document if the number of its upload begins with these bits.  The
 * member then needs no custody, and the same content gets a new commitment each time. */
#define TL_UPLOAD_SHARED      UINT64_C(0x7368617200000000)
#define TL_UPLOAD_SHARED_MASK UINT64_C(0xffffffff00000000)

#endif
