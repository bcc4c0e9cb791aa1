/* Checks the fields that an answer to a bureau corrects, and applies them to every later file. */
#include "metro2_disputes.h"
#include "metro2_words.h"
#include "private.h"

#include "base/mem.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include "tl/check.h"

#include <strings.h>

#define NO_FIELD TL_METRO2_FIELD_COUNT
#define HISTORY  TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE

const struct tl_correctable_field tl_correctable_fields[] = {
    {"AccountStatus", "Account status"},
    {"AmountPastDue", "Amount past due"},
    {"PaymentHistoryProfile", "Payment history, such as 202603=0"},
    {"PaymentRating", "Payment rating"},
    {"DateOpened", "Date opened"},
    {"DateFirstDelinquency", "Date of first delinquency"},
    {"DateLastPayment", "Date of last payment"},
    {"DateClosed", "Date closed"},
    {"HighestCredit", "Highest credit or original amount"},
    {"CreditLimit", "Credit limit"},
    {"OriginalChargeOffAmount", "Amount charged off"},
    {"AccountType", "Account type"},
    {"SpecialComment", "Special comment"},
    {"ECOACode", "Liability (ECOA code)"},
    {"Surname", "Last name"},
    {"FirstName", "First name"},
    {"MiddleName", "Middle name"},
    {"DateBirth", "Date of birth"},
    {"SocialSecurityNumber", "Social Security number"},
    {"FirstLineAddress", "Street"},
    {"City", "City"},
    {"State", "State"},
    {"ZipCode", "ZIP code"},
    {"K1.OriginalCreditorName", "Original creditor"},
    {NULL, NULL}};

/* ---- one field ---- */

/* A field of the base has its own name.  Any other begins with its segment: J1.Surname. */
static enum tl_metro2_field field_named(const char *key)
{
    for (uint32_t f = tl_metro2_first(TL_METRO2_BASE); f < tl_metro2_end(TL_METRO2_N1); f++) {
        const struct tl_metro2_place *place = tl_metro2_place((enum tl_metro2_field)f);
        const bool base = place->kind == TL_METRO2_BASE;
        TL_TEXT(name, "%s%s%s", base ? "" : tl_name_of(&tl_metro2_kind_names, place->kind),
                base ? "" : ".", place->name);

        if (strcasecmp(name, key) == 0)
            return (enum tl_metro2_field)f;
    }
    return NO_FIELD;
}

/* Returns why an answer cannot correct the field, or NULL. */
static const char *field_fault(enum tl_metro2_field field)
{
    if (field == NO_FIELD)
        return "is not a field of a Metro 2 record; see docs/reference/metro2.md";
    if (field == TL_METRO2_BASE_CURRENT_BALANCE)
        return "comes from the ledger; give the reduction of the balance, or record the payment or "
               "charge first";
    if (field == TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER)
        return "identifies the tradeline; change it with an L1 row in the side file";
    if (field < TL_METRO2_BASE_PORTFOLIO_TYPE || field == TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION ||
        field == tl_metro2_first(tl_metro2_place(field)->kind) ||
        strstr(tl_metro2_place(field)->name, "Reserved") != NULL)
        return "says nothing about the account, and cannot be corrected";
    return NULL;
}

/* Returns the record's first segment that has the field, or NULL. */
static uint8_t *segment_of(struct tl_metro2_record *record, enum tl_metro2_field field)
{
    const enum tl_metro2_kind kind = tl_metro2_place(field)->kind;

    for (uint32_t i = 0; i < record->count; i++)
        if (record->behind[i].kind == kind)
            return (uint8_t *)record->behind[i].ptr;
    return kind == TL_METRO2_BASE ? record->first : NULL;
}

/* Returns why the value does not fit, or NULL.  An empty value clears the field. */
static const char *field_set(uint8_t *segment, enum tl_metro2_field field, const char *value)
{
    const struct tl_metro2_place *place = tl_metro2_place(field);

    if (value[0] == '\0' && place->required)
        return "cannot be empty";
    if (field == HISTORY)
        return tl_metro2_months_correct(segment, tl_bytes_str(value), TL_DATE_MAX);
    if (value[0] != '\0')
        return tl_metro2_misfit(segment, field, tl_bytes_str(value));
    memset(segment + place->start - 1, place->type == TL_METRO2_TEXT ? ' ' : '0', place->length);
    return NULL;
}

