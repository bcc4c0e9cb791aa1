/* The search of the manual, and where each page's Help link leads. */
#include "manual/search.h"
#include "manual/topics.h"
#include "pages/areas.h"

#include "gen.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define TEXT_MAX 2000u
#define PAD      "one two three four five six seven eight nine ten eleven twelve "

static const struct tl_manual_page sample[] = {
    {"/help/staff/money", "", false,
     (const struct tl_manual_section[]){
         {1, "money", "Money", "A refund, a refund, a refund, a refund and one more refund."},
         {2, "refund", "Refund a payment", "Press the button."},
         {2, "apart", "Apart", "The check came, and the email bounced.  It is not saved."},
         {2, "together", "Together", "The email came about a bounced check."},
         {2, "accents", "Accents", "Café in Sao Paulo: <b>replies</b> & stopped addresses."},
         {2, "long", "Long", "Apple " PAD PAD "apple, then the pear. " PAD PAD "End."},
         {0}}},
    {"/help/staff/users", "", false,
     (const struct tl_manual_section[]){{1, "access", "Give access", ""},
                                        {2, "remove", "Remove a person", "Press the button."},
                                        {2, "mailbox", "Mailbox", ""},
                                        {2, "mail", "Mail", ""},
                                        {0}}},
    {0}};

static void append(char text[TEXT_MAX], const char *before, const char *piece, const char *after)
{
    const size_t len = strlen(text);

    assert_in_range(snprintf(text + len, TEXT_MAX - len, "%s%s%s", before, piece, after), 0,
                    TEXT_MAX - len - 1u);
}

static void assert_finds(const char *query, const char *headings)
{
    struct tl_json *found = tl_manual_search(sample, query);
    const struct tl_json *results = tl_json_get(found, "results");
    char text[TEXT_MAX] = "";

    for (size_t i = 0; i < tl_json_count(results); i++)
        append(text, i > 0 ? ", " : "", tl_json_get_str(tl_json_at(results, i), "heading"), "");
    assert_string_equal(text, headings);
    assert_int_equal(tl_json_get_int(found, "total"), tl_json_count(results));
    tl_json_free(found);
}

static void write_excerpt(char text[TEXT_MAX], const struct tl_json *result, const char *mark)
{
    const struct tl_json *pieces = tl_json_get(result, "excerpt");

    text[0] = '\0';
    for (size_t i = 0; i < tl_json_count(pieces); i++) {
        const char *around = tl_json_get_bool(tl_json_at(pieces, i), "found") ? mark : "";

        append(text, around, tl_json_get_str(tl_json_at(pieces, i), "text"), around);
    }
}

static void assert_excerpt(const char *query, const char *expected)
{
    struct tl_json *found = tl_manual_search(sample, query);
    char text[TEXT_MAX];

    write_excerpt(text, tl_json_at(tl_json_get(found, "results"), 0), "*");
    assert_string_equal(text, expected);
    tl_json_free(found);
}

/* From 1; 0: it is not among the results. */
static size_t place_of(const struct tl_json *found, const char *link)
{
    const struct tl_json *results = tl_json_get(found, "results");

    for (size_t i = 0; i < tl_json_count(results); i++)
        if (tl_json_has_str(tl_json_at(results, i), "link", link))
            return i + 1u;
    return 0;
}

static void a_section_needs_all_words_in_any_order(void **state)
{
    (void)state;
    assert_finds("button", "Refund a payment, Remove a person");
    assert_finds("button payment", "Refund a payment");
    assert_finds("How do I press the button of a person?", "Remove a person");
    assert_finds("button pear", "");
    assert_finds("remove a user", "Remove a person");
    assert_finds("access button", "Remove a person");
    assert_finds("access", "Give access");
}

static void case_accents_and_endings_do_not_matter(void **state)
{
    static const char *const queries[] = {"CAFE",  "cafe\xcc\x81", "SÃO",     "reply",  "replied",
                                          "stops", "stopping",     "address", "<paulo>"};

    (void)state;
    for (size_t i = 0; i < sizeof queries / sizeof queries[0]; i++)
        assert_finds(queries[i], "Accents");
    assert_finds("saving", "Apart");
    assert_finds("notes", "");
    assert_finds("paul", "Accents");
    assert_finds("pau", "");
    assert_finds("aulo", "");
}

static void headings_whole_words_and_phrases_come_first(void **state)
{
    (void)state;
    assert_finds("refund", "Refund a payment, Money");
    assert_finds("mail", "Mail, Mailbox");
    assert_finds("bounced check", "Together, Apart");
}

static void an_excerpt_shows_the_place_with_the_most_words(void **state)
{
    (void)state;
    assert_excerpt("cafe reply", "*Café* in Sao Paulo: <b>*replies*</b> & stopped addresses.");
    assert_excerpt("pear apple",
                   "… nine ten eleven twelve *apple*, then the *pear*. " PAD "one two three …");
    assert_excerpt("payment", "Press the button.");
    assert_excerpt("mailbox", "");
}

static void assert_refused(const char *query, const char *reason)
{
    struct tl_json *found = tl_manual_search(sample, query);

    assert_true(tl_json_get_bool(found, reason));
    assert_int_equal(tl_json_count(tl_json_get(found, "results")), 0);
    tl_json_free(found);
}

