/* Follows the vaults of the member's cases: learns labels there, and erases them. */
#include "follow.h"

#include "creditor.h"
#include "retention.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/early.h"
#include "client/names.h"
#include "client/vault_read.h"
#include "records/books.h"
#include "records/customers.h"
#include "records/data_terms.h"
#include "records/kept_files.h"
#include "records/label_index.h"
#include "records/labels.h"
#include "records/mirror.h"
#include "records/search.h"
#include "records/strays.h"

#include "tl/clock.h"
#include "tl/vault.h"

/* Cases read from the vault in one transaction. */
#define WANTED_A_PAGE 512u
/* From so many pages of changes on, the records get more memory. */
#define MANY_PAGES 8u
/* Data that is not there is asked for by every command at first, and then less and less often. */
#define EAGER_TRIES   20
#define LAST_DOUBLING 16

/* ---- how far ---- */

enum tl_status tl_followed_read(struct tl_workspace *ws, const char *what,
                                struct tl_followed *followed, struct tl_why *why)
{
    uint64_t next = 0;
    struct tl_block_mark mark = {0};
    enum tl_status status;

    *followed = (struct tl_followed){0};
    TL_FIRST_ROW (row, ws->records.db,
                  "SELECT next, block_height, block_hash FROM followed WHERE what = ?",
                  TL_VALUES(what))
        if (tl_row_bytes(row, "block_hash").len == TL_HASH_BYTES) {
            next = (uint64_t)tl_row_int(row, "next");
            mark.height = (uint64_t)tl_row_int(row, "block_height");
            (void)memcpy(mark.hash.b, tl_row_bytes(row, "block_hash").ptr, TL_HASH_BYTES);
        }
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK)
        status = tl_history_find(ws->client, &mark, &followed->now, why);
    if (status == TL_OK && followed->now.is == TL_HISTORY_SAME && next >= followed->now.leaves_from)
        followed->from = next;
    followed->behind = followed->now.is == TL_HISTORY_BEHIND;
    return status;
}

enum tl_status tl_followed_write(struct tl_workspace *ws, const char *what,
                                 const struct tl_followed *followed, struct tl_why *why)
{
    tl_db_put(ws->records.db,
              "INSERT INTO followed VALUES (?, ?, ?, ?) ON CONFLICT (what) DO UPDATE"
              " SET next = excluded.next, block_height = excluded.block_height,"
              " block_hash = excluded.block_hash",
              TL_VALUES(what, (int64_t)followed->now.log_size, (int64_t)followed->now.tip.height,
                        tl_cell_blob(tl_bytes(followed->now.tip.hash.b, TL_HASH_BYTES))));
    return tl_db_status(ws->records.db, why);
}

bool tl_workspace_may(struct tl_workspace *ws, uint16_t rights)
{
    struct tl_author author;

    return !tl_genesis_author(tl_names(ws->client), &ws->key.pub, &author) ||
           (author.rights & rights) == rights;
}

/* ---- vaults that changed ---- */

static void erase(struct tl_label_writer *labeling, const struct tl_id *id)
{
    tl_records_erase(labeling->records, id);
    tl_label_erase(labeling, id);
}

struct workspace_follower {
    struct tl_workspace *ws;
    const struct tl_genesis *names;
    uint32_t self;
    bool erased;
    bool keeps;         /* the member keeps files (retention.h) */
    bool hosts;         /* it can have clients */
    uint32_t owner;     /* of the vault at hand, which names a guest's host instead */
    uint64_t last_leaf; /* of the ledger */
    struct tl_labeled labeled;
};

/* Records that were lost have no label that tells a client's debt from the member's own. */
static uint32_t owner_of(struct workspace_follower *f, const struct tl_vault *vault)
{
    const struct tl_case_query query = {.case_id = vault->case_id};
    struct tl_case_reply reply;
    const struct tl_exchange exchange = {TL_METHOD_CASE, &tl_case_query_record, &query,
                                         &tl_case_reply_record, &reply};
    uint32_t guest = UINT32_MAX;
    struct tl_why why = {0};
    struct tl_case c;
    enum tl_status status;

    if (!f->hosts || vault->owner != f->self)
        return vault->owner;
    TL_LABEL_OF (label, &f->ws->records, &vault->case_id)
        if (!label->learned || !tl_guest_find(label->source, &guest))
            guest = 0;
    if (guest != UINT32_MAX)
        return guest != 0 ? guest : vault->owner;
    status = tl_client_call_aside(f->ws->client, &exchange, &why);
    if (status == TL_OK && tl_case_decode(&c, reply.value) == TL_OK && tl_is_guest(c.owner))
        return c.owner;
    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        tl_db_fail(f->ws->records.db, status, "%s", why.text);
    return vault->owner;
}

