/* Cuts a business's words into clauses, and finds the phrases of the tables in each. */
#include "business_clauses.h"

#include "match.h"
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/check.h"
#include "tl/entry.h"

#define WRAPPED_LINE_MIN 55u /* an email program may have ended so long a line */
#define WORDS_TEXT       (TL_WINDOW_LEXEMES * 32u)
#define BARE_AMOUNT_MIN  3200 /* cents; a smaller number is a count or a day */
#define REFERENCE        " invref "

/* ---- the tables ---- */

#define CLASS_NAME(NAME, name) "@" #name,
static const char *const classes[TL_CLAUSE_CLASSES] = {
    TL_CLAUSE_MARKS(CLASS_NAME, CLASS_NAME, CLASS_NAME) "@aside", "@thanks", "@wary", "@condition",
    "@bare"};

/* Whose words a class hides: from the later topics, and an excuse also from @wary. */
enum reach { OF_ANY, OF_TOPIC, OF_EXCUSE };
#define AS_ANY(NAME, name)    OF_ANY,
#define AS_TOPIC(NAME, name)  OF_TOPIC,
#define AS_EXCUSE(NAME, name) OF_EXCUSE,
static const enum reach reaches[TL_CLAUSE_SMALL_TALK] = {
    TL_CLAUSE_MARKS(AS_EXCUSE, AS_TOPIC, AS_ANY)};

/* Besides the topics and excuses, these explain the words that they match. */
#define EXPLAINING                                                                                 \
    (TL_MARKED(ABOUT) | TL_MARKED(ADDRESS) | TL_MARKED(ALSO) | TL_MARKED(REISSUE) |                \
     TL_MARKED(PLEASE_SEND) | TL_MARKED(ALL) | TL_MARKED(OTHERS) | TL_MARKED(LISTED) |             \
     TL_MARKED(FETCH) | TL_MARKED(REASON) | TL_MARKED(GLUE))

static void read_table(struct tl_grammar *grammar, const struct tl_grammar_table *table)
{
    struct tl_why why = {0};

    if (tl_grammar_read(grammar, table, &why) != TL_OK)
        tl_panic(__FILE__, __LINE__, why.text);
}

struct tl_business_tables *tl_business_tables_new(void)
{
    struct tl_business_tables *t = tl_mem_new(1, sizeof *t);

    tl_grammar_init(&t->grammar);
    /* The recognizer's first tables have the signs, the names and the slang. */
    for (const struct tl_grammar_table *table = tl_grammar_tables; table->name[0] <= '2'; table++)
        read_table(&t->grammar, table);
    for (const struct tl_grammar_table *table = tl_business_table_files; table->name != NULL;
         table++)
        read_table(&t->grammar, table);
    for (size_t i = 0; i < TL_CLAUSE_CLASSES; i++) {
        t->pattern[i] = tl_grammar_class(&t->grammar, classes[i]);
        TL_CHECK(t->pattern[i] != 0);
    }
    return t;
}

void tl_business_tables_free(struct tl_business_tables *tables)
{
    if (tables != NULL)
        tl_grammar_fini(&tables->grammar);
    tl_mem_free(tables);
}

/* ---- the text, with a word in place of each invoice's number ---- */

struct marked_text {
    struct tl_buf buf;
    uint8_t *debt_at; /* for each byte: 1 + the debt whose word begins there, or 0 */
};

static size_t digits_before(const char *start, const char *at)
{
    size_t count = 0;

    while (at - count > start && tl_is_digit((uint8_t)at[-1 - (ptrdiff_t)count]))
        count++;
    return count;
}

/* As in 16-MAR-2027. */
static bool is_month_between_dashes(const char *at)
{
    return tl_text_begins(tl_bytes(at + 1, strnlen(at + 1, 3)),
                          "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec") > 0 &&
           at[4] == at[0];
}

/* The length of what only clings to a number: "5001's paid", "5001 ..... paid". */
static size_t clinging(const char *after)
{
    const size_t dots = strspn(after, " .");

    if (strncmp(after, "'s ", 3) == 0 || strncmp(after, "\u2019s ", 5) == 0)
        return strcspn(after, " ");
    return strncmp(after, " ..", 3) == 0 && after[dots] != '\n' ? dots : 0;
}

