/* same_person.h -- the one rule that says whether two records are one person's.
 *
 * Identity spreads protections and counts contacts.  It never chooses an address, because a wrong
 * answer would disclose a debt.  Pure but for tl_people_group's memory. */
#ifndef TL_PEOPLE_SAME_PERSON_H
#define TL_PEOPLE_SAME_PERSON_H

#include "person.h"

struct tl_debt_of {
    const char *customer; /* NULL: not known */
    uint32_t owner;
    bool consumer;
};

/* The numbers are stored: add new ones at the end. */
enum tl_trait {
    /* Two values of one of these three are a conflict. */
    TL_TRAIT_NUMBER, /* Social Security or tax number */
    TL_TRAIT_BORN,
    TL_TRAIT_GENERATION, /* Jr., Sr., III */
    TL_TRAIT_NAME,       /* a consumer's given name and surname; a business's with its parent's */
    TL_TRAIT_WORDS,      /* all words of the name, in any order */
    TL_TRAIT_GIVEN,
    TL_TRAIT_INITIAL, /* of the middle name */
    TL_TRAIT_MIDDLE,  /* the middle name, if it is spelled out */
    TL_TRAIT_PLACE,
    TL_TRAIT_EMAIL,
    TL_TRAIT_PHONE,
    TL_TRAIT_CUSTOMER, /* the number, with its owner */
    TL_TRAIT_BUSINESS, /* the owner of a debt that is no consumer's */
    TL_TRAITS
};
#define TL_TRAITS_THAT_CONFLICT 3u

/* What one debt says of its debtor, as hashes.  Zero: not known. */
struct tl_identity_evidence {
    uint64_t of[TL_TRAITS];
};
/* Only evidence of one `key` can be compared.  It may be empty for evidence that is not stored. */
struct tl_identity_evidence tl_evidence_of(const struct tl_work_person *person,
                                           const struct tl_debt_of *debt, struct tl_bytes key);
/* Both know the trait, and it is equal; or it differs. */
bool tl_trait_agrees(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b,
                     enum tl_trait trait);
bool tl_trait_differs(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b,
                      enum tl_trait trait);
unsigned tl_evidence_conflicts(const struct tl_identity_evidence *a,
                               const struct tl_identity_evidence *b);
/* Takes over the traits that can conflict, where `known` lacks them. */
void tl_evidence_learn(struct tl_identity_evidence *known, const struct tl_identity_evidence *more);

/* docs/guides/identity.md has the table. */
enum tl_likeness { TL_PERSON_DIFFERENT, TL_PERSON_MAYBE, TL_PERSON_SAME };
enum tl_likeness tl_person_grade(const struct tl_identity_evidence *a,
                                 const struct tl_identity_evidence *b);
/* It says enough for another record to be the same. */
bool tl_evidence_suffices(const struct tl_identity_evidence *evidence);

/* Writes the marks by which to find the records that are worth grading, and returns how many.
 * Records without a mark in common are different.  A common mark alone proves nothing. */
#define TL_EVIDENCE_MARKS 6u
size_t tl_evidence_marks(uint64_t out[TL_EVIDENCE_MARKS],
                         const struct tl_identity_evidence *evidence);

/* Sets for each of `count` records the first one of the same person, also over a third that is like
 * both.  With TL_PERSON_SAME it never joins two that conflict, nor a third that fits both to
 * either.  TL_PERSON_MAYBE is for a limit that must err toward fewer contacts.  It takes time in
 * proportion to count log count. */
void tl_people_group(size_t *first, const struct tl_identity_evidence *evidence, size_t count,
                     enum tl_likeness least);

#endif
