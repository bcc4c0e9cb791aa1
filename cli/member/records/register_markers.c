/* The codes of the stored reasons, and their words. */
#include "register_markers.h"

#include "tl/basics.h"

#define REASON(name, words) const char tl_item_##name[] = "#" #name;
#include "register_markers.def"
#undef REASON

const char *tl_item_reason_words(const char *reason)
{
    static const char *const words[][2] = {
#define REASON(name, words) {tl_item_##name, words},
#include "register_markers.def"
#undef REASON
    };

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(reason, words[i][0]) == 0)
            return words[i][1];
    return reason;
}
