/* Reads and changes the menu of a policy, and nothing else of it. */
#include "menu.h"

#include "forms.h"
#include "schedule.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "client/rules_needed.h"
#include "workspace/inside.h"

#include "tl/menu.h"
#include "tl/policy_yaml.h"

#define LIST_TEXT 64u

static const char *const steps[] = {
    [TL_STEP_WEEK] = "week", [TL_STEP_FORTNIGHT] = "fortnight", [TL_STEP_MONTH] = "month"};

static void number_set(struct tl_json *values, const char *key, unsigned number)
{
    char text[16];

    TL_FORMAT(text, "%u", number);
    tl_json_set_str(values, key, text);
}

static void values_set(struct tl_json *values, const struct tl_menu *menu)
{
    char counts[LIST_TEXT] = "";
    char every[LIST_TEXT] = "";
    char amount[TL_DECIMAL_TEXT];

    for (size_t i = 0; i < menu->installment_count; i++)
        TL_FORMAT_INTO(counts + strlen(counts), LIST_TEXT - strlen(counts), "%s%u",
                       i > 0 ? ", " : "", (unsigned)menu->installments[i]);
    for (unsigned i = 0; i <= TL_STEP_MONTH; i++)
        if (((unsigned)menu->steps >> i & 1u) != 0)
            TL_FORMAT_INTO(every + strlen(every), LIST_TEXT - strlen(every), "%s%s",
                           every[0] != '\0' ? ", " : "", steps[i]);
    tl_decimal_print(amount, menu->smallest_minor, 2);
    TL_SET(values, TL_STR("installments", counts), TL_STR("every", every),
           TL_STR("smallest", amount));
    if (menu->settle_percent != 0)
        number_set(values, "settle_percent", menu->settle_percent);
    number_set(values, "settle_after_days", menu->settle_after_days);
    number_set(values, "first_within_days", menu->first_within_days);
    number_set(values, "grace_days", menu->grace_days);
    number_set(values, "misses", menu->misses);
    number_set(values, "moves", menu->moves);
    number_set(values, "move_days", menu->move_days);
    number_set(values, "tries", menu->tries);
    number_set(values, "pause_days", menu->pause_days);
}

enum tl_status tl_menu_values(struct tl_workspace *ws, const char *policy, struct tl_json *values,
                              struct tl_why *why)
{
    struct tl_policy *newest = tl_mem_new(1, sizeof *newest);
    const enum tl_status status = tl_schedule_newest(ws, policy, newest, why);

    tl_json_set_str(values, "policy", policy);
    if (status == TL_OK && newest->has_menu)
        values_set(values, &newest->menu);
    tl_mem_free(newest);
    return status;
}

/* ---- from values to a menu ---- */

static enum tl_status refuse(const char *name, const char *cause, struct tl_why *why)
{
    const struct tl_setting_field *field = tl_setting_form_named("menu")->fields;

    while (strcmp(tl_setting_field_name(field), name) != 0)
        field++;
    return tl_setting_field_refuse(field, cause, why);
}

static bool counts_read(struct tl_menu *menu, const char *at)
{
    for (unsigned long last = 1; *at != '\0'; at += strspn(at, ", ")) {
        const size_t len = strspn(at, "0123456789");
        const unsigned long count = len > 0 && len < 4 ? strtoul(at, NULL, 10) : 0;

        if (count <= last || count > TL_MENU_PARTS_MAX ||
            menu->installment_count == TL_MENU_PLANS_MAX)
            return false;
        menu->installments[menu->installment_count++] = (uint8_t)count;
        last = count;
        at += len;
    }
    return true;
}

static bool amount_read(int64_t *minor, const char *text)
{
    return tl_amount_typed(text, TL_USD, minor, NULL) == TL_OK && *minor > 0 &&
           *minor <= TL_AMOUNT_MAX;
}

