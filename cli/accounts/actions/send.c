/* Encodes an operation's entries, sends them, and reads what the contract made of each. */
#include "act.h"

#include "base/mem.h"
#include "client/entry_trial.h"
#include "client/findings.h"
#include "client/outcome.h"
#include "client/repeats.h"
#include "client/rules_needed.h"
#include "post/checked.h"
#include "post/waiting_rows.h"
#include "post/write.h"
#include "records/gate_holds.h"
#include "reporting/table.h"

#include "tl/contract.h"

#define ENTRY_BYTES  16384u /* a loan's 360 installments fit */
#define CODE_LETTERS 7u

/* ---- planning ---- */

/* Two programs that saw the same state make the same reference, so the contract drops one. */
void tl_act_name(struct tl_action_session *a, const char *prefix, int64_t salt)
{
    static const char letters[] = "bcdfghjkmnpqrstvwxz";
    char code[CODE_LETTERS + 1u] = "";
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(&salt, sizeof salt));
    tl_hasher_put(&hasher, tl_bytes(&a->on, sizeof a->on));
    for (size_t i = 0; i < a->debts; i++)
        tl_hasher_put(&hasher, tl_bytes(a->debt[i].c.history.b, TL_HASH_BYTES));
    tl_hasher_done(&hasher, &hash);
    for (size_t i = 0; i < CODE_LETTERS; i++)
        code[i] = letters[hash.b[i] % (sizeof letters - 1u)];
    if (a->target->ref != NULL) /* tl_act_open has refused one that is too long */
        (void)TL_FITS(a->ref, "%s", a->target->ref);
    else
        TL_FORMAT(a->ref, "%s-%s", prefix, code);
}

/* Without the case's own list of references.  An undone reversal leaves its payment standing. */
static bool was_sent(const struct tl_action_session *a, size_t debt, uint16_t type, const char *ref)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&a->debt[debt].c.id)),
                                    tl_cell_text(ref), tl_cell_text(tl_type_find(type)->name),
                                    tl_cell_text(tl_workspace_self(a->ws))};

    if (type == TL_ENTRY_PAYMENT_REVERSAL &&
        tl_db_number(a->book->db,
                     "SELECT CAST(coalesce(sum(amount_minor), 0) AS INTEGER) FROM payment WHERE "
                     "case_id = ? AND payment = ?",
                     cells, 2, 0) > 0)
        return false;
    return tl_db_number(a->book->db,
                        "SELECT count(*) FROM leaf WHERE case_id = ? AND ref = ? AND type = ? AND "
                        "author = ? AND void = 0",
                        cells, 4, 0) > 0;
}

bool tl_act_has_ref(const struct tl_action_session *a, size_t debt, uint16_t type, const char *ref)
{
    uint8_t mark[TL_CASE_REF_BYTES];

    if (a->debt[debt].hidden)
        return was_sent(a, debt, type, ref);
    tl_case_ref(mark, a->self, type, tl_bytes_str(ref));
    return tl_case_has_ref(&a->debt[debt].c, mark);
}

static bool is_repeat(struct tl_action_session *a, const struct tl_act_step *step,
                      struct tl_bytes entry)
{
    struct tl_repeat repeat = {.entry = entry};

    if (!tl_act_has_ref(a, step->debt, step->type, step->ref))
        return false;
    a->status = tl_repeats_judge(a->ws->client, &repeat, 1, TL_REPEAT_OF_FILE, a->why);
    if (repeat.verdict != TL_REPEAT_SAME)
        tl_act_fail(a, TL_ERR_CONFLICT, "ref", "reference '%s' is already used on '%s': %s",
                    step->ref, a->debt[step->debt].number, repeat.what);
    return true;
}

static void encode(struct tl_action_session *a, struct tl_act_step *step, const void *body)
{
    const uint16_t type = step->type;
    const struct tl_bytes document =
        a->has_doc_hash ? tl_bytes(a->doc_hash.b, TL_HASH_BYTES) : TL_BYTES_NONE;
    const struct tl_typed_entry typed = {.entry = {.type = type,
                                                   .case_id = a->debt[step->debt].c.id,
                                                   .value_date = a->on,
                                                   .event_time_s = a->time_s,
                                                   .tz_offset_min = a->offset_min,
                                                   .ext_ref = tl_bytes_str(step->ref),
                                                   .doc_hash = document},
                                         .body = body,
                                         .not_personal =
                                             a->target->not_personal || a->target->ref == NULL};
    uint8_t memory[ENTRY_BYTES];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    /* A case for credit came with the rules that can move credit. */
    if (a->status == TL_OK && type == TL_ENTRY_AGREEMENT)
        a->status = tl_rules_need_type(a->ws->client, TL_ENTRY_CREDIT_MOVED, a->why);
    if (a->status == TL_OK)
        a->status = tl_post_encode(a->ws->client, &typed, &bytes, a->why);
    if (a->status != TL_OK || is_repeat(a, step, tl_buf_bytes(&bytes)))
        return;
    step->bytes = tl_mem_copy((const char *)memory, bytes.len);
    step->len = bytes.len;
}

