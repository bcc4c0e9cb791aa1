/* The adapter to expat. */
#include "xml_part.h"

#include "base/mem.h"

#include <expat.h>
#include <string.h>

struct parsing {
    XML_Parser parser;
    struct tl_xml_sink *sink;
    struct tl_why *why;
    size_t depth;
    size_t pending; /* bytes fed since the last event */
};

static const char *plain(const char *name)
{
    const char *colon = strrchr(name, ':');

    return colon != NULL ? colon + 1 : name;
}

/* The sink, or NULL once it has ended the reading. */
static struct tl_xml_sink *on_event(struct parsing *p)
{
    p->pending = 0;
    return p->sink->status == TL_OK ? p->sink : NULL;
}

static void XMLCALL on_open(void *context, const XML_Char *name, const XML_Char **attributes)
{
    struct parsing *p = context;
    struct tl_xml_sink *sink = on_event(p);

    p->depth++;
    if (sink != NULL && p->depth > TL_XML_DEPTH_MAX)
        sink->status = tl_why_set(p->why, TL_ERR_LIMIT,
                                  "the workbook's XML is nested deeper than the limit of %u "
                                  "levels; save the sheet as CSV",
                                  TL_XML_DEPTH_MAX);
    else if (sink != NULL)
        sink->open(sink->context, plain(name), (const char *const *)attributes);
}

static void XMLCALL on_close(void *context, const XML_Char *name)
{
    struct parsing *p = context;
    struct tl_xml_sink *sink = on_event(p);

    p->depth--;
    if (sink != NULL)
        sink->close(sink->context, plain(name));
}

static void XMLCALL on_text(void *context, const XML_Char *text, int len)
{
    struct tl_xml_sink *sink = on_event(context);

    if (sink != NULL && sink->text != NULL)
        sink->text(sink->context, tl_bytes(text, (size_t)len));
}

static void XMLCALL on_doctype(void *context, const XML_Char *name, const XML_Char *system_id,
                               const XML_Char *public_id, int internal)
{
    struct parsing *p = context;

    (void)name;
    (void)system_id;
    (void)public_id;
    (void)internal;
    p->sink->status =
        tl_why_set(p->why, TL_ERR_ENCODING,
                   "it contains an XML document type declaration, which a workbook never has");
    (void)XML_StopParser(p->parser, XML_FALSE);
}

static enum tl_status feed(struct parsing *p, struct tl_bytes piece, bool last)
{
    enum XML_Status result =
        XML_Parse(p->parser, (const char *)piece.ptr, (int)piece.len, last ? 1 : 0);

    if (p->sink->status != TL_OK)
        return p->sink->status;
    return result == XML_STATUS_OK ? TL_OK
                                   : tl_why_set(p->why, TL_ERR_CORRUPT, "the workbook is damaged");
}

/* expat holds an unfinished tag in memory, and scans it again with every piece. */
static enum tl_status take(void *context, struct tl_bytes piece)
{
    struct parsing *p = context;

    if (p->pending > TL_XML_TAG_MAX)
        return tl_why_set(
            p->why, TL_ERR_LIMIT,
            "the workbook has an XML tag longer than the limit of %u MiB; save the sheet as CSV",
            TL_XML_TAG_MAX >> 20);
    p->pending += piece.len;
    return feed(p, piece, false);
}

enum tl_status tl_xml_read(struct tl_zip *zip, const char *part, struct tl_xml_sink *sink,
                           struct tl_why *why)
{
    struct parsing p = {.parser = XML_ParserCreate(NULL), .sink = sink, .why = why};
    enum tl_status status;

    if (p.parser == NULL)
        tl_mem_out();
    XML_SetUserData(p.parser, &p);
    XML_SetElementHandler(p.parser, on_open, on_close);
    XML_SetCharacterDataHandler(p.parser, on_text);
    XML_SetStartDoctypeDeclHandler(p.parser, on_doctype);
    status = tl_zip_read(zip, part, take, &p, why);
    if (status == TL_OK)
        status = feed(&p, TL_BYTES_NONE, true);
    XML_ParserFree(p.parser);
    return status;
}

const char *tl_xml_get(const char *const *attributes, const char *name)
{
    for (size_t i = 0; attributes[i] != NULL; i += 2)
        if (strcmp(plain(attributes[i]), name) == 0)
            return attributes[i + 1];
    return NULL;
}
