/* A member's side of joining: it invites, sees who waits, and approves. */
#include "invite.h"
#include "newcomers.h"
#include "private.h"

#include "commands.h"
#include "office_settings/checks.h"
#include "workspace/inside.h"

#define ROUTINE_TRIES   30
#define ROUTINE_WAIT_MS 100u
#define NO_WAIT                                                                                    \
    {                                                                                              \
        "no-wait", NULL, "return at once, even if the daily routine is not running"                \
    }

static const struct tl_opt invite_options[] = {
    {"commission", "PERCENT", "what an agency or law firm earns, such as 25"},
    {"share", "N", "its weight among your agencies (default: 1); 0: it gets no placements"},
    {"roles", "LIST", "its roles (default: agency)"},
    {"address", "HOST:PORT", "where others will reach your node, if you are the only member"},
    {"port", "N", "where the new machine calls (default: your node's port plus 100)"},
    {"days", "N", "how long the invitation works, up to 30 (default: 7)"},
    NO_WAIT,
    TL_OPT_END};
static const struct tl_opt joining_options[] = {
    {"wait", NULL, "first carry out your open invitations and approvals, as the routine does"},
    TL_OPT_END};
static const struct tl_hint hints[] = {{"address", "give --address HOST:PORT"},
                                       {"commission", "see --commission and --share"},
                                       {"port", "give --port N"},
                                       {"fingerprint", "see: tally members joining"},
                                       {NULL, NULL}};

/* Root works as the directory's owner, whose routine must read what is written. */
static enum tl_status begin(struct tl_call *call, struct tl_admissions *all, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK)
        status = tl_admissions_find(all, call->ws, why);
    return status == TL_OK ? tl_owner_follow(all->dir, why) : status;
}

static enum tl_status follow(struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_admissions_follow(ws, why);

    if (status != TL_ERR_CONFLICT)
        return status;
    *why = (struct tl_why){0};
    tl_note("another process is carrying out your invitations and approvals");
    return TL_OK;
}

/* Leaves the rest to the routine, or does it here. */
static enum tl_status carry_on(struct tl_call *call, const struct tl_admissions *all,
                               struct tl_why *why)
{
    const bool waits = !tl_opt_given(&call->args, "no-wait");
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(call->ws, &records, why);
    const bool runs = status == TL_OK && tl_routine_runs(records);

    (void)fflush(stdout);
    if (status != TL_OK || tl_admissions_are_followed(all))
        return status;
    if (runs)
        tl_changes_ring(call->ws);
    if (!waits) {
        if (!runs)
            tl_warning("nothing happens until you start the daily routine, or run: tally members "
                       "joining --wait");
        return TL_OK;
    }
    for (int i = 0; runs && i < ROUTINE_TRIES; i++) {
        tl_clock_sleep_ms(ROUTINE_WAIT_MS);
        if (tl_admissions_are_followed(all))
            return TL_OK;
    }
    tl_note("the daily routine has not taken this over, so leave this command running until the "
            "member has joined; after an interruption, run: tally members joining --wait");
    return follow(call->ws, why);
}

/* ---- members invite ---- */

static struct tl_json *values_of(const struct tl_args *args)
{
    struct tl_json *values = tl_json_object();
    uint8_t secret[TL_JOIN_SECRET_BYTES];

    for (const struct tl_opt *option = invite_options; option->value != NULL; option++)
        if (tl_opt_given(args, option->name))
            tl_json_set_str(values, option->name, tl_opt_value(args, option->name));
    tl_random(secret, sizeof secret);
    tl_json_set(values, "secret", tl_json_hex(tl_bytes(secret, sizeof secret)));
    tl_json_set_str(values, "member", args->word[0]);
    return values;
}

static void invitation_show(const struct tl_call *call, const struct tl_json *admission)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", TEXT),
        TL_COLUMN("roles", "roles", TEXT),
        TL_COLUMN("contact", "calls at", TEXT),
        TL_COLUMN("expires_on", "expires (UTC)", DATE),
        TL_COLUMN("invitation", "invitation", TEXT, .in = TL_IN_DATA),
        TL_COLUMN_END};
    struct tl_json *row = tl_json_object();
    char code[TL_JOIN_CODE_TEXT];

    tl_invitation_code(code, call->ws, admission);
    TL_SET(
        row, TL_STR("member", tl_json_get_str(admission, "member")),
        TL_STR("roles", tl_json_get_str(admission, "roles")),
        TL_STR("contact", tl_json_get_str(admission, "contact")),
        TL_STR("expires_on", TL_DATE((int32_t)(tl_json_get_int(admission, "expires_s") / 86400))),
        TL_STR("invitation", code));
    tl_out_one(&call->out, columns, row);
    if (call->out.format == TL_OUT_TABLE)
        (void)printf("\nhave them run this on their machine, with its address; it works once\n"
                     "  sudo tally join '%s' --address HOST:7001\n",
                     code);
}

static enum tl_status run_invite(struct tl_call *call, struct tl_why *why)
{
    struct tl_admissions all;
    struct tl_json *admission = NULL;
    struct tl_json *values;
    enum tl_status status = begin(call, &all, why);

