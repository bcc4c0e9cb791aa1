/* How a timeline is stored, and where an entry belongs on it. */
#include "timeline.h"

#include "tl/check.h"

#include <string.h>

TL_DEFINE_RECORD(tl_timeline_row, TL_TIMELINE_ROW_FIELDS)
TL_DEFINE_RECORD(tl_timeline_rows, TL_TIMELINE_ROWS_FIELDS)
TL_DEFINE_RECORD(tl_timeline_base, TL_TIMELINE_BASE_FIELDS)

/* Of the encoded entries: one, and all but the next one.  The rest is for the rows' other fields.
 */
#define ROW_BYTES_MAX  (TL_TIMELINE_BYTES / 4u)
#define ROWS_BYTES_MAX (TL_TIMELINE_BYTES - ROW_BYTES_MAX - TL_TIMELINE_ROWS_MAX * 32u)

/* ---- state --------------------------------------------------------------- */

enum half { BASE, ROWS };

static struct tl_state_key key_of(const struct tl_id *id, enum half half)
{
    struct tl_state_key key = {{TL_STATE_TIMELINE}, 2 + TL_ID_BYTES};

    memcpy(key.b + 1, id->b, TL_ID_BYTES);
    key.b[1 + TL_ID_BYTES] = (uint8_t)half;
    return key;
}

/* Appends a value to `room`, since the next read ends a view of the state; empty: there is none. */
static struct tl_bytes copy_of(struct run *r, struct tl_overlay *state, struct tl_state_key key,
                               struct tl_buf *room)
{
    size_t start = room->len;
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&key), &value);

    if (status == TL_OK)
        tl_buf_put(room, value.ptr, value.len);
    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, room->full ? TL_ERR_CORRUPT : status);
    if (r->status != TL_OK || status != TL_OK)
        return TL_BYTES_NONE;
    return tl_bytes(tl_buf_bytes(room).ptr + start, value.len);
}

static void put(struct run *r, struct tl_state_key key, struct tl_bytes value)
{
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), value));
}

bool tl_timeline_load(struct run *r, const struct tl_id *id, struct timeline *t)
{
    struct tl_buf base_room = tl_buf(r->k->rerun.base, sizeof r->k->rerun.base);
    struct tl_buf rows_room = tl_buf(r->k->rerun.rows, sizeof r->k->rerun.rows);
    struct tl_bytes base = copy_of(r, r->state, key_of(id, BASE), &base_room);
    struct tl_bytes rows = copy_of(r, r->state, key_of(id, ROWS), &rows_room);
    struct tl_timeline_rows list = {{TL_BYTES_NONE, 0}};

    r->touched_bytes += r->first_touch ? rows.len : 0;
    r->first_touch = false;
    t->count = 0;
    if (base.len == 0)
        return false;
    if (tl_record_decode(&tl_timeline_base_record, &t->base, base) != TL_OK ||
        (rows.len != 0 && tl_record_decode(&tl_timeline_rows_record, &list, rows) != TL_OK))
        tl_run_fail(r, TL_ERR_CORRUPT);
    while (r->status == TL_OK && t->count < TL_TIMELINE_ROWS_MAX &&
           tl_list_next(&list.rows, &tl_timeline_row_record, &t->row[t->count]))
        t->count++;
    return r->status == TL_OK;
}

void tl_timeline_expect(const struct run *r, const struct tl_id *id)
{
    tl_state_expect(r->state, key_of(id, BASE));
    tl_state_expect(r->state, key_of(id, ROWS));
}

void tl_timeline_store(struct run *r, const struct tl_id *id, const struct timeline *t)
{
    struct tl_buf room = tl_buf_by(r->rules, r->k->rerun.gathered, sizeof r->k->rerun.gathered);
    struct tl_buf out = tl_buf_by(r->rules, r->k->rerun.out, sizeof r->k->rerun.out);
    struct tl_timeline_rows list = {{TL_BYTES_NONE, 0}};

    for (uint32_t i = 0; i < t->count; i++)
        tl_list_add(&list.rows, &room, &tl_timeline_row_record, &t->row[i]);
    tl_record_write(&tl_timeline_rows_record, &list, &out);
    TL_CHECK(!room.full && out.len <= TL_TIMELINE_BYTES);
    tl_work_put(r, key_of(id, ROWS), t->count == 0 ? TL_BYTES_NONE : tl_buf_bytes(&out));
}

