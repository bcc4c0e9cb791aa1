/* Opens debts with plans, moves through the calendar, and checks each day's debits. */
#include "debiting.h"

#define UNCLOSED_DAYS_MAX 13

static const char *open_day;
static const struct tl_json *last_run;

const char *debit_policy(void)
{
    const char *law = strstr(read_file(TL_TEST_EXAMPLES "/policies/us-consumer.yaml"), "\nlaw:\n");

    assert_non_null(law);
    return format("policy: plain\nversion: 1\ntitle: plain\nrules:\n"
                  "  - {id: erase, citation: test, stages: [cancelled, paid], when: asked, do: "
                  "permit_erasure}\n"
                  "law:\n  - {rules: [JU-01], area: DE, from: 1993-01-01, reviewed: test}\n%s",
                  law + strlen("\nlaw:\n"));
}

void debiting_start(const char *roles)
{
    member_start(
        (struct member_plan){.policy = debit_policy(), .roles = roles, .first_day = "2070-05-01"});
    open_day = FIRST_DAY;
    go(FIRST_DAY, 12);
    tally("debit setup ach " ACH);
}

static void close_before(const char *day)
{
    go(day, 12);
    open_day = day;
    tally("day close --until %s", ago(1));
}

void on(const char *day)
{
    const char *date = format("2070-%s", day);

    while (strcmp(date, days_after(open_day, UNCLOSED_DAYS_MAX)) > 0)
        close_before(days_after(open_day, UNCLOSED_DAYS_MAX));
    go(date, 12);
}

void on_closed(const char *day)
{
    on(day);
    if (strcmp(today(), open_day) > 0)
        close_before(today());
}

void debts(const char *rows, struct debt_kind kind)
{
    const char *csv = "number,customer,name,street,city,date,class,place,currency,amount\n";

    EACH (row, table(rows, "number minor name")) {
        const char *name = text(row, "number");
        const bool named = tl_json_get(row, "name") != NULL;
        const char *own = named ? replace(text(row, "name"), " ", "") : format("C%s", name);

        append(csv, "%s,%s,%s,1 Elm St,Waco,2070-05-01,%s,%s,%s\n", name,
               kind.customer != NULL ? kind.customer : own,
               named ? text(row, "name") : format("Payer %s Müller", name),
               kind.debt_class != NULL ? kind.debt_class : "consumer",
               kind.in_euros ? "DE,EUR" : "US-XX,USD", text(row, "minor"));
    }
    write_file(
        "debts.yaml",
        "format: 1\nname: debts\ncase: {column: number}\n"
        "date: {column: date, format: \"%Y-%m-%d\"}\nref: {column: number}\n"
        "event: open\nmoney: minor\ncalendar: none\n"
        "vault: {name: {column: name}, customer_number: {column: customer},\n"
        "        street: {column: street}, city: {column: city}}\n"
        "events:\n  open:\n    - entry: AGREEMENT\n"
        "      body: {debt_class: {column: class}, jurisdiction: {column: place},\n"
        "             currency: {column: currency}, policy: plain, opened_on: {column: date},\n"
        "             due_on: {column: date}, principal_minor: {column: amount}}\n");
    tally("import %s --map debts.yaml", write_file("debts.csv", csv));
}

void plan(const char *name, int installments, const char *first, const char *options)
{
    tally("plan %s --installments %d --first 2070-%s --grace 200 %s", name, installments, first,
          options);
}

void plan_each(const char *rows, int installments, const char *first)
{
    EACH (row, table(rows, "number rest"))
        plan(text(row, "number"), installments, first, "");
}

void authorize(const char *name, const char *options)
{
    const char *account = ROUTING " 7700";

    for (size_t i = 0; i < 4 && name[i] != '\0'; i++)
        append(account, "%03d", name[i]);
    type_in(format("%s\n", account));
    tally("debit authorize %s %s", name, options);
}

const struct tl_json *collect(const char *day, const char *expected)
{
    const char *before = list(files("outbox/debits-*"), "");
    struct tl_json *in_files = kept(tl_json_array());
    struct tl_json *by_number = kept(tl_json_object());

    on(day);
    last_run = tally("bank debit --out outbox");
    EACH (path, files("outbox/debits-*"))
        if (strstr(before, text(path, "")) == NULL)
            read_debit_file(text(path, ""), in_files);
    for (size_t i = 0; i < count(in_files); i++) {
        struct tl_json *debit = tl_json_keep(tl_json_at(in_files, i));
        const char *name = sorted(where(at(last_run, "debits"), "id", text(debit, "id")), "number");

        while (strstr(name, "; ") != NULL)
            name = replace(name, "; ", "+");
        tl_json_set_str(debit, "number", name);
        tl_json_set(by_number, name, debit);
    }
    same(format("%s: %s", day, sorted(in_files, "number minor")),
         format("%s: %s", day, sorted(table(expected, "number minor"), "number minor")));
    return by_number;
}

const char *why_waiting(const char *name)
{
    return list(where(at(last_run, "waiting"), "number", name), "reason");
}

const char *notices(const char *day)
{
    const char *csv;

    on_closed(day);
    csv = tally_prints(0, "work --for letters --csv");
    if (count(csv_rows(csv)) > 0)
        tally("work done %s", write_file("letters.csv", csv));
    return sorted(where(csv_rows(csv), "kind", "debit_notice"), "number asked pay_by");
}

void owed(const char *rows)
{
    const struct tl_json *cases = tally("query");

    EACH (row, table(rows, "number minor"))
        same(format("%s %" PRId64, text(row, "number"),
                    net_of(find(cases, "number", text(row, "number")))),
             fields(row, "number minor"));
}

const char *states(const char *name)
{
    return list(at(tally("debit list %s", name), "debits"), "state code");
}
