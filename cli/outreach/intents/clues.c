/* Turns a clause into features. */
#include "clues.h"

#define STEM_LETTERS 4u
#define BEHIND       3u /* words before a word that make a feature with it */

static void give(const struct tl_feature_sink *sink, struct tl_bytes left, const char *sign,
                 struct tl_bytes right)
{
    uint8_t room[2u * TL_TERM_MAX + 8u];
    struct tl_buf out = tl_buf(room, sizeof room);

    tl_buf_put(&out, left.ptr, left.len);
    tl_buf_put(&out, sign, strlen(sign));
    tl_buf_put(&out, right.ptr, right.len);
    sink->take(sink->context, tl_bytes(room, out.len));
}

/* The word that a slip most likely meant; else the word as typed. */
static struct tl_bytes meant(const struct tl_lexeme *lexeme)
{
    for (size_t i = 0; i < lexeme->terms && lexeme->slip == TL_SLIP_LIKELY; i++) {
        const struct tl_bytes text = lexeme->term[i]->text;

        if (text.ptr[0] != '<' && text.ptr[text.len - 1u] != '*')
            return text;
    }
    return tl_bytes_str(lexeme->word);
}

static void give_words(const struct tl_feature_sink *sink, const struct tl_lexeme *lexeme,
                       const struct tl_clause_note *note)
{
    struct tl_bytes before = tl_bytes_str("^");

    for (; lexeme->terms > 0; lexeme++, note++) {
        const struct tl_bytes word = tl_bytes_str(note->denied ? note->kind : lexeme->word);

        sink->take(sink->context, word);
        give(sink, before, "_", word);
        if (word.len > STEM_LETTERS && word.ptr[0] >= 'a')
            give(sink, tl_bytes(word.ptr, STEM_LETTERS), "*", tl_bytes_str(""));
        before = word;
    }
    give(sink, before, "_", tl_bytes_str("$"));
}

/* The clause again, with slips mended and each run of a class as one word. */
static void give_kinds(const struct tl_feature_sink *sink, const struct tl_lexeme *lexeme,
                       const struct tl_clause_note *note)
{
    struct tl_bytes before[BEHIND] = {tl_bytes_str("^")};

    for (size_t count = 0; lexeme->terms > 0; lexeme++, note++) {
        const struct tl_bytes word = note->kind != NULL ? tl_bytes_str(note->kind) : meant(lexeme);

        if (note->kind != NULL && tl_bytes_eq(word, before[0]))
            continue;
        sink->take(sink->context, word);
        give(sink, before[0], "_", word);
        for (size_t i = BEHIND - 1u; i > 0; i--) {
            if (i < count)
                give(sink, before[i], "+", word);
            before[i] = before[i - 1u];
        }
        before[0] = word;
        count++;
    }
    give(sink, before[0], "_", tl_bytes_str("$"));
}

static void give_findings(const struct tl_feature_sink *sink, const struct tl_clause_note *clause)
{
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        const struct tl_bytes name = tl_bytes_str(tl_intent_names[intent].word);

        if ((clause->hinted & TL_INTENT_BIT(intent)) != 0)
            give(sink, tl_bytes_str("=hint"), ":", name);
        if ((clause->found & ~TL_INTENTS_FOR_PERSON & TL_INTENT_BIT(intent)) != 0)
            give(sink, tl_bytes_str(""), "=", name);
    }
    if ((clause->hinted & TL_INTENTS_FOR_PERSON) != 0)
        sink->take(sink->context, tl_bytes_str("=doubt"));
    if (!clause->covered)
        sink->take(sink->context, tl_bytes_str("=loose"));
}

static bool is_strange(const struct tl_feature_sink *sink, const struct tl_lexeme *lexeme,
                       const struct tl_clause_note *note)
{
    return !note->signature && note->kind == NULL &&
           !sink->is_familiar(sink->context, tl_bytes_str(lexeme->word)) &&
           !sink->is_familiar(sink->context, meant(lexeme));
}

struct tl_clause_seen tl_clause_features(const struct tl_reading *reading, size_t first,
                                         const struct tl_feature_sink *sink)
{
    static const char *const counts[] = {"=strange1", "=strange2", "=strange3"};
    const struct tl_lexeme *lexeme = reading->lexemes.item;
    size_t strange = 0;
    size_t end = first;

    while (lexeme[end].terms > 0)
        end++;
    for (size_t i = first; i < end && !reading->note[end].covered; i++)
        strange += is_strange(sink, &lexeme[i], &reading->note[i]);
    for (size_t i = 0; i < strange && i < TL_COUNT(counts); i++)
        sink->take(sink->context, tl_bytes_str(counts[i]));
    sink->take(sink->context, tl_bytes_str("=always"));
    give_words(sink, &lexeme[first], &reading->note[first]);
    give_kinds(sink, &lexeme[first], &reading->note[first]);
    give_findings(sink, &reading->note[end]);
    return (struct tl_clause_seen){.next = end + 1u, .strange = strange};
}
