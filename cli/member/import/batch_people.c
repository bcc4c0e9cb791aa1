/* Compares what the rows say of each person with the vault, and sends what is new there. */
#include "batch_people.h"

#include "tl/clock.h"
#include "tl/vault.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/asks.h"
#include "client/business_date.h"
#include "client/findings.h"
#include "client/vault_send.h"
#include "own_data.h"
#include "private.h"
#include "records/address_marks.h"
#include "records/billed_to.h"
#include "records/labels.h"
#include "workspace/creditor.h"

/* Pauses between looks for a delivery.  They double while nothing arrives: 8 seconds in all. */
#define PAUSE_FIRST_MS 250u
#define PAUSE_LAST_MS  4000u

/* The contract's reason when another writer was first (personal_data.c). */
#define ATTEMPTS 4u

#define BATCHES 2u
/* While closed days have work left, an entry sets off that of its case, and the contract defers the
 * rest of an envelope that causes too much. */
#define ENVELOPE_ENTRIES        1024u
#define ENVELOPE_ENTRIES_BEHIND 256u
/* The node answers only between blocks.  With fewer pages under way, it runs out of entries. */
#define AHEAD ((size_t)TL_VAULT_ITEMS_MAX / TL_ASKS_PAGE)
#define PAGES (2u * AHEAD + 1u)

/* ---- by case ----------------------------------------------------------- */

/* Fields of one case while they are put together. */
struct person {
    struct tl_list fields;
    struct tl_buf buf;
    uint64_t mark[TL_VAULT_FIELDS_MAX]; /* of each name, which saves decoding the list for it */
    bool changed;
    bool renewed; /* by tl_people_renew */
    bool copied;  /* these two by tl_people_copy */
    bool corrected;
    bool overruled;   /* the file differs from what the debtor gave */
    uint32_t missing; /* the data is not here: the members entitled to it; else 0 */
    struct tl_file_consents consents;
    uint64_t first_leaf; /* of those */
    struct tl_vault_mark addresses;
};

static void add_field(void *host, const struct tl_vault_text *text)
{
    struct person *person = host;
    const uint64_t mark = tl_fnv(TL_FNV_START, text->name);

    if (text->name.len == 0) {
        person->renewed = person->renewed || text->value.len == 0;
        person->copied = person->copied || text->value.len > 0;
        person->corrected =
            person->corrected || tl_bytes_eq(text->value, tl_bytes_str(TL_PEOPLE_CORRECTED));
    }
    if (text->name.len == 0 || person->fields.count == TL_VAULT_FIELDS_MAX)
        return;
    for (uint32_t i = 0; i < person->fields.count; i++)
        if (person->mark[i] == mark && tl_vault_text_has(person->fields, text->name))
            return;
    person->mark[person->fields.count] = mark;
    tl_list_add(&person->fields, &person->buf, &tl_vault_text_record, text);
}

static void take_text(void *host, const struct tl_vault_text *text)
{
    struct person *person = host;

    if (!tl_file_consents_take(&person->consents, text))
        add_field(person, text);
}

static enum tl_status gather(struct tl_people *people, size_t from, bool repeats_too,
                             struct person *person, struct tl_why *why)
{
    person->fields = (struct tl_list){TL_BYTES_NONE, 0};
    person->buf.len = 0;
    person->overruled = person->renewed = person->copied = person->corrected = false;
    person->missing = 0;
    person->first_leaf = people->first_leaf;
    person->addresses = (struct tl_vault_mark){.text = ""};
    if (person->consents.any)
        person->consents = (struct tl_file_consents){.any = false};
    return tl_people_each(people, from, repeats_too, take_text, person, why);
}

/* ---- what is there already --------------------------------------------- */

/* The vault's fields of one case. */
struct stored {
    struct tl_list list;
    struct tl_vault_text text[TL_VAULT_FIELDS_MAX];
    size_t count;
};

static void stored_read(struct stored *stored, struct tl_list list)
{
    struct tl_personal_field field;

    stored->list = list;
    stored->count = 0;
    while (stored->count < TL_VAULT_FIELDS_MAX &&
           tl_list_next(&list, &tl_personal_field_record, &field))
        stored->text[stored->count++] = (struct tl_vault_text){field.name, field.value};
}

