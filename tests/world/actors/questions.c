/* The bookkeeper answers the questions about the books, and the owner reads what is in doubt. */
#include "actors.h"

#include <stdlib.h>

#define PATIENCE_DAYS 14

static int person_asked_about(const struct tl_json *question)
{
    return person_with_number(tl_json_get_str(question, "customer"));
}

/* ---- answers ---- */

static bool is_listed(int booked)
{
    return booked != 0 &&
           (world->setup.route != ROUTE_LISTS || day_at(booked) <= world->list_day + 1);
}

/* Whether the last list had all payments of that day, or all returns and refunds. */
static bool books_have(int person, int day, bool went_back)
{
    bool found = false;

    EACH_TRANSACTION (t) {
        const bool returned = t->returned.since != 0 && day_at(t->returned.since) == day;

        if (head_of(t->person) != head_of(person) || t->kind == CREDIT_MEMO ||
            !((went_back && returned) || (t->day == day && (t->kind == REFUND) == went_back)))
            continue;
        if (!is_listed(went_back && returned ? t->return_booked : t->booked))
            return false;
        found = true;
    }
    return found;
}

/* The invoice had a check after its write-off, or a card payment or debit that was entered by hand.
 */
static bool has_payment(int debt, int day, bool by_hand)
{
    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        if (t->debt == debt && abs(t->day - day) <= 1 && t->booked != 0 &&
            (by_hand ? (t->kind == CARD || t->kind == DEBIT) && t->mark[0] == '\0'
                     : t->kind == CHECK))
            return true;
    return false;
}

/* This bookkeeper credits all that an agency has collected, and leaves recoveries unapplied. */
static bool true_answer(const struct tl_json *question)
{
    const char *kind = text(question, "kind");

    if (strcmp(kind, "recovery") == 0 || strcmp(kind, "copy") == 0)
        return has_payment(debt_named(text(question, "number")), day_named(text(question, "date")),
                           strcmp(kind, "copy") == 0);
    if (strcmp(kind, "payment") != 0 && strcmp(kind, "return") != 0)
        return strcmp(kind, "income") != 0;
    return books_have(person_asked_about(question), day_named(text(question, "date")),
                      strcmp(kind, "return") == 0);
}

static void answer(const struct tl_json *question)
{
    const int person = person_asked_about(question);
    const char *line = format("answer %s %s --kind %s", text(question, "case"),
                              true_answer(question) ? "yes" : "no", text(question, "kind"));

    trace("staff are asked: %s", fields(question, "number kind amount_minor date books_minor"));
    judge_books_question(person,
                         tl_json_get_bool(question, "habit") ? text(question, "kind") : NULL);
    (void)command("%s", line);
    if (last_exit_code() != 0)
        breach(REFUSED, person, "a true answer is refused: %s", said());
    world->person[person].last_news = world->person[person].last_money = world->now;
}

/* No doubt holds a debt for long without a row on Today. */
static void look_for_long_waits(void)
{
    EACH (hold, where(listing("automation --each"), "cause", "books_doubt")) {
        const struct tl_json *tasks;

        if (number(hold, "days") < PATIENCE_DAYS)
            continue;
        tasks = listing("work tasks");
        if (count(where(tasks, "case", text(hold, "case"))) == 0 &&
            count(where(tasks, "what", "more_books_questions")) == 0)
            breach(SILENT_WAIT, 0, "a doubt has held a debt for %s days", text(hold, "days"));
    }
}

/* One answer can end other questions, so they look again after each. */
void questions_answer(void)
{
    struct tl_json *seen = kept(tl_json_object());
    bool answered = has_condition(IS(BOOKS));

    if (answered)
        look_for_long_waits();
    while (answered) {
        answered = false;
        EACH (question, listing("questions")) {
            const char *key = fields(question, "case kind");

            if (answered || tl_json_get(seen, key) != NULL ||
                this_day() < day_named(text(question, "since_on")) + world->setup.delay)
                continue;
            tl_json_set_bool(seen, key, true);
            answer(question);
            answered = true;
        }
    }
}

/* ---- bounds ---- */

static void read_bounds(int person)
{
    EACH (row, tl_json_get(command("customer show %s", customer_number(person)), "balances")) {
        const int64_t balance = number(row, "net_minor");

        judge_bounds(person, (int)tl_json_get_int_or(row, "least_minor", balance),
                     (int)tl_json_get_int_or(row, "most_minor", balance));
    }
}

void questions_read_bounds(void)
{
    bool asked[PEOPLE_MAX + 1] = {false};

    if (!has_condition(IS(BOOKS)) || has_condition(OFFLINE))
        return;
    EACH (question, listing("questions"))
        asked[head_of(person_asked_about(question))] = true;
    EACH_PERSON (p)
        if (!world->person[p].retired && (asked[head_of(p)] || has_open_window(p)))
            read_bounds(p);
}
