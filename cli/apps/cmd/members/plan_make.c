/* Applies changes to the present epoch's configuration, and checks and writes the plan of the next.
 */
#include "plan_make.h"

#include "tl/address.h"
#include "tl/contract.h"

#include "base/mem.h"
#include "call/say.h"
#include "client/findings.h"
#include "genesis_make.h"
#include "intake/member_file.h"

#define MEMBER_FILE_BYTES 65536u

struct member_builder {
    const struct tl_args *args;
    struct tl_genesis genesis; /* members are filled in at the end */
    struct tl_member member[TL_MEMBERS_MAX];
    char unused_address[TL_MEMBERS_MAX][32];
    uint32_t count;
    uint32_t suspended;
    uint32_t removed;
    int64_t from_height;
    uint32_t rules;  /* in force: what the plan is written by */
    uint8_t *memory; /* of member files */
    size_t used;
    struct tl_why *why;
};

static enum tl_status read_member(struct member_builder *m, const char *given,
                                  struct tl_member *member)
{
    char path[TL_PATH_MAX];
    struct tl_arena arena;
    enum tl_status status;

    if (!tl_member_file(path, sizeof path, given))
        return tl_why_set(m->why, TL_ERR_LIMIT, "path \"%s\" is too long", given);
    tl_arena_init(&arena, m->memory + m->used, MEMBER_FILE_BYTES);
    m->used += MEMBER_FILE_BYTES;
    status = tl_member_text(member, path, &arena, m->why);
    if (status != TL_OK)
        return status;
    tl_member_keys_for(member, m->rules, &arena);
    return tl_address_check(member->address, m->why);
}

static bool find(const struct member_builder *m, struct tl_bytes id, uint32_t *place)
{
    for (*place = 0; *place < m->count; ++*place) {
        if (tl_bytes_eq(m->member[*place].id, id))
            return true;
    }
    return false;
}

static enum tl_status space_check(const struct member_builder *m)
{
    if (m->count < TL_MEMBERS_MAX)
        return TL_OK;
    return tl_why_set(m->why, TL_ERR_LIMIT,
                      "a ledger can have at most %u members, including removed ones",
                      TL_MEMBERS_MAX);
}

static enum tl_status add_members(struct member_builder *m)
{
    const char *given;
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && (given = tl_opt_nth(m->args, "add", i)) != NULL; i++) {
        status = space_check(m);
        if (status == TL_OK)
            status = read_member(m, given, &m->member[m->count]);
        m->count += status == TL_OK;
    }
    return status;
}

static enum tl_status replace_members(struct member_builder *m)
{
    const char *given;
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && (given = tl_opt_nth(m->args, "replace", i)) != NULL;
         i++) {
        struct tl_member member = {.roles = 0};
        uint32_t place;

        status = read_member(m, given, &member);
        if (status == TL_OK && !find(m, member.id, &place))
            return tl_why_set(m->why, TL_ERR_NOT_FOUND,
                              "\"%s\" does not belong to a current member; use --add", given);
        if (status == TL_OK)
            m->member[place] = member;
    }
    return status;
}

static enum tl_status mark(struct member_builder *m, const char *option, uint32_t *bits, bool set)
{
    const char *id;

    for (size_t i = 0; (id = tl_opt_nth(m->args, option, i)) != NULL; i++) {
        uint32_t place;

        if (!find(m, tl_bytes_str(id), &place))
            return tl_why_set(m->why, TL_ERR_NOT_FOUND, "\"%s\" is not a member", id);
        if ((*bits >> place & 1u) == set)
            tl_warning("--%s has no effect: \"%s\" is %s %s", option, id, set ? "already" : "not",
                       bits == &m->removed ? "removed" : "suspended");
        *bits = set ? *bits | 1u << place : *bits & ~(1u << place);
    }
    return TL_OK;
}

static enum tl_status number(struct member_builder *m, const char *option, uint32_t *value)
{
    int64_t given = 0;
    enum tl_status status =
        tl_opt_between(m->args, option, (struct tl_bounds){0, UINT32_MAX}, *value, &given);

    *value = (uint32_t)given;
    return status;
}

static enum tl_status member_day(struct member_builder *m)
{
    int64_t given = m->genesis.member_day_mib;
    enum tl_status status =
        tl_opt_between(m->args, "member-day-mib", (struct tl_bounds){0, 1 << 20}, given, &given);

    m->genesis.member_day_mib = (uint32_t)given;
    if (status != TL_OK)
        return status;
    if (tl_opt_given(m->args, "member-day-mib") &&
        !tl_record_has(&tl_genesis_record, "member_day_mib", m->rules))
        return tl_why_set(
            m->why, TL_ERR_REFUSED,
            "the current rules (%u) do not support --member-day-mib; raise the rules first",
            (unsigned)m->rules);
    return TL_OK;
}

static enum tl_status utc_offset(struct member_builder *m)
{
    const char *given = tl_opt_value(m->args, "utc-offset");

