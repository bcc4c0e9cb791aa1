/* Words for people who have never seen a ledger. */
#include "dossier.h"

#include "base/currency.h"

static const struct {
    const char *type;
    const char *title;
} titles[] = {
    {"POLICY_MOVE", "The case moves to a newer version of its policy"},
    {"SCORED", "The case is scored"},
    {"RISK_BAND", "The risk of late payment is rated"},
    {"AGREEMENT", "The debt is recorded"},
    {"JOINT_DEBTOR", "Another person owes the debt too"},
    {"ACCOUNT_CLOSED", "The consumer closes the account"},
    {"TAKEN_OVER", "The debt is taken over as it stands"},
    {"DEBT_FACTS", "The debt's kind or dates are stated"},
    {"AGREEMENT_AMEND", "The agreement's terms change"},
    {"CHARGE", "A charge is added"},
    {"SCHEDULE", "The debt is to be paid in instalments"},
    {"INTEREST_ACCRUED", "Interest is booked"},
    {"FEE_ASSESSED", "A fee is assessed"},
    {"ADJUSTMENT", "The balance is adjusted"},
    {"BALANCE_ADJUSTED", "The balance changes without a payment"},
    {"RATE_CHANGE", "The rate of interest changes"},
    {"LISTED", "The creditor's list of open items states the debt"},
    {"DUE_DATE", "The due date changes"},
    {"PAYMENT", "A payment is received"},
    {"POSTDATED", "A postdated payment is taken"},
    {"CONFIRMED", "The holder confirms how far its books reach"},
    {"PAYMENT_STARTED", "A payment is on its way, or no longer"},
    {"PAYMENT_SHARE", "A share of a payment is received"},
    {"ALLOCATION", "The payment is applied"},
    {"PAYMENT_REVERSAL", "A payment is taken back"},
    {"RETURN_CODE", "The bank gives its reason for a return"},
    {"REFUND_DUE", "More was paid than is owed"},
    {"REFUND_PAID", "Money is paid back to the debtor"},
    {"CREDIT_MOVED", "The customer's credit moves between debts"},
    {"AUTOPAY_AUTHORISE", "The debtor authorises debits"},
    {"AUTOPAY_REVOKE", "The debtor stops the debits"},
    {"DEBIT_NOTICE", "A notice of a debit is sent"},
    {"NOTICE", "A notice"},
    {"PERMIT_REQUEST", "Leave to act is asked for"},
    {"PERMIT_RESULT", "Leave to act is given or refused"},
    {"CONTACT_ATTEMPT", "The debtor is contacted"},
    {"CONTACT_INBOUND", "The debtor makes contact"},
    {"DELIVERY_RESULT", "A letter arrives, or comes back"},
    {"PREFERENCES", "The debtor says how to be reached"},
    {"PREFERENCES_END", "The debtor takes back how to be reached"},
    {"ZONES_FOUND", "The debtor's time zones are found"},
    {"PERSON_MATCH", "The debtor is matched with other debts"},
    {"LOCATION_CALL", "A third party is asked where the debtor is"},
    {"WRONG_NUMBER", "The number on file is not the debtor's"},
    {"MOVED", "The debtor has moved"},
    {"QUIET_DAYS", "The debtor names days without contact"},
    {"HOURS_CONSENT", "The debtor consents to other hours"},
    {"REPORT_ANSWERED", "Another owner's report about the debtor is answered"},
    {"PROTECTION_ENDED", "A protection of the debtor ends"},
    {"CONSENT", "The debtor consents"},
    {"CONSENT_REVOKE", "The debtor takes a consent back"},
    {"CEASE_COMMUNICATION", "The debtor asks not to be contacted"},
    {"REFUSAL_TO_PAY", "The debtor refuses to pay"},
    {"ATTORNEY_REPRESENTED", "The debtor is represented by an attorney"},
    {"ATTORNEY_ENDED", "The attorney's representation ends"},
    {"OPT_OUT", "The debtor opts out of a way of contact"},
    {"ADDRESS", "An address may be used, or not"},
    {"DEMAND_LETTER", "Payment is demanded by a day"},
    {"VALIDATION_NOTICE", "The notice of what is owed is sent"},
    {"CREDITOR_REQUEST", "The debtor asks who the original creditor is"},
    {"CREDITOR_RESPONSE", "The original creditor is named"},
    {"VERIFICATION_SENT", "The debt is verified"},
    {"DISPUTE_OPENED", "The debt is disputed"},
    {"DISPUTE_FRIVOLOUS", "A dispute is called frivolous"},
    {"DISPUTE_DUPLICATIVE", "A dispute repeats an earlier one"},
    {"DISPUTE_RESOLVED", "A dispute is resolved"},
    {"ACDV_REQUEST", "The debt is disputed through a bureau"},
    {"ACDV_RESPONSE", "The bureau's question is answered"},
    {"BILLING_ERROR", "A billing error is noticed"},
    {"DISPUTE_ACKNOWLEDGED", "The dispute is acknowledged"},
    {"DISPUTE_INFORMATION", "More is sent about the dispute"},
    {"SETTLEMENT_OFFER", "A settlement is offered"},
    {"SETTLEMENT_OFFER_PARTS", "A settlement in parts is offered"},
    {"SETTLEMENT_TERMS", "What the offered settlement comes to"},
    {"SETTLEMENT_COUNTER", "The debtor offers another settlement"},
    {"SETTLEMENT_WITHDRAW", "An offer is withdrawn"},
    {"SETTLEMENT_ACCEPT", "The settlement is accepted"},
    {"SETTLEMENT_CHOSEN", "The debtor chooses the policy's settlement"},
    {"SETTLEMENT_COMPLETED", "The settlement is completed"},
    {"SETTLEMENT_VOID", "The settlement is void"},
    {"PLAN_OFFER", "A payment plan is offered"},
    {"PLAN_OFFER_INTEREST", "A payment plan with interest is offered"},
    {"PLAN_TERMS", "What the offered plan comes to"},
    {"PLAN_ACCEPT", "The payment plan is accepted"},
    {"PLAN_CHOSEN", "The debtor chooses one of the policy's payment plans"},
    {"PLAN_CHANGE", "A new payment plan replaces the running one"},
    {"PLAN_MOVE", "An installment moves to a later day"},
    {"PLAN_END", "The payment plan is ended"},
    {"PLAN_CUSTOM", "The debtor chooses a plan with a down payment, or twice a month"},
    {"INSTALMENT_KEPT", "An instalment is kept"},
    {"INSTALMENT_MISSED", "An instalment is missed"},
    {"PLAN_BROKEN", "The payment plan is broken"},
    {"PLAN_COMPLETED", "The payment plan is completed"},
    {"INSTALMENT_DUE", "An instalment falls due"},
    {"PLAN_EXTENDED", "The payment plan goes on, with a new last installment"},
    {"PROMISE_TO_PAY", "The debtor promises to pay"},
    {"PROMISE_KEPT", "The promise is kept"},
    {"PROMISE_BROKEN", "The promise is broken"},
    {"HARDSHIP", "The debtor is in hardship"},
    {"FORBEARANCE_ENDED", "The relief for hardship ends"},
    {"REAGE", "The account is brought up to date"},
    {"PLACEMENT_OFFER", "The case is offered to an agency"},
    {"PLACEMENT_ACCEPT", "The agency takes the case"},
    {"PLACEMENT_REJECT", "The agency declines the case"},
    {"PLACEMENT_OFFERED", "The rules offer the case to an agency"},
    {"PLACEMENT_ACCEPTED", "The agency has custody"},
    {"PLACEMENT_RECALL", "The case is recalled from the agency"},
    {"PLACEMENT_RECALLED", "The rules recall the case"},
    {"RECALL_NOTICE", "A recall from the agency is announced"},
    {"RECALL_ANNOUNCED", "The rules announce a recall from the agency"},
    {"RECALL_OBJECTION", "The agency objects to the recall"},
    {"PLACEMENT_RETURN", "The agency returns the case"},
    {"REMITTANCE_SETTLED", "A remittance is settled"},
    {"INVOICE_REDUCED", "An invoice between members is paid, or a part of it"},
    {"COMMISSION_DUE", "A commission is due"},
    {"LEGAL_RELEASE", "A person releases the case for suit"},
    {"SUIT_FILED", "A suit is filed"},
    {"JUDGMENT", "Judgment"},
    {"SATISFIED", "The judgment is satisfied"},
    {"DISMISSED", "The suit is dismissed"},
    {"SERVED", "The suit is served"},
    {"ANSWERED", "The debtor answers the suit"},
    {"VACATED", "The judgment is vacated"},
    {"GARNISHMENT", "Wages or accounts are garnished"},
    {"LEGAL_NOTICE", "A suit is announced"},
    {"FORWARDED", "The suit is forwarded to an attorney"},
    {"COST_ADVANCED", "The agency advances costs"},
    {"SCRA_CHECK", "Military service is checked"},
    {"FURNISHED", "The debt is reported to a bureau"},
    {"FURNISH_ELIGIBLE", "The debt may be reported to a bureau"},
    {"FURNISH_CORRECT", "What a bureau was told is corrected"},
    {"FURNISH_DELETE", "A bureau is told to delete the debt"},
    {"BUREAU_ACK", "The bureau accepts the report"},
    {"BUREAU_REJECT", "The bureau rejects the report"},
    {"CHARGE_OFF", "The creditor asks for charge-off"},
    {"CHARGED_OFF", "The debt is charged off"},
    {"INTEREST_WAIVED", "Interest is waived for good"},
    {"RECOVERY_POSTED", "Money is recovered after charge-off"},
    {"REACTIVATE", "Collection is taken up again"},
    {"REACTIVATION_STOP", "Collection is not taken up again"},
    {"CANCEL_DEBT", "The debt is cancelled"},
    {"UNCOLLECTIBLE", "The debt is given up as uncollectible"},
    {"BANKRUPTCY_FILED", "Bankruptcy is filed"},
    {"BANKRUPTCY_DISMISSED", "The bankruptcy is dismissed"},
    {"BANKRUPTCY_DISCHARGED", "The debt is discharged in bankruptcy"},
    {"REAFFIRMED", "The debt is reaffirmed in bankruptcy"},
    {"POC_FILED", "A claim is filed in the bankruptcy"},
    {"DECEASED", "The debtor's death is recorded"},
    {"SCRA_ACTIVE", "The debtor serves in the military"},
    {"SCRA_ENDED", "The military service ends"},
    {"IDTHEFT_REPORT", "Identity theft is reported"},
    {"IDTHEFT_BLOCK", "Reporting is blocked for identity theft"},
    {"IDTHEFT_RESCIND", "The block for identity theft is lifted"},
    {"HOLD_SET", "A hold is set"},
    {"HOLD_RELEASE", "A hold is released"},
    {"DISASTER", "Relief for a disaster"},
    {"REGULATOR_HOLD", "A regulator stops collection"},
    {"MORATORIUM", "A moratorium stops collection"},
    {"TRAFFICKING_BLOCK", "Reporting is blocked for a victim of trafficking"},
    {"TRAFFICKING_ENDED", "The block for trafficking is lifted"},
    {"DEBT_SALE", "The debt is offered for sale"},
    {"DEBT_SALE_ACCEPT", "The debt is sold"},
    {"DEBT_BUYBACK", "The seller is to take the debt back"},
    {"DEBT_BUYBACK_ACCEPT", "The seller takes the debt back"},
    {"VIOLATION", "A rule was broken"},
    {"RESTATEMENT", "Earlier values are stated anew"},
    {"STAGE_CHANGED", "The case moves on"},
    {"ACTION_DUE", "Something is due"},
    {"DENIED", "The act is denied"},
    {"DUPLICATE", "The entry is a repeat and has no effect"},
    {"ALERT", "An alert"},
    {"DEFERRED", "The entry has no effect and is to be sent again"},
    {"RECORD", "An act recorded elsewhere"},
    {"UNDO", "An entry is undone"},
    {"REVIEW_DUE", "The owner is asked to review an entry"},
    {"OVERRULE", "The owner undoes an entry"},
    {"REVIEWED", "The owner accepts an entry"},
    {"VAULT_PUT", "Personal data is kept"},
    {"VAULT_GRANTED", "A member may read the personal data"},
    {"VAULT_REVOKED", "A member may no longer read the personal data"},
    {"DOCUMENT_ATTACHED", "A document is attached"},
    {"DOCUMENT_WITHDRAWN", "A document is withdrawn"},
    {"DOCUMENT_INHERITED", "A document comes with the debt from the seller"},
    {"ERASURE_REQUEST", "Erasure of the personal data is asked for"},
    {"ERASURE_ORDERED", "The personal data is to be erased"},
    {"ERASURE_ATTESTED", "A member has erased the personal data"},
    {"ERASED", "The personal data is erased everywhere"},
};

