/* Finds a month's credit reporting file in the routine's folder, or asks the routine for it. */
#include "report_files.h"

#include "fields/fields.h"
#include "handover.h"
#include "workspace/machines.h"
#include "workspace/place.h"

#include <inttypes.h>
#include <stdlib.h>

#define FILE_BYTES_MAX ((size_t)1 << 30) /* about two million tradelines */
#define MONTHS_MAX     (10000 * 12)
#define NAME           "%04d-%02d.txt"
#define NAME_OF(MONTH) (int)((MONTH) / 12), (int)((MONTH) % 12) + 1

/* The file of a run that was cut off may be of an earlier month. */
bool tl_report_file_path(char out[TL_PATH_MAX], const char *folder, int64_t month, unsigned part)
{
    for (int64_t at = month; at >= month - TL_METRO2_MONTHS_BACK; at--) {
        TL_FORMAT_INTO(out, TL_PATH_MAX, "%s/" NAME TL_METRO2_EARLIER "/%u/" NAME, folder,
                       NAME_OF(month), part, NAME_OF(at));
        if (tl_file_exists(out))
            return true;
    }
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%s/" NAME, folder, NAME_OF(month));
    return false;
}

static enum tl_status read_part(const char *out, int64_t month, unsigned part,
                                struct tl_file_bytes *content, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    TL_TEXT(folder, "%s/metro2", out);

    if (month < TL_METRO2_MONTHS_BACK || month >= MONTHS_MAX || part == 0 ||
        (part > 1 && !tl_report_file_path(path, folder, month, part - 1u)))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such credit reporting file");
    (void)tl_report_file_path(path, folder, month, part);
    return tl_file_read(path, FILE_BYTES_MAX, content, why);
}

/* It reads run.out alone, so that a mistake elsewhere in the settings stops only the routine. */
static enum tl_status read_here(const char *settings, int64_t month, unsigned part,
                                struct tl_file_bytes *content, struct tl_why *why)
{
    struct tl_fields fields;
    const char *out = "out";
    enum tl_status status = tl_fields_open(&fields, settings, why);

    if (status != TL_OK)
        return status;
    tl_fields_path(&fields, tl_fields_at(fields.doc.root, "run"), "out", &out);
    status = fields.status;
    if (status == TL_OK)
        status = read_part(out, month, part, content, why);
    else
        *why = fields.why;
    tl_fields_close(&fields);
    return status;
}

enum tl_status tl_report_file_read(struct tl_workspace *ws, int64_t month, unsigned part,
                                   struct tl_file_bytes *content, struct tl_why *why)
{
    char settings[TL_PATH_MAX];
    TL_TEXT(key, "%" PRId64 ".%u", month, part);

    *content = (struct tl_file_bytes){NULL, 0};
    if (tl_workspace_routine_path(ws, settings)) {
        const enum tl_status status = read_here(settings, month, part, content, why);

        if (status != TL_ERR_NOT_FOUND || !tl_machines_node_is_elsewhere(ws))
            return status;
        *why = (struct tl_why){0};
    }
    return tl_handover_fetch(ws, TL_REPORT_COPY_TASK, key, content, why);
}

enum tl_status tl_report_file_hand_over(struct tl_records *records, const char *out,
                                        const char *value, struct tl_why *why)
{
    struct tl_file_bytes content = {NULL, 0};
    char *rest;
    const int64_t month = strtoll(value, &rest, 10);
    const unsigned part = *rest == '.' ? (unsigned)strtoul(rest + 1, NULL, 10) : 0;
    enum tl_status status = read_part(out, month, part, &content, why);
    TL_TEXT(key, "%" PRId64 ".%u", month, part);

    if (status == TL_OK)
        status = tl_handover_leave(records, TL_REPORT_COPY_TASK, key,
                                   tl_bytes(content.text, content.len), why);
    tl_file_bytes_free(&content);
    return status;
}
