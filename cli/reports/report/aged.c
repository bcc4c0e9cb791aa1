/* Puts balances into bands of days past due. */
#include "aged.h"

#include "report.h"

#include "tl/check.h"

#define DEFAULT_LATE_COLUMNS 4u

static enum tl_status check(const struct tl_bands *bands, struct tl_why *why)
{
    if (bands->count > TL_BANDS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "bands", "there can be at most %u bands",
                            TL_BANDS_MAX);
    for (uint32_t i = 0; i < bands->count; i++)
        if (bands->last_day[i] <= (i == 0 ? 0 : bands->last_day[i - 1u]))
            return tl_why_field(why, TL_ERR_USAGE, "bands",
                                "each band must end on a later day than the one before, from 1");
    return TL_OK;
}

static void name_band(struct tl_aged_shape *out, uint32_t i)
{
    unsigned after = i == 0 ? 0 : out->bands.last_day[i - 1u];

    if (i == out->bands.count) {
        TL_FORMAT(out->key[i], "over_%u_minor", after);
        TL_FORMAT(out->title[i], "over %u", after);
        return;
    }
    TL_FORMAT(out->key[i], "days_%u_%u_minor", after + 1u, (unsigned)out->bands.last_day[i]);
    TL_FORMAT(out->title[i], "%u-%u", after + 1u, (unsigned)out->bands.last_day[i]);
}

enum tl_status tl_aged_shape(struct tl_aged_shape *out, const struct tl_shape *shape,
                             size_t section, const struct tl_bands *bands, struct tl_why *why)
{
    const struct tl_column *from = shape->section[section].columns;
    struct tl_column *to = out->column;
    enum tl_status status = check(bands, why);

    if (status != TL_OK)
        return status;
    *out = (struct tl_aged_shape){
        .shape = *shape, .bands = bands->count != 0 ? *bands : (struct tl_bands){3, {30, 60, 90}}};
    out->shape.section[section].columns = out->column;
    while (strcmp(from->key, "days_1_30_minor") != 0)
        *to++ = *from++;
    for (uint32_t i = 0; i <= out->bands.count; i++, to++) {
        name_band(out, i);
        *to = from[i == out->bands.count ? DEFAULT_LATE_COLUMNS - 1u : 0];
        to->key = out->key[i];
        to->title = out->title[i];
    }
    for (from += DEFAULT_LATE_COLUMNS; from->key != NULL; from++)
        *to++ = *from;
    TL_CHECK((size_t)(to - out->column) < TL_COUNT(out->column));
    return TL_OK;
}

void tl_aged_add(struct tl_aged *aged, const struct tl_bands *bands,
                 const struct tl_receivable *item)
{
    uint32_t band = 0;

    while (band < bands->count && (uint32_t)item->days_past_due > bands->last_day[band])
        band++;
    aged->net_minor += item->net_minor;
    if (item->net_minor < 0)
        aged->credit_minor += item->net_minor;
    else if (item->days_past_due == 0)
        aged->current_minor += item->net_minor;
    else
        aged->late_minor[band] += item->net_minor;
}

void tl_aged_set(struct tl_json *row, const struct tl_aged_shape *shape, const struct tl_aged *aged)
{
    tl_json_set_int(row, "current_minor", aged->current_minor);
    for (uint32_t i = 0; i <= shape->bands.count; i++)
        tl_json_set_int(row, shape->key[i], aged->late_minor[i]);
    tl_json_set_int(row, "credit_minor", aged->credit_minor);
    tl_json_set_int(row, "net_minor", aged->net_minor);
}

struct tl_json *tl_aged_item(const struct tl_receivable *item)
{
    return TL_OBJECT(TL_STR("number", item->number != NULL ? item->number : item->case_id),
                     TL_STR("case", item->case_id), TL_DAY("opened_on", item->c.opened_on),
                     TL_DAY("due_on", item->due_on), TL_INT("days_past_due", item->days_past_due));
}
