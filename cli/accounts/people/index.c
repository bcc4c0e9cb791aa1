/* Keeps the index of people: finds the person of a new record, and joins and parts persons. */
#include "index.h"

#include "base/mem.h"
#include "records/labels.h"

#include "tl/basics.h"
#include "tl/file.h"
#include "tl/json.h"

#define EVIDENCE_BYTES (TL_TRAITS * sizeof(uint64_t))
#define PERSONS_MAX    8u /* that one record is the same as; more is no evidence */
#define RECORDS_MAX    64u

static struct tl_identity_evidence evidence_in(const struct tl_cell *cell)
{
    struct tl_identity_evidence e = {{0}};

    for (size_t i = 0; i < TL_TRAITS && 8u * (i + 1u) <= cell->bytes.len; i++)
        e.of[i] = tl_get_u64be(cell->bytes.ptr + 8u * i);
    return e;
}

static struct tl_cell evidence_cell(uint8_t room[EVIDENCE_BYTES],
                                    const struct tl_identity_evidence *e)
{
    for (size_t i = 0; i < TL_TRAITS; i++)
        tl_put_u64be(room + 8u * i, e->of[i]);
    return tl_cell_blob(tl_bytes(room, EVIDENCE_BYTES));
}

/* ---- reading ---- */

#define INDEXED                                                                                    \
    "SELECT d.case_id, d.debtor, r.person, r.evidence, d.record, d.state, d.apart_leaf FROM"       \
    " person_debtor d JOIN person_record r ON r.id = d.record WHERE "

static bool take_one(struct tl_indexed *one, const struct tl_db_row *row)
{
    *one = (struct tl_indexed){.who.number = (uint8_t)row->cell[1].number,
                               .evidence = evidence_in(&row->cell[3]),
                               .record = row->cell[4].number,
                               .state = (enum tl_indexed_state)row->cell[5].number,
                               .apart_leaf = row->cell[6].number};
    tl_cell_copy(one->person.hex, sizeof one->person.hex, &row->cell[2]);
    return tl_cell_to_case(&one->who.debt, &row->cell[0]);
}

static void add_one(struct tl_indexed_list *list, const struct tl_db_row *row)
{
    list->item = tl_mem_grow(list->item, &list->cap, list->count + 1u, sizeof *list->item);
    list->count += take_one(&list->item[list->count], row);
}

bool tl_people_find(struct tl_records *records, struct tl_debtor_id who, struct tl_indexed *out)
{
    *out = (struct tl_indexed){.who = who};
    TL_FEW_ROWS (row, records->db, INDEXED "d.case_id = ? AND d.debtor = ?",
                 TL_VALUES(TL_ID_TEXT(&who.debt), who.number))
        if (!take_one(out, row))
            break;
    return out->person.hex[0] != '\0';
}

void tl_people_of_debt(struct tl_records *records, const struct tl_id *debt,
                       struct tl_indexed_list *out)
{
    TL_FEW_ROWS (row, records->db, INDEXED "d.case_id = ?", TL_VALUES(TL_ID_TEXT(debt)))
        add_one(out, row);
}

void tl_people_of_person(struct tl_records *records, const char *person,
                         struct tl_indexed_list *out)
{
    TL_FEW_ROWS (row, records->db, INDEXED "r.person = ? ORDER BY d.case_id, d.debtor",
                 TL_VALUES(person))
        add_one(out, row);
}

bool tl_people_has_person(struct tl_records *records, const struct tl_hash *key)
{
    struct tl_person_key person;

    tl_hex(person.hex, tl_bytes(key->b, TL_HASH_BYTES));
    return tl_db_number(records->db, "SELECT 1 FROM person_record WHERE person = ? LIMIT 1",
                        TL_VALUES(person.hex), 0) != 0;
}

/* ---- staff's word ---- */

enum tl_people_answer tl_people_answer_of(struct tl_records *records, const char *person,
                                          const char *about)
{
    return (enum tl_people_answer)tl_db_number(
        records->db, "SELECT yes FROM person_answer WHERE person = ? AND about = ?",
        TL_VALUES(person, about), TL_ANSWER_NONE);
}

void tl_people_answer_keep(struct tl_records *records, const char *person, const char *about,
                           bool yes)
{
    tl_db_put(records->db,
              "INSERT INTO person_answer VALUES (?, ?, ?) ON CONFLICT (person, about) DO UPDATE"
              " SET yes = excluded.yes",
              TL_VALUES(person, about, yes));
}

