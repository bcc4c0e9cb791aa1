/* Our own words come back in replies, "Reply STOP" and "dispute" among them.  The steps are the
 * layout of quotes, the echoes of our words, and the boilerplate in what is left. */
#include "own_text.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"
#include "cues.h"
#include "private.h"

#include "tl/intents.h"

#define REACTION_MAX 32u
#define TAG_MAX      40u
/* Of a stored reply, so that long typed words leave room for the other parts. */
#define TYPED_MAX 12000u
#define ASIDE_MAX 3000u
#define NOTES_MAX 1000u

static void put(struct tl_draft *out, struct tl_bytes bytes)
{
    tl_draft_put(out, bytes.ptr, bytes.len);
}

/* Empty lines stand neither at the start nor twice in a row. */
static void put_line(struct tl_draft *out, struct tl_bytes line)
{
    if (line.len == 0 && (out->len < 2 || out->text[out->len - 2u] == '\n'))
        return;
    put(out, line);
    put(out, tl_bytes_str("\n"));
}

static char *finish(struct tl_draft *text)
{
    text->len = tl_trimmed(tl_bytes(text->text, text->len), "", TL_WHITESPACE).len;
    put(text, TL_BYTES_NONE);
    return text->text;
}

/* Drops the quotation of `Liked "..."` or `Reacted X to "..."`.  The tables know the verbs. */
static struct tl_bytes take_reaction(struct tl_draft *out, struct tl_bytes text)
{
    static const char opening[] = "\"|\u201c";
    static const char closing[] = "\"|\u201d";
    const size_t open = tl_text_find(tl_text_head(text, REACTION_MAX), opening);
    const struct tl_bytes verb = tl_text_head(text, open);
    const size_t known =
        tl_text_begins(verb, "Liked |Loved |Disliked |Laughed at |Emphasized |Questioned |"
                             "Le gusta |Le gust\u00f3 |Le encanta |Le encant\u00f3 |"
                             "Le gusto |Le encanto ");
    const bool emoji = (tl_text_begins(verb, "Reacted |\xf0\x9f|\xe2\x9d") > 0) &&
                       tl_text_find(verb, " to ") + strlen(" to ") == verb.len;
    const size_t mark = tl_text_begins(tl_text_after(text, open), opening);
    const struct tl_bytes inside = tl_text_after(text, open + mark);
    const size_t close = tl_text_find(inside, closing);

    if (mark == 0 || close == inside.len || !(emoji || (known > 0 && known == verb.len)))
        return text;
    put(out, verb);
    put(out, tl_bytes_str("."));
    return tl_text_after(inside, close + tl_text_begins(tl_text_after(inside, close), closing));
}

/* ---- splitting ---- */

struct own_text_split {
    struct tl_draft unquoted;
    struct tl_draft quoted;
    struct tl_draft quoted_words; /* the same without headings */
    struct tl_draft typed;
    struct tl_draft aside;
    struct tl_draft signature;
    struct tl_draft doubtful;
    bool by_phone;
    bool quote_says_more;
};

/* A gateway may have put a link, or a rule, where we had none. */
static bool is_residue(struct tl_bytes line)
{
    line = tl_trimmed(line, "-_=*|<[( \t", "");
    return line.len == 0 ||
           (tl_text_begins(line, "http://|https://") > 0 && !tl_text_has(line, " "));
}

static void sort_lines(struct own_text_split *s, const struct tl_reply_lines *lines, bool echoed)
{
    for (size_t i = 0; i < lines->count; i++) {
        const struct tl_reply_line *line = &lines->item[i];
        const struct tl_bytes text = tl_trimmed(line->text, " ", " ");

        put_line(&s->unquoted, line->quoted ? TL_BYTES_NONE : text);
        if (!line->quoted || tl_bytes_eq(text, tl_bytes_str(TL_MARK_QUOTED)))
            continue;
        put_line(&s->quoted, text);
        if (line->enclosed && !is_residue(text))
            put_line(&s->doubtful, text);
        if (!line->heading && (!echoed || !is_residue(text) || text.len == 0 ||
                               tl_bytes_eq(text, tl_bytes_str("--"))))
            put_line(&s->quoted_words, text);
    }
}

