/* Holds the reminders that leave against what the Outbox announced, and what the owner approved. */
#include "judge.h"

#include <stdio.h>
#include <string.h>

#define OUTBOX_DAYS 7
#define LATE_DAYS   3 /* a weekend has no round that sends a reminder */

/* The Outbox supposes that nothing happens. */
static bool is_unchanged(int person, int since)
{
    EACH_PERSON (p)
        if (head_of(p) == head_of(person) &&
            greater(world->person[p].last_event, world->person[p].last_money) >= since)
            return false;
    return since != 0 && greater(world->last_doubt, world->person[0].last_event) < since &&
           (conditions_of(person) & (IN_DOUBT | IS(PAUSED) | IS(CHANGE_WAITS))) == 0;
}

static bool knows_all_of(int person)
{
    return owed_by(person, ANY_CLIENT, AT_MOST) == owed_by(person, ANY_CLIENT, AT_LEAST);
}

void judge_against_outbox(const struct message *m, int reader)
{
    struct person *p = &world->person[reader];
    const bool is_announced = p->announced_day != 0;
    bool is_first = true;

    if (m->kind != REMINDER || m->is_statement || m->channel != EMAIL)
        return;
    /* After its first comma, a subject can have the day on which it leaves. */
    if (is_unchanged(reader, p->approved) &&
        strncmp(m->subject, p->approved_subject, strcspn(p->approved_subject, ",")) != 0)
        breach(NOT_AS_APPROVED, reader, "'%s' was approved, and '%s' leaves", p->approved_subject,
               m->subject);
    /* The Outbox has only a debt's next message, and names a family by any of its invoices. */
    EACH_PERSON (other)
        if (head_of(other) == head_of(reader))
            is_first = is_first && world->person[other].last_asked <= world->outbox_read &&
                       world->person[other].announced_day == 0;
    if (!is_announced && is_first && is_unchanged(reader, world->outbox_read) &&
        this_day() < day_at(world->outbox_read) + OUTBOX_DAYS)
        breach(UNANNOUNCED, reader, "a reminder leaves that the Outbox of day %d did not have",
               day_at(world->outbox_read));
    p->approved = 0;
}

void judge_announcements(void)
{
    EACH_PERSON (person) {
        struct person *p = &world->person[person];

        if (p->announced_day != 0 && this_day() == p->announced_day + LATE_DAYS &&
            p->last_asked <= world->outbox_read && is_unchanged(person, world->outbox_read) &&
            knows_all_of(person))
            breach(ANNOUNCED_IN_VAIN, person, "the Outbox had a reminder for day %d, and none left",
                   p->announced_day);
    }
}

void note_approval(int person, const char *subject)
{
    struct person *p = &world->person[person];

    p->approved = world->now + 1; /* after the event itself */
    (void)snprintf(p->approved_subject, sizeof p->approved_subject, "%s", subject);
}
