/* The table of a consumer debt's facts, with the words for their headings and values. */
#include "intake_facts.h"

#include "base/date_read.h"
#include "base/fillers.h"
#include "base/fnv.h"
#include "base/words.h"
#include "column_role.h"

#include "tl/basics.h"
#include "tl/fcra.h"
#include "tl/product.h"

#include <ctype.h>

#define ADULT_YEARS 18
#define HOSPITAL    "hosp|hospital|hospitals"
/* An admission and a discharge are as near as this, and so are a missed date and its delinquency.
 */
#define SAME_DATE_DAYS 31

/* ---- kinds ---- */

static const struct {
    const char *product;
    const char *words;
} kinds[TL_DEBT_KINDS] = {
    [TL_DEBT_KIND_UNKNOWN] = {"", NULL},
    [TL_DEBT_KIND_MEDICAL] = {"medical", NULL},
    [TL_DEBT_KIND_HOSPITAL] = {"hospital", NULL},
    [TL_DEBT_KIND_CARD] = {"credit-card", "card|cards|creditcard|bankcard|visa|mastercard|amex|"
                                          "revolving"},
    [TL_DEBT_KIND_LOAN] = {"loan", "loan|loans|installment|mortgage|payday|promissory|heloc"},
    [TL_DEBT_KIND_RENT] = {"rent", "rent|rents|apartment|tenant|landlord"},
    [TL_DEBT_KIND_UTILITY] = {"utility", "utility|utilities|electric|electricity|water|sewer|"
                                         "telecom*|internet|cable|wireless"},
    [TL_DEBT_KIND_OTHER] = {"other", "other"}};

enum tl_debt_kind tl_debt_kind_of(struct tl_bytes text)
{
    enum tl_debt_kind found = TL_DEBT_KIND_UNKNOWN;

    if (tl_product_is_medical(text))
        return tl_text_has_phrase(text, HOSPITAL "|inpatient*,emergency room*")
                   ? TL_DEBT_KIND_HOSPITAL
                   : TL_DEBT_KIND_MEDICAL;
    for (enum tl_debt_kind kind = TL_DEBT_KIND_CARD; kind < TL_DEBT_KINDS; kind++) {
        if (!tl_name_has_word(text, kinds[kind].words))
            continue;
        if (found != TL_DEBT_KIND_UNKNOWN)
            return kind == TL_DEBT_KIND_OTHER ? found : TL_DEBT_KIND_UNKNOWN;
        found = kind;
    }
    return found;
}

const char *tl_debt_kind_product(enum tl_debt_kind kind)
{
    return kinds[kind].product;
}

static bool is_care(enum tl_debt_kind kind)
{
    return kind == TL_DEBT_KIND_MEDICAL || kind == TL_DEBT_KIND_HOSPITAL;
}

enum tl_debt_kind tl_provider_kind_of(struct tl_bytes name)
{
    return tl_product_is_medical(name) &&
                   !tl_text_has_phrase(name, "bank|fcu|animal|pet|vet|veterinary,credit union")
               ? tl_debt_kind_of(name)
               : TL_DEBT_KIND_UNKNOWN;
}

/* What is owed to a provider is a medical debt, in installments too, unless a person says not. */
enum tl_debt_kind tl_stated_kind(const struct tl_stated_facts *facts, enum tl_debt_kind usual)
{
    const enum tl_debt_kind kind = facts->kind != TL_DEBT_KIND_UNKNOWN ? facts->kind : usual;

    return is_care(facts->provider) &&
                   (kind == TL_DEBT_KIND_MEDICAL || (facts->vague && facts->answered_kind != kind))
               ? facts->provider
               : kind;
}

static bool has_words_of(struct tl_bytes name, struct tl_bytes other)
{
    char words[400] = "the|and|of|inc|llc|llp|ltd|co|corp*|company|na|n|a|pc|p|c|pllc|pa|";
    size_t len = strlen(words);

    for (size_t i = 0; i < name.len && len + 1u < sizeof words; i++)
        if (isalpha(name.ptr[i]))
            words[len++] = (char)tolower(name.ptr[i]);
        else if (words[len - 1u] != '|')
            words[len++] = '|';
    words[len - (words[len - 1u] == '|')] = '\0';
    return tl_name_only_words(other, words);
}

