/* Lists the erasures that are ordered, and attests the member's part in them. */
#include "tl/erasure.h"

#include "erasure_files.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "records/backup_state.h"
#include "records/kept_files.h"
#include "records/labels.h"
#include "workspace/follow.h"
#include "workspace/retention.h"

#include "tl/tradelines.h"
#include "tl/vault.h"

static const struct tl_column state_columns[] = {
    TL_COLUMN("case", "case", TEXT),
    TL_COLUMN("stage", "erasure", WORD),
    TL_COLUMN("version", "version of the data", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("ordered_on", "ordered on", TEXT),
    TL_COLUMN("holders", "members that had the data", TREE, .in = TL_IN_DATA),
    TL_COLUMN("missing", "those that have not attested", TREE, .in = TL_IN_DATA),
    TL_COLUMN("missing_words", "missing", TEXT),
    TL_COLUMN("kept_until", "an agency keeps its file until", DATE, .sparse = true),
    TL_COLUMN("removed", "those that have left the ledger", TREE, .in = TL_IN_DATA),
    TL_COLUMN("removed_words", "not waited for", TEXT),
    TL_COLUMN("ordered_leaf", "record of the order", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("erased_leaf", "record of its completion", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_erasures_shape = {
    "erasure.list", "Erasures", {{.list = true, .columns = state_columns}}};

static const struct tl_column attest_columns[] = {
    TL_COLUMN("case", "attested", TEXT), TL_COLUMN("copies", "copies of the key", NUMBER),
    TL_COLUMN("backups_until", "last older backup expires", DATE, .sparse = true), TL_COLUMN_END};
const struct tl_shape tl_erasures_attest_shape = {
    "erasure.attest", "Attested erasures", {{.list = true, .columns = attest_columns}}};

/* ---- what stands ---- */

static struct tl_json *members_json(const struct tl_genesis *genesis, uint32_t bits, char *words,
                                    size_t cap)
{
    struct tl_json *array = tl_json_array();

    words[0] = '\0';
    for (uint32_t i = 0; i < genesis->members.count; i++) {
        struct tl_member member;

        if ((bits >> i & 1u) == 0 || !tl_genesis_member(genesis, i, &member))
            continue;
        tl_json_add(array, tl_json_text(member.id));
        tl_shorten_more(words, cap, "%s%.*s", words[0] != '\0' ? " " : "", (int)member.id.len,
                        (const char *)member.id.ptr);
    }
    return array;
}

static struct tl_json *vault_json(const struct tl_genesis *genesis, const struct tl_vault *vault)
{
    char words[1200];
    struct tl_json *row = TL_OBJECT(
        TL_TREE("case", tl_json_hex(tl_bytes(vault->case_id.b, TL_ID_BYTES))),
        TL_STR("stage", tl_name_of(&tl_vault_stage_names, vault->stage)),
        TL_INT("version", vault->version),
        TL_STR("ordered_on", vault->stage == TL_VAULT_OPEN ? "" : TL_DATE(vault->ordered_on)),
        TL_TREE("holders", members_json(genesis, vault->reached, words, sizeof words)));

    tl_json_set(row, "missing",
                members_json(genesis, tl_vault_missing(vault), words, sizeof words));
    tl_json_set_str(row, "missing_words", words);
    tl_json_set(row, "removed", members_json(genesis, vault->removed, words, sizeof words));
    if (words[0] != '\0')
        tl_shorten_more(words, sizeof words, ", removed from the consortium");
    tl_json_set_str(row, "removed_words", words);
    if (vault->ordered_leaf != TL_LEAF_NONE)
        tl_json_set_int(row, "ordered_leaf", (int64_t)vault->ordered_leaf);
    if (vault->erased_leaf != TL_LEAF_NONE)
        tl_json_set_int(row, "erased_leaf", (int64_t)vault->erased_leaf);
    return row;
}

/* Visits open erasures page by page, or the one record of a case. */
static enum tl_status each_vault(struct tl_client *client, const struct tl_id *only,
                                 enum tl_status (*visit)(void *, const struct tl_vault *),
                                 void *context, struct tl_why *why)
{
    struct tl_erasure_query query = {.limit = 256};
    struct tl_case_page page = {.more = true};
    enum tl_status status = TL_OK;

    if (only != NULL)
        query.case_id = *only;
    while (status == TL_OK && page.more) {
        struct tl_case_item item;
        struct tl_vault vault;
        struct tl_list list;
        char *copy;

        status =
            tl_why_wrap(why, tl_ask_erasures(client, &query, &page, why), "cannot list erasures");
        if (status != TL_OK)
            break;
        copy = tl_mem_copy((const char *)page.cases.raw.ptr, page.cases.raw.len);
        list = (struct tl_list){tl_bytes(copy, page.cases.raw.len), page.cases.count};
        while (status == TL_OK && tl_list_next(&list, &tl_case_item_record, &item)) {
            status = tl_record_decode(&tl_vault_record, &vault, item.value);
            if (status == TL_OK)
                status = visit(context, &vault);
            query.from = status == TL_OK ? vault.ordered_leaf + 1u : 0;
        }
        tl_mem_free(copy);
        page.more = page.more && only == NULL;
    }
    return status;
}

struct erasure_state_lister {
    struct tl_workspace *ws;
    struct tl_casebook *book; /* NULL if it cannot be opened */
    const struct tl_genesis *genesis;
    struct tl_json *rows;
};

/* The last day on which one of those that have not attested must keep its file. */
static void set_kept_until(const struct erasure_state_lister *l, const struct tl_id *id,
                           struct tl_json *row)
{
    const struct tl_json *missing = tl_json_get(row, "missing");
    int32_t until = 0;

    for (size_t i = 0; l->book != NULL && i < tl_json_count(missing); i++) {
        const char *member = tl_json_chars(tl_json_at(missing, i));
        const bool own = strcmp(member, tl_client_member(l->ws->client)) == 0;
        const struct tl_retention retention = tl_retention_of(
            l->book, own && l->ws->records.db != NULL ? &l->ws->records : NULL, id, member);

        if (tl_retention_holds(&retention) && retention.until > until)
            until = retention.until;
    }
    if (until != 0)
        tl_json_set_str(row, "kept_until", TL_DATE(until));
}

static bool has_agency(const struct tl_genesis *genesis)
{
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(genesis, i, &member); i++)
        if ((member.roles & TL_ROLE_AGENCY) != 0)
            return true;
    return false;
}

static enum tl_status list_one(void *context, const struct tl_vault *vault)
{
    struct erasure_state_lister *listing = context;
    struct tl_json *row = vault_json(listing->genesis, vault);

    if (vault->stage == TL_VAULT_ORDERED)
        set_kept_until(listing, &vault->case_id, row);
    tl_json_add(listing->rows, row);
    return TL_OK;
}

enum tl_status tl_erasures(struct tl_workspace *ws, const struct tl_id *only, struct tl_json *rows,
                           struct tl_why *why)
{
    struct tl_client *client = NULL;
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK && has_agency(tl_names(client)))
        status = tl_workspace_book_if_any(ws, &book, &(struct tl_why){0}, why);
    if (status != TL_OK)
        return status;
    return each_vault(client, only, list_one,
                      &(struct erasure_state_lister){ws, book, tl_names(client), rows}, why);
}

/* ---- attesting ---- */

struct erasure_state_attestation {
    struct tl_client *client;
    uint32_t member;
    struct tl_id *id;
    size_t count;
    size_t cap;
};

static void add_case(struct erasure_state_attestation *a, const struct tl_id *id)
{
    TL_APPEND(a->id, a->count, a->cap, *id);
}

static enum tl_status add_waiting(void *context, const struct tl_vault *vault)
{
    struct erasure_state_attestation *a = context;

    if ((tl_vault_missing(vault) >> a->member & 1u) != 0)
        add_case(a, &vault->case_id);
    return TL_OK;
}

static enum tl_status not_attested(enum tl_status status, const struct tl_id *id,
                                   struct tl_why *why)
{
    return tl_why_wrap(why, status, "cannot attest the erasure of case '%s'", TL_ID_TEXT(id));
}

/* The node fails this unless the erasure is ordered and its vault has carried it out. */
static enum tl_status destroyed(struct tl_client *client, const struct tl_id *id,
                                struct tl_body_attestation *body, struct tl_why *why)
{
    const struct tl_case_id query = {*id};
    struct tl_vault_destroyed gone;
    const enum tl_status status = tl_ask_vault_destroyed(client, &query, &gone, why);

    if (status == TL_OK)
        *body = (struct tl_body_attestation){gone.commitment, gone.destroyed_ms, gone.copies};
    return status;
}

/* The records have the case's numbers and messages until now, and so has every backup so far.  The
 * last of those goes when `keep` more nights have passed. */
static enum tl_status attest_one(struct tl_client *client, const struct tl_id *id, uint32_t keep,
                                 struct tl_json *rows, struct tl_why *why)
{
    struct tl_body_attestation body = {0};
    enum tl_status status = destroyed(client, id, &body, why);

    if (status == TL_OK)
        status = tl_submit_today(client, TL_ENTRY_ERASURE_ATTESTED, id, &body, why);
    if (status != TL_OK)
        return not_attested(status, id, why);
    tl_json_add(rows, TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(id->b, TL_ID_BYTES))),
                                TL_INT("copies", body.copies),
                                TL_FILLED("backups_until",
                                          keep > 0 ? TL_DATE(tl_today() + (int32_t)keep) : "")));
    return TL_OK;
}

