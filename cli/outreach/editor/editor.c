#include "editor.h"

#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "wording/required.h"

#include <strings.h>

#define MERGE_FIELDS_MAX 200u /* of a box; it keeps the search for a label short */

/* ---- merge fields: an array of {label, source} ---- */

static const struct tl_json *labeled(const struct tl_json *known, const char *label)
{
    TL_EACH_ITEM (item, known)
        if (strcasecmp(tl_json_get_str(item, "label"), label) == 0)
            return item;
    return NULL;
}

/* Lends its label, which gets a number if another has it. */
static const char *learn(struct tl_json *known, struct tl_bytes source, struct tl_bytes dot)
{
    char *words = tl_label_of_tags(source, dot);
    const struct tl_json *found = NULL;
    TL_EMPTY_TEXT(label);

    for (unsigned number = 1; number <= MERGE_FIELDS_MAX; number++) {
        if (number == 1)
            tl_text_set(&label, "%s", words);
        else
            tl_text_set(&label, "%s %u", words, number);
        found = labeled(known, label);
        if (found == NULL || tl_bytes_eq(source, tl_bytes_str(tl_json_get_str(found, "source"))))
            break;
    }
    tl_mem_free(words);
    if (found == NULL) {
        struct tl_json *one = TL_OBJECT(TL_STR("label", label), TL_BYTES("source", source));

        tl_json_add(known, one);
        found = one;
    }
    return tl_json_get_str(found, "label");
}

/* ---- showing ---- */

/* Sections that touch are the choices of one condition. */
static struct tl_bytes take_choices(struct tl_bytes *rest, const struct tl_piece *first)
{
    struct tl_bytes ahead = *rest;

    for (struct tl_piece next; first->kind == TL_PIECE_SECTION && tl_piece_take(&ahead, &next) &&
                               next.kind == TL_PIECE_SECTION;)
        *rest = ahead;
    return tl_bytes(first->whole.ptr, (size_t)(rest->ptr - first->whole.ptr));
}

/* Takes the blanks that begin with `first`, and writes what they mean. */
static void put_gap(struct tl_draft *to, uint8_t first, struct tl_bytes *rest, bool box)
{
    size_t ends = first == '\n';
    size_t breaks = first == '\\';
    uint8_t last = first;

    for (; rest->len > 0; *rest = tl_bytes(rest->ptr + 1, rest->len - 1u)) {
        if (!tl_is_one_of(rest->ptr[0], " \t\n\\") && !(box && last == '\n' && rest->ptr[0] == '>'))
            break;
        last = rest->ptr[0];
        ends += last == '\n';
        breaks += last == '\\';
    }
    tl_draft_add(to, ends > 1 || breaks > 1 ? "\n\n" : breaks > 0 ? "\n" : " ");
}

static char *shown(const struct tl_passage *passage, struct tl_json *known)
{
    struct tl_draft text = {0};
    struct tl_bytes rest = passage->text;

    for (struct tl_piece piece; tl_piece_take(&rest, &piece);) {
        if (piece.kind == TL_PIECE_BYTE && tl_is_one_of(piece.name.ptr[0], " \t\n\\")) {
            put_gap(&text, piece.name.ptr[0], &rest, passage->kind == TL_PASSAGE_BOX);
        } else if (piece.kind <= TL_PIECE_SIGN) {
            tl_draft_put(&text, piece.name.ptr, 1);
            tl_draft_add(&text, piece.name.ptr[0] == '[' ? "[" : "");
        } else if (piece.kind != TL_PIECE_COMMENT) {
            tl_draft_add(&text, "[");
            tl_draft_add(&text, learn(known, take_choices(&rest, &piece), passage->dot));
            tl_draft_add(&text, "]");
        }
    }
    return tl_draft_take(&text);
}

static struct tl_json *row_of(const struct tl_passage *passage, size_t index)
{
    static const char *const labels[] = {"Text",          "Subject",     "Heading",
                                         "Text in a box", "Small print", "Phrase"};
    struct tl_json *row = tl_json_object();
    struct tl_json *known;
    char field[24];
    char *text;

