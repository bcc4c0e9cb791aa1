/* Finds the debts that are new or have changed, and takes their debtors into the index. */
#include "following.h"
#include "joint.h"
#include "questions.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/names.h"
#include "client/vault_read.h"
#include "records/gate_holds.h"
#include "records/kept_files.h"
#include "records/labels.h"
#include "records/moves.h"
#include "reporting/table.h"

#include "tl/basics.h"
#include "tl/file.h"
#include "tl/json.h"
#include "tl/party.h"

#define PAGE 512u
/* Data can be on its way from another member.  Each try is a logged read, so later ones pause. */
#define EAGER_TRIES 20
#define RETRY_S     600

/* ---- the queues ---- */

static void queue_unread(struct tl_records *records, const struct tl_db_row *row)
{
    tl_db_put(records->db,
              "INSERT INTO person_unread VALUES (?, 0, 0, 0) ON CONFLICT (case_id) DO UPDATE SET"
              " stamp = person_unread.stamp + 1, tries = 0, due_s = 0",
              row->cell, 1);
}

static void queue_unsettled(struct tl_records *records, const struct tl_db_row *row)
{
    tl_db_put(records->db,
              "INSERT INTO person_unsettled SELECT case_id, 0 FROM person_debtor WHERE case_id = ?"
              " LIMIT 1 ON CONFLICT (case_id) DO UPDATE SET stamp = person_unsettled.stamp + 1",
              row->cell, 1);
}

void tl_following_unsettle(struct tl_records *records, const struct tl_id *debt)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(debt));

    (void)queue_unsettled(records, &(struct tl_db_row){.count = 1, .cell = &cell});
}

static bool has_news(struct tl_person_follower *f, const struct tl_id *debt, uint64_t from)
{
    return tl_db_number(f->reader.book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(debt), (int64_t)from), 0) != 0;
}

/* Whatever happens to one of its two debts may end a question. */
static void queue_questions(struct tl_person_follower *f, uint64_t from)
{
    const struct tl_questions all = tl_questions_of(f->records, NULL);

    for (size_t i = 0; i < all.count; i++) {
        const struct tl_identity_question *q = &all.item[i];

        if (has_news(f, &q->who.debt, from) || has_news(f, &q->other.debt, from))
            tl_following_unsettle(f->records, &q->who.debt);
    }
    tl_mem_free(all.item);
}

#define NEWS                                                                                       \
    "SELECT l.case_id FROM leaf l WHERE l.leaf >= ? AND l.void = 0 AND l.case_id <> '' AND "
/* The expression keeps SQLite from reading all leaves in the order of their cases. */
#define EACH_ONCE(cases)                                                                           \
    "SELECT l.case_id FROM (SELECT DISTINCT n.case_id || '' AS case_id FROM (" cases ") n) l"
#define BY_ANOTHER   "coalesce(l.ref, '') NOT LIKE '" TL_MATCH_REF "%'"
#define CHANGE_HANDS "'PLACEMENT_ACCEPTED', 'DEBT_SALE_ACCEPT', 'DEBT_BUYBACK_ACCEPT'"
/* A business is one only within its client, and a key from its agreement says all of that. */
#define IS_TIED_BUSINESS                                                                           \
    "EXISTS (SELECT 1 FROM case_now c JOIN tie t ON t.case_id = c.case_id WHERE c.case_id ="       \
    " l.case_id AND c.debt_class = 'commercial' AND NOT EXISTS (SELECT 1 FROM leaf m WHERE"        \
    " m.case_id = c.case_id AND m.type IN ('PERSON_MATCH', 'JOINT_DEBTOR')))"

void tl_following_queue(struct tl_person_follower *f, uint64_t from)
{
    const struct tl_cell leaf = tl_cell_int((int64_t)from);

    TL_EACH_ROW (
        row, f->reader.book->db,
        EACH_ONCE(NEWS "(l.type IN ('AGREEMENT', 'VAULT_PUT', 'JOINT_DEBTOR', " CHANGE_HANDS ") OR"
                       " (l.type = 'PERSON_MATCH' AND " BY_ANOTHER
                       "))") " WHERE NOT " IS_TIED_BUSINESS,
        &leaf, 1)
        queue_unread(f->records, row);
    TL_EACH_ROW (row, f->reader.book->db,
                 NEWS "(l.rule = 'engine.person' OR l.type IN (" TL_PROTECTING_ENTRIES ","
                      " 'PERSON_MATCH', 'PAYMENT_REVERSAL', 'UNDO', 'OVERRULE'))",
                 &leaf, 1)
        queue_unsettled(f->records, row);
    queue_questions(f, from);
}

