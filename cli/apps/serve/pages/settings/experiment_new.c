/* The form that plans an experiment, and then starts it. */
#include "private.h"

#include "web/fields.h"

#include "tl/experiments.h"

#define SHARE                                                                                      \
    {                                                                                              \
        "share", "Share of customers, in percent", .note = "Half gives the clearest result.",      \
                                                   .preset = "50", .look = TL_INPUT_SHORT          \
    }
#define POLICY                                                                                     \
    {                                                                                              \
        "policy", "Policy", .note = "Whose debts take part, if you have several.", .rare = true    \
    }

static const struct tl_form_field hour[] = {
    {"value", "Send reminders from this hour",
     .note = "Such as 17 for 5 pm, in the customer’s time zone and within your sending hours.",
     .look = TL_INPUT_SHORT, .required = true},
    SHARE,
    {.name = NULL}};
static const struct tl_form_field channel[] = {
    {"value", "Try this channel first",
     .note = "A customer whom it cannot reach, or who has not consented, gets the usual one.",
     TL_CHOICES("text", "Text", "email", "Email", "push", "Push notification", "letter", "Letter",
                "response", "The one that last got a response"),
     .look = TL_INPUT_SELECT, .required = true},
    SHARE,
    {.name = NULL}};
static const struct tl_form_field wording[] = {
    {"template", "Message",
     TL_CHOICES("reminder_1", "First reminder", "reminder_2", "Second reminder", "reminder_3",
                "Later reminders", "predue_reminder", "Reminder before the due date",
                "text_reminder", "Reminder by text", "text_predue_reminder",
                "Text before the due date"),
     .preset = "reminder_1", .look = TL_INPUT_SELECT},
    {"value", "Another subject", .note = "A collector’s email keeps its neutral subject."},
    {"sentence", "A sentence to add after the greeting", .look = TL_INPUT_TEXT},
    SHARE,
    {"language", "Language", .note = "en or es. The default is en.", .look = TL_INPUT_SHORT,
     .rare = true},
    {"text", "The whole template", .note = "Copy today’s from Templates, and change it here.",
     .rare = true},
    {.name = NULL}};
static const struct tl_form_field timing[] = {{"value", "Days of the reminders",
                                               .note = "After the due date, such as: 3, 10",
                                               .look = TL_INPUT_SHORT, .required = true},
                                              SHARE,
                                              POLICY,
                                              {.name = NULL}};
static const struct tl_form_field calls[] = {
    {"value", "Day of the call",
     .note = "Enter none to leave out your schedule’s call. If it has none, enter a day after the "
             "due date.",
     .preset = "none", .look = TL_INPUT_SHORT, .required = true},
    SHARE,
    POLICY,
    {.name = NULL}};

/* In the order of enum tl_varies. */
static const struct kind {
    const char *title;
    const struct tl_form_field *wording;
} kinds[] = {{"Try another hour", hour},
             {"Try another channel", channel},
             {"Try other wording", wording},
             {"Try other days", timing},
             {"Find out what calls do", calls}};

static uint8_t varies_of(struct tl_page *page)
{
    uint8_t varies;

    return tl_name_find(&tl_varies_names, tl_bytes_str(tl_page_exact(page, "varies")), &varies)
               ? varies
               : TL_VARIES_HOUR;
}

static const struct tl_form_field *fields_of(struct tl_page *page, struct tl_form_fields *room)
{
    return tl_form_fields(room, &tl_op_experiment_start, kinds[varies_of(page)].wording,
                          "varies template language sentence text policy");
}

static void show(struct tl_page *page, const char *invalid)
{
    struct tl_form_fields room;
    const struct tl_form form = {.fields = fields_of(page, &room), .invalid = invalid};

    if (tl_settings_frame(page) == NULL)
        return;
    tl_json_set_str(page->data, "heading", kinds[varies_of(page)].title);
    tl_json_set_str(page->data, "varies", tl_name_of(&tl_varies_names, varies_of(page)));
    tl_json_set(page->data, "form", tl_form_tree(page, &form));
    tl_page_show(page, "settings/experiment-new", "New experiment");
}

void tl_experiment_new_page(struct tl_page *page)
{
    show(page, NULL);
}

static struct tl_json *plan_words(const struct tl_json *plan)
{
    return TL_OBJECT(
        TL_STR("what", tl_json_get_str(plan, "what")),
        TL_STR("outlook", tl_json_get_str(plan, "outlook")), TL_SHARED("caution", plan),
        TL_SHARED("text", plan),
        TL_TREE("trial_customers", tl_say_number(tl_json_get_int(plan, "trial_customers"))),
        TL_TREE("ends_on", tl_say_date(tl_json_get(plan, "ends_on"))),
        TL_TREE("verdict_on", tl_say_date(tl_json_get(plan, "verdict_on"))));
}

void tl_experiment_new_post(struct tl_page *page)
{
    const bool starts = tl_page_value(page, "start") != NULL;
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_form_fields room;
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_json *args =
        TL_OBJECT(TL_STR("varies", tl_name_of(&tl_varies_names, varies_of(page))));

    status =
        tl_form_run(page, fields_of(page, &room),
                    starts ? &tl_op_experiment_start : &tl_op_experiment_plan, args, sink, &why);
    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        show(page, why.field);
    } else if (starts) {
        tl_page_notice(page, "The experiment has started.");
        tl_page_go(page, TL_EXPERIMENTS_PATH);
    } else {
        tl_json_set(page->data, "plan", plan_words(tl_sink_tree_value(sink)));
        show(page, NULL);
    }
    tl_json_free(args);
}