/* "5001/5002" is a list, and a short line ends its sentence.  The caller frees the copy. */
static char *punctuated(const char *text)
{
    char *copy = tl_mem_copy(text, strlen(text));
    const char *line = copy;

    for (char *at = copy; *at != '\0'; at++) {
        if (*at == '/' && digits_before(copy, at) > 2 && strspn(at + 1, "0123456789") > 2)
            *at = '&';
        if (tl_is_one_of((uint8_t)*at, "-/") && digits_before(copy, at) > 0 &&
            is_month_between_dashes(at))
            at[0] = at[4] = ' ';
        if (tl_is_digit((uint8_t)*at))
            (void)memset(at + 1, ' ', clinging(at + 1));
        if (*at != '\n')
            continue;
        if (at > line && (size_t)(at - line) < WRAPPED_LINE_MIN && at[1] != '\n')
            *at = tl_is_one_of((uint8_t)at[-1], ":,?") ? ' ' : '!';
        line = at + 1;
    }
    return copy;
}

static void put_text(struct tl_buf *buf, const char *text)
{
    tl_buf_put(buf, text, strlen(text));
}

/* Without its apostrophe, each of these would be another word. */
static void put_word(struct tl_buf *buf, const struct tl_text_words *words, size_t at)
{
    const struct tl_bytes word = words->item[at].text;
    const struct tl_bytes stem = tl_trimmed(word, "", "sS");
    const struct tl_bytes day = tl_trimmed(stem, "", "'\xe2\x80\x99");
    const struct tl_bytes before_l = tl_trimmed(word, "", "lL");
    const struct tl_bytes subject = tl_trimmed(before_l, "", "'\xe2\x80\x99");

    if (subject.len < before_l.len && before_l.len + 2u == word.len) {
        tl_buf_put(buf, subject.ptr, subject.len);
        put_text(buf, " will");
        return;
    }
    if (tl_text_word_is(words, at, "we're|we\u2019re"))
        put_text(buf, "we are");
    else if (tl_text_word_is(words, at, "we'd|we\u2019d"))
        put_text(buf, "we would");
    else if (tl_text_word_is(words, at, "w-9*|w9*"))
        put_text(buf, "wnine");
    else if (day.len < stem.len && tl_text_word_is(words, at,
                                                   "monday*|tuesday*|wednesday*|thursday*|friday*|"
                                                   "today*|tomorrow*|yesterday*"))
        tl_buf_put(buf, day.ptr, day.len);
    else
        tl_buf_put(buf, word.ptr, word.len);
}

static struct marked_text mark_invoices(const char *text, struct tl_open_debts debts)
{
    char *copy = punctuated(text);
    const struct tl_text_words words = tl_references_find(copy, debts);
    const size_t cap = strlen(copy) + words.count * sizeof " invother ";
    struct marked_text out = {tl_buf(tl_mem_new(cap + 1u, 1), cap), tl_mem_new(cap + 1u, 1)};
    const char *rest = copy;

    for (size_t at = 0; at < words.count; at++) {
        const struct tl_text_word *word = &words.item[at];

        tl_buf_put(&out.buf, rest, (size_t)((const char *)word->text.ptr - rest));
        rest = (const char *)word->text.ptr + word->text.len;
        if (word->debt >= 0 && !word->by_amount) {
            out.debt_at[out.buf.len + 1u] = (uint8_t)(word->debt + 1);
            put_text(&out.buf, REFERENCE);
        } else if (word->foreign && !word->by_amount &&
                   (tl_text_word_is(&words, at - 1u, "inv|invs|invoice*|factura*") ||
                    tl_text_word_is(&words, at, "inv*"))) {
            put_text(&out.buf, " invother ");
        } else {
            put_word(&out.buf, &words, at);
        }
    }
    put_text(&out.buf, rest);
    tl_mem_free(words.item);
    tl_mem_free(copy);
    return out;
}

/* ---- where a clause ends ---- */

struct clause_cutter {
    const struct tl_business_tables *tables;
    struct tl_open_debts debts;
    struct marked_text text;
    struct tl_atoms atoms;
    struct tl_window window;
    struct tl_clauses *out;
    size_t sentence;
};

static bool is(const struct clause_cutter *c, size_t at, const char *choices)
{
    return tl_atom_is(&c->atoms, at, choices);
}

