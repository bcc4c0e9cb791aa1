/* Keeps a consumer with several debts from being contacted too often.  The contract counts contacts
 * for each debt, but a state such as Washington limits them for the debtor. */
#include "outgoing.h"

#include "supposed.h"

#include "base/mem.h"
#include "records/labels.h"

#define LETTER_DAYS 7
#define KEY_TEXT    (TL_VAULT_VALUE_MAX + 24u)

/* What this member did to reach one person in the last days. */
struct tl_contact_tally {
    /* By days ago.  One contact is recorded on each debt that it named, so this is the most that
     * any one debt has. */
    uint8_t count[TL_CAP_DAYS_MAX][TL_CAP_SORTS];
    struct tl_json *references;       /* two notices of one day are two letters */
    int64_t letters[TL_CAP_DAYS_MAX]; /* how many of them, by days ago */
    int64_t
        others[TL_CAP_DAYS_MAX]; /* likewise emails and texts, which also go to each client apart */
    int64_t rows;                /* of this export */
};

/* The keys that tie the debt to others; without any, its customer number.  False: no more. */
static bool key_of(char out[KEY_TEXT], const struct tl_due *due, uint32_t at)
{
    if (at < due->ties.count)
        tl_hex(out, tl_bytes(due->ties.key[at].b, TL_HASH_BYTES));
    else if (at == 0)
        TL_FORMAT_INTO(out, KEY_TEXT, "%u.%u.%s", (unsigned)due->owner, (unsigned)due->debtor,
                       due->customer != NULL ? due->customer : due->number);
    return at == 0 || at < due->ties.count;
}

static struct tl_contact_tally *tally_of(struct tl_spacing *s, const char *key)
{
    int64_t at = 0;

    if (!tl_json_number(tl_json_get(s->keys, key), &at)) {
        at = (int64_t)s->count++;
        s->tally = tl_mem_grow(s->tally, &s->cap, s->count, sizeof *s->tally);
        s->tally[at] = (struct tl_contact_tally){.references = tl_json_object()};
        tl_json_set_int(s->keys, key, at);
    }
    return &s->tally[at];
}

static void take_most(struct tl_contact_tally *to, const uint8_t *count)
{
    for (uint32_t day = 0; day < TL_CAP_DAYS_MAX; day++)
        for (uint32_t sort = 0; sort < TL_CAP_SORTS; sort++)
            if (count[day * TL_CAP_SORTS + sort] > to->count[day][sort])
                to->count[day][sort] = count[day * TL_CAP_SORTS + sort];
}

/* TL_ALL_WAYS: no way is stored under that name. */
static enum tl_way way_stored(struct tl_bytes name)
{
    uint32_t way = 0;

    while (way < TL_ALL_WAYS && !tl_bytes_eq(name, tl_bytes_str(tl_ways[way].stored)))
        way++;
    return (enum tl_way)way;
}

/* A letter counts from its export, unless this export may be a repeat of that one. */
static void note_messages(struct tl_outgoing *o, const struct tl_due *due,
                          struct tl_contact_tally *tally)
{
    TL_FEW_ROWS (
        row, o->given.db,
        "SELECT reference, given_on, way FROM given_mark JOIN given USING (reference, leaf) WHERE"
        " case_id = ? AND (result = 'sent' OR (way = 'letters' AND (result IS NOT NULL OR"
        " (written <> 0 AND given_on <> ?))))",
        TL_VALUES(tl_cell_blob(tl_bytes(due->case_id.b, TL_ID_BYTES)),
                  o->request.way == TL_WAY_LETTERS ? o->given.today : "")) {
        const enum tl_way way = way_stored(tl_row_bytes(row, "way"));
        int32_t day;
        TL_TEXT(reference, "%.*s", (int)tl_row_bytes(row, "reference").len,
                (const char *)tl_row_bytes(row, "reference").ptr);

        if (way == TL_ALL_WAYS || tl_way_is_spoken(way) ||
            !tl_date_parse(tl_row_bytes(row, "given_on"), &day) ||
            (uint32_t)(o->day - day) >= TL_CAP_DAYS_MAX ||
            tl_json_get(tally->references, reference) != NULL)
            continue;
        tl_json_set_int(tally->references, reference, 1);
        (way == TL_WAY_LETTERS ? tally->letters : tally->others)[o->day - day]++;
    }
}

