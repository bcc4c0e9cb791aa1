/* Reads checked arguments as the values of a typed request. */
#include "input.h"

#include "post/request.h"

#include "tl/check.h"

const struct tl_param tl_no_params[] = {TL_PARAM_END};

const struct tl_param *tl_param_named(const struct tl_param *params, const char *name)
{
    for (; params->name != NULL; params++)
        if (strcmp(params->name, name) == 0)
            return params;
    return NULL;
}

bool tl_param_is_among(const struct tl_param *param, const char *names)
{
    for (const char *at = names; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        const size_t len = strcspn(at, " ");

        if (tl_bytes_eq(tl_bytes(at, len), tl_bytes_str(param->name)))
            return true;
        at += len;
    }
    return false;
}

size_t tl_param_words(const struct tl_param *param)
{
    return param->words != NULL ? param->words->count : (size_t)param->max + 1u;
}

const char *tl_param_word(const struct tl_param *param, size_t index)
{
    return param->words != NULL ? param->words->at[index] : param->word_at(index);
}

bool tl_param_find(const struct tl_param *param, const char *word, uint8_t *index)
{
    for (size_t i = 0; word != NULL && i < tl_param_words(param); i++) {
        if (tl_param_word(param, i) != NULL && strcmp(tl_param_word(param, i), word) == 0) {
            *index = (uint8_t)i;
            return true;
        }
    }
    return false;
}

const struct tl_json *tl_in(const struct tl_arguments *in, const char *name)
{
    const struct tl_json *value = tl_json_get(in->args, name);

    return tl_json_is_null(value) ? NULL : value;
}

const char *tl_in_text(const struct tl_arguments *in, const char *name)
{
    return tl_json_chars(tl_in(in, name));
}

int64_t tl_in_number(const struct tl_arguments *in, const char *name)
{
    const struct tl_param *param = in->typed ? tl_param_named(in->operation->params, name) : NULL;
    int64_t number;

    /* A typed amount would read as 0; it needs tl_in_amount. */
    TL_CHECK(param == NULL || param->kind != TL_PARAM_AMOUNT || tl_in_text(in, name) == NULL);
    return tl_json_number(tl_in(in, name), &number) ? number : 0;
}

bool tl_in_flag(const struct tl_arguments *in, const char *name)
{
    bool flag;

    return tl_json_truth(tl_in(in, name), &flag) && flag;
}

struct tl_day tl_in_day(const struct tl_arguments *in, const char *name)
{
    const char *text = tl_in_text(in, name);
    struct tl_day day = {.given = false};

    day.given = text != NULL && tl_date_parse(tl_bytes_str(text), &day.days);
    return day;
}

uint8_t tl_in_word(const struct tl_arguments *in, const char *name)
{
    const char *word = tl_in_text(in, name);
    uint8_t index = 0;

    if (word != NULL)
        (void)tl_param_find(tl_param_named(in->operation->params, name), word, &index);
    return index;
}

struct tl_when tl_in_when(const struct tl_arguments *in)
{
    const char *at = tl_in_text(in, "at");
    struct tl_when when = {.date = tl_in_day(in, "date")};
    struct tl_moment moment;

    if (at != NULL && tl_moment_read(tl_bytes_str(at), &moment) == TL_OK)
        tl_when_set_moment(&when, &moment);
    return when;
}

struct tl_target tl_in_target(const struct tl_arguments *in)
{
    const bool whole = tl_in(in, "customer") != NULL;
    struct tl_target target = {.name = tl_in_text(in, whole ? "customer" : "case"),
                               .kind = whole        ? TL_TARGET_CUSTOMER
                                       : in->either ? TL_TARGET_EITHER
                                                    : TL_TARGET_INVOICE,
                               .currency = tl_in_text(in, "currency"),
                               .on = tl_in_day(in, "date"),
                               .ref = tl_in_text(in, "ref"),
                               .not_personal = tl_in_flag(in, "not_personal"),
                               .by_program = in->by_program,
                               .doubts = in->doubts};

    if (!target.on.given && in->operation->writes)
        target.on = in->today;
    if (target.ref == NULL && in->ref != NULL &&
        tl_param_named(in->operation->params, "ref") != NULL) {
        target.ref = in->ref;
        target.not_personal = true;
        target.automatic_ref = true;
    }
    return target;
}

struct tl_amount tl_in_amount(const struct tl_arguments *in)
{
    const char *typed = tl_in_text(in, "amount_minor");

    return (struct tl_amount){typed, typed == NULL ? tl_in_number(in, "amount_minor") : 0};
}

struct tl_case_name tl_in_case(const struct tl_arguments *in)
{
    return (struct tl_case_name){tl_in_text(in, "case"), in->map};
}

struct tl_amount tl_in_amount_named(const struct tl_arguments *in, const char *name)
{
    const char *typed = tl_in_text(in, name);

    return (struct tl_amount){typed, typed == NULL ? tl_in_number(in, name) : 0};
}

struct tl_consumer_target tl_in_consumer(const struct tl_arguments *in)
{
    return (struct tl_consumer_target){tl_in_target(in), (uint32_t)tl_in_number(in, "debtor")};
}

enum tl_pay_listed tl_in_listed(const struct tl_arguments *in)
{
    if (tl_in(in, "in_list") == NULL)
        return TL_PAY_LISTED_UNKNOWN;
    return tl_in_flag(in, "in_list") ? TL_PAY_LISTED_YES : TL_PAY_LISTED_NO;
}
