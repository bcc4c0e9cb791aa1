/* Checks arguments against an operation's parameters.  The messages quote no value, which could be
 * personal data. */
#include "input.h"

#include "base/mem.h"
#include "base/moment.h"

#include "tl/access_log.h"

#include <errno.h>

#define WORDS_TEXT 380u

struct operation_check {
    const struct tl_param *param; /* the members of an object, or the element of a map */
    const char *top;              /* the parameter that they are part of, or NULL */
    struct tl_why *why;
    enum tl_status status;
    bool typed; /* as in struct tl_arguments */
};

static enum tl_status must_be(const struct operation_check *c, const struct tl_param *param,
                              const char *what)
{
    if (param->name == c->top)
        return tl_why_field(c->why, TL_ERR_USAGE, c->top, "\"%s\" must be %s", c->top, what);
    return tl_why_field(c->why, TL_ERR_USAGE, c->top, "each %s in \"%s\" must be %s", param->name,
                        c->top, what);
}

static enum tl_status check_text(const struct operation_check *c, const struct tl_param *param,
                                 const char *text)
{
    const int64_t max = param->max != 0 ? param->max : TL_PARAM_TEXT_MAX;
    const bool lines = param->kind == TL_PARAM_LINES;
    int64_t characters = 0;
    char what[80];

    for (const unsigned char *at = (const unsigned char *)text; at != NULL && *at != '\0'; at++) {
        if ((*at < ' ' || *at == 0x7f) && !(lines && strchr("\t\n\r", *at) != NULL))
            return must_be(c, param,
                           param->is_file ? "base64 on one line, as from base64 -w0"
                                          : "text without control characters");
        characters += (*at & 0xc0u) != 0x80u;
    }
    if ((characters >= 1 || (text != NULL && param->may_be_empty)) && characters <= max)
        return TL_OK;
    if (param->is_file && characters > max && max >= 1 << 20)
        return tl_why_field(c->why, TL_ERR_USAGE, c->top,
                            "\"%s\" is larger than its limit; split the file or make it smaller",
                            c->top);
    TL_FORMAT(what, "text%s of %d to %" PRId64 " characters", c->typed ? "" : " in quotes,",
              !param->may_be_empty, max);
    return must_be(c, param, what);
}

static enum tl_status check_number(const struct operation_check *c, const struct tl_param *param,
                                   const struct tl_json *value)
{
    int64_t number;
    char what[160];

    if (tl_json_number(value, &number) && number >= param->min && number <= param->max)
        return TL_OK;
    TL_FORMAT(what, "a whole number from %" PRId64 " to %" PRId64 "%s", param->min, param->max,
              strstr(param->name, "_minor") != NULL ? ", in minor units: 12.50 USD is 1250" : "");
    return must_be(c, param, what);
}

static enum tl_status check_word(const struct operation_check *c, const struct tl_param *param,
                                 const char *word)
{
    char what[WORDS_TEXT] = "one of:";
    uint8_t index;

    if (tl_param_find(param, word, &index))
        return TL_OK;
    for (size_t i = 0; i < tl_param_words(param); i++)
        if (tl_param_word(param, i) != NULL)
            tl_shorten_more(what, sizeof what, " %s", tl_param_word(param, i));
    return must_be(c, param, what);
}

static enum tl_status check_value(const struct operation_check *c, const struct tl_param *param,
                                  const struct tl_json *value);

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
static enum tl_status check_list(const struct operation_check *c, const struct tl_param *param,
                                 const struct tl_json *list)
{
    enum tl_status status = TL_OK;
    char what[80];

    TL_FORMAT(what, "a list of 1 to %" PRId64 " elements", param->max);
    if (tl_json_count(list) == 0 || tl_json_count(list) > (size_t)param->max)
        return must_be(c, param, what);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(list); i++)
        status = check_value(c, param->element, tl_json_at(list, i));
    return status;
}