const char *tl_dossier_title(const char *type)
{
    for (size_t i = 0; i < TL_COUNT(titles); i++)
        if (strcmp(titles[i].type, type) == 0)
            return titles[i].title;
    return type;
}

/* "principal_minor" reads "principal", "opened_on" reads "opened on". */
void tl_dossier_label(char *out, size_t room, const char *field)
{
    size_t len = strlen(field);

    if (len > 6 && strcmp(field + len - 6, "_minor") == 0)
        len -= 6;
    TL_FORMAT_INTO(out, room, "%.*s", (int)len, field);
    for (char *at = out; *at != '\0'; at++)
        if (*at == '_')
            *at = ' ';
}

const char *tl_dossier_currency(int64_t number, enum tl_edition edition, uint32_t *decimals)
{
    const struct tl_currency *currency = tl_currency_numbered(number);
    bool named = currency != NULL && (edition == TL_EDITION_NOW || currency->on_pages);

    *decimals = named ? currency->decimals : 2;
    return named ? currency->code : "";
}

/* 123456789 with two decimals reads 1,234,567.89. */
void tl_dossier_amount(char *out, size_t room, int64_t minor, uint32_t decimals)
{
    uint64_t size = minor < 0 ? 0 - (uint64_t)minor : (uint64_t)minor;
    char digits[24];
    char text[40];
    size_t len = 0;
    size_t n;

    TL_FORMAT(digits, "%0*" PRIu64, decimals < 4 ? (int)decimals + 1 : 5,
              size); /* no currency has more than four */
    n = strlen(digits);
    if (minor < 0)
        text[len++] = '-';
    for (size_t i = 0; i < n; i++) {
        size_t left = n - i;

        if (left == decimals && decimals != 0)
            text[len++] = '.';
        else if (i != 0 && left > decimals && (left - decimals) % 3 == 0)
            text[len++] = ',';
        text[len++] = digits[i];
    }
    text[len] = '\0';
    TL_FORMAT_INTO(out, room, "%s", text);
}
