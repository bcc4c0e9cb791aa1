/* The forms of a suit, and the facts that they and its approval show. */
#include "case.h"

#include "tl/suits.h"

#define END                                                                                        \
    {                                                                                              \
        .name = NULL                                                                               \
    }
#define DATED(LABEL)                                                                               \
    {                                                                                              \
        "date", LABEL, .note = "Leave empty for today."                                            \
    }
#define AMOUNT(LABEL)                                                                              \
    {                                                                                              \
        "amount_minor", LABEL, .required = true                                                    \
    }

static const struct tl_form_field military_fields[] = {
    {"result", "What did the register say?", .required = true,
     TL_CHOICES("not_on_duty", "Not on active duty", "on_duty", "On active duty", "unknown",
                "It could not tell")},
    DATED("Day of the check"),
    END};
static const struct tl_form_field residence_fields[] = {
    {"state", "State", "Two letters, such as TX.", .look = TL_INPUT_SHORT, .required = true}, END};
static const struct tl_form_field approve_fields[] = {
    {"state", "State of the court", "Leave empty for the debtor's own.", .look = TL_INPUT_SHORT},
    {"day", "Last day to sue", .note = "Leave empty for the day above."},
    {"firm", "The agency's attorney", .rare = true,
     .note = "Name the firm, and the agency keeps the debt under its mandate."},
    END};
static const struct tl_form_field filed_fields[] = {
    {"amount_minor", "Amount claimed", .note = "Leave empty for the balance."},
    DATED("Day of filing"),
    {"state", "State of the court", "Leave empty for the approved one.", .look = TL_INPUT_SHORT},
    END};
static const struct tl_form_field dated_fields[] = {DATED("Day"), END};
static const struct tl_form_field hearing_fields[] = {
    {"day", "Day of the hearing", .required = true}, END};
static const struct tl_form_field costs_fields[] = {AMOUNT("Amount"), DATED("Day"), END};
static const struct tl_form_field judgment_fields[] = {
    AMOUNT("Principal"),
    {"interest_minor", .label = "Interest awarded"},
    {"fees_minor", .label = "Fees awarded"},
    {"costs_minor", .label = "Costs awarded"},
    {"rate", "Interest from now on", "Percent a year.", .look = TL_INPUT_SHORT},
    DATED("Day of the judgment"),
    {"day", "It expires on", .note = "States allow 5 to 20 years. Ask your attorney."},
    END};
static const struct tl_form_field garnishment_fields[] = {
    AMOUNT("Amount received"),
    DATED("Day received"),
    {"again", "It is another payment", .asked_by = " same_as again "},
    END};
static const struct tl_form_field renewed_fields[] = {
    {"day", "The judgment now expires on", .required = true}, END};
static const struct tl_form_field dismissed_fields[] = {
    {"with_prejudice", .label = "With prejudice: nobody may sue again"}, DATED("Day"), END};

#define OTHERS                                                                                     \
    "step amount_minor result state day interest_minor fees_minor costs_minor rate "               \
    "with_prejudice same_as firm"
#define STEP(WORD, FIELDS, CAN)                                                                    \
    .button = "Save", .done = "It is recorded.", .operation = &tl_op_suit_record,                  \
    .without = OTHERS, .step = (WORD), .fields = (FIELDS), .group = TL_FORMS_SUIT, .can = (CAN)

