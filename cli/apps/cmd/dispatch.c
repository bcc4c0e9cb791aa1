/* Finds the command, parses its arguments, and runs it. */
#include "dispatch.h"

#include "help.h"

#include "base/sibling.h"
#include "call/operation.h"
#include "call/process_title.h"
#include "confine/confined.h"
#include "debits/notes.h"
#include "intake/encoding.h"
#include "workspace/bureau_work.h"

#include "tl/sign.h"
#include "tl/vault_box.h"

#include <errno.h>
#include <glib.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

/* Finds the command that argv begins with; *used counts its words. */
static const struct tl_cmd *find(int argc, char *const *argv, int *used)
{
    char two[64];

    *used = 2;
    if (argc > 1) {
        TL_FORMAT(two, "%.30s %.30s", argv[0], argv[1]);
        if (tl_command_named(two) != NULL)
            return tl_command_named(two);
    }
    *used = 1;
    return tl_command_named(argv[0]);
}

static int no_command(int argc, char *const *argv)
{
    bool group = tl_help_is_group(argv[0]);

    if (group && (argc == 1 || strcmp(argv[1], "--help") == 0)) {
        tl_help_group(argv[0]);
        return argc == 1 ? tl_status_exit(TL_ERR_USAGE) : 0;
    }
    if (argv[0][0] == '-')
        return tl_fail(TL_ERR_USAGE, "options go after the command: tally status --context acme",
                       "there is no command '%s'", argv[0]);
    if (group)
        return tl_fail(TL_ERR_USAGE, "see: tally help all", "there is no command '%s %s'", argv[0],
                       argv[1]);
    return tl_fail(TL_ERR_USAGE, "see: tally help all", "there is no command '%s'", argv[0]);
}

/* `tally init` has an option of the same name. */
static bool names_export(const struct tl_args *args)
{
    for (const struct tl_opt *own = args->own; own != NULL && own->name != NULL; own++)
        if (strcmp(own->name, "ledger") == 0)
            return false;
    return tl_opt_given(args, "ledger");
}

static int call_command(const struct tl_cmd *cmd, struct tl_call *call)
{
    struct tl_why why = {0};
    enum tl_status status = tl_call_open(call);
    int code;

    if (status == TL_OK && names_export(&call->args))
        status = tl_call_read_ledger(call, tl_opt_value(&call->args, "ledger"), &why);
    if (status == TL_OK)
        status = tl_bureau_admit(call->ws, TL_WORK_COMMAND, cmd->name, &why);
    if (status == TL_OK)
        status = cmd->act != NULL ? cmd->act(call, &why) : tl_cmd_operate(cmd, call, &why);
    /* Too late to refuse it, but an option is never dropped without a word. */
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    code = tl_call_ended(call, status, &why);
    if (call->ws != NULL && call->ledger == NULL) {
        tl_workspace_settle(call->ws);
        tl_overtaken_follow_writes(call->ws);
    }
    tl_call_close(call);
    return code;
}

static bool is_elsewhere(const struct tl_cmd *cmd)
{
    return cmd->act == NULL && cmd->operation == NULL;
}

/* Whether the command reads files that nobody had at hand when it was started. */
static bool takes_what_comes(const struct tl_cmd *cmd)
{
    return g_strv_contains((const char *const[]){"run", "send", "serve", "portal", NULL},
                           cmd->name);
}

