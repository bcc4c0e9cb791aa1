/* A file that is not UTF-8 is refused until its encoding is named, which is then remembered. */
#include "receivables.h"
#include "rows.h"

#include "workspace/inside.h"

#include "tl/uploads.h"

static const char *list_of(const char *head, const char *number, const char *name)
{
    return write_file("list.csv", format("Number,Customer,Date,Due Date,%s\n%s,%s,%s,%s,100.00\n",
                                         head, number, name, ago(40), ago(10)));
}

static void a_list_remembers_its_encoding_with_its_layout(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    tally_prints(ANY_EXIT, "reconcile %s --dry-run", list_of("Balance", "A-1", "Caf\xe9"));
    has(said(), "line 2 is not UTF-8");
    has(said(), "--encoding");
    tally("reconcile list.csv --as-of %s --yes --encoding Windows-1252", ago(8));
    has(text(tally("reconcile %s --as-of %s --dry-run", list_of("Balance", "A-1", "Caf\xe9"),
                   ago(7)),
             "layout"),
        "encoding = Windows-1252");
    tally("reconcile %s --as-of %s --dry-run", list_of("Balance", "A-1", "Café"), ago(7));
    tally_prints(ANY_EXIT, "reconcile %s --dry-run", list_of("Open Balance", "A-1", "Caf\x8e"));
    has(said(), "line 2 is not UTF-8");
}

static const char *download(const char *head, const char *text)
{
    return write_file("bank.csv", format("Date,%s,Amount\n%s,%s,7.00\n", head, ago(1), text));
}

static void a_bank_file_remembers_its_encoding_with_its_layout(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("A-1 C1 100", 9, "--yes");
    tally_prints(ANY_EXIT, "bank %s", download("Description", "CAF\xc9 ONE"));
    has(said(), "line 2 is not UTF-8");
    tally("bank bank.csv --encoding Windows-1252");
    tally("bank %s", download("Description", "CAF\xc9 TWO"));
    tally("bank %s", download("Description", "CAFÉ THREE"));
    (void)waiting_entry("CAFÉ ONE");
    (void)waiting_entry("CAFÉ TWO");
    (void)waiting_entry("CAFÉ THREE");
    tally_prints(ANY_EXIT, "bank %s", download("Memo", "CAF\x83 FOUR"));
    has(said(), "line 2 is not UTF-8");
}

/* In Windows-1252, the bytes of "É’" are also a letter of UTF-8. */
static void an_encoding_for_this_file_wins_and_a_standing_one_yields(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    tally("reconcile %s --as-of %s --yes --encoding Windows-1252",
          list_of("Balance", "A-1", "REN\xc9\x92S"), ago(8));
    has(tally_prints(0, "customer list"), "RENÉ’S");
    tally_prints(0, "bank %s --encoding Windows-1252", download("Memo", "REN\xc9\x92S ONE"));
    has(said(), "looks like UTF-8");
    (void)waiting_entry("RENÉ’S ONE");

    /* Under the remembered name alone, this could as well be UTF-8 with one damaged letter. */
    tally_prints(ANY_EXIT, "bank %s", download("Memo", "REN\xc9\x92S CAF\xc9"));
    has(said(), "name the encoding of this file", "--encoding");
    tally("bank bank.csv --encoding Windows-1252");
    (void)waiting_entry("RENÉ’S CAFÉ");

    assert_int_equal(setenv("TALLY_ENCODING", "Windows-1252", 1), 0);
    tally("bank %s", download("Memo", "CAFÉ TWO"));
    assert_int_equal(unsetenv("TALLY_ENCODING"), 0);
    (void)waiting_entry("CAFÉ TWO");
}

static void an_upload_asks_once(void **state)
{
    const struct tl_upload_view_request wait = {.limit = 1, .wait_ms = 600000};
    struct tl_uploads *uploads = tl_uploads_new(0);
    char id[TL_UPLOAD_ID_TEXT];
    const struct tl_upload_name name = {.id = id, .owner = "ann"};
    struct tl_workspace_config config;
    struct tl_upload_request request = {
        .kind = TL_UPLOAD_BANK, .owner = "ann", .reference = "1", .config = &config};
    struct tl_why why = {0};
    struct tl_json *view;

    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("A-1 C1 100", 9, "--yes");
    config = member_workspace()->config;
    request.file = (struct tl_upload_file){
        "bank.csv", tl_bytes_str(format("Date,Memo,Amount\n%s,CAF\x83 ONE,7.00\n", ago(1)))};
    expect(tl_upload_add(uploads, &request, id, &why) == TL_OK &&
               tl_upload_view(uploads, name, &wait, &view, &why) == TL_OK,
           "%s", why.text);
    same(text(at(kept(view), "question"), "option"), "encoding");
    has(list(at(at(view, "question"), "choices"), "value"), "Macintosh");
    expect(tl_upload_answer(uploads, name, kept(TL_OBJECT(TL_STR("encoding", "Macintosh"))),
                            &why) == TL_OK &&
               tl_upload_view(uploads, name, &wait, &view, &why) == TL_OK &&
               tl_upload_confirm(uploads, name, text(kept(view), "plan"), &why) == TL_OK &&
               tl_upload_view(uploads, name, &wait, &view, &why) == TL_OK,
           "%s", why.text);
    same(text(kept(view), "state"), "recorded");
    tl_uploads_free(uploads);
    tally("bank %s", download("Memo", "CAF\x83 TWO"));
    (void)waiting_entry("CAFÉ ONE");
    (void)waiting_entry("CAFÉ TWO");
}

static void a_suggested_mapping_keeps_the_encoding(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    tally("import %s --suggest-map --out map.yaml --encoding Macintosh",
          list_of("Balance", "A-1", "Caf\x8e"));
    has(read_file("map.yaml"), "encoding: \"Macintosh\"");
    tally_prints(0, "import %s --suggest-map --encoding Macintosh",
                 list_of("Balance", "A-1", "Café"));
    has(said(), "looks like UTF-8");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_remembers_its_encoding_with_its_layout),
        MEMBER_TEST(a_bank_file_remembers_its_encoding_with_its_layout),
        MEMBER_TEST(an_encoding_for_this_file_wins_and_a_standing_one_yields),
        MEMBER_TEST(an_upload_asks_once),
        MEMBER_TEST(a_suggested_mapping_keeps_the_encoding),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
