/* address_token.h -- links and message ids that name their address without a row (ADR 95).
 *
 * A token is a keyed permutation of the start of the address's alias, the channel, a random number
 * and zeros.  So it looks random, and it can still stop the address after the records have lost
 * the message.  It opens nothing else.  No state; any thread. */
#ifndef TL_RECORDS_ADDRESS_TOKEN_H
#define TL_RECORDS_ADDRESS_TOKEN_H

#include "messages.h"

#include "tl/vault_box.h"

/* The hex digits of an alias that a token has.  The stop list takes them in place of an alias. */
#define TL_ALIAS_START 9u

/* Without vowels it spells no word, and no two characters look alike.  16 of them are 76 bits. */
#define TL_LINK_ALPHABET "23456789BCDFGHJKMNPQRSTVWXZ"

/* Values of enum tl_way and enum tl_inbound_kind, as the records have them. */
#define TL_STORED_EMAIL   2u
#define TL_STORED_TEXTS   3u
#define TL_STORED_VOICE   4u
#define TL_STORED_PUSH    5u
#define TL_STORED_SOCIAL  7u
#define TL_STORED_OPT_OUT 2u

enum tl_token_kind { TL_TOKEN_LINK, TL_TOKEN_MESSAGE_ID };

struct tl_addressed {
    struct tl_alias address; /* whole, or its start */
    uint32_t way;            /* enum tl_way: EMAIL or TEXTS */
};

/* `out` takes a secret or a message id.  Without an address, or for another way, the token is only
 * random.  One address has 16,384 links, so the caller must look for a repeat. */
void tl_token_new(char *out, enum tl_token_kind kind, const struct tl_vault_data_key *key,
                  const struct tl_addressed *to);
/* False: it names no address. */
bool tl_token_read(struct tl_addressed *out, enum tl_token_kind kind,
                   const struct tl_vault_data_key *key, const char *token);

#endif
