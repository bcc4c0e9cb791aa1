/* A connection's secrets need a key of their own, and go only to the address they were given for.
 */
#include "member.h"
#include "rows.h"

#include "base/mem.h"
#include "records/connections.h"
#include "records/messages.h"
#include "workspace/inside.h"

#define SETTINGS "{\"address\": \"https://books.example\", \"secret\": \"hunter2\"}"

static struct tl_records *unlocked(void)
{
    struct tl_records *records = NULL;

    assert_int_equal(tl_workspace_records_unlocked(member_workspace(), &records, NULL), TL_OK);
    return records;
}

static struct tl_json *settings(struct tl_records *records)
{
    return kept(tl_connection_slot_read(records, "books", TL_SLOT_SETTINGS));
}

/* As an earlier release stored them, and as a program with only the records' key could. */
static void store_unlocked(struct tl_records *records, const struct tl_json *value)
{
    TL_SEALED(sealed, records, "connection\nbooks\nsettings", value);

    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT OR REPLACE INTO connection_slot VALUES ('books', 'settings', ?)",
              TL_VALUES(sealed));
    assert_int_equal(tl_records_commit(records->db, NULL), TL_OK);
}

/* What the records' key alone shows, once an earlier release's secret is locked. */
static struct tl_json *upgraded(void)
{
    struct tl_records *records;

    member_start((struct member_plan){.policy = PLAIN_POLICY});
    records = unlocked();
    store_unlocked(records, kept(tl_json_try(tl_bytes_str(SETTINGS))));
    records->has_secrets_key = false;
    assert_string_equal(tl_json_get_str(settings(unlocked()), "secret"), "hunter2");
    records->has_secrets_key = false;
    return settings(records);
}

static void an_earlier_releases_secret_is_locked(void **state)
{
    const struct tl_json *seen = upgraded();

    (void)state;
    assert_string_equal(tl_json_get_str(seen, "address"), "https://books.example");
    assert_null(tl_json_get(seen, "secret"));
}

static void a_changed_address_gets_no_secret(void **state)
{
    struct tl_json *changed = upgraded();

    (void)state;
    tl_json_set_str(changed, "address", "https://other.example");
    store_unlocked(&member_workspace()->records, changed);
    assert_null(tl_json_get(settings(unlocked()), "secret"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(an_earlier_releases_secret_is_locked),
                                       MEMBER_TEST(a_changed_address_gets_no_secret)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
