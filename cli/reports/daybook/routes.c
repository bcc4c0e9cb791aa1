/* Sums up the sightings of each payment. */
#include "private.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "records/sightings.h"

/* One sighting, on one case. */
struct row {
    uint64_t key; /* a hash of kind, case and payment */
    enum tl_route route;
    int32_t day;
    int64_t fee_minor;
    char *reference; /* NULL: none */
    char *deposit;
};

struct tl_daybook_routes {
    struct row *row; /* by key */
    size_t count;
    size_t cap;
    char routes[TL_ROUTES * 16u];
};

static uint64_t key_of(enum tl_sighting_kind kind, const char *case_id, const char *payment)
{
    const uint8_t first = (uint8_t)kind;

    return tl_fnv(tl_fnv(tl_fnv(TL_FNV_START, tl_bytes(&first, 1)), tl_bytes_str(case_id)),
                  tl_bytes_str(payment));
}

static char *copy_of(const char *text)
{
    return text[0] != '\0' ? tl_mem_copy(text, strlen(text)) : NULL;
}

/* The order within a key decides whose reference and deposit are shown. */
TL_ORDER(in_order, struct row, TL_ASC(key), TL_ASC(route), TL_ASC(day),
         strcmp(a->deposit != NULL ? a->deposit : "", b->deposit != NULL ? b->deposit : ""));

struct tl_daybook_routes *tl_daybook_routes_load(struct tl_records *records)
{
    struct tl_daybook_routes *seen = tl_mem_new(1, sizeof *seen);

    TL_SIGHTINGS_WHERE (s, records->db, "1 = 1", NULL, 0)
        TL_APPEND(seen->row, seen->count, seen->cap,
                  (struct row){.key = key_of(s->kind, TL_ID_TEXT(&s->case_id), s->payment),
                               .route = s->route,
                               .day = s->day,
                               .fee_minor = s->fee_minor,
                               .reference = copy_of(s->reference),
                               .deposit = copy_of(s->deposit)});
    TL_SORT(seen->row, seen->count, in_order);
    return seen;
}

void tl_daybook_routes_free(struct tl_daybook_routes *seen)
{
    for (size_t i = 0; i < seen->count; i++) {
        tl_mem_free(seen->row[i].reference);
        tl_mem_free(seen->row[i].deposit);
    }
    tl_mem_free(seen->row);
    tl_mem_free(seen);
}

TL_ORDER(by_key, struct row, TL_ASC(key));

static size_t first_with(const struct tl_daybook_routes *seen, uint64_t key)
{
    return TL_FIRST_FROM(seen->row, seen->count, by_key, &(struct row){.key = key});
}

static bool has_key(const struct tl_daybook_routes *seen, uint64_t key)
{
    const size_t at = first_with(seen, key);

    return at < seen->count && seen->row[at].key == key;
}

static const char *routes_text(struct tl_daybook_routes *seen, unsigned routes)
{
    seen->routes[0] = '\0';
    for (unsigned i = 0; i < TL_ROUTES; i++)
        if ((routes & 1u << i) != 0)
            TL_FORMAT_MORE(seen->routes, sizeof seen->routes, "%s%s",
                           seen->routes[0] != '\0' ? " " : "", tl_route_names[i]);
    return seen->routes;
}

static enum tl_sighting_kind sighted_as(const struct tl_daybook_line *line)
{
    if (strcmp(line->posting, "payment") == 0)
        return TL_SIGHTED_PAYMENT;
    return strcmp(line->posting, "refund") == 0 ? TL_SIGHTED_REFUND : TL_SIGHTED_REVERSAL;
}

int32_t tl_daybook_routes_describe(struct tl_daybook_routes *seen, struct tl_daybook_line *line)
{
    const enum tl_sighting_kind kind = sighted_as(line);
    const uint64_t key = key_of(kind, line->case_id, line->reference);
    unsigned routes = kind == TL_SIGHTED_PAYMENT ? 1u << tl_route_of_name(line->reference) : 0;
    int32_t last = TL_DATE_NONE;
    int64_t fee = 0;

    /* The ledger has no reason for a reversal that says so. */
    if (kind == TL_SIGHTED_REVERSAL &&
        has_key(seen, key_of(TL_SIGHTED_REFUND, line->case_id, line->reference)))
        line->kind = TL_DAYBOOK_REFUND;
    for (size_t i = first_with(seen, key); i < seen->count && seen->row[i].key == key; i++) {
        const struct row *row = &seen->row[i];

        routes |= 1u << row->route;
        last = row->day > last ? row->day : last;
        fee = row->fee_minor > fee ? row->fee_minor : fee;
        line->reference = row->reference != NULL ? row->reference : line->reference;
        line->deposit = row->deposit != NULL ? row->deposit : line->deposit;
    }
    line->fee_minor = line->change == TL_DAYBOOK_AMOUNT ? -fee : fee;
    line->routes = routes_text(seen, routes);
    return last;
}
