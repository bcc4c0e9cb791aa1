#include "member_context.h"

#include "base/mem.h"
#include "call/context.h"

/* Of a member that lay here before, and is gone. */
static enum tl_status context_forget(const struct tl_context *context,
                                     const struct tl_context_places *places,
                                     enum tl_context_whose whose, struct tl_why *why)
{
    struct tl_context *old = tl_mem_new(1, sizeof *old);
    enum tl_context_whose found;
    struct tl_why none;
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (tl_context_find(old, places, context->name, &found, &none) == TL_OK && found == whose &&
        strcmp(old->value[TL_CONTEXT_KEY], context->value[TL_CONTEXT_KEY]) == 0 &&
        tl_context_path(path, places, whose, context->name))
        status = tl_file_remove(path, why);
    tl_mem_free(old);
    return status;
}

enum tl_status tl_member_context_make(const char *member, const char *dir, bool of_machine,
                                      bool *is_chosen, struct tl_why *why)
{
    enum tl_context_whose whose = of_machine ? TL_CONTEXT_MACHINE : TL_CONTEXT_OWN;
    struct tl_context_places places;
    struct tl_context *context = tl_mem_new(1, sizeof *context);
    char chosen[TL_CONTEXT_NAME_MAX + 1];
    enum tl_status status = tl_context_of_dir(context, member, dir, why);

    tl_context_places(&places);
    if (status == TL_OK)
        status = context_forget(context, &places, whose, why);
    if (status == TL_OK)
        status = tl_context_save(context, &places, whose, why);
    if (status == TL_OK)
        status = tl_context_chosen(chosen, &places, whose, why);
    *is_chosen = status == TL_OK && chosen[0] == '\0';
    if (*is_chosen)
        status = tl_context_choose(&places, whose, member, why);
    tl_mem_free(context);
    return status;
}
