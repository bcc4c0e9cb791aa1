/* metro2_delivery.h -- what the files behind tl/tradelines.h share. */
#ifndef TL_METRO2_DELIVERY_H
#define TL_METRO2_DELIVERY_H

#include "metro2_parcel.h"
#include "reporting/casebook.h"

#include "tl/delivery.h"
#include "tl/tradelines.h"

/* After the furnisher's place, a parcel's id has the bureau's, and how often it was sent before.
 * The rest follows from its records, so the same file is never taken twice. */
#define TL_PARCEL_BUREAU  (TL_FILE_ID_SENDER + 1u)
#define TL_PARCEL_ATTEMPT (TL_FILE_ID_SENDER + 2u)

#define TL_METRO2_DOLLAR 840 /* ISO 4217: the only currency of a file */

/* A month as text, until the end of the block. */
#define TL_MONTH(cycle) tl_month_text((char[16]){0}, cycle)
const char *tl_month_text(char out[16], uint32_t cycle);

/* ---- metro2_on_ledger.c: what the ledger says ---- */

/* A member with its two databases. */
struct tl_metro2_office {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    uint32_t self; /* its place among the members */
    bool bureau;
    bool delivers; /* tl_metro2_are_delivered */
};
TL_MUST_USE enum tl_status tl_metro2_office_open(struct tl_metro2_office *office,
                                                 struct tl_workspace *ws, struct tl_why *why);
/* The same for lists of reports, which need the records only at a bureau that receives files.
 * Elsewhere `records` is NULL, so a key that cannot reach them still gets those lists. */
TL_MUST_USE enum tl_status tl_metro2_office_read(struct tl_metro2_office *office,
                                                 struct tl_workspace *ws, struct tl_why *why);
/* The id of the member at a place, until the end of the block; "" if there is none. */
#define TL_MEMBER_AT(names, place) tl_member_at((char[TL_MEMBER_ID_MAX + 1u]){0}, names, place)
const char *tl_member_at(char out[TL_MEMBER_ID_MAX + 1u], const struct tl_genesis *names,
                         int64_t place);
/* The bureaus that have these names, one bit each.  Without names, all of the ledger's. */
TL_MUST_USE enum tl_status tl_metro2_bureaus(struct tl_client *client, const char *const *names,
                                             size_t count, uint32_t *out, struct tl_why *why);

/* Whether the ledger's rules deliver records.  Under older ones, this asks the node each time. */
bool tl_metro2_are_delivered(struct tl_client *client);

/* A METRO2_SENT that took effect. */
struct tl_metro2_parcel {
    struct tl_id id;
    struct tl_id file; /* the id that it had when it was first sent */
    uint64_t leaf;
    uint32_t cycle;
    uint32_t number;  /* among the furnisher's files of that cycle for these bureaus, from 1 */
    uint32_t bureaus; /* one bit each */
    uint32_t waiting; /* those of them that have not received it */
    int64_t tradelines;
    int32_t sent_on;
    int32_t received_on; /* by the last bureau so far; or TL_DATE_NONE */
    bool correction;
    struct tl_json *body;
};
struct tl_metro2_parcels {
    struct tl_metro2_parcel *at; /* in the order of the ledger */
    size_t count;
    size_t cap;
};
/* A failure stays in the book. */
void tl_metro2_parcels_read(struct tl_casebook *book, struct tl_metro2_parcels *out);
void tl_metro2_parcels_free(struct tl_metro2_parcels *parcels);

/* A report, a correction or a deletion that took effect, with the hash of its record. */
struct tl_metro2_vouched {
    struct tl_hash hash;
    struct tl_id case_id;
    uint64_t leaf;
    uint32_t bureaus;
};
struct tl_metro2_vouchers {
    struct tl_metro2_vouched *at;
    size_t count;
    size_t cap;
};
/* Reads those of a furnisher from the first day of a cycle on.  The caller frees out->at. */
TL_MUST_USE enum tl_status tl_metro2_vouchers_read(struct tl_casebook *book, uint32_t furnisher,
                                                   uint32_t cycle, struct tl_metro2_vouchers *out,
                                                   struct tl_why *why);
/* The report that gave this record to that bureau, or NULL. */
const struct tl_metro2_vouched *tl_metro2_voucher(const struct tl_metro2_vouchers *vouchers,
                                                  const struct tl_stored_record *record,
                                                  uint32_t bureau);

/* ---- metro2_intake.c ---- */

/* Stores each file that waits for this bureau and is in its vault, and records that.  It waits up
 * to `patience_ms` for those that are not.  It does nothing at another member. */
TL_MUST_USE enum tl_status tl_metro2_intake(struct tl_metro2_office *office, uint32_t patience_ms,
                                            struct tl_why *why);
/* The same for an operation that can do without: it skips this if the key lacks the rights. */
TL_MUST_USE enum tl_status tl_metro2_catch_up(struct tl_metro2_office *office,
                                              struct tl_workspace *ws, struct tl_why *why);
/* TL_ERR_DENIED unless the key may read personal data. */
TL_MUST_USE enum tl_status tl_metro2_may_read(struct tl_workspace *ws, struct tl_why *why);
/* Writes an event into the security log. */
TL_MUST_USE enum tl_status tl_metro2_log(const struct tl_metro2_office *office, const char *act,
                                         const char *subject, struct tl_why *why);

/* ---- metro2_furnished.c ---- */

/* The caller gets each month's last report of a tradeline, the newest first. */
struct tl_json *tl_metro2_months_of(const struct tl_metro2_office *office,
                                    const struct tl_tradeline_name *name);

#endif
