/* Checks and stores what a person changes of a customer, and passes it on to the debts. */
#include "record.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/email_address.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/person_zones.h"
#include "records/payers.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"
#include "workspace/follow.h"
#include "workspace/schedule_moves.h"

#include "tl/file.h"

#define NUMBER_MAX  200u
#define OF_CONTACTS (TL_DETAIL(EMAIL) | TL_DETAIL(PHONE) | TL_DETAIL(GREETING) | TL_DETAIL(OTHERS))

/* One change of one customer.  The first failure stays. */
struct customer_change {
    struct tl_customer_work w;
    struct tl_found_record found;
    struct tl_case_ids cases;
    struct tl_customer_draft draft;
    uint64_t put;
    enum tl_status status;
    struct tl_why *why;
};

static void refuse(struct customer_change *c, const char *field, const char *text)
{
    if (c->status == TL_OK)
        c->status = tl_why_field(c->why, TL_ERR_USAGE, field, "%s", text);
}

/* Writes the text in the form that a list's cell gets.  NULL leaves `out` as it is. */
static void clean(struct customer_change *c, char *out, size_t cap, const char *text,
                  const char *field)
{
    uint8_t memory[TL_VAULT_VALUE_MAX];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_bytes cleaned;

    if (text == NULL || c->status != TL_OK)
        return;
    cleaned = tl_word_clean(&buf, tl_bytes_str(text));
    if (!tl_utf8_ok(tl_bytes_str(text)) || buf.full || cleaned.len >= cap)
        c->status = tl_why_field(c->why, TL_ERR_USAGE, field,
                                 "this must be one line of text, of at most %zu bytes", cap - 1u);
    else
        TL_FORMAT_INTO(out, cap, "%.*s", (int)cleaned.len,
                       cleaned.len > 0 ? (const char *)cleaned.ptr : "");
    tl_wipe(memory, buf.len);
}

static void open_work(struct customer_change *c, struct tl_workspace *ws, uint16_t rights)
{
    c->status = tl_customer_work_open(&c->w, ws, c->why);
    if (c->status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | rights))
        c->status = tl_why_set(c->why, TL_ERR_DENIED, "the key needs the rights read%s",
                               rights != 0 ? ", submit and vault" : " and submit");
}

static void find(struct customer_change *c, const struct tl_customer_ref *ref)
{
    if (c->status == TL_OK)
        c->status = tl_customer_record_find(&c->w, ref, false, &c->found, c->why);
    if (c->status == TL_OK)
        c->status = tl_customer_record_level(&c->w, &c->found, &c->cases, c->why);
}

/* False: it has failed before, and there is no draft. */
static bool begin(struct customer_change *c)
{
    if (c->status != TL_OK)
        return false;
    tl_db_begin(c->w.records->db);
    tl_customer_record_draft(&c->w, &c->found, &c->draft);
    if (c->draft.record.id.text[0] == '\0')
        c->status = tl_why_field(c->why, TL_ERR_NOT_FOUND, "customer", "this customer is erased");
    return true;
}

static void commit(struct customer_change *c)
{
    if (c->status == TL_OK) {
        tl_draft_save(&c->draft);
        c->status = tl_records_commit(c->w.records->db, c->why);
    }
    tl_db_rollback(c->w.records->db);
    tl_draft_fini(&c->draft);
    if (c->status == TL_OK)
        c->status =
            tl_why_wrap(c->why, tl_customer_spread(&c->w, &c->found.id, NULL, &c->put, c->why),
                        "the change is saved, but not every open invoice has it yet; save "
                        "it again");
}

