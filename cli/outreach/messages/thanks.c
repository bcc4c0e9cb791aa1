/* Finds the payments that deserve thanks, and keeps a draft for each payer. */
#include "thanks.h"

#include "base/mem.h"
#include "base/today.h"
#include "pipeline/contacts.h"
#include "records/customers.h"
#include "tables/stored_numbers.h"
#include "workspace/inside.h"
#include "workspace/position.h"

#include "tl/basics.h"
#include "tl/stored_values.h"

/* In the sender's table: 1 + the first leaf that was not looked at; 0: thanks are off. */
#define NEXT_LEAF "thanks_from"
/* Later thanks would only puzzle. */
#define FRESH_DAYS 14
#define PAUSE_S    3600
/* The portal gives a receipt for these. */
#define WITHOUT_RECEIPT " coalesce(y.payment, '') NOT LIKE '" TL_CARD_PREFIX "%'"

bool tl_draft_is_thanks(const struct tl_stored_draft *draft)
{
    return tl_json_has_str(draft->body, "standard", TL_STEP_THANKS);
}

bool tl_thanks_are_on(struct tl_records *records)
{
    return tl_sender_number(records, NEXT_LEAF) != 0;
}

static struct tl_stored_drafts own_drafts(struct tl_records *records)
{
    return tl_drafts_read(
        records, TL_DRAFT_SELECT "d.kind = " SQL_DRAFT_OWN " AND" TL_DRAFT_PENDING, NULL, 0);
}

void tl_thanks_switch(struct tl_records *records, const struct tl_casebook *book, bool on)
{
    struct tl_stored_drafts all;

    if (on == tl_thanks_are_on(records))
        return;
    tl_sender_set(records, NEXT_LEAF, on ? (int64_t)book->next + 1 : 0, "");
    all = own_drafts(records);
    for (size_t i = 0; i < all.count; i++)
        if (tl_draft_is_thanks(&all.item[i]))
            (void)tl_drafts_drop(records, &all.item[i]);
    tl_drafts_free(&all);
}

/* ---- new payments ---- */

struct thanks_collector {
    struct tl_pass *p;
    struct tl_json *payers;  /* by payer, the new rows: [{case, day, new}] */
    struct tl_json *waiting; /* by payer, the place of its draft in `drafts` */
    struct tl_stored_drafts drafts;
};

/* A job's payment is its parent's.  Currencies are never added together. */
static struct tl_alias payer_of(struct tl_records *records, const struct tl_id *id,
                                int64_t currency)
{
    const struct tl_customer_id own = tl_customer_id_of_case(records, id);
    const struct tl_customer_care care = tl_customer_care(records, &own);
    TL_TEXT(key, "%s %lld", care.parent.text[0] != '\0' ? care.parent.text : own.text,
            (long long)currency);

    return own.text[0] != '\0' ? tl_alias_of(records, "payer", key) : (struct tl_alias){""};
}

/* case_id, paid_day, currency, whether it is news */
static void take_payment(struct thanks_collector *c, const struct tl_db_row *row)
{
    struct tl_json *parts;
    struct tl_json *part;
    struct tl_alias payer = {""};
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        payer = payer_of(c->p->records, &id, tl_row_int(row, "currency"));
    if (payer.text[0] == '\0')
        return;
    part = TL_OBJECT(TL_BYTES("case", tl_row_bytes(row, "case_id")),
                     TL_INT("day", tl_row_int(row, "paid_day")),
                     TL_BOOL("news", tl_row_int(row, "news") != 0));
    parts = tl_json_keep(tl_json_get(c->payers, payer.text));
    if (parts == NULL)
        parts = tl_json_array();
    tl_json_add(parts, part);
    tl_json_set(c->payers, payer.text, parts);
}

/* A payment is no news if it is older than the debt's first record, as in an import of history.
 * Nor is it if the customer had one on that day already: then it was moved or entered again. */
