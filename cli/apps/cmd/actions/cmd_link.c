/* Customers that are one person. */
#include "commands.h"
#include "target_options.h"

static const struct tl_opt customer_link_options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_customer_link(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};

    r.status = tl_cmd_words(call, 2, 2, "two customer numbers");
    return tl_arg_done(&r)
               ? tl_customer_link(call->ws, call->args.word[0], call->args.word[1], call->sink, why)
               : r.status;
}

static const struct tl_opt customer_unlink_options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_customer_unlink(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};

    r.status = tl_cmd_words(call, 1, 1, "the number that was linked");
    return tl_arg_done(&r) ? tl_customer_unlink(call->ws, call->args.word[0], call->sink, why)
                           : r.status;
}

static const struct tl_opt customer_similar_options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_customer_similar(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};

    r.status = tl_cmd_words(call, 0, 0, "");
    return tl_arg_done(&r) ? tl_customer_similar(call->ws, call->sink, why) : r.status;
}

const struct tl_cmd tl_customer_link_commands[] = {
    {.name = "customer link",
     .usage = "CUSTOMER OTHER",
     .summary = "say that two customers are one",
     .more = "The debts of OTHER, also later ones, appear under CUSTOMER. OTHER can also be an "
             "invoice without a customer number. The command refuses if the vault has different "
             "social security or tax numbers for them.",
     .example = "tally customer link C-204 C-377",
     .options = customer_link_options,
     .hints = tl_target_hints,
     .act = act_customer_link},
    {.name = "customer unlink",
     .usage = "OTHER",
     .summary = "separate a linked customer again",
     .more = "Payments and credit that crossed between the two stay where they are.",
     .example = "tally customer unlink C-377",
     .options = customer_unlink_options,
     .hints = tl_target_hints,
     .act = act_customer_unlink},
    {.name = "customer similar",
     .usage = "",
     .summary = "suggest customers that may be one",
     .more = "Compares the names, addresses, emails and tax numbers of customers with open debts. "
             "It makes no links. The vault logs each read.",
     .example = "tally customer similar",
     .options = customer_similar_options,
     .hints = tl_target_hints,
     .act = act_customer_similar},
    TL_CMD_END};
