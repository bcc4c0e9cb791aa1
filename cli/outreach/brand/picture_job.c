/* Has tally-parse read a picture, and takes only its size and its pixels. */
#include "picture.h"

#include "base/mem.h"
#include "confine/confined.h"

enum { SIZE = 1, ROW };

static enum tl_status parse(struct tl_confined_input input, const struct tl_confined_taker *to,
                            struct tl_why *why)
{
    const struct tl_bytes file = input.part[0];
    struct tl_picture picture = {0};
    enum tl_status status = file.len > 0 && file.ptr[0] == 0xff ? tl_jpeg_read(&picture, file)
                                                                : tl_png_read(&picture, file);
    const size_t row = (size_t)picture.width * 4u;
    uint8_t size[8];

    (void)why;
    tl_put_u32be(size, picture.width);
    tl_put_u32be(size + 4, picture.height);
    if (status == TL_OK)
        status = to->take(to->host, SIZE, tl_bytes(size, sizeof size));
    for (size_t y = 0; status == TL_OK && y < picture.height; y++)
        status = to->take(to->host, ROW, tl_bytes(picture.rgba + y * row, row));
    tl_mem_free(picture.rgba);
    return status;
}

const struct tl_confined_job tl_picture_job = {
    .name = "picture", .seconds = 60, .memory_mib = 768, .run = parse};

struct picture_taker {
    struct tl_picture picture;
    size_t rows;
};

static enum tl_status take(void *host, uint8_t kind, struct tl_bytes bytes)
{
    struct picture_taker *t = host;
    struct tl_picture *p = &t->picture;

    if (kind == ROW && t->rows < p->height && bytes.len == (size_t)p->width * 4u) {
        (void)memcpy(p->rgba + t->rows++ * bytes.len, bytes.ptr, bytes.len);
        return TL_OK;
    }
    if (kind != SIZE || bytes.len != 8 || p->rgba != NULL)
        return TL_ERR_ENCODING;
    *p = (struct tl_picture){tl_get_u32be(bytes.ptr), tl_get_u32be(bytes.ptr + 4), NULL};
    if (p->width == 0 || p->height == 0 || (uint64_t)p->width * p->height > TL_PICTURE_PIXELS_MAX)
        return TL_ERR_ENCODING;
    p->rgba = tl_mem_new((size_t)p->width * p->height, 4);
    return TL_OK;
}

enum tl_status tl_picture_read(struct tl_picture *out, struct tl_bytes file)
{
    struct picture_taker t = {.rows = 0};
    enum tl_status status = tl_confined_run(&tl_picture_job, (struct tl_confined_input){&file, 1},
                                            &(struct tl_confined_taker){take, &t}, NULL);

    if (status == TL_ERR_CORRUPT || (status == TL_OK && (t.rows == 0 || t.rows < t.picture.height)))
        status = TL_ERR_ENCODING;
    if (status == TL_OK)
        *out = t.picture;
    else
        tl_mem_free(t.picture.rgba);
    return status;
}
