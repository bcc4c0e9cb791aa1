/* money_waits.h -- table money_waits: cases for which money is in the bank inbox.
 *
 * The member's records copy it here (records/register.h).  It pauses the case's whole customer.
 * Table money_on_way has the cases that payments on the portal cover (records/on_way.h). */
#ifndef TL_BOOK_MONEY_WAITS_H
#define TL_BOOK_MONEY_WAITS_H

#define TL_BOOK_MONEY_WAITS_TABLE                                                                  \
    "CREATE TABLE IF NOT EXISTS money_waits (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL);"   \
    "CREATE TABLE IF NOT EXISTS money_on_way (case_id TEXT PRIMARY KEY);"

#define TL_BOOK_MONEY_ON_WAY(case_id)                                                              \
    "EXISTS (SELECT 1 FROM money_on_way mo WHERE mo.case_id = " case_id ")"

/* A condition on two columns.  CROSS JOIN keeps SQLite from reading every name. */
#define TL_BOOK_MONEY_WAITS(case_id, customer)                                                     \
    "(" case_id " IN (SELECT case_id FROM money_waits) OR coalesce(" customer                      \
    ", '') IN (SELECT mn.customer FROM money_waits mw CROSS JOIN name mn WHERE mn.case_id = "      \
    "mw.case_id AND mn.customer IS NOT NULL))"
/* The same in a query about one case.  It reads the customer's cases, and not all that wait. */
#define TL_BOOK_MONEY_WAITS_FOR_ONE(case_id, customer)                                             \
    "(EXISTS (SELECT 1 FROM money_waits mw WHERE mw.case_id = " case_id                            \
    ") OR EXISTS (SELECT 1 FROM name mn CROSS JOIN money_waits mw WHERE mn.customer = "            \
    "coalesce(" customer ", '') AND mw.case_id = mn.case_id))"

#endif
