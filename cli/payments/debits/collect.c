/* Puts the debits that are due into files for the bank. */
#define _DEFAULT_SOURCE /* realpath */
#include "autopay/forecast.h"
#include "autopay/started_payments.h"
#include "notes.h"
#include "private.h"
#include "settle.h"

#include "autopay/overtaken.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "facts/follow.h"
#include "gate/gate.h"
#include "gate/restore_steps.h"
#include "gate/shipping.h"
#include "post/waiting.h"
#include "records/labels.h"
#include "records/restores.h"
#include "result/emit.h"
#include "tables/stored_numbers.h"
#include "workspace/outgoing_guard.h"

#include "tl/debits.h"
#include "tl/file.h"

#include <stdlib.h>
#include <string.h>

#define MANDATE_DAYS                                                                               \
    1095 /* the SEPA rulebook: a mandate lapses after 36 months without a debit                    \
          */

#define PATIENCE_MS 15000 /* of one run, for the portal to expire open pages */
#define LOOKS_MAX   3u

/* These leave no doubt about the debits that have settled, so those are still posted. */
#define CAUSES_OF_NEW_DEBITS                                                                       \
    (UINT64_C(1) << TL_CAUSE_ALL_STOPPED | UINT64_C(1) << TL_CAUSE_RECORDS_RESTORED |              \
     UINT64_C(1) << TL_CAUSE_NOT_SHIPPED)

