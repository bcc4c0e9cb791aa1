/* xml_part.h -- XML in a zip archive or a text file, element by element.
 *
 * libzip and expat run in tally-parse (confine/confined.h).
 * Names come without their prefix.  A document type is refused: no workbook or bank file has
 * one, and entities are what attacks on readers of XML are made of.  One thread. */
#ifndef TL_XML_PART_H
#define TL_XML_PART_H

#include "text.h"

#include "tl/input_limits.h"

struct tl_zip;
/* tl_zip_open borrows `data` until tl_zip_close.  TL_ERR_CORRUPT: no whole archive;
 * TL_ERR_LIMIT: too many parts; TL_ERR_IO: libzip is not installed. */
TL_MUST_USE enum tl_status tl_zip_open(struct tl_zip **out, struct tl_bytes data,
                                       struct tl_why *why);
bool tl_zip_has(struct tl_zip *zip, const char *part);
void tl_zip_close(struct tl_zip *zip);

struct tl_confined_job;
extern const struct tl_confined_job tl_zip_names_job;
extern const struct tl_confined_job tl_xml_job;

struct tl_xml_sink {
    void (*open)(void *context, const char *name, const char *const *attributes);
    void (*close)(void *context, const char *name);
    void (*text)(void *context, struct tl_bytes text); /* may come in pieces */
    void *context;
    enum tl_status status; /* set by the sink to end the reading */
    size_t line;           /* of the element that opens; tl_xml_text alone sets it */
};

/* tl_xml_read ends with the sink's status. */
TL_MUST_USE enum tl_status tl_xml_read(struct tl_zip *zip, const char *part,
                                       struct tl_xml_sink *sink, struct tl_why *why);
/* tl_xml_text reads a text of at most `max` bytes, whatever encoding it declares. */
TL_MUST_USE enum tl_status tl_xml_text(struct tl_text *text, size_t max, struct tl_xml_sink *sink,
                                       struct tl_why *why);
/* tl_xml_get finds an attribute's value; NULL: it is not there. */
const char *tl_xml_get(const char *const *attributes, const char *name);

#endif
