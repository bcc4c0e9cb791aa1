/* Answers a suit, offer, placement, sale or report that waits for the member's approval. */
#include "survey.h"

#include "base/among.h"
#include "base/today.h"
#include "pipeline/list.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/agency.h"
#include "tl/consumer.h"
#include "tl/post.h"
#include "tl/sales.h"
#include "tl/suits.h"

struct approval_answer {
    struct tl_workspace *ws;
    const struct tl_approval_request *request;
    struct tl_target target;
    const char *word; /* of the answer's row below */
    struct tl_sink *sink;
    struct tl_why *why;
};

static enum tl_status post(const struct approval_answer *a, const char *type,
                           const struct tl_named_value *fields, size_t count)
{
    const struct tl_post_request request = {.type = type,
                                            .case_name.name = a->target.name,
                                            .when.date = {.given = true, .days = tl_today()},
                                            .ref = a->request->ref,
                                            .fields = fields,
                                            .field_count = count};

    return tl_post(a->ws, &request, a->sink, a->why);
}

static enum tl_status answer_sale(const struct approval_answer *a)
{
    struct tl_json *cases = tl_json_array();
    const struct tl_sale_answer_request request = {
        .answer = a->request->approve ? TL_SALE_ACCEPT : TL_SALE_DECLINE, .choice.cases = cases};
    enum tl_status status;

    tl_json_add(cases, tl_json_str(a->target.name));
    status = tl_sale_answer(a->ws, &request, a->sink, a->why);
    tl_json_free(cases);
    return status;
}

/* The contract has no entry for a refusal: the step counts as handled. */
static enum tl_status decline(const struct approval_answer *a)
{
    return post(a, "RECORD", (const struct tl_named_value[]){{"act", a->word}, {"note", "refused"}},
                2);
}

static enum tl_status release_suit(const struct approval_answer *a)
{
    const struct tl_approval_request *request = a->request;
    const struct tl_suit_request approval = {.target = a->target,
                                             .step = TL_SUIT_APPROVE,
                                             .state = request->venue,
                                             .approver = request->approver,
                                             .day = request->until};
    enum tl_status status;

    if (!request->until.given || request->until.days < tl_today())
        return tl_why_field(a->why, TL_ERR_USAGE, "until",
                            "a suit needs the last day to sue, which is today or later");
    if (request->venue == NULL || request->venue[0] == '\0')
        return tl_why_field(a->why, TL_ERR_USAGE, "venue", "a suit needs its venue, such as US-NY");
    status = tl_suit_record(a->ws, &approval, a->sink, a->why);
    if (status != TL_OK && a->why->field != NULL && strcmp(a->why->field, "state") == 0)
        a->why->field = "venue";
    return status;
}

static enum tl_status settle(const struct approval_answer *a)
{
    const struct tl_settle_request request = {
        .target = a->target, .amount.minor = a->request->amount_minor, .pay_by = a->request->until};

    return tl_settle(a->ws, &request, a->sink, a->why);
}

static enum tl_status place(const struct approval_answer *a)
{
    const struct tl_placement_request request = {.target = a->target,
                                                 .step = a->word != NULL       ? TL_PLACE_KEEP
                                                         : a->request->approve ? TL_PLACE_ACCEPT
                                                                               : TL_PLACE_REJECT};

    return tl_placement(a->ws, &request, a->sink, a->why);
}

static enum tl_status answer_report(const struct approval_answer *a)
{
    const struct tl_consumer_answer_request request = {
        {a->target, a->request->debtor}, a->request->report, a->request->approve};

    return tl_consumer_answer(a->ws, &request, a->sink, a->why);
}

static const struct answer {
    const char *what;
    enum tl_status (*approve)(const struct approval_answer *a);
    enum tl_status (*refuse)(const struct approval_answer *a);
    const char *word;
} answers[] = {{TL_WAITS_SUIT, release_suit, decline, "legal_review"},
               {TL_WAITS_OFFER, settle, decline, "review"},
               {TL_WAITS_PLACEMENT, place, place, NULL},
               {TL_WAITS_RECALL, NULL, place, "keep"},
               {TL_WAITS_REPORT, answer_report, answer_report, NULL},
               {TL_WAITS_SALE, answer_sale, answer_sale, NULL},
               {TL_WAITS_BUYBACK, answer_sale, answer_sale, NULL}};