static bool same_value(const struct stored *stored, const struct tl_vault_text *text)
{
    for (size_t i = 0; i < stored->count; i++)
        if (tl_bytes_eq(stored->text[i].name, text->name))
            return tl_bytes_eq(stored->text[i].value, text->value);
    return false;
}

static struct tl_bytes value_of(const struct stored *stored, struct tl_bytes name)
{
    for (size_t i = 0; i < stored->count; i++)
        if (tl_bytes_eq(stored->text[i].name, name))
            return stored->text[i].value;
    return TL_BYTES_NONE;
}

/* The customer number differs; or without one, the name. */
static bool is_other_person(const struct stored *stored, struct tl_list fields)
{
    struct tl_vault_text text;
    bool differs = false;

    while (tl_list_next(&fields, &tl_vault_text_record, &text)) {
        const struct tl_bytes known = value_of(stored, text.name);

        if (known.len > 0 && tl_bytes_eq(text.name, tl_bytes_str(TL_LABEL_CUSTOMER)))
            return !tl_word_same(known, text.value);
        if (known.len > 0 && tl_bytes_eq(text.name, tl_bytes_str("name")))
            differs = !tl_word_same(known, text.value);
    }
    return differs;
}

/* What stays is about the debt: its number, its creditor, and its entries' texts (TYPE.field). */
static void forget_person(struct stored *stored)
{
    size_t kept = 0;

    for (size_t i = 0; i < stored->count; i++) {
        const struct tl_bytes name = stored->text[i].name;

        if (tl_bytes_eq(name, tl_bytes_str(TL_LABEL_NUMBER)) ||
            tl_bytes_eq(name, tl_bytes_str(TL_LABEL_CREDITOR)) ||
            tl_bytes_eq(name, tl_bytes_str(TL_FIELD_OWNER_NAME)) ||
            (name.len > 0 && memchr(name.ptr, '.', name.len) != NULL))
            stored->text[kept++] = stored->text[i];
    }
    stored->count = kept;
}

/* What the ledger and the vault have of a page of cases. */
struct kept {
    uint32_t first[TL_ASKS_PAGE]; /* each case's first run */
    size_t count;
    struct tl_asks vaults;
    struct tl_asks data;
    struct kept_case {
        bool erased;       /* or about to be */
        bool stored;       /* the ledger names data, */
        uint32_t entitled; /* for these members, */
        size_t number;     /* which this question asks for */
    } of[TL_ASKS_PAGE];
};

static enum tl_status ask_data(struct kept *kept, size_t i, const struct tl_id *id,
                               struct tl_why *why)
{
    const enum tl_status found = tl_asks_answer(&kept->vaults, i).status;
    struct kept_case *one = &kept->of[i];
    struct tl_case_page page;
    struct tl_case_item item;
    struct tl_vault vault;
    enum tl_status status;

    *one = (struct kept_case){.stored = false};
    /* A key that only writes cannot look; the node refuses erased cases. */
    if (found == TL_ERR_NOT_FOUND || found == TL_ERR_DENIED)
        return TL_OK;
    status = tl_asks_take(&kept->vaults, i, &tl_case_page_record, &page, why);
    if (status != TL_OK || !tl_list_next(&page.cases, &tl_case_item_record, &item))
        return status;
    if (tl_record_decode(&tl_vault_record, &vault, item.value) != TL_OK)
        return tl_undecodable("ERASURES", why);
    one->erased = vault.stage != TL_VAULT_OPEN;
    one->stored = !one->erased && vault.version != 0; /* else it has only documents */
    one->entitled = vault.entitled;
    if (one->stored)
        one->number = tl_asks_add(&kept->data, &tl_vault_query_record,
                                  &(struct tl_vault_query){*id, tl_bytes_str("import")});
    return TL_OK;
}

