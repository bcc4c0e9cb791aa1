/* Compares each near deadline with the day that its debt's books have reached. */
#include "deadlines.h"

#include "current.h"
#include "deductions.h"
#include "gate.h"
#include "own_holds.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "client/names.h"
#include "client/submit.h"
#include "records/source_days.h"
#include "reporting/money_waits.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/agreement.h"
#include "workspace/follow.h"
#include "workspace/inside.h"
#include "workspace/position.h"

#include "tl/days.h"
#include "tl/deadlines.h"
#include "tl/menu.h"

#define BATCH 256u
/* Where others close the days, the ledger must know in time that a deadline has to wait. */
#define SHARED_DAYS     45
#define USUAL_WAIT_DAYS 15 /* with weekly files */

struct confirmation {
    struct tl_id case_id;
    struct tl_body_confirmed body;
    char ref[32];
};

struct pass {
    struct tl_gate gate;
    struct tl_casebook *book;
    struct tl_positions positions;
    struct tl_json *covered; /* amounts by debt */
    struct tl_json *seen;
    bool retracts;   /* a list was undone */
    bool unattended; /* days close even if there never is another pass */
    int32_t until_on;
    int32_t horizon_on; /* the last day that may close before the next pass */
    struct confirmation *item;
    size_t count;
    size_t cap;
    struct tl_json *unconfirmed; /* the texts of each cause's holds, by debt */
    struct tl_json *waiting;
    struct tl_json *questions;
};

struct debt {
    const char *hex;
    struct tl_case c;
    struct tl_deadlines deadlines;
    int32_t known_on;
    int64_t covered_minor;
    bool waits; /* its policy has confirm_days */
};

/* ---- the confirmation ---- */

static bool is_in_doubt(struct pass *p, const struct debt *d)
{
    struct tl_gate_verdict verdict;

    /* The contract itself waits for a payment that it knows to have started. */
    return tl_gate_check(&p->gate, TL_GATE_CONFIRM, &d->c.id, &verdict) ||
           tl_db_number(p->book->db,
                        "SELECT 1 FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE"
                        " c.case_id = ? AND (" TL_BOOK_MONEY_WAITS_FOR_ONE(
                            "c.case_id",
                            "n.customer") " OR (? = 0 AND " TL_BOOK_MONEY_ON_WAY("c.case_id") "))",
                        TL_VALUES(d->hex, d->c.started.count), 0) != 0;
}

/* In doubt, nothing more is confirmed than the ledger has or has acted on. */
static int32_t through_on(struct pass *p, const struct debt *d)
{
    const int32_t stated_on =
        d->c.confirmed_on != TL_DATE_NONE ? d->c.confirmed_on : p->book->closed_on;

    return stated_on < d->known_on && is_in_doubt(p, d) ? stated_on : d->known_on;
}

/* Without the amount that broke it, a share would run again alone.  It may once the others do. */
static int64_t broken_minor_of(const struct pass *p, const struct debt *d)
{
    const struct tl_shared_agreement all = tl_shared_agreement_of(p->book, &d->c);

    tl_mem_free(all.share);
    return all.count > 1 ? d->c.shared_minor : 0;
}

/* It is worked out for one deadline, and so only once that is near. */
static int64_t shared_minor_of(struct pass *p, const struct debt *d)
{
    const int32_t plan_on =
        d->c.deal_deadline_on != TL_DATE_NONE ? d->c.deal_deadline_on : d->c.deal_next_on;
    const int32_t on = d->c.deal == TL_DEAL_PLAN ? plan_on : d->c.promise_on;
    struct tl_shared_agreement all;
    int64_t minor;

    if (d->c.broken_deal == TL_DEAL_PLAN && on == TL_DATE_NONE && d->c.shared_minor < 0)
        return broken_minor_of(p, d);
    if (!d->waits || on == TL_DATE_NONE || on > p->horizon_on + 1)
        return 0;
    all = tl_shared_agreement_of(p->book, &d->c);
    minor = tl_shared_difference(&all, &d->c, all.count > 1 && through_on(p, d) < on);
    tl_mem_free(all.share);
    return minor;
}

static void add(struct pass *p, const struct tl_id *case_id, struct tl_body_confirmed body)
{
    TL_APPEND(p->item, p->count, p->cap, (struct confirmation){*case_id, body, ""});
}

