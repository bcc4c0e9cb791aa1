/* What moved the balance, leaf by leaf, held to the totals that are proven.
 *
 * The totals come from the case's record, which the state root commits to.  What
 * each leaf did is read from the leaves; what they do not itemise (an entry that took
 * off more than was owed) is shown as one line of its own, never folded into another. */
#include "dossier.h"

#include "private.h"

struct statement {
    struct tl_dossier_index leaves;   /* by their own number */
    struct tl_dossier_index voided;   /* findings, by the entry that they void */
    struct tl_dossier_index interest; /* accruals, by the entry that caused them */
    struct tl_json *postings;
    int64_t balance_minor;
    int64_t over_minor;     /* received and not applied, as far as the leaves say */
    int64_t refunded_minor; /* out of what was over */
    int64_t forgiven_minor; /* by the last settlement, while it stands */
    int64_t undone_minor;   /* of a charge that the entry at hand undoes, and not posted yet */
    enum tl_edition edition;
};

static int64_t of_body(const struct tl_json *row, const char *key)
{
    return tl_json_get_int(tl_json_get(row, "body"), key);
}

static bool is(const struct tl_json *row, const char *type)
{
    return tl_json_has_str(row, "type", type);
}

static int64_t buckets_sum(const struct tl_json *row)
{
    return of_body(row, "principal_minor") + of_body(row, "interest_minor") +
           of_body(row, "fee_minor") + of_body(row, "cost_minor") + of_body(row, "tax_minor");
}

static int64_t first_input(const struct tl_json *row)
{
    int64_t leaf = -1;

    return tl_json_number(tl_json_at(tl_json_get(row, "inputs"), 0), &leaf) ? leaf : -1;
}

static const struct tl_json *leaf_numbered(const struct statement *s, int64_t number)
{
    return tl_dossier_index_at(&s->leaves, number, 0);
}

/* ---- entries without effect ---- */

/* Findings that say of their entry that it moved nothing. */
static const struct finding {
    const char *type;
    const char *why; /* NULL: whatever it says */
} findings[] = {{"DENIED", NULL},
                {"DUPLICATE", NULL},
                {"DEFERRED", NULL},
                {"VIOLATION", "the case is not this member's to act on"},
                {"VIOLATION", "the case's amounts are out of range"},
                {"ALERT", "no dispute of that name is open"},
                /* not known to pages of the first edition: */
                {"ALERT", "the bureau asked no such thing"},
                {"ALERT", "the dispute rests until the debt is verified"},
                {"ALERT", "money came in since the judgment: adjust what is owed to what it found"},
                {"ALERT", "a debt taken on in service is not capped"},
                {"VIOLATION", "a judgment without a suit before it"},
                {"VIOLATION", "there is no judgment to vacate"},
                {"VIOLATION", "this member never had the debtor's money"}};
#define FINDINGS       TL_COUNT(findings)
#define FINDINGS_FIRST 6u

static bool voids(const struct tl_json *row, size_t known)
{
    for (size_t i = 0; i < known; i++)
        if (is(row, findings[i].type) &&
            (findings[i].why == NULL ||
             tl_json_has_str(tl_json_get(row, "body"), "why", findings[i].why)))
            return true;
    return false;
}

/* The engine said so of this very entry. */
static bool is_void(const struct statement *s, int64_t entry)
{
    return tl_dossier_index_at(&s->voided, entry, 0) != NULL;
}

static void index_leaves(struct statement *s, const struct tl_json *leaves, size_t known)
{
    TL_EACH_ITEM (row, leaves) {
        tl_dossier_index_add(&s->leaves, tl_json_get_int(row, "leaf"), row);
        if (voids(row, known))
            tl_dossier_index_add(&s->voided, first_input(row), row);
        if (is(row, "INTEREST_ACCRUED"))
            tl_dossier_index_add(&s->interest, first_input(row), row);
    }
    tl_dossier_index_sort(&s->leaves);
    tl_dossier_index_sort(&s->voided);
    tl_dossier_index_sort(&s->interest);
}

/* ---- postings ---- */

static void post(struct statement *s, const struct tl_json *row, const char *what, int64_t amount)
{
    if (amount == 0)
        return;
    s->balance_minor += amount;
    tl_json_add(s->postings, TL_OBJECT(TL_SHARED("leaf", row), TL_SHARED("date", row),
                                       TL_STR("what", what), TL_INT("amount_minor", amount),
                                       TL_INT("balance_minor", s->balance_minor)));
}

/* A correction of what had been paid frees that money; the leaves say so only by how much
 * is over now. */
