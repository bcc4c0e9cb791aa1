/* Manages the accounts with which staff sign in to the pages. */
#include "commands.h"

#include "tl/compliance.h"
#include "tl/security.h"
#include "tl/staff.h"

#define ROLES   "viewer, clerk, collector, compliance, manager or admin"
#define THE_WHO "the login or the seat"
#define OPT_URL                                                                                    \
    {                                                                                              \
        "url", "URL", "the address of the pages (default: as serve.yaml says)"                     \
    }

static const struct tl_hint hints[] = {
    {"seats", "add seats with: tally staff seats --add 10"},
    {"who", "see: tally staff list"},
    {"records", "run this on the node's machine, as root or as the node's user"},
    {NULL, NULL}};

static enum tl_status role_read(const char *word, enum tl_staff_role *role, struct tl_why *why)
{
    for (uint32_t i = 0; word != NULL && i < TL_STAFF_ROLES; i++) {
        if (strcmp(word, tl_staff_role_words.at[i]) == 0) {
            *role = (enum tl_staff_role)i;
            return TL_OK;
        }
    }
    return word == NULL ? tl_failed(why, TL_ERR_USAGE, "use " ROLES, "missing: --role")
                        : tl_failed(why, TL_ERR_USAGE, "use " ROLES, "'%s' is not a role", word);
}

/* A table would wrap the link. */
static struct tl_sink *link_sink(const struct tl_call *call)
{
    return call->out.format == TL_OUT_TABLE ? tl_sink_tree() : call->sink;
}

static enum tl_status print_link(const struct tl_call *call, struct tl_sink *sink,
                                 enum tl_status status)
{
    if (sink == call->sink)
        return status;
    if (status == TL_OK) {
        const struct tl_json *row = tl_sink_tree_value(sink);

        tl_note("this link signs in as %s on seat %s; it works once, within %d days",
                tl_json_get_chars(row, "role"), tl_json_get_chars(row, "seat"), TL_STAFF_LINK_DAYS);
        (void)puts(tl_json_get_chars(row, "link"));
    }
    tl_sink_free(sink);
    return status;
}

static const struct tl_opt add_options[] = {
    {"role", "ROLE", ROLES},
    {"name", "NAME", "the person's name (default: the person types it)"},
    OPT_URL,
    TL_OPT_END};

static enum tl_status add(struct tl_call *call, struct tl_why *why)
{
    struct tl_staff_request request = {.login = call->args.word[0],
                                       .name = tl_opt_value(&call->args, "name"),
                                       .url = tl_opt_value(&call->args, "url")};
    struct tl_sink *sink;
    const enum tl_status status = role_read(tl_opt_value(&call->args, "role"), &request.role, why);

    if (status != TL_OK)
        return status;
    sink = link_sink(call);
    return print_link(call, sink, tl_staff_add(call->ws, &request, sink, why));
}

static enum tl_status new_link(struct tl_call *call, struct tl_why *why)
{
    const char *url = tl_opt_value(&call->args, "url");
    struct tl_sink *sink;

    sink = link_sink(call);
    return print_link(call, sink, tl_staff_link(call->ws, call->args.word[0], url, sink, why));
}

static enum tl_status list(struct tl_call *call, struct tl_why *why)
{
    return tl_staff_list(call->ws, call->sink, why);
}

static enum tl_status set_role(struct tl_call *call, struct tl_why *why)
{
    enum tl_staff_role role = TL_STAFF_VIEWER;
    const enum tl_status status = role_read(call->args.word[1], &role, why);

    return status == TL_OK ? tl_staff_set_role(call->ws, call->args.word[0], role, call->sink, why)
                           : status;
}

static enum tl_status remove_account(struct tl_call *call, struct tl_why *why)
{
    return tl_staff_remove(call->ws, call->args.word[0], call->sink, why);
}

static const struct tl_opt log_options[] = {
    {"case", "CASE", "only reads of this case"},
    {"since", "DATE", "only from this day on"},
    {"until", "DATE", "only up to this day"},
    {"security", NULL, "list sign-ins, grants, downloads and restores instead"},
    TL_OPT_END};

static enum tl_status show_log(struct tl_call *call, struct tl_why *why)
{
    const struct tl_reads_request request = {.case_name = tl_opt_value(&call->args, "case"),
                                             .since = tl_opt_day(&call->args, "since"),
                                             .until = tl_opt_day(&call->args, "until"),
                                             .each_case = true};

    if (!tl_opt_given(&call->args, "security"))
        return tl_reads(call->ws, &request, call->sink, why);
    if (request.case_name != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the security log names no case; leave out --case");
    return tl_security_log(
        call->ws, &(struct tl_security_log_request){.since = request.since, .until = request.until},
        call->sink, why);
}

const struct tl_cmd tl_staff_add_commands[] = {
    {.name = "staff add",
     .usage = "[LOGIN] --role ROLE [--name NAME]",
     .summary = "create an account, and print its sign-in link",
     .more = "The login is an email address or a word. On the link's page the person chooses a "
             "password, and the login and name if you gave none. The account takes a seat: a "
             "signing key that nobody has had. See docs/staff/users.md.",
     .example = "tally staff add dana@acme.example --name \"Dana Ortiz\" --role collector",
     .options = add_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = add},
    {.name = "staff list",
     .usage = "",
     .summary = "list the accounts, with their roles and seats",
     .more = "An account that is `expired` or `restored` needs a new link. One that is `invalid` "
             "has lost its seat's key file, or another program has changed it.",
     .example = "tally staff list",
     .options = TL_OPTIONS_NONE,
     .hints = hints,
     .act = list},
    {.name = "staff link",
     .usage = "LOGIN|SEAT",
     .summary = "print a new sign-in link for an account",
     .more = "Use it for a lost password or phone, and after a restore. Earlier links end. Using "
             "the link sets a new password, turns codes off and ends the account's sessions.",
     .example = "tally staff link staff-1",
     .options = TL_OPTIONS(OPT_URL),
     .hints = hints,
     TL_TAKES(1, 1, THE_WHO),
     .act = new_link},
    {.name = "staff role",
     .usage = "LOGIN|SEAT ROLE",
     .summary = "change an account's role at once",
     .more = "The role is " ROLES ".",
     .example = "tally staff role dana@acme.example manager",
     .options = TL_OPTIONS_NONE,
     .hints = hints,
     TL_TAKES(2, 2, THE_WHO ", and the role"),
     .act = set_role},
    {.name = "staff remove",
     .usage = "LOGIN|SEAT",
     .summary = "remove an account, and revoke its seat",
     .more = "The person's sessions end at once, and nobody gets the seat again. The records keep "
             "who held it. If your key has the right `keys`, the seat is also revoked on the "
             "ledger; the pages cannot do that.",
     .example = "tally staff remove dana@acme.example",
     .options = TL_OPTIONS_NONE,
     .hints = hints,
     TL_TAKES(1, 1, THE_WHO),
     .act = remove_account},
    TL_CMD_END};

const struct tl_cmd tl_staff_log_commands[] = {
    {.name = "staff log",
     .usage = "[--case CASE | --security] [--since DATE] [--until DATE]",
     .summary = "list who saw personal data on the pages or the API",
     .more = "It has a row for each case of each view, newest first. `tally vault log` has the "
             "node's own record of reads, by key.",
     .example = "tally staff log --case INV-1001",
     .options = log_options,
     .hints = hints,
     .act = show_log},
    TL_CMD_END};
