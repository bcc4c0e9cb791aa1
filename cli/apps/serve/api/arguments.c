/* Gathers a request's arguments from its query or body, and checks them. */
#include "listings.h"
#include "private.h"

#include "base/mem.h"
#include "tokens/guest_tokens.h"

#include <strings.h>

struct argument_collector {
    struct tl_api_request *r;
    bool sound;
};

static bool is_free(struct argument_collector *g, const char *name)
{
    if (g->sound && tl_route_has(g->r->route, name))
        g->sound = tl_api_refuse(g->r, TL_PROBLEM_INVALID, "\"%s\" is in the path already", name);
    return g->sound;
}

/* Clients write a list with commas, or repeat its name. */
static struct tl_json *value_of(const struct tl_param *param, const struct tl_json *texts)
{
    struct tl_json *value = tl_param_from_text(param, tl_json_chars(tl_json_at(texts, 0)));

    for (size_t i = 1; i < tl_json_count(texts); i++) {
        struct tl_json *more = tl_param_from_text(param, tl_json_chars(tl_json_at(texts, i)));

        TL_EACH_ITEM (item, more)
            tl_json_add(value, tl_json_keep(item));
        tl_json_free(more);
    }
    return value;
}

static void take_from_query(struct argument_collector *g, const char *name,
                            const struct tl_json *texts)
{
    struct tl_api_request *r = g->r;
    const struct tl_param *paging =
        (r->route->flags & TL_ROUTE_PAGED) != 0 ? tl_param_named(tl_page_params, name) : NULL;
    const struct tl_param *param =
        paging != NULL ? paging : tl_param_named(r->route->operation->params, name);

    if (g->sound && strcmp(r->route->method, "GET") != 0)
        g->sound = tl_api_refuse(r, TL_PROBLEM_INVALID,
                                 "this route takes no query; put \"%s\" into the body",
                                 TL_BRIEF(40, name));
    if (g->sound && param != NULL && param->kind != TL_PARAM_LIST && tl_json_count(texts) > 1)
        g->sound = tl_api_refuse(r, TL_PROBLEM_MALFORMED, "\"%s\" is in the query twice", name);
    if (is_free(g, name))
        tl_json_set(paging != NULL ? r->page : r->args, name,
                    param != NULL ? value_of(param, texts) : tl_json_keep(texts));
}

static bool is_json(const char *type)
{
    static const char json[] = "application/json";

    return type != NULL && strncasecmp(type, json, strlen(json)) == 0 &&
           strchr("; \t", type[strlen(json)]) != NULL;
}

/* tl_json_parse takes only objects and arrays, but a lone number or string is JSON too. */
static bool is_lone_value(struct tl_bytes text)
{
    char *listed = tl_mem_new(text.len + 2u, 1);
    struct tl_json *list;
    bool lone;

    listed[0] = '[';
    (void)memcpy(listed + 1, text.ptr, text.len);
    listed[text.len + 1u] = ']';
    list = tl_json_try(tl_bytes(listed, text.len + 2u));
    lone = list != NULL && tl_json_count(list) == 1;
    tl_json_free(list);
    tl_mem_free(listed);
    return lone;
}

/* A parsed value takes many times the room of its text, so only strings may make a body large. */
static bool has_too_many_values(struct tl_bytes text)
{
    bool in_string = false;
    size_t outside = 0;

    for (size_t i = 0; i < text.len && outside <= TL_HTTP_BODY_MAX; i++) {
        if (text.ptr[i] == '"')
            in_string = !in_string;
        else if (in_string && text.ptr[i] == '\\')
            i++;
        outside += !in_string;
    }
    return outside > TL_HTTP_BODY_MAX;
}

static bool read_body(struct tl_api_request *r)
{
    static const char mark[] = "\xef\xbb\xbf"; /* some Windows tools put it first */
    const char *coding = r->ask->header(r->ask, "Content-Encoding");
    struct tl_bytes text = r->ask->body;
    char cause[240];

    if (strcmp(r->route->method, "GET") == 0)
        return text.len == 0 || tl_api_refuse(r, TL_PROBLEM_MALFORMED,
                                              "a GET takes no body; put the values into the query");
    if (text.len == 0)
        return tl_api_refuse(r, TL_PROBLEM_MALFORMED, "the request needs a JSON body");
    if (!is_json(r->ask->header(r->ask, "Content-Type")) ||
        (coding != NULL && strcasecmp(coding, "identity") != 0))
        return tl_api_refuse(r, TL_PROBLEM_MEDIA_TYPE,
                             "send the header Content-Type: application/json, and do not compress "
                             "the body");
    if (text.len >= strlen(mark) && memcmp(text.ptr, mark, strlen(mark)) == 0)
        text = tl_bytes(text.ptr + strlen(mark), text.len - strlen(mark));
    if (text.len > TL_HTTP_BODY_MAX && has_too_many_values(text))
        return tl_api_refuse(r, TL_PROBLEM_TOO_LARGE,
                             "a body is JSON of at most %u bytes, besides a file in base64",
                             TL_HTTP_BODY_MAX);
    r->body = tl_json_parse(text, cause, sizeof cause);
    if (r->body == NULL && strstr(cause, TL_JSON_HAS_NUL) != NULL)
        return tl_api_refuse(r, TL_PROBLEM_INVALID, "%s", cause);
    if (r->body == NULL && !is_lone_value(text))
        return tl_api_refuse(r, TL_PROBLEM_MALFORMED, "the body is not valid JSON in UTF-8: %s",
                             cause);
    return (r->body != NULL &&
            ((r->route->flags & TL_ROUTE_OWN_BODY) != 0 || tl_json_is_object(r->body))) ||
           tl_api_refuse(r, TL_PROBLEM_INVALID, "the body must be a JSON object");
}

const char *tl_api_purpose(const struct tl_api_request *r)
{
    return tl_token_guest(&r->token) != 0 ? "guest" : tl_json_get_chars(r->args, TL_PURPOSE);
}

bool tl_api_arguments(struct tl_api_request *r)
{
    static const struct tl_operation paging = {.params = tl_page_params};
    struct argument_collector g = {r, read_body(r)};
    struct tl_why why = {0};
    enum tl_status status;

    TL_EACH_MEMBER (member, r->target.query)
        take_from_query(&g, member.key, member.value);
    if (r->body != NULL && (r->route->flags & TL_ROUTE_OWN_BODY) == 0)
        TL_EACH_MEMBER (member, r->body) {
            if (is_free(&g, member.key))
                tl_json_set(g.r->args, member.key, tl_json_keep(member.value));
        }
    if (!g.sound)
        return false;
    r->in = (struct tl_arguments){
        .operation = r->route->operation, .args = r->args, .by_program = true};
    status = tl_operation_check(&r->in, &why);
    if (status == TL_OK)
        status =
            tl_operation_check(&(struct tl_arguments){.operation = &paging, .args = r->page}, &why);
    return status == TL_OK || tl_api_fail(r, status, &why);
}
