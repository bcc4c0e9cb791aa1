/* Tells one debt of the sample portfolio in sentences, each made from a record of its history. */
#include "demo.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "import/scan.h"
#include "show/entry_text.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/cases.h"
#include "tl/check.h"

/* The records that the story tells.  {KEY} stands for a field of the record's body. */
static const struct {
    const char *type;
    const char *key; /* only if this field has `value`; NULL: always */
    const char *value;
    const char *sentence;
} sentences[] = {
    {"AGREEMENT", NULL, NULL, "The creditor bills {principal_minor}, due on {due_on}."},
    {"STAGE_CHANGED", "to", "reminding", "The debt is overdue, and the policy asks for reminders."},
    {"STAGE_CHANGED", "to", "demand", "The policy escalates it to a formal demand."},
    {"STAGE_CHANGED", "to", "internal", "The demand runs out, and internal collections begin."},
    {"PLACEMENT_ACCEPTED", NULL, NULL, "The policy hands the debt to {agency}, which accepts it."},
    {"PAYMENT", NULL, NULL, "The debtor pays {amount_minor}."},
    {"COMMISSION_DUE", NULL, NULL,
     "By the agreed terms, {agency} earns {commission_minor} of that."},
    {"CHARGED_OFF", NULL, NULL, "The policy charges off {balance_minor}, which is still owed."},
    {"NOTICE", "kind", "negative", "A notice warns the debtor that the debt may be reported."},
    {"FURNISHED", NULL, NULL, "The creditor reports {balance_minor} to the credit bureaus."},
    {"FURNISH_CORRECT", NULL, NULL, "The creditor corrects its report to {balance_minor}."},
    {"BUREAU_ACK", NULL, NULL, "The bureau signs that it has accepted the report."},
};

static void tell(const struct tl_demo_play *play, const struct tl_json *record, int64_t currency)
{
    const struct tl_json *body = tl_json_get(record, "body");

    for (size_t i = 0; i < TL_COUNT(sentences); i++) {
        const char *rest = sentences[i].sentence;

        if (!tl_json_has_str(record, "type", sentences[i].type) ||
            (sentences[i].key != NULL &&
             !tl_json_has_str(body, sentences[i].key, sentences[i].value)))
            continue;
        tl_demo_say(play, "%s  ", tl_json_get_str(record, "date"));
        for (const char *brace; (brace = strchr(rest, '{')) != NULL;
             rest = strchr(brace, '}') + 1) {
            int64_t minor;
            TL_TEXT(key, "%.*s", (int)strcspn(brace + 1, "}"), brace + 1);

            TL_CHECK(tl_json_get(body, key) != NULL);
            tl_demo_say(play, "%.*s%s", (int)(brace - rest), rest,
                        tl_json_number(tl_json_get(body, key), &minor)
                            ? TL_MONEY(minor, currency, TL_MONEY_FULL)
                            : tl_json_get_str(body, key));
        }
        tl_demo_say(play, "%s\n", rest);
    }
}

/* Keeps the debt with the shortest history of those that are reported to the bureaus and with an
 * agency that has collected a part.  The scan's order decides a tie. */
static void consider(void *context, struct tl_json *take)
{
    struct tl_json **best = context;

    if (tl_json_has_str(take, "placement", "placed") &&
        tl_json_has_str(take, "reporting", "furnished") &&
        tl_json_get_day(take, "paid_on") > tl_json_get_day(take, "placed_on") &&
        tl_json_get_int(take, "leaves") < tl_json_get_int_or(*best, "leaves", INT64_MAX)) {
        tl_json_free(*best);
        *best = tl_json_keep(take);
    }
    tl_json_free(take);
}

/* The bureau signs, on its own node, that it accepts the debt's newest report. */
static enum tl_status report_accept(struct tl_demo_play *play, const struct tl_case_name *debt,
                                    int32_t today)
{
    struct tl_sink *history = tl_sink_tree();
    struct tl_entry_text *ack = tl_mem_new(1, sizeof *ack);
    enum tl_status status = tl_entry_text_init(ack, "BUREAU_ACK", &play->why);

    ack->entry.value_date = today;
    if (status == TL_OK)
        status = tl_workspace_case(play->ws, debt, &ack->entry.case_id, &play->why);
    if (status == TL_OK)
        status = tl_cases_history(play->ws, debt, history, &play->why);
    TL_EACH_ITEM (record, tl_sink_tree_value(history))
        ack->body.bureau.cycle = (uint32_t)tl_json_get_int_or(tl_json_get(record, "body"), "cycle",
                                                              ack->body.bureau.cycle);
    if (status == TL_OK)
        status = tl_demo_submit(play, TL_DEMO_BUREAU, ack);
    tl_mem_free(ack);
    tl_sink_free(history);
    return status == TL_OK ? tl_demo_compare(play) : status;
}

enum tl_status tl_demo_debt_tell(struct tl_demo_play *play, int32_t today)
{
    struct tl_sink *history = tl_sink_tree();
    struct tl_json *debt = NULL;
    struct tl_case_name name = {0};
    struct tl_scan_query all;
    enum tl_status status;

    tl_scan_any(&all);
    status = tl_scan_cases(play->ws->client, &all, consider, (void *)&debt, &play->why);
    name.name = tl_json_get_str(debt, "case");
    if (status == TL_OK && debt == NULL)
        status = tl_why_set(&play->why, TL_ERR_NOT_FOUND,
                            "no debt of the portfolio is with an agency, reported and partly paid");
    if (status == TL_OK)
        status = report_accept(play, &name, today);
    if (status == TL_OK)
        status = tl_cases_history(play->ws, &name, history, &play->why);
    if (status == TL_OK) {
        tl_demo_say(play, "\n== One debt: case %s\n", name.name);
        TL_EACH_ITEM (record, tl_sink_tree_value(history))
            tell(play, record, tl_json_get_int(debt, "currency"));
    }
    tl_json_free(debt);
    tl_sink_free(history);
    return status;
}
