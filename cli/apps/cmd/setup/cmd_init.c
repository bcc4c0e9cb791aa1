/* One member alone, in one command: the beginning of a ledger. */
#include "ask.h"
#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "call/context.h"
#include "commands.h"
#include "first.h"
#include "machine.h"
#include "member_context.h"
#include "node_child.h"
#include "portal.h"
#include "routine.h"
#include "settings_text.h"

#include "tl/memberdir.h"

#include <unistd.h>

static const struct tl_opt options[] = {
    {"policy", "NAME",
     "a collection policy: the name of an included one, or a file; can be repeated"},
    {"dir", "DIR", "the member's directory (default: ./NAME; for root, see above)"},
    {"address", "HOST:PORT",
     "the address at which other members reach the node (default: 127.0.0.1, first free port from "
     "7001)"},
    {"listen", "HOST:PORT", "the address to listen on, if a router forwards --address to it"},
    {"ledger", "NAME", "name of the ledger (default: NAME/ledger)"},
    {"roles", "LIST", "the member's roles (default: creditor,servicer)"},
    {"first-day", "DATE", "the ledger's first day (default: today)"},
    {"tallyd", "PATH", "the node program (default: next to tally)"},
    {"portal", "URL", "the address at which debtors reach their page: https://pay.example.com"},
    TL_ROUTINE_OPTIONS,
    TL_OPT_END};

/* What is asked, made and told. */
struct init_builder {
    const struct tl_call *call;
    struct tl_owner owner; /* other: a member of the machine's */
    struct tl_first first;
    char member[TL_MEMBER_ID_MAX + 2u];
    char ledger[TL_MEMBER_ID_MAX + 16u];
    char address[64];
    char program[TL_PATH_MAX];
    char dir[TL_PATH_MAX];
    struct tl_routine_setup routine;
    struct tl_portal_setup portal;
    bool runs;
    bool routine_runs;
    bool pages_run;
    bool keeps_days_open;
    bool named;  /* it has a context */
    bool chosen; /* which counts from now on */
};

/* ---- what was answered ---- */

static enum tl_status missing(const char *what, const char *hint)
{
    (void)tl_fail(TL_ERR_USAGE, hint, "missing: %s", what);
    return TL_ERR_USAGE;
}

/* As a genesis file wants it: lower-case letters, digits, and '-' inside. */
static bool member_ok(const char *id)
{
    size_t len = strlen(id);

    return len >= 1 && len <= TL_MEMBER_ID_MAX && id[0] != '-' && id[len - 1u] != '-' &&
           strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-") == len;
}

/* Asks until there is a name. */
static bool member_ask(struct init_builder *m)
{
    const char *question = "Your name on the ledger, as others will see it:";

    while (tl_ask_can() && tl_ask_line(question, m->member, sizeof m->member)) {
        if (member_ok(m->member)) {
            (void)fputc('\n', stderr);
            return true;
        }
        question = "Use 1 to 32 lowercase letters, digits or hyphens, such as acme-bank:";
    }
    return false;
}

static enum tl_status member_read(struct init_builder *m)
{
    const struct tl_args *args = &m->call->args;

    if (args->words == 0)
        return member_ask(m) ? TL_OK
                             : missing("the member's name",
                                       "for example: tally init acme --policy us-commercial");
    if (TL_FITS(m->member, "%s", args->word[0]) && member_ok(m->member))
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE,
                  "use 1 to 32 lowercase letters, digits or hyphens, such as acme-bank",
                  "'%s' is not a valid member name", args->word[0]);
    return TL_ERR_USAGE;
}

static enum tl_status policy_add(struct init_builder *m, const char *name, struct tl_why *why)
{
    enum tl_status status = tl_first_policy_add(&m->first, name, why);

    if (status != TL_OK)
        return tl_failed(why, status,
                         "the included policies are us-commercial, us-consumer and others; see "
                         "docs/reference/policy.md",
                         "cannot use policy '%s': %s", name, why->text);
    return TL_OK;
}

static enum tl_status policies_read(struct init_builder *m, struct tl_why *why)
{
    char answer[TL_PATH_MAX];
    const char *name;
    enum tl_status status = TL_OK;

