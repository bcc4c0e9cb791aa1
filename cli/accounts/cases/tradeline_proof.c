/* Gets a tradeline's evidence from the node and its records from the member's own store, and writes
 * the page. */
#include "tradeline_proof.h"

#include "tl/tradelines.h"
#include "tl/trail.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "client/requests.h"
#include "metro2/metro2_delivery.h"
#include "receipt/prove.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define OUTSIDE "outside"

/* A furnisher may also use its own account number. */
static enum tl_status find(struct tl_workspace *ws, const char *text, struct tl_tradeline_name *out,
                           struct tl_why *why)
{
    struct tl_why ignored = {0};
    const enum tl_status status = tl_tradeline_find(ws, text, NULL, out, why);

    if (status != TL_ERR_NOT_FOUND || tl_workspace_case(ws, &(struct tl_case_name){.name = text},
                                                        &out->case_id, &ignored) != TL_OK)
        return status;
    *why = (struct tl_why){0};
    TL_COPY(out->furnisher, tl_workspace_self(ws));
    return TL_OK;
}

/* The evidence lives until the next request. */
static enum tl_status ask(struct tl_workspace *ws, const struct tl_id *id,
                          struct tl_trail_pair pair, struct tl_blob *evidence, struct tl_why *why)
{
    const struct tl_case_claim_query query = {*id, TL_CLAIM_TRADELINE, tl_trail_pair_number(pair)};

    return tl_ask_case_receipt(ws->client, &query, evidence, why);
}

/* Gives the only bureau on the ledger that has the tradeline, or else those outside it. */
static enum tl_status only_bureau(struct tl_workspace *ws, const struct tl_id *id,
                                  struct tl_trail_pair *pair, struct tl_why *why)
{
    struct tl_member member;
    size_t count = 0;
    TL_EMPTY_TEXT(names);

    pair->bureau = TL_TRAIL_OUTSIDE;
    for (uint8_t i = 0; tl_genesis_member(tl_names(ws->client), i, &member); i++) {
        struct tl_why failure = {0};
        struct tl_blob evidence;
        const enum tl_status status =
            (member.roles & TL_ROLE_BUREAU) == 0
                ? TL_ERR_NOT_FOUND
                : ask(ws, id, (struct tl_trail_pair){pair->furnisher, i}, &evidence, &failure);

        if (status == TL_ERR_NOT_FOUND)
            continue;
        if (status != TL_OK)
            return tl_why_set(why, status, "%s", failure.text);
        tl_text_add(&names, "%s%.*s", count++ > 0 ? ", " : "", (int)member.id.len, member.id.ptr);
        pair->bureau = i;
    }
    return count > 1 ? tl_why_field(why, TL_ERR_USAGE, "bureau",
                                    "several bureaus have this tradeline; name one of: %s", names)
                     : TL_OK;
}

static enum tl_status pair_of(struct tl_workspace *ws, const struct tl_tradeline_name *name,
                              const char *bureau, struct tl_trail_pair *pair, struct tl_why *why)
{
    const struct tl_genesis *names = tl_names(ws->client);
    uint32_t furnisher = 0;
    uint32_t place = 0;

    if (!tl_party_find(names, tl_bytes_str(name->furnisher), &furnisher) || tl_is_guest(furnisher))
        return tl_why_field(why, TL_ERR_NOT_FOUND, "tradeline",
                            "'%s' reports no tradelines; only members do", name->furnisher);
    pair->furnisher = (uint8_t)furnisher;
    if (bureau == NULL && strcmp(name->furnisher, ws->key.member) == 0)
        return only_bureau(ws, &name->case_id, pair, why);
    bureau = bureau != NULL ? bureau : ws->key.member;
    if (!tl_party_find(names, tl_bytes_str(bureau), &place) || tl_is_guest(place)) {
        if (strcmp(bureau, OUTSIDE) != 0)
            return tl_why_field(why, TL_ERR_USAGE, "bureau",
                                "there is no member '%s'; name a bureau, or give '" OUTSIDE
                                "' for those that are not on the ledger",
                                TL_BRIEF(40, bureau));
        place = TL_TRAIL_OUTSIDE;
    }
    pair->bureau = (uint8_t)place;
    return TL_OK;
}