/* ---- what an answer may say ---- */

/* What the file check finds in a record, as one bit for each rule in each field. */
struct findings {
    uint64_t rules[NO_FIELD + 1];
};
static_assert(TL_METRO2_RULE_COUNT <= 64, "a rule is a bit");

static void note_finding(void *context, const struct tl_metro2_finding *finding)
{
    ((struct findings *)context)->rules[finding->field] |= UINT64_C(1) << finding->rule;
}

static struct findings findings_of(const struct tl_metro2_record *record)
{
    struct findings found = {};
    struct tl_metro2_check check;

    tl_metro2_check_init(&check, note_finding, &found);
    tl_metro2_check_record(&check, record);
    return found;
}

/* A bureau would reject the corrected record, and keep the wrong one. */
static enum tl_status refuse_new_findings(const struct findings *before,
                                          const struct findings *after, uint64_t rules,
                                          struct tl_why *why)
{
    for (uint32_t f = 0; f <= NO_FIELD; f++)
        for (uint32_t rule = 0; rule < TL_METRO2_RULE_COUNT; rule++)
            if (((after->rules[f] & ~before->rules[f] & rules) >> rule & 1u) != 0)
                return tl_why_field(
                    why, TL_ERR_USAGE, "corrections",
                    "with these corrections a bureau would reject %s, because %s (%s)",
                    f < NO_FIELD ? tl_metro2_place((enum tl_metro2_field)f)->name : "the record",
                    tl_metro2_rule_text((enum tl_metro2_rule)rule),
                    tl_metro2_rule_id((enum tl_metro2_rule)rule));
    return TL_OK;
}

/* Returns why the correction cannot be made, or NULL.  `known`: the record is the last report. */
static const char *try_one(struct tl_metro2_record *record, bool known, const char *key,
                           const char *value, struct tl_json *all)
{
    const enum tl_metro2_field field = field_named(key);
    uint8_t spare[TL_METRO2_MAIN_BYTES] = {};
    struct tl_json *one;
    uint8_t *segment;

    if (field_fault(field) != NULL)
        return field_fault(field);
    segment = segment_of(record, field);
    if (segment == NULL && known)
        return "is in a segment that the tradeline does not have";
    /* Such a status would delete the item without a bar or a hold, and only until money moves. */
    if (field == TL_METRO2_BASE_ACCOUNT_STATUS && strpbrk(value, "Dd") != NULL)
        return "cannot delete the tradeline; give the outcome delete or delete_fraud instead";
    one = TL_OBJECT(TL_STR("field", key), TL_STR("value", value));
    if (known && field >= TL_METRO2_BASE_SURNAME)
        tl_json_set(one, "was", tl_json_text(tl_metro2_trimmed(segment, field)));
    tl_json_add(all, one);
    return field_set(segment != NULL ? segment : spare, field, value);
}

enum tl_status tl_corrections_make(const struct tl_json *typed, struct tl_metro2_record *last,
                                   struct tl_json **out, struct tl_why *why)
{
    const uint64_t of_one_field = UINT64_C(1) << TL_METRO2_RULE_CODE | UINT64_C(1)
                                                                           << TL_METRO2_RULE_STATUS;
    struct tl_json *all = tl_json_array();
    struct tl_metro2_record blank;
    struct tl_metro2_record *record = last != NULL ? last : &blank;
    struct findings before;
    struct findings after;
    enum tl_status status = TL_OK;

    tl_metro2_begin(&blank, TL_METRO2_BASE);
    if (!tl_metro2_set_text(blank.first, TL_METRO2_BASE_ACCOUNT_STATUS, tl_bytes_str("11")))
        TL_UNREACHABLE();
    before = findings_of(record);
    TL_EACH_MEMBER (member, typed) {
        const char *value = tl_json_chars(member.value);
        const char *fault =
            value != NULL ? try_one(record, last != NULL, member.key, value, all) : "must be text";

        if (fault != NULL && status == TL_OK)
            status = tl_why_field(why, TL_ERR_USAGE, "corrections", "%s %s",
                                  TL_BRIEF(40, member.key), fault);
    }
    after = findings_of(record);
    if (status == TL_OK)
        status =
            refuse_new_findings(&before, &after, last != NULL ? UINT64_MAX : of_one_field, why);
    tl_wipe(&blank, sizeof blank);
    if (status == TL_OK)
        *out = all;
    else
        tl_json_free(all);
    return status;
}

