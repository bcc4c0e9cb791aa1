/* Notices that a server's key was replaced, and starts the server again. */
#include "own_key.h"

#include "base/sibling.h"
#include "call/say.h"
#include "client/key_turn.h"
#include "workspace/inside.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#define ASK_EVERY_LOOKS 10u
#define ASK_WITHIN_MS   2000u

static bool starts_again;

static bool file_has_changed(struct tl_own_key *key)
{
    struct tl_keyfile now;

    if (tl_keyfile_load(&now, key->config->key, TL_KEY_AUTHOR, &(struct tl_why){0}) != TL_OK)
        return false;
    tl_keyfile_wipe(&now);
    if (key->looks++ == 0)
        key->pub = now.pub;
    return memcmp(key->pub.b, now.pub.b, sizeof now.pub.b) != 0;
}

static bool is_service(void)
{
    const char *pid = getenv("SYSTEMD_EXEC_PID");

    return pid != NULL && strtol(pid, NULL, 10) == getpid();
}

/* A service's sandbox keeps showing the file that was there at its start, so only the node can
 * tell.  A key that it never accepted would be no better after a restart. */
static void node_ask(struct tl_own_key *key)
{
    struct tl_workspace_config config = *key->config;
    struct tl_workspace *ws;
    struct tl_why why = {0};
    enum tl_status status;

    config.timeout_ms = ASK_WITHIN_MS;
    ws = tl_workspace_new(&config);
    status = tl_workspace_connect(ws, &why);
    if (status == TL_OK)
        status = tl_key_sequence(ws->client, &(struct tl_sequence_reply){.recorded = 0}, &why);
    tl_workspace_free(ws);
    key->dropped = key->accepted && status == TL_ERR_DENIED;
    key->accepted = key->accepted || status == TL_OK;
}

/* It acts only at the second look, because the node moves a member's keys one by one. */
bool tl_own_key_is_replaced(struct tl_own_key *key)
{
    if (file_has_changed(key))
        key->changed++;
    else if (key->looks % ASK_EVERY_LOOKS == 1 && is_service())
        node_ask(key);
    starts_again = key->changed > 1;
    return starts_again || key->dropped;
}

enum tl_status tl_own_key_outcome(const struct tl_own_key *key, struct tl_why *why)
{
    if (starts_again)
        tl_note("starting again with the new key");
    return key->dropped ? tl_why_set(why, TL_ERR_DENIED,
                                     "the ledger no longer has this server's key, so it stops for "
                                     "systemd to start it with the new one")
                        : TL_OK;
}

int tl_own_key_exit(const char *program, char **argv, int code)
{
    char path[TL_PATH_MAX];

    if (!starts_again)
        return code;
    if (tl_sibling_path(path, program))
        (void)execv(path, argv);
    return tl_fail(TL_ERR_IO, "start it yourself", "cannot start '%s' again: %s", program,
                   strerror(errno));
}
