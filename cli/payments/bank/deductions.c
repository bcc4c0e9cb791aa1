/* Lists what payers have deducted from invoices, and takes a person's answer. */
#include "advice.h"
#include "private.h"

#include "actions/act.h"
#include "base/mem.h"
#include "base/tell.h"
#include "gate/deductions.h"
#include "reporting/posting.h"
#include "result/emit.h"

/* ---- listing ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "invoice", TEXT),
    TL_COLUMN("customer", "customer", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("amount_minor", "deducted", MONEY),
    TL_COLUMN("entry", "bank entry", TEXT),
    TL_COLUMN("days", "days", NUMBER),
    TL_COLUMN("name", "name", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("reason", "the payer's reason", TEXT, .personal = true, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_deductions_shape = {
    "deductions",
    "Deductions",
    {{.list = true, .empty = "No deduction waits.", .columns = columns}}};

/* The reason on the invoice's own line, or else the lines that take something off the whole. */
static struct tl_json *reason_in(const struct tl_json *lines, const char *number)
{
    struct tl_tokens invoice;
    struct tl_tokens named;
    TL_EMPTY_TEXT(claims);

    tl_tokens_read(&invoice, number);
    TL_EACH_ITEM (line, lines) {
        const char *reason = tl_json_get_str(line, "reason");

        tl_tokens_read(&named, tl_json_get_str(line, "number"));
        if (tl_json_get_int(line, "amount_minor") < 0)
            tl_text_add(&claims, "%s%s%s%s", claims[0] != '\0' ? "; " : "",
                        tl_json_get_str(line, "number"), reason[0] != '\0' ? ": " : "", reason);
        else if (reason[0] != '\0' &&
                 (tl_tokens_have(&invoice, &named) || tl_tokens_have(&named, &invoice)))
            return tl_json_str(reason);
    }
    return tl_json_str(claims);
}

/* Adds the customer's name and the payer's reason, which the receipt and its advice have. */
static enum tl_status describe(struct tl_workspace *ws, const struct tl_debt_hold *hold,
                               struct tl_json *row, struct tl_why *why)
{
    struct tl_bank_session b;
    enum tl_status status = tl_bank_session_connect(&b, ws, why);
    TL_TEXT(entry, "%.*s", (int)strcspn(hold->subject, " "), hold->subject);

    if (status == TL_OK) {
        tl_bank_session_load_where(&b, " WHERE e.id = ?", TL_VALUES(entry));
        tl_bank_session_load_named(&b);
    }
    if (b.all.count > 0 && b.all.debts.count > 0) {
        const uint32_t own = tl_bank_debt_find(&b.all.debts, &hold->debt);
        struct tl_json *lines = tl_advice_lines_of(&b, b.all.item[0]);

        TL_SET(row, TL_STR("name", b.all.debts.debt[own != TL_NO_DEBT ? own : 0].name),
               TL_TREE("reason", reason_in(lines, tl_json_get_str(row, "number"))));
        tl_json_free(lines);
    }
    if (status == TL_OK)
        status = tl_bank_session_status(&b, why);
    tl_bank_session_free(&b);
    return status;
}

/* NULL: nothing is left of it. */
static struct tl_json *row_of(struct tl_workspace *ws, const struct tl_debt_hold *hold)
{
    const int64_t minor = tl_deduction_left(&ws->records, &ws->book, hold);
    struct tl_json *row;

