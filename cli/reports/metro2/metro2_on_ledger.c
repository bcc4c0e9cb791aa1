/* Reads which files were sent and received, and which records the ledger vouches for. */
#include "metro2_delivery.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/rules_needed.h"
#include "records/labels.h"
#include "replay/past.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/order.h"

/* ---- months and members ---- */

const char *tl_month_text(char out[16], uint32_t cycle)
{
    TL_FORMAT_INTO(out, 16, "%04" PRIu32 "-%02" PRIu32, cycle / 100u, cycle % 100u);
    return out;
}

enum tl_status tl_month_read(const char *month, uint32_t *cycle, struct tl_why *why)
{
    const char *text = month != NULL ? month : "";
    const size_t len = strlen(text);
    int32_t day;
    TL_TEXT(first, "%.4s-%s-01", text,
            len == 6                     ? text + 4
            : len == 7 && text[4] == '-' ? text + 5
                                         : "");

    if (!tl_date_parse(tl_bytes_str(first), &day))
        return tl_why_field(why, TL_ERR_USAGE, "month", "write the month like 2026-06");
    *cycle = (uint32_t)(tl_date_to_civil(day).year * 100 + tl_date_to_civil(day).month);
    return TL_OK;
}

enum tl_status tl_metro2_office_read(struct tl_metro2_office *office, struct tl_workspace *ws,
                                     struct tl_why *why)
{
    struct tl_member own;
    enum tl_status status;

    *office = (struct tl_metro2_office){.ws = ws};
    status = tl_workspace_book(ws, &office->book, why);
    if (status == TL_OK)
        status = tl_client_place(office->book->client, &office->self, why);
    if (status != TL_OK)
        return status;
    office->bureau = tl_genesis_member(office->book->names, office->self, &own) &&
                     (own.roles & TL_ROLE_BUREAU) != 0;
    office->delivers = tl_metro2_are_delivered(office->book->client);
    return office->bureau && office->delivers ? tl_workspace_records(ws, &office->records, why)
                                              : TL_OK;
}

enum tl_status tl_metro2_office_open(struct tl_metro2_office *office, struct tl_workspace *ws,
                                     struct tl_why *why)
{
    const enum tl_status status = tl_metro2_office_read(office, ws, why);

    return status == TL_OK && office->records == NULL
               ? tl_workspace_records(ws, &office->records, why)
               : status;
}

const char *tl_member_at(char out[TL_MEMBER_ID_MAX + 1u], const struct tl_genesis *names,
                         int64_t place)
{
    struct tl_member member;

    if (place >= 0 && tl_genesis_member(names, (uint32_t)place, &member))
        TL_FORMAT_INTO(out, TL_MEMBER_ID_MAX + 1u, "%.*s", (int)member.id.len,
                       (const char *)member.id.ptr);
    return out;
}

enum tl_status tl_metro2_bureaus(struct tl_client *client, const char *const *names, size_t count,
                                 uint32_t *out, struct tl_why *why)
{
    const struct tl_epoch *epoch = tl_names_epoch(client);
    struct tl_member member;
    uint32_t all = 0;
    uint32_t named = 0;

    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++)
        all |= (member.roles & TL_ROLE_BUREAU) != 0 ? UINT32_C(1) << i : 0;
    all &= ~epoch->removed;
    for (size_t i = 0; i < count; i++) {
        const int place = tl_genesis_find(&epoch->genesis, tl_bytes_str(names[i]), &member);

        if (place < 0 || (all >> place & 1u) == 0)
            return tl_why_field(why, TL_ERR_USAGE, "bureau",
                                "'%s' is not a credit bureau on this ledger",
                                TL_BRIEF(64, names[i]));
        named |= UINT32_C(1) << place;
    }
    *out = count > 0 ? named : all;
    return TL_OK;
}

bool tl_metro2_are_delivered(struct tl_client *client)
{
    return tl_rules_need_type(client, TL_ENTRY_METRO2_SENT, &(struct tl_why){0}) == TL_OK;
}

/* ---- parcels ---- */

/* A file that is sent again keeps its number. */
static void number_give(const struct tl_metro2_parcels *parcels, struct tl_metro2_parcel *parcel)
{
    parcel->number = 1;
    for (size_t i = 0; i < parcels->count; i++) {
        const struct tl_metro2_parcel *before = &parcels->at[i];

        if (memcmp(before->file.b, parcel->file.b, TL_ID_BYTES) == 0) {
            parcel->number = before->number;
            return;
        }
        if (tl_file_sender(&before->id) == tl_file_sender(&parcel->id) &&
            before->cycle == parcel->cycle && (before->bureaus & parcel->bureaus) != 0 &&
            before->number >= parcel->number)
            parcel->number = before->number + 1u;
    }
}

static void sent_take(struct tl_metro2_parcels *parcels, struct tl_metro2_parcel parcel)
{
    parcel.file = parcel.id;
    parcel.file.b[TL_PARCEL_ATTEMPT] = 0;
    parcel.cycle = (uint32_t)tl_json_get_int(parcel.body, "cycle");
    parcel.bureaus = parcel.waiting = (uint32_t)tl_json_get_int(parcel.body, "bureaus");
    parcel.tradelines = tl_json_get_int(parcel.body, "tradelines");
    parcel.correction = tl_json_get_bool(parcel.body, "correction");
    number_give(parcels, &parcel);
    parcel.body = tl_json_keep(parcel.body);
    TL_APPEND(parcels->at, parcels->count, parcels->cap, parcel);
}

