/* Decides which causes hold an act. */
#include "gate.h"

#include "current.h"
#include "raised.h"
#include "restore_steps.h"
#include "shipping.h"
#include "sources.h"

#include "client/rules_needed.h"
#include "records/messages.h"
#include "records/outside_clock.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/check.h"

/* Its place among these is its acts. */
struct tl_clearance {
    char unused;
};
static const struct tl_clearance clearances[2 * TL_GATE_CLOSE];

static_assert(TL_CAUSES <= 64, "a verdict has a bit for each");

/* ---- the member's causes ---- */

static void raise_switches(struct tl_gate *gate)
{
    bool all_stopped = false;

    TL_HOLDS_OF_CAUSE (hold, gate->records, TL_CAUSE_ALL_STOPPED)
        all_stopped = true;
    if (all_stopped)
        (void)tl_gate_raise(gate, TL_CAUSE_ALL_STOPPED, "", NULL);
    if (tl_sender_number(gate->records, "stopped") != 0)
        (void)tl_gate_raise(gate, TL_CAUSE_STOPPED, "", NULL);
}

enum tl_status tl_gate_open(struct tl_gate *gate, struct tl_workspace *ws,
                            const struct tl_max_age *max_age, struct tl_why *why)
{
    struct tl_why cause = {0};
    enum tl_status status;

    *gate = (struct tl_gate){.ws = ws};
    status = tl_workspace_records(ws, &gate->records, why);
    if (status != TL_OK)
        return status;
    if (tl_outside_clock_doubts(gate->records, cause.text))
        (void)tl_gate_raise(gate, TL_CAUSE_CLOCK_DOUBTED, "", cause.text);
    raise_switches(gate);
    if (tl_node_claims_current(ws, &cause) != TL_OK)
        (void)tl_gate_raise(gate, TL_CAUSE_LEDGER_NOT_CURRENT, "", cause.text);
    else if ((status = tl_rules_need(ws->client, TL_RULES_OFFICE, &cause)) != TL_OK)
        (void)tl_gate_raise(
            gate, status == TL_ERR_REFUSED ? TL_CAUSE_OLD_RULES : TL_CAUSE_LEDGER_NOT_CURRENT, "",
            cause.text);
    tl_gate_raise_restore(gate);
    tl_gate_raise_shipping(gate);
    tl_gate_raise_sources(gate, max_age);
    gate->has_debt_holds = tl_db_number(gate->records->db,
                                        "SELECT 1 FROM gate_hold WHERE case_id > '' UNION ALL "
                                        "SELECT 1 FROM request WHERE result = 0 LIMIT 1",
                                        NULL, 0, 0) != 0;
    return tl_db_status(gate->records->db, why);
}

/* ---- one act ---- */

struct gate_query {
    struct tl_gate *gate;
    uint32_t acts;
    const struct tl_id *debt;
    struct tl_gate_verdict *verdict;
    bool narrow; /* what holds every debt does not count */
};

static void hold_by(struct tl_gate_verdict *verdict, enum tl_cause cause, const char *text)
{
    if (verdict->causes == 0 || cause < verdict->first) {
        verdict->first = cause;
        TL_SHORTEN(verdict->text, "%.*s", (int)sizeof verdict->text - 1,
                   text[0] != '\0' ? text : tl_causes[cause].sentence);
    }
    verdict->causes |= UINT64_C(1) << cause;
}

static bool is_of_source(const struct gate_query *a, const char *source)
{
    return a->debt != NULL && tl_db_number(a->gate->records->db,
                                           "SELECT 1 FROM label WHERE case_id = ? AND source = ?",
                                           TL_VALUES(TL_ID_TEXT(a->debt), source), 0) != 0;
}

static void ask_member(const struct gate_query *a)
{
    for (const struct tl_gate_hold *hold = a->gate->hold; hold < a->gate->hold + a->gate->count;
         hold++)
        if ((hold->acts & a->acts) != 0 && !hold->overridden &&
            (hold->of_source ? is_of_source(a, hold->source) : !a->narrow))
            hold_by(a->verdict, hold->cause, hold->text);
}

