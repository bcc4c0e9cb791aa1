/* Reads a line of a scenario that says what happens, and makes the entry that records it. */
#include "reader.h"

#include "base/mem.h"
#include "mapping/entry_needs.h"
#include "show/entry_text.h"

#define ENTRY_BYTES 8192u

/* A short word for an entry.  The words after it fill `takes` in order, and FIELD=VALUE sets any
 * field.  In `usual`, @ stands for the entry's day. */
static const struct fact_word {
    const char *word;
    const char *type;
    enum tl_fact_author by;
    const char *takes[2];
    size_t needs; /* so many of them */
    const char *usual[2];
} fact_words[] = {
    {"pay", "PAYMENT", TL_FACT_BY_HOLDER, {"amount_minor"}, 1, {"method=transfer"}},
    {"bounce", "PAYMENT_REVERSAL", TL_FACT_BY_HOLDER, .usual = {"reason=bounced"}},
    {"promise", "PROMISE_TO_PAY", TL_FACT_BY_HOLDER, {"amount_minor", "pay_by_on"}, .needs = 2},
    {"dispute", "DISPUTE_OPENED", TL_FACT_BY_HOLDER, {"regime"}, .usual = {"written=true"}},
    {"verify", "VERIFICATION_SENT", .by = TL_FACT_BY_HOLDER},
    {"resolve",
     "DISPUTE_RESOLVED",
     TL_FACT_BY_HOLDER,
     {"outcome", "corrected_minor"},
     .usual = {"outcome=rejected"}},
    {"hold", "HOLD_SET", TL_FACT_BY_HOLDER, {"hold"}, 1, {"reason=scenario"}},
    {"release", "HOLD_RELEASE", TL_FACT_BY_HOLDER, {"hold"}, 1, {"reason=scenario"}},
    {"notice", "NOTICE", TL_FACT_BY_HOLDER, {"kind"}, 1, {"channel=letter"}},
    {"talk", "CONTACT_INBOUND", TL_FACT_BY_HOLDER,
     .usual = {"channel=call", "outcome=conversation"}},
    {"cease", "CEASE_COMMUNICATION", TL_FACT_BY_HOLDER, .usual = {"written=true"}},
    {"attorney", "ATTORNEY_REPRESENTED", .by = TL_FACT_BY_HOLDER},
    {"bankruptcy", "BANKRUPTCY_FILED", TL_FACT_BY_HOLDER, {"chapter"}, .usual = {"chapter=7"}},
    {"death", "DECEASED", TL_FACT_BY_HOLDER, .usual = {"died_on=@"}},
    {"place", "PLACEMENT_OFFER", TL_FACT_BY_CREDITOR, {"agency"}, .needs = 1},
    {"recall", "PLACEMENT_RECALL", .by = TL_FACT_BY_CREDITOR},
    {"accept", "PLACEMENT_ACCEPT", .by = TL_FACT_BY_AGENCY},
    {"reject", "PLACEMENT_REJECT", .by = TL_FACT_BY_AGENCY},
    {"return",
     "PLACEMENT_RETURN",
     TL_FACT_BY_AGENCY,
     {"reason"},
     .usual = {"reason=uncollectible"}},
    {"object", "RECALL_OBJECTION", .by = TL_FACT_BY_AGENCY}};

/* Any type of entry about a debt can be named as well. */
static struct fact_word word_named(struct scenario_reader *r, const char *word)
{
    const struct tl_type_info *type = tl_type_named(tl_bytes_str(word));
    TL_EMPTY_TEXT(known);

    for (size_t i = 0; i < TL_COUNT(fact_words); i++) {
        if (strcmp(fact_words[i].word, word) == 0)
            return fact_words[i];
        tl_text_add(&known, "%s, ", fact_words[i].word);
    }
    if (type == NULL || type->derived || !type->about_case)
        tl_reader_fail(r, "'%s' is no fact; write expect, %sor a type of entry such as CHARGE",
                       TL_BRIEF(40, word), known);
    return (struct fact_word){.word = word, .type = word};
}

/* A scenario writes amounts and days as people do, and an entry in minor units and dates. */
static void field_set(struct scenario_reader *r, struct tl_entry_text *text, const char *name,
                      const char *value)
{
    const struct tl_field *field = tl_record_field(text->type->body, tl_bytes_str(name));
    struct tl_why why = {0};

    if (field != NULL && field->kind == TL_FIELD_ENUM)
        (void)tl_reader_word(r, value, field->aux);
    else if (field != NULL && tl_ends_with(name, "_minor"))
        value = tl_reader_own(r, tl_text_print("%" PRId64, tl_reader_amount(r, value)));
    else if (field != NULL && field->kind == TL_FIELD_I32)
        value = tl_reader_own(
            r, tl_text_copy(TL_DATE(strcmp(value, "@") == 0 ? text->entry.value_date
                                                            : tl_reader_day(r, value))));
    else if (strcmp(name, "agency") == 0)
        tl_reader_agency(r, value);
    if (tl_entry_text_set(text, tl_bytes_str(name), tl_bytes_str(value), &why) != TL_OK)
        tl_reader_fail(r, "%s", why.text);
}