/* Each run of sentences ends its line, so that two runs never read as one sentence. */
static void end_run(struct tl_draft *out)
{
    if (out->len > 0 && out->text[out->len - 1u] != '\n')
        put(out, tl_bytes_str("\n"));
}

static void take_unquoted(void *host, struct tl_bytes sentence, enum tl_passage_role role)
{
    struct own_text_split *s = host;
    const size_t mark = tl_text_begins(sentence, TL_MARK_SIGNATURE "|" TL_MARK_ASIDE "|--\n");

    sentence = mark > 0 ? tl_trimmed(tl_text_after(sentence, mark), TL_WHITESPACE, "") : sentence;
    put(role == TL_PASSAGE_TYPED ? &s->typed : &s->aside, sentence);
    end_run(role == TL_PASSAGE_TYPED ? &s->aside : &s->typed);
    if (role == TL_PASSAGE_SIGNATURE || role == TL_PASSAGE_DOUBTFUL)
        put(role == TL_PASSAGE_SIGNATURE ? &s->signature : &s->doubtful, sentence);
    s->by_phone |= role == TL_PASSAGE_BY_PHONE;
}

static void take_quoted(void *host, struct tl_bytes sentence, enum tl_passage_role role)
{
    (void)sentence;
    ((struct own_text_split *)host)->quote_says_more |=
        role == TL_PASSAGE_TYPED || role == TL_PASSAGE_DOUBTFUL;
}

void tl_reply_split(struct tl_reply_parts *out, struct tl_bytes text, const char *ours)
{
    struct own_text_split s = {.by_phone = false};
    struct tl_draft copy = {NULL, 0, 0};
    struct tl_reply_lines lines;

    put(&copy, take_reaction(&copy, tl_trimmed(text, TL_WHITESPACE, "")));
    lines = tl_reply_lines_read(tl_bytes(copy.text, copy.len));
    *out = (struct tl_reply_parts){
        .echoed = ours != NULL ? tl_echoes_blank(copy.text, &lines, tl_bytes_str(ours)) : 0};
    sort_lines(&s, &lines, out->echoed > 0);
    tl_boilerplate_sort(tl_bytes(s.unquoted.text, s.unquoted.len), false,
                        &(struct tl_sentence_taker){take_unquoted, &s});
    tl_boilerplate_sort(tl_bytes(s.quoted_words.text, s.quoted_words.len), true,
                        &(struct tl_sentence_taker){take_quoted, &s});
    if (!s.quote_says_more) {
        end_run(&s.aside);
        put(&s.aside, tl_bytes(s.quoted_words.text, s.quoted_words.len));
        s.quoted.len = 0;
    }
    out->typed = finish(&s.typed);
    out->aside = finish(&s.aside);
    out->signature = finish(&s.signature);
    out->doubtful = finish(&s.doubtful);
    out->quoted = finish(&s.quoted);
    out->is_stop = tl_reply_is_stop(out->typed);
    /* Without our words, nothing tells a plain quote below STOP from one with answers in it. */
    out->needs_person =
        s.doubtful.len > 0 || (s.quote_says_more && (ours != NULL || !out->is_stop));
    out->all_aside = !s.by_phone && s.typed.len == 0 && s.aside.len > 0;
    out->by_phone = s.by_phone && s.typed.len == 0 && !out->needs_person;
    tl_mem_free(s.unquoted.text);
    tl_mem_free(s.quoted_words.text);
    tl_mem_free(lines.item);
    tl_mem_free(copy.text);
}

void tl_reply_parts_fini(struct tl_reply_parts *parts)
{
    tl_mem_free(parts->typed);
    tl_mem_free(parts->aside);
    tl_mem_free(parts->signature);
    tl_mem_free(parts->doubtful);
    tl_mem_free(parts->quoted);
    *parts = (struct tl_reply_parts){.typed = NULL};
}

size_t tl_reply_echoes(struct tl_bytes text, const char *ours)
{
    struct tl_draft copy = {NULL, 0, 0};
    struct tl_reply_lines lines;
    size_t echoed;

    put(&copy, text);
    lines = tl_reply_lines_read(tl_bytes(copy.text, copy.len));
    echoed = tl_echoes_blank(copy.text, &lines, tl_bytes_str(ours));
    tl_mem_free(lines.item);
    tl_mem_free(copy.text);
    return echoed;
}

