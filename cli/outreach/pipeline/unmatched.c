/* Keeps a consumer off the list who is protected on a debt that the ledger does not tie to this
 * one, as in a preview before the next lookup (people/follow.h).  It also closes an address that
 * somebody who may be the same person has refused. */

#include "outgoing.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/index.h"
#include "records/labels.h"
#include "reporting/schema.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/clock.h"
#include "tl/file.h"

#define KEEP_MS 3600000u

struct protected_debt {
    struct tl_id id;
    char *customer;
    struct tl_debt_of of;
    struct tl_ties ties;
    int32_t covers_until; /* debts opened by that day; none: only the number is wrong */
    bool closes;          /* its address for this way is refused or wrong */
    struct tl_identity_evidence evidence;
};

struct marked {
    uint64_t mark;
    size_t debt;
};

struct tl_outgoing_guard {
    struct tl_outgoing *o;
    struct tl_facets *facets;
    struct protected_debt *debt;
    size_t count;
    size_t cap;
    struct marked *marked; /* in order */
    size_t marks;
    /* What it is current with. */
    uint64_t next_leaf;
    int64_t labels;
    uint64_t began_ms;
};

static int32_t covers_until(const struct tl_case *c, const struct tl_debtor *d, enum tl_way way)
{
    const uint8_t channel = tl_ways[way].channel;
    int32_t until = c->idtheft_on;

    if (c->unconfirmed || (d->holds >> TL_HOLD_DECEASED & 1u) != 0 ||
        (d->closed >> channel & 1u) != 0)
        return TL_DATE_MAX;
    if (d->chapter != 0 || (d->holds >> TL_HOLD_DISCHARGED & 1u) != 0) {
        const int32_t filed_on = c->bankruptcy_on != TL_DATE_NONE ? c->bankruptcy_on : c->floor_on;

        until = filed_on > until ? filed_on : until;
    }
    return until;
}

static void take_protected(struct tl_outgoing_guard *g, const struct tl_db_row *row)
{
    const struct tl_debtor *d = &g->facets->debtor[0].d;
    struct protected_debt debt = {.customer = NULL};
    const enum tl_way way = g->o->request.way;
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[0].bytes) != TL_OK)
        return;
    tl_facets_read(g->facets, c.facets);
    debt.covers_until = covers_until(&c, d, way);
    debt.closes = (d->closed >> tl_ways[way].channel & 1u) != 0 ||
                  (d->wrong_number && tl_ways[way].address == TL_AT_PHONE);
    if (debt.covers_until == TL_DATE_NONE && !debt.closes)
        return;
    debt.id = c.id;
    debt.ties = tl_ties_of(&g->facets->debtor[0]);
    if (row->cell[1].kind == TL_CELL_TEXT)
        debt.customer = tl_mem_copy((const char *)row->cell[1].bytes.ptr, row->cell[1].bytes.len);
    debt.of = (struct tl_debt_of){
        .customer = debt.customer, .owner = c.owner, .consumer = c.debt_class == TL_DEBT_CONSUMER};
    TL_APPEND(g->debt, g->count, g->cap, debt);
}

#define PROTECTED_AMONG                                                                            \
    "SELECT c.record, n.customer FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id"        \
    " WHERE c.party <> 0 AND c.case_id IN "

static void take_changed(struct tl_outgoing_guard *g, const struct tl_db_row *row)
{
    struct tl_id id;

    for (size_t i = 0; i < g->count && tl_cell_to_case(&id, tl_row_cell(row, "case_id")); i++)
        if (memcmp(g->debt[i].id.b, id.b, TL_ID_BYTES) == 0) {
            tl_mem_free(g->debt[i].customer);
            g->debt[i] = g->debt[--g->count];
            break;
        }
}

/* The limit keeps SQLite from reading the index of all cases to drop repeats. */
#define CHANGED                                                                                    \
    "SELECT t.case_id FROM (SELECT DISTINCT case_id FROM (SELECT case_id FROM leaf WHERE leaf >= " \
    "?"                                                                                            \
    " ORDER BY leaf LIMIT 1000000000) l) t WHERE EXISTS (SELECT 1 FROM leaf WHERE case_id ="       \
    " t.case_id AND " TL_BOOK_PROTECTS ")"

static enum tl_status take_person(struct protected_debt *debt, const struct tl_asks *asks,
                                  size_t number, struct tl_why *why)
{
    struct tl_work_person person = {.identity.born_on = TL_DATE_NONE};
    struct tl_personal data;
    const enum tl_status status = tl_asks_take(asks, number, &tl_personal_record, &data, why);

    if (status == TL_OK)
        tl_work_person_take(&person, &data);
    else if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED)
        *why = (struct tl_why){0};
    else
        return status;
    debt->evidence = tl_evidence_of(&person, &debt->of, TL_BYTES_NONE);

    tl_wipe(&person, sizeof person);
    return TL_OK;
}

