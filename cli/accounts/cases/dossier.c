/* Makes a dossier of evidence: from the node, or from a page that somebody hands over. */
#define _GNU_SOURCE /* memmem */
#include "dossier.h"

#include "tl/base64.h"
#include "tl/hash.h"

#include "base/mem.h"
#include "client/for_guest.h"
#include "client/names.h"
#include "client/requests.h"
#include "receipt/prove.h"
#include "receipt/receipt_check.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

/* Who signed an entry: the member whose key it is at genesis or in the epoch of the
 * evidence or, of another, the key. */
static void add_author(struct tl_json *row, struct tl_list list, const struct tl_genesis *genesis,
                       const struct tl_genesis *names)
{
    struct tl_authorship authorship;
    struct tl_author author;
    char key[2u * TL_PUBKEY_BYTES + 1u];
    char text[sizeof key + 8u];

    if (!tl_list_next(&list, &tl_authorship_record, &authorship))
        return;
    tl_hex(key, tl_bytes(authorship.author.b, TL_PUBKEY_BYTES));
    tl_json_set_str(row, "author_key", key);
    TL_FORMAT(text, "key %s", key);
    if (tl_genesis_author(genesis, &authorship.author, &author) ||
        tl_genesis_author(names, &authorship.author, &author))
        tl_json_set(row, "author", tl_show_member(names, author.member));
    else
        tl_json_set_str(row, "author", text);
}

/* The type's title would say the opposite of a discharge that leaves the debt standing. */
static const char *title_of(const struct tl_json *row)
{
    bool in_scope = true;

    (void)tl_json_truth(tl_json_get(tl_json_get(row, "body"), "in_scope"), &in_scope);
    if (!in_scope)
        return "A discharge in bankruptcy does not cover this debt";
    return tl_dossier_title(tl_json_get_chars(row, "type"));
}

static void add_guest(struct tl_json *row, struct tl_bytes leaf)
{
    const uint32_t guest = tl_leaf_author(leaf, 0);
    struct tl_party_name name;

    if (guest == 0)
        return;
    tl_guest_name(guest, &name);
    TL_TEXT(text, "%s for %s", tl_json_get_str(row, "author"), name.id);
    tl_json_set_str(row, "author", text);
}

static void add_leaves(struct tl_json *rows, const struct tl_case_facts *facts,
                       const struct tl_genesis *genesis, const struct tl_genesis *names)
{
    struct tl_list list = facts->leaves;
    struct tl_leaf_proof proof;
    struct tl_hash hash;

    while (tl_list_next(&list, &tl_leaf_proof_record, &proof)) {
        struct tl_json *row = tl_show_leaf(names, proof.index, proof.leaf);

        if (row == NULL)
            row = tl_json_object();
        tl_merkle_leaf(&hash, proof.leaf);
        tl_json_set(row, "hash", tl_json_hex(tl_bytes(hash.b, TL_HASH_BYTES)));
        add_author(row, proof.authorship, genesis, names);
        add_guest(row, proof.leaf);
        tl_json_set_str(row, "title", title_of(row));
        tl_json_add(rows, row);
    }
}

static struct tl_json *proof_of(const struct tl_case_facts *facts, const struct tl_genesis *names,
                                const struct tl_genesis_file *genesis)
{
    const struct tl_header *header = &facts->state.header;
    struct tl_list successions = genesis->genesis.successions;
    struct tl_json *breaks = tl_json_array();
    struct tl_succession one;
    struct tl_json *proof = TL_OBJECT(
        TL_INT("height", (int64_t)header->height), TL_INT("time_ms", (int64_t)header->time_ms),
        TL_TREE("block", tl_json_hex(tl_bytes(facts->state.header_hash.b, TL_HASH_BYTES))),
        TL_INT("log_size", (int64_t)header->log_size),
        TL_TREE("log_root", tl_json_hex(tl_bytes(header->log_root.b, TL_HASH_BYTES))),
        TL_TREE("state_root", tl_json_hex(tl_bytes(header->state_root.b, TL_HASH_BYTES))),
        TL_TREE("contract", tl_json_hex(tl_bytes(header->contract_hash.b, TL_HASH_BYTES))),
        TL_TREE("history", tl_json_hex(tl_bytes(facts->c.history.b, TL_HASH_BYTES))),
        TL_TREE("chain_id", tl_json_hex(tl_bytes(genesis->chain_id.b, TL_HASH_BYTES))),
        TL_TREE("signers", tl_receipt_signers(facts->state.signers, names)),
        TL_INT("epoch", (int64_t)header->epoch));

    /* Earlier ones alone, so that a predecessor's dossier stays valid under its successor's file.
     */
    while (tl_list_next(&successions, &tl_succession_record, &one) && one.height < header->height)
        tl_json_add(breaks, tl_json_int((int64_t)one.height));
    if (tl_json_count(breaks) > 0)
        tl_json_set(proof, "breaks", tl_json_keep(breaks));
    tl_json_free(breaks);
    if (header->epoch == 0) { /* later ones have their own quorum */
        tl_json_set_int(proof, "quorum", genesis->genesis.quorum);
        tl_json_set_int(proof, "members", genesis->genesis.members.count);
    }
    return proof;
}

