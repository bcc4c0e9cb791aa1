/* An invoice's PO number, description and PDF, from a list or a command to the reminder. */
#include "sending.h"

#include "tl/invoice_details.h"

#define HEAD "Invoice,Customer,Email,Due Date,Balance,P.O. #,Memo/Description,Terms,Rep\n"

static const struct tl_json *take_list(const char *po_number)
{
    write_file("list.csv",
               format(HEAD "1001,Birch,ap1@example.com,%s,100.00,%s,Shelves | *oak*,Net 30,\n"
                           "1002,Cedar,ap2@example.com,%s,50.00,,,Net 30,\n",
                      ago(8), po_number, ago(8)));
    write_file("customers.csv", "Customer,Phone,Credit Limit\nBirch,518-555-0111,5000.00\n");
    return tally("reconcile list.csv --customers customers.csv --yes --as-of %s", today());
}

static const char *details(const char *name)
{
    return fields(perform(&tl_op_invoice_details, "{'case': '%s', 'purpose': 'test'}", name),
                  "po_number description pdf_bytes");
}

static void a_list_gives_them_and_names_the_other_columns(void **state)
{
    (void)state;
    sending_start(NULL);
    same(fields(take_list("77"), "unused_columns unused_customer_columns"), "Terms Credit Limit");
    same(details("1001"), "77 Shelves | *oak* -");
    same(details("1002"), "- - -");
    has(text(tally("customer statement Birch"), "open_items"), "Shelves");
    same(text(tally("customer statement Birch"), "sender"), "Acme Supply");

    tally("invoice change 1001 --po-number 78");
    same(text(take_list("77"), "people"), "0");
    same(details("1001"), "78 Shelves | *oak* -");
    take_list("79");
    same(details("1001"), "79 Shelves | *oak* -");
}

static const struct tl_json *take_xero_files(const char *debt_class)
{
    sending_start(NULL);
    write_file("list.csv", format("Customer,Due Date,Invoice Number,Invoice Reference,Balance\n"
                                  "Birch,%s,1001,PO 77,100.00\nCedar,%s,1002,Banners,50.00\n",
                                  ago(8), ago(8)));
    write_file("customers.csv",
               "*ContactName,EmailAddress,FirstName,LastName,Person1FirstName,Person1LastName,"
               "Person1Email,Person1IncludeInEmail,Person2Email,Person2IncludeInEmail\n"
               "Birch,ap1@example.com,Ruth,Moss,Gus,Ray,gus@example.com,Yes,jim@example.com,No\n"
               "Cedar,,,,Al,Fox,al@example.com,TRUE,bo@example.com,Yes\n");
    return tally("reconcile list.csv --customers customers.csv --yes --class %s --as-of %s",
                 debt_class, today());
}

static const char *contacts(const char *customer)
{
    return list(at(tally("customer record %s", customer), "contacts"), "name email role");
}

static void xero_files_give_references_and_contacts(void **state)
{
    (void)state;
    same(fields(take_xero_files("commercial"), "unused_columns unused_customer_columns"), "- -");
    same(details("1001"), "- PO 77 -");
    same(contacts("Birch"), "Ruth Moss ap1@example.com to; Gus Ray gus@example.com copy");
    same(contacts("Cedar"), "Al Fox al@example.com to; - bo@example.com copy");
}

static void a_consumer_gets_no_contacts_from_xero(void **state)
{
    (void)state;
    has(text(take_xero_files("consumer"), "unused_customer_columns"), "Person1Email");
    same(details("1001"), "- - -");
    same(contacts("Birch"), "- ap1@example.com to");
}

static void the_reminder_shows_them_and_has_the_newest_pdf(void **state)
{
    const struct tl_json *emails;

    (void)state;
    sending_start(NULL);
    take_list("77");
    tally("invoice change 1001 --pdf %s", write_file("a.pdf", "%PDF-wrong"));
    tally("invoice change 1001 --pdf %s", write_file("a.pdf", "%PDF-1"));
    same(text(tally("invoice change 1001 --pdf a.pdf"), "outcome"), "unchanged");
    same(list(tally("vault list 1001"), "state"), "withdrawn; here");
    has(text(tally_exits(2, "invoice change 1001 --pdf list.csv"), ""), "not a PDF");
    morning(1, 10);
    emails = pass(0, "");
    has(text(find(emails, "to", "ap1"), "text"), "PO 77", "Shelves | *oak*");
    same(text(find(at(find(emails, "to", "ap1"), "files"), "name", "1001.pdf"), "hex"),
         "255044462d31");
    same(list(at(find(emails, "to", "ap2"), "files"), "name"), "statement.pdf");
}