    if (status != TL_OK)
        return status;
    values = values_of(&call->args);
    status = tl_invitation_make(call->ws, values, &admission, why);
    if (status == TL_OK) {
        tl_warning("a guest sees only its own debts and can stop nobody, so first consider: tally "
                   "guest invite.  This invites a voter, who sees all debts, and who among two or "
                   "three voters can stop the ledger");
        invitation_show(call, admission);
    }
    tl_json_free(admission);
    tl_json_free(values);
    return status == TL_OK ? carry_on(call, &all, why) : status;
}

/* ---- members joining ---- */

static void approval_explain(const struct tl_json *row)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", TEXT),
        TL_COLUMN("roles", "roles", TEXT),
        TL_COLUMN("address", "address", TEXT),
        TL_COLUMN("fingerprint", "fingerprint", TEXT),
        TL_COLUMN("approved_by", "approved by", TEXT, .sparse = true),
        TL_COLUMN("reads", "reads", PROSE),
        TL_COLUMN("quorum", "quorum", PROSE),
        TL_COLUMN("terms", "terms", PROSE, .sparse = true),
        TL_COLUMN_END};

    (void)printf("\n");
    tl_out_one(&(struct tl_out){.format = TL_OUT_TABLE}, columns, tl_json_keep(row));
    (void)printf("\ncall them, and approve with the fingerprint that their machine shows\n"
                 "  tally members admit %s FINGERPRINT\n",
                 tl_json_get_str(row, "member"));
}

static void rows_show(const struct tl_call *call, const struct tl_json *rows)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", TEXT),
        TL_COLUMN("state", "state", WORD),
        TL_COLUMN("text", "progress", PROSE),
        TL_COLUMN("roles", "roles", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("address", "address", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("fingerprint", "fingerprint", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("reads", "reads", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("quorum", "quorum", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("terms", "terms", TEXT, .in = TL_IN_DATA),
        TL_COLUMN_END};

    tl_out_rows(&call->out, columns, tl_json_keep(rows));
    for (size_t i = 0; i < tl_json_count(rows) && call->out.format == TL_OUT_TABLE; i++)
        if (tl_json_has_str(tl_json_at(rows, i), "state", "to_approve"))
            approval_explain(tl_json_at(rows, i));
}

static enum tl_status run_joining(struct tl_call *call, struct tl_why *why)
{
    struct tl_admissions all;
    struct tl_json *admissions = NULL;
    struct tl_roster *roster = NULL;
    enum tl_status status = begin(call, &all, why);

    if (status == TL_OK && tl_opt_given(&call->args, "wait"))
        status = follow(call->ws, why);
    if (status == TL_OK)
        status = tl_admissions_read(&all, &admissions, why);
    if (status == TL_OK)
        status = tl_roster_read(&roster, call->ws, why);
    if (status == TL_OK) {
        struct tl_json *rows = tl_newcomer_rows(roster, admissions);

        rows_show(call, rows);
        tl_json_free(rows);
    }
    tl_roster_free(roster);
    tl_json_free(admissions);
    return status;
}

/* ---- members admit, members withdraw ---- */

static enum tl_status run_admit(struct tl_call *call, struct tl_why *why)
{
    struct tl_admissions all;
    enum tl_status status = begin(call, &all, why);

    if (status == TL_OK)
        status = tl_newcomer_approve(call->ws, call->args.word[0], call->args.word[1], why);
    if (status != TL_OK)
        return status;
    tl_note("you have approved '%s'. " TL_NEWCOMER_READS, call->args.word[0]);
    return carry_on(call, &all, why);
}

static enum tl_status run_withdraw(struct tl_call *call, struct tl_why *why)
{
    struct tl_admissions all;
    enum tl_status status = begin(call, &all, why);

    if (status == TL_OK)
        status = tl_newcomer_withdraw(call->ws, call->args.word[0], why);
    if (status == TL_OK)
        tl_note("withdrawn; see: tally members joining");
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_members_invite_commands[] = {
    {.name = "members invite",
     .usage = "NAME [--commission PERCENT] [--address HOST:PORT] [options]",
     .summary = "invite a new member that runs its own node",
     .more = "Prints the command for the new machine. It works once, and replaces an earlier "
             "invitation of that name. The daily routine waits for the machine; without the "
             "routine, this command does. Once the members have approved an agency, your policy "
             "offers it new and open debts.",
     .example = "tally members invite north --commission 25 --address acme.example:7001",
     .options = invite_options,
     .hints = hints,
     TL_TAKES(1, 1, "the new member's name"),
     .act = run_invite},
    TL_CMD_END};

const struct tl_cmd tl_members_joining_commands[] = {
    {.name = "members joining",
     .usage = "[--wait]",
     .summary = "list who is invited or waits for approval",
     .options = joining_options,
     .act = run_joining},
    {.name = "members admit",
     .usage = "NAME FINGERPRINT",
     .summary = "approve an invited member",
     .more = "The approval covers two plans, for 30 days. The first lets the member read the "
             "ledger. The second gives it a vote, once its node has caught up.",
     .options = TL_OPTIONS(NO_WAIT),
     .hints = hints,
     TL_TAKES(2, 2, "the new member's name and fingerprint"),
     .act = run_admit},
    {.name = "members withdraw",
     .usage = "NAME",
     .summary = "withdraw an invitation or an approval",
     TL_TAKES(1, 1, "the new member's name"),
     .act = run_withdraw},
    TL_CMD_END};
