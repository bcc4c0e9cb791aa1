/* Chooses the key behind a token, and proves that its holder made the token. */
#include "key.h"

#include "client/names.h"
#include "workspace/inside.h"

#include "tl/memberdir.h"

#include <unistd.h>

#define API_KEY_FILE "author-" TL_MEMBERDIR_API_KEY ".key"

static unsigned token_rights(uint16_t rights)
{
    return ((rights & TL_RIGHT_READ) != 0 ? TL_MAY_READ | TL_MAY_HEALTH : 0u) |
           ((rights & TL_RIGHT_SUBMIT) != 0 ? TL_MAY_SUBMIT : 0u) |
           ((rights & TL_RIGHT_VAULT) != 0 ? TL_MAY_VAULT : 0u);
}

static enum tl_status try_key(const struct tl_genesis *members, struct tl_token_signer *out,
                              struct tl_why *why)
{
    struct tl_author author;
    const enum tl_status status = tl_keyfile_load(&out->key, out->path, TL_KEY_AUTHOR, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot use key '%s'", out->path);
    if (!tl_genesis_author(members, &out->key.pub, &author))
        return tl_why_field(why, TL_ERR_DENIED, "api_key",
                            "key '%s' is not one of the ledger's signing keys", out->key.name);
    if ((author.rights & TL_RIGHTS_TOO_STRONG) != 0)
        return tl_why_field(why, TL_ERR_DENIED, "api_key",
                            "key '%s' is too strong for a server: it has one of the rights govern, "
                            "keys, policy and audit",
                            out->key.name);
    out->rights = token_rights(author.rights);
    return TL_OK;
}

static bool make_absolute(char out[TL_PATH_MAX], const char *path)
{
    char here[TL_PATH_MAX];

    if (path[0] == '/')
        return snprintf(out, TL_PATH_MAX, "%s", path) < (int)TL_PATH_MAX;
    return getcwd(here, sizeof here) != NULL && tl_path_join(out, TL_PATH_MAX, here, path);
}

static bool move_to_api_key(char path[TL_PATH_MAX])
{
    char *name = strrchr(path, '/') + 1;
    const size_t room = TL_PATH_MAX - (size_t)(name - path);

    return snprintf(name, room, API_KEY_FILE) < (int)room && tl_file_exists(path);
}

enum tl_status tl_token_signer_find(struct tl_workspace *ws, struct tl_token_signer *out,
                                    struct tl_why *why)
{
    const struct tl_genesis *members;
    enum tl_status status = tl_workspace_identity(ws, why);

    if (status != TL_OK)
        return status;
    if (!make_absolute(out->path, ws->config.key))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the key is too long");
    members = tl_workspace_connect(ws, &(struct tl_why){0}) == TL_OK ? tl_names(ws->client)
                                                                     : &ws->genesis.genesis;
    status = try_key(members, out, why);
    /* Only a key that is too strong has a stand-in: a weak one must not become a better one. */
    if (status != TL_ERR_DENIED ||
        !tl_genesis_author(members, &ws->key.pub, &(struct tl_author){0}) ||
        !move_to_api_key(out->path))
        return status;
    *why = (struct tl_why){0};
    return try_key(members, out, why);
}

enum tl_status tl_token_key(struct tl_workspace *ws, char path[TL_PATH_MAX], struct tl_why *why)
{
    struct tl_token_signer signer = {.rights = 0};
    const enum tl_status status = tl_token_signer_find(ws, &signer, why);

    (void)memcpy(path, signer.path, TL_PATH_MAX);
    tl_keyfile_wipe(&signer.key);
    return status;
}

void tl_token_prove(struct tl_hash *proof, const struct tl_token *token,
                    const struct tl_keyfile *key)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/token-proof/v1");
    tl_hasher_put(&hasher, tl_bytes(token->hash.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, token->rights);
    tl_hasher_u64(&hasher, (uint64_t)token->ends_s);
    tl_hasher_put(&hasher, tl_bytes(token->name, strlen(token->name) + 1u));
    tl_hasher_put(&hasher, tl_bytes_str(token->only));
    tl_hasher_put(&hasher, tl_bytes(&key->sec, sizeof key->sec));
    tl_hasher_done(&hasher, proof);
    tl_wipe(&hasher, sizeof hasher);
}

bool tl_token_is_of(const struct tl_token *token, const struct tl_keyfile *key)
{
    struct tl_hash proof;
    uint8_t differ = 0;

    tl_token_prove(&proof, token, key);
    for (size_t i = 0; i < TL_HASH_BYTES; i++) /* in constant time */
        differ |= proof.b[i] ^ token->proof.b[i];
    return differ == 0;
}

bool tl_token_opens(const struct tl_token *token, const char *operation, const char *tag)
{
    bool opens = token->only[0] == '\0';

    for (const char *at = token->only; *at != '\0'; at += strspn(at, ",")) {
        const struct tl_bytes word = tl_bytes(at, strcspn(at, ","));

        opens = opens || tl_bytes_eq(word, tl_bytes_str(operation)) ||
                tl_bytes_eq(word, tl_bytes_str(tag));
        at += word.len;
    }
    return opens;
}
