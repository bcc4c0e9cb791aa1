/* Loads the cases that the member's records know, and leads each row of the list to one. */
#include "plan.h"

#include "base/mem.h"
#include "base/words.h"
#include "records/labels.h"
#include "records/links.h"
#include "records/schedules.h"

static char *text_new(struct tl_bytes text)
{
    uint8_t memory[TL_VAULT_VALUE_MAX];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    const struct tl_bytes clean = tl_word_clean(&buf, text);
    const struct tl_bytes kept = buf.full ? text : clean;

    return tl_mem_copy(kept.len > 0 ? (const char *)kept.ptr : "", kept.len);
}

static struct tl_list_debt *debt_add(struct tl_reconcile *r, const struct tl_label *label)
{
    struct tl_list_debt *debt;

    debt = TL_APPENDED(r->debt, r->debts, r->debt_cap);
    *debt = (struct tl_list_debt){.id = label->case_id,
                                  .number = text_new(label->number),
                                  .customer = text_new(label->customer),
                                  .erased = label->erased,
                                  .copy = {-1, TL_COPY_UNREAD, false},
                                  .single_on = TL_DATE_NONE};
    if (!tl_bytes_eq(label->source, tl_bytes_str(r->run.source)))
        debt->source = text_new(label->source);
    return debt;
}

TL_ORDER(by_id, struct tl_list_debt, TL_ASC(id));

static void debts_sort(struct tl_reconcile *r)
{
    TL_SORT(r->debt, r->debts, by_id);
}

/* Among the first `count`, which are in order. */
static struct tl_list_debt *debt_find(const struct tl_reconcile *r, size_t count,
                                      const struct tl_id *id)
{
    const struct tl_list_debt key = {.id = *id};

    return TL_FIND(r->debt, count, by_id, &key);
}

const struct tl_list_debt *tl_list_debt_find(const struct tl_reconcile *r, const struct tl_id *id)
{
    return debt_find(r, r->debts, id);
}

static struct tl_list_debt *debt_of(const struct tl_reconcile *r, const struct tl_cell *cell)
{
    struct tl_id id;

    return tl_cell_to_case(&id, cell) ? debt_find(r, r->debts, &id) : NULL;
}

void tl_list_debts_free(struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->debts; i++) {
        tl_mem_free(r->debt[i].number);
        tl_mem_free(r->debt[i].customer);
        tl_mem_free(r->debt[i].source);
        tl_mem_free(r->debt[i].fault);
    }
    tl_mem_free(r->debt);
}

/* ---- loading ---- */

struct walk {
    struct tl_reconcile *r;
    tl_list_case_visit *visit;
    struct tl_case c;
};

static bool take_case(void *host, const struct tl_db_row *row)
{
    struct walk *walk = host;
    struct tl_list_debt *debt = debt_of(walk->r, &row->cell[0]);

    if (debt == NULL)
        return true;
    if (tl_case_decode(&walk->c, row->cell[1].bytes) != TL_OK) {
        tl_db_fail(walk->r->book->db, TL_ERR_CORRUPT, "a case's record does not decode");
        return false;
    }
    walk->visit(walk->r, debt, &walk->c);
    return true;
}

/* `sql` selects rows that begin with a case id, and ends with its WHERE clause. */
static void rows_each(struct tl_reconcile *r, struct tl_db *db, const char *sql,
                      const struct tl_db_visitor *visitor)
{
    if (!tl_list_is_partial(r)) {
        TL_EACH_ROW (row, db, sql, NULL, 0)
            if (!visitor->visit(visitor->host, row))
                break;
        return;
    }
    TL_TEXT(of_one, "%s AND case_id = ?", sql);
    for (size_t i = 0; i < r->debts; i++)
        TL_FEW_ROWS (row, db, of_one, TL_VALUES(TL_ID_TEXT(&r->debt[i].id)))
            (void)visitor->visit(visitor->host, row);
}

enum tl_status tl_list_cases_each(struct tl_reconcile *r, tl_list_case_visit *visit,
                                  struct tl_why *why)
{
    struct walk walk = {.r = r, .visit = visit};

