/* The adapter to the dynamic loader. */
#include "tl/shared_library.h"

#include <dlfcn.h>
#include <string.h>

static_assert(sizeof(void *) == sizeof(void (*)(void)), "dlsym returns functions as void *");

static enum tl_status cannot_load(const struct tl_shared_library *library, struct tl_why *why)
{
    const char *cause = dlerror();

    return tl_why_set(why, TL_ERR_IO,
                      "cannot load the %s library: %s; install the package that provides \"%s\"",
                      library->title, cause != NULL ? cause : "unknown error", library->file);
}

enum tl_status tl_shared_library_load(const struct tl_shared_library *library, struct tl_why *why)
{
    void *handle = dlopen(library->file, RTLD_LAZY | RTLD_LOCAL);

    if (handle == NULL)
        return cannot_load(library, why);
    for (size_t i = 0; i < library->count; i++) {
        void *address = dlsym(handle, library->functions[i].name);

        if (address == NULL)
            return cannot_load(library, why);
        memcpy(library->functions[i].pointer, &address, sizeof address);
    }
    return TL_OK;
}
