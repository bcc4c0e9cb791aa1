/* The logo and the color. */
#include "commands.h"

#include "tl/operations.h"

const struct tl_cmd tl_brand_commands[] = {
    {.name = "brand",
     .usage = "",
     .summary = "show your logo's size and your color",
     .example = "tally brand",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_brand},
    {.name = "brand set",
     .usage = "[--logo FILE] [--color CODE]",
     .summary = "set the logo and color of emails, letters and the portal",
     .example = "tally brand set --logo logo.png --color 1a6b54",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_brand_set},
    TL_CMD_END};
