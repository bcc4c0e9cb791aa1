/* Licenses, and the member's own rows of state wording. */
#include "sending.h"

#include "pipeline/disclosures.h"
#include "pipeline/state_table.h"

#include <string.h>

static const char *refusal(const struct tl_json *result)
{
    return text(result, "");
}

static void a_license_keeps_what_a_change_omits(void **state)
{
    const struct tl_json *license;

    (void)state;
    sending_start(NULL);
    tally(
        "license set colorado --number CO-7 --from 2069-01-01 --until 2071-06-30 --office Denver");
    tally("license set CO --phone 303-555-0199 --hours 9-5 --contact Pat --email a@example.com");
    license = only(tally("license set US-CO --address Box-1"));
    same(text(license, "number"), "CO-7");
    same(text(license, "office"), "Denver");
    same(text(license, "until_on"), "2071-06-30");
    has(refusal(tally_exits(ANY_EXIT, "license set CO --from 2071-07-01 --until 2072-06-30")),
        "would end your present license");
    has(refusal(tally_exits(ANY_EXIT, "license set CO --until 2068-01-01")), "before the first");
    has(refusal(tally_exits(ANY_EXIT, "license set Ontario --number 1")), "a US state");
    tally("license set CO --no-expiry");
    has(tally_prints(0, "wording list NY-NY"), "nyc-debt");
    license = only(tally("license list"));
    same(text(license, "from_on"), "2069-01-01");
    assert_true(tl_json_is_null(tl_json_get(license, "until_on")));
    tally("license set NY-NY --number 7 --from 2069-01-01 --no-expiry");
}

static void a_member_adds_and_corrects_rows(void **state)
{
    const struct tl_json *row;

    (void)state;
    sending_start(NULL);
    has(refusal(
            tally_exits(ANY_EXIT, "wording set ut-credit --state UT --text Hello --when first")),
        "needs its source");
    row = only(tally("wording set ut-credit --state UT --text Call-{phone} --text-es Llame-{phone}"
                     " --source 70C-7-107 --when every --binds everybody --channels text --product"
                     " medical --place front --points 12 --bold yes --off no"));
    same(text(row, "basis"), "own");
    same(text(row, "text_es"), "Llame-{phone}");
    has(refusal(tally_exits(ANY_EXIT, "wording set ut-credit --text {fax}")), "only the blanks");
    has(refusal(tally_exits(ANY_EXIT, "wording set ut-credit --when often")), "takes any of");
    has(refusal(tally_exits(ANY_EXIT, "wording set ut-credit --state OH")), "has that name");
    none(tally("wording set ut-credit --standard"));

    row = only(tally("wording set tn-license --text Licensed"));
    same(text(row, "text_es"), "");
    same(text(only(tally("wording list TN")), "text"), "Licensed");
    same(text(only(tally("wording set tn-license --standard")), "basis"), "statute");
}

static void a_call_has_the_time_bar_of_the_state_and_of_the_city(void **state)
{
    const struct tl_due due = {
        .consumer = true, .collector = true, .barred = true, .area = "US-NY-NY"};
    struct tl_json *rows = tl_state_rows_shipped();
    struct tl_json *wording = tl_json_object();
    struct tl_json *said;

    (void)state;
    tl_json_set(wording, "states", tl_states_of_rows(rows));
    said = tl_disclosure_whole(wording, &due, &(struct tl_disclosure_names){"Us", "Bank", NULL});
    assert_non_null(strstr(tl_json_chars(said), "may have expired"));
    assert_non_null(strstr(tl_json_chars(said), "WE ARE REQUIRED BY LAW"));
    assert_null(strstr(tl_json_chars(said) + 1, "WE ARE REQUIRED BY LAW"));
    tl_json_free(said);
    tl_json_free(wording);
    tl_json_free(rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_license_keeps_what_a_change_omits),
        cmocka_unit_test(a_call_has_the_time_bar_of_the_state_and_of_the_city),
        MEMBER_TEST(a_member_adds_and_corrects_rows)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
