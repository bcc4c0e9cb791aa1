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

/* The routine may need a round to notice a change, so only a second morning is a breach. */
void today_compare(void)
{
    const struct tl_json *tasks = listing("work tasks");

    if (last_exit_code() != 0)
        return;
    EACH (task, tasks)
        if (!tl_json_get_bool(task, "news") && tl_json_get(task, "button") == NULL)
            breach(TASK_STAYS, 0, "no action: %s", text(task, "text"));
    for (int i = 0; i < TODAY_NEEDS; i++) {
        const int differs = (int)waits(&needs[i]) - (int)is_listed(tasks, &needs[i]);

        if (differs != 0 && differs == actors->today_differed[i])
            breach(differs > 0 ? OFF_THE_LIST : TASK_STAYS, 0, "%s", needs[i].tasks[0]);
        actors->today_differed[i] = differs;
    }
}
