/* Writes lists and bank downloads, loads them, and reads balances. */
#include "receivables.h"

void creditor_start(const char *policy)
{
    member_start((struct member_plan){.policy = policy, .first_day = "2000-01-01"});
}

static const char *with_cents(const struct tl_json *row)
{
    const char *amount = text(row, "amount");

    return strchr(amount, '.') != NULL ? amount : format("%s.00", amount);
}

/* ---- lists ---- */

const char *invoices_due(const char *rows, const char *customer, const char *due)
{
    const char *lines = "";

    EACH (row, table(rows, "number amount"))
        append(lines, "%s,%s,%s,2020-01-15,%s,%s\n",
               with_cents(row)[0] == '-' ? "Credit Memo" : "Invoice", text(row, "number"), customer,
               due, with_cents(row));
    return lines;
}

const char *invoices(const char *rows, const char *customer)
{
    return invoices_due(rows, customer, "2020-02-15");
}

static void check_bridge(const struct tl_json *bridge)
{
    EACH (step, bridge) {
        const struct tl_json *steps = where(bridge, "currency", text(step, "currency"));
        const int64_t end = number(last_of(steps), "amount_minor");

        same_number(sum(steps, "amount_minor") - end, end);
    }
}

const struct tl_json *reconcile_file(int code, const char *csv, int days_ago, const char *options)
{
    const struct tl_json *result = tally_exits(code, "reconcile %s --as-of %s %s",
                                               write_file("list.csv", csv), ago(days_ago), options);

    if (tl_json_get(result, "bridge") != NULL)
        check_bridge(at(result, "bridge"));
    return result;
}

const struct tl_json *reconcile(int code, const char *lines, int days_ago, const char *options)
{
    return reconcile_file(code, format(LIST_HEAD "%s", lines), days_ago, options);
}

const char *changes(const struct tl_json *result)
{
    return sorted(at(result, "changes"), "number change");
}

const struct tl_json *listed(const char *rows, int days_ago, const char *options)
{
    const struct tl_json *names =
        table("C1 Alder Cafe LLC; C2 Birch Tools Inc; C3 Cedar Dental; C4 Müller & Söhne GmbH",
              "customer name");
    const char *csv =
        "Number,Customer No,Customer,Street,City,State,ZIP,Date,Due Date,Open Balance\n";

    EACH (row, table(rows, "number customer amount")) {
        const char *customer = text(row, "customer");
        const char *name = list(where(names, "customer", customer), "name");

        append(csv, "%s,%s,%s,%s Elm St,Austin,TX,78701,%s,%s,%s\n", text(row, "number"), customer,
               name[0] != '\0' ? name : format("Shop %s", customer), customer + 1, ago(120),
               ago(90), with_cents(row));
    }
    return reconcile_file(0, csv, days_ago, options);
}

/* ---- the bank ---- */

static const struct tl_json *load(const char *path)
{
    const struct tl_json *result = tally("bank %s", path);

    EACH (total, at(result, "totals"))
        same_number(number(total, "posted_minor") + number(total, "waiting_minor") +
                        number(total, "set_aside_minor") + number(total, "known_minor") +
                        number(total, "held_minor"),
                    number(total, "credits_minor"));
    return result;
}

const struct tl_json *bank_file(const char *content)
{
    return load(write_file("bank.txt", content));
}

const struct tl_json *bank(const char *rows)
{
    const char *csv = "Date,Description,Amount\n";

    EACH (row, table(rows, "days amount text"))
        append(csv, "%s,\"%s\",%s\n", ago((int)number(row, "days")), text(row, "text"),
               with_cents(row));
    return load(write_file("bank.csv", csv));
}

const struct tl_json *inbox(void)
{
    return tally("bank inbox");
}

const char *waiting_entry(const char *bank_text)
{
    return text(find(inbox(), "text", bank_text), "entry");
}

const char *short_day(const char *day)
{
    return format("%.2s%.2s%.2s", day + 2, day + 5, day + 8);
}

const char *bai2(int modifier, const char *reference)
{
    const char *day = short_day(ago(50));

    return format("01,BANK,ACME,%s,0600,1,,,2/\n02,ACME,BANK,1,%s,,USD,%d/\n03,12345678,USD/\n"
                  "16,165,10000,Z,%s,,CEDAR DENTAL INV-1010\n"
                  "49,10000,3/\n98,10000,1,5/\n99,10000,1,7/\n",
                  day, day, modifier, reference);
}

/* ---- the ledger ---- */

const struct tl_json *case_of(const char *name)
{
    return tally("case show %s", name);
}

int64_t net_of(const struct tl_json *found)
{
    return number(found, "principal_minor") + number(found, "interest_minor") +
           number(found, "fee_minor") + number(found, "cost_minor") + number(found, "tax_minor") -
           number(found, "unapplied_minor") - number(found, "credit_minor");
}

int64_t net(const char *name)
{
    return net_of(case_of(name));
}

const char *dollars(int64_t minor)
{
    const char *whole = format("%s%" PRId64, minor < 0 ? "-" : "", imaxabs(minor) / 100);

    return minor % 100 == 0 ? whole : format("%s.%02d", whole, (int)(imaxabs(minor) % 100));
}

const struct tl_json *balance_rows(void)
{
    const char *rows = "";

    EACH (found, tally("query"))
        if (net_of(found) != 0)
            append(rows, "%s %s; ", text(found, "number"), dollars(net_of(found)));
    return table(rows, "number amount");
}

const char *balances(void)
{
    return sorted(balance_rows(), "number amount");
}

int64_t collected(void)
{
    return sum(tally("query"), "paid_minor");
}

int64_t leaves(void)
{
    return number(tally("status"), "log_size");
}
