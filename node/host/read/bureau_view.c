/* What a credit bureau may read of a case.  See tl/bureau_view.h. */
#include "tl/bureau_view.h"

#include "inside.h"

#include "tl/delivery.h"

#include <string.h>

bool tl_reads_as_bureau(uint32_t rules, const struct tl_author *author)
{
    const uint16_t harmless = TL_ROLE_ADMIN | TL_ROLE_AUDITOR;

    return (author->roles & ~harmless) == TL_ROLE_BUREAU &&
           (author->rights & TL_RIGHT_AUDIT) == 0 &&
           tl_rules_have_type(rules, TL_ENTRY_METRO2_SENT);
}

/* ---- leaves ---- */

/* The body borrows the chain's bytes. */
struct seen {
    bool is_entry;
    uint16_t type;
    struct tl_id case_id;
    union tl_body body;
    uint64_t cause; /* of a decision */
};

static enum tl_status look(struct tl_chain *chain, uint64_t index, struct seen *out)
{
    struct tl_bytes bytes;
    struct tl_leaf leaf;
    struct tl_entry entry = {};
    struct tl_decision decision = {};
    struct tl_input input;
    enum tl_status st = tl_chain_leaf(chain, index, &bytes);

    if (st == TL_OK)
        st = tl_record_decode(&tl_leaf_record, &leaf, bytes);
    if (st != TL_OK)
        return st;
    st = leaf.kind == TL_LEAF_ENTRY ? tl_entry_decode(&entry, &out->body, NULL, leaf.bytes)
                                    : tl_decision_decode(&decision, &out->body, NULL, leaf.bytes);
    out->is_entry = leaf.kind == TL_LEAF_ENTRY;
    out->type = leaf.kind == TL_LEAF_ENTRY ? entry.type : decision.type;
    out->case_id = leaf.kind == TL_LEAF_ENTRY ? entry.case_id : decision.case_id;
    out->cause =
        tl_list_next(&decision.inputs, &tl_input_record, &input) ? input.leaf : TL_LEAF_NONE;
    return st;
}

static bool is_named(const struct tl_readable *ledger, uint32_t bureau, struct tl_bytes id)
{
    struct tl_member member;

    return tl_genesis_member(ledger->members, bureau, &member) && tl_bytes_eq(member.id, id);
}

/* An answer need not name its bureau, but the status that follows it does.  Only an ACDV_RESPONSE
 * to a dispute from older rules takes effect without one, and every bureau got that report. */
static enum tl_status is_answered(const struct tl_readable *ledger, uint32_t bureau, uint64_t index,
                                  uint16_t type)
{
    struct seen next;
    enum tl_status st;

    for (uint64_t at = index + 1; (st = look(ledger->chain, at, &next)) == TL_OK; at++) {
        if (next.is_entry)
            break;
        if (next.cause == index && next.type == TL_DECISION_DENIED)
            return TL_ERR_DENIED;
        if (next.cause == index && next.type == TL_DECISION_ACDV_STATUS)
            return is_named(ledger, bureau, next.body.acdv_status.bureau) ? TL_OK : TL_ERR_DENIED;
    }
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    return type == TL_ENTRY_ACDV_RESPONSE ? TL_OK : TL_ERR_DENIED;
}

/* The list names what a bureau sees, so that a new type stays hidden until somebody decides. */
static bool concerns(const struct tl_readable *ledger, uint32_t bureau, const struct seen *seen)
{
    const union tl_body *b = &seen->body;
    const uint32_t named = tl_bureaus_named(seen->type, b);

    switch (seen->type) {
    case TL_ENTRY_FURNISHED:
    case TL_ENTRY_FURNISH_CORRECT:
    case TL_ENTRY_FURNISH_DELETE:
        return named == 0 || (named >> bureau & 1u) != 0;
    case TL_ENTRY_ACDV_ANSWER:
        return is_named(ledger, bureau, b->acdv_result.bureau);
    case TL_DECISION_ACDV_STATUS:
        return is_named(ledger, bureau, b->acdv_status.bureau);
    case TL_DECISION_VAULT_GRANTED:
    case TL_DECISION_VAULT_REVOKED:
        return b->vault_access.member == bureau;
    case TL_ENTRY_TRADELINE_CERTIFIED:
    case TL_DECISION_ERASURE_ORDERED:
    case TL_DECISION_ERASED:
        return true;
    }
    return false;
}

bool tl_bureau_hears(uint16_t type)
{
    return type == TL_DECISION_DENIED || type == TL_DECISION_DUPLICATE ||
           type == TL_DECISION_DEFERRED || type == TL_DECISION_VIOLATION ||
           type == TL_DECISION_ALERT;
}

static enum tl_status wrote(struct tl_chain *chain, uint32_t bureau, uint64_t index)
{
    struct tl_notes notes;
    const enum tl_status st = tl_chain_notes(chain, index, &notes);

    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? TL_ERR_DENIED : st;
    return tl_note_at(&notes, index).author == bureau ? TL_OK : TL_ERR_DENIED;
}

enum tl_status tl_bureau_sees(const struct tl_readable *ledger, uint32_t bureau, uint64_t index)
{
    struct seen seen;
    enum tl_status st = look(ledger->chain, index, &seen);

    if (st != TL_OK || tl_id_is_zero(&seen.case_id))
        return st;
    if (tl_bureau_hears(seen.type) && seen.cause != TL_LEAF_NONE) {
        const uint16_t about = seen.body.finding.about;

        index = seen.cause;
        st = look(ledger->chain, index, &seen);
        /* An entry can also set off a finding about something else, such as a placement. */
        if (st == TL_ERR_PRUNED || (st == TL_OK && about != seen.type))
            return TL_ERR_DENIED;
    }
    if (st != TL_OK || concerns(ledger, bureau, &seen))
        return st;
    if (seen.type == TL_ENTRY_ACDV_RESPONSE ||
        (seen.type == TL_ENTRY_ACDV_ANSWER && seen.body.acdv_result.bureau.len == 0))
        return is_answered(ledger, bureau, index, seen.type);
    return wrote(ledger->chain, bureau, index);
}

/* ---- a case's record ---- */

static bool ends_with(const char *name, const char *ending)
{
    const size_t len = strlen(name);

    return len >= strlen(ending) && strcmp(name + len - strlen(ending), ending) == 0;
}

void tl_bureau_case(struct tl_case *c)
{
    const struct tl_case whole = *c;
    const int32_t no_day = TL_DATE_NONE;
    const uint64_t no_leaf = TL_LEAF_NONE;

    *c = (struct tl_case){.next_due = TL_DATE_NONE};
    for (size_t i = 0; i < tl_case_record.count; i++) {
        const struct tl_field *field = &tl_case_record.fields[i];

        if (field->kind == TL_FIELD_I32 && ends_with(field->name, "_on"))
            memcpy((uint8_t *)c + field->offset, &no_day, sizeof no_day);
        if (field->kind == TL_FIELD_U64 && ends_with(field->name, "_leaf"))
            memcpy((uint8_t *)c + field->offset, &no_leaf, sizeof no_leaf);
    }
    c->id = c->debt_id = whole.id;
    c->owner = c->holder = c->agency = whole.owner;
    c->debt_class = whole.debt_class;
    c->currency = whole.currency;
    c->policy = whole.policy;
    c->opened_on = c->stage_on = whole.opened_on;
    c->reporting = whole.reporting;
    c->furnished_on = whole.furnished_on;
}
