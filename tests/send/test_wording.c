/* The shipped wording, and what happens to a user's. */
#include "wording/compose.h"

#include "base/mem.h"
#include "gen.h"
#include "paper/pdf.h"
#include "wording/files.h"
#include "wording/private.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define COUNT(array)      (sizeof(array) / sizeof(array)[0])
#define has(text, part)   assert_non_null(strstr(text, part))
#define lacks(text, part) assert_null(strstr(text, part))

static char folder[] = "/tmp/tally-wording-XXXXXX";
static struct tl_wording *shipped;
static struct tl_why why;
static struct tl_composed out;

static struct tl_json *facts_of(enum tl_form form, enum tl_medium medium, bool collector)
{
    return tl_sample_facts(&(struct tl_sample){.form = form,
                                               .medium = medium,
                                               .level = 1,
                                               .consumer = collector,
                                               .third_party = collector});
}

static void compose_with(const struct tl_wording *wording, struct tl_json *take,
                         enum tl_status expected)
{
    enum tl_status status;

    tl_composed_free(&out);
    why = (struct tl_why){0};
    status = tl_compose(wording, take, NULL, &out, &why);
    tl_json_free(take);
    if (status != expected)
        fail_msg("%s: %s", tl_status_name(status), why.text);
}

static struct tl_json *with(struct tl_json *facts, const char *key, const char *text)
{
    tl_json_set_str(facts, key, text);
    return facts;
}

static void expect_in_page(const char *part, bool there)
{
    char *page = tl_json_dump(out.page);

    if ((strstr(page, part) != NULL) != there)
        fail_msg("%s in %s", part, page);
    tl_mem_free(page);
}

static void check_collector(const struct tl_sample *s)
{
    has(out.text, s->language == TL_SPANISH ? "es un cobrador de deudas" : "is a debt collector");
    if (s->medium == TL_BY_TEXT) {
        lacks(out.text, "$");
        lacks(out.text, "Maple");
    }
    if (s->medium == TL_BY_EMAIL) {
        lacks(out.subject, "Maple");
        lacks(out.subject, "ay");
        if (s->form != TL_FORM_OWN && s->form != TL_FORM_THANKS && !tl_forms[s->form].alone)
            expect_in_page(s->language == TL_SPANISH ? "cobrador" : "debt collector", true);
    }
    if (s->medium == TL_BY_LETTER)
        expect_in_page("\"sender\":[\"PO Box 120\",\"Dayton, OH 45401\"]", true);
}

static void check_sample(const struct tl_sample *s)
{
    assert_string_equal(out.language, s->language == TL_SPANISH ? "es" : "en");
    assert_int_equal(
        out.page != NULL,
        s->form != TL_FORM_OWN && s->form != TL_FORM_THANKS &&
            (s->medium == TL_BY_LETTER || (s->medium == TL_BY_EMAIL && !tl_forms[s->form].alone)));
    lacks(out.text, "**");
    lacks(out.text, "..");
    lacks(out.text, " .");
    if (s->medium == TL_BY_EMAIL || s->medium == TL_BY_TEXT)
        has(out.text, "STOP");
    if (s->medium == TL_BY_EMAIL)
        lacks(out.html, "src=");
    if (s->medium == TL_BY_TEXT) /* letters outside GSM 03.38 */
        assert_null(strpbrk(out.text, "\n\xa1\xad\xb3\xba"));
    if (s->form == TL_FORM_CALL_CONSUMER) {
        lacks(out.text, "Rivera");
        lacks(out.text, "Maple");
        has(out.text, "9 3 7, 5 5 5, 0 1 4 2");
    } else if (s->consumer && s->third_party) {
        check_collector(s);
    } else {
        lacks(out.text, "collector");
        lacks(out.text, "cobrador");
    }
    if (s->medium != TL_BY_VOICE)
        assert_int_equal(strstr(out.text, "will not sue") != NULL, s->barred);
}

static void every_sample_is_worded(void **state)
{
    struct tl_pdf_maker *maker = tl_pdf_maker_new(&(struct tl_pdf_style){0});
    uint64_t forms = 0;
    struct tl_sample s;

    (void)state;
    for (size_t at = 0; tl_sample_at(&at, &s);) {
        struct tl_bytes pdf;

        compose_with(shipped, tl_sample_facts(&s), TL_OK);
        check_sample(&s);
        forms |= UINT64_C(1) << s.form;
        if (out.page != NULL && s.full && s.consumer && s.third_party &&
            tl_pdf_make(maker, out.page, &pdf, &why) != TL_OK)
            fail_msg("%s", why.text);
    }
    assert_int_equal(forms, (UINT64_C(1) << TL_FORM_STATEMENT) - 1u);
    tl_pdf_maker_free(maker);
}