    if (given == NULL)
        return TL_OK;
    if (!tl_record_has(&tl_genesis_record, "utc_offset_min", m->rules))
        return tl_why_set(m->why, TL_ERR_REFUSED,
                          "the current rules (%u) do not support --utc-offset; raise the rules "
                          "first, and set it in a second plan",
                          (unsigned)m->rules);
    return tl_utc_offset_read(tl_bytes_str(given), &m->genesis.utc_offset_min, m->why);
}

static enum tl_status close_days(struct member_builder *m)
{
    const char *who = tl_opt_value(m->args, "close-days");

    if (who == NULL)
        return TL_OK;
    if (strcmp(who, "nodes") != 0 && strcmp(who, "members") != 0)
        return tl_why_set(m->why, TL_ERR_USAGE, "--close-days must be nodes or members");
    if (m->genesis.time_source == TL_TIME_BLOCK)
        return tl_why_set(m->why, TL_ERR_REFUSED, "this ledger's days always close by the clock");
    if (!tl_record_has(&tl_genesis_record, "nodes_close_days", m->rules))
        return tl_why_set(m->why, TL_ERR_REFUSED,
                          "the current rules (%u) do not support --close-days; raise the rules "
                          "first, and set it in a second plan",
                          (unsigned)m->rules);
    m->genesis.nodes_close_days = strcmp(who, "nodes") == 0;
    return TL_OK;
}

uint32_t tl_plan_quorum(uint32_t voters)
{
    return 2u * voters / 3u + 1u;
}

/* Unless it is given the quorum follows the number of those that vote. */
static enum tl_status set_numbers(struct member_builder *m)
{
    struct tl_genesis *g = &m->genesis;
    uint32_t n = m->count - tl_popcount32(m->suspended | m->removed);
    uint32_t quorum = tl_plan_quorum(n);
    enum tl_status status = number(m, "quorum", &quorum);

    g->quorum = (uint8_t)(quorum < UINT8_MAX ? quorum : UINT8_MAX);
    if (tl_opt_given(m->args, "accept-weak-quorum"))
        g->accept_weak_quorum = true;
    if (status == TL_OK)
        status = number(m, "block-bytes", &g->block_bytes);
    if (status == TL_OK)
        status = number(m, "delta-ms", &g->delta_ms);
    if (status == TL_OK)
        status = number(m, "heartbeat-ms", &g->heartbeat_ms);
    if (status == TL_OK)
        status = member_day(m);
    if (status == TL_OK)
        status = utc_offset(m);
    if (status == TL_OK)
        status = close_days(m);
    if (status == TL_OK)
        status = number(m, "rules", &g->rules);
    return status == TL_OK ? number(m, "drift-ms", &g->drift_ms) : status;
}

static enum tl_status change(struct member_builder *m)
{
    enum tl_status status = add_members(m);

    if (status == TL_OK)
        status = replace_members(m);
    if (status == TL_OK)
        status = mark(m, "resume", &m->suspended, false);
    if (status == TL_OK)
        status = mark(m, "suspend", &m->suspended, true);
    if (status == TL_OK)
        status = mark(m, "remove", &m->removed, true);
    m->suspended &= ~m->removed;
    if (status == TL_OK)
        status = tl_opt_between(m->args, "from-height", (struct tl_bounds){0, INT64_MAX}, 0,
                                &m->from_height);
    return status == TL_OK ? set_numbers(m) : status;
}

/* Addresses must differ, so a removed member gives up the one that another member now has. */
static void free_addresses(struct member_builder *m)
{
    for (uint32_t gone = 0; gone < m->count; gone++)
        for (uint32_t i = 0; i < m->count && (m->removed >> gone & 1u) != 0; i++)
            if (i != gone && tl_bytes_eq(m->member[i].address, m->member[gone].address)) {
                TL_FORMAT(m->unused_address[gone], "removed-%" PRIu32 ".invalid:1", gone);
                m->member[gone].address = tl_bytes_str(m->unused_address[gone]);
            }
}

static enum tl_status write(struct member_builder *m, const struct tl_epoch *now,
                            struct tl_buf *out)
{
    uint8_t *memory = tl_mem_new(2u * TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf list = tl_buf(memory, TL_EPOCH_PLAN_MAX);
    struct tl_buf config = tl_buf_by(m->rules, memory + TL_EPOCH_PLAN_MAX, TL_EPOCH_PLAN_MAX);
    struct tl_epoch_plan plan = {
        .number = now->number + 1, .suspended = m->suspended, .removed = m->removed};
    enum tl_status status = TL_OK;

    free_addresses(m);
    plan.from_height = (uint64_t)m->from_height;
    m->genesis.members = (struct tl_list){0};
    for (uint32_t i = 0; i < m->count; i++)
        tl_list_add(&m->genesis.members, &list, &tl_member_record, &m->member[i]);
    tl_record_write(&tl_genesis_record, &m->genesis, &config);
    plan.config = tl_buf_bytes(&config);
    tl_record_write(&tl_epoch_plan_record, &plan, out);
    if (list.full || config.full || out->full)
        status = tl_why_set(m->why, TL_ERR_LIMIT, "a plan has at most %u bytes", TL_EPOCH_PLAN_MAX);
    tl_mem_free(memory);
    return status;
}

static enum tl_status check(const struct tl_buf *out, const struct tl_epoch *now,
                            struct tl_why *why)
{
    struct tl_epoch next;
    const char *rule = "";
    enum tl_status status = tl_epoch_decode(&next, tl_buf_bytes(out), &rule);

