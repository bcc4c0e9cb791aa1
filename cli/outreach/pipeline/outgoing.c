/* Opens an export, runs its stages, and frees it. */
#include "outgoing.h"

#include "records/restores.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/links.h"
#include "records/wording.h"
#include "search/index.h"
#include "state_table.h"
#include "workspace/creditor.h"
#include "workspace/follow.h"

/* The records first: whatever another program writes there from now on is newer than this export.
 */
enum tl_status tl_outgoing_open(struct tl_outgoing *o, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_workspace_client(ws, &o->client, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &o->records, why);
    if (status == TL_OK && o->gate == NULL) {
        o->gate = o->own_gate = tl_mem_new(1, sizeof *o->gate);
        status = tl_gate_open(o->gate, ws, NULL, why);
    }
    if (status == TL_OK)
        status = tl_given_open(&o->given, o->records, why);
    if (status == TL_OK)
        status = tl_restores_last(o->records, &o->restored_s, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &o->book, why);
    if (status != TL_OK)
        return status;
    tl_hold_gaps_open(&o->gaps, o->records, o->book, ws->key.member);
    if (o->ws == NULL) {
        o->ws = ws;
        o->listener = tl_workspace_listener(ws);
        o->wording = tl_wording_read(o->records);
        tl_json_set(o->wording, "states", tl_states_read(o->records, o->book, ws->key.member));
        if (tl_json_get(o->wording, "name") == NULL)
            tl_json_set(o->wording, "name", tl_own_name(ws));
    }
    tl_outlook_free(o->due.outlook);
    o->due.outlook = tl_outlook_with_facts(o->ws);
    o->obeys_stops = true;
    o->unlinked = !tl_links_any(o->records);
    o->limit = o->request.filter.limited ? o->request.filter.limit : UINT64_MAX;
    o->day = o->book->closed_on + 1;
    o->given.book = o->book->db;
    o->given.supposed = o->book->supposed;
    tl_date_text(o->given.today, o->day);
    return TL_OK;
}

void tl_outgoing_begin(struct tl_outgoing *o)
{
    o->step = tl_mem_new(o->due.count + 1u, sizeof *o->step);
    o->first = tl_mem_new(o->due.count + 1u, sizeof *o->first);
    o->recipients = tl_shelf_new(sizeof(struct tl_addressee), o->packed.temp_dir, 0);
    o->skipped = tl_json_array();
}

static enum tl_status status_of(const struct tl_outgoing *o, struct tl_why *why)
{
    enum tl_status status = tl_db_status(o->book->db, why);

    if (status == TL_OK)
        status = tl_db_status(o->records->db, why);
    if (status == TL_OK)
        status = tl_outgoing_packing_status(o, why);
    return status == TL_OK ? tl_outlook_status(o->due.outlook, why) : status;
}

static enum tl_status fill_page(struct tl_outgoing *o, size_t from, size_t to, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = from; i < to && status == TL_OK; i++) {
        if (tl_outgoing_within_limit(o, &o->row[i]))
            status = tl_outgoing_fill(o, &o->row[i], why);
        if (o->row[i].json != NULL)
            tl_outgoing_count(o, &o->row[i]);
        tl_outgoing_row_pack(o, &o->row[i]);
    }
    tl_outgoing_tidy(o);
    return status == TL_OK ? tl_outgoing_packing_status(o, why) : status;
}

/* The node reads the people of one page while the page before is filled. */
static enum tl_status fill_rows(struct tl_outgoing *o, size_t first, struct tl_why *why)
{
    struct tl_reached others[2] = {{.count = 0}, {.count = 0}};
    enum tl_status status = TL_OK;
    struct tl_progress progress;

    tl_progress_start(&progress, o->listener, "making rows", o->rows);
    for (size_t n = 0, from = first, to = first, next = first; from < o->rows && status == TL_OK;
         n ^= 1u) {
        tl_outgoing_hold(o);
        status = tl_outgoing_ask_ahead(o, &others[n ^ 1u], to, &next, why);
        if (status == TL_OK)
            status = tl_reached_wait(&others[n], o, why);
        if (status == TL_OK)
            status = fill_page(o, from, to, why);
        tl_outgoing_release(o);
        tl_reached_clear(&others[n]);
        from = to;
        to = next;
        tl_progress_step(&progress, from);
    }
    tl_progress_end(&progress);
    tl_reached_clear(&others[0]);
    tl_reached_clear(&others[1]);
    return status;
}