static bool is_unset_at_zero(const char *name)
{
    for (size_t i = 0; i < tl_case_record.count; i++)
        if (strcmp(tl_case_record.fields[i].name, name) == 0)
            return tl_case_record.fields[i].since != 0 && tl_case_record.fields[i].absent == 0;
    return false;
}

/* Every field of the case's record.  Some dates that later rules added hold 0 for "never", which a
 * reader would take for January 1, 1970, so they are left out like other dates that are not set. */
static struct tl_json *record_of(const struct tl_case *c, const struct tl_genesis *names)
{
    struct tl_json *shown = tl_show_case_proven(names, c);
    struct tl_json *record = tl_json_object();

    TL_EACH_MEMBER (field, shown)
        if (!tl_json_has_str(shown, field.key, "1970-01-01") || !is_unset_at_zero(field.key))
            tl_json_set(record, field.key, tl_json_keep(field.value));
    tl_json_free(shown);
    return record;
}

struct tl_json *tl_dossier_frame(const struct tl_case_facts *facts, const struct tl_genesis *names,
                                 const struct tl_genesis_file *genesis)
{
    struct tl_json *leaves = tl_json_array();
    struct tl_json *model =
        TL_OBJECT(TL_INT("dossier", 1), TL_BYTES("ledger", genesis->genesis.name),
                  TL_TREE("case", tl_json_hex(tl_bytes(facts->case_id.b, TL_ID_BYTES))),
                  TL_TREE("proof", proof_of(facts, names, genesis)));

    add_leaves(leaves, facts, &genesis->genesis, names);
    if (facts->found)
        TL_SET(model, TL_TREE("record", record_of(&facts->c, names)),
               TL_TREE("statement", tl_dossier_statement(&facts->c, leaves)));
    tl_json_set(model, "leaves", leaves);
    return model;
}

enum tl_status tl_dossier_make(struct tl_proven_dossier *dossier, struct tl_bytes evidence,
                               const struct tl_genesis_file *genesis, const char **why)
{
    struct tl_case_facts *facts = tl_mem_new(1, sizeof *facts);
    enum tl_status status =
        tl_case_receipt_verify(facts, evidence, &genesis->genesis, &genesis->chain_id, why);

    *dossier = (struct tl_proven_dossier){};
    if (status == TL_OK && facts->claim != TL_CLAIM_DOSSIER) {
        *why = facts->claim == TL_CLAIM_TRADELINE
                   ? "this is the proof of a tradeline; check it with `tally-verify dossier`"
                   : "the evidence is not a dossier: it does not show every record";
        status = TL_ERR_PROOF;
    }
    if (status == TL_OK) {
        const struct tl_genesis names = tl_names_of_case(evidence, genesis);
        char *json = NULL;
        size_t len = 0;
        FILE *to = tl_mem_stream(&json, &len);

        dossier->model = tl_dossier_frame(facts, &names, genesis);
        tl_json_print(dossier->model, to);
        if (fclose(to) != 0)
            tl_mem_out();
        dossier->json = tl_bytes(json, len);
        dossier->page = tl_dossier_page(dossier->model, evidence);
        dossier->evidence = tl_proven_copy(evidence);
        dossier->genesis = tl_proven_copy(tl_bytes(genesis->bytes.text, genesis->bytes.len));
    }
    tl_mem_free(facts);
    return status;
}

void tl_proven_dossier_free(struct tl_proven_dossier *dossier)
{
    tl_proven_release(dossier->page);
    tl_proven_release(dossier->json);
    tl_proven_release(dossier->evidence);
    tl_proven_release(dossier->genesis);
    tl_json_free(dossier->model);
    *dossier = (struct tl_proven_dossier){};
}

