/* Gathers what surrounds the staff's pages: the menu, the person, and the node's state. */
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "manual/topics.h"
#include "workspace/bureau_work.h"

#include "tl/health.h"
#include "tl/member_names.h"
#include "tl/today.h"

/* ---- the menu ---- */

#define ROLE(NAME)   (1u << TL_STAFF_##NAME)
#define LEADS        (ROLE(MANAGER) | ROLE(ADMIN))
#define EVERYONE     (~0u)
#define CONSUMER_LAW (TL_USES_CONSUMERS | TL_USES_VIOLATIONS | TL_USES_COMPLAINTS)
#define WITH_MEMBERS (1u << 16) /* beside the TL_USES_ bits */
#define AS_BUREAU    (1u << 17)
#define BAR_ITEMS    4u /* of a phone */

static const struct menu_item {
    const char *title;
    const char *link; /* NULL: the manual's part for the page that is shown */
    const char *icon;
    const char *paths; /* their first segments, between blanks; under /bureau, the first two */
    unsigned needs_any;
    unsigned uses_any;  /* 0: a business always has it */
    unsigned at_agency; /* the roles that have it there */
    bool in_foot;
} menu[] = {
    {"Today", "/", "inbox", "  work approvals reviews overpayments requests automation setup ",
     TL_CAN_VIEW, .at_agency = EVERYONE},
    {"Disputes", "/bureau/disputes", "flag", " bureau/disputes ", TL_CAN_VIEW, AS_BUREAU,
     .at_agency = EVERYONE},
    {"Files", "/bureau/files", "folder", " bureau/files ", TL_CAN_VIEW, AS_BUREAU,
     .at_agency = EVERYONE},
    {"Furnishers", "/bureau/furnishers", "chart", " bureau/furnishers ", TL_CAN_VIEW, AS_BUREAU,
     .at_agency = EVERYONE},
    {"Find", "/bureau/search", "person", " bureau/search bureau/tradelines ", TL_CAN_PERSONAL,
     AS_BUREAU, .at_agency = EVERYONE},
    {"Customers", "/customers", "person", " customers cases files search forms ", TL_CAN_VIEW,
     .at_agency = EVERYONE},
    {"Queue", "/queue", "phone", " queue next ", TL_CAN_COLLECT, TL_USES_COLLECTORS,
     .at_agency = LEADS | ROLE(COLLECTOR)},
    {"Messages", "/replies", "email", " replies outbox sending guesses lists scrub ", TL_CAN_VIEW,
     .at_agency = ~ROLE(VIEWER)},
    {"Money", "/money", "bank", " money ", TL_CAN_BOOKKEEP, .at_agency = LEADS | ROLE(CLERK)},
    {"Reports", "/portfolio", "chart", " portfolio ", TL_CAN_VIEW,
     .at_agency = LEADS | ROLE(VIEWER)},
    {"Compliance", "/compliance", "shield", " compliance ", TL_CAN_VIEW, CONSUMER_LAW,
     .at_agency = LEADS | ROLE(COMPLIANCE)},
    {"Ledger", "/ledger", "server", " ledger ", TL_CAN_OVERSEE, WITH_MEMBERS,
     .at_agency = EVERYONE},
    {"Partners", "/settings/guests", "swap", "", TL_CAN_MANAGE, TL_USES_GUESTS | WITH_MEMBERS,
     .at_agency = LEADS},
    {"Settings", "/settings", "sliders", " settings node ", TL_CAN_MANAGE | TL_CAN_ADMIN,
     .at_agency = EVERYONE, .in_foot = true},
    {"Help", NULL, "help", " help ", TL_CAN_VIEW, .at_agency = EVERYONE, .in_foot = true}};

static unsigned uses_of(const struct tl_page *page)
{
    struct tl_web *web = page->visit->web;

    if (page->ws != NULL)
        web->uses = tl_features_in_use(page->ws, web->uses);
    return web->uses;
}

static const char *link_of(const struct tl_page *page, const struct menu_item *item)
{
    const char *link = item->link != NULL ? item->link : tl_help_link(page->ask->target);

    if (item->link == NULL && page->visit->web->bureau_role == TL_ONLY_BUREAU &&
        strcmp(page->ask->target, "/") == 0)
        return "/help/staff/bureau";
    return link != NULL ? link : "/help";
}

static bool is_offered(const struct tl_page *page, const struct menu_item *item, bool agency,
                       unsigned uses)
{
    const unsigned role = page->visit->web->bureau_role;

    if ((item->needs_any & page->can) == 0 ||
        (role == TL_ONLY_BUREAU && !tl_bureau_has(TL_WORK_PAGE, link_of(page, item))))
        return false;
    if (item->uses_any == AS_BUREAU)
        return role != TL_NO_BUREAU;
    if (agency)
        return (item->at_agency >> page->me.role & 1u) != 0;
    return item->uses_any == 0 || (item->uses_any & uses) != 0;
}

