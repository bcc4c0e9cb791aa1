/* tally bank debit, and tally debit setup, authorize, revoke, list and cancel. */
#include "actions/target_options.h"
#include "commands.h"

#include "tl/debits.h"
#include "tl/file.h"

#include <unistd.h>

static const struct tl_hint hints[] = {
    {"account", "see: tally debit authorize --help"},
    {"after_restore", "ask your bank which files it got; if none is missing from tally debit list,"
                      " add --after-restore"},
    {"currency", "name one with --currency CODE"},
    {"held", "record or delete that file first; see: tally status"},
    {"id", "see: tally debit list --json"},
    {"kind", "say which with --invoice or --customer"},
    {"notices", "send the notices with tally work --for letters, then tally work done"},
    {"plan", "record a plan first with tally plan, or name an earlier day with --first"},
    {"records", "run this where the member's records are; see: tally context show"},
    {"sent", "ask your bank to stop it; if it does, run: tally debit cancel ID"},
    {"settings", "see: tally debit setup --help"},
    {"setup", "see: tally debit setup --help"},
    {"unwritten", "write it today with --file ID; or, if the bank never got it, run: tally debit"
                  " cancel ID"},
    {NULL, NULL}};

/* ---- setup ---- */

static const struct tl_opt setup_options[] = {
    {"name", "NAME", "your name, as debtors see it on their statements"},
    {"company-id", "ID", "ACH: the ten characters that your bank assigned"},
    {"routing", "NUMBER", "ACH: your bank's routing number"},
    {"bank", "NAME", "ACH: your bank's name"},
    {"origin", "ID", "ACH: the immediate origin (default: the company id)"},
    {"offset-account", "NUMBER", "ACH: your account, if the bank wants balanced files"},
    {"creditor-id", "ID", "SEPA: your creditor identifier"},
    {"iban", "IBAN", "SEPA: your account"},
    {"bic", "BIC", "SEPA: your bank, if it wants that"},
    {"notice-days", "N", "SEPA: days of notice that your mandates agree on (default: 14)"},
    {"description", "TEXT", "what debtors see (default: PAYMENT, or Installment)"},
    {"lead-days", "N", "banking days from a file to its settlement (default: 1)"},
    {"retries", "N", "further tries after insufficient funds: 0 to 2 (default: 2)"},
    TL_OPT_END};
#define SETTINGS (TL_COUNT(setup_options) - 1u)

static enum tl_status act_setup(struct tl_call *call, struct tl_why *why)
{
    struct tl_named_value values[SETTINGS];
    char names[SETTINGS][24];
    struct tl_debit_setup_request request = {.settings = values};

    for (size_t i = 0; i < SETTINGS; i++) {
        const char *value = tl_opt_value(&call->args, setup_options[i].name);
        char *dash;

        TL_COPY(names[i], setup_options[i].name);
        dash = strchr(names[i], '-');
        if (dash != NULL)
            *dash = '_';
        if (value != NULL)
            values[request.setting_count++] =
                (struct tl_named_value){.name = names[i], .value = value};
    }
    request.scheme = call->args.word[0];
    return tl_debit_setup(call->ws, &request, call->sink, why);
}

/* ---- authorizations ---- */

