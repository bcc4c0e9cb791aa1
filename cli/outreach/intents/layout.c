/* Finds quotes by their form, which is much the same in every language. */
#include "layout.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <strings.h>

#define HEADING_MAX       300u
#define ATTRIBUTION_LINES 3u
#define FIELD_LINES       16u
#define LABEL_MAX         28u
#define WRAPPED_MIN       60u

#define OPENERS "On |El |Le |Am |Em |Op |Il |Den |Dne |W dniu |Dnia |In data |At "
#define VERBS                                                                                      \
    "wrote|writes|escribi|a \u00e9crit|escreveu|schrieb|schreef|scritto|skrev|napisa|kirjoitti|"   \
    "\u00edrta|\u043f\u0438\u0448\u0435\u0442|\u043d\u0430\u043f\u0438\u0441\u0430\u043b|"         \
    "\u5199\u9053"
#define NEAR_OPENERS "On |El |At |Yesterday|Today|Last |Earlier |This |Ayer|Hoy"
#define SMALL_WORDS                                                                                \
    "at |on |of |the |last |and |& |you |am|pm|week|night|morning|afternoon|evening|today|de |a "  \
    "|la |las |lunes|martes|mi\u00e9rcoles|jueves|viernes|s\u00e1bado|domingo"
#define SEPARATORS                                                                                 \
    "original message|mensaje original|forwarded message|forwarded by|mensaje reenviado|"          \
    "reply message|message d'origine|mensagem original|Urspr\u00fcngliche Nachricht|"              \
    "reply above|type your reply above"
#define FROM_LABELS                                                                                \
    "From|De|Von|Van|Da|Fra|Fr\u00e5n|Od|\u041e\u0442|\u53d1\u4ef6\u4eba|\u5dee\u51fa\u4eba"
#define OTHER_LABELS                                                                               \
    "Sent|Date|To|Cc|Bcc|Subject|Reply-To|Importance|Enviado el|Enviado|Enviada em|Fecha|Para|"    \
    "Asunto|Assunto|Envoy\u00e9 le|Envoy\u00e9|Objet|Sujet|Gesendet|Datum|An|Betreff|Verzonden|"   \
    "Aan|Onderwerp|Inviato|Oggetto|Dato|Sendt|Til|Emne|\u041a\u043e\u043c\u0443|"                  \
    "\u041e\u0442\u043f\u0440\u0430\u0432\u043b\u0435\u043d\u043e"

/* '9' in the shape stands for any digit. */
static bool has_shape(struct tl_bytes text, const char *shape)
{
    const size_t len = strlen(shape);

    for (size_t at = 0; at + len <= text.len; at++) {
        size_t i = 0;

        while (i < len && (shape[i] == '9' ? tl_is_digit(text.ptr[at + i])
                                           : text.ptr[at + i] == (uint8_t)shape[i]))
            i++;
        if (i == len)
            return true;
    }
    return false;
}

static bool has_date(struct tl_bytes text)
{
    return has_shape(text, "2099") || has_shape(text, "9:99") || has_shape(text, "9/99");
}

/* ---- lines ---- */

/* Some servers put '>' before a typed "From ", and ">500" is a comparison. */
static bool is_marked(struct tl_bytes line)
{
    return tl_text_begins(line, ">") > 0 && tl_text_begins(line, ">From |>$|>:") == 0 &&
           !(line.len > 1 && tl_is_digit(line.ptr[1]));
}

/* Some programs put the heading, or the quote too, on the line of the last typed words.  This is
 * the length of what stands before the next such part. */
static size_t first_part_len(struct tl_bytes line)
{
    const struct tl_bytes start = tl_text_head(line, HEADING_MAX);
    const size_t verb = tl_text_find(start, " wrote:| escribi\u00f3:");
    const size_t day = tl_text_find(tl_text_head(start, verb),
                                    "On Mon,|On Tue,|On Wed,|On Thu,|On Fri,|On Sat,|On Sun,");

    if (verb < start.len && day > 0 && day < verb && tl_text_begins(line, "--") == 0)
        return day;
    if (verb < start.len && tl_text_begins(line, OPENERS) > 0 && has_date(tl_text_head(line, verb)))
        return verb + tl_text_find(tl_text_after(line, verb), ":") + 1u;
    for (size_t at = 1; at + 3u < line.len; at++)
        if (line.ptr[at] == '-' && line.ptr[at - 1u] != '-' && line.ptr[at + 1u] == '-' &&
            tl_text_begins(tl_trimmed(tl_text_head(tl_text_after(line, at), 64), "- ", ""),
                           SEPARATORS) > 0)
            return at;
    return line.len;
}

