/* Opting out, "wrong person" and asking for a new link, which need no second fact and name no debt.
 */
#include "messages/stop_link.h"
#include "pages/portal_areas.h"
#include "pipeline/ways.h"

#include "tl/recipient.h"

struct holder {
    char secret[TL_DEBTOR_SECRET_TEXT]; /* empty: the debtor is signed in */
    char message[TL_MESSAGE_ID_TEXT];   /* empty: staff gave out the code */
    bool works;                         /* the link is neither expired nor paused */
    bool alone;                         /* the records lack it, and it names its address itself */
    char earlier[TL_MESSAGE_ID_TEXT];   /* then, the last message to that address; or empty */
};

/* False: it has answered. */
static bool look_up(struct tl_page *page, struct holder *h, bool stopping)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    struct tl_debtor_link link = {.message = ""};
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    *h = (struct holder){.secret = ""};
    if (who == NULL)
        status = tl_debtor_secret(h->secret, tl_page_exact(page, "link"))
                     ? tl_debtor_link_find(page->ws, h->secret, &link, &why)
                     : TL_ERR_NOT_FOUND;
    if (who == NULL && status != TL_OK)
        h->alone = tl_stop_link_read(page->ws, h->secret, &(struct tl_recipient){0});
    if (h->alone) {
        (void)tl_stop_link_stand_in(page->ws, h->secret, h->earlier);
        return true;
    }
    if (status == TL_ERR_NOT_FOUND)
        tl_portal_slow(page);
    else if (status != TL_OK && stopping) /* it waits for the records, but that is no promise */
        (void)(tl_stop_link_use(page->ws, h->secret, &(struct tl_why){0}) == TL_OK);
    h->works = !link.expired && link.paused_until_s == 0;
    TL_COPY(h->message, who != NULL ? who->message : link.message);
    return tl_page_is_ok(page, status, &why);
}

static bool find_holder(struct tl_page *page, struct holder *h)
{
    return look_up(page, h, false);
}

static bool describe(struct tl_page *page, const struct holder *h, struct tl_recipient *is)
{
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    *is = (struct tl_recipient){.way = TL_WAY_CALLS};
    if (h->message[0] != '\0')
        status = tl_recipient_find(page->ws, h->message, is, &why);
    if (h->alone)
        (void)tl_stop_link_read(page->ws, h->secret, is);
    TL_SET(page->data, TL_BOOL("alone", h->alone), TL_BOOL("can_renew", h->earlier[0] != '\0'),
           TL_FILLED("link", h->secret), TL_BOOL("by_email", is->way == TL_WAY_EMAIL),
           TL_BOOL("by_text", tl_ways[is->way].medium == TL_BY_TEXT),
           TL_BOOL("by_push", is->way == TL_WAY_PUSH),
           TL_BOOL("by_letter", is->way == TL_WAY_LETTERS),
           TL_BOOL("by_message", h->message[0] != '\0'));
    tl_json_set_bool(page->data, "can_stop",
                     tl_ways[is->way].stops != 0 && !tl_way_is_spoken(is->way) && !is->stopped);
    tl_json_set_bool(page->data, "stopped", is->stopped);
    return tl_page_is_ok(page, status, &why);
}

static void show_to(struct tl_page *page, const struct holder *h, bool wrong)
{
    struct tl_recipient is;

    if (!describe(page, h, &is))
        return;
    if (is.wrong_person)
        tl_page_show(page, "stop/thanks",
                     TL_IN(page, "Thank you for telling us", "Gracias por avisarnos"));
    else if (wrong && h->message[0] != '\0')
        tl_page_show(page, "stop/wrong", TL_IN(page, "Wrong person", "Persona equivocada"));
    else
        tl_page_show(page, "stop/stop",
                     is.stopped ? TL_IN(page, "You have opted out", "Se dio de baja")
                                : TL_IN(page, "Stop messages to this address",
                                        "No recibir mensajes en esta dirección"));
}

static void show_stop(struct tl_page *page)
{
    struct holder h;

    if (find_holder(page, &h))
        show_to(page, &h, false);
}

static void show_wrong(struct tl_page *page)
{
    struct holder h;

    if (find_holder(page, &h))
        show_to(page, &h, true);
}

/* A link that stands alone can only stop.  False: it has answered. */
static bool act(struct tl_page *page, const struct holder *h,
                enum tl_status (*action)(struct tl_workspace *, const char *, struct tl_why *))
{
    struct tl_why why = {0};
    const enum tl_status status =
        h->alone ? tl_stop_link_use(page->ws, h->secret, &why) : action(page->ws, h->message, &why);

    return tl_page_is_ok(page, status, &why);
}

/* RFC 8058 forbids a redirect here. */
static void stop_by_link(struct tl_page *page)
{
    struct holder h;

    if (look_up(page, &h, true) && act(page, &h, tl_recipient_stop))
        show_to(page, &h, false);
}

static void stop_signed_in(struct tl_page *page)
{
    struct holder h;

    if (find_holder(page, &h) && act(page, &h, tl_recipient_stop))
        tl_page_go(page, "/stop");
}

static void take_wrong(struct tl_page *page)
{
    struct holder h;

    if (find_holder(page, &h) && act(page, &h, tl_recipient_is_wrong))
        tl_page_go(page, "/stop/%s", h.secret);
}

/* The answer is the same whether or not a link will go out. */
static void renew(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_recipient is;
    struct holder h;
    const char *after;

    if (!find_holder(page, &h))
        return;
    after = h.alone ? h.earlier : h.message;
    if (h.works || after[0] == '\0')
        tl_page_go(page, "/l/%s", h.secret);
    else if (tl_page_is_ok(page, tl_recipient_renew(page->ws, after, &why), &why) &&
             describe(page, &h, &is))
        tl_page_show(page, "stop/renewed",
                     TL_IN(page, "You asked for a new link", "Pidió un enlace nuevo"));
}

/* For the link that changes that page's language. */
static void back_to_link(struct tl_page *page)
{
    struct holder h;

    if (find_holder(page, &h))
        tl_page_go(page, "/l/%s", h.secret);
}

/* A mail program posts from anywhere, with a body in either encoding of a form. */
const struct tl_page_route tl_stop_routes[] = {
    {"GET", "/stop", show_stop, 0, TL_PAGE_NO_BOOK},
    {"POST", "/stop", stop_signed_in, 0, TL_PAGE_NO_BOOK},
    {"GET", "/stop/{link}", show_stop, 0, TL_PAGE_OPEN},
    {"POST", "/stop/{link}", stop_by_link, 0, TL_PAGE_OPEN | TL_PAGE_ANY_ORIGIN | TL_PAGE_RAW},
    {"GET", "/stop/{link}/wrong", show_wrong, 0, TL_PAGE_OPEN},
    {"POST", "/stop/{link}/wrong", take_wrong, 0, TL_PAGE_OPEN},
    {"GET", "/l/{link}/new", back_to_link, 0, TL_PAGE_OPEN},
    {"POST", "/l/{link}/new", renew, 0, TL_PAGE_OPEN},
    {.method = NULL}};
