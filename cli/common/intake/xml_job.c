/* The adapter to expat, as a job that answers with a record for each event. */
#include "archive_jobs.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"
#include "confine/confined.h"

#include <expat.h>

#define PIECE_BYTES 65536u

struct xml_part_parser {
    XML_Parser parser;
    const struct tl_confined_taker *to;
    enum tl_status status;
    struct tl_draft record;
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

static void tell(struct xml_part_parser *p, enum tl_xml_record kind, struct tl_bytes bytes)
{
    p->pending = 0;
    if (p->status == TL_OK)
        p->status = p->to->take(p->to->host, (uint8_t)kind, bytes);
}

static void add_word(struct xml_part_parser *p, const char *word)
{
    tl_draft_put(&p->record, word, strlen(word) + 1u);
}

static void XMLCALL on_open(void *context, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_part_parser *p = context;
    uint8_t line[8];

    if (++p->depth > TL_XML_DEPTH_MAX && p->status == TL_OK)
        p->status = tl_why_set(p->why, TL_ERR_LIMIT,
                               "%s's XML is nested deeper than the limit of %u levels; %s",
                               subject(p), TL_XML_DEPTH_MAX, advice(p));
    tl_put_u64be(line, p->is_text ? line_of(p) : 0);
    p->record.len = 0;
    tl_draft_put(&p->record, (const char *)line, sizeof line);
    add_word(p, plain(name));
    for (size_t i = 0; attributes[i] != NULL; i += 2) {
        if (i == (size_t)2 * TL_XML_ATTRIBUTES_MAX && p->status == TL_OK)
            p->status = tl_why_set(p->why, TL_ERR_LIMIT,
                                   "%s has an XML tag with more than %u attributes, the limit; %s",
                                   subject(p), TL_XML_ATTRIBUTES_MAX, advice(p));
        add_word(p, plain(attributes[i]));
        add_word(p, attributes[i + 1]);
    }
    tell(p, TL_XML_OPEN, tl_bytes(p->record.text, p->record.len));
}

static void XMLCALL on_close(void *context, const XML_Char *name)
{
    struct xml_part_parser *p = context;

    p->depth--;
    tell(p, TL_XML_CLOSE, tl_bytes(plain(name), strlen(plain(name)) + 1u));
}

static void XMLCALL on_text(void *context, const XML_Char *text, int len)
{
    tell(context, TL_XML_TEXT, tl_bytes(text, (size_t)len));
}

static void XMLCALL on_doctype(void *context, const XML_Char *name, const XML_Char *system_id,
                               const XML_Char *public_id, int internal)
{
    struct xml_part_parser *p = context;

    (void)name;
    (void)system_id;
    (void)public_id;
    (void)internal;
    p->status = tl_why_set(p->why, TL_ERR_ENCODING,
                           "it contains an XML document type declaration, which a %s never has",
                           p->is_text ? "bank's file" : "workbook");
    (void)XML_StopParser(p->parser, XML_FALSE);
}

static enum tl_status feed(struct xml_part_parser *p, struct tl_bytes piece, bool last)
{
    enum XML_Status result =
        XML_Parse(p->parser, (const char *)piece.ptr, (int)piece.len, last ? 1 : 0);

    if (p->status != TL_OK)
        return p->status;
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
    tl_mem_free(p->record.text);
    return status;
}

/* XML allows nothing above its declaration; mail programs and editors put blank lines there. */
static struct tl_bytes from_first_tag(struct xml_part_parser *p, struct tl_bytes piece)
{
    struct tl_bytes rest = tl_trimmed(piece, TL_WHITESPACE, "");

    for (size_t i = 0; i < piece.len - rest.len; i++)
        p->skipped += piece.ptr[i] == '\n';
    return rest;
}

static enum tl_status take_unpacked(void *context, struct tl_bytes piece)
{
    struct xml_part_parser *p = context;
    uint8_t len[8];
    enum tl_status status;

    tl_put_u64be(len, piece.len);
    status = p->to->take(p->to->host, TL_XML_UNPACKED, tl_bytes(len, sizeof len));
    return status == TL_OK ? take(p, piece) : status;
}

static enum tl_status parse(struct tl_confined_input input, const struct tl_confined_taker *to,
                            struct tl_why *why)
{
    struct xml_part_parser p = {.to = to, .why = why, .is_text = input.parts == 1};
    enum tl_status status = TL_OK;
    struct tl_bytes text;

    start(&p);
    if (!p.is_text)
        return finish(&p, tl_zip_unpack(input.part[0], (const char *)input.part[1].ptr,
                                        take_unpacked, &p, why));
    text = from_first_tag(&p, input.part[0]);
    for (size_t at = 0; status == TL_OK && at < text.len; at += PIECE_BYTES)
        status = take(
            &p, tl_bytes(text.ptr + at, text.len - at < PIECE_BYTES ? text.len - at : PIECE_BYTES));
    return finish(&p, status);
}

const struct tl_confined_job tl_xml_job = {
    .name = "xml", .seconds = 600, .streams = true, .memory_mib = 512, .run = parse};
