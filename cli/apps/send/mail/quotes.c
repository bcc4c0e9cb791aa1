/* Sorts the lines of a reply. */
#include "quotes.h"

#include "base/ascii.h"
#include "base/mem.h"

#define HEADING_MAX 300u

static struct tl_bytes next_line(struct tl_bytes *rest)
{
    return tl_trimmed(tl_mail_line(rest), " \t", " \t");
}

/* Some servers put '>' before a typed "From ", and ">500" is a comparison. */
static bool is_quoted(struct tl_bytes line)
{
    return line.len > 0 && line.ptr[0] == '>' && !tl_mail_begins(line, ">From |>$") &&
           !(line.len > 1 && tl_is_digit(line.ptr[1]));
}

static bool opens_heading(struct tl_bytes line)
{
    return tl_mail_begins(line, "On |El |Le |Am |Em ");
}

/* The length of "On DATE, NAME <ADDRESS> wrote:" at the start, which may be wrapped; or 0.  A
 * sentence such as "On May 3 you wrote:" has neither an address nor a time of day. */
static size_t heading_len(struct tl_bytes text)
{
    struct tl_bytes rest = text;

    for (unsigned i = 0; i < 3; i++) {
        const struct tl_bytes line = next_line(&rest);
        const struct tl_bytes whole = tl_bytes(text.ptr, text.len - rest.len);

        if (line.len == 0 || whole.len > HEADING_MAX || opens_heading(line) != (i == 0))
            return 0;
        if (tl_mail_ends(line, "wrote:|escribió:|écrit :|escreveu:"))
            return tl_mail_has(whole, "@|:0|:1|:2|:3|:4|:5") ? whole.len : 0;
    }
    return 0;
}

static bool quote_follows(struct tl_bytes rest)
{
    return is_quoted(tl_trimmed(rest, TL_WHITESPACE, ""));
}

static bool opens_unmarked(struct tl_bytes rest)
{
    struct tl_bytes line = next_line(&rest);

    if (tl_mail_begins(line, "--"))
        return tl_mail_has(line, "original message|mensaje original|forwarded message");
    if (tl_mail_begins(line, "________"))
        line = next_line(&rest);
    return tl_mail_begins(line, "From:|De:|*From:*") &&
           tl_mail_begins(next_line(&rest), "Sent:|Date:|To:|Enviado|Fecha:|*Sent:*");
}

static bool is_advertisement(struct tl_bytes line)
{
    return line.len <= 64 &&
           tl_mail_begins(
               line,
               "Sent from |Sent via |Sent with |Get Outlook|Enviado desde |Obtener Outlook") &&
           tl_mail_has(line, "iPhone|iPad|iOS|Android|Galaxy|Samsung|smartphone|device|Outlook|"
                             "Yahoo Mail|Gmail|Proton Mail|for Windows") &&
           !tl_mail_has(line, ", |. ");
}

/* Empty lines stand neither at the start nor twice in a row. */
static void put_line(struct tl_mail_text *out, struct tl_bytes line)
{
    if (line.len == 0 && (out->len == 0 || tl_mail_ends(tl_mail_bytes(out), "\n\n")))
        return;
    tl_mail_put(out, line.ptr, line.len);
    tl_mail_add(out, "\n");
}

static void trim_end(struct tl_mail_text *text)
{
    text->len = tl_trimmed(tl_mail_bytes(text), "", "\n").len;
    tl_mail_add(text, "");
}

void tl_reply_split(struct tl_reply_parts *out, struct tl_bytes body)
{
    struct tl_mail_text *into = &out->typed;

    *out = (struct tl_reply_parts){.typed = {0}};
    while (body.len > 0) {
        const size_t heading = heading_len(body);
        struct tl_bytes line;

        if (heading > 0 && quote_follows(tl_mail_after(body, heading)))
            body = tl_mail_after(body, heading);
        else if (heading > 0 || opens_unmarked(body))
            into = &out->unmarked;
        line = next_line(&body);
        if (into == &out->signature && (line.len == 0 || is_quoted(line)))
            into = &out->typed;
        if (into == &out->typed && tl_bytes_eq(line, tl_bytes_str("--")))
            into = &out->signature;
        else if (into == &out->typed && is_advertisement(line))
            put_line(&out->signature, line);
        else
            put_line(into, is_quoted(line) ? tl_bytes("", 0) : line);
    }
    trim_end(&out->typed);
    trim_end(&out->signature);
    trim_end(&out->unmarked);
}

void tl_reply_parts_fini(struct tl_reply_parts *parts)
{
    tl_mem_free(parts->typed.chars);
    tl_mem_free(parts->signature.chars);
    tl_mem_free(parts->unmarked.chars);
}
