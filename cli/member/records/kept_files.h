/* kept_files.h -- an agency's own copy of what the vault destroys when custody ends.
 *
 * The copies are encrypted, and terms for a search are keyed hashes.
 * Failures stay in records->db, where no status is returned.  Write in a transaction. */
#ifndef TL_RECORDS_KEPT_FILES_H
#define TL_RECORDS_KEPT_FILES_H

#include "records.h"

#include "tl/entry.h"
#include "tl/json.h"

/* `fields` is an object of texts: one version of the vault's data. */
void tl_kept_person_put(struct tl_records *records, const struct tl_id *id, uint32_t version,
                        const struct tl_json *fields);
bool tl_kept_person_has(struct tl_records *records, const struct tl_id *id, uint32_t version);
/* `about` has its "name". */
void tl_kept_document_put(struct tl_records *records, const struct tl_id *id,
                          const struct tl_hash *commitment, const struct tl_json *about,
                          struct tl_bytes content);
/* A commitment is in hex here.  The caller frees out->ptr with tl_mem_free. */
bool tl_kept_document_get(struct tl_records *records, const struct tl_id *id,
                          const char *commitment, struct tl_bytes *out);
void tl_kept_document_drop(struct tl_records *records, const struct tl_id *id,
                           const char *commitment);

enum tl_kept_kind {
    TL_KEPT_PERSON,  /* the fields of a version, without notes */
    TL_KEPT_NOTE,    /* [date, text] */
    TL_KEPT_DOCUMENT /* its `about`; the mark is its commitment */
};
/* The caller gets an array of {mark, version, value}, the newest version first. */
struct tl_json *tl_kept_items(struct tl_records *records, const struct tl_id *id,
                              enum tl_kept_kind kind);
/* The caller gets the ids, in hex, of up to 200 cases that have each word of a name, or the whole
 * text as an account number, customer number, phone number or email address. */
struct tl_json *tl_kept_find(struct tl_records *records, const char *text);
/* Removes all copies of a case. */
void tl_kept_drop(struct tl_records *records, const struct tl_id *id);

/* ---- when a file is looked at again ---- */

enum tl_kept_erasure {
    TL_KEPT_NOT_ORDERED,
    TL_KEPT_ORDERED, /* it waits for the end of the retention period */
    TL_KEPT_ERASED   /* it is carried out */
};
struct tl_kept_review {
    struct tl_id case_id;
    uint64_t after_leaf; /* only a reporting database that is past it can judge */
    int32_t due_on;
    enum tl_kept_erasure erasure;
    bool confirmed; /* a person has asked for the attestation */
};
/* False: the case has none. */
bool tl_kept_review_of(struct tl_records *records, const struct tl_id *id,
                       struct tl_kept_review *out);
void tl_kept_review_put(struct tl_records *records, const struct tl_kept_review *review);
void tl_kept_review_drop(struct tl_records *records, const struct tl_id *id);

#define TL_KEPT_REVIEWS_A_PAGE 256u
struct tl_kept_reviews {
    struct tl_kept_review item[TL_KEPT_REVIEWS_A_PAGE];
    size_t count;
};
/* Those that are due on `today`, are not erased, and lie before the leaf `next`. */
void tl_kept_reviews_due(struct tl_records *records, int32_t today, uint64_t next,
                         struct tl_kept_reviews *out);
/* Some review or attestation is due. */
bool tl_kept_review_is_due(struct tl_records *records, int32_t today);
/* Those that are confirmed, and erased or due. */
void tl_kept_reviews_to_attest(struct tl_records *records, int32_t today,
                               struct tl_kept_reviews *out);

#endif
