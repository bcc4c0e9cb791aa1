/* Fetches the complete, new files of an SFTP feed.
 *
 * feed->taken has `files`: {key of the name: {size, changed_s, seen_s, line, done}} for what the
 * server lists, `contents`: {key of the content: its day}, `ends_lines` and `file_days`. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "drop_folder/drop_folder.h"

#include <fnmatch.h>
#include <time.h>

#define FILE_MAX      (64u << 20)
#define NAMES_MAX     20000u
#define FILES_PER_RUN 200
#define DAY_S         INT64_C(86400)
#define POLL_S        900
#define REFUSED_S     21600 /* banks lock a user after a few failed sign-ins */
#define QUIET_S       60    /* between two looks at a file that is new */
#define OLD_S         600   /* an older one needs only a pause between them */
#define PAUSE_S       2
#define CONTENT_DAYS  400

struct lines {
    struct tl_buf text;
    char **at;
    size_t count;
};

struct fetch {
    struct tl_bank_feed *feed;
    struct tl_sftp sftp;
    struct lines names;
    struct lines details;
    struct tl_json *files;
    struct tl_json *contents;
    struct tl_why trouble; /* of the first file that cannot be read */
};

/* ---- looking ---- */

static enum tl_status lines_read(struct fetch *f, bool details, struct lines *out,
                                 struct tl_why *why)
{
    const enum tl_status status = tl_sftp_list(&f->sftp, details, &out->text, why);
    char *rest = NULL;
    size_t cap = 0;

    if (status != TL_OK)
        return status;
    for (char *line = strtok_r((char *)out->text.ptr, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        if (out->count == NAMES_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "it has more than %u files", NAMES_MAX);
        out->at = (char **)tl_mem_grow((void *)out->at, &cap, out->count + 1u, sizeof *out->at);
        out->at[out->count++] = line;
    }
    return TL_OK;
}

/* Servers word these lines as they like, so they are only compared.  NULL: the two lists differ. */
static const char *details_of(const struct fetch *f, size_t index)
{
    const char *name = f->names.at[index];
    const char *line = f->details.count == f->names.count ? f->details.at[index] : "";
    const size_t before = strlen(line) > strlen(name) ? strlen(line) - strlen(name) : 0;

    return before > 0 && line[before - 1u] == ' ' && strcmp(line + before, name) == 0 ? line : NULL;
}

static bool is_wanted(const struct fetch *f, const char *name)
{
    const char *pattern = tl_json_get_chars(f->feed->settings, "files");

    return strchr(name, '/') == NULL && !tl_inbox_is_temporary(name) &&
           (pattern == NULL || fnmatch(pattern, name, 0) == 0);
}

/* A folder has no other sign if its line is unknown. */
static bool is_folder(const struct fetch *f, size_t index)
{
    const char *name = f->names.at[index];
    const char *line = details_of(f, index);

    for (size_t i = 0; line == NULL && i < f->details.count; i++) {
        const char *other = f->details.at[i];

        if (other[0] == 'd' && strlen(other) > strlen(name) &&
            other[strlen(other) - strlen(name) - 1u] == ' ' &&
            strcmp(other + strlen(other) - strlen(name), name) == 0)
            return true;
    }
    return line != NULL && line[0] == 'd';
}

static bool is_same(const struct tl_json *file, const struct tl_sftp_stat *now)
{
    return file != NULL && tl_json_get_int(file, "size") == now->size &&
           tl_json_get_int(file, "changed_s") == now->changed_s;
}

/* One file that cannot be read does not keep the others from coming. */
static enum tl_status file_failed(struct fetch *f, enum tl_status status, const char *name,
                                  struct tl_why *why)
{
    char shown[60];

    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED && status != TL_ERR_LIMIT)
        return status;
    TL_SHORTEN(shown, "%s", name);
    for (char *at = shown; *at != '\0'; at++)
        if ((unsigned char)*at < ' ' || (unsigned char)*at > '~')
            *at = '?';
    if (f->trouble.text[0] == '\0')
        (void)tl_why_set(&f->trouble, status, "cannot fetch '%s': %s", shown, why->text);
    return TL_OK;
}

