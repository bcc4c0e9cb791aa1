/* Reads a Maildir.  What was taken moves to the subfolder "Recorded" with its flags, so that a
 * reading lists only new mail, whatever staff have opened. */
#include "maildir.h"

#include "base/mem.h"
#include "incoming.h"
#include "server.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define LONG_PATH (TL_PATH_MAX + 300u)

struct reader {
    const struct tl_email_settings *settings;
    const struct tl_inbound_taker *taker;
    const char *folder;
    char recorded[TL_PATH_MAX];
    uint8_t *bytes;
    enum tl_status unread; /* the failure of a file that could not be read */
    struct tl_why unread_why;
};

/* False: errno has the cause. */
static bool load(struct reader *reader, const char *path, struct tl_bytes *out)
{
    FILE *file = fopen(path, "rbe");
    bool whole;

    if (file == NULL)
        return false;
    *out = tl_bytes(reader->bytes, fread(reader->bytes, 1, TL_EMAIL_BYTES_MAX + 1u, file));
    whole = ferror(file) == 0;
    return fclose(file) == 0 && whole;
}

/* A move that a crash undoes does no harm, because the message keeps its key. */
static enum tl_status move(const struct reader *reader, const char *path, const char *part,
                           const char *name, struct tl_why *why)
{
    char target[LONG_PATH];

    (void)snprintf(target, sizeof target, "%s/%s/%s", reader->recorded, part, name);
    for (unsigned copy = 2; tl_file_exists(target); copy++)
        (void)snprintf(target, sizeof target, "%s/%s/%u-%s", reader->recorded, part, copy, name);
    if (rename(path, target) == 0 || errno == ENOENT)
        return TL_OK;
    return tl_why_errno(why, TL_ERR_IO, "cannot move an email to '%s'", reader->recorded);
}

static enum tl_status read_file(struct reader *reader, const char *part, const char *name,
                                struct tl_why *why)
{
    char path[LONG_PATH];
    struct stat about;
    struct tl_bytes raw;
    enum tl_status status;
    bool found;

    (void)snprintf(path, sizeof path, "%s/%s/%s", reader->folder, part, name);
    found = stat(path, &about) == 0;
    if (found && !S_ISREG(about.st_mode))
        return TL_OK;
    if (!found || !load(reader, path, &raw)) {
        /* If a mail program has just renamed it, the next reading finds it. */
        if (errno != ENOENT)
            reader->unread = tl_why_errno(&reader->unread_why, TL_ERR_IO, "cannot read '%s'", path);
        return TL_OK;
    }
    status = tl_email_take(reader->settings, raw, about.st_mtime, false, reader->taker, why);
    return status == TL_OK ? move(reader, path, part, name, why) : status;
}

static enum tl_status read_part(struct reader *reader, const char *part, struct tl_why *why)
{
    char path[LONG_PATH];
    struct dirent **entries;
    enum tl_status status;
    int count;

    (void)snprintf(path, sizeof path, "%s/%s", reader->folder, part);
    count = scandir(path, &entries, NULL, alphasort);
    if (count < 0)
        return errno == ENOENT && strcmp(part, "cur") == 0
                   ? TL_OK
                   : tl_why_errno(why, TL_ERR_IO, "cannot read the mailbox '%s'", path);
    status = tl_maildir_make(reader->recorded, why);
    for (int i = 0; i < count; i++) {
        if (status == TL_OK && entries[i]->d_name[0] != '.')
            status = read_file(reader, part, entries[i]->d_name, why);
        free(entries[i]);
    }
    free((void *)entries);
    return status;
}

enum tl_status tl_maildir_read(const struct tl_email_settings *settings,
                               const struct tl_inbound_taker *taker, struct tl_why *why)
{
    struct reader reader = {
        .settings = settings, .taker = taker, .folder = tl_maildir_of(settings->mailbox)};
    enum tl_status status;

    if (!tl_path_join(reader.recorded, sizeof reader.recorded, reader.folder, ".Recorded"))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the mailbox is too long");
    reader.bytes = tl_mem_reserve(TL_EMAIL_BYTES_MAX + 1u);
    status = read_part(&reader, "new", why);
    if (status == TL_OK)
        status = read_part(&reader, "cur", why);
    tl_mem_release(reader.bytes, TL_EMAIL_BYTES_MAX + 1u);
    if (status == TL_OK && reader.unread != TL_OK)
        return tl_why_set(why, reader.unread, "%s", reader.unread_why.text);
    return status;
}
