/* Puts words in the place of a detail's markers. */
#include "markers.h"

#include "tl/json.h"
#include "tl/messages.h"

/* A marker comes before one that it begins with. */
static const char *const words[][2] = {
    {TL_FLAGGED, "the ledger: "},
    {TL_DEBT_LEFT, "a debt left your member before this result came, so the ledger lacks it there"},
    {TL_GIVEN_UP, "put off for days, so this channel gave up"},
    {TL_PUT_OFF, "put off"},
    {TL_OUR_FAULT, "a fault on our side: "},
    {TL_BEFORE_START, "before the last start: "},
    {TL_OUTDATED, "outdated: "},
    {TL_PULLED, "pulled: "},
    {TL_TOO_OLD, "it has waited over 5 days, which shortens its deadline"},
    {TL_MAILED_AT, "mailed at "},
    {TL_ALTERED, "altered: "}};

struct tl_json *tl_detail_words(const char *detail)
{
    char text[4u * TL_MESSAGE_DETAIL] = "";

    for (size_t i = 0; i < TL_COUNT(words);) {
        if (tl_begins_with(detail, words[i++][0])) {
            tl_shorten_more(text, sizeof text, "%s", words[i - 1u][1]);
            detail += strlen(words[i - 1u][0]);
            i = 0;
        }
    }
    tl_shorten_more(text, sizeof text, "%s", detail);
    return tl_json_str(text);
}
