/* tally connect list, connect show and connect remove. */
#include "commands.h"

#include "tl/operations.h"

static const struct tl_hint hints[] = {{"name", "list them: tally connect list"}, {NULL, NULL}};

const struct tl_cmd tl_connect_list_commands[] = {
    {.name = "connect list",
     .usage = "",
     .summary = "list the connections, and how each stands",
     .example = "tally connect list",
     .operation = &tl_op_connect_list},
    {.name = "connect show",
     .usage = "NAME",
     .summary = "show a connection, and the books' total beside ours",
     .example = "tally connect show books",
     .hints = hints,
     .operation = &tl_op_connect_show,
     .words = "name"},
    {.name = "connect remove",
     .usage = "NAME",
     .summary = "remove a connection, and keep its cases",
     .more = "This forgets the sign-in and the copy of the books, and ends their hold on messages. "
             "Lists or a new connection can continue the cases.",
     .example = "tally connect remove books",
     .hints = hints,
     .operation = &tl_op_connect_remove,
     .words = "name"},
    TL_CMD_END};