static bool is_invoice_ahead(const struct clause_cutter *c, size_t at)
{
    return tl_atoms_take(&c->atoms, &at, "and|y? invoice|inv? #? invref");
}

/* A sign that the scanner takes for the end of something, and that ends nothing here. */
static bool is_silent(const struct clause_cutter *c, size_t at)
{
    const struct tl_atom *atom = &c->atoms.item[at];

    if (atom->kind != TL_ATOM_BREAK)
        return atom->text.len == 1 && atom->text.ptr[0] == '/';
    if (tl_is_one_of(atom->text.ptr[0], ":()"))
        return true;
    if (atom->text.ptr[0] == ',')
        return is(c, at - 1u, "invref") && is_invoice_ahead(c, at + 1u);
    return atom->text.ptr[0] == '.' &&
           (is(c, at - 1u, "inv|invs|ck|chk|ref|mr|mrs|ms|dr|p|o|a|attn|dept|ext") ||
            (is(c, at - 1u, "no|nos") && is(c, at + 1u, "invref|<amount>|<code>")));
}

static bool is_payment_ahead(const struct clause_cutter *c, size_t at)
{
    return tl_atoms_take(&c->atoms, &at,
                         "the|our? check|checks|payment|payments is|are|will|go|goes|went|was");
}

static bool begins_clause(const struct clause_cutter *c, size_t at)
{
    if (is(c, at, "so") && is(c, at + 1u, "kind|much|sorry|nice"))
        return false;
    if (is(c, at, "but") && is(c, at - 1u, "all|everything|both|each"))
        return false;
    if (is(c, at, "but|however|pero|though|although|because|so|since|otherwise"))
        return true;
    if (!is(c, at, "and|y|then"))
        return false;
    if (is_invoice_ahead(c, at + 1u))
        return !is(c, at - 1u, "invref|<amount>");
    return is_payment_ahead(c, at + 1u) ||
           is(c, at + 1u,
              "i|ill|im|ive|we|it|its|itll|they|theyll|you|youll|your|yours|she|he|will|"
              "please|can|could|should|also|le|les") ||
           (is(c, at + 1u, "the") && is(c, at + 2u, "other*|rest|remain*|remittance"));
}

/* ---- values ---- */

static void copy_text(char *out, size_t cap, struct tl_bytes text)
{
    if (text.len < cap)
        TL_FORMAT_INTO(out, cap, "%.*s", (int)text.len, (const char *)text.ptr);
}

/* The place of the word that says what a number is. */
static size_t label_of(const struct clause_cutter *c, size_t at)
{
    do
        at--;
    while (at < c->atoms.count && (is(c, at, "#|no|number|num|is") || is_silent(c, at)));
    return at;
}

static bool follows_po(const struct clause_cutter *c, size_t at)
{
    size_t label = label_of(c, at);

    while (is(c, label, "for|on|this|these|it|invoice|invref"))
        label = label_of(c, label);

    return is(c, label, "po") || (is(c, label, "o") && is(c, label - 2u, "p")) ||
           (is(c, label, "order") && is(c, label - 1u, "purchase"));
}

/* "The three invoices", if we asked for three. */
static bool counts_all(const struct clause_cutter *c, size_t at)
{
    int64_t asked = 0;

    for (size_t i = 0; i < c->debts.count; i++)
        asked += c->debts.item[i].asked;
    return !c->atoms.item[at].is_money && c->atoms.item[at].cents == 100 * asked &&
           tl_atoms_take(&c->atoms, &at,
                         "<amount> open|unpaid|outstanding|overdue? invoices|bills|facturas");
}

/* "The $980 invoice", if only one is that. */
static void name_by_price(const struct clause_cutter *c, size_t at, struct tl_reply_clause *out)
{
    size_t place = 0;
    size_t fits = 0;

    for (size_t i = 0; i < c->debts.count; i++)
        if (c->debts.item[i].owed_cents == c->atoms.item[at].cents && fits++ == 0)
            place = i;
    if (fits == 1 && is(c, at + 1u, "invoice|bill|one") && !is(c, at + 2u, "invref|#|no|number"))
        out->named.has[place] = true;
}

