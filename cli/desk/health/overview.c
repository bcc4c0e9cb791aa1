/* The node, its members and what they tolerate together, for people. */
#include "parts.h"

#include "client/epoch_walk.h"
#include "client/names.h"
#include "result/emit.h"

#include "tl/api_damage.h"
#include "tl/memberdir.h"

static const struct tl_column node_columns[] = {
    TL_COLUMN("member", "member", MEMBER), TL_COLUMN("ledger", "ledger", TEXT),
    /* tl_trouble_kind */
    TL_COLUMN("state", "state", WORD), TL_COLUMN("cause", "cause", TEXT),
    TL_COLUMN("healthy", "healthy", FLAG), TL_COLUMN("health", "health", WORD),
    TL_COLUMN("remedy", "remedy", TEXT), TL_COLUMN("damage", "damage", TEXT),
    TL_COLUMN("may_stop_now", "more members that may stop", NUMBER),
    TL_COLUMN("version", "version", TEXT), TL_COLUMN("height", "height", NUMBER),
    TL_COLUMN("records", "records", NUMBER), TL_COLUMN("closed_on", "days are closed until", DATE),
    TL_COLUMN("final_age_s", "last block, seconds ago", NUMBER),
    TL_COLUMN("backup_s", "last backup, as Unix time", NUMBER), /* 0: none */
    TL_COLUMN("free_bytes", "least free disk space", NUMBER),
    TL_COLUMN("free_days", "days until a disk is full", NUMBER),
    TL_COLUMN("voters", "voters", NUMBER), TL_COLUMN("quorum", "quorum", NUMBER),
    TL_COLUMN("may_stop", "members that may be down", NUMBER),
    TL_COLUMN("may_cheat", "members that may cheat", NUMBER), TL_COLUMN_END};
static const struct tl_column member_columns[] = {
    TL_COLUMN("member", "member", MEMBER), TL_COLUMN("roles", "roles", TEXT),
    TL_COLUMN("state", "state", WORD),     TL_COLUMN("root", "state root", WORD),
    TL_COLUMN("reason", "reason", TEXT),   TL_COLUMN("link", "connection", WORD),
    TL_COLUMN("height", "height", NUMBER), TL_COLUMN_END};
static const struct tl_shape tl_node_overview_shape = {
    "node.overview",
    "Node",
    {{.columns = node_columns}, {.key = "members", .list = true, .columns = member_columns}}};

static struct tl_json *member_row(struct tl_bytes id, uint16_t roles)
{
    struct tl_json *row = tl_json_object();
    char words[256];

    tl_words_print(&tl_role_words, roles, words, sizeof words);
    tl_json_set(row, "member", tl_json_text(id));
    tl_json_set_str(row, "roles", words);
    return row;
}

static void keep_least(struct tl_json *row, const char *key, const struct tl_counter *counter,
                       const char *prefix)
{
    int64_t least;

    if (counter->name.len > strlen(prefix) &&
        memcmp(counter->name.ptr, prefix, strlen(prefix)) == 0 &&
        (!tl_json_number(tl_json_get(row, key), &least) || (int64_t)counter->value < least))
        tl_json_set_int(row, key, (int64_t)counter->value);
}

static void describe(struct tl_json *row, const struct tl_node_health *node)
{
    const struct tl_node_status *status = &node->status;
    struct tl_counter counter;

    tl_json_set_int(row, "may_stop_now", node->may_stop);
    if (node->damage != 0)
        tl_json_set_str(row, "damage", tl_damage_remedy(node->damage));
    if (status->waiting_for.len > 0)
        tl_json_set(row, "cause", tl_json_text(status->waiting_for));
    TL_SET(row, TL_BYTES("version", status->version), TL_INT("height", (int64_t)status->height),
           TL_INT("records", (int64_t)status->log_size),
           TL_STR("closed_on", TL_DATE(status->business_date)),
           TL_INT("final_age_s", (int64_t)(status->final_age_ms / 1000u)), TL_INT("backup_s", 0));
    for (struct tl_list all = status->counters; tl_list_next(&all, &tl_counter_record, &counter);) {
        if (tl_bytes_eq(counter.name, tl_bytes_str(TL_COUNTER_BACKUP)))
            tl_json_set_int(row, "backup_s", (int64_t)counter.value);
        keep_least(row, "free_bytes", &counter, TL_COUNTER_FREE);
        keep_least(row, "free_days", &counter, TL_COUNTER_DAYS);
    }
}

/* Safe with 2q-n-1 that cheat, and alive with n-q that are away. */
static void add_tolerance(struct tl_json *row, const struct tl_epoch *epoch)
{
    const int64_t n = epoch->genesis.members.count - tl_popcount32(tl_epoch_silent(epoch));
    const int64_t q = epoch->genesis.quorum;

    TL_SET(row, TL_INT("voters", n), TL_INT("quorum", q), TL_INT("may_stop", n > q ? n - q : 0),
           TL_INT("may_cheat", n > 1 && 2 * q > n ? 2 * q - n - 1 : 0));
}

/* The next request to the node replaces the status, so the members come first. */
static void add_members(struct tl_json *const take[2], struct tl_workspace *ws,
                        const struct tl_node_health *node)
{
    struct tl_list peers = node->status.members;
    struct tl_why ignored = {0};
    struct tl_bytes chain;
    struct tl_epoch epoch;
    struct tl_peer peer;

    for (uint32_t m = 0; tl_list_next(&peers, &tl_peer_record, &peer); m++) {
        struct tl_json *row = member_row(peer.id, peer.roles);

        tl_member_health_show(node->member[m], row);
        tl_json_set_int(row, "height", (int64_t)peer.height);
        tl_json_add(take[1], row);
    }
    if (tl_epochs_ask(ws->client, &chain, &ignored) == TL_OK &&
        tl_epoch_walk(&epoch, chain, &ws->genesis, &ignored) == TL_OK)
        add_tolerance(take[0], &epoch);
}

enum tl_status tl_node_overview(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_identity(ws, why);
    struct tl_node_health node;
    struct tl_member member;
    struct tl_json *take[2];

    if (status != TL_OK)
        return status;
    node = tl_node_health(ws);
    take[0] = tl_json_object();
    take[1] = tl_json_array();
    TL_SET(take[0], TL_STR("member", ws->key.member), TL_BYTES("ledger", ws->genesis.genesis.name),
           TL_STR("state", tl_trouble_kind(node.cause)));
    tl_node_health_show(&node, take[0]);
    if (node.up) {
        describe(take[0], &node);
        add_members(take, ws, &node);
    }
    for (uint32_t i = 0; !node.up && tl_genesis_member(&ws->genesis.genesis, i, &member); i++)
        tl_json_add(take[1], member_row(member.id, member.roles));
    return tl_emit(sink, &tl_node_overview_shape, take, why);
}
