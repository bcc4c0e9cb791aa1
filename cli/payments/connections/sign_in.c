/* Signs in to the books, and pins the company. */
#include "connection.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/url.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/connection_list.h"

#define REDIRECT "http://localhost:8765/"

static const struct tl_column columns[] = {TL_COLUMN("next", "next", PROSE, .in = TL_IN_TABLE),
                                           TL_COLUMN("name", "name", TEXT),
                                           TL_COLUMN("vendor", "vendor", WORD),
                                           TL_COLUMN("link", "link", TEXT),
                                           TL_COLUMN("company_id", "company id", TEXT),
                                           TL_COLUMN("company", "company", TEXT),
                                           TL_COLUMN_END};
const struct tl_shape tl_connect_shape = {"connect", "Connection", {{.columns = columns}}};

const char *tl_connect_vendor_at(size_t index)
{
    const struct tl_connector *connector = tl_connector_at(index);

    return connector != NULL ? connector->name : NULL;
}

static enum tl_status show(const struct tl_connection *connection, const char *link,
                           struct tl_sink *sink, struct tl_why *why)
{
    const char *title = connection->session.connector->title;
    const char *company = tl_json_get_str(connection->settings, "company_name");
    TL_EMPTY_TEXT(next);
    struct tl_json *row = tl_json_object();

    if (link != NULL)
        tl_text_set(&next,
                    "Open this link, and sign in to %s. Then copy the address that your browser "
                    "ends on, even if that page does not load.\n%s",
                    title, link);
    else
        tl_text_set(&next,
                    "'%s' is connected to %s in %s. Turn off the reminders that it sends "
                    "itself, or customers get both.",
                    connection->name, company, title);
    TL_SET(row, TL_STR("next", next), TL_STR("name", connection->name),
           TL_STR("vendor", connection->session.connector->name));
    if (link != NULL) {
        tl_json_set_str(row, "link", link);
    } else {
        tl_json_set_str(row, "company_id", connection->session.company_id);
        tl_json_set_str(row, "company", company);
    }
    return tl_emit(sink, &tl_connect_shape, &row, why);
}

/* ---- the company ---- */

static enum tl_status company_ask(const struct tl_json *companies, struct tl_why *why)
{
    char names[TL_WHY_MAX] = "";

    for (size_t i = 0; i < tl_json_count(companies); i++)
        tl_shorten_more(names, sizeof names, "%s'%s' (%s)", i > 0 ? ", " : "",
                        tl_json_get_str(tl_json_at(companies, i), "name"),
                        tl_json_get_str(tl_json_at(companies, i), "id"));
    return tl_why_field(why, TL_ERR_USAGE, "company", "name one of these companies: %s", names);
}

/* `pinned` and `wanted` may be NULL. */
static enum tl_status company_pick(const struct tl_json *companies, const char *pinned,
                                   const char *wanted, const struct tl_json **out,
                                   struct tl_why *why)
{
    size_t fitting = 0;

    TL_EACH_ITEM (company, companies) {
        if ((pinned == NULL || tl_json_has_str(company, "id", pinned)) &&
            (wanted == NULL || tl_json_has_str(company, "id", wanted) ||
             tl_json_has_str(company, "name", wanted))) {
            *out = company;
            fitting++;
        }
    }
    if (fitting == 1)
        return TL_OK;
    if (pinned != NULL)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "this connection belongs to another company; sign in to that one, or "
                          "connect this one under a new name");
    if (tl_json_count(companies) == 0)
        return tl_why_set(why, TL_ERR_DENIED, "the sign-in reaches no company");
    return company_ask(companies, why);
}

/* Two connections to one company would open each invoice twice. */
static enum tl_status company_check_unused(struct tl_connection *connection, const char *id,
                                           struct tl_why *why)
{
    struct tl_json *names = tl_connection_names(connection->records, TL_SLOT_SETTINGS);
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(names); i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        struct tl_json *other =
            tl_connection_slot_read(connection->records, name, TL_SLOT_SETTINGS);

        if (strcmp(name, connection->name) != 0 && tl_json_has_str(other, "company_id", id) &&
            tl_json_has_str(other, "vendor", connection->session.connector->name))
            status = tl_why_field(why, TL_ERR_CONFLICT, "name",
                                  "this company is already connected as '%s'; use that name", name);
        tl_json_free(other);
    }
    tl_json_free(names);
    return status;
}

