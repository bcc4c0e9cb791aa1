/* Sales of debts. */
#include "call/operation.h"
#include "commands.h"

const struct tl_cmd tl_sale_commands[] = {
    {.name = "sale offer",
     .usage = "BUYER [NUMBER...] [options]",
     .summary = "offer a debt or a portfolio to another member",
     .more =
         "Name the debts by account number, in a file, or by their stage. Each debt that cannot "
         "be sold is left out and named, with the reason. The debts stay yours until the buyer "
         "accepts. After an interruption, the same command does the rest.",
     .example = "tally sale offer northstar --file accounts.txt --sale spring-cards",
     .operation = &tl_op_sale_offer,
     .words = "buyer cases"},
    {.name = "sale list",
     .usage = "",
     .summary = "list your sales and purchases, and what waits for you",
     .example = "tally sale list",
     .operation = &tl_op_sales},
    {.name = "sale show",
     .usage = "[SALE] [options]",
     .summary = "list the debts of a sale",
     .example = "tally sale show spring-cards",
     .operation = &tl_op_sale,
     .words = "sale"},
    {.name = "sale accept",
     .usage = "[SALE [CASE...]] [options]",
     .summary = "buy the debts that are offered to you",
     .more = "Each becomes an open debt of yours, with its balance, dates, protections, personal "
             "data, documents and chain of title. After an interruption, the same command does the "
             "rest.",
     .example = "tally sale accept spring-cards --policy us-consumer",
     .operation = &tl_op_sale_accept,
     .words = "sale cases"},
    {.name = "sale decline",
     .usage = "[SALE [CASE...]] [options]",
     .summary = "turn down the debts that are offered to you",
     .example = "tally sale decline spring-cards",
     .operation = &tl_op_sale_decline,
     .words = "sale cases"},
    {.name = "sale withdraw",
     .usage = "[SALE [NUMBER...]] [options]",
     .summary = "take back an offer that has not been accepted",
     .example = "tally sale withdraw spring-cards A-1001",
     .operation = &tl_op_sale_withdraw,
     .words = "sale cases"},
    {.name = "sale forward",
     .usage = "[SALE [NUMBER...]] [options]",
     .summary = "record that you passed later payments on to the buyer",
     .more = "The buyer's debts have been credited already. This command moves no money.",
     .example = "tally sale forward spring-cards",
     .operation = &tl_op_sale_forward,
     .words = "sale cases",
     .without = "held_minor"},
    TL_CMD_END};
