/* Makes a session with the books from a connection's settings. */
#include "connection.h"

#include "workspace/inside.h"

#include "tl/check.h"

static enum tl_status tokens_load(void *host, const char *suffix, struct tl_json **out,
                                  struct tl_why *why)
{
    struct tl_connection *connection = host;
    TL_TEXT(slot, "%s%s", connection->tokens_slot, suffix);

    *out = tl_connection_slot_read(connection->records, connection->name, slot);
    return tl_db_status(connection->records->db, why);
}

static enum tl_status tokens_save(void *host, const char *suffix, const struct tl_json *content,
                                  struct tl_why *why)
{
    struct tl_connection *connection = host;
    TL_TEXT(slot, "%s%s", connection->tokens_slot, suffix);

    return tl_connection_slot_write(connection->records, connection->name, slot, content, why);
}

static const char *setting_or(const struct tl_connection *connection, const char *key,
                              const char *fallback)
{
    const char *text = tl_json_get_chars(connection->settings, key);

    return text != NULL ? text : fallback;
}

/* The lock lies beside the records, where all of the member's programs find it. */
static enum tl_status oauth_prepare(struct tl_connection *connection, struct tl_why *why)
{
    const struct tl_connector *connector = connection->session.connector;
    const char *folder = connection->ws->place.folder;
    const enum tl_status status = tl_workspace_place(connection->ws, why);

    if (status != TL_OK)
        return status;
    if (folder[0] == '\0' || snprintf(connection->lock_path, TL_PATH_MAX, "%s/connection-%s",
                                      folder, connection->name) >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_DENIED,
                          "this user cannot reach the folder of the member's records");
    connection->keeper = (struct tl_oauth_keeper){tokens_load, tokens_save, connection};
    connection->oauth = (struct tl_oauth_app){
        .authorize_url = setting_or(connection, "authorize_url", connector->authorize_url),
        .token_url = setting_or(connection, "token_url", connector->token_url),
        .client_id = setting_or(connection, "client_id", ""),
        .secret = connection->session.secret,
        .scope = connector->scope,
        .ca_file = connection->session.ca_file,
        .store = connection->lock_path,
        .keeper = &connection->keeper};
    connection->session.oauth = &connection->oauth;
    return TL_OK;
}

static enum tl_status session_prepare(struct tl_connection *connection, struct tl_why *why)
{
    const struct tl_connector *connector =
        tl_connector_named(tl_json_get_str(connection->settings, "vendor"));

    if (connector == NULL)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name",
                            "no connection to an accounting system is named '%s'",
                            connection->name);
    connection->session = (struct tl_books_session){
        .connector = connector,
        .listener = tl_workspace_listener(connection->ws),
        .address =
            setting_or(connection, "address", connector->address != NULL ? connector->address : ""),
        .ca_file = setting_or(connection, "ca_file", NULL),
        .company_id = setting_or(connection, "company_id", ""),
        .user = setting_or(connection, "user", ""),
        .secret = setting_or(connection, "secret", NULL)};
    return connector->sign_in == TL_BOOKS_OAUTH ? oauth_prepare(connection, why) : TL_OK;
}

static enum tl_status begin(struct tl_connection *connection, const char *name, struct tl_why *why)
{
    const size_t len = strlen(name);

    if (len == 0 || len > TL_CONNECTION_NAME_MAX ||
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_")] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "name",
                            "a connection's name has 1 to %u lowercase letters, digits and dashes",
                            TL_CONNECTION_NAME_MAX);
    memcpy(connection->name, name, len + 1u);
    return tl_workspace_records_unlocked(connection->ws, &connection->records, why);
}

enum tl_status tl_connection_open(struct tl_connection *connection, struct tl_workspace *ws,
                                  const char *name, struct tl_why *why)
{
    enum tl_status status;

    *connection = (struct tl_connection){.ws = ws, .tokens_slot = TL_SLOT_TOKENS};
    status = begin(connection, name, why);
    if (status != TL_OK)
        return status;
    TL_CHECK(connection->records != NULL);
    connection->settings = tl_connection_slot_read(connection->records, name, TL_SLOT_SETTINGS);
    status = tl_db_status(connection->records->db, why);
    return status == TL_OK ? session_prepare(connection, why) : status;
}

enum tl_status tl_connection_open_draft(struct tl_connection *connection, struct tl_workspace *ws,
                                        const char *name, struct tl_json *take, struct tl_why *why)
{
    enum tl_status status;

    *connection =
        (struct tl_connection){.ws = ws, .settings = take, .tokens_slot = TL_SLOT_DRAFT_TOKENS};
    status = begin(connection, name, why);
    if (status == TL_OK && take == NULL) {
        TL_CHECK(connection->records != NULL);
        connection->settings = tl_connection_slot_read(connection->records, name, TL_SLOT_DRAFT);
        status = tl_db_status(connection->records->db, why);
    }
    if (status == TL_OK && connection->settings == NULL)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no sign-in has begun for '%s'", name);
    return status == TL_OK ? session_prepare(connection, why) : status;
}

void tl_connection_close(struct tl_connection *connection)
{
    tl_books_session_fini(&connection->session);
    tl_json_free(connection->settings);
    connection->settings = NULL;
}
