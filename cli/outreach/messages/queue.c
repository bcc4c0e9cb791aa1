/* Lists the due steps of a pass, person by person, and remembers why some did not go out. */

#include "private.h"
#include "related.h"
#include "sample.h"

#include "autopay/failures.h"
#include "autopay/late_notices.h"
#include "base/fnv.h"
#include "base/mem.h"
#include "base/today.h"
#include "pipeline/charge_notices.h"
#include "pipeline/jobs.h"
#include "pipeline/supposed.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/inside.h"

/* Something that two steps of one person share.  A collision only puts two people on one page. */
struct key {
    uint64_t hash;
    uint32_t step;
};

struct queue_loader {
    struct tl_pass *p;
    struct tl_casebook *book;
    struct tl_facets *facets;
    size_t cap;
    struct key *key;
    size_t keys;
    size_t keys_cap;
    int64_t now_s;
    struct tl_positions positions;
    bool has_jobs;
    bool ahead;           /* the steps at hand have yet to fall due */
    struct tl_json *gone; /* waits of steps that are no longer due */
    /* Both are NULL for all debts. */
    const struct tl_id *only;
    struct tl_json *related;
};

bool tl_queue_is_reminder(uint8_t kind)
{
    return kind == TL_DUE_REMINDER || kind == TL_DUE_PREDUE_REMINDER;
}

bool tl_queue_is_writing(uint8_t kind)
{
    return kind == TL_KIND_CONFIRMATION || kind == TL_KIND_CHARGE_NOTICE;
}

uint32_t tl_queue_act(uint8_t kind)
{
    return kind == TL_DUE_NOTICE || (kind >= TL_KIND_REPORT_NOTICE && kind != TL_KIND_PLAN_NOTICE)
               ? TL_GATE_NOTIFY
               : TL_GATE_ASK;
}

const char *tl_queue_kind_name(uint8_t kind)
{
    static const char *const names[] = {"negative_notice", "confirmation", "charge_notice",
                                        "plan_notice", "debit_notice"};

    return kind >= TL_KIND_REPORT_NOTICE && kind <= TL_KIND_DEBIT_NOTICE
               ? names[kind - TL_KIND_REPORT_NOTICE]
               : tl_name_of(&tl_action_kind_names, kind);
}

bool tl_rules_have_email(const struct tl_send_rules *rules)
{
    for (uint32_t i = 0; i < rules->reminder_count; i++)
        if (rules->reminders[i] == TL_WAY_EMAIL)
            return true;
    return false;
}

struct tl_delay tl_queue_lacks_channel(const struct tl_send_rules *rules, uint8_t kind)
{
    const struct tl_delay none = {.reason = NULL};

    if (tl_queue_is_writing(kind) && tl_rules_have_email(rules))
        return none;
    if (kind == TL_KIND_PLAN_NOTICE) /* it is queued only if there is one */
        return none;
    if (tl_queue_is_reminder(kind))
        return rules->reminder_count > 0 ? none : tl_delay_for(TL_DELAY_NO_CHANNEL, 0, true);
    if (kind == TL_DUE_CALL || kind == TL_DUE_CAMPAIGN)
        return rules->voice ? none : tl_delay_for(TL_DELAY_STAFF_CALL, 0, true);
    return rules->letters ? none : tl_delay_for(TL_DELAY_NO_LETTERS, 0, true);
}

static void add_key(struct queue_loader *l, struct tl_bytes bytes)
{
    TL_APPEND(l->key, l->keys, l->keys_cap,
              (struct key){tl_fnv(TL_FNV_START, bytes), (uint32_t)l->p->queued});
}

/* It keeps the demand's `person`, so that both are on one page. */
static void add_first_reminder(struct queue_loader *l, struct tl_queued demand)
{
    struct tl_pass *p = l->p;

    p->queue = tl_mem_grow(p->queue, &l->cap, p->queued + 1u, sizeof *p->queue);
    p->queue[p->queued] = demand;
    p->queue[p->queued++].kind = TL_DUE_REMINDER;
}