static void take_own(void *host, const struct tl_stored_hold *hold)
{
    const struct gate_query *a = host;

    if ((tl_causes[hold->cause].acts & a->acts) != 0 &&
        (a->gate->waived >> hold->cause & 1u) == 0 &&
        !tl_gate_is_overridden(a->gate, hold->cause, a->debt))
        hold_by(a->verdict, hold->cause, hold->text);
}

/* By the customer's number, or by a tie that the ledger has for the person.  Without the reporting
 * database, any debt may be theirs. */
static void take_related(void *host, const struct tl_stored_hold *hold)
{
    const struct gate_query *a = host;
    struct tl_cell cells[4];

    if (hold->debt == NULL)
        return;
    cells[0] = cells[2] = tl_cell_text(TL_ID_TEXT(a->debt));
    cells[1] = cells[3] = tl_cell_text(TL_ID_TEXT(hold->debt));
    if (a->gate->ws->book.db == NULL ||
        tl_db_number(a->gate->ws->book.db,
                     "SELECT 1 FROM name a JOIN name b ON b.customer = a.customer WHERE a.case_id ="
                     " ? AND b.case_id = ? AND a.customer <> '' UNION ALL SELECT 1 FROM tie a JOIN"
                     " tie b ON b.mark = a.mark WHERE a.case_id = ? AND b.case_id = ?",
                     cells, 4, 0) != 0)
        take_own(host, hold);
}

static void ask_debt(struct gate_query *a)
{
    struct tl_records *records = a->gate->records;

    TL_HOLDS_OF_DEBT (hold, records, a->debt)
        take_own(a, hold);
    /* A request that the ledger does not have yet may be a cease or a dispute. */
    if ((a->acts & (TL_GATE_ASK | TL_GATE_TAKE | TL_GATE_ESCALATE)) != 0 &&
        tl_db_number(records->db, "SELECT 1 FROM request WHERE case_id = ? AND result = 0",
                     TL_VALUES(TL_ID_TEXT(a->debt)), 0) != 0)
        hold_by(a->verdict, TL_CAUSE_FACT_WAITS, "a request from the debtor is not recorded yet");
    for (enum tl_cause cause = 0; cause < TL_CAUSES; cause++)
        if (tl_causes[cause].scope == TL_SCOPE_CUSTOMER)
            TL_HOLDS_OF_CAUSE (hold, records, cause)
                take_related(a, hold);
}

static bool ask(struct gate_query a)
{
    a.verdict->causes = 0;
    a.verdict->first = TL_CAUSES;
    a.verdict->text[0] = '\0';
    ask_member(&a);
    if (a.debt != NULL && a.gate->has_debt_holds)
        ask_debt(&a);
    return a.verdict->causes != 0;
}

bool tl_gate_check(struct tl_gate *gate, uint32_t acts, const struct tl_id *debt,
                   struct tl_gate_verdict *out)
{
    return ask((struct gate_query){gate, acts, debt, out, false});
}

bool tl_gate_check_debt(struct tl_gate *gate, uint32_t acts, const struct tl_id *debt,
                        struct tl_gate_verdict *out)
{
    return ask((struct gate_query){gate, acts, debt, out, true});
}

/* ---- the proof and the clearance ---- */

static bool has_cause(const struct tl_gate *gate, enum tl_cause cause)
{
    for (size_t i = 0; i < gate->count; i++)
        if (gate->hold[i].cause == cause)
            return true;
    return false;
}

bool tl_gate_prove(struct tl_gate *gate)
{
    struct tl_workspace *ws = gate->ws;
    const uint64_t before = ws->book.db != NULL ? ws->book.next : 0;
    struct tl_casebook *book = NULL;
    struct tl_why cause = {0};
    enum tl_status status;

    gate->proven = !has_cause(gate, TL_CAUSE_LEDGER_NOT_CURRENT);
    if (!gate->proven || (tl_node_proof_stands(ws) && ws->book.db != NULL))
        return false;
    if (tl_shipping_look(ws)) {
        tl_gate_raise_restore(gate);
        tl_gate_raise_shipping(gate);
    }
    status = tl_node_prove_current(ws, &cause);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, &cause);
    if (status == TL_OK && book->ahead)
        status = tl_why_set(&cause, TL_ERR_STALE, "the node lacks records that it had before");
    gate->proven = status == TL_OK;
    if (gate->proven)
        return book->next != before;
    ws->proven_s = 0;
    (void)tl_gate_raise(gate, TL_CAUSE_LEDGER_NOT_CURRENT, TL_SUBJECT_FOUND, cause.text);
    return false;
}

