/* Compares what somebody typed with a customer's number or name. */
#include "match.h"

#include "base/words.h"

#include <string.h>
#include <strings.h>

bool tl_customer_text_has(const char *text, const char *typed)
{
    for (const char *at = text; *at != '\0'; at++)
        if (strncasecmp(at, typed, strlen(typed)) == 0)
            return true;
    return tl_text_same(text, typed);
}
