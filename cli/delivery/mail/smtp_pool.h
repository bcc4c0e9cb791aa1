/* smtp_pool.h -- several connections to the mail server, each with a thread of its own.
 *
 * A connection opens only when all others are busy.  One that the server turns away rests, and its
 * email takes another; the failure counts only if no other is left.  One thread makes all calls. */
#ifndef TL_SEND_SMTP_POOL_H
#define TL_SEND_SMTP_POOL_H

#include "email.h"

struct tl_smtp_pool;
/* It borrows the settings. */
struct tl_smtp_pool *tl_smtp_pool_new(const struct tl_email_settings *settings);
/* No parcel may be under way.  Accepts NULL. */
void tl_smtp_pool_free(struct tl_smtp_pool *pool);

/* It takes `message`, which is from tl_email_write, and copies `to`. */
struct tl_parcel *tl_parcel_new(const char *to, char *message, size_t len);
void tl_parcel_free(struct tl_parcel *parcel);

/* As in struct tl_courier (tl/messages.h). */
uint32_t tl_smtp_pool_width(struct tl_smtp_pool *pool);
void tl_smtp_pool_start(struct tl_smtp_pool *pool, struct tl_parcel *parcel);
void tl_smtp_pool_wait(struct tl_smtp_pool *pool);
bool tl_smtp_pool_fetch(struct tl_smtp_pool *pool, struct tl_parcel *parcel,
                        struct tl_handoff *out);
/* Starts a parcel, and waits for its result. */
void tl_smtp_pool_send(struct tl_smtp_pool *pool, struct tl_parcel *parcel, struct tl_handoff *out);

#endif
