/* Runs the steps that keep the index of people and the ledger's ties level with the debts. */
#include "following.h"

#include "base/mem.h"
#include "client/names.h"
#include "gate/current.h"
#include "records/labels.h"
#include "workspace/follow.h"

#include "tl/json.h"

#define FOLLOWED "people"
/* A tie brings protections, which raise questions, whose debts may need a tie. */
#define ROUNDS_MAX 4u
/* With more records or debts than these to look at, a person would wait too long for a command. */
#define NOTICED_LEAVES_MAX 100000u
#define NOTICED_DEBTS_MAX  20000

/* ---- the debts that are unsettled ---- */

struct unsettled {
    struct tl_id debt;
    int64_t stamp;
};

struct people_settler {
    struct tl_person_follower *f;
    struct unsettled *item;
    size_t count;
    size_t cap;
    struct tl_json *persons;
    struct tl_json *asked; /* those, and whoever may be one of the guarded among them */
};

static void separate_all(struct people_settler *s)
{
    struct tl_indexed_list debtors = {.count = 0};
    struct tl_json *seen = tl_json_object();

    for (size_t i = 0; i < s->count && tl_following_is_ok(s->f); i++) {
        debtors.count = 0;
        tl_people_of_debt(s->f->records, &s->item[i].debt, &debtors);
        for (size_t k = 0; k < debtors.count; k++)
            tl_following_separate(s->f, &debtors.item[k], seen);
    }
    tl_mem_free(debtors.item);
    tl_json_free(seen);
}

static void find_persons(struct people_settler *s)
{
    struct tl_indexed_list debtors = {.count = 0};

    for (size_t i = 0; i < s->count; i++) {
        debtors.count = 0;
        tl_people_of_debt(s->f->records, &s->item[i].debt, &debtors);
        for (size_t k = 0; k < debtors.count; k++)
            tl_json_set_bool(s->persons, debtors.item[k].person.hex, true);
    }
    tl_mem_free(debtors.item);
}

/* A debt that was queued again meanwhile has another stamp, and stays. */
static void dequeue(const struct people_settler *s)
{
    struct tl_db *db = s->f->records->db;

    if (!tl_following_is_ok(s->f))
        return;
    tl_db_begin(db);
    for (size_t i = 0; i < s->count; i++)
        tl_db_put(db, "DELETE FROM person_unsettled WHERE case_id = ? AND stamp = ?",
                  TL_VALUES(TL_ID_TEXT(&s->item[i].debt), s->item[i].stamp));
    s->f->status = tl_records_commit(db, s->f->why);
}

/* Each step judges by what the ledger has made of the one before. */
static void settle(struct tl_person_follower *f)
{
    struct people_settler s = {.f = f};

    TL_EACH_ROW (row, f->records->db,
                 "SELECT case_id, stamp FROM person_unsettled ORDER BY case_id", NULL, 0) {
        s.item = tl_mem_grow(s.item, &s.cap, s.count + 1u, sizeof *s.item);
        s.item[s.count].stamp = tl_row_int(row, "stamp");
        s.count += tl_cell_to_case(&s.item[s.count].debt, tl_row_cell(row, "case_id"));
    }
    if (s.count > 0 && tl_following_is_ok(f))
        f->status = tl_workspace_book(f->ws, &f->reader.book, f->why);
    if (s.count > 0 && tl_following_is_ok(f)) {
        s.persons = tl_json_object();
        s.asked = tl_json_object();
        separate_all(&s);
        tl_following_send(f);
        find_persons(&s);
        TL_EACH_MEMBER (member, s.persons)
            tl_following_tie(s.f, member.key);
        tl_following_send(f);
        TL_EACH_MEMBER (member, s.persons) {
            const struct tl_protected_list debts = tl_following_debts(s.f, member.key);
            uint32_t facts = 0;

            for (size_t i = 0; i < debts.count; i++)
                facts |= debts.item[i].has;
            tl_json_set_bool(s.asked, member.key, true);
            if (tl_following_is_ok(s.f) &&
                tl_people_guard(s.f->records, member.key, (facts & TL_FACTS_OF_PERSON) != 0))
                tl_people_alike(s.f->records, member.key, false, s.asked);
            tl_mem_free(debts.item);
        }
        TL_EACH_MEMBER (member, s.asked)
            tl_following_ask(s.f, member.key);
        tl_following_send(f);
        dequeue(&s);
    }
    tl_json_free(s.persons);
    tl_json_free(s.asked);
    tl_mem_free(s.item);
}

