/* The operations of tl/collectors.h. */
#include "input.h"

#include "tl/collectors.h"

#define CHANGES(NAME, RUN, PARAMS) TL_CHANGE(NAME, RUN, PARAMS, &tl_collectors_shape, TL_MAY_VAULT)

const struct tl_operation tl_op_collectors = {
    TL_LOOKUP("list_collectors", tl_collectors_show, tl_no_params, &tl_collectors_shape),
    .summary = "Get the assignment rules, and each collector's load and results"};

const struct tl_operation tl_op_collectors_assign = {
    CHANGES("assign_collectors", tl_collectors_assign, tl_no_params),
    .summary = "Assign the accounts that need a person now",
    .about = "The routine does this once a day."};

static const char *language_at(size_t index)
{
    return index == 0 ? "en" : "es";
}

static const struct tl_param rule_params[] = {
    TL_PARAM("team", "the collectors' logins, with commas between them", TEXT, .required = true,
             .max = 4000),
    TL_PARAM("least_owed_minor", "only a person who owes at least this in all", AMOUNT, .min = 1,
             .max = TL_AMOUNT_MINOR_MAX, .field = "amount"),
    TL_PARAM("currency", "of that amount; default: USD", TEXT, .max = 3),
    TL_PARAM("least_days", "only with a debt at least this many days past due", NUMBER, .min = 1,
             .max = 36500),
    TL_PARAM("client", "only with a debt of this creditor's member id, or source", TEXT,
             .max = 100),
    TL_PARAM("language", "only a person with this language", WORD, .word_at = language_at,
             .max = 1),
    TL_PARAM("least_risk", "only with a risk of late payment of at least this percent", NUMBER,
             .min = 1, .max = 100),
    TL_PARAM("place", "its number among the rules; default: the last", NUMBER, .min = 1,
             .max = TL_COLLECTOR_RULES_MAX),
    TL_PARAM_END};

static enum tl_status add_rule(struct tl_workspace *ws, const struct tl_arguments *in,
                               struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_collector_rule_request request = {
        .team = tl_in_text(in, "team"),
        .place = (uint32_t)tl_in_number(in, "place"),
        .least_owed = tl_in_amount_named(in, "least_owed_minor"),
        .currency = tl_in_text(in, "currency"),
        .least_days = tl_in_number(in, "least_days"),
        .client = tl_in_text(in, "client"),
        .language = tl_in_text(in, "language"),
        .least_risk = tl_in_number(in, "least_risk")};

    return tl_collector_rule_add(ws, &request, sink, why);
}

const struct tl_operation tl_op_collector_rule = {
    CHANGES("add_collector_rule", add_rule, rule_params),
    .summary = "Add a rule that gives accounts to a collector or team"};

static enum tl_status remove_rule(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    return tl_collector_rule_remove(ws, (uint32_t)tl_in_number(in, "rule"), sink, why);
}

const struct tl_operation tl_op_collector_rule_remove = {
    CHANGES("remove_collector_rule", remove_rule,
            TL_PARAMS(TL_PARAM("rule", "its number", NUMBER, .required = true, .min = 1,
                               .max = TL_COLLECTOR_RULES_MAX))),
    .summary = "Remove a rule that gives accounts to collectors"};

static enum tl_status away(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_collector_away(ws, tl_in_text(in, "staff"), tl_in_day(in, "from"),
                             tl_in_day(in, "until"), sink, why);
}

const struct tl_operation tl_op_collector_away = {
    CHANGES("set_collector_absence", away,
            TL_PARAMS(TL_PARAM("staff", "the collector's login", TEXT, .required = true),
                      TL_PARAM("from", "the first day away; default: today", DAY),
                      TL_PARAM("until", "the last day away; without it, the absence ends", DAY))),
    .summary = "Set or end a collector's absence"};
