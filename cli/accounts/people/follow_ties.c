/* Ties the debts of one person on the ledger, and separates those of people who conflict. */
#include "following.h"
#include "questions.h"

#include "base/mem.h"
#include "records/labels.h"

#include "tl/basics.h"
#include "tl/json.h"

/* The contract takes these from one debt to the others of its key. */
#define FACTS_THAT_SPREAD (TL_FACTS_OF_PERSON | TL_FACTS_OF_CHANNEL | TL_FACT_BIT(WRONG_NUMBER))

static struct tl_protected_list read_all(struct tl_person_follower *f, struct tl_indexed_list take)
{
    const struct tl_protected_list all = {tl_mem_new(take.count + 1u, sizeof *all.item),
                                          take.count};

    for (size_t i = 0; i < take.count; i++)
        all.item[i] = tl_protected_read(&f->reader, &take.item[i]);
    tl_mem_free(take.item);
    return all;
}

static struct tl_protected_list debts_of(struct tl_person_follower *f, const char *person)
{
    struct tl_indexed_list debtors = {.count = 0};

    if (tl_following_is_ok(f))
        tl_people_of_person(f->records, person, &debtors);
    return read_all(f, debtors);
}

/* The facts of which staff have yet to say whether they are this person's. */
static uint32_t in_review(struct tl_person_follower *f, const struct tl_protected *debt)
{
    struct tl_identity_question q;

    return debt->has != 0 && tl_question_find(f->records, debt->is.who, TL_ASKS_WHOSE, &q)
               ? q.facts & debt->has
               : 0;
}

struct tl_protected_list tl_following_debts(struct tl_person_follower *f, const char *person)
{
    const struct tl_protected_list all = debts_of(f, person);

    for (size_t i = 0; i < all.count; i++) {
        struct tl_protected *debt = &all.item[i];

        debt->has = (debt->writable ? debt->has : debt->entered) & ~in_review(f, debt);
    }
    return all;
}

/* A key may be needed again after a separation, so each has the count of those in its name. */
static bool plan_match(struct tl_person_follower *f, const struct tl_protected *debt,
                       struct tl_body_person_match body)
{
    uint8_t salt[TL_HASH_BYTES + 9u];
    const int64_t before = tl_db_number(
        f->reader.book->db,
        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'PERSON_MATCH' AND void = 0",
        TL_VALUES(TL_ID_TEXT(&debt->is.who.debt)), 0);

    body.debtor = debt->is.who.number;
    (void)memcpy(salt, body.key.b, TL_HASH_BYTES);
    tl_put_u64be(salt + TL_HASH_BYTES, (uint64_t)before);
    salt[sizeof salt - 1u] = body.debtor;
    return tl_following_plan(
        f,
        (struct tl_entry){.type = TL_ENTRY_PERSON_MATCH,
                          .case_id = debt->is.who.debt,
                          .value_date = TL_DATE_NONE},
        &body,
        (struct tl_entry_name){body.separate ? "apart" : "key", tl_bytes(salt, sizeof salt)});
}

/* ---- ties ---- */

static struct tl_ties ties_in_both(const struct tl_ties *a, const struct tl_ties *b)
{
    struct tl_ties both = {.count = 0};

    for (uint32_t i = 0; i < a->count; i++)
        if (tl_ties_have(b, &a->key[i]))
            both.key[both.count++] = a->key[i];
    return both;
}

/* A new key spreads what the debt has, so that must be its own.  One that has left the member
 * counts if it has the person's key already. */
static bool takes_part(struct tl_person_follower *f, const struct tl_protected *debt,
                       const struct tl_hash *key)
{
    if (!debt->writable)
        return debt->has != 0 && tl_ties_have(&debt->ties, key);
    return (debt->open || (debt->has & FACTS_THAT_SPREAD) != 0) && in_review(f, debt) == 0;
}

