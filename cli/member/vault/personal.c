/* Stores and reads the personal data of a case. */
#include "personal.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/business_date.h"
#include "client/outcome.h"
#include "client/person_zones.h"
#include "client/requests.h"
#include "client/vault_send.h"
#include "records/address_marks.h"
#include "records/billed_to.h"
#include "records/kept_files.h"
#include "records/labels.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/retention.h"

#include "tl/case.h"
#include "tl/vault.h"

static const struct tl_column put_columns[] = {
    TL_COLUMN("fields", "fields", NUMBER), TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("height", "final at height", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_personal_put_shape = {
    "personal.put", "Stored personal data", {{.columns = put_columns}}};

static const struct tl_column get_columns[] = {
    TL_COLUMN("name", "field", TEXT), TL_COLUMN("value", "value", TEXT, .personal = true),
    TL_COLUMN("salt", "salt", TEXT, .in = TL_IN_JSON, .personal = true), TL_COLUMN_END};
const struct tl_shape tl_personal_get_shape = {
    "personal.get", "Personal data", {{.list = true, .columns = get_columns}}};

static enum tl_status fetch(struct tl_client *client, const struct tl_id *id, const char *purpose,
                            struct tl_personal *out, struct tl_why *why)
{
    struct tl_vault_query query = {*id, tl_bytes_str(purpose)};

    return tl_ask_vault_get(client, &query, out, why);
}

/* ---- put ---- */

struct personal_writer {
    struct tl_client *client;
    struct tl_id id;
    struct tl_list fields;
    bool first; /* the case may have no data yet */
    bool replaces;
    struct tl_vault_mark mark;
    struct tl_buf buf; /* personal data: wipe it */
    struct tl_submitted_counts counts;
    const char *state;    /* its postal code, if a field names one; static */
    struct tl_json *copy; /* of the fields, for an agency's file; optional */
    uint32_t version;
    struct tl_label given; /* its texts, if the request has any; borrowed */
    struct tl_why *why;
    enum tl_status status;
};

static void gather(struct personal_writer *p, struct tl_bytes name, struct tl_bytes value)
{
    const struct tl_vault_text text = {name, value};

    if (tl_word_same(name, tl_bytes_str("state")))
        p->state = tl_state_code(value);
    if (p->status != TL_OK)
        return;
    if (name.len == 0 || name.len > TL_VAULT_NAME_MAX || value.len > TL_VAULT_VALUE_MAX ||
        !tl_utf8_ok(name) || !tl_utf8_ok(value) || p->fields.count == TL_VAULT_FIELDS_MAX)
        p->status = tl_why_set(p->why, TL_ERR_USAGE,
                               "a person has at most %u fields, each with a name of 1 to %u bytes "
                               "and a value of up to %u, in printable UTF-8",
                               TL_VAULT_FIELDS_MAX, TL_VAULT_NAME_MAX, TL_VAULT_VALUE_MAX);
    else if (tl_vault_text_has(p->fields, name))
        p->status = tl_why_set(p->why, TL_ERR_USAGE, "field \"%.*s\" is given twice", (int)name.len,
                               (const char *)name.ptr);
    else
        tl_list_add(&p->fields, &p->buf, &tl_vault_text_record, &text);
}

static void gather_given(struct personal_writer *p, const char *name, struct tl_bytes value)
{
    if (strcmp(name, TL_LABEL_NUMBER) == 0)
        p->given.number = value;
    else if (strcmp(name, TL_LABEL_CUSTOMER) == 0)
        p->given.customer = value;
    else if (strcmp(name, TL_LABEL_CREDITOR) == 0)
        p->given.creditor = value;
    gather(p, tl_bytes_str(name), value);
}

static void gather_text(struct personal_writer *p, const char *name, const char *value)
{
    if (name != NULL && value != NULL)
        gather_given(p, name, tl_bytes_str(value));
    else if (p->status == TL_OK)
        p->status = tl_why_set(p->why, TL_ERR_USAGE, "field \"%s\" must be text, in quotes",
                               name != NULL ? name : "");
}

static void mark_addresses(struct personal_writer *p, const struct tl_personal *before)
{
    (void)tl_address_mark_make(&p->mark, &(struct tl_address_comparison){.before = before->fields,
                                                                         .version = before->version,
                                                                         .after = p->fields});
}

/* If the old data cannot be read, its addresses count as changed. */
static void mark_replaced(struct personal_writer *p)
{
    struct tl_personal before;

    if (tl_has_address(p->fields) &&
        fetch(p->client, &p->id, "update", &before, &(struct tl_why){0}) == TL_OK)
        mark_addresses(p, &before);
}

/* A corrected address goes before the one to which the debt was billed. */
static bool is_replaced(struct tl_list given, struct tl_bytes name)
{
    const char *stronger = tl_billed_field_yields_to(name);

    return tl_vault_text_has(given, name) ||
           (stronger != NULL && tl_vault_text_has(given, tl_bytes_str(stronger)));
}

static void gather_stored(struct personal_writer *p)
{
    struct tl_personal now;
    struct tl_list stored;
    const struct tl_list given = p->fields;
    struct tl_personal_field field;

    p->status = fetch(p->client, &p->id, "update", &now, p->why);
    if (p->first && p->status == TL_ERR_NOT_FOUND) {
        *p->why = (struct tl_why){0};
        p->status = TL_OK;
        return;
    }
    if (p->status != TL_OK)
        return;
    stored = now.fields;
    while (p->status == TL_OK && tl_list_next(&stored, &tl_personal_field_record, &field))
        if (!is_replaced(given, field.name))
            gather(p, field.name, field.value);
    mark_addresses(p, &now);
}

static enum tl_status gather_all(struct personal_writer *p,
                                 const struct tl_personal_put_request *request)
{
    if (request->object != NULL && !tl_json_is_object(request->object))
        return tl_why_set(p->why, TL_ERR_USAGE,
                          "the fields must be a JSON object, like {\"name\": \"...\"}");
    if (request->object != NULL)
        TL_EACH_MEMBER (member, request->object)
            gather_text(p, member.key, tl_json_chars(member.value));
    for (size_t i = 0; i < request->field_count; i++)
        gather_text(p, request->fields[i].name, request->fields[i].value);
    if (p->status == TL_OK && request->add)
        gather_stored(p);
    else if (p->status == TL_OK && p->replaces)
        mark_replaced(p);
    if (p->status == TL_OK && p->fields.count == 0)
        return tl_why_field(p->why, TL_ERR_USAGE, "fields", "no field is given");
    return p->status;
}

static enum tl_status submit_each(void *context, struct tl_bytes entry, struct tl_why *why)
{
    struct personal_writer *p = context;
    struct tl_entry head;
    union tl_body body;
    enum tl_status status = tl_submit_one(p->client, entry, &p->counts, why);

    if (tl_entry_decode(&head, &body, NULL, entry) == TL_OK)
        p->version = body.vault.version;
    return status == TL_OK ? tl_outcome_denied(p->client, &p->counts, why) : status;
}

static enum tl_status store(struct personal_writer *p, struct tl_why *why)
{
    const struct tl_vault_each each = {submit_each, p};
    struct tl_vault_batch batch;
    int32_t closed_on;
    enum tl_status status = tl_business_date(p->client, &closed_on, why);

    if (status != TL_OK)
        return status;
    tl_vault_batch_init(&batch);
    status = !p->buf.full && tl_vault_batch_add(&batch, &p->id, p->fields, &p->mark)
                 ? tl_vault_batch_send(&batch, p->client, closed_on + 1, &each, why)
                 : tl_why_set(why, TL_ERR_LIMIT, "the data is too long");
    tl_vault_batch_free(&batch);
    return status;
}

static void copy_fields(const struct personal_writer *p)
{
    struct tl_list fields = p->fields;
    struct tl_vault_text text;
    TL_EMPTY_TEXT(name);

    while (p->copy != NULL && tl_list_next(&fields, &tl_vault_text_record, &text)) {
        tl_text_set(&name, "%.*s", (int)text.name.len, (const char *)text.name.ptr);
        tl_json_set(p->copy, name, tl_json_text(text.value));
    }
}

static enum tl_status put(struct personal_writer *p, const struct tl_personal_put_request *request)
{
    enum tl_status status;

    p->buf = tl_buf(tl_mem_new(TL_VAULT_RECORD_BYTES, 1), TL_VAULT_RECORD_BYTES);
    status = gather_all(p, request);
    if (status == TL_OK)
        status = store(p, p->why);
    if (status == TL_OK)
        copy_fields(p);
    tl_mem_free_wiped(p->buf.ptr, p->buf.len);
    return status;
}

enum tl_status tl_personal_add(struct tl_client *client, const struct tl_id *id,
                               const struct tl_named_value *fields, size_t count,
                               struct tl_why *why)
{
    return put(
        &(struct personal_writer){.client = client, .id = *id, .first = true, .why = why},
        &(struct tl_personal_put_request){.fields = fields, .field_count = count, .add = true});
}

/* An address can be a second home or a mailbox, so it moves no debt by itself. */
static void warn_of_move(const struct personal_writer *p, const struct tl_listener *listener)
{
    struct tl_case_reply reply;
    struct tl_why cause = {0};
    struct tl_case c;
    const char *now = p->state;
    const char *before = NULL;

    if (now == NULL ||
        tl_ask_case(p->client, &(struct tl_case_query){.case_id = p->id}, &reply, &cause) !=
            TL_OK ||
        tl_case_decode(&c, reply.value) != TL_OK || c.debt_class != TL_DEBT_CONSUMER)
        return;
    if (c.jurisdiction.len >= 5 && memcmp(c.jurisdiction.ptr, "US-", 3) == 0)
        before = tl_state_code(tl_bytes(c.jurisdiction.ptr + 3, 2));
    if (before != NULL && strcmp(before, now) != 0)
        tl_warn(listener, "moved", "the address is in %s, but the debt is under the law of %s", now,
                before);
}

/* The ledger says so, which spares the person a logged read. */
static bool has_data(const struct personal_writer *p)
{
    struct tl_why cause = {0};
    struct tl_case_page page;
    struct tl_case_item item;
    struct tl_vault vault;

    return tl_ask_erasures(p->client, &(struct tl_erasure_query){.case_id = p->id}, &page,
                           &cause) == TL_OK &&
           tl_list_next(&page.cases, &tl_case_item_record, &item) &&
           tl_record_decode(&tl_vault_record, &vault, item.value) == TL_OK && vault.version != 0;
}

/* Letters take these texts from the member's records, which do not follow its own writes.  The
 * numbers stay, because lists and payments find the debt by them. */
static enum tl_status relabel(struct tl_workspace *ws, const struct personal_writer *p,
                              struct tl_why *why)
{
    struct tl_label_writer labeling = {0};
    bool renumbered = false;
    struct tl_records *records;
    enum tl_status status;

    if (p->given.number.len + p->given.customer.len + p->given.creditor.len == 0)
        return TL_OK;
    status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_labels_begin(&labeling, records);
    TL_LABEL_OF (known, records, &p->id) {
        const struct tl_label *given = &p->given;

        renumbered = (given->number.len > 0 && !tl_bytes_eq(given->number, known->number)) ||
                     (given->customer.len > 0 && !tl_bytes_eq(given->customer, known->customer));
        tl_label_keep_over(&labeling,
                           &(struct tl_label){.case_id = known->case_id,
                                              .creditor = given->creditor,
                                              .shared = known->shared},
                           known);
    }
    if (renumbered)
        tl_warn(tl_workspace_listener(ws), NULL,
                "your lists and letters keep the case's imported account and customer numbers");
    return tl_records_commit(records->db, why);
}

/* The next entry can end custody, and the vault then destroys what nobody has copied. */
static enum tl_status put_and_keep(struct tl_workspace *ws, struct personal_writer *p,
                                   const struct tl_personal_put_request *request)
{
    struct tl_records *records;
    enum tl_status status;

    if (!tl_workspace_keeps_file_of(ws, &p->id))
        return put(p, request);
    status = tl_workspace_records(ws, &records, p->why);
    p->copy = tl_json_object();
    if (status == TL_OK)
        status = put(p, request);
    if (status == TL_OK) {
        tl_db_begin(records->db);
        tl_kept_person_put(records, &p->id, p->version, p->copy);
        status = tl_records_commit(records->db, p->why);
    }
    tl_json_free(p->copy);
    p->copy = NULL;
    return status;
}

enum tl_status tl_personal_put(struct tl_workspace *ws,
                               const struct tl_personal_put_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct personal_writer p = {.first = request->first, .why = why};
    struct tl_json *row;
    enum tl_status status = tl_workspace_case(ws, &request->case_name, &p.id, why);

    if (status == TL_OK)
        status = tl_workspace_client(ws, &p.client, why);
    if (status != TL_OK)
        return status;
    p.replaces = !request->add && has_data(&p);
    status = put_and_keep(ws, &p, request);
    if (status == TL_OK && p.replaces)
        tl_warn(tl_workspace_listener(ws), "replaced",
                "the case now has only these fields; its earlier fields and notes are deleted");
    if (status == TL_OK && !request->moved)
        warn_of_move(&p, tl_workspace_listener(ws));
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot store the personal data of case '%s'",
                           request->case_name.name);
    status = relabel(ws, &p, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status,
                           "the vault has the data, but your letters do not; store it again");
    row = TL_OBJECT(TL_INT("fields", p.fields.count), TL_INT("leaf", (int64_t)p.counts.first_leaf),
                    TL_INT("height", (int64_t)p.counts.height));
    return tl_emit(sink, &tl_personal_put_shape, &row, why);
}

/* ---- get ---- */

enum tl_status tl_personal_get(struct tl_workspace *ws,
                               const struct tl_personal_get_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_client *client;
    struct tl_personal_field field;
    struct tl_personal data;
    struct tl_json *rows;
    struct tl_id id;
    enum tl_status status;

    if (request->purpose == NULL || !tl_access_purpose_ok(tl_bytes_str(request->purpose)))
        return tl_why_field(why, TL_ERR_USAGE, "purpose",
                            "a read of personal data needs a purpose: one word of a-z 0-9 - _");
    status = tl_workspace_case(ws, &request->case_name, &id, why);
    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    if (status != TL_OK)
        return status;
    status = fetch(client, &id, request->purpose, &data, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read the personal data of case '%s'",
                           request->case_name.name);
    rows = tl_json_array();
    while (tl_list_next(&data.fields, &tl_personal_field_record, &field)) {
        tl_json_add(rows,
                    TL_OBJECT(TL_BYTES("name", field.name), TL_BYTES("value", field.value),
                              TL_TREE("salt", tl_json_hex(tl_bytes(field.salt.b, TL_HASH_BYTES)))));
    }
    return tl_emit(sink, &tl_personal_get_shape, &rows, why);
}
