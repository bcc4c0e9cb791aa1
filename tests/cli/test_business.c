/* What a business's reply says, and whether it needs a person. */
#include "intents/business.h"

#include "tl/entry.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static const struct tl_open_debt debts[] = {{"INV-7101", 45000, false, true},
                                            {"INV-7102", 8825, false, true},
                                            {"INV-7103", 210000, false, true}};
static struct tl_recognizer *recognizer;
static struct tl_business_tables *tables;
static int32_t today; /* a Wednesday */

static struct tl_business_reply read_reply(const char *text)
{
    const struct tl_intents intents = tl_intents_read(recognizer, NULL, text);
    const struct tl_ruling ruling =
        tl_ruling_of(&(struct tl_ruling_request){.recognizer = recognizer,
                                                 .intents = &intents,
                                                 .text = text,
                                                 .business = true,
                                                 .debts = {debts, COUNT(debts)}});
    struct tl_business_reply reply;

    tl_business_read(&reply, &(struct tl_business_request){.tables = tables,
                                                           .recognizer = recognizer,
                                                           .intents = &intents,
                                                           .ruling = &ruling,
                                                           .text = text,
                                                           .debts = {debts, COUNT(debts)},
                                                           .today = today});
    return reply;
}

/* The topics, then for each invoice: c for a copy, p for paid, the promised day of the month or ?,
 * or a dash.  Then any address. */
static const char *summary_of(const struct tl_business_reply *reply)
{
    static char text[600];
    size_t len = strlen(tl_business_topics_words(text, reply->topics));

    for (size_t i = 0; i < COUNT(debts); i++) {
        if (reply->promised.has[i] && reply->promised_on[i] != TL_DATE_NONE)
            len += (size_t)snprintf(text + len, sizeof text - len, " %d",
                                    (int)tl_date_to_civil(reply->promised_on[i]).day);
        else
            len += (size_t)snprintf(text + len, sizeof text - len, " %c",
                                    reply->promised.has[i] ? '?'
                                    : reply->paid.has[i]   ? 'p'
                                    : reply->copies.has[i] ? 'c'
                                                           : '-');
    }
    if (reply->address[0] != '\0')
        (void)snprintf(text + len, sizeof text - len, " %s", reply->address);
    return text;
}

static void routine_replies_have_their_invoices_and_days(void **state)
{
    static const char *const rows[][2] = {
        {"We will pay all three on the 29th.", "promise 29 29 29"},
        {"7101 and 7102 are in Friday's check run, 7103 on the 24th.", "promise 12 12 24"},
        {"7102 was paid Monday. The others will go out May 19.", "paid;promise 19 p 19"},
        {"ACH for $538.25 is scheduled for 5/16.", "promise 16 16 -"},
        {"7103 is approved and will be paid tomorrow.", "promise - - 11"},
        {"You will be paid shortly.", "promise ? ? ?"},
        {"El pago está programado para el 16 de mayo.", "promise 16 16 16"},
        {"Check 4410 for $2,100.00 was mailed 5/8.", "paid - - p"},
        {"I cannot find 7102. Please resend.", "copy - c -"},
        {"Could we get a statement and your W-9?", "statement;w9 - - -"},
        {"We need a W-9 before we can issue payment.", "promise;w9 - - -"},
        {"I have left the company. Write to ap@elm.example.", "new_contact - - - ap@elm.example"},
        {"I am out of the office until May 22. For urgent matters, email lee@elm.example.",
         "out_of_office - - -"},
        {"I have forwarded this to accounting.", "checking - - -"},
        {"Jo signs on the 16th. The check goes out that day.", "promise 16 16 16"},
        {"Paid 7103 already. The other two on Friday.", "paid;promise 12 12 p"},
        {"We will pay the three invoices.", "promise ? ? ?"},
        {"We did not receive these. Please resend.", "copy c c c"},
        {"Please send your W-9 along with the invoices.", "copy;w9 c c c"},
        {"We don't have these invoices on file. Please email them to me.", "copy c c c"},
        {"We squared up on Monday.", "paid p p p"},
        {"Everything gets paid Monday.", "promise 15 15 15"},
        {"7102's been paid.", "paid - p -"},
        {"We wired the money for three invoices yesterday.", "paid p p p"},
        {"Receipt enclosed for $88.25, paid this morning.", "paid - p -"},
        {"7101 is open, will pay May 18. 7103 is open, will pay May 25.", "promise 18 - 25"},
        {"Paid 7101 yesterday, the other two on May 23.", "paid;promise p 23 23"},
        {"The board meets on May 16 and checks are mailed May 17.", "promise 17 17 17"},
        {"I will stop by the bank Friday and get you paid.", "promise 12 12 12"},
        {"Your courier picked up the check on Monday.", "paid p p p"},
        {"El viernes queda pagado todo.", "promise 12 12 12"},
        {"Envíenme las facturas y el estado de cuenta.", "copy;statement c c c"},
        {"The link to the $450 invoice is old. Please attach it.", "copy c - -"},
        {"Please write to Lee Park, lee@elm.example.", "new_contact - - - lee@elm.example"},
        {"Use ap@elm.example instead of jo@elm.example.", "new_contact - - - ap@elm.example"},
        {"We will pay on May 19.\n\nView ticket AP-12 | Turn off these notifications",
         "promise 19 19 19"},
        {"Gone till the 22nd!", "out_of_office - - -"},
        {"I am out of the office for a family reunion. Please call Lee.", "out_of_office - - -"},
        {"I was on vacation. We will pay on May 19.", "promise 19 19 19"},
        {"Our treasurer only signs on alternate weeks. We will pay on May 19.", "promise 19 19 19"},
        {"When is 7102 due?", "due_date - - -"},
        {"Got it, thanks!\n\nLee Park\nElm Bakery\nOpen daily, come and see us", "thanks - - -"}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        const struct tl_business_reply reply = read_reply(rows[i][0]);

        if (!reply.plain || strcmp(summary_of(&reply), rows[i][1]) != 0)
            fail_msg("\"%s\": %s, %s", rows[i][0], reply.plain ? "plain" : "not plain",
                     summary_of(&reply));
    }
}

