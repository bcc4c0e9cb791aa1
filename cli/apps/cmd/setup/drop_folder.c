/* Makes the folders from which the routine takes files. */
#include "drop_folder.h"

#include "base/path.h"

#include "tl/basics.h"
#include "tl/file.h"

#include <errno.h>
#include <sys/stat.h>

static enum tl_status make(const char *path, mode_t mode, struct tl_why *why)
{
    if (mkdir(path, 0700) != 0)
        return errno == EEXIST ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot create '%s'", path);
    /* The service may not set the set-group-ID bit. */
    if (chmod(path, mode) != 0 && chmod(path, mode & 0777u) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot change the mode of '%s'", path);
    return TL_OK;
}

static enum tl_status make_below(const char *top, const char *name, struct tl_why *why)
{
    TL_PATH(path, top, name);

    return make(path, 02770, why);
}

enum tl_status tl_drop_folders_make(const char *top, struct tl_why *why)
{
    static const char *const names[] = {"lists", "customers", "bank", "results"};
    enum tl_status status = make(top, 0750, why);

    for (size_t i = 0; i < TL_COUNT(names) && status == TL_OK; i++)
        status = make_below(top, names[i], why);
    return status;
}

enum tl_status tl_drop_import_make(const char *top, const char *name, struct tl_why *why)
{
    enum tl_status status;
    TL_PATH(path, top, "import");

    status = make(path, 0750, why);
    return status == TL_OK ? make_below(path, name, why) : status;
}
