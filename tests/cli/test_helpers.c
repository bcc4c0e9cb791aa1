/* Helpers that many modules share: JSON getters, folded letters and federal holidays. */
#include "autopay/scheme.h"
#include "bank/private.h"
#include "base/fnv.h"
#include "base/holidays.h"
#include "search/terms.h"

#include "tl/json.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void a_missing_member_and_one_of_another_kind_give_the_default(void **state)
{
    static const char *const keys[] = {"missing", "null", "list", "real"};
    char why[128];
    struct tl_json *object = tl_json_parse(
        tl_bytes_str("{\"text\": \"7\", \"int\": -7, \"yes\": true, \"null\": null, \"list\": [1],"
                     " \"real\": 1.5}"),
        why, sizeof why);

    (void)state;
    assert_string_equal(tl_json_get_str(object, "text"), "7");
    assert_true(tl_json_has_str(object, "text", "7") && !tl_json_has_str(object, "int", "-7"));
    assert_true(tl_json_get_int(object, "int") == -7 && tl_json_get_int(object, "text") == 0);
    assert_true(tl_json_get_bool(object, "yes") && !tl_json_get_bool(object, "int"));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        assert_null(tl_json_get_chars(object, keys[i]));
        assert_string_equal(tl_json_get_str(object, keys[i]), "");
        assert_int_equal(tl_json_get_int_or(object, keys[i], 9), 9);
        assert_false(tl_json_get_bool(object, keys[i]));
    }
    assert_string_equal(tl_json_get_str(NULL, "text"), "");
    tl_json_free(object);
}

/* Learned payers and search indexes store these forms.  The digests are those of the release. */
static void latin_letters_fold_as_stored_data_has_them(void **state)
{
    static struct tl_tokens tokens;
    static struct tl_search_terms terms;
    uint64_t payers = TL_FNV_START;
    uint64_t search = TL_FNV_START;

    (void)state;
    for (uint32_t c = 0x80; c < 0x180; c++) {
        const char text[] = {'a', (char)(0xc0u | c >> 6), (char)(0x80u | (c & 0x3fu)), '\0'};

        tl_tokens_read(&tokens, text);
        payers = tl_fnv(payers, tl_bytes(tokens.folded, tokens.len));
        tl_terms_of_query(&terms, text);
        for (size_t i = 0; i < terms.term[0].count; i++)
            search = tl_fnv(search, tl_bytes(&(uint8_t){(uint8_t)terms.term[0].letter[i]}, 1));
    }
    assert_int_equal(payers, UINT64_C(0x4a52c9caf7f00fe4));
    assert_int_equal(search, UINT64_C(0x897c195c7a0a6a4));
}

static void only_offices_close_before_a_saturday_holiday(void **state)
{
    static const struct tl_civil fridays[] = {{2021, 6, 18}, {2026, 7, 3}, {2027, 12, 31}};

    (void)state;
    for (size_t i = 0; i < sizeof fridays / sizeof fridays[0]; i++) {
        const int32_t friday = tl_date_from_civil(fridays[i]);

        assert_true(tl_holiday_on(tl_federal_holidays, TL_FEDERAL_HOLIDAYS, friday, true));
        assert_int_equal(tl_scheme_day_from(TL_SCHEME_ACH, friday), friday);
        assert_int_equal(tl_scheme_days_after(TL_SCHEME_ACH, friday, 1), friday + 3);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_missing_member_and_one_of_another_kind_give_the_default),
        cmocka_unit_test(latin_letters_fold_as_stored_data_has_them),
        cmocka_unit_test(only_offices_close_before_a_saturday_holiday)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
