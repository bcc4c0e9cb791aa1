/* Proposes the shipped state rule tables, lists proposals, and approves one. */
#include "private.h"

#include "base/mem.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "result/emit.h"
#include "wording/state_areas.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/check.h"
#include "tl/state_tables.h"

static const struct tl_column columns[] = {
    TL_COLUMN("tables", "tables", NUMBER), TL_COLUMN("in_force", "in force", FLAG),
    TL_COLUMN("change", "for the others to approve", TEXT, .sparse = true), TL_COLUMN_END};
const struct tl_shape tl_state_adoption_shape = {
    "state_adoption", "State rule tables", {{.columns = columns}}};

/* ---- proposals ---- */

static struct tl_json *proposal_of(const struct tl_state_tables *shelf,
                                   const struct tl_body_law_propose *body)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *states = tl_json_array();
    bool shipped = true;

    for (size_t at = 0; at + TL_HASH_BYTES <= body->tables.len; at += TL_HASH_BYTES) {
        struct tl_law_table *table;
        struct tl_hash hash;

        memcpy(hash.b, body->tables.ptr + at, TL_HASH_BYTES);
        table = tl_shelf_published(shelf, &hash);
        shipped = shipped && table != NULL && tl_shelf_is_shipped(shelf, table);
        if (table != NULL)
            tl_json_add(states, tl_json_str(table->area));
        tl_mem_free(table);
    }
    TL_SET(row, TL_INT("tables", (int64_t)(body->tables.len / TL_HASH_BYTES)),
           TL_TREE("states", states), TL_BOOL("shipped", shipped),
           TL_BOOL("accepts_unreviewed", body->unreviewed));
    return row;
}

enum tl_status tl_state_proposals(struct tl_workspace *ws, const struct tl_state_tables *shelf,
                                  struct tl_json *rows, struct tl_why *why)
{
    struct tl_list list = shelf->motions;
    struct tl_pair pair;
    uint32_t self = 0;
    const enum tl_status status = tl_client_place(ws->client, &self, why);

    while (status == TL_OK && tl_list_next(&list, &tl_pair_record, &pair)) {
        struct tl_body_law_propose body;
        struct tl_motion motion;
        struct tl_json *row;

        if (tl_record_decode(&tl_motion_record, &motion, pair.value) != TL_OK)
            return tl_why_set(
                why, TL_ERR_ENCODING,
                "cannot decode a proposal: check that client and node versions match");
        if (tl_record_decode(&tl_body_law_propose_record, &body, motion.plan) != TL_OK)
            continue; /* it proposes something else */
        row = proposal_of(shelf, &body);
        tl_json_set(row, "change", tl_json_hex(tl_bytes(motion.hash.b, TL_HASH_BYTES)));
        tl_json_set_int(row, "approvals", tl_popcount32(motion.approvals));
        tl_json_set_int(row, "quorum", tl_names(ws->client)->quorum);
        tl_json_set_bool(row, "approved", self < 32u && (motion.approvals >> self & 1u));
        tl_json_add(rows, row);
    }
    return status;
}

/* *out is the caller's, and NULL if nothing is proposed under that hash. */
static enum tl_status proposal_find(struct tl_workspace *ws, const struct tl_hash *change,
                                    struct tl_json **out, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_state_tables shelf;
    char hex[2u * TL_HASH_BYTES + 1u];
    enum tl_status status = tl_shelf_open(&shelf, ws, why);

    *out = NULL;
    tl_hex(hex, tl_bytes(change->b, TL_HASH_BYTES));
    if (status == TL_OK)
        status = tl_state_proposals(ws, &shelf, rows, why);
    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK && *out == NULL; i++)
        if (tl_json_has_str(tl_json_at(rows, i), "change", hex))
            *out = tl_json_keep(tl_json_at(rows, i));
    tl_shelf_close(&shelf);
    tl_json_free(rows);
    return status;
}

/* A proposal that was not denied ends only when it is adopted. */
static enum tl_status outcome_emit(struct tl_workspace *ws, const struct tl_hash *change,
                                   int64_t tables, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *waiting;
    struct tl_json *row;
    const enum tl_status status = proposal_find(ws, change, &waiting, why);

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_INT("tables", tables), TL_BOOL("in_force", waiting == NULL),
                    TL_SHARED("change", waiting));
    tl_json_free(waiting);
    return tl_emit(sink, &tl_state_adoption_shape, &row, why);
}

enum tl_status tl_state_tables_approve(struct tl_workspace *ws, const char *change,
                                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_body_approve body;
    struct tl_json *proposal = NULL;
    enum tl_status status = tl_unhex(body.plan.b, sizeof body.plan.b, change)
                                ? proposal_find(ws, &body.plan, &proposal, why)
                                : TL_OK;

    if (status == TL_OK && proposal == NULL)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "these tables are no longer proposed");
    if (status == TL_OK && !tl_json_get_bool(proposal, "shipped"))
        status = tl_why_set(why, TL_ERR_DENIED,
                            "these are not the shipped tables, so your operator approves them");
    if (status == TL_OK)
        status = tl_submit_today(ws->client, TL_ENTRY_LAW_APPROVE, NULL, &body, why);
    if (status == TL_OK)
        status = outcome_emit(ws, &body.plan, tl_json_get_int(proposal, "tables"), sink, why);
    tl_json_free(proposal);
    return status;
}