/* The sample with something set in its first debt. */
static struct tl_json *with_debt(struct tl_json *facts, const char *key, struct tl_json *value)
{
    struct tl_json *debt = tl_json_keep(tl_json_at(tl_json_get(facts, "debts"), 0));

    tl_json_set(debt, key, value);
    tl_json_free(debt);
    return facts;
}

static void figures_are_true_in_every_sample(void **state)
{
    static const char card[] = "4111 1111 1111 1234";
    struct tl_sample s;

    (void)state;
    for (size_t at = 0; tl_sample_at(&at, &s);) {
        struct tl_json *facts;

        if (s.language != TL_ENGLISH || s.barred || s.level != 1)
            continue;
        facts = with_debt(tl_sample_facts(&s), "number", tl_json_str(card));
        compose_with(shipped, with_debt(facts, "growth", tl_json_int(1)), TL_OK);
        if (s.form <= TL_FORM_NOTICE || s.form == TL_FORM_TEXT_REMINDER)
            assert_int_equal(strstr(out.text, "Interest is added") != NULL,
                             strchr(out.text, '$') != NULL);
        if (s.consumer)
            lacks(out.text, card);
        if (s.consumer && out.page != NULL)
            expect_in_page(card, false);
        if (s.form == TL_FORM_REMINDER_1)
            has(out.text, s.consumer ? "XXXX1234" : card);
        if (s.medium == TL_BY_VOICE && s.consumer)
            assert_int_equal(strstr(out.text, "press") == NULL, s.third_party);
    }
    compose_with(shipped, facts_of(TL_FORM_REMINDER_1, TL_BY_LETTER, true), TL_OK);
    lacks(out.text, "may be higher");
}

static void no_suit_is_threatened_on_an_old_debt(void **state)
{
    (void)state;
    for (int barred = 0; barred < 2; barred++)
        compose_with(shipped,
                     with_debt(with(facts_of(TL_FORM_DEMAND, TL_BY_LETTER, true), "own_text",
                                    "Pay, or we will take legal action."),
                               "time_barred", tl_json_bool(barred != 0)),
                     barred != 0 ? TL_ERR_ENCODING : TL_OK);
}

static void spanish_validation_has_the_english_one(void **state)
{
    (void)state;
    compose_with(shipped, with(facts_of(TL_FORM_VALIDATION, TL_BY_LETTER, true), "language", "es"),
                 TL_OK);
    has(out.text, "a más tardar el 8 de abril de 2026");
    has(strstr(out.text, "¿Cómo desea responder?"), "by April 8, 2026");
    has(out.text, "[ ] This is not my debt.");
    expect_in_page("\"type\":\"break\",\"language\":\"en\"", true);
    compose_with(shipped,
                 with(with(facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, true), "language", "es"),
                      "time_barred_disclosure", "Too **old**.\r\n- See | this\\."),
                 TL_OK);
    assert_string_equal(out.language, "en");
    has(out.text, "Too **old**.\n- See | this\\.");
}

static struct tl_json *many_debts(size_t count, int64_t total_minor)
{
    struct tl_json *facts = facts_of(TL_FORM_REMINDER_1, TL_BY_EMAIL, true);
    struct tl_json *debts = tl_json_array();

    for (size_t i = 0; i < count; i++) {
        struct tl_json *debt = tl_json_object();
        char number[24];

        (void)snprintf(number, sizeof number, "N-%zu", i + 1u);
        tl_json_set_str(debt, "number", number);
        tl_json_set_int(debt, "currency", i % 3 == 2 ? 392 : 840);
        tl_json_set_int(debt, "asked_minor", 1000);
        tl_json_set_int(debt, "days_past_due", 3);
        tl_json_set(debt, "time_barred", tl_json_bool(i == 1));
        tl_json_add(debts, i == 1 ? with(debt, "creditor", "Oak Bank") : debt);
    }
    tl_json_set(facts, "debts", debts);
    tl_json_set_int(facts, "credit_minor", 1);
    tl_json_set_int(facts, "total_minor", total_minor);
    return facts;
}