static enum tl_status read_people(struct tl_client *client, struct protected_debt *debt,
                                  size_t count, struct tl_why *why)
{
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
    enum tl_status status;

    for (size_t i = 0; i < count; i++)
        (void)tl_asks_add(&asks, &tl_vault_query_record,
                          &(struct tl_vault_query){debt[i].id, tl_bytes_str("person-match")});
    status = tl_asks_send(&asks, client, why);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = take_person(&debt[i], &asks, i, why);
    tl_asks_clear(&asks);
    return status;
}

TL_ORDER(by_mark, struct marked, TL_ASC(mark));

static void mark_all(struct tl_outgoing_guard *g)
{
    tl_mem_free(g->marked);
    g->marked = tl_mem_new(g->count * TL_EVIDENCE_MARKS + 1u, sizeof *g->marked);
    g->marks = 0;
    for (size_t i = 0; i < g->count; i++) {
        uint64_t mark[TL_EVIDENCE_MARKS];

        for (size_t k = tl_evidence_marks(mark, &g->debt[i].evidence); k > 0; k--)
            g->marked[g->marks++] = (struct marked){mark[k - 1u], i};
    }
    TL_SORT(g->marked, g->marks, by_mark);
}

/* Reads all protected debts, or those that have changed since it last did. */
static enum tl_status read_protected(struct tl_outgoing_guard *g, struct tl_why *why)
{
    struct tl_db *db = g->o->book->db;
    const struct tl_cell since = tl_cell_int((int64_t)g->next_leaf);
    const bool all = g->next_leaf == 0;
    enum tl_status status;
    size_t from;

    if (!all)
        TL_EACH_ROW (row, db, CHANGED, &since, 1)
            take_changed(g, row);
    from = g->count;
    g->next_leaf = g->o->book->next;
    g->facets = tl_mem_new(1, sizeof *g->facets);
    TL_EACH_ROW (row, db,
                 all ? PROTECTED_AMONG "(SELECT case_id FROM leaf WHERE " TL_BOOK_PROTECTS ")"
                     : PROTECTED_AMONG "(" CHANGED ")",
                 &since, !all)
        take_protected(g, row);
    tl_mem_free(g->facets);
    status = tl_db_status(db, why);
    for (size_t at = from; at < g->count && status == TL_OK; at += TL_ASKS_PAGE)
        status = read_people(g->o->client, g->debt + at,
                             g->count - at < TL_ASKS_PAGE ? g->count - at : TL_ASKS_PAGE, why);
    mark_all(g);
    return status;
}

/* ---- one step ---- */

enum verdict { FREE, ADDRESS_CLOSED, PROTECTED };

/* The index also knows what staff have said, and who else a record fits. */
static bool are_kept_apart(struct tl_records *records, const struct tl_id *a, const struct tl_id *b)
{
    struct tl_indexed one;
    struct tl_indexed other;

    return tl_people_find(records, (struct tl_debtor_id){*a, 0}, &one) &&
           tl_people_find(records, (struct tl_debtor_id){*b, 0}, &other) &&
           strcmp(one.person.hex, other.person.hex) != 0;
}

static enum verdict weigh(const struct tl_outgoing *o, const struct tl_due *due,
                          const struct tl_identity_evidence *evidence,
                          const struct protected_debt *debt)
{
    static const enum tl_trait traits[TL_ADDRESS_KINDS] = {[TL_AT_STREET] = TL_TRAIT_PLACE,
                                                           [TL_AT_PHONE] = TL_TRAIT_PHONE,
                                                           [TL_AT_EMAIL] = TL_TRAIT_EMAIL,
                                                           [TL_AT_DEVICE] = TL_TRAITS};
    const enum tl_trait address = traits[tl_ways[o->request.way].address];
    const enum tl_likeness grade = tl_person_grade(evidence, &debt->evidence);

    if (grade == TL_PERSON_DIFFERENT || memcmp(debt->id.b, due->case_id.b, TL_ID_BYTES) == 0 ||
        tl_ties_meet(&due->ties, &debt->ties))
        return FREE;
    if (grade == TL_PERSON_SAME && due->opened_on <= debt->covers_until &&
        !are_kept_apart(o->records, &due->case_id, &debt->id))
        return PROTECTED;
    return debt->closes && address != TL_TRAITS &&
                   tl_trait_agrees(evidence, &debt->evidence, address)
               ? ADDRESS_CLOSED
               : FREE;
}

static size_t first_with(const struct tl_outgoing_guard *g, uint64_t mark)
{
    return TL_FIRST_FROM(g->marked, g->marks, by_mark, &(struct marked){.mark = mark});
}

