/* Gives a poll's rows to reconcile as a list of open items. */
#include "private.h"

#include "base/mem.h"
#include "reconcile/plan.h"
#include "records/labels.h"

#define TEXT_MAX   200u
#define LINES_MAX  500u
#define LEVELS_MAX 8u

struct item_lister {
    struct tl_poll *p;
    struct tl_live_list live;
    struct tl_live_row *item;
    struct tl_live_row *closed;
    size_t unlisted_cap;
    size_t nobody; /* the place, from 1, of the customer of erased debts */
};

/* ---- customers ---- */

static struct tl_open_customer addresses_of(struct tl_poll *p, const struct tl_books_record *r)
{
    return (struct tl_open_customer){.street = tl_poll_text(p, r->street, LINES_MAX),
                                     .city = tl_poll_text(p, r->city, TEXT_MAX),
                                     .state = tl_poll_text(p, r->region, TEXT_MAX),
                                     .postcode = tl_poll_text(p, r->postcode, TEXT_MAX),
                                     .country = tl_poll_text(p, r->country, TEXT_MAX),
                                     .email = tl_poll_text(p, r->email, LINES_MAX),
                                     .phone = tl_poll_text(p, r->phone, TEXT_MAX),
                                     .language = tl_poll_text(p, r->language, TEXT_MAX),
                                     .contact = tl_poll_text(p, r->contact, TEXT_MAX)};
}

/* A job that is billed with its parent is reached where that is.  Its own address is a tenant's or
 * a site's. */
static struct tl_books_record billed_for(struct tl_poll *p, struct tl_books_record r)
{
    for (unsigned i = 0; i < LEVELS_MAX && r.billed_with[0] != '\0'; i++) {
        const size_t parent = tl_poll_survivor(p, r.billed_with);

        if (parent == TL_POLL_NONE)
            break;
        r = p->parties.rows.at[parent].record;
    }
    return r;
}

static struct tl_open_customer customer_of(struct tl_poll *p, size_t party)
{
    const char *key = tl_poll_key(p, party, NULL);
    const struct tl_books_record own =
        key[0] != '\0' ? p->parties.rows.at[party].record : tl_books_record_read(NULL);
    const struct tl_books_record billed = billed_for(p, own);
    struct tl_open_customer customer = addresses_of(p, &billed);

    customer.name = key[0] != '\0' ? tl_poll_name(p, party) : "";
    customer.number = strcmp(key, customer.name) != 0 ? key : "";
    customer.group = tl_poll_text(p, own.group, TEXT_MAX);
    customer.whole = key[0] != '\0' && billed.state == TL_BOOKS_POSTED;
    return customer;
}

static const struct tl_open_customer *billed_of(struct tl_poll *p,
                                                const struct tl_books_record *invoice)
{
    const struct tl_open_customer billed = addresses_of(p, invoice);

    return tl_billed_parts(&billed) != 0
               ? memcpy(tl_texts_room(&p->texts, sizeof billed), &billed, sizeof billed)
               : NULL;
}

static size_t customer_add(struct item_lister *l, const struct tl_mirror_row *row)
{
    struct tl_poll *p = l->p;
    struct tl_open_list *list = &l->live.list;
    const size_t party = tl_poll_survivor(p, row->record.customer_id);
    const bool known = tl_poll_key(p, party, NULL)[0] != '\0';
    size_t place = known ? p->parties.extra[party].place : l->nobody;

    if (place == 0) {
        list->customers[list->customer_count] = customer_of(p, party);
        place = ++list->customer_count;
        *(known ? &p->parties.extra[party].place : &l->nobody) = place;
    }
    return place - 1u;
}

static void unlisted_add(struct item_lister *l)
{
    struct tl_poll *p = l->p;
    struct tl_open_list *list = &l->live.list;

    for (size_t i = 0; i < p->parties.rows.count; i++) {
        const struct tl_mirror_row *row = &p->parties.rows.at[i];

        if (!row->dirty || row->erased || row->record.state != TL_BOOKS_POSTED ||
            p->parties.extra[i].place != 0 || tl_poll_survivor(p, row->record.id) != i)
            continue;
        TL_APPEND(list->unlisted, list->unlisted_count, l->unlisted_cap, customer_of(p, i));
    }
}

/* ---- rows ---- */

/* In the form that a file's row has.  Customers see a charge's, so it is never made up. */
static const char *key_of(struct tl_poll *p, const struct tl_mirror_row *row, const char *number)
{
    char hex[TL_POLL_HEX];

    if (row->record.kind == TL_BOOKS_INVOICE && number[0] != '\0')
        return number;
    (void)tl_cell_case(hex, &row->case_id);
    if (row->record.kind == TL_BOOKS_INVOICE)
        return tl_texts_print(&p->texts, "%s of %s",
                              tl_written_is_return(p->connection, &row->record) ? "Returned payment"
                                                                                : "Charge",
                              TL_DATE(row->record.dated_on));
    return tl_texts_print(&p->texts, "%s-%s-%.8s", tl_books_kind_word(row->record.kind),
                          number[0] != '\0' ? number : TL_DATE(row->record.dated_on), hex);
}

