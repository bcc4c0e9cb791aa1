/* Turns placement on in a member's policies, without an edit of their files. */
#include "placing.h"

#include "client/names.h"
#include "commands.h"
#include "workspace/inside.h"

static const struct tl_opt options[] = {
    {"commission", "PERCENT", "what the agency earns on new placements, such as 25"},
    {"share", "N", "its weight among your agencies (default: 1)"},
    TL_OPT_END};

static const char *text_of(const struct tl_args *args, const char *name)
{
    return tl_opt_given(args, name) ? tl_opt_value(args, name) : "";
}

static enum tl_status agency_read(struct tl_policy_placement *placing, struct tl_call *call,
                                  struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_member member;
    enum tl_status status;

    if (tl_genesis_find(tl_names(call->ws->client), tl_bytes_str(args->word[0]), &member) < 0 ||
        (member.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) == 0)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "no member '%s' is an agency or a law firm",
                          args->word[0]);
    status = tl_placing_read(placing, args->word[0], text_of(args, "commission"),
                             text_of(args, "share"), why);
    if (status == TL_OK && placing->share == 0)
        return tl_why_set(why, TL_ERR_USAGE, "--share must be 1 or more");
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("text", "outcome", PROSE), TL_COLUMN_END};
    struct tl_policy_placement placing = {.agency = NULL};
    char said[TL_PLACING_TEXT] = "";
    struct tl_json *row;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK && call->args.words == 1)
        status = agency_read(&placing, call, why);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_policies_place(call->ws, &placing, said, why);
    if (status != TL_OK) {
        if (said[0] != '\0')
            tl_warning("%s", said);
        return status;
    }
    row = TL_OBJECT(TL_STR("text", said));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_policy_place_commands[] = {
    {.name = "policy place",
     .usage = "[AGENCY --commission PERCENT] [--share N]",
     .summary = "make your policies offer debts to an agency",
     .more = "Publishes a version of each policy with the shipped placement rule and the agency, "
             "and moves your open cases to it. Without an agency, the offers go to your guests "
             "that have a share. An invitation does this for you.",
     .example = "tally policy place north --commission 25",
     .options = options,
     TL_TAKES(0, 1, ""),
     .act = run},
    TL_CMD_END};
