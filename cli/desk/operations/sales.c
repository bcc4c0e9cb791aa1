/* Describes the sale of debts. */
#include "input.h"

#include "base/mem.h"
#include "facts/follow.h"

#include "tl/policy.h"
#include "tl/sales.h"

#define CASES_MAX     10000
#define FILE_TEXT_MAX (16 << 20)

static const struct tl_param case_param = {
    .name = "case", .kind = TL_PARAM_TEXT, .about = TL_CASE_ABOUT, .max = TL_NAME_MAX};
#define CASES_PARAM(ABOUT) TL_PARAM("cases", ABOUT, LIST, .element = &case_param, .max = CASES_MAX)
#define SALE_PARAMS                                                                                \
    TL_PARAM("sale", "the sale's name; needed if several fit", TEXT, .max = TL_SALE_NAME_MAX),     \
        TL_PARAM("with", "the other member; needed if sales with several have that name", TEXT,    \
                 .max = TL_MEMBER_ID_MAX)
#define CHOICE_PARAMS SALE_PARAMS, CASES_PARAM("only these of its debts")

static const char *open_stage_at(size_t index)
{
    return tl_stage_bit((enum tl_stage)index) != 0 ? tl_name_of(&tl_stage_names, index) : NULL;
}

static const struct tl_param offer_params[] = {
    TL_PARAM("buyer", "the member that is to buy", TEXT, .required = true, .max = TL_MEMBER_ID_MAX),
    CASES_PARAM("the debts, by account number or case id"),
    TL_PARAM("file", "a text file with one account number or case id on each line", TEXT,
             .max = FILE_TEXT_MAX, .is_file = true),
    TL_PARAM("stage", "all of your debts in this stage", WORD, .word_at = open_stage_at,
             .max = TL_STAGE_PAID - 1),
    TL_PARAM("sale", "a name for the sale, which goes on the ledger; default: today's date", TEXT,
             .max = TL_SALE_NAME_MAX),
    TL_PARAM("dry_run", "only show what would be offered, and what cannot be sold", FLAG),
    TL_PARAM_END};

static enum tl_status offer(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sale_offer_request request = {.buyer = tl_in_text(in, "buyer"),
                                            .name = tl_in_text(in, "sale"),
                                            .cases = tl_in(in, "cases"),
                                            .stage = tl_in_text(in, "stage"),
                                            .dry_run = tl_in_flag(in, "dry_run")};
    enum tl_status status =
        tl_in(in, "file") != NULL ? tl_in_file(in, "file", &request.file, why) : TL_OK;

    if (status == TL_OK)
        status = tl_sale_offer(ws, &request, sink, why);
    tl_mem_free((void *)(uintptr_t)request.file.ptr);
    return status;
}

const struct tl_operation tl_op_sale_offer = {
    TL_CHANGE("offer_sale", offer, offer_params, &tl_sale_change_shape, 0),
    .summary = "Offer debts for sale",
    .about = "Each debt that cannot be sold is left out and named, with the reason. The debts stay "
             "yours until the buyer accepts."};

static struct tl_sale_choice choice_of(const struct tl_arguments *in)
{
    return (struct tl_sale_choice){tl_in_text(in, "sale"), tl_in_text(in, "with"),
                                   tl_in(in, "cases")};
}

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_sale_answer_request request = {
        .answer = in->operation == &tl_op_sale_accept     ? TL_SALE_ACCEPT
                  : in->operation == &tl_op_sale_decline  ? TL_SALE_DECLINE
                  : in->operation == &tl_op_sale_withdraw ? TL_SALE_WITHDRAW
                                                          : TL_SALE_FORWARD,
        .choice = choice_of(in),
        .policy = tl_in_text(in, "policy"),
        .debts = tl_in_number(in, "debts"),
        .held_minor = tl_in_number(in, "held_minor")};
    const enum tl_status status = tl_sale_answer(ws, &request, sink, why);

    if (request.answer == TL_SALE_ACCEPT && (status == TL_OK || status == TL_ERR_PARTIAL))
        tl_debts_notice(ws);
    return status;
}

static const struct tl_param accept_params[] = {
    CHOICE_PARAMS,
    TL_PARAM("policy", "the policy that the debts follow; default: your only one", TEXT,
             .max = TL_POLICY_NAME_MAX),
    TL_PARAM("debts", "accept nothing if more debts than this are on offer", NUMBER, .min = 1,
             .max = INT32_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_sale_accept = {
    TL_CHANGE("accept_sale", answer, accept_params, &tl_sale_change_shape, TL_MAY_VAULT),
    .summary = "Buy the debts of a sale",
    .about =
        "Each becomes an open debt of yours, with its balance, dates, protections, personal "
        "data, documents and chain of title. This also opens debts that you accepted earlier."};

const struct tl_operation tl_op_sale_decline = {
    TL_CHANGE("decline_sale", answer, TL_PARAMS(CHOICE_PARAMS), &tl_sale_change_shape, 0),
    .summary = "Decline an offer of debts"};

const struct tl_operation tl_op_sale_withdraw = {
    TL_CHANGE("withdraw_sale", answer, TL_PARAMS(CHOICE_PARAMS), &tl_sale_change_shape, 0),
    .summary = "Withdraw an offer of debts"};

static const struct tl_param forward_params[] = {
    CHOICE_PARAMS,
    TL_PARAM("held_minor", "record nothing unless you hold exactly this much, in minor units",
             NUMBER, .min = 1, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_sale_forward = {
    TL_CHANGE("forward_sale_payments", answer, forward_params, &tl_sale_change_shape, 0),
    .summary = "Record that you paid the buyer what debtors paid you after a sale",
    .about = "The buyer's debts have been credited already. This moves no money."};

const struct tl_operation tl_op_sales = {
    TL_LOOKUP("list_sales", tl_sales_list, tl_no_params, &tl_sales_shape),
    .summary = "List your sales and purchases"};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_sale_choice choice = choice_of(in);

    return tl_sale_show(ws, &choice, sink, why);
}

const struct tl_operation tl_op_sale = {
    TL_LOOKUP("list_sale_debts", show, TL_PARAMS(SALE_PARAMS), &tl_sale_shape),
    .summary = "List the debts of a sale"};
