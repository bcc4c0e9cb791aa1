/* Lets staff in by their roles, gives them their seats, and logs whose data they saw. */
#include "visit.h"

#include "base/mem.h"
#include "call/say.h"
#include "staff/codes_required.h"
#include "workspace/bureau_work.h"
#include "workspace/inside.h"
#include "workspace/witness.h"

#include "tl/security.h"
#include "tl/uploads.h"

#define CODES_PAGE "/account/codes"

/* ---- coming in ---- */

/* TL_ERR_NOT_FOUND: nobody is signed in. */
static enum tl_status find_person(struct tl_page *page, struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    struct tl_lease *lease;
    enum tl_status status =
        visit->session[0] == '\0'
            ? TL_ERR_NOT_FOUND
            : tl_pool_take(tl_keys_own(visit->web->sessions), NULL, &lease, why);

    if (status != TL_OK)
        return status;
    status = tl_session_find(lease->ws, visit->session, &page->me, why);
    if (status == TL_OK) {
        visit->codes_required = tl_staff_codes_are_required(&lease->ws->records);
        status = tl_db_status(lease->ws->records.db, why);
    }
    tl_pool_give_back(lease);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_warning("cannot check a session: %s", why->text);
    visit->signed_in = status == TL_OK;
    page->can = visit->signed_in ? tl_staff_abilities(page->me.role) : 0;
    return status;
}

bool tl_visit_ask_to_sign_in(struct tl_page *page)
{
    const char *target = tl_visit_target(page);
    const bool returns =
        !tl_page_is_post(page) && strcmp(target, "/") != 0 && strlen(target) < 300u;
    struct tl_json *link = TL_LINK("/sign-in", "next", returns ? target : NULL);

    if (tl_page_is_post(page))
        (void)tl_page_refuse(page, 401,
                             "you were signed out, so nothing was saved.  Sign in, and enter it "
                             "again");
    else
        tl_page_go(page, "%s", tl_json_chars(link));
    tl_json_free(link);
    return false;
}

static bool is_open(const struct tl_page_route *route)
{
    return route != NULL && (route->flags & TL_PAGE_OPEN) != 0;
}

bool tl_page_requires_codes(const struct tl_page *page)
{
    return (page->visit->web->config.settings->second_factor || page->visit->codes_required) &&
           !page->me.by_provider;
}

static bool ask_for_codes(struct tl_page *page)
{
    if (tl_page_is_post(page))
        return tl_page_refuse(page, 403, "first set up an authenticator app, under Your account");
    tl_page_go(page, CODES_PAGE);
    return false;
}

bool tl_page_allows(struct tl_page *page, unsigned needs)
{
    return (needs & ~page->can) == 0 ||
           tl_page_refuse(page, 403, "your role, %s, does not allow this.  An admin can change it",
                          tl_staff_role_words.at[page->me.role]);
}

bool tl_visit_has_role(struct tl_page *page)
{
    const struct tl_page_route *route = page->visit->route;

    if (route == NULL)
        return tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    if (tl_page_requires_codes(page) && !page->me.has_codes && strcmp(route->path, CODES_PAGE) != 0)
        return ask_for_codes(page);
    return tl_page_allows(page, route->needs);
}

static bool may_come_in(struct tl_page *page)
{
    const struct tl_page_route *route = page->visit->route;
    struct tl_why why = {0};
    enum tl_status status;

    if (is_open(route))
        return true;
    status = find_person(page, &why);
    if (status == TL_ERR_NOT_FOUND)
        return tl_visit_ask_to_sign_in(page);
    if (status != TL_OK) /* the cause names files, and this client has not shown who it is */
        return tl_page_refuse(page, 503, "the server cannot read its records now%s",
                              tl_records_are_lost(&why)
                                  ? ".  They are lost or damaged, so nothing goes out.  Ask your "
                                    "operator to run tally status"
                                  : "");
    return tl_visit_has_role(page);
}

bool tl_visit_has_book(struct tl_page *page)
{
    struct tl_chores *chores = page->visit->web->chores;

    tl_chores_wake(chores);
    return (page->visit->route->flags & TL_PAGE_NO_BOOK) != 0 || tl_chores_await_book(chores) ||
           tl_page_refuse(page, 503,
                          "the server is reading the ledger, which takes a few minutes if it is "
                          "large.  Reload this page then");
}

static bool admits_upload(struct tl_page *page)
{
    return find_person(page, &(struct tl_why){0}) == TL_OK &&
           (page->visit->route->needs & ~page->can) == 0;
}

