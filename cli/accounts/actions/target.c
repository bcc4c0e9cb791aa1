/* Finds the invoice or the customer that an operation names, and the unit that it covers. */
#include "act.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/names.h"
#include "import/books_follow.h"
#include "records/billed_with.h"
#include "records/labels.h"
#include "records/links.h"
#include "records/payers.h"
#include "reporting/former.h"
#include "workspace/agreement.h"
#include "workspace/find_case.h"
#include "workspace/parties.h"

#include "tl/mandate.h"

#include <stdarg.h>

void tl_act_fail(struct tl_action_session *a, enum tl_status status, const char *field,
                 const char *format, ...)
{
    va_list args;

    if (a->status != TL_OK)
        return;
    va_start(args, format);
    tl_shorten_list(a->why->text, sizeof a->why->text, format, args);
    va_end(args);
    a->why->field = field;
    a->status = status;
}

const char *tl_act_hex(char out[TL_ACT_HEX], const struct tl_act_debt *debt)
{
    tl_hex(out, tl_bytes(debt->c.id.b, TL_ID_BYTES));
    return out;
}

const char *tl_act_target_name(const struct tl_action_session *a)
{
    return !a->whole && (a->debts == 1 || (a->debts > 1 && a->unit != TL_UNIT_INVOICE))
               ? a->debt[tl_act_named(a)].number
               : a->target->name;
}

bool tl_act_owes(const struct tl_act_debt *debt)
{
    return !tl_case_ended(&debt->c) && tl_case_net(&debt->c) > 0;
}

static bool is_also_meant(const struct tl_action_session *a, const struct tl_case *c)
{
    return (a->offers && c->placement == TL_PLACEMENT_OFFERED && c->agency == a->self) ||
           (a->hosted && tl_host_of(c->owner) == a->self) || tl_is_agent(c, a->self);
}

/* A reporting database that was built after the debt left lacks its owner; the label has it.  The
 * member itself stands for one that is not known. */
static uint32_t last_owner(const struct tl_action_session *a, const struct tl_id *id,
                           const struct tl_cell *owner)
{
    char name[TL_MEMBER_ID_MAX + 1u] = "";
    uint32_t party;

    if (owner->kind == TL_CELL_TEXT)
        tl_cell_copy(name, sizeof name, owner);
    else if (a->records != NULL)
        TL_LABEL_OF (label, a->records, id) {
            if (label->learned)
                TL_FORMAT_INTO(name, TL_MEMBER_ID_MAX + 1u, "%.*s", (int)label->source.len,
                               (const char *)label->source.ptr);
        }
    return tl_party_find(a->book->names, tl_bytes_str(name), &party) ? party : a->self;
}

static void read_case(struct tl_action_session *a, struct tl_act_debt *debt,
                      const struct tl_db_row *row)
{
    bool read;

    debt->hidden = row->cell[3].number == 0;
    if (debt->hidden) {
        debt->c.currency = (uint16_t)row->cell[5].number;
        read = tl_cell_to_case(&debt->c.id, &row->cell[4]);
        debt->c.owner = last_owner(a, &debt->c.id, &row->cell[7]);
    } else {
        debt->record = tl_cell_dup(tl_row_cell(row, "record"));
        read = tl_case_decode(&debt->c, tl_bytes(debt->record, tl_row_bytes(row, "record").len)) ==
               TL_OK;
    }
    if (!read)
        tl_act_fail(a, TL_ERR_CORRUPT, NULL, "a case in the reporting database is damaged");
    debt->former = debt->hidden || (debt->c.owner != a->self && debt->c.holder != a->self &&
                                    !is_also_meant(a, &debt->c));
}

