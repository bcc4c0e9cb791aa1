/* Records are appended to a log of a few files, and the newest file replaces the oldest.  A table
 * finds a record by its key's hash.  Keys with one hash share a slot, which each put overwrites, so
 * no slot leads to an outdated value. */
#include "store_overflow.h"

#include "store_spill.h"

#include "tl/file.h"
#include "tl/mix.h"
#include "tl/packing.h"
#include "tl/pages.h"

#include <stdlib.h>
#include <sys/statvfs.h>

/* Slots that a key may take: one line of the processor's cache. */
#define WAYS 8u
/* Positions and lengths count in grains. */
#define GRAIN 16u
/* A slot has its record's position, below that the length, and below that a part of the hash. */
#define TAG_BITS     20u
#define LENGTH_BITS  8u
#define TAG_MASK     ((UINT64_C(1) << TAG_BITS) - 1u)
#define GRAINS_MAX   ((1u << LENGTH_BITS) - 1u)
#define POSITION_END ((uint64_t)GRAIN << (64u - TAG_BITS - LENGTH_BITS))

/* Values from this size on are packed, beside the first such value of their key's first byte. */
#define PACKED_FROM 256u
#define VALUE_BYTES 16384u

struct record {
    uint64_t sum; /* of the rest, with its padding */
    uint16_t key_len;
    uint16_t len;
    uint16_t stored_len;
    uint8_t bytes[GRAINS_MAX * GRAIN - 14u]; /* the key, then the value */
};

struct tl_overflow {
    struct tl_overflow_limits limits;
    uint64_t seed;
    uint64_t *slot; /* 0: empty */
    uint64_t floor; /* what is below is forgotten */
    uint64_t head;  /* where the next record goes */
    uint64_t end;   /* of the file that has it; until then a disk that failed is left alone */
    bool resting;
    struct tl_spill file[TL_OVERFLOW_FILES];
    struct tl_why ignored; /* RocksDB has all that a failure loses */
    struct record lent;
    struct record filling;
    struct tl_pack_sample *sample[UINT8_MAX + 1];
    uint8_t unpacked[VALUE_BYTES];
};

struct tl_overflow *tl_overflow_new(const char *folder, const struct tl_overflow_limits *limits)
{
    struct tl_overflow *o = calloc(1, sizeof *o);

    if (o == NULL)
        return NULL;
    o->limits = *limits;
    o->floor = o->head = o->end = limits->file_bytes; /* so an empty slot is below the floor */
    tl_random(&o->seed, sizeof o->seed);
    for (size_t i = 0; i < TL_OVERFLOW_FILES; i++)
        o->file[i].folder = folder;
    return o;
}

static void drop_files(struct tl_overflow *o)
{
    for (size_t i = 0; i < TL_OVERFLOW_FILES; i++)
        tl_spill_clear(&o->file[i]);
    o->floor = o->end;
}

static void drop_slots(struct tl_overflow *o)
{
    if (o->slot != NULL)
        tl_pages_free(o->slot, o->limits.keys * sizeof *o->slot);
    o->slot = NULL;
}

void tl_overflow_clear(struct tl_overflow *o)
{
    drop_slots(o);
    o->head = o->end = o->limits.file_bytes;
    drop_files(o);
}

void tl_overflow_free(struct tl_overflow *o)
{
    if (o == NULL)
        return;
    tl_overflow_clear(o);
    for (size_t i = 0; i <= UINT8_MAX; i++)
        tl_pack_sample_free(o->sample[i]);
    free(o);
}

/* ---- slots ---- */

static uint64_t position_of(uint64_t slot)
{
    return (slot >> (TAG_BITS + LENGTH_BITS)) * GRAIN;
}

static uint64_t *ways_of(const struct tl_overflow *o, uint64_t mixed)
{
    return o->slot + ((mixed >> TAG_BITS) & (o->limits.keys - WAYS));
}

/* The slot of this hash, or else the oldest that it may take. */
static uint64_t *slot_for(const struct tl_overflow *o, uint64_t mixed)
{
    uint64_t *way = ways_of(o, mixed);
    uint64_t *oldest = way;

    for (size_t i = 0; i < WAYS; i++) {
        if (way[i] != 0 && ((way[i] ^ mixed) & TAG_MASK) == 0)
            return &way[i];
        if (way[i] < *oldest)
            oldest = &way[i];
    }
    return oldest;
}

/* 0: none. */
static uint64_t live_slot(const struct tl_overflow *o, struct tl_bytes key)
{
    const uint64_t mixed = o->slot != NULL ? tl_mix(o->seed, key) : 0;
    const uint64_t slot = o->slot != NULL ? *slot_for(o, mixed) : 0;

    return ((slot ^ mixed) & TAG_MASK) == 0 && position_of(slot) >= o->floor ? slot : 0;
}

bool tl_overflow_knows(const struct tl_overflow *o, struct tl_bytes key)
{
    return live_slot(o, key) != 0;
}

void tl_overflow_fetch(const struct tl_overflow *o, struct tl_bytes key)
{
    if (o->slot != NULL)
        tl_prefetch(ways_of(o, tl_mix(o->seed, key)));
}

/* ---- records ---- */

static struct tl_spill *file_of(struct tl_overflow *o, uint64_t at)
{
    return &o->file[at / o->limits.file_bytes % TL_OVERFLOW_FILES];
}

