/* batch.h -- the entries of a whole file, in the order they go onto the ledger.
 *
 * Entries are held encoded in one block of memory (about 100 bytes each) and
 * sorted by (date, place in the file).  Rows that cannot be read are written to
 * a quarantine file with their line, the column, the reason and the row as it
 * stood; the counts add up: rows = mapped + skipped + rejected. */
#ifndef TL_BATCH_H
#define TL_BATCH_H

#include "batch_names.h"
#include "batch_people.h"
#include "client/client.h"
#include "client/repeats.h"
#include "doubtful_places.h"
#include "intake/table.h"
#include "mapping/map.h"
#include "skips.h"

/* An entry is withheld if it is new, and its row is refused for another reason. */
enum tl_batch_known { TL_BATCH_NEW, TL_BATCH_IN_FILE, TL_BATCH_ON_LEDGER, TL_BATCH_WITHHELD };

/* Whether the entry is known to have taken effect with this content. */
enum tl_batch_effect { TL_BATCH_UNSURE, TL_BATCH_SEEN, TL_BATCH_NOTED };

#define TL_BATCH_REF_BYTES 16u

struct tl_batch_item {
    struct tl_id case_id;
    int32_t date;
    uint16_t type;
    uint8_t known;     /* enum tl_batch_known: earlier in the file, or on the ledger already */
    uint8_t other_len; /* of its other reference (map.h), which follows its bytes */
    uint32_t order;
    uint32_t line; /* of the file */
    uint32_t len;
    uint8_t effect;   /* enum tl_batch_effect */
    uint8_t by_facts; /* enum tl_map_by_facts */
    bool reopens;     /* a new agreement for a case that the ledger has */
    uint8_t case_kib; /* about how much its case will have grown by then */
    size_t at;
    uint8_t ref[TL_BATCH_REF_BYTES]; /* the beginning of tl_batch_ref */
};

/* An entry that is not recorded: its reference is known, and it is no true repeat. */
struct tl_batch_change {
    struct tl_id case_id; /* where it was compared with an earlier entry; else zero */
    uint32_t line;
    uint16_t type;
    uint8_t known;     /* enum tl_batch_known */
    bool other_debtor; /* its row names another person than the debt has */
    bool only_subject; /* it differs from the ledger's in no other field */
    bool unsure;       /* the node has pruned the entry, so the two may be the same */
    char what[TL_REPEAT_TEXT];
};

struct tl_batch {
    struct tl_batch_change *change;
    size_t changes;
    size_t change_cap;
    struct tl_batch_item *item;
    size_t count;
    size_t cap;
    uint8_t *bytes;
    size_t used;
    size_t room;
    uint64_t rows;
    uint64_t mapped;
    uint64_t skipped;
    struct tl_skips skips;
    struct tl_doubtful_places places;
    uint64_t rejected;
    struct tl_why first_reason;  /* of the first rejected row */
    size_t damaged;              /* first line a spreadsheet has cut a number of; 0: none */
    uint64_t repeated;           /* entries whose reference stood earlier in the file */
    uint64_t known;              /* entries the ledger has already */
    uint64_t withheld;           /* entries of refused rows */
    bool compared;               /* with the ledger, so `known` and `reopens` are set */
    struct tl_people people;     /* for the vault */
    struct tl_batch_names names; /* for the member's books */
    struct tl_table_found found; /* how the file was read */
    const char *quarantine_path;
    struct tl_records *records; /* that know which debtors are erased; or NULL */
};

struct tl_batch_source {
    const char *path;
    const char *quarantine; /* must outlive the batch */
    const char *temp_dir;   /* for the copy of a pipe, and much personal data; NULL: /tmp */
    const struct tl_listener *listener;
    struct tl_client *client;       /* to look up the currency of a case; may be NULL */
    struct tl_row_sighted *sighted; /* optional */
    struct tl_row_paid *paid;       /* optional */
};

/* tl_batch_read maps a file.  A row's troubles go to the quarantine; an error
 * is one of the file or the mapping as a whole. */
TL_MUST_USE enum tl_status tl_batch_read(struct tl_batch *batch, struct tl_map *map,
                                         const struct tl_batch_source *source, struct tl_why *why);
void tl_batch_free(struct tl_batch *batch);

/* For readers that make entries without a mapping: tl_batch_add takes each with its line, into a
 * batch that is zeroed at first; tl_batch_order marks repeats and brings them in order. */
void tl_batch_add(struct tl_batch *batch, const struct tl_map_made *made, size_t line);
void tl_batch_order(struct tl_batch *batch);
/* The same for an entry with its body, or an encoded one.  False: the ledger would refuse it. */
TL_MUST_USE bool tl_batch_add_entry(struct tl_batch *batch, const struct tl_entry *entry,
                                    const void *body, size_t line);
TL_MUST_USE bool tl_batch_add_encoded(struct tl_batch *batch, struct tl_bytes bytes, size_t line);

/* tl_batch_rename gives an item another reference.  False: the ledger would refuse that. */
TL_MUST_USE bool tl_batch_rename(struct tl_batch *batch, size_t index, struct tl_bytes ref);

/* tl_batch_by_case gives the caller the items' indexes, by case and then by index. */
uint32_t *tl_batch_by_case(const struct tl_batch *batch);
/* After tl_batch_group, tl_batch_order puts each day's entries so far case by case, and later ones
 * behind them.  The node and the reporting database then read their files in order.  Only for
 * entries that do not affect other cases. */
void tl_batch_group(struct tl_batch *batch);

/* tl_batch_changed notes an entry that is not recorded, and what differs.  The note that it returns
 * lives until the next call. */
struct tl_batch_change *tl_batch_changed(struct tl_batch *batch, uint32_t line, uint16_t type,
                                         enum tl_batch_known known, const char *what);

/* An entry that is looked for in the file it came from. */
struct tl_batch_wanted {
    struct tl_hash ref; /* tl_batch_ref */
    size_t place;       /* the caller's */
    uint32_t line;      /* found; 0: not there */
};
void tl_batch_ref(struct tl_hash *out, uint16_t type, const struct tl_id *case_id,
                  struct tl_bytes ref);
/* tl_batch_lines finds the line of each; it orders them anew. */
void tl_batch_lines(const struct tl_batch *batch, struct tl_batch_wanted *wanted, size_t count);

static inline struct tl_bytes tl_batch_entry(const struct tl_batch *batch, size_t index)
{
    return tl_bytes(batch->bytes + batch->item[index].at, batch->item[index].len);
}

static inline struct tl_bytes tl_batch_other_ref(const struct tl_batch *batch, size_t index)
{
    const struct tl_batch_item *item = &batch->item[index];

    return tl_bytes(batch->bytes + item->at + item->len, item->other_len);
}

#endif