static void find_payments(struct thanks_collector *c, struct tl_casebook *book, int64_t from)
{
    TL_EACH_ROW (
        row, book->db,
        "SELECT y.case_id, y.paid_day, c.currency, CASE WHEN y.paid_on >= (SELECT"
        " substr(min(l.recorded), 1, 10) FROM leaf l WHERE l.case_id = y.case_id) AND NOT"
        " EXISTS (SELECT 1 FROM payment e WHERE e.case_id IN (SELECT y.case_id UNION SELECT"
        " o.case_id FROM name n JOIN name o ON o.customer = n.customer WHERE n.case_id ="
        " y.case_id) AND e.paid_day = y.paid_day AND e.amount_minor > 0 AND e.leaf < ?) THEN"
        " 1 ELSE 0 END AS news FROM payment y CROSS JOIN case_now c CROSS JOIN progress p"
        " WHERE y.leaf >= ? AND y.leaf < ? AND y.paid_day >= ? AND y.amount_minor > 0 AND"
        " c.case_id = y.case_id AND c.party <> 0 AND c.holder = p.member AND" WITHOUT_RECEIPT
        " ORDER BY y.leaf",
        TL_VALUES(from, from, (int64_t)book->next, tl_today() - FRESH_DAYS))
        take_payment(c, row);
}

static uint32_t bit_of(const struct tl_json *part)
{
    const int64_t age = tl_today() - tl_json_get_int(part, "day");

    return age > FRESH_DAYS ? 0 : age < 0 ? 1u : 2u << age;
}

/* A day is thanked for as a whole, so that the amount is the one that the customer paid.
 * Gives the caller what the draft has and what joins it; NULL if nothing does. */
static struct tl_json *joined(const struct tl_json *had, const struct tl_json *parts)
{
    struct tl_json *all = tl_json_array();
    uint32_t days = 0;

    TL_EACH_ITEM (item, had) {
        days |= bit_of(item);
        tl_json_add(all, tl_json_keep(item));
    }
    TL_EACH_ITEM (part, parts)
        days |= tl_json_get_bool(part, "news") ? bit_of(part) : 0;
    TL_EACH_ITEM (each, parts)
        if ((days & bit_of(each)) != 0)
            tl_json_add(all, tl_json_keep(each));
    if (tl_json_count(all) > tl_json_count(had))
        return all;
    tl_json_free(all);
    return NULL;
}

static struct tl_id case_of(const struct tl_json *part)
{
    struct tl_id id = {{0}};

    return tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(part, "case")) ? id : (struct tl_id){{0}};
}

static void keep_draft(struct tl_pass *p, struct tl_stored_draft *draft)
{
    const struct tl_json *paid = tl_json_get(draft->body, "paid");

    tl_json_set_bool(draft->body, "approved", false);
    if (!tl_drafts_keep(p->records, draft, &p->ws->key.pub))
        return;
    TL_EACH_ITEM (item, paid) {
        const struct tl_id id = case_of(item);

        tl_drafts_add_case(p->records, draft->id, &id);
    }
    tl_own_message_waits(p, draft,
                         tl_delay_for(TL_DELAY_THANKS_PAUSED, tl_now_s() + PAUSE_S, false));
    tl_sender_set(p->records, TL_SENDER_CHANGES,
                  tl_sender_number(p->records, TL_SENDER_CHANGES) + 1, "");
}

static void make_drafts(struct thanks_collector *c)
{
    c->drafts = own_drafts(c->p->records);
    c->waiting = tl_json_object();
    for (size_t i = 0; i < c->drafts.count; i++)
        if (tl_draft_is_thanks(&c->drafts.item[i]))
            tl_json_set_int(c->waiting, tl_json_get_str(c->drafts.item[i].body, "payer"),
                            (int64_t)i);
    TL_EACH_MEMBER (member, c->payers) {
        const int64_t place = tl_json_get_int_or(c->waiting, member.key, -1);
        struct tl_stored_draft fresh = {.kind = TL_DRAFT_OWN, .body = tl_json_object()};
        struct tl_stored_draft *draft = place >= 0 ? &c->drafts.item[place] : &fresh;
        struct tl_json *paid = joined(tl_json_get(draft->body, "paid"), member.value);
        uint8_t random[(TL_DRAFT_ID_TEXT - 2u) / 2u];

        tl_json_set(draft->body, "paid", paid);
        if (paid != NULL && draft == &fresh) {
            tl_random(random, sizeof random);
            fresh.id[0] = 't';
            tl_hex(fresh.id + 1, tl_bytes(random, sizeof random));
            fresh.case_id = case_of(tl_json_at(paid, 0));
            tl_json_set_str(fresh.body, "standard", TL_STEP_THANKS);
            tl_json_set_str(fresh.body, "payer", member.key);
        }
        if (paid != NULL)
            keep_draft(c->p, draft);
        tl_json_free(fresh.body);
    }
    tl_json_free(c->waiting);
    tl_drafts_free(&c->drafts);
}