static void add_line(struct tl_reply_lines *lines, struct tl_bytes text)
{
    const bool marked = is_marked(text);

    text = marked ? tl_trimmed(text, "> \t", "") : text;
    do {
        const size_t len = first_part_len(text);

        TL_APPEND(lines->item, lines->count, lines->cap,
                  (struct tl_reply_line){.text = tl_trimmed(tl_text_head(text, len), "", " \t"),
                                         .marked = marked});
        text = tl_trimmed(tl_text_after(text, len), " \t", "");
    } while (text.len > 0);
}

/* ---- headings ----  Each function gives the number of lines of one that begins at `line`, or 0.
 */

static bool quote_follows(const struct tl_reply_line *line, size_t left)
{
    size_t i = 0;

    while (i < left && line[i].text.len == 0 && !line[i].marked)
        i++;
    return i < left && line[i].marked;
}

/* "On Monday, Acme wrote:".  Without a date, only names and a few small words may stand before the
 * verb, so that "On Monday my lawyer wrote:" stays the writer's own. */
static bool is_dateless_attribution(struct tl_bytes text)
{
    size_t len = tl_text_begins(text, NEAR_OPENERS);

    for (; len > 0; len = tl_text_find(text, " ")) {
        text = tl_trimmed(tl_text_after(text, len), ", ", "");
        if (text.len == 0)
            return false;
        if (text.ptr[0] >= 'a' && !tl_text_has(text, " "))
            return tl_text_begins(text, "wrote:|writes:|said:|escribi") > 0;
        if (text.ptr[0] >= 'a' && text.ptr[0] <= 'z' && tl_text_begins(text, SMALL_WORDS) == 0)
            return false;
    }
    return false;
}

/* "On DATE, NAME <ADDRESS> wrote:" in exactly so many lines. */
static bool is_attribution(const struct tl_reply_line *line, size_t count, size_t left)
{
    const struct tl_bytes last = line[count - 1u].text;
    const struct tl_bytes whole =
        tl_bytes(line->text.ptr, (size_t)(last.ptr - line->text.ptr) + last.len);
    const struct tl_bytes bare = tl_trimmed(whole, "- ", "- ");
    const bool colon = tl_text_ends_in(bare, ":\x9a"); /* or the end of a wide colon */
    const bool opens = tl_text_begins(bare, OPENERS) > 0 ||
                       has_shape(tl_text_head(tl_text_head(bare, line->text.len), 16), "9");
    bool verb;
    bool address;

    if (whole.len > HEADING_MAX ||
        (!colon &&
         (bare.len < 5 || tl_text_begins(tl_text_after(bare, bare.len - 5u), "wrote") == 0)))
        return false;
    verb = tl_text_has(whole, VERBS);
    address = tl_text_has(whole, "@");
    if (opens && has_date(line->text))
        return verb || (address && (has_shape(whole, "9:99") || tl_text_has(whole, "<")));
    if (count == 1 && is_dateless_attribution(bare) && quote_follows(line + 1, left - 1u))
        return true;
    return count == 1 && address && tl_text_has(whole, "<") &&
           (verb || has_date(whole) || quote_follows(line + 1, left - 1u));
}

static size_t attribution_len(const struct tl_reply_line *line, size_t left)
{
    for (size_t count = 1; count <= ATTRIBUTION_LINES && count <= left; count++) {
        if (line[count - 1u].text.len == 0)
            return 0;
        /* A typed line with a date may stand right above the heading. */
        if (count > 1 && !tl_text_ends_in(line->text, ",<") &&
            (tl_text_ends_in(line->text, ".!?") ||
             (has_date(line[1].text) && is_attribution(line + 1, count - 1u, left - 1u))))
            return 0;
        if (is_attribution(line, count, left))
            return count;
    }
    return 0;
}

/* Of "Label: value", also with the stars that stand for bold; empty if the line has none. */
static struct tl_bytes label_of(struct tl_bytes line)
{
    const struct tl_bytes start = tl_text_head(line, LABEL_MAX);
    const struct tl_bytes label = tl_text_head(start, tl_text_find(start, ":|\uff1a"));

    return label.len == start.len || has_shape(label, "9") || tl_text_has(label, "<|[|.|,|http")
               ? tl_bytes("", 0)
               : tl_trimmed(label, "* ", "* ");
}

static bool is_label(struct tl_bytes label, const char *choices)
{
    for (; label.len > 0 && *choices != '\0'; choices += *choices == '|') {
        const size_t len = strcspn(choices, "|");

        if (len == label.len && strncasecmp((const char *)label.ptr, choices, len) == 0)
            return true;
        choices += len;
    }
    return false;
}