    if (passage->kind == TL_PASSAGE_PART)
        tl_json_set(row, "part", tl_json_text(passage->text));
    tl_json_set_flag(row, "law", passage->kind == TL_PASSAGE_LAW);
    if (passage->kind >= TL_PASSAGE_PART)
        return row;
    known = tl_json_array();
    text = shown(passage, known);
    TL_FORMAT(field, "box%zu", index);
    TL_SET(row, TL_STR("field", field), TL_STR("label", labels[passage->kind]),
           TL_STR("text", text),
           TL_BOOL("line",
                   (passage->kind == TL_PASSAGE_SUBJECT || passage->kind == TL_PASSAGE_HEADING) &&
                       strchr(text, '\n') == NULL));
    tl_mem_free(text);
    tl_json_free(known);
    text = passage->within.name.len > 0 ? tl_label_of_condition(&passage->within) : NULL;
    tl_json_set_given(row, "when", text);
    tl_mem_free(text);
    return row;
}

struct tl_json *tl_editor_rows(const struct tl_edit_session *editing)
{
    const struct tl_passages all = tl_passages_of(editing->source);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < all.count; i++)
        tl_json_add(rows, row_of(&all.at[i], i));
    tl_mem_free(all.at);
    return rows;
}

static void add_unknown(struct tl_json *known, const struct tl_json *more)
{
    TL_EACH_ITEM (item, more)
        if (labeled(known, tl_json_get_str(item, "label")) == NULL)
            tl_json_add(known, tl_json_keep(item));
}

/* A value that stands inside an "if" may be missing outside it.  An "unless" brings none. */
static struct tl_json *common_merge_fields(const struct tl_edit_session *editing)
{
    const struct tl_passages shipped = tl_passages_of(editing->shipped);
    struct tl_json *known = tl_standard_merge_fields(editing->discreet);
    struct tl_json *more = tl_json_array();

    for (size_t i = 0; i < shipped.count; i++)
        if (shipped.at[i].kind < TL_PASSAGE_PART && shipped.at[i].dot.len == 0)
            tl_mem_free(shown(&shipped.at[i], more));
    add_unknown(known, more);
    tl_json_free(more);
    tl_mem_free(shipped.at);
    return known;
}

struct tl_json *tl_editor_merge_fields(const struct tl_edit_session *editing)
{
    struct tl_json *known = common_merge_fields(editing);
    struct tl_json *labels = tl_json_array();

    TL_EACH_ITEM (item, known)
        tl_json_add(labels, tl_json_keep(tl_json_get(item, "label")));
    tl_json_free(known);
    return labels;
}

/* ---- putting back ---- */

struct editor_writer {
    struct tl_draft *to;
    enum tl_passage_kind kind;
    const struct tl_json *known;
    bool begins_line;
    bool bold;
    bool worded; /* it has more than merge fields, which may be empty */
};

static enum tl_status check_bold(const struct editor_writer *w, struct tl_why *why)
{
    return w->bold ? tl_why_set(why, TL_ERR_USAGE,
                                "two stars begin bold words; put two more after those words, in "
                                "the same paragraph")
                   : TL_OK;
}

static enum tl_status write_merge_field(struct editor_writer *w, const char **at,
                                        struct tl_why *why)
{
    const size_t len = strcspn(*at + 1, "[]\n");
    char *label = tl_one_line(tl_mem_copy(*at + 1, len));
    const struct tl_json *found = labeled(w->known, label);
    enum tl_status status = TL_OK;

    if ((*at)[len + 1u] != ']')
        status = tl_why_set(why, TL_ERR_USAGE,
                            "a merge field begins with [ but does not end with ]. For a bracket "
                            "of your own, type [[");
    else if (found == NULL)
        status = tl_why_set(why, TL_ERR_USAGE,
                            "there is no merge field [%s] here; copy one from the list. For a "
                            "bracket of your own, type [[",
                            len <= 100 ? label : "...");
    else
        tl_draft_add(w->to, tl_json_get_str(found, "source"));
    tl_mem_free(label);
    *at += status == TL_OK ? len + 2u : 0;
    return status;
}

static enum tl_status write_gap(struct editor_writer *w, const char **at, struct tl_why *why)
{
    size_t ends = 0;

    for (; **at != '\0' && tl_is_one_of((uint8_t) * *at, TL_WHITESPACE); ++*at)
        ends += **at == '\n';
    w->begins_line = ends > 0 && w->kind == TL_PASSAGE_TEXT;
    if (ends == 0 || w->kind == TL_PASSAGE_SUBJECT)
        tl_draft_add(w->to, " ");
    else if (w->kind != TL_PASSAGE_TEXT)
        tl_draft_add(w->to, ends > 1 ? "\\\\" : "\\");
    else
        tl_draft_add(w->to, ends > 1 ? "\n\n" : "\\\n");
    return w->begins_line && ends > 1 ? check_bold(w, why) : TL_OK;
}

