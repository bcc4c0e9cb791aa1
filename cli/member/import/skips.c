/* Words the reason of a skipped row, and adds up the amounts that such rows have. */
#include "skips.h"

#include "base/tell.h"

#include <stdckdint.h>

/* The first amount that an entry takes from a column. */
static const struct tl_map_value *entry_amount(const struct tl_map_entry *entry)
{
    for (uint32_t i = 0; i < entry->fields; i++) {
        const struct tl_map_value *value = &entry->field[i].value;

        if (entry->field[i].field->kind == TL_FIELD_I64 && value->parts == 1 &&
            value->part[0].column >= 0)
            return value;
    }
    return NULL;
}

/* The entry whose condition failed; or else the first one with an amount. */
static const struct tl_map_entry *entry_of(const struct tl_map *map,
                                           const struct tl_map_when *unmet)
{
    const struct tl_map_entry *first = NULL;

    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++) {
            const struct tl_map_entry *entry = &map->events[i].entry[k];

            for (uint32_t c = 0; c < entry->whens; c++)
                if (&entry->when[c] == unmet)
                    return entry;
            first = first == NULL && entry_amount(entry) != NULL ? entry : first;
        }
    return first;
}

static void amount_read(struct tl_skip *skip, const struct tl_map *map,
                        const struct tl_map_value *value, const struct tl_csv_row *row)
{
    struct tl_decimal_style style = value->money;
    int column = value->part[0].column;

    if (style.point == 0 && map->point != NULL)
        style.point = map->point[column];
    if (style.point == 0)
        style.point = '.';
    skip->decimals =
        style.minor ? (skip->currency != NULL ? skip->currency->decimals : 2u) : style.exponent;
    skip->has_sum = tl_decimal_parse(row->field[column], &style, &skip->sum_minor) == TL_OK;
    if (skip->currency == NULL)
        skip->currency = tl_currency_in(row->field[column]);
}

static void reason_write(struct tl_skip *skip, const struct tl_map *map,
                         const struct tl_map_result *result)
{
    const struct tl_map_when *when = result->unmet;

    if (when == NULL)
        TL_SHORTEN(skip->reason, "the mapping skips the event \"%.*s\"", (int)result->event.len,
                   (const char *)result->event.ptr);
    else if (when->test == TL_MAP_ABOVE && when->above == 0)
        TL_SHORTEN(skip->reason, "%s",
                   skip->credit          ? "the amount is below zero, a credit or payment"
                   : skip->sum_minor < 0 ? "the amount is below zero"
                                         : "the amount is zero or empty");
    else
        TL_SHORTEN(skip->reason, "the condition at %s:%u does not hold", map->doc.name,
                   when->words->line);
}

void tl_skips_add(struct tl_skips *skips, const struct tl_map *map, const struct tl_csv_row *row,
                  const struct tl_map_result *result, const char *reason)
{
    const struct tl_map_entry *entry = entry_of(map, result->unmet);
    struct tl_skip one = {.first_line = row->line, .currency = result->currency};
    struct tl_skip *all = skips->skip;

    if (entry != NULL && entry_amount(entry) != NULL)
        amount_read(&one, map, entry_amount(entry), row);
    one.credit = one.sum_minor < 0 && entry != NULL && entry->type->code == TL_ENTRY_AGREEMENT;
    if (reason != NULL)
        TL_SHORTEN(one.reason, "%s", reason);
    else
        reason_write(&one, map, result);
    while (all < skips->skip + skips->count &&
           (all->currency != one.currency || strcmp(all->reason, one.reason) != 0))
        all++;
    if (all == skips->skip + TL_SKIP_KINDS_MAX) {
        all--;
        *all = (struct tl_skip){
            .reason = "other reasons", .rows = all->rows, .first_line = all->first_line};
    } else if (all == skips->skip + skips->count) {
        skips->count++;
        *all = one;
    } else if (one.has_sum) {
        all->has_sum = !ckd_add(&all->sum_minor, all->sum_minor, one.sum_minor);
    }
    all->rows++;
}

static void tell(const struct tl_skip *skip, const struct tl_listener *listener)
{
    char sum[TL_DECIMAL_TEXT];
    TL_EMPTY_TEXT(total);

    tl_decimal_print(sum, skip->sum_minor, skip->decimals);
    if (skip->has_sum)
        tl_text_set(&total, " for %s%s%s", sum, skip->currency != NULL ? " " : "",
                    skip->currency != NULL ? skip->currency->code : "");
    TL_TEXT(text, "skipped %" PRIu64 " row%s%s, from line %zu: %s", skip->rows,
            skip->rows > 1 ? "s" : "", total, skip->first_line, skip->reason);
    if (skip->credit)
        tl_warn(listener, "open_items", "%s", text);
    else
        tl_inform(listener, NULL, "%s", text);
}

void tl_skips_report(struct tl_json *answer, const struct tl_skips *skips,
                     const struct tl_listener *listener)
{
    struct tl_json *rows;

    if (skips->count == 0)
        return;
    rows = tl_json_array();
    for (const struct tl_skip *skip = skips->skip; skip < skips->skip + skips->count; skip++) {
        struct tl_json *row =
            TL_OBJECT(TL_STR("reason", skip->reason), TL_INT("count", (int64_t)skip->rows),
                      TL_INT("first_line", (int64_t)skip->first_line));

        if (skip->has_sum)
            tl_json_set_int(row, "sum_minor", skip->sum_minor);
        if (skip->currency != NULL)
            tl_json_set_int(row, "currency", skip->currency->number);
        tl_json_add(rows, row);
        tell(skip, listener);
    }
    tl_json_set(answer, "skipped_rows", rows);
}
