/* Reads the option --bands. */
#include "bands.h"

enum tl_status tl_opt_bands(const struct tl_args *args, struct tl_bands *bands, struct tl_why *why)
{
    const char *text = tl_opt_value(args, "bands");

    for (const char *at = text; at != NULL; at++) {
        size_t digits;

        at += strspn(at, " ");
        digits = strspn(at, "0123456789");
        if (digits == 0 || digits > 6 || (at[digits] != ',' && at[digits] != '\0'))
            return tl_why_field(why, TL_ERR_USAGE, "bands",
                                "'%s' is not a list of days with commas between them",
                                TL_BRIEF(60, text));
        if (bands->count == TL_BANDS_MAX)
            return tl_why_field(why, TL_ERR_USAGE, "bands", "there can be at most %u bands",
                                TL_BANDS_MAX);
        bands->last_day[bands->count++] = (uint32_t)strtoul(at, NULL, 10);
        at += digits;
        if (*at == '\0')
            break;
    }
    return TL_OK;
}
