/* Reads the value of a parameter as a person types it into a form. */
#include "input.h"

#include "base/mem.h"
#include "pipeline/result_when.h"

static enum tl_status read_day(const char *text, struct tl_json **out, struct tl_why *why)
{
    struct tl_result_when when = {.date = TL_DATE_NONE};
    struct tl_why cause = {0};

    if (tl_result_when_add(&when, tl_bytes_str(text), TL_RESULTS_ORDER_UNKNOWN, &cause) != TL_OK ||
        when.timed || when.date == TL_DATE_NONE)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' %s; write it like 2026-03-31",
                          TL_BRIEF(40, text),
                          tl_result_has_two_dates(&cause) ? "can be read as two different dates"
                                                          : "is not a date");
    *out = tl_json_str(TL_DATE(when.date));
    return TL_OK;
}

/* People put a blank after each comma. */
static struct tl_json *read_list(const struct tl_param *param, const char *text)
{
    char *tight = tl_mem_new(strlen(text) + 1u, 1);
    struct tl_json *list;
    size_t len = 0;

    for (; *text != '\0'; text++)
        if (*text != ' ' || len == 0 || tight[len - 1u] != ',')
            tight[len++] = *text;
    list = tl_param_from_text(param, tight);
    tl_mem_free(tight);
    return list;
}

enum tl_status tl_param_from_typed(const struct tl_param *param, const char *text,
                                   struct tl_json **out, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (param->kind == TL_PARAM_AMOUNT)
        *out = tl_json_str(text);
    else if (param->kind == TL_PARAM_DAY)
        status = read_day(text, out, why);
    else if (param->kind == TL_PARAM_LIST)
        *out = read_list(param, text);
    else
        *out = tl_param_from_text(param, text);
    if (status != TL_OK)
        why->field = param->name;
    return status;
}
