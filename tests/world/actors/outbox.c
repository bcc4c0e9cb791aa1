/* The owner, who reads the Outbox, approves its messages and rewords the reminders. */
#include "actors.h"

#define SHOWN_EACH_WEEK 6 /* emails that the owner opens, because each takes time */

static bool has_words(const struct tl_json *shown)
{
    return last_exit_code() == 0 && tl_json_has_str(shown, "channel", "email") &&
           tl_json_get_chars(shown, "subject") != NULL;
}

static uint64_t wording_in(const struct tl_json *shown)
{
    trace("it reads: %s %s", text(shown, "subject"), text(shown, "text"));
    return wording_of(text(shown, "subject"), text(shown, "text"));
}

static int person_in(const struct tl_json *row)
{
    return world->debt[debt_named(tl_json_get_str(row, "number"))].person;
}

/* The rows have no words, so the owner opens the emails. */
void owner_reads_outbox(void)
{
    const bool can_tell = !has_condition(IN_DOUBT | IS(PAUSED));
    int opened = 0;

    note_outbox(can_tell);
    EACH (row, can_tell ? listing("outbox") : kept(tl_json_array())) {
        struct announcement found = {.person = person_in(row),
                                     .day = day_named(text(row, "on")),
                                     .channel = tl_json_has_str(row, "channel", "email")    ? EMAIL
                                                : tl_json_has_str(row, "channel", "letter") ? LETTER
                                                                                            : TEXT,
                                     .goes = tl_json_has_str(row, "state", "planned")};

        trace("the Outbox has %s", fields(row, "on number step channel total_minor state waits"));
        if (found.channel == EMAIL && opened++ < SHOWN_EACH_WEEK) {
            const struct tl_json *shown = tally_exits(ANY_EXIT, "outbox show %s", text(row, "id"));

            found.wording = has_words(shown) ? wording_in(shown) : 0;
        }
        if (found.person != 0)
            note_announcement(found);
    }
}

bool owner_approves(const char *message, const char *step)
{
    const struct tl_json *shown = command("outbox show %s", message);
    const bool is_email = has_words(shown);

    if (last_exit_code() != 0 ||
        (step != NULL && !(is_email && tl_json_has_str(shown, "step", step))))
        return false;
    (void)command("outbox approve %s --seen %s", text(shown, "id"), text(shown, "version"));
    if (last_exit_code() != 0)
        return false;
    if (is_email)
        note_approval(person_in(shown), wording_in(shown));
    return true;
}

static void reword_reminders(void)
{
    trace("the owner rewords the reminders");
    EACH (path, files("wording/en/*reminder*.txt"))
        if (strstr(text(path, ""), "text_") == NULL)
            write_file(text(path, ""), format("%s\nKindly.\n", read_file(text(path, ""))));
    world->person[0].last_event = world->now;
}

/* On every other Wednesday, the owner then changes the words of what was just approved. */
void owner_works_outbox(void)
{
    if (!world->setup.approves || has_condition(IN_DOUBT))
        return;
    EACH (row, listing("outbox"))
        if (tl_json_has_str(row, "state", "approval") || tl_json_has_str(row, "state", "changed")) {
            trace("the owner is asked for %s",
                  fields(row, "on number step total_minor state waits"));
            if (!owner_approves(text(row, "id"), NULL))
                breach(REFUSED, person_in(row), "a message cannot be approved: %.150s", output());
            world->person[person_in(row)].last_news = world->now;
        }
    if (this_day() % 14 == 9 && this_day() < world->setup.days)
        reword_reminders();
}
