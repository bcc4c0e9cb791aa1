/* Makes rows of epochs. */
#include "epoch_rows.h"

#include "client/member_words.h"
#include "client/names.h"

#include <stdlib.h>

const struct tl_column tl_epoch_columns[] = {
    TL_COLUMN("epoch", "epoch", NUMBER),
    TL_COLUMN("from", "from height", NUMBER),
    TL_COLUMN("voters", "voters", NUMBER),
    TL_COLUMN("quorum", "quorum", NUMBER),
    TL_COLUMN("rules", "rules", NUMBER),
    TL_COLUMN("members", "members", TEXT),
    TL_COLUMN("plan", "plan", TEXT),
    TL_COLUMN("utc_offset", "UTC offset", TEXT),
    TL_COLUMN("changes", "changes", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};

const char *tl_utc_offset_text(char out[TL_UTC_OFFSET_TEXT], int32_t offset_min)
{
    const unsigned size = (unsigned)abs(offset_min);

    TL_FORMAT_INTO(out, TL_UTC_OFFSET_TEXT, "%c%02u:%02u", offset_min < 0 ? '-' : '+',
                   size / 60u % 100u, size % 60u);
    return out;
}

static struct tl_json *members_text(const struct tl_epoch *epoch)
{
    char text[TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 16u)];
    struct tl_member member;

    text[0] = '\0';
    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        const char *standing = (epoch->removed >> i & 1u) != 0     ? " (removed)"
                               : (epoch->suspended >> i & 1u) != 0 ? " (suspended)"
                                                                   : "";

        TL_FORMAT_MORE(text, sizeof text, "%s%.*s%s", i == 0 ? "" : ", ", (int)member.id.len,
                       (const char *)member.id.ptr, standing);
    }
    return tl_json_text(tl_bytes_str(text));
}

struct tl_json *tl_epoch_row(const struct tl_epoch *epoch, uint64_t from)
{
    uint32_t silent = tl_popcount32(tl_epoch_silent(epoch));
    char offset[TL_UTC_OFFSET_TEXT];

    return TL_OBJECT(
        TL_INT("epoch", (int64_t)epoch->number), TL_INT("from", (int64_t)from),
        TL_INT("voters", epoch->genesis.members.count - silent),
        TL_INT("quorum", epoch->genesis.quorum), TL_INT("rules", epoch->genesis.rules),
        TL_STR("utc_offset", tl_utc_offset_text(offset, epoch->genesis.utc_offset_min)),
        TL_TREE("members", members_text(epoch)),
        TL_TREE("plan", tl_json_hex(tl_bytes(epoch->members_hash.b, TL_HASH_BYTES))));
}

struct epoch_lister {
    struct tl_json *rows;
    struct tl_epoch before;
};

static void add_epoch(void *host, const struct tl_epoch *epoch, uint64_t from)
{
    struct epoch_lister *l = host;
    struct tl_json *row = tl_epoch_row(epoch, from);
    struct tl_json *changes = tl_json_array();

    if (epoch->number > 0) {
        struct tl_json *plan = tl_plan_words(&l->before, epoch);

        /* The last sentence says when the plan would take effect, and it has. */
        tl_json_add_range(changes, plan, 0, tl_json_count(plan) - 1u);
        tl_json_free(plan);
    }
    tl_json_set(row, "changes", changes);
    tl_json_add(l->rows, row);
    l->before = *epoch;
}

enum tl_status tl_epoch_rows(struct tl_epoch *last, struct tl_bytes file,
                             const struct tl_genesis_file *genesis, struct tl_json *rows,
                             struct tl_why *why)
{
    struct epoch_lister l = {.rows = rows};
    const struct tl_epochs_visit visit = {add_epoch, &l};

    return tl_epochs_walk(last, file, genesis, rows != NULL ? &visit : NULL, why);
}
