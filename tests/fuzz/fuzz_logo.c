/* Any file is refused, or becomes a small logo that can be read again. */
#include "fuzz.h"

#include "base/mem.h"
#include "brand/logo.h"
#include "brand/picture.h"
#include "tiny_jpeg.h"
#include "tl/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_picture picture;
    struct tl_logo logo;

    if (tl_logo_make(&logo, tl_bytes(data, size), NULL) != TL_OK)
        return 0;
    TL_CHECK(tl_png_read(&picture, logo.png) == TL_OK);
    TL_CHECK(picture.width <= TL_LOGO_WIDTH && picture.height <= TL_LOGO_HEIGHT);
    tl_mem_free(picture.rgba);
    tl_mem_free((void *)logo.png.ptr);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    struct tl_buf buf = tl_buf(out, cap);
    uint8_t rgba[8 * 8 * 4];
    struct tl_bytes png;

    if (gen_below(gen, 2) == 0) {
        tiny_jpeg(&buf, (uint8_t)gen_below(gen, 10));
        return buf.len;
    }
    for (size_t i = 0; i < sizeof rgba; i++)
        rgba[i] = (uint8_t)gen_below(gen, 256);
    png = tl_png_write(&(struct tl_picture){1u + (uint32_t)gen_below(gen, 8), 8, rgba});
    tl_buf_put(&buf, png.ptr, png.len);
    tl_mem_free((void *)png.ptr);
    return buf.len;
}