static bool keeps_customer(struct tl_poll *p, const struct tl_mirror_row *row)
{
    return tl_poll_survivor(p, tl_json_get_str(row->notes, "customer")) ==
           tl_poll_survivor(p, row->record.customer_id);
}

static void item_add(struct item_lister *l, const struct tl_mirror_row *row, int64_t open_minor)
{
    static const enum tl_open_kind kinds[] = {[TL_BOOKS_INVOICE] = TL_OPEN_INVOICE,
                                              [TL_BOOKS_CREDIT] = TL_OPEN_CREDIT_MEMO,
                                              [TL_BOOKS_PAYMENT] = TL_OPEN_PAYMENT};
    struct tl_poll *p = l->p;
    const struct tl_books_record *record = &row->record;
    const bool invoice = record->kind == TL_BOOKS_INVOICE;
    const char *number = tl_poll_text(p, record->number, TEXT_MAX);
    const size_t at = l->live.list.item_count++;

    l->live.list.items[at] = (struct tl_open_item){
        .kind = kinds[record->kind],
        .number = number,
        .key = key_of(p, row, number),
        .customer = customer_add(l, row),
        .issued_on = record->dated_on,
        .due_on = invoice ? record->due_on : TL_DATE_NONE,
        .open_minor = open_minor,
        .original_minor = invoice ? record->total_minor : -record->total_minor,
        .currency = record->currency,
        .line = at + 1u,
        .billed = invoice ? billed_of(p, record) : NULL,
        .po_number = invoice ? tl_poll_text(p, record->po_number, TL_PO_NUMBER_MAX) : "",
        .description = invoice ? tl_poll_text(p, record->description, TL_DESCRIPTION_MAX) : ""};
    l->item[at].case_id = row->case_id;
    l->item[at].same_customer = keeps_customer(p, row);
}

/* A draft may be posted again, which a void would rule out. */
static void closed_add(struct item_lister *l, const struct tl_mirror_row *row)
{
    static const enum tl_open_skip reasons[TL_BOOKS_STATES] = {
        [TL_BOOKS_POSTED] = TL_SKIP_PAID,
        [TL_BOOKS_NOT_YET_DUE] = TL_SKIP_ZERO,
        [TL_BOOKS_VOID] = TL_SKIP_VOID,
        [TL_BOOKS_WRITTEN_OFF] = TL_SKIP_WRITTEN_OFF,
        [TL_BOOKS_DELETED] = TL_SKIP_VOID};
    const struct tl_books_record *record = &row->record;
    const size_t at = l->live.list.closed_count++;

    l->live.list.closed[at] = (struct tl_open_closed){
        .number = "",
        .reason = record->kind == TL_BOOKS_INVOICE ? reasons[record->state] : TL_SKIP_ZERO,
        .written_off_minor = record->state == TL_BOOKS_WRITTEN_OFF ? record->open_minor : 0};
    l->closed[at] = (struct tl_live_row){row->case_id, true};
}

/* A paid invoice is still an item if its case has to open, or to move with its payments. */
static bool is_item_though_paid(struct tl_poll *p, size_t place)
{
    const struct tl_mirror_row *row = &p->items.rows.at[place];

    if (row->record.kind == TL_BOOKS_INVOICE && row->record.state == TL_BOOKS_POSTED &&
        !row->erased && !keeps_customer(p, row))
        return true;
    return p->items.extra[place].paid && !tl_poll_has_case(p, row);
}

static void rows_add(struct item_lister *l)
{
    struct tl_poll *p = l->p;

    for (size_t i = 0; i < p->items.rows.count; i++) {
        const struct tl_mirror_row *row = &p->items.rows.at[i];
        struct tl_books_record record = row->record;
        int64_t open_minor;

        if (!row->bound)
            continue;
        /* An invoice that cannot be read is as it was last, but for the money on it. */
        if (tl_poll_is_unreadable(p, &record)) {
            if (record.kind != TL_BOOKS_INVOICE || record.state != TL_BOOKS_POSTED)
                continue;
            record.open_minor += tl_poll_rest_of(p, &record) - tl_json_get_int(row->notes, "rest");
        }
        open_minor = tl_written_open(p->connection, &row->case_id, &record);
        if (open_minor != 0 || is_item_though_paid(p, i))
            item_add(l, row, open_minor);
        else
            closed_add(l, row);
    }
}

