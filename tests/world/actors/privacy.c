/* Staff answer the requests for personal data. */
#include "actors.h"

#define ANSWER_DAYS 3

/* False: there is nothing to send. */
static bool send_copy(int person, int debt)
{
    bool has_debt[DEBTS_MAX + 1] = {false};
    const char *line =
        format("person export %s --purpose privacy-request --csv", debt_number(debt));
    const char *copy = tally_prints(ANY_EXIT, "%s", line);

    if (is_number_ambiguous())
        copy = tally_prints(ANY_EXIT, "%s", with_case_id(line));
    /* A restore has lost an invoice that no later list has. */
    if (last_exit_code() != 0 && world->restored > world->debt[debt].billed.told && !is_open(debt))
        return false;
    if (last_exit_code() != 0) {
        breach(REFUSED, person, "the data of %s cannot be exported: %s", debt_number(debt), said());
        return false;
    }
    for (const char *at = copy; (at = strstr(at, "INV-")) != NULL; at++)
        has_debt[own_debt_named(person, at)] = true;
    judge_export(person, debt, has_debt);
    return true;
}

/* A reply's request can lie on any debt of the person. */
static bool mark_answered(int person)
{
    bool listed = false;

    EACH (row, listing("work --kind complaint")) {
        const struct debt *d = &world->debt[debt_named(tl_json_get_str(row, "number"))];

        if (d->person != person && d->former != person)
            continue;
        (void)command("complaint answer %s", text(row, "case"));
        listed = true;
    }
    return listed;
}

void privacy_answer(void)
{
    EACH_PERSON (person) {
        struct person *p = &world->person[person];
        const int debt = p->data_debt;

        if (p->asked_for_data == 0 || has_condition(IN_DOUBT) ||
            this_day() < day_at(greater(p->asked_for_data, world->last_doubt)) + ANSWER_DAYS)
            continue;
        /* A debt that has left the agency or its customer is no longer theirs to answer for. */
        if (world->debt[debt].former == 0 &&
            (world->setup.role != ROLE_AGENCY ||
             (is_open(debt) && (conditions_of(person) & (IS(BANKRUPT) | IS(DEAD))) == 0))) {
            if (send_copy(person, debt) && !mark_answered(person))
                breach(OFF_THE_LIST, person, "the request for data about %s", debt_number(debt));
        }
        p->asked_for_data = 0;
    }
}
