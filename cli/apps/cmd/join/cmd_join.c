/* A new machine becomes a member in one command. */
#include "private.h"
#include "roster.h"

#include "base/path.h"
#include "base/tree.h"
#include "commands.h"
#include "members/day_end.h"
#include "setup/first.h"
#include "setup/machine.h"
#include "setup/member_context.h"
#include "setup/node_child.h"
#include "setup/routine.h"

#define FINISHED   "joined" /* a file: the first admin has a link */
#define NAME_SPACE 64u      /* for the names of the files in the directory */

static const struct tl_opt options[] = {
    {"address", "HOST:PORT", "the address at which the other members reach your node"},
    {"listen", "HOST:PORT",
     "the address to listen on (default: --address, or all behind a router)"},
    {"dir", "DIR", "the member's directory (default: as with tally init)"},
    {"wait", "SECONDS", "give up waiting after this long; run it again to go on"},
    {"tallyd", "PATH", "the node program (default: next to tally)"},
    TL_OPT_END};
static const struct tl_hint hints[] = {
    {"address", "give --address HOST:PORT"}, {"dir", "give --dir DIR"}, {NULL, NULL}};

struct join {
    struct tl_arrival arrival;
    struct tl_routine_setup routine;
    struct tl_first first; /* for its pages and link */
    char program[TL_PATH_MAX];
    bool by_systemd;
    bool named;  /* it has a context */
    bool chosen; /* which counts from now on */
};

static enum tl_status addresses_read(struct tl_arrival *a, const struct tl_args *args,
                                     struct tl_why *why)
{
    a->address = tl_opt_value(args, "address");
    a->listen = tl_opt_value(args, "listen");
    if (a->address == NULL || !tl_join_address_ok(a->address) ||
        (a->listen != NULL && !tl_join_address_ok(a->listen)))
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "the members need this machine's host and a port, such as "
                            "north.example:7001");
    if (tl_reach_is_loopback(a->address) && !tl_reach_is_loopback(a->code.contact))
        return tl_why_field(why, TL_ERR_USAGE, "address", "no other machine can reach %s",
                            a->address);
    return TL_OK;
}

static enum tl_status dir_choose(struct tl_arrival *a, const char *given, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (given == NULL)
        tl_owner_system(&a->owner);
    if (a->owner.other)
        TL_FORMAT(a->dir, TL_MACHINE_MEMBERS "/%s", a->code.member);
    else
        status = tl_path_whole(a->dir, given != NULL ? given : a->code.member, why);
    if (status == TL_OK && strlen(a->dir) + NAME_SPACE >= TL_PATH_MAX)
        return tl_why_field(why, TL_ERR_LIMIT, "dir", "the directory's path is too long");
    return status;
}

static enum tl_status invitation_read(struct tl_arrival *a, const struct tl_args *args,
                                      struct tl_why *why)
{
    enum tl_status status = tl_join_code_read(&a->code, args->word[0], why);

    if (status != TL_OK && strstr(args->word[0], ".tally") != NULL)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no file \"%s\"", args->word[0]);
    if (status == TL_OK)
        status = addresses_read(a, args, why);
    return status == TL_OK ? dir_choose(a, tl_opt_value(args, "dir"), why) : status;
}

static enum tl_status founder_read(struct tl_arrival *a, const struct tl_args *args,
                                   struct tl_why *why)
{
    a->listen = tl_opt_value(args, "listen");
    if (tl_opt_given(args, "address"))
        return tl_why_set(why, TL_ERR_USAGE,
                          "the genesis file has your address, so leave out --address");
    if (a->listen != NULL && !tl_join_address_ok(a->listen))
        return tl_why_set(why, TL_ERR_USAGE, "--listen needs a host and a port");
    return tl_founder_enter(a, args->word[0], tl_opt_value(args, "dir"), why);
}

static enum tl_status arguments_read(struct join *j, const struct tl_call *call, struct tl_why *why)
{
    static const struct tl_opt routine_options[] = {TL_ROUTINE_OPTIONS, TL_OPT_END};
    const struct tl_args *args = &call->args;
    struct tl_arrival *a = &j->arrival;
    int64_t wait_s = 0;
    enum tl_status status = TL_OK;

    a->founds = tl_file_exists(args->word[0]);
    if (tl_opt_given(args, "wait"))
        status = tl_opt_between(args, "wait", (struct tl_bounds){1, INT32_MAX}, 0, &wait_s);
    if (status == TL_OK)
        status = a->founds ? founder_read(a, args, why) : invitation_read(a, args, why);
    if (status != TL_OK)
        return status;
    a->until_ms = wait_s != 0 ? tl_clock_mono_ms() + (uint64_t)wait_s * 1000u : 0;
    a->tallyd = tl_node_program(tl_opt_value(args, "tallyd"), j->program);
    j->by_systemd = a->owner.other && tl_machine_starts();
    return tl_routine_setup_read(&j->routine, &(struct tl_args){.own = routine_options},
                                 &(struct tl_routine_member){a->code.member, a->owner.other, false},
                                 why);
}

/* ---- what a member needs besides its node ---- */

static bool has_file(const struct tl_arrival *a, const char *name)
{
    TL_PATH(path, a->dir, name);

    return tl_file_exists(path);
}