static void a_query_without_words_or_with_too_many_says_so(void **state)
{
    (void)state;
    assert_refused("", "no_words");
    assert_refused(" ?! \xcc\x81 \xff", "no_words");
    assert_refused("How do I", "no_words");
    assert_finds(PAD, "Long");
    assert_refused(PAD "apple", "too_long");
}

static void everyday_questions_find_their_section(void **state)
{
    static const char *const best[][2] = {
        {"bounced check", "/help/guides/payments#record-a-bounced-check"},
        {"mailbox", "/help/guides/email#connect-a-mailbox"},
        {"upload invoices", "/help/guides/invoices"},
        {"remove a user", "/help/staff/users#remove-a-person"},
        {"how do I pause sending?", "/help/staff/today#pause-sending"},
        {"reset password", "/help/staff/users#sign-in"}};

    (void)state;
    for (size_t i = 0; i < sizeof best / sizeof best[0]; i++) {
        struct tl_json *found = tl_manual_search(tl_manual_pages, best[i][0]);
        const size_t place = place_of(found, best[i][1]);

        if (place < 1 || place > 2)
            fail_msg("\"%s\" has %s in place %zu", best[i][0], best[i][1], place);
        tl_json_free(found);
    }
}

static void write_link(char link[TEXT_MAX], const struct tl_manual_page *page,
                       const struct tl_manual_section *section)
{
    link[0] = '\0';
    append(link, page->link, section->level > 1 ? "#" : "",
           section->level > 1 ? section->anchor : "");
}

/* NULL: the manual lacks it. */
static const struct tl_manual_section *section_at(const char *link)
{
    char own[TEXT_MAX];

    for (const struct tl_manual_page *page = tl_manual_pages; page->link != NULL; page++)
        for (const struct tl_manual_section *one = page->sections; one->level != 0; one++) {
            write_link(own, page, one);
            if (strcmp(own, link) == 0)
                return one;
        }
    return NULL;
}

static void assert_excerpts_quote(const struct tl_json *results)
{
    char text[TEXT_MAX];

    for (size_t i = 0; i < tl_json_count(results); i++) {
        const struct tl_json *result = tl_json_at(results, i);
        const size_t dots = strlen("… ");
        const char *inner;

        write_excerpt(text, result, "");
        inner = strncmp(text, "… ", dots) == 0 ? text + dots : text;
        if (strlen(inner) >= dots && strcmp(text + strlen(text) - dots, " …") == 0)
            text[strlen(text) - dots] = '\0';
        assert_non_null(strstr(section_at(tl_json_get_str(result, "link"))->text, inner));
    }
}

static void random_headings_find_themselves_and_excerpts_are_quotes(void **state)
{
    struct gen gen = gen_seed(58);
    size_t pages = 0;

    (void)state;
    while (tl_manual_pages[pages].link != NULL)
        pages++;
    for (int round = 0; round < 25; round++) {
        const struct tl_manual_page *page = &tl_manual_pages[gen_below(&gen, pages)];
        const struct tl_manual_section *section = page->sections;
        struct tl_json *found;
        char link[TEXT_MAX];

        while (section[1].level != 0 && gen_below(&gen, 4) != 0)
            section++;
        write_link(link, page, section);
        found = tl_manual_search(tl_manual_pages, section->heading);
        if (place_of(found, link) == 0)
            fail_msg("\"%s\" does not find %s", section->heading, link);
        assert_in_range(tl_json_count(tl_json_get(found, "results")), 1, TL_MANUAL_RESULTS_MAX);
        assert_excerpts_quote(tl_json_get(found, "results"));
        tl_json_free(found);
    }
}

static void every_topic_is_in_the_manual(void **state)
{
    (void)state;
    for (const struct tl_help_topic *topic = tl_help_topics; topic->paths != NULL; topic++)
        if (section_at(topic->link) == NULL)
            fail_msg("manual/topics.c names %s, which the manual lacks", topic->link);
}

static void every_page_with_a_menu_has_a_topic(void **state)
{
    (void)state;
    for (const struct tl_page_route *const *area = tl_staff_pages.areas; *area != NULL; area++)
        for (const struct tl_page_route *route = *area; route->method != NULL; route++)
            if ((route->flags & TL_PAGE_OPEN) == 0 && tl_help_link(route->path) == NULL)
                fail_msg("manual/topics.c lacks %s", route->path);
    assert_string_equal(tl_help_link("/?from=/node"), "/help/staff/today");
    assert_string_equal(tl_help_link("/cases/4f2a?next=/a/b"), "/help/staff/cases#read-a-case");
    assert_string_equal(tl_help_link("/cases/4f2a/reversal"),
                        "/help/guides/payments#record-a-bounced-check");
    assert_null(tl_help_link("/nowhere"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_section_needs_all_words_in_any_order),
        cmocka_unit_test(case_accents_and_endings_do_not_matter),
        cmocka_unit_test(headings_whole_words_and_phrases_come_first),
        cmocka_unit_test(an_excerpt_shows_the_place_with_the_most_words),
        cmocka_unit_test(a_query_without_words_or_with_too_many_says_so),
        cmocka_unit_test(everyday_questions_find_their_section),
        cmocka_unit_test(random_headings_find_themselves_and_excerpts_are_quotes),
        cmocka_unit_test(every_topic_is_in_the_manual),
        cmocka_unit_test(every_page_with_a_menu_has_a_topic)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
