/* Lists the erasures that are ordered, and attests the member's part in them. */
#include "tl/erasure.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "show/show.h"
#include "workspace/follow.h"

#include "tl/vault.h"

#include <string.h>

static const struct tl_column state_columns[] = {
    TL_COLUMN("case", "case", TEXT),
    TL_COLUMN("stage", "erasure", WORD),
    TL_COLUMN("version", "version of the data", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("ordered_on", "ordered on", TEXT),
    TL_COLUMN("holders", "members that had the data", TREE, .in = TL_IN_DATA),
    TL_COLUMN("missing", "those that have not attested", TREE, .in = TL_IN_DATA),
    TL_COLUMN("missing_words", "missing", TEXT),
    TL_COLUMN("removed", "those that have left the ledger", TREE, .in = TL_IN_DATA),
    TL_COLUMN("removed_words", "not waited for", TEXT),
    TL_COLUMN("ordered_leaf", "record of the order", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("erased_leaf", "record of its completion", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_erasures_shape = {
    "erasure.list", "Erasures", {{.list = true, .columns = state_columns}}};

static const struct tl_column attest_columns[] = {TL_COLUMN("case", "attested", TEXT),
                                                  TL_COLUMN("copies", "copies of the key", NUMBER),
                                                  TL_COLUMN_END};
const struct tl_shape tl_erasures_attest_shape = {
    "erasure.attest", "Attested erasures", {{.list = true, .columns = attest_columns}}};

/* ---- what stands ---- */

static struct tl_json *members_json(const struct tl_genesis *genesis, uint32_t bits, char *words,
                                    size_t cap)
{
    struct tl_json *array = tl_json_array();
    size_t at = 0;

    words[0] = '\0';
    for (uint32_t i = 0; i < genesis->members.count; i++) {
        struct tl_member member;

        if ((bits >> i & 1u) == 0 || !tl_genesis_member(genesis, i, &member))
            continue;
        tl_json_add(array, tl_json_text(member.id));
        if (at < cap)
            at += (size_t)snprintf(words + at, cap - at, "%s%.*s", at > 0 ? " " : "",
                                   (int)member.id.len, (const char *)member.id.ptr);
    }
    return array;
}

static struct tl_json *vault_json(const struct tl_genesis *genesis, const struct tl_vault *vault)
{
    struct tl_json *row = tl_json_object();
    char words[1200];
    char date[11];

    tl_date_text(date, vault->ordered_on);
    tl_json_set(row, "case", tl_json_hex(tl_bytes(vault->case_id.b, TL_ID_BYTES)));
    tl_json_set_str(row, "stage", tl_name_of(&tl_vault_stage_names, vault->stage));
    tl_json_set_int(row, "version", vault->version);
    tl_json_set_str(row, "ordered_on", vault->stage == TL_VAULT_OPEN ? "" : date);
    tl_json_set(row, "holders", members_json(genesis, vault->reached, words, sizeof words));
    tl_json_set(row, "missing",
                members_json(genesis, tl_vault_missing(vault), words, sizeof words));
    tl_json_set_str(row, "missing_words", words);
    tl_json_set(row, "removed", members_json(genesis, vault->removed, words, sizeof words));
    if (words[0] != '\0')
        (void)snprintf(words + strlen(words), sizeof words - strlen(words),
                       ", removed from the consortium");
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

struct listing {
    const struct tl_genesis *genesis;
    struct tl_json *rows;
};

static enum tl_status list_one(void *context, const struct tl_vault *vault)
{
    struct listing *listing = context;

    tl_json_add(listing->rows, vault_json(listing->genesis, vault));
    return TL_OK;
}

enum tl_status tl_erasures(struct tl_workspace *ws, const struct tl_id *only, struct tl_json *rows,
                           struct tl_why *why)
{
    struct tl_client *client = NULL;
    const enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status != TL_OK)
        return status;
    return each_vault(client, only, list_one, &(struct listing){tl_names(client), rows}, why);
}

/* ---- attesting ---- */

struct attesting {
    struct tl_client *client;
    uint32_t member;
    struct tl_id *id;
    size_t count;
    size_t cap;
};

static void add_case(struct attesting *a, const struct tl_id *id)
{
    a->id = tl_mem_grow(a->id, &a->cap, a->count + 1u, sizeof *a->id);
    a->id[a->count++] = *id;
}

static enum tl_status add_waiting(void *context, const struct tl_vault *vault)
{
    struct attesting *a = context;

    if ((tl_vault_missing(vault) >> a->member & 1u) != 0)
        add_case(a, &vault->case_id);
    return TL_OK;
}

static enum tl_status not_attested(enum tl_status status, const struct tl_id *id,
                                   struct tl_why *why)
{
    char hex[2 * TL_ID_BYTES + 1];

    tl_hex(hex, tl_bytes(id->b, TL_ID_BYTES));
    return tl_why_wrap(why, status, "cannot attest the erasure of case '%s'", hex);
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

static enum tl_status attest_one(struct tl_client *client, const struct tl_id *id,
                                 struct tl_json *rows, struct tl_why *why)
{
    struct tl_body_attestation body = {0};
    struct tl_json *row;
    enum tl_status status = destroyed(client, id, &body, why);

    if (status == TL_OK)
        status = tl_submit_today(client, TL_ENTRY_ERASURE_ATTESTED, id, &body, why);
    if (status != TL_OK)
        return not_attested(status, id, why);
    row = tl_json_object();
    tl_json_set(row, "case", tl_json_hex(tl_bytes(id->b, TL_ID_BYTES)));
    tl_json_set_int(row, "copies", body.copies);
    tl_json_add(rows, row);
    return TL_OK;
}

/* Only cases whose erasure is ordered get onto the list, since their labels go for good. */
static enum tl_status find_cases(struct attesting *a, const struct tl_id *only, struct tl_why *why)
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

enum tl_status tl_erasures_attest(struct tl_workspace *ws, const struct tl_id *only, bool give_up,
                                  struct tl_json *rows, struct tl_why *why)
{
    struct attesting a = {0};
    enum tl_status status = tl_workspace_client(ws, &a.client, why);

    if (status == TL_OK)
        status = find_cases(&a, only, why);
    if (status == TL_OK && a.count > 0)
        status = tl_why_wrap(why, tl_workspace_erase(ws, a.id, a.count, give_up, why),
                             "nothing was attested");
    for (size_t i = 0; i < a.count && status == TL_OK; i++)
        status = attest_one(a.client, &a.id[i], rows, why);
    tl_mem_free(a.id);
    return status;
}