/* ---- a run ---- */

static int64_t queued(struct tl_person_follower *f)
{
    return tl_db_number(f->records->db,
                        "SELECT (SELECT count(*) FROM person_unread) + (SELECT count(*) FROM"
                        " person_unsettled)",
                        NULL, 0, 0);
}

static void take_news(struct tl_person_follower *f, const struct tl_followed *followed)
{
    tl_db_begin(f->records->db);
    tl_following_queue(f, followed->from);
    if (f->review != NULL && f->review->see != NULL)
        tl_following_queue_open(f);
    if (tl_following_is_ok(f))
        f->status = tl_followed_write(f->ws, FOLLOWED, followed, f->why);
    if (f->status == TL_OK)
        f->status = tl_records_commit(f->records->db, f->why);
    tl_db_rollback(f->records->db);
}

/* False: there is nothing more to do now. */
static bool run_round(struct tl_person_follower *f, bool patient)
{
    const uint64_t sent = f->sent;
    struct tl_followed followed;
    int64_t waiting;

    f->status = tl_followed_read(f->ws, FOLLOWED, &followed, f->why);
    if (f->status != TL_OK || followed.behind)
        return false;
    waiting = queued(f);
    if (followed.from == followed.now.log_size && waiting == 0 && f->review == NULL)
        return false;
    if (!patient &&
        (followed.now.log_size - followed.from > NOTICED_LEAVES_MAX || waiting > NOTICED_DEBTS_MAX))
        return false;
    f->status = tl_workspace_book(f->ws, &f->reader.book, f->why);
    if (f->status != TL_OK)
        return false;
    take_news(f, &followed);
    tl_following_read(f);
    if (f->review != NULL)
        f->review->see = NULL;
    settle(f);
    return tl_following_is_ok(f) && f->sent > sent;
}

static bool can_follow(struct tl_workspace *ws)
{
    return ws->guest == 0 && strcmp(tl_client_member(ws->client), ws->key.member) == 0 &&
           tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT) &&
           tl_rules_have_type(tl_names(ws->client)->rules, TL_ENTRY_PERSON_MATCH);
}

static enum tl_status run(struct tl_person_follower f, bool patient)
{
    struct tl_why behind = {0};

    /* The gate holds every act then, and says why. */
    if ((f.review == NULL && tl_node_claims_current(f.ws, &behind) != TL_OK) || !can_follow(f.ws))
        return TL_OK;
    f.status = tl_workspace_records(f.ws, &f.records, f.why);
    if (f.status != TL_OK)
        return f.status;
    f.reader = (struct tl_protected_reader){.member = f.ws->key.member,
                                            .facets = tl_mem_new(1, sizeof *f.reader.facets)};
    for (size_t round = 0; round < ROUNDS_MAX && run_round(&f, patient); round++)
        patient = true;
    tl_mem_free(f.reader.facets);
    tl_mem_free(f.entry);
    return tl_why_wrap(f.why, f.status, "cannot look up the debtors");
}

enum tl_status tl_people_follow(struct tl_workspace *ws, bool patient, struct tl_why *why)
{
    return run((struct tl_person_follower){.ws = ws, .why = why}, patient);
}

enum tl_status tl_people_review(struct tl_workspace *ws, struct tl_people_review *review,
                                struct tl_why *why)
{
    struct tl_people_review own = *review;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_SUBMIT | TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED, "matching people needs the rights vault and submit");
    if (status == TL_OK)
        status = run((struct tl_person_follower){.ws = ws, .review = &own, .why = why}, true);
    review->tied = own.tied;
    return status;
}