    for (size_t i = 0; (name = tl_opt_nth(&m->call->args, "policy", i)) != NULL && status == TL_OK;
         i++)
        status = policy_add(m, name, why);
    if (status != TL_OK || m->first.policies > 0)
        return status;
    if (!tl_ask_can() || !tl_ask_policy(answer, sizeof answer))
        return missing("--policy", "for example: tally init acme --policy us-commercial");
    return policy_add(m, answer, why);
}

static enum tl_status roles_read(struct init_builder *m)
{
    const char *roles = tl_opt_value(&m->call->args, "roles");

    if (tl_words_parse(&tl_role_words, roles != NULL ? roles : "creditor,servicer",
                       &m->first.roles))
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE, "see: tally keygen --help", "cannot read --roles '%s'", roles);
    return TL_ERR_USAGE;
}

static enum tl_status address_read(struct init_builder *m, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    m->first.address = tl_opt_value(&m->call->args, "address");
    if (m->first.address != NULL)
        return TL_OK;
    status = tl_first_address(m->address, sizeof m->address, why);
    m->first.address = m->address;
    if (status != TL_OK)
        return tl_failed(why, status, "give --address HOST:PORT", "cannot choose an address: %s",
                         why->text);
    return TL_OK;
}

static enum tl_status answers_read(struct init_builder *m, struct tl_why *why)
{
    const struct tl_args *args = &m->call->args;
    const struct tl_day first = tl_opt_day(args, "first-day");
    enum tl_status status = member_read(m);

    /* "Today" is the member's.  The name is checked with the other settings. */
    tl_own_zone_use(tl_settings_zone(args));
    if (status == TL_OK)
        status = roles_read(m);
    if (status == TL_OK)
        status = policies_read(m, why);
    if (status == TL_OK)
        status = address_read(m, why);
    m->first.first_day = first.given ? first.days : tl_today();
    TL_FORMAT(m->ledger, "%s/ledger", m->member);
    m->first.member = m->member;
    m->first.listen = tl_opt_value(args, "listen");
    m->first.ledger =
        tl_opt_value(args, "ledger") != NULL ? tl_opt_value(args, "ledger") : m->ledger;
    m->first.tallyd = tl_node_program(tl_opt_value(args, "tallyd"), m->program);
    return status;
}

/* The service would at once close the days since an earlier first day, which are meant for
 * history. */
static enum tl_status routine_read(struct init_builder *m, struct tl_why *why)
{
    if (!tl_opt_given(&m->call->args, "dir"))
        tl_owner_system(&m->owner);
    m->first.chooses_port = m->owner.other;
    m->keeps_days_open = m->owner.other && m->first.first_day < tl_today();
    return tl_routine_setup_read(
        &m->routine, &m->call->args,
        &(struct tl_routine_member){m->member, m->owner.other, m->keeps_days_open}, why);
}

/* ---- making it ---- */

static enum tl_status dir_choose(struct init_builder *m, struct tl_why *why)
{
    const char *given = tl_opt_value(&m->call->args, "dir");

    if (m->owner.other)
        return tl_machine_dir(m->dir, m->member, &m->owner, why);
    if (given == NULL)
        given = m->member;
    if (tl_file_exists(given))
        return tl_why_set(why, TL_ERR_CONFLICT, "\"%s\" already exists", given);
    return tl_path_whole(m->dir, given, why);
}

/* A ledger that did not come to be leaves nothing behind: nobody knows its keys. */
static enum tl_status member_make(struct init_builder *m, struct tl_why *why)
{
    enum tl_status status = tl_owner_begin(&m->owner, why);

    if (status == TL_OK)
        status = tl_first_make(&m->first, m->dir, why);
    tl_owner_end(&m->owner);
    if (status == TL_OK)
        status = tl_routine_setup_write(&m->routine, m->dir, why);
    if (status == TL_OK)
        status = tl_portal_setup_write(&m->portal, why);
    if (status != TL_OK)
        tl_tree_remove(m->dir);
    return status;
}

static enum tl_status node_start(struct init_builder *m, struct tl_why *why)
{
    struct tl_node_child node = {.dir = m->dir}; /* systemd's, not ours */
    enum tl_status status;

