/* People who call the phone line: they confirm who they are, listen, and speak. */
#include "actors.h"

#include "phone_call.h"

#include <stdlib.h>

#define ACCOUNT_LEAD "ending in "
#define PROMISE_LEAD "You promise to pay "

static void confirm(struct phone_call *call, int debt)
{
    const struct debt *d = &world->debt[debt];
    const char *born = birth_date(d->person);

    phone_speak(call, "What is my balance?");
    phone_press(call,
                world->setup.consumers ? format("%.2s%.2s%.4s", born + 5, born + 8, born) : "");
    if (phone_heard(call, "ZIP code"))
        phone_press(call, zip_of(d->known.state));
    if (phone_heard(call, "customer number"))
        phone_press(call, debt_number(debt) + strlen("INV-"));
}

/* The line spells the last four characters of each number. */
static struct message read_accounts(const struct phone_call *call, int caller)
{
    struct message m = {
        .channel = CALL, .kind = REMINDER, .moment = world->now, .phone_owner = caller};

    for (const char *at = call->heard; (at = strstr(at, ACCOUNT_LEAD)) != NULL;) {
        at += strlen(ACCOUNT_LEAD);
        m.debt[m.debts] = debt_named(format("INV-%c%c%c%c", at[0], at[2], at[4], at[6]));
        m.debts += m.debt[m.debts] != 0;
    }
    m.asked_debts = m.debts;
    return m;
}

/* False: the line does not know the caller, or cannot serve anybody now. */
static bool call_in(struct phone_call *call, struct message *told, int debt)
{
    const int caller = world->debt[debt].person;

    *call = phone_dial(phone_of(caller), ++actors->references);
    confirm(call, debt);
    trace("the line says: %s", call->heard);
    if (!phone_heard(call, "To hear that again"))
        return false;
    *told = read_accounts(call, caller);
    for (int i = 0; i < told->debts; i++)
        judge_page_row(caller, (struct page_row){.debt = told->debt[i],
                                                 .asks_payment = phone_heard(call, "you will pay"),
                                                 .link_debt = told->debt[0]});
    return true;
}

/* Such as "12 dollars and 5 cents". */
static int spoken_amount(const char *words)
{
    const char *cents = strstr(words, " and ");

    return (int)(100 * strtol(words, NULL, 10) + (cents != NULL && cents < strstr(words, " by ")
                                                      ? strtol(cents + 5, NULL, 10)
                                                      : 0));
}

bool caller_promises(int debt, int day)
{
    struct phone_call call;
    struct message told;

    if (!call_in(&call, &told, debt))
        return false;
    phone_speak(&call, "I want to make a promise to pay.");
    if (!phone_heard(&call, "the month and the day"))
        return true;
    phone_speak(&call, format("%.2s/%.2s", date_text(day) + 5, date_text(day) + 8));
    trace("the line says: %s", call.heard);
    if (!phone_heard(&call, PROMISE_LEAD))
        return true;
    told.minor = spoken_amount(strstr(call.heard, PROMISE_LEAD) + strlen(PROMISE_LEAD));
    judge_promise(&told);
    phone_speak(&call, "Yes, that's right.");
    if (phone_heard(&call, "We recorded your promise"))
        judge_automatic_act(told.phone_owner, "the phone line records a promise");
    return true;
}

int caller_says(int debt, const char *words)
{
    struct phone_call call;
    struct message told;

    if (!call_in(&call, &told, debt) || told.debts == 0)
        return 0;
    phone_speak(&call, words);
    trace("the line says: %s", call.heard);
    judge_last_words(told.phone_owner, phone_heard(&call, "pay"));
    return told.debt[0];
}