static void warn_of_cases(const struct customer_change *c, bool moved, bool several)
{
    const struct tl_listener *listener = tl_workspace_listener(c->w.ws);
    size_t consumers = 0;
    size_t apart = 0;

    for (size_t i = 0; i < c->cases.count; i++) {
        const struct tl_debt_standing standing = tl_debt_standing_of(&c->w, &c->cases.at[i]);

        consumers += standing.open && !standing.business;
        apart += standing.open &&
                 tl_customer_copy_of(c->w.records, &c->cases.at[i]).state == TL_COPY_APART;
    }
    if (consumers > 0 && moved)
        tl_warn(listener, "moved",
                "the address is in another state now; the old state's rules apply to the open "
                "debts until you record the move");
    if (consumers > 0 && several)
        tl_warn(listener, NULL, "messages about a consumer's debt go only to the main contact");
    if (apart > 0)
        tl_warn(listener, NULL,
                "open cases with this customer number that name another person, and keep their own "
                "details: %zu",
                apart);
}

static enum tl_status finish(struct customer_change *c, bool moved, bool several,
                             struct tl_sink *sink)
{
    if (c->status == TL_OK) {
        warn_of_cases(c, moved, several);
        c->status = tl_customer_record_emit(&c->w, &c->found, c->put, sink, c->why);
    }
    tl_mem_free(c->cases.at);
    return c->status;
}

/* ---- contacts ---- */

static void check_email(struct customer_change *c, const char *email)
{
    if (email[0] != '\0' && !tl_email_is_address(email))
        refuse(c, "email", "enter an email address such as name@example.com");
}

static void store_contacts(struct customer_change *c, struct tl_json *details,
                           const struct tl_contact_list *list)
{
    tl_details_set_contacts(details, list);
    if (list->cut || strlen(tl_json_get_str(details, TL_FIELD_CONTACTS)) > TL_VAULT_VALUE_MAX)
        refuse(c, "email", "the customer has no room for another contact; remove one first");
}

/* The first contact with the role "to" becomes the main one. */
static void put_main_first(struct customer_change *c, struct tl_contact_list *list)
{
    struct tl_contact_list kept = {.cut = list->cut};
    size_t main = 0;

    while (main < list->count &&
           (list->at[main].role != TL_WRITE_TO || tl_contact_is_empty(&list->at[main])))
        main++;
    if (main < list->count)
        tl_contacts_add(&kept, &list->at[main]);
    for (size_t i = 0; i < list->count; i++)
        if (i != main && !tl_contact_is_empty(&list->at[i]))
            tl_contacts_add(&kept, &list->at[i]);
    if (main == list->count && kept.count > 0)
        refuse(c, "role", "one contact must have the role To; give it to another contact first");
    *list = kept;
    tl_wipe(&kept, sizeof kept);
}

static void edit_contact(struct customer_change *c, struct tl_contact_list *list,
                         const struct tl_contact_change *change)
{
    const size_t place = change->contact != 0 ? change->contact - 1u : list->count;
    struct tl_contact_person one = {.role = tl_contact_is_empty(&list->at[0]) ? TL_WRITE_TO
                                                                              : TL_WRITE_COPY};

    if (change->contact > list->count || (change->contact == 0 && change->remove))
        refuse(c, "contact", "the customer has no contact with that number");
    else if (place == TL_CUSTOMER_CONTACTS_MAX)
        list->cut = true;
    if (c->status != TL_OK || list->cut)
        return;
    if (place < list->count)
        one = list->at[place];
    clean(c, one.name, sizeof one.name, change->name, "name");
    clean(c, one.email, sizeof one.email, change->email, "email");
    clean(c, one.phone, sizeof one.phone, change->phone, "phone");
    if (change->role != NULL && !tl_contact_role_find(change->role, &one.role))
        refuse(c, "role", "the role is to, copy or escalation");
    if (change->email != NULL)
        check_email(c, one.email);
    if (!change->remove && one.email[0] == '\0' && one.phone[0] == '\0')
        refuse(c, "email", "a contact needs an email address or a phone number");
    if (tl_contacts_find(list, one.email) != place &&
        tl_contacts_find(list, one.email) < list->count)
        refuse(c, "email", "another contact of this customer has that email address");
    one.listed = false;
    list->at[place] = change->remove ? (struct tl_contact_person){.listed = false} : one;
    list->count += place == list->count;
    tl_wipe(&one, sizeof one);
}

