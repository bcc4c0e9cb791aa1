/* The adapter to libzip, which it loads on first use: few commands read a workbook. */
#include "archive_jobs.h"

#include "base/mem.h"
#include "confine/confined.h"

#include "tl/check.h"
#include "tl/shared_library.h"

#include <pthread.h>
#include <zip.h>

#define PIECE_BYTES 65536u

/* clang-format off */
#define FUNCTIONS(X) \
    X(source_buffer_create) X(source_free) X(open_from_source) X(discard) X(get_num_entries) \
    X(get_name) X(name_locate) X(stat_index) X(fopen_index) X(fread) X(fclose)
/* clang-format on */

static struct {
#define POINTER(name) typeof(zip_##name) *(name);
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

static void load(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
}

static enum tl_status open_archive(zip_t **out, struct tl_bytes data, struct tl_why *why)
{
    zip_source_t *source;
    zip_t *archive;

    load();
    if (load_status != TL_OK)
        return tl_why_set(why, load_status, "%s", load_why.text);
    source = libzip.source_buffer_create(data.ptr, data.len, 0, NULL);
    archive = source != NULL ? libzip.open_from_source(source, ZIP_RDONLY, NULL) : NULL;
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
    *out = archive;
    return TL_OK;
}

static enum tl_status size_check(zip_t *zip, zip_uint64_t place, uint64_t *size, struct tl_why *why)
{
    zip_stat_t info;

    if (libzip.stat_index(zip, place, 0, &info) != 0 || (info.valid & ZIP_STAT_SIZE) == 0 ||
        (info.valid & ZIP_STAT_COMP_SIZE) == 0)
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

static enum tl_status read_part(zip_t *zip, const char *part,
                                enum tl_status (*take)(void *context, struct tl_bytes),
                                void *context, struct tl_why *why)
{
    zip_int64_t place = libzip.name_locate(zip, part[0] == '/' ? part + 1 : part, ZIP_FL_NOCASE);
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
    file = libzip.fopen_index(zip, (zip_uint64_t)place, 0);
    if (file == NULL)
        return tl_why_set(why, TL_ERR_CORRUPT, "the workbook has a password, or is damaged");
    piece = tl_mem_new(PIECE_BYTES, 1);
    while (status == TL_OK && got > 0) {
        got = libzip.fread(file, piece, PIECE_BYTES);
        seen += got > 0 ? (uint64_t)got : 0;
        if (got < 0 || seen > size)
            status = tl_why_set(why, TL_ERR_CORRUPT, "the workbook is damaged");
        if (status == TL_OK && got > 0)
            status = take(context, tl_bytes(piece, (size_t)got));
    }
    tl_mem_free(piece);
    (void)libzip.fclose(file);
    return status;
}

enum tl_status tl_zip_unpack(struct tl_bytes archive, const char *part,
                             enum tl_status (*take)(void *context, struct tl_bytes), void *context,
                             struct tl_why *why)
{
    zip_t *zip = NULL;
    enum tl_status status = open_archive(&zip, archive, why);

    if (status != TL_OK)
        return status;
    status = read_part(zip, part, take, context, why);
    libzip.discard(zip);
    return status;
}

static enum tl_status list_names(struct tl_confined_input input, const struct tl_confined_taker *to,
                                 struct tl_why *why)
{
    zip_t *zip = NULL;
    enum tl_status status = open_archive(&zip, input.part[0], why);

    if (status != TL_OK)
        return status;
    for (zip_int64_t i = 0; status == TL_OK && i < libzip.get_num_entries(zip, 0); i++) {
        const char *name = libzip.get_name(zip, (zip_uint64_t)i, 0);

        status = to->take(to->host, 1, tl_bytes_str(name != NULL ? name : ""));
    }
    libzip.discard(zip);
    return status;
}

const struct tl_confined_job tl_zip_names_job = {
    .name = "archive", .seconds = 30, .memory_mib = 512, .run = list_names, .prepare = load};
