/* Opens the client that options, variables and a context describe. */
#include "connect.h"

#include "base/mem.h"
#include "old.h"
#include "owner.h"
#include "say.h"

#include <stdio.h>
#include <string.h>

static enum tl_status missing(const char *what, const char *hint)
{
    (void)tl_fail(TL_ERR_USAGE, hint, "a %s is needed", what);
    return TL_ERR_USAGE;
}

static enum tl_status key_load(struct tl_keyfile *key, const char *path)
{
    struct tl_why why = {0};
    enum tl_status status;

    if (path == NULL)
        return missing("key",
                       "give --key FILE or set TALLY_KEY; or name it once: tally context add");
    status = tl_keyfile_load(key, path, TL_KEY_AUTHOR, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot use key '%s': %s", path, why.text);
    return status;
}

/* A member that belongs to the machine is a service of systemd's. */
static void how_to_start(const char *address, char *out, size_t cap)
{
    static const char services[] = "ipc://" TL_MACHINE_MEMBERS "/";
    const char *name = address + strlen(services);

    if (strncmp(address, services, strlen(services)) == 0 && tl_file_exists("/run/systemd/system"))
        (void)snprintf(out, cap, "is it up?  see: systemctl status tallyd@%.*s",
                       (int)strcspn(name, "/"), name);
    else
        (void)snprintf(out, cap, "is it up?  it is started with: tallyd DIR");
}

static enum tl_status client_open(struct tl_connection *connection, const struct tl_args *args)
{
    struct tl_why why = {0};
    int64_t timeout_s = 30;
    char start[128];
    struct tl_client_config config = {
        .genesis = &connection->genesis, .key = &connection->key, .listener = &tl_say_listener};
    enum tl_status status = tl_told(connection->told, TL_CONTEXT_NODE, &config.address);

    if (status == TL_OK)
        status = tl_told(connection->told, TL_CONTEXT_KEY, &config.key_path);
    if (status == TL_OK)
        status = tl_told(connection->told, TL_CONTEXT_TO, &config.member);
    if (status == TL_OK)
        status = tl_told(connection->told, TL_CONTEXT_EPOCHS, &config.epochs);
    if (status != TL_OK)
        return status;
    if (config.address == NULL)
        return missing("node",
                       "give --node ADDRESS or set TALLY_NODE; or name it once: tally context add");
    status = tl_opt_between(args, "timeout", (struct tl_bounds){1, 86400}, 30, &timeout_s);
    if (status != TL_OK)
        return status;
    config.timeout_ms = (uint32_t)timeout_s * 1000u;
    status = tl_client_open(&connection->client, &config, &why);
    if (status != TL_OK) {
        how_to_start(config.address, start, sizeof start);
        (void)tl_fail(status, status == TL_ERR_UNREACHABLE ? start : NULL,
                      "cannot reach the node: %s", why.text);
    }
    return status;
}

enum tl_status tl_connect(struct tl_connection *connection, const struct tl_args *args)
{
    const char *genesis = NULL;
    const char *key = NULL;
    enum tl_status status;

    *connection = (struct tl_connection){.told = tl_mem_new(1, sizeof *connection->told)};
    connection->told->args = args;
    status = tl_told(connection->told, TL_CONTEXT_GENESIS, &genesis);
    if (status == TL_OK)
        status = tl_told(connection->told, TL_CONTEXT_KEY, &key);
    if (status == TL_OK)
        status = tl_genesis_file_load(&connection->genesis, genesis);
    if (status == TL_OK)
        status = key_load(&connection->key, key);
    if (status == TL_OK)
        status = client_open(connection, args);
    if (status != TL_OK)
        tl_disconnect(connection);
    return status;
}

bool tl_connect_try(struct tl_connection *connection, const struct tl_args *args)
{
    enum tl_status status;

    tl_say_trying(true);
    status = tl_connect(connection, args);
    tl_say_trying(false);
    return status == TL_OK;
}

void tl_disconnect(struct tl_connection *connection)
{
    tl_client_close(connection->client);
    connection->client = NULL;
    tl_keyfile_wipe(&connection->key);
    tl_genesis_file_free(&connection->genesis);
    tl_mem_free(connection->told);
    connection->told = NULL;
}

enum tl_status tl_ask(struct tl_client *client, const char *what,
                      const struct tl_exchange *exchange)
{
    struct tl_why why = {0};
    enum tl_status status = tl_client_call(client, exchange, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot %s: %s", what,
                      why.text[0] != '\0' ? why.text : tl_status_text(status));
    return status;
}
