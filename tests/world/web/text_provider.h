/* text_provider.h -- an imitation of Twilio's texts, behind tl_http_send.
 *
 * Its state is plain data, so it can be in shared memory and outlive a crash of the office.  All
 * zeros is a new provider.  A full log or an unknown request fails the test.  For the test's
 * thread. */
#ifndef TL_WORLD_TEXT_PROVIDER_H
#define TL_WORLD_TEXT_PROVIDER_H

#include "internet.h"

#define TEXT_PROVIDER_URL "https://texts.example.com"
#define TEXT_ACCOUNT      "AC1"
#define TEXTS_MAX         16384

struct text_message {
    int64_t time_s;
    char phone[32];  /* the person's, like +15125551001 or whatsapp:+15125551001 */
    char body[1601]; /* the most that the provider takes */
};

struct text_provider {
    /* Oldest first.  Every text is delivered, and nobody answers one. */

    struct text_message message[TEXTS_MAX];
    int messages;
};

/* Borrows the state.  Call it before the sender runs. */
void text_provider_use(struct text_provider *state);
/* For internet.c. */
struct internet_answer text_provider_serve(const struct internet_request *request);

#endif