/* Gives the caller the model and a copy of its evidence. */
static enum tl_status prove(struct tl_workspace *ws, const struct tl_id *id,
                            struct tl_trail_pair pair, struct tl_json **model,
                            struct tl_bytes *evidence, struct tl_why *why)
{
    struct tl_blob blob;
    const char *fault = "";
    enum tl_status status = ask(ws, id, pair, &blob, why);

    if (status == TL_ERR_NOT_FOUND)
        return tl_why_field(why, status, "tradeline",
                            "the ledger lists no report of this debt by that furnisher to that "
                            "bureau; it lists those under rules 18 or later");
    if (status == TL_ERR_DENIED)
        return tl_why_wrap(why, status,
                           "only a tradeline's furnisher and its bureau get its proof");
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the proof");
    status = tl_tradeline_model(model, blob.bytes, &ws->genesis, &fault);
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's evidence is not valid: %s", fault);
    *evidence = tl_proven_copy(blob.bytes);
    return TL_OK;
}

static enum tl_status add_records(struct tl_workspace *ws, const struct tl_tradeline_name *name,
                                  const struct tl_json *model, struct tl_why *why)
{
    struct tl_tradeline_copy *copy = tl_mem_new(1, sizeof *copy);
    struct tl_metro2_office office;
    size_t lacking = 0;
    enum tl_status status = tl_metro2_may_read(ws, why);
    TL_TEXT(subject, "%s-%s", TL_ID_TEXT(&name->case_id), name->furnisher);

    if (status == TL_OK)
        status = tl_metro2_catch_up(&office, ws, why);
    if (status == TL_OK)
        status = tl_metro2_log(&office, "tradeline.read", subject, why);
    TL_EACH_ITEM (row, tl_json_get(model, "leaves")) {
        struct tl_why failure = {0};
        struct tl_hash hash;

        if (status != TL_OK ||
            !tl_unhex(hash.b, sizeof hash.b, tl_json_get_str(row, "record_hash")))
            continue;

        struct tl_json *leaf = tl_json_keep(row);
        const enum tl_status found = tl_tradeline_record(ws, &name->case_id, &hash, copy, &failure);

        if (found == TL_ERR_NOT_FOUND)
            lacking++;
        else if (found != TL_OK)
            status = tl_why_set(why, found, "%s", failure.text);
        else if (!tl_tradeline_model_add(leaf, copy->salt.b, tl_bytes(copy->bytes, copy->len)))
            status = tl_why_set(why, TL_ERR_CORRUPT,
                                "a stored Metro 2 record is not the one that was reported; restore "
                                "the member's records from a backup");
        tl_json_free(leaf);
    }
    tl_mem_free_wiped(copy, sizeof *copy);
    if (status == TL_OK && lacking > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "%zu of the Metro 2 records are not in the file, because this member never had "
                "them or has erased them",
                lacking);
    return status;
}

enum tl_status tl_prove_tradeline(struct tl_workspace *ws,
                                  const struct tl_tradeline_question *question,
                                  struct tl_bytes *page, struct tl_why *why)
{
    struct tl_tradeline_name name;
    struct tl_trail_pair pair = {0};
    struct tl_json *model = NULL;
    struct tl_bytes evidence = TL_BYTES_NONE;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = find(ws, question->tradeline, &name, why);
    if (status == TL_OK)
        status = pair_of(ws, &name, question->bureau, &pair, why);
    if (status == TL_OK)
        status = prove(ws, &name.case_id, pair, &model, &evidence, why);
    if (status == TL_OK && question->with_records)
        status = add_records(ws, &name, model, why);
    if (status == TL_OK)
        *page = tl_dossier_page(model, evidence);
    tl_proven_release(evidence);
    tl_json_free(model);
    return status;
}
