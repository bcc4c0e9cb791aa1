/* stripe.h -- Stripe as a processor: requests (stripe.c) and events (stripe_events.c). */
#ifndef TL_CARDS_STRIPE_H
#define TL_CARDS_STRIPE_H

#include "processor.h"

/* The key of the metadata that has our id. */
#define TL_STRIPE_MARK "tallystick"

/* Later versions lack `payment_method_types`.  docs/guides/cards.md names it too. */
#define TL_STRIPE_VERSION "2026-08-26.dahlia"

extern const struct tl_processor_kind tl_stripe;

/* One signature of the header Stripe-Signature is right, and at most five minutes from now. */
bool tl_stripe_is_signed(struct tl_bytes secret, const char *header, struct tl_bytes body,
                         int64_t now_s);
/* False: it is not an event, or lacks what its type must have. */
bool tl_stripe_read(const struct tl_json *event, struct tl_card_fact *fact);
/* The same of a refund; it leaves the time and the mode. */
bool tl_stripe_read_refund(const struct tl_json *refund, struct tl_card_fact *fact);
/* The types of events that we read; NULL after the last. */
const char *tl_stripe_event_type(size_t index);
bool tl_stripe_read_page(const struct tl_json *page, char url[TL_CARD_URL],
                         char session[TL_CARD_NAME]);
/* stripe_failures.c: what the error object of a charge means, and the reason of a dispute. */
enum tl_failure tl_stripe_error_failure(const struct tl_json *error);
enum tl_failure tl_stripe_dispute_failure(const struct tl_json *dispute);

#endif
