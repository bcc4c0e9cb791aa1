/* Sets aside what is not the debtor's own, and judges the rest. */
#include "own_text.h"
#include "private.h"

#include "base/mem.h"

#define BIT(name) TL_INTENT_BIT(TL_INTENT_##name)

struct tl_recognizer {
    struct tl_phrase_tables phrases;
    struct tl_classifier *classifier;
};

struct tl_recognizer *tl_recognizer_new(void)
{
    struct tl_recognizer *r = tl_mem_new(1, sizeof *r);

    tl_phrases_init(&r->phrases);
    r->classifier = tl_classifier_new(tl_classifier_weights[0].text);
    return r;
}

void tl_recognizer_free(struct tl_recognizer *recognizer)
{
    if (recognizer != NULL) {
        tl_phrases_fini(&recognizer->phrases);
        tl_classifier_free(recognizer->classifier);
    }
    tl_mem_free(recognizer);
}

/* Returns the intents of a text that is mostly ours, and so says nothing by being unclear. */
static uint32_t search(const struct tl_recognizer *recognizer, struct tl_bytes text)
{
    struct tl_reading reading;
    uint32_t found;

    tl_reading_init(&reading, &recognizer->phrases, text);
    found = reading.found;
    tl_reading_fini(&reading);
    return found;
}

static uint32_t search_plain(const struct tl_recognizer *recognizer, struct tl_bytes text)
{
    struct tl_reading reading;
    uint32_t plain;

    tl_reading_init(&reading, &recognizer->phrases, text);
    plain = reading.plain;
    tl_reading_fini(&reading);
    return plain;
}

static uint32_t consistent(uint32_t found)
{
    if ((found & BIT(IDENTITY_THEFT)) != 0)
        found |= BIT(DISPUTE);
    if ((found & BIT(CEASE)) != 0)
        found &= ~BIT(STOP);
    if ((found & (BIT(DISPUTE) | BIT(REFUSE))) != 0)
        found &= ~BIT(PAYMENT_SENT);
    return found != 0 ? found : BIT(OTHER);
}

static enum tl_urgency urgency_of(const struct tl_intents *intents)
{
    if (intents->understood)
        return TL_URGENCY_ROUTINE;
    if (intents->first == TL_INTENT_SELF_HARM)
        return TL_URGENCY_NOW;
    return intents->first < TL_INTENT_HARDSHIP ? TL_URGENCY_TODAY : TL_URGENCY_NEXT_DAY;
}

static const char *language_of(const struct tl_lexemes *lexemes)
{
    int64_t english = 0;

    for (size_t i = 0; i < lexemes->count; i++) {
        const struct tl_lexeme *lexeme = &lexemes->item[i];

        if (lexeme->terms > 0 && lexeme->slip == TL_SLIP_NONE &&
            lexeme->term[0]->text.ptr[0] >= 'a')
            english += (lexeme->term[0]->languages == TL_IN_ENGLISH) -
                       (lexeme->term[0]->languages == TL_IN_SPANISH);
    }
    return english > 0 ? "en" : english < 0 ? "es" : "";
}

static struct tl_intents read_own(const struct tl_recognizer *recognizer, const char *own)
{
    struct tl_intents out = {.found = BIT(STOP), .understood = true};
    struct tl_reading reading;

    tl_reading_init(&reading, &recognizer->phrases, tl_bytes_str(own));
    if (!tl_reply_is_stop(own)) {
        const struct tl_scores scores = tl_classifier_score(recognizer->classifier, &reading);

        out = tl_verdict(&reading, &scores);
    }
    out.language = language_of(&reading.lexemes);
    tl_reading_fini(&reading);
    return out;
}

static struct tl_bytes within_limit(const char *text, bool *cut)
{
    const size_t len = text != NULL ? strnlen(text, TL_INTENTS_TEXT_MAX + 1u) : 0;

    *cut |= len > TL_INTENTS_TEXT_MAX;
    return tl_bytes(text, len > TL_INTENTS_TEXT_MAX ? TL_INTENTS_TEXT_MAX : len);
}

/* A subject that the writer chose is read with the typed words. */
static struct tl_intents read_typed(const struct tl_recognizer *recognizer, struct tl_bytes subject,
                                    const char *typed)
{
    const size_t cap = subject.len + strlen(typed) + 2u;
    char *own = tl_mem_new(cap + 1u, 1);
    struct tl_buf buf = tl_buf(own, cap);
    struct tl_intents out;

    if (subject.len > 0) {
        tl_buf_put(&buf, subject.ptr, subject.len);
        tl_buf_byte(&buf, '|');
    }
    tl_buf_put(&buf, typed, strlen(typed));
    tl_buf_byte(&buf, '\n');
    out = read_own(recognizer, own);
    tl_mem_free(own);
    return out;
}

/* What was set aside only suggests.  A quote that may be ours speaks of disputes and lawyers. */
static uint32_t suggested(const struct tl_recognizer *recognizer,
                          const struct tl_reply_parts *parts, bool ours_known)
{
    const uint32_t signed_as = search(recognizer, tl_bytes_str(parts->signature)) & ~BIT(ATTORNEY);
    const uint32_t quoted = search(recognizer, tl_bytes_str(parts->quoted));

    return TL_INTENTS_PROTECTED & (signed_as | search(recognizer, tl_bytes_str(parts->doubtful)) |
                                   (ours_known ? quoted : quoted & BIT(SELF_HARM)));
}

struct tl_intents tl_intents_read(const struct tl_recognizer *recognizer, const char *subject,
                                  const char *text)
{
    return tl_intents_read_answer(recognizer, subject, text, NULL);
}

struct tl_intents tl_intents_read_answer(const struct tl_recognizer *recognizer,
                                         const char *subject, const char *text, const char *ours)
{
    bool cut = false;
    const struct tl_bytes title = tl_subject_untagged(within_limit(subject, &cut));
    const bool echo = tl_subject_is_echo(title);
    const uint32_t titled = echo ? search(recognizer, title) & TL_INTENTS_PROTECTED : 0;
    struct tl_reply_parts parts;
    struct tl_intents out;
    uint32_t elsewhere;
    uint32_t sure;

    tl_reply_split(&parts, within_limit(text, &cut), ours);
    out = read_typed(recognizer, echo ? TL_BYTES_NONE : title, parts.typed);
    elsewhere = suggested(recognizer, &parts, ours != NULL) | titled;
    sure = (out.found & ~out.guessed) |
           (ours != NULL && titled != 0 ? search_plain(recognizer, title) : 0);
    if (cut || parts.needs_person || parts.all_aside || elsewhere != 0 || !out.understood)
        out = (struct tl_intents){.found = out.found | elsewhere,
                                  .guessed = (out.found | elsewhere) & ~sure,
                                  .language = out.language};
    tl_reply_parts_fini(&parts);
    sure = consistent(out.found & ~out.guessed);
    out.found = consistent(out.found) | (sure & BIT(STOP));
    out.guessed = out.understood ? 0 : out.found & ~sure & ~BIT(OTHER);
    while ((out.found & TL_INTENT_BIT(out.first)) == 0)
        out.first++;
    out.is_protected = (out.found & TL_INTENTS_PROTECTED) != 0;
    out.urgency = urgency_of(&out);
    return out;
}
