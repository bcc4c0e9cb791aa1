/* A law firm, or a client, records what the court did. */
#include "private.h"

/* The steps before a filing are the owner's. */
static const char *const step_words[] = {"filed",     "served",   "answered",    "hearing",
                                         "costs",     "judgment", "garnishment", "renewed",
                                         "satisfied", "dismissed"};
static const struct tl_names steps = {step_words, TL_COUNT(step_words)};

#define AWARD(NAME, ABOUT) TL_PARAM(NAME, ABOUT, AMOUNT, .max = TL_AMOUNT_MINOR_MAX)

static const struct tl_param params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("step", "what happened", WORD, .words = &steps, .required = true),
    TL_AMOUNT_PARAM("the claim, the costs, a judgment's principal, or the garnished money", false),
    TL_PARAM("day", "a hearing's day, or when a judgment expires", DAY),
    AWARD("interest_minor", "judgment: the interest awarded"),
    AWARD("fees_minor", "judgment: the fees awarded"),
    AWARD("costs_minor", "judgment: the costs awarded"),
    TL_PARAM("rate", "judgment: its interest in percent a year", TEXT, .max = 12),
    TL_PARAM("with_prejudice", "dismissed: nobody may sue again", FLAG),
    TL_PARAM("again", "garnishment: it is a second payment with the same day and amount", FLAG),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

/* Garnished money is a payment, so it is compared only with the firm's own (payments.c). */
static enum tl_status garnishment_check(const struct tl_guest_view *v,
                                        const struct tl_guest_account *account,
                                        const struct tl_arguments *in, struct tl_json *args)
{
    struct tl_pay_request request = {.target = tl_in_target(in), .again = tl_in_flag(in, "again")};
    char ref[TL_EXT_REF_MAX + 1u];
    bool repeat = false;
    enum tl_status status = tl_guest_amount(v, account, in, &request.amount.minor);

    request.target.name = account->id;
    if (status == TL_OK)
        status = tl_guest_payment_check_double(v, account, &request, &repeat);
    if (status == TL_OK)
        status = tl_guest_ref_mark(v, &request.target, ref);
    if (status == TL_OK && request.target.ref != NULL) {
        tl_json_set_str(args, "ref", request.target.ref);
        tl_json_set_bool(args, "not_personal", true);
    }
    tl_json_set_bool(args, "again", true);
    return status;
}

static enum tl_status record(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_arguments passed = *in;
    struct tl_json *args = tl_json_object();
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    for (const struct tl_param *p = params; p->name != NULL; p++)
        tl_json_set(args, p->name, tl_json_keep(tl_in(in, p->name)));
    passed.operation = &tl_op_suit_record;
    passed.args = args;
    if (status == TL_OK && tl_json_has_str(args, "step", "garnishment"))
        status = garnishment_check(&v, &account, in, args);
    if (status == TL_OK)
        status = tl_guest_forward(&v, &account, passed, NULL, sink);
    tl_guest_account_free(&account);
    tl_json_free(args);
    return status;
}

const struct tl_operation tl_op_guest_suit_record = {
    TL_GUEST_ACTION("guest_record_suit_step", record, params), .summary = "Record a step of a suit",
    .about = "A judgment replaces the balance. Garnished money is a payment. Once the debt is "
             "paid, its owner records the satisfaction."};
