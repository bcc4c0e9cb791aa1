/* A valid entry of every type that is about a case. */
#include "valid_entries.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define AGREED   "AGREEMENT debt_class=public jurisdiction=IT currency=978 policy=fines due_on=0 "
#define PAID     "A PAYMENT payment=p amount_minor=100 method=direct_debit"
#define LATE     "O TAKEN_OVER owed_minor=9000 stage=internal"
#define LOST     "O CHARGE_OFF"
#define DISPUTED "O DISPUTE_OPENED dispute=d regime=contract"
#define REPORTED "A FURNISHED account_status=93 balance_minor=9000"
#define ASKED    REPORTED "; B ACDV_REQUEST control=d"
#define PAID_UP  REPORTED "; A PAYMENT payment=p amount_minor=9000"
#define DIRECT   REPORTED "; A DISPUTE_OPENED dispute=d regime=fcra_direct"
#define SETTLE   "SETTLEMENT_OFFER amount_minor=8000 pay_by_on=30"
#define PLAN     "PLAN_OFFER amount_minor=3000 parts=3 step=month first_on=9"
#define CHOSEN   "PLAN_CHOSEN total_minor=9000 part_minor=3000 step=month first_on=9"
#define RELEASE  "LEGAL_RELEASE approver=counsel venue=Rome sue_until_on=400"
#define RELEASED LATE "; O " RELEASE
#define SUED     RELEASED "; O SUIT_FILED amount_minor=9000"
#define JUDGED   SUED "; O JUDGMENT principal_minor=9000"
#define BANKRUPT "O JOINT_DEBTOR subject=7; O BANKRUPTCY_FILED chapter=7"
#define STORED   "VAULT_PUT version=1 commitment=5"
#define ATTACHED "DOCUMENT_ATTACHED kind=other bytes=10 document=6"
#define FOREIGN                                                                                    \
    "O PLACEMENT_OFFER agency=agency-b; O PLACEMENT_RECALL; S PAYMENT payment=s amount_minor=100"

