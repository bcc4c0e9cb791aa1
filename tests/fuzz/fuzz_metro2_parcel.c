/* Any bytes as a parcel from another member: a record that a bureau would take is one that the
 * ordinary reader reads whole, and its people can be listed. */
#include "fuzz.h"

#include "metro2/metro2_parcel.h"
#include "tl/check.h"

static struct tl_metro2_parsed parsed;

static void item_check(struct tl_bytes bytes)
{
    struct tl_metro2_consumer person;
    uint32_t people = 0;

    if (!tl_metro2_parse(&parsed, bytes, TL_METRO2_BASE))
        return;
    TL_CHECK(parsed.record.length <= bytes.len && bytes.len - parsed.record.length <= 4u);
    while (tl_metro2_consumer(&parsed.record, people, &person))
        people++;
    TL_CHECK(people >= 1 && people <= parsed.record.count + 1u);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_reader reader = tl_reader(tl_bytes(data, size));

    while (!reader.bad && !tl_read_done(&reader)) {
        struct tl_metro2_item item;

        tl_record_read(&tl_metro2_item_record, &item, &reader);
        if (!reader.bad)
            item_check(item.bytes);
    }
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    const enum tl_metro2_form form = (enum tl_metro2_form)(TL_METRO2_LINES + gen_below(gen, 3));
    uint8_t joint[TL_METRO2_MAIN_BYTES];
    uint8_t room[TL_METRO2_RECORD_MAX];
    struct tl_buf bytes = tl_buf(room, sizeof room);
    struct tl_buf buf = tl_buf(out, cap);

    tl_metro2_blank(joint, TL_METRO2_J1);
    tl_metro2_begin(&parsed.record, TL_METRO2_BASE);
    for (uint64_t left = gen_below(gen, 3); left > 0; left--)
        TL_CHECK(tl_metro2_append(&parsed.record, TL_METRO2_J1, joint));
    tl_metro2_seal(&parsed.record, form);
    parsed.record.ending = form == TL_METRO2_LINES ? TL_METRO2_END_LF : TL_METRO2_END_NONE;
    tl_metro2_write(&bytes, &parsed.record, form);
    TL_CHECK(tl_metro2_parse(&parsed, tl_buf_bytes(&bytes), TL_METRO2_BASE));
    tl_record_write(&tl_metro2_item_record, &(struct tl_metro2_item){.bytes = tl_buf_bytes(&bytes)},
                    &buf);
    return buf.len;
}
