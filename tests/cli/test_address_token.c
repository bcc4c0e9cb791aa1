/* Links and message ids name their address to the holder of the key, and to nobody else. */
#include "records/address_token.h"

#include "tl/records_witness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void a_token_gives_back_its_address_and_way(void **state)
{
    const struct tl_records records = {.key = {{1}}};
    const struct tl_vault_data_key other = {{2}};

    (void)state;
    for (uint32_t i = 0; i < 400; i++) {
        const enum tl_token_kind kind = i % 2u ? TL_TOKEN_LINK : TL_TOKEN_MESSAGE_ID;
        struct tl_addressed to = {.way = i % 4u < 2u ? TL_STORED_EMAIL : TL_STORED_TEXTS};
        struct tl_addressed found;
        char token[32];

        (void)snprintf(token, sizeof token, "ap%u@example.com", (unsigned)i);
        to.address = tl_address_alias(&records, token);
        tl_token_new(token, kind, &records.key, &to);
        assert_int_equal(strlen(token), kind == TL_TOKEN_LINK ? 16 : 20);
        assert_true(tl_token_read(&found, kind, &records.key, token));
        assert_int_equal(found.way, to.way);
        assert_int_equal(strlen(found.address.text), TL_ALIAS_START);
        assert_memory_equal(found.address.text, to.address.text, TL_ALIAS_START);
        assert_false(tl_token_read(&found, kind, &other, token));
        token[i % 16u] = token[i % 16u] == '2' ? '3' : '2';
        assert_false(tl_token_read(&found, kind, &records.key, token));
    }
}

static void a_letters_token_names_nothing(void **state)
{
    const struct tl_vault_data_key key = {{1}};
    struct tl_addressed found = {{"0123456789abcdef"}, 0};
    char token[32];

    (void)state;
    tl_token_new(token, TL_TOKEN_LINK, &key, &found);
    assert_false(tl_token_read(&found, TL_TOKEN_LINK, &key, token));
    assert_false(tl_token_read(&found, TL_TOKEN_LINK, &key, ""));
    assert_false(tl_token_read(&found, TL_TOKEN_LINK, &key, NULL));
}

static void a_damaged_mark_knows_nothing(void **state)
{
    const struct tl_records_mark mark = {"0123456789abcdef", 77};
    char text[TL_RECORDS_MARK_TEXT];

    (void)state;
    tl_records_mark_text(text, &mark);
    assert_int_equal(tl_records_mark_of(tl_bytes_str(text)).count, 77);
    for (size_t i = 0; i + 1u < strlen(text); i++) {
        const char was = text[i];

        assert_string_equal(tl_records_mark_of(tl_bytes(text, i)).id, "");
        text[i] = 'x';
        assert_string_equal(tl_records_mark_of(tl_bytes_str(text)).id, "");
        text[i] = was;
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_token_gives_back_its_address_and_way),
                                       cmocka_unit_test(a_letters_token_names_nothing),
                                       cmocka_unit_test(a_damaged_mark_knows_nothing)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
