/* tl/facets.h -- what the law of collection remembers about a case.
 *
 * Beside stage and balances a case has facets that most cases never use: who
 * owes together, whom one may reach and how, what was sent and came back, what
 * was promised by law and until when.  They lie in one nested record of the case
 * that is absent while nothing of it was ever said, so a case without them
 * costs one byte.
 *
 * struct tl_facets is that record unpacked: plain arrays, no views except texts
 * of the case's own bytes.  tl_facets_read and tl_facets_write turn one into the
 * other.
 *
 * Bounds: four debtors, and of each the last 24 telephone events (no policy may
 * look further back than the oldest of them: when they are full the oldest
 * gives way, which can only happen after 24 calls inside one window, long past
 * any cap).  Pure. */
#ifndef TL_FACETS_H
#define TL_FACETS_H

#include "tl/entry.h"
#include "tl/reg_f.h"
#include "tl/zones.h"

#define TL_CALLS_MAX     24u
#define TL_LETTERS_MAX   8u
#define TL_PERMITS_MAX   8u
#define TL_MISSED_MAX    16u
#define TL_TIMED_MAX     4u
#define TL_CHANNELS      9u
#define TL_DEALINGS_MAX  8u
#define TL_HELD_MAX      16u
#define TL_ANNOUNCED_MAX 8u
#define TL_CONTACTS_MAX  24u
#define TL_LINES_MAX     32u /* one for each member */
#define TL_TIES_MAX      6u
#define TL_WAITING_MAX   8u
/* Room for a case's facets, encoded with their lists once more. */
#define TL_FACETS_BYTES_MAX 25856u

/* A telephone event; the kinds of tl_phone_event. */
#define TL_PHONED_FIELDS(FIELD, T)                                                                 \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, ENUM, kind, TL_PHONE_REVOKED, &tl_phone_kind_names)                                   \
    FIELD(T, U32, by, TL_PARTY_LAST, NULL) /* who called, was called, got the consent */           \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, ENUM, person, TL_PERSON_FAMILY, &tl_person_names, 14)                                 \
    FIELD(T, U32, party, UINT32_MAX, NULL, 15, 0) /* which third party; 0: not said */

/* A contact with the consumer by any channel, kept only where ST-01 or ST-02 has a row. */
#define TL_CONTACTED_FIELDS(FIELD, T)                                                              \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, U32, by, TL_PARTY_LAST, NULL)                                                         \
    FIELD(T, BOOL, mailed, 0, NULL)                                                                \
    FIELD(T, BOOL, reached, 0, NULL)                                                               \
    FIELD(T, BOOL, at_work, 0, NULL)

/* What one member may build on when it reaches a debtor.  Consent, an address, a contact of his
 * own are given to whom they are given: 12 CFR 1006.6(b)(4)(i), (d)(2)(ii), (4), (5). */
#define TL_DEALING_FIELDS(FIELD, T)                                                                \
    FIELD(T, U32, by, TL_PARTY_LAST, NULL)                                                         \
    FIELD(T, I32, email_until_on, 0, NULL) /* his address may be used; none: it may not */         \
    FIELD(T, BOOL, emailed, 0, NULL)       /* and was */                                           \
    FIELD(T, I32, sms_until_on, 0, NULL)                                                           \
    FIELD(T, I32, sms_on, 0, NULL)          /* last used by him, or found not reassigned */        \
    FIELD(T, I32, others_until_on, 0, NULL) /* may be told of the debt */                          \
    FIELD(T, U16, asked, (1u << TL_CHANNELS) - 1u, NULL) /* media he used, not yet answered */     \
    FIELD(T, I32, asked_on, 0, NULL)                                                               \
    FIELD(T, I32, messages_on, 0, NULL) /* the last day of messages he did not ask for */          \
    FIELD(T, U8, emails, UINT8_MAX, NULL)                                                          \
    FIELD(T, U8, texts, UINT8_MAX, NULL)                                                           \
    FIELD(T, U8, others, UINT8_MAX, NULL) /* to a device or on a platform */                       \
    FIELD(T, U16, agreed, (1u << TL_CHANNELS) - 1u, NULL, 15, 0)  /* since the last opt-out */     \
    FIELD(T, U16, revoked, (1u << TL_CHANNELS) - 1u, NULL, 15, 0) /* consent was withdrawn */      \
    /* hours that the consumer consented to; none when the minutes are equal */                    \
    FIELD(T, U16, hours_from_min, 1439, NULL, 15, 0)                                               \
    FIELD(T, U16, hours_to_min, 1439, NULL, 15, 0)                                                 \
    FIELD(T, I32, hours_from_on, 0, NULL, 15, TL_DATE_NONE)                                        \
    FIELD(T, I32, hours_until_on, 0, NULL, 15, TL_DATE_NONE)

