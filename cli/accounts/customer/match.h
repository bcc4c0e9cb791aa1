/* match.h -- compares what somebody typed with a customer's number or name. */
#ifndef TL_CUSTOMER_MATCH_H
#define TL_CUSTOMER_MATCH_H

#include <stdbool.h>

/* The same text, whatever its letter case and the blanks around it. */
bool tl_customer_text_same(const char *text, const char *typed);
/* That, or a part of the text. */
bool tl_customer_text_has(const char *text, const char *typed);

#endif
