/* consents.h -- finds the consent for one address among a debt's entries (ADR 114).
 *
 * A consent is for the address that staff named, or that a reply came from, or else for the one
 * that the debt had then.  Where that is not known, it is for none.  Whether the ledger permits a
 * contact is a separate question.  Failures stay in the databases' handles. */
#ifndef TL_PEOPLE_CONSENTS_H
#define TL_PEOPLE_CONSENTS_H

#include "records/addresses.h"
#include "reporting/casebook.h"

/* The reference of a consent for another address than the main one begins so. */
#define TL_CONSENT_ELSEWHERE "only-"

struct tl_consent_query {
    struct tl_casebook *book;
    struct tl_records *records;
    const char *member; /* who would make the contact */
    struct tl_address_key key;
    bool main; /* the address is the one in the vault */
    int32_t day;
};

enum tl_consent_basis {
    TL_BASIS_NONE,
    TL_BASIS_GIVEN,
    TL_BASIS_USED,        /* the debtor wrote from there */
    TL_BASIS_HANDED_OVER, /* by the creditor's notice, 12 CFR 1006.6(d)(4)(ii) */
    TL_BASIS_LEDGER       /* no entry is a consent, but the address has never changed */
};

struct tl_address_consent {
    enum tl_consent_basis basis;
    uint64_t leaf;
    int32_t on;
    int32_t renewed_on; /* or found not to be reassigned; at least `on` */
    bool pinned;        /* the records' row is about this entry */
    bool shadowed;      /* the ledger's permission may rest on a consent for another address */
};
struct tl_address_consent tl_address_consent(const struct tl_consent_query *query, enum tl_use use);

/* Why the address's status forbids any contact there, or NULL.  It is static. */
const char *tl_address_status_bar(const struct tl_consent_query *query);
/* Why that use lacks consent, or NULL.  `reg_f`: a US debt collector contacts a consumer. */
const char *tl_address_consent_bar(const struct tl_consent_query *query, enum tl_use use,
                                   bool reg_f);
/* Why the address lacks a consent in writing, and the debtor's own use of it in the last 60 days;
 * or NULL.  New York City requires one of them. */
const char *tl_address_writing_bar(const struct tl_consent_query *query, enum tl_use use);

/* The debtor's main number is surely another than when it was last reported as wrong.  The query's
 * address does not count. */
bool tl_main_number_is_new(const struct tl_consent_query *query);

#endif
