/* Accepts or undoes what another party recorded. */
#include "actions/overrule.h"
#include "base/tell.h"
#include "db/db_json.h"
#include "workspace/customer_holds.h"

#include "tl/reviews.h"

#define PAYMENT_WAITS "v.answer IS NULL AND v.type IN ('PAYMENT', 'PAYMENT_SHARE') AND v.member = ?"

static void check(struct tl_action_session *a, const struct tl_review_answer *request)
{
    const char *reason = request->reason;

    if ((request->record > 0) == (request->payments_of != NULL))
        tl_act_fail(a, TL_ERR_USAGE, "record", "name either a record or a member's payments");
    if (reason == NULL)
        return;
    if (request->payments_of != NULL)
        tl_act_fail(a, TL_ERR_USAGE, "record", "an undo names one record");
    if (reason[strspn(reason, " ")] == '\0' || strlen(reason) > TL_REVIEW_REASON_MAX)
        tl_act_fail(a, TL_ERR_USAGE, "reason", "an undo needs a reason of up to %u bytes",
                    TL_REVIEW_REASON_MAX);
    if (strchr(reason, ' ') != NULL && !request->not_personal)
        tl_act_fail(
            a, TL_ERR_USAGE, "reason",
            "the reason is free text, which may name a person, and the ledger keeps it forever");
}

static void answer_found(struct tl_action_session *a, const struct tl_review_answer *request,
                         const struct tl_json *row)
{
    if (a->debts == 0 || a->debt[0].c.owner != a->self)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "record",
                    "record %" PRId64 " is no entry on a debt that your member owns",
                    request->record);
    else if (request->reason != NULL)
        tl_act_overrule(a, 0, request->record, request->reason);
    else if (strcmp(tl_json_get_str(row, "answer"), "undone") == 0)
        tl_act_fail(a, TL_ERR_CONFLICT, "record", "record %" PRId64 " is undone already",
                    request->record);
    else if (tl_json_get(row, "asked") == NULL)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "record", "record %" PRId64 " needs no review",
                    request->record);
    else
        tl_act_accept(a, 0, request->record);
}

static void answer_one(struct tl_action_session *a, const struct tl_review_answer *request)
{
    struct tl_json *rows = tl_db_json_rows(
        a->book->db,
        "SELECT l.case_id, v.leaf AS asked, v.answer FROM leaf l LEFT JOIN review v ON v.leaf ="
        " l.leaf WHERE l.leaf = ? AND l.kind = 'entry' AND l.void = 0",
        TL_VALUES(request->record));

    tl_act_load(a, "c.case_id = ?", tl_json_get_str(tl_json_at(rows, 0), "case_id"));
    answer_found(a, request, tl_json_at(rows, 0));
    tl_json_free(rows);
}

static void accept_on(struct tl_action_session *a, size_t debt, const char *member)
{
    struct tl_json *rows = tl_db_json_rows(
        a->book->db, "SELECT v.leaf FROM review v WHERE " PAYMENT_WAITS " AND v.case_id = ?",
        TL_VALUES(member, TL_ID_TEXT(&a->debt[debt].c.id)));

    for (size_t i = 0; i < tl_json_count(rows) && a->steps < TL_REVIEW_ACCEPT_MAX; i++)
        tl_act_accept(a, debt, tl_json_get_int(tl_json_at(rows, i), "leaf"));
    tl_json_free(rows);
    a->debt[debt].former = true; /* the result reads the balances of one customer only */
}

static void accept_payments(struct tl_action_session *a, const char *member)
{
    char condition[256];

    TL_FORMAT(condition,
              "c.case_id IN (SELECT v.case_id FROM review v WHERE " PAYMENT_WAITS
              " AND v.owner = (SELECT member FROM progress) LIMIT %u)",
              TL_REVIEW_ACCEPT_MAX);
    tl_act_load(a, condition, member);
    for (size_t i = 0; i < a->debts; i++)
        accept_on(a, i, member);
    if (a->steps == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "payments_of", "no payment by '%s' waits for review",
                    TL_BRIEF(64, member));
    if (a->steps == TL_REVIEW_ACCEPT_MAX)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "this accepts %u payments; do it again if more are waiting", TL_REVIEW_ACCEPT_MAX);
}

enum tl_status tl_review_answer(struct tl_workspace *ws, const struct tl_review_answer *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    /* Texts are checked for personal data only where the target has a reference. */
    const struct tl_target target = {.ref = "review", .not_personal = request->not_personal};
    struct tl_action_session a;

    tl_act_open(&a, ws, &target, why);
    check(&a, request);
    if (a.status == TL_OK && request->payments_of != NULL)
        accept_payments(&a, request->payments_of);
    else if (a.status == TL_OK)
        answer_one(&a, request);
    tl_act_send(&a);
    if (a.status == TL_OK && request->reason != NULL) /* a debt may be open again */
        tl_customer_holds_extend(ws);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}
