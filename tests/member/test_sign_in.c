/* Which numbers open a portal link, for a debtor without a birth date or a ZIP code. */
#include "sending.h"

#include "tl/debtor.h"

/* 1041 and 1042 are late, 1043 is not due for months, and 2001 is another's. */
static void start(const char *debt_class)
{
    sending_start(NULL);
    settings("portal: https://pay.example.com", NULL);
    tally("reconcile %s --yes --class %s --as-of %s",
          write_file("list.csv",
                     "Invoice,Customer No,Customer,Email,Invoice Date,Due Date,Balance\n"
                     "1041,K-700,Ann Fern,ann@example.com,2070-04-20,2070-05-24,10.00\n"
                     "1042,K-700,Ann Fern,ann@example.com,2070-04-20,2070-05-25,20.00\n"
                     "1043,K-700,Ann Fern,ann@example.com,2070-04-20,2070-09-25,30.00\n"
                     "2001,K-800,Bo Moss,bo@example.com,2070-04-20,2070-05-25,40.00\n"),
          debt_class, today());
}

static const char *accepted(const char *secret)
{
    static const char *const facts[] = {"1041", "#1042", "1043",     "k700", "2001",
                                        "1041", "K-800", "Ann Fern", "-"};
    const char *all = "";

    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
        char session[TL_DEBTOR_SESSION];
        struct tl_why why = {0};
        const enum tl_status status = tl_debtor_sign_in(
            member_workspace(), &(struct tl_debtor_answer){.secret = secret, .fact = facts[i]},
            session, &why);

        if (status == TL_OK)
            append(all, "%s ", facts[i]);
        else
            assert_int_equal(status, TL_ERR_DENIED);
    }
    return all;
}

static void a_business_gives_any_open_invoice_or_its_customer_number(void **state)
{
    const char *words;

    (void)state;
    start("commercial");
    words = text(find(pass(0, ""), "to", "ann"), "text");
    has(words, "/l/");
    same(accepted(format("%.16s", strstr(words, "/l/") + strlen("/l/"))),
         "1041 #1042 1043 k700 1041 ");
}

static void a_consumer_gives_only_the_debt_of_the_link(void **state)
{
    struct tl_debtor_link link = {.way = TL_WAY_EMAIL};
    char secret[TL_DEBTOR_SECRET_TEXT];
    struct tl_why why = {0};

    (void)state;
    start("consumer");
    assert_true(tl_unhex(link.case_id.b, TL_ID_BYTES, text(tally("case show 1041"), "case")));
    assert_int_equal(tl_debtor_link_new(member_workspace(), &link, secret, &why), TL_OK);
    same(accepted(secret), "1041 1041 ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_business_gives_any_open_invoice_or_its_customer_number),
        MEMBER_TEST(a_consumer_gives_only_the_debt_of_the_link)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
