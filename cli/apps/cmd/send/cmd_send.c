/* Describes the commands that write messages, which tally-send serves. */
#include "commands.h"
#include "send_options.h"

static const struct tl_hint hints[] = {
    {"config", "write them with: tally run setup"},
    {"sample", "add --dry-run"},
    {"live", "to send, set 'live: true' in send.yaml"},
    {"held", "docs/guides/holds.md says what ends each hold"},
    {"unclear", "list them with: tally send log --state unclear"},
    {"flagged", "see: tally send log"},
    {"waiting", "see why with: tally send waiting"},
    {"step", "the steps are predue_reminder, reminder, demand, settlement_offer, validation, "
             "legal_notice, correction, notice, debit_notice, negative_notice, plan_notice, "
             "payment_failed and call"},
    {NULL, NULL}};

static const struct tl_opt send_options[] = {
    TL_OPT_SETTINGS,
    {"dry-run", NULL, "only list what would go out today, and change nothing"},
    {"sample", NULL, "with --dry-run: list only the messages of 50 customers, at once"},
    {"accept-volume", NULL, "send today's messages although there are far more than usual"},
    {"unattended", NULL, "skip steps that were tried today and have not changed; list no messages"},
    {"hold", "REASON", "read replies and record results, but send nothing"},
    TL_OPT_END};

static const struct tl_opt preview_options[] = {
    TL_OPT_SETTINGS,
    {"by", "CHANNEL", "email, text, voice, push or letter (default: the usual one)"},
    {"step", "STEP", "such as reminder, demand or validation (default: what is due)"},
    {"level", "N", "of a reminder: 1, 2 or 3"},
    {"language", "CODE", "en or es (default: the person's)"},
    {"out", "FILE", "also save it as .pdf, .html or .eml"},
    TL_OPT_END};

const struct tl_cmd tl_send_commands[] = {
    {.name = "send",
     .usage = "[--dry-run]",
     .summary = "read replies, then send the messages that are due",
     .more = "It sends what is due and permitted at this minute, at most one message a day to each "
             "person, and records the results.  Until send.yaml says 'live: true', it only lists "
             "what would go out.  'tally run' calls it every few minutes.\n\n"
             "Status 8 means that messages are held, or that one is unclear or was flagged.  See "
             "docs/guides/sending.md.",
     .example = "tally send --dry-run",
     .options = send_options,
     .hints = hints,
     .program = TL_SEND_PROGRAM},
    {.name = "send preview",
     .usage = "CASE [--step STEP] [--by CHANNEL]",
     .summary = "show any message for a case, without sending it",
     .example = "tally send preview INV-1001 --level 2 --language es\n"
                "tally send preview INV-1001 --step demand --out demand.pdf",
     .options = preview_options,
     .hints = hints,
     TL_TAKES(1, 1, "a case"),
     .program = TL_SEND_PROGRAM},
    {.name = "send check",
     .usage = "",
     .summary = "check the settings and templates, and log in to the servers",
     .more =
         "It reads new replies, and sends one test email: to test_address, else to the first of "
         "run.staff, else to your own address.  It warns of missing or broken SPF, DKIM and "
         "DMARC records.",
     .example = "tally send check",
     .options = TL_OPTIONS(TL_OPT_SETTINGS),
     .hints = hints,
     .program = TL_SEND_PROGRAM},
    {.name = "send login",
     .usage = "",
     .summary = "sign in to Microsoft 365 or Google for sending and reading",
     .more = "It prints a link to open in a browser.  If the browser is on another machine, paste "
             "the address that it ends on.  See docs/guides/email.md.",
     .example = "tally send login",
     .options = TL_OPTIONS(TL_OPT_SETTINGS),
     .hints = hints,
     .program = TL_SEND_PROGRAM},
    {.name = "send templates",
     .usage = "FOLDER",
     .summary = "write the shipped templates into a folder, for editing",
     .example = "tally send templates templates",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(1, 1, "a folder"),
     .program = TL_SEND_PROGRAM},
    TL_CMD_END};
