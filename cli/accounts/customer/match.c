/* Compares what somebody typed with a customer's number or name. */
#include "match.h"

#include "base/words.h"
#include "tl/basics.h"

#include <string.h>

bool tl_customer_text_has(const char *text, const char *typed)
{
    return tl_text_holds(text, typed) || tl_text_same(text, typed);
}