enum tl_status tl_customer_contact(struct tl_workspace *ws, const struct tl_contact_change *change,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct customer_change c = {.why = why};
    struct tl_contact_list list = {.count = 0};
    bool several;

    open_work(&c, ws, TL_RIGHT_VAULT);
    find(&c, &change->customer);
    if (begin(&c)) {
        struct tl_json *details = tl_json_object();

        tl_details_contacts(c.draft.record.details, &list);
        edit_contact(&c, &list, change);
        put_main_first(&c, &list);
        store_contacts(&c, details, &list);
        tl_draft_set(&c.draft, details, OF_CONTACTS, true);
        tl_json_free(details);
        commit(&c);
    }
    several = list.count > 1;
    tl_wipe(&list, sizeof list);
    return finish(&c, false, several, sink);
}

/* ---- details ---- */

/* Further addresses in the main contact's field become contacts of their own. */
static void take_emails(struct customer_change *c, struct tl_json *details, const char *cell)
{
    struct tl_contact_list lists[2] = {{.count = 0}};
    struct tl_contact_list *list = &lists[0];
    struct tl_contact_list *had = &lists[1];

    tl_details_contacts(details, had);
    tl_contacts_add_cell(list, cell);
    if (list->count == 0) {
        clean(c, had->at[0].email, sizeof had->at[0].email, cell, "email");
        tl_contacts_add(list, &had->at[0]);
    }
    for (size_t i = 0; i < list->count; i++) {
        check_email(c, list->at[i].email);
        list->at[i].listed = false;
    }
    if (list->at[0].name[0] == '\0')
        (void)memcpy(list->at[0].name, had->at[0].name, sizeof had->at[0].name);
    (void)memcpy(list->at[0].phone, had->at[0].phone, sizeof had->at[0].phone);
    for (size_t i = 1; i < had->count; i++)
        tl_contacts_add(list, &had->at[i]);
    store_contacts(c, details, list);
    tl_wipe(lists, sizeof lists);
}

static void check_language(struct customer_change *c, const char *language)
{
    struct tl_work_person person = {.name = ""};

    if (!TL_FITS(person.language, "%s", language) ||
        (language[0] != '\0' && tl_work_person_language(&person) == NULL))
        refuse(c, "language", "messages are written in English (en) or Spanish (es)");
}

static void take_details(struct customer_change *c, const struct tl_json *given)
{
    const char *email = tl_json_get_chars(given, "email");
    struct tl_json *details = tl_json_object();
    char text[TL_VAULT_VALUE_MAX + 1u];

    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++) {
        TL_COPY(text, tl_draft_text(&c->draft, f->name));
        if (f->max > 0 && f->part != TL_DETAIL_EMAIL)
            clean(c, text, f->max + 1u, tl_json_get_chars(given, f->name), f->name);
        tl_json_set_str(details, f->name, text);
    }
    tl_wipe(text, sizeof text);
    if (email != NULL && strcmp(email, tl_draft_text(&c->draft, "email")) != 0)
        take_emails(c, details, email);
    if (!tl_json_has_str(details, "language", tl_draft_text(&c->draft, "language")))
        check_language(c, tl_json_get_str(details, "language"));
    if (tl_json_get_chars(given, "name") != NULL && tl_json_has_str(details, "name", "") &&
        tl_draft_text(&c->draft, "name")[0] != '\0')
        refuse(c, "name", "the customer needs a name");
    tl_draft_set(&c->draft, details, TL_DETAILS_ALL, true);
    tl_json_free(details);
}

/* ---- group, person in charge, parent ---- */

/* A group that exists keeps its spelling. */
static void spell_group(struct tl_records *records, char group[TL_CUSTOMER_GROUP_MAX + 1u])
{
    struct tl_json *groups = tl_customer_groups(records);

    TL_EACH_ITEM (item, groups) {
        const char *name = tl_json_get_str(item, "name");

        if (tl_word_same(tl_bytes_str(name), tl_bytes_str(group)))
            TL_FORMAT_INTO(group, TL_CUSTOMER_GROUP_MAX + 1u, "%s", name);
    }
    tl_json_free(groups);
}

