/* Keeps the tokens and the unfinished sign-in in files, or with the app's keeper. */
#include "parts.h"

#include "tl/file.h"

#include "base/mem.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#define FILE_BYTES_MAX (256u << 10)

static enum tl_status path_of(char out[TL_PATH_MAX], const struct tl_oauth_app *app,
                              const char *file, struct tl_why *why)
{
    if (snprintf(out, TL_PATH_MAX, "%s%s", app->store, file) >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the sign-in's file is too long");
    return TL_OK;
}

static enum tl_status file_load(const struct tl_oauth_app *app, const char *file,
                                struct tl_json **out, struct tl_why *why)
{
    struct tl_file_bytes bytes = {NULL, 0};
    char path[TL_PATH_MAX];
    enum tl_status status = path_of(path, app, file, why);

    if (status == TL_OK)
        status = tl_file_read_secret(path, FILE_BYTES_MAX, &bytes, why);
    if (status != TL_OK)
        return status == TL_ERR_NOT_FOUND ? TL_OK : status;
    *out = tl_json_try(tl_bytes(bytes.text, bytes.len));
    tl_file_bytes_free(&bytes);
    return TL_OK;
}

static enum tl_status file_save(const struct tl_oauth_app *app, const char *file,
                                const struct tl_json *content, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = path_of(path, app, file, why);
    char *text;

    if (status != TL_OK || content == NULL)
        return status == TL_OK ? tl_file_remove(path, why) : status;
    text = tl_json_dump(content);
    status = tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, why);
    tl_mem_free_secret(text);
    return status;
}

enum tl_status tl_oauth_load(const struct tl_oauth_app *app, const char *file, struct tl_json **out,
                             struct tl_why *why)
{
    const struct tl_oauth_keeper *keeper = app->keeper;
    enum tl_status status;

    *out = NULL;
    status = keeper != NULL ? keeper->load(keeper->host, file, out, why)
                            : file_load(app, file, out, why);
    if (!tl_json_has_str(*out, "token_url", app->token_url) ||
        !tl_json_has_str(*out, "client_id", app->client_id)) {
        tl_json_free(*out);
        *out = NULL;
    }
    return status;
}

enum tl_status tl_oauth_save(const struct tl_oauth_app *app, const char *file,
                             struct tl_json *content, struct tl_why *why)
{
    const struct tl_oauth_keeper *keeper = app->keeper;

    if (content != NULL) {
        tl_json_set_str(content, "token_url", app->token_url);
        tl_json_set_str(content, "client_id", app->client_id);
    }
    return keeper != NULL ? keeper->save(keeper->host, file, content, why)
                          : file_save(app, file, content, why);
}

/* The tokens' own file cannot carry the lock, because each write replaces it. */
enum tl_status tl_oauth_lock(const struct tl_oauth_app *app, int *fd, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = path_of(path, app, ".lock", why);

    if (status != TL_OK)
        return status;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (*fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", path);
    while (status == TL_OK && flock(*fd, LOCK_EX) != 0)
        if (errno != EINTR)
            status = tl_why_errno(why, TL_ERR_IO, "cannot lock '%s'", path);
    if (status != TL_OK)
        (void)close(*fd);
    return status;
}