static bool take_debt(struct tl_action_session *a, const struct tl_db_row *row)
{
    struct tl_act_debt debt = {.record = NULL};

    read_case(a, &debt, row);
    if (a->status != TL_OK || debt.c.undone || (debt.former && row->cell[6].number == 0) ||
        (a->owners != 0 && !tl_party_set_has(a->owners, debt.c.owner))) {
        tl_mem_free(debt.record);
        return a->status == TL_OK;
    }
    debt.number = tl_cell_dup(&row->cell[1]);
    if (a->customer == NULL && tl_row_cell(row, "customer")->kind == TL_CELL_TEXT)
        a->customer = tl_cell_dup(tl_row_cell(row, "customer"));
    TL_APPEND(a->debt, a->debts, a->debt_cap, debt);
    return true;
}

static int32_t owed_since(const struct tl_case *c)
{
    return c->due_on != TL_DATE_NONE ? c->due_on : c->opened_on;
}

TL_ORDER(oldest_first, struct tl_act_debt, TL_COMPARE(owed_since(&a->c), owed_since(&b->c)),
         TL_ASC(c.opened_on), TL_ASC(number));

static void was_placed(char *sql, size_t cap, uint32_t self)
{
    struct tl_party_name guest;

    if (!tl_is_guest(self)) {
        TL_FORMAT_INTO(sql, cap, "%s", TL_BOOK_WAS_PLACED);
        return;
    }
    tl_guest_name(self, &guest);
    TL_FORMAT_INTO(sql, cap,
                   "EXISTS (SELECT 1 FROM placement was WHERE was.case_id = c.case_id AND"
                   " was.agency = '%s')",
                   guest.id);
}

void tl_act_load(struct tl_action_session *a, const char *condition, const char *value)
{
    const struct tl_cell cell = tl_cell_text(value);
    const char *readable = a->hosted || tl_is_guest(a->self) ? "c.party + c.unplaced" : "c.party";
    char former[160] = "1 = 0";

    if (a->status != TL_OK)
        return;
    if (a->former)
        was_placed(former, sizeof former, a->self);
    TL_TEXT(sql,
            "SELECT c.record, coalesce(n.number, c.case_id), n.customer, %s,"
            " c.case_id, c.currency, CASE WHEN %s THEN 1 ELSE 0 END, c.owner FROM case_now c LEFT"
            " JOIN name n ON n.case_id = c.case_id WHERE (%s <> 0 OR %s) AND %s",
            readable, former, readable, former, condition);
    TL_EACH_ROW (row, a->book->db, sql, &cell, value != NULL)
        if (!take_debt(a, row))
            break;
    if (a->status == TL_OK)
        a->status = tl_casebook_status(a->book, a->why);
    TL_SORT(a->debt, a->debts, oldest_first);
}

void tl_act_open(struct tl_action_session *a, struct tl_workspace *ws,
                 const struct tl_target *target, struct tl_why *why)
{
    *a = (struct tl_action_session){
        .ws = ws, .target = target, .why = why, .mark = tl_lock_mark(ws)};
    a->on = target->on.given ? target->on.days : tl_today();
    if (a->on > tl_today_anywhere())
        tl_act_fail(a, TL_ERR_USAGE, "on", "the date is in the future");
    if (target->ref != NULL && (target->ref[0] == '\0' || strlen(target->ref) > TL_EXT_REF_MAX))
        tl_act_fail(a, TL_ERR_USAGE, "ref", "a reference has 1 to %u bytes", TL_EXT_REF_MAX);
    if (a->status == TL_OK)
        a->status = tl_workspace_book(ws, &a->book, why);
    if (a->status == TL_OK)
        a->status = tl_workspace_records(ws, &a->records, why);
    if (a->status == TL_OK &&
        !tl_party_find(tl_names(ws->client), tl_bytes_str(tl_workspace_self(ws)), &a->self))
        a->self = UINT8_MAX;
}