static void confirm(struct pass *p, const struct debt *d)
{
    const int32_t next_on = d->deadlines.next_on;
    const bool near = next_on != TL_DATE_NONE && next_on <= p->horizon_on + 1;
    /* A debt waits only from its first confirmation, and its books may never come again. */
    const bool first = p->unattended && d->c.confirmed_on == TL_DATE_NONE &&
                       next_on != TL_DATE_NONE && d->known_on < next_on;
    const int64_t shared_minor = shared_minor_of(p, d);
    int32_t day;
    bool news;

    if (!near && !first && d->c.covered_minor == 0 && d->c.shared_minor == shared_minor)
        return;
    day = through_on(p, d);
    if (d->c.confirmed_on == TL_DATE_NONE)
        news =
            first || (near && day <= p->horizon_on && (day < p->horizon_on || day < d->known_on));
    else
        news = near && next_on <= day && next_on <= p->until_on + 1;
    if (!news && d->covered_minor == d->c.covered_minor && shared_minor == d->c.shared_minor)
        return;
    add(p, &d->c.id,
        (struct tl_body_confirmed){day == TL_DATE_MAX ? TL_DATE_NONE : day, d->covered_minor,
                                   shared_minor});
}

/* In a stall they would wait in the node's queue, and take the turn of the key's next entries. */
static enum tl_status confirmations_send(struct tl_workspace *ws, const struct pass *p,
                                         struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    enum tl_status status = tl_node_claims_current(ws, why);

    if (status == TL_OK)
        status = tl_submitter_open(&submitter, ws->client, BATCH, why);
    for (size_t i = 0; i < p->count && status == TL_OK; i++) {
        const struct tl_entry entry = {.type = TL_ENTRY_CONFIRMED,
                                       .case_id = p->item[i].case_id,
                                       .value_date = p->book->closed_on + 1,
                                       .ext_ref = tl_bytes_str(p->item[i].ref)};
        uint8_t memory[128];
        struct tl_buf bytes = tl_buf(memory, sizeof memory);

        status = tl_entry_encode(&bytes, &entry, &p->item[i].body)
                     ? tl_submitter_add(submitter, tl_buf_bytes(&bytes), why)
                     : tl_why_set(why, TL_ERR_RANGE, "the confirmation cannot be written");
    }
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    tl_submitter_close(submitter);
    return status;
}

/* ---- what staff see ---- */

/* All that was due when it broke is paid, if the decrease was a payment. */
static bool may_have_kept(const struct tl_case *c, int64_t listed_minor)
{
    struct tl_case deal = *c;

    deal.deal = c->broken_deal;
    if (c->broken_deal == TL_DEAL_NONE || listed_minor == 0)
        return false;
    return c->deal_step == TL_STEP_LISTED ||
           c->paid_minor - c->deal_base_minor + listed_minor >=
               (deal.deal == TL_DEAL_PLAN ? tl_plan_part_at(&deal, c->deal_done - 1u).sum_minor
                                          : c->deal_minor);
}

static void ask(struct pass *p, const struct debt *d)
{
    const struct tl_case *c = &d->c;
    const bool placed = c->placement != TL_PLACEMENT_NONE && d->covered_minor > 0;
    struct tl_position position;
    char text[TL_HOLD_TEXT];

    if (!placed && !tl_settlement_is_in_doubt(c) &&
        (c->broken_deal == TL_DEAL_NONE || c->unexplained_minor >= 0))
        return;
    position = tl_position_of(&p->positions, &c->id);
    if (tl_settlement_is_in_doubt(c)) {
        tl_json_set_str(p->questions, d->hex,
                        "a decrease or credit in the books makes up a settlement; was it the "
                        "payment, or the write-off of the rest?");
    } else if (may_have_kept(c, position.listed_minor)) {
        TL_FORMAT(text,
                  "an agreement ended unpaid, but a list took %s off the debt; was this "
                  "decrease a payment?",
                  TL_MONEY(position.listed_minor, c->currency, TL_MONEY_FULL));
        tl_json_set_str(p->questions, d->hex, text);
    } else if (placed && (position.only_fees || position.covered_minor >= position.owed_minor)) {
        tl_json_set_str(
            p->questions, d->hex,
            "the customer's credit covers a debt that went to an agency, which should be recalled");
    }
}

/* ---- after an undo ---- */

static bool was_judged_after(const struct tl_case *c, int32_t day)
{
    return (c->fee_minor > 0 && c->penalty_on > day) || c->broken_promise_on > day ||
           (c->broken_deal != TL_DEAL_NONE && c->broken_deal_on > day);
}

/* record, case_id.  What was judged meanwhile stands, so it is held until the books are as far
 * again.  That day is the hold's subject. */
