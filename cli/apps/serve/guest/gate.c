/* Lets a guest's staff in, and lends them a workspace that acts for that guest alone. */
#include "guest.h"

#include "base/mem.h"
#include "call/say.h"
#include "records/guests.h"
#include "staff/guest_staff.h"
#include "web/visit.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/party.h"

/* No guest has this number.  Acting for it, an unknown code or link fails as a wrong one does. */
#define NOBODY      TL_PARTY_LAST
#define REMEMBER_S  (400 * 86400)
#define CODE_COOKIE "%s_code"

static struct tl_guest_row *row_of(const struct tl_page *page)
{
    if (page->visit->guest == NULL)
        page->visit->guest = tl_mem_new(1, sizeof(struct tl_guest_row));
    return page->visit->guest;
}

bool tl_guest_is_client(const struct tl_page *page)
{
    return tl_is_client(row_of(page)->number);
}

bool tl_guest_is_invited(const struct tl_page *page)
{
    return row_of(page)->number != 0 && row_of(page)->state == TL_GUEST_INVITED;
}

static enum tl_status act_for(struct tl_page *page, struct tl_workspace *ws, uint32_t guest,
                              struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    tl_workspace_act_for(ws, tl_is_guest(guest) ? guest : NOBODY);
    if (status != TL_OK)
        return status;
    (void)tl_guest_row_of(records, tl_workspace_guest(ws), row_of(page));
    return tl_db_status(records->db, why);
}

static bool refuse_records(struct tl_page *page, const struct tl_why *why)
{
    tl_warning("cannot let a guest in: %s", why->text);
    return tl_page_refuse(page, 503, "the server cannot read its records now");
}

/* ---- coming in ---- */

/* TL_ERR_NOT_FOUND: nobody is signed in. */
static enum tl_status find_person(struct tl_page *page, struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    struct tl_lease *lease;
    uint32_t guest;
    enum tl_status status =
        visit->session[0] == '\0'
            ? TL_ERR_NOT_FOUND
            : tl_pool_take(tl_keys_own(visit->web->sessions), NULL, &lease, why);

    if (status != TL_OK)
        return status;
    status = tl_guest_of_session(lease->ws, visit->session, &guest, why);
    if (status == TL_OK)
        status = guest != 0 ? act_for(page, lease->ws, guest, why) : TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        status = tl_session_find(lease->ws, visit->session, &page->me, why);
    tl_pool_give_back(lease);
    if (status == TL_OK && !tl_guest_row_admits(row_of(page)))
        status = TL_ERR_EXPIRED;
    visit->signed_in = status == TL_OK;
    /* Every page of a guest's is about its debtors. */
    page->can = visit->signed_in ? tl_staff_abilities(page->me.role) | TL_CAN_PERSONAL : 0;
    return status;
}

static bool may_come_in(struct tl_page *page)
{
    const struct tl_page_route *route = page->visit->route;
    struct tl_why why = {0};
    enum tl_status status;

    if (route != NULL && (route->flags & TL_PAGE_OPEN) != 0)
        return true;
    status = find_person(page, &why);
    if (status == TL_ERR_NOT_FOUND)
        return tl_visit_ask_to_sign_in(page);
    if (status == TL_ERR_EXPIRED)
        return tl_page_refuse(
            page, 403, "your access has ended.  Whoever invited you can still give you your file");
    return status == TL_OK ? tl_visit_has_role(page) : refuse_records(page, &why);
}

static bool admits_upload(struct tl_page *page)
{
    return find_person(page, &(struct tl_why){0}) == TL_OK &&
           (page->visit->route->needs & ~page->can) == 0;
}

/* On an open page a link, a typed code or the session says which guest is meant.  Each is checked
 * by what the handler does. */
static enum tl_status act_for_claimed(struct tl_page *page, struct tl_workspace *ws,
                                      struct tl_why *why)
{
    const char *path = page->visit->route->path;
    const int64_t code = tl_page_number(page, "organization", 0);
    uint32_t guest = code <= TL_PARTY_LAST ? (uint32_t)code : 0;
    enum tl_status status = TL_OK;

    if (strstr(path, "{secret}") != NULL)
        status = tl_guest_of_link(ws, tl_page_value(page, "secret"), &guest, why);
    else if (strcmp(path, "/sign-in") != 0)
        status = tl_guest_of_session(ws, page->visit->session, &guest, why);
    return status == TL_OK ? act_for(page, ws, guest, why) : status;
}

