/* tokens.h -- a bank's text as runs of letters and runs of digits.  Pure.
 *
 * Letters are capitals without accents, since banks write "Müller" in three ways. */
#ifndef TL_BANK_TOKENS_H
#define TL_BANK_TOKENS_H

#include "tl/bytes.h"

#define TL_TOKENS_MAX   1500u
#define TL_TOKENS_BYTES 8192u
#define TL_TOKEN_KEY    160u

struct tl_memo_token {
    uint16_t at; /* in `folded` */
    uint16_t len;
    uint16_t from; /* characters of the text before it, and before its end */
    uint16_t to;
    uint8_t gap; /* other characters since the token before; 0: they touch */
    char mark;   /* the last of those, if it is ASCII */
    bool digits;
    bool ends_name; /* a legal form, such as LLC, followed it */
};

struct tl_tokens {
    char folded[TL_TOKENS_BYTES]; /* all tokens, with nothing between them */
    struct tl_memo_token token[TL_TOKENS_MAX];
    size_t count;
    size_t len;
    size_t read;
    bool cut; /* the text had more than fits */
};

void tl_tokens_read(struct tl_tokens *t, const char *text);
/* tl_tokens_add appends a text, apart from what is there. */
void tl_tokens_add(struct tl_tokens *t, const char *text);
/* tl_tokens_of_name drops what people leave out of a name: "the", legal forms, middle initials. */
void tl_tokens_of_name(struct tl_tokens *t);

/* `words` has a blank before and after each word. */
bool tl_token_is_among(const struct tl_tokens *t, size_t index, const char *words);
/* tl_tokens_key joins tokens [from, to) behind `prefix`, with a hyphen only between two runs of
 * digits.  False: too long. */
bool tl_tokens_key(char out[TL_TOKEN_KEY], const char *prefix, const struct tl_tokens *t,
                   size_t from, size_t to);
/* `part` stands in `whole`, from the start of a token to the end of one.  False if it is empty. */
bool tl_tokens_have(const struct tl_tokens *whole, const struct tl_tokens *part);

#endif