static void free_paid(struct statement *s, const struct tl_json *row, int64_t over_minor)
{
    const int64_t freed = over_minor - s->over_minor;
    const int64_t undone = freed < s->undone_minor ? freed : s->undone_minor;

    if (freed <= 0)
        return;
    if (undone > 0) {
        post(s, row, "Charge undone", -undone);
        s->undone_minor -= undone;
    }
    post(s, row, "Had been paid on what was corrected", freed);
    s->over_minor = over_minor;
}

/* A reversal takes the payment back and may charge for it. */
static void post_allocation(struct statement *s, const struct tl_json *row)
{
    const struct tl_json *cause = leaf_numbered(s, first_input(row));
    int64_t unapplied = of_body(row, "unapplied_minor");
    int64_t amount = buckets_sum(row);
    bool reversed = false;

    (void)tl_json_truth(tl_json_get(tl_json_get(row, "body"), "reversed"), &reversed);
    if (reversed) {
        free_paid(s, row, unapplied);
        s->over_minor -= unapplied;
        post(s, row, "Payment taken back", amount);
        if (cause != NULL)
            post(s, cause, "Charge for the returned payment", of_body(cause, "fee_minor"));
    } else if (tl_json_has_str(row, "rule", "engine.credit")) {
        free_paid(s, row, amount);
        s->over_minor -= amount;
        post(s, row, "Money that was over applied", -amount);
    } else {
        s->over_minor += unapplied;
        post(s, row, "Payment applied", -amount);
    }
}

/* Interest that runs up to a judgment's day is booked before it, by a leaf that comes after;
 * of any other entry, interest that it took back. */
static bool is_interest_of(const struct statement *s, const struct tl_json *row,
                           const struct tl_json *entry, bool back)
{
    return entry != NULL && is(row, "INTEREST_ACCRUED") &&
           first_input(row) == tl_json_get_int(entry, "leaf") &&
           (of_body(row, "amount_minor") < 0) == back &&
           !is_void(s, tl_json_get_int(entry, "leaf"));
}

static const struct tl_json *interest_after(const struct statement *s, const struct tl_json *entry,
                                            size_t nth)
{
    return tl_dossier_index_at(&s->interest, tl_json_get_int(entry, "leaf"), nth);
}

static bool is_judgment(const struct tl_json *row)
{
    return row != NULL && (is(row, "JUDGMENT") || is(row, "VACATED"));
}

/* The court's figures take the place of all before them. */
static void post_judgment(struct statement *s, const struct tl_json *row)
{
    const struct tl_json *interest;

    for (size_t i = 0; (interest = interest_after(s, row, i)) != NULL; i++)
        if (is_interest_of(s, interest, row, false))
            post(s, interest, "Interest", of_body(interest, "amount_minor"));
    post(s, row, is(row, "JUDGMENT") ? "Judgment: as the court found" : "Judgment vacated",
         buckets_sum(row) - s->balance_minor);
}

static void post_interest(struct statement *s, const struct tl_json *row)
{
    const struct tl_json *cause = leaf_numbered(s, first_input(row));

    if (!is_judgment(cause) || !is_interest_of(s, row, cause, false))
        post(s, row, "Interest", of_body(row, "amount_minor"));
}

/* What was in excess includes the interest that is worked out anew. */
static void post_service(struct statement *s, const struct tl_json *row)
{
    int64_t less = of_body(row, "excess_minor");
    const struct tl_json *interest;

    for (size_t i = 0; (interest = interest_after(s, row, i)) != NULL; i++)
        if (is_interest_of(s, interest, row, true))
            less += of_body(interest, "amount_minor");
    if (less > 0)
        post(s, row, "Interest above what may be asked in service", -less);
}

static void post_refund(struct statement *s, const struct tl_json *row)
{
    int64_t amount = of_body(row, "amount_minor");

    amount = amount < s->over_minor ? amount : s->over_minor;
    s->over_minor -= amount;
    s->refunded_minor += amount;
}

static void undo_refund(struct statement *s, const struct tl_json *row)
{
    int64_t amount = of_body(row, "amount_minor");

    amount = amount < s->refunded_minor ? amount : s->refunded_minor;
    s->over_minor += amount;
    s->refunded_minor -= amount;
}