static void hundreds_of_debts_in_two_currencies(void **state)
{
    (void)state;
    compose_with(shipped, with(many_debts(600, 399999), "time_barred_disclosure", "Old."), TL_OK);
    has(out.text, "3,999.99 USD and 200,000 JPY is past due");
    has(out.text, "owe to Maple Supply Co. and Oak Bank.");
    has(out.text, "580 more, in the attached statement");
    has(out.text, "About N-2: Old.");
    lacks(out.text, "N-21");
    assert_true(strlen(out.html) < 50000);
    expect_in_page("N-600", true);
    expect_in_page("attached", false);
}

static void wrong_facts_are_refused(void **state)
{
    struct tl_json *facts = facts_of(TL_FORM_VALIDATION, TL_BY_LETTER, true);

    (void)state;
    tl_json_set_int(facts, "fees_minor", 1);
    compose_with(shipped, facts, TL_ERR_USAGE);
    has(why.text, "itemization");
    compose_with(shipped, many_debts(2, 2000), TL_ERR_USAGE);
    has(why.text, "not the sum");
    compose_with(shipped, many_debts(0, 0), TL_ERR_USAGE);
    compose_with(shipped, with(facts_of(TL_FORM_VALIDATION, TL_BY_LETTER, true), "dispute_by", ""),
                 TL_ERR_USAGE);
    compose_with(shipped,
                 with(facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, false), "pay_by", "2026-02-30"),
                 TL_ERR_USAGE);
    compose_with(
        shipped,
        with(facts_of(TL_FORM_LEGAL, TL_BY_LETTER, true), "time_barred_disclosure", "Old."),
        TL_ERR_USAGE);
    compose_with(shipped, facts_of(TL_FORM_VALIDATION, TL_BY_EMAIL, true), TL_ERR_NOT_FOUND);
    compose_with(shipped, tl_json_object(), TL_ERR_NOT_FOUND);
}

static void a_sender_with_only_a_name(void **state)
{
    struct tl_sender sender = {.name = "Ace Collections", .language = "es"};
    struct tl_wording *w;

    (void)state;
    assert_int_equal(tl_wording_open(&w, NULL, &sender, &why), TL_OK);
    compose_with(w, with(facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, true), "language", ""), TL_OK);
    assert_string_equal(out.subject, "Un mensaje sobre su cuenta");
    has(out.text, "hay un error, responda a este correo.");
    compose_with(w, facts_of(TL_FORM_VALIDATION, TL_BY_LETTER, true), TL_ERR_USAGE);
    assert_string_equal(why.field, "address");
    compose_with(w, facts_of(TL_FORM_CALL_CONSUMER, TL_BY_VOICE, true), TL_ERR_USAGE);
    assert_string_equal(why.field, "phone");
    sender.phone = "+19375550142";
    compose_with(w, facts_of(TL_FORM_CALL_CONSUMER, TL_BY_VOICE, true), TL_ERR_USAGE);
    assert_string_equal(why.field, "contact");
    sender.contact = "Owen Payne";
    compose_with(w, facts_of(TL_FORM_CALL_CONSUMER, TL_BY_VOICE, true), TL_ERR_USAGE);
    assert_string_equal(why.field, "name");
    sender.name = "Owens Group";
    compose_with(w, facts_of(TL_FORM_CALL_CONSUMER, TL_BY_VOICE, true), TL_OK);
    has(out.text, "Owen Payne at 1, 9 3 7, 5 5 5, 0 1 4 2.");
    tl_wording_close(w);
}

static void addresses_become_lines(void **state)
{
    static const char *const cases[][2] = {
        {"1 Elm St, Suite 4, New York, NY 10001",
         "[\"1 Elm St\",\"Suite 4\",\"New York, NY 10001\"]"},
        {"Ace, Inc., 1 Elm St, Akron, OH, 44301", "[\"1 Elm St\",\"Akron, OH, 44301\"]"},
        {"ace, inc.\r\n1 Elm St, Rear\r\nAkron, Ohio\n", "[\"1 Elm St, Rear\",\"Akron, Ohio\"]"}};

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        struct tl_json *lines = tl_postal_sender(
            &(struct tl_sender){.name = "Ace, Inc.", .address = cases[i][0]}, false);
        char *text = tl_json_dump(lines);

        assert_string_equal(text, cases[i][1]);
        tl_mem_free(text);
        tl_json_free(lines);
    }
}