static void start_vaults(struct kept *kept, struct tl_client *client,
                         const struct tl_people *people)
{
    kept->vaults.method = TL_METHOD_ERASURES;
    kept->data.method = TL_METHOD_VAULT_GET;
    for (size_t i = 0; i < kept->count; i++)
        (void)tl_asks_add(
            &kept->vaults, &tl_erasure_query_record,
            &(struct tl_erasure_query){.case_id = people->run[kept->first[i]].case_id});
    tl_asks_start(&kept->vaults, client);
}

static enum tl_status start_data(struct kept *kept, struct tl_client *client,
                                 const struct tl_people *people, struct tl_why *why)
{
    enum tl_status status = tl_asks_send(&kept->vaults, client, why);

    for (size_t i = 0; i < kept->count && status == TL_OK; i++)
        status = ask_data(kept, i, &people->run[kept->first[i]].case_id, why);
    if (status == TL_OK)
        tl_asks_start(&kept->data, client);
    return status;
}

static void kept_clear(struct kept *kept)
{
    tl_asks_clear(&kept->vaults);
    tl_asks_clear(&kept->data);
    kept->count = 0;
}

static bool has_value(const struct stored *stored, struct tl_bytes name)
{
    for (size_t i = 0; i < stored->count; i++)
        if (stored->text[i].value.len > 0 && tl_word_same(stored->text[i].name, name))
            return true;
    return false;
}

/* Drops a copy's empty texts that have nothing to remove, and with `protects` what the debtor gave.
 */
static void drop_fields(struct person *person, const struct stored *stored, bool protects)
{
    const size_t len = person->buf.len;
    struct tl_list fields = {.count = person->fields.count};
    struct tl_vault_text text;
    char *copy;

    if (!protects && !person->copied)
        return;
    copy = tl_mem_copy((const char *)person->buf.ptr, len);
    fields.raw = tl_bytes(copy, len);
    person->fields = (struct tl_list){TL_BYTES_NONE, 0};
    person->buf.len = 0;
    while (tl_list_next(&fields, &tl_vault_text_record, &text)) {
        const char *stronger = protects ? tl_billed_field_yields_to(text.name) : NULL;

        if (stronger != NULL && tl_own_data_has(stored->list, tl_bytes_str(stronger)))
            text.value = tl_bytes_str("");
        if ((person->copied || stronger != NULL) && text.value.len == 0 &&
            !has_value(stored, text.name))
            continue;
        if (!protects || !tl_own_data_has(stored->list, text.name))
            add_field(person, &text);
        else if (!same_value(stored, &text))
            person->overruled = true;
    }
    tl_mem_free_wiped(copy, len);
}

static bool is_lost(const struct kept *kept, size_t i)
{
    const enum tl_status status =
        kept->of[i].stored ? tl_asks_answer(&kept->data, kept->of[i].number).status : TL_OK;

    return status == TL_ERR_NOT_FOUND || status == TL_ERR_CORRUPT;
}

static bool mark_addresses(struct person *person, const struct tl_personal *before)
{
    return tl_address_mark_make(&person->addresses,
                                &(struct tl_address_comparison){before->fields, before->version,
                                                                person->fields, &person->consents,
                                                                person->first_leaf});
}

/* Adds what is kept and not named now; nothing changed: nothing is put. */
static enum tl_status compare(struct person *person, const struct kept *kept, size_t i,
                              struct tl_why *why)
{
    const struct kept_case *one = &kept->of[i];
    struct tl_personal now;
    struct tl_list fields;
    struct stored stored;
    struct tl_vault_text text;
    enum tl_status status;

    person->changed = !one->erased && !one->stored; /* the erased do not come back by a file */
    stored.count = 0;
    if (!one->stored) {
        (void)mark_addresses(person, &(struct tl_personal){.version = 0});
        return TL_OK;
    }
    if (is_lost(kept, i)) {
        drop_fields(person, &stored, false);
        person->changed = true;
        person->missing = one->entitled;
        return TL_OK;
    }
    status = tl_asks_take(&kept->data, one->number, &tl_personal_record, &now, why);
    if (status != TL_OK)
        return status;
    stored_read(&stored, now.fields);
    if (person->renewed && is_other_person(&stored, person->fields))
        forget_person(&stored);
    drop_fields(person, &stored, !person->corrected && tl_own_data_any(stored.text, stored.count));
    fields = person->fields;
    while (!person->changed && tl_list_next(&fields, &tl_vault_text_record, &text))
        person->changed = !same_value(&stored, &text);
    if (!person->changed && !person->consents.any)
        return TL_OK;
    for (size_t k = 0; k < stored.count; k++)
        add_field(person, &stored.text[k]);
    person->changed = mark_addresses(person, &now) || person->changed;
    return TL_OK;
}

