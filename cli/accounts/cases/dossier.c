/* The model of a dossier: everything the page and the JSON say. */
#include "dossier.h"

#include "tl/base64.h"
#include "tl/hash.h"

#include "base/mem.h"
#include "client/for_guest.h"
#include "client/names.h"
#include "receipt/receipt_check.h"
#include "show/show.h"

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
static const char *title_of(const struct tl_json *row, enum tl_edition edition)
{
    bool in_scope = true;

    (void)tl_json_truth(tl_json_get(tl_json_get(row, "body"), "in_scope"), &in_scope);
    if (edition == TL_EDITION_NOW && !in_scope)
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
                       const struct tl_genesis *genesis, const struct tl_genesis *names,
                       enum tl_edition edition)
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
        tl_json_set_str(row, "title", title_of(row, edition));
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

/* tl_dossier_model makes the model of verified evidence (TL_CLAIM_DOSSIER); `names`
 * are those of its epoch (names.h). */
static struct tl_json *tl_dossier_model(const struct tl_case_facts *facts,
                                        const struct tl_genesis *names,
                                        const struct tl_genesis_file *genesis,
                                        enum tl_edition edition)
{
    struct tl_json *model = tl_json_object();
    struct tl_json *leaves = tl_json_array();

    add_leaves(leaves, facts, &genesis->genesis, names, edition);
    TL_SET(model, TL_INT("dossier", 1), TL_BYTES("ledger", genesis->genesis.name),
           TL_TREE("case", tl_json_hex(tl_bytes(facts->case_id.b, TL_ID_BYTES))),
           TL_TREE("proof", proof_of(facts, names, genesis)));
    if (facts->found)
        tl_json_set(model, "record", tl_show_case_proven(names, &facts->c));
    tl_dossier_postings(model, &facts->c, leaves, edition);
    tl_json_set(model, "leaves", leaves);
    return model;
}

/* ---- a whole dossier ---- */

enum tl_status tl_dossier_make(struct tl_dossier *dossier, struct tl_bytes evidence,
                               const struct tl_genesis_file *genesis, enum tl_edition edition,
                               const char **why)
{
    struct tl_case_facts *facts = tl_mem_new(1, sizeof *facts);
    enum tl_status status =
        tl_case_receipt_verify(facts, evidence, &genesis->genesis, &genesis->chain_id, why);

    *dossier = (struct tl_dossier){0};
    if (status == TL_OK && facts->claim != TL_CLAIM_DOSSIER) {
        *why = "the evidence is not a dossier: it does not show every record";
        status = TL_ERR_PROOF;
    }
    if (status == TL_OK) {
        const struct tl_genesis names = tl_names_of_case(evidence, genesis);

        dossier->model = tl_dossier_model(facts, &names, genesis, edition);
        dossier->page = tl_dossier_page(dossier->model, evidence, edition);
        dossier->json = tl_dossier_json(dossier->model, edition);
    }
    tl_mem_free(facts);
    return status;
}

void tl_dossier_free(struct tl_dossier *dossier)
{
    free(dossier->page.text);
    free(dossier->json.text);
    tl_json_free(dossier->model);
    *dossier = (struct tl_dossier){0};
}

/* ---- a page that somebody hands over ---- */

/* The last line holds the hash of what stands before it. */
static bool is_sealed(struct tl_bytes page)
{
    struct tl_hash hash;
    char line[TL_DOSSIER_SEAL_BYTES + 1u];

    if (page.len < TL_DOSSIER_SEAL_BYTES)
        return false;
    page.len -= TL_DOSSIER_SEAL_BYTES;
    tl_hash_plain(&hash, page);
    tl_dossier_seal(line, &hash);
    return memcmp(line, page.ptr + page.len, TL_DOSSIER_SEAL_BYTES) == 0;
}

static bool find(struct tl_bytes text, const char *what, size_t *at)
{
    size_t len = strlen(what);

    for (*at = 0; *at + len <= text.len; ++*at)
        if (memcmp(text.ptr + *at, what, len) == 0)
            return true;
    return false;
}

/* *out is new. */
static bool evidence_of(struct tl_bytes page, uint8_t **out, size_t *len)
{
    struct tl_bytes text = page;
    size_t at;

    if (!find(text, TL_DOSSIER_EVIDENCE_MARK, &at))
        return false;
    at += strlen(TL_DOSSIER_EVIDENCE_MARK);
    text = tl_bytes(text.ptr + at, text.len - at);
    if (!find(text, "\"", &text.len))
        return false;
    *out = tl_mem_new(text.len + 1u, 1);
    return tl_base64_read(*out, text.len, text, len);
}

/* The dossier of this evidence whose page it is. */
static enum tl_status find_edition(struct tl_dossier *dossier, struct tl_bytes page,
                                   struct tl_bytes evidence, const struct tl_genesis_file *genesis,
                                   const char **why)
{
    for (uint32_t edition = 0; edition < TL_EDITIONS; edition++) {
        enum tl_status status =
            tl_dossier_make(dossier, evidence, genesis, (enum tl_edition)edition, why);

        if (status != TL_OK || tl_bytes_eq(tl_bytes(dossier->page.text, dossier->page.len), page))
            return status;
        tl_dossier_free(dossier);
    }
    *why = "the page does not match its evidence";
    return TL_ERR_PROOF;
}

enum tl_status tl_dossier_check(struct tl_dossier *dossier, struct tl_bytes page,
                                const struct tl_genesis_file *genesis, const char **why)
{
    uint8_t *evidence = NULL;
    size_t len = 0;
    enum tl_status status = TL_ERR_ENCODING;

    *dossier = (struct tl_dossier){0};
    *why = "the page was changed since it was written: its last line does not match it";
    if (is_sealed(page)) {
        *why = "the page carries no evidence";
        if (evidence_of(page, &evidence, &len))
            status = find_edition(dossier, page, tl_bytes(evidence, len), genesis, why);
    }
    tl_mem_free(evidence);
    return status;
}
