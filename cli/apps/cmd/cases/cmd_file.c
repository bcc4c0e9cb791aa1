/* An agency's files of the debts that have left it. */
#include "call/operation.h"
#include "commands.h"

const struct tl_cmd tl_file_list_commands[] = {
    {.name = "file list",
     .usage = "[--find TEXT] [--purpose WORD]",
     .summary = "list or search the files of debts that left your agency",
     .example = "tally file list --find 'Ada Marlow' --purpose complaint",
     .operation = &tl_op_closed_files,
     .words = ""},
    {.name = "file show",
     .usage = "CASE [--purpose WORD]",
     .summary = "show what your agency did on a debt that has left it",
     .more = "With a purpose, it also shows the person, notes, messages and documents.",
     .example = "tally file show 4711 --purpose complaint",
     .operation = &tl_op_closed_file,
     .words = "case"},
    {.name = "file export",
     .usage = "CASE --out FILE --purpose WORD [--document N]",
     .summary = "write a closed file as text, or one of its documents",
     .example = "tally file export 4711 --out 4711.txt --purpose complaint",
     .options = TL_OPTIONS(TL_OPT_OUT, TL_OPT_TO),
     .operation = &tl_op_closed_file_export,
     .words = "case"},
    TL_CMD_END};