void tl_following_queue_open(struct tl_person_follower *f)
{
    TL_EACH_ROW (row, f->reader.book->db,
                 "SELECT case_id FROM case_now WHERE party <> 0 AND ended = 0", NULL, 0)
        queue_unread(f->records, row);
}

/* ---- a closed file ---- */

struct people_lister {
    struct tl_list fields;
    struct tl_buf buf;
};

static void list_field(struct people_lister *l, const char *name, const struct tl_json *value)
{
    if (tl_json_chars(value) != NULL && l->fields.count < TL_VAULT_FIELDS_MAX)
        tl_list_add(&l->fields, &l->buf, &tl_personal_field_record,
                    &(struct tl_personal_field){
                        tl_bytes_str(name), tl_bytes_str(tl_json_chars(value)), {{0}}});
}

bool tl_people_closed_file(struct tl_records *records, const struct tl_id *debt,
                           struct tl_personal *out)
{
    struct tl_json *versions = tl_kept_items(records, debt, TL_KEPT_PERSON);
    const struct tl_json *fields = tl_json_get(tl_json_at(versions, 0), "value");
    struct people_lister l = {.fields.count = 0};
    size_t size = 0;

    if (fields != NULL)
        TL_EACH_MEMBER (member, fields)
            size +=
                strlen(member.key) +
                (tl_json_chars(member.value) != NULL ? strlen(tl_json_chars(member.value)) : 0) +
                2u * TL_HASH_BYTES;
    if (size > 0) {
        l.buf = tl_buf(tl_mem_new(size, 1), size);
        TL_EACH_MEMBER (member, fields)
            list_field(&l, member.key, member.value);
        *out = (struct tl_personal){.fields = {tl_buf_bytes(&l.buf), l.fields.count}};
    }
    tl_json_free(versions);
    return size > 0;
}

void tl_people_closed_file_free(struct tl_personal *data)
{
    void *memory = (void *)(uintptr_t)data->fields.raw.ptr;

    tl_mem_free_wiped(memory, data->fields.raw.len);
}

/* ---- a page of debts ---- */

struct debt {
    struct tl_id id;
    int64_t stamp;
    int64_t tries;
    char *customer;
    struct tl_debt_of of;
    bool in_vault; /* the member may read it there */
    bool was_placed;
    bool erased;
    int64_t versions; /* that the ledger knows of */
    bool waits;       /* for the data */
    uint8_t debtors;
    uint8_t read; /* of the debtors, so many have evidence */
    struct tl_identity_evidence evidence[TL_DEBTORS_MAX];
    int64_t apart_leaf[TL_DEBTORS_MAX];
    int64_t moved_leaf; /* to another customer */
};

struct page {
    struct tl_person_follower *f;
    struct debt debt[PAGE];
    size_t count;
    struct debt *at;
    struct tl_id id[PAGE]; /* those to ask the vault for */
    struct debt *asked[PAGE];
    size_t asks;
    char after[TL_ID_TEXT_BYTES];
};

/* record, owner, customer, in charge, placed */
static void take_case(struct page *page, const struct tl_db_row *row)
{
    struct debt *debt = page->at;
    struct tl_facets *facets = page->f->reader.facets;
    struct tl_case c;

    if (tl_row_cell(row, "customer")->kind == TL_CELL_TEXT)
        debt->customer = tl_mem_copy((const char *)tl_row_bytes(row, "customer").ptr,
                                     tl_row_bytes(row, "customer").len);
    debt->in_vault = tl_row_int(row, "in_charge") != 0;
    debt->was_placed = tl_row_int(row, "placed") != 0;
    /* Without its owner, a customer number says nothing. */
    if (tl_party_find(tl_names(page->f->ws->client), tl_row_bytes(row, "owner"), &debt->of.owner))
        debt->of.customer = debt->customer;
    if (tl_row_cell(row, "record")->kind == TL_CELL_NONE ||
        tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK)
        return;
    tl_facets_read(facets, c.facets);
    debt->of.consumer = c.debt_class != TL_DEBT_COMMERCIAL; /* people owe taxes and fines too */
    debt->debtors = (uint8_t)tl_facets_debtors(facets);
}

