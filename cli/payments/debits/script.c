/* The words that a collector reads to take a debit authorization by phone.
 *
 * Nacha's rules for TEL entries want the consumer's name, the account, the amounts and days, the
 * day of the authorization, a number to call, and the way to revoke.  12 CFR 1005.10(b) wants
 * recurring debits signed or similarly authenticated, so the consumer adopts the recorded answer as
 * a signature. */
#include "autopay/installments.h"

#include "actions/collectible.h"
#include "base/draft.h"
#include "base/mem.h"
#include "dry_run/rehearsal.h"
#include "pipeline/disclosures.h"
#include "pipeline/state_table.h"
#include "records/wording.h"
#include "result/emit.h"
#include "wording/phrases.h"
#include "workspace/creditor.h"

#include "tl/debits.h"

static const struct tl_column columns[] = {
    TL_COLUMN("text", "script", PROSE), TL_COLUMN("debits", "debits", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("varies", "a debit is larger than the first", FLAG, .in = TL_IN_DATA), TL_COLUMN_END};
const struct tl_shape tl_debit_script_shape = {"debit.script", "Script", {{.columns = columns}}};

static void add_day(struct tl_draft *text, int32_t day)
{
    char words[TL_DATE_WORDS];

    tl_draft_add(text,
                 tl_date_words(words, TL_DATE(day), TL_ENGLISH, false) ? words : TL_DATE(day));
}

/* Each amount once, before the days that have it. */
static void add_debits(struct tl_draft *text, const struct tl_installment *item, size_t count)
{
    char money[TL_MONEY_TEXT];

    TL_FORMAT(money, "%zu times: ", count);
    tl_draft_add(text, count == 1 ? "once: " : money);
    for (size_t i = 0; i < count; i++) {
        tl_draft_add(text, i > 0 ? "; " : "");
        if (i == 0 || item[i].amount_minor != item[i - 1u].amount_minor) {
            tl_draft_print(text, "$%s on ",
                           tl_money_text(money, item[i].amount_minor, 840, TL_MONEY_GROUPED));
        }
        add_day(text, item[i].due_on);
    }
}

static struct tl_json *script_of(const struct tl_sender *sender, int32_t today,
                                 const struct tl_installment *item, size_t count)
{
    struct tl_json *row = tl_json_object();
    struct tl_draft text = {0};
    bool varies = false;

    tl_draft_add(&text, "This call is recorded. Today is ");
    add_day(&text, today);
    tl_draft_add(&text, ". Please state your full name, and the routing number and account number "
                        "of your own checking or savings account.\nYou authorize ");
    tl_draft_add(&text, sender->name);
    tl_draft_add(&text, " to debit that account electronically, by ACH, ");
    add_debits(&text, item, count);
    tl_draft_add(
        &text,
        ". No debit comes before its day. It may come on the next banking day, or on a later day "
        "that we announce. "
        "A debit that is returned unpaid may be tried again.\nTo ask a question or to revoke this "
        "authorization, call us at ");
    tl_draft_add(&text, sender->phone);
    tl_draft_add(&text,
                 " at least three business days before a debit. We will send you these terms "
                 "in writing.\nBy saying \"I agree\", you sign this authorization "
                 "electronically. Do you agree?");
    for (size_t i = 1; i < count; i++)
        varies = varies || item[i].amount_minor > item[0].amount_minor;
    TL_SET(row, TL_STR("text", text.text), TL_INT("debits", (int64_t)count),
           TL_BOOL("varies", varies));
    tl_mem_free(text.text);
    return row;
}

/* 23 NYCRR 1.3(b) wants the disclosure of a time bar in the medium that takes the payment.  It
 * gives `row`, with that before its text. */
static struct tl_json *with_time_bar(struct tl_json *row, const struct tl_action_session *a,
                                     const char *name)
{
    struct tl_due_list list = {.outlook = tl_outlook_with_facts(a->ws)};
    const struct tl_due *due = tl_due_add_case(&list, a->book, &a->debt[0].c.id);

    if (due != NULL && due->barred) {
        struct tl_json *wording = tl_wording_read(a->records);
        struct tl_json *creditor =
            tl_creditor_name(a->ws, &due->case_id, due->owner, tl_json_get(wording, "name"));
        struct tl_draft text = {0};
        struct tl_json *said;

        tl_json_set(wording, "states", tl_states_read(a->records, a->book, a->ws->key.member));
        said = tl_disclosure_whole(
            wording, due,
            &(struct tl_disclosure_names){
                name, creditor != NULL ? tl_json_chars(creditor) : "the creditor", NULL});
        if (said != NULL) {
            tl_draft_add(&text, tl_json_chars(said));
            tl_draft_add(&text, "\n");
        }
        tl_draft_add(&text, tl_json_get_str(row, "text"));
        tl_json_set_str(row, "text", text.text);
        tl_mem_free(text.text);
        tl_json_free(said);
        tl_json_free(creditor);
        tl_json_free(wording);
    }
    tl_outlook_free(list.outlook);
    tl_due_free(&list);
    return row;
}

static void check_debt(struct tl_action_session *a, const struct tl_case *c)
{
    if (c->debt_class != TL_DEBT_CONSUMER || c->currency != 840)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "only a consumer can authorize debits by phone, and only in US dollars");
    if (c->holder != a->self)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "another member collects this debt");
}

enum tl_status tl_debit_script(struct tl_workspace *ws, const struct tl_target *target,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_installments list = {.item = NULL};
    struct tl_rehearsal r = {.copy = NULL};
    struct tl_action_session a;
    size_t first = 0;

    tl_act_begin(&a, ws, target, TL_TARGET_INVOICE, why);
    if (a.status == TL_OK)
        check_debt(&a, &a.debt[0].c);
    if (a.status == TL_OK)
        tl_act_check_collectible(&a, &a.debt[0]);
    if (a.status == TL_OK) {
        const struct tl_shared_agreement all = tl_shared_agreement_of(a.book, &a.debt[0].c);

        list = tl_installments_shared(a.book, &a.debt[0].c, &all);
        tl_mem_free(all.share);
    }
    while (first < list.count && list.item[first].due_on < a.on)
        first++;
    if (first == list.count)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL,
                    "no installment is left to debit; agree on a plan or settlement first");
    if (a.status == TL_OK)
        a.status = tl_rehearsal_open(&r, ws, why);
    if (r.sender.phone == NULL || r.sender.phone[0] == '\0')
        tl_act_fail(&a, TL_ERR_REFUSED, NULL,
                    "the script needs your phone number; add it to your sending settings");
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_debit_script_shape,
                           (struct tl_json *[]){with_time_bar(
                               script_of(&r.sender, a.on, list.item + first, list.count - first),
                               &a, r.sender.name)},
                           why);
    tl_rehearsal_close(&r);
    tl_mem_free(list.item);
    return tl_act_free(&a);
}

enum tl_status tl_debit_authorize_by_phone(struct tl_workspace *ws,
                                           const struct tl_debit_authorize_request *request,
                                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_debit_authorize_request oral = {.target = request->target,
                                              .account = request->account,
                                              .savings = request->savings,
                                              .type = "tel",
                                              .recording = request->recording};
    struct tl_sink *script = tl_sink_tree();
    const enum tl_status status = tl_debit_script(ws, &oral.target, script, why);

    oral.varies = status == TL_OK && tl_json_get_bool(tl_sink_tree_value(script), "varies");
    tl_sink_free(script);
    return status == TL_OK ? tl_debit_authorize(ws, &oral, sink, why) : status;
}
