/* terms.h -- the words by which a person is found, and their keyed hashes.  Pure. */
#ifndef TL_SEARCH_TERMS_H
#define TL_SEARCH_TERMS_H

#include "records/records.h"

#include "tl/vault_record.h"

#define TL_TERMS_OF_PERSON 48u
#define TL_TERM_LETTERS    64u /* longer words are compared by their beginning */
#define TL_TERM_TEXT       40u

struct tl_search_term {
    enum { TL_TERM_WORD, TL_TERM_PHONE, TL_TERM_EMAIL } kind;
    size_t count;
    uint32_t letter[TL_TERM_LETTERS]; /* in lowercase, without accents */
};
/* Personal data: wipe it. */
struct tl_search_terms {
    struct tl_search_term term[TL_TERMS_OF_PERSON];
    size_t count;
};

void tl_terms_of_person(struct tl_search_terms *out, const struct tl_personal *data);
/* Adds those of one field, by its name in the vault. */
void tl_terms_add_field(struct tl_search_terms *out, struct tl_bytes name, struct tl_bytes value);
/* What somebody typed: one email address, one phone number, or words. */
void tl_terms_of_query(struct tl_search_terms *out, const char *text);
/* Each term of the query is one of the person's, or begins one of the person's words. */
bool tl_terms_match(const struct tl_search_terms *query, const struct tl_search_terms *person);

/* tl_term_hash writes hex digits.  Those of a word begin with those of each of its beginnings that
 * has two letters or more. */
void tl_term_hash(char out[TL_TERM_TEXT], const struct tl_records *records,
                  const struct tl_search_term *term);

#endif
