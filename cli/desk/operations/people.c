/* Describes the search, links between customers, a consumer's hours and moves, and the questions
 * about people. */
#include "input.h"

#include "tl/consumer.h"
#include "tl/person_questions.h"
#include "tl/search.h"

static const struct tl_param search_params[] = {
    TL_PARAM("text", "a number, a phone number, an email address, or words of a name", TEXT,
             .required = true),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status search(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_search_request request = {tl_in_text(in, "text"), tl_in_text(in, TL_PURPOSE)};

    return tl_search(ws, &request, sink, why);
}

const struct tl_operation tl_op_search = {
    TL_LOOKUP("search_customers", search, search_params, &tl_search_shape),
    .summary = "Find customers by name, number, phone or email"};

#define OTHER_PARAM                                                                                \
    TL_PARAM("other", "the second customer's number, or an invoice without a customer", TEXT,      \
             .required = true, .max = TL_NAME_MAX)

static enum tl_status relink(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    return tl_customer_link(ws, tl_in_text(in, "customer"), tl_in_text(in, "other"), sink, why);
}

const struct tl_operation tl_op_customer_link = {
    TL_CHANGE("link_customers", relink, TL_PARAMS(TL_CUSTOMER_PARAM, OTHER_PARAM),
              &tl_customer_link_shape, TL_MAY_VAULT),
    .summary = "Say that two customers are one",
    .about = "The debts of `other`, also later ones, appear under `customer`."};
const struct tl_operation tl_op_customer_unlink = {TL_CHANGE("unlink_customer", tl_customer_unlink,
                                                             TL_PARAMS(OTHER_PARAM),
                                                             &tl_customer_link_shape, TL_MAY_VAULT),
                                                   .summary = "Separate a linked customer again"};

static const struct tl_param hours_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("hours", "on the consumer's clock, such as 06:00-07:30; `none` ends the consent", TEXT,
             .required = true, .max = 20),
    TL_PARAM("until", "the last day of the consent", DAY),
    TL_DEBTOR_PARAM,
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status hours(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consumer_hours_request request = {tl_in_consumer(in), tl_in_text(in, "hours"),
                                                      tl_in_day(in, "until")};

    return tl_consumer_hours(ws, &request, sink, why);
}

const struct tl_operation tl_op_consumer_hours = {
    TL_ACTION("record_contact_hours", hours, hours_params),
    .summary = "Record consent to contact outside the usual hours"};

static enum tl_status move(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consumer_move_request request = {.who = tl_in_consumer(in),
                                                     .state = tl_in_text(in, "state")};

    return tl_consumer_move(ws, &request, sink, why);
}

const struct tl_operation tl_op_consumer_move = {
    TL_ACTION("record_move", move,
              TL_PARAMS(TL_TARGET_PARAMS,
                        TL_PARAM("state", "such as NY, or NYC", TEXT, .required = true, .max = 40),
                        TL_DEBTOR_PARAM, TL_ENTRY_PARAMS)),
    .summary = "Record a consumer's move to another state",
    .about = "Store the new address first."};

static const struct tl_param questions_params[] = {TL_PURPOSE_PARAM(false), TL_PARAM_END};

static enum tl_status questions(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    return tl_person_questions(ws, tl_in_text(in, TL_PURPOSE), sink, why);
}

const struct tl_operation tl_op_person_questions = {
    .name = "list_person_questions",
    .summary = "List the questions about people, each with both records",
    .params = questions_params,
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .shape = &tl_person_questions_shape,
    .run = questions};

static const char *const answer_words[] = {"no", "yes"};
static const struct tl_names answers = {answer_words, 2};
static const struct tl_param answer_params[] = {
    TL_CASE_PARAM, TL_PARAM("answer", "yes or no", WORD, .words = &answers, .required = true),
    TL_PARAM("question", "which one, if several wait on the debt", WORD,
             .words = &tl_person_question_names),
    TL_DEBTOR_PARAM, TL_PARAM_END};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_person_answer_request request = {.debt = tl_in_case(in),
                                                     .yes = tl_in_word(in, "answer") == 1,
                                                     .question = tl_in_text(in, "question"),
                                                     .has_debtor = tl_in(in, "debtor") != NULL,
                                                     .debtor =
                                                         (uint32_t)tl_in_number(in, "debtor")};

    return tl_op_done(tl_person_answer(ws, &request, why), sink, why);
}

const struct tl_operation tl_op_person_answer = {
    TL_CHANGE("answer_person_question", answer, answer_params, &tl_done_shape, TL_MAY_VAULT),
    .summary = "Answer a question about a person",
    .about = "The answer lasts, also for the person's other and later debts."};
