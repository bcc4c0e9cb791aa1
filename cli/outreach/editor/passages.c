#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/template.h"

struct passage_search {
    struct tl_passages found;
    struct tl_piece open[TL_TEMPLATE_DEPTH_MAX];
    size_t depth;
    bool goes_on; /* the next line may join the last passage */
};

static void add(struct passage_search *f, enum tl_passage_kind kind, struct tl_bytes text)
{
    struct tl_passages *all = &f->found;
    struct tl_passage passage = {.kind = kind, .text = text};

    for (size_t i = 0; i < f->depth; i++) {
        passage.within = f->open[i];
        passage.dot = f->open[i].inverted ? passage.dot : f->open[i].name;
    }
    TL_APPEND(all->at, all->count, all->cap, passage);
}

static bool is_word(const struct tl_piece *piece)
{
    return piece->kind == TL_PIECE_SIGN ||
           tl_bytes_eq(piece->whole, tl_bytes_str(TL_EMPTY_PASSAGE)) ||
           (piece->kind == TL_PIECE_BYTE && !tl_is_one_of(piece->whole.ptr[0], " \t*\\"));
}

static bool is_named(const struct tl_piece *piece)
{
    return piece->kind == TL_PIECE_PART ||
           (piece->kind == TL_PIECE_VALUE && !tl_piece_is(piece, "."));
}

static bool says_something(struct tl_bytes text)
{
    for (struct tl_piece piece; tl_tag_take(&text, &piece);)
        if (is_word(&piece) || is_named(&piece))
            return true;
    return false;
}

/* False for text that only chooses between phrases, each of which is then a passage. */
static bool is_passage(struct tl_bytes text)
{
    bool prints = false;
    bool chooses = false;

    for (struct tl_piece piece; tl_piece_take(&text, &piece);) {
        if (is_word(&piece))
            return true;
        prints = prints || is_named(&piece) || piece.kind == TL_PIECE_SECTION;
        chooses = chooses || (piece.kind == TL_PIECE_SECTION && says_something(piece.body));
    }
    return prints && !chooses;
}

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static void add_phrases(struct passage_search *f, enum tl_passage_kind kind, struct tl_bytes text)
{
    for (struct tl_piece piece; tl_piece_take(&text, &piece);) {
        if (piece.kind != TL_PIECE_SECTION || f->depth == TL_TEMPLATE_DEPTH_MAX)
            continue;
        f->open[f->depth++] = piece;
        if (is_passage(piece.body))
            add(f, kind, tl_trimmed(piece.body, " ", " \\"));
        else
            add_phrases(f, kind, piece.body);
        f->depth--;
    }
}

/* `names` has a blank before and after each. */
static bool mentions(struct tl_bytes line, const char *names)
{
    for (struct tl_piece piece; tl_tag_take(&line, &piece);) {
        if (piece.kind != TL_PIECE_VALUE && piece.kind != TL_PIECE_PART &&
            piece.kind != TL_PIECE_OPEN)
            continue;
        TL_TEXT(name, " %.*s ", (int)piece.name.len, piece.name.ptr);
        if (strstr(names, name) != NULL)
            return true;
    }
    return false;
}

/* False: every section of the line also ends in it. */
static bool follow_sections(struct passage_search *f, struct tl_bytes line)
{
    bool any = false;

    for (struct tl_piece piece; tl_piece_take(&line, &piece);) {
        any = any || piece.kind == TL_PIECE_OPEN || piece.kind == TL_PIECE_CLOSE;
        if (piece.kind == TL_PIECE_OPEN && f->depth < TL_TEMPLATE_DEPTH_MAX)
            f->open[f->depth++] = piece;
        else if (piece.kind == TL_PIECE_CLOSE && f->depth > 0)
            f->depth--;
    }
    return any;
}

/* Takes the sign off the line.  False: it is a table, a list or another directive. */
static bool take_kind(struct tl_bytes *line, enum tl_passage_kind *kind)
{
    static const char *const signs[] = {[TL_PASSAGE_SUBJECT] = "@subject ",
                                        [TL_PASSAGE_HEADING] = "# ",
                                        [TL_PASSAGE_BOX] = "> ",
                                        [TL_PASSAGE_SMALL] = "~ "};

    for (size_t i = TL_PASSAGE_SUBJECT; i <= TL_PASSAGE_SMALL; i++) {
        const size_t len = strlen(signs[i]);

        if (line->len < len || memcmp(line->ptr, signs[i], len) != 0)
            continue;
        *kind = (enum tl_passage_kind)i;
        *line = tl_bytes(line->ptr + len, line->len - len);
        return true;
    }
    *kind = TL_PASSAGE_TEXT;
    return !tl_is_one_of(line->ptr[0], "@|") &&
           !(tl_is_one_of(line->ptr[0], "#->~=") && (line->len == 1 || line->ptr[1] == ' '));
}

/* True: the next line may join it. */
static bool add_words(struct passage_search *f, struct tl_bytes line)
{
    struct tl_passage *last = f->goes_on ? &f->found.at[f->found.count - 1u] : NULL;
    enum tl_passage_kind kind;

    if (!take_kind(&line, &kind))
        return false;
    line = tl_trimmed(line, " ", " \\");
    if (!is_passage(line)) {
        add_phrases(f, kind == TL_PASSAGE_SUBJECT ? kind : TL_PASSAGE_PHRASE, line);
        return false;
    }
    if (last != NULL && last->kind == kind)
        last->text.len = (size_t)(line.ptr + line.len - last->text.ptr);
    else
        add(f, kind, line);
    return kind == TL_PASSAGE_TEXT || kind == TL_PASSAGE_BOX;
}

static bool read_line(struct passage_search *f, struct tl_bytes line)
{
    const struct tl_passage *last = f->found.count > 0 ? &f->found.at[f->found.count - 1u] : NULL;
    struct tl_bytes rest = line;
    struct tl_piece first;

    if (!tl_piece_take(&rest, &first))
        return f->goes_on && last != NULL && last->kind == TL_PASSAGE_TEXT;
    if (follow_sections(f, line))
        return false;
    if (mentions(line, " opt_out collector_statement time_barred time_barred_disclosure rights "
                       "creditor_id mandate ")) {
        if (last == NULL || last->kind != TL_PASSAGE_LAW)
            add(f, TL_PASSAGE_LAW, line);
        return false;
    }
    if (first.kind == TL_PIECE_PART && rest.len == 0 && !tl_piece_is(&first, "item")) {
        add(f, TL_PASSAGE_PART, first.name);
        return false;
    }
    /* No trial would miss these while the portal is off. */
    return !mentions(line, " link portal code ") && add_words(f, line);
}

struct tl_passages tl_passages_of(const char *source)
{
    struct passage_search f = {.depth = 0};
    struct tl_bytes rest = tl_bytes_str(source);

    while (rest.len > 0) {
        struct tl_bytes line = tl_bytes(rest.ptr, 0);

        for (struct tl_piece piece; tl_tag_take(&rest, &piece) && piece.whole.ptr[0] != '\n';)
            line.len += piece.whole.len;
        f.goes_on = read_line(&f, tl_trimmed(line, " \t", " \t"));
    }
    return f.found;
}
