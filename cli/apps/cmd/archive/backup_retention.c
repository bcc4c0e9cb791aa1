/* Names, labels and retention of backups.  See backup_retention.h. */
#include "backup_retention.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/tree.h"

#include <limits.h>
#include <sys/stat.h>

#define ENDING    ".backup"
#define NAMES_MAX 100000u /* tried before giving up */
/* Only a damaged label is that high, and counting on from it could wrap around. */
#define SEQUENCE_MAX (UINT64_MAX / 2u)

static enum tl_status fits(int len, const char *path, struct tl_why *why)
{
    return len > 0 && len < (int)TL_PATH_MAX
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
}

/* ---- whose file it is ---- */

enum origin { OURS, FOREIGN, UNKNOWN, NO_BACKUP };

static enum origin origin_of(const struct tl_backup_target *t, const char *path, uint64_t *sequence)
{
    struct tl_backup_label label;
    bool labeled;

    if (tl_backup_label_read(path, &label, &labeled, NULL) == TL_ERR_ENCODING)
        return NO_BACKUP;
    if (!labeled || label.sequence > SEQUENCE_MAX)
        return UNKNOWN;
    *sequence = label.sequence;
    return tl_hash_eq(&label.ledger, &t->label.ledger) &&
                   tl_hash_eq(&label.member, &t->label.member)
               ? OURS
               : FOREIGN;
}

static bool is_generated(const char *name, const char *member)
{
    const size_t len = strlen(member);

    if (strncmp(name, member, len) != 0)
        return false;
    name += len;
    for (const char *shape = "-dddd-dd-ddTddddZ"; *shape != '\0'; shape++, name++)
        if (*shape == 'd' ? *name < '0' || *name > '9' : *name != *shape)
            return false;
    if (*name == '_')
        name += 1 + strspn(name + 1, "0123456789");
    return strcmp(name, ENDING) == 0;
}

/* ---- the member's backups in a directory ---- */

struct found {
    uint64_t sequence;
    char name[NAME_MAX + 1];
};

struct old_backup_lister {
    struct found *item; /* newest first */
    size_t count;
    size_t cap;
    uint32_t unknown;
};

TL_ORDER(newest_first, struct found, TL_DESC(sequence), TL_ASC(name));

static void list_one(struct old_backup_lister *l, const struct tl_backup_target *t,
                     const char *name)
{
    char path[TL_PATH_MAX];
    struct found found = {0};
    struct stat info;
    enum origin origin;

    if (!is_generated(name, t->member) || !tl_path_join(path, sizeof path, t->dir, name) ||
        lstat(path, &info) != 0 || !S_ISREG(info.st_mode))
        return;
    origin = origin_of(t, path, &found.sequence);
    l->unknown += origin == UNKNOWN || origin == NO_BACKUP;
    if (origin != OURS)
        return;
    TL_COPY(found.name, name);
    TL_APPEND(l->item, l->count, l->cap, found);
}

static enum tl_status list(struct old_backup_lister *l, const struct tl_backup_target *t,
                           struct tl_why *why)
{
    enum tl_status status = TL_OK;

    *l = (struct old_backup_lister){0};
    TL_EACH_FILE (file, t->dir, &status, why)
        list_one(l, t, file.name);
    TL_SORT(l->item, l->count, newest_first);
    return status;
}

/* ---- a target that is a file ---- */

enum occupant { NONE, REPLACEABLE, TO_KEEP };

/* An empty file is what mktemp leaves. */
static enum tl_status occupant_of(const struct tl_backup_target *t, enum occupant *out,
                                  struct tl_why *why)
{
    enum origin origin = NO_BACKUP;
    struct stat info;
    uint64_t sequence;

    *out = NONE;
    if (lstat(t->path, &info) != 0)
        return TL_OK;
    if (stat(t->path, &info) == 0 && S_ISREG(info.st_mode))
        origin = info.st_size == 0 ? OURS : origin_of(t, t->path, &sequence);
    if (origin == FOREIGN || origin == NO_BACKUP)
        return tl_why_set(
            why, TL_ERR_CONFLICT, "\"%s\" exists and is %s; give another name", t->path,
            origin == FOREIGN ? "a backup of another ledger or member" : "not a backup");
    *out = origin == OURS && (!t->incomplete || info.st_size == 0) ? REPLACEABLE : TO_KEEP;
    return TL_OK;
}

static enum tl_status init_file(struct tl_backup_target *t, struct tl_why *why)
{
    const char *slash = strrchr(t->given, '/');
    enum occupant occupant;
    const enum tl_status status =
        fits(snprintf(t->path, sizeof t->path, "%s", t->given), t->given, why);

    if (slash != NULL)
        TL_FORMAT(t->dir, "%.*s", (int)(slash - t->given + 1), t->given);
    return status == TL_OK ? occupant_of(t, &occupant, why) : status;
}

static enum tl_status move_aside(struct tl_backup_target *t, struct tl_why *why)
{
    struct stat info;

    for (unsigned n = 1; n <= NAMES_MAX; n++) {
        const enum tl_status status =
            fits(snprintf(t->aside, sizeof t->aside, "%s.%u", t->path, n), t->path, why);

        if (status != TL_OK)
            return status;
        if (lstat(t->aside, &info) != 0)
            return tl_file_rename(t->path, t->aside, why);
    }
    return tl_why_set(why, TL_ERR_LIMIT, "there are too many files beside \"%s\"", t->path);
}

/* Looks again: writing took time. */
static enum tl_status publish_file(struct tl_backup_target *t, struct tl_backup_writer *writer,
                                   struct tl_why *why)
{
    enum occupant occupant;
    enum tl_status status = occupant_of(t, &occupant, why);

