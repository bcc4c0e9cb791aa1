/* portal_copy.h -- the portal's settings on their way from the routine to the portal (ADR 107).
 *
 * The packaged portal sees neither a replaced portal.yaml nor the routine's secrets, so both travel
 * through the records.  They are sealed with the portal's key, which the staff's server lacks.
 * Failures stay in records->db.  One thread. */
#ifndef TL_SETTINGS_PORTAL_COPY_H
#define TL_SETTINGS_PORTAL_COPY_H

#include "records/records.h"

#include "tl/json.h"
#include "tl/keyfile.h"

/* `settings` has the file as `text`, and in `secrets` the files that pages wrote, by name. */
void tl_portal_copy_keep(struct tl_records *records, const struct tl_keyfile *portal,
                         const struct tl_json *settings);
/* The caller's tree.  NULL: there is none, or another key sealed it. */
struct tl_json *tl_portal_copy_open(struct tl_records *records, const struct tl_keyfile *portal);
bool tl_portal_copy_exists(struct tl_records *records);

#endif
