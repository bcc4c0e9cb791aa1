/* The dossier's statement: what moved the balance, leaf by leaf.
 *
 * The totals come from the case's record, which the state root proves.  The postings come from the
 * leaves alone, because a dossier's reader has nothing else.  Most state their amount
 * (show/stated.h), and this file infers the others.  What is still left, as when an entry took off
 * more than was owed, is shown as a line of its own.  tally-verify.c must find the same postings.
 */
#include "dossier.h"

#include "base/currency.h"
#include "base/mem.h"
#include "client/findings.h"
#include "show/stated.h"

#include "tl/loss.h"

#include <glib.h>

struct leaf {
    const struct tl_json *row;
    int64_t number;
    struct leaf *cause;         /* a decision's first input, if that is of this case */
    struct leaf *interest;      /* the first INTEREST_ACCRUED that this leaf caused */
    struct leaf *next_interest; /* of such a leaf: the next one with its cause */
    bool moved_nothing;         /* a finding says so */
};

struct statement {
    struct tl_json *postings;
    int64_t balance_minor;
    int64_t over_minor;     /* received and not applied, as far as the leaves say */
    int64_t refunded_minor; /* out of what was over */
    int64_t forgiven_minor; /* by the last settlement, while it stands */
    int64_t undone_minor;   /* of a charge that the entry at hand undoes, and not posted yet */
};

static int64_t of_body(const struct leaf *leaf, const char *key)
{
    return tl_json_get_int(tl_json_get(leaf->row, "body"), key);
}

static bool says(const struct leaf *leaf, const char *key, const char *word)
{
    return tl_json_has_str(tl_json_get(leaf->row, "body"), key, word);
}

static bool is(const struct leaf *leaf, const char *type)
{
    return tl_json_has_str(leaf->row, "type", type);
}

static bool is_by(const struct leaf *leaf, const char *rule)
{
    return tl_json_has_str(leaf->row, "rule", rule);
}

static bool is_judgment(const struct leaf *leaf)
{
    return leaf != NULL && !leaf->moved_nothing && (is(leaf, "JUDGMENT") || is(leaf, "VACATED"));
}

/* The change in the amount owed that the leaf states. */
static int64_t stated(const struct leaf *leaf)
{
    return tl_sums_owed(tl_stated_by_row(leaf->row).change);
}

/* The rows as an array that the caller frees, with each decision linked to its cause. */
static struct leaf *leaves_read(const struct tl_json *rows)
{
    const size_t count = tl_json_count(rows);
    struct leaf *leaves = tl_mem_new(count + 1u, sizeof *leaves);
    g_autoptr(GHashTable) by_number = g_hash_table_new(g_int64_hash, g_int64_equal);

    for (size_t i = 0; i < count; i++) {
        leaves[i].row = tl_json_at(rows, i);
        leaves[i].number = tl_json_get_int(leaves[i].row, "leaf");
        g_hash_table_insert(by_number, &leaves[i].number, &leaves[i]);
    }
    /* Going backward leaves each list of interest oldest first. */
    for (size_t i = count; i-- > 0;) {
        struct leaf *leaf = &leaves[i];
        const char *why = tl_json_get_str(tl_json_get(leaf->row, "body"), "why");
        int64_t cause = 0;

        if (tl_json_number(tl_json_at(tl_json_get(leaf->row, "inputs"), 0), &cause))
            leaf->cause = g_hash_table_lookup(by_number, &cause);
        if (leaf->cause == NULL)
            continue;
        if (is(leaf, "DENIED") || is(leaf, "DUPLICATE") || is(leaf, "DEFERRED") ||
            tl_finding_moves_no_money(tl_bytes_str(why)))
            leaf->cause->moved_nothing = true;
        if (is(leaf, "INTEREST_ACCRUED")) {
            leaf->next_interest = leaf->cause->interest;
            leaf->cause->interest = leaf;
        }
    }
    return leaves;
}

/* ---- postings ---- */

static void post(struct statement *s, const struct leaf *leaf, const char *what, int64_t amount)
{
    if (amount == 0)
        return;
    s->balance_minor += amount;
    tl_json_add(s->postings, TL_OBJECT(TL_INT("leaf", leaf->number), TL_SHARED("date", leaf->row),
                                       TL_STR("what", what), TL_INT("amount_minor", amount),
                                       TL_INT("balance_minor", s->balance_minor)));
}

/* A correction of what had been paid frees that money.  The leaves show this only by how much is
 * over now. */
