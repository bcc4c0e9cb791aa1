/* Our own words come back in replies, "Reply STOP" and "dispute" among them. */
#include "own_text.h"

#include "base/ascii.h"

#include <strings.h>

#define HEADING_MAX       300u
#define ADVERTISEMENT_MAX 64u
#define REACTION_MAX      32u

static struct tl_bytes after(struct tl_bytes text, size_t len)
{
    return len < text.len ? tl_bytes(text.ptr + len, text.len - len) : TL_BYTES_NONE;
}

/* The length of the one of "a|b|c" with which the text begins, in any case; or 0. */
static size_t begins(struct tl_bytes text, const char *choices)
{
    while (*choices != '\0') {
        const size_t len = strcspn(choices, "|");

        if (len <= text.len && strncasecmp((const char *)text.ptr, choices, len) == 0)
            return len;
        choices += len + (choices[len] == '|');
    }
    return 0;
}

/* Where the first of the choices stands; text.len if none does. */
static size_t find(struct tl_bytes text, const char *choices)
{
    size_t at = 0;

    while (at < text.len && begins(after(text, at), choices) == 0)
        at++;
    return at;
}

static struct tl_bytes head(struct tl_bytes text, size_t len)
{
    return tl_bytes(text.ptr, text.len < len ? text.len : len);
}

static struct tl_bytes next_line(struct tl_bytes *rest)
{
    const struct tl_bytes line = head(*rest, find(*rest, "\n"));

    *rest = after(*rest, line.len + 1u);
    return tl_trimmed(line, TL_WHITESPACE, TL_WHITESPACE);
}

/* Some servers put '>' before a typed "From ", and ">500" is a comparison. */
static bool is_quoted(struct tl_bytes line)
{
    return begins(line, ">") > 0 && begins(line, ">From |>$") == 0 &&
           !(line.len > 1 && tl_is_digit(line.ptr[1]));
}

/* The length of "On DATE, NAME <ADDRESS> wrote:", which may be wrapped once; or 0. */
static size_t heading_len(struct tl_bytes text)
{
    static const char verbs[] = "wrote:|escribi\u00f3:|escribio:";
    static const char openings[] = "On |El ";
    struct tl_bytes heading = head(text, HEADING_MAX);
    struct tl_bytes second;
    size_t verb;

    if (begins(text, openings) == 0)
        return 0;
    verb = find(heading, verbs);
    if (verb == heading.len)
        return 0;
    heading.len = verb;
    second = after(heading, find(heading, "\n") + 1u);
    if (find(second, "\n") < second.len || begins(second, openings) > 0 ||
        find(heading, "@|:0|:1|:2|:3|:4|:5|, 20") == heading.len)
        return 0;
    return verb + begins(after(text, verb), verbs);
}

static bool opens_unmarked(struct tl_bytes rest)
{
    const struct tl_bytes line = next_line(&rest);

    if (begins(line, "--") > 0)
        return find(line, "original message|mensaje original|forwarded message") < line.len;
    return begins(line, "[Quoted message") > 0 ||
           (begins(line, "From:|De:") > 0 &&
            begins(next_line(&rest), "Sent:|Date:|To:|Enviado|Fecha:") > 0);
}

/* Lines that a mail program adds, or our reader of mail.  Only whole lines count. */
static bool is_added(struct tl_bytes line)
{
    return line.len > 0 &&
           begins(line, "[Signature]|Sent from my iPhone|Sent from my iPad|Enviado desde mi iPhone|"
                        "Get Outlook for iOS|Get Outlook for Android") == line.len;
}

/* Drops the quotation of `Liked "..."` or `Reacted X to "..."`.  The tables know the verbs. */
static struct tl_bytes take_reaction(struct tl_buf *out, struct tl_bytes text)
{
    static const char opening[] = "\"|\u201c";
    static const char closing[] = "\"|\u201d";
    const size_t open = find(head(text, REACTION_MAX), opening);
    const struct tl_bytes verb = head(text, open);
    const size_t known = begins(verb, "Liked |Loved |Disliked |Laughed at |Emphasized |Questioned |"
                                      "Le gusta |Le gust\u00f3 |Le encanta |Le encant\u00f3 |"
                                      "Le gusto |Le encanto ");
    const bool emoji = (begins(verb, "Reacted |\xf0\x9f|\xe2\x9d") > 0) &&
                       find(verb, " to ") + strlen(" to ") == verb.len;
    const size_t mark = begins(after(text, open), opening);
    const struct tl_bytes inside = after(text, open + mark);
    const size_t close = find(inside, closing);

    if (mark == 0 || close == inside.len || !(emoji || (known > 0 && known == verb.len)))
        return text;
    tl_buf_put(out, verb.ptr, verb.len);
    tl_buf_byte(out, '.');
    return after(inside, close + begins(after(inside, close), closing));
}

struct tl_bytes tl_own_text(struct tl_buf *out, struct tl_bytes text)
{
    text = take_reaction(out, tl_trimmed(text, TL_WHITESPACE, ""));
    while (text.len > 0) {
        const size_t heading = heading_len(text);
        struct tl_bytes line;

        if (heading > 0 && is_quoted(tl_trimmed(after(text, heading), TL_WHITESPACE, "")))
            text = after(text, heading);
        else if (heading > 0 || opens_unmarked(text))
            return text;
        line = next_line(&text);
        if (line.len > 0 && !is_quoted(line) && !is_added(line))
            tl_buf_put(out, line.ptr, line.len);
        tl_buf_byte(out, '\n');
    }
    return TL_BYTES_NONE;
}

bool tl_subject_is_echo(struct tl_bytes subject)
{
    return begins(tl_trimmed(subject, TL_WHITESPACE, ""), "Re:|Fw:|Fwd:|RV:") > 0;
}