/* For a page to offer.  After a failure, the message still names them. */
static void choice_keep(struct tl_connection *connection, const struct tl_json *companies)
{
    tl_json_set(connection->settings, "companies", tl_json_keep(companies));
    (void)!tl_connection_slot_write(connection->records, connection->name, TL_SLOT_DRAFT,
                                    connection->settings, &(struct tl_why){0});
}

static enum tl_status company_pin(struct tl_connection *connection, const struct tl_json *before,
                                  const char *wanted, struct tl_why *why)
{
    struct tl_books_session *session = &connection->session;
    struct tl_json *companies = tl_json_array();
    const struct tl_json *company = NULL;
    enum tl_status status = session->connector->companies(session, companies, why);

    if (status == TL_OK)
        status =
            company_pick(companies, tl_json_get_chars(before, "company_id"), wanted, &company, why);
    if (status == TL_ERR_USAGE && tl_json_count(companies) > 0)
        choice_keep(connection, companies);
    if (status == TL_OK)
        status = company_check_unused(connection, tl_json_get_str(company, "id"), why);
    if (status == TL_OK) {
        TL_SET(connection->settings, TL_STR("company_id", tl_json_get_str(company, "id")),
               TL_TREE("companies", tl_json_null()),
               TL_STR("company_name", tl_json_get_str(company, "name")),
               TL_INT("connected_on", tl_json_get_int_or(before, "connected_on", tl_today())),
               TL_INT("signed_in_s", tl_now_s()));
        session->company_id = tl_json_get_str(connection->settings, "company_id");
    }
    tl_json_free(companies);
    return status;
}

static enum tl_status draft_adopt(struct tl_connection *connection, struct tl_why *why)
{
    struct tl_records *records = connection->records;
    struct tl_json *tokens;

    tl_db_begin(records->db);
    tokens = tl_connection_slot_read(records, connection->name, TL_SLOT_DRAFT_TOKENS);
    tl_connection_slot_put(records, connection->name, TL_SLOT_SETTINGS, connection->settings);
    tl_connection_slot_put(records, connection->name, TL_SLOT_TOKENS, tokens);
    tl_connection_slot_put(records, connection->name, TL_SLOT_DRAFT, NULL);
    tl_connection_slot_put(records, connection->name, TL_SLOT_DRAFT_TOKENS, NULL);
    tl_json_free(tokens);
    tl_security_note(connection->ws, "connection_made", "%s: %s", connection->name,
                     connection->session.connector->title);
    return tl_records_commit(records->db, why);
}

static enum tl_status conclude(struct tl_connection *connection, const char *company,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *before =
        tl_connection_slot_read(connection->records, connection->name, TL_SLOT_SETTINGS);
    enum tl_status status = company_pin(connection, before, company, why);

    tl_json_free(before);
    if (status == TL_OK)
        status = draft_adopt(connection, why);
    return status == TL_OK ? show(connection, NULL, sink, why) : status;
}

/* ---- the settings ---- */

static void setting_put(struct tl_json *settings, const struct tl_json *before, const char *key,
                        const char *given)
{
    const char *text = given != NULL ? given : tl_json_get_chars(before, key);

    if (text != NULL)
        tl_json_set_str(settings, key, text);
}

static bool differs(const struct tl_json *before, const char *key, const char *given)
{
    return given != NULL && !tl_json_has_str(before, key, given);
}

static struct tl_json *settings_of(const struct tl_connect_request *request,
                                   const struct tl_json *before)
{
    const bool moved = differs(before, "address", request->address) ||
                       differs(before, "authorize_url", request->authorize_url) ||
                       differs(before, "token_url", request->token_url) ||
                       differs(before, "ca_file", request->ca_file);
    struct tl_json *settings = TL_OBJECT(TL_STR("vendor", request->vendor));

    setting_put(settings, moved ? NULL : before, "secret", request->secret);
    setting_put(settings, before, "client_id", request->client_id);
    setting_put(settings, before, "user", request->user);
    setting_put(settings, before, "redirect", request->redirect);
    setting_put(settings, before, "address", request->address);
    setting_put(settings, before, "authorize_url", request->authorize_url);
    setting_put(settings, before, "token_url", request->token_url);
    setting_put(settings, before, "ca_file", request->ca_file);
    setting_put(settings, NULL, "company", request->company);
    return settings;
}

