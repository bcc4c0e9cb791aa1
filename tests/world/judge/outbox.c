/* Holds the messages that leave against what the Outbox announced, and what the owner approved. */
#include "judge.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define OUTBOX_DAYS 7

/* ---- the words of a message ---- */

/* Dates, counts of days and links can differ between a preview and the message. */
static bool follows_from_day(const char *word)
{
    static const char calendar[] = " January February March April May June July August September "
                                   "October November December Jan Feb Mar Apr Jun Jul Aug Sep Oct "
                                   "Nov Dec day days ";

    if (word[0] == '$' || strncmp(word, "INV-", 4) == 0)
        return false;
    return strpbrk(word, "0123456789") != NULL || strncmp(word, "http", 4) == 0 ||
           strstr(calendar, short_text(" %.20s ", word)) != NULL;
}

static uint64_t add_words(uint64_t wording, const char *text)
{
    while (*text != '\0') {
        const size_t len = strcspn(text, " \t\r\n");
        char word[80];

        (void)snprintf(word, sizeof word, "%.*s", (int)len, text);
        if (strpbrk(word, "$") != NULL || isalpha((unsigned char)word[0]))
            wording = follows_from_day(word) ? wording : wording * 31u + hash_of(word);
        text += len + (text[len] != '\0');
    }
    return wording;
}

uint64_t wording_of(const char *subject, const char *text)
{
    return add_words(add_words(1, subject), text);
}

/* ---- the Outbox ---- */

/* The Outbox supposes that nothing happens. */
static bool is_unchanged(int person, int since)
{
    EACH_PERSON (other) {
        const struct person *p = &world->person[other];

        if (head_of(other) == head_of(person) &&
            (greater(greater(p->last_event, p->last_money), p->last_news) >= since ||
             (conditions_of(other) & (IN_DOUBT | IS(PAUSED) | IS(CHANGE_WAITS))) != 0))
            return false;
    }
    return since != 0 && greater(world->last_doubt, world->person[0].last_event) < since;
}

/* It has one step of each debt.  What follows that message is the ledger's to decide. */
static bool has_had_step(int person)
{
    EACH_PERSON (other)
        if (head_of(other) == head_of(person) &&
            world->person[other].last_asked > verdict->outbox.read)
            return true;
    return false;
}

void note_outbox(bool is_read)
{
    verdict->outbox.read = is_read ? world->now : 0;
    verdict->outbox.rows = 0;
}

void note_announcement(struct announcement row)
{
    if (verdict->outbox.rows < COUNT_OF(verdict->outbox.row) && row.day <= this_day() + OUTBOX_DAYS)
        verdict->outbox.row[verdict->outbox.rows++] = row;
}

/* The row of the message among those of its family: one with its words, or else the earliest that
 * was to go. */
static struct announcement *row_of(const struct message *m, int person)
{
    struct announcement *found = NULL;

    for (int i = verdict->outbox.rows - 1; i >= 0; i--) {
        struct announcement *row = &verdict->outbox.row[i];

        if (row->has_left || row->channel != m->channel || head_of(row->person) != head_of(person))
            continue;
        if (found == NULL || row->wording == m->wording ||
            (found->wording != m->wording && (row->goes || !found->goes)))
            found = row;
    }
    return found;
}

static void judge_announced(const struct message *m, int person)
{
    struct announcement *row = row_of(m, person);
    const int read_day = day_at(verdict->outbox.read);

    if (!is_unchanged(person, verdict->outbox.read)) {
        verdict->outbox.after_facts++;
    } else if (row == NULL && has_had_step(person)) {
        verdict->outbox.later_steps++;
    } else if (row == NULL) {
        breach(UNANNOUNCED, person, "a message leaves that the Outbox of day %d did not have",
               read_day);
    } else if (row->goes && row->day > this_day()) {
        breach(NOT_AS_ANNOUNCED, person, "the Outbox of day %d had this message for day %d",
               read_day, row->day);
    } else if (row->wording != 0 && row->wording != m->wording) {
        breach(NOT_AS_ANNOUNCED, person, "the Outbox of day %d had other words for '%s'", read_day,
               m->subject);
    } else {
        verdict->outbox.as_announced++;
    }
    if (row != NULL)
        row->has_left = true;
}

void judge_announcements(void)
{
    for (int i = 0; i < verdict->outbox.rows; i++) {
        struct announcement *row = &verdict->outbox.row[i];

        if (row->goes && !row->has_left && row->day <= this_day() &&
            is_unchanged(row->person, verdict->outbox.read))
            breach(ANNOUNCED_IN_VAIN, row->person,
                   "the Outbox of day %d had a message for day %d, and none left",
                   day_at(verdict->outbox.read), row->day);
        row->goes = row->goes && row->day > this_day();
    }
}

/* ---- approvals ---- */

void note_approval(int person, uint64_t wording)
{
    struct person *p = &world->person[head_of(person)];

    p->approved = world->now + 1; /* after the event itself */
    p->approved_wording[p->approvals++ % COUNT_OF(p->approved_wording)] = wording;
}

/* Where approval is not required, a message whose facts have changed leaves without one. */
static void judge_approved(const struct message *m, int person)
{
    struct person *p = &world->person[head_of(person)];
    bool is_approved = false;

    if (m->kind > DEMAND || m->channel != EMAIL)
        return;
    for (int i = 0; i < COUNT_OF(p->approved_wording); i++)
        is_approved = is_approved || p->approved_wording[i] == m->wording;
    if (!is_approved && (world->setup.approves || (m->kind == REMINDER && !m->is_statement &&
                                                   (conditions_of(person) & IS(FAMILY)) == 0 &&
                                                   is_unchanged(person, p->approved))))
        breach(NOT_AS_APPROVED, person, "'%s' leaves in words that nobody approved", m->subject);
    p->approved = 0;
}

void judge_against_outbox(const struct message *m, int reader)
{
    /* A row stands under its debt, also for a joint debtor or for the one who was billed first. */
    const struct debt *first = &world->debt[m->debts > 0 ? m->debt[0] : 0];
    const int person = m->debts > 0 && (first->joint == reader || first->former == reader)
                           ? first->person
                           : reader;

    if (m->kind == ANSWER || m->channel == CALL)
        return;
    judge_approved(m, person);
    if (verdict->outbox.read != 0 && this_day() <= day_at(verdict->outbox.read) + OUTBOX_DAYS)
        judge_announced(m, person);
}