void tl_act_add(struct tl_action_session *a, struct tl_act_step step, const void *body)
{
    if (a->status != TL_OK)
        return;
    if (step.ref[0] == '\0' && (body != NULL || a->target->ref != NULL))
        (void)memcpy(step.ref, a->ref, sizeof step.ref);
    if (body != NULL)
        encode(a, &step, body);
    step.outcome = step.bytes != NULL ? TL_STEP_RECORDED : TL_STEP_REPEAT;
    TL_APPEND(a->step, a->steps, a->step_cap, step);
}

/* Only each debt's first entry can be tried, because later ones depend on it. */
void tl_act_try(struct tl_action_session *a)
{
    bool *tried = tl_mem_new(a->debts + 1u, sizeof *tried);

    for (size_t i = 0; i < a->steps && a->status == TL_OK; i++) {
        const struct tl_act_step *step = &a->step[i];
        char denial[TL_FAULT_WHY_BYTES] = "";
        struct tl_entry entry;
        union tl_body body;

        if (step->bytes == NULL || tried[step->debt])
            continue;
        tried[step->debt] = true;
        a->status = tl_entry_decode(&entry, &body, NULL, tl_bytes(step->bytes, step->len));
        if (a->status == TL_OK)
            a->status = tl_entry_try(a->ws->client, entry, &body, denial, a->why);
        if (denial[0] != '\0')
            tl_act_fail(a, TL_ERR_REFUSED, NULL,
                        "nothing was recorded, because it would be denied on '%s': %s",
                        a->debt[step->debt].number, denial);
    }
    tl_mem_free(tried);
}

/* ---- outcomes ---- */

struct action_judgment {
    struct tl_action_session *a;
    struct tl_act_step *step;
    bool found;
};

/* The contract cannot deny a fact.  A dispute too many is on record, but is not opened. */
static bool alert_voids(const char *reason)
{
    return tl_finding_voids(tl_bytes_str(reason)) ||
           tl_contract_says(reason, TL_SAYS_TOO_MANY_DISPUTES);
}

static void take_finding(struct action_judgment *j, const struct tl_db_row *row)
{
    const char *type = (const char *)tl_row_bytes(row, "type").ptr;
    const bool alert = strcmp(type, "ALERT") == 0;
    const bool violation = strcmp(type, "VIOLATION") == 0;
    struct tl_json *body;
    const char *reason;

    if (j->step->outcome == TL_STEP_DENIED ||
        (!alert && !violation && strcmp(type, "DENIED") != 0 && strcmp(type, "DUPLICATE") != 0 &&
         strcmp(type, "DEFERRED") != 0))
        return;
    body = tl_book_body(j->a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    reason = tl_json_get_chars(body, "why");
    if (reason == NULL)
        reason = "the block was full; try again";
    if (violation && !tl_finding_voids(tl_bytes_str(reason)))
        j->step->outcome = TL_STEP_FLAGGED;
    else if (!alert || alert_voids(reason))
        j->step->outcome = TL_STEP_DENIED;
    if (!alert)
        TL_ROW_COPY(j->step->rule, row, "rule");
    tl_mem_free(j->step->reason);
    j->step->reason = tl_mem_copy(reason, strlen(reason));
    tl_json_free(body);
}

static void judge(struct tl_action_session *a, struct tl_act_step *step, const uint64_t span[2])
{
    static const char unknown[] = "the ledger does not show it on this case";
    struct action_judgment j = {a, step, false};

    /* An entry's decisions follow it at once. */
    TL_FEW_ROWS (
        row, a->book->db,
        "SELECT type, ref, body, leaf, kind, rule FROM leaf WHERE case_id = ? AND leaf >= ?"
        " AND leaf < ? ORDER BY leaf",
        TL_VALUES(TL_ID_TEXT(&a->debt[step->debt].c.id), (int64_t)span[0], (int64_t)span[1])) {
        if (!j.found) {
            j.found = tl_bytes_eq(tl_row_bytes(row, "ref"), tl_bytes_str(j.step->ref)) &&
                      tl_bytes_eq(tl_row_bytes(row, "type"),
                                  tl_bytes_str(tl_type_find(j.step->type)->name));
            continue;
        }
        if (!tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str("decision")))
            break;
        take_finding(&j, row);
    }
    if (!j.found) {
        step->outcome = TL_STEP_DENIED;
        step->reason = tl_mem_copy(unknown, sizeof unknown - 1u);
    }
}