bool tl_is_same_firm(struct tl_bytes a, struct tl_bytes b)
{
    return tl_word_same(a, b) || has_words_of(a, b) || has_words_of(b, a);
}

/* ---- fields and headings ---- */

#define DATE "date|dt|of|on|the|"
#define FLAG                                                                                       \
    "|is|has|flag|indicator|ind|y|n|yes|no|date|dt|of|debtor|consumer|account|status|reason"
#define ENDED "settled|settlement|pif|sif|full|sold|recall*|forgiven"
#define NOTE                                                                                       \
    "note|notes|comment|comments|remark|remarks|alert*|warning*|flags|handling|restriction*|"      \
    "disposition|status"
#define OF_NOTE                                                                                    \
    "account|acct|internal|collector|client|collection|special|last|legal|sub|code|reason|desc*"

#define DECEASED "deceased|death|died|dead|dod"
#define BANKRUPT "bankrupt*|bk|bky|bkr|chapter"
#define DISPUTED "dispute*"
#define ATTORNEY "attorney|atty|lawyer|counsel|represented"
#define CEASE    "cease*|desist"

/* A heading has a word of `needs`, one of `also`, and besides those only words of `may`. */
static const struct {
    const char *name;
    const char *words;
    const char *needs;
    const char *also;
    const char *may;
} fields[TL_INTAKE_FIELDS] = {
    {"debt_kind", "kind of debt", "product|debt|account|acct|loan|asset|portfolio",
     "product|type|kind|category|class", "of|name|line"},
    {"first_delinquency", "first delinquency",
     "delinquen*|delinq|delq|dlq|dofd|fdd|dolfd|default|fcra", NULL,
     DATE "first|st|original|orig|compliance|since"},
    {"incurred_on", "date incurred or of service",
     "service|svc|dos|incurred|origination|originated|discharge|open|opened|contract|visit|"
     "treatment",
     "date|dt|dos|incurred|opened|originated", DATE "last|first|account|acct|loan|debt"},
    {"last_payment_on", "last payment", "last|dolp|lpd", "payment|paid|pay|pmt|pymt|dolp|lpd",
     DATE "made"},
    {"charged_off_on", "charge-off date", "off|chargeoff|chargedoff|co", "date|dt",
     DATE "charge|charged|chg"},
    {"last_statement_on", "last statement date", "statement|stmt", "date|dt", DATE "last"},
    {"original_creditor", "original creditor", "original|orig|originat*|issu*|off|chargeoff",
     "creditor|lender|bank|issuer|originator", "name|card|charge|charged|at"},
    {"status_deceased", "deceased", DECEASED, NULL, "person" FLAG},
    {"status_bankrupt", "bankrupt", "bankrupt*|bk|bky|bkr", NULL, "chapter|filed|filing" FLAG},
    {"status_disputed", "disputed", DISPUTED, NULL, "in" FLAG},
    {"status_attorney", "attorney", ATTORNEY, NULL, "by|name|an" FLAG},
    {"status_cease", "cease contact", CEASE, NULL, "and|contact|communication*|request*" FLAG},
    {"status_fraud", "fraud or identity theft", "fraud*|theft|idtheft", NULL,
     "id|identity|claim*|alert|report*|victim|or" FLAG},
    {"status_military", "military service", "scra|military|duty|servicemember|deployed", NULL,
     "active|on|service" FLAG},
    {"status_court", "bankruptcy case", "bankrupt*|bk|bky|bkr|discharged|petition", NULL,
     "case|number|num|chapter|file*|filing|discharge|court" FLAG},
    {"status_no_contact", "no contact", "not|no|stop|dnc", "contact|call|calls|mail|collect|dnc",
     "do" FLAG},
    {"status_no_report", "no credit report", "not|no|suppress*|exclude*",
     "report|reporting|cbr|bureau*", "do|credit|from" FLAG},
    {"status_bad_address", "bad address", "bad|return|returned|invalid|undeliverable",
     "address|addr|mail|undeliverable", "is" FLAG},
    {"status_closed", "settled, paid, sold or recalled", ENDED "|paid", ENDED "|off", "in|on" FLAG},
    {"account_status", "status", "status", NULL,
     "account|acct|debtor|consumer|code|collection|current|desc*"},
    {"account_note", "note", NOTE, NULL, OF_NOTE},
    {"account_note_2", "note", NOTE, NULL, OF_NOTE},
    {"account_note_3", "note", NOTE, NULL, OF_NOTE}};