static void free_paid(struct statement *s, const struct leaf *leaf, int64_t over_minor)
{
    const int64_t freed = over_minor - s->over_minor;
    const int64_t undone = MIN(freed, s->undone_minor);

    if (freed <= 0)
        return;
    if (undone > 0) {
        post(s, leaf, "Charge undone", -undone);
        s->undone_minor -= undone;
    }
    post(s, leaf, "Had been paid on what was corrected", freed);
    s->over_minor = over_minor;
}

static void post_allocation(struct statement *s, const struct leaf *leaf)
{
    const struct tl_stated paid = tl_stated_by_row(leaf->row);
    const int64_t over = paid.change[TL_SUM_UNAPPLIED];
    const bool reversed = tl_json_get_bool(tl_json_get(leaf->row, "body"), "reversed");

    if (reversed || is_by(leaf, "engine.credit"))
        free_paid(s, leaf, -over);
    s->over_minor += over;
    post(s, leaf,
         reversed                       ? "Payment taken back"
         : is_by(leaf, "engine.credit") ? "Money that was over applied"
                                        : "Payment applied",
         tl_sums_owed(paid.change));
    if (reversed && leaf->cause != NULL)
        post(s, leaf->cause, "Charge for the returned payment", of_body(leaf->cause, "fee_minor"));
}

/* The court's figures take the place of all before them.  That includes the interest up to the
 * judgment's day, although the leaves that book it come after the judgment. */
static void post_judgment(struct statement *s, const struct leaf *leaf)
{
    int64_t found = 0;

    for (const struct leaf *booked = leaf->interest; booked != NULL; booked = booked->next_interest)
        post(s, booked, "Interest", MAX(stated(booked), 0));
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        found += of_body(leaf, tl_sum_keys[i]);
    post(s, leaf, is(leaf, "JUDGMENT") ? "Judgment: as the court found" : "Judgment vacated",
         found - s->balance_minor);
}

/* The excess that the entry names includes interest that its decisions take off by themselves. */
static void post_service(struct statement *s, const struct leaf *leaf)
{
    int64_t less = of_body(leaf, "excess_minor");

    for (const struct leaf *booked = leaf->interest; booked != NULL; booked = booked->next_interest)
        less += MIN(stated(booked), 0);
    if (less > 0)
        post(s, leaf, "Interest above what may be asked in service", -less);
}

static void post_entry(struct statement *s, const struct leaf *leaf)
{
    const bool write_off = is(leaf, "ADJUSTMENT") && says(leaf, "reason", "waiver") &&
                           says(leaf, "bucket", "principal") &&
                           says(leaf, "note", TL_WRITE_OFF_NOTE) && stated(leaf) < 0;
    int64_t refund = 0;

    if (is(leaf, "AGREEMENT"))
        post(s, leaf, "Principal", stated(leaf));
    else if (is(leaf, "BALANCE_BOUGHT"))
        post(s, leaf, "Bought", stated(leaf));
    else if (is(leaf, "CHARGE"))
        post(s, leaf, "Charge", stated(leaf));
    else if (is(leaf, "ADJUSTMENT"))
        post(s, leaf, write_off ? "Written off" : "Adjustment", stated(leaf));
    else if (is(leaf, "DISPUTE_RESOLVED") || is(leaf, "ACDV_RESPONSE") || is(leaf, "ACDV_ANSWER"))
        post(s, leaf, "Correction after a dispute", stated(leaf));
    else if (is_judgment(leaf))
        post_judgment(s, leaf);
    else if (is(leaf, "SCRA_ACTIVE"))
        post_service(s, leaf);
    else if (is(leaf, "REFUND_PAID"))
        refund = MIN(of_body(leaf, "amount_minor"), s->over_minor);
    else if (is(leaf, "OVERRULE") && of_body(leaf, "about") == TL_ENTRY_REFUND_PAID)
        refund = -MIN(of_body(leaf, "amount_minor"), s->refunded_minor);
    else if (is(leaf, "SETTLEMENT_ACCEPT") || is(leaf, "SETTLEMENT_CHOSEN"))
        s->forgiven_minor = 0;
    s->over_minor -= refund;
    s->refunded_minor += refund;
}

/* Nothing is owed at the stages that end a debt without its being paid. */
static void post_stage(struct statement *s, const struct leaf *leaf)
{
    static const char *const ends[][2] = {
        {"cancelled", "Cancelled"}, {"discharged", "Discharged in bankruptcy"}, {"sold", "Sold"}};

    for (size_t i = 0; i < TL_COUNT(ends); i++)
        if (says(leaf, "to", ends[i][0]))
            post(s, leaf, ends[i][1], -s->balance_minor);
}