/* What the member put there itself came from these records, unless they lack the case. */
static bool is_known(struct workspace_follower *f, const struct tl_vault *vault,
                     const struct tl_cell *id)
{
    struct tl_records *records = &f->ws->records;

    if (f->keeps && f->owner != f->self && (tl_vault_custodians(vault) >> f->self & 1u) != 0 &&
        !tl_kept_person_has(records, &vault->case_id, vault->version))
        return false;
    if (vault->put_by == f->self)
        return tl_labeled_has(&f->labeled, records, &vault->case_id);
    return tl_db_number(records->db, "SELECT version FROM label WHERE case_id = ?", id, 1, -1) >=
           (int64_t)vault->version;
}

static void want(struct workspace_follower *f, const struct tl_vault *vault)
{
    struct tl_db *db = f->ws->records.db;
    struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&vault->case_id)), tl_cell_text("")};
    struct tl_party_name owner;

    if (is_known(f, vault, cells))
        return;
    if (f->owner != f->self && tl_party_name(f->names, f->owner, &owner))
        cells[1] = tl_cell_text(owner.id);
    tl_db_put(db,
              "INSERT INTO wanted VALUES (?, ?, 0, 0) ON CONFLICT (case_id) DO UPDATE"
              " SET tries = 0, due_ms = 0",
              cells, 2);
}

/* Only the reporting database knows how long the file must be kept, so this asks for a review. */
static void review_file(struct workspace_follower *f, const struct tl_id *id,
                        enum tl_kept_erasure erasure)
{
    struct tl_kept_review review;

    if (tl_kept_review_of(&f->ws->records, id, &review) && review.erasure != TL_KEPT_NOT_ORDERED)
        return;
    tl_kept_review_put(
        &f->ws->records,
        &(struct tl_kept_review){.case_id = *id, .after_leaf = f->last_leaf, .erasure = erasure});
}

static bool had_custody(const struct workspace_follower *f, const struct tl_vault *vault)
{
    return f->keeps && f->owner != f->self && (vault->reached >> f->self & 1u) != 0;
}

static void follow_erasure(struct workspace_follower *f, struct tl_label_writer *labeling,
                           const struct tl_vault *vault)
{
    struct tl_records *records = labeling->records;

    if (!had_custody(f, vault) || vault->stage == TL_VAULT_ERASED ||
        tl_label_is_erased(records, &vault->case_id)) {
        erase(labeling, &vault->case_id);
        return;
    }
    tl_search_tables_erase(records, &vault->case_id);
    tl_customer_tables_erase(records, &vault->case_id);
    review_file(f, &vault->case_id, TL_KEPT_ORDERED);
}

static void follow_custody(struct workspace_follower *f, const struct tl_vault *vault,
                           bool has_customers)
{
    struct tl_records *records = &f->ws->records;

    if ((tl_vault_custodians(vault) >> f->self & 1u) == 0) {
        tl_search_tables_erase(records, &vault->case_id);
        tl_customer_tables_erase(records, &vault->case_id);
        if (had_custody(f, vault))
            review_file(f, &vault->case_id, TL_KEPT_NOT_ORDERED);
    } else if (has_customers) {
        tl_customer_copy_outdate(records, &vault->case_id, vault->put_leaf);
    }
}

static enum tl_status take_page(struct workspace_follower *f, struct tl_list cases,
                                struct tl_why *why)
{
    struct tl_records *records = &f->ws->records;
    struct tl_label_writer labeling;
    struct tl_case_item item;
    struct tl_vault vault = {.stage = TL_VAULT_OPEN};
    bool has_customers;

    if (cases.count == 0)
        return TL_OK;
    tl_labels_begin(&labeling, records);
    has_customers = tl_db_any(records->db, "customer_debt");
    while (tl_list_next(&cases, &tl_case_item_record, &item)) {
        if (tl_record_decode(&tl_vault_record, &vault, item.value) != TL_OK) {
            tl_db_fail(records->db, TL_ERR_ENCODING, "cannot decode the node's reply to VAULTS");
            break;
        }
        f->owner = owner_of(f, &vault);
        if (vault.stage != TL_VAULT_OPEN)
            follow_erasure(f, &labeling, &vault);
        else if (vault.version != 0 && (vault.entitled >> f->self & 1u) != 0)
            want(f, &vault);
        if (vault.stage == TL_VAULT_OPEN)
            follow_custody(f, &vault, has_customers);
    }
    f->erased = f->erased || labeling.erased > 0;
    return tl_records_commit(records->db, why);
}

