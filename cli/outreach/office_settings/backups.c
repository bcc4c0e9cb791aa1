/* Key files in memory, in the form of tl/keyfile.h, and the routine's backup for download. */
#include "backups.h"

#include "checks.h"

#include "records/backup_state.h"
#include "records/items.h"
#include "records/routine.h"
#include "workspace/inside.h"

#include "tl/vault_box.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD(kind)    "tallystick " kind " key v1\nrole backup\nmember any\nname backup\npublic %s\n"
#define KEY_BYTES_MAX 1024u

enum tl_status tl_backup_key_new(char text[TL_BACKUP_KEY_TEXT], char hex[TL_BACKUP_KEY_HEX],
                                 struct tl_why *why)
{
    struct tl_keyfile key;
    char seed[2u * TL_SEED_BYTES + 1u];
    const enum tl_status status = tl_keyfile_generate(&key, TL_KEY_BACKUP, "any", "backup", why);

    tl_hex(hex, tl_bytes(key.pub.b, sizeof key.pub.b));
    tl_hex(seed, tl_bytes(key.sec.b, TL_SEED_BYTES));
    TL_FORMAT_INTO(text, TL_BACKUP_KEY_TEXT, HEAD("secret") "seed %s\n", hex, seed);
    tl_wipe(seed, sizeof seed);
    tl_keyfile_wipe(&key);
    return status;
}

static bool line_read(const char *text, const char *start, uint8_t *out, size_t len)
{
    const char *at = strstr(text, start);
    char hex[2u * TL_SEED_BYTES + 2u];
    bool read;

    if (at == NULL)
        return false;
    at += strlen(start);
    TL_FORMAT(hex, "%.*s", (int)strcspn(at, "\n"), at);
    read = strlen(hex) == 2u * len && tl_unhex(out, len, hex);
    tl_wipe(hex, sizeof hex);
    return read;
}

/* Backups for a damaged secret key could never be opened. */
static bool seed_fits(const char *text, const struct tl_pubkey *stated)
{
    uint8_t seed[TL_SEED_BYTES];
    struct tl_keyfile key = {.role = TL_KEY_BACKUP};
    const bool read = line_read(text, "\nseed ", seed, sizeof seed);

    if (read)
        tl_vault_keypair(&key.pub, &key.sec, seed);
    tl_wipe(seed, sizeof seed);
    tl_keyfile_wipe(&key);
    return read && memcmp(key.pub.b, stated->b, sizeof stated->b) == 0;
}

enum tl_status tl_backup_key_public(struct tl_bytes file, char hex[TL_BACKUP_KEY_HEX],
                                    struct tl_why *why)
{
    char text[KEY_BYTES_MAX] = "";
    struct tl_pubkey key;
    bool sound;

    if (file.len > 0 && file.len < sizeof text)
        memcpy(text, file.ptr, file.len);
    sound = strstr(text, " key v1\nrole backup\n") != NULL &&
            line_read(text, "\npublic ", key.b, sizeof key.b) &&
            strstr(text, "tallystick secret ") == text && seed_fits(text, &key);
    tl_wipe(text, sizeof text);
    if (!sound)
        return tl_why_field(why, TL_ERR_USAGE, "key",
                            "this is not a backup key; choose the secret key's file, unchanged");
    tl_hex(hex, tl_bytes(key.b, sizeof key.b));
    return TL_OK;
}

bool tl_backup_key_text(char text[TL_BACKUP_KEY_TEXT], const char *hex)
{
    struct tl_pubkey key;

    if (strlen(hex) != TL_BACKUP_KEY_HEX - 1u || !tl_unhex(key.b, sizeof key.b, hex))
        return false;
    TL_FORMAT_INTO(text, TL_BACKUP_KEY_TEXT, HEAD("public"), hex);
    return true;
}

/* ---- what there is ---- */

enum tl_status tl_backups_show(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_routine_job job;
    struct tl_backup_state state;
    struct tl_json *shown;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    state = tl_backup_state_read(records);
    shown =
        TL_OBJECT(TL_BOOL("on", state.keep > 0), TL_BOOL("key_on_machine", state.key_on_machine),
                  TL_BOOL("key_offered", state.key_offered));
    tl_json_set_given(shown, "risk", tl_backup_risk_of(state).loss);
    tl_routine_job_read(records, TL_ROUTINE_BACKUP, &job);
    if (job.state != TL_ROUTINE_OK)
        tl_json_set_str(shown, "trouble", job.text);
    else if (job.period != 0)
        tl_json_set_int(shown, "made_s", job.at_s);
    tl_routine_job_read(records, TL_ROUTINE_HANDOUT, &job);
    tl_json_set_filled(shown, "handout", job.text);
    return tl_settings_result(records, shown, out, why);
}

static enum tl_status item_write(struct tl_workspace *ws, FILE *to, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK || (tl_item_get_file(records, TL_BACKUP_HANDOUT_ITEM, to)))
        return status;
    status = tl_db_status(records->db, why);
    return status == TL_OK ? tl_why_set(why, TL_ERR_NOT_FOUND, "no backup is ready for download")
                           : status;
}

/* The portal can write to that folder, so a link is not followed. */
enum tl_status tl_backup_handout_write(struct tl_workspace *ws, FILE *to, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char piece[16384];
    struct stat info;
    ssize_t got = -1;
    const int fd = ws->place.folder[0] != '\0' &&
                           tl_path_join(path, sizeof path, ws->place.folder, TL_BACKUP_HANDOUT)
                       ? open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
                       : -1;

    if (fd < 0)
        return item_write(ws, to, why);
    if (fstat(fd, &info) == 0 && S_ISREG(info.st_mode) &&
        (uint64_t)info.st_size <= TL_BACKUP_HANDOUT_BYTES)
        do
            got = read(fd, piece, sizeof piece);
        while (got > 0 && fwrite(piece, 1, (size_t)got, to) == (size_t)got);
    (void)close(fd);
    return got == 0 ? TL_OK : tl_why_set(why, TL_ERR_IO, "cannot read the backup; make another");
}
