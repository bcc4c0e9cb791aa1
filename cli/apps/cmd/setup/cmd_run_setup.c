/* tally run setup: adds the daily routine to a member that lacks it. */
#include "commands.h"
#include "machine.h"
#include "routine.h"

#include "base/tree.h"
#include "workspace/inside.h"

#include <libgen.h>

static void tell(const struct tl_call *call, const struct tl_routine_setup *setup, const char *dir,
                 bool runs)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("directory", "directory", TEXT), TL_COLUMN("live", "sends messages", FLAG),
        TL_COLUMN("runs", "routine is running", FLAG), TL_COLUMN_END};
    struct tl_json *row =
        TL_OBJECT(TL_STR("directory", dir), TL_BOOL("live", setup->live), TL_BOOL("runs", runs));

    tl_out_one(&call->out, columns, tl_json_keep(row));
    if (call->out.format == TL_OUT_TABLE)
        tl_routine_setup_tell(setup, dir, runs, "");
    tl_json_free(row);
}

static enum tl_status set_up(struct tl_call *call, const char *dir, struct tl_why *why)
{
    const char *name = tl_file_name(dir);
    const struct tl_routine_member member = {.name = name,
                                             .of_machine = tl_machine_member(dir) != NULL};
    const bool starts = member.of_machine && tl_machine_starts();
    struct tl_routine_setup setup;
    enum tl_status status = tl_routine_setup_read(&setup, &call->args, &member, why);

    if (status == TL_OK)
        status = tl_routine_setup_write(&setup, dir, why);
    if (status == TL_OK && starts)
        status = tl_machine_start(TL_UNIT_ROUTINE, name, why);
    if (status == TL_OK)
        tell(call, &setup, dir, starts);
    tl_routine_setup_free(&setup);
    return status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = tl_workspace_identity(call->ws, why);

    if (status == TL_OK)
        status = tl_path_whole(path, call->ws->config.genesis, why);
    return status == TL_OK ? set_up(call, dirname(path), why) : status;
}

const struct tl_cmd tl_run_setup_commands[] = {
    {.name = "run setup",
     .usage = "[options]",
     .summary = "add the routine to a member that has no send.yaml",
     .more = "Writes send.yaml beside the genesis file, and makes the folders for your files. If "
             "root runs it for a member in /var/lib/tallystick, systemd starts the routine as "
             "tally-run@NAME. For a new member, tally init takes the same options.",
     .example = "tally run setup --from billing@example.com \\\n"
                "  --smtp smtp://localhost --staff owner@example.com",
     .options = TL_OPTIONS(TL_ROUTINE_OPTIONS),
     .act = act},
    TL_CMD_END};
