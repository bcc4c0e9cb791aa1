/* metro2_record.h -- what an export leaves behind: the file, its sources, and entries on the
 * ledger.
 *
 * One thread; failures are said in *why. */
#ifndef TL_METRO2_RECORD_H
#define TL_METRO2_RECORD_H

#include "metro2_export.h"

/* tl_metro2_save writes the file and PATH.sources.csv, both or neither. */
TL_MUST_USE enum tl_status tl_metro2_save(struct tl_metro2_export *export, const char *path,
                                          struct tl_why *why);
/* tl_metro2_export_record records every tradeline of a saved file.  TL_ERR_PARTIAL: the contract
 * objected to some, and the client's listener heard why. */
TL_MUST_USE enum tl_status tl_metro2_export_record(const struct tl_metro2_export *export,
                                                   struct tl_client *client, struct tl_why *why);

#endif