static const char *take_amount(const struct clause_cutter *c, size_t at,
                               struct tl_reply_clause *out)
{
    const struct tl_atom *atom = &c->atoms.item[at];
    const bool labeled =
        is(c, at - 1u, "#") ||
        is(c, label_of(c, at),
           "check|cheque|ck|chk|ref*|confirmation|conf|trace|ending|code|id|ticket|case|batch|eft|"
           "voucher|ext|suite|net|folio|transaction|auth*|x|document");
    const bool decimal = memchr(atom->text.ptr, '.', atom->text.len) != NULL ||
                         memchr(atom->text.ptr, ',', atom->text.len) != NULL;

    if (atom->cents == 200 && is(c, at - 1u, "the|your|these|those") && is(c, at + 1u, "invoices"))
        out->marks |= TL_MARKED(BOTH);
    if (counts_all(c, at))
        return "all";
    if (!atom->is_money && !decimal &&
        (labeled || is(c, at + 1u, "hours|hrs|minutes|years|emails|messages|miles|unread") ||
         follows_po(c, at) || atom->cents < BARE_AMOUNT_MIN || atom->text.ptr[0] == '0' ||
         (atom->text.len == 4 && atom->cents >= 202000 && atom->cents < 210000)))
        return "numref";
    if (atom->unsure || out->amounts == TL_CLAUSE_VALUES)
        out->marks |= TL_MARKED(UNREAD);
    else
        out->cents[out->amounts++] = atom->cents;
    name_by_price(c, at, out);
    return "sumref";
}

static void take_day(const struct tl_atom *atom, struct tl_reply_clause *out)
{
    if (atom->unsure) {
        out->marks |= TL_MARKED(UNREAD);
        return;
    }
    if (out->days > 0 && (atom->on == out->on || atom->past_on == out->past_on))
        return;
    if (out->days++ == 0 || atom->on > out->on) {
        out->on = atom->on;
        out->past_on = atom->past_on;
    }
}

static const char *take_code(const struct clause_cutter *c, size_t at, struct tl_reply_clause *out)
{
    if (!is(c, at, "<email>"))
        return "coderef";
    /* The address that is given up: "old: a@x", "instead of a@x", "replace a@x with b@x". */
    if (is(c, label_of(c, at), "old|former|previous|than|replace|replaces|replacing") ||
        (is(c, at - 1u, "of") && is(c, at - 2u, "instead|place")))
        return "mine";
    if (out->addresses++ == 0 || is(c, at - 1u, "to"))
        copy_text(out->address, sizeof out->address, c->atoms.item[at].text);
    /* In "change a@x to b@x", only the second counts. */
    if (is(c, at - 1u, "to") && is(c, at - 2u, "<email>"))
        out->addresses--;
    return "emailref";
}

static bool continues_list(const struct clause_cutter *c, size_t at)
{
    do
        at--;
    while (is(c, at, ",|and|y|plus|or|per|#|invoice|inv|no|for|the|la|of|<amount>|also|as|well"));
    return is(c, at, "invref");
}

static const char *take_word(const struct clause_cutter *c, size_t at, struct tl_reply_clause *out)
{
    const struct tl_atom *atom = &c->atoms.item[at];
    const uint8_t debt = c->text.debt_at[atom->text.ptr - c->text.buf.ptr];

    /* "Paid 5001 and skipped 5002" and "5001 through 5003" are no lists. */
    if (debt > 0 && tl_invoice_set_count(&out->named) > 0 && !out->named.has[debt - 1u] &&
        !continues_list(c, at))
        out->marks |= TL_MARKED(UNREAD);
    if (debt > 0)
        out->named.has[debt - 1u] = true;
    if (is(c, at, "no|nos") &&
        (is(c, at + 1u, "invref") || (is(c, at + 1u, ".") && is_silent(c, at + 1u))))
        return "number";
    if (is(c, at, "but")) /* within a clause, as in "all but 5001" */
        return "except";
    if (is(c, at, "<thumb>"))
        return "ok";
    return is(c, at, "<sign>") ? "zzsign" : atom->word;
}