static void pair_set(struct scenario_reader *r, struct tl_entry_text *text, const char *pair)
{
    const int len = (int)strcspn(pair, "=");
    TL_TEXT(name, "%.*s", len, pair);

    field_set(r, text, name, pair + len + 1);
}

static void read_values(struct scenario_reader *r, const struct fact_word *word,
                        struct tl_scenario_fact *fact, struct tl_entry_text *text)
{
    static const char *const authors[] = {"holder", "creditor", "agency", "bureau"};
    size_t taken = 0;

    while (r->next < r->words && r->status == TL_OK) {
        const char *next = tl_reader_next(r);

        if (strcmp(next, "by") == 0 || strcmp(next, "to") == 0) {
            fact->by = tl_reader_word(r, tl_reader_next(r), &(struct tl_names){authors, 4});
        } else if (strcmp(next, "dated") == 0) {
            text->entry.value_date = tl_reader_day(r, tl_reader_next(r));
        } else if (strchr(next, '=') != NULL) {
            pair_set(r, text, next);
        } else if (taken == TL_COUNT(word->takes) || word->takes[taken] == NULL) {
            tl_reader_fail(r, "'%s' is one word too many for '%s'", TL_BRIEF(40, next), word->word);
        } else if (strcmp(next, "until") != 0) {
            fact->pays_all = text->entry.type == TL_ENTRY_PAYMENT && strcmp(next, "all") == 0;
            field_set(r, text, word->takes[taken++], fact->pays_all ? "1" : next);
        }
    }
    if (taken < word->needs)
        tl_reader_fail(r, "'%s' needs a value for %s; see docs/reference/scenarios.md", word->word,
                       word->takes[taken]);
}

/* The line of the last payment that has not come back; 0: there is none. */
static uint32_t last_payment(const struct tl_scenario *s)
{
    uint32_t returned = 0;

    for (size_t i = s->facts; i-- > 0;) {
        struct tl_entry entry;

        if (s->fact[i].undoes != 0)
            returned++;
        else if (tl_entry_decode(&entry, NULL, NULL, s->fact[i].entry) == TL_OK &&
                 entry.type == TL_ENTRY_PAYMENT && returned-- == 0)
            return s->fact[i].line;
    }
    return 0;
}

/* Each entry has its line as its reference, which also names a payment. */
static const char *reference_of(struct scenario_reader *r, uint32_t line)
{
    return tl_reader_own(r, tl_text_print("line-%" PRIu32, line));
}

static void entry_finish(struct scenario_reader *r, struct tl_scenario_fact *fact,
                         struct tl_entry_text *text)
{
    uint8_t memory[ENTRY_BYTES];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    struct tl_why why = {0};
    const char *lacks;

    if (text->entry.type == TL_ENTRY_PAYMENT_REVERSAL && text->body.reversal.payment.len == 0) {
        fact->undoes = last_payment(r->out);
        if (fact->undoes == 0)
            tl_reader_fail(r, "no payment is left that could come back; put a 'pay' before it");
        field_set(r, text, "payment", reference_of(r, fact->undoes));
    }
    lacks = tl_entry_lacks(text->type, text->given);
    if (lacks != NULL)
        tl_reader_fail(r, "%s needs %s=VALUE", text->type->name, lacks);
    if (text->entry.value_date > fact->on)
        tl_reader_fail(r, "a fact cannot be dated after the day it is recorded");
    text->entry.case_id = r->out->id;
    text->entry.ext_ref = tl_bytes_str(reference_of(r, fact->line));
    if (tl_entry_text_write(text, &out, &why) != TL_OK)
        tl_reader_fail(r, "%s", why.text);
    fact->entry = tl_bytes(tl_reader_own(r, tl_mem_copy((const char *)memory, out.len)), out.len);
}

void tl_reader_fact(struct scenario_reader *r, struct tl_scenario_fact fact)
{
    struct tl_scenario *s = r->out;
    const struct fact_word word = word_named(r, tl_reader_next(r));
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);

    if (s->facts > 0 && fact.on < s->fact[s->facts - 1u].on)
        tl_reader_fail(r, "this comes before the fact on line %" PRIu32 "; list facts in order",
                       s->fact[s->facts - 1u].line);
    if (r->status == TL_OK)
        r->status = tl_entry_text_init(text, word.type, r->why);
    if (r->status == TL_OK) {
        fact.by = word.by;
        text->entry.value_date = fact.on;
        for (size_t i = 0; i < TL_COUNT(word.usual) && word.usual[i] != NULL; i++)
            pair_set(r, text, word.usual[i]);
        read_values(r, &word, &fact, text);
        entry_finish(r, &fact, text);
        TL_APPEND(s->fact, s->facts, r->fact_cap, fact);
    }
    tl_mem_free(text);
}