/* "From: ...", "Sent: ..." and so on.  In an unknown language, it takes an address and a time. */
static size_t fields_len(const struct tl_reply_line *line, size_t left)
{
    const struct tl_bytes first = label_of(line->text);
    struct tl_bytes whole = line->text;
    size_t count = 0;
    size_t labels = 0;
    size_t known = 0;
    bool from = false;

    for (size_t i = 0; first.len > 0 && i < left && i < FIELD_LINES && i < count + 3u; i++) {
        const struct tl_bytes label = label_of(line[i].text);

        if (line[i].text.len == 0)
            break;
        if (label.len == 0)
            continue;
        from |= is_label(label, FROM_LABELS);
        known += is_label(label, OTHER_LABELS);
        /* A typed "Note: ..." may stand right above the fields. */
        if (i == 1 && from && !is_label(first, FROM_LABELS "|" OTHER_LABELS) &&
            !has_shape(line->text, "9:99"))
            return 0;
        labels++;
        count = i + 1u;
        whole.len = (size_t)(line[i].text.ptr - whole.ptr) + line[i].text.len;
    }
    if (count > 1 && label_of(line[1].text).len == 0 &&
        !is_label(first, FROM_LABELS "|" OTHER_LABELS))
        return 0;
    if (from && known > 0)
        return known > 1 || tl_text_has(whole, "@") || has_date(whole) ? count : 0;
    return labels >= 3 && tl_text_has(line->text, "@") && has_shape(whole, "9:99") &&
                   has_shape(whole, "2099")
               ? count
               : 0;
}

static bool is_rule(struct tl_bytes text)
{
    return text.len >= 4 && tl_trimmed(text, "-_=* ", "").len == 0;
}

static size_t heading_len(const struct tl_reply_line *line, size_t left)
{
    const struct tl_bytes text = line->text;
    const bool dashed = tl_text_begins(text, "--|##-") > 0;
    size_t count;

    if (text.len == 0)
        return 0;
    if ((dashed && tl_text_has(tl_text_head(text, 80), SEPARATORS)) ||
        tl_text_begins(text, TL_MARK_QUOTED
                       "|Begin forwarded message:|Inicio del mensaje reenviado:") > 0)
        return 1;
    if (is_rule(text) || (tl_text_begins(text, "----") > 0 && tl_text_ends_in(text, "-"))) {
        const size_t gap = left > 1 && line[1].text.len == 0 ? 2u : 1u;

        count = gap < left ? fields_len(line + gap, left - gap) : 0;
        if (count > 0)
            return gap + count;
    }
    count = fields_len(line, left);
    return count > 0 ? count : attribution_len(line, left);
}

/* A program that wraps a marked line again may leave the rest without a mark. */
static bool is_overflow(const struct tl_reply_line *line, size_t left)
{
    return line->text.len > 0 && line[-1].marked && line[-1].text.len >= WRAPPED_MIN &&
           !tl_text_ends_in(line[-1].text, ".!?:") && left > 1 && line[1].marked;
}

/* Lines that touch marked ones on both sides may be the quote's own, which lost their marks. */
static void quote_enclosed(struct tl_reply_lines *lines)
{
    size_t from = SIZE_MAX;

    for (size_t i = 0; i < lines->count; i++) {
        const struct tl_reply_line *line = &lines->item[i];

        for (; line->marked && line->text.len > 0 && from < i; from++) {
            lines->item[from].enclosed = !lines->item[from].quoted;
            lines->item[from].quoted = true;
        }
        if (line->text.len == 0 || line->heading)
            from = SIZE_MAX;
        else if (line->marked)
            from = i + 1u;
    }
}

struct tl_reply_lines tl_reply_lines_read(struct tl_bytes text)
{
    struct tl_reply_lines lines = {NULL, 0, 0};
    bool below = false;

    while (text.len > 0) {
        const uint8_t *end = memchr(text.ptr, '\n', text.len);
        const size_t len = end != NULL ? (size_t)(end - text.ptr) : text.len;

        add_line(&lines, tl_trimmed(tl_text_head(text, len), TL_WHITESPACE, TL_WHITESPACE));
        text = tl_text_after(text, len + 1u);
    }
    for (size_t i = 0, heading = 0; i < lines.count; i++) {
        struct tl_reply_line *line = &lines.item[i];
        const size_t left = lines.count - i;

        if (heading == 0) {
            heading = heading_len(line, left);
            below |= heading > 0 && !line->marked && !quote_follows(line + heading, left - heading);
        }
        line->heading = heading > 0;
        line->quoted = below || line->marked || line->heading || (i > 0 && is_overflow(line, left));
        heading -= heading > 0;
    }
    quote_enclosed(&lines);
    return lines;
}
