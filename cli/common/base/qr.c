/* The adapter to libqrencode. */
#include "qr.h"

#include "mem.h"

#include <qrencode.h>

#define QUIET_MODULES 4

int tl_qr_runs(const char *text, void (*see)(void *host, const struct tl_qr_run *run), void *host)
{
    QRcode *code = QRcode_encodeString8bit(text, 0, QR_ECLEVEL_M);
    struct tl_qr_run run = {.size = code != NULL ? code->width : 0};

    for (; run.y < run.size; run.y++) {
        const unsigned char *row = code->data + (size_t)run.y * (size_t)run.size;

        for (run.x = 0; run.x < run.size; run.x += run.length + 1) {
            run.length = 0;
            while (run.x + run.length < run.size && (row[run.x + run.length] & 1u) != 0)
                run.length++;
            if (run.length > 0)
                see(host, &run);
        }
    }
    QRcode_free(code);
    return run.size;
}

static void outline(void *host, const struct tl_qr_run *run)
{
    (void)fprintf(host, "M%d %dh%dv1h-%dz", run->x + QUIET_MODULES, run->y + QUIET_MODULES,
                  run->length, run->length);
}

struct tl_json *tl_qr_of(const char *text)
{
    struct tl_json *out = NULL;
    char *path = NULL;
    size_t len = 0;
    FILE *to = open_memstream(&path, &len);
    const int size = to != NULL ? tl_qr_runs(text, outline, to) : 0;

    if (to == NULL || fclose(to) != 0)
        tl_mem_out();
    if (size > 0)
        out = TL_OBJECT(TL_INT("size", size + 2 * QUIET_MODULES), TL_STR("path", path));
    free(path);
    return out;
}
