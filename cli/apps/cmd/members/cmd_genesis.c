/* Genesis files: made of members' public files and a plan, and shown. */
#include "client/member_words.h"
#include "commands.h"
#include "genesis_make.h"
#include "rules_notes.h"
#include "workspace/inside.h"

#include "tl/memberdir.h"

#include "day_end.h"

static const struct tl_opt create_options[] = {
    {"out", "FILE", "genesis file to write (never overwritten)"},
    {"config", "YAML", "name, quorum, time, first_date, state_bits, ..."},
    {"name", "NAME", "name of the ledger, and the origin line of its checkpoints"},
    {"quorum", "Q", "signatures that make a block final (default: 2n/3+1)"},
    {"first-date", "DATE", "the business date until the first day is closed"},
    {"utc-offset", "OFFSET", TL_UTC_OFFSET_HELP},
    {"accept-weak-quorum", NULL, "allow a quorum that one dishonest member can split"},
    TL_OPT_END};

static enum tl_status plan_read(struct tl_genesis_plan *plan, const struct tl_args *args,
                                struct tl_why *why)
{
    const char *config = tl_opt_value(args, "config");
    const char *offset = tl_opt_value(args, "utc-offset");
    int64_t quorum = 0;
    const struct tl_day first = tl_opt_day(args, "first-date");
    enum tl_status status = TL_OK;

    tl_genesis_plan_init(plan);
    if (config != NULL)
        status = tl_genesis_plan_load(plan, config, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read the plan");
    if (tl_opt_value(args, "name") != NULL)
        plan->name = tl_opt_value(args, "name");
    status = tl_opt_number(args, "quorum", plan->quorum, &quorum);
    plan->quorum = quorum >= 0 && quorum <= (int64_t)TL_MEMBERS_MAX ? (uint32_t)quorum : UINT8_MAX;
    if (first.given)
        plan->first_date = first.days;
    if (status == TL_OK && offset != NULL) {
        plan->has_utc_offset = true;
        status = tl_utc_offset_read(tl_bytes_str(offset), &plan->utc_offset_min, why);
    }
    if (tl_opt_given(args, "accept-weak-quorum"))
        plan->accept_weak_quorum = true;
    return status;
}

static struct tl_json *member_row(const struct tl_member *member, uint32_t index)
{
    struct tl_json *row = TL_OBJECT(TL_INT("index", index), TL_BYTES("id", member->id));
    char words[256];

    tl_words_print(&tl_role_words, member->roles, words, sizeof words);
    TL_SET(
        row, TL_STR("roles", words), TL_BYTES("address", member->address),
        TL_INT("keys", member->keys.count),
        TL_TREE("consensus_key", tl_json_hex(tl_bytes(member->consensus_key.b, TL_PUBKEY_BYTES))));
    return row;
}

static struct tl_json *genesis_json(const struct tl_genesis_file *file)
{
    const struct tl_genesis *g = &file->genesis;
    struct tl_json *all =
        TL_OBJECT(TL_BYTES("name", g->name), TL_TREE("chain_id", tl_genesis_file_hex(file)),
                  TL_TREE("successor", tl_successions_words(g)),
                  TL_STR("time", tl_name_of(&tl_time_source_names, g->time_source)),
                  TL_STR("first_date", TL_DATE(g->first_date)), TL_INT("state_bits", g->state_bits),
                  TL_INT("block_bytes", g->block_bytes), TL_INT("rules", g->rules));
    char offset[TL_UTC_OFFSET_TEXT];

