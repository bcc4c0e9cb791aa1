/* Copies a customer's record to the vaults of its debts. */
#include "copies.h"

#include "base/mem.h"
#include "client/history.h"
#include "records/billed_to.h"
#include "records/links.h"

enum tl_status tl_customer_work_open(struct tl_customer_work *w, struct tl_workspace *ws,
                                     struct tl_why *why)
{
    enum tl_status status;

    *w = (struct tl_customer_work){.ws = ws};
    status = tl_workspace_book(ws, &w->book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &w->records, why);
    return status;
}

/* ---- which debts ---- */

struct tl_debt_standing tl_debt_standing_of(const struct tl_customer_work *w,
                                            const struct tl_id *id)
{
    const struct tl_cell me = tl_cell_text(w->ws->key.member);
    struct tl_debt_standing standing = {.exists = false};

    TL_FIRST_ROW (
        row, w->book->db,
        "SELECT CASE WHEN (ended = 0 AND owed_minor > 0) OR credit_minor <> 0 THEN 1 ELSE 0"
        " END AS is_open, CASE WHEN debt_class = 'consumer' THEN 0 ELSE 1 END AS business,"
        " CASE WHEN owner = ? THEN 1 ELSE 0 END AS owned, credit_minor FROM case_now WHERE "
        "case_id = ? AND"
        " undone = 0 AND ? IN (owner, holder)",
        TL_VALUES(me, TL_ID_TEXT(id), me))
        standing = (struct tl_debt_standing){
            true, tl_row_int(row, "is_open") != 0, tl_row_int(row, "credit_minor") != 0,
            tl_row_int(row, "business") != 0, tl_row_int(row, "owned") != 0};
    return standing;
}

static struct tl_customer_id customer_of(struct tl_records *records, const struct tl_id *id)
{
    TL_LABEL_OF (label, records, id)
        return tl_customer_id_of_label(records, label);
    return tl_customer_id_of_label(records, &(struct tl_label){.case_id = *id});
}

struct copy_search {
    const struct tl_customer_work *w;
    const struct tl_customer_id *customer;
    struct tl_case_ids *out;
    struct tl_json *found;
};

static void take_case(struct copy_search *f, const struct tl_db_row *row)
{
    char hex[TL_ID_TEXT_BYTES];
    struct tl_id id;

    tl_cell_copy(hex, sizeof hex, &row->cell[0]);
    if (tl_json_get(f->found, hex) != NULL || !tl_cell_to_case(&id, &row->cell[0]))
        return;
    tl_json_set_int(f->found, hex, 1);
    if (strcmp(customer_of(f->w->records, &id).text, f->customer->text) == 0)
        tl_case_ids_add(f->out, &id);
}

/* Only the reporting database finds cases by customer number, and it files them under their link.
 */
void tl_customer_cases(const struct tl_customer_work *w, const struct tl_customer_record *record,
                       struct tl_case_ids *out)
{
    const char *number = tl_json_get_chars(record->about, "number");
    char *linked = number != NULL ? tl_link_of(w->records, tl_bytes_str(number), NULL) : NULL;
    struct copy_search f = {w, &record->id, out, tl_json_object()};

    TL_EACH_ROW (row, w->records->db, "SELECT case_id FROM customer_debt WHERE customer = ?",
                 TL_VALUES(record->id.text))
        take_case(&f, row);
    if (number != NULL)
        TL_EACH_ROW (row, w->book->db, "SELECT case_id FROM name WHERE customer = ?",
                     TL_VALUES(linked != NULL ? linked : number))
            take_case(&f, row);
    tl_json_free(f.found);
    tl_mem_free(linked);
}

/* ---- copying ---- */

/* No part of an old address may stay in the new one, under whatever name an import stored it. */
static void blank(struct tl_people *people, const struct tl_id *id, const char *field)
{
    const char *name = field;

    for (size_t i = 1; name != NULL; name = tl_work_person_field_alias(field, i++))
        tl_people_add(people, id, &(struct tl_vault_text){tl_bytes_str(name), tl_bytes_str("")});
}

/* A correction goes before the address to which a debt was billed. */
static void unbill(struct tl_people *people, const struct tl_id *id, uint32_t corrected)
{
    for (const struct tl_billed_field *f = tl_billed_fields; f->name != NULL; f++)
        if ((corrected & (f->part == TL_BILLED_EMAIL ? TL_DETAIL(EMAIL) : TL_DETAIL(POSTAL))) != 0)
            blank(people, id, f->name);
}

