/* Compares the records with their witness, and raises the witness after each transaction. */
#include "witness.h"
#include "recovery.h"

#include "base/mem.h"
#include "records/lineage.h"

#include <stdarg.h>

static const char remedy[] =
    ", so nothing goes out; put the latest ones back, or run `tally records "
    "recover` on the node's machine; see docs/operate/restore.md";

size_t tl_records_loss_len(const struct tl_why *why)
{
    const size_t len = strlen(why->text);

    return tl_records_are_lost(why) && len >= strlen(remedy) ? len - strlen(remedy) : len;
}

enum tl_status tl_records_lost(struct tl_why *why, const char *format, ...)
{
    char what[TL_WHY_MAX];
    va_list values;

    va_start(values, format);
    tl_shorten_list(what, sizeof what, format, values);
    va_end(values);
    return tl_why_field(why, TL_ERR_CORRUPT, TL_LOST_RECORDS, "the member's records %s%s",
                        TL_BRIEF(240, what), remedy);
}

bool tl_records_are_lost(const struct tl_why *why)
{
    return why->field != NULL && strcmp(why->field, TL_LOST_RECORDS) == 0;
}

/* ---- the witness ---- */

/* Tells the node how far the records are, and gets its witness.  While a node is down nothing goes
 * out, but opt-outs must still come in. */
static enum tl_status ask_node(struct tl_workspace *ws, const struct tl_records_mark *told,
                               struct tl_records_mark *out, struct tl_why *why)
{
    char text[TL_RECORDS_MARK_TEXT];
    struct tl_blob question;
    struct tl_blob answer;
    const struct tl_exchange exchange = {TL_METHOD_RECORDS, &tl_blob_record, &question,
                                         &tl_blob_record, &answer};
    struct tl_why cause = {0};
    enum tl_status status;

    *out = (struct tl_records_mark){.id = ""};
    if (ws->client == NULL || tl_client_is_cut_off(ws->client))
        return TL_OK;
    tl_records_mark_text(text, told);
    question.bytes = tl_bytes_str(text);
    status = tl_client_call_aside(ws->client, &exchange, &cause);
    if (status == TL_OK)
        *out = tl_records_mark_of(answer.bytes);
    if (strcmp(out->id, TL_RECORDS_MARK_UNKNOWN) == 0 && out->count == TL_RECORDS_MARK_MOVING)
        return tl_why_set(why, TL_ERR_FULL,
                          "the records have yet to move to their server; the next command on the "
                          "node's machine moves them");
    if (status == TL_OK || tl_client_is_cut_off(ws->client))
        return TL_OK;
    return tl_why_set(why, status, "cannot ask the node about the member's records: %s",
                      cause.text);
}

enum tl_status tl_witness_read(struct tl_workspace *ws, struct tl_records_mark *out,
                               struct tl_why *why)
{
    struct tl_records_witness files;

    if (ws->place.folder[0] == '\0')
        return ask_node(ws, &(struct tl_records_mark){.id = ""}, out, why);
    tl_records_witness_init(&files, ws->place.folder);
    return tl_records_witness_read(&files, out, why);
}

enum tl_status tl_witness_write(struct tl_workspace *ws, const struct tl_records_mark *mark,
                                enum tl_witness_write how, struct tl_why *why)
{
    struct tl_records_witness files;
    enum tl_status status;

    if (ws->place.folder[0] == '\0')
        return ask_node(ws, mark, &(struct tl_records_mark){.id = ""}, why);
    tl_records_witness_init(&files, ws->place.folder);
    status = tl_records_file_make(ws->place.folder, TL_WITNESS_INNER, why);
    return status == TL_OK ? tl_records_witness_write(&files, mark, how, why) : status;
}

/* ---- comparing ---- */

/* *out is how far the records are. */
static enum tl_status compare(struct tl_db *db, const struct tl_records_mark *known,
                              struct tl_records_mark *out, struct tl_why *why)
{
    const struct tl_lineage found = tl_lineage_read(db, known->id);
    const enum tl_status status = tl_db_status(db, why);

    if (status != TL_OK)
        return status;
    if (found.mark.id[0] == '\0')
        return tl_records_lost(why, "are not the ones that it last used");
    if (found.mixed)
        return tl_records_lost(why, "are damaged: the file and its log are of different times");
    if (found.mark.count < known->count)
        return tl_records_lost(
            why, "are older than the ones that it last used (changes missing: %" PRIu64 ")",
            known->count - found.mark.count);
    *out = found.mark;
    return TL_OK;
}

