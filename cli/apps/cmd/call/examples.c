/* Finds the shipped policies and mappings: in a directory given, installed beside the
 * program, or in the source tree it was built from.
 */
#include "examples.h"

#include "base/path.h"

#include "tl/basics.h"

#include <unistd.h>

#define A_FILE "maps/road-traffic-fines.yaml"

/* An installed tree may have been moved, or gone to another prefix than was configured:
 * PREFIX/bin/tally has its examples in PREFIX/share. */
static bool beside_program(char out[TL_PATH_MAX])
{
    static const char there[] = "/share/tallystick/examples";
    ssize_t len = readlink("/proc/self/exe", out, TL_PATH_MAX - sizeof there);

    if (len <= 0)
        return false;
    out[len] = '\0';
    for (int up = 0; up < 2; up++) {
        char *cut = strrchr(out, '/');

        if (cut == NULL)
            return false;
        *cut = '\0';
    }
    (void)memcpy(out + strlen(out), there, sizeof there);
    TL_PATH(file, out, A_FILE);
    return tl_file_exists(file);
}

bool tl_examples_path(char *out, const char *dir, const char *name)
{
    char near[TL_PATH_MAX];

    if (dir == NULL && beside_program(near))
        dir = near;
    else if (dir == NULL)
        dir = tl_file_exists(TL_EXAMPLES_SOURCE "/" A_FILE) ? TL_EXAMPLES_SOURCE
                                                            : TL_EXAMPLES_INSTALLED;
    return tl_path_join(out, TL_PATH_MAX, dir, name);
}

bool tl_examples_policy(char *out, const char *name)
{
    TL_EMPTY_TEXT(file);

    if (strchr(name, '/') != NULL)
        return false;
    tl_text_set(&file, "policies/%s.yaml", name);
    if (tl_examples_path(out, NULL, file) && tl_file_exists(out))
        return true;
    tl_text_set(&file, "policies/fines-%s.yaml", name);
    return tl_examples_path(out, NULL, file) && tl_file_exists(out);
}