void tl_people_keep_apart(struct tl_records *records, const char *one, const char *other)
{
    tl_people_answer_keep(records, one, other, false);
    tl_people_answer_keep(records, other, one, false);
}

void tl_people_join(struct tl_records *records, const char *kept, const char *gone)
{
    const struct tl_cell cells[] = {tl_cell_text(kept), tl_cell_text(gone), tl_cell_text(gone)};

    if (strcmp(kept, gone) == 0)
        return;
    tl_db_put(records->db, "UPDATE person_record SET person = ? WHERE person = ?", cells, 2);
    tl_db_put(records->db,
              "INSERT INTO person_answer SELECT CAST(? AS TEXT), about, yes FROM person_answer"
              " WHERE person = ? ON CONFLICT DO NOTHING",
              cells, 2);
    tl_db_put(records->db,
              "INSERT INTO person_answer SELECT person, CAST(? AS TEXT), yes FROM person_answer"
              " WHERE about = ? ON CONFLICT DO NOTHING",
              cells, 2);
    tl_db_put(records->db, "DELETE FROM person_answer WHERE person = ? OR about = ?", cells + 1, 2);
}

/* ---- the person of a new record ---- */

struct candidate {
    struct tl_person_key person;
    bool sure; /* it has the record's number, or the debtor is that person already */
    struct tl_identity_evidence record[RECORDS_MAX];
    size_t records;
};

struct lookup {
    struct tl_records *records;
    const struct tl_identity_evidence *evidence;
    struct candidate one[PERSONS_MAX];
    size_t count;
};

/* Sets the flags if one of the person's records has the trait alike, or otherwise. */
static void compare(const struct candidate *c, const struct tl_identity_evidence *e,
                    enum tl_trait trait, bool *agrees, bool *differs)
{
    for (size_t i = 0; i < c->records; i++) {
        *agrees = *agrees || tl_trait_agrees(&c->record[i], e, trait);
        *differs = *differs || tl_trait_differs(&c->record[i], e, trait);
    }
}

/* Staff may have joined records that conflict, and then either value is the person's. */
static bool conflicts_with(const struct candidate *c, const struct tl_identity_evidence *e)
{
    for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++) {
        bool agrees = false;
        bool differs = false;

        compare(c, e, trait, &agrees, &differs);
        if (differs && !agrees)
            return true;
    }
    return false;
}

static void candidate_read(struct tl_records *records, const char *person, struct candidate *c)
{
    c->records = 0;
    TL_FEW_ROWS (row, records->db, "SELECT evidence FROM person_record WHERE person = ? LIMIT 64",
                 TL_VALUES(person)) {
        c->record[c->records++] = evidence_in(tl_row_cell(row, "evidence"));
        if (c->records >= RECORDS_MAX)
            break;
    }
}

static void consider(struct lookup *l, const struct tl_person_key *person, bool sure)
{
    struct candidate *c = l->one;

    while (c < l->one + l->count && strcmp(c->person.hex, person->hex) != 0)
        c++;
    if (c < l->one + l->count) {
        c->sure = c->sure || sure;
    } else if (l->count < PERSONS_MAX) {
        c->person = *person;
        c->sure = sure;
        candidate_read(l->records, person->hex, c);
        l->count += !conflicts_with(c, l->evidence);
    }
}

static void find_same(struct lookup *l)
{
    uint64_t mark[TL_EVIDENCE_MARKS];

    for (size_t i = tl_evidence_suffices(l->evidence) ? tl_evidence_marks(mark, l->evidence) : 0;
         i > 0;)
        TL_FEW_ROWS (row, l->records->db,
                     "SELECT r.person, r.evidence FROM person_mark m JOIN person_record r ON r.id ="
                     " m.record WHERE m.mark = ? LIMIT 64",
                     TL_VALUES((int64_t)(mark[--i] >> 1))) {
            const struct tl_identity_evidence theirs = evidence_in(tl_row_cell(row, "evidence"));
            struct tl_person_key person;

            TL_ROW_COPY(person.hex, row, "person");
            if (tl_person_grade(l->evidence, &theirs) == TL_PERSON_SAME)
                consider(l, &person, tl_trait_agrees(l->evidence, &theirs, TL_TRAIT_NUMBER));
        }
}

static bool may_be_one(const struct lookup *l, const struct candidate *a, const struct candidate *b)
{
    for (size_t i = 0; i < b->records; i++)
        if (conflicts_with(a, &b->record[i]))
            return false;
    return tl_people_answer_of(l->records, a->person.hex, b->person.hex) != TL_ANSWER_NO;
}

