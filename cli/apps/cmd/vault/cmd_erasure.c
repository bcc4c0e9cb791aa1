/* Erasure: asked for, ordered by the contract, attested by every holder, proven. */
#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "commands.h"
#include "receipt/receipt_check.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/follow.h"

#include "tl/check.h"
#include "tl/file.h"
#include "tl/vault.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt request_options[] = {
    {"ground", "WORD", "not_needed, consent, objection, unlawful, obligation or expired"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt attest_options[] = {
    {"all", NULL, "every case that waits for this member's attestation"},
    {"skip-unreachable", NULL,
     "attest even if your records or a reporting database are not accessible"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt receipt_options[] = {
    {"out", "FILE", "where to write the receipt (default: CASE.erased.receipt)"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

/* ---- what stands ------------------------------------------------------- */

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

/* Reads the case, unless `id` is NULL, and connects. */
static enum tl_status begin(struct tl_call *call, struct tl_id *id, struct tl_client **client,
                            struct tl_why *why)
{
    struct tl_case_name name = {0};
    enum tl_status status = tl_cmd_words(call, id != NULL, id != NULL, "the case");

    if (status == TL_OK && id != NULL)
        name = tl_call_case(call, call->args.word[0]);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK && id != NULL)
        status = tl_workspace_case(call->ws, &name, id, why);
    return status == TL_OK ? tl_workspace_client(call->ws, client, why) : status;
}

/* ---- request ----------------------------------------------------------- */

static enum tl_status request(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("case", "case", TEXT),
                                               TL_COLUMN("stage", "erasure", WORD), TL_COLUMN_END};
    const char *word = tl_opt_value(&call->args, "ground");
    struct tl_body_erasure body = {TL_ERASURE_NOT_NEEDED};
    struct tl_client *client = NULL;
    struct tl_json *row;
    struct tl_id id;
    enum tl_status status;

    if (word == NULL || !tl_name_find(&tl_erasure_ground_names, tl_bytes_str(word), &body.ground))
        return tl_why_field(why, TL_ERR_USAGE, "ground",
                            "an erasure needs a ground: --ground WORD");
    status = begin(call, &id, &client, why);
    if (status != TL_OK)
        return status;
    status = tl_submit_today(client, TL_ENTRY_ERASURE_REQUEST, &id, &body, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot request the erasure of case '%s'",
                           call->args.word[0]);
    row = tl_json_object();
    tl_json_set(row, "case", tl_json_hex(tl_bytes(id.b, TL_ID_BYTES)));
    tl_json_set_str(row, "stage", "ordered");
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return TL_OK;
}

/* ---- attest ------------------------------------------------------------ */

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

static enum tl_status attest(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("case", "attested", TEXT),
                                               TL_COLUMN("copies", "copies of the key", NUMBER),
                                               TL_COLUMN_END};
    const bool skip = tl_opt_given(&call->args, "skip-unreachable");
    struct tl_json *rows = tl_json_array();
    struct attesting a = {0};
    struct tl_id id;
    struct tl_id *only = tl_opt_given(&call->args, "all") ? NULL : &id;
    enum tl_status status = begin(call, only, &a.client, why);

    if (status == TL_OK)
        status = find_cases(&a, only, why);
    if (status == TL_OK && a.count > 0)
        status = tl_why_wrap(why, tl_workspace_erase(call->ws, a.id, a.count, skip, why),
                             "nothing was attested");
    for (size_t i = 0; i < a.count && status == TL_OK; i++)
        status = attest_one(a.client, &a.id[i], rows, why);
    if (status == TL_OK)
        tl_out_rows(&call->out, columns, rows);
    tl_json_free(rows);
    tl_mem_free(a.id);
    return status;
}

/* ---- list -------------------------------------------------------------- */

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

static enum tl_status list(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("case", "case", TEXT),
                                               TL_COLUMN("stage", "erasure", WORD),
                                               TL_COLUMN("ordered_on", "ordered on", TEXT),
                                               TL_COLUMN("missing_words", "missing", TEXT),
                                               TL_COLUMN("removed_words", "not waited for", TEXT),
                                               TL_COLUMN_END};
    struct tl_client *client = NULL;
    struct listing listing;
    struct tl_id id;
    struct tl_id *only = call->args.words > 0 ? &id : NULL;
    enum tl_status status = begin(call, only, &client, why);

    if (status != TL_OK)
        return status;
    listing = (struct listing){tl_names(client), tl_json_array()};
    status = each_vault(client, only, list_one, &listing, why);
    if (status == TL_OK)
        tl_out_rows(&call->out, columns, listing.rows);
    tl_json_free(listing.rows);
    return status;
}

/* ---- receipt ----------------------------------------------------------- */

static enum tl_status erased_leaf(void *context, const struct tl_vault *vault)
{
    *(uint64_t *)context = vault->erased_leaf;
    return TL_OK;
}

static enum tl_status save_receipt(const struct tl_call *call, struct tl_client *client,
                                   uint64_t leaf, const char *path, struct tl_why *why)
{
    struct tl_leaf_query query = {leaf};
    struct tl_blob blob;
    struct tl_json *row = NULL;
    enum tl_status status = tl_ask_receipt(client, &query, &blob, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the erasure receipt");
    status = tl_receipt_check_genesis(&row, blob.bytes, tl_client_config(client)->genesis, why);
    if (status == TL_OK)
        status = tl_file_write(path, blob.bytes, TL_FILE_SECRET, why);
    if (status == TL_OK) {
        tl_json_set_str(row, "file", path);
        tl_out_one(&call->out, tl_receipt_columns, row);
    }
    tl_json_free(row);
    return tl_why_wrap(why, status, "cannot save the receipt '%s'", path);
}

static enum tl_status receipt(struct tl_call *call, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_client *client = NULL;
    uint64_t leaf = TL_LEAF_NONE;
    char name[TL_PATH_MAX];
    struct tl_id id;
    enum tl_status status = begin(call, &id, &client, why);

    if (status == TL_OK)
        status = each_vault(client, &id, erased_leaf, &leaf, why);
    if (status != TL_OK)
        return status;
    if (leaf == TL_LEAF_NONE)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "holders",
                            "case '%s' is not erased by every holder yet", call->args.word[0]);
    (void)snprintf(name, sizeof name, "%s.erased.receipt", call->args.word[0]);
    return save_receipt(call, client, leaf, path != NULL ? path : name, why);
}

static const struct tl_hint hints[] = {
    {"ground", "not_needed, consent, objection, unlawful, obligation or expired"},
    {"holders", "to see who has not attested: tally erasure list"},
    {"unreachable", "have its user run 'tally book --book THAT-FILE'; if it is gone for good, add "
                    "--skip-unreachable"},
    {NULL, NULL}};

const struct tl_cmd tl_cmd_erasure_request = {
    .name = "erasure request",
    .usage = "CASE --ground WORD",
    .summary = "ask every holder to destroy a case's personal data",
    .more = "The contract checks for a legal hold and the policy's retention period.  If it\n"
            "orders the erasure, every node that ever had the data destroys it and its key.",
    .example = "tally erasure request 4711 --map portfolio.yaml --ground not_needed",
    .options = request_options,
    .hints = hints,
    .act = request};

const struct tl_cmd tl_cmd_erasure_attest = {
    .name = "erasure attest",
    .usage = "CASE | --all",
    .summary = "attest that this member has destroyed the personal data",
    .more = "The node first checks both copies of its vault keys.  The command then erases the\n"
            "person from the member's records and from every reporting database.",
    .options = attest_options,
    .hints = hints,
    .act = attest};

const struct tl_cmd tl_cmd_erasure_list = {
    .name = "erasure list",
    .usage = "[CASE]",
    .summary = "list erasures that are ordered, and who has not attested",
    .options = receipt_options + 1,
    .hints = hints,
    .act = list};

const struct tl_cmd tl_cmd_erasure_receipt = {
    .name = "erasure receipt",
    .usage = "CASE [--out FILE]",
    .summary = "fetch the receipt that every holder attested the erasure",
    .more = "Check it with nothing but the genesis file: tally receipt verify FILE.",
    .options = receipt_options,
    .hints = hints,
    .act = receipt};
