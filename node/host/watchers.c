/* watchers.txt: keys that only watch this member's node. */
#include "tl/watchers.h"

#include "tl/entry.h"
#include "tl/file.h"
#include "tl/keyfile.h"
#include "tl/memberdir.h"

#include "text_lines.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#define TITLE      "tallystick watchers v1"
#define MS_PER_DAY UINT64_C(86400000)
#define LINE_MAX_  256u

static const char *const words[] = {"read",   "submit", "calendar", "policy", "operate",
                                    "govern", "vault",  "audit",    "keys",   "evidence",
                                    "portal", "health", "readers"};
const struct tl_names tl_grant_words = {words, sizeof words / sizeof words[0]};
static_assert((1u << sizeof words / sizeof words[0]) - 1u ==
                  (TL_RIGHTS_SIGNED | TL_RIGHTS_WATCHING),
              "every right has a word");

const struct tl_watcher *tl_watchers_find(const struct tl_watchers *watchers,
                                          const struct tl_pubkey *key)
{
    for (uint32_t i = 0; i < watchers->count; i++) {
        if (memcmp(watchers->at[i].key.b, key->b, sizeof key->b) == 0)
            return &watchers->at[i];
    }
    return NULL;
}

/* ---- reading ---- */

static bool read_line(char *line, struct tl_watcher *out)
{
    char *rights = strchr(line, ' ');
    char *hex = rights == NULL ? NULL : strchr(rights + 1, ' ');
    char *until = hex == NULL ? NULL : strchr(hex + 1, ' ');

    if (hex == NULL)
        return false;
    *rights++ = *hex++ = '\0';
    if (until != NULL)
        *until++ = '\0';
    *out = (struct tl_watcher){0};
    (void)snprintf(out->name, sizeof out->name, "%s", line);
    return tl_key_word_ok(line) && tl_words_parse(&tl_grant_words, rights, &out->rights) &&
           (out->rights & TL_RIGHTS_WATCHING) != 0 &&
           tl_unhex(out->key.b, sizeof out->key.b, hex) && tl_pubkey_valid(&out->key) &&
           (until == NULL || tl_key_expiry_parse(until, &out->expires_ms));
}

static enum tl_status read_all(struct tl_watchers *out, char *at, const char *path,
                               struct tl_why *why)
{
    const char *title = tl_text_line(&at);
    char *line;

    if (title == NULL || strcmp(title, TITLE) != 0)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" does not begin with \"" TITLE "\"", path);
    while ((line = tl_text_field(&at, "watcher")) != NULL) {
        if (out->count == TL_WATCHERS_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "\"%s\" has more than %u keys", path,
                              TL_WATCHERS_MAX);
        if (!read_line(line, &out->at[out->count++]))
            return tl_why_set(why, TL_ERR_ENCODING,
                              "\"%s\": line %u must be: watcher NAME RIGHTS KEY [UNTIL]", path,
                              out->count + 1);
    }
    return at[0] == '\0' ? TL_OK
                         : tl_why_set(why, TL_ERR_ENCODING, "\"%s\": line %u is not recognized",
                                      path, out->count + 2);
}

enum tl_status tl_watchers_read(struct tl_watchers *out, const char *dir, struct tl_why *why)
{
    struct tl_file_bytes bytes;
    char path[TL_PATH_MAX];
    enum tl_status st;

    out->count = 0;
    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_WATCHERS))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    if (!tl_file_exists(path))
        return TL_OK;
    st = tl_file_read(path, (TL_WATCHERS_MAX + 1u) * LINE_MAX_, &bytes, why);
    if (st != TL_OK)
        return st;
    st = read_all(out, bytes.text, path, why);
    tl_file_bytes_free(&bytes);
    if (st != TL_OK)
        out->count = 0;
    return st;
}

enum tl_status tl_watchers_follow(struct tl_watchers *watchers, const char *dir, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct stat info = {0}; /* there is none */
    uint64_t seen[3];

    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_WATCHERS))
        return TL_OK;
    (void)stat(path, &info);
    seen[0] = (uint64_t)info.st_ino;
    seen[1] = (uint64_t)info.st_mtim.tv_sec * 1000000000u + (uint64_t)info.st_mtim.tv_nsec;
    seen[2] = (uint64_t)info.st_size;
    if (memcmp(seen, watchers->seen, sizeof seen) == 0)
        return TL_OK;
    memcpy(watchers->seen, seen, sizeof seen);
    return tl_watchers_read(watchers, dir, why);
}

/* ---- writing ---- */

static enum tl_status write_all(const struct tl_watchers *watchers, const char *dir,
                                struct tl_why *why)
{
    char text[(TL_WATCHERS_MAX + 1u) * LINE_MAX_] = TITLE "\n";
    char path[TL_PATH_MAX];
    size_t len = strlen(text);

    for (uint32_t i = 0; i < watchers->count; i++) {
        const struct tl_watcher *w = &watchers->at[i];
        char rights[96];
        char hex[2 * TL_PUBKEY_BYTES + 1];
        char until[12] = "";

        tl_words_print(&tl_grant_words, w->rights, rights, sizeof rights);
        tl_hex(hex, tl_bytes(w->key.b, sizeof w->key.b));
        if (w->expires_ms != 0) {
            until[0] = ' ';
            tl_date_text(until + 1, (int32_t)(w->expires_ms / MS_PER_DAY));
        }
        len += (size_t)snprintf(text + len, sizeof text - len, "watcher %s %s %s%s\n", w->name,
                                rights, hex, until);
    }
    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_WATCHERS))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    return tl_file_write(path, tl_bytes(text, len), TL_FILE_PUBLIC, why);
}

enum tl_status tl_watchers_put(const char *dir, const struct tl_watcher *watcher,
                               struct tl_why *why)
{
    struct tl_watchers all = {.count = 0};
    enum tl_status st = tl_watchers_read(&all, dir, why);
    uint32_t i = 0;

    if (st != TL_OK)
        return st;
    while (i < all.count && memcmp(all.at[i].key.b, watcher->key.b, sizeof watcher->key.b) != 0)
        i++;
    if (watcher->rights == 0 && i == all.count)
        return TL_ERR_NOT_FOUND;
    if (i == TL_WATCHERS_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "this node already has %u watcher keys; revoke one",
                          TL_WATCHERS_MAX);
    if (watcher->rights == 0)
        all.at[i] = all.at[--all.count];
    else
        all.at[i] = *watcher;
    all.count += i == all.count && watcher->rights != 0;
    return write_all(&all, dir, why);
}
