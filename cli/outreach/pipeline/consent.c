/* Says which messages need consent for their address. */
#include "consent.h"

#include "ways.h"

#include "wording/state_areas.h"

#define WRITING_FROM 20819 /* 2027-01-01: 6 RCNY 5-77(b)(5)(i) */

static bool is_in_new_york_city(const struct tl_due *due, const struct tl_work_person *person)
{
    char area[TL_AREA_TEXT];

    tl_area_of_address(area, &(struct tl_postal_place){person->state, person->postcode,
                                                       person->country, due->area});
    return strcmp(area, "US-NY-NY") == 0;
}

const char *tl_address_bar(const struct tl_consent_asker *asker, const struct tl_due *due,
                           const struct tl_work_person *person, enum tl_way way)
{
    const struct tl_way_info *info = &tl_ways[way];
    const char *address = tl_way_address(way, person);
    /* A debt of unknown place is denied anyway. */
    const bool reg_f = due->collector && due->consumer && strncmp(due->area, "US", 2) == 0;
    struct tl_consent_query query = {.book = asker->book,
                                     .records = asker->records,
                                     .member = asker->member,
                                     .key = {.case_id = due->case_id, .debtor = due->debtor},
                                     .main = true,
                                     .day = asker->book->closed_on + 1};
    const enum tl_use use = info->use;
    const char *bar;

    if (info->address == TL_AT_STREET || address[0] == '\0')
        return NULL;
    if (way == TL_WAY_SOCIAL && (due->collector || due->agency))
        return "WhatsApp's terms forbid debt collection";
    if (info->consent == TL_NEEDS_OWN_APP)
        return due->collector ? "only the creditor itself can send push notifications" : NULL;
    query.key.address = tl_address_alias(asker->records, address);
    query.key.customer = tl_address_owner(asker->records, due->owner, due->debtor, due->customer);
    bar = tl_address_status_bar(&query);
    if (bar != NULL || info->consent == TL_NEEDS_NO_CONSENT ||
        (info->consent == TL_NEEDS_COLLECTORS_CONSENT && !reg_f))
        return bar;
    bar = tl_address_consent_bar(&query, use, reg_f);
    return bar == NULL && reg_f && use != TL_USE_VOICE && query.day >= WRITING_FROM &&
                   is_in_new_york_city(due, person)
               ? tl_address_writing_bar(&query, use)
               : bar;
}