static struct tl_customer_care care_of(struct customer_change *c, const char *group,
                                       const char *staff)
{
    struct tl_customer_care care = {.staff = 0};

    clean(c, care.group, sizeof care.group, group, "group");
    if (c->status == TL_OK && care.group[0] != '\0')
        spell_group(c->w.records, care.group);
    if (c->status != TL_OK || staff == NULL || staff[0] == '\0')
        return care;
    if (tl_utf8_ok(tl_bytes_str(staff)))
        care.staff = tl_db_number(
            c->w.records->db,
            "SELECT id FROM staff WHERE removed_s = 0 AND (lower(login) = lower(?) OR seat = ?)",
            TL_VALUES(staff, staff), 0);
    if (care.staff == 0)
        refuse(c, "staff", "nobody on the staff has that login");
    return care;
}

static void take_care(struct tl_customer_draft *d, const struct tl_customer_care *care,
                      const char *group, const char *staff)
{
    if (group != NULL)
        (void)memcpy(d->record.care.group, care->group, sizeof care->group);
    if (staff != NULL)
        d->record.care.staff = care->staff;
}

static struct tl_found_record find_parent(struct customer_change *c,
                                          const struct tl_customer_change *change)
{
    struct tl_found_record parent = {.has_case = false};

    if (c->status != TL_OK || change->parent == NULL || change->parent[0] == '\0')
        return parent;
    c->status = tl_customer_record_find(
        &c->w, &(struct tl_customer_ref){change->parent, change->customer.source}, false, &parent,
        c->why);
    if (c->status == TL_ERR_NOT_FOUND || c->status == TL_ERR_USAGE) {
        c->status = TL_ERR_USAGE;
        c->why->field = "parent";
    }
    if (c->status == TL_OK)
        c->status = tl_customer_record_level(&c->w, &parent, NULL, c->why);
    return parent;
}

static void take_parent(struct customer_change *c, const struct tl_found_record *found)
{
    struct tl_json *jobs;
    struct tl_customer_draft parent;

    if (strcmp(found->id.text, c->draft.record.care.parent.text) == 0)
        return;
    if (found->id.text[0] == '\0') {
        tl_draft_set_parent(&c->draft, NULL);
        return;
    }
    jobs = tl_customer_jobs(c->w.records, &c->found.id);
    tl_customer_record_draft(&c->w, found, &parent);
    if (strcmp(found->id.text, c->found.id.text) == 0)
        refuse(c, "parent", "a customer cannot be a job of itself");
    else if (tl_json_count(jobs) > 0 || parent.record.care.parent.text[0] != '\0')
        refuse(c, "parent", "a job cannot have jobs of its own");
    else if (!tl_json_has_str(parent.record.about, "creditor",
                              tl_json_get_str(c->draft.record.about, "creditor")))
        refuse(c, "parent", "that is another creditor's customer");
    else if (tl_draft_text(&parent, "name")[0] == '\0')
        refuse(c, "parent", "give that customer a name first");
    tl_draft_set_parent(&c->draft, &parent);
    tl_draft_fini(&parent);
    tl_json_free(jobs);
}

/* ---- the whole ---- */

static void find_new(struct customer_change *c, const struct tl_customer_change *change,
                     char *number)
{
    const char *source = change->customer.source != NULL ? change->customer.source : "";
    const char *name = tl_json_get_chars(change->details, "name");
    struct tl_customer_record record;

    if (name == NULL || name[0] == '\0')
        refuse(c, "name", "the customer needs a name");
    clean(c, number, NUMBER_MAX + 1u, change->customer.text != NULL ? change->customer.text : name,
          change->customer.text != NULL ? "customer" : "name");
    if (number[0] == '\0')
        refuse(c, "name", "the customer needs a name");
    if (c->status != TL_OK)
        return;
    c->found.id = tl_customer_id(c->w.records, source, number);
    tl_customer_record_get(c->w.records, &c->found.id, &record);
    tl_json_set_str(record.about, "number", number);
    tl_customer_cases(&c->w, &record, &c->cases);
    if (c->cases.count > 0 || (record.stored && !record.erased) ||
        (change->customer.text == NULL &&
         tl_customer_id_named(c->w.records, source, number).text[0] != '\0'))
        c->status = tl_why_field(c->why, TL_ERR_CONFLICT,
                                 change->customer.text != NULL ? "customer" : "name",
                                 "this customer exists already");
    tl_customer_record_free(&record);
}