void tl_following_tie(struct tl_person_follower *f, const char *person)
{
    struct tl_protected_list all = debts_of(f, person);
    struct tl_body_person_match body = {.separate = false};
    struct tl_ties common = {.count = 0};
    size_t count = 0;
    bool any_open = false;

    if (!tl_unhex(body.key.b, TL_HASH_BYTES, person))
        all.count = 0;
    for (size_t i = 0; i < all.count; i++) {
        if (!takes_part(f, &all.item[i], &body.key))
            continue;
        common = ties_in_both(count == 0 ? &all.item[i].ties : &common, &all.item[i].ties);
        any_open = any_open || all.item[i].open;
        all.item[count++] = all.item[i];
    }
    /* A bankruptcy recalls a placed debt, and then it is too late to give it a key. */
    for (size_t i = 0; i < count; i++) {
        const struct tl_protected *debt = &all.item[i];

        if (debt->writable && !tl_ties_have(&debt->ties, &body.key) &&
            ((debt->placed && debt->consumer) || (any_open && count > 1 && common.count == 0)) &&
            plan_match(f, debt, body) && f->review != NULL)
            f->review->tied++;
    }
    tl_mem_free(all.item);
}

/* ---- separations ---- */

/* Asks whose the protections are that no debt of this person has an entry for. */
static void review(struct tl_person_follower *f, const struct tl_protected *debt,
                   struct tl_debtor_id other)
{
    struct tl_identity_question q = {TL_ASKS_WHOSE, debt->is.who, other,
                                     debt->has & ~debt->entered & FACTS_THAT_SPREAD};
    struct tl_protected_list all = {NULL, 0};

    if (q.facts != 0)
        all = debts_of(f, debt->is.person.hex);
    for (size_t i = 0; i < all.count; i++)
        q.facts &= ~all.item[i].entered;
    if (q.facts != 0 && tl_following_is_ok(f))
        tl_question_put(f->records, &q);
    tl_mem_free(all.item);
}

/* True: this is news.  One that is tied again after a separation stays so. */
static bool part(struct tl_person_follower *f, const struct tl_protected *debt)
{
    if (debt->is.state == TL_INDEXED_PARTED)
        return false;
    if (debt->writable &&
        (debt->is.state != TL_INDEXED_PLAIN ||
         tl_db_number(f->reader.book->db,
                      "SELECT 1 FROM leaf WHERE case_id = ? AND ref LIKE '" TL_MATCH_REF "apart-%'",
                      TL_VALUES(TL_ID_TEXT(&debt->is.who.debt)), 0) == 0))
        return plan_match(f, debt, (struct tl_body_person_match){.separate = true});
    tl_people_set_state(f->records, debt->is.who, TL_INDEXED_PARTED);
    return !debt->writable;
}

/* The key stays with a debt that cannot give it up, or else with one that has reported under it. */
TL_ORDER(by_claim, struct tl_protected, TL_ASC(writable),
         TL_COMPARE(a->entered == 0, b->entered == 0), TL_DESC(open), TL_ASC(arose_on),
         TL_ASC(is.who.debt));

static void divide(struct tl_person_follower *f, struct tl_protected_list all)
{
    const struct tl_protected *keeper = all.item;
    const struct tl_protected *parted = NULL;
    struct tl_identity_evidence known = {{0}};
    bool *stays = tl_mem_new(all.count, sizeof *stays);

    TL_SORT(all.item, all.count, by_claim);
    for (size_t i = 0; i < all.count; i++) {
        const struct tl_protected *debt = &all.item[i];

        stays[i] = strcmp(debt->is.person.hex, keeper->is.person.hex) == 0 ||
                   tl_evidence_conflicts(&known, &debt->is.evidence) == 0;
        if (stays[i]) {
            tl_evidence_learn(&known, &debt->is.evidence);
        } else if (part(f, debt)) {
            review(f, debt, keeper->is.who);
            parted = parted == NULL || debt->entered != 0 ? debt : parted;
        }
    }
    for (size_t i = 0; i < all.count && parted != NULL && parted->entered != 0; i++)
        if (stays[i])
            review(f, &all.item[i], parted->is.who);
    tl_mem_free(stays);
    tl_mem_free(all.item);
}

struct group {
    struct tl_person_follower *f;
    struct tl_json *seen;
    struct tl_indexed_list debtors;
    struct tl_identity_evidence known;
    bool conflicts;
};

