/* The adapter to libpng. */
#include "picture.h"

#include "base/mem.h"

#include <png.h>

enum tl_status tl_png_read(struct tl_picture *out, struct tl_bytes file)
{
    png_image image = {.version = PNG_IMAGE_VERSION};
    uint8_t *rgba;

    if (!png_image_begin_read_from_memory(&image, file.ptr, file.len))
        return TL_ERR_ENCODING;
    if ((uint64_t)image.width * image.height > TL_PICTURE_PIXELS_MAX) {
        png_image_free(&image);
        return TL_ERR_LIMIT;
    }
    image.format = PNG_FORMAT_RGBA;
    image.flags |= PNG_IMAGE_FLAG_16BIT_sRGB; /* as browsers show it */
    rgba = tl_mem_new((size_t)image.width * image.height, 4);
    if (!png_image_finish_read(&image, NULL, rgba, 0, NULL)) {
        tl_mem_free(rgba);
        return TL_ERR_ENCODING;
    }
    *out = (struct tl_picture){image.width, image.height, rgba};
    return TL_OK;
}

struct tl_bytes tl_png_write(const struct tl_picture *picture)
{
    png_image image = {.version = PNG_IMAGE_VERSION,
                       .width = picture->width,
                       .height = picture->height,
                       .format = PNG_FORMAT_RGBA};
    png_alloc_size_t len = (size_t)picture->width * picture->height * 8u + 4096u;
    uint8_t *bytes = tl_mem_new(len, 1);

    if (!png_image_write_to_memory(&image, bytes, &len, 0, picture->rgba, 0, NULL))
        tl_mem_out();
    return tl_bytes(bytes, len);
}
