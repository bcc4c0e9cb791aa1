/* webhooks.h -- where each webhook is, in the member's records (ADR 57).
 *
 * Every change of a row names the version that it read, so of two programs only one succeeds.
 * Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_WEBHOOKS_H
#define TL_RECORDS_WEBHOOKS_H

#include "records.h"

#include "tl/stored_values.h"

struct tl_webhook_row {
    char name[TL_WEBHOOK_NAME_MAX + 1u];
    int64_t version; /* 0: there is no such row */
    struct tl_event_cursor position;
    /* The last event that the receiver took, or else where the webhook started.  No event between
     * this and `position` was sent. */
    struct tl_event_cursor anchor;
    bool busy;           /* a program is delivering, and changes the version every second */
    bool stopped;        /* until a person acts */
    int64_t failures;    /* of the receiver, in a row */
    int64_t due_ms;      /* Unix time of the next attempt */
    int64_t failing_s;   /* since when; 0: it is not */
    int64_t waiting_s;   /* when the next event to send was recorded; 0: none is known */
    int64_t delivered;   /* events in all */
    int64_t delivered_s; /* the last of them */
    int64_t restores;    /* of the records, when it began or a person last resumed it */
    char problem[TL_WHY_MAX];
    int64_t seen_s; /* when a server last ran it; only tl_webhook_row_seen changes it */
};

/* A row of that name that exists stays as it is. */
void tl_webhook_row_add(struct tl_records *records, const char *name,
                        const struct tl_event_cursor *start, int64_t restores);
void tl_webhook_row_read(struct tl_records *records, const char *name, struct tl_webhook_row *out);
/* tl_webhook_row_write stores the row durably, and raises its version.  TL_ERR_CONFLICT: another
 * program has changed it since it was read. */
TL_MUST_USE enum tl_status tl_webhook_row_write(struct tl_records *records,
                                                struct tl_webhook_row *row, struct tl_why *why);
void tl_webhook_row_seen(struct tl_records *records, const char *name);

/* All rows, by name. */
struct tl_webhook_rows {
    struct tl_webhook_row *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
struct tl_webhook_rows tl_webhook_rows(struct tl_records *records);
/* Whether a server has run it in the last five minutes. */
bool tl_webhook_row_is_active(const struct tl_webhook_row *row);

#endif
