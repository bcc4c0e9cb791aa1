/* Repairs one copy of the journal from the other, where the damaged copy itself proves the result.
 *
 * Each record names the hash of the one before.  So an intact record behind a damaged stretch says
 * exactly what the stretch held, and the other copy only has to supply bytes with that hash.
 * Nothing here judges which copy is newer, or where the journal ends. */
#include "journal_file.h"

#include <string.h>

#define REC TL_SIGNER_RECORD_BYTES
/* Far more than a journal grows to before it is rotated. */
#define FILE_BYTES_MAX (64u * TL_SIGNER_ROTATE_BYTES)
#define NO_COPY        2u

struct comparing {
    struct tl_file_bytes file[2];
    size_t damaged;      /* the copy, or NO_COPY */
    bool open;           /* a damaged stretch waits for its proof, */
    struct tl_hash last; /* and this is the hash of the other copy's last record in it */
    size_t from;         /* the bytes from the first damaged record to the last proven one */
    size_t to;
    uint32_t stretches;
};

static const uint8_t *record_in(const struct comparing *c, size_t copy, size_t at)
{
    return (const uint8_t *)c->file[copy].text + at;
}

/* False: the two copies cannot be reconciled here. */
static bool compare_one(struct comparing *c, size_t at)
{
    struct journal_record record[2];
    struct tl_hash own[2];
    const bool valid[2] = {tl_journal_decode(&record[0], &own[0], record_in(c, 0, at)),
                           tl_journal_decode(&record[1], &own[1], record_in(c, 1, at))};
    const size_t sound = valid[0] ? 0 : 1;

    if (!valid[sound] || (c->open && !tl_hash_eq(&record[sound].prev, &c->last)))
        return false;
    if (valid[0] && valid[1]) {
        if (!tl_hash_eq(&own[0], &own[1]))
            return false;
        c->open = false;
        c->to = at;
        c->stretches++;
        return true;
    }
    if (c->damaged == sound)
        return false;
    if (c->damaged == NO_COPY)
        c->from = at;
    c->damaged = 1 - sound;
    c->open = true;
    c->last = own[sound];
    return true;
}

static bool has_record_from(const struct comparing *c, size_t copy, size_t at)
{
    struct journal_record record;
    struct tl_hash own;

    for (; at + REC <= c->file[copy].len; at += REC) {
        if (tl_journal_decode(&record, &own, record_in(c, copy, at)))
            return true;
    }
    return false;
}

/* What a crash may have left at the end is for the replay to judge.  `durable` bytes, if known,
 * have no such end. */
static bool compare_all(struct comparing *c, uint64_t durable)
{
    const size_t both = c->file[0].len < c->file[1].len ? c->file[0].len : c->file[1].len;

    for (size_t at = 0; at + REC <= both && at < durable; at += REC) {
        if (!c->open && memcmp(record_in(c, 0, at), record_in(c, 1, at), REC) == 0)
            continue;
        if (!compare_one(c, at))
            return durable == UINT64_MAX &&
                   !(has_record_from(c, 0, at + REC) && has_record_from(c, 1, at + REC));
    }
    return durable == UINT64_MAX || both >= durable;
}

enum tl_status tl_signer_repair(const char *dir_a, const char *dir_b, uint64_t durable,
                                uint32_t *repaired, struct tl_why *why)
{
    const char *const dirs[2] = {dir_a, dir_b};
    struct comparing c = {.damaged = NO_COPY};
    char path[2][TL_PATH_MAX];
    enum tl_status status = TL_OK;

    *repaired = 0;
    for (size_t i = 0; i < 2 && status == TL_OK; i++) {
        status = tl_journal_path(path[i], dirs[i])
                     ? tl_file_read(path[i], FILE_BYTES_MAX, &c.file[i], why)
                     : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dirs[i]);
    }
    if (status == TL_OK && !compare_all(&c, durable))
        status = tl_why_set(why, TL_ERR_CORRUPT, "the journals in \"%s\" and \"%s\" differ", dir_a,
                            dir_b);
    if (status == TL_OK && c.stretches != 0)
        status =
            tl_journal_patch(path[c.damaged], c.from,
                             tl_bytes(record_in(&c, 1 - c.damaged, c.from), c.to - c.from), why);
    if (status == TL_OK)
        *repaired = c.stretches;
    tl_file_bytes_free(&c.file[0]);
    tl_file_bytes_free(&c.file[1]);
    return status;
}