static size_t occurrences(const char *text, const char *parts)
{
    size_t count = 0;

    for (; *text != '\0'; text++)
        count += strchr(parts, *text) != NULL;
    return count;
}

/* Whatever a name holds, the email keeps its tags and lines, and shows the name. */
static void names_stay_text(void **state)
{
    static const char *const pieces[] = {"**",  "|", "\\",    "<b>",      "\"", "{{a}}", "@form",
                                         "# x", "é", "&amp;", "\n\n@end", "\r", "\x02",  "..."};
    struct gen gen = gen_seed(28);
    size_t tags;
    size_t lines;

    (void)state;
    compose_with(shipped, facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, true), TL_OK);
    tags = occurrences(out.html, "<>\"");
    lines = occurrences(out.text, "\r\n");
    for (int round = 0; round < 200; round++) {
        const uint64_t kinds = round % 2 == 0 ? 10 : COUNT(pieces);
        char name[40];

        (void)snprintf(name, sizeof name, "%s%sz%s", pieces[gen_below(&gen, kinds)],
                       pieces[gen_below(&gen, kinds)], pieces[gen_below(&gen, kinds)]);
        compose_with(shipped, with(facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, true), "name", name),
                     TL_OK);
        assert_int_equal(occurrences(out.html, "<>\""), tags);
        assert_int_equal(occurrences(out.text, "\r\n"), lines);
        if (round % 2 == 0)
            has(out.text, name);
    }
}

/* ---- a user's templates ---- */

static const char *path_of(const char *name)
{
    static char path[TL_PATH_MAX];

    assert_true(tl_path_join(path, sizeof path, folder, name));
    return path;
}

/* Loads the shipped file with one change, or else a new file. */
static struct tl_wording *edited(const char *name, const char *old, const char *new,
                                 const char *refusal)
{
    FILE *file = fopen(path_of(name), "w");
    struct tl_template_source source = {0};
    struct tl_wording *w = NULL;
    enum tl_status status;

    assert_non_null(file);
    if (old != NULL && tl_wording_files_find(&(struct tl_wording_files){0}, name, &source)) {
        const char *text = (const char *)source.text.ptr;
        const char *at = strstr(text, old);

        assert_non_null(at);
        (void)fprintf(file, "%.*s%s%s", (int)(at - text), text, new, at + strlen(old));
    } else {
        (void)fputs(new, file);
    }
    assert_int_equal(fclose(file), 0);
    why = (struct tl_why){0};
    status = tl_wording_open(&w, folder, &tl_sample_sender, &why);
    assert_int_equal(unlink(path_of(name)), 0);
    if (refusal == NULL ? status != TL_OK
                        : status != TL_ERR_ENCODING || strstr(why.text, refusal) == NULL)
        fail_msg("%s: %s: %s", name, tl_status_name(status), why.text);
    return w;
}

static void a_lost_disclosure_is_refused(void **state)
{
    static const char *const cases[][4] = {
        {"en/closing.txt", "~ {{opt_out}}", "", "the way to opt out"},
        {"en/closing.txt", "~ {{opt_out}}", "@contact {{opt_out}}", "the way to opt out"},
        {"es/opening.txt", "{{collector_statement}}", "", "debt collector statement"},
        {"en/time_barred.txt", NULL, "", "time-barred"},
        {"en/statement.txt", "{{> debts}}", "", "statement.txt\" leaves out the amount"},
        {"en/debit_notice.txt", "{{pay_by}}", "Friday", "the date of payment"},
        {"en/validation.txt", "- {{.}}", "", "validation rights"},
        {"en/validation.txt", "@form", "", "response form"},
        {"en/validation.txt", "@left", "@form\n@left", "leaves out"},
        {"en/itemization.txt", "{{fees}}", "", "{{fees}}"},
        {"es/text_ending.txt", "{{opt_out}}", "", "the way to opt out"},
        {"en/call_business.txt", "{{opt_out}}", "", "the way to opt out"},
        {"en/call_consumer.txt", "Hello,", "{{total}}", "line 2: unknown name \"total\""},
        {"en/call_consumer.txt", "Hello,", "Payment is late.", "reveals a debt"},
        {"en/collector_subject.txt", NULL, "Collection notice", "reveals a debt"},
        {"email.html", "#535b66\">{{> spans}}</p>", "\"></p>", "email.html\" leaves out the way"},
        {"en/predue_reminder.txt", "@subject", "", "no subject"},
        {"en/predue_reminder.txt", "@subject", "@topic", "a line begins with @"},
        {"en/predue_reminder.txt", "This is", "{{customer}}", "line 4: \"customer\" has no value"},
        {"en/predue_reminder.txt", "This is", "**This is", "bold type"},
        {"en/reminder1.txt", NULL, "x", "is not a template"},
        {"demand.txt", NULL, "x", "is not a template"},
        {"en/demand.rtf", NULL, "x", "is not a template"},
    };

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++)
        assert_null(edited(cases[i][0], cases[i][1], cases[i][2], cases[i][3]));
}

