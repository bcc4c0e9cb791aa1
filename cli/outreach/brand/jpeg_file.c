/* The adapter to libjpeg. */
#include "picture.h"

#include "base/mem.h"

#include <setjmp.h>

#include <jpeglib.h>
/* It needs the one above. */
#include <jerror.h>

#define SIDE_ENOUGH 2400u /* pixels that leave a sharp logo after its margins are cut */
#define SCANS_MAX   200

struct jpeg_file_reader {
    struct jpeg_decompress_struct jpeg; /* first: the callbacks get its address */
    struct jpeg_error_mgr errors;
    struct jpeg_progress_mgr progress;
    jmp_buf escape;
    struct tl_picture picture;
    uint8_t *row;
};

static void give_up(j_common_ptr jpeg)
{
    longjmp(((struct jpeg_file_reader *)jpeg)->escape, 1);
}

/* The library would fill the rest of a cut file with gray. */
static void hear(j_common_ptr jpeg, int level)
{
    if (level < 0 &&
        (jpeg->err->msg_code == JWRN_JPEG_EOF || jpeg->err->msg_code == JWRN_HIT_MARKER))
        give_up(jpeg);
}

static void watch(j_common_ptr jpeg)
{
    if (((struct jpeg_file_reader *)jpeg)->jpeg.input_scan_number > SCANS_MAX)
        give_up(jpeg);
}

static size_t number_at(struct tl_bytes tiff, size_t at, size_t len)
{
    size_t value = 0;

    for (size_t i = 0; i < len && at < tiff.len && len <= tiff.len - at; i++)
        value = value << 8 | tiff.ptr[tiff.ptr[0] == 'M' ? at + i : at + len - 1u - i];
    return value;
}

/* Exif's tag 0x112, from 1 (upright) to 8. */
static unsigned orientation_of(const struct jpeg_marker_struct *marker)
{
    struct tl_bytes tiff;
    size_t list;

    while (marker != NULL && (marker->data_length < 14 || memcmp(marker->data, "Exif\0", 6) != 0))
        marker = marker->next;
    if (marker == NULL)
        return 1;
    tiff = tl_bytes(marker->data + 6, marker->data_length - 6u);
    list = number_at(tiff, 4, 4);
    for (size_t i = 0; i < number_at(tiff, list, 2); i++) {
        const size_t value = number_at(tiff, list + 10u + 12u * i, 2);

        if (number_at(tiff, list + 2u + 12u * i, 2) == 0x112 && value >= 1 && value <= 8)
            return (unsigned)value;
    }
    return 1;
}

static uint8_t *place_of(const struct tl_picture *p, unsigned orientation, size_t x, size_t y)
{
    const bool mirrored = (0xccu >> orientation & 1u) != 0; /* 2, 3, 6 and 7 */
    const bool flipped = (0x198u >> orientation & 1u) != 0; /* 3, 4, 7 and 8 */
    const size_t column = orientation > 4 ? y : x;
    const size_t row = orientation > 4 ? x : y;

    return p->rgba + 4u * ((flipped ? p->height - 1u - row : row) * p->width +
                           (mirrored ? p->width - 1u - column : column));
}

/* Printers' files are CMYK, which Adobe's programs store inverted. */
static void put_pixel(uint8_t *to, const uint8_t *from, const struct jpeg_decompress_struct *jpeg)
{
    const unsigned invert = jpeg->saw_Adobe_marker ? 0 : 255;

    for (size_t i = 0; i < 3; i++)
        to[i] =
            (uint8_t)(jpeg->output_components == 4 ? (from[i] ^ invert) * (from[3] ^ invert) / 255u
                                                   : from[i]);
    to[3] = 255;
}

static enum tl_status decode(struct jpeg_file_reader *r, struct tl_bytes file)
{
    struct jpeg_decompress_struct *jpeg = &r->jpeg;
    unsigned orientation;

    jpeg_create_decompress(jpeg);
    jpeg->progress = &r->progress;
    jpeg_mem_src(jpeg, file.ptr, file.len);
    jpeg_save_markers(jpeg, JPEG_APP0 + 1, 0xffff);
    (void)jpeg_read_header(jpeg, TRUE);
    if ((uint64_t)jpeg->image_width * jpeg->image_height > TL_PICTURE_PIXELS_MAX)
        return TL_ERR_LIMIT;
    orientation = orientation_of(jpeg->marker_list);
    jpeg->out_color_space = jpeg->num_components == 4 ? JCS_CMYK : JCS_RGB;
    jpeg->scale_num = 1;
    jpeg->scale_denom = jpeg->image_width > SIDE_ENOUGH && jpeg->image_height > SIDE_ENOUGH ? 2 : 1;
    (void)jpeg_start_decompress(jpeg);
    r->picture =
        (struct tl_picture){orientation > 4 ? jpeg->output_height : jpeg->output_width,
                            orientation > 4 ? jpeg->output_width : jpeg->output_height,
                            tl_mem_new((size_t)jpeg->output_width * jpeg->output_height, 4)};
    r->row = tl_mem_new(jpeg->output_width, 4);
    for (size_t y = 0; y < jpeg->output_height; y++) {
        (void)jpeg_read_scanlines(jpeg, &r->row, 1);
        for (size_t x = 0; x < jpeg->output_width; x++)
            put_pixel(place_of(&r->picture, orientation, x, y),
                      r->row + x * (size_t)jpeg->output_components, jpeg);
    }
    return TL_OK;
}

static enum tl_status guarded(struct jpeg_file_reader *r, struct tl_bytes file)
{
    if (setjmp(r->escape) != 0)
        return TL_ERR_ENCODING;
    return decode(r, file);
}

enum tl_status tl_jpeg_read(struct tl_picture *out, struct tl_bytes file)
{
    struct jpeg_file_reader *r = tl_mem_new(1, sizeof *r);
    enum tl_status status;

    r->jpeg.err = jpeg_std_error(&r->errors);
    r->errors.error_exit = give_up;
    r->errors.emit_message = hear;
    r->progress.progress_monitor = watch;
    status = guarded(r, file);
    jpeg_destroy_decompress(&r->jpeg);
    if (status == TL_OK)
        *out = r->picture;
    else
        tl_mem_free(r->picture.rgba);
    tl_mem_free(r->row);
    tl_mem_free(r);
    return status;
}
