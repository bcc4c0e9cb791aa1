/* Compares and changes a customer's details, part by part. */
#include "details.h"

#include "base/mem.h"
#include "import/own_data.h"
#include "records/customer_keys.h"

#include "tl/file.h"

#define ROOM(member) (sizeof((struct tl_work_person *)0)->member - 1u)

const struct tl_detail_field tl_detail_fields[] = {
    {"name", TL_DETAIL_NAME, ROOM(name), false},
    {"street", TL_DETAIL_POSTAL, ROOM(street), false},
    {"street2", TL_DETAIL_POSTAL, ROOM(street2), false},
    {"city", TL_DETAIL_POSTAL, ROOM(city), false},
    {"state", TL_DETAIL_POSTAL, ROOM(state), false},
    {"zip", TL_DETAIL_POSTAL, ROOM(postcode), false},
    {"country", TL_DETAIL_POSTAL, ROOM(country), false},
    {"email", TL_DETAIL_EMAIL, ROOM(email), false},
    {"phone", TL_DETAIL_PHONE, ROOM(phone), false},
    {"language", TL_DETAIL_LANGUAGE, ROOM(language), false},
    {TL_FIELD_CONTACT_NAME, TL_DETAIL_GREETING, ROOM(contact), false},
    {TL_FIELD_CONTACTS, TL_DETAIL_OTHERS, 0, false},
    {TL_FIELD_PARENT_NAME, TL_DETAIL_PARENT, 0, false},
    {"street" TL_OWN_MARK, TL_DETAIL_POSTAL, 0, true},
    {"email" TL_OWN_MARK, TL_DETAIL_EMAIL, 0, true},
    {"phone" TL_OWN_MARK, TL_DETAIL_PHONE, 0, true},
    {"language" TL_OWN_MARK, TL_DETAIL_LANGUAGE, 0, true},
    {.name = NULL}};
#define PART_FIELDS_MAX 6u

/* ---- details ---- */

int64_t tl_details_hash(const struct tl_records *records, const struct tl_json *details,
                        uint32_t part)
{
    const char *texts[PART_FIELDS_MAX];
    size_t count = 0;
    bool any = false;

    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++) {
        if (f->part != part || f->mark)
            continue;
        texts[count] = tl_json_get_str(details, f->name);
        any = texts[count++][0] != '\0' || any;
    }
    return any ? tl_person_hash(records, texts, count) : 0;
}

const char *tl_details_mark(const struct tl_json *details, uint32_t part)
{
    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++)
        if (f->part == part && f->mark)
            return tl_json_get_str(details, f->name);
    return "";
}

/* An empty text takes no room unless it replaces another. */
static void set_text(struct tl_json *details, const char *field, const char *text)
{
    if (strcmp(tl_json_get_str(details, field), text) != 0)
        tl_json_set_str(details, field, text);
}

struct tl_json *tl_details_of_vault(const struct tl_personal *data,
                                    const struct tl_work_person *person, bool business)
{
    const char *const known[][2] = {{"name", person->name},
                                    {"street", person->street},
                                    {"street2", person->street2},
                                    {"city", person->city},
                                    {"state", person->state},
                                    {"zip", person->postcode},
                                    {"country", person->country},
                                    {"email", person->email},
                                    {"phone", person->phone},
                                    {"language", person->language},
                                    {TL_FIELD_CONTACT_NAME, person->contact}};
    struct tl_json *details = tl_json_object();
    struct tl_list fields = data->fields;
    struct tl_personal_field field;

    for (size_t i = 0; i < TL_COUNT(known); i++)
        set_text(details, known[i][0], known[i][1]);
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++)
            if (f->max == 0 && field.value.len > 0 &&
                tl_bytes_eq(field.name, tl_bytes_str(f->name)))
                tl_json_set(details, f->name, tl_json_text(field.value));
    if (business)
        (void)tl_details_split_email(details);
    return details;
}