/* Only cases whose erasure is ordered get onto the list, since their labels go for good. */
static enum tl_status find_cases(struct erasure_state_attestation *a, const struct tl_id *only,
                                 struct tl_why *why)
{
    struct tl_body_attestation body;
    enum tl_status status;

    if (only != NULL) {
        add_case(a, only);
        return not_attested(destroyed(a->client, only, &body, why), only, why);
    }
    status = tl_client_place(a->client, &a->member, why);
    return status == TL_OK ? each_vault(a->client, NULL, add_waiting, a, why) : status;
}

/* Takes the cases whose file must be kept off the list, and notes that a person has confirmed. */
static enum tl_status spare_kept(struct tl_workspace *ws, struct erasure_state_attestation *a,
                                 struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_records *records;
    size_t left = 0;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    for (size_t i = 0; i < a->count; i++) {
        const struct tl_retention retention =
            tl_retention_of(book, records, &a->id[i], tl_client_member(a->client));

        if (!tl_retention_holds(&retention) || tl_label_is_erased(records, &a->id[i])) {
            a->id[left++] = a->id[i];
            continue;
        }
        tl_kept_review_put(records, &(struct tl_kept_review){.case_id = a->id[i],
                                                             .due_on = retention.until + 1,
                                                             .erasure = TL_KEPT_ORDERED,
                                                             .confirmed = true});
        tl_warn(tl_workspace_listener(ws), NULL,
                "you must keep the file of case %.12s until %s (12 CFR 1006.100); the routine then "
                "erases it and attests",
                TL_ID_TEXT(&a->id[i]), TL_DATE(retention.until));
    }
    a->count = left;
    status = tl_records_commit(records->db, why);
    return status == TL_OK ? tl_casebook_status(book, why) : status;
}

