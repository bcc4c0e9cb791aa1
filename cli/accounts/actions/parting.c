/* Lists and ends the placements with one party. */
#include "parting.h"

#include "act.h"

#include "client/names.h"

#define PER_TURN 1000u /* debts; their entries must fit one batch */

struct walk {
    uint32_t party;
    char after[TL_ACT_HEX]; /* the last case of the turn before */
    bool more;
    struct tl_json *numbers; /* NULL: end the placements */
    struct tl_parting *counts;
};

static void take_debt(struct tl_action_session *a, const struct walk *w, size_t debt)
{
    const struct tl_case *c = &a->debt[debt].c;
    const bool theirs = c->owner == w->party && c->agency == a->self;
    struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_PLACEMENT_RECALL, .what = "recall"};
    union tl_body body = {.answer = {TL_BYTES_NONE}};

    if (!theirs && c->agency != w->party)
        return;
    if (theirs && c->placement == TL_PLACEMENT_PLACED) {
        step.type = TL_ENTRY_PLACEMENT_RETURN;
        body.returned = (struct tl_body_return){TL_RETURN_REQUEST};
    } else if (theirs) {
        step.type = TL_ENTRY_PLACEMENT_REJECT;
    }
    if (w->numbers != NULL)
        tl_json_add(w->numbers, tl_json_str(a->debt[debt].number));
    else
        tl_act_add(a, step, &body);
}

static enum tl_status take_turn(struct tl_workspace *ws, struct walk *w, struct tl_why *why)
{
    const struct tl_target target = {.name = NULL};
    struct tl_action_session a;
    struct tl_party_name name = {.id = ""};
    char hex[TL_ACT_HEX];

    tl_act_open(&a, ws, &target, why);
    if (a.status != TL_OK || w->party == a.self ||
        !tl_party_name(tl_names(ws->client), w->party, &name)) {
        w->more = false;
        return tl_act_free(&a);
    }
    TL_TEXT(condition,
            "c.case_id > ? AND (c.placement = 'offered' OR (c.placement = 'placed' AND '%s'"
            " IN (c.owner, c.holder))) ORDER BY c.case_id LIMIT %u",
            name.id, PER_TURN);
    a.offers = true;
    tl_act_load(&a, condition, w->after);
    tl_act_name(&a, "placement", w->party);
    w->more = a.debts == PER_TURN;
    for (size_t i = 0; i < a.debts; i++) {
        if (strcmp(tl_act_hex(hex, &a.debt[i]), w->after) > 0)
            (void)memcpy(w->after, hex, sizeof hex);
        take_debt(&a, w, i);
    }
    tl_act_send(&a);
    for (size_t i = 0; i < a.steps; i++)
        *(a.step[i].outcome == TL_STEP_DENIED ? &w->counts->denied : &w->counts->ended) += 1;
    return tl_act_free(&a);
}

static enum tl_status walk_all(struct tl_workspace *ws, struct walk w, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (w.more = true; status == TL_OK && w.more;)
        status = take_turn(ws, &w, why);
    return status;
}

enum tl_status tl_placements_with(struct tl_workspace *ws, uint32_t party, struct tl_json *numbers,
                                  struct tl_why *why)
{
    struct tl_parting none = {0};

    return walk_all(ws, (struct walk){.party = party, .numbers = numbers, .counts = &none}, why);
}

enum tl_status tl_placements_end(struct tl_workspace *ws, uint32_t party, struct tl_parting *counts,
                                 struct tl_why *why)
{
    return walk_all(ws, (struct walk){.party = party, .counts = counts}, why);
}