/* An ADJUSTMENT was posted whole, so what it left as credit is posted back. */
static void post_adjusted(struct statement *s, const struct leaf *leaf)
{
    if (is_by(leaf, "engine.credit_note"))
        post(s, leaf, "Kept as the customer's credit", of_body(leaf, "credit_minor"));
    else if (is_by(leaf, TL_RULE_RECOVERED))
        post(s, leaf, "Recovery of a loss", stated(leaf));
    else if (is_by(leaf, TL_RULE_WRITTEN_OFF))
        post(s, leaf, "Write-off corrected", stated(leaf));
    else
        post(s, leaf, "Changed without a payment", stated(leaf));
}

/* Follows two amounts that no record states.  Of an undone charge, the contract records only the
 * part that was still owed.  And a backdated entry changes what a settlement forgave. */
static void follow_unstated(struct statement *s, const struct leaf *leaf)
{
    const int64_t about = is(leaf, "UNDO") || is(leaf, "OVERRULE") ? of_body(leaf, "about") : 0;
    const int64_t net =
        is(leaf, "BALANCE_ADJUSTED") ? tl_sums_net(tl_stated_by_row(leaf->row).change) : 0;

    if (about == TL_ENTRY_CHARGE || about == TL_ENTRY_PAYMENT_REVERSAL)
        s->undone_minor = of_body(leaf, "amount_minor");
    else if (tl_json_has_str(leaf->row, "kind", "entry"))
        s->undone_minor = 0;
    else if (is_by(leaf, "engine.undo") && s->undone_minor > 0)
        s->undone_minor += net;
    else if (is_by(leaf, "engine.recalculated") && s->forgiven_minor != 0)
        s->forgiven_minor -= net;
}

static void post_leaf(struct statement *s, const struct leaf *leaf)
{
    follow_unstated(s, leaf);
    if (is(leaf, "ALLOCATION")) {
        post_allocation(s, leaf);
    } else if (is(leaf, "BALANCE_ADJUSTED")) {
        post_adjusted(s, leaf);
    } else if (is(leaf, "FEE_ASSESSED")) {
        post(s, leaf, says(leaf, "bucket", "interest") ? "Interest" : "Fee", stated(leaf));
    } else if (is(leaf, "INSTALMENT_DUE")) {
        post(s, leaf, "Interest and fee of an instalment", stated(leaf));
    } else if (is(leaf, "INTEREST_ACCRUED")) {
        if (!is_judgment(leaf->cause) || stated(leaf) < 0) /* else the judgment posted it */
            post(s, leaf, "Interest", stated(leaf));
    } else if (is(leaf, "SETTLEMENT_COMPLETED")) {
        s->forgiven_minor = -stated(leaf);
        post(s, leaf, "Forgiven by settlement", stated(leaf));
    } else if (is(leaf, "SETTLEMENT_VOID")) {
        post(s, leaf, "Settlement void: owed again", s->forgiven_minor);
        s->forgiven_minor = 0;
    } else if (is(leaf, "STAGE_CHANGED")) {
        post_stage(s, leaf);
    } else if (is(leaf, "REFUND_DUE")) {
        free_paid(s, leaf, of_body(leaf, "amount_minor"));
    } else if (!leaf->moved_nothing) {
        post_entry(s, leaf);
    }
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

struct tl_json *tl_dossier_statement(const struct tl_case *c, const struct tl_json *leaves)
{
    const struct tl_currency *currency = tl_currency_numbered(c->currency);
    const int64_t owed = tl_case_balance(c);
    struct statement s = {.postings = tl_json_array()};
    struct leaf *leaf = leaves_read(leaves);

    for (size_t i = 0; i < tl_json_count(leaves); i++)
        post_leaf(&s, &leaf[i]);
    tl_mem_free(leaf);
    return TL_OBJECT(TL_INT("currency", c->currency),
                     TL_STR("currency_code", currency != NULL ? currency->code : ""),
                     TL_INT("decimals", currency != NULL ? currency->decimals : 2),
                     TL_TREE("buckets", buckets_of(c)), TL_TREE("postings", s.postings),
                     TL_INT("not_itemised_minor", owed - s.balance_minor),
                     TL_INT("received_minor", c->paid_minor),
                     TL_INT("unapplied_minor", c->unapplied_minor), TL_INT("owed_minor", owed));
}
