/* Makes and updates records from the vaults of debts: those of imports, of placed debts,
 * and those that the portal wrote.
 *
 * What one debt says reaches the record, and so later and reopened debts.  It does not reach the
 * other open debts, because only a person or a list can tell that they should have it.  Accepting
 * another member's change is a person's word. */
#include "copies.h"

#include "base/mem.h"
#include "client/vault_read.h"
#include "records/billed_to.h"
#include "records/customer_keys.h"
#include "workspace/follow.h"

#include "tl/file.h"

#define PAGE 256u /* debts in one transaction, unless one customer has more */
#define LISTED_ADDRESS                                                                             \
    (TL_DETAIL(POSTAL) | TL_DETAIL(EMAIL) | TL_DETAIL(PHONE) | TL_DETAIL(LANGUAGE) |               \
     TL_DETAIL(OTHERS))

struct debt {
    struct tl_customer_copy copy;
    struct tl_debt_standing standing;
    int64_t put_leaf;
    int64_t seen; /* of its row, to tell whether another program has written that since */
    bool claimed; /* an import is opening it */
    bool trusted;
    bool accepted; /* since it was last read */
    enum tl_status status;
    struct tl_json *details;
    uint32_t outranked; /* parts in which a correction on the record wins */
    uint32_t parts;     /* that the record may take */
    int64_t called;     /* these three tell people apart; 0: not known */
    int64_t number;
    int64_t born;
};

struct returned_file_reader {
    const struct tl_customer_work *w;
    struct debt *debt;
    size_t count;
    size_t cap;
    size_t first; /* of the page */
};

/* ---- which debts ---- */

/* Another member has stored a version since the last one that the owner accepted.  The owner's own
 * later versions do not count, because they may have kept that member's fields. */
static bool others_wrote(const struct tl_customer_work *w, struct tl_cell id)
{
    return tl_db_number(w->book->db,
                        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND"
                        " void = 0 AND author <> ? AND leaf > (SELECT coalesce(max(v.leaf), 0) FROM"
                        " review v WHERE v.case_id = ? AND v.type = 'VAULT_PUT' AND v.answer ="
                        " 'accepted')",
                        TL_VALUES(id, w->ws->key.member, id), 1) != 0;
}

static void take_label(struct returned_file_reader *r, const struct tl_label *label)
{
    const struct tl_customer_id customer = tl_customer_id_of_label(r->w->records, label);
    struct debt d = {.copy = tl_customer_copy_of(r->w->records, &label->case_id)};
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&label->case_id));

    d.seen = d.copy.seen;
    d.claimed = tl_label_is_claimed(label);
    if (strcmp(d.copy.customer.text, customer.text) != 0 ||
        (d.copy.state == TL_COPY_APART && d.copy.seen == 0))
        d.copy = (struct tl_customer_copy){label->case_id, customer, TL_COPY_UNREAD, -1, 0, {0}};
    if (label->erased || (d.copy.state != TL_COPY_UNREAD && d.copy.state != TL_COPY_UNTRUSTED))
        return;
    d.standing = tl_debt_standing_of(r->w, &label->case_id);
    d.trusted = !d.standing.owned || !others_wrote(r->w, id);
    if (!d.trusted && d.copy.state == TL_COPY_UNTRUSTED)
        return;
    d.accepted = d.copy.state == TL_COPY_UNTRUSTED;
    d.put_leaf = tl_db_number(r->w->book->db,
                              "SELECT max(leaf) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT'"
                              " AND void = 0",
                              &id, 1, 0);
    TL_APPEND(r->debt, r->count, r->cap, d);
}

/* A case that was opened without an account number has no label. */
static void take_debt(struct returned_file_reader *r, const struct tl_id *id)
{
    TL_LABEL_OF (label, r->w->records, id) {
        take_label(r, label);
        return;
    }
    take_label(r, &(struct tl_label){.case_id = *id});
}

/* The debt that counts most comes last: an open one, and of those the last that was written. */
TL_ORDER(by_customer, struct debt, TL_ASC(copy.customer.text), TL_ASC(standing.open),
         TL_ASC(put_leaf));

static size_t customer_end(const struct returned_file_reader *r, size_t from)
{
    size_t to = from + 1u;

    while (to < r->count &&
           strcmp(r->debt[to].copy.customer.text, r->debt[from].copy.customer.text) == 0)
        to++;
    return to;
}

/* ---- what their vaults have ---- */

static int64_t short_hash(const struct tl_hash *hash)
{
    return (int64_t)(tl_get_u64be(hash->b) >> 1);
}