    rows_each(r, r->book->db, "SELECT case_id, record FROM case_now WHERE party <> 0",
              &(struct tl_db_visitor){take_case, &walk});
    return tl_casebook_status(r->book, why);
}

static void take_facts(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    debt->exists = !c->undone && c->owner == r->self;
    debt->open = debt->exists && tl_listing_follows(c) && tl_case_net(c) != 0;
    debt->has_terms = c->debt_class == r->debt_class &&
                      tl_bytes_eq(tl_policy_family(c->policy_name),
                                  tl_policy_family(tl_bytes_str(r->terms.policy)));
    debt->is_credit = c->principal_charged_minor == 0 && c->due_on == TL_DATE_NONE;
    debt->bought = memcmp(c->debt_id.b, c->id.b, TL_ID_BYTES) != 0;
    debt->bought_minor = tl_case_net(c);
    debt->currency = c->currency;
    debt->opened_leaf = c->opened_leaf;
    debt->consumer = c->debt_class == TL_DEBT_CONSUMER;
    debt->days = tl_list_days_of(c);
    if (debt->bought) /* its case opened with the sale, and not with the invoice */
        debt->days.issued_on = TL_DATE_NONE;
    debt->due_on = c->list_begun ? c->list_due_on : c->due_on;
    if (c->jurisdiction.len > 0)
        (void)memcpy(debt->jurisdiction, c->jurisdiction.ptr, c->jurisdiction.len);
}

static void take_label(void *host, const struct tl_label *label)
{
    if (!label->learned)
        (void)debt_add(host, label);
}

static bool take_listed(void *host, const struct tl_db_row *row)
{
    struct tl_list_debt *debt = debt_of(host, &row->cell[0]);

    if (debt != NULL) {
        debt->listed = true;
        debt->stored = (struct tl_stored_person){row->cell[1].number, row->cell[2].number,
                                                 row->cell[3].number};
    }
    return true;
}

static bool take_single(void *host, const struct tl_db_row *row)
{
    struct tl_list_debt *debt = debt_of(host, &row->cell[0]);

    if (debt != NULL) {
        debt->single_on = (int32_t)row->cell[1].number;
        debt->first =
            (struct tl_stored_person){.name = row->cell[2].number, .address = row->cell[3].number};
    }
    return true;
}

static bool take_copy(void *host, const struct tl_db_row *row)
{
    struct tl_list_debt *debt = debt_of(host, &row->cell[0]);

    if (debt != NULL) {
        debt->copy.state = (enum tl_copy_state)row->cell[1].number;
        debt->copy.revision = row->cell[2].number;
        debt->copy.behind = row->cell[3].number != 0;
    }
    return true;
}

void tl_list_copies_load(struct tl_reconcile *r)
{
    rows_each(r, r->records->db,
              "SELECT case_id, state, revision, behind FROM customer_debt WHERE 1 = 1",
              &(struct tl_db_visitor){take_copy, r});
}

/* Only the reporting database can find a customer's cases, and it files them under their link. */
static void single_labels_load(struct tl_reconcile *r)
{
    const char *customer = tl_list_customer_key(&r->list.customers[0]);
    char *linked = tl_link_of(r->records, tl_bytes_str(customer), NULL);
    size_t sorted;

    TL_LABELS_NUMBERED (label, r->records, tl_bytes_str(r->list.items[0].key))
        take_label(r, label);
    debts_sort(r);
    sorted = r->debts;
    TL_EACH_ROW (row, r->book->db, "SELECT case_id FROM name WHERE customer = ?",
                 TL_VALUES(linked != NULL ? linked : customer)) {
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")) && debt_find(r, sorted, &id) == NULL)
            TL_LABEL_OF (label, r->records, &id)
                take_label(r, label);
    }
    tl_mem_free(linked);
}

static void live_labels_load(struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->list.item_count; i++)
        TL_LABEL_OF (label, r->records, &r->live->item[i].case_id)
            take_label(r, label);
    for (size_t i = 0; i < r->list.closed_count; i++)
        TL_LABEL_OF (label, r->records, &r->live->closed[i].case_id)
            take_label(r, label);
}

