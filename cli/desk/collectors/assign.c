/* Chooses each person's collector, and makes that one the person in charge. */
#include "private.h"

#include "base/mem.h"
#include "people/person.h"
#include "records/predictions.h"

#include "tl/customer_records.h"

#include <stdlib.h>

/* All open debts of one person. */
struct account {
    const struct tl_crew_debt *debt;
    size_t count;
    int64_t load;       /* those that are no links */
    int64_t owed_minor; /* only to order accounts, so currencies may mix */
    bool needs_person;
    const struct tl_collector_rule *rule; /* NULL: none fits */
    struct tl_collector *home;            /* who has it when nobody is away */
    struct tl_collector *now;
    bool by_hand;
};

/* ---- the rule that fits ---- */

static bool speaks(struct tl_records *records, const struct tl_crew_debt *debt, const char *code)
{
    struct tl_customer_record record;
    struct tl_work_person person = {.name = ""};
    const char *found;

    tl_customer_record_get(records, &debt->customer, &record);
    TL_FORMAT_INTO(person.language, sizeof person.language, "%s",
                   tl_json_get_str(record.details, "language"));
    tl_customer_record_free(&record);
    found = tl_work_person_language(&person);
    return strcmp(found != NULL ? found : "en", code) == 0;
}

static bool is_risky(struct tl_records *records, const struct tl_crew_debt *debt, int64_t percent)
{
    struct tl_prediction prediction;

    return tl_prediction_of(records, &debt->id, &prediction) &&
           (prediction.risk_permille + 5) / 10 >= percent;
}

static bool fits(const struct tl_crew *r, size_t place, const struct account *a)
{
    const struct tl_collector_rule *rule = &r->rule[place];
    int64_t owed = 0;
    bool old = rule->least_days == 0;
    bool client = rule->client[0] == '\0';
    bool language = rule->language[0] == '\0';
    bool risky = rule->least_risk == 0;

    for (const struct tl_crew_debt *d = a->debt; d < a->debt + a->count; d++) {
        owed += d->currency == rule->currency ? d->owed_minor : 0;
        old = old || d->days >= rule->least_days;
        client = client || (d->clients >> place & 1u) != 0;
        language = language || speaks(r->records, d, rule->language);
        risky = risky || is_risky(r->records, d, rule->least_risk);
    }
    return rule->size > 0 && owed >= rule->least_minor && old && client && language && risky;
}

/* ---- who has it so far ---- */

enum choice { NO_CHOICE, BY_RULE, BY_HAND_BEFORE, BY_HAND_SINCE };

/* A person in charge that is not the one we wrote is somebody's new choice. */
static enum choice choice_of(const struct tl_crew *r, const struct tl_crew_debt *debt,
                             struct tl_collector **home)
{
    enum choice choice = BY_HAND_SINCE;

    *home = tl_crew_find(r, debt->in_charge);
    TL_FEW_ROWS (row, r->records->db,
                 "SELECT home, by_hand FROM collector_account WHERE customer = ? AND staff = ?",
                 TL_VALUES(debt->customer.text, debt->in_charge)) {
        *home = tl_crew_find(r, tl_row_int(row, "home"));
        choice = tl_row_int(row, "by_hand") != 0 ? BY_HAND_BEFORE : BY_RULE;
    }
    return *home == NULL || (choice == BY_RULE && !(*home)->in_team) ? NO_CHOICE : choice;
}

static struct account account_of(const struct tl_crew *r, const struct tl_crew_debt *debt,
                                 size_t count)
{
    struct account a = {.debt = debt, .count = count};
    struct tl_collector *stand_in = NULL;
    enum choice best = NO_CHOICE;

    for (const struct tl_crew_debt *d = debt; d < debt + count; d++) {
        struct tl_collector *home;
        const enum choice choice = choice_of(r, d, &home);

        a.load += !d->is_link;
        a.owed_minor += d->owed_minor;
        a.needs_person = a.needs_person || d->needs_person || d->in_charge != 0;
        if (choice > best) {
            best = choice;
            a.home = home;
            stand_in = tl_crew_find(r, d->in_charge);
        }
    }
    a.by_hand = best >= BY_HAND_BEFORE;
    if (a.home != NULL && !tl_collector_is_away(a.home))
        a.now = a.home;
    else if (stand_in != NULL && stand_in->in_team && !tl_collector_is_away(stand_in))
        a.now = stand_in;
    for (size_t i = 0; i < r->rule_count && a.needs_person && a.now == NULL && a.rule == NULL; i++)
        if (fits(r, i, &a))
            a.rule = &r->rule[i];
    return a;
}

