/* opening_mark.h -- the vault field of a debt whose file does not show what was owed on its
 * opening day.  The itemization then cannot start from that day (ADR 115). */
#ifndef TL_MAPPING_OPENING_MARK_H
#define TL_MAPPING_OPENING_MARK_H

#define TL_FIELD_OPENING   "opening_balance"
#define TL_OPENING_UNKNOWN "unknown"

#endif
