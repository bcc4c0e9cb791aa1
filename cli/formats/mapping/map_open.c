/* Looking for lines that wait for a person. */
#include "map_open.h"

#include "tl/basics.h"

#include <string.h>

struct search {
    const struct tl_yaml_node *first;
    size_t count;
};

/* NOLINTNEXTLINE(misc-no-recursion): a document is at most TL_YAML_DEPTH_MAX deep */
static void look(struct search *search, const struct tl_yaml_node *node)
{
    const size_t len = strlen(TL_MAP_OPEN) - 1u;

    if (node->kind == TL_YAML_SCALAR && node->text.len >= len &&
        memcmp(node->text.ptr, TL_MAP_OPEN, len) == 0 && search->count++ == 0)
        search->first = node;
    for (const struct tl_yaml_node *at = node->kind == TL_YAML_SCALAR ? NULL : node->first;
         at != NULL; at = at->next)
        look(search, at);
}

enum tl_status tl_map_filled(const struct tl_yaml *doc, struct tl_why *why)
{
    struct search search = {0};
    const struct tl_yaml_node *first;
    struct tl_bytes wanted;

    look(&search, doc->root);
    if (search.count == 0)
        return TL_OK;
    first = search.first;
    wanted = tl_bytes(first->text.ptr + 3, first->text.len - 3u);
    while (wanted.len > 0 && wanted.ptr[0] == ' ')
        wanted = tl_bytes(wanted.ptr + 1, wanted.len - 1u);
    return tl_yaml_fail(doc, first, TL_ERR_USAGE, why,
                        "\"%.*s\" is still to be filled in: %.*s (%zu such line%s)",
                        (int)first->key.len, (const char *)first->key.ptr, (int)wanted.len,
                        (const char *)wanted.ptr, search.count, search.count > 1 ? "s" : "");
}
