/* Cuts a text into sentences, and gives each a role by its words and its neighbors. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"
#include "cues.h"
#include "notices.h"

#include "tl/intents.h"

#define WRAPPED_MIN    40u /* a shorter line was ended by its writer */
#define CARD_WORDS_MAX 16u
#define NAME_WORDS_MAX 4u

struct sentence {
    struct tl_bytes whole;
    struct tl_bytes text; /* without the blanks after it */
    enum tl_sentence_kind kind;
    size_t words;
    bool opens_line;
    bool stop;
    bool closing; /* "Best regards," */
    bool card;    /* it has the form of a line of a signature */
    bool name;
    size_t cards; /* how many such lines from here on end the text; 0: other words follow */
};
struct sentences {
    struct sentence *item;
    size_t count;
    size_t cap;
};

/* ---- sentences ---- */

/* Footers come wrapped, while typed lines and signatures often end without a period. */
static bool wraps(struct tl_bytes line, struct tl_bytes next)
{
    static const char openings[] =
        "This |The information|If you|Any |Please |I |We |Sent |Este |Si ";
    static const char unfinished[] =
        "the $|of $|to $|by $|from $|and $|or $|for $|any $|de $|el $|la $|y $";
    const uint8_t last = line.len > 0 ? line.ptr[line.len - 1u] : 0;
    char *end;
    bool open;

    if (line.len < WRAPPED_MIN || next.len < 2)
        return false;
    if (tl_is_lower(next.ptr[0]) || next.ptr[0] == '(')
        return true;
    if (tl_text_begins(next, openings) > 0)
        return false;
    end = tl_cues_fold(tl_text_after(line, line.len - 8u));
    open = tl_cue_found(end, unfinished);
    tl_mem_free(end);
    return open || last == ',' ||
           (tl_is_upper(last) && tl_is_upper(next.ptr[0]) && !tl_is_lower(next.ptr[1]) &&
            line.len >= 60);
}

static bool is_break(struct tl_bytes before, struct tl_bytes gap, struct tl_bytes next)
{
    const size_t end = tl_text_find(gap, "\n");

    if (end < gap.len)
        return tl_text_ends_in(before, ".!?") || tl_text_has(tl_text_after(gap, end + 1u), "\n") ||
               !wraps(before, next);
    if (tl_text_ends_in(before, ".!?"))
        return true;
    if (before.len >= 3 &&
        tl_text_begins(tl_text_after(before, before.len - 3u), "***|___|===|+++|---") > 0)
        return true;
    return next.len > 0 && !tl_is_lower(next.ptr[0]) &&
           (gap.len >= 3 ||
            (gap.len == 2 && tl_text_begins(next, "This |The information|If you") > 0));
}

/* *line is where the line of `rest` begins, before and after. */
static struct sentence next_sentence(struct tl_bytes rest, const uint8_t **line)
{
    for (size_t at = 0; at < rest.len; at++) {
        size_t end = at;
        bool ends;

        while (end < rest.len && rest.ptr[end] <= ' ')
            end++;
        if (end == at)
            continue;
        ends = at > 0 && is_break(tl_bytes(*line, (size_t)(rest.ptr + at - *line)),
                                  tl_bytes(rest.ptr + at, end - at), tl_text_after(rest, end));
        *line = memchr(rest.ptr + at, '\n', end - at) != NULL ? rest.ptr + end : *line;
        if (ends)
            return (struct sentence){.whole = tl_text_head(rest, end),
                                     .text = tl_text_head(rest, at)};
        at = end - 1u;
    }
    return (struct sentence){.whole = rest, .text = tl_trimmed(rest, "", TL_WHITESPACE)};
}

/* ---- their form ---- */

static bool is_contact(struct tl_bytes text)
{
    size_t digits = 0;

    for (size_t i = 0; i < text.len; i++)
        digits += tl_is_digit(text.ptr[i]);
    return digits >= 7 || tl_text_has(text, "@|www.|://|.com");
}

