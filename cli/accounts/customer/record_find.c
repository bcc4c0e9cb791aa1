/* Finds the record that a request means, and shows it. */
#include "record.h"

#include "private.h"

#include "base/mem.h"
#include "client/requests.h"
#include "people/first_party.h"
#include "records/address_token.h"
#include "records/schedules.h"
#include "result/emit.h"
#include "workspace/follow.h"

#include "tl/file.h"

/* ---- finding ---- */

static bool is_stored(struct tl_records *records, const struct tl_customer_id *id)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM customer_record WHERE id = ? AND sealed IS NOT NULL",
                        TL_VALUES(id->text), 0) != 0;
}

static struct tl_found_record of_case(struct tl_records *records, const struct tl_id *id,
                                      const char *source)
{
    struct tl_found_record found = {.case_id = *id, .has_case = true};

    found.id = tl_customer_id_of_label(records, &(struct tl_label){.case_id = *id});
    TL_LABEL_OF (label, records, id)
        found.id = source == NULL || tl_bytes_eq(label->source, tl_bytes_str(source))
                       ? tl_customer_id_of_label(records, label)
                       : (struct tl_customer_id){""};
    return found;
}

static bool is_named(const struct tl_receivable *item, const char *text)
{
    return strcmp(item->customer, text) != 0 &&
           (strcmp(item->case_id, text) == 0 ||
            (item->number != NULL && strcmp(item->number, text) == 0));
}

static enum tl_status choose(const struct tl_customer_work *w, const struct tl_customer *customer,
                             const struct tl_customer_ref *ref, bool linked,
                             struct tl_found_record *out, struct tl_why *why)
{
    bool several = false;

    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_receivable *item = &customer->item[i];
        const struct tl_found_record one = of_case(w->records, &item->c.id, ref->source);
        const bool foreign =
            customer->case_id == NULL && tl_is_linked(w->records, &item->c.id, customer->number);

        if (is_named(item, ref->text) && !(linked && foreign)) {
            *out = one;
            return TL_OK;
        }
        if (foreign || one.id.text[0] == '\0')
            continue;
        several = several || (out->has_case && strcmp(out->id.text, one.id.text) != 0);
        *out = one;
    }
    return several ? tl_why_field(why, TL_ERR_USAGE, "customer",
                                  "several sources have this customer number; give the source, or "
                                  "one of the customer's invoice numbers")
                   : TL_OK;
}

static enum tl_status by_cases(const struct tl_customer_work *w, const struct tl_customer_ref *ref,
                               bool linked, struct tl_found_record *out, struct tl_why *why)
{
    struct tl_customer customer;
    enum tl_status status = tl_customer_find(
        w->ws, w->book, &(struct tl_customer_name){.text = ref->text}, &customer, why);

    if (status == TL_ERR_NOT_FOUND) {
        *why = (struct tl_why){0};
        return TL_OK;
    }
    if (status == TL_OK)
        status = choose(w, &customer, ref, linked, out, why);
    tl_customer_free(&customer);
    return status;
}

/* These need no search of the reporting database. */
static bool by_id(const struct tl_customer_work *w, const char *text, bool linked,
                  struct tl_found_record *out)
{
    struct tl_found_record found = {.has_case = false};
    struct tl_id id;

    if (strlen(text) != sizeof found.id.text - 1u || !tl_unhex(id.b, TL_ID_BYTES, text))
        return false;
    (void)memcpy(found.id.text, text, sizeof found.id.text);
    if (!is_stored(w->records, &found.id)) {
        found = of_case(w->records, &id, NULL);
        if (!tl_debt_standing_of(w, &id).exists ||
            (linked && strcmp(found.id.text, tl_customer_id_of_case(w->records, &id).text) != 0))
            return false;
    }
    *out = found;
    return true;
}

enum tl_status tl_customer_record_find(const struct tl_customer_work *w,
                                       const struct tl_customer_ref *ref, bool linked,
                                       struct tl_found_record *out, struct tl_why *why)
{
    const char *source = ref->source != NULL ? ref->source : "";
    struct tl_customer_id numbered;
    enum tl_status status = TL_OK;