/* kind, customer, case_id, record */
static bool take_step(void *host, const struct tl_db_row *row)
{
    struct queue_loader *l = host;
    struct tl_pass *p = l->p;
    const uint32_t kinds = tl_ways[TL_WAY_LETTERS].kinds | tl_ways[TL_WAY_VOICE].kinds;
    struct tl_queued step = {.person = (uint32_t)p->queued, .rank = (uint32_t)p->queued};
    struct tl_customer_id head;
    struct tl_ties ties;
    struct tl_case c;

    if (!tl_name_find(&tl_action_kind_names, row->cell[0].bytes, &step.kind) ||
        (kinds >> step.kind & 1u) == 0 ||
        (l->book->supposed != NULL && tl_queue_lacks_channel(p->rules, step.kind).reason != NULL &&
         step.kind != TL_DUE_DEMAND))
        return true;
    if (tl_case_decode(&c, row->cell[3].bytes) != TL_OK) {
        tl_book_damaged(l->book, "case", row->cell[2].bytes);
        return false;
    }
    if ((tl_supposed_case(l->book, &c).ended >> step.kind & 1u) != 0 && !l->ahead)
        return true;
    tl_facets_read(l->facets, c.facets);
    ties = tl_ties_of(&l->facets->debtor[0]);
    for (uint32_t i = 0; i < ties.count; i++)
        add_key(l, tl_bytes(ties.key[i].b, TL_HASH_BYTES));
    add_key(l, row->cell[1].kind == TL_CELL_TEXT ? tl_customer_without_job(row->cell[1].bytes)
                                                 : row->cell[2].bytes);
    if (l->has_jobs && c.debt_class != TL_DEBT_CONSUMER && tl_jobs_head(p->records, &c.id, &head))
        add_key(l, tl_bytes_str(head.text));
    if (p->calendar == NULL)
        p->calendar = tl_book_policy_fetch(l->book, &c.policy);
    step.case_id = c.id;
    step.stamp = (int64_t)((c.last_leaf ^ p->request->stamp) & INT64_MAX);
    if (step.kind == TL_DUE_DEMAND)
        step.turn = (uint8_t)tl_demand_turn_of(&l->positions, &c);
    if (step.turn == TL_DEMAND_UNANNOUNCED && p->rules->reminder_count == 0)
        step.turn = TL_DEMAND_GOES;
    TL_APPEND(p->queue, p->queued, l->cap, step);
    if (step.turn == TL_DEMAND_UNANNOUNCED)
        add_first_reminder(l, step);
    return true;
}

/* ---- people ---- */

TL_ORDER(by_hash, struct key, TL_ASC(hash));

static uint32_t root_of(struct tl_queued *queue, uint32_t at)
{
    while (queue[at].person != at)
        at = queue[at].person = queue[queue[at].person].person;
    return at;
}

/* A person is known by the first of their steps, so the most urgent people come first. */
static void join_people(struct queue_loader *l)
{
    struct tl_queued *queue = l->p->queue;

    TL_SORT(l->key, l->keys, by_hash);
    for (size_t i = 1; i < l->keys; i++) {
        const uint32_t a = root_of(queue, l->key[i - 1u].step);
        const uint32_t b = root_of(queue, l->key[i].step);

        if (l->key[i - 1u].hash == l->key[i].hash)
            queue[a > b ? a : b].person = a > b ? b : a;
    }
    for (uint32_t i = 0; i < l->p->queued; i++)
        queue[i].person = root_of(queue, i);
}

TL_ORDER(by_step, struct tl_queued, TL_ASC(case_id), TL_ASC(kind));
TL_ORDER(by_person, struct tl_queued, TL_ASC(person), TL_ASC(rank));

/* The view can have one kind twice for a case, and a page loads both at once. */
static void drop_repeats(struct tl_pass *p)
{
    size_t kept = 0;

    for (size_t i = 0; i < p->queued; i++)
        if (kept == 0 || by_step(&p->queue[kept - 1u], &p->queue[i]) != 0)
            p->queue[kept++] = p->queue[i];
    p->queued = kept;
}