/* A key of the person (tl/person.h), and the leaf of the last report that the case has seen. */
#define TL_TIE_FIELDS(FIELD, T)                                                                    \
    FIELD(T, HASH, key, 0, NULL)                                                                   \
    FIELD(T, U64, seen, UINT64_MAX, NULL)

/* Another owner's report that waits for an answer (ADR 91).  It does not say who made it.  The
 * fields from `kind` to `until_on` are the report's (tl/person.h). */
#define TL_WAITING_FIELDS(FIELD, T)                                                                \
    FIELD(T, U32, number, UINT32_MAX, NULL) /* from 1, for each debtor */                          \
    FIELD(T, U8, kind, 6, NULL)                                                                    \
    FIELD(T, U8, value, UINT8_MAX, NULL)                                                           \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, I32, since_on, 0, NULL) /* when it reached this debt */

/* The last day of a consent that has one. */
#define TL_CONSENT_END_FIELDS(FIELD, T)                                                            \
    FIELD(T, ENUM, scope, TL_CONSENTS - 1u, &tl_consent_scope_names)                               \
    FIELD(T, I32, until_on, 0, NULL)

/* One of those who owe. */
#define TL_DEBTOR_FIELDS(FIELD, T)                                                                 \
    FIELD(T, BIN, subject, TL_HASH_BYTES, NULL)                                                    \
    FIELD(T, U8, ecoa, 9, NULL)                                                                    \
    FIELD(T, U32, holds, (1u << TL_HOLDS) - 1u, NULL) /* set by facts about this one */            \
    FIELD(T, U8, chapter, 15, NULL)                   /* of a bankruptcy that runs; 0: none */     \
    FIELD(T, BIN, zones, TL_BODY_ZONES_MAX * 2u, NULL)                                             \
    FIELD(T, U16, quiet_from_min, 1439, NULL)                                                      \
    FIELD(T, U16, quiet_to_min, 1439, NULL)                                                        \
    FIELD(T, BOOL, no_work, 0, NULL)                                                               \
    FIELD(T, STR, residence, TL_VENUE_MAX, NULL)                                                   \
    FIELD(T, U16, closed, (1u << TL_CHANNELS) - 1u, NULL)    /* channels opted out of */           \
    FIELD(T, U16, confirmed, (1u << TL_CHANNELS) - 1u, NULL) /* whose opt-out was confirmed */     \
    FIELD(T, U8, consents, (1u << TL_CONSENTS) - 1u, NULL)                                         \
    FIELD(T, I32, revoked_on, 0, NULL)     /* the consent to autodialled calls */                  \
    FIELD(T, I32, email_on, 0, NULL)       /* last used by the consumer */                         \
    FIELD(T, I32, sms_on, 0, NULL)         /* last used, or found not reassigned */                \
    FIELD(T, I32, handed_over_on, 0, NULL) /* the creditor announced it */                         \
    FIELD(T, U8, handed_over, 15, NULL)    /* channels of that notice: 1 e-mail, 2 SMS */          \
    FIELD(T, U8, reply_channel, 255, NULL) /* of the consumer's own contact; 255: none open */     \
    FIELD(T, U8, location_calls, UINT8_MAX, NULL)                                                  \
    FIELD(T, I32, attorney_asked_on, 0, NULL)                                                      \
    FIELD(T, I32, service_from_on, 0, NULL) /* military */                                         \
    FIELD(T, I32, service_until_on, 0, NULL)                                                       \
    FIELD(T, LIST, calls, TL_CALLS_MAX, &tl_phoned_record)                                         \
    FIELD(T, LIST, consent_ends, TL_CONSENTS, &tl_consent_end_record)                              \
    /* members; 255: nobody */                                                                     \
    FIELD(T, U32, asked_by, TL_PARTY_LAST, NULL, 14,                                               \
          UINT8_MAX) /* the attorney, attorney_asked_on */                                         \
    FIELD(T, U32, located_by, TL_PARTY_LAST, NULL, 14,                                             \
          UINT8_MAX)                                   /* who made the location_calls */           \
    FIELD(T, U64, asked_item, UINT64_MAX, NULL, 14, 0) /* the letter he was asked by */            \
    FIELD(T, U32, answers, UINT32_MAX, NULL, 14, 0)    /* bit per member he wrote to: one each */  \
    /* Represented, and yet to be reached directly: by whom, which channels, when. */              \
    FIELD(T, U32, direct_by, TL_PARTY_LAST, NULL, 14, UINT8_MAX)                                   \
    FIELD(T, U16, direct, (1u << TL_CHANNELS) - 1u, NULL, 14, 0)                                   \
    FIELD(T, I32, direct_from_on, 0, NULL, 14, TL_DATE_NONE)                                       \
    FIELD(T, I32, direct_until_on, 0, NULL, 14, TL_DATE_NONE)                                      \
    FIELD(T, I32, pressed_on, 0, NULL, 14, TL_DATE_NONE)         /* spoken to past the attorney */ \
    FIELD(T, I32, zones_on, 0, NULL, 14, TL_DATE_NONE)           /* when `zones` was noted */      \
    FIELD(T, BIN, found, TL_FOUND_MAX *TL_FOUND_BYTES, NULL, 14) /* zones, and who found them */   \
    FIELD(T, LIST, dealings, TL_DEALINGS_MAX, &tl_dealing_record, 14)                              \
    FIELD(T, U32, handed_to, TL_PARTY_LAST, NULL, 14,                                              \
          UINT8_MAX)                          /* the collector it named; 255: next */              \
    FIELD(T, BOOL, email_passes, 0, NULL, 14) /* the last collector wrote to it, and might */      \
    FIELD(T, LIST, contacts, TL_CONTACTS_MAX, &tl_contacted_record, 15)                            \
    FIELD(T, LIST, ties, TL_TIES_MAX, &tl_tie_record, 15)                                          \
    FIELD(T, U32, told, TL_PARTY_LAST, NULL, 15, UINT8_MAX) /* the holder whose reports it has */  \
    FIELD(T, BOOL, wrong_number, 0, NULL, 15)                                                      \
    FIELD(T, I32, moved_on, 0, NULL, 15, TL_DATE_NONE)                                             \
    FIELD(T, I32, bankruptcy_over_on, 0, NULL, 15, TL_DATE_NONE) /* for this debt */               \
    FIELD(T, U8, quiet_days, 127, NULL, 15, 0)                   /* bit 0: Monday */               \
    FIELD(T, LIST, waiting, TL_WAITING_MAX, &tl_waiting_record, 16)                                \
    FIELD(T, U32, waited, UINT32_MAX, NULL, 16, 0)  /* the last number given out */                \
    FIELD(T, U8, retracted, UINT8_MAX, NULL, 16, 0) /* waiting reports, since the last answer */   \
    FIELD(T, U8, doubted, UINT8_MAX, NULL, 16, 0)   /* bit per kind: its end elsewhere was told */

