/* The words and records of tl/law_entries.h. */
#include "tl/entry.h"

#define WORDS(name, ...)                                                                           \
    static const char *const name##_words[] = {__VA_ARGS__};                                       \
    const struct tl_names name##_names = {name##_words,                                            \
                                          sizeof name##_words / sizeof name##_words[0]};

WORDS(tl_act_kind, "contact", "placement", "suit", "sale", "furnish", "charge", "debit", "notice",
      "reage", "erase")
WORDS(tl_place_kind, "home", "work", "other")
WORDS(tl_consent_scope, "autodial", "email", "sms", "esign", "third_party", "calls", "data")
WORDS(tl_address_basis, "used", "confirmed", "handed_over", "wrong")
WORDS(tl_itemised, "statement", "charge_off", "payment", "transaction", "judgment")
WORDS(tl_debt_kind, "unknown", "medical", "hospital", "card", "loan", "rent", "utility", "other")
WORDS(tl_given_by, "none", "row", "answer", "ledger")
WORDS(tl_acdv_outcome, "verified", "modified", "delete", "delete_fraud")
WORDS(tl_acdv_state, "verified", "modified", "delete", "delete_fraud", "open", "unverified")
WORDS(tl_acdv_part, "statement", "evidence")
WORDS(tl_hardship, "other", "unemployment", "illness")
WORDS(tl_furnish_delete, "error", "fraud", "transferred")
WORDS(tl_protection, "cease", "opt_out", "wrong_number", "death", "bankruptcy", "identity_theft")
WORDS(tl_end_ground, "error", "withdrawn", "disproved")
WORDS(tl_inventory_fault, "not_held", "balance")
WORDS(tl_inventory_peer, "silent", "same", "differs")
WORDS(tl_risk, "none", "low", "medium", "high")
WORDS(tl_varies, "hour", "channel", "wording", "timing", "calls")
WORDS(tl_measure, "paid_share")

TL_DEFINE_RECORD(tl_inventory_row, TL_INVENTORY_ROW_FIELDS)
TL_DEFINE_RECORD(tl_arm, TL_ARM_FIELDS)
TL_DEFINE_RECORD(tl_mismatch, TL_MISMATCH_FIELDS)
/* It is a body of its own, and also a part of a file that is sent to the bureaus. */
TL_DEFINE_RECORD(tl_body_document, TL_BODY_DOCUMENT_FIELDS)

#define X(word, FIELDS) TL_DEFINE_RECORD(tl_body_##word, FIELDS)
TL_LAW_BODIES(X)