enum tl_status tl_prove_dossier(struct tl_workspace *ws, const struct tl_case_name *name,
                                struct tl_proven_dossier *out, struct tl_why *why)
{
    struct tl_case_claim_query query = {.claim = TL_CLAIM_DOSSIER};
    struct tl_blob blob;
    const char *fault = "";
    enum tl_status status = tl_workspace_case(ws, name, &query.case_id, why);

    *out = (struct tl_proven_dossier){};
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK)
        return status;
    status = tl_ask_case_receipt(ws->client, &query, &blob, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the dossier");
    status = tl_dossier_make(out, blob.bytes, &ws->genesis, &fault);
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's evidence is not valid: %s", fault);
    return TL_OK;
}

/* ---- a page that somebody hands over ---- */

static bool is_sealed(struct tl_bytes page)
{
    char line[TL_DOSSIER_SEAL_BYTES + 1u];

    if (page.len < TL_DOSSIER_SEAL_BYTES)
        return false;
    page.len -= TL_DOSSIER_SEAL_BYTES;
    tl_dossier_seal(line, page);
    return memcmp(line, page.ptr + page.len, TL_DOSSIER_SEAL_BYTES) == 0;
}

/* What follows the first such mark.  Its `ptr` is NULL if the page has none. */
static struct tl_bytes after(struct tl_bytes page, const char *mark)
{
    const uint8_t *at = memmem(page.ptr, page.len, mark, strlen(mark));

    if (at == NULL)
        return (struct tl_bytes){};
    at += strlen(mark);
    return tl_bytes(at, page.len - (size_t)(at - page.ptr));
}

enum tl_status tl_dossier_check(struct tl_proven_dossier *dossier, struct tl_bytes page,
                                const struct tl_genesis_file *genesis, bool *other_edition,
                                const char **why)
{
    enum tl_status status = TL_ERR_ENCODING;
    size_t len = 0;

    *dossier = (struct tl_proven_dossier){};
    *why = "the page was changed since it was written: its last line does not match it";
    if (!is_sealed(page))
        return status;

    struct tl_bytes base64 = after(page, TL_DOSSIER_EVIDENCE_MARK);
    const uint8_t *end = base64.ptr != NULL ? memchr(base64.ptr, '"', base64.len) : NULL;

    *why = "the page carries no evidence";
    if (end == NULL)
        return status;
    base64.len = (size_t)(end - base64.ptr);

    uint8_t *evidence = tl_mem_new(base64.len + 1u, 1);

    if (tl_base64_read(evidence, base64.len, base64, &len))
        status = tl_dossier_make(dossier, tl_bytes(evidence, len), genesis, why);
    tl_mem_free(evidence);
    *other_edition = after(page, TL_DOSSIER_EDITION_MARK).ptr == NULL;
    if (status != TL_OK || *other_edition || tl_bytes_eq(dossier->page, page))
        return status;
    tl_proven_dossier_free(dossier);
    *why = "the page does not match its evidence";
    return TL_ERR_PROOF;
}

/* ---- the JSON of an earlier edition ---- */

enum { FIRST_EDITION_RULES = 13 }; /* every edition has the fields of these rules */

static const struct tl_field *field_named(const struct tl_record *record, const char *name)
{
    for (size_t i = 0; record != NULL && i < record->count; i++)
        if (strcmp(record->fields[i].name, name) == 0)
            return &record->fields[i];
    return NULL;
}

/* The fields of what an object has under that key; NULL if that is not a ledger record.
 * `record` has those of the object itself. */
static const struct tl_record *record_under(const struct tl_json *object, const char *key,
                                            const struct tl_record *record)
{
    const struct tl_field *field = field_named(record, key);
    const struct tl_type_info *type = tl_type_named(tl_bytes_str(tl_json_get_str(object, "type")));

    if (record != NULL)
        return field != NULL && field->kind == TL_FIELD_LIST ? field->aux : NULL;
    if (strcmp(key, "body") == 0)
        return type != NULL ? type->body : NULL;
    return strcmp(key, "record") == 0 ? &tl_case_record : NULL;
}

/* Earlier editions lack the fields of later rules, and the first two the time of an entry. */
static bool is_complete(const struct tl_json *stated, const struct tl_json *proven,
                        const struct tl_record *record)
{
    TL_EACH_MEMBER (each, proven) {
        const struct tl_field *field = field_named(record, each.key);

        if (tl_json_get(stated, each.key) == NULL &&
            !(field != NULL ? field->since > FIRST_EDITION_RULES : strcmp(each.key, "at") == 0))
            return false;
    }
    return true;
}

