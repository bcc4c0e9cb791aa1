/* The end of a sign-in: the link, the address that it leads back to, and the company. */
#include "private.h"

#include "base/mem.h"
#include "oauth/query.h"
#include "office_settings/changes.h"

void tl_connect_done(struct tl_page *page, const char *name, const char *system)
{
    tl_changes_ring(page->ws);
    tl_page_notice(page, "%s is connected", system);
    tl_connection_go(page, "show", name);
}

/* The caller's.  NULL: the page is answered. */
static struct tl_json *draft_of(struct tl_page *page, const char *name, const char *state)
{
    struct tl_json *draft = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_connect_draft(page->ws, name, state, &draft, &why);

    if (status == TL_ERR_NOT_FOUND) {
        tl_page_warn(page, "%s. If the connection is missing here, start again", why.text);
        tl_page_go(page, TL_CONNECTIONS_PATH);
    } else if (status != TL_OK) {
        (void)tl_page_fail(page, status, &why);
    }
    return draft;
}

static void show(struct tl_page *page, struct tl_json *take_draft)
{
    const struct tl_json *companies = tl_json_get(take_draft, "companies");
    struct tl_json *choices = tl_json_array();

    TL_EACH_ITEM (company, companies)
        tl_json_add(choices, TL_OBJECT(TL_STR("id", tl_json_get_str(company, "id")),
                                       TL_STR("title", tl_json_get_str(company, "name"))));
    TL_SET(page->data, TL_TREE("choices", choices),
           TL_BOOL("returns", strstr(tl_json_get_str(take_draft, "redirect"),
                                     TL_CONNECTIONS_PATH "/return") != NULL),
           TL_TREE("draft", take_draft));
    tl_page_show(page, "settings/connect-finish", "Finish connecting");
}

void tl_connect_finish_page(struct tl_page *page)
{
    struct tl_json *draft = draft_of(page, tl_page_exact(page, "name"), NULL);

    if (draft != NULL)
        show(page, draft);
}

/* A failure may have used the link up, and then only a new sign-in helps. */
static void failure_show(struct tl_page *page, const char *name, const struct tl_why *why)
{
    struct tl_json *draft = NULL;

    tl_page_error(page, why->field, "%s", why->text);
    if (tl_connect_draft(page->ws, name, NULL, &draft, &(struct tl_why){0}) == TL_OK)
        show(page, draft);
    else
        tl_page_go(page, TL_CONNECTIONS_PATH);
}

static void finish(struct tl_page *page, const struct tl_json *draft, const char *ended_on)
{
    const struct tl_connect_answer answer = {tl_json_get_str(draft, "name"), ended_on,
                                             tl_page_value(page, "company")};
    struct tl_why why = {0};
    const enum tl_status status =
        ended_on == NULL && tl_json_get(draft, "link") != NULL
            ? tl_why_field(&why, TL_ERR_USAGE, "ended_on", "paste the address that you ended on")
            : tl_connect_finish(page->ws, &answer, TL_UNSEEN, &why);

    if (status == TL_OK)
        tl_connect_done(page, answer.name, tl_json_get_str(draft, "system"));
    else if (why.field != NULL && strcmp(why.field, "company") == 0)
        tl_connection_go(page, "finish", answer.name);
    else
        failure_show(page, answer.name, &why);
}

void tl_connect_finish_post(struct tl_page *page)
{
    struct tl_json *draft = draft_of(page, tl_page_exact(page, "name"), NULL);

    if (draft != NULL)
        finish(page, draft, tl_page_value(page, "ended_on"));
    tl_json_free(draft);
}

/* A browser that comes from the vendor sends no cookie, so this open page only has a button. */
void tl_connect_return_page(struct tl_page *page)
{
    const char *query = strchr(page->ask->target, '?');

    tl_json_set_str(page->data, "query", query != NULL ? query : "?");
    tl_page_show(page, "settings/connect-return", "Finish connecting");
}

void tl_connect_return_post(struct tl_page *page)
{
    const char *query = tl_page_exact(page, "query");
    char *state = tl_query_value(query, "state");
    struct tl_json *draft = draft_of(page, NULL, state != NULL ? state : "");
    struct tl_json *ended_on = tl_say("%s%s", tl_json_get_str(draft, "redirect"), query);

    if (draft != NULL)
        finish(page, draft, tl_json_chars(ended_on));
    tl_json_free(ended_on);
    tl_json_free(draft);
    tl_mem_free_secret(state);
}
