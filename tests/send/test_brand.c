/* The logo and the color: pictures as people have them, readable text, and undisturbed letters. */
#include "brand/brand.h"

#include "base/mem.h"
#include "brand/picture.h"
#include "paper/private.h"
#include "tiny_jpeg.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct tl_why why;

/* A block of one gray in the middle of a transparent picture. */
static struct tl_logo logo_of(uint32_t width, uint32_t height, uint8_t gray)
{
    struct tl_picture p = {width * 2u, height * 2u, tl_mem_new((size_t)width * height, 16)};
    struct tl_logo logo;
    struct tl_bytes file;

    for (size_t y = height / 2u; y < height / 2u + height; y++)
        for (size_t x = width / 2u; x < width / 2u + width; x++)
            memcpy(p.rgba + 4u * (y * p.width + x), (uint8_t[]){gray, gray, gray, 255}, 4);
    file = tl_png_write(&p);
    assert_int_equal(tl_logo_make(&logo, file, &why), TL_OK);
    tl_mem_free((void *)file.ptr);
    tl_mem_free(p.rgba);
    return logo;
}

static uint8_t corner_of(struct tl_logo take)
{
    struct tl_picture p;
    uint8_t red;

    assert_int_equal(tl_png_read(&p, take.png), TL_OK);
    assert_int_equal(p.rgba[3], 255);
    red = p.rgba[0];
    tl_mem_free(p.rgba);
    tl_mem_free((void *)take.png.ptr);
    return red;
}

static void a_logo_is_cut_shrunk_and_visible(void **state)
{
    const struct tl_logo large = logo_of(640, 320, 20);
    const struct tl_logo thin = logo_of(900, 1, 20);

    (void)state;
    assert_int_equal(large.width, 340);
    assert_int_equal(large.height, 180);
    assert_int_equal(thin.height, 1);
    assert_int_equal(corner_of(large), 255);
    assert_int_equal(corner_of(thin), 20);
    assert_true(corner_of(logo_of(64, 32, 255)) < 64);
}

static void a_photo_is_upright(void **state)
{
    static const bool begins_black[] = {true, true, false, false, true, true, true, false, false};

    (void)state;
    for (uint8_t orientation = 1; orientation <= 8; orientation++) {
        uint8_t room[300];
        struct tl_buf file = tl_buf(room, sizeof room);
        struct tl_picture p;

        tiny_jpeg(&file, orientation);
        assert_int_equal(tl_jpeg_read(&p, tl_buf_bytes(&file)), TL_OK);
        assert_int_equal(p.width, orientation > 4 ? 8 : 16);
        assert_int_equal(p.rgba[0] < 64, begins_black[orientation]);
        tl_mem_free(p.rgba);
    }
}

static void refused(struct tl_bytes file, const char *cause)
{
    struct tl_logo logo;

    assert_int_equal(tl_logo_make(&logo, file, &why), TL_ERR_USAGE);
    assert_string_equal(why.field, "logo");
    assert_non_null(strstr(why.text, cause));
}

static void other_files_are_refused(void **state)
{
    const size_t large = (TL_LOGO_FILE_MB << 20) + 1u;
    uint8_t *room = tl_mem_new(large, 1);
    struct tl_buf jpeg = tl_buf(room, large);
    const struct tl_bytes blank = tl_png_write(&(struct tl_picture){4, 4, room});

    (void)state;
    refused(tl_bytes_str(""), "not a PNG or JPEG");
    refused(tl_bytes_str("<svg/>"), "not a PNG or JPEG");
    refused(blank, "blank");
    refused(tl_bytes(blank.ptr, 45), "damaged");
    tiny_jpeg(&jpeg, 1);
    refused(tl_bytes(room, jpeg.len - 4u), "damaged");
    refused(tl_bytes(room, large), "larger than 10 MB");
    memset(room + 108, 0x70, 4); /* the height and the width */
    refused(tl_buf_bytes(&jpeg), "megapixels");
    tl_mem_free((void *)blank.ptr);
    tl_mem_free(room);
}

static void text_is_readable_on_any_color(void **state)
{
    uint32_t color = 0;

    (void)state;
    for (unsigned i = 0; i < 0x1000; i++) {
        struct tl_palette p;
        char code[8];

        (void)snprintf(code, sizeof code, "#%03x", i);
        assert_true(tl_color_read(code, &color));
        p = tl_palette_of(color);
        assert_true(tl_color_contrast(p.fill, p.on_fill) >= 4.5);
        assert_true(tl_color_contrast(p.ink, p.soft) >= 4.5);
        assert_true(tl_color_contrast(p.ink, 0xfdeae8) >= 4.5);
        assert_true(tl_color_contrast(0x5f6979, p.soft) >= 4.5);
        assert_true(tl_color_contrast(p.dark_ink, p.dark_soft) >= 4.5);
        assert_true(tl_color_contrast(p.dark_ink, 0x33270f) >= 4.5);
        assert_true(tl_color_contrast(0x98a2b2, p.dark_soft) >= 4.5);
    }
    assert_true(tl_color_read("1A6b54", &color) && color == 0x1a6b54);
    assert_true(tl_color_read("c01", &color) && color == 0xcc0011);
    assert_false(tl_color_read("red", &color) || tl_color_read("#12345", &color) ||
                 tl_color_read("", &color) || tl_color_read("#123456;", &color));
}

