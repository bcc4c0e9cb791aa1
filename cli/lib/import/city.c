/* Counts the debts of a file that miss New York City's rules, and warns of them. */
#include "city.h"

#include "base/address.h"
#include "base/tell.h"
#include "client/person_zones.h"

static bool opens_in_state(const struct tl_map_result *result)
{
    struct tl_entry entry;
    union tl_body body;

    for (uint32_t i = 0; i < result->count; i++)
        if (tl_entry_decode(&entry, &body, NULL, result->made[i].bytes) == TL_OK &&
            entry.type == TL_ENTRY_AGREEMENT)
            return body.agreement.debt_class == TL_DEBT_CONSUMER &&
                   tl_bytes_eq(body.agreement.jurisdiction, tl_bytes_str("US-NY"));
    return false;
}

void tl_city_rows_add(struct tl_city_rows *rows, const struct tl_map_result *result, size_t line)
{
    bool in_city = false;

    if (!opens_in_state(result))
        return;
    for (uint32_t i = 0; i < result->texts && !in_city; i++)
        in_city = tl_person_place(&result->text_of[i], "US").new_york_city;
    if (in_city && rows->count++ == 0)
        rows->first_line = line;
}

void tl_city_rows_warn(const struct tl_city_rows *rows, const struct tl_listener *listener)
{
    if (rows->count > 0)
        tl_warn(listener, NULL,
                "debts with a ZIP code of New York City and the jurisdiction US-NY: %zu, first on "
                "line %zu; the city's limits on contact apply only to the jurisdiction US-NY-NY",
                rows->count, rows->first_line);
}
