/* Adds to a row what the law requires a letter, call or email to say. */
#include "disclosures.h"
#include "outgoing.h"
#include "state_words.h"

#include "base/money_text.h"
#include "base/tell.h"
#include "client/names.h"
#include "records/labels.h"
#include "wording/phrases.h"
#include "workspace/creditor.h"

/* Exports are in English. */
static const struct tl_phrases *const phrases = &tl_phrases[TL_ENGLISH];

struct tl_json *tl_disclosure_filled(const char *form, const char *collector, const char *creditor)
{
    const char *const blanks[][2] = {{"{collector}", collector}, {"{creditor}", creditor}};
    TL_EMPTY_TEXT(text);

    while (*form != '\0') {
        size_t len = 1u + strcspn(form + 1, "{");
        const char *value = NULL;

        for (size_t i = 0; i < TL_COUNT(blanks); i++)
            if (strncmp(form, blanks[i][0], strlen(blanks[i][0])) == 0) {
                len = strlen(blanks[i][0]);
                value = blanks[i][1];
            }
        tl_text_add(&text, "%.*s", (int)(value != NULL ? strlen(value) : len),
                    value != NULL ? value : form);
        form += len;
    }
    return tl_json_str(text);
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

/* The rights and prompts of a validation notice, in the words of our own letters. */
static void set_validation(struct tl_json *row, int32_t until_on)
{
    char date[TL_DATE_WORDS] = "";
    TL_EMPTY_TEXT(rights);
    TL_TEXT(prompts, "%s | %s", phrases->respond, phrases->check);

    (void)tl_date_words(date, TL_DATE(until_on), TL_ENGLISH, false);
    for (size_t i = 0; i < TL_RIGHTS; i++) {
        struct tl_json *right = tl_phrase(phrases->rights[i], date, "");

        tl_text_add(&rights, "%s%s", i > 0 ? " " : "", tl_json_chars(right));
        tl_json_free(right);
    }
    for (size_t i = 0; i < TL_PROMPTS; i++)
        tl_text_add(&prompts, " | %s", phrases->prompts[i]);
    TL_SET(row, TL_DAY("dispute_by", until_on), TL_STR("rights", rights),
           TL_STR("prompts", prompts));
}

static void set_letter(struct tl_outgoing *o, struct tl_json *row, const struct tl_due *due,
                       const struct tl_work_person *person, const char *collector,
                       const char *creditor)
{
    const char *address = tl_json_get_chars(o->wording, "address");

    TL_SET(row, TL_STR("street2", person->street2), TL_STR("joint_debtors", person->joint),
           TL_STR("collector", collector),
           TL_STR("collector_address", address != NULL ? address : ""));
    if (due->kind == TL_DUE_SETTLEMENT_OFFER)
        tl_json_set_str(row, "offer", TL_MONEY(due->offer_minor, due->currency, TL_MONEY_PLAIN));
    if (!due->validation || due->validation_until_on == TL_DATE_NONE)
        return;
    o->unsigned_notices += address == NULL;
    tl_json_set_str(row, "original_creditor",
                    person->original_creditor[0] != '\0' || due->bought ? person->original_creditor
                                                                        : creditor);
    set_validation(row, due->validation_until_on);
}

void tl_outgoing_statements(struct tl_outgoing *o, struct tl_json *row,
                            const struct tl_outgoing_place *first, const char *disclosure)
{
    const struct tl_due *due = tl_outgoing_due(o, first->step);
    char ids[3][TL_MEMBER_ID_MAX + 1];
    const char *collector = name_or_id(ids[0], o, tl_json_get(o->wording, "name"), due->holder);
    const char *creditor = name_or_id(ids[1], o, tl_json_get(row, "creditor"), due->owner);
    /* An import without a creditor's name stores the member's id, which debtors do not know. */
    const bool own_id =
        !due->agency && strcmp(creditor, name_or_id(ids[2], o, NULL, due->owner)) == 0;

    /* Any row may be the first that the consumer gets, so each has the whole statement.  Only a
     * validation notice is sure to be about one creditor. */
    if (due->collector && due->consumer)
        tl_json_set(row, "collector_statement",
                    tl_phrase(due->validation ? phrases->collector : phrases->collector_short,
                              collector, creditor));
    if (disclosure != NULL)
        tl_json_set(row, "time_barred_disclosure",
                    tl_disclosure_filled(disclosure, collector, own_id ? collector : creditor));
    if (o->request.way == TL_WAY_LETTERS)
        set_letter(o, row, due, &tl_outgoing_to(o, first->step)->person, collector, creditor);
    if (due->collector && tl_json_get(row, "creditor") == NULL)
        tl_json_set_str(row, "creditor", creditor);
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
