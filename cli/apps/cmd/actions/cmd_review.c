/* The owner's review of what other parties recorded. */
#include "commands.h"
#include "target_options.h"

static const struct tl_hint hints[] = {{"record", "'tally review' lists the records that wait"},
                                       {"reason", "give one word, or add --names-nobody"},
                                       {NULL, NULL}};

const struct tl_cmd tl_review_commands[] = {
    {.name = "review",
     .usage = "[--undone]",
     .summary = "list what other parties recorded on your debts",
     .more =
         "It lists entries by former agencies, bureaus and processors, and the holder's entries "
         "that end a debt or lift a protection. Each is in effect, and stays listed until you "
         "accept or undo it.",
     .example = "tally review",
     .operation = &tl_op_reviews,
     .words = ""},
    {.name = "review accept",
     .usage = "[RECORD]",
     .summary = "let another party's entry stand",
     .more = "It only takes the entry off your list.",
     .example = "tally review accept 4711",
     .hints = hints,
     .operation = &tl_op_review_accept,
     .words = "record"},
    {.name = "review undo",
     .usage = "RECORD --reason TEXT",
     .summary = "undo another party's entry",
     .more = "The debt is worked out as if the entry had never been made, but a placement that it "
             "ended stays ended. Your reason stays in the debt's history.",
     .example = "tally review undo 4711 --reason not-received\n"
                "tally review undo 4712 --reason \"the court has no such case\" --names-nobody",
     .hints = hints,
     .operation = &tl_op_review_undo,
     .words = "record"},
    TL_CMD_END};