/* Of a vault that another member wrote, the parts that are still as a list gave them. */
static uint32_t parts_as_listed(struct tl_records *records, const struct debt *d,
                                const struct tl_work_person *p)
{
    const char *const address[TL_LISTED_ADDRESS_TEXTS] = {
        p->street, p->city, p->state, p->postcode, p->country, p->email, p->phone, p->language};
    struct tl_customer_record record;
    uint32_t parts = 0;

    tl_customer_record_of_case(records, &d->copy.case_id, &record);
    if (tl_listed_name_is(records, &d->copy.case_id, tl_json_get_str(record.about, "number"),
                          p->name))
        parts |= TL_DETAIL(NAME);
    if (!p->more_contacts && p->contact[0] == '\0' && p->street2[0] == '\0' &&
        tl_listed_address_is(records, &d->copy.case_id, address))
        parts |= LISTED_ADDRESS;
    tl_customer_record_free(&record);
    return d->copy.seen == 0 ? parts : 0;
}

/* Whoever was billed in the customer's place gives an address only for those debts. */
static uint32_t parts_of_billed(struct tl_list fields, const struct tl_json *details)
{
    struct tl_personal_field field;
    uint32_t parts = 0;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        for (uint32_t part = 0; part < TL_CUSTOMER_PARTS && field.value.len > 0 &&
                                tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_BILLED_TO));
             part++)
            parts |= (uint32_t)(tl_details_mark(details, part)[0] != '\0') << part;
    return parts;
}

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct returned_file_reader *r = host;
    struct debt *d = &r->debt[r->first + index];
    struct tl_work_person person;
    struct tl_personal data;

    d->status = answer->status;
    if (d->status != TL_OK || tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK)
        return;
    tl_work_person_take(&person, &data);
    d->details = tl_details_of_vault(&data, &person, d->standing.business);
    if (!person.cut)
        d->parts = d->trusted ? TL_DETAILS_ALL : parts_as_listed(r->w->records, d, &person);
    d->parts &= ~parts_of_billed(data.fields, d->details);
    d->called = short_hash(&person.called);
    d->number = short_hash(&person.identity.number);
    d->born =
        person.identity.born_on != TL_DATE_NONE ? 2 * (int64_t)person.identity.born_on + 1 : 0;
    tl_wipe(&person, sizeof person);
}

/* ---- what the record takes ---- */

static bool differ(int64_t a, int64_t b)
{
    return a != 0 && b != 0 && a != b;
}

/* As in a list, a new name at the same address is the same customer. */
static bool is_renamed(const struct tl_customer_draft *draft, const struct debt *d)
{
    static const uint32_t places[] = {TL_DETAIL_POSTAL, TL_DETAIL_EMAIL};

    for (size_t i = 0; i < TL_COUNT(places); i++)
        if (d->copy.held[places[i]] != 0 &&
            d->copy.held[places[i]] == tl_details_hash(draft->records, d->details, places[i]))
            return true;
    return tl_db_number(draft->records->db, "SELECT count(*) FROM customer_debt WHERE customer = ?",
                        TL_VALUES(draft->record.id.text), 0) == 1;
}

/* One customer number may stand for whoever buys once. */
static bool is_apart(const struct tl_customer_draft *draft, const struct debt *d, int64_t called)
{
    const int64_t its = tl_details_hash(draft->records, d->details, TL_DETAIL_NAME);
    const int64_t had = d->copy.held[TL_DETAIL_NAME];

    if (differ(d->number, tl_json_get_int(draft->record.about, "identity")) ||
        differ(d->born, tl_json_get_int(draft->record.about, "born")))
        return true;
    if (!differ(called, d->called) || its == had || its == draft->given[TL_DETAIL_NAME])
        return false;
    return had == 0 || !is_renamed(draft, d);
}

static void note_identity(struct tl_customer_draft *draft, const char *key, int64_t value)
{
    if (value == 0 || tl_json_get_int(draft->record.about, key) != 0)
        return;
    tl_json_set_int(draft->record.about, key, value);
    draft->dirty = true;
}

