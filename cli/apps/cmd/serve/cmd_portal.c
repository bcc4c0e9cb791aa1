/* Describes the commands that tally-portal has. */
#include "commands.h"

#define PROGRAM "tally-portal"
#define CONFIG_OPTION                                                                              \
    {                                                                                              \
        "config", "FILE",                                                                          \
            "the settings (default: portal.yaml beside the genesis file, if it exists)"            \
    }

static const struct tl_opt portal_options[] = {
    {"listen", "IP:PORT", "where to listen (default: 127.0.0.1:7490)"}, CONFIG_OPTION, TL_OPT_END};

static const struct tl_opt link_options[] = {
    {"debtor", "N", "a joint debtor, counted from 1 (default: the first debtor)"},
    {"revoke", NULL, "also end the customer's earlier links and sessions"},
    CONFIG_OPTION,
    TL_OPT_END};

const struct tl_cmd tl_portal_commands[] = {
    {.name = "portal",
     .usage = "[--listen IP:PORT]",
     .summary = "serve the page on which debtors help themselves",
     .more = "Debtors see their balance, pay, choose a plan, dispute and stop messages there. It "
             "signs with the key author-portal.key, and runs until it gets SIGINT or SIGTERM. It "
             "speaks plain HTTP, so put it behind a proxy with: tally https. See "
             "docs/reference/services.md.",
     .example = "tally portal",
     .options = portal_options,
     .program = PROGRAM},
    TL_CMD_END};

const struct tl_cmd tl_portal_link_commands[] = {
    {.name = "portal link",
     .usage = "CASE [--revoke]",
     .summary = "make a link and a code for a debtor who asks for one",
     .more = "Give it only to a person whom you have identified. It works for 60 days, and the "
             "portal still asks for a second fact. It also ends a pause after wrong answers.",
     .example = "tally portal link INV-1001",
     .options = link_options,
     TL_TAKES(1, 1, "an invoice or account number"),
     .program = PROGRAM},
    TL_CMD_END};