/* `menu` is a phone's bar, `more` the rest of the main items, and `foot` what follows them. */
static void set_menu(const struct tl_page *page, const struct tl_json *node, struct tl_json *me)
{
    const char *first = tl_json_chars(tl_json_at(page->visit->target.path, 0));
    const char *second = tl_json_chars(tl_json_at(page->visit->target.path, 1));
    const bool agency = tl_json_get_bool(node, "agency");
    const unsigned uses = uses_of(page) | (tl_json_get(node, "members") != NULL ? WITH_MEMBERS : 0);
    struct tl_json *bar = tl_json_array();
    struct tl_json *more = tl_json_array();
    struct tl_json *foot = tl_json_array();
    TL_EMPTY_TEXT(word);

    if (first != NULL && second != NULL && strcmp(first, "bureau") == 0)
        tl_text_set(&word, " %s/%s ", first, second);
    else
        tl_text_set(&word, " %s ", first != NULL ? first : "?");
    for (const struct menu_item *item = menu; item < menu + TL_COUNT(menu); item++) {
        const bool accounts = agency && strcmp(item->title, "Customers") == 0;

        if (!is_offered(page, item, agency, uses))
            continue;
        tl_json_set_flag(me, "queues", item->uses_any == TL_USES_COLLECTORS);
        tl_json_add(item->in_foot                    ? foot
                    : tl_json_count(bar) < BAR_ITEMS ? bar
                                                     : more,
                    TL_OBJECT(TL_STR("title", accounts ? "Accounts" : item->title),
                              TL_STR("link", accounts ? "/cases" : link_of(page, item)),
                              TL_STR("icon", item->icon),
                              TL_BOOL("current", strstr(item->paths, word) != NULL)));
    }
    TL_SET(me, TL_TREE("menu", bar), TL_TREE("more", more), TL_TREE("foot", foot));
}

struct tl_json *tl_visit_abilities(unsigned can)
{
    static const char *const words[] = {"view",   "personal", "protect", "collect", "bookkeep",
                                        "decide", "manage",   "oversee", "admin",   "correct"};
    struct tl_json *flags = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(words); i++)
        tl_json_set_bool(flags, words[i], (can >> i & 1u) != 0);
    return flags;
}

/* ---- the node's state ---- */

/* A look has far less patience than an entry, so only a refused connection shows a node to be down.
 * A jump of the clock also ends a request early, which is why it asks twice. */
static struct tl_health health_of(struct tl_workspace *ws)
{
    const struct tl_health health = tl_health_check(ws);

    return health.node_up ? health : tl_health_check(ws);
}

static const char *say_trouble(const char *kind)
{
    static const char *const words[][2] = {{"down", "The node is down"},
                                           {"no_quorum", "Waiting for members"},
                                           {"stopped", "Stopped by an alarm"},
                                           {"behind", "Catching up"},
                                           {"blocked", "Nothing can be recorded"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(kind, words[i][0]) == 0)
            return words[i][1];
    return NULL;
}

void tl_web_look_at_health(struct tl_workspace *ws, FILE *to)
{
    const struct tl_health health = health_of(ws);
    struct tl_json *node = tl_json_object();

    tl_json_set_given(node, "trouble", say_trouble(tl_trouble_kind(health.cause)));
    tl_json_set_bool(node, "slow", health.cause == TL_TROUBLE_NO_ANSWER);
    if (health.node_up)
        tl_member_describe_own(ws, node);
    tl_json_set_bool(node, "alone", tl_member_is_alone(ws));
    if (health.members > 1u)
        tl_json_set(node, "members",
                    tl_say("%u of %u members are up", health.members_up, health.members));
    tl_json_print_line(node, to);
    tl_json_free(node);
}

/* A look that is overdue may be waiting for the processor or a database, and not for the node. */
static const struct tl_json *node_state(struct tl_visit *visit)
{
    struct tl_json *node;
    char *text;
    bool overdue;

    if (visit->node != NULL)
        return visit->node;
    text = tl_probe_ask(visit->web->health);
    overdue = text == NULL;
    if (overdue)
        text = tl_probe_last(visit->web->health);
    node = tl_json_try(tl_bytes_str(text != NULL ? text : "{}"));
    tl_json_set_flag(node, "slow", overdue);
    tl_mem_free(text);
    visit->node = tl_visit_lend(visit, node);
    return visit->node;
}

bool tl_page_is_alone(struct tl_page *page)
{
    return page->visit->web->health != NULL && tl_json_get_bool(node_state(page->visit), "alone");
}

bool tl_page_shows_consumer_law(struct tl_page *page)
{
    return !tl_page_is_alone(page) || (uses_of(page) & TL_USES_CONSUMERS) != 0;
}

/* ---- all of it ---- */

static struct tl_json *person_of(const struct tl_page *page)
{
    const struct tl_json *node = node_state(page->visit);
    struct tl_json *me =
        TL_OBJECT(TL_STR("name", page->me.name),
                  TL_TREE("role", tl_say_label(tl_staff_role_words.at[page->me.role])),
                  TL_STR("member", page->visit->web->member), TL_TREE("node", tl_json_keep(node)));

    set_menu(page, node, me);
    return me;
}

void tl_staff_layout(struct tl_page *page, struct tl_json *layout)
{
    tl_json_set(layout, "can", tl_visit_abilities(page->can));
    if (!page->visit->signed_in)
        return;
    tl_json_set(layout, "me", person_of(page));
    tl_json_set_bool(layout, "bureau", page->visit->web->bureau_role == TL_ONLY_BUREAU);
    /* The explorer is for auditors, who need the ledger's own words. */
    tl_json_set_bool(layout, "alone",
                     tl_page_is_alone(page) && tl_json_get(layout, "explorer") == NULL);
}
