/* Writes and loads a list of open items. */
#include "listing.h"

#include "receivables.h"

#include "tl/debtor.h"

#define HEAD                                                                                       \
    "Type,Number,Customer,Email,Date,Due Date,Open Balance,Currency,Street,City,State,ZIP\n"

void books_list(const char *rows, const char *options)
{
    const char *csv = HEAD;

    EACH (row, table(rows, "number customer open day currency")) {
        const char kind = text(row, "number")[0];
        const bool invoice = kind != 'P' && kind != 'M';
        const int day = (int)number(row, "day");

        append(csv, "%s,%s,%s,%c@example.com,%s,%s,%s,%s,1 Elm St,Dayton,OH,45402\n",
               invoice       ? "Invoice"
               : kind == 'P' ? "Payment"
                             : "Credit Memo",
               text(row, "number"), text(row, "customer"), text(row, "customer")[0],
               days_after(FIRST_DAY, invoice ? day - 30 : day),
               invoice ? days_after(FIRST_DAY, day) : "", text(row, "open"),
               tl_json_get(row, "currency") != NULL ? text(row, "currency") : "USD");
    }
    reconcile_file(0, csv, 0, format("--yes --allow-closing --allow-protected %s", options));
}

const char *flat(const struct tl_json *email)
{
    const char *words = replace(text(email, "text"), "\n", " ");

    while (strstr(words, "  ") != NULL)
        words = replace(words, "  ", " ");
    return words;
}

const struct tl_json *debtor_sees(const char *number)
{
    struct tl_debtor_visitor who = {.debts = 1};
    struct tl_why why = {0};
    struct tl_json *debts;

    assert_true(
        tl_unhex(who.debt[0].b, TL_ID_BYTES, text(find(tally("query"), "number", number), "id")));
    assert_int_equal(tl_debtor_debts(member_workspace(), &who, &debts, &why), TL_OK);
    return only(kept(debts));
}

const char *credit_of(const char *customer)
{
    return text(only(at(tally("customer show %s", customer), "credits")), "number");
}