/* Replaces the page with the next one, which the node makes while this one is taken. */
static enum tl_status turn_page(struct workspace_follower *f, struct tl_vaults_page *page,
                                struct tl_why *why)
{
    const struct tl_vaults_query query = {page->from, page->after};
    const struct tl_exchange exchange = {TL_METHOD_VAULTS, &tl_vaults_query_record, &query,
                                         &tl_vaults_page_record, page};
    struct tl_list cases = page->cases;
    char *kept = cases.count > 0 ? tl_mem_copy((const char *)cases.raw.ptr, cases.raw.len) : NULL;
    struct tl_early early = {0};
    enum tl_status status;

    cases.raw.ptr = (const uint8_t *)kept;
    tl_early_send(&early, f->ws->client, &exchange);
    status = take_page(f, cases, why);
    tl_mem_free(kept);
    if (status == TL_OK)
        return tl_early_take(&early, f->ws->client, &exchange, why);
    tl_early_drop(&early);
    return status;
}

static enum tl_status follow_vaults(struct workspace_follower *f, struct tl_why *why)
{
    struct tl_followed followed;
    struct tl_vaults_page page;
    uint64_t pages = 0;
    enum tl_status status = tl_followed_read(f->ws, "vaults", &followed, why);

    if (status != TL_OK || followed.behind || followed.from == followed.now.log_size)
        return status;
    f->last_leaf = followed.now.log_size - 1u;
    page = (struct tl_vaults_page){.from = followed.from, .more = true};
    /* Later changes are for the next command, or this one would follow an import to its end. */
    while (status == TL_OK && page.more && page.from < followed.now.log_size) {
        if (++pages == MANY_PAGES)
            tl_db_roomy(f->ws->records.db, true);
        status = turn_page(f, &page, why);
    }
    if (status == TL_OK)
        status = take_page(f, page.cases, why);
    tl_labeled_free(&f->labeled);
    if (pages >= MANY_PAGES)
        tl_db_roomy(f->ws->records.db, false);
    return status == TL_OK ? tl_followed_write(f->ws, "vaults", &followed, why) : status;
}

/* ---- reading the vault ---- */

struct wanted {
    struct tl_id id;
    char owner[TL_MEMBER_ID_MAX + 1u];
    int64_t tries;
};

struct wanted_page {
    struct wanted item[WANTED_A_PAGE];
    struct tl_id id[WANTED_A_PAGE];
    struct tl_label_writer labeling;
    bool keeps;
    size_t count;
    char after[TL_ID_TEXT_BYTES];
};

static void keep(struct tl_label_writer *labeling, const struct wanted *one,
                 struct tl_personal *person)
{
    struct tl_label label = {.case_id = one->id,
                             .source = tl_bytes_str(one->owner),
                             .learned = one->owner[0] != '\0',
                             .version = person->version};
    struct tl_personal_field field;
    struct tl_bytes owner_name = TL_BYTES_NONE;

    while (tl_list_next(&person->fields, &tl_personal_field_record, &field)) {
        if (tl_bytes_eq(field.name, tl_bytes_str(TL_LABEL_NUMBER)))
            label.number = field.value;
        else if (tl_bytes_eq(field.name, tl_bytes_str(TL_LABEL_CUSTOMER)))
            label.customer = field.value;
        else if (tl_bytes_eq(field.name, tl_bytes_str(TL_LABEL_CREDITOR)))
            label.creditor = field.value;
        else if (tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_OWNER_NAME)))
            owner_name = field.value;
        else if (tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_DATA_TERMS)))
            tl_data_terms_forbid(labeling->records, &one->id);
    }
    if (label.learned && owner_name.len > 0 &&
        (label.creditor.len == 0 || tl_bytes_eq(label.creditor, label.source)))
        label.creditor = owner_name;
    label.shared = label.number.len > 0;
    tl_label_keep(labeling, &label);
}