/* A list without numbers ties its customer's invoices by the name.  Those with an address in common
 * are then one person, so that one answer covers them all. */
static void gather(struct tl_records *records, const struct tl_indexed_list *debtors)
{
    const struct tl_indexed *first = debtors->item;

    for (size_t i = 1; i < debtors->count; i++)
        if (!tl_evidence_suffices(&first->evidence) &&
            tl_evidence_suffices(&debtors->item[i].evidence))
            first = &debtors->item[i];
    for (size_t i = 0; i < debtors->count; i++) {
        const struct tl_indexed *one = &debtors->item[i];

        if (strcmp(one->person.hex, first->person.hex) != 0 &&
            !tl_evidence_suffices(&one->evidence) &&
            tl_person_grade(&one->evidence, &first->evidence) == TL_PERSON_MAYBE &&
            tl_people_answer_of(records, one->person.hex, first->person.hex) != TL_ANSWER_NO)
            tl_people_join(records, first->person.hex, one->person.hex);
    }
}

static void take_key(const struct group *all, const struct tl_db_row *row)
{
    struct group g = {.f = all->f};
    char mark[24];

    TL_FORMAT(mark, "%" PRId64, tl_row_int(row, "mark"));
    if (tl_json_get(all->seen, mark) != NULL)
        return;
    tl_json_set_bool(all->seen, mark, true);
    TL_FEW_ROWS (found, g.f->reader.book->db, "SELECT case_id FROM tie WHERE mark = ?", row->cell,
                 1) {
        struct tl_debtor_id who = {.number = 0};
        struct tl_indexed one;

        if (!tl_cell_to_case(&who.debt, tl_row_cell(found, "case_id")) ||
            !tl_people_find(g.f->records, who, &one))
            continue;
        g.conflicts = g.conflicts || tl_evidence_conflicts(&g.known, &one.evidence) > 0;
        tl_evidence_learn(&g.known, &one.evidence);
        TL_APPEND(g.debtors.item, g.debtors.count, g.debtors.cap, one);
    }
    if (g.conflicts) {
        divide(g.f, read_all(g.f, g.debtors));
    } else {
        gather(g.f->records, &g.debtors);
        tl_mem_free(g.debtors.item);
    }
}

/* A debtor whose data were changed gives up the key of the person that it was taken for. */
static void leave_person(struct tl_person_follower *f, const struct tl_indexed *debtor)
{
    const struct tl_protected debt = tl_protected_read(&f->reader, debtor);
    bool has_key = false;

    for (uint32_t i = 0; i < debt.ties.count; i++) {
        struct tl_person_key key;

        tl_hex(key.hex, tl_bytes(debt.ties.key[i].b, TL_HASH_BYTES));
        has_key = has_key || (strcmp(key.hex, debtor->person.hex) != 0 &&
                              tl_people_has_person(f->records, &debt.ties.key[i]));
    }
    if (debtor->state == TL_INDEXED_REPLACED && debt.has != 0 && debt.writable)
        tl_question_put(f->records, &(struct tl_identity_question){TL_ASKS_WHOSE, debtor->who,
                                                                   debtor->who, debt.has});
    else if (has_key)
        review(f, &debt, debtor->who);
    if ((!has_key || !part(f, &debt)) && tl_following_is_ok(f))
        tl_people_set_state(f->records, debtor->who, TL_INDEXED_PLAIN);
}

void tl_following_separate(struct tl_person_follower *f, const struct tl_indexed *debtor,
                           struct tl_json *seen)
{
    if (debtor->state == TL_INDEXED_CORRECTED || debtor->state == TL_INDEXED_REPLACED)
        leave_person(f, debtor);
    if (debtor->who.number == 0)
        TL_FEW_ROWS (row, f->reader.book->db,
                     "SELECT t.mark FROM tie t WHERE t.case_id = ? AND EXISTS (SELECT 1 FROM tie u"
                     " WHERE u.mark = t.mark AND u.case_id <> t.case_id)",
                     TL_VALUES(TL_ID_TEXT(&debtor->who.debt)))
            take_key(&(struct group){.f = f, .seen = seen}, row);
}