/* Each also stands before and after routine words. */
static void whatever_may_be_more_needs_a_person(void **state)
{
    static const char *const more[] = {"Our statement is attached.",
                                       "I see a strange payment on our account.",
                                       "Are charges that I did not make on this statement?",
                                       "Please get with Bill.",
                                       "Check with Dana first.",
                                       "The council is scheduled for a hearing on Friday.",
                                       "Our program has no grammar check.",
                                       "Would you like a copy?",
                                       "We will pay all but 7101 on Friday.",
                                       "We paid everything other than 7102.",
                                       "We paid the correct amount.",
                                       "Please contact trustee@elm.example.",
                                       "We will be closed until further notice.",
                                       "Please send him a copy.",
                                       "I will bring it up with the owner.",
                                       "Please send your background statement.",
                                       "We have copies of the invoices.",
                                       "I will email the invoice to you today.",
                                       "Payment can be made from our other account.",
                                       "Let me see if you sent them already.",
                                       "The price on 7102 is not what we agreed.",
                                       "7102 was for the shop next door.",
                                       "We only got six of the eight.",
                                       "Please take me off these reminders.",
                                       "We filed for Chapter 11 last week.",
                                       "Our lawyer will be in touch.",
                                       "Can we split this over three months?",
                                       "What was 7101 for?",
                                       "We can send $500 on Monday.",
                                       "We will pay 7101 if the loan comes through.",
                                       "We paid 7101 through 7103.",
                                       "We will pay the first two next week.",
                                       "We will not pay 7103.",
                                       "I do not remember buying anything from you.",
                                       "The company has folded.",
                                       "The business has entered examinership.",
                                       "Your daily emails are getting old.",
                                       "That seems like a lot for one afternoon.",
                                       "We need to talk about 7101.",
                                       "Now let us be.",
                                       "Get me your manager.",
                                       "The barn burned down Sunday.",
                                       "We paid Morgan last week.",
                                       "We wired it to the account overseas.",
                                       "We sent the check to our broker on Monday.",
                                       "We will pay on Friday for what arrived.",
                                       "We will pay on Friday, but the paint is peeling.",
                                       "We will pay invoice 6950 on Friday."};
    static const char *const around[] = {"%s", "We will pay on Friday. %s", "%s Send a statement."};

    (void)state;
    for (size_t i = 0; i < COUNT(more) * COUNT(around); i++) {
        const char *form = around[i % COUNT(around)];
        const size_t before = (size_t)(strstr(form, "%s") - form);
        char text[200];

        (void)snprintf(text, sizeof text, "%.*s%s%s", (int)before, form, more[i / COUNT(around)],
                       form + before + 2);
        if (read_reply(text).plain)
            fail_msg("routine: %s", text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(routine_replies_have_their_invoices_and_days),
        cmocka_unit_test(whatever_may_be_more_needs_a_person)};
    int failed;

    today = tl_date_from_civil((struct tl_civil){2028, 5, 10});
    recognizer = tl_recognizer_new();
    tables = tl_business_tables_new();
    failed = cmocka_run_group_tests(tests, NULL, NULL);
    tl_business_tables_free(tables);
    tl_recognizer_free(recognizer);
    return failed;
}
