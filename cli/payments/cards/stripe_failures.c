/* Sorts Stripe's errors, decline codes and reasons for disputes by what must follow. */
#include "private.h"

struct meaning {
    const char *word;
    enum tl_failure failure;
};

/* Any other code of a card error is a plain decline. */
static const struct meaning codes[] = {
    {"expired_card", TL_FAILURE_EXPIRED},
    {"invalid_expiry_month", TL_FAILURE_EXPIRED},
    {"invalid_expiry_year", TL_FAILURE_EXPIRED},
    {"new_account_information_available", TL_FAILURE_EXPIRED},
    {"authentication_required", TL_FAILURE_AUTHENTICATION},
    {"authentication_not_handled", TL_FAILURE_AUTHENTICATION},
    {"mobile_device_authentication_required", TL_FAILURE_AUTHENTICATION},
    {"payment_intent_action_required", TL_FAILURE_AUTHENTICATION},
    {"payment_intent_authentication_failure", TL_FAILURE_AUTHENTICATION},
    /* The cardholder has told the bank to stop, or the card must not be used again. */
    {"revocation_of_authorization", TL_FAILURE_REVOKED},
    {"revocation_of_all_authorizations", TL_FAILURE_REVOKED},
    {"stop_payment_order", TL_FAILURE_REVOKED},
    {"lost_card", TL_FAILURE_REVOKED},
    {"stolen_card", TL_FAILURE_REVOKED},
    {"pickup_card", TL_FAILURE_REVOKED},
    {"testmode_decline", TL_FAILURE_ACCOUNT},
    {"testmode_charges_only", TL_FAILURE_ACCOUNT},
    {"live_mode_test_card", TL_FAILURE_ACCOUNT},
    {"test_mode_live_card", TL_FAILURE_ACCOUNT},
    {"processing_error", TL_FAILURE_NETWORK},
    {"issuer_not_available", TL_FAILURE_NETWORK},
    {"reenter_transaction", TL_FAILURE_NETWORK},
    {"try_again_later", TL_FAILURE_NETWORK},
    {"approve_with_id", TL_FAILURE_NETWORK},
    {"payment_method_not_available", TL_FAILURE_NETWORK},
    {"payment_method_provider_timeout", TL_FAILURE_NETWORK},
    {NULL, TL_FAILURE_NONE}};

/* Any other dispute is about the debt, and the payment did not fail. */
static const struct meaning disputes[] = {{"fraudulent", TL_FAILURE_REVOKED},
                                          {"debit_not_authorized", TL_FAILURE_REVOKED},
                                          {"unrecognized", TL_FAILURE_REVOKED},
                                          {"subscription_canceled", TL_FAILURE_REVOKED},
                                          {"insufficient_funds", TL_FAILURE_RETURNED},
                                          {"incorrect_account_details", TL_FAILURE_RETURNED},
                                          {"bank_cannot_process", TL_FAILURE_RETURNED},
                                          {"check_returned", TL_FAILURE_RETURNED},
                                          {NULL, TL_FAILURE_NONE}};

static enum tl_failure look_up(const struct meaning *table, const char *word)
{
    while (table->word != NULL && strcmp(table->word, word) != 0)
        table++;
    return table->failure;
}

enum tl_failure tl_stripe_error_failure(const struct tl_json *error)
{
    enum tl_failure failure = look_up(codes, tl_json_get_str(error, "decline_code"));

    if (failure == TL_FAILURE_NONE)
        failure = look_up(codes, tl_json_get_str(error, "code"));
    if (failure != TL_FAILURE_NONE || !tl_json_is_object(error))
        return failure;
    if (tl_json_has_str(error, "type", "card_error"))
        return TL_FAILURE_DECLINED;
    return tl_json_has_str(error, "type", "api_error") ? TL_FAILURE_NETWORK : TL_FAILURE_ACCOUNT;
}

enum tl_failure tl_stripe_dispute_failure(const struct tl_json *dispute)
{
    return look_up(disputes, tl_json_get_str(dispute, "reason"));
}