/* ---- adopting ---- */

/* A state's table without its city's would let debts in the city go to unlicensed agencies. */
static bool is_chosen(const struct tl_state_tables *shelf, const struct tl_shelf_place *place,
                      const char *area)
{
    const enum tl_shelf_offer offer = tl_shelf_offer(shelf, place);

    if (strcmp(place->area, area) == 0)
        return offer != TL_OFFER_OF_NOTHING;
    return offer == TL_OFFER_ADDS && (tl_law_lies_in(tl_bytes_str(place->area), area) ||
                                      tl_law_lies_in(tl_bytes_str(area), place->area));
}

struct adoption_publisher {
    struct tl_submitter *submitter;
    struct tl_entry entry;
    struct tl_hash *hash;
    size_t count;
};

/* The ledger takes only a higher version, also where just the unreviewed rows begin to count. */
static enum tl_status publish(struct adoption_publisher *p, const struct tl_state_tables *shelf,
                              const struct tl_shelf_place *place, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX + TL_ENTRY_BYTES_MAX, 1);
    struct tl_buf table = tl_buf(memory, TL_POLICY_BYTES_MAX);
    struct tl_buf entry = tl_buf(memory + TL_POLICY_BYTES_MAX, TL_ENTRY_BYTES_MAX);
    struct tl_hash *hash = &p->hash[p->count++];
    struct tl_law_table *known;
    enum tl_status status = TL_OK;

    if (place->in_force != NULL && place->in_force->version >= place->shipped->version)
        place->shipped->version =
            place->in_force->version + (place->in_force->version < UINT32_MAX);
    TL_CHECK(tl_law_table_encode(place->shipped, &table));
    TL_CHECK(tl_entry_encode(&entry, &p->entry, &(struct tl_body_law_table){tl_buf_bytes(&table)}));
    tl_law_table_hash(hash, tl_buf_bytes(&table));
    known = tl_shelf_published(shelf, hash);
    if (known == NULL)
        status = tl_submitter_add(p->submitter, tl_buf_bytes(&entry), why);
    tl_mem_free(known);
    tl_mem_free(memory);
    return status;
}

static enum tl_status publish_chosen(struct adoption_publisher *p, struct tl_client *client,
                                     const struct tl_state_tables *shelf, const char *area,
                                     struct tl_why *why)
{
    int32_t closed_on = 0;
    enum tl_status status = tl_business_date(client, &closed_on, why);

    p->entry = (struct tl_entry){.type = TL_ENTRY_LAW_PUBLISH, .value_date = closed_on + 1};
    if (status == TL_OK)
        status = tl_submitter_open(&p->submitter, client, (uint32_t)shelf->count, why);
    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < shelf->count && status == TL_OK; i++)
        if (is_chosen(shelf, &shelf->place[i], area))
            status = publish(p, shelf, &shelf->place[i], why);
    if (status == TL_OK)
        status = tl_submitter_flush(p->submitter, why);
    tl_submitter_close(p->submitter);
    return status;
}

static enum tl_status propose(struct tl_workspace *ws, const struct tl_state_tables *shelf,
                              const char *area, struct tl_sink *sink, struct tl_why *why)
{
    struct adoption_publisher p = {.hash = tl_mem_new(shelf->count, sizeof *p.hash)};
    enum tl_status status = publish_chosen(&p, ws->client, shelf, area, why);
    const struct tl_body_law_propose body = {tl_bytes(p.hash, p.count * TL_HASH_BYTES), true};
    struct tl_hash change;

    if (status == TL_OK && p.count == 0)
        status = tl_why_set(why, TL_ERR_USAGE, "no shipped table adds to those in force");
    if (status == TL_OK)
        status = tl_submit_today(ws->client, TL_ENTRY_LAW_PROPOSE, NULL, &body, why);
    tl_law_change_hash(&change, &body);
    tl_mem_free(p.hash);
    return status == TL_OK ? outcome_emit(ws, &change, (int64_t)p.count, sink, why) : status;
}

enum tl_status tl_state_tables_adopt(struct tl_workspace *ws,
                                     const struct tl_state_adoption *request, struct tl_sink *sink,
                                     struct tl_why *why)
{
    char area[TL_AREA_TEXT] = "US";
    struct tl_state_tables shelf;
    enum tl_status status =
        request->state != NULL ? tl_area_typed(area, request->state, why) : TL_OK;

    if (status != TL_OK)
        return status;
    if (!request->accept_unreviewed)
        return tl_why_field(why, TL_ERR_USAGE, "accept_unreviewed",
                            "no lawyer has reviewed the shipped tables; accept that to adopt them");
    status = tl_shelf_open(&shelf, ws, why);
    if (status == TL_OK)
        status = propose(ws, &shelf, area, sink, why);
    tl_shelf_close(&shelf);
    return status;
}
