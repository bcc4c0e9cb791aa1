/* The key of backups, a backup now, and its download. */
#include "private.h"

#include "office_settings/backups.h"

#include "tl/security.h"

#define HERE "/settings/backups"

/* Nothing is stored: the key counts only once the person shows that they have kept the file. */
void tl_backup_key_post(struct tl_page *page)
{
    char text[TL_BACKUP_KEY_TEXT];
    char hex[TL_BACKUP_KEY_HEX];
    struct tl_why why = {0};
    const enum tl_status status = tl_backup_key_new(text, hex, &why);

    if (status == TL_OK)
        (void)fputs(text, tl_page_file(page, "application/octet-stream", "backup.key"));
    else
        (void)tl_page_fail(page, status, &why);
    tl_wipe(text, sizeof text);
}

void tl_backup_start_post(struct tl_page *page)
{
    struct tl_upload upload = {.name = NULL};
    char key[TL_BACKUP_KEY_HEX];
    struct tl_why why = {0};
    enum tl_status status = tl_backup_key_public(
        tl_page_upload(page, "key", &upload) ? upload.bytes : TL_BYTES_NONE, key, &why);

    if (status == TL_OK)
        status = tl_security_record(page->ws, "backup_key_given", key, &why);
    if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK && tl_task_tell(page, "backup-key", key, "The file is a whole key."))
        tl_page_go(page, HERE);
    else
        tl_declared_show(page, "backups");
}

void tl_backup_now_post(struct tl_page *page)
{
    if (tl_task_tell(page, "backup", "", "The backup is made."))
        tl_page_go(page, HERE);
    else
        tl_declared_show(page, "backups");
}

static void download(struct tl_page *page)
{
    struct tl_json *shown = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_backups_show(page->ws, &shown, &why);
    const char *name = tl_json_get_chars(shown, "handout");

    tl_page_saw(page, NULL);
    if (status == TL_OK && name == NULL)
        status = TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        status = tl_backup_handout_write(
            page->ws, tl_page_file(page, "application/octet-stream", name), &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    tl_json_free(shown);
}

void tl_backups_page(struct tl_page *page)
{
    if (tl_page_value(page, "download") != NULL)
        download(page);
    else
        tl_declared_show(page, "backups");
}
