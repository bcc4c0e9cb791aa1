/* Gathers the events of the XML adapter into trees. */
#include "private.h"

#include "base/mem.h"
#include "intake/xml_part.h"

struct element_collector {
    struct tl_bank_reading *r;
    const struct tl_element_sink *sink;
    struct tl_xml_sink xml;
    struct tl_element *element;
    size_t count;
    size_t cap;
    size_t open[TL_XML_DEPTH_MAX];
    size_t depth; /* within the element that is gathered */
    struct tl_draft text;
    struct tl_texts *texts;
};

static const char *copy(struct element_collector *g, struct tl_bytes text)
{
    text = tl_bank_trim(text);
    return tl_texts_copy(&g->texts, (const char *)text.ptr, text.len);
}

static void on_open(void *context, const char *name, const char *const *attributes)
{
    struct element_collector *g = context;
    const char *currency = tl_xml_get(attributes, "Ccy");

    g->r->at = g->xml.line;
    if (g->depth > 0 || g->sink->open(g->sink->context, name)) {
        tl_bank_limit(g->r, g->count + 1u, TL_BANK_ELEMENTS_MAX, "XML elements in one entry");
        g->element = tl_mem_grow(g->element, &g->cap, g->count + 1u, sizeof *g->element);
        g->element[g->count] =
            (struct tl_element){.name = copy(g, tl_bytes_str(name)),
                                .currency = currency != NULL ? copy(g, tl_bytes_str(currency)) : "",
                                .line = g->xml.line};
        g->open[g->depth++] = g->count++;
        g->text.len = 0;
    }
    g->xml.status = g->r->status;
}

static void on_text(void *context, struct tl_bytes text)
{
    struct element_collector *g = context;

    if (g->depth > 0 && tl_bank_text_fits(g->r, g->text.len + text.len))
        tl_draft_put(&g->text, text.ptr, text.len);
    g->xml.status = g->r->status;
}

static void element_close(struct element_collector *g)
{
    const size_t index = g->open[--g->depth];

    g->element[index].size = g->count - index;
    g->element[index].text = copy(g, tl_bytes(g->text.text, g->text.len));
    g->text.len = 0;
    if (g->depth > 0)
        return;
    g->r->at = g->element->line;
    g->sink->whole(g->sink->context, g->element);
    g->count = 0;
    tl_texts_free(g->texts);
    g->texts = NULL;
}

static void on_close(void *context, const char *name)
{
    struct element_collector *g = context;

    if (g->depth > 0)
        element_close(g);
    else
        g->sink->close(g->sink->context, name);
    g->xml.status = g->r->status;
}

void tl_elements_read(struct tl_bank_reading *r, struct tl_text *text,
                      const struct tl_element_sink *sink)
{
    struct element_collector g = {.r = r, .sink = sink};

    g.xml =
        (struct tl_xml_sink){.open = on_open, .close = on_close, .text = on_text, .context = &g};
    r->status = tl_xml_text(text, TL_BANK_BYTES_MAX, &g.xml, r->why);
    tl_texts_free(g.texts);
    tl_mem_free(g.text.text);
    tl_mem_free(g.element);
}

static const struct tl_element *child(const struct tl_element *parent,
                                      const struct tl_element *after, const char *name, size_t len)
{
    if (parent == NULL)
        return NULL;
    for (const struct tl_element *at = after != NULL ? after + after->size : parent + 1;
         at < parent + parent->size; at += at->size)
        if (strncmp(at->name, name, len) == 0 && at->name[len] == '\0')
            return at;
    return NULL;
}

const struct tl_element *tl_element_next(const struct tl_element *parent,
                                         const struct tl_element *after, const char *name)
{
    return child(parent, after, name, strlen(name));
}

const struct tl_element *tl_element_at(const struct tl_element *element, const char *path)
{
    for (;; path++) {
        const size_t len = strcspn(path, "/|");

        element = child(element, NULL, path, len);
        path += len;
        if (element == NULL || *path != '/')
            return element;
    }
}

const char *tl_element_text(const struct tl_element *element, const char *paths)
{
    for (const char *path = paths; path != NULL; path = strchr(path, '|')) {
        const struct tl_element *found;

        path += *path == '|';
        found = tl_element_at(element, path);
        if (found != NULL && found->text[0] != '\0')
            return found->text;
    }
    return "";
}

const char *tl_element_keep(struct tl_bank_reading *r, const struct tl_element *element,
                            const char *paths)
{
    return tl_bank_text(r, tl_bytes_str(tl_element_text(element, paths)));
}

int32_t tl_element_day(const struct tl_element *element, const char *paths)
{
    int32_t day;

    return tl_date_parse(tl_bank_part(tl_bytes_str(tl_element_text(element, paths)), 0, 10), &day)
               ? day
               : TL_DATE_NONE;
}

void tl_element_join(struct tl_bank_reading *r, const struct tl_element *parent, const char *name)
{
    for (const struct tl_element *at = NULL; (at = tl_element_next(parent, at, name)) != NULL;)
        tl_bank_join(r, at->text);
}