/* ---- what earlier passes found ---- */

/* case_id, kind, day, retry_s, stamp, lasting */
static void take_wait(struct queue_loader *l, const struct tl_db_row *row)
{
    struct tl_queued key = {.kind = (uint8_t)row->cell[1].number};
    const int64_t retry_s = row->cell[3].number;
    struct tl_queued *step = NULL;

    if (!tl_cell_to_case(&key.case_id, &row->cell[0]))
        return;
    step = TL_FIND(l->p->queue, l->p->queued, by_step, &key);
    if (step == NULL) {
        tl_json_add(l->gone, tl_json_text(row->cell[0].bytes));
        tl_json_add(l->gone, tl_json_int(key.kind));
        return;
    }
    step->lasting = row->cell[5].number != 0;
    step->settled = l->p->request->unattended && row->cell[2].number == l->p->day &&
                    row->cell[4].number == step->stamp && (retry_s == 0 || retry_s > l->now_s);
}

#define WAITS "SELECT case_id, kind, day, retry_s, stamp, lasting FROM message_wait"
static void read_waits(struct queue_loader *l)
{
    if (l->only == NULL)
        TL_EACH_ROW (row, l->p->records->db, WAITS, NULL, 0)
            take_wait(l, row);
    TL_EACH_ITEM (item, l->related)
        TL_FEW_ROWS (row, l->p->records->db, WAITS " WHERE case_id = ?",
                     TL_VALUES(tl_json_chars(item)))
            take_wait(l, row);
}

static void forget_gone(struct queue_loader *l)
{
    struct tl_db *db = l->p->records->db;

    if (tl_json_count(l->gone) == 0 || l->p->request->dry_run)
        return;
    tl_db_begin(db);
    for (size_t i = 0; i < tl_json_count(l->gone); i += 2) {
        struct tl_cell cells[] = {tl_cell_text(tl_json_chars(tl_json_at(l->gone, i))),
                                  tl_cell_int(0)};

        (void)tl_json_number(tl_json_at(l->gone, i + 1u), &cells[1].number);
        tl_db_put(db, "DELETE FROM message_wait WHERE case_id = ? AND kind = ?", cells, 2);
    }
    tl_db_script(db, "COMMIT");
}

static void add_notices(struct queue_loader *l, const struct tl_due_list *list, uint8_t kind)
{
    struct tl_pass *p = l->p;

    for (size_t i = 0; i < list->count; i++) {
        const struct tl_due *due = &list->item[i];

        if (due->customer != NULL && kind == TL_KIND_PLAN_NOTICE)
            add_key(l, tl_bytes_str(due->customer));
        p->queue = tl_mem_grow(p->queue, &l->cap, p->queued + 1u, sizeof *p->queue);
        p->queue[p->queued] =
            (struct tl_queued){.case_id = due->case_id,
                               .stamp = (int64_t)((due->last_leaf ^ p->request->stamp) & INT64_MAX),
                               .person = (uint32_t)p->queued,
                               .kind = kind};
        p->queued++;
    }
}

/* A letter would come too late for those about a plan. */
static void add_plan_notices(struct queue_loader *l, const struct tl_id *only)
{
    struct tl_pass *p = l->p;
    struct tl_outgoing o = {.ws = p->ws, .book = l->book, .records = p->records, .given = p->given};
    bool electronic = false;

    for (uint32_t i = 0; i < p->rules->reminder_count; i++)
        electronic = electronic || p->rules->reminders[i] != TL_WAY_LETTERS;
    if (p->rules->reminder_count > 0)
        tl_outgoing_plan_notices(&o, only, !electronic);
    add_notices(l, &o.due, TL_KIND_PLAN_NOTICE);
    tl_due_free(&o.due);
}