static const struct valid_entry entries[] = {
    {"POLICY_MOVE policy=0", NULL}, /* the test puts in the hash */
    {"RISK_BAND band=high model=5", NULL},
    {AGREED "principal_minor=500", "O UNDO about=2010 entry_on=0"},
    {"JOINT_DEBTOR subject=7", NULL},
    {"ACCOUNT_CLOSED", NULL},
    {"TAKEN_OVER owed_minor=9000 stage=internal", NULL},
    {"PERSON_MATCH key=8", NULL},
    {"AGREEMENT_AMEND rate_bp=500 from_on=0", NULL},
    {"CHARGE bucket=principal amount_minor=100 due_on=30", NULL},
    {"SCHEDULE rows=1", NULL},
    {"ADJUSTMENT reason=goodwill amount_minor=-100", NULL},
    {"RATE_CHANGE rate_bp=400 from_on=0", "O AGREEMENT_AMEND rate_bp=500 from_on=0"},
    {"LISTED open_minor=8000", NULL},
    {"DUE_DATE due_on=90", NULL},
    {"PAYMENT payment=q amount_minor=100", NULL},
    {"POSTDATED payment=q amount_minor=100 deposit_on=9", NULL},
    {"CONFIRMED covered_minor=0", NULL},
    {"DEBT_FACTS kind=card kind_by=row", NULL},
    {"PAYMENT_STARTED payment=q amount_minor=0", NULL},
    {"PAYMENT_SHARE payment=q amount_minor=100 total_minor=200", NULL},
    {"PAYMENT_REVERSAL payment=p reason=bounced", PAID},
    {"RETURN_CODE payment=p code=R02", PAID "; O PAYMENT_REVERSAL payment=p reason=bounced"},
    {"REFUND_PAID amount_minor=100", "A PAYMENT payment=p amount_minor=9100"},
    {"CREDIT_MOVED from_case=0 to_case=1 amount_minor=100",
     "O " AGREED "principal_minor=500 case=1; O PAYMENT payment=p amount_minor=9100"},
    {"AUTOPAY_AUTHORISE amount_minor=100 first_on=9", NULL},
    {"AUTOPAY_REVOKE", "O AUTOPAY_AUTHORISE amount_minor=100 first_on=9"},
    {"DEBIT_NOTICE amount_minor=100 debit_on=12", NULL},
    {"NOTICE kind=reminder", NULL},
    {"PERMIT_REQUEST act=contact channel=letter", NULL},
    {"CONTACT_ATTEMPT channel=letter outcome=delivered", NULL},
    {"LOCATION_CALL party=neighbor channel=call", NULL},
    {"CONTACT_INBOUND channel=call", NULL},
    {"DELIVERY_RESULT item=n", "O NOTICE kind=reminder ref=n"},
    {"PREFERENCES no_work=1", NULL},
    {"PREFERENCES_END no_work=1", "O PREFERENCES no_work=1"},
    {"ZONES_FOUND", NULL},
    {"MOVED jurisdiction=IT-RM", NULL},
    {"QUIET_DAYS sunday=1", NULL},
    {"CONSENT from_on=0", NULL},
    {"CONSENT_REVOKE", "O CONSENT from_on=0"},
    {"HOURS_CONSENT from_min=400 to_min=460 until_on=3", NULL},
    {"CEASE_COMMUNICATION written=1", NULL},
    {"REFUSAL_TO_PAY written=1", NULL},
    {"ATTORNEY_REPRESENTED", NULL},
    {"ATTORNEY_ENDED", "O ATTORNEY_REPRESENTED"},
    {"OPT_OUT channel=email", NULL},
    {"ADDRESS channel=email basis=wrong", NULL},
    {"WRONG_NUMBER", NULL},
    {"DEMAND_LETTER amount_minor=9000 deadline_on=14", NULL},
    {"VALIDATION_NOTICE itemised_on=0 itemised_minor=9000 now_minor=9000 channel=letter", NULL},
    {"CREDITOR_REQUEST", NULL},
    {"CREDITOR_RESPONSE", "O DISPUTE_OPENED dispute=original_creditor regime=contract"},
    {"VERIFICATION_SENT dispute=d", DISPUTED},
    {"DISPUTE_OPENED dispute=e regime=contract", NULL},
    {"DISPUTE_FRIVOLOUS dispute=d", DIRECT},
    {"DISPUTE_DUPLICATIVE dispute=d", DISPUTED "; O DISPUTE_RESOLVED outcome=rejected; " DISPUTED},
    {"DISPUTE_RESOLVED dispute=d outcome=rejected", DIRECT},
    {"ACDV_REQUEST control=e", "O FURNISHED account_status=93"},
    {"ACDV_RESPONSE control=d", ASKED},
    {"ACDV_OPENED control=e", REPORTED},
    {"ACDV_DOCUMENT control=e bytes=10 document=6", REPORTED "; A ACDV_OPENED control=e"},
    {"ACDV_ANSWER control=d", ASKED},
    {"ACDV_TOLD dispute_leaf=1 furnisher=city", NULL},
    {"TRADELINE_CERTIFIED", ASKED "; A ACDV_ANSWER control=d outcome=delete"},
    {"BILLING_ERROR dispute=e", NULL},
    {"DISPUTE_ACKNOWLEDGED dispute=d", "O BILLING_ERROR dispute=d"},
    {"DISPUTE_INFORMATION dispute=d", "O DISPUTE_OPENED dispute=d regime=fcra_direct"},
    {SETTLE, NULL},
    {"SETTLEMENT_COUNTER amount_minor=7000", NULL},
    {"SETTLEMENT_WITHDRAW", "O " SETTLE},
    {"SETTLEMENT_OFFER_PARTS amount_minor=8000 days=1", NULL},
    {"SETTLEMENT_ACCEPT", "O " SETTLE},
    {"SETTLEMENT_CHOSEN amount_minor=7200 pay_by_on=9", LATE},
    {PLAN, NULL},
    {"PLAN_ACCEPT", "O " PLAN},
    {"PLAN_OFFER_INTEREST principal_minor=9000 rate_bp=500 parts=3 step=month first_on=9 clause=4",
     NULL},
    {CHOSEN, LATE},
    {"PLAN_CUSTOM total_minor=9000 part_minor=3000 step=month first_on=9 down_minor=4000 "
     "then_on=20",
     LATE},
    {"PLAN_CHANGE total_minor=9000 part_minor=4500 step=month first_on=9", LATE "; O " CHOSEN},
    {"PLAN_MOVE number=1 due_on=12", LATE "; O " CHOSEN},
    {"PLAN_END", "O " PLAN "; O PLAN_ACCEPT"},
    {"PROMISE_TO_PAY amount_minor=100 pay_by_on=9", NULL},
    {"HARDSHIP from_on=0 until_on=30", NULL},
    {"FORBEARANCE_ENDED", "O HARDSHIP from_on=0 until_on=30"},
    {"REAGE due_on=30", NULL},
    {"PLACEMENT_OFFER agency=agency-a", NULL},
    {"PLACEMENT_ACCEPT", NULL},
    {"PLACEMENT_REJECT", NULL},
    {"PLACEMENT_RECALL", "O PLACEMENT_OFFER agency=agency-b"},
    {"RECALL_NOTICE", "O PLACEMENT_OFFER agency=agency-b"},
    {"RECALL_OBJECTION", "O RECALL_NOTICE"},
    {"PLACEMENT_RETURN", NULL},
    {RELEASE, LATE},
    {"SUIT_FILED amount_minor=9000", RELEASED},
    {"JUDGMENT principal_minor=9000", SUED},
    {"SATISFIED", JUDGED},
    {"DISMISSED", SUED},
    {"SERVED", SUED},
    {"ANSWERED", SUED},
    {"VACATED principal_minor=9000", JUDGED},
    {"GARNISHMENT amount_minor=100", JUDGED},
    {"LEGAL_NOTICE amount_minor=9000 deadline_on=30", RELEASED},
    {"SCRA_CHECK", NULL},
    {"FORWARDED firm=Lane", RELEASED},
    {"COST_ADVANCED amount_minor=100", RELEASED},
    {"FURNISHED account_status=62", PAID_UP},
    {"FURNISH_CORRECT account_status=62", PAID_UP},
    {"FURNISH_DELETE", REPORTED},
    {"BUREAU_ACK", NULL},
    {"BUREAU_REJECT", NULL},
    {"CHARGE_OFF", NULL},
    {"INTEREST_WAIVED from_on=0", "O AGREEMENT_AMEND rate_bp=500 from_on=0; " LOST},
    {"REACTIVATE", LOST},
    {"REACTIVATION_STOP", LOST},
    {"CANCEL_DEBT", NULL},
    {"UNCOLLECTIBLE", LOST},
    {"BANKRUPTCY_FILED chapter=7", NULL},
    {"BANKRUPTCY_DISMISSED", BANKRUPT},
    {"BANKRUPTCY_DISCHARGED in_scope=1", BANKRUPT},
    {"REAFFIRMED", BANKRUPT},
    {"POC_FILED amount_minor=9000", BANKRUPT},
    {"DECEASED", NULL},
    {"SCRA_ACTIVE from_on=0", NULL},
    {"SCRA_ENDED", "O SCRA_ACTIVE from_on=0"},
    {"IDTHEFT_REPORT", NULL},
    {"IDTHEFT_BLOCK", NULL},
    {"IDTHEFT_RESCIND", "A IDTHEFT_REPORT"},
    {"HOLD_SET hold=manual", NULL},
    {"HOLD_RELEASE hold=manual", "O HOLD_SET hold=manual"},
    {"DISASTER until_on=30", NULL},
    {"REGULATOR_HOLD until_on=30", NULL},
    {"MORATORIUM until_on=30", NULL},
    {"TRAFFICKING_BLOCK", NULL},
    {"TRAFFICKING_ENDED", "A TRAFFICKING_BLOCK"},
    {"PROTECTION_ENDED protection=death reason=disproved", "O DECEASED"},
    {"REPORT_ANSWERED report=1",
     "Y " AGREED "principal_minor=500 case=1 subject=0; Y DECEASED case=1"},
    {"DEBT_SALE buyer=buyer", NULL},
    {"DEBT_SALE_ACCEPT", NULL},
    {"DEBT_SALE_WITHDRAW", "O DEBT_SALE buyer=buyer"},
    {"DEBT_SALE_DECLINE", NULL},
    {"DEBT_BUYBACK case=2",
     "Y " AGREED "principal_minor=500 case=1; Y DEBT_SALE buyer=city case=1;"
     " O DEBT_SALE_ACCEPT case=1; O " AGREED "principal_minor=500 debt_id=1 case=2"},
    {"DEBT_BUYBACK_ACCEPT case=2",
     "X " AGREED "principal_minor=500 case=1; X DEBT_SALE buyer=city case=1;"
     " O DEBT_SALE_ACCEPT case=1; O " AGREED "principal_minor=500 debt_id=1 case=2;"
     " O DEBT_BUYBACK case=2"},
    {"RECORD act=note", NULL},
    {"UNDO about=3010 payment=p amount_minor=100 entry_on=0", PAID},
    {"OVERRULE about=3010 member=agency-b payment=s amount_minor=100 note=untrue", FOREIGN},
    {"REVIEWED", FOREIGN}, /* for both, the test puts in the leaf */
    {STORED, NULL},
    {ATTACHED, NULL},
    {"DOCUMENT_WITHDRAWN document=6", "A " ATTACHED},
    {"ERASURE_REQUEST", "O " STORED},
    {"ERASURE_ATTESTED commitment=5 copies=1", "O " STORED "; O ERASURE_REQUEST"},
};

