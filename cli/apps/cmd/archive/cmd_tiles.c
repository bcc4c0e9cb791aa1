/* The log as static files: whoever serves them needs no node and no program. */
#include "commands.h"
#include "publish.h"

static const struct tl_opt options[] = {
    {"checkpoint", "FILE", "publish this signed checkpoint (default: the node's)"},
    {"dir", "DIR", "read a stopped node's directory; needs --checkpoint"},
    {"memory", "MIB", "memory for the ledger while it is read (default: 2048)"},
    TL_OPT_TO,
    TL_OPT_END};

static void show(const struct tl_call *call, const char *dir, const struct tl_published *done)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("dir", "directory", TEXT), TL_COLUMN("leaves", "records", NUMBER),
        TL_COLUMN("tiles", "tiles", NUMBER), TL_COLUMN("files", "files", NUMBER, .in = TL_IN_JSON),
        TL_COLUMN_END};
    struct tl_json *row =
        TL_OBJECT(TL_STR("dir", dir), TL_INT("leaves", (int64_t)done->leaves),
                  TL_INT("tiles", (int64_t)done->tiles), TL_INT("files", (int64_t)done->files));

    tl_out_one(&call->out, columns, row);
}

enum tl_status tl_publish_command(const struct tl_call *call, const char *out,
                                  enum tl_publish_form form, struct tl_why *why)
{
    static const char *const names[] = {"tiles to", "archive", "stick"};
    struct tl_publish_plan plan = {.out = out,
                                   .dir = tl_opt_value(&call->args, "dir"),
                                   .checkpoint = tl_opt_value(&call->args, "checkpoint"),
                                   .form = form};
    struct tl_published done;
    int64_t memory_mib = 2048;
    enum tl_status status = TL_OK;

    if (plan.dir == NULL)
        status = tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 2048,
                                &memory_mib);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    plan.memory = (size_t)memory_mib << 20;
    status = tl_publish(call, &plan, &done, why);
    if (status == TL_OK)
        show(call, out, &done);
    if (status == TL_ERR_CERTIFICATE)
        why->field = "member";
    return tl_why_wrap(why, status, "cannot write %s '%s'", names[form], out);
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    return tl_publish_command(call, call->args.word[0], TL_PUBLISH_TILES, why);
}

const struct tl_cmd tl_tiles_commands[] = {
    {.name = "tiles",
     .usage = "DIR",
     .summary = "write the log as static files for a web server",
     .more = "Writes checkpoint, tile/ and policy in the C2SP formats (tlog-tiles, tlog-policy), "
             "and the genesis file. Third-party tools can verify them. Run the command again to "
             "update DIR; full tiles never change.",
     .example = "tally tiles /var/www/log",
     .options = options,
     TL_TAKES(1, 1, "the directory to write"),
     .act = run},
    TL_CMD_END};
