/* Table timer: what falls due in a case, and table held: what was due and is held back.
 *
 * Both stand in the case's record, its policy and the law, and are written anew when it changes. */
#include "policies.h"
#include "table.h"

#include "tl/debt_facts.h"
#include "tl/facets.h"
#include "tl/fcra.h"
#include "tl/law.h"

#include "base/mem.h"

struct timers {
    struct tl_casebook *book;
    const struct tl_cell *case_id;
    const struct tl_case *c;
    const struct tl_policy *policy;
};

static void put_timer(const struct timers *t, int32_t on, const char *what, const char *citation)
{
    char text[11];
    const struct tl_cell cells[] = {*t->case_id, tl_book_date_cell(text, on), tl_cell_int(on),
                                    tl_cell_text(what), tl_cell_text(citation)};

    TL_BOOK_RUN(t->book,
                "INSERT INTO timer (case_id, due_on, due_day, what, citation) VALUES (?, ?, ?, ?,"
                " ?)",
                cells);
}

static void due(const struct timers *t, int32_t on, const char *what, const char *citation)
{
    if (on != TL_DATE_NONE)
        put_timer(t, on, what, citation);
}

/* 15 USC 1681c(a)(4), (c)(1). */
static void obsolescence(const struct timers *t)
{
    static const struct tl_obsolete_policy law = {30, 180, 7};
    struct tl_obsolete found;

    if (tl_case_commenced_on(t->c) != TL_DATE_NONE && t->c->reporting != TL_REPORTING_NONE &&
        tl_obsolete_of(&found, &law, tl_case_commenced_on(t->c)) == TL_OK)
        due(t, found.gone_on, "no longer reported", "15 USC 1681c(c)(1)");
}

/* Terms of the law that run in the case, as the contract counts them. */
static void law_terms(const struct timers *t)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);

    tl_facets_read(facets, t->c->facets);
    facets->fixes = tl_law_fixes(t->book->names->rules);
    for (uint32_t law = 0; law < TL_LAW_COUNT; law++) {
        const struct tl_law_rule *rule = tl_law_rule((enum tl_law)law);

        due(t, tl_law_due((enum tl_law)law, t->policy, t->c, facets), rule->id, rule->citation);
    }
    tl_mem_free(facets);
}

static void policy_rules(const struct timers *t)
{
    int32_t on[TL_RULES_MAX];

    tl_rules_due(on, t->policy, t->c);
    for (uint32_t i = 0; i < t->policy->rule_count; i++)
        due(t, on[i], t->policy->rule[i].id, t->policy->rule[i].citation);
}

static void put_timers(const struct timers *t)
{
    const struct tl_case *c = t->c;

    if (t->policy != NULL)
        policy_rules(t);
    if (t->policy != NULL && t->policy->law_count > 0)
        law_terms(t);
    due(t, c->promise_on, "promise to pay", "");
    due(t, c->deal_next_on, "settlement or instalment", "");
    due(t, c->deal_debit_on, "debit of a payment plan", "");
    due(t, c->instalment_on, "part of the schedule", "");
    if (c->deal == TL_DEAL_SETTLEMENT_OFFERED || c->deal == TL_DEAL_PLAN_OFFERED)
        due(t, c->deal_expires_on, "offer expires", "");
    if (c->legal == TL_LEGAL_RELEASED)
        due(t, c->sue_until_on, "last day for a suit", "");
    obsolescence(t);
}

/* ---- held back ---- */

static void put_held(const struct timers *t, const struct tl_held_back *held)
{
    const struct tl_rule *rule =
        held->rule < t->policy->rule_count ? &t->policy->rule[held->rule] : NULL;
    /* In a stage its rule does not start from, the step stays away though the row may come. */
    bool waits =
        rule != NULL && (rule->from_stages & tl_stage_bit((enum tl_stage)t->c->stage)) != 0;
    uint8_t text[256];
    struct tl_buf why = tl_buf(text, sizeof text);
    char tried[11];
    struct tl_cell cells[8] = {*t->case_id};

    tl_held_reason(&why, held->law, held->why, t->c->jurisdiction);
    tl_date_text(tried, held->tried_on);
    cells[1] = tl_cell_text(held->since_on == TL_DATE_NONE ? NULL : TL_DATE(held->since_on));
    cells[2] = tl_cell_bytes(t->c->jurisdiction);
    cells[3] = tl_cell_text(rule == NULL ? "?" : rule->id);
    cells[4] = tl_cell_text(
        held->why > TL_BROKEN_UNREVIEWED ? "" : tl_law_rule((enum tl_law)held->law)->id);
    cells[5] = tl_cell_bytes(tl_buf_bytes(&why));
    cells[6] = tl_cell_text(held->tried_on == TL_DATE_NONE ? NULL : tried);
    cells[7] = rule == NULL ? tl_cell_text(NULL) : tl_cell_int(waits);
    TL_BOOK_RUN(t->book,
                "INSERT INTO held_back (case_id, since, place, what, law, why, tried, waits) VALUES"
                " (?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

static void put_all_held(const struct timers *t)
{
    struct tl_list list = tl_facets_held(t->c->facets);
    struct tl_held_back held;

    while (t->policy != NULL && !tl_case_ended(t->c) &&
           tl_list_next(&list, &tl_held_back_record, &held))
        put_held(t, &held);
}

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db, "DELETE FROM timer WHERE " TL_BOOK_IN_BATCH, batch, 2);
    tl_db_put(book->db, "DELETE FROM held_back WHERE " TL_BOOK_IN_BATCH, batch, 2);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    const struct timers t = {book, case_id, c, tl_book_policy(book, &c->policy)};

    put_timers(&t);
    put_all_held(&t);
}

const struct tl_table tl_table_timer = {
    /* waits: 0 when it is not due in the stage that the case has come to. */
    .tables = "CREATE TABLE timer (case_id TEXT NOT NULL, due_on TEXT NOT NULL, due_day INTEGER NOT"
              " NULL, what TEXT NOT NULL, citation TEXT);"
              "CREATE INDEX timer_of_case ON timer (case_id);"
              "CREATE TABLE held_back (case_id TEXT NOT NULL, since TEXT, place TEXT, what TEXT NOT"
              " NULL, law TEXT, why TEXT, tried TEXT, waits INTEGER);"
              "CREATE INDEX held_back_of_case ON held_back (case_id);",
    .renew = renew,
    .stand = stand};
