/* The version of this program, and the rules it knows. */
#include "commands.h"

#include "tl/entry.h"

static int run(struct tl_call *call)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("tally", "tally", TEXT), TL_COLUMN("rules_oldest", "rules from", NUMBER),
        TL_COLUMN("rules", "to", NUMBER), TL_COLUMN("rules_preview", "preview", NUMBER),
        TL_COLUMN_END};
    struct tl_json *answer = tl_json_object();

    tl_json_set_str(answer, "tally", TL_VERSION);
    tl_json_set_int(answer, "rules_oldest", TL_RULES_OLDEST);
    tl_json_set_int(answer, "rules", TL_RULES_RELEASED);
    tl_json_set_int(answer, "rules_preview", TL_RULES_NEWEST);
    tl_out_one(&call->out, columns, answer);
    tl_json_free(answer);
    return 0;
}

const struct tl_cmd tl_cmd_version = {
    .name = "version", .usage = "", .summary = "say which version this is", .run = run};