enum tl_status tl_thanks_collect(struct tl_pass *p, struct tl_why *why)
{
    const int64_t stored = tl_sender_number(p->records, NEXT_LEAF);
    struct thanks_collector c = {.p = p};
    struct tl_casebook *book;
    enum tl_status status;

    if (stored == 0)
        return tl_db_status(p->records->db, why);
    status = tl_workspace_book(p->ws, &book, why);
    if (status != TL_OK || stored == (int64_t)book->next + 1)
        return status;
    c.payers = tl_json_object();
    find_payments(&c, book, stored - 1);
    status = tl_db_status(book->db, why);
    if (status == TL_OK) {
        tl_db_begin(p->records->db);
        if (tl_sender_number(p->records, NEXT_LEAF) == stored) { /* staff may have switched */
            make_drafts(&c);
            tl_sender_set(p->records, NEXT_LEAF, (int64_t)book->next + 1, "");
        }
        status = tl_records_commit(p->records->db, why);
    }
    tl_json_free(c.payers);
    return status;
}

/* ---- steps that follow them ---- */

/* Thanks that wait for anything else, such as approval, keep nothing back. */
void tl_thanks_note_coming(struct tl_pass *p)
{
    struct tl_stored_drafts all =
        tl_drafts_read(p->records, TL_DRAFT_SELECT "d.code = ? AND" TL_DRAFT_PENDING,
                       TL_VALUES(tl_reasons[TL_DELAY_THANKS_PAUSED].code));

    for (size_t i = 0; i < all.count; i++) {
        if (p->thanking == NULL)
            p->thanking = tl_json_object();
        tl_json_set_int(p->thanking, tl_json_get_str(all.item[i].body, "payer"), 1);
    }
    tl_drafts_free(&all);
}

struct tl_delay tl_thanks_wait(const struct tl_pass *p, const struct tl_due *due)
{
    struct tl_alias payer;

    if (p->thanking == NULL)
        return (struct tl_delay){.reason = NULL};
    payer = payer_of(p->records, &due->case_id, due->currency);
    if (tl_json_get(p->thanking, payer.text) == NULL)
        return (struct tl_delay){.reason = NULL};
    return (struct tl_delay){.reason = "the thanks for the customer's payment go first",
                             .retry_s = tl_now_s() + PAUSE_S / 4};
}

/* ---- the email ---- */

static void add_part(struct tl_thanked *all, struct tl_json *places, const struct tl_json *part,
                     int64_t minor)
{
    const int32_t day = (int32_t)tl_json_get_int(part, "day");
    const char *hex = tl_json_get_str(part, "case");
    const size_t place = (size_t)tl_json_get_int_or(places, hex, (int64_t)all->count);

    all->paid_on = all->count == 0 || all->paid_on == day ? day : TL_DATE_NONE;
    if (place >= all->count) {
        TL_APPEND(all->part, all->count, all->cap,
                  (struct tl_thanked_part){.case_id = case_of(part)});
        tl_json_set_int(places, hex, (int64_t)place);
    }
    all->part[place].paid_minor += minor;
}

/* The contract takes any email as the reminder that is due, and a paid debt has none. */
static void put_paid_first(struct tl_thanked *all, struct tl_casebook *book)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct tl_thanked_part part = all->part[i];

        if (tl_db_number(book->db, "SELECT owed_minor FROM case_now WHERE case_id = ?",
                         TL_VALUES(TL_ID_TEXT(&part.case_id)), 0) > 0)
            continue;
        all->part[i] = all->part[0];
        all->part[0] = part;
        return;
    }
}

