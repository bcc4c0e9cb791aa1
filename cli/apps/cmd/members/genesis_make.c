/* Reads a genesis plan and members' public files, and writes the genesis file they give. */
#include "genesis_make.h"

#include "tl/address.h"
#include "tl/check.h"
#include "tl/contract.h"
#include "tl/days.h"
#include "tl/memberdir.h"
#include "tl/yaml.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "call/say.h"
#include "day_end.h"
#include "intake/member_file.h"
#include "intake/yaml_file.h"

#include <sys/stat.h>

/* The preset dev has a smaller tree: .cmake/tl_test_speed.cmake. */
#ifndef TL_NEW_STATE_BITS
#define TL_NEW_STATE_BITS 20
#endif

void tl_genesis_plan_init(struct tl_genesis_plan *plan)
{
    *plan = (struct tl_genesis_plan){.name = "ledger",
                                     .time_source = TL_TIME_CALENDAR,
                                     .nodes_close_days = true,
                                     .first_date = TL_DATE_NONE,
                                     .state_bits = TL_NEW_STATE_BITS,
                                     .block_bytes = TL_BLOCK_BYTES_MAX,
                                     .delta_ms = 500,
                                     .heartbeat_ms = 60000,
                                     .drift_ms = 60000,
                                     .member_day_mib = TL_MEMBER_DAY_MIB,
                                     .rules = TL_RULES_RELEASED};
}

static enum tl_status read_u32(const struct tl_yaml *doc, const char *key, int64_t max,
                               uint32_t *out, struct tl_why *why)
{
    const struct tl_yaml_node *node = tl_yaml_get(doc->root, key);
    int64_t value = 0;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_int(doc, node, 0, max, &value, why);
    if (status == TL_OK)
        *out = (uint32_t)value;
    return status;
}

static enum tl_status read_words(struct tl_genesis_plan *plan, const struct tl_yaml *doc,
                                 struct tl_why *why)
{
    const struct tl_yaml_node *name = tl_yaml_get(doc->root, "name");
    const struct tl_yaml_node *time = tl_yaml_get(doc->root, "time");
    const struct tl_yaml_node *date = tl_yaml_get(doc->root, "first_date");
    const struct tl_yaml_node *weak = tl_yaml_get(doc->root, "accept_weak_quorum");
    const struct tl_yaml_node *offset = tl_yaml_get(doc->root, "utc_offset");
    struct tl_bytes text;

    if (name != NULL) {
        if (tl_yaml_str(doc, name, 64, &text, why) != TL_OK)
            return TL_ERR_ENCODING;
        plan->name = tl_mem_copy((const char *)text.ptr, text.len);
    }
    if (time != NULL && !tl_name_find(&tl_time_source_names, time->text, &plan->time_source))
        return tl_yaml_fail(doc, time, TL_ERR_ENCODING, why,
                            "time must be \"block\" or \"calendar\"");
    plan->nodes_close_days = time == NULL;
    if (date != NULL && tl_date_read(date->text, "%Y-%m-%d", &plan->first_date) != TL_OK)
        return tl_yaml_fail(doc, date, TL_ERR_ENCODING, why, "not a date like 2012-05-30");
    plan->has_utc_offset = offset != NULL;
    if (offset != NULL && tl_utc_offset_read(offset->text, &plan->utc_offset_min, why) != TL_OK)
        return tl_yaml_fail(doc, offset, TL_ERR_ENCODING, why,
                            "not an offset like -08:00, from -12:00 to +14:00");
    if (weak != NULL)
        return tl_yaml_bool(doc, weak, &plan->accept_weak_quorum, why);
    return TL_OK;
}

enum tl_status tl_genesis_plan_load(struct tl_genesis_plan *plan, const char *path,
                                    struct tl_why *why)
{
    static const char *const keys[] = {
        "name",        "quorum",   "accept_weak_quorum", "time",     "first_date", "state_bits",
        "block_bytes", "delta_ms", "heartbeat_ms",       "drift_ms", "rules",      "member_day_mib",
        "utc_offset",  NULL};
    struct tl_yaml doc;
    enum tl_status status = tl_yaml_file(&doc, path, why);

    if (status != TL_OK)
        return status;
    status = tl_yaml_only(&doc, doc.root, keys, why);
    if (status == TL_OK)
        status = read_words(plan, &doc, why);
    if (status == TL_OK)
        status = read_u32(&doc, "quorum", TL_MEMBERS_MAX, &plan->quorum, why);
    if (status == TL_OK)
        status = read_u32(&doc, "state_bits", TL_STATE_BITS_MAX, &plan->state_bits, why);
    if (status == TL_OK)
        status = read_u32(&doc, "block_bytes", TL_BLOCK_BYTES_MAX, &plan->block_bytes, why);
    if (status == TL_OK)
        status = read_u32(&doc, "delta_ms", 60000, &plan->delta_ms, why);
    if (status == TL_OK)
        status = read_u32(&doc, "heartbeat_ms", 3600000, &plan->heartbeat_ms, why);
    if (status == TL_OK)
        status = read_u32(&doc, "drift_ms", 600000, &plan->drift_ms, why);
    if (status == TL_OK)
        status = read_u32(&doc, "rules", UINT32_MAX, &plan->rules, why);
    if (status == TL_OK)
        status = read_u32(&doc, "member_day_mib", 1 << 20, &plan->member_day_mib, why);
    if (status == TL_OK && tl_yaml_get(doc.root, "member_day_mib") != NULL &&
        !tl_record_has(&tl_genesis_record, "member_day_mib", plan->rules))
        status = tl_why_set(why, TL_ERR_REFUSED, "rules %u do not support \"member_day_mib\"",
                            (unsigned)plan->rules);
    tl_yaml_free(&doc);
    return status;
}

