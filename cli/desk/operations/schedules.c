/* Describes schedules for groups and customers, the waiver of a late fee, and days off. */
#include "input.h"

#include "base/mem.h"

#include "tl/schedules.h"
#include "tl/write_off.h"

#define WRITES(NAME, RUN, PARAMS, SHAPE)                                                           \
    .name = (NAME), .run = (RUN), .params = (PARAMS), .shape = (SHAPE), .writes = true,            \
    .needs = TL_MAY_READ | TL_MAY_SUBMIT

const struct tl_operation tl_op_schedules = {
    TL_LOOKUP("list_schedules", tl_schedules_show, tl_no_params, &tl_schedules_shape),
    .summary = "List the schedules, and who follows which"};

static const struct tl_param add_params[] = {
    TL_PARAM("like", "the ready-made schedule to start from", WORD, .words = &tl_ready_made_names,
             .required = true),
    TL_PARAM("name", "default: Gentle, No reminders or Pledges", TEXT, .max = 30,
             .field = "new_name"),
    TL_PARAM("policy", "whose debts it is for, if you have several", TEXT, .max = 64),
    TL_PARAM_END};

static enum tl_status add(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_schedule_addition request = {(enum tl_ready_made)tl_in_word(in, "like"),
                                                 tl_in_text(in, "name"), tl_in_text(in, "policy")};

    return tl_schedule_add(ws, &request, sink, why);
}

const struct tl_operation tl_op_schedule_add = {
    WRITES("add_schedule", add, add_params, &tl_schedule_added_shape),
    .summary = "Add a schedule for groups or customers",
    .about = "The daily routine publishes it. Nobody follows it until you assign it."};

static const struct tl_param one_customer = TL_PARAM("customer", "", TEXT, .max = TL_NAME_MAX);
static const struct tl_param assign_params[] = {
    TL_PARAM("schedule", "its name, such as Gentle or Standard; empty removes their own", TEXT,
             .required = true, .may_be_empty = true),
    TL_PARAM("customers", "their numbers or ids, or one invoice number of each", LIST,
             .element = &one_customer, .max = 1000, .field = "customer"),
    TL_PARAM("group", "instead of customers", TEXT), TL_PARAM_END};

static enum tl_status assign(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *given = tl_in(in, "customers");
    const char **customers = tl_mem_new(tl_json_count(given) + 1u, sizeof(const char *));
    const struct tl_schedule_assignment request = {
        tl_in_text(in, "schedule"), tl_in_text(in, "group"), customers, tl_json_count(given)};
    enum tl_status status;

    for (size_t i = 0; i < request.count; i++)
        customers[i] = tl_json_chars(tl_json_at(given, i));
    status = tl_schedule_assign(ws, &request, sink, why);
    tl_mem_free((void *)customers);
    return status;
}

const struct tl_operation tl_op_schedule_assign = {
    WRITES("assign_schedule", assign, assign_params, &tl_schedule_assigned_shape),
    .summary = "Give a group or customers a schedule",
    .about = "Open and later invoices follow it, without repeating a step. A customer's own "
             "schedule goes before its group's, and jobs follow their parent."};

static enum tl_status waive(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_fee_waiver request = {tl_in_target(in), tl_in_amount(in)};

    return tl_fee_waive(ws, &request, sink, why);
}

const struct tl_operation tl_op_fee_waive = {
    TL_ACTION("waive_fee", waive,
              TL_PARAMS(TL_CASE_PARAM, TL_AMOUNT_PARAM("default: all fees that are owed", false),
                        TL_REF_PARAMS)),
    .summary = "Waive an invoice's fees"};

static enum tl_status waive_wrong(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    return tl_wrong_fees_waive(ws, tl_in_flag(in, "dry_run"), sink, why);
}

const struct tl_operation tl_op_wrong_fees_waive = {
    TL_CHANGE("waive_wrong_fees", waive_wrong,
              TL_PARAMS(TL_PARAM("dry_run", "only list them, with their reasons", FLAG)),
              &tl_wrong_fees_shape, 0),
    .summary = "Waive all late fees that credit, a list or a corrected invoice disproves"};

const struct tl_operation tl_op_days_off = {
    TL_LOOKUP("list_days_off", tl_days_off_show, tl_no_params, &tl_days_off_shape),
    .summary = "List the coming days off and holidays"};

static const struct tl_param days_off_params[] = {
    TL_PARAM("from", "the first day", DAY, .required = true),
    TL_PARAM("until", "the last day; default: the same", DAY),
    TL_PARAM("remove", "send on these days after all", FLAG), TL_PARAM_END};

static enum tl_status days_off_set(struct tl_workspace *ws, const struct tl_arguments *in,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_days_off_change change = {tl_in_day(in, "from"), tl_in_day(in, "until"),
                                              tl_in_flag(in, "remove")};

    return tl_days_off_set(ws, &change, sink, why);
}

const struct tl_operation tl_op_days_off_set = {
    WRITES("set_days_off", days_off_set, days_off_params, &tl_days_off_shape),
    .summary = "Add or remove days without automatic messages",
    .about = "Notices that the law dates, and answers to replies, still go out."};