/* ---- sending ----------------------------------------------------------- */

static enum tl_status submit(void *context, struct tl_bytes entry, struct tl_why *why)
{
    return tl_submitter_add(context, entry, why);
}

struct batch_people_sender {
    struct tl_client *client;
    struct tl_submitter *submitter;
    struct tl_vault_batch batch[BATCHES]; /* the node stores one while the other is filled */
    size_t filling;
    int32_t date;
    struct tl_people *people;
    struct person person;
    uint64_t put;
    struct tl_people_misses misses;
    bool overtaken; /* another writer stored a version between our look and our entry */
    struct tl_holders holders;
    uint32_t *waiting; /* cases that others may deliver, by their first run */
    size_t waiting_count;
    size_t waiting_cap;
};

/* Starts the batch that was filled, and completes the other, which is filled next. */
static enum tl_status turn(struct batch_people_sender *s, struct tl_why *why)
{
    const struct tl_vault_each each = {submit, s->submitter};

    tl_vault_batch_start(&s->batch[s->filling], s->client);
    s->filling = (s->filling + 1u) % BATCHES;
    return tl_vault_batch_send(&s->batch[s->filling], s->client, s->date, &each, why);
}

static enum tl_status flush(struct batch_people_sender *s, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < BATCHES && status == TL_OK; i++)
        status = turn(s, why);
    return status;
}

static enum tl_status send_one(struct batch_people_sender *s, const struct tl_id *id,
                               const struct person *person, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (tl_vault_batch_add(&s->batch[s->filling], id, person->fields, &person->addresses))
        return TL_OK;
    status = turn(s, why);
    if (status == TL_OK &&
        !tl_vault_batch_add(&s->batch[s->filling], id, person->fields, &person->addresses))
        status = tl_why_set(why, TL_ERR_LIMIT, "the personal data of one case is too long");
    return status;
}

static void add_waiting(struct batch_people_sender *s, uint32_t from)
{
    TL_APPEND(s->waiting, s->waiting_count, s->waiting_cap, from);
}

/* Sends case `i` of the page.  If its data is missing and one of the members `awaited` may have it,
 * the case joins those that wait. */
static enum tl_status send_case(struct batch_people_sender *s, const struct kept *kept, size_t i,
                                uint32_t awaited, struct tl_why *why)
{
    const uint32_t from = kept->first[i];
    const struct tl_id *id = &s->people->run[from].case_id;
    const bool lacks = !kept->of[i].stored || is_lost(kept, i);
    enum tl_status status = gather(s->people, from, lacks, &s->person, why);

    if (status == TL_OK)
        status = compare(&s->person, kept, i, why);
    s->misses.overruled += s->person.overruled;
    if (status == TL_OK && s->person.missing != 0 && !s->holders.known)
        status = tl_holders_look(&s->holders, s->client, why);
    if (status != TL_OK || !s->person.changed || s->person.fields.count == 0)
        return status;
    if ((s->person.missing & s->holders.others & awaited) == 0) {
        s->put++;
        return send_one(s, id, &s->person, why);
    }
    add_waiting(s, from);
    return TL_OK;
}

static enum tl_status send_page(struct batch_people_sender *s, struct kept *kept, uint32_t awaited,
                                struct tl_why *why)
{
    enum tl_status status = tl_asks_send(&kept->data, s->client, why);

    for (size_t i = 0; i < kept->count && status == TL_OK; i++)
        status = send_case(s, kept, i, awaited, why);
    kept_clear(kept);
    return status;
}