struct tl_thanked tl_thanks_read(struct tl_outgoing *o, const struct tl_stored_draft *draft)
{
    const struct tl_json *paid = tl_json_get(draft->body, "paid");
    struct tl_thanked all = {.paid_on = TL_DATE_NONE};
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (part, paid) {
        const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(part, "case")),
                                        tl_cell_int(tl_json_get_int(part, "day"))};
        char key[TL_ID_TEXT_BYTES + 24u];
        int64_t minor;

        TL_FORMAT(key, "%.32s %lld", tl_json_get_str(part, "case"), (long long)cells[1].number);
        if (bit_of(part) == 0 || tl_json_get(seen, key) != NULL)
            continue;
        tl_json_set_bool(seen, key, true);
        minor = tl_db_number(o->book->db,
                             "SELECT CAST(coalesce(sum(y.amount_minor), 0) AS BIGINT) FROM payment"
                             " y WHERE y.case_id = ? AND y.paid_day = ? AND" WITHOUT_RECEIPT,
                             cells, 2, 0);
        if (minor > 0)
            add_part(&all, seen, part, minor);
    }
    tl_json_free(seen);
    put_paid_first(&all, o->book);
    return all;
}

/* The ledger gets the email on one debt, which is too few where the law counts contacts. */
static bool suits(const struct tl_due *due, size_t debts)
{
    return !due->barred && !(due->collector && due->consumer) &&
           (due->cap.contacts == 0 || debts == 1);
}

static void tell(struct tl_outgoing_row *row, const struct tl_due *due, const char *po_number)
{
    struct tl_told_debt *told;

    told = TL_APPENDED(row->told, row->tolds, row->tolds_cap);
    *told = (struct tl_told_debt){.due = *due, .fields = tl_json_object()};
    told->due.number = tl_mem_copy(due->number, strlen(due->number));
    told->due.customer = NULL;
    tl_json_set_str(told->fields, "po_number", po_number);
}

/* One customer number can stand for several people. */
static enum tl_status tell_other(struct tl_outgoing *o, struct tl_outgoing_row *row,
                                 const struct tl_due *due, bool *may, struct tl_why *why)
{
    const struct tl_work_person *first = &tl_outgoing_to(o, 0)->person;
    struct tl_permission permission = {.allowed = false};
    struct tl_work_person person;
    enum tl_status status = tl_outgoing_permission(o, due, &permission, why);

    if (status == TL_OK)
        status = tl_outgoing_person(o, due, &person, why);
    if (status == TL_OK)
        status = tl_outgoing_choose_contact(o, due, &person, why);
    *may = status == TL_OK && permission.allowed && tl_outgoing_may_share(o, 0, due, &person) &&
           tl_hash_eq(&person.family, &first->family) &&
           !tl_identities_differ(&person.identity, &first->identity) &&
           !tl_outgoing_guards(o, 0, due);
    if (*may)
        tell(row, due, person.po_number);
    tl_wipe(&person, sizeof person);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* The customer may have paid just what a reminder asked for, which was net of credit. */
static void take_position(struct tl_told_debt *told, const struct tl_outgoing *o)
{
    struct tl_positions positions = {.records = o->records, .book = o->book};
    const struct tl_position position = tl_position_of(&positions, &told->due.case_id);

    told->thanked = true;
    told->covered_minor = tl_within(position.covered_minor, told->due.sums.owed_minor);
    told->only_fees = told->due.late_fee && position.only_fees;
    told->due.sums.owed_minor -= told->covered_minor;
    tl_positions_free(&positions);
}

enum tl_status tl_thanks_fill(struct tl_outgoing *o, struct tl_outgoing_row *row,
                              const struct tl_thanked *paid, bool *may, struct tl_why *why)
{
    struct tl_due_list others = {.outlook = o->due.outlook};
    enum tl_status status = TL_OK;
    int64_t total = 0;

    *may = suits(&row->told[0].due, paid->count);
    for (size_t i = 1; i < paid->count && *may && status == TL_OK; i++) {
        struct tl_due *due = tl_due_add_case(&others, o->book, &paid->part[i].case_id);

        *may = due != NULL && suits(due, paid->count);
        if (!*may)
            break;
        due->kind = row->told[0].due.kind;
        due->marks = row->told[0].due.marks;
        status = tell_other(o, row, due, may, why);
    }
    tl_due_free(&others);
    for (size_t i = 0; i < row->tolds; i++) {
        row->told[i].due.asked_minor = paid->part[i].paid_minor;
        take_position(&row->told[i], o);
        total += paid->part[i].paid_minor;
    }
    tl_json_set_int(row->json, "together_minor", total);
    if (paid->paid_on != TL_DATE_NONE)
        tl_json_set_str(row->json, "paid_on", TL_DATE(paid->paid_on));
    return status;
}