    if (!m->owner.other || !tl_machine_starts())
        return TL_OK;
    status = tl_machine_start(TL_UNIT_NODE, m->member, why);
    if (status == TL_OK)
        status = tl_node_child_wait(&node, why);
    m->runs = status == TL_OK;
    if (status != TL_OK)
        return tl_why_wrap(why, status, "the member was created, but its node is not running");
    status = tl_machine_start(TL_UNIT_ROUTINE, m->member, why);
    m->routine_runs = status == TL_OK;
    if (status != TL_OK)
        return tl_why_wrap(why, status, "the member was created, but its routine is not running");
    status = tl_machine_start(TL_UNIT_PAGES, m->member, why);
    m->pages_run = status == TL_OK;
    if (status != TL_OK)
        return tl_why_wrap(why, status, "the member was created, but its pages are not served");
    return tl_why_wrap(why, tl_portal_setup_start(&m->portal, why),
                       "the member was created, but its portal is not running");
}

/* ---- what is told ---- */

/* The program by its name alone, where a shell finds the same one by it. */
static const char *program_typed(const char *program)
{
    const char *slash = strrchr(program, '/');

    for (const char *at = getenv("PATH"); slash != NULL && at != NULL && *at != '\0';) {
        size_t len = strcspn(at, ":");

        if (len == (size_t)(slash - program) && strncmp(at, program, len) == 0)
            return slash + 1;
        at += len + (at[len] == ':');
    }
    return program;
}

static void start_text(const struct init_builder *m, char *out, size_t cap)
{
    const char *given = tl_opt_value(&m->call->args, "dir");

    if (m->runs)
        TL_FORMAT_INTO(out, cap, "systemctl start tallyd@%s", m->member);
    else if (m->owner.other)
        TL_FORMAT_INTO(out, cap, "runuser -u %s -- tallyd %s", TL_SYSTEM_USER, m->dir);
    else
        TL_FORMAT_INTO(out, cap, "%s %s", program_typed(m->first.tallyd),
                       given != NULL ? given : m->member);
}

static struct tl_json *told(const struct init_builder *m)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *policies = tl_json_array();
    char start[3u * TL_PATH_MAX];

    for (size_t i = 0; i < m->first.policies; i++)
        tl_json_add(policies, tl_json_str(m->first.policy[i].file));
    start_text(m, start, sizeof start);
    TL_SET(row, TL_STR("member", m->member), TL_STR("ledger", m->first.ledger),
           TL_STR("directory", m->dir), TL_STR("address", m->first.address),
           TL_STR("first_day", TL_DATE(m->first.first_day)), TL_TREE("policies", policies));
    if (m->named)
        tl_json_set_str(row, "context", m->member);
    TL_SET(row, TL_BOOL("context_chosen", m->chosen), TL_BOOL("runs", m->runs),
           TL_STR("start", start), TL_BOOL("routine_runs", m->routine_runs),
           TL_BOOL("live", m->routine.live), TL_STR("pages", m->first.pages),
           TL_BOOL("pages_run", m->pages_run));
    tl_json_set_given(row, "portal", m->portal.url);
    tl_json_set_str(row, "sign_in_link", m->first.link);
    return row;
}

/* Commands as this person types them. */
static void next_steps(const struct init_builder *m, const char *start)
{
    const char *sudo = m->owner.other && getenv("SUDO_USER") != NULL ? "sudo " : "";

    if (!m->runs)
        (void)printf("\nstart the node\n  %s%s\n", sudo, start);
    if (!m->named)
        (void)printf("\npoint tally at it\n  %stally context add %s --dir %s\n", sudo, m->member,
                     m->dir);
    else if (!m->chosen)
        (void)printf("\npoint tally at it\n  %stally context use %s\n", sudo, m->member);
    if (!m->pages_run)
        (void)printf("\nstart the pages\n  %stally serve\n", sudo);
    (void)printf("\nsign in with this link, which works once, within %d days\n  %s\n",
                 TL_STAFF_LINK_DAYS, m->first.link);
    tl_routine_setup_tell(&m->routine, m->dir, m->routine_runs, sudo);
    tl_portal_setup_tell(&m->portal);
    (void)printf("\nor load your open invoices now, and see what is due today\n"
                 "  %stally reconcile invoices.csv --customers customers.csv\n"
                 "  %stally work\n",
                 sudo, sudo);
    if (m->keeps_days_open)
        (void)printf("\nonce your history is loaded, set 'close_days: true' in\n"
                     "  %s/" TL_ROUTINE_SETTINGS "\n",
                     m->dir);
}

