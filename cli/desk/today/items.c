/* Writes and reads the lists and figures of a survey. */
#include "survey.h"

#include "base/among.h"
#include "base/mem.h"

#include "tl/check.h"

#define ID_CHARS   (2u * (size_t)TL_ID_BYTES)
#define LEAF_CHARS 12u
#define NO_PLACE   0x8000u

void tl_items_add(struct tl_today_items *items, const struct tl_today_item *item)
{
    char *at;

    items->text =
        tl_mem_grow(items->text, &items->cap, (items->count + 1u) * TL_ITEM_CHARS + 1u, 1);
    at = items->text + items->count++ * TL_ITEM_CHARS;
    tl_hex(at, tl_bytes(item->case_id.b, TL_ID_BYTES));
    TL_FORMAT_INTO(at + ID_CHARS, TL_ITEM_CHARS - ID_CHARS + 1u, "%012" PRIx64 "%04x",
                   item->leaf & UINT64_C(0xffffffffffff),
                   item->has_place ? (unsigned)(uint16_t)item->place : NO_PLACE);
}

void tl_items_put(struct tl_today_items *take, struct tl_json *object)
{
    tl_json_set_int(object, "count", (int64_t)take->count);
    tl_json_set_str(object, "items", take->count > 0 ? take->text : "");
    tl_mem_free(take->text);
    *take = (struct tl_today_items){.text = NULL};
}

uint64_t tl_items_count(const struct tl_json *object)
{
    return (uint64_t)tl_json_get_int(object, "count");
}

static uint64_t number_at(const char *at, size_t digits)
{
    uint64_t number = 0;

    for (size_t i = 0; i < digits; i++)
        number = number * 16u + (uint64_t)(at[i] >= 'a' ? at[i] - 'a' + 10 : at[i] - '0');
    return number;
}

struct tl_today_item tl_items_at(const struct tl_json *object, uint64_t at)
{
    const char *text = tl_json_get_str(object, "items");
    struct tl_today_item item;
    uint64_t place;

    TL_CHECK(at < tl_items_count(object));
    text += at * TL_ITEM_CHARS;
    for (size_t i = 0; i < TL_ID_BYTES; i++)
        item.case_id.b[i] = (uint8_t)number_at(text + 2u * i, 2);
    item.leaf = number_at(text + ID_CHARS, LEAF_CHARS);
    place = number_at(text + ID_CHARS + LEAF_CHARS, 4);
    item.has_place = place != NO_PLACE;
    item.place = (int16_t)(uint16_t)place;
    return item;
}

struct tl_json *tl_survey_sum(struct tl_json *sums, int64_t currency)
{
    struct tl_json *added;

    TL_EACH_ITEM (sum, sums)
        if (tl_json_get_int(sum, "currency") == currency)
            return tl_json_keep(sum);
    added = TL_OBJECT(TL_INT("currency", currency));
    tl_json_add(sums, tl_json_keep(added));
    return added;
}
