/* The adapter to libqrencode. */
#include "qr.h"

#include "mem.h"

#include <qrencode.h>
#include <stdlib.h>

#define QUIET_MODULES 4

static void draw_row(FILE *to, const unsigned char *row, int width, int y)
{
    for (int x = 0; x < width;) {
        int run = 0;

        while (x + run < width && (row[x + run] & 1u) != 0)
            run++;
        if (run > 0)
            (void)fprintf(to, "M%d %dh%dv1h-%dz", x + QUIET_MODULES, y + QUIET_MODULES, run, run);
        x += run + 1;
    }
}

struct tl_json *tl_qr_of(const char *text)
{
    QRcode *code = QRcode_encodeString8bit(text, 0, QR_ECLEVEL_M);
    struct tl_json *out;
    char *path = NULL;
    size_t len = 0;
    FILE *to;

    if (code == NULL)
        return NULL;
    to = open_memstream(&path, &len);
    for (int y = 0; to != NULL && y < code->width; y++)
        draw_row(to, code->data + (size_t)y * (size_t)code->width, code->width, y);
    if (to == NULL || fclose(to) != 0)
        tl_mem_out();
    out = tl_json_object();
    tl_json_set_int(out, "size", code->width + 2 * QUIET_MODULES);
    tl_json_set_str(out, "path", path);
    free(path);
    QRcode_free(code);
    return out;
}