bool tl_member_file(char *path, size_t cap, const char *given)
{
    struct stat info;

    if (stat(given, &info) == 0 && S_ISDIR(info.st_mode))
        return tl_memberdir_path(path, cap, given, TL_MEMBERDIR_PUBLIC);
    if (strlen(given) >= cap)
        return false;
    (void)memcpy(path, given, strlen(given) + 1u);
    return true;
}

void tl_member_keys_for(struct tl_member *member, uint32_t rules, struct tl_arena *arena)
{
    const size_t cap = member->keys.raw.len;
    struct tl_buf room = tl_buf(tl_arena_take(arena, cap), cap);
    struct tl_list all = member->keys;
    struct tl_member_key key;

    TL_CHECK(cap == 0 || room.ptr != NULL);
    member->keys = (struct tl_list){0};
    while (tl_list_next(&all, &tl_member_key_record, &key)) {
        if ((key.rights & ~tl_rights_known_by(rules)) == 0)
            tl_list_add(&member->keys, &room, &tl_member_key_record, &key);
        else
            tl_note("the key '%.*s' of %.*s is left out: the debtor's page needs rules 15",
                    (int)key.name.len, (const char *)key.name.ptr, (int)member->id.len,
                    (const char *)member->id.ptr);
    }
}

static enum tl_status members_gather(struct tl_genesis *genesis, struct tl_buf *buf,
                                     const char *const *members, size_t count, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(65536, 1);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++) {
        char path[TL_PATH_MAX];
        struct tl_member member;
        struct tl_arena arena;

        tl_arena_init(&arena, memory, 65536);
        if (!tl_member_file(path, sizeof path, members[i]))
            status = tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", members[i]);
        if (status == TL_OK)
            status = tl_member_text(&member, path, &arena, why);
        if (status == TL_OK)
            status = tl_address_check(member.address, why);
        if (status != TL_OK)
            break;
        tl_member_keys_for(&member, genesis->rules, &arena);
        tl_list_add(&genesis->members, buf, &tl_member_record, &member);
    }
    tl_mem_free(memory);
    return status;
}

static enum tl_status genesis_write(const struct tl_genesis *genesis, const char *path,
                                    struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_GENESIS_BYTES_MAX, 1);
    struct tl_buf buf = tl_buf_by(genesis->rules, memory, TL_GENESIS_BYTES_MAX);
    struct tl_genesis check;
    const char *rule = "";
    enum tl_status status;

    tl_record_write(&tl_genesis_record, genesis, &buf);
    if (buf.full)
        status = tl_why_set(why, TL_ERR_LIMIT, "a genesis file has at most %u bytes",
                            TL_GENESIS_BYTES_MAX);
    else if ((status = tl_genesis_decode(&check, tl_buf_bytes(&buf), &rule)) != TL_OK)
        status = tl_why_set(why, status, "%s", rule);
    else
        status = tl_file_create(path, tl_buf_bytes(&buf), TL_FILE_PUBLIC, why);
    tl_mem_free(memory);
    return status;
}

/* The first date counts as closed. */
static int32_t default_first_date(const struct tl_genesis *genesis)
{
    if (tl_days_must_be_over(&(struct tl_epoch){.genesis = *genesis}))
        return tl_last_day_over(genesis, genesis->created_ms);
    return (int32_t)(genesis->created_ms / 86400000u);
}

