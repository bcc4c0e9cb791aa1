/* Puts the fields of a Metro 2 record, and its payment history, into the reader's words. */
#include "private.h"

#include "base/currency.h"

#include "tl/entry.h"

#include <stdlib.h>

enum look { TEXT, DIGITS, DOLLARS, DAY, SSN, PHONE, ZIP, UNSEEN };

static const struct wording {
    const char *field;
    const char *label;
    enum look look;
} wordings[] = {{"RecordDescriptorWord", NULL, UNSEEN},
                {"ProcessingIndicator", NULL, UNSEEN},
                {"SegmentIdentifier", NULL, UNSEEN},
                {"PaymentHistoryProfile", "Payment history", UNSEEN}, /* it has its own card */
                {"TimeStamp", "Record made on", DAY},
                {"CorrectionIndicator", "Replaces an earlier record", DIGITS},
                {"IdentificationNumber", "Furnisher’s number", TEXT},
                {"CycleIdentifier", "Billing cycle", TEXT},
                {"ConsumerAccountNumber", "Account number", TEXT},
                {"PortfolioType", "Kind of credit", TEXT},
                {"AccountType", "Kind of account", TEXT},
                {"DateOpened", "Opened on", DAY},
                {"CreditLimit", "Credit limit", DOLLARS},
                {"HighestCredit", "Highest or original amount", DOLLARS},
                {"TermsDuration", "Term", TEXT},
                {"TermsFrequency", "Payments are due", TEXT},
                {"ScheduledMonthlyPaymentAmount", "Monthly payment", DOLLARS},
                {"ActualPaymentAmount", "Paid in this month", DOLLARS},
                {"AccountStatus", "Status", TEXT},
                {"PaymentRating", "Standing before it closed", TEXT},
                {"SpecialComment", "Comment", TEXT},
                {"ComplianceConditionCode", "Dispute or closing", TEXT},
                {"CurrentBalance", "Balance", DOLLARS},
                {"AmountPastDue", "Past due", DOLLARS},
                {"OriginalChargeOffAmount", "Charged off", DOLLARS},
                {"DateAccountInformation", "Reported as of", DAY},
                {"DateFirstDelinquency", "First delinquent on", DAY},
                {"DateClosed", "Closed on", DAY},
                {"DateLastPayment", "Last payment on", DAY},
                {"InterestTypeIndicator", "Interest", TEXT},
                {"Surname", "Last name", TEXT},
                {"FirstName", "First name", TEXT},
                {"MiddleName", "Middle name", TEXT},
                {"GenerationCode", "Generation", TEXT},
                {"SocialSecurityNumber", "Social Security number", SSN},
                {"DateBirth", "Date of birth", DAY},
                {"TelephoneNumber", "Phone", PHONE},
                {"ECOACode", "Responsibility", TEXT},
                {"ConsumerInformationIndicator", "Bankruptcy or whereabouts", TEXT},
                {"CountryCode", "Country", TEXT},
                {"FirstLineAddress", "Street", TEXT},
                {"SecondLineAddress", "Street, second line", TEXT},
                {"City", "City", TEXT},
                {"State", "State", TEXT},
                {"ZipCode", "ZIP code", ZIP},
                {"AddressIndicator", "This address is", TEXT},
                {"ResidenceCode", "Owns or rents", TEXT},
                {"OriginalCreditorName", "Original creditor", TEXT},
                {"CreditorClassification", "Line of business", DIGITS},
                {"PurchasedIndicator", "The debt was", DIGITS},
                {"PurchasedName", "Company", TEXT},
                {"AgencyIdentifier", "Mortgage agency", DIGITS},
                {"AccountNumber", "The agency’s number", TEXT},
                {"MortgageIdentificationNumber", "Mortgage number", TEXT},
                {"SpecializedPaymentIndicator", "Kind of payment", DIGITS},
                {"DeferredPaymentStartDate", "Payments begin on", DAY},
                {"BalloonPaymentDueDate", "Balloon payment due on", DAY},
                {"BalloonPaymentAmount", "Balloon payment", DOLLARS},
                {"ChangeIndicator", "What changed", DIGITS},
                {"NewConsumerAccountNumber", "New account number", TEXT},
                {"NewIdentificationNumber", "Furnisher’s new number", TEXT},
                {"EmployerName", "Employer", TEXT},
                {"FirstLineEmployerAddress", "Street", TEXT},
                {"SecondLineEmployerAddress", "Street, second line", TEXT},
                {"EmployerCity", "City", TEXT},
                {"EmployerState", "State", TEXT},
                {"Occupation", "Occupation", TEXT},
                {NULL, NULL, TEXT}};

/* A correction names a field outside the base with its segment: J1.Surname. */
const char *tl_credit_bare_field(const char *field)
{
    const char *dot = strchr(field, '.');

    return dot != NULL ? dot + 1 : field;
}

static const struct wording *wording_of(const char *field)
{
    const struct wording *at = wordings;

    while (at->field != NULL && strcmp(at->field, tl_credit_bare_field(field)) != 0)
        at++;
    return at;
}

struct tl_json *tl_credit_field_label(const char *field)
{
    const char *label = wording_of(field)->label;

    if (label == NULL)
        return NULL;
    return field[0] == 'J' && strchr(field, '.') != NULL
               ? tl_say("%s of the other consumer (%.2s)", label, field)
           : field[0] == 'N' && strchr(field, '.') != NULL ? tl_say("%s, at work", label)
                                                           : tl_json_str(label);
}

/* A record has MMDDYYYY.  The year is always said, because old dates decide when reporting ends. */
static struct tl_json *day_words(const char *digits)
{
    static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const size_t month = (size_t)(digits[0] - '0') * 10u + (size_t)(digits[1] - '0');