static const struct tl_column file_columns[] = {
    TL_COLUMN("file", "file", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("path", "file", TEXT, .rank = 1),
    TL_COLUMN("debits", "debits", NUMBER, .rank = 2),
    TL_COLUMN("amount_minor", "total", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("new", "new", FLAG, .rank = 1),
    TL_COLUMN_END};
static const struct tl_column waiting_columns[] = {
    TL_COLUMN("case", "waiting", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("due_on", "due", DATE, .rank = 2),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 3),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("reason", "reason", TEXT, .rank = 1),
    TL_COLUMN("cause", "cause", WORD, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_debit_collect_shape = {
    "debit.collect",
    "Debit files",
    {{.key = "debits", .list = true, .empty = "no debit is due", .columns = tl_debit_columns},
     {.key = "files", .list = true, .columns = file_columns},
     {.key = "waiting", .list = true, .columns = waiting_columns}}};
enum { DEBITS, FILES, WAITING, SECTIONS };

struct debit_collector {
    struct tl_order order;
    size_t cap;
    int64_t sum_minor;
};

struct collecting {
    struct tl_debit_session d;
    const struct tl_debit_collect_request *request;
    char *folder; /* absolute; free() */
    struct tl_gate gate;
    int32_t doubt_until_on;
    struct debit_collector of[TL_SCHEMES];
    struct tl_json *section[SECTIONS];
    struct tl_json *fresh;       /* the ids of the files that this run wrote */
    struct tl_json *stored;      /* the ids of its files that must be shipped first */
    enum tl_cause file_cause;    /* that held a file last; TL_CAUSES: none did */
    struct tl_json *known_stops; /* the ids of those that the ledger had when it was last read */
    struct tl_json *unfinished;  /* the waiting debits of earlier files */
    struct tl_settled settled;
    size_t notices;
    size_t doubts;
    size_t held;
    int32_t patience_ms;
};

static const struct tl_listener *listener(const struct collecting *c)
{
    return tl_workspace_listener(c->d.ws);
}

/* ---- one debit ---- */

static struct tl_json *wait(struct collecting *c, const struct tl_debit *debit, const char *reason)
{
    struct tl_json *row = tl_debit_row_begin(&c->d, debit);

    tl_json_set_str(row, "reason", reason);
    tl_json_add(c->section[WAITING], row);
    return row;
}

static void hold(struct collecting *c, const struct tl_debit *debit,
                 const struct tl_gate_verdict *verdict)
{
    tl_json_set_str(wait(c, debit, verdict->text), "cause", tl_causes[verdict->first].code);
    c->held++;
}

static bool is_permitted(struct collecting *c, const struct tl_debit *debit)
{
    const struct tl_body_act plan = {.act = TL_ACT_DEBIT, .amount_minor = debit->amount_minor};
    const struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                                   .case_id = debit->case_id,
                                   .value_date = (int32_t)debit->settle_on};
    uint8_t memory[512];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    char reason[TL_WHY_MAX] = "the compliance rules deny it";
    struct tl_permit_reply reply = {.allowed = false};
    struct tl_broken_rule rule;

    if (!tl_entry_encode(&bytes, &entry, &plan))
        c->d.status = tl_why_set(c->d.why, TL_ERR_RANGE, "the settlement day is out of range");
    else
        c->d.status =
            tl_ask_permit(c->d.ws->client, &(struct tl_permit_query){.entry = tl_buf_bytes(&bytes)},
                          &reply, c->d.why);
    if (c->d.status != TL_OK || reply.allowed)
        return c->d.status == TL_OK;
    if (tl_list_next(&reply.rules, &tl_broken_rule_record, &rule))
        TL_SHORTEN(reason, "denied by %.*s: %.*s", (int)rule.rule.len, (const char *)rule.rule.ptr,
                   (int)rule.says.len, (const char *)rule.says.ptr);
    wait(c, debit, reason);
    return false;
}

static bool has_no_page(struct collecting *c, const struct tl_debit *debit)
{
    if (c->request->dry_run ||
        tl_on_way_close_pages(c->d.records, &debit->case_id, &c->patience_ms))
        return true;
    wait(c, debit, "the debtor may be paying on the portal; run this again in an hour");
    return false;
}

static const char *fault_of(const struct debit_collector *g, const struct tl_order_item *item,
                            int32_t used_on)
{
    const enum tl_scheme scheme = g->order.originator.scheme;
    const char *fault = tl_debit_account_fault(&item->account, scheme);
    int32_t signed_on;

    if (fault != NULL)
        return fault;
    if (scheme == TL_SCHEME_SEPA &&
        tl_date_parse(tl_bytes_str(item->account.signed_on), &signed_on) &&
        item->debit.settle_on > (signed_on > used_on ? signed_on : used_on) + MANDATE_DAYS)
        return "the mandate has lapsed after 36 months without a debit";
    if (g->order.count == TL_ORDER_DEBITS_MAX ||
        (g->order.count > 0 && g->sum_minor + item->debit.amount_minor > TL_ORDER_MINOR_MAX))
        return "the file is full; the next run writes another";
    return NULL;
}

static void gather(struct collecting *c, const struct tl_case *debt,
                   const struct tl_next_debit *coming)
{
    struct debit_collector *g = &c->of[coming->debit.scheme];
    struct tl_order_item item = {.debit = coming->debit,
                                 .first = coming->part[0].case_id,
                                 .planned_minor = coming->debit.whole_minor,
                                 .earlier = coming->earlier};
    const char *fault;

    c->d.status = tl_debit_account_read(&item.account, c->d.ws->client, debt, c->d.why);
    fault = fault_of(g, &item, coming->used_on);
    (void)memcpy(item.debit.type, item.account.type, sizeof item.debit.type);
    if (fault != NULL) {
        wait(c, &item.debit, fault);
    } else {
        g->order.item = tl_mem_grow(g->order.item, &g->cap, g->order.count + 1u, sizeof item);
        g->order.item[g->order.count++] = item;
        g->sum_minor += item.debit.amount_minor;
    }
    tl_wipe(&item, sizeof item);
}

static void visit(void *host, const struct tl_debit_case *debt, const struct tl_next_debit *coming)
{
    struct collecting *c = host;
    struct tl_gate_verdict verdict;

    if (c->d.status != TL_OK || coming->state == TL_NEXT_DEBIT_LATER)
        return;
    if (coming->state == TL_NEXT_DEBIT_PRENOTE) {
        if (!tl_gate_check(&c->gate, TL_GATE_TAKE, &debt->c.id, &verdict))
            gather(c, &debt->c, coming);
        return;
    }
    c->notices += coming->state == TL_NEXT_DEBIT_NOTICE &&
                  memcmp(coming->part[0].case_id.b, debt->c.id.b, TL_ID_BYTES) == 0;
    if (coming->state != TL_NEXT_DEBIT_READY) {
        wait(c, &coming->debit,
             coming->state == TL_NEXT_DEBIT_NOTICE ? "its notice is not sent yet" : coming->reason);
    } else if (coming->debit.due_on <= c->doubt_until_on) {
        c->doubts++;
        wait(c, &coming->debit, "a file that the restored records lack may have it");
    } else if (tl_gate_check(&c->gate, TL_GATE_TAKE, &debt->c.id, &verdict)) {
        hold(c, &coming->debit, &verdict);
    } else if (is_permitted(c, &coming->debit) && has_no_page(c, &coming->debit)) {
        gather(c, &debt->c, coming);
    }
}

/* ---- stops that arrive during the run ---- */

/* Call it before the ledger is read. */
static void note_known_stops(struct collecting *c)
{
    tl_json_free(c->known_stops);
    c->known_stops = tl_json_object();
    TL_EACH_ROW (row, c->d.db, "SELECT id FROM card_stop WHERE whole = 1 AND done = 1", NULL, 0)
        tl_json_set_bool(c->known_stops, tl_cell_chars(tl_row_cell(row, "id")), true);
}

/* The caller gets the debts of every plan with a stop that this reading of the ledger may lack. */
static struct tl_json *newly_stopped(struct collecting *c)
{
    struct tl_json *stopped = tl_json_object();

    TL_EACH_ROW (row, c->d.db, "SELECT id, case_id FROM card_stop WHERE whole = 1", NULL, 0) {
        struct tl_plan_debts all;
        struct tl_id id;

        if (tl_json_get(c->known_stops, tl_cell_chars(tl_row_cell(row, "id"))) != NULL ||
            !tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            continue;
        all = tl_autopay_debts_of(c->d.book, &id);
        for (size_t i = 0; i < all.count; i++)
            tl_json_set_bool(stopped, TL_ID_TEXT(&all.id[i]), true);
        tl_mem_free(all.id);
    }
    return stopped;
}

/* ---- the gate ---- */

/* True: a cause holds the whole run, which then fails.  A dry run only warns, and shows what
 * would go without the cause. */
static bool is_held(struct collecting *c)
{
    struct tl_gate_verdict verdict;

    if (!tl_gate_check(&c->gate, TL_GATE_TAKE, NULL, &verdict) ||
        (verdict.causes & ~(uint64_t)CAUSES_OF_NEW_DEBITS) == 0)
        return false;
    if (c->request->dry_run) {
        tl_warn(listener(c), "held", "debits are on hold: %s", verdict.text);
        for (enum tl_cause cause = 0; cause < TL_CAUSES; cause++)
            if ((verdict.causes >> cause & 1u) != 0)
                tl_gate_waive(&c->gate, cause);
        return false;
    }
    tl_held_debits_note(c->d.ws);
    c->d.status =
        tl_why_field(c->d.why, TL_ERR_PARTIAL, "held", "debits are on hold: %s", verdict.text);
    return true;
}

static bool is_proven(struct collecting *c)
{
    if (!tl_debiting_ok(&c->d))
        return false;
    (void)tl_gate_prove(&c->gate);
    return !is_held(c);
}

static void forget(struct debit_collector *g, size_t at)
{
    g->order.count--;
    g->order.item[at] = g->order.item[g->order.count];
    tl_wipe(&g->order.item[g->order.count], sizeof *g->order.item);
}

static void clear_each(struct collecting *c, struct debit_collector *g)
{
    struct tl_gate_verdict verdict;

    for (size_t i = g->order.count; i-- > 0;) {
        struct tl_order_item *item = &g->order.item[i];

        item->clearance = tl_gate_clear(&c->gate, TL_GATE_TAKE, &item->debit.case_id, &verdict);
        if (item->clearance == NULL) {
            hold(c, &item->debit, &verdict);
            forget(g, i);
        }
    }
}

static bool drop_changed(struct collecting *c, struct debit_collector *g, uint64_t from_leaf)
{
    const size_t before = g->order.count;

    for (size_t i = g->order.count; i-- > 0 && tl_debiting_ok(&c->d);)
        if (tl_debt_has_news(c->d.book, &g->order.item[i].debit.case_id, from_leaf)) {
            (void)wait(c, &g->order.item[i].debit, "its debt keeps changing; run this again");
            forget(g, i);
        }
    return g->order.count < before;
}

/* Clears what was gathered since that record.  True: a debt has changed meanwhile, and is left out.
 * A stored fact loses its hold only once it is final, so the ledger is read after the holds. */
static bool clear_all(struct collecting *c, uint64_t from_leaf)
{
    bool changed = false;

    if (c->request->dry_run || c->of[0].order.count + c->of[1].order.count == 0 || !is_proven(c))
        return false;
    for (uint32_t i = 0; i < TL_SCHEMES; i++)
        clear_each(c, &c->of[i]);
    if (tl_debiting_ok(&c->d))
        tl_debiting_book(&c->d);
    for (uint32_t i = 0; i < TL_SCHEMES; i++)
        changed = drop_changed(c, &c->of[i], from_leaf) || changed;
    return changed;
}

static void gather_anew(struct collecting *c)
{
    for (uint32_t i = 0; i < TL_SCHEMES; i++) {
        tl_order_free(&c->of[i].order);
        c->of[i].cap = 0;
        c->of[i].sum_minor = 0;
    }
    tl_json_free(c->section[WAITING]);
    c->section[WAITING] = tl_json_array();
    TL_EACH_ITEM (row, c->unfinished)
        tl_json_add(c->section[WAITING], tl_json_keep(row));
    c->notices = c->doubts = c->held = 0;
    tl_debits_forecast(&c->d, &(struct tl_next_debit_visitor){visit, c});
}

/* With a cause, the routine tries again on the same day.  TL_CAUSES: a person must act. */
static void wait_in_file(struct collecting *c, const char *file, enum tl_cause cause,
                         const char *reason)
{
    const struct tl_debits debits = tl_debits_where(&c->d, "file = ?", TL_VALUES(file));

    for (size_t i = 0; i < debits.count; i++)
        tl_json_set_given(wait(c, &debits.item[i], reason), "cause",
                          cause != TL_CAUSES ? tl_causes[cause].code : NULL);
    tl_mem_free(debits.item);
}

/* Ships the record of a stored file.  False: its debits wait. */
static bool may_leave(struct collecting *c, const char *file)
{
    const enum tl_departure departure = tl_departure_await(c->d.ws, file);
    const bool waits = departure == TL_DEPARTURE_WAITS;
    TL_EMPTY_TEXT(text);

    if (departure == TL_DEPARTURE_GOES)
        return true;
    if (waits)
        tl_text_set(&text, "file %s waits until its record is shipped", file);
    else
        tl_text_set(
            &text,
            "this machine stopped as file %s was about to leave; ask whether the bank has it",
            file);
    wait_in_file(c, file, waits ? TL_CAUSE_NOT_SHIPPED : TL_CAUSES, text);
    tl_warn(listener(c), waits ? NULL : "unwritten", "%s", text);
    return false;
}

/* ---- new files ---- */

/* Another run may have made a debit for the case while this one asked the node. */
static void drop_taken(struct collecting *c, struct debit_collector *g)
{
    size_t kept = 0;

    for (size_t i = 0; i < g->order.count; i++) {
        if (tl_db_number(c->d.db, "SELECT count(*) FROM debit WHERE case_id = ?",
                         TL_VALUES(TL_ID_TEXT(&g->order.item[i].debit.case_id)),
                         -1) == (int64_t)g->order.item[i].earlier)
            g->order.item[kept++] = g->order.item[i];
    }
    tl_wipe(g->order.item + kept, (g->order.count - kept) * sizeof *g->order.item);
    g->order.count = kept;
}

/* A stop is stored in the same database as the file.  So either this transaction sees the stop, or
 * the debtor is told that a debit has already left. */
static void drop_stopped(struct collecting *c, struct debit_collector *g)
{
    struct tl_json *stopped = newly_stopped(c);

    for (size_t i = g->order.count; i-- > 0;)
        if (tl_json_get(stopped, TL_ID_TEXT(&g->order.item[i].debit.case_id)) != NULL) {
            (void)wait(c, &g->order.item[i].debit,
                       "the debtor has just stopped automatic payments");
            forget(g, i);
        }
    tl_json_free(stopped);
}

/* A debit goes whole or not at all, so that it has the amount that the debtor expects. */
static void drop_incomplete(struct collecting *c, struct debit_collector *g)
{
    struct tl_json *sums = tl_json_object();

    for (const struct tl_order_item *item = g->order.item; item < g->order.item + g->order.count;
         item++)
        tl_json_set_int(sums, TL_ID_TEXT(&item->first),
                        tl_json_get_int(sums, TL_ID_TEXT(&item->first)) + item->debit.amount_minor);
    for (size_t i = g->order.count; i-- > 0;) {
        const struct tl_order_item *item = &g->order.item[i];

        if (tl_json_get_int(sums, TL_ID_TEXT(&item->first)) != item->planned_minor) {
            (void)wait(c, &item->debit, "another debt of its plan waits");
            forget(g, i);
        }
    }
    tl_json_free(sums);
}

static void make_file(struct collecting *c, struct debit_collector *g)
{
    if (g->order.count == 0 || !tl_debiting_ok(&c->d))
        return;
    if (c->request->dry_run) {
        drop_incomplete(c, g);
        tl_order_join(&g->order);
        for (size_t i = 0; i < g->order.count; i++)
            tl_json_add(c->section[DEBITS], tl_debit_row(&c->d, &g->order.item[i].debit));
        return;
    }
    tl_db_begin(c->d.db);
    drop_taken(c, g);
    drop_stopped(c, g);
    drop_incomplete(c, g);
    if (g->order.count > 0)
        tl_debit_file_store(&c->d, &g->order, c->folder);
    tl_debiting_commit(&c->d);
    if (g->order.count == 0)
        return;
    if (tl_shipping_is_on(c->d.records)) { /* finish_files writes it */
        tl_json_set_int(c->stored, g->order.id, 1);
        return;
    }
    tl_debit_file_write(&c->d, &g->order, c->folder);
    tl_json_set_int(c->fresh, g->order.id, 1);
}

/* A lost file can hold what fell due up to its settlement day. */
static void find_doubt(struct collecting *c)
{
    int64_t restored_s = 0;

    c->doubt_until_on = TL_DATE_NONE;
    if (c->d.status == TL_OK && !c->request->after_restore)
        c->d.status = tl_restores_last(c->d.records, &restored_s, c->d.why);
    for (uint32_t i = 0; restored_s != 0 && i < TL_SCHEMES; i++) {
        const int32_t day =
            tl_scheme_days_after((enum tl_scheme)i, (int32_t)(restored_s / 86400),
                                 tl_originator_number(c->of[i].order.originator.lead_days) + 1u);

        c->doubt_until_on = day > c->doubt_until_on ? day : c->doubt_until_on;
    }
}

static void make_files(struct collecting *c)
{
    c->unfinished = tl_json_keep(c->section[WAITING]);
    find_doubt(c);
    for (unsigned looks = 0; looks < LOOKS_MAX && tl_debiting_ok(&c->d); looks++) {
        const uint64_t from_leaf = c->d.book->next;

        note_known_stops(c);
        gather_anew(c);
        if (!clear_all(c, from_leaf))
            break;
    }
    for (uint32_t i = 0; i < TL_SCHEMES; i++)
        make_file(c, &c->of[i]);
    if (c->held > 0 && !c->request->dry_run && tl_debiting_ok(&c->d))
        tl_held_debits_note(c->d.ws);
    if (c->notices > 0)
        tl_warn(listener(c), "notices", "%zu %s for a notice", c->notices,
                c->notices == 1 ? "debit waits" : "debits wait");
    if (c->doubts > 0)
        tl_warn(listener(c), "after_restore",
                "the member's records came back from a backup, and lack any later debit file");
}

/* ---- earlier files ---- */

#define LIVE "EXISTS (SELECT 1 FROM debit WHERE file = name AND state <> " SQL_DEBIT_CANCELED ")"

struct debit_finish {
    const struct tl_debit *debit;
    bool overtaken;
};

static void take_overtaken(void *host, const struct tl_overtaken *one)
{
    struct debit_finish *f = host;

    f->overtaken = f->overtaken || strcmp(one->id, f->debit->id) == 0;
}

/* The bank does not have an interrupted file, so it needs the gate as a new one does.  NULL: `why`
 * says what it waits for. */
static const struct tl_clearance *clear_file(struct collecting *c, const struct tl_debit_file *file,
                                             struct tl_why *why)
{
    const struct tl_debits debits = tl_debits_where(&c->d, "file = ?", TL_VALUES(file->order.id));
    const struct tl_clearance *clearance = NULL;
    struct tl_gate_verdict verdict = {.first = TL_CAUSES, .text = "it has no debits"};
    struct debit_finish f = {.overtaken = false};
    struct tl_json *stopped;

    note_known_stops(c);
    for (size_t i = 0; i < debits.count && (i > 0 ? clearance != NULL : is_proven(c)); i++)
        clearance = tl_gate_clear(&c->gate, TL_GATE_TAKE, &debits.item[i].case_id, &verdict);
    if (tl_debiting_ok(&c->d))
        tl_debiting_book(&c->d);
    stopped = tl_debiting_ok(&c->d) ? newly_stopped(c) : NULL;
    for (size_t i = 0; i < debits.count && !f.overtaken && tl_debiting_ok(&c->d); i++) {
        f.debit = &debits.item[i];
        f.overtaken = tl_json_get(stopped, TL_ID_TEXT(&f.debit->case_id)) != NULL;
        tl_overtaken_each(&c->d, &f.debit->case_id,
                          &(struct tl_overtaken_visitor){take_overtaken, &f});
    }
    if (f.overtaken)
        (void)tl_why_field(
            why, TL_ERR_PARTIAL, "held",
            "file %s is not finished, because a later entry speaks against debit %s; "
            "cancel the file, and the next one has the others",
            file->order.id, f.debit->id);
    else if (clearance == NULL)
        (void)tl_why_field(why, TL_ERR_PARTIAL, "held", "file %s is not finished yet: %s",
                           file->order.id, verdict.text);
    tl_json_free(stopped);
    tl_mem_free(debits.item);
    c->file_cause = f.overtaken ? TL_CAUSES : verdict.first;
    return !f.overtaken && tl_debiting_ok(&c->d) ? clearance : NULL;
}

/* Writes a stored file, unless the gate holds it. */
static bool is_finished(struct collecting *c, const struct tl_debit_file *file)
{
    struct tl_why held = {0};
    const struct tl_clearance *clearance = clear_file(c, file, &held);

    if (clearance != NULL) {
        tl_debit_file_again(&c->d, file, c->folder, clearance);
        tl_json_set_int(c->fresh, file->order.id, 1);
    } else if (c->d.status == TL_OK) {
        tl_warn(listener(c), NULL, "%s", held.text);
        if (tl_shipping_is_on(c->d.records))
            wait_in_file(c, file->order.id, c->file_cause, held.text);
    }
    return clearance != NULL;
}

/* An interrupted file is finished only on its day, while its permissions are fresh, and only in its
 * folder: elsewhere it may be a colleague's run, and two copies could be sent.  With `own` it takes
 * the files that this run has stored, which pass the gate again because their shipment takes time.
 */
static void finish_files(struct collecting *c, bool own)
{
    struct tl_debit_files list =
        tl_debit_files_where(&c->d, "written = ? AND " LIVE, tl_cell_int(0));

    for (size_t i = 0; i < list.count && c->d.status == TL_OK; i++) {
        const struct tl_debit_file *file = &list.item[i];
        char path[TL_PATH_MAX];

        if (own && tl_json_get(c->stored, file->order.id) == NULL)
            continue;
        tl_debit_file_path(path, &c->d, c->folder, &file->order);
        if (file->order.made_on != c->d.today &&
            tl_departure_is_stranded(c->d.ws, file->order.id)) {
            /* It has waited too long for a shipment.  A new file takes its debits. */
            (void)tl_db_run(c->d.db,
                            "UPDATE debit SET state = " SQL_DEBIT_CANCELED ", returned_on = ?,"
                            " version = version + 1 WHERE state = 0 AND file = ?",
                            TL_VALUES(c->d.today, file->order.id));
            tl_debits_settle(&c->d, &c->settled);
            continue;
        }
        if (file->order.made_on != c->d.today || strcmp(path, file->path) != 0) {
            tl_warn(listener(c), "unwritten", "a run began file %s in \"%s\" and has not finished",
                    file->order.id, file->path);
            continue;
        }
        if (may_leave(c, file->order.id) && is_finished(c, file) && !own)
            tl_warn(listener(c), NULL,
                    "finished file %s, which another run began; send it only once", file->order.id);
    }
    tl_mem_free(list.item);
}

static void show_file(struct collecting *c, const struct tl_debit_file *file)
{
    struct tl_debits debits = tl_debits_where(&c->d, "file = ?", TL_VALUES(file->order.id));
    struct tl_json *row = tl_json_object();
    int64_t sum = 0;
    int64_t count = 0;

    for (size_t i = 0; i < debits.count; i++) {
        count += i == 0 || strcmp(debits.item[i].id, debits.item[i - 1u].id) != 0;
        tl_json_add(c->section[DEBITS], tl_debit_row(&c->d, &debits.item[i]));
        sum += debits.item[i].amount_minor;
    }
    TL_SET(row, TL_STR("file", file->order.id), TL_STR("path", file->path), TL_INT("debits", count),
           TL_INT("amount_minor", sum),
           TL_INT("currency", tl_scheme_currency(file->order.originator.scheme)),
           TL_BOOL("new", tl_json_get(c->fresh, file->order.id) != NULL));
    tl_json_add(c->section[FILES], row);
    tl_mem_free(debits.item);
}

static void show_today(struct collecting *c)
{
    struct tl_debit_files list = tl_debit_files_where(
        &c->d, "made_on = ? AND written = 1 AND " LIVE, tl_cell_int(c->d.today));

    for (size_t i = 0; i < list.count; i++)
        show_file(c, &list.item[i]);
    tl_mem_free(list.item);
}

static void write_again(struct collecting *c)
{
    struct tl_debit_session *d = &c->d;
    struct tl_debit_files list =
        tl_debit_files_where(d, "name = ?", tl_cell_text(c->request->file));
    struct tl_debit_file *file = list.item;
    const struct tl_clearance *clearance = NULL;
    struct tl_why held = {0};

    if (d->status == TL_OK && list.count == 0)
        d->status = tl_why_field(d->why, TL_ERR_NOT_FOUND, "id", "no file has the id '%s'",
                                 TL_BRIEF(40, c->request->file));
    if (list.count > 0 && !file->written && file->order.made_on != d->today)
        d->status = tl_why_field(d->why, TL_ERR_CONFLICT, "unwritten",
                                 "file %s was not finished on its day", file->order.id);
    if (list.count > 0 && d->status == TL_OK && !file->written) {
        tl_departure_forget(d->records, file->order.id); /* a person has answered any doubt */
        if (tl_departure_await(d->ws, file->order.id) != TL_DEPARTURE_GOES)
            d->status = tl_why_field(d->why, TL_ERR_PARTIAL, "held",
                                     "file %s waits until its record is shipped", file->order.id);
    }
    if (list.count > 0 && d->status == TL_OK && !file->written) {
        clearance = clear_file(c, file, &held);
        if (clearance == NULL && d->status == TL_OK)
            d->status = tl_why_field(d->why, TL_ERR_PARTIAL, "held", "%s", held.text);
    }
    if (list.count > 0 && d->status == TL_OK) {
        tl_debit_file_again(d, file, c->folder, clearance);
        tl_debit_file_path(file->path, d, c->folder, &file->order);
        show_file(c, file);
    }
    if (d->status == TL_OK)
        tl_warn(listener(c), NULL,
                "this is a copy: if the bank has the file, do not send it again");
    tl_mem_free(list.item);
}

/* ---- the run ---- */

static void begin(struct collecting *c)
{
    const char *folder = c->request->folder != NULL ? c->request->folder : ".";
    struct tl_debit_session *d = &c->d;

    if (d->status == TL_OK && !c->request->dry_run)
        d->status = tl_workspace_may_send(d->ws, d->why);
    for (uint32_t i = 0; i < TL_SCHEMES && d->status == TL_OK; i++)
        tl_originator_load(&c->of[i].order.originator, d->db, (enum tl_scheme)i);
    if (tl_debiting_ok(d) && !c->of[0].order.originator.set && !c->of[1].order.originator.set)
        d->status = tl_why_field(d->why, TL_ERR_USAGE, "setup", "debits are not set up");
    tl_debiting_book(d);
    if (d->status != TL_OK || c->request->dry_run)
        return;
    d->status = tl_dir_make(folder, TL_FILE_SECRET, d->why);
    c->folder = d->status == TL_OK ? realpath(folder, NULL) : NULL;
    if (d->status == TL_OK && c->folder == NULL)
        d->status = tl_why_errno(d->why, TL_ERR_IO, "cannot open \"%s\"", folder);
}

static void run(struct collecting *c)
{
    if (!c->request->dry_run)
        (void)tl_waiting_entries_resend(c->d.ws, &(struct tl_why){0});
    c->d.status = c->request->dry_run ? TL_OK : tl_debts_follow(c->d.ws, c->d.why);
    if (c->d.status == TL_OK && c->request->after_restore && !c->request->dry_run)
        c->d.status = tl_restore_step_sign(c->d.ws, TL_STEP_MONEY, c->d.why);
    if (c->d.status == TL_OK)
        c->d.status = tl_gate_open(&c->gate, c->d.ws, NULL, c->d.why);
    if (c->d.status != TL_OK)
        return;
    if (c->request->after_restore)
        tl_gate_waive(&c->gate, TL_CAUSE_RECORDS_RESTORED);
    if (c->request->file != NULL) {
        write_again(c);
        return;
    }
    if (is_held(c))
        return;
    if (!c->request->dry_run) {
        tl_debits_settle(&c->d, &c->settled);
        finish_files(c, false);
    }
    make_files(c);
    if (tl_json_pair_first(c->stored).key != NULL && tl_debiting_ok(&c->d))
        finish_files(c, true);
    if (!c->request->dry_run && tl_debiting_ok(&c->d)) {
        tl_started_payments_try(c->d.ws, TL_ON_WAY_DEBIT);
        tl_late_debits_tell(c->d.ws);
        tl_overtaken_note(c->d.ws);
    }
    if (tl_json_pair_first(c->fresh).key != NULL) /* so that a restore has the files as written */
        (void)tl_shipping_now(c->d.ws);
    if (!c->request->dry_run)
        show_today(c);
}

enum tl_status tl_debit_collect(struct tl_workspace *ws,
                                const struct tl_debit_collect_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct collecting c = {.request = request, .patience_ms = PATIENCE_MS};

    if (request->file != NULL && (request->dry_run || request->after_restore))
        return tl_why_field(why, TL_ERR_USAGE, "file", "a copy of a file takes only a folder");
    c.fresh = tl_json_object();
    c.stored = tl_json_object();
    for (size_t i = 0; i < SECTIONS; i++)
        c.section[i] = tl_json_array();
    tl_debiting_open(&c.d, ws, why);
    begin(&c);
    if (c.d.status == TL_OK)
        run(&c);
    if (tl_debiting_ok(&c.d))
        c.d.status = tl_emit(sink, &tl_debit_collect_shape, c.section, why);
    else
        for (size_t i = 0; i < SECTIONS; i++)
            tl_json_free(c.section[i]);
    for (uint32_t i = 0; i < TL_SCHEMES; i++) {
        tl_order_free(&c.of[i].order);
    }
    tl_json_free(c.fresh);
    tl_json_free(c.stored);
    tl_json_free(c.unfinished);
    tl_json_free(c.known_stops);
    free(c.folder);
    return tl_settled_tell(ws, &c.settled, c.d.status);
}