static struct answer answer_to(const char *what)
{
    for (size_t i = 0; what != NULL && i < TL_COUNT(answers); i++)
        if (strcmp(answers[i].what, what) == 0)
            return answers[i];
    return (struct answer){.what = NULL};
}

unsigned tl_approval_answers(const char *what)
{
    const struct answer answer = answer_to(what);

    return (answer.approve != NULL ? TL_MAY_APPROVE : 0u) |
           (answer.refuse != NULL ? TL_MAY_REFUSE : 0u);
}

enum tl_status tl_approvals_of(struct tl_workspace *ws, const struct tl_id *id,
                               struct tl_json **out, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_work_approvals_of(book, id, rows, why);
    return tl_give_if_ok(status, rows, out);
}

static enum tl_status still_waits(const struct approval_answer *a)
{
    const struct tl_approval_request *request = a->request;
    struct tl_json *rows;
    enum tl_status status = tl_approvals_of(a->ws, &request->case_id, &rows, a->why);
    const struct tl_json *row = tl_json_find(rows, "what", request->what);

    if (status == TL_OK && row == NULL)
        status = tl_why_set(a->why, TL_ERR_NOT_FOUND, "this was answered or withdrawn already");
    else if (status == TL_OK && strcmp(request->what, TL_WAITS_OFFER) == 0 &&
             tl_json_get_int(row, "owed_minor") != request->amount_minor)
        status = tl_why_set(a->why, TL_ERR_CONFLICT, "the customer has made a new offer since");
    tl_json_free(rows);
    return status;
}

/* The contract's own words, from the result of an action or of a post. */
static const char *finding_of(const struct tl_json *result)
{
    const struct tl_json *decisions = tl_json_get(result, "decisions");
    const char *text = tl_json_get_str(tl_json_at(tl_json_get(result, "entries"), 0), "reason");

    if (text[0] == '\0')
        text = tl_json_get_str(tl_json_at(tl_json_get(result, "left_out"), 0), "reason");
    if (text[0] == '\0')
        text = tl_json_get_str(tl_json_at(tl_json_get(result, "findings"), 0), "found");
    for (size_t i = 0; i < tl_json_count(decisions) && text[0] == '\0'; i++)
        text = tl_json_get_str(tl_json_get(tl_json_at(decisions, i), "body"), "why");
    return text[0] != '\0' ? text : "the policy does not allow it";
}

enum tl_status tl_approval_answer(struct tl_workspace *ws,
                                  const struct tl_approval_request *request, struct tl_why *why)
{
    const struct answer answer = answer_to(request->what);
    enum tl_status (*const give)(const struct approval_answer *) =
        request->approve ? answer.approve : answer.refuse;
    char hex[TL_ID_TEXT_BYTES];
    struct approval_answer a = {
        .ws = ws,
        .request = request,
        .target = {.name = hex, .kind = TL_TARGET_INVOICE, .ref = request->ref},
        .word = answer.word,
        .why = why};
    enum tl_status status;

    if (give == NULL || request->ref == NULL)
        return tl_why_field(why, TL_ERR_USAGE, give == NULL ? "what" : "ref",
                            "this cannot be answered that way");
    tl_hex(hex, tl_bytes(request->case_id.b, TL_ID_BYTES));
    status = still_waits(&a);
    if (status != TL_OK)
        return status;
    a.sink = tl_sink_tree();
    status = give(&a);
    if ((status == TL_ERR_REFUSED || status == TL_ERR_PARTIAL) && why->text[0] == '\0')
        (void)tl_why_set(why, status, "%s", finding_of(tl_sink_tree_value(a.sink)));
    tl_sink_free(a.sink);
    return status;
}
