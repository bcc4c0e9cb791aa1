/* Reads the arguments that many commands share, and reports how a command ended. */
#include "cmd.h"
#include "owner.h"

#include "workspace/inside.h"

enum tl_status tl_cmd_words(const struct tl_call *call, size_t least, size_t most, const char *what)
{
    if (call->args.words >= least && call->args.words <= most)
        return TL_OK;
    if (call->args.words < least)
        (void)tl_fail(TL_ERR_USAGE, "see the command's --help", "missing: %s", what);
    else
        (void)tl_fail(TL_ERR_USAGE, "see the command's --help", "unexpected argument '%s'",
                      call->args.word[most]);
    return TL_ERR_USAGE;
}

struct tl_case_name tl_call_case(const struct tl_call *call, const char *word)
{
    return (struct tl_case_name){word, tl_opt_value(&call->args, "map")};
}

enum tl_status tl_call_ledger_source(const struct tl_call *call, struct tl_ledger_source *source)
{
    const struct tl_args *args = &call->args;
    int64_t memory_mib = 0;
    int64_t height = 0;
    enum tl_status status = TL_OK;

    if (tl_opt_given(args, "memory"))
        status = tl_opt_between(args, "memory", (struct tl_bounds){1, 1 << 20}, 1, &memory_mib);
    if (status == TL_OK && tl_opt_given(args, "height"))
        status = tl_opt_between(args, "height", (struct tl_bounds){1, INT64_MAX}, 1, &height);
    *source = (struct tl_ledger_source){(uint64_t)height, (uint64_t)memory_mib};
    return status;
}

enum tl_status tl_call_past(const struct tl_call *call, struct tl_past_source *past,
                            struct tl_why *why)
{
    struct tl_ledger_source source;
    enum tl_status status = tl_call_ledger_source(call, &source);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_workspace_past(call->ws, &source, past, why) : status;
}

/* ---- the end ---- */

static bool names(const struct tl_why *why, const char *field)
{
    return why->field != NULL && strcmp(why->field, field) == 0;
}

/* A member that belongs to the machine runs as a systemd service. */
static int node_down(const char *address, const struct tl_why *why)
{
    static const char services[] = "ipc://" TL_MACHINE_MEMBERS "/";
    char hint[160] = "is the node running?  start it with: tallyd DIR";

    if (strncmp(address, services, strlen(services)) == 0 && tl_file_exists("/run/systemd/system"))
        TL_SHORTEN(hint, "is the node running?  see: systemctl status tallyd@%.*s",
                   (int)strcspn(address + strlen(services), "/"), address + strlen(services));
    return tl_fail(TL_ERR_UNREACHABLE, hint, "%s", why->text);
}

static bool takes_memory(const struct tl_call *call)
{
    for (const struct tl_opt *opt = call->args.own; opt != NULL && opt->name != NULL; opt++)
        if (strcmp(opt->name, "memory") == 0)
            return true;
    return false;
}

int tl_call_ended(const struct tl_call *call, enum tl_status status, const struct tl_why *why)
{
    bool unnamed = names(why, "genesis") || names(why, "key") || names(why, "node");

    if (status == TL_OK || why->text[0] == '\0')
        return tl_status_exit(status);
    if (status == TL_ERR_UNREACHABLE && names(why, "node"))
        return node_down(call->ws->config.node, why);
    if (unnamed && call->context_status != TL_OK) {
        status = call->context_status;
        why = &call->context_why;
    }
    if (status == TL_ERR_NO_MEMORY && why->field == NULL && takes_memory(call))
        return tl_fail(status, tl_say_hint("memory"), "%s", why->text);
    return tl_fail(status, tl_say_hint(why->field), "%s", why->text);
}

void tl_call_member_dir(const struct tl_call *call, char dir[TL_PATH_MAX])
{
    const char *given = tl_opt_value(&call->args, "dir");
    const char *key = call->ws->config.key;

    (void)tl_fits(dir, TL_PATH_MAX, "%s", given != NULL ? given : key != NULL ? key : "");
    if (given == NULL) {
        char *keys = strstr(dir, "/keys/author-");

        *(keys != NULL ? keys : dir) = '\0';
    }
}

enum tl_status tl_path_too_long(const char *path, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
}