static void post_entry(struct statement *s, const struct tl_json *row)
{
    const struct tl_json *body = tl_json_get(row, "body");

    if (is_void(s, tl_json_get_int(row, "leaf")))
        return;
    if (is(row, "AGREEMENT"))
        post(s, row, "Principal", of_body(row, "principal_minor"));
    else if (is(row, "CHARGE"))
        post(s, row, "Charge", of_body(row, "amount_minor"));
    else if (is(row, "ADJUSTMENT"))
        post(s, row, "Adjustment", of_body(row, "amount_minor"));
    else if ((is(row, "DISPUTE_RESOLVED") && tl_json_has_str(body, "outcome", "upheld_part")) ||
             (is(row, "ACDV_RESPONSE") && tl_json_has_str(body, "outcome", "modified")))
        post(s, row, "Correction after a dispute", -of_body(row, "corrected_minor"));
    else if (is_judgment(row))
        post_judgment(s, row);
    else if (is(row, "SCRA_ACTIVE"))
        post_service(s, row);
    else if (is(row, "REFUND_PAID"))
        post_refund(s, row);
    else if (is(row, "OVERRULE") && of_body(row, "about") == TL_ENTRY_REFUND_PAID)
        undo_refund(s, row);
    else if (is(row, "SETTLEMENT_ACCEPT") || is(row, "SETTLEMENT_CHOSEN"))
        s->forgiven_minor = 0;
}

/* Nothing is owed at the stages that end a debt without its being paid. */
static void post_stage(struct statement *s, const struct tl_json *row)
{
    static const char *const ends[][2] = {
        {"cancelled", "Cancelled"}, {"discharged", "Discharged in bankruptcy"}, {"sold", "Sold"}};

    for (size_t i = 0; i < TL_COUNT(ends); i++)
        if (tl_json_has_str(tl_json_get(row, "body"), "to", ends[i][0]))
            post(s, row, ends[i][1], -s->balance_minor);
}

static void post_settlement(struct statement *s, const struct tl_json *row)
{
    if (is(row, "SETTLEMENT_COMPLETED")) {
        s->forgiven_minor = of_body(row, "forgiven_minor");
        post(s, row, "Forgiven by settlement", -s->forgiven_minor);
    } else {
        post(s, row, "Settlement void: owed again", s->forgiven_minor);
        s->forgiven_minor = 0;
    }
}

/* An ADJUSTMENT was posted whole, so what it left as credit is posted back. */
static void post_adjusted(struct statement *s, const struct tl_json *row)
{
    if (tl_json_has_str(row, "rule", "engine.credit_note"))
        post(s, row, "Kept as the customer's credit", of_body(row, "credit_minor"));
    else
        post(s, row, "Changed without a payment", of_body(row, "owed_minor"));
}

/* Two amounts that no record states.  Of an undone charge, the contract records only the part that
 * was still owed.  And a backdated entry changes what a settlement forgave. */
static void follow_unstated(struct statement *s, const struct tl_json *row)
{
    const int64_t about = is(row, "UNDO") || is(row, "OVERRULE") ? of_body(row, "about") : 0;
    const int64_t net = of_body(row, "owed_minor") - of_body(row, "credit_minor");

    if (about == TL_ENTRY_CHARGE || about == TL_ENTRY_PAYMENT_REVERSAL)
        s->undone_minor = of_body(row, "amount_minor");
    else if (tl_json_has_str(row, "kind", "entry"))
        s->undone_minor = 0;
    else if (tl_json_has_str(row, "rule", "engine.undo") && s->undone_minor > 0)
        s->undone_minor += net;
    else if (tl_json_has_str(row, "rule", "engine.recalculated") && s->forgiven_minor != 0)
        s->forgiven_minor -= net;
}

static void post_leaf(struct statement *s, const struct tl_json *row)
{
    if (s->edition == TL_EDITION_NOW)
        follow_unstated(s, row);
    if (is(row, "ALLOCATION"))
        post_allocation(s, row);
    else if (is(row, "BALANCE_ADJUSTED"))
        post_adjusted(s, row);
    else if (is(row, "FEE_ASSESSED"))
        post(s, row,
             tl_json_has_str(tl_json_get(row, "body"), "bucket", "interest") ? "Interest" : "Fee",
             of_body(row, "amount_minor"));
    else if (is(row, "INSTALMENT_DUE"))
        post(s, row, "Interest and fee of an instalment",
             of_body(row, "interest_minor") + of_body(row, "fee_minor"));
    else if (is(row, "INTEREST_ACCRUED"))
        post_interest(s, row);
    else if (is(row, "SETTLEMENT_COMPLETED") || is(row, "SETTLEMENT_VOID"))
        post_settlement(s, row);
    else if (is(row, "STAGE_CHANGED"))
        post_stage(s, row);
    else if (is(row, "REFUND_DUE"))
        free_paid(s, row, of_body(row, "amount_minor"));
    else
        post_entry(s, row);
}

/* ---- postings of the first edition ---- */

static void post_allocation_first(struct statement *s, const struct tl_json *row)
{
    const struct tl_json *cause = leaf_numbered(s, first_input(row));
    bool reversed = false;

    (void)tl_json_truth(tl_json_get(tl_json_get(row, "body"), "reversed"), &reversed);
    if (!reversed) {
        post(s, row, "Payment applied", -buckets_sum(row));
        return;
    }
    post(s, row, "Payment taken back", buckets_sum(row));
    if (cause != NULL)
        post(s, cause, "Charge for the returned payment", of_body(cause, "fee_minor"));
}

