/* The plain words a command was given. */
#include "cmd.h"
#include "names/own_case.h"

enum tl_status tl_cmd_words(const struct tl_call *call, size_t least, size_t most, const char *what)
{
    if (call->args.words >= least && call->args.words <= most)
        return TL_OK;
    if (call->args.words < least)
        (void)tl_fail(TL_ERR_USAGE, "see the command's --help", "missing: %s", what);
    else
        (void)tl_fail(TL_ERR_USAGE, "see the command's --help", "there is no place for '%s'",
                      call->args.word[most]);
    return TL_ERR_USAGE;
}

enum tl_status tl_cmd_case_named(const struct tl_call *call, struct tl_id *id)
{
    struct tl_why why = {0};
    enum tl_status status = tl_own_case(id, call->args.word[0], &call->args, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot tell which case is meant: %s", why.text);
    return status;
}

enum tl_status tl_cmd_case(const struct tl_call *call, struct tl_id *id)
{
    enum tl_status status = tl_cmd_words(call, 1, 1, "the case");

    return status == TL_OK ? tl_cmd_case_named(call, id) : status;
}