/* A letter or electronic message about the debt, of the present collector. */
#define TL_LETTER_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U64, item, UINT64_MAX, NULL) /* first bytes of its name's hash */                     \
    FIELD(T, I32, sent_on, 0, NULL)                                                                \
    FIELD(T, I32, returned_on, 0, NULL)                                                            \
    FIELD(T, BOOL, spoken, 0, NULL)                                                                \
    FIELD(T, BOOL, validation, 0, NULL)

/* The last answer of each kind, by act and debtor. */
#define TL_LEAVE_FIELDS(FIELD, T)                                                                  \
    FIELD(T, ENUM, act, TL_ACTS - 1u, &tl_act_kind_names)                                          \
    FIELD(T, U8, debtor, TL_DEBTORS_MAX - 1u, NULL)                                                \
    FIELD(T, U32, member, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, BOOL, allowed, 0, NULL)                                                               \
    FIELD(T, I32, until_on, 0, NULL)

/* A term that passed, so that it is said once. */
#define TL_MISSED_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U8, rule, UINT8_MAX, NULL)                                                            \
    FIELD(T, I32, due_on, 0, NULL)

/* A hold with an end. */
#define TL_TIMED_FIELDS(FIELD, T)                                                                  \
    FIELD(T, ENUM, hold, TL_HOLDS - 1u, &tl_hold_names)                                            \
    FIELD(T, I32, until_on, 0, NULL)

