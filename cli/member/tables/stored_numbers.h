/* stored_numbers.h -- the states and kinds that the records store, as text for queries.
 *
 * SQL_NAME is the number of the enumerator TL_NAME.  test_tables checks that each pair agrees. */
#ifndef TL_TABLES_STORED_NUMBERS_H
#define TL_TABLES_STORED_NUMBERS_H

#define SQL_DEBIT_SENT        "0"
#define SQL_DEBIT_RETURNED    "1"
#define SQL_DEBIT_CANCELED    "2"
#define SQL_COURSE_OPEN       "0"
#define SQL_COURSE_PENDING    "1"
#define SQL_COURSE_EXPIRED    "2"
#define SQL_COURSE_PAID       "4"
#define SQL_MANDATE_ASKED     "0"
#define SQL_MANDATE_ACTIVE    "1"
#define SQL_MANDATE_STOPPED   "2"
#define SQL_COPY_KNOWN        "0"
#define SQL_COPY_UNREAD       "1"
#define SQL_COPY_APART        "3"
#define SQL_DRAFT_STEP        "0"
#define SQL_DRAFT_OWN         "1"
#define SQL_DRAFT_EARLY       "2"
#define SQL_DRAFT_SKIP        "3"
#define SQL_BOOKS_CUSTOMER    "0"
#define SQL_BOOKS_INVOICE     "1"
#define SQL_BOOKS_PAYMENT     "3"
#define SQL_FOLLOWER_CUSTOMER "1"
#define SQL_STATUS_GOOD       "0"
#define SQL_ROUTINE_OK        "0"
#define SQL_WAY_LETTERS       "0"
#define SQL_INBOUND_OPT_OUT   "2"

#endif
