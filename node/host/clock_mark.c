/* The file DIR/clock-mark.  See tl/clock_mark.h. */
#include "tl/clock_mark.h"

#include "tl/memberdir.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS_MAX 18u

static enum tl_status path_of(char path[TL_PATH_MAX], const char *dir, struct tl_why *why)
{
    if (tl_memberdir_path(path, TL_PATH_MAX, dir, TL_MEMBERDIR_CLOCK_MARK))
        return TL_OK;
    return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
}

enum tl_status tl_clock_mark_read(const char *dir, uint64_t *time_ms, struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    char path[TL_PATH_MAX];
    size_t digits;
    enum tl_status status = path_of(path, dir, why);

    *time_ms = 0;
    if (status != TL_OK || !tl_file_exists(path))
        return status;
    status = tl_file_read(path, 64, &file, why);
    if (status != TL_OK)
        return status;
    digits = strspn(file.text, "0123456789");
    if (digits == 0 || digits > DIGITS_MAX || strcmp(file.text + digits, "\n") != 0)
        status = tl_why_set(why, TL_ERR_CORRUPT,
                            "\"%s\" does not contain a valid time; check the machine's clock, then "
                            "run: tally clock accept '%s'",
                            path, dir);
    else
        *time_ms = strtoull(file.text, NULL, 10);
    tl_file_bytes_free(&file);
    return status;
}

enum tl_status tl_clock_mark_write(const char *dir, uint64_t time_ms, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char text[32];
    const enum tl_status status = path_of(path, dir, why);

    (void)snprintf(text, sizeof text, "%llu\n", (unsigned long long)time_ms);
    return status == TL_OK ? tl_file_write(path, tl_bytes_str(text), TL_FILE_PUBLIC, why) : status;
}
