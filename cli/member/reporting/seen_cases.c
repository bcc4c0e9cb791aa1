/* What a large update remembers, so that it writes nothing twice.
 *
 * Each page has the cases that its leaves touched as they are now: who reads years at once gets the
 * same record with most of them.  The last one seen of a case is known by its hash. */
#include "rows.h"

#include "base/mem.h"

#define PLACES_MIN (1u << 12)
#define PLACES_MAX (1u << 21) /* 48 MiB */
#define PROBES     8u

struct place {
    struct tl_id id;
    uint64_t facts; /* the record's hash, and these bits: */
};
#define HAS_RECORD   UINT64_C(1)
#define HAS_CURRENCY UINT64_C(2)

struct tl_book_records {
    size_t count; /* a power of two */
    struct place place[];
};

void tl_book_much(struct tl_casebook *book, uint64_t records)
{
    size_t count = PLACES_MIN;

    if ((records != 0) == (book->records != NULL))
        return;
    tl_db_much(book->db, records != 0);
    tl_mem_free(book->records);
    book->records = NULL;
    if (records == 0)
        return;
    while (count < PLACES_MAX && count < records / 2u)
        count *= 2u;
    book->records = tl_mem_new(1, sizeof *book->records + count * sizeof(struct place));
    book->records->count = count;
}

/* FNV-1a, eight bytes at a time. */
static uint64_t hash_of(struct tl_bytes bytes)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325) ^ bytes.len;

    for (size_t i = 0; i < bytes.len; i += sizeof hash) {
        uint64_t part = 0;

        if (bytes.len - i >= sizeof part)
            memcpy(&part, bytes.ptr + i, sizeof part);
        else
            memcpy(&part, bytes.ptr + i, bytes.len - i);
        hash = (hash ^ part) * UINT64_C(0x100000001b3);
        hash ^= hash >> 32;
    }
    return hash;
}

/* Where all places near its own are taken, another case is forgotten. */
static struct place *place_of(struct tl_book_records *records, const struct tl_id *id)
{
    const uint64_t first = hash_of(tl_bytes(id->b, sizeof id->b));
    struct place *place = NULL;

    for (uint64_t i = 0; i < PROBES; i++) {
        place = &records->place[(first + i) & (records->count - 1u)];
        if (memcmp(place->id.b, id->b, sizeof id->b) == 0)
            return place;
        if (place->facts == 0)
            break;
    }
    *place = (struct place){.id = *id};
    return place;
}

bool tl_book_had_record(struct tl_casebook *book, const struct tl_case_item *item)
{
    struct place *place;
    uint64_t facts;
    bool had;

    if (book->records == NULL)
        return false;
    place = place_of(book->records, &item->case_id);
    facts = (hash_of(item->value) & ~HAS_CURRENCY) | HAS_RECORD | (place->facts & HAS_CURRENCY);
    had = place->facts == facts;
    place->facts = facts;
    return had;
}

bool tl_book_had_currency(struct tl_casebook *book, const struct tl_id *id)
{
    struct place *place;
    bool had;

    if (book->records == NULL)
        return false;
    place = place_of(book->records, id);
    had = (place->facts & HAS_CURRENCY) != 0;
    place->facts |= HAS_CURRENCY;
    return had;
}