/* ---- choosing ---- */

static struct tl_collector *lighter(struct tl_collector *best, struct tl_collector *other)
{
    return other->in_team && !tl_collector_is_away(other) &&
                   (best == NULL || other->load < best->load)
               ? other
               : best;
}

/* If its whole team is away, or no rule fits any longer, any collector is better than nobody. */
static struct tl_collector *least_loaded(const struct tl_crew *r,
                                         const struct tl_collector_rule *rule)
{
    struct tl_collector *best = NULL;

    for (size_t i = 0; rule != NULL && i < rule->size; i++)
        best = lighter(best, rule->team[i]);
    if (best == NULL)
        for (size_t i = 0; i < r->staff_count; i++)
            best = lighter(best, &r->staff[i]);
    return best;
}

static size_t choices(const struct account *a)
{
    return a->rule != NULL ? a->rule->size : SIZE_MAX;
}

/* Those with the fewest choices and the most debts go first, so that the rest can even it out. */
TL_ORDER(by_difficulty, struct account, TL_COMPARE(choices(a), choices(b)), TL_DESC(load),
         TL_DESC(owed_minor), TL_COMPARE_PLACES(a->debt, b->debt));

static void choose(const struct tl_crew *r, struct account *a)
{
    a->now = least_loaded(r, a->rule);
    if (a->now == NULL) { /* everybody is away */
        a->now = a->home;
        return;
    }
    a->now->load += a->load;
    if (a->home != NULL)
        return;
    /* One from outside the team only stands in. */
    a->home = a->rule != NULL ? a->rule->team[a->debt->id.b[0] % a->rule->size] : a->now;
    for (size_t i = 0; a->rule != NULL && i < a->rule->size; i++)
        if (a->rule->team[i] == a->now)
            a->home = a->now;
}

static void store(struct tl_records *records, const struct account *a,
                  const struct tl_crew_debt *debt)
{
    struct tl_customer_record record;

    if (debt->in_charge != a->now->id) {
        tl_customer_record_get(records, &debt->customer, &record);
        record.care.staff = a->now->id;
        if (record.stored && !record.erased)
            tl_customer_record_put(records, &record);
        tl_customer_record_free(&record);
    }
    tl_db_put(records->db,
              "INSERT INTO collector_account VALUES (?, ?, ?, ?) ON CONFLICT (customer) DO UPDATE"
              " SET staff = excluded.staff, home = excluded.home, by_hand = excluded.by_hand",
              TL_VALUES(debt->customer.text, a->now->id, a->home->id, (int64_t)a->by_hand));
}

static void assign(const struct tl_crew *r, const struct tl_crew_debts *debts)
{
    struct account *all = tl_mem_new(debts->count + 1u, sizeof *all);
    size_t count = 0;

    for (size_t i = 0; i < debts->count; i += all[count++].count) {
        all[count] = account_of(r, &debts->item[i], tl_crew_person_end(debts, i) - i);
        if (all[count].now != NULL)
            all[count].now->load += all[count].load;
    }
    TL_SORT(all, count, by_difficulty);
    for (struct account *a = all; a < all + count; a++) {
        if (a->now == NULL && (a->rule != NULL || a->debt->in_charge != 0 || a->home != NULL))
            choose(r, a);
        for (size_t i = 0; a->now != NULL && i < a->count; i++)
            if (i == 0 || strcmp(a->debt[i].customer.text, a->debt[i - 1].customer.text) != 0)
                store(r->records, a, &a->debt[i]);
    }
    tl_mem_free(all);
}

enum tl_status tl_collectors_assign(struct tl_workspace *ws, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_crew r;
    enum tl_status status = tl_crew_open(&r, ws, why);

    for (bool more = r.rule_count > 0; status == TL_OK && more;)
        status = tl_customers_catch_up(ws, SIZE_MAX, &more, why);
    if (status == TL_OK && r.rule_count > 0) {
        struct tl_crew_debts debts;

        tl_db_begin(r.records->db);
        debts = tl_crew_debts_read(&r);
        status = tl_db_status(r.book->db, why);
        if (status == TL_OK) {
            assign(&r, &debts);
            status = tl_records_commit(r.records->db, why);
        }
        tl_db_rollback(r.records->db);
        tl_mem_free(debts.item);
    }
    tl_crew_free(&r);
    return status == TL_OK && sink != NULL ? tl_collectors_show(ws, sink, why) : status;
}
