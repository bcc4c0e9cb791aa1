#include "state_areas.h"

#include "base/address.h"
#include "base/words.h"

#include "tl/basics.h"

#define CITY "US-NY-NY"

enum tl_status tl_area_typed(char out[TL_AREA_TEXT], const char *typed, struct tl_why *why)
{
    static const char *const city[] = {CITY, "NY-NY", "NYC", "New York City"};
    const char *text = typed != NULL ? typed : "";
    const char *code = tl_state_code(tl_bytes_str(text + (strncmp(text, "US-", 3) == 0 ? 3 : 0)));

    for (size_t i = 0; i < TL_COUNT(city); i++)
        if (tl_word_same(tl_bytes_str(text), tl_bytes_str(city[i])))
            code = &CITY[3];
    TL_FORMAT_INTO(out, TL_AREA_TEXT, "US-%s", code != NULL ? code : "");
    return code != NULL ? TL_OK
                        : tl_why_field(why, TL_ERR_USAGE, "state",
                                       "enter a US state, such as CA or California, or NYC");
}

const char *tl_area_name(char out[TL_AREA_NAME_TEXT], const char *area)
{
    const struct tl_region *region =
        strlen(area) == 5 ? tl_address_region(tl_bytes_str(area + 3)) : NULL;
    const char *name = strcmp(area, CITY) == 0      ? "New York City"
                       : strcmp(area, "US-DC") == 0 ? "District of Columbia"
                                                    : NULL;

    if (name != NULL || region == NULL) {
        TL_FORMAT_INTO(out, TL_AREA_NAME_TEXT, "%s", name != NULL ? name : area);
        return out;
    }
    TL_FORMAT_INTO(out, TL_AREA_NAME_TEXT, "%s", region->names[0]);
    for (char *at = out + 1; *at != '\0'; at++)
        if (at[-1] != ' ' && *at >= 'A' && *at <= 'Z')
            *at = (char)(*at - 'A' + 'a');
    return out;
}

bool tl_area_state(char out[TL_AREA_TEXT], const char *area)
{
    TL_FORMAT_INTO(out, TL_AREA_TEXT, "%.5s", area);
    return strlen(area) > 5;
}

void tl_area_of_address(char out[TL_AREA_TEXT], const struct tl_postal_place *place)
{
    const char *country =
        place->country[0] != '\0' ? tl_address_country(tl_bytes_str(place->country)) : NULL;
    const struct tl_address_region zip = tl_address_code(tl_bytes_str(place->postcode));
    const char *code = tl_state_code(tl_bytes_str(place->state));

    if (code == NULL && zip.by_code != NULL)
        code = tl_state_code(tl_bytes_str(zip.by_code->code));
    if (country != NULL && strcmp(country, "US") != 0)
        out[0] = '\0';
    else if (code == NULL)
        TL_FORMAT_INTO(out, TL_AREA_TEXT, "%s", place->otherwise);
    else if (strcmp(code, "NY") == 0 &&
             (zip.by_code != NULL ? zip.new_york_city : strcmp(place->otherwise, CITY) == 0))
        TL_FORMAT_INTO(out, TL_AREA_TEXT, CITY);
    else
        TL_FORMAT_INTO(out, TL_AREA_TEXT, "US-%s", code);
}
