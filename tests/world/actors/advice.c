/* What says whom a receipt is from: the bank's lockbox files, and payers' X12 820 files.  Also the
 * clerk who answers deductions. */
#include "actors.h"

#define LOCKBOX       "0022222"
#define ANSWERED_DAYS 12 /* long enough for a reminder to fall due */

static const char *digits_of(int day)
{
    const char *date = date_text(day);

    return format("%.4s%.2s%.2s", date, date + 5, date + 8);
}

/* Files load in the order of their names, so on odd days advice comes before its statement. */
static FILE *open_advice(int day, const char *name)
{
    FILE *file = fopen(
        write_file(format(MEMBER "/in/bank/%s-%s", day % 2 != 0 ? "advice" : "remit", name), ""),
        "w");

    assert_non_null(file);
    return file;
}

static bool is_check_of(const struct transaction *t, int day)
{
    return t->kind == CHECK && t->day == day;
}

int lockbox_total(int day)
{
    int minor = 0;

    EACH_TRANSACTION (t)
        minor += is_check_of(t, day) && is_in_lockbox(t) ? t->minor : 0;
    return minor;
}

bool is_in_lockbox(const struct transaction *t)
{
    return world->setup.lockbox && t->kind == CHECK && !t->advised;
}

/* The bank keys the name on each check, and the invoice if the stub has one. */
static void drop_lockbox(int day)
{
    const char *date = digits_of(day) + 2;
    FILE *file = open_advice(day, format("%s.bai", date));
    int checks = 0;

    (void)fprintf(file, "100ACME      0099999991%s1800\n5000000" LOCKBOX "%sACME      0099999991\n",
                  date, date);
    EACH_TRANSACTION (t) {
        if (!is_check_of(t, day) || !is_in_lockbox(t))
            continue;
        (void)fprintf(file, "6001%03d%010d055002707%010d%010d%s%.2s%.30s\n", ++checks, t->minor,
                      t->person, check_number(t), date + 2, date, name_of(t->person));
        (void)fprintf(file, "4001%03d6019CHECK %d %s\n", checks, check_number(t),
                      t->memo == MEMO_INVOICE && t->stub != 0 ? debt_number(t->stub) : "");
    }
    (void)fprintf(file, "7001000" LOCKBOX "%s%03d%010d\n8000000" LOCKBOX "%s%04d%010d\n9%06d\n",
                  date, checks, lockbox_total(day), date, checks, lockbox_total(day),
                  5 + 2 * checks);
    assert_int_equal(fclose(file), 0);
}

static void drop_820(const struct transaction *t)
{
    FILE *file = open_advice(t->day, format("%d.820", check_number(t)));

    (void)fprintf(file,
                  "ISA*00* *00* *ZZ*PAYER*ZZ*ACME*700101*0900*U*00401*000000001*0*P*>~\n"
                  "GS*RA*PAYER*ACME*20700101*0900*1*X*004010~\nST*820*0001~\n"
                  "BPR*I*%s*C*CHK************%s~\nTRN*1*%d~\nN1*PR*%s~\nRMR*IV*%s**%s*%s~\n"
                  "SE*6*0001~\nGE*1*1~\nIEA*1*000000001~\n",
                  money_text(t->minor), digits_of(t->day), check_number(t), name_of(t->person),
                  debt_number(t->debt), money_text(t->minor),
                  money_text(t->minor + t->deducted_minor));
    assert_int_equal(fclose(file), 0);
}

void advice_deliver(int from_day, int to_day)
{
    for (int day = from_day; day <= to_day; day++) {
        if (lockbox_total(day) > 0)
            drop_lockbox(day);
        EACH_TRANSACTION (t)
            if (is_check_of(t, day) && t->advised)
                drop_820(t);
    }
}

/* ---- deductions ---- */

/* Books would have the credit memo themselves. */
static void answer_deduction(int debt, int minor)
{
    const bool credits = !has_condition(IS(BOOKS)) && debt % 2 == 0 &&
                         minor <= owed_on(debt, TRULY) && !has_condition(IS(BACKED_UP));
    struct transaction *t;

    (void)command("deduction answer %s %s", debt_number(debt), credits ? "credit" : "collect");
    if (last_exit_code() != 0) {
        breach(REFUSED, world->debt[debt].person, "a deduction cannot be answered: %s", said());
    } else if (credits) {
        t = add_transaction(CREDIT_MEMO, world->debt[debt].person, debt, minor);
        t->booked = world->now;
        tell_money(t, &t->made);
    }
}

void advice_answer_deductions(void)
{
    EACH (row, listing("deduction list")) {
        const int debt = debt_named(text(row, "number"));
        bool waits = false;

        EACH_TRANSACTION_OF (t, world->debt[debt].person)
            waits = waits || (t->debt == debt && t->deducted_minor > 0 &&
                              this_day() < t->day + ANSWERED_DAYS);
        if (waits)
            continue;
        world->debt[debt].deduction_answered = world->now;
        world->person[world->debt[debt].person].last_news = world->now;
        answer_deduction(debt, (int)number(row, "amount_minor"));
    }
}