/* Gives the word that stands for the atom in the tables. */
static const char *take_atom(const struct clause_cutter *c, size_t at, struct tl_reply_clause *out)
{
    const struct tl_atom *atom = &c->atoms.item[at];

    if (is(c, at, "<code>|<amount>") && !atom->is_money && follows_po(c, at))
        copy_text(out->po_number, sizeof out->po_number, atom->text);
    switch (atom->kind) {
    case TL_ATOM_WORD:
        return take_word(c, at, out);
    case TL_ATOM_BREAK:
        return "";
    case TL_ATOM_CODE:
        return take_code(c, at, out);
    case TL_ATOM_AMOUNT:
        return take_amount(c, at, out);
    case TL_ATOM_DAY:
        take_day(atom, out);
        return "dayref";
    case TL_ATOM_WINDOW:
        out->windows++;
        out->window_until_on = atom->until_on;
        return "weekref";
    case TL_ATOM_PERIOD:
        return "periodref";
    case TL_ATOM_SPAN:
        return "spanref";
    case TL_ATOM_SHARE:
    case TL_ATOM_COUNT:
        return "half";
    }
    return "";
}

/* ---- phrases ---- */

static uint64_t find(const struct clause_cutter *c, enum tl_clause_mark mark, uint64_t visible,
                     struct tl_reply_clause *out)
{
    struct tl_window w = c->window;
    uint64_t words;

    w.words = visible;
    words = tl_window_matched(&w, c->tables->pattern[mark]);
    if (words != 0)
        out->marks |= UINT64_C(1) << mark;
    return words;
}

static bool is_capitalized(const struct tl_atom *atom)
{
    return atom->kind == TL_ATOM_WORD && atom->text.ptr[0] >= 'A' && atom->text.ptr[0] <= 'Z';
}

/* A capital shows a name, except at the start of a sentence and in shouting. */
static bool is_name(const struct clause_cutter *c, const struct tl_lexeme *lexeme, size_t from,
                    size_t to)
{
    size_t capitals = 0;
    size_t words = 0;
    size_t place = to;

    for (size_t at = from; at < to; at++) {
        capitals += is_capitalized(&c->atoms.item[at]);
        words += c->atoms.item[at].kind == TL_ATOM_WORD && !is(c, at, "and|of|de|per");
        if (is_capitalized(&c->atoms.item[at]) && strcmp(c->atoms.item[at].word, lexeme->word) == 0)
            place = at;
    }
    if (place == to)
        return false;
    return capitals >= words ? words <= 6
                             : place > from || is(c, place + 1u, "is|has|will|in|was|handles") ||
                                   (place + 1u < to && is_capitalized(&c->atoms.item[place + 1u]));
}

/* Counts the strange words, and gives the places of the names. */
static uint64_t find_names(const struct clause_cutter *c, size_t from, size_t to,
                           struct tl_reply_clause *out)
{
    uint64_t names = 0;

    for (size_t i = 0; i < TL_WINDOW_LEXEMES; i++) {
        const struct tl_lexeme *lexeme = &c->window.lexeme[0];

        if ((c->window.words >> i & 1u) == 0 || !tl_lexeme_is(lexeme += i, "<unknown>"))
            continue;
        if (is_name(c, lexeme, from, to))
            names |= UINT64_C(1) << i;
        else
            out->strange += lexeme->terms == 1 || lexeme->slip == TL_SLIP_WILD;
    }
    return names;
}

static void find_phrases(const struct clause_cutter *c, uint64_t names, struct tl_reply_clause *out)
{
    const uint64_t all = c->window.words & ~(names & c->window.slips);
    const uint64_t thanks = find(c, TL_CLAUSE_THANKS, all, out);
    const uint64_t said = all & ~find(c, TL_CLAUSE_SMALL_TALK, all, out);
    uint64_t unexcused = said;
    uint64_t left = said;
    uint64_t loose = said & ~names & ~thanks;
    uint64_t bare;
    uint64_t aims;

    for (unsigned mark = 0; mark < TL_CLAUSE_SMALL_TALK; mark++) {
        const uint64_t words =
            find(c, (enum tl_clause_mark)mark, reaches[mark] == OF_ANY ? said : left, out);

        loose &= reaches[mark] != OF_ANY || (EXPLAINING >> mark & 1u) != 0 ? ~words : UINT64_MAX;
        left &= reaches[mark] == OF_ANY ? UINT64_MAX : ~words;
        unexcused &= reaches[mark] == OF_EXCUSE ? ~words : UINT64_MAX;
    }
    (void)find(c, TL_CLAUSE_WARY, unexcused, out);
    (void)find(c, TL_CLAUSE_CONDITION, unexcused, out);
    bare = find(c, TL_CLAUSE_BARE, said, out);
    /* What follows "paid", "to" or "for" must be us, the invoices, a day or a way to pay. */
    aims = find(c, TL_CLAUSE_AIMS, said, out);
    if (((aims << 1) & ~aims & (left | names) & c->window.words &
         ~find(c, TL_CLAUSE_PAYEE, all, out) & (said | names)) != 0)
        out->marks |= TL_MARKED(ELSEWHERE);
    out->loose = (size_t)__builtin_popcountll(loose & ~bare);
    out->names = (size_t)__builtin_popcountll(names & said);
    if ((said & ~names & ~bare) != 0)
        out->marks &= ~TL_MARKED(BARE);
    if ((said & ~names & ~thanks) == 0)
        out->marks |= TL_MARKED(EMPTY);
}