static enum tl_status load(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status;

    if (r->single)
        single_labels_load(r);
    else if (tl_list_is_partial(r))
        live_labels_load(r);
    else
        TL_LABELS_AFTER (label, r->records, 0)
            take_label(r, label);
    debts_sort(r);
    rows_each(r, r->records->db,
              "SELECT case_id, name_hash, address_hash, address_run FROM list_case WHERE 1 = 1",
              &(struct tl_db_visitor){take_listed, r});
    rows_each(r, r->records->db,
              "SELECT case_id, day, name_hash, address_hash FROM list_single WHERE 1 = 1",
              &(struct tl_db_visitor){take_single, r});
    status = tl_db_status(r->records->db, why);
    return status == TL_OK ? tl_list_cases_each(r, take_facts, why) : status;
}

/* ---- matching ---- */

struct numbered {
    const char *number;
    size_t debt;
};

struct debt_matcher {
    struct tl_reconcile *r;
    size_t known; /* debts before the first that a row added */
    struct numbered *index;
    size_t count;
    bool any_erased;
    struct tl_list_debt *erased;
};

TL_ORDER(by_number, struct numbered, TL_ASC(number), TL_ASC(debt));

static void index_make(struct debt_matcher *m)
{
    m->index = tl_mem_new(m->known + 1u, sizeof *m->index);
    for (size_t i = 0; i < m->known; i++) {
        m->any_erased = m->any_erased || m->r->debt[i].erased;
        if (m->r->debt[i].exists)
            m->index[m->count++] = (struct numbered){m->r->debt[i].number, i};
    }
    TL_SORT(m->index, m->count, by_number);
}

/* The existing debts with one number, as places in the index. */
struct range {
    size_t from;
    size_t to;
};

static struct range range_of(const struct debt_matcher *m, const char *number)
{
    char *clean = text_new(tl_bytes_str(number));
    const size_t first =
        TL_FIRST_FROM(m->index, m->count, by_number, &(struct numbered){.number = clean});
    struct range range = {first, first};

    while (range.to < m->count && strcmp(m->index[range.to].number, clean) == 0)
        range.to++;
    tl_mem_free(clean);
    return range;
}

/* A bought debt keeps the seller's number, which the member may use for an invoice of its own.  So
 * its first row must also have its due date or its balance. */
static bool is_namesake(const struct tl_list_debt *debt, const struct tl_open_item *item)
{
    return debt->bought && !debt->listed &&
           (item == NULL || (item->open_minor != debt->bought_minor &&
                             (item->due_on == TL_DATE_NONE || item->due_on != debt->due_on)));
}

/* How well a debt fits a row with its number: by a date, then by the customer, then by being open.
 * `item` is NULL for a row that is closed. */
static int fit_of(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                  const struct tl_open_item *item)
{
    if (item == NULL)
        return debt->open;
    return 4 * (item->issued_on == debt->days.issued_on ||
                (item->due_on != TL_DATE_NONE && item->due_on == debt->due_on)) +
           2 * tl_text_same(debt->customer,
                            tl_list_customer_key(&r->list.customers[item->customer])) +
           debt->open;
}

/* Of two that fit equally well the newer one counts, unless both are open. */
static struct tl_list_debt *in_source(const struct debt_matcher *m, struct range range,
                                      const struct tl_open_item *item)
{
    struct tl_list_debt *found = NULL;
    size_t open = 0;
    int best = -1;

    for (size_t i = range.from; i < range.to; i++) {
        struct tl_list_debt *debt = &m->r->debt[m->index[i].debt];
        const int fit =
            debt->source == NULL && !is_namesake(debt, item) ? fit_of(m->r, debt, item) : -1;

        open = fit > best ? debt->open : open + (fit == best && debt->open);
        if (fit > best || (found != NULL && fit == best && debt->opened_leaf > found->opened_leaf))
            found = debt;
        best = fit > best ? fit : best;
    }
    for (size_t i = range.from; i < range.to && found != NULL && open > 1; i++) {
        struct tl_list_debt *debt = &m->r->debt[m->index[i].debt];

        debt->ambiguous = debt->source == NULL && debt->open;
    }
    return found;
}

