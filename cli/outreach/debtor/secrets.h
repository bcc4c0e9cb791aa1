/* secrets.h -- keeps the secrets of links out of words that are stored.  Any thread. */
#ifndef TL_DEBTOR_SECRETS_H
#define TL_DEBTOR_SECRETS_H

#include "tl/debtor.h"

/* It stands for a secret in previews and in the journal, and opens nothing. */
#define TL_SECRET_NONE "XXXXXXXXXXXXXXXX"

/* tl_secret_mask overwrites one secret, also where it is written as a code. */
void tl_secret_mask(char *text, const char *secret);
/* tl_links_mask overwrites the secret of every link, as in a reply that quotes our message. */
void tl_links_mask(char *text);

#endif