/* A rule of the policy that was due and found no leave: it is tried again.  By which rule of
 * law, and why, as of the last try. */
#define TL_HELD_FIELDS(FIELD, T)                                                                   \
    FIELD(T, U8, rule, UINT8_MAX, NULL)                                                            \
    FIELD(T, I32, anchor, 0, NULL) /* the date it was counted from */                              \
    FIELD(T, I32, since_on, 0, NULL)                                                               \
    FIELD(T, I32, tried_on, 0, NULL)                                                               \
    FIELD(T, U8, law, UINT8_MAX, NULL)                                                             \
    FIELD(T, U8, why, UINT8_MAX, NULL) /* enum tl_broken, or TL_HELD_... */                        \
    FIELD(T, I32, next_on, 0, NULL)    /* tried again, unless something comes before */

/* A notice of a debit.  A NOTICE `deposit` states no day and no amount. */
#define TL_ANNOUNCED_FIELDS(FIELD, T)                                                              \
    FIELD(T, I32, sent_on, 0, NULL)                                                                \
    FIELD(T, I32, debit_on, 0, NULL)                                                               \
    FIELD(T, I64, amount_minor, 0, NULL)

/* One member's tradeline.  The other fields have a bit for each bureau on the ledger. */
#define TL_FURNISHED_LINE_FIELDS(FIELD, T)                                                         \
    FIELD(T, U8, furnisher, TL_LINES_MAX - 1u, NULL)                                               \
    FIELD(T, U32, got, UINT32_MAX, NULL)      /* ever */                                           \
    FIELD(T, U32, standing, UINT32_MAX, NULL) /* and has had no deletion since */                  \
    FIELD(T, U32, paid, UINT32_MAX, NULL) /* its last report says paid, which is still right */    \
    FIELD(T, U32, to_correct, UINT32_MAX, NULL) /* no report since the answer `modified` */

