/* Counts the debts of a file that miss their state's or city's rules, and warns of them. */
#include "doubtful_places.h"

#include "base/address.h"
#include "base/tell.h"
#include "client/person_zones.h"

#include "tl/basics.h"

static bool misses_city(const struct tl_map_result *result, const struct tl_body_agreement *debt)
{
    bool in_city = false;

    if (debt->debt_class != TL_DEBT_CONSUMER ||
        !tl_bytes_eq(debt->jurisdiction, tl_bytes_str("US-NY")))
        return false;
    for (uint32_t i = 0; i < result->texts && !in_city; i++)
        in_city = tl_person_place(&result->text_of[i], "US").new_york_city;
    return in_city;
}

/* Law tables know a state only by its postal code, in capitals. */
static bool names_no_state(struct tl_bytes place)
{
    const char *code;

    if (place.len < 3 || memcmp(place.ptr, "US-", 3) != 0)
        return false;
    if (place.len < 5 || (place.len > 5 && place.ptr[5] != '-'))
        return true;
    code = tl_state_code(tl_bytes(place.ptr + 3, 2));
    return code == NULL || memcmp(code, place.ptr + 3, 2) != 0;
}

static void count(struct tl_doubtful_rows *rows, size_t line)
{
    if (rows->count++ == 0)
        rows->first_line = line;
}

void tl_doubtful_places_add(struct tl_doubtful_places *places, const struct tl_map_result *result,
                            size_t line)
{
    const struct tl_body_agreement *agreement = tl_map_agreement(result);
    char where[32];

    if (result->texts > 0)
        TL_FORMAT(where, "on line %zu", line);
    for (uint32_t i = 0; i < result->texts; i++)
        tl_filler_counts_add(&places->fillers, result->text_of[i].name, result->text_of[i].value,
                             where);
    if (agreement == NULL)
        return;
    if (misses_city(result, agreement))
        count(&places->city, line);
    if (names_no_state(agreement->jurisdiction))
        count(&places->no_state, line);
}

void tl_doubtful_places_warn(const struct tl_doubtful_places *places,
                             const struct tl_listener *listener)
{
    tl_filler_counts_warn(&places->fillers, listener);
    if (places->city.count > 0)
        tl_warn(listener, NULL,
                "debts with a ZIP code of New York City and the jurisdiction US-NY: %zu, first on "
                "line %zu; the city's limits on contact apply only to the jurisdiction US-NY-NY",
                places->city.count, places->city.first_line);
    if (places->no_state.count > 0)
        tl_warn(listener, NULL,
                "debts whose jurisdiction has no state's postal code after US-: %zu, first on line "
                "%zu; no state's rules apply to them, so check the file and the mapping",
                places->no_state.count, places->no_state.first_line);
}
