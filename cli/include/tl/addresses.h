/* tl/addresses.h -- a debtor's phone numbers and email addresses, and the consent for each.
 *
 * Messages go to the main number and the main email address, which are those in the vault.  A text,
 * a recorded call, or a collector's email to a consumer needs consent for that very address.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ADDRESSES_H
#define TL_ADDRESSES_H

#include "tl/consumer.h"

/* The records store these numbers. */
enum tl_address_status {
    TL_STATUS_GOOD,
    TL_STATUS_WRONG_PERSON,
    TL_STATUS_BOUNCED,
    TL_STATUS_REASSIGNED,
    TL_STATUS_AT_WORK
};
extern const struct tl_names tl_address_status_names, tl_address_source_names, tl_consent_use_names,
    tl_consent_how_names;

extern const struct tl_shape tl_addresses_shape, tl_address_record_shape;

/* Lists every debtor's addresses, with a logged read of the vault. */
TL_MUST_USE enum tl_status tl_addresses(struct tl_workspace *ws, const struct tl_case_name *name,
                                        const char *purpose, struct tl_sink *sink,
                                        struct tl_why *why);

/* Adds an address, which has no consent, or changes one.  A status counts for all of the customer's
 * debts.  Nothing goes to an address that is a wrong person's, bounced or reassigned, and the first
 * and the last end its consents.  After a report of a wrong number, a new number becomes the main
 * one, the old one is marked as a wrong person's, and calls go on.  A repeat changes nothing. */
struct tl_address_request {
    struct tl_consumer_target who;
    const char *address; /* however it is written */
    const char *source;  /* one of tl_address_source_names; optional */
    bool has_status;
    enum tl_address_status status;
    bool main; /* messages go there from now on; also if the debtor has no other */
};
TL_MUST_USE enum tl_status tl_address_record(struct tl_workspace *ws,
                                             const struct tl_address_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* Records or ends consent for a known address; TL_ERR_NOT_FOUND for another.  Ending it for the
 * main address ends that use for the debtor's other addresses too.  The result is tl_action_shape.
 * For push, the address is push:TOKEN, and need not be known.  That consent counts for all of the
 * customer's debts, also later ones.  TL_ERR_REFUSED: the device is on the stop list.
 */
struct tl_consent_request {
    struct tl_consumer_target who;
    const char *address;
    uint8_t use;     /* the place in tl_consent_use_names */
    bool ends;       /* the debtor withdrew it */
    const char *how; /* one of tl_consent_how_names; a consent needs it */
    const char *by;  /* who took it; optional */
    struct tl_day until;
};
TL_MUST_USE enum tl_status tl_consent_record(struct tl_workspace *ws,
                                             const struct tl_consent_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

#endif