/* Staff's separation has no key, and stands until a PERSON_MATCH that is not the index's. */
static void take_match(struct page *page, const struct tl_db_row *row)
{
    static const char none[] = "0000000000000000";
    struct tl_json *body =
        tl_book_body(page->f->reader.book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    const char *key = tl_json_get_str(body, "key");
    const bool apart = tl_row_int(row, "by_another") != 0 && tl_row_int(row, "moves") == 0 &&
                       tl_json_get_bool(body, "separate") &&
                       (key[0] == '\0' || strncmp(key, none, sizeof none - 1u) == 0);

    if (tl_row_int(row, "moves") != 0)
        page->at->moved_leaf = tl_row_int(row, "leaf");
    page->at->apart_leaf[(uint64_t)tl_json_get_int(body, "debtor") % TL_DEBTORS_MAX] =
        apart ? tl_row_int(row, "leaf") : 0;
    tl_json_free(body);
}

static void describe(struct page *page, struct debt *debt)
{
    struct tl_db *db = page->f->reader.book->db;
    const struct tl_cell member = tl_cell_text(page->f->reader.member);
    const struct tl_cell cells[] = {member, member, tl_cell_text(TL_ID_TEXT(&debt->id))};

    page->at = debt;
    TL_FIRST_ROW (
        row, db,
        "SELECT c.record, c.owner, n.customer, CASE WHEN c.party <> 0 AND (c.owner = ? OR"
        " (c.holder = ? AND c.ended = 0)) THEN 1 ELSE 0 END AS in_charge, (SELECT count(*)"
        " FROM placement p WHERE p.case_id = c.case_id) AS placed FROM case_now c LEFT JOIN"
        " name n ON n.case_id = c.case_id WHERE c.case_id = ?",
        cells, 3)
        take_case(page, row);
    /* type, leaf, body, by another, of a move */
    TL_FEW_ROWS (
        row, db,
        "SELECT l.type, l.leaf, l.body, CASE WHEN " BY_ANOTHER " THEN 1 ELSE 0 END AS"
        " by_another, CASE WHEN l.ref LIKE '" TL_MOVE_REF
        "%' THEN 1 ELSE 0 END AS moves FROM leaf l WHERE l.case_id = ? AND l.void = 0 AND l.type IN"
        " ('VAULT_PUT', 'PERSON_MATCH', 'ERASURE_ORDERED') AND coalesce(l.ref, '') NOT LIKE "
        "'" TL_MATCH_REF "key-%' ORDER BY l.leaf",
        cells + 2, 1) {
        if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("VAULT_PUT")))
            page->at->versions++;
        else if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("PERSON_MATCH")))
            take_match(page, row);
        else
            page->at->erased = true;
    }
}

static void take_data(const struct tl_person_follower *f, struct debt *debt,
                      const struct tl_personal *data)
{
    const struct tl_bytes key = tl_bytes(f->records->key.b, sizeof f->records->key.b);
    struct tl_work_person person;

    for (debt->read = 0; debt->read < debt->debtors; debt->read++) {
        struct tl_debt_of of = debt->of;

        tl_work_debtor_take(&person, data, debt->read);
        if (debt->read > 0 && person.name[0] == '\0')
            break;
        if (debt->read == 0 && f->review != NULL && f->review->see != NULL)
            f->review->see(f->review->host, &debt->id, &person);
        if (debt->read > 0) /* even a business's joint debtor is mostly a person */
            of = (struct tl_debt_of){.consumer = true};
        debt->evidence[debt->read] = tl_evidence_of(&person, &of, key);
    }
    tl_wipe(&person, sizeof person);
}

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    const struct page *page = host;
    struct debt *debt = page->asked[index];
    struct tl_personal data = {.version = 0};

    if (answer->status == TL_OK &&
        tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK) {
        take_data(page->f, debt, &data);
        debt->waits = data.version < debt->versions && debt->tries < EAGER_TRIES;
    } else if (answer->status == TL_ERR_NOT_FOUND && debt->versions == 0) {
        take_data(page->f, debt, &data); /* it may still have a customer number */
    } else {
        debt->waits = true;
    }
}

static void gather(struct page *page, struct debt *debt)
{
    struct tl_personal data;

    describe(page, debt);
    if (debt->in_vault && !debt->erased) {
        page->id[page->asks] = debt->id;
        page->asked[page->asks++] = debt;
    } else if (debt->was_placed && tl_people_closed_file(page->f->records, &debt->id, &data)) {
        take_data(page->f, debt, &data);
        tl_people_closed_file_free(&data);
    }
}