/* Returns the parts in which a correction on the record outranks the debt. */
static uint32_t take_changes(struct tl_customer_draft *draft, struct debt *d)
{
    uint32_t offered = 0;

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++) {
        const int64_t hash = tl_details_hash(draft->records, d->details, part);
        const bool same = hash == tl_draft_hash(draft, part);
        const bool news = hash != d->copy.held[part];

        if ((d->parts >> part & 1u) == 0)
            continue;
        d->copy.held[part] = hash;
        if (((news || same) && tl_details_mark(d->details, part)[0] != '\0') ||
            (news && d->accepted && hash != 0))
            tl_draft_set(draft, d->details, 1u << part, true);
        else if (news && !same)
            offered |= 1u << part;
    }
    note_identity(draft, "identity", d->trusted ? d->number : 0);
    note_identity(draft, "born", d->trusted ? d->born : 0);
    return tl_draft_offer(draft, d->details, offered) & draft->by_hand;
}

/* A debt is behind from the first part on that it should still get. */
static int64_t revision_of(const struct tl_customer_draft *draft, const struct debt *d)
{
    const uint32_t outranked = draft->record.stored ? d->outranked : 0;
    const bool first = d->copy.seen == 0;
    const bool current = first || d->copy.revision == draft->next_revision - 1;
    int64_t revision = current ? draft->record.revision : d->copy.revision;

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++) {
        const bool lacks = first && d->trusted && d->copy.held[part] == 0 && draft->record.stored &&
                           (draft->listed || (draft->by_hand >> part & 1u) != 0);
        const bool wanted = lacks || !d->standing.open || (outranked >> part & 1u) != 0;

        if (wanted && d->copy.held[part] != tl_draft_hash(draft, part) &&
            draft->changed[part] <= revision)
            revision = draft->changed[part] - 1;
    }
    return revision;
}

static void spare_open_debts(const struct tl_customer_work *w, const struct tl_customer_draft *d)
{
    struct tl_case_ids open = {.count = 0};

    TL_EACH_ROW (row, w->records->db,
                 "SELECT case_id FROM customer_debt WHERE customer = ? AND revision = ?",
                 TL_VALUES(d->record.id.text, d->next_revision - 1)) {
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")) && tl_debt_standing_of(w, &id).open)
            tl_case_ids_add(&open, &id);
    }
    for (size_t i = 0; i < open.count; i++) {
        struct tl_customer_copy copy = tl_customer_copy_of(w->records, &open.at[i]);

        copy.revision = d->record.revision;
        tl_customer_copy_put(w->records, &copy);
    }
    tl_mem_free(open.at);
}

/* The name of the record, or else of the debt that counts most. */
static int64_t name_of(const struct tl_customer_draft *draft, const struct debt *debt, size_t count)
{
    const struct tl_hash called = tl_work_person_called(tl_draft_text(draft, "name"));
    int64_t name = short_hash(&called);

    for (size_t i = count; name == 0 && i-- > 0;)
        name = (debt[i].parts & TL_DETAIL(NAME)) != 0 ? debt[i].called : 0;
    return name;
}

/* Returns whether any of the debts is the member's. */
static bool take_debts(struct tl_customer_draft *draft, struct debt *debt, size_t count)
{
    const int64_t called = name_of(draft, debt, count);
    bool any = false;

    for (size_t i = 0; i < count; i++) {
        struct debt *d = &debt[i];

        any = any || (d->standing.exists && d->status != TL_ERR_DENIED);
        d->copy.state = d->trusted ? TL_COPY_KNOWN : TL_COPY_UNTRUSTED;
        if (d->details == NULL || !d->standing.exists)
            continue;
        if (d->trusted && is_apart(draft, d, called)) {
            d->copy.state = TL_COPY_APART;
            (void)memset(d->copy.held, 0, sizeof d->copy.held);
        } else {
            d->outranked = take_changes(draft, d);
        }
    }
    return any;
}

/* An erasure, a list or a person may have come since the debts were read. */
static bool is_overtaken(const struct tl_customer_draft *draft, const struct debt *debt,
                         size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct tl_customer_copy now =
            tl_customer_copy_of(draft->records, &debt[i].copy.case_id);

        if (now.seen != debt[i].seen || now.state == TL_COPY_PENDING ||
            tl_label_is_erased(draft->records, &now.case_id))
            return true;
    }
    return strcmp(draft->record.id.text, debt[0].copy.customer.text) != 0;
}

/* Another member's version is on the ledger before its data is in this member's vault. */
static bool is_on_its_way(const struct tl_customer_work *w, const struct debt *d)
{
    return d->status == TL_ERR_NOT_FOUND && d->standing.exists && d->put_leaf != 0 &&
           tl_db_number(w->book->db, "SELECT count(*) FROM leaf WHERE leaf = ? AND author <> ?",
                        TL_VALUES(d->put_leaf, w->ws->key.member), 0) != 0;
}

