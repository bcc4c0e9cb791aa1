/* Every shipped row of state wording reaches the letter and the email, in the type and the place
 * that it asks for, and reaches nobody else. */
#include "base/draft.h"
#include "paper/page.h"
#include "paper/private.h"
#include "pipeline/state_table.h"
#include "wording/private.h"
#include "wording/samples.h"
#include "wording/state_choice.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define DAY 20514 /* 2026-03-02 */

static struct tl_json *parsed(const char *text)
{
    char why[80];

    return tl_json_parse(tl_bytes_str(text), why, sizeof why);
}

static struct tl_json *licensed_states(const struct tl_json *rows)
{
    struct tl_json *states = tl_states_of_rows(rows);
    struct tl_json *licenses = tl_json_object();

    TL_EACH_MEMBER (member, tl_json_get(states, "rows"))
        tl_json_set(licenses, member.key,
                    parsed("{\"from_on\": \"2020-01-01\", \"until_on\": \"2026-03-02\", \"number\":"
                           " \"L-77\", \"office\": \"9 Pine St\", \"phone\": \"303-555-0199\"}"));
    tl_json_set(states, "licenses", licenses);
    return states;
}

static struct tl_json *debt; /* the sample's */

static struct tl_state_occasion occasion_in(const char *area)
{
    struct tl_state_occasion o = {.channel = "letter",
                                  .day = DAY,
                                  .collector = true,
                                  .first = true,
                                  .keeps_senders = true,
                                  .name = tl_sample_sender.name,
                                  .debt = debt};

    (void)snprintf(o.area, sizeof o.area, "%s", area);
    return o;
}

struct trying {
    struct tl_json *rows;
    struct tl_wording *wording;
    struct tl_layout layout;
    size_t tried;
};

static struct tl_composed composed_for(const struct trying *t, const struct tl_json *row,
                                       const struct tl_sample *sample)
{
    const char *when = tl_json_get_str(row, "when");
    struct tl_json *states = licensed_states(t->rows);
    struct tl_json *facts = tl_sample_facts(sample);
    struct tl_state_occasion o = occasion_in(tl_json_get_str(row, "area"));
    struct tl_state_lack lacks;
    struct tl_composed composed;
    struct tl_why why = {0};

    o.channel = tl_medium_names[sample->medium];
    o.bought = tl_json_has_str(row, "binds", "buyers");
    o.collector = !tl_json_has_str(row, "binds", "creditors");
    o.overdue = tl_has_word(when, "overdue");
    o.medical = o.hospital = tl_json_get(row, "product") != NULL;
    o.confirmation = tl_has_word(when, "confirmation");
    o.charged_off = tl_has_word(when, "charged_off");
    o.obsolete = tl_has_word(when, "obsolete");
    o.barred = o.obsolete || tl_has_word(when, "barred");
    tl_json_set(facts, "state_words", tl_state_words(states, &o, &lacks));
    if (tl_compose(t->wording, facts, NULL, &composed, &why) != TL_OK)
        fail_msg("%s: %s", tl_json_get_str(row, "id"), why.text);
    tl_json_free(facts);
    tl_json_free(states);
    return composed;
}

/* Each stretch between two blanks must be there, and no blank may be left. */
static void has_words(char *take_said, const struct tl_json *row, const char *key)
{
    const char *text = tl_json_get_str(row, key);

    assert_null(strpbrk(tl_one_line(take_said), "{}"));
    assert_null(strstr(take_said, "[your"));
    while (*text != '\0') {
        const size_t len = strcspn(text, "{");
        char *stretch = tl_one_line(tl_mem_copy(text, len));

        if (strstr(take_said, stretch) == NULL)
            fail_msg("%s lacks: %s", tl_json_get_str(row, "id"), stretch);
        tl_mem_free(stretch);
        text += text[len] == '{' ? strcspn(text, "}") + 1u : len;
    }
    tl_mem_free(take_said);
}

