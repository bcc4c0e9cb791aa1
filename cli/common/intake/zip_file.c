/* The adapter to libzip, which it loads on first use: few commands read a workbook. */
#include "zip_file.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/shared_library.h"

#include <pthread.h>
#include <zip.h>

#define PIECE_BYTES 65536u

struct tl_zip {
    zip_t *archive;
    uint64_t packed;   /* bytes of the archive */
    uint64_t unpacked; /* of all parts so far, each time one is read */
};

/* clang-format off */
#define FUNCTIONS(X) \
    X(source_buffer_create) X(source_free) X(open_from_source) X(discard) X(get_num_entries) \
    X(name_locate) X(stat_index) X(fopen_index) X(fread) X(fclose)
/* clang-format on */

static struct {
#define POINTER(name) __typeof__(zip_##name) *(name);
    FUNCTIONS(POINTER)
} libzip;
static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
#define ROW(name) {"zip_" #name, &libzip.name},
    static const struct tl_shared_function functions[] = {FUNCTIONS(ROW)};
    const struct tl_shared_library library = {"zip", TL_LIBZIP_FILE, functions,
                                              TL_COUNT(functions)};

    load_status = tl_shared_library_load(&library, &load_why);
}

static enum tl_status open_archive(struct tl_zip **out, struct tl_bytes data, struct tl_why *why)
{
    zip_source_t *source = libzip.source_buffer_create(data.ptr, data.len, 0, NULL);
    zip_t *archive = source != NULL ? libzip.open_from_source(source, ZIP_RDONLY, NULL) : NULL;

    if (archive == NULL) {
        if (source != NULL)
            libzip.source_free(source);
        return tl_why_set(why, TL_ERR_CORRUPT, "the workbook is damaged or cut short");
    }
    if (libzip.get_num_entries(archive, 0) > (zip_int64_t)TL_ZIP_PARTS_MAX) {
        libzip.discard(archive);
        return tl_why_set(why, TL_ERR_LIMIT,
                          "the workbook has more than %u parts, the limit; save the sheet as CSV",
                          TL_ZIP_PARTS_MAX);
    }
    *out = tl_mem_new(1, sizeof **out);
    (*out)->archive = archive;
    (*out)->packed = data.len;
    return TL_OK;
}

enum tl_status tl_zip_open(struct tl_zip **out, struct tl_bytes data, struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    *out = NULL;
    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? open_archive(out, data, why)
                                : tl_why_set(why, load_status, "%s", load_why.text);
}

static zip_int64_t place_of(struct tl_zip *zip, const char *part)
{
    return libzip.name_locate(zip->archive, part[0] == '/' ? part + 1 : part, ZIP_FL_NOCASE);
}

bool tl_zip_has(struct tl_zip *zip, const char *part)
{
    return place_of(zip, part) >= 0;
}

static enum tl_status size_check(struct tl_zip *zip, zip_uint64_t place, uint64_t *size,
                                 struct tl_why *why)
{
    zip_stat_t info;

    if (libzip.stat_index(zip->archive, place, 0, &info) != 0 ||
        (info.valid & ZIP_STAT_SIZE) == 0 || (info.valid & ZIP_STAT_COMP_SIZE) == 0)
        return tl_why_set(why, TL_ERR_CORRUPT, "the workbook is damaged");
    if (info.size > TL_ZIP_PART_MAX)
        return tl_why_set(why, TL_ERR_LIMIT,
                          "unpacked, a part of the workbook would have %llu MiB: the limit is %u "
                          "MiB; save the sheet as CSV",
                          (unsigned long long)(info.size >> 20), (unsigned)(TL_ZIP_PART_MAX >> 20));
    if (info.size > TL_ZIP_RATIO_FROM && info.size / TL_ZIP_RATIO_MAX > info.comp_size)
        return tl_why_set(why, TL_ERR_LIMIT,
                          "unpacked, a part of the workbook would have %llu MiB: the limit is %u "
                          "times its compressed size; save the sheet as CSV",
                          (unsigned long long)(info.size >> 20), TL_ZIP_RATIO_MAX);
    *size = info.size;
    return TL_OK;
}

/* Many sheets, or one part under many names, add up.  The sheet with the table is read twice. */
static enum tl_status total_add(struct tl_zip *zip, uint64_t bytes, struct tl_why *why)
{
    zip->unpacked += bytes;
    if (zip->unpacked > TL_ZIP_TOTAL_MAX)
        return tl_why_field(why, TL_ERR_LIMIT, "sheet",
                            "the sheets of the workbook unpack to more than the limit of %u GiB; "
                            "name one sheet, or save it as CSV",
                            (unsigned)(TL_ZIP_TOTAL_MAX >> 30));
    if (zip->unpacked > TL_EXPANSION_FROM && zip->unpacked / 2u / TL_ZIP_RATIO_MAX > zip->packed)
        return tl_why_field(why, TL_ERR_LIMIT, "sheet",
                            "the sheets of the workbook unpack to more than the limit of %u times "
                            "its size; name one sheet, or save it as CSV",
                            TL_ZIP_RATIO_MAX);
    return TL_OK;
}

enum tl_status tl_zip_read(struct tl_zip *zip, const char *part,
                           enum tl_status (*take)(void *context, struct tl_bytes), void *context,
                           struct tl_why *why)
{
    zip_int64_t place = place_of(zip, part);
    uint64_t size = 0;
    enum tl_status status =
        place < 0 ? tl_why_set(why, TL_ERR_CORRUPT, "the workbook is damaged: it has no %s", part)
                  : size_check(zip, (zip_uint64_t)place, &size, why);
    zip_file_t *file;
    uint8_t *piece;
    uint64_t seen = 0;
    zip_int64_t got = 1;

    if (status != TL_OK)
        return status;
    file = libzip.fopen_index(zip->archive, (zip_uint64_t)place, 0);
    if (file == NULL)
        return tl_why_set(why, TL_ERR_CORRUPT, "the workbook has a password, or is damaged");
    piece = tl_mem_new(PIECE_BYTES, 1);
    while (status == TL_OK && got > 0) {
        got = libzip.fread(file, piece, PIECE_BYTES);
        seen += got > 0 ? (uint64_t)got : 0;
        if (got < 0 || seen > size)
            status = tl_why_set(why, TL_ERR_CORRUPT, "the workbook is damaged");
        else
            status = total_add(zip, (uint64_t)got, why);
        if (status == TL_OK && got > 0)
            status = take(context, tl_bytes(piece, (size_t)got));
    }
    tl_mem_free(piece);
    (void)libzip.fclose(file);
    return status;
}

void tl_zip_close(struct tl_zip *zip)
{
    if (zip == NULL)
        return;
    libzip.discard(zip->archive);
    tl_mem_free(zip);
}