const char *tl_intake_field_name(enum tl_intake_field field)
{
    return fields[field].name;
}

const char *tl_intake_field_words(enum tl_intake_field field)
{
    return fields[field].words;
}

enum tl_intake_field tl_intake_field_named(struct tl_bytes name)
{
    enum tl_intake_field field = 0;

    while (field < TL_INTAKE_FIELDS && !tl_bytes_eq(name, tl_bytes_str(fields[field].name)))
        field++;
    return field;
}

static bool heads(struct tl_bytes heading, enum tl_intake_field field)
{
    const char *also = fields[field].also != NULL ? fields[field].also : fields[field].needs;

    if (!tl_name_has_word(heading, fields[field].needs) || !tl_name_has_word(heading, also))
        return false;
    TL_TEXT(all, "%s|%s|%s", fields[field].needs, also, fields[field].may);
    return tl_name_only_words(heading, all);
}

enum tl_intake_field tl_intake_column_field(const struct tl_intake_columns *columns, size_t column)
{
    return column < TL_CSV_FIELDS_MAX ? columns->field[column] : TL_INTAKE_FIELDS;
}

/* Of the fields that a heading fits, the first with the fewest columns so far. */
static enum tl_intake_field field_headed(struct tl_bytes heading, const size_t *columns)
{
    enum tl_intake_field found = TL_INTAKE_FIELDS;

    for (enum tl_intake_field field = 0; field < TL_INTAKE_FIELDS; field++)
        if ((found == TL_INTAKE_FIELDS || columns[field] < columns[found]) && heads(heading, field))
            found = field;
    return found;
}

/* A hospital discharges a patient, and a court a lender's debt. */
static bool is_lenders(size_t count, const char *const *headings)
{
    bool lends = false;

    for (size_t c = 0; c < count; c++) {
        const struct tl_bytes heading = tl_bytes_str(headings[c]);

        if (tl_name_has_word(heading,
                             "patient|guarantor|admit*|admission*|service|dos|visit|facility|mrn"))
            return false;
        lends = lends ||
                tl_name_has_word(
                    heading,
                    "loan|card|apr|open|opened|originat*|off|chargeoff|dofd|delinq*|bankrupt*|bk");
    }
    return lends;
}

struct tl_intake_columns tl_intake_columns_find(size_t count, bool day_first,
                                                const char *const *headings)
{
    const bool lender = is_lenders(count, headings);
    size_t columns[TL_INTAKE_FIELDS] = {0};
    struct tl_intake_columns found;

    (void)memset(found.field, TL_INTAKE_FIELDS, sizeof found.field);
    for (size_t field = 0; field < TL_INTAKE_FIELDS; field++)
        found.of[field] = SIZE_MAX;
    for (size_t c = 0; c < count && c < TL_CSV_FIELDS_MAX; c++) {
        struct tl_bytes heading = tl_bytes_str(headings[c]);
        enum tl_intake_field field;

        if (lender && tl_name_has_word(heading, "discharge") && heads(heading, TL_INTAKE_INCURRED))
            heading = tl_bytes_str("discharged");
        field = field_headed(heading, columns);
        if (field == TL_INTAKE_FIELDS ||
            (day_first && field >= TL_INTAKE_DELINQUENT && field <= TL_INTAKE_STATEMENT))
            continue;
        /* A letter prints one name, and the creditor at the charge-off only stands in. */
        if (field == TL_INTAKE_CREDITOR && columns[field] > 0) {
            if (!tl_name_has_word(tl_bytes_str(headings[found.of[field]]), "off|chargeoff"))
                continue;
            found.field[found.of[field]] = TL_INTAKE_FIELDS;
            columns[field] = 0;
        }
        if (columns[field]++ == 0)
            found.of[field] = c;
        found.field[c] = (uint8_t)field;
    }
    return found;
}

