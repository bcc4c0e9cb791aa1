/* How a node is: its own words, and its peers. */
#include "base/moment.h"
#include "client/epoch_walk.h"
#include "client/names.h"
#include "client/requests.h"
#include "commands.h"
#include "genesis_make.h"
#include "private.h"
#include "programs.h"
#include "routine_status.h"
#include "rules_notes.h"
#include "show/show.h"
#include "webhook_status.h"
#include "workspace/inside.h"

#include "tl/api_damage.h"
#include "tl/automation.h"
#include "tl/health.h"
#include "tl/memberdir.h"

static const struct tl_opt status_options[] = {
    {"check", NULL,
     "exit with 11 if data is lost or damaged, 12 if nothing can be recorded, or 13 if a task has "
     "failed"},
    {"can-stop", NULL,
     "exit with 0 if this member may stop now without halting the ledger, and with 12 if not"},
    TL_OPT_TO,
    TL_OPT_END};

/* clang-format off */
#define PEER_COLUMNS \
    TL_COLUMN("id", "member", MEMBER, .rank = 1), TL_COLUMN("roles", "roles", TEXT), \
    TL_COLUMN("address", "address", TEXT, .rank = 7), TL_COLUMN("up", "up", FLAG, .in = TL_IN_DATA), \
    TL_COLUMN("height", "height", NUMBER, .rank = 3), \
    TL_COLUMN("dropped", "dropped", NUMBER, .in = TL_IN_DATA), \
    TL_COLUMN("faults", "faults", NUMBER, .in = TL_IN_DATA)
#define STATE_COLUMNS \
    TL_COLUMN("state", "state", WORD, .rank = 2), TL_COLUMN("root", "root", WORD, .rank = 4), \
    TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA), \
    TL_COLUMN("link", "connection", WORD, .in = TL_IN_DATA)
/* clang-format on */

