/* What a request asks for, and the route that it takes. */
#include "visit.h"

#include "base/mem.h"

const char *tl_visit_target(const struct tl_page *page)
{
    const char *root = page->visit->web->config.pages->gate->root;
    const char *rest = page->ask->target + (root != NULL ? strlen(root) : 0);

    return root == NULL || rest[0] == '/' ? rest : "/";
}

bool tl_page_is_large(const struct tl_page *page)
{
    return tl_chores_find_large(page->visit->web->chores);
}

static void keep_segment(struct tl_json *values, struct tl_bytes name, const struct tl_json *text)
{
    char *key = tl_mem_copy((const char *)name.ptr, name.len);
    struct tl_json *texts = tl_json_array();

    tl_json_add(texts, tl_json_keep(text));
    tl_json_set(values, key, texts);
    tl_mem_free(key);
}

bool tl_route_fits(const char *pattern, const struct tl_json *path, struct tl_json *values)
{
    size_t i = 0;

    for (; *pattern == '/' && i < tl_json_count(path); i++) {
        const char *segment = tl_json_chars(tl_json_at(path, i));
        const size_t len = strcspn(++pattern, "/");

        if (pattern[0] == '{' ? segment[0] == '\0'
                              : !tl_bytes_eq(tl_bytes(pattern, len), tl_bytes_str(segment)))
            return false;
        if (pattern[0] == '{' && values != NULL)
            keep_segment(values, tl_bytes(pattern + 1, len - 2u), tl_json_at(path, i));
        pattern += len;
    }
    return *pattern == '\0' && i == tl_json_count(path);
}

const struct tl_page_route *tl_visit_route(const struct tl_visit *visit, const char *method)
{
    for (const struct tl_page_route *const *area = visit->web->config.pages->areas; *area != NULL;
         area++)
        for (const struct tl_page_route *route = *area; route->method != NULL; route++)
            if (strcmp(route->method, method) == 0 &&
                tl_route_fits(route->path, visit->target.path, NULL))
                return route;
    return NULL;
}