static void tell(const struct init_builder *m)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "member", MEMBER),
        TL_COLUMN("ledger", "ledger", TEXT),
        TL_COLUMN("directory", "directory", TEXT),
        TL_COLUMN("address", "address", TEXT),
        TL_COLUMN("first_day", "first day", DATE),
        TL_COLUMN("policies", "policies", TREE),
        TL_COLUMN("context", "context", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("context_chosen", "context in use", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("runs", "node is running", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("start", "start command", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("routine_runs", "routine is running", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("live", "sends messages", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("pages", "pages", TEXT),
        TL_COLUMN("pages_run", "pages are served", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("portal", "portal", TEXT, .sparse = true),
        TL_COLUMN("sign_in_link", "sign-in link", TEXT, .in = TL_IN_JSON),
        TL_COLUMN_END};
    struct tl_json *row = told(m);

    tl_out_one(&m->call->out, columns, tl_json_keep(row));
    if (m->call->out.format == TL_OUT_TABLE) {
        for (size_t i = 0; i < m->first.policies; i++)
            (void)printf("%s  policies/%s\n", i == 0 ? "policy   " : "         ",
                         m->first.policy[i].file);
        if (m->runs)
            (void)printf("node       running as tallyd@%s.service\n", m->member);
        if (m->routine_runs)
            (void)printf("routine    running as tally-run@%s.service\n", m->member);
        if (m->pages_run)
            (void)printf("server     running as tally-serve@%s.service\n", m->member);
        next_steps(m, tl_json_get_chars(row, "start"));
        tl_context_variables_note();
    }
    tl_json_free(row);
}

static enum tl_status run_made(struct init_builder *m, struct tl_why *why)
{
    enum tl_status status = dir_choose(m, why);

    if (status == TL_OK)
        status = member_make(m, why);
    if (status != TL_OK)
        return tl_failed(why, status,
                         status == TL_ERR_CONFLICT ? "choose another name, or give --dir DIR"
                         : status == TL_ERR_UNREACHABLE
                             ? "see --address and --listen: tally init --help"
                             : NULL,
                         "cannot create member '%s': %s", m->member, why->text);
    status = tl_member_context_make(m->member, m->dir, m->owner.other, &m->chosen, why);
    m->named = status == TL_OK;
    if (status != TL_OK)
        tl_warning("the member was created, but not its context: %s", why->text);
    status = node_start(m, why);
    tell(m);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct init_builder *m = tl_mem_new(1, sizeof *m);
    enum tl_status status;

    m->call = call;
    status = answers_read(m, why);
    if (status == TL_OK)
        status = routine_read(m, why);
    m->portal = (struct tl_portal_setup){.url = tl_opt_value(&call->args, "portal"),
                                         .dir = m->dir,
                                         .member = m->owner.other ? m->member : NULL};
    if (status == TL_OK)
        status = tl_portal_setup_check(&m->portal, why);
    if (status == TL_OK)
        status = run_made(m, why);
    tl_routine_setup_free(&m->routine);
    tl_first_free(&m->first);
    tl_mem_free(m);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_init_commands[] = {
    {.name = "init",
     .usage = "[NAME] [--policy NAME] [options]",
     .summary = "create a ledger and its first member",
     .more =
         "Creates the member's directory with its keys, genesis file, policies and send.yaml, and "
         "a "
         "context that points tally at its node. At a terminal, the command prompts for a "
         "missing name or policy. It prints the address of the pages, and a link with which the "
         "first admin signs in.\n\nIf root runs it on a machine with the package installed, "
         "the directory is /var/lib/tallystick/NAME, its owner is the user tallystick, and "
         "systemd runs the node, the pages and the daily routine (docs/guides/routine.md). To add "
         "members "
         "later, see: "
         "tally members invite.",
     .example = "tally init acme --policy us-commercial",
     .options = options,
     TL_TAKES(0, 1, ""),
     .act = run},
    TL_CMD_END};