static const struct tl_column member_columns[] = {PEER_COLUMNS, STATE_COLUMNS, TL_COLUMN_END};
static const struct tl_column program_columns[] = {
    PEER_COLUMNS,
    TL_COLUMN("program", "version", TEXT, .rank = 5),
    TL_COLUMN("wire", "protocol", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("rules", "rules", TEXT, .rank = 6),
    TL_COLUMN("rules_oldest", "oldest rules", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("rules_newest", "newest rules", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("heard_age_ms", "last seen (ms)", NUMBER, .in = TL_IN_DATA),
    STATE_COLUMNS,
    TL_COLUMN_END};
static const struct tl_column note_columns[] = {TL_COLUMN("text", "note", PROSE), TL_COLUMN_END};
static const struct tl_shape members_shape = {
    "members",
    "Members",
    {{.list = true, .columns = program_columns, .record = &tl_peer_record},
     {.list = true, .in = TL_IN_TABLE, .columns = note_columns}}};

/* `programs` may be NULL. */
static struct tl_json *peers(struct tl_list list, const struct tl_node_health *node,
                             const struct tl_programs *programs)
{
    struct tl_json *rows = tl_json_array();
    struct tl_peer peer;

    for (uint32_t m = 0; tl_list_next(&list, &tl_peer_record, &peer); m++) {
        struct tl_json *row = tl_show_record(&tl_peer_record, &peer);
        char words[256];

        tl_words_print(&tl_role_words, peer.roles, words, sizeof words);
        tl_json_set_str(row, "roles", words);
        if (programs != NULL)
            tl_programs_show(programs, row);
        if (node->up)
            tl_member_health_show(node->member[m], row);
        else
            tl_json_set_str(row, "state",
                            tl_member_state_name(peer.up ? TL_VOTER_UNCONFIRMED : TL_VOTER_DOWN));
        tl_json_add(rows, row);
    }
    return rows;
}

static void note_add(struct tl_json *notes, const char *text)
{
    tl_json_add(notes, TL_OBJECT(TL_STR("text", text)));
}

/* For people: why each member does not vote, and who may stop. */
static struct tl_json *member_notes(const struct tl_json *members,
                                    const struct tl_node_health *node)
{
    struct tl_json *notes = tl_json_array();

    TL_TEXT(spare, "%u more member%s may stop without halting the ledger.",
            (unsigned)node->may_stop, node->may_stop == 1 ? "" : "s");
    TL_EACH_ITEM (row, members) {
        TL_TEXT(text, "%s %s.", tl_json_get_str(row, "id"), tl_json_get_str(row, "reason"));

        if (tl_json_get(row, "reason") != NULL && !node->estimated)
            note_add(notes, text);
    }
    if (!node->up)
        note_add(notes, "This key may not read the node's status, which says who can vote.");
    else if (node->cause != TL_TROUBLE_NONE)
        note_add(notes, "This node cannot record entries now.");
    else if (tl_json_count(members) > 1)
        note_add(notes, node->may_stop > 0 ? spare : "No voting member may stop now.");
    if (node->estimated)
        note_add(notes,
                 "This node does not say who can vote, so only connections and heights count.");
    return notes;
}

static bool begins(struct tl_bytes name, const char *with)
{
    size_t len = strlen(with);

    return name.len > len && memcmp(name.ptr, with, len) == 0;
}

static struct tl_json *counters(struct tl_list list)
{
    struct tl_json *object = tl_json_object();
    struct tl_counter counter;

    while (tl_list_next(&list, &tl_counter_record, &counter)) {
        TL_TEXT(name, "%.*s", (int)counter.name.len, (const char *)counter.name.ptr);

        if (!begins(counter.name, TL_COUNTER_MEMBER)) /* the members' rows show those */
            tl_json_set_int(object, name, (int64_t)counter.value);
    }
    return object;
}

static uint64_t counter_of(struct tl_list list, const char *prefix, struct tl_bytes place)
{
    struct tl_counter counter;
    size_t len = strlen(prefix);

    while (tl_list_next(&list, &tl_counter_record, &counter)) {
        if (begins(counter.name, prefix) &&
            tl_bytes_eq(tl_bytes(counter.name.ptr + len, counter.name.len - len), place))
            return counter.value;
    }
    return UINT64_MAX;
}

/* "ledger 79.3 GiB, vault 1.2 GiB (12 days)": each disk by what is first on it. */
static void print_room(struct tl_list list, char *text, size_t cap)
{
    const size_t prefix = strlen(TL_COUNTER_FREE);
    struct tl_list left = list;
    struct tl_counter counter;

    text[0] = '\0';
    while (tl_list_next(&left, &tl_counter_record, &counter)) {
        struct tl_bytes place = counter.name;
        uint64_t days;

        if (!begins(place, TL_COUNTER_FREE))
            continue;
        place = tl_bytes(place.ptr + prefix, place.len - prefix);
        days = counter_of(list, TL_COUNTER_DAYS, place);
        tl_shorten_more(text, cap, "%s%.*s %llu.%llu GiB", text[0] == '\0' ? "" : ", ",
                        (int)place.len, (const char *)place.ptr,
                        (unsigned long long)(counter.value >> 30),
                        (unsigned long long)(((counter.value >> 20) % 1024u) * 10u / 1024u));
        if (days != UINT64_MAX)
            tl_shorten_more(text, cap, " (%llu days)", (unsigned long long)days);
    }
}

/* What the members that vote, and their quorum, are good for: by the newest epoch that is
 * proven.  A node that does not say leaves it out. */
static void withstands(struct tl_json *row, const struct tl_workspace *ws)
{
    struct tl_why why = {0};
    struct tl_bytes chain;
    struct tl_epoch epoch;
    uint32_t voters;
    char text[TL_GENESIS_FAILURES_TEXT];

    if (tl_epochs_ask(ws->client, &chain, &why) != TL_OK ||
        tl_epoch_walk(&epoch, chain, &ws->genesis, &why) != TL_OK)
        return;
    voters = epoch.genesis.members.count - tl_popcount32(tl_epoch_silent(&epoch));
    tl_genesis_withstands(voters, epoch.genesis.quorum, text, sizeof text);
    TL_SET(row, TL_INT("voters", voters), TL_INT("quorum", epoch.genesis.quorum),
           TL_STR("withstands", text));
    tl_genesis_failures(voters, epoch.genesis.quorum, text, sizeof text);
    tl_json_set_str(row, "if_a_member_fails", text);
}

/* Every member needs one: personal data of accounts that are not placed has no other copy. */
static void last_backup(struct tl_json *row)
{
    char when[TL_MOMENT_TEXT] = "none: tally backup make";
    int64_t made_s;

    if (tl_json_number(tl_json_get(tl_json_get(row, "counters"), TL_COUNTER_BACKUP), &made_s))
        tl_moment_text(when, made_s, 0);
    tl_json_set_str(row, "last_backup", when);
}

static const struct tl_column status_columns[] = {
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("member", "member", MEMBER),
    TL_COLUMN("version", "version", TEXT),
    TL_COLUMN("rules", "rules", NUMBER, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("height", "height", NUMBER),
    TL_COLUMN("view", "view", NUMBER),
    TL_COLUMN("log_size", "records", NUMBER),
    TL_COLUMN("log_root", "log root", TEXT),
    TL_COLUMN("state_root", "state root", TEXT),
    TL_COLUMN("business_date", "days are closed until", DATE),
    TL_COLUMN("next_day_over", "ledger's day ends at", TEXT),
    TL_COLUMN("final_age_ms", "last block, ms ago", NUMBER),
    TL_COLUMN("uptime_ms", "uptime, ms", NUMBER),
    TL_COLUMN("waiting_for", "waiting for", TEXT),
    TL_COLUMN("healthy", "can record entries", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("health", "health", WORD, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("remedy", "what to do", TEXT, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("may_stop", "more members that may stop", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("can_stop", "this member may stop", FLAG, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("voters", "voters", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("quorum", "quorum", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("withstands", "tolerates", TEXT),
    TL_COLUMN("shipped_checked", "shipped files checked", TEXT, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("last_backup", "last backup", TEXT),
    TL_COLUMN("backup_checked", "nightly backup checked", TEXT, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("backup_restored", "trial restore passed", TEXT, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("backup_risk", "risk to the backups", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("routine", "routine", TEXT, .in = TL_IN_TABLE | TL_IN_JSON),
    TL_COLUMN("routine_state", "routine's state", WORD, .in = TL_IN_JSON),
    TL_COLUMN("routine_problems", "routine's problems", TREE, .in = TL_IN_JSON),
    TL_COLUMN("holds", "holds of automatic acts", TREE, .in = TL_IN_JSON),
    TL_COLUMN("webhook_problems", "webhooks' problems", TREE, .in = TL_IN_JSON),
    TL_COLUMN("contract_problems", "contract's problems", TREE, .in = TL_IN_JSON),
    TL_COLUMN("records_problems", "records' problems", TREE, .in = TL_IN_JSON),
    TL_COLUMN("rules_advice", "advice on the rules", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("room_left", "free disk space", TEXT),
    TL_COLUMN("blocks_from", "keeps blocks from", NUMBER),
    TL_COLUMN("leaves_from", "keeps records from", LEAF),
    TL_COLUMN("elsewhere", "older records", TEXT),
    TL_COLUMN("if_a_member_fails", "if a member fails", TEXT),
    TL_COLUMN_END};
static const struct tl_column problem_columns[] = {TL_COLUMN("text", "problem", PROSE),
                                                   TL_COLUMN_END};
static const struct tl_column rules_columns[] = {TL_COLUMN("text", "rules", PROSE), TL_COLUMN_END};
static const struct tl_shape status_shape = {
    "status",
    "Node status",
    {{.columns = status_columns, .record = &tl_node_status_record},
     {.list = true, .in = TL_IN_TABLE, .columns = member_columns, .record = &tl_peer_record},
     {.list = true, .in = TL_IN_TABLE, .columns = note_columns},
     {.list = true, .in = TL_IN_TABLE, .columns = problem_columns},
     {.list = true, .in = TL_IN_TABLE, .columns = rules_columns}}};

static void problems_add(struct tl_json *rows, const struct tl_json *all)
{
    TL_EACH_ITEM (item, all) {
        char text[TL_PROBLEM_TEXT];

        tl_json_add(rows, TL_OBJECT(TL_STR("text", tl_routine_problem_text(text, item))));
    }
}

/* For people: whole sentences, which a table would cut. */
static struct tl_json *problems(const struct tl_json *status)
{
    struct tl_json *rows = tl_json_array();
    int64_t alarms;

    if (tl_json_number(tl_json_get(tl_json_get(status, "counters"), TL_COUNTER_DAMAGE), &alarms) &&
        alarms != 0)
        tl_json_add(rows, TL_OBJECT(TL_STR("text", tl_damage_remedy((uint64_t)alarms))));
    problems_add(rows, tl_json_get(status, "contract_problems"));
    problems_add(rows, tl_json_get(status, "records_problems"));
    problems_add(rows, tl_json_get(status, "routine_problems"));
    problems_add(rows, tl_json_get(status, "webhook_problems"));
    TL_EACH_ITEM (hold, tl_json_get(status, "holds"))
        tl_json_add(rows, TL_OBJECT(TL_STR("text", tl_json_get_str(hold, "line"))));
    if (tl_json_get(status, "backup_risk") != NULL) {
        TL_TEXT(text, "to do: %s; see docs/operate/backup.md",
                tl_json_get_str(status, "backup_risk"));

        tl_json_add(rows, TL_OBJECT(TL_STR("text", text)));
    }
    if (tl_json_count(rows) > 0)
        return rows;
    tl_json_free(rows);
    return NULL;
}

static bool any_failed(const struct tl_json *all)
{
    TL_EACH_ITEM (item, all)
        if (tl_json_get_bool(item, "failed"))
            return true;
    return false;
}

static enum tl_status failure_of(const struct tl_json *status, const struct tl_node_health *node)
{
    if (any_failed(tl_json_get(status, "records_problems")) || node->damage != 0)
        return TL_ERR_CORRUPT;
    if (node->cause != TL_TROUBLE_NONE)
        return TL_ERR_NO_QUORUM;
    return any_failed(tl_json_get(status, "routine_problems")) ||
                   any_failed(tl_json_get(status, "webhook_problems"))
               ? TL_ERR_IO
               : TL_OK;
}

/* Records that are out of reach have a problem of their own, and records that nobody has begun hold
 * nothing. */
static void holds_set(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_json *holds;

    if (ws->records.db == NULL)
        return;
    if (tl_holds_read(ws, &holds, &(struct tl_why){0}) == TL_OK)
        tl_json_set(row, "holds", holds);
    else
        tl_json_free(holds);
}

static struct tl_json *rules_advice(const struct tl_json *row)
{
    const char *advice = tl_json_get_chars(row, "rules_advice");
    struct tl_json *rows = advice != NULL ? tl_json_array() : NULL;

    if (rows != NULL)
        tl_json_add(rows, TL_OBJECT(TL_STR("text", advice)));
    return rows;
}

static struct tl_json *status_row(struct tl_workspace *ws, const struct tl_node_health *node)
{
    struct tl_json *row = tl_show_record(&tl_node_status_record, &node->status);
    char room[256];

    print_room(node->status.counters, room, sizeof room);
    TL_SET(row, TL_TREE("members", peers(node->status.members, node, NULL)),
           TL_TREE("counters", counters(node->status.counters)), TL_STR("room_left", room),
           TL_INT("may_stop", node->may_stop), TL_BOOL("can_stop", node->can_stop));
    tl_node_health_show(node, row);
    withstands(row, ws); /* from here on, other answers take the place of the status */
    last_backup(row);
    tl_contract_status(row, ws);
    tl_records_status(row, ws);
    tl_routine_status(row, ws);
    holds_set(row, ws);
    tl_webhook_status(row, ws);
    tl_rules_status(row, ws);
    return row;
}

/* Without an option, exit code 0 only says that the node answers, so that one can wait for it. */
static enum tl_status run_status(struct tl_call *call, struct tl_why *why)
{
    const bool check = tl_opt_given(&call->args, "check");
    const bool can_stop = tl_opt_given(&call->args, "can-stop");
    struct tl_node_health node;
    enum tl_status status = tl_node_health_ask(call->ws, &node, why);
    enum tl_status failure;
    struct tl_json *members;
    struct tl_json *row;

    if (status != TL_OK)
        return check && node.cause == TL_TROUBLE_DAMAGED ? TL_ERR_CORRUPT : status;
    row = status_row(call->ws, &node);
    failure = check ? failure_of(row, &node) : TL_OK;
    if (failure == TL_OK && can_stop && !node.can_stop)
        failure = TL_ERR_NO_QUORUM;
    members = tl_json_keep(tl_json_get(row, "members"));
    status = tl_emit(call->sink, &status_shape,
                     (struct tl_json *const[]){row, members, member_notes(members, &node),
                                               problems(row), rules_advice(row)},
                     why);
    if (status != TL_OK || failure == TL_OK)
        return status;
    *why = (struct tl_why){0}; /* the result names the cause */
    return failure;
}

/* Every key may list the members, but their states need the right to read the status. */
static enum tl_status run_members(struct tl_call *call, struct tl_why *why)
{
    struct tl_programs programs;
    struct tl_node_health node;
    struct tl_member_list list;
    struct tl_json *rows;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK)
        status = tl_why_wrap(why, tl_programs_ask(call->ws->client, &programs, why),
                             "cannot get the members' versions");
    if (status != TL_OK)
        return status;
    status = tl_node_health_ask(call->ws, &node, why);
    list.members = node.status.members;
    if (status == TL_ERR_DENIED) {
        *why = (struct tl_why){0};
        status = tl_why_wrap(why, tl_ask_members(call->ws->client, &list, why),
                             "cannot get the members");
    }
    if (status != TL_OK)
        return status;
    rows = peers(list.members, &node, &programs);
    return tl_emit(call->sink, &members_shape,
                   (struct tl_json *const[]){rows, member_notes(rows, &node)}, why);
}

const struct tl_cmd tl_status_commands[] = {
    {.name = "status",
     .usage = "[--check] [--can-stop]",
     .summary = "show a node's height, health and what it is waiting for",
     .options = status_options,
     .act = run_status},
    {.name = "members",
     .usage = "",
     .summary = "list the members, their states, and how many may stop",
     .options = TL_OPTIONS(TL_OPT_TO),
     .act = run_members},
    TL_CMD_END};