/* Debts that have left the member count too: their debtor may still pay or call. */
static bool is_shared(struct tl_action_session *a)
{
    bool several = false;

    for (size_t i = 1; i < a->debts; i++)
        if (a->debt[i].c.owner != a->debt[0].c.owner)
            return true;
    if (tl_is_guest(a->self)) /* it has one creditor */
        return false;
    TL_EACH_ROW (row, a->book->db,
                 "SELECT c.case_id, c.owner FROM name n CROSS JOIN case_now c WHERE c.case_id ="
                 " n.case_id AND n.customer = ? AND coalesce(c.undone, 0) = 0 AND"
                 " ((c.party <> 0 AND c.owner = ?) OR " TL_BOOK_WAS_PLACED ")",
                 TL_VALUES(a->customer, a->ws->key.member)) {
        struct tl_id id;

        several = tl_cell_to_case(&id, tl_row_cell(row, "case_id")) &&
                  last_owner(a, &id, tl_row_cell(row, "owner")) != a->debt[0].c.owner;
        if (several)
            break;
    }
    a->status = tl_casebook_status(a->book, a->why);
    return several;
}

static void load_numbered(struct tl_action_session *a, const char *number)
{
    char *linked = tl_link_of(a->records, tl_bytes_str(number), NULL);

    a->status = tl_db_status(a->records->db, a->why);
    tl_act_load(a, "n.customer = ?", linked != NULL ? linked : number);
    tl_mem_free(linked);
}

/* One whose debt the member still has, if there is any. */
static uint32_t likely_owner(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts; i++)
        if (!a->debt[i].former)
            return a->debt[i].c.owner;
    return a->debt[0].c.owner;
}

static bool is_customer(const struct tl_action_session *a, const char *number)
{
    return tl_db_number(a->book->db, "SELECT 1 FROM name WHERE customer = ? LIMIT 1",
                        TL_VALUES(number), 0) != 0;
}

static void load_customer(struct tl_action_session *a)
{
    struct tl_number_reading reading[TL_NUMBER_READINGS];
    const size_t readings = tl_number_readings(a->ws, a->target->name, reading);
    struct tl_party_name one;
    struct tl_guest_row guest;

    if (readings == 0)
        load_numbered(a, a->target->name);
    for (size_t i = 0; i < readings && a->status == TL_OK && a->debts == 0; i++) {
        a->owners = tl_party_set_of(reading[i].creditor.number);
        load_numbered(a, reading[i].number);
        a->owners = 0;
        if (i == 0 && a->debts > 0 && is_customer(a, a->target->name))
            tl_number_warn_of_whole(a->ws, a->target->name);
    }
    a->whole = a->debts > 0;
    a->shared = a->status == TL_OK && a->whole && is_shared(a);
    if (a->shared && readings == 0 && tl_party_name(a->book->names, likely_owner(a), &one))
        tl_act_fail(a, TL_ERR_USAGE, NULL,
                    "several creditors have a customer '%s'; name an invoice, or add the "
                    "creditor, as in '%s:%s'",
                    TL_BRIEF(60, a->customer),
                    tl_guest_with_id(a->ws, one.id, &guest) ? guest.name : one.id,
                    TL_BRIEF(60, a->customer));
}

static void load_invoice(struct tl_action_session *a)
{
    const char *name = a->target->name;
    struct tl_why cause = {0};
    struct tl_id id;
    const enum tl_status status =
        tl_workspace_case(a->ws, &(struct tl_case_name){.name = name}, &id, &cause);

    if (status == TL_ERR_USAGE && cause.field != NULL)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name", "no %s has the number '%s'",
                    a->target->kind == TL_TARGET_INVOICE ? "invoice" : "invoice or customer",
                    TL_BRIEF(100, name));
    if (status != TL_OK) {
        tl_act_fail(a, status, NULL, "%s", cause.text);
        return;
    }
    tl_act_load(a, "c.case_id = ?", TL_ID_TEXT(&id));
    if (a->debts == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name", "your member owns or holds no debt '%s'", name);
}