/* The node looks at the vaults of some pages, and at the data of others, while one is compared. */
static enum tl_status send_cases(struct batch_people_sender *s, const uint32_t *first, size_t count,
                                 uint32_t awaited, struct tl_why *why)
{
    struct kept *page = tl_mem_new(PAGES, sizeof *page);
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(s->client), "storing personal data", count);
    for (size_t n = 0, at = 0, done = 0; done < count && status == TL_OK; n++) {
        struct kept *newest = &page[(n + 2u * AHEAD) % PAGES];
        struct kept *oldest = &page[n % PAGES];

        while (at < count && newest->count < TL_ASKS_PAGE)
            newest->first[newest->count++] = first[at++];
        start_vaults(newest, s->client, s->people);
        status = start_data(&page[(n + AHEAD) % PAGES], s->client, s->people, why);
        done += oldest->count;
        if (status == TL_OK)
            status = send_page(s, oldest, awaited, why);
        tl_progress_step(&progress, done);
    }
    tl_progress_end(&progress);
    for (size_t i = 0; i < PAGES; i++)
        kept_clear(&page[i]);
    tl_mem_free(page);
    return status;
}

static enum tl_status send_waiting(struct batch_people_sender *s, uint32_t awaited,
                                   struct tl_why *why)
{
    uint32_t *first = s->waiting;
    const size_t count = s->waiting_count;
    enum tl_status status;

    s->waiting = NULL;
    s->waiting_count = s->waiting_cap = 0;
    status = send_cases(s, first, count, awaited, why);
    tl_mem_free(first);
    return status;
}

/* Each failed read makes the node ask the others.  A reachable member that stays silent has no
 * copy. */
static enum tl_status await_deliveries(struct batch_people_sender *s, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    uint32_t pause_ms = PAUSE_FIRST_MS;

    while (status == TL_OK && s->waiting_count > 0 && pause_ms <= PAUSE_LAST_MS) {
        const size_t before = s->waiting_count;

        tl_clock_sleep_ms(pause_ms);
        status = send_waiting(s, UINT32_MAX, why);
        pause_ms = s->waiting_count < before ? PAUSE_FIRST_MS : 2u * pause_ms;
    }
    if (status != TL_OK || s->waiting_count == 0)
        return status;
    status = tl_holders_look(&s->holders, s->client, why);
    return status == TL_OK ? send_waiting(s, ~s->holders.reachable, why) : status;
}

static enum tl_status send_all(struct batch_people_sender *s, const uint32_t *first, size_t count,
                               struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_VAULT_RECORD_BYTES, 1);
    enum tl_status status;

    s->person.buf = tl_buf(memory, TL_VAULT_RECORD_BYTES);
    status = send_cases(s, first, count, UINT32_MAX, why);
    if (status == TL_OK)
        status = await_deliveries(s, why);
    if (status == TL_OK)
        status = flush(s, why);
    tl_mem_free_wiped(memory, TL_VAULT_RECORD_BYTES);
    return status;
}

/* A person whose VAULT_PUT was denied is in no vault. */
static enum tl_status count_misses(struct batch_people_sender *s, struct tl_why *why)
{
    struct tl_people_misses *misses = &s->misses;
    struct tl_faults faults;
    const enum tl_status status = tl_faults_find(&faults, s->submitter, why);

    for (size_t i = 0; i < faults.count; i++) {
        if (faults.item[i].about != TL_ENTRY_VAULT_PUT)
            continue;
        if (misses->refused++ == 0)
            (void)memcpy(misses->reason, faults.item[i].why, sizeof misses->reason);
        s->overtaken |= tl_contract_says(faults.item[i].why, TL_SAYS_VERSION_NOT_NEXT);
    }
    misses->deferred = tl_submitter_counts(s->submitter)->deferred > 0;
    misses->left_out = s->waiting_count;
    if (s->waiting_count > 0)
        misses->first_left_out = s->people->run[s->waiting[0]].case_id;
    s->put -= misses->refused < s->put ? misses->refused : s->put;
    tl_faults_free(&faults);
    return status;
}

