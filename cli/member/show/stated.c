/* Reads the amounts that each type of leaf states. */
#include "stated.h"

#include <string.h>

const char *const tl_sum_keys[TL_SUMS] = {"principal_minor", "interest_minor", "fee_minor",
                                          "cost_minor",      "tax_minor",      "unapplied_minor",
                                          "credit_minor"};

static bool is(const char *type, const char *name)
{
    return strcmp(type, name) == 0;
}

/* A payment lowers the buckets that it pays and leaves the rest unapplied, and its reversal does
 * the opposite.  Under the rule engine.credit no money comes in: what was unapplied pays. */
static struct tl_stated allocated(struct tl_bytes rule, const struct tl_json *body)
{
    const int64_t sign = tl_json_get_bool(body, "reversed") ? -1 : 1;
    struct tl_stated stated = {};

    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        stated.change[i] = -sign * tl_json_get_int(body, tl_sum_keys[i]);
    stated.change[TL_SUM_UNAPPLIED] = tl_bytes_eq(rule, tl_bytes_str("engine.credit"))
                                          ? tl_sums_owed(stated.change)
                                          : sign * tl_json_get_int(body, "unapplied_minor");
    return stated;
}

static struct tl_stated lump(int64_t owed_minor, int64_t credit_minor)
{
    return (struct tl_stated){
        .change = {[TL_BUCKET_PRINCIPAL] = owed_minor, [TL_SUM_CREDIT] = credit_minor},
        .lump = true};
}

/* Whether the entry ends a dispute by taking an amount off the debt. */
static bool corrects_balance(const char *type, const struct tl_json *body)
{
    if (is(type, "ACDV_RESPONSE") || is(type, "ACDV_ANSWER"))
        return tl_json_has_str(body, "outcome", "modified");
    return is(type, "DISPUTE_RESOLVED") && tl_json_has_str(body, "outcome", "upheld_part");
}

struct tl_stated tl_stated_by(const char *type, struct tl_bytes rule, const struct tl_json *body)
{
    struct tl_stated stated = {};

    if (is(type, "ALLOCATION"))
        return allocated(rule, body);
    if (is(type, "BALANCE_ADJUSTED"))
        return lump(tl_json_get_int(body, "owed_minor"), tl_json_get_int(body, "credit_minor"));
    if (is(type, "SETTLEMENT_COMPLETED"))
        return lump(-tl_json_get_int(body, "forgiven_minor"), 0);
    if (corrects_balance(type, body))
        return lump(-tl_json_get_int(body, "corrected_minor"), 0);

    if (is(type, "CHARGE") || is(type, "ADJUSTMENT") || is(type, "FEE_ASSESSED")) {
        for (uint32_t i = 0; i < TL_BUCKETS; i++)
            if (tl_json_has_str(body, "bucket", tl_name_of(&tl_bucket_names, i)))
                stated.change[i] = tl_json_get_int(body, "amount_minor");
    } else if (is(type, "AGREEMENT")) {
        stated.change[TL_BUCKET_PRINCIPAL] = tl_json_get_int(body, "principal_minor");
    } else if (is(type, "BALANCE_BOUGHT")) {
        for (uint32_t i = 0; i < TL_BUCKETS; i++)
            stated.change[i] = tl_json_get_int(body, tl_sum_keys[i]);
    } else if (is(type, "INTEREST_ACCRUED")) {
        stated.change[TL_BUCKET_INTEREST] = tl_json_get_int(body, "amount_minor");
    } else if (is(type, "INSTALMENT_DUE")) { /* its principal was owed already */
        stated.change[TL_BUCKET_INTEREST] = tl_json_get_int(body, "interest_minor");
        stated.change[TL_BUCKET_FEE] = tl_json_get_int(body, "fee_minor");
    } else if (is(type, "PAYMENT_REVERSAL")) { /* an ALLOCATION has the payment itself */
        stated.change[TL_BUCKET_FEE] = tl_json_get_int(body, "fee_minor");
    } else if (is(type, "REFUND_PAID")) {
        stated.change[TL_SUM_UNAPPLIED] = -tl_json_get_int(body, "amount_minor");
    }
    return stated;
}

struct tl_stated tl_stated_by_row(const struct tl_json *row)
{
    return tl_stated_by(tl_json_get_str(row, "type"), tl_bytes_str(tl_json_get_str(row, "rule")),
                        tl_json_get(row, "body"));
}

int64_t tl_sums_owed(const int64_t sum[TL_SUMS])
{
    int64_t owed = 0;

    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        owed += sum[i];
    return owed;
}

int64_t tl_sums_net(const int64_t sum[TL_SUMS])
{
    return tl_sums_owed(sum) - sum[TL_SUM_UNAPPLIED] - sum[TL_SUM_CREDIT];
}
