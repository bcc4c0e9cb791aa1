/* Writes a batch of letters so that a crash leaves either all of it or a part that nobody prints.
 */
#include "batch.h"

#include "page.h"
#include "private.h"

#include "base/mem.h"
#include "office_settings/values.h"

#include <unistd.h>

static const char *const formats[] = {[TL_LETTERS_PDF] = "pdf", [TL_LETTERS_CSV] = "csv", NULL};

struct paths {
    char whole[TL_PATH_MAX];
    char part[TL_PATH_MAX];
};

struct tl_letter_batch {
    struct paths paths;
    FILE *file;
    struct tl_pdf *pdf; /* or */
    struct tl_sink *csv;
    size_t letters;
    bool broken; /* a write failed */
};

void tl_letter_settings_read(struct tl_letter_settings *out, struct tl_fields *fields)
{
    static const char *const papers[] = {[TL_PAPER_LETTER] = "letter", [TL_PAPER_A4] = "a4", NULL};
    static const char *const moments[] = {"confirm", "at-once", NULL};
    const struct tl_yaml_node *map = tl_setting_section(fields, "letters");
    uint32_t format = TL_LETTERS_PDF;
    uint32_t paper = TL_PAPER_LETTER;
    uint32_t moment;

    *out = (struct tl_letter_settings){.folder = NULL};
    tl_fields_need(fields, map, "folder");
    tl_fields_path(fields, map, "folder", &out->folder);
    tl_fields_word(fields, map, "format", formats, &format);
    tl_fields_word(fields, map, "paper", papers, &paper);
    out->style.duplex = tl_setting_flag(fields, "letters.duplex");
    moment = format == TL_LETTERS_PDF ? 0 : 1;
    tl_fields_word(fields, map, "mailed", moments, &moment);
    out->format = (enum tl_letter_format)format;
    out->style.paper = (enum tl_paper)paper;
    out->confirm = moment == 0;
}

