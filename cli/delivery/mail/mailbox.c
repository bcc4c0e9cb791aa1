/* Reads the mailbox by the protocol that its address names. */

#include "base/mem.h"
#include "private.h"
#include "server.h"

enum tl_status tl_mailbox_read(const struct tl_email_settings *settings,
                               const struct tl_mailbox_keeper *keeper,
                               struct tl_mailbox_folders *folders, struct tl_why *why)
{
    struct tl_mailbox_visit visit = {.settings = settings, .keeper = keeper, .folders = folders};
    enum tl_status status;

    folders->text[0] = '\0';
    if (settings->mailbox == NULL)
        return TL_OK;
    visit.bytes = tl_mem_reserve(TL_EMAIL_BYTES_MAX + 1u);
    status = tl_maildir_of(settings->mailbox) != NULL ? tl_maildir_read(&visit, why)
                                                      : tl_imap_read(&visit, why);
    tl_mem_release(visit.bytes, TL_EMAIL_BYTES_MAX + 1u);
    if (status == TL_OK && visit.trouble != TL_OK)
        return tl_why_set(why, visit.trouble, "%s", visit.trouble_why.text);
    return status;
}