/* Names, titles and addresses have capitals; sentences have small words. */
static void read_form(struct sentence *s, const char *folded)
{
    static const char joiners[] =
        "^ at $|^ of $|^ and $|^ for $|^ the $|^ de $|^ del $|^ la $|^ y $|^ por $|^ en $|^ van $|"
        "^ von $|^ tel $|^ fax $|^ phone $|^ cell $|^ office $|^ mobile $|^ direct $|^ ext $|^ "
        "email $|"
        "^ e $|^ p $|^ f $|^ m $|^ t $|^ o $|^ c $|^ w $|^ x|^ she |^ he |^ they ";
    static const char statements[] =
        "not |no |never |don t|won t|can t|please |is |are |was |we |you |it |this |yes |ok |pay |"
        "help |call |send |remove|unsubscribe|cancel|monday|tuesday|wednesday|thursday|friday|"
        "tomorrow|today|dear |hi |hello |hola |why |what |who |when |how |leave |go |nunca |ya ";
    struct tl_bytes rest = s->text;
    size_t capitalized = 0;
    size_t joining = 0;
    size_t small = 0;

    while (rest.len > 0 && s->words <= CARD_WORDS_MAX) {
        const struct tl_bytes word = tl_text_head(rest, tl_text_find(rest, " "));
        struct tl_bytes letters = tl_trimmed(word, "*_(\"'-~", "*_,.)\"'");
        const enum tl_letter_kind first =
            letters.len > 0 ? tl_word_letter(tl_word_next(&letters)) : TL_LETTER_OTHER;

        s->words += first != TL_LETTER_OTHER;
        capitalized += first == TL_LETTER_CAPITAL &&
                       (letters.len < 5 ||
                        tl_text_begins(tl_text_after(letters, letters.len - 2u), "ed") == 0);
        small += first == TL_LETTER_MONEY;
        if (first == TL_LETTER_SMALL && !is_contact(word)) {
            char *one = tl_cues_fold(word);
            const bool joins = tl_cue_found(one, joiners);

            joining += joins;
            small += !joins;
            tl_mem_free(one);
        }
        rest = tl_trimmed(tl_text_after(rest, word.len), " ", "");
    }
    s->card = small == 0 && s->words <= CARD_WORDS_MAX && !s->stop &&
              !tl_text_ends_in(s->text, "?!") &&
              (!tl_cue_found(folded, statements) || (is_contact(s->text) && s->words <= 4));
    s->name =
        s->card && s->words > 0 && s->kind != TL_SENTENCE_TOPICAL &&
        s->kind != TL_SENTENCE_PERSONAL && !tl_text_ends_in(s->text, ":") &&
        (s->words <= NAME_WORDS_MAX
             ? capitalized == s->words || (capitalized > 1 && capitalized + joining == s->words)
             : capitalized >= 3 && tl_text_has(s->text, ",| - "));
}

static void describe(struct sentence *s)
{
    static const char closings[] =
        "^ regards $|^ best regards $|^ kind regards $|^ warm regards $|^ best $|^ best wishes $|"
        "^ sincerely $|^ sincerely yours $|^ yours truly $|^ very truly yours $|^ yours sincerely "
        "$|"
        "^ respectfully $|^ cheers $|^ thanks $|^ thank you $|^ many thanks $|^ thanks and regards "
        "$|^ thanks regards $|"
        "^ saludos $|^ un saludo $|^ saludos cordiales $|^ atentamente $|^ cordialmente $|^ "
        "gracias $";
    char *folded = tl_cues_fold(s->text);
    char *start = tl_mem_copy((const char *)s->text.ptr, s->text.len < 200 ? s->text.len : 200);

    s->kind = tl_sentence_kind(folded);
    s->stop = tl_reply_is_stop(start);
    s->closing = tl_cue_found(folded, closings);
    if (tl_text_begins(s->text, "[cid:|[image:|[External]") > 0 && tl_text_ends_in(s->text, "]") &&
        tl_text_find(s->text, "]") + 1u == s->text.len)
        s->kind = TL_SENTENCE_NOTICE;
    read_form(s, folded);
    tl_mem_free(start);
    tl_mem_free(folded);
}

static struct sentences sentences_of(struct tl_bytes text)
{
    struct sentences all = {NULL, 0, 0};
    const uint8_t *line = text.ptr;

    for (bool opens_line = true; text.len > 0;) {
        struct sentence s = next_sentence(text, &line);

        s.opens_line = opens_line;
        describe(&s);
        opens_line = s.whole.len - s.text.len > 1 || tl_text_ends_in(s.whole, "\n");
        TL_APPEND(all.item, all.count, all.cap, s);
        text = tl_text_after(text, s.whole.len);
    }
    return all;
}

/* ---- their neighbors ---- */

static bool is_blank_between(const struct sentence *s)
{
    const struct tl_bytes gap = tl_text_after(s->whole, s->text.len);

    return tl_text_has(tl_text_after(gap, tl_text_find(gap, "\n") + 1u), "\n");
}

/* Formal words continue a notice; a writer's own paragraph below a banner does not. */
static void extend_notices(struct sentences *all)
{
    for (size_t i = 1; i < all->count; i++) {
        struct sentence *s = &all->item[i];

        if (s->kind == TL_SENTENCE_FORMAL && s[-1].kind == TL_SENTENCE_NOTICE && !s->opens_line &&
            (s->closing || !tl_text_has(s->text, " us| our|We |?")))
            s->kind = TL_SENTENCE_NOTICE;
    }
}

