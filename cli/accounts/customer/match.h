/* match.h -- compares what somebody typed with a customer's number or name. */
#ifndef TL_CUSTOMER_MATCH_H
#define TL_CUSTOMER_MATCH_H

/* That, or a part of the text. */
bool tl_customer_text_has(const char *text, const char *typed);

#endif