/* Debit notices come from the forecast, and not from the work list. */
static enum tl_status add_debit_notices(struct queue_loader *l, const struct tl_id *only,
                                        struct tl_why *why)
{
    struct tl_pass *p = l->p;
    struct tl_outgoing o = {.ws = p->ws, .book = l->book};
    const enum tl_status status = tl_outgoing_debit_notices(&o, only, why);

    add_notices(l, &o.due, TL_KIND_DEBIT_NOTICE);
    tl_due_free(&o.due);
    tl_json_free(o.in_doubt);
    return status;
}

static void add_joint_notices(struct queue_loader *l, const struct tl_id *only)
{
    struct tl_outgoing o = {.book = l->book, .given = l->p->given};

    tl_outgoing_joint_notices(&o, only);
    add_notices(l, &o.due, TL_DUE_NOTICE);
    tl_due_free(&o.due);
}

static enum tl_status add_report_notices(struct queue_loader *l, const struct tl_id *only,
                                         struct tl_why *why)
{
    struct tl_outgoing o = {.ws = l->p->ws, .book = l->book, .records = l->p->records};
    const enum tl_status status = tl_outgoing_report_notices(&o, only, why);

    add_notices(l, &o.due, TL_KIND_REPORT_NOTICE);
    tl_due_free(&o.due);
    return status;
}

static enum tl_status add_writings(struct queue_loader *l, const struct tl_id *only,
                                   struct tl_why *why)
{
    struct tl_pass *p = l->p;
    struct tl_outgoing o = {.ws = p->ws, .book = l->book, .records = p->records, .given = p->given};
    enum tl_status status = tl_outgoing_charge_notices(&o, only, why);

    add_notices(l, &o.due, TL_KIND_CHARGE_NOTICE);
    tl_due_free(&o.due);
    if (!p->request->dry_run)
        tl_confirmations_begin(p->records, p->day);
    if (status == TL_OK)
        status = tl_outgoing_confirmations(&o, only, why);
    add_notices(l, &o.due, TL_KIND_CONFIRMATION);
    tl_due_free(&o.due);
    return status;
}

static void arrange(struct queue_loader *l)
{
    struct tl_pass *p = l->p;

    if (l->keys > 0)
        join_people(l);
    TL_SORT(p->queue, p->queued, by_step);
    drop_repeats(p);
    if (p->request->unattended)
        tl_journal_wake_now(p->records);
    if (p->request->sample == 0)
        read_waits(l);
    forget_gone(l);
    TL_SORT(p->queue, p->queued, by_person);
}

/* The law sets the day of a notice, so those come first under the daily cap. */
static enum tl_status add_timed_notices(struct queue_loader *l, const struct tl_id *only,
                                        struct tl_why *why)
{
    enum tl_status status = add_debit_notices(l, only, why);

    if (status == TL_OK)
        status = add_writings(l, only, why);
    add_joint_notices(l, only);
    add_plan_notices(l, only);
    return status;
}

static enum tl_status add_everyones(struct queue_loader *l, struct tl_why *why)
{
    const enum tl_status status = add_timed_notices(l, NULL, why);

    TL_EACH_ROW (row, l->book->db,
                 "SELECT w.kind, w.customer, w.case_id, c.record FROM work_today w JOIN case_now c"
                 " ON c.case_id = w.case_id" TL_MOST_URGENT_FIRST,
                 NULL, 0)
        if (!take_step(l, row))
            break;
    return status;
}

/* The payer's other notices can put off the message that is wanted.  A payer may have thousands of
 * debts, so those that never had an agreement are asked only about a failed payment. */
static enum tl_status add_payers(struct queue_loader *l, struct tl_why *why)
{
    struct tl_json *failed = tl_failed_payment_cases(l->p->records->db);
    enum tl_status status = TL_OK;
    struct tl_id id;