void tl_timeline_rebase(struct run *r, struct tl_overlay *state, const struct tl_case *c,
                        struct timeline *t)
{
    struct tl_buf room = tl_buf_by(r->rules, r->k->rerun.gathered, sizeof r->k->rerun.gathered);
    struct tl_buf out = tl_buf_by(r->rules, r->k->rerun.base, sizeof r->k->rerun.base);
    struct tl_case bare = *c;

    bare.refs = TL_BYTES_NONE;
    tl_record_write(&tl_case_record, &bare, &room);
    t->base.record = tl_buf_bytes(&room);
    t->base.schedule = t->base.deal_parts = TL_BYTES_NONE;
    if (c->instalments != 0)
        t->base.schedule = copy_of(r, state, tl_key_schedule(&c->id), &room);
    if (c->deal_step == TL_STEP_LISTED)
        t->base.deal_parts = copy_of(r, state, tl_key_deal(&c->id), &room);
    tl_record_write(&tl_timeline_base_record, &t->base, &out);
    TL_CHECK(!out.full);
    tl_work_put(r, key_of(&c->id, BASE), tl_buf_bytes(&out));
    if (tl_record_decode(&tl_timeline_base_record, &t->base, tl_buf_bytes(&out)) != TL_OK)
        TL_UNREACHABLE();
}

void tl_timeline_forget(struct run *r, const struct tl_id *id)
{
    put(r, key_of(id, BASE), TL_BYTES_NONE);
    put(r, key_of(id, ROWS), TL_BYTES_NONE);
}

/* ---- rows ---------------------------------------------------------------- */

bool tl_timeline_row_of(struct run *r, const struct tl_entry *e, const union tl_body *b,
                        struct tl_timeline_row *row)
{
    struct tl_buf out = tl_buf(r->k->rerun.entry, ROW_BYTES_MAX);
    struct tl_entry again; /* what another debt's report amounts to was never decoded */
    bool fits = tl_entry_encode(&out, e, b) &&
                tl_entry_decode(&again, NULL, NULL, tl_buf_bytes(&out)) == TL_OK;

    static_assert(ROW_BYTES_MAX <= sizeof r->k->rerun.entry, "a row has its room");
    *row = (struct tl_timeline_row){.on = sooner(e->value_date, r->clock.closed_on + 1),
                                    .member = r->author.member,
                                    .leaf = r->entry_leaf,
                                    .entry = tl_buf_bytes(&out),
                                    .by_portal = (r->author.rights & TL_RIGHT_PORTAL) != 0,
                                    .third_party = r->third_party && !r->relaying};
    if (e->type == TL_ENTRY_CONFIRMED || e->type == TL_ENTRY_DEBT_FACTS)
        row->on = r->clock.closed_on + 1;
    if (e->type == TL_ENTRY_INTEREST_WAIVED && b->waiver.from_on != TL_DATE_NONE)
        row->on = sooner(row->on, b->waiver.from_on);
    return fits;
}

void tl_timeline_read(const struct tl_timeline_row *row, struct told *told)
{
    enum tl_status status = tl_entry_decode(&told->e, &told->b, NULL, row->entry);

    TL_CHECK(status == TL_OK); /* it was decoded when it came */
}

uint32_t tl_timeline_excess(const struct timeline *t)
{
    size_t bytes = 0;
    uint32_t excess = 0;

    for (uint32_t i = 0; i < t->count; i++)
        bytes += t->row[i].entry.len;
    if (t->count < TL_TIMELINE_ROWS_MAX && bytes <= ROWS_BYTES_MAX)
        return 0;
    while (t->count - excess > TL_TIMELINE_ROWS_MAX / 2u || bytes > ROWS_BYTES_MAX / 2u)
        bytes -= t->row[excess++].entry.len;
    return excess;
}

static bool is_payment(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE;
}

/* Charges and payments of one day come from different systems, in no order that means anything.
 * A payment pays that day's fees, and is no payment on an invoice of that day while an older one
 * is open.  0: the entry stays where it was entered. */
static uint32_t rank_of(const struct told *told)
{
    if (told->e.type == TL_ENTRY_CHARGE)
        return told->b.charge.bucket == TL_BUCKET_PRINCIPAL ? 3 : 1;
    return is_payment(told->e.type) ? 2 : 0;
}

static bool comes_before(const struct told *a, const struct tl_timeline_row *row)
{
    struct told b;
    size_t len;

    tl_timeline_read(row, &b);
    if (rank_of(a) != rank_of(&b))
        return rank_of(a) < rank_of(&b);
    len = a->e.body.len < b.e.body.len ? a->e.body.len : b.e.body.len;
    return is_payment(a->e.type) && memcmp(a->e.body.ptr, b.e.body.ptr, len) < 0;
}

