/* ways.h -- the table of channels: how the ways to reach a person differ (ADR 124).
 *
 * Code asks a row for a property, and names a way only for what is that way's alone, such as a
 * letter's batch.  No state; any thread. */
#ifndef TL_WORK_WAYS_H
#define TL_WORK_WAYS_H

#include "people/person.h"
#include "records/address_marks.h"
#include "wording/medium.h"

#include "tl/worklist.h"

#define TL_ALL_WAYS 8u

enum tl_address_kind { TL_AT_STREET, TL_AT_PHONE, TL_AT_EMAIL, TL_AT_DEVICE, TL_ADDRESS_KINDS };

/* When an address needs consent. */
enum tl_consent_need {
    TL_NEEDS_NO_CONSENT,
    TL_NEEDS_COLLECTORS_CONSENT, /* where Regulation F applies */
    TL_NEEDS_CONSENT,
    TL_NEEDS_OWN_APP /* the creditor's; a device without consent is not an address at all */
};

struct tl_way_info {
    const char *stored;  /* in the member's records */
    const char *word;    /* for one message */
    const char *purpose; /* of a vault read */
    const char *tag;     /* in its references */
    const char *in_book; /* as a column `way` of the reporting database has it */
    const char *section; /* of the sender's settings; NULL: the sender does not use this way */
    enum tl_way like;    /* the way whose export has its columns */
    uint32_t kinds;      /* the TL_WORK_KIND bits of its items; 0: nothing goes out this way */
    uint32_t marks;      /* what every such contact says (docs/guides/work-lists.md) */
    uint32_t stops;      /* a bit for each way that an opt-out by this one stops */
    enum tl_address_kind address;
    enum tl_consent_need consent;
    enum tl_use use;       /* that a consent on the ledger must be for */
    enum tl_medium medium; /* of its templates, if it has a section */
    uint8_t channel;
    bool awaited; /* its provider reports the result later */
};
extern const struct tl_way_info tl_ways[TL_ALL_WAYS];

/* What to say when a person lacks such an address. */
struct tl_address_lack {
    const char *of_first;
    const char *of_joint;
    const char *for_staff;
};
extern const struct tl_address_lack tl_address_lacks[TL_ADDRESS_KINDS];

/* The person's field for that way; of a letter, the street.  It may be empty. */
const char *tl_way_address(enum tl_way way, const struct tl_work_person *person);
/* That is empty because the vault has a filler. */
bool tl_way_has_filler(enum tl_way way, const struct tl_work_person *person);
/* The way of written messages to an address that somebody typed. */
enum tl_way tl_way_of_address(const char *address);
/* TL_ALL_WAYS: no way has that word. */
enum tl_way tl_way_named(const char *word);
/* A bit for each way that sends to the same kind of address. */
uint32_t tl_ways_to(enum tl_address_kind address);

static inline bool tl_way_is_spoken(enum tl_way way)
{
    return tl_ways[way].like == TL_WAY_CALLS;
}

#endif
