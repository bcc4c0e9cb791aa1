/* Plans the DEBT_FACTS entry that makes a case say what the office knows. */
#include "following.h"

#include "base/today.h"
#include "records/labels.h"
#include "show/outlook.h"

#include "tl/contract.h"
#include "tl/outlook.h"

#define OF_CASE   " FROM leaf WHERE case_id = ? AND "
#define OWN_ENTRY "coalesce(ref, '') LIKE '" TL_MATCH_REF "facts-%'"

struct fact_recorder {
    struct tl_person_follower *f;
    struct tl_outlook *outlook;
    const struct tl_case *c;
    const struct tl_copied_facts *copy;
    int32_t on; /* the entry's day */
};

static int64_t of_case(const struct fact_recorder *r, struct tl_db *db, const char *sql)
{
    return tl_db_number(db, sql, TL_VALUES(TL_ID_TEXT(&r->c->id)), -1);
}

/* ---- what the case should say ---- */

static uint8_t source_of(const struct fact_recorder *r, enum tl_intake_field field)
{
    return (r->copy->answered >> field & 1u) != 0 ? TL_GIVEN_BY_ANSWER : TL_GIVEN_BY_ROW;
}

/* The contract denies a day that the ledger has not reached, so that waits. */
static uint8_t source_of_day(const struct fact_recorder *r, enum tl_intake_field field, int32_t day)
{
    return day == TL_DATE_NONE || day > r->on ? TL_GIVEN_BY_NONE : source_of(r, field);
}

static void state_delinquency(const struct fact_recorder *r, struct tl_case *c,
                              const struct tl_debt_facts *facts)
{
    const struct tl_stated_facts *stated = &r->copy->stated;
    const struct tl_body_debt_facts has = tl_debt_facts_of(c);

    if (!facts->missed_known)
        c->stated_delinquent_by = TL_GIVEN_BY_NONE;
    if (facts->missed_on == TL_DATE_NONE || facts->missed_on > r->on ||
        (has.delinquent_by != TL_GIVEN_BY_NONE && !tl_facts_change_delinquency(c, facts)))
        return;
    c->stated_delinquent_on = facts->missed_on + TL_DELINQUENT_AFTER_DAYS;
    c->stated_delinquent_by =
        stated->missed_on == TL_DATE_NONE && stated->due_is_first == TL_STATED_YES
            ? TL_GIVEN_BY_ANSWER
            : source_of(r, TL_INTAKE_DELINQUENT);
}

/* The law takes the opening for that day anyway, unless a suit needs it stated. */
static bool adds_incurred(const struct fact_recorder *r, const struct tl_case *c, int32_t day)
{
    const struct tl_policy *policy;

    if (day != c->opened_on || r->copy->stated.incurred_on != TL_DATE_NONE)
        return true;
    policy = tl_outlook_of(r->outlook, c).policy;
    return policy != NULL &&
           (tl_law_facts_missing(policy, c, TL_ACT_SUE, r->on) & TL_MISSING_INCURRED) != 0;
}