const struct valid_entry *valid_entry(const struct tl_type_info *type)
{
    const size_t len = strlen(type->name);

    for (size_t i = 0; i < sizeof entries / sizeof entries[0]; i++) {
        if (strcspn(entries[i].entry, " ") == len && memcmp(entries[i].entry, type->name, len) == 0)
            return &entries[i];
    }
    fail_msg("add a valid %s to valid_entries.c", type->name);
    return NULL;
}

/* One installment, in a month. */
static struct tl_list list_of(struct spelled *out, const struct tl_record *record)
{
    const struct tl_schedule_row row = {VALID_DAY + 30, 9000, 0, 0};
    const struct tl_deal_day day = {VALID_DAY + 30};
    struct tl_buf buf = tl_buf(out->list, sizeof out->list);
    struct tl_list list = {TL_BYTES_NONE, 0};

    tl_list_add(&list, &buf, record, record == &tl_deal_day_record ? (const void *)&day : &row);
    return list;
}

static void field_set(struct spelled *out, const struct tl_field *field, char *value,
                      uint32_t first_case)
{
    void *at = (uint8_t *)&out->body + field->offset;
    const int64_t number = strtoll(value, NULL, 10);

    switch (field->kind) {
    case TL_FIELD_U8:
    case TL_FIELD_BOOL:
        *(uint8_t *)at = (uint8_t)number;
        break;
    case TL_FIELD_U16:
        *(uint16_t *)at = (uint16_t)number;
        break;
    case TL_FIELD_U32:
        *(uint32_t *)at = (uint32_t)number;
        break;
    case TL_FIELD_I32:
        *(int32_t *)at = VALID_DAY + (int32_t)number;
        break;
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        *(int64_t *)at = number;
        break;
    case TL_FIELD_ENUM:
        if (!tl_name_find(field->aux, tl_bytes_str(value), at))
            fail_msg("%s cannot be %s", field->name, value);
        break;
    case TL_FIELD_ID:
        *(struct tl_id *)at = rig_id(first_case + (uint32_t)number);
        break;
    case TL_FIELD_HASH:
    case TL_FIELD_BIN: /* one hash for each number and story */
        tl_put_u32be(out->bytes, first_case);
        out->bytes[4] = (uint8_t)number;
        if (field->kind == TL_FIELD_HASH)
            memcpy(at, out->bytes, TL_HASH_BYTES);
        else
            *(struct tl_bytes *)at = tl_bytes(out->bytes, TL_HASH_BYTES);
        break;
    case TL_FIELD_STR:
        for (char *blank = value; (blank = strchr(blank, '_')) != NULL;)
            *blank = ' ';
        *(struct tl_bytes *)at = tl_bytes_str(value);
        break;
    case TL_FIELD_LIST:
        *(struct tl_list *)at = list_of(out, field->aux);
        break;
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_RAW:
        fail_msg("%s cannot be spelled", field->name);
    }
}

