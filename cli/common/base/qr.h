/* qr.h -- QR codes.  Any thread. */
#ifndef TL_BASE_QR_H
#define TL_BASE_QR_H

#include "tl/json.h"

/* Dark modules in a row, in a code of `size` by `size` without its quiet zone. */
struct tl_qr_run {
    int size;
    int x, y;
    int length;
};
/* tl_qr_runs shows every run, and returns the size.  0: the text is empty or too long. */
int tl_qr_runs(const char *text, void (*see)(void *host, const struct tl_qr_run *run), void *host);

/* The outline for an SVG path.  The caller gets {"size": N, "path": "M4 4h7v1h-7z..."}: the dark
 * modules of a square of N by N, which includes the quiet zone.  NULL: the text is empty or too
 * long. */
struct tl_json *tl_qr_of(const char *text);

#endif