/* ---- statuses ---- */

static const char *const status_words[] = {DECEASED, BANKRUPT, DISPUTED, ATTORNEY, CEASE};
#define STATUSES TL_COUNT(status_words)

/* What a debt that may be collected is called. */
#define PLAIN                                                                                      \
    "open|active|current|new|past|due|overdue|late|delinquent|default|defaulted|unpaid|"           \
    "outstanding|partial|partially|charge|charged|off|chargeoff|collection|collections|placed|"    \
    "bad|debt|sent|unsent|billed|days|in|to|none|ok|normal|awaiting|pending|approved|"             \
    "authorised|authorized|posted|issued|viewed"

bool tl_intake_status_is_plain(struct tl_bytes text)
{
    return tl_word_same(text, tl_bytes_str("C/O")) ||
           (tl_name_has_word(text, PLAIN "|partly") &&
            tl_name_only_words(text, PLAIN "|not|yet|partly|paid|payment|over|day"));
}

/* What a note may mention.  The vault gets `kept`, which is itself among the phrases. */
static const struct {
    const char *kept;
    const char *phrases;
} subjects[] = {
    {"deceased",
     DECEASED "|decedent|decd|probate|executor|executrix|obituary,passed away,estate of"},
    {"bankrupt", BANKRUPT ",ch|chap|chp 7|11|12|13,automatic stay,debt|was discharged"},
    {"disputed",
     DISPUTED ",not his|her|my|their account|acct|debt|bill|card|loan,not mine|hers|theirs,not|t "
              "owe|owed,denies owing|debt|the,wrong person|party|debtor,never opened"},
    {"attorney", ATTORNEY "|attorneys|attny,law firm|office*"},
    {"cease contact", CEASE "|dnc,c d,not|t|dont|stop contact*|call|calling|mail|write,no "
                            "more|further contact|calls|letters,refuses|refused to pay"},
    {"fraud", "fraud*|theft|idtheft|stolen|forged|forgery|trafficking,police report"},
    {"military", "military|scra|deployed|deployment|servicemember,active duty"},
    {"paid in full", "pif|sif|settled|forgiven,paid in full,paid off,already paid,1099 c"},
    {"recalled", "recalled,not collect|report,account|acct|debt sold"},
    {"insurance pending", "rebill*,insurance|ins|medicaid|medicare pending,pending "
                          "insurance|ins|medicaid|medicare,charity care,workers comp*"},
    {"returned mail", "undeliverable,return|returned mail,mail return|returned,bad address|addr"}};
#define SUBJECTS TL_COUNT(subjects)

/* Takes the next cell off a field's value.  False: there is none. */
static bool next_cell(struct tl_bytes *rest, struct tl_bytes *cell)
{
    while (rest->len > 0 && (rest->ptr[0] == TL_INTAKE_BETWEEN || rest->ptr[0] == ' '))
        *rest = tl_bytes(rest->ptr + 1, rest->len - 1u);
    if (rest->len == 0)
        return false;
    *cell = tl_bytes(rest->ptr, 0);
    while (cell->len < rest->len && rest->ptr[cell->len] != TL_INTAKE_BETWEEN)
        cell->len++;
    *rest = tl_bytes(rest->ptr + cell->len, rest->len - cell->len);
    return true;
}

/* Only a note that says nothing else, because "no bankruptcy until May" is a warning. */
static bool is_clean_scrub(struct tl_bytes note)
{
    const size_t len = sizeof "no bankruptcy" - 1u;

    return note.len > len && note.len < 48u &&
           tl_word_same(tl_bytes(note.ptr, len), tl_bytes_str("no bankruptcy")) &&
           tl_name_only_words(tl_bytes(note.ptr + len, note.len - len), "found|on|in|scrub|record");
}

static uint32_t mentions(struct tl_bytes text)
{
    uint32_t found = 0;
    struct tl_bytes note;

    while (next_cell(&text, &note))
        for (size_t i = 0; i < SUBJECTS; i++)
            if (tl_text_has_phrase(note, subjects[i].phrases) && !is_clean_scrub(note))
                found |= 1u << i;
    return found;
}

