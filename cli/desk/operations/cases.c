/* Describes the lookups of cases, and the check of permission. */
#include "input.h"

#include "cases/scores.h"

#include "pipeline/address_limits.h"

#include "tl/cases.h"
#include "tl/entry.h"
#include "tl/member_names.h"
#include "tl/query.h"

#define DAYS_MAX 100000

static const char *stage_word(size_t index)
{
    const char *word = tl_name_of(&tl_stage_names, (uint8_t)index);

    return word != NULL && tl_query_add_stage(&(struct tl_query_request){.stages = 0}, word,
                                              &(struct tl_why){0}) == TL_OK
               ? word
               : NULL;
}

static const struct tl_param stage =
    TL_PARAM("stage", "", WORD, .word_at = stage_word, .max = UINT8_MAX);

static const struct tl_param list_params[] = {
    TL_PARAM("stage", "any of these", LIST, .element = &stage, .max = 32, .field = "stages"),
    TL_PARAM("holder", "a member's id, or a guest's name", TEXT, .max = TL_PARTY_TEXT_MAX),
    TL_PARAM("min_days_past_due", "at least", NUMBER, .max = DAYS_MAX),
    TL_PARAM("max_days_past_due", "at most", NUMBER, .max = DAYS_MAX),
    TL_PARAM("min_owed_minor", "at least", NUMBER, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM("max_owed_minor", "at most", NUMBER, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM("opened_since", "on or after", DAY),
    TL_PARAM("opened_until", "on or before", DAY),
    TL_PARAM("owner", "a member's id, or a guest's name", TEXT, .max = TL_PARTY_TEXT_MAX),
    TL_PARAM("agency", "it is or was placed with this member or guest", TEXT,
             .max = TL_PARTY_TEXT_MAX),
    TL_PARAM("placed_since", "that placement began on or after", DAY, .field = "placed"),
    TL_PARAM("placed_until", "that placement began on or before", DAY, .field = "placed"),
    TL_PARAM("type", "it has a record of this type, such as VIOLATION", TEXT, .max = 63),
    TL_PARAM("rule", "it has a decision of this rule", TEXT, .max = TL_RULE_ID_MAX),
    TL_PARAM("offset", "skip this many cases", NUMBER, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM("at_most", "end the list after this many cases", NUMBER, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM("sort", "default: case", WORD, .word_at = tl_query_sort_word,
             .max = TL_QUERY_BY_OPENED),
    TL_PARAM("reverse", "the opposite order", FLAG),
    TL_PARAM_END};

static struct tl_query_range range(const struct tl_arguments *in, const char *min, const char *max)
{
    return (struct tl_query_range){tl_in(in, min) != NULL, tl_in_number(in, min),
                                   tl_in(in, max) != NULL, tl_in_number(in, max)};
}

static struct tl_query_range days(const struct tl_arguments *in, const char *min, const char *max)
{
    const struct tl_day since = tl_in_day(in, min);
    const struct tl_day until = tl_in_day(in, max);

    return (struct tl_query_range){since.given, since.days, until.given, until.days};
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *stages = tl_in(in, "stage");
    struct tl_query_request request = {.holder = tl_in_text(in, "holder"),
                                       .past_due =
                                           range(in, "min_days_past_due", "max_days_past_due"),
                                       .owed = range(in, "min_owed_minor", "max_owed_minor"),
                                       .opened = days(in, "opened_since", "opened_until"),
                                       .owner = tl_in_text(in, "owner"),
                                       .agency = tl_in_text(in, "agency"),
                                       .placed = days(in, "placed_since", "placed_until"),
                                       .type = tl_in_text(in, "type"),
                                       .rule = tl_in_text(in, "rule"),
                                       .offset = tl_in_number(in, "offset"),
                                       .has_limit = tl_in(in, "at_most") != NULL,
                                       .limit = tl_in_number(in, "at_most"),
                                       .sort = tl_in_word(in, "sort"),
                                       .reverse = tl_in_flag(in, "reverse")};
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(stages); i++)
        status = tl_query_add_stage(&request, tl_json_chars(tl_json_at(stages, i)), why);
    return status == TL_OK ? tl_query_cases(ws, &request, sink, why) : status;
}

const struct tl_operation tl_op_cases = {
    TL_LOOKUP("list_cases", list, list_params, &tl_query_shape), .summary = "List cases"};

/* ---- one case ---- */

static const struct tl_param case_params[] = {TL_CASE_PARAM, TL_PARAM_END};

static enum tl_status look_up(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    if (in->operation == &tl_op_case_history)
        return tl_cases_history(ws, &name, sink, why);
    return (in->operation == &tl_op_case_why ? tl_cases_why : tl_cases_show)(ws, &name, sink, why);
}

const struct tl_operation tl_op_case = {
    TL_LOOKUP("get_case", look_up, case_params, &tl_case_show_shape),
    .summary = "Get a case's balance, stage and next step"};
const struct tl_operation tl_op_case_history = {
    TL_LOOKUP("list_case_history", look_up, case_params, &tl_case_history_shape),
    .summary = "List a case's entries and decisions, oldest first"};
const struct tl_operation tl_op_case_why = {
    TL_LOOKUP("explain_case", look_up, case_params, &tl_case_why_shape),
    .summary = "Get what the rules have decided, and what each rule waits for"};

/* ---- the agencies' scores ---- */

static enum tl_status list_scores(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    return tl_scores_list(ws, tl_in_text(in, "month"), sink, why);
}

const struct tl_operation tl_op_placement_scores = {
    TL_LOOKUP(
        "list_placement_scores", list_scores,
        TL_PARAMS(TL_PARAM("month", "in which they apply, such as 2026-03; default: the ledger's",
                           TEXT, .max = 7)),
        &tl_scores_shape),
    .summary = "List what agencies have recovered in each tier, and the weights that follow"};

/* ---- permission ---- */

/* The fields of the ledger's record come last, each with its name there in `field`. */
enum { PERMIT_HEAD = 4, PERMIT_FIELDS = 10 };
#define ACT_FIELD(NAME, ABOUT, ...) TL_PARAM(NAME, ABOUT, __VA_ARGS__, .field = (NAME))
static const struct tl_param permit_params[PERMIT_HEAD + PERMIT_FIELDS + 1] = {
    TL_CASE_PARAM,
    TL_PARAM("act", "what you intend", WORD, .words = &tl_act_kind_names, .required = true),
    TL_PARAM("at", "the time of a contact", MOMENT, .field = "when"),
    TL_PARAM("date", "default: the day of `at`, or the first open business day", DAY),
    ACT_FIELD("channel", "of a contact", WORD, .words = &tl_channel_names),
    ACT_FIELD("person", "whom it reaches", WORD, .words = &tl_person_names),
    TL_PARAM("contact_purpose", "what it is for", WORD, .words = &tl_purpose_names,
             .field = "purpose"),
    ACT_FIELD("place", "where it reaches them", WORD, .words = &tl_place_kind_names),
    ACT_FIELD("debtor", "0 is the first debtor", NUMBER, .max = TL_DEBTORS_MAX - 1),
    ACT_FIELD("marks", "how it is made, such as disclosed; commas between several", TEXT),
    ACT_FIELD("amount_minor", "of a charge or debit", NUMBER, .max = TL_AMOUNT_MINOR_MAX),
    ACT_FIELD("bucket", "of a charge", WORD, .words = &tl_bucket_names),
    ACT_FIELD("clause", "of the agreement that allows a charge", TEXT, .max = 64),
    ACT_FIELD("venue", "of a suit", TEXT, .max = TL_VENUE_MAX),
    TL_PARAM_END};

static enum tl_status permit(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_named_value fields[PERMIT_FIELDS];
    char numbers[PERMIT_FIELDS][24];
    struct tl_permit_request request = {.case_name = tl_in_case(in),
                                        .act = tl_in_text(in, "act"),
                                        .when = tl_in_when(in),
                                        .fields = fields};

    for (size_t i = 0; i < PERMIT_FIELDS; i++) {
        const struct tl_param *param = &permit_params[PERMIT_HEAD + i];
        const char *text = tl_in_text(in, param->name);

        TL_FORMAT(numbers[i], "%" PRId64, tl_in_number(in, param->name));
        if (tl_in(in, param->name) != NULL)
            fields[request.field_count++] =
                (struct tl_named_value){param->field, text != NULL ? text : numbers[i]};
    }
    return tl_permit_check_at_address(ws, &request, sink, why);
}

const struct tl_operation tl_op_permit = {
    TL_LOOKUP("check_permission", permit, permit_params, &tl_permit_shape),
    .summary = "Ask whether the compliance rules permit an action",
    .about = "Success means that they do. A denial is an error that names its rules. Nothing is "
             "recorded."};
