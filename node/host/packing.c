/* The adapter to LZ4. */
#include "tl/packing.h"

#include "tl/check.h"

#include <limits.h>
#include <lz4.h>
#include <stdlib.h>
#include <string.h>

struct tl_pack_sample {
    LZ4_stream_t loaded;
    LZ4_stream_t working; /* a copy for each record, which is quicker than loading the sample */
    int len;
    char bytes[];
};

struct tl_pack_sample *tl_pack_sample_new(struct tl_bytes bytes)
{
    struct tl_pack_sample *sample;

    TL_CHECK(bytes.len > 0 && bytes.len <= 65536u);
    sample = malloc(sizeof *sample + bytes.len);
    if (sample == NULL)
        return NULL;
    sample->len = (int)bytes.len;
    memcpy(sample->bytes, bytes.ptr, bytes.len);
    TL_CHECK(LZ4_initStream(&sample->loaded, sizeof sample->loaded) != NULL);
    (void)LZ4_loadDict(&sample->loaded, sample->bytes, sample->len);
    return sample;
}

void tl_pack_sample_free(struct tl_pack_sample *sample)
{
    free(sample);
}

enum tl_status tl_pack_like(struct tl_pack_sample *sample, struct tl_bytes bytes,
                            struct tl_buf *out)
{
    const int room = out->cap - out->len > INT_MAX ? INT_MAX : (int)(out->cap - out->len);
    const char *from = (const char *)bytes.ptr;
    char *to = (char *)out->ptr + out->len;
    int len;

    if (out->full || bytes.len > LZ4_MAX_INPUT_SIZE)
        return TL_ERR_LIMIT;
    if (sample != NULL) {
        sample->working = sample->loaded;
        len = LZ4_compress_fast_continue(&sample->working, from, to, (int)bytes.len, room, 1);
    } else {
        len = LZ4_compress_default(from, to, (int)bytes.len, room);
    }
    if (len <= 0)
        return TL_ERR_LIMIT;
    out->len += (size_t)len;
    return TL_OK;
}

enum tl_status tl_unpack_like(const struct tl_pack_sample *sample, struct tl_bytes packed,
                              uint8_t *out, size_t size)
{
    const char *from = (const char *)packed.ptr;
    int len;

    if (packed.len > INT_MAX || size > LZ4_MAX_INPUT_SIZE)
        return TL_ERR_ENCODING;
    len = sample != NULL ? LZ4_decompress_safe_usingDict(from, (char *)out, (int)packed.len,
                                                         (int)size, sample->bytes, sample->len)
                         : LZ4_decompress_safe(from, (char *)out, (int)packed.len, (int)size);
    return len < 0 || (size_t)len != size ? TL_ERR_ENCODING : TL_OK;
}

enum tl_status tl_pack(struct tl_bytes bytes, struct tl_buf *out)
{
    return tl_pack_like(NULL, bytes, out);
}

enum tl_status tl_unpack(struct tl_bytes packed, uint8_t *out, size_t size)
{
    return tl_unpack_like(NULL, packed, out, size);
}