static int run(const struct tl_cmd *cmd, int argc, char *const *argv)
{
    struct tl_call call = {.out = {.format = TL_OUT_TABLE}};
    struct tl_derived_options room;
    struct tl_why why = {0};

    if (tl_opt_parse(&call.args, tl_cmd_options(cmd, &room), argc, argv) != TL_OK)
        return tl_status_exit(TL_ERR_USAGE);
    if (tl_opt_given(&call.args, "help")) {
        tl_help_command(cmd);
        return 0;
    }
    if (is_elsewhere(cmd)) /* the last word was the value of an option */
        return tl_fail(TL_ERR_USAGE, NULL, "an option lacks its value");
    if (names_export(&call.args) && !cmd->reads)
        return tl_fail(
            TL_ERR_USAGE, "leave out --ledger",
            "'%s' cannot work on an export: it writes, or it needs a member's node or records",
            cmd->name);
    tl_vault_box_start();
    /* What a signature library lets pass is what an audit lets pass. */
    if (!tl_sign_selftest())
        return tl_fail(TL_ERR_SIGNATURE, "install libsodium 1.0.18 or later from the distribution",
                       "the signature library fails its self test");
    if (tl_encoding_check(tl_opt_value(&call.args, "encoding"), &why) != TL_OK)
        return tl_fail(TL_ERR_USAGE, "see: iconv --list", "%s", why.text);
    tl_encoding_default_set(tl_opt_value(&call.args, "encoding"),
                            tl_opt_given(&call.args, "encoding") && !takes_what_comes(cmd));
    tl_say_quiet(tl_opt_given(&call.args, "quiet"));
    if (tl_opt_given(&call.args, "csv") && tl_opt_given(&call.args, "json"))
        return tl_fail(TL_ERR_USAGE, NULL, "give either --csv or --json, not both");
    if (tl_opt_given(&call.args, "csv"))
        call.out.format = TL_OUT_CSV;
    if (tl_opt_given(&call.args, "json"))
        call.out.format = TL_OUT_JSON;
    tl_say_hints(cmd->hints);
    /* An operation checks its own arguments. */
    if (cmd->act != NULL &&
        (tl_cmd_words(&call, cmd->takes.least, cmd->takes.most, cmd->takes.what) != TL_OK ||
         tl_opt_check_dates(&call.args) != TL_OK))
        return tl_status_exit(TL_ERR_USAGE);
    return call_command(cmd, &call);
}

/* What follows `tally help`: nothing, --json, a topic, a command, or a group of them. */
static int help(int argc, char *const *argv)
{
    int used = 0;
    const struct tl_cmd *cmd;

    if (argc == 0) {
        tl_help_overview();
    } else if (strcmp(argv[0], "--json") == 0) {
        tl_help_json();
    } else if (!tl_help_topic(argv[0])) {
        cmd = find(argc, argv, &used);
        if (cmd != NULL)
            tl_help_command(cmd);
        else if (tl_help_is_group(argv[0]))
            tl_help_group(argv[0]);
        else
            return tl_fail(TL_ERR_USAGE, "see: tally help all", "there is no command '%s'",
                           argv[0]);
    }
    return 0;
}

static bool asks_for_help(int argc, char *const *argv)
{
    return strcmp(argv[argc - 1], "--help") == 0;
}

static int hand_over(const struct tl_cmd *cmd, char **argv)
{
    char path[TL_PATH_MAX];

    if (tl_sibling_path(path, cmd->program)) {
        argv[0] = path;
        (void)execv(path, argv);
    }
    return tl_fail(TL_ERR_IO, "install it in the same folder as tally",
                   "cannot start the program '%s': %s", cmd->program, strerror(errno));
}

/* The command, with this program's function if it has one. */
static struct tl_cmd with_act(const struct tl_cmd *cmd, const struct tl_program_act *acts)
{
    struct tl_cmd own = *cmd;

    for (; acts != NULL && acts->command != NULL; acts++)
        if (strcmp(acts->command, cmd->name) == 0)
            own.act = acts->act;
    return own;
}

static int dispatch(int argc, char **argv, const struct tl_program_act *acts)
{
    const struct tl_cmd *cmd;
    struct tl_cmd own;
    int used = 0;

    if (argc < 2) {
        tl_help_overview();
        return tl_status_exit(TL_ERR_USAGE);
    }
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "help") == 0)
        return help(argc - 2, argv + 2);
    if (strcmp(argv[1], "--version") == 0)
        argv[1] += 2;
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], "--json") == 0)
            tl_say_json(true);
    cmd = find(argc - 1, argv + 1, &used);
    if (cmd == NULL)
        return no_command(argc - 1, argv + 1);
    own = with_act(cmd, acts);
    if (is_elsewhere(&own) && !asks_for_help(argc, argv))
        return hand_over(cmd, argv);
    return run(&own, argc - 1 - used, argv + 1 + used);
}

int tl_dispatch(int argc, char **argv, const struct tl_program_act *acts)
{
    struct tl_why why = {0};
    int code;

    tl_process_title_clean(argc, argv);
    /* What libraries create is its owner's, too; tl/file.h opens what is public. */
    (void)umask(077);
    /* A write past the file size limit then fails with a cause instead of killing the program. */
    (void)signal(SIGXFSZ, SIG_IGN);
    tl_confined_libraries_set(getenv("LD_LIBRARY_PATH"));
    code = dispatch(argc, argv, acts);
    /* A command that failed to write its result has said so already. */
    if (tl_emit_flush(stdout, &why) != TL_OK && code != tl_status_exit(TL_ERR_IO)) {
        int failed = tl_fail(TL_ERR_IO, NULL, "%s", why.text);

        code = code == 0 ? failed : code;
    }
    return code;
}
