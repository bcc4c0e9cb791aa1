/* Describes the delivery of Metro 2 files, and what a bureau and a furnisher do with them. */
#include "input.h"

#include "result/emit.h"

#include "tl/bureaus.h"
#include "tl/tradelines.h"

#define MONTH_PARAM(REQUIRED)                                                                      \
    TL_PARAM("month", "the month of the file's activity date, such as 2026-06", TEXT, .max = 7,    \
             .required = (REQUIRED))
#define FURNISHER_PARAM(REQUIRED)                                                                  \
    TL_PARAM("furnisher", "the member that reported", TEXT, .max = TL_MEMBER_ID_MAX,               \
             .required = (REQUIRED))
#define NUMBER_PARAM                                                                               \
    TL_PARAM("number", "which of the furnisher's files of the month, from 1", NUMBER, .min = 1,    \
             .max = INT32_MAX)

static struct tl_tradeline_files which_of(const struct tl_arguments *in)
{
    return (struct tl_tradeline_files){.month = tl_in_text(in, "month"),
                                       .furnisher = tl_in_text(in, "furnisher"),
                                       .number = (uint32_t)tl_in_number(in, "number")};
}

/* ---- files ---- */

static enum tl_status resend(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    return tl_tradelines_send(ws, tl_in_text(in, "month"), tl_in_text(in, "bureau"), sink, why);
}

const struct tl_operation tl_op_bureau_send = {
    TL_CHANGE(
        "send_bureau_files", resend,
        TL_PARAMS(TL_PARAM("month", "send the files of this month once more, such as 2026-06", TEXT,
                           .max = 7),
                  TL_PARAM("bureau", "send only to this bureau", TEXT, .max = TL_MEMBER_ID_MAX)),
        &tl_tradelines_sent_shape, TL_MAY_VAULT),
    .summary = "Send recorded Metro 2 files that have not left, or send a month again"};

static enum tl_status receive(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    return tl_tradelines_receive(ws, &(struct tl_receive_request){.which = which_of(in)}, sink,
                                 why);
}

const struct tl_operation tl_op_bureau_receive = {
    TL_CHANGE("receive_bureau_files", receive,
              TL_PARAMS(MONTH_PARAM(false), FURNISHER_PARAM(false)), &tl_tradelines_received_shape,
              TL_MAY_VAULT),
    .summary = "Take in the Metro 2 files that wait for a bureau, and list a month's"};

static enum tl_status download(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why)
{
    const struct tl_tradeline_files which = which_of(in);

    return tl_tradelines_file(ws, &which, to, why);
}

const struct tl_operation tl_op_bureau_file = {
    .name = "get_bureau_file",
    .summary = "Get a Metro 2 file that was sent or received",
    .about = "Without a number, it is the month's last file that is no correction.",
    .params = TL_PARAMS(MONTH_PARAM(true), FURNISHER_PARAM(true), NUMBER_PARAM),
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .media = "application/octet-stream",
    .run_file = download};