static bool take_confirmed(struct pass *p, const struct tl_db_row *row)
{
    struct tl_case c;
    char subject[16];
    int32_t known_on;

    if (!tl_book_case_read(p->book, row, "record", &c))
        return false;
    known_on = tl_position_known_through(&p->positions, &c.id);
    if (c.confirmed_on <= known_on)
        return true;
    add(p, &c.id, (struct tl_body_confirmed){known_on, c.covered_minor, c.shared_minor});
    TL_FORMAT(subject, "%d", (int)c.confirmed_on);
    if (!was_judged_after(&c, known_on))
        return true;
    TL_FORMAT_INTO(p->item[p->count - 1u].ref, sizeof p->item->ref, TL_RETRACTED_REF "%u",
                   (unsigned)c.entries);
    tl_own_hold_keep(p->gate.records, &(struct tl_stored_hold){TL_CAUSE_DEADLINE_UNCONFIRMED, &c.id,
                                                               subject, "", 0});
    return true;
}

static enum tl_status retract(struct tl_workspace *ws, struct pass *p, struct tl_why *why)
{
    enum tl_status status;

    TL_EACH_ROW (
        row, p->book->db,
        "SELECT record, case_id FROM case_now WHERE party <> 0 AND ended = 0 AND holder ="
        " (SELECT member FROM progress) AND case_id IN (SELECT case_id FROM leaf WHERE type"
        " = 'CONFIRMED')",
        NULL, 0)
        if (!take_confirmed(p, row))
            break;
    status = tl_databases_status(p->book, p->gate.records->db, why);
    return status == TL_OK && p->count > 0 ? confirmations_send(ws, p, why) : status;
}

static void undone_holds_end(struct pass *p)
{
    const struct tl_debt_holds holds =
        tl_debt_holds_of(p->gate.records, TL_CAUSE_DEADLINE_UNCONFIRMED);

    for (size_t i = 0; i < holds.count; i++) {
        const struct tl_debt_hold *hold = &holds.item[i];

        if (hold->subject[0] != '\0' && tl_position_known_through(&p->positions, &hold->debt) >=
                                            strtol(hold->subject, NULL, 10))
            tl_stored_hold_end(p->gate.records, TL_CAUSE_DEADLINE_UNCONFIRMED, &hold->debt,
                               hold->subject);
    }
    tl_mem_free(holds.item);
}

/* ---- the pass ---- */

#define DEBTS                                                                                      \
    "SELECT c.case_id, c.record, w.judged_on, CASE WHEN c.holder = (SELECT member FROM progress)"  \
    " THEN 1 ELSE 0 END AS held FROM "
static bool take_debt(struct pass *p, const struct tl_db_row *row)
{
    char hex[TL_ID_TEXT_BYTES];
    struct debt d = {.hex = hex};
    const struct tl_policy *policy;

    TL_ROW_COPY(hex, row, "case_id");
    if (!tl_book_case_read(p->book, row, "record", &d.c))
        return false;
    policy = tl_book_policy_fetch(p->book, &d.c.policy);
    if (policy == NULL || tl_json_get(p->seen, hex) != NULL)
        return true;
    if ((d.covered_minor = tl_json_get_int(p->covered, hex)) > 0)
        tl_json_set_int(p->seen, hex, 1);
    if (tl_row_int(row, "held") != 0 || d.covered_minor > 0)
        ask(p, &d);
    if (tl_row_int(row, "held") == 0)
        return true;
    d.deadlines = tl_deadlines_of(policy, &d.c);
    d.known_on = tl_position_known_through(&p->positions, &d.c.id);
    d.waits = policy->confirm_days != 0;
    confirm(p, &d);
    if (tl_row_cell(row, "judged_on")->kind == TL_CELL_INT &&
        tl_row_int(row, "judged_on") > d.known_on)
        tl_json_set_str(p->unconfirmed, hex, tl_causes[TL_CAUSE_DEADLINE_UNCONFIRMED].sentence);
    if (d.deadlines.waiting_on != TL_DATE_NONE &&
        d.deadlines.waiting_on + USUAL_WAIT_DAYS <= p->book->closed_on &&
        through_on(p, &d) < d.deadlines.waiting_on)
        tl_json_set_str(p->waiting, hex, tl_causes[TL_CAUSE_DEADLINE_WAITS].sentence);
    return true;
}

static bool has_doubts(struct pass *p)
{
    for (size_t i = 0; i < p->gate.count; i++)
        if ((tl_causes[p->gate.hold[i].cause].acts & TL_GATE_CONFIRM) != 0)
            return true;
    return p->gate.has_debt_holds ||
           tl_db_number(p->book->db,
                        "SELECT 1 FROM money_waits UNION ALL SELECT 1 FROM money_on_way LIMIT 1",
                        NULL, 0, 0) != 0;
}