const struct tl_case_form tl_suit_forms[] = {
    {"suit-military", "Check military status",
     .about = "Look the debtor up in the Defense Manpower Data Center's SCRA register, and attach "
              "its certificate to the case. The court will ask for it (50 USC 3931).",
     STEP("military", military_fields, TL_CAN_COLLECT)},
    {"suit-residence", "Confirm the residence",
     .about = "A consumer is sued where they live. Check the address against a recent source.",
     STEP("residence", residence_fields, TL_CAN_COLLECT)},
    {"suit-approve", "Approve a suit",
     .about = "The customer first gets a legal notice. After its deadline, the debt goes to your "
              "attorney. An agency that has the debt loses it.",
     STEP("approve", approve_fields, TL_CAN_MANAGE)},
    {"suit-filed", "Suit filed", .about = "Keep the docket number in a note.",
     STEP("filed", filed_fields, TL_CAN_MANAGE)},
    {"suit-served", "Suit served", .about = "The debtor has received the summons.",
     STEP("served", dated_fields, TL_CAN_MANAGE)},
    {"suit-answered", "Suit answered", .about = "The debtor has appeared or filed an answer.",
     STEP("answered", dated_fields, TL_CAN_MANAGE)},
    {"suit-hearing", "Hearing", .about = "Today shows it two weeks ahead.",
     STEP("hearing", hearing_fields, TL_CAN_MANAGE)},
    {"suit-costs", "Court costs",
     .about = "Before a judgment, costs are only noted. After one, enter only what the court has "
              "awarded, because the debtor then owes it.",
     STEP("costs", costs_fields, TL_CAN_MANAGE)},
    {"suit-judgment", "Judgment", .about = "The court's figures replace the balance.",
     STEP("judgment", judgment_fields, TL_CAN_MANAGE)},
    {"suit-garnishment", "Garnished money", .about = "It counts as a payment.",
     STEP("garnishment", garnishment_fields, TL_CAN_BOOKKEEP)},
    {"suit-renewed", "Judgment's expiry", .about = "Today shows it half a year ahead.",
     STEP("renewed", renewed_fields, TL_CAN_MANAGE)},
    {"suit-satisfied", "Judgment satisfied",
     .about = "You have filed the satisfaction with the court.",
     STEP("satisfied", dated_fields, TL_CAN_MANAGE)},
    {"suit-dismissed", "Suit dismissed", .about = "Collection goes on without the suit.",
     STEP("dismissed", dismissed_fields, TL_CAN_MANAGE)},
    {.path = NULL}};

static void add_fact(struct tl_json *facts, const char *label, struct tl_json *value,
                     const char *otherwise)
{
    if (value == NULL && otherwise == NULL)
        return;
    tl_json_add(facts, TL_OBJECT(TL_STR("label", label),
                                 TL_TREE("value", value != NULL ? value : tl_json_str(otherwise))));
}

static struct tl_json *facts_of(const struct tl_json *row)
{
    static const char *const days[][2] = {{"military_checked_on", "Military status checked"},
                                          {"notice_until_on", "Legal notice runs until"},
                                          {"filed_on", "Filed"},
                                          {"hearing_on", "Hearing"},
                                          {"judged_on", "Judgment"},
                                          {"expires_on", "Judgment expires"}};
    const struct tl_json *currency = tl_json_get(row, "currency");
    struct tl_json *facts = tl_json_array();

    add_fact(facts, "Balance", tl_say_amount(tl_json_get(row, "owed_minor"), currency), NULL);
    add_fact(facts, "Law of", tl_json_keep(tl_json_get(row, "state")), NULL);
    if (tl_json_get(row, "filed_on") == NULL || tl_json_has_str(row, "suit", "dismissed"))
        add_fact(facts, "Last day to sue", tl_say_date(tl_json_get(row, "last_day_on")),
                 "Not known. Adopt the state's rule table, or ask your attorney.");
    add_fact(facts, "Lives in", tl_json_keep(tl_json_get(row, "residence")), NULL);
    for (size_t i = 0; i < TL_COUNT(days); i++)
        add_fact(facts, days[i][1], tl_say_date(tl_json_get(row, days[i][0])), NULL);
    add_fact(facts, "Costs not awarded yet",
             tl_say_amount(tl_json_get(row, "costs_minor"), currency), NULL);
    add_fact(facts, "Garnished", tl_say_amount(tl_json_get(row, "garnished_minor"), currency),
             NULL);
    if (tl_json_get(row, "next_step") != NULL)
        add_fact(facts, "Next", tl_say_sentence(tl_json_get_str(row, "next_step")), NULL);
    return facts;
}

void tl_case_add_suit(struct tl_page *page, const char *case_id)
{
    const struct tl_target target = {.name = case_id, .kind = TL_TARGET_INVOICE};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};

    if (tl_suit_show(page->ws, &target, sink, &why) == TL_OK) {
        tl_json_set(page->data, "suit_facts", facts_of(tl_sink_tree_value(sink)));
        tl_json_set(page->data, "suit_standing", tl_json_keep(tl_sink_tree_value(sink)));
    }
}
