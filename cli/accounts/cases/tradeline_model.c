/* Makes the model of a tradeline's page from its evidence and its Metro 2 records. */
#include "tradeline_proof.h"

#include "tl/hash.h"
#include "tl/metro2.h"
#include "tl/trail.h"

#include "base/mem.h"
#include "client/names.h"
#include "show/show.h"

/* What a consumer would look for.  The Social Security number and the birth date stay in the
 * record itself, so that a printed page lacks them. */
static const struct {
    enum tl_metro2_field field;
    const char *label;
} shown_fields[] = {{TL_METRO2_BASE_FIRST_NAME, "First name"},
                    {TL_METRO2_BASE_SURNAME, "Last name"},
                    {TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "Account number"},
                    {TL_METRO2_BASE_ACCOUNT_TYPE, "Account type code"},
                    {TL_METRO2_BASE_DATE_OPENED, "Opened on"},
                    {TL_METRO2_BASE_ACCOUNT_STATUS, "Status code"},
                    {TL_METRO2_BASE_CURRENT_BALANCE, "Balance in whole dollars"},
                    {TL_METRO2_BASE_AMOUNT_PAST_DUE, "Past due in whole dollars"},
                    {TL_METRO2_BASE_DATE_FIRST_DELINQUENCY, "First delinquent on"},
                    {TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE, "Payment history"},
                    {TL_METRO2_BASE_COMPLIANCE_CONDITION_CODE, "Dispute or closing code"},
                    {TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION, "As of"}};

/* A packed record has numbers in binary, and its fields at other places. */
static bool is_in_characters(struct tl_bytes record)
{
    for (size_t i = 0; i < TL_METRO2_MAIN_BYTES; i++)
        if (i == record.len || record.ptr[i] < 0x20 || record.ptr[i] > 0x7e)
            return false;
    return true;
}

/* A date goes from MMDDYYYY to YYYY-MM-DD, and an amount loses the zeros that fill its field. */
static struct tl_json *readable(const uint8_t *base, enum tl_metro2_field field)
{
    enum { DATE_WIDTH = 8, AMOUNT_WIDTH = 9 };
    const size_t width = tl_metro2_place(field)->length;
    struct tl_bytes value = tl_metro2_trimmed(base, field);

    if (width == DATE_WIDTH && value.len == width) {
        const char *day = (const char *)value.ptr;
        TL_TEXT(text, "%.4s-%.2s-%.2s", day + 4, day, day + 2);

        return tl_json_text(tl_bytes_str(strcmp(text, "0000-00-00") == 0 ? "none" : text));
    }
    while (width == AMOUNT_WIDTH && value.len > 1 && value.ptr[0] == '0')
        value = tl_bytes(value.ptr + 1, value.len - 1u);
    return tl_json_text(value);
}

bool tl_tradeline_model_add(struct tl_json *leaf, const uint8_t salt[TL_HASH_BYTES],
                            struct tl_bytes record)
{
    const size_t len = TL_HASH_BYTES + record.len;
    uint8_t *salted = tl_mem_new(len, 1);
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_hash hash;

    memcpy(salted, salt, TL_HASH_BYTES);
    memcpy(salted + TL_HASH_BYTES, record.ptr, record.len);
    tl_hash_plain(&hash, tl_bytes(salted, len));
    tl_hex(hex, tl_bytes(hash.b, TL_HASH_BYTES));

    const bool agrees = tl_json_has_str(leaf, "record_hash", hex);

    if (agrees) {
        struct tl_json *fields = tl_json_array();

        for (size_t i = 0; i < TL_COUNT(shown_fields) && is_in_characters(record); i++)
            tl_json_add(fields,
                        TL_OBJECT(TL_STR("label", shown_fields[i].label),
                                  TL_TREE("value", readable(record.ptr, shown_fields[i].field))));
        TL_SET(leaf, TL_TREE("salted_record", tl_json_base64(tl_bytes(salted, len))),
               TL_TREE("record_fields", fields));
    }
    tl_mem_free_wiped(salted, len);
    return agrees;
}

/* The hash of the Metro 2 record, if the leaf is a report or a deletion that has one. */
static struct tl_bytes record_hash_of(struct tl_bytes bytes)
{
    struct tl_leaf leaf;
    struct tl_entry entry;

    if (tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK || leaf.kind != TL_LEAF_ENTRY ||
        tl_record_decode(&tl_entry_record, &entry, leaf.bytes) != TL_OK ||
        entry.doc_hash.len != TL_HASH_BYTES)
        return TL_BYTES_NONE;
    return entry.type == TL_ENTRY_FURNISHED || entry.type == TL_ENTRY_FURNISH_CORRECT ||
                   entry.type == TL_ENTRY_FURNISH_DELETE
               ? entry.doc_hash
               : TL_BYTES_NONE;
}

/* Adds to each leaf what the trail says of it.  The receipt has one leaf for each step. */
static void add_steps(const struct tl_json *rows, struct tl_list leaves, struct tl_list steps)
{
    struct tl_bytes policy = TL_BYTES_NONE;
    struct tl_trail_step step;
    struct tl_leaf_proof proof;

    for (size_t i = 0; tl_list_next(&steps, &tl_trail_step_record, &step) &&
                       tl_list_next(&leaves, &tl_leaf_proof_record, &proof);
         i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(rows, i));
        const struct tl_bytes record_hash = record_hash_of(proof.leaf);

        policy = step.policy.len != 0 ? step.policy : policy;
        if (record_hash.len != 0)
            tl_json_set(row, "record_hash", tl_json_hex(record_hash));
        if (step.judged)
            TL_SET(row, TL_INT("violations", step.violations),
                   TL_TREE("policy", tl_json_hex(policy)),
                   TL_STR("eligible_on",
                          step.eligible_on != TL_DATE_NONE ? TL_DATE(step.eligible_on) : ""));
        tl_json_free(row);
    }
}

enum tl_status tl_tradeline_model(struct tl_json **model, struct tl_bytes evidence,
                                  const struct tl_genesis_file *genesis, const char **why)
{
    struct tl_case_facts *facts = tl_mem_new(1, sizeof *facts);
    struct tl_trail trail;
    enum tl_status status =
        tl_case_receipt_verify(facts, evidence, &genesis->genesis, &genesis->chain_id, why);

    if (status == TL_OK &&
        (facts->claim != TL_CLAIM_TRADELINE ||
         tl_record_decode(&tl_trail_record, &trail, facts->state.value) != TL_OK)) {
        *why = "the evidence is not about a tradeline";
        status = TL_ERR_PROOF;
    }
    if (status == TL_OK) {
        const struct tl_genesis names = tl_names_of_case(evidence, genesis);
        const struct tl_trail_pair pair = tl_trail_pair_of(facts->absent);
        struct tl_json *tradeline =
            TL_OBJECT(TL_TREE("furnisher", tl_show_member(&names, pair.furnisher)),
                      TL_BOOL("began_late", trail.began_late), TL_INT("omitted", trail.omitted));

        if (pair.bureau != TL_TRAIL_OUTSIDE)
            tl_json_set(tradeline, "bureau", tl_show_member(&names, pair.bureau));
        *model = tl_dossier_frame(facts, &names, genesis);
        tl_json_set(*model, "tradeline", tradeline);
        add_steps(tl_json_get(*model, "leaves"), facts->leaves, trail.steps);
    }
    tl_mem_free(facts);
    return status;
}
