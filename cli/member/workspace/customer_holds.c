/* Sets the holds and protections that open debts lack and their customer has. */
#include "customer_holds.h"

#include "customer_pause.h"
#include "inside.h"
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/outcome.h"
#include "records/billed_with.h"
#include "records/links.h"
#include "records/payers.h"

#include "tl/case.h"
#include "tl/json.h"

#define BATCH 256u
#define LACKS "the debt lacks its customer's hold or protection, which the next import or list sets"

/* On a number for which another member's customer has had holds, so that all others cost one
 * lookup. */
#define OF_CREDITORS (1u << 29)

static_assert((TL_CARRIES_ANY & ((1u << TL_HOLDS) - 1u)) == 0, "a hold needs a bit of its own");
static_assert(OF_CREDITORS > TL_CARRIES_ANY, "the mark needs a bit of its own");

/* ---- whose holds ---- */

/* tl_mem_free.  No customer number has a line break. */
static char *key_of(struct tl_held_customer who)
{
    if (who.creditor.len == 0)
        return tl_text_copy(who.number);
    return tl_text_print("%.*s\n%s", (int)who.creditor.len, (const char *)who.creditor.ptr,
                         who.number);
}

uint32_t tl_held_customer_holds(struct tl_records *records, struct tl_held_customer who)
{
    char *key = key_of(who);
    const uint32_t holds =
        tl_customer_holds(records, key) | (tl_customer_holds(records, who.number) & TL_CARRIES_ANY);

    tl_mem_free(key);
    return holds & ~OF_CREDITORS;
}

enum tl_status tl_held_customer_set(struct tl_records *records, struct tl_held_customer who,
                                    uint32_t holds, bool set, struct tl_why *why)
{
    char *key = key_of(who);
    const uint32_t held = tl_customer_holds(records, key);
    enum tl_status status = tl_db_status(records->db, why);

    if (status == TL_OK && set && who.creditor.len > 0)
        status = tl_customer_holds_add(records, who.number, OF_CREDITORS, why);
    if (status == TL_OK)
        status = tl_customer_holds_set(records, key, set ? held | holds : held & ~holds, why);
    tl_mem_free(key);
    return status;
}

uint32_t tl_customer_pause_of(struct tl_records *records, struct tl_casebook *book,
                              const struct tl_id *case_id)
{
    uint32_t holds = tl_billed_with_holds(records, case_id);

    TL_FIRST_ROW (
        row, book->db,
        "SELECT n.customer, CASE WHEN c.owner = p.member THEN '' ELSE c.owner END AS creditor"
        " FROM name n CROSS JOIN case_now c CROSS JOIN progress p WHERE n.case_id = ? AND"
        " n.customer <> '' AND c.case_id = n.case_id",
        TL_VALUES(TL_ID_TEXT(case_id)))
        holds |= tl_held_customer_holds(
            records, (struct tl_held_customer){tl_cell_chars(tl_row_cell(row, "customer")),
                                               tl_row_bytes(row, "creditor")});
    return holds & ((1u << TL_HOLDS) - 1u);
}

/* tl_mem_free.  No customer can have such a key. */
static char *key_of_note(struct tl_hold_note note)
{
    return note.own_of != NULL ? tl_text_print("\n%s", TL_ID_TEXT(note.own_of))
                               : tl_text_print("\n\n%s", note.inherited_by);
}

uint32_t tl_hold_note_get(struct tl_records *records, struct tl_hold_note note)
{
    TL_SCOPED char *key = key_of_note(note);

    return tl_customer_holds(records, key);
}

enum tl_status tl_hold_note_put(struct tl_records *records, struct tl_hold_note note, uint32_t mask,
                                uint32_t holds, struct tl_why *why)
{
    TL_SCOPED char *key = key_of_note(note);
    const uint32_t noted = tl_customer_holds(records, key);

    if (((noted ^ holds) & mask) == 0)
        return tl_db_status(records->db, why);
    return tl_customer_holds_set(records, key, (noted & ~mask) | (holds & mask), why);
}

/* The holds of the parent whose address this customer of the member's own shares. */
static uint32_t parents_holds(struct tl_records *records, const struct tl_carried_holds *k)
{
    struct tl_id id;

    if (!tl_jobs_exist(records))
        return 0;
    TL_FIRST_ROW (row, k->book->db,
                  "SELECT c.case_id FROM name n CROSS JOIN case_now c WHERE n.customer = ? AND"
                  " c.case_id = n.case_id AND c.ended = 0 AND c.owner = ? LIMIT 1",
                  TL_VALUES(k->customer, k->member))
        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            return tl_billed_with_holds(records, &id);
    return 0;
}

/* ---- what debts lack ---- */