enum need { UNUSED, OPTIONAL, REQUIRED };
static const struct {
    const char *key;
    const char *noun;
    enum need need[3]; /* by enum tl_books_sign_in */
    bool is_url;
} fields[] = {{"client_id", "the app's client ID", {REQUIRED, UNUSED, UNUSED}, false},
              {"user", "a user name", {UNUSED, UNUSED, REQUIRED}, false},
              {"address", "the server's address", {OPTIONAL, OPTIONAL, REQUIRED}, true},
              {"secret", "a key or password", {OPTIONAL, REQUIRED, REQUIRED}, false},
              {"redirect", "a redirect address", {OPTIONAL, UNUSED, UNUSED}, true},
              {"authorize_url", "a sign-in address", {OPTIONAL, UNUSED, UNUSED}, true},
              {"token_url", "a token address", {OPTIONAL, UNUSED, UNUSED}, true}};

static enum tl_status settings_check(const struct tl_connection *connection, struct tl_why *why)
{
    const struct tl_connector *connector = connection->session.connector;

    for (size_t i = 0; i < TL_COUNT(fields); i++) {
        const char *text = tl_json_get_chars(connection->settings, fields[i].key);
        const enum need need = fields[i].need[connector->sign_in];

        if (text == NULL ? need == REQUIRED : need == UNUSED)
            return tl_why_field(why, TL_ERR_USAGE, fields[i].key, "%s %s %s", connector->title,
                                text == NULL ? "needs" : "does not use", fields[i].noun);
        if (text != NULL && fields[i].is_url && !tl_url_is_safe(text))
            return tl_why_field(why, TL_ERR_USAGE, fields[i].key,
                                "%s must begin with https://, unless it is on this machine, and "
                                "have no password in it",
                                fields[i].noun);
    }
    return TL_OK;
}

static enum tl_status draft_open(struct tl_connection *connection, struct tl_workspace *ws,
                                 const struct tl_connect_request *request, struct tl_why *why)
{
    struct tl_records *records = NULL;
    struct tl_json *before = NULL;
    enum tl_status status = tl_workspace_records_unlocked(ws, &records, why);

    if (status == TL_OK) {
        before = tl_connection_slot_read(records, request->name, TL_SLOT_SETTINGS);
        status = tl_db_status(records->db, why);
    }
    if (status == TL_OK && before != NULL && differs(before, "vendor", request->vendor))
        status = tl_why_field(why, TL_ERR_CONFLICT, "name",
                              "'%s' is a connection to another system; choose a new name",
                              request->name);
    if (status == TL_OK)
        status = tl_connection_open_draft(connection, ws, request->name,
                                          settings_of(request, before), why);
    tl_json_free(before);
    return status == TL_OK ? settings_check(connection, why) : status;
}

/* ---- the two steps ---- */

static enum tl_status draft_store(struct tl_connection *connection, struct tl_why *why)
{
    struct tl_records *records = connection->records;

    tl_db_begin(records->db);
    tl_connection_slot_put(records, connection->name, TL_SLOT_DRAFT, connection->settings);
    tl_connection_slot_put(records, connection->name, TL_SLOT_DRAFT_TOKENS, NULL);
    return tl_records_commit(records->db, why);
}

static enum tl_status link_show(struct tl_connection *connection, struct tl_sink *sink,
                                struct tl_why *why)
{
    const char *redirect = tl_json_get_chars(connection->settings, "redirect");
    enum tl_status status =
        tl_oauth_begin(&connection->oauth, redirect != NULL ? redirect : REDIRECT, why);
    char *link = status == TL_OK ? tl_oauth_link(&connection->oauth) : NULL;

    if (status == TL_OK)
        status = link != NULL ? show(connection, link, sink, why)
                              : tl_why_set(why, TL_ERR_IO, "cannot read the sign-in back");
    tl_mem_free(link);
    return status;
}

