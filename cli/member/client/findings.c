/* Sorts the contract's findings by their words, which may never change: they are in the leaves,
 * and ledgers replay bit for bit.  No other file knows them.  tests/tools/check_findings.py holds
 * these lists to the contract. */
#include "findings.h"

#include "base/among.h"

#include "tl/basics.h"
#include "tl/days.h"
#include "tl/law.h"

bool tl_finding_voids(struct tl_bytes why)
{
    static const char *const voiding[] = {
        /* violations */
        TL_NO_CASE_SAYS,
        TL_STRANGER_SAYS,
        "the case's amounts are out of range",
        "no payment of this name is recorded",
        "the payment is reversed already",
        "the payment is another member's to take back",
        "this member never had the debtor's money",
        "a case has four debtors at most",
        "no suit is at that step",
        "a judgment without a suit before it",
        "there is no judgment to satisfy",
        "there is no judgment to vacate",
        "there is no suit to dismiss",
        "too many members found time zones",
        "the case has no personal data",
        "attested without an order",
        "attested for another version of the data",
        "attested without a copy of the key overwritten",
        "attested already, or never a holder",
        /* alerts */
        "no dispute of that name is open",
        "the dispute rests until the debt is verified",
        "no repeat: nothing like it was answered before, the dispute stays open",
        "a dispute of this kind is looked into and answered; it stays open",
        "no dispute about a report has that name",
        "the bureau asked no such thing",
        "a notice of a debit needs an amount and a day",
        "no payment of this name is reversed",
        "nothing is promised: no debt, amount or day",
        "this person owes the debt already",
    };

    return TL_IS_AMONG(why, voiding);
}

bool tl_finding_moves_no_money(struct tl_bytes why)
{
    static const char *const recorded[] = {
        "money came in since the judgment: adjust what is owed to what it found",
        "a debt taken on in service is not capped"};

    return TL_IS_AMONG(why, recorded) || tl_finding_voids(why);
}

const char *tl_finding_breach(struct tl_bytes why)
{
    static const char *const breaches[][2] = {
        {"charge.no_clause",
         "a fee or interest names no clause that allows it (12 CFR 1006.22(b))"},
        {"charge.waived", "interest and fees were waived for good (12 CFR 1026.5(b)(2)(i))"},
        {"legal_notice.unreleased", "a legal notice without a person's release"},
        {"legal_notice.no_time", "a legal notice leaves no time to pay"},
        {"suit.unreleased", "a suit without a person's release"},
        {"suit.before_release", "the suit was filed before it was released"},
        {"suit.before_deadline", "the suit was filed before the legal notice's deadline was over"},
        {"suit.time_barred", "the debt is time-barred (12 CFR 1006.26(b))"},
        {"report.early", "furnished before it was eligible"},
        {"report.twice", "another member furnishes this balance and has not deleted it"},
    };

    for (size_t i = 0; i < TL_COUNT(breaches); i++)
        if (tl_bytes_eq(why, tl_bytes_str(breaches[i][1])))
            return breaches[i][0];
    return NULL;
}

bool tl_contract_says(const char *text, enum tl_contract_sentence sentence)
{
    static const char *const words[TL_SAYS_COUNT] = {
        [TL_SAYS_STRANGER] = TL_STRANGER_SAYS,
        [TL_SAYS_DAY_NOT_OVER] = TL_DAY_NOT_OVER_SAYS,
        [TL_SAYS_TOO_MANY_DISPUTES] = "too many open disputes to follow each one",
        [TL_SAYS_OFFER_TOO_SHORT] = "an offer must not expire within the validation period",
        [TL_SAYS_OFFER_NEEDS_OWNER] =
            "the offer is below the holder's authority to settle, so the owner must make it",
        [TL_SAYS_OFFER_HAS_NO_GATE] = "no gate of the policy lets the holder offer this",
        [TL_SAYS_NO_SUIT_APPROVED] = "the owner has not approved a suit",
        [TL_SAYS_NO_PROTECTION] = "no such protection is on record",
        [TL_SAYS_DUE_DATE_STAYS] = "the due date stays: ",
        [TL_SAYS_NOTHING_TO_UNDO] =
            "this member has no entry of that type and reference on the case",
        [TL_SAYS_VERSION_NOT_NEXT] = "the version is not the next one of this vault",
        [TL_SAYS_RETAINED] = "no gate of the policy lets the records go yet",
        [TL_SAYS_LEGAL_HOLD] = "a legal hold keeps the records",
        [TL_SAYS_ERASED_ALREADY] = "the erasure is ordered already",
        [TL_SAYS_BAD_GENESIS] = "file is not one canonical genesis record",
        [TL_SAYS_NO_ROW] = "there is no row of ",
        [TL_SAYS_UNREVIEWED] = "nobody reviewed the row of ",
        [TL_SAYS_NO_STATE] = ", which names no state",
        [TL_SAYS_NO_NEW_AGENCY] = "every agency of the rule has had this debt",
        [TL_SAYS_NO_AGENCY] = "no agency that the policy names takes cases"};

    return text != NULL && strstr(text, words[sentence]) != NULL;
}