const struct tl_clearance *tl_gate_clear(struct tl_gate *gate, uint32_t acts,
                                         const struct tl_id *debt, struct tl_gate_verdict *out)
{
    struct tl_db *book = gate->ws->book.db;
    struct tl_why failure = {0};

    TL_CHECK(acts != 0 && acts < TL_COUNT(clearances));
    raise_switches(gate);
    tl_gate_raise_upload(gate);
    gate->has_debt_holds = true;
    if (tl_gate_check(gate, acts, debt, out))
        return NULL;
    /* Closing a day is an entry, and so its own proof. */
    if (!gate->proven && acts != TL_GATE_CLOSE)
        hold_by(out, TL_CAUSE_LEDGER_NOT_CURRENT, "");
    if (tl_db_status(gate->records->db, &failure) != TL_OK ||
        (debt != NULL && book != NULL && tl_db_status(book, &failure) != TL_OK))
        hold_by(out, TL_CAUSE_LEDGER_NOT_CURRENT, failure.text);
    return out->causes == 0 ? &clearances[acts] : NULL;
}

const struct tl_clearance *tl_gate_exempt(void)
{
    return &clearances[TL_GATE_SEND];
}

void tl_clearance_require(const struct tl_clearance *clearance, uint32_t acts)
{
    TL_CHECK(clearance != NULL && ((uint32_t)(clearance - clearances) & acts) != 0);
}

enum tl_status tl_gate_pass(struct tl_workspace *ws, uint32_t acts, const struct tl_id *debt,
                            const struct tl_clearance **clearance, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    struct tl_gate gate;
    const enum tl_status status = tl_gate_open(&gate, ws, NULL, why);

    *clearance = NULL;
    if (status != TL_OK)
        return status;
    if (acts != TL_GATE_CLOSE && !tl_gate_check(&gate, acts, NULL, &verdict))
        (void)tl_gate_prove(&gate);
    *clearance = tl_gate_clear(&gate, acts, gate.proven ? debt : NULL, &verdict);
    return *clearance != NULL ? TL_OK
                              : tl_why_field(why, TL_ERR_PARTIAL, "held", "%s", verdict.text);
}

/* ---- since when ---- */

static bool is_raised(const struct tl_gate *gate, const struct tl_stored_hold *stored)
{
    for (const struct tl_gate_hold *hold = gate->hold; hold < gate->hold + gate->count; hold++)
        if (hold->cause == stored->cause && strcmp(hold->subject, stored->subject) == 0)
            return true;
    return false;
}

static void forget_ended(struct tl_gate *gate, enum tl_cause cause, bool found)
{
    struct tl_json *ended = tl_json_array();

    TL_HOLDS_OF_CAUSE (stored, gate->records, cause)
        if (!is_raised(gate, stored) && (found || strcmp(stored->subject, TL_SUBJECT_FOUND) != 0))
            tl_json_add(ended, tl_json_str(stored->subject));
    TL_EACH_ITEM (item, ended)
        tl_stored_hold_end(gate->records, cause, NULL, tl_json_chars(item));
    tl_json_free(ended);
}

/* The row of all_stopped is the switch itself, which only tl_automation_switch sets. */
void tl_gate_note(struct tl_gate *gate, bool found)
{
    for (enum tl_cause cause = 0; cause < TL_CAUSES; cause++)
        if (cause != TL_CAUSE_ALL_STOPPED && tl_causes[cause].scope <= TL_SCOPE_SOURCE)
            forget_ended(gate, cause, found);
    for (const struct tl_gate_hold *hold = gate->hold; hold < gate->hold + gate->count; hold++)
        if (hold->cause != TL_CAUSE_ALL_STOPPED &&
            (found || strcmp(hold->subject, TL_SUBJECT_FOUND) != 0))
            tl_stored_hold_put(gate->records, &(struct tl_stored_hold){.cause = hold->cause,
                                                                       .subject = hold->subject,
                                                                       .text = hold->text});
}
