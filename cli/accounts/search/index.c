/* Follows the changes of the vault, and stores the terms of each person. */
#include "index.h"

#include "terms.h"

#include "base/mem.h"
#include "client/vault_read.h"
#include "records/labels.h"
#include "records/search.h"
#include "workspace/follow.h"

#include "tl/clock.h"
#include "tl/file.h"
#include "tl/search.h"
#include "tl/vault.h"

#define PAGE 256u /* people in one transaction */
/* Data can be on its way from another member.  Each try is a logged read, so the pause doubles. */
#define RETRY_MS      500
#define LAST_DOUBLING 14

/* ---- which cases ---- */

/* After a restore a version can come again with other content, but hardly in the same record. */
static void note_vault(struct tl_records *records, const struct tl_vault *vault, uint32_t self)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&vault->case_id)),
                                    tl_cell_int((int64_t)vault->put_leaf),
                                    tl_cell_int(vault->version)};

    if (vault->stage != TL_VAULT_OPEN || vault->version == 0 ||
        (tl_vault_custodians(vault) >> self & 1u) == 0)
        tl_search_tables_erase(records, &vault->case_id);
    else
        tl_db_put(
            records->db,
            "INSERT INTO search_case VALUES (?, ?, ?, 1, 0, 0) ON CONFLICT (case_id) DO UPDATE"
            " SET put_leaf = excluded.put_leaf, version = excluded.version, waiting = 1,"
            " tries = 0, due_ms = 0 WHERE search_case.put_leaf <> excluded.put_leaf",
            cells, 3);
}

static enum tl_status take_page(struct tl_records *records, struct tl_list cases, uint32_t self,
                                struct tl_why *why)
{
    struct tl_case_item item;
    struct tl_vault vault;

    if (cases.count == 0)
        return TL_OK;
    tl_db_begin(records->db);
    while (tl_list_next(&cases, &tl_case_item_record, &item)) {
        if (tl_record_decode(&tl_vault_record, &vault, item.value) == TL_OK)
            note_vault(records, &vault, self);
        else
            tl_db_fail(records->db, TL_ERR_ENCODING, "cannot decode the node's reply to VAULTS");
    }
    return tl_records_commit(records->db, why);
}

/* A walk that stops early starts over, so only a short step may stop. */
static enum tl_status follow(struct tl_workspace *ws, bool whole, struct tl_search_lag *lag,
                             struct tl_why *why)
{
    struct tl_followed followed;
    struct tl_vaults_query query;
    struct tl_vaults_page page = {.more = true};
    const struct tl_exchange exchange = {TL_METHOD_VAULTS, &tl_vaults_query_record, &query,
                                         &tl_vaults_page_record, &page};
    uint32_t self = 0;
    enum tl_status status = tl_client_place(ws->client, &self, why);

    if (status == TL_OK)
        status = tl_followed_read(ws, "search", &followed, why);
    if (status != TL_OK || followed.behind || followed.from == followed.now.log_size)
        return status;
    query = (struct tl_vaults_query){.from = followed.from};
    for (size_t pages = 0; status == TL_OK && page.more && (whole || pages < 2u); pages++) {
        status = tl_client_call(ws->client, &exchange, why);
        if (status == TL_OK)
            status = take_page(&ws->records, page.cases, self, why);
        query = (struct tl_vaults_query){page.from, page.after};
    }
    lag->unknown = page.more;
    return status == TL_OK && !page.more ? tl_followed_write(ws, "search", &followed, why) : status;
}

/* ---- their terms ---- */

struct person {
    enum tl_status status;
    int64_t put_leaf;
    int64_t version;
    int64_t tries;
    size_t count;
    char term[TL_TERMS_OF_PERSON][TL_TERM_TEXT];
};

struct page {
    struct tl_records *records;
    size_t count;
    struct tl_id id[PAGE];
    struct person person[PAGE];
    struct tl_search_terms terms;
};

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct page *page = host;
    struct person *person = &page->person[index];
    struct tl_personal data;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK ||
        data.version < person->version)
        return;
    person->status = TL_OK;
    tl_terms_of_person(&page->terms, &data);
    for (; person->count < page->terms.count; person->count++)
        tl_term_hash(person->term[person->count], page->records, &page->terms.term[person->count]);
}

