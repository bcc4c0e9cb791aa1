/* Prints the OpenAPI document from the routes. */
#include "openapi.h"

#include "listings.h"
#include "private.h"

#include "request/describe.h"

#include "tl/check.h"
#include "tl/memberdir.h"

#include <ctype.h>

#define NAME_TEXT  96u
#define PARAMS_MAX 40u

static const char frame[] =
    "{'openapi': '3.1.0',"
    " 'info': {'title': 'Tallystick', 'version': '" TL_VERSION "', 'description':"
    "  'The HTTP API of one member of a Tallystick ledger. Amounts are whole minor units. A write "
    "is"
    " final before it is answered. Replies can gain members in later releases.'},"
    " 'servers': [{'url': '/'}],"
    " 'security': [{'token': []}],"
    " 'paths': {},"
    " 'components': {"
    "  'securitySchemes': {'token': {'type': 'http', 'scheme': 'bearer'}},"
    "  'schemas': {"
    "   'Rule': {'type': 'object', 'required': ['rule'], 'properties': {"
    "    'rule': {'type': 'string', 'description': 'its id, such as RF-05'},"
    "    'citation': {'type': 'string'}, 'says': {'type': 'string'},"
    "    'found': {'type': 'string', 'description': 'the facts that break it'}}},"
    "   'Problem': {'type': 'object', 'description': 'RFC 9457',"
    "    'required': ['type', 'title', 'status', 'detail'], 'properties': {"
    "    'type': {'type': 'string'}, 'title': {'type': 'string'}, 'status': {'type': 'integer'},"
    "    'detail': {'type': 'string'},"
    "    'field': {'type': 'string', 'description': 'the parameter to change'},"
    "    'rules': {'type': 'array', 'items': {'$ref': '#/components/schemas/Rule'}},"
    "    'result': {'description': 'of a denial: what the operation found'},"
    "    'warnings': {'type': 'array', 'items': {'type': 'string'}}}}}}}";

static const char idempotency_key[] =
    "{'name': 'Idempotency-Key', 'in': 'header', 'description': 'A repeat of the request with this"
    " key has no effect, and gets the first answer.', 'schema': {'type': 'string', 'minLength': 1,"
    " 'maxLength': 255, 'pattern': '^[ -~]*[!-~][ -~]*$', 'not': {'enum': ['\\\"\\\"']}}}";

static const struct {
    const char *code;
    const char *description;
    enum { ALWAYS, WITH_TOKEN, WITH_BODY, OF_WRITES } when;
} failures[] = {{"400", "The URL or the JSON cannot be read", ALWAYS},
                {"401", "The token is missing or not valid", WITH_TOKEN},
                {"403", "The token or its key lacks a right", WITH_TOKEN},
                {"404", "Not found, or not visible to the member", WITH_TOKEN},
                {"409", "The same request is still under way", OF_WRITES},
                {"410", "The data is pruned, or the cursor has expired", WITH_TOKEN},
                {"413", "The body is too large", WITH_BODY},
                {"415", "The body is not JSON", WITH_BODY},
                {"421", "The Host header does not name this server", ALWAYS},
                {"422", "A value is not valid, or the action is denied", ALWAYS},
                {"429", "Too many requests", WITH_TOKEN},
                {"431", "The URL and headers are too large", ALWAYS},
                {"500", "The storage or the node has a fault", WITH_TOKEN},
                {"503", "Try again; a write may still become final", ALWAYS}};

/* "record_payment" and "Request" make RecordPaymentRequest. */
static const char *type_name(char out[NAME_TEXT], const char *name, const char *ending)
{
    size_t len = 0;

    for (const char *at = name; *at != '\0' && len < NAME_TEXT / 2u; at++)
        if (isalnum((unsigned char)*at))
            out[len++] = (char)(at == name || !isalnum((unsigned char)at[-1]) ? toupper(*at) : *at);
    TL_FORMAT_INTO(out + len, NAME_TEXT - len, "%s", ending);
    return out;
}

static bool has_body(const struct tl_route *route)
{
    return strcmp(route->method, "GET") != 0;
}

