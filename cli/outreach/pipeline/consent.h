/* consent.h -- whether one number or email address may get a message (people/consents.h). */
#ifndef TL_WORK_CONSENT_H
#define TL_WORK_CONSENT_H

#include "due.h"
#include "people/consents.h"
#include "people/person.h"

struct tl_consent_asker {
    struct tl_casebook *book;
    struct tl_records *records;
    const char *member;
};
/* Why the person's address must not be used in that way, with the remedy; or NULL.  The text is
 * static.  The ledger's permission and the stop list are separate checks.  Failures stay in the
 * databases' handles. */
const char *tl_address_bar(const struct tl_consent_asker *asker, const struct tl_due *due,
                           const struct tl_work_person *person, enum tl_way way);

#endif
