/* Reads payments, answers and reports out of a case's leaves. */
#include "metro2_history.h"

#include "tl/tradeline.h"

TL_ORDER(by_case, struct tl_metro2_leaf, TL_ASC(case_id));

const struct tl_metro2_leaf *tl_metro2_export_leaves(const struct tl_metro2_export *export,
                                                     const struct tl_id *id, size_t *count)
{
    const size_t low = TL_FIRST_FROM(export->leaf, export->leaves, by_case,
                                     &(struct tl_metro2_leaf){.case_id = *id});

    *count = 0;
    while (low + *count < export->leaves &&
           memcmp(export->leaf[low + *count].case_id.b, id->b, TL_ID_BYTES) == 0)
        ++*count;
    return &export->leaf[low];
}

/* The entry that a decision follows from. */
static const struct tl_metro2_leaf *entry_before(const struct tl_metro2_leaf *leaf, size_t at)
{
    while (at-- > 0) {
        if (!leaf[at].decided)
            return &leaf[at];
    }
    return NULL;
}

/* ---- payments ---------------------------------------------------------- */

static bool came_back(const struct tl_metro2_leaf *leaf, size_t count, uint64_t payment)
{
    for (size_t i = 0; i < count; i++) {
        if (leaf[i].received_minor < 0 && leaf[i].reverses == payment)
            return true;
    }
    return false;
}

static bool undoes(const struct tl_metro2_leaf *leaf)
{
    return leaf->type == TL_ENTRY_UNDO || leaf->type == TL_ENTRY_OVERRULE;
}

/* The entry that first told of the money that leaf[at] brings back by undoing its reversal. */
static const struct tl_metro2_leaf *first_told(const struct tl_metro2_leaf *leaf, size_t at)
{
    const int64_t amount = leaf[at].received_minor;
    uint64_t wanted = UINT64_MAX;

    while (at-- > 0) {
        if (wanted == UINT64_MAX && leaf[at].received_minor == -amount)
            wanted = leaf[at].reverses;
        else if (leaf[at].index == wanted && !undoes(&leaf[at]))
            return &leaf[at];
        else if (leaf[at].index == wanted)
            wanted = UINT64_MAX;
    }
    return NULL;
}

/* An allocation bears the day on which the ledger learned of the money, so the entry's date counts.
 * A take-over gives only the sum of all earlier payments. */
int64_t tl_metro2_received(const struct tl_metro2_export *export, const struct tl_id *id,
                           int32_t from_on, int32_t until_on)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);
    int64_t sum = 0;

    for (size_t i = 0; i < count; i++) {
        const struct tl_metro2_leaf *entry =
            leaf[i].received_minor > 0 ? entry_before(leaf, i) : NULL;

        if (entry == NULL || came_back(leaf, count, entry->index))
            continue;
        if (undoes(entry))
            entry = first_told(leaf, i);
        if (entry != NULL && entry->type != TL_ENTRY_TAKEN_OVER && entry->date >= from_on &&
            entry->date <= until_on)
            sum += leaf[i].received_minor;
    }
    return sum;
}

bool tl_metro2_has_dated_payment(const struct tl_metro2_export *export, const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);

    for (size_t i = 0; i < count; i++) {
        const struct tl_metro2_leaf *entry =
            leaf[i].received_minor > 0 ? entry_before(leaf, i) : NULL;

        if (entry != NULL && !entry->undated && !came_back(leaf, count, entry->index))
            return true;
    }
    return false;
}

int32_t tl_metro2_backdated_on(const struct tl_metro2_export *export, const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);
    int32_t earliest = TL_DATE_MAX;

    for (size_t i = count; i-- > 0;) {
        const struct tl_metro2_leaf *entry = leaf[i].type == TL_ENTRY_ADJUSTMENT ? &leaf[i] : NULL;

        if (leaf[i].type == TL_ENTRY_FURNISHED && leaf[i].cycle <= export->before_cycle &&
            tl_metro2_is_for(export, leaf[i].bureaus))
            return earliest <= leaf[i].date ? earliest : TL_DATE_NONE;
        if (leaf[i].received_minor > 0)
            entry = entry_before(leaf, i);
        if (entry != NULL && entry->date < earliest && !came_back(leaf, count, entry->index))
            earliest = entry->date;
    }
    return TL_DATE_NONE;
}

bool tl_metro2_ended_by_credit(const struct tl_metro2_export *export, const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);

    while (count > 0 && leaf[count - 1u].type != TL_DECISION_STAGE_CHANGED)
        count--;
    while (count > 0 && leaf[count - 1u].decided && leaf[count - 1u].received_minor <= 0)
        count--;
    return count > 0 && !leaf[count - 1u].decided;
}

/* ---- answers and reports ----------------------------------------------- */

const struct tl_metro2_leaf *tl_metro2_delete_answer(const struct tl_metro2_export *export,
                                                     const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);
    bool voided = false;

    while (count-- > 0) {
        if (leaf[count].deletes && !voided)
            return &leaf[count];
        voided = leaf[count].decided && (voided || leaf[count].voids_answer);
    }
    return NULL;
}

bool tl_metro2_is_certified(const struct tl_case *c, uint32_t member)
{
    return c != NULL && c->barred != 0 && !tl_tradeline_barred(c, member) &&
           c->reporting == TL_REPORTING_ELIGIBLE;
}

static bool is_report(const struct tl_metro2_leaf *leaf)
{
    return leaf->type == TL_ENTRY_FURNISHED || leaf->type == TL_ENTRY_FURNISH_CORRECT ||
           leaf->type == TL_ENTRY_FURNISH_DELETE;
}

uint32_t tl_metro2_line_bureaus(const struct tl_metro2_export *export,
                                const struct tl_metro2_line *line)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, &line->case_id, &count);
    uint32_t standing = 0;

    if (line->deleted == NULL && !export->correction)
        return export->bureaus;
    for (size_t i = 0; i < count; i++) {
        const uint32_t named = leaf[i].bureaus != 0 ? leaf[i].bureaus : export->bureaus;

        if (is_report(&leaf[i]))
            standing =
                leaf[i].type == TL_ENTRY_FURNISH_DELETE ? standing & ~named : standing | named;
    }
    return standing != 0 ? standing & export->bureaus : export->bureaus;
}

const struct tl_metro2_leaf *tl_metro2_last_report(const struct tl_metro2_export *export,
                                                   const struct tl_id *id)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);

    while (count-- > 0) {
        if (is_report(&leaf[count]) && tl_metro2_is_for(export, leaf[count].bureaus))
            return &leaf[count];
    }
    return NULL;
}

bool tl_metro2_reported_in(const struct tl_metro2_export *export, const struct tl_id *id,
                           uint32_t cycle)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);

    for (size_t i = 0; i < count; i++) {
        if (leaf[i].type == TL_ENTRY_FURNISHED && leaf[i].cycle == cycle &&
            tl_metro2_is_for(export, leaf[i].bureaus))
            return true;
    }
    return false;
}
