/* The operator confirms a clock that the node doubts (tl/clock_mark.h). */
#include "base/moment.h"
#include "call/owner.h"
#include "commands.h"

#include "tl/clock.h"
#include "tl/clock_mark.h"
#include "tl/config.h"

static enum tl_status accept_clock(const char *dir, uint64_t now_ms, struct tl_why *why)
{
    struct tl_config config;
    enum tl_status status = tl_owner_follow(dir, why);

    if (status == TL_OK)
        status = tl_config_load(&config, dir, NULL, why);
    if (status == TL_OK && !tl_file_exists(config.genesis.text))
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "it is not a member's directory");
    return status == TL_OK ? tl_clock_mark_write(dir, now_ms, why) : status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("accepted", "time accepted", TIME),
                                               TL_COLUMN_END};
    const uint64_t now_ms = tl_clock_wall_ms();
    char text[TL_MOMENT_TEXT];
    struct tl_json *row;
    const enum tl_status status = accept_clock(call->args.word[0], now_ms, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot accept the clock for '%s'", call->args.word[0]);
    tl_moment_text(text, (int64_t)(now_ms / 1000u), 0);
    row = TL_OBJECT(TL_STR("accepted", text));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_clock_accept_commands[] = {
    {.name = "clock accept",
     .usage = "DIR",
     .summary = "confirm that this machine's clock is right",
     .more = "A node stops proposing blocks when its clock is more than 14 days past the last time "
             "it saw, either after a long shutdown or because the clock is wrong. Check the date "
             "first: ledger time never goes back, so accepting a wrong date is permanent. Run this "
             "command on the node's machine. A running node continues within seconds.",
     .example = "tally clock accept /var/lib/tallystick/acme",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(1, 1, "the member's directory"),
     .act = run},
    TL_CMD_END};