/* ---- reads of personal data ---- */

void tl_page_saw(struct tl_page *page, const char *case_id)
{
    struct tl_visit *visit = page->visit;
    struct tl_id id;

    visit->personal = true;
    if (case_id == NULL || !tl_unhex(id.b, TL_ID_BYTES, case_id))
        return;
    /* Rows of one case stand together, and a file can have very many. */
    for (size_t back = 1; back <= visit->seen_count && back <= TL_PAGE_ROWS; back++)
        if (memcmp(visit->seen[visit->seen_count - back].b, id.b, TL_ID_BYTES) == 0)
            return;
    TL_APPEND(visit->seen, visit->seen_count, visit->seen_cap, id);
}

static void log_reads(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    const struct tl_staff_read read = {.staff = page->me.id,
                                       .page = visit->route->path,
                                       .cases = visit->seen,
                                       .case_count = visit->seen_count};
    struct tl_why why = {0};

    if (!visit->personal)
        return;
    if ((page->can & TL_CAN_PERSONAL) == 0)
        (void)tl_page_refuse(page, 403, "your role does not allow you to see personal data");
    else if (tl_staff_log_read(page->ws, &read, &why) != TL_OK)
        (void)tl_page_refuse(page, 503, "cannot log this view of personal data: %s",
                             tl_workspace_guest(page->ws) != 0 ? "try again" : why.text);
}

/* A file's own name and the values in the path may be a debtor's. */
static void log_download(struct tl_page *page)
{
    struct tl_why why = {0};

    if (page->visit->downloads && page->visit->answer->code == 200 &&
        tl_security_record(page->ws, "downloaded", page->visit->route->path, &why) != TL_OK)
        (void)tl_page_refuse(page, 503, "cannot log this download; try again");
}

void tl_visit_handle(struct tl_page *page)
{
    struct tl_actor *actor = &page->ws->actor;

    if (page->visit->signed_in)
        TL_FORMAT(actor->name, "%s (%s)", page->me.name, page->me.login);
    else
        TL_COPY(actor->name, "a visitor");
    tl_client_address_text(actor->address, page->ask->client(page->ask));
    page->visit->route->handle(page);
    log_reads(page);
    log_download(page);
}

/* ---- the gate ---- */

static void handle(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    struct tl_workspace_pool *pool = tl_keys_own(visit->web->lobby);
    struct tl_lease *lease = NULL;
    struct tl_why why = {0};
    enum tl_status status =
        visit->signed_in ? tl_keys_seat(visit->web->config.keys, &page->me, &pool, &why) : TL_OK;

    if (status == TL_OK)
        status = tl_pool_take(pool, visit->warnings, &lease, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
    lease->progress = visit->job;
    page->ws = lease->ws;
    page->ws->impatient = true;
    page->uploads = visit->web->uploads;
    page->seat = tl_pool_config(pool);
    if (visit->signed_in)
        visit->web->bureau_role = tl_member_bureau_role(page->ws);
    if (!visit->signed_in || visit->web->bureau_role != TL_ONLY_BUREAU ||
        tl_bureau_admit(page->ws, TL_WORK_PAGE, visit->route->path, &why) == TL_OK)
        tl_visit_handle(page);
    else
        (void)tl_page_refuse(page, 403, "%s", why.text);
    page->ws = NULL;
    tl_pool_give_back(lease);
}

static void run(struct tl_page *page)
{
    if (!page->visit->signed_in || tl_visit_has_book(page))
        handle(page);
}

static enum tl_status open_site(struct tl_web *web, struct tl_why *why)
{
    (void)why;
    web->figures = tl_figures_new(web->config.server);
    web->uploads = tl_uploads_new(0);
    tl_uploads_share(web->uploads, web->config.server);
    web->health = tl_probe_new(web->config.server, tl_web_look_at_health);
    return TL_OK;
}

static void close_site(struct tl_web *web)
{
    tl_uploads_free(web->uploads);
    tl_probe_free(web->health);
    tl_figures_free(web->figures);
}

static const struct tl_page_looks looks = {.files = tl_page_files, .languages = 1};

const struct tl_web_gate tl_staff_gate = {.cookie = "tally",
                                          .same_site = "Strict",
                                          .looks = &looks,
                                          .open = open_site,
                                          .close = close_site,
                                          .admit = may_come_in,
                                          .admits_upload = admits_upload,
                                          .run = run,
                                          .layout = tl_staff_layout};
