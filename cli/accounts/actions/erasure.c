/* Asks for the erasure of a case's personal data, or of a customer's. */
#include "tl/erasure.h"

#include "act.h"
#include "erasure.h"

#include "base/tell.h"
#include "client/findings.h"
#include "client/submit_today.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "result/emit.h"

#include "tl/policy.h"

#define RETENTION_DAYS_MAX (30 * 366)
#define RIGHTS                                                                                     \
    "If the person asked for it, tell them this, and that they may complain to their privacy "     \
    "regulator or go to court"

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", TEXT), TL_COLUMN("erased", "erased", FLAG),
    TL_COLUMN("reason", "why not", TEXT),
    TL_COLUMN("earliest_on", "possible from", DATE, .sparse = true), TL_COLUMN_END};
const struct tl_shape tl_erase_shape = {
    "erasure.request", "Erasure", {{.list = true, .columns = columns}}};

/* The contract's own words are part of the ledger, and cannot be made plainer there. */
static const char *plainly(const char *denial)
{
    if (tl_contract_says(denial, TL_SAYS_RETAINED))
        return "your policy keeps the data until the debt is closed and its retention period is "
               "over";
    if (tl_contract_says(denial, TL_SAYS_LEGAL_HOLD))
        return "a hold or a dispute keeps the data; end that first";
    return denial;
}

/* A retention period lasts years, so it looks a month apart, and then goes back by days. */
int32_t tl_erasure_earliest_on(struct tl_casebook *book, const struct tl_case *c, bool ahead)
{
    const struct tl_policy *policy = tl_book_policy_fetch(book, &c->policy);
    const int32_t today = book->closed_on + 1;

    for (int32_t day = today; policy != NULL && day <= today + (ahead ? RETENTION_DAYS_MAX : 0);
         day += 30) {
        if (tl_policy_permit(policy, TL_ACTION_PERMIT_ERASURE, c, day) == NULL)
            continue;
        while (day > today &&
               tl_policy_permit(policy, TL_ACTION_PERMIT_ERASURE, c, day - 1) != NULL)
            day--;
        return day;
    }
    return TL_DATE_NONE;
}

/* GDPR Article 12(4) */
enum tl_status tl_erasure_refuse(struct tl_workspace *ws, const struct tl_id *id,
                                 struct tl_why *why)
{
    const struct tl_why cause = *why;
    struct tl_casebook *book;
    int32_t on = TL_DATE_NONE;

    if (!tl_contract_says(cause.text, TL_SAYS_RETAINED) &&
        !tl_contract_says(cause.text, TL_SAYS_LEGAL_HOLD))
        return TL_ERR_REFUSED;
    if (tl_workspace_book(ws, &book, &(struct tl_why){0}) == TL_OK)
        TL_CASE_OF (c, book, TL_ID_TEXT(id))
            on = tl_erasure_earliest_on(book, c, true);
    return tl_why_set(why, TL_ERR_REFUSED, "%s%s%s. " RIGHTS, cause.text,
                      on != TL_DATE_NONE ? "; it is possible from " : "",
                      on != TL_DATE_NONE ? TL_DATE(on) : "");
}

static void check_debts(struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts; i++) {
        if (a->debt[i].c.owner != a->self && tl_host_of(a->debt[i].c.owner) != a->self)
            tl_act_fail(a, TL_ERR_REFUSED, NULL, "only the creditor can erase a debtor's data");
        if (a->whole && !tl_case_ended(&a->debt[i].c))
            tl_act_fail(a, TL_ERR_REFUSED, NULL, "nothing was erased, because %s is still open",
                        a->debt[i].number);
    }
}

/* Gives the row's reason if the contract keeps the data, which is no failure. */
static const char *ask(struct tl_action_session *a, const struct tl_act_debt *debt,
                       const struct tl_body_erasure *body, struct tl_json *rows)
{
    struct tl_why cause = {0};
    const enum tl_status status =
        tl_submit_today(a->ws->client, TL_ENTRY_ERASURE_REQUEST, &debt->c.id, body, &cause);
    const bool erased = status == TL_OK || (status == TL_ERR_REFUSED &&
                                            tl_contract_says(cause.text, TL_SAYS_ERASED_ALREADY));
    struct tl_json *row = tl_json_object();

    if (status != TL_OK && status != TL_ERR_REFUSED)
        tl_act_fail(a, status, NULL, "the erasure stopped after %zu of %zu cases: %s",
                    tl_json_count(rows), a->debts, cause.text);
    tl_json_set_str(row, "case", TL_ID_TEXT(&debt->c.id));
    tl_json_set_bool(row, "erased", erased);
    if (!erased)
        TL_SET(row, TL_STR("reason", plainly(cause.text)),
               TL_DAY("earliest_on", tl_erasure_earliest_on(a->book, &debt->c, true)));
    tl_json_add(rows, row);
    return tl_json_get_chars(row, "reason");
}

enum tl_status tl_erase(struct tl_workspace *ws, const struct tl_target *target,
                        enum tl_erasure_ground ground, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_body_erasure body = {(uint8_t)ground};
    struct tl_json *rows = tl_json_array();
    struct tl_action_session a;
    const char *reason = NULL;
    size_t kept = 0;

    tl_act_open(&a, ws, target, why);
    a.hosted = true;
    tl_act_find(&a, TL_TARGET_EITHER);
    check_debts(&a);
    for (size_t i = 0; i < a.debts && a.status == TL_OK; i++) {
        const char *denial = ask(&a, &a.debt[i], &body, rows);

        kept += denial != NULL;
        reason = reason != NULL ? reason : denial;
    }
    if (reason != NULL && kept == a.debts)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "nothing was erased: %s%s%s. " RIGHTS, reason,
                    tl_json_get_chars(tl_json_at(rows, 0), "earliest_on") != NULL
                        ? "; it is possible from "
                        : "",
                    tl_json_get_str(tl_json_at(rows, 0), "earliest_on"));
    if (reason != NULL && a.status == TL_OK)
        tl_warn(
            tl_workspace_listener(ws), NULL,
            "%zu of the customer's %zu cases are not erased, so the customer's record stays: %s",
            kept, a.debts, reason);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_erase_shape, &rows, why);
    else
        tl_json_free(rows);
    return tl_act_free(&a);
}