#define STATE(fact, field, day)                                                                    \
    if (source_of_day(r, field, day) != TL_GIVEN_BY_NONE &&                                        \
        (c.stated_##fact##_by == TL_GIVEN_BY_NONE || c.stated_##fact##_on != (day)))               \
    c.stated_##fact##_on = (day), c.stated_##fact##_by = source_of(r, field)

static struct tl_case with_statements(const struct fact_recorder *r, struct tl_case c)
{
    const struct tl_debt_facts facts = tl_known_facts_of(&c, &r->copy->stated, r->on);
    const int32_t paid_on = tl_stated_paid_on(&r->copy->stated);

    if (tl_facts_change_kind(&c, &facts)) {
        c.stated_kind = (uint8_t)facts.kind;
        c.stated_kind_by = source_of(r, TL_INTAKE_KIND);
    }
    state_delinquency(r, &c, &facts);
    if (facts.incurred_on != TL_DATE_NONE && adds_incurred(r, &c, facts.incurred_on))
        STATE(incurred, TL_INTAKE_INCURRED, facts.incurred_on);
    STATE(paid, TL_INTAKE_LAST_PAID, paid_on);
    if (facts.charged_off_on != c.charged_off_on)
        STATE(charged_off, TL_INTAKE_CHARGED_OFF, facts.charged_off_on);
    return c;
}

/* ---- the entry ---- */

/* A source without a value withdraws the fact. */
#define DIFFER(value, by, none)                                                                    \
    if ((want->stated_##by == TL_GIVEN_BY_NONE) != (c->stated_##by == TL_GIVEN_BY_NONE) ||         \
        (want->stated_##by != TL_GIVEN_BY_NONE && want->stated_##value != c->stated_##value)) {    \
        body->value = want->stated_##by != TL_GIVEN_BY_NONE ? want->stated_##value : (none);       \
        body->by = want->stated_##by != TL_GIVEN_BY_NONE ? want->stated_##by : c->stated_##by;     \
        any = true;                                                                                \
    }

static bool differs(struct tl_body_debt_facts *body, const struct tl_case *c,
                    const struct tl_case *want)
{
    bool any = false;

    *body = tl_debt_facts_blank();
    DIFFER(kind, kind_by, (uint8_t)TL_DEBT_KIND_UNKNOWN)
    DIFFER(delinquent_on, delinquent_by, TL_DATE_NONE)
    DIFFER(incurred_on, incurred_by, TL_DATE_NONE)
    DIFFER(paid_on, paid_by, TL_DATE_NONE)
    DIFFER(charged_off_on, charged_off_by, TL_DATE_NONE)
    return any;
}

/* What a follower stated is judged again from the vault, so that no presumption outlives its
 * grounds.  What a person or a seller stated stays, unless the vault says otherwise. */
static bool entry_of(struct tl_body_debt_facts *body, const struct fact_recorder *r)
{
    struct tl_case want = *r->c;

    (void)tl_debt_facts_as_of(&want, TL_DATE_NONE);
    want = with_statements(r, want);
    if (!differs(body, r->c, &want))
        return false;
    if (of_case(r, r->f->reader.book->db,
                "SELECT min(CASE WHEN type = 'AGREEMENT' THEN 1 ELSE 0 END)" OF_CASE
                "type IN ('AGREEMENT', 'DEBT_FACTS') AND NOT " OWN_ENTRY) == 1)
        return true;
    want = with_statements(r, *r->c);
    return differs(body, r->c, &want);
}

/* An import stores its people after its entries, and the follower its answers after a read.  A fact
 * that was stated in between could let the contract raise a report. */
static bool is_copy_final(const struct fact_recorder *r, uint64_t read_until)
{
    const struct tl_casebook *book = r->f->reader.book;
    const int64_t stored = of_case(r, book->db, "SELECT max(leaf)" OF_CASE "type = 'VAULT_PUT'");

    return of_case(r, r->f->records->db, "SELECT unread FROM debt_fact WHERE case_id = ?") == 0 &&
           (stored >= 0 ? (uint64_t)stored < read_until : r->c->came_on <= book->closed_on) &&
           !tl_label_is_erased(r->f->records, &r->c->id);
}

/* The same statement is made again only after its grounds have changed, so a denial is final until
 * then, and two members cannot contradict each other forever. */
static void plan(const struct fact_recorder *r, const struct tl_body_debt_facts *body)
{
    const int64_t grounds =
        of_case(r, r->f->reader.book->db,
                "SELECT count(*)" OF_CASE "type IN ('VAULT_PUT', 'PLACEMENT_ACCEPTED', 'DUE_DATE',"
                " 'RESTATEMENT', 'PAYMENT_REVERSAL', 'UNDO')");
    uint8_t bytes[200];
    struct tl_buf salt = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_body_debt_facts_record, body, &salt);
    tl_buf_put(&salt, (const uint8_t[]){(uint8_t)(grounds >> 8), (uint8_t)grounds}, 2);
    tl_buf_put(&salt, r->f->ws->key.member, strlen(r->f->ws->key.member));
    (void)tl_following_plan(
        r->f,
        (struct tl_entry){.type = TL_ENTRY_DEBT_FACTS, .case_id = r->c->id, .value_date = r->on},
        body, (struct tl_entry_name){"facts", tl_buf_bytes(&salt)});
}

void tl_facts_record(struct tl_person_follower *f, struct tl_outlook *outlook,
                     const struct tl_case *c, const struct tl_copied_facts *copy,
                     uint64_t read_until)
{
    const int32_t closed_on = f->reader.book->closed_on;
    const struct fact_recorder r = {
        f, outlook, c, copy,
        closed_on != TL_DATE_NONE && closed_on < tl_today() ? closed_on + 1 : tl_today()};
    struct tl_body_debt_facts body;

    if (tl_rules_have_debt_facts(f->reader.book->names->rules) && entry_of(&body, &r) &&
        is_copy_final(&r, read_until) && tl_outlook_status(outlook, &(struct tl_why){0}) == TL_OK)
        plan(&r, &body);
}