    if (tl_record_has(&tl_genesis_record, "member_day_mib", g->rules))
        tl_json_set_int(all, "member_day_mib", g->member_day_mib);
    if (tl_record_has(&tl_genesis_record, "utc_offset_min", g->rules))
        tl_json_set_str(all, "utc_offset", tl_utc_offset_text(offset, g->utc_offset_min));
    tl_json_set_bool(all, "nodes_close_days", g->nodes_close_days);
    tl_json_set(all, "tolerance", tl_genesis_tolerance(g->members.count, g->quorum));
    return all;
}

static const struct tl_column fact_columns[] = {
    TL_COLUMN("name", "ledger", TEXT),
    TL_COLUMN("chain_id", "chain id", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("time", "time source", WORD),
    TL_COLUMN("first_date", "first date", DATE),
    TL_COLUMN("state_bits", "state bits", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("block_bytes", "block size limit", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("rules", "rules", NUMBER),
    TL_COLUMN("member_day_mib", "daily limit per member, MiB", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("utc_offset", "UTC offset", TEXT),
    TL_COLUMN("nodes_close_days", "nodes close days", FLAG, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("tolerance", "tolerance", TREE),
    TL_COLUMN_END};
static const struct tl_column member_columns[] = {
    TL_COLUMN("index", "#", NUMBER),
    TL_COLUMN("id", "member", MEMBER),
    TL_COLUMN("roles", "roles", TEXT),
    TL_COLUMN("address", "address", TEXT),
    TL_COLUMN("keys", "keys", NUMBER),
    TL_COLUMN("consensus_key", "consensus key", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "genesis.show",
    "Genesis file",
    {{.in = TL_IN_TABLE | TL_IN_JSON, .columns = fact_columns},
     {.in = TL_IN_TABLE, .columns = tl_tolerance_columns},
     {.key = "members", .list = true, .columns = member_columns}}};

static enum tl_status show(const struct tl_call *call, const struct tl_genesis_file *file,
                           struct tl_why *why)
{
    const struct tl_genesis *g = &file->genesis;
    struct tl_json *const take[] = {genesis_json(file),
                                    tl_tolerance_row(g->members.count, g->quorum), tl_json_array()};
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(g, i, &member); i++)
        tl_json_add(take[2], member_row(&member, i));
    return tl_emit(call->sink, &shape, take, why);
}

static enum tl_status show_file(const struct tl_call *call, const char *path, struct tl_why *why)
{
    struct tl_genesis_file file;
    enum tl_status status = tl_genesis_file_read(&file, path, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot use genesis file '%s'", path);
    status = show(call, &file, why);
    tl_genesis_file_free(&file);
    return status;
}

static enum tl_status run_create(struct tl_call *call, struct tl_why *why)
{
    const char *out = tl_opt_value(&call->args, "out");
    struct tl_genesis_plan plan;
    enum tl_status status = plan_read(&plan, &call->args, why);

    if (status != TL_OK)
        return status;
    if (out == NULL)
        return tl_failed(why, TL_ERR_USAGE, "see: tally genesis create --help", "missing: --out");
    status = tl_genesis_make(&plan, call->args.word, call->args.words, out, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot create genesis file '%s'", out);
    tl_rules_note(plan.rules);
    if (call->args.words > 1)
        tl_warning(TL_MEMBERS_SEE);
    else
        tl_note("if others join, " TL_MEMBERS_SEE);
    tl_day_end_warn(&(struct tl_epoch){.genesis = {.rules = plan.rules,
                                                   .utc_offset_min = plan.utc_offset_min,
                                                   .members.count = (uint32_t)call->args.words}},
                    tl_own_standard_offset(NULL), plan.has_utc_offset, "tally genesis create");
    return show_file(call, out, why);
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    enum tl_status status;

    if (call->args.words > 0)
        return show_file(call, call->args.word[0], why);
    status = tl_workspace_genesis(call->ws, &genesis, why);
    return status == TL_OK ? show(call, genesis, why) : status;
}

const struct tl_cmd tl_genesis_create_commands[] = {
    {.name = "genesis create",
     .usage = "--out FILE [--config YAML] MEMBER...",
     .summary = "create a genesis file from the members' public files",
     .more =
         "MEMBER is a member's directory or its member.txt. Members are numbered in the order "
         "given. The YAML file can set name, quorum, accept_weak_quorum, time (block or calendar), "
         "first_date, utc_offset, state_bits, block_bytes, delta_ms, heartbeat_ms, drift_ms, "
         "member_day_mib and "
         "rules (the rules version to start with; default: the newest released one). Without time, "
         "the nodes close each day that is over.",
     .example = "tally genesis create --out genesis.tally --name debts bank agency bureau",
     .options = create_options,
     TL_TAKES(1, TL_MEMBERS_MAX, "the members' directories"),
     .act = run_create},
    {.name = "genesis show",
     .usage = "[FILE]",
     .summary = "show a genesis file: members, quorum and fault tolerance",
     TL_TAKES(0, 1, ""),
     .act = run_show},
    TL_CMD_END};