/* With the position, a record that the disk put in the wrong place has the wrong sum. */
static uint64_t sum_of(const struct tl_overflow *o, const struct record *record, size_t bytes,
                       uint64_t at)
{
    return tl_mix(o->seed ^ at, tl_bytes((const uint8_t *)record + sizeof record->sum,
                                         bytes - sizeof record->sum));
}

static bool take_value(struct tl_overflow *o, const struct record *record, struct tl_cached *found)
{
    struct tl_bytes value = tl_bytes(record->bytes + record->key_len, record->stored_len);

    if (record->len >= PACKED_FROM) {
        if (tl_unpack_like(o->sample[record->bytes[0]], value, o->unpacked, record->len) != TL_OK)
            return false;
        value = tl_bytes(o->unpacked, record->len);
    }
    found->value = value;
    found->absent = false;
    return true;
}

bool tl_overflow_get(struct tl_overflow *o, struct tl_cached *found)
{
    const uint64_t slot = live_slot(o, found->key);
    const uint64_t at = position_of(slot);
    const size_t bytes = (size_t)(slot >> TAG_BITS & GRAINS_MAX) * GRAIN;
    struct record *record = &o->lent;

    return slot != 0 &&
           tl_spill_read(file_of(o, at), at % o->limits.file_bytes, (uint8_t *)record, bytes,
                         &o->ignored) == TL_OK &&
           record->sum == sum_of(o, record, bytes, at) &&
           tl_bytes_eq(tl_bytes(record->bytes, record->key_len), found->key) &&
           take_value(o, record, found);
}

/* Returns the record's length with its padding; 0 if it cannot have this value. */
static size_t fill(struct tl_overflow *o, const struct tl_cached *newest)
{
    struct tl_pack_sample **sample = &o->sample[newest->key.ptr[0]];
    struct record *record = &o->filling;
    struct tl_buf buf = tl_buf(record->bytes, sizeof record->bytes);
    size_t padding;

    if (newest->absent || newest->value.len > VALUE_BYTES)
        return 0;
    tl_buf_put(&buf, newest->key.ptr, newest->key.len);
    if (newest->value.len >= PACKED_FROM) {
        if (*sample == NULL)
            *sample = tl_pack_sample_new(newest->value);
        if (*sample == NULL || tl_pack_like(*sample, newest->value, &buf) != TL_OK)
            return 0;
    } else if (newest->value.len != 0) {
        tl_buf_put(&buf, newest->value.ptr, newest->value.len);
    }
    if (buf.full)
        return 0;
    record->key_len = (uint16_t)newest->key.len;
    record->len = (uint16_t)newest->value.len;
    record->stored_len = (uint16_t)(buf.len - newest->key.len);
    padding = (sizeof record->bytes - buf.len) % GRAIN;
    memset(record->bytes + buf.len, 0, padding);
    return offsetof(struct record, bytes) + buf.len + padding;
}

/* The ledger needs the disk more than a cache does. */
static bool disk_has_room(const struct tl_overflow *o)
{
    struct statvfs disk;

    return statvfs(o->file[0].folder, &disk) == 0 &&
           (uint64_t)disk.f_bavail * disk.f_frsize >= o->limits.spare_disk;
}

static void rest(struct tl_overflow *o)
{
    drop_files(o);
    o->resting = true;
}

static void begin_file(struct tl_overflow *o)
{
    const uint64_t all = (uint64_t)TL_OVERFLOW_FILES * o->limits.file_bytes;

    if (o->end + o->limits.file_bytes > POSITION_END)
        tl_overflow_clear(o);
    o->head = o->end;
    o->end += o->limits.file_bytes;
    tl_spill_clear(file_of(o, o->head));
    if (o->end - o->floor > all)
        o->floor = o->end - all;
    if (o->slot == NULL)
        o->slot = tl_pages_new(o->limits.keys * sizeof *o->slot);
    o->resting = false;
    if (o->slot == NULL || !disk_has_room(o))
        rest(o);
}

/* Returns the record's slot without the hash; 0 if it was not written. */
static uint64_t append(struct tl_overflow *o, const struct tl_cached *newest)
{
    const size_t bytes = fill(o, newest);
    struct record *record = &o->filling;
    uint64_t at;

    if (bytes == 0)
        return 0;
    if (o->head + bytes > o->end)
        begin_file(o);
    at = o->head;
    o->head += bytes;
    if (o->resting)
        return 0;
    record->sum = sum_of(o, record, bytes, at);
    if (tl_spill_add(file_of(o, at), tl_bytes(record, bytes), &o->ignored) == TL_OK)
        return (at / GRAIN << LENGTH_BITS | bytes / GRAIN) << TAG_BITS;
    rest(o);
    return 0;
}

void tl_overflow_put(struct tl_overflow *o, const struct tl_cached *newest)
{
    const uint64_t mixed = tl_mix(o->seed, newest->key);
    uint64_t written;
    uint64_t *slot;

    tl_overflow_fetch(o, newest->key); /* while the record is made */
    written = append(o, newest);
    if (o->slot == NULL)
        return;
    slot = slot_for(o, mixed);
    if (written != 0)
        *slot = written | (mixed & TAG_MASK);
    else if (((*slot ^ mixed) & TAG_MASK) == 0)
        *slot = 0;
}