static enum tl_status attempt(struct batch_people_sender *s, const uint32_t *first, size_t count,
                              struct tl_why *why)
{
    bool behind = false;
    enum tl_status status = tl_business_work(s->client, &s->date, &behind, why);

    if (status == TL_OK)
        status = tl_submitter_open(&s->submitter, s->client,
                                   behind ? ENVELOPE_ENTRIES_BEHIND : ENVELOPE_ENTRIES, why);
    if (status != TL_OK)
        return status;
    s->date++;
    for (size_t i = 0; i < BATCHES; i++)
        tl_vault_batch_init(&s->batch[i]);
    status = send_all(s, first, count, why);
    if (status == TL_OK)
        status = tl_submitter_flush(s->submitter, why);
    if (status == TL_OK)
        status = count_misses(s, why);
    tl_mem_free(s->waiting);
    for (size_t i = 0; i < BATCHES; i++)
        tl_vault_batch_free(&s->batch[i]);
    tl_submitter_close(s->submitter);
    return status;
}

/* ---- in parts ---------------------------------------------------------- */

static void add_misses(struct tl_people_misses *all, const struct tl_people_misses *part)
{
    if (all->refused == 0)
        (void)memcpy(all->reason, part->reason, sizeof all->reason);
    if (all->left_out == 0)
        all->first_left_out = part->first_left_out;
    all->overruled += part->overruled;
    all->refused += part->refused;
    all->deferred |= part->deferred;
    all->left_out += part->left_out;
}

/* After another writer was first, the next attempt compares with what that one stored.  If it
 * imported the same file, nothing is left to put. */
enum tl_status tl_people_send_part(struct tl_people_parts *parts, const uint32_t *first,
                                   size_t count, struct tl_why *why)
{
    for (uint32_t tried = 1; count > 0; tried++) {
        struct batch_people_sender s = {.client = parts->client, .people = parts->people};
        const enum tl_status status = attempt(&s, first, count, why);

        if (status != TL_OK)
            return status;
        parts->put += s.put;
        if (!s.overtaken || tried == ATTEMPTS) {
            add_misses(&parts->misses, &s.misses);
            break;
        }
        if (!parts->overtaken)
            tl_warn(tl_client_listener(parts->client), NULL,
                    "another writer stored some of this personal data first, so the ledger shows "
                    "denied VAULT_PUT entries; the import stores what is still missing");
        parts->overtaken = true;
    }
    return TL_OK;
}

enum tl_status tl_people_verdict(const struct tl_people_parts *parts, struct tl_why *why)
{
    const struct tl_people_misses *misses = &parts->misses;

    if (misses->overruled > 0)
        tl_warn(tl_client_listener(parts->client), NULL,
                "cases that keep the address, email, phone or language that the debtor gave on "
                "the portal, instead of the file's: %zu",
                misses->overruled);
    if (misses->refused > 0)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "personal data of %zu cases was not stored in the vault: %s",
                          misses->refused, misses->reason);
    if (misses->deferred)
        return tl_why_set(why, TL_ERR_FULL, "the ledger deferred some of the personal data");
    if (misses->left_out == 0)
        return TL_OK;
    return tl_why_field(
        why, TL_ERR_NOT_FOUND, "vault",
        "personal data of %zu cases, such as %s, is missing here, and a member that "
        "may have it is down or behind; import again when it is back",
        misses->left_out, TL_ID_TEXT(&misses->first_left_out));
}

enum tl_status tl_people_send(struct tl_people *people, struct tl_client *client, uint64_t *put,
                              struct tl_why *why)
{
    struct tl_people_parts parts = {.people = people, .client = client};
    uint32_t *first = tl_mem_new(people->count + 1u, sizeof *first);
    size_t count = 0;
    enum tl_status status;

    tl_people_order(people);
    for (size_t at = 0; at < people->count; at = tl_people_case_end(people, at))
        first[count++] = (uint32_t)at;
    status = tl_people_send_part(&parts, first, count, why);
    *put = parts.put;
    tl_mem_free(first);
    return status == TL_OK ? tl_people_verdict(&parts, why) : status;
}
