/* Describes `explore`, which tally-serve serves. */
#include "commands.h"

static const struct tl_opt options[] = {
    {"listen", "IP:PORT", "a loopback address to listen on (default: 127.0.0.1, any free port)"},
    TL_OPT_END};

const struct tl_cmd tl_explore_commands[] = {
    {.name = "explore",
     .usage = "FILE [--genesis FILE]",
     .summary = "verify an export, and browse it in a web browser",
     .more = "The command audits FILE as tally audit does, and prints a link. The pages show the "
             "cases, records, blocks, members and policies, and change nothing. Only this machine "
             "reaches them, and only with that link. A file that fails verification opens one "
             "page, which names the first bad record. The command runs until you press Ctrl-C. "
             "See docs/guides/explorer.md.",
     .example = "tally explore ledger.export --genesis genesis.tally",
     .options = options,
     TL_TAKES(1, 1, "an export of a ledger"),
     .program = "tally-serve"},
    TL_CMD_END};
