/* devices.h -- the devices that get push notifications or WhatsApp messages (ADR 124).
 *
 * They are rows of the tables of addresses.h.  The ledger has no scope of consent for them, so the
 * row itself says whether it holds.  Failures stay in records->db.
 */
#ifndef TL_RECORDS_DEVICES_H
#define TL_RECORDS_DEVICES_H

#include "addresses.h"

/* The records store them beside the values of enum tl_use. */
#define TL_USE_PUSH   ((enum tl_use)TL_USES)
#define TL_USE_SOCIAL ((enum tl_use)(TL_USES + 1))

struct tl_device_kind {
    const char *word; /* of its consent */
    enum tl_use use;
    uint32_t way; /* as the records store it */
    uint8_t channel;
};
/* Static.  Any other address counts as one for push notifications. */
const struct tl_device_kind *tl_device_kind_of(const char *address);

/* The debtor's or customer's newest device that has consent and is not on the stop list; or "".
 * key->address is not used. */
void tl_device_find(struct tl_records *records, const struct tl_address_key *key, enum tl_use use,
                    char *out, size_t cap);
/* In a transaction, after tl_address_keep: it becomes the newest, it no longer counts as dead, and
 * other people's consents for it end. */
void tl_device_claim(struct tl_records *records, const struct tl_address_key *key);
/* In a transaction, ends every consent for it, and sets their `ended_leaf` to 1.  False: it was
 * never on file. */
bool tl_device_end(struct tl_records *records, const struct tl_alias *device);

#endif
