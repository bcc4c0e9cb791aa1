/* Sums up the rules that deny a tradeline. */
#include "private.h"

#define SHOWN(text) (int)(text).len, (const char *)(text).ptr

void tl_metro2_verdict_add(struct tl_metro2_verdict *verdict, struct tl_bytes rule,
                           enum tl_broken why, struct tl_bytes says)
{
    static const char *const row_fault[] = {[TL_BROKEN] = "",
                                            [TL_BROKEN_MISSING] = " (no row)",
                                            [TL_BROKEN_UNREVIEWED] = " (row not reviewed)"};
    uint8_t number;

    if (tl_bytes_eq(rule, tl_bytes_str(TL_STRANGER_RULE))) {
        verdict->stranger = true;
        return;
    }
    if (!tl_law_find(rule, &number)) /* of a newer node */
        number = TL_LAW_COUNT;
    else if (why == TL_BROKEN)
        verdict->broken[number] = true;
    verdict->missing |= why == TL_BROKEN_MISSING;
    verdict->lawless |= why == TL_BROKEN_MISSING && number == TL_LAW_JU_01;
    verdict->firm |= why != TL_BROKEN_MISSING && number != TL_LAW_PR_02;
    /* HO-01 comes first and says least, so the next rule replaces it. */
    if (!verdict->denied || verdict->vague)
        TL_SHORTEN(verdict->reason, "blocked by %.*s%s: %.*s", SHOWN(rule), row_fault[why],
                   SHOWN(says));
    verdict->vague = !verdict->denied && verdict->broken[TL_LAW_HO_01];
    if (verdict->vague)
        TL_FORMAT(verdict->reason, "blocked by HO-01: a hold on the case forbids it");
    verdict->denied = true;
}
