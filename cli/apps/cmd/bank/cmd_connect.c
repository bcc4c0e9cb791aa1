/* Connections to the books and to banks. */
#include "commands.h"

#include "tl/operations.h"

static const struct tl_hint hints[] = {{"company", "run: tally connect finish NAME --company ID"},
                                       {NULL, NULL}};

static const struct tl_hint poll_hints[] = {
    {"sign_in", "sign in again: tally connect VENDOR NAME"},
    {"allow_closing", "if the books are right, add --allow-closing"},
    {"allow_protected", "review the differences, then add --allow-protected"},
    {"policy", "add --policy NAME"},
    {"debt_class", "add --class commercial, consumer or public"},
    {NULL, NULL}};

static const struct tl_hint write_hints[] = {
    {"account", "list the accounts: tally connect write NAME"},
    {"mark", "list the payments that wait: tally connect write NAME"},
    {NULL, NULL}};

static const struct tl_hint list_hints[] = {{"name", "list them: tally connect list"},
                                            {NULL, NULL}};

static const struct tl_hint feeds_hints[] = {
    {"fingerprint", "ask the bank for its fingerprint, and give it with --fingerprint"},
    {NULL, NULL}};

const struct tl_cmd tl_connect_commands[] = {
    {.name = "connect",
     .usage = "VENDOR NAME",
     .summary = "connect to QuickBooks Online, Xero, Stripe or Tryton",
     .more =
         "For QuickBooks and Xero, this prints a link. Sign in there, and give the address that "
         "your browser ends on to 'tally connect finish'. To sign in again, repeat the command "
         "with the same name; what you leave out stays as it was.",
     .example = "tally connect xero books --client-id 91E5715B\n"
                "tally connect stripe billing --secret-file stripe.key",
     .hints = hints,
     .operation = &tl_op_connect,
     .words = "vendor name",
     .without = "secret"},
    {.name = "connect finish",
     .usage = "NAME [ADDRESS]",
     .summary = "finish a sign-in with the address that it ended on",
     .example = "tally connect finish books 'http://localhost:8765/?code=...&state=...'",
     .hints = hints,
     .operation = &tl_op_connect_finish,
     .words = "name ended_on"},
    {.name = "connect sftp",
     .usage = "NAME",
     .summary = "fetch bank files from the bank's SFTP server",
     .more = "At first this prints the server's fingerprint and your public key. Check the first "
             "with the bank, give it the second, and repeat the command with --fingerprint. What "
             "you leave out stays as it was.",
     .example = "tally connect sftp bank --address sftp://bank.example/outbound --user acme",
     .hints = feeds_hints,
     .operation = &tl_op_connect_sftp,
     .words = "name",
     .without = "secret"},
    {.name = "connect simplefin",
     .usage = "NAME",
     .summary = "fetch bank transactions through SimpleFIN",
     .more = "With a setup token, this lists your accounts. Repeat it with those to read.",
     .example = "tally connect simplefin bank --secret-file token.txt\n"
                "tally connect simplefin bank --accounts Checking=4417",
     .operation = &tl_op_connect_simplefin,
     .words = "name",
     .without = "secret"},
    {.name = "connect list",
     .usage = "",
     .summary = "list the connections, and how each stands",
     .example = "tally connect list",
     .operation = &tl_op_connect_list},
    {.name = "connect show",
     .usage = "NAME",
     .summary = "show a connection, and the books' total beside ours",
     .example = "tally connect show books",
     .hints = list_hints,
     .operation = &tl_op_connect_show,
     .words = "name"},
    {.name = "connect remove",
     .usage = "NAME",
     .summary = "remove a connection, and keep its cases",
     .more = "This forgets the sign-in and the copy of the books, and ends their hold on messages. "
             "Lists or a new connection can continue the cases.",
     .example = "tally connect remove books",
     .hints = list_hints,
     .operation = &tl_op_connect_remove,
     .words = "name"},
    {.name = "connect poll",
     .usage = "[NAME]",
     .summary = "read the connected books, and record what has changed",
     .more =
         "'tally run' does this every few minutes. The first poll of each day reads everything.",
     .example = "tally connect poll books --full",
     .hints = poll_hints,
     .operation = &tl_op_connect_poll,
     .words = "name"},
    {.name = "connect write",
     .usage = "NAME",
     .summary = "write the payments that we collect to the books",
     .more =
         "Without options, this lists the accounts and the payments that wait. Each poll writes "
         "the payments since the day of connection, gross, and their reversals.",
     .example = "tally connect write books --account 'Card clearing'",
     .hints = write_hints,
     .operation = &tl_op_connect_write,
     .words = "name"},
    {.name = "connect answer",
     .usage = "NAME MARK ANSWER",
     .summary = "decide on a payment that waits to be written",
     .more = "Answer 'same' if the books have it as they should, or 'write' to write ours.",
     .example = "tally connect answer books T7K2M9QX4HB1D same",
     .hints = write_hints,
     .operation = &tl_op_connect_answer,
     .words = "name mark answer"},
    TL_CMD_END};
