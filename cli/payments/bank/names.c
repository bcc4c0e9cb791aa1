/* Keeps customers' names and confirmed payers in the register, so that the vault is read once. */

#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/vault_read.h"
#include "people/person.h"
#include "records/labels.h"
#include "workspace/follow.h"

#include "tl/file.h"

/* Names that are written in one transaction. */
#define PAGE 2048u

static void take_person(struct tl_bank_session *b, struct tl_bank_debt *debt, struct tl_bytes body)
{
    struct tl_texts **pool = &b->all.debts.pool;
    struct tl_work_person person;
    struct tl_personal data;
    struct tl_hash address;
    char place[17];

    if (tl_record_decode(&tl_personal_record, &data, body) != TL_OK) {
        tl_db_fail(b->records->db, TL_ERR_ENCODING, "cannot decode the node's reply to VAULT_GET");
        return;
    }
    tl_work_person_take(&person, &data);
    tl_work_person_address(&address, &person, false);
    tl_hex(place, tl_bytes(address.b, sizeof place / 2u));
    debt->name = tl_texts_keep(pool, tl_bytes_str(person.name));
    debt->place = tl_texts_keep(pool, tl_bytes_str(place));
    tl_wipe(&person, sizeof person);
}

struct page {
    struct tl_bank_session *b;
    struct tl_bank_debt *debt[PAGE];
    struct tl_id id[PAGE];
    bool answered[PAGE];
    size_t count;
};

/* Data that has not arrived yet is asked for again by the next run. */
static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct page *page = host;

    page->answered[index] = answer->status == TL_OK || answer->status == TL_ERR_DENIED;
    if (page->answered[index]) {
        page->debt[index]->name_leaf = page->debt[index]->vault_leaf;
        page->debt[index]->changed = true;
    }
    if (answer->status == TL_OK)
        take_person(page->b, page->debt[index], answer->body);
}

static void name_keep(struct tl_bank_session *b, const struct tl_bank_debt *debt)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell id = tl_cell_case(hex, &debt->id);
    const struct tl_bytes sealed =
        tl_bank_session_seal(b, hex, (const char *[]){debt->name, debt->place}, 2);

    /* An erasure may have come since the vault answered. */
    if (tl_db_number(b->records->db, "SELECT 1 FROM label WHERE case_id = ? AND sealed IS NULL",
                     &id, 1, 0) == 0)
        tl_db_put(b->records->db,
                  "INSERT INTO bank_name VALUES (?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET leaf"
                  " = excluded.leaf, sealed = excluded.sealed",
                  TL_VALUES(id, debt->vault_leaf, tl_cell_blob(sealed)));
    tl_mem_free((void *)sealed.ptr);
}

static enum tl_status page_read(struct page *page, struct tl_why *why)
{
    struct tl_bank_session *b = page->b;
    const enum tl_status status = tl_vault_read_each(
        b->ws->client,
        &(struct tl_vault_reading){page->id, page->count, "bank-match", take_answer, page}, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(b->records->db);
    for (size_t i = 0; i < page->count; i++)
        if (page->answered[i])
            name_keep(b, page->debt[i]);
    page->count = 0;
    return tl_records_commit(b->records->db, why);
}

static enum tl_status names_read(struct tl_bank_session *b, const struct tl_case_ids *ids,
                                 struct tl_why *why)
{
    struct tl_bank_debts *d = &b->all.debts;
    struct page *page = tl_mem_new(1, sizeof *page);
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    page->b = b;
    tl_progress_start(&progress, tl_workspace_listener(b->ws), "reading customers' names",
                      ids->count);
    for (size_t i = 0; i < ids->count && status == TL_OK; i++) {
        page->debt[page->count] = &d->debt[tl_bank_debt_find(d, &ids->at[i])];
        page->id[page->count++] = ids->at[i];
        if (page->count == PAGE || i + 1u == ids->count)
            status = page_read(page, why);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    tl_mem_free(page);
    return tl_why_wrap(why, status, "cannot read customers' names from the vault");
}

static bool lacks_name(const struct tl_bank_debt *debt)
{
    return debt != NULL && debt->name_leaf < debt->vault_leaf;
}

enum tl_status tl_bank_session_name_debts(struct tl_bank_session *b, struct tl_why *why)
{
    struct tl_case_ids ids = {.count = 0};
    enum tl_status status = TL_OK;

    /* Money may still go back. */
    TL_EACH_ROW (row, b->book->db,
                 "SELECT case_id FROM payment WHERE paid_day >= ? AND amount_minor > 0",
                 TL_VALUES((int64_t)b->from_on - TL_RETURN_DAYS)) {
        const struct tl_bank_debt *debt = tl_bank_session_debt(b, tl_row_cell(row, "case_id"));

        if (lacks_name(debt))
            tl_case_ids_add(&ids, &debt->id);
    }
    for (size_t i = 0; i < b->all.debts.count; i++)
        if (lacks_name(&b->all.debts.debt[i]) && tl_bank_debt_is_live(&b->all.debts.debt[i]))
            tl_case_ids_add(&ids, &b->all.debts.debt[i].id);
    tl_case_ids_sort(&ids);
    if (ids.count > 0 && tl_workspace_may(b->ws, TL_RIGHT_VAULT))
        status = names_read(b, &ids, why);
    else if (ids.count > 0)
        tl_warn(tl_workspace_listener(b->ws), NULL,
                "this key lacks the vault right, so the names of %zu debts cannot help matching",
                ids.count);
    tl_mem_free(ids.at);
    return status;
}

void tl_bank_session_load_names(struct tl_bank_session *b, const struct tl_case_ids *ids)
{
    TL_ROWS_OF_CASES (row, b->records->db,
                      "SELECT case_id, leaf, sealed FROM bank_name WHERE case_id IN " TL_DB_LIST,
                      ids) {
        struct tl_bank_debt *debt = tl_bank_session_debt(b, tl_row_cell(row, "case_id"));

        if (debt == NULL)
            continue;
        tl_bank_session_unseal(b, tl_cell_chars(tl_row_cell(row, "case_id")),
                               tl_row_cell(row, "sealed"),
                               (const char **const[]){&debt->name, &debt->place}, 2);
        debt->name_leaf = tl_row_int(row, "leaf");
    }
}

/* ---- confirmed payers ---- */

void tl_bank_session_load_payers(struct tl_bank_session *b, const struct tl_case_ids *ids)
{
    TL_ROWS_OF_CASES (row, b->records->db,
                      "SELECT case_id, entry, sealed FROM bank_payer WHERE case_id IN " TL_DB_LIST,
                      ids) {
        struct tl_bank_debts *d = &b->all.debts;
        const struct tl_bank_debt *debt = tl_bank_session_debt(b, tl_row_cell(row, "case_id"));
        const char *words = "";
        const char *account = "";

        if (debt == NULL)
            continue;
        tl_bank_session_unseal(b, (const char *)tl_row_bytes(row, "entry").ptr,
                               tl_row_cell(row, "sealed"), (const char **const[]){&words, &account},
                               2);
        tl_bank_debt_alias(d, (uint32_t)(debt - d->debt), TL_KEY_PAYER, words);
        tl_bank_debt_alias(d, (uint32_t)(debt - d->debt), TL_KEY_ACCOUNT, account);
    }
}