static bool is_invoice_too(const struct tl_action_session *a)
{
    struct tl_named_party creditor;
    const char *number = tl_creditors_number(a->ws, a->target->name, &creditor);

    /* An agency's clients often give a customer the number of its account. */
    if (number != NULL)
        return tl_db_number(
                   a->book->db,
                   "SELECT count(*) FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
                   " c.party <> 0 AND n.number = ? AND c.owner = ? AND coalesce(n.customer, '') <> "
                   "?",
                   TL_VALUES(number, creditor.id, a->customer), 0) > 0;
    return tl_db_number(a->book->db,
                        "SELECT count(*) FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
                        " c.party <> 0 AND n.number = ?",
                        TL_VALUES(a->target->name), 0) > 0;
}

void tl_act_begin(struct tl_action_session *a, struct tl_workspace *ws,
                  const struct tl_target *target, enum tl_target_kind need, struct tl_why *why)
{
    tl_act_open(a, ws, target, why);
    tl_act_find(a, need);
}

void tl_act_begin_money(struct tl_action_session *a, struct tl_workspace *ws,
                        const struct tl_target *target, struct tl_why *why)
{
    tl_act_open(a, ws, target, why);
    a->former = a->money = true;
    tl_act_find(a, TL_TARGET_EITHER);
}

static bool is_ours(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    (void)a;
    return !debt->former;
}

void tl_act_drop_former(struct tl_action_session *a)
{
    const size_t before = a->debts;

    tl_act_keep(a, is_ours);
    if (a->debts == 0 && before > 0 && a->whole)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name",
                    "your member owns or holds no debt of customer '%s' any more; a late payment "
                    "needs the account number",
                    a->target->name);
    if (a->debts == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name", "your member owns or holds no debt %s'%s'",
                    a->whole ? "of customer " : "", a->target->name);
}

void tl_act_look(struct tl_action_session *a, enum tl_target_kind need)
{
    const struct tl_target *target = a->target;
    const enum tl_target_kind kind = need != TL_TARGET_EITHER ? need : target->kind;
    struct tl_why *why = a->why;

    if (target->name == NULL || target->name[0] == '\0')
        tl_act_fail(a, TL_ERR_USAGE, "name", "an invoice or customer number is needed");
    if (target->kind != TL_TARGET_EITHER && target->kind != kind)
        tl_act_fail(a, TL_ERR_USAGE, "kind", "this is only for %s",
                    need == TL_TARGET_INVOICE ? "one invoice" : "a customer");
    if (a->status == TL_OK && kind != TL_TARGET_INVOICE)
        load_customer(a);
    if (a->status == TL_OK && a->whole && kind == TL_TARGET_EITHER && is_invoice_too(a))
        tl_act_fail(a, TL_ERR_USAGE, "kind", "'%s' is the number of both an invoice and a customer",
                    target->name);
    if (a->status == TL_OK && !a->whole && kind == TL_TARGET_CUSTOMER)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name", "no customer has the number '%s'",
                    TL_BRIEF(100, target->name));
    if (a->status == TL_OK && !a->whole)
        load_invoice(a);
    if (a->status == TL_ERR_NOT_FOUND && need == TL_TARGET_INVOICE && why->field != NULL)
        (void)tl_why_field(why, a->status, "name", "your member has no invoice '%s'",
                           TL_BRIEF(100, target->name));
}

static void forget_debts(struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts; i++) {
        tl_mem_free(a->debt[i].record);
        tl_mem_free(a->debt[i].number);
    }
    tl_mem_free(a->customer);
    a->customer = NULL;
    a->debts = 0;
    a->whole = false;
}

static void unlock(struct tl_action_session *a)
{
    if (a->locked && !a->money)
        tl_lock_release(a->ws);
    tl_payments_unlock(&a->payments);
    a->locked = false;
}

/* The caller's text.  One payment may cover a parent and its jobs, so they have one lock. */
static char *lock_name(const struct tl_action_session *a)
{
    struct tl_json *payers = tl_payers_load(a->records, &a->debt[0].c.id);
    char *name = tl_text_copy(a->customer != NULL ? tl_payer_of(payers, a->customer)
                                                  : TL_ID_TEXT(&a->debt[0].c.id));

    tl_json_free(payers);
    return name;
}