static void copy_person(struct tl_records *records, const struct tl_id *id,
                        struct tl_personal person)
{
    struct tl_json *fields = tl_json_object();
    struct tl_personal_field field;
    TL_EMPTY_TEXT(name);

    while (tl_list_next(&person.fields, &tl_personal_field_record, &field)) {
        tl_text_set(&name, "%.*s", (int)field.name.len, (const char *)field.name.ptr);
        tl_json_set(fields, name, tl_json_text(field.value));
    }
    tl_kept_person_put(records, id, person.version, fields);
    tl_json_free(fields);
}

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct wanted_page *page = host;
    struct tl_label_writer *labeling = &page->labeling;
    const struct wanted *one = &page->item[index];
    const int64_t late = one->tries - EAGER_TRIES;
    const int64_t wait_ms =
        late < 0 ? 0 : (int64_t)1000 << (late < LAST_DOUBLING ? late : LAST_DOUBLING);
    const struct tl_cell cells[] = {tl_cell_int((int64_t)tl_clock_wall_ms() + wait_ms),
                                    tl_cell_text(TL_ID_TEXT(&one->id))};
    struct tl_personal person;
    const bool read = answer->status == TL_OK &&
                      tl_record_decode(&tl_personal_record, &person, answer->body) == TL_OK;

    if (read && page->keeps && one->owner[0] != '\0')
        copy_person(labeling->records, &one->id, person);
    if (read)
        keep(labeling, one, &person);
    /* When custody comes back, so does the case. */
    if (read || answer->status == TL_ERR_DENIED)
        tl_db_put(labeling->records->db, "DELETE FROM wanted WHERE case_id = ?", &cells[1], 1);
    else
        tl_db_put(labeling->records->db,
                  "UPDATE wanted SET tries = tries + 1, due_ms = ? WHERE case_id = ?", cells, 2);
}

static enum tl_status read_wanted(struct tl_workspace *ws, struct wanted_page *page,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    do {
        const struct tl_cell cells[] = {tl_cell_text(page->after),
                                        tl_cell_int((int64_t)tl_clock_wall_ms())};

        page->count = 0;
        TL_FEW_ROWS (row, ws->records.db,
                     "SELECT case_id, owner, tries FROM wanted WHERE case_id > ? AND due_ms <= ?"
                     " ORDER BY case_id LIMIT 512",
                     cells, 2) {
            struct wanted *one = &page->item[page->count];

            if (tl_cell_to_case(&one->id, tl_row_cell(row, "case_id"))) {
                TL_FORMAT(one->owner, "%.*s", (int)tl_row_bytes(row, "owner").len,
                          (const char *)tl_row_bytes(row, "owner").ptr);
                one->tries = tl_row_int(row, "tries");
                page->id[page->count++] = one->id;
            }
            if (page->count >= WANTED_A_PAGE)
                break;
        }
        if (page->count == 0)
            return tl_db_status(ws->records.db, why);
        tl_hex(page->after, tl_bytes(page->item[page->count - 1u].id.b, TL_ID_BYTES));
        tl_labels_begin(&page->labeling, &ws->records);
        status = tl_vault_read_each(
            ws->client,
            &(struct tl_vault_reading){page->id, page->count, "account-number", take_answer, page},
            why);
        if (status == TL_OK)
            status = tl_records_commit(ws->records.db, why);
        tl_db_rollback(ws->records.db);
    } while (status == TL_OK);
    return status;
}

static bool may_read_vault(struct tl_workspace *ws)
{
    struct tl_author author;

    /* A refused read is logged, so a key that was granted later is not tried. */
    return strcmp(tl_client_member(ws->client), ws->key.member) == 0 &&
           tl_genesis_author(tl_names(ws->client), &ws->key.pub, &author) &&
           (author.rights & TL_RIGHT_VAULT) != 0;
}

static bool can_have_clients(const struct workspace_follower *f)
{
    struct tl_party_name self;

    return tl_party_name(f->names, f->self, &self) &&
           (self.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0;
}

enum tl_status tl_workspace_learn(struct tl_workspace *ws, struct tl_why *why)
{
    struct workspace_follower f = {.ws = ws};
    struct tl_records *records;
    struct tl_why cause = {0};
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    f.names = tl_names(ws->client);
    status = tl_client_place(ws->client, &f.self, &cause);
    f.keeps = status == TL_OK && tl_workspace_keeps_files(ws);
    f.hosts = can_have_clients(&f);
    if (status == TL_OK)
        status = follow_vaults(&f, &cause);
    if (status == TL_ERR_DENIED) /* a key that only writes */
        return tl_db_status(records->db, why);
    if (status == TL_OK && f.erased)
        status = tl_records_scrub(records->db, &cause);
    if (status == TL_OK && may_read_vault(ws)) {
        struct wanted_page *page = tl_mem_new(1, sizeof *page);

        page->keeps = f.keeps;
        status = read_wanted(ws, page, &cause);
        tl_mem_free(page);
    }
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "%s", cause.text);
}