static enum tl_status pages_prepare(struct join *j, struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_arrival *a = &j->arrival;
    enum tl_status status = tl_owner_begin(&a->owner, why);

    if (status == TL_OK && a->owner.other && !has_file(a, TL_STAFF_SETTINGS))
        status = tl_first_pages_place(a->dir, why);
    if (status == TL_OK)
        status = tl_first_admin_make(&j->first, ws, why);
    tl_owner_end(&a->owner);
    return status;
}

static enum tl_status equip(struct join *j, struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_arrival *a = &j->arrival;
    struct tl_why fault = {0};
    enum tl_status status = TL_OK;

    if (!has_file(a, TL_ROUTINE_SETTINGS))
        status = tl_routine_setup_write(&j->routine, a->dir, why);
    if (status == TL_OK && !has_file(a, FINISHED))
        status = pages_prepare(j, ws, why);
    if (status == TL_OK && j->by_systemd)
        status = tl_machine_start(TL_UNIT_ROUTINE, a->code.member, why);
    if (status == TL_OK && j->by_systemd)
        status = tl_machine_start(TL_UNIT_PAGES, a->code.member, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "you have joined, but must run this again to finish");
    j->named =
        tl_member_context_make(a->code.member, a->dir, a->owner.other, &j->chosen, &fault) == TL_OK;
    if (!j->named)
        tl_warning("you have joined, but have no context: %s", fault.text);
    return TL_OK;
}

/* ---- what is told ---- */

static void next_steps(const struct join *j)
{
    const struct tl_arrival *a = &j->arrival;

    if (!j->named)
        (void)printf("\npoint tally at it\n  tally context add %s --dir %s\n", a->code.member,
                     a->dir);
    else if (!j->chosen)
        (void)printf("\npoint tally at it\n  tally context use %s\n", a->code.member);
    if (!j->by_systemd)
        (void)printf("\nstart the pages and the daily routine\n  tally serve\n  tally run\n");
    if (j->first.link[0] != '\0')
        (void)printf("\nsign in with this link, which works once, within %d days\n  %s\n",
                     TL_STAFF_LINK_DAYS, j->first.link);
}

static void tell(const struct join *j, const struct tl_call *call, const struct tl_roster *roster)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", TEXT),
        TL_COLUMN("ledger", "ledger", TEXT),
        TL_COLUMN("directory", "directory", TEXT),
        TL_COLUMN("voters", "voters", NUMBER),
        TL_COLUMN("quorum", "quorum", NUMBER),
        TL_COLUMN("sign_in_link", "sign-in link", TEXT, .in = TL_IN_JSON),
        TL_COLUMN_END};
    const struct tl_arrival *a = &j->arrival;
    struct tl_json *row = TL_OBJECT(
        TL_STR("member", a->code.member), TL_BYTES("ledger", roster->now.genesis.name),
        TL_STR("directory", a->dir), TL_INT("voters", tl_roster_voters(roster)),
        TL_INT("quorum", roster->now.genesis.quorum), TL_FILLED("sign_in_link", j->first.link));

    tl_out_one(&call->out, columns, row);
    if (call->out.format == TL_OUT_TABLE)
        next_steps(j);
    (void)fflush(stdout);
    if (!j->by_systemd)
        tl_warning("your node runs in the background, and the others rely on it; after a restart "
                   "of this machine, run: tallyd %s",
                   a->dir);
    tl_warning("set up backups now: the members may be unable to go on without your keys");
    tl_day_end_warn(&roster->now, tl_own_standard_offset(NULL), true, "tally members propose");
}

static enum tl_status finish_note(const struct tl_arrival *a, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = tl_owner_begin(&a->owner, why);

    if (status == TL_OK && tl_path_join(path, sizeof path, a->dir, FINISHED))
        status = tl_file_write(path, tl_bytes_str("\n"), TL_FILE_PUBLIC, why);
    tl_owner_end(&a->owner);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct join j = {.named = false};
    struct tl_workspace *ws = NULL;
    struct tl_roster *roster = NULL;
    enum tl_status status = arguments_read(&j, call, why);

    if (status == TL_OK && !j.arrival.founds)
        status = tl_arrival_enter(&j.arrival, why);
    if (status == TL_OK)
        status = tl_arrival_catch_up(&j.arrival, &ws, why);
    if (status == TL_OK)
        status = tl_roster_read(&roster, ws, why);
    if (status == TL_OK)
        status = equip(&j, ws, why);
    if (status == TL_OK) {
        tell(&j, call, roster);
        status = finish_note(&j.arrival, why);
    } else if (status == TL_ERR_UNREACHABLE && !j.arrival.founds && j.arrival.claim[0] == '\0') {
        status = tl_failed(why, status,
                           "ask the inviter whether the invitation is still open, and its port too",
                           "%s", why->text);
    }
    tl_roster_free(roster);
    tl_workspace_free(ws);
    tl_json_free(j.arrival.answer);
    tl_routine_setup_free(&j.routine);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_join_commands[] = {
    {.name = "join",
     .usage = "INVITATION --address HOST:PORT [options] | GENESIS [options]",
     .summary = "join a ledger, by invitation or as a founder",
     .more = "Makes your keys, shows their fingerprint, and waits until the members approve. It "
             "then starts your node, which catches up and gets its vote, and prints a link with "
             "which your first admin signs in. After an interruption, run the same command again."
             "\n\nA founder gives the genesis file instead. The command finds the directory that "
             "tally keygen made, and then does the same without waiting for anybody.",
     .example = "tally join INVITATION --address north.example:7001",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 1, "the invitation"),
     .act = run},
    TL_CMD_END};
