/* Adds to a row what the law requires a letter, call or email to say. */
#include "disclosures.h"
#include "outgoing.h"
#include "state_words.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "client/names.h"
#include "records/labels.h"
#include "workspace/creditor.h"

/* 12 CFR 1006.18(e)(1) and (2). */
#define FIRST_STATEMENT                                                                            \
    "{collector} is a debt collector. We are trying to collect a debt that you owe to {creditor}." \
    " We will use any information you give us to help collect the debt."
#define LATER_STATEMENT "This communication is from {collector}, a debt collector."
/* 12 CFR 1006.34(c)(3)(i) to (iv). */
#define RIGHTS                                                                                     \
    "If you write to us by {date} to dispute all or part of this debt, we must stop collecting"    \
    " what you dispute until we send you verification of the debt or a copy of a judgment. If you" \
    " write to us by {date} to ask for the name and address of the original creditor, we must"     \
    " stop collecting until we send you that name and address, if different from the current"      \
    " creditor. Unless you contact us by {date} to dispute all or part of this debt, we will"      \
    " assume that it is valid. Learn more about consumer protections in debt collection at"        \
    " www.cfpb.gov/debt-collection."
/* 12 CFR 1006.34(c)(4) prescribes these words and their order. */
#define PROMPTS                                                                                    \
    "How do you want to respond? | Check all that apply: | I want to dispute the debt because I"   \
    " think: | This is not my debt. | The amount is wrong. | Other (please describe on reverse or" \
    " attach additional information). | I want you to send me the name and address of the"         \
    " original creditor."

struct blanks {
    const char *name[3];
    const char *value[3];
};

static void append(char **text, size_t *len, size_t *cap, struct tl_bytes more)
{
    *text = tl_mem_grow(*text, cap, *len + more.len + 1u, 1);
    (void)memcpy(*text + *len, more.ptr, more.len);
    *len += more.len;
    (*text)[*len] = '\0';
}

static struct tl_json *filled(const char *form, const struct blanks *blanks)
{
    struct tl_json *value;
    char *text = NULL;
    size_t len = 0;
    size_t cap = 0;

    while (*form != '\0') {
        size_t i = 0;

        while (i < 3 && strncmp(form, blanks->name[i], strlen(blanks->name[i])) != 0)
            i++;
        append(&text, &len, &cap, i < 3 ? tl_bytes_str(blanks->value[i]) : tl_bytes(form, 1));
        form += i < 3 ? strlen(blanks->name[i]) : 1u;
    }
    value = tl_json_str(text != NULL ? text : "");
    tl_mem_free(text);
    return value;
}

static void set_filled(struct tl_json *row, const char *key, const char *form,
                       const struct blanks *blanks)
{
    tl_json_set(row, key, filled(form, blanks));
}

struct tl_json *tl_disclosure_filled(const char *form, const char *collector, const char *creditor)
{
    return filled(
        form, &(struct blanks){{"{collector}", "{creditor}", "{date}"}, {collector, creditor, ""}});
}

static void long_date(char out[32], int32_t day)
{
    static const char *const months[] = {"January",   "February", "March",    "April",
                                         "May",       "June",     "July",     "August",
                                         "September", "October",  "November", "December"};
    const struct tl_civil date = tl_date_to_civil(day);

    TL_FORMAT_INTO(out, 32, "%s %d, %d", months[date.month - 1], (int)date.day, (int)date.year);
}

struct tl_json *tl_outgoing_creditor(const struct tl_outgoing *o, const struct tl_due *due)
{
    return tl_creditor_name(o->ws, &due->case_id, due->owner, tl_json_get(o->wording, "name"));
}

/* A recorded call names no creditor, and the sender has a name for its own debts. */
bool tl_outgoing_lacks_creditor(const struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_json *name;

    if (!o->automatic || o->request.way == TL_WAY_VOICE || due->owner == due->holder)
        return false;
    name = tl_outgoing_creditor(o, due);
    tl_json_free(name);
    return name == NULL;
}

/* A text of the object, or else the member's id. */
static const char *name_or_id(char room[TL_MEMBER_ID_MAX + 1], const struct tl_outgoing *o,
                              const struct tl_json *name, uint32_t member)
{
    struct tl_party_name found;

    if (tl_json_chars(name) != NULL)
        return tl_json_chars(name);
    (void)tl_party_name(tl_names(o->client), member, &found);
    memcpy(room, found.id, sizeof found.id);
    return room;
}

