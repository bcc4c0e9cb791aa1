/* The table of routes, and the search in it. */
#include "private.h"

#include "base/mem.h"
#include "operations/input.h"

#include "doctor/doctor.h"
#include "events/events.h"
#include "health/health.h"

#include "tl/guest_work.h"
#include "tl/hosting.h"
#include "tl/operations.h"

static const struct tl_operation openapi = {.name = "get_openapi",
                                            .summary = "Get this document",
                                            .params = tl_no_params,
                                            .media = "application/json"};

static void give_openapi(struct tl_api_request *r)
{
    const char *text =
        (r->route->flags & TL_ROUTE_GUEST) != 0 ? r->api->guest_openapi : r->api->openapi;

    tl_api_send(r, 200, "application/json", tl_mem_copy(text, strlen(text)), strlen(text));
}

#define PAGED TL_ROUTE_PAGED
#define ROUTE(METHOD, PATH, TAG, OPERATION, ...)                                                   \
    {.method = #METHOD,                                                                            \
     .path = (PATH),                                                                               \
     .tag = #TAG,                                                                                  \
     .operation = &(OPERATION),                                                                    \
     .flags = __VA_ARGS__},
#define OWN_ROUTE ROUTE
#define GUEST(METHOD, PATH, OPERATION)                                                             \
    ROUTE(METHOD, "/v1/guest/" PATH, guest, OPERATION, TL_ROUTE_GUEST)

static const struct tl_route routes[] = {
#include "tl/routes.def"
};

const struct tl_route *tl_route_at(size_t index)
{
    return index < TL_COUNT(routes) ? &routes[index] : NULL;
}

bool tl_route_has(const struct tl_route *route, const char *name)
{
    TL_TEXT(slot, "{%s}", name);

    return strstr(route->path, slot) != NULL;
}

/* `args` gets the parameters, unless it is NULL. */
static bool fits(const struct tl_route *route, const struct tl_json *path, struct tl_json *args)
{
    const char *at = route->path;
    size_t i = 0;

    for (; *at == '/' && i < tl_json_count(path); i++) {
        const char *segment = tl_json_chars(tl_json_at(path, i));
        const size_t len = strcspn(++at, "/");
        TL_EMPTY_TEXT(name);

        if (at[0] == '{' ? segment[0] == '\0'
                         : !tl_bytes_eq(tl_bytes(at, len), tl_bytes_str(segment)))
            return false;
        if (at[0] == '{' && args != NULL) {
            tl_text_set(&name, "%.*s", (int)len - 2, at + 1);
            tl_json_set(
                args, name,
                tl_param_from_text(tl_param_named(route->operation->params, name), segment));
        }
        at += len;
    }
    return *at == '\0' && i == tl_json_count(path);
}

bool tl_api_route(struct tl_api_request *r)
{
    const char *method = strcmp(r->ask->method, "HEAD") == 0 ? "GET" : r->ask->method;
    char allowed[64] = "";

    for (size_t i = 0; tl_route_at(i) != NULL; i++) {
        const size_t len = strlen(allowed);

        if (!fits(&routes[i], r->target.path, NULL))
            continue;
        if (strcmp(routes[i].method, method) == 0) {
            r->route = &routes[i];
            return fits(r->route, r->target.path, r->args);
        }
        TL_FORMAT_INTO(allowed + len, sizeof allowed - len, "%s%s", len > 0 ? ", " : "",
                       routes[i].method);
    }
    if (allowed[0] == '\0')
        return tl_api_refuse(r, TL_PROBLEM_NOT_FOUND,
                             "unknown path: /v1/openapi.json lists the paths; write a slash "
                             "in an account number as %%2F");
    tl_api_refuse(r, TL_PROBLEM_METHOD, "use %s", allowed);
    tl_api_header(r, "Allow", "%s", allowed);
    return false;
}