static bool is_other_state(const char *before, const char *now)
{
    const char *codes[] = {tl_state_code(tl_bytes_str(before)), tl_state_code(tl_bytes_str(now))};

    return codes[0] != NULL && codes[1] != NULL && strcmp(codes[0], codes[1]) != 0;
}

static void take_number(struct customer_change *c, const char *number, const char *source)
{
    if (c->draft.record.stored)
        c->status =
            tl_why_field(c->why, TL_ERR_CONFLICT, "customer", "this customer exists already");
    tl_json_set_str(c->draft.record.about, "number", number);
    tl_json_set_filled(c->draft.record.about, "source", source);
}

enum tl_status tl_customer_change(struct tl_workspace *ws, const struct tl_customer_change *change,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct customer_change c = {.why = why};
    struct tl_customer_care care;
    struct tl_found_record parent;
    char number[NUMBER_MAX + 1u] = "";
    bool moved = false;
    bool several = false;

    open_work(&c, ws, TL_RIGHT_VAULT);
    if (change->add)
        find_new(&c, change, number);
    else
        find(&c, &change->customer);
    care = care_of(&c, change->group, change->staff);
    parent = find_parent(&c, change);
    if (begin(&c)) {
        if (change->add)
            take_number(&c, number, change->customer.source);
        moved = is_other_state(tl_draft_text(&c.draft, "state"),
                               tl_json_get_str(change->details, "state"));
        take_details(&c, change->details);
        several = (c.draft.touched & TL_DETAIL(OTHERS)) != 0;
        take_care(&c.draft, &care, change->group, change->staff);
        if (change->parent != NULL)
            take_parent(&c, &parent);
        else if (change->add)
            tl_draft_find_parent(&c.draft, true);
        commit(&c);
    }
    if (c.status == TL_OK && (change->group != NULL || change->parent != NULL))
        tl_schedules_catch_up(ws);
    /* It may have entered or left a parent's pause. */
    if (c.status == TL_OK && (change->parent != NULL || tl_jobs_exist(&ws->records)))
        tl_customer_holds_extend(ws);
    return finish(&c, moved, several, sink);
}

/* ---- credit ---- */

static uint16_t limit_currency(struct customer_change *c, const char *code)
{
    const struct tl_currency *named = code != NULL ? tl_currency_find(tl_bytes_str(code)) : NULL;
    int64_t number = tl_json_get_int(c->draft.record.about, "credit_currency");

    if (code != NULL && named == NULL)
        refuse(c, "currency", "that is not a currency code");
    if (named != NULL)
        return (uint16_t)named->number;
    if (number == 0 && c->found.has_case)
        number = tl_db_number(c->w.book->db, "SELECT currency FROM case_now WHERE case_id = ?",
                              TL_VALUES(TL_ID_TEXT(&c->found.case_id)), 0);
    return number != 0 ? (uint16_t)number : TL_USD;
}

static void take_credit(struct customer_change *c, const struct tl_credit_terms *terms)
{
    struct tl_json *about = c->draft.record.about;
    const uint16_t currency = limit_currency(c, terms->currency);
    int64_t minor = terms->limit.minor;
    struct tl_why cause = {0};

    if (terms->limit.text != NULL &&
        tl_amount_typed(terms->limit.text, currency, &minor, &cause) != TL_OK)
        refuse(c, "amount", cause.text);
    if (terms->limit.text != NULL && c->status == TL_OK && (minor <= 0 || minor > TL_AMOUNT_MAX))
        refuse(c, "amount", "the limit is not above zero, or is too large");
    if (c->status == TL_OK && minor == 0 && !terms->no_limit && !terms->sets_hold)
        refuse(c, "amount", "give a limit, or set or end the credit hold");
    if (minor > 0 || terms->no_limit)
        TL_SET(about, TL_INT("credit_limit_minor", terms->no_limit ? 0 : minor),
               TL_INT("credit_currency", currency));
    if (terms->sets_hold)
        tl_json_set_bool(about, "credit_hold", terms->hold);
    c->draft.dirty = true;
}

