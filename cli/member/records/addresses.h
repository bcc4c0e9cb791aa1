/* addresses.h -- a debtor's phone numbers and email addresses, as staff recorded them (ADR 114).
 *
 * The ledger says whether a consent holds.  These rows say which address it is for, how it was
 * given, and whether the address is good.  Rows are found by alias, and their words are encrypted.
 * Failures stay in records->db. */
#ifndef TL_RECORDS_ADDRESSES_H
#define TL_RECORDS_ADDRESSES_H

#include "address_marks.h"
#include "messages.h"

struct tl_address_key {
    struct tl_id case_id;
    uint8_t debtor;
    struct tl_alias address;
    struct tl_alias customer; /* whose other debts share a status; may be empty */
};
struct tl_alias tl_address_owner(const struct tl_records *records, uint32_t owner, uint8_t debtor,
                                 const char *customer);

/* Likewise, for a debt that goes to another customer. */
void tl_addresses_leave(struct tl_records *records, const struct tl_id *id);

/* `words` has address and source.  Unless it `replaces` them, a known address keeps its words. */
void tl_address_keep(struct tl_records *records, const struct tl_address_key *key,
                     const struct tl_json *words, bool replaces);
/* The caller gets the words of the debtor's addresses, oldest first. */
struct tl_json *tl_addresses_kept(struct tl_records *records, const struct tl_id *id,
                                  uint8_t debtor);

/* The status is an enum tl_address_status, and 0 is good. */
void tl_address_status_set(struct tl_records *records, const struct tl_address_key *key,
                           uint8_t status);
uint8_t tl_address_status_of(struct tl_records *records, const struct tl_address_key *key);

/* A person has given it a status, and so has looked at it. */
bool tl_address_is_checked(struct tl_records *records, const struct tl_address_key *key);

struct tl_address_pin {
    char entry[TL_EXT_REF_MAX + 1u]; /* the consent's reference, or # and its leaf; "": none */
    uint64_t ended_leaf;             /* consents before it have ended for this address */
};
/* *words, if asked for, is the caller's or NULL: how and by. */
struct tl_address_pin tl_address_pin_of(struct tl_records *records,
                                        const struct tl_address_key *key, enum tl_use use,
                                        struct tl_json **words);
/* `words` is optional. */
void tl_address_pin_set(struct tl_records *records, const struct tl_address_key *key,
                        enum tl_use use, const struct tl_address_pin *pin,
                        const struct tl_json *words);

#endif
