/* Reads, shows and judges the ledger's offset from UTC. */
#include "day_end.h"

#include "tl/days.h"

#include "call/say.h"
#include "office_settings/own_clock.h"
#include "workspace/inside.h"

#include <stdio.h>
#include <stdlib.h>

static int32_t two_digits(const uint8_t *at)
{
    if (at[0] < '0' || at[0] > '9' || at[1] < '0' || at[1] > '9')
        return -1;
    return (at[0] - '0') * 10 + (at[1] - '0');
}

enum tl_status tl_utc_offset_read(struct tl_bytes text, int32_t *offset_min, struct tl_why *why)
{
    const bool formed =
        text.len == 6 && (text.ptr[0] == '+' || text.ptr[0] == '-') && text.ptr[3] == ':';
    const int32_t hours = formed ? two_digits(text.ptr + 1) : -1;
    const int32_t minutes = formed ? two_digits(text.ptr + 4) : -1;

    *offset_min = 0;
    if (tl_bytes_eq(text, tl_bytes_str("UTC")))
        return TL_OK;
    if (hours >= 0 && minutes >= 0 && minutes < 60) {
        *offset_min = (text.ptr[0] == '-' ? -1 : 1) * (hours * 60 + minutes);
        if (*offset_min >= TL_UTC_OFFSET_MIN && *offset_min <= TL_UTC_OFFSET_MAX)
            return TL_OK;
    }
    return tl_why_set(why, TL_ERR_USAGE,
                      "the offset from UTC must be written like -08:00, from -12:00 to +14:00");
}

int32_t tl_own_standard_offset(struct tl_workspace *ws)
{
    struct tl_records *records = NULL;
    const bool readable =
        ws != NULL && tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK;

    return tl_own_clock_of(readable ? records : NULL).standard_min;
}

void tl_day_end_warn(const struct tl_epoch *epoch, int32_t local, bool chosen, const char *remedy)
{
    const int32_t offset = epoch->genesis.utc_offset_min;
    char ledger[TL_UTC_OFFSET_TEXT];
    char here[TL_UTC_OFFSET_TEXT];

    if (!tl_days_must_be_over(epoch))
        return;
    if (local < offset)
        tl_warning("this ledger's days end at midnight UTC%s, before they end here (UTC%s), so "
                   "another member can close a day while promises due on it can still be kept; "
                   "use: %s --utc-offset=%s, or the offset of a member farther west",
                   tl_utc_offset_text(ledger, offset), tl_utc_offset_text(here, local), remedy,
                   here);
    else if (offset == 0 && !chosen)
        tl_warning("this ledger's days end at midnight UTC, which is 4 pm in California; if a "
                   "member or its customers are west of UTC, use: %s --utc-offset=-10:00 (all US "
                   "states), or their offset",
                   remedy);
}