bool tl_details_split_email(struct tl_json *details)
{
    const char *cell = tl_json_get_str(details, "email");
    struct tl_contact_list list = {.count = 0};
    char *others;
    bool whole;

    if (strchr(cell, '@') == strrchr(cell, '@') && strchr(cell, '<') == NULL)
        return true;
    tl_contacts_add_cell(&list, cell);
    if (list.count == 0)
        return !list.cut;
    tl_contacts_add_field(&list, tl_bytes_str(tl_json_get_str(details, TL_FIELD_CONTACTS)));
    others = tl_contacts_field(&list, 1);
    set_text(details, "email", list.at[0].email);
    if (list.at[0].name[0] != '\0')
        set_text(details, TL_FIELD_CONTACT_NAME, list.at[0].name);
    set_text(details, TL_FIELD_CONTACTS, others);
    tl_mem_free(others);
    whole = !list.cut;
    tl_wipe(&list, sizeof list);
    return whole;
}

void tl_details_contacts(const struct tl_json *details, struct tl_contact_list *out)
{
    struct tl_contact_person *main = &out->at[0];

    *out = (struct tl_contact_list){.count = 1};
    TL_COPY(main->name, tl_json_get_str(details, TL_FIELD_CONTACT_NAME));
    TL_COPY(main->email, tl_json_get_str(details, "email"));
    TL_COPY(main->phone, tl_json_get_str(details, "phone"));
    tl_contacts_add_field(out, tl_bytes_str(tl_json_get_str(details, TL_FIELD_CONTACTS)));
}

void tl_details_set_contacts(struct tl_json *details, const struct tl_contact_list *list)
{
    char *others = tl_contacts_field(list, 1);

    set_text(details, TL_FIELD_CONTACT_NAME, list->at[0].name);
    set_text(details, "email", list->at[0].email);
    set_text(details, "phone", list->at[0].phone);
    set_text(details, TL_FIELD_CONTACTS, others);
    tl_mem_free(others);
}

/* ---- a record ---- */

static void numbers_read(int64_t out[TL_CUSTOMER_PARTS], const struct tl_json *array)
{
    for (size_t i = 0; i < TL_CUSTOMER_PARTS; i++)
        if (!tl_json_number(tl_json_at(array, i), &out[i]))
            out[i] = 0;
}

static struct tl_json *numbers_new(const int64_t numbers[TL_CUSTOMER_PARTS])
{
    struct tl_json *array = tl_json_array();

    for (size_t i = 0; i < TL_CUSTOMER_PARTS; i++)
        tl_json_add(array, tl_json_int(numbers[i]));
    return array;
}

void tl_draft_init(struct tl_customer_draft *d, struct tl_records *records,
                   struct tl_customer_record *take)
{
    *d = (struct tl_customer_draft){.records = records,
                                    .record = *take,
                                    .by_hand = (uint32_t)tl_json_get_int(take->about, "by_hand"),
                                    .listed = tl_json_get_bool(take->about, "listed"),
                                    .next_revision = take->revision + 1,
                                    .cared = take->care};
    d->record.stored = take->stored && !take->erased;
    numbers_read(d->changed, tl_json_get(take->about, "changed"));
    numbers_read(d->given, tl_json_get(take->about, "given"));
    take->details = take->about = NULL;
}

void tl_draft_open(struct tl_customer_draft *d, struct tl_records *records,
                   const struct tl_customer_id *id)
{
    struct tl_customer_record record;

    tl_customer_record_get(records, id, &record);
    tl_draft_init(d, records, &record);
}

void tl_draft_fini(struct tl_customer_draft *d)
{
    tl_customer_record_free(&d->record);
}

const char *tl_draft_text(const struct tl_customer_draft *d, const char *field)
{
    return tl_json_get_str(d->record.details, field);
}

int64_t tl_draft_hash(const struct tl_customer_draft *d, uint32_t part)
{
    return tl_details_hash(d->records, d->record.details, part);
}

static bool is_new(const struct tl_customer_draft *d, const struct tl_json *from,
                   const struct tl_detail_field *f)
{
    const char *text = tl_json_get_str(from, f->name);

    return (!f->mark || text[0] != '\0') && strcmp(text, tl_draft_text(d, f->name)) != 0;
}

void tl_draft_set(struct tl_customer_draft *d, const struct tl_json *from, uint32_t parts,
                  bool by_hand)
{
    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++) {
        const uint32_t bit = 1u << f->part;

        if ((parts & bit) == 0 || !is_new(d, from, f))
            continue;
        if ((d->touched & bit) == 0)
            d->before[f->part] = tl_draft_hash(d, f->part);
        tl_json_set_str(d->record.details, f->name, tl_json_get_str(from, f->name));
        d->record.revision = d->changed[f->part] = d->next_revision;
        d->by_hand = by_hand ? d->by_hand | bit : d->by_hand & ~bit;
        d->touched |= bit;
        d->dirty = true;
    }
}

