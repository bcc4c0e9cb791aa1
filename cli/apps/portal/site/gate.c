/* Lets a debtor in, and lends each page only that debtor's debts. */
#include "gate.h"
#include "guest.h"

#include "base/mem.h"
#include "brand/brand.h"
#include "call/say.h"
#include "records/wording.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#define SLOW_MS 1000u

static const struct tl_portal_settings *running;

const struct tl_portal_settings *tl_portal_running(void)
{
    return running;
}

/* ---- coming in ---- */

/* TL_ERR_NOT_FOUND: nobody is signed in. */
static enum tl_status find_debtor(struct tl_page *page, struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    struct tl_guest *guest = visit->guest;
    struct tl_lease *lease;
    enum tl_status status =
        visit->session[0] == '\0'
            ? TL_ERR_NOT_FOUND
            : tl_pool_take(tl_keys_own(visit->web->sessions), NULL, &lease, why);

    if (status != TL_OK)
        return status;
    status = tl_debtor_session(lease->ws, visit->session, &guest->who, why);
    tl_pool_give_back(lease);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_warning("cannot check a session: %s", why->text);
    visit->signed_in = status == TL_OK;
    (void)memcpy(guest->language, guest->who.language, sizeof guest->language);
    return status;
}

static bool admit(struct tl_page *page)
{
    const struct tl_page_route *route = page->visit->route;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    page->visit->guest = tl_mem_new(1, sizeof(struct tl_guest));
    if (route != NULL && (route->flags & TL_PAGE_OPEN) == 0)
        status = find_debtor(page, &why);
    tl_portal_choose_language(page);
    if (route == NULL)
        return tl_visit_refuse(page, 404, "");
    if (status == TL_ERR_NOT_FOUND && strcmp(route->path, TL_PORTAL_BACK_PATH) == 0)
        return true;
    if (status == TL_ERR_NOT_FOUND && !tl_page_is_post(page))
        tl_page_go(page, "/?signed-out=1");
    else if (status != TL_OK)
        (void)tl_visit_refuse(page, status == TL_ERR_NOT_FOUND ? 401 : 503, "");
    return status == TL_OK;
}

static bool admits_upload(struct tl_page *page)
{
    const char *stated = page->ask->header(page->ask, "Content-Length");

    page->visit->guest = tl_mem_new(1, sizeof(struct tl_guest));
    return stated != NULL && strtoull(stated, NULL, 10) <= TL_PORTAL_UPLOAD_MAX &&
           (page->visit->route->flags & TL_PAGE_OPEN) == 0 &&
           find_debtor(page, &(struct tl_why){0}) == TL_OK;
}

/* ---- a request ---- */

static enum tl_status read_letterhead(struct tl_page *page, struct tl_why *why)
{
    struct tl_guest *guest = page->visit->guest;
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(page->ws, &records, why);

    if (status != TL_OK)
        return status;
    guest->letterhead = tl_wording_read(records);
    guest->brand_mark = tl_brand_mark(records);
    return tl_db_status(records->db, why);
}

enum tl_status tl_portal_read_debts(struct tl_page *page, struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    struct tl_guest *guest = visit->guest;
    const struct tl_json *debt;
    enum tl_status status = tl_chores_await_book(visit->web->chores)
                                ? tl_workspace_reach(page->ws, why)
                                : tl_why_set(why, TL_ERR_TIMEOUT, "the ledger is still being read");

    if (status == TL_OK)
        status = tl_debtor_session_check(page->ws, visit->session, &guest->who, why);
    if (status == TL_OK)
        status = tl_debtor_debts(page->ws, &guest->who, &guest->debts, why);
    if (status != TL_OK)
        return status;
    debt = tl_portal_debt(page);
    if (debt != NULL)
        tl_json_set(page->data, "debt", tl_portal_debt_words(page, debt));
    return debt != NULL || tl_page_value(page, "debt") == NULL ? TL_OK : TL_ERR_NOT_FOUND;
}

/* The handler says what is wrong with a link. */
static void speak_as_the_message(struct tl_page *page)
{
    struct tl_guest *guest = page->visit->guest;
    const char *secret = tl_page_value(page, "link");
    struct tl_debtor_link link;

    if (secret == NULL ||
        tl_debtor_link_find(page->ws, secret, &link, &(struct tl_why){0}) != TL_OK)
        return;
    (void)memcpy(guest->language, link.language, sizeof guest->language);
    tl_portal_choose_language(page);
}

/* The assistant takes a message while the node is down too, and then tells of no debt. */
static enum tl_status check_asker(struct tl_page *page)
{
    struct tl_guest *guest = page->visit->guest;
    struct tl_why why = {0};

    return strncmp(page->visit->route->path, "/ask", 4) == 0 &&
                   tl_workspace_reach(page->ws, &why) == TL_OK &&
                   tl_debtor_session_check(page->ws, page->visit->session, &guest->who, &why) ==
                       TL_ERR_EXPIRED
               ? TL_ERR_EXPIRED
               : TL_OK;
}

/* Strangers' requests have workspaces of their own, so that they cannot hold up a payment. */
static void run(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    struct tl_workspace_pool *pool =
        tl_keys_own(visit->signed_in ? visit->web->config.keys : visit->web->lobby);
    struct tl_lease *lease = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_pool_take(pool, NULL, &lease, &why);

    if (status == TL_OK) {
        page->ws = lease->ws;
        status = read_letterhead(page, &why);
        /* An opt-out can wait for the records. */
        if (strcmp(visit->route->path, "/stop/{link}") == 0)
            status = TL_OK;
    }
    if (status == TL_OK && !visit->signed_in)
        speak_as_the_message(page);
    if (status == TL_OK && visit->signed_in)
        status = (visit->route->flags & TL_PAGE_NO_BOOK) == 0 ? tl_portal_read_debts(page, &why)
                                                              : check_asker(page);
    if (status == TL_OK)
        visit->route->handle(page);
    else if (status == TL_ERR_EXPIRED)
        tl_page_go(page, "/?signed-out=1");
    else
        (void)tl_page_fail(page, status, &why);
    page->ws = NULL;
    if (lease != NULL)
        tl_pool_give_back(lease);
    if (((struct tl_guest *)visit->guest)->slow)
        tl_clock_sleep_ms(SLOW_MS);
}

static void forget(struct tl_visit *visit)
{
    struct tl_guest *guest = visit->guest;

    tl_json_free(guest->debts);
    tl_json_free(guest->letterhead);
    tl_mem_free_wiped(guest, sizeof *guest);
}

/* Payments arrive and fall due also while no debtor comes. */
static enum tl_status open_site(struct tl_web *web, struct tl_why *why)
{
    (void)why;
    running = web->config.host;
    tl_chores_keep_awake(web->chores);
    return TL_OK;
}

static const struct tl_page_looks looks = {
    .files = tl_portal_files, .spare = tl_page_files, .languages = TL_PORTAL_LANGUAGES};

/* The cookie is Lax, because the payment processor sends people back. */
const struct tl_web_gate tl_portal_gate = {.cookie = "portal",
                                           .same_site = "Lax",
                                           .looks = &looks,
                                           .open = open_site,
                                           .admit = admit,
                                           .admits_upload = admits_upload,
                                           .run = run,
                                           .layout = tl_portal_layout,
                                           .excuse = tl_portal_excuse,
                                           .forget = forget};
