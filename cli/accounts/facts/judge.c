/* Works out which facts each debt lacks and what that stops, and keeps the gate's holds. */
#include "following.h"
#include "time_bar.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "records/gate_holds.h"
#include "records/routine.h"

#define PAGE 256u

struct gaps {
    uint32_t facts;
    uint8_t stops[TL_BLOCKERS];
    char client[TL_FACTS_CLIENT];
    int64_t currency;
    int64_t owed_minor;
    char deadline_on[TL_DATE_TEXT];
};

struct fact_judgment {
    struct tl_person_follower *f;
    struct tl_outlook *outlook;
    bool reports; /* the routine makes Metro 2 files */
    uint64_t read_until;
    struct gaps of[PAGE];
};

static void add(struct gaps *gaps, uint32_t facts, unsigned stops)
{
    gaps->facts |= facts;
    for (size_t i = 0; i < TL_BLOCKERS; i++)
        if ((facts >> i & 1u) != 0)
            gaps->stops[i] |= (uint8_t)stops;
}

static bool is_bought(const struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_party_name owner;

    return tl_party_name(book->names, c->owner, &owner) && (owner.roles & TL_ROLE_DEBT_BUYER) != 0;
}

/* DF-01 keeps the policy from making the debt eligible. */
static bool is_to_be_reported(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;
    struct tl_held_back held;

    if (c->reporting != TL_REPORTING_NONE)
        return true;
    if (!tl_list_next(&facets, &tl_facet_record, &facet))
        return false;
    while (tl_list_next(&facet.held, &tl_held_back_record, &held))
        if (held.law == TL_LAW_DF_01)
            return true;
    return false;
}

static void judge(struct fact_judgment *j, const struct tl_facts_debt *debt, struct gaps *gaps)
{
    struct tl_casebook *book = j->f->reader.book;
    const struct tl_case *c = &debt->c;
    const struct tl_copied_facts copy = tl_copied_facts_of(j->f->records, &c->id);
    const struct tl_debt_facts facts = tl_known_facts_of(
        c, &copy.stated, book->closed_on < tl_today() ? tl_today() : book->closed_on + 1);
    const uint32_t messages = tl_facts_block(&facts, TL_FACTS_MESSAGE, false);
    const bool reported = c->furnished_on != TL_DATE_NONE || (j->reports && is_to_be_reported(c));

    tl_facts_record(j->f, j->outlook, c, &copy, j->read_until);
    gaps->owed_minor = tl_case_owed(c, book->closed_on);
    gaps->currency = c->currency;
    (void)memcpy(gaps->client, debt->client, sizeof gaps->client);
    if (gaps->owed_minor == 0)
        return;
    add(gaps, messages, TL_STOPS_MESSAGES);
    add(gaps, tl_facts_block(&facts, TL_FACTS_REPORT, is_bought(book, c)),
        reported ? TL_STOPS_REPORTS : 0);
    if (!tl_is_collectors(book, c))
        return;
    add(gaps,
        1u << tl_time_bar_of(book, j->outlook, c, TL_FACTS_MESSAGE).undecided &
            ~(1u << TL_BLOCKERS),
        TL_STOPS_MESSAGES | TL_STOPS_BY_TIME_BAR);
    if (copy.unitemized && c->validation_until_on == TL_DATE_NONE)
        add(gaps, 1u << TL_BLOCKER_ITEMIZATION, TL_STOPS_MESSAGES);
    if (gaps->facts != 0 && c->validation_until_on == TL_DATE_NONE)
        TL_FIRST_ROW (row, book->db,
                      "SELECT deadline_on FROM work_today WHERE case_id = ? AND kind = 'notice' AND"
                      " deadline_on IS NOT NULL ORDER BY 1 LIMIT 1",
                      TL_VALUES(TL_ID_TEXT(&c->id)))
            tl_cell_copy(gaps->deadline_on, TL_DATE_TEXT, tl_row_cell(row, "deadline_on"));
}

/* ---- writing what has changed ---- */

struct fact_comparison {
    const struct gaps *gaps;
    uint32_t same;
    uint32_t stored;
};

static const char *deadline_of(const struct gaps *gaps, enum tl_blocker fact)
{
    return (gaps->stops[fact] & TL_STOPS_MESSAGES) != 0 ? gaps->deadline_on : "";
}