/* Notes grow, and a subject that is added needs its own check. */
struct tl_bytes tl_intake_kept(enum tl_intake_field field, struct tl_bytes cell,
                               struct tl_buf *room)
{
    const size_t from = room->len;
    uint32_t found;

    if (field < TL_INTAKE_NOTE)
        return cell;
    found = mentions(cell);
    for (size_t i = 0; i < SUBJECTS; i++) {
        if ((found >> i & 1u) == 0)
            continue;
        if (room->len > from)
            tl_buf_put(room, ", ", 2);
        tl_buf_put(room, subjects[i].kept, strlen(subjects[i].kept));
    }
    return tl_bytes(room->ptr + from, room->len - from);
}

static bool says_no(struct tl_bytes value)
{
    return tl_word_same(value, tl_bytes_str("0")) || tl_word_same(value, tl_bytes_str("-")) ||
           (tl_name_has_word(value, "n|no|f|false|none|na|null") &&
            tl_name_only_words(value, "n|a|no|f|false|none|na|null"));
}

static void doubt(struct tl_stated_facts *facts, struct tl_bytes value)
{
    facts->doubt = (facts->doubt + (uint32_t)tl_fnv(TL_FNV_START, value)) | 1u;
}

static void take_chapter(struct tl_stated_facts *facts, struct tl_bytes value)
{
    static const struct {
        const char *word;
        uint8_t chapter;
    } chapters[] = {{"7", 7}, {"11", 11}, {"12", 12}, {"13", 13}};

    for (size_t i = 0; i < TL_COUNT(chapters); i++)
        if (tl_name_has_word(value, chapters[i].word))
            facts->chapter = chapters[i].chapter;
}

/* "Bankruptcy dismissed" and "not disputed" have other words, and so wait for a person. */
static void take_status(struct tl_stated_facts *facts, struct tl_bytes value)
{
    if (says_no(value) || tl_intake_status_is_plain(value))
        return;
    if (!tl_name_has_word(value,
                          PLAIN "|" DECEASED "|" BANKRUPT "|" DISPUTED "|" ATTORNEY "|" CEASE) ||
        !tl_name_only_words(value, PLAIN "|" DECEASED "|" BANKRUPT "|" DISPUTED "|" ATTORNEY
                                         "|" CEASE "|ch|filed|by|and|contact|has|paid|payment")) {
        doubt(facts, value);
        return;
    }
    for (size_t i = 0; i < STATUSES; i++)
        if (tl_name_has_word(value, status_words[i]))
            facts->statuses |= (uint8_t)(1u << i);
    if (tl_name_has_word(value, BANKRUPT))
        take_chapter(facts, value);
}

static void take_flag(struct tl_stated_facts *facts, enum tl_intake_field field,
                      struct tl_bytes value, int32_t today)
{
    int32_t day;
    TL_TEXT(yes, "y|yes|t|true|x|ch|filed|%s", status_words[field - TL_INTAKE_DECEASED]);

    if (says_no(value) || (tl_stated_day(value, today, &day) && day <= 0))
        return;
    if (tl_stated_day(value, today, &day)) {
        facts->statuses |= (uint8_t)TL_INTAKE_STATUS_BIT(field);
    } else if (tl_name_only_words(value, yes) && !tl_name_has_word(value, "00*")) {
        facts->statuses |= (uint8_t)TL_INTAKE_STATUS_BIT(field);
        if (field == TL_INTAKE_BANKRUPT)
            take_chapter(facts, value);
    } else {
        doubt(facts, value);
    }
}

/* ---- values ---- */

bool tl_stated_day(struct tl_bytes text, int32_t today, int32_t *day)
{
    static const char *const formats[] = {"%Y-%m-%d%*", "%-m/%-d/%Y%*", "%-m-%-d-%Y",
                                          "%Y/%m/%d",   "%Y%m%d",       "%m%d%Y",
                                          "%-d-%b-%Y",  "%b %-d, %Y",   NULL};
    static const char *const short_formats[] = {"%-m/%-d/%y", "%-m-%-d-%y", "%-d-%b-%y", NULL};

    return tl_date_read_any(text, formats, day) ||
           (tl_date_read_any(text, short_formats, day) &&
            (*day <= today || tl_date_add_years(day, *day, -100) == TL_OK));
}