/* Counts a message that is planned before a supposed day, or on it. */
static void note_planned(struct tl_outgoing *o, const struct tl_db_row *message)
{
    struct tl_due_list one = {.outlook = o->due.outlook};
    const uint32_t ago = (uint32_t)(o->day - tl_row_int(message, "day"));
    const bool letter = tl_row_int(message, "way") == TL_WAY_LETTERS;
    const struct tl_due *due = NULL;
    char key[KEY_TEXT];
    struct tl_id id;

    if (ago < TL_CAP_DAYS_MAX && tl_cell_to_case(&id, tl_row_cell(message, "case_id")))
        due = tl_due_add_debtor(&one, o->book, &id, (uint8_t)tl_row_int(message, "debtor"));
    for (uint32_t k = 0; due != NULL && key_of(key, due, k); k++) {
        struct tl_contact_tally *tally = tally_of(&o->spacing, key);

        (letter ? tally->letters : tally->others)[ago]++;
    }
    tl_due_free(&one);
}

static void load(struct tl_outgoing *o)
{
    struct tl_due_list capped = {.outlook = o->due.outlook};
    const struct tl_records *planned = tl_journal_after(o->records, o->book);
    char key[KEY_TEXT];

    o->spacing.keys = tl_json_object();
    tl_due_capped(&capped, o->book);
    for (size_t i = 0; i < capped.count; i++)
        for (uint32_t k = 0; key_of(key, &capped.item[i], k); k++) {
            struct tl_contact_tally *tally = tally_of(&o->spacing, key);

            take_most(tally, (const uint8_t *)capped.item[i].cap.count);
            note_messages(o, &capped.item[i], tally);
        }
    tl_due_free(&capped);
    if (planned != NULL)
        TL_EACH_ROW (row, planned->db,
                     "SELECT case_id, debtor, day, way FROM message WHERE capped <> 0", NULL, 0)
            note_planned(o, row);
}

static int64_t contacts_of(const struct tl_contact_tally *tally, const struct tl_contact_cap *cap)
{
    int64_t mailed = 0;
    int64_t others = 0;
    int64_t letters = 0;

    for (uint32_t day = 0; day < TL_CAP_DAYS_MAX && day < cap->days; day++) {
        mailed += tally->count[day][TL_CAP_MAILED];
        letters += tally->letters[day];
        others += tally->others[day] > tally->count[day][TL_CAP_REACHED]
                      ? tally->others[day]
                      : tally->count[day][TL_CAP_REACHED];
        others += cap->attempts ? tally->count[day][TL_CAP_TRIED] : 0;
    }
    return tally->rows + others + (!cap->letters ? 0 : letters > mailed ? letters : mailed);
}

static bool counts(const struct tl_outgoing *o, const struct tl_due *due)
{
    return due->cap.contacts > 0 && (o->request.way != TL_WAY_LETTERS || due->cap.letters);
}

static bool is_at_limit(struct tl_outgoing *o, const struct tl_due *due)
{
    char key[KEY_TEXT];

    /* The law sets the day of a notice. */
    if (!counts(o, due) || due->kind == TL_DUE_NOTICE)
        return false;
    if (o->spacing.keys == NULL)
        load(o);
    for (uint32_t k = 0; key_of(key, due, k); k++)
        if (contacts_of(tally_of(&o->spacing, key), &due->cap) >= due->cap.contacts)
            return true;
    return false;
}

bool tl_outgoing_has_limit(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (counts(o, tl_outgoing_due(o, row->place[i].step)))
            return true;
    return false;
}

bool tl_outgoing_within_limit(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    char reason[TL_PERMISSION_REASON];

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        if (!is_at_limit(o, due))
            continue;
        TL_FORMAT(reason,
                  "ST-01: the consumer has had %u contacts in %u days, for all debts together",
                  (unsigned)due->cap.contacts, (unsigned)due->cap.days);
        for (size_t k = 0; k < row->count; k++)
            tl_outgoing_skip(o, row->place[k].step, reason);
        return false;
    }
    return true;
}

void tl_outgoing_count(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_due *due = tl_outgoing_due(o, row->place[0].step);
    char key[KEY_TEXT];

    if (!counts(o, due))
        return;
    if (o->spacing.keys == NULL)
        load(o);
    for (uint32_t k = 0; key_of(key, due, k); k++)
        tally_of(&o->spacing, key)->rows++;
}

void tl_outgoing_uncount(struct tl_outgoing *o)
{
    for (size_t i = 0; i < o->spacing.count; i++)
        o->spacing.tally[i].rows = 0;
}

bool tl_outgoing_just_told(struct tl_outgoing *o, const struct tl_due *due)
{
    return due->kind == TL_DUE_REMINDER &&
           tl_given_named_since(&o->given, due, o->day - LETTER_DAYS + 1);
}

void tl_spacing_free(struct tl_spacing *spacing)
{
    for (size_t i = 0; i < spacing->count; i++)
        tl_json_free(spacing->tally[i].references);
    tl_mem_free(spacing->tally);
    tl_json_free(spacing->keys);
}
