/* tally portal setup: adds the portal to a member. */
#include "commands.h"
#include "machine.h"
#include "portal.h"

#include "base/tree.h"
#include "debtor/portal_key.h"
#include "workspace/inside.h"

#include <libgen.h>

static void tell(const struct tl_call *call, const struct tl_portal_setup *setup)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("directory", "directory", TEXT), TL_COLUMN("portal", "portal", TEXT),
        TL_COLUMN("runs", "portal is running", FLAG), TL_COLUMN_END};
    struct tl_json *row = TL_OBJECT(TL_STR("directory", setup->dir), TL_STR("portal", setup->url),
                                    TL_BOOL("runs", setup->runs));

    tl_out_one(&call->out, columns, tl_json_keep(row));
    if (call->out.format == TL_OUT_TABLE)
        tl_portal_setup_tell(setup);
    tl_json_free(row);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_portal_setup setup = {.url = call->args.word[0]};
    enum tl_status status = tl_portal_setup_check(&setup, why);

    if (status == TL_OK)
        status = tl_portal_key_find(call->ws, path, why);
    if (status == TL_OK)
        status = tl_path_whole(path, call->ws->config.genesis, why);
    if (status != TL_OK)
        return status;
    setup.dir = dirname(path);
    setup.member = tl_machine_member(setup.dir);
    status = tl_portal_setup_write(&setup, why);
    if (status == TL_OK)
        status = tl_portal_setup_start(&setup, why);
    if (status == TL_OK)
        tell(call, &setup);
    return status;
}

const struct tl_cmd tl_portal_setup_commands[] = {
    {.name = "portal setup",
     .usage = "URL",
     .summary = "set up the portal, and link messages to it",
     .more = "Writes the address into portal.yaml and send.yaml, beside the genesis file. If root "
             "runs it for a member in /var/lib/tallystick, it opens the member's records to the "
             "user tallystick-portal, and systemd starts tally-portal@NAME. Run it again to "
             "change the address. For a new member, give tally init --portal URL.",
     .example = "tally portal setup https://pay.example.com",
     TL_TAKES(1, 1, "the portal's address"),
     .act = act},
    TL_CMD_END};
