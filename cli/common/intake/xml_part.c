/* The adapter to expat. */
#include "xml_part.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <expat.h>

struct xml_part_parser {
    XML_Parser parser;
    struct tl_xml_sink *sink;
    struct tl_why *why;
    size_t depth;
    size_t pending; /* bytes fed since the last event */
    bool is_text;   /* else a part of a workbook */
    size_t skipped; /* blank lines above the XML of a text */
};

static size_t line_of(const struct xml_part_parser *p)
{
#if XML_MAJOR_VERSION * 100 + XML_MINOR_VERSION >= 209 /* which deprecates the other */
    return p->skipped + (size_t)XML_GetCurrentLineNumber64(p->parser);
#else
    return p->skipped + (size_t)XML_GetCurrentLineNumber(p->parser);
#endif
}

static const char *subject(const struct xml_part_parser *p)
{
    return p->is_text ? "the file" : "the workbook";
}

static const char *advice(const struct xml_part_parser *p)
{
    return p->is_text ? "check that it is the right file" : "save the sheet as CSV";
}

static const char *plain(const char *name)
{
    const char *colon = strrchr(name, ':');

    return colon != NULL ? colon + 1 : name;
}

/* The sink, or NULL once it has ended the reading. */
static struct tl_xml_sink *on_event(struct xml_part_parser *p)
{
    p->pending = 0;
    return p->sink->status == TL_OK ? p->sink : NULL;
}

static void XMLCALL on_open(void *context, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_part_parser *p = context;
    struct tl_xml_sink *sink = on_event(p);

    p->depth++;
    if (p->is_text)
        p->sink->line = line_of(p);
    if (sink != NULL && p->depth > TL_XML_DEPTH_MAX)
        sink->status = tl_why_set(p->why, TL_ERR_LIMIT,
                                  "%s's XML is nested deeper than the limit of %u levels; %s",
                                  subject(p), TL_XML_DEPTH_MAX, advice(p));
    else if (sink != NULL)
        sink->open(sink->context, plain(name), (const char *const *)attributes);
}

static void XMLCALL on_close(void *context, const XML_Char *name)
{
    struct xml_part_parser *p = context;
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
    struct xml_part_parser *p = context;

    (void)name;
    (void)system_id;
    (void)public_id;
    (void)internal;
    p->sink->status =
        tl_why_set(p->why, TL_ERR_ENCODING,
                   "it contains an XML document type declaration, which a %s never has",
                   p->is_text ? "bank's file" : "workbook");
    (void)XML_StopParser(p->parser, XML_FALSE);
}

static enum tl_status feed(struct xml_part_parser *p, struct tl_bytes piece, bool last)
{
    enum XML_Status result =
        XML_Parse(p->parser, (const char *)piece.ptr, (int)piece.len, last ? 1 : 0);

    if (p->sink->status != TL_OK)
        return p->sink->status;
    if (result == XML_STATUS_OK)
        return TL_OK;
    if (!p->is_text)
        return tl_why_set(p->why, TL_ERR_CORRUPT, "the workbook is damaged");
    return tl_why_set(p->why, TL_ERR_ENCODING, "line %zu: the XML is %s (%s); get the file again",
                      line_of(p), last ? "cut off" : "damaged",
                      XML_ErrorString(XML_GetErrorCode(p->parser)));
}

/* expat holds an unfinished tag in memory, and scans it again with every piece. */
static enum tl_status take(void *context, struct tl_bytes piece)
{
    struct xml_part_parser *p = context;

    if (p->pending > TL_XML_TAG_MAX)
        return tl_why_set(p->why, TL_ERR_LIMIT,
                          "%s has an XML tag longer than the limit of %u MiB; %s", subject(p),
                          TL_XML_TAG_MAX >> 20, advice(p));
    p->pending += piece.len;
    return feed(p, piece, false);
}

static void start(struct xml_part_parser *p)
{
    p->parser = XML_ParserCreate(p->is_text ? "UTF-8" : NULL);
    if (p->parser == NULL)
        tl_mem_out();
    XML_SetUserData(p->parser, p);
    XML_SetElementHandler(p->parser, on_open, on_close);
    XML_SetCharacterDataHandler(p->parser, on_text);
    XML_SetStartDoctypeDeclHandler(p->parser, on_doctype);
}

static enum tl_status finish(struct xml_part_parser *p, enum tl_status status)
{
    if (status == TL_OK)
        status = feed(p, TL_BYTES_NONE, true);
    XML_ParserFree(p->parser);
    return status;
}

enum tl_status tl_xml_read(struct tl_zip *zip, const char *part, struct tl_xml_sink *sink,
                           struct tl_why *why)
{
    struct xml_part_parser p = {.sink = sink, .why = why};

    start(&p);
    return finish(&p, tl_zip_read(zip, part, take, &p, why));
}

/* XML allows nothing above its declaration; mail programs and editors put blank lines there. */
static struct tl_bytes from_first_tag(struct xml_part_parser *p, struct tl_bytes piece)
{
    struct tl_bytes rest = tl_trimmed(piece, TL_WHITESPACE, "");

    for (size_t i = 0; i < piece.len - rest.len; i++)
        p->skipped += piece.ptr[i] == '\n';
    return rest;
}

enum tl_status tl_xml_text(struct tl_text *text, size_t max, struct tl_xml_sink *sink,
                           struct tl_why *why)
{
    struct xml_part_parser p = {.sink = sink, .why = why, .is_text = true};
    uint8_t piece[65536];
    enum tl_status status = TL_OK;

    start(&p);
    for (size_t total = 0, got = 1; status == TL_OK && got > 0; total += got) {
        got = sizeof piece;
        status = tl_text_read(text, piece, &got);
        if (status == TL_OK && total + got > max)
            status = tl_why_set(why, TL_ERR_LIMIT,
                                "it is larger than the limit of %zu MiB; split it", max >> 20);
        if (status == TL_OK)
            status = take(&p, total == 0 ? from_first_tag(&p, tl_bytes(piece, got))
                                         : tl_bytes(piece, got));
    }
    return finish(&p, status);
}

const char *tl_xml_get(const char *const *attributes, const char *name)
{
    for (size_t i = 0; attributes[i] != NULL; i += 2)
        if (strcmp(plain(attributes[i]), name) == 0)
            return attributes[i + 1];
    return NULL;
}
