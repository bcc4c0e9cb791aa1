/* Runs one of the host's operations for a guest, and gives the guest its own part of the result. */
#include "private.h"

#include "actions/act.h"
#include "result/emit.h"

const struct tl_column tl_guest_warning_columns[] = {TL_COLUMN("text", "warning", TEXT),
                                                     TL_COLUMN_END};

static const struct tl_column entry_columns[] = {
    TL_COLUMN("case", "account", CASE, .rank = 1),
    TL_COLUMN("number", "account number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("what", "entry", WORD, .rank = 1),
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("due_on", "due", DATE, .rank = 2),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("outcome", "result", WORD, .rank = 1),
    TL_COLUMN("ref", "reference", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};

const struct tl_shape tl_guest_action_shape = {
    "guest.action",
    "Recorded entries",
    {{.key = "entries", .list = true, .columns = entry_columns},
     {.key = "warnings", .list = true, .columns = tl_guest_warning_columns}}};

void tl_guest_warn(struct tl_json *warnings, const char *text)
{
    tl_json_add(warnings, TL_OBJECT(TL_STR("text", text)));
}

/* A note on an entry that took effect can tell of the case as it is now, such as that it is
 * overpaid. */
static struct tl_json *entry_row(const struct tl_guest_view *v, const struct tl_guest_account *now,
                                 const struct tl_json *from)
{
    struct tl_json *row = tl_json_object();

    tl_json_share(row, now->row, "case number currency balance_minor");
    tl_json_share(row, from, "what date amount_minor due_on outcome ref");
    tl_guest_ref_unmark(v, row, "ref");
    if (now->has_case || !tl_json_has_str(from, "outcome", "recorded"))
        tl_json_share(row, from, "reason");
    return row;
}

/* A fact about a person also goes to the person's other debts, which get no row. */
static enum tl_status send_entries(const struct tl_guest_view *v,
                                   const struct tl_guest_account *now,
                                   const struct tl_json *entries, struct tl_json *warnings,
                                   struct tl_sink *sink)
{
    struct tl_json *rows = tl_json_array();
    size_t denied = 0;
    size_t flagged = 0;
    enum tl_status verdict;
    enum tl_status status;

    TL_EACH_ITEM (entry, entries) {
        if (!tl_json_has_str(entry, "case", now->id))
            continue;
        denied += tl_json_has_str(entry, "outcome", "denied");
        flagged += tl_json_has_str(entry, "outcome", "violation");
        tl_json_add(rows, entry_row(v, now, entry));
    }
    verdict = denied + flagged == 0           ? TL_OK
              : denied == tl_json_count(rows) ? TL_ERR_REFUSED
                                              : TL_ERR_PARTIAL;
    *v->why = (struct tl_why){0};
    status = tl_emit(sink, &tl_guest_action_shape,
                     (struct tl_json *const[]){rows, tl_json_keep(warnings)}, v->why);
    return status == TL_OK ? verdict : status;
}

enum tl_status tl_guest_report(const struct tl_guest_view *v, const char *account,
                               enum tl_status status, const struct tl_json *result,
                               struct tl_json *warnings, struct tl_sink *sink)
{
    struct tl_guest_account now = {.row = NULL};

    if (result != NULL && (status == TL_OK || v->why->text[0] == '\0')) {
        status = tl_guest_account_find(v, account, &now);
        if (status == TL_OK)
            status = send_entries(v, &now, tl_json_get(result, "entries"), warnings, sink);
    }
    tl_guest_account_free(&now);
    tl_json_free(warnings);
    return status;
}

enum tl_status tl_guest_report_one(const struct tl_guest_view *v, const char *account,
                                   const char *what, const char *outcome, struct tl_sink *sink)
{
    struct tl_json *result = tl_json_object();
    struct tl_json *entries = tl_json_array();
    enum tl_status status;

    tl_json_add(entries, TL_OBJECT(TL_STR("case", account), TL_STR("what", what),
                                   TL_STR("outcome", outcome)));
    tl_json_set(result, "entries", entries);
    status = tl_guest_report(v, account, TL_OK, result, NULL, sink);
    tl_json_free(result);
    return status;
}

enum tl_status tl_guest_forward(const struct tl_guest_view *v,
                                const struct tl_guest_account *account, struct tl_arguments in,
                                const char *step, struct tl_sink *sink)
{
    const bool warns = in.doubts == TL_DOUBTS_WARN;
    struct tl_json *args = tl_json_object();
    struct tl_json *warnings = tl_json_array();
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = account->c.agent_stays ? TL_OK : tl_guest_account_held(v, account);

    for (const struct tl_param *p = in.operation->params; p->name != NULL; p++)
        tl_json_set(args, p->name, tl_json_keep(tl_in(&in, p->name)));
    tl_json_set_str(args, "case", account->id);
    tl_json_set_given(args, "step", step);
    /* The listener is off, so a doubt can reach the guest only as a question. */
    in.args = args;
    in.either = false;
    in.candidates = NULL;
    in.doubts = warns ? TL_DOUBTS_ASK : in.doubts;
    if (status == TL_OK)
        status = tl_operation_call(v->ws, &in, tree, v->why);
    if (warns && status == TL_ERR_USAGE && v->why->field != NULL &&
        strcmp(v->why->field, "sure") == 0) {
        tl_guest_warn(warnings, v->why->text);
        *v->why = (struct tl_why){0};
        in.doubts = TL_DOUBTS_CONFIRMED;
        status = tl_operation_call(v->ws, &in, tree, v->why);
    }
    status = tl_guest_report(v, account->id, status, tl_sink_tree_value(tree), warnings, sink);
    tl_sink_free(tree);
    tl_json_free(args);
    return status;
}

enum tl_status tl_guest_amount(const struct tl_guest_view *v,
                               const struct tl_guest_account *account,
                               const struct tl_arguments *in, int64_t *minor)
{
    const struct tl_amount amount = tl_in_amount(in);
    const struct tl_target target = {.name = account->id};
    struct tl_action_session a = {.ws = v->ws, .target = &target, .why = v->why};

    *minor = tl_act_new_amount(&a, &amount, account->currency);
    if (a.currency != account->currency)
        tl_act_fail(&a, TL_ERR_USAGE, "amount", "the account is in another currency");
    return a.status;
}
