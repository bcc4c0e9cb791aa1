/* metro2_parcel.h -- the records of a Metro 2 file that travels through the vault (tl/delivery.h).
 *
 * Nothing here needs a node. */
#ifndef TL_METRO2_PARCEL_H
#define TL_METRO2_PARCEL_H

#include "records/tradeline_store.h"

#include "tl/delivery.h"

/* The hash that a report of this record has on the ledger. */
void tl_metro2_hash(struct tl_hash *out, const struct tl_hash *salt, struct tl_bytes record);

/* A record taken apart.  It borrows the bytes that it came from. */
struct tl_metro2_parsed {
    struct tl_metro2_reader reader; /* its `form` is the record's */
    struct tl_metro2_record record;
};
/* False: the bytes are not exactly one whole record of this kind, as an export writes it. */
TL_MUST_USE bool tl_metro2_parse(struct tl_metro2_parsed *out, struct tl_bytes bytes,
                                 enum tl_metro2_kind kind);

/* The people of a record: that of the base segment, then those of its J1 and J2 segments.  False:
 * there are no more. */
struct tl_metro2_consumer {
    struct tl_bytes surname;
    struct tl_bytes first_name;
    struct tl_bytes middle_name;
    struct tl_bytes born; /* MMDDYYYY; empty if it is not given */
    struct tl_bytes ssn;  /* likewise */
};
bool tl_metro2_consumer(const struct tl_metro2_record *record, uint32_t nth,
                        struct tl_metro2_consumer *out);

/* Stores a tradeline with the terms that find it.  In a transaction. */
void tl_metro2_store(struct tl_records *records, const struct tl_stored_file *file, int64_t place,
                     const struct tl_stored_record *stored, const struct tl_metro2_record *record);
/* Writes a stored file without its erased records, and the rows of its sources unless `sources` is
 * NULL.  The streams keep their own failures. */
TL_MUST_USE enum tl_status tl_metro2_stored_write(struct tl_records *records,
                                                  const struct tl_stored_file *file, FILE *to,
                                                  FILE *sources, struct tl_why *why);

#endif
