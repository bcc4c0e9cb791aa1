/* Reads the value of a parameter as a person types it into a form. */
#include "input.h"

#include "actions/act.h"
#include "work/result_when.h"

#include <string.h>

static enum tl_status read_amount(const char *text, uint16_t currency, struct tl_json **out,
                                  struct tl_why *why)
{
    const struct tl_target target = {.name = NULL};
    struct tl_action_session a = {.target = &target, .why = why};
    const int64_t minor = tl_act_new_amount(&a, &(struct tl_amount){.text = text}, currency);

    if (a.currency != currency)
        tl_act_fail(&a, TL_ERR_USAGE, NULL, "the debt is in another currency");
    if (a.status == TL_OK)
        *out = tl_json_int(minor);
    return a.status;
}

static enum tl_status read_day(const char *text, struct tl_json **out, struct tl_why *why)
{
    struct tl_result_when when = {.date = TL_DATE_NONE};
    struct tl_why cause = {0};
    char day[TL_DATE_TEXT];

    if (tl_result_when_add(&when, tl_bytes_str(text), TL_RESULTS_ORDER_UNKNOWN, &cause) != TL_OK ||
        when.timed || when.date == TL_DATE_NONE)
        return tl_why_set(why, TL_ERR_USAGE, "'%.40s' %s; write it like 2026-03-31", text,
                          strstr(cause.text, TL_RESULT_TWO_DATES) != NULL ? TL_RESULT_TWO_DATES
                                                                          : "is not a date");
    tl_date_text(day, when.date);
    *out = tl_json_str(day);
    return TL_OK;
}

enum tl_status tl_param_from_typed(const struct tl_param *param, const char *text,
                                   uint16_t currency, struct tl_json **out, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (strstr(param->name, "_minor") != NULL)
        status = read_amount(text, currency, out, why);
    else if (param->kind == TL_PARAM_DAY)
        status = read_day(text, out, why);
    else
        *out = tl_param_from_text(param, text);
    if (status != TL_OK)
        why->field = param->name;
    return status;
}
