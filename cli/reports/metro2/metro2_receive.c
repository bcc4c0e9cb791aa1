/* Writes the files that a bureau has received, and says what has not arrived. */
#include "metro2_delivery.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tell.h"
#include "client/rules_needed.h"
#include "result/emit.h"
#include "workspace/follow.h"

#include "tl/bureaus.h"
#include "tl/check.h"
#include "tl/file_stream.h"

#define PATIENCE_MS 5000u

static const struct tl_column columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1),
    TL_COLUMN("furnisher", "furnisher", MEMBER, .rank = 1),
    TL_COLUMN("number", "file", NUMBER, .rank = 3),
    TL_COLUMN("sent_on", "sent", DATE),
    TL_COLUMN("correction", "correction", FLAG, .sparse = true),
    TL_COLUMN("tradelines", "tradelines", NUMBER, .rank = 2),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("path", "written to", TEXT, .rank = 2, .sparse = true),
    TL_COLUMN("problem", "problem", TEXT, .rank = 1, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_tradelines_received_shape = {
    "metro2.receive",
    "Files received",
    {{.list = true, .empty = "Nothing new has arrived.", .columns = columns}}};

/* ---- files on the disk ---- */

/* The sources come last, so that an erasure that was cut off is found again. */
static enum tl_status file_write(struct tl_records *records, const struct tl_stored_file *file,
                                 const char *path, bool replace, struct tl_why *why)
{
    struct tl_file_writer to;
    struct tl_file_writer sources;
    TL_TEXT(beside, "%s.sources.csv", path);
    enum tl_status status = tl_file_writer_begin(&sources, beside, TL_FILE_SECRET, true, why);

    if (status != TL_OK)
        return status;
    status = tl_file_writer_begin(&to, path, TL_FILE_SECRET, replace, why);
    if (status == TL_OK)
        status = tl_file_writer_end(
            &to, tl_metro2_stored_write(records, file, to.file, sources.file, why), why);
    return tl_why_wrap(why, tl_file_writer_end(&sources, status, why), "cannot write '%s'", path);
}

/* The caller frees the path. */
static char *path_in(const char *folder, const struct tl_stored_file *file)
{
    TL_TEXT(path, "%s/%s/%s", folder, file->furnisher, TL_MONTH(file->cycle));

    if (file->number > 1)
        tl_text_add(&path, ".%" PRIu32, file->number);
    tl_text_add(&path, ".txt");
    return tl_mem_copy(path, strlen(path));
}

/* -1: the file of sources cannot be read. */
static int64_t sources_count(const char *path)
{
    TL_TEXT(beside, "%s.sources.csv", path);
    FILE *from = fopen(beside, "rbe");
    int64_t rows = -1;

    for (int c = from != NULL ? getc(from) : EOF; c != EOF; c = getc(from))
        rows += c == '\n';
    if (from != NULL)
        (void)fclose(from);
    return rows;
}

enum tl_status tl_tradelines_clean(struct tl_records *records, const char *folder,
                                   struct tl_why *why)
{
    size_t count;
    struct tl_stored_file *files = tl_stored_files(records, &count);
    enum tl_status status = tl_db_status(records->db, why);

    for (size_t i = 0; i < count && status == TL_OK; i++) {
        char *path = path_in(folder, &files[i]);
        TL_TEXT(beside, "%s.sources.csv", path);

        if (!files[i].own && (tl_file_exists(path) || tl_file_exists(beside)) &&
            sources_count(path) != tl_stored_file_count(records, &files[i].id))
            status = tl_file_exists(path) ? file_write(records, &files[i], path, true, why)
                                          : tl_file_remove(beside, why);
        tl_mem_free(path);
    }
    tl_mem_free(files);
    return status;
}

/* ---- which files are meant ---- */

struct shelf {
    struct tl_metro2_office office;
    struct tl_stored_file *file;
    size_t files;
    const struct tl_tradeline_files *which;
    uint32_t cycle; /* 0: every one */
    bool own;       /* the files that the member has sent, and not those that it has received */
};

static bool is_meant(const struct shelf *s, uint32_t cycle, const char *furnisher)
{
    return (s->cycle == 0 || cycle == s->cycle) &&
           (s->which->furnisher == NULL || strcmp(s->which->furnisher, furnisher) == 0);
}

static enum tl_status shelf_read(struct shelf *s, struct tl_why *why)
{
    const char *furnisher = s->which->furnisher;
    struct tl_member member;

    if (furnisher != NULL &&
        tl_genesis_find(s->office.book->names, tl_bytes_str(furnisher), &member) < 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "furnisher",
                            "'%s' is not a member of this ledger", TL_BRIEF(64, furnisher));
    s->file = tl_stored_files(s->office.records, &s->files);
    return s->which->month != NULL ? tl_month_read(s->which->month, &s->cycle, why) : TL_OK;
}

/* *out is NULL if there is no such file. */
static enum tl_status file_choose(const struct shelf *s, const struct tl_stored_file **out,
                                  struct tl_why *why)
{
    const struct tl_stored_file *chosen = NULL;
    const char *furnisher = NULL;
    size_t others = 0;

    for (size_t i = 0; i < s->files; i++) {
        const struct tl_stored_file *file = &s->file[i];

        if (!is_meant(s, file->cycle, file->furnisher) || file->header_bytes == 0 ||
            file->own != s->own || (s->which->number != 0 && file->number != s->which->number))
            continue;
        if (furnisher != NULL && strcmp(furnisher, file->furnisher) != 0)
            return tl_why_field(why, TL_ERR_USAGE, "furnisher",
                                "both %s and %s sent a file for %s; name the furnisher", furnisher,
                                file->furnisher, TL_MONTH(file->cycle));
        furnisher = file->furnisher;
        others += chosen != NULL;
        if (chosen == NULL || chosen->correction || !file->correction)
            chosen = file;
    }
    if (others > 0)
        tl_warn(tl_workspace_listener(s->office.ws), "number",
                "this is file %" PRIu32 " of the %zu that %s sent for %s", chosen->number,
                others + 1u, furnisher, TL_MONTH(chosen->cycle));
    *out = chosen;
    return TL_OK;
}

static enum tl_status log_file(const struct shelf *s, const struct tl_stored_file *file,
                               struct tl_why *why)
{
    TL_TEXT(subject, "file %" PRIu32 " of %s from %s", file->number, TL_MONTH(file->cycle),
            file->furnisher);

    return tl_metro2_log(&s->office, "tradeline_file_written", subject, why);
}

enum tl_status tl_tradelines_file(struct tl_workspace *ws, const struct tl_tradeline_files *which,
                                  FILE *to, struct tl_why *why)
{
    struct shelf s = {.which = which};
    const struct tl_stored_file *file = NULL;
    enum tl_status status = tl_month_read(which->month, &s.cycle, why);

    if (status == TL_OK)
        status = tl_metro2_catch_up(&s.office, ws, why);
    if (status == TL_OK)
        status = tl_metro2_may_read(ws, why);
    if (status == TL_OK)
        status = shelf_read(&s, why);
    s.own = !s.office.bureau ||
            (which->furnisher != NULL && strcmp(which->furnisher, ws->key.member) == 0);
    if (status == TL_OK)
        status = file_choose(&s, &file, why);
    if (status == TL_OK && file == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "month",
                              "there is no such file of %s; it was not sent, or has not arrived",
                              TL_MONTH(s.cycle));
    else if (status == TL_OK && (status = log_file(&s, file, why)) == TL_OK)
        status = tl_metro2_stored_write(s.office.records, file, to, NULL, why);
    tl_mem_free(s.file);
    return status;
}

/* ---- receiving ---- */

struct reception {
    struct shelf shelf;
    const struct tl_receive_request *request;
    const struct tl_stored_file *chosen; /* for request->file */
    struct tl_json *rows;
    struct tl_json *awaited; /* the months and furnishers whose problem a row already tells */
    struct tl_why *why;
};

static enum tl_status folder_fill(const struct reception *r, const struct tl_stored_file *file,
                                  struct tl_json *row)
{
    char *path = path_in(r->request->folder, file);
    TL_PATH(own, r->request->folder, file->furnisher);
    enum tl_status status = tl_dir_make(r->request->folder, TL_FILE_SECRET, r->why);

    if (status == TL_OK)
        status = tl_dir_make(own, TL_FILE_SECRET, r->why);
    if (status == TL_OK && !tl_file_exists(path) &&
        (status = log_file(&r->shelf, file, r->why)) == TL_OK)
        status = file_write(r->shelf.office.records, file, path, false, r->why);
    tl_json_set_str(row, "path", path);
    tl_mem_free(path);
    return status;
}

static enum tl_status stored_tell(const struct reception *r, const struct tl_stored_file *file,
                                  struct tl_json *row)
{
    struct tl_records *records = r->shelf.office.records;
    enum tl_status status = TL_OK;
    TL_TEXT(refused,
            "records that were left out, because they are damaged or the ledger has no report with "
            "their hash: %" PRId64,
            file->refused);

    TL_SET(row, TL_STR("state", file->header_bytes != 0 ? "received" : "damaged"),
           TL_INT("tradelines", tl_stored_file_count(records, &file->id)));
    if (file->header_bytes == 0 || file->refused > 0)
        tl_json_set_str(row, "problem",
                        file->header_bytes == 0 ? "what arrived is no Metro 2 file" : refused);
    if (file == r->chosen) {
        status = log_file(&r->shelf, file, r->why);
        if (status == TL_OK)
            status = file_write(records, file, r->request->file, false, r->why);
        tl_json_set_str(row, "path", r->request->file);
    } else if (r->request->folder != NULL && file->header_bytes != 0) {
        status = folder_fill(r, file, row);
    }
    if (status == TL_OK && r->request->only_new)
        tl_stored_file_done(records, &file->id);
    return status;
}

static void absent_tell(const struct reception *r, const struct tl_metro2_parcel *parcel,
                        const char *furnisher, struct tl_json *row)
{
    const bool waiting = (parcel->waiting >> r->shelf.office.self & 1u) != 0;
    TL_TEXT(key, "%s %s", TL_MONTH(parcel->cycle), furnisher);
    TL_EMPTY_TEXT(problem);

    if (waiting)
        tl_text_set(&problem,
                    "it was sent on %s and has not arrived; it comes by itself when the node of %s "
                    "can be reached",
                    TL_DATE(parcel->sent_on), furnisher);
    else
        tl_text_set(&problem,
                    "it was received, but your records no longer have it; ask %s to send %s again",
                    furnisher, TL_MONTH(parcel->cycle));
    TL_SET(row, TL_STR("state", waiting ? "waiting" : "lost"),
           TL_INT("tradelines", parcel->tradelines), TL_STR("problem", problem));
    tl_json_set_bool(r->awaited, key, true);
}

static enum tl_status parcel_tell(const struct reception *r, const struct tl_metro2_parcel *parcel)
{
    const struct shelf *s = &r->shelf;
    const char *furnisher = TL_MEMBER_AT(s->office.book->names, tl_file_sender(&parcel->id));
    const struct tl_stored_file *file = NULL;
    struct tl_json *row;

    for (size_t i = 0; i < s->files; i++)
        if (memcmp(s->file[i].id.b, parcel->file.b, TL_ID_BYTES) == 0)
            file = &s->file[i];
    if (!is_meant(s, parcel->cycle, furnisher) ||
        (s->which->number != 0 && parcel->number != s->which->number) ||
        (r->request->only_new && file != NULL && !file->pending))
        return TL_OK;
    row = TL_OBJECT(TL_STR("month", TL_MONTH(parcel->cycle)), TL_STR("furnisher", furnisher),
                    TL_INT("number", parcel->number), TL_DAY("sent_on", parcel->sent_on));
    tl_json_set_flag(row, "correction", parcel->correction);
    tl_json_add(r->rows, row);
    if (file != NULL)
        return stored_tell(r, file, row);
    absent_tell(r, parcel, furnisher, row);
    return TL_OK;
}

/* Reports that are on the ledger, and for which no file was sent. */
static void missing_tell(const struct reception *r, const struct tl_json *months)
{
    TL_EACH_ITEM (month, months) {
        const char *furnisher = tl_json_get_str(month, "furnisher");
        const int64_t missing = tl_json_get_int(month, "missing");
        TL_TEXT(key, "%s %s", tl_json_get_str(month, "month"), furnisher);
        TL_TEXT(problem,
                "%s has recorded these reports, but has not sent their records; if that lasts, ask "
                "it to send them",
                furnisher);

        if (missing > 0 && tl_json_get(r->awaited, key) == NULL &&
            is_meant(&r->shelf, (uint32_t)tl_json_get_int(month, "cycle"), furnisher))
            tl_json_add(r->rows,
                        TL_OBJECT(TL_STR("month", tl_json_get_str(month, "month")),
                                  TL_STR("furnisher", furnisher), TL_INT("tradelines", missing),
                                  TL_STR("state", "missing"), TL_STR("problem", problem)));
    }
}

static bool is_sent_again(const struct tl_metro2_parcels *parcels, size_t at)
{
    for (size_t i = at + 1u; i < parcels->count; i++)
        if (memcmp(parcels->at[i].file.b, parcels->at[at].file.b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

static enum tl_status rows_make(struct reception *r, const struct tl_json *months)
{
    struct shelf *s = &r->shelf;
    struct tl_metro2_parcels parcels;
    enum tl_status status = TL_OK;

    TL_CHECK(s->office.book != NULL && s->office.records != NULL);
    TL_EACH_ITEM (month, months) /* the newest come first */
        if (s->cycle == 0 && !r->request->only_new &&
            is_meant(s, 0, tl_json_get_str(month, "furnisher")))
            s->cycle = (uint32_t)tl_json_get_int(month, "cycle");
    if (r->request->file != NULL)
        status = file_choose(s, &r->chosen, r->why);
    tl_metro2_parcels_read(s->office.book, &parcels);
    for (size_t i = 0; i < parcels.count && status == TL_OK; i++)
        if ((parcels.at[i].bureaus >> s->office.self & 1u) != 0 && !is_sent_again(&parcels, i))
            status = parcel_tell(r, &parcels.at[i]);
    tl_metro2_parcels_free(&parcels);
    missing_tell(r, months);
    return status == TL_OK ? tl_databases_status(s->office.book, s->office.records->db, r->why)
                           : status;
}

static enum tl_status reception_open(struct reception *r, struct tl_workspace *ws)
{
    const struct tl_receive_request *request = r->request;
    struct tl_metro2_office *office = &r->shelf.office;
    enum tl_status status;

    if (request->file != NULL && tl_file_exists(request->file))
        return tl_why_field(r->why, TL_ERR_IO, "file", "cannot write '%s': the file already exists",
                            request->file);
    status = tl_workspace_learn(ws, r->why);
    if (status == TL_OK)
        status = tl_metro2_office_open(office, ws, r->why);
    if (status == TL_OK && !office->bureau)
        return tl_why_set(r->why, TL_ERR_DENIED, "only a credit bureau receives tradelines");
    if (status == TL_OK)
        status = tl_rules_need_type(office->book->client, TL_ENTRY_METRO2_RECEIVED, r->why);
    if (status == TL_OK)
        status = tl_metro2_may_read(ws, r->why);
    if (status == TL_OK)
        status = tl_metro2_intake(office, request->only_new ? 0 : PATIENCE_MS, r->why);
    return status == TL_OK ? shelf_read(&r->shelf, r->why) : status;
}

enum tl_status tl_tradelines_receive(struct tl_workspace *ws,
                                     const struct tl_receive_request *request, struct tl_sink *sink,
                                     struct tl_why *why)
{
    struct reception r = {.shelf = {.which = &request->which},
                          .request = request,
                          .rows = tl_json_array(),
                          .awaited = tl_json_object(),
                          .why = why};
    struct tl_json *months = NULL;
    bool whole = true;
    enum tl_status status = reception_open(&r, ws);

    /* Counting the reports reads all of two years, which the routine must not do every minute. */
    if (status == TL_OK && !request->only_new)
        status = tl_bureau_files(ws, &months, why);
    if (status == TL_OK)
        status = rows_make(&r, months);
    if (status == TL_OK && tl_json_count(r.rows) == 0 && !request->only_new)
        status = tl_why_field(
            why, TL_ERR_NOT_FOUND, "month", "there is no such file from %s%s%s",
            request->which.furnisher != NULL ? request->which.furnisher : "any furnisher",
            r.shelf.cycle != 0 ? " for " : "", r.shelf.cycle != 0 ? TL_MONTH(r.shelf.cycle) : "");
    TL_EACH_ITEM (row, r.rows)
        whole = whole && tl_json_get(row, "problem") == NULL;
    tl_json_free(months);
    tl_json_free(r.awaited);
    tl_mem_free(r.shelf.file);
    status = tl_emit_if_ok(status, sink, &tl_tradelines_received_shape, &r.rows, why);
    return status == TL_OK && !whole ? TL_ERR_PARTIAL : status;
}