static enum tl_status look(struct fetch *f, size_t index, struct tl_why *why)
{
    const char *name = f->names.at[index];
    const char *details = details_of(f, index);
    char key[TL_FEED_KEY_TEXT];
    char line[TL_FEED_KEY_TEXT];
    struct tl_sftp_stat now;
    struct tl_json *file;
    enum tl_status status;

    tl_bank_feed_key(key, tl_bytes_str(name));
    tl_bank_feed_key(line, tl_bytes_str(details != NULL ? details : ""));
    file = tl_json_keep(tl_json_get(tl_json_get(f->feed->taken, "files"), key));
    tl_json_set(f->files, key, file);
    /* A folder may keep years of files, and each look is several round trips. */
    if (details != NULL && tl_json_get_bool(file, "done") && tl_json_has_str(file, "line", line) &&
        tl_json_get_int(file, "changed_s") < tl_now_s() - 2 * DAY_S)
        return TL_OK;
    status = tl_sftp_stat(&f->sftp, name, &now, why);
    if (status != TL_OK)
        return file_failed(f, status, name, why);
    if (!is_same(file, &now)) {
        file = TL_OBJECT(TL_INT("size", now.size), TL_INT("changed_s", now.changed_s),
                         TL_INT("seen_s", tl_now_s()));
        tl_json_set(f->files, key, file);
    }
    tl_json_set_str(file, "line", line);
    tl_json_set_flag(file, "done",
                     now.size == 0 ||
                         (now.changed_s >= 0 &&
                          now.changed_s / DAY_S < tl_json_get_int(f->feed->settings, "since_on")));
    return TL_OK;
}

/* ---- taking ---- */

static enum tl_status deliver(struct fetch *f, const char *name, struct tl_bytes content,
                              struct tl_why *why)
{
    const enum tl_table_end end = tl_table_end_of(content);
    const bool is_cut =
        end == TL_END_CUT || (end == TL_END_OPEN && tl_json_get_bool(f->feed->taken, "ends_lines"));
    char key[TL_FEED_KEY_TEXT];
    enum tl_status status = TL_OK;

    tl_bank_feed_key(key, content);
    if (tl_json_get(f->contents, key) == NULL)
        status =
            tl_bank_feed_deliver(f->feed, name, content,
                                 is_cut ? "its last row seems cut off; the feed fetches the file "
                                          "again when the bank completes it\n"
                                        : NULL,
                                 why);
    if (status == TL_OK)
        tl_json_set_int(f->contents, key, tl_today());
    tl_json_set_flag(f->feed->taken, "ends_lines", end == TL_END_LINE);
    return status;
}

/* It looks again before and after reading.  Some banks remove a file once it is read. */
static enum tl_status take(struct fetch *f, const char *name, struct tl_json *file,
                           struct tl_why *why)
{
    struct tl_buf content = {0};
    struct tl_sftp_stat now;
    enum tl_status status = tl_sftp_stat(&f->sftp, name, &now, why);
    bool whole = status == TL_OK && is_same(file, &now);

    if (whole && now.size > (int64_t)FILE_MAX)
        status = tl_why_set(why, TL_ERR_LIMIT, "it is larger than %u MiB", FILE_MAX >> 20);
    else if (whole)
        status = tl_sftp_get(&f->sftp, name, FILE_MAX, &content, why);
    whole = whole && status == TL_OK && (int64_t)content.len == now.size &&
            (tl_sftp_stat(&f->sftp, name, &now, why) != TL_OK || is_same(file, &now));
    if (whole) {
        status = deliver(f, name, tl_buf_bytes(&content), why);
        tl_json_set_bool(file, "done", status == TL_OK);
    } else {
        f->feed->waiting += status == TL_OK;
        status = file_failed(f, status, name, why);
    }
    tl_mem_free(content.ptr);
    return status;
}

struct due {
    const char *name;
    struct tl_json *file;
};

TL_ORDER(by_age, struct due,
         TL_COMPARE(tl_json_get_int(a->file, "changed_s"), tl_json_get_int(b->file, "changed_s")),
         TL_ASC(name));