void tl_draft_insist(struct tl_customer_draft *d, uint32_t parts)
{
    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        if ((parts >> part & 1u) != 0 && tl_draft_hash(d, part) != 0)
            d->record.revision = d->changed[part] = d->next_revision;
    d->by_hand |= parts;
    d->dirty = true;
}

/* ---- what a file offers ---- */

/* A file's further addresses replace those of the last file.  The contacts that staff added stay,
 * and so does what they entered about the others. */
static void take_others(struct tl_customer_draft *d, const struct tl_json *from)
{
    struct tl_contact_list lists[3];
    struct tl_contact_list *had = &lists[0];
    struct tl_contact_list *offered = &lists[1];
    struct tl_contact_list *merged = &lists[2];
    struct tl_json *details = tl_json_object();

    tl_details_contacts(d->record.details, had);
    tl_details_contacts(from, offered);
    *merged = (struct tl_contact_list){.at = {had->at[0]}, .count = 1};
    for (size_t i = 1; i < had->count; i++)
        if (!had->at[i].listed || tl_contacts_find(offered, had->at[i].email) < offered->count)
            tl_contacts_add(merged, &had->at[i]);
    for (size_t i = 1; i < offered->count; i++)
        tl_contacts_add(merged, &offered->at[i]);
    tl_details_set_contacts(details, merged);
    tl_draft_set(d, details, TL_DETAIL(OTHERS), false);
    tl_json_free(details);
    tl_wipe(lists, sizeof lists);
}

/* A state alone, as a list may have it for the jurisdiction, must not remove the street. */
static void take_part(struct tl_customer_draft *d, const struct tl_json *from, uint32_t part)
{
    struct tl_json *merged = tl_json_object();
    const bool whole = part != TL_DETAIL_POSTAL || tl_json_get_str(from, "street")[0] != '\0';

    for (const struct tl_detail_field *f = tl_detail_fields; f->name != NULL; f++) {
        const char *text = tl_json_get_str(from, f->name);

        if (f->part == part)
            set_text(merged, f->name, whole || text[0] != '\0' ? text : tl_draft_text(d, f->name));
    }
    tl_draft_set(d, merged, 1u << part, false);
    tl_json_free(merged);
}

static void note_given(struct tl_customer_draft *d, uint32_t part, int64_t hash)
{
    d->dirty = d->dirty || d->given[part] != hash;
    d->given[part] = hash;
}

/* A cell with one address says that there are no others. */
static bool states(const struct tl_json *from, uint32_t part, int64_t hash)
{
    return hash != 0 || (part == TL_DETAIL_OTHERS && tl_json_get_str(from, "email")[0] != '\0');
}

uint32_t tl_draft_offer(struct tl_customer_draft *d, const struct tl_json *from, uint32_t parts)
{
    const int64_t email = tl_draft_hash(d, TL_DETAIL_EMAIL);
    uint32_t differing = 0;

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++) {
        const int64_t hash =
            (parts >> part & 1u) != 0 ? tl_details_hash(d->records, from, part) : 0;
        const bool wins =
            hash != d->given[part] && tl_details_mark(d->record.details, part)[0] == '\0';

        if ((parts >> part & 1u) == 0 || !states(from, part, hash))
            continue;
        if (wins && part == TL_DETAIL_OTHERS)
            take_others(d, from);
        else if (wins)
            take_part(d, from, part);
        else if (hash != 0 && hash != tl_draft_hash(d, part))
            differing |= 1u << part;
        note_given(d, part, hash);
    }
    /* Another mailbox may be another person's, who must not be greeted by the old name. */
    if (email != 0 && email != tl_draft_hash(d, TL_DETAIL_EMAIL) &&
        tl_json_get_str(from, TL_FIELD_CONTACT_NAME)[0] == '\0')
        tl_draft_set(d, from, TL_DETAIL(GREETING), false);
    return differing;
}

