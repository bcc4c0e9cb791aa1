/* Finds the files, connections and replies that may have facts that the ledger lacks. */
#include "sources.h"

#include "raised.h"

#include "base/date_read.h"
#include "base/tell.h"
#include "base/today.h"
#include "import/runs.h"
#include "records/books_reading.h"
#include "records/loading.h"
#include "workspace/inside.h"
#include "workspace/machines.h"
#include "workspace/place.h"

#include <unistd.h>

/* ---- files that are not recorded ---- */

void tl_gate_raise_upload(struct tl_gate *gate)
{
    if (tl_loading_holds(gate->records))
        (void)tl_gate_raise(gate, TL_CAUSE_PAYMENTS_MISSING, "upload", TL_LOADING_HOLD);
}

static bool dropped_file_holds(struct tl_workspace *ws, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_fields fields;
    bool holds;

    if (!tl_workspace_routine_path(ws, path))
        return tl_machines_files_hold(ws, NULL, why);
    /* A colleague may share the records but not the settings, and could never end such a hold. */
    if (access(path, R_OK) != 0) {
        tl_warn(tl_workspace_listener(ws), NULL,
                "cannot check for dropped files with payments, because you may not read '%s'",
                path);
        return tl_machines_files_hold(ws, NULL, why);
    }
    if (tl_fields_open(&fields, path, why) != TL_OK)
        return true;
    holds = tl_machines_settings_hold(ws, &fields, why);
    tl_fields_close(&fields);
    return holds;
}

static void raise_files(struct tl_gate *gate)
{
    const int64_t run = tl_runs_unfinished(gate->records);
    struct tl_why cause = {0};
    char text[TL_HOLD_TEXT];

    if (dropped_file_holds(gate->ws, &cause))
        (void)tl_gate_raise(gate, TL_CAUSE_PAYMENTS_MISSING, "dropped files", cause.text);
    tl_gate_raise_upload(gate);
    TL_FORMAT(text, "the list or import of run %" PRId64 " is only partly recorded; load it again",
              run);
    if (run != 0)
        (void)tl_gate_raise(gate, TL_CAUSE_PAYMENTS_MISSING, "run", text);
}

/* ---- connections ---- */

static bool has_other_source(struct tl_records *records, const char *source)
{
    return tl_db_number(records->db, "SELECT 1 FROM label WHERE source <> ? LIMIT 1",
                        TL_VALUES(source), 0) != 0;
}

/* A bank can have any debt's payment, and the books only those of their own invoices. */
static void raise_connection(void *host, const struct tl_stale_connection *stale)
{
    struct tl_gate *gate = host;
    struct tl_gate_hold *hold;
    TL_TEXT(subject, "connection %s", stale->name);

    hold = tl_gate_raise(gate, TL_CAUSE_PAYMENTS_MISSING, subject, stale->text);
    hold->page = "/settings/connections";
    if (strcmp(hold->subject, subject) != 0 || stale->source == NULL ||
        strlen(stale->source) >= sizeof hold->source)
        return;
    hold->of_source = has_other_source(gate->records, stale->source);
    TL_COPY(hold->source, stale->source);
}

/* ---- old files ---- */

/* True: it holds every debt. */
static bool raise_age(struct tl_gate *gate, enum tl_source source, struct tl_max_age max)
{
    static const char *const names[TL_SOURCES] = {"list of open items", "bank file", "import"};
    const int64_t day = max.days > 0 ? tl_source_newest(gate->records->db, source) : tl_today();
    TL_EMPTY_TEXT(text);
    char date[TL_DATE_TEXT];

    if (day == TL_DATE_NONE ? !max.required : tl_today() - day <= (int64_t)max.days)
        return false;
    tl_date_text(date, day == TL_DATE_NONE ? 0 : (int32_t)day);
    if (day == TL_DATE_NONE)
        tl_text_set(&text, "no %s has been loaded yet", names[source]);
    else if (source == TL_SOURCE_BANK) /* a quiet account's download looks like an old one */
        tl_text_set(&text,
                    "the bank files end on %s, more than %u days ago, so payments may be"
                    " missing; upload a newer bank file, or raise the limit for a quiet account",
                    date, (unsigned)max.days);
    else
        tl_text_set(&text,
                    "the last %s is from %s, more than %u days ago, so payments may be missing",
                    names[source], date, (unsigned)max.days);
    (void)tl_gate_raise(gate, TL_CAUSE_SOURCE_OLD, names[source], text);
    return true;
}

/* A source that was given up has none.  Without the reporting database, it may have some. */
static bool has_open_debt(struct tl_gate *gate, const struct tl_cell *source)
{
    struct tl_casebook *book = &gate->ws->book;
    struct tl_why why = {0};

    if (book->db == NULL && tl_workspace_book(gate->ws, &book, &why) != TL_OK)
        return true;
    TL_EACH_ROW (row, gate->records->db, "SELECT case_id FROM label WHERE source = ?", source, 1)
        if (tl_db_number(book->db, "SELECT 1 FROM next_step WHERE case_id = ?", row->cell, 1, 0) !=
            0)
            return true;
    return false;
}

static void raise_old_list(struct tl_gate *gate, const char *source, int32_t day, uint32_t days)
{
    const struct tl_cell cell = tl_cell_text(source);
    struct tl_gate_hold *hold;

    if (!has_open_debt(gate, &cell))
        return;
    TL_TEXT(subject, "list %s", source);
    TL_TEXT(text,
            "the last list %s%s is from %s, more than %u days ago, so payments may be missing",
            source[0] != '\0' ? "of the source " : "without a source", source, TL_DATE(day),
            (unsigned)days);
    hold = tl_gate_raise(gate, TL_CAUSE_SOURCE_OLD, subject, text);
    if (strcmp(hold->subject, subject) != 0 || strlen(source) >= sizeof hold->source)
        return;
    hold->of_source = true;
    TL_COPY(hold->source, source);
}

/* One source's fresh list says nothing of another's invoices. */
static void raise_old_lists(struct tl_gate *gate, uint32_t days)
{
    struct tl_json *old = tl_sources_listed_before(gate->records, tl_today() - (int32_t)days);

    TL_EACH_ITEM (item, old)
        raise_old_list(gate, tl_json_get_str(item, "source"), (int32_t)tl_json_get_int(item, "day"),
                       days);
    tl_json_free(old);
}

void tl_gate_raise_sources(struct tl_gate *gate, const struct tl_max_age *max_age)
{
    /* The limit of a connection is stricter, and covers its lists and the bank. */
    const bool connected = tl_books_are_connected(gate->records, true);

    if (max_age == NULL) /* the sender reads the replies itself, and so ends this */
        tl_gate_raise_found(gate, TL_CAUSE_REPLIES_UNREAD);
    raise_files(gate);
    tl_stale_connections(gate->records,
                         &(struct tl_stale_connection_visitor){raise_connection, gate});
    for (enum tl_source source = 0; source < TL_SOURCES; source++) {
        const struct tl_max_age max =
            max_age != NULL ? max_age[source] : tl_source_limit(gate->records, source);

        if (source != TL_SOURCE_IMPORT && connected)
            continue;
        if (!raise_age(gate, source, max) && source == TL_SOURCE_LIST && max.days > 0)
            raise_old_lists(gate, max.days);
    }
}
