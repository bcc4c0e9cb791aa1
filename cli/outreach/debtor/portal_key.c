/* Makes sure that the portal never signs with a stronger key than its own. */
#include "portal_key.h"

#include "client/names.h"
#include "workspace/inside.h"

#include "tl/memberdir.h"

#define KEY_FILE "author-" TL_MEMBERDIR_PORTAL_KEY ".key"
#define SEE      "; see \"Add the key\" in docs/reference/services.md"

static enum tl_status check(struct tl_workspace *ws, const struct tl_pubkey *key,
                            struct tl_why *why)
{
    struct tl_why ignored = {0};
    const bool connected = tl_workspace_connect(ws, &ignored) == TL_OK &&
                           tl_names_renew(ws->client, &ignored) == TL_OK;
    const struct tl_genesis *members = connected ? tl_names(ws->client) : &ws->genesis.genesis;
    struct tl_author author;

    if (!tl_genesis_author(members, key, &author))
        return connected ? tl_why_set(why, TL_ERR_DENIED, KEY_FILE " is not on the ledger yet" SEE)
                         : tl_why_set(why, TL_ERR_UNREACHABLE,
                                      "cannot check " KEY_FILE "; start the node");
    return author.rights == TL_RIGHTS_PORTAL
               ? TL_OK
               : tl_why_set(why, TL_ERR_DENIED,
                            KEY_FILE " must have exactly the rights read, vault and portal" SEE);
}

enum tl_status tl_portal_key_find(struct tl_workspace *ws, char path[TL_PATH_MAX],
                                  struct tl_why *why)
{
    struct tl_keyfile key = {.role = TL_KEY_AUTHOR};
    enum tl_status status = tl_workspace_identity(ws, why);
    const char *slash;

    if (status != TL_OK)
        return status;
    slash = strrchr(ws->config.key, '/');
    if (snprintf(path, TL_PATH_MAX, "%.*s" KEY_FILE,
                 slash != NULL ? (int)(slash - ws->config.key) + 1 : 0,
                 ws->config.key) >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the key is too long");
    if (!tl_file_exists(path))
        return tl_why_set(why, TL_ERR_DENIED, "there is no '%s'" SEE, path);
    status = tl_keyfile_load(&key, path, TL_KEY_AUTHOR, why);
    if (status == TL_OK)
        status = check(ws, &key.pub, why);
    tl_keyfile_wipe(&key);
    return status;
}