/* A blank counts once, so an address that a file adds afterward stays.  So does a correction. */
void tl_draft_erase_removed(struct tl_customer_draft *d, const struct tl_json *from)
{
    static const struct {
        const char *field;
        uint32_t part;
    } ways[] = {
        {"street", TL_DETAIL_POSTAL}, {"email", TL_DETAIL_EMAIL}, {"phone", TL_DETAIL_PHONE}};
    const int64_t known = tl_json_get_int(d->record.about, "blank");
    uint32_t blank = 0;

    for (size_t i = 0; i < TL_COUNT(ways); i++) {
        const uint32_t part = ways[i].part;

        if (tl_json_get_str(from, ways[i].field)[0] != '\0')
            continue;
        blank |= 1u << part;
        if (((known | d->by_hand) >> part & 1u) != 0 || d->given[part] == 0)
            continue;
        tl_draft_set(d, from, 1u << part, false);
        note_given(d, part, 0);
        if (part != TL_DETAIL_EMAIL)
            continue;
        take_others(d, from);
        note_given(d, TL_DETAIL_OTHERS, 0);
    }
    d->dirty = d->dirty || blank != known;
    if (blank != known)
        tl_json_set_int(d->record.about, "blank", blank);
}

static uint32_t changed_since(const struct tl_customer_draft *d, int64_t revision)
{
    uint32_t parts = 0;

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        parts |= (uint32_t)(d->changed[part] > revision) << part;
    return parts;
}

uint32_t tl_draft_corrected_since(const struct tl_customer_draft *d, int64_t revision)
{
    return changed_since(d, revision) & d->by_hand;
}

uint32_t tl_draft_parts_since(const struct tl_customer_draft *d, int64_t revision)
{
    const uint32_t emails = TL_DETAIL(EMAIL) | TL_DETAIL(OTHERS);
    const uint32_t parts = changed_since(d, revision);

    /* A debt's vault can have all addresses in one field, so a change of one rewrites them all. */
    return (parts & emails) != 0 ? parts | emails : parts;
}

/* ---- jobs ---- */

#define SHARED_PARTS (TL_DETAILS_ALL & ~(TL_DETAIL(NAME) | TL_DETAIL(PARENT)))
#define OF_CONTACTS  (TL_DETAIL(GREETING) | TL_DETAIL(OTHERS))

/* "Acme:Warehouse" says so itself. */
static void name_parent(struct tl_customer_draft *job, const char *parent)
{
    const char *name = tl_draft_text(job, "name");
    const size_t len = strlen(parent);
    struct tl_json *details = tl_json_object();

    if (strncmp(name, parent, len) != 0 || name[len] != ':')
        set_text(details, TL_FIELD_PARENT_NAME, parent);
    tl_draft_set(job, details, TL_DETAIL(PARENT), false);
    tl_json_free(details);
}

static void take_from_parent(struct tl_customer_draft *job, const struct tl_customer_draft *parent,
                             uint32_t parts)
{
    tl_draft_set(job, parent->record.details, parts & parent->by_hand, true);
    tl_draft_set(job, parent->record.details, parts & ~parent->by_hand, false);
}

void tl_draft_set_parent(struct tl_customer_draft *d, const struct tl_customer_draft *parent)
{
    struct tl_customer_care *care = &d->record.care;
    uint32_t lacking = 0;

    d->dirty = true;
    tl_json_set_bool(d->record.about, "parent_known", true);
    care->parent = parent != NULL ? parent->record.id : (struct tl_customer_id){""};
    name_parent(d, parent != NULL ? tl_draft_text(parent, "name") : "");
    if (parent == NULL)
        return;
    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        lacking |= (uint32_t)(tl_draft_hash(d, part) == 0) << part;
    if ((lacking & TL_DETAIL(EMAIL)) == 0 &&
        tl_draft_hash(d, TL_DETAIL_EMAIL) != tl_draft_hash(parent, TL_DETAIL_EMAIL))
        lacking &= ~OF_CONTACTS;
    take_from_parent(d, parent, lacking & SHARED_PARTS);
    /* A file that repeats the parent's old details must not undo a correction for the job. */
    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS && !d->record.stored; part++)
        if (((SHARED_PARTS & parent->by_hand) >> part & 1u) != 0 && d->given[part] != 0 &&
            d->given[part] == parent->given[part])
            take_from_parent(d, parent, 1u << part);
    if (care->group[0] == '\0')
        (void)memcpy(care->group, parent->record.care.group, sizeof care->group);
    if (care->staff == 0)
        care->staff = parent->record.care.staff;
}

