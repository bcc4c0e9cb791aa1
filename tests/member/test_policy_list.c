/* What a member's programs know of the ledger's policies. */
#include "member.h"

#include "base/mem.h"
#include "client/catalog.h"
#include "client/submit.h"
#include "workspace/inside.h"

#include <stdio.h>

/* With four records each, the names of most are on a second page. */
#define POLICIES 1300u

static void publish_many(struct tl_client *client)
{
    static struct tl_policy policy;
    struct tl_submitter *submitter;
    struct tl_why why = {0};

    assert_int_equal(tl_submitter_open(&submitter, client, 500, &why), TL_OK);
    tl_policy_init(&policy);
    strcpy(policy.title, "one of many");
    for (uint32_t i = 0; i < POLICIES; i++) {
        uint8_t memory[2][1024];
        struct tl_buf bytes = tl_buf(memory[0], sizeof memory[0]);
        struct tl_buf out = tl_buf(memory[1], sizeof memory[1]);
        const struct tl_entry entry = {.type = TL_ENTRY_POLICY_PUBLISH, .value_date = 36000};

        (void)snprintf(policy.name, sizeof policy.name, "many-%u", i);
        assert_true(tl_policy_encode(&policy, &bytes));
        assert_true(tl_entry_encode(&out, &entry, &(struct tl_body_policy){tl_buf_bytes(&bytes)}));
        assert_int_equal(tl_submitter_add(submitter, tl_buf_bytes(&out), &why), TL_OK);
    }
    assert_int_equal(tl_submitter_flush(submitter, &why), TL_OK);
    tl_submitter_close(submitter);
}

static void a_long_list_comes_in_pages(void **state)
{
    struct tl_catalog catalog;
    struct tl_client *client;
    struct tl_why why = {0};

    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    assert_int_equal(tl_workspace_client(member_workspace(), &client, &why), TL_OK);
    publish_many(client);
    assert_int_equal(tl_catalog_read(&catalog, client, MEMBER, &why), TL_OK);
    assert_int_equal(catalog.count, POLICIES + 1u);
    for (size_t i = 0; i < catalog.count; i++) {
        assert_int_equal(catalog.at[i].source, TL_POLICY_OWN);
        assert_int_equal(catalog.at[i].publishers, 1);
    }
    tl_catalog_free(&catalog);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_long_list_comes_in_pages),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
