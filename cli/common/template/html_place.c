#include "private.h"

#include "base/ascii.h"

static void add_letter(char name[16], uint8_t c)
{
    const size_t len = strlen(name);

    if (len < 15) {
        name[len] = (char)c;
        name[len + 1u] = '\0';
    }
}

static bool follows(const struct tl_html_place *p, const char *text)
{
    return strcmp(p->last + 8 - strlen(text), text) == 0;
}

static void end_tag(struct tl_html_place *p)
{
    const bool code = strcmp(p->element, "script") == 0 || strcmp(p->element, "style") == 0;

    p->state = code ? TL_HTML_CODE : TL_HTML_TEXT;
}

static void in_tag(struct tl_html_place *p, uint8_t c)
{
    const bool letter = !tl_is_one_of(c, TL_WHITESPACE "/=>");

    p->state = c == '=' ? TL_HTML_EQUALS : TL_HTML_TAG;
    if (c == '>')
        end_tag(p);
    if (letter && !p->in_name)
        p->attribute[0] = '\0';
    if (letter)
        add_letter(p->attribute, c);
    p->in_name = letter;
}

static void in_element(struct tl_html_place *p, uint8_t c)
{
    if (p->element[0] == '\0' && (c < 'a' || c > 'z') && !tl_is_one_of(c, "/!?"))
        p->state = c == '<' ? TL_HTML_ELEMENT : TL_HTML_TEXT;
    else if (tl_is_one_of(c, TL_WHITESPACE ">") || (c == '/' && p->element[0] != '\0'))
        in_tag(p, c);
    else if (follows(p, "<!--"))
        p->state = TL_HTML_COMMENT;
    else
        add_letter(p->element, c);
}

static void after_equals(struct tl_html_place *p, uint8_t c)
{
    if (c == '>') {
        end_tag(p);
    } else if (!tl_is_one_of(c, TL_WHITESPACE)) {
        p->state = TL_HTML_VALUE;
        p->quote = tl_is_one_of(c, "\"'") ? c : 0;
        p->url = TL_HTML_URL_EMPTY;
    }
}

static void in_value(struct tl_html_place *p, uint8_t c)
{
    if (p->quote != 0 && c == p->quote)
        p->state = TL_HTML_TAG;
    else if (p->quote == 0 && tl_is_one_of(c, TL_WHITESPACE ">"))
        in_tag(p, c);
    else if (!tl_is_one_of(c, TL_WHITESPACE))
        p->url = TL_HTML_URL_BEGUN;
}

static void in_code(struct tl_html_place *p)
{
    if (follows(p, strcmp(p->element, "script") == 0 ? "</script" : "</style")) {
        p->state = TL_HTML_TAG;
        p->element[0] = '\0';
    }
}

static void pass_byte(struct tl_html_place *p, uint8_t c)
{
    (void)memmove(p->last, p->last + 1, 7);
    p->last[7] = (char)c;
    switch (p->state) {
    case TL_HTML_TEXT:
        p->state = c == '<' ? TL_HTML_ELEMENT : TL_HTML_TEXT;
        p->element[0] = p->attribute[0] = '\0';
        break;
    case TL_HTML_ELEMENT:
        in_element(p, c);
        break;
    case TL_HTML_TAG:
        in_tag(p, c);
        break;
    case TL_HTML_EQUALS:
        after_equals(p, c);
        break;
    case TL_HTML_VALUE:
        in_value(p, c);
        break;
    case TL_HTML_COMMENT:
        p->state = follows(p, "-->") ? TL_HTML_TEXT : TL_HTML_COMMENT;
        break;
    case TL_HTML_CODE:
        in_code(p);
        break;
    }
}

void tl_html_place_pass(struct tl_html_place *place, struct tl_bytes html)
{
    for (size_t i = 0; i < html.len; i++) {
        const uint8_t c = html.ptr[i];

        pass_byte(place, c >= 'A' && c <= 'Z' ? (uint8_t)(c + 'a' - 'A') : c);
    }
}

static bool is_listed(const char *name, const char *const *list)
{
    while (*list != NULL && strcmp(*list, name) != 0)
        list++;
    return *list != NULL;
}

static const char *attribute_value(struct tl_html_place *p, enum tl_escape *escape)
{
    static const char *const code[] = {"style", "srcdoc", "srcset", "http-equiv", NULL};
    static const char *const urls[] = {"href",   "src",  "action",     "formaction", "cite", "data",
                                       "poster", "ping", "background", "xlink:href", NULL};

    if (strncmp(p->attribute, "on", 2) == 0 || is_listed(p->attribute, code) ||
        strcmp(p->element, "script") == 0)
        return "in an attribute that holds code";
    if (!is_listed(p->attribute, urls))
        return NULL;
    if (p->url == TL_HTML_URL_UNSURE)
        return "where it may or may not begin a URL";
    *escape = p->url == TL_HTML_URL_EMPTY ? TL_ESCAPE_URL_START : TL_ESCAPE_URL_PART;
    p->url = TL_HTML_URL_BEGUN;
    return NULL;
}

const char *tl_html_place_value(struct tl_html_place *place, enum tl_escape *escape)
{
    *escape = TL_ESCAPE_HTML;
    if (place->state == TL_HTML_TEXT)
        return NULL;
    if (place->state == TL_HTML_COMMENT)
        return "in an HTML comment";
    if (place->state == TL_HTML_CODE)
        return "in a script or style";
    if (place->state != TL_HTML_VALUE || place->quote == 0)
        return "in a tag outside quotation marks";
    return attribute_value(place, escape);
}

/* So that <option{{#chosen}} selected{{/chosen}}> begins and ends in the same place. */
static enum tl_html_state state_of(const struct tl_html_place *p)
{
    return p->state == TL_HTML_ELEMENT && p->element[0] != '\0' ? TL_HTML_TAG : p->state;
}

bool tl_html_place_join(struct tl_html_place *place, const struct tl_html_place *before)
{
    if (state_of(place) != state_of(before))
        return false;
    if (place->state != TL_HTML_TEXT && strcmp(place->element, before->element) != 0)
        return false;
    if (place->state != TL_HTML_VALUE && place->state != TL_HTML_EQUALS)
        return true;
    if (place->url != before->url)
        place->url = TL_HTML_URL_UNSURE;
    return place->quote == before->quote && strcmp(place->attribute, before->attribute) == 0;
}