static void check_notice(struct trying *t, const struct tl_json *row, const struct tl_json *page)
{
    const struct tl_json *blocks = tl_json_get(page, "blocks");
    const char *when = tl_json_get_str(row, "when");
    const int64_t points = strtol(tl_json_get_str(row, "points"), NULL, 10);
    bool sized = points == 0;
    size_t form = 0;

    assert_int_equal(tl_layout_page(&t->layout, page, NULL), TL_OK);
    while (!tl_block_is(tl_json_at(blocks, form), "tear_off"))
        form++;
    for (size_t i = 0; i < tl_json_count(blocks); i++)
        sized = sized || tl_json_get_int(tl_json_at(blocks, i), "points") >= points;
    assert_true(sized);
    if (!tl_has_word(when, "barred") && !tl_has_word(when, "obsolete")) {
        const struct tl_json *pointer = tl_json_get(tl_json_at(blocks, form - 1u), "text");

        assert_non_null(strstr(tl_span_at(pointer, 0).chars, "revers"));
    }
}

static void try_row(struct trying *t, const struct tl_json *row)
{
    struct tl_json *changed = tl_json_keep(row);

    tl_json_set_str(changed, "off", "no");
    tl_json_free(changed);
    for (int language = 0; language < TL_LANGUAGES && tl_json_get(row, "text") != NULL;
         language++) {
        struct tl_sample sample = {TL_FORM_VALIDATION, TL_BY_LETTER,     (enum tl_language)language,
                                   .level = 1,         .consumer = true, .third_party = true};
        struct tl_composed letter = composed_for(t, row, &sample);
        struct tl_composed email;

        sample.form = TL_FORM_REMINDER_1;
        sample.medium = TL_BY_EMAIL;
        email = composed_for(t, row, &sample);
        check_notice(t, row, letter.page);
        for (int key = 0; key <= language; key++) {
            has_words(tl_page_text(letter.page), row, key == 0 ? "text" : "text_es");
            has_words(tl_html_words(email.html), row, key == 0 ? "text" : "text_es");
        }
        has_words(tl_mem_copy(email.text, strlen(email.text)), row, "text");
        tl_composed_free(&letter);
        tl_composed_free(&email);
        t->tried++;
    }
}

static void every_row_is_in_the_letter_and_the_email(void **state)
{
    struct trying t = {.rows = tl_state_rows_shipped()};

    (void)state;
    assert_int_equal(tl_wording_open(&t.wording, NULL, &tl_sample_sender, NULL), TL_OK);
    tl_layout_init(&t.layout, &(struct tl_pdf_style){TL_PAPER_LETTER, true, NULL});
    TL_EACH_MEMBER (member, t.rows)
        try_row(&t, member.value);
    assert_true(t.tried >= 80);
    tl_layout_fini(&t.layout);
    tl_wording_close(t.wording);
    tl_json_free(t.rows);
}

static void expect_words(const struct tl_json *states, const struct tl_state_occasion *o,
                         const char *ids, const char *lacking)
{
    struct tl_state_lack lacks;
    struct tl_json *words = tl_state_words(states, o, &lacks);
    struct tl_draft found = {0};

    tl_draft_add(&found, "");
    for (size_t i = 0; i < tl_json_count(words); i++) {
        tl_draft_add(&found, i > 0 ? " " : "");
        tl_draft_add(&found, tl_json_get_str(tl_json_at(words, i), "id"));
    }
    assert_string_equal(found.text, ids);
    assert_true(lacking != NULL ? strstr(lacks.text, lacking) != NULL : lacks.text[0] == '\0');
    tl_mem_free(found.text);
    tl_json_free(words);
}

static void a_license_without_its_number_holds_messages(void **state)
{
    struct tl_json *rows = tl_state_rows_shipped();
    struct tl_json *states = tl_states_of_rows(rows);
    struct tl_state_occasion o = occasion_in("US-NY-NY");

    (void)state;
    tl_json_set(
        states, "licenses",
        parsed("{\"US-NY-NY\": {\"from_on\": \"2020-01-01\", \"phone\": \"303-555-0199\"}}"));
    o.first = false;
    o.channel = "text";
    expect_words(states, &o, "nyc-contact nyc-debt nyc-license", "your license number");
    tl_json_free(states);
    tl_json_free(rows);
}

