/* input.h -- reads the checked arguments of an operation (tl/operations.h).
 *
 * A name that is not one of the operation's parameters reads as not given, so that operations can
 * share readers.  Texts borrow from the arguments. */
#ifndef TL_OPERATIONS_INPUT_H
#define TL_OPERATIONS_INPUT_H

#include "tl/actions.h"
#include "tl/consumer.h"
#include "tl/invoice.h"
#include "tl/operations.h"
#include "tl/post.h"

/* NULL: not given. */
const struct tl_json *tl_in(const struct tl_arguments *in, const char *name);
const char *tl_in_text(const struct tl_arguments *in, const char *name);
/* These give 0 or false for what is not given. */
int64_t tl_in_number(const struct tl_arguments *in, const char *name);
bool tl_in_flag(const struct tl_arguments *in, const char *name);
struct tl_day tl_in_day(const struct tl_arguments *in, const char *name);
/* Decodes a file.  On success, free out->ptr with tl_mem_free.  TL_ERR_USAGE: it is not base64. */
TL_MUST_USE enum tl_status tl_in_file(const struct tl_arguments *in, const char *name,
                                      struct tl_bytes *out, struct tl_why *why);
/* The place of the word among the parameter's. */
uint8_t tl_in_word(const struct tl_arguments *in, const char *name);
/* Of "in_list". */
enum tl_pay_listed tl_in_listed(const struct tl_arguments *in);
/* Of "date" and "at". */
struct tl_when tl_in_when(const struct tl_arguments *in);

/* ---- parameters that many operations have ---- */

#define TL_AMOUNT_MINOR_MAX INT64_C(999999999999999) /* exact in every JSON reader */
#define TL_NAME_MAX         TL_INVOICE_TEXT_MAX      /* of an account or customer number */
#define TL_CASE_ABOUT       "the client account number, such as an invoice's, or the case id"
#define TL_CASE_PARAM                                                                              \
    TL_PARAM("case", TL_CASE_ABOUT, TEXT, .required = true, .max = TL_NAME_MAX, .field = "name")
#define TL_OPTIONAL_CASE_PARAM                                                                     \
    TL_PARAM("case", TL_CASE_ABOUT, TEXT, .max = TL_NAME_MAX, .field = "name")
#define TL_CUSTOMER_PARAM                                                                          \
    TL_PARAM("customer", "the customer number", TEXT, .required = true, .max = TL_NAME_MAX,        \
             .field = "name")
#define TL_TARGET_PARAMS                                                                           \
    TL_PARAM("case", TL_CASE_ABOUT "; give this or `customer`", TEXT, .max = TL_NAME_MAX,          \
             .field = "name"),                                                                     \
        TL_PARAM("customer", "the customer number", TEXT, .max = TL_NAME_MAX, .field = "name")
#define TL_DEBTOR_PARAM                                                                            \
    TL_PARAM("debtor", "0 is the first debtor; joint debtors count from 1", NUMBER,                \
             .max = TL_DEBTORS_MAX - 1)
#define TL_DATE_PARAM TL_PARAM("date", "the day it happened; default: today", DAY, .field = "on")
#define TL_REF_PARAMS                                                                              \
    TL_PARAM("ref",                                                                                \
             "your reference, such as a check number; it goes on the ledger, and a repeat has no " \
             "effect",                                                                             \
             TEXT, .max = TL_EXT_REF_MAX),                                                         \
        TL_PARAM("not_personal", "the reference only looks like personal data", FLAG)
#define TL_ENTRY_PARAMS TL_DATE_PARAM, TL_REF_PARAMS
#define TL_AMOUNT_PARAM(ABOUT, REQUIRED)                                                           \
    TL_PARAM("amount_minor", ABOUT, AMOUNT, .min = 1, .max = TL_AMOUNT_MINOR_MAX,                  \
             .required = (REQUIRED), .field = "amount")
#define TL_CURRENCY_PARAM                                                                          \
    TL_PARAM("currency", "such as USD; needed if a customer owes in several", TEXT, .max = 3)
#define TL_PURPOSE_PARAM(REQUIRED)                                                                 \
    TL_PARAM(TL_PURPOSE, "why you read personal data, for the log: one word of a-z 0-9 - _", TEXT, \
             .max = 32, .required = (REQUIRED))

extern const struct tl_param tl_work_kind_param;
#define TL_WORK_KINDS_PARAM                                                                        \
    TL_PARAM("kind", "any of these", LIST, .element = &tl_work_kind_param, .max = 32,              \
             .field = "kinds")
uint32_t tl_in_work_kinds(const struct tl_arguments *in);

/* Puts the function into the member of struct tl_operation that has its type. */
#define TL_RUN(FN)                                                                                 \
    TL_RUN_AS(run, FN), TL_RUN_AS(run_alone, FN), TL_RUN_AS(run_on_target, FN),                    \
        TL_RUN_AS(run_on_text, FN)
/* clang-format off */
#define TL_RUN_AS(MEMBER, FN) \
    .MEMBER = _Generic(FN, typeof(((struct tl_operation *)0)->MEMBER): (FN), default: NULL)
/* clang-format on */
/* The parameters, where no other operation shares them. */
#define TL_PARAMS(...) ((const struct tl_param[]){__VA_ARGS__, TL_PARAM_END})

/* An operation of tl/actions.h. */
#define TL_ACTION(NAME, RUN, PARAMS)                                                               \
    .name = (NAME), TL_RUN(RUN), .params = (PARAMS), .needs = TL_MAY_READ | TL_MAY_SUBMIT,         \
    .writes = true, .shape = &tl_action_shape
/* Another one that writes.  It needs TL_MAY_VAULT as MORE if it touches personal data. */
#define TL_CHANGE(NAME, RUN, PARAMS, SHAPE, MORE)                                                  \
    .name = (NAME), TL_RUN(RUN), .params = (PARAMS),                                               \
    .needs = TL_MAY_READ | TL_MAY_SUBMIT | (MORE), .writes = true, .shape = (SHAPE)
/* An operation that only reads. */
#define TL_LOOKUP(NAME, RUN, PARAMS, SHAPE)                                                        \
    .name = (NAME), TL_RUN(RUN), .params = (PARAMS), .needs = TL_MAY_READ, .shape = (SHAPE)
extern const struct tl_param tl_no_params[];
/* The result of a change that has nothing to tell.  It passes a failure on. */
extern const struct tl_shape tl_done_shape;
TL_MUST_USE enum tl_status tl_op_done(enum tl_status status, struct tl_sink *sink,
                                      struct tl_why *why);

/* The same for a decision about messages, which it first puts on the ledger.  The decision is safe
 * in the member's records, so a node that is down only gives a warning.  Verdict: TL_ERR_PARTIAL,
 * the ledger denied or flagged a message's result. */
TL_MUST_USE enum tl_status tl_op_recorded(struct tl_workspace *ws, enum tl_status status,
                                          struct tl_sink *sink, struct tl_why *why);

/* Of "case" or "customer", "currency", "date", "ref" and "not_personal". */
struct tl_target tl_in_target(const struct tl_arguments *in);
struct tl_amount tl_in_amount(const struct tl_arguments *in);
struct tl_amount tl_in_amount_named(const struct tl_arguments *in, const char *name);
/* The target, with "debtor". */
struct tl_consumer_target tl_in_consumer(const struct tl_arguments *in);
struct tl_case_name tl_in_case(const struct tl_arguments *in);

#endif