static void a_folder_has_a_dash_for_a_slash(void **state)
{
    const struct tl_json *emails;
    const char *rows = HEAD;

    (void)state;
    sending_start(NULL);
    settings("invoices: pdf", "invoices");
    EACH (row, table("1 2070/001; 2 2070/002; 3 2070-002", "n number"))
        rows = format("%s%s,Firm %s,ap%s@example.com,%s,90.00,,,,\n", rows, text(row, "number"),
                      text(row, "n"), text(row, "n"), ago(8));
    tally("reconcile %s --yes --as-of %s", write_file("list.csv", rows), today());
    write_file(MEMBER "/pdf/2070-001.pdf", "%PDF-1");
    write_file(MEMBER "/pdf/2070-002.pdf", "%PDF-2");
    morning(1, 10);
    emails = pass(0, "");
    same(list(at(find(emails, "to", "ap1"), "files"), "name"), "2070-001.pdf");
    same(list(at(find(emails, "to", "ap2"), "files"), "name"), "statement.pdf");
    same(list(at(find(emails, "to", "ap3"), "files"), "name"), "statement.pdf");
}

static void a_consumer_gets_no_pdf_and_a_list_no_description(void **state)
{
    (void)state;
    sending_start(NULL);
    write_file("list.csv", format(HEAD "1,Ann Able,ap1@example.com,%s,9.00,,Surgery,,\n", ago(8)));
    same(text(tally("reconcile list.csv --yes --class consumer --as-of %s", today()),
              "unused_columns"),
         "Memo/Description");
    tally("invoice change 1 --pdf %s", write_file("a.pdf", "%PDF-1"));
    morning(1, 10);
    EACH (email, pass(ANY_EXIT, ""))
        lacks(text(email, ""), "Surgery", "\"1.pdf");
}

static const struct tl_json *pdf_result(const char *name)
{
    const struct tl_named_pdf file = {name, tl_bytes_str("%PDF-1")};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    const struct tl_json *found;

    assert_int_equal(tl_invoice_pdfs_put(member_workspace(), &file, 1, sink, &why), TL_OK);
    found = kept(tl_json_keep(tl_sink_tree_value(sink)));
    tl_sink_free(sink);
    return found;
}

static const char *match(const char *name)
{
    return list(pdf_result(name), "number");
}

static void a_file_name_leads_to_one_invoice_or_none(void **state)
{
    (void)state;
    sending_start(NULL);
    EACH (row, table("1001; INV-1001; 7; 2070; 2070/001; RE-70/5; 8/1; 8-1", "number"))
        tally("invoice %s 10 --due %s --customer C1", text(row, "number"), today());
    EACH (row, table("1001 1001.pdf; INV-1001 INV-1001.PDF; INV-1001 Birch INV-1001 (1).pdf;"
                     " 1001 Inv_1001_from_Acme_2070.pdf; 1001 2070-06-01 1001.pdf;"
                     " 1001 7-Eleven Invoice1001.pdf; - 1001-2.pdf; - 1001A.pdf; - 21001.pdf;"
                     " 2070/001 2070-001.pdf; 2070/001 Invoice_2070_001.pdf; RE-70/5 RE-70-5.pdf;"
                     " - Invoice 9999 2070.pdf; - Credit memo 1001.pdf; - scan.pdf",
                     "number file"))
        same(format("%s %s", match(text(row, "file")), text(row, "file")),
             fields(row, "number file"));
    has(text(pdf_result("8-1.pdf"), ""), "several invoices");
}

static void a_number_of_32_hex_digits_finds_its_invoice(void **state)
{
    static const char uuid[] = "0123456789abcdef0123456789abcdef";
    const char *id;

    (void)state;
    sending_start(NULL);
    tally("invoice %s 10 --due %s --customer C1 --po-number 5 --description Nails --pdf %s", uuid,
          today(), write_file("a.pdf", "%PDF-1"));
    same(details(uuid), "5 Nails 6");
    tally("pay %s 4", uuid);
    id = text(tally("case show %s", uuid), "case");
    tally("invoice %s 20 --due %s --customer C2", id, today());
    same(text(tally("case show %s", id), "number"), uuid);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_gives_them_and_names_the_other_columns),
        MEMBER_TEST(xero_files_give_references_and_contacts),
        MEMBER_TEST(a_consumer_gets_no_contacts_from_xero),
        MEMBER_TEST(the_reminder_shows_them_and_has_the_newest_pdf),
        MEMBER_TEST(a_folder_has_a_dash_for_a_slash),
        MEMBER_TEST(a_consumer_gets_no_pdf_and_a_list_no_description),
        MEMBER_TEST(a_file_name_leads_to_one_invoice_or_none),
        MEMBER_TEST(a_number_of_32_hex_digits_finds_its_invoice)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
