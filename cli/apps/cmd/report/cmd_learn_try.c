/* Tries the payment model on a file of past invoices, without a node. */
#include "base/mem.h"
#include "base/tell.h"
#include "commands.h"
#include "learn/invoice_file.h"
#include "learn/trial.h"
#include "workspace/inside.h"

static const struct tl_opt options[] = {
    {"from", "DATE", "predict the invoices issued on or after this day"}, TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("issued", "issued", DATE),
    TL_COLUMN("due", "due", DATE),
    TL_COLUMN("expected", "expected", DATE),
    TL_COLUMN("earliest", "earliest", DATE),
    TL_COLUMN("latest", "latest", DATE),
    TL_COLUMN("risk", "risk", TEXT),
    TL_COLUMN("method", "method", WORD),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "learn.try", "Predictions", {{.list = true, .columns = columns}}};

static struct tl_json *row_of(const struct tl_invoice_row *invoice,
                              const struct tl_trial_result *result)
{
    struct tl_json *row = tl_json_object();
    char risk[16];

    TL_FORMAT(risk, "%.5f", result->risk);
    TL_SET(row, TL_STR("customer", invoice->customer), TL_STR("issued", TL_DATE(invoice->issued)),
           TL_STR("due", TL_DATE(invoice->due)), TL_STR("expected", TL_DATE(result->expected)),
           TL_STR("earliest", TL_DATE(result->earliest)), TL_STR("latest", TL_DATE(result->latest)),
           TL_STR("risk", risk), TL_STR("method", result->by_model ? "model" : "median"));
    return row;
}

static enum tl_status predict(const struct tl_invoice_file *file, int32_t from,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_learn_history *history = tl_invoice_file_history(file);
    struct tl_trial_result *result = tl_mem_new(file->rows, sizeof *result);
    enum tl_status status;

    tl_trial_run(history, from, result);
    status = tl_emit_begin(sink, &shape, why);
    for (size_t i = 0; i < file->rows && status == TL_OK; i++)
        if (file->row[i].issued >= from)
            status = tl_emit_row(sink, 0, row_of(&file->row[i], &result[i]), why);
    tl_mem_free(result);
    tl_learn_history_free(history);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

static void warn_if_none(const struct tl_invoice_file *file, int32_t from,
                         const struct tl_listener *listener)
{
    int32_t last = 0;

    for (size_t i = 0; i < file->rows; i++)
        if (file->row[i].issued > last)
            last = file->row[i].issued;
    if (last < from)
        tl_warn(listener, NULL, "nothing to predict: the last invoice was issued on %s",
                TL_DATE(last));
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    const struct tl_out out = {call->out.format == TL_OUT_JSON ? TL_OUT_JSON : TL_OUT_CSV,
                               call->out.verbatim};
    const struct tl_listener *listener = tl_workspace_listener(call->ws);
    struct tl_invoice_file file;
    struct tl_sink *sink;
    const struct tl_day from = tl_opt_day(&call->args, "from");
    enum tl_status status =
        from.given ? tl_learn_can_fit(why) : tl_why_set(why, TL_ERR_USAGE, "missing: --from");

    if (status != TL_OK)
        return status;
    status = tl_invoice_file_read(call->args.word[0], NULL, 2, listener, &file, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read '%s'", call->args.word[0]);
    warn_if_none(&file, from.days, listener);
    sink = tl_out_sink(&out);
    status = predict(&file, from.days, sink, why);
    tl_sink_free(sink);
    tl_invoice_file_fini(&file);
    return status;
}

const struct tl_cmd tl_learn_try_commands[] = {
    {.name = "learn try",
     .usage = "FILE --from DATE",
     .summary = "try the payment model on a file of past invoices",
     .more =
         "Needs no node. FILE has the columns customer, issued, due, paid and amount; paid is "
         "empty while the invoice is open. For each invoice from DAY on, it prints CSV with the "
         "expected pay date, its 80% range, and the risk of being over seven days late (0 to "
         "1). Each row uses only what was known on the day of issue. It shows the model even "
         "where 'tally run' would keep to a simple rule; only the first 30 payments are too few.",
     .example = "tally learn try invoices.csv --from 2026-01-01",
     .options = options,
     TL_TAKES(1, 1, "the file of invoices"),
     .act = run},
    TL_CMD_END};