static void a_condition_cannot_hide_one(void **state)
{
    struct tl_wording *w =
        edited("en/closing.txt", "{{opt_out}}", "{{^more_debts}}{{opt_out}}{{/more_debts}}", NULL);

    (void)state;
    compose_with(w, many_debts(2, 1999), TL_OK);
    compose_with(w, many_debts(30, 19999), TL_ERR_ENCODING);
    has(why.text, "the way to opt out");
    tl_wording_close(w);
}

static void windows_files_are_read(void **state)
{
    struct tl_wording *w = edited(
        "es/contact.txt", NULL, "\xef\xbb\xbf¿Preguntas?\r\nLlámenos.\r\n\r\n- Gracias\r\n", NULL);

    (void)state;
    compose_with(w, with(facts_of(TL_FORM_DEMAND, TL_BY_EMAIL, false), "language", "es"), TL_OK);
    has(out.text, "\n¿Preguntas? Llámenos.\n\n- Gracias\n");
    tl_wording_close(w);
}

static void exported_files_load_and_stay(void **state)
{
    struct tl_wording *w;
    size_t written;
    size_t kept;
    size_t count;

    (void)state;
    assert_int_equal(tl_wording_export(folder, &count, &kept, &why), TL_OK);
    assert_int_equal(kept, 0);
    assert_int_equal(tl_wording_open(&w, folder, &tl_sample_sender, &why), TL_OK);
    tl_wording_close(w);
    assert_int_equal(unlink(path_of("es/demand.txt")), 0);
    assert_int_equal(tl_wording_export(folder, &written, &kept, &why), TL_OK);
    assert_int_equal(written, 1);
    assert_int_equal(kept, count - 1u);
    for (const struct tl_shipped_file *file = tl_shipped_templates; file->name != NULL; file++)
        assert_int_equal(unlink(path_of(file->name)), 0);
    assert_int_equal(tl_wording_open(&w, path_of("absent"), &tl_sample_sender, &why), TL_ERR_IO);
}

static int begin(void **state)
{
    (void)state;
    return mkdtemp(folder) == NULL || tl_dir_make(path_of("en"), TL_FILE_PUBLIC, &why) != TL_OK ||
           tl_dir_make(path_of("es"), TL_FILE_PUBLIC, &why) != TL_OK ||
           tl_wording_open(&shipped, NULL, &tl_sample_sender, &why) != TL_OK;
}

static int end(void **state)
{
    (void)state;
    tl_composed_free(&out);
    tl_wording_close(shipped);
    return rmdir(path_of("en")) != 0 || rmdir(path_of("es")) != 0 || rmdir(folder) != 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_sample_is_worded),
                                       cmocka_unit_test(figures_are_true_in_every_sample),
                                       cmocka_unit_test(no_suit_is_threatened_on_an_old_debt),
                                       cmocka_unit_test(spanish_validation_has_the_english_one),
                                       cmocka_unit_test(hundreds_of_debts_in_two_currencies),
                                       cmocka_unit_test(wrong_facts_are_refused),
                                       cmocka_unit_test(a_sender_with_only_a_name),
                                       cmocka_unit_test(addresses_become_lines),
                                       cmocka_unit_test(names_stay_text),
                                       cmocka_unit_test(a_lost_disclosure_is_refused),
                                       cmocka_unit_test(a_condition_cannot_hide_one),
                                       cmocka_unit_test(windows_files_are_read),
                                       cmocka_unit_test(exported_files_load_and_stay)};

    return cmocka_run_group_tests(tests, begin, end);
}