static void note_copy(const struct tl_customer_work *w, const struct tl_customer_draft *draft,
                      struct debt *d)
{
    /* A credit memo that was entered by hand gets no letters, so it needs no personal data. */
    const bool needless = d->standing.credit && d->put_leaf == 0;

    if (is_on_its_way(w, d)) {
        d->copy.state = d->accepted ? TL_COPY_UNTRUSTED : TL_COPY_UNREAD;
        tl_customer_copy_put(w->records, &d->copy);
    } else if (d->standing.exists && d->status != TL_ERR_DENIED && !needless) {
        d->copy.revision = revision_of(draft, d);
        d->copy.seen = (int64_t)w->book->next;
        tl_customer_copy_put(w->records, &d->copy);
    } else if (d->claimed) {
        d->copy.state = TL_COPY_APART; /* until its data comes */
        tl_customer_copy_put(w->records, &d->copy);
    } else {
        tl_customer_copy_drop(w->records, &d->copy.case_id);
    }
}

static bool any_from_debtor(const struct debt *debt, size_t count)
{
    for (size_t i = 0; i < count; i++)
        for (uint32_t part = 0; part < TL_CUSTOMER_PARTS && debt[i].details != NULL; part++)
            if (tl_details_mark(debt[i].details, part)[0] != '\0')
                return true;
    return false;
}

static void take_customer(const struct tl_customer_work *w, struct debt *debt, size_t count)
{
    struct tl_customer_record record;
    struct tl_customer_draft draft;
    bool accepted = false;

    tl_customer_record_of_case(w->records, &debt[0].copy.case_id, &record);
    tl_draft_init(&draft, w->records, &record);
    draft.alone = true;
    /* What the debtor gave counts as a change, so that later debts are compared with it. */
    if (!draft.record.stored && !any_from_debtor(debt, count))
        draft.next_revision = 0;
    if (is_overtaken(&draft, debt, count))
        count = 0;
    for (size_t i = 0; i < count; i++)
        accepted = accepted || debt[i].accepted;
    if (take_debts(&draft, debt, count)) {
        tl_draft_find_parent(&draft, true);
        tl_draft_save(&draft);
    }
    if (draft.record.stored && draft.touched != 0 && !accepted)
        spare_open_debts(w, &draft);
    for (size_t i = 0; i < count; i++)
        note_copy(w, &draft, &debt[i]);
    tl_draft_fini(&draft);
}

static enum tl_status read_page(struct returned_file_reader *r, size_t to, struct tl_why *why)
{
    struct tl_db *db = r->w->records->db;
    struct tl_id *ids = tl_mem_new(to - r->first, sizeof *ids);
    enum tl_status status;

    for (size_t i = r->first; i < to; i++)
        ids[i - r->first] = r->debt[i].copy.case_id;
    status = tl_vault_read_each(
        r->w->ws->client,
        &(struct tl_vault_reading){ids, to - r->first, "customer-record", take_answer, r}, why);
    if (status == TL_OK)
        status = tl_db_status(r->w->book->db, why);
    if (status == TL_OK) {
        tl_db_begin(db);
        for (size_t at = r->first; at < to; at = customer_end(r, at))
            take_customer(r->w, r->debt + at, customer_end(r, at) - at);
        status = tl_records_commit(db, why);
    }
    for (size_t i = r->first; i < to; i++)
        tl_json_free(r->debt[i].details);
    tl_mem_free(ids);
    return status;
}

enum tl_status tl_customer_read_back(const struct tl_customer_work *w,
                                     const struct tl_case_ids *debts, struct tl_why *why)
{
    struct returned_file_reader r = {.w = w};
    enum tl_status status = TL_OK;

    if (debts->count == 0 || !tl_workspace_may(w->ws, TL_RIGHT_VAULT) ||
        strcmp(tl_client_member(w->ws->client), w->ws->key.member) != 0)
        return TL_OK;
    for (size_t i = 0; i < debts->count; i++)
        take_debt(&r, &debts->at[i]);
    TL_SORT(r.debt, r.count, by_customer);
    for (size_t to = 0; r.first < r.count && status == TL_OK; r.first = to) {
        while (to < r.count && to - r.first < PAGE)
            to = customer_end(&r, to);
        status = read_page(&r, to, why);
    }
    tl_mem_free(r.debt);
    if (status == TL_OK)
        status = tl_db_status(w->records->db, why);
    return tl_why_wrap(why, status, "cannot read the customers' details from the vault");
}
