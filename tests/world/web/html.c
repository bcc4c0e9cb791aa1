/* Finds pieces of HTML, and turns them into plain text. */
#include "html.h"

#include "internet.h"

const char *between(const char *whole, const char *start, const char *end)
{
    const char *from = whole != NULL ? strstr(whole, start) : NULL;
    const char *to = from != NULL ? strstr(from += strlen(start), end) : NULL;

    return to != NULL ? format("%.*s", (int)(to - from), from) : NULL;
}

const struct tl_json *html_pieces(const char *html, const char *start, const char *end)
{
    struct tl_json *pieces = kept(tl_json_array());
    const char *to = html != NULL ? html : "";

    for (const char *from;
         (from = strstr(to, start)) != NULL && (to = strstr(from + 1, end)) != NULL;)
        tl_json_add(pieces, tl_json_text(tl_bytes(from, (size_t)(to - from))));
    return pieces;
}

/* Reads one character or entity, and moves *rest behind it. */
static char next_character(const char **rest)
{
    static const char *const entities[][2] = {{"&amp;", "&"},   {"&lt;", "<"},  {"&gt;", ">"},
                                              {"&quot;", "\""}, {"&#39;", "'"}, {"&nbsp;", " "}};

    for (size_t i = 0; **rest == '&' && i < sizeof entities / sizeof entities[0]; i++)
        if (starts_with(*rest, entities[i][0])) {
            *rest += strlen(entities[i][0]);
            return entities[i][1][0];
        }
    return *(*rest)++;
}

const char *html_attribute(const char *html, const char *name)
{
    const char *rest = between(between(html, "<", ">"), format(" %s=\"", name), "\"");
    char *value = (char *)rest; /* our own copy, which only shrinks */
    size_t len = 0;

    if (value == NULL)
        return NULL;
    while (*rest != '\0')
        value[len++] = next_character(&rest);
    value[len] = '\0';
    return value;
}

/* What a tag leaves in the text: a line's end, a space, or nothing. */
static char separator_of(const char *tag)
{
    const char *name = tag + 1 + (tag[1] == '/');
    char word[16];

    (void)snprintf(word, sizeof word, " %.*s ", (int)strcspn(name, " >\n"), name);
    if (strstr(" p div li tr h1 h2 h3 br section form label legend summary ", word) != NULL)
        return '\n';
    return strstr(" b strong em i s code ", word) != NULL ? '\0' : ' ';
}

const char *html_text(const char *html)
{
    const char *rest = html != NULL ? html : "";
    char *words = (char *)format("%s", rest); /* the text is never longer */
    size_t len = 0;
    char gap = '\0';

    while (*rest != '\0') {
        if (*rest == '<' || *rest == ' ' || *rest == '\n') {
            const char separator = *rest == '<' ? separator_of(rest) : ' ';

            if (separator != '\0' && gap != '\n')
                gap = separator;
            rest += *rest == '<' ? strcspn(rest, ">") : 0;
            rest += *rest != '\0';
            continue;
        }
        if (gap != '\0' && len > 0 && strchr(".,", *rest) == NULL)
            words[len++] = gap;
        gap = '\0';
        words[len++] = next_character(&rest);
    }
    words[len] = '\0';
    return words;
}