static bool all_may_be_one(const struct lookup *l)
{
    for (size_t i = 0; i < l->count; i++)
        for (size_t k = 0; k < i; k++)
            if (!may_be_one(l, &l->one[i], &l->one[k]))
                return false;
    return true;
}

static struct tl_person_key person_new(void)
{
    struct tl_person_key person;
    struct tl_hash key;

    tl_random(key.b, sizeof key.b);
    tl_hex(person.hex, tl_bytes(key.b, sizeof key.b));
    return person;
}

/* A record that fits two different people is neither's, unless one of them is sure. */
static struct tl_person_key person_of(const struct lookup *l)
{
    if (l->count > 0 && all_may_be_one(l)) {
        for (size_t i = 1; i < l->count; i++)
            tl_people_join(l->records, l->one[0].person.hex, l->one[i].person.hex);
        return l->one[0].person;
    }
    for (size_t i = 0; i < l->count; i++)
        if (l->one[i].sure)
            return l->one[i].person;
    return person_new();
}

/* ---- writing ---- */

/* Returns the id of the person's record with that evidence, which is made if there is none. */
static int64_t record_of(struct tl_records *records, const struct tl_person_key *person,
                         const struct tl_identity_evidence *evidence)
{
    uint8_t room[EVIDENCE_BYTES];
    uint64_t mark[TL_EVIDENCE_MARKS];
    struct tl_cell cells[] = {tl_cell_int(0), tl_cell_text(person->hex),
                              evidence_cell(room, evidence)};
    uint64_t id = (uint64_t)tl_db_number(
        records->db, "SELECT id FROM person_record WHERE person = ? AND evidence = ?", cells + 1, 2,
        0);

    if (id != 0)
        return (int64_t)id;
    tl_random(&id, sizeof id);
    cells[0] = tl_cell_int((int64_t)(id >> 1 | 1u));
    tl_db_put(records->db, "INSERT INTO person_record VALUES (?, ?, ?)", cells, 3);
    for (size_t i = tl_evidence_marks(mark, evidence); i > 0; i--)
        tl_db_put(records->db, "INSERT INTO person_mark VALUES (?, ?, 0) ON CONFLICT DO NOTHING",
                  TL_VALUES((int64_t)(mark[i - 1u] >> 1), cells[0]));
    return cells[0].number;
}

static void debtor_put(struct tl_records *records, const struct tl_indexed *one)
{
    tl_db_put(records->db, "INSERT INTO person_debtor VALUES (?, ?, ?, ?, ?)",
              TL_VALUES(TL_ID_TEXT(&one->who.debt), one->who.number,
                        record_of(records, &one->person, &one->evidence), one->state,
                        one->apart_leaf));
}

static void debtor_drop(struct tl_records *records, const struct tl_indexed *one)
{
    tl_db_put(records->db, "DELETE FROM person_debtor WHERE case_id = ? AND debtor = ?",
              TL_VALUES(TL_ID_TEXT(&one->who.debt), one->who.number));
    tl_people_record_prune(records, one->record);
}

/* Whether the new data correct the old, rather than put another debtor in their place. */
static bool is_correction(const struct tl_identity_evidence *old,
                          const struct tl_identity_evidence *now)
{
    const bool renamed = tl_trait_differs(old, now, TL_TRAIT_NAME);
    const bool renumbered = tl_trait_differs(old, now, TL_TRAIT_CUSTOMER);

    if (tl_trait_agrees(old, now, TL_TRAIT_NUMBER) || tl_trait_agrees(old, now, TL_TRAIT_BORN) ||
        tl_trait_agrees(old, now, TL_TRAIT_CUSTOMER) || (!renamed && !renumbered))
        return true;
    return renamed != renumbered && tl_evidence_conflicts(old, now) == 0 &&
           !tl_trait_differs(old, now, TL_TRAIT_PLACE);
}

bool tl_people_put(struct tl_records *records, struct tl_debtor_id who,
                   const struct tl_identity_evidence *evidence)
{
    struct tl_indexed one;
    const bool known = tl_people_find(records, who, &one);
    struct tl_person_key person;
    struct lookup *l;
    bool left;

    if (known && memcmp(&one.evidence, evidence, sizeof *evidence) == 0)
        return false;
    l = tl_mem_new(1, sizeof *l);
    l->records = records;
    l->evidence = evidence;
    if (known)
        debtor_drop(records, &one);
    if (known && is_correction(&one.evidence, evidence))
        consider(l, &one.person, true);
    left = known && l->count == 0;
    if (left)
        one.state =
            is_correction(&one.evidence, evidence) ? TL_INDEXED_CORRECTED : TL_INDEXED_REPLACED;
    find_same(l);
    person = person_of(l);
    if (left && strcmp(person.hex, one.person.hex) == 0) { /* the evidence leads back */
        left = false;
        one.state = TL_INDEXED_PLAIN;
    }
    one.person = person;
    one.evidence = *evidence;
    debtor_put(records, &one);
    tl_mem_free(l);
    return left;
}