static void set_letter(struct tl_outgoing *o, struct tl_json *row, const struct tl_due *due,
                       const struct tl_work_person *person, const struct blanks *blanks)
{
    const char *address = tl_json_get_chars(o->wording, "address");

    TL_SET(row, TL_STR("street2", person->street2), TL_STR("joint_debtors", person->joint),
           TL_STR("collector", blanks->value[0]),
           TL_STR("collector_address", address != NULL ? address : ""));
    if (due->kind == TL_DUE_SETTLEMENT_OFFER)
        tl_json_set_str(row, "offer", TL_MONEY(due->offer_minor, due->currency, TL_MONEY_PLAIN));
    if (!due->validation || due->validation_until_on == TL_DATE_NONE)
        return;
    o->unsigned_notices += address == NULL;
    tl_json_set_str(row, "original_creditor",
                    person->original_creditor[0] != '\0' || due->bought ? person->original_creditor
                                                                        : blanks->value[1]);
    tl_json_set_str(row, "dispute_by", TL_DATE(due->validation_until_on));
    set_filled(row, "rights", RIGHTS, blanks);
    tl_json_set_str(row, "prompts", PROMPTS);
}

/* An import without a creditor's name stores the member's id, which debtors do not know. */
static void set_disclosure(const struct tl_outgoing *o, struct tl_json *row,
                           const struct tl_due *due, const char *disclosure, struct blanks blanks)
{
    char id[TL_MEMBER_ID_MAX + 1];

    if (!due->agency && strcmp(blanks.value[1], name_or_id(id, o, NULL, due->owner)) == 0)
        blanks.value[1] = blanks.value[0];
    set_filled(row, "time_barred_disclosure", disclosure, &blanks);
}

void tl_outgoing_statements(struct tl_outgoing *o, struct tl_json *row,
                            const struct tl_outgoing_place *first, const char *disclosure)
{
    const struct tl_due *due = tl_outgoing_due(o, first->step);
    char ids[2][TL_MEMBER_ID_MAX + 1];
    char date[32] = "";
    const struct blanks blanks = {
        {"{collector}", "{creditor}", "{date}"},
        {name_or_id(ids[0], o, tl_json_get(o->wording, "name"), due->holder),
         name_or_id(ids[1], o, tl_json_get(row, "creditor"), due->owner), date}};

    if (due->validation && due->validation_until_on != TL_DATE_NONE)
        long_date(date, due->validation_until_on);
    if (due->collector && due->consumer)
        set_filled(row, "collector_statement", due->validation ? FIRST_STATEMENT : LATER_STATEMENT,
                   &blanks);
    if (disclosure != NULL)
        set_disclosure(o, row, due, disclosure, blanks);
    if (o->request.way == TL_WAY_LETTERS)
        set_letter(o, row, due, &tl_outgoing_to(o, first->step)->person, &blanks);
    if (due->collector && tl_json_get(row, "creditor") == NULL)
        tl_json_set_str(row, "creditor", blanks.value[1]);
    tl_outgoing_state_column(o, row, first);
}

bool tl_outgoing_lacks_words(const struct tl_outgoing *o, const struct tl_due *due)
{
    return due->barred && due->consumer && tl_disclosure_of(o->wording, due) == NULL;
}

static bool same_creditor(struct tl_outgoing *o, const struct tl_due *a, const struct tl_due *b)
{
    struct tl_hash name[2] = {{{0}}, {{0}}};

    TL_LABEL_OF (label, o->records, &a->case_id)
        tl_hash_plain(&name[0], label->creditor);
    TL_LABEL_OF (label, o->records, &b->case_id)
        tl_hash_plain(&name[1], label->creditor);
    return a->owner == b->owner && tl_hash_eq(&name[0], &name[1]);
}

static const char *disclosure_for(const struct tl_outgoing *o, const struct tl_due *due)
{
    return due->barred && due->consumer ? tl_disclosure_of(o->wording, due) : NULL;
}

bool tl_outgoing_words_fit(struct tl_outgoing *o, const struct tl_due *first,
                           const char *disclosure, const struct tl_due *due)
{
    const char *own = disclosure_for(o, due);

    return own == NULL || ((disclosure == NULL || strcmp(own, disclosure) == 0) &&
                           (strstr(own, "{creditor}") == NULL || same_creditor(o, first, due)));
}

bool tl_outgoing_defer_other_words(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const char *disclosure = NULL;
    bool any = false;

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        if (!tl_outgoing_words_fit(o, tl_outgoing_due(o, row->place[0].step), disclosure, due)) {
            tl_outgoing_defer(o, row->place[i].step,
                              "it needs another time-barred disclosure, and goes out separately",
                              0);
            any = true;
        } else if (disclosure == NULL) {
            disclosure = disclosure_for(o, due);
        }
    }
    return any;
}

void tl_outgoing_tell_statements(const struct tl_outgoing *o)
{
    if (o->unsigned_notices > 0)
        tl_warn(o->listener, "letterhead",
                "%zu validation notices lack your mailing address for disputes, which 12 CFR"
                " 1006.34(c)(2)(i) requires",
                o->unsigned_notices);
    if (o->nameless > 0)
        tl_warn(o->listener, "creditor",
                "%zu items have a member's id in place of the creditor's name, which the debtor "
                "will not know; give that member a name before you send them",
                o->nameless);
    if (o->wordless > 0)
        tl_warn(o->listener, "disclosure",
                "%zu items are about time-barred debts, and wait for their state's disclosure",
                o->wordless);
}
