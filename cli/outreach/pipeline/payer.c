/* Finds the debtor who gets the notices of automatic payments. */
#include "private.h"

#include "tables/stored_numbers.h"

uint8_t tl_cardholder_of(struct tl_db *records, const struct tl_id *case_id)
{
    return (uint8_t)tl_db_number(
        records,
        "SELECT debtor FROM card_mandate WHERE case_id = ? AND state = " SQL_MANDATE_ACTIVE
        " ORDER BY made_s DESC",
        TL_VALUES(TL_ID_TEXT(case_id)), 0);
}