static struct tl_composed composed_with(const struct tl_brand *brand, enum tl_form form,
                                        enum tl_medium medium, bool collector)
{
    struct tl_json *facts = tl_sample_facts(&(struct tl_sample){.form = form,
                                                                .medium = medium,
                                                                .level = 1,
                                                                .consumer = collector,
                                                                .third_party = collector});
    struct tl_sender sender = tl_sample_sender;
    struct tl_wording *wording;
    struct tl_composed out;

    sender.brand = brand;
    tl_json_set_str(facts, "name", "Shop #2563c9 \"" TL_BRAND_LOGO_URL "\"");
    assert_int_equal(tl_wording_open(&wording, NULL, &sender, &why), TL_OK);
    assert_int_equal(tl_compose(wording, facts, NULL, &out, &why), TL_OK);
    tl_wording_close(wording);
    tl_json_free(facts);
    return out;
}

static void only_the_look_of_an_email_changes(void **state)
{
    struct tl_brand brand = {true, tl_palette_of(0xffdd00), logo_of(64, 32, 20)};
    struct tl_composed plain = composed_with(NULL, TL_FORM_REMINDER_1, TL_BY_EMAIL, false);
    struct tl_composed unset =
        composed_with(&(struct tl_brand){0}, TL_FORM_REMINDER_1, TL_BY_EMAIL, false);
    struct tl_composed own = composed_with(&brand, TL_FORM_REMINDER_1, TL_BY_EMAIL, false);
    char *shown = tl_brand_embed(&brand, own.html);

    (void)state;
    assert_string_equal(plain.html, unset.html);
    assert_null(strstr(plain.html, "<img"));
    assert_string_equal(plain.text, own.text);
    assert_string_equal(plain.subject, own.subject);
    assert_non_null(strstr(own.html, "background:#ffdd00;color:#000000"));
    assert_non_null(strstr(own.html, "Shop #2563c9"));
    assert_non_null(strstr(shown, "<img src=\"data:image/png;base64,iVBOR"));
    tl_mem_free(shown);
    tl_composed_free(&plain);
    tl_composed_free(&unset);
    tl_composed_free(&own);
    tl_brand_free(&brand);
}

/* Only the contact lines may move, and what is added is out of the windows' sight. */
static size_t added_marks(const struct tl_layout *plain, const struct tl_layout *own)
{
    const struct tl_mark *was = plain->marks;

    assert_int_equal(plain->pages, own->pages);
    for (const struct tl_mark *mark = own->marks; mark < own->marks + own->count; mark++) {
        if (mark->kind == TL_MARK_BAR) {
            assert_true(mark->y + mark->height < 36);
        } else if (mark->kind == TL_MARK_PICTURE) {
            assert_true(mark->x > own->sheet->private_x - 0.01);
        } else {
            if (was->x < own->sheet->private_x || was->y > own->sheet->private_y)
                assert_memory_equal(&was->y, &mark->y, sizeof mark->y);
            was++;
        }
    }
    return own->count - plain->count;
}

static void letters_keep_their_layout(void **state)
{
    struct tl_brand brand = {true, tl_palette_of(0xffdd00), logo_of(64, 32, 20)};

    (void)state;
    for (unsigned i = 0; i < 4; i++) {
        const enum tl_paper paper = i < 2 ? TL_PAPER_LETTER : TL_PAPER_A4;
        const enum tl_form form = i % 2u == 0 ? TL_FORM_DEMAND : TL_FORM_VALIDATION;
        struct tl_composed letter = composed_with(&brand, form, TL_BY_LETTER, true);
        struct tl_layout plain;
        struct tl_layout own;

        tl_layout_init(&plain, &(struct tl_pdf_style){paper, false, NULL});
        tl_layout_init(&own, &(struct tl_pdf_style){paper, false, &brand});
        assert_int_equal(tl_layout_page(&plain, letter.page, &why), TL_OK);
        assert_int_equal(tl_layout_page(&own, letter.page, &why), TL_OK);
        assert_int_equal(added_marks(&plain, &own), form == TL_FORM_DEMAND ? 2 : 0);
        tl_layout_fini(&plain);
        tl_layout_fini(&own);
        tl_composed_free(&letter);
    }
    tl_brand_free(&brand);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_logo_is_cut_shrunk_and_visible),
                                       cmocka_unit_test(a_photo_is_upright),
                                       cmocka_unit_test(other_files_are_refused),
                                       cmocka_unit_test(text_is_readable_on_any_color),
                                       cmocka_unit_test(only_the_look_of_an_email_changes),
                                       cmocka_unit_test(letters_keep_their_layout)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