/* Only the debts tell whose lock it is.  So they are read again if another operation had the lock
 * meanwhile, and that one may have linked them to another customer. */
bool tl_act_lock(struct tl_action_session *a)
{
    bool stale = a->money;
    char *name;

    if (a->status != TL_OK || !(a->locked || (a->money ? !a->ws->has_lock : tl_lock_wanted(a->ws))))
        return false;
    name = lock_name(a);
    if (a->locked && tl_lock_covers(a->ws, name)) {
        tl_mem_free(name);
        return false;
    }
    unlock(a);
    a->status = a->money ? tl_payments_lock_payer(&a->payments, a->ws, name, a->why)
                         : tl_lock_take(a->ws, name, a->mark, &stale, a->why);
    tl_mem_free(name);
    a->stalled = a->status == TL_ERR_NO_QUORUM && a->ws->has_lock;
    if (a->stalled) {
        a->status = TL_OK;
        *a->why = (struct tl_why){0};
    }
    a->locked = a->status == TL_OK;
    if (!a->locked || !stale)
        return false;
    a->mark = tl_lock_mark(a->ws);
    forget_debts(a);
    a->status = tl_workspace_book(a->ws, &a->book, a->why);
    return a->status == TL_OK;
}

void tl_act_find(struct tl_action_session *a, enum tl_target_kind need)
{
    do
        tl_act_look(a, need);
    while (tl_act_lock(a));
}

/* ---- a parent and its jobs ---- */

static void load_others(struct tl_action_session *a, const struct tl_json *payers,
                        const char *customer)
{
    struct tl_json *others = tl_payer_others(payers, customer);

    TL_EACH_ITEM (item, others)
        tl_act_load(a, "n.customer = ?", tl_json_chars(item));
    tl_json_free(others);
    if (a->status == TL_OK)
        a->status = tl_db_status(a->ws->records.db, a->why);
}

void tl_act_load_related(struct tl_action_session *a, const char *customer,
                         const struct tl_id *known)
{
    struct tl_json *payers = tl_payers_load(&a->ws->records, known);

    load_others(a, payers, customer);
    tl_json_free(payers);
}

static void load_jobs(struct tl_action_session *a, const struct tl_json *payers)
{
    a->owners = tl_party_set_of(a->self);
    load_others(a, payers, a->customer);
    a->owners = 0;
}

/* The failure stands unless the name is that of a parent which has no invoice of its own. */
static void find_bare_parent(struct tl_action_session *a)
{
    const char *name = a->target->name;
    struct tl_json *payers = tl_payers_load(a->records, NULL);

    if (tl_json_has_str(payers, name, name)) {
        a->status = TL_OK;
        a->customer = tl_mem_copy(name, strlen(name));
        load_jobs(a, payers);
        a->whole = a->debts > 0;
        if (a->status == TL_OK && !a->whole)
            a->status = TL_ERR_NOT_FOUND;
    }
    tl_json_free(payers);
}

void tl_act_find_payer(struct tl_action_session *a)
{
    if (a->status != TL_OK)
        return;
    do {
        tl_act_look(a, TL_TARGET_EITHER);
        if (a->status == TL_ERR_NOT_FOUND && a->customer == NULL &&
            a->target->kind != TL_TARGET_INVOICE) {
            find_bare_parent(a);
        } else if (a->status == TL_OK && a->whole && a->debt[0].c.owner == a->self) {
            struct tl_json *payers = tl_payers_load(a->records, &a->debt[0].c.id);

            if (tl_json_has_str(payers, a->customer, a->customer))
                load_jobs(a, payers);
            tl_json_free(payers);
        }
    } while (tl_act_lock(a));
}

/* ---- units ---- */

void tl_act_keep(struct tl_action_session *a,
                 bool (*keeps)(struct tl_action_session *a, const struct tl_act_debt *debt))
{
    size_t kept = 0;

    for (size_t i = 0; i < a->debts; i++) {
        if (keeps(a, &a->debt[i])) {
            a->debt[kept++] = a->debt[i];
        } else {
            tl_mem_free(a->debt[i].record);
            tl_mem_free(a->debt[i].number);
        }
    }
    a->debts = kept;
}

