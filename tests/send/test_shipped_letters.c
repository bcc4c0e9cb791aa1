/* Every shipped letter and statement can be printed, and a validation notice takes one page for
 * each language.  With a file name as its argument it also writes the pages there, for
 * print_pages. */
#include "paper/private.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static FILE *dump;

static void check_page(struct tl_layout layouts[2], const struct tl_sample *sample,
                       const struct tl_json *facts, const struct tl_json *page)
{
    if (dump != NULL) {
        struct tl_json *line = tl_json_object();

        tl_json_set(line, "facts", tl_json_keep(facts));
        tl_json_set(line, "page", tl_json_keep(page));
        tl_json_print_line(line, dump);
        tl_json_free(line);
    }
    for (size_t i = 0; i < 2; i++) {
        struct tl_why why;

        if (tl_layout_page(&layouts[i], page, &why) != TL_OK)
            fail_msg("%s: %s", tl_forms[sample->form].file, why.text);
        if (sample->form == TL_FORM_VALIDATION && sample->medium == TL_BY_LETTER)
            assert_int_equal(layouts[i].pages,
                             sample->language == TL_SPANISH && sample->consumer ? 2 : 1);
    }
}

static void print_samples(const struct tl_sender *sender, bool only_letters)
{
    const struct tl_opt_out_ways ways = {.address = "stop@example.com"};
    struct tl_layout layouts[2];
    struct tl_wording *wording;
    struct tl_sample sample;
    size_t notices = 0;

    assert_int_equal(tl_wording_open(&wording, NULL, sender, NULL), TL_OK);
    tl_layout_init(&layouts[0], &(struct tl_pdf_style){TL_PAPER_LETTER, false, NULL});
    tl_layout_init(&layouts[1], &(struct tl_pdf_style){TL_PAPER_A4, false, NULL});
    for (size_t at = 0; tl_sample_at(&at, &sample);) {
        struct tl_json *facts = tl_sample_facts(&sample);
        struct tl_composed composed;

        assert_int_equal(tl_compose(wording, facts, &ways, &composed, NULL), TL_OK);
        if (composed.page != NULL && (sample.medium == TL_BY_LETTER || !only_letters))
            check_page(layouts, &sample, facts, composed.page);
        notices += composed.page != NULL && sample.form == TL_FORM_VALIDATION ? 1 : 0;
        tl_composed_free(&composed);
        tl_json_free(facts);
    }
    assert_true(notices > 0);
    tl_layout_fini(&layouts[0]);
    tl_layout_fini(&layouts[1]);
    tl_wording_close(wording);
}

static void every_sample_prints(void **state)
{
    (void)state;
    print_samples(&tl_sample_sender, false);
}

static void every_letter_prints_with_its_qr_code(void **state)
{
    struct tl_sender sender = tl_sample_sender;

    (void)state;
    sender.portal = "https://account.northfield-services.example.com";
    print_samples(&sender, true);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_sample_prints),
                                       cmocka_unit_test(every_letter_prints_with_its_qr_code)};

    dump = argc > 1 ? fopen(argv[1], "w") : NULL;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
