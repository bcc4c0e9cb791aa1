/* A Feistel network over the two halves of a token, with the records' keyed hash in each round. */
#include "address_token.h"

#include "tl/file.h"

#define ROUNDS     10u
#define ALIAS_BITS (4u * TL_ALIAS_START)

/* The left half has the alias and one bit for the way, and the right half the random number.  The
 * rest of both is zero, so that a made-up token passes once in 2^25 tries or less. */
static const struct form {
    const char *purpose;
    const char *alphabet;
    size_t half; /* characters */
    uint32_t random_bits;
} forms[] = {[TL_TOKEN_LINK] = {"link token", TL_LINK_ALPHABET, 8, 14},
             [TL_TOKEN_MESSAGE_ID] = {"message token", "0123456789abcdefghjkmnpqrstvwxyz", 10, 38}};

static uint64_t size_of(const struct form *form)
{
    uint64_t size = 1;

    for (size_t i = 0; i < form->half; i++)
        size *= strlen(form->alphabet);
    return size;
}

static uint64_t mix(const struct form *form, const struct tl_vault_data_key *key, uint32_t round,
                    uint64_t half)
{
    char text[40];
    struct tl_hash hash;

    TL_FORMAT(text, "%" PRIu32 " %" PRIu64, round, half);
    tl_records_derive(&hash, tl_bytes(key->b, sizeof key->b), form->purpose, tl_bytes_str(text));
    return tl_get_u64be(hash.b) % size_of(form);
}

static void spell(char *out, const struct form *form, const uint64_t halves[2])
{
    const size_t base = strlen(form->alphabet);

    for (size_t side = 0; side < 2; side++) {
        uint64_t rest = halves[side];

        for (size_t i = form->half; i-- > 0; rest /= base)
            out[side * form->half + i] = form->alphabet[rest % base];
    }
    out[2u * form->half] = '\0';
}

void tl_token_new(char *out, enum tl_token_kind kind, const struct tl_vault_data_key *key,
                  const struct tl_addressed *to)
{
    const struct form *form = &forms[kind];
    char start[TL_ALIAS_START + 1u];
    uint64_t halves[2];

    tl_random(halves, sizeof halves);
    if (to != NULL && to->address.text[0] != '\0' &&
        (to->way == TL_STORED_EMAIL || to->way == TL_STORED_TEXTS)) {
        TL_FORMAT(start, "%.*s", (int)TL_ALIAS_START, to->address.text);
        halves[0] = (uint64_t)strtoull(start, NULL, 16) << 1 | (to->way == TL_STORED_TEXTS);
        halves[1] >>= 64u - form->random_bits;
        for (uint32_t round = 0; round < ROUNDS; round++)
            halves[round % 2u] =
                (halves[round % 2u] + mix(form, key, round, halves[1u - round % 2u])) %
                size_of(form);
    }
    spell(out, form, halves);
    tl_wipe(halves, sizeof halves);
}

bool tl_token_read(struct tl_addressed *out, enum tl_token_kind kind,
                   const struct tl_vault_data_key *key, const char *token)
{
    const struct form *form = &forms[kind];
    const uint64_t size = size_of(form);
    uint64_t halves[2] = {0, 0};

    if (token == NULL || strlen(token) != 2u * form->half ||
        strspn(token, form->alphabet) != 2u * form->half)
        return false;
    for (size_t i = 0; i < 2u * form->half; i++)
        halves[i / form->half] = halves[i / form->half] * strlen(form->alphabet) +
                                 (uint64_t)(strchr(form->alphabet, token[i]) - form->alphabet);
    for (uint32_t round = ROUNDS; round-- > 0;)
        halves[round % 2u] =
            (halves[round % 2u] + size - mix(form, key, round, halves[1u - round % 2u])) % size;
    if (halves[0] >> (ALIAS_BITS + 1u) != 0 || halves[1] >> form->random_bits != 0)
        return false;
    out->way = (halves[0] & 1u) != 0 ? TL_STORED_TEXTS : TL_STORED_EMAIL;
    TL_FORMAT(out->address.text, "%0*" PRIx64, (int)TL_ALIAS_START, halves[0] >> 1);
    return true;
}
