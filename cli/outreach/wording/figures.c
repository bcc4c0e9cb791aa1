#include "private.h"

#include "phrases.h"

#include "base/mem.h"
#include "base/short_number.h"
#include "cases/growth.h"

struct tl_json *tl_figures_number(const char *number, bool consumer)
{
    char room[TL_SHORT_NUMBER_TEXT];

    return tl_typed_line(consumer ? tl_short_number(room, number) : number);
}

/* ---- a growing balance ---- */

/* The sentence speaks of "this balance", so it names the debts unless it is true of all. */
static void add_sentence(struct tl_draft *to, const struct tl_json *facts, unsigned growth,
                         bool spanish)
{
    const struct tl_json *debts = tl_json_get(facts, "debts");
    struct tl_draft numbers = {0};
    size_t count = 0;

    TL_EACH_ITEM (debt, debts) {
        struct tl_json *number;

        if (tl_json_get_int(debt, "growth") != growth || ++count > TL_EMAIL_DEBTS_MAX + 1u)
            continue;
        number = tl_figures_number(tl_json_get_str(debt, "number"),
                                   tl_json_get_bool(facts, "consumer") ||
                                       tl_json_get_bool(debt, "consumer"));
        tl_draft_add(&numbers, count > 1 ? ", " : spanish ? "Sobre " : "About ");
        tl_draft_add(&numbers,
                     count > TL_EMAIL_DEBTS_MAX || number == NULL ? "..." : tl_json_chars(number));
        tl_json_free(number);
    }
    if (count > 0 && to->len > 0)
        tl_draft_add(to, " ");
    if (count > 0 && count < tl_json_count(debts)) {
        tl_draft_add(to, numbers.text);
        tl_draft_add(to, ": ");
    }
    if (count > 0)
        tl_draft_add(to, tl_growth_words(growth, spanish));
    tl_mem_free(numbers.text);
}

static bool states(const struct tl_json *block, const char *const *amounts)
{
    struct tl_json *one = tl_json_array();
    bool found = false;
    char *words;

    tl_json_add(one, tl_json_keep(block));
    words = tl_blocks_plain(one);
    for (; *amounts != NULL && !found; amounts++)
        found = strstr(words, *amounts) != NULL;
    tl_mem_free(words);
    tl_json_free(one);
    return found;
}

static struct tl_json *paragraph_of(const char *words)
{
    struct tl_json *block = tl_json_object();
    struct tl_json *spans = tl_json_array();

    tl_json_add(spans, tl_json_str(words));
    tl_json_set_str(block, "type", "paragraph");
    tl_json_set(block, "text", spans);
    return block;
}

/* A table that follows the amount belongs to it. */
static void insert(struct tl_markup *markup, const char *const *amounts, const char *words)
{
    const size_t count = tl_json_count(markup->blocks);
    struct tl_json *all;
    size_t at = 0;

    while (at < count && !states(tl_json_at(markup->blocks, at), amounts))
        at++;
    while (at + 1u < count && tl_block_is(tl_json_at(markup->blocks, at + 1u), "table"))
        at++;
    all = tl_json_array();
    for (size_t i = 0; i < count; i++) {
        tl_json_add(all, tl_json_keep(tl_json_at(markup->blocks, i)));
        if (i == at)
            tl_json_add(all, paragraph_of(words));
    }
    tl_json_free(markup->blocks);
    markup->blocks = all;
}

void tl_figures_add_growth(struct tl_markup *markup, const struct tl_json *facts,
                           enum tl_language language, const char *const *amounts)
{
    struct tl_draft words = {0};

    for (unsigned growth = 1; growth <= (TL_GROWS_BY_INTEREST | TL_GROWS_BY_FEES); growth++)
        add_sentence(&words, facts, growth, language == TL_SPANISH);
    if (words.len > 0)
        insert(markup, amounts, words.text);
    tl_mem_free(words.text);
}

/* Its `total` is that payment. */
static bool is_about_a_payment(const struct tl_occasion *o)
{
    return o->form == TL_FORM_DEBIT || o->form == TL_FORM_CHARGE ||
           o->form == TL_FORM_AUTHORIZATION || o->form == TL_FORM_FAILED ||
           o->form == TL_FORM_TEXT_FAILED || o->form == TL_FORM_THANKS ||
           (tl_fact_text(o->facts, "plan") != NULL && !tl_json_has_str(o->facts, "plan", "ended"));
}

void tl_figures_add_to_step(struct tl_markup *markup, const struct tl_finished *message)
{
    const struct tl_occasion *o = message->o;
    const char *total = is_about_a_payment(o) ? NULL : tl_fact_text(message->view, "total");
    const char *amount = total != NULL ? tl_fact_text(message->view, "amount") : NULL;

    tl_figures_add_growth(
        markup, o->facts, o->language,
        (const char *const[]){tl_fact_text(message->view, "owed"), total, amount, NULL});
}

/* ---- a time-barred debt ---- */

static bool names_barred(const struct tl_json *facts)
{
    const struct tl_json *debts = tl_json_get(facts, "debts");

    TL_EACH_ITEM (debt, debts)
        if (tl_json_get_bool(debt, "time_barred"))
            return true;
    return false;
}

/* 12 CFR 1006.26(b).  The disclosure itself says that nobody will sue. */
enum tl_status tl_figures_check_threat(const struct tl_markup *markup,
                                       const struct tl_finished *message, struct tl_why *why)
{
    const char *disclosure = tl_fact_text(message->view, "time_barred_disclosure");
    const char *word;
    char *words;

    if (!message->o->consumer || !names_barred(message->o->facts))
        return TL_OK;
    words = tl_one_line(tl_blocks_plain(markup->blocks));
    if (disclosure != NULL) {
        char *line = tl_one_line(tl_mem_copy(disclosure, strlen(disclosure)));

        for (char *at = line[0] != '\0' ? strstr(words, line) : NULL; at != NULL;
             at = strstr(at + 1, line))
            (void)memset(at, '.', strlen(line));
        tl_mem_free(line);
    }
    word = tl_word_of_suit(words);
    tl_mem_free(words);
    if (word == NULL)
        return TL_OK;
    return tl_why_set(why, TL_ERR_ENCODING,
                      "the debt is time-barred, so \"%s\" or your own words must not say \"%s\"",
                      message->file, word);
}