    if (minor == 0)
        return NULL;
    row = TL_OBJECT(TL_STR("case", TL_ID_TEXT(&hold->debt)), TL_INT("amount_minor", minor),
                    TL_BYTES("entry", tl_bytes(hold->subject, TL_ITEM_SHOWN)),
                    TL_INT("days", hold->age_days));
    TL_FIRST_ROW (found, ws->book.db,
                  "SELECT c.currency, n.number, n.customer FROM case_now c LEFT JOIN name n ON"
                  " n.case_id = c.case_id WHERE c.case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&hold->debt)))
        TL_SET(row, TL_BYTES("number", tl_row_bytes(found, "number")),
               TL_BYTES("customer", tl_row_bytes(found, "customer")),
               TL_INT("currency", tl_row_int(found, "currency")));
    return row;
}

/* Those of one debt, or of all. */
static enum tl_status rows_add(struct tl_workspace *ws, const struct tl_id *debt,
                               struct tl_json *rows, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_debt_holds holds;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    holds = tl_debt_holds_of(records, TL_CAUSE_DEDUCTION_OPEN);
    for (size_t i = 0; i < holds.count && status == TL_OK; i++) {
        struct tl_json *row = debt == NULL || tl_id_order(debt, &holds.item[i].debt) == 0
                                  ? row_of(ws, &holds.item[i])
                                  : NULL;

        if (row != NULL && debt == NULL)
            status = describe(ws, &holds.item[i], row, why);
        if (row != NULL)
            tl_json_add(rows, row);
    }
    tl_mem_free(holds.item);
    return status == TL_OK ? tl_databases_status(book, records->db, why) : status;
}

enum tl_status tl_deductions(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();

    return tl_emit_if_ok(rows_add(ws, NULL, rows, why), sink, &tl_deductions_shape, &rows, why);
}

/* ---- answering ---- */

static const char *const answer_words[] = {[TL_DEDUCTION_CREDIT] = "credit",
                                           [TL_DEDUCTION_DISPUTE] = "dispute",
                                           [TL_DEDUCTION_COLLECT] = "collect"};
const struct tl_names tl_deduction_answer_words = {answer_words, TL_COUNT(answer_words)};

/* Its reference makes a repeat harmless, should the hold outlive the entry.  A credit lowers the
 * sale and is no loss, and returned goods is the ledger's reason for that. */
static enum tl_status record(struct tl_workspace *ws, const struct tl_deduction_request *request,
                             const struct tl_json *row, struct tl_why *why)
{
    const struct tl_amount amount = {.minor = tl_json_get_int(row, "amount_minor")};
    char ref[32];
    const struct tl_target target = {.name = tl_json_get_str(row, "case"),
                                     .kind = TL_TARGET_INVOICE,
                                     .ref = ref,
                                     .not_personal = true};

    TL_FORMAT(ref, TL_DEDUCTION_PREFIX "%s", tl_json_get_str(row, "entry"));
    if (request->answer == TL_DEDUCTION_CREDIT)
        return tl_give_credit(ws,
                              &(struct tl_credit_request){.target = target,
                                                          .amount = amount,
                                                          .reason = TL_ADJUST_RETURNED_GOODS,
                                                          .listed = request->listed},
                              TL_UNSEEN, why);
    if (request->answer == TL_DEDUCTION_DISPUTE)
        return tl_dispute(ws,
                          &(struct tl_dispute_request){
                              .target = target, .amount = amount, .reason = TL_DISPUTE_AMOUNT},
                          TL_UNSEEN, why);
    return TL_OK;
}

static const char *outcome_of(const struct tl_deduction_request *request)
{
    if (request->answer == TL_DEDUCTION_CREDIT)
        return "the deduction is credited";
    return request->answer == TL_DEDUCTION_DISPUTE ? "the deduction is recorded as a dispute"
                                                   : "reminders ask for the deduction again";
}

enum tl_status tl_deduction_answer(struct tl_workspace *ws,
                                   const struct tl_deduction_request *request, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_id debt = {{0}};
    struct tl_action_session a;
    enum tl_status status;

    tl_act_begin(&a, ws, &(struct tl_target){.name = request->invoice}, TL_TARGET_INVOICE, why);
    if (request->answer != TL_DEDUCTION_CREDIT && request->listed != TL_PAY_LISTED_UNKNOWN)
        tl_act_fail(&a, TL_ERR_USAGE, "listed", "only a credit can be in a list already");
    if (a.status == TL_OK)
        debt = a.debt[0].c.id;
    status = tl_act_free(&a);
    if (status == TL_OK)
        status = rows_add(ws, &debt, rows, why);
    if (status == TL_OK && tl_json_count(rows) == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no deduction waits on that invoice");
    if (status == TL_OK)
        status = record(ws, request, tl_json_at(rows, 0), why);
    if (status == TL_OK) {
        tl_stored_hold_end(&ws->records, TL_CAUSE_DEDUCTION_OPEN, &debt, NULL);
        status = tl_db_status(ws->records.db, why);
    }
    if (status == TL_OK)
        tl_inform(tl_workspace_listener(ws), NULL, "%s", outcome_of(request));
    return tl_emit_if_ok(status, sink, &tl_deductions_shape, &rows, why);
}
