/* The version of this program, and the rules it knows. */
#include "commands.h"

#include "tl/entry.h"

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("tally", "tally", TEXT), TL_COLUMN("rules_oldest", "oldest rules", NUMBER),
        TL_COLUMN("rules", "released rules", NUMBER),
        TL_COLUMN("rules_preview", "preview rules", NUMBER), TL_COLUMN_END};
    struct tl_json *answer = tl_json_object();

    (void)why;
    TL_SET(answer, TL_STR("tally", TL_VERSION), TL_INT("rules_oldest", TL_RULES_OLDEST),
           TL_INT("rules", TL_RULES_RELEASED), TL_INT("rules_preview", TL_RULES_NEWEST));
    tl_out_one(&call->out, columns, answer);
    return TL_OK;
}

const struct tl_cmd tl_version_commands[] = {
    {.name = "version", .usage = "", .summary = "show the version of this program", .act = run},
    TL_CMD_END};