struct hold_gaps {
    uint8_t entry[256];
    size_t len; /* 0: it could not be encoded */
};

struct hold_extension {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    const struct tl_id *of; /* only this case's customer; NULL: all */
    size_t carried;         /* of the items */
    size_t released;        /* of the items */
    struct tl_json *left;   /* for each job that has left a pause, the holds that it has lost */
    struct hold_gaps *item;
    size_t count;
    size_t cap;
};

static void add(void *host, const struct tl_entry *entry, const void *body)
{
    struct hold_extension *e = host;
    struct tl_buf bytes;

    e->item = tl_mem_grow(e->item, &e->cap, e->count + 1u, sizeof *e->item);
    bytes = tl_buf(e->item[e->count].entry, sizeof e->item->entry);
    e->item[e->count++].len = tl_entry_encode(&bytes, entry, body) ? tl_buf_bytes(&bytes).len : 0;
}

static bool take_case(const struct tl_carried_holds *k, const struct tl_db_row *row)
{
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
        tl_db_fail(k->book->db, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
        return false;
    }
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++) {
        if (((k->holds & ~c.manual_holds) >> hold & 1u) == 0)
            continue;
        k->add(k->host,
               &(struct tl_entry){
                   .type = TL_ENTRY_HOLD_SET, .case_id = c.id, .value_date = tl_today()},
               &(struct tl_body_hold){hold, tl_bytes_str("the customer is on hold")});
    }
    return true;
}

/* Like tl_carried_plan, for the holds that staff put on the whole customer. */
static void plan_holds(const struct tl_carried_holds *k)
{
    if ((k->holds & ~TL_CARRIES_ANY) != 0)
        TL_FEW_ROWS (row, k->book->db,
                     "SELECT c.record FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
                     " n.customer = ? AND c.party <> 0 AND c.ended = 0 AND ? IN (c.owner, c.holder)"
                     " AND c.owner = ?",
                     TL_VALUES(k->customer, k->member, k->creditor))
            if (!take_case((void *)k, row))
                break;
}

struct hold_planner {
    const struct tl_carried_holds *k;
    struct tl_records *records;
    void (*plan)(const struct tl_carried_holds *k);
};

/* Runs `plan` for each creditor that has an open debt with the customer number. */
static void plan_each(struct hold_planner p)
{
    TL_FEW_ROWS (
        row, p.k->book->db,
        "SELECT DISTINCT c.owner FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
        " n.customer = ? AND c.party <> 0 AND c.ended = 0",
        TL_VALUES(p.k->customer)) {
        struct tl_carried_holds k = *p.k;
        char creditor[TL_MEMBER_ID_MAX + 1u];

        TL_ROW_COPY(creditor, row, "owner");
        k.creditor = creditor;
        k.holds = tl_held_customer_holds(
            p.records, (struct tl_held_customer){k.customer, strcmp(creditor, k.member) != 0
                                                                 ? tl_bytes_str(creditor)
                                                                 : TL_BYTES_NONE});
        if (strcmp(creditor, k.member) == 0)
            k.holds |= parents_holds(p.records, &k);
        p.plan(&k);
    }
}

static void note(struct hold_extension *e, struct tl_hold_note whose, uint32_t mask, uint32_t holds)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_hold_note_put(e->records, whose, mask, holds, &why);

    if (status != TL_OK)
        tl_db_fail(e->records->db, status, "%s", why.text);
}

static void release(struct hold_extension *e, const struct tl_id *id, uint32_t holds)
{
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++) {
        if ((holds >> hold & 1u) == 0)
            continue;
        add(e,
            &(struct tl_entry){
                .type = TL_ENTRY_HOLD_RELEASE, .case_id = *id, .value_date = tl_today()},
            &(struct tl_body_hold){.hold = hold});
        e->released++;
    }
}

/* A job enters or leaves its parent's pause when either's address changes, or its parent does.  Its
 * invoices keep their own holds both ways.  k->holds are the job's own. */
static void follow_parent(struct hold_extension *e, const struct tl_carried_holds *k,
                          uint32_t inherited)
{
    const struct tl_hold_note job = {.inherited_by = k->customer};
    const uint32_t before = tl_hold_note_get(e->records, job);

    if (before == inherited)
        return;
    TL_FEW_ROWS (row, e->book->db,
                 "SELECT c.record FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
                 " n.customer = ? AND c.party <> 0 AND c.ended = 0 AND c.owner = ?",
                 TL_VALUES(k->customer, k->member)) {
        struct tl_case c;
        const struct tl_hold_note own = {.own_of = &c.id};

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
            tl_db_fail(e->book->db, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
            return;
        }
        note(e, own, inherited & ~before & ~k->holds, c.manual_holds);
        release(e, &c.id,
                c.manual_holds & before & ~inherited & ~k->holds &
                    ~tl_hold_note_get(e->records, own));
    }
    note(e, job, inherited, inherited);
    tl_json_set_int(e->left, k->customer, before & ~inherited);
}