enum tl_status tl_erasures_attest(struct tl_workspace *ws, const struct tl_id *only, bool give_up,
                                  struct tl_json *rows, struct tl_why *why)
{
    struct erasure_state_attestation a = {0};
    uint32_t keep = 0;
    enum tl_status status = tl_workspace_client(ws, &a.client, why);

    if (status == TL_OK)
        status = find_cases(&a, only, why);
    if (status == TL_OK && a.count > 0 && tl_workspace_keeps_files(ws))
        status = spare_kept(ws, &a, why);
    if (status == TL_OK && a.count > 0 && !give_up)
        status =
            tl_why_wrap(why, tl_tradelines_settle(ws, a.id, a.count, why), "nothing was attested");
    if (status == TL_OK && a.count > 0)
        status = tl_why_wrap(why, tl_workspace_erase(ws, a.id, a.count, give_up, why),
                             "nothing was attested");
    if (status == TL_OK && a.count > 0)
        status =
            tl_why_wrap(why, tl_erasure_files_finish(ws, give_up, why), "nothing was attested");
    if (status == TL_OK && a.count > 0 && ws->records.db != NULL)
        keep = tl_backup_state_read(&ws->records).keep;
    for (size_t i = 0; i < a.count && status == TL_OK; i++)
        status = attest_one(a.client, &a.id[i], keep, rows, why);
    tl_mem_free(a.id);
    return status;
}

static enum tl_status complete_one(struct tl_workspace *ws, const struct tl_id *id, bool give_up,
                                   struct tl_json *rows, struct tl_why *why)
{
    struct erasure_state_attestation waiting = {.client = ws->client};
    const size_t before = tl_json_count(rows);
    enum tl_status status = tl_client_place(ws->client, &waiting.member, why);

    if (status == TL_OK)
        status = each_vault(ws->client, id, add_waiting, &waiting, why);
    if (status == TL_OK && waiting.count > 0)
        status = tl_erasures_attest(ws, id, give_up, rows, why);
    if (status == TL_OK && (waiting.count == 0 || tl_json_count(rows) > before)) {
        tl_db_begin(ws->records.db);
        tl_kept_review_drop(&ws->records, id);
        status = tl_records_commit(ws->records.db, why);
    }
    tl_mem_free(waiting.id);
    return status;
}

enum tl_status tl_erasures_complete(struct tl_workspace *ws, bool give_up, struct tl_json *rows,
                                    struct tl_why *why)
{
    struct tl_kept_reviews due;
    struct tl_casebook *book;
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK || !tl_db_any(records->db, "kept_review"))
        return status;
    status = tl_workspace_book(ws, &book, why); /* which reviews the files */
    if (status != TL_OK)
        return status;
    tl_kept_reviews_to_attest(records, tl_today(), &due);
    status = tl_db_status(records->db, why);
    for (size_t i = 0; status == TL_OK && i < due.count; i++)
        status = complete_one(ws, &due.item[i].case_id, give_up, rows, why);
    return status;
}