#define TL_FACET_FIELDS(FIELD, T)                                                                  \
    FIELD(T, STR, signed_in, TL_VENUE_MAX, NULL)                                                   \
    FIELD(T, I32, collector_on, 0, NULL)  /* first communication of the present collector */       \
    FIELD(T, I32, validation_on, 0, NULL) /* notice sent */                                        \
    FIELD(T, I32, closed_on, 0, NULL)     /* the account, by the consumer */                       \
    FIELD(T, U64, postdated_item, UINT64_MAX, NULL)                                                \
    FIELD(T, I32, postdated_on, 0, NULL) /* to be deposited */                                     \
    FIELD(T, I32, postdated_taken_on, 0, NULL)                                                     \
    FIELD(T, I32, deposit_notice_on, 0, NULL)                                                      \
    FIELD(T, BOOL, autopay, 0, NULL)                                                               \
    FIELD(T, BOOL, autopay_varies, 0, NULL)                                                        \
    FIELD(T, I64, autopay_minor, 0, NULL)                                                          \
    FIELD(T, I32, autopay_revoked_on, 0, NULL)                                                     \
    FIELD(T, U8, bounces, UINT8_MAX, NULL) /* debits returned, one after the other */              \
    FIELD(T, I32, debited_on, 0, NULL)     /* the last one, if it was not returned */              \
    FIELD(T, I32, negative_notice_on, 0, NULL)                                                     \
    FIELD(T, I32, first_furnished_on, 0, NULL) /* by a lender */                                   \
    FIELD(T, U8, furnisher, UINT8_MAX, NULL)   /* member; 255: nobody */                           \
    FIELD(T, I32, stale_on, 0, NULL)           /* what was furnished is no longer so */            \
    FIELD(T, I32, restated_on, 0, NULL)                                                            \
    FIELD(T, I32, bureau_on, 0, NULL)                                                              \
    FIELD(T, U32, rejects, UINT32_MAX, NULL)                                                       \
    FIELD(T, I32, reaged_on, 0, NULL)                                                              \
    FIELD(T, I32, reaged_before_on, 0, NULL)                                                       \
    FIELD(T, I32, reaged_to_on, 0, NULL) /* days past due count from there */                      \
    FIELD(T, BOOL, recall_objected, 0, NULL)                                                       \
    FIELD(T, BOOL, reactivation_stopped, 0, NULL)                                                  \
    FIELD(T, BOOL, reaffirmed, 0, NULL)                                                            \
    FIELD(T, BOOL, served, 0, NULL)                                                                \
    FIELD(T, BOOL, answered, 0, NULL)                                                              \
    FIELD(T, I64, garnished_minor, 0, NULL)                                                        \
    FIELD(T, I32, incurred_on, 0, NULL) /* a debt that was bought, by its first case */            \
    FIELD(T, I32, legal_notice_until_on, 0, NULL)                                                  \
    FIELD(T, I32, idtheft_reported_on, 0, NULL)                                                    \
    FIELD(T, LIST, debtors, TL_DEBTORS_MAX, &tl_debtor_record)                                     \
    FIELD(T, LIST, letters, TL_LETTERS_MAX, &tl_letter_record)                                     \
    FIELD(T, LIST, leaves, TL_PERMITS_MAX, &tl_leave_record)                                       \
    FIELD(T, LIST, missed, TL_MISSED_MAX, &tl_missed_record)                                       \
    FIELD(T, LIST, timed, TL_TIMED_MAX, &tl_timed_record)                                          \
    /* days past due of instalments count from there, since a payment came back */                 \
    FIELD(T, I32, returned_to_on, 0, NULL, 14, TL_DATE_NONE)                                       \
    FIELD(T, I32, verified_on, 0, NULL, 14, TL_DATE_NONE) /* by the present collector */           \
    FIELD(T, I32, itemised_on, 0, NULL, 14, TL_DATE_NONE) /* as that one told the consumer */      \
    FIELD(T, ENUM, itemised_by, TL_ITEMISED_JUDGMENT, &tl_itemised_names, 14, 0)                   \
    FIELD(T, I32, billing_answered_on, 0, NULL, 14, TL_DATE_NONE) /* and something stays owed */   \
    /* The last answer to a dispute that stopped a collector, should it come back: */              \
    FIELD(T, U64, answer_item, UINT64_MAX, NULL, 14, 0) /* 0: none */                              \
    FIELD(T, U64, answered_name, UINT64_MAX, NULL, 14, 0)                                          \
    FIELD(T, I64, answered_minor, 0, NULL, 14, 0)                                                  \
    FIELD(T, I32, answered_from_on, 0, NULL, 14, TL_DATE_NONE)                                     \
    FIELD(T, I32, autopay_from_on, 0, NULL, 14, TL_DATE_NONE) /* the first debit authorised */     \
    FIELD(T, I32, began_on, 0, NULL, 14, TL_DATE_NONE) /* the time to sue, with former owners */   \
    FIELD(T, LIST, held, TL_HELD_MAX, &tl_held_back_record, 14)                                    \
    FIELD(T, I64, debited_minor, 0, NULL, 15, 0)   /* the last debit under this authorization */   \
    FIELD(T, BOOL, debits_stopped, 0, NULL, 15, 0) /* by a return code */                          \
    FIELD(T, LIST, announced, TL_ANNOUNCED_MAX, &tl_announced_record, 15)                          \
    FIELD(T, U32, collector, TL_PARTY_LAST, NULL, 15,                                              \
          UINT8_MAX) /* of collector_on; 255: not known */                                         \
    FIELD(T, U8, idtheft_bureau, UINT8_MAX, NULL, 15, UINT8_MAX) /* of idtheft_reported_on */      \
    /* Holds and closed channels that came from another debt on relayed_on. */                     \
    FIELD(T, U32, relayed_holds, (1u << TL_HOLDS) - 1u, NULL, 15)                                  \
    FIELD(T, U16, relayed_closed, (1u << TL_CHANNELS) - 1u, NULL, 15)                              \
    FIELD(T, I32, relayed_on, 0, NULL, 15, TL_DATE_NONE)                                           \
    /* another member's late fact brought a charge-off forward: none is due before that day */     \
    FIELD(T, I32, loss_grace_on, 0, NULL, 16, TL_DATE_NONE)                                        \
    FIELD(T, I32, unconfirmed_on, 0, NULL, 16, TL_DATE_NONE) /* when tl_case.unconfirmed began */  \
    FIELD(T, LIST, lines, TL_LINES_MAX, &tl_furnished_line_record, 18)

