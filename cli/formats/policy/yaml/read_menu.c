/* The menu of plans and settlements. */
#include "compile.h"

#include "tl/menu.h"
#include "tl/portal_key.h"

struct menu_reader {
    const struct compile *c;
    enum tl_status status; /* the first failure stays */
};

struct range {
    int64_t least;
    int64_t most;
    int64_t usual;
};

static int64_t number(struct menu_reader *r, const struct tl_yaml_node *map, const char *key,
                      struct range range)
{
    const struct tl_yaml_node *node = r->status == TL_OK ? tl_yaml_get(map, key) : NULL;

    if (node != NULL)
        r->status = tl_yaml_int(r->c->doc, node, range.least, range.most, &range.usual, r->c->why);
    return range.usual;
}

static enum tl_status read_count(const struct compile *c, const struct tl_yaml_node *element,
                                 uint32_t place)
{
    int64_t count = 0;
    const enum tl_status status =
        tl_yaml_int(c->doc, element, 2, TL_MENU_PARTS_MAX, &count, c->why);

    c->policy->menu.installments[place] = (uint8_t)count;
    return status;
}

static enum tl_status read_step(const struct compile *c, const struct tl_yaml_node *element,
                                uint32_t place)
{
    uint8_t step = 0;
    const enum tl_status status = tl_compile_word(c, element, &tl_step_names, &step);

    (void)place;
    c->policy->menu.steps = (uint8_t)(c->policy->menu.steps | 1u << step);
    return status;
}

static void read_lists(struct menu_reader *r, const struct tl_yaml_node *node, struct tl_menu *menu)
{
    static const struct compile_list counts = {"numbers of installments", TL_MENU_PLANS_MAX,
                                               read_count};
    static const struct compile_list steps = {"periods", TL_STEP_MONTH + 1, read_step};
    uint8_t count = 0;

    if (r->status == TL_OK)
        r->status = tl_compile_list(r->c, tl_yaml_get(node, "installments"), &counts,
                                    &menu->installment_count);
    if (r->status == TL_OK)
        r->status = tl_compile_list(r->c, tl_yaml_get(node, "every"), &steps, &count);
    if (r->status == TL_OK && tl_yaml_get(node, "every") == NULL)
        menu->steps = 1u << TL_STEP_MONTH;
}

enum tl_status tl_compile_menu(const struct compile *c, const struct tl_yaml_node *node)
{
    static const char *const keys[] = {
        "installments", "smallest",   "every",     "first_within_days", "grace_days",
        "misses",       "moves",      "move_days", "settle_percent",    "settle_after_days",
        "tries",        "pause_days", NULL};
    struct tl_menu *menu = &c->policy->menu;
    struct menu_reader r = {c, TL_OK};

    if (node == NULL)
        return TL_OK;
    c->policy->has_menu = true;
    r.status = tl_yaml_kind_is(c->doc, node, TL_YAML_MAP, c->why);
    if (r.status == TL_OK)
        r.status = tl_yaml_only(c->doc, node, keys, c->why);
    read_lists(&r, node, menu);
    menu->smallest_minor = number(&r, node, "smallest", (struct range){1, TL_AMOUNT_MAX, 100});
    menu->first_within_days =
        (uint8_t)number(&r, node, "first_within_days", (struct range){0, 90, 30});
    menu->grace_days = (uint8_t)number(&r, node, "grace_days", (struct range){0, 30, 5});
    menu->misses = (uint8_t)number(&r, node, "misses", (struct range){1, TL_MENU_TIMES_MAX, 2});
    menu->moves = (uint8_t)number(&r, node, "moves", (struct range){0, TL_MENU_TIMES_MAX, 2});
    menu->move_days = (uint8_t)number(&r, node, "move_days", (struct range){0, 30, 14});
    menu->tries = (uint8_t)number(&r, node, "tries", (struct range){1, TL_MENU_TIMES_MAX, 2});
    menu->settle_percent = (uint8_t)number(&r, node, "settle_percent", (struct range){1, 99, 0});
    menu->settle_after_days =
        (uint16_t)number(&r, node, "settle_after_days", (struct range){0, 3650, 0});
    menu->pause_days = (uint16_t)number(
        &r, node, "pause_days", (struct range){1, TL_PORTAL_HARDSHIP_DAYS, TL_MENU_PAUSE_DAYS});
    return r.status;
}
