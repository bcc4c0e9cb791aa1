/* Makes, hands over and removes the files of a member's backup key. */
#include "key_custody.h"

#include "base/path.h"
#include "base/tree.h"
#include "base/write_all.h"
#include "call/cmd.h"
#include "call/owner.h"
#include "call/say.h"
#include "members/rules_notes.h"

#include "tl/backup_file.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#define SECRET_START "backup-"
#define SECRET_NAME  SECRET_START "????????????????.key"

bool tl_custody_has_secret(char path[TL_PATH_MAX], const char *dir, const char *hex)
{
    char name[sizeof SECRET_NAME];

    TL_FORMAT(name, SECRET_START "%.*s.key", TL_BACKUP_FINGERPRINT, hex);
    return tl_path_join(path, TL_PATH_MAX, dir, name) && tl_file_exists(path);
}

enum tl_status tl_custody_read(char hex[TL_BACKUP_KEY_HEX], const char *dir, const char *name,
                               struct tl_why *why)
{
    struct tl_keyfile key = {0};
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (dir != nullptr && !tl_path_join(path, sizeof path, dir, name))
        return tl_path_too_long(dir, why);
    status = tl_keyfile_load_public(&key, dir != nullptr ? path : name, why);
    if (status == TL_OK)
        tl_hex(hex, tl_bytes(key.pub.b, sizeof key.pub.b));
    return status;
}

/* It works as the owner of `dir`, whose routine must read the file. */
static enum tl_status public_write(const char *dir, const char *name, const char *hex,
                                   struct tl_why *why)
{
    char text[TL_BACKUP_KEY_TEXT];
    struct tl_owner owner;
    enum tl_status status;

    if (!tl_backup_key_text(text, hex))
        return tl_why_set(why, TL_ERR_USAGE, "this is not a backup key");
    TL_PATH(path, dir, name);
    tl_owner_of(&owner, dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, why);
    tl_owner_end(&owner);
    return status;
}

/* The file has mode 0 from its first moment. */
static enum tl_status secret_write(const char *path, const char *text, struct tl_why *why)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0);
    const enum tl_status status = fd >= 0 && tl_write_all(fd, tl_bytes_str(text)) && fsync(fd) == 0
                                      ? TL_OK
                                      : tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);

    if (fd >= 0)
        (void)close(fd);
    return status;
}

/* The secret half is on disk first, so that no backup is ever made for a key that nobody has.  One
 * that a crash leaves alone is retired like any other. */
enum tl_status tl_custody_begin(const char *dir, struct tl_why *why)
{
    char text[TL_BACKUP_KEY_TEXT];
    char hex[TL_BACKUP_KEY_HEX];
    char secret[TL_PATH_MAX];
    enum tl_status status;
    TL_PATH(path, dir, TL_BACKUP_KEY_FILE);

    if (tl_file_exists(path))
        return TL_OK;
    status = tl_backup_key_new(text, hex, why);
    if (status == TL_OK && !tl_custody_has_secret(secret, dir, hex))
        status = secret_write(secret, text, why);
    tl_wipe(text, sizeof text);
    if (status == TL_OK)
        status = tl_dir_sync(dir, why);
    if (status == TL_OK)
        status = public_write(dir, TL_BACKUP_KEY_FILE, hex, why);
    return tl_why_wrap(why, status, "cannot make the key of the backups");
}

enum tl_status tl_custody_offer(const char *dir, const char *hex, struct tl_why *why)
{
    return public_write(dir, TL_BACKUP_KEY_OFFERED, hex, why);
}

/* Each step can be repeated, and the offer goes last. */
enum tl_status tl_custody_hand_over(const char *dir, const char *hex, struct tl_why *why)
{
    static const char *const settled[] = {TL_BACKUP_KEY_UNCONFIRMED, TL_BACKUP_KEY_OFFERED};
    char path[TL_PATH_MAX];
    enum tl_status status = public_write(dir, TL_BACKUP_KEY_FILE, hex, why);

    if (status == TL_OK && tl_custody_has_secret(path, dir, hex))
        status = tl_file_remove(path, why);
    for (size_t i = 0; status == TL_OK && i < TL_COUNT(settled); i++)
        status = tl_path_join(path, sizeof path, dir, settled[i]) ? tl_file_remove(path, why)
                                                                  : tl_path_too_long(dir, why);
    return status;
}

/* ---- keys that were replaced ---- */

/* In doubt it says yes, because a secret half that is removed is gone for good. */
static bool is_needed_in(const char *folder, const char *fingerprint)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE_IF_ANY (file, folder, &status, nullptr) {
        char hex[TL_BACKUP_KEY_HEX];
        char path[TL_PATH_MAX];
        struct tl_pubkey to;

        if (!tl_ends_with(file.name, ".backup"))
            continue;
        if (!tl_path_join(path, sizeof path, folder, file.name) ||
            tl_backup_check(path, &to, nullptr) != TL_OK)
            return true;
        tl_hex(hex, tl_bytes(to.b, sizeof to.b));
        if (strncmp(hex, fingerprint, TL_BACKUP_FINGERPRINT) == 0)
            return true;
    }
    return status != TL_OK;
}

void tl_custody_retire(const char *dir, const char *folder, const char *in_use)
{
    char before_rules[2][TL_PATH_MAX];
    char own[TL_BACKUP_KEY_HEX] = "";
    char path[TL_PATH_MAX];
    struct tl_why why = {0};

    if (!tl_safeguard_folder(before_rules[0], dir) || !tl_safeguard_folder(before_rules[1], folder))
        return;
    (void)!tl_custody_read(own, dir, TL_BACKUP_KEY_FILE, nullptr); /* there may be none */
    TL_EACH_FILE (file, dir, nullptr, nullptr) {
        const char *fingerprint = file.name + strlen(SECRET_START);

        if (fnmatch(SECRET_NAME, file.name, 0) != 0 ||
            strncmp(fingerprint, in_use, TL_BACKUP_FINGERPRINT) == 0 ||
            strncmp(fingerprint, own, TL_BACKUP_FINGERPRINT) == 0 ||
            is_needed_in(folder, fingerprint) || is_needed_in(before_rules[0], fingerprint) ||
            is_needed_in(before_rules[1], fingerprint))
            continue;
        if (tl_custody_has_secret(path, dir, fingerprint) && tl_file_remove(path, &why) != TL_OK)
            tl_warning("%s", why.text);
    }
}
