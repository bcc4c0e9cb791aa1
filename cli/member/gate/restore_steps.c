/* The steps that end a restore, and their signatures. */
#include "restore_steps.h"

#include "base/today.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/security.h"

#define FIRST                                                                                      \
    "enter that time's write-offs and payments again; load its lists and bank files; enter its "   \
    "disputes, bankruptcies"

static const struct restore_step {
    const char *code;
    uint32_t acts;
    const char *lacks;
    const char *remedy;
} steps[] = {{TL_STEP_MESSAGES, TL_GATE_ASK | TL_GATE_NOTIFY | TL_GATE_SEND | TL_GATE_WRITE,
              "opt-outs and messages",
              FIRST " and opt-outs; then sign the step \"messages\", or start sending"},
             {TL_STEP_MONEY, TL_GATE_TAKE, "revocations, debits and card payments",
              FIRST " and revocations; compare the bank's debit files and the card payments "
                    "with ours; then sign the step \"money\""},
             {TL_STEP_REPORTS, TL_GATE_ESCALATE | TL_GATE_CONFIRM | TL_GATE_AGREE,
              "plans, placements and credit reports",
              FIRST ", plans, recalls and placements; compare the bureaus' files with "
                    "ours; then sign the step \"reports\""}};

static bool is_open(struct tl_records *records, const char *code)
{
    const int64_t restore = tl_restores_count(records);

    return restore != 0 &&
           tl_db_number(records->db, "SELECT 1 FROM restore_step WHERE restore = ? AND step = ?",
                        TL_VALUES(restore, code), 0) == 0;
}

/* A signature covers the restores up to its own, so a step that was open at a restore keeps the
 * earlier lost period too. */
static struct tl_restore_point open_period(struct tl_records *records, const char *code)
{
    return tl_restores_after(
        records, tl_db_number(records->db,
                              "SELECT coalesce(min(at_s), ?) - 1 FROM restore_step WHERE step = ?"
                              " AND restore > (SELECT coalesce(max(restore), 0) FROM restore_step"
                              " WHERE step = ?)",
                              TL_VALUES((int64_t)INT64_MAX, TL_RESTORE_BEGUN, code), 0));
}

int64_t tl_restore_step_held_until(struct tl_records *records, const char *code)
{
    return is_open(records, code)
               ? tl_now_s()
               : tl_db_number(records->db,
                              "SELECT coalesce(max(at_s), 0) FROM restore_step WHERE step = ?",
                              TL_VALUES(code), 0);
}

void tl_gate_raise_restore(struct tl_gate *gate)
{
    for (const struct restore_step *step = steps; step < steps + TL_COUNT(steps); step++) {
        char period[TL_RESTORE_PERIOD_TEXT];
        struct tl_gate_hold *hold;

        if (!is_open(gate->records, step->code))
            continue;
        TL_TEXT(text, "the member's records were restored, and may lack the %s %s", step->lacks,
                tl_restores_period(period, open_period(gate->records, step->code)));
        hold = tl_gate_raise(gate, TL_CAUSE_RECORDS_RESTORED, step->code, text);
        hold->acts = step->acts;
        hold->remedy = step->remedy;
    }
}

void tl_restore_step_note(struct tl_workspace *ws, const char *code)
{
    if (!is_open(&ws->records, code))
        return;
    tl_db_put(ws->records.db, "INSERT INTO restore_step VALUES (?, ?, ?, ?)",
              TL_VALUES(tl_restores_count(&ws->records), code, tl_now_s(), ws->actor.name));
    tl_security_note(ws, "restore_step_signed", "%s", code);
}

enum tl_status tl_restore_step_sign(struct tl_workspace *ws, const char *code, struct tl_why *why)
{
    struct tl_records *records;
    bool known = false;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < TL_COUNT(steps); i++)
        known = known || strcmp(steps[i].code, code) == 0;
    if (!known)
        return tl_why_field(why, TL_ERR_USAGE, "step", "the steps are messages, money and reports");
    tl_db_begin(records->db);
    tl_restore_step_note(ws, code);
    return tl_records_commit(records->db, why);
}