static void compare(struct fact_comparison *k, const struct tl_db_row *row)
{
    for (enum tl_blocker fact = 0; fact < TL_BLOCKERS; fact++) {
        if (!tl_bytes_eq(tl_row_bytes(row, "fact"), tl_bytes_str(tl_blocker_code(fact))))
            continue;
        k->stored |= 1u << fact;
        if (tl_bytes_eq(tl_row_bytes(row, "client"), tl_bytes_str(k->gaps->client)) &&
            tl_row_int(row, "stops") == k->gaps->stops[fact] &&
            tl_row_int(row, "owed_minor") == k->gaps->owed_minor &&
            tl_bytes_eq(tl_row_bytes(row, "deadline_on"), tl_bytes_str(deadline_of(k->gaps, fact))))
            k->same |= 1u << fact;
    }
}

static void hold(struct tl_records *records, const struct tl_id *id, enum tl_cause cause,
                 bool stands)
{
    if (stands)
        tl_stored_hold_put(records,
                           &(struct tl_stored_hold){.cause = cause, .debt = id, .subject = ""});
    else
        tl_stored_hold_end(records, cause, id, NULL);
}

static void store(struct tl_records *records, const struct tl_id *id, const struct gaps *gaps)
{
    struct fact_comparison k = {.gaps = gaps};
    const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(id));

    TL_FEW_ROWS (
        row, records->db,
        "SELECT fact, client, stops, owed_minor, deadline_on FROM debt_gap WHERE case_id = ?",
        &debt, 1)
        compare(&k, row);
    if (k.stored == gaps->facts && k.same == gaps->facts)
        return;
    tl_db_put(records->db, "DELETE FROM debt_gap WHERE case_id = ?", &debt, 1);
    for (enum tl_blocker fact = 0; fact < TL_BLOCKERS; fact++)
        if ((gaps->facts >> fact & 1u) != 0)
            tl_db_put(records->db,
                      "INSERT INTO debt_gap VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                      TL_VALUES(debt, tl_blocker_code(fact), gaps->client, gaps->stops[fact],
                                gaps->currency, gaps->owed_minor, deadline_of(gaps, fact)));
    hold(records, id, TL_CAUSE_MINOR, (gaps->facts >> TL_BLOCKER_MINOR & 1u) != 0);
    hold(records, id, TL_CAUSE_STATUS_UNKNOWN, (gaps->facts >> TL_BLOCKER_STATUS & 1u) != 0);
}

/* The judge may ask the node, so no transaction is open meanwhile. */
static void judge_page(struct fact_judgment *j, const struct tl_id *id, size_t count)
{
    struct tl_person_follower *f = j->f;

    for (size_t i = 0; i < count; i++) {
        const struct tl_facts_debt debt = tl_facts_debt_read(f->ws, &id[i]);

        j->of[i] = (struct gaps){.facts = 0};
        if (debt.record != NULL)
            judge(j, &debt, &j->of[i]);
        tl_mem_free(debt.record);
    }
    if (f->status == TL_OK)
        f->status = tl_outlook_status(j->outlook, f->why);
    tl_following_send(f);
    if (!tl_following_is_ok(f))
        return;
    tl_db_begin(f->records->db);
    for (size_t i = 0; i < count; i++)
        store(f->records, &id[i], &j->of[i]);
    f->status = tl_records_commit(f->records->db, f->why);
}

static bool routine_reports(struct tl_records *records)
{
    struct tl_routine_job notices;
    struct tl_routine_job files;

    tl_routine_job_read(records, TL_ROUTINE_REPORT_NOTICES, &notices);
    tl_routine_job_read(records, "metro2", &files);
    return notices.period == 1 || files.period > 0;
}

void tl_facts_judge(struct tl_person_follower *f, const struct tl_case_ids *debts,
                    uint64_t read_until)
{
    struct fact_judgment *j;

    if (debts->count == 0 || !tl_following_is_ok(f))
        return;
    j = tl_mem_new(1, sizeof *j);
    j->f = f;
    j->read_until = read_until;
    j->outlook = tl_outlook_with_facts(f->ws);
    j->reports = routine_reports(f->records);
    for (size_t at = 0; at < debts->count && tl_following_is_ok(f); at += PAGE)
        judge_page(j, debts->at + at, debts->count - at < PAGE ? debts->count - at : PAGE);
    tl_outlook_free(j->outlook);
    tl_mem_free(j);
}
