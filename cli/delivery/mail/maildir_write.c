/* Delivers into a Maildir. */
#include "private.h"

#include "base/mem.h"

#include "tl/file.h"

#include <time.h>

enum tl_status tl_maildir_make(const char *folder, struct tl_why *why)
{
    static const char *const parts[] = {"tmp", "new", "cur"};
    enum tl_status status = TL_OK;
    char path[TL_PATH_MAX];

    for (size_t i = 0; i < 3 && status == TL_OK; i++)
        status = tl_path_join(path, sizeof path, folder, parts[i])
                     ? tl_dir_make(path, TL_FILE_SECRET, why)
                     : tl_why_set(why, TL_ERR_LIMIT, "the path of the Maildir is too long");
    return status;
}

/* Files in a Maildir end their lines with LF. */
static enum tl_status write_draft(const char *path, const char *to, struct tl_bytes message,
                                  struct tl_why *why)
{
    struct tl_draft text = {0};
    enum tl_status status;

    tl_draft_add(&text, "Delivered-To: ");
    tl_draft_add(&text, to);
    tl_draft_add(&text, "\n");
    while (message.len > 0) {
        const struct tl_bytes line = tl_mail_line(&message);

        tl_draft_put(&text, line.ptr, line.len);
        tl_draft_add(&text, "\n");
    }
    status = tl_file_create(path, tl_bytes(text.text, text.len), TL_FILE_SECRET, why);
    tl_mem_free(text.text);
    return status;
}

void tl_maildir_deliver(const char *folder, const char *to, struct tl_bytes message,
                        struct tl_handoff *out)
{
    const long long now = (long long)time(NULL);
    char unique[2u * 12 + 1u];
    struct tl_why why;

    tl_random_hex(unique, 12);
    TL_TEXT(draft, "%s/tmp/%lld.R%s.tally", folder, now, unique);
    TL_TEXT(path, "%s/new/%lld.R%s.tally", folder, now, unique);
    *out = (struct tl_handoff){.kind = TL_HANDOFF_TAKEN};
    if (tl_maildir_make(folder, &why) != TL_OK || write_draft(draft, to, message, &why) != TL_OK)
        out->kind = TL_HANDOFF_DOWN;
    else if (tl_file_rename(draft, path, &why) != TL_OK)
        out->kind = tl_file_exists(draft) ? TL_HANDOFF_DOWN : TL_HANDOFF_UNCLEAR;
    if (out->kind != TL_HANDOFF_TAKEN)
        TL_SHORTEN(out->detail, "%.*s", (int)sizeof out->detail - 1, why.text);
}
