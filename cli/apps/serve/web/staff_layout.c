/* Gathers what surrounds the staff's pages: the menu, the person, and the node's state. */
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "manual/topics.h"

#include "tl/health.h"
#include "tl/member_names.h"

#include <string.h>

/* ---- the menu ---- */

static const struct {
    const char *title;
    const char *link; /* NULL: the manual's part for the page that is shown */
    const char *icon;
    unsigned needs_any;
    const char *paths; /* their first segments, between blanks */
} menu[] = {
    {"Today", "/", "inbox", TL_CAN_VIEW, "  next work lists replies approvals sending setup "},
    {"Cases", "/cases", "folder", TL_CAN_VIEW, " cases customers search forms "},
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

    (void)snprintf(word, sizeof word, " %s ", first != NULL ? first : "?");
    for (size_t i = 0; i < sizeof menu / sizeof menu[0]; i++) {
        struct tl_json *item;

        if ((menu[i].needs_any & page->can) == 0)
            continue;
        item = tl_json_object();
        tl_json_set_str(item, "title", menu[i].title);
        tl_json_set_str(item, "link", menu[i].link != NULL ? menu[i].link : help_for(page));
        tl_json_set_str(item, "icon", menu[i].icon);
        tl_json_set(item, "current", tl_json_bool(strstr(menu[i].paths, word) != NULL));
        tl_json_add(items, item);
    }
    return items;
}

static struct tl_json *abilities_of(unsigned can)
{
    static const char *const words[] = {"view",   "personal", "protect", "collect", "bookkeep",
                                        "decide", "manage",   "oversee", "admin"};
    struct tl_json *flags = tl_json_object();

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        tl_json_set(flags, words[i], tl_json_bool((can >> i & 1u) != 0));
    return flags;
}

/* ---- the node's state ---- */

void tl_web_look_at_health(struct tl_workspace *ws, FILE *to)
{
    const struct tl_health health = tl_health_check(ws);
    const char *trouble = !health.passed[TL_HEALTH_NODE]      ? "The node is down"
                          : !health.passed[TL_HEALTH_QUORUM]  ? "Waiting for members"
                          : !health.passed[TL_HEALTH_VOTING]  ? "Stopped by an alarm"
                          : !health.passed[TL_HEALTH_CURRENT] ? "Catching up"
                                                              : NULL;
    struct tl_json *node = tl_json_object();

    if (trouble != NULL)
        tl_json_set_str(node, "trouble", trouble);
    if (health.passed[TL_HEALTH_NODE])
        tl_member_describe_own(ws, node);
    if (health.members > 1u)
        tl_json_set(node, "members",
                    tl_say("%u of %u members are up", health.members_up, health.members));
    tl_json_print_line(node, to);
    tl_json_free(node);
}

static struct tl_json *node_state(struct tl_web *web)
{
    char *text = tl_probe_ask(web->health);
    char cause[120];
    struct tl_json *node =
        text != NULL ? tl_json_parse(tl_bytes_str(text), cause, sizeof cause) : tl_json_object();

    if (text == NULL)
        tl_json_set_str(node, "trouble", "The node is down");
    tl_mem_free(text);
    return node;
}

/* ---- all of it ---- */

static struct tl_json *person_of(const struct tl_page *page)
{
    struct tl_json *me = tl_json_object();

    tl_json_set_str(me, "name", page->me.name);
    tl_json_set(me, "role", tl_say_label(tl_staff_role_words.at[page->me.role]));
    tl_json_set_str(me, "member", page->visit->web->member);
    tl_json_set(me, "menu", menu_of(page));
    tl_json_set(me, "node", node_state(page->visit->web));
    return me;
}

void tl_staff_layout(struct tl_page *page, struct tl_json *layout)
{
    tl_json_set(layout, "can", abilities_of(page->can));
    if (page->visit->signed_in)
        tl_json_set(layout, "me", person_of(page));
}
