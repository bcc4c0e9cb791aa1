/* The menu of plans and settlements. */
#include "compile.h"

#include "tl/menu.h"
#include "tl/portal_key.h"

static uint8_t small(struct compile *c, const struct tl_yaml_node *map, const char *key,
                     uint8_t least, uint8_t most, uint8_t usual)
{
    return (uint8_t)tl_compile_int(c, tl_yaml_get(map, key), least, most, usual);
}

static void read_lists(struct compile *c, const struct tl_yaml_node *node, struct tl_menu *menu)
{
    const struct tl_yaml_node *counts = tl_yaml_get(node, "installments");
    const struct tl_yaml_node *steps = tl_yaml_get(node, "every");
    uint32_t periods = 0;

    TL_EACH_NODE (element, c, counts, TL_YAML_LIST)
        if (tl_compile_has_room(c, element, menu->installment_count, TL_MENU_PLANS_MAX,
                                "numbers of installments"))
            menu->installments[menu->installment_count++] =
                (uint8_t)tl_compile_int(c, element, 2, TL_MENU_PARTS_MAX, 0);
    TL_EACH_NODE (element, c, steps, TL_YAML_LIST)
        if (tl_compile_has_room(c, element, periods++, TL_STEP_MONTH + 1, "periods"))
            menu->steps =
                (uint8_t)(menu->steps | 1u << tl_compile_word(c, element, &tl_step_names, 0));
    if (steps == NULL)
        menu->steps = 1u << TL_STEP_MONTH;
}

void tl_compile_menu(struct compile *c, const struct tl_yaml_node *node)
{
    static const char *const keys[] = {
        "installments", "smallest",   "every",     "first_within_days", "grace_days",
        "misses",       "moves",      "move_days", "settle_percent",    "settle_after_days",
        "tries",        "pause_days", NULL};
    struct tl_menu *menu = &c->policy->menu;

    if (!tl_compile_map(c, node, keys))
        return;
    c->policy->has_menu = true;
    read_lists(c, node, menu);
    menu->smallest_minor = tl_compile_int(c, tl_yaml_get(node, "smallest"), 1, TL_AMOUNT_MAX, 100);
    menu->first_within_days = small(c, node, "first_within_days", 0, 90, 30);
    menu->grace_days = small(c, node, "grace_days", 0, 30, 5);
    menu->misses = small(c, node, "misses", 1, TL_MENU_TIMES_MAX, 2);
    menu->moves = small(c, node, "moves", 0, TL_MENU_TIMES_MAX, 2);
    menu->move_days = small(c, node, "move_days", 0, 30, 14);
    menu->tries = small(c, node, "tries", 1, TL_MENU_TIMES_MAX, 2);
    menu->settle_percent = small(c, node, "settle_percent", 1, 99, 0);
    menu->settle_after_days =
        (uint16_t)tl_compile_int(c, tl_yaml_get(node, "settle_after_days"), 0, 3650, 0);
    menu->pause_days = (uint16_t)tl_compile_int(c, tl_yaml_get(node, "pause_days"), 1,
                                                TL_PORTAL_HARDSHIP_DAYS, TL_MENU_PAUSE_DAYS);
}