    l->related = tl_related_cases(l->p->records, l->book, l->only);
    TL_EACH_ITEM (item, l->related) {
        if (status != TL_OK || !tl_unhex(id.b, sizeof id.b, tl_json_chars(item)))
            continue;
        if (memcmp(id.b, l->only->b, sizeof id.b) == 0 ||
            tl_db_number(l->book->db, "SELECT 1 FROM promise WHERE case_id = ? LIMIT 1",
                         TL_VALUES(tl_json_chars(item)), 0) != 0)
            status = add_timed_notices(l, &id, why);
        else if (tl_json_get_bool(failed, tl_json_chars(item)))
            add_plan_notices(l, &id);
    }
    tl_json_free(failed);
    tl_steps_of_cases(l->book, l->related, &(struct tl_db_visitor){take_step, l});
    return status;
}

static enum tl_status add_all(struct queue_loader *l, struct tl_why *why)
{
    const enum tl_status status = (l->only != NULL ? add_payers : add_everyones)(l, why);

    l->ahead = true;
    tl_supposed_steps(l->book, l->related, &(struct tl_db_visitor){take_step, l});
    /* These can wait, and may be many. */
    return status == TL_OK ? add_report_notices(l, l->only, why) : status;
}

const struct tl_id *tl_queue_only(const struct tl_pass *p)
{
    return p->request->helper != NULL ? p->request->helper->only : NULL;
}

enum tl_status tl_queue_load(struct tl_pass *p, struct tl_why *why)
{
    struct queue_loader l = {.p = p, .now_s = tl_now_s(), .only = tl_queue_only(p)};
    enum tl_status status;

    if (!p->request->dry_run) {
        tl_late_debits_tell(p->ws);
        tl_late_charges_tell(p->ws, NULL);
    }
    status = tl_workspace_book(p->ws, &l.book, why);
    if (status != TL_OK)
        return status;
    p->day = l.book->closed_on + 1;
    l.facets = tl_mem_new(1, sizeof *l.facets);
    l.positions = (struct tl_positions){.records = p->records, .book = l.book};
    l.has_jobs = tl_jobs_exist(p->records);
    l.gone = tl_json_array();
    if (p->request->sample > 0)
        tl_sample_steps(p->records, l.book, p->request->sample,
                        &(struct tl_db_visitor){take_step, &l});
    else
        status = add_all(&l, why);
    if (status == TL_OK)
        status = tl_db_status(l.book->db, why);
    if (status == TL_OK)
        arrange(&l);
    tl_positions_free(&l.positions);
    tl_mem_free(l.key);
    tl_mem_free(l.facets);
    tl_json_free(l.gone);
    tl_json_free(l.related);
    return status == TL_OK ? tl_db_status(p->records->db, why) : status;
}

/* `lasting` outlives a passing reason, such as the hour, so that the day's volume omits the step.
 */
void tl_queue_note(struct tl_pass *p, const struct tl_queued *step, const struct tl_delay *wait,
                   const char *codes)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&step->case_id)),
                                    tl_cell_int(step->kind),
                                    tl_cell_int(p->day),
                                    tl_cell_int(wait->retry_s),
                                    tl_cell_int(step->stamp),
                                    tl_cell_int(wait->lasting || step->lasting),
                                    tl_cell_text(wait->reason),
                                    tl_cell_text(codes)};

    if (wait->reason == NULL)
        tl_db_put(p->records->db, "DELETE FROM message_wait WHERE case_id = ? AND kind = ?", cells,
                  2);
    else
        tl_db_put(
            p->records->db,
            "INSERT INTO message_wait VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id, kind)"
            " DO UPDATE SET day = excluded.day, retry_s = excluded.retry_s, stamp ="
            " excluded.stamp, lasting = excluded.lasting, reason = excluded.reason, code = "
            "excluded.code",
            cells, 8);
}

void tl_own_message_waits(struct tl_pass *p, const struct tl_stored_draft *draft,
                          struct tl_delay wait)
{
    char code[TL_REASON_CODE];

    tl_db_put(p->records->db,
              "UPDATE draft SET waits = ?, code = ?, retry_s = ? WHERE id = ? AND version = ?",
              TL_VALUES(wait.reason, tl_reason_write(code, &wait.code), wait.retry_s, draft->id,
                        draft->version));
}