bool tl_stated_itemized_by(struct tl_bytes text, uint8_t *by)
{
    static const char *const words[] = {[TL_ITEMISED_STATEMENT] = "statement",
                                        [TL_ITEMISED_CHARGE_OFF] = "charge|charged|chargeoff",
                                        [TL_ITEMISED_PAYMENT] = "payment",
                                        [TL_ITEMISED_TRANSACTION] = "transaction|service",
                                        [TL_ITEMISED_JUDGMENT] = "judgment|judgement"};
    size_t found = 0;

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (tl_name_has_word(text, words[i]) && ++found == 1)
            *by = (uint8_t)i;
    return found == 1;
}

/* Systems write 1900-01-01 for a date that they lack. */
static int32_t past_day(struct tl_bytes value, int32_t today)
{
    int32_t day;

    return tl_stated_day(value, today, &day) && day > 0 && day <= today + 1 ? day : TL_DATE_NONE;
}

/* A year of two digits hides the fillers of 1900 and 1901 in the next century. */
bool tl_stated_birth(struct tl_bytes text, int32_t today, int32_t *day)
{
    char full[TL_DATE_TEXT];

    if (!tl_stated_day(text, today, day))
        return false;
    tl_date_text(full, *day);
    return !tl_filler_birth(tl_bytes_str(full)) &&
           (tl_birth_read(text, &(int32_t){0}) ||
            (strcmp(full, "2000-01-01") != 0 && strcmp(full, "2001-01-01") != 0));
}

/* Two columns that both say Y are two things to check. */
static void take_warning(struct tl_stated_facts *facts, enum tl_intake_field field,
                         struct tl_bytes value, int32_t today)
{
    int32_t day;

    if (says_no(value) || (tl_stated_day(value, today, &day) && day <= 0))
        return;
    doubt(facts, tl_bytes_str(fields[field].name));
    doubt(facts, value);
}

struct tl_stated_facts tl_stated_facts_none(void)
{
    return (struct tl_stated_facts){.missed_on = TL_DATE_NONE,
                                    .incurred_on = TL_DATE_NONE,
                                    .paid_on = TL_DATE_NONE,
                                    .charged_off_on = TL_DATE_NONE,
                                    .statement_on = TL_DATE_NONE,
                                    .itemized_on = TL_DATE_NONE,
                                    .itemized_by = UINT8_MAX,
                                    .adult_on = TL_DATE_NONE,
                                    .answered_missed_on = TL_DATE_NONE};
}

/* A vague kind yields to another.  Of two that disagree, a person checks; care protects more. */
static void take_kind(struct tl_stated_facts *facts, struct tl_bytes value)
{
    const enum tl_debt_kind kind = tl_debt_kind_of(value);
    const bool open = facts->kind == TL_DEBT_KIND_UNKNOWN || facts->vague;
    const bool vague = kind == TL_DEBT_KIND_OTHER ||
                       tl_name_only_words(value, "installment|loan|payment|plan|contract|other");

    /* Whether such a loan is lawful depends on its rate, its lender and its state. */
    if (tl_text_has_phrase(value, "payday,pay day,title loan*|pawn,auto|car|vehicle title"))
        doubt(facts, value);
    if (kind == TL_DEBT_KIND_UNKNOWN || (vague && !open) ||
        (kind == TL_DEBT_KIND_OTHER && facts->vague))
        return;
    if (!open && kind != facts->kind && !(is_care(kind) && is_care(facts->kind)))
        doubt(facts, value);
    if (open || (is_care(kind) && facts->kind != TL_DEBT_KIND_HOSPITAL))
        facts->kind = kind;
    facts->vague = vague;
}

/* Of two dates the earlier counts, and a person checks those that are far apart. */
static void take_day(struct tl_stated_facts *facts, int32_t *to, int32_t day)
{
    char text[TL_DATE_TEXT];

    if (day == TL_DATE_NONE)
        return;
    if (*to != TL_DATE_NONE && abs(day - *to) > SAME_DATE_DAYS) {
        tl_date_text(text, day < *to ? day : *to);
        doubt(facts, tl_bytes_str(text));
    }
    if (*to == TL_DATE_NONE || day < *to)
        *to = day;
}

