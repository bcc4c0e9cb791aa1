/* The guest's side of requests: an agency asks, and a client answers. */
#include "private.h"

#include "result/emit.h"

const struct tl_column tl_guest_request_columns[] = {TL_REQUEST_COLUMNS, TL_COLUMN_END};
static const struct tl_shape shape = {"guest.requests",
                                      "Requests",
                                      {{.key = "requests",
                                        .list = true,
                                        .empty = "there is no request",
                                        .columns = tl_guest_request_columns}}};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK)
        status = tl_guest_requests_of(&v, NULL, tl_in_flag(in, "all"), &rows);
    return tl_emit_if_ok(status, sink, &shape, (struct tl_json *const[]){rows}, why);
}

const struct tl_operation tl_op_guest_requests = {
    TL_LOOKUP("guest_list_requests", list,
              TL_PARAMS(TL_PARAM("all", "also those that were answered or have lapsed", FLAG)),
              &shape),
    .summary = "List the requests between you and your host"};

/* ---- an agency asks ---- */

static enum tl_status ask_for(const struct tl_guest_view *v, const struct tl_guest_account *account,
                              enum tl_asking_kind kind, const struct tl_arguments *in,
                              struct tl_sink *sink)
{
    struct tl_json *row;
    const enum tl_status status =
        tl_asking_make(v, account, kind, in, kind == TL_ASKS_SETTLEMENT ? "pay_by" : "until", &row);

    tl_json_free(row);
    return status == TL_OK
               ? tl_guest_report_one(v, account->id, tl_asking_kind_words.at[kind], "asked", sink)
               : status;
}

enum tl_status tl_guest_ask_to_settle(const struct tl_guest_view *v,
                                      const struct tl_guest_account *account,
                                      const struct tl_arguments *in, struct tl_sink *sink)
{
    return ask_for(v, account, TL_ASKS_SETTLEMENT, in, sink);
}

static const char *asked_kind(size_t index)
{
    return index != TL_ASKS_SETTLEMENT ? tl_asking_kind_words.at[index] : NULL;
}

static const struct tl_param ask_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("kind", "what you ask for", WORD, .word_at = asked_kind, .max = TL_ASKS_VERIFICATION,
             .required = true),
    TL_PARAM("until", "of a suit: the last day to sue", DAY), TL_VENUE_PARAM, TL_PARAM_END};

static enum tl_status ask(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK)
        status = ask_for(&v, &account, tl_in_word(in, "kind"), in, sink);
    tl_guest_account_free(&account);
    return status;
}

const struct tl_operation tl_op_guest_ask = {
    TL_GUEST_ACTION("guest_ask_owner", ask, ask_params),
    .summary = "Ask the owner to approve a suit, or to verify the debt"};

/* ---- a client answers ---- */

static const char *const answer_words[] = {"approve", "decline"};
static const struct tl_names answers = {answer_words, 2};
static const struct tl_param answer_params[] = {
    TL_REQUEST_PARAM, TL_PARAM("answer", "your answer", WORD, .words = &answers, .required = true),
    TL_PARAM_END};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const bool approve = tl_in_word(in, "answer") == 0;
    struct tl_json *rows = NULL;
    const struct tl_json *row;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK)
        status = tl_guest_requests_of(&v, NULL, true, &rows);
    row = tl_asking_among(rows, tl_in_text(in, "request"));
    if (status == TL_OK && row == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "request", "you have no such request");
    if (status == TL_OK)
        status = tl_asking_answer(&v, row, approve);
    if (status == TL_OK)
        status = tl_guest_report_one(
            &v, tl_json_get_str(row, "case"), approve ? "approval" : "refusal",
            tl_json_has_str(row, "state", "open") ? "recorded" : "unchanged", sink);
    tl_json_free(rows);
    return status;
}

const struct tl_operation tl_op_guest_answer = {
    TL_GUEST_ACTION("guest_answer_request", answer, answer_params),
    .summary = "Approve or decline a request of your agency",
    .about = "To approve a request for verification, add the documents first."};