    return month >= 1 && month <= 12
               ? tl_say("%.3s %d, %.4s", months + 3u * (month - 1u),
                        (digits[2] - '0') * 10 + (digits[3] - '0'), digits + 4)
               : tl_json_str(digits);
}

/* A value that does not have its field's form is shown as it is. */
struct tl_json *tl_credit_value_words(const char *field, const char *value)
{
    const enum look look = wording_of(field)->look;
    const size_t len = strlen(value);
    const size_t digits = strspn(value, "0123456789") == len ? len : 0;
    struct tl_json *meaning;
    struct tl_json *said;

    if (len == 0 || (look != TEXT && look != DOLLARS && strspn(value, "0") == len))
        return NULL;
    if (look == DOLLARS && digits > 0 && digits <= 9)
        return tl_say_money(strtoll(value, NULL, 10) * 100, TL_USD);
    if (look == DAY && digits >= 8)
        return day_words(value);
    if (look == SSN && digits == 9)
        return tl_say("%.3s-%.2s-%s", value, value + 3, value + 5);
    if (look == PHONE && digits == 10)
        return tl_say("%.3s-%.3s-%s", value, value + 3, value + 6);
    if (look == ZIP && digits == 9)
        return tl_say("%.5s-%s", value, value + 5);
    meaning = tl_credit_code_words(tl_credit_bare_field(field), value);
    said = meaning != NULL ? tl_say("%s (%s)", tl_json_chars(meaning), value) : tl_json_str(value);
    tl_json_free(meaning);
    return said;
}

bool tl_credit_field_is_day(const char *field)
{
    return wording_of(field)->look == DAY;
}

struct tl_json *tl_credit_typed_words(const char *field, const char *value)
{
    const bool day = tl_credit_field_is_day(field) && strlen(value) == strlen("YYYY-MM-DD");
    TL_TEXT(digits, "%.2s%.2s%.4s", day ? value + 5 : "", day ? value + 8 : "", value);
    struct tl_json *said = tl_credit_value_words(field, day ? digits : value);

    return said != NULL ? said : tl_json_str("Nothing");
}

/* ---- the whole record ---- */

/* The title of the group that this field begins, or NULL.  Each consumer begins with a surname. */
static const char *title_at(const struct tl_json *row, const struct tl_json *before)
{
    static const char *const titles[][2] = {{"J1", "Another consumer"},  {"J2", "Another consumer"},
                                            {"K1", "Original creditor"}, {"K2", "Sale"},
                                            {"K3", "Mortgage"},          {"K4", "Special payments"},
                                            {"L1", "Changed numbers"},   {"N1", "Employment"}};
    const char *segment = tl_json_get_str(row, "segment");
    const bool surname = tl_json_has_str(row, "field", "Surname");

    if (!surname && tl_json_has_str(before, "segment", segment))
        return NULL;
    for (size_t i = 0; i < TL_COUNT(titles); i++)
        if (strcmp(titles[i][0], segment) == 0)
            return titles[i][1];
    return surname ? "Consumer" : "Account";
}

static struct tl_json *groups_of(const struct tl_json *fields)
{
    struct tl_json *groups = tl_json_array();
    struct tl_json *facts = NULL;
    const struct tl_json *before = NULL;

    TL_EACH_ITEM (row, fields) {
        const char *field = tl_json_get_str(row, "field");
        const struct wording *wording = wording_of(field);
        const char *title = title_at(row, before);

        if (wording->look == UNSEEN)
            continue;
        before = row;
        if (title != NULL) {
            tl_json_free(facts);
            facts = tl_json_array();
            tl_json_add(groups,
                        TL_OBJECT(TL_STR("title", title), TL_TREE("facts", tl_json_keep(facts))));
        }
        struct tl_json *value = tl_credit_value_words(field, tl_json_get_str(row, "value"));

        if (value != NULL)
            tl_json_add(facts,
                        TL_OBJECT(TL_STR("label", wording->label != NULL ? wording->label : field),
                                  TL_TREE("value", value)));
    }
    tl_json_free(facts);
    return groups;
}

/* The history begins with the month before that of the record's own date. */
static struct tl_json *months_of(const struct tl_json *fields)
{
    const char *history =
        tl_json_get_str(tl_json_find(fields, "field", "PaymentHistoryProfile"), "value");
    const char *as_of =
        tl_json_get_str(tl_json_find(fields, "field", "DateAccountInformation"), "value");
    const int64_t digits = strtoll(as_of, NULL, 10);
    const int64_t first = digits % 10000 * 12 + digits / 1000000 - 2;
    struct tl_json *months = tl_json_array();

    for (size_t i = 0; digits > 1000000 && history[i] != '\0' && history[i] != 'B'; i++) {
        const int64_t at = first - (int64_t)i;
        struct tl_json *month = tl_say("%04d-%02d", (int)(at / 12), (int)(at % 12) + 1);
        struct tl_json *row = TL_OBJECT(TL_TREE("when", tl_say_date(month)));
        const char code[] = {history[i], '\0'};
        struct tl_json *words = tl_credit_code_words("PaymentHistoryProfile", code);

        tl_staff_row_tag(row, words != NULL ? words : tl_say("Not reported"),
                         strchr("0E", code[0]) != NULL   ? "good"
                         : strchr("D ", code[0]) != NULL ? "plain"
                                                         : "bad");
        tl_json_add(months, row);
        tl_json_free(month);
    }
    return months;
}

void tl_credit_record_set(struct tl_page *page, const struct tl_json *tradeline)
{
    const struct tl_json *fields = tl_json_get(tradeline, "fields");

    TL_SET(page->data, TL_TREE("groups", groups_of(fields)), TL_TREE("months", months_of(fields)));
}