/* An invoice that was imported without a source joins the first source that lists it. */
static struct tl_list_debt *in_other_source(const struct debt_matcher *m, struct range range,
                                            const struct tl_open_item *item)
{
    const char *customer = tl_list_customer_key(&m->r->list.customers[item->customer]);

    for (size_t i = range.from; i < range.to; i++) {
        struct tl_list_debt *debt = &m->r->debt[m->index[i].debt];
        const bool same_customer =
            tl_word_same(tl_bytes_str(debt->customer), tl_bytes_str(customer));
        const bool same_due = item->due_on == TL_DATE_NONE || item->due_on == debt->due_on;

        if (debt->currency != item->currency || is_namesake(debt, item))
            continue;
        if (debt->bought && !debt->listed)
            return debt;
        if (!same_due)
            continue;
        if (debt->source[0] == '\0' && !debt->listed &&
            (same_customer || (debt->has_terms && item->due_on != TL_DATE_NONE)))
            return debt;
        if (same_customer) {
            m->r->twins++;
            m->r->twin_source = debt->source;
            break;
        }
    }
    return NULL;
}

/* A credit memo that was entered by hand has the row's number, but not its key. */
static struct tl_list_debt *entered_by_hand(const struct debt_matcher *m,
                                            const struct tl_open_item *item)
{
    const char *customer = tl_list_customer_key(&m->r->list.customers[item->customer]);
    const struct range range = range_of(m, item->number);

    for (size_t i = range.from; i < range.to; i++) {
        struct tl_list_debt *debt = &m->r->debt[m->index[i].debt];

        if (debt->is_credit && debt->source == NULL && debt->item == NULL &&
            debt->currency == item->currency &&
            tl_word_same(tl_bytes_str(debt->customer), tl_bytes_str(customer)))
            return debt;
    }
    return NULL;
}

/* Only the records can find the number of a person who was erased. */
static struct tl_list_debt *of_erased(struct debt_matcher *m, const char *number)
{
    m->erased = NULL;
    if (m->any_erased)
        TL_LABELS_NUMBERED (label, m->r->records, tl_bytes_str(number)) {
            if (label->erased && tl_bytes_eq(label->source, tl_bytes_str(m->r->run.source)))
                m->erased = debt_find(m->r, m->known, &label->case_id);
            if (m->erased != NULL)
                break;
        }
    return m->erased;
}

/* The id follows from the row's number, date and customer, so a repeat after a crash finds the
 * case. */
static struct tl_id reused_id(const struct tl_reconcile *r, const struct tl_open_item *item)
{
    const char *day = TL_DATE(item->issued_on != TL_DATE_NONE ? item->issued_on : item->due_on);
    struct tl_hash salt;
    struct tl_hash both;
    struct tl_id id;

    tl_map_commit(&salt, tl_bytes(r->map->salt, r->map->salt_len), "reused", tl_bytes_str(day));
    tl_map_commit(&both, tl_bytes(salt.b, sizeof salt.b), "customer",
                  tl_bytes_str(tl_list_customer_key(&r->list.customers[item->customer])));
    tl_map_salted_id(&id, tl_bytes(both.b, sizeof both.b), tl_bytes_str(item->key));
    return id;
}

static enum tl_status match(struct debt_matcher *m, const struct tl_open_item *item,
                            struct tl_why *why)
{
    const struct range range = range_of(m, item->key);
    struct tl_list_debt *debt = in_source(m, range, item);
    struct tl_label label = {.source = tl_bytes_str(m->r->run.source)};

    if (debt == NULL && item->open_minor < 0 && item->number[0] != '\0')
        debt = entered_by_hand(m, item);
    if (debt == NULL)
        debt = in_other_source(m, range, item);
    if (debt == NULL)
        debt = of_erased(m, item->key);
    if (debt == NULL) {
        tl_map_case_id(&label.case_id, m->r->map, tl_bytes_str(item->key));
        debt = debt_find(m->r, m->known, &label.case_id);
    }
    if (debt != NULL && is_namesake(debt, item)) { /* a mapping finds a case by its number alone */
        label.case_id = reused_id(m->r, item);
        debt = debt_find(m->r, m->known, &label.case_id);
    }
    if (debt == NULL)
        debt = debt_add(m->r, &label);
    if (debt->item != NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "lines %zu and %zu are the same invoice",
                          debt->item->line, item->line);
    debt->item = item;
    return TL_OK;
}