uint32_t tl_timeline_place(const struct timeline *t, const struct tl_timeline_row *row)
{
    uint32_t at = t->count;
    struct told told;

    while (at > 0 && t->row[at - 1].on > row->on)
        at--;
    tl_timeline_read(row, &told);
    while (at > 0 && rank_of(&told) != 0 && t->row[at - 1].on == row->on &&
           comes_before(&told, &t->row[at - 1]))
        at--;
    return at;
}

void tl_timeline_insert(struct timeline *t, uint32_t at, const struct tl_timeline_row *row)
{
    TL_CHECK(at <= t->count && t->count < TL_TIMELINE_ROWS_MAX);
    memmove(&t->row[at + 1], &t->row[at], (t->count - at) * sizeof t->row[0]);
    t->row[at] = *row;
    t->count++;
}

void tl_timeline_remove(struct timeline *t, uint32_t at, uint32_t count)
{
    TL_CHECK(at + count <= t->count);
    t->count -= count;
    memmove(&t->row[at], &t->row[at + count], (t->count - at) * sizeof t->row[0]);
}

/* ---- what a row is about ------------------------------------------------- */

static struct tl_bytes payment_of(const struct told *told)
{
    struct tl_bytes name =
        told->e.type == TL_ENTRY_PAYMENT ? told->b.payment.payment : told->b.share.payment;

    return name.len != 0 ? name : told->e.ext_ref;
}

bool tl_told_payment(const struct told *told, struct tl_state_key *key)
{
    struct tl_hash name;

    if (!is_payment(told->e.type) || payment_of(told).len == 0)
        return false;
    tl_payment_name(&name, payment_of(told));
    *key = tl_key_payment(&told->e.case_id, &name);
    return true;
}

uint32_t tl_timeline_payment(const struct timeline *t, struct tl_bytes name)
{
    struct told told;

    for (uint32_t i = 0; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (is_payment(told.e.type) && tl_bytes_eq(payment_of(&told), name))
            return i;
    }
    return t->count;
}

bool tl_timeline_only_payments(const struct timeline *t, uint32_t at, int32_t on)
{
    struct told told;

    for (; at < t->count; at++) {
        tl_timeline_read(&t->row[at], &told);
        if (t->row[at].on != on || !is_payment(told.e.type))
            return false;
    }
    return true;
}

static bool is_named(const struct run *r, const struct told *told, const struct tl_body_undo *undo)
{
    struct tl_bytes payment = undo->payment.len != 0 ? undo->payment : undo->entry_ref;
    bool same = told->e.type == undo->about && told->e.value_date == undo->entry_on &&
                tl_bytes_eq(told->e.ext_ref, undo->entry_ref);

    if (is_payment(undo->about))
        return is_payment(told->e.type) && tl_bytes_eq(payment_of(told), payment);
    if (undo->about == TL_ENTRY_PAYMENT_REVERSAL)
        return told->e.type == undo->about && tl_bytes_eq(told->b.reversal.payment, payment) &&
               told->b.reversal.fee_minor == undo->amount_minor;
    if (undo->about == TL_ENTRY_LISTED)
        return tl_run_has(r, FIX_SAME_COMMISSION) && told->e.type == undo->about &&
               told->e.value_date == undo->entry_on &&
               told->b.listed.open_minor == undo->amount_minor;
    if (undo->about == TL_ENTRY_CHARGE)
        return same && told->b.charge.bucket == undo->bucket &&
               told->b.charge.amount_minor == undo->amount_minor;
    return undo->about == TL_ENTRY_ADJUSTMENT && same &&
           told->b.adjustment.bucket == undo->bucket &&
           told->b.adjustment.amount_minor == undo->amount_minor;
}

uint32_t tl_timeline_undone(const struct run *r, const struct timeline *t,
                            const struct tl_body_undo *undo)
{
    struct told told;

    for (uint32_t i = t->count; i-- > 0;) {
        tl_timeline_read(&t->row[i], &told);
        if (t->row[i].member == r->author.member && is_named(r, &told, undo))
            return i;
    }
    return t->count;
}

uint32_t tl_timeline_row_at(const struct timeline *t, uint64_t leaf)
{
    uint32_t at = 0;

    while (at < t->count && t->row[at].leaf != leaf)
        at++;
    return at;
}
