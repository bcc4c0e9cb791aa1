/* Time zones by name: those of the contract's table, and other names for the same clocks. */
#include "zone_names.h"

#include "tl/zones.h"

#include "words.h"

/* Places whose clocks have gone like another's since 2007, and what people call a zone. */
static const struct {
    const char *name;
    const char *as;
} others[] = {
    {"US/Eastern", "America/New_York"},
    {"US/Central", "America/Chicago"},
    {"US/Mountain", "America/Denver"},
    {"US/Pacific", "America/Los_Angeles"},
    {"US/Alaska", "America/Anchorage"},
    {"US/Hawaii", "Pacific/Honolulu"},
    {"US/Arizona", "America/Phoenix"},
    {"America/Detroit", "America/New_York"},
    {"America/Louisville", "America/New_York"},
    {"America/Kentucky/Louisville", "America/New_York"},
    {"America/Kentucky/Monticello", "America/New_York"},
    {"America/Indianapolis", "America/New_York"},
    {"America/Indiana/Indianapolis", "America/New_York"},
    {"America/Indiana/Marengo", "America/New_York"},
    {"America/Indiana/Vevay", "America/New_York"},
    {"America/Indiana/Knox", "America/Chicago"},
    {"America/Indiana/Tell_City", "America/Chicago"},
    {"America/Menominee", "America/Chicago"},
    {"America/North_Dakota/Center", "America/Chicago"},
    {"America/North_Dakota/New_Salem", "America/Chicago"},
    {"America/Boise", "America/Denver"},
    {"America/Juneau", "America/Anchorage"},
    {"America/Sitka", "America/Anchorage"},
    {"America/Nome", "America/Anchorage"},
    {"America/Yakutat", "America/Anchorage"},
    {"America/St_Thomas", "America/Puerto_Rico"},
    {"Pacific/Saipan", "Pacific/Guam"},
    {"America/Montreal", "America/Toronto"},
    {"America/Iqaluit", "America/Toronto"},
    {"America/Moncton", "America/Halifax"},
    {"America/Yellowknife", "America/Edmonton"},
    {"America/Inuvik", "America/Edmonton"},
};

bool tl_field_is_zones(const struct tl_field *field)
{
    return field->kind == TL_FIELD_BIN &&
           (strcmp(field->name, "zones") == 0 || strcmp(field->name, "found") == 0);
}

static bool named(struct tl_bytes text, int16_t *code)
{
    const struct tl_zone *zone;

    for (uint32_t i = 0; (zone = tl_zone_at(i)) != NULL; i++) {
        if (!tl_word_same(tl_bytes_str(zone->name), text))
            continue;
        *code = (int16_t)(TL_ZONE_CODE + i);
        return true;
    }
    return false;
}

/* -05:00: a sign, two digits, a colon, two digits. */
static bool is_offset(struct tl_bytes text, int16_t *code)
{
    static const char shape[] = "s00:00";
    int minutes = 0;

    if (text.len != sizeof shape - 1u || (text.ptr[0] != '-' && text.ptr[0] != '+'))
        return false;
    for (size_t i = 1; i < text.len; i++)
        if (shape[i] == ':' ? text.ptr[i] != ':' : text.ptr[i] < '0' || text.ptr[i] > '9')
            return false;
    minutes = ((text.ptr[1] - '0') * 10 + text.ptr[2] - '0') * 60 + (text.ptr[4] - '0') * 10 +
              text.ptr[5] - '0';
    *code = (int16_t)(text.ptr[0] == '-' ? -minutes : minutes);
    return minutes <= 14 * 60;
}

bool tl_zone_read(struct tl_bytes text, int16_t *code)
{
    if (named(text, code) || is_offset(text, code))
        return true;
    for (size_t i = 0; i < TL_COUNT(others); i++)
        if (tl_word_same(tl_bytes_str(others[i].name), text))
            return named(tl_bytes_str(others[i].as), code);
    return false;
}

bool tl_zones_read(struct tl_bytes text, struct tl_buf *out)
{
    while (text.len > 0) {
        const uint8_t *comma = memchr(text.ptr, ',', text.len);
        size_t len = comma == NULL ? text.len : (size_t)(comma - text.ptr);
        struct tl_bytes one = tl_bytes(text.ptr, len);
        int16_t code;

        while (one.len > 0 && one.ptr[0] == ' ')
            one = tl_bytes(one.ptr + 1, one.len - 1u);
        if (!tl_zone_read(one, &code) || (comma != NULL && len + 1u == text.len))
            return false;
        tl_buf_byte(out, (uint8_t)((uint16_t)code >> 8));
        tl_buf_byte(out, (uint8_t)code);
        text = tl_bytes(text.ptr + len + (comma != NULL), text.len - len - (comma != NULL));
    }
    return !out->full;
}

void tl_zone_text(char out[TL_ZONE_TEXT], int16_t code)
{
    const struct tl_zone *zone =
        code < TL_ZONE_CODE ? NULL : tl_zone_at((uint32_t)(code - TL_ZONE_CODE));
    unsigned minutes = (unsigned)(code < 0 ? -code : code);

    if (zone != NULL)
        TL_FORMAT_INTO(out, TL_ZONE_TEXT, "%s", zone->name);
    else if (code >= TL_ZONE_CODE)
        TL_FORMAT_INTO(out, TL_ZONE_TEXT, "an unknown time zone");
    else
        TL_FORMAT_INTO(out, TL_ZONE_TEXT, "%c%02u:%02u", code < 0 ? '-' : '+', minutes / 60,
                       minutes % 60);
}

struct tl_json *tl_zones_show(const struct tl_field *field, struct tl_bytes zones)
{
    bool found = strcmp(field->name, "found") == 0;
    size_t step = found ? TL_FOUND_BYTES : 2u;
    size_t skip = step - 2u; /* who found it */
    bool any = found;
    char text[TL_FOUND_MAX * TL_ZONE_TEXT] = "";

    for (size_t i = 0; i + step <= zones.len; i += step) {
        int16_t code = tl_zone_code(tl_bytes(zones.ptr + i + skip, 2), 0);
        char one[TL_ZONE_TEXT];

        tl_zone_text(one, code);
        any = any || code >= TL_ZONE_CODE;
        TL_FORMAT_MORE(text, sizeof text, "%s%s", i > 0 ? "," : "", one);
    }
    return any ? tl_json_str(text) : tl_json_hex(zones);
}
