/* Tokens for the HTTP API, for an admin. */
#include "pages/areas.h"
#include "rows.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/tokens.h"

#define PATH "/settings/tokens"

/* In the order of their bits. */
static const char *const right_says[] = {"Read cases and reports",
                                         "Record payments and other facts",
                                         "Read and change personal data", "Read the node’s health"};
#define RIGHTS       TL_COUNT(right_says)
#define GUEST_RIGHTS 2u /* the first ones; its tokens always read its personal data */

static size_t rights_offered(const struct tl_page *page)
{
    return tl_workspace_guest(page->ws) != 0 ? GUEST_RIGHTS : RIGHTS;
}

static unsigned chosen_rights(struct tl_page *page)
{
    const struct tl_json *words = tl_page_values(page, "rights");
    unsigned rights = 0;

    TL_EACH_ITEM (word, words)
        for (size_t bit = 0; bit < RIGHTS; bit++)
            if (strcmp(tl_json_chars(word), tl_token_right_words.at[bit]) == 0)
                rights |= 1u << bit;
    return rights;
}

static struct tl_json *choices_of(unsigned rights, size_t offered)
{
    struct tl_json *choices = tl_json_array();

    for (size_t bit = 0; bit < offered; bit++)
        tl_json_add(choices, TL_OBJECT(TL_STR("word", tl_token_right_words.at[bit]),
                                       TL_STR("says", right_says[bit]),
                                       TL_BOOL("chosen", (rights >> bit & 1u) != 0)));
    return choices;
}

static struct tl_json *token_of(const struct tl_json *row, size_t offered)
{
    const bool active = tl_json_has_str(row, "state", "active");
    struct tl_json *token = tl_staff_row_copy(row);
    struct tl_json *may = tl_json_array();

    for (size_t bit = 0; bit < offered; bit++)
        if (strstr(tl_json_get_str(row, "rights"), tl_token_right_words.at[bit]) != NULL)
            tl_json_add(may, tl_json_str(right_says[bit]));
    tl_staff_row_tag(token,
                     tl_json_has_str(row, "state", "restored")
                         ? tl_json_str("Ended by a restore")
                         : tl_say_label(tl_json_get_str(row, "state")),
                     active ? "good" : "plain");
    TL_SET(token, TL_TREE("may", may), TL_BOOL("active", active),
           TL_TREE("created", tl_say_date(tl_json_get(row, "created_at"))),
           TL_TREE("expires", tl_say_date(tl_json_get(row, "expires_on"))));
    return token;
}

static void show_with(struct tl_page *page, unsigned rights)
{
    struct tl_json *tokens = tl_json_array();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_token_list(page->ws, sink, &why);
    const struct tl_json *rows = tl_sink_tree_value(sink);

    for (int active = 1; active >= 0; active--)
        TL_EACH_ITEM (row, rows)
            if (tl_json_has_str(row, "state", "active") == (active != 0))
                tl_json_add(tokens, token_of(row, rights_offered(page)));
    tl_json_set(page->data, "tokens", tokens);
    tl_json_set(page->data, "choices", choices_of(rights, rights_offered(page)));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "staff/tokens", "API tokens");
}

static void show_tokens(struct tl_page *page)
{
    show_with(page, TL_MAY_READ);
}

/* A token acts under the server's key, not under the seat of the admin who made it. */
static bool issue(struct tl_page *page, const struct tl_token_request *request)
{
    struct tl_workspace *ws = tl_workspace_new(page->server);
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;

    tl_workspace_act_for(ws, tl_workspace_guest(page->ws));
    ws->actor = page->ws->actor;
    status = tl_token_add(ws, request, sink, &why);
    if (status == TL_OK) {
        tl_page_notice(page, "Copy the token for %s now.  It is shown only this once",
                       request->name);
        tl_page_secret(page, tl_json_get_str(tl_sink_tree_value(sink), "token"));
        tl_page_go(page, PATH);
    } else {
        tl_page_error_of(page, status, &why);
    }
    tl_workspace_free(ws);
    return status == TL_OK;
}

static void add_token(struct tl_page *page)
{
    struct tl_token_request request = {.name = tl_page_value(page, "name"),
                                       .rights = chosen_rights(page)};

    if (request.name == NULL || !tl_key_word_ok(request.name))
        tl_page_error(page, "name",
                      "name the token with up to %u lowercase letters, digits and "
                      "hyphens, like billing-system",
                      TL_MEMBER_ID_MAX);
    else if (request.rights == 0)
        tl_page_error(page, "rights", "choose what the program may do");
    else if (tl_staff_page_day(page, "expires", &request.ends) && issue(page, &request))
        return;
    show_with(page, request.rights);
}

static void revoke_token(struct tl_page *page)
{
    const char *name = tl_page_exact(page, "token");
    struct tl_why why = {0};
    const enum tl_status status = tl_token_revoke(page->ws, name, TL_UNSEEN, &why);

    if (status == TL_OK) {
        tl_page_notice(page, "The token for %s is revoked", name);
        tl_page_go(page, PATH);
    } else {
        tl_page_error_of(page, status, &why);
        show_tokens(page);
    }
}

const struct tl_page_route tl_token_routes[] = {
    {"GET", PATH, show_tokens, TL_CAN_ADMIN, 0},
    {"POST", PATH, add_token, TL_CAN_ADMIN, 0},
    {"POST", PATH "/revoke", revoke_token, TL_CAN_ADMIN, 0},
    {.method = NULL}};