TL_DECLARE_RECORD(tl_phoned, TL_PHONED_FIELDS)
TL_DECLARE_RECORD(tl_contacted, TL_CONTACTED_FIELDS)
TL_DECLARE_RECORD(tl_dealing, TL_DEALING_FIELDS)
TL_DECLARE_RECORD(tl_consent_end, TL_CONSENT_END_FIELDS)
TL_DECLARE_RECORD(tl_tie, TL_TIE_FIELDS)
TL_DECLARE_RECORD(tl_waiting, TL_WAITING_FIELDS)
TL_DECLARE_RECORD(tl_debtor, TL_DEBTOR_FIELDS)
TL_DECLARE_RECORD(tl_letter, TL_LETTER_FIELDS)
TL_DECLARE_RECORD(tl_leave, TL_LEAVE_FIELDS)
TL_DECLARE_RECORD(tl_missed, TL_MISSED_FIELDS)
TL_DECLARE_RECORD(tl_timed, TL_TIMED_FIELDS)
TL_DECLARE_RECORD(tl_held_back, TL_HELD_FIELDS)
TL_DECLARE_RECORD(tl_announced, TL_ANNOUNCED_FIELDS)
TL_DECLARE_RECORD(tl_furnished_line, TL_FURNISHED_LINE_FIELDS)
TL_DECLARE_RECORD(tl_facet, TL_FACET_FIELDS)

/* A debtor with room for the calls; `d.calls` counts them. */
struct tl_debtor_facts {
    struct tl_debtor d;
    struct tl_phoned call[TL_CALLS_MAX];
    int32_t consent_until_on[TL_CONSENTS];        /* TL_DATE_NONE: until it is revoked */
    uint8_t found[TL_FOUND_MAX * TL_FOUND_BYTES]; /* room for d.found, once it changes */
    struct tl_dealing dealing[TL_DEALINGS_MAX];
    struct tl_contacted contact[TL_CONTACTS_MAX];
    struct tl_tie tie[TL_TIES_MAX];
    struct tl_waiting waiting[TL_WAITING_MAX];
    uint8_t zones[TL_BODY_ZONES_MAX * 2u]; /* room for d.zones, after a move */
};