static void take_customer(struct hold_extension *e, const struct tl_db_row *row)
{
    const char *customer = (const char *)row->cell[0].bytes.ptr;
    struct tl_carried_holds k = {.book = e->book,
                                 .member = e->ws->key.member,
                                 .customer = customer,
                                 .holds = tl_customer_holds(e->records, customer),
                                 .add = add,
                                 .host = e};
    const uint32_t inherited = parents_holds(e->records, &k);
    size_t before;

    follow_parent(e, &k, inherited);
    before = e->count;
    k.holds |= inherited;
    if ((k.holds & TL_CARRIES_ANY) != 0)
        plan_each((struct hold_planner){&k, e->records, tl_carried_plan});
    e->carried += e->count - before;
    if ((k.holds & ~TL_CARRIES_ANY) != 0)
        plan_each((struct hold_planner){&k, e->records, plan_holds});
}

static enum tl_status send_holds(struct hold_extension *e, struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    enum tl_status status = tl_submitter_open(&submitter, e->ws->client, BATCH, why);

    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < e->count && status == TL_OK; i++) {
        const struct hold_gaps *one = &e->item[i];

        status = one->len > 0 ? tl_submitter_add(submitter, tl_bytes(one->entry, one->len), why)
                              : TL_ERR_LIMIT;
        if (status != TL_OK || ((i + 1u) % BATCH != 0 && i + 1u < e->count))
            continue;
        status = tl_submitter_flush(submitter, why);
        if (status == TL_OK)
            status = tl_outcome_denied(e->ws->client, tl_submitter_counts(submitter), why);
    }
    tl_submitter_close(submitter);
    return status;
}

static void customers_each(struct hold_extension *e)
{
    if (e->of != NULL)
        TL_EACH_ROW (row, e->book->db,
                     "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL",
                     TL_VALUES(TL_ID_TEXT(e->of)))
            take_customer(e, row);
    else
        TL_EACH_ROW (
            row, e->book->db,
            "SELECT DISTINCT n.customer FROM name n JOIN case_now c ON c.case_id = n.case_id"
            " WHERE n.customer IS NOT NULL AND c.ended = 0",
            NULL, 0)
            take_customer(e, row);
}

static enum tl_status extend(struct hold_extension *e, struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(e->ws, &e->records, why);

    if (status != TL_OK || !tl_customer_holds_any(e->records))
        return status == TL_OK ? tl_db_status(e->records->db, why) : status;
    status = tl_workspace_book(e->ws, &e->book, why);
    if (status != TL_OK)
        return status;
    customers_each(e);
    status = tl_databases_status(e->book, e->records->db, why);
    if (status == TL_OK && e->count > 0)
        status = send_holds(e, why);
    TL_EACH_MEMBER (job, e->left) /* only now, so that the next call finishes after a failure */
        if (status == TL_OK)
            status = tl_hold_note_put(e->records, (struct tl_hold_note){.inherited_by = job.key},
                                      (uint32_t)tl_json_get_int(e->left, job.key), 0, why);
    return status;
}

void tl_customer_holds_extend_to(struct tl_workspace *ws, const struct tl_id *id)
{
    struct hold_extension e = {.ws = ws, .of = id, .left = tl_json_object()};
    struct tl_why why = {0};
    const bool done = extend(&e, &why) == TL_OK;

    if (!done)
        tl_warn(tl_workspace_listener(ws), NULL,
                "new debts of customers on hold may lack that hold; set it again: %s", why.text);
    if (done && e.carried > 0)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "protections set or released to match the customer's other debts: %zu",
                  e.carried);
    if (done && e.count > e.carried + e.released)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "holds set because the debt's customer is on hold: %zu",
                  e.count - e.carried - e.released);
    if (done && e.released > 0)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "holds released because a parent's pause no longer covers the job: %zu",
                  e.released);
    tl_json_free(e.left);
    tl_mem_free(e.item);
}

void tl_customer_holds_extend(struct tl_workspace *ws)
{
    tl_customer_holds_extend_to(ws, NULL);
}

/* ---- looking only ---- */

static void note_gap(void *host, const struct tl_entry *entry, const void *body)
{
    (void)body;
    if (entry->type != TL_ENTRY_HOLD_RELEASE)
        tl_json_set_bool(host, TL_ID_TEXT(&entry->case_id), true);
}

