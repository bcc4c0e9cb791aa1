/* Entries out of words, as `tally submit` takes them. */
#include "show/entry_text.h"

#include "base/number_words.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct tl_entry_text text;

static enum tl_status begin(const char *type)
{
    struct tl_why why = {0};
    enum tl_status status = tl_entry_text_init(&text, type, &why);

    text.entry.value_date = 19900;
    text.entry.case_id.b[0] = 1;
    return status;
}

static enum tl_status set(const char *name, const char *value)
{
    struct tl_why why = {0};

    return tl_entry_text_set(&text, tl_bytes_str(name), tl_bytes_str(value), &why);
}

static enum tl_status written(void)
{
    static uint8_t bytes[TL_ENTRY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_why why = {0};

    return tl_entry_text_write(&text, &out, &why);
}

static void a_list_has_its_elements(void **state)
{
    struct tl_schedule_row row;
    struct tl_list rows;

    (void)state;
    assert_int_equal(begin("SCHEDULE"), TL_OK);
    assert_int_equal(set("rows", "2024-07-01,10000,150,25;2024-08-01,20000"), TL_OK);
    assert_int_equal(written(), TL_OK);
    rows = text.body.schedule.rows;
    assert_int_equal(rows.count, 2);
    assert_true(tl_list_next(&rows, &tl_schedule_row_record, &row));
    assert_int_equal(row.due_on, tl_date_from_civil((struct tl_civil){2024, 7, 1}));
    assert_int_equal(row.principal_minor + row.interest_minor + row.fee_minor, 10175);
    assert_true(tl_list_next(&rows, &tl_schedule_row_record, &row));
    assert_int_equal(row.principal_minor, 20000);
    assert_int_equal(row.fee_minor, 0); /* left out */
}

static void places_have_names(void **state)
{
    static const uint8_t chicago[] = {0x40, 0x01, 0xfe, 0xd4};
    static const char *const bad[] = {"Chicago",  "America/Chicago,", "-5:00",
                                      "-05:00,x", "-15:00",           "fed"};

    (void)state;
    assert_int_equal(begin("PREFERENCES"), TL_OK);
    assert_int_equal(set("zones", "US/Central, -05:00"), TL_OK);
    assert_true(tl_bytes_eq(text.body.preferences.zones, tl_bytes(chicago, 4)));
    assert_int_equal(set("zones", "4001fed4"), TL_OK); /* as any bytes */
    assert_true(tl_bytes_eq(text.body.preferences.zones, tl_bytes(chicago, 4)));
    assert_int_equal(set("zones", "UTC,UTC,UTC,UTC,UTC"), TL_ERR_USAGE);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(set("zones", bad[i]), TL_ERR_USAGE);
}

static void numbers_have_words(void **state)
{
    (void)state;
    assert_int_equal(begin("AGREEMENT"), TL_OK);
    assert_int_equal(set("currency", "USD"), TL_OK);
    assert_int_equal(text.body.agreement.currency, 840);
    assert_int_equal(set("currency", "978"), TL_OK);
    assert_int_equal(text.body.agreement.currency, 978);
    assert_int_equal(set("currency", "dollars"), TL_ERR_USAGE);
    assert_int_equal(begin("CONTACT_ATTEMPT"), TL_OK);
    assert_int_equal(set("marks", "disclosed, opt_out"), TL_OK);
    assert_int_equal(text.body.contact.marks, TL_MARK_DISCLOSED | TL_MARK_OPT_OUT);
    assert_int_equal(set("marks", "instrument"), TL_OK);
    assert_int_equal(text.body.contact.marks, TL_MARK_INSTRUMENT);
    assert_int_equal(set("marks", "3"), TL_OK); /* the bits themselves */
    assert_int_equal(text.body.contact.marks, 3);
    assert_int_equal(set("marks", "disclosed,"), TL_ERR_USAGE);
    assert_int_equal(set("marks", "polite"), TL_ERR_USAGE);
    assert_int_equal(set("marks", ""), TL_ERR_USAGE);
}

static void marks_are_shown_as_they_are_typed(void **state)
{
    char words[TL_MARKS_TEXT];

    (void)state;
    assert_int_equal(begin("CONTACT_ATTEMPT"), TL_OK);
    tl_marks_text(words, TL_MARKS_ALL);
    assert_int_equal(set("marks", words), TL_OK);
    assert_int_equal(text.body.contact.marks, TL_MARKS_ALL);
    tl_marks_text(words, 0);
    assert_string_equal(words, "");
}

static void a_list_that_is_none(void **state)
{
    static const char *const bad[] = {";2024-07-01", "2024-07-01,1,2,3,4", "2024-07-01,one",
                                      "2024-07-01,1;;2024-08-01", "10000"};

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(begin("SCHEDULE"), TL_OK);
        if (set("rows", bad[i]) == TL_OK)
            fail_msg("\"%s\" was taken for a list", bad[i]);
    }
}

/* One day for each part, each later than the one before. */
static void parts_of_a_settlement_have_days(void **state)
{
    static const char *const bad[] = {"", "2024-08-01;2024-07-01", "2024-07-01;2024-07-01"};

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(begin("SETTLEMENT_OFFER_PARTS"), TL_OK);
        assert_int_equal(set("days", bad[i]), TL_OK);
        assert_int_equal(written(), TL_ERR_RANGE);
    }
    assert_int_equal(begin("SETTLEMENT_OFFER_PARTS"), TL_OK);
    assert_int_equal(set("share_bp", "10001"), TL_ERR_USAGE);
    assert_int_equal(set("share_bp", "6000"), TL_OK);
    assert_int_equal(set("days", "2024-07-01;2024-08-01"), TL_OK);
    assert_int_equal(written(), TL_OK);
    assert_int_equal(text.body.settlement_parts.days.count, 2);
}

static void fields_of_every_kind(void **state)
{
    (void)state;
    assert_int_equal(begin("PAYMENT_SHARE"), TL_OK);
    assert_int_equal(set("amount_minor", "500"), TL_OK);
    assert_int_equal(set("method", "card"), TL_OK);
    assert_int_equal(set("directed", "true"), TL_OK);
    assert_int_equal(set("directed", "yes"), TL_ERR_USAGE);
    assert_int_equal(set("rows", "1"), TL_ERR_USAGE);
    assert_int_equal(written(), TL_OK);
    assert_true(text.body.share.directed && text.body.share.amount_minor == 500);
    assert_int_equal(begin("NOTHING"), TL_ERR_USAGE);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_list_has_its_elements),
        cmocka_unit_test(places_have_names),
        cmocka_unit_test(numbers_have_words),
        cmocka_unit_test(marks_are_shown_as_they_are_typed),
        cmocka_unit_test(a_list_that_is_none),
        cmocka_unit_test(parts_of_a_settlement_have_days),
        cmocka_unit_test(fields_of_every_kind),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
