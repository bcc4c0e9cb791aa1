/* Who is a party to a case. */
#include "tl/case.h"
#include "tl/genesis.h"
#include "tl/mandate.h"
#include "tl/tradeline.h"

/* From rules 18 on, a bureau that had a tradeline still reads its end, and its disputes. */
static uint32_t bureaus_told(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_furnished_line line;
    struct tl_facet facet;
    uint32_t told = 0;

    if (c->furnished_on == TL_DATE_NONE || !tl_list_next(&facets, &tl_facet_record, &facet))
        return 0;
    while (tl_list_next(&facet.lines, &tl_furnished_line_record, &line))
        told |= line.got;
    return told;
}

uint32_t tl_case_parties(const struct tl_case *c, uint32_t bureaus)
{
    uint32_t parties = tl_host_bit(c->owner) | tl_host_bit(c->holder) | tl_tradeline_parties(c) |
                       tl_mandate_parties(c);

    if (c->placement == TL_PLACEMENT_OFFERED)
        parties |= tl_host_bit(c->agency);
    if (c->for_sale || c->stage == TL_STAGE_SOLD)
        parties |= tl_host_bit(c->sale_to);
    return parties | (c->reporting == TL_REPORTING_FURNISHED ? bureaus : bureaus & bureaus_told(c));
}
