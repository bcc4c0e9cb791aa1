/* One invoice, without a file. */
#include "commands.h"
#include "target_options.h"

#include "tl/invoice.h"

static const struct tl_opt options[] = {
    {"due", "DATE", "when it is due"},
    {"date", "DATE", "the invoice's date (default: today, or the due date if that is past)"},
    {"customer", "NUMBER", "the customer's number"},
    {"name", "TEXT", "the customer's name; without a number, it identifies the customer"},
    {"email", "ADDRESS", "the customer's email address"},
    {"phone", "NUMBER", "the customer's phone number"},
    {"street", "TEXT", "the street address"},
    {"city", "TEXT", "the city"},
    {"state", "TEXT", "the state, which gives the jurisdiction"},
    {"zip", "CODE", "the ZIP or postal code"},
    {"country", "TEXT", "the country, for an address abroad"},
    {"language", "CODE", "of messages, such as es"},
    {"source", "NAME", "the accounting system or entity, if you have several"},
    {"currency", "CODE", "default: as for your lists, or USD under a us- policy"},
    {"policy", "NAME", "default: as for your lists, or the ledger's only policy"},
    {"class", "CLASS", "commercial, consumer or public (default: by the policy)"},
    {"jurisdiction", "CODE", "for a customer without a state, such as US-NY"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"amount", "to lower an invoice that is recorded, use: tally credit"},
    {"currency", "name it with --currency CODE"},
    {"customer", "check --customer NUMBER, or --name if you have no customer numbers"},
    {"debt_class", "give --class commercial, consumer or public"},
    {"due_on", "give --due DATE; to change it on an invoice that is recorded, use: tally due"},
    {"issued_on", "check --date"},
    {"moved", "if the customer has moved, run: tally person moved CUSTOMER STATE"},
    {"no_policy", "publish one with: tally policy publish FILE"},
    {"policy", "give --policy NAME; for the names, run: tally policy list"},
    {"rules", "upgrade every voter, then run: tally members propose --rules 15"},
    {"source", "check --source"},
    {"state", "check --state, or add --country"},
    {"street", "to correct the customer's details, use: tally vault put --add"},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, tl_cmd_words(call, 2, 2, "an invoice number and an amount")};
    struct tl_invoice_request request = {.amount = tl_arg_amount(&r, 1),
                                         .customer = {.number = tl_arg_value(&r, "customer"),
                                                      .name = tl_arg_value(&r, "name"),
                                                      .street = tl_arg_value(&r, "street"),
                                                      .city = tl_arg_value(&r, "city"),
                                                      .state = tl_arg_value(&r, "state"),
                                                      .zip = tl_arg_value(&r, "zip"),
                                                      .country = tl_arg_value(&r, "country"),
                                                      .email = tl_arg_value(&r, "email"),
                                                      .phone = tl_arg_value(&r, "phone"),
                                                      .language = tl_arg_value(&r, "language")},
                                         .source = tl_arg_value(&r, "source"),
                                         .currency = tl_arg_value(&r, "currency"),
                                         .policy = tl_arg_value(&r, "policy"),
                                         .debt_class = tl_arg_value(&r, "class"),
                                         .jurisdiction = tl_arg_value(&r, "jurisdiction")};

    request.due_on = tl_arg_day(&r, tl_arg_value(&r, "due"));
    request.issued_on = tl_arg_day(&r, tl_arg_value(&r, "date"));
    if (!tl_arg_done(&r))
        return r.status;
    request.number = call->args.word[0];
    return tl_invoice(call->ws, &request, call->sink, why);
}

const struct tl_cmd tl_cmd_invoice = {
    .name = "invoice",
    .usage = "NUMBER AMOUNT --due DATE --customer NUMBER [options]",
    .summary = "record one invoice",
    .more = "It becomes the case that a list of open items with this row would open. A repeat has "
            "no effect, and the same number with other content is refused.\n\nThe customer's "
            "details go to the vault, for all of the customer's open debts. Give the postal "
            "address, email and phone together, or leave them all out for a known customer.",
    .example = "tally invoice INV-1001 1,250.00 --due 2026-04-30 --customer C-204",
    .options = options,
    .hints = hints,
    .act = act};
