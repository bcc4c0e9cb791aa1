/* tally book and tally book check: the reporting database. */
#include "commands.h"

#include "tl/reports.h"

static const struct tl_opt options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_book(struct tl_call *call, struct tl_why *why)
{
    const enum tl_status status = tl_opt_all_read(&call->args);

    if (status != TL_OK)
        return status;
    if (call->args.words == 0)
        return tl_book_update(call->ws, call->sink, why);
    return tl_book_view(call->ws, &(struct tl_book_view_request){call->args.word[0]}, call->sink,
                        why);
}

static enum tl_status act_check(struct tl_call *call, struct tl_why *why)
{
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_book_check(call->ws, call->sink, why) : status;
}

const struct tl_cmd tl_book_commands[] = {
    {.name = "book",
     .usage = "[VIEW]",
     .summary = "update your reporting database, or print one of its views",
     .more =
         "The reporting database is an SQLite file with the cases that your key may see.  Without\n"
         "--book, keys that see the same share one.  The command updates it from the ledger, or\n"
         "rebuilds it if it is lost.  With VIEW it then prints that view: aging, promises,\n"
         "work_today and others.  Other programs can query it too:\n"
         "  sqlite3 mine.db 'select * from work_today limit 20'\n"
         "Several people and programs can share one in PostgreSQL, in the schema tallystick.\n\n"
         "Personal data stays in the vault.",
     .example = "tally book recoveries\ntally book --book mine.db\n"
                "tally book --book postgresql://tally@db.example/ledger",
     .options = options,
     .reads = true,
     TL_TAKES(0, 1, ""),
     .act = act_book},
    {.name = "book check",
     .usage = "",
     .summary = "compare your reporting database with the node",
     .more = "Compares each case byte by byte, and its payments with their total on the ledger.\n"
             "Exits with status 8 if anything differs.  Delete the file then, and tally book\n"
             "rebuilds it.",
     .example = "tally book check",
     .options = options,
     .reads = true,
     .act = act_check},
    TL_CMD_END};