    *out = (struct tl_found_record){.has_case = false};
    if (ref->text == NULL || ref->text[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "customer", "a customer number is needed");
    numbered = tl_customer_id(w->records, source, ref->text);
    if (is_stored(w->records, &numbered) &&
        (ref->source != NULL || !tl_customer_has_debts(w->records, &numbered)))
        out->id = numbered;
    else if (!by_id(w, ref->text, linked, out))
        status = by_cases(w, ref, linked, out, why);
    if (status == TL_OK && out->id.text[0] == '\0')
        *out = (struct tl_found_record){
            .id = is_stored(w->records, &numbered)
                      ? numbered
                      : tl_customer_id_named(w->records, source, ref->text)};
    if (status == TL_OK)
        status = tl_db_status(w->records->db, why);
    if (status == TL_OK && out->id.text[0] == '\0')
        return tl_why_field(why, TL_ERR_NOT_FOUND, "customer",
                            "no customer or invoice has that number");
    return status;
}

void tl_customer_record_draft(const struct tl_customer_work *w, const struct tl_found_record *found,
                              struct tl_customer_draft *out)
{
    struct tl_customer_record record;

    if (found->has_case)
        tl_customer_record_of_case(w->records, &found->case_id, &record);
    else
        tl_customer_record_get(w->records, &found->id, &record);
    tl_draft_init(out, w->records, &record);
}

static struct tl_customer_id id_at(const struct tl_json *ids, size_t index)
{
    struct tl_customer_id id;

    TL_COPY(id.text, tl_json_chars(tl_json_at(ids, index)));
    return id;
}

enum tl_status tl_customer_record_level(const struct tl_customer_work *w,
                                        const struct tl_found_record *found,
                                        struct tl_case_ids *own, struct tl_why *why)
{
    struct tl_json *jobs = tl_customer_jobs(w->records, &found->id);
    struct tl_case_ids cases = {0};
    struct tl_customer_draft draft;
    enum tl_status status;

