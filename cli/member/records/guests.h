/* guests.h -- the guests that the member hosts, in its records (ADR 125).
 *
 * The ledger knows a guest only by its number (tl/party.h).  Each
 * lookup uses an index.  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_GUESTS_H
#define TL_RECORDS_GUESTS_H

#include "records.h"

#include "tl/policy.h"

#define TL_GUEST_NAME_TEXT    129u
#define TL_GUEST_CONTACT_TEXT 129u

/* The numbers are stored. */
enum tl_guest_state {
    TL_GUEST_INVITED, /* the ledger may not know it yet */
    TL_GUEST_ACTIVE,
    TL_GUEST_LEAVING, /* its placements are recalled, and it gets no more */
    TL_GUEST_ENDED
};

/* As in the GUEST entry. */
struct tl_guest_row_terms {
    uint16_t commission_bp;
    uint8_t mode; /* enum tl_remit_mode */
    uint16_t tail_days;
    uint16_t share;
    uint8_t settle_percent;
};

struct tl_guest_row {
    uint32_t number; /* 0: there is no such guest */
    char name[TL_GUEST_NAME_TEXT];
    char contact[TL_GUEST_CONTACT_TEXT];  /* may be empty */
    char policy[TL_POLICY_NAME_MAX + 1u]; /* for a client's new debts; empty: the host chose none */
    enum tl_guest_state state;
    struct tl_guest_row_terms terms;   /* the last that it accepted */
    struct tl_guest_row_terms offered; /* if offer is not 0 */
    int64_t offer;                     /* random; it names the terms that wait for an answer */
    int64_t invited_s;
    int64_t accepted_s; /* 0: it never joined */
    int64_t ends_s;     /* when it can no longer sign in; 0: not set */
};

/* False: there is none, and *out is zero. */
bool tl_guest_row_of(struct tl_records *records, uint32_t number, struct tl_guest_row *out);
/* Capitals and blanks do not count.  No two guests have the same name, except that one which has
 * ended gives way to a later one. */
bool tl_guest_row_named(struct tl_records *records, const char *name, struct tl_guest_row *out);

/* Its staff and its tokens may come in now. */
bool tl_guest_row_admits(const struct tl_guest_row *row);

/* These loop over all guests by name, and over those in one state. */
#define TL_GUESTS(row, records) TL_GUEST_ROWS(row, records, "ORDER BY folded, invited_s", NULL, 0)
#define TL_GUESTS_IN(row, records, state)                                                          \
    TL_GUEST_ROWS(row, records, "WHERE state = ? ORDER BY accepted_s, number", TL_VALUES(state))
#define TL_GUEST_ROWS(row, records, rest, ...)                                                     \
    TL_RECORDS(struct tl_guest_row, row, tl_guest_reader, NULL, TL_ROWS_ALL, (records)->db,        \
               TL_GUEST_SELECT rest, __VA_ARGS__)
#define TL_GUEST_SELECT                                                                            \
    "SELECT number, name, contact, state, commission_bp, mode, tail_days, share, settle_percent,"  \
    " offered_commission_bp, offered_mode, offered_tail_days, offered_share,"                      \
    " offered_settle_percent, offer, invited_s, accepted_s, ends_s,"                               \
    " (SELECT policy FROM guest_policy p WHERE p.number = guest.number) FROM guest "
extern const struct tl_row_reader tl_guest_reader;
/* Some guest has joined, now or earlier. */
bool tl_guest_rows_any(struct tl_records *records);

/* Inserts or replaces the row.  In a transaction. */
void tl_guest_row_put(struct tl_records *records, const struct tl_guest_row *row);

#endif