static void post_entry_first(struct statement *s, const struct tl_json *row)
{
    if (is_void(s, tl_json_get_int(row, "leaf")))
        return;
    if (is(row, "AGREEMENT"))
        post(s, row, "Principal", of_body(row, "principal_minor"));
    else if (is(row, "CHARGE"))
        post(s, row, "Charge", of_body(row, "amount_minor"));
    else if (is(row, "ADJUSTMENT"))
        post(s, row, "Adjustment", of_body(row, "amount_minor"));
    else if (is(row, "DISPUTE_RESOLVED"))
        post(s, row, "Correction after a dispute", -of_body(row, "corrected_minor"));
    else if (is(row, "CANCEL_DEBT"))
        post(s, row, "Cancelled", -s->balance_minor);
    else if (is(row, "DEBT_SALE_ACCEPT"))
        post(s, row, "Sold", -s->balance_minor);
}

static void post_leaf_first(struct statement *s, const struct tl_json *row)
{
    if (is(row, "ALLOCATION"))
        post_allocation_first(s, row);
    else if (is(row, "FEE_ASSESSED"))
        post(s, row, "Fee", of_body(row, "amount_minor"));
    else if (is(row, "INSTALMENT_DUE"))
        post(s, row, "Interest and fee of an instalment",
             of_body(row, "interest_minor") + of_body(row, "fee_minor"));
    else if (is(row, "INTEREST_ACCRUED"))
        post(s, row, "Interest", of_body(row, "amount_minor"));
    else if (is(row, "SETTLEMENT_COMPLETED"))
        post(s, row, "Forgiven by settlement", -of_body(row, "forgiven_minor"));
    else if (is(row, "SETTLEMENT_VOID"))
        post(s, row, "Settlement void: owed again", of_body(row, "forgiven_minor"));
    else
        post_entry_first(s, row);
}

/* ---- the statement ---- */

static void add_bucket(struct tl_json *buckets, const char *name, int64_t charged, int64_t paid,
                       int64_t owed)
{
    if (charged == 0 && paid == 0 && owed == 0)
        return;
    tl_json_add(buckets, TL_OBJECT(TL_STR("bucket", name), TL_INT("charged_minor", charged),
                                   TL_INT("paid_minor", paid),
                                   TL_INT("adjusted_minor", owed - charged + paid),
                                   TL_INT("owed_minor", owed)));
}

static struct tl_json *buckets_of(const struct tl_case *c)
{
    struct tl_json *buckets = tl_json_array();

    add_bucket(buckets, "principal", c->principal_charged_minor, c->principal_paid_minor,
               c->principal_minor);
    add_bucket(buckets, "interest", c->interest_charged_minor, c->interest_paid_minor,
               c->interest_minor);
    add_bucket(buckets, "fees", c->fee_charged_minor, c->fee_paid_minor, c->fee_minor);
    add_bucket(buckets, "costs", c->cost_charged_minor, c->cost_paid_minor, c->cost_minor);
    add_bucket(buckets, "tax", c->tax_charged_minor, c->tax_paid_minor, c->tax_minor);
    return buckets;
}

void tl_dossier_postings(struct tl_json *model, const struct tl_case *c,
                         const struct tl_json *leaves, enum tl_edition edition)
{
    struct statement s = {.postings = tl_json_array(), .edition = edition};
    struct tl_json *statement = tl_json_object();
    int64_t owed = tl_case_balance(c);
    uint32_t decimals;

    index_leaves(&s, leaves, tl_edition_is_early(edition) ? FINDINGS_FIRST : FINDINGS);
    TL_EACH_ITEM (leave, leaves)
        (tl_edition_is_early(edition) ? post_leaf_first : post_leaf)(&s, leave);
    tl_dossier_index_free(&s.leaves);
    tl_dossier_index_free(&s.voided);
    tl_dossier_index_free(&s.interest);
    tl_json_set_int(statement, "currency", c->currency);
    tl_json_set_str(statement, "currency_code",
                    tl_dossier_currency(c->currency, edition, &decimals));
    TL_SET(statement, TL_INT("decimals", decimals), TL_TREE("buckets", buckets_of(c)),
           TL_TREE("postings", s.postings), TL_INT("not_itemised_minor", owed - s.balance_minor),
           TL_INT("received_minor", c->paid_minor), TL_INT("unapplied_minor", c->unapplied_minor),
           TL_INT("owed_minor", owed));
    tl_json_set(model, "statement", statement);
}