static struct tl_list_debt *live_debt(const struct debt_matcher *m, const struct tl_live_row *row)
{
    struct tl_list_debt *debt = debt_find(m->r, m->known, &row->case_id);

    if (debt == NULL)
        debt = debt_add(m->r, &(struct tl_label){.case_id = row->case_id,
                                                 .source = tl_bytes_str(m->r->run.source)});
    debt->trusted = row->same_customer;
    return debt;
}

static void match_live(const struct debt_matcher *m)
{
    const struct tl_live_list *live = m->r->live;

    for (size_t i = 0; i < live->list.item_count; i++)
        live_debt(m, &live->item[i])->item = &live->list.items[i];
    for (size_t i = 0; i < live->list.closed_count; i++)
        live_debt(m, &live->closed[i])->closed = &live->list.closed[i];
    TL_EACH_ITEM (item, live->unreadable) {
        struct tl_id id;
        struct tl_list_debt *debt = tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(item))
                                        ? debt_find(m->r, m->known, &id)
                                        : NULL;

        if (debt != NULL)
            debt->unreadable = debt->item == NULL && debt->closed == NULL;
    }
}

static enum tl_status match_all(struct debt_matcher *m, struct tl_why *why)
{
    const struct tl_open_list *list = &m->r->list;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < list->item_count && status == TL_OK; i++)
        status = match(m, &list->items[i], why);
    for (size_t i = 0; i < list->closed_count; i++) {
        struct tl_list_debt *debt = list->closed[i].number[0] != '\0'
                                        ? in_source(m, range_of(m, list->closed[i].number), NULL)
                                        : NULL;

        if (debt != NULL && debt->item == NULL)
            debt->closed = &list->closed[i];
    }
    return status == TL_OK ? tl_db_status(m->r->records->db, why) : status;
}

enum tl_status tl_list_debts_find(struct tl_reconcile *r, struct tl_why *why)
{
    struct debt_matcher m = {.r = r};
    enum tl_status status = load(r, why);

    if (status != TL_OK)
        return status;
    m.known = r->debts;
    index_make(&m);
    if (r->live != NULL)
        match_live(&m);
    else
        status = match_all(&m, why);
    tl_mem_free(m.index);
    debts_sort(r);
    for (size_t i = 1; i < r->debts && r->live == NULL && status == TL_OK; i++)
        if (by_id(&r->debt[i - 1u], &r->debt[i]) == 0)
            status = tl_why_set(why, TL_ERR_ENCODING, "lines %zu and %zu are the same invoice",
                                r->debt[i - 1u].item->line, r->debt[i].item->line);
    /* Records that were restored from a backup may lack the label of a case that is there. */
    if (status == TL_OK && (r->single || r->live != NULL) && r->debts > m.known)
        status = tl_list_cases_each(r, take_facts, why);
    return status;
}

enum tl_status tl_list_debts_split(struct tl_reconcile *r, struct tl_why *why)
{
    const size_t known = r->debts;
    bool any = false;

    for (size_t i = 0; i < known; i++) {
        const struct tl_open_item *item = r->debt[i].item;
        const enum tl_row_verdict verdict = r->debt[i].verdict;
        struct tl_label label = {.source = tl_bytes_str(r->run.source)};
        struct tl_list_debt *debt;

        /* A single invoice closes no other, so it is refused while that is open. */
        if (item == NULL ||
            (verdict != TL_ROW_NEW_DEBT && (verdict != TL_ROW_NUMBER_IN_USE || r->single)))
            continue;
        label.case_id = reused_id(r, item);
        debt = debt_find(r, known, &label.case_id);
        if (debt != NULL && debt->exists) { /* it has moved to another customer since */
            r->debt[i].verdict = TL_ROW_OTHER_DEBTOR;
            continue;
        }
        r->debt[i].item = NULL;
        debt = debt != NULL ? debt : debt_add(r, &label);
        debt->item = item;
        debt->verdict = verdict;
        any = true;
    }
    if (!any)
        return TL_OK;
    debts_sort(r);
    tl_list_customers_recall(r);
    return tl_list_cases_each(r, take_facts, why);
}
