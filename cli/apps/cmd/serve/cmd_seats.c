/* Counts the free seats, and proposes more. */
#include "base/mem.h"
#include "call/owner.h"
#include "client/names.h"
#include "commands.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/memberdir.h"
#include "tl/staff.h"

#define MEMBER_BYTES ((size_t)64 << 10)

static const struct tl_opt options[] = {
    {"add", "N", "create this many seats, and propose them to the members"},
    {"dir", "DIR", "with --add: the member's directory (default: that of your own key)"},
    TL_OPT_END};

struct seat_addition {
    char dir[TL_PATH_MAX];
    char path[TL_PATH_MAX]; /* member.txt */
    struct tl_member file;
    struct tl_member ledger;
    struct tl_sink *accounts;
    uint8_t memory[MEMBER_BYTES];
    uint8_t keys[TL_MEMBER_KEYS_BYTES];
};

static bool is_retired(const struct seat_addition *a, const struct tl_member_key *key)
{
    const struct tl_json *rows = tl_sink_tree_value(a->accounts);
    char hex[2u * TL_PUBKEY_BYTES + 1u];

    tl_hex(hex, tl_bytes(key->key.b, sizeof key->key.b));
    TL_EACH_ITEM (row, rows)
        if (strcmp(tl_json_get_chars(row, "key"), hex) == 0)
            return tl_json_get(row, "removed_at") != NULL;
    return false;
}

static bool lists(struct tl_list keys, const struct tl_member_key *wanted)
{
    struct tl_member_key key;

    while (tl_list_next(&keys, &tl_member_key_record, &key))
        if (memcmp(key.key.b, wanted->key.b, sizeof key.key.b) == 0)
            return key.rights == wanted->rights && key.expires_ms == wanted->expires_ms;
    return false;
}

static bool is_for_pages(const struct tl_member_key *key)
{
    TL_TEXT(name, "%.*s", (int)key->name.len, (const char *)key->name.ptr);

    return tl_memberdir_seat_number(name) != 0 || strcmp(name, TL_MEMBERDIR_API_KEY) == 0 ||
           (key->rights & TL_RIGHT_PORTAL) != 0;
}

/* The plan takes all of member.txt, and must not carry another change along. */
static bool differs_only_in_seats(const struct seat_addition *a)
{
    const struct tl_member *x = &a->file;
    const struct tl_member *y = &a->ledger;
    struct tl_member_key key;
    bool same = x->roles == y->roles && tl_bytes_eq(x->address, y->address) &&
                tl_bytes_eq(x->tls_cert, y->tls_cert) &&
                memcmp(x->consensus_key.b, y->consensus_key.b, TL_PUBKEY_BYTES) == 0 &&
                memcmp(x->log_key.b, y->log_key.b, TL_PUBKEY_BYTES) == 0 &&
                memcmp(x->cosign_key.b, y->cosign_key.b, TL_PUBKEY_BYTES) == 0 &&
                memcmp(x->vault_key.b, y->vault_key.b, TL_PUBKEY_BYTES) == 0;

    for (struct tl_list keys = x->keys; tl_list_next(&keys, &tl_member_key_record, &key);)
        same = same && (is_for_pages(&key) || lists(y->keys, &key));
    for (struct tl_list keys = y->keys; tl_list_next(&keys, &tl_member_key_record, &key);)
        same = same && (is_retired(a, &key) || lists(x->keys, &key));
    return same;
}

static enum tl_status read_both(struct seat_addition *a, struct tl_workspace *ws,
                                struct tl_why *why)
{
    struct tl_arena arena;
    enum tl_status status = tl_staff_list(ws, a->accounts, why);

    tl_arena_init(&arena, a->memory, sizeof a->memory);
    if (status == TL_OK && !tl_memberdir_path(a->path, sizeof a->path, a->dir, TL_MEMBERDIR_PUBLIC))
        status = tl_why_set(why, TL_ERR_LIMIT, "path '%s' is too long", a->dir);
    if (status == TL_OK)
        status = tl_memberfile_read(&a->file, a->path, &arena, why);
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK)
        return status;
    for (uint32_t i = 0; tl_genesis_member(tl_names(ws->client), i, &a->ledger); i++)
        if (tl_bytes_eq(a->ledger.id, tl_bytes_str(ws->key.member)) && differs_only_in_seats(a))
            return TL_OK;
    return tl_failed(why, TL_ERR_CONFLICT,
                     "first propose that change: tally members propose --replace DIR",
                     "'%s' differs from the ledger in more than seats", a->path);
}