/* Of the step's debt, or of another that its message would name. */
static enum verdict verdict_of(const struct tl_outgoing *o, size_t step, const struct tl_due *due)
{
    const struct tl_outgoing_guard *g = o->guard;
    const struct tl_debt_of of = {
        .customer = due->customer, .owner = due->owner, .consumer = !due->business};
    const struct tl_identity_evidence evidence =
        tl_evidence_of(&tl_outgoing_to(o, step)->person, &of, TL_BYTES_NONE);
    uint64_t mark[TL_EVIDENCE_MARKS];
    enum verdict worst = FREE;

    for (size_t k = tl_evidence_marks(mark, &evidence); k-- > 0;) {
        for (size_t i = first_with(g, mark[k]);
             i < g->marks && g->marked[i].mark == mark[k] && worst != PROTECTED; i++) {
            const enum verdict one = weigh(o, due, &evidence, &g->debt[g->marked[i].debt]);

            worst = one > worst ? one : worst;
        }
    }
    return worst;
}

bool tl_outgoing_guards(const struct tl_outgoing *o, size_t step, const struct tl_due *other)
{
    return o->guard != NULL && o->guard->marks > 0 && verdict_of(o, step, other) != FREE;
}

/* ---- all steps ---- */

static void skip_protected(struct tl_outgoing *o)
{
    size_t skipped = 0;

    for (size_t i = 0; i < o->due.count; i++) {
        const enum verdict verdict =
            o->step[i].out ? FREE : verdict_of(o, i, tl_outgoing_due(o, i));

        if (verdict == PROTECTED)
            tl_outgoing_skip(o, i, "the consumer is protected on another debt");
        if (verdict == ADDRESS_CLOSED)
            tl_outgoing_skip(o, i,
                             "this address is refused or wrong on another debt, whose debtor may "
                             "be the same person");
        skipped += verdict == PROTECTED;
        tl_outgoing_tidy(o);
    }
    if (skipped > 0)
        tl_warn(
            o->listener, "unmatched",
            "%zu skipped %s of a consumer who is protected on another debt, but the ledger does "
            "not know that yet",
            skipped, skipped == 1 ? "debt is that" : "debts are those");
}

/* Their data came from another member between the last lookup and now.  An export looks them up
 * first, so its preview counts them. */
static void defer_unread(struct tl_outgoing *o)
{
    if (o->preview ||
        tl_db_number(o->records->db, "SELECT 1 FROM person_unread WHERE tries > 0 LIMIT 1", NULL, 0,
                     0) == 0)
        return;
    for (size_t i = 0; i < o->due.count; i++) {
        if (!o->step[i].out &&
            tl_db_number(
                o->records->db,
                "SELECT 1 FROM person_unread u WHERE u.case_id = ? AND u.tries > 0 AND NOT EXISTS"
                " (SELECT 1 FROM person_debtor d WHERE d.case_id = u.case_id)",
                TL_VALUES(TL_ID_TEXT(&tl_outgoing_due(o, i)->case_id)), 0) != 0)
            tl_outgoing_defer(o, i, "the debtor's data have just come, and are looked up next", 0);
        tl_outgoing_tidy(o);
    }
}

enum tl_status tl_outgoing_guard(struct tl_outgoing *o, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    bool any = false;

    defer_unread(o);
    for (size_t i = 0; i < o->due.count; i++)
        any = any || !o->step[i].out;
    if (any && o->guard == NULL) {
        o->guard = tl_mem_new(1, sizeof *o->guard);
        o->guard->o = o;
        o->guard->labels = tl_labels_last(o->records);
        o->guard->began_ms = tl_clock_mono_ms();
        status = read_protected(o->guard, why);
    }
    if (any && status == TL_OK && o->guard->marks > 0)
        skip_protected(o);
    return status;
}

static void free_kept(void *guard)
{
    tl_outgoing_guard_free(guard);
}

void tl_outgoing_guard_keep(struct tl_outgoing *o)
{
    if (o->guard == NULL)
        return;
    o->ws->kept = (struct tl_workspace_kept){.what = o->guard, .free = free_kept};
    o->guard = NULL;
}

enum tl_status tl_outgoing_guard_resume(struct tl_outgoing *o, struct tl_why *why)
{
    struct tl_outgoing_guard *g = o->ws->kept.what;

    o->ws->kept = (struct tl_workspace_kept){.what = NULL};
    if (g == NULL)
        return TL_OK;
    if (o->book->rebuilt || o->book->next < g->next_leaf ||
        tl_clock_mono_ms() - g->began_ms > KEEP_MS || tl_labels_last(o->records) != g->labels) {
        tl_outgoing_guard_free(g);
        return TL_OK;
    }
    o->guard = g;
    g->o = o;
    return read_protected(g, why);
}

void tl_outgoing_guard_free(struct tl_outgoing_guard *guard)
{
    if (guard == NULL)
        return;
    for (size_t i = 0; i < guard->count; i++)
        tl_mem_free(guard->debt[i].customer);
    tl_mem_free_wiped(guard->debt, guard->count * sizeof *guard->debt);
    tl_mem_free(guard->marked);
    tl_mem_free(guard);
}