/* ---- what the books have ---- */

static bool lacks_payment(void *host, const struct tl_case *c, int32_t since_on)
{
    const struct tl_poll *p = host;
    bool found = false;

    TL_SIGHTINGS_WHERE (sighting, p->mirror.records->db,
                        "case_id = ? AND route || '' = 'books' AND kind = 'reversal' AND linked = 1"
                        " AND day + 0 > ?",
                        TL_VALUES(TL_ID_TEXT(&c->id), since_on))
        found = found ||
                tl_db_number(p->book->db,
                             "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM payment"
                             " WHERE case_id = ? AND payment = ?",
                             TL_VALUES(TL_ID_TEXT(&sighting->case_id), sighting->payment), 0) > 0;
    return found;
}

/* ---- the whole ---- */

static enum tl_status plan_apply(struct tl_poll *p, struct tl_reconcile *plan, struct tl_why *why)
{
    const struct tl_reconcile_counts counts = tl_reconcile_counts(plan);
    enum tl_status status;

    for (size_t i = 0; i < plan->stops; i++)
        if ((counts.stops & plan->stop[i].check) != 0)
            return tl_why_field(why, TL_ERR_REFUSED, plan->stop[i].field,
                                "the books lack invoices of earlier files, so no balance was "
                                "recorded: %s",
                                plan->stop[i].text);
    tl_db_begin(p->mirror.records->db);
    tl_poll_scope_keep(p); /* the keys, before any label has one */
    status = tl_records_commit(p->mirror.records->db, why);
    if (status == TL_OK)
        status = tl_reconcile_apply(plan, why);
    p->count.entries += (int64_t)plan->entries;
    p->count.blocked = (int64_t)counts.blocked;
    p->partly = p->partly || status == TL_ERR_PARTIAL;
    return status == TL_ERR_PARTIAL ? TL_OK : status;
}

static enum tl_status list_record(struct item_lister *l, struct tl_why *why)
{
    struct tl_poll *p = l->p;
    const struct tl_poll_request *asked = p->request;
    const char *source = tl_json_get_str(p->reading, "source");
    const struct tl_reconcile_request request = {
        .file = p->connection->session.connector->title,
        .source = source[0] != '\0' ? source : NULL,
        .as_of = {.given = true, .days = p->today},
        .policy = asked->policy,
        .debt_class = asked->debt_class,
        .jurisdiction = asked->jurisdiction,
        .lag_days = asked->lag_days,
        .allow = TL_RECONCILE_OLDER | (asked->allow_closing ? TL_RECONCILE_CLOSING : 0u) |
                 (asked->allow_protected ? TL_RECONCILE_PROTECTED : 0u)};
    const struct tl_books_record company = tl_books_record_of(TL_BOOKS_CUSTOMER, "");
    struct tl_reconcile *plan = NULL;
    enum tl_status status;

    tl_poll_digest(p, &company, "books run", &l->live.hash);
    status = tl_reconcile_plan_live(p->connection->ws, &request, &l->live, &plan, why);
    if (status == TL_OK)
        status = plan_apply(p, plan, why);
    tl_reconcile_free(plan);
    return status;
}

enum tl_status tl_poll_items_record(struct tl_poll *p, struct tl_why *why)
{
    const size_t room = p->items.rows.count + 1u;
    struct tl_json *unreadable = tl_poll_unreadable_cases(p);
    struct item_lister l = {.p = p,
                            .item = tl_mem_new(room, sizeof *l.item),
                            .closed = tl_mem_new(room, sizeof *l.closed)};
    enum tl_status status;

    l.live = (struct tl_live_list){
        .list = {.as_of = p->today,
                 .items = tl_mem_new(room, sizeof(struct tl_open_item)),
                 .closed = tl_mem_new(room, sizeof(struct tl_open_closed)),
                 .customers = tl_mem_new(room, sizeof(struct tl_open_customer)),
                 .layout = "",
                 .unused = "",
                 .unused_of_customers = ""},
        .item = l.item,
        .closed = l.closed,
        .unreadable = unreadable,
        .connection = p->mirror.name,
        .partial = !p->whole,
        .lacks_payment = lacks_payment,
        .host = p};
    for (size_t i = 0; i < p->parties.rows.count; i++)
        p->parties.extra[i].place = 0;
    rows_add(&l);
    unlisted_add(&l);
    status = tl_db_status(p->mirror.records->db, why);
    if (status == TL_OK)
        status = list_record(&l, why);
    tl_mem_free(l.live.list.items);
    tl_mem_free(l.live.list.closed);
    tl_mem_free(l.live.list.customers);
    tl_mem_free(l.live.list.unlisted);
    tl_json_free(unreadable);
    tl_mem_free(l.item);
    tl_mem_free(l.closed);
    return status;
}
