/* index.h -- which person each debtor is, by the rule of same_person.h and by staff's word.
 *
 * A person is a random key, which PERSON_MATCH can put on the ledger.  Write
 * in a transaction.  Failures stay in records->db.  One thread. */
#ifndef TL_PEOPLE_INDEX_H
#define TL_PEOPLE_INDEX_H

#include "same_person.h"

#include "records/people_index.h"

struct tl_debtor_id {
    struct tl_id debt;
    uint8_t number; /* 0: the first; then the joint ones */
};

struct tl_person_key {
    char hex[2u * TL_HASH_BYTES + 1u];
};

/* The numbers are stored. */
enum tl_indexed_state {
    TL_INDEXED_PLAIN,
    TL_INDEXED_CORRECTED, /* its new data conflict with its former person's */
    TL_INDEXED_REPLACED,  /* they are somebody else's altogether */
    /* It stays under a key that it conflicts with: it has left the member, or another member has
       tied it again. */
    TL_INDEXED_PARTED
};

struct tl_indexed {
    struct tl_debtor_id who;
    struct tl_person_key person;
    struct tl_identity_evidence evidence;
    int64_t record;
    enum tl_indexed_state state;
    int64_t apart_leaf;
};
/* False: the index lacks that debtor. */
bool tl_people_find(struct tl_records *records, struct tl_debtor_id who, struct tl_indexed *out);

struct tl_indexed_list {
    struct tl_indexed *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* These append: the debtors of a debt, and those of a person. */
void tl_people_of_debt(struct tl_records *records, const struct tl_id *debt,
                       struct tl_indexed_list *out);
void tl_people_of_person(struct tl_records *records, const char *person,
                         struct tl_indexed_list *out);
bool tl_people_has_person(struct tl_records *records, const struct tl_hash *key);

/* Adds a debtor or takes its new data.  Persons whom it shows to be one are joined.  True: the
 * debtor has left the person that it was. */
bool tl_people_put(struct tl_records *records, struct tl_debtor_id who,
                   const struct tl_identity_evidence *evidence);
/* That entry has moved the debt to another customer.  Without `evidence`, the debtor is only
 * forgotten. */
void tl_people_restart(struct tl_records *records, struct tl_debtor_id who,
                       const struct tl_identity_evidence *evidence, int64_t leaf);
void tl_people_set_state(struct tl_records *records, struct tl_debtor_id who,
                         enum tl_indexed_state state);

/* ---- staff's word ---- */

/* `gone` becomes `kept`. */
void tl_people_join(struct tl_records *records, const char *kept, const char *gone);
/* The debtor is not the person that it was taken for.  `leaf` is the entry that says so, if any. */
void tl_people_part(struct tl_records *records, const struct tl_indexed *one, int64_t leaf);
/* `about` is another person, a debt in hex, or a fact's word. */
enum tl_people_answer { TL_ANSWER_NO, TL_ANSWER_YES, TL_ANSWER_NONE };
enum tl_people_answer tl_people_answer_of(struct tl_records *records, const char *person,
                                          const char *about);
void tl_people_answer_keep(struct tl_records *records, const char *person, const char *about,
                           bool yes);
void tl_people_keep_apart(struct tl_records *records, const char *one, const char *other);

/* ---- those who are alike ---- */

/* Notes whether a debt of the person is protected.  True: it is, or was until now. */
bool tl_people_guard(struct tl_records *records, const char *person, bool guarded);
/* Adds, as keys of the object, the other persons who may be this one and of whom staff have not
 * said otherwise: all of them, or only those who are guarded. */
struct tl_json;
void tl_people_alike(struct tl_records *records, const char *person, bool guarded,
                     struct tl_json *persons);

#endif
