/* archive_jobs.h -- what xml_part.c and the jobs behind it share.
 *
 * Archives come from strangers: a part that would be larger than TL_ZIP_PART_MAX, or has been
 * packed as no table can be, is refused before it is unpacked. */
#ifndef TL_INTAKE_ARCHIVE_JOBS_H
#define TL_INTAKE_ARCHIVE_JOBS_H

#include "xml_part.h"

/* tl_xml_job takes a text; or an archive, and the name of a part with its terminator. */
enum tl_xml_record {
    TL_XML_OPEN = 1, /* line u64be; then the name, and each attribute and value, with terminators */
    TL_XML_CLOSE,    /* the name, with its terminator */
    TL_XML_TEXT,
    TL_XML_UNPACKED /* u64be: so many more bytes were */
};
#define TL_XML_ATTRIBUTES_MAX 256u

/* zip_job.c.  Hands a part over piece by piece, until `take` answers other than TL_OK. */
TL_MUST_USE enum tl_status tl_zip_unpack(struct tl_bytes archive, const char *part,
                                         enum tl_status (*take)(void *context, struct tl_bytes),
                                         void *context, struct tl_why *why);

#endif