/* SQLite goes on with a file that was removed, and with the cached pages of one overwritten. */
static bool file_is_same(struct tl_witnessed *w, struct tl_db *db)
{
    struct stat now;

    if (tl_db_is_far(db))
        return true;
    if (stat(w->location, &now) != 0 || now.st_size == 0 || now.st_dev != w->file.st_dev ||
        now.st_ino != w->file.st_ino)
        return false;
    if (now.st_size != w->file.st_size || now.st_ctim.tv_sec != w->file.st_ctim.tv_sec ||
        now.st_ctim.tv_nsec != w->file.st_ctim.tv_nsec) {
        tl_db_script(db, "PRAGMA shrink_memory");
        w->examined = false;
    }
    w->file = now;
    return true;
}

/* What this program has seen counts too, in case the witness went back with the records. */
static struct tl_records_mark furthest(const struct tl_witnessed *w,
                                       const struct tl_records_mark *known)
{
    const bool same = known->id[0] == '\0' || strcmp(known->id, w->mark.id) == 0;

    return same && w->mark.count > known->count ? w->mark : *known;
}

static enum tl_status check(struct tl_witnessed *w, struct tl_db *db, bool may_ask_node,
                            struct tl_why *why)
{
    struct tl_records_mark known = {.id = ""};
    enum tl_status status = TL_OK;

    if (may_ask_node || w->ws->place.folder[0] != '\0')
        status = tl_witness_read(w->ws, &known, why);
    if (status != TL_OK)
        return status;
    if (w->failed || !file_is_same(w, db))
        return tl_records_lost(why, "were removed or replaced while they were in use");
    known = furthest(w, &known);
    return compare(db, &known, &w->mark, why);
}

bool tl_witness_agrees(struct tl_witnessed *witnessed)
{
    witnessed->failed = check(witnessed, witnessed->ws->records.db, true, NULL) != TL_OK;
    return !witnessed->failed;
}

/* ---- transactions ---- */

/* The transaction holds the write lock, so it must not wait for the node. */
static void before_commit(struct tl_db_watch *watch, struct tl_db *db)
{
    struct tl_witnessed *w = (struct tl_witnessed *)watch;
    struct tl_why why = {0};
    const enum tl_status status = check(w, db, false, &why);

    if (status != TL_OK)
        tl_db_fail(db, status, "%s", why.text);
    tl_lineage_count(db);
}

/* The transaction stands whatever happens here.  A witness that lags only notices less. */
static void after_commit(struct tl_db_watch *watch)
{
    struct tl_witnessed *w = (struct tl_witnessed *)watch;

    w->mark.count++;
    w->failed = tl_witness_write(w->ws, &w->mark, TL_WITNESS_RAISE, NULL) != TL_OK;
}

struct tl_witnessed *tl_witnessed_of(const struct tl_workspace *ws)
{
    return ws->records.db != NULL ? (struct tl_witnessed *)tl_db_watch_of(ws->records.db) : NULL;
}

static struct tl_witnessed *watch_new(struct tl_workspace *ws, const char *location)
{
    struct tl_witnessed *w = tl_mem_new(1, sizeof *w);

    *w = (struct tl_witnessed){.watch = {before_commit, after_commit}, .ws = ws};
    TL_COPY(w->location, location);
    tl_db_watch_take(ws->records.db, &w->watch);
    return w;
}

enum tl_status tl_witness_attach(struct tl_workspace *ws, const char *location,
                                 const struct tl_records_mark *known, struct tl_why *why)
{
    struct tl_db *db = ws->records.db;
    struct tl_witnessed *w = tl_witnessed_of(ws);
    const struct tl_records_mark wanted = w != NULL ? furthest(w, known) : *known;
    struct tl_records_mark found = {.id = ""};
    enum tl_status status = TL_OK;

    if (wanted.id[0] == '\0')
        status = tl_lineage_begin(&ws->records, false, why);
    else if (!tl_lineage_exists(db) && tl_db_status(db, NULL) == TL_OK)
        return tl_records_lost(why, "are not the ones that it last used");
    if (status == TL_OK)
        status = compare(db, &wanted, &found, why);
    if (status == TL_OK)
        status = tl_witness_write(ws, &found, TL_WITNESS_RAISE, why);
    if (status != TL_OK)
        return status;
    w = w != NULL ? w : watch_new(ws, location);
    w->mark = found;
    w->examined = false;
    w->failed = false;
    if (!tl_db_is_far(db) && stat(location, &w->file) != 0)
        return tl_records_lost(why, "are missing");
    return TL_OK;
}