/* ---- sending ---- */

/* The entries are one operation, so they stay in one envelope. */
static size_t submit(struct tl_action_session *a, struct tl_write *writes)
{
    size_t count = 0;

    for (size_t i = 0; i < a->steps; i++) {
        if (a->step[i].bytes == NULL)
            continue;
        writes[count] = (struct tl_write){.entry = tl_bytes(a->step[i].bytes, a->step[i].len),
                                          .joined = count > 0,
                                          .quiet = true,
                                          .journaled = a->journaled};
        count++;
    }
    if (count > 0 && a->stalled)
        tl_writes_postpone(a->ws, writes, count);
    else if (count > 0)
        tl_writes_send(a->ws, writes, count);
    for (size_t i = 0; i < count && a->status == TL_OK; i++) {
        a->status = writes[i].status;
        if (a->status != TL_OK)
            *a->why = writes[i].why;
    }
    return count;
}

static void judge_all(struct tl_action_session *a, const struct tl_write *writes, size_t count)
{
    const uint64_t before = a->book->next;
    union tl_body body;
    uint16_t type;

    /* This waits until the node shows the block. */
    a->status =
        tl_outcome_at(a->ws->client, writes[count - 1u].found.end - 1u, &type, &body, a->why);
    if (a->status == TL_OK)
        a->status = tl_workspace_book(a->ws, &a->book, a->why);
    for (size_t i = 0; i < a->steps && a->status == TL_OK; i++) {
        const struct tl_write_found *found = &writes->found;

        if (a->step[i].bytes == NULL)
            continue;
        judge(a, &a->step[i],
              (uint64_t[]){found->leaf != TL_LEAF_NONE ? found->leaf : before, found->end});
        writes++;
    }
    if (a->status == TL_OK)
        a->status = tl_casebook_status(a->book, a->why);
    (void)tl_why_wrap(a->why, a->status, "the entries are final, but their effect is not known");
}

/* A fact can arrive between the trial and the block.  The shares of a plan then differ, and nothing
 * automatic may ask for them until a person has looked. */
static void hold_if_split(struct tl_action_session *a)
{
    const struct tl_act_step *denied = NULL;
    bool recorded = false;

    for (const struct tl_act_step *step = a->step; step < a->step + a->steps; step++) {
        recorded = recorded || step->outcome == TL_STEP_RECORDED;
        if (denied == NULL && step->outcome == TL_STEP_DENIED)
            denied = step;
    }
    if (denied == NULL || !recorded)
        return;
    TL_TEXT(
        text,
        "a plan's entries of %s were denied on only a part of its invoices, so end the plan and "
        "agree on it again: %s",
        TL_DATE(a->on), denied->reason);
    tl_db_begin(a->records->db);
    tl_stored_hold_put(a->records, &(struct tl_stored_hold){.cause = TL_CAUSE_FACT_WAITS,
                                                            .debt = &a->debt[denied->debt].c.id,
                                                            .subject = "split plan",
                                                            .text = text});
    a->status = tl_records_commit(a->records->db, a->why);
}

void tl_act_send(struct tl_action_session *a)
{
    struct tl_write *writes = tl_mem_new(a->steps, sizeof *writes);
    size_t count;

    tl_act_ask(a);
    count = a->status == TL_OK ? submit(a, writes) : 0;
    if (a->status == TL_OK && count > 0)
        judge_all(a, writes, count);
    if (a->status == TL_OK && count > 0 && a->unit == TL_UNIT_AGREEMENT && a->debts > 1)
        hold_if_split(a);
    tl_mem_free(writes);
}

enum tl_status tl_act_end(struct tl_action_session *a, struct tl_sink *sink)
{
    tl_act_send(a);
    tl_act_report(a, sink);
    return tl_act_free(a);
}