enum tl_status tl_workspace_level(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_why ignored = {0};

    return tl_workspace_connect(ws, &ignored) == TL_OK ? tl_workspace_learn(ws, why)
                                                       : tl_workspace_records(ws, &records, why);
}

/* ---- closed files ---- */

static void judge_file(struct tl_workspace *ws, struct tl_casebook *book,
                       struct tl_label_writer *labeling, struct tl_kept_review *review)
{
    const struct tl_retention retention =
        tl_retention_of(book, &ws->records, &review->case_id, tl_client_member(ws->client));
    const bool ordered = review->erasure == TL_KEPT_ORDERED;

    if (tl_db_status(book->db, &(struct tl_why){0}) != TL_OK) {
        tl_db_fail(ws->records.db, TL_ERR_IO, "cannot read the reporting database");
    } else if (ordered ? tl_retention_holds(&retention)
                       : retention.held || (retention.placed && retention.until >= tl_today())) {
        review->due_on = (retention.until > tl_today() ? retention.until : tl_today()) + 1;
        tl_kept_review_put(&ws->records, review);
    } else if (ordered) {
        erase(labeling, &review->case_id);
        review->erasure = TL_KEPT_ERASED;
        tl_kept_review_put(&ws->records, review);
    } else {
        /* While an offer is open, the agency may read the person again. */
        const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&review->case_id));

        if (tl_db_number(book->db, "SELECT party FROM case_now WHERE case_id = ?", &id, 1, 0) == 0)
            tl_kept_drop(&ws->records, &review->case_id);
        tl_kept_review_drop(&ws->records, &review->case_id);
    }
}

enum tl_status tl_workspace_review_files(struct tl_workspace *ws, struct tl_casebook *book,
                                         struct tl_why *why)
{
    struct tl_kept_reviews due;
    enum tl_status status = TL_OK;
    bool erased = false;

    if (!tl_workspace_keeps_files(ws))
        return TL_OK;
    do {
        struct tl_label_writer labeling;

        tl_kept_reviews_due(&ws->records, tl_today(), book->next, &due);
        if (due.count == 0)
            break;
        tl_labels_begin(&labeling, &ws->records);
        /* Another program may have changed them before the transaction began. */
        tl_kept_reviews_due(&ws->records, tl_today(), book->next, &due);
        for (size_t i = 0; i < due.count; i++)
            judge_file(ws, book, &labeling, &due.item[i]);
        erased = erased || labeling.erased > 0;
        status = tl_records_commit(ws->records.db, why);
    } while (status == TL_OK);
    if (status == TL_OK && erased)
        return tl_records_scrub(ws->records.db, why);
    return status == TL_OK ? tl_db_status(ws->records.db, why) : status;
}

/* ---- before an attestation ---- */

enum tl_status tl_workspace_erase(struct tl_workspace *ws, const struct tl_id *ids, size_t count,
                                  bool give_up, struct tl_why *why)
{
    struct tl_label_writer labeling;
    struct tl_records *records;
    const char *folder;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_labels_begin(&labeling, records);
    for (size_t i = 0; i < count; i++)
        erase(&labeling, &ids[i]);
    status = tl_records_commit(records->db, why);
    if (status == TL_OK && count > 0 && ws->client != NULL)
        status = tl_strays_drop(records, ws->client, TL_STRAYS_ALL, why);
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_records_scrub(records->db, why),
                             "cannot erase from the member's records");
    folder = ws->place.folder[0] != '\0' ? ws->place.folder : ws->config.data_dir;
    if (status == TL_OK)
        status = tl_books_erase(records, folder, give_up, why);
    if (status == TL_OK && ws->place.exists && ws->place.folder[0] == '\0' && !give_up)
        return tl_why_field(why, TL_ERR_UNREACHABLE, "unreachable",
                            "the member's records folder is not accessible to this user; attest on "
                            "the node's machine");
    return status;
}