/* They also show dates that are not set, and give every leaf the title of its type. */
static bool is_as_earlier(const struct tl_json *stated, const char *key,
                          const struct tl_json *proven, const struct tl_record *record)
{
    if (tl_json_get(proven, key) == NULL)
        return record == &tl_case_record && is_unset_at_zero(key) &&
               tl_json_has_str(stated, key, "1970-01-01");
    return record == NULL && strcmp(key, "title") == 0 &&
           tl_json_has_str(stated, key, tl_dossier_title(tl_json_get_str(proven, "type")));
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the model, whose shape is fixed */
static bool agrees(const struct tl_json *stated, const struct tl_json *proven,
                   const struct tl_record *record)
{
    bool same = true;

    if (tl_json_is_array(proven)) {
        same = tl_json_is_array(stated) && tl_json_count(stated) == tl_json_count(proven);
        for (size_t i = 0; same && i < tl_json_count(proven); i++)
            same = agrees(tl_json_at(stated, i), tl_json_at(proven, i), record);
        return same;
    }
    if (!tl_json_is_object(proven))
        return tl_json_equal(stated, proven);
    TL_EACH_MEMBER (each, stated)
        same = same && (is_as_earlier(stated, each.key, proven, record) ||
                        agrees(each.value, tl_json_get(proven, each.key),
                               record_under(proven, each.key, record)));
    return same && tl_json_is_object(stated) && is_complete(stated, proven, record);
}

/* Today's model, with what editions work out differently taken from the stated one: the postings,
 * and whether the currency has a name. */
static struct tl_json *with_stated_postings(const struct tl_json *today,
                                            const struct tl_json *stated)
{
    const struct tl_json *theirs = tl_json_get(stated, "statement");
    struct tl_json *model = tl_json_object();
    struct tl_json *statement = tl_json_object();
    struct tl_json *postings = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(theirs, "postings"))
        tl_json_add(postings,
                    TL_OBJECT(TL_INT("leaf", tl_json_get_int(row, "leaf")),
                              TL_STR("date", tl_json_get_str(row, "date")),
                              TL_STR("what", tl_json_get_str(row, "what")),
                              TL_INT("amount_minor", tl_json_get_int(row, "amount_minor")),
                              TL_INT("balance_minor", tl_json_get_int(row, "balance_minor"))));
    tl_json_merge(statement, tl_json_get(today, "statement"));
    TL_SET(statement, TL_TREE("postings", postings),
           TL_INT("not_itemised_minor", tl_json_get_int(theirs, "not_itemised_minor")));
    if (tl_json_has_str(theirs, "currency_code", ""))
        TL_SET(statement, TL_STR("currency_code", ""), TL_INT("decimals", 2));
    tl_json_merge(model, today);
    tl_json_set(model, "statement", statement);
    return model;
}

/* What is between two marks in a page's statement, whose markup all editions share. */
static struct tl_bytes in_statement(struct tl_bytes page, const char *from, const char *to)
{
    struct tl_bytes rest;

    page = after(page, "<section id=\"statement\">");
    page = page.ptr != NULL ? after(page, from) : page;
    rest = page.ptr != NULL ? after(page, to) : page;
    return tl_bytes(page.ptr, page.len - rest.len);
}

static bool has_statement_of(struct tl_bytes page, const struct tl_json *model)
{
    const struct tl_bytes made = tl_dossier_page(model, tl_bytes_str(""));
    const bool same = tl_bytes_eq(in_statement(page, "Amounts in ", ","),
                                  in_statement(made, "Amounts in ", ",")) &&
                      tl_bytes_eq(in_statement(page, "<tbody>", "</tfoot>"),
                                  in_statement(made, "<tbody>", "</tfoot>"));

    tl_proven_release(made);
    return same;
}

bool tl_dossier_json_agrees(const struct tl_proven_dossier *dossier, struct tl_bytes page,
                            struct tl_bytes json)
{
    struct tl_json *stated = tl_json_try(json);
    struct tl_json *model = with_stated_postings(dossier->model, stated);
    const bool holds = agrees(stated, model, NULL) && has_statement_of(page, model);

    tl_json_free(model);
    tl_json_free(stated);
    return holds;
}
