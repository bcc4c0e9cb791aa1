/* Gathers what surrounds the staff's pages: the menu, the person, and the node's state. */
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "manual/topics.h"

#include "tl/health.h"
#include "tl/member_names.h"
#include "tl/today.h"

/* ---- the menu ---- */

static const struct {
    const char *title;
    const char *link; /* NULL: the manual's part for the page that is shown */
    const char *icon;
    unsigned needs_any;
    const char *paths; /* their first segments, between blanks */
} menu[] = {{"Today", "/", "inbox", TL_CAN_VIEW,
             "  next work lists replies approvals outbox sending setup "},
            {"Customers", "/customers", "person", TL_CAN_VIEW, " customers "},
            {"Cases", "/cases", "folder", TL_CAN_VIEW, " cases search forms "},
            {"Money", "/money", "bank", TL_CAN_BOOKKEEP, " money "},
            {"Portfolio", "/portfolio", "chart", TL_CAN_VIEW, " portfolio "},
            {"Compliance", "/compliance", "shield", TL_CAN_VIEW, " compliance "},
            {"Settings", "/settings", "sliders", TL_CAN_MANAGE | TL_CAN_ADMIN, " settings "},
            {"Node", "/node", "server", TL_CAN_VIEW, " node "},
            {"Help", NULL, "help", TL_CAN_VIEW, " help "}};

static const char *help_for(const struct tl_page *page)
{
    const char *link = tl_help_link(page->ask->target);

    return link != NULL ? link : "/help";
}

static struct tl_json *menu_of(const struct tl_page *page)
{
    const char *first = tl_json_chars(tl_json_at(page->visit->target.path, 0));
    struct tl_json *items = tl_json_array();
    char word[40];

    TL_FORMAT(word, " %s ", first != NULL ? first : "?");
    for (size_t i = 0; i < TL_COUNT(menu); i++) {
        if ((menu[i].needs_any & page->can) == 0)
            continue;
        tl_json_add(items,
                    TL_OBJECT(TL_STR("title", menu[i].title),
                              TL_STR("link", menu[i].link != NULL ? menu[i].link : help_for(page)),
                              TL_STR("icon", menu[i].icon),
                              TL_BOOL("current", strstr(menu[i].paths, word) != NULL)));
    }
    return items;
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

    return health.passed[TL_HEALTH_NODE] ? health : tl_health_check(ws);
}

void tl_web_look_at_health(struct tl_workspace *ws, FILE *to)
{
    const struct tl_health health = health_of(ws);
    const char *trouble = health.late                         ? NULL
                          : !health.passed[TL_HEALTH_NODE]    ? "The node is down"
                          : !health.passed[TL_HEALTH_QUORUM]  ? "Waiting for members"
                          : !health.passed[TL_HEALTH_VOTING]  ? "Stopped by an alarm"
                          : !health.passed[TL_HEALTH_CURRENT] ? "Catching up"
                                                              : NULL;
    struct tl_json *node = tl_json_object();

    tl_json_set_given(node, "trouble", trouble);
    tl_json_set_bool(node, "slow", health.late);
    if (health.passed[TL_HEALTH_NODE])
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

static enum tl_status find_consumers(struct tl_workspace *ws, const struct tl_json *args,
                                     struct tl_json **out, struct tl_why *why)
{
    bool any = false;
    const enum tl_status status = tl_today_has_consumers(ws, &any, why);

    (void)args;
    *out = tl_json_bool(any);
    return status;
}

bool tl_page_shows_consumer_law(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {.name = "consumers", .count = find_consumers};
    bool any = true;

    if (tl_page_is_alone(page))
        (void)tl_json_truth(tl_page_figures(page, &kind, NULL), &any);
    return any;
}

/* ---- all of it ---- */

static struct tl_json *person_of(const struct tl_page *page)
{
    return TL_OBJECT(TL_STR("name", page->me.name),
                     TL_TREE("role", tl_say_label(tl_staff_role_words.at[page->me.role])),
                     TL_STR("member", page->visit->web->member), TL_TREE("menu", menu_of(page)),
                     TL_TREE("node", tl_json_keep(node_state(page->visit))));
}

void tl_staff_layout(struct tl_page *page, struct tl_json *layout)
{
    tl_json_set(layout, "can", tl_visit_abilities(page->can));
    if (!page->visit->signed_in)
        return;
    tl_json_set(layout, "me", person_of(page));
    tl_json_set_bool(layout, "alone", tl_page_is_alone(page));
}