static int32_t missed_before(int32_t delinquent_on)
{
    return delinquent_on != TL_DATE_NONE ? delinquent_on - TL_DELINQUENT_AFTER_DAYS : TL_DATE_NONE;
}

static void take_cell(struct tl_stated_facts *facts, enum tl_intake_field field,
                      struct tl_bytes value, int32_t today)
{
    const int32_t day = past_day(value, today);

    if (field == TL_INTAKE_KIND) {
        take_kind(facts, value);
    } else if (field == TL_INTAKE_DELINQUENT) {
        take_day(facts, &facts->missed_on, missed_before(day));
        facts->unreadable =
            facts->missed_on == TL_DATE_NONE && (facts->unreadable || !says_no(value));
    } else if (field == TL_INTAKE_INCURRED) {
        take_day(facts, &facts->incurred_on, day);
    } else if (field == TL_INTAKE_LAST_PAID) {
        take_day(facts, &facts->paid_on, day);
    } else if (field == TL_INTAKE_CHARGED_OFF) {
        take_day(facts, &facts->charged_off_on, day);
    } else if (field == TL_INTAKE_STATEMENT) {
        take_day(facts, &facts->statement_on, day);
    } else if (field == TL_INTAKE_CREDITOR) {
        facts->has_creditor = true;
    } else if (field == TL_INTAKE_STATUS) {
        take_status(facts, value);
    } else if (field <= TL_INTAKE_CEASE) {
        take_flag(facts, field, value, today);
    } else if (field < TL_INTAKE_STATUS) {
        take_warning(facts, field, value, today);
    } else if (mentions(value) != 0) {
        doubt(facts, value);
    }
}

static bool is_named(struct tl_bytes name, const char *names)
{
    for (const char *at = names; *at != '\0'; at += strcspn(at, " ") + 1u)
        if (tl_word_same(name, tl_bytes(at, strcspn(at, " "))))
            return true;
    return false;
}

/* A joint debtor's fields begin with joint_, joint2_ or joint3_. */
static struct tl_bytes without_debtor(struct tl_bytes name)
{
    const uint8_t *bar =
        name.len > 5 && memcmp(name.ptr, "joint", 5) == 0 ? memchr(name.ptr, '_', name.len) : NULL;

    return bar != NULL ? tl_bytes(bar + 1, name.len - (size_t)(bar + 1 - name.ptr)) : name;
}

static void take_birth(struct tl_stated_facts *facts, struct tl_bytes value, bool first,
                       int32_t today)
{
    int32_t day;

    if (!tl_stated_birth(value, today, &day) || tl_date_add_years(&day, day, ADULT_YEARS) != TL_OK)
        return;
    facts->identified = facts->identified || first;
    facts->adult_on = day > facts->adult_on ? day : facts->adult_on;
}

/* Clerks write a death into the name, and an attorney into the address. */
static bool is_of_another(struct tl_bytes name, struct tl_bytes value)
{
    if (is_named(name, "name full_name first_name surname last_name "))
        return tl_name_has_word(value, "estate|deceased|decd|decedent|bankrupt*");
    return is_named(name, "street street2 address address1 address2 ") &&
           tl_text_has_phrase(value, "c o,care of,attn") &&
           tl_name_has_word(value, "attorney*|atty|esq|law|estate|executor|executrix|trustee");
}

/* What a person said, where the other fields come from files. */
static void take_answer(struct tl_stated_facts *facts, struct tl_bytes name, struct tl_bytes value,
                        int32_t today)
{
    uint8_t checked[4];

    if (is_named(name, TL_FIELD_ANSWERED "debt_kind "))
        facts->answered_kind = tl_debt_kind_of(value);
    else if (is_named(name, TL_FIELD_ANSWERED "first_delinquency "))
        facts->answered_missed_on = missed_before(past_day(value, today));
    else if (is_named(name, TL_FIELD_DUE_IS_FIRST " "))
        facts->due_is_first = tl_name_only_words(value, "y|yes|true") && !says_no(value)
                                  ? TL_STATED_YES
                                  : TL_STATED_NO;
    else if (is_named(name, TL_FIELD_AGE_CHECKED " "))
        facts->age_checked = tl_word_same(value, tl_bytes_str("yes"));
    else if (is_named(name, TL_FIELD_STATUS_CHECKED " ") && value.len == 2u * sizeof checked) {
        char hex[2u * sizeof checked + 1u] = "";

        (void)memcpy(hex, value.ptr, value.len);
        facts->doubt_checked = tl_unhex(checked, sizeof checked, hex) ? tl_get_u32be(checked) : 0;
    }
}