static enum tl_status all_take(struct fetch *f, struct tl_why *why)
{
    struct due *due = tl_mem_new(f->names.count + 1u, sizeof *due);
    enum tl_status status = TL_OK;
    size_t count = 0;

    for (size_t i = 0; i < f->names.count; i++) {
        char key[TL_FEED_KEY_TEXT];
        const struct tl_json *file;
        int64_t changed_s;

        tl_bank_feed_key(key, tl_bytes_str(f->names.at[i]));
        file = tl_json_get(f->files, key);
        changed_s = tl_json_get_int(file, "changed_s");
        if (file == NULL || tl_json_get_bool(file, "done"))
            continue;
        if (llabs(tl_now_s() - tl_json_get_int(file, "seen_s")) >= QUIET_S ||
            (changed_s >= 0 && tl_now_s() - changed_s >= OLD_S))
            due[count++] = (struct due){f->names.at[i], tl_json_keep(file)};
        else
            f->feed->waiting++;
    }
    TL_SORT(due, count, by_age);
    if (count > 0)
        (void)nanosleep(&(struct timespec){.tv_sec = PAUSE_S}, NULL);
    for (size_t i = 0; i < count; i++) {
        if (status == TL_OK && f->feed->delivered < FILES_PER_RUN)
            status = take(f, due[i].name, due[i].file, why);
        else
            f->feed->waiting++;
        tl_json_free(due[i].file);
    }
    tl_mem_free(due);
    return status;
}

/* ---- the whole ---- */

static enum tl_status folder_read(struct fetch *f, struct tl_why *why)
{
    enum tl_status status = lines_read(f, false, &f->names, why);

    if (status == TL_OK)
        status = lines_read(f, true, &f->details, why);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED || status == TL_ERR_LIMIT) {
        f->feed->advice = "ask the bank about the folder, or connect again with the right one";
        return tl_why_wrap(why, status, "cannot list the folder");
    }
    for (size_t i = 0; i < f->names.count && status == TL_OK; i++)
        if (is_wanted(f, f->names.at[i]) && !is_folder(f, i))
            status = look(f, i, why);
    if (status != TL_OK)
        return status;
    tl_json_set(f->feed->taken, "files", tl_json_keep(f->files));
    status = all_take(f, why);
    if (status != TL_OK)
        return status;
    if (f->trouble.text[0] == '\0')
        return tl_bank_files_check(f->feed, f->files, why);
    f->feed->advice = "ask the bank about it, or connect again with a pattern that leaves it out";
    return tl_why_set(why, TL_ERR_DENIED, "%s", f->trouble.text);
}

enum tl_status tl_sftp_feed_read(struct tl_bank_feed *feed, struct tl_why *why)
{
    struct fetch f = {.feed = feed,
                      .sftp = tl_sftp_of(feed->settings),
                      .files = tl_json_object(),
                      .contents = tl_json_object()};
    enum tl_status status;

    if (tl_json_get_bool(feed->taken, "again"))
        tl_json_set(feed->taken, "files", tl_json_object());
    else
        TL_EACH_MEMBER (member, tl_json_get(feed->taken, "contents")) {
            int64_t day = 0;

            if (tl_json_number(member.value, &day) && day > tl_today() - CONTENT_DAYS)
                tl_json_set_int(f.contents, member.key, day);
        }
    tl_json_set_bool(feed->taken, "again", false);
    tl_json_set(feed->taken, "contents", f.contents);
    status = folder_read(&f, why);
    if (status == TL_ERR_CONFLICT)
        feed->advice = "ask the bank whether it changed its key, and only then connect again with "
                       "the new fingerprint";
    if (status == TL_ERR_REFUSED)
        feed->advice = "ask the bank to restore the access, and connect again";
    feed->pause_s = status == TL_ERR_REFUSED ? REFUSED_S : feed->waiting > 0 ? QUIET_S : POLL_S;
    tl_sftp_close(&f.sftp);
    tl_json_free(f.files);
    tl_mem_free(f.names.text.ptr);
    tl_mem_free((void *)f.names.at);
    tl_mem_free(f.details.text.ptr);
    tl_mem_free((void *)f.details.at);
    return status;
}
