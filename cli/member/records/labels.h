/* labels.h -- what a member calls each case: account number, customer number, creditor's name.
 *
 * The texts are encrypted.  A keyed hash of the account number finds the case; it outlives an
 * erasure, so that the number cannot open the debt again.  An erased label never comes back.  Each
 * change gives a label a higher place, by which reporting databases copy what is new.  Failures
 * stay in records->db. */
#ifndef TL_RECORDS_LABELS_H
#define TL_RECORDS_LABELS_H

#include "records.h"

/* Their names in the vault. */
#define TL_LABEL_NUMBER   "client_account_number"
#define TL_LABEL_CUSTOMER "customer_number"
#define TL_LABEL_CREDITOR "creditor_name"

struct tl_label {
    struct tl_id case_id;
    struct tl_bytes number;
    struct tl_bytes customer;
    struct tl_bytes creditor;
    struct tl_bytes salt;   /* of the mapping that made the id, if it has its own */
    struct tl_bytes source; /* whose numbers these are, where a member has several sets */
    bool learned;           /* of another party's case; `source` is that party's id */
    bool shared;            /* the vault has the texts */
    bool erased;
    uint32_t version; /* of the vault, when they were read there */
    int64_t claim;    /* the Unix time in milliseconds of an import that is opening the case */
    int64_t place;
};

/* These loop over labels, as TL_EACH_ROW does over rows: a case's own, if it has one; those with a
 * number; and those above a place, in order. */
#define TL_LABEL_OF(label, records, id)                                                            \
    TL_LABELS(label, records, TL_ROWS_FIRST, "case_id = ?", TL_ID_TEXT(id))
#define TL_LABELS_NUMBERED(label, records, number)                                                 \
    TL_LABELS(label, records, TL_ROWS_FEW, "mark = ? ORDER BY case_id",                            \
              tl_label_mark(&(struct tl_hash){{0}}, records, number))
#define TL_LABELS_AFTER(label, records, place)                                                     \
    TL_LABELS(label, records, TL_ROWS_ALL, "place > ? ORDER BY place", place)
#define TL_LABELS(label, records, extent, condition, value)                                        \
    TL_RECORDS(struct tl_label, label, tl_label_reader, records, extent, (records)->db,            \
               "SELECT * FROM label WHERE " condition, TL_VALUES(value))
extern const struct tl_row_reader tl_label_reader;
bool tl_label_is_erased(struct tl_records *records, const struct tl_id *id);
/* tl_label_mark is the keyed hash of a number, in the form that its case id is made of.  The cell
 * borrows `mark`. */
struct tl_cell tl_label_mark(struct tl_hash *mark, const struct tl_records *records,
                             struct tl_bytes number);
/* A file's name cannot have a slash, so 2027-001.pdf may be of the invoice 2027/001.  This gives
 * the numbers that a name without its ending can stand for, from turn 0 on.  False: there are no
 * more. */
#define TL_FILE_NUMBER_TEXT 256u
bool tl_number_of_file(char out[TL_FILE_NUMBER_TEXT], struct tl_bytes stem, uint32_t turn);
int64_t tl_labels_last(struct tl_records *records);
bool tl_label_is_there(struct tl_records *records, const struct tl_id *id);
/* tl_label_is_claimed: an import began to open the case within the last hour, and has not ended. */
bool tl_label_is_claimed(const struct tl_label *label);

/* Writing: tl_labels_begin begins a transaction, and tl_records_commit ends it. */
struct tl_label_writer {
    struct tl_records *records;
    int64_t place;
    uint64_t changed; /* labels whose texts are new or different */
    uint64_t erased;
};
void tl_labels_begin(struct tl_label_writer *labeling, struct tl_records *records);
/* tl_label_keep stores a label.  Where one of its texts is empty, what is known stays. */
void tl_label_keep(struct tl_label_writer *labeling, const struct tl_label *label);
/* The same after TL_LABEL_OF gave `known` in this transaction; NULL: it gave none. */
void tl_label_keep_over(struct tl_label_writer *labeling, const struct tl_label *label,
                        const struct tl_label *known);
void tl_label_erase(struct tl_label_writer *labeling, const struct tl_id *id);

/* A case id as the records and reporting databases store it.  The cell borrows `hex`. */
struct tl_cell tl_cell_case(char hex[2u * TL_ID_BYTES + 1u], const struct tl_id *id);
TL_MUST_USE bool tl_cell_to_case(struct tl_id *id, const struct tl_cell *cell);

#endif
