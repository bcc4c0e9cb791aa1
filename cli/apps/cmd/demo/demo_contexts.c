/* Saves a context for each member of a demo that keeps running, and leaves the user's own alone. */
#include "demo.h"

#include "base/mem.h"
#include "base/tree.h"
#include "call/context.h"

#define PREFIXES_MAX 9u

/* A name is free if no context has it, or if it is one that an earlier demo saved.  That one's key
 * lies in the directories that a demo makes, even after they are gone. */
static bool is_free(const struct tl_context_places *places, const char *prefix, const char *run,
                    const char *member)
{
    struct tl_context *old = tl_mem_new(1, sizeof *old);
    const char *key = old->value[TL_CONTEXT_KEY];
    enum tl_context_whose whose;
    struct tl_why unused = {0};
    enum tl_status status;
    bool of_demo;
    TL_TEXT(name, "%s-%s", prefix, member);
    TL_TEXT(tail, "/%s/%s/keys/author-main.key", run, member);

    status = tl_context_find(old, places, name, &whose, &unused);
    of_demo = status == TL_OK && whose == TL_CONTEXT_OWN && strlen(key) >= strlen(tail) &&
              strcmp(key + strlen(key) - strlen(tail), tail) == 0;
    tl_mem_free(old);
    return status == TL_ERR_NOT_FOUND || of_demo;
}

static enum tl_status save(const struct tl_context_places *places, const char *prefix,
                           const struct tl_demo_node *node, struct tl_why *why)
{
    struct tl_context *context = tl_mem_new(1, sizeof *context);
    char path[TL_PATH_MAX];
    enum tl_status status = tl_path_whole(path, node->dir, why);
    TL_TEXT(name, "%s-%s", prefix, node->member);

    if (status == TL_OK)
        status = tl_context_of_dir(context, name, path, why);
    if (status == TL_OK && tl_context_path(path, places, TL_CONTEXT_OWN, name) &&
        tl_file_exists(path))
        status = tl_file_remove(path, why);
    if (status == TL_OK)
        status = tl_context_save(context, places, TL_CONTEXT_OWN, why);
    tl_mem_free(context);
    return status;
}

enum tl_status tl_demo_contexts_save(const struct tl_demo *demo, const char *run,
                                     char prefix[TL_DEMO_PREFIX_TEXT], struct tl_why *why)
{
    const bool sample = strcmp(run, TL_DEMO_SAMPLE) == 0;
    struct tl_context_places places;
    TL_EMPTY_TEXT(tried);
    bool all_free = false;
    enum tl_status status = TL_OK;

    tl_context_places(&places);
    for (uint32_t attempt = 1; attempt <= PREFIXES_MAX && !all_free; attempt++) {
        /* demo, demo2 and so on.  With --data, each policy has its own: demo-strict. */
        tl_text_set(&tried, "demo%.0" PRIu32 "%s%s", attempt > 1 ? attempt : 0, sample ? "" : "-",
                    sample ? "" : run);
        all_free = true;
        for (uint32_t i = 0; i < TL_DEMO_MEMBERS; i++)
            all_free = all_free && is_free(&places, tried, run, demo->node[i].member);
    }
    if (!all_free)
        return tl_why_set(why, TL_ERR_CONFLICT, "other contexts have their names");
    for (uint32_t i = 0; i < TL_DEMO_MEMBERS && status == TL_OK; i++)
        status = save(&places, tried, &demo->node[i], why);
    if (status == TL_OK)
        TL_FORMAT_INTO(prefix, TL_DEMO_PREFIX_TEXT, "%s", tried);
    return status;
}