/* The library's warnings are about the host's affairs, so the lease has none. */
static void run(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    struct tl_workspace_pool *pool =
        tl_keys_own(visit->signed_in ? visit->web->config.keys : visit->web->lobby);
    struct tl_lease *lease = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (visit->signed_in && !tl_visit_has_book(page))
        return;
    status = tl_pool_take(pool, NULL, &lease, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
    lease->progress = visit->job;
    page->ws = lease->ws;
    page->ws->impatient = true;
    if (visit->signed_in)
        tl_workspace_act_for(page->ws, row_of(page)->number);
    if (visit->signed_in || act_for_claimed(page, page->ws, &why) == TL_OK)
        tl_visit_handle(page);
    else
        (void)refuse_records(page, &why);
    page->ws->impatient = false; /* the API shares these workspaces */
    page->ws = NULL;
    tl_pool_give_back(lease);
}

/* ---- what surrounds a page ---- */

void tl_guest_remember(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    TL_FORMAT(visit->set_cookie[1],
              CODE_COOKIE "=%" PRIu32 "; Path=" TL_GUEST_PAGES
                          "; HttpOnly; SameSite=Lax; Max-Age=%d",
              visit->web->cookie, row_of(page)->number, REMEMBER_S);
}

static void offer_code(struct tl_page *page, struct tl_json *layout)
{
    struct tl_json *typed = tl_json_object();
    char code[12] = "";
    TL_TEXT(name, CODE_COOKIE, page->visit->web->cookie);

    tl_visit_cookie(page, name, code, sizeof code);
    if (code[0] != '\0' && code[strspn(code, "0123456789")] == '\0')
        tl_json_set_str(typed, "organization", code);
    tl_json_merge(typed, tl_json_get(layout, "typed"));
    tl_json_set(layout, "typed", typed);
}

/* A phone's bottom bar has room for four entries beside "More", under which the rest is folded. */
static struct tl_json *menu_of(const struct tl_page *page, bool folded)
{
    static const struct {
        const char *title;
        const char *link;
        const char *icon;
        unsigned needs;
        bool folded;
    } menu[] = {{"Overview", "/", "inbox", 0, false},
                {"Accounts", "/accounts", "folder", 0, false},
                {"Upload", "/upload", "upload", TL_CAN_COLLECT, false},
                {"Statements", "/statements", "bank", 0, false},
                {"Settings", "/settings", "sliders", 0, true}};
    const char *first = tl_json_chars(tl_json_at(page->visit->target.path, 0));
    struct tl_json *items = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(menu); i++) {
        if ((menu[i].needs & ~page->can) != 0 || menu[i].folded != folded)
            continue;
        tl_json_add(items, TL_OBJECT(TL_STR("title", menu[i].title), TL_STR("link", menu[i].link),
                                     TL_STR("icon", menu[i].icon),
                                     TL_BOOL("current", first != NULL &&
                                                            strcmp(first, menu[i].link + 1) == 0)));
    }
    return items;
}

static void lay_out(struct tl_page *page, struct tl_json *layout)
{
    struct tl_json *me;

    tl_json_set_bool(layout, "guest", true);
    tl_json_set(layout, "can", tl_visit_abilities(page->can));
    if (!page->visit->signed_in) {
        offer_code(page, layout);
        return;
    }
    me = TL_OBJECT(TL_STR("name", page->me.name),
                   TL_TREE("role", tl_say_label(tl_staff_role_words.at[page->me.role])));
    tl_json_set_str(me, "member", row_of(page)->name);
    TL_SET(me, TL_TREE("menu", menu_of(page, false)), TL_TREE("foot", menu_of(page, true)));
    tl_json_set(layout, "me", me);
}

static void forget(struct tl_visit *visit)
{
    tl_mem_free(visit->guest);
}

const struct tl_web_gate tl_guest_gate = {.cookie = "tally_guest",
                                          .same_site = "Strict",
                                          .root = TL_GUEST_PAGES,
                                          .admit = may_come_in,
                                          .admits_upload = admits_upload,
                                          .run = run,
                                          .layout = lay_out,
                                          .forget = forget};