/* An erasure or a newer version since the read has changed the row, and then nothing is stored. */
static void store(struct tl_db *db, const struct tl_id *id, const struct person *person)
{
    const bool read = person->status == TL_OK;
    const struct tl_cell row[] = {
        tl_cell_int(!read),
        tl_cell_int((int64_t)tl_clock_wall_ms() +
                    (RETRY_MS << (person->tries < LAST_DOUBLING ? person->tries : LAST_DOUBLING))),
        tl_cell_text(TL_ID_TEXT(id)), tl_cell_int(person->put_leaf)};

    if (tl_db_run(db,
                  "UPDATE search_case SET tries = tries + 1, waiting = ?, due_ms = ? WHERE case_id "
                  "= ? AND put_leaf ="
                  " ? AND waiting = 1",
                  row, 4) != 1 ||
        !read)
        return;
    tl_db_put(db, "DELETE FROM search_term WHERE case_id = ?", &row[2], 1);
    for (size_t i = 0; i < person->count; i++)
        tl_db_put(db, "INSERT INTO search_term VALUES (?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(row[2], person->term[i]));
}

static enum tl_status read_page(struct tl_workspace *ws, struct page *page, size_t limit,
                                struct tl_why *why)
{
    struct tl_db *db = ws->records.db;
    enum tl_status status;

    page->count = 0;
    TL_FEW_ROWS (row, db,
                 "SELECT case_id, put_leaf, version, tries FROM search_case WHERE waiting = 1 AND "
                 "due_ms <= ?"
                 " ORDER BY due_ms LIMIT ?",
                 TL_VALUES((int64_t)tl_clock_wall_ms(), (int64_t)(limit < PAGE ? limit : PAGE))) {
        if (tl_cell_to_case(&page->id[page->count], tl_row_cell(row, "case_id")))
            page->person[page->count++] = (struct person){.status = TL_ERR_NOT_FOUND,
                                                          .put_leaf = tl_row_int(row, "put_leaf"),
                                                          .version = tl_row_int(row, "version"),
                                                          .tries = tl_row_int(row, "tries")};
        if (page->count >= PAGE)
            break;
    }
    if (page->count == 0)
        return tl_db_status(db, why);
    status = tl_vault_read_each(
        ws->client,
        &(struct tl_vault_reading){page->id, page->count, "search-index", take_answer, page}, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(db);
    for (size_t i = 0; i < page->count; i++)
        store(db, &page->id[i], &page->person[i]);
    return tl_records_commit(db, why);
}

static enum tl_status read_waiting(struct tl_workspace *ws, size_t limit, struct tl_search_lag *lag,
                                   struct tl_why *why)
{
    struct page *page = tl_mem_new(1, sizeof *page);
    enum tl_status status;

    page->records = &ws->records;
    do {
        status = read_page(ws, page, limit, why);
        limit -= page->count;
    } while (status == TL_OK && limit > 0 && page->count > 0);
    lag->more = limit == 0;
    tl_wipe(&page->terms, sizeof page->terms);
    tl_mem_free(page);
    return status;
}

enum tl_status tl_search_step(struct tl_workspace *ws, size_t limit, struct tl_search_lag *lag,
                              struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_connect(ws, why);

    *lag = (struct tl_search_lag){.unknown = false};
    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED, "a search for people needs the vault right");
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        status = follow(ws, limit >= PAGE, lag, why);
    if (status == TL_OK)
        status = read_waiting(ws, limit, lag, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot update the search index");
    lag->waiting =
        tl_db_number(records->db, "SELECT count(*) FROM search_case WHERE waiting = 1", NULL, 0, 0);
    return tl_db_status(records->db, why);
}

enum tl_status tl_search_catch_up(struct tl_workspace *ws, size_t limit, bool *more,
                                  struct tl_why *why)
{
    struct tl_search_lag lag;
    const enum tl_status status = tl_search_step(ws, limit > PAGE ? limit : PAGE, &lag, why);

    *more = status == TL_OK && lag.more;
    return status;
}