char *tl_own_text_new(const char *text)
{
    struct tl_reply_parts parts;
    char *typed;

    tl_reply_split(&parts, tl_bytes(text, text != NULL ? strnlen(text, TL_INTENTS_TEXT_MAX) : 0),
                   NULL);
    typed = parts.typed;
    parts.typed = NULL;
    tl_reply_parts_fini(&parts);
    return typed;
}

/* ---- joining ---- */

/* Cuts between characters, and says so. */
static void put_part(struct tl_draft *out, const char *heading, const char *part, size_t most)
{
    const struct tl_bytes whole = tl_trimmed(tl_bytes_str(part != NULL ? part : ""), "", "\n");
    size_t len = whole.len < most ? whole.len : most;

    if (whole.len == 0)
        return;
    while (len < whole.len && len > 0 && (whole.ptr[len] & 0xc0u) == 0x80u)
        len--;
    put(out, tl_bytes_str(out->len > 0 ? "\n\n" : ""));
    put(out, tl_bytes_str(heading));
    put(out, tl_text_head(whole, len));
    put(out,
        tl_bytes_str(len < whole.len ? "\n[This email is cut; the rest is in the mailbox]" : ""));
}

char *tl_reply_join(const struct tl_reply_parts *parts, const char *notes)
{
    struct tl_draft out = {NULL, 0, 0};

    put_part(&out, "", parts->typed, TYPED_MAX);
    put_part(&out, "", notes, NOTES_MAX);
    put_part(&out, TL_MARK_ASIDE "\n", parts->aside, ASIDE_MAX);
    put_part(&out, TL_MARK_QUOTED "\n", parts->quoted, SIZE_MAX);
    return finish(&out);
}

/* ---- subjects ---- */

static size_t tag_len(struct tl_bytes subject)
{
    static const char words[] =
        "ext |external|extern|spam|caution|suspicious|suspected|bulk |junk |"
        "secure |encrypt|warning|outside|unverified|phish|marketing|newsletter";
    const size_t open = tl_text_begins(subject, "[|(|{|<|***|**|*");
    const struct tl_bytes inside = tl_text_head(tl_text_after(subject, open), TAG_MAX);
    const size_t close = tl_text_find(inside, "]|)|}|>|*");
    char *folded;
    bool known;

    if (open == 0 || close == inside.len)
        return tl_text_begins(subject,
                              "External:|External Email:|External -|EXT:|Externo:|SPAM:|Caution:");
    folded = tl_cues_fold(tl_text_head(inside, close));
    known = tl_cue_found(folded, words);
    tl_mem_free(folded);
    /* Any tag that stands before a mail program's prefix is a program's too. */
    known |= tl_text_begins(tl_trimmed(tl_text_after(subject, open + close + 1u), "* ", ""),
                            "Re:|Fw:|Fwd:|Automatic reply") > 0;
    return known ? open + close + 1u : 0;
}

struct tl_bytes tl_subject_untagged(struct tl_bytes subject)
{
    subject = tl_trimmed(subject, TL_WHITESPACE, TL_WHITESPACE);
    for (size_t len = tag_len(subject); len > 0; len = tag_len(subject))
        subject = tl_trimmed(tl_text_after(subject, len), "*:- \t", "");
    return subject;
}

static size_t prefix_len(struct tl_bytes subject)
{
    return tl_text_begins(subject,
                          "Re:|Re :|Fw:|Fwd:|RV:|AW:|WG:|SV:|VS:|TR:|RES:|ENC:|Antw:|Odp:|R:");
}

struct tl_bytes tl_subject_bare(struct tl_bytes subject)
{
    subject = tl_subject_untagged(subject);
    while (prefix_len(subject) > 0)
        subject = tl_subject_untagged(tl_text_after(subject, prefix_len(subject)));
    return subject;
}

bool tl_subject_is_echo(struct tl_bytes subject)
{
    return prefix_len(tl_subject_untagged(subject)) > 0;
}
