/* tl/person_entries.h -- bodies of the entries about the person behind a debt (rules 15, ADR 49).
 *
 * Included by tl/law_entries.h, never by itself.  Pure. */
#ifndef TL_PERSON_ENTRIES_H
#define TL_PERSON_ENTRIES_H

#include "tl/record.h"

enum tl_protection {
    TL_PROTECTION_CEASE = 0,
    TL_PROTECTION_OPT_OUT = 1,
    TL_PROTECTION_WRONG_NUMBER = 2,
    TL_PROTECTION_DEATH = 3,
    TL_PROTECTION_BANKRUPTCY = 4,
    TL_PROTECTION_IDENTITY_THEFT = 5
};
enum tl_end_ground {
    TL_GROUND_ERROR = 0,     /* the author recorded it by mistake */
    TL_GROUND_WITHDRAWN = 1, /* by the consumer */
    TL_GROUND_DISPROVED = 2  /* the author checked it, whoever reported it */
};
extern const struct tl_names tl_protection_names;
extern const struct tl_names tl_end_ground_names;

/* Debts that have a key in common are one person's.  `key` is a keyed hash, or zero for none.
 * `separate` first drops the debtor's other keys, the AGREEMENT's subject too. */
#define TL_BODY_PERSON_MATCH_FIELDS(FIELD, T)                                                      \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, HASH, key, 0, NULL)                                                                   \
    FIELD(T, BOOL, separate, 0, NULL)
/* `channel` is that of an opt-out. */
#define TL_BODY_PROTECTION_END_FIELDS(FIELD, T)                                                    \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, ENUM, protection, TL_PROTECTION_IDENTITY_THEFT, &tl_protection_names)                 \
    FIELD(T, ENUM, reason, TL_GROUND_DISPROVED, &tl_end_ground_names)                              \
    FIELD(T, ENUM, channel, TL_CHANNEL_POSTCARD, &tl_channel_names)
/* The answer to the report that waits on the debtor under that number (tl_waiting, rules 16). */
#define TL_BODY_REPORT_ANSWER_FIELDS(FIELD, T)                                                     \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, U32, report, UINT32_MAX, NULL)                                                        \
    FIELD(T, BOOL, confirmed, 0, NULL)
/* The author may make contact in these minutes of the consumer's day, from the entry's date
 * through until_on (none: until it is revoked), 12 CFR 1006.6(b)(4)(i).  Equal minutes revoke. */
#define TL_BODY_HOURS_CONSENT_FIELDS(FIELD, T)                                                     \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, U16, from_min, 1439, NULL)                                                            \
    FIELD(T, U16, to_min, 1439, NULL)                                                              \
    FIELD(T, I32, until_on, 0, NULL)
/* A third party is asked where the consumer is, 12 CFR 1006.10.  `party` is the author's label
 * for that person, never a name or number.  A request for permission has it as its `clause`. */
#define TL_BODY_LOCATION_CALL_FIELDS(FIELD, T)                                                     \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, STR, party, 64, NULL)                                                                 \
    FIELD(T, ENUM, channel, TL_CHANNEL_POSTCARD, &tl_channel_names)                                \
    FIELD(T, ENUM, outcome, TL_CONTACT_BOUNCED, &tl_contact_outcome_names)                         \
    FIELD(T, U32, marks, TL_MARKS_ALL, NULL)
/* Where the consumer lives from the entry's date on; zones as in PREFERENCES. */
#define TL_BODY_MOVED_FIELDS(FIELD, T)                                                             \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, STR, jurisdiction, 8, NULL)                                                           \
    FIELD(T, BIN, zones, TL_BODY_ZONES_MAX * 2u, NULL)
/* The weekdays on which the consumer wants no call, text or email, 12 CFR 1006.6(b)(1).  It takes
 * the place of the last such entry. */
#define TL_BODY_QUIET_DAYS_FIELDS(FIELD, T)                                                        \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, BOOL, monday, 0, NULL)                                                                \
    FIELD(T, BOOL, tuesday, 0, NULL)                                                               \
    FIELD(T, BOOL, wednesday, 0, NULL)                                                             \
    FIELD(T, BOOL, thursday, 0, NULL)                                                              \
    FIELD(T, BOOL, friday, 0, NULL)                                                                \
    FIELD(T, BOOL, saturday, 0, NULL)                                                              \
    FIELD(T, BOOL, sunday, 0, NULL)

#endif