enum tl_status tl_customer_credit(struct tl_workspace *ws, const struct tl_credit_terms *terms,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct customer_change c = {.why = why};

    open_work(&c, ws, TL_RIGHT_VAULT);
    find(&c, &terms->customer);
    if (begin(&c)) {
        take_credit(&c, terms);
        commit(&c);
    }
    return finish(&c, false, false, sink);
}

/* ---- many customers ---- */

static const struct tl_column changed[] = {TL_COLUMN("customers", "customers", NUMBER),
                                           TL_COLUMN_END};
const struct tl_shape tl_customers_changed_shape = {
    "customer.changed", "Changed customers", {{.columns = changed}}};

static enum tl_status emit_count(size_t count, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row = TL_OBJECT(TL_INT("customers", (int64_t)count));

    return tl_emit(sink, &tl_customers_changed_shape, &row, why);
}

enum tl_status tl_customers_assign(struct tl_workspace *ws,
                                   const struct tl_customers_assignment *request,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct tl_found_record *found = tl_mem_new(request->count + 1u, sizeof *found);
    struct customer_change c = {.why = why};
    struct tl_customer_care care;

    open_work(&c, ws, 0);
    if (request->group == NULL && request->staff == NULL)
        refuse(&c, "group", "give a group or a person in charge");
    care = care_of(&c, request->group, request->staff);
    for (size_t i = 0; i < request->count && c.status == TL_OK; i++)
        c.status = tl_why_wrap(
            why,
            tl_customer_record_find(&c.w, &(struct tl_customer_ref){.text = request->customers[i]},
                                    true, &found[i], why),
            "customer %zu of %zu", i + 1u, request->count);
    if (c.status == TL_OK) {
        tl_db_begin(c.w.records->db);
        for (size_t i = 0; i < request->count; i++) {
            tl_customer_record_draft(&c.w, &found[i], &c.draft);
            take_care(&c.draft, &care, request->group, request->staff);
            if (c.draft.record.stored || (found[i].has_case && c.draft.record.id.text[0] != '\0'))
                tl_draft_save(&c.draft);
            tl_draft_fini(&c.draft);
        }
        c.status = tl_records_commit(c.w.records->db, why);
    }
    if (c.status == TL_OK && request->group != NULL)
        tl_schedules_catch_up(ws);
    tl_mem_free(found);
    return c.status == TL_OK ? emit_count(request->count, sink, why) : c.status;
}

enum tl_status tl_customer_remove(struct tl_workspace *ws, const struct tl_customer_ref *customer,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct customer_change c = {.why = why};
    struct tl_json *jobs;

    open_work(&c, ws, TL_RIGHT_VAULT);
    find(&c, customer);
    tl_mem_free(c.cases.at);
    if (c.status != TL_OK)
        return c.status;
    tl_db_begin(c.w.records->db);
    jobs = tl_customer_jobs(c.w.records, &c.found.id);
    if (c.found.has_case || tl_customer_has_debts(c.w.records, &c.found.id))
        c.status = tl_why_set(why, TL_ERR_REFUSED,
                              "this customer has invoices; erasing the person from each of them "
                              "erases the record too");
    else if (tl_json_count(jobs) > 0)
        c.status = tl_why_set(why, TL_ERR_REFUSED, "this customer has jobs; remove those first");
    tl_json_free(jobs);
    if (c.status == TL_OK) {
        tl_customer_record_erase(c.w.records, &c.found.id);
        c.status = tl_records_commit(c.w.records->db, why);
    }
    tl_db_rollback(c.w.records->db);
    if (c.status == TL_OK && tl_records_scrub(c.w.records->db, &(struct tl_why){0}) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the records are busy, so the file keeps an encrypted copy until the next erasure");
    return c.status == TL_OK ? emit_count(1, sink, why) : c.status;
}