static void rows_reach_only_those_whom_they_bind(void **state)
{
    struct tl_json *rows = tl_state_rows_shipped();
    struct tl_json *states = licensed_states(rows);
    struct tl_json *unlicensed = tl_states_of_rows(rows);
    struct tl_state_occasion o = occasion_in("US-CA");

    (void)state;
    expect_words(states, &o, "ca-rosenthal ca-license ca-records-assigned", NULL);
    o.first = false;
    o.channel = "text";
    expect_words(states, &o, "ca-license", NULL);
    expect_words(unlicensed, &o, "ca-license", "California (US-CA) requires your license number");
    o.day++;
    o.channel = "voice";
    expect_words(states, &o, "", "expired license");
    o.channel = "letter";
    o.collector = false;
    expect_words(states, &o, "", NULL);
    o = occasion_in("US-TN");
    expect_words(unlicensed, &o, "tn-license", "a license in force");
    o = occasion_in("US-NY-NY");
    o.first = false;
    o.confirmation = true;
    expect_words(states, &o,
                 "ny-exempt-income nyc-purpose nyc-contact nyc-debt nyc-agreement nyc-license",
                 NULL);
    o.confirmation = false;
    o.channel = "text"; /* its collector statement has the purpose */
    expect_words(states, &o, "nyc-contact nyc-debt nyc-license", NULL);
    o.debt = NULL;
    o.channel = "call";
    expect_words(states, &o, "nyc-contact nyc-debt", "New York City requires the account");
    o = occasion_in("US-CT");
    o.barred = true;
    expect_words(states, &o, "", "ct-time-barred");
    assert_null(tl_state_time_bar(states, &o));
    tl_json_free(unlicensed);
    tl_json_free(states);
    tl_json_free(rows);
}

static void a_text_holds_all_for_an_old_debt_in_new_york_city(void **state)
{
    struct trying t = {.rows = tl_state_rows_shipped()};

    (void)state;
    assert_int_equal(tl_wording_open(&t.wording, NULL, &tl_sample_sender, NULL), TL_OK);
    for (int language = 0; language < TL_LANGUAGES; language++) {
        const struct tl_sample sample = {TL_FORM_TEXT_PAY_LINK, TL_BY_TEXT,
                                         (enum tl_language)language, .consumer = true,
                                         .third_party = true};
        struct tl_composed text = composed_for(&t, tl_json_get(t.rows, "nyc-time-barred"), &sample);

        assert_non_null(strstr(text.text, "$1,284.50"));
        tl_composed_free(&text);
    }
    tl_wording_close(t.wording);
    tl_json_free(t.rows);
}

static void the_address_decides(void **state)
{
    static const struct {
        struct tl_postal_place place;
        const char *area;
    } places[] = {{{"California", "93721", "", "US-TX"}, "US-CA"},
                  {{"ny", "11201-1234", "USA", "US-NY"}, "US-NY-NY"},
                  {{"NY", "12207", "", "US-NY-NY"}, "US-NY"},
                  {{"NY", "", "", "US-NY-NY"}, "US-NY-NY"},
                  {{"", "80202", "", "US-TX"}, "US-CO"},
                  {{"", "", "", "US-TX"}, "US-TX"},
                  {{"ON", "", "Canada", "US-TX"}, ""}};
    char area[TL_AREA_TEXT];

    (void)state;
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        tl_area_of_address(area, &places[i].place);
        assert_string_equal(area, places[i].area);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_row_is_in_the_letter_and_the_email),
        cmocka_unit_test(a_license_without_its_number_holds_messages),
        cmocka_unit_test(rows_reach_only_those_whom_they_bind),
        cmocka_unit_test(a_text_holds_all_for_an_old_debt_in_new_york_city),
        cmocka_unit_test(the_address_decides)};
    int failed;

    debt = tl_sample_state_debt();
    failed = cmocka_run_group_tests(tests, NULL, NULL);
    tl_json_free(debt);
    return failed;
}