/* ---- reading them back ---- */

TL_ORDER(by_case, struct tl_metro2_line, TL_ASC(case_id));

static enum tl_status read_answer(struct tl_metro2_export *export, struct tl_casebook *book,
                                  const struct tl_db_row *row, struct tl_why *why)
{
    const char *hex = tl_cell_chars(tl_row_cell(row, "case_id"));
    struct tl_json *body = tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    char purpose[TL_ACCESS_PURPOSE_MAX];
    struct tl_metro2_line like = {};
    struct tl_metro2_line *line = NULL;
    struct tl_json *fields = NULL;
    enum tl_status status = TL_OK;

    if (tl_json_get_int(body, "bytes") != 0 && tl_unhex(like.case_id.b, TL_ID_BYTES, hex))
        line = TL_FIND(export->line, export->lines, by_case, &like);
    tl_metro2_purpose(purpose, export->point.closed_on);
    if (line != NULL && line->left_out == NULL)
        status = tl_dispute_paper(book->client, &line->case_id,
                                  tl_json_get_str(body, "corrections"), purpose, &fields, why);
    tl_json_free(body);
    if (fields != NULL) {
        if (tl_json_get(export->corrections, hex) == NULL)
            tl_json_set(export->corrections, hex, tl_json_array());
        tl_json_add((struct tl_json *)tl_json_get(export->corrections, hex),
                    TL_OBJECT(TL_INT("leaf", tl_row_int(row, "leaf")),
                              TL_BYTES("date", tl_row_bytes(row, "date")),
                              TL_TREE("fields", fields)));
    }
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED && status != TL_ERR_ENCODING)
        return status;
    if (line->deleted == NULL)
        tl_metro2_leave_out(line, "the vault does not give its corrections after a dispute: %s",
                            why->text);
    *why = (struct tl_why){0};
    return TL_OK;
}

/* They are found in the reporting database, because a node may have pruned the answer's record.  A
 * replay has every record, and opens the database only if it saw an answer. */
enum tl_status tl_corrections_read(struct tl_metro2_export *export, struct tl_why *why)
{
    struct tl_casebook *book = &export->ws->book;
    bool needed = book->db != NULL;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < export->leaves && !needed; i++)
        needed = export->leaf[i].type == TL_ENTRY_ACDV_ANSWER;
    if (!needed)
        return TL_OK;
    if (book->db == NULL && (status = tl_workspace_book(export->ws, &book, why)) != TL_OK)
        return status;
    export->corrections = tl_json_object();
    TL_EACH_ROW (
        row, book->db,
        "SELECT l.leaf, l.case_id, l.date, l.body FROM bureau_dispute d JOIN leaf l ON"
        " l.leaf = d.answer_leaf WHERE d.furnisher = ? AND d.outcome = 'modified' AND"
        " l.type = 'ACDV_ANSWER' AND l.leaf < ? ORDER BY l.leaf",
        TL_VALUES(tl_cell_bytes(export->profile->reporter), (int64_t) export->point.log_size))
        if ((status = read_answer(export, book, row, why)) != TL_OK)
            break;
    return status != TL_OK ? status : tl_casebook_status(book, why);
}

/* ---- applying them ---- */

/* Returns whether a payment, a charge or a charge-off was recorded after that record. */
static bool moved_since(const struct tl_metro2_export *export, const struct tl_id *id,
                        uint64_t from)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(export, id, &count);

    while (count-- > 0 && leaf[count].index > from)
        if (leaf[count].received_minor != 0 || (leaf[count].moves_money && !leaf[count].decided) ||
            leaf[count].type == TL_DECISION_CHARGED_OFF || leaf[count].type == TL_ENTRY_LISTED)
            return true;
    return false;
}