size_t tl_act_named(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts; i++)
        if (memcmp(a->debt[i].c.id.b, a->named.b, TL_ID_BYTES) == 0)
            return i;
    return 0;
}

/* It notes a job with an address of its own in `apart`, if that job owes something. */
static bool is_billed_together(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    TL_SCOPED char *parent = tl_billed_with(a->records, &debt->c.id);

    if (parent != NULL)
        return true;
    TL_FIRST_ROW (row, a->book->db, "SELECT customer FROM name WHERE case_id = ? AND customer <> ?",
                  TL_VALUES(TL_ID_TEXT(&debt->c.id), a->customer)) {
        TL_TEXT(job, "'%s'", tl_cell_chars(tl_row_cell(row, "customer")));

        if (tl_act_owes(debt) && strstr(a->apart, job) == NULL)
            tl_shorten_more(a->apart, sizeof a->apart, "%s%s", a->apart[0] != '\0' ? ", " : "",
                            job);
        return false;
    }
    return true;
}

static void load_plan(struct tl_action_session *a)
{
    const struct tl_plan_debts plan = tl_plan_debts_of(a->book, &a->debt[0].c);

    for (size_t i = 0; i < plan.count; i++)
        if (memcmp(plan.id[i].b, a->named.b, TL_ID_BYTES) != 0)
            tl_act_load(a, "c.case_id = ?", TL_ID_TEXT(&plan.id[i]));
    tl_mem_free(plan.id);
}

static bool has_currency(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    return debt->c.currency == a->currency;
}

static void load_payer(struct tl_action_session *a)
{
    char others[80];

    TL_FORMAT(others, "n.customer = ? AND c.case_id <> '%s'", TL_ID_TEXT(&a->named));
    a->currency = a->debt[0].c.currency;
    a->owners = tl_party_set_of(a->debt[0].c.owner);
    tl_act_load(a, others, a->customer);
    tl_act_load_related(a, a->customer, &a->named);
    a->owners = 0;
    tl_act_keep(a, has_currency);
}

void tl_act_widen(struct tl_action_session *a, enum tl_unit unit)
{
    if (a->status != TL_OK || a->debts == 0)
        return;
    a->unit = unit;
    a->named = a->debt[0].c.id;
    if (unit == TL_UNIT_CUSTOMER && a->whole && tl_jobs_exist(a->records))
        tl_act_keep(a, is_billed_together);
    else if (unit == TL_UNIT_AGREEMENT && !a->whole)
        load_plan(a);
    else if (unit == TL_UNIT_RECEIPT && !a->whole && a->customer != NULL)
        load_payer(a);
    if (a->status == TL_OK)
        a->status = tl_databases_status(a->book, a->records->db, a->why);
    if (a->debts == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name",
                    "'%s' has no invoice, and its jobs have addresses of their own; name a job",
                    a->target->name);
}

void tl_act_begin_unit(struct tl_action_session *a, struct tl_workspace *ws,
                       const struct tl_target *target, enum tl_unit unit, struct tl_why *why)
{
    tl_act_open(a, ws, target, why);
    if (unit == TL_UNIT_CUSTOMER || unit == TL_UNIT_RECEIPT)
        tl_act_find_payer(a);
    else
        tl_act_find(a, TL_TARGET_EITHER);
    tl_act_widen(a, unit);
}

enum tl_status tl_act_free(struct tl_action_session *a)
{
    unlock(a);
    if (a->money && a->steps > 0 && a->status == TL_OK)
        tl_books_follow(a->ws);
    forget_debts(a);
    for (size_t i = 0; i < a->steps; i++) {
        tl_mem_free(a->step[i].bytes);
        tl_mem_free(a->step[i].reason);
    }
    tl_mem_free(a->debt);
    tl_mem_free(a->step);
    tl_json_free(a->installments);
    return a->status;
}
