/* Customers' records, and customers that are one person. */
#include "commands.h"
#include "target_options.h"

static const struct tl_hint hints[] = {
    {"customer", "tally customer list --all has the customers with invoices"},
    {"contact", "tally customer record has the contacts' numbers"},
    {"staff", "tally staff list has the logins"},
    {"moved", "if the customer has moved, run: tally person moved CUSTOMER STATE"},
    {NULL, NULL}};

static enum tl_status act_customer_similar(struct tl_call *call, struct tl_why *why)
{
    return tl_customer_similar(call->ws, call->sink, why);
}

const struct tl_cmd tl_customer_record_commands[] = {
    {.name = "customer record",
     .usage = "CUSTOMER",
     .summary = "show a customer's details, contacts and jobs",
     .more = "CUSTOMER is the customer number, or one of the customer's invoice numbers. The vault "
             "logs the read.",
     .example = "tally customer record C-1042",
     .hints = hints,
     .operation = &tl_op_customer_record,
     .words = "customer",
     TL_BINDINGS(TL_FIXED("purpose", "customer-show"))},
    {.name = "customer add",
     .usage = "NAME [--customer NUMBER] [options]",
     .summary = "add a customer that has no invoice yet",
     .more = "Its first invoice gets these details.",
     .example = "tally customer add \"Alder Cafe\" --customer C-1042 --email ap@alder.example",
     .hints = hints + 1,
     .operation = &tl_op_customer_add,
     .words = "name"},
    {.name = "customer change",
     .usage = "CUSTOMER [options]",
     .summary = "change a customer's details, group or person in charge",
     .more =
         "Open, later and reopened invoices get the change. It stays until a file or an invoice "
         "has something else than it had before. An empty text removes a detail.",
     .example = "tally customer change C-1042 --street \"9 Oak Street\" --zip 45402",
     .hints = hints,
     .operation = &tl_op_customer_change,
     .words = "customer"},
    {.name = "customer contact",
     .usage = "CUSTOMER [--contact N] [options]",
     .summary = "add, change or remove a customer's contact",
     .more =
         "Each contact of a business gets an email of its own; one for escalation only from the "
         "last reminder on. Messages about a consumer's debt go only to the first contact.",
     .example = "tally customer contact C-1042 --email owner@alder.example --role escalation\n"
                "tally customer contact C-1042 --contact 2 --remove",
     .hints = hints,
     .operation = &tl_op_customer_contact,
     .words = "customer"},
    {.name = "customer limit",
     .usage = "CUSTOMER [--limit AMOUNT] [--hold on|off]",
     .summary = "set a customer's credit limit or credit hold",
     .more = "Today tells you when the balance is above the limit. Neither stops reminders or "
             "refuses an invoice.",
     .example = "tally customer limit C-1042 --limit 5000",
     .hints = hints,
     .operation = &tl_op_customer_credit,
     .words = "customer",
     TL_BINDINGS(TL_RENAMED("limit_minor", "limit"))},
    {.name = "customer assign",
     .usage = "CUSTOMER... [--group GROUP] [--staff LOGIN]",
     .summary = "set the group or person in charge of many customers",
     .more = "An empty text removes it. Jobs follow their parent, unless they have their own.",
     .example = "tally customer assign C-1042 C-1043 --group Restaurants",
     .hints = hints,
     .operation = &tl_op_customers_assign,
     .words = "customers"},
    {.name = "customer remove",
     .usage = "CUSTOMER",
     .summary = "erase a customer that has no invoices",
     .more = "A file of customers does not bring it back, but a new invoice does.",
     .example = "tally customer remove C-1042",
     .hints = hints,
     .operation = &tl_op_customer_remove,
     .words = "customer"},
    TL_CMD_END};

const struct tl_cmd tl_customer_link_commands[] = {
    {.name = "customer link",
     .usage = "CUSTOMER OTHER",
     .summary = "say that two customers are one",
     .more = "The debts of OTHER, also later ones, appear under CUSTOMER. OTHER can also be an "
             "invoice without a customer number. The command refuses if the vault has different "
             "social security or tax numbers for them.",
     .example = "tally customer link C-204 C-377",
     .hints = tl_target_hints,
     .operation = &tl_op_customer_link,
     .words = "customer other"},
    {.name = "customer unlink",
     .usage = "OTHER",
     .summary = "separate a linked customer again",
     .more = "Payments and credit that crossed between the two stay where they are.",
     .example = "tally customer unlink C-377",
     .hints = tl_target_hints,
     .operation = &tl_op_customer_unlink,
     .words = "other"},
    {.name = "customer similar",
     .usage = "",
     .summary = "suggest customers that may be one",
     .more = "Compares the names, addresses, emails and tax numbers of customers with open debts. "
             "It makes no links. The vault logs each read.",
     .example = "tally customer similar",
     .options = TL_OPTIONS(TL_BOOK_OPTIONS),
     .hints = tl_target_hints,
     .act = act_customer_similar},
    TL_CMD_END};