/* ---- the request ---- */

static struct tl_json *parameter(const struct tl_param *param, bool in_path)
{
    struct tl_json *object =
        TL_OBJECT(TL_STR("name", param->name), TL_STR("in", in_path ? "path" : "query"),
                  TL_STR("description", param->about), TL_BOOL("required", param->required));

    if (param->kind == TL_PARAM_LIST)
        tl_json_set_bool(object, "explode", false);
    tl_json_set(object, "schema", tl_param_schema(param));
    return object;
}

static void add_request(struct tl_json *object, const struct tl_route *route,
                        struct tl_json *document)
{
    struct tl_json *parameters = tl_json_array();
    struct tl_param members[PARAMS_MAX + 1u] = {TL_PARAM_END};
    size_t count = 0;
    char name[NAME_TEXT];

    for (const struct tl_param *p = route->operation->params; p->name != NULL; p++) {
        TL_CHECK(count < PARAMS_MAX);
        if (tl_route_has(route, p->name) || !has_body(route))
            tl_json_add(parameters, parameter(p, tl_route_has(route, p->name)));
        else
            members[count++] = *p;
    }
    for (size_t i = 0; (route->flags & TL_ROUTE_PAGED) != 0 && tl_page_params[i].name != NULL; i++)
        tl_json_add(parameters, parameter(&tl_page_params[i], false));
    if (route->operation->writes)
        tl_json_add(parameters, tl_doc_literal(idempotency_key));
    tl_json_set(object, "parameters", parameters);
    if (!has_body(route) || (route->flags & TL_ROUTE_OWN_BODY) != 0)
        return;
    tl_doc_put(object, "requestBody required", tl_json_bool(true));
    tl_doc_put(object, "requestBody content application/json schema",
               tl_doc_schema(document, type_name(name, route->operation->name, "Request"),
                             tl_params_schema(members)));
}

/* ---- the answers ---- */

static void add_member(struct tl_json *schema, const char *name, const char *literal)
{
    TL_CHECK(tl_json_get(tl_json_get(schema, "properties"), name) == NULL);
    TL_TEXT(path, "properties %s", name);
    tl_doc_put(schema, path, tl_doc_literal(literal));
}

/* As tl_api_conclude and the listings wrap a result. */
static struct tl_json *reply_schema(const struct tl_shape *shape, const struct tl_route *route,
                                    struct tl_json *document)
{
    static const char texts[] = "{'type': 'array', 'items': {'type': 'string'}}";
    const bool paged = (route->flags & TL_ROUTE_PAGED) != 0 || tl_listing_is_own(route);
    struct tl_json *schema = tl_shape_schema(shape);
    char name[NAME_TEXT];

    if (tl_json_get(schema, "items") != NULL) {
        struct tl_json *list = schema;

        schema = tl_doc_literal("{'type': 'object', 'required': ['data']}");
        tl_doc_put(schema, "properties data", list);
    }
    tl_json_set_str(schema, "description", shape->title);
    if ((route->flags & TL_ROUTE_GUEST) != 0) /* in place of the result's own list */
        tl_doc_put(schema, "properties warnings", tl_doc_literal(texts));
    else
        add_member(schema, "warnings", texts);
    if (route->operation->writes)
        add_member(schema, "rules",
                   "{'type': 'array', 'description': 'with status 207: the rules that were broken',"
                   " 'items': {'$ref': '#/components/schemas/Rule'}}");
    if (paged) {
        add_member(
            schema, "next",
            "{'type': ['string', 'null'], 'description': 'path and query of the next page'}");
        tl_doc_put(schema, "properties next_cursor",
                   tl_doc_literal("{'type': ['string', 'null']}"));
    }
    return tl_doc_schema(document,
                         type_name(name, shape->name,
                                   paged                      ? "Page"
                                   : route->operation->writes ? "Result"
                                                              : "Reply"),
                         schema);
}

static struct tl_json *success(const char *description, const struct tl_route *route,
                               struct tl_json *document)
{
    const struct tl_operation *operation = route->operation;
    struct tl_json *schema = tl_json_object();
    struct tl_json *any;