enum tl_status tl_genesis_make(const struct tl_genesis_plan *plan, const char *const *members,
                               size_t count, const char *path, struct tl_why *why)
{
    uint8_t *memory;
    struct tl_buf buf;
    enum tl_status status;
    struct tl_genesis genesis = {.format = 1,
                                 .name = tl_bytes_str(plan->name),
                                 .created_ms = tl_clock_wall_ms(),
                                 .accept_weak_quorum = plan->accept_weak_quorum,
                                 .time_source = plan->time_source,
                                 .first_date = plan->first_date,
                                 .state_bits = (uint8_t)plan->state_bits,
                                 .block_bytes = plan->block_bytes,
                                 .delta_ms = plan->delta_ms,
                                 .heartbeat_ms = plan->heartbeat_ms,
                                 .drift_ms = plan->drift_ms,
                                 .rules = plan->rules,
                                 .member_day_mib = plan->member_day_mib,
                                 .utc_offset_min = plan->utc_offset_min};

    if (count < 1 || count > TL_MEMBERS_MAX)
        return tl_why_set(why, TL_ERR_USAGE, "a ledger has 1 to %u members", TL_MEMBERS_MAX);
    if (plan->has_utc_offset && !tl_record_has(&tl_genesis_record, "utc_offset_min", plan->rules))
        return tl_why_set(why, TL_ERR_REFUSED, "rules %u do not support an offset from UTC",
                          (unsigned)plan->rules);
    genesis.nodes_close_days = plan->nodes_close_days &&
                               tl_record_has(&tl_genesis_record, "nodes_close_days", plan->rules);
    genesis.quorum = (uint8_t)(plan->quorum != 0 ? plan->quorum : 2u * count / 3u + 1u);
    memory = tl_mem_new(TL_GENESIS_BYTES_MAX, 1);
    buf = tl_buf(memory, TL_GENESIS_BYTES_MAX);
    status = members_gather(&genesis, &buf, members, count, why);
    if (genesis.first_date == TL_DATE_NONE)
        genesis.first_date = default_first_date(&genesis);
    if (status == TL_OK)
        status = genesis_write(&genesis, path, why);
    tl_mem_free(memory);
    return status;
}

void tl_rules_note(uint32_t rules)
{
    if (tl_rules_preview(rules))
        tl_warning("rules %u are a preview: their decisions can change until they are released; "
                   "use rules %u for a production ledger",
                   (unsigned)rules, TL_RULES_RELEASED);
}

struct tl_json *tl_genesis_tolerance(uint32_t n, uint32_t q)
{
    return TL_OBJECT(TL_INT("members", n), TL_INT("quorum", q),
                     TL_INT("traitors_tolerated", 2 * (int64_t)q - n - 1),
                     TL_INT("silent_tolerated", (int64_t)n - q),
                     TL_INT("traitors_named", 2 * (int64_t)q - n));
}

const struct tl_column tl_tolerance_columns[] = {TL_COLUMN("text", "fault tolerance", PROSE),
                                                 TL_COLUMN_END};

struct tl_json *tl_tolerance_row(uint32_t n, uint32_t q)
{
    struct tl_json *row = tl_json_object();
    char text[512];

    TL_FORMAT(text,
              "members n = %u, quorum q = %u\n"
              "  safe with up to  %d dishonest   (2q-n-1)\n"
              "  live with up to  %d offline     (n-q)\n"
              "  beyond that, their own signatures identify at least %d dishonest (2q-n)\n%s",
              n, q, (int)(2 * q) - (int)n - 1, (int)n - (int)q, (int)(2 * q) - (int)n,
              q < 2u * n / 3u + 1u
                  ? "  weak quorum: one dishonest member is detected, but may not be stopped\n"
                  : "");
    tl_json_set_str(row, "text", text);
    return row;
}

/* Safe with 2q-n-1 that cheat, alive with n-q that are away; who cheats may also stay away. */
void tl_genesis_withstands(uint32_t n, uint32_t q, char *out, size_t cap)
{
    uint32_t away = n > q ? n - q : 0;
    uint32_t cheat = 2u * q > n ? 2u * q - n - 1u : 0;
    uint32_t both = away < cheat ? away : cheat;

    if (n <= 1)
        TL_FORMAT_INTO(out, cap, "nothing: no other member has a copy, so back it up");
    else if (away == 0)
        TL_FORMAT_INTO(out, cap, "the loss of a copy; for it to go on nobody may fail or cheat");
    else if (both == 0)
        TL_FORMAT_INTO(out, cap, "%u of %u members that fail%s, but nobody who cheats", away, n,
                       away == 1 ? "s" : "");
    else
        TL_FORMAT_INTO(out, cap, "%u of %u members that fail%s or cheat%s", both, n,
                       both == 1 ? "s" : "", both == 1 ? "s" : "");
}

static const char *plural(uint32_t count)
{
    return count == 1 ? "" : "s";
}

void tl_genesis_failures(uint32_t n, uint32_t q, char *out, size_t cap)
{
    const uint32_t away = n > q ? n - q : 0;
    const uint32_t cheat = 2u * q > n ? 2u * q - n - 1u : 0;
    char dishonest[96] = "one dishonest member can split the history, which its signatures prove";

    if (cheat > 0)
        TL_FORMAT(dishonest, "%u dishonest member%s cannot change the history", cheat,
                  plural(cheat));
    if (n <= 1)
        TL_FORMAT_INTO(out, cap,
                       "the ledger stops while its one voting member is stopped, a lost machine "
                       "loses everything since the last backup, and no other member can stop a "
                       "dishonest one");
    else if (away == 0)
        TL_FORMAT_INTO(out, cap,
                       "the ledger waits while any of its %u voting members is stopped, a lost "
                       "machine must be restored from its backup or the ledger ends, and a "
                       "dishonest member can halt the ledger but not change its history",
                       n);
    else
        TL_FORMAT_INTO(out, cap,
                       "the ledger goes on while %u of its %u voting members %s stopped, a lost "
                       "machine catches up after its backup is restored, and %s",
                       away, n, away == 1 ? "is" : "are", dishonest);
}