/* The seats of removed accounts leave the ledger, which makes room. */
static enum tl_status write_seats(struct seat_addition *a, uint32_t count, struct tl_why *why)
{
    struct tl_buf room = tl_buf(a->keys, sizeof a->keys);
    struct tl_list keys = a->file.keys;
    struct tl_member_key key;
    struct tl_owner owner;
    enum tl_status status;

    a->file.keys = (struct tl_list){0};
    while (tl_list_next(&keys, &tl_member_key_record, &key))
        if (!is_retired(a, &key))
            tl_list_add(&a->file.keys, &room, &tl_member_key_record, &key);
    tl_owner_of(&owner, a->dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = tl_memberfile_write(&a->file, a->path, why);
    if (status == TL_OK)
        status = tl_memberdir_add_seats(a->dir, &(struct tl_seat_plan){.count = count}, why);
    tl_owner_end(&owner);
    return status;
}

static enum tl_status propose(const struct tl_call *call, char *dir, struct tl_why *why)
{
    char replace[] = "--replace";
    struct tl_call inner = *call;
    const enum tl_status status = tl_opt_parse(&inner.args, tl_members_propose_commands->options, 2,
                                               (char *[]){replace, dir});

    return status == TL_OK ? tl_members_propose_commands->act(&inner, why) : status;
}

/* A member alone needs nobody's approval, and its plan is in force a few blocks later. */
static enum tl_status await(struct tl_workspace *ws, uint32_t before, struct tl_why *why)
{
    const uint64_t end_ms = tl_clock_mono_ms() + ws->config.timeout_ms;
    uint32_t count = before;
    enum tl_status status = TL_OK;

    if (tl_names(ws->client)->members.count > 1) {
        tl_note("the seats are free once the other members approve: tally members approve PLAN");
        return TL_OK;
    }
    for (; status == TL_OK && count <= before; tl_clock_sleep_ms(20))
        status = tl_clock_mono_ms() < end_ms
                     ? tl_staff_free_seats(ws, &count, why)
                     : tl_why_set(why, TL_ERR_TIMEOUT, "the plan is not in force yet");
    if (status == TL_OK)
        tl_note("%u seats are free", count);
    return status;
}

static enum tl_status add(struct tl_call *call, uint32_t count, uint32_t before, struct tl_why *why)
{
    struct seat_addition *a = tl_mem_new(1, sizeof *a);
    enum tl_status status = TL_OK;

    a->accounts = tl_sink_tree();
    tl_call_member_dir(call, a->dir);
    if (a->dir[0] == '\0')
        status = tl_failed(why, TL_ERR_USAGE, "see: tally staff seats --help", "missing: --dir");
    if (status == TL_OK)
        status = read_both(a, call->ws, why);
    if (status == TL_OK)
        status = write_seats(a, count, why);
    if (status == TL_OK)
        status = propose(call, a->dir, why);
    if (status == TL_OK)
        status = await(call->ws, before, why);
    tl_sink_free(a->accounts);
    tl_mem_free(a);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("free", "free seats", NUMBER),
                                               TL_COLUMN_END};
    struct tl_json *row;
    int64_t more = 0;
    uint32_t count = 0;
    enum tl_status status;

    if (tl_opt_given(&call->args, "add"))
        status =
            tl_opt_between(&call->args, "add", (struct tl_bounds){1, TL_MEMBER_KEYS_MAX}, 1, &more);
    else
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_staff_free_seats(call->ws, &count, why);
    if (status != TL_OK || more > 0)
        return status == TL_OK ? add(call, (uint32_t)more, count, why) : status;
    row = TL_OBJECT(TL_INT("free", count));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_staff_seats_commands[] = {
    {.name = "staff seats",
     .usage = "[--add N]",
     .summary = "count the free seats, or add more",
     .more = "Each account takes a seat: a signing key that nobody has had. --add writes the keys "
             "to DIR/keys/seats, adds author-serve.key and author-portal.key if they are missing, "
             "and proposes the change. "
             "It also takes the seats of removed accounts off the ledger. A single member can use "
             "the new seats at once; otherwise the other members approve the plan.",
     .example = "tally staff seats --add 10",
     .options = options,
     .act = run},
    TL_CMD_END};