static bool describes_today(enum tl_metro2_field field)
{
    return field == TL_METRO2_BASE_ACCOUNT_STATUS || field == TL_METRO2_BASE_PAYMENT_RATING ||
           field == TL_METRO2_BASE_SPECIAL_COMMENT || field == TL_METRO2_BASE_AMOUNT_PAST_DUE ||
           field == TL_METRO2_BASE_ORIGINAL_CHARGE_OFF_AMOUNT ||
           field == TL_METRO2_BASE_DATE_CLOSED || field == TL_METRO2_BASE_DATE_LAST_PAYMENT;
}

struct correcting {
    const struct tl_metro2_line *line;
    struct tl_metro2_record *record;
    struct tl_json *sources; /* by field, its value before any correction */
    bool moved;              /* money has moved since the answer */
    bool this_file;          /* the answer is of the period that the file reports */
};

/* A correction must not hide what became true later.  How the account stands is the ledger's word
 * again once money moves, and a person's data is the vault's once it is changed there. */
static bool still_stands(const struct correcting *c, const uint8_t *segment,
                         enum tl_metro2_field field, const char *key, const struct tl_json *one)
{
    const struct tl_bytes now = tl_metro2_trimmed(segment, field);
    const char *was = tl_json_get_chars(one, "was");

    if (field >= TL_METRO2_BASE_SURNAME)
        return was == NULL || tl_bytes_eq(now, tl_bytes_str(was)) ||
               tl_json_has_str(c->sources, key, was);
    if (c->line->deleted != NULL)
        return false;
    if (field == TL_METRO2_BASE_ACTUAL_PAYMENT_AMOUNT)
        return c->this_file && !c->moved;
    if (field == TL_METRO2_BASE_COMPLIANCE_CONDITION_CODE) /* an open dispute must show */
        return now.len != 2 || strchr("BDFJ", now.ptr[1]) == NULL;
    if (field == TL_METRO2_BASE_DATE_FIRST_DELINQUENCY && tl_json_get_str(one, "value")[0] == '\0')
        return !c->moved;
    return !c->moved || !describes_today(field);
}

static void apply_answer(const struct correcting *c, const struct tl_json *fields)
{
    TL_EACH_ITEM (one, fields) {
        const enum tl_metro2_field field = field_named(tl_json_get_str(one, "field"));
        uint8_t *segment = field_fault(field) == NULL ? segment_of(c->record, field) : NULL;
        TL_TEXT(key, "%u", (unsigned)field);

        if (segment == NULL)
            continue;
        if (tl_json_get(c->sources, key) == NULL)
            tl_json_set(c->sources, key, tl_json_text(tl_metro2_trimmed(segment, field)));
        /* It was checked with the answer.  Only a month that has left the history fails now. */
        if (still_stands(c, segment, field, key, one))
            (void)field_set(segment, field, tl_json_get_str(one, "value"));
    }
}

void tl_corrections_apply(const struct tl_metro2_export *export, struct tl_metro2_line *line,
                          struct tl_metro2_record *record)
{
    const struct tl_json *answers = tl_json_get(export->corrections, TL_ID_TEXT(&line->case_id));
    uint8_t *base = record->first;
    struct tl_json *sources;

    if (answers == NULL)
        return;
    sources = tl_json_object();
    TL_EACH_ITEM (answer, answers) {
        const uint64_t leaf = (uint64_t)tl_json_get_int(answer, "leaf");

        apply_answer(&(struct correcting){line, record, sources,
                                          moved_since(export, &line->case_id, leaf),
                                          tl_json_get_day(answer, "date") >= line->since_on},
                     tl_json_get(answer, "fields"));
    }
    tl_json_free(sources);
    if (line->deleted == NULL &&
        !tl_metro2_needs_dofd(tl_metro2_text(base, TL_METRO2_BASE_ACCOUNT_STATUS).ptr,
                              tl_metro2_text(base, TL_METRO2_BASE_PAYMENT_RATING).ptr[0]))
        (void)field_set(base, TL_METRO2_BASE_DATE_FIRST_DELINQUENCY, "");
    memcpy(line->base + 4, base + 4, TL_METRO2_MAIN_BYTES - 4u); /* the ledger gets its status */
}
