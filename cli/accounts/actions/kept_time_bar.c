/* Records the time bars that a move to another state would lift. */
#include "kept_time_bar.h"

#include "base/tell.h"
#include "facts/time_bar.h"

/* A customer's debts are mostly tied to each other, so each is loaded once. */
static void load_reached(struct tl_action_session *reached, const struct tl_action_session *move)
{
    struct tl_json *seen = tl_json_object();

    for (size_t i = 0; i < move->steps; i++)
        TL_FEW_ROWS (row, move->book->db,
                     "SELECT case_id FROM case_now WHERE case_id = ? UNION SELECT o.case_id FROM"
                     " tie t JOIN tie o ON o.mark = t.mark WHERE t.case_id = ?",
                     TL_VALUES(TL_ID_TEXT(&move->debt[move->step[i].debt].c.id),
                               TL_ID_TEXT(&move->debt[move->step[i].debt].c.id))) {
            char id[TL_ID_TEXT_BYTES];

            TL_ROW_COPY(id, row, "case_id");
            if (tl_json_get(seen, id) == NULL)
                tl_act_load(reached, "c.case_id = ?", id);
            tl_json_set_bool(seen, id, true);
        }
    tl_json_free(seen);
}

void tl_time_bars_keep(struct tl_action_session *move, const char *place)
{
    const struct tl_target target = {.doubts = TL_DOUBTS_CONFIRMED};
    struct tl_act_step step = {.type = TL_ENTRY_HOLD_SET, .what = "hold"};
    struct tl_outlook *outlook;
    struct tl_action_session a;

    if (move->status != TL_OK)
        return;
    outlook = tl_outlook_with_facts(move->ws);
    tl_act_open(&a, move->ws, &target, move->why);
    load_reached(&a, move);
    tl_act_name(&a, "barred", 0);
    for (; step.debt < a.debts && a.status == TL_OK; step.debt++) {
        const struct tl_case *c = &a.debt[step.debt].c;
        struct tl_case there = *c;

        there.jurisdiction = tl_bytes_str(place);
        if ((c->owner != a.self && c->holder != a.self) || c->debt_class != TL_DEBT_CONSUMER ||
            tl_bytes_eq(c->jurisdiction, there.jurisdiction) ||
            !tl_time_bar_of(a.book, outlook, c, TL_FACTS_MESSAGE).barred)
            continue;
        if (tl_outlook_extinguishes(outlook, c, a.on) &&
            !tl_outlook_extinguishes(outlook, &there, a.on))
            tl_act_fail(&a, TL_ERR_REFUSED, "state",
                        "'%s' ended with the time to sue in %.*s, and would be collected again "
                        "after this move; write that debt off first",
                        TL_BRIEF(100, a.debt[step.debt].number), (int)c->jurisdiction.len,
                        (const char *)c->jurisdiction.ptr);
        else if ((c->holds >> TL_HOLD_TIMEBARRED & 1u) == 0)
            tl_act_add(&a, step, &(struct tl_body_hold){.hold = TL_HOLD_TIMEBARRED});
    }
    if (a.status == TL_OK)
        a.status = tl_outlook_status(outlook, a.why);
    if (a.steps > 0)
        tl_act_send(&a);
    for (size_t i = 0; a.status == TL_OK && i < a.steps; i++)
        if (a.step[i].outcome == TL_STEP_DENIED)
            tl_act_fail(&a, TL_ERR_REFUSED, "state",
                        "'%s' is time-barred, and the contract denied the hold that keeps it so",
                        TL_BRIEF(100, a.debt[a.step[i].debt].number));
    if (a.status == TL_OK && a.steps > 0)
        tl_inform(tl_workspace_listener(a.ws), NULL,
                  "debts that stay time-barred, and now have that hold: %zu", a.steps);
    tl_outlook_free(outlook);
    move->status = tl_act_free(&a);
}