void tl_people_restart(struct tl_records *records, struct tl_debtor_id who,
                       const struct tl_identity_evidence *evidence, int64_t leaf)
{
    struct tl_indexed one;

    if (tl_people_find(records, who, &one))
        debtor_drop(records, &one);
    if (evidence == NULL)
        return;
    (void)tl_people_put(records, who, evidence);
    tl_db_put(records->db,
              "UPDATE person_debtor SET apart_leaf = ? WHERE case_id = ? AND debtor = ?",
              TL_VALUES(leaf, TL_ID_TEXT(&who.debt), who.number));
}

void tl_people_part(struct tl_records *records, const struct tl_indexed *one, int64_t leaf)
{
    struct tl_indexed parted = *one;

    parted.person = person_new();
    parted.apart_leaf = leaf != 0 ? leaf : one->apart_leaf;
    debtor_drop(records, one);
    debtor_put(records, &parted);
    tl_people_keep_apart(records, one->person.hex, parted.person.hex);
}

void tl_people_set_state(struct tl_records *records, struct tl_debtor_id who,
                         enum tl_indexed_state state)
{
    tl_db_put(records->db, "UPDATE person_debtor SET state = ? WHERE case_id = ? AND debtor = ?",
              TL_VALUES(state, TL_ID_TEXT(&who.debt), who.number));
}

/* ---- those who are alike ---- */

#define OF_PERSON "record IN (SELECT id FROM person_record WHERE person = ?)"

bool tl_people_guard(struct tl_records *records, const char *person, bool guarded)
{
    const struct tl_cell cells[] = {tl_cell_int(guarded), tl_cell_int(guarded),
                                    tl_cell_text(person)};
    const bool changes =
        tl_db_number(records->db,
                     "SELECT 1 FROM person_mark WHERE guarded <> ? AND " OF_PERSON " LIMIT 1",
                     cells + 1, 2, 0) != 0;

    if (changes)
        tl_db_put(records->db,
                  "UPDATE person_mark SET guarded = ? WHERE guarded <> ? AND " OF_PERSON, cells, 3);
    return guarded || changes;
}

/* A thin record can be like a father's and a son's, whom their other records tell apart. */
static bool are_told_apart(struct tl_records *records, const char *one, const char *other)
{
    struct candidate *both = tl_mem_new(2, sizeof *both);
    unsigned conflicts = 0;

    candidate_read(records, one, &both[0]);
    candidate_read(records, other, &both[1]);
    for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++) {
        bool agrees = false;
        bool differs = false;

        for (size_t i = 0; i < both[0].records; i++)
            compare(&both[1], &both[0].record[i], trait, &agrees, &differs);
        conflicts += differs && !agrees;
    }
    tl_mem_free(both);
    return conflicts > 1;
}

#define ALIKE                                                                                      \
    "SELECT o.person, o.evidence AS theirs, r.evidence AS ours FROM person_record r CROSS JOIN"    \
    " person_mark m CROSS JOIN person_mark n CROSS JOIN person_record o WHERE r.person = ? AND"    \
    " m.record = r.id AND n.mark = m.mark AND o.id = n.record AND o.person <> r.person"

void tl_people_alike(struct tl_records *records, const char *person, bool guarded,
                     struct tl_json *persons)
{
    /* person, their evidence, ours */
    TL_FEW_ROWS (row, records->db, guarded ? ALIKE " AND n.guarded = 1" : ALIKE,
                 TL_VALUES(person)) {
        const struct tl_identity_evidence theirs = evidence_in(&row->cell[1]);
        const struct tl_identity_evidence ours = evidence_in(&row->cell[2]);
        struct tl_person_key other;

        tl_cell_copy(other.hex, sizeof other.hex, &row->cell[0]);
        tl_json_set_flag(persons, other.hex,
                         tl_json_get(persons, other.hex) == NULL &&
                             tl_person_grade(&ours, &theirs) != TL_PERSON_DIFFERENT &&
                             tl_people_answer_of(records, person, other.hex) != TL_ANSWER_NO &&
                             !are_told_apart(records, person, other.hex));
    }
}
