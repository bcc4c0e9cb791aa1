/* Has tally-parse read archives and XML, and checks each event that comes back. */
#include "archive_jobs.h"

#include "base/draft.h"
#include "base/mem.h"
#include "confine/confined.h"

#include "tl/json.h"

#include <strings.h>

struct tl_zip {
    struct tl_bytes data;
    struct tl_json *names;
    uint64_t packed;   /* bytes of the archive */
    uint64_t unpacked; /* of all parts so far, each time one is read */
};

/* ---- archives ---- */

static enum tl_status take_name(void *names, uint8_t kind, struct tl_bytes name)
{
    (void)kind;
    tl_json_add(names, tl_json_text(name));
    return tl_json_count(names) <= TL_ZIP_PARTS_MAX ? TL_OK : TL_ERR_CORRUPT;
}

enum tl_status tl_zip_open(struct tl_zip **out, struct tl_bytes data, struct tl_why *why)
{
    struct tl_zip *zip = tl_mem_new(1, sizeof *zip);
    enum tl_status status;

    *zip = (struct tl_zip){data, tl_json_array(), data.len, 0};
    status = tl_confined_run(&tl_zip_names_job, (struct tl_confined_input){&data, 1},
                             &(struct tl_confined_taker){take_name, zip->names}, why);
    *out = status == TL_OK ? zip : NULL;
    if (status != TL_OK)
        tl_zip_close(zip);
    return status;
}

bool tl_zip_has(struct tl_zip *zip, const char *part)
{
    TL_EACH_ITEM (name, zip->names)
        if (strcasecmp(tl_json_chars(name), part[0] == '/' ? part + 1 : part) == 0)
            return true;
    return false;
}

void tl_zip_close(struct tl_zip *zip)
{
    if (zip != NULL)
        tl_json_free(zip->names);
    tl_mem_free(zip);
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

/* ---- events ---- */

struct xml_listener {
    struct tl_zip *zip; /* NULL: of a text */
    struct tl_xml_sink *sink;
    struct tl_why *why;
    size_t depth;
};

static bool is_terminated(struct tl_bytes words)
{
    return words.len > 0 && words.ptr[words.len - 1u] == '\0';
}

static bool hear_open(struct xml_listener *l, struct tl_bytes record)
{
    const char *words[2u * TL_XML_ATTRIBUTES_MAX + 2u];
    size_t count = 0;
    size_t at = 8;

    if (record.len <= at || !is_terminated(record) || ++l->depth > TL_XML_DEPTH_MAX)
        return false;
    for (; at < record.len && count < TL_COUNT(words) - 1u; at += strlen(words[count++]) + 1u)
        words[count] = (const char *)record.ptr + at;
    if (at < record.len || count % 2u == 0)
        return false;
    words[count] = NULL;
    l->sink->line = (size_t)tl_get_u64be(record.ptr);
    l->sink->open(l->sink->context, words[0], words + 1);
    return true;
}

static enum tl_status hear(void *host, uint8_t kind, struct tl_bytes record)
{
    struct xml_listener *l = host;
    struct tl_xml_sink *sink = l->sink;

    if (kind == TL_XML_UNPACKED && l->zip != NULL && record.len == 8)
        return total_add(l->zip, (uint32_t)tl_get_u64be(record.ptr), l->why);
    if (kind == TL_XML_CLOSE && l->depth > 0 && is_terminated(record)) {
        l->depth--;
        sink->close(sink->context, (const char *)record.ptr);
    } else if (kind == TL_XML_TEXT) {
        if (sink->text != NULL)
            sink->text(sink->context, record);
    } else if (kind != TL_XML_OPEN || !hear_open(l, record)) {
        return tl_why_set(l->why, TL_ERR_CORRUPT, "the file is damaged");
    }
    return sink->status;
}

enum tl_status tl_xml_read(struct tl_zip *zip, const char *part, struct tl_xml_sink *sink,
                           struct tl_why *why)
{
    const struct tl_bytes input[] = {zip->data, tl_bytes(part, strlen(part) + 1u)};

    return tl_confined_run(
        &tl_xml_job, (struct tl_confined_input){input, 2},
        &(struct tl_confined_taker){hear, &(struct xml_listener){zip, sink, why, 0}}, why);
}

enum tl_status tl_xml_text(struct tl_text *text, size_t max, struct tl_xml_sink *sink,
                           struct tl_why *why)
{
    char *data;
    size_t len;
    enum tl_status status = tl_text_rest(text, max, &data, &len);

    if (status == TL_OK)
        status = tl_confined_run(
            &tl_xml_job, (struct tl_confined_input){(struct tl_bytes[]){tl_bytes(data, len)}, 1},
            &(struct tl_confined_taker){hear, &(struct xml_listener){NULL, sink, why, 0}}, why);
    tl_mem_free(data);
    return status;
}

const char *tl_xml_get(const char *const *attributes, const char *name)
{
    for (size_t i = 0; attributes[i] != NULL; i += 2)
        if (strcmp(attributes[i], name) == 0)
            return attributes[i + 1];
    return NULL;
}
