/* Reads the shipped state rule tables and the ledger's, and compares them. */
#include "shelf.h"

#include "base/mem.h"
#include "client/requests.h"
#include "show/outlook.h"
#include "show/shipped_law.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/law_yaml.h"

#define UNDECODABLE "cannot decode a state rule table: check that client and node versions match"

/* NULL: the area has neither table. */
static struct tl_shelf_place *tl_shelf_find(const struct tl_state_tables *shelf, const char *area)
{
    for (size_t i = 0; i < shelf->count; i++)
        if (strcmp(shelf->place[i].area, area) == 0)
            return &shelf->place[i];
    return NULL;
}

static struct tl_shelf_place *place_for(struct tl_state_tables *shelf,
                                        const struct tl_law_table *table)
{
    struct tl_shelf_place *place = tl_shelf_find(shelf, table->area);

    if (place != NULL)
        return place;
    place = TL_APPENDED(shelf->place, shelf->count, shelf->cap);
    *place = (struct tl_shelf_place){.shipped = NULL};
    memcpy(place->area, table->area, sizeof place->area);
    return place;
}

static enum tl_status add_shipped(struct tl_state_tables *shelf, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (const struct tl_law_file *f = tl_shipped_law; f->name != NULL && status == TL_OK; f++) {
        struct tl_law_table *table;

        if (strncmp(f->name, "us-", 3) != 0)
            continue;
        table = tl_mem_new(1, sizeof *table);
        status = tl_law_yaml_parse(table, f->name, tl_bytes_str(f->text), why);
        if (status == TL_OK)
            place_for(shelf, table)->shipped = table;
        else
            tl_mem_free(table);
    }
    return status;
}

/* An answer lasts only until the next request. */
static struct tl_list copy_of(struct tl_list list)
{
    const char *bytes = list.raw.len > 0 ? (const char *)list.raw.ptr : "";

    return (struct tl_list){tl_bytes(tl_mem_copy(bytes, list.raw.len), list.raw.len), list.count};
}

static struct tl_bytes value_of(const struct tl_state_tables *shelf, struct tl_state_key key)
{
    struct tl_list list = shelf->published;
    struct tl_pair pair;

    while (tl_list_next(&list, &tl_pair_record, &pair))
        if (tl_bytes_eq(pair.key, tl_state_key_bytes(&key)))
            return pair.value;
    return TL_BYTES_NONE;
}

struct tl_law_table *tl_shelf_published(const struct tl_state_tables *shelf,
                                        const struct tl_hash *hash)
{
    const struct tl_bytes value = value_of(shelf, tl_key_law_table(hash));
    struct tl_law_table *table = tl_mem_new(1, sizeof *table);

    if (value.len > 0 && tl_law_table_decode(table, value) == TL_OK)
        return table;
    tl_mem_free(table);
    return NULL;
}

static enum tl_status add_in_force(struct tl_state_tables *shelf, struct tl_why *why)
{
    const struct tl_bytes value = value_of(shelf, tl_key_law_book());
    struct tl_law_book book = {{TL_BYTES_NONE, 0}};
    struct tl_law_adopted one;

    if (value.len > 0 && tl_record_decode(&tl_law_book_record, &book, value) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, UNDECODABLE);
    while (tl_list_next(&book.tables, &tl_law_adopted_record, &one)) {
        struct tl_law_table *table = tl_shelf_published(shelf, &one.table);
        struct tl_shelf_place *place;

        if (table == NULL)
            return tl_why_set(why, TL_ERR_ENCODING, UNDECODABLE);
        place = place_for(shelf, table);
        tl_mem_free(place->in_force);
        place->in_force = table;
        place->unreviewed_count = one.unreviewed;
    }
    return TL_OK;
}

TL_ORDER(by_area, struct tl_shelf_place, TL_ASC(area));

/* The proposals come first, so that every table which they name is among the published ones. */
enum tl_status tl_shelf_open(struct tl_state_tables *out, struct tl_workspace *ws,
                             struct tl_why *why)
{
    struct tl_pair_list list;
    enum tl_status status = tl_workspace_connect(ws, why);

    *out = (struct tl_state_tables){.place = NULL};
    if (status == TL_OK)
        status = tl_ask_motions(ws->client, &list, why);
    if (status == TL_OK) {
        out->motions = copy_of(list.pairs);
        status = tl_ask_policies(ws->client, &list, why);
    }
    if (status == TL_OK) {
        out->published = copy_of(list.pairs);
        status = add_shipped(out, why);
    }
    if (status == TL_OK)
        status = add_in_force(out, why);
    TL_SORT(out->place, out->count, by_area);
    return tl_why_wrap(why, status, "cannot get the state rule tables");
}

void tl_shelf_close(struct tl_state_tables *shelf)
{
    for (size_t i = 0; i < shelf->count; i++) {
        tl_mem_free(shelf->place[i].shipped);
        tl_mem_free(shelf->place[i].in_force);
    }
    tl_mem_free(shelf->place);
    tl_mem_free((void *)shelf->published.raw.ptr);
    tl_mem_free((void *)shelf->motions.raw.ptr);
}

/* ---- comparing ---- */

static bool decide_alike(const struct tl_table_row *a, const struct tl_table_row *b)
{
    return a->law.rule == b->law.rule && a->law.from_on == b->law.from_on &&
           a->law.until_on == b->law.until_on && a->creditors == b->creditors &&
           strcmp(a->product, b->product) == 0 && strcmp(a->law.reviewed, b->law.reviewed) == 0 &&
           memcmp(a->law.number, b->law.number, sizeof a->law.number) == 0;
}

/* `extinguishes` only adds to a row. */
static bool has_row(const struct tl_table_row *row, struct tl_table_row other)
{
    if (other.law.rule == TL_LAW_RF_19)
        other.law.number[TL_EXTINGUISHES] |= row->law.number[TL_EXTINGUISHES];
    return decide_alike(row, &other);
}

static bool has_all_of(const struct tl_law_table *table, const struct tl_law_table *other)
{
    for (uint32_t i = 0; i < other->rows; i++) {
        uint32_t at = 0;

        while (at < table->rows && !has_row(&table->row[at], other->row[i]))
            at++;
        if (at == table->rows)
            return false;
    }
    return true;
}

bool tl_shelf_is_shipped(const struct tl_state_tables *shelf, const struct tl_law_table *table)
{
    const struct tl_shelf_place *place = tl_shelf_find(shelf, table->area);
    const struct tl_law_table *shipped = place != NULL ? place->shipped : NULL;
    bool same = shipped != NULL && shipped->rows == table->rows &&
                strcmp(shipped->title, table->title) == 0;

    for (uint32_t i = 0; same && i < table->rows; i++)
        same = decide_alike(&shipped->row[i], &table->row[i]) &&
               shipped->row[i].opened_on == table->row[i].opened_on &&
               strcmp(shipped->row[i].source, table->row[i].source) == 0;
    return same;
}

enum tl_shelf_offer tl_shelf_offer(const struct tl_state_tables *shelf,
                                   const struct tl_shelf_place *place)
{
    if (place->shipped == NULL)
        return TL_OFFER_OF_NOTHING;
    if (place->in_force == NULL)
        return TL_OFFER_ADDS;
    if (place->unreviewed_count && tl_shelf_is_shipped(shelf, place->in_force))
        return TL_OFFER_OF_NOTHING;
    if (has_all_of(place->shipped, place->in_force))
        return TL_OFFER_ADDS;
    return place->shipped->version > place->in_force->version ? TL_OFFER_REPLACES
                                                              : TL_OFFER_OF_NOTHING;
}
