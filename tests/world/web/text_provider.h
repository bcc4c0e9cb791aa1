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
    bool inbound;   /* from the person */
    int64_t told_s; /* of an inbound text: when the office first fetched it; 0: not yet */
    char phone[20]; /* the person's, like +15125551001 */
    char body[1000];
};

struct text_provider {
    /* The log of both directions, oldest first.  Every outgoing text is delivered, even after a
     * STOP, so that the judge sees what the office tried. */
    struct text_message message[TEXTS_MAX];
    int messages;

    /* Switches. */
    bool lose_next_answer; /* of a text, which is delivered.  It resets itself */
    bool down;             /* no request arrives */
};

/* Borrows the state.  Call it before the sender runs. */
void text_provider_use(struct text_provider *state);
/* The hook runs when a text was delivered, before the office hears of it.  It may _exit.  It
 * belongs to this process, and NULL removes it. */
void text_provider_after_text(void (*hook)(const struct text_message *message));
/* A person texts the office, whose next `tally send` fetches it. */
void text_provider_reply(const char *phone, const char *body);

/* For internet.c. */
struct internet_answer text_provider_serve(const struct internet_request *request);

#endif
