/* Which tables of law hold where a debt is.
 *
 * What is in force is one value of the state, read once in a run; a table never changes under
 * its hash, so those read once stay, as policies do. */
#include "run.h"

#include "tl/check.h"

#include <string.h>

static void text_take(char *to, size_t room, struct tl_bytes from)
{
    TL_CHECK(from.len < room);
    memset(to, 0, room);
    if (from.len != 0)
        memcpy(to, from.ptr, from.len);
}

static void book_load(struct run *r)
{
    struct law_book *book = &r->k->book;
    struct tl_state_key key = tl_key_law_book();
    struct tl_law_adopted one;
    struct tl_law_book list;
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    book->count = 0;
    if (status == TL_ERR_NOT_FOUND)
        return;
    if (status == TL_OK && tl_record_decode(&tl_law_book_record, &list, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    tl_run_fail(r, status);
    while (status == TL_OK && tl_list_next(&list.tables, &tl_law_adopted_record, &one)) {
        struct law_in_book *to = &book->at[book->count++];

        *to = (struct law_in_book){"", one.table, one.version, one.since_on, one.unreviewed};
        text_take(to->area, sizeof to->area, one.area);
    }
}

struct law_book *tl_law_book_of(struct run *r)
{
    if (!r->book_loaded)
        book_load(r);
    r->book_loaded = true;
    return r->status == TL_OK ? &r->k->book : NULL;
}

void tl_law_book_put(struct run *r)
{
    const struct law_book *book = &r->k->book;
    struct tl_buf out = tl_buf_by(r->rules, r->k->book_bytes, sizeof r->k->book_bytes);
    struct tl_state_key key = tl_key_law_book();

    tl_write_array(&out, (uint32_t)tl_law_book_record.count);
    tl_write_array(&out, book->count);
    for (uint32_t i = 0; i < book->count; i++) {
        const struct law_in_book *at = &book->at[i];
        const struct tl_law_adopted one = {tl_bytes_str(at->area), at->table, at->version,
                                           at->since_on, at->unreviewed};

        tl_record_write(&tl_law_adopted_record, &one, &out);
    }
    TL_CHECK(!out.full);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

/* ---- the tables themselves ------------------------------------------------ */

static enum tl_status table_load(struct run *r, const struct tl_hash *hash,
                                 struct tl_law_table *table)
{
    struct tl_state_key key = tl_key_law_table(hash);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_OK && tl_law_table_decode(table, value) != TL_OK)
        return TL_ERR_CORRUPT;
    return status == TL_ERR_NOT_FOUND ? TL_ERR_CORRUPT : status;
}

static const struct tl_law_table *table_cached(struct run *r, const struct tl_hash *hash)
{
    struct table_slot *oldest = &r->k->table[0];
    enum tl_status status;

    for (uint32_t i = 0; i < TABLE_SLOTS; i++) {
        struct table_slot *slot = &r->k->table[i];

        if (slot->used != 0 && tl_hash_eq(&slot->hash, hash)) {
            slot->used = ++r->k->policy_clock;
            return &slot->table;
        }
        if (slot->used < oldest->used)
            oldest = slot;
    }
    oldest->used = 0;
    status = table_load(r, hash, &oldest->table);
    tl_run_fail(r, status);
    if (status != TL_OK)
        return NULL;
    oldest->hash = *hash;
    oldest->used = ++r->k->policy_clock;
    return &oldest->table;
}

/* ---- for one case ---------------------------------------------------------- */

static_assert(TL_LAW_PLACES_MAX < TABLE_SLOTS, "the tables of a place stay while it is judged");

static void here_add(struct run *r, const struct law_in_book *law)
{
    struct tl_law_here *here = &r->k->here;
    const struct tl_law_table *table = table_cached(r, &law->table);

    TL_CHECK(here->count < TL_LAW_PLACES_MAX); /* eight characters have four parts at most */
    if (table != NULL)
        here->at[here->count++] = (struct tl_law_in_force){table, law->since_on, law->unreviewed};
}

/* The place and those around it, each found by halving. */
static const struct law_in_book *find(const struct law_book *book, struct tl_bytes area)
{
    uint32_t low = 0;
    uint32_t high = book->count;

    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        int order = strncmp(book->at[middle].area, (const char *)area.ptr, area.len);

        if (order == 0 && book->at[middle].area[area.len] == '\0')
            return &book->at[middle];
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

void tl_law_here_for(struct run *r, struct tl_bytes jurisdiction)
{
    const struct law_book *book;

    r->k->here.count = 0;
    r->k->here.any_spelling = r->k->here.dated_kinds = tl_run_has(r, FIX_PRODUCTS);
    r->k->here.cities = tl_run_has(r, FIX_VERDICT);
    r->k->law = tl_run_has(r, FIX_LAW_TABLES) ? &r->k->here : NULL;
    if (r->k->law == NULL)
        return;
    book = tl_law_book_of(r);
    for (size_t len = 1; book != NULL && book->count != 0 && len <= jurisdiction.len; len++) {
        const struct law_in_book *law;

        if (len != jurisdiction.len && jurisdiction.ptr[len] != '-')
            continue;
        law = find(book, tl_bytes(jurisdiction.ptr, len));
        if (law != NULL)
            here_add(r, law);
    }
}