    tl_customer_record_draft(w, found, &draft);
    tl_customer_cases(w, &draft.record, &cases);
    tl_draft_fini(&draft);
    if (cases.count == 0 && found->has_case)
        tl_case_ids_add(&cases, &found->case_id);
    for (size_t i = 0; own != NULL && i < cases.count; i++)
        tl_case_ids_add(own, &cases.at[i]);
    for (size_t i = 0; i < tl_json_count(jobs); i++) {
        tl_customer_record_draft(w, &(struct tl_found_record){.id = id_at(jobs, i)}, &draft);
        tl_customer_cases(w, &draft.record, &cases);
        tl_draft_fini(&draft);
    }
    status = tl_customer_read_back(w, &cases, why);
    tl_mem_free(cases.at);
    tl_json_free(jobs);
    return status;
}

/* ---- showing ---- */

#define DETAIL(KEY, TITLE) TL_COLUMN(KEY, TITLE, TEXT, .personal = true)

static const struct tl_column head[] = {
    TL_COLUMN("id", "id", TEXT),
    DETAIL("customer", "customer"),
    TL_COLUMN("source", "source", TEXT),
    TL_COLUMN("creditor", "creditor", MEMBER),
    DETAIL("name", "name"),
    DETAIL("street", "street"),
    DETAIL("street2", "suite"),
    DETAIL("city", "city"),
    DETAIL("state", "state"),
    DETAIL("zip", "ZIP code"),
    DETAIL("country", "country"),
    DETAIL("language", "language"),
    TL_COLUMN("group", "group", TEXT),
    TL_COLUMN("currency", "currency of the limit", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("credit_limit_minor", "credit limit", MONEY),
    TL_COLUMN("credit_hold", "credit hold", FLAG),
    TL_COLUMN("schedule", "schedule", TEXT),
    TL_COLUMN("schedule_of", "whose schedule", WORD, .in = TL_IN_DATA),
    TL_COLUMN("staff", "login in charge", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("staff_name", "in charge", TEXT),
    TL_COLUMN("parent_id", "parent's id", TEXT, .in = TL_IN_DATA),
    DETAIL("parent", "job of"),
    TL_COLUMN("case", "one of its cases", CASE, .in = TL_IN_DATA),
    TL_COLUMN("apart", "the case names another person", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("updated", "invoices updated", NUMBER),
    TL_COLUMN_END};
static const struct tl_column contacts[] = {
    TL_COLUMN("contact", "#", NUMBER, .rank = 1),
    TL_COLUMN("name", "name", TEXT, .rank = 4, .personal = true),
    TL_COLUMN("email", "email", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("phone", "phone", TEXT, .rank = 5, .personal = true),
    TL_COLUMN("role", "role", WORD, .rank = 3),
    TL_COLUMN("stopped", "stopped", WORD, .rank = 3, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column jobs[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("name", "name", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("net_minor", "balance", MONEY, .rank = 3),
    TL_COLUMN_END};
enum { HEAD, CONTACTS, JOBS, SECTIONS };
const struct tl_shape tl_customer_record_shape = {
    "customer.record",
    "A customer's record",
    {[HEAD] = {.columns = head},
     [CONTACTS] = {"contacts", "CONTACTS", .list = true, .columns = contacts},
     [JOBS] = {"jobs", "JOBS", .list = true, .columns = jobs}}};

static void set_schedule(struct tl_json *row, struct tl_records *records,
                         const struct tl_customer_id *id)
{
    static const char *const whose[] = {"group", "customer", "parent", ""};
    const struct tl_assigned followed = tl_schedule_of_customer(records, id);

    tl_json_set_str(row, "schedule", followed.schedule);
    tl_json_set_filled(row, "schedule_of", whose[followed.as]);
}

static void set_care(struct tl_json *row, struct tl_records *records,
                     const struct tl_customer_care *care)
{
    struct tl_customer_record parent;

    tl_json_set_filled(row, "group", care->group);
    if (care->staff != 0)
        TL_FIRST_ROW (
            found, records->db,
            "SELECT CASE WHEN login = '' THEN seat ELSE login END AS who, CASE WHEN name = ''"
            " THEN seat ELSE name END AS called FROM staff WHERE id = ? AND removed_s = 0",
            TL_VALUES(care->staff)) {
            tl_json_set(row, "staff", tl_json_text(tl_row_bytes(found, "who")));
            tl_json_set(row, "staff_name", tl_json_text(tl_row_bytes(found, "called")));
        }
    tl_customer_record_get(records, &care->parent, &parent);
    tl_json_set_filled(row, "parent_id", care->parent.text);
    tl_json_set_filled(row, "parent", tl_json_get_str(parent.about, "number"));
    tl_customer_record_free(&parent);
}

static struct tl_json *head_of(const struct tl_customer_draft *d, bool details)
{
    static const char *const shown[] = {"name",  "street", "street2", "city",
                                        "state", "zip",    "country", "language"};
    struct tl_json *row =
        TL_OBJECT(TL_FILLED("id", d->record.id.text),
                  TL_FILLED("customer", tl_json_get_str(d->record.about, "number")),
                  TL_FILLED("source", tl_json_get_str(d->record.about, "source")),
                  TL_FILLED("creditor", tl_json_get_str(d->record.about, "creditor")));

    for (size_t i = 0; details && i < TL_COUNT(shown); i++)
        tl_json_set_filled(row, shown[i], tl_draft_text(d, shown[i]));
    set_care(row, d->records, &d->record.care);
    tl_customer_credit_show(row, &d->record);
    set_schedule(row, d->records, &d->record.id);
    return row;
}

static const char *stop_of(struct tl_records *records, const char *email)
{
    static const char *const words[] = {
        [TL_STOP_NONE] = "", [TL_STOP_DEAD] = "bounced", [TL_STOP_OPTED_OUT] = "opted_out"};
    const struct tl_alias alias = tl_address_alias(records, email);

    return email[0] != '\0'
               ? words[(size_t)tl_address_stopped(records, &alias, TL_STORED_EMAIL) % 3u]
               : "";
}

static void add_contacts(struct tl_json *rows, const struct tl_customer_draft *d)
{
    struct tl_contact_list list;

    tl_details_contacts(d->record.details, &list);
    for (size_t i = 0; i < list.count; i++) {
        const struct tl_contact_person *c = &list.at[i];

        if (tl_contact_is_empty(c))
            continue;
        tl_json_add(rows, TL_OBJECT(TL_INT("contact", (int64_t)i + 1), TL_FILLED("name", c->name),
                                    TL_FILLED("email", c->email), TL_FILLED("phone", c->phone),
                                    TL_FILLED("role", tl_contact_role_word(c->role)),
                                    TL_FILLED("stopped", stop_of(d->records, c->email))));
    }
    tl_wipe(&list, sizeof list);
}

struct job_sum {
    struct tl_records *records;
    const struct tl_customer_id *id;
    int64_t net_minor;
    uint16_t currency;
    bool mixed; /* currencies are never added together */
};

static bool add_to_sum(void *host, const struct tl_receivable *item)
{
    struct job_sum *sum = host;

    if (strcmp(of_case(sum->records, &item->c.id, NULL).id.text, sum->id->text) != 0)
        return true;
    sum->mixed = sum->mixed || (sum->currency != 0 && sum->currency != item->c.currency);
    sum->currency = item->c.currency;
    sum->net_minor += item->net_minor;
    return true;
}

static void set_balance(struct tl_json *row, const struct tl_customer_work *w,
                        const struct tl_customer_record *job)
{
    const struct tl_receivables_query query = {.customer = tl_json_get_chars(job->about, "number"),
                                               .nonzero = true};
    struct job_sum sum = {.records = w->records, .id = &job->id};

    if (query.customer != NULL)
        tl_receivables_each(w->book, &query, add_to_sum, &sum);
    if (sum.currency == 0 || sum.mixed)
        return;
    tl_json_set_int(row, "currency", sum.currency);
    tl_json_set_int(row, "net_minor", sum.net_minor);
}

static void set_case(struct tl_json *row, const struct tl_customer_work *w, const struct tl_id *id)
{
    tl_json_set(row, "case", tl_json_hex(tl_bytes(id->b, TL_ID_BYTES)));
    tl_json_set_flag(row, "apart", tl_customer_copy_of(w->records, id).state == TL_COPY_APART);
}

static enum tl_status emit(const struct tl_customer_work *w, const struct tl_found_record *found,
                           bool details, const uint64_t *put, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_json *take[SECTIONS] = {NULL, tl_json_array(), tl_json_array()};
    struct tl_customer_draft d;
    enum tl_status status;

    tl_customer_record_draft(w, found, &d);
    take[HEAD] = head_of(&d, details);
    if (found->has_case)
        set_case(take[HEAD], w, &found->case_id);
    if (put != NULL)
        tl_json_set_int(take[HEAD], "updated", (int64_t)*put);
    if (details)
        add_contacts(take[CONTACTS], &d);
    TL_CUSTOMER_RECORDS (job, w->records, .parent = &found->id) {
        struct tl_json *row =
            TL_OBJECT(TL_FILLED("id", job->id.text),
                      TL_FILLED("customer", tl_json_get_str(job->about, "number")));

        if (details)
            tl_json_set_filled(row, "name", tl_json_get_str(job->details, "name"));
        set_balance(row, w, job);
        tl_json_add(take[JOBS], row);
    }
    tl_draft_fini(&d);
    status = tl_databases_status(w->book, w->records->db, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_customer_record_shape, take, why);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(take[i]);
    return status;
}

enum tl_status tl_customer_record_emit(const struct tl_customer_work *w,
                                       const struct tl_found_record *found, uint64_t put,
                                       struct tl_sink *sink, struct tl_why *why)
{
    return emit(w, found, false, &put, sink, why);
}

/* The node's log has the read, as for any other look at a debtor. */
static enum tl_status log_read(const struct tl_customer_work *w, const struct tl_id *id,
                               const char *purpose, struct tl_why *why)
{
    struct tl_personal data;
    const enum tl_status status = tl_ask_vault_get(
        w->ws->client, &(struct tl_vault_query){*id, tl_bytes_str(purpose)}, &data, why);

    if (status != TL_ERR_NOT_FOUND)
        return tl_why_wrap(why, status, "cannot read the customer's details");
    *why = (struct tl_why){0};
    return TL_OK;
}

static void choose_case(const struct tl_customer_work *w, struct tl_found_record *found,
                        const struct tl_case_ids *cases)
{
    for (size_t i = 0; i < cases->count; i++) {
        const struct tl_debt_standing standing = tl_debt_standing_of(w, &cases->at[i]);

        if (!standing.exists ||
            tl_customer_copy_of(w->records, &cases->at[i]).state == TL_COPY_APART)
            continue;
        found->case_id = cases->at[i];
        found->has_case = true;
        if (standing.open)
            return;
    }
}

enum tl_status tl_customer_record_show(struct tl_workspace *ws,
                                       const struct tl_customer_ref *customer, const char *purpose,
                                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_case_ids cases = {0};
    struct tl_found_record found;
    struct tl_customer_work w;
    enum tl_status status;

    if (purpose != NULL && !tl_access_purpose_ok(tl_bytes_str(purpose)))
        return tl_why_field(why, TL_ERR_USAGE, "purpose",
                            "a read of personal data needs a purpose: one word of a-z 0-9 - _");
    status = tl_customer_work_open(&w, ws, why);
    if (status == TL_OK && purpose != NULL && !tl_workspace_may(ws, TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED, "a customer's details need the vault right");
    if (status == TL_OK)
        status = tl_customer_record_find(&w, customer, false, &found, why);
    if (status == TL_OK)
        status = tl_customer_record_level(&w, &found, &cases, why);
    if (status == TL_OK && !found.has_case)
        choose_case(&w, &found, &cases);
    tl_mem_free(cases.at);
    if (status == TL_OK && purpose != NULL && found.has_case)
        status = log_read(&w, &found.case_id, purpose, why);
    return status == TL_OK ? emit(&w, &found, purpose != NULL, NULL, sink, why) : status;
}