static void count_cards(struct sentences *all)
{
    bool ends = true;
    size_t cards = 0;

    for (size_t i = all->count; i-- > 0;) {
        struct sentence *s = &all->item[i];

        if (s->kind >= TL_SENTENCE_NOTICE || tl_text_begins(s->text, "P.S|PS |PS:|P.D|[") > 0) {
            ends = true;
            cards = 0;
        } else if (s->card && s->kind != TL_SENTENCE_PERSONAL) {
            cards += s->words > 0 && s->opens_line;
        } else {
            ends = false;
        }
        s->cards = ends ? cards : 0;
    }
}

static bool is_delimiter(const struct sentence *s)
{
    return tl_bytes_eq(s->text, tl_bytes_str("--")) ||
           tl_text_begins(s->text, TL_MARK_SIGNATURE "|" TL_MARK_ASIDE) > 0;
}

/* `left` counts the sentences after this one. */
static bool opens_signature(const struct sentence *s, size_t left, bool after_words)
{
    if (!s->opens_line)
        return false;
    if (!after_words)
        return s->name && !s->closing && s->words > 1 && s->cards >= 3;
    if (s->closing)
        return left == 0 || s[1].name || s[1].cards > 0 || s[1].kind == TL_SENTENCE_NOTICE;
    if (s->words == 0 && s->cards > 0)
        return true;
    if (!s->name || tl_text_ends_in(s[-1].text, ":"))
        return false;
    if (s[-1].closing)
        return true;
    /* A name, a title and a number are a signature whatever follows. */
    if (s->words > 1 && left >= 2 && s[1].card && s[2].card && is_blank_between(s - 1) &&
        tl_text_ends_in(s[-1].text, ".!?") && is_contact(s[2].text))
        return true;
    return s->cards > 1 ||
           (s->cards == 1 && (s[-1].stop || (s->words > 1 && is_blank_between(s - 1))));
}

static enum tl_passage_role role_below(const struct sentence *s, bool in_notice)
{
    if (s->kind == TL_SENTENCE_PERSONAL || s->stop)
        return s->stop && !s->opens_line ? TL_PASSAGE_DOUBTFUL : TL_PASSAGE_TYPED;
    if (s->kind == TL_SENTENCE_TOPICAL)
        return TL_PASSAGE_DOUBTFUL;
    if (s->kind == TL_SENTENCE_FORMAL && in_notice && !tl_text_has(s->text, " us|?"))
        return TL_PASSAGE_NOTICE;
    return s->card || s->closing ? TL_PASSAGE_SIGNATURE : TL_PASSAGE_DOUBTFUL;
}

struct position {
    bool after_words; /* the writer has typed something */
    bool below;       /* and then a signature or footer began */
    bool in_notice;
    bool in_postscript;
};

static enum tl_passage_role role_of(const struct sentence *s, size_t left, bool quoted,
                                    struct position *at)
{
    enum tl_passage_role role;

    /* What our reader of mail says about attachments and damage. */
    if (tl_text_begins(s->text, "[Attachment: |[This email is |Read it in the mailbox.]") > 0)
        return TL_PASSAGE_DOUBTFUL;
    if (s->kind >= TL_SENTENCE_NOTICE) {
        at->below |= at->after_words;
        at->in_notice = true;
        at->in_postscript = false;
        return s->kind == TL_SENTENCE_NOTICE ? TL_PASSAGE_NOTICE : TL_PASSAGE_BY_PHONE;
    }
    if (is_delimiter(s) || (!quoted && !at->below && opens_signature(s, left, at->after_words))) {
        at->below = true;
        return TL_PASSAGE_SIGNATURE;
    }
    if (!at->below && s->words == 0 &&
        (at->in_notice || (left > 0 && s[1].kind == TL_SENTENCE_NOTICE)))
        return TL_PASSAGE_NOTICE;
    role = !at->below || at->in_postscript ? TL_PASSAGE_TYPED : role_below(s, at->in_notice);
    at->after_words |= role == TL_PASSAGE_TYPED && s->words > 0;
    at->in_notice &= role != TL_PASSAGE_TYPED;
    at->in_postscript = at->below && role == TL_PASSAGE_TYPED && !is_blank_between(s);
    return role;
}

void tl_boilerplate_sort(struct tl_bytes text, bool quoted, const struct tl_sentence_taker *taker)
{
    struct sentences all = sentences_of(text);
    struct position at = {.after_words = false};

    extend_notices(&all);
    count_cards(&all);
    for (size_t i = 0; i < all.count; i++)
        taker->take(taker->host, all.item[i].whole,
                    role_of(&all.item[i], all.count - i - 1u, quoted, &at));
    tl_mem_free(all.item);
}
