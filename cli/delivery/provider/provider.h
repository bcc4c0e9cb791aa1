/* provider.h -- texts, calls, push notifications, WhatsApp and a CRM through a described API.
 *
 * Results and replies are fetched, so no port is opened and nothing is lost while the program is
 * down.  One thread.  Messages name the host, never a secret, a number or a message's text. */
#ifndef TL_SEND_PROVIDER_H
#define TL_SEND_PROVIDER_H

#include "fields/fields.h"

#include "tl/messages.h"

/* tl_provider_read reads the section `provider`; NULL if there is none, or `fields` has a failure.
 * It borrows from `fields`, and reads no secret and opens no connection yet. */
struct tl_provider;
struct tl_provider *tl_provider_read(struct tl_fields *fields);
/* The same of the section `push`. */
struct tl_provider *tl_provider_read_push(struct tl_fields *fields);
/* And of the section `whatsapp`, whose description has `texts`. */
struct tl_provider *tl_provider_read_social(struct tl_fields *fields);
/* And of the section `crm`. */
struct tl_provider *tl_provider_read_crm(struct tl_fields *fields);
void tl_provider_free(struct tl_provider *provider);
/* Whether it is set up for that way.  Accepts NULL. */
bool tl_provider_has(const struct tl_provider *provider, enum tl_way way);
/* Fails if the file of its secret cannot be used.  It makes no request. */
TL_MUST_USE enum tl_status tl_provider_check_secret(const struct tl_provider *provider,
                                                    struct tl_why *why);

struct tl_provider_message {
    enum tl_way way;
    const char *id;
    const char *to;       /* +15551234567, or a device's token */
    const char *text;     /* the text, or what the call says */
    const char *language; /* en or es */
    const char *link;     /* to the portal; only a push notification uses it */
};
/* Sends the request at most once.  A call offers two keys: 9 opts out, and 1 asks for a person. */
void tl_provider_send(struct tl_provider *provider, const struct tl_provider_message *message,
                      struct tl_handoff *out);

/* tl_provider_ask fetches what became of one message, and shows each event: for a text or push
 * DELIVERED, BOUNCE, FAILED, REFUSED or OPT_OUT; for a call REFUSED, or CALL_ENDED, then OPT_OUT or
 * REPLY for a key.  *final is false if more may follow, so ask again later; some texts never get a
 * result. TL_ERR_ENCODING and TL_ERR_NOT_FOUND concern this message alone, so go on with the next.
 */
struct tl_provider_sent {
    enum tl_way way;
    const char *tracking;
    int64_t sent_s; /* Unix time */
    int64_t now_s;  /* 0: the system's clock */
};
TL_MUST_USE enum tl_status tl_provider_ask(struct tl_provider *provider,
                                           const struct tl_provider_sent *sent,
                                           const struct tl_inbound_taker *taker, bool *final,
                                           struct tl_why *why);
/* tl_provider_try logs in by asking for replies, and keeps none.  It asks nothing of a provider
 * that cannot be tried so. */
bool tl_provider_can_try(const struct tl_provider *provider);
TL_MUST_USE enum tl_status tl_provider_try(struct tl_provider *provider, struct tl_why *why);

/* tl_provider_replies shows every text that came in since that Unix time, and maybe older ones.
 * After a failure some may be missing, so ask again from the same time. */
TL_MUST_USE enum tl_status tl_provider_replies(struct tl_provider *provider, int64_t since_s,
                                               const struct tl_inbound_taker *taker,
                                               struct tl_why *why);

/* tl_provider_crm_accounts signs in, and adds to the array each account that has a customer number:
 * {id, customer, email, phone}, all texts.  After a failure the array is incomplete. */
TL_MUST_USE enum tl_status tl_provider_crm_accounts(struct tl_provider *provider,
                                                    struct tl_json *accounts, struct tl_why *why);
/* Then this writes the texts id, balance, past_due, currency, promise and link to one of them.  It
 * never creates a record.  TL_ERR_NOT_FOUND: that one is gone.  TL_ERR_REFUSED: the CRM
 * does not take these values for it. */
TL_MUST_USE enum tl_status tl_provider_crm_update(struct tl_provider *provider,
                                                  const struct tl_json *fields, struct tl_why *why);

#endif
