/* Whose an upload is, how many can wait, and when one ends.  No node answers, so each one fails. */
#include "tl/clock.h"
#include "tl/uploads.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const struct tl_workspace_config nowhere = {.node = NULL};

static enum tl_status add(struct tl_uploads *uploads, const char *owner, const char *content,
                          char id[TL_UPLOAD_ID_TEXT])
{
    const struct tl_upload_request request = {.kind = TL_UPLOAD_BANK,
                                              .owner = owner,
                                              .reference = "r",
                                              .config = &nowhere,
                                              .file = {"../a\n\xff.csv", tl_bytes_str(content)}};

    return tl_upload_add(uploads, &request, id, &(struct tl_why){0});
}

static size_t pending(struct tl_uploads *uploads, const char *owner)
{
    struct tl_json *list = tl_uploads_pending(uploads, owner);
    const size_t count = tl_json_count(list);

    tl_json_free(list);
    return count;
}

static void a_repeat_is_one_upload_and_each_owner_has_a_limit(void **state)
{
    struct tl_uploads *uploads = tl_uploads_new(0);
    struct tl_why why = {0};
    char first[TL_UPLOAD_ID_TEXT];
    char id[TL_UPLOAD_ID_TEXT];

    (void)state;
    assert_int_equal(add(uploads, "pat", "a", first), TL_OK);
    for (unsigned i = 0; i < TL_UPLOADS_PER_OWNER; i++)
        assert_int_equal(add(uploads, "pat", (char[]){(char)('a' + i), '\0'}, id), TL_OK);
    assert_int_equal(pending(uploads, "pat"), TL_UPLOADS_PER_OWNER);
    assert_int_equal(add(uploads, "pat", "z", id), TL_ERR_FULL);
    assert_int_equal(add(uploads, "lou", "a", id), TL_OK);
    assert_int_equal(tl_upload_cancel(uploads, (struct tl_upload_name){first, "lou", NULL}, &why),
                     TL_ERR_NOT_FOUND);
    assert_int_equal(
        tl_upload_confirm(uploads, (struct tl_upload_name){first, "pat", NULL}, "", &why),
        TL_ERR_CONFLICT);
    assert_int_equal(tl_upload_cancel(uploads, (struct tl_upload_name){first, "pat", NULL}, &why),
                     TL_OK);
    assert_int_equal(add(uploads, "pat", "z", id), TL_OK);
    tl_uploads_free(uploads);
}

static void a_name_is_only_text(void **state)
{
    struct tl_uploads *uploads = tl_uploads_new(0);
    struct tl_json *view = NULL;
    char id[TL_UPLOAD_ID_TEXT];

    (void)state;
    assert_int_equal(add(uploads, "pat", "a", id), TL_OK);
    assert_int_equal(tl_upload_view(uploads, (struct tl_upload_name){id, "pat", NULL},
                                    &(struct tl_upload_view_request){.wait_ms = 600000}, &view,
                                    &(struct tl_why){0}),
                     TL_OK);
    assert_string_equal(tl_json_chars(tl_json_get(view, "file")), "a??.csv");
    assert_string_equal(tl_json_chars(tl_json_get(view, "state")), "failed");
    tl_json_free(view);
    tl_uploads_free(uploads);
}

static void an_upload_ends_by_itself(void **state)
{
    struct tl_uploads *uploads = tl_uploads_new(1);
    char id[TL_UPLOAD_ID_TEXT];

    (void)state;
    assert_int_equal(add(uploads, "pat", "a", id), TL_OK);
    for (int i = 0; i < 6000 && pending(uploads, "pat") > 0; i++)
        tl_clock_sleep_ms(100);
    assert_int_equal(pending(uploads, "pat"), 0);
    tl_uploads_free(uploads);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_repeat_is_one_upload_and_each_owner_has_a_limit),
        cmocka_unit_test(a_name_is_only_text), cmocka_unit_test(an_upload_ends_by_itself)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
