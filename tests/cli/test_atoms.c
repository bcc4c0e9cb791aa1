/* Amounts, days and periods are read as people write them. */
#include "base/mem.h"
#include "intents/atoms.h"

#include "tl/entry.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TUESDAY 20879 /* 2027-03-02 */

static void describe(char *out, size_t cap, const struct tl_atom *atom)
{
    static const char *const units[] = {"other", "day", "week", "fortnight", "month"};
    char day[11];

    tl_date_text(day, atom->on);
    if (atom->kind == TL_ATOM_AMOUNT)
        (void)snprintf(out, cap, "%lld.%02lld", (long long)atom->cents / 100,
                       (long long)atom->cents % 100);
    else if (atom->kind == TL_ATOM_SHARE)
        (void)snprintf(out, cap, "%d%%", atom->count * 100 / atom->of);
    else if (atom->kind == TL_ATOM_DAY || atom->kind == TL_ATOM_WINDOW)
        (void)snprintf(out, cap, "%s%s", atom->on == TL_DATE_NONE ? "none" : day + 5,
                       atom->kind == TL_ATOM_WINDOW ? ".." : "");
    else if (atom->kind == TL_ATOM_PERIOD)
        (void)snprintf(out, cap, "/%s", units[atom->unit]);
    else
        (void)snprintf(out, cap, "%d*%s", atom->count,
                       atom->kind == TL_ATOM_SPAN ? units[atom->unit] : "");
}

/* Each case is "text = values"; a '?' follows a value that is unsure. */
static void check(const char *const *cases)
{
    size_t wrong = 0;

    for (; *cases != NULL; cases++) {
        const char *wanted = strrchr(*cases, '=');
        const struct tl_atoms atoms =
            tl_atoms_read(tl_bytes(*cases, (size_t)(wanted - *cases)), TUESDAY);
        char found[200] = "=";

        for (size_t i = 0; i < atoms.count; i++) {
            const size_t len = strlen(found);
            char value[40];

            if (atoms.item[i].kind < TL_ATOM_AMOUNT)
                continue;
            describe(value, sizeof value, &atoms.item[i]);
            (void)snprintf(found + len, sizeof found - len, " %s%s", value,
                           atoms.item[i].unsure ? "?" : "");
        }
        if (strcmp(found, wanted) != 0) {
            print_error("%s, but read as %s\n", *cases, found);
            wrong++;
        }
        tl_mem_free(atoms.item);
    }
    assert_int_equal(wrong, 0);
}

static void amounts(void **state)
{
    (void)state;
    check((const char *const[]){
        "$1,200.50 or 1.200,50 = 1200.50 1200.50", "75$ 40bucks 1.5k = 75.00 40.00 1500.00",
        "a hundred and fifty dollars = 150.00",
        "seventy-five, one fifty, twelve hundred = 75.00 150.00 1200.00", "a grand = 1000.00",
        "ciento setenta y cinco = 175.00", "dos mil quinientos = 2500.00",
        "37 dollars and 50 cents = 37.50", "half, a third, 80% = 50% 33% 80%",
        "1.500 or 50 euros or 50-75 = 1500.00? 50.00? 0.00?",
        "the first one, once I can, mil gracias =",
        "the three invoices, the 2 open ones = 3.00 2.00",
        "INV-5001 #12 at 3pm, 10:30, 518-555-0100, a1@b.co =", NULL});
}

static void days(void **state)
{
    (void)state;
    check((const char *const[]){"the 15th, on the 1st, el 20 = 03-15 04-01 03-20",
                                "March 15, 2027 or Mar. 9th or 12 March = 03-15 03-09 03-12",
                                "the twenty-second of March = 03-22",
                                "el primero de abril, el quince = 04-01 03-15",
                                "3/15 15/3 2027-04-01 3/19/27 = 03-15 03-15 04-01 03-19",
                                "el 10/3 = 03-10",
                                "today, tmrw, pasado mañana = 03-02 03-03 03-04",
                                "mañana por la mañana = 03-03",
                                "this Friday or Monday or next Monday = 03-05 03-08 03-08",
                                "next Friday = 03-12?",
                                "Friday of next week, el lunes que viene = 03-12 03-08",
                                "next week on Wednesday = 03-10",
                                "next Friday the 12th, viernes 19 de marzo = 03-12 03-19",
                                "Friday March 13 = 03-13?",
                                "a week from Friday, in two weeks, en 10 días = 03-12 03-16 03-12",
                                "the end of the month, a fin de mes = 03-31 03-31",
                                "the 5th of next month = 04-05",
                                "the first Friday of April = 04-02",
                                "next week, in April = 03-08.. 04-01..",
                                "February 30 = none?",
                                "I may pay, we'd like the first payment =",
                                "25 March 15 = 25.00 03-15",
                                NULL});
}

static void periods(void **state)
{
    (void)state;
    check((const char *const[]){
        "$75/mo = 75.00 /month", "50 a week, 60 month = 50.00 /week 60.00 /month",
        "every other week, bi-weekly = /fortnight /fortnight",
        "cada 15 días, a la semana, mensuales = /fortnight /week /month",
        "every other Friday = /fortnight 03-05", "the 10th of every month = 03-10 /month",
        "twice a week, each paycheck = /other /other",
        "3 monthly payments of 300 = 3* /month 300.00", "6x150 = 6* 150.00",
        "over six months, a week later = 6*month 1*week", NULL});
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(amounts), cmocka_unit_test(days),
                                       cmocka_unit_test(periods)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