static void check_known(struct operation_check *c, const char *key)
{
    char known[WORDS_TEXT] = "";

    if (c->status != TL_OK || tl_param_named(c->param, key) != NULL)
        return;
    for (const struct tl_param *p = c->param; p->name != NULL; p++)
        tl_shorten_more(known, sizeof known, " %s", p->name);
    c->status = tl_why_field(c->why, TL_ERR_USAGE, c->top, "\"%s\" is not known here; %s%s",
                             TL_BRIEF(40, key),
                             known[0] != '\0' ? "use:" : "there are no parameters", known);
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
static enum tl_status check_members(struct operation_check c, const struct tl_json *object)
{
    const char *top = c.top;

    TL_EACH_MEMBER (member, object)
        check_known(&c, member.key);
    for (const struct tl_param *p = c.param; c.status == TL_OK && p->name != NULL; p++) {
        const struct tl_json *value = tl_json_get(object, p->name);

        c.top = top != NULL ? top : p->name;
        if (!tl_json_is_null(value))
            c.status = check_value(&c, p, value);
        else if (p->required)
            c.status = tl_why_field(c.why, TL_ERR_USAGE, c.top, "\"%s\" is missing: %s", p->name,
                                    p->about);
    }
    return c.status;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
static enum tl_status check_object(const struct operation_check *c, const struct tl_param *param,
                                   const struct tl_json *value)
{
    struct operation_check inner = {.param = param->element, .top = c->top, .why = c->why};

    if (!tl_json_is_object(value))
        return must_be(c, param, "an object");
    if (param->kind == TL_PARAM_OBJECT)
        return check_members(
            (struct operation_check){
                .param = param->members, .top = c->top, .why = c->why, .typed = c->typed},
            value);
    TL_EACH_MEMBER (member, value)
        if (inner.status == TL_OK)
            inner.status = check_value(&inner, inner.param, member.value);
    return inner.status;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
static enum tl_status check_value(const struct operation_check *c, const struct tl_param *param,
                                  const struct tl_json *value)
{
    const char *text = tl_json_chars(value);

    switch (param->kind) {
    case TL_PARAM_TEXT:
    case TL_PARAM_LINES:
        return check_text(c, param, text);
    case TL_PARAM_NUMBER:
        return check_number(c, param, value);
    case TL_PARAM_AMOUNT:
        return c->typed && text != NULL ? TL_OK : check_number(c, param, value);
    case TL_PARAM_FLAG:
        return tl_json_truth(value, &(bool){false}) ? TL_OK : must_be(c, param, "true or false");
    case TL_PARAM_DAY:
        return text != NULL && tl_date_parse(tl_bytes_str(text), &(int32_t){0})
                   ? TL_OK
                   : must_be(c, param, "a date like 2026-03-31");
    case TL_PARAM_MOMENT:
        return text != NULL && tl_moment_read(tl_bytes_str(text), &(struct tl_moment){0}) == TL_OK
                   ? TL_OK
                   : must_be(c, param, "a time with its offset, like 2026-03-31T10:00:00-05:00");
    case TL_PARAM_WORD:
        return check_word(c, param, text);
    case TL_PARAM_LIST:
        return check_list(c, param, value);
    case TL_PARAM_OBJECT:
    case TL_PARAM_MAP:
        break;
    }
    return check_object(c, param, value);
}

bool tl_operation_has_target(const struct tl_operation *operation)
{
    const struct tl_param *the_case = tl_param_named(operation->params, "case");

    return the_case != NULL && !the_case->required && the_case->field != NULL &&
           tl_param_named(operation->params, "customer") != NULL;
}

/* What holds for every operation with these parameters. */
static enum tl_status check_common(const struct tl_arguments *in, struct tl_why *why)
{
    const char *purpose = tl_in_text(in, TL_PURPOSE);
    const int targets = (tl_in(in, "case") != NULL) + (tl_in(in, "customer") != NULL);

    if (tl_operation_has_target(in->operation) && targets != 1 && !tl_in_flag(in, "all"))
        return tl_why_field(why, TL_ERR_USAGE, "case",
                            in->typed ? "\"case\" is missing: an invoice or customer number"
                                      : "give either \"case\" or \"customer\"");
    if (purpose != NULL && !tl_access_purpose_ok(tl_bytes_str(purpose)))
        return tl_why_field(why, TL_ERR_USAGE, TL_PURPOSE,
                            "\"" TL_PURPOSE "\" must be one word of a-z 0-9 - _");
    return TL_OK;
}

enum tl_status tl_operation_check(const struct tl_arguments *in, struct tl_why *why)
{
    const struct operation_check c = {
        .param = in->operation->params, .why = why, .typed = in->typed};
    enum tl_status status;

    if (!tl_json_is_object(in->args))
        return tl_why_set(why, TL_ERR_USAGE, "the request must be a JSON object");
    /* A person gives the target first, so it is the first thing that can be missing. */
    status = in->typed ? check_common(in, why) : TL_OK;
    if (status == TL_OK)
        status = check_members(c, in->args);
    return status == TL_OK ? check_common(in, why) : status;
}

void tl_operation_relabel(struct tl_why *why, const char *label)
{
    const struct tl_why old = *why;
    const char *at;
    TL_TEXT(quoted, "\"%s\"", old.field != NULL ? old.field : "");

    at = strstr(old.text, quoted);
    if (at != NULL)
        (void)tl_why_field(why, TL_ERR_USAGE, old.field, "%.*s%s%s", (int)(at - old.text), old.text,
                           label, at + strlen(quoted));
}

/* ---- from a URL ---- */

static struct tl_json *scalar_from_text(const struct tl_param *param, const char *text)
{
    const char *digits = text + (text[0] == '-');
    long long number;

    if (param->kind == TL_PARAM_FLAG && (strcmp(text, "true") == 0 || strcmp(text, "false") == 0))
        return tl_json_bool(text[0] == 't');
    if ((param->kind != TL_PARAM_NUMBER && param->kind != TL_PARAM_AMOUNT) || digits[0] == '\0' ||
        digits[strspn(digits, "0123456789")] != '\0')
        return tl_json_str(text);
    errno = 0;
    number = strtoll(text, NULL, 10);
    return errno == 0 ? tl_json_int(number) : tl_json_str(text);
}

struct tl_json *tl_param_from_text(const struct tl_param *param, const char *text)
{
    struct tl_json *list;

    if (param->kind != TL_PARAM_LIST)
        return scalar_from_text(param, text);
    list = tl_json_array();
    for (const char *at = text;; at++) {
        char *piece = tl_mem_copy(at, strcspn(at, ","));

        tl_json_add(list, scalar_from_text(param->element, piece));
        at += strlen(piece);
        tl_mem_free(piece);
        if (*at == '\0')
            return list;
    }
}