struct tl_facets {
    struct tl_facet f; /* its lists only count */
    struct tl_debtor_facts debtor[TL_DEBTORS_MAX];
    struct tl_letter letter[TL_LETTERS_MAX];
    struct tl_leave leave[TL_PERMITS_MAX];
    struct tl_missed missed[TL_MISSED_MAX];
    struct tl_timed timed[TL_TIMED_MAX];
    struct tl_held_back held[TL_HELD_MAX];
    struct tl_announced announced[TL_ANNOUNCED_MAX];
    struct tl_furnished_line line[TL_LINES_MAX];
    bool used;      /* false: nothing was ever said; not written */
    uint32_t fixes; /* tl_law_fixes of the rules in force, by whoever reads them; not written */
};

/* tl_facets_init: nothing was ever said, one debtor. */
void tl_facets_init(struct tl_facets *facets);
/* tl_facets_read unpacks the list of a case, empty or of one element.  Texts
 * borrow the case's bytes. */
void tl_facets_read(struct tl_facets *facets, struct tl_list list);
/* tl_facets_write packs them; `scratch` takes the lists.  An empty list when
 * nothing was ever said. */
struct tl_list tl_facets_write(const struct tl_facets *facets, struct tl_buf *scratch,
                               struct tl_buf *out);
/* What the law holds back of a case, as its facets are written. */
struct tl_list tl_facets_held(struct tl_list list);
/* How many owe: one at least. */
uint32_t tl_facets_debtors(const struct tl_facets *facets);
/* tl_dealing_of is what a member may build on; one that has nothing if it never dealt with
 * the debtor.  Valid until the facets change. */
const struct tl_dealing *tl_dealing_of(const struct tl_debtor_facts *debtor, uint32_t member);
/* tl_dealing_with is the same to be changed; of too many the oldest gives way. */
struct tl_dealing *tl_dealing_with(struct tl_debtor_facts *debtor, uint32_t member);
/* tl_dealings_adopt: what older rules noted without saying to whom it was given goes to who has
 * the case. */
void tl_dealings_adopt(struct tl_facets *facets, uint32_t member);
/* tl_email_open: he used his e-mail address with the member, agreed to it, or did not object
 * within so many days after the creditor had announced that it hands the address over. */
bool tl_email_open(const struct tl_debtor_facts *debtor, uint32_t member, int32_t on,
                   int64_t optout_days);
/* tl_may_answer: it answers, once, what he began by the same medium: comment 6(b)(1)-2, 12 CFR
 * 1006.14(h)(2)(ii). */
bool tl_may_answer(const struct tl_dealing *dealing, uint8_t channel, uint32_t marks);
/* tl_unasked_message: an electronic one that neither answers him nor confirms a refusal. */
bool tl_unasked_message(const struct tl_dealing *dealing, uint8_t channel, uint32_t marks);
/* tl_messages counts those of a day by one medium; tl_message_add adds one. */
uint32_t tl_messages(const struct tl_dealing *dealing, uint8_t channel, int32_t on);
void tl_message_add(struct tl_dealing *dealing, uint8_t channel, int32_t on);
/* tl_channels_refused gives the bits that an opt-out closes under rules 15: a recorded voice is a
 * call, too. */
static inline uint32_t tl_channels_refused(uint8_t channel)
{
    return 1u << channel | (channel == TL_CHANNEL_CALL ? 1u << TL_CHANNEL_VOICE : 0u);
}
/* tl_call_counts: a call that was placed counts for how often one may call that person about
 * that debt: 12 CFR 1006.14(b)(3), (4). */
bool tl_call_counts(uint8_t person, uint8_t outcome, uint32_t marks);
/* tl_debtor_consents: a consent was given, not revoked, and has not lapsed by that day. */
bool tl_debtor_consents(const struct tl_debtor_facts *debtor, enum tl_consent_scope scope,
                        int32_t on);
/* tl_consent_lapsed: whatever became of it, a consent had an end, and that day is past. */
bool tl_consent_lapsed(const struct tl_debtor_facts *debtor, enum tl_consent_scope scope,
                       int32_t on);

#endif