void tl_customer_copying_add(struct tl_customer_copier *c, const struct tl_customer_draft *d,
                             const struct tl_customer_copy *copy, uint32_t also)
{
    const uint32_t parts = tl_draft_parts_since(d, copy->revision) | also;
    struct tl_customer_copy next = *copy;

    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++) {
        const struct tl_vault_text text = {tl_bytes_str(f->name),
                                           tl_bytes_str(tl_draft_text(d, f->name))};
        const bool due = (parts >> f->part & 1u) != 0;

        /* A change must never become all that a vault has after a loss. */
        if (text.value.len > 0)
            (due ? tl_people_add : tl_people_repeat)(&c->people, &copy->case_id, &text);
        else if (due && !f->mark && copy->seen != 0 &&
                 (d->changed[f->part] > 0 || tl_draft_hash(d, f->part) != 0))
            blank(&c->people, &copy->case_id, f->name);
    }
    if (copy->seen != 0 && copy->revision >= 0)
        unbill(&c->people, &copy->case_id, tl_draft_corrected_since(d, copy->revision));
    tl_people_copy(&c->people, &copy->case_id, (parts & d->by_hand) != 0);
    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        if ((parts >> part & 1u) != 0)
            next.held[part] = tl_draft_hash(d, part);
    next.customer = d->record.id;
    next.revision = d->record.revision;
    next.state = copy->state == TL_COPY_UNTRUSTED ? TL_COPY_UNTRUSTED : TL_COPY_KNOWN;
    TL_APPEND(c->copy, c->count, c->cap, next);
}

static enum tl_status note_copies(struct tl_customer_copier *c, struct tl_why *why)
{
    struct tl_records *records = c->work->records;
    struct tl_history now;
    const enum tl_status status =
        tl_history_find(c->work->ws->client, &(struct tl_block_mark){0}, &now, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    for (size_t i = 0; i < c->count; i++) {
        c->copy[i].seen = (int64_t)now.log_size;
        if (c->copy[i].customer.text[0] != '\0')
            tl_customer_copy_put(records, &c->copy[i]);
    }
    return tl_records_commit(records->db, why);
}

enum tl_status tl_customer_copying_send(struct tl_customer_copier *c, struct tl_why *why)
{
    uint64_t put = 0;
    enum tl_status status = tl_db_status(c->work->records->db, why);

    if (status == TL_OK && c->count > 0)
        status = tl_people_send(&c->people, c->work->ws->client, &put, why);
    if (status == TL_OK && c->count > 0)
        status = note_copies(c, why);
    tl_people_free(&c->people);
    tl_mem_free(c->copy);
    *c = (struct tl_customer_copier){.work = c->work, .put = c->put + put};
    return status;
}

struct copy_spread {
    struct tl_customer_copier copying;
    struct tl_customer_draft draft;
    const struct tl_id *also;
};

static void add_behind(struct copy_spread *s, const char *customer)
{
    struct tl_records *records = s->copying.work->records;
    struct tl_customer_id id;

    TL_COPY(id.text, customer);
    tl_draft_open(&s->draft, records, &id);
    if (s->draft.record.stored)
        TL_EACH_ROW (row, records->db, TL_COPY_SELECT "WHERE d.behind = 1 AND d.customer = ?",
                     TL_VALUES(customer)) {
            const struct tl_customer_copy copy = tl_customer_copy_read(row);
            const struct tl_debt_standing standing =
                tl_debt_standing_of(s->copying.work, &copy.case_id);
            const bool wanted =
                s->also != NULL && memcmp(s->also->b, copy.case_id.b, TL_ID_BYTES) == 0;

            if (standing.exists && (standing.open || wanted) &&
                (copy.state == TL_COPY_KNOWN || copy.state == TL_COPY_UNTRUSTED))
                tl_customer_copying_add(&s->copying, &s->draft, &copy, 0);
        }
    tl_draft_fini(&s->draft);
}

enum tl_status tl_customer_spread(const struct tl_customer_work *w, const struct tl_customer_id *id,
                                  const struct tl_id *also, uint64_t *put, struct tl_why *why)
{
    struct copy_spread s = {.copying = {.work = w}, .also = also};
    struct tl_json *jobs = tl_customer_jobs(w->records, id);
    enum tl_status status;

    add_behind(&s, id->text);
    TL_EACH_ITEM (job, jobs)
        add_behind(&s, tl_json_chars(job));
    tl_json_free(jobs);
    status = tl_customer_copying_send(&s.copying, why);
    *put = s.copying.put;
    return status == TL_OK ? tl_db_status(w->book->db, why) : status;
}