    if (status == TL_OK && (rule = tl_epoch_follows(&next, now)) != NULL)
        status = TL_ERR_RANGE;
    if (status == TL_OK && !tl_rules_known(next.genesis.rules))
        return tl_why_set(why, TL_ERR_RANGE,
                          "this program does not know rules %u, only %u to %u; upgrade Tallystick",
                          (unsigned)next.genesis.rules, TL_RULES_OLDEST, TL_RULES_NEWEST);
    /* The decoder's reason speaks of a file, and cannot change: the contract records it. */
    if (status != TL_OK && tl_contract_says(rule, TL_SAYS_BAD_GENESIS))
        rule = "a setting is out of range, or --rules is older than the ledger's rules";
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "%s", rule);
}

static struct member_builder *making_new(const struct tl_epoch *now, struct tl_why *why)
{
    struct member_builder *m = tl_mem_new(1, sizeof *m);
    struct tl_member member;

    *m = (struct member_builder){.genesis = now->genesis,
                                 .suspended = now->suspended,
                                 .removed = now->removed,
                                 .rules = now->genesis.rules,
                                 .why = why};
    for (; tl_genesis_member(&now->genesis, m->count, &member); m->count++)
        m->member[m->count] = member;
    return m;
}

/* Frees `m`, and writes the plan unless the changes have failed. */
static enum tl_status finish(struct member_builder *m, enum tl_status status,
                             const struct tl_epoch *now, struct tl_buf *out)
{
    if (status == TL_OK)
        status = write(m, now, out);
    if (status == TL_OK)
        status = check(out, now, m->why);
    tl_mem_free(m->memory);
    tl_mem_free(m);
    return status;
}

enum tl_status tl_plan_make(struct tl_buf *out, const struct tl_epoch *now,
                            const struct tl_args *args, int32_t own_offset_min, struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);

    m->args = args;
    m->memory = tl_mem_new(TL_ARGS_MAX, MEMBER_FILE_BYTES);
    if (m->count - tl_popcount32(m->removed) == 1 && tl_opt_given(args, "add") &&
        m->genesis.utc_offset_min == 0 &&
        tl_record_has(&tl_genesis_record, "utc_offset_min", m->rules))
        m->genesis.utc_offset_min = own_offset_min;
    return finish(m, change(m), now, out);
}

enum tl_status tl_plan_raise(struct tl_buf *out, const struct tl_epoch *now, uint32_t rules,
                             struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);

    m->genesis.rules = rules;
    return finish(m, TL_OK, now, out);
}

enum tl_status tl_plan_remove(struct tl_buf *out, const struct tl_epoch *now, uint32_t members,
                              struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);

    m->removed |= members;
    m->suspended &= ~members;
    m->genesis.quorum =
        (uint8_t)tl_plan_quorum(m->count - tl_popcount32(m->suspended | m->removed));
    return finish(m, TL_OK, now, out);
}

enum tl_status tl_plan_new_keys(struct tl_buf *out, const struct tl_epoch *now, uint32_t place,
                                const struct tl_member *keys, struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);
    const struct tl_member before = m->member[place];

    m->member[place] = *keys;
    m->member[place].roles = before.roles;
    m->member[place].address = before.address;
    return finish(m, TL_OK, now, out);
}

enum tl_status tl_plan_admit(struct tl_buf *out, const struct tl_epoch *now,
                             const struct tl_plan_newcomer *newcomer, struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);
    const enum tl_status status = space_check(m);

    for (uint32_t i = 0; i < m->count && newcomer->own_address != NULL; i++)
        if ((m->removed >> i & 1u) == 0)
            m->member[i].address = tl_bytes_str(newcomer->own_address);
    if (newcomer->utc_offset_min != 0)
        m->genesis.utc_offset_min = newcomer->utc_offset_min;
    if (status == TL_OK) {
        m->suspended |= 1u << m->count;
        m->member[m->count++] = *newcomer->member;
    }
    return finish(m, status, now, out);
}

enum tl_status tl_plan_give_vote(struct tl_buf *out, const struct tl_epoch *now, uint32_t place,
                                 struct tl_why *why)
{
    struct member_builder *m = making_new(now, why);
    const bool waits = (m->suspended >> place & 1u) != 0;

    m->suspended &= ~(1u << place);
    m->genesis.quorum =
        (uint8_t)tl_plan_quorum(m->count - tl_popcount32(m->suspended | m->removed));
    return finish(m, waits ? TL_OK : tl_why_set(why, TL_ERR_RANGE, "the member is not suspended"),
                  now, out);
}
