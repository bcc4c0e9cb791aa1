/* Holds Today's list against the lists that the staff work from. */
#include "actors.h"

/* A command that lists what waits, and the kinds of task that stand for it. */
static const struct need {
    const char *command;
    const char *tasks[2];
} needs[TODAY_NEEDS] = {{"send replies", {"replies"}},
                        {"send log --state unclear", {"unclear"}},
                        {"bank inbox", {"receipts"}},
                        {"overpaid", {"overpaid"}},
                        {"person questions", {"person_in_doubt", "person_question"}},
                        {"questions", {"books_question"}},
                        {"work approvals", {"approvals"}},
                        {NULL, {"dispute_answer"}}};

static bool waits(const struct need *need)
{
    return count(need->command != NULL ? listing(need->command)
                                       : where(listing("work"), "kind", "dispute_answer")) > 0;
}

static bool is_listed(const struct tl_json *tasks, const struct need *need)
{
    return count(where(tasks, "what", need->tasks[0])) > 0 ||
           (need->tasks[1] != NULL && count(where(tasks, "what", need->tasks[1])) > 0);
}

/* A broken plan needs a person, so two days later a row names its customer. */
static void look_for_broken_plans(const struct tl_json *tasks)
{
    EACH_PERSON (p) {
        struct plan *plan = &world->person[p].plan;
        bool is_shown = false;

        if (plan->broken_day == 0 || this_day() < plan->broken_day + 2 || has_condition(IN_DOUBT))
            continue;
        EACH (task, tasks)
            is_shown = is_shown || starts_with(text(task, "what"), "more_") ||
                       (tl_json_get_chars(task, "case") != NULL &&
                        !tl_json_has_str(task, "what", "receipt") &&
                        !tl_json_has_str(task, "what", "approval") &&
                        world->debt[debt_named(tl_json_get_str(
                                        tally("case show %s", text(task, "case")), "number"))]
                                .person == p);
        if (!is_shown && is_open(plan->debt) &&
            day_at(greater(world->person[p].last_event, world->person[p].last_money)) <
                plan->broken_day)
            breach(BROKEN_PLAN_UNSEEN, p, "Today does not have the plan that broke on day %d",
                   plan->broken_day);
        plan->broken_day = 0;
    }
}

/* The routine may need a round to notice a change, so only a second morning is a breach. */
void today_compare(void)
{
    const struct tl_json *tasks = listing("work tasks");

    if (last_exit_code() != 0)
        return;
    EACH (task, tasks)
        if (!tl_json_get_bool(task, "news") && tl_json_get(task, "button") == NULL)
            breach(TASK_STAYS, 0, "no action: %s", text(task, "text"));
    look_for_broken_plans(tasks);
    for (int i = 0; i < TODAY_NEEDS; i++) {
        const int differs = (int)waits(&needs[i]) - (int)is_listed(tasks, &needs[i]);

        if (differs != 0 && differs == actors->today_differed[i])
            breach(differs > 0 ? OFF_THE_LIST : TASK_STAYS, 0, "%s", needs[i].tasks[0]);
        actors->today_differed[i] = differs;
    }
}
