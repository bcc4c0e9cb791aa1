/* The judge's own table of eight states.  It is not derived from the tables that the office ships.
 * Where a rule is in doubt, the row has the reading that asks less of the office. */
#include "judge.h"

static const struct state_law laws[STATES] = {
    /* A bond: Fin. Code 392.101.  Four years: Civ. Prac. & Rem. Code 16.004. */
    [TX] = {.hours_ahead = 0, .needs_license = true, .years_to_sue = 4},
    /* R.C. 2305.07(C). */
    [OH] = {.hours_ahead = 1, .years_to_sue = 6},
    /* Fin. Code 100001; Code Civ. Proc. 337; Civ. Code 1788.14(d), 1785.27 and 1788.17. */
    [CA] = {.hours_ahead = -2,
            .creditors_cease = true,
            .needs_license = true,
            .years_to_sue = 4,
            .time_bar_notice = true,
            .bans_medical = true},
    /* CPLR 213; 23 NYCRR 1.3; Pub. Health Law 4926. */
    [NY] = {.hours_ahead = 1, .years_to_sue = 6, .time_bar_notice = true, .bans_medical = true},
    /* G.L. c. 93, 24A and c. 260, 2; 940 CMR 7.07(24), 7.08 and 7.04(1)(f). */
    [MA] = {.hours_ahead = 1,
            .needs_license = true,
            .years_to_sue = 6,
            .time_bar_notice = true,
            .creditors_validate = true,
            .texts_a_week = 2},
    /* Bus. Reg. 7-301; Cts. & Jud. Proc. 5-101; HB 1020 (2025). */
    [MD] = {.hours_ahead = 1, .needs_license = true, .years_to_sue = 4, .bans_medical = true},
    /* Gen. Stat. 36a-801, 52-576, 36a-805(a)(14) and 20-7i. */
    [CT] = {.hours_ahead = 1,
            .needs_license = true,
            .years_to_sue = 6,
            .time_bar_notice = true,
            .bans_medical = true},
    /* Stat. 218.04, 893.43 and 893.05. */
    [WI] = {.hours_ahead = 0, .needs_license = true, .years_to_sue = 6, .extinguishes = true}};

const struct state_law *law_of(int state)
{
    return &laws[state];
}

bool is_time_barred(int debt)
{
    const struct debt *d = &world->debt[debt];

    /* A payment can start the time again, and a move can change the state that counts. */
    if (world->person[d->person].last_transaction != 0 ||
        (world->person[d->person].marks & IS(MOVED)) != 0)
        return false;
    return this_day() - d->delinquent_day > 366 * law_of(d->known.state)->years_to_sue + 180;
}