/* Returns the customer's cases that lack something, or NULL if the customer is not protected. */
static const struct tl_json *gaps_of(struct tl_hold_gaps *gaps, const char *customer)
{
    struct tl_carried_holds k = {
        .book = gaps->book, .member = gaps->member, .customer = customer, .add = note_gap};
    const struct tl_json *known = tl_json_get(gaps->by_customer, customer);

    if (known != NULL)
        return known;
    k.holds = tl_customer_holds(gaps->records, customer) | parents_holds(gaps->records, &k);
    if (k.holds == 0)
        return NULL;
    k.host = tl_json_object();
    if ((k.holds & TL_CARRIES_ANY) != 0)
        plan_each((struct hold_planner){&k, gaps->records, tl_carried_plan});
    if ((k.holds & ~TL_CARRIES_ANY) != 0)
        plan_each((struct hold_planner){&k, gaps->records, plan_holds});
    tl_json_set(gaps->by_customer, customer, k.host);
    return k.host;
}

void tl_hold_gaps_open(struct tl_hold_gaps *gaps, struct tl_records *records,
                       struct tl_casebook *book, const char *member)
{
    tl_hold_gaps_close(gaps);
    *gaps = (struct tl_hold_gaps){.records = records,
                                  .book = book,
                                  .member = member,
                                  .by_customer =
                                      tl_customer_holds_any(records) ? tl_json_object() : NULL};
}

bool tl_hold_gaps_has(struct tl_hold_gaps *gaps, const char *customer, const struct tl_id *id)
{
    const struct tl_json *cases =
        gaps->by_customer != NULL && customer != NULL ? gaps_of(gaps, customer) : NULL;

    if (cases == NULL)
        return false;
    return tl_json_get(cases, TL_ID_TEXT(id)) != NULL;
}

void tl_hold_gaps_close(struct tl_hold_gaps *gaps)
{
    tl_json_free(gaps->by_customer);
    gaps->by_customer = NULL;
}

void tl_hold_gaps_count(struct tl_hold_gaps *gaps, const struct tl_cell *customer,
                        const struct tl_cell *number, const struct tl_id *id)
{
    if (tl_hold_gaps_has(gaps, (const char *)customer->bytes.ptr, id) && gaps->counted++ == 0)
        TL_SHORTEN(gaps->first, "%s", tl_cell_chars(number));
}

void tl_hold_gaps_warn(const struct tl_hold_gaps *gaps, const struct tl_listener *listener)
{
    if (gaps->counted > 0)
        tl_warn(listener, "unprotected",
                "do not contact the customer about %" PRIu64 " of these, such as %s: " LACKS,
                gaps->counted, gaps->first);
}

static void warn_unknown(const struct tl_workspace *ws, const struct tl_why *why)
{
    tl_warn(tl_workspace_listener(ws), "unprotected",
            "cannot check whether a debt lacks its customer's hold or protection: %s", why->text);
}

void tl_hold_gaps_open_in(struct tl_hold_gaps *gaps, struct tl_workspace *ws,
                          struct tl_casebook *book)
{
    struct tl_records *records;
    struct tl_why why = {0};
    enum tl_status status = tl_workspace_records(ws, &records, &why);

    if (status == TL_OK) {
        tl_hold_gaps_open(gaps, records, book, ws->key.member);
        status = tl_db_status(records->db, &why);
    }
    if (status != TL_OK)
        warn_unknown(ws, &why);
}

struct one_debt {
    struct tl_hold_gaps gaps;
    const struct tl_id *id;
};

static enum tl_status look_at(struct one_debt *one, struct tl_why *why)
{
    struct tl_hold_gaps *gaps = &one->gaps;
    enum tl_status status;

    TL_FEW_ROWS (row, gaps->book->db, "SELECT customer, number FROM name WHERE case_id = ?",
                 TL_VALUES(TL_ID_TEXT(one->id)))
        tl_hold_gaps_count(&one->gaps, tl_row_cell(row, "customer"), tl_row_cell(row, "number"),
                           one->id);
    status = tl_databases_status(gaps->book, gaps->records->db, why);
    return status == TL_OK && gaps->counted > 0 ? tl_why_set(why, TL_ERR_CONFLICT, LACKS) : status;
}

enum tl_status tl_hold_gap_refuse(struct tl_workspace *ws, const struct tl_id *id,
                                  struct tl_why *why)
{
    struct one_debt one = {.id = id};
    struct tl_why absent = {0};
    enum tl_status status = TL_OK;

    tl_hold_gaps_open_in(&one.gaps, ws, NULL);
    if (one.gaps.by_customer != NULL) {
        status = tl_workspace_book_if_any(ws, &one.gaps.book, &absent, why);
        if (status == TL_OK && one.gaps.book == NULL)
            warn_unknown(ws, &absent);
        else if (status == TL_OK)
            status = look_at(&one, why);
    }
    tl_hold_gaps_close(&one.gaps);
    return status;
}