static const struct tl_column file_columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1),
    TL_COLUMN("cycle", "cycle", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("furnisher", "furnisher", MEMBER, .rank = 1),
    TL_COLUMN("sent_on", "sent", DATE),
    TL_COLUMN("received_on", "received", DATE, .rank = 3),
    TL_COLUMN("files", "files", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("awaited_by", "not received by", TEXT, .rank = 2, .sparse = true),
    TL_COLUMN("reported", "reported", NUMBER, .rank = 1),
    TL_COLUMN("deleted", "deleted", NUMBER, .rank = 3),
    TL_COLUMN("accepted", "accepted", NUMBER, .rank = 2),
    TL_COLUMN("rejected", "rejected", NUMBER, .rank = 2),
    TL_COLUMN("waiting", "unanswered", NUMBER),
    TL_COLUMN("missing", "not arrived", NUMBER, .rank = 2),
    TL_COLUMN_END};
static const struct tl_shape files_shape = {
    "metro2.files",
    "Credit reporting by month",
    {{.list = true, .empty = "Nothing was reported in two years.", .columns = file_columns}}};

static enum tl_status files(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    const enum tl_status status = tl_bureau_files(ws, &rows, why);

    return tl_emit_if_ok(status, sink, &files_shape, &rows, why);
}

const struct tl_operation tl_op_bureau_files = {
    TL_LOOKUP("list_bureau_files", files, tl_no_params, &files_shape),
    .summary = "List what each furnisher reported in each month, and the bureaus' answers"};

const struct tl_operation tl_op_furnishers = {
    TL_LOOKUP("list_furnishers", tl_bureau_furnishers, tl_no_params, &tl_bureau_furnishers_shape),
    .summary = "List each furnisher's timeliness, rejections and share of disputes lost"};

/* ---- answers ---- */

static const struct tl_column line_columns[] = {
    TL_COLUMN("tradeline", "tradeline", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("month", "month", TEXT, .rank = 2),
    TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("status", "status", NUMBER, .rank = 3),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 3),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("deleted", "deleted", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("accepted", "accepted", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("bureau", "rejected by", MEMBER, .rank = 2, .sparse = true),
    TL_COLUMN("code", "code", TEXT, .rank = 1, .sparse = true),
    TL_COLUMN_END};
static const struct tl_shape lines_shape = {
    "metro2.tradelines",
    "Tradelines",
    {{.list = true, .empty = "There are none.", .columns = line_columns}}};

static enum tl_status lines(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bureau_file file = {.furnisher = tl_in_text(in, "furnisher")};
    const size_t limit = tl_in(in, "limit") != NULL ? (size_t)tl_in_number(in, "limit") : SIZE_MAX;
    struct tl_json *rows = NULL;
    enum tl_status status = tl_month_read(tl_in_text(in, "month"), &file.cycle, why);

    if (status == TL_OK)
        status =
            tl_bureau_tradelines(ws, &file, (size_t)tl_in_number(in, "first"), limit, &rows, why);
    return tl_emit_if_ok(status, sink, &lines_shape, &rows, why);
}

const struct tl_operation tl_op_bureau_file_tradelines = {
    TL_LOOKUP("list_bureau_file_tradelines", lines,
              TL_PARAMS(MONTH_PARAM(true), FURNISHER_PARAM(true),
                        TL_PARAM("first", "omit so many tradelines", NUMBER, .max = INT32_MAX),
                        TL_PARAM("limit", "list at most so many; default: all", NUMBER, .min = 1,
                                 .max = INT32_MAX)),
              &lines_shape),
    .summary = "List a furnisher's tradelines of a month, the rejected ones first"};

static enum tl_status rejections(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    const enum tl_status status = tl_bureau_rejections(ws, &rows, why);

    return tl_emit_if_ok(status, sink, &lines_shape, &rows, why);
}

const struct tl_operation tl_op_bureau_rejections = {
    TL_LOOKUP("list_bureau_rejections", rejections, tl_no_params, &lines_shape),
    .summary = "List the rejected tradelines that no later report has replaced"};

static const struct tl_column answer_columns[] = {TL_COLUMN("answered", "answered", NUMBER),
                                                  TL_COLUMN_END};
static const struct tl_shape answer_shape = {
    "metro2.answer", "Answers", {{.columns = answer_columns}}};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const char *one = tl_in_text(in, "case");
    size_t answered = 0;
    struct tl_bureau_answer_request request = {.file = {.furnisher = tl_in_text(in, "furnisher")},
                                               .code = tl_in_text(in, "code"),
                                               .answered = &answered};
    struct tl_tradeline_name name = {};
    struct tl_json *row;
    enum tl_status status = tl_month_read(tl_in_text(in, "month"), &request.file.cycle, why);

    if (status == TL_OK && one != NULL &&
        (status = tl_tradeline_find(ws, one, request.file.furnisher, &name, why)) != TL_OK)
        why->field = "case";
    request.case_id = one != NULL ? TL_ID_TEXT(&name.case_id) : NULL;
    if (status == TL_OK)
        status = tl_bureau_answer(ws, &request, why);
    row = TL_OBJECT(TL_INT("answered", (int64_t)answered));
    return tl_emit_if_ok(status, sink, &answer_shape, &row, why);
}

const struct tl_operation tl_op_bureau_answer = {
    TL_CHANGE("answer_bureau_file", answer,
              TL_PARAMS(MONTH_PARAM(true), FURNISHER_PARAM(true),
                        TL_PARAM("case",
                                 "the reported account number, or the case id; default: every "
                                 "tradeline that has arrived and has no answer",
                                 TEXT),
                        TL_PARAM("code",
                                 "reject with this code of up to 32 letters, digits and dashes; it "
                                 "goes on the ledger",
                                 TEXT, .max = 32)),
              &answer_shape, 0),
    .summary = "Accept a month's tradelines, or reject them with a code"};

/* ---- tradelines ---- */

static enum tl_status search(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_tradeline_search request = {.account = tl_in_text(in, "account"),
                                                .name = tl_in_text(in, "name"),
                                                .born = tl_in_day(in, "born"),
                                                .ssn = tl_in_text(in, "ssn"),
                                                .furnisher = tl_in_text(in, "furnisher")};

    return tl_tradeline_search(ws, &request, sink, why);
}

const struct tl_operation tl_op_tradeline_search = {
    .name = "search_tradelines",
    .summary = "Find tradelines by account number, or by name with a birth date or SSN",
    .about = "Each search goes into the security log, without what was typed.",
    .run = search,
    .params = TL_PARAMS(TL_PARAM("account", "the account number that was reported", TEXT),
                        TL_PARAM("name", "the surname, or the whole name", TEXT),
                        TL_PARAM("born", "the date of birth", DAY),
                        TL_PARAM("ssn", "the Social Security number", TEXT, .max = 16),
                        FURNISHER_PARAM(false)),
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .shape = &tl_tradeline_search_shape};

const struct tl_operation tl_op_tradeline = {
    .name = "get_tradeline",
    .summary = "Get a tradeline's newest record, and each month's report",
    .about = "Each reading goes into the security log.",
    .run_on_text = tl_tradeline_show,
    .params = TL_PARAMS(TL_PARAM("tradeline",
                                 "CASE-FURNISHER, the case id, or the reported account number",
                                 TEXT, .required = true)),
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .shape = &tl_tradeline_shape};
