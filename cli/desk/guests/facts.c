/* A client sees the facts that its accounts lack, and answers for them. */
#include "private.h"

#include "operations/debt_facts.h"

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_view v;
    const enum tl_status status = tl_guest_view_open(&v, ws, why);

    return status == TL_OK ? tl_fact_gaps_show(ws, NULL, tl_in_flag(in, "each"), sink, why)
                           : status;
}

const struct tl_operation tl_op_guest_fact_gaps = {
    TL_LOOKUP("guest_list_missing_facts", list,
              TL_PARAMS(TL_PARAM("each", "a row for each account", FLAG)), &tl_fact_gaps_shape),
    .summary = "List the facts that your accounts lack"};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_facts_answer request = tl_in_facts_answer(in);
    struct tl_guest_account account = {.row = NULL};
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK && tl_in_text(in, "case") != NULL)
        status = tl_guest_account_find(&v, tl_in_text(in, "case"), &account);
    request.case_name.name = account.id;
    if (status == TL_OK)
        status = tl_facts_answer(ws, &request, sink, why);
    tl_guest_account_free(&account);
    return status;
}

const struct tl_operation tl_op_guest_facts_answer = {
    TL_CHANGE("guest_answer_facts", answer, TL_PARAMS(TL_FACTS_ANSWER_PARAMS),
              &tl_facts_answer_shape, TL_MAY_VAULT),
    .summary = "Answer for your accounts' missing facts", .about = TL_FACTS_ANSWER_ABOUT};