static void pair_set(struct spelled *out, const struct tl_record *record, char *name,
                     uint32_t first_case)
{
    char *value = strchr(name, '=');

    assert_non_null(value);
    *value++ = '\0';
    if (strcmp(name, "ref") == 0) {
        out->head.ext_ref = tl_bytes_str(value);
        return;
    }
    if (strcmp(name, "case") == 0) {
        out->head.case_id = rig_id(first_case + (uint32_t)strtoul(value, NULL, 10));
        return;
    }
    for (size_t i = 0; i < record->count; i++) {
        if (strcmp(record->fields[i].name, name) == 0) {
            field_set(out, &record->fields[i], value, first_case);
            return;
        }
    }
    fail_msg("%s has no field %s", record->name, name);
}

void valid_spell(struct spelled *out, const char *text, uint32_t first_case)
{
    const int32_t no_day = TL_DATE_NONE;
    const struct tl_type_info *type;
    char *rest = NULL;

    memset(out, 0, sizeof *out);
    assert_true(strcspn(text, ";") < sizeof out->text);
    memcpy(out->text, text, strcspn(text, ";"));
    type = tl_type_named(tl_bytes_str(strtok_r(out->text, " ", &rest)));
    assert_non_null(type);
    out->head = (struct tl_entry){.type = type->code, .value_date = VALID_DAY};
    if (type->about_case)
        out->head.case_id = rig_id(first_case);
    for (size_t i = 0; i < type->body->count; i++) {
        if (type->body->fields[i].kind == TL_FIELD_I32)
            memcpy((uint8_t *)&out->body + type->body->fields[i].offset, &no_day, sizeof no_day);
    }
    for (char *pair; (pair = strtok_r(NULL, " ", &rest)) != NULL;)
        pair_set(out, type->body, pair, first_case);
}
