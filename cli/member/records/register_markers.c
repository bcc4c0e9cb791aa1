/* The codes of the stored reasons, and their words. */
#include "register_markers.h"

#include "tl/basics.h"

const char tl_item_by_amount[] = "#by_amount";
const char tl_item_debit_return[] = "#debit_return";
const char tl_item_divided[] = "#divided";
const char tl_item_is_earlier[] = "#is_earlier";
const char tl_item_known_by_amount[] = "#known_by_amount";
const char tl_item_known_refund[] = "#known_refund";
const char tl_item_may_be_known[] = "#may_be_known";
const char tl_item_may_be_new[] = "#may_be_new";
const char tl_item_may_be_taken[] = "#may_be_taken";
const char tl_item_maybe_listed[] = "#maybe_listed";
const char tl_item_no_customers[] = "#no_customers";
const char tl_item_no_payment[] = "#no_payment";
const char tl_item_not_listed[] = "#not_listed";
const char tl_item_not_shown[] = "#not_shown";
const char tl_item_remitted[] = "#remitted";
const char tl_item_returns_none[] = "#returns_none";
const char tl_item_returns_old[] = "#returns_old";
const char tl_item_short_wire[] = "#short_wire";
const char tl_item_transfer[] = "#transfer";
const char tl_item_was_refunded[] = "#was_refunded";
const char tl_item_was_returned[] = "#was_returned";

const char *tl_item_reason_words(const char *reason)
{
    static const char *const words[][2] = {
        {tl_item_by_amount, "amount, and your list has taken it off"},
        {tl_item_debit_return, "it is the return of a debit"},
        {tl_item_divided, "its advice divides it into payments"},
        {tl_item_is_earlier, "this payment on the ledger; posts nothing"},
        {tl_item_known_by_amount, "the ledger has a payment of this amount already"},
        {tl_item_known_refund, "the ledger has this refund already"},
        {tl_item_may_be_known, "this refund on the ledger; posts nothing"},
        {tl_item_may_be_new, "refunds this credit"},
        {tl_item_may_be_taken, "refunds this credit, which a list has dropped already"},
        {tl_item_maybe_listed, "your list may already show this payment"},
        {tl_item_no_customers, "no customer's money"},
        {tl_item_no_payment, "named, but has no such payment"},
        {tl_item_not_listed, "a person's choice; no list had shown it"},
        {tl_item_not_shown, "your lists do not show this payment on that invoice"},
        {tl_item_remitted, "an agency's remittance of payments that the ledger has"},
        {tl_item_returns_none, "no receipt has its amount any more"},
        {tl_item_returns_old, "it returns a payment from before your first list"},
        {tl_item_short_wire, "the wire is not what is owed, and a bank may have kept a fee"},
        {tl_item_transfer, "the processor's transfer to your bank"},
        {tl_item_was_refunded, "a later file says that it was refunded"},
        {tl_item_was_returned, "it was returned"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(reason, words[i][0]) == 0)
            return words[i][1];
    return reason;
}
