/* Judges what follows a bureau's dispute: a victim is left alone, and a deleted item stays away. */
#include "judge.h"

#define ANSWER_DAYS 30 /* 15 USC 1681i(a)(1)(A) */

void judge_victim(int debt, const char *what)
{
    if (is_fraudulent(debt))
        breach(CONTACTS_VICTIM, world->debt[debt].person, "%s, although %s is %s", what,
               debt_number(debt), world->debt[debt].item.fraud != 0 ? "fraud" : "blocked");
}

void judge_item(const struct tradeline *line)
{
    struct debt *d = &world->debt[line->debt];
    const char *number = debt_number(line->debt);

    d->item.stands = !line->deleted;
    if (line->deleted)
        return;
    if (is_kept_out(line->debt))
        breach(TRADELINE_RETURNS, d->person, "%s is reported, although it is %s", number,
               d->item.deleted != 0 ? "deleted and not certified" : "blocked");
    else if (d->item.corrected != 0 && line->opened_day != d->item.opened_day)
        breach(CORRECTION_LOST, d->person,
               "%s was opened on %s, and staff have corrected that to %s", number,
               date_text(line->opened_day), date_text(d->item.opened_day));
}

void note_bureau_file(void)
{
    EACH_DEBT (d)
        verdict->kept_out += is_kept_out(d) && !world->debt[d].item.stands && is_open(d);
}

/* The bureau deletes what is not verified in time: 15 USC 1681i(a)(5)(A). */
void note_lapsed_disputes(void)
{
    EACH_DEBT (d) {
        struct bureau_item *item = &world->debt[d].item;

        if (item->asked != 0 && this_day() == day_at(item->asked) + ANSWER_DAYS) {
            trace("nobody has answered the bureau about %s", debt_number(d));
            item->deleted = world->now;
            verdict->lapsed++;
        }
    }
}