void tl_stated_facts_take(struct tl_stated_facts *facts, struct tl_bytes name,
                          struct tl_bytes value, int32_t today)
{
    const enum tl_intake_field field = tl_intake_field_named(name);
    const struct tl_bytes plain = without_debtor(name);
    struct tl_bytes cell;

    if (value.len == 0)
        return;
    if (is_named(name, "original_creditor creditor_name " TL_FIELD_CLIENT_KIND " ") &&
        facts->provider != TL_DEBT_KIND_HOSPITAL && is_care(tl_provider_kind_of(value)))
        facts->provider = tl_provider_kind_of(value);
    if (field < TL_INTAKE_FIELDS)
        while (next_cell(&value, &cell))
            take_cell(facts, field, cell, today);
    else if (is_named(plain, "born date_of_birth birth_date birthdate dob "))
        take_birth(facts, value, plain.len == name.len, today);
    else if (is_named(name, "ssn social_security_number "))
        facts->identified = facts->identified || !tl_filler_tax_number(value);
    else if (is_of_another(name, value))
        doubt(facts, value);
    else if (is_named(name, "itemization_date "))
        facts->itemized_on = past_day(value, today);
    else if (is_named(name, "itemization_type ") &&
             !tl_stated_itemized_by(value, &facts->itemized_by))
        facts->itemized_by = UINT8_MAX;
    else
        take_answer(facts, name, value, today);
}

/* ---- the entries ---- */

bool tl_intake_applies(uint8_t debt_class, struct tl_bytes jurisdiction)
{
    return debt_class == TL_DEBT_CONSUMER && jurisdiction.len >= 2 &&
           memcmp(jurisdiction.ptr, "US", 2) == 0;
}

/* TAKEN_OVER cannot date a payment without its amount.  With the delinquency alone, the contract
 * would take a debt for time-barred that a later payment has kept alive, so the vault keeps both.
 */
static bool has_earlier_past(const struct tl_body_agreement *debt,
                             const struct tl_stated_facts *row, int32_t take_over_on)
{
    return row->missed_on != TL_DATE_NONE && row->missed_on <= take_over_on &&
           row->missed_on + TL_DELINQUENT_AFTER_DAYS < debt->due_on &&
           row->paid_on <= row->missed_on;
}

static int32_t earlier(int32_t day, int32_t other)
{
    return other != TL_DATE_NONE && other < day ? other : day;
}

struct tl_opening tl_intake_open(struct tl_body_agreement *debt, const struct tl_stated_facts *row,
                                 enum tl_debt_kind usual, int32_t take_over_on)
{
    const enum tl_debt_kind kind = tl_stated_kind(row, usual);
    const int32_t opened_on = debt->opened_on;
    struct tl_opening opening = {.commenced_on = TL_DATE_NONE};

    if (!tl_intake_applies(debt->debt_class, debt->jurisdiction) || debt->principal_minor == 0)
        return opening;
    if (debt->product.len == 0 && kind != TL_DEBT_KIND_UNKNOWN) {
        debt->product = tl_bytes_str(tl_debt_kind_product(kind));
        opening.amended = true;
    }
    if (has_earlier_past(debt, row, take_over_on))
        opening.commenced_on = row->missed_on;
    /* An invoice's own date stays where it can, because the balance of that day is known. */
    if (opening.commenced_on != TL_DATE_NONE || opened_on >= debt->due_on)
        debt->opened_on = earlier(earlier(opened_on, row->incurred_on), opening.commenced_on);
    opening.moved = debt->opened_on != opened_on;
    opening.amended = opening.amended || opening.moved || opening.commenced_on != TL_DATE_NONE;
    return opening;
}