static void store(struct tl_customer_draft *d)
{
    tl_json_set(d->record.about, "changed", numbers_new(d->changed));
    tl_json_set(d->record.about, "given", numbers_new(d->given));
    tl_json_set_int(d->record.about, "by_hand", d->by_hand);
    tl_json_set_bool(d->record.about, "listed", d->listed);
    tl_customer_record_put(d->records, &d->record);
}

static void make_parent(struct tl_customer_draft *parent, const char *name, const char *source)
{
    tl_json_set_str(parent->record.details, "name", name);
    tl_json_set_str(parent->record.about, "number", name);
    set_text(parent->record.about, "source", source);
    parent->record.stored = true;
    store(parent);
}

void tl_draft_find_parent(struct tl_customer_draft *d, bool make)
{
    const struct tl_json *about = d->record.about;
    const char *name = tl_draft_text(d, "name");
    const char *source = tl_json_get_str(about, "source");
    const bool unnumbered = strcmp(name, tl_json_get_str(about, "number")) == 0;
    const size_t len = strcspn(name, ":");
    struct tl_customer_draft parent;
    struct tl_customer_id id;
    char *root;

    if (len == 0 || name[len] != ':' || tl_json_get_bool(about, "parent_known") ||
        tl_json_get(about, "creditor") != NULL)
        return;
    root = tl_mem_copy(name, len);
    id = tl_customer_id_named(d->records, source, root);
    if (id.text[0] == '\0' && unnumbered)
        id = tl_customer_id(d->records, source, root);
    tl_draft_open(&parent, d->records, &id);
    if (make && !parent.record.stored && !parent.record.erased)
        make_parent(&parent, root, source);
    if (parent.record.stored && parent.record.care.parent.text[0] == '\0')
        tl_draft_set_parent(d, &parent);
    tl_draft_fini(&parent);
    tl_mem_free(root);
}

static void follow_parent(struct tl_customer_draft *job, const struct tl_customer_draft *parent)
{
    const struct tl_customer_care *now = &parent->record.care;
    struct tl_customer_care *care = &job->record.care;
    const int64_t mailbox = (parent->touched & TL_DETAIL(EMAIL)) != 0
                                ? parent->before[TL_DETAIL_EMAIL]
                                : tl_draft_hash(parent, TL_DETAIL_EMAIL);
    uint32_t parts = 0;

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        if (((parent->touched & SHARED_PARTS) >> part & 1u) != 0 &&
            tl_draft_hash(job, part) == parent->before[part] &&
            tl_details_mark(job->record.details, part)[0] == '\0')
            parts |= 1u << part;
    /* The main contact's name belongs to the mailbox. */
    if (tl_draft_hash(job, TL_DETAIL_EMAIL) != mailbox)
        parts &= ~TL_DETAIL(GREETING);
    take_from_parent(job, parent, parts);
    name_parent(job, tl_draft_text(parent, "name"));
    if (strcmp(care->group, parent->cared.group) == 0)
        (void)memcpy(care->group, now->group, sizeof care->group);
    if (care->staff == parent->cared.staff)
        care->staff = now->staff;
    if (job->dirty || care->staff != job->cared.staff || strcmp(care->group, job->cared.group) != 0)
        store(job);
}

void tl_draft_save(struct tl_customer_draft *d)
{
    const struct tl_customer_care *care = &d->record.care;
    const bool cared = care->staff != d->cared.staff || strcmp(care->group, d->cared.group) != 0;
    struct tl_json *jobs;

    if (!d->dirty && !cared && d->record.stored)
        return;
    store(d);
    if (d->alone || !d->record.stored || (d->touched == 0 && !cared))
        return;
    jobs = tl_customer_jobs(d->records, &d->record.id);
    TL_EACH_ITEM (item, jobs) {
        struct tl_customer_draft job;
        struct tl_customer_id id;

        TL_COPY(id.text, tl_json_chars(item));
        tl_draft_open(&job, d->records, &id);
        follow_parent(&job, d);
        tl_draft_fini(&job);
    }
    tl_json_free(jobs);
}
