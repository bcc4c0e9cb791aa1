/* The manager of two collectors, one of whom is away every third week. */
#include "actors.h"

#include "records/records.h"
#include "workspace/inside.h"

#include "tl/staff.h"

#define AWAY_EVERY_DAYS 21

/* An invitation needs the pages and a password's hash, which would take most of a small world. */
void collectors_hire(void)
{
    static const char *const logins[] = {"ana", "lee"};
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    for (int i = 0; i < COUNT_OF(logins); i++)
        tl_db_put(records->db,
                  "INSERT INTO staff VALUES (?, ?, '', ?, '', x'', '', NULL, 0, x'', 0, 0, 0, 0, 0,"
                  " x'')",
                  TL_VALUES((int64_t)i + 1, logins[i], TL_STAFF_COLLECTOR));
    tally("collectors rule ana,lee");
}

/* A customer without an open debt keeps whoever had it last. */
static const char *in_charge_of(int person)
{
    if (owed_by(person, ANY_CLIENT, AT_LEAST) <= 0 || (conditions_of(person) & IS(PLACED)) != 0)
        return "";
    return tl_json_get_str(tally_exits(ANY_EXIT, "customer record %s", customer_number(person)),
                           "staff");
}

static void look_at_families(void)
{
    EACH_PERSON (job) {
        const char *own = world->person[job].parent != 0 ? in_charge_of(job) : "";
        const char *parents = own[0] != '\0' ? in_charge_of(head_of(job)) : "";

        if (parents[0] == '\0' || strcmp(own, parents) == 0)
            continue;
        partner_look(); /* either may have gone to the agency this morning */
        if (((conditions_of(job) | conditions_of(head_of(job))) & IS(PLACED)) == 0)
            breach(WRONG_COLLECTOR, job, "%s has the job, and %s its parent", own, parents);
    }
}

void collectors_manage(void)
{
    const bool is_away = this_day() % AWAY_EVERY_DAYS == AWAY_EVERY_DAYS - 7;
    const struct tl_json *shown;

    if (!world->setup.collectors || weekday_of(this_day()) != 0 || has_condition(IN_DOUBT))
        return;
    shown = is_away ? tally("collectors away ana --until %s", date_text(this_day() + 4))
                    : tally("collectors assign");
    trace("the collectors have %s", list(at(shown, "collectors"), "login debts"));
    if (number(shown, "waiting") != 0)
        breach(WRONG_COLLECTOR, 0, "%s debts have no collector", text(shown, "waiting"));
    if (is_away && number(find(at(shown, "collectors"), "login", "ana"), "debts") != 0)
        breach(WRONG_COLLECTOR, 0, "a collector who is away keeps debts");
    look_at_families();
}