/* Until its move is finished, the vault may still have the former customer. */
static bool is_moving(struct tl_records *records, const struct debt *debt)
{
    struct tl_indexed one;
    bool moving = false;

    if (debt->moved_leaf != 0 &&
        (!tl_people_find(records, (struct tl_debtor_id){debt->id, 0}, &one) ||
         one.apart_leaf < debt->moved_leaf))
        TL_HOLDS_OF_DEBT (hold, records, &debt->id)
            moving = moving || hold->cause == TL_CAUSE_CHANGE_WAITS;
    return moving;
}

static void index_debtor(struct tl_records *records, const struct debt *debt, uint8_t number)
{
    const struct tl_debtor_id who = {debt->id, number};
    struct tl_indexed one;
    bool left = false;

    if (number == 0 && debt->moved_leaf != 0 &&
        (!tl_people_find(records, who, &one) || one.apart_leaf < debt->moved_leaf))
        tl_people_restart(records, who, &debt->evidence[number], debt->moved_leaf);
    else
        left = tl_people_put(records, who, &debt->evidence[number]);
    if (!left && debt->apart_leaf[number] != 0 && tl_people_find(records, who, &one) &&
        one.apart_leaf < debt->apart_leaf[number])
        tl_people_part(records, &one, debt->apart_leaf[number]);
}

static void store(struct tl_records *records, const struct debt *debt)
{
    const bool moving = is_moving(records, debt);
    const struct tl_cell cells[] = {
        tl_cell_int(debt->tries < EAGER_TRIES ? 0 : tl_now_s() + RETRY_S),
        tl_cell_text(TL_ID_TEXT(&debt->id)), tl_cell_int(debt->stamp)};
    /* Without its row, another program has read newer data or carried out an erasure. */
    const int64_t rows =
        debt->waits || moving
            ? tl_db_run(records->db,
                        "UPDATE person_unread SET tries = tries + 1, due_s = ? WHERE"
                        " case_id = ? AND stamp = ?",
                        cells, 3)
            : tl_db_run(records->db, "DELETE FROM person_unread WHERE case_id = ? AND stamp = ?",
                        cells + 1, 2);

    if (moving)
        tl_people_restart(records, (struct tl_debtor_id){debt->id, 0}, NULL, 0);
    if (rows == 0 || debt->read == 0 || moving)
        return;
    for (uint8_t i = 0; i < debt->read; i++)
        index_debtor(records, debt, i);
    tl_following_unsettle(records, &debt->id);
}

static void read_page(struct page *page)
{
    struct tl_person_follower *f = page->f;

    page->asks = 0;
    for (size_t i = 0; i < page->count; i++)
        gather(page, &page->debt[i]);
    if (tl_following_is_ok(f) && page->asks > 0)
        f->status = tl_vault_read_each(
            f->ws->client,
            &(struct tl_vault_reading){page->id, page->asks, "person-match", take_answer, page},
            f->why);
    if (f->status == TL_OK) {
        tl_db_begin(f->records->db);
        for (size_t i = 0; i < page->count; i++)
            store(f->records, &page->debt[i]);
        f->status = tl_records_commit(f->records->db, f->why);
    }
    for (size_t i = 0; i < page->count; i++)
        tl_mem_free(page->debt[i].customer);
}

void tl_following_read(struct tl_person_follower *f)
{
    struct page *page = tl_mem_new(1, sizeof *page);
    struct tl_progress progress;
    uint64_t done = 0;

    page->f = f;
    tl_progress_start(
        &progress, tl_workspace_listener(f->ws), "looking up the debtors",
        (uint64_t)tl_db_number(f->records->db, "SELECT count(*) FROM person_unread", NULL, 0, 0));
    do {
        char after[TL_ID_TEXT_BYTES];

        (void)memcpy(after, page->after, sizeof after);
        page->count = 0;
        TL_FEW_ROWS (
            row, f->records->db,
            "SELECT case_id, stamp, tries FROM person_unread WHERE case_id > ? AND due_s <= ?"
            " ORDER BY case_id LIMIT 512",
            TL_VALUES(after, tl_now_s())) {
            struct debt *debt = &page->debt[page->count];

            *debt = (struct debt){.stamp = tl_row_int(row, "stamp"),
                                  .tries = tl_row_int(row, "tries"),
                                  .of.consumer = true,
                                  .debtors = TL_DEBTORS_MAX};
            TL_ROW_COPY(page->after, row, "case_id");
            page->count += tl_cell_to_case(&debt->id, tl_row_cell(row, "case_id"));
        }
        if (page->count > 0 && tl_following_is_ok(f))
            read_page(page);
        done += page->count;
        tl_progress_step(&progress, done);
    } while (page->count == PAGE && tl_following_is_ok(f));
    tl_progress_end(&progress);
    tl_mem_free(page);
}