    if (operation->media != NULL) {
        if (strstr(operation->media, "json") == NULL)
            tl_json_set_str(schema, "type", "string");
        if (strcmp(operation->media, "application/octet-stream") == 0)
            tl_json_set_str(schema, "format", "binary");
        return tl_doc_content(description, operation->media, schema);
    }
    if (operation->shape != NULL) {
        tl_json_free(schema);
        schema = reply_schema(operation->shape, route, document);
    } else if (operation->shapes != NULL) {
        any = tl_json_array();
        for (size_t i = 0; operation->shapes(i) != NULL; i++)
            tl_json_add(any, reply_schema(operation->shapes(i), route, document));
        tl_json_set(schema, "anyOf", any);
    }
    return tl_doc_content(description, "application/json", schema);
}

static struct tl_json *responses(const struct tl_route *route, struct tl_json *document)
{
    const bool writes = route->operation->writes;
    const bool applies[] = {[ALWAYS] = true,
                            [WITH_TOKEN] = (route->flags & TL_ROUTE_OPEN) == 0,
                            [WITH_BODY] = has_body(route),
                            [OF_WRITES] = writes};
    struct tl_json *all = tl_json_object();

    tl_json_set(all, writes && strcmp(route->method, "POST") == 0 ? "201" : "200",
                success(writes ? "Recorded, now or before" : "Success", route, document));
    if (writes)
        tl_json_set(
            all, "207",
            success("Recorded, but flagged as a violation, or denied in part", route, document));
    for (size_t i = 0; i < TL_COUNT(failures); i++)
        if (applies[failures[i].when])
            tl_json_set(all, failures[i].code,
                        tl_doc_content(failures[i].description, "application/problem+json",
                                       tl_doc_literal("{'$ref': '#/components/schemas/Problem'}")));
    return all;
}

/* ---- the document ---- */

static struct tl_json *description_of(const struct tl_operation *operation)
{
    const struct tl_param *purpose = tl_param_named(operation->params, TL_PURPOSE);
    const unsigned needs =
        operation->needs | (purpose != NULL && purpose->required ? TL_MAY_VAULT : 0u);
    char rights[64];

    tl_words_print(&tl_token_right_words, (uint16_t)needs, rights, sizeof rights);
    TL_TEXT(text, "%s%sRights: %s.", operation->about != NULL ? operation->about : "",
            operation->about != NULL ? "\n\n" : "", needs != 0 ? rights : "none");
    return tl_json_str(text);
}

static void add_route(struct tl_json *document, const struct tl_route *route)
{
    struct tl_json *object = tl_json_object();
    struct tl_json *tags = tl_json_array();
    char path[160];
    const int method_at = snprintf(path, sizeof path, "paths %s ", route->path);

    tl_json_add(tags, tl_json_str(route->tag));
    TL_SET(object, TL_STR("operationId", route->operation->name),
           TL_STR("summary", route->operation->summary),
           TL_TREE("description", description_of(route->operation)), TL_TREE("tags", tags));
    if ((route->flags & TL_ROUTE_OPEN) != 0)
        tl_json_set(object, "security", tl_json_array());
    add_request(object, route, document);
    tl_json_set(object, "responses", responses(route, document));
    if (route->describe != NULL)
        route->describe(object, document);
    for (size_t i = 0; i <= strlen(route->method); i++)
        path[(size_t)method_at + i] = (char)tolower(route->method[i]);
    tl_doc_put(document, path, object);
}

struct tl_json *tl_openapi_new(bool for_guests)
{
    struct tl_json *document = tl_doc_literal(frame);

    if (for_guests)
        tl_doc_put(document, "info description",
                   tl_json_str("What a guest can do on its host's server. Amounts are whole minor "
                               "units. A write is final before it is answered. Some operations "
                               "are only for clients, and some only for agencies."));
    for (size_t i = 0; tl_route_at(i) != NULL; i++)
        if (((tl_route_at(i)->flags & TL_ROUTE_GUEST) != 0) == for_guests)
            add_route(document, tl_route_at(i));
    return document;
}