static void write_byte(struct editor_writer *w, const char **at, bool begins_line)
{
    const char c = *(*at)++;

    if (c == '*' && **at == '*') {
        w->bold = !w->bold;
        w->begins_line = begins_line;
        tl_draft_add(w->to, "**");
        ++*at;
        return;
    }
    w->worded = true;
    if (tl_is_one_of((uint8_t)c, begins_line ? "{}\\|#->~=@*" : "{}\\|")) {
        tl_draft_put(w->to, (const char[]){'{', '{', '"', c, '"', '}', '}'}, 7);
    } else {
        tl_draft_put(w->to, &c, 1);
        *at += c == '[';
    }
}

static enum tl_status write_text(struct editor_writer *w, const char *at, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (*at == '\0')
        tl_draft_add(w->to, TL_EMPTY_PASSAGE);
    while (*at != '\0' && status == TL_OK) {
        const bool begins_line = w->begins_line;

        w->begins_line = false;
        if (at[0] == '[' && at[1] != '[')
            status = write_merge_field(w, &at, why);
        else if (tl_is_one_of((uint8_t)*at, TL_WHITESPACE))
            status = write_gap(w, &at, why);
        else
            write_byte(w, &at, begins_line);
    }
    if (status == TL_OK && !w->worded && w->kind == TL_PASSAGE_SUBJECT)
        return tl_why_set(why, TL_ERR_USAGE, "an email needs a subject, with words of your own");
    return status == TL_OK ? check_bold(w, why) : status;
}

static char *tidied(const char *text)
{
    const struct tl_bytes raw = tl_trimmed(tl_bytes_str(text), TL_WHITESPACE, TL_WHITESPACE);
    struct tl_draft kept = {0};

    for (size_t i = 0; i < raw.len; i++)
        if (raw.ptr[i] != '\r')
            tl_draft_put(&kept, raw.ptr + i, 1);
    return tl_draft_take(&kept);
}

static enum tl_status write_passage(struct tl_draft *to, const struct tl_passage *passage,
                                    const char *text, const struct tl_json *common,
                                    struct tl_why *why)
{
    struct tl_json *known = tl_json_array();
    char *was = shown(passage, known);
    char *typed = tidied(text);
    enum tl_status status = TL_OK;

    add_unknown(known, common);
    if (strcmp(was, typed) == 0)
        tl_draft_put(to, passage->text.ptr, passage->text.len);
    else
        status = write_text(&(struct editor_writer){to, passage->kind, known, true, false, false},
                            typed, why);
    tl_mem_free(typed);
    tl_mem_free(was);
    tl_json_free(known);
    return status;
}

enum tl_status tl_editor_apply(const struct tl_edit_session *editing, const struct tl_json *rows,
                               char **out, size_t *wrong, struct tl_why *why)
{
    const struct tl_passages all = tl_passages_of(editing->source);
    struct tl_json *common = common_merge_fields(editing);
    struct tl_draft source = {0};
    const char *done = editing->source;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < all.count && status == TL_OK; i++) {
        const struct tl_passage *passage = &all.at[i];
        const char *text = tl_json_get_chars(tl_json_at(rows, i), "text");

        if (passage->kind >= TL_PASSAGE_PART || text == NULL)
            continue;
        tl_draft_put(&source, done, (size_t)((const char *)passage->text.ptr - done));
        done = (const char *)passage->text.ptr + passage->text.len;
        *wrong = i;
        status = write_passage(&source, passage, text, common, why);
    }
    tl_draft_add(&source, done);
    if (status == TL_OK)
        *out = tl_draft_take(&source);
    tl_mem_free(source.text);
    tl_json_free(common);
    tl_mem_free(all.at);
    return status;
}

char *tl_editor_fault(const char *kind, const char *fault)
{
    const char *tag = strstr(fault, "{{");
    const char *after_file = strstr(fault, "\" ");
    struct tl_draft words = {0};

    if (strcmp(kind, TL_FAULT_OMITS) == 0 && tag != NULL) {
        tl_draft_print(&words, "the message must state %s. Put [", tl_required_what(tag + 2));
        tl_label_of_name(&words, tl_bytes(tag + 2, strcspn(tag + 2, "}")));
        tl_draft_add(&words, "] back in");
    } else if (strcmp(kind, TL_FAULT_REVEALS) == 0 && after_file != NULL) {
        tl_draft_add(&words, "the wording");
        tl_draft_add(&words, after_file + 1);
    } else {
        tl_draft_add(&words, fault);
    }
    return tl_draft_take(&words);
}
