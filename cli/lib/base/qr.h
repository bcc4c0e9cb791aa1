/* qr.h -- a QR code as the outline for an SVG path.  Any thread. */
#ifndef TL_BASE_QR_H
#define TL_BASE_QR_H

#include "tl/json.h"

/* The caller gets {"size": N, "path": "M4 4h7v1h-7z..."}: the dark modules of a square of N by N,
 * which includes the quiet zone.  NULL: the text is empty or too long. */
struct tl_json *tl_qr_of(const char *text);

#endif