static void received_take(struct tl_metro2_parcels *parcels, const struct tl_id *id, int bureau,
                          int32_t on)
{
    for (size_t i = parcels->count; bureau >= 0 && i-- > 0;) {
        if (memcmp(parcels->at[i].id.b, id->b, TL_ID_BYTES) != 0)
            continue;
        parcels->at[i].waiting &= ~(UINT32_C(1) << bureau);
        parcels->at[i].received_on = on;
        return;
    }
}

void tl_metro2_parcels_read(struct tl_casebook *book, struct tl_metro2_parcels *out)
{
    *out = (struct tl_metro2_parcels){};
    TL_EACH_ROW (row, book->db,
                 "SELECT leaf, type, date, coalesce(author, '') AS author, body FROM leaf WHERE"
                 " case_id IS NULL AND type IN ('METRO2_SENT', 'METRO2_RECEIVED') AND void = 0"
                 " ORDER BY leaf",
                 NULL, 0) {
        struct tl_metro2_parcel parcel = {
            .leaf = (uint64_t)tl_row_int(row, "leaf"),
            .sent_on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE),
            .received_on = TL_DATE_NONE,
            .body = tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"))};
        const bool named = tl_unhex(parcel.id.b, TL_ID_BYTES, tl_json_get_str(parcel.body, "file"));
        struct tl_member member;

        if (named && tl_cell_is(tl_row_cell(row, "type"), "METRO2_SENT"))
            sent_take(out, parcel);
        else if (named)
            received_take(out, &parcel.id,
                          tl_genesis_find(book->names, tl_row_bytes(row, "author"), &member),
                          parcel.sent_on);
        tl_json_free(parcel.body);
    }
}

void tl_metro2_parcels_free(struct tl_metro2_parcels *parcels)
{
    for (size_t i = 0; i < parcels->count; i++)
        tl_json_free(parcels->at[i].body);
    tl_mem_free(parcels->at);
    *parcels = (struct tl_metro2_parcels){};
}

/* ---- the hashes of reports ---- */

TL_ORDER(by_hash, struct tl_metro2_vouched, TL_ASC(hash));

static void voucher_fill(struct tl_metro2_vouched *vouched, const struct tl_feed_leaf *item)
{
    struct tl_past_leaf leaf = {.index = item->index, .bytes = item->leaf};

    if (tl_past_leaf_decode(&leaf) != TL_OK || leaf.entry.doc_hash.len != TL_HASH_BYTES)
        return;
    memcpy(vouched->hash.b, leaf.entry.doc_hash.ptr, TL_HASH_BYTES);
    vouched->case_id = leaf.entry.case_id;
    vouched->bureaus = tl_bureaus_named(leaf.entry.type, &leaf.body);
}

/* The reporting database has no hashes.  A file's reports stand together in the feed, so a page
 * brings hundreds of them. */
static enum tl_status hashes_fetch(struct tl_client *client, struct tl_metro2_vouchers *all,
                                   struct tl_why *why)
{
    for (size_t at = 0; at < all->count;) {
        const struct tl_feed_query query = {.from = all->at[at].leaf};
        struct tl_feed_page page;
        struct tl_feed_leaf item;
        const enum tl_status status = tl_ask_feed(client, &query, &page, why);

        if (status != TL_OK)
            return status;
        if (page.next <= query.from)
            return tl_why_set(why, TL_ERR_STALE, "the node is behind; try again shortly");
        while (at < all->count && tl_list_next(&page.leaves, &tl_feed_leaf_record, &item)) {
            while (at < all->count && all->at[at].leaf < item.index)
                at++;
            if (at < all->count && all->at[at].leaf == item.index)
                voucher_fill(&all->at[at], &item);
        }
        while (at < all->count && all->at[at].leaf < page.next)
            at++;
    }
    return TL_OK;
}

enum tl_status tl_metro2_vouchers_read(struct tl_casebook *book, uint32_t furnisher, uint32_t cycle,
                                       struct tl_metro2_vouchers *out, struct tl_why *why)
{
    enum tl_status status;
    TL_TEXT(first, "%s-01", TL_MONTH(cycle));

    *out = (struct tl_metro2_vouchers){};
    TL_EACH_ROW (row, book->db,
                 "SELECT leaf FROM leaf WHERE type IN ('FURNISHED', 'FURNISH_CORRECT',"
                 " 'FURNISH_DELETE') AND void = 0 AND author = ? AND date >= ? ORDER BY leaf",
                 TL_VALUES(TL_MEMBER_AT(book->names, furnisher), first))
        TL_APPEND(out->at, out->count, out->cap,
                  ((struct tl_metro2_vouched){.leaf = (uint64_t)tl_row_int(row, "leaf")}));
    status = tl_casebook_status(book, why);
    if (status == TL_OK)
        status = hashes_fetch(book->client, out, why);
    if (out->count > 1)
        TL_SORT(out->at, out->count, by_hash);
    return status;
}

const struct tl_metro2_vouched *tl_metro2_voucher(const struct tl_metro2_vouchers *vouchers,
                                                  const struct tl_stored_record *record,
                                                  uint32_t bureau)
{
    const struct tl_metro2_vouched wanted = {.hash = record->hash};
    const struct tl_metro2_vouched *newest = NULL;

    for (size_t i = TL_FIRST_FROM(vouchers->at, vouchers->count, by_hash, &wanted);
         i < vouchers->count && tl_hash_eq(&vouchers->at[i].hash, &record->hash); i++) {
        const struct tl_metro2_vouched *one = &vouchers->at[i];

        if ((one->bureaus >> bureau & 1u) != 0 &&
            memcmp(one->case_id.b, record->case_id.b, TL_ID_BYTES) == 0 &&
            (newest == NULL || one->leaf > newest->leaf))
            newest = one;
    }
    return newest;
}
