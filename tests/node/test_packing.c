/* Packing: what arrives is what left, and no packed bytes write beyond their room. */
#include "tl/packing.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define WHOLE 70000u
#define ROOM  (WHOLE + WHOLE / 255u + 16u)

static uint8_t whole[WHOLE];
static uint8_t packed_bytes[ROOM];

/* As records are: much of it has been there before. */
static void fill_like_records(void)
{
    for (size_t i = 0; i < WHOLE; i++)
        whole[i] = (uint8_t)(i % 100 < 90 ? i % 100 : i / 100);
}

static void fill_at_random(void)
{
    uint32_t x = 1;

    for (size_t i = 0; i < WHOLE; i++) {
        x = x * 1664525u + 1013904223u;
        whole[i] = (uint8_t)(x >> 24);
    }
}

static struct tl_bytes pack(size_t len)
{
    struct tl_buf out = tl_buf(packed_bytes, sizeof packed_bytes);

    assert_int_equal(tl_pack(tl_bytes(whole, len), &out), TL_OK);
    return tl_buf_bytes(&out);
}

static void assert_comes_back(size_t len)
{
    struct tl_bytes packed = pack(len);
    uint8_t *back = malloc(len + 1);

    assert_non_null(back);
    back[len] = 0x5a;
    assert_int_equal(tl_unpack(packed, back, len), TL_OK);
    assert_memory_equal(back, whole, len);
    assert_int_equal(back[len], 0x5a);
    free(back);
}

static void what_was_packed_comes_back(void **state)
{
    (void)state;
    fill_like_records();
    assert_true(pack(WHOLE).len < WHOLE / 4);
    for (size_t len = 0; len < 40; len++)
        assert_comes_back(len);
    assert_comes_back(WHOLE);
    fill_at_random();
    assert_comes_back(WHOLE);
}

static void another_size_is_refused(void **state)
{
    uint8_t *back = malloc(WHOLE + 1);
    struct tl_bytes packed;

    (void)state;
    assert_non_null(back);
    fill_like_records();
    packed = pack(WHOLE);
    assert_int_equal(tl_unpack(packed, back, WHOLE - 1), TL_ERR_ENCODING);
    assert_int_equal(tl_unpack(packed, back, WHOLE + 1), TL_ERR_ENCODING);
    assert_int_equal(tl_unpack(packed, back, 0), TL_ERR_ENCODING);
    assert_int_equal(tl_unpack(TL_BYTES_NONE, back, WHOLE), TL_ERR_ENCODING);
    free(back);
}

static bool one_of_two(enum tl_status status)
{
    return status == TL_OK || status == TL_ERR_ENCODING;
}

/* Exact rooms, so that a sanitizer sees a byte too far on either side. */
static void damaged_bytes_stay_in_their_room(void **state)
{
    static const size_t len = 3000;

    (void)state;
    fill_like_records();
    for (size_t cut = 0; cut < pack(len).len; cut++) {
        struct tl_bytes packed = pack(len);
        uint8_t *copy = malloc(cut + 1);
        uint8_t *back = malloc(len);

        assert_true(copy != NULL && back != NULL);
        memcpy(copy, packed.ptr, cut + 1);
        assert_int_equal(tl_unpack(tl_bytes(copy, cut), back, len), TL_ERR_ENCODING);
        copy[cut] ^= 0xff;
        assert_true(one_of_two(tl_unpack(tl_bytes(copy, cut + 1), back, len)));
        free(back);
        free(copy);
    }
}

static void too_little_room_is_said(void **state)
{
    struct tl_buf out = tl_buf(packed_bytes, 100);

    (void)state;
    fill_at_random();
    assert_int_equal(tl_pack(tl_bytes(whole, 200), &out), TL_ERR_LIMIT);
    assert_int_equal(out.len, 0);
    out.full = true;
    assert_int_equal(tl_pack(tl_bytes(whole, 1), &out), TL_ERR_LIMIT);
}

/* One that does not fit comes between, and must not spoil the sample. */
static void a_record_like_its_sample_shrinks_and_comes_back(void **state)
{
    static const size_t len = 1000;
    struct tl_pack_sample *sample;
    uint8_t back[1000];

    (void)state;
    fill_at_random();
    sample = tl_pack_sample_new(tl_bytes(whole, len));
    assert_non_null(sample);
    for (size_t i = 0; i < 5; i++) {
        struct tl_buf out = tl_buf(packed_bytes, 100);

        whole[i * 199u] ^= 0xff;
        assert_int_equal(tl_pack_like(sample, tl_bytes(whole + len, len), &out), TL_ERR_LIMIT);
        assert_int_equal(tl_pack_like(sample, tl_bytes(whole, len), &out), TL_OK);
        assert_int_equal(tl_unpack_like(sample, tl_buf_bytes(&out), back, len), TL_OK);
        assert_memory_equal(back, whole, len);
        assert_int_equal(tl_unpack(tl_buf_bytes(&out), back, len), TL_ERR_ENCODING);
    }
    tl_pack_sample_free(sample);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_packed_comes_back),
        cmocka_unit_test(another_size_is_refused),
        cmocka_unit_test(damaged_bytes_stay_in_their_room),
        cmocka_unit_test(too_little_room_is_said),
        cmocka_unit_test(a_record_like_its_sample_shrinks_and_comes_back),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
