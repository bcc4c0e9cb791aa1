/* What must hold for every row of the table of channels, also for one that is added later. */
#include "pipeline/ways.h"

#include "records/channel_holds.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define EACH_WAY(way) for (enum tl_way way = 0; way < TL_ALL_WAYS; way++)

static bool is_electronic(enum tl_way way)
{
    return tl_ways[way].address != TL_AT_STREET && !tl_way_is_spoken(way);
}

static void names_tell_ways_apart(void **state)
{
    (void)state;
    EACH_WAY(way)
    {
        assert_int_equal(tl_way_named(tl_ways[way].word), way);
        for (enum tl_way other = 0; other < way; other++)
            assert_string_not_equal(tl_ways[way].stored, tl_ways[other].stored);
        if (tl_ways[way].in_book[0] != '\0')
            assert_string_equal(tl_ways[way].in_book,
                                tl_name_of(&tl_channel_names, tl_ways[way].channel));
        assert_true(tl_ways[way].like < TL_WAYS);
        for (enum tl_way other = 0; other < TL_ALL_WAYS && tl_ways[way].section != NULL; other++)
            assert_true(other == way || strcmp(tl_channel_name(way), tl_channel_name(other)) != 0);
    }
    assert_int_equal(tl_way_named("fax"), TL_ALL_WAYS);
}

static void each_way_reads_its_own_address(void **state)
{
    static const struct tl_work_person person = {.street = "1 Elm Street",
                                                 .phone = "512-555-0101",
                                                 .email = "a@example.com",
                                                 .device = "push:Ab"};
    static const struct tl_work_person nobody;

    (void)state;
    EACH_WAY(way)
    {
        const char *address = tl_way_address(way, &person);

        assert_string_equal(tl_way_address(way, &nobody), "");
        assert_non_null(tl_address_lacks[tl_ways[way].address].of_joint);
        EACH_WAY(other)
        assert_int_equal(address == tl_way_address(other, &person),
                         tl_ways[way].address == tl_ways[other].address);
        if (is_electronic(way))
            assert_int_equal(
                tl_way_of_address(way == TL_WAY_SOCIAL ? "whatsapp:+15125550142" : address), way);
    }
}

static void a_machine_needs_consent_to_reach_a_phone(void **state)
{
    (void)state;
    EACH_WAY(way)
    {
        const struct tl_way_info *row = &tl_ways[way];

        if (row->section == NULL || row->address == TL_AT_STREET)
            assert_int_equal(row->consent, TL_NEEDS_NO_CONSENT);
        else if (row->address == TL_AT_EMAIL)
            assert_int_equal(row->consent, TL_NEEDS_COLLECTORS_CONSENT);
        else
            assert_true(row->consent == TL_NEEDS_CONSENT || row->consent == TL_NEEDS_OWN_APP);
        EACH_WAY(other)
        if (other != way && row->consent == TL_NEEDS_CONSENT &&
            tl_ways[other].consent == TL_NEEDS_CONSENT)
            assert_int_not_equal(row->use, tl_ways[other].use);
    }
}

static void an_opt_out_stops_its_way_and_no_other_address(void **state)
{
    (void)state;
    EACH_WAY(way)
    {
        const struct tl_way_info *row = &tl_ways[way];

        assert_int_equal(row->stops & ~tl_ways_to(row->address), 0);
        assert_int_equal(row->stops != 0, row->address != TL_AT_STREET);
        if (row->stops != 0 && row->kinds != 0)
            assert_true((row->stops >> way & 1u) != 0);
        if (row->address == TL_AT_PHONE)
            assert_true((row->stops >> TL_WAY_TEXTS & row->stops >> TL_WAY_VOICE & 1u) != 0);
        assert_int_equal((row->marks & TL_MARK_OPT_OUT) != 0, is_electronic(way));
    }
}

/* A way that lacks the disclosure must say nothing of a debt, at least to a consumer. */
static void the_sender_has_a_template_for_each_of_its_ways(void **state)
{
    struct tl_wording *wording;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_wording_open(&wording, NULL, &tl_sample_sender, &why), TL_OK);
    EACH_WAY(way)
    {
        const struct tl_way_info *row = &tl_ways[way];
        unsigned languages = 0;
        struct tl_sample s;

        for (size_t at = 0; row->section != NULL && tl_sample_at(&at, &s);) {
            struct tl_composed words;
            struct tl_json *facts;

            if (s.medium != row->medium || !s.consumer || (languages >> s.language & 1u) != 0)
                continue;
            languages |= 1u << s.language;
            facts = tl_sample_facts(&s);
            assert_string_equal(tl_json_get_str(facts, "channel"),
                                way == TL_WAY_SOCIAL ? "text" : row->word);
            assert_int_equal(tl_compose(wording, facts, NULL, &words, &why), TL_OK);
            assert_int_equal(tl_forms[s.form].discreet, (row->marks & TL_MARK_DISCLOSED) == 0);
            tl_composed_free(&words);
            tl_json_free(facts);
        }
        assert_int_equal(languages, row->section != NULL ? 3 : 0);
    }
    tl_wording_close(wording);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_tell_ways_apart), cmocka_unit_test(each_way_reads_its_own_address),
        cmocka_unit_test(a_machine_needs_consent_to_reach_a_phone),
        cmocka_unit_test(an_opt_out_stops_its_way_and_no_other_address),
        cmocka_unit_test(the_sender_has_a_template_for_each_of_its_ways)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
