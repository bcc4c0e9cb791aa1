/* customer_keys.h -- tells a customer's number from a name that serves as one.
 *
 * A list or an invoice without customer numbers files its debts under the customer's name.  Such a
 * key is personal data.  Failures stay in the databases, and make a key count as a name. */
#ifndef TL_RECORDS_CUSTOMER_KEYS_H
#define TL_RECORDS_CUSTOMER_KEYS_H

#include "records.h"

#include "tl/entry.h"

/* tl_person_hash is the keyed hash by which lists and invoices remember a customer's number and
 * name, or address.  It is stored.  It is odd, or 0 if all texts are empty. */
int64_t tl_person_hash(const struct tl_records *records, const char *const *texts, size_t count);

/* The hash of street, city, state, ZIP code, country, email, phone and language. */
#define TL_LISTED_ADDRESS_TEXTS 8u
int64_t tl_listed_address_hash(const struct tl_records *records,
                               const char *const texts[TL_LISTED_ADDRESS_TEXTS]);
/* Whether that is what a list last gave the case.  `key` is the customer's number, or its name. */
bool tl_listed_name_is(struct tl_records *records, const struct tl_id *id, const char *key,
                       const char *name);
bool tl_listed_address_is(struct tl_records *records, const struct tl_id *id,
                          const char *const texts[TL_LISTED_ADDRESS_TEXTS]);

/* The list or invoice that brought the customer decides.  If there was none, a key with a blank is
 * a name, and so is one of a placed debt without a digit.  `book` is a reporting database;
 * `case_id` is optional, and names a case of the customer that the book may lack. */
bool tl_customer_key_is_name(struct tl_records *records, struct tl_db *book, const char *key,
                             const char *case_id);

#endif
