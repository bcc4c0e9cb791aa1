/* upload.h -- one upload in a server's memory, and its copy in the member's records (ADR 135).
 *
 * The copy counts, and has a version.  The server that reads or records an upload holds its turn;
 * the others only show it.  The tl_shared_ functions need the turn TL_UPLOADS_TURN and the lock of
 * the uploads, taken in that order. */
#ifndef TL_UPLOADS_UPLOAD_H
#define TL_UPLOADS_UPLOAD_H

#include "job.h"

#include "workspace/item_store.h"

#include <time.h>

#define TL_UPLOADS_TURN ((struct tl_turn_name){"uploads", NULL})

/* The numbers are stored. */
enum state { READING, FAILED, READY, RECORDING, RECORDED };

struct upload {
    char id[TL_UPLOAD_ID_TEXT];
    char *owner;
    struct tl_upload_work work;
    struct tl_json *options;
    int64_t began_s;
    time_t ends; /* on the monotonic clock */
    enum state state;
    bool taken; /* by a thread, which alone may free it */
    bool canceled;
    char confirmed[2u * TL_HASH_BYTES + 1u];
    struct tl_upload_outcome *outcome;
    char label[80];
    uint64_t done;
    uint64_t total;
    int64_t version;              /* of the copy that it last read or wrote; 0: it has none */
    bool unsaved;                 /* the copy lacks its outcome */
    bool elsewhere;               /* another server reads or records it */
    struct tl_customer_turn turn; /* while this one does */
    struct upload *next;
};

/* Accepts NULL. */
void tl_upload_free(struct upload *u);
void tl_upload_files_delete(struct tl_upload_work *work);
bool tl_upload_is_busy(const struct upload *u);
/* The first two lines of a view (tl/uploads.h), for the caller to free. */
struct tl_json *tl_upload_describe(const struct upload *u);

struct tl_shared_uploads {
    struct tl_item_store *store; /* NULL: they are never shared */
    uint32_t keep_s;
};

/* Brings an upload up to date.  If *u is NULL, the caller gets one that only the records have, or
 * NULL.  One that they no longer have is canceled. */
TL_MUST_USE enum tl_status tl_shared_read(const struct tl_shared_uploads *shared,
                                          struct tl_upload_name name, struct upload **u,
                                          struct tl_why *why);
/* Stores it as it is, and takes or ends its turn. */
TL_MUST_USE enum tl_status tl_shared_write(const struct tl_shared_uploads *shared, struct upload *u,
                                           struct tl_why *why);
/* Adds the descriptions of the owner's uploads that are not recorded.  It needs neither lock. */
void tl_shared_pending(const struct tl_shared_uploads *shared, const char *owner,
                       struct tl_json *list);

#endif
