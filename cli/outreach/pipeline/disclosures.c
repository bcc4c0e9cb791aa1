/* Chooses the disclosure for a time-barred debt. */
#include "disclosures.h"

#include "state_words.h"
#include "time_bar.h"

#include "tl/check.h"

const char *tl_disclosure_of(const struct tl_json *wording, const struct tl_due *due)
{
    struct tl_state_occasion occasion = tl_state_occasion_of(due);
    const char *text = tl_json_get_chars(wording, due->area);
    char state[TL_AREA_TEXT];

    TL_CHECK(tl_json_get(wording, "states") != NULL);
    occasion.barred = true;
    if (text == NULL && tl_area_state(state, due->area))
        text = tl_json_get_chars(wording, state);
    if (text == NULL)
        text = tl_state_time_bar(tl_json_get(wording, "states"), &occasion);
    if (text == NULL || text[0] != '\0')
        return text;
    text = tl_json_get_chars(wording, "US");
    return text != NULL ? text : tl_time_bar_general_words(due);
}
