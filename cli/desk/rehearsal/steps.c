/* Writes a rehearsal's entries into its sandbox, and keeps the list of steps. */
#include "rehearsal.h"

#include "base/mem.h"
#include "show/show.h"

#include "tl/law_table.h"

#define ENTRY_BYTES 8192u

struct tl_rehearsed *tl_rehearsal_note(struct tl_rehearsal *r, enum tl_rehearsed_by by, int32_t on)
{
    TL_APPEND(r->step, r->steps, r->step_cap,
              (struct tl_rehearsed){.by = by, .on = on, .written_on = r->today, .fact = r->cause});
    return &r->step[r->steps - 1u];
}

void tl_rehearsal_keep(const struct tl_rehearsal *r, struct tl_rehearsed *step,
                       const struct tl_type_info *type, struct tl_bytes bytes, struct tl_bytes body)
{
    step->type = type->code;
    step->bytes = tl_bytes(tl_mem_copy((const char *)bytes.ptr, bytes.len), bytes.len);
    step->body = tl_show_body(tl_sandbox_genesis(r->box), type, body);
}

enum tl_status tl_rehearsal_catch_up(struct tl_rehearsal *r, size_t first)
{
    const enum tl_status status = tl_sandbox_case(r->box, &r->scenario->id, &r->c);

    for (size_t i = first; status == TL_OK && i < r->steps; i++)
        tl_rehearsal_explain(r, &r->step[i]);
    return status;
}

/* The zone changes no day, so Central time stands for all of the United States. */
int16_t tl_rehearsal_zone_min(const struct tl_rehearsal *r)
{
    return tl_law_lies_in(tl_bytes_str(r->scenario->place), "US") ? -6 * 60 : 0;
}

int64_t tl_rehearsal_time_s(const struct tl_rehearsal *r)
{
    return (int64_t)r->today * TL_DAY_S + (int64_t)(14 * 60 - tl_rehearsal_zone_min(r)) * 60;
}

enum tl_status tl_rehearsal_write(struct tl_rehearsal *r, enum tl_rehearsed_by by, uint32_t member,
                                  struct tl_entry entry, const void *body)
{
    const size_t first = r->steps;
    uint8_t memory[ENTRY_BYTES];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    const struct tl_type_info *type;
    struct tl_rehearsed *step;
    enum tl_status status = TL_ERR_LIMIT;

    entry.case_id = r->scenario->id;
    if (by != TL_REHEARSED_FACT)
        entry.value_date = r->today;
    if (by != TL_REHEARSED_SETUP && entry.value_date == r->today)
        entry.event_time_s = tl_rehearsal_time_s(r);
    if (tl_entry_encode(&out, &entry, body))
        status = tl_entry_decode(&entry, NULL, &type, tl_buf_bytes(&out));
    if (status != TL_OK)
        return status;
    step = tl_rehearsal_note(r, by, r->today);
    step->member = member;
    tl_rehearsal_keep(r, step, type, tl_buf_bytes(&out), entry.body);
    status = tl_sandbox_write(r->box, member, tl_buf_bytes(&out));
    return status == TL_OK ? tl_rehearsal_catch_up(r, first) : status;
}
