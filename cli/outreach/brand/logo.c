#include "logo.h"

#include "picture.h"

#include "base/mem.h"

#define LIGHT      235u /* what cannot be seen on white */
#define DARK_PLATE 0x24u

struct box {
    size_t left, top, right, bottom; /* the last two are outside it */
};

static enum tl_status read_file(struct tl_picture *out, struct tl_bytes file, struct tl_why *why)
{
    enum tl_status status;

    if (file.len > TL_LOGO_FILE_MB << 20)
        return tl_why_field(why, TL_ERR_USAGE, "logo",
                            "the file is larger than %u MB; save a smaller copy", TL_LOGO_FILE_MB);
    if (file.len >= 4 &&
        (memcmp(file.ptr, "\x89PNG", 4) == 0 || memcmp(file.ptr, "\xff\xd8\xff", 3) == 0))
        status = tl_picture_read(out, file);
    else
        return tl_why_field(why, TL_ERR_USAGE, "logo",
                            "the file is not a PNG or JPEG picture; export the logo as one of "
                            "those, or take a screenshot of it");
    if (status == TL_ERR_IO)
        return tl_why_set(why, status, "cannot start the program that reads pictures");
    if (status == TL_ERR_LIMIT)
        return tl_why_field(why, TL_ERR_USAGE, "logo",
                            "the picture has more than %u megapixels; save a smaller copy",
                            TL_PICTURE_PIXELS_MAX / 1000000u);
    return status == TL_OK ? TL_OK
                           : tl_why_field(why, TL_ERR_USAGE, "logo",
                                          "the picture is damaged or incomplete; save it again");
}

static bool is_light(const uint8_t *pixel)
{
    return pixel[0] >= LIGHT && pixel[1] >= LIGHT && pixel[2] >= LIGHT;
}

/* Readers have light and dark screens, so the logo brings its own background.  That is white,
 * unless the logo is white itself with nothing around it. */
static uint8_t plate_of(const struct tl_picture *p)
{
    const size_t count = (size_t)p->width * p->height;
    size_t solid = 0;
    size_t light = 0;

    for (const uint8_t *pixel = p->rgba; pixel < p->rgba + 4u * count; pixel += 4) {
        solid += pixel[3] >= 128;
        light += pixel[3] >= 128 && is_light(pixel);
    }
    return solid < count / 4u * 3u && light > solid / 2u ? DARK_PLATE : 255;
}

/* Gives the box around all that differs from the plate. */
static struct box flatten(const struct tl_picture *p, uint8_t plate)
{
    struct box box = {p->width, p->height, 0, 0};
    uint8_t *pixel = p->rgba;

    for (size_t y = 0; y < p->height; y++) {
        for (size_t x = 0; x < p->width; x++, pixel += 4) {
            const bool clear = pixel[3] < 16;

            for (size_t i = 0; i < 3; i++)
                pixel[i] = (uint8_t)((pixel[i] * pixel[3] + plate * (255 - pixel[3])) / 255);
            if (clear || (plate == 255 && is_light(pixel)))
                continue;
            box.left = x < box.left ? x : box.left;
            box.top = y < box.top ? y : box.top;
            box.right = x >= box.right ? x + 1u : box.right;
            box.bottom = y + 1u;
        }
    }
    return box;
}

static void put_average(uint8_t *to, const struct tl_picture *p, struct box box)
{
    uint64_t sum[3] = {0, 0, 0};
    const size_t count = (box.right - box.left) * (box.bottom - box.top);

    for (size_t y = box.top; y < box.bottom; y++)
        for (size_t x = box.left; x < box.right; x++)
            for (size_t i = 0; i < 3; i++)
                sum[i] += p->rgba[4u * (y * p->width + x) + i];
    for (size_t i = 0; i < 3 && count > 0; i++)
        to[i] = (uint8_t)((sum[i] + count / 2u) / count);
}

static size_t pixels_of(double length, size_t most)
{
    return length < 1 ? 1 : length > (double)most ? most : (size_t)length;
}

/* The box, never enlarged, with a narrow rim of the plate. */
static struct tl_picture shrunk(const struct tl_picture *p, struct box box, uint8_t plate)
{
    const size_t across = box.right - box.left;
    const size_t down = box.bottom - box.top;
    const struct tl_logo_size size =
        tl_logo_fit(&(struct tl_logo){.width = (uint32_t)across, .height = (uint32_t)down},
                    (struct tl_logo_size){TL_LOGO_WIDTH - 20u, TL_LOGO_HEIGHT - 20u});
    const size_t width = pixels_of(size.width, across);
    const size_t height = pixels_of(size.height, down);
    const size_t rim = height / 16u;
    struct tl_picture out = {(uint32_t)(width + 2u * rim), (uint32_t)(height + 2u * rim), NULL};

    out.rgba = tl_mem_new((size_t)out.width * out.height, 4);
    for (size_t i = 0; i < (size_t)out.width * out.height * 4u; i++)
        out.rgba[i] = i % 4u == 3 ? 255 : plate;
    for (size_t y = 0; y < height; y++)
        for (size_t x = 0; x < width; x++)
            put_average(out.rgba + 4u * ((y + rim) * out.width + x + rim), p,
                        (struct box){box.left + x * across / width, box.top + y * down / height,
                                     box.left + (x + 1u) * across / width,
                                     box.top + (y + 1u) * down / height});
    return out;
}

enum tl_status tl_logo_make(struct tl_logo *out, struct tl_bytes file, struct tl_why *why)
{
    struct tl_picture picture = {0};
    struct tl_picture small;
    struct box box;
    uint8_t plate;
    const enum tl_status status = read_file(&picture, file, why);

    if (status != TL_OK)
        return status;
    plate = plate_of(&picture);
    box = flatten(&picture, plate);
    if (box.right == 0) {
        tl_mem_free(picture.rgba);
        return tl_why_field(why, TL_ERR_USAGE, "logo", "the picture is blank; choose another");
    }
    small = shrunk(&picture, box, plate);
    *out = (struct tl_logo){tl_png_write(&small), small.width, small.height};
    tl_mem_free(small.rgba);
    tl_mem_free(picture.rgba);
    return TL_OK;
}

struct tl_logo_size tl_logo_fit(const struct tl_logo *logo, struct tl_logo_size room)
{
    const double shape = (double)logo->width / logo->height;

    return room.height * shape <= room.width
               ? (struct tl_logo_size){room.height * shape, room.height}
               : (struct tl_logo_size){room.width, room.width / shape};
}
