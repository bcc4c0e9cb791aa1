/* tally connect sftp and connect simplefin. */
#include "commands.h"

#include "tl/operations.h"

static const struct tl_hint hints[] = {
    {"fingerprint", "ask the bank for its fingerprint, and give it with --fingerprint"},
    {NULL, NULL}};

const struct tl_cmd tl_connect_sftp_commands[] = {
    {.name = "connect sftp",
     .usage = "NAME",
     .summary = "fetch bank files from the bank's SFTP server",
     .more = "At first this prints the server's fingerprint and your public key. Check the first "
             "with the bank, give it the second, and repeat the command with --fingerprint. What "
             "you leave out stays as it was.",
     .example = "tally connect sftp bank --address sftp://bank.example/outbound --user acme",
     .hints = hints,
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
    TL_CMD_END};