static uint16_t number_of(const struct tl_json *values, const char *key)
{
    return (uint16_t)strtoul(tl_json_get_str(values, key), NULL, 10);
}

static enum tl_status menu_read(struct tl_menu *menu, const struct tl_json *values,
                                struct tl_why *why)
{
    const uint8_t percent = (uint8_t)number_of(values, "settle_percent");

    *menu = (struct tl_menu){.first_within_days = (uint8_t)number_of(values, "first_within_days"),
                             .grace_days = (uint8_t)number_of(values, "grace_days"),
                             .misses = (uint8_t)number_of(values, "misses"),
                             .moves = (uint8_t)number_of(values, "moves"),
                             .move_days = (uint8_t)number_of(values, "move_days"),
                             .tries = (uint8_t)number_of(values, "tries"),
                             .settle_percent = percent,
                             .settle_after_days =
                                 percent != 0 ? number_of(values, "settle_after_days") : 0,
                             .pause_days = number_of(values, "pause_days")};
    for (unsigned i = 0; i <= TL_STEP_MONTH; i++)
        if (tl_setting_list_has(tl_json_get_str(values, "every"), steps[i]))
            menu->steps = (uint8_t)(menu->steps | 1u << i);
    if (!counts_read(menu, tl_json_get_str(values, "installments")))
        return refuse("installments", "list up to 6 numbers from 2 to 108 in rising order", why);
    if (!amount_read(&menu->smallest_minor, tl_json_get_str(values, "smallest")))
        return refuse("smallest", "enter an amount such as 250.00", why);
    if (percent != 0 && menu->installment_count == 0)
        return refuse("settle_percent", "a settlement is offered only together with plans", why);
    return TL_OK;
}

static enum tl_status changes_take(struct tl_json *values, const struct tl_json *changes,
                                   struct tl_why *why)
{
    for (const struct tl_setting_field *f = tl_setting_form_named("menu")->fields; f->key != NULL;
         f++) {
        const char *name = tl_setting_field_name(f);
        const char *text = tl_json_get_chars(changes, name);

        if (text != NULL && tl_setting_field_check(f, text, why) != TL_OK)
            return TL_ERR_USAGE;
        if (text != NULL)
            tl_json_set_str(values, name, text);
        if (f->preset != NULL && tl_json_has_str(values, name, ""))
            tl_json_set_str(values, name, f->preset);
    }
    return TL_OK;
}

static char *text_of(const struct tl_policy *policy)
{
    struct tl_json *values = tl_json_object();
    char *text;

    if (policy->has_menu)
        values_set(values, &policy->menu);
    text = tl_json_dump_sorted(values);
    tl_json_free(values);
    return text;
}

static enum tl_status next_make(struct tl_policy *policy, const struct tl_json *changes, bool *same,
                                struct tl_why *why)
{
    struct tl_json *values = tl_json_object();
    char *before = text_of(policy);
    char *after;
    enum tl_status status;

    if (policy->has_menu)
        values_set(values, &policy->menu);
    status = changes_take(values, changes, why);
    if (status == TL_OK)
        status = menu_read(&policy->menu, values, why);
    policy->has_menu = true;
    after = text_of(policy);
    *same = strcmp(before, after) == 0;
    policy->version += !*same;
    tl_mem_free(before);
    tl_mem_free(after);
    tl_json_free(values);
    return status;
}

enum tl_status tl_menu_next(struct tl_workspace *ws, const struct tl_json *changes,
                            struct tl_policy *out, bool *published, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    enum tl_status status = tl_schedule_newest(ws, tl_json_get_str(changes, "policy"), policy, why);

    if (status == TL_OK)
        status = next_make(policy, changes, published, why);
    if (status == TL_OK && tl_rules_need(ws->client, TL_RULES_OFFICE, why) != TL_OK)
        status = TL_ERR_USAGE;
    if (out != NULL)
        *out = *policy;
    tl_mem_free(policy);
    return status;
}