enum tl_status tl_outgoing_index_mailboxes(struct tl_outgoing *o, struct tl_why *why)
{
    struct tl_search_lag lag;
    bool consumers = false;

    for (size_t i = 0; o->request.way == TL_WAY_EMAIL && i < o->due.count && !consumers; i++) {
        consumers = !o->step[i].out && tl_outgoing_due(o, i)->consumer;
        tl_outgoing_tidy(o);
    }
    return consumers && tl_workspace_may(o->ws, TL_RIGHT_VAULT)
               ? tl_search_step(o->ws, SIZE_MAX, &lag, why)
               : TL_OK;
}

static enum tl_status make_round(struct tl_outgoing *o, struct tl_why *why)
{
    const size_t first = o->rows;
    enum tl_status status = status_of(o, why);

    if (status == TL_OK)
        status = tl_outgoing_index_mailboxes(o, why);
    if (status == TL_OK)
        status = tl_outgoing_read(o, why);
    if (status == TL_OK)
        tl_outgoing_group(o);
    if (status == TL_OK)
        status = fill_rows(o, first, why);
    return status == TL_OK ? status_of(o, why) : status;
}

static uint64_t rows_made(const struct tl_outgoing *o)
{
    uint64_t made = 0;

    for (size_t i = 0; i < o->rows; i++)
        made += o->row[i].json != NULL || o->row[i].packed != 0;
    return made;
}

/* The next round sees only the steps that the limit left. */
static void reopen(struct tl_outgoing *o)
{
    for (struct tl_outgoing_step *step = o->step; step < o->step + o->due.count; step++) {
        step->settled = step->settled || !step->out;
        step->out = !step->beyond;
        step->beyond = false;
    }
    o->beyond = 0;
}

/* Some rows are skipped only when they are filled, such as those that a credit covers.  They stay
 * at the top of the list, so others must get their places under a limit. */
enum tl_status tl_outgoing_make(struct tl_outgoing *o, struct tl_why *why)
{
    const uint64_t limit = o->limit;
    enum tl_status status = make_round(o, why);

    while (status == TL_OK && o->beyond > 0 && rows_made(o) < limit) {
        o->limit = limit - rows_made(o);
        reopen(o);
        status = make_round(o, why);
    }
    o->limit = limit;
    for (size_t i = 0; i < o->due.count; i++)
        o->step[i].out = o->step[i].out && !o->step[i].settled;
    return status;
}

void tl_outgoing_clear(struct tl_outgoing *o)
{
    for (size_t i = 0; i < o->rows; i++) {
        tl_json_free(o->row[i].json);
        tl_mem_free(o->row[i].named);
        tl_due_free(&o->row[i].others);
        tl_outgoing_row_untell(&o->row[i]);
        tl_mem_free(o->row[i].told);
    }
    tl_shelf_free(o->recipients);
    tl_stash_free(&o->packed);
    tl_json_free(o->references);
    tl_json_free(o->in_doubt);
    tl_json_free(o->mailboxes);
    o->mailboxes = NULL;
    tl_mem_free(o->step);
    tl_mem_free(o->first);
    tl_mem_free(o->place);
    tl_mem_free(o->row);
    tl_outlook_free(o->due.outlook);
    tl_due_free(&o->due);
    tl_json_free(o->skipped);
    o->recipients = NULL;
    o->references = o->in_doubt = NULL;
    o->step = NULL;
    o->first = NULL;
    o->place = NULL;
    o->row = NULL;
    o->skipped = NULL;
    o->rows = o->places = o->beyond = 0;
    o->read = o->packs = false;
}

void tl_outgoing_free(struct tl_outgoing *o)
{
    tl_outgoing_clear(o);
    tl_hold_gaps_close(&o->gaps);
    tl_mem_free(o->own_gate);
    tl_spacing_free(&o->spacing);
    tl_outgoing_guard_free(o->guard);
    tl_json_free(o->wording);
}
