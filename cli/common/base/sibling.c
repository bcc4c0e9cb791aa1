/* Finds a program in the folder of the running one. */
#include "sibling.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

bool tl_sibling_path(char out[TL_PATH_MAX], const char *program)
{
    char self[TL_PATH_MAX];
    const ssize_t len = readlink("/proc/self/exe", self, sizeof self - 1u);
    char *slash;

    if (len <= 0)
        return false;
    self[len] = '\0';
    slash = strrchr(self, '/');
    if (slash != NULL)
        *slash = '\0';
    errno = ENAMETOOLONG;
    return tl_path_join(out, TL_PATH_MAX, self, program);
}