static const struct tl_opt authorize_options[] = {
    {"keep-account", NULL, "use the account that the vault has, and read none"},
    {"savings", NULL, "ACH: it is a savings account"},
    {"holder", "NAME", "the account holder (default: the debtor's name)"},
    {"type", "TYPE", "ppd (written), web, tel (by phone) or ccd (business); core or b2b"},
    {"recording", "ID", "tel: the recording in which the debtor agrees"},
    {"mandate", "REF", "SEPA: the mandate's reference"},
    {"varies", NULL, "a debit may be more than AMOUNT, after a notice"},
    {"first", "DATE", "debit installments due from this day on (default: --date)"},
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    {"date", "DATE", "the day the debtor signed (default: today)"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

#define ACCOUNT_BYTES 256u

/* From standard input, so that neither the shell's history nor the process list shows it. */
static enum tl_status read_account(char out[ACCOUNT_BYTES], struct tl_why *why)
{
    if (isatty(STDIN_FILENO)) {
        (void)fputs("routing and account number, or IBAN: ", stderr);
        if (fgets(out, ACCOUNT_BYTES, stdin) == NULL)
            out[0] = '\0';
    } else {
        out[fread(out, 1, ACCOUNT_BYTES - 1u, stdin)] = '\0';
    }
    if (out[strspn(out, " \t\r\n")] != '\0')
        return TL_OK;
    return tl_failed(why, TL_ERR_USAGE, "type it when asked, pipe it in, or add --keep-account",
                     "standard input has no bank account");
}

static enum tl_status act_authorize(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_debit_authorize_request request = {.target = tl_arg_target(args),
                                                 .amount.text = args->word[1],
                                                 .first_on = tl_opt_day(args, "first"),
                                                 .varies = tl_opt_given(args, "varies"),
                                                 .savings = tl_opt_given(args, "savings"),
                                                 .holder = tl_opt_value(args, "holder"),
                                                 .type = tl_opt_value(args, "type"),
                                                 .recording = tl_opt_value(args, "recording"),
                                                 .mandate = tl_opt_value(args, "mandate")};
    const bool keep = tl_opt_given(args, "keep-account");
    char account[ACCOUNT_BYTES] = "";
    enum tl_status status = tl_opt_all_read(args);

    if (status == TL_OK && !keep) {
        status = read_account(account, why);
        request.account = account + (strncmp(account, "\xef\xbb\xbf", 3) == 0 ? 3 : 0);
    }
    if (status == TL_OK)
        status = tl_debit_authorize(call->ws, &request, call->sink, why);
    tl_wipe(account, sizeof account);
    return status;
}

/* ---- files ---- */

static const struct tl_opt debit_options[] = {
    {"out", "DIR", "the folder for the files (default: the current one)"},
    {"dry-run", NULL, "show what is due; post and write nothing"},
    {"file", "ID", "write a copy of an earlier file, and no new one"},
    {"after-restore", NULL, "you have checked that a restore lost no debit file"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_debit(struct tl_call *call, struct tl_why *why)
{
    const struct tl_debit_collect_request request = {
        .folder = tl_opt_value(&call->args, "out"),
        .file = tl_opt_value(&call->args, "file"),
        .dry_run = tl_opt_given(&call->args, "dry-run"),
        .after_restore = tl_opt_given(&call->args, "after-restore")};

    return tl_debit_collect(call->ws, &request, call->sink, why);
}

static const struct tl_opt list_options[] = {
    {"since", "DATE", "the first settlement day (default: 60 days ago)"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_list(struct tl_call *call, struct tl_why *why)
{
    const struct tl_debit_list_request request = {.name = call->args.word[0],
                                                  .since = tl_opt_day(&call->args, "since")};

    return tl_debit_list(call->ws, &request, call->sink, why);
}

/* ---- the commands ---- */

const struct tl_cmd tl_debit_setup_commands[] = {
    {.name = "debit setup",
     .usage = "[ach|sepa] [--name NAME] ...",
     .summary = "set or show your details as the originator of debits",
     .more = "ACH needs --name, --company-id, --routing and --bank. SEPA needs --name, "
             "--creditor-id and --iban. Later calls change only what they name.",
     .example = "tally debit setup ach --name 'Acme Supply' --company-id 1234567890 \\\n"
                "    --routing 123456780 --bank 'First Bank'",
     .options = setup_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = act_setup},
    {.name = "debit authorize",
     .usage = "NUMBER [AMOUNT] [--type TYPE] [--mandate REF]",
     .summary = "record that a debtor authorizes debits of installments",
     .more = "The command asks for the bank account, or reads it from standard input: a routing "
             "number and an account number, or an IBAN. It keeps the account only in the vault. "
             "It covers the whole plan of the invoice. AMOUNT is that of one debit; the default is "
             "the next installment. --date is the day on which the debtor signed.",
     .example = "tally debit authorize INV-1001\n"
                "tally debit authorize INV-2001 --mandate M-2001 < iban.txt",
     .options = authorize_options,
     .hints = hints,
     TL_TAKES(1, 2, "an invoice or customer number"),
     .act = act_authorize},
    TL_CMD_END};

const struct tl_cmd tl_debit_revoke_commands[] = {
    {.name = "debit revoke",
     .usage = "NUMBER",
     .summary = "record that a debtor stops the debits",
     .example = "tally debit revoke INV-1001",
     .hints = hints,
     .operation = &tl_op_autopay_stop,
     .words = "case",
     .without = "ref not_personal"},
    {.name = "bank debit",
     .usage = "[--out DIR] [--dry-run]",
     .summary = "write the NACHA or SEPA file for installments that are due",
     .more = "Run it on each banking day, and send each new file to your bank on that day. No "
             "installment goes into two files. Its payment is posted on the settlement day. The "
             "files hold account numbers: delete them once the bank has them. While a dropped or "
             "uploaded file is not recorded, it writes nothing and exits with status 8.",
     .example = "tally bank debit --out outbox",
     .options = debit_options,
     .hints = hints,
     .act = act_debit},
    {.name = "debit list",
     .usage = "[NUMBER] [--since DATE]",
     .summary = "list debits with their states, and ACH return rates",
     .more = "With a number, it lists all debits of that invoice or customer.",
     .example = "tally debit list",
     .options = list_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = act_list},
    {.name = "debit cancel",
     .usage = "ID",
     .summary = "record that the bank does not execute a debit or a file",
     .more = "This does not reach the bank. Use it for a file that you never sent, or for a debit "
             "that the bank has stopped. It reverses what was posted, and the next file has those "
             "installments again.",
     .example = "tally debit cancel TFKQZMRXBWHDN",
     .hints = hints,
     .operation = &tl_op_debit_cancel,
     .words = "id"},
    TL_CMD_END};