enum tl_status tl_connect(struct tl_workspace *ws, const struct tl_connect_request *request,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    enum tl_status status = draft_open(connection, ws, request, why);

    if (status == TL_OK)
        status = draft_store(connection, why);
    if (status == TL_OK)
        status = connection->session.oauth != NULL
                     ? link_show(connection, sink, why)
                     : conclude(connection, request->company, sink, why);
    tl_connection_close(connection);
    tl_mem_free(connection);
    return status;
}

/* QuickBooks names the company only in this address. */
static enum tl_status redeem(struct tl_connection *connection, const char *ended_on,
                             struct tl_why *why)
{
    const char *parameter = connection->session.connector->company_parameter;
    char *id = parameter != NULL ? tl_query_value(ended_on, parameter) : NULL;
    enum tl_status status;

    if (connection->session.oauth == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "ended_on", "%s has no sign-in by a browser",
                              connection->session.connector->title);
    else if (id != NULL && id[strspn(id, "0123456789")] != '\0')
        status = tl_why_field(why, TL_ERR_USAGE, "ended_on", "the address has a wrong company id");
    else
        status = tl_oauth_finish(&connection->oauth, ended_on, why);
    if (status == TL_OK && parameter != NULL && id == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "ended_on",
                              "the address names no company; start again, and copy all of it");
    if (status == TL_OK && id != NULL) {
        tl_json_set_str(connection->settings, "company_id", id);
        connection->session.company_id = tl_json_get_str(connection->settings, "company_id");
        status = tl_connection_slot_write(connection->records, connection->name, TL_SLOT_DRAFT,
                                          connection->settings, why);
    }
    tl_mem_free_secret(id);
    return status;
}

enum tl_status tl_connect_finish(struct tl_workspace *ws, const struct tl_connect_answer *answer,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    enum tl_status status = tl_connection_open_draft(connection, ws, answer->name, NULL, why);

    if (status == TL_OK && answer->ended_on != NULL)
        status = redeem(connection, answer->ended_on, why);
    if (status == TL_OK)
        status =
            conclude(connection,
                     answer->company != NULL ? answer->company
                                             : tl_json_get_chars(connection->settings, "company"),
                     sink, why);
    tl_connection_close(connection);
    tl_mem_free(connection);
    return status;
}

/* ---- for the pages ---- */

/* NULL: it has no step left that a person can take, or another state. */
static struct tl_json *draft_of(const struct tl_connection *connection, const char *state)
{
    const struct tl_json *companies = tl_json_get(connection->settings, "companies");
    const char *redirect = tl_json_get_chars(connection->settings, "redirect");
    char *link = connection->session.oauth != NULL ? tl_oauth_link(&connection->oauth) : NULL;
    char *own = link != NULL ? tl_query_value(link, "state") : NULL;
    const bool fits = state != NULL ? own != NULL && strcmp(own, state) == 0
                                    : link != NULL || tl_json_count(companies) > 0;
    struct tl_json *draft = fits ? tl_json_object() : NULL;

    if (fits) {
        TL_SET(draft, TL_STR("name", connection->name),
               TL_STR("system", connection->session.connector->title),
               TL_STR("redirect", redirect != NULL ? redirect : REDIRECT));
        tl_json_set(draft, link != NULL ? "link" : "companies",
                    link != NULL ? tl_json_str(link) : tl_json_keep(companies));
    }
    tl_mem_free_secret(own);
    tl_mem_free(link);
    return draft;
}

enum tl_status tl_connect_draft(struct tl_workspace *ws, const char *name, const char *state,
                                struct tl_json **out, struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *names = status == TL_OK ? tl_connection_names(records, TL_SLOT_DRAFT) : NULL;

    *out = NULL;
    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK && *out == NULL; i++) {
        const char *one = tl_json_chars(tl_json_at(names, i));

        if (name != NULL && strcmp(name, one) != 0)
            continue;
        status = tl_connection_open_draft(connection, ws, one, NULL, why);
        *out = status == TL_OK ? draft_of(connection, name == NULL ? state : NULL) : NULL;
        tl_connection_close(connection);
    }
    tl_json_free(names);
    tl_mem_free(connection);
    if (status == TL_OK && *out == NULL)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "that sign-in is finished or has run out");
    return status;
}
