/* Finds the consumer debts that have news, and has them read and judged. */
#include "following.h"

#include "base/mem.h"
#include "base/tell.h"
#include "gate/current.h"
#include "workspace/follow.h"

#include "tl/sales.h"

#define FOLLOWED "debt facts"
/* An answer is written in the first round, recorded in the second, and judged in the third. */
#define ROUNDS_MAX         3u
#define NOTICED_LEAVES_MAX 100000u

#define OPEN_DEBTS                                                                                 \
    "SELECT c.case_id FROM case_now c WHERE c.party <> 0 AND c.ended = 0 AND " TL_IS_CONSUMER_DEBT
/* Without `|| ''`, SQLite reads all of the index by case to save itself a sort. */
#define NEWS                                                                                       \
    "SELECT DISTINCT l.case_id || '' FROM leaf l CROSS JOIN case_now c WHERE l.leaf >= ? AND"      \
    " c.case_id = l.case_id AND " TL_IS_CONSUMER_DEBT
#define OF_VAULTS                                                                                  \
    " AND c.ended = 0 AND l.type IN ('VAULT_PUT', 'PLACEMENT_ACCEPTED', 'DEBT_SALE_ACCEPT',"       \
    " 'DEBT_BUYBACK_ACCEPT', 'AGREEMENT', 'PAYMENT_REVERSAL', 'UNDO')"

/* A minor comes of age, and data that was missing may have come. */
static void queue(struct tl_person_follower *f, uint64_t from, bool new_day)
{
    struct tl_case_ids unread = {.count = 0};

    tl_case_ids_select(&unread, f->reader.book->db, from == 0 ? OPEN_DEBTS : NEWS OF_VAULTS,
                       (struct tl_cell[]){tl_cell_int((int64_t)from)}, from != 0);
    tl_db_begin(f->records->db);
    for (size_t i = 0; i < unread.count; i++)
        tl_facts_unread(f->records, &unread.at[i]);
    if (new_day)
        tl_db_put(f->records->db, "UPDATE debt_fact SET unread = 1 WHERE minor = 1 OR unread > 1",
                  NULL, 0);
    f->status = tl_records_commit(f->records->db, f->why);
    tl_mem_free(unread.at);
}

static void note_done(struct tl_person_follower *f, const struct tl_followed *followed, int32_t day)
{
    if (!tl_following_is_ok(f))
        return;
    tl_db_begin(f->records->db);
    tl_db_put(f->records->db,
              "INSERT INTO fact_day VALUES (1, ?, ?) ON CONFLICT (one) DO UPDATE SET judged_on ="
              " excluded.judged_on, rules = excluded.rules",
              TL_VALUES(day, f->reader.book->names->rules));
    f->status = tl_followed_write(f->ws, FOLLOWED, followed, f->why);
    if (f->status == TL_OK)
        f->status = tl_records_commit(f->records->db, f->why);
    tl_db_rollback(f->records->db);
}

static bool has_new_law(struct tl_person_follower *f, uint64_t from)
{
    return tl_db_number(f->records->db, "SELECT rules FROM fact_day", NULL, 0, 0) !=
               f->reader.book->names->rules ||
           tl_db_number(f->reader.book->db,
                        "SELECT 1 FROM leaf WHERE leaf >= ? AND type LIKE 'LAW%' LIMIT 1",
                        TL_VALUES((int64_t)from), 0) != 0;
}

static bool take_news(struct tl_person_follower *f, const struct tl_followed *followed)
{
    const int32_t day = f->reader.book->closed_on + 1;
    const bool new_day = tl_db_number(f->records->db, "SELECT judged_on FROM fact_day", NULL, 0,
                                      TL_DATE_NONE) != day;
    const struct tl_cell from = tl_cell_int((int64_t)followed->from);
    struct tl_case_ids changed = {.count = 0};
    const uint64_t sent = f->sent;

    queue(f, followed->from, new_day);
    if (tl_following_is_ok(f))
        tl_facts_read(f, &changed);
    if (f->sent > sent && tl_following_is_ok(f))
        f->status = tl_workspace_book(f->ws, &f->reader.book, f->why);
    if (new_day || followed->from == 0 || has_new_law(f, followed->from)) {
        changed.count = 0;
        tl_case_ids_select(&changed, f->reader.book->db, OPEN_DEBTS, NULL, 0);
    }
    if (followed->from > 0)
        tl_case_ids_select(&changed, f->reader.book->db, NEWS, &from, 1);
    else /* a restore may have taken debts away */
        tl_case_ids_select(&changed, f->records->db, "SELECT DISTINCT case_id FROM debt_gap", NULL,
                           0);
    tl_facts_judge(f, &changed, followed->now.log_size);
    note_done(f, followed, day);
    tl_mem_free(changed.at);
    return f->sent > sent;
}

/* False: there is nothing more to do now. */
static bool run_round(struct tl_person_follower *f, bool patient)
{
    struct tl_followed followed;

    f->status = tl_followed_read(f->ws, FOLLOWED, &followed, f->why);
    if (f->status != TL_OK || followed.behind ||
        (!patient && followed.now.log_size - followed.from > NOTICED_LEAVES_MAX))
        return false;
    if (followed.from == followed.now.log_size &&
        (tl_db_number(f->records->db, "SELECT 1" TL_FACTS_UNREAD " LIMIT 1", NULL, 0, 0) == 0))
        return false;
    f->status = tl_workspace_book(f->ws, &f->reader.book, f->why);
    if (f->status != TL_OK)
        return false;
    return take_news(f, &followed) && tl_following_is_ok(f);
}

static void follow_facts(struct tl_person_follower *f, bool patient)
{
    struct tl_workspace *ws = f->ws;

    if (tl_node_claims_current(ws, &(struct tl_why){0}) != TL_OK || ws->guest != 0 ||
        strcmp(tl_client_member(ws->client), ws->key.member) != 0 ||
        !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT))
        return;
    f->status = tl_workspace_records(ws, &f->records, f->why);
    for (size_t round = 0; f->status == TL_OK && round < ROUNDS_MAX && run_round(f, patient);
         round++)
        patient = true;
    tl_mem_free(f->entry);
    tl_json_free(f->planned);
    f->status = tl_why_wrap(f->why, f->status, "cannot read the debts' facts");
}

/* The ties come first, or a status in a file would follow a wrong one.  Then it may raise
 * questions. */
static enum tl_status follow(struct tl_workspace *ws, bool patient, struct tl_why *why)
{
    struct tl_person_follower facts = {.ws = ws, .why = why};

    facts.status = patient ? tl_sales_follow(ws, why) : TL_OK;
    if (facts.status == TL_OK)
        facts.status = tl_people_follow(ws, patient, why);
    if (facts.status == TL_OK)
        follow_facts(&facts, patient);
    return facts.status == TL_OK && facts.sent > 0 ? tl_people_follow(ws, patient, why)
                                                   : facts.status;
}

enum tl_status tl_debts_follow(struct tl_workspace *ws, struct tl_why *why)
{
    return follow(ws, true, why);
}

void tl_debts_notice(struct tl_workspace *ws)
{
    struct tl_why why = {0};
    const enum tl_status status = follow(ws, false, &why);

    /* A key that was granted later does not know its rights. */
    if (status != TL_OK && status != TL_ERR_DENIED)
        tl_warn(tl_workspace_listener(ws), NULL, "%s; this is tried again before any message",
                why.text);
}