static void add_clause(struct clause_cutter *c, size_t from, size_t to)
{
    const bool contrasts = is(c, from - 1u, "but|however|though|although|pero");
    struct tl_reply_clause clause = {.marks = contrasts ? TL_MARKED(CONTRAST) : 0,
                                     .sentence = c->sentence};
    struct tl_lexemes lexemes = {.item = NULL};
    char text[WORDS_TEXT];
    struct tl_buf words = tl_buf(text, sizeof text);

    for (size_t at = from; at < to; at++) {
        put_text(&words, is_silent(c, at) ? "" : take_atom(c, at, &clause));
        put_text(&words, " ");
    }
    tl_lexemes_add(&lexemes, &c->tables->grammar.vocabulary, tl_buf_bytes(&words));
    if (lexemes.count > TL_WINDOW_LEXEMES || to - from > TL_WINDOW_LEXEMES ||
        c->out->count == TL_REPLY_CLAUSES_MAX) {
        c->out->cut = true;
    } else if (lexemes.count > 0) {
        tl_window_load(&c->window, &lexemes, 0, lexemes.count);
        find_phrases(c, find_names(c, from, to, &clause), &clause);
        c->out->item[c->out->count++] = clause;
    }
    tl_mem_free(lexemes.item);
}

static void end_sentence(struct clause_cutter *c, bool question)
{
    for (size_t i = c->out->count; question && i-- > 0;)
        if (c->out->item[i].sentence == c->sentence)
            c->out->item[i].marks |= TL_MARKED(QUESTION);
    c->sentence++;
}

/* "Ask Bill" names no invoice. */
static void rename_bills(struct clause_cutter *c)
{
    for (size_t at = 0; at < c->atoms.count; at++) {
        struct tl_atom *atom = &c->atoms.item[at];

        if (is(c, at, "bill") && memcmp(atom->text.ptr, "Bi", 2) == 0 &&
            !is(c, at - 1u, "the|your|this|that|our|my|a") &&
            !is(c, at + 1u, "invref|#|no|number|pay|<code>|<amount>|to"))
            TL_FORMAT(atom->word, "william");
    }
}

struct tl_clauses *tl_clauses_read(const struct tl_business_tables *tables, const char *text,
                                   struct tl_open_debts debts, int32_t today)
{
    struct clause_cutter c = {.tables = tables,
                              .debts = debts,
                              .text = mark_invoices(text, debts),
                              .out = tl_mem_new(1, sizeof *c.out)};
    size_t from = 0;

    c.atoms = tl_atoms_read(tl_buf_bytes(&c.text.buf), today);
    rename_bills(&c);
    tl_window_init(&c.window, &tables->grammar);
    for (size_t at = 0; at < c.atoms.count && !c.out->cut; at++) {
        const bool breaks = c.atoms.item[at].kind == TL_ATOM_BREAK && !is_silent(&c, at);

        if (!breaks && !begins_clause(&c, at))
            continue;
        add_clause(&c, from, at);
        from = at + 1u;
        if (is(&c, at, ".|?"))
            end_sentence(&c, is(&c, at, "?"));
    }
    if (!c.out->cut)
        add_clause(&c, from, c.atoms.count);
    tl_window_fini(&c.window);
    tl_mem_free(c.atoms.item);
    tl_mem_free(c.text.debt_at);
    tl_mem_free(c.text.buf.ptr);
    return c.out;
}