/* A member whose books are level looks at no more debts than have a timer before the horizon. */
static void debts_read(struct pass *p)
{
    const int32_t known_on = tl_sources_known_through(p->gate.records);
    char horizon[11];
    const struct tl_cell near = tl_cell_int(p->horizon_on + 1);
    const struct tl_cell cells[] = {tl_cell_int(known_on),
                                    near,
                                    near,
                                    tl_cell_int(known_on < p->horizon_on),
                                    tl_cell_int(has_doubts(p)),
                                    tl_book_date_cell(horizon, p->horizon_on + 1),
                                    tl_cell_int(p->unattended ? known_on : TL_DATE_MAX)};

    TL_EACH_MEMBER (member, p->covered)
        TL_FEW_ROWS (
            row, p->book->db,
            DEBTS "case_now c LEFT JOIN books_wait w ON w.case_id = c.case_id WHERE c.case_id = ?",
            TL_VALUES(member.key))
            if (!take_debt(p, row))
                break;
    TL_EACH_ROW (
        row, p->book->db,
        DEBTS "books_wait w CROSS JOIN case_now c WHERE c.case_id = w.case_id AND c.party <> 0"
              " AND (w.watched <> 0 OR w.judged_on > ? OR w.agreed_on <= ? OR (w.next_on <= ? AND"
              " (w.confirmed <> 0 OR ? <> 0 OR (? <> 0 AND (SELECT t.next_on FROM case_now t WHERE"
              " t.case_id = w.case_id) <= ?))) OR (w.confirmed = 0 AND w.next_on > ?))",
        cells, TL_COUNT(cells))
        if (!take_debt(p, row))
            break;
}

static enum tl_status run(struct tl_workspace *ws, struct pass *p, struct tl_why *why)
{
    const struct tl_genesis *genesis = tl_names(ws->client);
    const bool others_close = genesis->members.count > 1 || genesis->time_source == TL_TIME_BLOCK;
    struct tl_records *records = p->gate.records;
    enum tl_status status;

    if (p->until_on < p->book->closed_on)
        p->until_on = p->book->closed_on;
    p->horizon_on = p->until_on + (others_close ? SHARED_DAYS : 0);
    p->unattended = tl_day_due_to_close(&(struct tl_epoch){.genesis = *genesis}, p->book->closed_on,
                                        UINT64_MAX) > p->book->closed_on;
    if (p->unattended)
        tl_source_lists_count(records);
    p->positions = (struct tl_positions){.records = records, .book = p->book};
    if (p->retracts)
        return retract(ws, p, why);
    undone_holds_end(p);
    tl_deductions_review(records, p->book);
    p->covered = tl_positions_covered(&p->positions);
    debts_read(p);
    status = tl_casebook_status(p->book, why);
    if (status == TL_OK)
        status = tl_own_holds_set(records, TL_CAUSE_DEADLINE_UNCONFIRMED, p->unconfirmed, why);
    if (status == TL_OK)
        status = tl_own_holds_set(records, TL_CAUSE_DEADLINE_WAITS, p->waiting, why);
    if (status == TL_OK)
        status = tl_own_holds_set(records, TL_CAUSE_POSITION_QUESTION, p->questions, why);
    return status == TL_OK && p->count > 0 ? confirmations_send(ws, p, why) : status;
}

bool tl_deadlines_are_followed(struct tl_workspace *ws)
{
    struct tl_records *records = tl_workspace_own_records(ws);

    return records != NULL && tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT);
}

static enum tl_status pass_make(struct tl_workspace *ws, int32_t until_on, bool retracts,
                                struct tl_why *why)
{
    struct pass *p = tl_mem_new(1, sizeof *p);
    struct tl_why absent = {0};
    enum tl_status status = tl_gate_open(&p->gate, ws, NULL, why);

    p->until_on = until_on;
    p->retracts = retracts;
    p->seen = tl_json_object();
    p->unconfirmed = tl_json_object();
    p->waiting = tl_json_object();
    p->questions = tl_json_object();
    if (status == TL_OK)
        status = tl_workspace_book_if_any(ws, &p->book, &absent, why);
    if (status == TL_OK && p->book != NULL)
        status = run(ws, p, why);
    tl_positions_free(&p->positions);
    tl_json_free(p->covered);
    tl_json_free(p->seen);
    tl_json_free(p->unconfirmed);
    tl_json_free(p->waiting);
    tl_json_free(p->questions);
    tl_mem_free(p->item);
    tl_mem_free(p);
    return tl_why_wrap(why, status, "cannot tell the ledger how far the books reach");
}

enum tl_status tl_deadlines_confirm(struct tl_workspace *ws, int32_t until_on, struct tl_why *why)
{
    return pass_make(ws, until_on, false, why);
}

enum tl_status tl_deadlines_retract(struct tl_workspace *ws, struct tl_why *why)
{
    return pass_make(ws, TL_DATE_NONE, true, why);
}
