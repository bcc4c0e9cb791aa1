/* list_holds.h -- the holds that the next list of a debt's source decides on (gate_holds.h). */
#ifndef TL_RECORDS_LIST_HOLDS_H
#define TL_RECORDS_LIST_HOLDS_H

/* Their subject is this and the number of one of that source's runs. */
#define TL_RUN_SUBJECT "run "
/* The text of one.  A list or the bank stores it, whichever comes later. */
#define TL_LIST_LACKS_RETURN                                                                       \
    "the list still has it as paid after its payment came back, so another payment may have "      \
    "taken that one's place"

#endif