static enum tl_status paths_of(struct paths *out, const struct tl_letter_settings *settings,
                               const char *name, size_t format, struct tl_why *why)
{
    int len;

    *out = (struct paths){"", ""};
    if (settings->folder == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the settings have no section 'letters'");
    if (name[0] == '\0' || strchr(name, '/') != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' cannot be the name of a batch", name);
    len = snprintf(out->part, sizeof out->part, "%s/%s.%s.part", settings->folder, name,
                   formats[format]);
    if (len < 0 || (size_t)len >= sizeof out->part)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the batch '%s' is too long", name);
    memcpy(out->whole, out->part, (size_t)len - strlen(".part"));
    return TL_OK;
}

enum tl_letter_batch_state tl_letter_batch_find(const struct tl_letter_settings *settings,
                                                const char *name)
{
    enum tl_letter_batch_state state = TL_LETTER_BATCH_GONE;
    struct paths paths;

    for (size_t i = 0; formats[i] != NULL && paths_of(&paths, settings, name, i, NULL) == TL_OK;
         i++) {
        if (tl_file_exists(paths.whole))
            return TL_LETTER_BATCH_FINISHED;
        if (tl_file_exists(paths.part))
            state = TL_LETTER_BATCH_UNFINISHED;
    }
    return state;
}

enum tl_status tl_letter_batch_discard(const struct tl_letter_settings *settings, const char *name,
                                       struct tl_why *why)
{
    enum tl_status status = TL_OK;
    struct paths paths;

    for (size_t i = 0; formats[i] != NULL && status == TL_OK; i++) {
        status = paths_of(&paths, settings, name, i, why);
        if (status == TL_OK && tl_file_exists(paths.part))
            status = tl_file_remove(paths.part, why);
    }
    return status;
}

static enum tl_status start(struct tl_letter_batch *batch,
                            const struct tl_letter_settings *settings, struct tl_why *why)
{
    enum tl_status status;

    if (fsync(fileno(batch->file)) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", batch->paths.part);
    status = tl_dir_sync(settings->folder, why);
    if (status != TL_OK)
        return status;
    if (settings->format == TL_LETTERS_PDF)
        return tl_pdf_begin(&batch->pdf, batch->file, &settings->style, why);
    batch->csv = tl_sink_csv(batch->file, false);
    batch->csv->shape = tl_vendor_shape(settings->links);
    return batch->csv->begin(batch->csv, why);
}

enum tl_status tl_letter_batch_begin(struct tl_letter_batch **out,
                                     const struct tl_letter_settings *settings, const char *name,
                                     struct tl_why *why)
{
    struct tl_letter_batch *batch;
    struct paths paths;
    enum tl_status status = paths_of(&paths, settings, name, settings->format, why);
    FILE *file;

    if (status == TL_OK)
        status = tl_dir_make(settings->folder, TL_FILE_SECRET, why);
    if (status != TL_OK)
        return status;
    if (tl_letter_batch_find(settings, name) != TL_LETTER_BATCH_GONE)
        return tl_why_set(why, TL_ERR_CONFLICT, "'%s' has a batch '%s' already", settings->folder,
                          name);
    file = tl_file_open(paths.part, TL_FILE_SECRET, false);
    if (file == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot create '%s'", paths.part);
    batch = tl_mem_new(1, sizeof *batch);
    *batch = (struct tl_letter_batch){.paths = paths, .file = file};
    status = start(batch, settings, why);
    if (status == TL_OK)
        *out = batch;
    else
        tl_letter_batch_cancel(batch);
    return status;
}

enum tl_status tl_letter_batch_check(struct tl_letter_batch *batch, const struct tl_json *page,
                                     struct tl_why *why)
{
    return batch->pdf != NULL ? tl_pdf_check(batch->pdf, page, why) : tl_page_check(page, why);
}

static enum tl_status add_row(struct tl_sink *csv, const char *id, const struct tl_json *facts,
                              const struct tl_json *page, struct tl_why *why)
{
    enum tl_status status = tl_page_check(page, why);
    struct tl_json *row;

    if (status != TL_OK)
        return status;
    row = tl_vendor_row(id, facts, page);
    status = csv->row(csv, 0, row, why);
    tl_json_free(row);
    return status;
}

enum tl_status tl_letter_batch_add(struct tl_letter_batch *batch, const char *id,
                                   const struct tl_json *facts, const struct tl_json *page,
                                   struct tl_why *why)
{
    enum tl_status status = batch->pdf != NULL ? tl_pdf_add(batch->pdf, page, why)
                                               : add_row(batch->csv, id, facts, page, why);

    batch->letters += status == TL_OK ? 1 : 0;
    batch->broken = batch->broken || status == TL_ERR_IO;
    return status == TL_ERR_IO ? tl_why_wrap(why, status, "'%s'", batch->paths.part) : status;
}

/* Ends the writer and closes the file, whatever fails. */
static enum tl_status close_part(struct tl_letter_batch *batch, struct tl_why *why)
{
    const char *path = batch->paths.part;
    enum tl_status status = TL_OK;

    if (batch->pdf != NULL)
        status = tl_pdf_end(batch->pdf, why);
    if (batch->csv != NULL)
        status = batch->csv->end(batch->csv, why);
    tl_sink_free(batch->csv);
    status = tl_why_wrap(why, status, "'%s'", path);
    if (status == TL_OK && batch->broken)
        status = tl_why_set(why, TL_ERR_IO, "'%s' lacks a letter that could not be written", path);
    if (status == TL_OK && fsync(fileno(batch->file)) != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", path);
    if (fclose(batch->file) != 0 && status == TL_OK)
        status = tl_why_errno(why, TL_ERR_IO, "cannot write '%s'", path);
    return status;
}

enum tl_status tl_letter_batch_end(struct tl_letter_batch *batch, struct tl_why *why)
{
    enum tl_status status = close_part(batch, why);

    if (status == TL_OK)
        status = batch->letters > 0 ? tl_file_rename(batch->paths.part, batch->paths.whole, why)
                                    : tl_file_remove(batch->paths.part, why);
    tl_mem_free(batch);
    return status;
}

void tl_letter_batch_cancel(struct tl_letter_batch *batch)
{
    enum tl_status ignored; /* a part that stays is found as unfinished, which is true */

    if (batch == NULL)
        return;
    (void)close_part(batch, NULL);
    ignored = tl_file_remove(batch->paths.part, NULL);
    (void)ignored;
    tl_mem_free(batch);
}
