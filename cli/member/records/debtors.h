/* debtors.h -- the tables of the portal: links, wrong answers, sessions and deeds (tl/debtor.h).
 *
 * Failures stay in records->db, where no status is returned. */
#ifndef TL_RECORDS_DEBTORS_H
#define TL_RECORDS_DEBTORS_H

#include "records.h"

#include "tl/entry.h"

TL_MUST_USE enum tl_status tl_debtor_tables_need(struct tl_records *records, struct tl_why *why);
bool tl_debtor_tables_exist(struct tl_records *records);
/* In a transaction, removes the case's sessions, what is known of its debtors, and the facts of its
 * deeds.  Its links stay, so that they can still opt out. */
void tl_debtor_tables_erase(struct tl_records *records, const struct tl_id *id);

#endif
