/* Letting a member vote again that stopped because its state differed (PROTOCOL R11).
 *
 * The report stays, under another name.  Where the ledger here is to blame it is put
 * aside too, and the node takes a new one from the others; the signer's journal knows
 * what was voted and stays where it is. */
#include "call/owner.h"
#include "commands.h"

#include "tl/config.h"
#include "tl/memberdir.h"

static const struct tl_opt options[] = {
    {"rebuild", NULL, "set the ledger aside and fetch it again from the other members"},
    TL_OPT_END};

/* The first name of this kind that is free. */
static enum tl_status name_aside(const char *path, char out[TL_PATH_MAX], struct tl_why *why)
{
    for (unsigned i = 1; i < 10000; i++) {
        int len = snprintf(out, TL_PATH_MAX, "%s.%u", path, i);

        if (len < 0 || (size_t)len >= TL_PATH_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
        if (!tl_file_exists(out))
            return TL_OK;
    }
    return tl_why_set(why, TL_ERR_LIMIT,
                      "too many old copies of \"%s\" are set aside; move some elsewhere", path);
}

static enum tl_status put_aside(const char *path, struct tl_why *why)
{
    char to[TL_PATH_MAX];
    enum tl_status status = name_aside(path, to, why);

    if (status == TL_OK)
        status = tl_file_rename(path, to, why);
    if (status == TL_OK)
        tl_note("renamed '%s' to '%s'", path, to);
    return status;
}

static enum tl_status resume(const char *dir, bool rebuild, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    char ledger[TL_PATH_MAX];
    char report[TL_PATH_MAX];
    enum tl_status status = tl_config_ledger(ledger, dir, why);

    if (status != TL_OK)
        return status;
    if (!tl_memberdir_path(report, sizeof report, dir, TL_MEMBERDIR_DIVERGENCE))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    if (!tl_file_exists(report))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no \"%s\": this member has not stopped",
                          report);
    status = tl_dir_lock(&lock, ledger, why);
    /* The ledger first: cut off in between, the member is still stopped. */
    if (status == TL_OK && rebuild)
        status = put_aside(ledger, why);
    if (status == TL_OK)
        status = put_aside(report, why);
    tl_dir_unlock(&lock);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    const char *dir = call->args.word[0];
    enum tl_status status = tl_owner_follow(dir, why);

    if (status == TL_OK)
        status = resume(dir, tl_opt_given(&call->args, "rebuild"), why);
    return tl_why_wrap(why, status, "cannot resume '%s'", dir);
}

const struct tl_cmd tl_resume_commands[] = {
    {.name = "resume",
     .usage = "DIR [--rebuild]",
     .summary = "let a member vote again after its state diverged",
     .more = "A node whose state differs from the other members' stops voting, shows this in its "
             "status, and writes DIR/divergence.txt. Read that file first: its last line names the "
             "likely cause. If the cause is the program, install the right version and resume. If "
             "it is the disk, replace the disk and resume with --rebuild, which sets the ledger "
             "aside, keeps the journals, and fetches the ledger from the other members.",
     .options = options,
     TL_TAKES(1, 1, "the member's directory"),
     .act = run},
    TL_CMD_END};