    if (status == TL_OK && occupant == TO_KEEP)
        status = move_aside(t, why);
    return status == TL_OK ? tl_backup_publish(writer, t->path, occupant == REPLACEABLE, why)
                           : status;
}

/* ---- a target that is a directory ---- */

static enum tl_status init_dir(struct tl_backup_target *t, uint64_t now_ms, struct tl_why *why)
{
    char when[TL_MOMENT_TEXT];
    struct old_backup_lister l;
    enum tl_status status;

    tl_moment_text(when, (int64_t)(now_ms / 1000u), 0);
    TL_TEXT(name, "%s-%.13s%.2sZ" ENDING, t->member, when, when + 14);
    if (!tl_path_join(t->path, sizeof t->path, t->given, name))
        return fits(0, t->given, why);
    TL_COPY(t->dir, t->given);
    status = list(&l, t, why);
    if (l.count > 0 && l.item[0].sequence >= t->label.sequence)
        t->label.sequence = l.item[0].sequence + 1u;
    tl_mem_free(l.item);
    return status;
}

/* The highest number among this minute's backups, 1 if none has one.  --keep frees the low
 * numbers, and people take the highest for the newest. */
static unsigned last_number(const char *path, size_t stem)
{
    TL_EMPTY_TEXT(other);
    struct stat info;
    unsigned n = 1000; /* more than fit into a minute */

    for (; n > 1; n--) {
        tl_text_set(&other, "%.*s_%u" ENDING, (int)stem, path, n);
        if (lstat(other, &info) == 0)
            break;
    }
    return n;
}

static enum tl_status publish_in_dir(struct tl_backup_target *t, struct tl_backup_writer *writer,
                                     struct tl_why *why)
{
    const size_t stem = strlen(t->path) - strlen(ENDING);
    const unsigned last = last_number(t->path, stem);
    enum tl_status status =
        last == 1 ? tl_backup_publish(writer, t->path, false, why)
                  : tl_why_set(why, TL_ERR_CONFLICT, "there are too many backups of this minute");

    for (unsigned n = last + 1; status == TL_ERR_CONFLICT && n <= NAMES_MAX; n++) {
        const int len = snprintf(t->path + stem, sizeof t->path - stem, "_%u" ENDING, n);

        status = fits((int)stem + len, t->given, why);
        if (status == TL_OK)
            status = tl_backup_publish(writer, t->path, false, why);
    }
    return status;
}

/* The name warns the operator at a restore, and --keep does not count such a backup. */
static enum tl_status name_incomplete(struct tl_backup_target *t, struct tl_why *why)
{
    const size_t stem = strlen(t->path) - strlen(ENDING);
    const int len = snprintf(t->path + stem, sizeof t->path - stem, "-incomplete" ENDING);

    return fits((int)stem + len, t->given, why);
}

/* ---- both ---- */

enum tl_status tl_backup_target_init(struct tl_backup_target *t, const char *given,
                                     const struct tl_hash *ledger, const char *member,
                                     uint64_t now_ms, struct tl_why *why)
{
    struct tl_hasher hasher;
    struct stat info;

    *t = (struct tl_backup_target){.given = given,
                                   .member = member,
                                   .label = {.ledger = *ledger, .sequence = now_ms},
                                   .is_dir = stat(given, &info) == 0 && S_ISDIR(info.st_mode),
                                   .dir = "."};
    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes_str(member));
    tl_hasher_done(&hasher, &t->label.member);
    return t->is_dir ? init_dir(t, now_ms, why) : init_file(t, why);
}

enum tl_status tl_full_backup_publish(struct tl_backup_target *t, struct tl_backup_writer *writer,
                                      struct tl_why *why)
{
    const enum tl_status status = t->is_dir && t->incomplete ? name_incomplete(t, why) : TL_OK;

    if (status != TL_OK)
        return status;
    return t->is_dir ? publish_in_dir(t, writer, why) : publish_file(t, writer, why);
}

/* ---- retention ---- */

static enum tl_status retain(const struct tl_backup_target *t, const struct old_backup_lister *l,
                             uint32_t keep, struct tl_backup_retention *done, struct tl_why *why)
{
    uint64_t oldest_kept = t->label.sequence;
    uint32_t kept = 1;

    for (size_t i = 0; i < l->count; i++) {
        char path[TL_PATH_MAX];
        struct tl_pubkey to;

        /* The new backup, or a copy of one that is counted already. */
        if (l->item[i].sequence >= oldest_kept)
            continue;
        if (!tl_path_join(path, sizeof path, t->dir, l->item[i].name))
            return fits(0, t->dir, why);
        if (kept == keep) {
            const enum tl_status status = tl_file_remove(path, why);

            if (status != TL_OK)
                return status;
            done->removed++;
        } else if (tl_backup_check(path, &to, NULL) == TL_OK) {
            kept++;
            oldest_kept = l->item[i].sequence;
        } else {
            done->damaged++;
            memcpy(done->a_damaged, path, sizeof path);
        }
    }
    return TL_OK;
}

enum tl_status tl_backup_retain(const struct tl_backup_target *t, uint32_t keep,
                                struct tl_backup_retention *done, struct tl_why *why)
{
    struct old_backup_lister l;
    enum tl_status status;

    *done = (struct tl_backup_retention){0};
    if (keep == 0 || !t->is_dir || t->incomplete)
        return TL_OK;
    status = list(&l, t, why);
    done->unknown = l.unknown;
    if (status == TL_OK && l.count > keep)
        status = retain(t, &l, keep, done, why);
    tl_mem_free(l.item);
    return status;
}
